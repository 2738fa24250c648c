//! Model-based tests of share groups.
//!
//! `replay` takes each step in the core's state machines, and `view` compares their state with the model's. Unlike in
//! the other protocols, the trace of a path is not derived from the model: it holds the events of that replay.

mod choices;
mod coordinator;
mod replay;
mod trace;
mod view;

use bellwether_core::Rules;
use bellwether_model::shares::state::{Role, State};
use bellwether_model::shares::{Action, Shares};
use bellwether_trace::Line;
use stateright::Model;

use super::Mismatch;
use super::walker::{self, Protocol};
pub use choices::{bound, forbidden, random};
#[cfg(any(debug_assertions, feature = "mutants"))]
pub use trace::bad_trace;
pub use trace::core_trace;

/// A path of the model of share groups.
pub type Path = walker::Path<Shares>;
type Step = walker::Step<State, Action>;

impl Protocol for Shares {
    // deviation[trace.share-paths]
    fn after(&self, state: &State, action: Action) -> Option<State> {
        let is_loaded = |broker: u8| state.broker(broker).role == Role::Loaded;
        let wants_state = |broker: u8| state.broker(broker).role == Role::Unloaded && state.serves(broker);
        let is_committed = state.coordinator.is_committed();
        let may_do_nothing = match action {
            // The core reads the stored state here, which waits for the commit.
            Action::Open { broker, .. } if is_loaded(broker) && !is_committed => return None,
            Action::Open { broker, .. } if is_loaded(broker) => {
                // The core learns here that it is fenced, while the model's former leader may go on.
                if state.broker(broker).leader_epoch < state.stored.leader_epoch {
                    return None;
                }
                false
            }
            Action::Fetch { member, .. } => state.member(member).session.is_some_and(is_loaded) && !state.waits(member),
            Action::Load { broker } => wants_state(broker) && is_committed,
            Action::LoadFromDeposed { broker } => wants_state(broker),
            Action::Skip { broker } => is_loaded(broker) && state.serves(broker),
            _ => false,
        };
        self.next_state(state, action).or(may_do_nothing.then_some(*state))
    }

    fn trace(path: &Path) -> Vec<Line> {
        core_trace(path, Rules::all())
    }

    fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
        replay::replay(path, rules).1
    }
}
