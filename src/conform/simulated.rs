//! The options of `conform --level sim`, which runs simulated clusters through faults.

use std::process::ExitCode;
use std::sync::atomic::AtomicBool;

use anyhow::Context as _;
use bellwether_sim::conform::{self, Options, Part, Workload};

use super::{Args, pages, report};
use crate::report::{announce, counted, listed, progress_bar, shard};

#[derive(clap::Args, Debug)]
#[command(next_help_heading = "Simulations")]
pub(super) struct SimArgs {
    /// Number of seeds [default: 100, 20 in an unoptimised build, or 1 with --seed]
    #[arg(long, value_name = "N")]
    pub seeds: Option<u64>,
    /// First seed
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Keep the seed's clients and faults, but take the timing from this seed
    #[arg(long, value_name = "S", requires = "seed")]
    timing: Option<u64>,
    /// Run only part I of N of the seeds, to split them between N machines
    #[arg(long, value_name = "I/N", value_parser = shard)]
    shard: Option<(u32, u32)>,
    /// Use one producer, at 20 records per second, and one reader instead of the full load
    #[arg(long)]
    light: bool,
    /// Use only transactional producers and consumers that read committed, in every simulation
    #[arg(long, conflicts_with = "light")]
    transactions: bool,
    /// Use the light load, three or five controllers in every simulation, and many more faults for them
    #[arg(long, conflicts_with_all = ["light", "transactions"])]
    quorum: bool,
    /// Use few clients and one controller, and kill brokers again and again: with late requests, or unclean elections
    #[arg(long, conflicts_with_all = ["light", "transactions", "quorum"])]
    restarts: bool,
    /// Use only a share group, its writers and its operator, in every simulation
    #[arg(long, conflicts_with_all = ["light", "transactions", "quorum", "restarts"])]
    shares: bool,
    /// Run each seed twice, and fail if the two traces differ
    #[arg(long)]
    twice: bool,
    /// End each simulation after this many simulated milliseconds [default: 10000]
    #[arg(long, value_name = "MS")]
    lasts: Option<u64>,
    /// Stop at the first failure, and do not shrink it
    #[arg(long)]
    fail_fast: bool,
    /// Number of threads [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
}

impl SimArgs {
    pub fn are_given(&self) -> bool {
        self.options().chooses_simulations() || self.fail_fast || self.threads.is_some()
    }

    fn options(&self) -> Options {
        let workloads = [
            (self.light, Workload::Light),
            (self.transactions, Workload::Transactional),
            (self.quorum, Workload::Quorum),
            (self.restarts, Workload::Restarts),
            (self.shares, Workload::Shares),
        ];
        Options {
            workload: workloads.into_iter().find(|(is_given, _)| *is_given).map_or(Workload::Full, |(_, given)| given),
            seed: self.seed,
            seeds: self.seeds,
            is_brief: false,
            timing: self.timing,
            shard: self.shard,
            lasts_ms: self.lasts,
            twice: self.twice,
            fail_fast: self.fail_fast,
            threads: self.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from),
            only_parts: Vec::new(),
            only_numbers: Vec::new(),
            out: None,
        }
    }
}

/// The options of a simulated run. Creates the folder of `--out`.
pub(super) fn options(args: &Args) -> anyhow::Result<Options> {
    let mut options = before_skipping(args)?;
    // An unoptimised build is some fifteen times slower, and serves a first look.
    options.is_brief = cfg!(debug_assertions) && args.only.is_empty() && !options.chooses_simulations();
    if args.skip.is_empty() {
        return Ok(options);
    }
    let mut only_parts = options.parts().to_vec();
    for name in &args.skip {
        let all = Part::ALL.map(Part::name).join(", ");
        let skipped = Part::named(name).with_context(|| format!("--skip: '{name}' is not one of {all}"))?;
        only_parts.retain(|part| *part != skipped);
    }
    anyhow::ensure!(!only_parts.is_empty(), "--skip leaves nothing to check");
    Ok(Options { only_parts, ..options })
}

fn before_skipping(args: &Args) -> anyhow::Result<Options> {
    args.out.iter().try_for_each(std::fs::create_dir_all).with_context(|| out_flag(args))?;
    let options = Options { out: args.out.clone(), ..args.sim.options() };
    if let Some(only_parts) = args.only.iter().map(|name| Part::named(name)).collect() {
        return Ok(Options { only_parts, ..options });
    }
    let parts = Part::ALL.map(Part::name).join(", ");
    let number = |text: &String| {
        text.parse().with_context(|| format!("--only: '{text}' is neither one of {parts} nor a number"))
    };
    Ok(Options { only_numbers: args.only.iter().map(number).collect::<Result<_, _>>()?, ..options })
}

/// The context of an error in writing a trace.
pub(super) fn out_flag(args: &Args) -> String {
    format!("--out {}", args.out.clone().unwrap_or_default().display())
}

pub(super) fn run(args: &Args, stop: &AtomicBool) -> anyhow::Result<ExitCode> {
    let options = options(args)?;
    anyhow::ensure!(options.only_numbers.is_empty() || options.seed.is_some(), "--only with numbers needs --seed");
    let bar = progress_bar(args.format, options.count());
    let parts = listed(&Vec::from_iter(options.parts().iter().map(|part| part.name().to_owned())));
    let mut plan = format!("Checking simulated clusters in {}: {parts}.", counted(options.count(), "run"));
    if options.is_brief {
        plan += " This build is unoptimised, so it runs only a fifth of the seeds.";
    }
    announce(&bar, args.format, &plan);
    let report = conform::run(&options, stop, || bar.inc(1));
    bar.finish_and_clear();
    let report = report.with_context(|| out_flag(args))?;
    args.publish(
        || report::human(&report),
        || report::json(&report),
        || report::xml(&report),
        || pages::of_simulations(&report, options.first_simulation()),
    )?;
    Ok(report.exit_code().into())
}
