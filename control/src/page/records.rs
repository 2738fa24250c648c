//! The last records of a partition.

use maud::{Markup, html};

use super::parts::{Table, Tone, badge, heading, name, number, split, time, visible};
use super::place::Place;
use super::topics::topic_link;
use crate::admin::{Data, RecordView, Records};

/// Number of records shown.
pub const LIMIT: usize = 50;
/// Number of characters shown of a key or value before it is expanded.
const PREVIEW_CHARS: usize = 160;

pub fn view(place: &Place, mut log: Records) -> Markup {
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
        (table.show(place, &log.records, row))
    }
}

fn row(record: &RecordView) -> Markup {
    html! {
        tr data-key=(record.offset) {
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

fn data(data: Option<&Data>) -> Markup {
    let Some(data) = data else { return html! { i.muted { "null" } } };
    let (start, rest) = split(&data.text, PREVIEW_CHARS);
    html! {
        @if data.binary { (badge(Tone::Plain, "hex")) }
        @if data.size == 0 { i.muted { "empty" } } @else { code.data { (visible(start)) } }
        @if data.truncated || !rest.is_empty() {
            details {
                summary { (number(data.size)) " bytes" }
                code.data { (visible(&data.text)) }
                @if data.truncated { p.muted { "The rest is not shown." } }
            }
        }
    }
}
