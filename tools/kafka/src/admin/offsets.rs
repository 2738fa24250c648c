//! Reads the offsets of partitions, and reads and commits those of groups, with retries.

use std::collections::BTreeMap;

use bellwether_wire::ApiKey;
use bellwether_wire::messages::OffsetCommitRequest;

use super::{Admin, Position, TopicPartition};
use crate::failure::Exception;
use crate::java;

/// `TopicPartition.hashCode`.
pub fn partition_hash(partition: &TopicPartition) -> i32 {
    java::combine(java::combine(1, partition.index), java::hash(&partition.topic))
}

impl Admin {
    /// The offsets at a time in ms, or at `EARLIEST` or `LATEST`. An offset is -1 if no record is so late.
    pub async fn list_offsets(
        &self,
        partitions: &[TopicPartition],
        timestamp: i64,
    ) -> Result<BTreeMap<TopicPartition, i64>, Exception> {
        self.retry(ApiKey::ListOffsets, async || Ok(self.client.offsets_at(partitions, timestamp, false).await?)).await
    }

    /// All offsets of a group.
    pub async fn committed(&self, group: &str) -> Result<BTreeMap<TopicPartition, Position>, Exception> {
        self.retry(ApiKey::OffsetFetch, async || {
            self.coordinator(group).await?;
            Ok(self.client.group_offsets(group, None).await?)
        })
        .await
    }

    /// Commits offsets for the group that the request names.
    pub async fn commit(
        &self,
        request: OffsetCommitRequest,
        offsets: &BTreeMap<TopicPartition, i64>,
    ) -> Result<(), Exception> {
        let offsets = Vec::from_iter(offsets.iter().map(|(partition, offset)| (partition, Position::at(*offset))));
        self.retry(ApiKey::OffsetCommit, async || {
            self.coordinator(&request.group_id).await?;
            Ok(self.client.commit_offsets(request.clone(), &offsets).await?)
        })
        .await
    }
}
