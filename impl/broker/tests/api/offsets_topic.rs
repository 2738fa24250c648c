//! The topic that stores groups and offsets: its replicas, and the limit on a coordinator's batches.

use std::sync::Arc;

use bellwether_broker::{Config, Node, TraceSink};
use bellwether_wire::messages::find_coordinator_response::FindCoordinatorResponse;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::{FindCoordinatorRequest, OffsetCommitRequest, OffsetFetchRequest};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use crate::common::{Client, alter, config, name, start, until};

pub(crate) const TOPIC: &str = "__consumer_offsets";

pub(crate) fn text(value: &str) -> StrBytes {
    StrBytes::from(value.to_owned())
}

async fn find(client: &Client, key_type: i8) -> FindCoordinatorResponse {
    let request = FindCoordinatorRequest::default().with_key_type(key_type).with_coordinator_keys(vec![text("g")]);
    let ResponseKind::FindCoordinator(response) = client.call(4, request).await else { panic!("wrong response") };
    response
}

pub(crate) async fn is_found(client: &Client) -> Option<()> {
    (find(client, 0).await.coordinators[0].error_code == 0).then_some(())
}

/// Commits an offset with metadata of this size for each of the partitions 0 to 9 of `t`. Returns their common error.
pub(crate) async fn commit(client: &Client, offset: i64, metadata: usize) -> i16 {
    let partition = |index| {
        let row = OffsetCommitRequestPartition::default().with_partition_index(index).with_committed_offset(offset);
        row.with_committed_metadata(Some(text(&"x".repeat(metadata))))
    };
    let topic =
        OffsetCommitRequestTopic::default().with_name(name("t")).with_partitions((0..10).map(partition).collect());
    let request = OffsetCommitRequest::default().with_group_id(text("g").into()).with_topics(vec![topic]);
    let request = request.with_generation_id_or_member_epoch(-1);
    let ResponseKind::OffsetCommit(response) = client.call(8, request).await else { panic!("wrong response") };
    let errors: Vec<_> = response.topics[0].partitions.iter().map(|p| p.error_code).collect();
    assert!(errors.iter().all(|error| *error == errors[0]), "{errors:?}");
    errors[0]
}

/// The committed offset of t-0, once a coordinator returns it.
pub(crate) async fn committed(client: &Client) -> Option<i64> {
    let group = OffsetFetchRequestGroup::default().with_group_id(text("g").into()).with_topics(None);
    let request = OffsetFetchRequest::default().with_groups(vec![group]);
    let ResponseKind::OffsetFetch(response) = client.call(8, request).await else { panic!("wrong response") };
    Some(response.groups[0].topics.first()?.partitions[0].committed_offset)
}

/// The first node, which is the controller, and others that join it.
struct Nodes {
    config: Config,
    nodes: Vec<Node>,
}

impl Nodes {
    async fn first(config: Config) -> Nodes {
        let first = Node::start(Config { node_id: 1, ..config.clone() }, Arc::new(TraceSink::off())).await.unwrap();
        first.ready(1).await;
        Nodes { config, nodes: vec![first] }
    }

    async fn join(&mut self) {
        let node_id = self.nodes.len() as i32 + 1;
        let voters = self.nodes[0].voter().cloned().into_iter().collect();
        let config = Config { node_id, controller: false, voters, ..self.config.clone() };
        let node = Node::start(config, Arc::new(TraceSink::off())).await.unwrap();
        node.ready(self.nodes.len() + 1).await;
        self.nodes.push(node);
    }

    async fn client(&self) -> Client {
        Client::connect(self.nodes[0].address()).await
    }

    async fn stop(self) {
        for node in self.nodes.into_iter().rev() {
            node.shutdown().await;
        }
    }
}

/// Waits until every partition has this many replicas, all of them in sync.
pub(crate) async fn has_replicas(client: &Client, wanted: usize) {
    until(&format!("{wanted} replicas"), async || {
        let topics = client.metadata(TOPIC, false).await.topics;
        let partitions = &topics.first()?.partitions;
        let full = partitions.iter().all(|p| [p.replica_nodes.len(), p.isr_nodes.len()] == [wanted; 2]);
        (!partitions.is_empty() && full).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn replicas_are_added_as_nodes_join() {
    let mut nodes = Nodes::first(config()).await;
    let client = nodes.client().await;
    assert_eq!(client.create("t", 10, 1).await, 0);
    until("a coordinator", async || is_found(&client).await).await;
    until("a commit", async || (commit(&client, 42, 0).await == 0).then_some(())).await;
    has_replicas(&client, 1).await;
    nodes.join().await;
    has_replicas(&client, 2).await;
    nodes.join().await;
    has_replicas(&client, 3).await;
    // The replication factor is reached.
    nodes.join().await;
    let topics = client.metadata(TOPIC, false).await.topics;
    assert!(topics[0].partitions.iter().all(|p| p.replica_nodes.len() == 3 && p.replica_nodes[0].0 == 1));
    assert_eq!(until("the offset", async || committed(&client).await).await, 42);
    nodes.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_configured_replication_factor_is_used() {
    let mut config = config();
    config.set("offsets.topic.replication.factor", "2").unwrap();
    let mut nodes = Nodes::first(config).await;
    let client = nodes.client().await;
    let refused = find(&client, 0).await.coordinators[0].error_code;
    assert_eq!(refused, ResponseError::CoordinatorNotAvailable.code());
    let unknown = client.metadata(TOPIC, false).await.topics[0].error_code;
    assert_eq!(unknown, ResponseError::UnknownTopicOrPartition.code());
    nodes.join().await;
    until("a coordinator", async || is_found(&client).await).await;
    has_replicas(&client, 2).await;
    nodes.join().await;
    has_replicas(&client, 2).await;
    nodes.stop().await;
}

/// The broker's message.max.bytes applies only to topics without their own limit.
#[tokio::test(flavor = "multi_thread")]
async fn the_topics_message_limit_applies_to_coordinators() {
    let mut config = config();
    config.set("message.max.bytes", "1000").unwrap();
    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 10, 1).await, 0);
    until("a coordinator", async || is_found(&client).await).await;
    let too_large = ResponseError::UnknownServerError.code();
    until("a final answer", async || (commit(&client, 1, 1000).await == too_large).then_some(())).await;
    assert_eq!(alter(&client, (2, TOPIC), 0, ("max.message.bytes", Some("20000"))).await.0, 0);
    until("the new limit", async || (commit(&client, 2, 1000).await == 0).then_some(())).await;
    assert_eq!(commit(&client, 3, 3000).await, too_large);
    assert_eq!(committed(&client).await, Some(2));
    cluster.shutdown().await;
}
