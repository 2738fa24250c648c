//! Faults of nodes, jumps in time and resets, as a client sees them.

use std::io::ErrorKind;
use std::time::{Duration, UNIX_EPOCH};

use bellwether_client::raw::RawConnection;
use bellwether_client::{
    Acks, Client, ClientConfig, ClientError, ResponseError, TransactionProtocol, TransactionalProducer,
};
use bellwether_wire::batch;
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};

use super::{Controlled, TIMEOUT};

const HOUR_MS: u64 = 3_600_000;
/// How long a test looks for something that must not happen.
const A_WHILE: Duration = Duration::from_millis(300);

async fn connect(kafka: &Controlled) -> Client {
    let bootstrap: Vec<_> = kafka.bootstrap.split(',').map(String::from).collect();
    let config = ClientConfig { request_timeout: TIMEOUT, retry_timeout: TIMEOUT, ..ClientConfig::default() };
    Client::connect(&bootstrap, config).await.unwrap()
}

/// Writes one record, without retries.
async fn write(client: &Client, topic: &str) -> Result<Option<i64>, ClientError> {
    let now = UNIX_EPOCH.elapsed().unwrap().as_millis() as i64;
    client.produce_batch(topic, 0, Acks::All, batch::build(&[(None, Some("value".into()), now)], -1, -1, -1)).await
}

/// The start and the end of a log, as a new client sees them.
async fn extent(kafka: &Controlled, topic: &str) -> (i64, i64) {
    kafka.wait(json!({"until": "leader", "topic": topic}));
    let client = connect(kafka).await;
    (client.list_offset(topic, 0, -2).await.unwrap(), client.list_offset(topic, 0, -1).await.unwrap())
}

/// The number of records in `t`, according to the control address.
fn stored(kafka: &Controlled) -> usize {
    kafka.get("/records?topic=t&partition=0")["records"].as_array().unwrap().len()
}

async fn eventually(mut holds: impl AsyncFnMut() -> bool) {
    let wait = async {
        while !holds().await {
            sleep(Duration::from_millis(10)).await;
        }
    };
    timeout(TIMEOUT, wait).await.unwrap();
}

fn assert_good_verdict(kafka: &Controlled) {
    let verdict = kafka.get("/verdict");
    assert_eq!(verdict["ok"], true, "{verdict}");
}

/// Two single-node clusters with the topic `t`: one keeps its data in memory, and the other in this directory.
fn on_both_disks(dir: &tempfile::TempDir) -> impl Iterator<Item = Controlled> {
    let disks = [vec![], vec!["--data-dir", dir.path().to_str().unwrap()]];
    // A killed node must not have to wait for its old session.
    let flags = ["--verify", "--topic", "t", "-c", "broker.session.timeout.ms=600000"];
    disks.into_iter().map(move |disk| Controlled::broker(&[&disk[..], &flags].concat()))
}

#[test]
fn a_single_node_without_a_control_address_does_not_wait_for_its_old_session_either() {
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().to_str().unwrap();
    let flags = ["--listen", "127.0.0.1:0", "--data-dir", data, "-c", "broker.session.timeout.ms=600000"];
    crate::support::launch_broker(&flags).kill();
    assert!(crate::support::launch_broker(&flags).ready_line().is_some());
}

#[tokio::test]
async fn only_a_power_cut_loses_records_and_only_unflushed_ones() {
    for kafka in on_both_disks(&tempfile::tempdir().unwrap()) {
        let power_cut = json!({"kind": "kill", "lose_unflushed": true});
        // The stop flushes the first record, and nothing flushes the other two.
        for (fault, left) in [(json!({"kind": "stop"}), 1), (json!({"kind": "kill"}), 2), (power_cut, 1)] {
            write(&connect(&kafka).await, "t").await.unwrap();
            let fault = kafka.fault(fault);
            assert_eq!(
                RawConnection::connect(&kafka.bootstrap, TIMEOUT).unwrap_err().kind(),
                ErrorKind::ConnectionRefused
            );
            kafka.clear(&fault);
            assert_eq!(extent(&kafka, "t").await, (0, left), "{fault}");
        }
        assert_good_verdict(&kafka);
    }
}

#[tokio::test]
async fn a_full_disk_refuses_records_until_the_fault_is_cleared() {
    for kafka in on_both_disks(&tempfile::tempdir().unwrap()) {
        let client = connect(&kafka).await;
        write(&client, "t").await.unwrap();
        let fault = kafka.fault(json!({"kind": "disk-full"}));
        assert_eq!(write(&client, "t").await.unwrap_err().broker_error(), Some(ResponseError::KafkaStorageError));
        kafka.clear(&fault);
        assert_eq!(extent(&kafka, "t").await, (0, 1));
        assert_eq!(write(&connect(&kafka).await, "t").await.unwrap(), Some(1));
        assert_good_verdict(&kafka);
    }
}

#[tokio::test]
async fn pauses_cuts_and_slow_disks_hold_a_write_back_until_they_are_cleared() {
    let kafka = Controlled::broker(&["--topic", "t"]);
    let client = connect(&kafka).await;
    write(&client, "t").await.unwrap();
    for (fault, stored_meanwhile) in [
        (json!({"kind": "cut", "direction": "in"}), Some(1)),
        (json!({"kind": "cut", "direction": "out"}), Some(3)),
        (json!({"kind": "pause"}), None),
        (json!({"kind": "disk-slow", "ms": 60_000}), None),
    ] {
        let fault = kafka.fault(fault);
        let mut written = std::pin::pin!(write(&client, "t"));
        assert!(timeout(A_WHILE, &mut written).await.is_err(), "{fault}");
        eventually(async || stored_meanwhile.is_none_or(|records| stored(&kafka) == records)).await;
        kafka.clear(&fault);
        written.await.unwrap();
    }
}

#[test]
fn a_node_that_the_others_do_not_hear_leaves_the_isr_and_returns() {
    let kafka = Controlled::broker(&["--nodes", "3", "--test-timeouts", "--verify", "--topic", "t"]);
    let in_sync = |replicas: u32| kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": replicas}));
    for fault in
        [json!({"kind": "cut", "node": 3, "from": "nodes", "direction": "out"}), json!({"kind": "pause", "node": 1})]
    {
        let fault = kafka.fault(fault);
        in_sync(2);
        kafka.clear(&fault);
        in_sync(3);
    }
    assert_good_verdict(&kafka);
}

#[tokio::test]
async fn a_jump_expires_what_is_due_and_nothing_else() {
    let often = ["-c", "log.retention.check.interval.ms=10", "-c", "log.initial.task.delay.ms=0"];
    let kafka = Controlled::broker(&[&often[..], &["--verify", "--topic", "t", "--topic", "open"]].concat());
    let client = connect(&kafka).await;
    write(&client, "t").await.unwrap();
    let mut producer = TransactionalProducer::new(&client, "tx", TransactionProtocol::Kip890, Duration::from_secs(900));
    producer.init().await.unwrap();
    producer.write("open", 0, "value".into()).await.unwrap();

    kafka.fault(json!({"kind": "jump", "ms": HOUR_MS}));
    assert!(producer.end(true).await.is_err(), "the transaction has timed out");
    eventually(async || client.last_stable_offset("open", 0).await.unwrap() == 2).await;
    assert_eq!(extent(&kafka, "t").await, (0, 1));

    kafka.fault(json!({"kind": "jump", "ms": 7 * 24 * HOUR_MS}));
    assert_eq!(extent(&kafka, "t").await, (1, 1));
    write(&client, "t").await.unwrap();
    sleep(A_WHILE).await;
    assert_eq!(extent(&kafka, "t").await, (1, 2), "a record with the client's time is not a week old");
    assert_good_verdict(&kafka);
}

#[tokio::test]
async fn a_log_is_compacted_as_if_the_time_of_a_jump_had_passed() {
    let settings =
        ["log.cleanup.policy=compact", "log.cleaner.backoff.ms=10", "log.cleaner.min.compaction.lag.ms=60000"];
    let flags = Vec::from_iter(settings.into_iter().flat_map(|setting| ["-c", setting]).chain(["--topic", "t"]));
    let kafka = Controlled::broker(&flags);
    let client = connect(&kafka).await;
    let put = async |key: &'static str| {
        let now = UNIX_EPOCH.elapsed().unwrap().as_millis() as i64;
        let batch = batch::build(&[(Some(key.into()), Some("value".into()), now)], -1, -1, -1);
        client.produce_batch("t", 0, Acks::All, batch).await.unwrap();
    };
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    put("old").await;
    put("old").await;

    kafka.fault(json!({"kind": "jump", "ms": 8 * 24 * HOUR_MS}));
    put("new").await;
    put("new").await;
    eventually(async || stored(&kafka) == 3).await;
}

#[tokio::test]
async fn a_reset_ends_faults_and_empties_topics_but_reuses_no_producer_id() {
    for kafka in on_both_disks(&tempfile::tempdir().unwrap()) {
        let mut ids = Vec::new();
        for kind in ["pause", "kill", "disk-full", "cut"] {
            kafka.post("/topics", json!({"name": "other"}));
            let client = connect(&kafka).await;
            assert_eq!(write(&client, "t").await.unwrap(), Some(0));
            let (id, _) = client.init_producer_id().await.unwrap();
            assert!(!ids.contains(&id), "{id} again");
            ids.push(id);
            kafka.fault(json!({"kind": kind}));
            kafka.post("/reset", json!({}));
            assert_eq!(kafka.call("GET", "/records?topic=other&partition=0", Value::Null).0, 404);
        }
        assert_eq!(extent(&kafka, "t").await, (0, 0));
        assert_good_verdict(&kafka);
    }
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn resets_leave_no_descriptors_behind() {
    let kafka = Controlled::broker(&["--topic", "t"]);
    let open = || std::fs::read_dir(format!("/proc/{}/fd", kafka.process.id())).unwrap().count();
    let before = open();
    for _ in 0..20 {
        connect(&kafka).await.coordinator("group").await.unwrap();
        kafka.post("/reset", json!({}));
    }
    eventually(async || open() < before + 10).await;
}

#[tokio::test]
async fn the_broker_ends_with_its_standard_input_even_if_nodes_are_paused_or_down() {
    let kafka = Controlled::broker(&["--nodes", "3", "--verify"]);
    kafka.fault(json!({"kind": "pause", "node": 2}));
    kafka.fault(json!({"kind": "kill", "node": 3}));
    kafka.finish();
}

#[tokio::test]
async fn a_node_that_waits_for_its_disk_can_jump_and_be_killed() {
    let kafka = Controlled::broker(&["--topic", "t"]);
    for fault in [json!({"kind": "jump", "ms": 8 * 24 * HOUR_MS}), json!({"kind": "kill"})] {
        let client = connect(&kafka).await;
        kafka.fault(json!({"kind": "disk-slow", "ms": 60_000}));
        assert!(timeout(A_WHILE, write(&client, "t")).await.is_err());
        kafka.fault(fault);
        kafka.delete("/faults");
    }
    kafka.wait(json!({"until": "ready"}));
    let log = kafka.process.stderr();
    assert!(!log.contains("panicked"), "{log}");
}
