//! Runs `bellwether check --liveness` and builds its report. `engine/liveness.rs` explains the search.

use std::collections::BTreeMap;
use std::time::Instant;

use bellwether_trace::Rule;
use serde::Serialize;

use super::selection::selected;
use super::{Mutants, PropertyResult, Request};
use crate::bound::Value;
use crate::checked::{Checked, for_model};
pub use crate::engine::liveness::Lasso;
use crate::engine::liveness::{PackedModel, search};
use crate::engine::{Options, Progress};
use crate::keys;
use crate::rules::ExpectedResult;

/// The report on one model. Its JSON form is the command's contract.
#[derive(Clone, Debug, Serialize)]
pub struct Liveness {
    /// The model's name.
    pub model: &'static str,
    /// What it means to have recovered.
    pub goal: &'static str,
    /// The model's fairness, and its other assumptions.
    pub assumes: &'static [&'static str],
    /// The kinds of faults that no finished search allows.
    pub unexplored: Vec<&'static str>,
    /// One report per bound or mutant.
    pub searches: Vec<Search>,
}

/// The report on one bound.
#[derive(Clone, Debug, Serialize)]
pub struct Search {
    /// The bound of the search.
    pub bound: BTreeMap<&'static str, Value>,
    /// The rule that is switched off.
    pub mutant: Option<&'static str>,
    /// Whether every fair execution recovers.
    pub result: PropertyResult,
    /// None for a mutant that may or may not recover.
    pub expected: Option<PropertyResult>,
    /// The limit that left the result unknown: `memory`, `time` or `epochs`.
    pub cut: Option<&'static str>,
    /// Number of distinct states.
    pub distinct: u64,
    /// Wall-clock time.
    pub seconds: f64,
    /// A fair execution that does not recover.
    pub counterexample: Option<Lasso>,
}

impl Search {
    /// Whether the protocol does not recover, or a mutant recovers although it should not.
    pub fn has_failed(&self) -> bool {
        self.cut.is_none() && self.expected.is_some_and(|expected| expected != self.result)
    }
}

struct Run<'a> {
    request: &'a Request,
    uses_scope: bool,
    progress: Option<Progress<'a>>,
}

/// Checks liveness. Unless it `uses_scope`, each model's own bounds for liveness replace the request's scope.
/// [`Mutants::All`] stands for the rules that only recovery needs. An error means that the request is invalid.
pub fn liveness(request: &Request, uses_scope: bool, progress: Option<Progress<'_>>) -> Result<Vec<Liveness>, String> {
    let request = &request.translated()?;
    let run = &Run { request, uses_scope, progress };
    selected(request)?.into_iter().map(|model| for_model!(model, request.protocol, run_model(run))).collect()
}

fn run_model<M: Checked>(run: &Run<'_>) -> Result<Liveness, String> {
    let (request, rules) = (run.request, run.request.rules());
    let (own, mut searches) = (M::custom(&request.bound)?, Vec::new());
    if request.mutants == Mutants::None {
        let usual = if run.uses_scope { M::bounds(request.scope) } else { M::liveness_bounds() };
        for bound in own.map_or(usual, |bound| vec![bound]) {
            searches.push(run.search(&M::with(bound, rules), M::values(&bound)));
        }
    }
    for &rule in Rule::ALL {
        let Some((bound, expected)) = M::mutant_of(rule) else { continue };
        let is_for_recovery = expected == ExpectedResult::Caught(Some(M::CONVERGENCE));
        if request.mutants == Mutants::One(rule) || request.mutants == Mutants::All && is_for_recovery {
            let bound = own.unwrap_or(bound);
            let expected = (is_for_recovery && own.is_none()).then_some(PropertyResult::Violated);
            let search = run.search(&M::with(bound, rules.without(rule)), M::values(&bound));
            searches.push(Search { mutant: Some(rule.id()), expected, ..search });
        }
    }
    Ok(Liveness {
        model: M::NAME,
        goal: M::GOAL,
        assumes: M::ASSUMES,
        unexplored: unexplored(M::NAME, &searches),
        searches,
    })
}

fn unexplored(model: &str, searches: &[Search]) -> Vec<&'static str> {
    let finished = searches.iter().filter(|search| search.cut.is_none());
    keys::unexplored(model, &Vec::from_iter(finished.map(|search| &search.bound)))
}

impl Run<'_> {
    fn search(&self, model: &dyn PackedModel, bound: BTreeMap<&'static str, Value>) -> Search {
        let (start, Request { max_memory, max_time, .. }) = (Instant::now(), self.request);
        let options = Options { max_memory: *max_memory, max_time: *max_time, ..Options::default() };
        let (distinct, found) = search(model, &options, self.progress);
        let (result, cut, counterexample) = match found {
            Ok(None) => (PropertyResult::Holds, None, None),
            Ok(lasso) => (PropertyResult::Violated, None, lasso),
            Err(limit) => (PropertyResult::Unknown, Some(limit), None),
        };
        let (expected, seconds) = (Some(PropertyResult::Holds), start.elapsed().as_secs_f64());
        Search { bound, mutant: None, result, expected, cut, distinct, seconds, counterexample }
    }
}
