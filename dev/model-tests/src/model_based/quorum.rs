//! Model-based tests of the controller quorum.
//!
//! The core takes some steps by itself, on its timers. So a replayable path cannot be chosen in advance: the core runs
//! beside the random walk, and `steering` asks it which steps it can take next.

mod choices;
mod names;
mod replay;
mod steering;
mod step;
mod trace;

use bellwether_core::Rules;
use bellwether_model::quorum::{Action, Quorum, State};
use bellwether_trace::Line;

use super::Mismatch;
use super::walker::{self, Protocol};
pub use choices::{WIDE, bound, random, to_forbidden_step, unrestricted};
use replay::Replay;
use step::DetailedStep;

/// A path of the model of the quorum.
pub type Path = walker::Path<Quorum>;

impl Protocol for Quorum {
    fn after(&self, state: &State, action: Action) -> Option<State> {
        DetailedStep::new(self, state, action).map(|step| step.after)
    }

    fn trace(path: &Path) -> Vec<Line> {
        trace::lines(path.model.bound, detailed_steps(path))
    }

    fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
        let mut core = Replay::new(path.model.bound, rules);
        let mut steps = detailed_steps(path).enumerate();
        steps.try_for_each(|(nth, step)| core.take(&step).map_err(|difference| Mismatch { step: nth, difference }))
    }
}

fn detailed_steps(path: &Path) -> impl Iterator<Item = DetailedStep> {
    path.steps.iter().map(|step| DetailedStep::new(&path.model, &step.before, step.action).expect("a step of the path"))
}
