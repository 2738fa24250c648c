//! The records of a partition or a topic, and the form that writes one.

use maud::{Markup, html};
use serde_json::Value;

use super::location::Location;
use super::parts::{Table, Tone, badge, heading, name, number, split, time, visible};
use super::topics::topic_link;
use crate::admin::{Data, RecordView, Records};

/// Number of records shown.
pub const LIMIT: usize = 50;
/// Number of characters shown of a key or value before it is expanded.
const PREVIEW_CHARS: usize = 160;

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
pub fn of_topic(location: &Location, topic: &str, (mut records, is_partial): (Vec<RecordView>, bool)) -> Markup {
    let from = location.get("from").unwrap_or("");
    records.sort_by_key(|record| (record.timestamp, record.offset));
    if from.trim().parse::<i64>().is_err() {
        records.reverse();
    }
    let table = Table {
        title: "Records",
        columns: &["#Partition", "#Offset", "Time", "Key", "Value", "Headers"],
        empty: "No records to show. Write one below.",
    };
    let seek = html! {
        form {
            input type="search" name="from" value=(from) placeholder="From offset" aria-label="From offset"
                inputmode="numeric" autocomplete="off" data-pager="records-page";
        }
    };
    html! {
        (heading(html! { (topic_link(topic)) span.muted { " / " } "Records" }, seek, &[]))
        @if is_partial {
            p.note.warn data-key="partial" { "The topic has more records than are shown and searched. Enter an offset to see others." }
        }
        (table.filter(location, &records, searchable, |record| cells(record, true)))
        section data-key="write" {
            header.row { h2 { "Write a record" } }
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

fn searchable(record: &RecordView) -> String {
    let headers = record.headers.iter().flat_map(|header| &header.value);
    let data = record.key.iter().chain(&record.value).chain(headers).map(|data| data.text.as_str());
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
                td.text.long { (data(record.value.as_ref())) }
                td.text { @for header in &record.headers {
                    div { span.muted { (name(&header.key)) ": " } (data(header.value.as_ref())) }
                } }
            }
        }
    }
}

/// A JSON object or list with each of its items on a line. Numbers, escapes and the order of fields stay as they are.
fn formatted(data: &Data) -> Option<String> {
    serde_json::from_str::<Value>(&data.text)
        .ok()
        .filter(|json| !data.binary && (json.is_object() || json.is_array()))?;
    let (mut text, mut depth, mut in_string, mut is_escaped) = (String::new(), 0, false, false);
    let line = |depth: usize| format!("\n{}", "  ".repeat(depth));
    for c in data.text.chars() {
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
    let (start, rest) = split(&data.text, PREVIEW_CHARS);
    html! {
        @if data.binary { (badge(Tone::Plain, "hex")) }
        @if data.size == 0 { i.muted { "empty" } } @else { code.data { (visible(start)) } }
        @if let Some(formatted) = formatted(data) {
            details { summary { "JSON, " (number(data.size)) " bytes" } pre { code.data { (visible(&formatted)) } } }
        } @else if data.truncated || !rest.is_empty() {
            details {
                summary { (number(data.size)) " bytes" }
                code.data { (visible(&data.text)) }
                @if data.truncated { p.muted { "The rest is not shown." } }
            }
        }
    }
}
