//! Collects the failed paths of many batches. Only the shortest path of each sort is kept, and shrunk at the end.

use std::collections::BTreeMap;

use super::batch::{FailedPath, Sort};
use crate::check::harms::severity_rank;
use crate::check::subject::Subject;
use crate::check::violation::{Cause, Violation};
use crate::counterexample::Counterexample;

/// For each model's index and sort of failure: the shortest path, and the number of batches with such a path.
#[derive(Default)]
pub(in crate::check) struct Failures(BTreeMap<(usize, Sort), (FailedPath, u64)>);

impl Failures {
    /// Adds the failures of a batch. The result does not depend on the order of the batches.
    pub(in crate::check) fn add(&mut self, subject: usize, failures: BTreeMap<Sort, FailedPath>) {
        let order = |path: &FailedPath| (path.choices.len(), path.bound.clone(), path.choices.clone());
        for (sort, path) in failures {
            let (shortest, count) = match self.0.remove(&(subject, sort.clone())) {
                Some((known, count)) => (std::cmp::min_by_key(known, path, order), count + 1),
                None => (path, 1),
            };
            self.0.insert((subject, sort), (shortest, count));
        }
    }

    /// One violation for each invariant and cause. Those without a known cause come first, and then those that clients
    /// notice most.
    pub(in crate::check) fn explained(&self, subjects: &[Subject]) -> Vec<(Violation, Counterexample)> {
        let explain = |((subject, (invariant, _)), (path, count)): (&(usize, Sort), &(FailedPath, u64))| {
            let (violation, counterexample) = subjects[*subject].explain(*invariant, path);
            (Violation { configurations: *count, ..violation }, counterexample)
        };
        let mut all = Vec::from_iter(self.0.iter().map(explain));
        all.sort_by_cached_key(|(violation, counterexample)| {
            let is_known = matches!(violation.cause, Some(Cause::Known(_)));
            let rank = severity_rank(violation.invariant);
            (is_known, rank, violation.invariant, violation.cause.clone(), counterexample.steps.len())
        });
        all.dedup_by(|(later, _), (first, _)| {
            let is_same = (later.invariant, &later.cause) == (first.invariant, &first.cause);
            first.configurations += if is_same { later.configurations } else { 0 };
            is_same
        });
        all
    }
}
