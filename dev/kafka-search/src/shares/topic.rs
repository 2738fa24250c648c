//! The log that the group reads. It has one transactional producer, and every broker has all of it.

use std::ops::Range;

/// As in `Replica.java`.
#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Plain,
    Open,
    Committed,
    Aborted,
    CommitMarker,
    AbortMarker,
}

pub struct Batch {
    pub offsets: Range<i64>,
    pub kind: Kind,
}

#[derive(Default)]
pub struct Topic {
    pub start: i64,
    batches: Vec<Batch>,
}

impl Topic {
    pub fn end(&self) -> i64 {
        self.batches.last().map_or(0, |last| last.offsets.end)
    }

    pub fn append(&mut self, records: u8, kind: Kind) {
        self.batches.push(Batch { offsets: self.end()..self.end() + i64::from(records.max(1)), kind });
    }

    pub fn end_transaction(&mut self, commit: bool) {
        let (kind, marker) =
            if commit { (Kind::Committed, Kind::CommitMarker) } else { (Kind::Aborted, Kind::AbortMarker) };
        if self.stable() < self.end() {
            self.batches.iter_mut().filter(|batch| batch.kind == Kind::Open).for_each(|batch| batch.kind = kind);
            self.append(1, marker);
        }
    }

    /// The last stable offset.
    pub fn stable(&self) -> i64 {
        self.readable().last().map_or(0, |last| last.offsets.end)
    }

    pub fn readable(&self) -> impl Iterator<Item = &Batch> {
        self.batches.iter().take_while(|batch| batch.kind != Kind::Open)
    }

    pub fn batch(&self, offset: i64) -> Option<&Batch> {
        self.batches.iter().find(|batch| batch.offsets.contains(&offset))
    }

    /// Whether the offset has a record for applications.
    pub fn is_visible(&self, offset: i64) -> bool {
        self.batch(offset).is_some_and(|batch| matches!(batch.kind, Kind::Plain | Kind::Committed))
    }
}
