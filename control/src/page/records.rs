//! The records of a partition or a topic, and the form that writes one.

use std::collections::BTreeMap;

use maud::{Markup, html};
use serde_json::Value;

use super::location::Location;
use super::parts::{NO_MATCH, Table, Tone, badge, heading, list, matcher, name, number, split, time, visible};
use super::topics::topic_link;
use crate::admin::{Coverage, Data, RecordView, Records, SEARCH_TIME, Window};
use crate::error::Error;
use crate::service::ControlService;

/// Number of records shown.
pub const LIMIT: usize = 50;
/// Number of characters shown of a key or value before it is expanded.
const PREVIEW_CHARS: usize = 160;
/// The kinds of faults that disturb the requests of clients.
const ON_REQUESTS: [&str; 5] = ["error", "delay", "throttle", "drop", "hang"];

pub fn view(location: &Location, mut log: Records) -> Markup {
    log.records.reverse();
    let title = html! { (topic_link(&log.topic)) span.muted { " / " } "Partition " (log.partition) };
    let facts = [("Log start", number(log.log_start)), ("High watermark", number(log.high_watermark))];
    let table = Table {
        title: "Last records",
        columns: &["#Offset", "Time", "Key", "Value", "Headers"],
        empty: "No records to show. They appear here once all in-sync replicas have them.",
    };
    html! {
        (heading(title, html! {}, &facts))
        @if log.truncated { p.note.warn { "Some records are left out because they are too large." } }
        (table.show(location, &log.records, row))
    }
}

/// The records of all partitions: the newest first, or in order after a seek.
pub async fn of_topic(service: &ControlService, location: &Location, topic: &str) -> Result<Markup, Error> {
    let mut table = Table {
        title: "Records",
        columns: &["#Partition", "#Offset", "Time", "Key", "Value", "Headers"],
        empty: "No records to show. Write one below.",
    };
    let [typed_from, key] = ["from", "key"].map(|name| location.get(name).unwrap_or(""));
    // The page shows offsets with their thousands separated, so users copy them like that.
    let from = typed_from.replace([',', ' ', '_'], "").parse::<i64>().ok().filter(|from| *from >= 0);
    let (mut records, note) = if table.typed(location).trim().is_empty() && key.is_empty() {
        let window = service.admin.window(topic, from, &service.registry).await?;
        if !window.unreadable.is_empty() {
            table.empty = "No records can be shown now.";
        } else if from.is_some() {
            table.empty = "No partition has records from this offset on.";
        }
        let note = left_out(&window);
        (window.records, note)
    } else {
        table.empty = NO_MATCH;
        let (matches, key) = (matcher(table.typed(location)), key.to_owned());
        let has_key = move |record: &RecordView| key.is_empty() || record.key.as_ref().is_some_and(|own| own.is(&key));
        let filter = Box::new(move |record: &RecordView| has_key(record) && matches(&searchable(record)));
        let (records, coverage) = service.admin.search(topic, from, &service.registry, filter).await?;
        let note = covered(&coverage, from, records.len());
        (records, note)
    };
    merge_by_time(&mut records);
    if from.is_none() {
        records.reverse();
    }
    let tools = html! {
        form {
            input type="search" name="key" value=(key) placeholder="Exact key" aria-label="Exact key"
                autocomplete="off" data-pager="records-page";
        }
        form {
            input type="search" name="from" value=(typed_from) placeholder="From offset" aria-label="From offset"
                inputmode="numeric" autocomplete="off" data-pager="records-page";
        }
    };
    Ok(html! {
        (heading(html! { (topic_link(topic)) span.muted { " / " } "Records" }, tools, &[]))
        @if from.is_none() && !typed_from.trim().is_empty() {
            p.note.warn data-key="from" { (name(typed_from)) " is not an offset, so the newest records are shown." }
        }
        (note)
        (table.filtered(location, &Vec::from_iter(&records), |record| cells(record, true)))
        (write_form(topic, &service.faults.all()))
    })
}

/// Sorts by time, but keeps each partition in the order of its offsets. Timestamps may go backwards within a partition.
fn merge_by_time(records: &mut Vec<RecordView>) {
    records.sort_by_key(|record| (record.partition, record.offset));
    let mut latest = BTreeMap::new();
    let mut timed = Vec::from_iter(records.drain(..).map(|record| {
        let time = latest.entry(record.partition).or_insert(record.timestamp);
        *time = record.timestamp.max(*time);
        (*time, record)
    }));
    timed.sort_by_key(|(time, record)| (*time, record.offset));
    records.extend(timed.into_iter().map(|(_, record)| record));
}

fn left_out(window: &Window) -> Markup {
    html! {
        @if !window.unreadable.is_empty() {
            p.note.warn data-key="unreadable" {
                "The records of these partitions are missing, because no leader responds: " (name(&list(&window.unreadable))) "."
            }
        }
        @if window.is_partial {
            p.note.warn data-key="partial" {
                "The topic has more records than are shown. Enter an offset or a filter to see others."
            }
        }
    }
}

fn write_form(topic: &str, faults: &[Value]) -> Markup {
    let may_apply = |fault: &Value| {
        let text = |field| fault.get(field).and_then(Value::as_str);
        let is_on_requests = text("kind").is_some_and(|kind| ON_REQUESTS.contains(&kind));
        fault.get("active") == Some(&Value::Bool(true))
            && is_on_requests
            && text("api").is_none_or(|api| api == "Produce")
    };
    html! {
        section data-key="write" {
            header.row { h2 { "Write a record" } }
            @if faults.iter().any(may_apply) {
                p.note.warn data-key="bypass" { "Faults on requests apply only to clients. A record from this form bypasses them." }
            }
            form.fields.padded autocomplete="off" autocapitalize="off" spellcheck="false" {
                input type="hidden" name="topic" value=(topic);
                label { "Key" input name="key" placeholder="null"; }
                label { "Partition" input name="partition" placeholder="by its key" inputmode="numeric" data-number; }
                label.wide { "Value" input name="value" placeholder="null"; }
                button.primary.wide data-call="POST /records" data-done="Wrote the record." { "Write" }
            }
        }
    }
}

/// Says what a search has covered.
fn covered(coverage: &Coverage, from: Option<i64>, shown: usize) -> Markup {
    let is_whole = coverage.unfinished == 0;
    html! {
        p.note.plain[is_whole].warn[!is_whole] data-key="searched" {
            "Searched " (if is_whole { "all " } else { "only " }) (number(coverage.searched)) " records"
            @if let Some(from) = from { " from offset " (number(from)) " on" }
            ", and found " (number(coverage.matched)) "."
            @if coverage.matched > shown as u64 {
                " The " (if from.is_some() { "oldest " } else { "newest " }) (number(shown)) " are shown."
            }
            @if !is_whole { " Partitions that could not be read to their end: " (number(coverage.unfinished)) "." }
            @if coverage.is_out_of_time {
                " A search ends after " (SEARCH_TIME.as_secs()) " s. Enter an offset to search later records."
            }
        }
    }
}

/// The text that stands for a key or value: its JSON if a schema has decoded it.
fn shown(data: &Data) -> &str {
    data.json().unwrap_or(&data.text)
}

fn searchable(record: &RecordView) -> String {
    let headers = record.headers.iter().flat_map(|header| &header.value);
    let data = record.key.iter().chain(&record.value).chain(headers).map(shown);
    data.chain(record.headers.iter().map(|header| header.key.as_str())).collect::<Vec<_>>().join(" ")
}

fn row(record: &RecordView) -> Markup {
    cells(record, false)
}

fn cells(record: &RecordView, with_partition: bool) -> Markup {
    html! {
        tr data-key={ @if with_partition { (record.partition) " " } (record.offset) } {
            @if with_partition { td.number { (record.partition) } }
            td.number { (number(record.offset)) }
            td { (time(record.timestamp)) }
            @if let Some(marker) = record.marker {
                td colspan="3" { (badge(Tone::Plain, format!("{marker} marker"))) }
            } @else {
                td.text { (data(record.key.as_ref())) }
                td.text.long { @if record.aborted { (badge(Tone::Bad, "aborted")) } (data(record.value.as_ref())) }
                td.text { @for header in &record.headers {
                    div { span.muted { (name(&header.key)) ": " } (data(header.value.as_ref())) }
                } }
            }
        }
    }
}

/// A JSON object or list with each of its items on a line. Numbers, escapes and the order of fields stay as they are.
fn formatted(json: &str) -> Option<String> {
    serde_json::from_str::<Value>(json).ok().filter(|json| json.is_object() || json.is_array())?;
    let (mut text, mut depth, mut in_string, mut is_escaped) = (String::new(), 0, false, false);
    let line = |depth: usize| format!("\n{}", "  ".repeat(depth));
    for c in json.chars() {
        match c {
            _ if in_string => {
                (in_string, is_escaped) = (is_escaped || c != '"', !is_escaped && c == '\\');
                text.push(c);
            }
            '{' | '[' | ',' => {
                depth += usize::from(c != ',');
                text += &format!("{c}{}", line(depth));
            }
            '}' | ']' => {
                depth = depth.saturating_sub(1);
                text.truncate(text.trim_end().len());
                text += &if text.ends_with(['{', '[']) { c.to_string() } else { format!("{}{c}", line(depth)) };
            }
            ':' => text += ": ",
            _ if c.is_whitespace() => {}
            _ => {
                in_string = c == '"';
                text.push(c);
            }
        }
    }
    Some(text)
}

fn data(data: Option<&Data>) -> Markup {
    let Some(data) = data else { return html! { i.muted { "null" } } };
    let (start, rest) = split(shown(data), PREVIEW_CHARS);
    let decoded = data.decoded.as_ref();
    let is_cut = decoded.filter(|decoded| decoded.text.is_some()).map_or(data.truncated, |decoded| decoded.truncated);
    html! {
        @if let Some(decoded) = decoded {
            (badge(Tone::Plain, format!("{} schema {}", decoded.schema_type, decoded.schema_id)))
            @if let Some(error) = &decoded.error { p.muted { "The schema does not fit: " (name(error)) } }
        }
        @if data.binary && data.json().is_none() { (badge(Tone::Plain, "hex")) }
        @if start.is_empty() { i.muted { "empty" } } @else { code.data { (visible(start)) } }
        @if let Some(formatted) = formatted(shown(data)) {
            details { summary { "JSON, " (number(data.size)) " bytes" } pre { code.data { (visible(&formatted)) } } }
        } @else if is_cut || !rest.is_empty() {
            details {
                summary { (number(data.size)) " bytes" }
                code.data { (visible(shown(data))) }
                @if is_cut { p.muted { "The rest is not shown." } }
            }
        }
    }
}
