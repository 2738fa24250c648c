//! Writes the records that a share group has given up on to its dead-letter topic (KIP-1191).
//!
//! A record is archived first, and written to the topic afterwards on a best-effort basis.
//! deviation[broker.share-dead-letters]

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::ConsumerFetch;
use bellwether_core::share::StateRange;
use bellwether_env::time;
use bellwether_trace::TopicPartition;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{CreateTopicsRequest, ProduceRequest};
use bellwether_wire::{Batch, ResponseError, ResponseKind, StrBytes, batch};
use bytes::Bytes;

use super::Shares;
use crate::clock::clients_ms;
use crate::replica::Shared;

/// The topic's configuration that allows dead letters.
const ENABLE: &str = "errors.deadletterqueue.group.enable";
/// The version of Produce.
const VERSION: i16 = 11;
/// How often a batch is sent at most, and the pause after each failure. Together they outlast the election of a leader.
const ATTEMPTS: u32 = 240;
const PAUSE: Duration = Duration::from_millis(250);
/// A batch ends before it exceeds this many bytes, or the topic's max.message.bytes.
const BATCH_BYTES: usize = 512 << 10;
/// An upper bound on the size of a dead letter and a batch header, without the copied record and the names of the topic
/// and the group.
const HEADER_BYTES: usize = 384;

/// Archived records to report in the dead-letter topic.
pub(super) struct Archived {
    pub(super) group: String,
    pub(super) tp: TopicPartition,
    pub(super) records: StateRange,
    pub(super) is_rejected: bool,
    /// The dead-letter topic.
    pub(super) to: String,
    /// Whether the dead letters include the records' keys and values.
    pub(super) copies: bool,
}

/// A record's offset, and the key and value for its dead letter.
type DeadLetter = (i64, Option<Bytes>, Option<Bytes>);

impl Shares {
    pub(super) async fn report(self: Arc<Self>, archived: Archived) {
        let _turn = self.reporting.acquire().await;
        if let Err(why) = self.send_dead_letters(&archived).await {
            let Archived { group, tp, records, to, .. } = archived;
            tracing::warn!(?group, %tp, offsets = ?records.offsets, "cannot report in the dead-letter topic {to:?}: {why}");
        }
    }

    async fn send_dead_letters(&self, archived: &Archived) -> Result<(), String> {
        let max_bytes = self.prepare_topic(&archived.to).await?;
        let source = self.metadata.image.read().topic(archived.tp.topic).map(|topic| topic.name.clone());
        let (source, mut next) = (source.ok_or("the records' topic is deleted")?, archived.records.offsets.start);
        while next < archived.records.offsets.end {
            let overhead = HEADER_BYTES + source.len() + archived.group.len();
            let letters = self.letters(archived, next, overhead, max_bytes.min(BATCH_BYTES));
            let first = next;
            next = letters.last().map_or(archived.records.offsets.end, |(offset, ..)| offset + 1);
            let mut bytes = batch_of(archived, &source, letters);
            // Only a batch with a single dead letter can be too large.
            if bytes.len() > max_bytes {
                let (group, tp) = (&archived.group, archived.tp);
                tracing::warn!(?group, %tp, offset = first, "a dead letter has no copy: {:?} takes only {max_bytes} bytes", archived.to);
                bytes = batch_of(archived, &source, vec![(first, None, None)]);
            }
            let mut attempts = 1;
            while let Err(error) = self.produce(&archived.to, archived.tp.partition, bytes.clone()).await {
                if attempts == ATTEMPTS || !error.is_retriable() || self.metadata.topic_id(&archived.to).is_none() {
                    return Err(error.to_string());
                }
                attempts += 1;
                time::sleep(PAUSE).await;
            }
        }
        Ok(())
    }

    /// Checks that the topic takes dead letters, and creates it if that is allowed. Returns its max.message.bytes.
    async fn prepare_topic(&self, name: &str) -> Result<usize, String> {
        let config = self.metadata.runtime.live();
        let prefix = config.text("errors.deadletterqueue.topic.name.prefix");
        if !name.starts_with(prefix) {
            return Err(format!("its name must begin with {prefix:?} (errors.deadletterqueue.topic.name.prefix)"));
        }
        if self.metadata.topic_id(name).is_none() {
            if config.text("errors.deadletterqueue.auto.create.topics.enable") != "true" {
                return Err("it does not exist, and errors.deadletterqueue.auto.create.topics.enable is false".into());
            }
            let enabled = CreatableTopicConfig::default().with_name(ENABLE.into()).with_value(Some("true".into()));
            let topic = CreatableTopic::default().with_name(StrBytes::from(name.to_owned()).into());
            let topic = topic.with_num_partitions(-1).with_replication_factor(-1).with_configs(vec![enabled]);
            self.metadata.create_topics(&CreateTopicsRequest::default().with_topics(vec![topic])).await;
        }
        let image = self.metadata.image.read();
        let own = &image.topic_named(name).ok_or("it cannot be created")?.configs;
        match own.get(ENABLE) {
            Some(enabled) if enabled.eq_ignore_ascii_case("true") => {
                Ok(config.topic_value(own, "max.message.bytes").parse().unwrap_or(usize::MAX))
            }
            _ => Err(format!("it does not have {ENABLE}=true")),
        }
    }

    /// The dead letters of one batch, from this offset on. A record that cannot be read any more is reported without a
    /// copy.
    fn letters(&self, archived: &Archived, from: i64, overhead: usize, room: usize) -> Vec<DeadLetter> {
        let copies = archived.copies.then(|| self.read(archived, from)).flatten();
        let end = copies.as_ref().map_or(i64::MAX, |(_, end)| *end).min(archived.records.offsets.end);
        let mut copies = copies.into_iter().flat_map(|(records, _)| records).filter(|r| r.offset >= from).peekable();
        let (mut letters, mut bytes) = (Vec::new(), 0);
        for offset in from..end {
            let (key, value) =
                copies.next_if(|record| record.offset == offset).map(|r| (r.key, r.value)).unwrap_or_default();
            bytes += overhead + key.iter().chain(&value).map(Bytes::len).sum::<usize>();
            if bytes > room && !letters.is_empty() {
                break;
            }
            letters.push((offset, key, value));
        }
        letters
    }

    /// The records of the batch that has this offset, and its end.
    fn read(&self, archived: &Archived, offset: i64) -> Option<(Vec<batch::Record>, i64)> {
        let replica = self.metadata.replica_by_id(archived.tp).ok()?;
        let fetch = ConsumerFetch { leader_epoch: -1, offset, last_fetched_epoch: -1, any_replica: false };
        let Shared::Batches(batches, ..) = replica.consume_until(&fetch, false, offset + 1, (0, true)).ok()? else {
            return None;
        };
        let (header, pieces) = batches.into_iter().next()?;
        Some((batch::records(&Batch { header, bytes: pieces.concat().into() }).ok()?, header.next_offset()))
    }

    /// Appends a batch to the partition that the source partition's index selects.
    async fn produce(&self, topic: &str, source: i32, bytes: Bytes) -> Result<(), ResponseError> {
        let (index, leader) = {
            let image = self.metadata.image.read();
            let partitions = &image.topic_named(topic).ok_or(ResponseError::UnknownTopicOrPartition)?.partitions;
            let index = source % (partitions.len() as i32).max(1);
            (index, partitions.get(&index).and_then(|state| state.leader).ok_or(ResponseError::LeaderNotAvailable)?)
        };
        if leader == self.metadata.runtime.node() {
            let replica = self.metadata.replica_by_name(topic, index)?;
            let epoch = replica.leading().ok_or(ResponseError::NotLeaderOrFollower)?;
            let header = batch::parse_header(&bytes).map_err(|_| ResponseError::UnknownServerError)?;
            return replica
                .append_own(self.metadata.runtime.clock.now(), epoch, Batch { header, bytes }, None)
                .map(drop);
        }
        let partition = PartitionProduceData::default().with_index(index).with_records(Some(bytes));
        let data = TopicProduceData::default().with_name(StrBytes::from(topic.to_owned()).into());
        let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(5_000);
        let request = request.with_topic_data(vec![data.with_partition_data(vec![partition])]);
        let response =
            self.links.call(&self.metadata, leader, VERSION, request.into(), |image| !image.unfenced(leader));
        let Some(ResponseKind::Produce(response)) = response.await else { return Err(ResponseError::NetworkException) };
        let mut results = response.responses.iter().flat_map(|topic| &topic.partition_responses);
        results.find_map(|result| ResponseError::try_from_code(result.error_code)).map_or(Ok(()), Err)
    }
}

fn batch_of(archived: &Archived, source: &str, letters: Vec<DeadLetter>) -> Bytes {
    // Readers of the topic tell the two causes apart by these texts, so they are Kafka's.
    let cause = if archived.is_rejected {
        "Offset rejected by client."
    } else {
        "Offset delivery count exceeded the threshold."
    };
    let headers = |(offset, ..): &DeadLetter| {
        vec![
            ("__dlq.errors.topic", source.to_owned()),
            ("__dlq.errors.partition", archived.tp.partition.to_string()),
            ("__dlq.errors.offset", offset.to_string()),
            ("__dlq.errors.group", archived.group.clone()),
            ("__dlq.errors.delivery.count", archived.records.deliveries.to_string()),
            ("__dlq.errors.message", cause.to_owned()),
        ]
    };
    let (headers, now) = (Vec::from_iter(letters.iter().map(headers)), clients_ms());
    batch::build_with_headers(&Vec::from_iter(letters.into_iter().map(|(_, key, value)| (key, value, now))), &headers)
}
