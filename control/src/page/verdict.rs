//! Whether the cluster has kept its guarantees.

use maud::{Markup, html};
use serde_json::Value;

use super::location::Location;
use super::parts::{Table, Tone, badge, heading, known, name, number, visible};
use crate::error::Error;

pub fn view(location: &Location, verdict: &Value) -> Markup {
    let items = |field| list(verdict, field);
    let result = match (items("violations"), verdict.get("ok").and_then(Value::as_bool)) {
        ([], Some(true)) if !items("lost").is_empty() => badge(Tone::Bad, "records lost"),
        ([], Some(true)) if !items("unchecked").is_empty() => badge(Tone::Warn, "partly checked"),
        ([], Some(true)) => badge(Tone::Good, "guarantees kept"),
        ([], _) => badge(Tone::Warn, "incomplete"),
        _ => badge(Tone::Bad, "guarantees violated"),
    };
    let mut facts = vec![("Result", result), ("Events checked", known(verdict.get("events").map(number)))];
    let lost: u64 = items("lost").iter().filter_map(|loss| loss.get("records")?.as_u64()).sum();
    facts.extend((lost > 0).then(|| ("Lost records", number(lost))));
    let broken = Table { title: "Violations", columns: &["Guarantee", "What happened"], empty: "None was found." };
    let never_made = Table {
        title: "Not guaranteed",
        columns: &["Topic", "Guarantee", "Why not"],
        empty: "No topic's configuration gives up a guarantee.",
    };
    let cells = |item: &Value| html! { td { code { (text(item, "id")) } } td.text.long { (text(item, "why")) } };
    html! {
        (heading("Verdict", html! {}, &facts))
        @if !items("lost").is_empty() { (losses(location, items("lost"))) }
        p { (text(verdict, "summary")) }
        @for warning in items("warnings").iter().filter_map(Value::as_str) { p.note.warn { (visible(warning)) } }
        (findings(location, verdict))
        (broken.show(location, items("violations"), |item| html! { tr { (cells(item)) } }))
        (never_made.show(location, items("not_guaranteed"), |item| html! {
            tr { td.text { (name(&text(item, "topic"))) } (cells(item)) }
        }))
    }
}

/// The verdict on the clients alone. Behind the proxy, the brokers cannot be checked.
pub fn of_application(location: &Location, verdict: &Value, why: &Error) -> Markup {
    html! {
        h1 { "Verdict" }
        (findings(location, verdict))
        p.muted.sentence { (visible(&why.to_string())) }
    }
}

fn losses(location: &Location, lost: &[Value]) -> Markup {
    let table = Table { title: "Losses", columns: &["Topic", "#Partition", "#Records", "#Acks"], empty: "" };
    table.show(location, lost, |loss| {
        html! {
            tr {
                td.text { (name(&text(loss, "topic"))) }
                @for field in ["partition", "records", "acks"] { td.number { (known(loss.get(field).map(number))) } }
            }
        }
    })
}

fn findings(location: &Location, verdict: &Value) -> Markup {
    let table = Table {
        title: "Application",
        columns: &["Finding", "What happened"],
        empty: "The requests of the clients show nothing wrong.",
    };
    table.show(location, list(verdict, "application"), |finding| {
        let kind = text(finding, "kind");
        let tone = if kind == "lost" || kind.starts_with("committed") { Tone::Bad } else { Tone::Warn };
        html! { tr { td { (badge(tone, kind)) } td.text.long { (text(finding, "why")) } } }
    })
}

fn list<'a>(object: &'a Value, field: &str) -> &'a [Value] {
    object.get(field).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn text(object: &Value, field: &str) -> String {
    visible(object.get(field).and_then(Value::as_str).unwrap_or(""))
}
