//! `bellwether verify`: checks the model, drives a cluster through faults, and validates its traces against the model.

mod report;

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context as _;
use bellwether_check::{Format, progress_bar};
use bellwether_process::Interrupts;
use bellwether_suite::verify::{self, Conclusion, Options};

/// Check Bellwether's own protocol and broker: explore the models, run a cluster with faults, and validate its traces.
///
/// This does not check Apache Kafka, which lacks some rules of that protocol. To compare the two, run
/// `bellwether spec README.md`.
///
/// First explores the quick configurations of the model. Then starts three controllers and three brokers, one process
/// each. Clients write with acks=all, read, and run transactions and a share group while nodes are killed with SIGKILL and
/// restarted: the active controller once, and a partition's leader twice. Finally reads everything back, and validates
/// the traces of all processes against the model.
///
/// Exit codes: 0 everything holds; 1 a violation was found; 2 unsuitable environment; 3 stopped early, or a check of the
/// traces was skipped.
#[derive(clap::Args, Debug)]
#[command(after_help = "Example: bellwether verify --keep run")]
pub(crate) struct Args {
    /// Keep the cluster's data, logs and traces in this directory
    #[arg(long, value_name = "DIR")]
    keep: Option<PathBuf>,
    /// Disable one protocol rule in the brokers
    #[cfg(any(debug_assertions, feature = "mutants"))]
    #[arg(long, value_name = "RULE")]
    mutant: Option<bellwether_trace::Rule>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

impl Args {
    /// Extra arguments for every broker.
    fn broker_arguments(&self) -> Vec<String> {
        #[cfg(any(debug_assertions, feature = "mutants"))]
        if let Some(rule) = self.mutant {
            return vec!["--mutant".into(), rule.id().into()];
        }
        Vec::new()
    }
}

/// Runs everything and prints the report.
pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let program = std::env::current_exe().context("cannot find the path of this program")?;
    let options = Options { program, arguments: args.broker_arguments(), keep: args.keep };
    let bar = progress_bar(args.format == Format::Human);
    let plan = "Searching the models, then killing nodes of a real cluster, and checking its traces.";
    crate::report::announce(&bar, args.format, plan);
    let report = verify::run(options, signalled(), |what| {
        bar.set_message(what.to_owned());
        bar.tick();
    })?;
    bar.finish_and_clear();
    crate::report::print(&match args.format {
        Format::Human => report::human(&report),
        Format::Json => format!("{}\n", report::json(&report)),
    })?;
    Ok(match report.conclusion() {
        Conclusion::Holds => ExitCode::SUCCESS,
        Conclusion::Violated => ExitCode::from(1),
        Conclusion::Incomplete => ExitCode::from(3),
    })
}

/// Waits for SIGINT, SIGTERM or SIGHUP.
async fn signalled() -> std::io::Result<()> {
    Interrupts::listen()?.with_hang_up()?.next().await;
    Ok(())
}
