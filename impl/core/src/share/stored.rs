//! The stored state of one partition of one group, and the records of `__share_group_state` that change it.

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{ShareSnapshot, ShareUpdate, StateBatch};

use super::messages::is_final;
use super::spans::{ALL, Spans};
use super::{RecordState, ShareState, ShareWrite, StateRange};
use crate::Rules;

/// What Kafka writes for an offset, an epoch or a count that is not known.
const UNKNOWN: i32 = -1;

/// The states that are stored, with their numbers in Kafka's `RecordState`.
const STATES: [(RecordState, i8); 3] =
    [(RecordState::Available, 0), (RecordState::Acknowledged, 2), (RecordState::Archived, 4)];

#[derive(Clone, Debug)]
pub(super) struct Stored {
    pub(super) leader_epoch: i32,
    pub(super) state_epoch: i32,
    pub(super) start: Option<i64>,
    finished: i32,
    /// States and delivery counts.
    records: Spans<(RecordState, i16)>,
    snapshot_epoch: i32,
    /// The number of updates since the last snapshot.
    pub(super) updates: u32,
}

impl Default for Stored {
    fn default() -> Stored {
        Stored {
            leader_epoch: UNKNOWN,
            state_epoch: UNKNOWN,
            start: None,
            finished: UNKNOWN,
            records: Spans::default(),
            snapshot_epoch: UNKNOWN,
            updates: 0,
        }
    }
}

impl Stored {
    pub(super) fn from_snapshot(rules: Rules, snapshot: &ShareSnapshot) -> Result<Stored, String> {
        let mut stored = Stored { state_epoch: snapshot.state_epoch, ..Stored::default() };
        stored.apply(rules, &snapshot.content)?;
        Ok(Stored { updates: 0, ..stored })
    }

    /// The next snapshot, written at this time.
    pub(super) fn snapshot(&self, wall: i64) -> ShareSnapshot {
        let batches = self.state().ranges.iter().filter_map(batch_of).collect();
        let content = ShareUpdate { snapshot_epoch: self.snapshot_epoch.wrapping_add(1), batches, ..self.unchanged() };
        ShareSnapshot { state_epoch: self.state_epoch, created_ms: wall, written_ms: wall, content }
    }

    pub(super) fn state(&self) -> ShareState {
        let range = |(offsets, (state, deliveries))| StateRange { offsets, state, deliveries };
        let Stored { leader_epoch, state_epoch, start, finished, .. } = *self;
        ShareState { leader_epoch, state_epoch, start, finished, ranges: self.records.within(ALL).map(range).collect() }
    }

    /// The state after an initialisation. The leader epoch stays, so that a former leader stays fenced.
    pub(super) fn initialized(&self, state_epoch: i32, start: Option<i64>) -> Stored {
        match start {
            Some(_) => Stored { state_epoch, start, finished: 0, records: Spans::default(), ..*self },
            // Without a start offset, this is the retry of a first initialisation, not a reset. Members may have
            // acknowledged records since, so those stay.
            None => Stored { state_epoch, ..self.clone() },
        }
    }

    /// A copy that has only the records at the offsets of `ranges`.
    pub(super) fn only(&self, ranges: &[StateRange]) -> Stored {
        let mut records = Spans::default();
        let named = ranges.iter().flat_map(|range| self.records.within(range.offsets.clone()));
        named.for_each(|(offsets, record)| records.set(offsets, record));
        Stored { records, ..*self }
    }

    /// An update that changes nothing.
    pub(super) fn unchanged(&self) -> ShareUpdate {
        ShareUpdate {
            snapshot_epoch: self.snapshot_epoch,
            leader_epoch: self.leader_epoch,
            start: self.start.unwrap_or(UNKNOWN.into()),
            finished: self.finished,
            batches: Vec::new(),
        }
    }

    /// The update for a write. `None` if the write has a range that cannot be stored.
    pub(super) fn update_for(&self, rules: Rules, write: &ShareWrite) -> Option<ShareUpdate> {
        let batches = write.ranges.iter().map(batch_of).collect::<Option<_>>()?;
        let stored = self.unchanged();
        // Writes arrive in any order, so the higher start offset wins. The count of finished records is relative to a
        // start offset, so the count is taken from the same write.
        let newer = (write.start, write.finished) > (stored.start, stored.finished);
        let keeps_start = !newer && rules.on(Rule::ShareStoredStart);
        let (start, finished) =
            if keeps_start { (stored.start, stored.finished) } else { (write.start, write.finished) };
        Some(ShareUpdate { start, finished, batches, ..stored })
    }

    pub(super) fn apply(&mut self, rules: Rules, update: &ShareUpdate) -> Result<(), String> {
        // Writes arrive in any order. A final state stays; otherwise the later delivery wins, and then the later state.
        let rank = |(state, deliveries): &(RecordState, i16)| {
            (is_final(*state) && rules.on(Rule::ShareFinalStays), *deliveries, *state)
        };
        for batch in &update.batches {
            let range = range_of(batch).ok_or_else(|| format!("the share state {batch:?} is invalid"))?;
            let sent = (range.state, range.deliveries);
            for (offsets, stored) in self.records.with_gaps(range.offsets) {
                if stored.is_none_or(|stored| rank(&stored) < rank(&sent)) {
                    self.records.set(offsets, sent);
                }
            }
        }
        self.start = Some(update.start).filter(|start| *start >= 0).or(self.start);
        self.records.remove(0..self.start.unwrap_or(0));
        self.leader_epoch = self.leader_epoch.max(update.leader_epoch);
        (self.finished, self.snapshot_epoch) = (update.finished, update.snapshot_epoch);
        self.updates = self.updates.saturating_add(1);
        Ok(())
    }
}

fn is_valid(range: &StateRange) -> bool {
    range.offsets.start >= 0 && !range.offsets.is_empty() && range.deliveries >= 0
}

/// A range as Kafka stores and sends it. `None` if it is invalid, or its state is never stored.
pub fn batch_of(range: &StateRange) -> Option<StateBatch> {
    let (_, state) = STATES.into_iter().find(|(state, _)| *state == range.state && is_valid(range))?;
    Some(StateBatch { first: range.offsets.start, last: range.offsets.end - 1, state, deliveries: range.deliveries })
}

/// The range that a stored batch describes: the inverse of [`batch_of`].
pub fn range_of(batch: &StateBatch) -> Option<StateRange> {
    let (state, _) = STATES.into_iter().find(|(_, number)| *number == batch.state)?;
    let offsets = batch.first..batch.last.checked_add(1)?;
    Some(StateRange { offsets, state, deliveries: batch.deliveries }).filter(is_valid)
}
