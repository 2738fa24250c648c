//! Runs `bellwether check` and builds its report: for the bounds of a scope, for a custom bound, or for mutants.
//!
//! This is the simplest way to use any of the models, because models and keys are given by name:
//!
//! ```
//! use bellwether_model::check::{Mutants, Request, run};
//! use bellwether_model::keys::pairs;
//! use bellwether_trace::Rule;
//!
//! let mut request = Request { models: vec!["groups".into()], bound: pairs("joins=2 crashes=1")?, ..Request::default() };
//! assert!(run(&request, None)?.ok);
//!
//! // Give a partition to its new owner before the old owner has revoked it.
//! request.mutants = Mutants::One(Rule::AssignmentRevokeFirst);
//! let report = run(&request, None)?;
//! assert_eq!(report.models[0].mutants[0].caught_by, Some("assignment.one-owner"));
//! # Ok::<(), String>(())
//! ```
//!
//! | file | holds |
//! |---|---|
//! | `request.rs`, `report.rs` | what [`run`] takes, and what it returns |
//! | `changes.rs` | the rules that a request adds to its protocol, or removes from it |
//! | `selection.rs` | which models a request is about |
//! | `search.rs`, `larger.rs` | the search of one bound; the bounds that only the reduction can finish |
//! | `mutants.rs` | the search of a model without one rule |
//! | `harms.rs` | what can go wrong where the settings guarantee nothing |
//! | `liveness.rs`, `survey.rs`, `simulate.rs` | `check --liveness`, `--survey` and `--simulate` |
//! | `subject.rs`, `violation.rs`, `threads.rs` | what the survey and the simulation share |
//! | `probe.rs` | all invariants that a bound violates, for the specs |

mod changes;
mod harms;
mod larger;
pub mod liveness;
mod mutants;
pub mod probe;
mod report;
mod request;
mod search;
mod selection;
pub mod simulate;
mod subject;
pub mod survey;
mod threads;
mod violation;

use std::collections::BTreeMap;

use bellwether_trace::{IntoMap as _, Invariant, Kind};

use crate::checked::{Checked, for_model};
use crate::counterexample::Counterexample;
use crate::keys;
use crate::rules::Rules;
use search::Searcher;

pub use changes::Changes;
pub use harms::{GUARANTEES, when_not_guaranteed};
pub(crate) use harms::{Harms, severity_rank, shows_harm, watched};
pub use mutants::{Planned, planned};
pub use report::{LevelReport, ModelReport, MutantReport, PropertyReport, PropertyResult, Report};
pub use request::{Engine, Mutants, Request};
pub use selection::{MODELS, has_rule};

/// What [`run`] reports while it works.
pub enum Update<'a> {
    /// A search has come this far.
    Searching {
        /// The depth that it is at.
        depth: u32,
        /// The states that it has seen.
        states: u64,
        /// The states at this depth.
        frontier: u64,
    },
    /// A bound has this counterexample to a guarantee.
    Violated(&'a Counterexample),
}

/// Runs a request. An error means that the request is invalid.
pub fn run(request: &Request, on_update: Option<&(dyn Fn(Update<'_>) + Sync)>) -> Result<Report, String> {
    let on_update = on_update.unwrap_or(&|_| {});
    let progress = |depth, states, frontier| on_update(Update::Searching { depth, states, frontier });
    let request = &request.translated()?;
    if let Some(invariant) = request.breaks
        && invariant.kind() == Kind::Convergence
        && !request.engine.checks_convergence()
    {
        return Err(format!("Stateright's checker cannot check {invariant}: leave out --engine"));
    }
    let mut searcher = Searcher::new(request, Some(&progress));
    let mut models = Vec::new();
    for model in selection::asked_models(request)? {
        models.extend(for_model!(model, request.protocol, check_model(&mut searcher, on_update))?);
    }

    let is_scope = request.bound.is_empty() && request.mutants == Mutants::None && request.changes.is_empty();
    let is_vacuous = is_scope && lacks_a_witness(&models);
    let mut report = Report {
        unexplored: unexplored(&models),
        models,
        counterexamples: searcher.counterexamples,
        ..Report::of(request)
    };
    report.ok = !report.violated() && report.complete() && !is_vacuous;
    Ok(report)
}

/// A report for each bound of the model, or one report for all its mutants.
fn check_model<M: Checked>(
    searcher: &mut Searcher<'_>,
    on_update: &dyn Fn(Update<'_>),
) -> Result<Vec<ModelReport>, String> {
    let request = searcher.request;
    let custom = M::custom(&request.bound)?;
    if request.mutants != Mutants::None {
        return Ok(vec![mutants::check::<M>(custom, searcher)]);
    }
    let mut bounds = custom.map_or_else(|| M::bounds(request.scope), |bound| vec![bound]);
    if custom.is_none() && request.uses_reduction() && searcher.rules == Rules::ALL {
        bounds.extend(larger::bounds::<M>(request.scope)?);
    }
    let check = |bound| {
        let known = searcher.counterexamples.len();
        let report = searcher.check_bound::<M>(bound);
        let violations = searcher.counterexamples[known..].iter().filter(|example| example.guaranteed);
        violations.for_each(|example| on_update(Update::Violated(example)));
        report
    };
    Ok(bounds.into_iter().map(check).collect())
}

/// Each `sometimes` property needs a witness in some bound of a scope. Otherwise the invariants might hold only because
/// nothing interesting happens.
fn lacks_a_witness(models: &[ModelReport]) -> bool {
    let is_never_witnessed = |possibility: &Invariant| {
        let properties = models.iter().flat_map(|model| &model.properties);
        let mut searched = properties.filter(|property| property.id == possibility.id()).peekable();
        searched.peek().is_some() && searched.all(|property| property.result != PropertyResult::Witnessed)
    };
    Invariant::ALL.iter().filter(|invariant| invariant.kind() == Kind::Sometimes).any(is_never_witnessed)
}

/// For each model, the kinds of faults that none of its explored bounds allows.
fn unexplored(models: &[ModelReport]) -> BTreeMap<&'static str, Vec<&'static str>> {
    let mut bounds = BTreeMap::<_, Vec<_>>::new();
    for explored in models.iter().filter(|model| model.distinct.is_some()) {
        bounds.entry(explored.model).or_default().push(&explored.bound);
    }
    bounds.into_iter().map(|(model, bounds)| (model, keys::unexplored(model, &bounds))).into_map()
}
