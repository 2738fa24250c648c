//! Released items of `bellwether_wire`. Written by `generate.py`.

use bellwether_wire::{Batch, BatchError, BatchHeader, RequestKind, ResponseError, ResponseKind, Uuid, VersionRange, WireError};
use bellwether_wire::batch::{Control, Keyed, Marker, NotAdmitted, Opened, VoterRecord};
use bellwether_wire::bound::{BoundError, Walk};
use bellwether_wire::compression::{Codec, Levels};
use bellwether_wire::coordinator::{Assignment, GroupRecordError, Partitions};
use bellwether_wire::messages::{ApiKey};
use bellwether_wire::messages::allocate_producer_ids_request::{AllocateProducerIdsRequest};
use bellwether_wire::messages::allocate_producer_ids_response::{AllocateProducerIdsResponse};
use bellwether_wire::messages::alter_configs_request::{AlterConfigsRequest};
use bellwether_wire::messages::alter_configs_response::{AlterConfigsResponse};
use bellwether_wire::messages::alter_partition_reassignments_request::{AlterPartitionReassignmentsRequest};
use bellwether_wire::messages::alter_partition_reassignments_response::{AlterPartitionReassignmentsResponse};
use bellwether_wire::messages::alter_partition_request::{AlterPartitionRequest};
use bellwether_wire::messages::alter_partition_response::{AlterPartitionResponse};
use bellwether_wire::messages::api_versions_request::{ApiVersionsRequest};
use bellwether_wire::messages::api_versions_response::{ApiVersionsResponse};
use bellwether_wire::messages::assign_replicas_to_dirs_request::{AssignReplicasToDirsRequest};
use bellwether_wire::messages::assign_replicas_to_dirs_response::{AssignReplicasToDirsResponse};
use bellwether_wire::messages::broker_heartbeat_request::{BrokerHeartbeatRequest};
use bellwether_wire::messages::broker_heartbeat_response::{BrokerHeartbeatResponse};
use bellwether_wire::messages::broker_registration_request::{BrokerRegistrationRequest};
use bellwether_wire::messages::broker_registration_response::{BrokerRegistrationResponse};
use bellwether_wire::messages::consumer_group_describe_request::{ConsumerGroupDescribeRequest};
use bellwether_wire::messages::consumer_group_describe_response::{ConsumerGroupDescribeResponse};
use bellwether_wire::messages::consumer_group_heartbeat_request::{ConsumerGroupHeartbeatRequest};
use bellwether_wire::messages::consumer_group_heartbeat_response::{ConsumerGroupHeartbeatResponse};
use bellwether_wire::messages::create_partitions_request::{CreatePartitionsRequest};
use bellwether_wire::messages::create_partitions_response::{CreatePartitionsResponse};
use bellwether_wire::messages::create_topics_request::{CreateTopicsRequest};
use bellwether_wire::messages::create_topics_response::{CreateTopicsResponse};
use bellwether_wire::messages::delete_groups_request::{DeleteGroupsRequest};
use bellwether_wire::messages::delete_groups_response::{DeleteGroupsResponse};
use bellwether_wire::messages::delete_records_request::{DeleteRecordsRequest};
use bellwether_wire::messages::delete_records_response::{DeleteRecordsResponse};
use bellwether_wire::messages::delete_topics_request::{DeleteTopicsRequest};
use bellwether_wire::messages::delete_topics_response::{DeleteTopicsResponse};
use bellwether_wire::messages::describe_cluster_request::{DescribeClusterRequest};
use bellwether_wire::messages::describe_cluster_response::{DescribeClusterResponse};
use bellwether_wire::messages::describe_configs_request::{DescribeConfigsRequest};
use bellwether_wire::messages::describe_configs_response::{DescribeConfigsResponse};
use bellwether_wire::messages::describe_groups_request::{DescribeGroupsRequest};
use bellwether_wire::messages::describe_groups_response::{DescribeGroupsResponse};
use bellwether_wire::messages::describe_log_dirs_request::{DescribeLogDirsRequest};
use bellwether_wire::messages::describe_log_dirs_response::{DescribeLogDirsResponse};
use bellwether_wire::messages::describe_producers_request::{DescribeProducersRequest};
use bellwether_wire::messages::describe_producers_response::{DescribeProducersResponse};
use bellwether_wire::messages::describe_topic_partitions_request::{DescribeTopicPartitionsRequest};
use bellwether_wire::messages::describe_topic_partitions_response::{DescribeTopicPartitionsResponse};
use bellwether_wire::messages::elect_leaders_request::{ElectLeadersRequest};
use bellwether_wire::messages::elect_leaders_response::{ElectLeadersResponse};
use bellwether_wire::messages::fetch_request::{FetchRequest};
use bellwether_wire::messages::fetch_response::{FetchResponse};
use bellwether_wire::messages::find_coordinator_request::{FindCoordinatorRequest};
use bellwether_wire::messages::find_coordinator_response::{FindCoordinatorResponse};
use bellwether_wire::messages::heartbeat_request::{HeartbeatRequest};
use bellwether_wire::messages::heartbeat_response::{HeartbeatResponse};
use bellwether_wire::messages::incremental_alter_configs_request::{IncrementalAlterConfigsRequest};
use bellwether_wire::messages::incremental_alter_configs_response::{IncrementalAlterConfigsResponse};
use bellwether_wire::messages::init_producer_id_request::{InitProducerIdRequest};
use bellwether_wire::messages::init_producer_id_response::{InitProducerIdResponse};
use bellwether_wire::messages::join_group_request::{JoinGroupRequest};
use bellwether_wire::messages::join_group_response::{JoinGroupResponse};
use bellwether_wire::messages::leave_group_request::{LeaveGroupRequest};
use bellwether_wire::messages::leave_group_response::{LeaveGroupResponse};
use bellwether_wire::messages::list_groups_request::{ListGroupsRequest};
use bellwether_wire::messages::list_groups_response::{ListGroupsResponse};
use bellwether_wire::messages::list_offsets_request::{ListOffsetsRequest};
use bellwether_wire::messages::list_offsets_response::{ListOffsetsResponse};
use bellwether_wire::messages::list_partition_reassignments_request::{ListPartitionReassignmentsRequest};
use bellwether_wire::messages::list_partition_reassignments_response::{ListPartitionReassignmentsResponse};
use bellwether_wire::messages::metadata_request::{MetadataRequest};
use bellwether_wire::messages::metadata_response::{MetadataResponse};
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequest};
use bellwether_wire::messages::offset_commit_response::{OffsetCommitResponse};
use bellwether_wire::messages::offset_delete_request::{OffsetDeleteRequest};
use bellwether_wire::messages::offset_delete_response::{OffsetDeleteResponse};
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequest};
use bellwether_wire::messages::offset_fetch_response::{OffsetFetchResponse};
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderEpochRequest};
use bellwether_wire::messages::offset_for_leader_epoch_response::{OffsetForLeaderEpochResponse};
use bellwether_wire::messages::produce_request::{ProduceRequest};
use bellwether_wire::messages::produce_response::{ProduceResponse};
use bellwether_wire::messages::sync_group_request::{SyncGroupRequest};
use bellwether_wire::messages::sync_group_response::{SyncGroupResponse};
use bellwether_wire::metadata::{KafkaRecordError};
use bytes::{Bytes};
use std::collections::{BTreeSet};
use std::error::{Error};
use std::fmt::{Debug, Display};

const _: fn() = || {
    type This = bellwether_wire::AbortedTransaction;
    same!(This, bellwether_wire::fetch::AbortedTransaction);
    literal!(This = This { producer_id: i64, first_offset: i64 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_wire::ApiKey as _; };
const _: fn() = || {
    type This = Batch;
    same!(This, bellwether_wire::batch::Batch);
    literal!(This = This { header: BatchHeader, bytes: Bytes });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = BatchError;
    same!(This, bellwether_wire::batch::BatchError);
    exhaustive!(This = This: Truncated | Magic | Crc | Length | Count | Field | Record | Compressed | Codec | Expands);
    units!(This: Truncated, Crc, Length, Count, Field, Record, Expands);
    let _: fn(i8) -> This = This::Magic;
    let _: fn(u8) -> This = This::Compressed;
    let _: fn(u8) -> This = This::Codec;
    implements!(This: Clone + Copy + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    implements!(NotAdmitted: From<This>);
};
const _: fn() = || {
    type This = BatchHeader;
    same!(This, bellwether_wire::batch::BatchHeader);
    literal!(This = This { base_offset: i64, batch_length: i32, leader_epoch: i32, magic: i8, crc: u32, attributes: i16, last_offset_delta: i32, base_timestamp: i64, max_timestamp: i64, producer_id: i64, producer_epoch: i16, base_sequence: i32, record_count: i32 }, ..);
    let _: fn(&This) -> usize = This::size;
    let _: fn(&This) -> i64 = This::last_offset;
    let _: fn(&This) -> i64 = This::next_offset;
    let _: fn(&This) -> i32 = This::last_sequence;
    let _: fn(&This) -> bool = This::is_idempotent;
    let _: fn(&This) -> bool = This::is_transactional;
    let _: fn(&This) -> bool = This::is_control;
    let _: fn(&This) -> bool = This::is_log_append_time;
    let _: fn(&This) -> Option<i64> = This::delete_horizon;
    let _: fn(&This) -> u8 = This::compression;
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::FetchPartition;
    same!(This, bellwether_wire::fetch::FetchPartition);
    literal!(This = This { index: i32, error_code: i16, high_watermark: i64, last_stable_offset: i64, log_start_offset: i64, diverging: Option<(i32, i64)>, current_leader: Option<(i32, i32)>, preferred_read_replica: Option<i32>, aborted: Option<Vec<bellwether_wire::AbortedTransaction>>, records: Vec<Bytes> }, ..);
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::FetchReply;
    same!(This, bellwether_wire::fetch::FetchReply);
    literal!(This = This { throttle_ms: i32, error_code: i16, session_id: i32, topics: Vec<bellwether_wire::FetchTopic>, node_endpoints: Vec<bellwether_wire::NodeEndpoint> }, ..);
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::FetchTopic;
    same!(This, bellwether_wire::fetch::FetchTopic);
    literal!(This = This { name: String, id: u128, partitions: Vec<bellwether_wire::FetchPartition> }, ..);
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_wire::api::INTERNAL as _; let _: &[VersionRange] = bellwether_wire::INTERNAL; };
const _: fn() = || { use bellwether_wire::frame::LAMPORT_TAG as _; let _: u32 = bellwether_wire::LAMPORT_TAG; };
const _: fn() = || { use bellwether_wire::bound::LONGEST_STRING as _; let _: usize = bellwether_wire::LONGEST_STRING; };
const _: fn() = || { use bellwether_wire::frame::MAX_FRAME as _; let _: usize = bellwether_wire::MAX_FRAME; };
const _: fn() = || {
    type This = bellwether_wire::NodeEndpoint;
    same!(This, bellwether_wire::fetch::NodeEndpoint);
    literal!(This = This { node_id: i32, host: String, port: i32, rack: Option<String> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::Request;
    same!(This, bellwether_wire::frame::Request);
    literal!(This = This { api_key: ApiKey, version: i16, correlation_id: i32, client_id: Option<String>, lamport: Option<u64>, memory: usize, body: RequestKind });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = RequestKind;
    same!(This, bellwether_wire::api::RequestKind);
    let _: fn(ProduceRequest) -> This = This::Produce;
    let _: fn(FetchRequest) -> This = This::Fetch;
    let _: fn(ListOffsetsRequest) -> This = This::ListOffsets;
    let _: fn(MetadataRequest) -> This = This::Metadata;
    let _: fn(FindCoordinatorRequest) -> This = This::FindCoordinator;
    let _: fn(ApiVersionsRequest) -> This = This::ApiVersions;
    let _: fn(CreateTopicsRequest) -> This = This::CreateTopics;
    let _: fn(InitProducerIdRequest) -> This = This::InitProducerId;
    let _: fn(OffsetForLeaderEpochRequest) -> This = This::OffsetForLeaderEpoch;
    let _: fn(AlterPartitionRequest) -> This = This::AlterPartition;
    let _: fn(BrokerRegistrationRequest) -> This = This::BrokerRegistration;
    let _: fn(BrokerHeartbeatRequest) -> This = This::BrokerHeartbeat;
    let _: fn(AllocateProducerIdsRequest) -> This = This::AllocateProducerIds;
    let _: fn(AssignReplicasToDirsRequest) -> This = This::AssignReplicasToDirs;
    let _: fn(DescribeConfigsRequest) -> This = This::DescribeConfigs;
    let _: fn(DeleteRecordsRequest) -> This = This::DeleteRecords;
    let _: fn(DescribeLogDirsRequest) -> This = This::DescribeLogDirs;
    let _: fn(DescribeProducersRequest) -> This = This::DescribeProducers;
    let _: fn(AlterConfigsRequest) -> This = This::AlterConfigs;
    let _: fn(ElectLeadersRequest) -> This = This::ElectLeaders;
    let _: fn(IncrementalAlterConfigsRequest) -> This = This::IncrementalAlterConfigs;
    let _: fn(AlterPartitionReassignmentsRequest) -> This = This::AlterPartitionReassignments;
    let _: fn(ListPartitionReassignmentsRequest) -> This = This::ListPartitionReassignments;
    let _: fn(DeleteTopicsRequest) -> This = This::DeleteTopics;
    let _: fn(CreatePartitionsRequest) -> This = This::CreatePartitions;
    let _: fn(DescribeClusterRequest) -> This = This::DescribeCluster;
    let _: fn(DescribeTopicPartitionsRequest) -> This = This::DescribeTopicPartitions;
    let _: fn(JoinGroupRequest) -> This = This::JoinGroup;
    let _: fn(SyncGroupRequest) -> This = This::SyncGroup;
    let _: fn(HeartbeatRequest) -> This = This::Heartbeat;
    let _: fn(LeaveGroupRequest) -> This = This::LeaveGroup;
    let _: fn(OffsetCommitRequest) -> This = This::OffsetCommit;
    let _: fn(OffsetFetchRequest) -> This = This::OffsetFetch;
    let _: fn(OffsetDeleteRequest) -> This = This::OffsetDelete;
    let _: fn(ListGroupsRequest) -> This = This::ListGroups;
    let _: fn(DescribeGroupsRequest) -> This = This::DescribeGroups;
    let _: fn(DeleteGroupsRequest) -> This = This::DeleteGroups;
    let _: fn(ConsumerGroupHeartbeatRequest) -> This = This::ConsumerGroupHeartbeat;
    let _: fn(ConsumerGroupDescribeRequest) -> This = This::ConsumerGroupDescribe;
    let _: fn(&This) -> ApiKey = This::api_key;
    implements!(This: From<AllocateProducerIdsRequest> + From<AlterConfigsRequest> + From<AlterPartitionReassignmentsRequest> + From<AlterPartitionRequest> + From<ApiVersionsRequest> + From<AssignReplicasToDirsRequest> + From<BrokerHeartbeatRequest> + From<BrokerRegistrationRequest> + Clone + From<ConsumerGroupDescribeRequest> + From<ConsumerGroupHeartbeatRequest> + From<CreatePartitionsRequest> + From<CreateTopicsRequest> + Debug + From<DeleteGroupsRequest> + From<DeleteRecordsRequest> + From<DeleteTopicsRequest> + From<DescribeClusterRequest> + From<DescribeConfigsRequest> + From<DescribeGroupsRequest> + From<DescribeLogDirsRequest> + From<DescribeProducersRequest> + From<DescribeTopicPartitionsRequest> + From<ElectLeadersRequest> + From<FetchRequest> + From<FindCoordinatorRequest> + From<HeartbeatRequest> + From<IncrementalAlterConfigsRequest> + From<InitProducerIdRequest> + From<JoinGroupRequest> + From<LeaveGroupRequest> + From<ListGroupsRequest> + From<ListOffsetsRequest> + From<ListPartitionReassignmentsRequest> + From<MetadataRequest> + From<OffsetCommitRequest> + From<OffsetDeleteRequest> + From<OffsetFetchRequest> + From<OffsetForLeaderEpochRequest> + PartialEq + From<ProduceRequest> + Send + From<SyncGroupRequest> + Sync);
    let _: fn(bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnRequest) -> This = This::AddPartitionsToTxn;
    let _: fn(bellwether_wire::messages::add_offsets_to_txn_request::AddOffsetsToTxnRequest) -> This = This::AddOffsetsToTxn;
    let _: fn(bellwether_wire::messages::end_txn_request::EndTxnRequest) -> This = This::EndTxn;
    let _: fn(bellwether_wire::messages::write_txn_markers_request::WriteTxnMarkersRequest) -> This = This::WriteTxnMarkers;
    let _: fn(bellwether_wire::messages::txn_offset_commit_request::TxnOffsetCommitRequest) -> This = This::TxnOffsetCommit;
    let _: fn(bellwether_wire::messages::sasl_handshake_request::SaslHandshakeRequest) -> This = This::SaslHandshake;
    let _: fn(bellwether_wire::messages::sasl_authenticate_request::SaslAuthenticateRequest) -> This = This::SaslAuthenticate;
    let _: fn(bellwether_wire::messages::describe_acls_request::DescribeAclsRequest) -> This = This::DescribeAcls;
    let _: fn(bellwether_wire::messages::create_acls_request::CreateAclsRequest) -> This = This::CreateAcls;
    let _: fn(bellwether_wire::messages::delete_acls_request::DeleteAclsRequest) -> This = This::DeleteAcls;
    let _: fn(bellwether_wire::messages::alter_replica_log_dirs_request::AlterReplicaLogDirsRequest) -> This = This::AlterReplicaLogDirs;
    let _: fn(bellwether_wire::messages::create_delegation_token_request::CreateDelegationTokenRequest) -> This = This::CreateDelegationToken;
    let _: fn(bellwether_wire::messages::renew_delegation_token_request::RenewDelegationTokenRequest) -> This = This::RenewDelegationToken;
    let _: fn(bellwether_wire::messages::expire_delegation_token_request::ExpireDelegationTokenRequest) -> This = This::ExpireDelegationToken;
    let _: fn(bellwether_wire::messages::describe_delegation_token_request::DescribeDelegationTokenRequest) -> This = This::DescribeDelegationToken;
    let _: fn(bellwether_wire::messages::describe_client_quotas_request::DescribeClientQuotasRequest) -> This = This::DescribeClientQuotas;
    let _: fn(bellwether_wire::messages::alter_client_quotas_request::AlterClientQuotasRequest) -> This = This::AlterClientQuotas;
    let _: fn(bellwether_wire::messages::describe_user_scram_credentials_request::DescribeUserScramCredentialsRequest) -> This = This::DescribeUserScramCredentials;
    let _: fn(bellwether_wire::messages::alter_user_scram_credentials_request::AlterUserScramCredentialsRequest) -> This = This::AlterUserScramCredentials;
    let _: fn(bellwether_wire::messages::describe_quorum_request::DescribeQuorumRequest) -> This = This::DescribeQuorum;
    let _: fn(bellwether_wire::messages::update_features_request::UpdateFeaturesRequest) -> This = This::UpdateFeatures;
    let _: fn(bellwether_wire::messages::unregister_broker_request::UnregisterBrokerRequest) -> This = This::UnregisterBroker;
    let _: fn(bellwether_wire::messages::describe_transactions_request::DescribeTransactionsRequest) -> This = This::DescribeTransactions;
    let _: fn(bellwether_wire::messages::list_transactions_request::ListTransactionsRequest) -> This = This::ListTransactions;
    let _: fn(bellwether_wire::messages::list_config_resources_request::ListConfigResourcesRequest) -> This = This::ListConfigResources;
    let _: fn(bellwether_wire::messages::add_raft_voter_request::AddRaftVoterRequest) -> This = This::AddRaftVoter;
    let _: fn(bellwether_wire::messages::remove_raft_voter_request::RemoveRaftVoterRequest) -> This = This::RemoveRaftVoter;
    let _: fn(bellwether_wire::messages::get_telemetry_subscriptions_request::GetTelemetrySubscriptionsRequest) -> This = This::GetTelemetrySubscriptions;
    let _: fn(bellwether_wire::messages::push_telemetry_request::PushTelemetryRequest) -> This = This::PushTelemetry;
    let _: fn(bellwether_wire::messages::vote_request::VoteRequest) -> This = This::Vote;
    let _: fn(bellwether_wire::messages::begin_quorum_epoch_request::BeginQuorumEpochRequest) -> This = This::BeginQuorumEpoch;
    let _: fn(bellwether_wire::messages::end_quorum_epoch_request::EndQuorumEpochRequest) -> This = This::EndQuorumEpoch;
    let _: fn(bellwether_wire::messages::fetch_snapshot_request::FetchSnapshotRequest) -> This = This::FetchSnapshot;
    let _: fn(bellwether_wire::messages::update_raft_voter_request::UpdateRaftVoterRequest) -> This = This::UpdateRaftVoter;
    implements!(This: From<bellwether_wire::messages::add_offsets_to_txn_request::AddOffsetsToTxnRequest> + From<bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnRequest> + From<bellwether_wire::messages::add_raft_voter_request::AddRaftVoterRequest> + From<AllocateProducerIdsRequest> + From<bellwether_wire::messages::alter_client_quotas_request::AlterClientQuotasRequest> + From<AlterConfigsRequest> + From<AlterPartitionReassignmentsRequest> + From<AlterPartitionRequest> + From<bellwether_wire::messages::alter_replica_log_dirs_request::AlterReplicaLogDirsRequest> + From<bellwether_wire::messages::alter_user_scram_credentials_request::AlterUserScramCredentialsRequest> + From<ApiVersionsRequest> + From<AssignReplicasToDirsRequest> + From<bellwether_wire::messages::begin_quorum_epoch_request::BeginQuorumEpochRequest> + From<BrokerHeartbeatRequest> + From<BrokerRegistrationRequest> + Clone + From<ConsumerGroupDescribeRequest> + From<ConsumerGroupHeartbeatRequest> + From<bellwether_wire::messages::create_acls_request::CreateAclsRequest> + From<bellwether_wire::messages::create_delegation_token_request::CreateDelegationTokenRequest> + From<CreatePartitionsRequest> + From<CreateTopicsRequest> + Debug + From<bellwether_wire::messages::delete_acls_request::DeleteAclsRequest> + From<DeleteGroupsRequest> + From<DeleteRecordsRequest> + From<DeleteTopicsRequest> + From<bellwether_wire::messages::describe_acls_request::DescribeAclsRequest> + From<bellwether_wire::messages::describe_client_quotas_request::DescribeClientQuotasRequest> + From<DescribeClusterRequest> + From<DescribeConfigsRequest> + From<bellwether_wire::messages::describe_delegation_token_request::DescribeDelegationTokenRequest> + From<DescribeGroupsRequest> + From<DescribeLogDirsRequest> + From<DescribeProducersRequest> + From<bellwether_wire::messages::describe_quorum_request::DescribeQuorumRequest> + From<DescribeTopicPartitionsRequest> + From<bellwether_wire::messages::describe_transactions_request::DescribeTransactionsRequest> + From<bellwether_wire::messages::describe_user_scram_credentials_request::DescribeUserScramCredentialsRequest> + From<ElectLeadersRequest> + From<bellwether_wire::messages::end_quorum_epoch_request::EndQuorumEpochRequest> + From<bellwether_wire::messages::end_txn_request::EndTxnRequest> + From<bellwether_wire::messages::expire_delegation_token_request::ExpireDelegationTokenRequest> + From<FetchRequest> + From<bellwether_wire::messages::fetch_snapshot_request::FetchSnapshotRequest> + From<FindCoordinatorRequest> + From<bellwether_wire::messages::get_telemetry_subscriptions_request::GetTelemetrySubscriptionsRequest> + From<HeartbeatRequest> + From<IncrementalAlterConfigsRequest> + From<InitProducerIdRequest> + From<JoinGroupRequest> + From<LeaveGroupRequest> + From<bellwether_wire::messages::list_config_resources_request::ListConfigResourcesRequest> + From<ListGroupsRequest> + From<ListOffsetsRequest> + From<ListPartitionReassignmentsRequest> + From<bellwether_wire::messages::list_transactions_request::ListTransactionsRequest> + From<MetadataRequest> + From<OffsetCommitRequest> + From<OffsetDeleteRequest> + From<OffsetFetchRequest> + From<OffsetForLeaderEpochRequest> + PartialEq + From<ProduceRequest> + From<bellwether_wire::messages::push_telemetry_request::PushTelemetryRequest> + From<bellwether_wire::messages::remove_raft_voter_request::RemoveRaftVoterRequest> + From<bellwether_wire::messages::renew_delegation_token_request::RenewDelegationTokenRequest> + From<bellwether_wire::messages::sasl_authenticate_request::SaslAuthenticateRequest> + From<bellwether_wire::messages::sasl_handshake_request::SaslHandshakeRequest> + Send + From<SyncGroupRequest> + Sync + From<bellwether_wire::messages::txn_offset_commit_request::TxnOffsetCommitRequest> + From<bellwether_wire::messages::unregister_broker_request::UnregisterBrokerRequest> + From<bellwether_wire::messages::update_features_request::UpdateFeaturesRequest> + From<bellwether_wire::messages::update_raft_voter_request::UpdateRaftVoterRequest> + From<bellwether_wire::messages::vote_request::VoteRequest> + From<bellwether_wire::messages::write_txn_markers_request::WriteTxnMarkersRequest>);
};
const _: fn() = || { use bellwether_wire::ResponseError as _; };
const _: fn() = || {
    type This = ResponseKind;
    same!(This, bellwether_wire::api::ResponseKind);
    let _: fn(ProduceResponse) -> This = This::Produce;
    let _: fn(FetchResponse) -> This = This::Fetch;
    let _: fn(ListOffsetsResponse) -> This = This::ListOffsets;
    let _: fn(MetadataResponse) -> This = This::Metadata;
    let _: fn(FindCoordinatorResponse) -> This = This::FindCoordinator;
    let _: fn(ApiVersionsResponse) -> This = This::ApiVersions;
    let _: fn(CreateTopicsResponse) -> This = This::CreateTopics;
    let _: fn(InitProducerIdResponse) -> This = This::InitProducerId;
    let _: fn(OffsetForLeaderEpochResponse) -> This = This::OffsetForLeaderEpoch;
    let _: fn(AlterPartitionResponse) -> This = This::AlterPartition;
    let _: fn(BrokerRegistrationResponse) -> This = This::BrokerRegistration;
    let _: fn(BrokerHeartbeatResponse) -> This = This::BrokerHeartbeat;
    let _: fn(AllocateProducerIdsResponse) -> This = This::AllocateProducerIds;
    let _: fn(AssignReplicasToDirsResponse) -> This = This::AssignReplicasToDirs;
    let _: fn(DescribeConfigsResponse) -> This = This::DescribeConfigs;
    let _: fn(DeleteRecordsResponse) -> This = This::DeleteRecords;
    let _: fn(DescribeLogDirsResponse) -> This = This::DescribeLogDirs;
    let _: fn(DescribeProducersResponse) -> This = This::DescribeProducers;
    let _: fn(AlterConfigsResponse) -> This = This::AlterConfigs;
    let _: fn(ElectLeadersResponse) -> This = This::ElectLeaders;
    let _: fn(IncrementalAlterConfigsResponse) -> This = This::IncrementalAlterConfigs;
    let _: fn(AlterPartitionReassignmentsResponse) -> This = This::AlterPartitionReassignments;
    let _: fn(ListPartitionReassignmentsResponse) -> This = This::ListPartitionReassignments;
    let _: fn(DeleteTopicsResponse) -> This = This::DeleteTopics;
    let _: fn(CreatePartitionsResponse) -> This = This::CreatePartitions;
    let _: fn(DescribeClusterResponse) -> This = This::DescribeCluster;
    let _: fn(DescribeTopicPartitionsResponse) -> This = This::DescribeTopicPartitions;
    let _: fn(JoinGroupResponse) -> This = This::JoinGroup;
    let _: fn(SyncGroupResponse) -> This = This::SyncGroup;
    let _: fn(HeartbeatResponse) -> This = This::Heartbeat;
    let _: fn(LeaveGroupResponse) -> This = This::LeaveGroup;
    let _: fn(OffsetCommitResponse) -> This = This::OffsetCommit;
    let _: fn(OffsetFetchResponse) -> This = This::OffsetFetch;
    let _: fn(OffsetDeleteResponse) -> This = This::OffsetDelete;
    let _: fn(ListGroupsResponse) -> This = This::ListGroups;
    let _: fn(DescribeGroupsResponse) -> This = This::DescribeGroups;
    let _: fn(DeleteGroupsResponse) -> This = This::DeleteGroups;
    let _: fn(ConsumerGroupHeartbeatResponse) -> This = This::ConsumerGroupHeartbeat;
    let _: fn(ConsumerGroupDescribeResponse) -> This = This::ConsumerGroupDescribe;
    let _: fn(&This) -> ApiKey = This::api_key;
    implements!(This: From<AllocateProducerIdsResponse> + From<AlterConfigsResponse> + From<AlterPartitionReassignmentsResponse> + From<AlterPartitionResponse> + From<ApiVersionsResponse> + From<AssignReplicasToDirsResponse> + From<BrokerHeartbeatResponse> + From<BrokerRegistrationResponse> + Clone + From<ConsumerGroupDescribeResponse> + From<ConsumerGroupHeartbeatResponse> + From<CreatePartitionsResponse> + From<CreateTopicsResponse> + Debug + From<DeleteGroupsResponse> + From<DeleteRecordsResponse> + From<DeleteTopicsResponse> + From<DescribeClusterResponse> + From<DescribeConfigsResponse> + From<DescribeGroupsResponse> + From<DescribeLogDirsResponse> + From<DescribeProducersResponse> + From<DescribeTopicPartitionsResponse> + From<ElectLeadersResponse> + From<FetchResponse> + From<FindCoordinatorResponse> + From<HeartbeatResponse> + From<IncrementalAlterConfigsResponse> + From<InitProducerIdResponse> + From<JoinGroupResponse> + From<LeaveGroupResponse> + From<ListGroupsResponse> + From<ListOffsetsResponse> + From<ListPartitionReassignmentsResponse> + From<MetadataResponse> + From<OffsetCommitResponse> + From<OffsetDeleteResponse> + From<OffsetFetchResponse> + From<OffsetForLeaderEpochResponse> + PartialEq + From<ProduceResponse> + Send + From<SyncGroupResponse> + Sync);
    let _: fn(bellwether_wire::messages::add_partitions_to_txn_response::AddPartitionsToTxnResponse) -> This = This::AddPartitionsToTxn;
    let _: fn(bellwether_wire::messages::add_offsets_to_txn_response::AddOffsetsToTxnResponse) -> This = This::AddOffsetsToTxn;
    let _: fn(bellwether_wire::messages::end_txn_response::EndTxnResponse) -> This = This::EndTxn;
    let _: fn(bellwether_wire::messages::write_txn_markers_response::WriteTxnMarkersResponse) -> This = This::WriteTxnMarkers;
    let _: fn(bellwether_wire::messages::txn_offset_commit_response::TxnOffsetCommitResponse) -> This = This::TxnOffsetCommit;
    let _: fn(bellwether_wire::messages::sasl_handshake_response::SaslHandshakeResponse) -> This = This::SaslHandshake;
    let _: fn(bellwether_wire::messages::sasl_authenticate_response::SaslAuthenticateResponse) -> This = This::SaslAuthenticate;
    let _: fn(bellwether_wire::messages::describe_acls_response::DescribeAclsResponse) -> This = This::DescribeAcls;
    let _: fn(bellwether_wire::messages::create_acls_response::CreateAclsResponse) -> This = This::CreateAcls;
    let _: fn(bellwether_wire::messages::delete_acls_response::DeleteAclsResponse) -> This = This::DeleteAcls;
    let _: fn(bellwether_wire::messages::alter_replica_log_dirs_response::AlterReplicaLogDirsResponse) -> This = This::AlterReplicaLogDirs;
    let _: fn(bellwether_wire::messages::create_delegation_token_response::CreateDelegationTokenResponse) -> This = This::CreateDelegationToken;
    let _: fn(bellwether_wire::messages::renew_delegation_token_response::RenewDelegationTokenResponse) -> This = This::RenewDelegationToken;
    let _: fn(bellwether_wire::messages::expire_delegation_token_response::ExpireDelegationTokenResponse) -> This = This::ExpireDelegationToken;
    let _: fn(bellwether_wire::messages::describe_delegation_token_response::DescribeDelegationTokenResponse) -> This = This::DescribeDelegationToken;
    let _: fn(bellwether_wire::messages::describe_client_quotas_response::DescribeClientQuotasResponse) -> This = This::DescribeClientQuotas;
    let _: fn(bellwether_wire::messages::alter_client_quotas_response::AlterClientQuotasResponse) -> This = This::AlterClientQuotas;
    let _: fn(bellwether_wire::messages::describe_user_scram_credentials_response::DescribeUserScramCredentialsResponse) -> This = This::DescribeUserScramCredentials;
    let _: fn(bellwether_wire::messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResponse) -> This = This::AlterUserScramCredentials;
    let _: fn(bellwether_wire::messages::describe_quorum_response::DescribeQuorumResponse) -> This = This::DescribeQuorum;
    let _: fn(bellwether_wire::messages::update_features_response::UpdateFeaturesResponse) -> This = This::UpdateFeatures;
    let _: fn(bellwether_wire::messages::unregister_broker_response::UnregisterBrokerResponse) -> This = This::UnregisterBroker;
    let _: fn(bellwether_wire::messages::describe_transactions_response::DescribeTransactionsResponse) -> This = This::DescribeTransactions;
    let _: fn(bellwether_wire::messages::list_transactions_response::ListTransactionsResponse) -> This = This::ListTransactions;
    let _: fn(bellwether_wire::messages::list_config_resources_response::ListConfigResourcesResponse) -> This = This::ListConfigResources;
    let _: fn(bellwether_wire::messages::add_raft_voter_response::AddRaftVoterResponse) -> This = This::AddRaftVoter;
    let _: fn(bellwether_wire::messages::remove_raft_voter_response::RemoveRaftVoterResponse) -> This = This::RemoveRaftVoter;
    let _: fn(bellwether_wire::messages::get_telemetry_subscriptions_response::GetTelemetrySubscriptionsResponse) -> This = This::GetTelemetrySubscriptions;
    let _: fn(bellwether_wire::messages::push_telemetry_response::PushTelemetryResponse) -> This = This::PushTelemetry;
    let _: fn(bellwether_wire::messages::vote_response::VoteResponse) -> This = This::Vote;
    let _: fn(bellwether_wire::messages::begin_quorum_epoch_response::BeginQuorumEpochResponse) -> This = This::BeginQuorumEpoch;
    let _: fn(bellwether_wire::messages::end_quorum_epoch_response::EndQuorumEpochResponse) -> This = This::EndQuorumEpoch;
    let _: fn(bellwether_wire::messages::fetch_snapshot_response::FetchSnapshotResponse) -> This = This::FetchSnapshot;
    let _: fn(bellwether_wire::messages::update_raft_voter_response::UpdateRaftVoterResponse) -> This = This::UpdateRaftVoter;
    implements!(This: From<bellwether_wire::messages::add_offsets_to_txn_response::AddOffsetsToTxnResponse> + From<bellwether_wire::messages::add_partitions_to_txn_response::AddPartitionsToTxnResponse> + From<bellwether_wire::messages::add_raft_voter_response::AddRaftVoterResponse> + From<AllocateProducerIdsResponse> + From<bellwether_wire::messages::alter_client_quotas_response::AlterClientQuotasResponse> + From<AlterConfigsResponse> + From<AlterPartitionReassignmentsResponse> + From<AlterPartitionResponse> + From<bellwether_wire::messages::alter_replica_log_dirs_response::AlterReplicaLogDirsResponse> + From<bellwether_wire::messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResponse> + From<ApiVersionsResponse> + From<AssignReplicasToDirsResponse> + From<bellwether_wire::messages::begin_quorum_epoch_response::BeginQuorumEpochResponse> + From<BrokerHeartbeatResponse> + From<BrokerRegistrationResponse> + Clone + From<ConsumerGroupDescribeResponse> + From<ConsumerGroupHeartbeatResponse> + From<bellwether_wire::messages::create_acls_response::CreateAclsResponse> + From<bellwether_wire::messages::create_delegation_token_response::CreateDelegationTokenResponse> + From<CreatePartitionsResponse> + From<CreateTopicsResponse> + Debug + From<bellwether_wire::messages::delete_acls_response::DeleteAclsResponse> + From<DeleteGroupsResponse> + From<DeleteRecordsResponse> + From<DeleteTopicsResponse> + From<bellwether_wire::messages::describe_acls_response::DescribeAclsResponse> + From<bellwether_wire::messages::describe_client_quotas_response::DescribeClientQuotasResponse> + From<DescribeClusterResponse> + From<DescribeConfigsResponse> + From<bellwether_wire::messages::describe_delegation_token_response::DescribeDelegationTokenResponse> + From<DescribeGroupsResponse> + From<DescribeLogDirsResponse> + From<DescribeProducersResponse> + From<bellwether_wire::messages::describe_quorum_response::DescribeQuorumResponse> + From<DescribeTopicPartitionsResponse> + From<bellwether_wire::messages::describe_transactions_response::DescribeTransactionsResponse> + From<bellwether_wire::messages::describe_user_scram_credentials_response::DescribeUserScramCredentialsResponse> + From<ElectLeadersResponse> + From<bellwether_wire::messages::end_quorum_epoch_response::EndQuorumEpochResponse> + From<bellwether_wire::messages::end_txn_response::EndTxnResponse> + From<bellwether_wire::messages::expire_delegation_token_response::ExpireDelegationTokenResponse> + From<FetchResponse> + From<bellwether_wire::messages::fetch_snapshot_response::FetchSnapshotResponse> + From<FindCoordinatorResponse> + From<bellwether_wire::messages::get_telemetry_subscriptions_response::GetTelemetrySubscriptionsResponse> + From<HeartbeatResponse> + From<IncrementalAlterConfigsResponse> + From<InitProducerIdResponse> + From<JoinGroupResponse> + From<LeaveGroupResponse> + From<bellwether_wire::messages::list_config_resources_response::ListConfigResourcesResponse> + From<ListGroupsResponse> + From<ListOffsetsResponse> + From<ListPartitionReassignmentsResponse> + From<bellwether_wire::messages::list_transactions_response::ListTransactionsResponse> + From<MetadataResponse> + From<OffsetCommitResponse> + From<OffsetDeleteResponse> + From<OffsetFetchResponse> + From<OffsetForLeaderEpochResponse> + PartialEq + From<ProduceResponse> + From<bellwether_wire::messages::push_telemetry_response::PushTelemetryResponse> + From<bellwether_wire::messages::remove_raft_voter_response::RemoveRaftVoterResponse> + From<bellwether_wire::messages::renew_delegation_token_response::RenewDelegationTokenResponse> + From<bellwether_wire::messages::sasl_authenticate_response::SaslAuthenticateResponse> + From<bellwether_wire::messages::sasl_handshake_response::SaslHandshakeResponse> + Send + From<SyncGroupResponse> + Sync + From<bellwether_wire::messages::txn_offset_commit_response::TxnOffsetCommitResponse> + From<bellwether_wire::messages::unregister_broker_response::UnregisterBrokerResponse> + From<bellwether_wire::messages::update_features_response::UpdateFeaturesResponse> + From<bellwether_wire::messages::update_raft_voter_response::UpdateRaftVoterResponse> + From<bellwether_wire::messages::vote_response::VoteResponse> + From<bellwether_wire::messages::write_txn_markers_response::WriteTxnMarkersResponse>);
};
const _: fn() = || { use bellwether_wire::api::SUPPORTED as _; let _: &[VersionRange] = bellwether_wire::SUPPORTED; };
const _: fn() = || { use bellwether_wire::StrBytes as _; };
const _: fn() = || { use bellwether_wire::Uuid as _; };
const _: fn() = || {
    type This = VersionRange;
    same!(This, bellwether_wire::api::VersionRange);
    literal!(This = This { key: ApiKey, min: i16, max: i16, served_from: i16 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = WireError;
    same!(This, bellwether_wire::frame::WireError);
    exhaustive!(This = This: FrameSize | Header | UnknownApi | UnsupportedVersion | Bound | Body | Encode);
    units!(This: Header);
    let _: fn(i64) -> This = This::FrameSize;
    literal!(This = This::UnknownApi { api_key: i16, correlation_id: i32 });
    literal!(This = This::UnsupportedVersion { api_key: ApiKey, version: i16, correlation_id: i32 });
    literal!(This = This::Bound { api_key: ApiKey, version: i16, why: BoundError });
    literal!(This = This::Body { api_key: ApiKey, version: i16 });
    literal!(This = This::Encode { api_key: ApiKey, version: i16, why: String });
    implements!(This: Clone + Debug + Display + Eq + Error + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_wire::api as _; };
const _: fn() = || { let _: fn(ApiKey) -> Option<&'static VersionRange> = bellwether_wire::api::versions; };
const _: fn() = || { use bellwether_wire::batch as _; };
const _: fn() = || {
    type This = bellwether_wire::batch::Admission;
    literal!(This = This { max_bytes: usize, append_time: bool, before_max_ms: i64, after_max_ms: i64, compacted: bool, codec: Option<Codec>, levels: Levels, max_plain: usize }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<'a>(_: Control<'a>) { units!(Control<'a>: SnapshotFooter); } }
    { fn f<'a>(_: Control<'a>) { literal!(Control<'a> = Control::LeaderChange { leader: i32, voters: &'a [i32], granting: &'a [i32] }); } }
    { fn f<'a>(_: Control<'a>) { let _: fn(i64) -> Control<'a> = Control::SnapshotHeader; } }
    { fn f<'a>(_: Control<'a>) { let _: fn(i16) -> Control<'a> = Control::KRaftVersion; } }
    { fn f<'a>(_: Control<'a>) { let _: fn(&'a [VoterRecord]) -> Control<'a> = Control::Voters; } }
    { fn f<'a>(a: Control<'a>) -> impl Send { a } }
    { fn f<'a>(a: Control<'a>) -> impl Sync { a } }
    { fn f<'a>(a: Control<'a>) -> impl Clone { a } }
    { fn f<'a>(a: Control<'a>) -> impl Copy { a } }
    { fn f<'a>(a: Control<'a>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_wire::batch::Filtered;
    exhaustive!(This = This: Whole | Rewritten | Nothing);
    units!(This: Whole, Nothing);
    let _: fn(Batch) -> This = This::Rewritten;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: usize = bellwether_wire::batch::HEADER_LEN; };
const _: fn() = || {
    { fn f<'a>(_: Keyed<'a>) { literal!(Keyed<'a> = Keyed { offset: i64, key: Option<&'a [u8]>, is_tombstone: bool }); } }
    { fn f<'a>(a: Keyed<'a>) -> impl Send { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl Sync { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl Clone { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl Copy { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl PartialEq { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl Eq { a } }
    { fn f<'a>(a: Keyed<'a>) -> impl Debug { a } }
};
const _: fn() = || { let _: usize = bellwether_wire::batch::LOG_OVERHEAD; };
const _: fn() = || { let _: i8 = bellwether_wire::batch::MAGIC; };
const _: fn() = || { type This = Marker; literal!(This = This { commit: bool, coordinator_epoch: i32 }); implements!(This: Clone + Copy + Debug + Eq + std::hash::Hash + PartialEq + Send + Sync); };
const _: fn() = || { let _: i64 = bellwether_wire::batch::NO_PRODUCER_ID; };
const _: fn() = || {
    type This = NotAdmitted;
    literal!(This = This { error: ResponseError, message: String, records: Vec<(i32, String)> });
    implements!(This: From<BatchError> + Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<'a>(a0: &'a Batch) -> Result<Opened<'a>, BatchError> { <Opened<'a>>::of(a0) } }
    { fn f<'s, 'a>(a0: &'s Opened<'a>) -> impl Iterator<Item = Keyed<'s>> { <Opened<'a>>::records(a0) } }
    { fn f<'a>(a0: &Opened<'a>, a1: impl std::ops::FnMut(&Keyed<'_>) -> bool, a2: i64) -> Result<bellwether_wire::batch::Filtered, BatchError> { <Opened<'a>>::filter(a0, a1, a2) } }
    { fn f<'a>(a: Opened<'a>) -> impl Send { a } }
    { fn f<'a>(a: Opened<'a>) -> impl Sync { a } }
};
const _: fn() = || {
    type This = bellwether_wire::batch::Record;
    literal!(This = This { offset: i64, timestamp: i64, key: Option<Bytes>, value: Option<Bytes>, headers: Vec<(Bytes, Option<Bytes>)> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::batch::SnapshotFile;
    literal!(This = This { voters: Option<Vec<VoterRecord>>, values: Vec<Bytes> }, ..);
    let _: fn(&This, i32, i64) -> Result<Bytes, BatchError> = This::encode;
    let _: fn(&Bytes) -> Result<This, String> = This::decode;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = VoterRecord;
    literal!(This = This { id: i32, directory: u128, listeners: Vec<(String, String, u16)> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(Batch, &bellwether_wire::batch::Admission, i64) -> Result<Batch, NotAdmitted> = bellwether_wire::batch::admit; };
const _: fn() = || { let _: fn(&[(Option<Bytes>, Option<Bytes>, i64)], i64, i16, i32) -> Bytes = bellwether_wire::batch::build; };
const _: fn() = || { let _: fn(&[Control<'_>], i64) -> Result<Batch, BatchError> = bellwether_wire::batch::build_control; };
const _: fn() = || { let _: fn(i64, i16, Marker, i64) -> Bytes = bellwether_wire::batch::build_marker; };
const _: fn() = || { let _: fn(&[(Option<Bytes>, Option<Bytes>, i64)], i64, i16, i32) -> Bytes = bellwether_wire::batch::build_transactional; };
const _: fn() = || { let _: fn(&[u8]) -> Result<BatchHeader, BatchError> = bellwether_wire::batch::check; };
const _: fn() = || { { fn f<'a>(a0: i16, a1: impl Iterator<Item = &'a Bytes>) -> Result<(), ResponseError> { bellwether_wire::batch::check_request(a0, a1) } } };
const _: fn() = || { { fn f<'a>(a0: i16, a1: impl Iterator<Item = &'a Bytes>) -> Result<(), ResponseError> { bellwether_wire::batch::check_transactional_request(a0, a1) } } };
const _: fn() = || { let _: fn(&BatchHeader) -> Result<Batch, BatchError> = bellwether_wire::batch::emptied; };
const _: fn() = || { let _: fn(&Batch, i64, i64) -> Result<Option<(i64, i64)>, BatchError> = bellwether_wire::batch::first_at_or_after; };
const _: fn() = || { let _: fn(&Batch, i64) -> Result<Option<(i64, i64)>, BatchError> = bellwether_wire::batch::latest_from; };
const _: fn() = || { let _: fn(&Batch) -> Option<Marker> = bellwether_wire::batch::marker; };
const _: fn() = || { let _: fn(Option<Bytes>, i16) -> Result<Bytes, ResponseError> = bellwether_wire::batch::only; };
const _: fn() = || { let _: fn(&[u8]) -> Result<BatchHeader, BatchError> = bellwether_wire::batch::parse_header; };
const _: fn() = || { let _: fn(&Batch) -> Result<Vec<bellwether_wire::batch::Record>, BatchError> = bellwether_wire::batch::records; };
const _: fn() = || { let _: fn(Option<Bytes>, usize) -> Result<Batch, NotAdmitted> = bellwether_wire::batch::sent; };
const _: fn() = || { let _: fn(&Bytes, bool) -> Result<Vec<Batch>, BatchError> = bellwether_wire::batch::split; };
const _: fn() = || { let _: fn(&Bytes) -> Result<Vec<Batch>, BatchError> = bellwether_wire::batch::split_fetched; };
const _: fn() = || { let _: fn(&BatchHeader, i64, i32) -> [u8; 16] = bellwether_wire::batch::stamp; };
const _: fn() = || { let _: fn(&[u8]) -> Result<BatchHeader, BatchError> = bellwether_wire::batch::validate; };
const _: fn() = || { let _: fn(&Batch) -> Result<Option<Vec<VoterRecord>>, String> = bellwether_wire::batch::voters; };
const _: fn() = || { use bellwether_wire::bound as _; };
const _: fn() = || {
    type This = BoundError;
    exhaustive!(This = This: Length | Memory | Tagged | Api);
    let _: fn(&'static str) -> This = This::Length;
    let _: fn(&'static str) -> This = This::Memory;
    let _: fn(&'static str) -> This = This::Tagged;
    let _: fn(i16) -> This = This::Api;
    implements!(This: Clone + Copy + Debug + Display + Eq + Error + PartialEq + Send + Sync);
};
const _: fn() = || { let _: usize = bellwether_wire::bound::FREE_MEMORY; };
const _: fn() = || { let _: usize = bellwether_wire::bound::MAX_REQUEST_MEMORY; };
const _: fn() = || { let _: usize = bellwether_wire::bound::MAX_RESPONSE_MEMORY; };
const _: fn() = || { let _: usize = bellwether_wire::bound::MEMORY_PER_BYTE; };
const _: fn() = || { type This = Walk; literal!(This = This { bytes: usize, memory: usize }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: fn(ApiKey, i16, &[u8]) -> Result<Walk, BoundError> = bellwether_wire::bound::request_body; };
const _: fn() = || { let _: fn(ApiKey, i16, &[u8]) -> Result<Walk, BoundError> = bellwether_wire::bound::response_body; };
const _: fn() = || { use bellwether_wire::compression as _; };
const _: fn() = || {
    type This = Codec;
    exhaustive!(This = This: None | Gzip | Snappy | Lz4 | Zstd);
    units!(This: None, Gzip, Snappy, Lz4, Zstd);
    let _: [This; 5] = This::ALL;
    let _: fn(u8) -> Option<This> = This::of;
    let _: fn(This) -> u8 = This::id;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = Levels; literal!(This = This { gzip: i32, zstd: i32 }, ..); implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: usize = bellwether_wire::compression::MAX_DECOMPRESSED; };
const _: fn() = || { let _: fn(Codec, Levels, &[u8]) -> Result<Vec<u8>, BatchError> = bellwether_wire::compression::compress; };
const _: fn() = || { let _: fn(u8, &[u8], usize) -> Result<Vec<u8>, BatchError> = bellwether_wire::compression::decompress; };
const _: fn() = || { use bellwether_wire::coordinator as _; };
const _: fn() = || { same!(Assignment, std::collections::BTreeMap<Uuid, BTreeSet<i32>>); };
const _: fn() = || {
    type This = bellwether_wire::coordinator::ClassicMemberMetadata;
    literal!(This = This { session_timeout_ms: i32, protocols: Vec<(String, Bytes)> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::ClassicMemberValue;
    literal!(This = This { member_id: String, group_instance_id: Option<String>, client_id: String, client_host: String, rebalance_timeout: i32, session_timeout: i32, subscription: Bytes, assignment: Bytes }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::ConsumerAssignment;
    literal!(This = This { partitions: Partitions, user_data: Bytes }, ..);
    let _: fn(&Bytes) -> Result<This, GroupRecordError> = This::decode;
    let _: fn(&This, &Bytes) -> Result<Bytes, GroupRecordError> = This::encode;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::CurrentAssignmentValue;
    literal!(This = This { member_epoch: i32, previous_member_epoch: i32, state: i8, assigned: Assignment, pending_revocation: Assignment }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::GroupMetadataValue;
    literal!(This = This { protocol_type: String, generation: i32, protocol: Option<String>, leader: Option<String>, current_state_timestamp: i64, members: Vec<bellwether_wire::coordinator::ClassicMemberValue> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::GroupRecord;
    literal!(This = This::OffsetCommit { group: String, topic: String, partition: i32, value: Option<bellwether_wire::coordinator::OffsetValue> });
    literal!(This = This::GroupMetadata { group: String, value: Option<bellwether_wire::coordinator::GroupMetadataValue> });
    literal!(This = This::ConsumerGroupMetadata { group: String, value: Option<(i32, i64)> });
    literal!(This = This::MemberMetadata { group: String, member: String, value: Option<bellwether_wire::coordinator::MemberMetadataValue> });
    literal!(This = This::TargetAssignmentEpoch { group: String, value: Option<i32> });
    literal!(This = This::TargetAssignment { group: String, member: String, value: Option<Assignment> });
    literal!(This = This::CurrentAssignment { group: String, member: String, value: Option<bellwether_wire::coordinator::CurrentAssignmentValue> });
    literal!(This = This::RegularExpression { group: String, regex: String, value: Option<(BTreeSet<String>, i64, i64)> });
    let _: fn(i16) -> This = This::Other;
    let _: fn(&This) -> Result<(Bytes, Option<Bytes>), GroupRecordError> = This::encode;
    let _: fn(&Bytes, Option<&Bytes>) -> Result<This, GroupRecordError> = This::decode;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = GroupRecordError;
    exhaustive!(This = This: Malformed | TooLong | Version);
    let _: fn(&'static str) -> This = This::Malformed;
    let _: fn(usize) -> This = This::TooLong;
    let _: fn(i16, i16) -> This = This::Version;
    implements!(This: Clone + Copy + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    implements!(KafkaRecordError: From<This>);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::MemberMetadataValue;
    literal!(This = This { instance_id: Option<String>, rack_id: Option<String>, client_id: String, client_host: String, subscribed_topic_names: Vec<String>, subscribed_topic_regex: Option<String>, rebalance_timeout_ms: i32, server_assignor: Option<String>, classic: Option<bellwether_wire::coordinator::ClassicMemberMetadata> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::OffsetValue;
    literal!(This = This { offset: i64, leader_epoch: i32, metadata: String, commit_timestamp: i64, expire_timestamp: i64, topic_id: Uuid });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { same!(Partitions, std::collections::BTreeMap<String, BTreeSet<i32>>); };
const _: fn() = || {
    type This = bellwether_wire::coordinator::Subscription;
    literal!(This = This { topics: BTreeSet<String>, owned: Partitions, rack: Option<String> }, ..);
    let _: fn(&Bytes) -> Result<This, GroupRecordError> = This::decode;
    let _: fn(&Bytes) -> Result<BTreeSet<String>, GroupRecordError> = This::topics;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::TransactionRecord;
    literal!(This = This::State { id: String, value: Option<bellwether_wire::coordinator::TransactionValue> });
    let _: fn(i16) -> This = This::Other;
    let _: fn(&This, i16) -> Result<(Bytes, Option<Bytes>), GroupRecordError> = This::encode;
    let _: fn(&Bytes, Option<&Bytes>) -> Result<This, GroupRecordError> = This::decode;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::TransactionTopic;
    literal!(This = This { topic: String, partitions: Vec<i32> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::coordinator::TransactionValue;
    literal!(This = This { producer_id: i64, previous_producer_id: i64, next_producer_id: i64, producer_epoch: i16, next_producer_epoch: i16, timeout_ms: i32, status: i8, partitions: Option<Vec<bellwether_wire::coordinator::TransactionTopic>>, updated_ms: i64, started_ms: i64, client_version: i16 }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_wire::frame::decode_request as _; let _: fn(Bytes) -> Result<bellwether_wire::Request, WireError> = bellwether_wire::decode_request; };
const _: fn() = || { use bellwether_wire::frame::decode_response as _; let _: fn(ApiKey, i16, Bytes) -> Result<(i32, Option<u64>, ResponseKind), WireError> = bellwether_wire::decode_response; };
const _: fn() = || { use bellwether_wire::fetch::encode_fetch as _; let _: fn(i16, i32, Option<u64>, &bellwether_wire::FetchReply) -> Result<Vec<Bytes>, WireError> = bellwether_wire::encode_fetch; };
const _: fn() = || {
    use bellwether_wire::frame::encode_request as _;
    let _: fn(ApiKey, i16, i32, Option<&str>, Option<u64>, &RequestKind) -> Result<Bytes, WireError> = bellwether_wire::encode_request;
};
const _: fn() = || { use bellwether_wire::frame::encode_response as _; let _: fn(ApiKey, i16, i32, Option<u64>, &ResponseKind) -> Result<Bytes, WireError> = bellwether_wire::encode_response; };
const _: fn() = || { use bellwether_wire::fetch as _; };
const _: fn() = || { use bellwether_wire::frame as _; };
const _: fn() = || { use bellwether_wire::frame::frame_len as _; let _: fn([u8; 4], usize) -> Result<usize, WireError> = bellwether_wire::frame_len; };
const _: fn() = || { use bellwether_wire::messages as _; };
const _: fn() = || { use bellwether_wire::metadata as _; };
const _: fn() = || { type This = bellwether_wire::metadata::BrokerEndpoint; literal!(This = This { name: String, host: String, port: u16, security_protocol: i16 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::BrokerFeature; literal!(This = This { name: String, min_supported_version: i16, max_supported_version: i16 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::BrokerRegistrationChangeRecord;
    literal!(This = This { broker_id: i32, broker_epoch: i64, fenced: i8, in_controlled_shutdown: i8, log_dirs: Vec<Uuid> });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_wire::metadata::ClearElrRecord; literal!(This = This { topic_name: String }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::ClientQuotaRecord;
    literal!(This = This { entity: Vec<bellwether_wire::metadata::EntityData>, key: String, value: f64, remove: bool });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::metadata::ConfigRecord;
    literal!(This = This { resource_type: i8, resource_name: String, name: String, value: Option<String> });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_wire::metadata::EntityData; literal!(This = This { entity_type: String, entity_name: Option<String> }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::FeatureLevelRecord; literal!(This = This { name: String, feature_level: i16 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::FenceBrokerRecord; literal!(This = This { id: i32, epoch: i64 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::KafkaRecord;
    let _: fn(bellwether_wire::metadata::RegisterBrokerRecord) -> This = This::RegisterBroker;
    let _: fn(bellwether_wire::metadata::UnregisterBrokerRecord) -> This = This::UnregisterBroker;
    let _: fn(bellwether_wire::metadata::TopicRecord) -> This = This::Topic;
    let _: fn(bellwether_wire::metadata::PartitionRecord) -> This = This::Partition;
    let _: fn(bellwether_wire::metadata::ConfigRecord) -> This = This::Config;
    let _: fn(bellwether_wire::metadata::PartitionChangeRecord) -> This = This::PartitionChange;
    let _: fn(bellwether_wire::metadata::FenceBrokerRecord) -> This = This::FenceBroker;
    let _: fn(bellwether_wire::metadata::UnfenceBrokerRecord) -> This = This::UnfenceBroker;
    let _: fn(bellwether_wire::metadata::RemoveTopicRecord) -> This = This::RemoveTopic;
    let _: fn(bellwether_wire::metadata::UserScramCredentialRecord) -> This = This::UserScramCredential;
    let _: fn(bellwether_wire::metadata::FeatureLevelRecord) -> This = This::FeatureLevel;
    let _: fn(bellwether_wire::metadata::ClientQuotaRecord) -> This = This::ClientQuota;
    let _: fn(bellwether_wire::metadata::ProducerIdsRecord) -> This = This::ProducerIds;
    let _: fn(bellwether_wire::metadata::BrokerRegistrationChangeRecord) -> This = This::BrokerRegistrationChange;
    let _: fn(bellwether_wire::metadata::NoOpRecord) -> This = This::NoOp;
    let _: fn(bellwether_wire::metadata::RemoveUserScramCredentialRecord) -> This = This::RemoveUserScramCredential;
    let _: fn(bellwether_wire::metadata::ClearElrRecord) -> This = This::ClearElr;
    let _: fn(&This) -> Result<Bytes, KafkaRecordError> = This::encode;
    let _: fn(&Bytes) -> Result<This, KafkaRecordError> = This::decode;
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = KafkaRecordError;
    let _: fn(&'static str) -> This = This::Malformed;
    let _: fn(usize) -> This = This::TooLong;
    let _: fn(i16, i16) -> This = This::Unsupported;
    implements!(This: Clone + Copy + Debug + Display + Eq + Error + From<GroupRecordError> + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_wire::metadata::NoOpRecord; literal!(This = This { json_record: Bytes, snapshot_state: Bytes }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::PartitionChangeRecord;
    literal!(This = This { partition_id: i32, topic_id: Uuid, isr: Option<Vec<i32>>, leader: i32, replicas: Option<Vec<i32>>, removing_replicas: Option<Vec<i32>>, adding_replicas: Option<Vec<i32>>, leader_recovery_state: i8, directories: Option<Vec<Uuid>>, eligible_leader_replicas: Option<Vec<i32>>, last_known_elr: Option<Vec<i32>> });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_wire::metadata::PartitionRecord;
    literal!(This = This { partition_id: i32, topic_id: Uuid, replicas: Vec<i32>, isr: Vec<i32>, removing_replicas: Vec<i32>, adding_replicas: Vec<i32>, leader: i32, leader_recovery_state: i8, leader_epoch: i32, partition_epoch: i32, directories: Vec<Uuid>, eligible_leader_replicas: Option<Vec<i32>>, last_known_elr: Option<Vec<i32>> });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_wire::metadata::ProducerIdsRecord; literal!(This = This { broker_id: i32, broker_epoch: i64, next_producer_id: i64 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::RegisterBrokerRecord;
    literal!(This = This { broker_id: i32, is_migrating_zk_broker: bool, incarnation_id: Uuid, broker_epoch: i64, end_points: Vec<bellwether_wire::metadata::BrokerEndpoint>, features: Vec<bellwether_wire::metadata::BrokerFeature>, rack: Option<String>, fenced: bool, in_controlled_shutdown: bool, log_dirs: Vec<Uuid> });
    implements!(This: Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_wire::metadata::RemoveTopicRecord; literal!(This = This { topic_id: Uuid }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::RemoveUserScramCredentialRecord; literal!(This = This { name: String, mechanism: i8 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::TopicRecord; literal!(This = This { name: String, topic_id: Uuid }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::UnfenceBrokerRecord; literal!(This = This { id: i32, epoch: i64 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_wire::metadata::UnregisterBrokerRecord; literal!(This = This { broker_id: i32, broker_epoch: i64 }); implements!(This: Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_wire::metadata::UserScramCredentialRecord;
    literal!(This = This { name: String, mechanism: i8, salt: Bytes, stored_key: Bytes, server_key: Bytes, iterations: i32 });
    implements!(This: Debug + PartialEq + Send + Sync);
};
