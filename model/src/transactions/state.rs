//! The state: the coordinator's transaction, the producers, the partitions, and the messages that arrive late.
//!
//! Every number of a state within a bound fits into four bits, so packed states use half a byte for each.

use super::ids::IDS;
use crate::coordinator_log::{Deposed, Uncommitted};
use crate::nibbles::enumerated;
pub use crate::set::Set;

/// Number of producers with the transactional id.
pub const PRODUCERS: usize = 2;
/// Number of partitions.
pub const PARTITIONS: usize = 2;
/// The partition that gets the output.
pub const OUTPUT: u8 = 0;
/// The partition that gets the offsets of the input: that of `__consumer_offsets`.
pub const OFFSETS: u8 = 1;
/// Maximum number of input records.
pub const INPUTS: usize = 3;
/// Maximum number of attempts that still matter: one for each producer and each late message.
pub const ATTEMPTS: usize = 4;
/// Maximum number of late messages at the same time.
pub const LATE: usize = 2;
/// Maximum number of uncommitted records. With txn.load-committed there is at most one.
const UNCOMMITTED: usize = 2;

enumerated! {
    /// The state of the transactional id in its coordinator.
    Phase {
        /// No transaction since the last InitProducerId.
        Empty,
        /// A transaction is open.
        Ongoing,
        /// The coordinator has decided to commit, but not all partitions have their marker.
        PrepareCommit,
        /// The coordinator has decided to abort, but not all partitions have their marker.
        PrepareAbort,
        /// The last transaction was committed.
        CompleteCommit,
        /// The last transaction was aborted.
        CompleteAbort,
    }
}

impl Phase {
    /// Whether the outcome is decided and its markers are being written.
    pub fn is_prepared(self) -> bool {
        matches!(self, Phase::PrepareCommit | Phase::PrepareAbort)
    }
}

/// What the coordinator stores about the transactional id.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Txn {
    /// Its state.
    pub phase: Phase,
    /// The producer epoch, counted from 1; 0 before the first InitProducerId.
    pub epoch: u8,
    /// The partitions in the transaction.
    pub partitions: Set,
    /// The next producer id takes over when the transaction is complete.
    pub has_next_id: bool,
    /// The last change has replaced the producer id.
    pub has_previous_id: bool,
    /// The epoch with which a bump may be repeated, counted from 1 within its producer id; 0 for none.
    pub previous_epoch: u8,
}

enumerated! {
    /// The state of a producer.
    Stage {
        /// Not running: not started yet, stopped, or fenced.
        Out,
        /// It needs a producer epoch: it has started, or it bumps the epoch that it has.
        Starting,
        /// It has an epoch, and no transaction.
        Ready,
        /// It has begun a transaction.
        Open,
        /// It wants to commit.
        Committing,
        /// It wants to abort.
        Aborting,
    }
}

/// A process that reads inputs, and writes an output and the offset of the input in one transaction.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Producer {
    /// Its state.
    pub stage: Stage,
    /// Its producer epoch.
    pub epoch: u8,
    /// Whether it must fetch the committed offset before its next transaction: after its start, and after an abort.
    pub fresh: bool,
    /// The next input.
    pub position: u8,
    /// The index of its current transaction in [`State::attempts`].
    pub attempt: u8,
    /// Older protocol: the partitions that it has added to the transaction.
    pub added: Set,
    /// Since it got its epoch, an InitProducerId for which it was not waiting has taken effect.
    pub displaced: bool,
    /// Since it got its epoch, the coordinator has aborted a transaction without an EndTxn.
    pub aborted: bool,
}

impl Producer {
    /// Whether it has a transaction.
    pub fn is_busy(&self) -> bool {
        matches!(self.stage, Stage::Open | Stage::Committing | Stage::Aborting)
    }
}

enumerated! {
    /// The status of a transaction's record in one partition.
    RecordStatus {
        /// It is not in the log.
        Missing,
        /// It is in the log, and its transaction is open.
        Open,
        /// A COMMIT marker has ended its transaction.
        Committed,
        /// An ABORT marker has ended its transaction.
        Aborted,
    }
}

enumerated! {
    /// The outcome that a producer was told.
    ReportedOutcome {
        /// None.
        Nothing,
        /// Committed.
        Committed,
        /// Aborted.
        Aborted,
    }
}

/// One transaction from the application's point of view, with one record for each partition. Brokers have no such
/// notion: the model keeps it to check atomicity.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Attempt {
    /// Whether this slot holds an attempt.
    pub used: bool,
    /// The input.
    pub input: u8,
    /// The records, by partition.
    pub records: [RecordStatus; PARTITIONS],
    /// The partitions whose record was acknowledged.
    pub acked: Set,
    /// The outcome that the producer was told.
    pub told: ReportedOutcome,
    /// The producer id of its records, counted from 0.
    pub id: u8,
}

/// What a partition knows about the producer id.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Partition {
    /// The epoch of the last batch or marker; 0 for none.
    pub epoch: u8,
    /// The coordinator's epoch in the last marker.
    pub coordinator: u8,
    /// The largest epoch that it has ever had.
    pub seen: u8,
}

enumerated! {
    /// The kind of a message.
    MessageKind {
        /// None.
        Nothing,
        /// InitProducerId.
        Init,
        /// Older protocol: AddPartitionsToTxn.
        Add,
        /// Produce, or TxnOffsetCommit for the offsets.
        Produce,
        /// The same record, after the partition's leader has asked the coordinator and before it appends.
        Asked,
        /// EndTxn.
        End,
        /// WriteTxnMarkers.
        Marker,
        /// The coordinator's own record that the transaction is complete.
        Complete,
    }
}

enumerated! {
    /// The state of the verification guard (KIP-890), which permits a partition's leader to append a record.
    Guard {
        /// No guard was needed, because the transaction was already open in the partition.
        Unneeded,
        /// The coordinator has confirmed the partition, and no marker has come since.
        Valid,
        /// A marker or another record has arrived since the coordinator's confirmation, which is therefore no longer
        /// valid.
        Spent,
    }
}

/// A request, a marker, or the coordinator's completion record. A state stores a message only if it is delayed: see
/// [`State::late`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Message {
    /// Its kind.
    pub kind: MessageKind,
    /// Its producer epoch.
    pub epoch: u8,
    /// The partition.
    pub partition: u8,
    /// For a record, its attempt.
    pub attempt: u8,
    /// For EndTxn, a marker and the completion: whether to commit.
    pub commit: bool,
    /// For a marker, the coordinator's epoch.
    pub coordinator: u8,
    /// For a record whose leader has asked the coordinator: the state of its verification guard.
    pub guard: Guard,
}

/// What a deposed coordinator can still use of its memory.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    /// The transaction. None if the rules let it send no response.
    pub txn: Option<Txn>,
    /// The marker that it has yet to send to each partition.
    pub markers: [Message; PARTITIONS],
}

impl Memory {
    pub(super) fn if_useful(self) -> Option<Memory> {
        (self != Memory::default()).then_some(self)
    }
}

/// A consumer with `read_committed`, between the two halves of a fetch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Reader {
    /// Whether the fetch has determined the last stable offset, and has yet to return.
    pub waits: bool,
    /// Whether a transaction was open then.
    pub open: bool,
    /// The attempts that were aborted then.
    pub aborted: Set,
}

/// How much of the bound's budget is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs, reason = "named as the keys of the bound are")]
pub struct Used {
    pub overlaps: u8,
    pub crashes: u8,
    pub aborts: u8,
    pub timeouts: u8,
    pub failovers: u8,
    pub late: u8,
    pub expiries: u8,
    pub bumps: u8,
}

/// The state of the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// The transaction in the coordinator's memory. While a new coordinator waits for a commit, this equals `logged`.
    pub txn: Txn,
    /// The transaction according to the committed log.
    pub logged: Txn,
    /// The partitions that still need a marker.
    pub unmarked: Set,
    /// The epoch of the coordinator: how often it has moved.
    pub coordinator: u8,
    /// The producers.
    pub producers: [Producer; PRODUCERS],
    /// The partitions.
    pub partitions: [Partition; PARTITIONS],
    /// The attempts that still matter.
    pub attempts: [Attempt; ATTEMPTS],
    /// The delayed messages. The sender of each has stopped waiting for it, and ignores its response.
    pub late: [Message; LATE],
    /// The consumer of the output.
    pub reader: Reader,
    /// The committed offset of the input.
    pub offset: u8,
    /// How many outputs of each input are committed, at most 2.
    pub outputs: [u8; INPUTS],
    /// The epoch of the last producer that was initialised.
    pub newest: u8,
    /// Whether a producer wrote or committed something after a newer one was initialised.
    pub zombie: bool,
    /// Whether a consumer has read a record that is not committed.
    pub dirty: bool,
    /// Whether a partition accepted an older epoch than it had known.
    pub regressed: bool,
    /// The used part of the budget.
    pub used: Used,
    /// Like `partitions`, for each producer id after the first.
    pub later_ids: [[Partition; PARTITIONS]; IDS - 1],
    /// Whether a producer was fenced without a cause.
    pub falsely_fenced: bool,
    /// The records after `logged`, which earlier coordinators have appended.
    pub appended: [Txn; UNCOMMITTED],
    /// Number of records in `appended`.
    pub appended_len: u8,
    /// A record directly after `logged` that the coordinator lacks. Another replica may have it until the next commit.
    pub lost: Option<Txn>,
    /// An earlier coordinator that still runs.
    pub deposed: Deposed<Memory>,
    /// Before KIP-890: a lost completion has returned, although the deposed coordinator has yet to repeat a marker. No
    /// later marker fences that one, so it counts as a late message.
    pub has_late_marker: bool,
    /// With the key `offset-commits`: the last offset that the open transaction has written.
    pub pending_offset: u8,
}

impl State {
    /// Whether a transaction is open in a partition.
    pub fn is_open(&self, partition: u8) -> bool {
        self.attempts.iter().any(|attempt| attempt.records[usize::from(partition)] == RecordStatus::Open)
    }

    /// The number of running producers.
    pub fn running(&self) -> usize {
        self.producers.iter().filter(|producer| producer.stage != Stage::Out).count()
    }

    /// The uncommitted records that the coordinator has loaded, oldest first.
    pub fn uncommitted(&self) -> &[Txn] {
        &self.appended[..usize::from(self.appended_len)]
    }

    /// The transaction according to the committed log and [`State::uncommitted`].
    pub fn last_record(&self) -> Txn {
        *self.uncommitted().last().unwrap_or(&self.logged)
    }

    /// Whether the coordinator does nothing until the records that it has loaded are committed.
    pub fn is_loading(&self) -> bool {
        self.uncommitted().last().is_some_and(|record| *record != self.txn)
    }

    pub(super) fn log(&mut self) -> Uncommitted<'_, Txn> {
        Uncommitted::new(&mut self.appended, &mut self.appended_len)
    }

    /// The late messages, and the markers of a deposed coordinator.
    pub(super) fn in_flight(&self) -> impl Iterator<Item = &Message> {
        self.late.iter().chain(self.deposed.0.as_ref().map_or(&[][..], |memory| &memory.markers))
    }

    pub(super) fn in_flight_mut(&mut self) -> impl Iterator<Item = &mut Message> {
        self.late.iter_mut().chain(self.deposed.0.iter_mut().flat_map(|memory| &mut memory.markers))
    }
}
