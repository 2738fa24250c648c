//! The read requests of the differential test. Each response must agree with the reference log.

use std::collections::BTreeSet;
use std::time::Duration;

use bellwether_client::{Acks, Consumer, EARLIEST, LATEST, ResponseError};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::describe_producers_request::TopicRequest;
use bellwether_wire::messages::describe_producers_response::ProducerState;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use bellwether_wire::messages::{
    DescribeProducersRequest, FetchRequest, GroupId, ListOffsetsRequest, OffsetFetchRequest,
    OffsetForLeaderEpochRequest, TopicName,
};
use bellwether_wire::{ResponseKind, batch};

use super::reference::{ReferenceLog, Role};
use super::{DifferentialTest, GROUP, TOPIC};
use crate::expect::{Checked, Failure, expect, promptly};

/// The timestamp that asks for the record with the latest time (KIP-734).
const LATEST_TIME: i64 = -3;

pub(super) fn topic() -> TopicName {
    TopicName(TOPIC.into())
}

/// The part of a response that is about the test's partition.
macro_rules! part {
    ($response:expr, $kind:ident, $topics:ident) => {
        match $response {
            ResponseKind::$kind(response) => response.$topics.into_iter().flat_map(|topic| topic.partitions).next(),
            _ => None,
        }
        .ok_or_else(|| Failure(concat!(stringify!($kind), " says nothing about the partition").into()))?
    };
}

impl DifferentialTest<'_> {
    pub(super) fn leader(&self) -> NodeId {
        self.client.metadata().topics.get(TOPIC).and_then(|topic| topic.partitions.get(&0)?.leader).unwrap_or(1)
    }

    /// A random offset from the start to the end.
    fn any_offset(&mut self) -> i64 {
        self.reference.start + self.rng.below(self.reference.end().abs_diff(self.reference.start) + 1) as i64
    }

    /// Sends each kind of read request, with random arguments, and checks the responses.
    pub(super) async fn check_all(&mut self) -> Checked {
        self.check_ends().await?;
        for _ in 0..3 {
            self.check_time_lookup().await?;
            self.check_fetch().await?;
        }
        self.check_committed_records().await?;
        self.check_epochs().await?;
        self.check_producers().await?;
        self.repeat_batches().await?;
        self.check_group().await
    }

    /// Returns the offset, the timestamp and the leader epoch that ListOffsets responds with.
    async fn list_offset(&self, timestamp: i64, read_committed: bool) -> Checked<(i64, i64, i32)> {
        let asked = ListOffsetsTopic::default()
            .with_name(topic())
            .with_partitions(vec![ListOffsetsPartition::default().with_timestamp(timestamp)]);
        let request =
            ListOffsetsRequest::default().with_replica_id((-1).into()).with_isolation_level(read_committed.into());
        let response =
            part!(self.client.call_broker(self.leader(), request.with_topics(vec![asked])).await?, ListOffsets, topics);
        expect(format_args!("the error of ListOffsets for {timestamp}"), response.error_code, 0)?;
        Ok((response.offset, response.timestamp, response.leader_epoch))
    }

    async fn check_ends(&self) -> Checked {
        let reference = &self.reference;
        expect("the earliest offset", self.list_offset(EARLIEST, false).await?.0, reference.start)?;
        expect(
            "the latest offset",
            self.list_offset(LATEST, false).await?,
            (reference.end(), -1, reference.leader_epoch),
        )?;
        expect("the last stable offset", self.list_offset(LATEST, true).await?.0, reference.last_stable())
    }

    async fn check_time_lookup(&mut self) -> Checked {
        let (from, shift) = (self.any_offset(), self.rng.below(3) as i64 - 1);
        let reference = &self.reference;
        let Some(time) = reference.entries().find(|(offset, _)| *offset >= from).map(|(_, entry)| entry.time + shift)
        else {
            return Ok(());
        };
        for (asked, least) in [(time, Some(time)), (LATEST_TIME, None)] {
            let (offset, time, epoch) = self.list_offset(asked, false).await?;
            let later = reference.entries().filter(|(_, entry)| entry.time >= least.unwrap_or(time));
            let is_right = ReferenceLog::can_be_first(later, Some(offset).filter(|offset| *offset >= 0))
                && (least.is_some() || reference.entries().all(|(_, entry)| entry.is_obsolete || entry.time <= time));
            expect(format_args!("whether offset {offset} is correct for the lookup of time {asked}"), is_right, true)?;
            let entry = reference.entries().find(|(own, _)| *own == offset);
            let expected = entry.map_or((-1, -1), |(_, entry)| (entry.time, entry.leader_epoch));
            expect(format_args!("the time and epoch of offset {offset}"), (time, epoch), expected)?;
        }
        Ok(())
    }

    pub(super) async fn fetch(&self, offset: i64, max_bytes: i32) -> Checked<PartitionData> {
        let id = self.client.metadata().topics.get(TOPIC).map(|topic| topic.id).unwrap_or_default();
        let asked = FetchPartition::default().with_fetch_offset(offset).with_partition_max_bytes(max_bytes);
        let request = FetchRequest::default()
            .with_topics(vec![FetchTopic::default().with_topic_id(id).with_partitions(vec![asked])]);
        Ok(part!(self.client.call_broker(self.leader(), request).await?, Fetch, responses))
    }

    async fn check_fetch(&mut self) -> Checked {
        let (from, limit) = (self.any_offset(), [1, 200, 1_000, 100_000][self.rng.below(4) as usize]);
        let (response, reference) = (self.fetch(from, limit).await?, &self.reference);
        let fields =
            (response.error_code, response.log_start_offset, response.last_stable_offset, response.high_watermark);
        expect(
            "a fetch's error, start, stable offset and end",
            fields,
            (0, reference.start, reference.last_stable(), reference.end()),
        )?;
        let bytes = response.records.unwrap_or_default();
        let batches = batch::split_fetched(&bytes).map_err(|error| Failure(error.to_string()))?;
        let allowed = batches.first().map_or(0, |first| first.bytes.len()).max(limit as usize);
        expect(
            format_args!("whether {} bytes are within a limit of {limit}", bytes.len()),
            bytes.len() <= allowed,
            true,
        )?;
        expect(format_args!("whether a fetch at {from} is empty"), batches.is_empty(), from == reference.end())?;
        let mut next = from;
        for batch in &batches {
            for record in batch::records(batch)
                .map_err(|error| Failure(error.to_string()))?
                .into_iter()
                .filter(|r| r.offset >= from)
            {
                let rest = reference.entries().filter(|(offset, _)| *offset >= next);
                expect(
                    format_args!("whether offset {} is the next from {next} on", record.offset),
                    ReferenceLog::can_be_first(rest.clone(), Some(record.offset)),
                    true,
                )?;
                let actual = (record.key, record.value, record.timestamp, batch.header.leader_epoch);
                let expected = rest
                    .clone()
                    .find(|(offset, _)| *offset == record.offset)
                    .map(|(_, e)| (e.key.clone(), e.value.clone(), e.time, e.leader_epoch));
                expect(format_args!("the record at {}", record.offset), Some(actual), expected)?;
                next = record.offset + 1;
            }
        }
        for outside in [reference.start - 1, reference.end() + 1] {
            let error = ResponseError::try_from_code(self.fetch(outside, 1).await?.error_code);
            expect(format_args!("the error of a fetch at {outside}"), error, Some(ResponseError::OffsetOutOfRange))?;
        }
        Ok(())
    }

    /// Reads with `read_committed` from a random offset to the last stable one, from the leader or from a follower.
    async fn check_committed_records(&mut self) -> Checked {
        let (from, rack) = (self.any_offset(), format!("rack-{}", 1 + self.rng.below(3)));
        let (stable, wait, mut read) = (self.reference.last_stable(), Duration::from_millis(100), Vec::new());
        let limit = [300, 100_000][self.rng.below(2) as usize];
        let mut consumer =
            Consumer::new(&self.client, TOPIC, 0, from, wait).read_committed().in_rack(&rack).with_max_bytes(limit);
        for _ in 0..300 {
            read.extend(consumer.poll().await?.records.into_iter().map(|record| record.offset));
            if consumer.position() >= stable {
                break;
            }
            // A follower refuses an offset until its next fetch brings the high watermark.
            time::sleep(wait / 5).await;
        }
        let visible = self.reference.entries().filter(|(offset, entry)| {
            let is_there = !entry.is_obsolete || read.contains(offset);
            (from..stable).contains(offset) && matches!(entry.role, Role::Plain | Role::Committed) && is_there
        });
        expect(
            format_args!("what read_committed gives from {from} on, in {rack}"),
            &read,
            &visible.map(|(offset, _)| offset).collect(),
        )
    }

    async fn check_epochs(&self) -> Checked {
        let written = self.reference.entries().map(|(_, entry)| entry.leader_epoch);
        for epoch in written.chain([self.reference.leader_epoch]).collect::<BTreeSet<_>>() {
            self.check_epoch(epoch).await?;
        }
        Ok(())
    }

    async fn check_epoch(&self, epoch: i32) -> Checked {
        let reference = &self.reference;
        let end = reference
            .entries()
            .find(|(_, entry)| entry.leader_epoch > epoch)
            .map_or(reference.end(), |(offset, _)| offset);
        let asked = OffsetForLeaderPartition::default().with_leader_epoch(epoch);
        let asked = OffsetForLeaderTopic::default().with_topic(topic()).with_partitions(vec![asked]);
        let request = OffsetForLeaderEpochRequest::default().with_replica_id((-1).into()).with_topics(vec![asked]);
        let response = part!(self.client.call_broker(self.leader(), request).await?, OffsetForLeaderEpoch, topics);
        expect(
            format_args!("the end of leader epoch {epoch}"),
            (response.error_code, response.leader_epoch, response.end_offset),
            (0, epoch, end),
        )
    }

    pub(super) async fn producers(&self) -> Checked<Vec<ProducerState>> {
        let request = DescribeProducersRequest::default()
            .with_topics(vec![TopicRequest::default().with_name(topic()).with_partition_indexes(vec![0])]);
        Ok(part!(self.client.call_broker(self.leader(), request).await?, DescribeProducers, topics).active_producers)
    }

    async fn check_producers(&self) -> Checked {
        let described = self.producers().await?;
        let of = |id: i64| described.iter().find(|producer| producer.producer_id.0 == id);
        let (id, next, batches) = &self.producer;
        if batches.last().is_some_and(|(_, offset)| *offset >= self.reference.start) {
            expect(
                "the producer's last sequence number",
                of(*id).map(|producer| producer.last_sequence),
                Some(next - 1),
            )?;
        }
        for id in self.transactional.iter().map(|producer| producer.id()) {
            let first = of(id).map(|producer| producer.current_txn_start_offset).filter(|offset| *offset >= 0);
            expect("the start of a producer's open transaction", first, self.reference.first_open(id))?;
        }
        Ok(())
    }

    /// Resends the producer's recent batches. The last five must get their original offsets, and the sixth must be
    /// refused.
    async fn repeat_batches(&self) -> Checked {
        const KNOWN: usize = 5;
        let is_kept = |from| self.reference.entries().all(|(offset, entry)| offset < from || !entry.is_obsolete);
        for (age, (bytes, offset)) in self.producer.2.iter().rev().take(KNOWN + 1).enumerate() {
            // After a restart, the broker recovers the producer's batches, except the last one, from the log. It cannot
            // do so if compaction has changed them.
            if *offset < self.reference.start || (age > 0 && !is_kept(*offset)) {
                break;
            }
            let response = self.client.produce_batch(TOPIC, 0, Acks::All, bytes.clone());
            let response = promptly("a duplicate", async { Checked::Ok(response.await.ok()) }).await?;
            expect(
                format_args!("the offset of the duplicate of age {age}"),
                response,
                (age < KNOWN).then_some(Some(*offset)),
            )?;
        }
        Ok(())
    }

    pub(super) async fn check_group(&self) -> Checked {
        // Unlike the raw request below, this call waits while the coordinator is loading.
        self.client.committed(GROUP, TOPIC, 1).await?;
        let asked = OffsetFetchRequestTopic::default().with_name(topic()).with_partition_indexes(vec![0]);
        let request = OffsetFetchRequest::default().with_group_id(GroupId(GROUP.into())).with_topics(Some(vec![asked]));
        let response =
            part!(self.client.call_broker(self.client.coordinator(GROUP).await?, request).await?, OffsetFetch, topics);
        let actual = (
            response.committed_offset,
            response.committed_leader_epoch,
            response.metadata.unwrap_or_default().to_string(),
        );
        expect("the committed offset", actual, self.committed.clone().unwrap_or((-1, -1, String::new())))
    }
}
