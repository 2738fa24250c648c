//! A leader's part in transactions: it verifies a transaction with the coordinator before the first record, and accepts
//! the marker that ends it (KIP-98, KIP-890).

use std::collections::BTreeMap;

use bellwether_trace::{Event, MarkerOutcome, Producer, Rule, TxnAppend, TxnAsk, TxnError, TxnMarker};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use super::{Partition, Produced};
use crate::transaction::response_error;
use crate::{Effects, MarkerSource, Millis, Token, TransactionMarker};

/// How a leader verifies a transaction with the coordinator before its first record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verification {
    /// The leader has the coordinator add the partition to the transaction (KIP-890).
    Add,
    /// The leader asks whether the producer has added the partition.
    Confirm,
    /// The leader does not verify: transaction.partition.verification.enable is off.
    Off,
}

/// Lets one request append to a transaction (Kafka's `VerificationGuard`). If it [needs
/// verification](Permit::needs_verification), the shell uses it only after the coordinator has agreed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Permit {
    producer: Producer,
    pub(super) leader_epoch: i32,
    verification: Verification,
    guard: Option<u64>,
    /// The batch has sequence numbers. Those of group coordinators have none.
    pub(super) sequenced: bool,
}

impl Permit {
    /// Whether the coordinator must be asked.
    pub fn needs_verification(&self) -> bool {
        self.guard.is_some()
    }

    /// The producer that it is for.
    pub fn producer(&self) -> Producer {
        self.producer
    }
}

/// A leader's open verifications, by producer id.
#[derive(Clone, Debug, Default)]
pub(super) struct VerificationGuards {
    open: BTreeMap<i64, VerificationGuard>,
    issued: u64,
}

/// One producer's open verification (Kafka's `VerificationStateEntry`).
#[derive(Clone, Copy, Debug)]
struct VerificationGuard {
    /// Distinguishes this verification from earlier and later ones of the producer.
    number: u64,
    /// The highest producer epoch in which the coordinator was asked to add the partition.
    added: Option<i16>,
    /// The highest producer epoch among the requests, and the lowest sequence number that they have in that epoch.
    first: (i16, i32),
    /// The time of the last request, in ms since 1970.
    asked_ms: i64,
}

impl VerificationGuards {
    fn issue(&mut self, wall: i64, producer: Producer, sequence: i32, verification: Verification) -> u64 {
        let first = (producer.epoch, sequence);
        let guard = self.open.entry(producer.id).or_insert_with(|| {
            self.issued += 1;
            VerificationGuard { number: self.issued, added: None, first, asked_ms: wall }
        });
        if first.0 > guard.first.0 || (first.0 == guard.first.0 && first.1 < guard.first.1) {
            guard.first = first;
        }
        guard.added = guard.added.max((verification == Verification::Add).then_some(producer.epoch));
        guard.asked_ms = wall;
        guard.number
    }

    /// Whether an earlier batch of the same producer is still being verified. This batch must not overtake one that the
    /// coordinator has delayed (KAFKA-14920). As in Kafka, a late copy from an earlier transaction in the same epoch
    /// counts too, until a marker ends the verification.
    pub(super) fn is_overtaking(&self, batch: &BatchHeader) -> bool {
        self.open.get(&batch.producer_id).is_some_and(|guard| batch.base_sequence > guard.first.1)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Drops the verifications of requests that were refused and never repeated.
    pub(super) fn expire(&mut self, before: i64) {
        self.open.retain(|_, guard| guard.asked_ms > before);
    }
}

impl Partition {
    /// The first step of a transactional append: event `txn-ask`, unless the transaction is open here already.
    /// `sequence` is the batch's first sequence number, none for a group coordinator's batch; `wall` is in ms since
    /// 1970.
    ///
    /// Errors: NOT_LEADER_OR_FOLLOWER, INVALID_PRODUCER_EPOCH (`UnifiedLog.maybeStartTransactionVerification`).
    pub fn ask(
        &mut self,
        wall: i64,
        producer: Producer,
        sequence: Option<i32>,
        verification: Verification,
        fx: &mut Effects,
    ) -> Result<Permit, ResponseError> {
        self.check_client(-1)?;
        let mut permit = Permit {
            producer,
            leader_epoch: self.leader_epoch,
            verification,
            guard: None,
            sequenced: sequence.is_some(),
        };
        if verification == Verification::Off {
            return Ok(permit);
        }
        // A late record could otherwise open a transaction that the coordinator does not know. Nobody would end that
        // transaction, and the last stable offset would stop for good (KAFKA-14402).
        if !self.rules.holds(Rule::TxnVerifyFirst, self.is_open_for(producer)?) {
            let guard = self.guards.issue(wall, producer, sequence.unwrap_or(0), verification);
            let older = verification != Verification::Add;
            fx.trace(Event::TxnAsk(TxnAsk { tp: self.tp, producer, guard, older }));
            permit.guard = Some(guard);
        }
        Ok(permit)
    }

    /// Whether this producer's transaction is open here. INVALID_PRODUCER_EPOCH if it has been fenced.
    fn is_open_for(&self, producer: Producer) -> Result<bool, ResponseError> {
        let Some(known) = self.producers.producer(producer.id) else { return Ok(false) };
        if !self.rules.holds(Rule::TxnRecordEpoch, producer.epoch >= known.epoch) {
            return Err(ResponseError::InvalidProducerEpoch);
        }
        // With KIP-890, a record of the next epoch can arrive before the marker of the open transaction, and must not
        // join that transaction (KAFKA-18575).
        Ok(known.txn_first_offset >= 0 && self.rules.holds(Rule::TxnOpenSameEpoch, producer.epoch == known.epoch))
    }

    /// Whether a batch may join its producer's transaction, or open it. Returns the event.
    pub(super) fn check_permit(
        &self,
        batch: &BatchHeader,
        permit: Option<&Permit>,
    ) -> Result<TxnAppend, ResponseError> {
        let producer = Producer { id: batch.producer_id, epoch: batch.producer_epoch };
        let permit = permit.filter(|permit| permit.producer == producer).ok_or(ResponseError::InvalidTxnState)?;
        let event = TxnAppend { tp: self.tp, producer, guard: None, unverified: false };
        if self.is_open_for(producer)? {
            return Ok(event);
        }
        if permit.verification == Verification::Off {
            return Ok(TxnAppend { unverified: true, ..event });
        }
        if !self.is_verified(permit) {
            return Err(ResponseError::InvalidTxnState);
        }
        // An unknown producer may normally start with any sequence number, but with KIP-890 every transaction starts at
        // 0.
        let begins_at_0 = self.guards.open.get(&producer.id).is_some_and(|guard| guard.added.is_some());
        if begins_at_0 && batch.base_sequence > 0 && self.producers.producer(producer.id).is_none() {
            return Err(ResponseError::OutOfOrderSequenceNumber);
        }
        Ok(TxnAppend { guard: permit.guard, ..event })
    }

    /// Whether a permit's verification is still open.
    fn is_verified(&self, permit: &Permit) -> bool {
        // A marker since the verification has removed the guard. Another request may have created a new one, so the
        // numbers must match too (KAFKA-14884).
        let guard = self.guards.open.get(&permit.producer.id);
        let valid = guard
            .zip(permit.guard)
            .is_some_and(|(guard, own)| self.rules.holds(Rule::TxnVerifyOnce, guard.number == own));
        !self.rules.on(Rule::TxnVerifyFirst) || self.rules.holds(Rule::TxnVerifyGuard, valid)
    }

    /// Whether the shell should ask for another permit, because a marker has cancelled this one without fencing its
    /// producer. If the leader adds the partition, that marker may belong to the producer's previous transaction.
    pub fn should_verify_again(&self, permit: &Permit) -> bool {
        permit.verification == Verification::Add
            && permit.needs_verification()
            && permit.leader_epoch == self.leader_epoch
            && self.is_open_for(permit.producer) == Ok(false)
            && !self.is_verified(permit)
    }

    /// Notes that a batch joins its transaction. The transaction is then open here, so its verification is over.
    pub(super) fn join_transaction(&mut self, event: TxnAppend, fx: &mut Effects) {
        self.guards.open.remove(&event.producer.id);
        fx.trace(Event::TxnAppend(event));
    }

    /// Appends a marker with acks=all: events `txn-marker` and `produce`, and their consequences. `batch` is the header
    /// of its control batch.
    ///
    /// Errors: NOT_LEADER_OR_FOLLOWER, NOT_ENOUGH_REPLICAS, INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED.
    pub fn on_marker(
        &mut self,
        now: Millis,
        token: Token,
        marker: &TransactionMarker,
        batch: &BatchHeader,
        fx: &mut Effects,
    ) -> Result<Produced, ResponseError> {
        let end = self.check_append(now, -1, batch, fx)?;
        let TransactionMarker { producer, coordinator_epoch, commit, source } = *marker;
        let (tp, raised, forced) =
            (self.tp, source == MarkerSource::Coordinator, source == MarkerSource::Administrator);
        let event =
            |outcome| Event::TxnMarker(TxnMarker { tp, producer, coordinator_epoch, commit, raised, forced, outcome });
        if let Err(error) = self.check_marker(marker) {
            fx.trace(event(MarkerOutcome::Refuses(error)));
            return Err(response_error(error));
        }
        // The marker's epoch and time become the producer's. The branches below keep the earlier values only in
        // mutants.
        let mut noted = *batch;
        if let Some(known) = self.producers.producer(producer.id) {
            if !self.rules.on(Rule::TxnMarkerRaises) {
                noted.producer_epoch = known.epoch;
            }
            if !self.rules.on(Rule::TxnExpireSilent) {
                noted.max_timestamp = known.last_timestamp;
            }
        }
        // The marker ends the transaction, so it cancels any open verification. If the marker has raised the epoch
        // (KIP-890), a verification in the marker's own epoch is for the next transaction, and stays.
        let is_for_next = |guard: &VerificationGuard| raised && guard.added == Some(producer.epoch);
        if !self.guards.open.get(&producer.id).is_some_and(is_for_next) {
            self.guards.open.remove(&producer.id);
        }
        fx.trace(event(MarkerOutcome::Appends { epoch: noted.producer_epoch, timestamp: batch.max_timestamp }));
        let produced = self.append(token, -1, &noted, end, None, fx);
        self.note_coordinator(producer.id, coordinator_epoch);
        self.settle(fx);
        Ok(produced)
    }

    fn check_marker(&self, marker: &TransactionMarker) -> Result<(), TxnError> {
        let known = self.producers.producer(marker.producer.id);
        let (epoch, coordinator_epoch) = known.map_or((-1, -1), |known| (known.epoch, known.coordinator_epoch));
        let fits = match known {
            // With KIP-890 a marker has a higher epoch than its transaction, so a marker with the producer's current
            // epoch is a duplicate. The duplicate must not end the next transaction (KAFKA-19446). If no transaction is
            // open, the duplicate must succeed, or the coordinator would never complete the transaction (KAFKA-19999).
            Some(known) if marker.source == MarkerSource::Coordinator && marker.producer.epoch == epoch => {
                let open = known.txn_first_offset >= 0;
                self.rules.holds(Rule::TxnMarkerNewer, !open) && (open || self.rules.on(Rule::TxnMarkerAgain))
            }
            _ => self.rules.holds(Rule::TxnMarkerEpoch, marker.producer.epoch >= epoch),
        };
        if !fits {
            return Err(TxnError::InvalidProducerEpoch);
        }
        match self.rules.holds(Rule::TxnMarkerCoordinator, marker.coordinator_epoch >= coordinator_epoch) {
            true => Ok(()),
            false => Err(TxnError::TransactionCoordinatorFenced),
        }
    }

    /// Notes the coordinator epoch of an appended marker. The epoch is in the marker's record, not in the batch header,
    /// so on a follower the shell reads it and passes it in.
    pub fn note_coordinator(&mut self, producer_id: i64, coordinator_epoch: i32) {
        self.producers.set_coordinator_epoch(producer_id, coordinator_epoch);
    }
}
