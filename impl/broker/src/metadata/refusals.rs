//! The responses to requests that could not be delivered to the active controller.

use bellwether_wire::messages::{
    self, AlterClientQuotasRequest, AlterClientQuotasResponse, AlterConfigsRequest, AlterConfigsResponse,
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, AlterUserScramCredentialsRequest,
    AlterUserScramCredentialsResponse, DescribeQuorumResponse, ElectLeadersRequest, ElectLeadersResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse, ListPartitionReassignmentsRequest,
    ListPartitionReassignmentsResponse, UnregisterBrokerResponse, UpdateFeaturesResponse,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

/// The message that goes with NOT_CONTROLLER.
const MESSAGE: &str = "The active controller was not reached. Electing one takes a majority of the voters.";

/// NOT_CONTROLLER, in the form of the request's API.
pub(crate) fn not_controller(body: &RequestKind) -> Option<ResponseKind> {
    let error = ResponseError::NotController.code();
    Some(match body {
        RequestKind::CreateTopics(request) => not_created(request).into(),
        RequestKind::DeleteTopics(request) => not_deleted(request).into(),
        RequestKind::CreatePartitions(request) => not_extended(request).into(),
        RequestKind::BrokerRegistration(_) => {
            messages::BrokerRegistrationResponse::default().with_error_code(error).into()
        }
        RequestKind::BrokerHeartbeat(_) => messages::BrokerHeartbeatResponse::default().with_error_code(error).into(),
        RequestKind::AlterPartition(_) => messages::AlterPartitionResponse::default().with_error_code(error).into(),
        RequestKind::AllocateProducerIds(_) => {
            messages::AllocateProducerIdsResponse::default().with_error_code(error).into()
        }
        RequestKind::AssignReplicasToDirs(_) => {
            messages::AssignReplicasToDirsResponse::default().with_error_code(error).into()
        }
        RequestKind::AddRaftVoter(_) => messages::AddRaftVoterResponse::default().with_error_code(error).into(),
        RequestKind::RemoveRaftVoter(_) => messages::RemoveRaftVoterResponse::default().with_error_code(error).into(),
        RequestKind::DescribeQuorum(_) => DescribeQuorumResponse::default().with_error_code(error).into(),
        RequestKind::UpdateFeatures(_) => {
            UpdateFeaturesResponse::default().with_error_code(error).with_error_message(message()).into()
        }
        RequestKind::UnregisterBroker(_) => {
            UnregisterBrokerResponse::default().with_error_code(error).with_error_message(message()).into()
        }
        RequestKind::AlterClientQuotas(request) => lost_quotas(request, error).into(),
        RequestKind::AlterUserScramCredentials(request) => lost_credentials(request, error).into(),
        RequestKind::ElectLeaders(request) => lost_elections(request, error).into(),
        RequestKind::AlterPartitionReassignments(AlterPartitionReassignmentsRequest { .. }) => {
            AlterPartitionReassignmentsResponse::default().with_error_code(error).into()
        }
        RequestKind::ListPartitionReassignments(ListPartitionReassignmentsRequest { .. }) => {
            ListPartitionReassignmentsResponse::default().with_error_code(error).into()
        }
        RequestKind::AlterConfigs(AlterConfigsRequest { resources, .. }) => {
            let lost = resources.iter().map(|resource| {
                let mut lost = messages::alter_configs_response::AlterConfigsResourceResponse::default();
                (lost.resource_type, lost.resource_name) = (resource.resource_type, resource.resource_name.clone());
                lost.with_error_code(error)
            });
            AlterConfigsResponse::default().with_responses(lost.collect()).into()
        }
        RequestKind::IncrementalAlterConfigs(IncrementalAlterConfigsRequest { resources, .. }) => {
            let lost = resources.iter().map(|resource| {
                let mut lost = messages::incremental_alter_configs_response::AlterConfigsResourceResponse::default();
                (lost.resource_type, lost.resource_name) = (resource.resource_type, resource.resource_name.clone());
                lost.with_error_code(error)
            });
            IncrementalAlterConfigsResponse::default().with_responses(lost.collect()).into()
        }
        _ => {
            let refusal = crate::access::acls::refusal(body, ResponseError::NotController, Some(MESSAGE));
            return refusal.or_else(|| super::tokens::refusal(body, "", ResponseError::NotController));
        }
    })
}

fn lost_quotas(request: &AlterClientQuotasRequest, error: i16) -> AlterClientQuotasResponse {
    use messages::alter_client_quotas_response::{EntityData, EntryData};
    let entry = |entry: &messages::alter_client_quotas_request::EntryData| {
        let entity = |e: &messages::alter_client_quotas_request::EntityData| {
            EntityData::default().with_entity_type(e.entity_type.clone()).with_entity_name(e.entity_name.clone())
        };
        EntryData::default().with_error_code(error).with_entity(entry.entity.iter().map(entity).collect())
    };
    AlterClientQuotasResponse::default().with_entries(request.entries.iter().map(entry).collect())
}

fn lost_credentials(request: &AlterUserScramCredentialsRequest, error: i16) -> AlterUserScramCredentialsResponse {
    use messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResult;
    let users = request.deletions.iter().map(|d| &d.name).chain(request.upsertions.iter().map(|u| &u.name));
    let users: std::collections::BTreeSet<_> = users.collect();
    let lost =
        |user: &StrBytes| AlterUserScramCredentialsResult::default().with_user(user.clone()).with_error_code(error);
    AlterUserScramCredentialsResponse::default().with_results(users.into_iter().map(lost).collect())
}

/// Version 0 has no top-level error, so each partition gets it as well.
fn lost_elections(request: &ElectLeadersRequest, error: i16) -> ElectLeadersResponse {
    use messages::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
    let topic = |asked: &messages::elect_leaders_request::TopicPartitions| {
        let partition = |id: &i32| PartitionResult::default().with_partition_id(*id).with_error_code(error);
        let results = asked.partitions.iter().map(partition).collect();
        ReplicaElectionResult::default().with_topic(asked.topic.clone()).with_partition_result(results)
    };
    let results = request.topic_partitions.iter().flatten().map(topic).collect();
    ElectLeadersResponse::default().with_error_code(error).with_replica_election_results(results)
}

fn message() -> Option<StrBytes> {
    Some(StrBytes::from_static_str(MESSAGE))
}

pub(super) fn not_created(request: &messages::CreateTopicsRequest) -> messages::CreateTopicsResponse {
    let result = messages::create_topics_response::CreatableTopicResult::default();
    let result = result.with_error_code(ResponseError::NotController.code()).with_error_message(message());
    let topics = request.topics.iter().map(|topic| result.clone().with_name(topic.name.clone()));
    messages::CreateTopicsResponse::default().with_topics(topics.collect())
}

pub(super) fn not_deleted(request: &messages::DeleteTopicsRequest) -> messages::DeleteTopicsResponse {
    let result = messages::delete_topics_response::DeletableTopicResult::default();
    let result = result.with_error_code(ResponseError::NotController.code()).with_error_message(message());
    let older = request.topic_names.iter().map(|name| result.clone().with_name(Some(name.clone())));
    let newer = request.topics.iter().map(|t| result.clone().with_name(t.name.clone()).with_topic_id(t.topic_id));
    messages::DeleteTopicsResponse::default().with_responses(older.chain(newer).collect())
}

pub(super) fn not_extended(request: &messages::CreatePartitionsRequest) -> messages::CreatePartitionsResponse {
    let result = messages::create_partitions_response::CreatePartitionsTopicResult::default();
    let result = result.with_error_code(ResponseError::NotController.code()).with_error_message(message());
    let topics = request.topics.iter().map(|topic| result.clone().with_name(topic.name.clone()));
    messages::CreatePartitionsResponse::default().with_results(topics.collect())
}
