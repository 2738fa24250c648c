//! The actions of the model, each an atomic step.
//!
//! A request that is not late is sent, handled and responded to in one step: whatever could happen in between could
//! also happen before or after that step.

use super::ids::Epochs;
use super::state::OFFSETS;
pub use crate::rules::Rules;

/// A message that may be late.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Call {
    /// A producer's InitProducerId.
    Init(u8),
    /// Older protocol: a producer's AddPartitionsToTxn for a partition.
    Add(u8, u8),
    /// A producer's record for a partition.
    Produce(u8, u8),
    /// A producer's EndTxn: whether it commits.
    End(u8, bool),
    /// The coordinator's marker for a partition.
    Marker(u8),
    /// The coordinator's record that a transaction is complete.
    Complete,
}

/// What makes a coordinator act.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Trigger {
    /// A message that is not late.
    Call(Call),
    /// The message with this index in [`super::State::late`].
    Late(u8),
    /// The transaction has been open for too long.
    Timeout,
}

/// The action in which the current coordinator handles the trigger, and nothing fails.
impl From<Trigger> for Action {
    fn from(trigger: Trigger) -> Action {
        match trigger {
            Trigger::Call(Call::Init(producer)) => Action::Init { producer },
            Trigger::Call(Call::Add(producer, partition)) => Action::Add { producer, partition },
            Trigger::Call(Call::Produce(producer, partition)) => Action::Produce { producer, partition },
            Trigger::Call(Call::End(producer, commit)) => Action::End { producer, commit },
            Trigger::Call(Call::Marker(partition)) => Action::Marker { partition },
            Trigger::Call(Call::Complete) => Action::Complete,
            Trigger::Late(nth) => Action::Arrive { nth },
            Trigger::Timeout => Action::Timeout,
        }
    }
}

/// An action.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// A process starts.
    Start {
        /// Its producer.
        producer: u8,
    },
    /// A producer requests an epoch (InitProducerId).
    Init {
        /// The producer.
        producer: u8,
    },
    /// A producer begins a transaction for the next input.
    Begin {
        /// The producer.
        producer: u8,
    },
    /// Older protocol: a producer adds a partition to its transaction (AddPartitionsToTxn).
    Add {
        /// The producer.
        producer: u8,
        /// The partition.
        partition: u8,
    },
    /// A producer writes its record for a partition (Produce, TxnOffsetCommit). The partition's leader asks the
    /// coordinator first, unless the transaction is already open there.
    Produce {
        /// The producer.
        producer: u8,
        /// The partition.
        partition: u8,
    },
    /// A producer ends its transaction (EndTxn), or repeats that request.
    End {
        /// The producer.
        producer: u8,
        /// Whether it commits.
        commit: bool,
    },
    /// A process stops without notice.
    Crash {
        /// Its producer.
        producer: u8,
    },
    /// The coordinator writes its decision to a partition (WriteTxnMarkers).
    Marker {
        /// The partition.
        partition: u8,
    },
    /// The coordinator writes to its log that the transaction is complete.
    Complete,
    /// The coordinator aborts a transaction that has been open for too long.
    Timeout,
    /// A record that the coordinator has loaded is committed. For the coordinator's own decision, this is a separate
    /// step only in the mutant without txn.decision-committed.
    Replicate,
    /// Another broker becomes the coordinator and loads the log. It has only the committed records.
    Failover,
    /// A message is delayed in the network. Its sender stops waiting for it, and will send it again.
    Delay {
        /// The message.
        call: Call,
    },
    /// A delayed message arrives. A delayed record takes two of these steps: first its leader asks the coordinator, and
    /// then it appends the record.
    Arrive {
        /// The message's index in [`super::State::late`].
        nth: u8,
    },
    /// A partition forgets the producer, because it was silent for too long.
    Forget {
        /// The partition.
        partition: u8,
    },
    /// A consumer's fetch determines the last stable offset.
    Look,
    /// The same fetch returns records.
    Read,
    /// A producer gives up its epoch and its transaction, for example after a failed batch. Its next `Init` has its id
    /// and epoch (KIP-360).
    Bump {
        /// The producer.
        producer: u8,
    },
    /// The coordinator appends a record, and is replaced before the record is committed.
    Interrupt {
        /// What makes it append the record.
        trigger: Trigger,
        /// How many of the uncommitted records its successor has.
        keep: u8,
    },
    /// A failover to a broker that may have uncommitted records.
    Elect {
        /// How many of the uncommitted records that broker has.
        keep: u8,
    },
    /// A failover to a broker that still has a record which an earlier failover has lost.
    Restore,
    /// Like `Elect`, but the old coordinator does not learn of it.
    Depose {
        /// How many of the uncommitted records its successor has.
        keep: u8,
    },
    /// The deposed coordinator sends a marker, or responds from memory.
    Deposed {
        /// The marker, or the request.
        trigger: Trigger,
    },
}

impl Action {
    /// The names of all kinds of actions, in the order of [`Action::kind`].
    pub const NAMES: &[&str] = &[
        "start",
        "init",
        "begin",
        "add",
        "produce",
        "end",
        "crash",
        "marker",
        "complete",
        "timeout",
        "replicate",
        "failover",
        "delay",
        "arrive",
        "forget",
        "look",
        "read",
        "bump",
        "interrupt",
        "elect",
        "restore",
        "depose",
        "deposed",
    ];

    /// The trigger of an action in which the coordinator may store something, or respond.
    pub(super) fn trigger(self) -> Option<Trigger> {
        Some(match self {
            Action::Init { producer } => Trigger::Call(Call::Init(producer)),
            Action::Add { producer, partition } => Trigger::Call(Call::Add(producer, partition)),
            Action::Produce { producer, partition } => Trigger::Call(Call::Produce(producer, partition)),
            Action::End { producer, commit } => Trigger::Call(Call::End(producer, commit)),
            Action::Complete => Trigger::Call(Call::Complete),
            Action::Arrive { nth } => Trigger::Late(nth),
            Action::Timeout => Trigger::Timeout,
            _ => return None,
        })
    }

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Start { .. } => 0,
            Action::Init { .. } => 1,
            Action::Begin { .. } => 2,
            Action::Add { .. } => 3,
            Action::Produce { .. } => 4,
            Action::End { .. } => 5,
            Action::Crash { .. } => 6,
            Action::Marker { .. } => 7,
            Action::Complete => 8,
            Action::Timeout => 9,
            Action::Replicate => 10,
            Action::Failover => 11,
            Action::Delay { .. } => 12,
            Action::Arrive { .. } => 13,
            Action::Forget { .. } => 14,
            Action::Look => 15,
            Action::Read => 16,
            Action::Bump { .. } => 17,
            Action::Interrupt { .. } => 18,
            Action::Elect { .. } => 19,
            Action::Restore => 20,
            Action::Depose { .. } => 21,
            Action::Deposed { .. } => 22,
        }
    }
}

/// Parameters of the steps.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The protocol before KIP-890: producers add partitions themselves, and keep their epoch.
    pub older: bool,
    /// Number of input records.
    pub inputs: u32,
    /// Whether epochs are bumped, and where they run out.
    pub epochs: Epochs,
    /// Number of offset commits in a transaction, whose late copies are appended too; 0 if copies are dropped.
    pub offset_commits: u32,
    /// The enabled rules.
    pub rules: Rules,
}

impl Config {
    /// Whether a late record for this partition is the first of a transaction's two offset commits. That one has the
    /// offset from before the transaction's input.
    pub fn delays_first_commit(&self, partition: u8) -> bool {
        partition == OFFSETS && self.offset_commits > 1
    }
}
