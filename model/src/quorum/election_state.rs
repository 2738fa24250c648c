//! A node's role and election state, and the transitions between them. The model's steps and the oracle both use them.
//!
//! A transition returns None if the node's role or epoch does not allow it. If a rule forbids the transition, it
//! returns that rule as an error.

use bellwether_trace::{Election, LogEnd, NodeId, QuorumRole as Role, ReplicaKey, Rule};

use super::guards::{GuardResult, may_start_as, require};
use crate::rules::Rules;

/// A node's epoch, leader, vote and role. `N` is the type that identifies a leader, and `K` the type that identifies a
/// candidate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ElectionState<N = NodeId, K = ReplicaKey> {
    /// The latest epoch that the node knows.
    pub epoch: i32,
    /// The leader of that epoch, if known.
    pub leader: Option<N>,
    /// The candidate that has the node's vote in that epoch.
    pub voted: Option<K>,
    /// The node's role. Unlike the other fields, it is not stored on disk.
    pub role: Role,
}

impl ElectionState {
    /// The election state of a node in a trace.
    pub fn new(Election { epoch, leader, voted }: Election, role: Role) -> Self {
        ElectionState { epoch, leader, voted, role }
    }

    /// The part that belongs on disk.
    pub fn election(self) -> Election {
        Election { epoch: self.epoch, leader: self.leader, voted: self.voted }
    }
}

impl<N, K> Default for ElectionState<N, K> {
    fn default() -> Self {
        ElectionState { epoch: 0, leader: None, voted: None, role: Role::Unattached }
    }
}

impl<N: Copy + Eq, K: Copy + Eq> ElectionState<N, K> {
    fn unattached(epoch: i32) -> Self {
        ElectionState { epoch, ..ElectionState::default() }
    }

    /// The node becomes a follower if it knows a leader, and otherwise unattached.
    fn passive(self) -> Self {
        ElectionState { role: if self.leader.is_some() { Role::Follower } else { Role::Unattached }, ..self }
    }

    /// The node `me` starts with this election state on disk, and with a log that ends at `log`.
    ///
    /// A former leader starts as resigned. It must not lead that epoch again (KAFKA-10527), and it must remember that
    /// it has voted for itself there (KAFKA-10661).
    #[must_use]
    pub fn restart(self, rules: Rules, me: N, log: LogEnd) -> Self {
        if self.epoch < log.epoch {
            ElectionState::unattached(log.epoch)
        } else if self.leader != Some(me) {
            self.passive()
        } else if may_start_as(rules, Role::Leader).is_ok() {
            ElectionState { role: Role::Leader, ..self }
        } else if !rules.holds(Rule::QuorumVoteKept) {
            ElectionState::unattached(self.epoch)
        } else {
            ElectionState { role: Role::Resigned, ..self }
        }
    }

    /// The node receives a message with an epoch, and perhaps with another node as that epoch's leader. None if the
    /// message tells the node nothing new.
    pub fn learn(self, epoch: i32, leader: Option<N>) -> Option<Self> {
        let known = if epoch > self.epoch { ElectionState::unattached(epoch) } else { self };
        let news = epoch > self.epoch || epoch == self.epoch && self.leader.is_none() && leader.is_some();
        news.then(|| ElectionState { leader, ..known }.passive())
    }

    /// The node starts a round of pre-votes. See also [`super::guards::may_prospect`].
    pub fn prospect(self) -> Option<Self> {
        (!matches!(self.role, Role::Leader | Role::Resigned))
            .then_some(ElectionState { role: Role::Prospective, ..self })
    }

    /// The node ends a round of pre-votes without a majority.
    pub fn give_up(self) -> Option<Self> {
        (self.role == Role::Prospective).then(|| self.passive())
    }

    /// Whether the node grants a pre-vote in its own epoch. `fetched` says that the node has had a fetch response from
    /// its leader since it became a follower. Such a node refuses, so that one voter with a bad connection cannot
    /// depose a working leader (KIP-996).
    pub fn pre_vote(self, rules: Rules, fetched: bool, candidate_log: LogEnd, log: LogEnd) -> GuardResult {
        let has_leader = self.role == Role::Leader || self.role == Role::Follower && fetched;
        require(rules, Rule::QuorumPreVote, !has_leader)?;
        require(rules, Rule::QuorumVoteUpToDate, candidate_log >= log)
    }

    /// The node grants a vote in its own epoch, or repeats the vote that it gave. A prospective node ends its own round
    /// of pre-votes.
    ///
    /// Any two majorities share a voter. One vote per epoch therefore allows only one leader, and comparing the logs
    /// makes sure that this leader has every committed record.
    pub fn vote(self, rules: Rules, candidate: K, candidate_log: LogEnd, log: LogEnd) -> Result<Self, Rule> {
        let undecided = matches!(self.role, Role::Unattached | Role::Prospective);
        let again = self.voted == Some(candidate);
        require(rules, Rule::QuorumOneVote, undecided && (again || self.voted.is_none() && self.leader.is_none()))?;
        require(rules, Rule::QuorumVoteUpToDate, again || candidate_log >= log)?;
        Ok(ElectionState { voted: Some(candidate), ..self.give_up().unwrap_or(self) })
    }

    /// The node becomes a candidate in the next epoch. See also [`super::guards::may_stand`].
    pub fn stand(self, me: K) -> Option<Self> {
        let epoch = self.epoch.checked_add(1).filter(|_| self.role == Role::Prospective)?;
        Some(ElectionState { epoch, leader: None, voted: Some(me), role: Role::Candidate })
    }

    /// The node becomes the leader. See also [`super::guards::may_lead`].
    pub fn lead(self, me: N) -> Option<Self> {
        (self.role == Role::Candidate).then_some(ElectionState { leader: Some(me), role: Role::Leader, ..self })
    }

    /// The node stops leading.
    pub fn resign(self) -> Option<Self> {
        (self.role == Role::Leader).then_some(ElectionState { role: Role::Resigned, ..self })
    }

    /// A resigned leader becomes unattached in the next epoch.
    pub fn retire(self) -> Option<Self> {
        self.epoch.checked_add(1).filter(|_| self.role == Role::Resigned).map(ElectionState::unattached)
    }

    /// Whether a prospective voter or a candidate counts a vote, or a pre-vote, that was granted in `epoch`.
    pub fn counts_vote(self, rules: Rules, epoch: i32, pre_vote: bool) -> GuardResult {
        require(rules, Rule::QuorumVoteRound, epoch == self.epoch && !(pre_vote && self.role == Role::Candidate))
    }

    /// Whether the node serves a fetch of this epoch. A replica in a later epoch must not count towards a commit,
    /// because it may have voted for a leader that will overwrite its records.
    pub fn serves_fetch(self, rules: Rules, epoch: i32) -> GuardResult {
        match self.role {
            Role::Leader => {}
            Role::Resigned if !rules.holds(Rule::QuorumLeaderAnswers) => {}
            _ => return Err(Rule::QuorumLeaderAnswers),
        }
        require(rules, Rule::QuorumFetchEpoch, epoch == self.epoch)
    }

    /// Whether a follower acts on a fetch response from the leader of this epoch. An older response was meant for a log
    /// that another leader may have changed since.
    pub fn accepts_response(self, rules: Rules, epoch: i32) -> GuardResult {
        require(rules, Rule::QuorumResponseEpoch, epoch == self.epoch)
    }
}
