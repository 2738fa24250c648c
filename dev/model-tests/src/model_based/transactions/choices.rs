//! Chooses paths: at random, or up to a step that a rule forbids.
//!
//! The paths leave out some of the model's choices (the deviation `trace.transaction-paths`):
//!
//! - Without the key `offset-commits`, they avoid late offset commits (`model.txn-late-offsets`).
//! - The coordinator's log has two replicas, so a record that a successor has loaded is never lost, and a lost one
//!   never returns. An abort after a timeout is never lost.
//! - While markers are being written, a stale AddPartitionsToTxn or EndTxn may get CONCURRENT_TRANSACTIONS, as in Kafka
//!   4.1. The core must give the model's refusal afterwards.
//! - The model has no sequence numbers, so no record is refused as out of order.
//! - A record that must wait for the coordinator is sent only as a late message.
//! - Only the first producer id runs out of epochs.
//! - A transaction without partitions is completed in the step after its abort.
//! - Only the coordinator's partition changes its leader, and every other append is committed at once.

use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::scopes::{BASE, deposed};
use bellwether_model::transactions::{
    Action, Bound, Call, Guard, MessageKind, OFFSETS, RecordStatus, State, Transactions, Trigger,
};
use bellwether_trace::Rule;

use super::{Path, Step, messages};
use crate::model_based::walker::{InFullModel, Protocol};

/// The most steps of a random path.
const LENGTH: usize = 60;

/// The bound for a seed. Together these bounds allow every fault; a single bound with all faults would have too many
/// epochs.
pub fn bound(seed: u64) -> Bound {
    let base = Bound { older: seed % 2 == 1, inputs: 3, aborts: 2, failovers: 2, expiries: 1, reads: true, ..BASE };
    let short = Bound { inputs: 2, aborts: 1, ..base };
    match seed / 2 % 8 {
        0 => Bound { overlaps: 2, crashes: 1, timeouts: 1, ..base },
        1 => Bound { late: 2, overlaps: 1, timeouts: 1, ..base },
        2 => Bound { late: 2, crashes: 1, reads: false, ..base },
        3 => Bound { late: 2, ..base },
        4 => Bound { bumps: 2, max_epoch: 0, late: 1, overlaps: 1, ..base },
        5 => Bound { bumps: 1, max_epoch: 2, late: 2, ..short },
        6 => Bound { bumps: 1, max_epoch: 2, overlaps: 1, timeouts: 1, ..short },
        _ => Bound { bumps: 1, max_epoch: 3, inputs: 3, late: 1, timeouts: 1, ..short },
    }
}

/// A bound with deposed coordinators, interrupted appends and copies of offset commits.
pub fn bound_with_failovers(seed: u64) -> Bound {
    let base = Bound { older: seed % 2 == 1, aborts: 1, failovers: 4, late: 1, timeouts: 1, ..BASE };
    Bound { bumps: 1, offset_commits: 1 + (seed / 2 % 2) as u32, ..deposed(base) }
}

/// A random path that is replayable.
pub fn random(model: Transactions, seed: u64) -> Path {
    Path::weighted_walk(model, seed, LENGTH, is_replayable, weight)
}

/// The paths of the model without a rule that end with the first step that the rule forbids, shortest first.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let full = Transactions::new(bound);
    Path::search(Transactions::mutant(bound, rule), move |path, state, next| {
        let sent = messages(&path.model, next);
        // Only a mutant keeps a deposed coordinator's transaction in its state.
        let visible = |state: State| State { deposed: Default::default(), ..state };
        let is_allowed =
            full.after(state, next.action).map(visible) == Some(visible(next.after)) && messages(&full, next) == sent;
        match is_allowed {
            true if is_replayable(path, next) => InFullModel::Allowed(next.after),
            false if !may_wait(next, &sent) => InFullModel::Forbidden,
            _ => InFullModel::Skipped,
        }
    })
}

/// Whether the core can take a step. deviation[trace.transaction-paths]
fn is_replayable(path: &Path, next: &Step) -> bool {
    let (model, before) = (&path.model, &next.before);
    // In the core, only the first producer id starts near its last epoch.
    if model.config.epochs.max > 0 && next.after.txn.epoch >= 2 * (model.config.epochs.max + 1) {
        return false;
    }
    if !fits_two_replicas(next) {
        return false;
    }
    // The core completes a transaction that needs no markers by itself.
    if before.txn.phase.is_prepared() && before.txn.partitions.is_empty() && !before.is_loading() {
        return next.action == Action::Complete;
    }
    // A record that has to wait leaves a verification open at its leader, which the model does not keep.
    if matches!(next.action, Action::Produce { .. }) && next.after == *before {
        return false;
    }
    // The time has passed for the next coordinator too, which would abort the transaction at once.
    if next.action == (Action::Interrupt { trigger: Trigger::Timeout, keep: 0 }) {
        return false;
    }
    // The traces of these tests write the offset 0 as no offset.
    if let Action::Delay { call: Call::Produce(producer, partition) } = next.action
        && model.config.delays_first_commit(partition)
    {
        return before.producers[usize::from(producer)].position > 0;
    }
    if model.bound.offset_commits > 0 {
        return true;
    }
    let Some(Fact::Append { partition: OFFSETS, input, outcome: Ok(appended), .. }) = messages(model, next).pop()
    else {
        return true;
    };
    // In the older protocol, a late offset can join a later transaction. Kafka then treats the offset as new, and the
    // last offset counts. Without `offset-commits`, the model recognises the copy, and the highest offset counts.
    // deviation[model.txn-late-offsets]
    let open = before.attempts.iter().filter(|attempt| attempt.records[usize::from(OFFSETS)] == RecordStatus::Open);
    let highest = open.map(|attempt| attempt.input + 1).fold(before.offset, u8::max);
    !model.config.older || appended != Appended::Duplicate { open: false } && input + 1 >= highest
}

/// With two replicas, both have a record that a successor has loaded, and neither keeps a lost one.
fn fits_two_replicas(next: &Step) -> bool {
    let loaded = next.before.appended_len;
    match next.action {
        Action::Restore => false,
        Action::Failover | Action::Interrupt { .. } => loaded == 0,
        Action::Elect { keep } | Action::Depose { keep } => keep == loaded,
        _ => true,
    }
}

/// The relative frequency of a step. Faults are rare enough to be spread over a path, and late messages stay in flight
/// for a while.
fn weight(next: &Step) -> usize {
    let before = &next.before;
    match next.action {
        _ if next.after == *before => 2,
        Action::Crash { .. } | Action::Failover | Action::Delay { call: Call::Init(_) | Call::Add(..) } => 1,
        Action::Depose { .. } if !before.unmarked.is_empty() => 10,
        Action::Interrupt { .. } | Action::Elect { .. } | Action::Depose { .. } => 1,
        Action::Deposed { .. } => 4,
        Action::Start { .. } if before.running() > 0 => 1,
        Action::Timeout | Action::Look | Action::Bump { .. } => 2,
        Action::Arrive { nth } => match before.late[usize::from(nth)] {
            message if message.kind == MessageKind::Asked && message.guard != Guard::Spent => 2,
            _ => 4,
        },
        Action::Delay { .. } | Action::Forget { .. } | Action::End { commit: false, .. } => 4,
        Action::Read | Action::Replicate => 6,
        _ => 20,
    }
}

/// Whether the core may tell the step's request to wait, so that the model's response does not show.
fn may_wait(next: &Step, messages: &[Fact]) -> bool {
    let is_request = matches!(messages.last(), Some(Fact::Add { .. } | Fact::End { .. }));
    // A request with the next producer id must wait, so a refusal does show.
    let is_early = matches!(messages.last(), Some(Fact::Add { epoch, .. }) if *epoch > next.before.txn.epoch);
    is_request && !is_early && next.before.txn.phase.is_prepared() && next.after.txn == next.before.txn
}
