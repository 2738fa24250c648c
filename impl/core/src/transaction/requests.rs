//! Turns the decision about a request into its event, its record and its response.

use std::collections::BTreeSet;

use bellwether_trace::{Event, Producer, Rule, TxnAdd, TxnEnd, TxnInit, TxnOutcome, TxnPartition, TxnVerify};
use bellwether_wire::ResponseError;

use super::decide::{RequestDecision, Situation};
use super::state::KIP_890;
use super::{Pending, TransactionCoordinator, TxnEffect, TxnReply, TxnRequest, TxnResponse, Waiter, response_error};
use crate::{Millis, StepContext, Token};

/// The immediate response. `None` if the response is among the effects, or comes in a later step.
type Handled = Result<Option<TxnReply>, ResponseError>;

/// Who waits for a response.
#[derive(Clone, Copy)]
enum Requester {
    Producer(Token),
    /// The leader of a partition, which verifies a producer's batch.
    Leader(Token),
}

impl TransactionCoordinator {
    /// Handles a request: event `txn-init`, `txn-add`, `txn-verify`, `txn-end` or `txn-complete`.
    pub(super) fn handle(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        unused_id: Option<i64>,
        request: TxnRequest,
        fx: &mut Vec<TxnEffect>,
    ) -> Handled {
        request.check(&self.config)?;
        let tp = self.tp;
        match request {
            TxnRequest::Init { id, timeout_ms, producer } => {
                let decision = self.situation(at, &id, unused_id)?.init(timeout_ms, producer);
                let event = |outcome| Event::TxnInit(TxnInit { tp, id: id.clone(), producer, outcome });
                self.carry_out(at, Requester::Producer(token), &id, decision, event, fx)
            }
            TxnRequest::Add { id, producer, partitions, older } => {
                let decision = self.situation(at, &id, unused_id)?.add(producer, &partitions, older);
                let refused = matches!(decision, RequestDecision::Refuse(_));
                let partitions = if refused { Vec::new() } else { partitions.into_iter().collect() };
                let event = |outcome| Event::TxnAdd(TxnAdd { tp, id: id.clone(), producer, partitions, outcome });
                // With KIP-890, this request is a leader's verification.
                let requester = if older { Requester::Producer(token) } else { Requester::Leader(token) };
                self.carry_out(at, requester, &id, decision, event, fx)
            }
            TxnRequest::End { id, producer, commit, older } => {
                let decision = self.situation(at, &id, unused_id)?.end(producer, commit, older);
                let event = |outcome| Event::TxnEnd(TxnEnd { tp, id: id.clone(), producer, commit, older, outcome });
                self.carry_out(at, Requester::Producer(token), &id, decision, event, fx)
            }
            TxnRequest::Verify { id, producer, partitions } => self.verify(at, token, id, producer, partitions, fx),
            TxnRequest::NextMarkers => {
                self.await_markers(token, fx);
                Ok(None)
            }
            TxnRequest::Marked { id, decision, partitions } => {
                self.marked(at, &id, decision, &partitions, fx);
                Ok(Some(TxnReply::Noted))
            }
        }
    }

    /// Tells a leader which of its partitions are not in the producer's transaction.
    fn verify(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        id: String,
        producer: Producer,
        partitions: BTreeSet<TxnPartition>,
        fx: &mut Vec<TxnEffect>,
    ) -> Handled {
        // A decision that is not committed yet need not block the verification. If the decision's marker reaches the
        // partition before the record, it invalidates the leader's permit (`txn.verify-guard`). Otherwise the marker
        // follows the record, and ends the transaction that includes it.
        let (event, response) = match self.situation(at, &id, None)?.owned_by(producer) {
            Err(error) => (None, Err(response_error(error))),
            Ok(txn) if txn.is_prepared() => return Err(ResponseError::ConcurrentTransactions),
            Ok(txn) => {
                let (partitions, missing): (Vec<_>, Vec<_>) =
                    partitions.into_iter().partition(|p| txn.partitions.contains(p));
                let verified = (!partitions.is_empty()).then_some(TxnVerify { tp: self.tp, id, producer, partitions });
                (verified.map(Event::TxnVerify), Ok(TxnReply::Missing(missing.into_iter().collect())))
            }
        };
        self.respond_from_memory(Requester::Leader(token), event, response, fx);
        Ok(None)
    }

    fn situation(
        &self,
        at: &StepContext<'_>,
        id: &str,
        unused_id: Option<i64>,
    ) -> Result<Situation<'_>, ResponseError> {
        self.check_active()?;
        Ok(Situation {
            rules: self.rules,
            txn: self.transactions.get(id),
            pending: self.pending.contains_key(id),
            unused_id,
            older_cluster: at.topics.transaction_version() < KIP_890,
            wall: at.wall,
        })
    }

    fn carry_out(
        &mut self,
        at: &StepContext<'_>,
        requester: Requester,
        id: &str,
        decision: RequestDecision,
        event: impl FnOnce(TxnOutcome) -> Event,
        fx: &mut Vec<TxnEffect>,
    ) -> Handled {
        let (response, next) = match decision {
            RequestDecision::Store(next) => (Ok(TxnReply::Done(next.next_producer())), next),
            RequestDecision::Fence(next) => (Err(ResponseError::ConcurrentTransactions), next),
            RequestDecision::Repeat(producer) => {
                self.respond_from_memory(requester, Some(event(TxnOutcome::Repeats)), Ok(TxnReply::Done(producer)), fx);
                return Ok(None);
            }
            RequestDecision::Refuse(error) => {
                let event = event(TxnOutcome::Refuses(error));
                self.respond_from_memory(requester, Some(event), Err(response_error(error)), fx);
                return Ok(None);
            }
            RequestDecision::Busy => return Err(ResponseError::ConcurrentTransactions),
            RequestDecision::NeedsProducerId => return Ok(Some(TxnReply::NeedsProducerId)),
        };
        let event = event(TxnOutcome::Stores(next.traced_record(at)));
        let (Requester::Producer(token) | Requester::Leader(token)) = requester;
        // The request waits for the commit, but no longer than the transaction's timeout.
        let waiter = Waiter { token, response, deadline: at.now + Millis::try_from(next.timeout_ms).unwrap_or(0) };
        self.store(at, id, Pending { next: Some(next), waiter: Some(waiter) }, event, fx);
        Ok(None)
    }

    /// Sends a response that stores nothing, once the coordinator has confirmed that it has no successor.
    fn respond_from_memory(
        &mut self,
        to: Requester,
        event: Option<Event>,
        response: TxnResponse,
        fx: &mut Vec<TxnEffect>,
    ) {
        match to {
            Requester::Producer(token) => self.held.respond(Rule::TxnReplyCurrent, event, token, response, fx),
            Requester::Leader(token) => self.held.respond(Rule::TxnVerifyCurrent, event, token, response, fx),
        }
    }
}
