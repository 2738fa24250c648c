//! Replays a path that has failed, and shrinks it.
//!
//! Removing a step changes the later ones: their offsets and epochs differ, or they become impossible. So a replay
//! takes a similar step in place of one that the state does not list, and skips it if there is none. The result is
//! always a real path of the model.

use super::{Failure, Role, Simulated, recovers};
use crate::counterexample::enabled;
use crate::engine::Trail;

/// Pairs of steps are removed only from paths up to this length, because that takes a replay for each pair.
const MOST_STEPS_FOR_PAIRS: usize = 48;

/// A path, and what it violates.
pub(crate) struct Path<M: Simulated> {
    failure: Failure,
    steps: Vec<Step<M::Action>>,
}

#[derive(Clone, Copy)]
struct Step<A> {
    action: A,
    role: Role,
    /// The action's index among those of its state.
    choice: usize,
}

impl<M: Simulated> Path<M> {
    /// The path that a [`Walker`](super::Walker) has reported for this model.
    pub(crate) fn new(model: &M, failure: Failure, choices: &[usize]) -> Self {
        let (mut state, mut steps) = (model.init_states().swap_remove(0), Vec::new());
        for &choice in choices {
            let action = enabled(model, &state)[choice];
            steps.push(Step { action, role: model.role(&state, &action), choice });
            state = model.next_state(&state, action).expect("the model is deterministic");
        }
        Path { failure, steps }
    }

    /// The corresponding path of a model with another bound or other rules, if it has the same failure.
    pub(crate) fn replayed_in(&self, model: &M) -> Option<Self> {
        self.replayed_without(model, &|_, _| false)
    }

    /// Replays the path without the steps that `skips` selects, up to the first state with the failure.
    fn replayed_without(&self, model: &M, skips: &dyn Fn(usize, &Step<M::Action>) -> bool) -> Option<Self> {
        let invariant = model.properties().into_iter().find(|known| self.failure == Failure::Property(known.name));
        let mut state = model.init_states().swap_remove(0);
        let (mut next, mut actions, mut steps) = (state.clone(), Vec::new(), Vec::new());
        for (_, old) in self.steps.iter().enumerate().filter(|(nth, step)| !skips(*nth, step)) {
            actions.clear();
            model.actions(&state, &mut actions);
            let is_similar = |nth: &usize| {
                let action = &actions[*nth];
                model.action_kind(action) == model.action_kind(&old.action) && model.role(&state, action) == old.role
            };
            let same = actions.iter().position(|action| *action == old.action);
            let mut candidates = same.into_iter().chain((0..actions.len()).rev().filter(is_similar));
            let is_possible = |nth: &usize| model.step_into(&state, actions[*nth], &mut next) && model.may_enter(&next);
            let Some(choice) = candidates.find(is_possible) else { continue };
            steps.push(Step { action: actions[choice], role: model.role(&state, &actions[choice]), choice });
            std::mem::swap(&mut state, &mut next);
            if invariant.as_ref().is_some_and(|invariant| !(invariant.condition)(model, &state)) {
                return Some(Path { failure: self.failure, steps });
            }
        }
        let fails = self.failure == Failure::Recovery && !recovers(model, state, &mut |_, _, _| {});
        fails.then_some(Path { failure: self.failure, steps })
    }

    /// Removes steps for as long as the path still fails: all steps of a node or of a kind, ranges, and pairs.
    pub(crate) fn shrink(&mut self, model: &M) {
        loop {
            let before = self.steps.len();
            for step in self.steps.clone() {
                let kind = model.action_kind(&step.action);
                self.remove(model, &|_, other| other.role == step.role);
                self.remove(model, &|_, other| other.role == step.role && model.action_kind(&other.action) == kind);
            }
            for size in [32, 16, 8, 4, 3, 2, 1] {
                for start in (0..self.steps.len()).rev() {
                    self.remove(model, &|nth, _| (start..start + size).contains(&nth));
                }
            }
            for last in (0..self.steps.len()).rev().filter(|_| before <= MOST_STEPS_FOR_PAIRS) {
                (0..last).for_each(|first| self.remove(model, &|nth, _| nth == first || nth == last));
            }
            if self.steps.len() == before {
                return;
            }
        }
    }

    fn remove(&mut self, model: &M, skips: &dyn Fn(usize, &Step<M::Action>) -> bool) {
        if let Some(shorter) = self.replayed_without(model, skips) {
            *self = shorter;
        }
    }

    /// The steps in words. A failed recovery follows, until it is stuck or a state repeats.
    pub(crate) fn trail(&self, model: &M) -> Trail {
        let (mut state, mut steps) = (model.init_states().swap_remove(0), Vec::new());
        for Step { action, .. } in &self.steps {
            let next = model.next_state(&state, *action).expect("the model is deterministic");
            steps.push(model.describe(&state, action, &next));
            state = next;
        }
        if self.failure == Failure::Recovery {
            steps.push("from here on there are no more faults".to_owned());
            let (mut seen, mut loops) = (Vec::new(), false);
            recovers(model, state, &mut |before, action, after| {
                if !loops {
                    steps.push(model.describe(before, action, after));
                    seen.push(before.clone());
                    loops = seen.contains(after);
                }
            });
            steps.push(if loops { "and so on, forever" } else { "no recovery step is left" }.to_owned());
        }
        Trail { depth: self.steps.len() as u32, steps, choices: self.steps.iter().map(|step| step.choice).collect() }
    }
}
