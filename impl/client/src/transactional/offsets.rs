//! A group's offsets in transactions: committing them, and reading them once they are decided.

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::txn_offset_commit_request::{
    TxnOffsetCommitRequestPartition, TxnOffsetCommitRequestTopic,
};
use bellwether_wire::messages::{AddOffsetsToTxnRequest, OffsetFetchRequest, TxnOffsetCommitRequest};
use bellwether_wire::{ResponseError, ResponseKind};

use super::{Request, Route, Target, TransactionProtocol, TransactionalProducer};
use crate::request::group_id;
use crate::{ClientError, topic_name};

impl TransactionalProducer {
    /// Adds offsets of a group without members to the open transaction.
    pub async fn send_offsets(
        &mut self,
        group: &str,
        topic: &str,
        offsets: &BTreeMap<i32, i64>,
    ) -> Result<(), ClientError> {
        if self.protocol == TransactionProtocol::Older {
            let body = AddOffsetsToTxnRequest::default()
                .with_transactional_id(self.id.clone())
                .with_producer_id(self.producer_id)
                .with_producer_epoch(self.epoch)
                .with_group_id(group_id(group));
            self.send(self.to_coordinator(body)).await?;
        }
        let partitions = offsets.iter().map(|(partition, offset)| {
            TxnOffsetCommitRequestPartition::default().with_partition_index(*partition).with_committed_offset(*offset)
        });
        let topic = TxnOffsetCommitRequestTopic::default().with_name(topic_name(topic));
        let body = TxnOffsetCommitRequest::default()
            .with_transactional_id(self.id.clone())
            .with_producer_id(self.producer_id)
            .with_producer_epoch(self.epoch)
            .with_group_id(group_id(group))
            .with_topics(vec![topic.with_partitions(partitions.collect())]);
        self.send(self.request(Target::group(group), body)).await.map(|_| ())
    }
}

impl Route {
    /// A group's committed offsets in a topic, once no transaction has any pending (`require_stable`).
    pub async fn stable_offsets(
        &self,
        group: &str,
        topic: &str,
        partitions: i32,
    ) -> Result<BTreeMap<i32, i64>, ClientError> {
        let asked = OffsetFetchRequestTopic::default()
            .with_name(topic_name(topic))
            .with_partition_indexes((0..partitions).collect());
        let fetch = OffsetFetchRequest::default()
            .with_group_id(group_id(group))
            .with_topics(Some(vec![asked]))
            .with_require_stable(true);
        // OffsetFetch is the same in both protocols.
        let fetch = Request { target: Target::group(group), protocol: TransactionProtocol::Older, body: fetch.into() };
        let response = self.send(&fetch).await;
        // Some systems return GROUP_ID_NOT_FOUND for an unknown group. That means no offsets.
        if response.as_ref().is_err_and(|error| error.broker_error() == Some(ResponseError::GroupIdNotFound)) {
            return Ok(BTreeMap::new());
        }
        let ResponseKind::OffsetFetch(response) = response? else {
            return Err(ClientError::Incomplete("OffsetFetch".into()));
        };
        let found = response.topics.iter().flat_map(|topic| &topic.partitions).filter(|p| p.committed_offset >= 0);
        Ok(found.map(|p| (p.partition_index, p.committed_offset)).into_map())
    }
}
