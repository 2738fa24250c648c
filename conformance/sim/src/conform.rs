//! The work of `bellwether conform --level sim`: chooses the seeds, runs all parts, and shrinks failures.

#[cfg(any(debug_assertions, feature = "mutants"))]
pub mod mutants;
mod parts;
mod report;
pub mod watchdog;

use std::io;
use std::ops::ControlFlow;
use std::path::PathBuf;
use std::sync::atomic::AtomicBool;
use std::time::Instant;

use bellwether_broker::Rules;

use crate::{RunResult, Simulation, Size, USUAL_MS, parallel, shrink};
pub use parts::{Done, Part, Task};
pub use report::{FailedSimulation, Report};

/// The first this many failing simulations are shrunk.
pub const SHRUNK: usize = 3;
/// The default number of ordinary simulations.
const SEEDS: u64 = 100;

/// The clients of each simulation, and the faults that go with them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Workload {
    /// Clients of all kinds, several topics and an operator.
    Full,
    /// One producer and one reader.
    Light,
    /// Only transactional clients.
    Transactional,
    /// The light load, with many faults for the controller quorum.
    Quorum,
    /// Few clients, while brokers restart again and again.
    Restarts,
    /// A share group.
    Shares,
}

impl Workload {
    fn simulation(self, seed: u64, lasts_ms: u64) -> Simulation {
        match self {
            Workload::Transactional => Simulation::of_transactions(seed, lasts_ms),
            Workload::Quorum => Simulation::of_quorum(seed, lasts_ms),
            Workload::Restarts => Simulation::of_restarts(seed, lasts_ms),
            Workload::Shares => Simulation::of_shares(seed, lasts_ms),
            Workload::Full | Workload::Light => Simulation::of(seed, Size { lasts_ms, full: self == Workload::Full }),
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
    /// The clients of each simulation.
    pub workload: Workload,
    /// The first seed.
    pub seed: Option<u64>,
    /// The number of seeds.
    pub seeds: Option<u64>,
    /// Whether each part runs only a fifth of its default number of seeds, because the build is unoptimised.
    pub is_brief: bool,
    /// The seed of the timing, if it is not the seed of the clients and faults.
    pub timing: Option<u64>,
    /// Run only part I of N of the seeds.
    pub shard: Option<(u32, u32)>,
    /// The duration of each simulation.
    pub lasts_ms: Option<u64>,
    /// Whether each seed runs a second time, and must give the same trace.
    pub twice: bool,
    /// Whether the run ends at the first failure, without shrinking it.
    pub fail_fast: bool,
    /// The number of simulations that run at once.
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
    pub fn first_simulation(&self) -> Option<Simulation> {
        self.simulation_seeds().first().map(|seed| self.simulation(*seed))
    }

    /// The parts that will run.
    pub fn parts(&self) -> &[Part] {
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
        let default = if self.is_brief { default.div_ceil(5) } else { default };
        let count = self.seeds.unwrap_or(if self.seed.is_some() { 1 } else { default });
        let (shard, of) = self.shard.map_or((1, 1), |(shard, of)| (u64::from(shard), u64::from(of)));
        (first..first.saturating_add(count)).filter(|seed| seed % of == shard % of).collect()
    }

    fn simulation(&self, seed: u64) -> Simulation {
        let whole = self.workload.simulation(seed, self.lasts_ms.unwrap_or(USUAL_MS));
        let mut simulation = if self.only_numbers.is_empty() { whole } else { whole.only(&self.only_numbers) };
        simulation.seed = self.timing.unwrap_or(seed);
        simulation
    }

    /// Runs the simulation of a seed with all rules.
    fn simulate(&self, seed: u64) -> (Simulation, RunResult) {
        let simulation = self.simulation(seed);
        let mut result = crate::run(&simulation, Rules::all());
        if self.twice {
            let again = crate::run(&simulation, Rules::all());
            result.findings.extend(difference(&result, &again));
        }
        (simulation, result)
    }

    /// Describes the failure of a seed. With `rules`, the simulation is first shrunk under these rules.
    fn failure(
        &self,
        seed: u64,
        mut simulation: Simulation,
        mut result: RunResult,
        rules: Option<Rules>,
        stop: &AtomicBool,
    ) -> FailedSimulation {
        // In a simulation that is longer than the default, the numbers of the parts depend on its duration. So the
        // shrunk simulation keeps that duration. Otherwise the command that reproduces it would select other parts.
        let lasts_ms = simulation.lasts_ms;
        let keep_numbers = |mut simulation: Simulation| {
            if lasts_ms > USUAL_MS {
                simulation.lasts_ms = lasts_ms;
            }
            simulation
        };
        if let Some(rules) = rules.filter(|_| self.only_numbers.is_empty()) {
            let run_one = |simulation: &Simulation| crate::run(&keep_numbers(simulation.clone()), rules);
            (simulation, result) = shrink(&simulation, result, run_one, self.threads, stop);
            simulation = keep_numbers(simulation);
        }
        FailedSimulation { seed, again: self.command(seed, &simulation), simulation, result }
    }

    /// Whether the run goes on after the results so far.
    fn next_step(&self, report: &Report) -> ControlFlow<()> {
        if self.fail_fast && report.has_failed() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }

    /// The command that reproduces a simulation.
    fn command(&self, seed: u64, simulation: &Simulation) -> String {
        let mut command = format!("bellwether conform --level sim --seed {seed}{}", self.workload.flag());
        if simulation.lasts_ms != USUAL_MS {
            command += &format!(" --lasts {}", simulation.lasts_ms);
        }
        if simulation.seed != seed {
            command += &format!(" --timing {}", simulation.seed);
        }
        let (parts, whole) = (simulation.parts(), self.workload.simulation(seed, simulation.lasts_ms).parts());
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
    let Options { fail_fast, threads, .. } = *options;
    let mut report = Report::new(options.workload, seeds.len(), tasks.len());
    let has_work = |part: &Part| match part {
        Part::Simulations => !seeds.is_empty(),
        _ => tasks.iter().any(|task| task.part() == *part),
    };
    report.empty_parts = options.only_parts.iter().copied().filter(|part| !has_work(part)).collect();
    let run_task = |task: Task| {
        let outcome = task.run(options.out.as_deref());
        tick();
        outcome
    };
    parallel::in_order(&tasks, threads, stop, run_task, |task, outcome| {
        report.tasks.push(Done { task, outcome });
        options.next_step(&report)
    });
    if fail_fast && report.has_failed() {
        seeds.clear();
    }
    let mut written = Ok(());
    let simulate = |seed| options.simulate(seed);
    parallel::in_order(&seeds, threads, stop, simulate, |seed, (simulation, result)| {
        tick();
        if let Some(dir) = &options.out {
            written = std::fs::write(dir.join(&result.trace.path), result.text());
            if written.is_err() {
                return ControlFlow::Break(());
            }
        }
        report.add(seed, &simulation, &result);
        if result.complaint().is_some() {
            let rules = (report.failures.len() < SHRUNK && !fail_fast).then(Rules::all);
            report.failures.push(options.failure(seed, simulation, result, rules, stop));
        }
        options.next_step(&report)
    });
    report.duration = begun.elapsed();
    written.map(|()| report)
}

/// Describes where the second run of a simulation diverged from the first.
fn difference(first: &RunResult, second: &RunResult) -> Option<String> {
    let (first, second) = (&first.trace.lines, &second.trace.lines);
    let same = first.iter().zip(second).take_while(|(one, other)| one == other).count();
    let differs = same < first.len().max(second.len());
    differs.then(|| format!("the same seed gave a different trace the second time, from line {} on", same + 2))
}
