//! Followers' fetch sessions: what partitions cost that a request does not concern. Counted in events, not in time.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_broker::{Cluster, Config, TraceSink};
use bellwether_trace::{Event, FetchEffect, FetchResult, Line, TopicPartition};
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::{FetchRequest, FetchResponse};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::common::{Client, config, start_node, start_traced, until, values};

const IDLE: i32 = 30;

/// Timeouts so long that a busy machine gets no broker fenced, and a short fetch wait, for many rounds of fetches.
fn steady() -> Config {
    Config { session_timeout_ms: 60_000, replica_lag_ms: 60_000, replica_fetch_wait_ms: 5, ..config() }
}

/// Collects events until both followers of this many partitions know this high watermark and wait for more.
async fn settle(sink: &TraceSink, partitions: i32, high_watermark: i64) -> Vec<Line> {
    let (mut lines, mut knows, mut waiting) = (Vec::new(), BTreeMap::new(), BTreeSet::new());
    let settled = async || {
        for line in sink.take() {
            match line.event {
                Event::Fetched { tp, effect: FetchEffect::Appended, high_watermark, .. } => {
                    knows.insert((tp, line.n), high_watermark);
                }
                Event::Receive { tp, follower, answer: FetchResult::Ok, .. }
                    if knows.get(&(tp, follower)) == Some(&high_watermark) =>
                {
                    waiting.insert((tp, follower));
                }
                _ => {}
            }
            lines.push(line);
        }
        (waiting.len() == 2 * partitions as usize).then_some(())
    };
    until("the followers wait", settled).await;
    lines
}

/// The partitions that events are about, except for the metadata log.
fn partitions(lines: &[Line]) -> BTreeSet<TopicPartition> {
    lines.iter().filter_map(|line| line.event.partition()).filter(|tp| *tp != TopicPartition::METADATA).collect()
}

async fn with_idle_partitions() -> (Cluster, Arc<TraceSink>) {
    let sink = Arc::new(TraceSink::memory());
    let cluster = start_traced(3, &steady(), sink.clone()).await;
    assert_eq!(Client::connect(cluster.nodes()[0].address()).await.create("idle", IDLE, 3).await, 0);
    settle(&sink, IDLE, 0).await;
    (cluster, sink)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn idle_partitions_take_no_part_in_new_topics_and_writes() {
    let (cluster, sink) = with_idle_partitions().await;
    assert_eq!(Client::connect(cluster.nodes()[0].address()).await.create("t", 1, 3).await, 0);
    let created = partitions(&settle(&sink, 1, 0).await);
    assert_eq!(created.len(), 1, "{created:?}");
    let client = Client::to_leader(&cluster, "t", 0).await;
    for offset in 0..20 {
        assert_eq!(client.produce("t", 0, -1, values(&["a"])).await, (0, offset));
    }
    // The followers learn the last high watermark without another write.
    assert_eq!(partitions(&settle(&sink, 1, 20).await), created);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_session_answers_only_what_has_changed_and_checks_its_epoch() {
    let first = start_node(1, None, steady()).await;
    let second = start_node(2, Some(&first), steady()).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 3, 2).await, 0);
    // The test takes the place of the second broker.
    second.shutdown().await;
    let topic = until("node 1 leads all partitions", async || {
        let ResponseKind::Metadata(all) =
            client.call(12, bellwether_wire::messages::MetadataRequest::default().with_topics(None)).await
        else {
            panic!()
        };
        all.topics.into_iter().find(|t| t.partitions.iter().all(|p| p.leader_id.0 == 1))
    })
    .await;
    let fetch = async |id, epoch, partitions: &[usize]| -> FetchResponse {
        let partition = |index: &usize| {
            let known = &topic.partitions[*index];
            let partition = FetchPartition::default().with_partition(known.partition_index).with_log_start_offset(0);
            partition
                .with_current_leader_epoch(known.leader_epoch)
                .with_high_watermark(i64::MAX)
                .with_partition_max_bytes(1000)
        };
        let listed = FetchTopic::default()
            .with_topic_id(topic.topic_id)
            .with_partitions(partitions.iter().map(partition).collect());
        let mut request = FetchRequest::default().with_session_id(id).with_session_epoch(epoch);
        (request.replica_state.replica_id, request.replica_state.replica_epoch) = (2.into(), i64::MAX);
        request.topics.extend(Some(listed).filter(|_| !partitions.is_empty()));
        let ResponseKind::Fetch(response) = client.call(18, request).await else { panic!() };
        response
    };
    let answered = |response: FetchResponse| {
        let partitions = response.responses.iter().flat_map(|t| &t.partitions);
        assert!(response.error_code == 0 && partitions.clone().all(|p| p.error_code == 0), "{response:?}");
        partitions.map(|p| (p.partition_index, p.records.as_ref().is_some_and(|r| !r.is_empty()))).collect::<Vec<_>>()
    };
    // Followers of earlier releases have no session.
    assert_eq!(answered(fetch(0, -1, &[0, 1, 2]).await), [(0, false), (1, false), (2, false)]);
    let id = fetch(0, 0, &[]).await.session_id;
    assert_eq!(answered(fetch(id, 1, &[0, 1, 2]).await), []);
    assert_eq!(client.produce("t", 1, 1, values(&["a"])).await, (0, 0));
    assert_eq!(answered(fetch(id, 2, &[]).await), [(1, true)]);
    assert_eq!(answered(fetch(id, 3, &[]).await), []);
    assert_eq!(fetch(id, 3, &[]).await.error_code, ResponseError::InvalidFetchSessionEpoch.code());
    assert_ne!(fetch(0, 0, &[]).await.session_id, id);
    assert_eq!(fetch(id, 4, &[]).await.error_code, ResponseError::FetchSessionIdNotFound.code());
    first.shutdown().await;
}
