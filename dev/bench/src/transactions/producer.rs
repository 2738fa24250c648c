//! A transactional producer with the requests and versions of Kafka 4.1's Java client (KIP-890): leaders add their
//! partitions to the transaction, and each commit returns a new epoch. It can also use the protocol before KIP-890.

use std::time::Instant;

use anyhow::bail;
use bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{AddPartitionsToTxnRequest, EndTxnRequest, InitProducerIdRequest, ProduceRequest};
use bellwether_wire::{ResponseKind, StrBytes, Uuid, batch};
use bytes::Bytes;

use super::{Protocol, RECORDS, SIZE};
use crate::connection::Connection;
use crate::coordinator::{self, KeyType, back_off};
use crate::{frames, topic};

const INIT_PRODUCER_ID: i16 = 5;
const PRODUCE: i16 = 13;
const END_TXN: i16 = 5;
/// The last versions before KIP-890.
const OLDER_ADD_PARTITIONS: i16 = 3;
const OLDER_PRODUCE: i16 = 10;
const OLDER_END_TXN: i16 = 3;

pub(super) struct Producer {
    coordinator: Connection,
    /// Each leader with its partitions.
    leaders: Vec<(Connection, Vec<i32>)>,
    topic: Uuid,
    id: i64,
    epoch: i16,
    protocol: Protocol,
    /// The next sequence number of each partition.
    sequences: [i32; topic::PARTITIONS as usize],
    records: Vec<(Option<Bytes>, Option<Bytes>, i64)>,
}

impl Producer {
    /// Finds the coordinator and the leaders, and gets a producer id.
    pub(super) fn start(bootstrap: &str, protocol: Protocol) -> anyhow::Result<Producer> {
        let request = InitProducerIdRequest::default()
            .with_transactional_id(Some(transactional_id().into()))
            .with_transaction_timeout_ms(60_000);
        let began = Instant::now();
        let (coordinator, id, epoch) = loop {
            let mut coordinator = coordinator::find(bootstrap, KeyType::Transaction, transactional_id())?;
            let ResponseKind::InitProducerId(response) = coordinator.call(INIT_PRODUCER_ID, request.clone())? else {
                bail!("not a response to InitProducerId")
            };
            match response.error_code {
                0 => break (coordinator, response.producer_id.0, response.producer_epoch),
                error => back_off("InitProducerId", &[error], began)?,
            }
        };
        let mut leaders = Vec::new();
        for (address, partitions) in topic::leaders(bootstrap, 1)? {
            leaders.push((Connection::open(&address)?, partitions));
        }
        let now = frames::now()?;
        let records = (0..RECORDS).map(|i| (None, Some(frames::noise(SIZE, i as u64)), now)).collect();
        Ok(Producer {
            coordinator,
            leaders,
            topic: topic::id(bootstrap)?,
            id,
            epoch,
            protocol,
            sequences: Default::default(),
            records,
        })
    }

    /// Sends the batches of a transaction, given as (partition, number of records), to all their leaders at once. Returns
    /// when all are acknowledged.
    pub(super) fn send(&mut self, batches: &[(i32, usize)]) -> anyhow::Result<()> {
        let mut topic = TopicProduceData::default();
        let version = match self.protocol {
            Protocol::Kip890 => {
                topic.topic_id = self.topic;
                PRODUCE
            }
            Protocol::Older => {
                self.add_partitions(batches)?;
                topic.name = topic::name();
                OLDER_PRODUCE
            }
        };
        let build = |(partition, count): &(i32, usize)| {
            let sequence = &mut self.sequences[*partition as usize];
            let batch = batch::build_transactional(&self.records[..*count], self.id, self.epoch, *sequence);
            *sequence += *count as i32;
            PartitionProduceData::default().with_index(*partition).with_records(Some(batch))
        };
        let mut left: Vec<_> = batches.iter().map(build).collect();
        let began = Instant::now();
        loop {
            let mut in_flight = Vec::new();
            for (connection, partitions) in &mut self.leaders {
                let own: Vec<_> = left.iter().filter(|batch| partitions.contains(&batch.index)).cloned().collect();
                if !own.is_empty() {
                    in_flight.push((connection.request(version, produce(topic.clone(), own))?, connection));
                }
            }
            let mut errors = Vec::new();
            for (pending, connection) in in_flight {
                let ResponseKind::Produce(response) = connection.response(pending)? else {
                    bail!("not a response to Produce")
                };
                for partition in response.responses.iter().flat_map(|topic| &topic.partition_responses) {
                    match partition.error_code {
                        0 => left.retain(|batch| batch.index != partition.index),
                        error => errors.push(error),
                    }
                }
            }
            if left.is_empty() {
                return Ok(());
            }
            back_off("Produce", &errors, began)?;
        }
    }

    fn add_partitions(&mut self, batches: &[(i32, usize)]) -> anyhow::Result<()> {
        let partitions = batches.iter().map(|(partition, _)| *partition).collect();
        let topic = AddPartitionsToTxnTopic::default().with_name(topic::name()).with_partitions(partitions);
        let request = AddPartitionsToTxnRequest::default()
            .with_v3_and_below_transactional_id(transactional_id().into())
            .with_v3_and_below_producer_id(self.id.into())
            .with_v3_and_below_producer_epoch(self.epoch)
            .with_v3_and_below_topics(vec![topic]);
        let began = Instant::now();
        loop {
            let response = self.coordinator.call(OLDER_ADD_PARTITIONS, request.clone())?;
            let ResponseKind::AddPartitionsToTxn(response) = response else {
                bail!("not a response to AddPartitionsToTxn")
            };
            let results = response.results_by_topic_v3_and_below.iter().flat_map(|topic| &topic.results_by_partition);
            match results.map(|result| result.partition_error_code).find(|code| *code != 0) {
                None => return Ok(()),
                Some(error) => back_off("AddPartitionsToTxn", &[error], began)?,
            }
        }
    }

    /// Commits the transaction. When the epochs run out, the response also has a new producer id.
    pub(super) fn commit(&mut self) -> anyhow::Result<()> {
        let request = EndTxnRequest::default()
            .with_transactional_id(transactional_id().into())
            .with_producer_id(self.id.into())
            .with_producer_epoch(self.epoch)
            .with_committed(true);
        let version = if self.protocol == Protocol::Kip890 { END_TXN } else { OLDER_END_TXN };
        let began = Instant::now();
        loop {
            let ResponseKind::EndTxn(response) = self.coordinator.call(version, request.clone())? else {
                bail!("not a response to EndTxn")
            };
            if response.error_code == 0 {
                if self.protocol == Protocol::Kip890 {
                    (self.id, self.epoch) = (response.producer_id.0, response.producer_epoch);
                    // Sequence numbers start at 0 in each epoch.
                    self.sequences.fill(0);
                }
                return Ok(());
            }
            back_off("EndTxn", &[response.error_code], began)?;
        }
    }
}

fn transactional_id() -> StrBytes {
    StrBytes::from_static_str("bench")
}

fn produce(topic: TopicProduceData, batches: Vec<PartitionProduceData>) -> ProduceRequest {
    ProduceRequest::default()
        .with_transactional_id(Some(transactional_id().into()))
        .with_acks(-1)
        .with_timeout_ms(30_000)
        .with_topic_data(vec![topic.with_partition_data(batches)])
}
