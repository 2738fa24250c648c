//! Shrinks a failing simulation: leaves out parts for as long as it still fails in the same way.
//!
//! Leaving out a part also changes the timing of everything after it, so a failure often disappears although the part
//! had nothing to do with it. [`shrink_freely`] therefore tries the smaller simulation again with other timings.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::run::RunResult;
use crate::scenario::Scenario;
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

/// The smallest simulation found that fails in the same way, and its outcome.
pub fn shrink(
    simulation: &Simulation,
    outcome: RunResult,
    run_one: impl Fn(&Simulation) -> RunResult,
) -> (Simulation, RunResult) {
    let (smallest, outcome) = shrink_scenario(&simulation.clone().into(), outcome, |scenario| run_one(&scenario.day));
    (smallest.day, outcome)
}

/// Like [`shrink`], for a whole [`Scenario`].
pub fn shrink_scenario(
    scenario: &Scenario,
    outcome: RunResult,
    run_one: impl Fn(&Scenario) -> RunResult,
) -> (Scenario, RunResult) {
    search(
        scenario,
        outcome,
        |simulations| simulations.iter().map(&run_one).collect(),
        1,
        false,
        &AtomicBool::new(false),
    )
}

/// Like [`shrink_scenario`], but the result may have another seed, which then determines only the timing. The result
/// does not depend on `threads`. Once `stop` is true, this returns the smallest scenario so far.
pub fn shrink_freely(
    scenario: &Scenario,
    outcome: RunResult,
    run_one: impl Fn(&Scenario) -> RunResult + Sync,
    threads: usize,
    stop: &AtomicBool,
) -> (Scenario, RunResult) {
    let side_by_side = |simulations: &[Scenario]| {
        std::thread::scope(|scope| {
            let running: Vec<_> = simulations.iter().map(|simulation| scope.spawn(|| run_one(simulation))).collect();
            running.into_iter().map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
        })
    };
    search(scenario, outcome, side_by_side, threads.max(1), true, stop)
}

struct Search<'a, F> {
    run_many: F,
    /// The number of simulations that are run at once.
    threads: usize,
    stop: &'a AtomicBool,
    kind: String,
    scenario: Scenario,
    outcome: RunResult,
    spent: u64,
    /// The number of candidates so far. It is also the seed for a new timing.
    tries: u64,
}

fn search(
    scenario: &Scenario,
    outcome: RunResult,
    run_many: impl Fn(&[Scenario]) -> Vec<RunResult>,
    threads: usize,
    may_reseed: bool,
    stop: &AtomicBool,
) -> (Scenario, RunResult) {
    let Some(kind) = kind(&outcome) else { return (scenario.clone(), outcome) };
    let mut search = Search { run_many, threads, stop, kind, scenario: scenario.clone(), outcome, spent: 0, tries: 0 };
    let mut tries = may_reseed.then_some(FIRST_TRIES);
    while !search.is_over() {
        let before = search.scenario.parts().len();
        search.shorten();
        // Clients come first: without them, every later try is cheaper.
        search.leave_out(clients, tries);
        search.leave_out(faults, tries);
        let is_small = |tries| faults(&search.scenario).len() <= FEW && clients(&search.scenario).len() <= tries;
        if search.scenario.parts().len() == before && tries.is_none_or(is_small) {
            break;
        }
        tries = tries.map(|tries| 2 * tries);
    }
    search.shorten();
    (search.scenario, search.outcome)
}

/// Identifies a failure. Two violations of the same rule or invariant are the same failure, even at different events.
fn kind(outcome: &RunResult) -> Option<String> {
    outcome.verdict.rejected_at.as_ref().and_then(|at| at.id.clone()).or_else(|| outcome.kind())
}

fn clients(scenario: &Scenario) -> Vec<usize> {
    let added = scenario.transactional.iter().map(|(n, _)| *n).chain(scenario.queue.iter().map(|(n, _)| *n));
    scenario.day.clients.iter().map(|(n, _)| *n).chain(added).collect()
}

/// Faults and commands, in the order of their times.
fn faults(scenario: &Scenario) -> Vec<usize> {
    let of_simulation = scenario.day.acts.iter().map(|(n, act)| (act.at_ms, *n));
    let mut all: Vec<_> = of_simulation.chain(scenario.quorum.acts.iter().map(|(n, act)| (act.at_ms, *n))).collect();
    all.extend(scenario.isolations.iter().map(|(n, isolation)| (isolation.at_ms, *n)));
    all.sort_unstable();
    all.into_iter().map(|(_, n)| n).collect()
}

impl<F: Fn(&[Scenario]) -> Vec<RunResult>> Search<'_, F> {
    fn is_over(&self) -> bool {
        self.spent >= BUDGET || self.stop.load(Ordering::Relaxed)
    }

    /// Adopts the first candidate that fails in the same way, and returns its label. Later candidates that ran in
    /// parallel are ignored and cost nothing, so the result is the same for any number of threads.
    fn take_first<T>(&mut self, mut candidates: impl Iterator<Item = (T, Scenario)>) -> Option<T> {
        loop {
            let (labels, scenarios): (Vec<T>, Vec<Scenario>) = candidates.by_ref().take(self.threads).unzip();
            if scenarios.is_empty() {
                return None;
            }
            let outcomes = (self.run_many)(&scenarios);
            for ((label, scenario), outcome) in labels.into_iter().zip(scenarios).zip(outcomes) {
                self.tries += 1;
                self.spent += START + outcome.counts.polls.max(EVENT * outcome.trace.lines.len() as u64);
                if kind(&outcome).as_ref() == Some(&self.kind) {
                    (self.scenario, self.outcome) = (scenario, outcome);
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
    /// With `tries`, each chunk size gets about that many attempts. They are divided among the chunks, and each attempt
    /// at a chunk has another timing. A size with more chunks than `tries` is left to a later round, because removing a
    /// small chunk hides a rare race almost as often as removing a large chunk.
    fn leave_out(&mut self, parts: fn(&Scenario) -> Vec<usize>, tries: Option<usize>) {
        let mut size = parts(&self.scenario).len();
        while size > 0 && !self.is_over() {
            let cuts = parts(&self.scenario).len().div_ceil(size).max(1);
            let timings = tries.map_or(1, |tries| tries / cuts);
            let mut from = 0;
            while let Some(at) = self.leave_out_some(&parts(&self.scenario), from, size, timings) {
                from = at;
                self.cut_at_rejection();
            }
            size = if size == 1 { 0 } else { size.div_ceil(2).min(parts(&self.scenario).len()) };
        }
    }

    /// Looks for a chunk of `size` parts, at index `from` or later, without which the simulation still fails. Each
    /// chunk is tried with `timings` different timings. Leaves out the first such chunk, and returns its index.
    fn leave_out_some(&mut self, parts: &[usize], from: usize, size: usize, timings: usize) -> Option<usize> {
        if self.is_over() {
            return None;
        }
        let whole = self.scenario.clone();
        let tries = parts.get(from..)?.chunks(size).enumerate().flat_map(|run| (0..timings).map(move |nth| (run, nth)));
        let candidates = tries.zip(self.tries..).map(|(((run, dropped), nth), new_seed)| {
            let mut smaller = whole.only(&Vec::from_iter(whole.parts().into_iter().filter(|p| !dropped.contains(p))));
            if nth > 0 {
                smaller.day.seed = new_seed;
            }
            (from + run * size, smaller)
        });
        self.take_first(candidates)
    }

    fn end_at(&mut self, ms: u64) {
        self.take_first(std::iter::once(((), self.scenario.clone().until(ms))));
    }

    /// Ends the simulation at its rejected event, since nothing later can have caused the rejection. Returns false if
    /// no event was rejected.
    fn cut_at_rejection(&mut self) -> bool {
        let (lines, rejected) = (&self.outcome.trace.lines, self.outcome.verdict.rejected_at.as_ref());
        let line = rejected.and_then(|at| lines.get(usize::try_from(at.line).ok()?.checked_sub(2)?));
        let Some(ms) = line.zip(lines.first()).map(|(line, first)| line.l.saturating_sub(first.l) / 1_000 + 1) else {
            return false;
        };
        if ms < self.scenario.day.lasts_ms {
            self.end_at(ms);
        }
        true
    }

    /// Ends the simulation as early as possible.
    fn shorten(&mut self) {
        let mut step = if self.cut_at_rejection() { 0 } else { self.scenario.day.lasts_ms / 2 };
        while step >= 250 && !self.stop.load(Ordering::Relaxed) {
            self.end_at(self.scenario.day.lasts_ms.saturating_sub(step).max(1));
            step /= 2;
        }
    }
}
