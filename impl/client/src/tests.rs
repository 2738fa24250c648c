//! Tests the client against a scripted broker with two addresses, one partition, and a list of faults to inject.

use std::collections::VecDeque;
use std::future::poll_fn;

use bellwether_env::net::{TcpListener, TcpStream};
use bellwether_env::sim::{Latency, Rng, World};
use bellwether_env::task;
use bellwether_wire::batch;
use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::messages::fetch_response::{FetchableTopicResponse, PartitionData};
use bellwether_wire::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use bellwether_wire::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use bellwether_wire::messages::produce_response::{PartitionProduceResponse, TopicProduceResponse};
use bellwether_wire::messages::{
    ApiVersionsResponse, BrokerId, FetchRequest, FetchResponse, InitProducerIdResponse, ListOffsetsRequest,
    ListOffsetsResponse, MetadataResponse, ProduceRequest, ProduceResponse,
};
use bellwether_wire::{decode_request, encode_response};
use bytes::Bytes;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::*;

const TOPIC: &str = "t";

/// A fault that affects the next produce request.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Fault {
    Fine,
    /// The connection closes, and nothing is appended.
    CloseBefore,
    /// The connection closes after the append, so the producer cannot know the outcome.
    CloseAfter,
    /// Appended, but no response is sent.
    Silent,
    Refuse(ResponseError),
    /// Appended, but the response is an error.
    Doubt(ResponseError),
    /// Like `CloseBefore`, and the next connections also close immediately.
    Away,
    /// Rejected because the broker is no longer the leader; the other one leads from now on.
    MoveLeader,
    /// The topic was deleted and recreated: the log is empty and the topic id is new.
    Replace,
}

#[derive(Default)]
struct State {
    addresses: Vec<(String, i32)>,
    leader: usize,
    epoch: i32,
    topic_id: u128,
    /// (producer id, base sequence, base offset, batch)
    log: Vec<(i64, i32, i64, Bytes)>,
    faults: VecDeque<Fault>,
    next_producer: i64,
    produce_versions: (i16, i16),
    /// How many connections to close immediately.
    away: u32,
}

impl State {
    fn end(&self) -> i64 {
        self.log.last().and_then(|entry| batch::parse_header(&entry.3).ok()).map_or(0, |header| header.next_offset())
    }

    /// Appends as Kafka does: duplicates of a producer's last five batches are detected.
    fn append(&mut self, bytes: &Bytes) -> Result<i64, ResponseError> {
        let header = batch::validate(bytes).map_err(|_| ResponseError::CorruptMessage)?;
        let same = |entry: &&(i64, i32, i64, Bytes)| header.is_idempotent() && entry.0 == header.producer_id;
        if let Some(found) = self.log.iter().rev().filter(same).take(5).find(|entry| entry.1 == header.base_sequence) {
            return Ok(found.2);
        }
        let last = self.log.iter().rfind(same);
        // Kafka accepts any first sequence from an unknown producer.
        let last = last.and_then(|entry| batch::parse_header(&entry.3).ok());
        let due = last.map_or(header.base_sequence, |last| last.last_sequence() + 1);
        if header.is_idempotent() && header.base_sequence != due {
            return Err(ResponseError::OutOfOrderSequenceNumber);
        }
        let offset = self.end();
        let mut stored = batch::stamp(&header, offset, self.epoch).to_vec();
        stored.extend_from_slice(&bytes[16..]);
        self.log.push((header.producer_id, header.base_sequence, offset, stored.into()));
        Ok(offset)
    }
}

type Shared = Arc<Mutex<State>>;

/// Starts the broker on two addresses. The faults apply to produce requests in the order of their arrival.
async fn broker(faults: &[Fault]) -> (Shared, Vec<String>) {
    let state = Shared::default();
    let mut bootstrap = Vec::new();
    {
        let mut state = state.lock().unwrap();
        state.faults = faults.iter().copied().collect();
        state.produce_versions = (0, 13);
    }
    for node in 0..2 {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let port = listener.local_addr().unwrap().port();
        bootstrap.push(format!("127.0.0.1:{port}"));
        state.lock().unwrap().addresses.push(("127.0.0.1".to_owned(), port.into()));
        let state = state.clone();
        task::spawn(async move {
            while let Ok((stream, _)) = poll_fn(|context| listener.poll_accept(context)).await {
                {
                    let mut state = state.lock().unwrap();
                    if state.away > 0 {
                        state.away -= 1;
                        continue;
                    }
                }
                task::spawn(serve(node, stream, state.clone()));
            }
        });
    }
    (state, bootstrap)
}

async fn serve(node: usize, stream: TcpStream, state: Shared) {
    let (mut read, mut write) = stream.into_split();
    while let Ok(size) = read.read_i32().await {
        let mut frame = vec![0; size as usize];
        if read.read_exact(&mut frame).await.is_err() {
            return;
        }
        let request = decode_request(frame.into()).unwrap();
        let response = match request.body {
            RequestKind::ApiVersions(_) => Some(api_versions(&state)),
            RequestKind::Metadata(_) => Some(metadata(&state)),
            RequestKind::InitProducerId(body) => {
                assert_eq!(body.transactional_id, None);
                let mut state = state.lock().unwrap();
                state.next_producer += 1;
                let response = InitProducerIdResponse::default().with_producer_id(state.next_producer.into());
                Some(response.with_producer_epoch(0).into())
            }
            RequestKind::ListOffsets(body) => Some(list_offsets(&state, &body)),
            RequestKind::Fetch(body) => Some(fetch(&state, node, &body)),
            RequestKind::Produce(body) => match produce(&state, node, &body) {
                Ok(_) if body.acks == 0 => None,
                Ok(response) => response,
                Err(()) => return,
            },
            other => panic!("not served: {other:?}"),
        };
        if let Some(response) = response {
            let frame = encode_response(request.api_key, request.version, request.correlation_id, None, &response);
            if write.write_all(&frame.unwrap()).await.is_err() {
                return;
            }
        }
    }
}

fn api_versions(state: &Shared) -> ResponseKind {
    let (min, max) = state.lock().unwrap().produce_versions;
    let mut keys = vec![(ApiKey::Produce, min, max), (ApiKey::Fetch, 4, 17), (ApiKey::ListOffsets, 1, 8)];
    keys.extend([(ApiKey::Metadata, 0, 12), (ApiKey::InitProducerId, 0, 4), (ApiKey::ApiVersions, 0, 4)]);
    let key = |(key, min, max): (ApiKey, i16, i16)| {
        ApiVersion::default().with_api_key(key as i16).with_min_version(min).with_max_version(max)
    };
    ApiVersionsResponse::default().with_api_keys(keys.into_iter().map(key).collect()).into()
}

fn metadata(state: &Shared) -> ResponseKind {
    let state = state.lock().unwrap();
    let broker = |(node, (host, port)): (usize, &(String, i32))| {
        let host = request::text(host);
        MetadataResponseBroker::default().with_node_id(BrokerId(node as i32)).with_host(host).with_port(*port)
    };
    let partition = MetadataResponsePartition::default()
        .with_leader_id(BrokerId(state.leader as i32))
        .with_leader_epoch(state.epoch);
    let topic = MetadataResponseTopic::default().with_name(Some(topic_name(TOPIC))).with_partitions(vec![partition]);
    let topic = topic.with_topic_id(Uuid::from_u128(state.topic_id));
    let brokers = state.addresses.iter().enumerate().map(broker).collect();
    MetadataResponse::default().with_brokers(brokers).with_topics(vec![topic]).into()
}

fn list_offsets(state: &Shared, request: &ListOffsetsRequest) -> ResponseKind {
    let latest = request.topics[0].partitions[0].timestamp == LATEST;
    let offset = if latest { state.lock().unwrap().end() } else { 0 };
    let partition = ListOffsetsPartitionResponse::default().with_offset(offset);
    let topic = ListOffsetsTopicResponse::default().with_name(topic_name(TOPIC)).with_partitions(vec![partition]);
    ListOffsetsResponse::default().with_topics(vec![topic]).into()
}

fn fetch(state: &Shared, node: usize, request: &FetchRequest) -> ResponseKind {
    let state = state.lock().unwrap();
    let asked = &request.topics[0].partitions[0];
    let mut data = PartitionData::default().with_high_watermark(state.end());
    if node != state.leader {
        data.error_code = ResponseError::NotLeaderOrFollower.code();
    } else if asked.current_leader_epoch < state.epoch {
        data.error_code = ResponseError::FencedLeaderEpoch.code();
    } else if asked.fetch_offset > state.end() {
        data.error_code = ResponseError::OffsetOutOfRange.code();
    } else {
        let last = |entry: &Bytes| batch::parse_header(entry).unwrap().last_offset();
        let from = state.log.iter().find(|entry| last(&entry.3) >= asked.fetch_offset);
        // Return one whole batch per response, even if the position is inside it.
        data.records = from.map(|entry| entry.3.clone());
    }
    let topic = FetchableTopicResponse::default().with_topic(topic_name(TOPIC)).with_partitions(vec![data]);
    FetchResponse::default().with_responses(vec![topic]).into()
}

/// The response, None for a request without one, or `Err` to close the connection.
fn produce(state: &Shared, node: usize, request: &ProduceRequest) -> Result<Option<ResponseKind>, ()> {
    let mut state = state.lock().unwrap();
    let fault = state.faults.pop_front().unwrap_or(Fault::Fine);
    let records = request.topic_data[0].partition_data[0].records.clone().unwrap();
    let outcome = match fault {
        Fault::CloseBefore => return Err(()),
        Fault::Away => {
            state.away = 2;
            return Err(());
        }
        Fault::Refuse(error) => Err(error),
        Fault::MoveLeader => {
            (state.leader, state.epoch) = (1 - state.leader, state.epoch + 1);
            Err(ResponseError::NotLeaderOrFollower)
        }
        Fault::Replace => {
            state.topic_id += 1;
            state.log.clear();
            Err(ResponseError::UnknownTopicId)
        }
        _ if request.topic_data[0].topic_id.as_u128() != state.topic_id => Err(ResponseError::UnknownTopicId),
        _ if node != state.leader => Err(ResponseError::NotLeaderOrFollower),
        Fault::Fine | Fault::CloseAfter | Fault::Silent => state.append(&records),
        Fault::Doubt(error) => state.append(&records).and(Err(error)),
    };
    match fault {
        Fault::CloseAfter => return Err(()),
        Fault::Silent => return Ok(None),
        _ => {}
    }
    let mut partition = PartitionProduceResponse::default().with_base_offset(-1);
    match outcome {
        Ok(offset) => partition.base_offset = offset,
        Err(error) => partition.error_code = error.code(),
    }
    let topic = TopicProduceResponse::default().with_name(topic_name(TOPIC)).with_partition_responses(vec![partition]);
    Ok(Some(ProduceResponse::default().with_responses(vec![topic]).into()))
}

fn patient() -> ClientConfig {
    let (retry_timeout, backoff) = (Duration::from_secs(10), Duration::from_millis(1));
    ClientConfig { retry_timeout, backoff, ..ClientConfig::default() }
}

fn quick(config: ProducerConfig) -> ProducerConfig {
    ProducerConfig { retry_backoff: Duration::from_millis(1), ..config }
}

/// Sends 20 batches of two records; returns the outcomes and the values in the log.
async fn send_twenty(faults: &[Fault], config: ProducerConfig) -> (Vec<Result<Delivered, ClientError>>, Vec<String>) {
    send_twenty_with(faults, config, Duration::ZERO).await
}

/// Like [`send_twenty`], with a pause between batches, so that new ones arrive while others fail.
async fn send_twenty_with(
    faults: &[Fault],
    config: ProducerConfig,
    pause: Duration,
) -> (Vec<Result<Delivered, ClientError>>, Vec<String>) {
    let (_state, bootstrap) = broker(faults).await;
    let client = Client::connect(&bootstrap, patient()).await.unwrap();
    let mut producer = Producer::new(&client, quick(config));
    let mut deliveries = Vec::new();
    for i in 0..20 {
        let values = vec![Bytes::from(format!("{}", 2 * i)), Bytes::from(format!("{}", 2 * i + 1))];
        deliveries.push(producer.send(TOPIC, 0, values).await);
        if !pause.is_zero() {
            let end = std::time::Instant::now() + pause;
            while std::time::Instant::now() < end {
                tokio::task::yield_now().await;
            }
        }
    }
    let mut outcomes = Vec::new();
    for delivery in deliveries {
        outcomes.push(delivery.outcome().await);
    }
    let records = client.read_all(TOPIC, 0).await.unwrap();
    for (i, record) in records.iter().enumerate() {
        assert_eq!(record.offset, i as i64);
    }
    let values = records.into_iter().map(|r| String::from_utf8(r.value.unwrap().to_vec()).unwrap()).collect();
    (outcomes, values)
}

fn numbers(values: impl IntoIterator<Item = i32>) -> Vec<String> {
    values.into_iter().map(|i| i.to_string()).collect()
}

#[tokio::test]
async fn an_idempotent_producer_writes_each_record_once_and_in_order_despite_faults() {
    use Fault::*;
    let later = Refuse(ResponseError::NotEnoughReplicasAfterAppend);
    let scripts: [&[Fault]; 6] = [
        &[],
        &[CloseBefore, CloseAfter, Fine, CloseAfter],
        &[Fine, CloseAfter, Fine, Fine, CloseBefore, CloseAfter, CloseAfter],
        &[Fine, later, Fine, Fine, Fine, later],
        &[Fine, MoveLeader, Fine, CloseAfter, MoveLeader, MoveLeader],
        &[Refuse(ResponseError::RequestTimedOut), CloseAfter, Refuse(ResponseError::KafkaStorageError)],
    ];
    for script in scripts {
        let (outcomes, values) = send_twenty(script, ProducerConfig::idempotent()).await;
        assert_eq!(values, numbers(0..40), "{script:?}");
        for (i, outcome) in outcomes.iter().enumerate() {
            assert_eq!(outcome.as_ref().map(|d| d.base_offset), Ok(Some(2 * i as i64)), "{script:?}");
        }
        let retried = outcomes.iter().flatten().any(|delivered| delivered.attempts > 1);
        assert_eq!(retried, !script.is_empty(), "{script:?}: faults must cause retries");
    }
}

/// Random mixtures of faults, each kind equally likely. Each seed is one script, and all must give the same result.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_idempotent_producer_writes_each_record_once_under_random_faults() {
    use Fault::*;
    let (refused, doubt) = (Refuse(ResponseError::NotEnoughReplicas), Doubt(ResponseError::RequestTimedOut));
    let kinds = [Fine, Fine, Away, CloseBefore, CloseAfter, MoveLeader, refused, doubt, doubt];
    for seed in 0..30u64 {
        let mut rng = Rng::new(seed);
        let script: Vec<Fault> = (0..25).map(|_| kinds[rng.index(kinds.len())]).collect();
        let config = ProducerConfig { repeat_every: 4, ..ProducerConfig::idempotent() };
        let (outcomes, values) = send_twenty_with(&script, config, Duration::from_micros(seed * 10)).await;
        assert!(outcomes.iter().all(Result::is_ok), "seed {seed}: {outcomes:?}");
        assert_eq!(values, numbers(0..40), "seed {seed}");
    }
}

#[test]
fn in_simulated_time_the_same_seed_repeats_a_producer_exactly() {
    use Fault::*;
    let script = [Fine, CloseAfter, Fine, MoveLeader, Silent, CloseBefore, Fine, CloseAfter];
    let run = |seed| {
        World::run(seed, Latency { at_once: 500, most_ms: 20 }, async |world| {
            let (outcomes, values) = send_twenty(&script, ProducerConfig::idempotent()).await;
            assert_eq!(values, numbers(0..40), "seed {seed}");
            (outcomes, world.elapsed(), world.counts())
        })
    };
    for seed in 0..20 {
        assert_eq!(run(seed), run(seed), "seed {seed}");
    }
    assert_ne!(run(0), run(1));
}

#[tokio::test]
async fn a_producer_without_idempotence_duplicates_batches_after_a_lost_response() {
    let (outcomes, values) = send_twenty(&[Fault::CloseAfter], ProducerConfig::plain(Acks::All)).await;
    assert!(outcomes.iter().all(Result::is_ok));
    assert_eq!(values[..2], ["0", "1"]);
    assert!(values.len() > 40, "no duplicates in {values:?}");
}

#[tokio::test]
async fn an_idempotent_batch_that_is_sent_twice_is_appended_once() {
    let config = ProducerConfig { repeat_every: 3, ..ProducerConfig::idempotent() };
    for script in [&[][..], &[Fault::Fine, Fault::Fine, Fault::CloseAfter, Fault::Fine, Fault::CloseBefore]] {
        let (outcomes, values) = send_twenty(script, config.clone()).await;
        assert!(outcomes.iter().all(Result::is_ok), "{outcomes:?}");
        assert_eq!(values, numbers(0..40));
    }
    // Duplicates in the log are detected: without idempotence the broker appends the batch twice.
    let (outcomes, _) = send_twenty(&[], ProducerConfig { idempotent: false, ..config }).await;
    assert!(matches!(outcomes[2], Err(ClientError::Twice { first: 4, second: 6 })), "{outcomes:?}");
}

#[tokio::test]
async fn with_acks_0_nothing_is_retried() {
    let (outcomes, values) = send_twenty(
        &[Fault::Fine, Fault::Refuse(ResponseError::MessageTooLarge)],
        ProducerConfig { in_flight: 1, ..ProducerConfig::plain(Acks::Zero) },
    )
    .await;
    assert!(
        outcomes
            .iter()
            .all(|outcome| outcome == &Ok(Delivered { base_offset: None, attempts: 1, topic_id: Uuid::nil() }))
    );
    // The broker may still be processing the last batches.
    assert_eq!(values[..], numbers((0..2).chain(4..40))[..values.len()]);
    assert!(values.len() >= 2);
}

#[tokio::test]
async fn after_an_abandoned_batch_the_producer_continues_with_a_new_id() {
    let config = ProducerConfig { in_flight: 1, ..ProducerConfig::idempotent() };
    let (outcomes, values) = send_twenty(&[Fault::Fine, Fault::Refuse(ResponseError::MessageTooLarge)], config).await;
    let failed: Vec<usize> = (0..20).filter(|i| outcomes[*i].is_err()).collect();
    assert_eq!(failed, [1]);
    assert_eq!(outcomes[1].as_ref().unwrap_err().to_string(), "Produce t-0: MESSAGE_TOO_LARGE");
    assert_eq!(values, numbers((0..2).chain(4..40)));
}

#[tokio::test]
async fn batches_in_flight_behind_an_abandoned_one_are_abandoned_too() {
    let (outcomes, values) =
        send_twenty(&[Fault::Refuse(ResponseError::MessageTooLarge)], ProducerConfig::idempotent()).await;
    let failed = outcomes.iter().take_while(|outcome| outcome.is_err()).count();
    assert!((1..=5).contains(&failed), "{outcomes:?}");
    assert!(outcomes[failed..].iter().all(Result::is_ok), "{outcomes:?}");
    assert_eq!(values, numbers(2 * failed as i32..40));
}

#[tokio::test]
async fn batches_sent_to_a_deleted_topic_are_not_resent_to_its_successor() {
    let (outcomes, values) =
        send_twenty(&[Fault::Fine, Fault::Fine, Fault::Replace], ProducerConfig::idempotent()).await;
    let failed = outcomes.iter().filter(|outcome| outcome.is_err()).count();
    assert!((1..=5).contains(&failed), "{outcomes:?}");
    assert!(matches!(outcomes[2], Err(ClientError::Replaced(_))), "{outcomes:?}");
    let lives: Vec<u128> = outcomes.iter().flatten().map(|delivered| delivered.topic_id.as_u128()).collect();
    assert_eq!(lives, [vec![0; 2], vec![1; 18 - failed]].concat());
    assert_eq!(values, numbers(2 * (2 + failed as i32)..40));
}

#[tokio::test]
async fn a_request_without_a_response_is_retried_and_finally_fails() {
    let wait = Duration::from_millis(50);
    let config = ProducerConfig { request_timeout: wait, in_flight: 2, ..ProducerConfig::idempotent() };
    let (outcomes, values) = send_twenty(&[Fault::Silent, Fault::Fine, Fault::Silent], config.clone()).await;
    assert!(outcomes.iter().all(Result::is_ok), "{outcomes:?}");
    assert_eq!(values, numbers(0..40));
    let config = ProducerConfig { delivery_timeout: 3 * wait, ..config };
    let (outcomes, _) = send_twenty(&[Fault::Silent; 100], config).await;
    assert!(matches!(outcomes[0], Err(ClientError::Timeout { .. })), "{outcomes:?}");
}

#[tokio::test]
async fn a_consumer_can_start_inside_a_batch_follows_the_leader_and_reports_lost_positions() {
    let (state, bootstrap) = broker(&[]).await;
    let client = Client::connect(&bootstrap, patient()).await.unwrap();
    let mut producer = Producer::new(&client, quick(ProducerConfig::idempotent()));
    for values in [["0", "1", "2"], ["3", "4", "5"]] {
        let values = values.map(Bytes::from).to_vec();
        producer.send(TOPIC, 0, values).await.outcome().await.unwrap();
    }
    let mut consumer = Consumer::new(&client, TOPIC, 0, 1, Duration::from_millis(10));
    let offsets = |fetched: Fetched| fetched.records.into_iter().map(|r| r.offset).collect::<Vec<_>>();
    assert_eq!(offsets(consumer.poll().await.unwrap()), [1, 2]);
    {
        let mut state = state.lock().unwrap();
        (state.leader, state.epoch) = (1, 5);
    }
    let fetched = consumer.poll().await.unwrap();
    assert_eq!((fetched.high_watermark, consumer.position()), (6, 6));
    assert_eq!(offsets(fetched), [3, 4, 5]);
    assert_eq!(client.metadata().leader(TOPIC, 0), Some((&*bootstrap[1], 5)));
    assert_eq!(offsets(consumer.poll().await.unwrap()), Vec::<i64>::new());
    state.lock().unwrap().log.truncate(1);
    let error = consumer.poll().await.unwrap_err();
    assert_eq!(error.broker_error(), Some(ResponseError::OffsetOutOfRange));
}

#[tokio::test]
async fn an_older_leader_epoch_does_not_replace_a_newer_one() {
    let (state, bootstrap) = broker(&[]).await;
    let client = Client::connect(&bootstrap, patient()).await.unwrap();
    (state.lock().unwrap().leader, state.lock().unwrap().epoch) = (1, 3);
    client.refresh(&[TOPIC]).await.unwrap();
    (state.lock().unwrap().leader, state.lock().unwrap().epoch) = (0, 2);
    client.refresh(&[TOPIC]).await.unwrap();
    assert_eq!(client.metadata().leader(TOPIC, 0), Some((&*bootstrap[1], 3)));
}

#[tokio::test]
async fn a_version_mismatch_reports_the_versions_of_both_sides() {
    let (state, bootstrap) = broker(&[]).await;
    state.lock().unwrap().produce_versions = (0, 3);
    let client = Client::connect(&bootstrap, patient()).await.unwrap();
    let mut producer = Producer::new(&client, quick(ProducerConfig::plain(Acks::One)));
    let error = producer.send(TOPIC, 0, vec![Bytes::from_static(b"x")]).await.outcome().await.unwrap_err();
    assert_eq!(error, ClientError::Version { api: ApiKey::Produce, ours: (7, 13), theirs: Some((0, 3)) });
}

#[tokio::test]
async fn an_unreachable_bootstrap_address_is_a_connection_error() {
    // This socket is bound but does not listen, so nobody else can take the port.
    let unused = tokio::net::TcpSocket::new_v4().unwrap();
    unused.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = unused.local_addr().unwrap().to_string();
    let config = ClientConfig { retry_timeout: Duration::from_millis(50), ..patient() };
    let error = Client::connect(std::slice::from_ref(&address), config).await.err().unwrap();
    assert!(matches!(&error, ClientError::Connection { address: a, .. } if *a == address), "{error}");
}
