//! What the machines of share groups are given, and what they ask of their host.

use std::ops::Range;

use bellwether_trace::TopicPartition;
use bellwether_wire::ResponseError;

use crate::{Millis, Token};

/// The settings of one group.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShareSettings {
    /// `share.record.lock.duration.ms`.
    pub lock_duration: Millis,
    /// `share.delivery.count.limit`.
    pub delivery_limit: i16,
    /// `share.partition.max.record.locks`.
    pub window: i64,
    /// Whether `share.isolation.level` is `read_committed`.
    pub read_committed: bool,
}

/// The state of a record. A later state of the same delivery is the greater one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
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

impl RecordState {
    /// Whether a record in this state is never delivered again.
    pub fn is_final(self) -> bool {
        matches!(self, RecordState::Acknowledged | RecordState::Archived)
    }
}

/// What a member says about a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Acknowledgement {
    /// It has processed the record.
    Accept,
    /// The record should be delivered again.
    Release,
    /// The record cannot be processed.
    Reject,
    /// It needs more time (KIP-1222).
    Renew,
}

/// What a fetch has read from the log.
#[derive(Clone, Copy, Debug)]
pub struct LogRead<'a> {
    /// The offset that it asked for.
    pub from: i64,
    /// The batches from there on, none left out. Compaction has removed the offsets between them.
    pub batches: &'a [LogBatch],
    /// The last stable offset.
    pub stable: i64,
}

/// A batch in the log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogBatch {
    /// Its offsets.
    pub offsets: Range<i64>,
    /// Whether it belongs to an aborted transaction.
    pub aborted: bool,
}

/// How many records a member wants (`share.acquire.mode`, KIP-1206).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FetchLimit {
    /// The number of records.
    pub records: i64,
    /// Whether the fetch stops at that number. Otherwise it finishes its last batch.
    pub exact: bool,
}

/// Records that a fetch has locked for its member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Acquired {
    /// Their offsets.
    pub offsets: Range<i64>,
    /// Their delivery count, with this delivery.
    pub deliveries: i16,
}

/// Consecutive records with the same stored state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StateRange {
    /// Their offsets.
    pub offsets: Range<i64>,
    /// Their state.
    pub state: RecordState,
    /// Their delivery count.
    pub deliveries: i16,
}

/// What a leader reports to the share coordinator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareWrite {
    /// The leader's epoch.
    pub leader_epoch: i32,
    /// The state epoch that it has loaded.
    pub state_epoch: i32,
    /// Its start offset.
    pub start: i64,
    /// The number of finished records from there on, or -1 if unknown. The group's lag leaves them out.
    pub finished: i32,
    /// The records that have changed.
    pub ranges: Vec<StateRange>,
}

/// What the share coordinator knows of a partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareState {
    /// The highest leader epoch that has read it, or -1.
    pub leader_epoch: i32,
    /// The state epoch.
    pub state_epoch: i32,
    /// The start offset. `None` until a leader has chosen one.
    pub start: Option<i64>,
    /// As in [`ShareWrite::finished`].
    pub finished: i32,
    /// The records from the start offset on that have a state, in ascending order.
    pub ranges: Vec<StateRange>,
}

/// A request to the share coordinator, about one partition of one group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ShareRequest {
    /// InitializeShareGroupState.
    Initialize {
        /// The new state epoch.
        state_epoch: i32,
        /// The new start offset. With `None`, the first leader chooses it.
        start: Option<i64>,
    },
    /// ReadShareGroupState, which fences earlier leaders.
    Read {
        /// The reader's epoch.
        leader_epoch: i32,
    },
    /// WriteShareGroupState.
    Write(ShareWrite),
    /// DeleteShareGroupState.
    Delete,
    /// ReadShareGroupStateSummary.
    Summary,
}

/// The share coordinator's answer. A read has a state, and so has the summary of a partition that is initialised.
pub type ShareResponse = Result<Option<ShareState>, ResponseError>;

/// The number of a leader's call to its host. Later calls have higher numbers.
pub type CallId = u64;

/// What a leader asks of its host. Each call must be answered once, if only with an error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ShareEffect {
    /// Send [`ShareRequest::Read`], and call [`super::ShareLeader::read`].
    Read {
        /// The partition.
        tp: TopicPartition,
        /// The call.
        call: CallId,
        /// The leader's epoch.
        leader_epoch: i32,
    },
    /// Look up the offset that `share.auto.offset.reset` names, and call [`super::ShareLeader::chosen`].
    Choose {
        /// The partition.
        tp: TopicPartition,
        /// The call.
        call: CallId,
    },
    /// Send [`ShareRequest::Write`], and call [`super::ShareLeader::written`].
    Write {
        /// The partition.
        tp: TopicPartition,
        /// The call.
        call: CallId,
        /// What to send.
        write: ShareWrite,
    },
    /// Answer an acknowledgement.
    Acknowledged {
        /// The request.
        token: Token,
        /// The answer.
        outcome: Result<(), ResponseError>,
    },
    /// Fetches that wait for this partition should try again, or end with this error.
    Wake {
        /// The partition.
        tp: TopicPartition,
        /// The error.
        error: Option<ResponseError>,
    },
}
