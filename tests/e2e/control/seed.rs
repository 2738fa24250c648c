//! Seed files, and records of any number and size through `POST /records`.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::Controlled;
use super::application::each;
use super::cluster::assert_fails;
use super::raw::{exchange, request};
use super::report::assert_cause;
use crate::support::bellwether;

const SEED: &str = r#"schemas:
  - subject: orders-value
    schema: {type: record, name: Order, fields: [{name: id, type: long}, {name: note, type: ["null", string], default: null}]}
  - {subject: events, file: events.proto}
topics:
  - name: orders
    partitions: 2
    configs: {cleanup.policy: compact}
    records:
      - key: 1.50
        partition: 1
        value: {json: {id: 7}}
        headers: {trace: 007, empty: null}
        timestamp: 2020-01-01T00:00:00Z
  - name: misc
    records:
      - {value: {json: {first_name: Ann}, subject: events, message: Joined}}
      - {value: {json: {z: 19.90, a: [no, null]}}}
      - {value: {hex: 00ff}, key: é}
offsets:
  - {group: billing, topic: misc, offset: 1}
"#;

fn save(folder: &Path, seed: impl AsRef<[u8]>) -> PathBuf {
    let proto = r#"syntax = "proto3"; message Left {} message Joined { string first_name = 1; }"#;
    std::fs::write(folder.join("events.proto"), proto).unwrap();
    std::fs::write(folder.join("seed.yaml"), seed).unwrap();
    folder.join("seed.yaml")
}

fn seeded(file: &Path, flags: &[&str]) -> Controlled {
    Controlled::broker(&[&["--seed-file", file.to_str().unwrap(), "--schema-registry", "0"], flags].concat())
}

fn all(kafka: &Controlled, topic: &str) -> Value {
    kafka.get(&format!("/records?topic={topic}&all=true"))
}

fn registry(kafka: &Controlled, line: &str, body: &str) -> Value {
    let address = kafka.process.ready_line().unwrap().split_once(" schema-registry=http://").unwrap().1;
    exchange(address, &request(line, &["Content-Type: application/json"], body)).body
}

#[track_caller]
fn assert_has_the_seed(kafka: &Controlled) {
    let order = &all(kafka, "orders")["records"];
    let fields = ["/partition", "/key/text", "/value/text", "/timestamp", "/headers/0/value/text", "/headers/1/value"];
    let expected = json!([[1], ["1.50"], ["00000000010e00"], [1_577_836_800_000_i64], ["007"], [null]]);
    assert_eq!(json!(fields.map(|field| each(order, field))), expected);
    let values = each(&all(kafka, "misc")["records"], "/value/text");
    assert_eq!(values, json!(["000000000202020a03416e6e", r#"{"z":19.90,"a":["no",null]}"#, "00ff"]));
    assert_eq!(
        kafka.get("/state")["groups"][0]["offsets"],
        json!([{"topic": "misc", "partition": 0, "committed": 1, "lag": 2}])
    );
    assert_eq!(each(&registry(kafka, "GET /schemas", ""), "/id"), json!([2, 1]));
}

#[test]
fn a_seed_is_there_at_the_start_and_after_each_reset_with_the_same_ids() {
    let folder = tempfile::tempdir().unwrap();
    let utf_16 = format!("\u{feff}{}", SEED.replace('\n', "\r\n"));
    let kafka = seeded(
        &save(folder.path(), Vec::from_iter(utf_16.encode_utf16().flat_map(u16::to_le_bytes))),
        &["--nodes", "3"],
    );
    assert_has_the_seed(&kafka);
    kafka.post("/records", json!({"topic": "orders", "key": "k", "value": {"json": {"id": 8, "note": "new"}}}));
    let own_id = registry(&kafka, "POST /subjects/own/versions", r#"{"schema": "\"int\""}"#)["id"].as_u64().unwrap();
    kafka.post("/reset", json!({"topics": ["orders"]}));
    assert_has_the_seed(&kafka);
    assert!(
        registry(&kafka, "POST /subjects/own/versions", r#"{"schema": "\"long\""}"#)["id"].as_u64().unwrap() > own_id
    );
    kafka.fault(json!({"kind": "jump", "ms": 3_600_000}));
    assert_eq!(all(&kafka, "orders")["records"].as_array().unwrap().len(), 1, "retention deleted the old record");

    assert_eq!(registry(&kafka, "POST /subjects/orders-value/versions", r#"{"schema": "\"int\""}"#)["error_code"], 409);
    assert_cause(
        &kafka,
        &["The Schema Registry refused POST /subjects/orders-value/versions with 409", "incompatible"],
    );
}

#[test]
fn a_data_directory_is_seeded_once_and_not_at_all_by_a_seed_that_fails() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    let flags = ["--data-dir", data.to_str().unwrap()];
    let file = save(folder.path(), SEED.replace("offset: 1}", "offset: 4}"));
    let failed = bellwether(
        [&["broker", "--listen", "127.0.0.1:0", "--seed-file", file.to_str().unwrap()], &flags[..]].concat(),
    );
    assert!(String::from_utf8_lossy(&failed.stderr).contains("seed.yaml:21: misc-0 ends at offset 3"), "{failed:?}");
    for _ in 0..2 {
        let kafka = seeded(&save(folder.path(), SEED), &flags);
        kafka.wait(json!({"until": "topic", "topic": "misc"}));
        kafka.wait(json!({"until": "stable", "group": "billing", "members": 0}));
        assert_has_the_seed(&kafka);
        kafka.finish();
    }
}

#[test]
fn a_data_directory_with_an_unfinished_seed_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let (data, file) = (folder.path().join("data"), save(folder.path(), SEED));
    let flags = ["--data-dir", data.to_str().unwrap()];
    Controlled::broker(&[&flags[..], &["--topic", "__bellwether_unfinished_seed"]].concat()).finish();
    let output = bellwether(
        [&["broker", "--listen", "127.0.0.1:0", "--seed-file", file.to_str().unwrap()], &flags[..]].concat(),
    );
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("interrupted while it applied the seed file"),
        "{output:?}"
    );
}

#[test]
fn a_mistake_is_refused_with_its_line() {
    let folder = tempfile::tempdir().unwrap();
    for (right, wrong, error) in [
        ("type: long", "type: lng", "2: Invalid schema"),
        ("file: events.proto", "file: missing.proto", "4: missing.proto: it cannot be read"),
        ("partitions: 2", "partitons: 2", "7: unknown field `partitons`"),
        ("partitions: 2", "replicas: 2", "6: the topic has more replicas than the 1 broker(s)"),
        ("partitions: 2", "partitions: 1", "10: topic \"orders\" has no partition 1"),
        (
            "cleanup.policy",
            "cleanup.polcy",
            "8: unknown topic configuration 'cleanup.polcy'; did you mean 'cleanup.policy'?",
        ),
        ("key: 1.50", "key: null", "10: topic \"orders\" is compacted, so a record needs a key"),
        (
            "{id: 7}",
            "{id: seven}",
            "10: value: it cannot be encoded with the subject 'orders-value': id: \"seven\" is no value",
        ),
        ("2020-01-01T00:00:00Z", "yesterday", "10: a timestamp is"),
        ("name: misc", "name: orders", "15: the topic 'orders' is already in line 6"),
        (
            "message: Joined",
            "message: Gone",
            "17: value: it cannot be encoded with the subject 'events': the schema has no",
        ),
        ("{cleanup.policy: compact}", "{max.message.bytes: 90}", "10: a record is too large: 96 bytes"),
        ("hex: 00ff", "hex: 0g", "19: value: Invalid character"),
        ("topic: misc", "topic: mics", "21: the topic 'mics' is not below 'topics'"),
        ("z: 19.90", "z: +4917", "18: value: +4917 is no number in JSON"),
        ("{hex: 00ff}", "{id: 1}", "19: unknown field `id`: a key or value is"),
        ("cleanup.policy: compact", "min.compaction.lag.ms: 100, max.compaction.lag.ms: 10", "6: creating topic"),
        ("  - name: misc", " - name: misc", "15: "),
    ] {
        let file = save(folder.path(), SEED.replace(right, wrong));
        let output = bellwether(["broker", "--listen", "127.0.0.1:0", "--seed-file", file.to_str().unwrap()]);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(stderr.contains(&format!("seed.yaml:{error}")) && output.stdout.is_empty(), "{wrong}: {stderr}");
    }
}

#[test]
fn what_a_broker_prints_of_its_records_and_schemas_is_a_seed() {
    let folder = tempfile::tempdir().unwrap();
    let source = Controlled::broker(&["--topic", "t:4", "--schema-registry", "0"]);
    registry(&source, "POST /subjects/t-value/versions", r#"{"schema": "\"string\""}"#);
    let headers = json!([{"key": "h", "value": {"hex": "ff"}}, {"key": "h", "value": null}]);
    let records =
        json!([{"partition": 2, "key": "😀\t\"", "value": {"json": "tea"}, "headers": headers}, {"value": ""}]);
    source.post("/records", json!({"topic": "t", "records": records}));
    let printed = all(&source, "t");
    let whole = json!({"schemas": registry(&source, "GET /schemas", ""), "topics": [printed]});
    assert_eq!(all(&seeded(&save(folder.path(), whole.to_string()), &[]), "t"), printed);
    let alone = all(&seeded(&save(folder.path(), printed.to_string()), &[]), "t");
    assert_eq!(each(&alone["records"], "/value/text"), each(&printed["records"], "/value/text"));
}

#[test]
fn produce_takes_more_records_than_fit_a_batch_and_writes_none_if_one_is_too_large() {
    let kafka = Controlled::broker(&["--topic", "t", "-c", "message.max.bytes=200000"]);
    let record = |size| json!({"value": "x".repeat(size)});
    // The batch of this record has exactly the largest size.
    let mut records = [vec![record(1000); 3000], vec![record(199_928)]].concat();
    let exact = r#"{"topic": "u", "value": {"json": [12345678901234567890123,1.50]}}"#;
    kafka.post("/topics", json!({"name": "u"}));
    exchange(&kafka.control, &request("POST /records", &[], exact));
    assert_eq!(all(&kafka, "u")["records"][0]["value"]["text"], "[12345678901234567890123,1.50]");
    let offsets = each(&kafka.post("/records", json!({"topic": "t", "records": records}))["records"], "/offset");
    assert_eq!(offsets, json!(Vec::from_iter(0..3001)));
    records.push(record(199_929));
    assert_fails(&kafka, "/records", json!({"topic": "t", "records": records}), 409, "too large: 200001 bytes");
    assert_eq!(kafka.get("/records?topic=t&limit=1")["high_watermark"], 3001);
}

#[test]
fn records_waits_for_those_that_match() {
    let folder = tempfile::tempdir().unwrap();
    let kafka = seeded(&save(folder.path(), SEED), &[]);
    let offsets =
        |query: &str| each(&kafka.get(&format!("/records?topic=misc&all=true&{query}"))["records"], "/offset");
    assert_eq!(
        [offsets("key=%C3%A9"), offsets("contains=first_name"), offsets("contains=%22z%22")],
        [[2], [0], [1]].map(|it| json!(it))
    );
    assert_fails(&kafka, "/records?topic=misc&all=true&key=", Value::Null, 400, "'key' cannot be empty");
    let unmet = "/records?topic=orders&all=true&count=1&key=1.5&timeout_ms=1";
    assert_fails(&kafka, unmet, Value::Null, 504, "0 of 1 records that match, and 1 that do not");
}
