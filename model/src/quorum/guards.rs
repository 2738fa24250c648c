//! The guards of the quorum that concern voters and logs, as functions of plain values. The model's steps and the
//! oracle both use them. The guards that concern a node's role are in [`super::election_state`].

use bellwether_trace::{LogEnd, QuorumRole, ReplicaKey, Rule};

use crate::rules::Rules;
pub use crate::rules::{GuardResult, require};

/// Whether `count` is more than half of `voters`.
pub fn is_majority(count: usize, voters: usize) -> bool {
    count > voters / 2
}

/// Whether a replica is the given voter. A voter without a directory id matches its node with any disk.
pub fn is_voter(rules: Rules, voter: ReplicaKey, replica: ReplicaKey) -> bool {
    voter.id == replica.id && may_act_as(rules, voter, replica).is_ok()
}

/// Whether a replica may act as a voter that has the same node id. A node with another disk has forgotten the voter's
/// votes and records, so it may not (KIP-853).
pub fn may_act_as(rules: Rules, voter: ReplicaKey, replica: ReplicaKey) -> GuardResult {
    require(rules, Rule::QuorumDiskIdentity, voter.directory == 0 || voter.directory == replica.directory)
}

/// Whether a node may have this role when it starts. A restarted leader may have lost records of its epoch, and would
/// write other records at the same epoch and offset (KAFKA-10527).
pub fn may_start_as(rules: Rules, role: QuorumRole) -> GuardResult {
    require(rules, Rule::QuorumNeverLeadAgain, role != QuorumRole::Leader)
}

/// Whether a node may ask for pre-votes. `leaving` says that the last change of voters in the node's log removes the
/// node, and is not known to be committed. Such a node may have the only log that can win an election.
pub fn may_prospect(rules: Rules, voter: bool, leaving: bool) -> bool {
    voter || leaving && rules.holds(Rule::QuorumRemovedStands)
}

/// Whether an observer that is not in touch with a leader asks for pre-votes itself, when a node with the log
/// `candidate_log` has asked for its pre-vote. That node takes the observer for a voter, and may need the vote that the
/// observer must refuse.
pub fn observer_stands(rules: Rules, candidate_log: LogEnd, log: LogEnd) -> bool {
    candidate_log < log && rules.holds(Rule::QuorumObserverStands)
}

/// Whether a node may become a candidate with this number of pre-votes.
pub fn may_stand(rules: Rules, pre_votes: usize, voters: usize) -> GuardResult {
    require(rules, Rule::QuorumPreVote, is_majority(pre_votes, voters))
}

/// Whether a candidate may lead with this number of votes.
pub fn may_lead(rules: Rules, votes: usize, voters: usize) -> GuardResult {
    require(rules, Rule::QuorumMajorityElects, is_majority(votes, voters))
}

/// Whether a node may send its vote. The vote must be on disk first, or the node could vote again in the same epoch
/// after a crash.
pub fn may_send_vote(rules: Rules, stored: bool) -> GuardResult {
    require(rules, Rule::QuorumVoteDurable, stored)
}

/// Whether a replica may fetch from `offset`. The leader counts that offset towards a commit, so it must be flushed.
/// `voter` says whether the replica is a voter according to its own log. Observers flush too, because the leader counts
/// a new voter before that node knows of the change (KAFKA-17332).
pub fn may_fetch(rules: Rules, voter: bool, offset: i64, flushed: i64) -> GuardResult {
    require(rules, if voter { Rule::QuorumFlushBeforeFetch } else { Rule::QuorumObserverFlushes }, offset <= flushed)
}

/// Whether a leader may send its records up to `offset`, and count itself as having them.
pub fn may_send(rules: Rules, offset: i64, flushed: i64) -> GuardResult {
    require(rules, Rule::QuorumFlushBeforeSend, offset <= flushed)
}

/// Whether a leader treats a replica's log, which ends at `fetch`, as a prefix of its own. `epoch_end` is the end of
/// the leader's records with the epoch of `fetch` or an earlier one. If the log is not a prefix, the leader responds
/// with `epoch_end` as the point of divergence.
pub fn is_prefix(rules: Rules, fetch: LogEnd, epoch_end: LogEnd) -> GuardResult {
    require(rules, Rule::QuorumDivergence, fetch.epoch == epoch_end.epoch && fetch.offset <= epoch_end.offset)
}

/// The offset to which a follower truncates when its leader responds with `diverging`. `epoch_end` is the end of the
/// follower's own records with that epoch or an earlier one.
pub fn truncation(diverging: LogEnd, epoch_end: LogEnd) -> i64 {
    if epoch_end.epoch == diverging.epoch { epoch_end.offset.min(diverging.offset) } else { epoch_end.offset }
}

/// Whether a follower may truncate to `offset`. A leader requests a truncation below the follower's high watermark only
/// if the leader lacks committed records. The follower may have the last copy of those records (KAFKA-12460).
pub fn may_truncate(rules: Rules, offset: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::QuorumKeepCommitted, offset >= high_watermark)
}

/// A follower's high watermark after a response without divergence, when its log ends at `end`.
pub fn follower_high_watermark(own: i64, leaders: i64, end: i64) -> i64 {
    own.max(leaders.min(end))
}

/// The voters that count towards a leader's majority. For a commit, these are the voters that have the record. For
/// staying leader, they are the voters that still fetch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Support {
    /// Number of voters in the leader's log.
    pub voters: usize,
    /// Number of those voters that count, not including the leader.
    pub followers: usize,
    /// Whether the leader is a voter.
    pub leader_votes: bool,
}

impl Support {
    /// Fails with `rule` unless there is a majority.
    fn majority(self, rules: Rules, rule: Rule) -> GuardResult {
        let with_leader = is_majority(self.followers + 1, self.voters);
        require(rules, rule, with_leader)?;
        // A leader that has removed itself must not count itself, because the remaining voters elect its successor
        // without it (KAFKA-16530).
        let decisive = with_leader && !is_majority(self.followers, self.voters);
        require(rules, Rule::QuorumCountVotersOnly, self.leader_votes || !decisive)
    }
}

/// Whether a leader may raise its high watermark to `offset`. Its first record has the offset `epoch_start`.
pub fn may_commit(rules: Rules, offset: i64, epoch_start: i64, flushed: i64, support: Support) -> GuardResult {
    may_send(rules, offset, flushed)?;
    // A record of an earlier epoch is not safe even on a majority: a candidate whose last record has a later epoch
    // would still win, and overwrite it. A record of the leader's own epoch on a majority rules that candidate out.
    require(rules, Rule::QuorumOwnEpochFirst, offset > epoch_start)?;
    support.majority(rules, Rule::QuorumMajorityCommits)
}

/// Whether a leader may keep leading when only these voters fetch from it. Without a majority it cannot commit, and its
/// remaining followers would block a new election by refusing pre-votes (KAFKA-15489).
pub fn may_keep_leading(rules: Rules, support: Support) -> GuardResult {
    support.majority(rules, Rule::QuorumResignWithoutMajority)
}

/// Whether a leader may add or remove a voter. `last_change` is the offset after the last change in its log, or 0.
pub fn may_change_voters(rules: Rules, high_watermark: i64, epoch_start: i64, last_change: i64) -> GuardResult {
    // An earlier leader may have an uncommitted change of voters that this leader has never seen. Once a record of this
    // epoch is committed, a log with that change can no longer win an election.
    require(rules, Rule::QuorumChangeAfterOwnEpoch, high_watermark > epoch_start)?;
    // The majorities of two sets that differ in one voter always overlap. With two differences they need not.
    require(rules, Rule::QuorumOneChange, high_watermark >= last_change)
}

/// Whether one batch may add and remove these numbers of voters.
pub fn may_change_at_once(rules: Rules, added: usize, removed: usize) -> GuardResult {
    require(rules, Rule::QuorumOneChange, added + removed <= 1)
}

/// Whether a node may take a snapshot up to `offset`.
pub fn may_snapshot(rules: Rules, offset: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::QuorumSnapshotCommitted, offset <= high_watermark)
}

/// Whether a leader may become the active controller when it has replayed its log up to `replayed`. Only the commit of
/// its own first record settles which records of earlier epochs are committed.
pub fn may_activate(rules: Rules, replayed: i64, epoch_start: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::QuorumActiveAfterReplay, epoch_start < replayed && replayed <= high_watermark)
}
