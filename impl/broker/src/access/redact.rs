//! Removes from a response what its client may not see.

use bellwether_core::{CLUSTER, Operation, ResourceKind};
use bellwether_wire::messages::consumer_group_describe_response::DescribedGroup;
use bellwether_wire::messages::share_group_describe_response::DescribedGroup as ShareGroup;
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use super::Access;
use super::table::Check;

/// Authorized operations were not requested.
const NOT_REQUESTED: i32 = i32::MIN;
const HIDDEN_TOPIC: &str = "The group has a topic that the client may not describe.";

impl Access {
    pub(crate) fn redact(&self, response: &mut ResponseKind) {
        use ResourceKind::{Cluster, Group, Topic, TransactionalId};
        if !self.is_judged() {
            return;
        }
        match response {
            ResponseKind::Metadata(r) => {
                self.mask(&mut r.cluster_authorized_operations, Cluster, CLUSTER);
                for topic in &mut r.topics {
                    self.mask(
                        &mut topic.topic_authorized_operations,
                        Topic,
                        topic.name.as_ref().map_or("", |name| name),
                    );
                }
            }
            ResponseKind::DescribeCluster(r) => self.mask(&mut r.cluster_authorized_operations, Cluster, CLUSTER),
            ResponseKind::DescribeTopicPartitions(r) => {
                for topic in &mut r.topics {
                    self.mask(
                        &mut topic.topic_authorized_operations,
                        Topic,
                        topic.name.as_ref().map_or("", |name| name),
                    );
                }
            }
            ResponseKind::CreateTopics(r) => {
                let created = r.topics.iter_mut().filter(|topic| topic.error_code == 0);
                for topic in created.filter(|topic| !self.has(Operation::DescribeConfigs, Topic, &topic.name)) {
                    topic.topic_config_error_code = Topic.denial().code();
                    (topic.num_partitions, topic.replication_factor, topic.configs) = (-1, -1, Some(Vec::new()));
                }
            }
            ResponseKind::OffsetFetch(r) => {
                r.topics.retain(|topic| self.lists(Topic, &topic.name));
                // A topic without a name reveals only that its id is unknown, so it stays in the response.
                r.groups.iter_mut().for_each(|group| {
                    group.topics.retain(|topic| topic.name.is_empty() || self.lists(Topic, &topic.name))
                });
            }
            ResponseKind::DescribeGroups(r) => {
                r.groups
                    .iter_mut()
                    .for_each(|group| self.mask(&mut group.authorized_operations, Group, &group.group_id));
            }
            ResponseKind::ConsumerGroupDescribe(r) => r.groups.iter_mut().for_each(|group| self.consumer_group(group)),
            ResponseKind::ShareGroupDescribe(r) => r.groups.iter_mut().for_each(|group| self.share_group(group)),
            ResponseKind::ListGroups(r) => r.groups.retain(|group| self.lists(Group, &group.group_id)),
            ResponseKind::ListTransactions(r) => {
                r.transaction_states.retain(|state| self.lists(TransactionalId, &state.transactional_id));
            }
            ResponseKind::DescribeTransactions(r) => {
                r.transaction_states
                    .iter_mut()
                    .for_each(|state| state.topics.retain(|topic| self.lists(Topic, &topic.topic)));
            }
            _ => {}
        }
    }

    /// Whether the response may list this resource, according to the API's row in the permission table.
    fn lists(&self, kind: ResourceKind, name: &str) -> bool {
        self.0.iter().flat_map(|checker| checker.row).flatten().any(|check| match *check {
            Check::Unless(operation) => self.has_for_all(operation),
            Check::Listed(operation, of) => of == kind && self.has(operation, kind, name),
            _ => false,
        })
    }

    /// Keeps only the allowed operations in a bit set (KIP-430). The cluster's operations need Describe.
    fn mask(&self, operations: &mut i32, kind: ResourceKind, name: &str) {
        if *operations != NOT_REQUESTED {
            let is_shown = kind != ResourceKind::Cluster || self.has(Operation::Describe, kind, name);
            let allowed = kind.operations().iter().filter(|operation| is_shown && self.has(**operation, kind, name));
            *operations &= allowed.map(|operation| 1 << *operation as i32).sum::<i32>();
        }
    }

    /// A group is not described if an assignment has a topic that the client may not see.
    fn consumer_group(&self, group: &mut DescribedGroup) {
        let assignments = group.members.iter().flat_map(|member| [&member.assignment, &member.target_assignment]);
        if assignments
            .flat_map(|one| &one.topic_partitions)
            .all(|topic| self.lists(ResourceKind::Topic, &topic.topic_name))
        {
            return self.mask(&mut group.authorized_operations, ResourceKind::Group, &group.group_id);
        }
        *group = DescribedGroup::default()
            .with_group_id(group.group_id.clone())
            .with_error_code(ResponseError::TopicAuthorizationFailed.code())
            .with_error_message(Some(StrBytes::from_static_str(HIDDEN_TOPIC)));
    }

    /// Likewise, a share group is not described if an assignment has a topic that the client may not see.
    fn share_group(&self, group: &mut ShareGroup) {
        let mut topics = group.members.iter().flat_map(|member| &member.assignment.topic_partitions);
        if topics.all(|topic| self.lists(ResourceKind::Topic, &topic.topic_name)) {
            return self.mask(&mut group.authorized_operations, ResourceKind::Group, &group.group_id);
        }
        *group = ShareGroup::default()
            .with_group_id(group.group_id.clone())
            .with_error_code(ResponseError::TopicAuthorizationFailed.code())
            .with_error_message(Some(StrBytes::from_static_str(HIDDEN_TOPIC)));
    }
}
