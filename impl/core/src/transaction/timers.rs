//! A coordinator's timed work: it aborts transactions that take too long, and deletes ids that are not in use.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, Rule, TxnChange, TxnName, TxnPhase};
use bellwether_wire::ResponseError;

use super::state::{KIP_890, Transaction};
use super::{Pending, TransactionConfig, TransactionCoordinator, TxnEffect};
use crate::{Millis, StepContext};

#[derive(Debug, Default)]
pub(super) struct Timers {
    /// The next search for transactions that have timed out.
    timeouts: Millis,
    /// The next search for expired ids.
    expirations: Millis,
    /// The ids that may need a change, by time. Each gets a step of its own, because a step appends only once.
    queue: BTreeSet<(Millis, String)>,
    /// The time of each id in the queue.
    queued: BTreeMap<String, Millis>,
}

impl Timers {
    pub fn start(&mut self, now: Millis, config: &TransactionConfig) {
        (self.timeouts, self.expirations) = (now + config.timeout_check_ms, now + config.expiration_check_ms);
    }

    /// Schedules a check of `id` for the time `at`, in place of any that is already scheduled.
    pub fn set(&mut self, at: Millis, id: String) {
        if let Some(before) = self.queued.insert(id.clone(), at) {
            self.queue.remove(&(before, id.clone()));
        }
        self.queue.insert((at, id));
    }

    pub fn has(&self, id: &str) -> bool {
        self.queued.contains_key(id)
    }

    pub fn keeps_invariant(&self) -> bool {
        self.queue.len() == self.queued.len()
    }

    pub fn next(&self) -> Millis {
        self.queue.first().map_or(Millis::MAX, |(at, _)| *at).min(self.timeouts).min(self.expirations)
    }

    fn pop(&mut self, now: Millis) -> Option<String> {
        self.queue.first().filter(|(at, _)| *at <= now)?;
        let (_, id) = self.queue.pop_first()?;
        self.queued.remove(&id);
        Some(id)
    }
}

impl Transaction {
    fn has_timed_out(&self, wall: i64) -> bool {
        self.phase == TxnPhase::Ongoing && self.started_ms.saturating_add(self.timeout_ms.into()) < wall
    }

    fn has_expired(&self, wall: i64, config: &TransactionConfig) -> bool {
        let idle = self.phase != TxnPhase::Ongoing && !self.is_prepared();
        idle && self.updated_ms.saturating_add(config.id_expiration_ms) <= wall
    }
}

impl TransactionCoordinator {
    /// Does one piece of work that is due.
    pub(super) fn run_timer(&mut self, at: &StepContext<'_>, fx: &mut Vec<TxnEffect>) {
        let config = self.config;
        if let Some(id) = self.timers.pop(at.now) {
            self.advance(at, &id, fx);
        } else if self.timers.timeouts <= at.now {
            self.timers.timeouts = at.now + config.timeout_check_ms.max(1);
            self.queue_all(at.now, |txn| txn.has_timed_out(at.wall));
            let late = |change: &&mut Pending| change.waiter.as_ref().is_some_and(|waiter| waiter.deadline <= at.now);
            self.pending.values_mut().filter(late).for_each(|change| change.fail(ResponseError::RequestTimedOut, fx));
        } else if self.timers.expirations <= at.now {
            self.timers.expirations = at.now + config.expiration_check_ms.max(1);
            self.queue_all(at.now, |txn| txn.has_expired(at.wall, &config));
        }
    }

    fn queue_all(&mut self, now: Millis, is_due: impl Fn(&Transaction) -> bool) {
        for (id, _) in self.transactions.iter().filter(|(_, txn)| is_due(txn)) {
            self.timers.set(now, id.clone());
        }
    }

    /// Stores the change that an id needs, if any: event `txn-complete`, `txn-timeout` or `txn-expire`.
    fn advance(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<TxnEffect>) {
        // The state may have changed since the timer was set, so the conditions are checked again. An id with a pending
        // change is left to the next periodic search.
        let Some(txn) = self.transactions.get(id).filter(|_| !self.pending.contains_key(id)) else { return };
        if self.is_marked(id) {
            self.complete(at, id, fx);
        } else if txn.has_timed_out(at.wall) {
            // The producer may be alive and unaware of the abort. A new epoch keeps it from committing the other half
            // of the transaction (KAFKA-6119).
            let older = at.topics.transaction_version() < KIP_890;
            let Some(next) = txn.fenced(self.rules, self.rules.on(Rule::TxnTimeoutEpoch), older, at.wall) else {
                return;
            };
            let event = Event::TxnTimeout(TxnChange { tp: self.tp, id: id.to_owned(), state: next.traced_record(at) });
            self.store(at, id, Pending { next: Some(next), waiter: None }, event, fx);
        } else if txn.has_expired(at.wall, &self.config) {
            let event = Event::TxnExpire(TxnName { tp: self.tp, id: id.to_owned() });
            self.store(at, id, Pending { next: None, waiter: None }, event, fx);
        }
    }
}
