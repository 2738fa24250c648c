//! The batches that any leader has appended to a partition of the offsets topic, and the groups that they store.
//!
//! No batch is ever dropped. After a loss of committed records, a coordinator may load any earlier state.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_model::replication::EpochRuns;

use super::super::ledger::Position;
use super::state::{Change, Groups, apply};

#[derive(Clone, PartialEq, Eq, Debug)]
struct Batch {
    base_offset: i64,
    changes: Arc<[(String, Change)]>,
}

/// All logs of the partition.
#[derive(Clone, Debug, Default)]
pub(super) struct OffsetsLog {
    batches: BTreeMap<Position, Batch>,
    /// The groups according to the committed batches, and the last of those batches.
    pub committed: Groups,
    pub last: Position,
    /// The epoch of the latest leader that has loaded or committed anything.
    leader_epoch: i32,
    /// Whether a leader has lacked a committed batch.
    pub has_lost: bool,
}

/// Equality ignores the batches behind the committed groups, which matter only after a loss.
impl PartialEq for OffsetsLog {
    fn eq(&self, other: &Self) -> bool {
        (self.last, self.has_lost, &self.committed) == (other.last, other.has_lost, &other.committed)
            && self.after(self.last).eq(other.after(other.last))
    }
}

impl OffsetsLog {
    pub(super) fn append(&mut self, base_offset: i64, position: Position, changes: Vec<(String, Change)>) {
        self.batches.insert(position, Batch { base_offset, changes: changes.into() });
    }

    /// Follows the high watermark of a leader with this log. Returns whether that leader has lost committed batches.
    pub(super) fn commit(&mut self, log: &EpochRuns, leader_epoch: i32, high_watermark: i64) -> bool {
        self.leader_epoch = self.leader_epoch.max(leader_epoch);
        let is_behind = !self.last.is_in(log);
        if is_behind {
            // A deposed leader lacks what its successors have committed.
            if leader_epoch < self.leader_epoch {
                return false;
            }
            (self.committed, self.last, self.has_lost) = (Groups::new(), Position::default(), true);
        }
        let mut groups = std::mem::take(&mut self.committed);
        self.last = self.replay(&mut groups, log, self.last, high_watermark);
        self.committed = groups;
        is_behind
    }

    /// The groups that a replica's whole log stores.
    pub(super) fn groups_in(&self, log: &EpochRuns) -> Groups {
        let (mut groups, from) =
            if self.last.is_in(log) { (self.committed.clone(), self.last) } else { Default::default() };
        self.replay(&mut groups, log, from, i64::MAX);
        groups
    }

    /// The groups that have records below this offset in any log.
    pub(super) fn groups_below(&self, offset: i64) -> BTreeSet<String> {
        if offset == 0 {
            return BTreeSet::new();
        }
        let early = self.batches.values().filter(|batch| batch.base_offset < offset);
        let changes = early.flat_map(|batch| batch.changes.iter()).filter(|(_, change)| *change != Change::Share);
        changes.map(|(group, _)| group.clone()).collect()
    }

    fn after(&self, position: Position) -> impl Iterator<Item = (&Position, &Batch)> {
        self.batches.range(Position { end: position.end + 1, leader_epoch: 0 }..)
    }

    /// Applies a log's batches after `last`, up to the offset `end`. Returns the new last batch.
    fn replay(&self, groups: &mut Groups, log: &EpochRuns, mut last: Position, end: i64) -> Position {
        for (position, batch) in self.after(last).take_while(|(at, _)| at.end <= end).filter(|(at, _)| at.is_in(log)) {
            batch.changes.iter().for_each(|(group, change)| apply(groups, group, change));
            last = *position;
        }
        last
    }
}
