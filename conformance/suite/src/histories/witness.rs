//! Cuts a history down to the operations that show one anomaly.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::IntoMap as _;
use bellwether_workload::history::TopicPartition;
use bellwether_workload::journal::{Kind, Operation};

/// A witness, the excerpt of a history that shows an anomaly, has at most this many client operations.
const MOST: usize = 20;

/// What an anomaly is about.
pub(super) enum Subject {
    /// The records with these names, and whatever is at these offsets.
    Records { place: TopicPartition, names: Vec<String>, offsets: Vec<i64> },
    /// A group's commits and lookups with these offsets, and its work in these epochs.
    Group { group: String, place: TopicPartition, offsets: Vec<Option<i64>>, epochs: Vec<i32> },
    /// The transactions with these names, and who read their records.
    Transactions(Vec<String>),
    /// The last few operations of each member of this group.
    Members(String),
    /// The records that a message names.
    NamedIn(String),
    /// The last operation of each client whose name begins like one of these.
    LastOf(&'static [&'static str]),
}

/// The operations on the records that a message names, with the faults in between. If it names none, the last operation
/// of each client.
pub fn operations_named_in(message: &str, operations: &[Operation]) -> Vec<Operation> {
    match Subject::NamedIn(message.to_owned()).witness(operations) {
        none if none.is_empty() => Subject::LastOf(&[""]).witness(operations),
        named => named,
    }
}

impl Subject {
    /// The operations that concern this subject, each with only the relevant records, and the faults in between.
    pub fn witness(&self, operations: &[Operation]) -> Vec<Operation> {
        let mut kept: Vec<Operation> = match self {
            Subject::LastOf(clients) => {
                let mut seen = BTreeSet::new();
                let own = operations
                    .iter()
                    .rev()
                    .filter(|operation| clients.iter().any(|name| operation.client.starts_with(name)));
                let last: Vec<_> = own.filter(|operation| seen.insert(&operation.client)).collect();
                last.into_iter().rev().cloned().collect()
            }
            Subject::Members(group) => {
                let mut counts = BTreeMap::new();
                let own = operations
                    .iter()
                    .rev()
                    .filter(|operation| operation.group.as_ref() == Some(group) && operation.kind != Kind::Poll);
                let last: Vec<_> = own
                    .filter(|operation| *counts.entry(&operation.client).and_modify(|n| *n += 1).or_insert(1) <= 4)
                    .collect();
                last.into_iter().rev().cloned().collect()
            }
            _ => operations.iter().filter_map(|operation| self.relevant_part(operation)).collect(),
        };
        // Many consumers see the same thing. Keep only one of their identical operations, and the final read.
        // A member's last commit in an epoch stays too, because it may come after the partition has moved.
        let mut seen = BTreeSet::new();
        let acknowledged = kept.iter().filter(|operation| {
            operation.kind == Kind::Commit && operation.ended.is_some() && operation.error.is_none()
        });
        let last = acknowledged.map(|commit| ((commit.client.clone(), commit.detail.clone()), commit.began)).into_map();
        kept.retain(|operation| match operation.kind {
            Kind::Commit
                if last.get(&(operation.client.clone(), operation.detail.clone())) == Some(&operation.began) =>
            {
                true
            }
            Kind::Poll | Kind::ReadBack | Kind::FetchOffset | Kind::Commit => {
                let seen_at = operation
                    .offsets
                    .as_ref()
                    .filter(|_| operation.kind == Kind::FetchOffset)
                    .map(|offsets| offsets.start);
                let by = matches!(operation.kind, Kind::Commit)
                    .then(|| (operation.client.clone(), operation.detail.clone()));
                seen.insert((
                    operation.kind,
                    operation.place.clone(),
                    operation.transaction.clone(),
                    operation.records.clone(),
                    seen_at,
                    by,
                ))
            }
            _ => true,
        });
        kept.truncate(MOST);
        kept.extend(self.surroundings(&kept, operations));
        kept.sort_by_key(|operation| operation.began);
        kept
    }

    fn relevant_part(&self, operation: &Operation) -> Option<Operation> {
        let passes = |offset: &i64| operation.offsets.as_ref().is_some_and(|passed| passed.contains(offset));
        let mut part = operation.clone();
        let is_relevant = match self {
            Subject::Records { place, names, offsets } if operation.place.as_ref() == Some(place) => {
                part.records.retain(|(name, at)| names.contains(name) || at.is_some_and(|at| offsets.contains(&at)));
                let is_end = operation.kind == Kind::ReadBack || operation.kind == Kind::Reset;
                !part.records.is_empty() || is_end || offsets.iter().any(passes)
            }
            Subject::Group { group, place, offsets, epochs } if operation.place.as_ref() == Some(place) => {
                part.records.retain(|(_, at)| offsets.contains(at));
                let is_own = operation.group.as_ref() == Some(group);
                let in_epoch = epochs.iter().any(|epoch| operation.detail == format!("epoch {epoch}"));
                match operation.kind {
                    Kind::Commit | Kind::FetchOffset => {
                        is_own && (in_epoch || offsets.contains(&operation.offsets.as_ref().map(|at| at.start)))
                    }
                    Kind::Assign => is_own && in_epoch,
                    Kind::Poll => is_own && part.records.is_empty() && offsets.iter().flatten().any(passes),
                    _ => false,
                }
            }
            Subject::Transactions(names) => {
                part.records.retain(|(record, _)| names.iter().any(|name| record.starts_with(&format!("'{name} "))));
                let is_own = operation.transaction.as_ref().is_some_and(|name| names.contains(name));
                !part.records.is_empty() || is_own && operation.kind != Kind::Poll
            }
            Subject::NamedIn(message) => {
                part.records.retain(|(name, _)| message.contains(name));
                let is_named = |name: &String| message.split([' ', '\'']).any(|word| word == name);
                !part.records.is_empty()
                    || operation.kind != Kind::Poll && operation.transaction.as_ref().is_some_and(is_named)
            }
            _ => false,
        };
        part.omitted = operation.records.len() - part.records.len();
        is_relevant.then_some(part)
    }

    /// What happened to the cluster, and to the producer of a transaction, while the `kept` operations were under way.
    fn surroundings(&self, kept: &[Operation], operations: &[Operation]) -> Vec<Operation> {
        // The final read comes long after the rest.
        let during = || kept.iter().filter(|operation| operation.kind != Kind::ReadBack);
        let (Some(first), Some(last)) =
            (during().map(|o| o.began).min(), during().map(|o| o.ended.unwrap_or(o.began)).max())
        else {
            return Vec::new();
        };
        let overlaps =
            |operation: &&Operation| operation.began <= last && operation.ended.is_none_or(|ended| ended >= first);
        let matters = |operation: &&Operation| match operation.kind {
            Kind::Fault => true,
            Kind::Leader => kept.iter().any(|other| other.place == operation.place),
            Kind::Init | Kind::Late => {
                matches!(self, Subject::Transactions(_))
                    && kept.iter().any(|other| other.client == operation.client && other.kind == Kind::Send)
            }
            _ => false,
        };
        let mut found: Vec<Operation> =
            operations.iter().filter(overlaps).filter(matters).take(MOST / 2).cloned().collect();
        // A write is usually lost by a fault that comes after it, so show the next fault if none overlaps.
        if found.iter().all(|operation| operation.kind != Kind::Fault) {
            found.extend(
                operations.iter().find(|operation| operation.kind == Kind::Fault && operation.began > last).cloned(),
            );
        }
        found
    }
}
