//! The results of checking a real cluster, as text, as JSON and as JUnit XML.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use bellwether_suite::evaluation::Evaluation;
use bellwether_suite::expected::ExpectedFailure;
use bellwether_suite::ids::name_of;
use bellwether_suite::problems::{Problem, Severity};
use bellwether_suite::{Check, CheckStatus, Example, Timeline, covers};
use bellwether_workload::journal::{Kind, Operation};
use maud::Markup;
use serde_json::{Value, json};

use super::summary::{self, Item, title};
use super::{Args, counted, expected, pages};
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::{capitalised, listed, plain, plain_up_to};

/// The most characters that a report shows of a request or a response. Those of the scripts are far shorter.
const LONGEST_MESSAGE: usize = 100_000;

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
        // A run that was stopped has not seen all failures.
        if let Some(path) = args.run.write_expected_failures.as_ref().filter(|_| !args.signals.is_stopped()) {
            let added = expected::extend(path, self)?;
            eprintln!("Lines added to {}: {added}", plain(&path.display().to_string()));
        }
        if let Some(error) = &self.evaluation.report.node_error {
            // The terminal may be gone.
            let _ = writeln!(std::io::stderr(), "error: {}", plain(error));
        }
        Ok(ExitCode::from(self.evaluation.exit_code()))
    }

    /// Prepares a text for readers: removes the run's prefix, and escapes control characters from the cluster.
    pub fn shown(&self, text: &str) -> String {
        plain(&text.replace(&self.evaluation.report.prefix, ""))
    }

    /// The same for a request or a response, which a reader needs whole.
    pub fn shown_whole(&self, text: &str) -> String {
        plain_up_to(&text.replace(&self.evaluation.report.prefix, ""), LONGEST_MESSAGE)
    }

    /// Prepares a text about a check. Only a failed cleanup shows the run's prefix, which the user needs to clean up.
    pub fn shown_for(&self, check: &Check, text: &str) -> String {
        if check.id == "cluster.cleanup" { plain(text) } else { self.shown(text) }
    }

    /// Why a check did not pass.
    pub fn why(&self, check: &Check) -> String {
        self.shown_for(check, check.why.as_deref().unwrap_or_default())
    }

    /// A problem in one line.
    pub fn summary(&self, problem: &Problem<'_>) -> String {
        problem.failed.first().map(|(check, _)| self.shown_for(check, problem.summary)).unwrap_or_default()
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
        let unchecked = match &self.unchecked()[..] {
            names @ [_, ..] if self.evaluation.exit_code() == 3 => format!(" NOT CHECKED: {}.", listed(names)),
            _ => String::new(),
        };
        format!("{result}: {} ({}, {:.0} s).{unchecked}", self.count(""), self.subject, self.duration.as_secs_f64())
    }

    /// The names of `--only` under which nothing was checked.
    fn unchecked(&self) -> Vec<String> {
        self.evaluation.unchecked().map(name_of).collect()
    }

    fn human(&self) -> String {
        let mut out = format!("{}\n", self.headline());
        let problems = self.evaluation.problems();
        if !problems.is_empty() {
            let items: Vec<Item> = problems.iter().map(|problem| Item::of(problem, self.summary(problem))).collect();
            let _ = writeln!(out, "\n{}", summary::lines(&items).join("\n"));
        }
        for (number, problem) in (1..).zip(&problems) {
            let _ = write!(out, "\n{}\n{}", self.heading(number, problem), self.evidence(problem));
        }
        for line in &self.evaluation.now_passing {
            let _ = write!(out, "\nNOW PASSES: {line}\n  Remove it from the file of expected failures.\n");
        }
        for check in self.evaluation.report.checks.iter().filter(|check| self.evaluation.is_expected(check)) {
            let _ = write!(out, "\nfailed as expected: {}\n  {}\n", check.name(), self.why(check));
        }
        let with = |outcome| self.evaluation.report.checks.iter().filter(move |check| check.outcome == outcome);
        let mut skipped: Vec<(String, Vec<String>)> = Vec::new();
        let is_listed =
            |check: &Check| problems.iter().flat_map(|problem| &problem.blocked).any(|one| one.id == check.id);
        let mut unjudged: Vec<&Check> =
            with(CheckStatus::NotOffered).chain(with(CheckStatus::NotRun)).filter(|check| !is_listed(check)).collect();
        // The checks that make the run incomplete come first.
        unjudged.sort_by_key(|check| !self.evaluation.is_missing(check));
        for check in unjudged {
            let reason = format!("{}: {}", check.outcome.name().replace('-', " "), self.why(check));
            match skipped.iter_mut().find(|(known, _)| *known == reason) {
                Some((_, ids)) => ids.push(check.name()),
                None => skipped.push((reason, vec![check.name()])),
            }
        }
        for (reason, ids) in skipped {
            let _ = write!(out, "\n{reason}\n  {}\n", some_of(&ids, 4));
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

    fn heading(&self, number: usize, problem: &Problem<'_>) -> String {
        format!("{number}. {}: {}", capitalised(&title(problem.severity)), self.summary(problem))
    }

    /// The first check that shows a problem, with its history, and a line for each other check.
    fn evidence(&self, problem: &Problem<'_>) -> String {
        let mut out = String::new();
        for (nth, (check, examples)) in problem.failed.iter().enumerate() {
            let _ = writeln!(out, "FAILED: {}", check.name());
            let Some((example, others)) = examples.split_first() else { continue };
            if nth == 0 && problem.severity != Severity::Difference {
                out += &self.details(check, &[example]);
            } else {
                let more = if others.is_empty() { String::new() } else { format!(" (and {} more)", others.len()) };
                let _ = writeln!(out, "  {}{more}", self.shown_for(check, &example.what));
                out.extend((nth == 0).then(|| self.indented(example)));
            }
        }
        if !problem.blocked.is_empty() {
            let names: Vec<String> = problem.blocked.iter().map(|check| check.name()).collect();
            let _ = writeln!(out, "could not run because of this: {}", some_of(&names, 8));
        }
        out
    }

    /// What a failed check expects, and what happened instead in these examples.
    fn details(&self, check: &Check, examples: &[&Example]) -> String {
        let sources = if check.sources.is_empty() { String::new() } else { format!(" ({})", check.sources.join(", ")) };
        let mut out = format!("  Expected: {}{sources}\n", check.about);
        let why = check.why.as_deref().unwrap_or_default();
        if check.examples.iter().all(|example| !example.what.ends_with(why)) {
            let _ = writeln!(out, "  {}", self.why(check));
        }
        for example in examples {
            let _ = writeln!(out, "  {}", self.shown_for(check, &example.what));
            out += &self.indented(example);
        }
        out
    }

    /// The history of an example, and the whole response if it has one.
    fn indented(&self, example: &Example) -> String {
        let response = example.response().map(|response| format!("broker responds {}", self.shown_whole(response)));
        self.history(example).into_iter().chain(response).map(|line| format!("    {line}\n")).collect()
    }

    /// The operations of an example, each with its time if it has one.
    pub fn history(&self, example: &Example) -> Vec<String> {
        let line = |operation: &Operation| match operation.began {
            Duration::ZERO => self.shown_whole(&operation.to_string()),
            began => format!("{:>7.3} s  {}", began.as_secs_f64(), self.shown(&operation.to_string())),
        };
        example.operations.iter().map(line).collect()
    }

    fn json(&self) -> Value {
        let mut anomalies: BTreeMap<&str, u64> = BTreeMap::new();
        for (name, count) in self.evaluation.report.checks.iter().flat_map(|check| &check.anomalies) {
            *anomalies.entry(name).or_default() += count;
        }
        let example = |check: &Check, example: &Example| {
            json!({
                "what": self.shown_for(check, &example.what), "history": self.history(example),
                "response": example.response().map(|response| self.shown_whole(response)),
            })
        };
        let problem = |problem: &Problem<'_>| {
            let first = problem.failed.iter().find_map(|(check, examples)| Some(example(check, examples.first()?)));
            json!({
                "severity": problem.severity.name(), "summary": self.summary(problem), "example": first,
                "failed": Vec::from_iter(problem.failed.iter().map(|(check, _)| check.name())),
                "blocked": Vec::from_iter(problem.blocked.iter().map(|check| check.name())),
            })
        };
        let check = |check: &Check| {
            json!({
                "id": check.id, "name": check.name(), "result": check.outcome.name(),
                "why": check.why.as_ref().map(|_| self.why(check)), "about": check.about, "sources": check.sources,
                "expected": self.evaluation.is_expected(check), "anomalies": check.anomalies,
                "examples": Vec::from_iter(check.examples.iter().map(|one| example(check, one))),
                "blocked_by": check.blocked_by().map(name_of), "seconds": check.duration.as_secs_f64(),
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
            "unchecked": self.unchecked(),
            "level": self.level,
            "anomalies": anomalies,
            "problems": Vec::from_iter(self.evaluation.problems().iter().map(problem)),
            "checks": Vec::from_iter(self.evaluation.report.checks.iter().map(check)),
            "histories": Vec::from_iter(self.evaluation.report.timelines.iter().map(history)),
            "now_passing": Vec::from_iter(self.evaluation.now_passing.iter().map(ExpectedFailure::with_id)),
            "brokers": self.evaluation.report.brokers,
            "prefix": self.evaluation.report.prefix,
            "kept": self.kept,
            "seconds": self.duration.as_secs_f64(),
        })
    }

    fn junit(&self) -> String {
        let problems = self.evaluation.problems();
        let details = |check: &Check| {
            let own =
                (1..).zip(&problems).filter(|(_, problem)| problem.failed.iter().any(|(one, _)| one.id == check.id));
            let headings: String = own.map(|(number, problem)| self.heading(number, problem) + "\n").collect();
            headings + &self.details(check, &Vec::from_iter(&check.examples))
        };
        let case = |check: &Check| {
            let why = self.why(check);
            let result = match check.outcome {
                CheckStatus::Passed => CaseResult::Passed,
                CheckStatus::Failed if self.evaluation.is_expected(check) => {
                    CaseResult::Skipped(format!("failed as expected: {why}"))
                }
                CheckStatus::Failed => CaseResult::Failed(why, details(check)),
                _ if self.evaluation.is_missing(check) => CaseResult::Error(why),
                outcome => CaseResult::Skipped(format!("{}: {why}", outcome.name())),
            };
            let class = check.id.split('.').next().unwrap_or_default().to_owned();
            Case { class, name: check.id.clone(), duration: check.duration, result }
        };
        junit("bellwether conform", &Vec::from_iter(self.evaluation.worst_first().into_iter().map(case)), self.duration)
    }
}

/// The first few names, and the number of the others.
fn some_of(names: &[String], most: usize) -> String {
    match names.split_at_checked(most) {
        Some((first, others @ [_, ..])) => format!("{} and {} more", first.join(", "), others.len()),
        _ => names.join(", "),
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
