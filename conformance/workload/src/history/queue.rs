//! Checks what the members of a share group saw: only committed records are delivered, each at most as often as the limit
//! allows, none is skipped, and none is finished twice.
//!
//! A deposed leader may still deliver a record that was accepted elsewhere. It cannot store an acknowledgement in that
//! leader epoch, so the guarantee is about confirmed acknowledgements, not about deliveries.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::AddAssign;

use bytes::Bytes;
use serde::Serialize;

use super::name;
use super::transactions::Position;

/// A point in the order of this history's operations.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Tick(u64);

/// What happened to one offset.
#[derive(Default)]
struct RecordState {
    values: BTreeSet<Bytes>,
    highest_count: i16,
    /// Whether a member tried to accept or reject the record.
    tried: bool,
    /// When an accept or a reject was first confirmed.
    finished: Option<Tick>,
    /// Whether an accept or a reject was confirmed again, for a fetch that began after the first confirmation.
    twice: bool,
}

/// How much the members of a share group did.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize)]
pub struct QueueCounts {
    /// Records that were delivered.
    pub delivered: u64,
    /// The delivered records that were delivered more than once.
    pub again: u64,
    /// Records for which an accept or a reject was confirmed.
    pub finished: u64,
}

impl AddAssign for QueueCounts {
    fn add_assign(&mut self, other: QueueCounts) {
        self.delivered += other.delivered;
        self.again += other.again;
        self.finished += other.finished;
    }
}

impl fmt::Display for QueueCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let QueueCounts { delivered, again, finished } = self;
        write!(f, "share groups: {delivered} records delivered, {again} of them again, {finished} accepted or rejected")
    }
}

/// The judgement on what the members of a share group saw.
#[derive(Clone, Default, Debug)]
pub struct QueueJudgement {
    /// How much they did.
    pub counts: QueueCounts,
    /// The kind of each anomaly, and a sentence about it.
    pub anomalies: Vec<(&'static str, String)>,
}

/// Everything that the members of one share group saw in one topic, which must not lose acknowledged records.
#[derive(Default)]
pub(crate) struct QueueHistory {
    now: u64,
    records: BTreeMap<Position, RecordState>,
    /// Fetches that got no response. Each may have used up a delivery attempt of any record.
    unanswered: i64,
    /// Whether the start offset may have been reset. Records may then be skipped or repeated.
    pub(crate) reset: bool,
    /// For each partition, the offset below which an operator has asked to delete records. A deposed leader may delete
    /// them and move the group's start offset there, although its successor keeps the records.
    deleted: BTreeMap<i32, i64>,
    /// The final log as a `read_committed` consumer sees it. `starts` has the offset at which each partition begins.
    log: BTreeMap<Position, Bytes>,
    starts: BTreeMap<i32, i64>,
}

impl QueueHistory {
    /// A fetch begins. It counts as unanswered until [`Self::responded`].
    pub(crate) fn asks(&mut self) -> Tick {
        (self.now, self.unanswered) = (self.now + 1, self.unanswered + 1);
        Tick(self.now)
    }

    pub(crate) fn responded(&mut self) {
        self.unanswered -= 1;
    }

    pub(crate) fn delivered(&mut self, position: Position, count: i16, value: Bytes) {
        let state = self.records.entry(position).or_default();
        state.values.insert(value);
        state.highest_count = state.highest_count.max(count);
    }

    /// A member is about to accept or reject a record.
    pub(crate) fn finishes(&mut self, position: Position) {
        self.records.entry(position).or_default().tried = true;
    }

    /// Whether a confirmation for the fetch that began at `asked` would finish the record for a second time.
    pub(crate) fn would_repeat(&self, position: Position, asked: Tick) -> bool {
        !self.reset && self.records.get(&position).and_then(|state| state.finished).is_some_and(|first| first < asked)
    }

    /// An accept or a reject was confirmed. The member acquired the record in the fetch that began at `asked`.
    pub(crate) fn finished(&mut self, position: Position, asked: Tick) {
        let repeats = self.would_repeat(position, asked);
        let state = self.records.entry(position).or_default();
        state.twice |= repeats;
        state.finished.get_or_insert(Tick(self.now));
    }

    /// An operator is about to delete the records below this offset.
    pub(crate) fn deletes(&mut self, (partition, offset): Position) {
        let below = self.deleted.entry(partition).or_default();
        *below = offset.max(*below);
    }

    /// Adds the committed records of a partition from offset `start` on.
    pub(crate) fn found(&mut self, partition: i32, start: i64, records: impl Iterator<Item = (i64, Bytes)>) {
        self.starts.insert(partition, start);
        self.log.extend(records.map(|(offset, value)| ((partition, offset), value)));
    }

    pub(crate) fn counts(&self) -> QueueCounts {
        let count = |which: fn(&RecordState) -> bool| self.records.values().filter(|state| which(state)).count() as u64;
        QueueCounts {
            delivered: count(|state| state.highest_count > 0),
            again: count(|state| state.highest_count > 1),
            finished: count(|state| state.finished.is_some()),
        }
    }

    /// Checks everything. `limit` is the group's delivery limit. Records at or after `ends` need not have been
    /// delivered.
    pub(crate) fn check(&self, limit: i16, ends: &BTreeMap<i32, i64>) -> QueueJudgement {
        let mut anomalies = Vec::new();
        let mut note = |kind, (partition, offset): Position, what: String| {
            anomalies.push((kind, format!("share group, offset {offset} of partition {partition}: {what}")));
        };
        for (position, state) in &self.records {
            let is_known = self.starts.get(&position.0).is_some_and(|start| position.1 >= *start);
            if let Some(value) = state.values.iter().find(|value| is_known && self.log.get(position) != Some(value)) {
                note(
                    "share-uncommitted",
                    *position,
                    format!("{} was delivered, and is not committed there", name(value)),
                );
            }
            if state.highest_count > limit {
                note(
                    "share-over-limit",
                    *position,
                    format!("delivery {} with a limit of {limit}", state.highest_count),
                );
            }
            if state.twice && !self.reset {
                note("share-repeated", *position, "it was finished, delivered again, and finished again".into());
            }
        }
        let is_passed =
            |(partition, offset): &&Position| !self.reset && ends.get(partition).is_some_and(|end| offset < end);
        let is_wanted =
            |(partition, offset): &&Position| self.deleted.get(partition).is_none_or(|below| offset >= below);
        for position in self.log.keys().filter(is_passed).filter(is_wanted) {
            let (tried, count) =
                self.records.get(position).map_or((false, 0), |state| (state.tried, state.highest_count));
            if !tried && i64::from(count) + self.unanswered < limit.into() {
                note("share-skipped", *position, format!("the group passed it unfinished, after {count} deliveries"));
            }
        }
        QueueJudgement { counts: self.counts(), anomalies }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AT: Position = (0, 4);

    /// Delivers the record that the final log has, and returns when the fetch began.
    fn deliver(history: &mut QueueHistory, count: i16) -> Tick {
        let asked = history.asks();
        history.responded();
        history.delivered(AT, count, "a".into());
        asked
    }

    fn accept(history: &mut QueueHistory, asked: Tick) {
        history.finishes(AT);
        history.finished(AT, asked);
    }

    fn kinds(act: impl FnOnce(&mut QueueHistory)) -> Vec<&'static str> {
        let mut history = QueueHistory::default();
        act(&mut history);
        history.found(0, 2, [(AT.1, "a".into())].into_iter());
        history.check(3, &[(0, 5)].into()).anomalies.into_iter().map(|(kind, _)| kind).collect()
    }

    #[test]
    fn a_record_is_finished_twice_only_if_the_second_fetch_began_after_the_first_confirmation() {
        let overlapping = kinds(|history| {
            let (first, second) = (deliver(history, 1), deliver(history, 2));
            accept(history, first);
            accept(history, second);
            deliver(history, 2);
        });
        assert_eq!(overlapping, [""; 0]);
        for (reset, expected) in [(false, &["share-repeated"][..]), (true, &[])] {
            let after = kinds(|history| {
                history.reset = reset;
                for count in [1, 2] {
                    let asked = deliver(history, count);
                    accept(history, asked);
                }
            });
            assert_eq!(after, expected);
        }
    }

    #[test]
    fn an_unfinished_record_must_have_been_able_to_reach_the_limit() {
        for (count, unanswered, expected) in
            [(2, 0, &["share-skipped"][..]), (2, 1, &[]), (3, 0, &[]), (4, 0, &["share-over-limit"])]
        {
            let found = kinds(|history| {
                deliver(history, count);
                history.unanswered += unanswered;
            });
            assert_eq!(found, expected, "{count} deliveries, {unanswered} fetches without a response");
        }
        assert_eq!(kinds(|_| {}), ["share-skipped"]);
    }

    #[test]
    fn a_record_may_be_skipped_once_an_operator_has_tried_to_delete_it() {
        for (below, expected) in [((0, 5), &[][..]), ((0, 4), &["share-skipped"]), ((1, 5), &["share-skipped"])] {
            let found = kinds(|history| [below, (0, 1)].into_iter().for_each(|below| history.deletes(below)));
            assert_eq!(found, expected, "{below:?}");
        }
    }

    #[test]
    fn a_delivered_record_must_be_in_the_log_unless_it_was_deleted() {
        for (offset, expected) in [(1, &[][..]), (3, &["share-uncommitted"]), (4, &["share-uncommitted"])] {
            let found = kinds(|history| {
                deliver(history, 3);
                history.delivered((0, offset), 1, "b".into());
            });
            assert_eq!(found, expected, "offset {offset}");
        }
    }
}
