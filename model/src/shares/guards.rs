//! The guards of share groups, as functions of plain values.

use std::ops::Add;

use bellwether_trace::Rule;

use super::state::{Entry, Pending, Stage};
use crate::rules::{Rules, Verdict, require};

/// Whether a fetch may acquire a record that the leader knows.
pub fn acquire(rules: Rules, stage: Stage, pending: Pending) -> bool {
    let free = stage == Stage::Available || stage == Stage::Acquired && !rules.holds(Rule::ShareAcquireAvailable);
    free && (pending == Pending::No || !rules.holds(Rule::ShareAcquireWaits))
}

/// Whether later fetches come back to a record that a fetch has passed because its release was being written.
pub fn returns_to_released(rules: Rules) -> bool {
    rules.holds(Rule::ShareFetchReleased)
}

/// Whether a fetch may acquire a new batch. `redelivers` says that it began at a record that was released.
pub fn extend(rules: Rules, in_flight: u32, window: u32, redelivers: bool) -> bool {
    in_flight < window || redelivers && !rules.holds(Rule::ShareWindow)
}

/// The first offset that a fetch may acquire from a batch.
pub fn first_of_batch<Offset: Ord>(rules: Rules, base: Offset, start: Offset) -> Offset {
    if rules.holds(Rule::ShareStartClipped) { base.max(start) } else { base }
}

/// The state that a load gives an offset that has none, although a later one has.
pub fn gap(rules: Rules) -> Stage {
    if rules.holds(Rule::ShareGapAvailable) { Stage::Available } else { Stage::Archived }
}

/// Whether a fetch that acquires such a gap leaves the rest of the batch to the states that were loaded.
pub fn clips_gap(rules: Rules) -> bool {
    rules.holds(Rule::ShareGapClipped)
}

/// The offset below which a fetch with `read_committed` stays.
pub fn readable<Offset: Ord + Copy>(rules: Rules, end: Offset, first_open: Option<Offset>) -> Offset {
    first_open.filter(|_| rules.holds(Rule::ShareReadStable)).map_or(end, |open| open.min(end))
}

/// Whether a fetch with `read_committed` archives a record instead of delivering it.
pub fn archives(rules: Rules, aborted: bool) -> bool {
    aborted && rules.holds(Rule::ShareArchivesAborted)
}

/// A member's acknowledgement of an Acquired record.
pub fn acknowledge(rules: Rules, holds_lock: bool) -> Verdict {
    require(rules, Rule::ShareHolderAcknowledges, holds_lock)
}

/// A request in a share session.
pub fn session(rules: Rules, has_next_epoch: bool) -> Verdict {
    require(rules, Rule::ShareSessionEpoch, has_next_epoch)
}

/// Whether an acknowledgement is answered only after its write.
pub fn answers_after_write(rules: Rules) -> bool {
    rules.holds(Rule::ShareAnswerStored)
}

/// Whether an accept or reject below the start offset waits for a write of that offset.
pub fn stores_passed(rules: Rules) -> bool {
    rules.holds(Rule::SharePassedStored)
}

/// Whether a change is undone if its write fails.
pub fn undoes(rules: Rules) -> bool {
    rules.holds(Rule::ShareUndoFailed)
}

/// The state to which a failed write returns a record.
pub fn undone(rules: Rules, count: impl Into<u32>, limit: u32, expired: bool) -> Stage {
    if expired && rules.holds(Rule::ShareUndoExpired) { released(rules, count, limit) } else { Stage::Acquired }
}

/// A timer that is about to free a record.
pub fn timer(rules: Rules, cancelled: bool) -> Verdict {
    require(rules, Rule::ShareCancelledTimer, !cancelled)
}

/// The state of a record after a release or the expiry of its lock.
pub fn released(rules: Rules, count: impl Into<u32>, limit: u32) -> Stage {
    if count.into() >= limit && rules.holds(Rule::ShareDeliveryLimit) { Stage::Archived } else { Stage::Available }
}

/// The delivery count of a record when the share session of its holder ends.
pub fn count_after_close(rules: Rules, count: u16) -> u16 {
    if rules.holds(Rule::ShareCloseKeepsCount) { count } else { count.saturating_sub(1) }
}

/// What becomes of that record.
pub fn closed(rules: Rules, count: u8, limit: u32) -> Entry {
    let count = count_after_close(rules, count.into()) as u8;
    Entry { stage: released(rules, count, limit), count }
}

/// Whether the start offset may pass a record.
pub fn passes(rules: Rules, stage: Stage, pending: Pending) -> bool {
    stage.is_final() && (pending == Pending::No || !rules.holds(Rule::ShareStartWaits))
}

/// The offset from which a leader looks for its new start offset after a record has changed.
pub fn advance_from<Offset: Ord>(rules: Rules, start: Offset, changed: Offset) -> Offset {
    if rules.holds(Rule::ShareStartAdvances) { start } else { start.min(changed) }
}

/// Whether a leader looks for a new start offset after it has archived a record without a write.
pub fn advances_unwritten(rules: Rules) -> bool {
    rules.holds(Rule::ShareArchiveAdvances)
}

/// The start offset of a leader that has found its next fetch offset deleted.
pub fn after_deletion<Offset: Ord>(rules: Rules, start: Offset, log_start: Offset) -> Offset {
    if rules.holds(Rule::ShareFollowsLogStart) { start.max(log_start) } else { start }
}

/// Whether a leader stores the start offset that it has chosen by `share.auto.offset.reset`.
pub fn stores_first_start(rules: Rules) -> bool {
    rules.holds(Rule::ShareStartStored)
}

/// The first start offset of a partition that is added to a topic of the group. None leaves the choice to the leader.
pub fn added_start(rules: Rules) -> Option<u8> {
    rules.holds(Rule::ShareAddedFromStart).then_some(0)
}

/// The leader epoch of a read or a write at the share coordinator.
pub fn leader_epoch<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> Verdict {
    require(rules, Rule::ShareLeaderEpoch, sent >= stored)
}

/// The stored leader epoch after a read.
pub fn epoch_after_read<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> Epoch {
    if rules.holds(Rule::ShareReadStoresEpoch) { stored.max(sent) } else { stored }
}

/// The state epoch of a write at the share coordinator.
pub fn state_epoch<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> Verdict {
    require(rules, Rule::ShareStateEpoch, sent >= stored)
}

/// The stored start offset after a write.
pub fn stored_start<Offset: Ord + Copy>(rules: Rules, stored: Option<Offset>, sent: Offset) -> Offset {
    stored.filter(|_| rules.holds(Rule::ShareStoredStart)).map_or(sent, |stored| stored.max(sent))
}

/// Of two states of a record, the one with the higher rank is stored. Writes arrive in any order, so the later delivery
/// wins, and within one delivery the later state.
pub fn rank(rules: Rules, stage: Stage, count: u16) -> impl Ord {
    (stage.is_final() && rules.holds(Rule::ShareFinalStays), count, stage)
}

/// The stored state of a record after a write.
pub fn merged(rules: Rules, stored: Entry, sent: Entry) -> Entry {
    std::cmp::max_by_key(stored, sent, |entry| rank(rules, entry.stage, entry.count.into()))
}

/// A reset of the start offset.
pub fn reset(rules: Rules, has_members: bool) -> Verdict {
    require(rules, Rule::ShareResetEmpty, !has_members)
}

/// The state epoch after a reset.
pub fn epoch_after_reset<Epoch: Add<Output = Epoch> + From<bool>>(rules: Rules, epoch: Epoch) -> Epoch {
    epoch + Epoch::from(rules.holds(Rule::ShareResetNewEpoch))
}

/// Whether a leader drops its state when a share session opens.
pub fn reloads<Epoch: Ord>(rules: Rules, loaded_epoch: Epoch, stored_epoch: Epoch) -> bool {
    loaded_epoch < stored_epoch && rules.holds(Rule::ShareSessionReloads)
}

/// An initialisation, which replaces the stored state.
pub fn initialize(rules: Rules, is_new_epoch: bool) -> Verdict {
    require(rules, Rule::ShareInitializeOnce, is_new_epoch)
}
