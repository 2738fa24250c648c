//! Causes in where a consumer read: it started after the records, in other partitions, or stopped before them.

use std::collections::BTreeMap;

use super::evidence::{Reading, records_in};
use super::{Evidence, capital, counted, quoted};
use crate::activity::{Origin, Reader};

/// A consumer that has gone back to one offset this often is stuck there.
const STUCK_AFTER: u32 = 5;
/// And it has not got over it, if it last went back this shortly before its last fetch.
const STUCK_WITHIN_MS: u64 = 2000;

/// A consumer skipped records, and either got none at all, or was already running when they were written.
pub(super) fn started_at_the_end(evidence: &Evidence) -> Vec<String> {
    let cause = |reading: &Reading| {
        let started_ms = reading.readers.iter().map(|(_, reader)| reader.connection.opened_ms);
        let members =
            evidence.members().filter(|(group, it)| Some(*group) == reading.group && it.client == reading.client);
        let started_ms = started_ms.chain(members.map(|(_, member)| member.joined_ms)).min()?;
        let first_starts =
            BTreeMap::from_iter(reading.readers.iter().rev().map(|(index, reader)| (index, reader.start)));
        let mut skips = Vec::new();
        for (index, reader) in reading.readers.iter().filter(|(_, reader)| evidence.is_recent(reader.began_ms)) {
            let Origin::End { written_ms } = reader.origin else { continue };
            let skipped = reader.start - evidence.partition(reading.topic, *index)?.log_start?;
            let got_earlier = first_starts.get(index).is_some_and(|first| *first < reader.start);
            let are_for_this_test = evidence.is_recent(written_ms);
            if skipped > 0 && are_for_this_test && !got_earlier && (!reading.got_records || written_ms > started_ms) {
                skips.push((*index, reader.start, skipped));
            }
        }
        let (index, offset, _) = skips.first()?;
        Some(format!(
            "{} started at the end of {} ({}-{index}@{offset}), after {} had been written, and so skipped them. Set \
             auto.offset.reset=earliest instead of latest, or write once it has its partitions.",
            capital(&reading.who()),
            quoted(reading.topic),
            reading.topic,
            counted(skips.iter().map(|(.., skipped)| skipped).sum::<i64>(), "record"),
        ))
    };
    evidence.all_readings().iter().filter_map(cause).collect()
}

/// A consumer is stuck on a record, reads the wrong partitions, or came after the records were deleted.
pub(super) fn went_wrong(evidence: &Evidence) -> Vec<String> {
    let cause = |reading: &Reading| {
        let is_stuck = |(index, reader): &(i32, &Reader)| {
            let (offset, times, ms) = reader.went_back?;
            (times >= STUCK_AFTER && reader.last_ms.saturating_sub(ms) < STUCK_WITHIN_MS)
                .then_some((*index, offset, times))
        };
        let (who, topic) = (capital(&reading.who()), reading.topic);
        if let Some((index, offset, times)) = reading.readers.iter().find_map(is_stuck) {
            return Some(format!(
                "{who} has gone back to {topic}-{index}@{offset} {times} times: it keeps failing on that record."
            ));
        }
        let partitions = &evidence.view(topic)?.partitions;
        let mut filled = partitions.iter().filter(|p| evidence.partition_has_records(topic, p.partition)).peekable();
        if !reading.got_records
            && filled.peek().is_some()
            && filled.all(|p| p.high_watermark.is_some() && records_in(p) == 0)
        {
            let why = "Their timestamps may be older than retention.ms.";
            return Some(format!(
                "{who} got nothing, because the records in {} had been deleted. {why}",
                quoted(topic)
            ));
        }
        let unread =
            evidence.unread_partition(topic).filter(|_| !reading.got_records || reading.is_patient(evidence))?;
        let (own, _) = reading.readers.first()?;
        let is_member = evidence.members().any(|(group, _)| Some(group) == reading.group);
        (!is_member)
            .then(|| format!("{who} reads {topic}-{own}, but not {topic}-{unread}, whose records nobody reads."))
    };
    evidence.all_readings().iter().filter_map(cause).collect()
}

/// A consumer got nothing because it stopped too early, or because its group had committed the records.
pub(super) fn missed_records(evidence: &Evidence) -> Vec<String> {
    let cause = |reading: &Reading| {
        let (who, topic) = (capital(&reading.who()), reading.topic);
        let latest: BTreeMap<i32, &Reader> = reading.readers.iter().copied().collect();
        if latest.values().any(|reader| evidence.is_recent(reader.delivered_ms)) {
            return None;
        }
        let written_ms = |index: &i32| evidence.topic(topic)?.partitions.get(index).map(|it| it.written_ms);
        let is_served = evidence.readings(topic).iter().any(|other| other.got_records)
            || evidence.topic(topic).is_some_and(|it| evidence.is_recent(it.read_by_call_ms));
        if !is_served && latest.iter().any(|(index, reader)| written_ms(index) > Some(reader.last_ms)) {
            return Some(format!(
                "{who} had stopped fetching before the records were written to {}. It polled too briefly, or the \
                 producer was flushed too late.",
                quoted(topic)
            ));
        }
        let group = evidence.activity.groups.get(reading.group?)?;
        // A test that commits or sets offsets, and then starts a consumer, usually expects it to get nothing.
        let cause =
            resumed_at_the_end(evidence, reading).filter(|_| (1..evidence.since_ms).contains(&group.committed_ms))?;
        Some(format!("{cause} auto.offset.reset applies only to a group without offsets: use a new group id."))
    };
    evidence.all_readings().iter().filter_map(cause).collect()
}

/// Says so if the latest consumer of a group started at its committed offsets, and got nothing.
pub(super) fn resumed_at_the_end(evidence: &Evidence, reading: &Reading) -> Option<String> {
    let (latest, topic) = (BTreeMap::from_iter(reading.readers.iter().copied()), reading.topic);
    let (index, reader) = latest.iter().find(|(_, reader)| reader.origin == Origin::Committed && reader.start > 0)?;
    let is_at_end = evidence.partition(topic, *index)?.high_watermark? <= reader.start;
    (is_at_end && evidence.is_recent(reader.began_ms) && latest.values().all(|reader| reader.delivered_ms == 0)).then(
        || {
            let who = capital(&reading.who());
            format!(
                "{who} resumed at its committed offset {topic}-{index}@{}, after all records, and got nothing.",
                reader.start
            )
        },
    )
}
