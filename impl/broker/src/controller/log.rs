//! The quorum's log as the log of the active controller.

use std::ops::Deref;
use std::sync::Arc;

use bellwether_core::{MetadataImage, Millis, Partition, Permit, Quorum};
use bellwether_sync::Notifier;
use bellwether_trace::TopicPartition;
use bellwether_wire::{Batch, ResponseError};

use crate::host::MachineLog;
use crate::quorum::QuorumNode;

pub(super) struct ControllerLog {
    quorum: Arc<QuorumNode>,
    /// The controller starts with the image of the records below this offset.
    replayed: i64,
    /// An empty image. Other machines get the broker's metadata here, but the controller has its own.
    nothing: MetadataImage,
}

impl ControllerLog {
    pub(super) fn new(quorum: Arc<QuorumNode>, replayed: i64) -> ControllerLog {
        ControllerLog { quorum, replayed, nothing: MetadataImage::new(Default::default()) }
    }
}

impl MachineLog for ControllerLog {
    fn tp(&self) -> TopicPartition {
        TopicPartition::METADATA
    }

    fn leads(&self, epoch: i32) -> bool {
        self.quorum.look(Quorum::leading) == Some(Some(epoch))
    }

    fn watch(&self, epoch: i32, notifier: Option<&Arc<Notifier>>) -> Option<(i64, i64, i64)> {
        if let Some(notifier) = notifier {
            self.quorum.notify_next(notifier);
        }
        let offsets = |quorum: &Quorum| (self.replayed, quorum.log().end().offset, quorum.high_watermark());
        self.quorum.look(|quorum| (quorum.leading() == Some(epoch)).then(|| offsets(quorum)))?
    }

    fn read(&self, from: i64, _end: i64) -> Result<Option<Vec<Batch>>, String> {
        self.quorum.read(from)
    }

    /// If a batch cannot be written, the log is unchanged. The controller then undoes its decision, and the disk may
    /// have room by the next request.
    fn append(
        &self,
        _now: Millis,
        epoch: i32,
        batch: Batch,
        _permit: Option<&Permit>,
        _acks: fn(&Partition) -> i16,
    ) -> Result<(i64, i64), ResponseError> {
        let end = self.quorum.step(|quorum, _, fx| quorum.append(epoch, batch, fx));
        // The high watermark of a later epoch says nothing about this batch.
        let committed = self.watch(epoch, None).map_or(self.replayed, |(_, _, high_watermark)| high_watermark);
        Ok((end.ok_or(ResponseError::NotController)??, committed))
    }

    fn image(&self) -> impl Deref<Target = MetadataImage> {
        &self.nothing
    }
}
