//! A load for a share group (KIP-932): writers, members that misbehave in every allowed way, and an operator.
//!
//! It has its own topic, which never risks acknowledged records, and runs beside a [`super::Load`] or alone.

mod member;
mod others;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_client::{Client, ClientError, Consumer, EARLIEST, LATEST};
use bellwether_env::sim::Rng;
use bellwether_env::task::JoinHandle;
use bellwether_env::time;

use super::{Work, plan};
use crate::history::{QueueCounts, QueueHistory, QueueJudgement};
use crate::journal::Journal;

const TOPIC: &str = QueueLoad::TOPIC;
const PARTITIONS: i32 = QueueLoad::PARTITIONS;
const GROUP: &str = "workers";
/// The delivery limit and the lock duration must match [`QueueLoad::BROKER_CONFIG`].
const DELIVERY_LIMIT: i16 = 4;
const LOCK: Duration = Duration::from_secs(1);

/// The plan of one client of a [`QueueLoad`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum QueuePlan {
    /// Writes batches of different sizes.
    Writer {
        /// Average pause between two batches, in ms.
        every_ms: u64,
    },
    /// Writes in transactions, and aborts some.
    Transactions {
        /// Average pause between two transactions, in ms.
        every_ms: u64,
    },
    /// Accepts, releases, rejects and renews. Now and then it lets locks expire, repeats a request, leaves or crashes.
    Member {
        /// Distinguishes the member from the others.
        number: u8,
        /// The maximum number of records that it asks for in one fetch.
        max_records: i32,
        /// Whether that limit may split a batch (KIP-1206).
        strict: bool,
    },
    /// Deletes records, including records that are in flight.
    Deleter,
    /// Now and then tells the members to leave, and resets the start offsets whether they have left or not.
    Resetter,
}

/// State shared by all clients.
#[derive(Default)]
struct Shared {
    journal: Journal,
    history: Mutex<QueueHistory>,
    /// While set, members stay out of the group.
    pausing: AtomicBool,
    /// Once set, members accept every record, and the other clients stop.
    draining: AtomicBool,
}

impl Shared {
    fn history(&self) -> MutexGuard<'_, QueueHistory> {
        self.history.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_draining(&self) -> bool {
        self.draining.load(Ordering::Relaxed)
    }

    fn is_pausing(&self) -> bool {
        self.pausing.load(Ordering::Relaxed) && !self.is_draining()
    }
}

/// A running load for a share group. Dropping it aborts all clients.
pub struct QueueLoad {
    client: Client,
    shared: Arc<Shared>,
    clients: Vec<(QueuePlan, JoinHandle<Vec<String>>)>,
}

impl Drop for QueueLoad {
    fn drop(&mut self) {
        self.clients.iter().for_each(|(_, task)| task.abort());
    }
}

impl QueueLoad {
    /// The topic that the group reads.
    pub const TOPIC: &str = "queue";
    /// Number of partitions of that topic, and of the share coordinator's.
    pub const PARTITIONS: i32 = 2;
    /// Broker configurations for a short run: the shortest locks, the smallest window, and frequent snapshots.
    pub const BROKER_CONFIG: &[(&str, &str)] = &[
        ("group.share.min.record.lock.duration.ms", "1000"),
        ("group.share.record.lock.duration.ms", "1000"),
        ("group.share.delivery.count.limit", "4"),
        ("group.share.partition.max.record.locks", "100"),
        ("group.share.min.heartbeat.interval.ms", "200"),
        ("group.share.heartbeat.interval.ms", "200"),
        ("group.share.min.session.timeout.ms", "1500"),
        ("group.share.session.timeout.ms", "1500"),
        ("group.share.initialize.retry.interval.ms", "1000"),
        ("share.coordinator.state.topic.num.partitions", "2"),
        ("share.coordinator.state.topic.prune.interval.ms", "2000"),
        ("share.coordinator.snapshot.update.records.per.snapshot", "20"),
        ("share.coordinator.write.timeout.ms", "500"),
    ];

    /// Creates the topic and configures the group. Three brokers with [`Self::BROKER_CONFIG`] must be running.
    pub async fn prepare(client: &Client, journal: Journal) -> Result<QueueLoad, ClientError> {
        let client = client.sibling();
        for (name, value) in [("share.auto.offset.reset", "earliest"), ("share.isolation.level", "read_committed")] {
            client.alter_group_config(GROUP, name, Some(value)).await?;
        }
        // A broker that knows the topic also knows the group's configuration.
        client.create_topic(TOPIC, PARTITIONS, 3, &[("min.insync.replicas", "2")]).await?;
        client.coordinator(GROUP).await?;
        Ok(QueueLoad { client, shared: Arc::new(Shared { journal, ..Shared::default() }), clients: Vec::new() })
    }

    /// Starts a client with `spawn`. Its random choices depend only on `seed` and its plan.
    pub fn start(&mut self, plan: QueuePlan, seed: u64, spawn: impl FnOnce(Work) -> JoinHandle<Vec<String>>) {
        self.clients.push((plan, spawn(self.work(plan, seed))));
    }

    fn work(&self, plan: QueuePlan, seed: u64) -> Work {
        let (client, shared) = (self.client.sibling(), self.shared.clone());
        let rng = Rng::new(seed ^ plan::hash(&plan));
        match plan {
            QueuePlan::Member { number, max_records, strict } => {
                Box::pin(member::run(client, shared, number, (max_records, strict), rng))
            }
            other => Box::pin(others::run(client, shared, other, rng)),
        }
    }

    /// How much the members have done so far.
    pub fn counts(&self) -> QueueCounts {
        self.shared.history().counts()
    }

    /// Ends the load, once the cluster is healthy. The group must pass every record, and the topic is read back. Returns
    /// everything that failed, and the judgement.
    pub async fn finish(mut self) -> (Vec<String>, QueueJudgement) {
        self.shared.draining.store(true, Ordering::Relaxed);
        let deadline = time::now() + 2 * self.client.config().retry_timeout;
        let (mut findings, mut has_members) = (Vec::new(), false);
        for (plan, task) in &mut self.clients {
            if matches!(plan, QueuePlan::Member { .. }) && !task.is_finished() {
                has_members = true;
                continue;
            }
            match time::timeout_at(deadline, &mut *task).await {
                Ok(Ok(found)) => findings.extend(found),
                Ok(Err(_)) => findings.push(format!("a client task panicked: {plan:?}")),
                Err(_) => findings.push(format!("a client of the share group hangs: {plan:?}")),
            }
        }
        let ends = if has_members { self.drain().await } else { Ok(BTreeMap::new()) };
        self.clients.iter().for_each(|(_, task)| task.abort());
        findings.extend(self.read_back().await.err().map(|error| format!("cannot read back {TOPIC}: {error}")));
        let judgement = self.shared.history().check(DELIVERY_LIMIT, ends.as_ref().unwrap_or(&BTreeMap::new()));
        findings.extend(ends.err());
        (findings, judgement)
    }

    /// Waits until the group's stored start offsets have passed the current log end offsets, and returns those end
    /// offsets. A start offset is stored only when the state of a record changes, so this keeps writing records.
    async fn drain(&self) -> Result<BTreeMap<i32, i64>, String> {
        let mut ends = BTreeMap::new();
        for partition in 0..PARTITIONS {
            let end = self.client.list_offset(TOPIC, partition, LATEST).await;
            ends.insert(partition, end.map_err(|error| format!("cannot find the end of {TOPIC}: {error}"))?);
        }
        let deadline = time::now() + self.client.config().retry_timeout;
        for round in 0.. {
            let starts = self.client.share_starts(GROUP, TOPIC, PARTITIONS).await;
            let start = |partition| starts.as_ref().ok().and_then(|starts| starts.get(partition)).copied();
            let behind: Vec<i32> = ends.iter().filter(|(p, end)| start(*p) < Some(**end)).map(|(p, _)| *p).collect();
            if behind.is_empty() {
                break;
            }
            if time::now() >= deadline {
                return Err(format!("the share group does not reach the ends {ends:?} of {TOPIC}: {starts:?}"));
            }
            for partition in behind {
                others::write(&self.client, &self.shared, "checker", partition, vec![format!("last-{round}").into()])
                    .await;
            }
            time::sleep(LOCK / 4).await;
        }
        Ok(ends)
    }

    async fn read_back(&self) -> Result<(), ClientError> {
        for partition in 0..PARTITIONS {
            let start = self.client.list_offset(TOPIC, partition, EARLIEST).await?;
            let end = self.client.last_stable_offset(TOPIC, partition).await?;
            let mut reader = Consumer::new(&self.client, TOPIC, partition, start, LOCK / 10).read_committed();
            let mut records = Vec::new();
            while reader.position() < end {
                records.extend(reader.poll().await?.records);
            }
            let records = records.into_iter().map(|record| (record.offset, record.value.unwrap_or_default()));
            self.shared.history().found(partition, start, records);
        }
        Ok(())
    }
}
