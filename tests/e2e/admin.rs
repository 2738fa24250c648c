//! Partitions move, leaders change and configurations are altered while records are written. Every acknowledged record
//! must be found, and the oracle must accept every step.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use bellwether_client::{self as client, Acks, ClientConfig, Producer, ProducerConfig};
use bellwether_env::sim::Rng;
use bellwether_oracle::validate_files;
use bellwether_wire::{ResponseError, batch};
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use serde_json::{Value, json};

use crate::common::{Client, assert_valid, python, records};
use crate::support::{BELLWETHER, launch_broker, stop};

const TOPIC: &str = "e2e";
const TWICE: &str = "twice";
const PARTITIONS: i32 = 6;
const LEADER_CHANGES: i32 = 200;
const WITHIN: Duration = Duration::from_secs(30);

/// Sends one random administrative request for partitions 0 to 5 and three brokers. Errors that only say that the
/// request is pointless at the moment are ignored.
async fn operate(look: &client::Client, rng: &mut Rng) -> &'static str {
    let partition = rng.index(6) as i32;
    let (what, outcome) = match rng.index(6) {
        0 | 1 => {
            let mut replicas = vec![1, 2, 3];
            replicas.rotate_left(rng.index(3));
            replicas.truncate(2 + rng.index(2));
            ("reassign", look.reassign(TOPIC, partition, Some(&replicas)).await)
        }
        2 => ("cancel", look.reassign(TOPIC, partition, None).await),
        3 | 4 => ("elect", look.elect_leader(TOPIC, partition, false).await),
        _ => {
            let (name, min_isr) = ("min.insync.replicas", ["2", "3"][rng.index(2)]);
            let outcome = match rng.index(3) {
                0 => look.alter_config(TOPIC, name, Some(min_isr)).await,
                // Falls back to the default for all brokers.
                1 => look.alter_config(TOPIC, name, None).await,
                _ => look.alter_brokers_config(name, Some(min_isr)).await,
            };
            ("configure", outcome)
        }
    };
    if check_outcome(what, outcome) { what } else { "nothing" }
}

/// Accepts errors of requests that come at a bad time, because they are pointless at the moment or a broker is down.
/// Returns whether the request succeeded.
fn check_outcome(what: &str, outcome: Result<(), client::ClientError>) -> bool {
    use client::ResponseError::*;
    let idle = [
        NoReassignmentInProgress,
        InvalidReplicaAssignment,
        ElectionNotNeeded,
        PreferredLeaderNotAvailable,
        EligibleLeadersNotAvailable,
    ];
    if let Err(error) = &outcome {
        let idle = error.broker_error().is_some_and(|e| idle.contains(&e));
        assert!(idle || error.is_retriable(), "{what}: {error}");
    }
    outcome.is_ok()
}

#[test]
#[ignore = "slow: moves partitions of a real cluster under load"]
fn partitions_move_and_leaders_change_while_records_are_written_and_a_broker_is_killed() {
    let dir = tempfile::tempdir().unwrap();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let mut cluster = runtime.block_on(Cluster::start(ClusterSpec::new(BELLWETHER, dir.path()))).unwrap();
    let bootstrap = cluster.bootstrap();
    // Not idempotent: librdkafka takes NOT_LEADER_OR_FOLLOWER to mean "not written", and batches the records
    // differently. If they were written after all, which also happens with Kafka, it acknowledges them without an
    // offset, or starts a new epoch and writes duplicates.
    let mut client = Client::start(&bootstrap.join(","), records(), false, 6);
    client.wait_for("versions");
    let done = runtime.block_on(async {
        let look = client::Client::connect(&bootstrap, ClientConfig::default()).await.unwrap();
        look.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.len() == 6).await.unwrap();
        look.alter_brokers_config("min.insync.replicas", Some("2")).await.unwrap();
        let mut rng = Rng::new(0x5eed);
        let mut done = std::collections::BTreeMap::new();
        for step in 0..60 {
            if step == 30 {
                cluster.kill(2).unwrap();
            }
            if step == 45 {
                cluster.restart(2).await.unwrap();
            }
            *done.entry(operate(&look, &mut rng).await).or_insert(0) += 1;
            tokio::time::sleep(Duration::from_millis(80)).await;
        }
        // Restore the initial state, which also ends reassignments in progress.
        look.alter_config(TOPIC, "min.insync.replicas", Some("2")).await.unwrap();
        for partition in 0..6 {
            look.reassign(TOPIC, partition, Some(&[1, 2, 3])).await.unwrap();
        }
        let whole = |t: &client::Topic| t.partitions.values().all(|p| p.replicas == [1, 2, 3] && p.isr.len() == 3);
        look.wait_for_topic(TOPIC, WITHIN, whole).await.unwrap();
        done
    });
    let (judgement, failed) = client.finish();
    runtime.block_on(cluster.stop()).unwrap();
    assert_eq!((judgement.anomalies, failed), (vec![], 0));
    assert_eq!((judgement.acknowledged, judgement.found), (records() as u64, records() as u64));
    for what in ["reassign", "elect", "configure"] {
        assert!(done.get(what).is_some_and(|n| *n > 0), "{what} did not happen: {done:?}");
    }
    let events = assert_valid(cluster.traces());
    println!("{} records kept, {done:?}, {events} events valid", judgement.found);
}

#[test]
fn confluent_kafkas_admin_client_works() {
    let dir = tempfile::tempdir().unwrap();
    let trace = dir.path().join("trace.ndjson");
    let path = trace.to_string_lossy();
    let broker = launch_broker(&["--nodes", "3", "--listen", "127.0.0.1:0", "--test-timeouts", "--trace", &path]);
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clients/administer.py");
    let output = Command::new(python()).arg(script).arg(broker.bootstrap()).output().unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{text}{}", String::from_utf8_lossy(&output.stderr));
    let messages: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let expected = [
        json!(["described", "1", "DYNAMIC_DEFAULT_BROKER_CONFIG"]),
        json!(["altered", "2", "DYNAMIC_TOPIC_CONFIG"]),
        json!(["kept", "604800000"]),
        json!(["refused", "INVALID_CONFIG"]),
        json!(["elected", "ELECTION_NOT_NEEDED"]),
        json!(["broker", "1"]),
        json!(["group", "7000", "GROUP_CONFIG"]),
        json!(["running", "70000", "DYNAMIC_BROKER_CONFIG"]),
        json!(["read-only", "Cannot update these configs dynamically: [num.partitions]"]),
        json!(["done"]),
    ];
    assert_eq!(messages, expected);
    stop(broker);
    assert_valid(&[trace]);
}

/// An operator who moves leaders.
struct Operator(client::Client);

impl Operator {
    /// Moves the leadership of each partition: makes the next replica the preferred one, and elects it.
    async fn rotate(&self, round: usize) {
        for partition in 0..PARTITIONS {
            let mut replicas = vec![1, 2, 3];
            replicas.rotate_left((round + partition as usize) % 3);
            // A third of the time, a partition temporarily has two replicas.
            replicas.truncate(if (round + partition as usize).is_multiple_of(3) { 2 } else { 3 });
            check_outcome("reassign", self.0.reassign(TOPIC, partition, Some(&replicas)).await);
            check_outcome("elect", self.0.elect_leader(TOPIC, partition, false).await);
        }
    }

    async fn min_isr(&self, value: &str) {
        check_outcome("configure", self.0.alter_config(TOPIC, "min.insync.replicas", Some(value)).await);
    }

    /// Assigns all three brokers to every partition again, and waits until all are in sync.
    async fn settle(&self) -> client::Topic {
        for partition in 0..PARTITIONS {
            check_outcome("reassign", self.0.reassign(TOPIC, partition, Some(&[1, 2, 3])).await);
        }
        let whole = |t: &client::Topic| t.partitions.values().all(|p| p.replicas == [1, 2, 3] && p.isr.len() == 3);
        self.0.wait_for_topic(TOPIC, WITHIN, whole).await.unwrap()
    }
}

/// The number of leader epochs that the partitions have started.
fn leader_changes(topic: &client::Topic) -> i32 {
    topic.partitions.values().map(|p| p.leader_epoch).sum()
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: 200 changes of leader"]
    fn two_hundred_leader_changes_lose_nothing_and_the_oracle_accepts_them() {
        let dir = tempfile::tempdir().unwrap();
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let mut cluster = runtime.block_on(Cluster::start(ClusterSpec::new(BELLWETHER, dir.path()))).unwrap();
        let bootstrap = cluster.bootstrap();
        // Not idempotent: librdkafka takes NOT_LEADER_OR_FOLLOWER to mean "not written", and starts a new epoch.
        let mut client = Client::start(&bootstrap.join(","), 2 * records(), false, 20);
        client.wait_for("versions");
        let begun = Instant::now();
        let changes = runtime.block_on(async {
            let operator = Operator(client::Client::connect(&bootstrap, ClientConfig::default()).await.unwrap());
            operator.0.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.len() == PARTITIONS as usize).await.unwrap();
            // Another producer, which is idempotent, sends every second batch twice, as if the first response had been
            // lost.
            operator.0.create_topic(TWICE, 1, 3, &[("min.insync.replicas", "2")]).await.unwrap();
            let config = ProducerConfig { repeat_every: 2, ..ProducerConfig::idempotent() };
            let mut producer = Producer::new(&operator.0.sibling(), config);
            let mut round = 0;
            let mut changes = 0;
            while changes < LEADER_CHANGES {
                round += 1;
                operator.rotate(round).await;
                for _ in 0..2 {
                    let delivery = producer.send(TWICE, 0, vec![round.to_string().into()]).await;
                    delivery.outcome().await.unwrap();
                }
                let node = 1 + (round % 3) as i32;
                match round % 4 {
                    // Kill the node while min.insync.replicas is 2 or 3. With 3, writes have to wait until the node is
                    // back.
                    1 => {
                        operator.min_isr(if round % 8 == 1 { "3" } else { "2" }).await;
                        cluster.kill(node).unwrap();
                        tokio::time::sleep(Duration::from_millis(700)).await;
                        cluster.restart(node).await.unwrap();
                        operator.min_isr("2").await;
                    }
                    3 => {
                        cluster.terminate(node).await.unwrap();
                        cluster.restart(node).await.unwrap();
                    }
                    _ => {}
                }
                changes = leader_changes(&operator.settle().await);
            }
            let kept = operator.0.read_all(TWICE, 0).await.unwrap().len();
            assert_eq!(kept, 2 * round, "each record is there once");
            // A producer that skips a batch is rejected.
            let (id, epoch) = operator.0.init_producer_id().await.unwrap();
            let batch = |sequence| batch::build(&[(None, Some("once".into()), -1)], id, epoch, sequence);
            let client = operator.0.sibling();
            client.produce_batch(TWICE, 0, Acks::All, batch(0)).await.unwrap();
            let refused = client.produce_batch(TWICE, 0, Acks::All, batch(2)).await.unwrap_err();
            assert_eq!(refused.broker_error(), Some(ResponseError::OutOfOrderSequenceNumber));
            changes
        });
        println!("{changes} leader changes after {:?}", begun.elapsed());
        let (judgement, failed) = client.finish();
        runtime.block_on(cluster.stop()).unwrap();
        assert_eq!((judgement.anomalies, failed), (vec![], 0));
        assert_eq!(judgement.acknowledged, judgement.found);

        let verdicts = validate_files(cluster.traces()).unwrap();
        let [verdict] = &verdicts[..] else { panic!("one run") };
        assert!(verdict.accepted, "{:#?}", verdict.rejected_at);
        println!("{} events, missing outcomes: {:?}", verdict.events(), verdict.coverage.missing_outcomes());
        assert_eq!(verdict.coverage.missing_actions(), Vec::<&str>::new());
    }
}
