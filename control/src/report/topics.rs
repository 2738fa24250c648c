//! Causes in a topic: it is misspelt or missing, nothing was written to it, or an earlier test has written to it.

use super::evidence::Reading;
use super::{Evidence, capital, client, quoted};
use crate::activity::Lookup;
use crate::spelling::is_near_miss;

/// The most topics that are compared with all others.
const COMPARED: usize = 100;

/// The names of the topics that exist or were asked for.
fn all_names(evidence: &Evidence) -> impl Iterator<Item = &str> {
    let missing = evidence.activity.topics.keys().filter(|name| evidence.view(name).is_none());
    evidence.state.topics.iter().map(|topic| &topic.name).chain(missing).map(String::as_str)
}

/// The clients that have asked for a topic during the test.
fn lookups<'a>(evidence: &'a Evidence, name: &str) -> impl Iterator<Item = (&'a String, &'a Lookup)> {
    let all = evidence.topic(name).into_iter().flat_map(|topic| &topic.lookups);
    all.filter(|(_, lookup)| evidence.is_recent(lookup.last_ms))
}

/// Whether the topic was asked for, has never been deleted, and does not exist.
fn is_missing(evidence: &Evidence, name: &str) -> bool {
    let has_answered = evidence.state.brokers.iter().any(|broker| broker.answers);
    has_answered && evidence.view(name).is_none() && evidence.topic(name).is_some_and(|topic| topic.deleted_ms == 0)
}

/// A topic that nobody has set up on purpose, and another with almost its name.
pub(super) fn misspelt(evidence: &Evidence) -> Vec<String> {
    let is_unplanned =
        |name: &&str| evidence.is_touched(name) && (evidence.is_automatic(name) || is_missing(evidence, name));
    let mut causes = Vec::new();
    for unplanned in all_names(evidence).filter(is_unplanned).take(COMPARED) {
        let mut similar = all_names(evidence).filter(|other| is_near_miss(unplanned, other));
        causes.extend(
            similar.find_map(|other| mix_up(evidence, unplanned, other).or(mix_up(evidence, other, unplanned))),
        );
    }
    causes.sort();
    causes.dedup();
    causes
}

/// Describes records that went to one topic, although they were expected in another.
fn mix_up(evidence: &Evidence, written: &str, expected: &str) -> Option<String> {
    if evidence.has_records(expected) || evidence.is_read(written) {
        return None;
    }
    let writer =
        evidence.topic(written).and_then(|topic| topic.writers.iter().find(|(_, it)| evidence.is_recent(it.last_ms)));
    let went = match (writer, lookups(evidence, written).next()) {
        (Some((id, _)), _) => format!("{} wrote to", client(id)),
        _ if evidence.has_records(written) => "the records are in".to_owned(),
        (None, Some((id, _))) if evidence.view(written).is_none() => format!("{} asked for", client(id)),
        _ => return None,
    };
    let asker =
        || lookups(evidence, expected).next().filter(|_| is_missing(evidence, expected)).map(|(id, _)| client(id));
    let instead = match evidence.waiter(expected).map(|waiter| waiter.who).or_else(asker) {
        Some(who) => format!("{who} waits for {}", evidence.named(expected)),
        None if evidence.view(expected).is_some() && !evidence.is_automatic(expected) => {
            format!("{} has no records", quoted(expected))
        }
        None => return None,
    };
    Some(format!("A topic's name looks misspelt: {went} {}, but {instead}.", evidence.named(written)))
}

/// A client keeps asking for a topic that does not exist. One that asks once may only be checking.
pub(super) fn missing(evidence: &Evidence) -> Vec<String> {
    let cause = |name: &str| {
        let asker = lookups(evidence, name).find(|(_, lookup)| lookup.misses > 1);
        let who = asker.map(|(id, _)| client(id)).or_else(|| Some(evidence.waiter(name)?.who))?;
        let why = match asker.map(|(_, lookup)| lookup.may_create_ms > 0) {
            _ if evidence.is_automatic(name) => " The broker could not create it: see default.replication.factor.",
            Some(true) => " The broker does not create topics automatically (auto.create.topics.enable).",
            _ => "",
        };
        let unread =
            evidence.unread_topics().next().map(|other| format!(" Nobody reads the records in {}.", quoted(other)));
        Some(format!(
            "The topic {} does not exist, and {who} waits for it.{why}{}",
            quoted(name),
            unread.unwrap_or_default()
        ))
    };
    let is_explained = |name: &str| {
        all_names(evidence).any(|other| {
            is_near_miss(name, other) && mix_up(evidence, name, other).or(mix_up(evidence, other, name)).is_some()
        })
    };
    let missing = all_names(evidence).filter(|name| is_missing(evidence, name)).take(COMPARED);
    missing.filter(|name| !is_explained(name)).filter_map(cause).collect()
}

/// A consumer of this test got both its records and older ones.
pub(super) fn polluted(evidence: &Evidence) -> Vec<String> {
    let cause = |reading: &Reading| {
        let (name, topic) =
            (reading.topic, evidence.topic(reading.topic).filter(|_| evidence.has_records(reading.topic))?);
        let (index, offset) = reading.readers.iter().find_map(|(index, reader)| {
            let (written_ms, offset) = topic.partitions.get(index)?.first_write?;
            let got_it = evidence.is_recent(reader.began_ms) && (reader.start..reader.position).contains(&offset);
            (got_it && !evidence.is_recent(written_ms)).then_some((index, offset))
        })?;
        Some(format!(
            "{} also got records from before this test, from {name}-{index}@{offset} on.",
            capital(&reading.who())
        ))
    };
    evidence.all_readings().iter().filter_map(cause).collect()
}

/// A producer has started up and asked for a topic, but its records never came.
pub(super) fn never_flushed(evidence: &Evidence) -> Vec<String> {
    let cause = |name: &String| {
        let topic = evidence
            .topic(name)
            .filter(|topic| topic.partitions.values().all(|it| !evidence.is_recent(it.written_ms)))?;
        let has_sent = topic.writers.values().any(|writer| evidence.is_recent(writer.last_ms));
        let waiter = evidence.waiter(name);
        let is_producer = |(id, lookup): &(&String, &Lookup)| {
            let Some(client) = evidence.activity.clients.get(*id) else { return false };
            // librdkafka's clients share one id, but by default only its producers let the broker create topics.
            let looks_like_one =
                !evidence.is_recent(client.work_ms) || (*id == "rdkafka" && evidence.is_recent(lookup.may_create_ms));
            (evidence.is_recent(client.producer_id_ms) && !evidence.is_recent(client.work_ms))
                || (waiter.is_some() && looks_like_one)
        };
        let (id, _) = lookups(evidence, name).filter(|_| !has_sent).find(is_producer)?;
        let has_got_through = evidence.activity.clients.values().any(|client| evidence.is_recent(client.work_ms));
        let address = evidence.activity.advertised.as_ref().filter(|_| !has_got_through);
        Some(format!(
            "{} asked for the topic {}, but never sent a record: it was not flushed, or it failed before sending \
             (serializer, size, partition){}.",
            capital(&client(id)),
            evidence.named(name),
            address.map(|address| format!(", or it cannot reach the advertised address {address}")).unwrap_or_default()
        ))
    };
    evidence.activity.topics.keys().filter_map(cause).collect()
}

/// Somebody has waited for a topic to which nobody has tried to write.
pub(super) fn never_written(evidence: &Evidence) -> Vec<String> {
    let (readings, unread) = (evidence.all_readings(), evidence.unread_topics().next());
    let cause = |name: &String| {
        let waiter = evidence.waiter(name).filter(|waiter| waiter.is_patient || unread.is_some())?;
        let waits = format!("{} waits for {}, to which nobody has written", waiter.who, evidence.named(name));
        Some(match (unread, readings.iter().find(|reading| reading.got_records)) {
            (Some(other), _) => format!(
                "Nobody reads the records in {}, and {waits}. Is a topic's name wrong, or has a consumer not started?",
                evidence.named(other)
            ),
            (None, Some(other)) => format!(
                "{}. {} got records from {}, but nothing followed: they were dropped, or the producer was not flushed.",
                capital(&waits),
                capital(&other.who()),
                quoted(other.topic)
            ),
            (None, None) => format!(
                "{}. Was the producer never flushed, or does it use another bootstrap address?",
                capital(&waits)
            ),
        })
    };
    let has_writers = |name: &str| {
        evidence.topic(name).is_some_and(|it| it.writers.values().any(|it| evidence.is_recent(it.last_ms)))
    };
    let empty = evidence.activity.topics.keys().filter(|name| !evidence.has_records(name) && !has_writers(name));
    Vec::from_iter(empty.filter_map(cause).next())
}
