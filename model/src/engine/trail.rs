//! Turns the path to a node into steps that people can read.

use std::collections::HashSet;

use stateright::{Expectation, Property};

use super::graph::Graph;
use super::{Explore, Trail};

/// The index of an initial state, and the index of each action from there.
type Path = (usize, Vec<usize>);

/// The paths to what a search has found.
pub(super) struct Ends {
    /// For each property, the path to its counterexample or witness.
    pub(super) found: Vec<Option<Path>>,
    pub(super) deadlock: Option<Path>,
    pub(super) unhealed: Option<Path>,
}

impl Ends {
    /// Replays the paths of a reduced search in the model. None unless every path violates or witnesses its property
    /// there too.
    pub(super) fn discoveries<M: Explore>(&self, model: &M) -> Option<Vec<Option<Trail>>> {
        let confirm = |(path, property): (&Option<Path>, Property<M>)| {
            let Some(path) = path else { return Some(None) };
            let (trail, end) = replay(model, path)?;
            ((property.condition)(model, &end) != (property.expectation == Expectation::Always)).then_some(Some(trail))
        };
        self.found.iter().zip(model.properties()).map(confirm).collect()
    }
}

/// Replays a path in the model, and describes its steps. None if the model has no such path.
pub(super) fn replay<M: Explore>(model: &M, (root, choices): &Path) -> Option<(Trail, M::State)> {
    let mut state = model.init_states().into_iter().nth(*root)?;
    let mut steps = Vec::new();
    for nth in choices.iter().copied() {
        let enabled = |state: &M::State| {
            let mut actions = Vec::new();
            model.actions(state, &mut actions);
            actions.into_iter().nth(nth)
        };
        let next = model.next_state(&state, enabled(&state)?)?;
        steps.push(model.describe(&state, &enabled(&state)?, &next));
        state = next;
    }
    Some((Trail { depth: steps.len() as u32, steps, choices: choices.clone() }, state))
}

/// Continues the path to a state that does not recover, until a state repeats or recovery ends.
pub(super) fn with_recovery<M: Explore>(graph: &Graph<'_, M>, (mut trail, mut state): (Trail, M::State)) -> Trail {
    trail.steps.push("from here on there are no more faults".into());
    let (model, mut seen, mut identity) = (graph.model, HashSet::new(), Vec::new());
    while seen.insert(graph.fingerprint(&state, &mut identity)) {
        let Some(action) = model.heal(&state) else {
            trail.steps.push("no recovery step is left".into());
            return trail;
        };
        let Some(next) = model.heal(&state).and_then(|a| model.next_state(&state, a)) else {
            return trail;
        };
        trail.steps.push(model.describe(&state, &action, &next));
        state = next;
    }
    trail.steps.push("and so on, forever".into());
    trail
}
