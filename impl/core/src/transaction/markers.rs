//! From a decision to its completion: which partitions still need their marker (`TransactionMarkerChannelManager`).

use bellwether_trace::{Event, Rule, TxnChange, TxnPartition};

use super::{MarkerSource, Markers, Pending, TransactionCoordinator, TransactionMarker, TxnEffect, TxnReply};
use crate::{StepContext, Token};

impl TransactionCoordinator {
    /// Hands the markers of a committed decision to the host.
    pub(super) fn send_markers(&mut self, at: &StepContext<'_>, id: String, fx: &mut Vec<TxnEffect>) {
        let Some(txn) = self.transactions.get(&id) else { return };
        self.decisions += 1;
        self.unmarked.insert(id.clone(), (self.decisions, txn.partitions.clone()));
        if self.is_marked(&id) {
            // There are no partitions to mark. A timer stores the completion, because a step may append only once and
            // this one may have done so.
            return self.timers.set(at.now, id);
        }
        let marker = TransactionMarker {
            producer: txn.producer,
            coordinator_epoch: self.leader_epoch,
            commit: txn.outcome() == Some(true),
            source: if txn.older { MarkerSource::OlderProtocol } else { MarkerSource::Coordinator },
        };
        self.outbox.push(Markers { id, decision: self.decisions, marker, partitions: txn.partitions.clone() });
        self.hand_over_markers(fx);
    }

    /// Holds the host's request until there are markers. An earlier request that still waits gets an empty response.
    pub(super) fn await_markers(&mut self, token: Token, fx: &mut Vec<TxnEffect>) {
        self.hand_over_markers(fx);
        self.marker_request = Some(token);
        if !self.outbox.is_empty() {
            self.hand_over_markers(fx);
        }
    }

    fn hand_over_markers(&mut self, fx: &mut Vec<TxnEffect>) {
        if let Some(token) = self.marker_request.take() {
            fx.push(TxnEffect::Reply { token, response: Ok(TxnReply::Markers(std::mem::take(&mut self.outbox))) });
        }
    }

    /// Notes partitions that have their marker, and completes the transaction after the last one.
    pub(super) fn marked(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        decision: u64,
        partitions: &[TxnPartition],
        fx: &mut Vec<TxnEffect>,
    ) {
        let done = match self.unmarked.get_mut(id).filter(|(current, _)| *current == decision) {
            Some((_, unmarked)) => {
                partitions.iter().for_each(|partition| _ = unmarked.remove(partition));
                self.is_marked(id)
            }
            // The report is late or repeated, and is about an earlier transaction. It must not complete the current one
            // (KAFKA-10080).
            None => !self.rules.on(Rule::TxnCompleteOnce),
        };
        // If the id has a pending change, the completion is being stored already.
        if done && !self.pending.contains_key(id) {
            self.complete(at, id, fx);
        }
    }

    /// Whether the transaction is decided, and all its partitions have their marker.
    pub(super) fn is_marked(&self, id: &str) -> bool {
        self.unmarked
            .get(id)
            .is_some_and(|(_, unmarked)| self.rules.holds(Rule::TxnCompleteMarked, unmarked.is_empty()))
    }

    /// Stores the completion: event `txn-complete`.
    pub(super) fn complete(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<TxnEffect>) {
        let Some(next) = self.transactions.get(id).map(|txn| txn.completed(at.wall)) else { return };
        let event = Event::TxnComplete(TxnChange { tp: self.tp, id: id.to_owned(), state: next.traced_record(at) });
        self.store(at, id, Pending { next: Some(next), waiter: None }, event, fx);
    }
}
