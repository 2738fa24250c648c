//! Request faults. Each test runs inside a broker, and then in a proxy in front of it.

use std::time::{Duration, Instant};

use bellwether_wire::messages::fetch_request::ForgottenTopic;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::{
    ApiVersionsRequest, FetchRequest, FindCoordinatorRequest, GroupId, OffsetFetchRequest,
};
use bellwether_wire::tree::Struct;
use serde_json::{Value, json};

use super::Controlled;
use super::client::{Client, by_partition, fetch, metadata, name, produce};

/// Longer than any test, in milliseconds.
const HOUR: i64 = 3_600_000;

/// Gives the test an empty topic "t" with two partitions, and two connections.
pub fn both(test: impl Fn(&Controlled, Client, Client)) {
    for proxied in [false, true] {
        println!("proxied: {proxied}");
        let broker = Controlled::broker(&["--topic", "t:2"]);
        let proxy = proxied.then(|| Controlled::proxy(&broker.bootstrap));
        let kafka = proxy.as_ref().unwrap_or(&broker);
        test(kafka, Client::connect(&kafka.bootstrap), Client::connect(&kafka.bootstrap));
    }
}

fn errors(response: &Struct) -> Vec<(i64, i64)> {
    by_partition(response, "error_code")
}

/// The keys of the elements of a list that have this error.
fn failed<'a>(response: &'a Struct, list: &str, key: &str, code: i64) -> Vec<&'a str> {
    response.structs(list).filter(|one| one.int("error_code") == Some(code)).map(|one| one.text(key).unwrap()).collect()
}

fn until_struck(kafka: &Controlled, fault: &Value) {
    kafka.wait(json!({"until": "struck", "fault": fault["id"]}));
}

#[test]
fn an_error_fails_only_its_partition_which_is_written_only_with_after() {
    both(|kafka, mut client, _| {
        let mut request = produce(&[0, 1]);
        request.topic_data[0].topic_id = client.topic_id("t");
        for when in ["before", "after"] {
            kafka.fault(json!({"kind": "error", "api": "produce", "topic": "t", "partition": 1, "error": 19, "when": when, "times": 11}));
        }
        for ends in [(11, 0), (22, 11)] {
            for version in 3..=13 {
                assert_eq!(errors(&client.call(version, request.clone())), [(0, 0), (1, 19)], "version {version}");
            }
            assert_eq!((client.end(0), client.end(1)), ends);
        }
        assert_eq!(errors(&client.call(13, request.clone())), [(0, 0), (1, 0)]);
        kafka.fault(json!({"kind": "error", "api": "Produce", "partition": 0, "error": "NOT_LEADER_OR_FOLLOWER"}));
        kafka.fault(json!({"kind": "error", "api": "Produce", "error": "KAFKA_STORAGE_ERROR"}));
        assert_eq!(errors(&client.call(13, request)), [(0, 6), (1, 56)]);
        assert_eq!((client.end(0), client.end(1)), (23, 12));
    });
}

#[test]
fn a_topic_matches_for_as_long_as_it_is_in_a_fetch_session() {
    both(|kafka, mut client, _| {
        let id = client.topic_id("t");
        client.call(9, produce(&[0]));
        for version in [7, 12, 13, 18] {
            let session = client.call(version, fetch(id, &[0, 1]).with_session_epoch(0)).int("session_id").unwrap();
            let next = |epoch| FetchRequest::default().with_session_id(session as i32).with_session_epoch(epoch);
            let fault =
                kafka.fault(json!({"kind": "error", "topic": "t", "partition": 1, "error": "OFFSET_OUT_OF_RANGE"}));
            let patient = next(1).with_min_bytes(1 << 20).with_max_wait_ms(HOUR as i32);
            assert_eq!(errors(&client.call(version, patient)), [(0, 0), (1, 1)]);
            let forgotten = ForgottenTopic::default().with_topic(name("t")).with_topic_id(id).with_partitions(vec![1]);
            assert_eq!(errors(&client.call(version, next(2).with_forgotten_topics_data(vec![forgotten]))), [(0, 0)]);
            kafka.clear(&fault);
            let counts =
                [0, 1].map(|partition| kafka.fault(json!({"kind": "count", "topic": "t", "partition": partition})));
            kafka.fault(json!({"kind": "error", "topic": "t", "error": "FETCH_SESSION_ID_NOT_FOUND", "times": 1}));
            assert_eq!(client.call(version, next(3)).int("error_code"), Some(70));
            assert_eq!(counts.map(|count| kafka.clear(&count)["struck"].take()), [1, 0]);
        }
    });
}

#[test]
fn metadata_keeps_its_brokers_and_creates_no_topic_that_fails() {
    both(|kafka, mut client, _| {
        let fault = kafka.fault(json!({"kind": "error", "topic": "new", "error": 29}));
        for version in 0..=13 {
            let response = client.call(version, metadata(&["new", "t"]));
            assert_eq!([29, 0].map(|code| failed(&response, "topics", "name", code)), [["new"], ["t"]]);
            assert_eq!(client.call(version, metadata(&["new"])).structs("brokers").count(), 1);
        }
        kafka.clear(&fault);
        kafka.fault(json!({"kind": "error", "topic": "t", "error": 3}));
        let all = client.call(13, metadata(&[]).with_topics(None));
        assert_eq!((failed(&all, "topics", "name", 3), errors(&all)), (vec!["t"], vec![]));
    });
}

#[test]
fn an_error_for_one_group_spares_the_others() {
    both(|kafka, mut client, _| {
        kafka.fault(json!({"kind": "error", "group": "a", "error": "GROUP_AUTHORIZATION_FAILED"}));
        let group =
            |id: &'static str| OffsetFetchRequestGroup::default().with_group_id(GroupId(id.into())).with_topics(None);
        let offsets = client.call(8, OffsetFetchRequest::default().with_groups(vec![group("a"), group("b")]));
        assert_eq!((failed(&offsets, "groups", "group_id", 30), offsets.structs("groups").count()), (vec!["a"], 2));
        let find = FindCoordinatorRequest::default().with_coordinator_keys(vec!["a".into(), "b".into()]);
        assert_eq!(failed(&client.call(4, find.clone()), "coordinators", "key", 30), ["a"]);
        assert!(failed(&client.call(4, find.with_key_type(1)), "coordinators", "key", 30).is_empty());
        assert_eq!(client.call(0, FindCoordinatorRequest::default().with_key("a".into())).int("error_code"), Some(30));
    });
}

#[test]
fn nothing_behind_a_drop_or_a_hang_takes_effect() {
    both(|kafka, _, mut other| {
        for (kind, when, end) in
            [("drop", "before", 1), ("drop", "after", 3), ("hang", "before", 4), ("hang", "after", 6)]
        {
            let mut client = Client::connect(&kafka.bootstrap);
            let fault =
                kafka.fault(json!({"kind": kind, "api": "Produce", "when": when, "from_request": 2, "times": 1}));
            assert_eq!(errors(&client.call(9, produce(&[0]))), [(0, 0)]);
            client.send(9, produce(&[0]));
            client.send(9, produce(&[0]));
            until_struck(kafka, &fault);
            if kind == "hang" {
                assert!(other.end(0) == end && client.is_silent(), "{when}");
                kafka.clear(&fault);
            }
            assert!(client.is_closed());
            assert_eq!(other.end(0), end, "{kind} {when}");
        }
    });
}

#[test]
fn a_delay_keeps_the_order_and_ends_when_it_is_cleared() {
    both(|kafka, mut client, mut other| {
        for (when, partition, written) in [("before", 0, 0), ("after", 1, 1)] {
            let fault = kafka.fault(json!({"kind": "delay", "api": "Produce", "when": when, "ms": HOUR, "times": 1}));
            let sent = [0, 1, 2].map(|offset| (client.send(9, produce(&[partition])), offset));
            until_struck(kafka, &fault);
            assert_eq!((other.end(partition), client.is_silent()), (written, true));
            kafka.clear(&fault);
            for (exchange, offset) in sent {
                assert_eq!(by_partition(&client.receive(exchange), "base_offset"), [(partition.into(), offset)]);
            }
        }
        kafka.fault(json!({"kind": "delay", "ms": 50}));
        let began = Instant::now();
        client.end(0);
        assert!(began.elapsed() >= Duration::from_millis(50));
    });
}

#[test]
fn a_throttle_responds_at_once_and_then_mutes_the_connection() {
    both(|kafka, mut client, mut other| {
        let fault = kafka.fault(json!({"kind": "throttle", "api": "Produce", "ms": HOUR}));
        let [first, second] = [(); 2].map(|()| client.send(9, produce(&[0])));
        assert_eq!(client.receive(first).int("throttle_time_ms"), Some(HOUR));
        assert_eq!((other.end(0), client.is_silent()), (1, true));
        kafka.clear(&fault);
        assert_eq!(client.receive(second).int("throttle_time_ms"), Some(0));

        kafka.fault(json!({"kind": "throttle", "api": "Fetch", "ms": 1}));
        let request = fetch(client.topic_id("t"), &[0]);
        for expected in [(Some(1), 0), (Some(0), 1), (Some(1), 0)] {
            let response = client.call(13, request.clone());
            assert_eq!((response.int("throttle_time_ms"), errors(&response).len()), expected);
        }
    });
}

#[test]
fn with_acks_0_no_fault_responds_and_an_error_closes_the_connection() {
    both(|kafka, mut client, mut other| {
        kafka.fault(json!({"kind": "throttle", "api": "Produce", "ms": 1}));
        kafka.fault(json!({"kind": "delay", "api": "Produce", "ms": 1, "when": "after"}));
        client.send(9, produce(&[0]).with_acks(0));
        assert_eq!(by_partition(&client.call(9, produce(&[0])), "base_offset"), [(0, 1)]);
        kafka.fault(json!({"kind": "error", "api": "Produce", "error": 6}));
        client.send(9, produce(&[0]).with_acks(0));
        assert!(client.is_closed());
        assert_eq!(other.end(0), 2);
    });
}

#[test]
fn a_seed_chooses_the_same_requests() {
    both(|kafka, mut client, _| {
        kafka.fault(json!({"kind": "drop", "client_id": "another"}));
        let [first, again, other] = [1, 1, 2].map(|seed| {
            let fault = kafka
                .fault(json!({"kind": "error", "client_id": "app", "error": -1, "probability": 0.25, "seed": seed}));
            let strikes =
                (0..100).filter(|_| client.call(3, ApiVersionsRequest::default()).int("error_code") == Some(-1));
            let strikes: Vec<_> = strikes.collect();
            assert_eq!(kafka.clear(&fault)["struck"], strikes.len());
            strikes
        });
        assert!(first == again && first != other && (15..35).contains(&first.len()), "{first:?} {other:?}");
    });
}

#[test]
fn the_log_has_the_last_requests_as_clients_saw_them() {
    both(|kafka, mut client, _| {
        let sent: Vec<_> = (0..1000).map(|_| client.send(1, metadata(&[]))).collect();
        sent.into_iter().for_each(|exchange| drop(client.receive(exchange)));
        let fault = kafka.fault(json!({"kind": "error", "partition": 1, "error": 6}));
        client.call(9, produce(&[0, 1]));
        assert_eq!(kafka.get("/requests")["requests"][0]["seq"], 2);
        let last = &kafka.get("/requests?after=1000")["requests"][0];
        let fields = ["api", "version", "client_id", "topics", "errors", "fault", "outcome"].map(|field| &last[field]);
        assert_eq!(
            json!(fields),
            json!(["Produce", 9, "app", ["t"], ["NOT_LEADER_OR_FOLLOWER"], fault["id"], "answered"])
        );
    });
}

#[test]
fn requests_between_nodes_are_spared() {
    let kafka = Controlled::broker(&["--nodes", "2", "--topic", "t:1:2", "-c", "min.insync.replicas=2"]);
    let fault = kafka.fault(json!({"kind": "hang", "api": "Fetch"}));
    let answers = kafka.bootstrap.split(',').flat_map(|node| errors(&Client::connect(node).call(9, produce(&[0]))));
    assert_eq!(answers.min(), Some((0, 0)));
    assert_eq!(kafka.clear(&fault)["struck"], 0);
}

#[test]
fn a_fault_that_can_never_apply_is_refused_with_advice() {
    let kafka = Controlled::broker(&[]);
    for (fault, advice) in [
        (json!({"kind": "drop", "api": "Prodcue"}), "mean Produce?"),
        (json!({"kind": "drop", "api": "CommitOffset"}), "OffsetCommit?"),
        (json!({"kind": "error", "error": "NOT_LEADER"}), "mean NOT_LEADER_OR_FOLLOWER?"),
        (json!({"kind": "drop", "api": "Fetch", "group": "g"}), "no group: choose them by topic, partition, client_id"),
        (json!({"kind": "drop", "api": "OffsetCommit", "transactional_id": "x"}), "such as TxnOffsetCommit"),
    ] {
        let (status, reply) = kafka.call("POST", "/faults", fault);
        assert!(status == 400 && reply["error"].as_str().unwrap().contains(advice), "{reply}");
    }
}
