//! Faults on a whole rack, and a node that returns with an empty disk.

use bellwether_client::Acks;
use serde_json::{Value, json};

use super::Controlled;
use super::application::{Application, SHORT, attempt, batch, cluster};
use super::cluster::eventually;
use crate::support::bellwether;

/// Six nodes in two racks. The controllers 1 and 3 are in `east`, and controller 2 is in `west`.
fn two_racks() -> Controlled {
    cluster(6, SHORT, "-c bellwether.racks=east,west -c min.insync.replicas=2 --topic t:1:4")
}

fn write(kafka: &Controlled, value: &str) {
    kafka.post("/records", json!({"topic": "t", "value": value}));
}

fn values(kafka: &Controlled) -> Vec<Value> {
    let mut found = kafka.get("/records?topic=t");
    found["records"].as_array_mut().unwrap().iter_mut().map(|record| record["value"]["text"].take()).collect()
}

fn await_in_sync(kafka: &Controlled, replicas: usize) {
    kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": replicas, "timeout_ms": 60_000}));
}

/// Cuts the power of `east` twice: with all replicas in sync, and with only the first two. Returns whether a write
/// succeeded during the first cut, and whether an acknowledged record survived the second.
fn lose_east(replicas: &[i32]) -> (bool, bool) {
    // The controllers have racks of their own, so that they keep their majority.
    let racks = "-c bellwether.racks=a,b,c,east,east,west,west";
    let kafka = cluster(7, SHORT, &format!("{racks} -c min.insync.replicas=2 --topic t:1:3"));
    let application = Application::new(&kafka, "racks");
    application.runtime.block_on(application.client.reassign("t", 0, Some(replicas))).unwrap();
    eventually(|| kafka.get("/state"), |state| state["topics"][0]["partitions"][0]["replicas"] == json!(replicas));
    await_in_sync(&kafka, replicas.len());
    let cut_power = || kafka.fault(json!({"kind": "kill", "rack": "east", "lose_unflushed": true}));

    let outage = cut_power();
    assert_eq!(outage["nodes"], json!([4, 5]));
    let is_in_east = |id: &Value| *id == 4 || *id == 5;
    let has_left =
        |state: &Value| !state["topics"][0]["partitions"][0]["isr"].as_array().unwrap().iter().any(is_in_east);
    eventually(|| kafka.get("/state"), has_left);
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    let record = batch([(None, Some(&b"during"[..]))], -1);
    let written = application.runtime.block_on(attempt(&application.client, "t", 0, Acks::All, record));
    assert!(
        written.as_ref().err().is_none_or(|error| error.to_string().contains("NOT_ENOUGH_REPLICAS")),
        "{written:?}"
    );
    kafka.clear(&outage);
    await_in_sync(&kafka, replicas.len());

    for node in &replicas[2..] {
        kafka.fault(json!({"kind": "stop", "node": node}));
    }
    await_in_sync(&kafka, 2);
    write(&kafka, "last");
    cut_power();
    kafka.delete("/faults");
    kafka.wait(json!({"until": "ready", "timeout_ms": 60_000}));
    await_in_sync(&kafka, replicas.len());
    write(&kafka, "after");
    (written.is_ok(), values(&kafka).contains(&json!("last")))
}

#[track_caller]
fn assert_says(replicas: &str, racks: &str, sentence: &str) {
    let layout = ["--replicas", replicas, "--racks", racks, "--topic-config", "min.insync.replicas=2"];
    let printed = bellwether(["guarantees", "--format", "json"].iter().chain(&layout)).stdout;
    let printed = String::from_utf8(printed).unwrap();
    assert!(printed.contains(sentence), "{printed}");
}

#[test]
fn three_replicas_in_three_racks_keep_records_and_writes_as_guarantees_says() {
    assert_says("3", "3", "an acknowledged record survives, and writes continue");
    assert_eq!(lose_east(&[4, 6, 1]), (true, true));
}

#[test]
fn three_replicas_in_two_racks_can_lose_records_and_writes_as_guarantees_says() {
    assert_says("3", "2", "an acknowledged record may be lost, and writes stop");
    assert_eq!(lose_east(&[4, 5, 6]), (false, false));
}

#[test]
fn four_replicas_in_two_racks_keep_writes_but_can_lose_records_as_guarantees_says() {
    assert_says("4", "2", "an acknowledged record may be lost, and writes continue");
    assert_eq!(lose_east(&[4, 5, 6, 7]), (true, false));
}

#[test]
fn a_rack_is_cut_off_from_the_nodes_outside_it() {
    let kafka = two_racks();
    let cut = kafka.fault(json!({"kind": "cut", "rack": "west", "from": "nodes"}));
    let fenced =
        |state: &Value| Vec::from_iter(state["brokers"].as_array().unwrap().iter().map(|b| b["fenced"] == true));
    eventually(|| kafka.get("/state"), |state| fenced(state) == [false, true, false, true, false, true]);
    kafka.clear(&cut);
    await_in_sync(&kafka, 4);
}

#[test]
fn an_unknown_rack_is_refused_with_the_list_of_racks() {
    let (status, body) = two_racks().call("POST", "/faults", json!({"kind": "kill", "rack": "north"}));
    assert_eq!((status, &body["error"]), (404, &json!("there is no rack 'north'; the racks are east, west")));
}

#[test]
fn a_kill_with_both_losses_is_refused() {
    let both = json!({"kind": "kill", "node": 1, "lose_disk": true, "lose_unflushed": true});
    let (status, body) = cluster(1, SHORT, "").call("POST", "/faults", both);
    assert_eq!((status, &body["error"]), (400, &json!("lose_disk and lose_unflushed exclude each other")));
}

#[test]
fn a_leader_that_returns_with_an_empty_disk_copies_the_records_again() {
    let kafka = cluster(3, SHORT, "-c min.insync.replicas=2 --topic t:1:3");
    write(&kafka, "kept");
    kafka.clear(&kafka.fault(json!({"kind": "kill", "topic": "t", "lose_disk": true})));
    kafka.wait(json!({"until": "ready"}));
    await_in_sync(&kafka, 3);
    assert_eq!(values(&kafka), ["kept"]);
}

#[test]
fn the_only_replica_loses_even_flushed_records_with_its_disk() {
    let kafka = cluster(1, SHORT, "-c log.flush.interval.messages=1 --topic t");
    write(&kafka, "lost");
    kafka.clear(&kafka.fault(json!({"kind": "kill", "lose_disk": true})));
    kafka.wait(json!({"until": "leader", "topic": "t"}));
    write(&kafka, "new");
    assert_eq!(values(&kafka), ["new"]);
}
