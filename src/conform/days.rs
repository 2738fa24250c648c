//! `conform --level sim`: runs simulated clusters through days of faults, and checks their traces and clients.

use std::process::ExitCode;
use std::sync::atomic::AtomicBool;
use std::time::Instant;

use anyhow::Context as _;
use bellwether_broker::Rules;
use bellwether_sim::{Outcome, Scenario, Size, USUAL_MS, replay, run_days, run_scenario, shrink_freely};

use super::parts::{self, PARTS, Task};
use super::report::{Failure, Report};
use super::{Args, SHOWN, pages};
use crate::report::{progress_bar, shard};

#[derive(clap::Args, Debug)]
#[command(next_help_heading = "Simulated days")]
pub(super) struct SimArgs {
    /// Number of seeds [default: 100, or 1 with --seed]
    #[arg(long, value_name = "N")]
    pub seeds: Option<u64>,
    /// First seed
    #[arg(long, value_name = "S")]
    pub seed: Option<u64>,
    /// Keep the seed's clients and faults, but take the timing from this seed
    #[arg(long, value_name = "S", requires = "seed")]
    timing: Option<u64>,
    /// Run only part I of N of the seeds, to split them between N machines
    #[arg(long, value_name = "I/N", value_parser = shard)]
    shard: Option<(u32, u32)>,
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
    /// Use only a share group, its writers and its operator, on every day
    #[arg(long, conflicts_with_all = ["light", "transactions", "quorum", "restarts"])]
    shares: bool,
    /// Run each seed twice, and fail if the two traces differ
    #[arg(long)]
    twice: bool,
    /// End the day after this many simulated milliseconds [default: 10000]
    #[arg(long, value_name = "MS")]
    lasts: Option<u64>,
    /// Stop at the first failure, and do not shrink it
    #[arg(long)]
    fail_fast: bool,
    /// Number of threads [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
}

/// The clients of each day.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Clients {
    Full,
    Light,
    Transactional,
    /// The light load, on days that are about the quorum.
    Quorum,
    /// Few clients, on days that are about restarts.
    Restarts,
    /// A share group.
    Shares,
}

impl Clients {
    pub fn scenario(self, seed: u64, lasts_ms: u64) -> Scenario {
        match self {
            Clients::Transactional => Scenario::of_transactions(seed, lasts_ms),
            Clients::Quorum => Scenario::of_quorum(seed, lasts_ms),
            Clients::Restarts => Scenario::of_restarts(seed, lasts_ms),
            Clients::Shares => Scenario::of_shares(seed, lasts_ms),
            _ => Scenario::of(seed, Size { lasts_ms, full: self == Clients::Full }),
        }
    }

    /// What selects them on the command line.
    pub fn flag(self) -> &'static str {
        match self {
            Clients::Full => "",
            Clients::Light => " --light",
            Clients::Transactional => " --transactions",
            Clients::Quorum => " --quorum",
            Clients::Restarts => " --restarts",
            Clients::Shares => " --shares",
        }
    }
}

impl SimArgs {
    pub fn are_given(&self) -> bool {
        self.choose_days() || self.fail_fast || self.threads.is_some()
    }

    /// Whether any option is about particular days.
    fn choose_days(&self) -> bool {
        self.clients() != Clients::Full
            || self.twice
            || self.shard.is_some()
            || self.seeds.or(self.seed).or(self.lasts).is_some()
    }

    pub fn clients(&self) -> Clients {
        match (self.light, self.transactions, self.quorum, self.restarts) {
            (true, ..) => Clients::Light,
            (_, true, ..) => Clients::Transactional,
            (.., true, _) => Clients::Quorum,
            (.., true) => Clients::Restarts,
            _ if self.shares => Clients::Shares,
            _ => Clients::Full,
        }
    }

    /// `usual` is their number without --seed and --seeds.
    fn seeds(&self, usual: u64) -> Vec<u64> {
        let first = self.seed.unwrap_or(1);
        let count = self.seeds.unwrap_or(if self.seed.is_some() { 1 } else { usual });
        let (part, of) = self.shard.map_or((1, 1), |(part, of)| (u64::from(part), u64::from(of)));
        (first..first.saturating_add(count)).filter(|seed| seed % of == part % of).collect()
    }

    pub fn threads(&self) -> usize {
        self.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from)
    }
}

/// Makes the days that the command line asks for.
pub(super) struct Days<'a> {
    args: &'a SimArgs,
    clients: Clients,
    /// The parts to keep; all of them if empty.
    only: Vec<usize>,
}

impl Days<'_> {
    pub fn new(args: &Args, clients: Clients) -> anyhow::Result<Days<'_>> {
        if args.only.iter().all(|part| PARTS.contains(&part.as_str())) {
            return Ok(Days { args: &args.sim, clients, only: Vec::new() });
        }
        let number = |part: &String| {
            part.parse()
                .with_context(|| format!("--only: '{part}' is neither one of {} nor a number", PARTS.join(", ")))
        };
        Ok(Days { args: &args.sim, clients, only: args.only.iter().map(number).collect::<Result<_, _>>()? })
    }

    pub fn of(&self, seed: u64) -> Scenario {
        let whole = self.clients.scenario(seed, self.args.lasts.unwrap_or(USUAL_MS));
        let mut scenario = if self.only.is_empty() { whole } else { whole.only(&self.only) };
        scenario.day.seed = self.args.timing.unwrap_or(seed);
        scenario
    }

    /// The failure of a seed's day. With `rules`, the day is first made as small as possible.
    pub fn failure(
        &self,
        seed: u64,
        scenario: Scenario,
        outcome: Outcome,
        rules: Option<Rules>,
        stop: &AtomicBool,
    ) -> Failure {
        // The parts of a day that is longer than usual have other numbers when it is shorter.
        let lasts_ms = scenario.day.lasts_ms;
        let keeps_numbers = |scenario: &Scenario| lasts_ms <= USUAL_MS || scenario.day.lasts_ms == lasts_ms;
        let (mut scenario, mut outcome) = (scenario, outcome);
        if let Some(rules) = rules.filter(|_| self.only.is_empty()) {
            let run_day = |scenario: &Scenario| {
                let mut scenario = scenario.clone();
                scenario.day.lasts_ms = if keeps_numbers(&scenario) { scenario.day.lasts_ms } else { lasts_ms };
                run_scenario(&scenario, rules).0
            };
            (scenario, outcome) = shrink_freely(&scenario, outcome, run_day, self.args.threads(), stop);
            scenario.day.lasts_ms = if keeps_numbers(&scenario) { scenario.day.lasts_ms } else { lasts_ms };
        }
        Failure { seed, again: self.command(seed, &scenario), scenario, outcome }
    }

    /// The command that reproduces a day.
    fn command(&self, seed: u64, scenario: &Scenario) -> String {
        let mut command = format!("bellwether conform --level sim --seed {seed}{}", self.clients.flag());
        if scenario.day.lasts_ms != USUAL_MS {
            command += &format!(" --lasts {}", scenario.day.lasts_ms);
        }
        if scenario.day.seed != seed {
            command += &format!(" --timing {}", scenario.day.seed);
        }
        let (parts, whole) = (scenario.parts(), self.clients.scenario(seed, scenario.day.lasts_ms).parts());
        if parts != whole {
            // An empty list would keep everything, so a number that no part has stands for it.
            let none = whole.iter().max().filter(|_| parts.is_empty()).map(|last| last + 1);
            command +=
                &format!(" --only {}", parts.iter().chain(&none).map(usize::to_string).collect::<Vec<_>>().join(","));
        }
        command
    }
}

pub(super) fn run(args: &Args, stop: &AtomicBool) -> anyhow::Result<ExitCode> {
    if let Some(dir) = &args.out {
        std::fs::create_dir_all(dir).with_context(|| format!("--out {}", dir.display()))?;
    }
    let (begun, days, fail_fast) = (Instant::now(), Days::new(args, args.sim.clients())?, args.sim.fail_fast);
    anyhow::ensure!(days.only.is_empty() || args.sim.seed.is_some(), "--only with numbers needs --seed");
    let parts: Vec<&str> = match (args.only.is_empty(), args.sim.choose_days()) {
        (true, false) => PARTS.into(),
        (false, _) if days.only.is_empty() => args.only.iter().map(String::as_str).collect(),
        _ => vec!["days"],
    };
    let tasks = Task::all(&parts, |usual| args.sim.seeds(usual));
    let mut seeds = if parts.contains(&"days") { args.sim.seeds(100) } else { Vec::new() };
    let bar = progress_bar(args.format, tasks.len() + seeds.len());
    let mut report = Report::new((seeds.len(), tasks.len()), args.sim.clients());
    report.tasks = parts::run(&tasks, args.sim.threads(), fail_fast, args.out.as_deref(), stop, || bar.inc(1));
    if fail_fast && report.has_failed() {
        seeds.clear();
    }
    let (mut unwritten, mut next) = (None, seeds.iter().copied());
    run_days(
        &seeds,
        |seed| days.of(seed),
        Rules::all(),
        args.sim.twice,
        args.sim.threads(),
        stop,
        |scenario, outcome, activity| {
            bar.inc(1);
            if let Some(dir) = &args.out
                && let Err(error) = std::fs::write(dir.join(&outcome.trace.path), outcome.text())
            {
                unwritten = Some(anyhow::Error::new(error).context(format!("--out {}", dir.display())));
                return false;
            }
            let seed = next.next().unwrap_or_default();
            report.add(seed, &scenario, &outcome, &activity);
            if outcome.complaint().is_some() {
                let rules = (report.failures.len() < SHOWN && !fail_fast).then(Rules::all);
                report.failures.push(days.failure(seed, scenario, outcome, rules, stop));
            }
            !(fail_fast && report.has_failed())
        },
    );
    bar.finish_and_clear();
    report.duration = begun.elapsed();
    unwritten.map_or(Ok(()), Err)?;
    let page =
        || pages::of_days(&report, seeds.first().map(|seed| days.of(*seed)), |scenario| replay(scenario, Rules::all()));
    args.publish(|| report.human(), || report.json(), || report.junit(), page)?;
    Ok(report.exit_code())
}
