//! Typed requests, and the builders of those that every user of a cluster sends: Metadata, FindCoordinator, ListOffsets
//! and Fetch.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;

use bellwether_wire::coordinator::Partitions;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::*;
use bellwether_wire::{ApiKey, RequestKind, ResponseKind, StrBytes, Uuid};

use crate::Position;

/// `CoordinatorType.GROUP`.
pub const GROUP: i8 = 0;
/// `CoordinatorType.TRANSACTION`.
pub const TRANSACTION: i8 = 1;

/// A request with the type of its response.
pub trait Call: Clone + Into<RequestKind> {
    /// Its response.
    type Response;
    /// Its API.
    const API: ApiKey;
    /// The versions for a request that has topic names and single items. Where they end before the latest, later ones
    /// have topic ids or lists instead.
    const VERSIONS: RangeInclusive<i16>;

    /// The response, if it is one to this kind of request.
    fn response(kind: ResponseKind) -> Option<Self::Response>;
}

macro_rules! calls {
    ($($api:ident $request:ident $response:ident $versions:expr;)*) => {$(
        impl Call for $request {
            type Response = $response;
            const API: ApiKey = ApiKey::$api;
            const VERSIONS: RangeInclusive<i16> = $versions;

            fn response(kind: ResponseKind) -> Option<$response> {
                if let ResponseKind::$api(response) = kind { Some(response) } else { None }
            }
        }
    )*};
}

calls! {
    AlterClientQuotas AlterClientQuotasRequest AlterClientQuotasResponse 0..=1;
    AlterPartitionReassignments AlterPartitionReassignmentsRequest AlterPartitionReassignmentsResponse 0..=0;
    AlterShareGroupOffsets AlterShareGroupOffsetsRequest AlterShareGroupOffsetsResponse 0..=0;
    AlterUserScramCredentials AlterUserScramCredentialsRequest AlterUserScramCredentialsResponse 0..=0;
    ConsumerGroupDescribe ConsumerGroupDescribeRequest ConsumerGroupDescribeResponse 0..=1;
    CreateAcls CreateAclsRequest CreateAclsResponse 1..=3;
    CreatePartitions CreatePartitionsRequest CreatePartitionsResponse 0..=3;
    CreateTopics CreateTopicsRequest CreateTopicsResponse 2..=7;
    DeleteAcls DeleteAclsRequest DeleteAclsResponse 1..=3;
    DeleteGroups DeleteGroupsRequest DeleteGroupsResponse 0..=2;
    DeleteTopics DeleteTopicsRequest DeleteTopicsResponse 1..=5;
    DescribeAcls DescribeAclsRequest DescribeAclsResponse 1..=3;
    DescribeClientQuotas DescribeClientQuotasRequest DescribeClientQuotasResponse 0..=1;
    DescribeCluster DescribeClusterRequest DescribeClusterResponse 0..=2;
    DescribeConfigs DescribeConfigsRequest DescribeConfigsResponse 1..=4;
    DescribeGroups DescribeGroupsRequest DescribeGroupsResponse 0..=6;
    DescribeLogDirs DescribeLogDirsRequest DescribeLogDirsResponse 1..=4;
    DescribeQuorum DescribeQuorumRequest DescribeQuorumResponse 0..=1;
    DescribeShareGroupOffsets DescribeShareGroupOffsetsRequest DescribeShareGroupOffsetsResponse 0..=1;
    DescribeTopicPartitions DescribeTopicPartitionsRequest DescribeTopicPartitionsResponse 0..=0;
    DescribeTransactions DescribeTransactionsRequest DescribeTransactionsResponse 0..=0;
    DescribeUserScramCredentials DescribeUserScramCredentialsRequest DescribeUserScramCredentialsResponse 0..=0;
    ElectLeaders ElectLeadersRequest ElectLeadersResponse 1..=2;
    Fetch FetchRequest FetchResponse 4..=12;
    FindCoordinator FindCoordinatorRequest FindCoordinatorResponse 0..=3;
    IncrementalAlterConfigs IncrementalAlterConfigsRequest IncrementalAlterConfigsResponse 0..=1;
    InitProducerId InitProducerIdRequest InitProducerIdResponse 0..=4;
    JoinGroup JoinGroupRequest JoinGroupResponse 5..=9;
    LeaveGroup LeaveGroupRequest LeaveGroupResponse 3..=5;
    ListConfigResources ListConfigResourcesRequest ListConfigResourcesResponse 1..=1;
    ListGroups ListGroupsRequest ListGroupsResponse 0..=5;
    ListOffsets ListOffsetsRequest ListOffsetsResponse 2..=7;
    ListPartitionReassignments ListPartitionReassignmentsRequest ListPartitionReassignmentsResponse 0..=0;
    Metadata MetadataRequest MetadataResponse 4..=12;
    OffsetCommit OffsetCommitRequest OffsetCommitResponse 2..=9;
    OffsetDelete OffsetDeleteRequest OffsetDeleteResponse 0..=0;
    OffsetFetch OffsetFetchRequest OffsetFetchResponse 2..=7;
    Produce ProduceRequest ProduceResponse 3..=12;
    ShareGroupDescribe ShareGroupDescribeRequest ShareGroupDescribeResponse 1..=1;
    ShareGroupHeartbeat ShareGroupHeartbeatRequest ShareGroupHeartbeatResponse 1..=1;
    UnregisterBroker UnregisterBrokerRequest UnregisterBrokerResponse 0..=0;
}

/// A partition, by the name of its topic.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct TopicPartition {
    /// The topic's name.
    pub topic: String,
    /// The partition's index.
    pub index: i32,
}

impl TopicPartition {
    /// The partition of a topic with this index.
    pub fn new(topic: &str, index: i32) -> TopicPartition {
        TopicPartition { topic: topic.to_owned(), index }
    }

    /// The partitions of an assignment.
    pub fn all_in(topics: &Partitions) -> impl Iterator<Item = TopicPartition> {
        topics.iter().flat_map(|(topic, indexes)| indexes.iter().map(|index| TopicPartition::new(topic, *index)))
    }
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.index)
    }
}

/// A partition in a request to its leader.
#[derive(Clone, Copy, Debug)]
pub struct Addressed<'a> {
    /// The topic's name.
    pub topic: &'a str,
    /// The topic's id, or all zeros if it is not known.
    pub topic_id: Uuid,
    /// The partition's index.
    pub index: i32,
    /// The leader epoch that the sender knows. With -1, the broker does not check it.
    pub leader_epoch: i32,
}

impl Addressed<'_> {
    /// A partition without a topic id and a leader epoch.
    pub fn new(topic: &str, index: i32) -> Addressed<'_> {
        Addressed { topic, topic_id: Uuid::nil(), index, leader_epoch: -1 }
    }
}

/// A string of the protocol.
pub fn text(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}

/// A topic's name in a request.
pub fn topic_name(name: &str) -> TopicName {
    TopicName(text(name))
}

/// A group's id in a request.
pub fn group_id(group: &str) -> GroupId {
    GroupId(text(group))
}

/// Groups the rows of a request by topic.
pub fn by_topic<'a, T>(
    rows: impl IntoIterator<Item = (&'a TopicPartition, T)>,
) -> impl Iterator<Item = (TopicName, Vec<T>)> {
    let mut topics = BTreeMap::<&str, Vec<T>>::new();
    for (partition, row) in rows {
        topics.entry(&partition.topic).or_default().push(row);
    }
    topics.into_iter().map(|(topic, rows)| (topic_name(topic), rows))
}

/// Asks for the brokers and these topics. It creates no topic.
pub fn metadata_of(topics: &[&str]) -> MetadataRequest {
    let topics = topics.iter().map(|name| MetadataRequestTopic::default().with_name(Some(topic_name(name))));
    all_topics().with_topics(Some(topics.collect()))
}

/// Asks for the brokers and all topics.
pub fn all_topics() -> MetadataRequest {
    MetadataRequest::default().with_topics(None).with_allow_auto_topic_creation(false)
}

/// Asks for the coordinator of a [`GROUP`] or a [`TRANSACTION`].
pub fn find_coordinator(key_type: i8, key: &str) -> FindCoordinatorRequest {
    FindCoordinatorRequest::default().with_key(text(key)).with_key_type(key_type)
}

/// A consumer's request for the offsets at a time in ms, or at `EARLIEST` or `LATEST`. The partitions of a topic must
/// follow each other.
pub fn list_offsets(partitions: &[Addressed<'_>], timestamp: i64, read_committed: bool) -> ListOffsetsRequest {
    let row = |partition: &Addressed<'_>| {
        ListOffsetsPartition::default()
            .with_partition_index(partition.index)
            .with_current_leader_epoch(partition.leader_epoch)
            .with_timestamp(timestamp)
    };
    let topics = partitions.chunk_by(|a, b| a.topic == b.topic).map(|same| {
        ListOffsetsTopic::default().with_name(topic_name(same[0].topic)).with_partitions(same.iter().map(row).collect())
    });
    ListOffsetsRequest::default()
        .with_replica_id((-1).into())
        .with_isolation_level(read_committed.into())
        .with_topics(topics.collect())
}

/// A consumer's fetch without a session, which does not wait. The partitions of a topic must follow each other. If a
/// position has an epoch, the leader checks that its log has not diverged before that position (KIP-320); that needs
/// version 12.
pub fn fetch(partitions: &[(Addressed<'_>, Position)], partition_bytes: i32, read_committed: bool) -> FetchRequest {
    let row = |(partition, position): &(Addressed<'_>, Position)| {
        FetchPartition::default()
            .with_partition(partition.index)
            .with_current_leader_epoch(partition.leader_epoch)
            .with_fetch_offset(position.offset)
            .with_last_fetched_epoch(position.epoch)
            .with_log_start_offset(-1)
            .with_partition_max_bytes(partition_bytes)
    };
    let topics = partitions.chunk_by(|a, b| a.0.topic == b.0.topic).map(|same| {
        FetchTopic::default()
            .with_topic(topic_name(same[0].0.topic))
            .with_topic_id(same[0].0.topic_id)
            .with_partitions(same.iter().map(row).collect())
    });
    FetchRequest::default()
        .with_replica_id((-1).into())
        .with_session_epoch(-1)
        .with_isolation_level(read_committed.into())
        .with_topics(topics.collect())
}
