//! Elections: pre-votes, votes, and the winner's announcement.

use bellwether_trace::{QuorumRole as Role, Rule};

use super::Step;
use crate::quorum::action::Call;
use crate::quorum::election_state::ElectionState;
use crate::quorum::guards;
use crate::quorum::log::{Entry, Voters};
use crate::quorum::state::{Body, Incident, Message};
use crate::set::Set;

impl Step<'_> {
    /// A node's timeout expires. An observer only notes that it has lost touch with its leader. That changes nothing but
    /// its pre-votes, on which safety does not depend, so only recovery takes an observer's timeout.
    pub(super) fn time_out(&mut self, me: u8) -> Option<()> {
        if guards::may_prospect(self.rules, self.model.votes(self.state, me), self.model.is_leaving(self.state, me)) {
            return self.prospect(me);
        }
        (self.state.calm && self.rules.holds(Rule::QuorumObserverTimesOut)).then_some(())?;
        self.state.node_mut(me).fetched = false;
        Some(())
    }

    fn is_observer(&self, me: u8) -> bool {
        !self.model.votes(self.state, me) && !self.model.is_leaving(self.state, me)
    }

    fn prospect(&mut self, me: u8) -> Option<()> {
        self.transition(me, ElectionState::prospect)?;
        self.tally(me, me)
    }

    pub(super) fn vote_request(&self, Call { from, to, .. }: Call) -> Option<Message> {
        let (node, voters) = (self.state.node(from), self.model.voters(self.state, from));
        let body = match node.standing.role {
            Role::Prospective => Body::PreVote,
            Role::Candidate => Body::Vote,
            _ => return None,
        };
        let open = voters.nodes.minus(node.votes).contains(to);
        open.then(|| Message { new_disk: voters.new_disk, ..self.request(body, from, to) })
    }

    pub(super) fn announcement(&self, Call { from, to, .. }: Call) -> Option<Message> {
        let led = self.state.node(from).standing.leader == Some(from);
        (led && self.model.voters(self.state, from).nodes.contains(to)).then(|| self.message(Body::Announce, from, to))
    }

    /// Grants a pre-vote or a vote, if the request asks for one and the rules allow it.
    pub(super) fn grant(&mut self, request: &Message) -> Option<Body> {
        let (me, node) = (request.to, self.state.node(request.to));
        let addressed = Voters { nodes: Set::only(me), new_disk: request.new_disk };
        (request.epoch == node.standing.epoch && self.model.is_among(self.state, me, addressed)).then_some(())?;
        match request.body {
            Body::PreVote => {
                let decision = node.standing.pre_vote(self.rules, node.fetched, request.end, node.log.log_end());
                if decision == Err(Rule::QuorumVoteUpToDate)
                    && !node.is(Role::Prospective)
                    && guards::observer_stands(self.rules, request.end, node.log.log_end())
                    && self.is_observer(me)
                {
                    self.prospect(me);
                }
                decision.ok().map(|()| Body::PreVoted)
            }
            Body::Vote => {
                let voted = node.standing.vote(self.rules, request.from, request.end, node.log.log_end()).ok()?;
                self.state.node_mut(me).enter(voted);
                self.note_vote(me, request.from);
                Some(Body::Voted)
            }
            _ => None,
        }
    }

    /// Records a vote for the invariant quorum.no-double-vote.
    fn note_vote(&mut self, me: u8, candidate: u8) {
        let node = self.state.node_mut(me);
        let now = node.epoch();
        let second =
            node.ballot.replace((now, candidate)).is_some_and(|(epoch, first)| epoch == now && first != candidate);
        self.state.history.note(Incident::SecondVote, second);
    }

    pub(super) fn count(&mut self, response: &Message) -> Option<()> {
        let standing = self.state.node(response.to).standing;
        let asks = matches!(standing.role, Role::Prospective | Role::Candidate);
        if asks && standing.counts_vote(self.rules, response.epoch, response.body == Body::PreVoted).is_ok() {
            self.tally(response.to, response.from)?;
        }
        Some(())
    }

    /// Counts a vote or a pre-vote, if it comes from a voter. With a majority, the node becomes a candidate or the
    /// leader.
    fn tally(&mut self, me: u8, voter: u8) -> Option<()> {
        let (voters, has_pre_votes) = (self.model.voters(self.state, me), self.has_pre_votes());
        let node = self.state.node_mut(me);
        node.votes = node.votes.with(voter).both(voters.nodes);
        let (votes, voters) = (node.votes.len() as usize, voters.count());
        match node.standing.role {
            Role::Prospective if !has_pre_votes || guards::may_stand(self.rules, votes, voters).is_ok() => {
                self.stand(me)
            }
            Role::Candidate if guards::may_lead(self.rules, votes, voters).is_ok() => self.lead(me),
            _ => Some(()),
        }
    }

    fn stand(&mut self, me: u8) -> Option<()> {
        let disturbs = self.has_pre_votes() && self.model.nodes().any(|leader| self.is_followed(leader, me));
        self.state.history.note(Incident::Disturbed, disturbs);
        self.state.used.elections += 1;
        self.transition(me, |standing| standing.stand(me))?;
        self.note_vote(me, me);
        self.tally(me, me)
    }

    /// Whether `rival` would depose a working leader by becoming a candidate. A leader is working if it forms a
    /// majority together with the followers that it has responded to. Followers that have granted the rival a pre-vote
    /// do not count.
    fn is_followed(&self, leader: u8, rival: u8) -> bool {
        let (state, voters) = (&*self.state, self.model.voters(self.state, rival));
        let loyal =
            |n: &u8| *n == leader || state.node(*n).fetched && state.node(*n).epoch() == state.node(leader).epoch();
        let others = voters.nodes.minus(state.node(rival).votes);
        let deposed = state.node(leader).is(Role::Leader) && state.node(leader).epoch() <= state.node(rival).epoch();
        deposed && 2 * others.iter().filter(loyal).count() > voters.count()
    }

    fn lead(&mut self, me: u8) -> Option<()> {
        self.transition(me, |standing| standing.lead(me))?;
        let epoch = 1u16.checked_shl(self.state.node(me).epoch().into())?;
        let history = &mut self.state.history;
        history.note(Incident::SecondLeader, history.led & epoch != 0);
        history.led |= epoch;
        // The leader needs a record of its own epoch before it can commit anything (quorum.own-epoch-first).
        self.append(me, Entry::Start)
    }
}
