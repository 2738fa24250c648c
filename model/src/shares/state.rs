//! The state: the log, the members, two brokers that take turns as leader, the writes in flight, and what is stored.

use super::bounds::Bound;
use crate::coordinator_log::{Deposed, Uncommitted};
use crate::nibbles::enumerated;
use crate::set::Set;

/// The maximum number of members.
pub const MEMBERS: usize = 2;
/// The maximum number of records. A set of offsets must fit into four bits.
pub const RECORDS: usize = 4;
/// The maximum number of writes in flight.
pub const WRITES: usize = 4;
/// The maximum number of uncommitted batches in the share coordinator's log.
pub const BATCHES: usize = 2;
/// The number of brokers. They take turns: broker `epoch % 2` leads in each leader epoch.
pub const BROKERS: usize = 2;

enumerated! {
    /// The state of a record, in Kafka's order.
    Stage {
        /// No state is known for the record.
        Unknown,
        /// It can be acquired.
        Available,
        /// It is locked for a member. This is never stored.
        Acquired,
        /// A member has accepted it.
        Acknowledged,
        /// It was rejected, aborted or deleted, or has reached the delivery limit.
        Archived,
    }
}

impl Stage {
    /// Whether a record in this state is never delivered again.
    pub fn is_final(self) -> bool {
        matches!(self, Stage::Acknowledged | Stage::Archived)
    }
}

/// What is written and stored about a record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Entry {
    pub stage: Stage,
    /// The delivery count.
    pub count: u8,
}

enumerated! {
    /// Whether a record's state can still be undone.
    Pending {
        /// No write is pending for the record.
        No,
        /// The record's write is pending, and the timer of its lock still runs.
        Timed,
        /// The record's write is pending, and its lock has expired.
        Expired,
    }
}

/// What a leader knows of a record.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Record {
    pub entry: Entry,
    pub pending: Pending,
    /// For the invariants only: the delivery count that was loaded, plus the deliveries since. It differs from
    /// `entry.count` only in a mutant.
    pub delivered: u8,
}

enumerated! {
    /// What a broker believes itself to be.
    Role {
        /// It does not lead.
        Follower,
        /// It leads, and has no state of the group.
        Unloaded,
        /// It leads, and has loaded the state.
        Loaded,
    }
}

/// A broker, with its `SharePartition` if that is loaded.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Broker {
    pub role: Role,
    pub leader_epoch: u8,
    pub state_epoch: u8,
    /// For the invariants only: the number of resets before the broker loaded its state. It differs from `state_epoch`
    /// only in a mutant.
    pub resets: u8,
    /// The start offset: all records below it are finished.
    pub start: u8,
    /// The first offset that was never acquired.
    pub end: u8,
    pub records: [Record; RECORDS],
    /// For each member, the offsets that are locked for it and that it has not acknowledged.
    pub locks: [Set; MEMBERS],
    /// With `late-timers`: the offsets with a cancelled timer that has not run.
    pub cancelled: Set,
    /// Only in the mutant without share.fetch-released: the released offsets that fetches skip.
    pub overlooked: Set,
}

impl Broker {
    /// A leader that has not loaded the state.
    pub fn unloaded(leader_epoch: u8) -> Broker {
        Broker { role: Role::Unloaded, leader_epoch, ..Broker::default() }
    }

    pub fn record(&self, offset: u8) -> &Record {
        &self.records[usize::from(offset)]
    }

    pub fn record_mut(&mut self, offset: u8) -> &mut Record {
        &mut self.records[usize::from(offset)]
    }

    /// The member for which an offset is locked.
    pub fn holder(&self, offset: u8) -> Option<u8> {
        (0..MEMBERS as u8).find(|member| self.locks[usize::from(*member)].contains(offset))
    }
}

/// A member. It is in the group while it has a share session.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Member {
    /// The broker with which it has a share session.
    pub session: Option<u8>,
    /// The offsets that it was given and has not acknowledged. It does not know whether their locks have expired.
    pub given: Set,
    /// With `late-releases`: the offsets for which a copy of its release is on the way.
    pub released: Set,
}

enumerated! {
    /// How far a write has come.
    Progress {
        /// This slot holds no write.
        Free,
        /// It is on its way to the share coordinator.
        Sent,
        /// It is stored, and the response is on its way.
        Stored,
        /// It was rejected because of its leader epoch or state epoch, and the response is on its way.
        Fenced,
    }
}

enumerated! {
    /// What the leader does when it receives the response to a write.
    FollowUp {
        /// Nothing: the write is a second copy, or the leader has dropped the state that it came from.
        Nothing,
        /// The leader moves its start offset. The change itself is already in effect, as after the expiry of a lock.
        Advance,
        /// On success, the leader makes the change final and moves its start offset. On failure, it undoes the change.
        Complete,
    }
}

/// A WriteShareGroupState request in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Write {
    pub progress: Progress,
    pub leader_epoch: u8,
    pub state_epoch: u8,
    /// For the invariants only: the sender's [`Broker::resets`].
    pub resets: u8,
    /// The leader's start offset when it sent the write.
    pub start: u8,
    pub entries: [Entry; RECORDS],
    pub sequel: FollowUp,
    /// Whether `member` waits for the response.
    pub awaited: bool,
    /// The member whose records these are.
    pub member: u8,
    /// The offsets whose accept or reject is confirmed to the member if the write succeeds.
    pub confirms: Set,
}

impl Write {
    /// The broker that sent it.
    pub fn broker(&self) -> u8 {
        self.leader_epoch % BROKERS as u8
    }

    /// The offsets for which it has an entry.
    pub fn offsets(&self) -> Set {
        (0..).zip(self.entries).filter(|(_, entry)| entry.stage != Stage::Unknown).map(|(offset, _)| offset).collect()
    }
}

/// What the share coordinator has committed to `__share_group_state`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stored {
    /// With `added`: the state is not initialised yet, so no leader can read it.
    pub is_missing: bool,
    pub leader_epoch: u8,
    pub state_epoch: u8,
    /// None until a leader has chosen one by `share.auto.offset.reset`.
    pub start: Option<u8>,
    pub entries: [Entry; RECORDS],
}

/// A batch in the share coordinator's log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Batch {
    /// The stored state once the batch is committed.
    pub stored: Stored,
    /// For the invariants only: the offsets that the batch finishes.
    pub finished: Set,
}

/// What a share coordinator gives a leader that reads.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    pub stored: Stored,
    /// For the invariants only: the number of resets that `stored` includes.
    pub resets: u8,
}

/// With `failovers`: the share coordinator's uncommitted batches, and its predecessor.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Coordinator {
    pub batches: [Batch; BATCHES],
    /// How many of `batches` are in use.
    pub uncommitted: u8,
    pub deposed: Deposed<Memory>,
    /// Whether a leader has read the state. Until then, a stored leader epoch of 0 means none.
    pub was_read: bool,
}

impl Coordinator {
    pub fn is_committed(&self) -> bool {
        self.uncommitted == 0
    }

    pub(super) fn log(&mut self) -> Uncommitted<'_, Batch> {
        Uncommitted::new(&mut self.batches, &mut self.uncommitted)
    }
}

enumerated! {
    /// The transaction of the one transactional record.
    Transaction {
        /// It is committed, or there is none.
        Committed,
        /// It is open.
        Open,
        /// It is aborted.
        Aborted,
    }
}

/// The partition's log. Every broker has all of it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Log {
    pub start: u8,
    pub end: u8,
    pub transaction: Transaction,
}

/// What has happened since the last reset. Only the properties read it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct History {
    /// The first offset that the group must process. This is the offset of the last reset or, with `latest` but not
    /// `added`, the first offset that was delivered.
    pub owed: u8,
    /// The offsets that were stored as final, have reached the delivery limit, or were found aborted.
    pub finished: Set,
    /// The offsets whose accept or reject was confirmed to a member.
    pub confirmed: Set,
    /// Whether the current leader has delivered a confirmed offset again.
    pub repeated: bool,
    /// Whether a former leader has delivered a confirmed offset again.
    pub repeated_by_former: bool,
    /// Whether a start offset has moved back, other than by a reset.
    pub regressed: bool,
    /// Whether a record of an open or aborted transaction was delivered.
    pub dirty: bool,
}

/// How much of each budget is spent.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Used {
    pub releases: u8,
    pub rejects: u8,
    pub renews: u8,
    pub expiries: u8,
    pub closes: u8,
    /// Also the current leader epoch.
    pub elections: u8,
    pub reloads: u8,
    pub failures: u8,
    pub late: u8,
    pub resets: u8,
    pub deletions: u8,
    pub initialized_again: bool,
    pub failovers: u8,
}

/// A state of the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    pub log: Log,
    pub members: [Member; MEMBERS],
    pub brokers: [Broker; BROKERS],
    /// The writes in flight, sorted in descending order, so that the free slots come last.
    pub writes: [Write; WRITES],
    pub stored: Stored,
    pub history: History,
    pub used: Used,
    pub coordinator: Coordinator,
}

impl State {
    /// The initial state. Broker 0 leads, and the group's state is initialised unless the partition is `added`. With
    /// `latest` the log is empty, and otherwise it has all records.
    pub fn new(bound: &Bound) -> State {
        let mut state = State::default();
        state.brokers[0] = Broker::unloaded(0);
        if bound.transactional {
            state.log.transaction = Transaction::Open;
        }
        if bound.added {
            state.stored.is_missing = true;
        } else if bound.latest {
            state.history.owed = bound.records as u8;
        } else {
            (state.log.end, state.stored.start) = (bound.records as u8, Some(0));
        }
        state
    }

    /// The state in the share coordinator's memory, which includes its uncommitted batches.
    pub fn appended(&self) -> Stored {
        let Coordinator { batches, uncommitted, .. } = &self.coordinator;
        batches[..usize::from(*uncommitted)].last().map_or(self.stored, |batch| batch.stored)
    }

    /// The broker that leads in the current leader epoch.
    pub fn leader(&self) -> u8 {
        self.used.elections % BROKERS as u8
    }

    pub fn broker(&self, broker: u8) -> &Broker {
        &self.brokers[usize::from(broker)]
    }

    pub fn broker_mut(&mut self, broker: u8) -> &mut Broker {
        &mut self.brokers[usize::from(broker)]
    }

    pub fn member(&self, member: u8) -> &Member {
        &self.members[usize::from(member)]
    }

    pub fn member_mut(&mut self, member: u8) -> &mut Member {
        &mut self.members[usize::from(member)]
    }

    /// Whether a member has a share session with this broker.
    pub fn serves(&self, broker: u8) -> bool {
        self.members.iter().any(|member| member.session == Some(broker))
    }

    /// Whether a member waits for the response to an acknowledgement. A member has one request in flight at a time.
    pub fn waits(&self, member: u8) -> bool {
        self.writes.iter().any(|write| write.awaited && write.member == member)
    }

    /// Whether an offset is locked for a member that will not acknowledge it, so that only the expiry frees it.
    pub fn is_abandoned(&self, broker: u8, offset: u8) -> bool {
        let holder = self.broker(broker).holder(offset).map(|member| self.member(member));
        holder.is_some_and(|member| member.session != Some(broker) || !member.given.contains(offset))
    }
}
