//! Reads the offsets of partitions, and reads and commits those of groups.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::Partitions;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::{ListOffsetsRequest, OffsetCommitRequest, OffsetFetchRequest, TopicName};

use super::{Admin, To, Topic, group_id, metadata_of, topic_name};
use crate::failure::{Exception, check};
use crate::java;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct TopicPartition {
    pub topic: String,
    pub index: i32,
}

impl TopicPartition {
    pub fn new(topic: &str, index: i32) -> TopicPartition {
        TopicPartition { topic: topic.to_owned(), index }
    }

    pub fn all_of(topic: &Topic) -> impl Iterator<Item = TopicPartition> {
        topic.partitions.iter().map(|partition| TopicPartition::new(&topic.name, partition.index))
    }

    pub fn all_in(topics: &Partitions) -> impl Iterator<Item = TopicPartition> {
        topics.iter().flat_map(|(topic, indexes)| indexes.iter().map(|index| TopicPartition::new(topic, *index)))
    }

    /// Java's hash.
    pub fn hash(&self) -> i32 {
        java::combine(java::combine(1, self.index), java::hash(&self.topic))
    }
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.index)
    }
}

/// The next offset to read, and the leader epoch of the record before it, or -1.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Committed {
    pub offset: i64,
    pub epoch: i32,
}

impl Committed {
    pub fn at(offset: i64) -> Committed {
        Committed { offset, epoch: -1 }
    }
}

/// Groups the rows of a request by topic.
pub fn by_topic<'a, T>(
    rows: impl IntoIterator<Item = (&'a TopicPartition, T)>,
) -> impl Iterator<Item = (TopicName, Vec<T>)> {
    let mut topics = BTreeMap::<&str, Vec<T>>::new();
    for (partition, row) in rows {
        topics.entry(&partition.topic).or_default().push(row);
    }
    topics.into_iter().map(|(topic, rows)| (topic_name(topic), rows))
}

impl Admin {
    /// The offsets at a time in ms, or at `EARLIEST` or `LATEST`, without retries. It is -1 if no record is so late.
    pub async fn list_offsets(
        &self,
        partitions: &[TopicPartition],
        timestamp: i64,
        read_committed: bool,
    ) -> Result<BTreeMap<TopicPartition, i64>, Exception> {
        let names = BTreeSet::from_iter(partitions.iter().map(|partition| &partition.topic));
        let topics = Topic::all_in(&self.once(To::Any, metadata_of(names)).await?);
        let mut by_leader = BTreeMap::new();
        for wanted in partitions {
            let topic = topics.iter().find(|topic| topic.name == wanted.topic);
            topic.map_or(Ok(()), |topic| topic.error.clone())?;
            let partition = topic.and_then(|topic| topic.partitions.iter().find(|it| it.index == wanted.index));
            let leader = partition.and_then(|it| it.leader.as_ref());
            let leader = leader.ok_or_else(|| Exception::of(ResponseError::LeaderNotAvailable))?;
            let row = ListOffsetsPartition::default().with_partition_index(wanted.index).with_timestamp(timestamp);
            by_leader.entry(leader.id).or_insert((leader, BTreeMap::new())).1.insert(wanted, row);
        }
        let mut offsets = BTreeMap::new();
        for (leader, rows) in by_leader.into_values() {
            let topics =
                by_topic(rows).map(|(name, rows)| ListOffsetsTopic::default().with_name(name).with_partitions(rows));
            let request = ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(topics.collect());
            for topic in self.send(leader, request.with_isolation_level(read_committed.into())).await?.topics {
                for row in topic.partitions {
                    check(row.error_code, &None)?;
                    offsets.insert(TopicPartition::new(&topic.name, row.partition_index), row.offset);
                }
            }
        }
        Ok(offsets)
    }

    /// A group's offsets, without retries: all of them, or the stable ones of a consumer's partitions.
    pub async fn committed(
        &self,
        group: &str,
        partitions: Option<&[TopicPartition]>,
    ) -> Result<BTreeMap<TopicPartition, Committed>, Exception> {
        let topics = partitions.map(|partitions| {
            let topics = by_topic(partitions.iter().map(|partition| (partition, partition.index)));
            topics
                .map(|(name, rows)| OffsetFetchRequestTopic::default().with_name(name).with_partition_indexes(rows))
                .collect()
        });
        let request = OffsetFetchRequest::default().with_group_id(group_id(group)).with_topics(topics);
        let response = self.once(To::Coordinator(group), request.with_require_stable(partitions.is_some())).await?;
        check(response.error_code, &None)?;
        let mut offsets = BTreeMap::new();
        for topic in response.topics {
            for row in topic.partitions {
                check(row.error_code, &None)?;
                let committed = Committed { offset: row.committed_offset, epoch: row.committed_leader_epoch };
                offsets.extend(
                    (committed.offset >= 0).then(|| (TopicPartition::new(&topic.name, row.partition_index), committed)),
                );
            }
        }
        Ok(offsets)
    }

    /// Commits offsets, without retries. The request names the group, and the member if there is one.
    pub async fn commit(
        &self,
        request: OffsetCommitRequest,
        offsets: impl IntoIterator<Item = (&TopicPartition, Committed)>,
    ) -> Result<(), Exception> {
        let rows = offsets.into_iter().map(|(partition, Committed { offset, epoch })| {
            let row = OffsetCommitRequestPartition::default().with_partition_index(partition.index);
            (partition, row.with_committed_offset(offset).with_committed_leader_epoch(epoch))
        });
        let topics = by_topic(rows)
            .map(|(name, rows)| OffsetCommitRequestTopic::default().with_name(name).with_partitions(rows));
        let (group, request) = (request.group_id.clone(), request.with_topics(topics.collect()));
        if request.topics.is_empty() {
            return Ok(());
        }
        let response = self.once(To::Coordinator(&group), request).await?;
        response.topics.iter().flat_map(|topic| &topic.partitions).try_for_each(|row| check(row.error_code, &None))
    }
}
