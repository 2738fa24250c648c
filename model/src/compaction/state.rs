//! The state: the records that were written, what each replica has of them, and the removal bound.

use super::bounds::Bound;
use crate::set::Set;

/// The most brokers.
pub const BROKERS: usize = 3;
/// The most records, including markers.
pub const RECORDS: usize = 8;
/// The most keys.
pub const KEYS: u8 = 2;

/// What a producer has written at an offset.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Record {
    /// The offset is beyond the leader's log.
    #[default]
    None,
    /// A value outside any transaction.
    Value { key: u8 },
    /// The deletion of a key.
    Tombstone { key: u8 },
    /// The value that a transaction writes. `commits` is the producer's intention, which no replica can see.
    Transactional { key: u8, commits: bool },
    /// The end of a transaction.
    Marker { commit: bool },
}

impl Record {
    /// Its key. A marker has none.
    pub fn key(self) -> Option<u8> {
        match self {
            Record::Value { key } | Record::Tombstone { key } | Record::Transactional { key, .. } => Some(key),
            Record::None | Record::Marker { .. } => None,
        }
    }

    /// Whether it is the record of a transaction.
    pub fn is_transactional(self) -> bool {
        matches!(self, Record::Transactional { .. })
    }

    /// Whether it is a marker.
    pub fn is_marker(self) -> bool {
        matches!(self, Record::Marker { .. })
    }
}

/// A broker's place in the partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Role {
    /// It is no replica.
    #[default]
    Unassigned,
    /// A follower outside the ISR.
    Behind,
    /// A follower in the ISR.
    InSync,
    /// The leader.
    Leader,
}

/// A broker and its log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Replica {
    pub role: Role,
    /// The log start offset.
    pub start: u8,
    /// The log end offset.
    pub end: u8,
    /// The offsets at which it has a record.
    pub records: Set,
    /// The first record of the transaction that it takes for open. It remembers that even below its log start.
    pub open: Option<u8>,
    /// The end of its last complete cleaning. Its log is flushed up to here.
    pub cleaned: u8,
    /// No record at or after this offset has caused a removal from this log. `None` after a restart.
    pub reach: Option<u8>,
    /// The offset that it reports to the leader.
    pub report: u8,
    /// Its report as the leader knows it, which may be from before a crash.
    pub heard: u8,
}

impl Replica {
    /// A broker with an empty log that has not heard from the leader.
    pub const EMPTY: Replica = Replica {
        role: Role::Unassigned,
        start: 0,
        end: 0,
        records: Set(0),
        open: None,
        cleaned: 0,
        reach: None,
        report: 0,
        heard: 0,
    };
}

/// How much of each budget is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs, reason = "named after the keys of the bound")]
pub struct Used {
    pub values: u8,
    pub tombstones: u8,
    pub commits: u8,
    pub aborts: u8,
    pub shrinks: u8,
    pub elections: u8,
    pub crashes: u8,
    pub lossy: u8,
    pub wipes: u8,
    pub reassigns: u8,
    pub interrupts: u8,
    pub deletions: u8,
}

/// A state of the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct State {
    /// The record at each offset of the leader's log, whether or not any replica still has it.
    pub history: [Record; RECORDS],
    pub replicas: [Replica; BROKERS],
    /// The high watermark.
    pub committed: u8,
    /// The highest removal bound that any leader has had.
    pub bound: u8,
    pub used: Used,
}

impl State {
    /// Empty logs. Broker 0 leads, and all replicas are in sync.
    pub fn new(bound: &Bound) -> State {
        let mut replicas = [Replica::EMPTY; BROKERS];
        for (nth, replica) in replicas.iter_mut().enumerate().take(bound.brokers as usize) {
            (replica.role, replica.reach) = (if nth == 0 { Role::Leader } else { Role::InSync }, Some(0));
        }
        State { history: Default::default(), replicas, committed: 0, bound: 0, used: Used::default() }
    }

    /// A broker, by its number.
    pub fn replica(&self, broker: u8) -> &Replica {
        &self.replicas[usize::from(broker)]
    }

    /// The leader's number.
    pub fn leader(&self) -> u8 {
        self.replicas.iter().position(|replica| replica.role == Role::Leader).unwrap_or(0) as u8
    }

    /// The brokers that are replicas.
    pub fn assigned(&self) -> impl Iterator<Item = &Replica> {
        self.replicas.iter().filter(|replica| replica.role != Role::Unassigned)
    }

    /// What was written at an offset.
    pub fn record(&self, offset: u8) -> Record {
        self.history[usize::from(offset)]
    }

    /// Whether the open transaction is going to commit. `None` if no transaction is open.
    pub fn open_transaction(&self) -> Option<bool> {
        match self.history.iter().rfind(|record| record.is_transactional() || record.is_marker()) {
            Some(Record::Transactional { commits, .. }) => Some(*commits),
            _ => None,
        }
    }

    /// The first marker after an offset, among these records. For a replica, that marker ends the transaction.
    pub fn marker_after(&self, records: Set, offset: u8) -> Option<u8> {
        records.iter().find(|later| *later > offset && self.record(*later).is_marker())
    }

    /// Whether a replica takes a record for aborted.
    pub fn is_aborted(&self, replica: &Replica, offset: u8) -> bool {
        let marker = || self.marker_after(replica.records, offset).map(|marker| self.record(marker));
        self.record(offset).is_transactional() && marker() == Some(Record::Marker { commit: false })
    }

    /// Whether a replica has no record left that a marker ends.
    pub fn is_spent(&self, replica: &Replica, marker: u8) -> bool {
        let mut transactional = replica.records.iter().filter(|offset| self.record(*offset).is_transactional());
        transactional.all(|offset| self.marker_after(replica.records, offset) != Some(marker))
    }

    /// Whether a marker is the first one in a replica's log.
    pub fn is_first_marker(&self, replica: &Replica, marker: u8) -> bool {
        replica.records.iter().find(|offset| self.record(*offset).is_marker()) == Some(marker)
    }

    /// A replica's last stable offset: for all that it knows, every transaction below has a committed marker.
    pub fn last_stable(&self, replica: &Replica) -> u8 {
        let is_unstable = |offset: &u8| {
            self.record(*offset).is_transactional()
                && self.marker_after(replica.records, *offset).is_some_and(|marker| marker >= self.committed)
        };
        let unstable = replica.records.iter().filter(is_unstable).chain(replica.open);
        unstable.fold(self.committed.min(replica.end), u8::min).max(replica.start)
    }
}
