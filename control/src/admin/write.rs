//! Writes records and committed offsets, so that a test needs no Kafka client for that.

use std::collections::BTreeMap;

use bellwether_client::murmur2;
use bellwether_wire::batch::HEADER_LEN;
use bellwether_wire::compression::Codec;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{OffsetCommitRequest, ProduceRequest};
use bellwether_wire::{ResponseError, batch};
use bytes::Bytes;

use super::state::Measure;
use super::{Admin, Key, PartitionView, SLOW, TopicView, require, retry, succeeded, text, topics};
use crate::clock::now_ms;
use crate::error::Error;
use crate::spelling::quote;

/// A batch of several records has at most this size, which is below Kafka's default limit.
const BATCH_BYTES: usize = 1_000_000;
/// The most bytes of a record's length, attributes and deltas (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const MAX_RECORD_OVERHEAD: usize = 21;

/// A record to write. Without a partition, it goes where a Java producer would put its key, or else to partition 0.
pub(crate) struct NewRecord {
    pub partition: Option<i32>,
    /// By default the time of the write.
    pub timestamp: Option<i64>,
    pub key: Option<Bytes>,
    pub value: Option<Bytes>,
    pub headers: Vec<(Bytes, Option<Bytes>)>,
}

/// Where a group resumes reading.
#[derive(Clone, Copy)]
pub(crate) enum Position {
    Earliest,
    Latest,
    Offset(i64),
}

impl Position {
    /// Reads the text of the field `name`.
    pub(crate) fn parse(name: &str, text: &str) -> Result<Position, Error> {
        match (text.trim().to_ascii_lowercase().as_str(), text.trim().parse::<u64>()) {
            ("earliest", _) => Ok(Position::Earliest),
            ("latest", _) => Ok(Position::Latest),
            (_, Ok(offset)) => Ok(Position::Offset(offset.try_into().unwrap_or(i64::MAX))),
            _ => Err(Error::Invalid(format!("'{name}' is earliest, latest or an offset, not {}", quote(text)))),
        }
    }
}

/// Why records were not written.
pub(crate) struct NotWritten {
    /// The position of the record that it is about, or of the first record of its batch.
    pub record: Option<usize>,
    pub error: Error,
}

impl From<Error> for NotWritten {
    fn from(error: Error) -> NotWritten {
        NotWritten { record: None, error }
    }
}

/// The records of one batch, with their positions in the caller's list.
#[derive(Default)]
struct Pending {
    positions: Vec<usize>,
    records: Vec<batch::Record>,
    /// An upper bound for the records' size.
    bytes: usize,
}

impl Admin {
    /// Writes records with acks=all, in as few batches as the topic allows. Returns the partition and the offset of each.
    /// Nothing is written if a record is too large, lacks a key for a compacted topic, or names a missing partition.
    pub(crate) async fn produce(&self, topic: &str, records: &[NewRecord]) -> Result<Vec<(i32, i64)>, NotWritten> {
        topics::check_name(topic)?;
        let mut places = vec![(0, -1); records.len()];
        for (partition, batches) in self.in_batches(topic, records).await? {
            for Pending { positions, records, .. } in batches {
                let failed = |error| NotWritten { record: positions.first().copied(), error };
                let batch = batch::build_compressed(&records, Codec::None, (batch::NO_PRODUCER_ID, -1, -1))
                    .map_err(|error| failed(Error::Invalid(error.to_string())))?;
                let base =
                    retry(SLOW, || self.append(topic, partition, batch.clone())).await.flatten().map_err(failed)?;
                for (position, offset) in positions.iter().zip(base..) {
                    places.get_mut(*position).into_iter().for_each(|place| *place = (partition, offset));
                }
            }
        }
        Ok(places)
    }

    async fn in_batches(&self, topic: &str, records: &[NewRecord]) -> Result<BTreeMap<i32, Vec<Pending>>, NotWritten> {
        let count =
            retry(SLOW, || async { self.metadata(Some(&[topic])).await.topic(topic) }).await?.partitions.len() as i32;
        // Behind the proxy, our user may lack the permission to read them. Then the broker decides.
        let settings = self.settings(topic).await.unwrap_or_default();
        let setting =
            |wanted: &str| settings.iter().find(|(name, ..)| name == wanted).map(|(_, value, _)| value.as_str());
        let limit =
            ["max.message.bytes", "segment.bytes"].into_iter().filter_map(|name| setting(name)?.parse().ok()).min();
        let is_compacted = setting("cleanup.policy").is_some_and(|policy| policy.contains("compact"));
        let (mut batches, now) = (BTreeMap::<i32, Vec<Pending>>::new(), now_ms() as i64);
        for (nth, NewRecord { partition, timestamp, key, value, headers }) in records.iter().enumerate() {
            let refuse = |error| Err(NotWritten { record: Some(nth), error });
            let of_key = || key.as_ref().map_or(0, |key| (murmur2(key) & i32::MAX) % count.max(1));
            let partition = partition.unwrap_or_else(of_key);
            let (timestamp, key, value, headers) =
                (timestamp.unwrap_or(now), key.clone(), value.clone(), headers.clone());
            let record = batch::Record { offset: 0, timestamp, key, value, headers };
            let bytes = record.body_size();
            if !(0..count).contains(&partition) {
                return refuse(Error::NotFound(format!("topic {topic:?} has no partition {partition}")));
            } else if is_compacted && record.key.is_none() {
                return refuse(Error::Refused(format!("topic {topic:?} is compacted, so a record needs a key")));
            } else if let Some(limit) = limit.filter(|limit| size_alone(bytes) > *limit) {
                let size = size_alone(bytes);
                return refuse(Error::Refused(format!(
                    "a record is too large: {size} bytes, and topic {topic:?} takes {limit}"
                )));
            }
            let room = limit.unwrap_or(BATCH_BYTES).min(BATCH_BYTES).saturating_sub(HEADER_LEN);
            let own = batches.entry(partition).or_default();
            let mut last = own.pop_if(|last| last.bytes + bytes + MAX_RECORD_OVERHEAD <= room).unwrap_or_default();
            last.bytes += bytes + MAX_RECORD_OVERHEAD;
            last.positions.push(nth);
            last.records.push(record);
            own.push(last);
        }
        Ok(batches)
    }

    /// Appends one batch. The outer error means that nothing was appended, so a retry is safe. The inner error is
    /// final.
    async fn append(&self, topic: &str, partition: i32, batch: Bytes) -> Result<Result<i64, Error>, Error> {
        let leader = self.served(topic, Some(partition)).await?.first().map_or(Ok(-1), |p| p.led(topic))?;
        let data = PartitionProduceData::default().with_index(partition).with_records(Some(batch));
        let data = TopicProduceData::default().with_name(text(topic)).with_partition_data(vec![data]);
        let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(10_000).with_topic_data(vec![data]);
        let response = match self.ask(leader, request).await {
            Ok(response) => {
                response.responses.into_iter().flat_map(|topic| topic.partition_responses).next().unwrap_or_default()
            }
            Err(error) => return Ok(Err(error)),
        };
        let what = format!("writing to {topic}-{partition}");
        require(response.error_code != ResponseError::NotEnoughReplicas.code(), || {
            format!("{what} needs more replicas in sync")
        })?;
        Ok(succeeded(&what, response.error_code, response.error_message.as_deref()).map(|()| response.base_offset))
    }

    /// Sets the committed offsets of a group without members, for one partition of a topic or for all, and returns
    /// them. For a share group it sets the start offsets. With `is_share`, a group that does not exist is created as a
    /// share group.
    pub(crate) async fn reset_offsets(
        &self,
        (group, is_share): (&str, bool),
        (topic, partition): (&str, Option<i32>),
        to: Position,
    ) -> Result<BTreeMap<i32, i64>, Error> {
        topics::check_name(topic)?;
        let metadata = self.metadata(Some(&[topic])).await;
        let mut topics = [metadata.topic(topic)?];
        partition.map(|partition| metadata.partition(topic, partition)).transpose()?;
        self.measure(&metadata, &mut topics, &[Measure::LogStart, Measure::HighWatermark]).await;
        let [TopicView { partitions, .. }] = topics;
        let target = |p: &PartitionView| {
            let offsets = self.log(topic, p)?.offsets;
            Ok(match to {
                Position::Earliest => (p.partition, offsets.start),
                Position::Latest => (p.partition, offsets.end),
                Position::Offset(offset) => (p.partition, offset.min(offsets.end).max(offsets.start)),
            })
        };
        let chosen = partitions.iter().filter(|p| partition.is_none_or(|wanted| wanted == p.partition));
        let offsets = chosen.map(target).collect::<Result<BTreeMap<_, _>, Error>>()?;
        if is_share || retry(SLOW, || self.share_group(group)).await?.is_some() {
            return self.set_starts(group, topic, &offsets).await.map(|()| offsets);
        }
        let row = |(index, offset): (&i32, &i64)| {
            OffsetCommitRequestPartition::default().with_partition_index(*index).with_committed_offset(*offset)
        };
        let rows = OffsetCommitRequestTopic::default()
            .with_name(text(topic))
            .with_partitions(offsets.iter().map(row).collect());
        let request = OffsetCommitRequest::default().with_group_id(text(group)).with_topics(vec![rows]);
        retry(SLOW, || async {
            let response = self.ask(self.coordinator(&Key::Group(group.into())).await?, request.clone()).await?;
            response.topics.iter().flat_map(|topic| &topic.partitions).try_for_each(|result| {
                if result.error_code == ResponseError::UnknownMemberId.code() {
                    return Err(Error::Refused(format!("group {group:?} has members: stop them first")));
                }
                succeeded("committing the offsets", result.error_code, None)
            })
        })
        .await?;
        Ok(offsets)
    }
}

/// The size of a batch that has only a record with a body of this size.
fn size_alone(body: usize) -> usize {
    // The attributes and the two deltas take a byte each, and the record's length is a zigzag varint.
    let record = body + 3;
    HEADER_LEN + (2 * record).ilog2() as usize / 7 + 1 + record
}
