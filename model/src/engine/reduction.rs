//! Smaller searches that find whatever the full one would.
//!
//! They may find too much, so they only ever show that something cannot happen, or cannot happen sooner. A path counts once
//! the model itself has taken it. If it cannot, the full search decides.

use super::graph::Graph;
use super::search::run;
use super::{Cut, Explore, Options, Outcome, Progress};

/// How a reduced search moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Pace {
    /// By several steps at once. That has the fewest states, and tells what there is to find.
    Leaps,
    /// By single steps, so nothing is further away than in the model. The choices begin with the model's actions.
    Steps,
}

/// Fewer steps and states, which stand for all those of a model.
pub trait Reduction<State, Action>: Sync {
    /// The actions to try.
    fn choices(&self, pace: Pace, state: &State, out: &mut Vec<Action>);

    /// Like [`Explore::step_into`], for one of them. A leap can also begin with a step of recovery. It counts its other
    /// steps by kind in `taken`, unless that is empty.
    fn move_into(&self, pace: Pace, state: &State, action: Action, next: &mut State, taken: &mut [u64]) -> bool;

    /// Writes bytes that only states with the same future share.
    fn identify(&self, state: &State, out: &mut Vec<u8>);
}

/// None if the full search has to decide.
pub(super) fn explore<M: Explore + Sync>(
    model: &M,
    options: &Options,
    progress: Option<Progress<'_>>,
) -> Option<Outcome> {
    let reduction = model.reduction().filter(|_| options.reduction && options.symmetry)?;
    let graph = |pace| Graph { model, reduction: Some((reduction, pace)), symmetry: true, defers_recovery: false };
    let (all, ends) = run(&graph(Pace::Leaps), options, None, progress);
    let found: u64 = ends.found.iter().enumerate().map(|(nth, path)| u64::from(path.is_some()) << nth).sum();
    let has_stopped = found & options.stop_at != 0;
    // Only the full search can tell which state is the first that does not recover.
    if ends.unhealed.is_some() || ends.deadlock.is_some() || has_stopped && options.convergence {
        return None;
    }
    if found == 0 {
        return Some(all);
    }
    let options = &Options { convergence: false, ..*options };
    let (paths, ends) = run(&graph(Pace::Steps), options, (!has_stopped).then_some(found), progress);
    let discoveries = ends.discoveries(model)?;
    let peak_bytes = all.peak_bytes.max(paths.peak_bytes);
    let cut = all.cut.or(paths.cut.filter(|cut| *cut != Cut::Found));
    Some(if has_stopped {
        Outcome { discoveries, peak_bytes, ..paths }
    } else {
        Outcome { cut, discoveries, peak_bytes, ..all }
    })
}
