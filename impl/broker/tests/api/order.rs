//! Requests of one connection run one at a time, in order (`SocketServer.processCompletedReceives`). Only produce
//! requests overlap, which clients cannot notice.

use std::io::Write;
use std::time::Duration;

use bellwether_broker::{Cluster, Config, Node};
use bellwether_client::raw::RawConnection;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::{FetchRequest, FindCoordinatorRequest, JoinGroupRequest, ListOffsetsRequest};
use bellwether_wire::{RequestKind, ResponseKind, StrBytes};

use crate::common::{Client, config, connect_raw, name, produce_request, start, start_node, until, values};

fn connect(node: &Node) -> RawConnection {
    connect_raw(node.address(), Duration::from_secs(20))
}

/// A consumer's fetch of `t` that waits for records.
fn fetch(wait: Duration) -> (i16, RequestKind) {
    let mut partition = FetchPartition::default();
    (partition.partition_max_bytes, partition.current_leader_epoch) = (1 << 20, -1);
    let topic = FetchTopic::default().with_topic(name("t")).with_partitions(vec![partition]);
    let mut request = FetchRequest::default().with_topics(vec![topic]).with_session_epoch(-1);
    (request.max_wait_ms, request.min_bytes, request.max_bytes) = (wait.as_millis() as i32, 1, 1 << 24);
    (11, request.into())
}

/// A JoinGroup request that waits for the end of the group's first rebalance.
fn join() -> (i16, RequestKind) {
    let text = StrBytes::from_static_str;
    let protocol = JoinGroupRequestProtocol::default().with_name(text("range"));
    let mut request = JoinGroupRequest::default().with_group_id(text("g").into()).with_protocol_type(text("consumer"));
    (request.session_timeout_ms, request.rebalance_timeout_ms) = (10_000, 10_000);
    (3, request.with_protocols(vec![protocol]).into())
}

/// Requests the latest offset of a topic. With a replica id, that is the end of the log.
fn latest(topic: &str, replica: i32) -> (i16, RequestKind) {
    let mut partition = ListOffsetsPartition::default();
    (partition.timestamp, partition.current_leader_epoch) = (-1, -1);
    let topic = ListOffsetsTopic::default().with_name(name(topic)).with_partitions(vec![partition]);
    (7, ListOffsetsRequest::default().with_replica_id(replica.into()).with_topics(vec![topic]).into())
}

fn produce(topic: &str, acks: i16) -> (i16, RequestKind) {
    (9, produce_request(topic, 0, acks, values(&["a"])).into())
}

/// The number of bytes in a fetch response, or the offset in another response.
fn outcome(response: Option<ResponseKind>) -> i64 {
    match response.expect("an answer") {
        ResponseKind::Fetch(r) => r.responses[0].partitions[0].records.as_ref().map_or(0, |r| r.len() as i64),
        ResponseKind::ListOffsets(r) => r.topics[0].partitions[0].offset,
        ResponseKind::Produce(r) => r.responses[0].partition_responses[0].base_offset,
        ResponseKind::JoinGroup(r) => i64::from(r.error_code),
        other => panic!("{other:?}"),
    }
}

async fn one_node(config: &Config) -> Cluster {
    let cluster = start(1, config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for topic in ["t", "u"] {
        assert_eq!(client.create(topic, 1, 1).await, 0);
        Client::to_leader(&cluster, topic, 0).await;
    }
    cluster
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_fetch_does_not_see_records_produced_after_it() {
    let cluster = one_node(&config()).await;
    let mut pipeline = connect(&cluster.nodes()[0]);
    pipeline.send(vec![fetch(Duration::from_millis(500)), produce("t", 1), fetch(Duration::ZERO)]).unwrap();
    assert_eq!(outcome(pipeline.receive().unwrap()), 0);
    assert_eq!(outcome(pipeline.receive().unwrap()), 0, "the first record");
    assert_eq!(outcome(pipeline.receive().unwrap()), values(&["a"]).len() as i64);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn requests_wait_for_the_one_before() {
    let mut config = config();
    config.set("group.initial.rebalance.delay.ms", "1000").unwrap();
    let cluster = one_node(&config).await;
    let other = Client::connect(cluster.nodes()[0].address()).await;
    let group = StrBytes::from_static_str("g");
    other.call(6, FindCoordinatorRequest::default().with_coordinator_keys(vec![group])).await;
    until("the coordinator is there", async || {
        let mut pipeline = connect(&cluster.nodes()[0]);
        pipeline.send(vec![join()]).unwrap();
        (outcome(pipeline.receive().unwrap()) == 0).then_some(())
    })
    .await;
    for (round, waits) in [fetch(Duration::from_millis(1000)), join()].into_iter().enumerate() {
        let mut pipeline = connect(&cluster.nodes()[0]);
        pipeline.send(vec![waits, latest("u", -1)]).unwrap();
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert_eq!(other.produce("u", 0, 1, values(&["a"])).await, (0, round as i64));
        assert_eq!(outcome(pipeline.receive().unwrap()), 0);
        assert_eq!(outcome(pipeline.receive().unwrap()), round as i64 + 1, "{round}");
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn requests_after_a_produce_see_its_records_committed() {
    let cluster = start(3, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 3).await, 0);
    Client::to_leader(&cluster, "t", 0).await;
    let leader = client.leader("t", 0).await;
    let mut pipeline = connect(&cluster.nodes()[leader as usize - 1]);
    for round in 0..20 {
        pipeline.send(vec![produce("t", -1), latest("t", -1)]).unwrap();
        assert_eq!(outcome(pipeline.receive().unwrap()), round);
        assert_eq!(outcome(pipeline.receive().unwrap()), round + 1);
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn produce_requests_do_not_wait_for_each_others_replicas() {
    // The stopped follower stays in the ISR.
    let config = Config { session_timeout_ms: 60_000, replica_lag_ms: 60_000, ..config() };
    let first = start_node(1, None, config.clone()).await;
    let second = start_node(2, Some(&first), config).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 2, 2).await, 0);
    let partition = until("1 leads one", async || {
        let mut led = [0, 1].into_iter();
        for partition in led.by_ref() {
            if client.leader("t", partition).await == 1 && client.list("t", partition, -1).await.0 == 0 {
                return Some(partition);
            }
        }
        None
    })
    .await;
    assert_eq!(client.produce("t", partition, -1, values(&["a"])).await, (0, 0), "both are there");
    drop(second);
    let mut pipeline = connect(&first);
    let to = |acks| (9, produce_request("t", partition, acks, values(&["a"])).into());
    pipeline.send(vec![to(-1), to(-1), to(1)]).unwrap();
    let appended = async || {
        let (version, mut asks) = latest("t", 9);
        if let RequestKind::ListOffsets(asks) = &mut asks {
            asks.topics[0].partitions[0].partition_index = partition;
        }
        (outcome(Some(client.call(version, asks).await)) == 4).then_some(())
    };
    until("all three are in the log", appended).await;
    first.shutdown().await;
}

/// With acks=0, the only way to report an error is to close the connection.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pending_responses_are_sent_before_an_error_closes_the_connection() {
    let cluster = one_node(&config()).await;
    let failing = produce("missing", 0);
    for round in 0..3 {
        let mut pipeline = connect(&cluster.nodes()[0]);
        let due = vec![latest("t", -1), fetch(Duration::from_millis(300)), latest("t", -1)];
        match round {
            0 => pipeline.send([due, vec![failing.clone(), produce("t", 1)]].concat()).unwrap(),
            1 => {
                pipeline.send(due).unwrap();
                let request = [&9_999i16.to_be_bytes()[..], &[0; 8]].concat();
                pipeline.write_frame(&request).unwrap();
            }
            _ => {
                pipeline.send(due).unwrap();
                pipeline.write_all(&(-1i32).to_be_bytes()).unwrap();
            }
        }
        for _ in 0..3 {
            assert_eq!(outcome(pipeline.receive().unwrap()), 0, "{round}");
        }
        assert_eq!(pipeline.receive().unwrap(), None, "{round}");
    }
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.list("t", 0, -1).await, (0, 0), "nothing after the error was executed");
    cluster.shutdown().await;
}
