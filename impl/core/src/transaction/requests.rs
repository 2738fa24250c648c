//! Turns the decision about a request into its event, its record and its response.

use bellwether_trace::{Event, TxnAdd, TxnEnd, TxnInit, TxnOutcome, TxnVerify};
use bellwether_wire::ResponseError;

use super::decide::{RequestDecision, Situation};
use super::state::KIP_890;
use super::{Pending, TransactionCoordinator, TxnEffect, TxnReply, TxnRequest, Waiter, response_error};
use crate::{Millis, StepContext, Token};

/// The immediate response. `None` if the response comes in a later step.
type Handled = Result<Option<TxnReply>, ResponseError>;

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
                self.carry_out(at, token, &id, decision, event, fx)
            }
            TxnRequest::Add { id, producer, partitions, older } => {
                let decision = self.situation(at, &id, unused_id)?.add(producer, &partitions, older);
                let refused = matches!(decision, RequestDecision::Refuse(_));
                let partitions = if refused { Vec::new() } else { partitions.into_iter().collect() };
                let event = |outcome| Event::TxnAdd(TxnAdd { tp, id: id.clone(), producer, partitions, outcome });
                self.carry_out(at, token, &id, decision, event, fx)
            }
            TxnRequest::End { id, producer, commit, older } => {
                let decision = self.situation(at, &id, unused_id)?.end(producer, commit, older);
                let event = |outcome| Event::TxnEnd(TxnEnd { tp, id: id.clone(), producer, commit, older, outcome });
                self.carry_out(at, token, &id, decision, event, fx)
            }
            // A decision that is not committed yet need not block the verification. If the decision's marker reaches
            // the partition before the record, it invalidates the leader's permit (`txn.verify-guard`). Otherwise the
            // marker follows the record, and ends the transaction that includes it.
            TxnRequest::Verify { id, producer, partitions } => {
                let situation = self.situation(at, &id, unused_id)?;
                let txn = situation.owned_by(producer).map_err(response_error)?;
                if txn.is_prepared() {
                    return Err(ResponseError::ConcurrentTransactions);
                }
                let (partitions, missing): (Vec<_>, Vec<_>) =
                    partitions.into_iter().partition(|p| txn.partitions.contains(p));
                if !partitions.is_empty() {
                    fx.push(TxnEffect::Trace(Event::TxnVerify(TxnVerify { tp, id, producer, partitions })));
                }
                Ok(Some(TxnReply::Missing(missing.into_iter().collect())))
            }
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
        token: Token,
        id: &str,
        decision: RequestDecision,
        event: impl FnOnce(TxnOutcome) -> Event,
        fx: &mut Vec<TxnEffect>,
    ) -> Handled {
        let (response, next) = match decision {
            RequestDecision::Store(next) => (Ok(TxnReply::Done(next.next_producer())), next),
            RequestDecision::Fence(next) => (Err(ResponseError::ConcurrentTransactions), next),
            RequestDecision::Repeat(producer) => {
                fx.push(TxnEffect::Trace(event(TxnOutcome::Repeats)));
                return Ok(Some(TxnReply::Done(producer)));
            }
            RequestDecision::Refuse(error) => {
                fx.push(TxnEffect::Trace(event(TxnOutcome::Refuses(error))));
                return Err(response_error(error));
            }
            RequestDecision::Busy => return Err(ResponseError::ConcurrentTransactions),
            RequestDecision::NeedsProducerId => return Ok(Some(TxnReply::NeedsProducerId)),
        };
        let event = event(TxnOutcome::Stores(next.traced_record(at)));
        // The request waits for the commit, but no longer than the transaction's timeout.
        let waiter = Waiter { token, response, deadline: at.now + Millis::try_from(next.timeout_ms).unwrap_or(0) };
        self.store(at, id, Pending { next: Some(next), waiter: Some(waiter) }, event, fx);
        Ok(None)
    }
}
