//! Warnings about faults that were never applied, waits that checked nothing, and requests that are too old.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::process::Command;

use bellwether_client::{Acks, Protocol};
use serde_json::{Value, json};

use super::Controlled;
use super::application::{Application, LONG, cluster};
use super::client::{Client, metadata};
use crate::support::BELLWETHER;

const MISSPELT: &str =
    "(drop topic='ordres') was never applied: no request matched it. Did you mean the topic 'orders'?";

/// Adds a fault with a misspelt topic, between two faults that cause no warning. Returns the misspelt fault, and the
/// warnings that are expected for it.
fn misspell(kafka: &Controlled) -> (Value, Value) {
    kafka.fault(json!({"kind": "count", "topic": "orders"}));
    let fault = kafka.fault(json!({"kind": "drop", "topic": "ordres"}));
    Client::connect(&kafka.bootstrap).call(12, metadata(&["orders"]));
    kafka.fault(json!({"kind": "cut"}));
    let warnings = json!([format!("Fault {} {MISSPELT}", fault["id"])]);
    (fault, warnings)
}

#[test]
fn a_fault_that_was_never_applied_gets_a_warning_until_it_is_removed() {
    let kafka = Controlled::broker(&["--topic", "orders", "--verify"]);
    let (fault, warnings) = misspell(&kafka);
    let verdict = kafka.get("/verdict");
    assert_eq!((&verdict["ok"], &verdict["warnings"]), (&json!(true), &warnings));
    assert_eq!(kafka.clear(&fault)["warnings"], warnings);
    for response in
        [kafka.clear(&fault), kafka.get("/verdict"), kafka.delete("/faults"), kafka.post("/reset", json!({}))]
    {
        assert_eq!(response["warnings"], json!([]), "{response}");
    }
    for (method, path) in [("DELETE", "/faults"), ("POST", "/reset")] {
        let (_, warnings) = misspell(&kafka);
        assert_eq!(kafka.succeed(method, path, Value::Null)["warnings"], warnings);
    }
    let late = kafka.fault(json!({"kind": "drop", "from_request": 2}));
    Client::connect(&kafka.bootstrap).call(12, metadata(&[]));
    let warning = format!("Fault {} (drop) was never applied: it let its 1 matching request pass.", late["id"]);
    assert_eq!(kafka.clear(&late)["warnings"], json!([warning]));
}

#[test]
fn the_broker_and_the_proxy_log_such_faults_when_they_stop() {
    let behind = Controlled::broker(&["--topic", "orders"]);
    for arguments in [["broker", "--topic", "orders"], ["proxy", "--bootstrap", &behind.bootstrap]] {
        let mut command = Command::new(BELLWETHER);
        let kafka = Controlled::run(command.args(arguments).env_remove("RUST_LOG"));
        misspell(&kafka);
        let log = kafka.finish();
        assert!(log.contains(MISSPELT) && log.matches("was never applied").count() == 1, "{log}");
    }
}

#[test]
fn the_broker_warns_once_of_a_version_that_kafka_has_removed() {
    let kafka = Controlled::run(Command::new(BELLWETHER).args(["broker", "--topic", "t"]).env_remove("RUST_LOG"));
    // The size, and a header of Fetch version 3 without a client id.
    let old_fetch = [0, 0, 0, 10, 0, 1, 0, 3, 0, 0, 0, 1, 255, 255];
    for _ in 0..2 {
        let mut connection = TcpStream::connect(&kafka.bootstrap).unwrap();
        connection.write_all(&old_fetch).unwrap();
        assert_eq!(connection.read(&mut [0]).unwrap(), 0, "the connection is closed");
    }
    let log = kafka.finish();
    assert_eq!(log.matches("Fetch version 3, which Apache Kafka 4.0 has removed").count(), 1, "{log}");
}

#[test]
fn a_wait_that_holds_only_because_a_name_is_unknown_gets_a_warning() {
    let kafka = cluster(1, LONG, "--topic t --topic other");
    let app = Application::new(&kafka, "app");
    let position = app.join("g", Protocol::Classic, None);
    let consumed = |group, topic| json!({"until": "consumed", "group": group, "topic": topic});
    let quiet = |condition: Value| assert_eq!(kafka.wait(condition.clone())["warnings"], json!([]), "{condition}");
    quiet(json!({"until": "stable", "group": "g"}));
    quiet(json!({"until": "topic", "topic": "t"}));
    quiet(consumed("g", "t"));
    for (condition, words) in [
        (consumed("h", "t"), "there is no group 'h'"),
        (consumed("g", "other"), "group 'g' has neither offsets nor an assignment"),
        (json!({"until": "stable", "group": "h", "members": 0}), "there is no group 'h'"),
    ] {
        let response = kafka.wait(condition);
        assert!(response["warnings"][0].as_str().is_some_and(|warning| warning.contains(words)), "{response}");
    }
    app.write("t", Acks::All, &["a"]);
    position.send_replace(Some(1));
    quiet(consumed("g", "t"));
    drop(app);
    kafka.fault(json!({"kind": "end-session", "group": "g"}));
    quiet(json!({"until": "stable", "group": "g", "members": 0}));
    quiet(consumed("g", "t"));
}
