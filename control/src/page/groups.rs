//! Groups, their members and their lag.

use std::collections::BTreeSet;

use maud::{Markup, Render, html};
use serde_json::json;

use super::location::Location;
use super::parts::{Table, Tone, badge, fault_button, heading, known, link, name, number};
use super::topics::{partition_link, topic_link};
use crate::admin::{GroupView, MemberView, OffsetView, State};

pub fn table(location: &Location, state: &State) -> Markup {
    let table = Table {
        title: "Groups",
        columns: &["Group", "State", "Protocol", "#Coordinator", "#Members", "#Lag"],
        empty: "No groups. One appears when a consumer joins it or commits an offset.",
    };
    let row = |group: &GroupView| {
        html! {
            tr data-key=(group.id) {
                td.text { (link(&Location::of("group", &group.id), name(&group.id))) }
                td { (status(group)) }
                td { (group.protocol) }
                td.number { (group.coordinator) }
                td.number { (number(group.members.len())) }
                td.number { (lag(group)) }
            }
        }
    };
    table.filter(location, &state.groups, |group| format!("{} {}", group.id, group.state), row)
}

pub fn view(location: &Location, state: &State, group: &GroupView) -> Markup {
    let id = &group.id;
    let facts = [
        ("State", status(group)),
        ("Protocol", group.protocol.render()),
        ("Coordinator", link(&Location::of("node", group.coordinator), format!("Broker {}", group.coordinator))),
        ("Lag", lag(group)),
    ];
    let fault = |kind| json!({"kind": kind, "group": id});
    let buttons = html! {
        @if state.brokers.len() > 1 {
            (fault_button("Move coordinator", &fault("move-coordinator"), "Moved the coordinator."))
        }
        (fault_button("Kill coordinator", &fault("kill"), "Killed the coordinator."))
    };
    let members = Table {
        title: "Members",
        columns: &["Member", "Client id", "Host", "Assignment", "Faults"],
        empty: "No consumer is in this group.",
    };
    let offsets = Table {
        title: "Offsets",
        columns: match group.protocol {
            "share" => &["Topic", "Partition", "#Start offset", "#Lag"],
            _ => &["Topic", "Partition", "#Committed", "#Lag"],
        },
        empty: "This group has no assigned partitions and no committed offsets.",
    };
    let topics: BTreeSet<&str> = group.offsets.iter().map(|offset| offset.topic.as_str()).collect();
    html! {
        (heading(html! { span.muted { "Group " } (name(id)) }, buttons, &facts))
        (members.show(location, &group.members, |member| member_row(id, member)))
        (offsets.filter(location, &group.offsets, |o| format!("{} {}", o.topic, o.partition), offset_row))
        @if !topics.is_empty() { (reset_form(group, &topics)) }
    }
}

fn reset_form(group: &GroupView, topics: &BTreeSet<&str>) -> Markup {
    html! {
        section data-key="reset" {
            header.row { h2 { "Reset offsets" } }
            form.fields.padded autocomplete="off" autocapitalize="off" spellcheck="false" {
                input type="hidden" name="group" value=(group.id);
                label { "Topic" select name="topic" { @for topic in topics { option value=(topic) { (name(topic)) } } } }
                label { "Partition" input name="partition" placeholder="all" inputmode="numeric" data-number; }
                label.wide { "To" input name="to" value="earliest" required placeholder="earliest, latest or an offset"; }
                button.primary.wide data-call="POST /offsets" data-done="Reset the offsets." disabled[!group.members.is_empty()] {
                    @if group.members.is_empty() { "Reset offsets" } @else { "Stop the members first" }
                }
            }
        }
    }
}

fn member_row(group: &str, member: &MemberView) -> Markup {
    let end = json!({"kind": "end-session", "group": group, "member": member.id});
    html! {
        tr data-key=(member.id) {
            td.text.long {
                code { (name(&member.id)) }
                @if let Some(instance) = &member.instance_id { p.muted { "Instance " (name(instance)) } }
            }
            td.text { (name(&member.client_id)) }
            td { (name(member.host.trim_start_matches('/'))) }
            td.text { @for assigned in &member.assignment {
                p { (topic_link(&assigned.topic)) " " (name(&ranges(&assigned.partitions))) }
            } }
            td { (fault_button("End session", &end, "Ended the member's session.")) }
        }
    }
}

fn offset_row(offset: &OffsetView) -> Markup {
    html! {
        tr data-key={ (offset.topic) " " (offset.partition) } {
            td.text { (topic_link(&offset.topic)) }
            td { (partition_link(&offset.topic, offset.partition)) }
            td.number { (known(offset.committed.map(number))) }
            td.number { (known(offset.lag.map(number))) }
        }
    }
}

fn status(group: &GroupView) -> Markup {
    let tone = match group.state.as_str() {
        "Stable" => Tone::Good,
        "Empty" | "Dead" => Tone::Plain,
        _ => Tone::Warn,
    };
    badge(tone, &group.state)
}

fn lag(group: &GroupView) -> Markup {
    html! { @if group.offsets.iter().any(|offset| offset.lag.is_none()) { "≥ " } (number(group.lag)) }
}

/// Sorted numbers, as in "0–3, 7".
fn ranges(numbers: &[i32]) -> String {
    let runs = numbers.chunk_by(|a, b| a.checked_add(1) == Some(*b)).filter_map(|run| match run {
        [first, .., last] => Some(format!("{first}–{last}")),
        _ => run.first().map(i32::to_string),
    });
    runs.collect::<Vec<_>>().join(", ")
}
