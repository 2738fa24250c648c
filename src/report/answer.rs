//! The evidence for an answer about a user's settings, as `guarantees` and `lint --explain` both show it.

use bellwether_lint::clients::departures::Departure;
use bellwether_model::bound;
use bellwether_model::counterexample::Counterexample;
use bellwether_model::guarantees::advice::{Answer, Explored, Finding};
use serde_json::{Value, json};

/// The kinds of faults that the bounds allow, and the kinds that they leave out.
pub(crate) fn faults(answer: &Answer) -> String {
    let (with, without) = answer.faults();
    let list = |faults: Vec<&str>| if faults.is_empty() { "none".to_owned() } else { faults.join(", ") };
    format!("Faults in the bounds: {}. Not explored: {}.", list(with), list(without))
}

/// The bounds that were explored for a "never", or the bound of the example.
pub(crate) fn bounds(answer: &Answer) -> Vec<String> {
    let explored = &answer.explored;
    let shown = if answer.example.is_some() { &explored[explored.len() - 1..] } else { explored };
    let line = |explored: &Explored| {
        let recorded = if explored.recorded { ", from a recorded exploration" } else { "" };
        format!("{} {} ({} states{recorded})", explored.model, bound::line(&explored.bound), explored.distinct)
    };
    shown.iter().map(line).collect()
}

/// The command that tells more about a defect of Apache Kafka.
pub(crate) fn reference(finding: &Finding) -> String {
    format!("bellwether spec {}", finding.rule.map_or(finding.page, |rule| rule.id()))
}

pub(crate) fn departure(departure: &Departure) -> String {
    format!("The real client departs from the model: {} (bellwether spec {}).", departure.cause, departure.id)
}

pub(crate) fn departure_json(departure: &Departure) -> Value {
    json!({"id": departure.id, "cause": departure.cause})
}

pub(crate) fn example_json(example: &Counterexample) -> Value {
    let Counterexample { model, bound, steps, wrong, marks, .. } = example;
    json!({"model": model, "bound": bound, "steps": steps, "wrong": wrong, "marks": marks})
}
