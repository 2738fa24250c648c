//! Causes in a transaction: it is still open, or it was aborted.

use super::{Evidence, capital, client, quoted, seconds};

/// A running application has a transaction open most of the time, but not one of this age.
const OPEN_TOO_LONG_MS: u64 = 1000;

pub(super) fn open(evidence: &Evidence) -> Vec<String> {
    let mut causes = Vec::new();
    for (id, open) in &evidence.activity.transactions {
        let age_ms = evidence.now_ms.saturating_sub(open.began_ms);
        let is_waited_for = |topic: &String| evidence.waiter(topic).is_some();
        let is_stuck = evidence.is_recent(open.last_ms) && (age_ms >= OPEN_TOO_LONG_MS || open.connection.is_closed());
        let mut firsts = open.first_records.iter();
        if evidence.expired.contains(id) {
            let what = format!("The transaction {} of {} was never committed", quoted(id), client(&open.client));
            let is_of_test = evidence.is_recent(open.last_ms);
            causes.extend(
                is_of_test.then(|| format!("{what}, and the broker has aborted it, as after transaction.timeout.ms.")),
            );
        } else if let Some((topic, (partition, offset))) = firsts.find(|(topic, _)| is_stuck || is_waited_for(topic)) {
            causes.push(format!(
                "The transaction {} of {} is still open after {}. Until it is committed, read_committed consumers get \
                 nothing from {topic}-{partition}@{offset} on.",
                quoted(id),
                client(&open.client),
                seconds(age_ms)
            ));
        }
    }
    causes
}

pub(super) fn aborted(evidence: &Evidence) -> Vec<String> {
    let mut causes = Vec::new();
    for (name, topic) in &evidence.activity.topics {
        let Some(aborted) = topic.aborted.as_ref().filter(|aborted| evidence.is_recent(aborted.ms)) else { continue };
        let what = format!("transaction {} of {} was aborted", quoted(&aborted.id), client(&aborted.client));
        let (dirty, careful): (Vec<_>, Vec<_>) = evidence
            .readings(name)
            .into_iter()
            .partition(|it| it.readers.iter().any(|(_, reader)| reader.reads_uncommitted));
        let waiter = careful
            .first()
            .map(|reading| reading.who())
            .or(evidence.call_has_waited_for(name).then(|| "the test".into()));
        let got_it = dirty.iter().find(|reading| {
            let mut readers = reading.readers.iter().filter(|(index, _)| *index == aborted.partition);
            readers.any(|(_, reader)| (reader.start..reader.position).contains(&aborted.offset))
        });
        match (waiter, got_it) {
            (Some(who), _) if !evidence.is_recent(topic.committed_ms) => causes.push(format!(
                "The {what}, and no other record in {} is committed. So {who} gets nothing.",
                quoted(name)
            )),
            (None, Some(reading)) => causes.push(format!(
                "{} got records of {}, although their {what}. Its isolation.level is read_uncommitted.",
                capital(&reading.who()),
                quoted(name)
            )),
            _ => {}
        }
    }
    causes
}
