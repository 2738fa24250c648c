//! What surprises the authors of some tests, and is meant by as many others. A report without a cause states it as a fact.

use super::{Evidence, capital, quoted, reads};

pub(super) fn all(evidence: &Evidence) -> Vec<String> {
    let (mut remarks, readings) = (Vec::new(), evidence.all_readings());
    for reading in &readings {
        let (who, topic) = (capital(&reading.who()), reading.topic);
        if let Some((index, offset, _)) =
            reading.repeat().filter(|(.., ms)| evidence.is_recent(*ms) && reading.group.is_some())
        {
            remarks.push(format!("{who} read {topic}-{index} from offset {offset} twice: it had not committed a later offset, or sought back."));
        }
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
