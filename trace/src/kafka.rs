//! The events that only Apache Kafka writes, through our Java agent. Each is a step that Kafka takes separately, and
//! that Bellwether's protocol takes as part of a larger one or not at all.

use serde::{Deserialize, Serialize};

use crate::{Change, FetchRequest, FetchResult, LogEnd, NodeId, RecoveredLog, TopicPartition};

/// A broker is about to register. Together with its next [`Recover`], this stands for a `start`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Launch {
    /// The broker epoch in its clean shutdown file, or -1 if there is none.
    pub previous_broker_epoch: i64,
}

/// The logs that a broker has found.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Recover {
    /// The logs, including those that it sets aside because it is no longer a replica.
    pub logs: Vec<RecoveredLog>,
}

/// A controller starts to make decisions.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Activate {
    /// Its epoch in the quorum.
    pub epoch: i32,
    /// The end of the committed metadata records. Decisions of earlier epochs that lie beyond it are lost.
    pub committed: LogEnd,
}

/// A metadata record changes only the order of a partition's replicas, or their log directories.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct BumpEpoch {
    /// The record's offset in the metadata log.
    pub metadata_offset: i64,
    /// The partition, with its new partition epoch.
    pub change: Change,
}

/// Kafka applies a topic's configuration after the other metadata that it has read together with it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ApplyConfig {
    /// The partition.
    pub tp: TopicPartition,
    /// The value of min.insync.replicas from here on.
    pub min_isr: u32,
}

/// The first half of a fetch: `receive` without its effect on the leader, and `respond`.
///
/// The leader may discard this response and let the fetch wait. It then checks the fetch and reads the log again.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct CheckFetch {
    /// The partition.
    pub tp: TopicPartition,
    /// The sender.
    pub follower: NodeId,
    /// The fetch, as sent.
    pub request: FetchRequest,
    /// The broker epoch in the fetch.
    pub broker_epoch: i64,
    /// Whether the fetch has waited in the purgatory. No [`RecordFetch`] follows then.
    pub waited: bool,
    /// The result of the check.
    pub answer: FetchResult,
    /// The end offset of the records read; the fetch offset if there are none.
    pub end: i64,
    /// The high watermark in the response, or -1 unless the fetch is valid.
    pub high_watermark: i64,
}

/// The second half of a fetch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct RecordFetch {
    /// The partition.
    pub tp: TopicPartition,
    /// The sender.
    pub follower: NodeId,
    /// The fetch, as sent.
    pub request: FetchRequest,
    /// The broker epoch in the fetch.
    pub broker_epoch: i64,
    /// False if the leader has refused the fetch, because it knows a later broker epoch of the follower.
    pub recorded: bool,
}
