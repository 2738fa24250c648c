//! The parts of a report that state facts. Each is cut short, so that the whole fits a screen.

use std::collections::{BTreeMap, BTreeSet};

use super::evidence::{Reading, records_in};
use super::{Evidence, client, counted, refusals};
use crate::activity::{Origin, Reader};
use crate::admin::{Data, GroupView, RecordView};

/// The most topics, records of a topic, groups, partitions of a group, and refusals that are shown.
pub(super) const TOPICS: usize = 4;
pub(super) const RECORDS: usize = 2;
const GROUPS: usize = 3;
const PARTITIONS: usize = 2;
const REFUSALS: usize = 4;
/// The characters that are shown of a key or a value.
const DATA_CHARS: usize = 60;

/// The first `limit` items' lines, and how many more items there are.
fn first<T>(items: Vec<T>, limit: usize, noun: &str, lines: impl FnMut(T) -> Vec<String>) -> Vec<String> {
    let rest = items
        .len()
        .checked_sub(limit)
        .filter(|rest| *rest > 0)
        .map(|rest| format!("and {}", counted(rest, &format!("more {noun}"))));
    items.into_iter().take(limit).flat_map(lines).chain(rest).collect()
}

/// The topics that the test has used, those that somebody waits for first. If there are any, the others follow.
pub(super) fn shown_topics(evidence: &Evidence) -> Vec<&str> {
    let mut names =
        Vec::from_iter(evidence.activity.topics.keys().map(String::as_str).filter(|name| evidence.is_touched(name)));
    names.sort_by_cached_key(|name| {
        (!evidence.call_has_waited_for(name) && !evidence.is_read(name), !evidence.has_records(name))
    });
    let others =
        evidence.state.topics.iter().filter(|topic| !topic.name.starts_with('_') && !evidence.is_touched(&topic.name));
    if !names.is_empty() && evidence.since_ms == 0 {
        names.extend(others.map(|topic| topic.name.as_str()));
    }
    names
}

pub(super) fn topics(evidence: &Evidence) -> Vec<String> {
    first(shown_topics(evidence), TOPICS, "topic", |name| {
        let Some(view) = evidence.view(name) else { return vec![format!("{name}: no broker reports it")] };
        let markers = if evidence.topic(name).is_some_and(|topic| topic.marker_ms > 0) { " or markers" } else { "" };
        let size = match view.partitions.iter().map(|p| p.high_watermark).sum::<Option<i64>>() {
            Some(0) => "empty".to_owned(),
            Some(count) => format!("{}{markers} written", counted(count, "record")),
            None => "a leader does not respond".to_owned(),
        };
        let creation = evidence.topic(name).and_then(|topic| topic.creation.as_ref()).filter(|it| it.is_automatic);
        let creation = creation.map(|creation| format!(", created automatically for {}", client(&creation.client)));
        let heading =
            format!("{name}: {}, {size}{}", counted(view.partitions.len(), "partition"), creation.unwrap_or_default());
        let records =
            Vec::from_iter(evidence.last_records.get(name).into_iter().flatten().filter(|it| it.marker.is_none()));
        let last = records.iter().skip(records.len().saturating_sub(RECORDS)).map(|it| record(name, it));
        std::iter::once(heading).chain(last).collect()
    })
}

fn record(topic: &str, RecordView { partition, offset, key, value, aborted, .. }: &RecordView) -> String {
    let shown = |data: &Option<Data>| {
        let Some(data) = data else { return "null".to_owned() };
        let (text, prefix) =
            data.json().map_or((data.text.as_str(), if data.binary { "0x" } else { "" }), |json| (json, ""));
        let rest = if text.chars().nth(DATA_CHARS).is_some() { "…" } else { "" };
        format!("{prefix}{text:.DATA_CHARS$}{rest}")
    };
    format!(
        "  {topic}-{partition}@{offset}{}  key {}  value {}",
        if *aborted { " (aborted)" } else { "" },
        shown(key),
        shown(value)
    )
}

/// The groups that were used during the test, and the consumers without a known group.
pub(super) fn groups(evidence: &Evidence) -> Vec<String> {
    let readings = evidence.all_readings();
    let used = evidence.activity.groups.iter().filter(|(_, group)| evidence.is_recent(group.contacted_ms));
    let mut consumers = BTreeSet::from_iter(used.map(|(id, _)| Ok(id.as_str())));
    consumers.extend(readings.iter().map(|reading| reading.group.ok_or_else(|| reading.who())));
    first(consumers.into_iter().collect(), GROUPS, "group", |consumer| {
        let view = evidence.state.groups.iter().find(|view| Ok(view.id.as_str()) == consumer);
        let heading = match (&consumer, view) {
            (Ok(id), Some(view)) => {
                format!("{id}: {}, {}, lag {}", view.state, counted(view.members.len(), "member"), view.lag)
            }
            (Ok(id), None) => format!("{id}: no coordinator reports it"),
            (Err(who), _) => format!("{who}:"),
        };
        let own = readings.iter().filter(|reading| reading.group.ok_or_else(|| reading.who()) == consumer);
        std::iter::once(heading)
            .chain(positions(evidence, view, own).into_iter().map(|line| format!("  {line}")))
            .collect()
    })
}

/// A consumer's partitions, those with records first.
fn positions<'a>(
    evidence: &Evidence,
    view: Option<&GroupView>,
    readings: impl Iterator<Item = &'a Reading<'a>>,
) -> Vec<String> {
    let offsets = || view.into_iter().flat_map(|view| &view.offsets);
    let mut all = BTreeMap::from_iter(offsets().map(|offset| ((offset.topic.as_str(), offset.partition), Vec::new())));
    for reading in readings {
        reading
            .readers
            .iter()
            .for_each(|(index, reader)| all.entry((reading.topic, *index)).or_default().push(*reader));
    }
    let mut all: Vec<((&str, i32), Vec<&Reader>)> = all.into_iter().collect();
    all.sort_by_key(|((topic, index), _)| evidence.partition(topic, *index).is_none_or(|p| records_in(p) == 0));
    first(all, PARTITIONS, "partition", |((topic, index), readers)| {
        let mut facts = Vec::new();
        if let Some(latest) = readers.iter().max_by_key(|reader| reader.began_ms) {
            let origin = match latest.origin {
                Origin::Committed => " (committed)",
                Origin::End { .. } if latest.start > 0 => " (the end)",
                _ => "",
            };
            facts.push(format!("start {}{origin}, position {}", latest.start, latest.position));
        }
        if let Some(offset) = offsets().find(|offset| offset.topic == topic && offset.partition == index) {
            facts.push(
                offset.committed.map_or("nothing committed".into(), |committed| format!("committed {committed}")),
            );
            facts.extend(offset.lag.map(|lag| format!("lag {lag}")));
        } else {
            facts.extend(
                evidence.partition(topic, index).and_then(|p| p.high_watermark).map(|end| format!("end {end}")),
            );
        }
        vec![format!("{topic}-{index}: {}", facts.join(", "))]
    })
}

/// The refusals, except for those that a client has retried with success.
pub(super) fn refused(evidence: &Evidence) -> Vec<String> {
    let recent = evidence.activity.refusals.0.iter().filter(|refusal| evidence.is_recent(refusal.last_ms));
    let lasting = recent.filter(|refusal| !refusal.is_overcome || !refusal.is_retriable());
    first(lasting.collect(), REFUSALS, "refusal", |refusal| {
        let times = if refusal.times > 1 { format!(" ({} times)", refusal.times) } else { String::new() };
        vec![format!("{}{times}", refusals::described(refusal))]
    })
}
