//! The events of share groups (KIP-932): steps of a partition's leader, of share coordinators, and of group
//! coordinators.
//!
//! A request that is refused, and a fetch that finds nothing, have no event.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::TopicPartition;

/// The state of a record in a share group. Within one delivery, later states compare greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RecordState {
    /// It can be acquired.
    Available,
    /// It is locked for a member. This is never stored.
    Acquired,
    /// A member has accepted it.
    Acknowledged,
    /// It was rejected, aborted or deleted, or has reached the delivery limit.
    Archived,
}

/// Consecutive records with the same state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct StateRange {
    /// Their offsets.
    pub offsets: Range<i64>,
    /// Their state.
    pub state: RecordState,
    /// Their delivery count.
    pub deliveries: i16,
}

/// How a member acknowledges a record.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Acknowledgement {
    /// The offset holds no record for the member: it has a transaction marker, or nothing.
    Gap,
    /// The member has processed the record.
    Accept,
    /// The record should be delivered again.
    Release,
    /// The record cannot be processed.
    Reject,
    /// The member needs more time (KIP-1222).
    Renew,
}

/// The state of a group in one partition, or a part of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareView {
    /// The leader epoch, or -1.
    pub leader_epoch: i32,
    /// The state epoch.
    pub state_epoch: i32,
    /// The start offset, or -1 until one is chosen.
    pub start: i64,
    /// The records that have a state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ranges: Vec<StateRange>,
}

/// A member's share session on the node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareSession {
    /// The group.
    pub group: String,
    /// The member.
    pub member: String,
}

/// A leader has loaded a group's state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareLoad {
    /// The partition.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The state that the leader has loaded.
    pub state: ShareView,
}

/// A step of a leader that has loaded a group's state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareStep {
    /// The partition.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// What the leader does.
    pub step: ShareAction,
    /// The group's delivery limit.
    pub limit: i16,
    /// The records that it changes, in ascending order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<StateRange>,
    /// The number of the write that reports the changes to the share coordinator, if the leader sends a write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub write: Option<u64>,
    /// The start offset afterwards.
    pub start: i64,
}

/// The kinds of a leader's steps. The list grows with the protocol.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ShareAction {
    /// The leader locks records for a member, and archives records that are aborted or compacted away.
    Fetch {
        /// The member.
        member: String,
        /// The number of the lock.
        lock: u64,
        /// The first offset of the last batch from which it has acquired a record.
        last_batch: i64,
        /// `share.partition.max.record.locks`.
        window: i64,
        /// With `read_committed`: the last stable offset.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        stable: Option<i64>,
        /// With `read_committed`: the aborted batches that it has read.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        aborted: Vec<Range<i64>>,
    },
    /// The leader accepts a member's acknowledgements.
    Acknowledge {
        /// The member.
        member: String,
        /// The share session epoch of the request.
        epoch: i32,
        /// The acknowledgements.
        records: Vec<(Range<i64>, Acknowledgement)>,
        /// The number of the lock that renewed records get.
        lock: u64,
        /// Whether the member gets its response at once.
        confirmed: bool,
    },
    /// The leader releases the records of a member whose share session has ended.
    Close {
        /// The member.
        member: String,
    },
    /// A lock has expired.
    Expire {
        /// The number of the lock.
        lock: u64,
        /// The offsets that its timer covers.
        offsets: Range<i64>,
    },
    /// The response to a write has arrived. If the write is stored, a member that waits for it gets its confirmation.
    Answer {
        /// The number of the write.
        of: u64,
        /// Whether the share coordinator has confirmed it.
        stored: bool,
    },
    /// A fetch has found that its offset is deleted.
    Skip {
        /// The start of the log.
        log_start: i64,
    },
}

/// A share coordinator appends a record.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareStore {
    /// Its partition of `__share_group_state`.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The partition that the group reads.
    pub of: TopicPartition,
    /// The request.
    pub request: ShareCall,
    /// The stored state afterwards, or `None` if it is deleted. It includes only the records that a write names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<ShareView>,
}

/// A request that a share coordinator stores. The list grows with the protocol.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ShareCall {
    /// InitializeShareGroupState.
    Initialize {
        /// The new state epoch.
        state_epoch: i32,
        /// The new start offset. With -1, a stored state keeps its records.
        start: i64,
    },
    /// ReadShareGroupState.
    Read {
        /// The reader's epoch.
        leader_epoch: i32,
    },
    /// WriteShareGroupState.
    Write(ShareView),
    /// DeleteShareGroupState.
    Delete,
}

/// A group coordinator appends records about a share group.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ShareGroup {
    /// Its partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// What the records say.
    pub change: ShareGroupChange,
    /// The group epoch afterwards.
    pub epoch: i32,
}

/// The changes of a share group. The list grows with the protocol.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ShareGroupChange {
    /// This member joins, or gets another subscription or assignment.
    Member(String),
    /// This member leaves, or its session has expired.
    Leave(String),
    /// A reset or a deletion of start offsets begins. The group epoch is the new state epoch.
    Reset,
    /// The share coordinators have initialised or deleted states.
    Settled,
    /// The group is deleted.
    Delete,
}
