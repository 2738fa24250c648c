//! What `conform` prints: what was run, what failed, and how to run it again.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::process::ExitCode;

use bellwether_oracle::Coverage;
use bellwether_sim::{
    ENOUGH, ENOUGH_WITH_TRANSACTIONS, Outcome, Scenario, USUAL_MS, diagram, missing, missing_in_quorum,
    missing_in_transactions,
};
use bellwether_workload::history::TransactionCounts;
use serde_json::{Value, json};

use super::{Args, Clients, SHOWN};

/// Maximum number of steps in a diagram.
const STEPS: usize = 24;

/// A failed day, after shrinking, and its outcome.
pub(super) struct Failure {
    pub scenario: Scenario,
    pub outcome: Outcome,
}

pub(super) struct Report {
    /// The number of days requested.
    wanted: usize,
    clients: Clients,
    pub failures: Vec<Failure>,
    runs: usize,
    runs_with_transactions: usize,
    events: u64,
    accepted: usize,
    simulated: f64,
    anomalies: BTreeMap<&'static str, u64>,
    transactions: TransactionCounts,
    coverage: Coverage,
    pub seconds: f64,
}

impl Report {
    pub fn new(wanted: usize, args: &Args) -> Report {
        Report {
            wanted,
            clients: args.clients(),
            failures: Vec::new(),
            runs: 0,
            runs_with_transactions: 0,
            events: 0,
            accepted: 0,
            simulated: 0.0,
            anomalies: BTreeMap::new(),
            transactions: TransactionCounts::default(),
            coverage: Coverage::default(),
            seconds: 0.0,
        }
    }

    pub fn add(&mut self, scenario: &Scenario, outcome: &Outcome, transactions: TransactionCounts) {
        self.transactions += transactions;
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
        let mut situations = if self.clients == Clients::Full { missing(&self.coverage) } else { Vec::new() };
        if self.clients != Clients::Transactional {
            situations.extend(missing_in_quorum(&self.coverage));
        }
        if self.runs_with_transactions >= ENOUGH_WITH_TRANSACTIONS {
            situations.extend(missing_in_transactions(&self.transactions, &self.coverage));
        }
        situations
    }

    pub fn exit_code(&self) -> ExitCode {
        if !self.failures.is_empty() {
            ExitCode::from(1)
        } else if self.runs < self.wanted {
            ExitCode::from(3)
        } else {
            ExitCode::from(u8::from(!self.missing().is_empty()))
        }
    }

    fn ok(&self) -> bool {
        self.failures.is_empty() && self.runs == self.wanted && self.missing().is_empty()
    }

    pub fn json(&self) -> Value {
        let rejected = self.failures.iter().filter_map(|failure| {
            let at = failure.outcome.verdict.rejected_at.as_ref()?;
            Some(json!({
                "seed": failure.scenario.day.seed, "trace": at.file, "line": at.line, "id": at.id, "why": at.why,
            }))
        });
        let failures = self.failures.iter().map(|failure| {
            json!({
                "seed": failure.scenario.day.seed, "why": failure.outcome.complaint(),
                "again": self.rerun_command(&failure.scenario), "findings": failure.outcome.findings,
            })
        });
        json!({
            "command": "conform",
            "ok": self.ok(),
            "level": "sim",
            "runs": self.runs,
            "events": self.events,
            "accepted": self.accepted,
            "seconds": self.seconds,
            "simulated_seconds": self.simulated,
            "rejected": rejected.collect::<Vec<_>>(),
            "failures": failures.collect::<Vec<_>>(),
            "anomalies": self.anomalies,
            "transactions": self.transactions,
            "coverage": {"actions": self.coverage.actions, "missing": self.missing()},
            "mutants": [],
        })
    }

    /// The command that reproduces a day.
    fn rerun_command(&self, scenario: &Scenario) -> String {
        let day = &scenario.day;
        let mut command = format!("bellwether conform --level sim --seed {}{}", day.seed, self.clients.flag());
        let whole = self.clients.scenario(day.seed, day.lasts_ms);
        if day.lasts_ms != USUAL_MS {
            let _ = write!(command, " --lasts {}", day.lasts_ms);
        }
        if scenario.parts() != whole.parts() {
            let parts: Vec<String> = scenario.parts().iter().map(usize::to_string).collect();
            let _ = write!(command, " --only {}", parts.join(","));
        }
        command
    }

    pub fn human(&self) -> String {
        let mut out = String::new();
        for failure in self.failures.iter().take(SHOWN) {
            self.write_failure(&mut out, failure);
        }
        for Failure { scenario, outcome } in self.failures.iter().skip(SHOWN) {
            let _ = writeln!(out, "seed {} FAILED: {}", scenario.day.seed, outcome.complaint().unwrap_or_default());
        }
        let (failed, runs) = (self.failures.len(), self.runs);
        let _ = writeln!(
            out,
            "{runs} days, {:.0} simulated seconds in {:.1} s: {} events, {} of {runs} traces accepted, {failed} days failed",
            self.simulated, self.seconds, self.events, self.accepted
        );
        if self.transactions != TransactionCounts::default() {
            let _ = writeln!(out, "{}", self.transactions);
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

    fn write_failure(&self, out: &mut String, Failure { scenario, outcome }: &Failure) {
        let day = &scenario.day;
        let _ = writeln!(out, "seed {} FAILED: {}", day.seed, outcome.complaint().unwrap_or_default());
        for finding in outcome.findings.iter().take(5) {
            let _ = writeln!(out, "  {finding}");
        }
        let _ = writeln!(out, "\n  to reproduce:\n    {}", self.rerun_command(scenario));
        let _ = writeln!(out, "\n  clients and faults:");
        for (n, client) in &day.clients {
            let _ = writeln!(out, "  {n:>3}  {client:?}");
        }
        for (n, client) in &scenario.transactional {
            let _ = writeln!(out, "  {n:>3}  {client:?}, transaction.version {}", scenario.transaction_version);
        }
        for (n, act) in &day.acts {
            let _ = writeln!(out, "  {n:>3}  {act}");
        }
        let _ = writeln!(out, "\n  {}", scenario.quorum);
        for (n, act) in &scenario.quorum.acts {
            let _ = writeln!(out, "  {n:>3}  {act}");
        }
        if let Some(at) = &outcome.verdict.rejected_at {
            let _ = writeln!(
                out,
                "\n  the first event that the model does not explain, line {}:\n    {}",
                at.line, at.shown
            );
            let _ = writeln!(out, "\n  the last good state:");
            for line in at.last_state.lines() {
                let _ = writeln!(out, "    {line}");
            }
            let index = usize::try_from(at.line).unwrap_or(2).saturating_sub(2);
            let _ = writeln!(out, "\n  the exchange:");
            for line in diagram(&outcome.trace.lines, index, at.partition, STEPS).lines() {
                let _ = writeln!(out, "    {line}");
            }
        }
        out.push('\n');
    }
}
