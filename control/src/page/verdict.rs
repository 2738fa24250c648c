//! Whether the cluster has kept its promises.

use maud::{Markup, html};
use serde_json::Value;

use super::parts::{Table, Tone, badge, heading, known, name, number, visible};
use super::place::Place;

pub fn view(place: &Place, verdict: &Value) -> Markup {
    let items = |field| verdict.get(field).and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
    let result = match (items("violations"), verdict.get("ok").and_then(Value::as_bool)) {
        ([], Some(true)) => badge(Tone::Good, "promises kept"),
        ([], _) => badge(Tone::Warn, "incomplete"),
        _ => badge(Tone::Bad, "promises broken"),
    };
    let facts = [("Result", result), ("Events checked", known(verdict.get("events").map(number)))];
    let broken = Table { title: "Violations", columns: &["Promise", "What happened"], empty: "None was found." };
    let never_made = Table {
        title: "Not promised",
        columns: &["Topic", "Promise", "Why not"],
        empty: "No topic's configuration gives up a promise.",
    };
    let cells = |item: &Value| html! { td { code { (text(item, "id")) } } td.text.long { (text(item, "why")) } };
    html! {
        (heading("Verdict", html! {}, &facts))
        p { (text(verdict, "summary")) }
        @for warning in items("warnings").iter().filter_map(Value::as_str) { p.note.warn { (visible(warning)) } }
        (broken.show(place, items("violations"), |item| html! { tr { (cells(item)) } }))
        (never_made.show(place, items("not_promised"), |item| html! {
            tr { td.text { (name(&text(item, "topic"))) } (cells(item)) }
        }))
    }
}

fn text(object: &Value, field: &str) -> String {
    visible(object.get(field).and_then(Value::as_str).unwrap_or(""))
}
