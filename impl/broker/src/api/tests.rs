//! Tests of Produce and Fetch on a broker without sockets and background tasks.

use std::time::Duration;

use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{ApiKey, FetchRequest, ProduceRequest, TopicName};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, decode_response};
use bytes::{Bytes, BytesMut};

use super::*;
use crate::config::Config;
use crate::testing::{TestBroker, records};

fn name(topic: &'static str) -> TopicName {
    StrBytes::from_static_str(topic).into()
}

fn body(api_key: ApiKey, version: i16, pieces: &[Bytes]) -> ResponseKind {
    let mut frame = BytesMut::new();
    pieces.iter().for_each(|piece| frame.extend_from_slice(piece));
    // Without the length prefix.
    decode_response(api_key, version, frame.freeze().slice(4..)).unwrap().2
}

/// Produces these values. Returns the error and the base offset for each.
async fn produce(broker: &TestBroker, batches: &[(&'static str, &str)]) -> Vec<(i16, i64)> {
    let mut request = ProduceRequest::default().with_acks(1);
    request.topic_data.extend(batches.iter().map(|(topic, value)| {
        let data = PartitionProduceData::default().with_records(Some(records(value)));
        TopicProduceData::default().with_name(name(topic)).with_partition_data(vec![data])
    }));
    let context = RequestContext::of(ApiKey::Produce, 9);
    let Response::Now(pieces) = produce::produce(&broker.parts.api, context, request).await else { panic!("it waits") };
    let ResponseKind::Produce(response) = body(ApiKey::Produce, 9, &pieces) else { panic!("not a produce response") };
    let partitions = response.responses.iter().flat_map(|topic| &topic.partition_responses);
    partitions.map(|partition| (partition.error_code, partition.base_offset)).collect()
}

fn fetch(broker: &TestBroker, topic: &'static str, offset: i64, max_wait_ms: i32) -> Response {
    let partition = FetchPartition::default().with_fetch_offset(offset).with_partition_max_bytes(1 << 20);
    let topic = FetchTopic::default().with_topic(name(topic)).with_partitions(vec![partition]);
    let mut request = FetchRequest::default().with_max_wait_ms(max_wait_ms).with_min_bytes(1).with_topics(vec![topic]);
    (request.replica_id, request.session_epoch) = ((-1).into(), -1);
    fetch::fetch(&broker.parts.api, RequestContext::of(ApiKey::Fetch, 12), request)
}

/// The error, the high watermark, and the size of the records.
fn fetched(pieces: &[Bytes]) -> (i16, i64, usize) {
    let ResponseKind::Fetch(response) = body(ApiKey::Fetch, 12, pieces) else { panic!("not a fetch response") };
    let partition = &response.responses[0].partitions[0];
    (partition.error_code, partition.high_watermark, partition.records.as_ref().map_or(0, Bytes::len))
}

#[tokio::test(flavor = "multi_thread")]
async fn each_produced_partition_has_its_own_outcome() {
    let mut broker = TestBroker::new(Config::default());
    broker.create("here", &[1]);
    broker.create("there", &[2]);
    let (unknown, elsewhere) = (ResponseError::UnknownTopicOrPartition, ResponseError::NotLeaderOrFollower);
    let expected = [(0, 0), (elsewhere.code(), -1), (unknown.code(), -1)];
    assert_eq!(produce(&broker, &[("here", "a"), ("there", "a"), ("nowhere", "a")]).await, expected);
    assert_eq!(produce(&broker, &[("here", "b"), ("here", "c")]).await, [(0, 1)], "the last of two batches counts");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_fetch_waits_for_the_first_record() {
    let mut broker = TestBroker::new(Config::default());
    broker.create("t", &[1]);
    let Response::Now(pieces) = fetch(&broker, "t", 0, 0) else { panic!("it waits without time") };
    assert_eq!(fetched(&pieces), (0, 0, 0));
    let Response::Later(waiting, _) = fetch(&broker, "t", 0, 60_000) else { panic!("it does not wait") };
    assert_eq!(produce(&broker, &[("t", "a")]).await, [(0, 0)]);
    let answered = tokio::time::timeout(Duration::from_secs(30), waiting).await.expect("the record wakes it");
    assert_eq!(fetched(&answered.unwrap()), (0, 1, records("a").len()));
    let Response::Now(pieces) = fetch(&broker, "t", 2, 60_000) else { panic!("it waits out of range") };
    assert_eq!(fetched(&pieces).0, ResponseError::OffsetOutOfRange.code());
}
