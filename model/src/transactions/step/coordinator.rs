//! The coordinator: it stores the state of the transactional id, decides, and writes markers.

use super::super::guards::{self, Reply, Stored};
use super::super::state::{Late, Letter, Set, State, Txn};
use super::{Answer, Config, Fact, partition};

fn stored(state: &State) -> Stored {
    Stored { phase: state.txn.phase, epoch: state.txn.epoch.into() }
}

/// Stores a new state. An answer leaves only when it is replicated, so this is one step.
fn store(state: &mut State, next: Stored, partitions: Set, config: &Config) {
    state.txn = Txn { phase: next.phase, epoch: next.epoch as u8, partitions };
    // The new record ends one offset above the high watermark.
    let early = next.phase.is_prepared() && guards::may_act(config.rules, 1, 0).is_ok();
    if !early {
        state.logged = state.txn;
    }
}

/// Stores a state in which no partition is added: a decision, whose markers are then due, or one without partitions.
fn conclude(state: &mut State, next: Stored, config: &Config) {
    state.unmarked = if next.phase.is_prepared() { state.txn.partitions } else { Set::default() };
    store(state, next, state.unmarked, config);
}

/// What the sender hears, if success leaves it with this epoch.
fn answer(reply: Reply, epoch: u8) -> Answer {
    match reply {
        Reply::Stores(_) | Reply::Repeats => Answer::Done(epoch),
        Reply::StoresAndWaits(_) | Reply::Waits => Answer::Again,
        Reply::Fenced => Answer::Fenced,
        Reply::Invalid => Answer::Invalid,
    }
}

/// Carries out the reply to InitProducerId or EndTxn.
fn carry_out(state: &mut State, reply: Reply, config: &Config) -> Answer {
    if let Reply::Stores(next) | Reply::StoresAndWaits(next) = reply {
        conclude(state, next, config);
    }
    answer(reply, state.txn.epoch)
}

/// InitProducerId.
pub(super) fn init(state: &mut State, config: &Config, see: &mut impl FnMut(Fact)) -> Answer {
    let reply = match guards::init(config.rules, stored(state)) {
        // The first process gets the epoch 1, whatever the rules.
        Reply::Stores(next) => Reply::Stores(Stored { epoch: next.epoch.max(1), ..next }),
        reply => reply,
    };
    see(Fact::Init { reply });
    carry_out(state, reply, config)
}

/// AddPartitionsToTxn, from a producer or, with KIP-890, from the partition's leader.
pub(super) fn add(state: &mut State, epoch: u8, partition: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Answer {
    let reply = guards::add(config.rules, stored(state), epoch.into(), state.txn.partitions.contains(partition));
    see(Fact::Add { epoch, partition, reply });
    if let Reply::Stores(next) = reply {
        store(state, next, state.txn.partitions.with(partition), config);
    }
    answer(reply, epoch)
}

/// Older protocol: a partition's leader asks whether the partition is in the open transaction.
pub(super) fn verify(state: &State, epoch: u8, partition: u8, see: &mut impl FnMut(Fact)) -> Answer {
    let reply = guards::verify(stored(state), epoch.into(), state.txn.partitions.contains(partition));
    see(Fact::Verify { epoch, partition, reply });
    answer(reply, epoch)
}

/// EndTxn.
pub(super) fn end(state: &mut State, epoch: u8, commit: bool, config: &Config, see: &mut impl FnMut(Fact)) -> Answer {
    let reply = guards::end(config.rules, stored(state), epoch.into(), commit, config.older);
    see(Fact::End { epoch, commit, reply });
    carry_out(state, reply, config)
}

/// Writes the decision to a partition.
pub(super) fn mark(state: &mut State, partition: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let letter = marker(state, partition, config)?;
    // After an error, the coordinator gives this transaction up.
    partition::mark(state, &letter, config, see).then_some(())?;
    state.unmarked = state.unmarked.without(partition);
    Some(())
}

/// The marker that a partition needs.
pub(super) fn marker(state: &State, partition: u8, config: &Config) -> Option<Letter> {
    let commit = guards::decision(state.txn.phase).filter(|_| state.unmarked.contains(partition))?;
    guards::may_send_marker(config.rules, guards::decision(state.logged.phase), commit).ok()?;
    let (epoch, coordinator) = (state.txn.epoch, state.coordinator);
    Some(Letter { kind: Late::Marker, epoch, partition, commit, coordinator, ..Letter::default() })
}

/// All partitions have their marker.
pub(super) fn complete(state: &mut State, config: &Config) -> Option<()> {
    let commit = guards::decision(state.txn.phase)?;
    guards::is_marked(config.rules, state.unmarked.len() as usize).ok()?;
    write_completion(state, commit, false, config);
    Some(())
}

/// Writes the completion of a transaction, unless it is that of an earlier one, which comes `again`.
pub(super) fn write_completion(state: &mut State, commit: bool, again: bool, config: &Config) {
    if guards::may_complete(config.rules, state.txn.phase, again).is_ok() {
        conclude(state, Stored { phase: guards::completed(commit), ..stored(state) }, config);
    }
}

/// Aborts a transaction that has been open for too long.
pub(super) fn time_out(state: &mut State, config: &Config) -> Option<()> {
    let next = guards::time_out(config.rules, stored(state))?;
    let abandoned = state.producers.iter().all(|producer| !producer.is_busy());
    conclude(state, next, config);
    state.used.timeouts += u8::from(!abandoned);
    Some(())
}

/// The next coordinator has what was replicated. Which partitions have their marker is not in the log.
pub(super) fn fail_over(state: &mut State, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    state.coordinator += 1;
    state.used.failovers += 1;
    let loaded = guards::may_serve(config.rules, None, Some(state.logged)).is_err();
    see(Fact::Serve { loaded });
    if !loaded {
        state.logged = Txn::default();
    }
    state.txn = state.logged;
    let resumes = guards::may_take_over(config.rules, state.txn.phase, false).is_err();
    state.unmarked = if resumes { state.txn.partitions } else { Set::default() };
    state.late.iter_mut().filter(|letter| letter.kind == Late::Complete).for_each(|letter| *letter = Letter::default());
    Some(())
}
