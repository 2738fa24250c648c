//! The transaction coordinator of one partition of `__transaction_state` (KIP-98, KIP-890).
//!
//! [`TransactionCoordinator`] is a [`Machine`]. Each change of a transactional id is one record. It is *pending* until
//! that record is committed; only then does it take effect, and its request is answered. An id has at most one pending
//! change, and requests that would need another get CONCURRENT_TRANSACTIONS.
//!
//! The host delivers the markers of decided transactions: it fetches them with [`TxnRequest::NextMarkers`], and reports
//! each partition that has committed its marker with [`TxnRequest::Marked`].

mod admin;
mod decide;
mod invariants;
mod markers;
mod messages;
mod requests;
mod state;
#[cfg(test)]
mod tests;
mod timers;

pub use admin::TransactionFilter;
pub(crate) use messages::response_error;
pub use messages::{
    MarkerSource, Markers, TransactionConfig, TransactionMarker, TxnEffect, TxnReply, TxnRequest, TxnResponse, by_topic,
};

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, LoadedTxn, Rule, TopicPartition, TxnLoad, TxnName, TxnPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::TransactionRecord;
use bytes::Bytes;

use crate::host::{TRY_AGAIN, coordinator_error};
use crate::{Commits, Machine, Millis, Rules, StepContext, Token};
use state::Transaction;
use timers::Timers;

/// The coordinator of the transactional ids of one partition.
#[derive(Debug)]
pub struct TransactionCoordinator {
    config: TransactionConfig,
    rules: Rules,
    tp: TopicPartition,
    /// The leader epoch of `tp`, which is the coordinator epoch of the markers.
    leader_epoch: i32,
    stage: Stage,
    /// The state in effect, by transactional id.
    transactions: BTreeMap<String, Transaction>,
    /// Changes that are not committed yet.
    pending: BTreeMap<String, Pending>,
    /// The ids of the pending changes, in the order of their records.
    commits: Commits<(), String>,
    /// For each decided transaction: its number, and the partitions that lack their marker.
    unmarked: BTreeMap<String, (u64, BTreeSet<TxnPartition>)>,
    /// The number of decisions so far.
    decisions: u64,
    /// Markers that the host has not fetched.
    outbox: Vec<Markers>,
    /// The host's request for more markers.
    marker_request: Option<Token>,
    timers: Timers,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Stage {
    Loading,
    /// The log has been read, but its end is not committed: another leader might not have it.
    Loaded,
    Active,
}

#[derive(Debug)]
struct Pending {
    /// None deletes the id.
    next: Option<Transaction>,
    waiter: Option<Waiter>,
}

/// A request that waits for its change to be committed.
#[derive(Debug)]
struct Waiter {
    token: Token,
    response: TxnResponse,
    deadline: Millis,
}

impl Pending {
    /// Answers the waiting request with the error for a failed or late append.
    fn fail(&mut self, error: ResponseError, fx: &mut Vec<TxnEffect>) {
        if let Some(Waiter { token, .. }) = self.waiter.take() {
            fx.push(TxnEffect::Reply { token, response: Err(coordinator_error(error)) });
        }
    }
}

impl TransactionCoordinator {
    /// A coordinator without state, for a partition of `__transaction_state` in a leader epoch.
    pub fn new(config: TransactionConfig, rules: Rules, tp: TopicPartition, leader_epoch: i32) -> Self {
        TransactionCoordinator {
            config,
            rules,
            tp,
            leader_epoch,
            stage: Stage::Loading,
            transactions: BTreeMap::new(),
            pending: BTreeMap::new(),
            commits: Commits::default(),
            unmarked: BTreeMap::new(),
            decisions: 0,
            outbox: Vec::new(),
            marker_request: None,
            timers: Timers::default(),
        }
    }

    fn check_active(&self) -> Result<(), ResponseError> {
        match self.rules.holds(Rule::TxnLoadFirst, self.stage == Stage::Active) {
            true => Ok(()),
            false => Err(ResponseError::CoordinatorLoadInProgress),
        }
    }

    /// Starts answering: event `txn-load`.
    fn activate(&mut self, at: &StepContext<'_>, fx: &mut Vec<TxnEffect>) {
        self.stage = Stage::Active;
        self.timers.start(at.now, &self.config);
        let resumes = self.rules.on(Rule::TxnResumeMarkers);
        let found = |(id, txn): (&String, &Transaction)| LoadedTxn {
            id: id.clone(),
            state: txn.traced(),
            resumes: resumes && txn.is_prepared(),
        };
        let transactions: Vec<LoadedTxn> = self.transactions.iter().map(found).collect();
        let decided: Vec<String> = transactions.iter().filter(|txn| txn.resumes).map(|txn| txn.id.clone()).collect();
        let (tp, leader_epoch, log_end) = (self.tp, self.leader_epoch, self.commits.end());
        fx.push(TxnEffect::Trace(Event::TxnLoad(TxnLoad { tp, leader_epoch, log_end, transactions })));
        decided.into_iter().for_each(|id| self.send_markers(at, id, fx));
    }

    /// Requests the append of a change that `event` describes.
    fn store(&mut self, at: &StepContext<'_>, id: &str, mut change: Pending, event: Event, fx: &mut Vec<TxnEffect>) {
        let value = change.next.as_ref().map(Transaction::to_record);
        // Tagged fields need transaction.version 1.
        let version = at.topics.transaction_version().min(1);
        let Ok(record) = (TransactionRecord::State { id: id.to_owned(), value }).encode(version) else {
            return change.fail(ResponseError::UnknownServerError, fx);
        };
        fx.push(TxnEffect::Trace(event));
        fx.push(TxnEffect::Append { records: vec![record] });
        self.commits.append(Vec::new(), id.to_owned());
        self.pending.insert(id.to_owned(), change);
    }

    /// The pending change takes effect: event `txn-stored`.
    fn stored(&mut self, at: &StepContext<'_>, id: String, fx: &mut Vec<TxnEffect>) {
        let Some(Pending { next, waiter }) = self.pending.remove(&id) else { return };
        fx.push(TxnEffect::Trace(Event::TxnStored(TxnName { tp: self.tp, id: id.clone() })));
        if let Some(Waiter { token, response, .. }) = waiter {
            fx.push(TxnEffect::Reply { token, response });
        }
        let Some(next) = next else {
            self.transactions.remove(&id);
            return;
        };
        let (phase, prepared) = (next.phase, next.is_prepared());
        let before = self.transactions.insert(id.clone(), next);
        if !prepared {
            self.unmarked.remove(&id);
        } else if before.is_none_or(|before| before.phase != phase) {
            self.send_markers(at, id, fx);
        }
    }
}

impl Machine for TransactionCoordinator {
    /// An unused producer id, for a request that was answered with [`TxnReply::NeedsProducerId`].
    type Caller = Option<i64>;
    type Request = TxnRequest;
    type Response = TxnResponse;

    fn refuse(_: &TxnRequest, error: ResponseError) -> TxnResponse {
        Err(error)
    }

    fn replay(&mut self, key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        if let TransactionRecord::State { id, value } =
            TransactionRecord::decode(key, value).map_err(|e| e.to_string())?
        {
            match value {
                Some(value) => self.transactions.insert(id, Transaction::from_record(value)?),
                None => self.transactions.remove(&id),
            };
        }
        Ok(())
    }

    fn loaded(&mut self, at: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Vec<TxnEffect>) {
        self.commits.loaded(log_end, high_watermark);
        self.stage = Stage::Loaded;
        self.high_watermark(at, high_watermark, fx);
    }

    fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        unused_id: &Option<i64>,
        request: TxnRequest,
        fx: &mut Vec<TxnEffect>,
    ) {
        if let Some(response) = self.handle(at, token, *unused_id, request, fx).transpose() {
            fx.push(TxnEffect::Reply { token, response });
        }
    }

    fn appended(&mut self, at: &StepContext<'_>, outcome: Result<i64, ResponseError>, fx: &mut Vec<TxnEffect>) {
        let Some(id) = self.commits.appended(outcome.ok()).and_then(|(_, mut ids)| ids.pop()) else { return };
        if let Err(error) = outcome {
            fx.push(TxnEffect::Trace(Event::TxnRefused { tp: self.tp }));
            match self.pending.remove(&id) {
                Some(mut change) if change.waiter.is_some() => change.fail(error, fx),
                _ => self.timers.set(at.now + TRY_AGAIN, id),
            }
            return;
        }
        let decides =
            self.pending.get(&id).and_then(|change| change.next.as_ref()).is_some_and(Transaction::is_prepared);
        if decides && !self.rules.on(Rule::TxnDecisionCommitted) {
            return self.stored(at, id, fx);
        }
        // The record may be committed at any later time, so the change stays pending even if its request times out.
        // deviation[broker.txn-committed-only]
        self.commits.wait(Millis::MAX, id);
    }

    fn high_watermark(&mut self, at: &StepContext<'_>, high_watermark: i64, fx: &mut Vec<TxnEffect>) {
        self.commits.commit(high_watermark);
        if self.stage == Stage::Loaded && self.rules.holds(Rule::TxnDecisionCommitted, self.commits.is_committed()) {
            self.activate(at, fx);
        }
        while let Some((id, _)) = self.commits.next_committed() {
            self.stored(at, id, fx);
        }
    }

    fn broken_invariant(&self, unanswered: usize) -> Option<&'static str> {
        invariants::first(self, unanswered).filter(|_| self.stage == Stage::Active)
    }

    fn next_timer(&self) -> Option<Millis> {
        (self.stage == Stage::Active).then(|| self.timers.next())
    }

    fn tick(&mut self, at: &StepContext<'_>, fx: &mut Vec<TxnEffect>) {
        if self.stage == Stage::Active {
            self.run_timer(at, fx);
        }
    }

    fn resign(mut self, fx: &mut Vec<TxnEffect>) {
        if self.stage == Stage::Active {
            fx.push(TxnEffect::Trace(Event::TxnUnload { tp: self.tp }));
        }
        let error = ResponseError::NotCoordinator;
        self.pending.values_mut().for_each(|change| change.fail(error, fx));
        fx.extend(self.marker_request.map(|token| TxnEffect::Reply { token, response: Err(error) }));
    }
}
