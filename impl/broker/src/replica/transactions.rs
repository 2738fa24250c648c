//! A leader's steps for transactions: permits for their records, and their markers.

use std::sync::Arc;

use bellwether_core::{Permit, TransactionMarker, Verification};
use bellwether_trace::Producer;
use bellwether_wire::batch::{self, Marker};
use bellwether_wire::{Batch, ResponseError};

use super::{NOWHERE, Offline, Open, ProduceCall, Replica, token};
use crate::clock::wall_ms;

impl Replica {
    /// Asks the partition for a permit to append a batch with this first sequence number to a producer's transaction.
    pub(crate) fn permit(
        self: &Arc<Self>,
        producer: Producer,
        sequence: Option<i32>,
        verification: Verification,
    ) -> Result<Permit, ResponseError> {
        let inner = &mut *self.lock();
        inner.check_leader(-1)?;
        let permit = inner.partition.ask(wall_ms(), producer, sequence, verification, &mut inner.fx);
        self.carry_out(inner, &[]).map_err(|Offline| ResponseError::KafkaStorageError)?;
        permit
    }

    /// Whether a marker has cancelled this permit, and another verification can replace it.
    pub(crate) fn should_verify_again(&self, permit: &Permit) -> bool {
        self.lock_to_look().partition.should_verify_again(permit)
    }

    /// Appends a marker in this leader epoch (-1: in any), and returns the offset after it. Its acknowledgement goes to
    /// `slot` of `call`.
    pub(crate) fn mark(
        self: &Arc<Self>,
        leader_epoch: i32,
        marker: &TransactionMarker,
        call: &Arc<ProduceCall>,
        slot: usize,
    ) -> Result<i64, ResponseError> {
        let TransactionMarker { producer, coordinator_epoch, commit, .. } = *marker;
        let bytes = batch::build_marker(producer.id, producer.epoch, Marker { commit, coordinator_epoch }, wall_ms());
        let header = batch::parse_header(&bytes).map_err(|_| ResponseError::UnknownServerError)?;
        let inner = &mut *self.lock();
        self.check_coordinator(inner, leader_epoch)
            .map_err(|_| inner.closed.unwrap_or(ResponseError::NotLeaderOrFollower))?;
        let token = token();
        let produced = inner.partition.on_marker(self.runtime.clock.now(), token, marker, &header, &mut inner.fx);
        if produced.is_ok() {
            // Register the request before carrying out the effects, which may already acknowledge it.
            call.expect(slot, Open { token, replica: self.clone(), placed: NOWHERE });
            inner.waiting.insert(token, (call.clone(), slot));
        }
        self.carry_out(inner, &[Batch { header, bytes }]).map_err(|Offline| ResponseError::KafkaStorageError)?;
        produced.map(|produced| produced.end)
    }
}
