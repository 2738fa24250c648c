//! The guards of transactions, as functions of plain values. The model's steps and the oracle both use them.
//!
//! A coordinator has exactly one correct [`Reply`] to each request, so its guards return that reply. Most other guards
//! return a [`GuardResult`].

use bellwether_trace::{Rule, TxnError, TxnPhase};

use super::state::{Guard, Phase, RecordStatus};
use crate::coordinator_log::may_respond;
pub use crate::rules::GuardResult;
use crate::rules::{Rules, require};

/// What a coordinator stores about a transactional id, without the partitions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stored {
    /// The state of the transaction.
    pub phase: Phase,
    /// The producer epoch.
    pub epoch: i32,
}

impl From<TxnPhase> for Phase {
    fn from(phase: TxnPhase) -> Phase {
        match phase {
            TxnPhase::Empty => Phase::Empty,
            TxnPhase::Ongoing => Phase::Ongoing,
            TxnPhase::PrepareCommit => Phase::PrepareCommit,
            TxnPhase::PrepareAbort => Phase::PrepareAbort,
            TxnPhase::CompleteCommit => Phase::CompleteCommit,
            TxnPhase::CompleteAbort => Phase::CompleteAbort,
        }
    }
}

impl From<Phase> for TxnPhase {
    fn from(phase: Phase) -> TxnPhase {
        match phase {
            Phase::Empty => TxnPhase::Empty,
            Phase::Ongoing => TxnPhase::Ongoing,
            Phase::PrepareCommit => TxnPhase::PrepareCommit,
            Phase::PrepareAbort => TxnPhase::PrepareAbort,
            Phase::CompleteCommit => TxnPhase::CompleteCommit,
            Phase::CompleteAbort => TxnPhase::CompleteAbort,
        }
    }
}

/// What a coordinator does with a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reply {
    /// The coordinator stores this state, and reports success.
    Stores(Stored),
    /// The coordinator stores this decision, and responds with CONCURRENT_TRANSACTIONS.
    StoresAndWaits(Stored),
    /// The coordinator reports success without a change, because the request is already fulfilled.
    Repeats,
    /// CONCURRENT_TRANSACTIONS.
    Waits,
    /// The producer epoch is not the current one.
    Fenced,
    /// The request does not fit the state of the transaction.
    Invalid,
}

impl Reply {
    /// Whether the reply is final although nothing is stored. No commit shows that its coordinator still leads, so
    /// [`crate::coordinator_log::may_respond`] applies.
    pub fn is_from_memory(self) -> bool {
        matches!(self, Reply::Repeats | Reply::Fenced | Reply::Invalid)
    }
}

/// Finds the rule that a wrong reply breaks: the rule without which the reply would be correct. If several rules
/// qualify, this returns the last one in the registry, which is the more specific.
pub fn broken_rule(rules: Rules, is_right: impl Fn(Rules) -> bool) -> Option<Rule> {
    Rule::ALL.iter().rev().copied().find(|rule| rule.model() == super::NAME && is_right(rules.without(*rule)))
}

/// The outcome that markers carry in this phase: true for COMMIT. None if no markers are due.
pub fn decision(phase: Phase) -> Option<bool> {
    phase.is_prepared().then_some(phase == Phase::PrepareCommit)
}

fn decide(txn: Stored, commit: bool, raise: bool) -> Stored {
    let phase = if commit { Phase::PrepareCommit } else { Phase::PrepareAbort };
    Stored { phase, epoch: txn.epoch + i32::from(raise) }
}

/// Whether each transaction has its own epoch. `older` is the protocol before KIP-890.
pub fn raises(rules: Rules, older: bool) -> bool {
    !older && rules.holds(Rule::TxnNewEpoch)
}

/// InitProducerId. The new process gets an epoch only when the previous transaction is complete, so that it finds the
/// input offset as the earlier process left it.
pub fn init(rules: Rules, txn: Stored) -> Reply {
    match txn.phase {
        phase if phase.is_prepared() && rules.holds(Rule::TxnInitWaits) => Reply::Waits,
        Phase::Ongoing if rules.holds(Rule::TxnInitAborts) => {
            // The ABORT markers carry a new epoch. Otherwise the earlier process could go on in its epoch, and commit
            // the rest of a transaction whose beginning was aborted (KAFKA-5231).
            Reply::StoresAndWaits(decide(txn, false, rules.holds(Rule::TxnFenceEpoch)))
        }
        _ => {
            Reply::Stores(Stored { phase: Phase::Empty, epoch: txn.epoch + i32::from(rules.holds(Rule::TxnInitEpoch)) })
        }
    }
}

/// AddPartitionsToTxn in this epoch. `included` says that the transaction already has all requested partitions.
pub fn add(rules: Rules, txn: Stored, epoch: i32, included: bool) -> Reply {
    match txn.phase {
        _ if epoch != txn.epoch && rules.holds(Rule::TxnAddEpoch) => Reply::Fenced,
        Phase::PrepareCommit | Phase::PrepareAbort if rules.holds(Rule::TxnAddWaits) => Reply::Waits,
        // Only a mutant gets here. The partitions join a transaction whose markers are already on their way, so these
        // partitions never get a marker.
        Phase::PrepareCommit | Phase::PrepareAbort => Reply::Stores(txn),
        Phase::Ongoing if included => Reply::Repeats,
        _ => Reply::Stores(Stored { phase: Phase::Ongoing, ..txn }),
    }
}

/// Before KIP-890: a leader asks whether its partitions are in the open transaction. [`Reply::Repeats`] means yes.
pub fn verify(txn: Stored, epoch: i32, included: bool) -> Reply {
    match txn.phase {
        _ if epoch != txn.epoch => Reply::Fenced,
        Phase::PrepareCommit | Phase::PrepareAbort => Reply::Waits,
        Phase::Ongoing if included => Reply::Repeats,
        _ => Reply::Invalid,
    }
}

/// Whether an EndTxn asks for the outcome that was decided.
fn agrees(phase: Phase, commit: bool) -> bool {
    commit == matches!(phase, Phase::PrepareCommit | Phase::CompleteCommit)
}

/// Whether an EndTxn may succeed in this phase. A decided outcome must not change, because some partitions may already
/// have its marker.
pub fn keeps_outcome(rules: Rules, phase: Phase, commit: bool) -> GuardResult {
    require(rules, Rule::TxnOneOutcome, matches!(phase, Phase::Empty | Phase::Ongoing) || agrees(phase, commit))
}

/// EndTxn in this epoch.
///
/// With KIP-890, the end of each transaction raises the epoch. So a late EndTxn cannot end the producer's next
/// transaction (KAFKA-17754), and a retry is recognised by having the previous epoch.
pub fn end(rules: Rules, txn: Stored, epoch: i32, commit: bool, older: bool) -> Reply {
    let raises = raises(rules, older);
    let repeated = raises && txn.epoch == epoch + 1 && rules.holds(Rule::TxnEndRetry);
    let current = txn.epoch == epoch;
    let valid = match txn.phase {
        Phase::Ongoing | Phase::Empty => current,
        _ if !raises => current,
        Phase::PrepareCommit | Phase::PrepareAbort => repeated,
        Phase::CompleteCommit | Phase::CompleteAbort => repeated || current,
    };
    let same = agrees(txn.phase, commit);
    match txn.phase {
        _ if !valid && rules.holds(Rule::TxnEndEpoch) => Reply::Fenced,
        Phase::Ongoing => Reply::Stores(decide(txn, commit, raises)),
        Phase::PrepareCommit | Phase::PrepareAbort if same => Reply::Waits,
        Phase::PrepareCommit | Phase::PrepareAbort if keeps_outcome(rules, txn.phase, commit).is_ok() => {
            Reply::StoresAndWaits(decide(txn, commit, false))
        }
        Phase::CompleteCommit | Phase::CompleteAbort if same && (repeated || !raises) => Reply::Repeats,
        // With KIP-890 a producer may abort although no partition was added.
        Phase::Empty | Phase::CompleteCommit | Phase::CompleteAbort if raises && !commit && !repeated => {
            Reply::Stores(decide(txn, false, true))
        }
        _ => Reply::Invalid,
    }
}

/// What a coordinator stores when a transaction times out. None unless a transaction is open. The epoch rises, because
/// the producer may be alive, and must not commit the rest of the transaction (KAFKA-6119).
pub fn time_out(rules: Rules, txn: Stored) -> Option<Stored> {
    (txn.phase == Phase::Ongoing).then(|| decide(txn, false, rules.holds(Rule::TxnTimeoutEpoch)))
}

/// Whether a coordinator may act on its log up to `end`.
pub fn may_act(rules: Rules, end: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::TxnDecisionCommitted, end <= high_watermark)
}

/// Whether a new coordinator may act on the log that it has loaded up to `end`. The next election can still remove the
/// records above the high watermark.
pub fn may_act_on_loaded(rules: Rules, end: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::TxnLoadCommitted, end <= high_watermark)
}

/// Whether a coordinator may send a marker, given the [`decision`] in its committed log.
pub fn may_send_marker(rules: Rules, committed: Option<bool>, commit: bool) -> GuardResult {
    require(rules, Rule::TxnDecisionCommitted, committed == Some(commit))
}

/// Whether the coordinator may write that the transaction is complete. `again` says that the write belongs to a
/// decision that was already completed. Such a write would end the next transaction (KAFKA-10080).
pub fn may_complete(rules: Rules, phase: Phase, again: bool) -> GuardResult {
    require(rules, Rule::TxnCompleteOnce, phase.is_prepared() && !again)
}

/// Whether a transaction may be complete while `unmarked` of its partitions have no marker yet.
pub fn is_marked(rules: Rules, unmarked: usize) -> GuardResult {
    require(rules, Rule::TxnCompleteMarked, unmarked == 0)
}

/// The phase after the markers.
pub fn completed(commit: bool) -> Phase {
    if commit { Phase::CompleteCommit } else { Phase::CompleteAbort }
}

/// Whether a new coordinator may serve requests. `loaded` is the state in its memory, and `logged` is the state in its
/// log.
pub fn may_serve<T: PartialEq>(rules: Rules, loaded: T, logged: T) -> GuardResult {
    require(rules, Rule::TxnLoadFirst, loaded == logged)
}

/// Whether a new coordinator correctly takes over a transaction in this phase. `resumes` says that it writes the
/// markers again. It must do so for a decided transaction, because the log does not say which partitions have their
/// marker.
pub fn may_take_over(rules: Rules, phase: Phase, resumes: bool) -> GuardResult {
    require(rules, Rule::TxnResumeMarkers, resumes == phase.is_prepared())
}

/// What a partition knows about a producer id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Known {
    /// The epoch of the last batch or marker.
    pub epoch: i32,
    /// The coordinator's epoch in the last marker.
    pub coordinator: i32,
    /// Whether a transaction is open.
    pub open: bool,
}

/// Whether a partition may take a record of this epoch.
pub fn may_write(rules: Rules, known: Known, epoch: i32) -> GuardResult {
    require(rules, Rule::TxnRecordEpoch, epoch >= known.epoch)
}

/// Whether a record of this epoch joins the transaction that is open in a partition. With KIP-890, a producer may begin
/// its next transaction before the last one's marker has arrived, so the epochs must be equal (KAFKA-18575).
pub fn is_ongoing(rules: Rules, known: Known, epoch: i32) -> bool {
    known.open && (known.epoch == epoch || !rules.holds(Rule::TxnOpenSameEpoch))
}

/// Whether a leader may append a record of this epoch without asking the coordinator. A record that arrives after its
/// transaction's marker would otherwise open a hanging transaction (KIP-890).
pub fn may_skip_question(rules: Rules, known: Known, epoch: i32) -> GuardResult {
    let verdict = require(rules, Rule::TxnVerifyFirst, is_ongoing(rules, known, epoch));
    verdict.map_err(|rule| if known.open { Rule::TxnOpenSameEpoch } else { rule })
}

/// Whether a record may open a transaction with this verification guard. The transaction may have ended between the
/// coordinator's response and the append (KAFKA-14884). `another` says that the leader is verifying another record for
/// the same partition.
pub fn may_open(rules: Rules, guard: Guard, another: bool) -> GuardResult {
    match require(rules, Rule::TxnVerifyGuard, guard == Guard::Valid) {
        Err(_) if guard == Guard::Spent && another => require(rules, Rule::TxnVerifyOnce, false),
        verdict => verdict,
    }
}

/// Whether a verification in the epoch `asked` stays valid after a marker. If the marker has `raised` the epoch
/// (KIP-890), a verification in the marker's own epoch belongs to the next transaction, so the marker does not end it.
pub fn outlives_marker(raised: bool, asked: i32, marker: i32) -> bool {
    raised && asked == marker
}

/// A marker, without its outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marker {
    /// The producer epoch.
    pub epoch: i32,
    /// The coordinator's epoch.
    pub coordinator: i32,
    /// Whether the marker follows KIP-890, so that its epoch is above the epoch of the transaction that it ends.
    pub raised: bool,
}

/// The error with which a partition rejects a marker, and the rule behind the error. None if the partition accepts the
/// marker.
pub fn objection(rules: Rules, known: Known, marker: Marker) -> Option<(TxnError, Rule)> {
    // With KIP-890 a marker has the epoch of the next transaction. If a transaction is open in that epoch, the marker
    // is a late copy, and must not end it (KAFKA-19446).
    let level = marker.raised && marker.epoch == known.epoch;
    let epoch = require(rules, Rule::TxnMarkerEpoch, marker.epoch >= known.epoch).and(require(
        rules,
        Rule::TxnMarkerNewer,
        !(level && known.open),
    ));
    let coordinator = require(rules, Rule::TxnMarkerCoordinator, marker.coordinator >= known.coordinator);
    match (epoch, coordinator) {
        (Err(rule), _) => Some((TxnError::InvalidProducerEpoch, rule)),
        _ if level && !known.open && may_refuse_marker(rules, known, marker).is_ok() => {
            Some((TxnError::InvalidProducerEpoch, Rule::TxnMarkerAgain))
        }
        (_, Err(rule)) => Some((TxnError::TransactionCoordinatorFenced, rule)),
        _ => None,
    }
}

/// Whether a partition may reject a marker because of its epoch. It must accept a repeated marker while no transaction
/// is open, or the coordinator could never complete the transaction (KAFKA-19999).
pub fn may_refuse_marker(rules: Rules, known: Known, marker: Marker) -> GuardResult {
    require(rules, Rule::TxnMarkerAgain, known.open || known.epoch != marker.epoch)
}

/// Whether a partition may have this epoch after a marker.
pub fn may_have_epoch(rules: Rules, epoch: i32, marker: Marker) -> GuardResult {
    require(rules, Rule::TxnMarkerRaises, epoch == marker.epoch)
}

/// Whether a partition may forget a producer whose last marker came at the time `marked`. `since` is a time up to which
/// all sent messages have arrived, or None if no such time is known. A partition that has forgotten the producer's
/// epoch cannot recognise a late message (KAFKA-9144).
pub fn may_forget(rules: Rules, marked: i64, since: Option<i64>) -> GuardResult {
    require(rules, Rule::TxnExpireSilent, since.is_some_and(|since| marked <= since))
}

/// Whether an offset that was written in a transaction may count as the group's.
pub fn may_count_offset(rules: Rules, status: RecordStatus) -> GuardResult {
    require(rules, Rule::TxnOffsetsCommitted, status == RecordStatus::Committed)
}

/// Whether a fetch with `read_committed` may return records up to `end`. `found_open` says whether a transaction was
/// open when the fetch began. If no transaction was open then, a read past `last_stable` breaks txn.read-one-bound: the
/// fetch exceeded the limit that it determined at its start (KAFKA-9807).
pub fn may_read(rules: Rules, end: i64, last_stable: i64, found_open: bool) -> GuardResult {
    match require(rules, Rule::TxnReadStable, end <= last_stable) {
        Err(_) if !found_open => require(rules, Rule::TxnReadOneBound, false),
        verdict => verdict,
    }
}

/// Whether a fetch may return records with this status. `listed` says that the response lists their transaction as
/// aborted. A transaction that aborts while the fetch waits must be in that list too (KAFKA-5376).
pub fn may_list(rules: Rules, status: RecordStatus, listed: bool) -> GuardResult {
    require(rules, Rule::TxnReadAbortedList, listed == (status == RecordStatus::Aborted))
}

/// Whether a coordinator may send a producer a final response that stores nothing.
pub fn may_respond_to_producer(rules: Rules, had_successor: bool) -> GuardResult {
    may_respond(rules, Rule::TxnReplyCurrent, had_successor)
}

/// Whether a coordinator may respond from memory to a partition's leader.
pub fn may_respond_to_leader(rules: Rules, had_successor: bool) -> GuardResult {
    may_respond(rules, Rule::TxnVerifyCurrent, had_successor)
}
