//! Tracks what a node's disk must contain and may contain, and checks what the node finds there when it starts.

use std::collections::BTreeSet;

use bellwether_model::quorum::election_state::ElectionState;
use bellwether_model::quorum::guards;
use bellwether_trace::{Election, Invariant, LogEnd, QuorumRole, QuorumStart};

use super::{
    Checked, History, Logs, Member, Message, Outcome, Reason, Rules, Step, distinct, guard, invariant, need,
    rule_to_blame,
};

/// A node's disk. An event is traced before its write, so several disk states are possible after a crash.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Disk {
    /// The election state that is known to be stored.
    pub election: Election,
    /// The election states that the node has entered since, each of which may have been stored.
    pub unstored: Vec<Election>,
    /// The part of the log that is known to be flushed.
    pub flushed: LogEnd,
    /// The end of the log before the last write, while that write may still fail.
    before_write: Option<LogEnd>,
    /// The earlier versions of the log that were truncated or replaced since the last flush. Each is a pair: the end of
    /// its flushed part, and its end.
    undone: Vec<(LogEnd, LogEnd)>,
    /// The end offsets of the node's snapshots, beginning with the one that it started with.
    snapshots: BTreeSet<i64>,
}

impl Step<'_> {
    pub(super) fn store(&mut self, election: Election) -> Outcome {
        let due = self.me.election_state.election();
        guard(guards::may_send_vote(self.rules, election.voted == due.voted), "the stored vote is not the node's")?;
        need(election == due, "that is not the node's election state")?;
        need(!self.me.disk.unstored.is_empty(), "that is stored already")?;
        self.all.note_leader(election)?;
        (self.me.disk.election, self.me.disk.unstored) = (election, Vec::new());
        Ok("")
    }

    pub(super) fn flush(&mut self, log: LogEnd) -> Outcome {
        self.has(log)?;
        need(log.offset > self.me.disk.flushed.offset, "this much is flushed already")?;
        self.me.disk.flushed = log;
        self.me.disk.undone.clear();
        if self.me.election_state.role == QuorumRole::Leader {
            self.term().flushed = log.offset;
        }
        Ok("")
    }

    pub(super) fn refused(&mut self, log: LogEnd) -> Outcome {
        let before = self.me.disk.before_write.ok_or_else(|| Reason::new("the node has written nothing"))?;
        self.has(log)?;
        let unwritten = before.offset.max(self.me.disk.flushed.offset)..self.me.log.offset;
        need(unwritten.contains(&log.offset), "only unflushed batches of the last write can be refused")?;
        guard(guards::may_truncate(self.rules, log.offset, self.me.high_watermark), "committed records are refused")?;
        if self.me.election_state.leader == Some(self.me.key.id) {
            self.all.logs.retract(self.me.election_state.epoch, log.offset);
        }
        self.cut(log);
        Ok("")
    }

    pub(super) fn snapshot(&mut self, log: LogEnd) -> Outcome {
        guard(
            guards::may_snapshot(self.rules, log.offset, self.me.high_watermark),
            "it ends above the high watermark",
        )?;
        self.has(log)?;
        need(self.me.disk.snapshots.last() < Some(&log.offset), "the node has this snapshot or a later one")?;
        self.keep_snapshot(log.offset);
        Ok("")
    }

    /// The log grows.
    pub(super) fn write(&mut self, log: LogEnd) {
        self.me.disk.before_write = Some(std::mem::replace(&mut self.me.log, log));
    }

    /// The log shrinks.
    pub(super) fn cut(&mut self, log: LogEnd) {
        let disk = &mut self.me.disk;
        (disk.flushed, disk.before_write) = (disk.flushed.min(log), None);
        disk.undone.push((disk.flushed, std::mem::replace(&mut self.me.log, log)));
    }

    /// A snapshot replaces the log.
    pub(super) fn replace(&mut self, snapshot: LogEnd) {
        let disk = &mut self.me.disk;
        disk.undone.push((disk.flushed, std::mem::replace(&mut self.me.log, snapshot)));
        (disk.flushed, disk.before_write) = (snapshot, None);
        self.keep_snapshot(snapshot.offset);
    }

    fn keep_snapshot(&mut self, offset: i64) {
        self.me.disk.snapshots.insert(offset);
        self.all.messages.add(Message::Snapshot { node: self.me.key.id, offset }, Ok(()));
    }
}

impl History {
    /// Records that an election state is on some node's disk.
    fn note_leader(&mut self, Election { epoch, leader, .. }: Election) -> Checked {
        let is_only = leader.is_none_or(|leader| *self.leaders.entry(epoch).or_insert(leader) == leader);
        invariant(Invariant::QuorumElectionSafety, is_only, "the epoch has another leader")
    }
}

/// Checks a `quorum-start` against the node's state before the restart, if any. Returns the node and the outcome.
pub(super) fn recover(
    rules: Rules,
    before: Option<&Member>,
    start: &QuorumStart,
    all: &mut History,
) -> Result<(Member, &'static str), Reason> {
    let &QuorumStart { replica, election, role, log, high_watermark, ref voters, .. } = start;
    need(before.is_none_or(|before| !before.running), "the node is in the quorum already")?;
    need(all.logs.contains(log, log), "no log ends there")?;
    need((0..=log.offset).contains(&high_watermark), "the snapshot must end within the log")?;
    guard(guards::may_start_as(rules, role), "the node starts as the leader")?;
    let is_empty = (election, log) == Default::default();
    let outcome = match before {
        None if is_empty => "first",
        None => {
            let is_older = log.epoch < all.terms.keys().next().copied().unwrap_or(i32::MAX);
            invariant(Invariant::QuorumLogMatching, is_older, "the node has records that no leader has sent it")?;
            "inherited"
        }
        Some(before) if is_empty && before.key != replica => "new-disk",
        Some(before) => {
            check_election(rules, before, start)?;
            let outcome = check_log(before, start, all)?;
            check_voters(start, &all.logs)?;
            outcome
        }
    };
    let election_state = ElectionState::new(election, role);
    need(
        election_state.restart(rules, replica.id, log) == election_state,
        "the role does not fit the election state and the log",
    )?;
    distinct(voters)?;
    let ends = [high_watermark].into_iter().chain(start.changes.iter().map(|change| change.end));
    let in_order = ends.is_sorted_by(|a, b| a < b) && start.changes.iter().all(|change| change.end <= log.offset);
    need(in_order, "the changes of voters must be in order, between the snapshot and the end of the log")?;
    all.note_leader(election)?;
    if before.is_none() {
        all.logs.inherit(start);
        all.inherited_commit = all.inherited_commit.max(high_watermark);
        all.inherited_epoch = all.inherited_epoch.max(log.epoch);
    }
    // If the node took its epoch from its log, that election state may not be on disk yet, and may be stored later.
    let is_from_log = election == Election { epoch: log.epoch, leader: None, voted: None };
    let unstored = Vec::from_iter(is_from_log.then_some(election));
    let mut member = Member {
        key: replica,
        running: true,
        election_state,
        log,
        high_watermark,
        configured: voters.clone(),
        disk: Disk { election, unstored, flushed: log, ..Disk::default() },
        ..Member::default()
    };
    Step { rules, me: &mut member, all }.keep_snapshot(high_watermark);
    Ok((member, outcome))
}

/// Checks that a node starts with the election state that it stored last, or with a later one.
fn check_election(rules: Rules, before: &Member, start: &QuorumStart) -> Checked {
    let explained_by = |rules| {
        let restart =
            |stored: &Election| ElectionState::new(*stored, start.role).restart(rules, before.key.id, start.log);
        let mut possible = before.disk.unstored.iter().chain([&before.disk.election]);
        possible.any(|stored| restart(stored).election() == start.election)
    };
    let is_stored = guards::may_send_vote(rules, explained_by(rules));
    let blame = |rule| rule_to_blame(rules, None, explained_by).unwrap_or(rule);
    guard(is_stored.map_err(blame), "the node has stored another election state")
}

/// Checks that a node finds the voters that its snapshot and its log name.
fn check_voters(start: &QuorumStart, logs: &Logs) -> Checked {
    if let Some(change) = logs.last_change(logs.up_to(start.log, start.high_watermark)) {
        need(start.voters == change.after, "the snapshot has other voters")?;
    }
    let inherited = logs.epoch_end(start.log, 0).offset;
    let found = start.changes.iter().rev().map(|change| (change.end, &change.voters));
    let written = logs.changes(start.log).map(|change| (change.end, &change.after));
    let is_same =
        found.filter(|(end, _)| *end > inherited).eq(written.take_while(|(end, _)| *end > start.high_watermark));
    need(is_same, "the log has other changes of voters")
}

/// Checks that a node starts with everything that it has flushed, and with nothing that it has not written.
fn check_log(before: &Member, start: &QuorumStart, all: &History) -> Outcome {
    let possible = before.disk.undone.iter().copied().chain([(before.disk.flushed, before.log)]);
    let mut written = possible.filter(|(_, end)| all.logs.contains(*end, start.log)).peekable();
    need(written.peek().is_some(), "the node has not written this log")?;
    let is_durable = written.any(|(flushed, _)| flushed.offset <= start.log.offset);
    invariant(Invariant::QuorumCommittedDurable, is_durable, "the node has lost flushed records")?;
    need(before.disk.snapshots.contains(&start.high_watermark), "the node has no snapshot that ends there")?;
    let snapshot = all.logs.up_to(start.log, start.high_watermark);
    let is_committed = all.logs.is_inherited(snapshot) || all.logs.contains(before.log, snapshot);
    invariant(Invariant::QuorumCommittedStays, is_committed, "the log does not continue the snapshot")?;
    Ok(match start.role {
        _ if start.log.offset < before.log.offset => "shorter",
        QuorumRole::Resigned => "resigned",
        _ => "again",
    })
}
