//! Local reads and writes of a partition that this node leads, for its coordinator.

use std::sync::Arc;

use bellwether_core::{BatchSender, Millis, Partition, Permit};
use bellwether_log::LogError;
use bellwether_sync::Notifier;
use bellwether_wire::{Batch, ResponseError, batch};
use bytes::{Bytes, BytesMut};

use super::{Inner, OFFSETS_TOPIC, Offline, Replica, token};

impl Replica {
    /// The leader epoch, if this replica leads.
    pub(crate) fn leading(&self) -> Option<i32> {
        let inner = self.lock();
        (inner.closed.is_none() && inner.partition.is_leader()).then(|| inner.partition.leader_epoch())
    }

    /// Queries the partition for its coordinator of this leader epoch. `None` if that coordinator must resign.
    pub(crate) fn ask_own<T>(&self, epoch: i32, question: impl FnOnce(&Partition) -> T) -> Option<T> {
        let inner = self.lock_to_look();
        self.check_coordinator(&inner, epoch).ok().map(|()| question(&inner.partition))
    }

    /// Checks that the coordinator of this leader epoch may go on. A group coordinator outlasts a reassignment that
    /// leaves it the leader. The others put their epoch into requests, and start anew.
    /// deviation[broker.coordinator-loads-anew]
    pub(super) fn check_coordinator(&self, inner: &Inner, epoch: i32) -> Result<(), ResponseError> {
        let goes_on = *self.topic == *OFFSETS_TOPIC && inner.partition.has_led_since(epoch);
        inner.check_leader(if goes_on { -1 } else { epoch })
    }

    /// The log's start and end and the high watermark, if the coordinator of this epoch may go on. The notifier
    /// fires once, when the high watermark advances.
    pub(crate) fn watch(&self, epoch: i32, notifier: Option<&Arc<Notifier>>) -> Option<(i64, i64, i64)> {
        let inner = &mut *self.lock();
        self.check_coordinator(inner, epoch).ok()?;
        if let Some(notifier) = notifier {
            inner.consumers.add(notifier);
        }
        let partition = &inner.partition;
        Some((partition.log_start(), partition.log_end(), partition.high_watermark()))
    }

    /// Appends this node's own batch with the acks that `acks` chooses. Fails like a producer's batch, or returns the
    /// offset after the batch and the high watermark. The caller waits until the high watermark reaches that offset.
    pub(crate) fn append_own(
        self: &Arc<Self>,
        now: Millis,
        epoch: i32,
        batch: Batch,
        permit: Option<&Permit>,
        acks: fn(&Partition) -> i16,
    ) -> Result<(i64, i64), ResponseError> {
        let inner = &mut *self.lock();
        self.check_coordinator(inner, epoch).map_err(|_| inner.closed.unwrap_or(ResponseError::NotLeaderOrFollower))?;
        let sender = BatchSender::with_permit(permit);
        let acks = acks(&inner.partition);
        let produced = inner.partition.on_produce(now, token(), acks, &batch.header, sender, &mut inner.fx);
        match (self.carry_out(inner, std::slice::from_ref(&batch)), produced) {
            (_, Err(error)) => Err(error),
            (Err(Offline), Ok(_)) => Err(ResponseError::KafkaStorageError),
            (Ok(()), Ok(_)) => Ok((inner.partition.log_end(), inner.partition.high_watermark())),
        }
    }

    /// Reads whole batches in `from..end`. If the disk fails or returns corrupt data, the partition goes offline, and
    /// another broker leads it. `None`: there is no free file descriptor at the moment.
    pub(crate) fn read_own(self: &Arc<Self>, from: i64, end: i64, max: usize) -> Result<Option<Vec<Batch>>, String> {
        let read = {
            let inner = &*self.lock();
            if let Some(error) = inner.closed {
                return Err(format!("{error:?}"));
            }
            match inner.log.read(from, end, max, true) {
                // This replica has lost the leadership, and its log was truncated.
                Err(error @ LogError::OutOfRange { .. }) => return Err(error.to_string()),
                Err(error) if error.is_out_of_descriptors() => return Ok(None),
                read => read,
            }
        };
        let batches = read.map_err(|e| e.to_string()).and_then(|read| {
            let mut joined = BytesMut::new();
            read.bytes.iter().for_each(|piece| joined.extend_from_slice(piece));
            let bytes: Bytes = joined.freeze();
            batch::split_fetched(&bytes).map_err(|e| e.to_string())
        });
        let batches = batches.inspect_err(|error| {
            let inner = &mut *self.lock();
            if inner.closed.is_none() {
                tracing::error!(tp = %self.tp, error, "the log cannot be read, the partition goes offline");
                self.go_offline(inner);
            }
        })?;
        Ok(Some(batches))
    }
}
