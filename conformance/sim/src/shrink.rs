//! Shrinks a failing simulation: leaves out parts for as long as it still fails in the same way.
//!
//! Leaving out a part also changes the timing of everything after it, so a failure often disappears although the part
//! had nothing to do with it. [`shrink`] therefore tries the smaller simulation again with other timings.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::run::RunResult;
use crate::simulation::Simulation;

/// The work after which the search ends, in polls of simulated tasks. Unlike time, it is the same on each machine.
const BUDGET: u64 = 8_000_000;
/// The fixed cost of a simulation, in polls.
const START: u64 = 2_000;
/// The cost of a trace event, in polls. It applies if a simulation has few polls per event, or has panicked and reports
/// no polls.
const EVENT: u64 = 8;
/// Once a simulation has at most this many faults, the search may stop trying other timings.
const FEW: usize = 2;
/// The number of attempts for each chunk size in the first round. Each further round has twice as many.
const FIRST_TRIES: usize = 4;

/// The smallest simulation found that fails in the same way, and its outcome. It may have another seed, which then
/// determines only the timing. The result does not depend on `threads`. Once `stop` is true, this returns the smallest
/// simulation so far.
pub fn shrink(
    simulation: &Simulation,
    outcome: RunResult,
    run_one: impl Fn(&Simulation) -> RunResult + Sync,
    threads: usize,
    stop: &AtomicBool,
) -> (Simulation, RunResult) {
    let Some(kind) = kind(&outcome) else { return (simulation.clone(), outcome) };
    let mut search = Search {
        run_one,
        threads: threads.max(1),
        stop,
        kind,
        simulation: simulation.clone(),
        outcome,
        spent: 0,
        tries: 0,
    };
    let mut tries = FIRST_TRIES;
    while !search.is_over() {
        let before = search.simulation.parts().len();
        search.shorten();
        // Clients come first: without them, every later try is cheaper.
        search.leave_out(Simulation::client_parts, tries);
        search.leave_out(Simulation::fault_parts, tries);
        let smallest = &search.simulation;
        let is_small = smallest.fault_parts().len() <= FEW && smallest.client_parts().len() <= tries;
        if smallest.parts().len() == before && is_small {
            break;
        }
        tries *= 2;
    }
    search.shorten();
    (search.simulation, search.outcome)
}

/// Identifies a failure. Two violations of the same rule or invariant are the same failure, even at different events.
fn kind(outcome: &RunResult) -> Option<String> {
    outcome.verdict.rejected_at.as_ref().and_then(|at| at.id.clone()).or_else(|| outcome.kind())
}

struct Search<'a, F> {
    run_one: F,
    /// The number of simulations that are run at once.
    threads: usize,
    stop: &'a AtomicBool,
    kind: String,
    simulation: Simulation,
    outcome: RunResult,
    spent: u64,
    /// The number of candidates so far. It is also the seed for a new timing.
    tries: u64,
}

impl<F: Fn(&Simulation) -> RunResult + Sync> Search<'_, F> {
    fn is_over(&self) -> bool {
        self.spent >= BUDGET || self.stop.load(Ordering::Relaxed)
    }

    /// Runs each simulation on a thread of its own.
    fn run_many(&self, simulations: &[Simulation]) -> Vec<RunResult> {
        std::thread::scope(|scope| {
            let start = |simulation| scope.spawn(move || (self.run_one)(simulation));
            let running: Vec<_> = simulations.iter().map(start).collect();
            running.into_iter().map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
        })
    }

    /// Adopts the first candidate that fails in the same way, and returns its label. Later candidates that ran in
    /// parallel are ignored and cost nothing, so the result is the same for any number of threads.
    fn take_first<T>(&mut self, mut candidates: impl Iterator<Item = (T, Simulation)>) -> Option<T> {
        loop {
            let (labels, simulations): (Vec<T>, Vec<Simulation>) = candidates.by_ref().take(self.threads).unzip();
            if simulations.is_empty() {
                return None;
            }
            let outcomes = self.run_many(&simulations);
            for ((label, simulation), outcome) in labels.into_iter().zip(simulations).zip(outcomes) {
                self.tries += 1;
                self.spent += START + outcome.counts.polls.max(EVENT * outcome.trace.lines.len() as u64);
                if kind(&outcome).as_ref() == Some(&self.kind) {
                    (self.simulation, self.outcome) = (simulation, outcome);
                    return Some(label);
                }
                if self.is_over() {
                    return None;
                }
            }
        }
    }

    /// Tries to leave out all of these parts, then halves of them, then quarters, and finally single parts.
    ///
    /// Each chunk size gets about `tries` attempts. They are divided among the chunks, and each attempt at a chunk has
    /// another timing. A size with more chunks than `tries` is left to a later round, because removing a small chunk
    /// hides a rare race almost as often as removing a large chunk.
    fn leave_out(&mut self, parts: fn(&Simulation) -> Vec<usize>, tries: usize) {
        let mut size = parts(&self.simulation).len();
        while size > 0 && !self.is_over() {
            let cuts = parts(&self.simulation).len().div_ceil(size).max(1);
            let timings = tries / cuts;
            let mut from = 0;
            while let Some(at) = self.leave_out_some(&parts(&self.simulation), from, size, timings) {
                from = at;
                self.cut_at_rejection();
            }
            size = if size == 1 { 0 } else { size.div_ceil(2).min(parts(&self.simulation).len()) };
        }
    }

    /// Looks for a chunk of `size` parts, at index `from` or later, without which the simulation still fails. Each
    /// chunk is tried with `timings` different timings. Leaves out the first such chunk, and returns its index.
    fn leave_out_some(&mut self, parts: &[usize], from: usize, size: usize, timings: usize) -> Option<usize> {
        if self.is_over() {
            return None;
        }
        let whole = self.simulation.clone();
        let tries = parts.get(from..)?.chunks(size).enumerate().flat_map(|run| (0..timings).map(move |nth| (run, nth)));
        let candidates = tries.zip(self.tries..).map(|(((run, dropped), nth), new_seed)| {
            let mut smaller = whole.only(&Vec::from_iter(whole.parts().into_iter().filter(|p| !dropped.contains(p))));
            if nth > 0 {
                smaller.seed = new_seed;
            }
            (from + run * size, smaller)
        });
        self.take_first(candidates)
    }

    fn end_at(&mut self, ms: u64) {
        self.take_first(std::iter::once(((), self.simulation.clone().until(ms))));
    }

    /// Ends the simulation at its rejected event, since nothing later can have caused the rejection. Returns false if
    /// no event was rejected.
    fn cut_at_rejection(&mut self) -> bool {
        let (lines, rejected) = (&self.outcome.trace.lines, self.outcome.verdict.rejected_at.as_ref());
        let line = rejected.and_then(|at| lines.get(usize::try_from(at.line).ok()?.checked_sub(2)?));
        let Some(ms) = line.zip(lines.first()).map(|(line, first)| line.l.saturating_sub(first.l) / 1_000 + 1) else {
            return false;
        };
        if ms < self.simulation.lasts_ms {
            self.end_at(ms);
        }
        true
    }

    /// Ends the simulation as early as possible.
    fn shorten(&mut self) {
        let mut step = if self.cut_at_rejection() { 0 } else { self.simulation.lasts_ms / 2 };
        while step >= 250 && !self.stop.load(Ordering::Relaxed) {
            self.end_at(self.simulation.lasts_ms.saturating_sub(step).max(1));
            step /= 2;
        }
    }
}
