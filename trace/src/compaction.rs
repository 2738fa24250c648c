//! The events of compaction: the cleaner's runs, how the replicas agree on which tombstones and markers may be removed,
//! and the deletion of a log that may have missed some.

use serde::{Deserialize, Serialize};

use crate::TopicPartition;

/// The start of a cleaner run, with the limits of what it removes. A limit of 0 means that it removes nothing of that
/// kind.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Clean {
    /// The partition.
    pub tp: TopicPartition,
    /// Records below this offset may be removed, and may replace earlier ones.
    pub below: i64,
    /// Expired tombstones below this offset are removed.
    pub tombstones: i64,
    /// Expired ABORT markers below this offset are removed.
    pub aborts: i64,
    /// Expired COMMIT markers below this offset are removed.
    pub commits: i64,
    /// Whether that includes a COMMIT marker which is the first marker of its producer in the log.
    pub first_commits: bool,
}

/// An offset up to which a replica, or every replica, has cleaned its log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct CleanOffset {
    /// The partition.
    pub tp: TopicPartition,
    /// The offset.
    pub offset: i64,
}

/// The deletion of a log that its broker has kept through a removal from the partition's replicas.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct DiscardLog {
    /// The partition.
    pub tp: TopicPartition,
}
