//! Random paths, for bounds that are too large to search completely.
//!
//! A path begins in the initial state, and takes the steps that its [`Schedule`] chooses. The properties are evaluated
//! in every state. Where the path ends, the faults stop, and the model must recover: first without the nodes that may
//! stay down, and then with all of them.
//!
//! | file | holds |
//! |---|---|
//! | `schedule.rs` | which step a path takes next |
//! | `replay.rs` | replays a path, also in another bound or with other rules, and shrinks it |

mod replay;
mod schedule;

use stateright::{Expectation, Property};

use super::liveness::Live;
use crate::counterexample::enabled;
use crate::random::Random;
pub(crate) use replay::Path;
use schedule::Schedule;

/// A recovery that takes more steps than this counts as endless. The longest ones that end take a few hundred.
const MOST_RECOVERY_STEPS: usize = 5_000;
/// The delay of an action that is not to be tried.
const NEVER: u64 = u64::MAX;

/// What a schedule needs to know about an action, besides its kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Role {
    /// The node or the message whose delay would hold the action back.
    pub(crate) node: u8,
    pub(crate) is_fault: bool,
}

/// What a model must provide for random paths.
pub(crate) trait Simulated: Live<State: Clone + PartialEq, Action: PartialEq> {
    fn role(&self, state: &Self::State, action: &Self::Action) -> Role;

    /// Whether a path may enter this state. Some models let a search go past the size of a packed state, and then
    /// violate an invariant, so that no search passes with states left out. A path claims nothing about other states.
    fn may_enter(&self, state: &Self::State) -> bool {
        self.within_boundary(state)
    }
}

/// What a path violates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Failure {
    /// The `always` property with this name.
    Property(&'static str),
    /// The model does not recover after the last step.
    Recovery,
}

/// The first steps of some paths, and the state after them.
pub(crate) struct Start<M: Simulated> {
    /// The index of each action among those of its state.
    choices: Vec<usize>,
    state: M::State,
}

impl<M: Simulated> Start<M> {
    pub(crate) fn after(model: &M, choices: &[usize]) -> Self {
        let step = |state: M::State, choice: &usize| {
            model.next_state(&state, enabled(model, &state)[*choice]).expect("the model is deterministic")
        };
        Start { choices: choices.to_vec(), state: choices.iter().fold(model.init_states().swap_remove(0), step) }
    }
}

/// Follows random paths through one model, and counts what they reach.
pub(crate) struct Walker<'a, M: Simulated> {
    model: &'a M,
    invariants: Vec<Property<M>>,
    checks_recovery: bool,
    /// The `sometimes` properties that no path has reached yet.
    pub(crate) unreached: Vec<Property<M>>,
    /// How often each kind of action was taken, without the steps of recovery.
    pub(crate) taken: Vec<u64>,
    /// The kind of action that changes nothing, and is therefore never taken.
    pub(crate) stuttering: Option<usize>,
    actions: Vec<M::Action>,
    delays: Vec<u64>,
}

impl<'a, M: Simulated> Walker<'a, M> {
    /// A walker that looks only for the failures that are `wanted`.
    pub(crate) fn new(model: &'a M, wanted: &dyn Fn(Failure) -> bool) -> Self {
        let (mut invariants, unreached): (Vec<_>, Vec<_>) =
            model.properties().into_iter().partition(|property| property.expectation == Expectation::Always);
        invariants.retain(|invariant| wanted(Failure::Property(invariant.name)));
        let stuttering = enabled(model, &model.init_states()[0]).into_iter().find(|action| model.stutters(action));
        Walker {
            model,
            stuttering: stuttering.map(|action| model.action_kind(&action)),
            invariants,
            checks_recovery: wanted(Failure::Recovery),
            unreached,
            taken: vec![0; model.action_names().len()],
            actions: Vec::new(),
            delays: Vec::new(),
        }
    }

    /// Follows one path from `start`. Returns each new failure, with all steps up to there. The path goes
    /// on after a violation, because a worse one often follows. `visit` sees each state before the recovery.
    pub(crate) fn walk(
        &mut self,
        start: &Start<M>,
        random: Random,
        visit: &mut dyn FnMut(&M::State),
    ) -> Vec<(Failure, Vec<usize>)> {
        let model = self.model;
        let mut schedule = Schedule::new(random);
        let mut choices = start.choices.clone();
        let mut state = start.state.clone();
        // Each step writes into this state, and the two are then swapped, so that no step allocates.
        let mut next = state.clone();
        // The invariants that this path has not violated yet.
        let mut holding = Vec::from_iter(self.invariants.iter().map(|invariant| (invariant.name, invariant.condition)));
        if !start.choices.is_empty() {
            // A violation within the first steps is not new: the path that took them has reported it.
            holding.retain(|(_, condition)| condition(model, &state));
        }
        let mut failures = Vec::new();
        while schedule.advance() {
            let Some(choice) = self.step(&schedule, &state, &mut next) else { break };
            std::mem::swap(&mut state, &mut next);
            choices.push(choice);
            visit(&state);
            self.unreached.retain(|possibility| !(possibility.condition)(model, &state));
            let violated = holding.extract_if(.., |(_, condition)| !condition(model, &state));
            failures.extend(violated.map(|(name, _)| (Failure::Property(name), choices.clone())));
        }
        if self.checks_recovery && !recovers(model, state, &mut |_, _, _| {}) {
            failures.push((Failure::Recovery, choices));
        }
        failures
    }

    /// Takes the possible action with the shortest delay, and returns its index among the state's actions.
    fn step(&mut self, schedule: &Schedule, state: &M::State, next: &mut M::State) -> Option<usize> {
        let model = self.model;
        self.actions.clear();
        model.actions(state, &mut self.actions);
        self.delays.clear();
        self.delays.extend(self.actions.iter().enumerate().map(|(nth, action)| match model.stutters(action) {
            true => NEVER,
            false => schedule.delay(model.action_kind(action), model.role(state, action), nth),
        }));
        loop {
            let nth = (0..self.delays.len()).min_by_key(|nth| self.delays[*nth])?;
            if self.delays[nth] == NEVER {
                return None;
            }
            // If the action turns out to be impossible, the one with the next delay is tried.
            self.delays[nth] = NEVER;
            if model.step_into(state, self.actions[nth], next) && model.may_enter(next) {
                self.taken[model.action_kind(&self.actions[nth])] += 1;
                return Some(nth);
            }
        }
    }
}

/// Sees a step: the state before it, its action, and the state after it.
type See<'a, M> = &'a mut dyn FnMut(
    &<M as stateright::Model>::State,
    &<M as stateright::Model>::Action,
    &<M as stateright::Model>::State,
);

/// Whether the model recovers from a state: first by the steps that must happen, and then with every node restarted.
fn recovers<M: Simulated>(model: &M, mut state: M::State, see: See<'_, M>) -> bool {
    let mut next = state.clone();
    let mut has_recovered = false;
    // A loop returns to this state, which is replaced after twice as many steps each time (Brent's method).
    let mut earlier = state.clone();
    for count in 1..=MOST_RECOVERY_STEPS {
        has_recovered |= model.has_recovered(&state);
        if has_recovered && model.settled(&state) {
            return true;
        }
        let action = if has_recovered { model.heal(&state) } else { model.fair_step(&state) };
        let Some(action) = action.filter(|action| model.step_into(&state, *action, &mut next)) else {
            // A state past the last epoch never counts as recovered, so it says nothing about the protocol.
            return !model.may_enter(&state);
        };
        see(&state, &action, &next);
        std::mem::swap(&mut state, &mut next);
        if state == earlier {
            return false;
        } else if count.is_power_of_two() {
            earlier.clone_from(&state);
        }
    }
    false
}
