//! The records that a leader has in flight, with their locks.
//!
//! Every change goes through [`Records::set`] or [`Records::forget`], which keep the locks and counts in step.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::messages::is_final;
use super::spans::Spans;
use super::{CallId, RecordState, StateRange};
use crate::Millis;

/// The number of a lock. One fetch or renewal locks all its records together.
pub type LockId = u64;

/// What a leader knows of a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Record {
    /// Its state.
    pub state: RecordState,
    /// Its delivery count.
    pub deliveries: i16,
    /// Its lock. An acknowledged record keeps it until the outcome of the write is known, since a failure gives the
    /// record back.
    pub lock: Option<LockId>,
    /// The write in flight that can still undo `state`.
    pub write: Option<CallId>,
}

impl Record {
    /// A record that has never been delivered.
    pub(super) const NEW: Record = Record::unlocked(RecordState::Available, 0);

    pub(super) const fn unlocked(state: RecordState, deliveries: i16) -> Record {
        Record { state, deliveries, lock: None, write: None }
    }

    pub(super) fn at(&self, offsets: Range<i64>) -> StateRange {
        StateRange { offsets, state: self.state, deliveries: self.deliveries }
    }
}

#[derive(Debug)]
struct Lock {
    member: String,
    deadline: Millis,
    /// A range that covers all records with this lock. It may include others.
    offsets: Range<i64>,
    /// The number of records with this lock. The lock is deleted with the last one.
    records: i64,
}

#[derive(Debug, Default)]
pub(super) struct Records {
    spans: Spans<Record>,
    locks: BTreeMap<LockId, Lock>,
    timers: BTreeSet<(Millis, LockId)>,
    next_lock: LockId,
    /// The number of records in a final state.
    finished: i64,
}

impl Records {
    pub(super) fn within(&self, range: Range<i64>) -> impl Iterator<Item = (Range<i64>, Record)> {
        self.spans.within(range)
    }

    pub(super) fn with_gaps(&self, range: Range<i64>) -> Vec<(Range<i64>, Option<Record>)> {
        self.spans.with_gaps(range)
    }

    /// The runs in a range that meet a condition, for a caller that goes on to change them.
    pub(super) fn select(&self, range: Range<i64>, wanted: impl Fn(&Record) -> bool) -> Vec<(Range<i64>, Record)> {
        self.within(range).filter(|(_, record)| wanted(record)).collect()
    }

    pub(super) fn set(&mut self, offsets: Range<i64>, record: Record) {
        let count = offsets.end - offsets.start;
        // The new records are counted before the old ones are removed. Otherwise a lock that stays could drop to zero,
        // and be deleted.
        if let Some(lock) = record.lock.and_then(|id| self.locks.get_mut(&id)) {
            let known = if lock.records == 0 { &offsets } else { &lock.offsets };
            lock.offsets = known.start.min(offsets.start)..known.end.max(offsets.end);
            lock.records += count;
        }
        self.forget(offsets.clone());
        self.finished += if is_final(record.state) { count } else { 0 };
        self.spans.set(offsets, record);
    }

    pub(super) fn forget(&mut self, range: Range<i64>) {
        for (offsets, record) in self.spans.within(range.clone()) {
            let count = offsets.end - offsets.start;
            self.finished -= if is_final(record.state) { count } else { 0 };
            let Some((id, lock)) = record.lock.and_then(|id| Some((id, self.locks.get_mut(&id)?))) else { continue };
            lock.records -= count;
            if lock.records == 0 {
                self.timers.remove(&(lock.deadline, id));
                self.locks.remove(&id);
            }
        }
        self.spans.remove(range);
    }

    /// Starts a lock. The caller must give it to a record in the same step.
    pub(super) fn lock(&mut self, member: &str, deadline: Millis) -> LockId {
        let id = self.next_lock;
        self.next_lock += 1;
        self.locks.insert(id, Lock { member: member.to_owned(), deadline, offsets: 0..0, records: 0 });
        self.timers.insert((deadline, id));
        id
    }

    /// The number that the next lock will get.
    pub(super) fn next_lock(&self) -> LockId {
        self.next_lock
    }

    pub(super) fn is_locked_for(&self, record: &Record, member: &str) -> bool {
        record.lock.and_then(|id| self.locks.get(&id)).is_some_and(|lock| lock.member == member)
    }

    /// The lock that expires first: its deadline, its number and its offsets.
    pub(super) fn first_timer(&self) -> Option<(Millis, LockId, Range<i64>)> {
        let (deadline, id) = *self.timers.first()?;
        Some((deadline, id, self.locks.get(&id)?.offsets.clone()))
    }

    /// A range that covers all records with this lock, if there are any.
    pub(super) fn offsets_of(&self, lock: LockId) -> Option<Range<i64>> {
        Some(self.locks.get(&lock)?.offsets.clone())
    }

    /// Stops a lock's timer. The lock stays until the caller ends it.
    pub(super) fn stop_timer(&mut self, id: LockId) {
        if let Some(lock) = self.locks.get(&id) {
            self.timers.remove(&(lock.deadline, id));
        }
    }

    /// The number of records in a final state from this offset on. It visits the records below `start`, so it is cheap
    /// if `start` is the start offset.
    pub(super) fn finished_from(&self, start: i64) -> i64 {
        let below = self.within(0..start).filter(|(_, record)| is_final(record.state));
        self.finished - below.map(|(offsets, _)| offsets.end - offsets.start).sum::<i64>()
    }
}
