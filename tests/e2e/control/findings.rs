//! The verdict on the application, the time line, and the causes that a wait names.

use std::time::Duration;

use bellwether_client::{Acks, Consumer, Protocol, TransactionProtocol, TransactionalProducer};
use serde_json::{Value, json};

use super::application::{Application, LONG, SHORT, attempt, batch, cluster, each};
use super::cluster::{assert_fails, assert_unmet, eventually};
use super::{Controlled, TIMEOUT};

/// Waits until these are the findings, each as its kind, client, offset and key.
#[track_caller]
fn assert_found(kafka: &Controlled, expected: Value) {
    let short = |found: &Value| json!([found["kind"], found["client_id"], found["offset"], found["key"]]);
    let all = || kafka.get("/application")["application"].as_array().unwrap().iter().map(short).collect();
    eventually(all, |all| *all == expected);
}

fn write(app: &Application, acks: Acks, key: &str, producer: i64) {
    app.send("t", acks, batch([(Some(key.as_bytes()), Some(&b"v"[..]))], producer));
}

/// Fetches once, as a member of the group `g` does after it has got the partition.
fn read(app: &Application, from: i64) {
    app.runtime.block_on(async {
        app.client.committed("g", "t", 1).await.unwrap();
        Consumer::new(&app.client, "t", 0, from, Duration::ZERO).poll().await.unwrap();
    });
}

#[test]
fn only_a_retry_without_idempotence_appends_twice_also_behind_the_proxy() {
    let real = cluster(1, LONG, "--topic t");
    assert_fails(&real, "/application", Value::Null, 409, "--verify");
    let kafka = Controlled::proxy(&real.bootstrap);
    let app = Application::new(&kafka, "shop");
    for (key, producer) in [("safe", 7), ("twice", -1)] {
        kafka.fault(json!({"kind": "drop", "api": "Produce", "when": "after", "times": 1}));
        write(&app, Acks::All, key, producer);
    }
    write(&app, Acks::All, "twice", -1);
    assert_found(&kafka, json!([["appended-twice", "shop", 2, "twice"]]));
    let lines = kafka.get("/timeline")["timeline"].to_string();
    assert!(lines.contains("shop: Produce t-0@1: it took effect, but got no response (fault 2)"), "{lines}");
    kafka.post("/reset", json!({}));
    assert_found(&kafka, json!([]));
}

#[test]
fn a_group_that_reads_twice_skips_records_and_vanishes_is_reported() {
    let kafka = cluster(1, LONG, "--topic t --verify");
    let app = Application::new(&kafka, "shop");
    let position = app.join("g", Protocol::Classic, None);
    let commit = |offset| {
        position.send_replace(Some(offset));
        kafka.wait(json!({"until": "consumed", "group": "g", "topic": "t"}));
    };
    for key in ["a", "b"] {
        write(&app, Acks::All, key, -1);
    }
    read(&app, 0);
    commit(2);
    assert_found(&kafka, json!([]));
    read(&app, 1);
    write(&app, Acks::All, "c", -1);
    commit(3);
    drop(app);
    let expected = json!([
        ["committed-unread", "shop", 2, null],
        ["delivered-twice", "shop", 1, "b"],
        ["vanished-member", "shop", null, null]
    ]);
    assert_found(&kafka, expected);
    assert_eq!(kafka.get("/verdict")["ok"], true);
    assert_unmet(
        &kafka,
        json!({"until": "stable", "group": "g", "members": 0}),
        "closed its connection without leaving",
    );
}

#[test]
fn a_commit_after_a_failed_write_counts_until_the_write_is_repeated() {
    let kafka = cluster(1, LONG, "--topic t --verify");
    let app = Application::new(&kafka, "shop");
    kafka.fault(json!({"kind": "error", "api": "Produce", "error": "TOPIC_AUTHORIZATION_FAILED", "times": 1}));
    let refused = batch([(Some(&b"k"[..]), Some(&b"v"[..]))], -1);
    app.runtime.block_on(attempt(&app.client, "t", 0, Acks::All, refused)).unwrap_err();
    assert_found(&kafka, json!([]));
    let position = app.join("g", Protocol::Consumer, None);
    position.send_replace(Some(0));
    assert_found(&kafka, json!([["committed-after-failed-write", "shop", null, "k"]]));
    write(&app, Acks::All, "k", -1);
    assert_found(&kafka, json!([]));
}

#[test]
fn an_open_transaction_is_reported_and_explains_a_timeout() {
    let kafka = cluster(1, LONG, "--topic t --verify");
    let app = Application::new(&kafka, "shop");
    let mut producer = TransactionalProducer::new(&app.client, "x", TransactionProtocol::Kip890, TIMEOUT);
    app.runtime.block_on(async {
        producer.init().await.unwrap();
        producer.write("t", 0, "open".into()).await.unwrap();
    });
    assert_eq!(each(&kafka.get("/verdict")["application"], "/kind"), json!(["open-transaction"]));
    assert_fails(&kafka, "/records?topic=t&all=true&count=1&timeout_ms=500", Value::Null, 504, "\"x\" is open");
    app.runtime.block_on(producer.end(true)).unwrap();
    assert_found(&kafka, json!([]));
}

#[test]
fn a_record_that_only_a_dead_leader_had_is_lost() {
    let kafka = cluster(3, SHORT, "--topic t --verify");
    let app = Application::new(&kafka, "shop");
    write(&app, Acks::All, "kept", 7);
    let leader = kafka.fault(json!({"kind": "cut", "topic": "t", "from": "nodes"}))["node"].take();
    write(&app, Acks::One, "gone", -1);
    kafka.fault(json!({"kind": "kill", "node": leader}));
    assert_found(&kafka, json!([["lost", "shop", 1, "gone"]]));
    write(&app, Acks::One, "in its place", -1);
    assert_found(&kafka, json!([["lost", "shop", 1, "gone"]]));
}
