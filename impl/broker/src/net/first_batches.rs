//! Tells a connection's [`RefusedFirstBatches`] which batches arrive, and which of them are refused.

use std::collections::BTreeMap;
use std::hash::BuildHasher as _;

use bellwether_core::{RefusedFirstBatches, is_first_batch};
use bellwether_env::random::Keys;
use bellwether_env::time::Instant;
use bellwether_wire::messages::{ApiKey, ProduceRequest, TopicName};
use bellwether_wire::{BatchHeader, ResponseError, ResponseKind, Uuid, batch, decode_response};
use bytes::Bytes;
use parking_lot::Mutex;

use crate::clock::Clock;

/// The first batches that were refused on a connection.
pub(crate) struct FirstBatches {
    keys: Keys,
    /// Counts from the start of the connection.
    clock: Clock,
    refused: Mutex<RefusedFirstBatches>,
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
            first.extend(all.filter(|batch| is_first_batch(&batch.header)));
        }
        first
    }
}

impl FirstBatches {
    pub(super) fn new() -> FirstBatches {
        FirstBatches { keys: Keys::default(), clock: Clock::start(), refused: Mutex::default() }
    }

    /// Notes that a batch has arrived. Returns whether its producer will send its first batch again. `last_deletion`
    /// tells when a topic was last deleted.
    pub(crate) fn arrived(&self, batch: &Sequenced, last_deletion: impl FnOnce() -> Option<Instant>) -> bool {
        let mut refused = self.refused.lock();
        // Nearly all batches end here, without the cost of a hash and of the clock.
        if refused.is_empty() {
            return false;
        }
        let last_deletion = last_deletion().map(|instant| self.clock.at(instant));
        refused.arrived(self.clock.now(), last_deletion, self.key(batch), &batch.header)
    }

    /// Notes that a batch has got this error.
    pub(crate) fn refused(&self, batch: &Sequenced, error: ResponseError) {
        self.refused.lock().refused(self.clock.now(), self.key(batch), &batch.header, error);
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
