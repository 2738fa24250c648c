//! Writes the records that a share group has given up on to its dead-letter topic (KIP-1191).
//!
//! The records are archived only afterwards, so a failure that can pass is retried for as long as this broker leads
//! their partition.
//! deviation[broker.share-dead-letters]

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::share::DeadRecords;
use bellwether_core::{BatchSender, ConsumerFetch};
use bellwether_env::time;
use bellwether_trace::TopicPartition;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{CreateTopicsRequest, ProduceRequest};
use bellwether_wire::{Batch, ResponseError, ResponseKind, StrBytes, batch};
use bytes::Bytes;

use super::Shares;
use crate::clock::clients_ms;
use crate::config::share::GroupSettings;
use crate::replica::{ProduceCall, Replica, Shared, WaitingProduce};

/// The topic's configuration that allows dead letters.
const ENABLE: &str = "errors.deadletterqueue.group.enable";
/// The version of Produce.
const VERSION: i16 = 11;
/// The time for the in-sync replicas to get a batch.
const TIMEOUT_MS: u16 = 5_000;
/// The pause after each failure.
const PAUSE: Duration = Duration::from_millis(250);
/// A batch ends before it exceeds this many bytes, or the topic's max.message.bytes.
const BATCH_BYTES: usize = 512 << 10;
/// An upper bound on the size of a dead letter and a batch header, without the copied record and the names of the topic
/// and the group.
const HEADER_BYTES: usize = 384;

/// One attempt to write dead letters.
struct Report<'a> {
    group: &'a str,
    tp: TopicPartition,
    dead: &'a DeadRecords,
    /// The dead-letter topic.
    to: &'a str,
    /// Whether the dead letters include the records' keys and values.
    copies: bool,
}

enum Failure {
    Passing(ResponseError),
    /// The topics or their settings do not allow dead letters. As on Kafka, the records are archived without them.
    Lasting(String),
}

impl From<ResponseError> for Failure {
    fn from(error: ResponseError) -> Failure {
        // POLICY_VIOLATION means that the memory is full.
        match error.is_retriable() || error == ResponseError::PolicyViolation {
            true => Failure::Passing(error),
            false => Failure::Lasting(error.to_string()),
        }
    }
}

/// A record's offset, and the key and value for its dead letter.
type DeadLetter = (i64, Option<Bytes>, Option<Bytes>);

impl Shares {
    /// Writes the dead letters of these records. Fails only if this broker stops leading their partition.
    pub(super) async fn report(
        &self,
        group: &str,
        tp: TopicPartition,
        all: &[DeadRecords],
    ) -> Result<(), ResponseError> {
        let leader_epoch = || self.metadata.replica_by_id(tp).ok().and_then(|replica| replica.leading());
        let (began_in, mut has_warned) = (leader_epoch(), false);
        for dead in all {
            let mut next = dead.offsets.start;
            while next < dead.offsets.end {
                if began_in.is_none() || leader_epoch() != began_in {
                    return Err(ResponseError::FencedLeaderEpoch);
                }
                // An operator can end the wait by giving the group another dead-letter topic, or none.
                let settings = GroupSettings::of(&self.metadata.runtime.config, &self.metadata.image.read(), group);
                let Some(to) = &settings.dead_letters else { return Ok(()) };
                match self.send_batch(&Report { group, tp, dead, to, copies: settings.copies }, next).await {
                    Ok(end) => next = end,
                    Err(Failure::Passing(error)) => {
                        if !std::mem::replace(&mut has_warned, true) {
                            tracing::warn!(?group, %tp, offset = next, "waiting for the dead-letter topic {to:?}: {error}");
                        }
                        time::sleep(PAUSE).await;
                    }
                    Err(Failure::Lasting(why)) => {
                        tracing::warn!(?group, %tp, offsets = ?dead.offsets, "cannot report in the dead-letter topic {to:?}: {why}");
                        break;
                    }
                }
            }
        }
        Ok(())
    }

    /// Writes one batch of dead letters from this offset on. Returns the offset after its last record.
    async fn send_batch(&self, report: &Report<'_>, from: i64) -> Result<i64, Failure> {
        let _turn = self.reporting.acquire().await;
        let max_bytes = self.prepare_topic(report.to).await?;
        let source = self.metadata.image.read().topic(report.tp.topic).map(|topic| topic.name.clone());
        let source = source.ok_or(ResponseError::UnknownTopicId)?;
        let overhead = HEADER_BYTES + source.len() + report.group.len();
        let letters = self.letters(report, from, overhead, max_bytes.min(BATCH_BYTES));
        let end = letters.last().map_or(report.dead.offsets.end, |(offset, ..)| offset + 1);
        let mut bytes = batch_of(report, &source, letters);
        // Only a batch with a single dead letter can be too large.
        if bytes.len() > max_bytes {
            let Report { group, tp, to, .. } = report;
            tracing::warn!(?group, %tp, offset = from, "a dead letter has no copy: {to:?} takes only {max_bytes} bytes");
            bytes = batch_of(report, &source, vec![(from, None, None)]);
        }
        self.produce(report.to, report.tp.partition, bytes).await?;
        Ok(end)
    }

    /// Checks that the topic takes dead letters, and creates it if that is allowed. Returns its max.message.bytes.
    async fn prepare_topic(&self, name: &str) -> Result<usize, Failure> {
        let config = self.metadata.runtime.live();
        let prefix = config.text("errors.deadletterqueue.topic.name.prefix");
        if !name.starts_with(prefix) {
            let why = format!("its name must begin with {prefix:?} (errors.deadletterqueue.topic.name.prefix)");
            return Err(Failure::Lasting(why));
        }
        if self.metadata.topic_id(name).is_none() {
            if config.text("errors.deadletterqueue.auto.create.topics.enable") != "true" {
                let why = "it does not exist, and errors.deadletterqueue.auto.create.topics.enable is false";
                return Err(Failure::Lasting(why.into()));
            }
            let enabled = CreatableTopicConfig::default().with_name(ENABLE.into()).with_value(Some("true".into()));
            let topic = CreatableTopic::default().with_name(StrBytes::from(name.to_owned()).into());
            let topic = topic.with_num_partitions(-1).with_replication_factor(-1).with_configs(vec![enabled]);
            let created = self.metadata.create_topics(&CreateTopicsRequest::default().with_topics(vec![topic])).await;
            match created.topics.iter().find_map(|result| ResponseError::try_from_code(result.error_code)) {
                None | Some(ResponseError::TopicAlreadyExists) => {}
                Some(error) => return Err(error.into()),
            }
        }
        let image = self.metadata.image.read();
        let own = &image.topic_named(name).ok_or(ResponseError::UnknownTopicOrPartition)?.configs;
        match own.get(ENABLE) {
            Some(enabled) if enabled.eq_ignore_ascii_case("true") => {
                Ok(config.topic_value(own, "max.message.bytes").parse().unwrap_or(usize::MAX))
            }
            _ => Err(Failure::Lasting(format!("it does not have {ENABLE}=true"))),
        }
    }

    /// The dead letters of one batch, from this offset on. A record that cannot be read any more is reported without a
    /// copy.
    fn letters(&self, report: &Report<'_>, from: i64, overhead: usize, room: usize) -> Vec<DeadLetter> {
        let copies = report.copies.then(|| self.read(report, from)).flatten();
        let end = copies.as_ref().map_or(i64::MAX, |(_, end)| *end).min(report.dead.offsets.end);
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
    fn read(&self, report: &Report<'_>, offset: i64) -> Option<(Vec<batch::Record>, i64)> {
        let replica = self.metadata.replica_by_id(report.tp).ok()?;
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
            return self.produce_here(&replica, bytes).await;
        }
        let partition = PartitionProduceData::default().with_index(index).with_records(Some(bytes));
        let data = TopicProduceData::default().with_name(StrBytes::from(topic.to_owned()).into());
        let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(TIMEOUT_MS.into());
        let request = request.with_topic_data(vec![data.with_partition_data(vec![partition])]);
        let response =
            self.links.call(&self.metadata, leader, VERSION, request.into(), |image| !image.unfenced(leader));
        let Some(ResponseKind::Produce(response)) = response.await else { return Err(ResponseError::NetworkException) };
        let mut results = response.responses.iter().flat_map(|topic| &topic.partition_responses);
        results.find_map(|result| ResponseError::try_from_code(result.error_code)).map_or(Ok(()), Err)
    }

    /// Appends a batch to a partition that this broker leads, and waits for the in-sync replicas.
    async fn produce_here(&self, replica: &Arc<Replica>, bytes: Bytes) -> Result<(), ResponseError> {
        let header = batch::parse_header(&bytes).map_err(|_| ResponseError::UnknownServerError)?;
        let (now, waiting) = (self.metadata.runtime.clock.now(), WaitingProduce(Arc::new(ProduceCall::default())));
        let call = &waiting.0;
        if let Some(outcome) = replica.produce(now, -1, Batch { header, bytes }, BatchSender::default(), call, 0) {
            return outcome.map(drop);
        }
        let _ = time::timeout(Duration::from_millis(TIMEOUT_MS.into()), call.complete()).await;
        call.take(0).ok_or(ResponseError::RequestTimedOut)?.map(drop).map_err(|refused| refused.why.error)
    }
}

fn batch_of(report: &Report<'_>, source: &str, letters: Vec<DeadLetter>) -> Bytes {
    // Readers of the topic tell the two causes apart by these texts, so they are Kafka's.
    let cause = if report.dead.is_rejected {
        "Offset rejected by client."
    } else {
        "Offset delivery count exceeded the threshold."
    };
    let headers = |(offset, ..): &DeadLetter| {
        vec![
            ("__dlq.errors.topic", source.to_owned()),
            ("__dlq.errors.partition", report.tp.partition.to_string()),
            ("__dlq.errors.offset", offset.to_string()),
            ("__dlq.errors.group", report.group.to_owned()),
            ("__dlq.errors.delivery.count", report.dead.deliveries.to_string()),
            ("__dlq.errors.message", cause.to_owned()),
        ]
    };
    let (headers, now) = (Vec::from_iter(letters.iter().map(headers)), clients_ms());
    batch::build_with_headers(&Vec::from_iter(letters.into_iter().map(|(_, key, value)| (key, value, now))), &headers)
}
