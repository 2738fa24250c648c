//! Only a coordinator that is cut off makes OffsetFetch wait. These clusters run in simulated time, with Kafka's
//! default timeouts.

use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort, Listener, Node, TraceSink, Voter};
use bellwether_env::sim::{HostId, Latency, World};
use bellwether_env::time;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::{DescribeClusterRequest, OffsetFetchRequest};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::admin::reassign;
use crate::common::{Client, until};
use crate::offsets_topic::{TOPIC, commit, committed, has_replicas, is_found, text};

const BROKERS: [i32; 3] = [1, 2, 3];
const DEDICATED: [i32; 3] = [4, 5, 6];
const BROKER_PORT: u16 = 9092;
const CONTROLLER_PORT: u16 = 9093;
const OFFSET: i64 = 42;
/// Far less than any timeout of the cluster.
const PROMPT: Duration = Duration::from_millis(50);

fn host(node: i32) -> HostId {
    HostId(node.unsigned_abs())
}

fn address(node: i32, port: u16) -> HostPort {
    HostPort { host: host(node).name(), port }
}

async fn run_node(node_id: i32, controllers: [i32; 3]) {
    let broker = BROKERS.contains(&node_id);
    let mut config = Config {
        node_id,
        broker,
        controller: controllers.contains(&node_id),
        listeners: Vec::from_iter(broker.then(|| Listener::plaintext(address(node_id, BROKER_PORT)))),
        voters: controllers.map(|id| Voter { id, address: address(id, CONTROLLER_PORT) }).into(),
        min_isr: 2,
        log_dir: Some("/data".into()),
        ..Config::default()
    };
    config.set("offsets.topic.num.partitions", "1").unwrap();
    let _node = Node::start(config, Arc::new(TraceSink::off())).await.unwrap();
    std::future::pending().await
}

/// Three brokers, and a group that has committed [`OFFSET`].
struct Simulated {
    world: Arc<World>,
    coordinator: i32,
    followers: Vec<i32>,
    /// Connected to the coordinator.
    client: Client,
}

fn simulate<T>(seed: u64, controllers: [i32; 3], test: impl AsyncFnOnce(Simulated) -> T) -> T {
    World::run(seed, Latency { at_once: 500, most_ms: 2 }, |world| async move {
        for node in BROKERS.into_iter().chain(controllers.into_iter().filter(|node| !BROKERS.contains(node))) {
            drop(world.start(host(node), run_node(node, controllers)));
        }
        time::sleep(Duration::from_secs(15)).await;
        let first = Client::connect(&address(1, BROKER_PORT)).await;
        assert_eq!(first.create("t", 10, 1).await, 0);
        until("a coordinator", async || is_found(&first).await).await;
        has_replicas(&first, 3).await;
        let coordinator = first.leader(TOPIC, 0).await;
        let client = Client::connect(&address(coordinator, BROKER_PORT)).await;
        until("a commit", async || (commit(&client, OFFSET, 0).await == 0).then_some(())).await;
        let followers = BROKERS.into_iter().filter(|node| *node != coordinator).collect();
        let cluster = Simulated { world, coordinator, followers, client };
        cluster.assert_prompt().await;
        test(cluster).await
    })
}

impl Simulated {
    async fn assert_prompt(&self) {
        let log_end = self.client.list(TOPIC, 0, -1).await;
        for _ in 0..10 {
            assert_eq!(time::timeout(PROMPT, committed(&self.client)).await, Ok(Some(OFFSET)));
        }
        assert_eq!(self.client.list(TOPIC, 0, -1).await, log_end);
    }

    async fn isr_size(&self) -> usize {
        self.client.metadata(TOPIC, false).await.topics[0].partitions[0].isr_nodes.len()
    }

    async fn fetch_error(&self) -> Option<ResponseError> {
        let group = OffsetFetchRequestGroup::default().with_group_id(text("g").into());
        let response = self.client.call(8, OffsetFetchRequest::default().with_groups(vec![group])).await;
        let ResponseKind::OffsetFetch(response) = response else { panic!("wrong response") };
        ResponseError::try_from_code(response.groups[0].error_code)
    }

    /// Cuts the coordinator off from these nodes, and waits until it has a successor.
    async fn depose(&self, cut_from: &[i32]) {
        for node in cut_from {
            self.world.cut(host(self.coordinator), host(*node), Duration::from_secs(60));
            self.world.cut(host(*node), host(self.coordinator), Duration::from_secs(60));
        }
        time::sleep(Duration::from_secs(25)).await;
        let follower = Client::connect(&address(self.followers[0], BROKER_PORT)).await;
        assert!(self.followers.contains(&follower.leader(TOPIC, 0).await));
        assert_eq!(self.client.leader(TOPIC, 0).await, self.coordinator);
    }
}

async fn active_controller() -> i32 {
    let client = Client::connect(&address(1, CONTROLLER_PORT)).await;
    let response = client.call(1, DescribeClusterRequest::default().with_endpoint_type(2)).await;
    let ResponseKind::DescribeCluster(response) = response else { panic!("wrong response") };
    response.controller_id.0
}

#[test]
fn a_commit_that_waits_for_a_dead_follower_succeeds_when_a_reassignment_removes_that_follower() {
    simulate(1, DEDICATED, async |cluster| {
        cluster.world.kill(host(cluster.followers[0]));
        let operator = Client::connect(&address(cluster.coordinator, BROKER_PORT)).await;
        let remaining = [cluster.coordinator, cluster.followers[1]];
        let later = async {
            time::sleep(Duration::from_secs(1)).await;
            reassign(&operator, TOPIC, Some(&remaining)).await
        };
        assert_eq!(tokio::join!(commit(&cluster.client, OFFSET, 0), later), (0, 0));
    });
}

#[test]
fn offset_fetch_is_prompt_while_a_dead_or_paused_follower_is_in_the_isr() {
    for fault in [World::kill, World::pause] {
        simulate(1, DEDICATED, async |cluster| {
            fault(&cluster.world, host(cluster.followers[0]));
            cluster.assert_prompt().await;
            assert_eq!(cluster.isr_size().await, 3);
        });
    }
}

#[test]
fn offset_fetch_is_prompt_if_the_paused_follower_was_the_active_controller() {
    let has_run = (1..20).any(|seed| {
        simulate(seed, BROKERS, async |cluster| {
            let active = active_controller().await;
            let is_follower = cluster.followers.contains(&active);
            if is_follower {
                cluster.world.pause(host(active));
                cluster.assert_prompt().await;
            }
            is_follower
        })
    });
    assert!(has_run, "no seed has made a follower the active controller");
}

#[test]
fn offset_fetch_is_prompt_below_min_isr() {
    simulate(1, DEDICATED, async |cluster| {
        cluster.followers.iter().for_each(|node| cluster.world.kill(host(*node)));
        time::sleep(Duration::from_secs(15)).await;
        assert_eq!(cluster.isr_size().await, 1);
        cluster.assert_prompt().await;
    });
}

#[test]
fn offset_fetch_is_prompt_without_controllers() {
    simulate(1, DEDICATED, async |cluster| {
        DEDICATED.into_iter().for_each(|node| cluster.world.kill(host(node)));
        time::sleep(Duration::from_secs(15)).await;
        cluster.assert_prompt().await;
    });
}

#[test]
fn offset_fetch_fails_until_the_follower_or_a_majority_of_the_controllers_is_back() {
    simulate(1, DEDICATED, async |cluster| {
        for node in [cluster.followers[0], DEDICATED[0], DEDICATED[1]] {
            cluster.world.pause(host(node));
        }
        assert_eq!(cluster.fetch_error().await, Some(ResponseError::NotCoordinator));
        cluster.world.resume(host(cluster.followers[0]));
        assert_eq!(cluster.fetch_error().await, None);
        cluster.assert_prompt().await;
    });
}

#[test]
fn a_coordinator_that_reaches_only_its_own_controller_refuses_offset_fetch() {
    simulate(1, BROKERS, async |cluster| {
        cluster.depose(&cluster.followers).await;
        assert_eq!(cluster.fetch_error().await, Some(ResponseError::NotCoordinator));
    });
}

#[test]
fn a_coordinator_that_reaches_its_successor_refuses_offset_fetch_at_once() {
    simulate(1, DEDICATED, async |cluster| {
        cluster.depose(&DEDICATED).await;
        assert_eq!(time::timeout(PROMPT, cluster.fetch_error()).await, Ok(Some(ResponseError::NotCoordinator)));
    });
}
