//! Any model behind one interface, so that the Explorer can follow the steps that a person chooses.

use bellwether_trace::{Invariant, Kind, Rule};

use crate::bound::line;
use crate::check::{Changes, MODELS, Request, severity_rank, shows_harm};
use crate::checked::{Checked, for_model};
use crate::counterexample::{Counterexample, Mark, MarkKind, enabled, what_is_wrong};
use crate::kafka::Protocol;
use crate::keys::{self, Pairs};

/// Where a sequence of choices leads.
pub struct Position {
    /// The steps so far, with their marks.
    pub path: Counterexample,
    /// What has gone wrong on the way, the worst first.
    pub problems: Vec<Problem>,
    /// The steps that are possible now: the choice that takes each, and its text.
    pub next: Vec<(usize, String)>,
}

/// An invariant that a path has violated, or a harm that it has shown.
pub struct Problem {
    /// The invariant.
    pub invariant: Invariant,
    /// Whether the settings guarantee that this cannot happen.
    pub guaranteed: bool,
    /// The number of the first step after which it is so.
    pub step: usize,
    /// What is wrong after that step, in a sentence.
    pub wrong: String,
}

/// A model within a bound.
pub trait Stepper: Send + Sync {
    /// The bound, as [`line()`] prints it.
    fn bound(&self) -> String;
    /// Takes these choices from the initial state. None if one of them is not possible.
    fn follow(&self, choices: &[usize]) -> Option<Position>;
}

/// The model with this name, and the request with which `check` searches the same model.
///
/// If `bound` is empty, a mutant gets the bound in which it is tested. Otherwise the default bound gets one fault.
pub fn stepper(
    model: &str,
    protocol: Protocol,
    changes: Changes,
    bound: &Pairs,
    mutant: Option<Rule>,
) -> Result<(Box<dyn Stepper>, Request), String> {
    if !MODELS.contains(&model) {
        return Err(format!("unknown model '{model}'; available are {}", MODELS.join(", ")));
    }
    let bound = keys::translated(bound)?;
    let request = Request { models: vec![model.to_owned()], protocol, changes, bound, ..Request::default() };
    for_model!(model, protocol, of(request, mutant))
}

fn of<M: Checked>(mut request: Request, mutant: Option<Rule>) -> Result<(Box<dyn Stepper>, Request), String> {
    let usual = match mutant {
        Some(rule) => M::mutant_of(rule).ok_or_else(|| format!("the model {} has no rule {rule}", M::NAME))?.0,
        None => with_a_fault::<M>(request.protocol)?,
    };
    request.changes.without.extend(mutant.filter(|rule| request.protocol.rules().holds(*rule)));
    request.changes.check(request.protocol, &[M::NAME])?;
    let bound = M::custom(&request.bound)?.unwrap_or(usual);
    request.bound = M::values(&bound).iter().map(|(key, value)| (key.to_string(), value.to_string())).collect();
    Ok((Box::new(Stepped { model: M::with(bound, request.rules()), bound }), request))
}

/// The default bound, with the first of the model's faults.
fn with_a_fault<M: Checked>(protocol: Protocol) -> Result<M::Bound, String> {
    let first = keys::keys(M::NAME, protocol).into_iter().find(|key| key.fault.is_some());
    let pairs = Vec::from_iter(first.map(|key| (key.key.to_owned(), "1".to_owned())));
    Ok(M::custom(&pairs)?.unwrap_or_else(M::base))
}

struct Stepped<M: Checked> {
    model: M,
    bound: M::Bound,
}

impl<M: Checked> Stepped<M> {
    /// What `check` would report of the state after this step: violations, and then what the settings allow.
    fn problems(&self, step: usize, state: &M::State) -> Vec<Problem> {
        let model = &self.model;
        let mut own = Vec::from_iter(M::properties_of(&self.bound).into_iter().zip(model.properties()));
        own.retain(|(invariant, _)| invariant.kind() == Kind::Always);
        let violated = own.iter().filter(|(_, property)| !(property.condition)(model, state));
        let violated = violated.map(|(invariant, _)| (*invariant, true));
        let harms = own.iter().map(|(invariant, _)| *invariant).chain(model.harmful());
        let allowed = harms.filter(|harm| shows_harm(model, *harm, state)).map(|harm| (harm, false));
        let problem = |(invariant, guaranteed)| Problem {
            invariant,
            guaranteed,
            step,
            wrong: what_is_wrong(model, invariant, state),
        };
        violated.chain(allowed).map(problem).collect()
    }
}

impl<M: Checked> Stepper for Stepped<M> {
    fn bound(&self) -> String {
        line(&M::values(&self.bound))
    }

    fn follow(&self, choices: &[usize]) -> Option<Position> {
        let model = &self.model;
        let (mut state, mut problems) = (model.init_states().swap_remove(0), Vec::<Problem>::new());
        for (step, choice) in (1..).zip(choices) {
            state = model.next_state(&state, enabled(model, &state).into_iter().nth(*choice)?)?;
            let mut new = self.problems(step, &state);
            new.retain(|problem| problems.iter().all(|known| known.invariant != problem.invariant));
            problems.extend(new);
        }
        problems.sort_by_key(|Problem { invariant, guaranteed, step, .. }| {
            (!guaranteed, severity_rank(*invariant), *step, invariant.id())
        });

        let (mut path, _) = Counterexample::replayed((M::NAME, model), M::values(&self.bound), choices)?;
        path.marks.retain(|mark| mark.kind != MarkKind::Violation);
        path.marks.extend(problems.first().map(|worst| Mark {
            step: worst.step,
            kind: MarkKind::Violation,
            rule: None,
        }));
        path.marks.sort_by_key(|mark| (mark.step, mark.kind));

        let possible = |(choice, action): (usize, M::Action)| {
            let after = model.next_state(&state, action)?;
            Some((choice, model.describe(&state, &action, &after)))
        };
        let next = enabled(model, &state).into_iter().enumerate().filter_map(possible).collect();
        Some(Position { path, problems, next })
    }
}
