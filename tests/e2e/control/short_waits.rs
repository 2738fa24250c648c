//! The waits that `--embedded` shortens. A wait that should end is so long that the test would time out, and one that
//! should stay is checked only for its minimum, so a slow machine fails neither.

use std::time::{Duration, Instant};

use bellwether_client::request::{find_coordinator, group_id};
use bellwether_wire::Uuid;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, FetchRequest, ShareFetchRequest, ShareGroupHeartbeatRequest, share_fetch_request,
};
use serde_json::json;

use super::client::{Client, by_partition, fetch, metadata, name};
use super::{Controlled, TIMEOUT};

fn embedded(flags: &str) -> Controlled {
    Controlled::broker(&Vec::from_iter(["--embedded", "--topic", "t"].into_iter().chain(flags.split_whitespace())))
}

fn waiting_fetch(max_wait_ms: i32, min_bytes: i32) -> FetchRequest {
    fetch(Uuid::nil(), &[0]).with_max_wait_ms(max_wait_ms).with_min_bytes(min_bytes)
}

/// How long the response to a fetch takes, if a request for metadata follows it.
fn time_before_another_request(kafka: &Controlled, fetch: FetchRequest) -> Duration {
    let (mut client, began) = (Client::connect(&kafka.bootstrap), Instant::now());
    let sent = client.send(12, fetch);
    client.send(9, metadata(&["t"]));
    client.receive(sent);
    began.elapsed()
}

/// The heartbeat intervals that a new member of a consumer group and of a share group are told. Neither request is
/// repeated, so both coordinators must have loaded when FindCoordinator names them.
fn heartbeat_intervals(kafka: &Controlled) -> [i64; 2] {
    let (mut client, topics) = (Client::connect(&kafka.bootstrap), Some(vec![name("t")]));
    let join = ConsumerGroupHeartbeatRequest::default().with_group_id(group_id("readers")).with_member_id("a".into());
    let join = join.with_rebalance_timeout_ms(1000).with_topic_partitions(Some(Vec::new()));
    client.call(3, find_coordinator(0, "readers"));
    let consumer = client.call(1, join.with_subscribed_topic_names(topics.clone()));
    let join = ShareGroupHeartbeatRequest::default().with_group_id(group_id("workers")).with_member_id("b".into());
    client.call(3, find_coordinator(0, "workers"));
    let share = client.call(1, join.with_subscribed_topic_names(topics));
    [consumer, share].map(|response| {
        assert_eq!(response.int("error_code"), Some(0));
        response.int("heartbeat_interval_ms").unwrap()
    })
}

#[test]
fn an_empty_fetch_returns_early() {
    let kafka = embedded("");
    let response = Client::connect(&kafka.bootstrap).call(12, waiting_fetch(i32::MAX, 1));
    assert_eq!(by_partition(&response, "error_code"), [(0, 0)]);
}

#[test]
fn an_empty_share_fetch_returns_early() {
    let kafka = embedded("");
    let mut client = Client::connect(&kafka.bootstrap);
    let topic = share_fetch_request::FetchTopic::default().with_topic_id(client.topic_id("t"));
    let request =
        ShareFetchRequest::default().with_group_id(Some(group_id("workers"))).with_member_id(Some("b".into()));
    let request = request.with_topics(vec![topic.with_partitions(vec![Default::default()])]).with_max_records(10);
    heartbeat_intervals(&kafka);
    kafka.wait(json!({"until": "stable", "group": "workers"}));
    let response = client.call(1, request.with_max_wait_ms(i32::MAX).with_min_bytes(1));
    assert_eq!(response.int("error_code"), Some(0));
}

#[test]
fn the_next_request_ends_the_wait_of_a_fetch() {
    let kafka = embedded("");
    let (mut client, began) = (Client::connect(&kafka.bootstrap), Instant::now());
    // At ten fetches a second, these would take longer than the timeout.
    for _ in 0..1000 {
        let sent = [client.send(12, waiting_fetch(i32::MAX, 1)), client.send(9, metadata(&["t"]))];
        sent.into_iter().for_each(|exchange| drop(client.receive(exchange)));
        assert!(began.elapsed() < TIMEOUT);
    }
}

#[test]
fn two_idle_consumers_on_one_connection_do_not_wake_each_other() {
    let kafka = embedded("");
    let (mut client, began) = (Client::connect(&kafka.bootstrap), Instant::now());
    let [first, _] = [(); 2].map(|()| client.send(12, waiting_fetch(i32::MAX, 1)));
    client.receive(first);
    assert!(began.elapsed() >= Duration::from_millis(100));
}

#[test]
fn a_fetch_for_more_than_one_byte_waits_as_long_as_it_asks() {
    assert!(time_before_another_request(&embedded(""), waiting_fetch(400, 2)) >= Duration::from_millis(400));
}

#[test]
fn without_the_setting_a_fetch_waits_as_long_as_it_asks() {
    for kafka in [embedded("-c bellwether.short.waits=false"), Controlled::broker(&["--topic", "t"])] {
        assert!(time_before_another_request(&kafka, waiting_fetch(400, 1)) >= Duration::from_millis(400));
    }
}

#[test]
fn heartbeats_are_frequent_unless_the_users_settings_say_otherwise() {
    assert_eq!(heartbeat_intervals(&embedded("")), [100, 20]);
    let own = "-c group.consumer.heartbeat.interval.ms=6000 -c group.share.min.heartbeat.interval.ms=2000";
    assert_eq!(heartbeat_intervals(&embedded(own)), [6000, 2000]);
}
