//! The transaction coordinator of one partition of `__transaction_state` (KIP-98, KIP-890).
//!
//! A transactional producer writes to several partitions, and either all its records count or none. This is a two-phase
//! commit. The coordinator first stores its **decision** in its own log, and then has a **marker** with that decision
//! appended to each partition of the transaction. Consumers with `read_committed` wait for the marker, and skip aborted
//! records.
//!
//! A producer is known by its **transactional id**, which hashes to this coordinator's partition. The coordinator gives
//! each process a producer id and a **producer epoch**. A higher epoch fences all earlier processes, the **zombies**.
//!
//! # The states of a transactional id
//!
//! ```text
//!                            ┌─ commit ─▶ PrepareCommit ── all markers written ─▶ CompleteCommit ─┐
//! Empty ── add ─▶ Ongoing ───┤                                                                    │
//!                    ▲       └─ abort ──▶ PrepareAbort ─── all markers written ─▶ CompleteAbort ──┤
//!                    └───────────────── add, for the next transaction ────────────────────────────┘
//! ```
//!
//! A timeout or a new process also aborts an ongoing transaction. With KIP-890, a producer may abort even if no
//! transaction is ongoing. InitProducerId leads from a complete state back to `Empty`, and an id that stays unused for
//! transactional.id.expiration.ms is deleted.
//!
//! Each change of state is one record, and is **pending** until that record is committed. Only then does it take
//! effect, and its request gets the response. An id has at most one pending change, and requests that would need
//! another get CONCURRENT_TRANSACTIONS, which clients retry.
//!
//! # The normal path
//!
//! 1. InitProducerId gives the process its producer id and a new epoch ([`TxnRequest::Init`]).
//! 2. Each partition is added to the transaction before its first record ([`TxnRequest::Add`]). The records themselves
//!    go to the partitions' leaders, not through the coordinator.
//! 3. EndTxn stores the decision ([`TxnRequest::End`]). The producer gets its response once the decision is committed,
//!    without waiting for the markers.
//! 4. The host delivers the markers. When every partition has committed its marker, the coordinator stores the
//!    completion.
//!
//! # Two protocols
//!
//! The code calls the protocol before KIP-890 `older`.
//!
//! | | before KIP-890 | with KIP-890 (`transaction.version` 2) |
//! |---|---|---|
//! | who adds a partition | the producer; the leader verifies that it did | the partition's leader |
//! | EndTxn raises the epoch | no | yes, so each transaction has its own |
//! | a late EndTxn or marker | can end the next transaction (KAFKA-17754) | is recognised by its epoch |
//!
//! # What can go wrong
//!
//! `specs/transactions.md` has all the rules, each with the failure that it prevents. The rules for records, markers
//! and consumers are in [`Partition`](crate::Partition).
//!
//! - **A process dies in mid-transaction.** Its successor first aborts that transaction (`txn.init-aborts`), and waits
//!   for the markers (`txn.init-waits`). Without a successor, the transaction times out.
//! - **A zombie goes on.** Each new process gets a new epoch (`txn.init-epoch`), and so does each abort that the
//!   producer did not ask for (`txn.fence-epoch`, `txn.timeout-epoch`). Requests with an old epoch are refused
//!   (`txn.add-epoch`, `txn.end-epoch`).
//! - **The response to EndTxn is lost.** The repeated request gets the same response (`txn.end-retry`), and a request
//!   for the other outcome is refused (`txn.one-outcome`). With KIP-890, a late copy cannot end the next transaction
//!   (`txn.new-epoch`).
//! - **A partition gets no marker.** Its consumers would wait for ever. No partition is added after the decision
//!   (`txn.add-waits`), and the transaction is complete only when all have their marker (`txn.complete-marked`,
//!   `txn.complete-once`).
//! - **The coordinator fails over.** No response or marker reveals a decision before it is committed
//!   (`txn.decision-committed`). The next coordinator reads the whole log first (`txn.load-first`), waits until
//!   that log is committed (`txn.load-committed`), and sends the markers of decided transactions again
//!   (`txn.resume-markers`).
//! - **A deposed coordinator does not know it.** It can store nothing, but its memory is outdated. A final response
//!   that stores nothing waits until the coordinator has confirmed that it has no successor (`txn.reply-current`,
//!   `txn.verify-current`).
//! - **A producer id runs out of epochs.** Epochs have 16 bits. The highest is kept for the markers that fence the last
//!   producer (`txn.last-epoch`), and the transactional id continues with a new producer id (`txn.init-new-id`,
//!   `txn.end-new-id`).
//!
//! # What the host does
//!
//! [`TransactionCoordinator`] is a [`Machine`]: the host appends its records and reports the high watermark. The host
//! also supplies an unused producer id when a request needs one ([`TxnReply::NeedsProducerId`]), and delivers the
//! markers. It fetches them with [`TxnRequest::NextMarkers`], and reports each partition that has committed its marker
//! with [`TxnRequest::Marked`]. It confirms its leadership for the responses in [`Machine::held`].
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `decide.rs` | the guards: what InitProducerId, AddPartitionsToTxn and EndTxn do in each state |
//! | `requests.rs` | turns the result of those guards into an event, a record and a response |
//! | `state.rs` | the state of one transactional id, and its record |
//! | `markers.rs` | from the decision to the completion |
//! | `timers.rs` | timeouts, expiry, and retries of failed appends |
//! | `admin.rs` | ListTransactions and DescribeTransactions |
//! | `messages.rs`, `invariants.rs` | requests and settings, and what holds between steps |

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
use crate::{Commits, HeldResponses, Machine, Millis, Rules, StepContext, Token};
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
    held: HeldResponses<TxnResponse>,
    /// For each decided transaction: the number of its decision, and the partitions that lack their marker.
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
    /// The state after the change. `None` deletes the id.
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
    /// Responds to the waiting request with the error for a failed or late append.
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
            held: HeldResponses::new(tp, rules, |_| Err(ResponseError::NotCoordinator)),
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

    /// Tools may look at the loaded state before it is committed, because nothing follows from what they see.
    fn check_loaded(&self) -> Result<(), ResponseError> {
        if self.stage == Stage::Loaded { Ok(()) } else { self.check_active() }
    }

    /// Starts to serve requests: event `txn-load`.
    fn activate(&mut self, at: &StepContext<'_>, fx: &mut Vec<TxnEffect>) {
        self.stage = Stage::Active;
        self.timers.start(at.now, &self.config);
        // The log has each decision, but not which partitions have their marker. So all markers are sent again, and a
        // partition accepts a second copy (`txn.marker-again`).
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
            // The completion is committed, or no transaction was decided.
            self.unmarked.remove(&id);
        } else if before.is_none_or(|before| before.phase != phase) {
            self.send_markers(at, id, fx);
        }
    }
}

impl Machine for TransactionCoordinator {
    /// An unused producer id, for a request that got the reply [`TxnReply::NeedsProducerId`].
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
                Some(value) => self.transactions.insert(id, Transaction::from_record(value, self.rules)?),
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
            // Nothing has changed. A client retries by itself, and a change without a request is retried by a timer.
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
        // Otherwise an abort could follow a commit that is still in the log. deviation[broker.txn-committed-only]
        self.commits.wait(Millis::MAX, id);
    }

    fn high_watermark(&mut self, at: &StepContext<'_>, high_watermark: i64, fx: &mut Vec<TxnEffect>) {
        self.commits.commit(high_watermark);
        // The loaded log may end with a decision that the next leader lacks. No marker is sent for it before the
        // commit.
        if self.stage == Stage::Loaded && self.rules.holds(Rule::TxnLoadCommitted, self.commits.is_committed()) {
            self.activate(at, fx);
        }
        while let Some((id, _)) = self.commits.next_committed() {
            self.stored(at, id, fx);
        }
    }

    fn held(&mut self) -> Option<&mut HeldResponses<TxnResponse>> {
        Some(&mut self.held)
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
        self.held.refuse(fx);
        fx.extend(self.marker_request.map(|token| TxnEffect::Reply { token, response: Err(error) }));
    }
}
