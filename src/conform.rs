//! `bellwether conform`: runs simulated clusters through days of faults, and checks their traces and clients.

mod mutants;
mod report;

use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use anyhow::Context as _;
use bellwether_broker::Rules;
use bellwether_sim::{Outcome, Scenario, Size, USUAL_MS, run_scenario, run_scenarios, shrink_scenario};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use self::report::{Failure, Report};
use crate::report::print;

/// Run the conformance suite: whole clusters with faults, in simulated time, each generated from a seed.
///
/// Each seed is a "bad day" of ten simulated seconds: producers, consumers, groups and an operator use three brokers
/// and one, three or five controllers while processes are killed, machines lose power, links are cut and clocks jump.
/// The model must explain every step, and no client may see an anomaly. The same seed always produces the same day.
/// Some days have transactions too.
///
/// Exit codes: 0 no failures; 1 a day failed, or an expected situation never occurred; 2 wrong usage; 3 stopped early.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether conform --seeds 1000
  bellwether conform --seed 77 --out traces")]
pub struct Args {
    /// Where the cluster runs
    #[arg(long, value_enum, default_value_t = Level::Sim)]
    level: Level,
    /// Number of seeds [default: 100, or 1 with --seed]
    #[arg(long, value_name = "N")]
    seeds: Option<u64>,
    /// First seed
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Run only part I of N of the seeds, to split them between N machines
    #[arg(long, value_name = "I/N", value_parser = shard)]
    shard: Option<(u64, u64)>,
    /// Write one trace file per seed to this directory; with --mutant, RULE.ndjson for the day that detects each rule
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Use one producer, at 20 records per second, and one reader instead of the full load
    #[arg(long)]
    light: bool,
    /// Use only transactional producers and consumers that read committed, on every day
    #[arg(long, conflicts_with = "light")]
    transactions: bool,
    /// Use the light load, three or five controllers on every day, and many more faults for them
    #[arg(long, conflicts_with_all = ["light", "transactions"])]
    quorum: bool,
    /// Use few clients and one controller, and kill brokers again and again: with late requests, or unclean elections
    #[arg(long, conflicts_with_all = ["light", "transactions", "quorum"])]
    restarts: bool,
    /// Run each seed twice, and fail if the two traces differ
    #[arg(long)]
    twice: bool,
    /// Keep only these clients and faults of the day, by their numbers in the report
    #[arg(long, value_name = "N,…", value_delimiter = ',', requires = "seed")]
    only: Vec<usize>,
    /// End the day after this many simulated milliseconds
    #[arg(long, value_name = "MS", default_value_t = USUAL_MS)]
    lasts: u64,
    /// Disable one broker rule, or each in turn, and find a seed that detects it (build with --features mutants)
    #[arg(long, value_name = "RULE|all")]
    mutant: Option<String>,
    /// Number of threads [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Level {
    /// The broker's own code on a simulated network, clock and disk
    Sim,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Format {
    Human,
    Json,
}

/// The report shrinks this many failing days and shows them in full.
const SHOWN: usize = 3;

fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    let bad = || format!("'{text}' is not I/N with I from 1 to N");
    parts.filter(|(part, of)| (1..=*of).contains(part)).ok_or_else(bad)
}

/// The clients of each day.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Clients {
    Full,
    Light,
    Transactional,
    /// The light load, on days that are about the quorum.
    Quorum,
    /// Few clients, on days that are about restarts.
    Restarts,
}

impl Clients {
    fn scenario(self, seed: u64, lasts_ms: u64) -> Scenario {
        match self {
            Clients::Transactional => Scenario::of_transactions(seed, lasts_ms),
            Clients::Quorum => Scenario::of_quorum(seed, lasts_ms),
            Clients::Restarts => Scenario::of_restarts(seed, lasts_ms),
            _ => Scenario::of(seed, Size { lasts_ms, full: self == Clients::Full }),
        }
    }

    /// What selects them on the command line.
    fn flag(self) -> &'static str {
        match self {
            Clients::Full => "",
            Clients::Light => " --light",
            Clients::Transactional => " --transactions",
            Clients::Quorum => " --quorum",
            Clients::Restarts => " --restarts",
        }
    }
}

impl Args {
    fn clients(&self) -> Clients {
        match (self.light, self.transactions, self.quorum, self.restarts) {
            (true, ..) => Clients::Light,
            (_, true, ..) => Clients::Transactional,
            (.., true, _) => Clients::Quorum,
            (.., true) => Clients::Restarts,
            _ => Clients::Full,
        }
    }

    fn seeds(&self) -> Vec<u64> {
        let first = self.seed.unwrap_or(1);
        let count = self.seeds.unwrap_or(if self.seed.is_some() { 1 } else { 100 });
        let (part, of) = self.shard.unwrap_or((1, 1));
        (first..first.saturating_add(count)).filter(|seed| seed % of == part % of).collect()
    }

    fn threads(&self) -> usize {
        self.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from)
    }
}

/// Runs the suite and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    anyhow::ensure!(args.seeds != Some(0), "--seeds 0: nothing to run");
    let stop = stopped_by_signals()?;
    if let Some(mutant) = &args.mutant {
        return mutants::run(&args, mutant, &stop);
    }
    let report = suite(&args, &stop)?;
    print(&match args.format {
        Format::Human => report.human(),
        Format::Json => format!("{}\n", report.json()),
    })?;
    Ok(report.exit_code())
}

fn suite(args: &Args, stop: &AtomicBool) -> anyhow::Result<Report> {
    if let Some(dir) = &args.out {
        std::fs::create_dir_all(dir).with_context(|| format!("--out {}", dir.display()))?;
    }
    let (begun, seeds) = (Instant::now(), args.seeds());
    let bar = progress_bar(args.format, seeds.len());
    let mut report = Report::new(seeds.len(), args);
    let mut unwritten = None;
    let mut take = |scenario: Scenario, outcome: Outcome, transactions| {
        bar.inc(1);
        if let Some(dir) = &args.out
            && let Err(error) = std::fs::write(dir.join(&outcome.trace.path), outcome.text())
        {
            unwritten = Some(anyhow::Error::new(error).context(format!("--out {}", dir.display())));
            return false;
        }
        report.add(&scenario, &outcome, transactions);
        if outcome.complaint().is_some() {
            let shown = report.failures.len() < SHOWN;
            let (scenario, outcome) =
                if shown { shrink_scenario(&scenario, outcome, run_day) } else { (scenario, outcome) };
            report.failures.push(Failure { scenario, outcome });
        }
        true
    };
    let generate = |seed| args.clients().scenario(seed, args.lasts);
    if args.only.is_empty() {
        run_scenarios(&seeds, generate, Rules::all(), args.twice, args.threads(), stop, &mut take);
    } else {
        for seed in &seeds {
            let scenario = generate(*seed).only(&args.only);
            let (outcome, transactions) = run_scenario(&scenario, Rules::all());
            take(scenario, outcome, transactions);
        }
    }
    bar.finish_and_clear();
    report.seconds = begun.elapsed().as_secs_f64();
    unwritten.map_or(Ok(report), Err)
}

fn run_day(scenario: &Scenario) -> Outcome {
    run_scenario(scenario, Rules::all()).0
}

/// Becomes true on SIGINT or SIGTERM.
fn stopped_by_signals() -> anyhow::Result<Arc<AtomicBool>> {
    let stop = Arc::new(AtomicBool::new(false));
    let told = stop.clone();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    std::thread::spawn(move || {
        runtime.block_on(async {
            let terminated = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate());
            let Ok(mut terminated) = terminated else { return };
            tokio::select! {
                _ = tokio::signal::ctrl_c() => {}
                _ = terminated.recv() => {}
            }
            told.store(true, Ordering::Relaxed);
        });
    });
    Ok(stop)
}

/// Shown only on a terminal, and never with JSON output.
fn progress_bar(format: Format, days: usize) -> ProgressBar {
    let shown = format == Format::Human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(Some(days as u64), target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {pos} of {len} days {msg}") {
        bar.set_style(style);
    }
    bar
}
