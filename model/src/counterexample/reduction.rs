//! Tells readers which results of `check` rest on the reduction (`specs/decisions/0015-reduction.md`).

use std::collections::BTreeMap;

use serde::Serialize;

use crate::bound::Value;
use crate::check::Report;
use crate::checked::{Checked, for_model};
use crate::rules::Rules;

/// A search that used the reduction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ReducedSearch<'a> {
    /// The model.
    pub model: &'static str,
    /// The bound.
    pub bound: &'a BTreeMap<&'static str, Value>,
    /// The rule that is switched off, if any.
    pub mutant: Option<&'static str>,
}

/// The searches of a report that used the reduction, given that the request allowed it.
///
/// Mutants that were caught are left out: the full model has replayed their counterexamples. The engine also falls back
/// to the full search if such a replay fails, or if a mutant deadlocks. A report does not show these two cases, so they
/// are listed although their result does not depend on the reduction.
pub fn reduced_searches(found: &Report) -> Vec<ReducedSearch<'_>> {
    let mut all = Vec::new();
    for report in &found.models {
        let search = |bound, mutant| ReducedSearch { model: report.model, bound, mutant };
        // After a deadlock or a failure to recover, the engine repeats the search in full.
        let fails_to_recover = report.properties.iter().any(|p| p.kind == "convergence" && p.steps.is_some());
        if report.distinct.is_some() && report.deadlock.is_none() && !fails_to_recover {
            all.push(search(&report.bound, None));
        }
        let uncaught = report.mutants.iter().filter(|mutant| mutant.caught_by.is_none());
        all.extend(uncaught.map(|mutant| search(&mutant.bound, Some(mutant.rule))));
    }
    let rules = found.changes.applied_to(found.protocol);
    all.retain(|search| for_model!(search.model, found.protocol, has_reduction(search, rules)));
    all
}

fn has_reduction<M: Checked>(search: &ReducedSearch<'_>, rules: Rules) -> bool {
    let mut bound = M::least();
    let rules = search.mutant.and_then(|rule| rule.parse().ok()).into_iter().fold(rules, Rules::without);
    search.bound.iter().all(|(key, value)| M::set(&mut bound, key, &value.to_string()).is_ok())
        && M::with(bound, rules).reduction().is_some()
}
