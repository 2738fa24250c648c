//! Model-based tests of consumer groups.
//!
//! `script` derives from the model's states what reaches the coordinator in each step, and what leaves it. `trace` puts
//! that script on a replicated log. `replay` gives the script's inputs to the core, and expects the script's outputs.

pub mod choices;
mod exchange;
mod membership;
mod messages;
mod names;
mod replay;
mod script;
mod trace;

use bellwether_core::Rules;
use bellwether_model::groups::step::request;
use bellwether_model::groups::{Action, Groups, State};
use bellwether_trace::{ErrorCode, Line};
use stateright::Model;

use super::Mismatch;
use super::walker::{self, Protocol};
pub(super) use choices::is_replayable;
pub(super) use membership::Membership;
use script::script;

/// A path of the model of groups.
pub type Path = walker::Path<Groups>;
pub(super) type Step = walker::Step<State, Action>;

impl Protocol for Groups {
    fn after(&self, state: &State, action: Action) -> Option<State> {
        let gets_response = || match (action, request(state, &action, &self.config)) {
            (Action::Heartbeat { .. }, Some(_)) if !self.config.consumer => true,
            (Action::Heartbeat { .. } | Action::Commit { .. }, Some((_, error))) => error != ErrorCode::None,
            _ => false,
        };
        self.next_state(state, action).or_else(|| gets_response().then_some(*state))
    }

    fn trace(path: &Path) -> Vec<Line> {
        trace::lines(path)
    }

    fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
        replay::replay(&script(path), &path.model.config, rules)
    }
}
