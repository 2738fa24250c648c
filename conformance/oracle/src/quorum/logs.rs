//! All metadata logs of a run, as one tree. Only the leader of an epoch writes batches of that epoch, so a log's last
//! epoch and end offset identify its whole content. Copying or truncating a log therefore takes no work.

use std::collections::BTreeMap;

use bellwether_trace::{LogEnd, QuorumStart, QuorumVoters, ReplicaKey};

/// The batches of all epochs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Logs {
    branches: BTreeMap<i32, Branch>,
    /// The batches that name voters, by their end.
    changes: BTreeMap<LogEnd, Change>,
    /// The changes of voters in each log that is older than the run. The key is the end offset of the log's snapshot,
    /// and the end of the log.
    inherited: BTreeMap<(i64, LogEnd), Vec<Change>>,
}

/// What the leader of an epoch has appended.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Branch {
    /// The end of the leader's log when it was elected.
    base: LogEnd,
    /// The end offset of each batch, with the last change of voters up to there.
    batches: BTreeMap<i64, Option<LogEnd>>,
    /// The number of branches from the root to this one.
    depth: usize,
    /// A skip pointer: the base of this branch or of an ancestor, chosen so that a search takes logarithmic time.
    skip: LogEnd,
}

/// A batch that names the voters.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Change {
    /// The offset after it.
    pub end: i64,
    pub before: Vec<ReplicaKey>,
    pub after: Vec<ReplicaKey>,
}

impl Logs {
    /// Starts the branch of a new leader.
    pub fn branch(&mut self, epoch: i32, base: LogEnd) {
        let depth = |log: LogEnd| self.branches.get(&log.epoch).map_or(0, |branch| branch.depth);
        let skip = |log: LogEnd| self.branches.get(&log.epoch).map_or(log, |branch| branch.skip);
        // Two skips of equal length merge into one.
        let (near, far) = (skip(base), skip(skip(base)));
        let skip = if depth(base) + depth(far) == 2 * depth(near) { far } else { base };
        let branch = Branch { base, batches: BTreeMap::new(), depth: depth(base) + 1, skip };
        self.branches.insert(epoch, branch);
    }

    /// Adds a batch that extends a log from the end `from` to the end `to`.
    pub fn append(&mut self, from: LogEnd, to: LogEnd, change: Option<Change>) {
        let last_change = if change.is_some() { Some(to) } else { self.last_change_at(from) };
        self.changes.extend(change.map(|change| (to, change)));
        if let Some(branch) = self.branches.get_mut(&to.epoch) {
            branch.batches.insert(to.offset, last_change);
        }
    }

    /// Removes the batches of an epoch beyond an offset. No other node has seen them.
    pub fn retract(&mut self, epoch: i32, offset: i64) {
        let Some(branch) = self.branches.get_mut(&epoch) else { return };
        while let Some(last) = branch.batches.last_entry().filter(|last| *last.key() > offset) {
            last.remove();
        }
    }

    /// Records a log that is older than the run.
    pub fn inherit(&mut self, start: &QuorumStart) {
        let mut current = start.voters.clone();
        // Only voters with directory ids are part of a snapshot.
        let is_recorded = start.high_watermark > 0 && current.iter().any(|voter| voter.directory != 0);
        let snapshot = is_recorded.then(|| QuorumVoters { end: start.high_watermark, voters: current.clone() });
        let changes = snapshot.iter().chain(&start.changes).map(|QuorumVoters { end, voters }| Change {
            end: *end,
            before: std::mem::replace(&mut current, voters.clone()),
            after: voters.clone(),
        });
        self.inherited.insert((start.high_watermark, start.log), changes.collect());
    }

    /// Whether a log is empty or older than the run. Only the end of such a log is known.
    pub fn is_inherited(&self, log: LogEnd) -> bool {
        !self.branches.contains_key(&log.epoch)
    }

    /// The log of an epoch's leader when it was elected.
    pub fn base(&self, epoch: i32) -> LogEnd {
        self.branches.get(&epoch).map(|branch| branch.base).unwrap_or_default()
    }

    /// The log of an epoch's leader after its last batch.
    pub fn tip(&self, epoch: i32) -> LogEnd {
        let last = self.branches.get(&epoch).and_then(|branch| branch.batches.keys().next_back());
        last.map_or(self.base(epoch), |offset| LogEnd { epoch, offset: *offset })
    }

    /// The end of a log's records with this epoch or an earlier one, or else the end of its inherited part.
    pub fn epoch_end(&self, mut log: LogEnd, epoch: i32) -> LogEnd {
        while let Some(branch) = self.branches.get(&log.epoch).filter(|_| log.epoch > epoch) {
            log = if branch.skip.epoch > epoch { branch.skip } else { branch.base };
        }
        log
    }

    /// A log up to an offset.
    pub fn up_to(&self, mut log: LogEnd, offset: i64) -> LogEnd {
        while let Some(branch) = self.branches.get(&log.epoch).filter(|branch| branch.base.offset >= offset) {
            log = if branch.skip.offset >= offset { branch.skip } else { branch.base };
        }
        if offset == 0 { LogEnd::default() } else { LogEnd { epoch: log.epoch, offset } }
    }

    /// Whether `prefix` is the end of a batch in `log`, or the end of the empty log. The batches of an inherited part
    /// are unknown, so there the result is true if a batch could end at `prefix`.
    pub fn contains(&self, log: LogEnd, prefix: LogEnd) -> bool {
        let end = self.epoch_end(log, prefix.epoch);
        let is_end = match self.branches.get(&prefix.epoch) {
            Some(branch) => end.epoch == prefix.epoch && branch.batches.contains_key(&prefix.offset),
            None => prefix == LogEnd::default() || (1..=end.epoch).contains(&prefix.epoch) && prefix.offset > 0,
        };
        is_end && prefix.offset <= end.offset
    }

    /// The last batch in a log that names the voters.
    pub fn last_change(&self, log: LogEnd) -> Option<&Change> {
        let recorded = self.last_change_at(log).and_then(|at| self.changes.get(&at));
        recorded.or_else(|| self.inherited_change(self.epoch_end(log, 0)))
    }

    /// The batches of this run that name the voters in a log, the last one first.
    pub fn changes(&self, log: LogEnd) -> impl Iterator<Item = &Change> {
        let previous = |at: &LogEnd| self.last_change_at(self.up_to(*at, at.offset - 1));
        std::iter::successors(self.last_change_at(log), previous).filter_map(|at| self.changes.get(&at))
    }

    fn last_change_at(&self, log: LogEnd) -> Option<LogEnd> {
        let branch = self.branches.get(&log.epoch)?;
        let batch = branch.batches.range(..=log.offset).next_back();
        batch.map_or_else(|| self.last_change_at(branch.base), |(_, change)| *change)
    }

    /// Finds the last change of voters in an inherited log that may contain `log`. An inherited log that ends in the
    /// same epoch certainly contains it.
    fn inherited_change(&self, log: LogEnd) -> Option<&Change> {
        let covers =
            |(snapshot, end): (i64, LogEnd)| end.epoch >= log.epoch && (snapshot..=end.offset).contains(&log.offset);
        let (_, changes) =
            self.inherited.iter().filter(|(key, _)| covers(**key)).min_by_key(|((_, end), _)| end.epoch)?;
        changes.iter().rfind(|change| change.end <= log.offset)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn searches_find_every_epoch_of_a_long_log_and_no_abandoned_one() {
        let (mut logs, mut log) = (Logs::default(), LogEnd::default());
        let mut ends = Vec::new();
        for epoch in 1..200 {
            let (end, kept) = (LogEnd { epoch, offset: log.offset + 2 }, epoch % 3 != 0);
            logs.branch(epoch, log);
            logs.append(log, end, None);
            log = if kept { end } else { log };
            ends.push((end, log));
        }
        for (end, then) in ends {
            assert_eq!((logs.epoch_end(log, end.epoch), logs.up_to(log, then.offset)), (then, then));
            assert_eq!(logs.contains(log, end), end == then);
            assert!(!logs.contains(log, LogEnd { offset: end.offset - 1, ..end }), "inside a batch");
        }
    }
}
