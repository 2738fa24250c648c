//! Chooses paths: at random, or up to a step that a rule forbids.

use bellwether_core::Rules;
use bellwether_env::sim::Rng;
use bellwether_model::quorum::log::RECORDS;
use bellwether_model::quorum::scopes::BASE;
use bellwether_model::quorum::state::LAST_EPOCH;
use bellwether_model::quorum::{Action, Bound, Delivery, Quorum, State};
use stateright::Model;

use super::{DetailedStep, Path, Replay};
use crate::model_based::ModelPath;
use crate::model_based::walker::{self, choose};

type Step = walker::Step<State, Action>;

/// The number of steps after which a random path ends with one of the model's lasting faults.
const LENGTH: usize = 70;

/// A bound that is far too large for a complete search. It has many elections, so that the core's timeouts never run
/// out of them.
pub const WIDE: Bound = Bound {
    elections: 99,
    records: 3,
    snapshots: 3,
    resigns: 2,
    crashes: 3,
    lost: 4,
    late: 6,
    stops: 1,
    cuts: 1,
    ..BASE
};

/// No bound has static voters that lose their disks: the oracle rejects the harm that they do.
const BOUNDS: [Bound; 8] = [
    WIDE,
    Bound { static_voters: true, observers: 1, ..WIDE },
    Bound { wipe: true, changes: 3, ..WIDE },
    Bound { voters: 1, observers: 2, changes: 4, ..WIDE },
    Bound { voters: 2, observers: 1, changes: 3, wipe: true, ..WIDE },
    Bound { voters: 5, ..WIDE },
    Bound { voters: 4, observers: 1, changes: 2, crashes: 0, ..WIDE },
    Bound { crashes: 0, records: 6, ..WIDE },
];

/// The bound for a seed.
pub fn bound(seed: u64) -> Bound {
    BOUNDS[seed as usize % BOUNDS.len()]
}

/// A random path that is replayable. The core takes each step with the model, and an error describes a mismatch.
pub fn random(model: Quorum, seed: u64) -> Result<Path, String> {
    steered(model, Rules::all(), seed, |_| false)
}

/// A random path that may also make choices that the core does not have.
pub fn unrestricted(model: Quorum, seed: u64) -> Path {
    Path::walk(model, seed, |path, rng| next_step(path, rng, |_| true).map(|step| step.plain()))
}

/// A random path of a mutant that a core with the same `rules` follows, and that ends with the first step that the full
/// model does not have. `None` if this seed leads to no such path.
pub fn to_forbidden_step(mutant: Quorum, rules: Rules, seed: u64) -> Option<Path> {
    let full = Quorum::new(mutant.bound);
    let is_forbidden = |step: &Step| full.next_state(&step.before, step.action) != Some(step.after);
    let path = steered(mutant, rules, seed, is_forbidden).ok()?;
    path.steps.last().is_some_and(is_forbidden).then_some(path)
}

/// A random walk in step with a core that has these rules. It ends early after a step that satisfies `is_last`.
fn steered(model: Quorum, rules: Rules, seed: u64, is_last: impl Fn(&Step) -> bool) -> Result<Path, String> {
    let (mut core, mut result) = (Replay::new(model.bound, rules), Ok(()));
    let path = Path::walk(model, seed, |path, rng| {
        if result.is_err() || path.steps.last().is_some_and(&is_last) {
            return None;
        }
        let step = match core.ahead() {
            Some(action) => {
                let offered = path.next_actions().into_iter().find(|offered| *offered == action);
                let step = offered.and_then(|action| DetailedStep::new(&path.model, &path.end(), action));
                if step.is_none() {
                    result = Err(format!("the core takes {action:?}, which the model cannot"));
                }
                step
            }
            None => next_step(path, rng, |step| core.has_choice(step)),
        }?;
        result = core.take(&step);
        Some(step.plain())
    });
    result.map_err(|difference| format!("{difference}, after {}", path.describe(usize::MAX)))?;
    Ok(path)
}

/// A random next step that satisfies `is_eligible`. `None` if the path is over.
fn next_step(path: &Path, rng: &mut Rng, is_eligible: impl Fn(&DetailedStep) -> bool) -> Option<DetailedStep> {
    let is_end = |action: &Action| matches!(action, Action::Stop { .. } | Action::Cut { .. } | Action::Wait);
    if path.steps.last().is_some_and(|step| is_end(&step.action)) {
        return None;
    }
    let state = path.end();
    // The model needs room for the steps that the core takes by itself.
    let is_full = state.nodes.iter().any(|n| n.log.len() + 2 > RECORDS || n.standing.epoch + 3 > LAST_EPOCH);
    let mut actions = path.next_actions();
    actions.retain(|action| is_end(action) == (is_full || path.steps.len() >= LENGTH));
    choose(rng, actions, weight, |action| DetailedStep::new(&path.model, &state, action).filter(&is_eligible))
}

/// The relative frequency of an action. Progress is more frequent than faults.
fn weight(action: &Action) -> usize {
    match action {
        Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, withheld: 0 }
            if call.delivery == Delivery::Answered =>
        {
            40
        }
        Action::Flush { .. } | Action::Activate { .. } => 40,
        Action::Decide { .. } | Action::Retire { .. } | Action::Wait => 12,
        Action::Prospect { .. } | Action::Arrive { .. } | Action::Snapshot { .. } => 5,
        Action::Crash { lost: 0, .. } | Action::Wipe { .. } | Action::Cut { .. } => 1,
        _ => 3,
    }
}
