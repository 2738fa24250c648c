//! The plan of a cluster run: its nodes, its clients and its kills.

use std::time::Duration;

use bellwether_client::{Protocol, TransactionProtocol};
use bellwether_trace::NodeId;

use super::{MIN_ISR, TOPIC};
use crate::cluster::CONTROLLER;
use crate::load::{ClientPlan, MemberPlan, ProcessorPlan, QueueLoad, TransactionLoad, TransactionalPlan};

/// Parameters of the run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The voters. A voter with the id of a broker shares that broker's process.
    pub controllers: Vec<NodeId>,
    /// How often the active controller is killed.
    pub controller_kills: u32,
    /// How often the leader of partition 0 is killed.
    pub kills: u32,
    /// At the end, kill two brokers together and restart them: writes must stop in between, and then resume. While they
    /// are down, and afterwards, partition 0 is reassigned and min.insync.replicas changed.
    pub starve: bool,
    /// Whether transactional clients work beside the others.
    pub transactions: bool,
    /// Whether a consumer group of each protocol reads beside the other clients.
    pub groups: bool,
    /// Whether a share group reads a topic of its own.
    pub shares: bool,
    /// Number of partitions, each with three replicas.
    pub partitions: i32,
    /// Records per batch of the producer with acks=all.
    pub batch: usize,
    /// Bytes per record.
    pub value_bytes: usize,
    /// Pause between two batches of the producer with acks=all.
    pub pace: Duration,
    /// Minimum number of batches acknowledged before and after each kill.
    pub batches_between: u64,
    /// How long the cluster may take to make progress after each step before it counts as stuck.
    pub timeout: Duration,
}

/// The plan of `bellwether verify`.
impl Default for Plan {
    fn default() -> Plan {
        Plan {
            controllers: vec![CONTROLLER, CONTROLLER + 1, CONTROLLER + 2],
            controller_kills: 1,
            kills: 2,
            starve: false,
            transactions: true,
            groups: false,
            shares: true,
            partitions: 3,
            batch: 10,
            value_bytes: 100,
            pace: Duration::from_millis(3),
            batches_between: 100,
            timeout: Duration::from_secs(15),
        }
    }
}

impl Plan {
    /// Only producers and readers, and one controller that is never killed.
    pub fn of_replication() -> Plan {
        Plan {
            controllers: vec![CONTROLLER],
            controller_kills: 0,
            transactions: false,
            shares: false,
            ..Plan::default()
        }
    }

    /// The settings that the brokers need for this plan.
    pub(super) fn broker_config(&self) -> Vec<(&'static str, &'static str)> {
        let mut config = Vec::new();
        if self.transactions {
            config.extend(TransactionLoad::BROKER_CONFIG);
            // The coordinators' topics must be as durable as the output.
            config.push(("min.insync.replicas", MIN_ISR));
        }
        if self.groups {
            // A member that misses two responses to its join is fenced until its session expires, so sessions must be
            // short.
            config.push(("group.consumer.session.timeout.ms", "2000"));
            config.push(("group.consumer.heartbeat.interval.ms", "200"));
        }
        if self.shares {
            config.extend(QueueLoad::BROKER_CONFIG);
        }
        config
    }

    /// The clients that write and read throughout.
    pub(super) fn clients(&self) -> Vec<ClientPlan> {
        let pace = self.pace_ms();
        let producer = |acks, idempotent, batch, every_ms| ClientPlan::Producer {
            topic: TOPIC.into(),
            acks,
            idempotent,
            batch,
            every_ms,
        };
        let reader = |partition| ClientPlan::Reader { topic: TOPIC.into(), partition, rack: None };
        let producers = [producer(-1, true, self.batch, pace), producer(1, false, 2, 3 * pace)];
        producers.into_iter().chain((0..self.partitions).map(reader)).chain(self.members()).collect()
    }

    /// Two members for each group.
    fn members(&self) -> Vec<ClientPlan> {
        let groups = [("classic", Protocol::Classic), ("consumer", Protocol::Consumer)];
        let members = groups.into_iter().filter(|_| self.groups).flat_map(|(group, protocol)| {
            [0, 500].map(|joins_ms| MemberPlan {
                group: group.into(),
                topic: TOPIC.into(),
                protocol,
                static_id: None,
                joins_ms,
                leaves_ms: None,
                says_goodbye: true,
                commit_every_ms: 300,
            })
        });
        members.map(ClientPlan::Member).collect()
    }

    /// A processor for each protocol, and a reader for each partition. Kafka guarantees exactly-once processing to both
    /// processors.
    pub(super) fn transactional_clients(&self) -> Vec<TransactionalPlan> {
        let every_ms = self.pace_ms().max(10);
        let newer = ProcessorPlan::new("billing", TransactionProtocol::Kip890, every_ms);
        let older =
            ProcessorPlan { restarts: true, ..ProcessorPlan::new("shipping", TransactionProtocol::Older, every_ms) };
        let readers =
            (0..TransactionLoad::PARTITIONS).map(|partition| TransactionalPlan::Reader { partition, rack: None });
        [newer, older].map(TransactionalPlan::Processor).into_iter().chain(readers).collect()
    }

    fn pace_ms(&self) -> u64 {
        u64::try_from(self.pace.as_millis()).unwrap_or(u64::MAX)
    }
}
