//! Searches mutants: models without one rule, which should violate an invariant.

use std::collections::BTreeMap;
use std::time::Instant;

use bellwether_trace::{Invariant, Kind, Rule};

use super::search::{Searcher, found, stop_at};
use super::selection::has_borrowed_mutant;
use super::{MODELS, ModelReport, MutantReport, Mutants};
use crate::bound::Value;
use crate::checked::{Checked, for_model};
use crate::counterexample::Counterexample;
use crate::kafka::Protocol;
use crate::rules::ExpectedResult;

/// How a mutant is tested, and what is expected.
#[derive(Clone, PartialEq, Debug)]
pub struct Planned {
    /// The missing rule.
    pub rule: Rule,
    /// The model.
    pub model: &'static str,
    /// The bound in which it is tested.
    pub bound: BTreeMap<&'static str, Value>,
    /// The model's minimal bound, `NOTHING`.
    pub least: BTreeMap<&'static str, Value>,
    /// The expected result.
    pub expected: ExpectedResult,
}

/// How the mutant without this rule is tested. None if no model covers the rule.
pub fn planned(rule: Rule) -> Option<Planned> {
    fn of<M: Checked>(rule: Rule) -> Option<Planned> {
        let (bound, expected) = M::mutant_of(rule)?;
        Some(Planned { rule, model: M::NAME, bound: M::values(&bound), least: M::values(&M::least()), expected })
    }
    MODELS.iter().find_map(|model| for_model!(*model, Protocol::Design, of(rule)))
}

/// Searches the request's mutants of one model, each in its planned bound or in the `custom` one.
pub(super) fn check<M: Checked>(custom: Option<M::Bound>, searcher: &mut Searcher<'_>) -> ModelReport {
    let request = searcher.request;
    let rules: Vec<Rule> = match request.mutants {
        Mutants::None => Vec::new(),
        Mutants::One(rule) => vec![rule],
        Mutants::All => Rule::ALL.iter().copied().filter(|rule| rule.model() == M::NAME).collect(),
    };
    let start = Instant::now();
    let mut mutants = Vec::new();
    for rule in rules {
        let plan = M::mutant_of(rule);
        if let Some(bound) = custom {
            if plan.is_some() || has_borrowed_mutant(request) {
                mutants.push(check_one::<M>(rule, bound, None, searcher));
            }
        } else if let Some((bound, expected)) = plan {
            mutants.push(check_one::<M>(rule, bound, Some(expected), searcher));
        }
    }
    ModelReport {
        model: M::NAME,
        bound: custom.map(|bound| M::values(&bound)).unwrap_or_default(),
        complete: mutants.iter().all(|mutant| mutant.complete),
        seconds: start.elapsed().as_secs_f64(),
        symmetry: request.symmetry,
        mutants,
        ..ModelReport::default()
    }
}

/// Nothing is `expected` in a custom bound.
fn check_one<M: Checked>(
    rule: Rule,
    bound: M::Bound,
    expected: Option<ExpectedResult>,
    searcher: &mut Searcher<'_>,
) -> MutantReport {
    let request = searcher.request;
    let model = M::with(bound, searcher.rules.without(rule));
    let properties = M::properties_of(&bound);
    let wanted = match expected {
        Some(ExpectedResult::Caught(invariant)) => request.breaks.or(invariant),
        _ => request.breaks,
    };
    let mut options = searcher.options();
    options.convergence &= wanted.is_none_or(|wanted| wanted == M::CONVERGENCE);
    options.stop_at = stop_at::<M>(&properties, wanted);
    let outcome = searcher.explore(&model, &[], &options);

    let mut violations = Vec::from_iter(found(&properties, &outcome.discoveries));
    violations.retain(|(invariant, _)| invariant.kind() == Kind::Always);
    violations.extend(outcome.unhealed.as_ref().map(|trail| (M::CONVERGENCE, trail)));
    let mut caught = violations.iter().find(|(invariant, _)| wanted == Some(*invariant));
    // Any other violation catches the mutant too, unless the request asks for one invariant.
    if caught.is_none() && request.breaks.is_none() {
        caught = violations.iter().min_by_key(|(_, trail)| trail.depth);
    }
    if let Some((invariant, trail)) = caught {
        let counterexample = Counterexample::of((M::NAME, &model), M::values(&bound), Some(*invariant), trail);
        searcher.counterexamples.push(Counterexample { mutant: Some(rule.id()), ..counterexample });
    }

    let has_survived = caught.is_none() && outcome.complete();
    // Without the check of convergence, the search says nothing about a rule that only recovery needs.
    let can_decide = request.engine.checks_convergence() || wanted != Some(M::CONVERGENCE);
    MutantReport {
        rule: rule.id(),
        bound: M::values(&bound),
        caught_by: caught.map(|(invariant, _)| invariant.id()),
        explained: if has_survived { explanation(expected, request.breaks) } else { None },
        depth: caught.map_or(outcome.depth, |(_, trail)| trail.depth),
        seconds: outcome.elapsed.as_secs_f64(),
        distinct: outcome.distinct,
        complete: caught.is_some() || has_survived && can_decide,
        steps: caught.map(|(_, trail)| trail.steps.clone()),
    }
}

/// Why a complete search has not caught a mutant. None if it should have.
fn explanation(expected: Option<ExpectedResult>, breaks: Option<Invariant>) -> Option<String> {
    match (expected, breaks) {
        (Some(ExpectedResult::Caught(_)), _) => None,
        (Some(ExpectedResult::Explained(why)), _) => Some(why.to_owned()),
        (None, Some(invariant)) => Some(format!("{invariant} is not violated within this bound.")),
        (None, None) => Some("Nothing breaks within this bound.".to_owned()),
    }
}
