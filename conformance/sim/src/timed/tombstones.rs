//! Timed scenarios in which the replicas of a compacted topic must agree on which tombstones and markers to remove.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{Acks, Consumer, EARLIEST, LATEST, TransactionProtocol, TransactionalProducer};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::{ResponseError, batch};
use bytes::Bytes;

use super::{SPREAD, TIMEOUT, TimedScenario};
use crate::cluster::{BROKERS, CONTROLLER};
use crate::expect::{Checked, expect, now_ms};

const TOPIC: &str = "table";
/// Longer than segment.ms and delete.retention.ms, and than the cleaner's sleep.
const ROUND: Duration = Duration::from_millis(1_500);
const RANDOM_STEPS: usize = 40;

/// A transactional producer, and the last committed value of each key.
struct Table {
    producer: TransactionalProducer,
    values: BTreeMap<Bytes, Bytes>,
}

impl TimedScenario<'_> {
    /// Node 3 is stopped while a key is deleted and two transactions end. The others keep the tombstone and the markers
    /// until it has returned, and then all three remove them. Later a replica misses its removal, and a leader is cut off.
    pub(super) async fn keep_tombstones(&mut self) -> Checked {
        let table = &mut self.create_table().await?;
        let mut other = self.transactional("other").await?;
        self.put(table, "deleted", Some("old")).await?;
        for (producer, key) in [(&mut table.producer, "aborted"), (&mut other, "filler")] {
            producer.set_key(key.into());
            producer.write(TOPIC, 0, "undecided".into()).await?;
        }
        self.cluster.shut_down(3).await?;
        self.put(table, "deleted", None).await?;
        table.producer.end(false).await?;
        other.end(true).await?;
        self.fill(table, 5).await?;
        expect("the tombstones and markers of the leader", self.expiring(1)?, (1, 2))?;
        self.cluster.start(3);
        self.lead(3).await?;
        self.check_table(table).await?;

        // Each producer's last batch stays, so both write another transaction.
        for producer in [&mut table.producer, &mut other] {
            producer.set_key("filler".into());
            producer.write(TOPIC, 0, "undecided".into()).await?;
            producer.end(true).await?;
        }
        self.fill(table, 5).await?;
        for node in 1..=BROKERS {
            expect(format_args!("the tombstones and markers of node {node}"), self.expiring(node)?, (0, 2))?;
        }

        self.miss_removal(table).await?;

        // The leader is cut off, and takes records that replace the filler while they are not committed.
        self.client.delete_records(TOPIC, 0, 1).await?;
        self.cut(3, &[1, 2], 6);
        for _ in 0..3 {
            self.write_key("filler", Some("filler"), Acks::One).await?;
            time::sleep(ROUND).await;
        }
        self.lead(1).await?;
        self.fill(table, 2).await?;
        self.check_table(table).await
    }

    /// A tombstone that has waited for a replica is removed when that replica reports, although nothing is dirty by then.
    pub(super) async fn remove_withheld_tombstone(&mut self) -> Checked {
        let table = &mut self.create_table().await?;
        self.cluster.shut_down(3).await?;
        self.put(table, "deleted", None).await?;
        self.fill(table, 5).await?;
        expect("the leader's tombstones while a replica is away", self.expiring(1)?.0, 1)?;
        self.cluster.start(3);
        self.idle(5).await?;
        // Node 3 reports only after it has cleaned the segment that was active at its return.
        self.fill(table, 1).await?;
        self.idle(5).await?;
        self.expect_no_tombstones()
    }

    fn expect_no_tombstones(&self) -> Checked {
        (1..=BROKERS)
            .try_for_each(|node| expect(format_args!("the tombstones of node {node}"), self.expiring(node)?.0, 0))
    }

    /// Node 2 is removed and added again without learning of it: once while it is stopped, and once while it is cut off
    /// from the controller. In between, the others remove the tombstone of a key whose value it has.
    async fn miss_removal(&mut self, table: &mut Table) -> Checked {
        for is_stopped in [true, false] {
            self.put(table, "deleted", Some("old")).await?;
            if is_stopped {
                self.cluster.shut_down(2).await?;
            } else {
                self.cut(2, &[1, 3, CONTROLLER], 30);
            }
            self.client.reassign(TOPIC, 0, Some(&[3, 1])).await?;
            self.put(table, "deleted", None).await?;
            self.fill(table, 5).await?;
            expect("the tombstones of the leader", self.expiring(3)?.0, 0)?;
            self.client.reassign(TOPIC, 0, Some(&[3, 1, 2])).await?;
            if is_stopped {
                self.cluster.start(2);
            } else {
                time::sleep(Duration::from_secs(30)).await;
            }
            self.lead(2).await?;
            self.check_table(table).await?;
            self.lead(3).await?;
        }
        Ok(())
    }

    /// Random writes, restarts, lost disks, reassignments and elections, while the cleaners are busy. Whichever replica
    /// leads, a consumer must get what was written.
    pub(super) async fn compact_through_faults(&mut self) -> Checked {
        let (table, mut away) = (&mut self.create_table().await?, None);
        for step in 0..RANDOM_STEPS {
            let (key, value) = (["a", "b", "c"][self.rng.below(3) as usize], step.to_string());
            let node = 1 + self.rng.below(BROKERS as u64) as NodeId;
            match (self.rng.below(12), away) {
                (0..2, _) => self.put(table, key, Some(&value)).await?,
                (2..4, _) => self.put(table, key, None).await?,
                (4..7, _) => {
                    table.producer.set_key(key.into());
                    table.producer.write(TOPIC, 0, value.clone().into()).await?;
                    if away.is_none() && self.rng.below(2) == 0 {
                        self.cluster.shut_down(*away.insert(node)).await?;
                    }
                    let commits = self.rng.below(2) == 0;
                    table.producer.end(commits).await?;
                    table.values.extend(commits.then(|| (key.into(), value.into())));
                }
                (7..9, _) => self.fill(table, 3).await?,
                (9, Some(stopped)) => {
                    // The stopped broker is added again before it returns, so it misses its removal.
                    let others: Vec<_> = (1..=BROKERS).filter(|other| *other != stopped).collect();
                    self.client.reassign(TOPIC, 0, Some(&others)).await?;
                    self.fill(table, 4).await?;
                    self.client.reassign(TOPIC, 0, Some(&[1, 2, 3])).await?;
                }
                (_, Some(stopped)) => {
                    if self.rng.below(3) == 0 {
                        self.cluster.replace_disk(stopped);
                    }
                    self.cluster.start(stopped);
                    away = None;
                    self.lead(stopped).await?;
                    self.check_table(table).await?;
                }
                (9, None) => self.cluster.shut_down(*away.insert(node)).await?,
                (10, None) => {
                    self.cluster.cut_power(*away.insert(node));
                    self.until(TOPIC, |partition| !partition.isr.contains(&node)).await?;
                }
                (_, None) => {
                    let others: Vec<_> = (1..=BROKERS).filter(|other| *other != node).collect();
                    self.client.reassign(TOPIC, 0, Some(&others)).await?;
                    self.fill(table, 2).await?;
                    self.lead(node).await?;
                    self.check_table(table).await?;
                }
            }
        }
        away.into_iter().for_each(|stopped| self.cluster.start(stopped));
        for node in 1..=BROKERS {
            self.lead(node).await?;
            self.check_table(table).await?;
        }
        self.fill(table, 5).await?;
        self.expect_no_tombstones()
    }

    async fn create_table(&self) -> Checked<Table> {
        let configs = [
            ("cleanup.policy", "compact,delete"),
            ("segment.ms", "1000"),
            ("delete.retention.ms", "1000"),
            ("min.cleanable.dirty.ratio", "0"),
        ];
        self.client.create_topic(TOPIC, 1, 3, &configs).await?;
        self.lead(1).await?;
        Ok(Table { producer: self.transactional("writer").await?, values: BTreeMap::new() })
    }

    async fn transactional(&self, id: &str) -> Checked<TransactionalProducer> {
        let (client, timeout) = (self.client.sibling(), Duration::from_secs(900));
        let mut producer = TransactionalProducer::new(&client, id, TransactionProtocol::Kip890, timeout);
        producer.init().await?;
        Ok(producer)
    }

    /// Makes all brokers replicas, and elects one of them once they are in sync.
    async fn lead(&self, node: NodeId) -> Checked {
        self.client.wait_for_brokers(BROKERS as usize).await?;
        let replicas: Vec<_> = [node].into_iter().chain((1..=BROKERS).filter(|other| *other != node)).collect();
        self.client.reassign(TOPIC, 0, Some(&replicas)).await?;
        self.until(TOPIC, |partition| partition.isr.len() == 3 && partition.replicas == replicas).await?;
        match self.client.elect_leader(TOPIC, 0, false).await {
            Err(error) if error.broker_error() != Some(ResponseError::ElectionNotNeeded) => return Err(error.into()),
            _ => {}
        }
        self.until(TOPIC, |partition| partition.leader == Some(node)).await?;
        time::sleep(SPREAD).await;
        Ok(())
    }

    async fn write_key(&self, key: &'static str, value: Option<&str>, acks: Acks) -> Checked {
        let record = (Some(key.into()), value.map(|value| value.to_owned().into()), now_ms());
        let (batch, began) = (batch::build(&[record], batch::NO_PRODUCER_ID, -1, -1), time::now());
        loop {
            match self.client.produce_batch(TOPIC, 0, acks, batch.clone()).await {
                // The leader has stopped. A second copy of the record would change nothing.
                Err(error) if error.is_retriable() && began.elapsed() < TIMEOUT => {
                    time::sleep(ROUND / 10).await;
                    self.client.refresh(&[TOPIC]).await?;
                }
                outcome => return Ok(outcome.map(drop)?),
            }
        }
    }

    async fn put(&self, table: &mut Table, key: &'static str, value: Option<&str>) -> Checked {
        match value {
            Some(value) => table.values.insert(key.into(), value.to_owned().into()),
            None => table.values.remove(key.as_bytes()),
        };
        self.write_key(key, value, Acks::All).await
    }

    /// Ends the active segment this many times, and lets the cleaners run after each.
    async fn fill(&self, table: &mut Table, rounds: usize) -> Checked {
        for _ in 0..rounds {
            self.put(table, "filler", Some("filler")).await?;
            time::sleep(ROUND).await;
        }
        Ok(())
    }

    /// Reads the leader's log with read_committed, while no transaction is open.
    async fn check_table(&self, table: &Table) -> Checked {
        // The last marker may still be on its way.
        time::sleep(ROUND).await;
        let end = self.client.list_offset(TOPIC, 0, LATEST).await?;
        expect("the last stable offset", self.client.last_stable_offset(TOPIC, 0).await?, end)?;
        let start = self.client.list_offset(TOPIC, 0, EARLIEST).await?;
        let mut consumer = Consumer::new(&self.client, TOPIC, 0, start, ROUND).read_committed();
        let mut read = BTreeMap::new();
        while consumer.position() < end {
            for record in consumer.poll().await?.records {
                let key = record.key.unwrap_or_default();
                match record.value {
                    Some(value) => read.insert(key, value),
                    None => read.remove(&key),
                };
            }
        }
        expect("the table that a consumer reads", &read, &table.values)
    }

    /// The numbers of tombstones and of markers in the files of a node, including empty markers.
    fn expiring(&self, node: NodeId) -> Checked<(usize, usize)> {
        let batches = self.cluster.disk(node).batches(&format!("{TOPIC}-0"))?;
        let records = batches.iter().flat_map(|batch| batch::records(batch).unwrap_or_default());
        let markers = batches.iter().filter(|batch| batch.header.is_control());
        Ok((records.filter(|record| record.value.is_none()).count(), markers.count()))
    }
}
