//! The registry's invariants, as predicates over a state.

use bellwether_trace::Invariant;

use super::state::{Stage, State};
use super::{Bound, ExactlyOnce};
use crate::engine::Explore as _;
use crate::groups::properties::MOST_EPOCHS;
use crate::transactions::Phase;

/// Why `eos.one-output` is not guaranteed, given the application and the faults that have happened. None if it is.
pub fn why_not_guaranteed(state: &State, bound: &Bound) -> Option<&'static str> {
    let is_late = state.used.late > 0;
    let reasons = [
        (bound.no_metadata, "The application sends its offsets without the consumer's group metadata."),
        (bound.no_listener, "The application does not end its transaction when a partition is revoked or lost."),
        (bound.no_rewind, "The application does not go back to the committed offsets after an abort."),
        (bound.no_stable, "The consumer fetches offsets without require_stable."),
        (bound.older && is_late, "Before KIP-890, a late request can become part of the next transaction."),
        (
            bound.offsets_twice && is_late,
            "The application sends offsets twice in a transaction, and a request is late.",
        ),
    ];
    reasons.into_iter().find_map(|(applies, why)| applies.then_some(why))
}

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
pub fn holds(invariant: Invariant, state: &State, model: &ExactlyOnce) -> bool {
    let (mut members, client) = (model.groups.config.ids(), |member| state.group.client(member));
    match invariant {
        Invariant::EosOneOutput => repeated(state, &model.bound).or(skipped(state, &model.bound)).is_none(),
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::EosConvergence => true,
        Invariant::EosZombieRefused => members.any(|member| {
            let is_taken = |partition| state.offset(partition) > 0;
            state.process(member).stage == Stage::Aborting
                && state.used.aborts == 0
                && client(member).owned.iter().any(|p| is_taken(p) && state.txn(member).outputs[usize::from(p)][0] > 0)
        }),
        Invariant::EosOwnerWaits => members.any(|member| {
            let is_of_another = |p| state.pending[usize::from(p)][0].is_some_and(|pending| pending.member != member);
            client(member).owned.minus(client(member).resumed).iter().any(is_of_another)
                && !model.is_zombie(state, member)
        }),
        _ => invariant.model() != super::NAME,
    }
}

/// The partition and the offset of each input.
fn inputs(bound: &Bound) -> impl Iterator<Item = (usize, usize)> {
    (0..bound.partitions as usize).flat_map(|partition| (0..bound.records as usize).map(move |at| (partition, at)))
}

/// An input with two committed outputs.
pub(crate) fn repeated(state: &State, bound: &Bound) -> Option<(usize, usize)> {
    inputs(bound).find(|&(p, at)| state.outputs[p][at] > 1)
}

/// An input below the committed offset that has no output, not even one that only lacks its COMMIT marker.
pub(crate) fn skipped(state: &State, bound: &Bound) -> Option<(usize, usize)> {
    inputs(bound).find(|&(p, at)| {
        let is_decided = || state.txns.iter().any(|txn| txn.phase == Phase::PrepareCommit && txn.outputs[p][at] > 0);
        at < state.offset(p as u8).into() && state.outputs[p][at] == 0 && !is_decided()
    })
}

/// Whether the group is stable, no transaction is open, and the members have processed all inputs.
pub fn settled(state: &State, model: &ExactlyOnce) -> bool {
    let is_at_end = |offset: u8| u32::from(offset) == model.bound.records;
    let is_done = |member| {
        let (process, client) = (state.process(member), state.group.client(member));
        let is_committed = |p| is_at_end(state.offset(p)) || why_not_guaranteed(state, &model.bound).is_some();
        (process.stage, process.late) == (Stage::Idle, None)
            && state.txn(member).logs.union(state.txn(member).open).is_empty()
            && client.owned.iter().all(|p| is_at_end(client.positions[usize::from(p)]) && is_committed(p))
    };
    // A group epoch that does not fit never counts as recovered, so no state is left out silently.
    state.group.group.epoch <= MOST_EPOCHS
        && model.groups.config.ids().all(is_done)
        && model.groups.settled(&state.group)
}
