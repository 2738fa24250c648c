//! A broker has lost the log of one partition, and keeps serving the others.

use std::collections::BTreeSet;

use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::ResponseError;

use super::change::Target;
use super::{Controller, Decision};

impl Controller {
    /// Handles a broker's report that its log of this partition has failed. If the broker leads, a regular election
    /// makes another member of the ISR the leader. Without a candidate nothing changes, and the partition is
    /// unavailable until the broker comes back. The broker then asks the leader to drop it from the ISR. Brokers that
    /// reported the same failure in their current incarnation are not candidates: two of them would pass the partition
    /// back and forth forever.
    ///
    /// STALE_BROKER_EPOCH unless the sender is the registered incarnation; UNKNOWN_TOPIC_OR_PARTITION.
    pub fn log_failed(
        &mut self,
        broker: NodeId,
        broker_epoch: i64,
        tp: TopicPartition,
    ) -> Decision<Result<(), ResponseError>> {
        if self.image.broker(broker).is_none_or(|b| b.broker_epoch != broker_epoch) {
            return self.reply(Err(ResponseError::StaleBrokerEpoch));
        }
        let Some(state) = self.image.partition(tp) else {
            return self.confirmed_reply(Err(ResponseError::UnknownTopicOrPartition));
        };
        let failed = self.failed.entry(broker).or_default();
        if failed.0 != broker_epoch {
            *failed = (broker_epoch, BTreeSet::new());
        }
        failed.1.insert(tp);
        if state.leader != Some(broker) {
            return self.confirmed_reply(Ok(()));
        }
        let has_log = |r| {
            let registered = self.image.broker(r).map(|b| b.broker_epoch);
            !self.failed.get(&r).is_some_and(|(epoch, failed)| Some(*epoch) == registered && failed.contains(&tp))
        };
        let others = self.electable(state, &Target::of(state), false, |r| self.image.active(r) && has_log(r));
        match others.first() {
            Some(other) => self.lead(tp, *other, false),
            None => self.confirmed_reply(Ok(())),
        }
    }
}
