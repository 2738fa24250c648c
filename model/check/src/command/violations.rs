//! The list of the violations that a survey or a simulation has found.

use bellwether_model::bound;
use bellwether_model::check::survey::{Cause, Violation};
use bellwether_model::check::{Mutants, Report};
use bellwether_model::kafka::Protocol;

use super::summary::List;
use crate::report::{counted, listed};

/// None if there is no violation.
pub(super) fn list(violations: &[Violation], found: &Report, mutants: Mutants) -> Option<List> {
    let lines = Vec::from_iter(violations.iter().flat_map(|violation| describe(violation, found, mutants)));
    (!lines.is_empty())
        .then(|| List { title: Some("Violations, each with a command that searches its bound:".into()), lines })
}

/// A violation with its cause, and then its command.
fn describe(violation: &Violation, found: &Report, mutants: Mutants) -> [String; 2] {
    let Violation { model, invariant, bound, configurations, cause, simulated, .. } = violation;
    let cause = match cause {
        None => String::new(),
        Some(Cause::Known(lacks)) => {
            format!(", because Kafka lacks {}", listed(&Vec::from_iter(lacks.iter().map(ToString::to_string))))
        }
        Some(Cause::Unconfirmed(lacks)) => format!(
            ", NOT CONFIRMED: with {} the search found no violation, but did not finish",
            listed(&Vec::from_iter(lacks.iter().map(ToString::to_string)))
        ),
        Some(Cause::New) => ", NEW: it remains with every rule that Kafka lacks".to_owned(),
        Some(Cause::Unknown) => ", NOT TRACED: a search with the rules that Kafka lacks did not finish".to_owned(),
    };
    let with = found.changes.with.iter().map(|rule| format!(" --with {rule}"));
    let changes = String::from_iter(with.chain(found.changes.without.iter().map(|rule| format!(" --without {rule}"))));
    let options = match (mutants, found.protocol) {
        (Mutants::One(rule), _) => format!(" --mutant {rule} --breaks {invariant}"),
        (_, Protocol::Design) if found.changes.is_empty() => String::new(),
        (_, Protocol::Design) => format!("{changes} --breaks {invariant}"),
        (_, Protocol::Kafka44) => format!(" --as kafka-4.4{changes} --breaks {invariant}"),
    };
    let simulate = if *simulated { " --simulate" } else { "" };
    [
        format!("{invariant} in {}{cause}", counted(*configurations, "configuration")),
        format!("    bellwether check {model}{simulate}{options} --bound {}", bound::line(bound)),
    ]
}
