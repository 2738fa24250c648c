//! The differential test: one client takes random steps, and compares every field of every response with a reference
//! log.
//!
//! In an ordinary simulation, clients overlap and faults are under way, so most responses can only be checked loosely.
//! Here the cluster is stable between two steps, so each lookup and fetch has exactly one correct response. The steps
//! include restarts, power cuts, retention, compaction and expiry, which make the brokers read back what they have
//! stored. The test also fails if a client is served only when a timeout expires.

mod damage;
mod faults;
mod lookups;
mod reference;
mod steps;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_broker::Rules;
use bellwether_client::{Client, ClientConfig, TransactionProtocol, TransactionalProducer};
use bellwether_env::sim::Rng;
use bytes::Bytes;

use crate::cluster::{BROKERS, Cluster, ClusterConfig};
use crate::expect::{Checked, Failure};
use crate::generate::any;
use crate::quorum::Quorum;
use crate::run::{Observed, RunResult, simulate};
use reference::ReferenceLog;

/// The names of the topic and of the group feed hashes and traces, so changing them would change the run of every seed.
const TOPIC: &str = "audited";
/// The folder of the topic's only partition.
const FOLDER: &str = "audited-0";
const GROUP: &str = "auditors";
const STEPS: usize = 60;
/// Within this time, every periodic task of the brokers runs at least once.
const TIMERS_RUN: Duration = Duration::from_millis(2_500);

/// Followers and consumers wait for seconds, so the test notices a response that is sent only because a wait has timed
/// out.
const SETTINGS: [(&str, &str); 14] = [
    // Leaders move only when the test expects it.
    ("auto.leader.rebalance.enable", "false"),
    ("log.segment.delete.delay.ms", "100"),
    ("replica.high.watermark.checkpoint.interval.ms", "1000"),
    ("replica.fetch.wait.max.ms", "2000"),
    ("replica.lag.time.max.ms", "10000"),
    ("broker.heartbeat.interval.ms", "500"),
    ("broker.session.timeout.ms", "2000"),
    ("log.cleaner.backoff.ms", "1000"),
    ("log.initial.task.delay.ms", "0"),
    ("log.retention.check.interval.ms", "1000"),
    ("offsets.retention.check.interval.ms", "1000"),
    ("producer.id.expiration.check.interval.ms", "1000"),
    ("transaction.remove.expired.transaction.cleanup.interval.ms", "1000"),
    ("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000"),
];

/// How the brokers keep their records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Storage {
    /// Records are kept in memory, so the test restarts no broker.
    Memory,
    /// Records are in files, so all brokers can be killed at once safely.
    Files,
    /// Each record is flushed, so all brokers can lose power at once safely.
    FlushedByCount,
    /// Logs are flushed on a timer, so after one interval all brokers can lose power safely.
    FlushedByTime,
}

struct DifferentialTest<'a> {
    cluster: &'a mut Cluster,
    storage: Storage,
    client: Client,
    rng: Rng,
    reference: ReferenceLog,
    /// The idempotent producer's id, its next sequence number, and its batches with their offsets.
    producer: (i64, i32, Vec<(Bytes, i64)>),
    transactional: [TransactionalProducer; 2],
    /// The group's offset, with its leader epoch and metadata.
    committed: Option<(i64, i32, String)>,
    /// The settings that the topic has been given.
    configs: BTreeMap<&'static str, String>,
}

/// Runs the differential test of a seed: one client takes random steps, and checks every field of every response.
pub fn differential_test(seed: u64, rules: Rules) -> RunResult {
    let storage =
        [Storage::Memory, Storage::Files, Storage::FlushedByCount, Storage::FlushedByTime][(seed % 4) as usize];
    let flushes: &[_] = match storage {
        Storage::FlushedByCount => &[("log.flush.interval.messages", "1")],
        Storage::FlushedByTime => &[("log.flush.interval.ms", "500"), ("log.flush.scheduler.interval.ms", "500")],
        Storage::Memory | Storage::Files => &[],
    };
    let settings = [&SETTINGS[..], flushes].concat();
    let setup = ClusterConfig {
        settings,
        in_memory: storage == Storage::Memory,
        ..ClusterConfig::new(Quorum::default(), rules)
    };
    simulate(("a differential test", seed), setup, async |cluster| {
        let tested = async { DifferentialTest::start(cluster, storage, seed).await?.run().await };
        let mut findings = Vec::from_iter(tested.await.err().map(|Failure(why)| why));
        findings.extend(cluster.shut_down_all().await);
        Observed::of(findings)
    })
}

impl<'a> DifferentialTest<'a> {
    async fn start(cluster: &'a mut Cluster, storage: Storage, seed: u64) -> Checked<DifferentialTest<'a>> {
        let (client, mut rng) = (Client::connect(&cluster.bootstrap(), ClientConfig::default()).await?, Rng::new(seed));
        client.wait_for_brokers(BROKERS as usize).await?;
        let configs = BTreeMap::from([
            ("index.interval.bytes", any(&["1", "300", "4096"], "1", &mut rng).to_owned()),
            ("segment.ms", any(&["300", "2000"], "300", &mut rng).to_owned()),
            ("min.cleanable.dirty.ratio", "0.01".to_owned()),
        ]);
        client
            .create_topic(TOPIC, 1, 3, &Vec::from_iter(configs.iter().map(|(name, value)| (*name, value.as_str()))))
            .await?;
        client.committed(GROUP, TOPIC, 1).await?;
        let mut transactional = ["first", "second"].map(|id| {
            TransactionalProducer::new(&client.sibling(), id, TransactionProtocol::Kip890, Duration::from_secs(900))
        });
        for producer in &mut transactional {
            producer.init().await?;
        }
        let producer = (client.init_producer_id().await?.0, 0, Vec::new());
        Ok(DifferentialTest {
            cluster,
            storage,
            client,
            rng,
            reference: ReferenceLog::default(),
            producer,
            transactional,
            committed: None,
            configs,
        })
    }

    async fn run(mut self) -> Checked {
        self.wait_until_stable().await?;
        for number in 1..=STEPS {
            let (name, stepped) = self.step().await;
            let checked = if stepped.is_ok() { self.check_all().await } else { stepped };
            checked.map_err(|Failure(why)| Failure(format!("at step {number}, {name}: {why}")))?;
        }
        self.expire().await.map_err(|Failure(why)| Failure(format!("when time passes: {why}")))
    }
}
