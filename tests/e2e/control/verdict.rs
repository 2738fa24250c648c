//! The verdict on a running cluster, and its trace file.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::time::Duration;

use bellwether_broker::Config;
use bellwether_client::{Acks, Protocol, ResponseError};
use bellwether_control::{Local, Recorder, Requests, Target, TraceRecorder, Verdicts};
use bellwether_trace::{Event, TopicPartition};
use bellwether_wire::batch::build;
use serde_json::{Value, json};

use super::Controlled;
use super::application::{Application, LONG, attempt, batch, cluster, each};
use super::client::{Client, by_partition, produce};
use crate::common::assert_valid;

#[track_caller]
fn good_verdict(kafka: &Controlled) -> Value {
    let verdict = kafka.get("/verdict");
    assert!(verdict["ok"] == true && verdict["complete"] == true && verdict["events"] != 0, "{verdict:#}");
    verdict
}

#[test]
fn a_verdict_names_the_guarantees_that_do_not_apply() {
    let kafka = cluster(3, LONG, "--verify -c min.insync.replicas=2 --topic safe --topic hasty --topic single:1:1");
    kafka.post("/topics", json!({"name": "thin", "configs": {"min.insync.replicas": "1"}}));
    kafka.post("/topics", json!({"name": "unclean", "configs": {"unclean.leader.election.enable": "true"}}));
    let app = Application::new(&kafka, "app");
    app.transact("safe", true);
    app.write("hasty", Acks::One, &["a"]);
    let expected = [
        ("hasty", "acks.all-is-durable", "acks=1"),
        ("hasty", "producer.in-order", "not idempotent"),
        ("hasty", "producer.no-duplicate", "not idempotent"),
        ("single", "acks.all-is-durable", "replication factor of 1"),
        ("single", "replication.consistent-read", "replication factor of 1"),
        ("thin", "acks.all-is-durable", "min.insync.replicas=1"),
        ("thin", "replication.consistent-read", "min.insync.replicas=1"),
        ("unclean", "acks.all-is-durable", "unclean.leader.election.enable"),
        ("unclean", "replication.consistent-read", "unclean.leader.election.enable"),
    ];
    let verdict = good_verdict(&kafka);
    assert_eq!(each(&verdict["not_guaranteed"], "/topic"), json!(expected.map(|(topic, ..)| topic)));
    for (entry, (_, id, words)) in verdict["not_guaranteed"].as_array().unwrap().iter().zip(expected) {
        assert!(entry["id"] == id && entry["why"].as_str().unwrap().contains(words), "{entry}");
    }
    assert_eq!(verdict["lost"], json!([]));
}

#[test]
fn a_power_cut_loses_only_what_was_not_guaranteed() {
    let kafka = cluster(1, 1000, "--verify --topic t");
    kafka.post("/topics", json!({"name": "flushed", "configs": {"flush.messages": "1"}}));
    let app = Application::new(&kafka, "app");
    for topic in ["flushed", "t"] {
        app.send(topic, Acks::All, batch([(None, None); 3], 1));
    }
    kafka.clear(&kafka.fault(json!({"kind": "kill", "lose_unflushed": true})));
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    let verdict = good_verdict(&kafka);
    assert_eq!(verdict["lost"], json!([{"topic": "t", "partition": 0, "acks": -1, "records": 3}]));
    assert_eq!(each(&verdict["not_guaranteed"], "/topic"), json!(["t", "t"]));
    app.runtime.block_on(app.client.delete_topic("t")).unwrap();
    assert_eq!(good_verdict(&kafka)["lost"], verdict["lost"], "deleting the topic does not undo the loss");
}

#[test]
fn a_record_that_a_full_disk_refused_is_not_lost() {
    let kafka = cluster(1, 1000, "--verify --topic t");
    let app = Application::new(&kafka, "app");
    app.write("t", Acks::All, &["a"]);
    let full = kafka.fault(json!({"kind": "disk-full"}));
    app.runtime.block_on(attempt(&app.client, "t", 0, Acks::All, batch([(None, None)], -1))).unwrap_err();
    kafka.clear(&full);
    app.write("t", Acks::All, &["b"]);
    assert_eq!(good_verdict(&kafka)["lost"], json!([]));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_broker_without_a_rule_fails_until_the_next_reset() {
    let rule = bellwether_trace::Rule::IdempotenceWindow.id();
    let kafka = cluster(1, LONG, &format!("--verify --topic t --mutant {rule}"));
    let app = Application::new(&kafka, "app");
    app.send("t", Acks::All, batch([(None, None)], 1));
    good_verdict(&kafka);
    let _ = app.runtime.block_on(attempt(&app.client, "t", 0, Acks::All, batch([(None, None)], 1)));
    let verdict = kafka.get("/verdict");
    assert_eq!((&verdict["ok"], each(&verdict["violations"], "/id")), (&json!(false), json!([rule])), "{verdict}");
    kafka.post("/reset", json!({}));
    good_verdict(&kafka);
}

/// Sends batches of one record to `t`, each once and over one connection. Returns their errors.
fn send_sequences<const N: usize>(kafka: &Controlled, sequences: [i32; N]) -> [Option<ResponseError>; N] {
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    let mut connection = Client::connect(&kafka.bootstrap);
    sequences.map(|sequence| send_sequence(&mut connection, sequence))
}

fn send_sequence(connection: &mut Client, sequence: i32) -> Option<ResponseError> {
    let mut request = produce(&[0]);
    request.topic_data[0].partition_data[0].records = Some(build(&[(None, None, -1)], 7, 0, sequence));
    let (_, code) = by_partition(&connection.call(9, request), "error_code")[0];
    ResponseError::try_from_code(code as i16)
}

fn refuse_once(kafka: &Controlled, error: &str) {
    kafka.fault(json!({"kind": "error", "api": "Produce", "error": error, "times": 1}));
}

#[test]
fn no_batch_overtakes_a_first_batch_that_will_be_retried() {
    let kafka = cluster(1, LONG, "--verify --topic t");
    refuse_once(&kafka, "NOT_ENOUGH_REPLICAS");
    let errors = [Some(ResponseError::NotEnoughReplicas), Some(ResponseError::OutOfOrderSequenceNumber), None, None];
    assert_eq!(send_sequences(&kafka, [0, 1, 0, 1]), errors);
    good_verdict(&kafka);
}

#[test]
fn a_refused_first_batch_does_not_hold_back_a_topic_that_is_created_again() {
    let kafka = cluster(1, LONG, "--verify --topic t");
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    let mut connection = Client::connect(&kafka.bootstrap);
    refuse_once(&kafka, "NOT_LEADER_OR_FOLLOWER");
    assert_eq!(send_sequence(&mut connection, 0), Some(ResponseError::NotLeaderOrFollower));
    // The retry comes over another connection, as it does if the leader has moved.
    assert_eq!(send_sequences(&kafka, [0]), [None]);

    let app = Application::new(&kafka, "app");
    app.runtime.block_on(async {
        app.client.delete_topic("t").await.unwrap();
        app.client.create_topic("t", 1, 1, &[]).await.unwrap();
    });
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    assert_eq!(send_sequence(&mut connection, 1), None);
    good_verdict(&kafka);
}

#[test]
fn an_empty_log_takes_a_later_batch_if_the_earlier_ones_are_gone_for_good() {
    let kafka = cluster(1, LONG, "--verify --topic t");
    refuse_once(&kafka, "MESSAGE_TOO_LARGE");
    assert_eq!(send_sequences(&kafka, [0, 1]), [Some(ResponseError::MessageTooLarge), None]);
    good_verdict(&kafka);

    kafka.post("/reset", json!({}));
    assert_eq!(send_sequences(&kafka, [2, 2, 3, 5]), [None, None, None, Some(ResponseError::OutOfOrderSequenceNumber)]);
    good_verdict(&kafka);
}

#[test]
fn the_model_explains_a_cluster_whose_eligible_leader_replicas_are_switched() {
    let kafka = cluster(3, 1000, "--verify -c min.insync.replicas=2 --topic t");
    let app = Application::new(&kafka, "app");
    for level in [0, 1] {
        let feature = "eligible.leader.replicas.version";
        app.runtime.block_on(async {
            match level {
                0 => app.client.downgrade_feature(feature, level).await.unwrap(),
                _ => app.client.upgrade_feature(feature, level).await.unwrap(),
            }
        });
        let stops = [2, 3].map(|node| kafka.fault(json!({"kind": "stop", "node": node})));
        stops.iter().for_each(|stop| _ = kafka.clear(stop));
        kafka.wait(json!({"until": "in-sync", "topic": "t"}));
        app.write("t", Acks::All, &["a"]);
    }
    assert_eq!(good_verdict(&kafka)["lost"], json!([]));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_verdict_notices_that_the_first_batch_of_a_producer_is_lost() {
    let rule = bellwether_trace::Rule::IdempotenceFirstSequence.id();
    let kafka = cluster(1, LONG, &format!("--verify --topic t --mutant {rule}"));
    refuse_once(&kafka, "NOT_ENOUGH_REPLICAS");
    assert_eq!(send_sequences(&kafka, [0, 1]), [Some(ResponseError::NotEnoughReplicas), None]);
    let verdict = kafka.get("/verdict");
    assert_eq!((&verdict["ok"], each(&verdict["violations"], "/id")), (&json!(false), json!([rule])), "{verdict}");
    assert!(verdict["summary"].as_str().unwrap().contains("producer.keeps-first"), "{verdict}");
}

#[test]
fn a_run_that_the_oracle_has_not_seen_from_its_start_is_never_ok() {
    let dir = tempfile::tempdir().unwrap();
    let flags = ["--verify", "--topic", "t", "--data-dir", dir.path().to_str().unwrap()];
    let unverified = Controlled::broker(&flags[1..]);
    assert_eq!(unverified.call("GET", "/verdict", Value::Null).0, 409);
    unverified.finish();
    let verdict = Controlled::broker(&flags).get("/verdict");
    assert_eq!(json!([verdict["ok"], verdict["complete"], verdict["violations"]]), json!([false, false, []]));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_oracle_that_falls_too_far_behind_is_incomplete_until_the_next_reset() {
    let recorder = Recorder::new(true, None, None, Vec::new(), vec![1]).unwrap();
    let mut config = Config::default();
    config.set("listeners", "PLAINTEXT://127.0.0.1:0").unwrap();
    let verdicts = Verdicts::new(Some(recorder.clone()));
    let local = Local::start(Some(1), &config, recorder.clone(), Requests::new(verdicts.clone())).await.unwrap();
    local.ready().await.unwrap();
    recorder.sink(1).record(1, std::iter::repeat_n(Event::GroupUnload { tp: TopicPartition::METADATA }, 500_001));
    let verdict = verdicts.on_broker(&*local).await.unwrap();
    assert_eq!(json!([verdict["ok"], verdict["complete"], verdict["violations"]]), json!([false, false, []]));
    local.reset().await.unwrap();
    assert_eq!(verdicts.on_broker(&*local).await.unwrap()["ok"], true);
    local.shutdown().await;
}

/// BELLWETHER_FAULTS sets the number of faults, which is also their seed.
#[test]
fn random_node_faults_under_load_leave_good_verdicts_and_a_valid_trace() {
    let faults: usize = std::env::var("BELLWETHER_FAULTS").map_or(5, |n| n.parse().unwrap());
    let dir = tempfile::tempdir().unwrap();
    let trace = dir.path().join("trace.ndjson");
    let flags = format!("--verify --topic t:3 -c min.insync.replicas=2 --trace {}", trace.display());
    let kafka = cluster(3, 1000, &flags);
    let app = Application::new(&kafka, "app");
    app.write("t", Acks::All, &["first"]);
    app.join("old", Protocol::Classic, None).send_replace(Some(1));
    app.join("new", Protocol::Consumer, None).send_replace(Some(1));
    for (partition, acks) in (0..).zip([Acks::All, Acks::All, Acks::One]) {
        let client = app.client.sibling();
        app.runtime.spawn(async move {
            loop {
                let _ = attempt(&client, "t", partition, acks, batch([(None, None); 2], -1)).await;
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        });
    }
    let kinds = [
        json!({"kind": "kill"}),
        json!({"kind": "pause"}),
        json!({"kind": "stop"}),
        json!({"kind": "cut", "from": "nodes"}),
        json!({"kind": "kill", "lose_unflushed": true}),
        json!({"kind": "cut", "from": "nodes", "direction": "in"}),
        json!({"kind": "disk-slow", "ms": 20}),
        json!({"kind": "disk-full"}),
    ];
    for (round, mut fault) in kinds.into_iter().cycle().take(faults).enumerate() {
        let random = BuildHasherDefault::<DefaultHasher>::new().hash_one((faults, round));
        fault["node"] = (random % 3 + 1).into();
        let fault = kafka.fault(fault);
        // Verdicts at arbitrary moments. Their timing does not matter.
        for _ in 0..1 << (random % 5) {
            std::thread::sleep(Duration::from_millis(100));
            good_verdict(&kafka);
        }
        kafka.clear(&fault);
    }
    kafka.wait(json!({"until": "in-sync", "topic": "t"}));
    drop(app);
    let before = good_verdict(&kafka)["events"].as_u64().unwrap();
    kafka.post("/reset", json!({}));
    kafka.fault(json!({"kind": "kill", "node": 2}));
    let after = good_verdict(&kafka)["events"].as_u64().unwrap();
    kafka.finish();
    assert!(assert_valid(&[trace]) > before + after);
}
