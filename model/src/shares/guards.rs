//! The guards of share groups, as functions of plain values. The model's steps and the oracle both use them.

use std::ops::Add;

use bellwether_trace::Rule;

use super::state::{Entry, Pending, Stage};
use crate::coordinator_log::may_respond;
use crate::rules::{GuardResult, Rules, require};

/// Whether a fetch may acquire a record for which the leader has a state. A released record must wait for its write: if
/// that fails, the record returns to its previous holder.
pub fn acquire(rules: Rules, stage: Stage, pending: Pending) -> bool {
    let free = stage == Stage::Available || stage == Stage::Acquired && !rules.holds(Rule::ShareAcquireAvailable);
    free && (pending == Pending::No || !rules.holds(Rule::ShareAcquireWaits))
}

/// Whether later fetches return to a record that a fetch skipped while its release was being written. Otherwise the
/// record is never delivered again (KAFKA-19463).
pub fn returns_to_released(rules: Rules) -> bool {
    rules.holds(Rule::ShareFetchReleased)
}

/// Whether the window has room for a fetch to acquire a new batch. `redelivers` says that the fetch began at a released
/// record. Such a fetch must respect the window too (KAFKA-19555).
pub fn extend(rules: Rules, in_flight: u32, window: u32, redelivers: bool) -> bool {
    in_flight < window || redelivers && !rules.holds(Rule::ShareWindow)
}

/// The first offset that a fetch may acquire from a batch. The leader has forgotten the states below its start offset,
/// and would mistake the finished records there for new records (KAFKA-19954).
pub fn first_of_batch<Offset: Ord>(rules: Rules, base: Offset, start: Offset) -> Offset {
    if rules.holds(Rule::ShareStartClipped) { base.max(start) } else { base }
}

/// The state of an offset in a gap: after a load, the offset has no stored state although a later one has. Acquisitions
/// are not stored, so the record may never have been processed (KAFKA-18494).
pub fn gap(rules: Rules) -> Stage {
    if rules.holds(Rule::ShareGapAvailable) { Stage::Available } else { Stage::Archived }
}

/// Whether a fetch that acquires a gap stops at the next offset with a stored state, even in the middle of a batch
/// (KAFKA-19632).
pub fn clips_gap(rules: Rules) -> bool {
    rules.holds(Rule::ShareGapClipped)
}

/// The offset below which a fetch with `read_committed` may acquire records: the last stable offset.
pub fn readable<Offset: Ord + Copy>(rules: Rules, end: Offset, first_open: Option<Offset>) -> Offset {
    first_open.filter(|_| rules.holds(Rule::ShareReadStable)).map_or(end, |open| open.min(end))
}

/// Whether a fetch with `read_committed` archives a record instead of delivering it.
pub fn archives(rules: Rules, aborted: bool) -> bool {
    aborted && rules.holds(Rule::ShareArchivesAborted)
}

/// Whether a member may acknowledge an Acquired record. Its lock may have expired without its knowledge, and another
/// member may hold the record by now.
pub fn acknowledge(rules: Rules, holds_lock: bool) -> GuardResult {
    require(rules, Rule::ShareHolderAcknowledges, holds_lock)
}

/// Whether the leader accepts a request in a share session. An acknowledgement does not identify the delivery that it
/// refers to, so only the session epoch reveals a late copy.
pub fn session(rules: Rules, has_next_epoch: bool) -> GuardResult {
    require(rules, Rule::ShareSessionEpoch, has_next_epoch)
}

/// Whether the leader responds to an acknowledgement only after it is stored. The next leader knows only what is
/// stored.
pub fn responds_after_write(rules: Rules) -> bool {
    rules.holds(Rule::ShareAnswerStored)
}

/// Whether the leader confirms an accept or a reject below the start offset only after that start offset is stored. The
/// leader's own start offset may be ahead of the stored one. Kafka 4.4.0 lacks this rule.
pub fn stores_passed(rules: Rules) -> bool {
    rules.holds(Rule::SharePassedStored)
}

/// Whether a change is undone if its write fails.
pub fn undoes(rules: Rules) -> bool {
    rules.holds(Rule::ShareUndoFailed)
}

/// The state to which a failed write returns a record. If the lock expired during the write, its timer will not run
/// again, so the record is released instead of staying Acquired forever (KAFKA-19476).
pub fn undone(rules: Rules, count: impl Into<u32>, limit: u32, expired: bool) -> Stage {
    if expired && rules.holds(Rule::ShareUndoExpired) { released(rules, count, limit) } else { Stage::Acquired }
}

/// Whether a lock's timer may free its record. A cancelled timer could otherwise free the record during its next
/// delivery (KAFKA-19476).
pub fn timer(rules: Rules, cancelled: bool) -> GuardResult {
    require(rules, Rule::ShareCancelledTimer, !cancelled)
}

/// The state of a record after a release or the expiry of its lock.
pub fn released(rules: Rules, count: impl Into<u32>, limit: u32) -> Stage {
    if count.into() >= limit && rules.holds(Rule::ShareDeliveryLimit) { Stage::Archived } else { Stage::Available }
}

/// The delivery count of a record when the share session of its holder ends. The count stays, because the record may be
/// what made the member crash (KAFKA-19972).
pub fn count_after_close(rules: Rules, count: u16) -> u16 {
    if rules.holds(Rule::ShareCloseKeepsCount) { count } else { count.saturating_sub(1) }
}

/// The state and the delivery count of a record when the share session of its holder ends.
pub fn closed(rules: Rules, count: u8, limit: u32) -> Entry {
    let count = count_after_close(rules, count.into()) as u8;
    Entry { stage: released(rules, count, limit), count }
}

/// Whether the start offset may pass a record. It waits for a pending write, which could still fail and undo the
/// acknowledgement (KAFKA-19436).
pub fn passes(rules: Rules, stage: Stage, pending: Pending) -> bool {
    stage.is_final() && (pending == Pending::No || !rules.holds(Rule::ShareStartWaits))
}

/// The offset from which a leader looks for its new start offset after a record has changed. A locked record can be
/// below the start offset after a deletion, and must not pull the start offset back (KAFKA-19859).
pub fn advance_from<Offset: Ord>(rules: Rules, start: Offset, changed: Offset) -> Offset {
    if rules.holds(Rule::ShareStartAdvances) { start } else { start.min(changed) }
}

/// Whether a leader moves its start offset after it has archived a record without a write. Otherwise aborted records
/// can fill the window, and the partition stops. Kafka 4.4.0 lacks this rule.
pub fn advances_unwritten(rules: Rules) -> bool {
    rules.holds(Rule::ShareArchiveAdvances)
}

/// The start offset of a leader that has found its next fetch offset deleted.
pub fn after_deletion<Offset: Ord>(rules: Rules, start: Offset, log_start: Offset) -> Offset {
    if rules.holds(Rule::ShareFollowsLogStart) { start.max(log_start) } else { start }
}

/// Whether a leader stores the start offset that it has chosen by `share.auto.offset.reset`. Otherwise the next leader
/// chooses a later one, and skips records. Kafka 4.4.0 lacks this rule.
pub fn stores_first_start(rules: Rules) -> bool {
    rules.holds(Rule::ShareStartStored)
}

/// The first start offset of a partition that is added to a topic of the group. None leaves the choice to the leader.
pub fn added_start(rules: Rules) -> Option<u8> {
    rules.holds(Rule::ShareAddedFromStart).then_some(0)
}

/// Whether the share coordinator accepts a read or a write with the leader epoch `sent`. A new leader reads the state
/// only once, so it would miss a former leader's later write.
pub fn leader_epoch<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> GuardResult {
    require(rules, Rule::ShareLeaderEpoch, sent >= stored)
}

/// The stored leader epoch after a read. A read fences the former leader too, because the new leader may not write for
/// a long time (KAFKA-17796).
pub fn epoch_after_read<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> Epoch {
    if rules.holds(Rule::ShareReadStoresEpoch) { stored.max(sent) } else { stored }
}

/// Whether the share coordinator must commit a record before it responds to a read. A deposed coordinator cannot, so
/// no leader loads its outdated state. Kafka 4.4.0 appends only for a new leader epoch.
pub fn read_appends(rules: Rules, is_new_epoch: bool) -> bool {
    is_new_epoch || rules.holds(Rule::ShareReadCurrent)
}

/// Whether the share coordinator accepts a write with the state epoch `sent`. A write from before a reset must not undo
/// the reset.
pub fn state_epoch<Epoch: Ord>(rules: Rules, stored: Epoch, sent: Epoch) -> GuardResult {
    require(rules, Rule::ShareStateEpoch, sent >= stored)
}

/// The stored start offset after a write. Writes arrive in any order, so an older write must not lower it.
pub fn stored_start<Offset: Ord + Copy>(rules: Rules, stored: Option<Offset>, sent: Offset) -> Offset {
    stored.filter(|_| rules.holds(Rule::ShareStoredStart)).map_or(sent, |stored| stored.max(sent))
}

/// Orders two states of a record: the share coordinator keeps the one with the higher rank.
///
/// Writes arrive in any order. A final state always wins, then the later delivery, then the later state within one
/// delivery. Kafka 4.4.0 does not put final states first.
pub fn rank(rules: Rules, stage: Stage, count: u16) -> impl Ord {
    (stage.is_final() && rules.holds(Rule::ShareFinalStays), count, stage)
}

/// The stored state of a record after a write.
pub fn merged(rules: Rules, stored: Entry, sent: Entry) -> Entry {
    std::cmp::max_by_key(stored, sent, |entry| rank(rules, entry.stage, entry.count.into()))
}

/// Whether the start offset may be reset. No leader is told of a reset, so the group must have no members.
pub fn reset(rules: Rules, has_members: bool) -> GuardResult {
    require(rules, Rule::ShareResetEmpty, !has_members)
}

/// The state epoch after a reset.
pub fn epoch_after_reset<Epoch: Add<Output = Epoch> + From<bool>>(rules: Rules, epoch: Epoch) -> Epoch {
    epoch + Epoch::from(rules.holds(Rule::ShareResetNewEpoch))
}

/// Whether a leader drops its state when a share session opens, because a reset has happened since it loaded that
/// state. Kafka 4.4.0 lacks this rule.
pub fn reloads<Epoch: Ord>(rules: Rules, loaded_epoch: Epoch, stored_epoch: Epoch) -> bool {
    loaded_epoch < stored_epoch && rules.holds(Rule::ShareSessionReloads)
}

/// Whether InitializeShareGroupState may replace the stored state. A late copy in the same state epoch would erase what
/// was stored since. Kafka 4.4.0 lacks this rule.
pub fn initialize(rules: Rules, is_new_epoch: bool) -> GuardResult {
    require(rules, Rule::ShareInitializeOnce, is_new_epoch)
}

/// Whether a coordinator may send a leader the state that it has read.
pub fn may_send_state(rules: Rules, had_successor: bool) -> GuardResult {
    may_respond(rules, Rule::ShareReadCurrent, had_successor)
}

/// Whether a leader may use its state for a session that began after a reset.
pub fn may_keep_state(rules: Rules, has_read_again: bool) -> GuardResult {
    require(rules, Rule::ShareSessionReloads, has_read_again)
}
