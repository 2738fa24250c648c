//! The work of `bellwether conform --level sim`: chooses the seeds, runs all parts, and shrinks failures.

#[cfg(any(debug_assertions, feature = "mutants"))]
pub mod mutants;
mod parts;
mod report;
pub mod watchdog;

use std::io;
use std::path::PathBuf;
use std::sync::atomic::AtomicBool;
use std::time::Instant;

use bellwether_broker::Rules;

use crate::{RunResult, Scenario, Size, USUAL_MS, run_scenario, run_simulations, shrink_freely};
pub use parts::{Done, Part, Task};
pub use report::{FailedSimulation, Report};

/// The first this many failing simulations are shrunk.
pub const SHRUNK: usize = 3;
/// The default number of ordinary simulations.
const SEEDS: u64 = 100;

/// The clients of each simulation, and the faults that go with them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Workload {
    Full,
    Light,
    Transactional,
    /// The light load, with many faults for the controller quorum.
    Quorum,
    /// Few clients, while brokers restart again and again.
    Restarts,
    /// A share group.
    Shares,
}

impl Workload {
    fn scenario(self, seed: u64, lasts_ms: u64) -> Scenario {
        match self {
            Workload::Transactional => Scenario::of_transactions(seed, lasts_ms),
            Workload::Quorum => Scenario::of_quorum(seed, lasts_ms),
            Workload::Restarts => Scenario::of_restarts(seed, lasts_ms),
            Workload::Shares => Scenario::of_shares(seed, lasts_ms),
            _ => Scenario::of(seed, Size { lasts_ms, full: self == Workload::Full }),
        }
    }

    /// The flag that selects the workload, with a space before it.
    fn flag(self) -> &'static str {
        match self {
            Workload::Full => "",
            Workload::Light => " --light",
            Workload::Transactional => " --transactions",
            Workload::Quorum => " --quorum",
            Workload::Restarts => " --restarts",
            Workload::Shares => " --shares",
        }
    }
}

/// What to run. The fields are the command's flags, which `bellwether conform --help` describes.
#[derive(Clone, Debug)]
pub struct Options {
    pub workload: Workload,
    pub seed: Option<u64>,
    pub seeds: Option<u64>,
    pub timing: Option<u64>,
    pub shard: Option<(u32, u32)>,
    pub lasts_ms: Option<u64>,
    pub twice: bool,
    pub fail_fast: bool,
    pub threads: usize,
    /// The parts that `--only` names.
    pub only_parts: Vec<Part>,
    /// The clients and faults that `--only` keeps; all of them if empty.
    pub only_numbers: Vec<usize>,
    /// An existing folder for the traces.
    pub out: Option<PathBuf>,
}

impl Options {
    /// Whether any option is about particular simulations. If so, the other parts run only on request.
    pub fn chooses_simulations(&self) -> bool {
        self.workload != Workload::Full
            || self.twice
            || self.shard.is_some()
            || self.seeds.or(self.seed).or(self.lasts_ms).is_some()
    }

    /// The number of tasks and simulations that [`run`] will run.
    pub fn count(&self) -> usize {
        self.tasks().len() + self.simulation_seeds().len()
    }

    /// The first ordinary simulation, if any will run.
    pub fn first_scenario(&self) -> Option<Scenario> {
        self.simulation_seeds().first().map(|seed| self.scenario(*seed))
    }

    fn parts(&self) -> &[Part] {
        if !self.only_parts.is_empty() {
            &self.only_parts
        } else if self.only_numbers.is_empty() && !self.chooses_simulations() {
            &Part::ALL
        } else {
            &[Part::Simulations]
        }
    }

    fn tasks(&self) -> Vec<Task> {
        Task::all(self.parts(), |default| self.seeds_or(default))
    }

    fn simulation_seeds(&self) -> Vec<u64> {
        if self.parts().contains(&Part::Simulations) { self.seeds_or(SEEDS) } else { Vec::new() }
    }

    /// The seeds of this shard. `default` is the number of seeds without `--seed` and `--seeds`.
    fn seeds_or(&self, default: u64) -> Vec<u64> {
        let first = self.seed.unwrap_or(1);
        let count = self.seeds.unwrap_or(if self.seed.is_some() { 1 } else { default });
        let (shard, of) = self.shard.map_or((1, 1), |(shard, of)| (u64::from(shard), u64::from(of)));
        (first..first.saturating_add(count)).filter(|seed| seed % of == shard % of).collect()
    }

    fn scenario(&self, seed: u64) -> Scenario {
        let whole = self.workload.scenario(seed, self.lasts_ms.unwrap_or(USUAL_MS));
        let mut scenario = if self.only_numbers.is_empty() { whole } else { whole.only(&self.only_numbers) };
        scenario.day.seed = self.timing.unwrap_or(seed);
        scenario
    }

    /// Describes the failure of a seed. With `rules`, the simulation is first shrunk under these rules.
    fn failure(
        &self,
        seed: u64,
        mut scenario: Scenario,
        mut result: RunResult,
        rules: Option<Rules>,
        stop: &AtomicBool,
    ) -> FailedSimulation {
        // In a simulation that is longer than the default, the numbers of the parts depend on its duration. So the
        // shrunk simulation keeps that duration. Otherwise the command that reproduces it would select other parts.
        let lasts_ms = scenario.day.lasts_ms;
        let keep_numbers = |mut scenario: Scenario| {
            if lasts_ms > USUAL_MS {
                scenario.day.lasts_ms = lasts_ms;
            }
            scenario
        };
        if let Some(rules) = rules.filter(|_| self.only_numbers.is_empty()) {
            let run_one = |scenario: &Scenario| run_scenario(&keep_numbers(scenario.clone()), rules).0;
            (scenario, result) = shrink_freely(&scenario, result, run_one, self.threads, stop);
            scenario = keep_numbers(scenario);
        }
        FailedSimulation { seed, again: self.command(seed, &scenario), scenario, result }
    }

    /// The command that reproduces a simulation.
    fn command(&self, seed: u64, scenario: &Scenario) -> String {
        let mut command = format!("bellwether conform --level sim --seed {seed}{}", self.workload.flag());
        if scenario.day.lasts_ms != USUAL_MS {
            command += &format!(" --lasts {}", scenario.day.lasts_ms);
        }
        if scenario.day.seed != seed {
            command += &format!(" --timing {}", scenario.day.seed);
        }
        let (parts, whole) = (scenario.parts(), self.workload.scenario(seed, scenario.day.lasts_ms).parts());
        if parts != whole {
            // An empty list would keep every part. To keep none, name a number that no part has.
            let none = whole.iter().max().filter(|_| parts.is_empty()).map(|last| last + 1);
            command +=
                &format!(" --only {}", parts.iter().chain(&none).map(usize::to_string).collect::<Vec<_>>().join(","));
        }
        command
    }
}

/// Runs the selected parts until they end or `stop` is set. `tick` is called after each task and each simulation. Fails
/// only if a simulation's trace cannot be written.
pub fn run(options: &Options, stop: &AtomicBool, tick: impl Fn() + Sync) -> io::Result<Report> {
    let (begun, tasks, mut seeds) = (Instant::now(), options.tasks(), options.simulation_seeds());
    let Options { fail_fast, twice, threads, .. } = *options;
    let mut report = Report::new(options.workload, seeds.len(), tasks.len());
    let has_work = |part: &Part| match part {
        Part::Simulations => !seeds.is_empty(),
        _ => tasks.iter().any(|task| task.part() == *part),
    };
    report.empty_parts = options.only_parts.iter().copied().filter(|part| !has_work(part)).collect();
    report.tasks = parts::run(&tasks, threads, fail_fast, options.out.as_deref(), stop, &tick);
    if fail_fast && report.has_failed() {
        seeds.clear();
    }
    let mut written = Ok(());
    let generate = |seed| options.scenario(seed);
    run_simulations(&seeds, generate, Rules::all(), twice, threads, stop, |scenario, result, activity| {
        tick();
        if let Some(dir) = &options.out {
            written = std::fs::write(dir.join(&result.trace.path), result.text());
            if written.is_err() {
                return false;
            }
        }
        // Results arrive in seed order. Do not use the scenario's own seed, which `--timing` may have replaced.
        let seed = seeds[report.seeds.len()];
        report.add(seed, &scenario, &result, &activity);
        if result.complaint().is_some() {
            let rules = (report.failures.len() < SHRUNK && !fail_fast).then(Rules::all);
            report.failures.push(options.failure(seed, scenario, result, rules, stop));
        }
        !(fail_fast && report.has_failed())
    });
    report.duration = begun.elapsed();
    written.map(|()| report)
}
