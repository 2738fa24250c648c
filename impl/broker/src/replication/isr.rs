//! Sends proposed ISRs to the controller.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::AcceptedIsr;
use bellwether_env::time;
use bellwether_trace::{ErrorCode, IsrMember, NodeId, TopicId, TopicPartition};
use bellwether_wire::messages::alter_partition_request::{BrokerState, PartitionData, TopicData};
use bellwether_wire::messages::{AlterPartitionRequest, AlterPartitionResponse};
use bellwether_wire::{ResponseError, ResponseKind, Uuid};
use tokio::sync::mpsc::UnboundedReceiver;

use crate::metadata::Metadata;
use crate::replica::{IsrRequest, Replica};

/// The maximum number of partitions in one request. The controller decides them in one step, during which heartbeats
/// wait.
const MAX_BATCH: usize = 250;

/// A proposed ISR on its way to the controller.
pub(super) struct Proposal {
    pub(super) replica: Arc<Replica>,
    pub(super) request: IsrRequest,
    /// This broker's epoch at the time of the proposal.
    pub(super) broker_epoch: i64,
}

/// Sends proposals, with one request in flight. Proposals made in the meantime go together in the next request, as in
/// Kafka (`DefaultAlterPartitionManager`).
pub(super) async fn propose(metadata: Arc<Metadata>, mut queue: UnboundedReceiver<Proposal>) {
    let mut proposals = Vec::new();
    while queue.recv_many(&mut proposals, MAX_BATCH).await > 0 {
        proposals.sort_by_key(|p| (p.broker_epoch, p.replica.tp));
        // A partition occurs twice if its replica was removed and created again.
        for batch in proposals.chunk_by(|a, b| a.broker_epoch == b.broker_epoch && a.replica.tp != b.replica.tp) {
            let response = alter_partitions(&metadata, request(metadata.runtime.node(), batch)).await;
            let (now, mut outcomes) = (metadata.runtime.clock.now(), outcomes(&response));
            for Proposal { replica, .. } in batch {
                let outcome = match response.error_code {
                    0 => outcomes.remove(&replica.tp).unwrap_or(Err(ErrorCode::InvalidRequest)),
                    code => Err(error_code(code)),
                };
                replica.learn_isr(now, outcome);
            }
        }
        proposals.clear();
    }
}

/// The request for proposals that have one broker epoch, sorted by topic.
fn request(node: NodeId, batch: &[Proposal]) -> AlterPartitionRequest {
    let partition = |Proposal { replica, request, .. }: &Proposal| {
        let member =
            |m: &IsrMember| BrokerState::default().with_broker_id(m.broker.into()).with_broker_epoch(m.broker_epoch);
        PartitionData::default()
            .with_partition_index(replica.tp.partition)
            .with_leader_epoch(request.leader_epoch)
            .with_partition_epoch(request.partition_epoch)
            .with_new_isr_with_epochs(request.isr.iter().map(member).collect())
    };
    let topic = |proposals: &[Proposal]| {
        let id = Uuid::from_u128(proposals.first()?.replica.tp.topic.0);
        Some(TopicData::default().with_topic_id(id).with_partitions(proposals.iter().map(partition).collect()))
    };
    AlterPartitionRequest::default()
        .with_broker_id(node.into())
        .with_broker_epoch(batch.first().map_or(-1, |p| p.broker_epoch))
        .with_topics(batch.chunk_by(|a, b| a.replica.tp.topic == b.replica.tp.topic).filter_map(topic).collect())
}

/// Sends AlterPartition until the controller responds. Like Kafka, retries requests that may have been lost. That is
/// safe because the partition epoch ensures that a change is accepted only once.
async fn alter_partitions(metadata: &Metadata, body: AlterPartitionRequest) -> AlterPartitionResponse {
    let mut pause = Duration::from_millis(10);
    loop {
        match metadata.controller.call(3, body.clone()).await {
            // The controller cannot decide at the moment, because its disk is full. Kafka's brokers retry too
            // (NodeToControllerChannelManager).
            Ok(ResponseKind::AlterPartition(response))
                if response.error_code == ResponseError::NotController.code() => {}
            Ok(ResponseKind::AlterPartition(response)) => return response,
            Ok(_) => tracing::error!("unexpected response to AlterPartition"),
            Err(error) => tracing::warn!(%error, "AlterPartition"),
        }
        time::sleep(pause).await;
        pause = (pause * 2).min(Duration::from_secs(1));
    }
}

fn outcomes(response: &AlterPartitionResponse) -> BTreeMap<TopicPartition, Result<AcceptedIsr, ErrorCode>> {
    let mut outcomes = BTreeMap::new();
    for topic in &response.topics {
        for data in &topic.partitions {
            let mut isr: Vec<NodeId> = data.isr.iter().map(|id| id.0).collect();
            isr.sort_unstable();
            let outcome = match data.error_code {
                0 => Ok(AcceptedIsr { isr, leader_epoch: data.leader_epoch, partition_epoch: data.partition_epoch }),
                code => Err(error_code(code)),
            };
            let tp = TopicPartition { topic: TopicId(topic.topic_id.as_u128()), partition: data.partition_index };
            outcomes.insert(tp, outcome);
        }
    }
    outcomes
}

/// The trace's name for an error code of AlterPartition. Any code without one means that this controller cannot decide
/// the request.
fn error_code(code: i16) -> ErrorCode {
    if code == ResponseError::UnknownTopicId.code() {
        return ErrorCode::UnknownTopicOrPartition;
    }
    let known = [
        ErrorCode::StaleBrokerEpoch,
        ErrorCode::NotController,
        ErrorCode::FencedLeaderEpoch,
        ErrorCode::InvalidRequest,
        ErrorCode::InvalidUpdateVersion,
        ErrorCode::IneligibleReplica,
        ErrorCode::NewLeaderElected,
        ErrorCode::UnknownTopicOrPartition,
    ];
    known.into_iter().find(|e| e.code() == code).unwrap_or(ErrorCode::NotController)
}
