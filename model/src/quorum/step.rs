//! The step function. The protocol's conditions are in [`super::guards`] and [`super::election_state`].

mod election;
mod leader;
mod network;
mod no_effect;
mod replica;

use bellwether_trace::{QuorumRole as Role, ReplicaKey};

use super::action::Action;
use super::election_state::ElectionState;
use super::guards;
use super::log::Voters;
use super::model::Quorum;
use super::state::{LAST_EPOCH, Node, State};
use crate::rules::Rules;
use crate::set::Set;

/// A step in progress. Its methods return None if it is not possible.
struct Step<'a> {
    state: &'a mut State,
    model: &'a Quorum,
    rules: Rules,
}

/// The state after an action. None if the action is impossible, or has no effect. A step counts the faults that it
/// uses, but does not check them against the bound.
pub fn step(state: &State, action: &Action, model: &Quorum) -> Option<State> {
    if no_effect::has_no_effect(state, action, model) {
        return None;
    }
    let mut next = *state;
    advance(state, action, model, &mut next).then_some(next)
}

/// Like [`step`], but overwrites `next`.
pub(super) fn step_into(state: &State, action: &Action, model: &Quorum, next: &mut State) -> bool {
    if no_effect::has_no_effect(state, action, model) {
        return false;
    }
    *next = *state;
    advance(state, action, model, next)
}

/// Takes a step in `next`, which is a copy of `state`.
fn advance(state: &State, action: &Action, model: &Quorum, next: &mut State) -> bool {
    let mut step = Step { state: next, model, rules: model.rules };
    if step.take(*action).is_none() {
        return false;
    }
    step.finish(state);
    let used = ..model.nodes().len();
    let changed = || next.nodes[used] != state.nodes[used] || next.late != state.late || next.history != state.history;
    let fits = next.nodes.iter().all(|node| node.standing.epoch <= LAST_EPOCH);
    fits && (matches!(action, Action::Wait | Action::Calm) || changed())
}

/// Whether a step has changed anything that a leader's high watermark depends on. If not, the leader has already
/// committed all that it can.
fn may_commit_more(before: &Node, now: &Node) -> bool {
    let progress = |node: &Node| (node.standing.role, node.epoch(), node.flushed, node.high_watermark, node.matched);
    progress(before) != progress(now) || before.log != now.log
}

impl Step<'_> {
    fn take(&mut self, action: Action) -> Option<()> {
        match action {
            Action::Prospect { node } => self.time_out(node)?,
            Action::GiveUp { node } => self.transition(node, ElectionState::give_up)?,
            Action::Vote { call } => self.send(self.vote_request(call)?, call.delivery, 0)?,
            Action::Announce { call } => self.send(self.announcement(call)?, call.delivery, 0)?,
            Action::Fetch { call, withheld } => self.fetch(call, withheld)?,
            Action::Arrive { nth } => self.arrive(nth)?,
            Action::Flush { node } => self.flush(node),
            Action::Activate { node } => self.activate(node)?,
            Action::Decide { node } => self.decide(node)?,
            Action::Change { node, voter } => self.change(node, voter)?,
            Action::Snapshot { node, offset } => self.snapshot(node, offset)?,
            Action::Resign { node } => {
                self.state.used.resigns += u8::from(self.model.votes(self.state, node));
                self.transition(node, ElectionState::resign)?;
            }
            Action::Retire { node } => self.transition(node, ElectionState::retire)?,
            Action::Crash { node, lost } => self.crash(node, lost)?,
            Action::Wipe { node } => self.wipe(node),
            Action::Stop { node } => self.stop(node),
            Action::Cut { from, to } => self.cut(from, to),
            Action::Wait => {}
            Action::Calm => self.state.calm = true,
        }
        Some(())
    }

    fn transition(
        &mut self,
        node: u8,
        to: impl FnOnce(ElectionState<u8, u8>) -> Option<ElectionState<u8, u8>>,
    ) -> Option<()> {
        let node = self.state.node_mut(node);
        node.enter(to(node.standing)?);
        Some(())
    }

    /// Ends a step: leaders commit what they can, and fields that no later step reads are cleared.
    fn finish(&mut self, before: &State) {
        // Flushing matters only if a crash can follow. Once the bound allows no more crashes, all logs count as
        // flushed.
        let no_crash = self.state.calm || u32::from(self.state.used.crashes) >= self.model.bound.crashes;
        for node in self.model.nodes() {
            if no_crash {
                self.flush(node);
            }
            if self.state.node(node).is(Role::Leader) && may_commit_more(before.node(node), self.state.node(node)) {
                self.commit(node);
            }
        }
        if self.state.calm {
            (self.state.history, self.state.used) = Default::default();
            self.state.nodes.iter_mut().for_each(|node| node.ballot = None);
        }
    }

    fn has_pre_votes(&self) -> bool {
        self.model.bound.pre_vote || self.state.calm
    }
}

/// The functions that determine which nodes are voters.
impl Quorum {
    fn first_voters(&self) -> Voters {
        Voters { nodes: Set::all(self.bound.voters as usize), new_disk: false }
    }

    /// The voters according to a node's log, committed or not.
    #[inline(always)]
    pub(super) fn voters(&self, state: &State, node: u8) -> Voters {
        // A shortcut, since most steps call this function: in most bounds the voters never change.
        if self.bound.changes == 0 && state.used.changes == 0 {
            return self.first_voters();
        }
        state.node(node).log.changes().next().map_or(self.first_voters(), |(_, voters)| voters)
    }

    /// Whether a node, with the disk that it has now, is one of these voters.
    pub(super) fn is_among(&self, state: &State, node: u8, voters: Voters) -> bool {
        let key = |directory| ReplicaKey { id: node.into(), directory };
        let new_disk = state.node(node).new_disk;
        let listed = if self.bound.static_voters { 0 } else { 1 + u128::from(new_disk && voters.new_disk) };
        voters.nodes.contains(node) && guards::is_voter(self.rules, key(listed), key(1 + u128::from(new_disk)))
    }

    /// Whether a node is a voter according to its own log.
    pub(super) fn votes(&self, state: &State, node: u8) -> bool {
        self.is_among(state, node, self.voters(state, node))
    }

    /// Whether a node was a voter before the last change in its log, and does not know that change to be committed.
    pub(super) fn is_leaving(&self, state: &State, node: u8) -> bool {
        let mut changes = state.node(node).log.changes();
        changes.next().is_some_and(|(end, _)| end > state.node(node).high_watermark)
            && self.is_among(state, node, changes.next().map_or(self.first_voters(), |(_, voters)| voters))
    }

    /// A leader's support among the voters for which `supports` is true.
    pub(super) fn support(&self, state: &State, leader: u8, supports: impl Fn(u8) -> bool) -> guards::Support {
        let voters = self.voters(state, leader);
        let followers = voters.nodes.without(leader).iter().filter(|voter| supports(*voter)).count();
        guards::Support { voters: voters.count(), followers, leader_votes: voters.nodes.contains(leader) }
    }
}

#[cfg(test)]
mod tests {
    use bellwether_trace::Rule;

    use super::*;
    use crate::bound::Scope;
    use crate::quorum::{mutants, scopes};
    use crate::random_paths;

    fn models() -> impl Iterator<Item = Quorum> {
        let mutants = Rule::ALL.iter().filter_map(|rule| Some(Quorum::mutant(mutants::mutant(*rule)?.bound, *rule)));
        scopes::bounds(Scope::Deep).into_iter().map(Quorum::new).chain(mutants)
    }

    #[test]
    fn the_voters_are_always_those_of_the_log() {
        for model in models() {
            random_paths::each_action(&model, |state, _| {
                for node in model.nodes() {
                    let logged = state.node(node).log.changes().next().map(|(_, voters)| voters);
                    assert_eq!(model.voters(state, node), logged.unwrap_or(model.first_voters()), "{state:?}");
                }
            });
        }
    }

    /// The shortcut in `majority_talks` relies on this.
    #[test]
    fn before_recovery_all_voters_talk_unless_a_disk_is_lost() {
        for model in models() {
            random_paths::each_action(&model, |state, _| {
                for node in model.nodes().filter(|_| !state.calm && !state.is_wiped()) {
                    let voters = model.voters(state, node);
                    assert!(model.nodes().all(|other| state.talk(node, other)), "{state:?}");
                    assert!(voters.count() > 0, "{state:?}");
                    assert!(voters.nodes.iter().all(|voter| model.is_among(state, voter, voters)), "{state:?}");
                }
            });
        }
    }

    #[test]
    fn after_each_step_leaders_have_committed_all_they_can_and_outlines_are_current() {
        for model in models() {
            random_paths::each_action(&model, |state, action| {
                let Some(next) = step(state, &action, &model) else { return };
                let mut again = next;
                again.nodes.iter_mut().for_each(|node| node.log.update_outline());
                let mut step = Step { state: &mut again, model: &model, rules: model.rules };
                model.nodes().filter(|node| next.node(*node).is(Role::Leader)).for_each(|node| step.commit(node));
                assert_eq!(again, next, "{action:?} in {state:?}");
            });
        }
    }
}
