//! Metadata, DescribeCluster, DescribeTopicPartitions: describes the cluster to clients.

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_core::{MetadataImage, Operation, ResourceKind, Topic, check_topic_name};
use bellwether_trace::{NodeId, PartitionState, TopicId};
use bellwether_wire::messages::describe_cluster_response::DescribeClusterBroker;
use bellwether_wire::messages::describe_topic_partitions_response::{
    Cursor, DescribeTopicPartitionsResponsePartition, DescribeTopicPartitionsResponseTopic,
};
use bellwether_wire::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use bellwether_wire::messages::{
    BrokerId, DescribeClusterRequest, DescribeClusterResponse, DescribeTopicPartitionsRequest,
    DescribeTopicPartitionsResponse, MetadataRequest, MetadataResponse, TopicName,
};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::Api;
use super::auto_create::auto_create;
use crate::access::Access;
use crate::metadata::{CLUSTER_OPERATIONS, EndpointType, Metadata, advertised, cluster_description, live_endpoint};
use crate::net::RequestContext;
use crate::replica::INTERNAL_TOPICS;

/// Authorized operations were not requested (Kafka's Integer.MIN_VALUE).
const NO_OPERATIONS: i32 = i32::MIN;
/// All operations on a topic, for clients without restrictions: bits for READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE,
/// DESCRIBE_CONFIGS and ALTER_CONFIGS (`AclEntry.supportedOperations`, `AclOperation.code`).
const TOPIC_OPERATIONS: i32 = 1 << 3 | 1 << 4 | 1 << 5 | 1 << 6 | 1 << 7 | 1 << 8 | 1 << 10 | 1 << 11;

fn operations(asked: bool, all: i32) -> i32 {
    if asked { all } else { NO_OPERATIONS }
}

fn text(of: &str) -> StrBytes {
    StrBytes::from(of.to_owned())
}

/// Metadata: topics by name, by id, or all. Creates missing topics if both client and broker allow it. As in Kafka,
/// names are ignored if there are ids. Brokers appear with their endpoint on the client's listener; a broker without
/// that listener counts as unavailable.
pub(crate) fn metadata(api: &Arc<Api>, context: &RequestContext, request: &MetadataRequest) -> MetadataResponse {
    let (version, listener) = (context.version, &**context.listener());
    let all = match &request.topics {
        None => true,
        Some(topics) => version == 0 && topics.is_empty(),
    };
    let asked = request.topics.as_deref().unwrap_or_default();
    if version < 12 && asked.iter().any(|t| t.name.is_none() || !t.topic_id.is_nil()) {
        return unusable(request, ResponseError::InvalidRequest);
    }
    if version >= 12 && asked.iter().any(|t| t.name.is_none() && t.topic_id.is_nil()) {
        // A topic with neither a name nor an id is an unexpected error in Kafka.
        return unusable(request, ResponseError::UnknownServerError);
    }
    let ids: BTreeSet<u128> = asked.iter().map(|t| t.topic_id.as_u128()).filter(|id| *id != 0).collect();
    let image = api.metadata.image.read();
    let access = &context.access;
    // Each topic once, even if it is named repeatedly: a small request must not cause a huge response.
    let names: BTreeSet<TopicName> = asked.iter().filter(|_| ids.is_empty()).filter_map(|t| t.name.clone()).collect();
    let creates = |name: &TopicName| {
        api.runtime.config.auto_create && request.allow_auto_topic_creation && image.topic_named(name).is_none()
    };
    let may_create = |name: &TopicName| {
        access.has_for_all(Operation::Create) || access.requires(Operation::Create, ResourceKind::Topic, name)
    };
    let (names, denied): (Vec<_>, Vec<_>) = names
        .into_iter()
        .partition(|name| access.permits(ResourceKind::Topic, name) && (!creates(name) || may_create(name)));
    let missing = names.iter().filter(|name| creates(name));
    auto_create(api, missing.inspect(|name| context.report_new_topic(name)).cloned().collect());
    let mut response = MetadataResponse::default();
    for (id, b) in image.brokers() {
        let Some(endpoint) = live_endpoint(&image, *id, listener) else { continue };
        let mut node = MetadataResponseBroker::default();
        node.node_id = BrokerId(*id);
        (node.host, node.port) = (text(&endpoint.host), i32::from(endpoint.port));
        node.rack = b.rack.clone().map(StrBytes::from);
        response.brokers.push(node);
    }
    response.cluster_id = Some(text(image.cluster_id()));
    response.controller_id = any_broker(&image, api.runtime.node());
    response.cluster_authorized_operations =
        operations(request.include_cluster_authorized_operations, CLUSTER_OPERATIONS);
    let describe = |topic: &Topic| {
        let mut described = describe(&image, listener, topic, version);
        described.topic_authorized_operations =
            operations(request.include_topic_authorized_operations, TOPIC_OPERATIONS);
        described
    };
    if all {
        response.topics = image.topics_by_name().filter(|topic| is_listed(access, topic)).map(describe).collect();
        return response;
    }
    if !ids.is_empty() {
        for id in ids {
            let topic = image.topic(TopicId(id));
            response.topics.push(
                topic.filter(|topic| access.permits(ResourceKind::Topic, &topic.name)).map(describe).unwrap_or_else(
                    || {
                        let mut unknown = MetadataResponseTopic::default();
                        unknown.error_code =
                            topic.map_or(ResponseError::UnknownTopicId, |_| ResourceKind::Topic.denial()).code();
                        unknown.topic_id = Uuid::from_u128(id);
                        unknown.name = None;
                        unknown.topic_authorized_operations = NO_OPERATIONS;
                        unknown
                    },
                ),
            );
        }
        return response;
    }
    for name in names {
        response.topics.push(image.topic_named(&name).map(describe).unwrap_or_else(|| {
            let mut unknown = MetadataResponseTopic::default();
            unknown.error_code = match unknown_name(&name) {
                // Kafka with ZooKeeper has created the topic by now, but it has no leaders yet.
                ResponseError::UnknownTopicOrPartition
                    if creates(&name) && api.runtime.config.zookeeper().is_some() =>
                {
                    ResponseError::LeaderNotAvailable.code()
                }
                error => error.code(),
            };
            unknown.is_internal = INTERNAL_TOPICS.contains(&&**name);
            unknown.topic_authorized_operations =
                operations(request.include_topic_authorized_operations, TOPIC_OPERATIONS);
            unknown.name = Some(name);
            unknown
        }));
    }
    let refused = MetadataResponseTopic::default().with_error_code(ResourceKind::Topic.denial().code());
    response.topics.extend(denied.into_iter().map(|name| refused.clone().with_name(Some(name))));
    response
}

/// Whether a request for all topics shows this one.
fn is_listed(access: &Access, topic: &Topic) -> bool {
    access.has(Operation::Describe, ResourceKind::Topic, &topic.name)
}

/// Whether null fields are valid in this version. The decoder accepts null in all versions; Kafka closes the
/// connection.
pub(crate) fn readable(version: i16, request: &MetadataRequest) -> bool {
    match &request.topics {
        None => version > 0,
        Some(topics) => version >= 10 || topics.iter().all(|topic| topic.name.is_some()),
    }
}

/// The response to a request that fails as a whole: the same error for each topic (`MetadataRequest.getErrorResponse`).
fn unusable(request: &MetadataRequest, error: ResponseError) -> MetadataResponse {
    let mut response = MetadataResponse::default();
    response.error_code = error.code();
    for asked in request.topics.iter().flatten() {
        let mut topic = MetadataResponseTopic::default();
        topic.error_code = error.code();
        topic.name = Some(asked.name.clone().unwrap_or_default());
        topic.topic_id = asked.topic_id;
        topic.topic_authorized_operations = NO_OPERATIONS;
        response.topics.push(topic);
    }
    response.cluster_authorized_operations = NO_OPERATIONS;
    response.controller_id = BrokerId(-1);
    response
}

/// The broker to report as the controller. As with KRaft, any live broker will do, since all forward requests to the
/// controller. This node is preferred, because while the quorum has no leader, dead brokers are not fenced.
fn any_broker(image: &MetadataImage, own: i32) -> BrokerId {
    if image.unfenced(own) {
        return BrokerId(own);
    }
    let mut live = image.brokers().iter().filter(|(_, b)| !b.fenced);
    live.next().map_or(BrokerId(-1), |(id, _)| BrokerId(*id))
}

/// The error for a topic that does not exist.
fn unknown_name(name: &str) -> ResponseError {
    check_topic_name(name).err().map_or(ResponseError::UnknownTopicOrPartition, |refused| refused.error)
}

fn describe(image: &MetadataImage, listener: &str, topic: &Topic, version: i16) -> MetadataResponseTopic {
    let mut response = MetadataResponseTopic::default();
    response.name = Some(TopicName(text(&topic.name)));
    response.topic_id = Uuid::from_u128(topic.id.0);
    response.is_internal = INTERNAL_TOPICS.contains(&topic.name.as_str());
    for (index, state) in &topic.partitions {
        let mut partition = MetadataResponsePartition::default();
        partition.partition_index = *index;
        let (mut error, leader) = leader_of(image, listener, state);
        if version < 6 && error == ResponseError::ListenerNotFound.code() {
            error = ResponseError::LeaderNotAvailable.code();
        }
        (partition.error_code, partition.leader_id, partition.leader_epoch) = (error, leader, state.leader_epoch);
        let (replicas, isr) = (ids(&state.replicas), in_replica_order(state, &state.isr));
        partition.offline_replicas = offline(image, listener, state);
        if version == 0 {
            // Version 0 clients reject replicas that are not in the list of brokers. So leave those replicas out, and
            // report REPLICA_NOT_AVAILABLE.
            let live = |nodes: &[BrokerId]| -> Vec<BrokerId> {
                nodes.iter().copied().filter(|id| live_endpoint(image, id.0, listener).is_some()).collect()
            };
            (partition.replica_nodes, partition.isr_nodes) = (live(&replicas), live(&isr));
            let some_are_away = partition.replica_nodes.len() < replicas.len() || partition.isr_nodes.len() < isr.len();
            if error == 0 && some_are_away {
                partition.error_code = ResponseError::ReplicaNotAvailable.code();
            }
        } else {
            (partition.replica_nodes, partition.isr_nodes) = (replicas, isr);
        }
        response.partitions.push(partition);
    }
    response
}

fn ids(nodes: &[NodeId]) -> Vec<BrokerId> {
    nodes.iter().copied().map(BrokerId).collect()
}

/// Kafka's ISR starts out in the order of the replicas, and tests compare the two lists. Ours is stored as a set.
fn in_replica_order(state: &PartitionState, members: &[NodeId]) -> Vec<BrokerId> {
    let mut members = ids(members);
    members.sort_by_key(|member| state.replicas.iter().position(|replica| *replica == member.0));
    members
}

/// LEADER_NOT_AVAILABLE if there is no leader or it is unreachable, LISTENER_NOT_FOUND if it lacks this listener only.
fn leader_of(image: &MetadataImage, listener: &str, state: &PartitionState) -> (i16, BrokerId) {
    match state.leader {
        Some(leader) if live_endpoint(image, leader, listener).is_some() => (0, BrokerId(leader)),
        Some(leader) if image.unfenced(leader) => (ResponseError::ListenerNotFound.code(), BrokerId(-1)),
        _ => (ResponseError::LeaderNotAvailable.code(), BrokerId(-1)),
    }
}

fn offline(image: &MetadataImage, listener: &str, state: &PartitionState) -> Vec<BrokerId> {
    state.replicas.iter().filter(|r| live_endpoint(image, **r, listener).is_none()).copied().map(BrokerId).collect()
}

/// DescribeCluster on a broker: lists the brokers that have this listener, but no controllers (KIP-919).
pub(crate) fn describe_cluster(
    metadata: &Metadata,
    context: &RequestContext,
    request: &DescribeClusterRequest,
) -> DescribeClusterResponse {
    cluster_description(EndpointType::Broker, context.version, request, |response| {
        let image = metadata.image.read();
        response.cluster_id = text(image.cluster_id());
        response.controller_id = any_broker(&image, metadata.runtime.node());
        for (id, b) in image.brokers().iter().filter(|(_, b)| !b.fenced || request.include_fenced_brokers) {
            let Some(endpoint) = advertised(&image, *id, context.listener()) else { continue };
            let mut node = DescribeClusterBroker::default();
            node.broker_id = BrokerId(*id);
            (node.host, node.port, node.is_fenced) = (text(&endpoint.host), i32::from(endpoint.port), b.fenced);
            node.rack = b.rack.clone().map(StrBytes::from);
            response.brokers.push(node);
        }
    })
}

/// DescribeTopicPartitions (KIP-966): topics by name, or all, sorted by name, up to a number of partitions. If there
/// are more, a cursor tells where the next request starts.
pub(crate) fn describe_topic_partitions(
    metadata: &Metadata,
    context: &RequestContext,
    request: &DescribeTopicPartitionsRequest,
) -> DescribeTopicPartitionsResponse {
    let image = metadata.image.read();
    let all = request.topics.is_empty();
    let mut names: BTreeSet<String> = match all {
        true => image.topics_by_name().map(|t| t.name.clone()).collect(),
        false => request.topics.iter().map(|t| t.name.to_string()).collect(),
    };
    let mut response = DescribeTopicPartitionsResponse::default();
    response.next_cursor = None;
    let from = request.cursor.as_ref().map(|c| (c.topic_name.to_string(), c.partition_index));
    let refused = match &from {
        Some((topic, index)) if *index < 0 || !all && !names.contains(topic) => Some(ResponseError::InvalidRequest),
        // Kafka treats an empty name as the cursor's topic, and fails if there is no cursor.
        None if names.contains("") => Some(ResponseError::UnknownServerError),
        _ => None,
    };
    if let Some(error) = refused {
        // One row for each requested topic, including duplicates.
        response.topics = request.topics.iter().map(|t| undescribed(&t.name, error)).collect();
        return response;
    }
    if let Some((topic, _)) = &from {
        names = names.split_off(topic);
    }
    let access = &context.access;
    let is_allowed = |name: &String| {
        if all {
            image.topic_named(name).is_some_and(|topic| is_listed(access, topic))
        } else {
            access.permits(ResourceKind::Topic, name)
        }
    };
    let (names, denied): (Vec<_>, Vec<_>) = names.into_iter().partition(is_allowed);
    let limit = request.response_partition_limit.min(metadata.runtime.config.partition_limit).max(1);
    let mut left = usize::try_from(limit).unwrap_or(1);
    for name in names {
        if left == 0 {
            // The cursor points to the next topic, whether it exists or not.
            response.next_cursor = Some(cursor(&name, 0));
            break;
        }
        let Some(topic) = image.topic_named(&name) else {
            let mut unknown = undescribed(&name, unknown_name(&name));
            unknown.is_internal = INTERNAL_TOPICS.contains(&name.as_str());
            unknown.topic_authorized_operations = TOPIC_OPERATIONS;
            response.topics.push(unknown);
            continue;
        };
        let start = from.as_ref().filter(|(at, _)| *at == name).map_or(0, |(_, index)| *index);
        let mut described = described_partitions(&image, context.listener(), topic, start, left);
        left -= described.partitions.len();
        described.is_internal = INTERNAL_TOPICS.contains(&name.as_str());
        let next = described.partitions.last().map_or(start, |p| p.partition_index + 1);
        response.topics.push(described);
        if topic.partitions.contains_key(&next) {
            response.next_cursor = Some(cursor(&name, next));
            break;
        }
    }
    response.topics.extend(denied.iter().filter(|_| !all).map(|name| undescribed(name, ResourceKind::Topic.denial())));
    response
}

fn cursor(topic: &str, partition: i32) -> Cursor {
    let mut cursor = Cursor::default();
    (cursor.topic_name, cursor.partition_index) = (TopicName(text(topic)), partition);
    cursor
}

fn undescribed(name: &str, error: ResponseError) -> DescribeTopicPartitionsResponseTopic {
    let mut topic = DescribeTopicPartitionsResponseTopic::default();
    (topic.name, topic.error_code) = (Some(TopicName(text(name))), error.code());
    topic.topic_authorized_operations = NO_OPERATIONS;
    topic
}

fn described_partitions(
    image: &MetadataImage,
    listener: &str,
    topic: &Topic,
    start: i32,
    limit: usize,
) -> DescribeTopicPartitionsResponseTopic {
    let mut described = DescribeTopicPartitionsResponseTopic::default();
    described.name = Some(TopicName(text(&topic.name)));
    described.topic_id = Uuid::from_u128(topic.id.0);
    described.topic_authorized_operations = TOPIC_OPERATIONS;
    for (index, state) in topic.partitions.range(start..).take(limit) {
        let mut partition = DescribeTopicPartitionsResponsePartition::default();
        partition.partition_index = *index;
        // Unlike in Metadata, a missing leader is not an error.
        (partition.leader_id, partition.leader_epoch) = (leader_of(image, listener, state).1, state.leader_epoch);
        (partition.replica_nodes, partition.isr_nodes) = (ids(&state.replicas), in_replica_order(state, &state.isr));
        partition.eligible_leader_replicas = Some(in_replica_order(state, &state.elr));
        // Kafka stores the last known leader under this name.
        partition.last_known_elr = Some(state.last_known_leader.map(BrokerId).into_iter().collect());
        partition.offline_replicas = offline(image, listener, state);
        described.partitions.push(partition);
    }
    described
}
