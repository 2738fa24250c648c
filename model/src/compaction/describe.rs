//! Describes steps in words: who sends what to whom.

use super::action::Action;
use super::state::{Record, Role, State};

/// Describes the record at an offset, such as `the tombstone of key 0 at offset 1`.
pub fn record(state: &State, offset: u8) -> String {
    let what = match state.record(offset) {
        Record::None => "nothing".to_owned(),
        Record::Value { key } => format!("the value of key {key}"),
        Record::Tombstone { key } => format!("the tombstone of key {key}"),
        Record::Transactional { key, .. } => format!("the transactional value of key {key}"),
        Record::Marker { commit } => format!("the {} marker", if commit { "COMMIT" } else { "ABORT" }),
    };
    format!("{what} at offset {offset}")
}

fn removed(before: &State, after: &State, broker: u8) -> String {
    let gone = before.replica(broker).records.minus(after.replica(broker).records);
    let records: Vec<_> = gone.iter().map(|offset| record(before, offset)).collect();
    if records.is_empty() { "nothing".to_owned() } else { records.join(" and ") }
}

fn fetched(before: &State, after: &State, broker: u8) -> String {
    let (old, new) = (before.replica(broker), after.replica(broker));
    let copied = match new.records.minus(old.records).iter().next() {
        Some(offset) => record(after, offset),
        None if old.end < new.start => format!("the log starts at offset {}", new.start),
        None => format!("no records; the log ends at offset {}", new.end),
    };
    let joins = if old.role == Role::Behind && new.role == Role::InSync { "; it joins the ISR" } else { "" };
    format!("broker {} → broker {broker}: fetch at offset {}: {copied}{joins}", before.leader(), old.end)
}

/// Describes a step.
pub fn describe(before: &State, action: Action, after: &State) -> String {
    let leader = before.leader();
    let removed = |broker| removed(before, after, broker);
    match action {
        Action::Produce { .. } => format!("producer → broker {leader}: {}", record(after, before.replica(leader).end)),
        Action::Fetch { broker } => fetched(before, after, broker),
        Action::Clean { broker, below } => {
            format!("broker {broker}: cleans below offset {below}, and removes {}", removed(broker))
        }
        Action::Interrupt { broker, below, .. } => {
            format!("broker {broker}: begins to clean below offset {below}, removes {}, and stops", removed(broker))
        }
        Action::Expire { broker, .. } => {
            format!("broker {broker}: delete.retention.ms has passed; removes {}", removed(broker))
        }
        Action::Shrink { broker } => format!("broker {broker}: falls behind, and leaves the ISR"),
        Action::Elect { broker } => format!("broker {broker}: becomes the leader"),
        Action::Crash { broker, .. } => format!("broker {broker}: crashes, loses {}, and restarts", removed(broker)),
        Action::Wipe { broker } => format!("broker {broker}: restarts with an empty disk"),
        Action::Remove { broker } => format!("broker {broker}: is removed from the partition's replicas"),
        Action::Add { broker, keeps: false } => format!("broker {broker}: becomes a replica, with an empty log"),
        Action::Add { broker, keeps: true } => {
            format!("broker {broker}: becomes a replica again; it has missed its removal, and keeps its log")
        }
        Action::Delete { broker, below } => format!("broker {broker}: moves the start of its log to offset {below}"),
    }
}
