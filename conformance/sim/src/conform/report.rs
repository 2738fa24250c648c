//! The results of a simulated run: what was run, what failed, and which situations never occurred.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_oracle::Coverage;
use bellwether_workload::history::{QueueCounts, TransactionCounts};

use super::{Done, Part, Workload};
use crate::batch::{
    ENOUGH, ENOUGH_WITH_TRANSACTIONS, missing, missing_in_quorum, missing_in_shares, missing_in_transactions,
};
use crate::{RunResult, Simulation, situations};

/// A simulation that failed, possibly after shrinking.
pub struct FailedSimulation {
    /// The seed that its clients and faults come from.
    pub seed: u64,
    /// The command that reproduces it.
    pub again: String,
    /// Its clients and faults.
    pub simulation: Simulation,
    /// Its trace, and what went wrong.
    pub result: RunResult,
}

/// The results of a run. Except for the tasks, all fields describe only the ordinary simulations.
pub struct Report {
    workload: Workload,
    /// The number of simulations that were asked for.
    pub wanted_simulations: usize,
    /// The number of tasks that were asked for.
    pub wanted_tasks: usize,
    /// The parts that `--only` names, and that have no seed in this shard.
    pub empty_parts: Vec<Part>,
    /// The tasks that have ended, in their order.
    pub tasks: Vec<Done>,
    /// The simulations that failed, in the order of their seeds.
    pub failures: Vec<FailedSimulation>,
    /// The seeds of the simulations that have run.
    pub seeds: Vec<u64>,
    runs_with_transactions: usize,
    /// The number of events in all traces.
    pub events: u64,
    /// The number of traces that the model explains.
    pub accepted: usize,
    /// The simulated time that passed.
    pub simulated_seconds: f64,
    /// How often clients saw each kind of anomaly.
    pub anomalies: BTreeMap<&'static str, u64>,
    /// How much the transactional clients did.
    pub transactions: TransactionCounts,
    /// How much the members of share groups did.
    pub queue: QueueCounts,
    /// Which of the model's actions and outcomes occurred.
    pub coverage: Coverage,
    /// The situations that have occurred, of those that the coverage does not show.
    situations: BTreeSet<&'static str>,
    /// How often each fault was injected.
    pub faults: BTreeMap<&'static str, u64>,
    /// The real time of the whole run, with its tasks.
    pub duration: Duration,
}

impl Report {
    pub(super) fn new(workload: Workload, wanted_simulations: usize, wanted_tasks: usize) -> Report {
        Report {
            workload,
            wanted_simulations,
            wanted_tasks,
            empty_parts: Vec::new(),
            tasks: Vec::new(),
            failures: Vec::new(),
            seeds: Vec::new(),
            runs_with_transactions: 0,
            events: 0,
            accepted: 0,
            simulated_seconds: 0.0,
            anomalies: BTreeMap::new(),
            transactions: TransactionCounts::default(),
            queue: QueueCounts::default(),
            coverage: Coverage::default(),
            situations: BTreeSet::new(),
            faults: BTreeMap::new(),
            duration: Duration::ZERO,
        }
    }

    pub(super) fn add(&mut self, seed: u64, simulation: &Simulation, result: &RunResult) {
        let activity = &result.activity;
        self.transactions += activity.transactions;
        self.queue += activity.queue;
        for (fault, count) in &activity.faults {
            *self.faults.entry(fault).or_default() += count;
        }
        self.seeds.push(seed);
        self.runs_with_transactions += usize::from(!simulation.transactional.is_empty());
        self.events += result.trace.lines.len() as u64;
        self.accepted += usize::from(result.verdict.accepted);
        self.simulated_seconds += result.simulated.as_secs_f64();
        for (kind, count) in &result.anomalies {
            *self.anomalies.entry(kind).or_default() += count;
        }
        self.coverage.add(&result.verdict.coverage);
        self.situations.extend(situations::find(&result.trace.lines));
    }

    /// The expected situations that never occurred. A light load, or a run of few simulations, expects none.
    pub fn missing(&self) -> Vec<&'static str> {
        if matches!(self.workload, Workload::Light | Workload::Restarts) || self.seeds.len() < ENOUGH {
            return Vec::new();
        }
        let is_missing = |situation: &&str| !self.situations.contains(situation);
        let mut situations = Vec::new();
        if self.workload == Workload::Shares {
            situations.extend(missing_in_shares(&self.coverage));
            situations.extend(situations::OF_SHARES.into_iter().filter(is_missing));
            return situations;
        }
        if self.workload == Workload::Full {
            situations.extend(missing(&self.coverage));
            situations.extend(situations::OF_GROUPS.into_iter().filter(is_missing));
        }
        if self.workload != Workload::Transactional {
            situations.extend(missing_in_quorum(&self.coverage));
        }
        if self.runs_with_transactions >= ENOUGH_WITH_TRANSACTIONS {
            situations.extend(missing_in_transactions(&self.transactions, &self.coverage));
            situations.extend(situations::OF_TRANSACTIONS.into_iter().filter(is_missing));
        }
        situations
    }

    /// Whether a simulation or a task has failed.
    pub fn has_failed(&self) -> bool {
        !self.failures.is_empty() || self.tasks.iter().any(|done| done.outcome.is_err())
    }

    /// Whether everything that was asked for has run.
    pub fn is_complete(&self) -> bool {
        self.seeds.len() == self.wanted_simulations && self.tasks.len() == self.wanted_tasks
    }

    /// A failure outranks an incomplete run. A missing situation counts only in a complete run.
    pub fn exit_code(&self) -> u8 {
        if self.has_failed() {
            1
        } else if !self.is_complete() {
            3
        } else if !self.missing().is_empty() {
            1
        } else if !self.empty_parts.is_empty() {
            3
        } else {
            0
        }
    }
}
