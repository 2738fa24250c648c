//! The results of a simulated run: what was run, what failed, and which situations never occurred.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_oracle::Coverage;
use bellwether_workload::history::{QueueCounts, TransactionCounts};

use super::{Done, Part, Workload};
use crate::batch::missing_in_shares;
use crate::{
    Activity, ENOUGH, ENOUGH_WITH_TRANSACTIONS, RunResult, Scenario, missing, missing_in_quorum,
    missing_in_transactions, situations,
};

/// A simulation that failed, possibly after shrinking.
pub struct FailedSimulation {
    /// The seed that its clients and faults come from.
    pub seed: u64,
    /// The command that reproduces it.
    pub again: String,
    pub scenario: Scenario,
    pub result: RunResult,
}

/// The results of a run. Except for the tasks, all fields describe only the ordinary simulations.
pub struct Report {
    workload: Workload,
    pub wanted_simulations: usize,
    pub wanted_tasks: usize,
    /// The parts that `--only` names, and that have no seed in this shard.
    pub empty_parts: Vec<Part>,
    pub tasks: Vec<Done>,
    pub failures: Vec<FailedSimulation>,
    /// The seeds of the simulations that have run.
    pub seeds: Vec<u64>,
    runs_with_transactions: usize,
    pub events: u64,
    /// The number of traces that the model explains.
    pub accepted: usize,
    pub simulated_seconds: f64,
    pub anomalies: BTreeMap<&'static str, u64>,
    pub transactions: TransactionCounts,
    pub queue: QueueCounts,
    pub coverage: Coverage,
    /// The situations that have occurred, of those that the coverage does not show.
    situations: BTreeSet<&'static str>,
    pub faults: BTreeMap<&'static str, u64>,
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

    pub(super) fn add(&mut self, seed: u64, scenario: &Scenario, result: &RunResult, activity: &Activity) {
        self.transactions += activity.transactions;
        self.queue += activity.queue;
        for (fault, count) in &activity.faults {
            *self.faults.entry(fault).or_default() += count;
        }
        self.seeds.push(seed);
        self.runs_with_transactions += usize::from(!scenario.transactional.is_empty());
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
        if self.workload == Workload::Shares {
            return missing_in_shares(&self.coverage);
        }
        let is_missing = |situation: &&str| !self.situations.contains(situation);
        let mut situations = Vec::new();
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

    pub fn has_failed(&self) -> bool {
        !self.failures.is_empty() || self.tasks.iter().any(|done| done.outcome.is_err())
    }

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
