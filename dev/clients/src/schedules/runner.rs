//! Runs schedules: once on our broker, in pairs with Apache Kafka, and in smaller and smaller versions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use bellwether_kafka::Software;

use super::case::{Case, Shrunk};
use super::comparison::{MOST_PAIRS, Pair};
use super::excuses::Excuse;
use super::failure::Outcome;
use super::schedule::{Schedule, word};
use super::{run, shrink};
use crate::install::Installed;
use crate::parallel::{block_on, run_parallel};
use crate::report::Records;
use crate::run_files::RunFiles;

/// A schedule gets this many more pairs in place of those that could not be carried out.
const SPARE_PAIRS: usize = 2;

/// What all runs share.
#[derive(Clone)]
pub(super) struct Runner<'a> {
    pub(super) ours: Software,
    /// More arguments for our broker.
    pub(super) broker_arguments: Vec<String>,
    pub(super) checks_traces: bool,
    /// The excuse that the runs must do without.
    pub(super) denied: Option<Excuse>,
    pub(super) installed: &'a BTreeMap<&'static str, Installed>,
    pub(super) records: Arc<Records>,
    /// How many schedules run at a time on our broker.
    pub(super) jobs: usize,
    pub(super) files: &'a RunFiles,
    /// The number of runs so far.
    pub(super) runs: &'a AtomicUsize,
}

impl Runner<'_> {
    /// Runs a schedule once, and prints a line with its outcome and its excuses.
    pub(super) fn run(&self, name: &str, schedule: &Schedule, software: &Software) -> Outcome {
        let begun = Instant::now();
        let number = 1 + self.runs.fetch_add(1, Ordering::Relaxed);
        let broker = if matches!(software, Software::Kafka(_)) { "kafka" } else { "ours" };
        let dir = self.files.dir().join(format!("{}-{broker}-{number}", name.replace(' ', "-")));
        let setup = run::Setup {
            software,
            broker_arguments: &self.broker_arguments,
            client: &self.installed[word(schedule.client).as_str()],
            records: &self.records,
            checks_traces: self.checks_traces && matches!(software, Software::Program(_)),
            denied: self.denied,
            dir: &dir,
        };
        let not_started = |error: anyhow::Error| Outcome { error: Some(format!("{error:#}")), ..Outcome::default() };
        let mut outcome = block_on(run::run(schedule, &setup)).unwrap_or_else(not_started);
        let seconds = begun.elapsed().as_secs();
        let excuses = String::from_iter(outcome.excuses.iter().map(|excuse| format!(" [{}]", word(*excuse))));
        eprintln!("run {number}, {name}, {}, {broker}, {seconds} s: {outcome}{excuses}", word(schedule.client));
        outcome.logs = self.files.end_run(&dir, outcome.has_passed()).then_some(dir);
        outcome
    }

    /// Runs each schedule once on our broker.
    pub(super) fn first_runs(&self, schedules: Vec<(String, Schedule)>) -> Vec<Case> {
        run_parallel(schedules, self.jobs, |(name, schedule)| {
            let first = self.run(&name, &schedule, &self.ours);
            Case::new(name, schedule, first)
        })
    }

    /// Kafka needs more of the machine, and would fail for lack of it.
    pub(super) fn kafka_jobs(&self) -> usize {
        self.jobs.div_ceil(2)
    }

    /// Repeats each schedule whose clients have failed on both brokers, until its rates are clear.
    pub(super) fn compare(&self, cases: &mut [Case], kafka: &Software) {
        run_parallel(cases.iter_mut().collect(), self.kafka_jobs(), |case: &mut Case| {
            while case.needs_a_pair() && case.pairs.len() < MOST_PAIRS + SPARE_PAIRS {
                // Side by side, both runs meet the same load.
                let mut runs = run_parallel(vec![&self.ours, kafka], 2, |on| self.run(&case.name, &case.schedule, on));
                case.pairs.push(Pair { here: runs.remove(0), on_kafka: runs.remove(0) });
            }
        });
    }

    /// Shrinks the shortest schedule for each client and kind of failure that is ours. The others probably have the same
    /// cause.
    pub(super) fn shrink_ours(&self, cases: &mut [Case], kafka: &Software) {
        let mut shortest_first: Vec<&mut Case> = cases.iter_mut().collect();
        shortest_first.sort_by_key(|case| case.schedule.steps.len());
        let mut seen = BTreeSet::new();
        shortest_first.retain(|case| case.ours().is_some_and(|it| seen.insert((word(case.schedule.client), it.kind))));
        let shrunk = run_parallel(shortest_first, self.jobs, |case: &mut Case| (self.shrink(case), case));
        run_parallel(shrunk, self.kafka_jobs(), |(shrunk, case)| {
            case.shrunk = shrunk.filter(|shrunk| self.is_still_ours(&case.name, shrunk, kafka));
        });
    }

    /// A smaller schedule with the failure that is ours, if there is one.
    fn shrink(&self, case: &Case) -> Option<Shrunk> {
        let kind = case.ours()?.kind;
        let mut last_failure = None;
        let schedule = shrink::shrink(&case.schedule, |smaller| {
            let outcome = self.run(&case.name, smaller, &self.ours);
            outcome.failure(kind).map(|failure| last_failure = Some(failure.clone())).is_some()
        });
        Some(Shrunk { schedule, failure: last_failure? })
    }

    /// Shrinking can lead to a failure of a client that Kafka has too.
    fn is_still_ours(&self, name: &str, Shrunk { schedule, failure }: &Shrunk, kafka: &Software) -> bool {
        if failure.kind.is_forbidden() {
            return true;
        }
        let on_kafka = self.run(name, schedule, kafka);
        on_kafka.error.is_none() && on_kafka.failure(failure.kind).is_none()
    }
}
