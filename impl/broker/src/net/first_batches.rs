//! Tells a connection's [`RefusedFirstBatches`] which batches arrive, and which of them are refused.

use std::collections::BTreeMap;
use std::hash::BuildHasher as _;
use std::time::Duration;

use bellwether_core::RefusedFirstBatches;
use bellwether_env::random::Keys;
use bellwether_env::time::{self, Instant};
use bellwether_wire::messages::{ApiKey, ProduceRequest, TopicName};
use bellwether_wire::{BatchHeader, ResponseError, ResponseKind, Uuid, batch, decode_response};
use bytes::Bytes;
use parking_lot::Mutex;

/// A batch that arrives this long after the last refusal was not in flight behind the refused one. Its producer has
/// retried over another connection.
const IN_FLIGHT_FOR: Duration = Duration::from_secs(5);

/// The first batches that were refused on a connection.
#[derive(Default)]
pub(crate) struct FirstBatches {
    keys: Keys,
    /// The batches, and the time of the last refusal.
    refused: Mutex<(RefusedFirstBatches, Option<Instant>)>,
}

/// An idempotent producer's batch, and its partition as the request names it.
pub(crate) struct Sequenced {
    topic: TopicName,
    topic_id: Uuid,
    partition: i32,
    header: BatchHeader,
}

impl Sequenced {
    /// `None` unless the records begin with a batch of an idempotent producer.
    pub(crate) fn of(topic: &TopicName, topic_id: Uuid, partition: i32, records: Option<&Bytes>) -> Option<Sequenced> {
        let header = batch::parse_header(records?).ok().filter(BatchHeader::is_idempotent)?;
        Some(Sequenced { topic: topic.clone(), topic_id, partition, header })
    }

    /// The batches of a request that have the sequence number 0.
    pub(super) fn first_of(request: &ProduceRequest) -> Vec<Sequenced> {
        let mut first = Vec::new();
        for topic in &request.topic_data {
            let all = topic.partition_data.iter();
            let all = all.filter_map(|p| Sequenced::of(&topic.name, topic.topic_id, p.index, p.records.as_ref()));
            first.extend(all.filter(|batch| batch.header.base_sequence == 0));
        }
        first
    }
}

impl FirstBatches {
    /// Notes that a batch has arrived. Returns whether its producer will send its first batch again.
    ///
    /// `last_deletion` tells when a topic was last deleted. Refusals before that are forgotten: the retry may have gone
    /// to another leader of the old topic, and a new topic of the same name would wait for it in vain.
    pub(crate) fn arrived(&self, batch: &Sequenced, last_deletion: impl FnOnce() -> Option<Instant>) -> bool {
        let (refused, last) = &mut *self.refused.lock();
        let is_outdated =
            |at: &mut Instant| time::now().duration_since(*at) > IN_FLIGHT_FOR || last_deletion() > Some(*at);
        if last.take_if(is_outdated).is_some() {
            *refused = RefusedFirstBatches::default();
        }
        !refused.is_empty() && refused.arrived(self.key(batch), &batch.header)
    }

    /// Notes that a batch has got this error.
    pub(crate) fn refused(&self, batch: &Sequenced, error: ResponseError) {
        let (refused, last) = &mut *self.refused.lock();
        refused.refused(self.key(batch), &batch.header, error);
        *last = Some(time::now());
    }

    /// Notes the errors that a Produce response has for these batches. The frame has its length prefix.
    pub(super) fn refused_in(&self, batches: &[Sequenced], version: i16, frame: &[Bytes]) {
        let frame = Bytes::from(frame.concat());
        let decoded = frame.get(4..).map(|rest| decode_response(ApiKey::Produce, version, frame.slice_ref(rest)));
        let Some(Ok((_, _, ResponseKind::Produce(response)))) = decoded else { return };
        let mut errors = BTreeMap::new();
        for topic in &response.responses {
            for partition in &topic.partition_responses {
                let error = ResponseError::try_from_code(partition.error_code);
                errors.extend(error.map(|error| ((&topic.name, topic.topic_id, partition.index), error)));
            }
        }
        for batch in batches {
            if let Some(error) = errors.get(&(&batch.topic, batch.topic_id, batch.partition)) {
                self.refused(batch, *error);
            }
        }
    }

    /// A hash is short, however long the topic's name is.
    fn key(&self, Sequenced { topic, topic_id, partition, header }: &Sequenced) -> u64 {
        self.keys.hash_one((topic, topic_id, partition, header.producer_id, header.producer_epoch))
    }
}
