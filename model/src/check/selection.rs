//! The names of the models, and which of them a request is about.

use bellwether_trace::{Kind, Rule};

use super::changes::check_removable;
use super::{Mutants, Request};
use crate::kafka::Protocol;
use crate::{compaction, exactly_once, groups, keys, quorum, replication, shares, transactions};

/// All models.
pub const MODELS: &[&str] = &[
    replication::NAME,
    groups::NAME,
    transactions::NAME,
    quorum::NAME,
    shares::NAME,
    compaction::NAME,
    exactly_once::NAME,
];

/// Whether a model's steps may read a rule: one of its own, or one of a model that it builds on.
pub fn has_rule(model: &str, rule: Rule) -> bool {
    rule.model() == model || model == exactly_once::NAME && [groups::NAME, transactions::NAME].contains(&rule.model())
}

/// The models that a request is about. An error says that its models, its mutant and its invariant do not match.
pub(super) fn asked_models(request: &Request) -> Result<Vec<&'static str>, String> {
    let mut asked = if has_borrowed_mutant(request) { vec![exactly_once::NAME] } else { selected(request)? };
    if let Some(invariant) = request.breaks {
        let model = match request.mutants {
            Mutants::None => invariant.model(),
            _ if invariant.kind() == Kind::Sometimes => {
                return Err(format!("{invariant} can happen with every rule on: leave out the mutant"));
            }
            Mutants::One(_) => asked[0],
            Mutants::All => return Err(format!("a search for {invariant} takes one mutant, or none")),
        };
        if invariant.model() != model {
            return Err(format!("{invariant} is not an invariant of the model {model}"));
        }
        if let Some(other) = request.models.iter().find(|other| *other != model && request.mutants == Mutants::None) {
            return Err(format!("{invariant} is not an invariant of the model {other}"));
        }
        asked = vec![model];
        request.changes.check(request.protocol, &asked)?;
    }
    Ok(asked)
}

/// Whether the request switches off a rule of groups or transactions in the model of exactly once. That model has no
/// bounds for such mutants, so the request must have one.
pub(super) fn has_borrowed_mutant(request: &Request) -> bool {
    let is_borrowed = matches!(request.mutants, Mutants::One(rule) if has_rule(exactly_once::NAME, rule));
    is_borrowed && request.models == [exactly_once::NAME] && !request.bound.is_empty()
}

/// The models of a request, or the model of its mutant. An error says that they do not exist or do not match.
pub(super) fn selected(request: &Request) -> Result<Vec<&'static str>, String> {
    if let Some(unknown) = request.models.iter().find(|m| !MODELS.contains(&m.as_str())) {
        return Err(format!("unknown model '{unknown}'; available are {}", MODELS.join(", ")));
    }
    let asked = named_or_implied(request);
    if !request.changes.is_empty() && request.mutants != Mutants::None {
        return Err("a mutant lacks exactly one rule: leave out --mutant, and remove its rule with --without".into());
    }
    request.changes.check(request.protocol, &asked)?;
    let Mutants::One(rule) = request.mutants else { return Ok(asked) };
    check_removable(rule)?;
    if !request.models.is_empty() && !asked.contains(&rule.model()) {
        return Err(format!("{rule} belongs to the model {}", rule.model()));
    }
    Ok(vec![rule.model()])
}

/// The models to check: the ones that the request names, or else the first model that has all keys of the request's
/// bound, or else all models. If the request changes rules, only the models of those rules are implied.
fn named_or_implied(request: &Request) -> Vec<&'static str> {
    if !request.models.is_empty() {
        return MODELS.iter().copied().filter(|m| request.models.iter().any(|asked| asked == m)).collect();
    }
    let changes = &request.changes;
    let is_implied = |model: &&str| match request.breaks {
        _ if changes.is_empty() => true,
        Some(invariant) => invariant.model() == *model,
        None => changes.rules().any(|rule| rule.model() == *model),
    };
    let implied = Vec::from_iter(MODELS.iter().copied().filter(is_implied));
    if request.bound.is_empty() {
        return implied;
    }
    let has_keys = |model: &&str| {
        let keys = keys::keys(model, Protocol::Design);
        request.bound.iter().all(|(key, _)| keys.iter().any(|known| known.key == key))
    };
    vec![implied.iter().copied().find(has_keys).or(implied.first().copied()).unwrap_or(replication::NAME)]
}
