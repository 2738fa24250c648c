//! The guards of transactions, as functions of plain values. The model's steps and the oracle both use them.
//!
//! A coordinator has one right [`Reply`] to each request, so its guards return that. The others return a [`Verdict`].

use bellwether_trace::{Rule, TxnError, TxnPhase};

use super::state::{Fate, Guard, Phase};
pub use crate::rules::Verdict;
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
    /// It stores this, and reports success.
    Stores(Stored),
    /// It stores this decision, and answers CONCURRENT_TRANSACTIONS.
    StoresAndWaits(Stored),
    /// It reports success, because what is asked is so already.
    Repeats,
    /// CONCURRENT_TRANSACTIONS.
    Waits,
    /// The producer epoch is not the current one.
    Fenced,
    /// The request does not fit the state of the transaction.
    Invalid,
}

/// The rule that a wrong reply breaks: the one without which it is right. Of several, the later one is more specific.
pub fn broken_rule(rules: Rules, is_right: impl Fn(Rules) -> bool) -> Option<Rule> {
    Rule::ALL.iter().rev().copied().find(|rule| rule.model() == super::NAME && is_right(rules.without(*rule)))
}

/// The outcome that markers carry in this phase: whether the transaction commits.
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

/// InitProducerId.
pub fn init(rules: Rules, txn: Stored) -> Reply {
    match txn.phase {
        phase if phase.is_prepared() && rules.holds(Rule::TxnInitWaits) => Reply::Waits,
        Phase::Ongoing if rules.holds(Rule::TxnInitAborts) => {
            Reply::StoresAndWaits(decide(txn, false, rules.holds(Rule::TxnFenceEpoch)))
        }
        _ => {
            Reply::Stores(Stored { phase: Phase::Empty, epoch: txn.epoch + i32::from(rules.holds(Rule::TxnInitEpoch)) })
        }
    }
}

/// AddPartitionsToTxn in this epoch. `included`: the transaction has all the partitions already.
pub fn add(rules: Rules, txn: Stored, epoch: i32, included: bool) -> Reply {
    match txn.phase {
        _ if epoch != txn.epoch && rules.holds(Rule::TxnAddEpoch) => Reply::Fenced,
        Phase::PrepareCommit | Phase::PrepareAbort if rules.holds(Rule::TxnAddWaits) => Reply::Waits,
        // They join a transaction whose markers are on their way.
        Phase::PrepareCommit | Phase::PrepareAbort => Reply::Stores(txn),
        Phase::Ongoing if included => Reply::Repeats,
        _ => Reply::Stores(Stored { phase: Phase::Ongoing, ..txn }),
    }
}

/// Older protocol: a leader asks whether its partitions are in the open transaction. [`Reply::Repeats`] confirms it.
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

/// Whether an EndTxn may succeed in a phase that has an outcome.
pub fn keeps_outcome(rules: Rules, phase: Phase, commit: bool) -> Verdict {
    require(rules, Rule::TxnOneOutcome, matches!(phase, Phase::Empty | Phase::Ongoing) || agrees(phase, commit))
}

/// EndTxn in this epoch. With KIP-890 every end raises the epoch, so that a repeated request has the previous one.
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

/// What a coordinator stores when a transaction has taken too long. None unless one is open.
pub fn time_out(rules: Rules, txn: Stored) -> Option<Stored> {
    (txn.phase == Phase::Ongoing).then(|| decide(txn, false, rules.holds(Rule::TxnTimeoutEpoch)))
}

/// Whether a coordinator may act on its log up to `end`.
pub fn may_act(rules: Rules, end: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::TxnDecisionCommitted, end <= high_watermark)
}

/// Whether a coordinator may send a marker, given the [`decision`] in its committed log.
pub fn may_send_marker(rules: Rules, committed: Option<bool>, commit: bool) -> Verdict {
    require(rules, Rule::TxnDecisionCommitted, committed == Some(commit))
}

/// Whether a completion may be written in this phase. `again`: it was prompted by a decision that has one already.
pub fn may_complete(rules: Rules, phase: Phase, again: bool) -> Verdict {
    require(rules, Rule::TxnCompleteOnce, phase.is_prepared() && !again)
}

/// Whether a transaction may be complete while so many of its partitions lack their marker.
pub fn is_marked(rules: Rules, unmarked: usize) -> Verdict {
    require(rules, Rule::TxnCompleteMarked, unmarked == 0)
}

/// The phase after the markers.
pub fn completed(commit: bool) -> Phase {
    if commit { Phase::CompleteCommit } else { Phase::CompleteAbort }
}

/// Whether a new coordinator may answer when it has `loaded` this, and its log has `logged`.
pub fn may_serve<T: PartialEq>(rules: Rules, loaded: T, logged: T) -> Verdict {
    require(rules, Rule::TxnLoadFirst, loaded == logged)
}

/// Whether a new coordinator may go on with a transaction that it has found in this phase. `resumes`: it writes markers.
pub fn may_take_over(rules: Rules, phase: Phase, resumes: bool) -> Verdict {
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
pub fn may_write(rules: Rules, known: Known, epoch: i32) -> Verdict {
    require(rules, Rule::TxnRecordEpoch, epoch >= known.epoch)
}

/// Whether a record of this epoch joins the transaction that is open in a partition.
pub fn is_ongoing(rules: Rules, known: Known, epoch: i32) -> bool {
    known.open && (known.epoch == epoch || !rules.holds(Rule::TxnOpenSameEpoch))
}

/// Whether a leader may take a record of this epoch without a question to the coordinator.
pub fn may_skip_question(rules: Rules, known: Known, epoch: i32) -> Verdict {
    let verdict = require(rules, Rule::TxnVerifyFirst, is_ongoing(rules, known, epoch));
    verdict.map_err(|rule| if known.open { Rule::TxnOpenSameEpoch } else { rule })
}

/// Whether a record may open a transaction with this permission. `another`: the leader is asking for another record.
pub fn may_open(rules: Rules, guard: Guard, another: bool) -> Verdict {
    match require(rules, Rule::TxnVerifyGuard, guard == Guard::Valid) {
        Err(_) if guard == Guard::Spent && another => require(rules, Rule::TxnVerifyOnce, false),
        verdict => verdict,
    }
}

/// Whether a leader's question in the epoch `asked` stays open after a marker. With KIP-890 (`raises`), a question in
/// the marker's own epoch belongs to the next transaction.
pub fn outlives_marker(raises: bool, asked: i32, marker: i32) -> bool {
    raises && asked == marker
}

/// A marker, without its outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marker {
    /// The producer epoch.
    pub epoch: i32,
    /// The coordinator's epoch.
    pub coordinator: i32,
    /// It is of KIP-890's protocol: its epoch is above that of the transaction that it ends.
    pub raised: bool,
}

/// The error with which a partition refuses a marker, and the rule that decides it. None if it takes the marker.
pub fn objection(rules: Rules, known: Known, marker: Marker) -> Option<(TxnError, Rule)> {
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

/// Whether the epoch of a marker leaves a partition free to refuse it.
pub fn may_refuse_marker(rules: Rules, known: Known, marker: Marker) -> Verdict {
    require(rules, Rule::TxnMarkerAgain, known.open || known.epoch != marker.epoch)
}

/// Whether a partition may have this epoch after a marker.
pub fn may_have_epoch(rules: Rules, epoch: i32, marker: Marker) -> Verdict {
    require(rules, Rule::TxnMarkerRaises, epoch == marker.epoch)
}

/// Whether a partition may forget a producer whose last marker came at the time `marked`. No message from the time
/// `since` or before is still on its way; None if there is no such time.
pub fn may_forget(rules: Rules, marked: i64, since: Option<i64>) -> Verdict {
    require(rules, Rule::TxnExpireSilent, since.is_some_and(|since| marked <= since))
}

/// Whether an offset that was written in a transaction may count as the group's.
pub fn may_count_offset(rules: Rules, fate: Fate) -> Verdict {
    require(rules, Rule::TxnOffsetsCommitted, fate == Fate::Committed)
}

/// Whether a fetch with `read_committed` may return records up to `end`. `found_open`: its first look has found an open
/// transaction.
pub fn may_read(rules: Rules, end: i64, last_stable: i64, found_open: bool) -> Verdict {
    match require(rules, Rule::TxnReadStable, end <= last_stable) {
        Err(_) if !found_open => require(rules, Rule::TxnReadOneBound, false),
        verdict => verdict,
    }
}

/// Whether a fetch may return records with this fate. `listed`: the response lists their transaction as aborted.
pub fn may_list(rules: Rules, fate: Fate, listed: bool) -> Verdict {
    require(rules, Rule::TxnReadAbortedList, listed == (fate == Fate::Aborted))
}
