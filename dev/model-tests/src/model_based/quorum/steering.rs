//! The choices of the model that the core does not have (the deviation `trace.quorum-paths`).
//!
//! When the core takes a step without a timeout, the path takes that step next. The paths leave out these steps:
//!
//! - The only voter resigns, or ignores all elections. The core ignores fewer (`broker.foreign-elections`).
//! - A controller becomes active during a change of voters.
//! - A leader adds a voter that has not caught up, or commits by the new voters before it has flushed the change.
//! - A leader lowers a replica's offset for a late fetch, or keeps that of a replaced disk.
//! - A leader responds to the fetch that commits its removal, or a resigned leader refuses a pre-vote for its log. The
//!   core resigns or retires first.
//! - A node has two requests in flight to a voter, or counts a grant from an earlier round.
//! - A follower refuses a pre-vote after a late or rejected response, or EndQuorumEpoch. The core may grant it.
//! - A follower takes a snapshot, or stops standing, by a high watermark that it has just learned. The core learns it
//!   later.
//! - A node learns of a leader from a granted pre-vote (`broker.granted-pre-vote`).

use bellwether_model::quorum::state::{Body, Message, Node};
use bellwether_model::quorum::{Action, State};
use bellwether_model::rules::Rules;
use bellwether_trace::QuorumRole as Role;

use super::names::replica;
use super::replay::Replay;
use super::step::DetailedStep;
use crate::scenarios::quorum::FETCH_TIMEOUT;

impl Replay {
    /// Whether the core can be made to take this step of the model.
    pub(super) fn has_choice(&self, step: &DetailedStep) -> bool {
        self.may_act(step)
            && step.received().is_none_or(|request| self.may_receive(step, request))
            && step.delivered_response().is_none_or(|response| self.may_hear(step, response))
    }

    fn may_act(&self, DetailedStep { action, before, after, .. }: &DetailedStep) -> bool {
        match *action {
            // The only voter needs no majority, so no timeout makes it resign.
            Action::Resign { node } => !self.is_alone(before, node),
            Action::Prospect { node } | Action::Retire { node } => !self.may_miss_removal(before, node),
            Action::Snapshot { node, offset } => {
                self.names.offset(offset.min(before.node(node).high_watermark)) <= self.machine(node).high_watermark()
            }
            // The core waits until its whole log is committed.
            Action::Activate { node } => {
                let me = before.node(node);
                i64::from(me.high_watermark) <= me.epoch_start() || usize::from(me.high_watermark) == me.log.len()
            }
            Action::Change { node, voter } => {
                let (old, new) = (before.node(node), after.node(node));
                let caught_up = self.machine(node).progress_of(replica(before, voter)).and_then(|p| p.last_caught_up);
                let is_ready = caught_up.is_some_and(|at| self.core.now <= at + FETCH_TIMEOUT);
                // The core recomputes the high watermark only when it has flushed the change.
                let commits_early = new.high_watermark > old.high_watermark && new.flushed == old.flushed;
                (is_ready || self.names.voters(&old.log).nodes.contains(voter)) && !commits_early
            }
            // The core has one request in flight to each voter.
            Action::Vote { call } => !before.late.iter().flatten().any(|late| {
                let of_vote = !late.body.is_request() && !late.body.is_fetched();
                of_vote && (late.from, late.to) == (call.to, call.from) && self.is_of_this_round(late)
            }),
            _ => true,
        }
    }

    fn may_receive(&self, step: &DetailedStep, request: &Message) -> bool {
        let Message { body, from, to, epoch, .. } = *request;
        let (state, old, new) = (&step.before, step.before.node(to), step.handled.node(to));
        let has_response = step.response.is_some();
        if body == Body::Fetch {
            // The core's leader keeps the highest offset that a replica has reached, and tracks only one disk for each
            // node.
            let (known, voters) = (old.matched[usize::from(from)], self.names.voters(&old.log));
            let is_other_disk = voters.nodes.contains(from) && !self.names.is_voter(state, from, &old.log);
            let forgets = new.matched[usize::from(from)] < known && new.high_watermark < known;
            // A leader that commits its own removal resigns before it responds.
            let resigns =
                new.high_watermark > old.high_watermark && !self.names.is_voter(state, to, &old.log) && is_settled(new);
            return !(forgets || is_other_disk && known > 0 || resigns && has_response);
        }
        if self.is_alone(state, to) && epoch >= old.standing.epoch {
            // As the only voter, the core ignores only later epochs, and only once it knows that it will remain the
            // only voter.
            let committed = self.machine(to).high_watermark();
            let last_change = old.log.changes().next().map_or(1, |(end, _)| end);
            let is_known = self.names.0.static_voters || committed >= self.names.offset(last_change);
            return epoch > old.standing.epoch && is_known;
        }
        if body != Body::PreVote || epoch < old.standing.epoch {
            return true;
        }
        // A voter that refuses a pre-vote because its own log is better asks for pre-votes itself, before it responds.
        let is_behind = request.end < old.log.log_end();
        let leaves_epoch = is_behind && new.is(Role::Resigned) && has_response;
        let is_in_doubt = new.fetched && !self.in_touch[usize::from(to)];
        !(leaves_epoch || is_in_doubt || is_behind && self.may_miss_removal(state, to))
    }

    fn may_hear(&self, step: &DetailedStep, response: &Message) -> bool {
        let (old, new) = (step.before.node(response.to), step.after.node(response.to));
        if !matches!(response.body, Body::PreVoted | Body::Voted) {
            return true;
        }
        // The core learns no epoch or leader from a granted vote, and counts only the votes of its current round.
        let learns =
            old.standing.learn(response.epoch, response.leader.filter(|leader| *leader != response.to)).is_some();
        let is_late = matches!(step.action, Action::Arrive { .. }) && !self.is_of_this_round(response);
        let is_allowed = old.standing.counts_vote(Rules::ALL, response.epoch, response.body == Body::PreVoted);
        !(learns || is_late && new != old && is_allowed.is_ok())
    }

    fn is_of_this_round(&self, response: &Message) -> bool {
        self.late[response].round == self.rounds[usize::from(response.to)]
    }

    fn is_alone(&self, state: &State, node: u8) -> bool {
        let log = &state.node(node).log;
        self.names.voters(log).count() == 1 && self.names.is_voter(state, node, log)
    }

    /// Whether a node that is not a voter has a lower high watermark in the core than in the model. In the core it may
    /// then still stand for election.
    fn may_miss_removal(&self, state: &State, node: u8) -> bool {
        let me = state.node(node);
        !self.names.is_voter(state, node, &me.log)
            && self.machine(node).high_watermark() < self.names.offset(me.high_watermark)
    }
}

/// Whether a node knows that its last change of voters is committed.
fn is_settled(node: &Node) -> bool {
    node.log.changes().next().is_none_or(|(end, _)| end <= node.high_watermark)
}
