//! A group's state in one partition at its leader: how it is loaded and written, and how its start offset moves.

use std::ops::Range;

use bellwether_trace::{Rule, ShareView};

use super::messages::is_final;
use super::records::{Record, Records};
use super::spans::{ALL, Spans};
use super::{CallId, RecordState, ShareSettings, ShareState, ShareWrite, StateRange};
use crate::Rules;

/// A group's state in one partition (Kafka's `SharePartition`).
///
/// Every offset in `start..end` has a record. Below `start`, only records that are locked or being written are kept.
#[derive(Debug)]
pub struct SharePartition {
    pub(super) rules: Rules,
    leader_epoch: i32,
    state_epoch: i32,
    /// The call that loaded it. Earlier writes belong to a state that was dropped.
    pub(super) loaded_by: CallId,
    pub(super) start: i64,
    pub(super) end: i64,
    pub(super) records: Records,
    /// No record below this offset can be acquired. It spares a fetch the search through the whole window.
    pub(super) search_from: i64,
    /// For each record, the first offset and the end of the range in which it was first delivered, or loaded.
    pub(super) delivery_batches: Spans<(i64, i64)>,
}

impl SharePartition {
    /// The state epoch that it was loaded in.
    pub fn state_epoch(&self) -> i32 {
        self.state_epoch
    }

    /// From the start offset to the first offset that was never acquired.
    pub fn in_flight(&self) -> Range<i64> {
        self.start..self.end
    }

    /// All records that it knows, in runs.
    pub fn records(&self) -> impl Iterator<Item = (Range<i64>, Record)> {
        self.records.within(ALL)
    }

    pub(super) fn load(rules: Rules, call: CallId, leader_epoch: i32, start: i64, stored: &ShareState) -> Self {
        let end = stored.ranges.last().map_or(start, |last| last.offsets.end.max(start));
        let mut records = Records::default();
        // An acquisition is not stored, so a record that was only acquired has no state.
        let gap = if rules.on(Rule::ShareGapAvailable) { RecordState::Available } else { RecordState::Archived };
        records.set(start..end, Record::unlocked(gap, 0));
        let mut delivery_batches = Spans::default();
        for range in &stored.ranges {
            delivery_batches.set(range.offsets.clone(), (range.offsets.start, range.offsets.end));
            records.set(range.offsets.clone(), Record::unlocked(range.state, range.deliveries));
        }
        let state_epoch = stored.state_epoch;
        let mut loaded = SharePartition {
            rules,
            leader_epoch,
            state_epoch,
            loaded_by: call,
            start,
            end,
            records,
            search_from: start,
            delivery_batches,
        };
        loaded.advance(start);
        loaded
    }

    pub(super) fn traced(&self) -> ShareView {
        let ranges = self.records().map(|(offsets, record)| record.at(offsets)).collect();
        ShareView { leader_epoch: self.leader_epoch, state_epoch: self.state_epoch, start: self.start, ranges }
    }

    /// The write that reports these changes.
    pub(super) fn write(&self, ranges: Vec<StateRange>) -> ShareWrite {
        let finished = i32::try_from(self.records.finished_from(self.start)).unwrap_or(i32::MAX);
        ShareWrite {
            leader_epoch: self.leader_epoch,
            state_epoch: self.state_epoch,
            start: self.start,
            finished,
            ranges,
        }
    }

    /// Completes the write `call`, which has succeeded. `changed` covers its records. Returns the records that were
    /// waiting for it.
    pub(super) fn commit(&mut self, call: CallId, changed: Range<i64>) -> Vec<StateRange> {
        let mut changes = Vec::new();
        for (offsets, record) in self.records.select(changed.clone(), |record| record.write == Some(call)) {
            // A fetch may have passed a released record while its write was in flight.
            if record.state == RecordState::Available && self.rules.on(Rule::ShareFetchReleased) {
                self.search_again(offsets.start);
            }
            changes.push(record.at(offsets.clone()));
            self.records.set(offsets, Record::unlocked(record.state, record.deliveries));
        }
        self.advance(changed.start);
        changes
    }

    /// Undoes the write `call`, which has failed. The coordinator may have stored it anyway, which does no harm,
    /// because the member did acknowledge.
    pub(super) fn undo(&mut self, settings: &ShareSettings, call: CallId, changed: Range<i64>) -> Vec<StateRange> {
        if !self.rules.on(Rule::ShareUndoFailed) {
            return self.commit(call, changed);
        }
        let mut changes = Vec::new();
        for (offsets, record) in self.records.select(changed, |record| record.write == Some(call)) {
            // The lock's timer does not run again, so a record whose lock has expired would stay Acquired for ever
            // (KAFKA-19476).
            let state = if record.lock.is_none() && self.rules.on(Rule::ShareUndoExpired) {
                self.search_again(offsets.start);
                self.released(settings, record.deliveries)
            } else {
                RecordState::Acquired
            };
            changes.push(Record { state, ..record }.at(offsets.clone()));
            self.records.set(offsets, Record { state, write: None, ..record });
        }
        self.advance_unwritten();
        changes
    }

    /// Moves the start offset up to the start of the log. Locked records below it keep their locks.
    pub(super) fn skip(&mut self, log_start: i64) {
        if self.rules.on(Rule::ShareFollowsLogStart) {
            self.start = self.start.max(log_start);
            self.end = self.end.max(self.start);
        }
        self.advance_unwritten();
    }

    /// The next state of a record that is released without having been accepted or rejected.
    pub(super) fn released(&self, settings: &ShareSettings, deliveries: i16) -> RecordState {
        match self.rules.holds(Rule::ShareDeliveryLimit, deliveries < settings.delivery_limit) {
            true => RecordState::Available,
            false => RecordState::Archived,
        }
    }

    pub(super) fn search_again(&mut self, from: i64) {
        self.search_from = self.search_from.min(from);
    }

    /// Moves the start offset past the finished records, after a change at the offset `changed`.
    pub(super) fn advance(&mut self, changed: i64) {
        let from = if self.rules.on(Rule::ShareStartAdvances) { self.start } else { self.start.min(changed) };
        let mut next = from;
        for (offsets, record) in self.records.within(from..self.end) {
            // A write in flight can still be undone, and a record below the start offset is never delivered again
            // (KAFKA-19436).
            let passes = is_final(record.state) && self.rules.holds(Rule::ShareStartWaits, record.write.is_none());
            if offsets.start != next || !passes {
                break;
            }
            next = offsets.end;
        }
        if next > from {
            self.start = next;
        }
        self.forget_passed();
    }

    /// Moves the start offset after a change that is not written. For other changes, the response to the write moves
    /// it.
    pub(super) fn advance_unwritten(&mut self) {
        if self.rules.on(Rule::ShareArchiveAdvances) {
            self.advance(self.start);
        } else {
            self.forget_passed();
        }
    }

    pub(super) fn forget_passed(&mut self) {
        let is_over = |record: &Record| record.state != RecordState::Acquired && record.write.is_none();
        for (offsets, _) in self.records.select(0..self.start, is_over) {
            self.records.forget(offsets);
        }
        self.delivery_batches.remove(0..self.start);
    }
}
