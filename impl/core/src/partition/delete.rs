//! Deletion of a replica: with its topic, or because its log is from before a removal that the broker has missed.

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_trace::{DiscardLog, Event, Rule};
use bellwether_wire::ResponseError;

use super::Partition;
use crate::{Effect, Effects};

impl Partition {
    /// The last step: deletes the log, and responds to waiting requests with UNKNOWN_TOPIC_OR_PARTITION
    /// (`Partition.delete`, `DelayedProduce`). There is no event: the controller's `delete-topic` already covers it.
    pub fn on_deleted(&mut self, fx: &mut Effects) {
        self.delete(ResponseError::UnknownTopicOrPartition, fx);
    }

    /// The metadata shows that this broker was removed from the replicas and added again, and this log is from before
    /// that: event `discard-log`. The other replicas may have removed tombstones and markers that the log lacks, so it
    /// is deleted. This is the last step, see [`Partition::is_removed`].
    pub fn on_missed_removal(&mut self, fx: &mut Effects) {
        if self.rules.on(Rule::CompactionDiscardOldLog) {
            self.delete(ResponseError::NotLeaderOrFollower, fx);
            fx.trace(Event::DiscardLog(DiscardLog { tp: self.tp }));
        }
    }

    fn delete(&mut self, error: ResponseError, fx: &mut Effects) {
        self.removed = true;
        (self.leader, self.leading, self.pending) = (None, None, None);
        (self.log_start, self.log_end, self.high_watermark) = (0, 0, 0);
        (self.epochs, self.producers) = (EpochCache::default(), ProducerStates::default());
        self.parked.clear();
        fx.push(Effect::Delete);
        for waiting in self.waiting.drain(..) {
            fx.push(Effect::Produced { token: waiting.token, result: Err(error) });
        }
        fx.push(Effect::Follow { leader: None });
        // Wakes every waiting request, so that it finds the partition gone.
        fx.push(Effect::LogGrew);
        fx.push(Effect::HighWatermarkMoved);
        fx.push(Effect::LowWatermarkMoved);
    }
}
