//! The guards of the model's coordinator, with the names of its rules, for any partitions and producer ids.
//!
//! A check changes nothing, so it can be repeated without one rule: if it then passes, that rule is broken.

use std::collections::BTreeSet;

use bellwether_model::rules::Rules;
use bellwether_trace::TxnOutcome::{Refuses, Repeats, Stores};
use bellwether_trace::TxnPhase::{CompleteAbort, CompleteCommit, Empty, Ongoing, PrepareAbort, PrepareCommit};
use bellwether_trace::{Event, Invariant, Producer, Rule, TxnAdd, TxnEnd, TxnError, TxnOutcome, TxnState};

use super::super::partition::Why;
use super::{Checked, invariant, need, rule};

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

/// The outcome that markers carry in this state: whether the transaction commits.
pub(super) fn decision(state: &TxnState) -> Option<bool> {
    matches!(state.phase, PrepareCommit | PrepareAbort).then_some(state.phase == PrepareCommit)
}

/// Corresponds to `decide` in the model.
fn decide(state: &TxnState, commit: bool, raise: bool) -> TxnState {
    let producer = Producer { epoch: state.producer.epoch.saturating_add(raise.into()), ..state.producer };
    TxnState { producer, phase: if commit { PrepareCommit } else { PrepareAbort }, ..state.clone() }
}

fn is_current(state: &TxnState, producer: Producer) -> bool {
    state.producer == producer && producer.epoch != EXHAUSTED
}

/// `due` is None if the request has to wait.
fn compare(due: Option<TxnOutcome>, outcome: &TxnOutcome) -> Checked {
    Err(Why::new(match due {
        Some(due) if due == *outcome => return Ok(()),
        Some(Stores(state)) => format!("the coordinator must store {}", describe(&state)),
        Some(Repeats) => "the coordinator has done this already, and must report success".into(),
        Some(Refuses(error)) => format!("the coordinator must answer {error:?}"),
        None => "the coordinator must answer ConcurrentTransactions".into(),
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
    /// Whether the coordinator may take this step. If not, names the rule without which it could.
    pub(super) fn judge(self, event: &Event) -> Checked {
        // What lets a request be repeated is not always stored, so a coordinator need not know it.
        let forgetful = [(None, self.own_id), (None, false)];
        let check = |rules| {
            let passes = |(retry_epoch, own_id)| Before { retry_epoch, own_id, rules, ..self }.check(event).is_ok();
            let checked = Before { rules, ..self }.check(event);
            checked.or_else(|why| if forgetful.into_iter().any(passes) { Ok(()) } else { Err(why) })
        };
        check(self.rules).map_err(|why| {
            // The later rule is more specific.
            let broken = Rule::ALL.iter().rev().find(|rule| check(self.rules.without(**rule)).is_ok());
            Why { id: why.id.or(broken.map(|rule| rule.id())), ..why }
        })
    }

    fn check(self, event: &Event) -> Checked {
        match event {
            Event::TxnInit(e) => compare(self.init(e.producer, self.new_id(&e.outcome)), &e.outcome),
            Event::TxnAdd(e) => {
                need(e.partitions.is_sorted_by(|a, b| a < b), "partitions must be sorted and unique")?;
                compare(self.add(e), &e.outcome)
            }
            Event::TxnEnd(e) => compare(self.end(e), &e.outcome),
            Event::TxnVerify(e) => {
                let current = self.state.filter(|state| is_current(state, e.producer));
                invariant(Invariant::TxnZombieFenced, current.is_some(), "this is not the current producer")?;
                need(!e.partitions.is_empty(), "an answer that confirms nothing is not traced")?;
                let open = current.filter(|state| state.phase == Ongoing);
                let has = |state: &TxnState| e.partitions.iter().all(|p| state.partitions.binary_search(p).is_ok());
                invariant(Invariant::TxnOpenIsKnown, open.is_some_and(has), "no open transaction has these partitions")
            }
            _ => self.unasked(event),
        }
    }

    /// Checks a step that no request has asked for.
    fn unasked(self, event: &Event) -> Checked {
        let state = self.state.ok_or_else(|| Why::new("the transactional id does not exist"))?;
        need(!self.pending, "the previous change is not committed yet")?;
        let (due, stored) = match event {
            Event::TxnTimeout(e) => {
                need(state.phase == Ongoing, "no transaction is open")?;
                (decide(state, false, self.rules.holds(Rule::TxnTimeoutEpoch)), &e.state)
            }
            Event::TxnComplete(e) => {
                rule(Rule::TxnCompleteOnce, decision(state).is_some(), "no transaction waits for its completion")?;
                let phase = if state.phase == PrepareCommit { CompleteCommit } else { CompleteAbort };
                let producer = state.next_id.map_or(state.producer, |id| Producer { id, epoch: 0 });
                (TxnState { producer, phase, ..TxnState::default() }, &e.state)
            }
            _ => {
                let idle = matches!(state.phase, Empty | CompleteCommit | CompleteAbort);
                return invariant(Invariant::TxnOpenIsKnown, idle, "its transaction is not complete");
            }
        };
        compare(Some(Stores(due)), &Stores(stored.clone()))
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

    /// Corresponds to `init` in the model.
    fn init(self, claimed: Option<Producer>, new_id: i64) -> Option<TxnOutcome> {
        let empty = |id, epoch| Stores(TxnState { producer: Producer { id, epoch }, ..TxnState::default() });
        let Some(state) = self.state.filter(|_| !self.pending) else {
            return (!self.pending).then(|| empty(new_id, 0));
        };
        let Producer { id, epoch } = state.producer;
        let stranger = claimed.is_some_and(|claimed| claimed.id != id && !self.is_replaced(state, claimed));
        let next = match (state.phase, claimed.map(|claimed| claimed.epoch).filter(|claimed| *claimed != epoch)) {
            (PrepareCommit | PrepareAbort, _) if self.rules.holds(Rule::TxnInitWaits) => return None,
            _ if stranger => return Some(Refuses(TxnError::ProducerFenced)),
            (Ongoing, _) if self.rules.holds(Rule::TxnInitAborts) => {
                return Some(Stores(decide(state, false, self.rules.holds(Rule::TxnFenceEpoch))));
            }
            (_, None) => epoch.saturating_add(self.rules.holds(Rule::TxnInitEpoch).into()),
            (_, earlier) if earlier == self.retry_epoch => epoch,
            (_, Some(_)) => return Some(Refuses(TxnError::ProducerFenced)),
        };
        Some(if next == EXHAUSTED { empty(new_id, 0) } else { empty(id, next) })
    }

    /// Corresponds to `add` in the model.
    fn add(self, e: &TxnAdd) -> Option<TxnOutcome> {
        let Some(state) = self.state.filter(|state| state.producer.id == e.producer.id) else {
            return Some(Refuses(TxnError::InvalidProducerIdMapping));
        };
        if !is_current(state, e.producer) && self.rules.holds(Rule::TxnAddEpoch) {
            return Some(Refuses(TxnError::ProducerFenced));
        }
        let phase = match state.phase {
            _ if self.pending => return None,
            PrepareCommit | PrepareAbort if self.rules.holds(Rule::TxnAddWaits) => return None,
            PrepareCommit | PrepareAbort => state.phase,
            Ongoing if e.partitions.iter().all(|p| state.partitions.binary_search(p).is_ok()) => return Some(Repeats),
            _ => Ongoing,
        };
        let partitions: BTreeSet<_> = state.partitions.iter().chain(&e.partitions).cloned().collect();
        Some(Stores(TxnState { phase, partitions: partitions.into_iter().collect(), ..*state }))
    }

    /// Corresponds to `end` in the model.
    fn end(self, e: &TxnEnd) -> Option<TxnOutcome> {
        let raises = !e.older && self.rules.holds(Rule::TxnNewEpoch);
        let replaced = |state| raises && self.is_replaced(state, e.producer);
        let Some(state) = self.state.filter(|state| state.producer.id == e.producer.id || replaced(state)) else {
            return Some(Refuses(TxnError::InvalidProducerIdMapping));
        };
        let previous = is_current(state, Producer { epoch: e.producer.epoch.saturating_add(1), ..e.producer });
        let decided = !matches!(state.phase, Empty | Ongoing);
        let repeated = raises && decided && (previous || replaced(state)) && self.rules.holds(Rule::TxnEndRetry);
        if !repeated && !is_current(state, e.producer) && self.rules.holds(Rule::TxnEndEpoch) {
            return Some(Refuses(TxnError::ProducerFenced));
        }
        let same = matches!(state.phase, PrepareCommit | CompleteCommit) == e.commit;
        let overturns = !self.rules.holds(Rule::TxnOneOutcome);
        let ends = || {
            let next = decide(state, e.commit, raises);
            Stores(TxnState { next_id: (next.producer.epoch == EXHAUSTED).then(|| self.new_id(&e.outcome)), ..next })
        };
        Some(match state.phase {
            _ if self.pending => return None,
            Ongoing => ends(),
            PrepareCommit | PrepareAbort if same => return None,
            PrepareCommit | PrepareAbort if overturns => Stores(decide(state, e.commit, false)),
            CompleteCommit | CompleteAbort if (same || overturns) && (repeated || !raises) => Repeats,
            Empty | CompleteCommit | CompleteAbort if raises && !e.commit && !repeated => ends(),
            _ => Refuses(TxnError::InvalidTxnState),
        })
    }
}
