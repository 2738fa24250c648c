//! What surprises the authors of some tests, and is meant by as many others. A report without a cause states it as a fact.

use super::{Evidence, capital, client, quoted, reads};
use crate::activity::Origin;

pub(super) fn all(evidence: &Evidence) -> Vec<String> {
    let (mut remarks, readings) = (Vec::new(), evidence.all_readings());
    for reading in &readings {
        let (who, topic) = (capital(&reading.who()), reading.topic);
        if let Some((index, offset, _)) =
            reading.repeat().filter(|(.., ms)| evidence.is_recent(*ms) && reading.group.is_some())
        {
            remarks.push(format!("{who} read {topic}-{index} from offset {offset} twice: it had not committed a later offset, or sought back."));
        }
        let mut skippers =
            reading.readers.iter().filter(|(_, it)| matches!(it.origin, Origin::End { .. }) && it.start > 0);
        if let Some((index, reader)) = skippers.find(|(_, it)| !reading.got_records && evidence.is_recent(it.began_ms))
        {
            let place = format!("{topic}-{index}@{}", reader.start);
            remarks.push(format!(
                "{who} started at the end ({place}), after the records from before this test, and got nothing."
            ));
        }
        remarks.extend(older_producer(evidence, topic));
        remarks.extend(reads::resumed_at_the_end(evidence, reading));
        if let Some(index) = evidence.unread_partition(topic) {
            remarks.push(format!("No consumer has fetched {topic}-{index}, which has records."));
        }
    }
    remarks.extend(
        evidence.unread_topics().map(|topic| format!("No consumer has asked for the records in {}.", quoted(topic))),
    );
    let marked = evidence.activity.topics.iter().filter(|(_, topic)| evidence.is_recent(topic.marker_ms));
    remarks.extend(marked.map(|(name, _)| {
        format!("The offsets of the records in {} have gaps: each transaction's marker takes one.", quoted(name))
    }));
    remarks.dedup();
    remarks
}

/// A producer from before the test has written beside one of the test. It may be left over, or shared by all tests.
fn older_producer(evidence: &Evidence, topic: &str) -> Option<String> {
    let mut writers = evidence.topic(topic)?.writers.iter().filter(|(_, writer)| evidence.is_recent(writer.last_ms));
    let has_own_writer = writers.clone().any(|(_, writer)| evidence.is_recent(writer.started_ms));
    let (id, _) = writers.find(|(_, writer)| has_own_writer && !evidence.is_recent(writer.started_ms))?;
    Some(format!("{} was running before this test, and also wrote to {}.", capital(&client(id)), quoted(topic)))
}
