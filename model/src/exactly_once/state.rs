//! The state: the group, each process with its transaction, the pending offsets, and the committed outputs.
//!
//! A producer epoch is stored as its *age*: how far it is behind the coordinator's epoch. So a process can abort any
//! number of transactions in a finite model.

use crate::groups::{self, MemberId};
use crate::nibbles::enumerated;
use crate::set::Set;
use crate::transactions::{self, Phase};

/// Maximum number of processes.
pub const MEMBERS: usize = 3;
/// Maximum number of input partitions.
pub const PARTITIONS: usize = 2;
/// Maximum number of inputs in a partition.
pub const RECORDS: usize = 2;
/// The largest age. The coordinator accepts the previous epoch in a retry, and treats all earlier ones alike.
pub const OLDEST: u8 = 2;

/// For each input partition, the next offset to read; 0 for none.
pub type Offsets = [u8; PARTITIONS];
/// The number of outputs of each input, by partition and offset. It stops at 2.
pub type Outputs = [[u8; RECORDS]; PARTITIONS];

/// The partitions that have an offset.
pub fn partitions(offsets: Offsets) -> Set {
    (0..).zip(offsets).filter(|(_, offset)| *offset > 0).map(|(partition, _)| partition).collect()
}

enumerated! {
    /// How far a process has come with its transaction.
    Stage {
        /// It has no transaction.
        Idle,
        /// It has written outputs whose offsets it has not sent.
        Writing,
        /// It has sent its offsets, and got no response.
        Sending,
        /// The group has accepted its offsets.
        Sent,
        /// It has asked to commit, and got no response.
        Committing,
        /// It must abort.
        Aborting,
        /// It needs a new producer.
        Fenced,
        /// It has given up its transaction, and waits for a new epoch.
        Bumping,
    }
}

enumerated! {
    /// A producer's request.
    Call {
        /// TxnOffsetCommit.
        Offsets,
        /// EndTxn that commits.
        Commit,
        /// EndTxn that aborts.
        Abort,
        /// InitProducerId with the producer's id and epoch (KIP-360).
        Bump,
    }
}

/// A request with its fields.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Request {
    pub call: Call,
    /// The age of its producer epoch.
    pub age: u8,
    /// TxnOffsetCommit: the consumer's generation or member epoch.
    pub generation: u8,
    /// TxnOffsetCommit: the offsets.
    pub offsets: Offsets,
}

/// A process without its consumer, which is a client of the group.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Process {
    pub stage: Stage,
    /// The age of its producer epoch.
    pub age: u8,
    /// The offsets after the inputs of its transaction.
    pub offsets: Offsets,
    /// Its delayed request.
    pub late: Option<Request>,
}

/// What the brokers know about a transactional id. It writes to two *logs*, [`transactions::OUTPUT`] and
/// [`transactions::OFFSETS`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Txn {
    /// Its state in the coordinator.
    pub phase: Phase,
    /// The logs in the transaction.
    pub logs: Set,
    /// The logs that still need a marker.
    pub unmarked: Set,
    /// The logs in which the transaction is open.
    pub open: Set,
    /// For each log, the age of the last epoch that it has seen.
    pub ages: [u8; transactions::PARTITIONS],
    /// Whether a producer with the previous epoch may ask for the current one. Tracked only in bounds with bumps.
    pub accepts_previous: bool,
    /// The outputs that wait for their marker.
    pub outputs: Outputs,
}

/// An offset that waits for its marker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Pending {
    pub member: MemberId,
    /// 0 once a later record of the log has taken effect.
    pub offset: u8,
}

/// For each partition, the pending offsets in the order of the log.
pub type PendingOffsets = [[Option<Pending>; MEMBERS]; PARTITIONS];

/// A transaction's offsets or marker in an uncommitted batch of the group's log, with what a failover restores if it
/// loses the batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Write {
    pub member: MemberId,
    pub is_marker: bool,
    /// Whether its sender waits for the response.
    pub is_awaited: bool,
    /// The pending offsets before the batch.
    pub pending: PendingOffsets,
    /// Whether the transaction was open in the log.
    pub was_open: bool,
    /// The age of the last epoch that the log had seen.
    pub age: u8,
}

/// How much of the bound's budget for transactions is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Used {
    pub aborts: u8,
    pub bumps: u8,
    pub timeouts: u8,
    pub failovers: u8,
    pub late: u8,
}

/// The state of the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// The group with its committed offsets, and the consumers with their positions.
    pub group: groups::State,
    pub processes: [Process; MEMBERS],
    /// The transactional id of each process.
    pub txns: [Txn; MEMBERS],
    /// The pending offsets in the coordinator's memory.
    pub pending: PendingOffsets,
    /// For each uncommitted batch of the group, what a transaction has written in it.
    pub writes: [Option<Write>; 2],
    /// The committed outputs.
    pub outputs: Outputs,
    pub used: Used,
}

impl State {
    pub fn process(&self, member: MemberId) -> &Process {
        &self.processes[usize::from(member)]
    }

    pub fn txn(&self, member: MemberId) -> &Txn {
        &self.txns[usize::from(member)]
    }

    /// The request that a process would send.
    pub fn request(&self, member: MemberId, call: Call) -> Request {
        let Process { age, offsets, .. } = *self.process(member);
        match call {
            Call::Offsets => Request { call, age, generation: self.group.client(member).epoch, offsets },
            Call::Commit | Call::Abort | Call::Bump => Request { call, age, ..Request::default() },
        }
    }

    /// Whether a partition has a pending offset.
    pub fn is_pending(&self, partition: u8) -> bool {
        self.pending[usize::from(partition)][0].is_some()
    }

    /// The committed offset of a partition.
    pub fn offset(&self, partition: u8) -> u8 {
        self.group.committed.offsets[usize::from(partition)].offset
    }

    /// The writes of a process's transaction whose senders wait for their commit.
    pub(super) fn awaited(&self, member: MemberId) -> impl Iterator<Item = &Write> {
        self.writes.iter().flatten().filter(move |write| write.member == member && write.is_awaited)
    }

    /// Whether a process has left its transaction open, so that a timeout is no fault.
    pub(super) fn is_abandoned(&self, member: MemberId) -> bool {
        self.txn(member).phase == Phase::Ongoing && self.process(member).stage == Stage::Idle
    }

    /// Whether a process has no choice but to abort. Without a generation it cannot send its offsets. A cooperative
    /// client keeps its generation during a rebalance, as long as it keeps a partition.
    pub(super) fn must_abort(&self, member: MemberId) -> bool {
        let client = self.group.client(member);
        let has_generation = client.stage == groups::Stage::In || self.group.cooperative && !client.owned.is_empty();
        match self.process(member).stage {
            Stage::Writing | Stage::Sending => !has_generation,
            stage => stage == Stage::Aborting,
        }
    }
}
