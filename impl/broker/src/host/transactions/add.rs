//! One transaction of an AddPartitionsToTxn request, from a producer or from a leader, which may be this broker.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::ResourceKind;
use bellwether_core::{TxnReply, TxnRequest};
use bellwether_trace::{Producer, TxnPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::TopicName;
use bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnTransaction;
use bellwether_wire::messages::add_partitions_to_txn_response::{
    AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult,
};

use super::Transactions;
use crate::access::Access;
use crate::replica::INTERNAL_TOPICS;

/// Translates PRODUCER_FENCED for a client that does not know that error (KIP-588).
pub(crate) fn fenced_as(knows: bool, error: ResponseError) -> ResponseError {
    if error == ResponseError::ProducerFenced && !knows { ResponseError::InvalidProducerEpoch } else { error }
}

impl Transactions {
    /// From this version on, AddPartitionsToTxn comes from leaders, and may have several transactions (KIP-890).
    pub(crate) const ADD_FROM_LEADERS: i16 = 4;

    /// Adds or verifies all partitions, or none if one of them does not exist. Producers may not name internal topics.
    pub(crate) async fn add_partitions(
        &self,
        version: i16,
        asked: &AddPartitionsToTxnTransaction,
        access: &Access,
    ) -> Vec<AddPartitionsToTxnTopicResult> {
        let older = version < Self::ADD_FROM_LEADERS;
        let mut errors: BTreeMap<&TopicName, BTreeMap<i32, Option<ResponseError>>> = BTreeMap::new();
        for topic in asked.topics.iter().filter(|topic| !topic.partitions.is_empty()) {
            let image = self.metadata.image.read();
            let known = image.topic_named(&topic.name);
            let is_denied = older
                && (INTERNAL_TOPICS.contains(&topic.name.as_str())
                    || !access.permits(ResourceKind::Topic, &topic.name));
            let error = |index: &i32| match known {
                _ if is_denied => Some(ResponseError::TopicAuthorizationFailed),
                Some(known) if known.partitions.contains_key(index) => None,
                _ => Some(ResponseError::UnknownTopicOrPartition),
            };
            errors.entry(&topic.name).or_default().extend(topic.partitions.iter().map(|index| (*index, error(index))));
        }
        let named = |topic: &TopicName, partition: i32| TxnPartition { topic: topic.to_string(), partition };
        let invalid = errors.values().flat_map(BTreeMap::values).any(Option::is_some);
        let outcome = if invalid {
            Err(ResponseError::OperationNotAttempted)
        } else {
            let partitions: BTreeSet<_> =
                errors.iter().flat_map(|(topic, all)| all.keys().map(|index| named(topic, *index))).collect();
            let id = asked.transactional_id.to_string();
            let producer = Producer { id: asked.producer_id.0, epoch: asked.producer_epoch };
            match asked.verify_only {
                true => self.ask(&TxnRequest::Verify { id, producer, partitions }).await,
                false => self.ask_when_idle(&TxnRequest::Add { id, producer, partitions, older }).await,
            }
        };
        let result = |topic: &TopicName, index: i32, error: Option<ResponseError>| {
            let error = error.or(match &outcome {
                Ok(TxnReply::Missing(missing)) if missing.contains(&named(topic, index)) => {
                    Some(ResponseError::TransactionAbortable)
                }
                Ok(_) => None,
                Err(error) => Some(fenced_as(version >= 2, *error)),
            });
            AddPartitionsToTxnPartitionResult::default()
                .with_partition_index(index)
                .with_partition_error_code(error.map_or(0, |error| error.code()))
        };
        let row = |topic: &TopicName, results| {
            AddPartitionsToTxnTopicResult::default().with_name(topic.clone()).with_results_by_partition(results)
        };
        if invalid || asked.verify_only {
            let results = |topic, all: BTreeMap<_, _>| {
                all.into_iter().map(|(index, error)| result(topic, index, error)).collect()
            };
            return errors.into_iter().map(|(topic, all)| row(topic, results(topic, all))).collect();
        }
        // Here Kafka repeats the lists of the request as they are.
        let results = |topic, all: &[i32]| all.iter().map(|index| result(topic, *index, None)).collect();
        asked.topics.iter().map(|topic| row(&topic.name, results(&topic.name, &topic.partitions))).collect()
    }
}
