//! Compares the results of a run with the expected failures, and decides whether the run passes.

use crate::expected::ExpectedFailure;
use crate::{Check, CheckStatus, Example, Report, covers};

/// The results of a run, with what the user asked for and expects.
pub struct Evaluation {
    /// The result of each check. A script has one example for each step, and expected ones only if it has no others.
    pub report: Report,
    /// The expected failures that have passed.
    pub now_passing: Vec<ExpectedFailure>,
    /// What a file of expected failures would have to add for this run to pass, each with its reason.
    pub unlisted: Vec<(ExpectedFailure, String)>,
    /// The checks, and groups of checks, that were asked for by name.
    only: Vec<String>,
    expected: Vec<ExpectedFailure>,
}

impl Evaluation {
    /// Evaluates a report. `only` has the checks, and groups of checks, that were asked for by name.
    pub fn new(report: Report, only: Vec<String>, expected: Vec<ExpectedFailure>) -> Evaluation {
        let now_passing = expected.iter().filter(|line| has_passed(line, &report)).cloned().collect();
        let mut evaluation = Evaluation { report, now_passing, unlisted: Vec::new(), only, expected };
        let mut checks = std::mem::take(&mut evaluation.report.checks);
        for check in &mut checks {
            let unlisted = evaluation.unlisted_of(check);
            evaluation.unlisted.extend(unlisted);
            evaluation.select_examples(check);
        }
        evaluation.report.checks = checks;
        evaluation
    }

    fn unlisted_of(&self, check: &Check) -> Vec<(ExpectedFailure, String)> {
        let mut lines: Vec<(ExpectedFailure, String)> = Vec::new();
        for example in check.examples.iter().filter(|example| !self.allows(check, example)) {
            let line = match &example.step {
                Some(step) => ExpectedFailure::of_step(&check.id, step),
                None => ExpectedFailure::of_check(&check.id),
            };
            if !lines.iter_mut().any(|(earlier, _)| earlier.merge(&line)) {
                lines.push((line, example.cause.summary.clone()));
            }
        }
        if lines.is_empty() && can_be_excused(check) && !self.may_fail(check) {
            lines.push((ExpectedFailure::of_check(&check.id), check.why.clone().unwrap_or_default()));
        }
        lines
    }

    /// Keeps a script's news from drowning in the differences that are known, or that repeat in each version.
    fn select_examples(&self, check: &mut Check) {
        if check.examples.iter().all(|example| example.step.is_none()) {
            return;
        }
        let (known, new): (Vec<_>, Vec<_>) =
            std::mem::take(&mut check.examples).into_iter().partition(|example| self.allows(check, example));
        check.examples = if new.is_empty() { known } else { new };
        let mut seen = std::collections::BTreeSet::new();
        check.examples.retain(|example| {
            example.step.as_ref().is_none_or(|step| example.cause.is_obstacle || seen.insert(step.sentence.clone()))
        });
        if check.outcome == CheckStatus::Failed {
            check.why = check.examples.first().map(|first| first.what.clone());
        }
    }

    /// Whether a check has failed, as expected.
    pub fn is_expected(&self, check: &Check) -> bool {
        check.outcome == CheckStatus::Failed && self.may_fail(check)
    }

    /// Whether a check should have run, and did not. Even one that the cluster does not offer is missing if nothing
    /// else was checked in its place.
    pub fn is_missing(&self, check: &Check) -> bool {
        check.is_incomplete && !self.is_excused(check)
            || !is_decided(check) && (self.has_tested_nothing() || self.unchecked().any(|part| covers(part, &check.id)))
    }

    /// A check that may fail may also time out, or be stopped by another's failure.
    fn is_excused(&self, check: &Check) -> bool {
        can_be_excused(check) && self.may_fail(check)
    }

    /// The entries of `only` under which no check has passed or failed.
    pub fn unchecked(&self) -> impl Iterator<Item = &str> {
        let counts =
            |part: &str, check: &Check| covers(part, &check.id) && (is_decided(check) || self.is_excused(check));
        self.only.iter().map(String::as_str).filter(move |part| !self.report.checks.iter().any(|one| counts(part, one)))
    }

    /// Whether checks of Kafka's behaviour were selected, and none has passed, failed, or timed out as expected. The
    /// checks under `cluster` run in any case, so they do not count.
    fn has_tested_nothing(&self) -> bool {
        let mut selected = self.report.checks.iter().filter(|check| !covers("cluster", &check.id)).peekable();
        let has_run = |check: &Check| is_decided(check) || check.has_timed_out && self.may_fail(check);
        selected.peek().is_some() && !selected.any(has_run)
    }

    /// Whether the file names this check, and allows all that went wrong in it.
    fn may_fail(&self, check: &Check) -> bool {
        self.expected.iter().any(|line| line.names(&check.id))
            && check.examples.iter().all(|example| self.allows(check, example))
    }

    fn allows(&self, check: &Check, example: &Example) -> bool {
        self.expected.iter().any(|line| line.allows(&check.id, example.step.as_ref()))
    }

    /// The checks that failed, and were not expected to.
    pub fn failures(&self) -> impl Iterator<Item = &Check> {
        self.report.checks.iter().filter(|check| check.outcome == CheckStatus::Failed && !self.is_expected(check))
    }

    /// Whether every check that could run did run, and something was checked under each name that was asked for.
    pub fn is_complete(&self) -> bool {
        self.unchecked().next().is_none() && !self.report.checks.iter().any(|check| self.is_missing(check))
    }

    /// 1 for an unexpected failure, 2 if a node's command failed, 3 for an incomplete run, and otherwise 0.
    pub fn exit_code(&self) -> u8 {
        match (self.failures().next(), &self.report.node_error) {
            (Some(_), _) => 1,
            (_, Some(_)) => 2,
            _ if !self.is_complete() => 3,
            _ => 0,
        }
    }
}

/// Whether something that a line names has passed, and nothing that it names has failed.
fn has_passed(line: &ExpectedFailure, report: &Report) -> bool {
    let checks = || report.checks.iter().filter(|check| line.names(&check.id));
    let passes = |check: &Check| match line.is_narrowed() {
        true => check.passed_steps.iter().any(|step| line.allows(&check.id, Some(step))),
        false => check.outcome == CheckStatus::Passed,
    };
    let fails = |check: &Check| check.examples.iter().any(|example| line.allows(&check.id, example.step.as_ref()));
    checks().any(passes) && !checks().any(fails)
}

fn can_be_excused(check: &Check) -> bool {
    check.blocked_by.is_some() || check.has_timed_out
}

fn is_decided(check: &Check) -> bool {
    matches!(check.outcome, CheckStatus::Passed | CheckStatus::Failed)
}
