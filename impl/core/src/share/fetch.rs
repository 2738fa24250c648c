//! Decides where a fetch reads the log, and which of the records that it finds are locked for its member.

use std::ops::Range;

use bellwether_trace::Rule;

use super::messages::is_final;
use super::records::Record;
use super::{FetchLimit, LogRead, RecordState, SharePartition, ShareSettings, StateRange};
use crate::Millis;

impl SharePartition {
    /// The first record that can be acquired again, or else the first new one. `None` while the window is full.
    pub(super) fn next_offset(&mut self, settings: &ShareSettings) -> Option<i64> {
        let searched = self.search_from.max(self.start)..self.end;
        let free = self.records.within(searched).find(|(_, record)| self.is_free(record)).map(|(run, _)| run.start);
        self.search_from = free.unwrap_or(self.end);
        free.or(self.has_room(settings).then_some(self.end))
    }

    /// Locks the free records among those read for `member`. Returns the ranges that have changed: Acquired for the
    /// member, or Archived.
    pub(super) fn acquire(
        &mut self,
        settings: &ShareSettings,
        now: Millis,
        member: &str,
        read: &LogRead<'_>,
        limit: FetchLimit,
    ) -> Vec<StateRange> {
        let mut changes: Vec<StateRange> = Vec::new();
        // The state was loaded again while the log was being read. Going on would skip the records in between.
        if read.from > self.end {
            return changes;
        }
        let rules = self.rules;
        let ignores_window = read.from < self.end && !rules.on(Rule::ShareWindow);
        let (mut position, mut left, mut lock) = (read.from, limit.records, None);
        'batches: for batch in read.batches {
            let is_stable = !settings.read_committed || batch.offsets.end <= read.stable;
            if left <= 0 || !rules.holds(Rule::ShareReadStable, is_stable) {
                break;
            }
            self.archive_missing(position..batch.offsets.start, &mut changes);
            position = batch.offsets.end;

            let is_hidden = batch.aborted && settings.read_committed && rules.on(Rule::ShareArchivesAborted);
            // The log is read in whole batches. Records below the start offset are finished and forgotten, and would
            // look new (KAFKA-19954).
            let lowest = if rules.on(Rule::ShareStartClipped) { self.start } else { 0 };
            let mut follows_gap = false;
            for (mut offsets, known) in self.records.with_gaps(batch.offsets.start.max(lowest)..batch.offsets.end) {
                let record = known.unwrap_or(Record::NEW);
                if !self.is_free(&record) {
                    // Only the mutant without `share.gap-clipped` delivers a record that is not free.
                    if follows_gap && !rules.on(Rule::ShareGapClipped) {
                        changes.push(Record { state: RecordState::Acquired, ..record }.at(offsets));
                    }
                    continue;
                }
                follows_gap |= known == Some(Record::NEW);
                // The window limits only new records. A fetch that began at a released record must respect it too
                // (KAFKA-19555).
                let has_room = offsets.end <= self.end || self.has_room(settings) || ignores_window;
                if !has_room || limit.exact && left <= 0 {
                    break 'batches;
                }
                if limit.exact && !is_hidden {
                    offsets.end = offsets.end.min(offsets.start.saturating_add(left));
                }
                self.end = self.end.max(offsets.end);
                let deliveries = record.deliveries.saturating_add(1);
                if is_hidden {
                    self.archive(offsets, deliveries, &mut changes);
                    continue;
                }
                lock = lock.or_else(|| Some(self.records.lock(member, now + settings.lock_duration)));
                self.records.set(offsets.clone(), Record { state: RecordState::Acquired, deliveries, lock, ..record });
                left -= offsets.end - offsets.start;
                add(&mut changes, StateRange { offsets, state: RecordState::Acquired, deliveries });
            }
        }
        // Normally the start offset moves when a write completes. Records that this fetch has archived are not written,
        // so without this call they could fill the window for good.
        if changes.iter().any(|change| change.state == RecordState::Archived) {
            self.advance_unwritten();
        }
        changes
    }

    /// Archives offsets that compaction has removed, since no member could acknowledge them.
    fn archive_missing(&mut self, missing: Range<i64>, changes: &mut Vec<StateRange>) {
        for (offsets, known) in self.records.with_gaps(missing.start.max(self.start)..missing.end) {
            let record = known.unwrap_or(Record::NEW);
            if self.is_free(&record) {
                self.end = self.end.max(offsets.end);
                self.archive(offsets, record.deliveries, changes);
            }
        }
    }

    fn archive(&mut self, offsets: Range<i64>, deliveries: i16, changes: &mut Vec<StateRange>) {
        let record = Record::unlocked(RecordState::Archived, deliveries);
        self.records.set(offsets.clone(), record);
        add(changes, record.at(offsets));
    }

    /// Whether a fetch may acquire the record. A released record is not free until its write has succeeded, because a
    /// failure gives it back to the member that had locked it.
    pub(super) fn is_free(&self, record: &Record) -> bool {
        !is_final(record.state)
            && self.rules.holds(Rule::ShareAcquireAvailable, record.state == RecordState::Available)
            && self.rules.holds(Rule::ShareAcquireWaits, record.write.is_none())
    }

    fn has_room(&self, settings: &ShareSettings) -> bool {
        self.end - self.start < settings.window
    }
}

/// Adds a range, or extends the last one by it.
fn add(changes: &mut Vec<StateRange>, next: StateRange) {
    match changes.last_mut() {
        Some(last)
            if (last.offsets.end, last.state, last.deliveries) == (next.offsets.start, next.state, next.deliveries) =>
        {
            last.offsets.end = next.offsets.end;
        }
        _ => changes.push(next),
    }
}
