//! The step function: whether an action is possible, and its effect. The rules are in [`super::guards`].

mod consumer;
mod coordinator;
mod failover;
mod partition;
mod producer;

use super::action::{Action, Config};
use super::facts::Fact;
use super::guards;
use super::state::{ATTEMPTS, Attempt, Message, MessageKind, RecordStatus, State};

/// The response to a request, as its sender sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Response {
    /// Success, with the producer epoch to use from now on.
    Done(u8),
    /// CONCURRENT_TRANSACTIONS or COORDINATOR_LOAD_IN_PROGRESS: the sender must try again.
    Again,
    /// The producer epoch is not the current one.
    Fenced,
    /// The request does not fit the state of the transaction.
    Invalid,
}

/// Takes a step. None if the action is impossible or changes nothing.
pub fn step(state: &State, action: &Action, config: &Config) -> Option<State> {
    let mut next = *state;
    step_into(state, action, config, &mut next).then_some(next)
}

/// Like [`step`], but overwrites `next`.
pub(super) fn step_into(state: &State, action: &Action, config: &Config, next: &mut State) -> bool {
    *next = *state;
    apply(next, action, config, &mut |_| {}).map(|()| tidy(next)).is_some() && next != state
}

/// The messages that an action causes, in order. An action can cause messages without being a step, for example if its
/// request only gets CONCURRENT_TRANSACTIONS.
pub fn facts(state: &State, action: &Action, config: &Config) -> Vec<Fact> {
    let mut facts = Vec::new();
    apply(&mut { *state }, action, config, &mut |fact| facts.push(fact));
    facts
}

pub(super) fn apply(state: &mut State, action: &Action, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    match *action {
        Action::Start { producer } => producer::start(state, producer),
        Action::Init { producer } => producer::init(state, producer, config, see),
        Action::Begin { producer } => producer::begin(state, producer, config),
        Action::Add { producer, partition } => producer::add(state, producer, partition, config, see),
        Action::Produce { producer, partition } => producer::produce(state, producer, partition, config, see),
        Action::End { producer, commit } => producer::end(state, producer, commit, config, see),
        Action::Crash { producer } => producer::crash(state, producer),
        Action::Bump { producer } => producer::bump(state, producer),
        Action::Marker { partition } => coordinator::mark(state, partition, config, see),
        Action::Complete => coordinator::complete(state, config),
        Action::Timeout => coordinator::time_out(state, config),
        Action::Replicate => failover::replicate(state, config),
        Action::Failover => failover::elect(state, 0, config, see),
        Action::Elect { keep } => failover::elect(state, keep, config, see),
        Action::Interrupt { trigger, keep } => failover::interrupt(state, trigger, keep, config, see),
        Action::Restore => failover::restore(state, config, see),
        Action::Depose { keep } => failover::depose(state, keep, config, see),
        Action::Deposed { trigger } => failover::act_deposed(state, trigger, config, see),
        Action::Delay { call } => {
            let message = producer::next_message(state, call, config)?;
            let place = state.late.iter_mut().find(|place| place.kind == MessageKind::Nothing)?;
            *place = message;
            state.used.late += 1;
            Some(())
        }
        Action::Arrive { nth } => arrive(state, nth, config, see),
        Action::Forget { partition } => partition::forget(state, partition, config),
        Action::Look => consumer::look(state),
        Action::Read => consumer::read(state, config, see),
    }
}

impl Config {
    /// Whether each transaction has its own epoch.
    fn raises(&self) -> bool {
        guards::raises(self.rules, self.older)
    }
}

/// A delayed message arrives and is handled. Nobody receives the response.
fn arrive(state: &mut State, nth: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let place = state.late.get_mut(usize::from(nth)).filter(|place| place.kind != MessageKind::Nothing)?;
    let message = std::mem::take(place);
    state.late[usize::from(nth)] = deliver(state, message, config, see).unwrap_or_default();
    Some(())
}

/// Hands a message to its receiver, and drops the response. Returns a record that its leader has yet to append.
fn deliver(state: &mut State, message: Message, config: &Config, see: &mut impl FnMut(Fact)) -> Option<Message> {
    let Message { epoch, partition, commit, .. } = message;
    match message.kind {
        MessageKind::Nothing => {}
        MessageKind::Init => drop(coordinator::init(state, epoch, config, see)),
        MessageKind::Add => drop(coordinator::add(state, epoch, partition, config, see)),
        MessageKind::Produce => {
            // The append is a later step, so that a marker can arrive between the verification and the append.
            let guard = partition::ask(state, epoch, partition, config, see).ok()?;
            return Some(Message { kind: MessageKind::Asked, guard, ..message });
        }
        MessageKind::Asked => drop(partition::append(state, &message, config, see)),
        MessageKind::End => drop(coordinator::end(state, epoch, commit, config, see)),
        MessageKind::Marker => drop(partition::mark(state, &message, config, see)),
        MessageKind::Complete => coordinator::write_completion(state, commit, true, config),
    }
    None
}

/// Whether a producer or a late message may still write a record of this attempt.
pub(super) fn is_being_written(state: &State, at: u8) -> bool {
    let busy = |producer: &super::Producer| producer.is_busy() && producer.attempt == at;
    let record =
        |message: &Message| matches!(message.kind, MessageKind::Produce | MessageKind::Asked) && message.attempt == at;
    state.producers.iter().any(busy) || state.late.iter().any(record)
}

/// Whether an attempt has ended without breaking an invariant, and no later step can change it.
fn is_over(state: &State, at: u8, attempt: &Attempt) -> bool {
    !attempt.records.contains(&RecordStatus::Open)
        && !state.reader.waits
        && !is_being_written(state, at)
        && super::properties::is_whole(attempt)
}

/// Brings equivalent states into one form: drops attempts that are over, and numbers the others in the order of their
/// contents.
pub(super) fn tidy(state: &mut State) {
    for at in 0..state.attempts.len() {
        if state.attempts[at] != Attempt::default() && is_over(state, at as u8, &state.attempts[at]) {
            state.attempts[at] = Attempt::default();
        }
    }
    if state.attempts[1..].iter().all(|attempt| *attempt == Attempt::default()) {
        return;
    }
    let mut owners = [state.producers.len() as u8; ATTEMPTS];
    for (nth, producer) in state.producers.iter().enumerate().rev().filter(|(_, producer)| producer.is_busy()) {
        owners[usize::from(producer.attempt)] = nth as u8;
    }
    let mut keys: [u64; ATTEMPTS] = std::array::from_fn(|at| {
        let Attempt { used, input, records: [first, second], acked, told, id } = state.attempts[at];
        u64::from_be_bytes([
            (!used).into(),
            owners[at],
            input,
            first as u8,
            second as u8,
            acked.0,
            id << 2 | told as u8,
            at as u8,
        ])
    });
    if keys.is_sorted() {
        return;
    }
    keys.sort_unstable();
    let order = keys.map(|key| key as u8);
    let before = state.attempts;
    for (to, from) in order.iter().enumerate() {
        state.attempts[to] = before[usize::from(*from)];
    }
    let moved = |at: &mut u8| *at = order.iter().position(|from| *from == *at).unwrap_or(0) as u8;
    for producer in &mut state.producers {
        if producer.is_busy() {
            moved(&mut producer.attempt);
        }
    }
    for message in &mut state.late {
        if matches!(message.kind, MessageKind::Produce | MessageKind::Asked) {
            moved(&mut message.attempt);
        }
    }
    let aborted = state.reader.aborted;
    state.reader.aborted = (0..order.len() as u8)
        .filter(|to| aborted.contains(order[usize::from(*to)]))
        .fold(super::Set::default(), super::Set::with);
}
