//! Checks votes and changes of role.

use bellwether_model::quorum::election_state::ElectionState;
use bellwether_model::quorum::guards;
use bellwether_model::rules::Rules;
use bellwether_trace::{Invariant, NodeId, QuorumLearn, QuorumVote, QuorumWin};

use super::{Checked, Message, Outcome, Reason, Step, Term, guard, invariant, is_among, need};

impl Step<'_> {
    /// Takes a transition of the model that needs no message.
    pub(super) fn change_role(&mut self, next: Option<ElectionState>, epoch: i32) -> Outcome {
        self.enter(allowed(next, epoch)?);
        Ok("")
    }

    pub(super) fn learn(&mut self, &QuorumLearn { epoch, leader }: &QuorumLearn) -> Outcome {
        need(leader != Some(self.me.key.id), "a node cannot follow itself")?;
        let next =
            self.me.election_state.learn(epoch, leader).ok_or_else(|| Reason::new("that is no news to the node"))?;
        self.receive(Message::Epoch { epoch, leader }, "no node knows of this epoch, or of this leader in it")?;
        self.enter(next);
        Ok(if leader.is_some() { "leader" } else { "epoch" })
    }

    pub(super) fn prospect(&mut self, epoch: i32) -> Outcome {
        let pending = self.all.logs.last_change(self.me.log).filter(|change| change.end > self.me.high_watermark);
        let leaving = pending.is_some_and(|change| is_among(self.rules, &change.before, self.me.key));
        // The rules that let other nodes than voters stand only add steps, so these are allowed in any protocol's traces.
        if !guards::may_prospect(Rules::ALL, self.is_voter(), leaving) {
            if let Some(voter) = self.voters().iter().find(|voter| voter.id == self.me.key.id) {
                guard(guards::may_act_as(self.rules, *voter, self.me.key), "the voter has another directory")?;
            }
            let asked = self.all.messages.oldest_pre_vote_request(self.me.key.id, epoch);
            let is_needed = asked.is_some_and(|log| guards::observer_stands(Rules::ALL, log, self.me.log));
            need(is_needed, "the node is not a voter, and no node with an older log has asked for pre-votes")?;
        }
        self.change_role(self.me.election_state.prospect(), epoch)?;
        Ok(if !self.is_voter() && leaving { "removed" } else { "" })
    }

    pub(super) fn vote(&mut self, &QuorumVote { candidate, voter, epoch, log, pre_vote }: &QuorumVote) -> Outcome {
        let (me, election_state) = (self.me.key, self.me.election_state);
        need(voter.id == me.id && candidate.id != me.id, "the request must come from another node to this one")?;
        guard(guards::may_act_as(self.rules, voter, me), "the request is addressed to another directory")?;
        need(epoch == election_state.epoch, "the node is in another epoch")?;
        let request = Message::Ask { candidate, epoch, log, pre_vote };
        self.receive(request, "the candidate has not asked for this, in this epoch and with this log")?;
        if pre_vote {
            // Whether a follower is in touch with its leader depends on messages that have no event.
            guard(election_state.pre_vote(self.rules, false, log, self.me.log), "the node must refuse this pre-vote")?;
            self.all.messages.grant(candidate.id, me, epoch, true, Ok(()));
            return Ok("pre-vote");
        }
        self.enter(guard(
            election_state.vote(self.rules, candidate, log, self.me.log),
            "the node must refuse this vote",
        )?);
        Ok("vote")
    }

    pub(super) fn stand(&mut self, QuorumWin { epoch, votes }: &QuorumWin) -> Outcome {
        guard(guards::may_stand(self.rules, votes.len(), self.voters().len()), "the node has too few pre-votes")?;
        let next = allowed(self.me.election_state.stand(self.me.key), *epoch)?;
        self.count(votes, true)?;
        self.enter(next);
        Ok("")
    }

    pub(super) fn lead(&mut self, &QuorumWin { epoch, ref votes }: &QuorumWin) -> Outcome {
        let next = allowed(self.me.election_state.lead(self.me.key.id), epoch)?;
        guard(guards::may_lead(self.rules, votes.len(), self.voters().len()), "the node has too few votes")?;
        self.count(votes, false)?;
        // A single voter may win an epoch twice, if it was killed before it stored the first victory.
        let is_first = epoch > self.all.inherited_epoch && !self.all.leaders.contains_key(&epoch);
        invariant(Invariant::QuorumElectionSafety, is_first, "the epoch has had a leader already")?;
        let log = self.me.log;
        let committed = self.all.commits.range(..epoch).next_back().map(|(_, end)| *end).unwrap_or_default();
        let is_complete = self.all.logs.contains(log, committed) && log.offset >= self.all.inherited_commit;
        invariant(Invariant::QuorumLeaderCompleteness, is_complete, "the new leader lacks committed records")?;
        self.all.logs.branch(epoch, log);
        let (flushed, high_watermarks) = (self.me.disk.flushed.offset, [self.me.high_watermark].into());
        self.all.terms.insert(epoch, Term { flushed, high_watermarks, ..Term::default() });
        self.enter(next);
        Ok("")
    }

    /// Checks that each of these nodes is a voter, and has granted its vote in this round.
    fn count(&self, votes: &[NodeId], pre_vote: bool) -> Checked {
        need(votes.is_sorted_by(|a, b| a < b), "the votes must be ascending")?;
        let (candidate, epoch) = (self.me.key.id, self.me.election_state.epoch);
        need(votes.contains(&candidate) == self.is_voter(), "a node counts itself if and only if it is a voter")?;
        for id in votes.iter().filter(|id| **id != candidate) {
            let voter = self.voters().iter().find(|voter| voter.id == *id);
            let voter = *voter.ok_or_else(|| Reason::new(format!("node {id} is not a voter")))?;
            let grant = |pre_vote| self.all.messages.find(Message::Grant { candidate, voter, epoch, pre_vote });
            // A candidate that has timed out may count a late vote as a pre-vote.
            let Some(may_leave) = grant(pre_vote).or(grant(false)) else {
                let why = format!("voter {voter} has granted nothing in this round");
                if let Some((epoch, pre_vote)) = self.all.messages.last_grant(candidate, voter) {
                    guard(self.me.election_state.counts_vote(self.rules, epoch, pre_vote), &why)?;
                }
                return Err(Reason::new(why));
            };
            guard(may_leave, &format!("node {id} has not stored its vote"))?;
        }
        Ok(())
    }

    fn enter(&mut self, next: ElectionState) {
        if next.election() != self.me.election_state.election() {
            self.me.disk.unstored.push(next.election());
        }
        self.me.election_state = next;
        self.me.decided = None;
    }
}

/// Checks that the model has this transition, and that it leads to the event's epoch.
fn allowed(next: Option<ElectionState>, epoch: i32) -> Result<ElectionState, Reason> {
    let next = next.ok_or_else(|| Reason::new("the node's role does not allow this step"))?;
    if next.epoch == epoch { Ok(next) } else { Err(Reason::new(format!("the epoch must be {}", next.epoch))) }
}
