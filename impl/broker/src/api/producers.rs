//! Producer ids: InitProducerId and DescribeProducers.

use std::collections::BTreeSet;

use bellwether_core::{TxnReply, TxnRequest, check_topic_name};
use bellwether_log::ActiveProducer;
use bellwether_trace::Producer;
use bellwether_wire::messages::describe_producers_response::{PartitionResponse, ProducerState, TopicResponse};
use bellwether_wire::messages::{
    DescribeProducersRequest, DescribeProducersResponse, InitProducerIdRequest, InitProducerIdResponse, TopicName,
};
use bellwether_wire::{ResponseError, StrBytes};

use super::Api;
use crate::host::fenced_as;
use crate::metadata::Metadata;

/// InitProducerId.
pub(super) async fn init_producer_id(
    api: &Api,
    version: i16,
    request: &InitProducerIdRequest,
) -> InitProducerIdResponse {
    let (producer, code) = match next_producer(api, request).await {
        Ok(producer) => (producer, 0),
        Err(error) => (Producer { id: -1, epoch: -1 }, fenced_as(version >= 4, error).code()),
    };
    InitProducerIdResponse::default()
        .with_error_code(code)
        .with_producer_id(producer.id.into())
        .with_producer_epoch(producer.epoch)
}

/// INVALID_REQUEST for a producer id without an epoch, or the reverse.
async fn next_producer(api: &Api, request: &InitProducerIdRequest) -> Result<Producer, ResponseError> {
    let producer = match (request.producer_id.0, request.producer_epoch) {
        (-1, -1) => None,
        (-1, _) | (_, -1) => return Err(ResponseError::InvalidRequest),
        (id, epoch) => Some(Producer { id, epoch }),
    };
    let Some(id) = &request.transactional_id else {
        // Always a new id, even if the producer has one (`TransactionCoordinator.handleInitProducerId`).
        return Ok(Producer { id: api.metadata.next_producer_id().await?, epoch: 0 });
    };
    let init = TxnRequest::Init { id: id.to_string(), timeout_ms: request.transaction_timeout_ms, producer };
    match api.transactions.ask(&init).await? {
        TxnReply::Done(producer) => Ok(producer),
        _ => Err(ResponseError::UnknownServerError),
    }
}

/// The error for a topic as a whole: INVALID_TOPIC_EXCEPTION or UNKNOWN_TOPIC_OR_PARTITION.
fn unknown_topic(metadata: &Metadata, name: &TopicName) -> Option<(ResponseError, String)> {
    match check_topic_name(name) {
        Err(refused) => Some((refused.error, refused.message)),
        Ok(()) if metadata.topic_id(name).is_none() => {
            Some((ResponseError::UnknownTopicOrPartition, format!("There is no topic {}", name.as_str())))
        }
        Ok(()) => None,
    }
}

/// DescribeProducers (KIP-664): the active idempotent producers of a replica on this broker, leader or not.
pub(crate) fn describe_producers(metadata: &Metadata, request: &DescribeProducersRequest) -> DescribeProducersResponse {
    let mut response = DescribeProducersResponse::default();
    // Each partition once: a small request must not cause a response of gigabytes.
    let mut answered = BTreeSet::new();
    for asked in &request.topics {
        let mut topic = TopicResponse::default();
        topic.name = asked.name.clone();
        let unknown = unknown_topic(metadata, &asked.name);
        for index in asked.partition_indexes.iter().filter(|index| answered.insert((&asked.name, **index))) {
            let mut partition = PartitionResponse::default();
            partition.partition_index = *index;
            if let Some((error, message)) = &unknown {
                partition.error_code = error.code();
                partition.error_message = Some(StrBytes::from(message.clone()));
                topic.partitions.push(partition);
                continue;
            }
            match metadata.replica_by_name(&asked.name, *index).and_then(|replica| replica.producers()) {
                Ok(producers) => {
                    let state = |p: &ActiveProducer| {
                        let mut state = ProducerState::default();
                        state.producer_id = p.producer_id.into();
                        (state.producer_epoch, state.last_sequence) = (p.epoch.into(), p.last_sequence);
                        state.last_timestamp = p.last_timestamp;
                        state.coordinator_epoch = p.coordinator_epoch;
                        state.current_txn_start_offset = p.txn_first_offset;
                        state
                    };
                    partition.active_producers = producers.iter().map(state).collect();
                }
                Err(error) => partition.error_code = error.code(),
            }
            topic.partitions.push(partition);
        }
        response.topics.push(topic);
    }
    response
}
