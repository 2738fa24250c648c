//! The guards of the quorum that concern voters and logs, as functions of plain values. The model's steps and the oracle
//! both use them. Those that concern a node's role are in [`super::standing`].

use bellwether_trace::{LogEnd, QuorumRole, ReplicaKey, Rule};

use crate::rules::Rules;
pub use crate::rules::{Verdict, require};

/// Whether `count` is more than half of `voters`.
pub fn is_majority(count: usize, voters: usize) -> bool {
    count > voters / 2
}

/// Whether a replica is the given voter. A voter without a directory id is its node with any disk.
pub fn is_voter(rules: Rules, voter: ReplicaKey, replica: ReplicaKey) -> bool {
    voter.id == replica.id && may_act_as(rules, voter, replica).is_ok()
}

/// Whether a replica may act as a voter that has the same node id.
#[doc(hidden)]
pub fn may_act_as(rules: Rules, voter: ReplicaKey, replica: ReplicaKey) -> Verdict {
    require(rules, Rule::QuorumDiskIdentity, voter.directory == 0 || voter.directory == replica.directory)
}

/// Whether a node may have this role when it starts.
#[doc(hidden)]
pub fn may_start_as(rules: Rules, role: QuorumRole) -> Verdict {
    require(rules, Rule::QuorumNeverLeadAgain, role != QuorumRole::Leader)
}

/// Whether a node may ask for pre-votes. `leaving`: the last change of voters in its log removes it, and is not below
/// its high watermark.
pub fn may_prospect(rules: Rules, voter: bool, leaving: bool) -> bool {
    voter || leaving && rules.holds(Rule::QuorumRemovedStands)
}

/// Whether a node may stand for election with the pre-votes of so many of its voters.
pub fn may_stand(rules: Rules, pre_votes: usize, voters: usize) -> Verdict {
    require(rules, Rule::QuorumPreVote, is_majority(pre_votes, voters))
}

/// Whether a candidate may lead with the votes of so many of its voters.
pub fn may_lead(rules: Rules, votes: usize, voters: usize) -> Verdict {
    require(rules, Rule::QuorumMajorityElects, is_majority(votes, voters))
}

/// Whether a vote may leave its node.
pub fn may_send_vote(rules: Rules, stored: bool) -> Verdict {
    require(rules, Rule::QuorumVoteDurable, stored)
}

/// Whether a replica may fetch from `offset`. `voter`: it is one according to its own log.
pub fn may_fetch(rules: Rules, voter: bool, offset: i64, flushed: i64) -> Verdict {
    require(rules, if voter { Rule::QuorumFlushBeforeFetch } else { Rule::QuorumObserverFlushes }, offset <= flushed)
}

/// Whether a leader may send its records up to `offset`, and count itself as having them.
pub fn may_send(rules: Rules, offset: i64, flushed: i64) -> Verdict {
    require(rules, Rule::QuorumFlushBeforeSend, offset <= flushed)
}

/// Whether a leader takes a log that ends at `fetch` for a prefix of its own. `epoch_end` is the end of its own records
/// with that epoch or an earlier one, and its answer otherwise.
pub fn is_prefix(rules: Rules, fetch: LogEnd, epoch_end: LogEnd) -> Verdict {
    require(rules, Rule::QuorumDivergence, fetch.epoch == epoch_end.epoch && fetch.offset <= epoch_end.offset)
}

/// Where a follower truncates when its leader answers with `diverging`. `epoch_end` is the end of its own records with
/// that epoch or an earlier one.
pub fn truncation(diverging: LogEnd, epoch_end: LogEnd) -> i64 {
    if epoch_end.epoch == diverging.epoch { epoch_end.offset.min(diverging.offset) } else { epoch_end.offset }
}

/// Whether a follower may truncate to `offset`.
pub fn may_truncate(rules: Rules, offset: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::QuorumKeepCommitted, offset >= high_watermark)
}

/// A follower's high watermark after an answer without divergence, when its log ends at `end`.
pub fn follower_high_watermark(own: i64, leaders: i64, end: i64) -> i64 {
    own.max(leaders.min(end))
}

/// Who supports a leader: by having a record, or by fetching at all.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Support {
    /// Number of voters in the leader's log.
    pub voters: usize,
    /// Number of supporters among them, without the leader.
    pub followers: usize,
    /// Whether the leader is a voter.
    pub leader_votes: bool,
}

impl Support {
    /// Demands a majority in the name of `rule`.
    fn majority(self, rules: Rules, rule: Rule) -> Verdict {
        let with_leader = is_majority(self.followers + 1, self.voters);
        require(rules, rule, with_leader)?;
        let decisive = with_leader && !is_majority(self.followers, self.voters);
        require(rules, Rule::QuorumCountVotersOnly, self.leader_votes || !decisive)
    }
}

/// Whether a leader may raise its high watermark to `offset`. Its first record has the offset `epoch_start`.
pub fn may_commit(rules: Rules, offset: i64, epoch_start: i64, flushed: i64, support: Support) -> Verdict {
    may_send(rules, offset, flushed)?;
    require(rules, Rule::QuorumOwnEpochFirst, offset > epoch_start)?;
    support.majority(rules, Rule::QuorumMajorityCommits)
}

/// Whether a leader may stay one when only these voters fetch from it.
pub fn may_keep_leading(rules: Rules, support: Support) -> Verdict {
    support.majority(rules, Rule::QuorumResignWithoutMajority)
}

/// Whether a leader may add or remove a voter. `last_change` is the offset after the last change in its log, or 0.
pub fn may_change_voters(rules: Rules, high_watermark: i64, epoch_start: i64, last_change: i64) -> Verdict {
    require(rules, Rule::QuorumChangeAfterOwnEpoch, high_watermark > epoch_start)?;
    require(rules, Rule::QuorumOneChange, high_watermark >= last_change)
}

/// Whether one batch may add and remove so many voters.
#[doc(hidden)]
pub fn may_change_at_once(rules: Rules, added: usize, removed: usize) -> Verdict {
    require(rules, Rule::QuorumOneChange, added + removed <= 1)
}

/// Whether a node may take a snapshot up to `offset`.
pub fn may_snapshot(rules: Rules, offset: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::QuorumSnapshotCommitted, offset <= high_watermark)
}

/// Whether a leader may make decisions when it has replayed its log up to `replayed`.
pub fn may_activate(rules: Rules, replayed: i64, epoch_start: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::QuorumActiveAfterReplay, epoch_start < replayed && replayed <= high_watermark)
}
