//! Administrative requests over TCP: reassignments and elections, and a shutdown that transfers leaderships.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, Node, TraceSink};
use bellwether_trace::{Event, Line};
use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::elect_leaders_request::TopicPartitions;
use bellwether_wire::messages::{
    AlterPartitionReassignmentsRequest, ElectLeadersRequest, ListPartitionReassignmentsRequest,
};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::common::{Client, config, name, start, start_traced, until, values};

pub(crate) async fn reassign(client: &Client, topic: &str, replicas: Option<&[i32]>) -> i16 {
    let mut partition = ReassignablePartition::default();
    partition.replicas = replicas.map(|ids| ids.iter().map(|id| (*id).into()).collect());
    let topic = ReassignableTopic::default().with_name(name(topic)).with_partitions(vec![partition]);
    let request = AlterPartitionReassignmentsRequest::default()
        .with_topics(vec![topic])
        .with_allow_replication_factor_change(true);
    match client.call(1, request).await {
        ResponseKind::AlterPartitionReassignments(response) => response.responses[0].partitions[0].error_code,
        other => panic!("{other:?}"),
    }
}

/// The ongoing reassignments: adding and removing replicas.
async fn ongoing(client: &Client) -> Vec<(Vec<i32>, Vec<i32>)> {
    match client.call(0, ListPartitionReassignmentsRequest::default().with_topics(None)).await {
        ResponseKind::ListPartitionReassignments(response) => {
            let ids = |ids: &[bellwether_wire::messages::BrokerId]| ids.iter().map(|id| id.0).collect();
            let partitions = response.topics.iter().flat_map(|t| &t.partitions);
            partitions.map(|p| (ids(&p.adding_replicas), ids(&p.removing_replicas))).collect()
        }
        other => panic!("{other:?}"),
    }
}

/// The leader and the replicas of partition 0.
async fn assignment(client: &Client, topic: &str) -> Option<(i32, Vec<i32>)> {
    let metadata = client.metadata(topic, false).await;
    let partition = metadata.topics.first()?.partitions.first()?;
    Some((partition.leader_id.0, partition.replica_nodes.iter().map(|id| id.0).collect()))
}

async fn elect(client: &Client, election_type: i8, topic: &str) -> (i16, i16) {
    let topic = TopicPartitions::default().with_topic(name(topic)).with_partitions(vec![0]);
    let request =
        ElectLeadersRequest::default().with_election_type(election_type).with_topic_partitions(Some(vec![topic]));
    match client.call(2, request).await {
        ResponseKind::ElectLeaders(response) => {
            let result = response.replica_election_results.first().map(|t| t.partition_result[0].error_code);
            (response.error_code, result.unwrap_or(0))
        }
        other => panic!("{other:?}"),
    }
}

fn folder(dir: &Path, node: i32, topic: &str) -> std::path::PathBuf {
    dir.join(format!("node-{node}")).join(format!("{topic}-0"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn partitions_move_to_other_brokers_during_writes() {
    let dir = tempfile::tempdir().unwrap();
    let on_disk = Config { log_dir: Some(dir.path().to_path_buf()), min_isr: 2, ..config() };
    let sink = Arc::new(TraceSink::memory());
    let cluster = start_traced(4, &on_disk, sink.clone()).await;
    let client = Client::connect(cluster.nodes()[1].address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    let (_, before) = assignment(&client, "t").await.unwrap();
    let target: Vec<i32> = (1..=4).filter(|id| !before.contains(id)).collect();
    let mut sent = Vec::new();
    let mut asked = false;
    let mut done = 0;
    // Writes before, during and after the reassignment.
    while done < 20 {
        let value = format!("v{}", sent.len());
        let leader = Client::to_leader(&cluster, "t", 0).await;
        if leader.produce("t", 0, -1, values(&[&value])).await.0 == 0 {
            sent.push(value);
        }
        if sent.len() == 20 && !asked {
            assert_eq!(reassign(&client, "t", Some(&target)).await, 0);
            asked = true;
        }
        let moved = assignment(&client, "t").await.is_some_and(|(_, replicas)| replicas == target);
        done += usize::from(moved);
        assert!(sent.len() < 2000, "the reassignment does not end: {:?}", ongoing(&client).await);
    }
    assert_eq!(ongoing(&client).await, []);
    let leader = Client::to_leader(&cluster, "t", 0).await;
    let read = leader.read("t", 0, sent.len()).await;
    let found = sent.iter().filter(|value| read.contains(value)).count();
    assert_eq!(found, sent.len(), "every acknowledged record is there");
    for node in &before {
        until("the old log is gone", async || (!folder(dir.path(), *node, "t").exists()).then_some(())).await;
    }
    assert!(target.iter().all(|node| folder(dir.path(), *node, "t").exists()));
    cluster.shutdown().await;

    let lines = sink.take();
    let is_removal = |l: &&Line| matches!(&l.event, Event::Apply { state, log_end: 0, high_watermark: 0, .. } if !state.replicas.contains(&l.n));
    let mut removed: Vec<_> = lines.iter().filter(is_removal).map(|l| l.n).collect();
    removed.sort_unstable();
    let mut old = before.clone();
    old.sort_unstable();
    assert_eq!(removed, old, "each broker reports the removal once");
    let told = |l: &&Line| matches!(&l.event, Event::AlterPartition { completed: Some(_), .. });
    assert_eq!(lines.iter().filter(told).count(), 1);

    let cluster = start(4, &on_disk).await;
    let leader = Client::to_leader(&cluster, "t", 0).await;
    assert!(leader.read("t", 0, read.len()).await.starts_with(&read[..sent.len()]), "also after a restart");
    cluster.shutdown().await;
}

/// Node 1 is both controller and broker, the others are brokers.
async fn node(id: i32, controller: Option<&Node>, dir: &Path, sink: &Arc<TraceSink>) -> Node {
    let mut config = Config { node_id: id, log_dir: Some(dir.join(format!("node-{id}"))), ..config() };
    config.controller = controller.is_none();
    config.voters = controller.and_then(Node::voter).cloned().into_iter().collect();
    Node::start(config, sink.clone()).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_returning_broker_deletes_partitions_reassigned_meanwhile() {
    let dir = tempfile::tempdir().unwrap();
    let sink = Arc::new(TraceSink::memory());
    let first = node(1, None, dir.path(), &sink).await;
    let second = node(2, Some(&first), dir.path(), &sink).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    until("both have it", async || folder(dir.path(), 2, "t").exists().then_some(())).await;
    second.shutdown().await;
    until("2 is out", async || (assignment(&client, "t").await?.0 == 1).then_some(())).await;
    assert_eq!(reassign(&client, "t", Some(&[1])).await, 0);
    assert!(folder(dir.path(), 2, "t").exists());
    let _ = sink.take();
    let second = node(2, Some(&first), dir.path(), &sink).await;
    second.ready(2).await;
    until("2 has deleted it", async || (!folder(dir.path(), 2, "t").exists()).then_some(())).await;
    second.shutdown().await;
    first.shutdown().await;
    let events: Vec<_> = sink.take().into_iter().filter(|l| l.n == 2).map(|l| l.event).collect();
    let [Event::Start { logs, .. }, .., Event::Apply { state, log_end: 0, .. }] = &events[..] else {
        panic!("{events:?}")
    };
    assert_eq!((logs.len(), &state.replicas[..]), (1, &[1][..]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reassignments_are_listed_cancelled_and_rejected() {
    let cluster = start(3, &config()).await;
    let client = Client::connect(cluster.nodes()[2].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let (leader, _) = assignment(&client, "t").await.unwrap();
    let other = leader % 3 + 1;
    assert_eq!(reassign(&client, "t", None).await, ResponseError::NoReassignmentInProgress.code());
    assert_eq!(reassign(&client, "nothing", Some(&[1])).await, ResponseError::UnknownTopicOrPartition.code());
    assert_eq!(reassign(&client, "t", Some(&[1, 9])).await, ResponseError::InvalidReplicaAssignment.code());
    assert_eq!(ongoing(&client).await, []);
    assert_eq!(reassign(&client, "t", Some(&[other])).await, 0);
    until("it is moved", async || (assignment(&client, "t").await? == (other, vec![other])).then_some(())).await;
    assert_eq!(client.produce("nothing", 0, -1, values(&["a"])).await.0, ResponseError::UnknownTopicOrPartition.code());
    let old = Client::connect(cluster.nodes()[leader as usize - 1].address()).await;
    let refused = ResponseError::NotLeaderOrFollower.code();
    until("the old leader resigns", async || (old.produce("t", 0, 1, values(&["a"])).await.0 == refused).then_some(()))
        .await;
    assert_eq!(old.fetch("t", 0, 0, Duration::ZERO).await.error, refused);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_preferred_leader_is_elected_on_request() {
    let cluster = start(2, &config()).await;
    let client = Client::connect(cluster.nodes()[1].address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    let (leader, replicas) = assignment(&client, "t").await.unwrap();
    assert_eq!(elect(&client, 0, "t").await, (0, ResponseError::ElectionNotNeeded.code()));
    assert_eq!(elect(&client, 1, "t").await, (0, ResponseError::ElectionNotNeeded.code()));
    assert_eq!(elect(&client, 7, "t").await.0, ResponseError::InvalidRequest.code());
    assert_eq!(elect(&client, 0, "nothing").await, (0, ResponseError::UnknownTopicOrPartition.code()));
    let turned: Vec<i32> = replicas.iter().rev().copied().collect();
    assert_eq!(reassign(&client, "t", Some(&turned)).await, 0);
    let all = ElectLeadersRequest::default().with_topic_partitions(None);
    let ResponseKind::ElectLeaders(response) = client.call(2, all.clone()).await else { panic!("wrong response") };
    let results = &response.replica_election_results[0].partition_result;
    assert_eq!(results.iter().map(|r| r.error_code).collect::<Vec<_>>(), [0]);
    until("it leads", async || (assignment(&client, "t").await?.0 == turned[0]).then_some(())).await;
    assert_ne!(turned[0], leader);
    let ResponseKind::ElectLeaders(response) = client.call(2, all).await else { panic!("wrong response") };
    assert!(response.replica_election_results[0].partition_result.is_empty(), "no election is needed");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stopping_broker_transfers_its_leaderships_first() {
    let dir = tempfile::tempdir().unwrap();
    let sink = Arc::new(TraceSink::memory());
    let first = node(1, None, dir.path(), &sink).await;
    let second = node(2, Some(&first), dir.path(), &sink).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    assert_eq!(reassign(&client, "t", Some(&[2, 1])).await, 0);
    let outcome = elect(&client, 0, "t").await.1;
    assert!([0, ResponseError::ElectionNotNeeded.code()].contains(&outcome));
    until("2 leads", async || (assignment(&client, "t").await?.0 == 2).then_some(())).await;
    let _ = sink.take();
    let began = std::time::Instant::now();
    second.shutdown().await;
    assert!(began.elapsed() < Duration::from_millis(1500), "the controller released it, {:?}", began.elapsed());
    assert_eq!(assignment(&client, "t").await.map(|(leader, _)| leader), Some(1));
    assert_eq!(client.produce("t", 0, 1, values(&["a"])).await.0, 0, "immediately");
    first.shutdown().await;
    let steps: Vec<_> = sink.take().into_iter().map(|l| (l.n, l.event)).collect();
    let place = |what: &dyn Fn(&(i32, Event)) -> bool| steps.iter().position(what).expect("it happens");
    let leaves = place(&|(_, e)| matches!(e, Event::ShutDown { broker: 2, .. }));
    let applies = place(&|(n, e)| *n == 1 && matches!(e, Event::Apply { state, .. } if state.leader == Some(1)));
    let fenced = place(&|(_, e)| matches!(e, Event::Fence { broker: 2, .. }));
    assert!(leaves < applies && applies < fenced, "{steps:?}");
}
