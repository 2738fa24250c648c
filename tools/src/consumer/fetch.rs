//! Fetches from one broker, and decodes what it returns.

use std::time::Duration;

use bellwether_client::{Aborted, Client};
use bellwether_wire::BatchError;
use bellwether_wire::batch::{self, Record};
use bellwether_wire::compression::MAX_DECOMPRESSED;
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::fetch_response::PartitionData;

use crate::admin::{Call as _, Committed, TopicPartition, by_topic};
use crate::failure::{Exception, KAFKA, Outcome, check};
use crate::properties::Properties;

pub struct Consumed {
    pub record: Record,
    pub has_append_time: bool,
}

/// The records of one partition in a response.
pub struct Fetched {
    pub partition: TopicPartition,
    pub records: Vec<Consumed>,
    /// The position after them, and after any markers and aborted records that follow.
    pub next: Committed,
}

impl Fetched {
    /// Drops all records but the first few, so that the others are read again.
    pub fn keep(&mut self, count: usize) {
        if let Some(first) = self.records.drain(count..).next() {
            self.next = Committed::at(first.record.offset);
        }
    }

    /// Decodes the records from a position on.
    pub fn decode(
        partition: TopicPartition,
        from: Committed,
        data: PartitionData,
        read_committed: bool,
    ) -> Result<Fetched, Exception> {
        let corrupt = |why: BatchError| {
            Exception::new(KAFKA, format!("Record batch for partition {partition} is invalid, cause: {why}"))
        };
        let mut aborted = Aborted::new(&data.aborted_transactions.filter(|_| read_committed).unwrap_or_default());
        let (mut records, mut next) = (Vec::new(), from);
        for batch in batch::split_fetched(&data.records.unwrap_or_default()).map_err(corrupt)? {
            let header = batch.header;
            if !aborted.contains(&batch) && !header.is_control() {
                let all = batch::decompressed(batch, MAX_DECOMPRESSED)
                    .and_then(|batch| batch::records(&batch))
                    .map_err(corrupt)?;
                let has_append_time = header.is_log_append_time();
                records.extend(
                    all.into_iter()
                        .filter(|it| it.offset >= next.offset)
                        .map(|record| Consumed { record, has_append_time }),
                );
            }
            if header.next_offset() > next.offset {
                next = Committed { offset: header.next_offset(), epoch: header.leader_epoch };
            }
        }
        Ok(Fetched { partition, records, next })
    }
}

/// What a broker has returned for a partition, and the offset that was asked for.
pub type Part = (TopicPartition, i64, PartitionData);

#[derive(Clone)]
pub struct Fetcher {
    /// It has its own connections, because a fetch that waits delays all later requests.
    client: Client,
    request: FetchRequest,
    partition_bytes: i32,
}

impl Fetcher {
    pub fn new(client: &Client, properties: &Properties, read_committed: bool) -> Outcome<Fetcher> {
        let request = FetchRequest::default()
            .with_replica_id((-1).into())
            .with_session_epoch(-1)
            .with_isolation_level(read_committed.into())
            .with_max_wait_ms(properties.number("fetch.max.wait.ms", 500)?)
            .with_min_bytes(properties.number("fetch.min.bytes", 1)?)
            .with_max_bytes(properties.number("fetch.max.bytes", 50 << 20)?);
        Ok(Fetcher {
            client: client.sibling(),
            request,
            partition_bytes: properties.number("max.partition.fetch.bytes", 1 << 20)?,
        })
    }

    pub async fn fetch(self, address: String, offsets: Vec<(TopicPartition, i64)>) -> Result<Vec<Part>, Exception> {
        let rows = offsets.iter().map(|(partition, offset)| {
            let row = FetchPartition::default().with_partition(partition.index).with_fetch_offset(*offset);
            (partition, row.with_partition_max_bytes(self.partition_bytes))
        });
        let topics = by_topic(rows).map(|(name, rows)| FetchTopic::default().with_topic(name).with_partitions(rows));
        let wait = Duration::from_millis(self.request.max_wait_ms as u64);
        let response = self.request.with_topics(topics.collect()).send(&self.client, &address, wait).await?;
        check(response.error_code, &None)?;
        let mut parts = Vec::new();
        for topic in response.responses {
            for data in topic.partitions {
                let asked =
                    offsets.iter().find(|(it, _)| it.index == data.partition_index && it.topic == topic.topic.as_str());
                parts.extend(asked.map(|(partition, offset)| (partition.clone(), *offset, data)));
            }
        }
        Ok(parts)
    }
}
