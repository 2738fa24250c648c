//! Paths of the model of share groups. [`replay()`] checks that the core's machines take the same steps.

mod choices;
mod coordinator;
mod replay;
mod traces;
mod view;

use bellwether_model::shares::state::State;
use bellwether_model::shares::{Action, Bound};

pub use choices::forbidden;
pub use replay::{Mismatch, replay};
#[cfg(feature = "mutants")]
pub use traces::bad_trace;
pub use traces::{any_bound, file_of};

/// A path from the initial state.
#[derive(Clone, Debug)]
pub struct Path {
    /// The model's bound.
    pub bound: Bound,
    /// Each action, with the state after it. If that is unchanged, the action is a request that must have no effect.
    pub moves: Vec<(Action, State)>,
}

impl Path {
    /// The actions.
    pub fn actions(&self) -> Vec<Action> {
        self.moves.iter().map(|(action, _)| *action).collect()
    }
}
