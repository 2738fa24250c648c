//! The excuses that apply during a run: clients that cannot go on after a step, even on Apache Kafka.

use super::Excuses;
use crate::schedules::history::Role;
use crate::schedules::schedule::{Library, Load, Membership, MetadataAge, Producer, Protocol, Schedule};

/// Whether the run must restart a client.
pub(in crate::schedules) enum Restart {
    Never,
    IfALeaderHasChanged,
    Always,
}

impl Excuses<'_> {
    /// Whether the producer must be restarted when the topic is deleted and created again.
    pub(in crate::schedules) fn producer_after_recreation(&self) -> Restart {
        let Schedule { client, producer, load, cluster, .. } = *self.schedule;
        let has_open_transactions = producer == Producer::Transactional && load == Load::Steady;
        match client {
            // Unless it sees the topic missing, it ignores new leaders whose epochs are below those that it knows.
            Library::ConfluentKafka if cluster.nodes() > 1 => Restart::IfALeaderHasChanged,
            // An open transaction ends with a marker in the new topic, which then expects sequence number 0.
            Library::Aiokafka | Library::Kafkajs if has_open_transactions => Restart::Always,
            _ => Restart::Never,
        }
    }

    /// Depending on timing, members of librdkafka cannot go on once the topic is deleted and created again.
    pub(in crate::schedules) fn members_may_miss_a_recreation(&self) -> bool {
        self.schedule.client == Library::ConfluentKafka
    }

    /// On any broker, franz-go refuses a topic whose id has changed, and leaves the rest to the application.
    pub(in crate::schedules) fn refuses_a_new_topic_id(&self) -> bool {
        self.schedule.client == Library::FranzGo
    }

    /// aiokafka does not take back the sequence number of a refused record. If the partition has an earlier record of
    /// the producer, any broker then refuses the next ones.
    pub(in crate::schedules) fn keeps_a_refused_sequence_number(&self) -> bool {
        let has_written = self.history.sent.iter().any(|sent| matches!(sent.result, Some(Ok(_))));
        self.schedule.client == Library::Aiokafka && has_written
    }

    /// A member of KafkaJS replaces its fetchers when it learns that a broker has left or returned. If it is closed just
    /// then, the new fetchers loop forever.
    pub(in crate::schedules) fn may_spin_as_it_closes(&self, role: Role) -> bool {
        let brokers_have_changed = self.schedule.cluster.nodes() > 1 && !self.history.broker_exits.is_empty();
        self.schedule.client == Library::Kafkajs && role != Role::Producer && brokers_have_changed
    }

    /// Whether the members' last `errors` explain why the group does not read every partition.
    pub(in crate::schedules) fn may_stop_reading(&self, errors: &str) -> bool {
        self.waits_for_the_metadata_age(errors) || gave_up_on_its_offsets(errors)
    }

    /// Whether the group is sure to assign added partitions. In a classic group, the leader must see them appear in its
    /// metadata, and a static leader that has been restarted may not.
    pub(in crate::schedules) fn assigns_new_partitions(&self) -> bool {
        let Schedule { protocol, members, metadata_age, .. } = *self.schedule;
        let has_returned = members == Membership::Static && self.history.has_restarted_a_member();
        protocol == Protocol::Consumer || (metadata_age == MetadataAge::Short && !has_returned)
    }

    /// aiokafka does not refresh its metadata when ListOffsets fails at a former leader, nor when the group has
    /// rebalanced without partitions because the topic was missing.
    fn waits_for_the_metadata_age(&self, errors: &str) -> bool {
        const SIGNS: [&str; 3] = ["Failed fetch offsets", "not found in cluster metadata", "No partition metadata"];
        (self.schedule.client, self.schedule.metadata_age) == (Library::Aiokafka, MetadataAge::Default)
            && SIGNS.iter().any(|sign| errors.contains(sign))
    }
}

/// librdkafka does not retry OffsetFetch if the coordinator has moved since the assignment. The member then reads none
/// of its new partitions.
fn gave_up_on_its_offsets(errors: &str) -> bool {
    errors.split("; ").any(|error| error.contains("Failed to fetch committed") && error.contains("NOT_COORDINATOR"))
}
