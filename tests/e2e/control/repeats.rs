//! Writes that repeat an earlier one of their connection. A broker records them without parsing them, and the proxy
//! parses each, so both must show the same.

use std::thread::sleep;
use std::time::{Duration, Instant};

use bellwether_wire::batch;
use bellwether_wire::messages::ProduceRequest;
use serde_json::{Value, json};

use super::client::{Client, by_partition, produce};
use super::requests::both;
use super::{Controlled, TIMEOUT};

const MESSAGE_TOO_LARGE: i64 = 10;

/// A write of this many records to partition 0 of the topic "t".
fn write(records: usize, value_size: usize) -> ProduceRequest {
    let record = (None, Some(vec![b'v'; value_size].into()), -1);
    let mut request = produce(&[0]);
    request.topic_data[0].partition_data[0].records = Some(batch::build(&vec![record; records], -1, -1, -1));
    request
}

/// This field of each write in the request log.
fn logged(kafka: &Controlled, field: &str) -> Vec<Value> {
    let log = kafka.get("/requests")["requests"].take();
    let writes = log.as_array().unwrap().iter().filter(|request| request["api"] == "Produce");
    writes.map(|request| request[field].clone()).collect()
}

fn offsets(partition: i32, offset: i64, end: i64) -> Value {
    json!([{"topic": "t", "partition": partition, "offset": offset, "end": end}])
}

#[test]
fn each_write_is_logged_with_its_own_offsets_and_counted() {
    for version in [3, 9, 13] {
        both(|kafka, mut client, _| {
            let id = client.topic_id("t");
            for mut request in [write(1, 5), produce(&[1]), write(3, 5), write(2, 5), produce(&[1])] {
                request.topic_data[0].topic_id = id;
                client.call(version, request);
            }
            let expected = [offsets(0, 0, 1), offsets(1, 0, 1), offsets(0, 1, 4), offsets(0, 4, 6), offsets(1, 1, 2)];
            assert_eq!(logged(kafka, "partitions"), expected, "version {version}");
            let metrics = kafka.get("/metrics");
            assert!(metrics.as_str().unwrap().contains("messagesin_total{node=\"1\",topic=\"t\"} 8\n"), "{metrics}");
        });
    }
}

#[test]
fn a_write_is_logged_with_its_own_version_and_acks() {
    both(|kafka, mut client, _| {
        client.call(9, produce(&[0]));
        client.call(8, produce(&[0]));
        client.send(8, produce(&[0]).with_acks(0));
        client.send(8, produce(&[0]).with_acks(0));
        client.call(8, produce(&[0]));
        assert_eq!(logged(kafka, "version"), [9, 8, 8, 8, 8]);
        assert_eq!(logged(kafka, "outcome"), ["answered", "answered", "one-way", "one-way", "answered"]);
    });
}

#[test]
fn a_refused_write_is_logged_with_its_error_and_reported_as_a_cause() {
    both(|kafka, mut client, _| {
        client.call(9, write(1, 5));
        assert_eq!(by_partition(&client.call(9, write(1, 2 << 20)), "error_code"), [(0, MESSAGE_TOO_LARGE)]);
        assert_eq!(logged(kafka, "errors"), [json!([]), json!(["MESSAGE_TOO_LARGE"])]);
        assert!(kafka.get("/timeline")["causes"].to_string().contains("MESSAGE_TOO_LARGE"));
    });
}

#[test]
fn a_new_fault_applies_to_a_write_that_has_succeeded_before() {
    both(|kafka, mut client, _| {
        client.call(9, produce(&[0]));
        client.call(9, produce(&[0]));
        kafka.fault(json!({"kind": "error", "topic": "t", "error": "NOT_ENOUGH_REPLICAS"}));
        assert_eq!(by_partition(&client.call(9, produce(&[0])), "error_code"), [(0, 19)]);
    });
}

#[test]
fn the_report_of_a_later_test_shows_the_topic_that_it_has_written_to() {
    let broker = Controlled::broker(&["--topic", "t"]);
    let mut client = Client::connect(&broker.bootstrap);
    client.call(9, produce(&[0]));
    client.call(9, produce(&[0]));
    sleep(Duration::from_millis(5));
    client.call(9, produce(&[0]));
    let since_ms = logged(&broker, "time_ms")[2].take();
    let report = broker.get(&format!("/timeline?since_ms={since_ms}"));
    assert!(report["report"].to_string().contains("t: 1 partition, 3 records written"), "{report}");
}

#[test]
fn a_write_whose_client_gives_up_is_logged_as_closed() {
    let flags = ["--nodes", "3", "--topic", "t:1:3", "-c", "replica.lag.time.max.ms=3600000"];
    let cluster = Controlled::broker(&flags);
    let is_leader = |client: &mut Client| by_partition(&client.call(9, produce(&[0])), "error_code") == [(0, 0)];
    let mut clients = (1..).zip(cluster.bootstrap.split(',').map(Client::connect));
    let (leader, mut client) = clients.find_map(|(node, mut own)| is_leader(&mut own).then_some((node, own))).unwrap();
    // The followers stay in the ISR, so the write waits for them.
    cluster.fault(json!({"kind": "cut", "node": leader, "from": "nodes"}));
    client.send(9, produce(&[0]));
    drop(client);
    let deadline = Instant::now() + TIMEOUT;
    while logged(&cluster, "outcome").last() != Some(&json!("closed")) {
        assert!(Instant::now() < deadline, "{:?}", logged(&cluster, "outcome"));
        sleep(Duration::from_millis(20));
    }
}
