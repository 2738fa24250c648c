//! `check --simulate`: follows random paths through bounds that are too large to search completely.
//!
//! The paths come in numbered *batches*. The seed, the model and the batch's number alone decide its bound and its
//! paths, so the threads and the machine make no difference. `engine/paths.rs` explains a path.
//!
//! | file | holds |
//! |---|---|
//! | `bounds.rs` | the bound of a batch |
//! | `roles.rs` | which actions of each model are faults |
//! | `batch.rs` | follows a batch; shrinks a failed path, and finds its cause |
//! | `failures.rs` | the failed paths of all batches |

pub(super) mod batch;
mod bounds;
mod failures;
mod roles;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::time::Instant;

use bellwether_trace::{IntoMap as _, Invariant, Kind, Rule};
use serde::Serialize;

use super::selection::asked_models;
use super::subject::{Configuration, Subject};
use super::threads::{locked, on_threads};
use super::violation::{Violation, repairs};
use super::{Mutants, Report, Request, planned};
use crate::counterexample::Counterexample;
use crate::keys;
use crate::random::Random;
use crate::rules::{ExpectedResult, Rules};
use batch::{Batch, Walked};
pub(super) use failures::Failures;

/// The paths in a batch.
const BATCH: u64 = 100;
/// In Kafka's model, one batch in this many has all known repairs, so that a known violation cannot hide a new one.
const REPAIRED: usize = 4;

/// Which paths a simulation follows.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// Draws the bounds and the paths.
    pub seed: u64,
    /// The number of paths of each model, in all shards together. With None, the simulation continues until its time ends.
    pub paths: Option<u64>,
    /// With `(i, n)`, only every `n`th batch is followed, beginning with the `i`th.
    pub shard: (u32, u32),
}

impl Default for Plan {
    fn default() -> Self {
        Plan { seed: 0, paths: Some(50_000), shard: (1, 1) }
    }
}

/// What the paths of one model have reached.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Coverage {
    /// How many paths were followed.
    pub paths: u64,
    /// The steps of these paths, without those of their recovery.
    pub steps: u64,
    /// How many bounds were drawn. Some may be equal.
    pub configurations: u64,
    /// The invariants that were checked in some bound.
    pub invariants: BTreeSet<Invariant>,
    /// How often each kind of action was taken.
    pub actions: BTreeMap<&'static str, u64>,
    /// Whether each `sometimes` invariant was reached.
    pub possibilities: BTreeMap<&'static str, bool>,
    /// What went wrong on some path without a violation, because the path's settings and faults allow it.
    pub not_guaranteed: BTreeSet<Invariant>,
}

/// The simulation of one mutant.
#[derive(Clone, Debug, Serialize)]
pub struct SimulatedMutant {
    /// The missing rule.
    pub rule: &'static str,
    /// None if no path violated an invariant.
    pub caught_by: Option<Invariant>,
    /// How many paths were followed.
    pub paths: u64,
    /// Wall-clock time.
    pub seconds: f64,
}

/// The result of a simulation. Its JSON form is the command's contract.
#[derive(Clone, Debug, Serialize)]
pub struct Simulation {
    /// The seed of the bounds and the paths.
    pub seed: u64,
    /// What the paths of each model have reached.
    pub models: BTreeMap<&'static str, Coverage>,
    /// The report has a counterexample for each, in the same order.
    pub violations: Vec<Violation>,
    /// The result for each mutant of the request.
    pub mutants: Vec<SimulatedMutant>,
}

impl Simulation {
    /// The paths of all models.
    pub fn paths(&self) -> u64 {
        self.models.values().map(|model| model.paths).sum()
    }
}

/// Simulates the request's models. `request.max_time` limits the whole simulation, or that of each mutant.
///
/// Kafka's model is expected to violate invariants, so its simulation goes on to collect them all. Any other ends at
/// its first violation. `progress` gets the number of paths so far. An error means that the request is invalid.
pub fn simulate(
    request: &Request,
    plan: &Plan,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<(Report, Simulation), String> {
    let request = &request.translated()?;
    let protocol = request.protocol;
    if let Some(possibility) = request.breaks.filter(|invariant| invariant.kind() == Kind::Sometimes) {
        return Err(format!("a simulation looks for violations, and {possibility} is something that can happen"));
    }
    let subjects = Vec::from_iter(asked_models(request)?.into_iter().map(|name| Subject::of(name, protocol)));
    let custom = subjects.iter().map(|subject| subject.custom(&request.bound)).collect::<Result<_, _>>()?;
    let totals = Mutex::new(subjects.iter().map(Total::new).collect());
    let run = Run { request, plan, subjects: &subjects, custom, totals, progress };

    let is_asked = |invariant| request.breaks.is_none_or(|wanted| wanted == invariant);
    let every_model = Vec::from_iter(0..subjects.len());
    let (mut found, mut mutants) = (Vec::new(), Vec::new());
    match request.mutants {
        Mutants::None => found = run.follow(&every_model, request.rules(), &is_asked),
        Mutants::One(rule) => mutants.push(run.mutant(0, rule, &is_asked, &mut found)),
        Mutants::All => {
            for planned in Rule::ALL.iter().filter_map(|rule| planned(*rule)) {
                let subject = subjects.iter().position(|subject| subject.name == planned.model);
                let (Some(subject), ExpectedResult::Caught(by)) = (subject, planned.expected) else { continue };
                // A mutant that breaks a safety invariant does not count as caught by a failed recovery.
                let kind = by.map_or(Kind::Always, Invariant::kind);
                mutants.push(run.mutant(subject, planned.rule, &|invariant| invariant.kind() == kind, &mut found));
            }
        }
    }

    let totals = std::mem::take(&mut *locked(&run.totals));
    let unexplored = |(subject, total): (&Subject, &Total)| {
        (subject.name, keys::unexplored(subject.name, &[&subject.values(&total.largest)]))
    };
    let unexplored = subjects.iter().zip(&totals).map(unexplored).into_map();
    let models = subjects.iter().zip(totals).map(|(subject, total)| (subject.name, total.coverage)).into_map();
    let (violations, counterexamples) = found.into_iter().unzip();
    let simulation = Simulation { seed: plan.seed, models, violations, mutants };
    let ok = match request.mutants {
        Mutants::None => {
            simulation.violations.is_empty() && simulation.models.values().all(|model| !model.invariants.is_empty())
        }
        _ => simulation.mutants.iter().all(|mutant| mutant.caught_by.is_some()),
    };
    Ok((Report { ok, counterexamples, unexplored, ..Report::of(request) }, simulation))
}

/// What all batches of one model have reached.
struct Total {
    coverage: Coverage,
    /// The largest value of each key in their bounds.
    largest: Configuration,
}

impl Total {
    fn new(subject: &Subject) -> Total {
        let is_own = |invariant: &&Invariant| invariant.model() == subject.name && invariant.kind() == Kind::Sometimes;
        let possibilities = Invariant::ALL.iter().filter(is_own).map(|invariant| (invariant.id(), false)).into_map();
        Total { coverage: Coverage { possibilities, ..Coverage::default() }, largest: subject.least.clone() }
    }

    fn add(&mut self, batch: &Batch<'_>, walked: &Walked) {
        self.coverage.paths += batch.paths;
        self.coverage.configurations += 1;
        for &(action, count) in &walked.actions {
            *self.coverage.actions.entry(action).or_default() += count;
            self.coverage.steps += count;
        }
        self.coverage.invariants.extend(&walked.checked);
        self.coverage.not_guaranteed.extend(&walked.not_guaranteed);
        self.coverage.possibilities.extend(walked.reached.iter().map(|reached| (reached.id(), true)));
        self.largest.0.iter_mut().zip(&batch.bound.0).for_each(|(largest, value)| *largest = *value.max(largest));
    }
}

struct Run<'a> {
    request: &'a Request,
    plan: &'a Plan,
    subjects: &'a [Subject],
    /// For each model, the bound that the request gives.
    custom: Vec<Option<Configuration>>,
    totals: Mutex<Vec<Total>>,
    progress: &'a (dyn Fn(u64) + Sync),
}

type Wanted<'a> = &'a (dyn Fn(Invariant) -> bool + Sync);

impl Run<'_> {
    fn paths(&self) -> u64 {
        locked(&self.totals).iter().map(|total| total.coverage.paths).sum()
    }

    /// Simulates a model without one rule, and adds its worst violation to `found`.
    fn mutant(
        &self,
        subject: usize,
        rule: Rule,
        is_wanted: Wanted<'_>,
        found: &mut Vec<(Violation, Counterexample)>,
    ) -> SimulatedMutant {
        let (start, before) = (Instant::now(), self.paths());
        let worst = self.follow(&[subject], Rules::ALL.without(rule), is_wanted).into_iter().next();
        let caught_by = worst.as_ref().map(|(violation, _)| violation.invariant);
        found.extend(worst.map(|(violation, steps)| (violation, Counterexample { mutant: Some(rule.id()), ..steps })));
        SimulatedMutant {
            rule: rule.id(),
            caught_by,
            paths: self.paths() - before,
            seconds: start.elapsed().as_secs_f64(),
        }
    }

    /// Follows the batches of the models with these indices, which take turns.
    fn follow(&self, subjects: &[usize], rules: Rules, is_wanted: Wanted<'_>) -> Vec<(Violation, Counterexample)> {
        let (start, (part, parts)) = (Instant::now(), self.plan.shard);
        let all_paths = self.plan.paths.unwrap_or(u64::MAX);
        let numbers = (u64::from(part.saturating_sub(1))..all_paths.div_ceil(BATCH)).step_by(parts.max(1) as usize);
        let queue = Mutex::new(numbers.flat_map(|number| subjects.iter().map(move |subject| (number, *subject))));
        let collects_all = rules.has_kafka_steps();
        let (failures, first_failed) = (Mutex::new(Failures::default()), Mutex::new(None));
        let next = || {
            let is_over = start.elapsed() >= self.request.max_time || locked(&first_failed).is_some();
            if is_over { None } else { locked(&queue).next() }
        };
        on_threads(self.request.threads, &|| {
            while let Some((number, nth)) = next() {
                let walked = self.batch(nth, number, rules, is_wanted);
                if collects_all {
                    locked(&failures).add(nth, walked.failures);
                } else if !walked.failures.is_empty() {
                    // All earlier batches have begun, so the first one that fails is the same with any threads.
                    let first = &mut *locked(&first_failed);
                    if first.is_none_or(|first| (number, nth) < first) {
                        *first = Some((number, nth));
                        let failures = &mut *locked(&failures);
                        *failures = Failures::default();
                        failures.add(nth, walked.failures);
                    }
                }
                (self.progress)(self.paths());
            }
        });
        locked(&failures).explained(self.subjects)
    }

    fn batch(&self, nth: usize, number: u64, rules: Rules, is_wanted: Wanted<'_>) -> Walked {
        let subject = &self.subjects[nth];
        let mut random = Random::new(self.plan.seed, subject.name).split(number);
        let bound = self.custom[nth].clone().unwrap_or_else(|| bounds::large_bound(subject, &mut random));
        let is_repaired = rules.has_kafka_steps() && random.once_in(REPAIRED);
        let rules = if is_repaired { repairs(subject.name).into_iter().fold(rules, Rules::with) } else { rules };
        let paths = self.plan.paths.map_or(BATCH, |all| BATCH.min(all - number * BATCH));
        let batch = Batch { bound: &bound, rules, paths, random, is_wanted };
        let walked = subject.walk(&batch);
        locked(&self.totals)[nth].add(&batch, &walked);
        walked
    }
}
