//! Compares the results of a run with the expected failures, and decides whether the run passes.

use crate::{Check, CheckStatus, Report, covers};

/// The results of a run, with what the user asked for and expects.
pub struct Evaluation {
    /// The result of each check.
    pub report: Report,
    /// The checks, and groups of checks, that were asked for by name.
    pub only: Vec<String>,
    /// The checks, and groups of checks, that may fail.
    pub expected: Vec<String>,
}

impl Evaluation {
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

    /// A check that may fail may also be stopped by another's failure.
    fn is_excused(&self, check: &Check) -> bool {
        check.was_stopped() && self.may_fail(check)
    }

    /// The entries of `only` under which no check has passed or failed.
    pub fn unchecked(&self) -> impl Iterator<Item = &str> {
        let counts =
            |part: &str, check: &Check| covers(part, &check.id) && (is_decided(check) || self.is_excused(check));
        self.only.iter().map(String::as_str).filter(move |part| !self.report.checks.iter().any(|one| counts(part, one)))
    }

    /// Whether checks of Kafka's behaviour were selected, and none has passed or failed. The checks under `cluster` run
    /// in any case, so they do not count.
    fn has_tested_nothing(&self) -> bool {
        let mut selected = self.report.checks.iter().filter(|check| !covers("cluster", &check.id)).peekable();
        selected.peek().is_some() && !selected.any(is_decided)
    }

    fn may_fail(&self, check: &Check) -> bool {
        self.expected.iter().any(|part| covers(part, &check.id))
    }

    /// The checks that failed, and were not expected to.
    pub fn failures(&self) -> impl Iterator<Item = &Check> {
        self.report.checks.iter().filter(|check| check.outcome == CheckStatus::Failed && !self.is_expected(check))
    }

    /// The entries of `expected` that now pass: each covers at least one passed check, and no failed check.
    pub fn now_passing(&self) -> Vec<&str> {
        let has = |part: &str, status| {
            let outcome = |check: &Check| if check.was_stopped() { CheckStatus::Failed } else { check.outcome };
            self.report.checks.iter().any(|check| covers(part, &check.id) && outcome(check) == status)
        };
        self.expected
            .iter()
            .map(String::as_str)
            .filter(|part| has(part, CheckStatus::Passed) && !has(part, CheckStatus::Failed))
            .collect()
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

fn is_decided(check: &Check) -> bool {
    matches!(check.outcome, CheckStatus::Passed | CheckStatus::Failed)
}
