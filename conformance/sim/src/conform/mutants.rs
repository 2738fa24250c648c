//! Searches for the first seed whose simulation fails when a rule of the broker is switched off.

use std::io;
use std::ops::ControlFlow;
use std::sync::atomic::AtomicBool;
use std::time::{Duration, Instant};

use bellwether_broker::Rules;
use bellwether_trace::Rule;

use super::{FailedSimulation, Options, Workload};
use crate::{UNNOTICED, parallel, run, timed_scenario};

/// The default number of seeds to try for each rule.
const SEEDS: u64 = 300;

/// Ordinary simulations detect the mutants of these rules too seldom.
const ABOUT_RESTARTS: [Rule; 3] = [Rule::FetchBrokerEpoch, Rule::HeartbeatBrokerEpoch, Rule::ConsumerCommonEpoch];

/// The result of the search for one mutant.
pub struct MutantResult {
    /// The rule that was switched off.
    pub rule: Rule,
    /// The seed that caught the mutant, and its failure.
    pub caught: Option<(u64, String)>,
    /// That seed's simulation after shrinking, if it was shrunk, and how long the shrinking took.
    pub smallest: Option<(FailedSimulation, Duration)>,
    /// The number of seeds that were tried.
    pub runs: usize,
}

impl MutantResult {
    /// The known reason why simulations miss this mutant, if they have missed it.
    pub fn reason(&self) -> Option<&'static str> {
        UNNOTICED.iter().find(|(rule, _)| *rule == self.rule && self.caught.is_none()).map(|(_, why)| *why)
    }

    /// Whether the mutant was missed without a known reason.
    pub fn is_unexplained(&self) -> bool {
        self.caught.is_none() && self.reason().is_none()
    }
}

/// Looks for the first simulation that fails without `rule`, and passes with it. Fails only if the trace of that
/// simulation cannot be written.
pub fn search(options: &Options, rule: Rule, shrinks: bool, stop: &AtomicBool) -> io::Result<MutantResult> {
    // Ordinary simulations have no compacted topic that is ever cleaned.
    if rule.model() == "compaction" {
        return search_timed(options, rule, "replica-away");
    }
    // Under load, a deposed coordinator mostly has a change that it cannot commit, and tells producers to retry.
    if rule == Rule::TxnReplyCurrent {
        return search_timed(options, rule, "coordinator-cut-off");
    }
    // A leader must read again in the same epoch, from a deposed coordinator that has nothing left to commit.
    if rule == Rule::ShareReadCurrent {
        return search_timed(options, rule, "share-reset-deposed");
    }
    // The producers of ordinary simulations send their first batch alone, so no other can overtake it.
    if rule == Rule::IdempotenceFirstSequence {
        return search_timed(options, rule, "first-batch-refused");
    }
    // Ordinary simulations lose a disk only in a crash, and unregister no broker.
    if rule == Rule::RegistrationAllLogs {
        return search_timed(options, rule, "log-missing");
    }
    if rule == Rule::RegistrationAfterUnregister {
        return search_timed(options, rule, "broker-unregistered");
    }
    // In ordinary simulations, every controller returns within seconds.
    if rule == Rule::QuorumObserverStands {
        return search_timed(options, rule, "observer-stands");
    }
    let workload = match rule.id().split_once('.') {
        Some(("txn" | "eos", _)) => Workload::Transactional,
        Some(("quorum", _)) => Workload::Quorum,
        Some(("share", _)) => Workload::Shares,
        _ if ABOUT_RESTARTS.contains(&rule) => Workload::Restarts,
        _ => options.workload,
    };
    let (options, rules) = (Options { workload, ..options.clone() }, Rules::without(rule));
    let has_only = !options.only_parts.is_empty() || !options.only_numbers.is_empty();
    let (first, count) = (options.seed.unwrap_or(1), options.seeds.unwrap_or(if has_only { 1 } else { SEEDS }));
    let seeds: Vec<u64> = (first..first.saturating_add(count)).collect();
    let (mut runs, mut failed) = (0, None);
    let simulate = |seed| run(&options.simulation(seed), rules);
    parallel::in_order(&seeds, options.threads, stop, simulate, |seed, result| {
        runs += 1;
        let simulation = options.simulation(seed);
        // A simulation that also fails with all rules on says nothing about this rule.
        if result.complaint().is_none() || run(&simulation, Rules::all()).complaint().is_some() {
            return ControlFlow::Continue(());
        }
        failed = Some((seed, simulation, result));
        ControlFlow::Break(())
    });
    let Some((seed, simulation, result)) = failed else {
        return Ok(MutantResult { rule, caught: None, smallest: None, runs });
    };
    if let Some(dir) = &options.out {
        std::fs::write(dir.join(format!("{rule}.ndjson")), result.text())?;
    }
    let (caught, begun) = (result.complaint().map(|what| (seed, what)), Instant::now());
    let smallest = shrinks.then(|| {
        let mut failure = options.failure(seed, simulation, result, Some(rules), stop);
        failure.again += &format!(" --mutant {rule}");
        (failure, begun.elapsed())
    });
    Ok(MutantResult { rule, caught, smallest, runs })
}

/// Runs a timed scenario once, in place of simulations.
fn search_timed(options: &Options, rule: Rule, name: &str) -> io::Result<MutantResult> {
    let seed = options.seed.unwrap_or(1);
    let result = timed_scenario(name, seed, Rules::without(rule));
    let complaint = result.complaint().filter(|_| timed_scenario(name, seed, Rules::all()).complaint().is_none());
    if let Some(dir) = options.out.as_ref().filter(|_| complaint.is_some()) {
        std::fs::write(dir.join(format!("{rule}.ndjson")), result.text())?;
    }
    Ok(MutantResult { rule, caught: complaint.map(|what| (seed, what)), smallest: None, runs: 1 })
}
