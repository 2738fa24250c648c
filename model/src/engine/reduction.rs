//! Explores a model's reduction: a smaller graph that finds whatever the full search would find.
//!
//! A reduction may allow more than its model does. So it can show that something cannot happen, or cannot happen in
//! fewer steps, but a path in it is not yet a counterexample. The engine therefore works in three stages:
//!
//! 1. A search with [`Pace::Leaps`] visits the whole reduced graph, and checks convergence from its states. It tells
//!    which properties have a counterexample or a witness. If none has, the engine is done.
//! 2. A search with [`Pace::Steps`] takes single steps, and stops when it has a path for each of those properties.
//! 3. The model itself replays each path, and must agree about the property at its end. The path is then real. It is
//!    also shortest, because no state is deeper in the second search than in the model.
//!
//! The full search runs instead if a replay fails, or if the first search finds a deadlock or a state that does not
//! recover. It also runs if the first search stopped at a violation while convergence was being checked.
//!
//! The number of states in the outcome is that of a reduced search, so it is smaller than the model's. Both reduced
//! searches store 64-bit fingerprints, as the full search does, but compute them from [`Reduction::identify`].

use super::graph::Graph;
use super::search::run;
use super::{Cut, Explore, Options, Outcome, Progress};

/// Which of the two reduced searches is running.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// The first search, which takes several steps in one move. It has the fewest states, and determines which
    /// properties have a counterexample or a witness.
    Leaps,
    /// The second search, which takes single steps, so that no state is deeper than in the model. Its list of actions
    /// begins with the model's own list, so that the model can replay a path by index.
    Steps,
}

/// A smaller graph of states and steps that covers all behaviours of a model.
pub trait Reduction<State, Action>: Sync {
    /// The actions to try.
    fn choices(&self, pace: Pace, state: &State, out: &mut Vec<Action>);

    /// Like [`Explore::step_into`], for an action from [`Reduction::choices`]. With [`Pace::Leaps`] the action may also
    /// be a step of recovery, and further steps follow in the same move. The further steps are counted by kind in
    /// `taken`, unless `taken` is empty.
    fn move_into(&self, pace: Pace, state: &State, action: Action, next: &mut State, taken: &mut [u64]) -> bool;

    /// Writes the bytes from which the state's fingerprint is computed. Two states may have the same bytes only if they
    /// have the same future, given the same [`Reduction::spent`].
    fn identify(&self, state: &State, out: &mut Vec<u8>);

    /// One bit for each use of the budgets that [`Reduction::identify`] leaves out. Of two states with the same bytes,
    /// the one with a subset of the bits *subsumes* the other. It must be able to do all that the other can, in as few
    /// steps, and must recover in the same way. The search skips a state that a visited one subsumes.
    fn spent(&self, _state: &State) -> u32 {
        0
    }

    /// The most bits that [`Reduction::spent`] can have. Each can double the chance of a collision.
    fn most_spent(&self) -> u32 {
        0
    }

    /// Whether the two paces differ. If not, the first search already has the paths, and no second one runs.
    fn has_leaps(&self) -> bool {
        true
    }
}

/// Explores the model's reduction. If there is no reduction, or its result cannot be used, the error has the options
/// with which the full search must run.
pub(super) fn explore<M: Explore + Sync>(
    model: &M,
    options: &Options,
    progress: Option<Progress<'_>>,
) -> Result<Outcome, Options> {
    let reduction = model.reduction().filter(|_| options.reduction && options.symmetry).ok_or(*options)?;
    let confirming = Options { max_states: options.max_states_to_confirm.unwrap_or(options.max_states), ..*options };
    let graph = |pace| Graph { model, reduction: Some((reduction, pace)), symmetry: true, defers_recovery: false };
    let (all, ends) = run(&graph(Pace::Leaps), options, None, progress);
    let found: u64 = ends.found.iter().enumerate().map(|(nth, path)| u64::from(path.is_some()) << nth).sum();
    let has_stopped = found & options.stop_at != 0;
    // Only the full search can tell which state is the first that does not recover.
    if ends.unhealed.is_some() || ends.deadlock.is_some() {
        return Err(confirming);
    }
    if found == 0 {
        return Ok(all);
    }
    if !reduction.has_leaps() {
        return Ok(Outcome { discoveries: ends.discoveries(model).ok_or(confirming)?, ..all });
    }
    let for_paths = Options { convergence: false, ..confirming };
    let (paths, ends) = run(&graph(Pace::Steps), &for_paths, (!has_stopped).then_some(found), progress);
    // The model lacks what stopped the first search. So neither search has checked that every state recovers.
    if has_stopped && paths.complete() && options.convergence {
        return Err(confirming);
    }
    let discoveries = ends.discoveries(model).ok_or(confirming)?;
    let peak_bytes = all.peak_bytes.max(paths.peak_bytes);
    let cut = all.cut.or(paths.cut.filter(|cut| *cut != Cut::Found));
    Ok(if has_stopped {
        Outcome { discoveries, peak_bytes, ..paths }
    } else {
        Outcome { cut, discoveries, peak_bytes, ..all }
    })
}
