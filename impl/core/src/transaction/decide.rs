//! What a request does to a transactional id: the guards of the protocol, in Kafka's order (`TransactionCoordinator`).

use std::collections::BTreeSet;

use bellwether_trace::{Producer, Rule, TxnError, TxnPartition, TxnPhase};

use super::state::{LAST_EPOCH, Transaction};
use crate::Rules;

/// What the coordinator does with a request.
pub(super) enum RequestDecision {
    /// Store this state, then report success.
    Store(Transaction),
    /// Store this abort of the open transaction. The client gets CONCURRENT_TRANSACTIONS, and repeats its request.
    Fence(Transaction),
    /// The request repeats one that has succeeded: report success again, and store nothing.
    Repeat(Producer),
    Refuse(TxnError),
    /// CONCURRENT_TRANSACTIONS.
    Busy,
    /// The host must repeat the request with an unused producer id.
    NeedsProducerId,
}

/// Everything that the decision about a request depends on, besides the request itself.
pub(super) struct Situation<'a> {
    pub rules: Rules,
    /// The state in effect.
    pub txn: Option<&'a Transaction>,
    /// The id has a change that is not committed yet.
    pub pending: bool,
    /// A producer id that the coordinator may give out, if the host has supplied one.
    pub unused_id: Option<i64>,
    /// The cluster's transaction.version is below KIP-890's.
    pub older_cluster: bool,
    pub wall: i64,
}

impl Transaction {
    /// Whether a producer with this epoch is the current one.
    fn has_epoch(&self, rules: Rules, epoch: i16) -> bool {
        // No producer may use the epoch above `LAST_EPOCH`, because it could not be fenced (KAFKA-20090).
        epoch == self.producer.epoch && rules.holds(Rule::TxnLastEpoch, epoch <= LAST_EPOCH)
    }

    /// Whether the last change replaced this producer's id, because that id had run out of epochs.
    fn has_replaced(&self, producer: Producer) -> bool {
        self.previous_id == Some(producer.id) && producer.epoch >= LAST_EPOCH
    }
}

impl Situation<'_> {
    /// Whether the markers of a decision are being written.
    fn is_prepared(&self) -> bool {
        self.txn.is_some_and(Transaction::is_prepared)
    }

    /// InitProducerId. `claimed` is the id and epoch of a running producer that wants a new epoch (KIP-360), and `None`
    /// for a new process.
    pub fn init(&self, timeout_ms: i32, claimed: Option<Producer>) -> RequestDecision {
        // A new state would replace the decided transaction, and its remaining partitions would never get their marker.
        if self.pending || !self.rules.holds(Rule::TxnInitWaits, !self.is_prepared()) {
            return RequestDecision::Busy;
        }
        let empty = |id, epoch| Transaction::empty(Producer { id, epoch }, timeout_ms, self.wall);
        let Some(txn) = self.txn else {
            return self.unused_id.map_or(RequestDecision::NeedsProducerId, |id| RequestDecision::Store(empty(id, 0)));
        };
        let Producer { id, epoch } = txn.producer;
        if claimed.is_some_and(|claimed| claimed.id != id && !txn.has_replaced(claimed)) {
            return RequestDecision::Refuse(TxnError::ProducerFenced);
        }
        // The abort raises the epoch, so its markers make the partitions refuse the earlier process. Otherwise that
        // process could commit the rest of a transaction whose beginning was aborted (KAFKA-5231).
        if !self.rules.holds(Rule::TxnInitAborts, txn.phase != TxnPhase::Ongoing) {
            let next = txn.fenced(self.rules, self.rules.on(Rule::TxnFenceEpoch), self.older_cluster, self.wall);
            return next.map_or(RequestDecision::Busy, RequestDecision::Fence);
        }
        // A producer that missed the response claims the same epoch again, and gets the current epoch without another
        // raise. Any other old epoch belongs to a zombie.
        let previous_epoch = claimed.map(|claimed| claimed.epoch);
        let repeated = previous_epoch.is_some_and(|claimed| claimed != epoch);
        let is_previous = self.rules.holds(Rule::TxnBumpEpoch, previous_epoch == txn.previous_epoch);
        if repeated && !(is_previous && self.rules.on(Rule::TxnBumpRetry)) {
            return RequestDecision::Refuse(TxnError::ProducerFenced);
        }
        let raises = !repeated && self.rules.on(Rule::TxnInitEpoch);
        // When the epochs are used up, the transactional id continues with a new producer id. The old one is remembered
        // for a repeated request.
        let (next, previous_id) = match (epoch.saturating_add(i16::from(raises)), self.unused_id) {
            (epoch, _) if self.rules.holds(Rule::TxnInitNewId, epoch <= LAST_EPOCH) => {
                (empty(id, epoch), txn.previous_id.filter(|_| repeated))
            }
            (_, Some(unused)) => (empty(unused, 0), Some(id)),
            (_, None) => return RequestDecision::NeedsProducerId,
        };
        RequestDecision::Store(Transaction { previous_id, previous_epoch, older: txn.older, ..next })
    }

    /// AddPartitionsToTxn.
    pub fn add(&self, producer: Producer, partitions: &BTreeSet<TxnPartition>, older: bool) -> RequestDecision {
        // The producer may already use the id that the completion is about to store (KAFKA-18660).
        let waits = self.rules.on(Rule::TxnNewIdWaits) || self.txn.is_none_or(|txn| txn.next_id != Some(producer.id));
        // The decision has fixed which partitions get a marker. One that is added later would get none.
        if self.pending || waits && !self.rules.holds(Rule::TxnAddWaits, !self.is_prepared()) {
            return RequestDecision::Busy;
        }
        let Some(txn) = self.txn.filter(|txn| txn.producer.id == producer.id) else {
            return RequestDecision::Refuse(TxnError::InvalidProducerIdMapping);
        };
        if !self.rules.holds(Rule::TxnAddEpoch, txn.has_epoch(self.rules, producer.epoch)) {
            return RequestDecision::Refuse(TxnError::ProducerFenced);
        }
        if txn.phase == TxnPhase::Ongoing && partitions.is_subset(&txn.partitions) {
            return RequestDecision::Repeat(txn.producer);
        }
        // Only the mutant without `txn.add-waits` gets here with a decided transaction, which then keeps its outcome.
        let mut next = if txn.is_prepared() { txn.clone() } else { txn.in_phase(TxnPhase::Ongoing, older, self.wall) };
        next.partitions.extend(partitions.iter().cloned());
        RequestDecision::Store(next)
    }

    /// The transaction, if this is its current producer.
    pub fn owned_by(&self, producer: Producer) -> Result<&Transaction, TxnError> {
        let txn = self.txn.filter(|txn| txn.producer.id == producer.id).ok_or(TxnError::InvalidProducerIdMapping)?;
        if txn.has_epoch(self.rules, producer.epoch) { Ok(txn) } else { Err(TxnError::ProducerFenced) }
    }

    /// EndTxn.
    pub fn end(&self, producer: Producer, commit: bool, older: bool) -> RequestDecision {
        let Some(txn) = self.txn else { return RequestDecision::Refuse(TxnError::InvalidProducerIdMapping) };
        let raises = !older && self.rules.on(Rule::TxnNewEpoch);
        // `overturns` can be true only in the mutant without `txn.one-outcome`.
        let agrees = self.rules.holds(Rule::TxnOneOutcome, txn.outcome() == Some(commit));
        let overturns = agrees && txn.outcome() != Some(commit);
        let busy = self.pending || (txn.is_prepared() && !overturns);
        // With KIP-890 this comes before the checks of id and epoch. The producer may already use the id and epoch that
        // the completion is about to store, and must retry rather than be fenced (KAFKA-18464).
        if raises && busy {
            return RequestDecision::Busy;
        }
        let replaced = raises && txn.has_replaced(producer);
        if txn.producer.id != producer.id && !replaced {
            return RequestDecision::Refuse(TxnError::InvalidProducerIdMapping);
        }
        // With KIP-890 the first EndTxn has raised the epoch, so a retry has the previous epoch. The retry is accepted
        // only until the next transaction begins, and so cannot end that transaction (KAFKA-17754).
        // If the decision has kept the epoch, the epoch before it may be a zombie's. deviation[broker.txn-zombie-retry]
        let may_retry = !txn.older || self.older_cluster || txn.previous_epoch == Some(producer.epoch);
        let previous = replaced || may_retry && producer.epoch.checked_add(1) == Some(txn.producer.epoch);
        let repeated = raises && previous && txn.outcome().is_some() && self.rules.on(Rule::TxnEndRetry);
        if !self.rules.holds(Rule::TxnEndEpoch, repeated || txn.has_epoch(self.rules, producer.epoch)) {
            return RequestDecision::Refuse(TxnError::ProducerFenced);
        }
        if busy {
            return RequestDecision::Busy;
        }
        // Only the mutant without `txn.one-outcome` gets here with a decided transaction.
        if txn.is_prepared() {
            return RequestDecision::Store(txn.decided(commit, false, older, self.wall));
        }
        // The coordinator has aborted the last epoch's transaction. The response to a retry would have the largest epoch,
        // so the producer's own abort counts as a new one, which replaces its id (KAFKA-20090).
        let is_used_up = repeated && agrees && !self.rules.holds(Rule::TxnLastEpoch, txn.producer.epoch <= LAST_EPOCH);
        // With KIP-890 a producer cannot know whether a partition was added, so it may abort even if no transaction is
        // open.
        if txn.phase == TxnPhase::Ongoing || (raises && !commit && (!repeated || is_used_up)) {
            let mut next = txn.decided(commit, raises, older, self.wall);
            if is_used_up {
                next.previous_epoch = txn.previous_epoch;
            }
            // If the markers take the very last epoch, the producer continues with a new producer id.
            return match (next.producer.epoch, self.unused_id) {
                (epoch, _) if self.rules.holds(Rule::TxnEndNewId, epoch <= LAST_EPOCH) => RequestDecision::Store(next),
                (_, None) => RequestDecision::NeedsProducerId,
                (_, next_id) => RequestDecision::Store(Transaction { next_id, ..next }),
            };
        }
        // No transaction is open. The request is valid only as a repetition of the one that ended the last transaction.
        match txn.outcome().is_some() && agrees && (repeated || !raises) {
            true => RequestDecision::Repeat(txn.producer),
            false => RequestDecision::Refuse(TxnError::InvalidTxnState),
        }
    }
}
