//! The results of checking a real cluster, as text, as JSON and as JUnit XML.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use bellwether_suite::evaluation::Evaluation;
use bellwether_suite::ids::name_of;
use bellwether_suite::{Check, CheckStatus, Example, Timeline, covers};
use bellwether_workload::journal::{Kind, Operation};
use maud::Markup;
use serde_json::{Value, json};

use super::{Args, counted, pages};
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::plain;

pub(super) struct Results {
    pub level: &'static str,
    /// Which cluster was checked.
    pub subject: String,
    pub evaluation: Evaluation,
    pub duration: Duration,
    /// The diagram of a rejected trace.
    pub rejection: Option<Markup>,
    /// Where the data, logs and traces of our own nodes are.
    pub kept: Option<PathBuf>,
}

impl Results {
    pub fn publish(&self, args: &Args) -> anyhow::Result<ExitCode> {
        args.publish(|| self.human(), || self.json(), || self.junit(), || pages::of_checks(self))?;
        if let Some(error) = &self.evaluation.report.node_error {
            eprintln!("error: {}", plain(error));
        }
        Ok(ExitCode::from(self.evaluation.exit_code()))
    }

    /// Prepares a text for readers: removes the run's prefix, and escapes control characters from the cluster.
    pub fn shown(&self, text: &str) -> String {
        match self.evaluation.report.prefix.as_str() {
            "" => plain(text),
            prefix => plain(&text.replace(prefix, "")),
        }
    }

    /// Why a check did not pass. Only a failed cleanup shows the run's prefix, which the user needs to clean up.
    pub fn why(&self, check: &Check) -> String {
        let why = check.why.as_deref().unwrap_or_default();
        if check.id == "cluster.cleanup" { plain(why) } else { self.shown(why) }
    }

    /// How many checks of a part, or of all parts if it is empty, have each result.
    fn count(&self, part: &str) -> String {
        let count = |outcome| {
            self.evaluation
                .report
                .checks
                .iter()
                .filter(|check| check.outcome == outcome && (part.is_empty() || covers(part, &check.id)))
                .count()
        };
        let counts = [
            (CheckStatus::Passed, "passed"),
            (CheckStatus::Failed, "failed"),
            (CheckStatus::NotOffered, "not offered"),
            (CheckStatus::NotRun, "not run"),
        ];
        let counts = counts.map(|(outcome, name)| (count(outcome), name)).into_iter().filter(|(count, _)| *count > 0);
        counts.map(|(count, name)| format!("{count} {name}")).collect::<Vec<_>>().join(", ")
    }

    /// The result in one sentence.
    pub fn headline(&self) -> String {
        let expected = self.evaluation.report.checks.iter().filter(|check| self.evaluation.is_expected(check)).count();
        let result = match self.evaluation.exit_code() {
            0 if expected > 0 => "No check failed that was not expected to",
            0 => "No check failed",
            1 => "The cluster DOES NOT CONFORM",
            _ => "INCOMPLETE, so nothing is claimed",
        };
        format!("{result}: {} ({}, {:.0} s).", self.count(""), self.subject, self.duration.as_secs_f64())
    }

    fn human(&self) -> String {
        let mut out = format!("{}\n", self.headline());
        for check in self.evaluation.failures() {
            let _ = write!(out, "\nFAILED: {}\n{}", check.name(), self.details(check));
        }
        for part in self.evaluation.now_passing() {
            let _ = write!(out, "\nNOW PASSES: {}\n  Remove it from the file of expected failures.\n", name_of(part));
        }
        for check in self.evaluation.report.checks.iter().filter(|check| self.evaluation.is_expected(check)) {
            let _ = write!(out, "\nfailed as expected: {}\n  {}\n", check.name(), self.why(check));
        }
        let with = |outcome| self.evaluation.report.checks.iter().filter(move |check| check.outcome == outcome);
        let mut skipped: Vec<(String, Vec<String>)> = Vec::new();
        for check in with(CheckStatus::NotOffered).chain(with(CheckStatus::NotRun)) {
            let reason = format!("{}: {}", check.outcome.name().replace('-', " "), self.why(check));
            match skipped.iter_mut().find(|(known, _)| *known == reason) {
                Some((_, ids)) => ids.push(check.name()),
                None => skipped.push((reason, vec![check.name()])),
            }
        }
        for (reason, ids) in skipped {
            let more = ids
                .len()
                .checked_sub(4)
                .filter(|more| *more > 0)
                .map(|more| format!(" and {more} more"))
                .unwrap_or_default();
            let _ = write!(out, "\n{reason}\n  {}{more}\n", ids[..ids.len().min(4)].join(", "));
        }
        out.push('\n');
        for part in ["cluster", "responses", "guarantees", "security", "histories"]
            .into_iter()
            .filter(|part| !self.count(part).is_empty())
        {
            let _ = writeln!(out, "{part:<11} {}", self.count(part));
        }
        for timeline in &self.evaluation.report.timelines {
            let _ = writeln!(out, "  {:<9} {}", timeline.id.trim_start_matches("histories."), summary(timeline));
        }
        if let Some(dir) = &self.kept {
            let _ = write!(out, "\nTraces, logs and data are in {}\n", dir.display());
        }
        out
    }

    /// What a failed check expects, and what happened instead.
    fn details(&self, check: &Check) -> String {
        let sources = if check.sources.is_empty() { String::new() } else { format!(" ({})", check.sources.join(", ")) };
        let mut out = format!("  Expected: {}{sources}\n", check.about);
        if check.examples.iter().all(|example| Some(&example.what) != check.why.as_ref()) {
            let _ = writeln!(out, "  {}", self.why(check));
        }
        for example in &check.examples {
            let _ = writeln!(out, "  {}", self.shown(&example.what));
            out.extend(self.history(example).iter().map(|line| format!("    {line}\n")));
        }
        out
    }

    /// The operations of an example, each with its time if it has one.
    pub fn history(&self, example: &Example) -> Vec<String> {
        let line = |operation: &Operation| match operation.began {
            Duration::ZERO => self.shown(&operation.to_string()),
            began => format!("{:>7.3} s  {}", began.as_secs_f64(), self.shown(&operation.to_string())),
        };
        example.operations.iter().map(line).collect()
    }

    fn json(&self) -> Value {
        let mut anomalies: BTreeMap<&str, u64> = BTreeMap::new();
        for (name, count) in self.evaluation.report.checks.iter().flat_map(|check| &check.anomalies) {
            *anomalies.entry(name).or_default() += count;
        }
        let example = |example: &Example| json!({"what": self.shown(&example.what), "history": self.history(example)});
        let check = |check: &Check| {
            json!({
                "id": check.id, "name": check.name(), "result": check.outcome.name(),
                "why": check.why.as_ref().map(|_| self.why(check)), "about": check.about, "sources": check.sources,
                "expected": self.evaluation.is_expected(check), "anomalies": check.anomalies,
                "examples": Vec::from_iter(check.examples.iter().map(example)), "seconds": check.duration.as_secs_f64(),
            })
        };
        let history = |timeline: &Timeline| {
            let (acknowledged, lost) = timeline.acks_1;
            json!({"id": timeline.id, "faults": timeline.faults, "acknowledged_acks_1": acknowledged, "lost_acks_1": lost})
        };
        json!({
            "command": "conform",
            "ok": self.evaluation.exit_code() == 0,
            "complete": self.evaluation.is_complete(),
            "level": self.level,
            "anomalies": anomalies,
            "checks": Vec::from_iter(self.evaluation.report.checks.iter().map(check)),
            "histories": Vec::from_iter(self.evaluation.report.timelines.iter().map(history)),
            "now_passing": self.evaluation.now_passing(),
            "brokers": self.evaluation.report.brokers,
            "prefix": self.evaluation.report.prefix,
            "kept": self.kept,
            "seconds": self.duration.as_secs_f64(),
        })
    }

    fn junit(&self) -> String {
        let case = |check: &Check| {
            let why = self.why(check);
            let result = match check.outcome {
                CheckStatus::Passed => CaseResult::Passed,
                CheckStatus::Failed if self.evaluation.is_expected(check) => {
                    CaseResult::Skipped(format!("failed as expected: {why}"))
                }
                CheckStatus::Failed => CaseResult::Failed(why, self.details(check)),
                _ if check.is_incomplete => CaseResult::Error(why),
                outcome => CaseResult::Skipped(format!("{}: {why}", outcome.name())),
            };
            let class = check.id.split('.').next().unwrap_or_default().to_owned();
            Case { class, name: check.id.clone(), duration: check.duration, result }
        };
        junit("bellwether conform", &Vec::from_iter(self.evaluation.report.checks.iter().map(case)), self.duration)
    }
}

/// The faults of a history, and how many records with acks=1 were lost.
pub(super) fn summary(timeline: &Timeline) -> String {
    let operations =
        timeline.operations.iter().filter(|operation| !matches!(operation.kind, Kind::Fault | Kind::Leader));
    let acks_1 = match timeline.acks_1 {
        (0, _) => String::new(),
        (acknowledged, 0) => format!("; 0 of {acknowledged} records with acks=1 lost"),
        (acknowledged, lost) => format!("; {lost} of {acknowledged} records with acks=1 lost, as acks=1 allows"),
    };
    format!("{} operations, with {}{acks_1}", operations.count(), counted(&timeline.faults))
}
