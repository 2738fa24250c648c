//! The recent requests of clients, newest first.

use maud::{Markup, html};

use super::location::Location;
use super::parts::{Table, Tone, badge, link, name, time, visible};
use super::topics::topic_link;
use crate::requests::{LoggedRequest, NeededAcl, Outcome};

pub fn view(location: &Location, mut log: Vec<LoggedRequest>, mut acls: Vec<NeededAcl>) -> Markup {
    log.reverse();
    acls.retain(|acl| acl.denied > 0);
    let denied =
        Table { title: "Denied", columns: &["Principal", "API", "#Times", "Allow it with kafka-acls.sh"], empty: "" };
    let table = Table {
        title: "Requests",
        columns: &["Time", "#Broker", "Client id", "API", "About", "#ms", "Result"],
        empty: "No requests yet. They appear here when a client connects.",
    };
    html! {
        h1 { "Recent requests" }
        p.muted { "Filter by API, client id, topic, group or result. A minus excludes a word, as in “-fetch”." }
        @if !acls.is_empty() { (denied.filter(location, &acls, |acl| format!("{} {}", acl.api, acl.options), denial)) }
        (table.filter(location, &log, searchable, row))
    }
}

fn denial(acl: &NeededAcl) -> Markup {
    html! {
        tr {
            td.text { (name(&acl.principal)) }
            td { (acl.api) }
            td.number { (acl.denied) }
            td.text { code { (visible(&acl.options)) } }
        }
    }
}

fn row(request: &LoggedRequest) -> Markup {
    html! {
        tr data-key=(request.seq) {
            td { (time(request.time_ms)) }
            td.number { (request.node) }
            td.text { (name(&request.client_id)) }
            td { (request.api) span.muted { " v" (request.version) } }
            td.text {
                @for topic in &request.topics { (topic_link(topic)) " " }
                @for partition in &request.partitions { span.muted { (name(&partition.to_string())) } " " }
                @if let Some(id) = &request.group { span.muted { "group " } (link(&Location::of("group", id), name(id))) }
                @if let Some(id) = &request.transactional_id { span.muted { " transaction " } (name(id)) }
            }
            td.number { (format!("{:.1}", request.duration_ms)) }
            td.text { @for (tone, text) in results(request) { (badge(tone, text)) } }
        }
    }
}

fn results(request: &LoggedRequest) -> Vec<(Tone, String)> {
    let mut results = match request.outcome {
        Outcome::Answered if request.errors.is_empty() => vec![(Tone::Good, "ok".into())],
        Outcome::Answered => request.errors.iter().map(|error| (Tone::Bad, error.clone())).collect(),
        Outcome::OneWay => vec![(Tone::Plain, "acks=0".into())],
        Outcome::Closed => vec![(Tone::Bad, "connection closed".into())],
        Outcome::Hung => vec![(Tone::Bad, "no response".into())],
    };
    results.extend(request.fault.map(|id| (Tone::Warn, format!("fault #{id}"))));
    results.extend(request.swept.map(|name| (Tone::Warn, name.to_owned())));
    results
}

fn searchable(request: &LoggedRequest) -> String {
    let mut words = vec![request.api.to_owned(), request.client_id.clone()];
    words.extend(request.topics.iter().chain(&request.group).chain(&request.transactional_id).cloned());
    words.extend(results(request).into_iter().map(|(_, text)| text));
    words.join(" ")
}
