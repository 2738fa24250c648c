//! Topics and their partitions.

use maud::{Markup, html};
use serde_json::json;

use super::location::Location;
use super::parts::{Table, Tone, badge, bytes, fault_button, heading, known, link, list, name, number};
use crate::admin::{PartitionView, State, TopicView};
use crate::error::Error;

#[derive(Clone, Copy, PartialEq)]
enum Health {
    Offline,
    /// The leader does not respond, but has not been replaced.
    Unavailable,
    UnderReplicated,
    InSync,
}

pub fn table(location: &Location, state: &State) -> Markup {
    let mut topics: Vec<&TopicView> = state.topics.iter().collect();
    topics.sort_by_key(|topic| topic.internal);
    let table = Table {
        title: "Topics",
        columns: &["Topic", "State", "#Partitions", "#Replicas", "#Offsets", "#Size"],
        empty: "No topics yet. Create one with a client, or with “bellwether fault topic NAME”.",
    };
    let row = |topic: &&TopicView| {
        html! {
            tr data-key=(topic.name) {
                td.text { (topic_link(&topic.name)) @if topic.internal { " " (badge(Tone::Plain, "internal")) } }
                td { (health(topic)) }
                td.number { (number(topic.partitions.len())) }
                td.number { (known(topic.partitions.iter().map(|p| p.replicas.len()).max())) }
                td.number { (known(total(topic, |p| p.high_watermark?.checked_sub(p.log_start?)).map(number))) }
                td.number { (known(total(topic, |p| p.size).map(bytes))) }
            }
        }
    };
    table.filter(location, &topics, |topic| topic.name.clone(), row)
}

pub fn view(
    location: &Location,
    state: &State,
    wanted: &str,
    settings: &[(String, String, bool)],
) -> Result<Markup, Error> {
    let topic = state.topics.iter().find(|topic| topic.name == wanted);
    let topic = topic.ok_or_else(|| Error::NotFound(format!("no broker reports a topic '{wanted}'")))?;
    let facts = [("State", health(topic)), ("Size", known(total(topic, |p| p.size).map(bytes)))];
    let table = Table {
        title: "Partitions",
        columns: &[
            "Partition",
            "State",
            "#Leader",
            "#Epoch",
            "Replicas",
            "ISR",
            "#Log start",
            "#High watermark",
            "Faults",
        ],
        empty: "This topic has no partitions yet.",
    };
    let text = |p: &PartitionView| format!("{} {}", p.partition, Health::of(p).describe().1);
    let configuration =
        Table { title: "Configuration", columns: &["Setting", "Value"], empty: "No broker has described it." };
    let setting = |(key, value, is_own): &(String, String, bool)| {
        html! {
            tr data-key=(key) {
                td.text { (name(key)) }
                td.text { code { (name(value)) } " " @if *is_own { (badge(Tone::Plain, "set on the topic")) } }
            }
        }
    };
    let records = link(&Location::of("topic", wanted).with("view", "records"), "Records of all partitions");
    Ok(html! {
        (heading(html! { span.muted { "Topic " } (name(wanted)) }, records, &facts))
        (table.filter(location, &topic.partitions, text, |p| partition_row(wanted, p)))
        (configuration.filter(location, settings, |(key, ..)| key.clone(), setting))
    })
}

pub fn topic_link(topic: &str) -> Markup {
    link(&Location::of("topic", topic), name(topic))
}

pub fn partition_link(topic: &str, partition: i32) -> Markup {
    link(&Location::of("topic", topic).with("partition", partition), format!("Partition {partition}"))
}

fn partition_row(topic: &str, p: &PartitionView) -> Markup {
    let (tone, state) = Health::of(p).describe();
    let fault = |kind| json!({"kind": kind, "topic": topic, "partition": p.partition});
    let done = |verb| format!("{verb} the leader of partition {}.", p.partition);
    html! {
        tr data-key=(p.partition) {
            td { (partition_link(topic, p.partition)) }
            td { (badge(tone, state)) }
            td.number { (known(p.leader)) }
            td.number { (p.leader_epoch) }
            td { (list(&p.replicas)) }
            td { (list(&p.isr)) }
            td.number { (known(p.log_start.map(number))) }
            td.number { (known(p.high_watermark.map(number))) }
            td { .row {
                @if p.isr.len() > 1 { (fault_button("Move leader", &fault("elect"), &done("Moved"))) }
                @if p.leader.is_some() { (fault_button("Kill leader", &fault("kill"), &done("Killed"))) }
            } }
        }
    }
}

/// The sum over all partitions, if the value of each is known.
fn total(topic: &TopicView, value: impl Fn(&PartitionView) -> Option<i64>) -> Option<i64> {
    topic.partitions.iter().try_fold(0, |sum, p| value(p)?.checked_add(sum))
}

/// The worst state of a topic's partitions, and how many are in it.
fn health(topic: &TopicView) -> Markup {
    for health in [Health::Offline, Health::Unavailable, Health::UnderReplicated] {
        let count = topic.partitions.iter().filter(|p| Health::of(p) == health).count();
        if count > 0 {
            let (tone, text) = health.describe();
            return badge(tone, html! { (number(count)) " " (text) });
        }
    }
    let (tone, text) = Health::InSync.describe();
    badge(tone, text)
}

impl Health {
    fn of(partition: &PartitionView) -> Health {
        match partition.leader {
            None => Health::Offline,
            Some(_) if partition.high_watermark.is_none() => Health::Unavailable,
            Some(_) if partition.isr.len() < partition.replicas.len() => Health::UnderReplicated,
            Some(_) => Health::InSync,
        }
    }

    fn describe(self) -> (Tone, &'static str) {
        match self {
            Health::Offline => (Tone::Bad, "offline"),
            Health::Unavailable => (Tone::Bad, "unavailable"),
            Health::UnderReplicated => (Tone::Warn, "under-replicated"),
            Health::InSync => (Tone::Good, "in sync"),
        }
    }
}
