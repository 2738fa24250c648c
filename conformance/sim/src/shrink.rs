//! Shrinks a failing day: leaves out parts for as long as it still fails in the same way.
//!
//! Leaving out a part also changes the timing of everything after it, so a failure often disappears although the part
//! had nothing to do with it. [`shrink_freely`] therefore tries such a day again with other timings.

use std::sync::atomic::{AtomicBool, Ordering};

use crate::day::Day;
use crate::run::Outcome;
use crate::scenario::Scenario;

/// The work after which the search ends, in polls of simulated tasks. Unlike time, it is the same on each machine.
const BUDGET: u64 = 6_000_000;
/// What a day costs besides its polls.
const START: u64 = 2_000;
/// No more timings are tried for a day with so few faults.
const FEW: usize = 2;

/// The smallest day found that fails in the same way, and its outcome.
pub fn shrink(day: &Day, outcome: Outcome, run_day: impl Fn(&Day) -> Outcome) -> (Day, Outcome) {
    let (smallest, outcome) = shrink_scenario(&day.clone().into(), outcome, |scenario| run_day(&scenario.day));
    (smallest.day, outcome)
}

/// Like [`shrink`], for a day that may have transactional clients.
pub fn shrink_scenario(
    scenario: &Scenario,
    outcome: Outcome,
    run_day: impl Fn(&Scenario) -> Outcome,
) -> (Scenario, Outcome) {
    search(scenario, outcome, run_day, false, &AtomicBool::new(false))
}

/// Like [`shrink_scenario`], but the result may have another seed, which then decides only the timing. Once
/// `stop` is true, it returns the smallest day so far.
pub fn shrink_freely(
    scenario: &Scenario,
    outcome: Outcome,
    run_day: impl Fn(&Scenario) -> Outcome,
    stop: &AtomicBool,
) -> (Scenario, Outcome) {
    search(scenario, outcome, run_day, true, stop)
}

struct Search<'a, F> {
    run_day: F,
    stop: &'a AtomicBool,
    kind: String,
    scenario: Scenario,
    outcome: Outcome,
    spent: u64,
    /// The last seed that was tried for its timing.
    seed: u64,
}

fn search(
    scenario: &Scenario,
    outcome: Outcome,
    run_day: impl Fn(&Scenario) -> Outcome,
    may_reseed: bool,
    stop: &AtomicBool,
) -> (Scenario, Outcome) {
    let Some(kind) = kind(&outcome) else { return (scenario.clone(), outcome) };
    let mut search = Search { run_day, stop, kind, scenario: scenario.clone(), outcome, spent: 0, seed: 0 };
    let mut timings = 1;
    while !search.is_over() {
        let before = search.scenario.parts().len();
        search.shorten();
        // Clients come first: without them, every later try is cheaper.
        search.leave_out(clients, timings);
        search.leave_out(faults, timings);
        if search.scenario.parts().len() == before && (!may_reseed || faults(&search.scenario).len() <= FEW) {
            break;
        }
        timings *= if may_reseed { 2 } else { 1 };
    }
    search.shorten();
    (search.scenario, search.outcome)
}

/// A broken rule or invariant is the same failure at whatever event it shows.
fn kind(outcome: &Outcome) -> Option<String> {
    outcome.verdict.rejected_at.as_ref().and_then(|at| at.id.clone()).or_else(|| outcome.kind())
}

fn clients(scenario: &Scenario) -> Vec<usize> {
    scenario.day.clients.iter().map(|(n, _)| *n).chain(scenario.transactional.iter().map(|(n, _)| *n)).collect()
}

/// Faults and commands, in the order of their times.
fn faults(scenario: &Scenario) -> Vec<usize> {
    let of_day = scenario.day.acts.iter().map(|(n, act)| (act.at_ms, *n));
    let mut all: Vec<_> = of_day.chain(scenario.quorum.acts.iter().map(|(n, act)| (act.at_ms, *n))).collect();
    all.sort_unstable();
    all.into_iter().map(|(_, n)| n).collect()
}

impl<F: Fn(&Scenario) -> Outcome> Search<'_, F> {
    fn is_over(&self) -> bool {
        self.spent >= BUDGET || self.stop.load(Ordering::Relaxed)
    }

    /// Takes over a candidate if it fails in the same way with one of this many timings.
    fn take(&mut self, mut candidate: Scenario, timings: usize) -> bool {
        for _ in 0..timings {
            let outcome = (self.run_day)(&candidate);
            self.spent += START + outcome.counts.polls;
            if kind(&outcome).as_ref() == Some(&self.kind) {
                (self.scenario, self.outcome) = (candidate, outcome);
                return true;
            }
            if self.is_over() {
                break;
            }
            self.seed += 1;
            candidate.day.seed = self.seed;
        }
        false
    }

    /// Leaves out all of these parts, then halves of them, then quarters, and finally single ones.
    fn leave_out(&mut self, parts: fn(&Scenario) -> Vec<usize>, timings: usize) {
        let mut size = parts(&self.scenario).len();
        while size > 0 {
            let mut at = 0;
            while let Some(dropped) = parts(&self.scenario).get(at..).and_then(|rest| rest.chunks(size).next()) {
                if self.is_over() {
                    return;
                }
                let kept: Vec<usize> =
                    self.scenario.parts().into_iter().filter(|part| !dropped.contains(part)).collect();
                if self.take(self.scenario.only(&kept), timings) {
                    self.cut_at_rejection();
                } else {
                    at += size;
                }
            }
            size = if size == 1 { 0 } else { size.div_ceil(2).min(parts(&self.scenario).len()) };
        }
    }

    /// Nothing after a rejected event can have caused it.
    fn cut_at_rejection(&mut self) -> bool {
        let (lines, rejected) = (&self.outcome.trace.lines, self.outcome.verdict.rejected_at.as_ref());
        let line = rejected.and_then(|at| lines.get(usize::try_from(at.line).ok()?.checked_sub(2)?));
        let Some(ms) = line.zip(lines.first()).map(|(line, first)| line.l.saturating_sub(first.l) / 1_000 + 1) else {
            return false;
        };
        if ms < self.scenario.day.lasts_ms {
            self.take(self.scenario.clone().until(ms), 1);
        }
        true
    }

    /// Ends the day as early as possible.
    fn shorten(&mut self) {
        let mut step = if self.cut_at_rejection() { 0 } else { self.scenario.day.lasts_ms / 2 };
        while step >= 250 && !self.stop.load(Ordering::Relaxed) {
            let lasts_ms = self.scenario.day.lasts_ms.saturating_sub(step).max(1);
            self.take(self.scenario.clone().until(lasts_ms), 1);
            step /= 2;
        }
    }
}
