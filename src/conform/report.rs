//! What `conform --level sim` prints: what was run, what failed, and how to run it again.

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::process::ExitCode;
use std::time::Duration;

use bellwether_oracle::Coverage;
use bellwether_sim::{
    Activity, ENOUGH, ENOUGH_WITH_TRANSACTIONS, Outcome, Scenario, diagram, missing, missing_in_quorum,
    missing_in_shares, missing_in_transactions,
};
use bellwether_workload::history::{QueueCounts, TransactionCounts};
use serde_json::{Value, json};

use super::days::Clients;
use super::parts::{Done, PARTS};
use super::{SHOWN, counted};
use crate::report::junit::{Case, CaseResult, junit};

/// Maximum number of steps in a diagram.
const STEPS: usize = 24;

/// A failed day, after shrinking, and its outcome.
pub(super) struct Failure {
    /// The seed that its clients and faults come from.
    pub seed: u64,
    /// The command that reproduces it.
    pub again: String,
    pub scenario: Scenario,
    pub outcome: Outcome,
}

pub(super) struct Report {
    /// The numbers of days and of other tasks that were requested.
    wanted: usize,
    wanted_tasks: usize,
    pub tasks: Vec<Done>,
    clients: Clients,
    pub failures: Vec<Failure>,
    seeds: Vec<u64>,
    runs: usize,
    runs_with_transactions: usize,
    events: u64,
    accepted: usize,
    simulated: f64,
    anomalies: BTreeMap<&'static str, u64>,
    transactions: TransactionCounts,
    queue: QueueCounts,
    coverage: Coverage,
    faults: BTreeMap<&'static str, u64>,
    pub duration: Duration,
}

impl Report {
    pub fn new((wanted, wanted_tasks): (usize, usize), clients: Clients) -> Report {
        Report {
            wanted,
            wanted_tasks,
            tasks: Vec::new(),
            clients,
            failures: Vec::new(),
            seeds: Vec::new(),
            runs: 0,
            runs_with_transactions: 0,
            events: 0,
            accepted: 0,
            simulated: 0.0,
            anomalies: BTreeMap::new(),
            transactions: TransactionCounts::default(),
            queue: QueueCounts::default(),
            coverage: Coverage::default(),
            faults: BTreeMap::new(),
            duration: Duration::ZERO,
        }
    }

    pub fn add(&mut self, seed: u64, scenario: &Scenario, outcome: &Outcome, activity: &Activity) {
        self.transactions += activity.transactions;
        self.queue += activity.queue;
        for (fault, count) in &activity.faults {
            *self.faults.entry(fault).or_default() += count;
        }
        self.seeds.push(seed);
        self.runs += 1;
        self.runs_with_transactions += usize::from(!scenario.transactional.is_empty());
        self.events += outcome.trace.lines.len() as u64;
        self.accepted += usize::from(outcome.verdict.accepted);
        self.simulated += outcome.simulated.as_secs_f64();
        for (kind, count) in &outcome.anomalies {
            *self.anomalies.entry(kind).or_default() += count;
        }
        self.coverage.add(&outcome.verdict.coverage);
    }

    /// Expected situations that never occurred. With a light load or only a few days, some are bound to be missing.
    fn missing(&self) -> Vec<&'static str> {
        if matches!(self.clients, Clients::Light | Clients::Restarts) || self.runs < ENOUGH {
            return Vec::new();
        }
        if self.clients == Clients::Shares {
            return missing_in_shares(&self.coverage);
        }
        let mut situations = if self.clients == Clients::Full { missing(&self.coverage) } else { Vec::new() };
        if self.clients != Clients::Transactional {
            situations.extend(missing_in_quorum(&self.coverage));
        }
        if self.runs_with_transactions >= ENOUGH_WITH_TRANSACTIONS {
            situations.extend(missing_in_transactions(&self.transactions, &self.coverage));
        }
        situations
    }

    pub fn has_failed(&self) -> bool {
        !self.failures.is_empty() || self.tasks.iter().any(|done| done.outcome.is_err())
    }

    fn is_complete(&self) -> bool {
        self.runs == self.wanted && self.tasks.len() == self.wanted_tasks
    }

    pub fn exit_code(&self) -> ExitCode {
        if self.has_failed() {
            ExitCode::from(1)
        } else if !self.is_complete() {
            ExitCode::from(3)
        } else {
            ExitCode::from(u8::from(!self.missing().is_empty()))
        }
    }

    fn ok(&self) -> bool {
        !self.has_failed() && self.is_complete() && self.missing().is_empty()
    }

    pub fn json(&self) -> Value {
        let rejected = self.failures.iter().filter_map(|failure| {
            let at = failure.outcome.verdict.rejected_at.as_ref()?;
            Some(json!({
                "seed": failure.seed, "trace": at.file, "line": at.line, "id": at.id, "why": at.why,
            }))
        });
        let failures = self.failures.iter().map(|failure| {
            json!({
                "seed": failure.seed, "why": failure.outcome.complaint(),
                "again": failure.again, "findings": failure.outcome.findings,
            })
        });
        let check = |Done { task, outcome }: &Done| {
            let result = if outcome.is_ok() { "passed" } else { "failed" };
            json!({"id": task.name(), "result": result, "why": outcome.as_ref().err(), "again": task.again()})
        };
        json!({
            "command": "conform",
            "ok": self.ok(),
            "level": "sim",
            "runs": self.runs,
            "events": self.events,
            "accepted": self.accepted,
            "seconds": self.duration.as_secs_f64(),
            "simulated_seconds": self.simulated,
            "rejected": rejected.collect::<Vec<_>>(),
            "failures": failures.collect::<Vec<_>>(),
            "anomalies": self.anomalies,
            "faults": self.faults,
            "transactions": self.transactions,
            "shares": self.queue,
            "coverage": {"actions": self.coverage.actions, "missing": self.missing()},
            "checks": Vec::from_iter(self.tasks.iter().map(check)),
            "mutants": [],
        })
    }

    pub fn junit(&self) -> String {
        let case = |name: String, result| Case { class: "sim".into(), name, duration: Duration::ZERO, result };
        let day = |seed: &u64| {
            let failure = self.failures.iter().find(|failure| failure.seed == *seed);
            let failed = |failure: &Failure| {
                CaseResult::Failed(failure.outcome.complaint().unwrap_or_default(), failure.to_string())
            };
            case(format!("seed {seed}"), failure.map_or(CaseResult::Passed, failed))
        };
        let task = |Done { task, outcome }: &Done| {
            let failed = |why: &String| CaseResult::Failed(why.clone(), task.again());
            case(task.name(), outcome.as_ref().map_or_else(failed, |_| CaseResult::Passed))
        };
        let mut cases: Vec<Case> = self.tasks.iter().map(task).chain(self.seeds.iter().map(day)).collect();
        let missing = self.missing().into_iter().map(|situation| format!("there was never {situation}"));
        cases.extend(missing.map(|why| case(why.clone(), CaseResult::Failed(why, String::new()))));
        if !self.is_complete() {
            cases.push(case("the other seeds".into(), CaseResult::Error("the run was stopped".into())));
        }
        junit("bellwether conform", &cases, self.duration)
    }

    pub fn human(&self) -> String {
        let mut out: String = self.failures.iter().take(SHOWN).map(Failure::to_string).collect();
        for Failure { seed, outcome, .. } in self.failures.iter().skip(SHOWN) {
            let _ = writeln!(out, "seed {seed} FAILED: {}", outcome.complaint().unwrap_or_default());
        }
        out + &self.summary()
    }

    /// What was run, and what was not.
    pub fn summary(&self) -> String {
        self.of_tasks() + &if self.wanted > 0 { self.of_days() } else { String::new() }
    }

    fn of_tasks(&self) -> String {
        let mut out = String::new();
        for (task, why) in self.tasks.iter().filter_map(|done| Some((done.task, done.outcome.as_ref().err()?))) {
            let _ = writeln!(out, "{} FAILED: {why}\n  to reproduce: {}", task.name(), task.again());
        }
        for part in PARTS {
            let own = || self.tasks.iter().filter(|done| done.task.part() == part);
            let (passed, all) = (own().filter(|done| done.outcome.is_ok()).count(), own().count());
            let _ = match own().flat_map(|done| &done.outcome).sum::<usize>() {
                _ if all == 0 => Ok(()),
                0 => writeln!(out, "{part}: {passed} of {all} runs passed"),
                answers => writeln!(out, "{part}: {passed} of {all} scripts passed, with {answers} answers"),
            };
        }
        if self.tasks.len() < self.wanted_tasks {
            out += "INCOMPLETE: stopped before all parts had run\n";
        }
        out
    }

    fn of_days(&self) -> String {
        let (mut out, failed, runs) = (String::new(), self.failures.len(), self.runs);
        let _ = writeln!(
            out,
            "{runs} days, {:.0} simulated seconds in {:.1} s: {} events, {} of {runs} traces accepted, {failed} days failed",
            self.simulated,
            self.duration.as_secs_f64(),
            self.events,
            self.accepted
        );
        let _ = writeln!(out, "they had {}", counted(&self.faults));
        if self.transactions != TransactionCounts::default() {
            let _ = writeln!(out, "{}", self.transactions);
        }
        if self.queue != QueueCounts::default() {
            let _ = writeln!(out, "{}", self.queue);
        }
        let seen = self.coverage.actions.len();
        let _ =
            writeln!(out, "{seen} of the model's {} actions occurred", seen + self.coverage.missing_actions().len());
        for situation in self.missing() {
            let _ = writeln!(out, "MISSING SITUATION: in {runs} days there was never {situation}");
        }
        if runs < self.wanted {
            let _ = writeln!(out, "INCOMPLETE: stopped with {} days left to run", self.wanted - runs);
        }
        out
    }
}

/// The clients and faults of a day, each with its number.
pub(super) fn parts(scenario: &Scenario) -> Vec<String> {
    let version = scenario.transaction_version;
    let clients = scenario.day.clients.iter().map(|(n, client)| format!("{n:>3}  {client:?}"));
    let transactional =
        scenario.transactional.iter().map(|(n, client)| format!("{n:>3}  {client:?}, transaction.version {version}"));
    let acts = scenario.day.acts.iter().map(|(n, act)| format!("{n:>3}  {act}"));
    let of_quorum = scenario.quorum.acts.iter().map(|(n, act)| format!("{n:>3}  {act}"));
    clients
        .chain(transactional)
        .chain(scenario.queue.iter().map(|(n, client)| format!("{n:>3}  {client:?}")))
        .chain(acts)
        .chain([String::new(), scenario.quorum.to_string()])
        .chain(of_quorum)
        .collect()
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Failure { seed, again, scenario, outcome } = self;
        writeln!(f, "seed {seed} FAILED: {}", outcome.complaint().unwrap_or_default())?;
        for finding in outcome.findings.iter().take(5) {
            writeln!(f, "  {finding}")?;
        }
        writeln!(f, "\n  to reproduce:\n    {again}\n\n  clients and faults:")?;
        for line in parts(scenario) {
            writeln!(f, "{}", format!("  {line}").trim_end())?;
        }
        if let Some(at) = &outcome.verdict.rejected_at {
            writeln!(f, "\n  the first event that the model does not explain, line {}:\n    {}", at.line, at.shown)?;
            writeln!(f, "\n  the last good state:")?;
            for line in at.last_state.lines() {
                writeln!(f, "    {line}")?;
            }
            let index = usize::try_from(at.line).unwrap_or(2).saturating_sub(2);
            writeln!(f, "\n  the exchange:")?;
            for line in diagram(&outcome.trace.lines, index, at.partition, STEPS).lines() {
                writeln!(f, "    {line}")?;
            }
        }
        writeln!(f)
    }
}
