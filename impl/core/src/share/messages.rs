//! The inputs of the share leader and the share coordinator, and the effects that their host carries out.

use std::ops::Range;

use bellwether_trace::{Event, RecordState, ShareView, StateRange, TopicPartition};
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
    /// Whether the group has a dead-letter topic (KIP-1191).
    pub has_dead_letters: bool,
}

/// Records that a group gives up on, for its dead-letter topic.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeadRecords {
    /// Their offsets.
    pub offsets: Range<i64>,
    /// Their delivery count.
    pub deliveries: i16,
    /// Whether a member has rejected them. Otherwise they have reached the delivery limit.
    pub is_rejected: bool,
}

/// Whether a record in this state is never delivered again.
pub(super) fn is_final(state: RecordState) -> bool {
    matches!(state, RecordState::Acknowledged | RecordState::Archived)
}

/// What a fetch has read from the log.
#[derive(Clone, Copy, Debug)]
pub struct LogRead<'a> {
    /// The offset at which the read began.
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
    /// The minimum size of the ranges in which new records are reported. Each range has whole batches, and the last may
    /// be smaller.
    pub range: i64,
}

/// Records that a fetch has locked for its member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Acquired {
    /// Their offsets.
    pub offsets: Range<i64>,
    /// Their delivery count, with this delivery.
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

impl ShareWrite {
    pub(super) fn traced(&self) -> ShareView {
        let ShareWrite { leader_epoch, state_epoch, start, .. } = *self;
        ShareView { leader_epoch, state_epoch, start, ranges: self.ranges.clone() }
    }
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

impl ShareState {
    pub(super) fn traced(self) -> ShareView {
        let ShareState { leader_epoch, state_epoch, start, ranges, .. } = self;
        ShareView { leader_epoch, state_epoch, start: start.unwrap_or(-1), ranges }
    }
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

/// The share coordinator's response. A read has a state, and so has the summary of a partition that is initialised.
pub type ShareResponse = Result<Option<ShareState>, ResponseError>;

/// The number of a leader's call to its host. Later calls have higher numbers.
pub type CallId = u64;

/// An effect that a leader's host must carry out. Each call must get exactly one response, which may be an error.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "a step has few effects, and they live for that step")]
pub enum ShareEffect {
    /// The step's event: written before any later effect is carried out.
    Trace(Event),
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
    /// Write dead letters for these records, and call [`super::ShareLeader::reported`]. If that takes long, call
    /// [`super::ShareLeader::report_is_late`] meanwhile.
    Report {
        /// The partition.
        tp: TopicPartition,
        /// The call.
        call: CallId,
        /// The records.
        dead: Vec<DeadRecords>,
    },
    /// Respond to an acknowledgement.
    Acknowledged {
        /// The request.
        token: Token,
        /// The response.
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
