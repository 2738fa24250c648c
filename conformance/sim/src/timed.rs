//! Timed scenarios: each injects one fault, or none, and checks how long the cluster takes to react.
//!
//! An ordinary simulation only requires that the cluster recovers in the end. Here the nodes have Kafka's default
//! timeouts, which are far longer than a message takes. So a scenario detects a timer that is missing, early or late.
//! It also detects a node that waits for a timer although it could act at once.

mod brokers;
mod cleaner;
mod commits;
mod consumers;
mod controllers;
mod coordinators;
mod dead_nodes;
mod directory;
mod disks;
mod groups;
mod limits;
mod logins;
mod lost_logs;
mod memory;
mod observers;
mod producers;
mod quotas;
mod reloads;
mod revocations;
mod shares;
mod shortened;
mod tombstones;
mod voters;

use std::path::Path;
use std::time::Duration;

use bellwether_broker::Rules;
use bellwether_client::{Acks, Client, ClientConfig, Partition};
use bellwether_env::sim::Rng;
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::batch;
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::fetch_response::PartitionData;
use bytes::Bytes;

use crate::cluster::{BROKERS, Cluster, ClusterConfig, host};
use crate::expect::{Checked, Failure, call, now_ms, promptly, require};
use crate::quorum::Quorum;
use crate::run::{Observed, RunResult, simulate};

/// This topic has one partition, with a replica on every broker. Node 1 leads it at first. Its name is part of
/// every trace.
const TOPIC: &str = "drilled";
const CONTROLLERS: [NodeId; 3] = [101, 102, 103];
/// The longest time that a scenario waits for a state.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Once one broker shows a change of the metadata, all brokers have it after this time.
const SPREAD: Duration = Duration::from_millis(100);
/// More task polls per second than this mean that nodes retry in a busy loop. Idle nodes need about 100, and 350 during
/// elections.
const BUSY: u64 = 450;

/// Kafka's default timeouts, and limits that are low enough for a scenario to reach.
const SETTINGS: [(&str, &str); 12] = [
    ("broker.heartbeat.interval.ms", "2000"),
    ("broker.session.timeout.ms", "9000"),
    ("controller.quorum.election.backoff.max.ms", "1000"),
    ("controller.quorum.election.timeout.ms", "1000"),
    ("controller.quorum.fetch.timeout.ms", "2000"),
    ("controller.quorum.request.timeout.ms", "2000"),
    ("replica.fetch.backoff.ms", "1000"),
    ("replica.fetch.wait.max.ms", "500"),
    ("replica.lag.time.max.ms", "30000"),
    ("leader.imbalance.check.interval.seconds", "300"),
    ("max.incremental.fetch.session.cache.slots", "2"),
    ("replica.fetch.max.bytes", "1000"),
];

macro_rules! scenarios {
    ($($name:literal: $method:ident $(with $settings:expr)?,)*) => {
        /// The names of all timed scenarios. Later versions may add more.
        pub const TIMED_SCENARIOS: &[&str] = &[$($name),*];

        /// The settings that only this scenario has.
        fn own_settings(name: &str) -> &'static [(&'static str, &'static str)] {
            match name {
                $($($name => &$settings,)?)*
                _ => &[],
            }
        }

        impl TimedScenario<'_> {
            async fn run(&mut self, name: &str) -> Checked {
                match name {
                    $($name => self.$method().await,)*
                    _ => Err(Failure(format!("there is no timed scenario '{name}'"))),
                }
            }
        }
    };
}

scenarios! {
    "idle": stay_idle,
    "controller-stops": stop_controller,
    "controller-falls-silent": silence_controller,
    "controller-cut-off": cut_off_controller,
    "voter-cut-off": cut_off_voter,
    "majority-lost": lose_majority,
    "controller-disks-full": fill_controller_disks,
    "report-not-stored": refuse_report_of_failed_log,
    "voter-killed": kill_voter,
    "controllers-restart": restart_controllers,
    "controller-disk-fails": fail_controller_disk,
    "voters-change": change_voters,
    "observer-stands": elect_observer,
    "broker-stops": stop_broker,
    "two-brokers-stop": stop_two_brokers,
    "broker-falls-silent": silence_broker,
    "broker-killed": kill_broker,
    "follower-lags": delay_follower,
    "disk-fails": fail_disk,
    "preferred-leader": await_preferred_leader,
    "throttles": throttle_replicas,
    "fetch-sessions": evict_sessions,
    "observers": describe_observers,
    "steady-load": keep_up_under_load with [("replica.lag.time.max.ms", "3000"), ("replica.fetch.max.bytes", "100000")],
    "fetches-of-a-write": count_fetches,
    "catching-up": catch_up with [("replica.fetch.response.max.bytes", "2000")],
    "brokers-join": grow_internal_topics,
    "waiting-consumers": serve_waiting_consumers,
    "new-leader": withhold_latest_offset,
    "groups-reload": reload_groups with reloads::SETTINGS,
    "acknowledgement-not-stored": refuse_acknowledgements with shares::SETTINGS,
    "removal-not-stored": refuse_removal_of_member,
    "share-reset-deposed": reset_behind_share_coordinator with shares::ONE_COORDINATOR,
    "share-summary-deposed": describe_at_deposed_share_coordinator with shares::ONE_COORDINATOR,
    "assignors": assign_partitions with groups::SETTINGS,
    "partition-withheld": withhold_partition with groups::SETTINGS,
    "quotas": enforce_quotas,
    "passwords": change_passwords with logins::SETTINGS,
    "memory-limit": fill_memory with memory::SETTINGS,
    "flushes": flush_as_set,
    "deletions": delete_files,
    "disk-fails-in-upkeep": fail_disk_in_cleanup with cleaner::SETTINGS,
    "large-batches": restart_with_large_batches,
    "many-keys": compact_many_keys with cleaner::SETTINGS,
    "unclean-election": truncate_shortened_log with cleaner::SETTINGS,
    "long-transaction": outlive_segments with cleaner::SETTINGS,
    "replica-away": keep_tombstones with cleaner::SETTINGS,
    "replica-returns": remove_withheld_tombstone with cleaner::SETTINGS,
    "cleaners-and-faults": compact_through_faults with cleaner::SETTINGS,
    "damaged-directory": damage_directory,
    "log-missing": delete_log_of_stopped_broker,
    "broker-unregistered": unregister_eligible_broker,
    "failed-commit-counts": commit_with_too_few_replicas,
    "uncommitted-lookup": hide_uncommitted_record,
    "topic-created-again": create_topic_again with [("replica.high.watermark.checkpoint.interval.ms", "600000")],
    "producer-outlives-topic": outlive_topic,
    "first-batch-refused": refuse_first_batches,
    "coordinator-cut-off": cut_off_coordinator with coordinators::SETTINGS,
    "earlier-epoch": commit_in_earlier_epoch,
    "nodes-stay-down": lose_nodes_for_good with dead_nodes::SETTINGS,
}

struct TimedScenario<'a> {
    cluster: &'a mut Cluster,
    client: Client,
    rng: Rng,
}

/// Runs one of [`TIMED_SCENARIOS`]. The seed determines the timing.
pub fn timed_scenario(name: &str, seed: u64, rules: Rules) -> RunResult {
    let controllers = match name {
        "report-not-stored" => vec![CONTROLLERS[0]],
        "observer-stands" => [&CONTROLLERS[..], &[voters::FOURTH]].concat(),
        _ => CONTROLLERS.into(),
    };
    let quorum = Quorum { controllers, ..Quorum::default() };
    let settings = [&SETTINGS[..], own_settings(name)].concat();
    let setup = ClusterConfig { settings, in_memory: name == "memory-limit", ..ClusterConfig::new(quorum, rules) };
    simulate((&format!("the timed scenario {name}"), seed), setup, async |cluster| {
        let played = async { TimedScenario::start(cluster, seed).await?.run(name).await };
        let mut findings = Vec::from_iter(played.await.err().map(|Failure(why)| why));
        findings.extend(cluster.shut_down_all().await);
        Observed::of(findings)
    })
}

impl<'a> TimedScenario<'a> {
    async fn start(cluster: &'a mut Cluster, seed: u64) -> Checked<TimedScenario<'a>> {
        let config =
            ClientConfig { backoff: Duration::from_millis(20), retry_timeout: TIMEOUT, ..ClientConfig::default() };
        let connect = async {
            let client = Client::connect(&cluster.bootstrap(), config).await?;
            client.wait_for_brokers(BROKERS as usize).await.map(|()| client)
        };
        let scenario =
            TimedScenario { client: promptly("the cluster's start", connect).await?, cluster, rng: Rng::new(seed) };
        scenario.create(TOPIC).await?;
        Ok(scenario)
    }

    /// Creates a topic like [`TOPIC`], with one record.
    async fn create(&self, topic: &str) -> Checked {
        promptly("a new topic", self.client.create_topic(topic, 1, 3, &[])).await?;
        self.client.reassign(topic, 0, Some(&[1, 2, 3])).await?;
        self.restore_leader(topic).await?;
        promptly("a write", self.write(topic, Acks::All, 1)).await
    }

    /// Creates a topic with one partition, and waits until its replicas have it.
    async fn create_empty(&self, topic: &str, replicas: i16, configs: &[(&str, &str)]) -> Checked {
        self.client.create_topic(topic, 1, replicas, configs).await?;
        time::sleep(SPREAD).await;
        Ok(())
    }

    async fn write(&self, topic: &str, acks: Acks, bytes: usize) -> Checked {
        let record = (Some(Bytes::new()), Some(Bytes::from(vec![0; bytes])), now_ms());
        self.client.produce_batch(topic, 0, acks, batch::build(&[record], batch::NO_PRODUCER_ID, -1, -1)).await?;
        Ok(())
    }

    /// Fetches from node 1 without retries. None if the response omits the partition.
    async fn fetch(&self, client: &Client, topic: &str, offset: i64, wait_ms: i32) -> Checked<Option<PartitionData>> {
        let id = self.client.metadata().topics.get(topic).map(|topic| topic.id).unwrap_or_default();
        let asked = FetchPartition::default().with_fetch_offset(offset).with_partition_max_bytes(30_000);
        let topics = vec![FetchTopic::default().with_topic_id(id).with_partitions(vec![asked])];
        let request = FetchRequest::default().with_max_wait_ms(wait_ms).with_min_bytes(1).with_topics(topics);
        Ok(call!(client, 1, Fetch, request).responses.into_iter().flat_map(|topic| topic.partitions).next())
    }

    /// Changes a topic's setting, and waits until its replicas have it.
    async fn set(&self, topic: &str, name: &str, value: Option<&str>) -> Checked {
        self.client.alter_config(topic, name, value).await?;
        time::sleep(SPREAD).await;
        Ok(())
    }

    /// Makes node 1 the leader of a topic again.
    async fn restore_leader(&self, topic: &str) -> Checked {
        self.until(topic, |partition| partition.isr.len() == 3).await?;
        if self.client.metadata().topics.get(topic).is_some_and(|topic| topic.partitions[&0].leader != Some(1)) {
            self.client.elect_leader(topic, 0, false).await?;
        }
        self.until(topic, |partition| partition.leader == Some(1)).await?;
        time::sleep(Duration::from_secs(2)).await;
        Ok(())
    }

    /// Waits until the data directory of node 1 satisfies a condition.
    async fn until_on_disk(&self, what: &str, condition: impl Fn(&Path) -> bool) -> Checked {
        let (began, disk) = (time::now(), self.cluster.disk(1));
        while !disk.world.inside(disk.host, || condition(disk.dir)) {
            require(began.elapsed() < 2 * TIMEOUT, what)?;
            time::sleep(Duration::from_millis(50)).await;
        }
        Ok(())
    }

    /// Waits for a state of a topic's partition.
    async fn until(&self, topic: &str, condition: impl Fn(&Partition) -> bool) -> Checked {
        self.client.wait_for_topic(topic, TIMEOUT, |topic| topic.partitions.values().all(&condition)).await?;
        Ok(())
    }

    /// Cuts the links between a node and others, in both directions.
    fn cut(&self, node: NodeId, others: &[NodeId], seconds: u64) {
        for other in others.iter().filter(|other| **other != node) {
            self.cluster.world.cut(host(node), host(*other), Duration::from_secs(seconds));
            self.cluster.world.cut(host(*other), host(node), Duration::from_secs(seconds));
        }
    }

    /// Lets time pass without client requests, and checks that the nodes are mostly idle meanwhile.
    async fn idle(&self, seconds: u64) -> Checked {
        let before = self.cluster.world.counts().polls;
        time::sleep(Duration::from_secs(seconds)).await;
        let polls = (self.cluster.world.counts().polls - before) / seconds;
        if polls <= BUSY { Ok(()) } else { Err(Failure(format!("without requests, tasks ran {polls} times a second"))) }
    }
}
