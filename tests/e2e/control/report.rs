//! The report for a failed test. Each cause is staged beside the nearest situation that must not be suspected.

use std::time::{Duration, SystemTime};

use bellwether_client::request::{TopicPartition, find_coordinator, group_id};
use bellwether_client::{
    Acks, Consumer, LATEST, Member, MemberConfig, Position, Protocol, TransactionProtocol, TransactionalProducer,
};
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::{InitProducerIdRequest, JoinGroupRequest, OffsetCommitRequest};
use serde_json::{Value, json};

use super::application::{Application, LONG, attempt, batch, cluster};
use super::client::{Client, fetch, metadata};
use super::cluster::{assert_unmet, eventually};
use super::{Controlled, TIMEOUT};

fn causes(kafka: &Controlled, since_ms: u128) -> Value {
    kafka.get(&format!("/timeline?since_ms={since_ms}"))["causes"].clone()
}

/// Waits until the first cause has all these words.
#[track_caller]
pub fn assert_cause(kafka: &Controlled, words: &[&str]) {
    let has_words =
        |causes: &Value| causes[0].as_str().is_some_and(|cause| words.iter().all(|word| cause.contains(word)));
    eventually(|| causes(kafka, 0), has_words);
}

#[track_caller]
fn assert_no_cause(kafka: &Controlled) {
    assert_eq!(causes(kafka, 0), json!([]));
}

/// A time that is after all that has happened, and before all that follows.
fn next_millisecond() -> u128 {
    std::thread::sleep(Duration::from_millis(2));
    SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis()
}

/// A consumer of partition 0, which starts as one in this group does.
fn consumer(app: &Application, group: &str, topic: &str, is_latest: bool) -> Consumer {
    app.runtime.block_on(async {
        let committed = app.client.committed(group, topic, 1).await.unwrap().get(&0).copied();
        let end = if is_latest { app.client.list_offset(topic, 0, LATEST).await.unwrap() } else { 0 };
        let mut consumer =
            Consumer::new(&app.client, topic, 0, committed.unwrap_or(end), Duration::ZERO).read_committed();
        consumer.poll().await.unwrap();
        consumer
    })
}

fn create_automatically(kafka: &Controlled, topic: &str) {
    Client::connect(&kafka.bootstrap).call(9, metadata(&[topic]).with_allow_auto_topic_creation(true));
    kafka.wait(json!({"until": "topic", "topic": topic}));
}

#[test]
fn the_report_opens_with_a_misspelt_topic_and_then_shows_the_facts() {
    let kafka = cluster(1, LONG, "--topic orders");
    assert_eq!(kafka.get("/timeline"), json!({"timeline": [], "causes": [], "report": []}));
    let (shop, test) = (Application::new(&kafka, "shop"), Application::new(&kafka, "test"));
    create_automatically(&kafka, "payments");
    shop.write("payments", Acks::All, &["paid"]);
    assert_no_cause(&kafka);
    create_automatically(&kafka, "order");
    shop.write("order", Acks::All, &["tea", "cake", "\u{1b}[2Jpie"]);
    consumer(&test, "billing", "orders", false);
    let report = kafka.get("/timeline")["report"].clone();
    let lines = Vec::from_iter(report.as_array().unwrap().iter().map(|line| line.as_str().unwrap()));
    let expected = [
        "Likely cause: A topic's name looks misspelt: the client 'shop' wrote to 'order' (created automatically), but the \
         group 'billing' waits for 'orders'.",
        "Topics:",
        "  orders: 1 partition, empty",
        "  order: 1 partition, 3 records written, created automatically for the client 'app'",
        "    order-0@1  key null  value cake",
        "    order-0@2  key null  value 0x1b5b324a706965",
    ];
    assert_eq!(lines[..expected.len()], expected);
    assert!(lines.contains(&"    orders-0: start 0, position 0, end 0"), "{lines:#?}");
    kafka.post("/reset", json!({}));
    assert_no_cause(&kafka);
}

#[test]
fn a_member_that_subscribes_to_a_missing_topic_is_a_cause() {
    let kafka = cluster(1, LONG, "--topic T");
    let app = Application::new(&kafka, "app");
    let _member = app.join("g", Protocol::Consumer, None);
    assert_cause(&kafka, &["The topic 't' does not exist"]);
    kafka.post("/records", json!({"topic": "T", "value": "a"}));
    assert_cause(&kafka, &["the records are in 'T', but the group 'g' waits for 't' (which does not exist)"]);
}

#[test]
fn the_report_fits_a_screen_however_much_has_happened() {
    let kafka = cluster(1, LONG, "--topic t:20");
    let app = Application::new(&kafka, "app");
    for nth in 0..12 {
        let topic = format!("t{nth}");
        kafka.post("/topics", json!({"name": topic, "partitions": 5, "configs": {"max.message.bytes": 500}}));
        app.write(&topic, Acks::All, &["a", &"b".repeat(300), "c"]);
        app.runtime
            .block_on(attempt(&app.client, &topic, 0, Acks::All, batch([(None, Some(&[0; 600][..]))], -1)))
            .unwrap_err();
        consumer(&app, &format!("g{nth}"), &topic, true);
    }
    let report = kafka.get("/timeline")["report"].clone();
    let lines = report.as_array().unwrap();
    assert!(lines.len() <= 50 && lines.iter().all(|line| line.as_str().unwrap().len() < 300), "{report:#}");
    assert!(lines.contains(&json!("  and 9 more topics")), "{report:#}");
}

#[test]
fn a_consumer_that_starts_at_the_end_is_a_cause_until_it_gets_a_record() {
    let kafka = cluster(1, LONG, "--topic t");
    Application::new(&kafka, "shop").write("t", Acks::All, &["a", "b"]);
    next_millisecond();
    let test = Application::new(&kafka, "test");
    let mut reader = consumer(&test, "g", "t", true);
    assert_cause(&kafka, &["The group 'g' started at the end of 't' (t-0@2), after 2 records", "auto.offset.reset"]);
    test.write("t", Acks::All, &["c"]);
    test.runtime.block_on(reader.poll()).unwrap();
    assert_no_cause(&kafka);
}

#[test]
fn consumers_of_two_groups_with_one_client_id_are_not_taken_for_each_other() {
    let kafka = cluster(1, LONG, "--topic t");
    kafka.post("/records", json!({"topic": "t", "value": "a"}));
    let [late, early] = [(); 2].map(|()| Application::new(&kafka, "rdkafka"));
    late.runtime.block_on(late.client.committed("late", "t", 1)).unwrap();
    consumer(&early, "early", "t", false);
    let end = late.runtime.block_on(late.client.list_offset("t", 0, LATEST)).unwrap();
    late.runtime.block_on(Consumer::new(&late.client, "t", 0, end, Duration::ZERO).poll()).unwrap();
    assert_cause(&kafka, &["A consumer of the group 'early' or 'late' started at the end"]);
}

#[test]
fn a_transaction_that_has_timed_out_is_not_called_open() {
    let kafka = cluster(1, LONG, "--topic t");
    let shop = Application::new(&kafka, "shop");
    let mut producer = TransactionalProducer::new(&shop.client, "x", TransactionProtocol::Kip890, TIMEOUT);
    shop.runtime.block_on(async {
        producer.init().await.unwrap();
        producer.write("t", 0, "a".into()).await.unwrap();
    });
    kafka.fault(json!({"kind": "jump", "ms": 2 * TIMEOUT.as_secs() * 1000}));
    assert_cause(&kafka, &["'x' of the client 'shop' was never committed, and the broker has aborted it"]);
}

#[test]
fn a_consumer_that_shares_the_only_partition_is_a_cause_once_it_has_records() {
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        let kafka = cluster(1, LONG, "--topic t");
        let (app, test) = (Application::new(&kafka, "app"), Application::new(&kafka, "test"));
        let _first = app.join("g", protocol, None);
        kafka.wait(json!({"until": "stable", "group": "g", "members": 1}));
        let _second = test.join("g", protocol, None);
        kafka.wait(json!({"until": "stable", "group": "g", "members": 2}));
        assert_no_cause(&kafka);
        app.write("t", Acks::All, &["a"]);
        assert_cause(&kafka, &["Two consumers share the group 'g'", "'app' got the records of 't'", "'test' got none"]);
    }
}

#[test]
fn a_consumer_that_waits_for_a_member_that_does_not_poll_never_got_its_partitions() {
    let kafka = cluster(1, LONG, "--topic t");
    let (idle, test) = (Application::new(&kafka, "idle"), Application::new(&kafka, "test"));
    idle.write("t", Acks::All, &["a"]);
    let (group, topic, protocol, heartbeat) = ("g".into(), "t".into(), Protocol::Classic, TIMEOUT);
    let config = MemberConfig {
        group,
        topic,
        protocol,
        instance: None,
        session_timeout: TIMEOUT,
        rebalance_timeout: TIMEOUT,
        heartbeat,
    };
    let mut member = Member::new(&idle.client, config);
    super::raw::eventually(|| {
        idle.runtime.block_on(member.beat()).is_ok() && kafka.get("/state")["groups"][0]["state"] == "Stable"
    });
    let since_ms = next_millisecond();
    let _waiting = test.join("g", Protocol::Classic, None);
    assert_cause(&kafka, &["'test' in the group 'g' never got its partitions of 't'", "'idle', which does not poll"]);
    let of_this_test = causes(&kafka, since_ms).to_string();
    assert!(of_this_test.contains("'idle' in the group 'g' is older than this test"), "{of_this_test}");
}

#[test]
fn a_consumer_whose_first_join_is_refused_is_the_same_on_its_next_connection() {
    let kafka = cluster(1, LONG, "--topic t");
    kafka.post("/records", json!({"topic": "t", "value": "a"}));
    kafka.fault(json!({"kind": "error", "api": "JoinGroup", "error": "COORDINATOR_LOAD_IN_PROGRESS", "times": 1}));
    let join = JoinGroupRequest::default().with_group_id(group_id("g")).with_protocol_type("consumer".into());
    // Version 0 of a subscription to the topic "t".
    let protocol = JoinGroupRequestProtocol::default().with_metadata(b"\0\0\0\0\0\x01\0\x01t"[..].into());
    Client::connect(&kafka.bootstrap).call(5, join.with_protocols(vec![protocol]));
    assert_cause(&kafka, &["never got its partitions of 't'"]);
    let app = Application::new(&kafka, "app");
    let _member = app.join("g", Protocol::Classic, None);
    kafka.wait(json!({"until": "stable", "group": "g"}));
    consumer(&app, "g", "t", false);
    eventually(|| causes(&kafka, 0), |causes| *causes == json!([]));
}

#[test]
fn a_consumer_from_before_the_reset_is_a_cause_only_beside_another() {
    let kafka = cluster(1, LONG, "--topic t");
    let old = Application::new(&kafka, "old");
    let _left_running = old.join("g", Protocol::Classic, None);
    kafka.wait(json!({"until": "stable", "group": "g", "members": 1}));
    kafka.post("/reset", json!({}));
    kafka.wait(json!({"until": "stable", "group": "g", "members": 1}));
    assert_no_cause(&kafka);
    let test = Application::new(&kafka, "test");
    let _own = test.join("g", Protocol::Classic, None);
    assert_cause(&kafka, &["The client 'old' in the group 'g' is older than this test"]);
}

#[test]
fn records_and_offsets_of_an_earlier_test_are_causes_where_nothing_resets_the_broker() {
    let kafka = cluster(1, LONG, "--topic t");
    kafka.post("/records", json!({"topic": "t", "value": "old"}));
    let earlier = Application::new(&kafka, "earlier");
    // A commit is sent only once, so the coordinator must have loaded. This call retries until it has.
    earlier.runtime.block_on(earlier.client.committed("used", "t", 1)).unwrap();
    let (request, partition) =
        (OffsetCommitRequest::default().with_group_id(group_id("used")), TopicPartition::new("t", 0));
    earlier.runtime.block_on(earlier.client.commit_offsets(request, &[(&partition, Position::at(1))])).unwrap();
    let since_ms = next_millisecond();
    consumer(&Application::new(&kafka, "first"), "used", "t", false);
    assert!(causes(&kafka, since_ms).to_string().contains("'used' resumed at its committed offset t-0@1"));
    let since_ms = next_millisecond();
    kafka.post("/records", json!({"topic": "t", "value": "new"}));
    consumer(&Application::new(&kafka, "second"), "fresh", "t", false);
    assert!(
        causes(&kafka, since_ms).to_string().contains("'fresh' also got records from before this test, from t-0@0")
    );
    assert_eq!(kafka.get(&format!("/timeline?since_ms={}", next_millisecond() + 60_000))["report"], json!([]));
}

#[test]
fn an_open_or_aborted_transaction_is_a_cause_until_one_commits() {
    let kafka = cluster(1, LONG, "--topic t");
    let (shop, test) = (Application::new(&kafka, "shop"), Application::new(&kafka, "test"));
    let mut producer = TransactionalProducer::new(&shop.client, "x", TransactionProtocol::Kip890, TIMEOUT);
    shop.runtime.block_on(async {
        producer.init().await.unwrap();
        producer.write("t", 0, "a".into()).await.unwrap();
    });
    let mut reader = consumer(&test, "g", "t", false);
    assert_cause(&kafka, &["The transaction 'x' of the client 'shop' is still open", "t-0@0"]);
    shop.runtime.block_on(producer.end(false)).unwrap();
    assert_cause(&kafka, &["The transaction 'x' of the client 'shop' was aborted", "the group 'g' gets nothing"]);
    shop.transact("t", true);
    test.runtime.block_on(reader.poll()).unwrap();
    assert_no_cause(&kafka);
    let records = kafka.get("/records?topic=t")["records"].clone();
    assert_eq!([&records[0]["aborted"], &records[2]["aborted"]], [&json!(true), &Value::Null]);
}

#[test]
fn what_many_tests_mean_to_do_is_a_note_and_no_cause() {
    let kafka = cluster(1, LONG, "--topic t:2");
    let notes = || (kafka.get("/timeline")["report"].as_array().unwrap()[1..3]).to_vec();
    Application::new(&kafka, "shop").transact("t", true);
    let gaps = "Note: The offsets of the records in 't' have gaps: each transaction's marker takes one.";
    assert_eq!(notes(), ["Note: No consumer has asked for the records in 't'.", gaps]);
    kafka.post("/records", json!({"topic": "t", "partition": 1, "value": "b"}));
    for _ in 0..2 {
        consumer(&Application::new(&kafka, "test"), "g", "t", false);
    }
    let twice =
        "Note: The group 'g' read t-0 from offset 0 twice: it had not committed a later offset, or sought back.";
    assert_eq!(notes(), [twice, "Note: No consumer has fetched t-1, which has records."]);
    assert_no_cause(&kafka);
}

#[test]
fn a_consumer_of_the_wrong_partition_and_one_that_keeps_going_back_are_causes() {
    let kafka = cluster(1, LONG, "--topic t:2");
    kafka.post("/records", json!({"topic": "t", "partition": 1, "value": "b"}));
    let test = Application::new(&kafka, "test");
    consumer(&test, "g", "t", false);
    assert_cause(&kafka, &["The group 'g' reads t-0, but not t-1"]);
    kafka.post("/reset", json!({}));
    kafka.post("/records", json!({"topic": "t", "value": "poison"}));
    let mut failing = Client::connect(&kafka.bootstrap);
    let from_the_start = fetch(failing.topic_id("t"), &[0]);
    for _ in 0..6 {
        failing.call(12, from_the_start.clone());
    }
    assert_cause(&kafka, &["The client 'app' has gone back to t-0@0 5 times"]);
}

#[test]
fn a_record_that_is_too_large_stays_a_cause_also_behind_the_proxy() {
    let real = cluster(1, LONG, "--topic t -c message.max.bytes=1000");
    let kafka = Controlled::proxy(&real.bootstrap);
    let app = Application::new(&kafka, "shop");
    app.runtime
        .block_on(attempt(&app.client, "t", 0, Acks::All, batch([(None, Some(&[0; 2000][..]))], -1)))
        .unwrap_err();
    app.write("t", Acks::All, &["small"]);
    assert_cause(
        &kafka,
        &["'shop' was too large (MESSAGE_TOO_LARGE): 2070 bytes for 't', whose max.message.bytes is 1000"],
    );
}

#[test]
fn a_producer_that_sent_nothing_is_a_cause_until_it_does() {
    let kafka = cluster(1, LONG, "--topic t");
    let mut producer = Client::connect(&kafka.bootstrap);
    producer.call(9, metadata(&["t"]));
    assert_no_cause(&kafka);
    producer.call(4, InitProducerIdRequest::default().with_transactional_id(None));
    assert_cause(&kafka, &["The client 'app' asked for the topic 't', but never sent a record: it was not flushed"]);
    Application::new(&kafka, "app").write("t", Acks::All, &["a"]);
    assert_no_cause(&kafka);
}

#[test]
fn a_wait_in_vain_shows_a_misspelt_group_and_a_group_that_does_not_commit() {
    let kafka = cluster(1, LONG, "--topic t");
    let app = Application::new(&kafka, "app");
    app.write("t", Acks::All, &["a"]);
    let _member = app.join("billing", Protocol::Classic, None);
    kafka.wait(json!({"until": "stable", "group": "billing"}));
    consumer(&app, "billing", "t", false);
    assert_no_cause(&kafka);
    assert_unmet(&kafka, json!({"until": "consumed", "group": "billing", "topic": "t"}), "lag of 1");
    assert_cause(&kafka, &["The group 'billing' was sent t-0 up to offset 1, but has committed nothing"]);
    assert_unmet(&kafka, json!({"until": "consumed", "group": "biling", "topic": "t"}), "lag of 1");
    assert_cause(&kafka, &["A group's id looks misspelt", "'biling'", "'billing'"]);
}

#[test]
fn a_wait_says_why_a_coordinator_refuses_and_does_not_blame_a_running_node() {
    let alone = cluster(1, LONG, "--topic t -c offsets.topic.replication.factor=3");
    alone.post("/records", json!({"topic": "t", "value": "a"}));
    Client::connect(&alone.bootstrap).call(3, find_coordinator(0, "g"));
    let consumed = json!({"until": "consumed", "group": "g", "topic": "t"});
    assert_unmet(&alone, consumed.clone(), "got COORDINATOR_NOT_AVAILABLE for FindCoordinator on 'g'");
    assert_unmet(&alone, consumed.clone(), "offsets.topic.replication.factor");

    let kafka = cluster(3, LONG, "--topic t");
    kafka.post("/offsets", json!({"group": "g", "topic": "t", "to": "earliest"}));
    let coordinator = kafka.get("/state")["groups"][0]["coordinator"].as_i64().unwrap();
    for node in (1..=3).filter(|node| *node != coordinator) {
        kafka.fault(json!({"kind": "kill", "node": node}));
    }
    assert_unmet(&kafka, consumed, &format!("node {coordinator} runs, but refuses to report the offsets of group"));
}
