//! The random steps of the differential test. After each step the cluster is stable, and the reference log is up to
//! date.

use std::time::Duration;

use bellwether_client::{Acks, Consumer, EARLIEST};
use bellwether_env::time;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::{GroupId, ListTransactionsRequest, OffsetCommitRequest};
use bellwether_wire::{ResponseKind, StrBytes, batch};
use bytes::Bytes;

use super::lookups::topic;
use super::reference::Role;
use super::{DifferentialTest, GROUP, Storage, TIMERS_RUN, TOPIC};
use crate::cluster::{BROKERS, CONTROLLER, host};
use crate::expect::{Checked, Failure, PROMPT, expect, now_ms, promptly};

const HOUR_MS: i64 = 3_600_000;

impl DifferentialTest<'_> {
    /// Takes a random step, and returns its name.
    pub(super) async fn step(&mut self) -> (&'static str, Checked) {
        let nth = self.rng.below(2) as usize;
        match self.rng.below(41) {
            0..5 => ("a batch", self.write(false).await),
            5..11 => ("an idempotent batch", self.write(true).await),
            11..16 => ("a record in a transaction", self.write_in_transaction(nth).await),
            16..20 => ("the end of a transaction", self.end_transaction(nth).await),
            20..22 => ("a commit", self.commit().await),
            22 => ("DeleteRecords", self.delete_records().await),
            23 => ("retention", self.retain().await),
            24 => ("compaction", self.compact().await),
            25..27 => ("a new leader", self.move_leader().await),
            27..29 => ("a leader that is cut off", self.cut_off_leader().await),
            29 => ("a new replica", self.replace_replica().await),
            _ if self.storage == Storage::Memory => ("a batch", self.write(false).await),
            30..33 => ("a crash during compaction or retention", self.crash_in_cleanup().await),
            33..37 => ("damaged files", self.damage().await),
            37 => ("a follower that falls behind", self.leave_follower_behind().await),
            _ => ("a restart", self.restart().await),
        }
    }

    fn key(&mut self) -> Bytes {
        format!("key {}", self.rng.below(4)).into()
    }

    fn value(&mut self) -> Bytes {
        // A few values are longer than the index interval, and than the buffer in which the log reads batch headers.
        let longest = if self.rng.below(25) == 0 { 6_000 } else { 150 };
        format!("{:.<1$}", self.reference.end(), self.rng.below(longest) as usize).into()
    }

    /// Writes a batch while a consumer waits for it. Both must be served promptly.
    pub(super) async fn write(&mut self, idempotent: bool) -> Checked {
        time::sleep(Duration::from_millis(self.rng.below(300))).await;
        let count = 1 + self.rng.below(4);
        let mut record = || {
            (
                Some(self.key()),
                Some(self.value()).filter(|_| self.rng.below(8) > 0),
                now_ms() - self.rng.below(200) as i64,
            )
        };
        let records: Vec<_> = (0..count).map(|_| record()).collect();
        let (id, epoch, sequence) =
            if idempotent { (self.producer.0, 0, self.producer.1) } else { (batch::NO_PRODUCER_ID, -1, -1) };
        let (bytes, end) = (batch::build(&records, id, epoch, sequence), self.reference.end());
        let mut consumer = Consumer::new(&self.client.sibling(), TOPIC, 0, end, 10 * PROMPT);
        let write = async {
            time::sleep(PROMPT / 8).await;
            self.client.produce_batch(TOPIC, 0, Acks::All, bytes.clone()).await
        };
        let (offset, fetched) =
            tokio::try_join!(promptly("a write", write), promptly("a waiting fetch", consumer.poll()))?;
        expect("the offset of a batch, and its length", (offset, fetched.records.len()), (Some(end), records.len()))?;
        for (left, record) in (0..count).rev().zip(records) {
            self.reference.push(record, Role::Plain, if left == 0 { bytes.len() } else { 0 });
        }
        if idempotent {
            self.producer.1 += count as i32;
            self.producer.2.push((bytes, end));
        }
        Ok(())
    }

    async fn write_in_transaction(&mut self, nth: usize) -> Checked {
        let (key, value, time) = (self.key(), self.value(), now_ms());
        let producer = &mut self.transactional[nth];
        producer.set_key(key.clone());
        producer.write(TOPIC, 0, value.clone()).await?;
        let record = (Some(key), Some(value), time);
        let bytes = batch::build(std::slice::from_ref(&record), -1, -1, -1).len();
        self.reference.push(record, Role::Open(producer.id()), bytes);
        Ok(())
    }

    async fn end_transaction(&mut self, nth: usize) -> Checked {
        let (id, commit, end) = (self.transactional[nth].id(), self.rng.below(2) == 0, self.reference.end());
        if self.reference.first_open(id).is_none() {
            return Ok(());
        }
        self.transactional[nth].end(commit).await?;
        // Only the broker knows the marker's timestamp and coordinator epoch, so the reference log copies them.
        let mut consumer = Consumer::new(&self.client, TOPIC, 0, end, 10 * PROMPT);
        let batches = promptly("a marker", consumer.poll()).await?.batches;
        let markers: Vec<_> = batches
            .iter()
            .map(|batch| (batch.header.producer_id, batch::marker(batch).map(|marker| marker.commit)))
            .collect();
        expect("the producer and the outcome of a marker", markers, vec![(id, Some(commit))])?;
        for record in batch::records(&batches[0]).map_err(|error| Failure(error.to_string()))? {
            self.reference.push((record.key, record.value, record.timestamp), Role::Marker, batches[0].bytes.len());
        }
        self.reference.decide(id, commit);
        Ok(())
    }

    async fn commit(&mut self) -> Checked {
        let (offset, epoch, metadata) =
            (self.reference.end(), self.rng.below(9) as i32, format!("note {}", self.rng.below(100)));
        let row =
            OffsetCommitRequestPartition::default().with_committed_offset(offset).with_committed_leader_epoch(epoch);
        let row = row.with_committed_metadata(Some(StrBytes::from_string(metadata.clone())));
        let rows = OffsetCommitRequestTopic::default().with_name(topic()).with_partitions(vec![row]);
        let request = OffsetCommitRequest::default().with_group_id(GroupId(GROUP.into())).with_topics(vec![rows]);
        promptly("a commit", self.client.call_broker(self.client.coordinator(GROUP).await?, request)).await?;
        self.committed = Some((offset, epoch, metadata));
        Ok(())
    }

    async fn delete_records(&mut self) -> Checked {
        let half = self.reference.last_stable().abs_diff(self.reference.start) / 2;
        let below = self.reference.start + self.rng.below(half + 1) as i64;
        self.delete_below(below).await
    }

    pub(super) async fn delete_below(&mut self, below: i64) -> Checked {
        expect("the low watermark", self.client.delete_records(TOPIC, 0, below).await?, below)?;
        self.reference.start = below;
        // As in Kafka, the new start offset survives a crash of all replicas only after their next checkpoint.
        time::sleep(TIMERS_RUN).await;
        Ok(())
    }

    /// Ends all transactions, and puts all records so far into closed segments.
    pub(super) async fn close_segment(&mut self) -> Checked {
        for nth in 0..self.transactional.len() {
            self.end_transaction(nth).await?;
        }
        time::sleep(TIMERS_RUN).await;
        self.write(false).await
    }

    /// Applies a topic setting long enough for the brokers' periodic tasks to act on it, and then removes it.
    async fn with_setting(&mut self, name: &str, value: &str) -> Checked {
        self.close_segment().await?;
        self.client.alter_config(TOPIC, name, Some(value)).await?;
        time::sleep(TIMERS_RUN).await;
        self.client.alter_config(TOPIC, name, None).await?;
        time::sleep(TIMERS_RUN).await;
        Ok(())
    }

    async fn retain(&mut self) -> Checked {
        let (limit, closed) = ([1, 1_500][self.rng.below(2) as usize], self.reference.end());
        self.with_setting("retention.bytes", &limit.to_string()).await?;
        let start = self.client.list_offset(TOPIC, 0, EARLIEST).await?;
        let kept: usize =
            self.reference.entries().filter(|(offset, _)| *offset >= start).map(|(_, entry)| entry.batch_bytes).sum();
        let is_right = start >= self.reference.start
            && (start == self.reference.start || kept >= limit)
            && (limit > 1 || start >= closed);
        expect(
            format_args!("whether a log with retention.bytes={limit} may start at {start}, with {kept} bytes"),
            is_right,
            true,
        )?;
        self.reference.start = start;
        self.check_replicas(true).await?;
        self.await_checkpoint().await
    }

    pub(super) async fn compact(&mut self) -> Checked {
        self.reference.allow_compaction();
        let obsolete: Vec<i64> =
            self.reference.entries().filter(|(_, entry)| entry.is_obsolete).map(|(offset, _)| offset).collect();
        self.with_setting("cleanup.policy", "compact").await?;
        self.reference.allow_compaction();
        let left = self
            .client
            .read_all(TOPIC, 0)
            .await?
            .into_iter()
            .map(|record| record.offset)
            .filter(|offset| obsolete.contains(offset));
        expect("the obsolete records that compaction has left", left.collect(), Vec::new())
    }

    /// Sets all clocks ahead twice. After one hour nothing may have expired. After 192 hours, records, offsets,
    /// producers and transactional ids must all have expired.
    pub(super) async fn expire(&mut self) -> Checked {
        for nth in 0..self.transactional.len() {
            self.end_transaction(nth).await?;
        }
        self.write(true).await?;
        self.commit().await?;
        for (ahead_ms, is_over) in [(HOUR_MS, false), (8 * 24 * HOUR_MS, true)] {
            [1, 2, 3, CONTROLLER]
                .into_iter()
                .for_each(|node| self.cluster.world.set_clock(host(node), ahead_ms * 1_000));
            time::sleep(2 * TIMERS_RUN).await;
            if is_over {
                (self.reference.start, self.committed, self.producer.2) = (self.reference.end(), None, Vec::new());
            }
            self.check_all().await?;
            expect("whether the partition has forgotten its producers", self.producers().await?.is_empty(), is_over)?;
            let mut ids = 0;
            for node in 1..=BROKERS {
                if let ResponseKind::ListTransactions(response) =
                    self.client.call_broker(node, ListTransactionsRequest::default()).await?
                {
                    ids += response.transaction_states.len();
                }
            }
            expect("the number of transactional ids", ids, if is_over { 0 } else { self.transactional.len() })?;
        }
        Ok(())
    }
}
