//! Consumers' fetches: how long they wait, how many bytes they get, and the errors for missing partitions.

use std::time::{Duration, Instant};

use bellwether_broker::{Cluster, Config};
use bellwether_wire::messages::delete_topics_request::DeleteTopicState;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::{DeleteTopicsRequest, FetchRequest, FetchResponse, MetadataRequest, TopicName};
use bellwether_wire::{ApiKey, ResponseError, ResponseKind, Uuid, served};

use crate::common::{Client, alter, config, name, start, start_node, until, values};

const AT_ONCE: Duration = Duration::ZERO;
/// Longer than a test may take: a fetch that waits this long has failed.
const LONG: Duration = Duration::from_secs(15);

/// Partition 0 of a topic, by name or by id.
fn topic(topic: impl Into<Asked>, offset: i64, max_bytes: usize) -> FetchTopic {
    let mut partition = FetchPartition::default();
    (partition.fetch_offset, partition.partition_max_bytes) = (offset, max_bytes as i32);
    partition.current_leader_epoch = -1;
    let Asked(name, id) = topic.into();
    FetchTopic::default().with_topic(name).with_topic_id(id).with_partitions(vec![partition])
}

struct Asked(TopicName, Uuid);

impl From<&str> for Asked {
    fn from(topic: &str) -> Asked {
        Asked(name(topic), Uuid::nil())
    }
}

impl From<Uuid> for Asked {
    fn from(id: Uuid) -> Asked {
        Asked(TopicName::default(), id)
    }
}

fn request(topics: Vec<FetchTopic>, wait: Duration) -> FetchRequest {
    let mut request = FetchRequest::default().with_topics(topics).with_session_epoch(-1);
    (request.max_wait_ms, request.min_bytes, request.max_bytes) = (wait.as_millis() as i32, 1, 1 << 24);
    request
}

async fn fetch(client: &Client, version: i16, request: FetchRequest) -> FetchResponse {
    match client.call(version, request).await {
        ResponseKind::Fetch(response) => response,
        other => panic!("{other:?}"),
    }
}

/// The error and the number of bytes of each partition.
fn told(response: &FetchResponse) -> Vec<(i16, usize)> {
    let partitions = response.responses.iter().flat_map(|t| &t.partitions);
    partitions.map(|p| (p.error_code, p.records.as_ref().map_or(0, |r| r.len()))).collect()
}

pub(crate) async fn id_of(client: &Client, topic: &str) -> Uuid {
    let topic = MetadataRequestTopic::default().with_name(Some(name(topic)));
    match client.call(12, MetadataRequest::default().with_topics(Some(vec![topic]))).await {
        ResponseKind::Metadata(response) => response.topics[0].topic_id,
        other => panic!("{other:?}"),
    }
}

async fn delete(client: &Client, topic: &str) {
    let topic = DeleteTopicState::default().with_name(Some(name(topic)));
    match client.call(6, DeleteTopicsRequest::default().with_topics(vec![topic])).await {
        ResponseKind::DeleteTopics(response) => assert_eq!(response.responses[0].error_code, 0),
        other => panic!("{other:?}"),
    }
}

/// One node with these topics.
async fn with_topics(topics: &[&str]) -> (Cluster, Client) {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for topic in topics {
        assert_eq!(client.create(topic, 1, 1).await, 0);
        Client::to_leader(&cluster, topic, 0).await;
    }
    (cluster, client)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn missing_partitions_do_not_end_the_wait() {
    let (cluster, client) = with_topics(&["t"]).await;
    let id = id_of(&client, "t").await;
    let by_name = vec![topic("missing", 0, 100), topic("t", 0, 100)];
    let by_id = vec![topic(Uuid::from_u128(1), 1, 100), topic(id, 1, 100)];
    let unknown = [ResponseError::UnknownTopicOrPartition, ResponseError::UnknownTopicId];
    for ((version, topics), unknown) in [(12, by_name), (13, by_id)].into_iter().zip(unknown) {
        let reader = Client::connect(cluster.nodes()[0].address()).await;
        let waiting = tokio::spawn(async move { fetch(&reader, version, request(topics, LONG)).await });
        tokio::time::sleep(Duration::from_millis(200)).await;
        assert!(!waiting.is_finished(), "there are no records yet");
        let record = values(&["a"]);
        assert_eq!(client.produce("t", 0, 1, record.clone()).await.0, 0);
        assert_eq!(
            told(&waiting.await.unwrap()),
            [(0, record.len()), (unknown.code(), 0)],
            "missing partitions come last"
        );
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fetches_that_cannot_get_more_data_return_immediately() {
    let (cluster, client) = with_topics(&["t", "u"]).await;
    let record = values(&["a"]);
    assert_eq!(client.produce("t", 0, 1, record.clone()).await.0, 0);
    let began = Instant::now();
    assert_eq!(told(&fetch(&client, 12, request(vec![], LONG)).await), []);
    let unknown = ResponseError::UnknownTopicOrPartition.code();
    assert_eq!(told(&fetch(&client, 12, request(vec![topic("missing", 0, 100)], LONG)).await), [(unknown, 0)]);
    // Any other error is returned immediately, whatever the other partitions.
    let out_of_range = vec![topic("t", 1, 100), topic("u", 9, 100)];
    let error = ResponseError::OffsetOutOfRange.code();
    assert_eq!(told(&fetch(&client, 12, request(out_of_range, LONG)).await), [(0, 0), (error, 0)]);
    // Waits for no more data than the response may hold.
    let mut small = request(vec![topic("t", 0, 1 << 20)], LONG);
    (small.min_bytes, small.max_bytes) = (1 << 20, 50);
    assert_eq!(told(&fetch(&client, 12, small).await), [(0, record.len())]);
    assert!(began.elapsed() < LONG / 2, "{:?}", began.elapsed());
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn limits_are_exact_except_for_the_first_batch() {
    let (cluster, client) = with_topics(&["t", "u"]).await;
    let batch = values(&["some bytes"]);
    let size = batch.len();
    for topic in ["t", "u"] {
        for _ in 0..3 {
            assert_eq!(client.produce(topic, 0, 1, batch.clone()).await.0, 0);
        }
    }
    // The limit for each partition, the total limit, and the expected sizes.
    for (each, all, expected) in [
        (size * 3 / 2, 1 << 20, [size * 3 / 2, size * 3 / 2]),
        (size * 2 + 7, 1 << 20, [size * 2 + 7, size * 2 + 7]),
        (size * 9, 1 << 20, [size * 3, size * 3]),
        (size / 2, 1 << 20, [size, 0]),
        (size * 2, size * 2 + size / 2, [size * 2, 0]),
        (size * 2, size * 3 + 9, [size * 2, size + 9]),
    ] {
        let mut request = request(vec![topic("t", 0, each), topic("u", 0, each)], AT_ONCE);
        request.max_bytes = all as i32;
        let response = fetch(&client, 12, request).await;
        assert_eq!(told(&response), expected.map(|bytes| (0, bytes)), "{each} of {all} bytes");
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_version_can_read_a_topic_with_zstd() {
    let (cluster, client) = with_topics(&["t"]).await;
    assert_eq!(alter(&client, (2, "t"), 0, ("compression.type", Some("zstd"))).await.0, 0);
    // The configuration takes effect soon.
    let compressed = async || {
        let (error, offset) = client.produce("t", 0, 1, values(&[&"a".repeat(1000)])).await;
        assert_eq!(error, 0);
        let response = fetch(&client, 12, request(vec![topic("t", offset, 1 << 20)], AT_ONCE)).await;
        (told(&response)[0].1 < 500).then_some(())
    };
    until("records are compressed", compressed).await;
    let id = id_of(&client, "t").await;
    for version in (0..20).filter(|version| served(ApiKey::Fetch, *version)) {
        let topic = if version < 13 { topic("t", 0, 1 << 20) } else { topic(id, 0, 1 << 20) };
        let (error, bytes) = told(&fetch(&client, version, request(vec![topic], AT_ONCE)).await)[0];
        assert!(error == 0 && bytes > 0, "version {version}: error {error}, {bytes} bytes");
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sessions_distinguish_deleted_from_recreated_topics() {
    let (cluster, client) = with_topics(&["t"]).await;
    let id = id_of(&client, "t").await;
    let first = fetch(&client, 13, request(vec![topic(id, 0, 100)], AT_ONCE).with_session_epoch(0)).await;
    assert!(first.session_id > 0);
    let mut epoch = 0;
    let mut next = async |topics| {
        epoch += 1;
        let next = request(topics, AT_ONCE).with_session_id(first.session_id).with_session_epoch(epoch);
        told(&fetch(&client, 13, next).await)
    };
    delete(&client, "t").await;
    assert_eq!(next(vec![]).await, [(ResponseError::UnknownTopicOrPartition.code(), 0)]);
    assert_eq!(client.create("t", 1, 1).await, 0);
    Client::to_leader(&cluster, "t", 0).await;
    let inconsistent = (ResponseError::InconsistentTopicId.code(), 0);
    assert_eq!(next(vec![]).await, [inconsistent]);
    assert_eq!(next(vec![topic(id, 5, 100)]).await, [inconsistent], "the session still knows its name");
    // Without a session, the topic's name is unknown.
    let alone = fetch(&client, 13, request(vec![topic(id, 0, 100)], AT_ONCE)).await;
    assert_eq!(told(&alone), [(ResponseError::UnknownTopicId.code(), 0)]);
    cluster.shutdown().await;
}

/// The offset is between the high watermark and the end of the log, as after a leader change
/// (`DelayedFetch.tryComplete`).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_consumer_ahead_of_the_high_watermark_does_not_wait() {
    let config = Config { min_isr: 2, ..config() };
    let first = start_node(1, None, config.clone()).await;
    let second = start_node(2, Some(&first), config).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    second.shutdown().await;
    // With fewer in-sync replicas than min.insync.replicas, the high watermark does not advance.
    until("the record is written", async || (client.produce("t", 0, 1, values(&["a"])).await.0 == 0).then_some(()))
        .await;
    let began = Instant::now();
    let response = fetch(&client, 12, request(vec![topic("t", 1, 100)], LONG)).await;
    assert_eq!((told(&response), response.responses[0].partitions[0].high_watermark), (vec![(0, 0)], 0));
    assert!(began.elapsed() < LONG / 2, "{:?}", began.elapsed());
    first.shutdown().await;
}

/// Large reads go from the file to the socket, between the other parts of the response.
#[tokio::test(flavor = "multi_thread")]
async fn large_and_small_reads_from_files_equal_those_from_memory() {
    let dir = tempfile::tempdir().unwrap();
    let topics = [("small", 10, 2), ("large", 20_000, 30), ("none", 0, 0), ("little", 10, 1), ("larger", 900_000, 5)];
    let batches = topics
        .map(|(_, size, count)| Vec::from_iter((0..count).map(|nth| values(&[&format!("{nth}{}", "x".repeat(size))]))));
    let mut responses = Vec::new();
    for log_dir in [None, Some(dir.path().to_owned())] {
        let cluster = start(1, &Config { log_dir, ..config() }).await;
        let client = Client::connect(cluster.nodes()[0].address()).await;
        for ((name, ..), batches) in topics.iter().zip(&batches) {
            assert_eq!(client.create(name, 1, 1).await, 0);
            let leader = Client::to_leader(&cluster, name, 0).await;
            for batch in batches {
                assert_eq!(leader.produce(name, 0, -1, batch.clone()).await.0, 0);
            }
        }
        for (version, max_bytes) in [(4, 8 << 20), (12, 8 << 20), (12, 100_001)] {
            let asked = topics.map(|(name, ..)| topic(name, 0, max_bytes)).into();
            responses.push(fetch(&client, version, request(asked, AT_ONCE)).await);
        }
        cluster.shutdown().await;
    }
    assert_eq!(told(&responses[3]), batches.map(|batches| (0, batches.concat().len())));
    assert!(responses[..3] == responses[3..], "{:?}", Vec::from_iter(responses.iter().map(told)));
}
