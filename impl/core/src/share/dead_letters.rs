//! A record is archived only after its dead letter has been written (KIP-1191). If the leader is lost in between, the
//! next one delivers the record again, so a record may get two dead letters, but never none.
//!
//! For the rest of the protocol, a write to the share coordinator is merely slow, or a lock expires late.
//!
//! deviation[broker.share-dead-letters]

use std::ops::Range;

use bellwether_trace::{RecordState, StateRange, TopicPartition};
use bellwether_wire::ResponseError;

use super::{
    Acknowledgement, CallId, DeadRecords, LockId, ShareEffect, ShareLeader, SharePartition, ShareSettings, ShareWrite,
};

/// What waits for dead letters.
#[derive(Debug)]
pub(super) enum Postponed {
    /// A write to the share coordinator. Until it has succeeded, the start offset does not pass its records.
    Write(ShareWrite),
    /// The end of a lock, in the state that this call has loaded. An expiry cannot be undone, so all of it waits.
    Expiry { loaded_by: CallId, lock: LockId },
}

impl ShareLeader {
    /// The outcome of [`ShareEffect::Report`]. An error means that this broker no longer leads the partition.
    pub fn reported(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<(), ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        match (self.postponed.remove(&call), outcome) {
            (Some(Postponed::Write(write)), Ok(())) => fx.push(ShareEffect::Write { tp, call, write }),
            (Some(Postponed::Write(_)), Err(_)) => self.written(tp, call, outcome, fx),
            (Some(Postponed::Expiry { loaded_by, lock }), _) => {
                let Some(state) = self.partition(tp).filter(|state| state.loaded_by == loaded_by) else { return };
                match (outcome, state.records.offsets_of(lock)) {
                    (Ok(()), Some(offsets)) => self.expire(tp, lock, offsets, fx),
                    (Ok(()), None) => {}
                    (Err(_), _) => self.drop_state(tp, fx),
                }
            }
            (None, _) => {}
        }
    }

    /// Asks for dead letters, and notes what waits for them.
    pub(super) fn report(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        dead: Vec<DeadRecords>,
        postponed: Postponed,
        fx: &mut Vec<ShareEffect>,
    ) {
        self.postponed.insert(call, postponed);
        fx.push(ShareEffect::Report { tp, call, dead });
    }
}

impl SharePartition {
    /// The records that the end of this lock would archive, if the group has a dead-letter topic.
    pub(super) fn dead_at_expiry(&self, settings: &ShareSettings, lock: LockId) -> Vec<DeadRecords> {
        let Some(offsets) = self.records.offsets_of(lock).filter(|_| settings.has_dead_letters) else {
            return Vec::new();
        };
        let in_flight = self.records.within(offsets.start.max(self.start)..offsets.end.max(self.start));
        let held = in_flight.filter(|(_, record)| record.lock == Some(lock) && record.state == RecordState::Acquired);
        held.filter(|(_, record)| self.released(settings, record.deliveries) == RecordState::Archived)
            .map(|(offsets, record)| DeadRecords { offsets, deliveries: record.deliveries, is_rejected: false })
            .collect()
    }
}

/// The records that a write archives unprocessed. `sent` has the acknowledgements that caused it.
pub(super) fn dead_in(write: &ShareWrite, sent: &[(Range<i64>, Acknowledgement)]) -> Vec<DeadRecords> {
    let is_archived = |range: &&StateRange| range.state == RecordState::Archived && range.offsets.start >= write.start;
    let dead = |StateRange { offsets, deliveries, .. }: &StateRange| {
        let place = sent.partition_point(|(acknowledged, _)| acknowledged.end <= offsets.start);
        let kind = sent.get(place).map(|(_, kind)| *kind);
        let is_rejected = kind == Some(Acknowledgement::Reject);
        (kind != Some(Acknowledgement::Gap)).then(|| DeadRecords {
            offsets: offsets.clone(),
            deliveries: *deliveries,
            is_rejected,
        })
    };
    write.ranges.iter().filter(is_archived).filter_map(dead).collect()
}
