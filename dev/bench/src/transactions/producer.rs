//! A transactional producer with the requests and versions of Kafka 4.1's Java client (KIP-890): leaders add their
//! partitions to the transaction, and each commit returns a new epoch.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{EndTxnRequest, FindCoordinatorRequest, InitProducerIdRequest, ProduceRequest};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, Uuid, batch};
use bytes::Bytes;

use super::{RECORDS, SIZE, TIMEOUT};
use crate::connection::Connection;
use crate::{frames, topic};

const FIND_COORDINATOR: i16 = 6;
const INIT_PRODUCER_ID: i16 = 5;
const PRODUCE: i16 = 13;
const END_TXN: i16 = 5;
/// FindCoordinator's key type for a transactional id.
const TRANSACTION: i8 = 1;
/// The pause before a retry. The Java client's 100 ms would measure the client instead of the broker.
const BACKOFF: Duration = Duration::from_millis(1);

pub(super) struct Producer {
    coordinator: Connection,
    /// Each leader with its partitions.
    leaders: Vec<(Connection, Vec<i32>)>,
    topic: Uuid,
    id: i64,
    epoch: i16,
    records: Vec<(Option<Bytes>, Option<Bytes>, i64)>,
}

impl Producer {
    /// Finds the coordinator and the leaders, and gets a producer id.
    pub(super) fn start(bootstrap: &str) -> anyhow::Result<Producer> {
        let request = InitProducerIdRequest::default()
            .with_transactional_id(Some(transactional_id().into()))
            .with_transaction_timeout_ms(60_000);
        let began = Instant::now();
        let (coordinator, id, epoch) = loop {
            let mut coordinator = find_coordinator(bootstrap)?;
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
        Ok(Producer { coordinator, leaders, topic: topic::id(bootstrap)?, id, epoch, records })
    }

    /// Sends the batches of a transaction, given as (partition, number of records), to all their leaders at once. Returns
    /// when all are acknowledged.
    pub(super) fn send(&mut self, batches: &[(i32, usize)]) -> anyhow::Result<()> {
        let build = |(partition, count): &(i32, usize)| {
            // Sequence numbers start at 0 in each epoch.
            let batch = batch::build_transactional(&self.records[..*count], self.id, self.epoch, 0);
            PartitionProduceData::default().with_index(*partition).with_records(Some(batch))
        };
        let mut left: Vec<_> = batches.iter().map(build).collect();
        let began = Instant::now();
        loop {
            let mut in_flight = Vec::new();
            for (connection, partitions) in &mut self.leaders {
                let own: Vec<_> = left.iter().filter(|batch| partitions.contains(&batch.index)).cloned().collect();
                if !own.is_empty() {
                    in_flight.push((connection.request(PRODUCE, produce(self.topic, own))?, connection));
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

    /// Commits the transaction. When the epochs run out, the response also has a new producer id.
    pub(super) fn commit(&mut self) -> anyhow::Result<()> {
        let request = EndTxnRequest::default()
            .with_transactional_id(transactional_id().into())
            .with_producer_id(self.id.into())
            .with_producer_epoch(self.epoch)
            .with_committed(true);
        let began = Instant::now();
        loop {
            let ResponseKind::EndTxn(response) = self.coordinator.call(END_TXN, request.clone())? else {
                bail!("not a response to EndTxn")
            };
            if response.error_code == 0 {
                (self.id, self.epoch) = (response.producer_id.0, response.producer_epoch);
                return Ok(());
            }
            back_off("EndTxn", &[response.error_code], began)?;
        }
    }
}

fn transactional_id() -> StrBytes {
    StrBytes::from_static_str("bench")
}

fn produce(topic: Uuid, batches: Vec<PartitionProduceData>) -> ProduceRequest {
    ProduceRequest::default()
        .with_transactional_id(Some(transactional_id().into()))
        .with_acks(-1)
        .with_timeout_ms(30_000)
        .with_topic_data(vec![TopicProduceData::default().with_topic_id(topic).with_partition_data(batches)])
}

fn find_coordinator(bootstrap: &str) -> anyhow::Result<Connection> {
    let request =
        FindCoordinatorRequest::default().with_key_type(TRANSACTION).with_coordinator_keys(vec![transactional_id()]);
    let (mut connection, began) = (Connection::open(bootstrap)?, Instant::now());
    loop {
        let ResponseKind::FindCoordinator(response) = connection.call(FIND_COORDINATOR, request.clone())? else {
            bail!("not a response to FindCoordinator")
        };
        let found = response.coordinators.first().context("no coordinator in the response")?;
        match found.error_code {
            0 => return Connection::open(&format!("{}:{}", found.host.as_str(), found.port)),
            error => back_off("FindCoordinator", &[error], began)?,
        }
    }
}

/// Pauses before a retry. Fails if an error is final, or the first attempt was too long ago.
fn back_off(api: &str, codes: &[i16], began: Instant) -> anyhow::Result<()> {
    let errors: Vec<_> = codes.iter().filter_map(|code| ResponseError::try_from_code(*code)).collect();
    let passes = |error: &ResponseError| error.is_retriable() || *error == ResponseError::ConcurrentTransactions;
    ensure!(errors.iter().all(passes), "{api}: {errors:?}");
    ensure!(began.elapsed() < TIMEOUT, "{api}: still {errors:?} after {TIMEOUT:?}");
    std::thread::sleep(BACKOFF);
    Ok(())
}
