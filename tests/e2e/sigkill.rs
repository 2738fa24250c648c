//! Kills a node with data on disk repeatedly with SIGKILL under load. After each start, every acknowledged record must
//! be there, and the files must be valid for Kafka. If there is a JVM, Kafka's own tool reads them too.
//!
//! BELLWETHER_KILLS sets the number of kills, BELLWETHER_SEED the seed of the random times.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use bellwether_client::{self as client, Acks, Client, ClientConfig, Delivery, Producer, ProducerConfig};
use bellwether_env::sim::Rng;
use bellwether_model_tests::disk::{Found, check_partition};
use bellwether_workload::history::{Guarantee, History, SendOutcome};
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tokio::sync::watch;

use crate::common::Dump;
use crate::support::{launch_broker, stop};

/// Number of kills per topic. The whole topic is checked after each.
const KILLS_PER_TOPIC: usize = 10;
/// Number of rounds between checks by Kafka's tool, which take some seconds.
const ROUNDS_PER_DUMP: usize = 5;
const PARTITIONS: i32 = 2;

/// A number from an environment variable.
fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|n| n.parse().unwrap_or_else(|_| panic!("{name} is not a number")))
}

/// A record that a writer sent: the writer, the partition, the value, and the offset once it is acknowledged.
type Sent = (usize, i32, String, Option<i64>);

/// The records sent by a topic's writers, and their errors.
#[derive(Default)]
struct Log {
    sent: Vec<Sent>,
    errors: Vec<String>,
}

/// The writers of a topic. They stop when this is dropped.
struct Writers {
    topic: String,
    log: Arc<Mutex<Log>>,
    _tasks: tokio::task::JoinSet<()>,
}

/// Whether each writer of a topic is idempotent.
const WRITERS: [bool; 3] = [true, true, false];

impl Writers {
    fn start(client: &Client, topic: &str, seed: u64, open: &watch::Sender<bool>) -> Writers {
        let log = Arc::new(Mutex::new(Log::default()));
        let mut tasks = tokio::task::JoinSet::new();
        for (writer, idempotent) in WRITERS.into_iter().enumerate() {
            let config = match idempotent {
                // Some batches are sent twice, as if a response had been lost.
                true => ProducerConfig { repeat_every: 7, ..ProducerConfig::idempotent() },
                false => ProducerConfig::plain(Acks::All),
            };
            let config = ProducerConfig { retry_backoff: Duration::from_millis(5), ..config };
            let (client, topic, log) = (client.sibling(), topic.to_owned(), log.clone());
            tasks.spawn(write(client, topic, writer, config, log, Rng::new(seed ^ writer as u64), open.subscribe()));
        }
        Writers { topic: topic.to_owned(), log, _tasks: tasks }
    }

    /// Waits until more than `before` records are acknowledged.
    async fn wait_for_more(&self, before: usize) {
        let deadline = Instant::now() + Duration::from_secs(20);
        while self.acknowledged() <= before {
            assert!(Instant::now() < deadline, "nothing is acknowledged: {:?}", self.log.lock().unwrap().errors);
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    }

    fn acknowledged(&self) -> usize {
        self.log.lock().unwrap().sent.iter().filter(|sent| sent.3.is_some()).count()
    }

    /// Checks that every record acknowledged so far is in the log at its offset, and only once if its writer is
    /// idempotent.
    async fn check(&self, client: &Client) -> usize {
        // Copy the acknowledgements before reading the partitions, because the read may miss records that are
        // acknowledged later.
        let (known, errors) = {
            let log = self.log.lock().unwrap();
            (log.sent.clone(), log.errors.clone())
        };
        assert_eq!(errors, Vec::<String>::new(), "{}", self.topic);
        let mut found = HashMap::new();
        let mut starts = HashMap::new();
        for partition in 0..PARTITIONS {
            let (start, records) = read_all(client, &self.topic, partition).await;
            starts.insert(partition, start);
            found.insert(partition, records);
        }
        let mut history = History::default();
        let promises =
            WRITERS.map(|idempotent| if idempotent { Guarantee::IDEMPOTENT } else { Guarantee::AT_LEAST_ONCE });
        let producers = promises.map(|promise| history.producer(promise));
        // This second copy includes the records sent since the first copy, which the partitions may contain.
        let all = self.log.lock().unwrap().sent.clone();
        let mut checked = 0;
        for (i, (writer, partition, value, _)) in all.iter().enumerate() {
            // Records deleted by retention may be missing, even if they were still there a moment ago.
            let outcome = known.get(i).and_then(|sent| sent.3).filter(|offset| *offset >= starts[partition]);
            let sent = history.sent(producers[*writer], *partition, value.clone().into()).unwrap();
            if outcome.is_some() {
                history.settled(sent, SendOutcome::Acknowledged(outcome));
                checked += 1;
            }
        }
        let values: std::collections::HashSet<&String> = all.iter().map(|sent| &sent.2).collect();
        for (partition, records) in &found {
            for (offset, value) in records {
                // Ignore records sent after the list was copied.
                if values.contains(value) {
                    history.found(*partition, *offset, value.clone().into());
                }
            }
        }
        let judgement = history.check();
        assert_eq!(judgement.anomalies, [], "{}", self.topic);
        checked
    }
}

/// Sends small and large batches to both partitions until it is stopped.
async fn write(
    client: Client,
    topic: String,
    writer: usize,
    config: ProducerConfig,
    log: Arc<Mutex<Log>>,
    mut random: Rng,
    mut open: watch::Receiver<bool>,
) {
    let mut producer = Producer::new(&client, config);
    let mut deliveries = tokio::task::JoinSet::new();
    for batch in 0.. {
        // Batches in flight are retried even while this waits.
        let _ = open.wait_for(|open| *open).await;
        let partition = (batch % i64::from(PARTITIONS)) as i32;
        let count = 1 + random.index(3);
        let fill = "x".repeat([10, 50, 200, 3_000][random.index(4)]);
        let values: Vec<String> = (0..count).map(|i| format!("{writer} {batch} {i} {fill}")).collect();
        let first = {
            let mut log = log.lock().unwrap();
            let first = log.sent.len();
            log.sent.extend(values.iter().map(|value| (writer, partition, value.clone(), None)));
            first
        };
        let values = values.into_iter().map(Into::into).collect();
        let delivery: Delivery = producer.send(&topic, partition, values).await;
        let log = log.clone();
        deliveries.spawn(async move {
            let outcome = delivery.outcome().await;
            let mut log = log.lock().unwrap();
            match outcome.map(|delivered| delivered.base_offset) {
                Ok(Some(base)) => (0..count).for_each(|i| log.sent[first + i].3 = Some(base + i as i64)),
                Ok(None) => log.errors.push("an acknowledgement without an offset".into()),
                // The broker returns in time, so there must be no error or missing sequence number.
                Err(error) => log.errors.push(format!("writer {writer}: {error}")),
            }
        });
        while deliveries.try_join_next().is_some() {}
    }
}

/// All records of a partition with their offsets, and the log start.
async fn read_all(client: &Client, topic: &str, partition: i32) -> (i64, Vec<(i64, String)>) {
    loop {
        let records = client.read_all(topic, partition).await;
        let start = client.list_offset(topic, partition, client::EARLIEST).await.expect("the log start");
        match records {
            Ok(records) => {
                let value = |value: &[u8]| String::from_utf8_lossy(value).into_owned();
                let pairs = records.iter().map(|r| (r.offset, value(r.value.as_deref().unwrap_or_default())));
                return (start, pairs.collect());
            }
            // Retention deleted records in the meantime.
            Err(e) if e.broker_error() == Some(client::ResponseError::OffsetOutOfRange) => {}
            Err(e) => panic!("{topic}-{partition}: {e}"),
        }
    }
}

/// The directories of all partitions.
fn partitions(dir: &Path) -> Vec<PathBuf> {
    let mut found: Vec<_> = std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path()).collect();
    found.retain(|path| path.is_dir() && path.join("partition.metadata").exists());
    found.sort();
    found
}

/// Checks the partition directories whose name contains `part`.
fn check_disk(dir: &Path, part: &str, growing: bool) -> Found {
    let mut all = Found::default();
    for partition in partitions(dir).into_iter().filter(|path| path.to_string_lossy().contains(part)) {
        all += check_partition(&partition, growing).unwrap_or_else(|why| panic!("{why}"));
    }
    all
}

fn start(listen: &str, dir: &Path) -> Process {
    let dir = dir.to_string_lossy();
    let mut args = vec!["--nodes", "1", "--listen", listen, "--data-dir", &dir, "--test-timeouts"];
    for config in [
        // Acknowledged records must be on disk.
        "log.flush.interval.messages=1",
        "log.segment.bytes=40000",
        "log.retention.check.interval.ms=50",
        // How long the controller waits until it considers the previous process dead.
        "broker.session.timeout.ms=150",
        "broker.heartbeat.interval.ms=40",
        "replica.high.watermark.checkpoint.interval.ms=20",
    ] {
        args.extend(["-c", config]);
    }
    launch_broker(&args)
}

/// The default number of kills. `cargo xtask deep sigkill` sets 300.
const KILLS: u64 = 20;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "slow: kills a broker many times"]
async fn acknowledged_records_survive_every_sigkill() {
    let kills = setting("BELLWETHER_KILLS").unwrap_or(KILLS) as usize;
    let clock = || std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_nanos() as u64;
    let seed = setting("BELLWETHER_SEED").unwrap_or_else(clock);
    println!("BELLWETHER_SEED={seed}");
    let mut random = Rng::new(seed);
    let dump = Dump::find();
    let dir = tempfile::tempdir().unwrap();
    let ports = Ports::reserve(1).unwrap();
    let address = format!("127.0.0.1:{}", ports.numbers().start);
    let mut broker = start(&address, dir.path());
    let config = ClientConfig { backoff: Duration::from_millis(5), ..ClientConfig::default() };
    let client = Client::connect(std::slice::from_ref(&address), config).await.unwrap();
    // Writers send nothing new while the log is checked.
    let open = watch::Sender::new(true);
    let began = Instant::now();
    let (mut checked, mut killed, mut seen) = (0, 0, Found::default());
    let rounds = kills.div_ceil(KILLS_PER_TOPIC);
    for round in 0..rounds {
        // Retention deletes the oldest segments of one of the topics.
        let topics = [("kept", None), ("short", Some(("retention.bytes", "100000")))];
        let mut writers = Vec::new();
        for (i, (name, config)) in topics.into_iter().enumerate() {
            let name = format!("{name}-{round}");
            client.create_topic(&name, PARTITIONS, 1, config.as_slice()).await.unwrap();
            writers.push(Writers::start(&client, &name, seed ^ ((2 * round + i) as u64) << 32, &open));
        }
        for _ in 0..KILLS_PER_TOPIC.min(kills - killed) {
            open.send_replace(true);
            for writers in &writers {
                writers.wait_for_more(writers.acknowledged()).await;
            }
            tokio::time::sleep(Duration::from_micros(random.below(80_000))).await;
            // Dropping the broker kills it.
            drop(broker);
            open.send_replace(false);
            killed += 1;
            broker = start(&address, dir.path());
            seen += check_disk(dir.path(), &format!("-{round}-"), true);
            for writers in &writers {
                checked += writers.check(&client).await;
            }
        }
        drop(writers);
        if round % ROUNDS_PER_DUMP == ROUNDS_PER_DUMP - 1 || round + 1 == rounds {
            // No client knows this address, so the files are exactly as recovery has left them after the last kill.
            drop(broker);
            drop(start("127.0.0.1:0", dir.path()));
            check_disk(dir.path(), "", false);
            dump.read(&partitions(dir.path()));
            broker = start(&address, dir.path());
            if round + 1 < rounds {
                // Delete old topics, or each start would take longer than the previous one.
                for round in round + 1 - ROUNDS_PER_DUMP..=round {
                    for name in ["kept", "short"] {
                        client.delete_topic(&format!("{name}-{round}")).await.unwrap();
                    }
                }
            }
        }
    }
    stop(broker);
    // Also check the files after a clean shutdown.
    let closed = check_disk(dir.path(), "", false);
    dump.read(&partitions(dir.path()));
    let seconds = began.elapsed().as_secs_f64();
    println!(
        "{killed} kills in {seconds:.1} s: {checked} times an acknowledged record was found again; files seen {seen:?}, left {closed:?}"
    );
    assert!(closed.segments > 2 * PARTITIONS as usize && closed.snapshots > 2, "{closed:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_killed_while_creating_topics_restarts() {
    const PARTITIONS: i32 = 20;
    let kills = setting("BELLWETHER_KILLS").unwrap_or(KILLS) / 10;
    let mut random = Rng::new(setting("BELLWETHER_SEED").unwrap_or(1));
    let dir = tempfile::tempdir().unwrap();
    let ports = Ports::reserve(1).unwrap();
    let address = format!("127.0.0.1:{}", ports.numbers().start);
    let mut broker = start(&address, dir.path());
    let config = ClientConfig { backoff: Duration::from_millis(5), ..ClientConfig::default() };
    let client = Client::connect(std::slice::from_ref(&address), config).await.unwrap();
    for kill in 0..kills {
        let topic = format!("t-{kill}");
        let creating = client.create_topic(&topic, PARTITIONS, 1, &[]);
        let killed = async {
            tokio::time::sleep(Duration::from_micros(random.below(60_000))).await;
            drop(broker);
            start(&address, dir.path())
        };
        let (created, again) = tokio::join!(creating, killed);
        broker = again;
        created.unwrap();
        let mut producer = Producer::new(&client, ProducerConfig::plain(Acks::All));
        for partition in 0..PARTITIONS {
            let delivered = producer.send(&topic, partition, vec!["x".into()]).await.outcome().await.unwrap();
            assert_eq!(delivered.base_offset, Some(0), "{topic}-{partition}");
        }
    }
    stop(broker);
}
