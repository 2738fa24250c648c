//! A node's role and election state, and the transitions between them. The model's steps and the oracle both use them.
//!
//! A transition returns None if the node's role or epoch does not allow it, and the broken rule if a rule does not.

use bellwether_trace::{Election, LogEnd, NodeId, QuorumRole as Role, ReplicaKey, Rule};

use super::guards::{Verdict, may_start_as, require};
use crate::rules::Rules;

/// Where a node stands in its epoch. `N` names a leader, and `K` a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Standing<N = NodeId, K = ReplicaKey> {
    /// The latest epoch that the node knows.
    pub epoch: i32,
    /// The leader of that epoch, if known.
    pub leader: Option<N>,
    /// The candidate that has the node's vote in that epoch.
    pub voted: Option<K>,
    /// Its role, which is not stored.
    pub role: Role,
}

impl Standing {
    /// The standing of a node in a trace.
    pub fn new(Election { epoch, leader, voted }: Election, role: Role) -> Self {
        Standing { epoch, leader, voted, role }
    }

    /// The part that belongs on disk.
    pub fn election(self) -> Election {
        Election { epoch: self.epoch, leader: self.leader, voted: self.voted }
    }
}

impl<N, K> Default for Standing<N, K> {
    fn default() -> Self {
        Standing { epoch: 0, leader: None, voted: None, role: Role::Unattached }
    }
}

impl<N: Copy + Eq, K: Copy + Eq> Standing<N, K> {
    fn unattached(epoch: i32) -> Self {
        Standing { epoch, ..Standing::default() }
    }

    /// Follows the leader, if it knows one.
    fn passive(self) -> Self {
        Standing { role: if self.leader.is_some() { Role::Follower } else { Role::Unattached }, ..self }
    }

    /// The node `me` starts with this election state on disk, and with a log that ends at `log`.
    #[must_use]
    pub fn restart(self, rules: Rules, me: N, log: LogEnd) -> Self {
        if self.epoch < log.epoch {
            Standing::unattached(log.epoch)
        } else if self.leader != Some(me) {
            self.passive()
        } else if may_start_as(rules, Role::Leader).is_ok() {
            Standing { role: Role::Leader, ..self }
        } else if !rules.holds(Rule::QuorumVoteKept) {
            Standing::unattached(self.epoch)
        } else {
            Standing { role: Role::Resigned, ..self }
        }
    }

    /// A message names an epoch, and perhaps another node as its leader. None if that is no news.
    pub fn learn(self, epoch: i32, leader: Option<N>) -> Option<Self> {
        let known = if epoch > self.epoch { Standing::unattached(epoch) } else { self };
        let news = epoch > self.epoch || epoch == self.epoch && self.leader.is_none() && leader.is_some();
        news.then(|| Standing { leader, ..known }.passive())
    }

    /// It starts a round of pre-votes. See also [`super::guards::may_prospect`].
    pub fn prospect(self) -> Option<Self> {
        (!matches!(self.role, Role::Leader | Role::Resigned)).then_some(Standing { role: Role::Prospective, ..self })
    }

    /// It ends a round of pre-votes without a majority.
    pub fn give_up(self) -> Option<Self> {
        (self.role == Role::Prospective).then(|| self.passive())
    }

    /// Whether it grants a pre-vote of its own epoch. `fetched`: its leader has answered a fetch since it last became
    /// a follower.
    pub fn pre_vote(self, rules: Rules, fetched: bool, candidate_log: LogEnd, log: LogEnd) -> Verdict {
        let has_leader = self.role == Role::Leader || self.role == Role::Follower && fetched;
        require(rules, Rule::QuorumPreVote, !has_leader)?;
        require(rules, Rule::QuorumVoteUpToDate, candidate_log >= log)
    }

    /// It grants a vote of its own epoch, perhaps the same one again. A prospective voter gives up.
    pub fn vote(self, rules: Rules, candidate: K, candidate_log: LogEnd, log: LogEnd) -> Result<Self, Rule> {
        let undecided = matches!(self.role, Role::Unattached | Role::Prospective);
        let again = self.voted == Some(candidate);
        require(rules, Rule::QuorumOneVote, undecided && (again || self.voted.is_none() && self.leader.is_none()))?;
        require(rules, Rule::QuorumVoteUpToDate, again || candidate_log >= log)?;
        Ok(Standing { voted: Some(candidate), ..self.give_up().unwrap_or(self) })
    }

    /// It becomes a candidate in the next epoch. See also [`super::guards::may_stand`].
    pub fn stand(self, me: K) -> Option<Self> {
        let epoch = self.epoch.checked_add(1).filter(|_| self.role == Role::Prospective)?;
        Some(Standing { epoch, leader: None, voted: Some(me), role: Role::Candidate })
    }

    /// It becomes the leader. See also [`super::guards::may_lead`].
    pub fn lead(self, me: N) -> Option<Self> {
        (self.role == Role::Candidate).then_some(Standing { leader: Some(me), role: Role::Leader, ..self })
    }

    /// It stops leading.
    pub fn resign(self) -> Option<Self> {
        (self.role == Role::Leader).then_some(Standing { role: Role::Resigned, ..self })
    }

    /// It leaves the epoch that it led.
    pub fn retire(self) -> Option<Self> {
        self.epoch.checked_add(1).filter(|_| self.role == Role::Resigned).map(Standing::unattached)
    }

    /// Whether a prospective voter or a candidate counts a vote, or a pre-vote, that was granted in `epoch`.
    pub fn counts_vote(self, rules: Rules, epoch: i32, pre_vote: bool) -> Verdict {
        require(rules, Rule::QuorumVoteRound, epoch == self.epoch && !(pre_vote && self.role == Role::Candidate))
    }

    /// Whether it answers a fetch of this epoch with records.
    pub fn serves_fetch(self, rules: Rules, epoch: i32) -> Verdict {
        match self.role {
            Role::Leader => {}
            Role::Resigned if !rules.holds(Rule::QuorumLeaderAnswers) => {}
            _ => return Err(Rule::QuorumLeaderAnswers),
        }
        require(rules, Rule::QuorumFetchEpoch, epoch == self.epoch)
    }

    /// Whether a follower acts on an answer from the leader of this epoch.
    pub fn takes_answer(self, rules: Rules, epoch: i32) -> Verdict {
        require(rules, Rule::QuorumResponseEpoch, epoch == self.epoch)
    }
}
