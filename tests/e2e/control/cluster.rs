//! State, records, topics, waits, elections and sessions.

use std::collections::BTreeSet;

use bellwether_client::{Acks, Protocol};
use bellwether_control::NewTopic;
use serde_json::{Value, json};

use super::Controlled;
use super::application::{Application, LONG, SHORT, batch, cluster, each};

#[track_caller]
pub fn assert_fails(kafka: &Controlled, path: &str, body: Value, status: u16, words: &str) {
    let (got, response) = kafka.call(if body.is_null() { "GET" } else { "POST" }, path, body);
    assert!(got == status && response["error"].as_str().unwrap().contains(words), "{got} {response}");
}

/// Asserts that a condition does not hold, for this reason.
#[track_caller]
pub fn assert_unmet(kafka: &Controlled, mut condition: Value, words: &str) {
    condition["timeout_ms"] = 1.into();
    let reason = || {
        let (status, response) = kafka.call("POST", "/wait", condition.clone());
        assert_eq!(status, 504, "{response}");
        response
    };
    eventually(reason, |response| response["error"].as_str().unwrap().contains(words));
}

/// On a busy machine, a node may respond too late for a single attempt.
#[track_caller]
pub fn eventually(look: impl Fn() -> Value, holds: impl Fn(&Value) -> bool) -> Value {
    let deadline = std::time::Instant::now() + super::TIMEOUT;
    loop {
        match look() {
            seen if holds(&seen) => return seen,
            seen => assert!(std::time::Instant::now() < deadline, "{seen}"),
        }
        std::thread::sleep(std::time::Duration::from_millis(20));
    }
}

fn leader(kafka: &Controlled) -> i64 {
    kafka.wait(json!({"until": "leader", "topic": "t"}))["partitions"][0]["leader"].as_i64().unwrap()
}

fn records(kafka: &Controlled, topic: &str, limit: usize) -> Value {
    let path = format!("/records?topic={topic}&partition=0&limit={limit}");
    eventually(|| kafka.call("GET", &path, Value::Null).1, |response| response["records"].is_array())["records"].take()
}

#[test]
fn topics_are_parsed_from_the_command_line() {
    let parsed = |text: &str| text.parse::<NewTopic>().ok().map(|topic| (topic.partitions, topic.replicas));
    assert_eq!(["t", "t:6", "t:6:2"].map(parsed), [(1, None), (6, None), (6, Some(2))].map(Some));
    assert_eq!(["", "a b", "t:", "t:0", "t:10001", "t:1:0", "t:1:1:1"].map(parsed), [None; 7]);
}

#[test]
fn the_state_shows_what_the_running_nodes_know_and_creates_nothing() {
    let kafka = cluster(3, LONG, "");
    assert_unmet(&kafka, json!({"until": "topic", "topic": "absent"}), "no topic");
    assert_unmet(&kafka, json!({"until": "stable", "group": "absent"}), "no group");
    kafka.post("/topics", json!({"name": "t"}));
    kafka.wait(json!({"until": "topic", "topic": "t"}));
    let app = Application::new(&kafka, "app");
    app.write("t", Acks::All, &["a", "b", "c"]);
    app.runtime.block_on(app.client.delete_records("t", 0, 1)).unwrap();
    let state = eventually(|| kafka.get("/state"), |state| !state.to_string().contains("null"));
    assert_eq!(each(&state["topics"], "/name"), json!(["t"]));
    let p = &state["topics"][0]["partitions"][0];
    assert_eq!(json!([p["isr"], p["log_start"], p["high_watermark"], p["size"]]), json!([[1, 2, 3], 1, 3, 85]));
    assert_eq!(each(&records(&kafka, "t", 10), "/value/text"), json!(["b", "c"]));

    let leader = leader(&kafka);
    kafka.fault(json!({"kind": "pause", "node": leader}));
    let answers = json!([1, 2, 3].map(|node| node != leader));
    let state = eventually(|| kafka.get("/state"), |state| each(&state["brokers"], "/answers") == answers);
    assert_eq!(state["topics"][0]["partitions"][0]["high_watermark"], Value::Null);
    assert_unmet(&kafka, json!({"until": "leader", "topic": "t"}), "the leader of t-0, does not respond");
    assert_unmet(&kafka, json!({"until": "ready"}), "does not serve");

    kafka.fault(json!({"kind": "kill", "node": leader % 3 + 1}));
    assert_fails(&kafka, "/topics", json!({"name": "u"}), 409, "no majority");
}

#[test]
fn one_node_refuses_what_it_cannot_do() {
    let kafka = cluster(1, LONG, "--topic t");
    for (path, body, status, words) in [
        ("/topics", json!({"name": "t"}), 409, "exists"),
        ("/topics", json!({"name": "u", "replicas": 2}), 409, "2"),
        ("/topics", json!({"name": "u", "configs": {"retention.ms": "soon"}}), 400, "retention.ms"),
        ("/faults", json!({"kind": "elect", "topic": "t"}), 409, "only one replica"),
        ("/faults", json!({"kind": "elect", "topic": "t", "partition": 1}), 404, "no partition 1"),
        ("/faults", json!({"kind": "elect", "topic": "t", "leader": 7}), 404, "no node 7"),
        ("/faults", json!({"kind": "move-coordinator", "group": "g"}), 409, "one node"),
        ("/faults", json!({"kind": "end-session", "group": "g"}), 404, "no group"),
        ("/faults", json!({"kind": "end-session", "node": 1}), 409, "too few nodes"),
        ("/records?topic=u&partition=0", Value::Null, 404, "no topic"),
    ] {
        assert_fails(&kafka, path, body, status, words);
    }
    eventually(|| each(&kafka.get("/state")["topics"], "/name"), |names| *names == json!(["t"]));
}

#[test]
fn the_last_records_are_shown_whatever_they_hold() {
    let kafka = cluster(1, LONG, "");
    let app = Application::new(&kafka, "app");
    let huge = "€".repeat(100_000);
    for codec in ["uncompressed", "gzip", "snappy", "lz4", "zstd"] {
        kafka.post("/topics", json!({"name": codec, "configs": {"compression.type": codec}}));
        assert_eq!(records(&kafka, codec, 5), json!([]));
        app.write(codec, Acks::All, &["too old", "<b>\n"]);
        app.send(codec, Acks::All, batch([(Some(&[0, 255][..]), None), (None, Some(huge.as_bytes()))], -1));
        let found = records(&kafka, codec, 3);
        assert_eq!(each(&found, "/offset"), json!([1, 2, 3]));
        assert_eq!(each(&found, "/value/text"), json!(["<b>\n", null, huge[..4095]]));
        assert_eq!(each(&found, "/value/size"), json!([4, null, 300_000]));
        assert_eq!(found[1]["key"], json!({"text": "00ff", "binary": true, "size": 2, "truncated": false}));
    }
    app.transact("gzip", true);
    app.transact("gzip", false);
    assert_eq!(each(&records(&kafka, "gzip", 4), "/marker"), json!([null, "commit", null, "abort"]));

    let megabyte = "x".repeat(1_000_000);
    (0..40).for_each(|_| app.write("zstd", Acks::All, &[&megabyte]));
    let response = kafka.get("/records?topic=zstd&partition=0&limit=40");
    assert_eq!((each(&response["records"], "/offset"), &response["truncated"]), ((11..44).collect(), &json!(true)));
}

#[test]
fn groups_of_both_protocols_are_shown_awaited_and_lose_their_members() {
    for (protocol, name) in [(Protocol::Classic, "classic"), (Protocol::Consumer, "consumer")] {
        let kafka = cluster(1, LONG, "--topic t:2");
        let (first, second) = (Application::new(&kafka, "first"), Application::new(&kafka, "second"));
        let position = first.join("g", protocol, Some("static"));
        second.join("g", protocol, None);
        let members = kafka.wait(json!({"until": "stable", "group": "g", "members": 2}))["members"].take();
        let assigned = each(&members, "/assignment/0/partitions");
        assert!([json!([[0], [1]]), json!([[1], [0]])].contains(&assigned), "{members}");
        assert_unmet(&kafka, json!({"until": "stable", "group": "g", "members": 3}), "with 2 member");

        first.write("t", Acks::All, &["a", "b"]);
        first.transact("t", true);
        first.transact("t", false);
        let consumed = json!({"until": "consumed", "group": "g", "topic": "t"});
        position.send_replace(Some(2));
        assert_unmet(&kafka, consumed.clone(), "a lag of 4");
        let group = eventually(|| kafka.get("/state")["groups"][0].clone(), |group| group["lag"] == 4);
        assert_eq!((&group["protocol"], each(&group["offsets"], "/committed")), (&json!(name), json!([2, null])));
        position.send_replace(Some(3));
        kafka.wait(consumed);

        // Both members stop sending heartbeats, without leaving the group.
        drop((first, second));
        assert_fails(&kafka, "/faults", json!({"kind": "end-session", "group": "g", "member": "x"}), 404, "no member");
        kafka.fault(json!({"kind": "end-session", "group": "g", "client_id": "second"}));
        let group = eventually(|| kafka.get("/state")["groups"][0].clone(), Value::is_object);
        assert_eq!(each(&group["members"], "/instance_id"), json!(["static"]));
        kafka.fault(json!({"kind": "end-session", "group": "g", "member": "static"}));
        kafka.wait(json!({"until": "stable", "group": "g", "members": 0}));
    }
}

#[test]
fn leaders_and_coordinators_move_on_request() {
    let kafka = cluster(3, LONG, "--topic t --verify");
    let app = Application::new(&kafka, "app");
    let elect = |_| {
        kafka.fault(json!({"kind": "elect", "topic": "t"}));
        leader(&kafka)
    };
    assert_eq!((0..3).map(elect).collect::<BTreeSet<_>>(), [1, 2, 3].into());
    for node in [2, 1] {
        kafka.fault(json!({"kind": "elect", "topic": "t", "leader": node}));
        assert_eq!(leader(&kafka), i64::from(node));
        kafka.fault(json!({"kind": "move-coordinator", "group": "g", "to": node}));
        assert_eq!(app.runtime.block_on(app.client.coordinator("g")).unwrap(), node);
        kafka.fault(json!({"kind": "move-coordinator", "transactional_id": "x", "to": node}));
        assert_eq!(app.runtime.block_on(app.client.transaction_coordinator("x")).unwrap(), node);
    }
    assert_unmet(&kafka, json!({"until": "leader", "topic": "t", "node": 2}), "node 1 leads");
    assert_fails(&kafka, "/faults", json!({"kind": "elect", "topic": "t", "unclean": true}), 409, "are in sync");
    kafka.fault(json!({"kind": "kill", "node": 3}));
    assert_fails(&kafka, "/faults", json!({"kind": "elect", "topic": "t", "leader": 3}), 409, "not running");
    assert_unmet(&kafka, json!({"until": "in-sync", "topic": "t"}), "node 3 is not running");
    assert_eq!(kafka.get("/verdict")["violations"], json!([]));
}

#[test]
fn the_proxy_elects_cleanly_and_refuses_to_take_brokers_down() {
    let kafka = cluster(3, LONG, "--topic t");
    let proxy = Controlled::proxy(&kafka.bootstrap);
    let next = leader(&kafka) % 3 + 1;
    proxy.fault(json!({"kind": "elect", "topic": "t", "leader": next}));
    assert_eq!(leader(&kafka), next);
    assert_fails(&proxy, "/faults", json!({"kind": "end-session", "node": 1}), 409, "proxy cannot");
    proxy.fault(json!({"kind": "kill", "node": next % 3 + 1}));
    assert_fails(&proxy, "/faults", json!({"kind": "elect", "topic": "t", "unclean": true}), 409, "proxy cannot");
}

#[test]
fn an_unclean_election_loses_what_the_new_leader_missed() {
    let kafka = cluster(3, SHORT, "--topic t --verify -c min.insync.replicas=2");
    // Idempotent, so that a retry adds nothing.
    let write = |producer, value: &str| {
        Application::new(&kafka, "app").send("t", Acks::All, batch([(None, Some(value.as_bytes())); 2], producer));
    };
    write(1, "kept");
    kafka.wait(json!({"until": "in-sync", "topic": "t"}));
    kafka.fault(json!({"kind": "stop", "node": 3}));
    kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": 2}));
    write(2, "lost");
    kafka.fault(json!({"kind": "elect", "topic": "t", "leader": 3, "unclean": true}));
    kafka.wait(json!({"until": "in-sync", "topic": "t"}));
    write(3, "new");
    assert_eq!(each(&records(&kafka, "t", 10), "/value/text"), json!(["kept", "kept", "new", "new"]));
    let verdict = kafka.get("/verdict");
    assert_eq!(verdict["ok"], true, "{verdict}");
    assert_eq!(verdict["lost"], json!([{"topic": "t", "partition": 0, "acks": -1, "records": 2}]));
    assert!(verdict["not_guaranteed"][0]["why"].as_str().unwrap().contains("elected uncleanly"), "{verdict}");
}

#[test]
fn a_broker_whose_session_ends_gives_up_its_partitions_and_returns() {
    let kafka = cluster(3, SHORT, "--topic t");
    kafka.fault(json!({"kind": "end-session", "node": leader(&kafka)}));
    kafka.wait(json!({"until": "ready"}));
    kafka.wait(json!({"until": "in-sync", "topic": "t"}));
    eventually(|| kafka.get("/state"), |state| state["topics"][0]["partitions"][0]["leader_epoch"].as_i64() > Some(0));
}

#[test]
fn the_stale_view_of_an_isolated_leader_is_ignored() {
    let kafka = cluster(3, SHORT, "--topic t");
    let isolated = leader(&kafka);
    kafka.fault(json!({"kind": "cut", "node": isolated, "from": "nodes"}));
    kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": 2}));
    let fenced = json!([1, 2, 3].map(|node| node == isolated));
    let state = eventually(|| kafka.get("/state"), |state| each(&state["brokers"], "/fenced") == fenced);
    assert_ne!(state["topics"][0]["partitions"][0]["leader"], isolated);
    kafka.post("/topics", json!({"name": "u", "partitions": 3}));
}
