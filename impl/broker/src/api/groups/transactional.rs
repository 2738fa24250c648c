//! TxnOffsetCommit: an OffsetCommit whose records belong to a producer's transaction.

use bellwether_core::{GroupRequest, GroupResponse, Permit};
use bellwether_trace::Producer;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::txn_offset_commit_response::{
    TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic,
};
use bellwether_wire::messages::{
    OffsetCommitRequest, OffsetCommitResponse, TxnOffsetCommitRequest, TxnOffsetCommitResponse,
};

use super::{caller_of, unknown};
use crate::api::Api;
use crate::host::TxnProtocol;
use crate::net::RequestContext;

/// From this version on, topics are named by their ids (KIP-1319).
const BY_ID: i16 = 6;

/// TxnOffsetCommit. The group checks its member only after the transaction coordinator has responded, in the step that
/// appends the offsets (KAFKA-15784). `None` if the broker stops.
pub(in crate::api) async fn commit_in_transaction(
    api: &Api,
    context: &RequestContext,
    request: &TxnOffsetCommitRequest,
) -> Option<TxnOffsetCommitResponse> {
    let mut commit = as_commit(request);
    let mut response = unknown::of_commit(&api.metadata.image.read(), context.version >= BY_ID, &mut commit);
    if !commit.topics.is_empty() {
        let reply = match permit(api, context.version, request).await {
            Ok(permit) => api.groups.commit_in_transaction(&caller_of(context), &permit, commit).get().await?,
            Err(error) => GroupRequest::Commit(commit).refuse(error),
        };
        let GroupResponse::Commit(known) = reply else { return None };
        response = unknown::with_commit(response, known);
    }
    Some(from_commit(context.version, response))
}

async fn permit(api: &Api, version: i16, request: &TxnOffsetCommitRequest) -> Result<Permit, ResponseError> {
    use ResponseError::*;
    if request.group_id.is_empty() {
        return Err(InvalidGroupId);
    }
    let replica = api.groups.replica_for(&request.group_id).ok_or(NotCoordinator)?;
    let producer = Producer { id: request.producer_id.0, epoch: request.producer_epoch };
    let txn_protocol = match version {
        ..=3 => TxnProtocol::Older,
        4 => TxnProtocol::Abortable,
        5.. => TxnProtocol::Kip890,
    };
    let permit =
        api.transactions.permits(&request.transactional_id, producer, txn_protocol, &[(replica, None)]).await.pop();
    // Errors that clients retry (`CoordinatorOperationExceptionHelper`).
    permit.unwrap_or(Err(UnknownServerError)).map_err(|error| match error {
        NetworkException => CoordinatorLoadInProgress,
        UnknownTopicOrPartition => CoordinatorNotAvailable,
        NotLeaderOrFollower | KafkaStorageError => NotCoordinator,
        error => error,
    })
}

fn as_commit(request: &TxnOffsetCommitRequest) -> OffsetCommitRequest {
    let topics = request.topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|partition| {
            OffsetCommitRequestPartition::default()
                .with_partition_index(partition.partition_index)
                .with_committed_offset(partition.committed_offset)
                .with_committed_leader_epoch(partition.committed_leader_epoch)
                .with_committed_metadata(partition.committed_metadata.clone())
        });
        OffsetCommitRequestTopic::default()
            .with_name(topic.name.clone())
            .with_topic_id(topic.topic_id)
            .with_partitions(partitions.collect())
    });
    OffsetCommitRequest::default()
        .with_group_id(request.group_id.clone())
        .with_generation_id_or_member_epoch(request.generation_id)
        .with_member_id(request.member_id.clone())
        .with_group_instance_id(request.group_instance_id.clone())
        .with_topics(topics.collect())
}

fn from_commit(version: i16, response: OffsetCommitResponse) -> TxnOffsetCommitResponse {
    // Clients before version 2 give up if the coordinator is loading (KAFKA-7296).
    let code = |code| match ResponseError::try_from_code(code) {
        Some(ResponseError::CoordinatorLoadInProgress) if version < 2 => ResponseError::CoordinatorNotAvailable.code(),
        _ => code,
    };
    let topics = response.topics.into_iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|partition| {
            TxnOffsetCommitResponsePartition::default()
                .with_partition_index(partition.partition_index)
                .with_error_code(code(partition.error_code))
        });
        TxnOffsetCommitResponseTopic::default()
            .with_name(topic.name)
            .with_topic_id(topic.topic_id)
            .with_partitions(partitions.collect())
    });
    TxnOffsetCommitResponse::default().with_topics(topics.collect())
}
