//! The top of the report of `check`, for the terminal and the page: the result, and the problems from worst to mildest.

use std::time::Duration;

use bellwether_lint::settings::abbreviated;
use bellwether_model::check::{Examination, GUARANTEES, MutantReport, Mutants, Request};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_trace::Invariant;

use crate::report::counted;

pub(super) struct Summary<'a> {
    /// The result in one sentence.
    pub(super) result: String,
    /// The counterexamples to guarantees, the worst first.
    violations: Vec<&'a Counterexample>,
    /// The worst thing that the settings allow without violating a guarantee.
    pub(super) worst_allowed: Option<&'a Counterexample>,
    /// The limits of the result: what is not guaranteed or not explored, the protocol, and the reduction.
    pub(super) notes: Vec<String>,
    /// The counterexample that the terminal shows below the result. A run of all mutants has too many to choose one.
    pub(super) opening: Option<&'a Counterexample>,
}

impl<'a> Summary<'a> {
    /// `reduced` is the number of searches that used the reduction.
    pub(super) fn new(found: &'a Examination, request: &Request, reduced: usize, elapsed: Duration) -> Self {
        let (mutants, nothing_found) = (request.mutants, nothing_found(request.breaks));
        let mut sorted: Vec<&Counterexample> = found.counterexamples.iter().collect();
        sorted.sort_by_key(|example| (rank(example).unwrap_or(GUARANTEES.len()), example.steps.len()));
        let (violations, allowed): (Vec<_>, Vec<_>) = sorted.into_iter().partition(|example| example.promised);
        let not_guaranteed = not_guaranteed(found, &allowed);
        let result = match mutants {
            Mutants::None => {
                result_of_models(found, violations.first().copied(), not_guaranteed.first().copied(), &nothing_found)
            }
            _ => result_of_mutants(found, &nothing_found),
        };

        let mut notes = Vec::new();
        if !not_guaranteed.is_empty() {
            notes.push(format!("Not guaranteed with these settings: {}.", not_guaranteed.join("; ")));
        }
        for (model, faults) in found.unexplored.iter().filter(|(_, faults)| !faults.is_empty()) {
            let of = if found.unexplored.len() > 1 { format!(" in {model}") } else { String::new() };
            notes.push(format!("Not explored{of}: {}.", faults.join(", ")));
        }
        notes.extend(protocol(found));
        notes.extend((reduced > 0).then(|| reduction(found, mutants, reduced)));
        Summary {
            result: format!("{result} ({:.1} s).", elapsed.as_secs_f64()),
            opening: violations.first().or(allowed.first()).copied().filter(|_| mutants != Mutants::All),
            worst_allowed: allowed.first().copied(),
            violations,
            notes,
        }
    }

    /// Every violation, and then the worst thing that the settings allow.
    pub(super) fn counterexamples(&self) -> impl Iterator<Item = &'a Counterexample> {
        self.violations.iter().copied().chain(self.worst_allowed)
    }
}

/// Names the invariant of a counterexample, and says whether the settings guarantee it.
pub(super) fn title(example: &Counterexample) -> String {
    match (example.invariant, example.mutant) {
        (None, _) => "A deadlock".to_owned(),
        (Some(invariant), Some(rule)) => format!("Without the rule {rule}, {invariant} is violated"),
        (Some(invariant), None) if example.promised => format!("The invariant {invariant} is violated"),
        (Some(invariant), None) => format!("The settings allow this ({invariant})"),
    }
}

/// The place of a counterexample among the problems that clients notice, which are listed from worst to mildest.
fn rank(example: &Counterexample) -> Option<usize> {
    GUARANTEES.iter().position(|(invariant, _)| Some(invariant.id()) == example.invariant)
}

/// What the settings do not guarantee, in words, the worst first.
fn not_guaranteed(found: &Examination, allowed: &[&Counterexample]) -> Vec<&'static str> {
    let mut all = Vec::new();
    for words in allowed.iter().filter_map(|example| rank(example).map(|nth| GUARANTEES[nth].1).or(example.invariant)) {
        if !all.contains(&words) {
            all.push(words);
        }
    }
    if found.report.models.iter().any(|model| model.bound.get("acks0").is_some_and(|on| on.is_set())) {
        all.push("that a record sent with acks=0 arrives");
    }
    all
}

/// What a complete search without a counterexample shows. With `--breaks`, that is only the invariant that it names.
fn nothing_found(breaks: Option<Invariant>) -> String {
    match breaks {
        Some(invariant) => format!("{invariant} is not violated"),
        None => "no invariant is violated".to_owned(),
    }
}

fn result_of_models(
    found: &Examination,
    violation: Option<&Counterexample>,
    not_guaranteed: Option<&str>,
    nothing_found: &str,
) -> String {
    let report = &found.report;
    let states: u64 = report.models.iter().filter_map(|model| model.distinct).sum();
    let searched = format!("{} in {}", counted(states, "state"), counted(report.models.len(), "configuration"));
    if report.violated() {
        let what = match violation {
            Some(Counterexample { invariant: Some(id), model, .. }) => {
                format!("{id} does not hold in the model {model}")
            }
            Some(Counterexample { model, .. }) => format!("the model {model} deadlocks"),
            // With --breaks, only the wanted invariant gets a counterexample.
            None => "an invariant other than the one that --breaks names does not hold".to_owned(),
        };
        return format!("VIOLATED: {what}, found after {searched}");
    }
    if !report.complete() {
        return format!("INCOMPLETE: a search was stopped after {searched}, so nothing is claimed to hold");
    }
    if !report.ok {
        return format!("FAILED: {searched} violate no invariant, but some expected situations were never reached");
    }
    let settings = if report.models.len() == 1 { "these settings" } else { "some of these settings" };
    let but = not_guaranteed.map(|words| format!(", but {settings} do not guarantee {words}"));
    format!("{searched}: {nothing_found}{}", but.unwrap_or_default())
}

fn result_of_mutants(found: &Examination, nothing_found: &str) -> String {
    let all: Vec<&MutantReport> = found.report.models.iter().flat_map(|model| &model.mutants).collect();
    let caught = all.iter().filter(|mutant| mutant.caught_by.is_some()).count();
    let open = |complete: bool| {
        let open = all.iter().filter(|m| m.caught_by.is_none() && m.explained.is_none() && m.complete == complete);
        let rules: Vec<String> = open.map(|mutant| mutant.rule.to_owned()).collect();
        (!rules.is_empty()).then(|| abbreviated(&rules))
    };
    let explained = all.iter().filter(|mutant| mutant.explained.is_some()).count();
    let counts = format!("{caught} caught, {explained} explained, {} open", all.len() - caught - explained);
    match (open(true), open(false), &all[..]) {
        (Some(rules), ..) => format!("NOT CAUGHT: {nothing_found} without {rules}; mutants: {counts}"),
        (None, Some(rules), _) => format!("INCOMPLETE: the search without {rules} was stopped; mutants: {counts}"),
        (None, None, [MutantReport { rule, caught_by: Some(invariant), .. }]) => {
            format!("The mutant is caught: without the rule {rule}, {invariant} is violated")
        }
        (None, None, [mutant]) => format!("Without the rule {}, {nothing_found} in this bound", mutant.rule),
        (None, None, _) => format!("Every mutant is caught or explained: {counts}"),
    }
}

/// Says which protocol was explored, if the two differ in the explored models.
fn protocol(found: &Examination) -> Option<String> {
    let explored = |model| found.report.models.iter().any(|report| report.model == model);
    let lacking = LACKING.iter().filter(|rule| explored(rule.model())).count();
    let rules = counted(lacking, "rule");
    (lacking > 0).then(|| match found.protocol {
        Protocol::Design => {
            format!("The model is of Bellwether's protocol, with {rules} that Apache Kafka lacks (see --as kafka-4.4).")
        }
        _ => {
            format!(
                "The model is of Apache Kafka 4.4, without {rules} of Bellwether's protocol (bellwether spec kafka.md)."
            )
        }
    })
}

fn reduction(found: &Examination, mutants: Mutants, reduced: usize) -> String {
    let searches = match (mutants, found.report.models.len()) {
        (Mutants::None, 1) | (Mutants::One(_), _) => "The search".to_owned(),
        (Mutants::None, all) => format!("{reduced} of {all} searches"),
        (Mutants::All, _) => format!("Of the mutants that were not caught, {reduced}"),
    };
    format!(
        "{searches} used the reduction, which skips orders of steps that cannot change a result (see --no-reduction)."
    )
}
