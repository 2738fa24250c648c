//! All metadata logs of a run, as one tree. Only the leader of an epoch writes batches of that epoch, so the end of a
//! log identifies all of it, and copying or truncating it takes no work.

use std::collections::BTreeMap;

use bellwether_trace::{LogEnd, ReplicaKey};

/// The batches of all epochs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Logs {
    branches: BTreeMap<i32, Branch>,
    /// The batches that name voters, by their end.
    changes: BTreeMap<LogEnd, Change>,
    /// The voters with directory ids in the latest snapshot that is older than the run.
    inherited: Option<Change>,
}

/// What the leader of an epoch has appended.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Branch {
    /// Its log when it was elected.
    base: LogEnd,
    /// The end offset of each batch, with the last change of voters up to there.
    batches: BTreeMap<i64, Option<LogEnd>>,
    /// The number of branches from the root to this one.
    depth: usize,
    /// The base of this branch or of one below it, chosen so that a search takes logarithmic time.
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

    /// Adds a batch that leads from one end to another.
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

    /// Takes note of a snapshot that is older than the run.
    pub fn inherit(&mut self, end: i64, voters: &[ReplicaKey]) {
        let is_later = end > self.inherited.as_ref().map_or(0, |change| change.end);
        if is_later && voters.iter().any(|voter| voter.directory != 0) {
            self.inherited = Some(Change { end, before: Vec::new(), after: voters.to_vec() });
        }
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

    /// Whether `prefix` is the end of a batch in `log`, or of the empty log. In an inherited part: whether it can be.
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
        recorded.or(self.inherited.as_ref().filter(|change| change.end <= log.offset))
    }

    fn last_change_at(&self, log: LogEnd) -> Option<LogEnd> {
        *self.branches.get(&log.epoch)?.batches.get(&log.offset)?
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
