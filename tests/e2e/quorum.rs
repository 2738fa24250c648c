//! Clusters of processes that are both broker and controller, of which a minority, a majority or all are killed.
//!
//! With BELLWETHER_FAILOVER_MS, a topic must be created within that time of each kill of the active controller.

mod contents;
mod upgrade;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use bellwether_client::{Acks, Client, ClientConfig, Partition, ResponseError};
use bellwether_trace::NodeId;
use bellwether_wire::batch;
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use bellwether_workload::verify::{self, Plan};

use crate::common::assert_valid;
use crate::support::{BELLWETHER, PROCESS_TIMEOUT};
use contents::{Contents, read, write};

/// A cluster whose nodes have both roles and are all down.
fn combined(nodes: NodeId, dir: &Path) -> Cluster {
    let spec = ClusterSpec { brokers: nodes, config: contents::config(nodes), ..ClusterSpec::new(BELLWETHER, dir) };
    Cluster::new(spec, &Vec::from_iter(1..=nodes)).unwrap()
}

/// Connects, and waits for all brokers.
async fn connect(bootstrap: &[String]) -> Client {
    let client = Client::connect(bootstrap, ClientConfig::default()).await.unwrap();
    client.wait_for_brokers(bootstrap.len()).await.unwrap();
    client
}

/// Kills the active controller, and returns its id.
async fn kill_active(cluster: &mut Cluster, client: &Client) -> NodeId {
    let active = client.wait_for_quorum(|_| true).await.unwrap().leader;
    cluster.kill(active).unwrap();
    active
}

/// Waits until every partition of a topic is led by a live broker, and exactly its live replicas are in sync. A
/// partition with two dead replicas may have no leader instead: if its last live replica was killed earlier, the
/// partition waits for an eligible replica (KIP-966).
async fn settled(client: &Client, topic: &str, dead: &[NodeId]) -> BTreeMap<i32, Partition> {
    let is_settled = |p: &Partition| match p.leader {
        Some(_) => p.replicas.iter().all(|node| p.isr.contains(node) != dead.contains(node)),
        None => p.replicas.iter().filter(|node| dead.contains(node)).count() >= 2,
    };
    let seen =
        client.wait_for_topic(topic, client.config().retry_timeout, |topic| topic.partitions.values().all(is_settled));
    seen.await.unwrap_or_else(|e| panic!("{e}: {:?}", client.metadata())).partitions
}

#[tokio::test]
async fn nothing_acknowledged_is_lost_in_6_kills_of_the_active_controller() {
    nothing_is_lost_in(6).await;
}

/// Kills the active controller this many times, under load.
async fn nothing_is_lost_in(kills: u32) {
    let dir = tempfile::tempdir().unwrap();
    let plan = Plan {
        controllers: vec![1, 2, 3],
        controller_kills: kills,
        kills: 0,
        groups: true,
        shares: false,
        pace: Duration::from_millis(80),
        batches_between: 2,
        ..Plan::default()
    };
    let report = verify::run(ClusterSpec::new(BELLWETHER, dir.path()), &plan, |_| {}).await.unwrap();
    let transactions = &report.transactions;
    let failovers: Vec<_> = report.controller_failovers.iter().map(Duration::as_millis).collect();
    println!("from each kill to a created topic, in ms: {failovers:?}");
    println!("{} records acknowledged, {} found", report.judgement.acknowledged, report.judgement.found);
    println!("{}", transactions.counts);
    assert!(report.ok() && report.complete && failovers.len() == kills as usize, "{report:#?}");
    assert!(transactions.anomalies.is_empty() && transactions.counts.are_evidence(), "{transactions:#?}");
    println!("{} events of {} processes accepted", assert_valid(&report.traces), report.traces.len());
    if let Ok(limit) = std::env::var("BELLWETHER_FAILOVER_MS") {
        let limit: u128 = limit.parse().expect("BELLWETHER_FAILOVER_MS is not a number");
        assert!(failovers.iter().all(|ms| *ms <= limit), "a failover took more than {limit} ms");
    }
}

/// The topic of the test with five voters, and the values that each of its partitions has acknowledged.
#[derive(Default)]
struct Spread(BTreeMap<i32, Vec<String>>);

impl Spread {
    const TOPIC: &str = "spread";

    /// Partitions with two in-sync replicas must accept the value with acks=all, and the others must refuse it.
    async fn write(&mut self, client: &Client, cluster: &Cluster, value: &'static str) {
        let dead = cluster.down();
        let partitions = settled(client, Spread::TOPIC, &dead).await;
        let (enough, too_few): (Vec<_>, Vec<_>) = partitions.into_iter().partition(|(_, p)| p.isr.len() >= 2);
        assert!(!enough.is_empty());
        for (partition, _) in &enough {
            write(client, Spread::TOPIC, *partition, value).await;
            self.0.entry(*partition).or_default().push(value.to_owned());
        }
        // A broker that knows this topic also knows the in-sync replicas above.
        client.request_topic(value, 1, 3, &[]).await.unwrap();
        let live =
            Vec::from_iter((1..).zip(cluster.bootstrap()).filter(|(node, _)| !dead.contains(node)).map(|(_, at)| at));
        connect(&live).await.wait_until_known(&[value.to_owned()]).await.unwrap();
        for (partition, _) in too_few.iter().filter(|(_, p)| p.leader.is_some()) {
            let batch = batch::build(&[(None, Some(value.into()), -1)], batch::NO_PRODUCER_ID, -1, -1);
            let error = client.produce_batch(Spread::TOPIC, *partition, Acks::All, batch).await.unwrap_err();
            assert_eq!(error.broker_error(), Some(ResponseError::NotEnoughReplicas), "{error}");
        }
        let (enough, too_few) = (enough.len(), too_few.len());
        println!("{value}: a topic is created, {enough} partitions accept acks=all, {too_few} have too few replicas");
    }
}

#[tokio::test]
async fn five_voters_work_with_two_dead_and_wait_with_three_dead() {
    let dir = tempfile::tempdir().unwrap();
    let mut cluster = combined(5, dir.path());
    cluster.start_all().await.unwrap();
    let client = connect(&cluster.bootstrap()).await;
    client.create_topic(Spread::TOPIC, 5, 3, &[]).await.unwrap();
    let mut spread = Spread::default();
    spread.write(&client, &cluster, "none-dead").await;

    kill_active(&mut cluster, &client).await;
    kill_active(&mut cluster, &client).await;
    spread.write(&client, &cluster, "two-dead").await;

    // The brokers must respond with an error, not leave the client waiting.
    let third = kill_active(&mut cluster, &client).await;
    let once = ClientConfig {
        retry_timeout: Duration::ZERO,
        request_timeout: Duration::from_secs(30),
        connect_timeout: Duration::from_secs(30),
        ..Default::default()
    };
    let once = Client::connect(&cluster.bootstrap(), once).await.unwrap();
    let other = once.sibling();
    let (created, described) = tokio::join!(once.request_topic("three-dead", 1, 1, &[]), other.describe_quorum());
    for error in [created.unwrap_err(), described.unwrap_err()] {
        println!("three-dead: {error}");
        assert!(error.broker_error().is_some() && error.is_retriable(), "{error}");
    }

    cluster.restart(third).await.unwrap();
    spread.write(&client, &cluster, "one-back").await;
    cluster.start_all().await.unwrap();
    spread.write(&client, &cluster, "all-back").await;
    for (partition, values) in &spread.0 {
        assert_eq!(&read(&client, Spread::TOPIC, *partition).await, values, "partition {partition}");
    }
    client.wait_until_known(&["none-dead", "two-dead", "one-back"].map(String::from)).await.unwrap();
    let unknown = once.sibling().wait_until_known(&["never-created".into()]).await.unwrap_err();
    assert_eq!(unknown.broker_error(), Some(ResponseError::UnknownTopicOrPartition));
    cluster.stop().await.unwrap();
    println!("nothing is lost, {} events accepted", assert_valid(cluster.traces()));
}

/// Stops all processes twice, cleanly and with SIGKILL, each time with a group member and an open transaction.
async fn full_stops_keep_everything(nodes: NodeId) {
    let dir = tempfile::tempdir().unwrap();
    let mut cluster = combined(nodes, dir.path());
    cluster.start_all().await.unwrap();
    let client = connect(&cluster.bootstrap()).await;
    let (stopped, killed) = (Contents("stopped"), Contents("killed"));

    let clients = stopped.begin(&client).await;
    cluster.stop().await.unwrap();
    cluster.start_all().await.unwrap();
    clients.finish().await;

    let clients = killed.begin(&client).await;
    (1..=nodes).for_each(|node| cluster.kill(node).unwrap());
    cluster.start_all().await.unwrap();
    clients.finish().await;

    stopped.check(&client).await;
    killed.check(&client).await;
    cluster.stop().await.unwrap();
    assert_valid(cluster.traces());
}

#[tokio::test]
async fn full_stops_of_one_process_keep_everything() {
    full_stops_keep_everything(1).await;
}

#[tokio::test]
async fn full_stops_of_three_processes_keep_everything() {
    full_stops_keep_everything(3).await;
}

#[tokio::test]
async fn full_stops_of_five_processes_keep_everything() {
    full_stops_keep_everything(5).await;
}

/// One of three nodes cannot register, because no controller is elected.
#[tokio::test]
async fn a_second_clean_stop_before_the_registration_still_counts_as_clean() {
    let dir = tempfile::tempdir().unwrap();
    let mut cluster = combined(3, dir.path());
    cluster.start_all().await.unwrap();
    cluster.stop().await.unwrap();

    cluster.spawn(1).unwrap();
    let read = |path: &PathBuf| std::fs::read_to_string(path).unwrap_or_default();
    let start = Instant::now();
    while !read(cluster.traces().last().unwrap()).contains("quorum-prospect") {
        assert!(start.elapsed() < PROCESS_TIMEOUT, "the node does not start");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    cluster.terminate(1).await.unwrap();

    let earlier = cluster.traces().len();
    cluster.start_all().await.unwrap();
    cluster.stop().await.unwrap();
    let last_run = String::from_iter(cluster.traces()[earlier..].iter().map(read));
    let registration = last_run.lines().find(|line| line.contains(r#""e":"register","broker":1,"#)).unwrap();
    assert!(registration.contains(r#""clean":true"#), "{registration}");
    assert_valid(cluster.traces());
}

mod deep {
    #[tokio::test]
    #[ignore = "slow: 20 failovers"]
    async fn nothing_acknowledged_is_lost_in_20_kills_of_the_active_controller() {
        super::nothing_is_lost_in(20).await;
    }
}
