//! The metadata log of one node.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;

use bellwether_trace::LogEnd;

use crate::label::Label;
use crate::set::Set;

/// The most records that a log can hold.
pub const RECORDS: usize = 12;

/// A set of voters.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Voters {
    /// The node ids of the voters.
    pub nodes: Set,
    /// At most one node loses its disk. This says whether the set lists that node with its new disk instead of its old
    /// one.
    pub new_disk: bool,
}

impl Voters {
    /// Number of voters.
    pub fn count(self) -> usize {
        self.nodes.len() as usize
    }
}

/// What a record says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Entry {
    /// A leader's first record.
    #[default]
    Start,
    /// A controller's decision.
    Decision,
    /// The voters from here on.
    Voters(Voters),
}

/// A record, which stands for a whole batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Record {
    /// The epoch of the leader that appended it.
    pub epoch: u8,
    /// What it says.
    pub entry: Entry,
}

impl Record {
    /// The [`Log::outline`] of a log after this record is appended, given the `outline` before.
    fn after(self, outline: u64) -> u64 {
        let kind = match self.entry {
            Entry::Start => 1,
            Entry::Decision => 2,
            Entry::Voters(_) => 3,
        };
        Label::EMPTY.with(outline, u64::from(self.epoch) << 2 | kind).0
    }
}

/// The records from offset 0 on. A snapshot is represented by the records that it replaces.
#[derive(Clone, Copy, Eq, Debug, Default)]
pub struct Log {
    /// The slots past the end have the default value.
    pub(super) records: [Record; RECORDS],
    pub(super) end: u8,
    /// A hash of the records, without the voters that they name. It is cached, because the search needs it far more
    /// often than a log changes.
    pub(super) outline: u64,
}

impl PartialEq for Log {
    fn eq(&self, other: &Log) -> bool {
        self.outline == other.outline && **self == **other
    }
}

impl Hash for Log {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (**self).hash(hasher);
    }
}

impl Deref for Log {
    type Target = [Record];

    fn deref(&self) -> &[Record] {
        &self.records[..usize::from(self.end)]
    }
}

impl Log {
    /// Appends a record. None if the log is full.
    pub(super) fn push(&mut self, record: Record) -> Option<()> {
        *self.records.get_mut(usize::from(self.end))? = record;
        self.end += 1;
        self.outline = record.after(self.outline);
        Some(())
    }

    /// The records below `offset`.
    #[must_use]
    pub fn prefix(mut self, offset: u8) -> Log {
        if offset < self.end {
            self.end = offset;
            self.records[usize::from(offset)..].fill(Record::default());
            self.update_outline();
        }
        self
    }

    /// Recomputes the cached hash. Call this after changing `records` or `end` directly.
    pub(super) fn update_outline(&mut self) {
        self.outline = self.iter().fold(0, |outline, record| record.after(outline));
    }

    /// The end of the records with this epoch or an earlier one.
    pub fn epoch_end(&self, epoch: i32) -> LogEnd {
        let last = self.iter().rposition(|record| i32::from(record.epoch) <= epoch);
        last.map_or(LogEnd::default(), |at| LogEnd { epoch: self[at].epoch.into(), offset: at as i64 + 1 })
    }

    /// The end of the log.
    pub fn log_end(&self) -> LogEnd {
        self.epoch_end(i32::MAX)
    }

    /// The changes of voters, newest first, each with the offset after it.
    pub fn changes(&self) -> impl Iterator<Item = (u8, Voters)> {
        self.iter().enumerate().rev().filter_map(|(at, record)| match record.entry {
            Entry::Voters(voters) => Some((at as u8 + 1, voters)),
            _ => None,
        })
    }

    /// Number of records before the first difference.
    pub fn common(&self, other: &Log) -> u8 {
        self.iter().zip(other.iter()).take_while(|(a, b)| a == b).count() as u8
    }

    /// Whether the logs have the log matching property: if both have a record of the same epoch at some offset, they
    /// are equal up to that offset.
    pub fn matches(&self, other: &Log) -> bool {
        self.iter().zip(other.iter()).skip(self.common(other).into()).all(|(a, b)| a.epoch != b.epoch)
    }
}

impl fmt::Display for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |Record { epoch, entry }: &Record| match entry {
            Entry::Start => format!("start@{epoch}"),
            Entry::Decision => format!("decision@{epoch}"),
            Entry::Voters(voters) => format!("voters{}@{epoch}", voters.nodes),
        };
        write!(f, "[{}]", self.iter().map(text).collect::<Vec<_>>().join(", "))
    }
}
