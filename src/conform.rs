//! `bellwether conform`: the conformance suite, on simulated clusters, on our processes, or on anybody's cluster.

mod cluster;
mod days;
mod expected;
mod mutants;
mod outside;
mod pages;
mod parts;
mod report;
mod results;
mod watchdog;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::ensure;
use serde_json::Value;

use crate::check::Format;
use crate::report::{check_writable, print, save};

/// Run the conformance suite: on simulated clusters of ours, on real processes of ours, or on any running cluster.
///
/// By default, each seed is a "bad day" of ten simulated seconds: producers, consumers, groups and an operator use three
/// brokers and one, three or five controllers while processes are killed, machines lose power, links are cut and clocks
/// jump. The model must explain every step, and no client may see an anomaly. The same seed always produces the same
/// day. Some days have transactions too. Without options that choose days, the run has five more parts in simulated
/// time: Apache Kafka's recorded answers, Kafka's promises, drills with deadlines, audits that check every field of
/// lookups and fetches, and days that focus on restarts, the quorum, transactions or share groups.
///
/// With --bootstrap, any cluster is judged from outside, in three parts. Its answers are compared with those of Apache
/// Kafka; Kafka's promises are checked one by one; and the histories of concurrent clients are searched for anomalies,
/// without faults and with them. With TLS or SASL, a fourth part checks logins and ACLs. Only topics, groups and
/// transactional ids with the run's prefix are touched, and they are removed afterwards. No node fails unless you give commands for that.
///
/// Exit codes: 0 no failures; 1 a day or a check failed, or an expected situation never occurred; 2 wrong usage, no
/// cluster at the address, or a command for a node failed; 3 stopped early, or too few operations succeeded.
#[derive(clap::Args, Debug)]
#[command(group(clap::ArgGroup::new("ends_a_node").multiple(true)), after_help = "Examples:
  bellwether conform --seeds 1000
  bellwether conform --seed 77 --out traces
  bellwether conform --level cluster --upgrade-from old/bellwether
  bellwether conform --bootstrap localhost:9092 --html report.html
  bellwether conform --bootstrap localhost:9092 --kill-cmd 'docker kill kafka-{node}' --start-cmd 'docker start kafka-{node}'")]
pub struct Args {
    /// Where our own cluster runs [default: sim]
    #[arg(long, value_enum)]
    level: Option<Level>,
    /// Run only these parts: answers, promises, drills, audits, focused or days in simulated time; answers, promises, security,
    /// histories or single checks on a real cluster. Numbers keep only those clients and faults of a day
    #[arg(long, value_name = "PART,…", value_delimiter = ',')]
    only: Vec<String>,
    /// Write one trace file per seed to this directory; with --mutant, RULE.ndjson for the day that detects each rule;
    /// with --level cluster, the data, logs and traces of the nodes
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Disable one broker rule, or each in turn, and find a seed that detects it (build with --features mutants)
    #[arg(long, value_name = "RULE|all")]
    mutant: Option<String>,
    /// With --level cluster, start the nodes with this older binary, and upgrade one after the other under load
    #[arg(long, value_name = "FILE", conflicts_with_all = ["bootstrap", "mutant"])]
    upgrade_from: Option<PathBuf>,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write a page, with a time line and the diagram of each failure
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    #[command(flatten)]
    sim: days::SimArgs,
    #[command(flatten)]
    bootstrap: outside::BootstrapArgs,
    #[command(flatten)]
    run: outside::RunArgs,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Level {
    /// The broker's own code on a simulated network, clock and disk
    Sim,
    /// Six processes on this machine, which are killed, stopped and paused
    Cluster,
}

/// The report shrinks this many failing days and shows them in full.
const SHOWN: usize = 3;

/// Runs the suite and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    args.junit.iter().chain(&args.html).try_for_each(|path| check_writable(path))?;
    let stop = stopped_by_signals(!args.bootstrap.bootstrap.is_empty())?;
    if !args.bootstrap.bootstrap.is_empty() {
        return outside::run(&args, stop);
    }
    if args.level == Some(Level::Cluster) {
        ensure!(!args.sim.are_given(), "--level cluster takes none of the options of simulated days");
        return cluster::run(&args, stop);
    }
    ensure!(!args.run.are_given(), "--seconds, --patience and --expected-failures need --bootstrap or --level cluster");
    ensure!(args.upgrade_from.is_none(), "--upgrade-from needs --level cluster");
    ensure!(args.sim.seeds != Some(0), "--seeds 0: nothing to run");
    watchdog::start();
    match &args.mutant {
        Some(mutant) => mutants::run(&args, mutant, &stop),
        None => days::run(&args, &stop),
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
        print(&match self.format {
            Format::Human => human(),
            Format::Json => format!("{}\n", json()),
        })?;
        self.junit.as_ref().map_or(Ok(()), |path| save(path, &junit()))?;
        self.html.as_ref().map_or(Ok(()), |path| save(path, &page()))
    }
}

/// Faults with their counts, the most frequent first.
fn counted(faults: &BTreeMap<&str, u64>) -> String {
    let mut faults: Vec<_> = faults.iter().collect();
    faults.sort_by_key(|(_, count)| std::cmp::Reverse(**count));
    let faults: Vec<String> = faults.into_iter().map(|(name, count)| format!("{name} ({count})")).collect();
    if faults.is_empty() { "no faults".to_owned() } else { faults.join(", ") }
}

/// Becomes true on SIGINT or SIGTERM. The cleanup of a foreign cluster can take long, so a second signal may end it.
fn stopped_by_signals(exits_at_second: bool) -> anyhow::Result<Arc<AtomicBool>> {
    let stop = Arc::new(AtomicBool::new(false));
    let told = stop.clone();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    std::thread::spawn(move || {
        runtime.block_on(async {
            let terminated = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate());
            let Ok(mut terminated) = terminated else { return };
            loop {
                tokio::select! {
                    _ = tokio::signal::ctrl_c() => {}
                    _ = terminated.recv() => {}
                }
                if told.swap(true, Ordering::Relaxed) && exits_at_second {
                    eprintln!("stopped before the cleanup had ended");
                    std::process::exit(3);
                }
            }
        });
    });
    Ok(stop)
}
