//! The version table: the APIs and versions that a broker advertises and serves, and their bodies.

use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use kafka_protocol::protocol::{Decodable, Encodable};

use crate::messages;

/// The versions of one API.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct VersionRange {
    /// The API.
    pub key: ApiKey,
    /// The first version that ApiVersions lists.
    pub min: i16,
    /// The last version that ApiVersions lists.
    pub max: i16,
    /// The first version that is actually served. It differs from `min` only for Produce.
    pub served_from: i16,
}

const fn range(key: ApiKey, min: i16, max: i16) -> VersionRange {
    VersionRange { key, min, max, served_from: min }
}

/// What a broker advertises to clients, in Kafka's order. Like Kafka, it advertises Produce from version 0 although it
/// serves only 3 and later (KAFKA-18659): otherwise older librdkafka versions consider all compression codecs
/// unsupported.
pub const SUPPORTED: &[VersionRange] = &[
    VersionRange { key: ApiKey::Produce, min: 0, max: 13, served_from: 3 },
    range(ApiKey::Fetch, 4, 18),
    range(ApiKey::ListOffsets, 1, 11),
    range(ApiKey::Metadata, 0, 13),
    range(ApiKey::OffsetCommit, 2, 10),
    range(ApiKey::OffsetFetch, 1, 10),
    range(ApiKey::FindCoordinator, 0, 6),
    range(ApiKey::JoinGroup, 0, 9),
    range(ApiKey::Heartbeat, 0, 4),
    range(ApiKey::LeaveGroup, 0, 5),
    range(ApiKey::SyncGroup, 0, 5),
    range(ApiKey::DescribeGroups, 0, 6),
    range(ApiKey::ListGroups, 0, 5),
    range(ApiKey::SaslHandshake, 0, 1),
    range(ApiKey::ApiVersions, 0, 5),
    range(ApiKey::CreateTopics, 2, 7),
    range(ApiKey::DeleteTopics, 1, 6),
    range(ApiKey::DeleteRecords, 0, 2),
    range(ApiKey::InitProducerId, 0, 5),
    range(ApiKey::OffsetForLeaderEpoch, 2, 4),
    range(ApiKey::AddPartitionsToTxn, 0, 5),
    range(ApiKey::AddOffsetsToTxn, 0, 4),
    range(ApiKey::EndTxn, 0, 5),
    range(ApiKey::WriteTxnMarkers, 1, 2),
    range(ApiKey::TxnOffsetCommit, 0, 6),
    range(ApiKey::DescribeAcls, 1, 3),
    range(ApiKey::CreateAcls, 1, 3),
    range(ApiKey::DeleteAcls, 1, 3),
    range(ApiKey::DescribeConfigs, 1, 4),
    range(ApiKey::AlterConfigs, 0, 2),
    range(ApiKey::AlterReplicaLogDirs, 1, 2),
    range(ApiKey::DescribeLogDirs, 1, 5),
    range(ApiKey::SaslAuthenticate, 0, 2),
    range(ApiKey::CreatePartitions, 0, 3),
    range(ApiKey::CreateDelegationToken, 1, 3),
    range(ApiKey::RenewDelegationToken, 1, 2),
    range(ApiKey::ExpireDelegationToken, 1, 2),
    range(ApiKey::DescribeDelegationToken, 1, 3),
    range(ApiKey::DeleteGroups, 0, 3),
    range(ApiKey::ElectLeaders, 0, 2),
    range(ApiKey::IncrementalAlterConfigs, 0, 1),
    range(ApiKey::AlterPartitionReassignments, 0, 1),
    range(ApiKey::ListPartitionReassignments, 0, 0),
    range(ApiKey::OffsetDelete, 0, 0),
    range(ApiKey::DescribeClientQuotas, 0, 1),
    range(ApiKey::AlterClientQuotas, 0, 1),
    range(ApiKey::DescribeUserScramCredentials, 0, 0),
    range(ApiKey::AlterUserScramCredentials, 0, 0),
    range(ApiKey::DescribeQuorum, 0, 2),
    range(ApiKey::UpdateFeatures, 0, 2),
    range(ApiKey::DescribeCluster, 0, 2),
    range(ApiKey::DescribeProducers, 0, 0),
    range(ApiKey::UnregisterBroker, 0, 0),
    range(ApiKey::DescribeTransactions, 0, 0),
    range(ApiKey::ListTransactions, 0, 2),
    range(ApiKey::ConsumerGroupHeartbeat, 0, 1),
    range(ApiKey::ConsumerGroupDescribe, 0, 1),
    range(ApiKey::ListConfigResources, 0, 1),
    range(ApiKey::DescribeTopicPartitions, 0, 0),
    range(ApiKey::ShareGroupHeartbeat, 1, 1),
    range(ApiKey::ShareGroupDescribe, 1, 1),
    range(ApiKey::ShareFetch, 1, 2),
    range(ApiKey::ShareAcknowledge, 1, 2),
    range(ApiKey::AddRaftVoter, 0, 1),
    range(ApiKey::RemoveRaftVoter, 0, 0),
    range(ApiKey::InitializeShareGroupState, 0, 0),
    range(ApiKey::ReadShareGroupState, 0, 0),
    range(ApiKey::WriteShareGroupState, 0, 1),
    range(ApiKey::DeleteShareGroupState, 0, 0),
    range(ApiKey::ReadShareGroupStateSummary, 0, 1),
    range(ApiKey::DescribeShareGroupOffsets, 0, 1),
    range(ApiKey::AlterShareGroupOffsets, 0, 0),
    range(ApiKey::DeleteShareGroupOffsets, 0, 0),
];

/// What is served in addition to [`SUPPORTED`], but not advertised to clients: the APIs between the nodes of a cluster,
/// and client metrics (KIP-714), which Kafka advertises only if a plugin receives them.
pub const INTERNAL: &[VersionRange] = &[
    range(ApiKey::Vote, 0, 2),
    range(ApiKey::BeginQuorumEpoch, 0, 1),
    range(ApiKey::EndQuorumEpoch, 0, 1),
    range(ApiKey::AlterPartition, 2, 3),
    range(ApiKey::FetchSnapshot, 0, 1),
    range(ApiKey::BrokerRegistration, 0, 4),
    range(ApiKey::BrokerHeartbeat, 0, 2),
    range(ApiKey::AllocateProducerIds, 0, 0),
    range(ApiKey::GetTelemetrySubscriptions, 0, 0),
    range(ApiKey::PushTelemetry, 0, 0),
    range(ApiKey::AssignReplicasToDirs, 0, 0),
    range(ApiKey::UpdateRaftVoter, 0, 0),
];

/// The versions of an API in [`SUPPORTED`] or [`INTERNAL`].
pub fn versions(key: ApiKey) -> Option<&'static VersionRange> {
    SUPPORTED.iter().chain(INTERNAL).find(|v| v.key == key)
}

/// Whether a request of this API and version is served.
pub fn served(key: ApiKey, version: i16) -> bool {
    versions(key).is_some_and(|v| (v.served_from..=v.max).contains(&version))
}

/// Whether a version has compact lengths and tagged fields (KIP-482).
pub(crate) fn flexible(key: ApiKey, version: i16) -> bool {
    key.request_header_version(version) >= 2
}

macro_rules! bodies {
    ($($key:ident $request:ident $response:ident),* $(,)?) => {
        /// The body of a request that we serve.
        #[derive(PartialEq, Debug)]
        pub enum RequestKind {
            $(#[doc = concat!("`", stringify!($request), "`")] $key(messages::$request),)*
        }

        /// The body of a response to such a request.
        #[derive(Clone, PartialEq, Debug)]
        pub enum ResponseKind {
            $(#[doc = concat!("`", stringify!($response), "`")] $key(messages::$response),)*
        }

        // A derived `clone` is inline, so each crate that repeats a request would compile it again, for all APIs.
        impl Clone for RequestKind {
            fn clone(&self) -> Self {
                match self { $(RequestKind::$key(body) => RequestKind::$key(body.clone()),)* }
            }
        }

        impl RequestKind {
            /// The API of the request.
            pub fn api_key(&self) -> ApiKey {
                match self { $(RequestKind::$key(_) => ApiKey::$key,)* }
            }

            pub(crate) fn decode(key: ApiKey, version: i16, body: &mut Bytes) -> Option<Self> {
                match key {
                    $(ApiKey::$key => messages::$request::decode(body, version).ok().map(RequestKind::$key),)*
                    _ => None,
                }
            }

            pub(crate) fn encode(&self, version: i16, out: &mut Vec<u8>) -> Result<(), String> {
                match self { $(RequestKind::$key(body) => encode(body, version, out),)* }
            }
        }

        impl ResponseKind {
            /// The API of the response.
            pub fn api_key(&self) -> ApiKey {
                match self { $(ResponseKind::$key(_) => ApiKey::$key,)* }
            }

            pub(crate) fn decode(key: ApiKey, version: i16, body: &mut Bytes) -> Option<Self> {
                match key {
                    $(ApiKey::$key => messages::$response::decode(body, version).ok().map(ResponseKind::$key),)*
                    _ => None,
                }
            }

            pub(crate) fn encode(&self, version: i16, out: &mut Vec<u8>) -> Result<(), String> {
                match self { $(ResponseKind::$key(body) => encode(body, version, out),)* }
            }
        }

        $(
            impl From<messages::$request> for RequestKind {
                fn from(body: messages::$request) -> Self { RequestKind::$key(body) }
            }

            impl From<messages::$response> for ResponseKind {
                fn from(body: messages::$response) -> Self { ResponseKind::$key(body) }
            }
        )*
    };
}

bodies! {
    Produce ProduceRequest ProduceResponse,
    Fetch FetchRequest FetchResponse,
    ListOffsets ListOffsetsRequest ListOffsetsResponse,
    Metadata MetadataRequest MetadataResponse,
    FindCoordinator FindCoordinatorRequest FindCoordinatorResponse,
    ApiVersions ApiVersionsRequest ApiVersionsResponse,
    CreateTopics CreateTopicsRequest CreateTopicsResponse,
    InitProducerId InitProducerIdRequest InitProducerIdResponse,
    AddPartitionsToTxn AddPartitionsToTxnRequest AddPartitionsToTxnResponse,
    AddOffsetsToTxn AddOffsetsToTxnRequest AddOffsetsToTxnResponse,
    EndTxn EndTxnRequest EndTxnResponse,
    WriteTxnMarkers WriteTxnMarkersRequest WriteTxnMarkersResponse,
    TxnOffsetCommit TxnOffsetCommitRequest TxnOffsetCommitResponse,
    OffsetForLeaderEpoch OffsetForLeaderEpochRequest OffsetForLeaderEpochResponse,
    AlterPartition AlterPartitionRequest AlterPartitionResponse,
    BrokerRegistration BrokerRegistrationRequest BrokerRegistrationResponse,
    BrokerHeartbeat BrokerHeartbeatRequest BrokerHeartbeatResponse,
    AllocateProducerIds AllocateProducerIdsRequest AllocateProducerIdsResponse,
    AssignReplicasToDirs AssignReplicasToDirsRequest AssignReplicasToDirsResponse,
    DescribeConfigs DescribeConfigsRequest DescribeConfigsResponse,
    DeleteRecords DeleteRecordsRequest DeleteRecordsResponse,
    DescribeLogDirs DescribeLogDirsRequest DescribeLogDirsResponse,
    DescribeProducers DescribeProducersRequest DescribeProducersResponse,
    AlterConfigs AlterConfigsRequest AlterConfigsResponse,
    ElectLeaders ElectLeadersRequest ElectLeadersResponse,
    IncrementalAlterConfigs IncrementalAlterConfigsRequest IncrementalAlterConfigsResponse,
    AlterPartitionReassignments AlterPartitionReassignmentsRequest AlterPartitionReassignmentsResponse,
    ListPartitionReassignments ListPartitionReassignmentsRequest ListPartitionReassignmentsResponse,
    DeleteTopics DeleteTopicsRequest DeleteTopicsResponse,
    CreatePartitions CreatePartitionsRequest CreatePartitionsResponse,
    DescribeCluster DescribeClusterRequest DescribeClusterResponse,
    DescribeTopicPartitions DescribeTopicPartitionsRequest DescribeTopicPartitionsResponse,
    JoinGroup JoinGroupRequest JoinGroupResponse,
    SyncGroup SyncGroupRequest SyncGroupResponse,
    Heartbeat HeartbeatRequest HeartbeatResponse,
    LeaveGroup LeaveGroupRequest LeaveGroupResponse,
    OffsetCommit OffsetCommitRequest OffsetCommitResponse,
    OffsetFetch OffsetFetchRequest OffsetFetchResponse,
    OffsetDelete OffsetDeleteRequest OffsetDeleteResponse,
    ListGroups ListGroupsRequest ListGroupsResponse,
    DescribeGroups DescribeGroupsRequest DescribeGroupsResponse,
    DeleteGroups DeleteGroupsRequest DeleteGroupsResponse,
    ConsumerGroupHeartbeat ConsumerGroupHeartbeatRequest ConsumerGroupHeartbeatResponse,
    ConsumerGroupDescribe ConsumerGroupDescribeRequest ConsumerGroupDescribeResponse,
    SaslHandshake SaslHandshakeRequest SaslHandshakeResponse,
    SaslAuthenticate SaslAuthenticateRequest SaslAuthenticateResponse,
    DescribeAcls DescribeAclsRequest DescribeAclsResponse,
    CreateAcls CreateAclsRequest CreateAclsResponse,
    DeleteAcls DeleteAclsRequest DeleteAclsResponse,
    AlterReplicaLogDirs AlterReplicaLogDirsRequest AlterReplicaLogDirsResponse,
    CreateDelegationToken CreateDelegationTokenRequest CreateDelegationTokenResponse,
    RenewDelegationToken RenewDelegationTokenRequest RenewDelegationTokenResponse,
    ExpireDelegationToken ExpireDelegationTokenRequest ExpireDelegationTokenResponse,
    DescribeDelegationToken DescribeDelegationTokenRequest DescribeDelegationTokenResponse,
    DescribeClientQuotas DescribeClientQuotasRequest DescribeClientQuotasResponse,
    AlterClientQuotas AlterClientQuotasRequest AlterClientQuotasResponse,
    DescribeUserScramCredentials DescribeUserScramCredentialsRequest DescribeUserScramCredentialsResponse,
    AlterUserScramCredentials AlterUserScramCredentialsRequest AlterUserScramCredentialsResponse,
    DescribeQuorum DescribeQuorumRequest DescribeQuorumResponse,
    UpdateFeatures UpdateFeaturesRequest UpdateFeaturesResponse,
    UnregisterBroker UnregisterBrokerRequest UnregisterBrokerResponse,
    DescribeTransactions DescribeTransactionsRequest DescribeTransactionsResponse,
    ListTransactions ListTransactionsRequest ListTransactionsResponse,
    ListConfigResources ListConfigResourcesRequest ListConfigResourcesResponse,
    AddRaftVoter AddRaftVoterRequest AddRaftVoterResponse,
    RemoveRaftVoter RemoveRaftVoterRequest RemoveRaftVoterResponse,
    GetTelemetrySubscriptions GetTelemetrySubscriptionsRequest GetTelemetrySubscriptionsResponse,
    PushTelemetry PushTelemetryRequest PushTelemetryResponse,
    Vote VoteRequest VoteResponse,
    BeginQuorumEpoch BeginQuorumEpochRequest BeginQuorumEpochResponse,
    EndQuorumEpoch EndQuorumEpochRequest EndQuorumEpochResponse,
    FetchSnapshot FetchSnapshotRequest FetchSnapshotResponse,
    UpdateRaftVoter UpdateRaftVoterRequest UpdateRaftVoterResponse,
    ShareGroupHeartbeat ShareGroupHeartbeatRequest ShareGroupHeartbeatResponse,
    ShareGroupDescribe ShareGroupDescribeRequest ShareGroupDescribeResponse,
    ShareFetch ShareFetchRequest ShareFetchResponse,
    ShareAcknowledge ShareAcknowledgeRequest ShareAcknowledgeResponse,
    InitializeShareGroupState InitializeShareGroupStateRequest InitializeShareGroupStateResponse,
    ReadShareGroupState ReadShareGroupStateRequest ReadShareGroupStateResponse,
    WriteShareGroupState WriteShareGroupStateRequest WriteShareGroupStateResponse,
    DeleteShareGroupState DeleteShareGroupStateRequest DeleteShareGroupStateResponse,
    ReadShareGroupStateSummary ReadShareGroupStateSummaryRequest ReadShareGroupStateSummaryResponse,
    DescribeShareGroupOffsets DescribeShareGroupOffsetsRequest DescribeShareGroupOffsetsResponse,
    AlterShareGroupOffsets AlterShareGroupOffsetsRequest AlterShareGroupOffsetsResponse,
    DeleteShareGroupOffsets DeleteShareGroupOffsetsRequest DeleteShareGroupOffsetsResponse,
}

fn encode(body: &impl Encodable, version: i16, out: &mut Vec<u8>) -> Result<(), String> {
    body.encode(out, version).map_err(|e| e.to_string())
}
