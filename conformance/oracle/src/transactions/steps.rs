//! Computes what a transaction coordinator must do from the model's guards. It adds what the model leaves out: any
//! number of partitions and producer ids, and changes that wait for their commit.
//!
//! A check changes nothing, so it can be repeated with one rule switched off. If it then passes, the event violates
//! that rule.

use std::collections::BTreeSet;

use bellwether_model::rules::Rules;
use bellwether_model::transactions::epochs::{Coordinator, Entry};
use bellwether_model::transactions::guards::{self, Reply};
use bellwether_trace::TxnOutcome::{Refuses, Repeats, Stores};
use bellwether_trace::{
    Event, Invariant, Producer, TxnAdd, TxnEnd, TxnError, TxnInit, TxnOutcome, TxnPartition, TxnPhase, TxnState,
};

use super::super::format_1::Format1;
use super::super::partition::Reason;
use super::{Checked, guard, invariant, need};

/// A transactional id at its coordinator, before a step.
#[derive(Clone, Copy)]
pub(super) struct Before<'a> {
    /// The state in effect.
    pub state: Option<&'a TxnState>,
    /// A change is not committed yet.
    pub pending: bool,
    /// The epoch with which InitProducerId may be repeated (KIP-360), even if the state does not show it.
    pub retry_epoch: Option<i16>,
    /// The producer id in the request has belonged to this transactional id.
    pub own_id: bool,
    pub rules: Rules,
    pub format_1: Format1,
}

/// A state as the guards see it.
pub(super) fn entry(state: &TxnState) -> Entry {
    let TxnState { phase, producer, next_id, previous_id, previous_epoch, .. } = *state;
    Entry { phase: phase.into(), producer, next_id, previous_id, previous_epoch }
}

/// Whether two states are the same in the fields that every version of a record has.
pub(super) fn is_same_transaction(a: &TxnState, b: &TxnState) -> bool {
    (a.producer, a.phase, &a.partitions) == (b.producer, b.phase, &b.partitions)
}

/// The outcome that markers carry in this state: whether the transaction commits.
pub(super) fn decision(state: &TxnState) -> Option<bool> {
    guards::decision(state.phase.into())
}

/// The state with the entry that a guard has chosen. A decided transaction keeps its partitions.
fn changed(state: &TxnState, next: Entry) -> TxnState {
    let Entry { phase, producer, next_id, previous_id, previous_epoch } = next;
    let partitions = if phase.is_prepared() { state.partitions.clone() } else { Vec::new() };
    TxnState { producer, phase: phase.into(), partitions, next_id, previous_id, previous_epoch }
}

fn includes(state: &TxnState, partitions: &[TxnPartition]) -> bool {
    partitions.iter().all(|partition| state.partitions.binary_search(partition).is_ok())
}

/// Compares an outcome with the expected one. `due` is `None` if the request has to wait.
fn compare(due: Option<TxnOutcome>, outcome: &TxnOutcome) -> Checked {
    if let (Some(Stores(due)), Stores(found)) = (&due, outcome)
        && due.next_id == found.next_id
        && is_same_transaction(due, found)
    {
        // With transaction.version 0, a state shows neither. No event tells which version is in effect.
        need(found.previous_id.is_none() || found.previous_id == due.previous_id, "the previous id is wrong")?;
        return need(
            found.previous_epoch.is_none() || found.previous_epoch == due.previous_epoch,
            "the previous epoch is wrong",
        );
    }
    Err(Reason::new(match due {
        Some(due) if due == *outcome => return Ok(()),
        Some(Stores(state)) if is_fence_with_new_id(&state, outcome) => return Ok(()),
        Some(Stores(state)) => format!("the coordinator must store {}", describe(&state)),
        Some(Repeats) => "the coordinator has done this already, and must report success".into(),
        Some(Refuses(error)) => format!("the coordinator must respond with {error:?}"),
        None => "the coordinator must respond with ConcurrentTransactions".into(),
    }))
}

/// Whether the outcome is this abort of the last epoch's transaction, but already names the next producer id, as
/// Kafka's does (KAFKA-20090). deviation[broker.txn-last-epoch]
fn is_fence_with_new_id(due: &TxnState, outcome: &TxnOutcome) -> bool {
    let Stores(found @ TxnState { phase: TxnPhase::PrepareAbort, next_id: Some(next_id @ 0..), .. }) = outcome else {
        return false;
    };
    (due.producer, due.phase, &due.partitions) == (found.producer, found.phase, &found.partitions)
        && due.producer.epoch == i16::MAX
        && due.producer.id != *next_id
}

/// A state as text, for reports.
pub(super) fn describe(state: &TxnState) -> String {
    let TxnState { producer: Producer { id, epoch }, phase, partitions, next_id, .. } = state;
    let partitions: Vec<String> = partitions.iter().map(|p| format!("{}-{}", p.topic, p.partition)).collect();
    let next = if next_id.is_some() { ", then a new producer id" } else { "" };
    format!("{phase:?} [{}] of producer {id} in epoch {epoch}{next}", partitions.join(" "))
}

impl Before<'_> {
    /// Checks that the coordinator may take this step. If not, names the rule that forbids it.
    pub(super) fn judge(self, event: &Event) -> Checked {
        // The facts that identify a request as a retry are not always stored. A coordinator may have lost those that
        // the state does not show.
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
            Event::TxnInit(e) => compare(self.init(e), &e.outcome),
            Event::TxnAdd(e) => {
                need(e.partitions.is_sorted_by(|a, b| a < b), "partitions must be sorted and unique")?;
                compare(self.add(e), &e.outcome)
            }
            // The release 7521fc7 fences a producer once it has aborted the transaction of its last epoch.
            Event::TxnEnd(TxnEnd { outcome: Refuses(TxnError::ProducerFenced), .. })
                if self.format_1.in_file
                    && self.state.is_some_and(|state| state.producer.epoch == i16::MAX && state.next_id.is_none()) =>
            {
                Ok(())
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
                let reply = self.state.map_or(Reply::Fenced, |state| {
                    self.guards(state, None).verify(e.producer, includes(state, &e.partitions))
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
                let next = self.guards(state, None).time_out();
                (changed(state, next.ok_or_else(|| Reason::new("no transaction is open"))?), &e.state)
            }
            Event::TxnComplete(e) => {
                // A trace does not show which decision caused a completion.
                let awaited = guards::may_complete(self.rules, state.phase.into(), false);
                guard(awaited, "no transaction waits for its completion")?;
                (changed(state, self.guards(state, None).entry.completed(decision(state) == Some(true))), &e.state)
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

    /// The model's coordinator in this state, before a request that may repeat one of `sender`. A trace does not show
    /// the cluster's transaction.version, so this assumes KIP-890, with which a coordinator recognises more retries.
    fn guards(self, state: &TxnState, sender: Option<Producer>) -> Coordinator {
        let may_be_replaced = |id: &i64| self.own_id && *id != state.producer.id && state.producer.epoch == 0;
        let previous_id = state.previous_id.or(sender.map(|sender| sender.id).filter(may_be_replaced));
        let entry = Entry { previous_id, previous_epoch: state.previous_epoch.or(self.retry_epoch), ..entry(state) };
        Coordinator { entry, rules: self.rules, older: false, max_epoch: i16::MAX, unused_id: 0 }
    }

    /// Converts a guard's reply to the expected outcome, or to `None` if the request must wait.
    fn outcome(self, reply: Reply, refusal: TxnError, next: TxnState) -> Option<TxnOutcome> {
        match reply {
            Reply::Fenced => Some(Refuses(refusal)),
            _ if self.pending => None,
            Reply::Waits => None,
            Reply::Stores(_) | Reply::StoresAndWaits(_) => Some(Stores(next)),
            Reply::Repeats => Some(Repeats),
            Reply::Invalid => Some(Refuses(TxnError::InvalidTxnState)),
        }
    }

    fn init(self, e: &TxnInit) -> Option<TxnOutcome> {
        let unused_id = self.new_id(&e.outcome);
        let Some(state) = self.state.filter(|_| !self.pending) else {
            let first = TxnState { producer: Producer { id: unused_id, epoch: 0 }, ..TxnState::default() };
            return (!self.pending).then_some(Stores(first));
        };
        let (reply, next) = Coordinator { unused_id, ..self.guards(state, e.producer) }.init(e.producer);
        self.outcome(reply, TxnError::ProducerFenced, changed(state, next))
    }

    fn add(self, e: &TxnAdd) -> Option<TxnOutcome> {
        let Some(state) = self.state else { return Some(Refuses(TxnError::InvalidProducerIdMapping)) };
        let guards = self.guards(state, None);
        let (reply, next) = guards.add(e.producer, includes(state, &e.partitions));
        let partitions: BTreeSet<_> = state.partitions.iter().chain(&e.partitions).cloned().collect();
        let next = TxnState { partitions: partitions.into_iter().collect(), ..changed(state, next) };
        self.outcome(reply, guards.refusal(e.producer, false), next)
    }

    fn end(self, e: &TxnEnd) -> Option<TxnOutcome> {
        let Some(state) = self.state else { return Some(Refuses(TxnError::InvalidProducerIdMapping)) };
        let guards =
            Coordinator { older: e.older, unused_id: self.new_id(&e.outcome), ..self.guards(state, Some(e.producer)) };
        let (reply, next) = guards.end(e.producer, e.commit);
        self.outcome(reply, guards.refusal(e.producer, true), changed(state, next))
    }
}
