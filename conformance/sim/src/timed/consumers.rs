//! Timed scenarios for consumers: what ends a waiting fetch at a leader or a follower (KIP-392), and which offsets a
//! leader withholds.

use std::time::Duration;

use bellwether_client::{Acks, LATEST, ResponseError, TransactionProtocol, TransactionalProducer};
use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::{FetchRequest, ListOffsetsRequest, TopicName};
use bytes::Bytes;

use super::{TOPIC, TimedScenario};
use crate::expect::{Checked, Failure, call, expect, now_ms, require, takes};

const REPLICAS: [NodeId; 3] = [1, 2, 3];
/// The timestamp that asks for the record with the latest time (KIP-734).
const MAX_TIMESTAMP: i64 = -3;
const WAIT_MS: i32 = 20_000;
/// A follower learns a new high watermark within this time: at the latest, when its own fetch times out.
const PROPAGATION: Duration = Duration::from_millis(700);

/// Whether a consumer got records, or its error.
type FetchResult = Result<bool, ResponseError>;

/// The waiting fetches of consumers, each with the node that it was sent to.
struct Waiting(Vec<(NodeId, JoinHandle<Checked<FetchResult>>)>);

impl Waiting {
    async fn expect_none_served(&self, after: &str) -> Checked {
        time::sleep(PROPAGATION).await;
        let served = self.0.iter().filter(|(_, fetch)| fetch.is_finished()).map(|(node, _)| *node);
        expect(format_args!("the list of nodes that respond to a consumer after {after}"), served.collect(), Vec::new())
    }

    async fn expect_all_served(self, after: &str, has_records: bool) -> Checked {
        time::sleep(PROPAGATION).await;
        for (node, fetch) in self.0 {
            let waits = || Failure(format!("a consumer still waits at node {node} after {after}"));
            let response = fetch.now().and_then(Result::ok).ok_or_else(waits)??;
            let is_right = if has_records { response == Ok(true) } else { response.is_err() };
            require(is_right, format_args!("{response:?} is node {node}'s response after {after}"))?;
        }
        Ok(())
    }
}

impl TimedScenario<'_> {
    async fn wait_at(&self, nodes: &[NodeId], offset: i64, read_committed: bool, min_bytes: i32) -> Checked<Waiting> {
        let id = self.client.metadata().topics.get(TOPIC).map(|topic| topic.id).unwrap_or_default();
        let asked = FetchPartition::default().with_fetch_offset(offset).with_partition_max_bytes(30_000);
        let request = FetchRequest::default()
            .with_max_wait_ms(WAIT_MS)
            .with_min_bytes(min_bytes)
            .with_isolation_level(read_committed.into())
            .with_topics(vec![FetchTopic::default().with_topic_id(id).with_partitions(vec![asked])]);
        let start = |node: &NodeId| {
            let (node, client, request) = (*node, self.client.sibling(), request.clone());
            let fetch = async move {
                let mut parts = call!(client, node, Fetch, request).responses.into_iter().flat_map(|t| t.partitions);
                let part = parts.next().unwrap_or_default();
                let has_records = part.records.is_some_and(|records| !records.is_empty());
                Ok(ResponseError::try_from_code(part.error_code).map_or(Ok(has_records), Err))
            };
            (node, task::spawn(fetch))
        };
        let waiting = Waiting(nodes.iter().map(start).collect());
        waiting.expect_none_served("nothing").await?;
        Ok(waiting)
    }

    /// Each replica responds to a waiting fetch as soon as there is enough to read, or when the replica is removed.
    pub(super) async fn serve_waiting_consumers(&mut self) -> Checked {
        time::sleep(PROPAGATION).await;
        let (any, much) = (self.wait_at(&REPLICAS, 1, false, 1).await?, self.wait_at(&REPLICAS, 1, false, 300).await?);
        self.write(TOPIC, Acks::One, 100).await?;
        any.expect_all_served("a write", true).await?;
        much.expect_none_served("too small a write").await?;
        self.write(TOPIC, Acks::One, 100).await?;
        much.expect_all_served("a second write", true).await?;

        let timeout = Duration::from_secs(60);
        let mut producer = TransactionalProducer::new(&self.client, "id", TransactionProtocol::Kip890, timeout);
        producer.init().await?;
        for (offset, commit) in [(3, true), (5, false)] {
            let any = self.wait_at(&REPLICAS, offset, false, 1).await?;
            let committed = self.wait_at(&REPLICAS, offset, true, 1).await?;
            producer.write(TOPIC, 0, Bytes::new()).await?;
            any.expect_all_served("a write in a transaction", true).await?;
            committed.expect_none_served("a write in a transaction").await?;
            producer.end(commit).await?;
            committed.expect_all_served("the end of a transaction", true).await?;
        }

        let (staying, leaving) = (self.wait_at(&[1, 2], 7, false, 1).await?, self.wait_at(&[3], 7, false, 1).await?);
        self.client.reassign(TOPIC, 0, Some(&[1, 2])).await?;
        leaving.expect_all_served("the removal of its replica", false).await?;
        self.client.delete_topic(TOPIC).await?;
        staying.expect_all_served("the deletion of the topic", false).await
    }

    /// A new leader withholds the latest offset until its high watermark has reached the start of its epoch. Otherwise
    /// it could report a lower offset than its predecessor did.
    pub(super) async fn withhold_latest_offset(&mut self) -> Checked {
        self.client.reassign(TOPIC, 0, Some(&[2, 1, 3])).await?;
        self.cut(3, &[1, 2], 5);
        self.write(TOPIC, Acks::One, 1).await?;
        time::sleep(PROPAGATION).await;
        self.client.elect_leader(TOPIC, 0, false).await?;
        self.until(TOPIC, |partition| partition.leader == Some(2)).await?;
        time::sleep(PROPAGATION).await;
        let withheld = Err(ResponseError::OffsetNotAvailable);
        for (timestamp, expected) in [(LATEST, withheld), (i64::MAX, withheld), (0, Ok(0)), (-2, Ok(0))] {
            let response = self.look_up(2, timestamp).await?;
            expect(format_args!("a new leader's offset for the time {timestamp}"), response, expected)?;
        }
        let latest = takes("the latest offset", 3_000..=5_000, self.client.list_offset(TOPIC, 0, LATEST)).await?;
        expect("the latest offset", latest, 2)
    }

    /// No lookup shows a record before the record is committed.
    pub(super) async fn hide_uncommitted_record(&mut self) -> Checked {
        time::sleep(PROPAGATION).await;
        let before_the_record = now_ms();
        self.cut(3, &[1], 5);
        self.write(TOPIC, Acks::One, 1).await?;
        expect("the latest offset", self.look_up(1, LATEST).await?, Ok(1))?;
        for timestamp in [before_the_record, MAX_TIMESTAMP] {
            expect(format_args!("the offset for the time {timestamp}"), self.look_up(1, timestamp).await?, Ok(-1))?;
        }
        time::sleep(Duration::from_secs(10)).await;
        expect("the offset of the committed record", self.look_up(1, before_the_record).await?, Ok(1))
    }

    /// A consumer's ListOffsets to one node, without retries.
    async fn look_up(&self, node: NodeId, timestamp: i64) -> Checked<Result<i64, ResponseError>> {
        let asked = ListOffsetsTopic::default()
            .with_name(TopicName(TOPIC.into()))
            .with_partitions(vec![ListOffsetsPartition::default().with_timestamp(timestamp)]);
        let request = ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![asked]);
        let mut parts = call!(self.client, node, ListOffsets, request).topics.into_iter().flat_map(|t| t.partitions);
        let part = parts.next().unwrap_or_default();
        Ok(ResponseError::try_from_code(part.error_code).map_or(Ok(part.offset), Err))
    }
}
