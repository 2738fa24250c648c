//! `--schedules`: real clients work through random schedules of ordinary operations. No record may be lost, skipped or
//! repeated, and no client may fail more often on our broker than on Apache Kafka.
//!
//! A seed gives a [`Schedule`]. A run starts a cluster, a producer and a group, takes the steps, and records a history,
//! in which the judge looks for failures. If a client has failed, the schedule is repeated on both brokers. If the fault
//! is ours, the schedule is shrunk.

mod admin;
mod application;
mod brokers;
mod case;
mod comparison;
mod draw;
mod evidence;
mod excuses;
mod failure;
mod group;
mod history;
mod judge;
mod run;
mod runner;
mod schedule;
mod shrink;
mod state;
mod summary;
mod timeouts;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::AtomicUsize;
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, ensure};
use bellwether_kafka::{Kafka, Software};
use clap::ValueEnum as _;

use crate::catalog;
use crate::install::{Places, install_all};
use crate::plan::Args;
use crate::run_files::RunFiles;
pub(crate) use application::{SIZE, records};
use runner::Runner;
use schedule::{Library, Schedule, word};

const TOPIC: &str = "orders";
const GROUP: &str = "readers";
/// The brokers refuse a larger batch.
const MESSAGE_MAX_BYTES: usize = 10_000;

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
    /// Run the schedule of each excuse on Apache Kafka, where it must fail without that excuse
    #[arg(long, group = "schedule_source", requires = "kafka", conflicts_with_all = OTHER_MODES)]
    excuses: bool,
    /// Run the schedules on three broken brokers instead. The judge must catch each. Needs the build of --ci
    #[arg(long, requires = "count", requires = "kafka")]
    mutants: bool,
    /// The first seed [default: a fresh one]
    #[arg(long, value_name = "FIRST", requires = "count")]
    seed: Option<u32>,
    /// Run only every N-th of the schedules, from the I-th on
    #[arg(long, value_name = "I/N", value_parser = shard, requires = "seed")]
    shard: Option<(usize, usize)>,
    /// Number of schedules that run at a time. Half as many run on Apache Kafka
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
        self.count.is_some() || !self.paths.is_empty() || self.excuses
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
            schedules.push((file.file_stem().unwrap_or_default().display().to_string(), read_file(&file)?));
        }
    }
    Ok(schedules)
}

fn read_file(file: &Path) -> anyhow::Result<Schedule> {
    let read = || fs::read_to_string(file)?.parse::<Schedule>();
    read().with_context(|| file.display().to_string())
}

/// Runs the schedules that the arguments select, and prints the report.
pub(crate) fn check(args: &Args, program: &Path, places: &Places, kafka: Option<Kafka>) -> anyhow::Result<ExitCode> {
    let options = &args.schedules;
    let schedules = options.select(&args.clients)?;
    let excuses =
        if options.excuses { evidence::schedules_of_excuses(&places.sources.join("excuses"))? } else { Vec::new() };
    let all = schedules.iter().map(|(_, schedule)| schedule).chain(excuses.iter().map(|(_, schedule)| schedule));
    let used = Vec::from_iter(all.map(|schedule| word(schedule.client)));
    ensure!(!used.is_empty(), "nothing to run: no schedule is selected");
    let clients: Vec<_> = catalog::CLIENTS.iter().filter(|client| used.iter().any(|it| it == client.name)).collect();
    let installed = install_all(&clients, places)?;
    let files = RunFiles::new(args.keep.as_deref(), &places.build)?;
    let runner = Runner {
        ours: Software::Program(program.to_owned()),
        broker_arguments: args.broker_arguments.clone(),
        checks_traces: true,
        denied: None,
        installed: &installed,
        records: records(),
        jobs: options.jobs.into(),
        files: &files,
        runs: &AtomicUsize::new(0),
    };

    let code = match kafka.map(Software::Kafka) {
        Some(kafka) if options.excuses => u8::from(!evidence::are_needed(&runner, excuses, &kafka)),
        Some(kafka) if options.mutants => u8::from(!evidence::catch_mutants(&runner, &schedules, &kafka)),
        kafka => {
            let mut cases = runner.first_runs(schedules);
            if let Some(kafka) = kafka {
                runner.compare(&mut cases, &kafka);
                if !options.no_shrink {
                    runner.shrink_ours(&mut cases, &kafka);
                }
            }
            print!("{}", summary::report(&cases));
            summary::exit_code(&cases)
        }
    };
    Ok(ExitCode::from(code))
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
