//! What the events of replication say about a partition: its state at the controller, its ISR and its log.

use serde::{Deserialize, Serialize};

use super::is_zero;
use crate::{NodeId, TopicPartition};

/// The start of a leader epoch in a log: an entry of Kafka's leader-epoch-checkpoint.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct EpochStart {
    /// The leader epoch.
    pub epoch: i32,
    /// Its start offset. Epochs without records have an entry too (KAFKA-7415).
    pub start: i64,
}

/// The state of a partition in the controller's metadata log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct PartitionState {
    /// The leader, or null when the partition is offline (-1 in Kafka).
    pub leader: Option<NodeId>,
    /// Incremented whenever a record sets the leader, even to none.
    pub leader_epoch: i32,
    /// The in-sync replicas, ascending.
    pub isr: Vec<NodeId>,
    /// Incremented by each change of the partition.
    pub partition_epoch: i32,
    /// The eligible leader replicas, ascending: replicas that left the ISR while it was below min.insync.replicas, and
    /// have all committed records (KIP-966).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub elr: Vec<NodeId>,
    /// The last leader before the ISR became empty (Kafka keeps it in `lastKnownElr`); None while there is a leader.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_known_leader: Option<NodeId>,
    /// The assignment, the preferred leader first. During a reassignment, the new replicas come first, then those to be
    /// removed. A trace without reassignments may omit it after `create`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub replicas: Vec<NodeId>,
    /// Replicas being added by a reassignment, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub adding: Vec<NodeId>,
    /// Replicas being removed by a reassignment, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removing: Vec<NodeId>,
}

/// The new state of a partition after a controller step.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Change {
    /// The partition.
    pub tp: TopicPartition,
    /// Its new state.
    #[serde(flatten)]
    pub state: PartitionState,
}

/// A member of a proposed ISR, with the broker epoch known to the leader (KIP-903).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct IsrMember {
    /// The replica.
    pub broker: NodeId,
    /// Its broker epoch, from its last fetch, or -1 if the leader has had no fetch from it; for the leader, its own.
    pub broker_epoch: i64,
}

/// A log as found by recovery.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct RecoveredLog {
    /// The partition.
    pub tp: TopicPartition,
    /// The log start offset.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub log_start: i64,
    /// The log end offset.
    pub log_end: i64,
    /// The high watermark from the checkpoint, limited to `log_end`.
    pub high_watermark: i64,
    /// The epoch cache, ascending, without an epoch that begins at `log_end`.
    pub epochs: Vec<EpochStart>,
}
