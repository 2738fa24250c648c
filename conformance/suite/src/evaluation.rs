//! Compares the results of a run with the expected failures, and decides whether the run passes.

use crate::{Check, CheckStatus, Report, covers};

pub struct Evaluation {
    pub report: Report,
    /// The checks, and groups of checks, that may fail.
    pub expected: Vec<String>,
}

impl Evaluation {
    /// Whether a check has failed, as expected.
    pub fn is_expected(&self, check: &Check) -> bool {
        check.outcome == CheckStatus::Failed && self.may_fail(check)
    }

    /// Whether a check should have run, and did not. A check that may fail may also be stopped by another's failure.
    pub fn is_missing(&self, check: &Check) -> bool {
        check.is_incomplete && !(check.was_stopped() && self.may_fail(check))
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

    /// Whether every check that could run did run, and at least one selected check has tested Kafka's behaviour. The
    /// checks under `cluster` run in any case, so they do not count unless nothing else was selected.
    pub fn is_complete(&self) -> bool {
        let is_decided = |check: &Check| {
            !covers("cluster", &check.id) && matches!(check.outcome, CheckStatus::Passed | CheckStatus::Failed)
        };
        let only_cluster = self.report.checks.iter().all(|check| covers("cluster", &check.id));
        !self.report.checks.iter().any(|check| self.is_missing(check))
            && (only_cluster || self.report.checks.iter().any(is_decided))
    }

    pub fn exit_code(&self) -> u8 {
        match (self.failures().next(), &self.report.node_error) {
            (Some(_), _) => 1,
            (_, Some(_)) => 2,
            _ if !self.is_complete() => 3,
            _ => 0,
        }
    }
}
