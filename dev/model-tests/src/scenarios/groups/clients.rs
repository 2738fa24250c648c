//! The requests that the members of a group send in a scenario.

use bellwether_core::{GroupRequest, GroupResponse};
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, HeartbeatRequest, JoinGroupRequest,
    JoinGroupResponse, LeaveGroupRequest, OffsetCommitRequest, SyncGroupRequest,
};
use bellwether_wire::{StrBytes, Uuid};
use bytes::Bytes;

use super::GroupCluster;

pub(crate) fn text(value: &str) -> StrBytes {
    StrBytes::from(value.to_string())
}

fn rows(partitions: &[i32]) -> Vec<TopicPartitions> {
    let mut row = TopicPartitions::default();
    (row.topic_id, row.partitions) = (Uuid::from_u128(1), partitions.to_vec());
    if partitions.is_empty() { Vec::new() } else { vec![row] }
}

/// ConsumerProtocolSubscription, version 2, without user data.
pub(crate) fn subscription<T: AsRef<str>>(topics: &[T], owned: &[(T, &[i32])], generation: i32) -> Bytes {
    let name = |of: &T| [&[0, of.as_ref().len() as u8], of.as_ref().as_bytes()].concat();
    let mut bytes = vec![0, 2, 0, 0, 0, topics.len() as u8];
    bytes.extend(topics.iter().flat_map(name));
    bytes.extend([255, 255, 255, 255, 0, 0, 0, owned.len() as u8]);
    for (topic, partitions) in owned {
        bytes.extend(name(topic));
        bytes.extend([partitions.len() as i32].iter().chain(*partitions).flat_map(|n| n.to_be_bytes()));
    }
    bytes.extend(generation.to_be_bytes());
    bytes.into()
}

pub(crate) fn commit_request(
    group: &str,
    member: &str,
    epoch: i32,
    partition: i32,
    offset: i64,
) -> OffsetCommitRequest {
    let row = OffsetCommitRequestPartition::default()
        .with_partition_index(partition)
        .with_committed_offset(offset)
        .with_committed_leader_epoch(-1);
    let topic = OffsetCommitRequestTopic::default().with_name(text("t").into()).with_partitions(vec![row]);
    OffsetCommitRequest::default()
        .with_group_id(text(group).into())
        .with_member_id(text(member))
        .with_generation_id_or_member_epoch(epoch)
        .with_retention_time_ms(-1)
        .with_topics(vec![topic])
}

/// Requests from clients of [`GroupCluster::group`].
impl GroupCluster {
    /// Sends a KIP-848 heartbeat; epoch 0 joins the group.
    pub fn beat(
        &mut self,
        member: &str,
        epoch: i32,
        instance: Option<&str>,
        owned: Option<&[i32]>,
    ) -> Option<ConsumerGroupHeartbeatResponse> {
        let mut request = ConsumerGroupHeartbeatRequest::default();
        request.group_id = text(&self.group).into();
        (request.member_id, request.member_epoch) = (text(member), epoch);
        (request.instance_id, request.rebalance_timeout_ms) = (instance.map(text), -1);
        request.topic_partitions = owned.map(rows);
        if epoch == 0 {
            request.rebalance_timeout_ms = 60_000;
            request.subscribed_topic_names = Some(vec![text("t").into()]);
        }
        match self.ask(1, GroupRequest::ConsumerHeartbeat(request)) {
            Some(GroupResponse::ConsumerHeartbeat(response)) => Some(response),
            _ => None,
        }
    }

    /// Sends a KIP-848 heartbeat that changes only the subscription.
    pub(super) fn subscribe(&mut self, member: &str, epoch: i32, topics: &[&str]) {
        let mut request = ConsumerGroupHeartbeatRequest::default();
        (request.group_id, request.member_id, request.member_epoch) = (text(&self.group).into(), text(member), epoch);
        request.subscribed_topic_names = Some(topics.iter().map(|name| text(name).into()).collect());
        (request.rebalance_timeout_ms, request.topic_partitions) = (-1, None);
        self.ask(1, GroupRequest::ConsumerHeartbeat(request));
    }

    /// The partitions that the coordinator assigns to a member in response to a heartbeat without changes.
    pub(super) fn given(&mut self, member: &str, epoch: i32) -> Vec<i32> {
        let response = self.beat(member, epoch, None, Some(&[2, 3]));
        let rows = response.and_then(|r| r.assignment).into_iter().flat_map(|a| a.topic_partitions);
        rows.flat_map(|t| t.partitions).collect()
    }

    /// Gives a and b two partitions each, in epoch 2.
    pub fn share(&mut self) {
        self.beat("a", 0, None, Some(&[]));
        self.beat("b", 0, None, Some(&[]));
        let response = self.beat("a", 1, None, Some(&[0, 1, 2, 3]));
        let rows = response.and_then(|r| r.assignment).into_iter().flat_map(|a| a.topic_partitions);
        let keeps: Vec<i32> = rows.flat_map(|t| t.partitions).collect();
        self.beat("a", 1, None, Some(&keeps));
        self.beat("b", 2, None, Some(&[]));
    }

    /// Commits one offset of the topic `t`.
    pub fn commit(&mut self, member: &str, epoch: i32, partition: i32, offset: i64) {
        let request = commit_request(&self.group, member, epoch, partition, offset);
        self.ask(9, GroupRequest::Commit(request));
    }

    /// Commits an offset for a static member of a classic group.
    pub(super) fn commit_static(&mut self, member: &str, generation: i32, instance: &str) {
        let mut request = commit_request(&self.group, member, generation, 0, 1);
        request.group_instance_id = Some(text(instance));
        self.ask(9, GroupRequest::Commit(request));
    }

    /// Fetches the committed offset of a partition of `t`, as an administrator.
    pub fn offset(&mut self, partition: i32) -> Option<i64> {
        let topic =
            OffsetFetchRequestTopics::default().with_name(text("t").into()).with_partition_indexes(vec![partition]);
        let request = OffsetFetchRequestGroup::default()
            .with_group_id(text(&self.group).into())
            .with_member_epoch(-1)
            .with_topics(Some(vec![topic]));
        match self.ask(9, GroupRequest::Fetch(request)) {
            Some(GroupResponse::Fetch(r)) => Some(r.topics.first()?.partitions.first()?.committed_offset),
            _ => None,
        }
    }

    /// JoinGroup from a consumer that has revoked all its partitions.
    pub fn join(&mut self, member: &str, instance: Option<&str>) -> Option<JoinGroupResponse> {
        // ConsumerProtocolSubscription, version 0: topics ["t"], no user data.
        self.join_with(member, instance, Bytes::from_static(&[0, 0, 0, 0, 0, 1, 0, 1, b't', 255, 255, 255, 255]))
    }

    /// JoinGroup from a cooperative consumer, which keeps its partitions (KIP-429).
    pub fn join_owning(&mut self, member: &str, partitions: &[i32]) {
        self.join_with(member, None, subscription(&["t"], &[("t", partitions)], -1));
    }

    pub(super) fn join_with(
        &mut self,
        member: &str,
        instance: Option<&str>,
        subscription: Bytes,
    ) -> Option<JoinGroupResponse> {
        let mut request = JoinGroupRequest::default();
        request.group_id = text(&self.group).into();
        (request.member_id, request.group_instance_id) = (text(member), instance.map(text));
        (request.session_timeout_ms, request.rebalance_timeout_ms) = (10_000, 60_000);
        request.protocol_type = text("consumer");
        let mut protocol = JoinGroupRequestProtocol::default();
        (protocol.name, protocol.metadata) = (text("range"), subscription);
        request.protocols.push(protocol);
        match self.ask(9, GroupRequest::Join(request)) {
            Some(GroupResponse::Join(response)) => Some(response),
            _ => None,
        }
    }

    /// Adds a dynamic member, which first gets a member id and then joins with it.
    pub fn newcomer(&mut self) -> String {
        let id = self.join("", None).map(|r| r.member_id.to_string()).unwrap_or_default();
        self.join(&id, None);
        id
    }

    /// A stable classic group with two members, the leader first, in generation 2.
    pub fn pair(&mut self) -> (String, String) {
        let a = self.newcomer();
        self.sync(&a, 1, None);
        let b = self.newcomer();
        self.join(&a, None);
        self.sync(&b, 2, None);
        self.sync(&a, 2, None);
        (a, b)
    }

    /// SyncGroup, assigning all of `t` to the sender.
    pub fn sync(&mut self, member: &str, generation: i32, instance: Option<&str>) {
        self.assign(member, generation, instance, &[(member, &[0, 1, 2, 3])]);
    }

    /// SyncGroup, assigning these partitions of `t`.
    pub fn assign(&mut self, member: &str, generation: i32, instance: Option<&str>, shares: &[(&str, &[i32])]) {
        let mut request = SyncGroupRequest::default();
        request.group_id = text(&self.group).into();
        (request.member_id, request.generation_id) = (text(member), generation);
        request.group_instance_id = instance.map(text);
        (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text("range")));
        for (owner, partitions) in shares {
            let mut row = SyncGroupRequestAssignment::default();
            // ConsumerProtocolAssignment, version 0.
            let mut share = vec![0, 0, 0, 0, 0, 1, 0, 1, b't', 0, 0, 0, partitions.len() as u8];
            partitions.iter().chain(&[-1]).for_each(|n: &i32| share.extend(n.to_be_bytes()));
            (row.member_id, row.assignment) = (text(owner), share.into());
            request.assignments.push(row);
        }
        self.ask(5, GroupRequest::Sync(request));
    }

    /// Heartbeat of the classic protocol.
    pub fn live(&mut self, member: &str, generation: i32) {
        let mut request = HeartbeatRequest::default();
        request.group_id = text(&self.group).into();
        (request.member_id, request.generation_id) = (text(member), generation);
        self.ask(4, GroupRequest::Heartbeat(request));
    }

    /// LeaveGroup.
    pub fn leave(&mut self, member: &str) {
        let mut request = LeaveGroupRequest::default();
        request.group_id = text(&self.group).into();
        let mut row = MemberIdentity::default();
        row.member_id = text(member);
        request.members.push(row);
        self.ask(5, GroupRequest::Leave(request));
    }
}
