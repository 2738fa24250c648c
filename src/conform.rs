//! `bellwether conform`: the conformance suite, on simulated clusters, on our processes, or on anybody's cluster.

mod cluster;
mod expected;
mod list;
#[cfg(any(debug_assertions, feature = "mutants"))]
mod mutants;
mod outside;
mod pages;
mod report;
mod results;
mod signals;
mod simulated;
mod summary;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::ensure;
use bellwether_check::Format;
use bellwether_sim::conform::watchdog;
use serde_json::Value;

use crate::report::{check_writable, print, save};

/// Run the conformance suite: on simulated clusters of ours, on real processes of ours, or on any running cluster.
///
/// By default, each seed is one simulation of ten seconds. Producers, consumers, groups and an operator use three brokers
/// and one, three or five controllers, while processes are killed, machines lose power, links are cut and clocks jump.
/// Some simulations have transactions too. The model must explain every step, and no client may see an anomaly. The same
/// seed always gives the same simulation.
///
/// Without options that choose simulations, five more parts run in simulated time: Apache Kafka's recorded responses,
/// Kafka's guarantees, timed scenarios, differential tests of every field of lookups and fetches, and simulations that
/// focus on restarts, the quorum, transactions or share groups.
///
/// With --bootstrap, any cluster is checked from outside, in three parts. Its responses are compared with those of Apache
/// Kafka; Kafka's guarantees are checked one by one; and the histories of concurrent clients are searched for anomalies,
/// without faults and with them. With TLS or SASL, a fourth part checks logins and ACLs. The run touches only topics,
/// groups and transactional ids with its own prefix, and removes them afterwards. No node fails unless you give commands
/// for that.
///
/// Exit codes: 0 no failures; 1 a simulation or a check failed, or an expected situation never occurred; 2 wrong usage, no
/// cluster at the address, or a command for a node failed; 3 stopped early, too few operations succeeded, or nothing was
/// checked under a name of --only.
#[derive(clap::Args, Debug)]
#[command(group(clap::ArgGroup::new("ends_a_node").multiple(true)), after_help = "Examples:
  bellwether conform --seeds 1000
  bellwether conform --seed 77 --out traces
  bellwether conform --level cluster --upgrade-from old/bellwether
  bellwether conform --bootstrap localhost:9092 --html report.html
  bellwether conform --bootstrap localhost:9092 --skip histories --write-expected-failures known.txt
  bellwether conform --bootstrap localhost:9092 --kill-cmd 'docker kill kafka-{node}' --start-cmd 'docker start kafka-{node}'")]
pub struct Args {
    /// Where our own cluster runs [default: sim]
    #[arg(long, value_enum)]
    level: Option<Level>,
    /// Run only these parts. In simulated time: responses, guarantees, timed, differential, focused or simulations. On a real
    /// cluster: responses, guarantees, security, histories or single checks. With numbers, run only those clients and faults
    /// of the seed
    #[arg(long, value_name = "PART,…", value_delimiter = ',')]
    only: Vec<String>,
    /// Leave out these parts or checks
    #[arg(long, value_name = "NAME,…", value_delimiter = ',', conflicts_with = "mutant")]
    skip: Vec<String>,
    /// List the checks for a real cluster, or with --level sim the parts, and run nothing
    #[arg(long, conflicts_with_all = ["mutant", "out", "junit", "html", "write_expected_failures"])]
    list: bool,
    /// Write one trace file per seed to this directory; with --mutant, RULE.ndjson for the simulation that detects each rule;
    /// with --level cluster, the data, logs and traces of the nodes
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Disable one broker rule, or each in turn, and find a seed that detects it (a release build needs --features mutants)
    #[arg(long, value_name = "RULE|all")]
    mutant: Option<String>,
    /// With --level cluster, start the nodes with this older binary, and upgrade one after the other under load
    #[arg(long, value_name = "FILE", conflicts_with_all = ["bootstrap", "mutant"])]
    upgrade_from: Option<PathBuf>,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write an HTML page, with a timeline and the diagram of each failure
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    #[command(flatten)]
    sim: simulated::SimArgs,
    #[command(flatten)]
    bootstrap: outside::BootstrapArgs,
    #[command(flatten)]
    run: outside::RunArgs,
    #[arg(skip)]
    signals: signals::Signals,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Level {
    /// The broker's own code on a simulated network, clock and disk
    Sim,
    /// Six processes on this machine, which are killed, stopped and paused
    Cluster,
}

/// Runs the suite and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    if args.list {
        return list::run(&args);
    }
    args.junit.iter().chain(&args.html).try_for_each(|path| check_writable(path))?;
    args.signals.listen(!args.bootstrap.bootstrap.is_empty())?;
    if !args.bootstrap.bootstrap.is_empty() {
        return outside::run(&args);
    }
    let can_run_mutant = args.mutant.is_none() || cfg!(any(debug_assertions, feature = "mutants"));
    ensure!(can_run_mutant, "--mutant: this build cannot disable rules; build with --features mutants");
    if args.level == Some(Level::Cluster) {
        ensure!(!args.sim.are_given(), "--level cluster takes none of the options for simulations");
        return cluster::run(&args);
    }
    ensure!(!args.run.are_given(), "--seconds, --timeout and expected failures need --bootstrap or --level cluster");
    ensure!(args.upgrade_from.is_none(), "--upgrade-from needs --level cluster");
    ensure!(args.sim.seeds != Some(0), "--seeds 0: nothing to run");
    std::thread::spawn(|| {
        eprintln!("\nfailed: {}", watchdog::watch());
        std::process::exit(1);
    });
    match &args.mutant {
        #[cfg(any(debug_assertions, feature = "mutants"))]
        Some(mutant) => mutants::run(&args, mutant, &args.signals.stop),
        _ => simulated::run(&args, &args.signals.stop),
    }
}

impl Args {
    /// Prints a report, and writes it in the other forms that were asked for.
    fn publish(
        &self,
        human: impl FnOnce() -> String,
        json: impl FnOnce() -> Value,
        junit: impl FnOnce() -> String,
        page: impl FnOnce() -> String,
    ) -> anyhow::Result<()> {
        let printed = print(&match self.format {
            Format::Human => human(),
            Format::Json => format!("{}\n", json()),
        });
        self.junit.as_ref().map_or(Ok(()), |path| save(path, &junit()))?;
        self.html.as_ref().map_or(Ok(()), |path| save(path, &page()))?;
        // The signal that has stopped a run may have come because its terminal is gone.
        if self.signals.is_stopped() { Ok(()) } else { printed }
    }
}

/// Faults with their counts, the most frequent first.
fn counted(faults: &BTreeMap<&str, u64>) -> String {
    let mut faults: Vec<_> = faults.iter().collect();
    faults.sort_by_key(|(_, count)| std::cmp::Reverse(**count));
    let faults: Vec<String> = faults.into_iter().map(|(name, count)| format!("{name} ({count})")).collect();
    if faults.is_empty() { "no faults".to_owned() } else { faults.join(", ") }
}
