//! A process with its producer. It reads an input, and writes an output and the input's offset in one transaction.

use super::super::action::Call;
use super::super::state::{
    Attempt, Message, MessageKind, OUTPUT, PARTITIONS, Phase, Producer, RecordStatus, ReportedOutcome, Set, Stage,
    State,
};
use super::{Config, Fact, Response, coordinator, partition};

fn of(state: &mut State, producer: u8) -> Option<&mut Producer> {
    state.producers.get_mut(usize::from(producer))
}

pub(super) fn start(state: &mut State, producer: u8) -> Option<()> {
    let others = state.running();
    let this = of(state, producer).filter(|p| p.stage == Stage::Out)?;
    this.stage = Stage::Starting;
    state.used.overlaps += u8::from(others > 0);
    Some(())
}

/// A process ends: it has crashed, or learned that another one has taken its place.
fn stop(state: &mut State, producer: u8) -> Option<()> {
    *of(state, producer)? = Producer::default();
    Some(())
}

/// A process stops because its id or epoch is refused. With KIP-890, a bump must recover from an abort.
fn fenced(state: &mut State, producer: u8, config: &Config) -> Option<()> {
    let this = *of(state, producer)?;
    let has_cause = this.displaced || this.aborted && (config.older || this.stage != Stage::Starting);
    state.falsely_fenced |= config.epochs.bump_or_run_out() && !has_cause;
    stop(state, producer)
}

pub(super) fn crash(state: &mut State, producer: u8) -> Option<()> {
    if of(state, producer)?.stage == Stage::Out {
        return None;
    }
    state.used.crashes += 1;
    stop(state, producer)
}

pub(super) fn init(state: &mut State, producer: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let message = next_message(state, Call::Init(producer), config)?;
    match coordinator::init(state, message.epoch, config, see) {
        Response::Done(epoch) => {
            state.newest = state.newest.max(epoch);
            *of(state, producer)? = Producer { stage: Stage::Ready, epoch, fresh: true, ..Producer::default() };
            Some(())
        }
        Response::Again => Some(()),
        Response::Fenced | Response::Invalid => fenced(state, producer, config),
    }
}

/// The Java client aborts before it bumps its epoch. A producer may also leave the abort to the coordinator.
pub(super) fn bump(state: &mut State, producer: u8) -> Option<()> {
    let this = of(state, producer).filter(|p| matches!(p.stage, Stage::Ready | Stage::Open))?;
    let Producer { epoch, displaced, aborted, .. } = *this;
    *this = Producer { stage: Stage::Starting, epoch, displaced, aborted, ..Producer::default() };
    state.used.bumps += 1;
    Some(())
}

pub(super) fn begin(state: &mut State, producer: u8, config: &Config) -> Option<()> {
    let offset = state.offset;
    let this = *of(state, producer).filter(|p| p.stage == Stage::Ready)?;
    let position = if this.fresh { offset } else { this.position };
    if u32::from(position) >= config.inputs {
        return None;
    }
    let place = state.attempts.iter().position(|attempt| !attempt.used)?;
    state.attempts[place] =
        Attempt { used: true, input: position, id: config.epochs.id(this.epoch), ..Attempt::default() };
    let attempt = place as u8;
    *of(state, producer)? =
        Producer { stage: Stage::Open, fresh: false, position, attempt, added: Set::default(), ..this };
    Some(())
}

pub(super) fn add(
    state: &mut State,
    producer: u8,
    partition: u8,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Option<()> {
    let message = next_message(state, Call::Add(producer, partition), config)?;
    match coordinator::add(state, message.epoch, partition, config, see) {
        Response::Done(_) => {
            let this = of(state, producer)?;
            this.added = this.added.with(partition);
            Some(())
        }
        Response::Again => None,
        Response::Fenced => fenced(state, producer, config),
        Response::Invalid => stop(state, producer),
    }
}

pub(super) fn produce(
    state: &mut State,
    producer: u8,
    partition: u8,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Option<()> {
    let message = next_message(state, Call::Produce(producer, partition), config)?;
    let asked = partition::ask(state, message.epoch, partition, config, see);
    let response = match asked {
        Ok(guard) => partition::append(state, &Message { guard, ..message }, config, see),
        Err(refused) => refused,
    };
    match response {
        Response::Done(_) => {
            let acked = &mut state.attempts[usize::from(message.attempt)].acked;
            *acked = acked.with(partition);
            Some(())
        }
        Response::Again => None,
        Response::Fenced => fenced(state, producer, config),
        Response::Invalid => stop(state, producer),
    }
}

pub(super) fn end(
    state: &mut State,
    producer: u8,
    commit: bool,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Option<()> {
    let message = next_message(state, Call::End(producer, commit), config)?;
    let response = coordinator::end(state, message.epoch, commit, config, see);
    // The record of another InitProducerId may have been lost, and can return because this request stored nothing.
    let may_return = state.lost.is_some();
    let this = of(state, producer)?;
    match response {
        Response::Done(epoch) => {
            let position = this.position + u8::from(commit);
            let attempt = usize::from(this.attempt);
            let displaced = this.displaced && may_return;
            *this = Producer { stage: Stage::Ready, epoch, fresh: !commit, position, displaced, ..Producer::default() };
            if this.fresh {
                this.position = 0;
            }
            state.attempts[attempt].told = if commit { ReportedOutcome::Committed } else { ReportedOutcome::Aborted };
            Some(())
        }
        Response::Again => {
            this.stage = if commit { Stage::Committing } else { Stage::Aborting };
            Some(())
        }
        Response::Fenced => fenced(state, producer, config),
        Response::Invalid => stop(state, producer),
    }
}

/// The message that a call would send in this state, or None if its sender would not make the call.
///
/// For EndTxn this also changes the producer's stage, because a producer that has sent EndTxn keeps to that outcome.
pub(super) fn next_message(state: &mut State, call: Call, config: &Config) -> Option<Message> {
    let record = |kind, producer: &Producer, partition| Message {
        kind,
        epoch: producer.epoch,
        partition,
        attempt: producer.attempt,
        ..Message::default()
    };
    match call {
        Call::Init(producer) => {
            let epoch = of(state, producer).filter(|p| p.stage == Stage::Starting)?.epoch;
            Some(Message { kind: MessageKind::Init, epoch, ..Message::default() })
        }
        Call::Add(producer, partition) => {
            let this = *of(state, producer).filter(|p| p.stage == Stage::Open)?;
            let missing = config.older && !this.added.contains(partition);
            missing.then_some(Message { attempt: 0, ..record(MessageKind::Add, &this, partition) })
        }
        Call::Produce(producer, partition) => {
            let this = *of(state, producer).filter(|p| p.stage == Stage::Open)?;
            let acked = state.attempts[usize::from(this.attempt)].acked;
            // The producer writes the offset only after its output is acknowledged.
            let next = !acked.contains(partition) && (partition == OUTPUT || acked.contains(OUTPUT));
            let ready = next && (!config.older || this.added.contains(partition));
            ready.then_some(record(MessageKind::Produce, &this, partition))
        }
        Call::End(producer, commit) => {
            let this = *of(state, producer)?;
            let attempt = state.attempts[usize::from(this.attempt)];
            let may = match this.stage {
                Stage::Open if commit => attempt.acked == Set::all(PARTITIONS),
                Stage::Open => attempt.records.iter().any(|record| *record != RecordStatus::Missing),
                Stage::Committing => commit,
                Stage::Aborting => !commit,
                _ => false,
            };
            if !may {
                return None;
            }
            if this.stage == Stage::Open {
                state.used.aborts += u8::from(!commit);
                of(state, producer)?.stage = if commit { Stage::Committing } else { Stage::Aborting };
            }
            Some(Message { kind: MessageKind::End, epoch: this.epoch, commit, ..Message::default() })
        }
        Call::Marker(partition) => coordinator::marker(state, partition, config),
        Call::Complete => {
            let due = !state.is_loading() && state.txn.phase.is_prepared() && state.unmarked.is_empty();
            let commit = state.txn.phase == Phase::PrepareCommit;
            due.then_some(Message { kind: MessageKind::Complete, commit, ..Message::default() })
        }
    }
}
