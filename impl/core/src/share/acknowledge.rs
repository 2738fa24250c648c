//! The ways in which a lock ends: an acknowledgement, the end of the share session, or its timer.
//!
//! Each returns the write that reports it, if one is needed.

use std::ops::Range;

use bellwether_trace::Rule;
use bellwether_wire::ResponseError;

use super::records::{LockId, Record};
use super::spans::ALL;
use super::{Acknowledgement, CallId, RecordState, SharePartition, ShareSettings, ShareWrite, StateRange};
use crate::Millis;

impl SharePartition {
    /// Applies all of a request's acknowledgements, or none. If the write `call` fails, the acknowledgements are
    /// undone, except for lock renewals.
    pub(super) fn acknowledge(
        &mut self,
        settings: &ShareSettings,
        now: Millis,
        call: CallId,
        member: &str,
        acknowledgements: &[(Range<i64>, Acknowledgement)],
    ) -> Result<Option<ShareWrite>, ResponseError> {
        self.check(member, acknowledgements)?;
        let (mut changes, mut renewed, mut confirms_passed) = (Vec::new(), None, false);
        for (range, kind) in acknowledgements {
            confirms_passed |=
                range.start < self.start && !matches!(kind, Acknowledgement::Release | Acknowledgement::Renew);
            for (offsets, record) in self.records.select(range.start.max(self.start)..range.end, |_| true) {
                let state = match kind {
                    Acknowledgement::Accept => RecordState::Acknowledged,
                    Acknowledgement::Reject | Acknowledgement::Gap => RecordState::Archived,
                    Acknowledgement::Release => self.released(settings, record.deliveries),
                    Acknowledgement::Renew => {
                        renewed = renewed.or_else(|| Some(self.records.lock(member, now + settings.lock_duration)));
                        self.records.set(offsets, Record { lock: renewed, ..record });
                        continue;
                    }
                };
                changes.push(self.change(offsets, Record { state, write: Some(call), ..record }));
            }
        }
        // An acknowledgement below the start offset changes nothing. But that start offset may not be stored yet, and
        // the next leader would deliver the record again. A write without changes stores it.
        let needs_write = !changes.is_empty() || confirms_passed && self.rules.on(Rule::SharePassedStored);
        Ok(needs_write.then(|| self.write(changes)))
    }

    fn check(&self, member: &str, acknowledgements: &[(Range<i64>, Acknowledgement)]) -> Result<(), ResponseError> {
        let mut lowest = 0;
        for (range, _) in acknowledgements {
            if range.is_empty() || range.start < lowest || range.end > self.end {
                return Err(ResponseError::InvalidRequest);
            }
            lowest = range.end;
            let is_held = |record: &Record| {
                record.state == RecordState::Acquired
                    && self.rules.holds(Rule::ShareHolderAcknowledges, self.records.is_locked_for(record, member))
            };
            if !self.records.within(range.start.max(self.start)..range.end).all(|(_, record)| is_held(&record)) {
                return Err(ResponseError::InvalidRecordState);
            }
        }
        Ok(())
    }

    /// Releases the records of a member whose share session has ended. If the write `call` fails, the release is
    /// undone.
    pub(super) fn release_all(&mut self, settings: &ShareSettings, call: CallId, member: &str) -> Option<ShareWrite> {
        let is_held =
            |record: &Record| record.state == RecordState::Acquired && self.records.is_locked_for(record, member);
        let mut changes = Vec::new();
        for (offsets, record) in self.on_each_side(ALL, is_held) {
            // The delivery still counts, because the record may be what made the member crash (KAFKA-19972).
            let deliveries = record.deliveries - i16::from(!self.rules.on(Rule::ShareCloseKeepsCount));
            let state = self.abandoned(settings, &offsets, deliveries);
            changes.push(self.change(offsets, Record { state, deliveries, write: Some(call), ..record }));
        }
        (!changes.is_empty()).then(|| self.write(changes))
    }

    /// Ends a lock for these offsets. This takes effect at once, and a failure of the write undoes nothing.
    pub(super) fn expire(&mut self, settings: &ShareSettings, lock: LockId, range: Range<i64>) -> Option<ShareWrite> {
        // The range can contain records that have since been locked again.
        let is_due = |record: &Record| self.rules.holds(Rule::ShareCancelledTimer, record.lock == Some(lock));
        let mut changes = Vec::new();
        for (offsets, record) in self.on_each_side(range, is_due) {
            if record.state == RecordState::Acquired {
                let state = self.abandoned(settings, &offsets, record.deliveries);
                changes.push(self.change(offsets, Record::unlocked(state, record.deliveries)));
            } else {
                // The record is acknowledged, and that write is in flight. If it fails, the missing lock tells `undo`
                // to release the record (KAFKA-19476).
                self.records.set(offsets, Record { lock: None, ..record });
            }
        }
        self.forget_passed();
        (!changes.is_empty()).then(|| self.write(changes))
    }

    /// The runs that meet a condition, split at the start offset.
    fn on_each_side(&self, range: Range<i64>, wanted: impl Fn(&Record) -> bool) -> Vec<(Range<i64>, Record)> {
        let mut runs = self.records.select(range.start..range.end.min(self.start), &wanted);
        runs.extend(self.records.select(range.start.max(self.start)..range.end, &wanted));
        runs
    }

    /// The state of records whose member no longer holds their lock. A locked record below the start offset has been
    /// deleted from the log, so it is archived.
    fn abandoned(&self, settings: &ShareSettings, offsets: &Range<i64>, deliveries: i16) -> RecordState {
        if offsets.start < self.start { RecordState::Archived } else { self.released(settings, deliveries) }
    }

    fn change(&mut self, offsets: Range<i64>, record: Record) -> StateRange {
        if record.state == RecordState::Available {
            self.search_again(offsets.start);
        }
        self.records.set(offsets.clone(), record);
        record.at(offsets)
    }
}
