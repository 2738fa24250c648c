//! The list of faults, and the forms that add one.

use std::collections::BTreeSet;

use bellwether_trace::NodeId;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::parts::{Tone, badge, fault_button, name, number};
use crate::fields::{Form, KINDS, Kind};
use crate::names::{api_name, apis, error_codes, error_name};

/// Number of faults in the list.
const LISTED: usize = 50;

const JUMPS: [(&str, u64); 4] = [("1 minute", 60), ("1 hour", 3600), ("1 day", 86_400), ("8 days", 8 * 86_400)];

/// Shows faults as `GET /faults` reports them: the active ones first, then the newest.
pub fn list(mut faults: Vec<Value>) -> Markup {
    faults.reverse();
    faults.sort_by_key(|fault| !is_active(fault));
    html! {
        section id="faults" data-live tabindex="-1" aria-label="Faults" {
            header.row.spread {
                h2 { "Faults " span.muted { (faults.iter().filter(|fault| is_active(fault)).count()) " active" } }
                @if !faults.is_empty() {
                    button data-call="DELETE /faults" data-done="Cleared all faults." { "Clear all" }
                }
            }
            @if faults.is_empty() {
                p.empty { "No faults. Use a broker's buttons, or the form below." }
            } @else {
                ul.list { @for fault in faults.iter().take(LISTED) { (item(fault)) } }
            }
            @if faults.len() > LISTED { p.padded { a href="/faults" { "All " (faults.len()) " faults as JSON" } } }
        }
    }
}

/// The kinds of the active faults that name a node.
pub fn kinds_on(node: NodeId, faults: &[Value]) -> BTreeSet<&str> {
    let node = Value::from(node);
    let is_in_rack =
        |fault: &Value| fault.get("nodes").and_then(Value::as_array).is_some_and(|all| all.contains(&node));
    let on_node =
        faults.iter().filter(|fault| is_active(fault) && (fault.get("node") == Some(&node) || is_in_rack(fault)));
    on_node.filter_map(|fault| fault.get("kind")?.as_str()).collect()
}

fn request_kinds(with_registry: bool) -> impl Iterator<Item = &'static Form> {
    let is_wanted =
        move |kind: &Kind| matches!((kind, with_registry), (Kind::Request(_), _) | (Kind::Registry(_), true));
    KINDS.iter().filter(move |(kind, _)| is_wanted(kind)).map(|(_, form)| form)
}

/// The names of the faults on requests that have this field, separated by spaces.
fn kinds_with(field: &str) -> String {
    let forms = request_kinds(true).filter(|form| form.fields().any(|own| own.name == field));
    forms.map(|form| form.name).collect::<Vec<_>>().join(" ")
}

fn is_active(fault: &Value) -> bool {
    fault.get("active") == Some(&Value::Bool(true))
}

fn item(fault: &Value) -> Markup {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_string);
    let mut fields = fault.as_object().cloned().unwrap_or_default();
    let [id, kind, struck, _] =
        ["id", "kind", "struck", "active"].map(|field| fields.remove(field).as_ref().map(text).unwrap_or_default());
    html! {
        li data-key=(id) {
            .row.spread {
                span {
                    span.muted { "#" (id) } " " b { (kind) } " "
                    @if request_kinds(true).any(|form| form.name == kind) {
                        (badge(Tone::Warn, html! { "applied " (number(&struck)) }))
                    }
                    @if !is_active(fault) { (badge(Tone::Plain, "ended")) }
                }
                button data-call={ "DELETE /faults/" (id) } data-done={ "Cleared fault " (id) "." }
                    aria-label={ "Clear fault " (id) } { "Clear" }
            }
            p { @for (field, value) in &fields { code { span.muted { (field) "=" } (name(&text(value))) " " } } }
        }
    }
}

/// The script posts the fields that are filled in, and shows those with `data-kinds` only for these kinds.
pub fn forms(with_registry: bool) -> Markup {
    let text = |label: &str, name: &str| {
        html! { label data-kinds=(kinds_with(name)) { (label) input name=(name) placeholder="any"; } }
    };
    let numeric = |label: &str, name: &str, default: &str| {
        html! {
            label data-kinds=(kinds_with(name)) {
                (label) input name=(name) placeholder=(default) inputmode="decimal" data-number;
            }
        }
    };
    html! {
        section {
            header.row { h2 { "Make requests fail" } }
            form.fields.padded autocomplete="off" autocapitalize="off" spellcheck="false" {
                label.wide {
                    "Action"
                    select name="kind" {
                        @for form in request_kinds(with_registry) { option value=(form.name) { (form.about) } }
                    }
                }
                label.wide data-kinds=(kinds_with("error")) {
                    "Error" input name="error" list="errors" required placeholder="such as REQUEST_TIMED_OUT";
                }
                label.wide data-kinds=(kinds_with("ms")) hidden {
                    "Milliseconds" input name="ms" value="1000" required inputmode="numeric" data-number;
                }
                label.wide data-kinds=(kinds_with("when")) {
                    "When"
                    select name="when" {
                        option value="before" { "Before the request takes effect" }
                        option value="after" { "After it took effect" }
                    }
                }
                @if with_registry {
                    (numeric("Code", "code", "50001"))
                    (text("Method", "method"))
                    (text("Subject", "subject"))
                    (text("Path", "path"))
                }
                label data-kinds=(kinds_with("api")) { "API" input name="api" list="apis" placeholder="any"; }
                (text("Client id", "client_id"))
                (text("Topic", "topic"))
                (numeric("Times", "times", "until cleared"))
                details.wide {
                    summary { "More conditions" }
                    .fields {
                        (numeric("Partition", "partition", "any"))
                        (numeric("Broker", "node", "any"))
                        (text("Group", "group"))
                        (text("Transactional id", "transactional_id"))
                        (numeric("From match number", "from_request", "1"))
                        (numeric("Lasts (ms)", "for_ms", "until cleared"))
                        (numeric("Probability", "probability", "1"))
                        (numeric("Seed", "seed", ""))
                    }
                }
                button.primary.wide data-call="POST /faults" data-done="Added the fault." { "Add fault" }
                datalist id="apis" { @for api in apis() { option value=(api_name(api)) {} } }
                datalist id="errors" { @for code in error_codes() { option value=(error_name(code)) {} } }
            }
        }
        section {
            header.row { h2 { "Jump ahead in time" } }
            .row.padded {
                @for (label, seconds) in JUMPS {
                    @let jump = json!({"kind": "jump", "ms": seconds * 1000});
                    (fault_button(label, &jump, &format!("Jumped {label} ahead.")))
                }
                p.muted { "Records, sessions, transactions and offsets age by this much, and may expire." }
            }
        }
    }
}
