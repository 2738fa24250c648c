//! `--schedules`: real clients work through random schedules of ordinary operations, and none may fail on our broker
//! that works on Apache Kafka.
//!
//! A seed gives a [`Schedule`]. A run starts a cluster, a producer and a group, takes the steps, and records a history,
//! in which the judge looks for failures. A schedule that fails then runs on Apache Kafka. If Kafka does not show that
//! kind of failure, the fault is ours, and the schedule is shrunk.

mod admin;
mod application;
mod brokers;
mod draw;
mod excuses;
mod group;
mod history;
mod judge;
mod run;
mod schedule;
mod shrink;
mod state;
mod summary;
mod timeouts;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, ensure};
use bellwether_kafka::{Kafka, Software};
use clap::ValueEnum as _;

use crate::catalog;
use crate::install::{Installed, Places, install_all};
use crate::parallel::{block_on, run_parallel};
use crate::plan::Args;
use crate::report::Records;
pub(crate) use application::{SIZE, records};
use judge::{Failure, Kind};
use schedule::{Library, Schedule, word};
use summary::{Case, Shrunk};

const TOPIC: &str = "orders";
const GROUP: &str = "readers";
/// The brokers refuse a larger batch.
const MESSAGE_MAX_BYTES: usize = 10_000;
/// How often Apache Kafka gets the chance to show a failure. Many failures of clients are races.
const KAFKA_RUNS: usize = 5;

/// The options that belong to the tables.
const OTHER_MODES: [&str; 14] = [
    "resets",
    "records",
    "groups",
    "transactions",
    "shares",
    "franz_tests",
    "security",
    "guarantees",
    "defaults",
    "departure",
    "kills",
    "scenarios",
    "compressions",
    "out",
];

#[derive(clap::Args)]
#[command(next_help_heading = "Schedules")]
pub(crate) struct Options {
    /// Run the schedules of this many consecutive seeds. With --client, skip the seeds of other clients
    #[arg(long = "schedules", value_name = "N", group = "schedule_source", conflicts_with_all = OTHER_MODES)]
    count: Option<usize>,
    /// Run the schedule in this file, or each one in this folder
    #[arg(long = "schedule", value_name = "PATH", group = "schedule_source", conflicts_with_all = OTHER_MODES)]
    paths: Vec<PathBuf>,
    /// The first seed [default: a fresh one]
    #[arg(long, value_name = "FIRST", requires = "count")]
    seed: Option<u32>,
    /// Run only every N-th of the schedules, from the I-th on
    #[arg(long, value_name = "I/N", value_parser = shard, requires = "seed")]
    shard: Option<(usize, usize)>,
    /// Number of schedules that run at a time. A third as many run on Apache Kafka
    #[arg(long, value_name = "N", default_value_t = 6, value_parser = clap::value_parser!(u16).range(1..))]
    jobs: u16,
    /// Print a schedule that fails only on our broker as it is, without shrinking it
    #[arg(long, requires = "kafka", requires = "schedule_source")]
    no_shrink: bool,
}

fn shard(text: &str) -> Result<(usize, usize), String> {
    let numbers = text.split_once('/').and_then(|(index, count)| index.parse().ok().zip(count.parse().ok()));
    numbers.filter(|(index, count)| (1..=*count).contains(index)).ok_or("expected I/N, with I from 1 to N".into())
}

impl Options {
    pub(crate) fn are_wanted(&self) -> bool {
        self.count.is_some() || !self.paths.is_empty()
    }

    /// The schedules to run, each with its name. If `clients` is not empty, only theirs.
    fn select(&self, clients: &[String]) -> anyhow::Result<Vec<(String, Schedule)>> {
        let known: Vec<String> = Library::value_variants().iter().copied().map(word).collect();
        ensure!(clients.iter().all(|name| known.contains(name)), "only these clients have schedules: {known:?}");
        let is_wanted =
            |(_, schedule): &(String, Schedule)| clients.is_empty() || clients.contains(&word(schedule.client));
        let Some(count) = self.count else {
            return Ok(read_files(&self.paths)?.into_iter().filter(is_wanted).collect());
        };
        let fresh = SystemTime::now().duration_since(UNIX_EPOCH)?.as_millis() as u32;
        let first = u64::from(self.seed.unwrap_or(fresh));
        eprintln!("the first seed is {first}");
        let drawn = (first..).map(|seed| (format!("seed {seed}"), draw::draw(seed))).filter(is_wanted).take(count);
        let (index, shards) = self.shard.unwrap_or((1, 1));
        Ok(drawn.skip(index - 1).step_by(shards).collect())
    }
}

fn read_files(paths: &[PathBuf]) -> anyhow::Result<Vec<(String, Schedule)>> {
    let mut schedules = Vec::new();
    for path in paths {
        for file in if path.is_dir() { crate::install::files_in(path)? } else { vec![path.clone()] } {
            let read = || fs::read_to_string(&file)?.parse::<Schedule>();
            let schedule = read().with_context(|| file.display().to_string())?;
            schedules.push((file.file_stem().unwrap_or_default().display().to_string(), schedule));
        }
    }
    Ok(schedules)
}

/// Runs the schedules that the arguments select, and prints the report.
pub(crate) fn check(args: &Args, program: &Path, places: &Places, kafka: Option<Kafka>) -> anyhow::Result<ExitCode> {
    let options = &args.schedules;
    let schedules = options.select(&args.clients)?;
    ensure!(!schedules.is_empty(), "nothing to run: no schedule is selected");
    let is_used = |name: &str| schedules.iter().any(|(_, schedule)| word(schedule.client) == name);
    let clients: Vec<_> = catalog::CLIENTS.iter().filter(|client| is_used(client.name)).collect();
    let installed = install_all(&clients, places)?;
    let scratch = tempfile::tempdir_in(&places.build)?;
    let runner = Runner {
        args,
        ours: Software::Program(program.to_owned()),
        installed,
        records: records(),
        dir: std::path::absolute(args.keep.as_deref().unwrap_or(scratch.path()))?,
        runs: AtomicUsize::new(0),
    };

    let jobs = usize::from(options.jobs);
    let mut cases = run_parallel(schedules, jobs, |(name, schedule)| {
        let result = runner.run(&name, &schedule, &runner.ours).map_err(|error| format!("{error:#}"));
        Case::new(name, schedule, result)
    });
    if let Some(kafka) = kafka.map(Software::Kafka) {
        // Kafka needs more of the machine, and would fail for lack of it.
        let kafka_jobs = jobs.div_ceil(3);
        let failing = cases.iter_mut().filter(|case| !case.failures.is_empty()).collect();
        run_parallel(failing, kafka_jobs, |case: &mut Case| runner.compare(case, &kafka));
        let ours = if options.no_shrink { Vec::new() } else { worth_shrinking(&mut cases) };
        let shrunk = run_parallel(ours, jobs, |case: &mut Case| (runner.shrink(case), case));
        run_parallel(shrunk, kafka_jobs, |(shrunk, case)| case.shrunk = runner.confirm(case, shrunk, &kafka));
    }
    print!("{}", summary::report(&cases));
    Ok(ExitCode::from(summary::exit_code(&cases)))
}

/// The shortest schedule for each client and kind of failure that is ours. The others probably have the same cause.
fn worth_shrinking(cases: &mut [Case]) -> Vec<&mut Case> {
    let mut shortest_first: Vec<&mut Case> = cases.iter_mut().collect();
    shortest_first.sort_by_key(|case| case.schedule.steps.len());
    let mut seen = BTreeSet::new();
    shortest_first
        .retain(|case| case.ours().first().is_some_and(|ours| seen.insert((word(case.schedule.client), ours.kind))));
    shortest_first
}

/// What all runs share.
struct Runner<'a> {
    args: &'a Args,
    ours: Software,
    installed: BTreeMap<&'static str, Installed>,
    records: Arc<Records>,
    /// Each run has a directory in this one.
    dir: PathBuf,
    /// The number of runs so far.
    runs: AtomicUsize,
}

impl Runner<'_> {
    /// Runs a schedule once, and prints a line with its result.
    fn run(&self, name: &str, schedule: &Schedule, software: &Software) -> anyhow::Result<Vec<Failure>> {
        let begun = Instant::now();
        let number = 1 + self.runs.fetch_add(1, Ordering::Relaxed);
        let broker = if matches!(software, Software::Kafka(_)) { "kafka" } else { "ours" };
        let dir = self.dir.join(format!("{}-{broker}-{number}", name.replace(' ', "-")));
        let setup = run::Setup {
            software,
            broker_arguments: &self.args.broker_arguments,
            client: &self.installed[word(schedule.client).as_str()],
            records: &self.records,
            dir: &dir,
        };
        let result = block_on(run::run(schedule, &setup));
        let outcome = match &result {
            Ok(failures) if failures.is_empty() => "ok".to_owned(),
            Ok(failures) => failures.iter().map(Failure::to_string).collect::<Vec<_>>().join("; "),
            Err(error) => format!("not carried out: {error:#}"),
        };
        let seconds = begun.elapsed().as_secs();
        eprintln!("run {number}, {name}, {}, {broker}, {seconds} s: {outcome}", word(schedule.client));
        if self.args.keep.is_none() {
            // A directory that stays is removed with the others at the end.
            let _ = fs::remove_dir_all(&dir);
        }
        result
    }

    /// The failure of this kind in another run on our broker.
    fn fails_again(&self, name: &str, schedule: &Schedule, kind: Kind) -> Option<Failure> {
        self.run(name, schedule, &self.ours).ok()?.into_iter().find(|failure| failure.kind == kind)
    }

    /// Runs a failing schedule on Kafka, until Kafka has shown the same kinds of failure or has had its chances.
    fn compare(&self, case: &mut Case, kafka: &Software) {
        while case.on_kafka.len() < KAFKA_RUNS && case.not_on_kafka().any(|failure| failure.kind != Kind::TraceRejected)
        {
            let result = self.run(&case.name, &case.schedule, kafka);
            case.on_kafka.push(result.map_err(|error| format!("{error:#}")));
        }
    }

    /// A smaller schedule with the first failure that is ours, if there is one.
    fn shrink(&self, case: &Case) -> Option<Shrunk> {
        let kind = case.ours().first()?.kind;
        let mut last_failure = None;
        let schedule = shrink::shrink(&case.schedule, |smaller| {
            self.fails_again(&case.name, smaller, kind).map(|failure| last_failure = Some(failure)).is_some()
        });
        Some(Shrunk { schedule, failure: last_failure? })
    }

    /// Drops a shrunk schedule unless Kafka lacks its failure too: shrinking can lead to a failure that both have.
    fn confirm(&self, case: &Case, shrunk: Option<Shrunk>, kafka: &Software) -> Option<Shrunk> {
        shrunk.filter(|Shrunk { schedule, failure }| {
            let on_kafka = self.run(&case.name, schedule, kafka);
            on_kafka.is_ok_and(|failures| failures.iter().all(|other| other.kind != failure.kind))
        })
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    fn selected(flags: &str) -> Vec<String> {
        let args = Args::parse_from(std::iter::once("clients").chain(flags.split_whitespace()));
        args.schedules.select(&args.clients).unwrap().into_iter().map(|(name, _)| name).collect()
    }

    #[test]
    fn a_shard_takes_every_nth_seed() {
        assert_eq!(selected("--schedules 5 --seed 10 --shard 2/3"), ["seed 11", "seed 14"]);
    }

    #[test]
    fn a_named_client_gets_all_the_schedules() {
        assert_eq!(selected("--schedules 2 --seed 1 --client java"), ["seed 5", "seed 10"]);
    }

    #[test]
    fn the_kept_schedules_can_be_read() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/clients/schedules");
        assert!(!read_files(&[folder]).unwrap().is_empty());
    }
}
