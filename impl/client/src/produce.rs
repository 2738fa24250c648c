//! Produce requests with a single batch, and the evaluation of their responses.

use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{ApiKey, ProduceRequest};
use bellwether_wire::{ResponseError, ResponseKind, Uuid};
use bytes::Bytes;

use super::connection::Connection;
use super::{ANY_VERSION, Client, ClientError, topic_name};

/// When a produce is acknowledged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Acks {
    /// Never: records may be lost silently.
    Zero,
    /// When the leader has appended the batch.
    One,
    /// When all in-sync replicas have the batch.
    All,
}

impl Acks {
    /// The value in the request.
    pub fn code(self) -> i16 {
        match self {
            Acks::Zero => 0,
            Acks::One => 1,
            Acks::All => -1,
        }
    }
}

/// What a response to a produce request says besides its result.
#[derive(Debug, Default)]
pub(super) struct Remarks {
    /// Why the broker has refused the batch.
    pub(super) message: Option<String>,
    /// How long a quota holds the producer back.
    pub(super) throttle: Duration,
}

impl Remarks {
    pub(super) fn of(response: &ResponseKind) -> Remarks {
        let ResponseKind::Produce(response) = response else { return Remarks::default() };
        let result = response.responses.iter().flat_map(|topic| &topic.partition_responses).next();
        let message = result.and_then(|result| {
            result.record_errors.first().map_or(&result.error_message, |it| &it.batch_index_error_message).as_deref()
        });
        Remarks {
            message: message.filter(|message| !message.is_empty()).map(str::to_owned),
            throttle: Duration::from_millis(response.throttle_time_ms.max(0) as u64),
        }
    }
}

/// A produce request with one encoded batch.
pub(super) fn request(
    (topic, topic_id): (&str, Uuid),
    partition: i32,
    acks: Acks,
    timeout: Duration,
    batch: Bytes,
) -> ProduceRequest {
    let data = PartitionProduceData::default().with_index(partition).with_records(Some(batch));
    let data = TopicProduceData::default().with_name(topic_name(topic)).with_partition_data(vec![data]);
    let data = data.with_topic_id(topic_id);
    ProduceRequest::default()
        .with_transactional_id(None)
        .with_acks(acks.code())
        .with_timeout_ms(i32::try_from(timeout.as_millis()).unwrap_or(i32::MAX))
        .with_topic_data(vec![data])
}

/// The offset of the batch's first record, if the broker returned one.
pub(super) fn outcome(response: ResponseKind, topic: &str, partition: i32) -> Result<Option<i64>, ClientError> {
    let what = || format!("Produce {topic}-{partition}");
    let ResponseKind::Produce(response) = response else { return Err(ClientError::Incomplete(what())) };
    let mut partitions = response.responses.iter().flat_map(|topic| &topic.partition_responses);
    let found = partitions.find(|found| found.index == partition).ok_or_else(|| ClientError::Incomplete(what()))?;
    match ResponseError::try_from_code(found.error_code) {
        // Kafka's producer reports a duplicate as a success, with the offset of this response (`Sender.completeBatch`).
        None | Some(ResponseError::DuplicateSequenceNumber) => {
            Ok(Some(found.base_offset).filter(|offset| *offset >= 0))
        }
        Some(error) => Err(ClientError::Broker { what: what(), error }),
    }
}

/// MurmurHash2, with the seed of Kafka's default partitioner.
pub fn murmur2(key: &[u8]) -> i32 {
    const M: u32 = 0x5bd1_e995;
    let (words, tail) = key.as_chunks::<4>();
    let mut hash = words.iter().fold(0x9747_b28c ^ key.len() as u32, |hash: u32, word| {
        let mixed = u32::from_le_bytes(*word).wrapping_mul(M);
        hash.wrapping_mul(M) ^ (mixed ^ mixed >> 24).wrapping_mul(M)
    });
    if !tail.is_empty() {
        hash = (hash ^ tail.iter().rev().fold(0, |word, byte| word << 8 | u32::from(*byte))).wrapping_mul(M);
    }
    hash = (hash ^ hash >> 13).wrapping_mul(M);
    (hash ^ hash >> 15) as i32
}

impl Client {
    /// Sends one batch unchanged (see `bellwether_wire::batch::build`) and waits for the response, without retries.
    /// Tests use it for batches that no producer of ours would send.
    pub async fn produce_batch(
        &self,
        topic: &str,
        partition: i32,
        acks: Acks,
        batch: Bytes,
    ) -> Result<Option<i64>, ClientError> {
        let leader = self.leader(topic, partition).await?;
        self.produce_on(&leader.connection, (topic, leader.topic_id), partition, acks, batch).await
    }

    /// Like [`Client::produce_batch`], but sends to a given broker, leader or not.
    pub async fn produce_batch_at(
        &self,
        broker: NodeId,
        topic: &str,
        partition: i32,
        acks: Acks,
        batch: Bytes,
    ) -> Result<Option<i64>, ClientError> {
        let metadata = self.metadata();
        let unknown = || ClientError::Incomplete(format!("Metadata: no broker {broker}"));
        let connection = self.connection(metadata.brokers.get(&broker).ok_or_else(unknown)?).await?;
        let topic_id = metadata.topics.get(topic).map(|topic| topic.id).unwrap_or_default();
        self.produce_on(&connection, (topic, topic_id), partition, acks, batch).await
    }

    async fn produce_on(
        &self,
        connection: &Connection,
        topic: (&str, Uuid),
        partition: i32,
        acks: Acks,
        batch: Bytes,
    ) -> Result<Option<i64>, ClientError> {
        let timeout = self.config().request_timeout;
        let request = request(topic, partition, acks, timeout, batch);
        if acks == Acks::Zero {
            let version = connection.negotiate(ApiKey::Produce, ANY_VERSION)?;
            return connection.send_without_response(version, request.into()).map(|()| None);
        }
        outcome(connection.call(request.into(), timeout).await?, topic.0, partition)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_have_the_hashes_that_kafka_gives_them() {
        assert_eq!([&b"21"[..], b"foobar", b"abc"].map(super::murmur2), [-973_932_308, -790_332_482, 479_470_107]);
    }
}
