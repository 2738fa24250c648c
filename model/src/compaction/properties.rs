//! The registry's invariants, as predicates over a state. Each compares what producers have written with what a consumer
//! with `read_committed` gets if it reads the leader's log from its start.

use bellwether_trace::Invariant;

use super::state::{KEYS, Record, Replica, Role, State};
use crate::set::Set;

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
#[inline(always)]
pub fn holds(invariant: Invariant, state: &State) -> bool {
    match invariant {
        Invariant::CompactionStaysDeleted => resurrected(state).is_none(),
        Invariant::CompactionStaysAborted => aborted_but_read(state).is_none(),
        Invariant::CompactionStaysCommitted => committed_but_dropped(state).is_none(),
        Invariant::CompactionNoHanging => hanging(state).is_none(),
        Invariant::CompactionKeepsLatest => lost(state).is_none(),
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::CompactionConvergence => true,
        Invariant::CompactionRemoves => (0..state.committed).any(|offset| {
            let has_removed =
                |replica: &Replica| (replica.start..replica.end).contains(&offset) && !replica.records.contains(offset);
            let is_last = |key| latest(state, key) == Some(offset);
            let expires = match state.record(offset) {
                Record::Tombstone { key } => is_last(key),
                record => record.is_marker(),
            };
            expires && state.assigned().all(has_removed)
        }),
        // Other models' invariants count as true. An invariant of this model that lacks a predicate is always false, so
        // the omission is noticed.
        _ => invariant.model() != super::NAME,
    }
}

fn leader(state: &State) -> &Replica {
    state.replica(state.leader())
}

/// The offsets of the records that the leader sends to the consumer.
fn sent(state: &State) -> Set {
    leader(state).records.both(Set::all(state.last_stable(leader(state)).into()))
}

/// The last committed write of a key.
fn latest(state: &State, key: u8) -> Option<u8> {
    (0..state.committed).rfind(|offset| match state.record(*offset) {
        Record::Transactional { commits: false, .. } => false,
        record => record.key() == Some(key),
    })
}

/// For each key, its last committed write and the last committed record that the consumer gets. Empty while a
/// transaction keeps the consumer from reading everything.
fn table(state: &State) -> impl Iterator<Item = (u8, Option<u8>)> {
    let is_undecided = |offset: u8| {
        state.record(offset).is_transactional()
            && state.marker_after(Set::all(state.committed.into()), offset).is_none()
    };
    let is_whole = state.last_stable(leader(state)) == state.committed && !(0..state.committed).any(is_undecided);
    (0..KEYS).filter(move |_| is_whole).filter_map(|key| {
        let written = latest(state, key)?;
        let is_read = |offset: &u8| match state.record(*offset) {
            // Another invariant is about these.
            Record::Transactional { commits: false, .. } => false,
            record => record.key() == Some(key) && !state.is_aborted(leader(state), *offset),
        };
        Some((written, sent(state).iter().filter(is_read).last()))
    })
}

fn is_tombstone(state: &State, offset: u8) -> bool {
    matches!(state.record(offset), Record::Tombstone { .. })
}

/// A value with which the consumer ends up, although its key was deleted.
pub fn resurrected(state: &State) -> Option<u8> {
    let mut deleted = table(state).filter(|(written, _)| is_tombstone(state, *written));
    deleted.find_map(|(_, read)| read.filter(|read| !is_tombstone(state, *read)))
}

/// The last value of a key, if the consumer does not end up with it although it is not below the log start.
pub fn lost(state: &State) -> Option<u8> {
    let is_owed = |written: u8| written >= leader(state).start && !is_tombstone(state, written);
    table(state).find(|(written, read)| is_owed(*written) && *read != Some(*written)).map(|(written, _)| written)
}

/// A record of an aborted transaction that the consumer takes for committed.
pub fn aborted_but_read(state: &State) -> Option<u8> {
    misjudged(state, false)
}

/// A record of a committed transaction that the consumer is told to drop.
pub fn committed_but_dropped(state: &State) -> Option<u8> {
    misjudged(state, true)
}

fn misjudged(state: &State, outcome: bool) -> Option<u8> {
    sent(state).iter().find(|offset| {
        matches!(state.record(*offset), Record::Transactional { commits, .. } if commits == outcome)
            && state.is_aborted(leader(state), *offset) == outcome
    })
}

/// The record of a transaction at which the consumer stops, although the transaction's marker is committed.
pub fn hanging(state: &State) -> Option<u8> {
    leader(state).open.filter(|first| state.marker_after(Set::all(state.committed.into()), *first).is_some())
}

/// Whether every replica is in sync, and has removed each tombstone and marker that it need not keep.
pub fn settled(state: &State) -> bool {
    let is_done = |replica: &Replica| {
        let may_stay = |offset: u8| match state.record(offset) {
            Record::Tombstone { .. } | Record::Marker { commit: false } => false,
            Record::Marker { commit: true } => {
                !state.is_spent(replica, offset) || replica.start > 0 && state.is_first_marker(replica, offset)
            }
            _ => true,
        };
        replica.role >= Role::InSync && replica.end == leader(state).end && replica.records.iter().all(may_stay)
    };
    state.open_transaction().is_none() && state.assigned().all(is_done)
}
