//! Decides where a fetch reads the log, and which of the records that it finds are locked for its member.

use std::ops::Range;

use bellwether_trace::Rule;

use super::records::Record;
use super::{Acquired, FetchLimit, LogRead, RecordState, SharePartition, ShareSettings};
use crate::Millis;

impl SharePartition {
    /// The first record that can be acquired again, or else the first new one. `None` while the window is full.
    pub(super) fn next_offset(&mut self, settings: &ShareSettings) -> Option<i64> {
        let searched = self.search_from.max(self.start)..self.end;
        let free = self.records.within(searched).find(|(_, record)| self.is_free(record)).map(|(run, _)| run.start);
        self.search_from = free.unwrap_or(self.end);
        free.or(self.has_room(settings).then_some(self.end))
    }

    pub(super) fn acquire(
        &mut self,
        settings: &ShareSettings,
        now: Millis,
        member: &str,
        read: &LogRead<'_>,
        limit: FetchLimit,
    ) -> Vec<Acquired> {
        let mut acquired: Vec<Acquired> = Vec::new();
        // The state was loaded again while the log was being read. Going on would skip the records in between.
        if read.from > self.end {
            return acquired;
        }
        let rules = self.rules;
        let ignores_window = read.from < self.end && !rules.on(Rule::ShareWindow);
        let (mut position, mut left, mut lock, mut archived) = (read.from, limit.records, None, false);
        'batches: for batch in read.batches {
            let is_stable = !settings.read_committed || batch.offsets.end <= read.stable;
            if left <= 0 || !rules.holds(Rule::ShareReadStable, is_stable) {
                break;
            }
            archived |= self.archive_missing(position..batch.offsets.start);
            position = batch.offsets.end;

            let is_hidden = batch.aborted && settings.read_committed && rules.on(Rule::ShareArchivesAborted);
            let lowest = if rules.on(Rule::ShareStartClipped) { self.start } else { 0 };
            let mut follows_gap = false;
            for (mut offsets, known) in self.records.with_gaps(batch.offsets.start.max(lowest)..batch.offsets.end) {
                let record = known.unwrap_or(Record::NEW);
                if !self.is_free(&record) {
                    if follows_gap && !rules.on(Rule::ShareGapClipped) {
                        acquired.push(Acquired { offsets, deliveries: record.deliveries });
                    }
                    continue;
                }
                follows_gap |= known == Some(Record::NEW);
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
                    self.records.set(offsets, Record::unlocked(RecordState::Archived, deliveries));
                    archived = true;
                    continue;
                }
                lock = lock.or_else(|| Some(self.records.lock(member, now + settings.lock_duration)));
                self.records.set(offsets.clone(), Record { state: RecordState::Acquired, deliveries, lock, ..record });
                left -= offsets.end - offsets.start;
                match acquired.last_mut() {
                    Some(last) if (last.offsets.end, last.deliveries) == (offsets.start, deliveries) => {
                        last.offsets.end = offsets.end;
                    }
                    _ => acquired.push(Acquired { offsets, deliveries }),
                }
            }
        }
        if archived {
            self.advance_unwritten();
        }
        acquired
    }

    /// Archives offsets that compaction has removed, since no member could acknowledge them. Returns whether any were.
    fn archive_missing(&mut self, missing: Range<i64>) -> bool {
        let mut archived = false;
        for (offsets, known) in self.records.with_gaps(missing.start.max(self.start)..missing.end) {
            let record = known.unwrap_or(Record::NEW);
            if self.is_free(&record) {
                self.end = self.end.max(offsets.end);
                self.records.set(offsets, Record::unlocked(RecordState::Archived, record.deliveries));
                archived = true;
            }
        }
        archived
    }

    fn is_free(&self, record: &Record) -> bool {
        !record.state.is_final()
            && self.rules.holds(Rule::ShareAcquireAvailable, record.state == RecordState::Available)
            && self.rules.holds(Rule::ShareAcquireWaits, record.write.is_none())
    }

    fn has_room(&self, settings: &ShareSettings) -> bool {
        self.end - self.start < settings.window
    }
}
