//! Deletion of a topic, and with it of this replica.

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_wire::ResponseError;

use super::Partition;
use crate::{Effect, Effects};

impl Partition {
    /// The last step: deletes the log, and responds to waiting requests with UNKNOWN_TOPIC_OR_PARTITION
    /// (`Partition.delete`, `DelayedProduce`). There is no event: the controller's `delete-topic` already covers it.
    pub fn on_deleted(&mut self, fx: &mut Effects) {
        self.removed = true;
        (self.leader, self.leading, self.pending) = (None, None, None);
        (self.log_start, self.log_end, self.high_watermark) = (0, 0, 0);
        (self.epochs, self.producers) = (EpochCache::default(), ProducerStates::default());
        self.parked.clear();
        fx.push(Effect::Delete);
        for waiting in self.waiting.drain(..) {
            fx.push(Effect::Produced { token: waiting.token, result: Err(ResponseError::UnknownTopicOrPartition) });
        }
        fx.push(Effect::Follow { leader: None });
        // Wakes every waiting request, so that it finds the partition gone.
        fx.push(Effect::LogGrew);
        fx.push(Effect::HighWatermarkMoved);
        fx.push(Effect::LowWatermarkMoved);
    }
}
