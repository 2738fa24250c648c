//! Finds paths of a model: by a random walk, from a list of actions, or by a search for a step that a rule forbids.

use std::collections::{HashSet, VecDeque};
use std::fmt::Debug;
use std::hash::Hash;

use bellwether_core::Rules;
use bellwether_env::sim::Rng;
use bellwether_model::engine::Explore;
use bellwether_trace::Line;
use stateright::Model;

use super::{Mismatch, ModelPath};
use crate::scenarios::trace_file;

/// A model whose paths can be written as traces, and replayed in the core.
pub trait Protocol: Explore<State: Copy + Eq + Hash, Action: Copy + PartialEq + Debug> + Clone + Debug {
    /// The state after an action, or `None` if paths do not take the action.
    ///
    /// Unlike [`Model::next_state`], this may return the same state for a request that has no effect. The oracle and
    /// the core must also agree with the model on which requests are refused.
    fn after(&self, state: &Self::State, action: Self::Action) -> Option<Self::State>;

    /// The events of a path.
    fn trace(path: &Path<Self>) -> Vec<Line>;

    /// Implements [`ModelPath::replay`].
    fn replay(path: &Path<Self>, rules: Rules) -> Result<(), Mismatch>;
}

/// A step of a model, or a request that leaves the state unchanged.
#[derive(Clone, Copy, Debug)]
pub struct Step<State, Action> {
    /// The state before the step.
    pub before: State,
    /// The action.
    pub action: Action,
    /// The state after the step.
    pub after: State,
}

type StepOf<M> = Step<<M as Model>::State, <M as Model>::Action>;

/// A path from a model's initial state.
#[derive(Clone)]
pub struct Path<M: Protocol> {
    /// The model, with its bound and its rules.
    pub model: M,
    /// The steps, in order.
    pub steps: Vec<Step<M::State, M::Action>>,
}

/// How a step of a mutant compares with the full model.
pub(super) enum InFullModel<State> {
    /// The full model takes the step too, and then has this state.
    Allowed(State),
    /// The full model does something that is visibly different.
    Forbidden,
    /// The search does not follow the step.
    Skipped,
}

/// Draws a candidate at random, in proportion to its weight. If `accept` returns `None` for that candidate, draws again
/// from the remaining ones. Every random walk chooses its steps with this function.
pub(super) fn choose<C, T>(
    rng: &mut Rng,
    mut candidates: Vec<C>,
    weight: impl Fn(&C) -> usize,
    accept: impl Fn(C) -> Option<T>,
) -> Option<T> {
    loop {
        let mut ticket = rng.index(candidates.iter().map(&weight).sum());
        let nth = candidates.iter().position(|c| ticket.checked_sub(weight(c)).map(|rest| ticket = rest).is_none())?;
        if let Some(chosen) = accept(candidates.swap_remove(nth)) {
            return Some(chosen);
        }
    }
}

impl<M: Protocol> Path<M> {
    /// The path with these actions. `None` if the model does not allow one of them.
    pub fn of(model: M, actions: impl IntoIterator<Item = M::Action>) -> Option<Self> {
        let mut path = Path { model, steps: Vec::new() };
        for action in actions {
            let next = path.next_steps().into_iter().find(|step| step.action == action)?;
            path.steps.push(next);
        }
        Some(path)
    }

    /// The actions, in order.
    pub fn actions(&self) -> impl ExactSizeIterator<Item = M::Action> {
        self.steps.iter().map(|step| step.action)
    }

    /// A random walk, which takes the steps that `next` chooses until it returns `None`.
    pub(super) fn walk(model: M, seed: u64, mut next: impl FnMut(&Self, &mut Rng) -> Option<StepOf<M>>) -> Self {
        let (mut path, mut rng) = (Path { model, steps: Vec::new() }, Rng::new(seed));
        while let Some(step) = next(&path, &mut rng) {
            path.steps.push(step);
        }
        path
    }

    /// A random walk of at most `length` steps, of which each satisfies `is_eligible`.
    pub(super) fn weighted_walk(
        model: M,
        seed: u64,
        length: usize,
        is_eligible: impl Fn(&Self, &StepOf<M>) -> bool,
        weight: impl Fn(&StepOf<M>) -> usize,
    ) -> Self {
        Path::walk(model, seed, |path, rng| {
            let mut steps = if path.steps.len() < length { path.next_steps() } else { Vec::new() };
            steps.retain(|step| is_eligible(path, step));
            choose(rng, steps, &weight, Some)
        })
    }

    /// The paths of a mutant that end with their first forbidden step, shortest first.
    ///
    /// The search runs the full model beside the mutant, because a missing rule can change hidden state several steps
    /// before the change shows. `compare` gets the path so far, the state of the full model, and the mutant's next step.
    pub(super) fn search(
        mutant: M,
        compare: impl Fn(&Self, &M::State, &StepOf<M>) -> InFullModel<M::State>,
    ) -> impl Iterator<Item = Self> {
        let mut path = Path { model: mutant, steps: Vec::new() };
        let mut seen = HashSet::from([(path.end(), path.end())]);
        // The steps that were followed, each with the index of the step before it. The queue refers to them.
        let mut tree: Vec<(Option<usize>, StepOf<M>)> = Vec::new();
        let (mut queue, mut found) = (VecDeque::from([(None, path.end())]), VecDeque::new());
        std::iter::from_fn(move || {
            while found.is_empty() {
                let (last, full): (Option<usize>, _) = queue.pop_front()?;
                path.steps = std::iter::successors(last, |at| tree[*at].0).map(|at| tree[at].1).collect();
                path.steps.reverse();
                for step in path.next_steps() {
                    match compare(&path, &full, &step) {
                        InFullModel::Forbidden => {
                            let steps = [&path.steps[..], &[step]].concat();
                            found.push_back(Path { model: path.model.clone(), steps });
                        }
                        InFullModel::Allowed(next) if seen.insert((step.after, next)) => {
                            queue.push_back((Some(tree.len()), next));
                            tree.push((last, step));
                        }
                        _ => {}
                    }
                }
            }
            found.pop_front()
        })
    }

    /// The state at the end of the path.
    pub(super) fn end(&self) -> M::State {
        self.steps.last().map_or_else(|| self.model.init_states()[0], |step| step.after)
    }

    /// The actions that the model offers at the end of the path. Some may turn out to be impossible.
    pub(super) fn next_actions(&self) -> Vec<M::Action> {
        let mut actions = Vec::new();
        self.model.actions(&self.end(), &mut actions);
        actions
    }

    fn next_steps(&self) -> Vec<StepOf<M>> {
        let before = self.end();
        let step = |action| Some(Step { before, action, after: self.model.after(&before, action)? });
        self.next_actions().into_iter().filter_map(step).collect()
    }
}

impl<M: Protocol> ModelPath for Path<M> {
    fn trace(&self) -> Vec<u8> {
        trace_file(M::trace(self), "path", Vec::new())
    }

    fn replay(&self, rules: Rules) -> Result<(), Mismatch> {
        M::replay(self, rules)
    }

    fn describe(&self, last: usize) -> String {
        let line = |(Step { before, action, after }, nth): (&StepOf<M>, usize)| match before == after {
            true => format!("\n{nth}: {action:?} changes nothing"),
            false => format!("\n{nth}: {action:?}: {}", self.model.describe(before, action, after)),
        };
        format!("{:?}{}", self.model, String::from_iter(self.steps.iter().zip(0..=last).map(line)))
    }
}
