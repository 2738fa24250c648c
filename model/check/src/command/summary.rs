//! The top of the report of `check`, for the terminal and the page: the result, and the problems from worst to mildest.

use std::time::Duration;

use bellwether_model::assumptions::{self, Assumption};
use bellwether_model::bound;
use bellwether_model::check::{
    GUARANTEES, MODELS, ModelReport, MutantReport, Mutants, PropertyResult, Report, Request, has_rule,
    when_not_guaranteed,
};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::keys::keys;
use bellwether_trace::{Invariant, Kind};

use super::breaks;
use crate::options::protocol_in_words;
use crate::report::{counted, listed};

/// The result names this many mutants that were not caught, and counts the others.
const NAMED_RULES: usize = 5;

pub(super) struct Summary<'a> {
    /// The result in one sentence.
    pub(super) result: String,
    /// The counterexamples to guarantees, the worst first.
    pub(super) violations: Vec<&'a Counterexample>,
    /// The shortest counterexamples to guarantees that some settings lack, the worst first.
    pub(super) allowed: Vec<&'a Counterexample>,
    /// A line for each model, and what else is best read as a list.
    pub(super) lists: Vec<List>,
    /// The limits of the result: what was not explored, the protocol, and the reduction.
    pub(super) notes: Vec<String>,
    /// The counterexample that the terminal shows below the result. A run of all mutants has too many to choose one.
    pub(super) opening: Option<&'a Counterexample>,
}

pub(super) struct List {
    pub(super) title: Option<String>,
    pub(super) lines: Vec<String>,
}

impl<'a> Summary<'a> {
    /// `reduced` is the number of searches that used the reduction.
    pub(super) fn new(found: &'a Report, request: &Request, reduced: usize, elapsed: Duration) -> Self {
        let (mutants, nothing_found) = (request.mutants, nothing_found(request.breaks));
        let mut sorted: Vec<&Counterexample> = found.counterexamples.iter().collect();
        sorted
            .sort_by_key(|example| (rank(example).unwrap_or(GUARANTEES.len()), example.invariant, example.steps.len()));
        let (mut violations, mut allowed): (Vec<_>, Vec<_>) =
            sorted.into_iter().partition(|example| example.guaranteed);
        violations.sort_by_key(|example| (rank(example).unwrap_or(GUARANTEES.len()), example.steps.len()));
        allowed.dedup_by_key(|example| example.invariant);
        let is_custom = !request.bound.is_empty();
        let is_wanted = |example: &&Counterexample| request.breaks.is_some_and(|id| example.invariant == Some(id.id()));
        let wanted = allowed.iter().copied().find(is_wanted);
        let wanted_violation = violations.iter().copied().find(is_wanted);
        let faults = is_custom.then(|| faults_of_bound(found));
        let unchecked = request.breaks.filter(|id| !found.violated() && !breaks::is_checked(found, *id));
        let result = match (unchecked, mutants) {
            (Some(id), _) => format!("NOT CHECKED: {id} does not apply to the settings of this bound"),
            (None, Mutants::None) => {
                let outcome = match (wanted.and(request.breaks), &faults) {
                    (Some(id), _) => breaks::allowed(id),
                    (None, Some(faults)) => format!("{nothing_found}, {}", caveat(allowed.first().copied(), faults)),
                    (None, None) => nothing_found.clone(),
                };
                let result = result_of_models(found, violations.first().copied(), &outcome);
                // Kafka's model may violate another invariant on the way.
                let hides_outcome = found.violated() && wanted.is_some() && wanted_violation.is_none();
                if hides_outcome { format!("{result}; also, {outcome}") } else { result }
            }
            _ => result_of_mutants(found, &nothing_found),
        };

        let title = format!("Not guaranteed with {} settings:", if is_custom { "these" } else { "some" });
        let mut lists = vec![
            List { title: None, lines: lines_of_models(found, is_custom, &nothing_found) },
            List { title: Some(title), lines: not_guaranteed(found, &allowed) },
        ];
        lists.retain(|list| !list.lines.is_empty());
        // One counterexample explains one configuration. Those of invariants that clients do not notice add little.
        let shown = if is_custom { 1 } else { allowed.iter().take_while(|example| rank(example).is_some()).count() };
        allowed.truncate(shown);
        if let Some(wanted) = wanted {
            allowed = vec![wanted];
        }
        let opening = wanted_violation.or(wanted).or(violations.first().copied()).filter(|_| mutants != Mutants::All);
        let mut notes = limits(found);
        if faults.is_some_and(|faults| faults.is_empty()) && opening.is_none() {
            notes.extend(found.unexplored.keys().map(|model| how_to_add_faults(model, found.protocol)));
        }
        notes.extend((reduced > 0).then(|| reduction(found, mutants, reduced)));
        if !is_custom && mutants == Mutants::None {
            notes.push(
                "We chose these configurations: --verbose lists them, and --survey tries thousands of others.".into(),
            );
        }
        if let Some(invariant) = request.breaks {
            notes.extend(breaks::other_examples(invariant, found.protocol, wanted_violation.or(wanted)));
        }
        Summary { result: with_time(&result, elapsed), opening, violations, allowed, lists, notes }
    }

    /// Says what Stateright's checker has left out, and names each bound that was too large for it.
    pub(super) fn add_limits_of_stateright(&mut self, found: &Report, max_states: u64) {
        let too_large = found.models.iter().filter(|search| matches!(search.cut, Some("states" | "time")));
        let lines = Vec::from_iter(too_large.map(|search| format!("{}: {}", search.model, bound::line(&search.bound))));
        let limit = counted(max_states, "state");
        let title = format!(
            "Too large for Stateright's checker, with the limit of {limit} (--max-states) or of --max-seconds:"
        );
        self.lists.extend((!lines.is_empty()).then_some(List { title: Some(title), lines }));
        self.notes.extend([
            "Stateright's checker did the search, without symmetry and the reduction.".to_owned(),
            "It does not check recovery or deadlocks, and its counterexamples need not be the shortest.".to_owned(),
        ]);
    }
}

/// The kinds of faults that a custom bound allows.
fn faults_of_bound(found: &Report) -> Vec<String> {
    let mut allowed = Vec::new();
    for (model, unexplored) in &found.unexplored {
        let faults = keys(model, found.protocol).into_iter().filter_map(|key| key.fault);
        allowed.extend(faults.filter(|fault| !unexplored.contains(fault)).map(str::to_owned));
    }
    allowed
}

/// What keeps a pass in a custom bound from meaning that its settings are safe.
fn caveat(worst_allowed: Option<&Counterexample>, faults: &[String]) -> String {
    match worst_allowed.and_then(rank) {
        Some(nth) => format!("but these settings do not guarantee {}", GUARANTEES[nth].1),
        None if faults.is_empty() => "but the bound allows no fault".to_owned(),
        None => format!("where the only faults are {}", listed(faults)),
    }
}

fn how_to_add_faults(model: &str, protocol: Protocol) -> String {
    let first = keys(model, protocol).into_iter().find(|key| key.fault.is_some());
    let example = first.map(|key| format!(", such as {}=1", key.key)).unwrap_or_default();
    format!("Add faults to the bound{example}: `bellwether check --bounds {model}` lists them.")
}

pub(super) fn with_time(result: &str, elapsed: Duration) -> String {
    format!("{result} ({:.1} s).", elapsed.as_secs_f64())
}

/// The faults that were not explored, and the protocol.
pub(super) fn limits(found: &Report) -> Vec<String> {
    let unexplored = found.unexplored.iter().filter(|(_, faults)| !faults.is_empty()).map(|(model, faults)| {
        let of = if found.unexplored.len() > 1 { format!(" in {model}") } else { String::new() };
        format!("Not explored{of}: {}.", faults.join(", "))
    });
    unexplored.chain(protocol(found)).collect()
}

/// What was searched in each model, and with which result.
fn lines_of_models(found: &Report, is_custom: bool, nothing_found: &str) -> Vec<String> {
    let line = |name: &&str| {
        let searches = found.models.iter().filter(|model| model.model == *name && model.distinct.is_some());
        let searches = Vec::from_iter(searches);
        let first = searches.first()?;
        if is_custom {
            return Some(format!("{name}: {}", bound::line(&first.bound)));
        }
        let is_violated = |search: &ModelReport| {
            search.deadlock.is_some() || search.properties.iter().any(|p| p.result == PropertyResult::Violated)
        };
        let violated = searches.iter().filter(|search| is_violated(search)).count();
        let result = match (violated, searches.iter().filter(|search| !search.complete).count()) {
            (0, 0) => nothing_found.to_owned(),
            (0, stopped) => format!("INCOMPLETE in {stopped}"),
            (violated, _) => format!("VIOLATED in {violated}"),
        };
        let states = counted(searches.iter().filter_map(|search| search.distinct).sum::<u64>(), "state");
        Some(format!("{name:<13}{states:>18} in {:>17}: {result}", counted(searches.len(), "configuration")))
    };
    MODELS.iter().filter_map(line).collect()
}

/// Names the invariant of a counterexample, and says whether the settings guarantee it.
pub(super) fn title(example: &Counterexample) -> String {
    match (example.invariant, example.mutant) {
        (None, _) => "A deadlock".to_owned(),
        (Some(invariant), Some(rule)) => format!("Without the rule {rule}, {invariant} is violated"),
        (Some(invariant), None) if example.guaranteed => format!("The invariant {invariant} is violated"),
        (Some(invariant), None) => format!("The settings allow this ({invariant})"),
    }
}

/// The place of a counterexample among the problems that clients notice, which are listed from worst to mildest.
fn rank(example: &Counterexample) -> Option<usize> {
    GUARANTEES.iter().position(|(invariant, _)| Some(invariant.id()) == example.invariant)
}

/// An entry of [`GUARANTEES`], and when it does not hold.
pub(super) fn guarantee_and_limit((invariant, words): (Invariant, &str)) -> String {
    match when_not_guaranteed(invariant) {
        Some(when) => format!("{words}, {when}"),
        None => words.to_owned(),
    }
}

/// What the settings do not guarantee, and when, the worst first. Invariants that clients do not notice are only counted.
fn not_guaranteed(found: &Report, allowed: &[&Counterexample]) -> Vec<String> {
    let worded = allowed.iter().filter_map(|example| rank(example)).map(|nth| GUARANTEES[nth]);
    let mut all = Vec::from_iter(worded.map(guarantee_and_limit));
    if found.models.iter().any(|model| model.bound.get("acks0").is_some_and(|on| on.is_set())) {
        all.push("that a record sent with acks=0 arrives".to_owned());
    }
    let unranked = allowed.iter().filter(|example| rank(example).is_none());
    let invariants = unranked.filter_map(|example| example.invariant?.parse::<Invariant>().ok());
    let others = invariants.filter(|invariant| invariant.kind() != Kind::Sometimes).count();
    if others > 0 {
        all.push(format!("{} (see --verbose)", counted(others, "more invariant")));
    }
    all
}

/// What a complete search without a counterexample shows. With `--breaks`, that is only the invariant that it names.
pub(super) fn nothing_found(breaks: Option<Invariant>) -> String {
    match breaks {
        Some(possibility) if possibility.kind() == Kind::Sometimes => format!("{possibility} does not happen"),
        Some(invariant) => format!("{invariant} is not violated"),
        None => "no invariant is violated".to_owned(),
    }
}

/// `outcome` is the result if the searches are complete and found no violation.
fn result_of_models(report: &Report, violation: Option<&Counterexample>, outcome: &str) -> String {
    let states: u64 = report.models.iter().filter_map(|model| model.distinct).sum();
    let searched = format!("{} in {}", counted(states, "state"), counted(report.models.len(), "configuration"));
    if report.violated() {
        let what = match violation {
            Some(Counterexample { invariant: Some(id), model, .. }) => {
                format!("{id} does not hold in the model {model}")
            }
            Some(Counterexample { model, .. }) => format!("the model {model} deadlocks"),
            // With --breaks, only the wanted invariant gets a counterexample.
            None => {
                let mut properties = report.models.iter().flat_map(|model| &model.properties);
                let other = properties.find(|property| property.result == PropertyResult::Violated);
                format!("another invariant, {}, does not hold", other.map_or("", |property| property.id))
            }
        };
        return format!("VIOLATED: {what}, found after {searched}");
    }
    if !report.complete() {
        return format!("INCOMPLETE: a search was stopped after {searched}, so nothing is claimed to hold");
    }
    if !report.ok {
        return format!("FAILED: {searched} violate no invariant, but some expected situations were never reached");
    }
    format!("{searched}: {outcome}")
}

fn result_of_mutants(found: &Report, nothing_found: &str) -> String {
    let all: Vec<&MutantReport> = found.models.iter().flat_map(|model| &model.mutants).collect();
    let caught = all.iter().filter(|mutant| mutant.caught_by.is_some()).count();
    let open = |complete: bool| {
        let open = all.iter().filter(|m| m.caught_by.is_none() && m.explained.is_none() && m.complete == complete);
        let rules: Vec<&str> = open.map(|mutant| mutant.rule).collect();
        match rules.len() {
            0 => None,
            1..=NAMED_RULES => Some(rules.join(", ")),
            all => Some(format!("{} and {} more", rules[..NAMED_RULES].join(", "), all - NAMED_RULES)),
        }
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

pub(super) fn explored_models(found: &Report) -> impl Iterator<Item = &'static str> {
    let has_report = |model: &str| found.models.iter().any(|report| report.model == model);
    MODELS.iter().copied().filter(move |model| found.unexplored.contains_key(model) || has_report(model))
}

/// The counterexample that a search has found for an invariant: one that its settings guarantee, or one that they don't.
pub(super) fn example_in<'a>(
    found: &'a Report,
    search: &ModelReport,
    invariant: Option<&str>,
    is_guaranteed: bool,
) -> Option<&'a Counterexample> {
    let mut own = found.counterexamples.iter().filter(|example| example.bound == search.bound);
    own.find(|example| (example.invariant, example.guaranteed) == (invariant, is_guaranteed))
}

/// What each explored model assumes.
pub(super) fn assumptions(found: &Report) -> impl Iterator<Item = List> {
    explored_models(found).map(|model| {
        let lines = assumptions::of(model).map(|Assumption { id, statement, .. }| format!("{statement} [{id}]"));
        List { title: Some(format!("Assumptions of the model {model}:")), lines: lines.collect() }
    })
}

/// Says which protocol was explored, if the two differ in the explored models.
fn protocol(found: &Report) -> Option<String> {
    if !found.changes.is_empty() {
        return Some(format!("The model is of {}.", protocol_in_words(found.protocol, &found.changes)));
    }
    let lacking = LACKING.iter().filter(|rule| explored_models(found).any(|model| has_rule(model, **rule))).count();
    let rules = counted(lacking, "rule");
    (lacking > 0).then(|| match found.protocol {
        Protocol::Design => {
            format!("The model is of Bellwether's protocol, with {rules} that Apache Kafka lacks (see --as kafka-4.4).")
        }
        Protocol::Kafka44 => {
            format!(
                "The model is of Apache Kafka 4.4, without {rules} of Bellwether's protocol (bellwether spec kafka.md)."
            )
        }
    })
}

fn reduction(found: &Report, mutants: Mutants, reduced: usize) -> String {
    let searches = match (mutants, found.models.len()) {
        (Mutants::None, 1) | (Mutants::One(_), _) => "The search".to_owned(),
        (Mutants::None, all) => format!("{reduced} of {all} searches"),
        (Mutants::All, _) => format!("Of the mutants that were not caught, {reduced}"),
    };
    format!("{searches} used the reduction, which skips states that cannot change a result (see --no-reduction).")
}
