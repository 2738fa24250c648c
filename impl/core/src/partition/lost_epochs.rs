//! Finds the clients that remember a leader epoch of a cluster that no longer exists.
//!
//! After a restart in memory, a topic has the same id, but its leader epochs begin at 0 again. Java's clients and
//! librdkafka ignore a leader whose epoch is lower than the one that they know, so they would never find the new leader.
//! Both forget their epoch if a Metadata response has none.
//!
//! Only a client that is stuck gets such a response. On one connection, it must contradict the metadata, be told the
//! current leader and epoch, and then contradict them again.
//!
//! deviation[broker.topics-go-on]

use std::collections::BTreeMap;

use bellwether_trace::TopicPartition;

/// The partitions about which the client of one connection disagrees with the metadata.
#[derive(Debug, Default)]
pub struct LostEpochs {
    /// With the leader epoch that the metadata had at the time.
    disputes: BTreeMap<TopicPartition, (i32, Dispute)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Dispute {
    Begun,
    /// The client has been told the current leader and epoch since.
    Told,
    /// The client has ignored them.
    Ignored,
}

impl LostEpochs {
    /// Whether the client agrees with the metadata about all partitions.
    pub fn is_empty(&self) -> bool {
        self.disputes.is_empty()
    }

    /// Notes that the client has written to another broker than the leader in this epoch, or has named a later epoch.
    pub fn contradicted(&mut self, tp: TopicPartition, leader_epoch: i32) {
        let dispute = match self.disputes.get(&tp) {
            Some((epoch, Dispute::Told | Dispute::Ignored)) if *epoch == leader_epoch => Dispute::Ignored,
            _ => Dispute::Begun,
        };
        self.disputes.insert(tp, (leader_epoch, dispute));
    }

    /// Notes that a Metadata response describes the partition in this epoch. Returns whether the response must leave
    /// the epoch out. `highest_epoch` is the highest that any broker of the cluster has seen.
    pub fn described(&mut self, tp: TopicPartition, leader_epoch: i32, highest_epoch: i32) -> bool {
        let Some((epoch, dispute)) = self.disputes.remove(&tp) else { return false };
        // If this broker's metadata was behind, or still is, the client may be right.
        if epoch != leader_epoch || leader_epoch < highest_epoch {
            return false;
        }
        if dispute == Dispute::Begun {
            self.disputes.insert(tp, (epoch, Dispute::Told));
        }
        dispute == Dispute::Ignored
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A client that has contradicted epoch 2, has been told that epoch, and has contradicted it again.
    fn stuck(tp: TopicPartition) -> LostEpochs {
        let mut lost = LostEpochs::default();
        lost.contradicted(tp, 2);
        assert!(!lost.described(tp, 2, 2));
        lost.contradicted(tp, 2);
        lost
    }

    #[test]
    fn a_client_that_ignores_the_current_epoch_gets_one_response_without_it() {
        let tp = TopicPartition::default();
        let mut lost = stuck(tp);
        assert!(lost.described(tp, 2, 2));
        assert!(!lost.described(tp, 2, 2));
    }

    #[test]
    fn a_client_that_accepts_the_current_epoch_always_gets_it() {
        let (mut lost, tp) = (LostEpochs::default(), TopicPartition::default());
        lost.contradicted(tp, 2);
        lost.contradicted(tp, 2);
        assert!(!lost.described(tp, 2, 2));
        assert!(!lost.described(tp, 2, 2));
        assert!(lost.is_empty());
    }

    #[test]
    fn a_broker_that_is_behind_never_leaves_the_epoch_out() {
        let tp = TopicPartition::default();
        assert!(!stuck(tp).described(tp, 2, 3));
    }

    #[test]
    fn a_broker_that_was_behind_tells_the_new_epoch() {
        let tp = TopicPartition::default();
        assert!(!stuck(tp).described(tp, 3, 3));
    }
}
