//! For tests: visits the states and actions along pseudo-random paths through a model.

use stateright::Model;

use crate::label::Label;

const PATHS: u64 = 40;
const STEPS: u64 = 60;

/// Visits each action that the model lists in each state on the paths, including actions that turn out to be
/// impossible. The paths are the same in every run.
pub(crate) fn each_action<M: Model>(model: &M, mut visit: impl FnMut(&M::State, M::Action)) {
    let mut actions = Vec::new();
    for path in 0..PATHS {
        let mut state = model.init_states().remove(0);
        for step in 0..STEPS {
            model.actions(&state, &mut actions);
            actions.drain(..).for_each(|action| visit(&state, action));
            let mut successors = model.next_states(&state);
            successors.retain(|next| model.within_boundary(next));
            let Some(nth) = (Label::EMPTY.with(path, step).0 as usize).checked_rem(successors.len()) else { break };
            state = successors.swap_remove(nth);
        }
    }
}
