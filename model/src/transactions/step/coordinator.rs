//! The coordinator: it stores the state of the transactional id, decides, and writes markers.

use super::super::epochs::Entry;
use super::super::guards::{self, Reply};
use super::super::state::{Message, MessageKind, Producer, Set, Stage, State};
use super::{Config, Fact, Response, partition};
use crate::rules::Rules;

/// Stores a new state of the transaction. The coordinator acts on a state only after it is replicated, so appending and
/// replicating are one step.
fn store(state: &mut State, next: Entry, partitions: Set, config: &Config) {
    // A commit covers all earlier records, and every replica that could be elected has dropped what differs.
    while let Some(record) = state.log().commit() {
        state.logged = record;
    }
    state.lost = None;
    state.txn = config.epochs.txn(next, partitions);
    // The offsets 1 and 0 stand for a new record that the high watermark has not passed yet. Only the mutant without
    // txn.decision-committed may act on such a record.
    let early = next.phase.is_prepared() && guards::may_act(config.rules, 1, 0).is_ok();
    if !early {
        state.logged = state.txn;
    }
}

/// Stores a new state for any change except adding a partition. After a decision, all partitions of the transaction
/// need a marker. In the other states the transaction has no partitions.
fn conclude(state: &mut State, next: Entry, config: &Config) {
    state.unmarked = if next.phase.is_prepared() { state.txn.partitions } else { Set::default() };
    store(state, next, state.unmarked, config);
}

/// Converts the guards' reply into the response that the sender sees. On success, the sender continues with `epoch`.
fn response(reply: Reply, epoch: u8) -> Response {
    match reply {
        Reply::Stores(_) | Reply::Repeats => Response::Done(epoch),
        Reply::StoresAndWaits(_) | Reply::Waits => Response::Again,
        Reply::Fenced => Response::Fenced,
        Reply::Invalid => Response::Invalid,
    }
}

/// Carries out the reply to InitProducerId or EndTxn.
fn carry_out(state: &mut State, reply: Reply, next: Entry, config: &Config) -> Response {
    if let Reply::Stores(_) | Reply::StoresAndWaits(_) = reply {
        conclude(state, next, config);
    }
    response(reply, config.epochs.number(next.next_producer()))
}

/// The producers for which txn.no-false-fencing notes the causes of fencing.
fn watched<'a>(state: &'a mut State, config: &Config) -> impl Iterator<Item = &'a mut Producer> {
    let is_checked = config.epochs.bump_or_run_out();
    state.producers.iter_mut().filter(move |producer| is_checked && producer.epoch > 0)
}

/// InitProducerId. `epoch` is the one to bump, or 0 for a new process.
pub(super) fn init(state: &mut State, epoch: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Response {
    if state.is_loading() {
        return Response::Again;
    }
    // The first process gets the first epoch, whatever the rules.
    let rules = if state.txn.epoch == 0 { Rules::ALL } else { config.rules };
    let before = state.guards(&Config { rules, ..*config });
    let (reply, next) = before.init((epoch > 0).then(|| config.epochs.producer(epoch)));
    see(Fact::Init { epoch, reply });
    for producer in watched(state, config).filter(|_| next != before.entry) {
        producer.displaced |= producer.stage != Stage::Starting || producer.epoch != epoch;
        producer.aborted |= next.phase.is_prepared();
    }
    carry_out(state, reply, next, config)
}

/// AddPartitionsToTxn, from a producer or, with KIP-890, from the partition's leader.
pub(super) fn add(
    state: &mut State,
    epoch: u8,
    partition: u8,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Response {
    if state.is_loading() {
        return Response::Again;
    }
    let (reply, next) =
        state.guards(config).add(config.epochs.producer(epoch), state.txn.partitions.contains(partition));
    see(Fact::Add { epoch, partition, reply });
    if let Reply::Stores(_) = reply {
        store(state, next, state.txn.partitions.with(partition), config);
    }
    response(reply, epoch)
}

/// Older protocol: a partition's leader asks whether the partition is in the open transaction.
pub(super) fn verify(state: &State, epoch: u8, partition: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Response {
    if state.is_loading() {
        return Response::Again;
    }
    let reply = state.guards(config).verify(config.epochs.producer(epoch), state.txn.partitions.contains(partition));
    see(Fact::Verify { epoch, partition, reply });
    response(reply, epoch)
}

/// EndTxn.
pub(super) fn end(state: &mut State, epoch: u8, commit: bool, config: &Config, see: &mut impl FnMut(Fact)) -> Response {
    if state.is_loading() {
        return Response::Again;
    }
    let (reply, next) = state.guards(config).end(config.epochs.producer(epoch), commit);
    see(Fact::End { epoch, commit, reply });
    carry_out(state, reply, next, config)
}

/// Writes the decision to a partition.
pub(super) fn mark(state: &mut State, partition: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let message = marker(state, partition, config)?;
    // If the partition rejects the marker, the step is impossible, so the coordinator cannot complete the transaction.
    partition::mark(state, &message, config, see).then_some(())?;
    state.unmarked = state.unmarked.without(partition);
    Some(())
}

/// The marker that a partition needs.
pub(super) fn marker(state: &State, partition: u8, config: &Config) -> Option<Message> {
    let is_due = state.unmarked.contains(partition) && !state.is_loading();
    let commit = guards::decision(state.txn.phase).filter(|_| is_due)?;
    guards::may_send_marker(config.rules, guards::decision(state.last_record().phase), commit).ok()?;
    let (epoch, coordinator) = (state.txn.epoch, state.coordinator);
    Some(Message { kind: MessageKind::Marker, epoch, partition, commit, coordinator, ..Message::default() })
}

/// All partitions have their marker.
pub(super) fn complete(state: &mut State, config: &Config) -> Option<()> {
    let commit = guards::decision(state.txn.phase).filter(|_| !state.is_loading())?;
    guards::is_marked(config.rules, state.unmarked.len() as usize).ok()?;
    write_completion(state, commit, false, config);
    Some(())
}

/// Writes that the transaction is complete. With `again`, this is a delayed second write for an earlier transaction,
/// which txn.complete-once forbids.
pub(super) fn write_completion(state: &mut State, commit: bool, again: bool, config: &Config) {
    if guards::may_complete(config.rules, state.txn.phase, again).is_ok() {
        conclude(state, config.epochs.entry(state.txn).completed(commit), config);
    }
}

/// Aborts a transaction that has been open for too long.
pub(super) fn time_out(state: &mut State, config: &Config) -> Option<()> {
    let next = state.guards(config).time_out().filter(|_| !state.is_loading())?;
    watched(state, config).for_each(|producer| producer.aborted = true);
    let abandoned = state.producers.iter().all(|producer| !producer.is_busy());
    conclude(state, next, config);
    state.used.timeouts += u8::from(!abandoned);
    Some(())
}
