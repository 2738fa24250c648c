//! Tells readers which results of `check` rest on the reduction (`specs/decisions/0015-reduction.md`).

use std::collections::BTreeMap;

use bellwether_trace::Invariant;
use serde::Serialize;

use crate::bound::Value;
use crate::check::Examination;
use crate::engine::Explore as _;
use crate::kafka::Protocol;
use crate::replication::bounds::NOTHING;
use crate::replication::kafka::KafkaReplication;
use crate::replication::{self, Replication};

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
pub fn reduced_searches(found: &Examination) -> Vec<ReducedSearch<'_>> {
    let mut all = Vec::new();
    for report in found.report.models.iter().filter(|report| report.model == replication::NAME) {
        let search = |bound, mutant| ReducedSearch { model: report.model, bound, mutant };
        // After a deadlock or a failure to recover, the engine repeats the search in full.
        let fails_to_recover =
            report.properties.iter().any(|p| p.id == Invariant::Convergence.id() && p.steps.is_some());
        if report.distinct.is_some() && report.deadlock.is_none() && !fails_to_recover {
            all.push(search(&report.bound, None));
        }
        let uncaught = report.mutants.iter().filter(|mutant| mutant.caught_by.is_none());
        all.extend(uncaught.map(|mutant| search(&mutant.bound, Some(mutant.rule))));
    }
    all.retain(|search| search.rebuild_model().is_some_and(|model| has_reduction(model, found.protocol)));
    all
}

/// `model` is of Bellwether's protocol. Kafka's model has no mutants.
fn has_reduction(model: Replication, protocol: Protocol) -> bool {
    match protocol {
        Protocol::Design => model.reduction().is_some(),
        Protocol::Kafka44 => KafkaReplication::new(model.bound).reduction().is_some(),
    }
}

impl ReducedSearch<'_> {
    fn rebuild_model(&self) -> Option<Replication> {
        let mut bound = NOTHING;
        for (key, value) in self.bound {
            bound.set(key, &value.to_string()).ok()?;
        }
        Some(match self.mutant {
            Some(rule) => Replication::mutant(bound, rule.parse().ok()?),
            None => Replication::new(bound),
        })
    }
}
