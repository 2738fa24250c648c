//! Reads the offsets of many partitions at once, and reads and commits those of groups. Nothing here is retried.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_wire::ApiKey;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::{OffsetCommitRequest, OffsetFetchRequest};

use crate::admin::outcome;
use crate::request::{self, Addressed, TopicPartition, by_topic, group_id};
use crate::{Client, ClientError, Position, To};

/// The first version of OffsetFetch that can wait for the offsets of open transactions (KIP-447).
const STABLE_OFFSETS: i16 = 7;

impl Client {
    /// The offsets at a time in ms, or at `EARLIEST` or `LATEST`. An offset is -1 if no record is so late.
    pub async fn offsets_at(
        &self,
        partitions: &[TopicPartition],
        timestamp: i64,
        read_committed: bool,
    ) -> Result<BTreeMap<TopicPartition, i64>, ClientError> {
        let mut partitions = Vec::from_iter(partitions);
        partitions.sort();
        partitions.dedup();
        let mut names = Vec::from_iter(partitions.iter().map(|partition| partition.topic.as_str()));
        names.dedup();
        for topic in self.describe(request::metadata_of(&names)).await?.topics {
            outcome("Metadata", Some(topic.error_code))?;
        }
        let (metadata, mut by_leader) = (self.metadata(), BTreeMap::<&str, Vec<Addressed<'_>>>::new());
        for TopicPartition { topic, index } in partitions {
            let no_leader = || ClientError::NoLeader { topic: topic.clone(), partition: *index };
            let (leader, _) = metadata.leader(topic, *index).ok_or_else(no_leader)?;
            by_leader.entry(leader).or_default().push(Addressed::new(topic, *index));
        }
        let mut offsets = BTreeMap::new();
        for (leader, led) in by_leader {
            let request = request::list_offsets(&led, timestamp, read_committed);
            for topic in self.send(leader, request, Duration::ZERO).await?.topics {
                for row in topic.partitions {
                    outcome("ListOffsets", Some(row.error_code))?;
                    offsets.insert(TopicPartition::new(&topic.name, row.partition_index), row.offset);
                }
            }
        }
        Ok(offsets)
    }

    /// A group's committed offsets: all of them, or the stable ones of a consumer's partitions.
    pub async fn group_offsets(
        &self,
        group: &str,
        partitions: Option<&[TopicPartition]>,
    ) -> Result<BTreeMap<TopicPartition, Position>, ClientError> {
        let topics = partitions.map(|partitions| {
            by_topic(partitions.iter().map(|partition| (partition, partition.index)))
                .map(|(name, rows)| OffsetFetchRequestTopic::default().with_name(name).with_partition_indexes(rows))
                .collect()
        });
        let request = OffsetFetchRequest::default().with_group_id(group_id(group)).with_topics(topics);
        let coordinator = self.known_coordinator(group).await?.1;
        let is_stable = partitions.is_some() && self.offers(&coordinator, ApiKey::OffsetFetch, STABLE_OFFSETS).await?;
        let response = self.send(&coordinator, request.with_require_stable(is_stable), Duration::ZERO).await?;
        outcome("OffsetFetch", Some(response.error_code))?;
        let mut offsets = BTreeMap::new();
        for topic in response.topics {
            for row in topic.partitions {
                outcome("OffsetFetch", Some(row.error_code))?;
                if row.committed_offset >= 0 {
                    let position = Position { offset: row.committed_offset, epoch: row.committed_leader_epoch };
                    offsets.insert(TopicPartition::new(&topic.name, row.partition_index), position);
                }
            }
        }
        Ok(offsets)
    }

    /// Commits offsets. The request names the group, and the member if there is one.
    pub async fn commit_offsets(
        &self,
        request: OffsetCommitRequest,
        offsets: &[(&TopicPartition, Position)],
    ) -> Result<(), ClientError> {
        if offsets.is_empty() {
            return Ok(());
        }
        let rows = offsets.iter().map(|(partition, Position { offset, epoch })| {
            let row = OffsetCommitRequestPartition::default().with_partition_index(partition.index);
            (*partition, row.with_committed_offset(*offset).with_committed_leader_epoch(*epoch))
        });
        let topics = by_topic(rows)
            .map(|(name, rows)| OffsetCommitRequestTopic::default().with_name(name).with_partitions(rows));
        let (group, request) = (request.group_id.clone(), request.with_topics(topics.collect()));
        let response = self.request(To::Coordinator(&group), request).await?;
        let mut rows = response.topics.iter().flat_map(|topic| &topic.partitions);
        rows.try_for_each(|row| outcome("OffsetCommit", Some(row.error_code)))
    }
}
