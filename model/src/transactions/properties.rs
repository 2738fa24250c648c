//! The registry's invariants, as predicates over a state.

use bellwether_trace::Invariant;

use super::action::Config;
use super::state::{
    Attempt, MessageKind, OFFSETS, OUTPUT, PARTITIONS, Phase, RecordStatus, ReportedOutcome, Stage, State,
};

/// The largest epoch that fits into a packed state.
pub const MOST_EPOCHS: u8 = 14;

/// Whether the protocol guarantees an `always` invariant, given the faults that have happened.
///
/// Before KIP-890, all transactions of a producer have the same epoch. So a late message of one transaction can end or
/// join the next one (KAFKA-17754). In both protocols, a late offset commit can replace a later one of the same
/// transaction.
#[inline(always)]
pub fn is_guaranteed(invariant: Invariant, state: &State, config: &Config) -> bool {
    match invariant {
        Invariant::TxnExactlyOnce => !may_have_wrong_offset(state, config),
        Invariant::TxnAllOrNothing | Invariant::TxnOutcomeKept => !config.older || !had_late_message(state),
        _ => true,
    }
}

#[inline(always)]
fn had_late_message(state: &State) -> bool {
    state.used.late > 0 || state.has_late_marker
}

/// Whether a late message may have made the committed offset disagree with the committed outputs.
#[inline(always)]
pub(super) fn may_have_wrong_offset(state: &State, config: &Config) -> bool {
    had_late_message(state) && (config.older || config.delays_first_commit(OFFSETS))
}

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
#[inline(always)]
pub fn holds(invariant: Invariant, state: &State, config: &Config) -> bool {
    match invariant {
        Invariant::TxnAllOrNothing => state.attempts.iter().all(|a| is_atomic(a) && !hangs_in_part(state, a, config)),
        Invariant::TxnOutcomeKept => state.attempts.iter().all(is_as_told),
        Invariant::TxnOpenIsKnown => {
            (0..PARTITIONS as u8).all(|p| state.open_ids(p).all(|id| is_known(state, p, id, config)))
        }
        Invariant::TxnZombieFenced => !state.zombie,
        Invariant::TxnExactlyOnce => is_exactly_once(state),
        Invariant::TxnNoDirtyRead => !state.dirty,
        Invariant::TxnNoFalseFencing => !state.falsely_fenced,
        // An epoch is stored in four bits. A bound that reaches a larger epoch was not explored completely, so this
        // invariant fails instead of giving a false pass.
        Invariant::TxnEpochForward => !state.regressed && state.txn.epoch <= MOST_EPOCHS,
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::TxnConvergence => true,
        Invariant::TxnZombieExists => {
            let behind = |p: &super::Producer| p.stage == Stage::Open && p.epoch < state.newest;
            state.producers.iter().any(behind)
        }
        Invariant::TxnLateTears => config.older && !state.attempts.iter().all(is_atomic),
        // Other models' invariants count as true. An invariant of this model that lacks a predicate is always false, so
        // the omission is noticed.
        _ => invariant.model() != super::NAME,
    }
}

/// Whether an attempt is atomic, and has the outcome that its producer was told.
pub(super) fn is_whole(attempt: &Attempt) -> bool {
    is_atomic(attempt) && is_as_told(attempt)
}

/// Whether a transaction is committed in all its partitions or in none.
fn is_atomic(attempt: &Attempt) -> bool {
    let has = |status| attempt.records.contains(&status);
    let lost = || attempt.acked.iter().any(|p| attempt.records[usize::from(p)] == RecordStatus::Missing);
    !has(RecordStatus::Committed) || !has(RecordStatus::Aborted) && !lost()
}

/// Whether a confirmed commit has taken effect in one partition, while another is not going to get its marker.
fn hangs_in_part(state: &State, attempt: &Attempt, config: &Config) -> bool {
    let hangs =
        |p: u8| attempt.records[usize::from(p)] == RecordStatus::Open && !is_known(state, p, attempt.id, config);
    attempt.told == ReportedOutcome::Committed
        && attempt.records.contains(&RecordStatus::Committed)
        && attempt.acked.iter().any(hangs)
}

/// Whether every record's status agrees with the outcome that the producer was told.
fn is_as_told(attempt: &Attempt) -> bool {
    match attempt.told {
        ReportedOutcome::Nothing => true,
        ReportedOutcome::Committed => !attempt.records.contains(&RecordStatus::Aborted),
        ReportedOutcome::Aborted => !attempt.records.contains(&RecordStatus::Committed),
    }
}

/// Whether the transaction that a producer id has open in a partition will end: the coordinator knows of it, or its
/// marker is on the way.
fn is_known(state: &State, partition: u8, id: u8, config: &Config) -> bool {
    let txn = &state.txn;
    let has_id = |epoch| config.epochs.id(epoch) == id;
    let marker = |message: &super::Message| {
        message.kind == MessageKind::Marker && message.partition == partition && has_id(message.epoch)
    };
    match txn.phase {
        Phase::Ongoing if txn.partitions.contains(partition) && has_id(txn.epoch) => true,
        Phase::PrepareCommit | Phase::PrepareAbort if state.unmarked.contains(partition) && has_id(txn.epoch) => true,
        _ => state.late.iter().any(marker),
    }
}

/// Whether each input below the committed offset has one committed output, or one that is being committed.
fn is_exactly_once(state: &State) -> bool {
    let pending = |input: u8| {
        let open = |a: &Attempt| a.used && a.input == input && a.records[usize::from(OUTPUT)] == RecordStatus::Open;
        state.attempts.iter().any(open)
    };
    (0u8..).zip(state.outputs).all(|(input, outputs)| {
        let due = input < state.offset;
        outputs == 1 || outputs == 0 && (!due || pending(input))
    })
}

/// Whether all inputs are processed, and nothing is open or on its way. If a late message has left a wrong offset, a
/// producer may not notice that until it starts again.
pub fn settled(state: &State, config: &Config) -> bool {
    let calm = |p: &super::Producer| matches!(p.stage, Stage::Out | Stage::Ready);
    let skips = may_have_wrong_offset(state, config);
    (u32::from(state.offset) == config.inputs || skips)
        && !state.txn.phase.is_prepared()
        && state.txn.phase != Phase::Ongoing
        && state.logged == state.txn
        && state.uncommitted().is_empty()
        && !state.is_open(OUTPUT)
        && !state.is_open(OFFSETS)
        && state.late.iter().all(|message| message.kind == MessageKind::Nothing)
        && !state.reader.waits
        && state.producers.iter().all(calm)
}
