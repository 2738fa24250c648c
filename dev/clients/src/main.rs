//! `cargo xtask clients`: tests all known Kafka clients against a cluster of real processes: alone, in consumer
//! groups and share groups, with transactions, and with TLS and SASL. It also tries the answers of
//! `bellwether guarantees` and the defaults of `bellwether lint` on them, and runs them through random schedules of
//! ordinary operations.

mod catalog;
mod defaults;
mod franz_tests;
mod group_judge;
mod groups;
mod guarantees;
mod harness;
mod install;
mod judge;
mod page;
mod parallel;
mod plan;
mod program;
mod report;
mod resets;
mod results;
mod run_files;
mod scenario;
mod schedules;
mod security;
mod shares;
mod table;
mod traces;
mod transactions;
mod values;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use bellwether_kafka::Kafka;
use clap::Parser as _;

use install::Places;
use plan::Args;

const PARTITIONS: i32 = 6;

fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args) -> anyhow::Result<ExitCode> {
    // This program is in the target directory, in the subdirectory of its profile.
    let own = std::env::current_exe()?;
    let beside = own.parent().context("cannot find the directory of this program")?;
    let target = beside.parent().context("cannot find the target directory")?;
    let program = args.program.clone().unwrap_or_else(|| beside.join("bellwether"));
    if !program.exists() {
        bail!("{} does not exist: build it first, or use --program", program.display());
    }
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/clients").canonicalize()?;
    let places = Places { sources, build: target.join("clients") };
    let get_kafka = || args.kafka.then(|| Kafka::get(security::KAFKA, &target.join("kafka"))).transpose();
    if args.schedules.are_wanted() {
        return schedules::check(args, &program, &places, get_kafka()?);
    }
    let passed = match args.resets {
        Some(count) => resets::check(args, count, &program, &places)?,
        None if args.defaults => defaults::check(&program, &places)?,
        None => results::check(args, &program, &places, get_kafka)?,
    };
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::from(1) })
}
