//! Produce and Fetch over TCP, on one node and on three.

use std::time::{Duration, Instant};

use bellwether_broker::{Config, Node};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::Admission;
use bellwether_wire::compression::Codec;
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use bellwether_wire::messages::{InitProducerIdRequest, OffsetForLeaderEpochRequest};
use bellwether_wire::{ApiKey, ResponseKind, batch, served};
use bytes::Bytes;

use crate::common::{Client, config, name, produce_request, start, start_node, until, values};

const NOW: Duration = Duration::ZERO;

async fn roundtrip(nodes: usize) {
    let cluster = start(nodes, &config()).await;
    let client = Client::connect(cluster.nodes()[nodes - 1].address()).await;
    assert_eq!(client.create("t", 1, nodes as i16).await, 0);
    let leader = Client::to_leader(&cluster, "t", 0).await;
    assert_eq!(leader.produce("t", 0, 1, values(&["a", "b"])).await, (0, 0));
    assert_eq!(leader.produce("t", 0, -1, values(&["c"])).await, (0, 2));
    // With acks=0 there is no response. Uses a connection of its own, and checks that the record arrives.
    let silent = Client::to_leader(&cluster, "t", 0).await;
    silent.send(produce_request("t", 0, 0, values(&["d"]))).unwrap();
    assert_eq!(leader.read("t", 0, 4).await, ["a", "b", "c", "d"]);
    assert_eq!((leader.list("t", 0, -2).await, leader.list("t", 0, -1).await), ((0, 0), (0, 4)));
    assert_eq!(leader.list("t", 0, 1_000).await, (0, 0));
    assert_eq!(leader.list("t", 0, 1_001).await, (0, -1));
    assert_eq!(leader.fetch("t", 0, 5, NOW).await.error, ResponseError::OffsetOutOfRange.code());
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn records_are_returned_by_one_node() {
    roundtrip(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn records_are_returned_by_three_nodes() {
    roundtrip(3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_append_wakes_a_waiting_fetch() {
    let cluster = start(3, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 3).await, 0);
    let (reader, writer) = (Client::to_leader(&cluster, "t", 0).await, Client::to_leader(&cluster, "t", 0).await);
    let began = Instant::now();
    let fetch = tokio::spawn(async move { reader.fetch("t", 0, 0, Duration::from_secs(15)).await });
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(!fetch.is_finished(), "there is nothing to read yet");
    assert_eq!(writer.produce("t", 0, -1, values(&["a"])).await, (0, 0));
    assert_eq!(fetch.await.unwrap().values, ["a"]);
    assert!(began.elapsed() < Duration::from_secs(7), "woken, not timed out");
    // Without an append, the fetch returns empty after its timeout.
    let began = Instant::now();
    assert!(writer.fetch("t", 0, 1, Duration::from_millis(200)).await.values.is_empty());
    assert!(began.elapsed() >= Duration::from_millis(200));
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ready_responses_do_not_wait_for_later_ones() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let began = Instant::now();
    let produce = client.produce("t", 0, 1, values(&["a"]));
    let fetch = client.fetch("t", 0, 1, Duration::from_millis(3000));
    let produced = async {
        assert_eq!(produce.await, (0, 0));
        began.elapsed()
    };
    let (produced, fetched) = tokio::join!(produced, fetch);
    assert!(fetched.values.is_empty() && began.elapsed() >= Duration::from_millis(3000));
    assert!(produced < Duration::from_millis(2000), "{produced:?}");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replication_does_not_wait_for_timeouts() {
    let mut config = config();
    (config.replica_fetch_wait_ms, config.replica_lag_ms) = (20_000, 30_000);
    let cluster = start(3, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let began = Instant::now();
    // Fetches of the first topic are waiting at the leaders when the second one is created.
    for topic in ["t", "u"] {
        assert_eq!(client.create(topic, 3, 3).await, 0);
        for partition in 0..3 {
            let leader = Client::to_leader(&cluster, topic, partition).await;
            assert_eq!(leader.produce(topic, partition, -1, values(&["a"])).await, (0, 0));
            assert_eq!(leader.produce(topic, partition, -1, values(&["b"])).await, (0, 1));
        }
    }
    assert!(began.elapsed() < Duration::from_secs(10), "{:?}", began.elapsed());
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invalid_batches_are_rejected_with_kafkas_error() {
    let mut config = config();
    config.message_max_bytes = 1000;
    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let good = values(&["a"]);
    let with = |at: usize, byte: u8| {
        let mut bytes = good.to_vec();
        bytes[at] = byte;
        Bytes::from(bytes)
    };
    let cases = [
        (with(good.len() - 1, 0xff), ResponseError::CorruptMessage),
        (with(16, 1), ResponseError::InvalidRecord),
        (values(&[&"x".repeat(2000)]), ResponseError::MessageTooLarge),
        (good.slice(..good.len() - 1), ResponseError::InvalidRecord),
        (Bytes::new(), ResponseError::InvalidRecord),
        (Bytes::from([&good[..], &good[..]].concat()), ResponseError::InvalidRecord),
    ];
    for (records, error) in cases {
        assert_eq!(client.produce("t", 0, -1, records).await, (error.code(), -1), "{error}");
    }
    let unknown = ResponseError::UnknownTopicOrPartition.code();
    assert_eq!(client.produce("t", 1, 1, good.clone()).await.0, unknown);
    assert_eq!(client.produce("other", 0, 1, good.clone()).await.0, unknown);
    assert_eq!(client.produce("t", 0, 2, good.clone()).await.0, ResponseError::InvalidRequiredAcks.code());
    // With acks=0, an error can only close the connection.
    client.send(produce_request("t", 1, 0, good.clone())).unwrap();
    assert!(client.is_closed().await);
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.list("t", 0, -1).await, (0, 0), "nothing was appended");
    cluster.shutdown().await;
}

/// Many LZ4 libraries link blocks by default, and no Java consumer can read them (KIP-57).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lz4_batches_with_linked_blocks_are_rejected() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let plain = values(&[&"some words ".repeat(20_000)]);
    let sent = batch::sent(Some(plain), usize::MAX).unwrap();
    let topic = Admission { codec: Some(Codec::Lz4), ..Admission::default() };
    let independent = batch::admit(sent, &topic, 0).unwrap().bytes;
    // After the magic number come the flags of the frame, its block size and their checksum.
    assert_eq!(independent[61..68], *b"\x04\x22\x4d\x18\x60\x40\x82");
    let mut linked = independent.to_vec();
    linked[65..68].copy_from_slice(b"\x40\x40\xc0");
    let crc = crc32c::crc32c(&linked[21..]);
    linked[17..21].copy_from_slice(&crc.to_be_bytes());
    assert_eq!(client.produce("t", 0, 1, linked.into()).await, (ResponseError::UnknownServerError.code(), -1));
    assert_eq!(client.produce("t", 0, 1, independent).await, (0, 0));
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_batch_for_a_repeated_partition_wins() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 30, 1).await, 0);
    for count in [2, 30] {
        let mut request = produce_request("t", 0, 1, values(&["first"]));
        let more = (1..count).map(|i| produce_request("t", i, 1, values(&["another"])));
        request.topic_data.extend(more.flat_map(|request| request.topic_data));
        request.topic_data.extend(produce_request("t", 0, 1, values(&["last"])).topic_data);
        let ResponseKind::Produce(response) = client.call(9, request).await else { panic!("wrong response") };
        let indexes: Vec<_> = response.responses.iter().flat_map(|t| &t.partition_responses).map(|p| p.index).collect();
        assert_eq!((response.responses.len(), indexes), (1, (0..count).collect()));
    }
    assert_eq!(client.fetch("t", 0, 0, Duration::ZERO).await.values, ["last", "last"]);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_batches_are_appended_once() {
    let cluster = start(3, &config()).await;
    let client = Client::connect(cluster.nodes()[2].address()).await;
    assert_eq!(client.create("t", 1, 3).await, 0);
    let leader = Client::to_leader(&cluster, "t", 0).await;
    let mut ids = Vec::new();
    for _ in 0..2 {
        let request = InitProducerIdRequest::default().with_transactional_id(None).with_transaction_timeout_ms(1000);
        let ResponseKind::InitProducerId(response) = leader.call(4, request).await else { panic!() };
        assert_eq!((response.error_code, response.producer_epoch), (0, 0));
        ids.push(response.producer_id.0);
    }
    assert_ne!(ids[0], ids[1]);
    let batch = |sequence| batch::build(&[(None, Some(Bytes::from_static(b"a")), 0)], ids[0], 0, sequence);
    assert_eq!(leader.produce("t", 0, -1, batch(0)).await, (0, 0));
    assert_eq!(leader.produce("t", 0, -1, batch(1)).await, (0, 1));
    assert_eq!(leader.produce("t", 0, -1, batch(0)).await, (0, 0));
    let gap = ResponseError::OutOfOrderSequenceNumber.code();
    assert_eq!(leader.produce("t", 0, -1, batch(3)).await.0, gap);
    assert_eq!(leader.read("t", 0, 2).await.len(), 2);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_leaders_accept_requests() {
    let cluster = start(2, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 2, 2).await, 0);
    let mut refused = 0;
    for node in cluster.nodes() {
        let client = Client::connect(node.address()).await;
        for partition in 0..2 {
            let leader = client.leader("t", partition).await;
            if leader != node.id() {
                let error = ResponseError::NotLeaderOrFollower.code();
                assert_eq!(client.produce("t", partition, 1, values(&["a"])).await.0, error);
                assert_eq!(client.fetch_version(10, "t", partition, 0, NOW).await.error, error);
                refused += 1;
            }
        }
    }
    assert_eq!(refused, 2, "each leads one of the two");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn topics_are_auto_created_if_client_and_broker_allow_it() {
    let mut config = config();
    config.num_partitions = 3;
    let cluster = start(2, &config).await;
    let client = Client::connect(cluster.nodes()[1].address()).await;
    let unknown = ResponseError::UnknownTopicOrPartition.code();
    assert_eq!(client.metadata("t", false).await.topics[0].error_code, unknown);
    assert_eq!(client.metadata("t", true).await.topics[0].error_code, unknown, "it is still being created");
    client.leader("t", 2).await;
    assert_eq!(client.metadata("t", false).await.topics[0].partitions.len(), 3);
    let invalid = ResponseError::InvalidTopicException.code();
    assert_eq!(client.metadata("a/b", true).await.topics[0].error_code, invalid);
    assert_eq!(client.create("t", 1, 1).await, ResponseError::TopicAlreadyExists.code());
    assert_eq!(client.create("u", 1, 3).await, ResponseError::InvalidReplicationFactor.code());
    cluster.shutdown().await;
    config.auto_create = false;
    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.metadata("t", true).await.topics[0].error_code, unknown);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leaders_return_the_end_of_an_epoch() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    assert_eq!(client.produce("t", 0, 1, values(&["a", "b"])).await, (0, 0));
    let mut responses = Vec::new();
    for (current, asked) in [(-1, 0), (0, 0), (0, 5), (1, 0)] {
        let mut partition = OffsetForLeaderPartition::default();
        (partition.partition, partition.current_leader_epoch, partition.leader_epoch) = (0, current, asked);
        let topic = OffsetForLeaderTopic::default().with_topic(name("t")).with_partitions(vec![partition]);
        let request = OffsetForLeaderEpochRequest::default().with_topics(vec![topic]);
        let ResponseKind::OffsetForLeaderEpoch(response) = client.call(2, request).await else { panic!() };
        let partition = &response.topics[0].partitions[0];
        responses.push((partition.error_code, partition.leader_epoch, partition.end_offset));
    }
    let unknown = ResponseError::UnknownLeaderEpoch.code();
    assert_eq!(responses, [(0, 0, 2), (0, 0, 2), (0, -1, -1), (unknown, -1, -1)]);
    cluster.shutdown().await;
}

/// kafka-python 2.0.2, aiokafka and librdkafka 2.0.2 use versions without leader epochs.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_version_of_list_offsets_works() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    assert_eq!(client.produce("t", 0, 1, values(&["a", "b"])).await, (0, 0));
    for version in (0..20).filter(|version| served(ApiKey::ListOffsets, *version)) {
        assert_eq!(client.list_version(version, "t", 0, -2).await, (0, 0), "version {version}");
        assert_eq!(client.list_version(version, "t", 0, -1).await, (0, 2), "version {version}");
    }
    cluster.shutdown().await;
}

/// A new leader does not know yet which offset is committed, only that it lies between the leader's high watermark and
/// its log end (KIP-207).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_leaders_report_offsets_that_are_not_available_yet() {
    let dir = tempfile::tempdir().unwrap();
    let start = async |id: i32, controller: Option<&Node>| {
        let log_dir = Some(dir.path().join(id.to_string()));
        start_node(id, controller, Config { log_dir, min_isr: 2, ..config() }).await
    };
    let first = start(1, None).await;
    let second = start(2, Some(&first)).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 2, 2).await, 0);
    let partition = until("1 leads one of them", async || {
        for partition in 0..2 {
            if client.list("t", partition, -1).await.0 == 0 {
                return Some(partition);
            }
        }
        None
    })
    .await;
    assert_eq!(client.produce("t", partition, -1, values(&["committed"])).await, (0, 0));
    second.shutdown().await;
    // With so few in-sync replicas, the high watermark does not advance.
    let written = async || (client.produce("t", partition, 1, values(&["b"])).await == (0, 1)).then_some(());
    until("one more is written", written).await;
    first.shutdown().await;
    let first = start(1, None).await;
    let client = Client::connect(first.address()).await;
    let unknown = ResponseError::OffsetNotAvailable.code();
    let lags = async || (client.list("t", partition, -1).await.0 == unknown).then_some(());
    until("1 leads in a new epoch", lags).await;
    assert_eq!(client.list("t", partition, 1_000).await, (0, 0));
    assert_eq!(client.list("t", partition, 1_001).await, (unknown, -1), "there may be one");
    for version in 1..5 {
        let response = client.list_version(version, "t", partition, -1).await;
        assert_eq!(response, (ResponseError::LeaderNotAvailable.code(), -1), "{version}");
    }
    first.shutdown().await;
}
