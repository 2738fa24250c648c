//! Computes what a transaction coordinator must do from the model's guards. It adds what the model leaves out: any
//! number of partitions and producer ids, a repeated InitProducerId (KIP-360), and ids that run out of epochs.
//!
//! A check changes nothing, so it can be repeated with one rule switched off. If it then passes, the event violates
//! that rule.

use std::collections::BTreeSet;

use bellwether_model::rules::Rules;
use bellwether_model::transactions::Phase;
use bellwether_model::transactions::guards::{self, Reply, Stored};
use bellwether_trace::TxnOutcome::{Refuses, Repeats, Stores};
use bellwether_trace::{
    Event, Invariant, Producer, TxnAdd, TxnEnd, TxnError, TxnOutcome, TxnPartition, TxnPhase, TxnState,
};

use super::super::partition::Reason;
use super::{Checked, guard, invariant, need};

/// No producer gets this epoch: it is for the markers that end the last transaction of a producer id.
const EXHAUSTED: i16 = i16::MAX;

/// A transactional id at its coordinator, before a step.
#[derive(Clone, Copy)]
pub(super) struct Before<'a> {
    /// The state in effect.
    pub state: Option<&'a TxnState>,
    /// A change is not committed yet.
    pub pending: bool,
    /// The epoch with which InitProducerId may be repeated (KIP-360).
    pub retry_epoch: Option<i16>,
    /// The producer id in the request has belonged to this transactional id.
    pub own_id: bool,
    pub rules: Rules,
}

/// A state as the guards see it.
pub(super) fn stored(state: &TxnState) -> Stored {
    Stored { phase: state.phase.into(), epoch: state.producer.epoch.into() }
}

/// The outcome that markers carry in this state: whether the transaction commits.
pub(super) fn decision(state: &TxnState) -> Option<bool> {
    guards::decision(state.phase.into())
}

/// The state with the phase and the epoch that a guard has chosen.
fn changed(state: &TxnState, next: Stored) -> TxnState {
    let producer = Producer { epoch: next.epoch.try_into().unwrap_or(EXHAUSTED), ..state.producer };
    TxnState { producer, phase: next.phase.into(), ..state.clone() }
}

/// The epoch of a request as the guards see it. Once the epochs are exhausted, every request is stale.
fn epoch_of(state: &TxnState, producer: Producer) -> i32 {
    if state.producer.epoch == EXHAUSTED { -1 } else { producer.epoch.into() }
}

fn includes(state: &TxnState, partitions: &[TxnPartition]) -> bool {
    partitions.iter().all(|partition| state.partitions.binary_search(partition).is_ok())
}

/// Compares an outcome with the expected one. `due` is `None` if the request has to wait.
fn compare(due: Option<TxnOutcome>, outcome: &TxnOutcome) -> Checked {
    Err(Reason::new(match due {
        Some(due) if due == *outcome => return Ok(()),
        Some(Stores(state)) => format!("the coordinator must store {}", describe(&state)),
        Some(Repeats) => "the coordinator has done this already, and must report success".into(),
        Some(Refuses(error)) => format!("the coordinator must respond with {error:?}"),
        None => "the coordinator must respond with ConcurrentTransactions".into(),
    }))
}

/// A state as text, for reports.
pub(super) fn describe(state: &TxnState) -> String {
    let TxnState { producer: Producer { id, epoch }, phase, partitions, next_id } = state;
    let partitions: Vec<String> = partitions.iter().map(|p| format!("{}-{}", p.topic, p.partition)).collect();
    let next = if next_id.is_some() { ", then a new producer id" } else { "" };
    format!("{phase:?} [{}] of producer {id} in epoch {epoch}{next}", partitions.join(" "))
}

impl Before<'_> {
    /// Checks that the coordinator may take this step. If not, names the rule that forbids it.
    pub(super) fn judge(self, event: &Event) -> Checked {
        // The facts that identify a request as a retry are not always stored, so a coordinator may have lost them.
        let forgetful = [(None, self.own_id), (None, false)];
        let check = |rules| {
            let passes = |(retry_epoch, own_id)| Before { retry_epoch, own_id, rules, ..self }.check(event).is_ok();
            let checked = Before { rules, ..self }.check(event);
            checked.or_else(|why| if forgetful.into_iter().any(passes) { Ok(()) } else { Err(why) })
        };
        check(self.rules).map_err(|why| {
            let broken = guards::broken_rule(self.rules, |rules| check(rules).is_ok());
            Reason { id: why.id.or(broken.map(|rule| rule.id())), ..why }
        })
    }

    fn check(self, event: &Event) -> Checked {
        match event {
            Event::TxnInit(e) => compare(self.init(e.producer, self.new_id(&e.outcome)), &e.outcome),
            Event::TxnAdd(e) => {
                need(e.partitions.is_sorted_by(|a, b| a < b), "partitions must be sorted and unique")?;
                compare(self.add(e), &e.outcome)
            }
            Event::TxnEnd(e) => {
                let due = self.end(e);
                if let (Some(state), Some(Refuses(TxnError::InvalidTxnState)), Repeats) = (self.state, &due, &e.outcome)
                {
                    let kept = guards::keeps_outcome(self.rules, state.phase.into(), e.commit);
                    guard(kept, "the coordinator must respond with InvalidTxnState")?;
                }
                compare(due, &e.outcome)
            }
            Event::TxnVerify(e) => {
                let state = self.state.filter(|state| state.producer.id == e.producer.id);
                let reply = state.map_or(Reply::Fenced, |state| {
                    guards::verify(stored(state), epoch_of(state, e.producer), includes(state, &e.partitions))
                });
                invariant(Invariant::TxnZombieFenced, reply != Reply::Fenced, "this is not the current producer")?;
                need(!e.partitions.is_empty(), "a response that confirms nothing is not traced")?;
                invariant(
                    Invariant::TxnOpenIsKnown,
                    reply == Reply::Repeats,
                    "no open transaction has these partitions",
                )
            }
            _ => self.unasked(event),
        }
    }

    /// Checks a step that no request has caused: a timeout, a completion or an expiry.
    fn unasked(self, event: &Event) -> Checked {
        let state = self.state.ok_or_else(|| Reason::new("the transactional id does not exist"))?;
        need(!self.pending, "the previous change is not committed yet")?;
        let (due, found) = match event {
            Event::TxnTimeout(e) => {
                let next = guards::time_out(self.rules, stored(state));
                (changed(state, next.ok_or_else(|| Reason::new("no transaction is open"))?), &e.state)
            }
            Event::TxnComplete(e) => {
                // A trace does not show which decision caused a completion.
                let awaited = guards::may_complete(self.rules, state.phase.into(), false);
                guard(awaited, "no transaction waits for its completion")?;
                let phase = guards::completed(decision(state) == Some(true)).into();
                let producer = state.next_id.map_or(state.producer, |id| Producer { id, epoch: 0 });
                (TxnState { producer, phase, ..TxnState::default() }, &e.state)
            }
            _ => {
                let idle = state.phase != TxnPhase::Ongoing && decision(state).is_none();
                return invariant(Invariant::TxnOpenIsKnown, idle, "its transaction is not complete");
            }
        };
        compare(Some(Stores(due)), &Stores(found.clone()))
    }

    /// The producer id for a step that needs a new one. The choice is the coordinator's, so it is taken from the event.
    fn new_id(self, outcome: &TxnOutcome) -> i64 {
        let chosen = if let Stores(next) = outcome { next.next_id.unwrap_or(next.producer.id).max(0) } else { 0 };
        if self.state.is_some_and(|state| state.producer.id == chosen) { chosen.wrapping_add(1) } else { chosen }
    }

    /// Whether the request comes from the producer whose id has just run out of epochs.
    fn is_replaced(self, state: &TxnState, producer: Producer) -> bool {
        self.own_id && producer.id != state.producer.id && producer.epoch >= EXHAUSTED - 1 && state.producer.epoch == 0
    }

    /// Converts a guard's reply to the expected outcome, or to `None` if the request must wait. `store` builds the new
    /// state from the phase and epoch that the guard has chosen.
    fn outcome(self, reply: Reply, store: impl FnOnce(Stored) -> TxnState) -> Option<TxnOutcome> {
        match reply {
            Reply::Fenced => Some(Refuses(TxnError::ProducerFenced)),
            _ if self.pending => None,
            Reply::Waits => None,
            Reply::Stores(next) | Reply::StoresAndWaits(next) => Some(Stores(store(next))),
            Reply::Repeats => Some(Repeats),
            Reply::Invalid => Some(Refuses(TxnError::InvalidTxnState)),
        }
    }

    /// InitProducerId. `claimed` is the producer that the request names (KIP-360).
    fn init(self, claimed: Option<Producer>, new_id: i64) -> Option<TxnOutcome> {
        let empty = |id, epoch| TxnState { producer: Producer { id, epoch }, ..TxnState::default() };
        let Some(state) = self.state.filter(|_| !self.pending) else {
            return (!self.pending).then(|| Stores(empty(new_id, 0)));
        };
        let Producer { id, epoch } = state.producer;
        let stranger = claimed.is_some_and(|claimed| claimed.id != id && !self.is_replaced(state, claimed));
        let earlier = claimed.map(|claimed| claimed.epoch).filter(|claimed| *claimed != epoch);
        let reply = match guards::init(self.rules, stored(state)) {
            Reply::Waits => Reply::Waits,
            _ if stranger => Reply::Fenced,
            Reply::Stores(_) if earlier.is_some() && earlier != self.retry_epoch => Reply::Fenced,
            // The request is repeated, and gets the same epoch again.
            Reply::Stores(next) if earlier.is_some() => Reply::Stores(Stored { epoch: epoch.into(), ..next }),
            reply => reply,
        };
        self.outcome(reply, |next| match changed(state, next) {
            abort if next.phase != Phase::Empty => abort,
            fresh if fresh.producer.epoch == EXHAUSTED => empty(new_id, 0),
            fresh => empty(id, fresh.producer.epoch),
        })
    }

    fn add(self, e: &TxnAdd) -> Option<TxnOutcome> {
        let Some(state) = self.state.filter(|state| state.producer.id == e.producer.id) else {
            return Some(Refuses(TxnError::InvalidProducerIdMapping));
        };
        let reply = guards::add(self.rules, stored(state), epoch_of(state, e.producer), includes(state, &e.partitions));
        self.outcome(reply, |next| {
            let partitions: BTreeSet<_> = state.partitions.iter().chain(&e.partitions).cloned().collect();
            TxnState { partitions: partitions.into_iter().collect(), ..changed(state, next) }
        })
    }

    fn end(self, e: &TxnEnd) -> Option<TxnOutcome> {
        let replaced = |state| guards::raises(self.rules, e.older) && self.is_replaced(state, e.producer);
        let Some(state) = self.state.filter(|state| state.producer.id == e.producer.id || replaced(state)) else {
            return Some(Refuses(TxnError::InvalidProducerIdMapping));
        };
        // The last epoch of the replaced id comes just before the first one of the new id.
        let epoch = if replaced(state) { -1 } else { epoch_of(state, e.producer) };
        self.outcome(guards::end(self.rules, stored(state), epoch, e.commit, e.older), |next| {
            let next = changed(state, next);
            TxnState { next_id: (next.producer.epoch == EXHAUSTED).then(|| self.new_id(&e.outcome)), ..next }
        })
    }
}
