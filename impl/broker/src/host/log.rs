//! The log of a machine, and the metadata that the machine sees.

use std::ops::Deref;
use std::sync::Arc;

use bellwether_core::{MetadataImage, Millis, Partition, Permit};
use bellwether_sync::Notifier;
use bellwether_trace::TopicPartition;
use bellwether_wire::coordinator::older_commits;
use bellwether_wire::{Batch, ResponseError};

use super::CoordinatorTopic;
use crate::config::release::Release;
use crate::metadata::Metadata;
use crate::replica::Replica;

/// A machine's log.
pub(crate) trait MachineLog: Send + Sync + 'static {
    /// Whether the machine's timers follow a test's jump in time. The controller's must not: it would fence all
    /// brokers.
    const JUMPS: bool = false;

    /// The partition.
    fn tp(&self) -> TopicPartition;

    /// Whether this node leads the partition in this epoch. For a group coordinator, here and below, the epoch lasts
    /// for as long as this node leads.
    fn leads(&self, epoch: i32) -> bool;

    /// Whether this node leads in this epoch, and is known to be the only replica.
    fn leads_alone(&self, _epoch: i32) -> bool {
        false
    }

    /// The log's start and end and the high watermark, if this node leads in this epoch. The notifier fires once, when
    /// the high watermark advances or the epoch ends.
    fn watch(&self, epoch: i32, notifier: Option<&Arc<Notifier>>) -> Option<(i64, i64, i64)>;

    /// Reads some whole batches from the start of `from..end`. `None`: there is no free file descriptor at the moment.
    fn read(&self, from: i64, end: i64) -> Result<Option<Vec<Batch>>, String>;

    /// Appends a batch, and returns the offset after it and the high watermark. After KAFKA_STORAGE_ERROR it is unknown
    /// whether the log has the batch. A batch of a transaction needs a permit.
    fn append(
        &self,
        now: Millis,
        epoch: i32,
        batch: Batch,
        permit: Option<&Permit>,
        acks: fn(&Partition) -> i16,
    ) -> Result<(i64, i64), ResponseError>;

    /// The current metadata, locked until the result is dropped.
    fn image(&self) -> impl Deref<Target = MetadataImage>;
}

/// A partition that this broker leads.
pub(super) struct Led {
    pub(super) metadata: Arc<Metadata>,
    pub(super) replica: Arc<Replica>,
    pub(super) topic: CoordinatorTopic,
}

impl MachineLog for Led {
    const JUMPS: bool = true;

    fn tp(&self) -> TopicPartition {
        self.replica.tp
    }

    fn leads(&self, epoch: i32) -> bool {
        self.replica.ask_own(epoch, |_| ()).is_some()
    }

    fn leads_alone(&self, epoch: i32) -> bool {
        self.replica.ask_own(epoch, |partition| partition.replicas().len()) == Some(1)
    }

    fn watch(&self, epoch: i32, notifier: Option<&Arc<Notifier>>) -> Option<(i64, i64, i64)> {
        self.replica.watch(epoch, notifier)
    }

    fn read(&self, from: i64, end: i64) -> Result<Option<Vec<Batch>>, String> {
        self.replica.read_own(from, end, self.topic.load_bytes(&self.metadata.runtime.config))
    }

    fn append(
        &self,
        now: Millis,
        epoch: i32,
        batch: Batch,
        permit: Option<&Permit>,
        acks: fn(&Partition) -> i16,
    ) -> Result<(i64, i64), ResponseError> {
        let batch = match self.topic {
            CoordinatorTopic::Offsets if self.metadata.runtime.config.release() < Release::V4_1 => {
                older_commits::downgrade(&batch).map_err(|_| ResponseError::UnknownServerError)?
            }
            _ => batch,
        };
        if batch.bytes.len() > self.replica.settings().admission.max_bytes {
            return Err(ResponseError::MessageTooLarge);
        }
        self.replica.append_own(now, epoch, batch, permit, acks)
    }

    fn image(&self) -> impl Deref<Target = MetadataImage> {
        self.metadata.image.read()
    }
}
