//! A group's offsets in transactions: committing them, and reading them once they are decided.

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::txn_offset_commit_request::{
    TxnOffsetCommitRequestPartition, TxnOffsetCommitRequestTopic,
};
use bellwether_wire::messages::{
    AddOffsetsToTxnRequest, OffsetCommitRequest, OffsetFetchRequest, TxnOffsetCommitRequest,
};

use super::{Target, TransactionProtocol, TransactionalProducer};
use crate::request::group_id;
use crate::{ClientError, topic_name};

impl TransactionalProducer {
    /// Adds offsets of a group without members to the open transaction.
    #[doc(hidden)]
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

    /// A group's committed offsets in a topic, once no transaction has any pending (`require_stable`).
    ///
    /// A coordinator that has been replaced and does not know it yet responds with old offsets, in Kafka too. So a newly
    /// found coordinator must first accept a write: an offset for `unread`, a topic that the group does not read.
    #[doc(hidden)]
    pub async fn stable_offsets(
        &self,
        group: &str,
        (topic, partitions): (&str, i32),
        unread: &str,
    ) -> Result<BTreeMap<i32, i64>, ClientError> {
        let written = OffsetCommitRequestTopic::default()
            .with_name(topic_name(unread))
            .with_partitions(vec![OffsetCommitRequestPartition::default()]);
        let write = OffsetCommitRequest::default().with_group_id(group_id(group)).with_topics(vec![written]);
        let asked = OffsetFetchRequestTopic::default()
            .with_name(topic_name(topic))
            .with_partition_indexes((0..partitions).collect());
        let fetch = OffsetFetchRequest::default()
            .with_group_id(group_id(group))
            .with_topics(Some(vec![asked]))
            .with_require_stable(true);
        let (write, fetch) = (self.request(Target::group(group), write), self.request(Target::group(group), fetch));
        let response = self.route.retry(|| async {
            if !self.route.knows(&fetch.target) {
                self.route.send_once(&write).await?;
            }
            self.route.send_once(&fetch).await
        });
        let ResponseKind::OffsetFetch(response) = response.await? else {
            return Err(ClientError::Incomplete("OffsetFetch".into()));
        };
        let found = response.topics.iter().flat_map(|topic| &topic.partitions).filter(|p| p.committed_offset >= 0);
        Ok(found.map(|p| (p.partition_index, p.committed_offset)).into_map())
    }
}
