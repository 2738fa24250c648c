//! Turns the path to a node into steps that people can read.

use std::collections::HashSet;

use super::worker::fingerprint;
use super::{Explore, Options, Trail};

/// Replays a path from an initial state, so that the steps shown are real ones of the model.
pub(super) fn replay<M: Explore>(model: &M, (root, choices): (usize, Vec<usize>)) -> (Trail, M::State) {
    let mut state = model.init_states().into_iter().nth(root).expect("the model is deterministic");
    let mut steps = Vec::new();
    for nth in choices.iter().copied() {
        let enabled = |state: &M::State| {
            let mut actions = Vec::new();
            model.actions(state, &mut actions);
            actions.into_iter().nth(nth).expect("the model is deterministic")
        };
        let next = model.next_state(&state, enabled(&state)).expect("the action was possible");
        steps.push(model.describe(&state, &enabled(&state), &next));
        state = next;
    }
    (Trail { depth: steps.len() as u32, steps, choices }, state)
}

/// Continues the path to a state that does not recover, until a state repeats or recovery ends.
pub(super) fn with_recovery<M: Explore>(
    model: &M,
    options: &Options,
    (mut trail, mut state): (Trail, M::State),
) -> Trail {
    trail.steps.push("from here on there are no more faults".into());
    let (mut seen, mut identity) = (HashSet::new(), Vec::new());
    while seen.insert(fingerprint(model, options, &state, &mut identity)) {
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
