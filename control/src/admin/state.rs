//! Collects the state of a cluster with a few read-only requests to each node.

use std::collections::BTreeMap;

use bellwether_client::request::{self, Addressed};
use bellwether_client::{EARLIEST, LATEST};
use bellwether_trace::NodeId;
use bellwether_wire::messages::{DescribeLogDirsRequest, ListOffsetsRequest};
use futures_util::future::join_all;

use super::groups::OFFSETS_TOPIC;
use super::metadata::ClusterMetadata;
use super::shares::SHARE;
use super::{Admin, BrokerView, GroupView, OffsetView, PartitionView, State, TopicView};

/// A number for each partition, by topic.
pub(crate) type Numbers = BTreeMap<String, BTreeMap<i32, i64>>;

/// An offset or a size that a leader can report about its log.
#[derive(Clone, Copy)]
pub(super) enum Measure {
    LogStart,
    HighWatermark,
    Size,
}

impl Admin {
    /// The state of the cluster, as far as its running nodes know it.
    pub async fn state(&self) -> State {
        let (state, quorum) = tokio::join!(self.state_of_brokers(), self.quorum());
        State { controller: quorum.ok().map(|quorum| quorum.leader), ..state }
    }

    async fn state_of_brokers(&self) -> State {
        let metadata = self.metadata(None).await;
        let mut topics = metadata.topics();
        let measured =
            self.measure(&metadata, &mut topics, &[Measure::LogStart, Measure::HighWatermark, Measure::Size]);
        let ((), mut groups) = tokio::join!(measured, self.groups(&metadata));
        for group in &mut groups {
            if group.protocol != SHARE {
                add_unread_partitions(&mut group.offsets, &topics);
            }
            for offset in group.offsets.iter_mut().filter(|offset| offset.lag.is_none()) {
                let topic = topics.binary_search_by(|t| t.name.cmp(&offset.topic)).ok().and_then(|at| topics.get(at));
                offset.lag = topic.and_then(|t| t.partitions.get(offset.partition as usize)?.lag(offset.committed));
            }
            group.lag = group.offsets.iter().filter_map(|offset| offset.lag).fold(0, i64::saturating_add);
        }
        let own = self.target.nodes();
        let brokers = self.target.brokers().into_iter().map(|node| BrokerView {
            in_other_process: own.binary_search_by_key(&node.id, |own| own.id).is_err(),
            answers: metadata.responses.contains_key(&node.id),
            fenced: metadata.fenced(node.id),
            id: node.id,
            address: node.address,
            state: node.state,
        });
        let cluster_id = metadata.responses.values().find_map(|known| known.cluster_id.clone());
        State { cluster_id, controller: None, brokers: brokers.collect(), topics, groups }
    }

    async fn groups(&self, metadata: &ClusterMetadata) -> Vec<GroupView> {
        let Ok(offsets) = metadata.topic(OFFSETS_TOPIC) else { return Vec::new() };
        let found = join_all(metadata.responses.keys().map(|node| self.groups_of(*node, &offsets))).await;
        let mut groups: Vec<_> = found.into_iter().flatten().flatten().collect();
        groups.sort_by(|a, b| a.id.cmp(&b.id));
        groups
    }

    /// Fills in offsets or sizes of these topics' partitions, with one request for each leader and measure.
    pub(super) async fn measure(&self, metadata: &ClusterMetadata, topics: &mut [TopicView], measures: &[Measure]) {
        let mut wanted = Vec::new();
        for node in metadata.responses.keys() {
            if topics.iter().flat_map(|topic| &topic.partitions).any(|p| p.leader == Some(*node)) {
                wanted.extend(measures.iter().map(|measure| (*node, *measure)));
            }
        }
        let responses = join_all(wanted.iter().map(|(node, measure)| self.numbers(*node, topics, *measure))).await;
        for ((node, measure), numbers) in wanted.into_iter().zip(responses) {
            for topic in topics.iter_mut() {
                let Some(numbers) = numbers.get(&topic.name) else { continue };
                for p in topic.partitions.iter_mut().filter(|p| p.leader == Some(node)) {
                    let field = match measure {
                        Measure::LogStart => &mut p.log_start,
                        Measure::HighWatermark => &mut p.high_watermark,
                        Measure::Size => &mut p.size,
                    };
                    *field = numbers.get(&p.partition).copied();
                }
            }
        }
    }

    async fn numbers(&self, node: NodeId, topics: &[TopicView], measure: Measure) -> Numbers {
        let request = match measure {
            Measure::LogStart => list_offsets(node, topics, EARLIEST),
            Measure::HighWatermark => list_offsets(node, topics, LATEST),
            Measure::Size => return self.sizes(node).await,
        };
        let mut numbers = Numbers::new();
        for topic in self.ask(node, request).await.unwrap_or_default().topics {
            let known = topic.partitions.iter().filter(|p| p.error_code == 0 && p.offset >= 0);
            numbers.entry(topic.name.to_string()).or_default().extend(known.map(|p| (p.partition_index, p.offset)));
        }
        numbers
    }

    async fn sizes(&self, node: NodeId) -> Numbers {
        let response = self.ask(node, DescribeLogDirsRequest::default().with_topics(None)).await.unwrap_or_default();
        let mut numbers = Numbers::new();
        for topic in response.results.iter().flat_map(|dir| &dir.topics) {
            let sizes =
                topic.partitions.iter().filter(|p| !p.is_future_key).map(|p| (p.partition_index, p.partition_size));
            numbers.entry(topic.name.to_string()).or_default().extend(sizes);
        }
        numbers
    }
}

/// Adds the other partitions of a group's topics, which it has yet to read although it has no offsets in them.
fn add_unread_partitions(offsets: &mut Vec<OffsetView>, topics: &[TopicView]) {
    let mut unread = Vec::new();
    for known in offsets.chunk_by(|a, b| a.topic == b.topic) {
        let topic =
            known.first().and_then(|first| topics.get(topics.binary_search_by(|t| t.name.cmp(&first.topic)).ok()?));
        let Some(TopicView { name, partitions, .. }) = topic else { continue };
        let others =
            partitions.iter().filter(|p| known.binary_search_by_key(&p.partition, |own| own.partition).is_err());
        unread.extend(others.map(|p| OffsetView {
            topic: name.clone(),
            partition: p.partition,
            committed: None,
            lag: None,
        }));
    }
    offsets.extend(unread);
    offsets.sort_by(|a, b| (&a.topic, a.partition).cmp(&(&b.topic, b.partition)));
}

/// A consumer's ListOffsets request for the partitions that a node leads.
pub(super) fn list_offsets(node: NodeId, topics: &[TopicView], timestamp: i64) -> ListOffsetsRequest {
    let led = topics.iter().flat_map(|topic| {
        let led = topic.partitions.iter().filter(|p| p.leader == Some(node));
        led.map(|p| Addressed::new(&topic.name, p.partition))
    });
    request::list_offsets(&Vec::from_iter(led), timestamp, false)
}

impl PartitionView {
    /// The number of offsets that a group with this committed offset has yet to read.
    pub(super) fn lag(&self, committed: Option<i64>) -> Option<i64> {
        Some((self.high_watermark? - self.log_start?.max(committed.unwrap_or(0))).max(0))
    }
}
