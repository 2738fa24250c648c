//! Turns what the clients of a history saw into the result of a check. Anomalies have Jepsen's names where it has one.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_workload::history::{Anomaly, GroupAnomaly, TopicPartition, TransactionAnomalyKind};
use bellwether_workload::journal::Kind;

use super::clients::{Observed, Part};
use super::cycles;
use super::witness::Subject;
use crate::cause::Cause;
use crate::report::{Check, CheckStatus, Example, NotPassed};

/// With fewer successful operations than these, a history does not count.
pub(super) const FEWEST_RECORDS: u64 = 30;
pub(super) const FEWEST_COMMITS: u64 = 3;
/// The report shows the shortest example among the first this many occurrences of each anomaly.
const CANDIDATES: usize = 10;

/// An occurrence of an anomaly.
pub(super) struct Found {
    pub name: &'static str,
    pub what: String,
    pub subject: Subject,
}

/// Decides a check. `broken_off` is the reason why the history's faults ended early, if they did.
pub(super) fn judge(mut check: Check, part: Part, seen: &Observed, broken_off: Option<&NotPassed>) -> Check {
    let group = format!("{}{}", seen.prefix, part.name());
    let (found, evidence) = match part {
        Part::Records => of_records(seen),
        Part::Group(_) => of_group(seen, &group),
        Part::Transactions => of_transactions(seen),
    };
    let ending = broken_off.map_or(evidence, |not_passed| Err(not_passed.clone()));
    let failure = ending.as_ref().err().filter(|not_passed| not_passed.outcome == CheckStatus::Failed);
    let mut by_name: BTreeMap<&str, Vec<Found>> = BTreeMap::new();
    found.into_iter().for_each(|found| by_name.entry(found.name).or_default().push(found));
    let clients = || match part {
        Part::Records => Subject::LastOf(&["producer", "reader"]),
        Part::Group(_) => Subject::Members(group.clone()),
        Part::Transactions => Subject::LastOf(&["billing", "shipping"]),
    };
    let stuck = |not_passed: &NotPassed| Found { name: "stuck", what: not_passed.why.clone(), subject: clients() };
    if let Some(failure) = failure {
        by_name.entry("stuck").or_default().push(stuck(failure));
    }
    // A request or a batch that has stopped the clients says more than their lack of progress.
    let obstacle = match broken_off {
        // A group does too little if producers cannot write.
        None if ending.is_err() && failure.is_none() && matches!(part, Part::Group(_)) => {
            obstacle(part, seen, by_name.get("stuck"))
                .or_else(|| seen.watches.of(part).hang(|api| Part::Records.needs(api)))
        }
        None => obstacle(part, seen, by_name.get("stuck")),
        // While nodes fail, requests may get no response.
        Some(_) => seen.watches.of(part).unreadable(),
    };
    if let Some(obstacle) = &obstacle {
        by_name.remove("stuck");
        by_name.extend((obstacle.outcome == CheckStatus::Failed).then(|| ("stuck", vec![stuck(obstacle)])));
    }
    for (name, found) in by_name {
        check.anomalies.insert(name, found.len() as u64);
        let known = obstacle.as_ref().filter(|_| name == "stuck").and_then(|obstacle| obstacle.cause.as_deref());
        let example = |found: &Found| {
            let what = format!("{name}: {}", found.what);
            let cause = known.cloned().unwrap_or_else(|| Cause::violation(&check.id, Some(name), &what));
            Example { what, operations: found.subject.witness(&seen.operations), cause, step: None, response: None }
        };
        let shortest = found.iter().take(CANDIDATES).map(example).min_by_key(|example| example.operations.len());
        check.examples.extend(shortest);
    }
    let counts: Vec<String> = check.anomalies.iter().map(|(name, count)| format!("{count} {name}")).collect();
    let is_only_stuck = check.anomalies.keys().eq(["stuck"].iter());
    check.with(match obstacle.or(failure.cloned()) {
        Some(known) if is_only_stuck => Err(NotPassed::failed(known.why)),
        _ if !counts.is_empty() => Err(NotPassed::failed(counts.join(", "))),
        Some(slow) => Err(slow),
        None => ending.map(Some),
    })
}

/// What has kept some clients from making progress, if they have seen it.
fn obstacle(part: Part, seen: &Observed, stuck: Option<&Vec<Found>>) -> Option<NotPassed> {
    let (watch, needs) = (seen.watches.of(part), |api| part.needs(api));
    watch.unreadable().or_else(|| watch.hang(needs)).or_else(|| {
        let what = &stuck?.first()?.what;
        watch.suspect(needs).or_else(|| {
            let Part::Group(protocol) = part else { return None };
            let group = seen.judgement.groups.get(&format!("{}{}", seen.prefix, part.name()));
            let has_formed = group.is_some_and(|group| group.assignments > 0);
            (!has_formed).then(|| NotPassed::failed(what).caused_by(Cause::no_group(protocol)))
        })
    })
}

/// The anomalies of one kind of client, and a summary of its operations if there were enough to count.
type Judged = (Vec<Found>, Result<String, NotPassed>);

fn enough(is_enough: bool, counted: String) -> Result<String, NotPassed> {
    if is_enough { Ok(counted) } else { Err(NotPassed::too_slow(format!("too few operations succeeded: {counted}"))) }
}

fn stuck<'a>(
    findings: impl IntoIterator<Item = &'a String>,
    clients: &'static [&'static str],
) -> impl Iterator<Item = Found> {
    findings.into_iter().map(move |what| Found { name: "stuck", what: what.clone(), subject: Subject::LastOf(clients) })
}

fn of_records(seen: &Observed) -> Judged {
    let judgement = seen.judgement.of_topics();
    // The offsets at which any consumer got a record.
    let mut read: BTreeMap<i32, BTreeSet<i64>> = BTreeMap::new();
    let mut found = Vec::new();
    for operation in &seen.operations {
        let Some(place) = operation.place.as_ref().filter(|place| place.topic == seen.topic) else { continue };
        match (operation.kind, &operation.offsets) {
            (Kind::Poll | Kind::ReadBack, _) => {
                read.entry(place.partition).or_default().extend(operation.records.iter().filter_map(|r| r.1))
            }
            (Kind::Reset, Some(moved)) if moved.end < moved.start => {
                let subject =
                    Subject::Records { place: place.clone(), names: Vec::new(), offsets: vec![moved.start - 1] };
                found.push(Found { name: "nonmonotonic-poll", what: operation.to_string(), subject });
            }
            _ => {}
        }
    }
    found.extend(judgement.anomalies.iter().filter_map(|anomaly| of_record(anomaly, &seen.topic, &read)));
    let groups = Part::ALL.into_iter().filter(|part| matches!(part, Part::Group(_)));
    let groups: Vec<String> = groups.map(|part| format!("{}{}", seen.prefix, part.name())).collect();
    let is_of_group = |finding: &&String| groups.iter().any(|group| finding.contains(group));
    // A producer also reports a retry that got another offset. That is usually found above, as a duplicate or a
    // misplaced record, so it counts only if nothing else was found.
    let (twice, others): (Vec<&String>, _) =
        seen.findings.iter().flatten().filter(|f| !is_of_group(f)).partition(|f| f.contains("sent twice"));
    found.extend(stuck(others, &["producer", "reader"]));
    if found.is_empty() {
        found.extend(twice.into_iter().map(|what| Found {
            name: "misplaced",
            what: what.clone(),
            subject: Subject::LastOf(&[]),
        }));
    }
    let counted = format!("{} records acknowledged with acks=all, {} read", judgement.acknowledged, judgement.read);
    (found, seen.findings.clone().and(enough(judgement.acknowledged.min(judgement.read) >= FEWEST_RECORDS, counted)))
}

fn of_record(anomaly: &Anomaly, topic: &str, read: &BTreeMap<i32, BTreeSet<i64>>) -> Option<Found> {
    let first_read =
        |partition: &i32, from: i64| read.get(partition).and_then(|offsets| offsets.range(from..).next().copied());
    let (name, partition, names, offsets) = match anomaly {
        Anomaly::Lost { partition, offset, value } => {
            let is_passed = offset.is_some_and(|offset| first_read(partition, offset).is_some());
            (if is_passed { "lost-write" } else { "unseen" }, partition, vec![value], Vec::from_iter(*offset))
        }
        Anomaly::Misplaced { partition, acknowledged, value, .. } => {
            ("misplaced", partition, vec![value], vec![*acknowledged])
        }
        Anomaly::Duplicated { partition, value, .. } => ("duplicate", partition, vec![value], vec![]),
        Anomaly::Reordered { partition, earlier, later } => {
            ("nonmonotonic-send", partition, vec![&earlier.0, &later.0], vec![])
        }
        Anomaly::OffsetReused { partition, offset, first, later } => {
            ("inconsistent-offsets", partition, vec![first, later], vec![*offset])
        }
        Anomaly::Vanished { partition, offset, value } => ("vanished", partition, vec![value], vec![*offset]),
        Anomaly::Invented { partition, offset, value } => ("invented", partition, vec![value], vec![*offset]),
        Anomaly::Skipped { partition, expected, found } if found < expected => {
            ("nonmonotonic-poll", partition, vec![], vec![*found])
        }
        // Offsets may have gaps. A consumer has skipped a record only if another consumer got one in the gap.
        Anomaly::Skipped { partition, expected, found } => {
            ("poll-skip", partition, vec![], vec![first_read(partition, *expected).filter(|offset| offset < found)?])
        }
    };
    let place = TopicPartition { topic: topic.to_owned(), partition: *partition };
    let subject = Subject::Records { place, names: names.into_iter().cloned().collect(), offsets };
    Some(Found { name, what: without_kind(&anomaly.to_string()), subject })
}

/// Removes the prefix with which the workload names an anomaly in its messages.
fn without_kind(message: &str) -> String {
    message.split_once(": ").map_or(message, |(_, rest)| rest).to_owned()
}

fn of_group(seen: &Observed, group: &str) -> Judged {
    let judgement = seen.judgement.groups.get(group).cloned().unwrap_or_default();
    let of_anomaly = |anomaly: &GroupAnomaly| {
        let (place, offsets, epochs) = match anomaly {
            GroupAnomaly::WrongOffset { place, told, committed } => (place, vec![*told, *committed], vec![]),
            GroupAnomaly::Undelivered { place, offset, committed } => {
                (place, vec![Some(*offset), Some(*committed)], vec![])
            }
            GroupAnomaly::Shared { place, epoch, .. } => (place, vec![], vec![*epoch]),
            GroupAnomaly::TakenAway { place, by, owner } => (place, vec![], vec![by.1, owner.1]),
        };
        let subject = Subject::Group { group: group.to_owned(), place: place.clone(), offsets, epochs };
        Found { name: anomaly.kind(), what: without_kind(&anomaly.to_string()), subject }
    };
    let findings = seen.findings.iter().flatten().filter(|finding| finding.contains(group));
    let stuck =
        findings.map(|what| Found { name: "stuck", what: what.clone(), subject: Subject::Members(group.to_owned()) });
    let found = judgement.anomalies.iter().map(of_anomaly).chain(stuck).collect();
    let counted = format!(
        "{} assignments, {} commits, {} records delivered",
        judgement.assignments, judgement.commits, judgement.delivered
    );
    (
        found,
        seen.findings
            .clone()
            .and(enough(judgement.commits >= FEWEST_COMMITS && judgement.delivered >= FEWEST_RECORDS, counted)),
    )
}

fn of_transactions(seen: &Observed) -> Judged {
    let mut found = cycles::find(&seen.operations);
    let (findings, judgement) = match &seen.transactions {
        Ok(judged) => judged,
        Err(not_passed) => return (found, Err(not_passed.clone())),
    };
    for anomaly in &judgement.anomalies {
        let name = match anomaly.kind {
            TransactionAnomalyKind::AbortedRead => "G1a",
            TransactionAnomalyKind::Skipped => "poll-skip",
            TransactionAnomalyKind::Duplicated => "duplicate",
            kind => kind.key(),
        };
        let subject = match anomaly.transactions().map(str::to_owned).collect::<Vec<_>>() {
            names if names.is_empty() => Subject::LastOf(&["billing", "shipping", "txn reader"]),
            names => Subject::Transactions(names),
        };
        found.push(Found { name, what: anomaly.what.clone(), subject });
    }
    found.extend(stuck(findings, &["billing", "shipping"]));
    let counts = judgement.counts;
    (found, enough(counts.committed >= FEWEST_COMMITS && counts.read > 0, counts.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(anomaly: Anomaly) -> Option<&'static str> {
        of_record(&anomaly, "t", &BTreeMap::from([(0, BTreeSet::from([0, 1, 5, 6]))])).map(|found| found.name)
    }

    #[test]
    fn a_gap_in_the_offsets_is_no_anomaly_unless_somebody_read_a_record_there() {
        assert_eq!(name(Anomaly::Skipped { partition: 0, expected: 2, found: 5 }), None);
        assert_eq!(name(Anomaly::Skipped { partition: 0, expected: 2, found: 6 }), Some("poll-skip"));
        assert_eq!(name(Anomaly::Skipped { partition: 0, expected: 6, found: 5 }), Some("nonmonotonic-poll"));
    }

    #[test]
    fn a_missing_record_is_lost_only_if_consumers_have_passed_it() {
        let lost = |offset| name(Anomaly::Lost { partition: 0, offset: Some(offset), value: "'a'".into() });
        assert_eq!([lost(3), lost(7)], [Some("lost-write"), Some("unseen")]);
    }
}
