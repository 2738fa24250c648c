//! `check --breaks ID`: turns the id of an invariant or a rule into a search that shows its steps.

use bellwether_model::check::probe::checks;
use bellwether_model::check::{Mutants, Report, Request};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::pairs;
use bellwether_model::rules::Rules;
use bellwether_trace::{Invariant, Kind, Rule};

use crate::examples::{self, Cause};

#[derive(Clone, Copy, Debug)]
pub(super) enum Id {
    Invariant(Invariant),
    Rule(Rule),
}

pub(super) fn id(text: &str) -> Result<Id, String> {
    let id = text.parse().map(Id::Invariant).or_else(|_| text.parse().map(Id::Rule));
    id.map_err(|_| "no invariant or rule has this id; `bellwether spec` lists them, and searches for words".to_owned())
}

/// Makes the request search for `id`. Unless the user has given a bound or a scope, it gets the bound of a known example.
pub(super) fn aim(request: &mut Request, id: Id, has_scope: bool) -> Result<(), String> {
    let protocol = request.protocol;
    let invariant = match id {
        Id::Invariant(invariant) => invariant,
        Id::Rule(rule) if request.mutants == Mutants::None && request.rules() == Rules::ALL => {
            request.mutants = Mutants::One(rule);
            return Ok(());
        }
        Id::Rule(rule) => {
            return Err(format!("{rule} is a rule; with --mutant, --as or --without, --breaks takes an invariant"));
        }
    };
    request.breaks = Some(invariant);
    let names_other_model = request.models.iter().any(|model| model != invariant.model());
    if has_scope || !request.bound.is_empty() || names_other_model {
        return Ok(());
    }
    let example = match request.mutants {
        Mutants::All => None,
        Mutants::One(rule) => examples::find(invariant, Cause::Without(rule)),
        Mutants::None if !request.changes.without.is_empty() => {
            request.changes.without.iter().find_map(|rule| examples::find(invariant, Cause::Without(*rule)))
        }
        Mutants::None if protocol == Protocol::Design || invariant.kind() == Kind::Sometimes => {
            examples::of(invariant).find(|example| example.cause != Cause::Kafka)
        }
        Mutants::None => examples::find(invariant, Cause::Kafka),
    };
    if let Some(example) = example {
        request.bound = pairs(&example.bound)?;
        if let Cause::Without(rule) = example.cause
            && request.changes.is_empty()
        {
            request.mutants = Mutants::One(rule);
        }
    }
    Ok(())
}

/// Whether any search has looked for the invariant. A bound leaves out the invariants whose settings it lacks, such as
/// those of an idempotent producer.
pub(super) fn is_checked(found: &Report, invariant: Invariant) -> bool {
    let mutants = found.models.iter().flat_map(|model| &model.mutants).map(|mutant| &mutant.bound);
    let searches = found.models.iter().filter(|model| model.distinct.is_some()).map(|model| &model.bound);
    invariant.kind() == Kind::Sometimes || mutants.chain(searches).any(|bound| checks(bound, invariant, found.protocol))
}

/// The result of a search that has found the steps, although no rule is missing.
pub(super) fn allowed(invariant: Invariant) -> String {
    match invariant.kind() {
        Kind::Sometimes => format!("{invariant} can happen"),
        _ => format!("{invariant} is not guaranteed with these settings and faults"),
    }
}

/// Points to what is known about the invariant besides the steps that the search has `found`.
pub(super) fn other_examples(invariant: Invariant, protocol: Protocol, found: Option<&Counterexample>) -> Vec<String> {
    let mut notes = Vec::new();
    if found.is_none() && examples::of(invariant).any(|example| example.cause != Cause::Kafka) {
        notes.push(format!("To see what it takes: bellwether check --breaks {invariant}"));
    }
    let shows_kafkas_violation = protocol != Protocol::Design && found.is_some_and(|steps| steps.guaranteed);
    if !shows_kafkas_violation && examples::find(invariant, Cause::Kafka).is_some() {
        notes.push(format!(
            "The model of Apache Kafka violates this invariant: bellwether check --as kafka-4.4 --breaks {invariant}"
        ));
    }
    if invariant.kind() != Kind::Sometimes {
        notes.push(format!("For its conditions, and what we have seen on a real Kafka: bellwether spec {invariant}"));
    }
    notes
}
