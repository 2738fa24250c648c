//! A member of several topics, whose owner commits for it: what a [`TopicConsumer`](crate::topic_consumer::TopicConsumer) needs.

use std::collections::BTreeSet;

use bellwether_env::time;
use bellwether_wire::coordinator::Partitions;
use bellwether_wire::messages::OffsetCommitRequest;

use super::{Assignor, Member, Protocol, text};
use crate::request::group_id;

impl Member {
    /// Replaces the assignors that it offers. Whichever the group chooses, this member gives up all its partitions in
    /// each rebalance, like a Java consumer that also offers `RangeAssignor`.
    pub fn offering(self, assignors: Vec<Assignor>) -> Member {
        Member { assignors, ..self }
    }

    /// Replaces the subscription. In the classic protocol, the member gives up its partitions and joins again.
    pub fn subscribe(&mut self, topics: BTreeSet<String>) {
        (self.topics, self.due) = (topics, time::now());
        match self.config.protocol {
            Protocol::Classic => self.revoke(),
            Protocol::Consumer => self.reported.forget(),
        }
    }

    /// The partitions of all its topics. [`Change::Assigned`](super::Change::Assigned) has those of only one.
    pub fn assignment(&self) -> &Partitions {
        &self.assigned
    }

    /// The topics of all members, if this one leads a classic group. Only the leader rebalances for new partitions.
    pub fn topics_of_group(&self) -> impl Iterator<Item = &str> {
        self.shared.keys().map(String::as_str)
    }

    /// Whether one of the [`Member::topics_of_group`], which has this many partitions, has grown since the assignment.
    pub fn has_grown(&mut self, topic: &str, partitions: usize) -> bool {
        self.shared.get_mut(topic).is_some_and(|assigned| *assigned.get_or_insert(partitions) < partitions)
    }

    /// A request without offsets that identifies the member.
    pub fn commit_request(&self) -> OffsetCommitRequest {
        OffsetCommitRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_member_id(text(&self.id))
            .with_group_instance_id(self.config.instance.as_deref().map(text))
            .with_generation_id_or_member_epoch(self.epoch)
    }

    /// Gives up all partitions until the member has joined again.
    pub(super) fn revoke(&mut self) {
        self.joined = false;
        self.assigned.clear();
        self.shared.clear();
    }
}
