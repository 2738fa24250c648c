//! A broker without sockets and background tasks, for unit tests. The test runs the controller's state machine, and
//! passes on its decisions.

use std::sync::Arc;

use bellwether_core::{Controller, ControllerConfig, CreateTopic, Decision, Endpoint, Heartbeat, Registration, Rules};
use bellwether_env::random;
use bellwether_trace::{NodeId, TopicId, TopicPartition};
use bellwether_wire::{Batch, batch};
use bytes::Bytes;

use crate::clock::Clock;
use crate::config::Config;
use crate::net::OpenListeners;
use crate::node::Broker;
use crate::replica::{Replica, Store};
use crate::runtime::Runtime;
use crate::sink::TraceSink;

/// Broker 1 of a cluster of three. Its tasks do not run: requests from replicas stay in the inboxes.
pub(crate) struct TestBroker {
    pub(crate) parts: Broker,
    store: Arc<Store>,
    controller: Controller,
}

impl TestBroker {
    pub(crate) fn new(config: Config) -> TestBroker {
        let controller = Controller::new(9, Rules::all(), ControllerConfig::default());
        let (parts, store) = open(config);
        let mut broker = TestBroker { parts, store, controller };
        let founded = broker.controller.found("test".to_owned());
        broker.apply(founded);
        for id in 1..=3 {
            let endpoint = Endpoint::new("localhost".into(), 9090 + id as u16);
            let registration = Registration {
                cluster: String::new(),
                broker: id,
                incarnation: id as u128,
                listeners: [("PLAINTEXT".to_owned(), endpoint)].into(),
                rack: None,
                previous_broker_epoch: -1,
            };
            let registered = broker.controller.register(0, registration);
            broker.apply(registered).unwrap();
            broker.unfence(id);
        }
        broker
    }

    /// Reassigns a partition to each of these lists of replicas while the broker is down. It then starts with the
    /// latest metadata.
    pub(crate) fn restart_after(&mut self, config: Config, tp: TopicPartition, targets: &[&[NodeId]]) {
        self.store.unlock();
        for target in targets {
            self.controller.reassign(tp, Some(target.to_vec()), true).reply.unwrap();
        }
        (self.parts, self.store) = open(config);
        let metadata = &self.parts.api.metadata;
        *metadata.image.write() = self.controller.image().clone();
        metadata.replicas.apply(&metadata.image, None);
    }

    /// Applies a decision of the controller to the broker.
    fn apply<R>(&mut self, decision: Decision<R>) -> R {
        let metadata = &self.parts.api.metadata;
        let touched = metadata.image.write().apply_batch(decision.first_offset, &decision.records).unwrap();
        metadata.replicas.apply(&metadata.image, Some(&touched.partitions));
        metadata.image_offset.send_replace(metadata.image.read().offset());
        decision.reply
    }

    /// Creates a topic with one partition, led by the first replica.
    pub(crate) fn create(&mut self, topic: &str, replicas: &[NodeId]) -> TopicPartition {
        let id = TopicId(random::uuid().as_u128());
        let topic = CreateTopic {
            name: topic.to_owned(),
            id,
            num_partitions: -1,
            replication_factor: -1,
            assignments: vec![(0, replicas.to_vec())],
            configs: vec![],
        };
        let created = self.controller.create_topics(vec![topic], false);
        self.apply(created).remove(0).unwrap();
        TopicPartition { topic: id, partition: 0 }
    }

    pub(crate) fn delete(&mut self, tp: TopicPartition) {
        let deleted = self.controller.delete_topic(tp.topic);
        self.apply(deleted).unwrap();
    }

    pub(crate) fn fence(&mut self, broker: NodeId) {
        let fenced = self.controller.fence(broker);
        self.apply(fenced);
    }

    pub(crate) fn unfence(&mut self, broker: NodeId) {
        let broker_epoch = self.epoch_of(broker);
        let heartbeat = Heartbeat { broker, broker_epoch, metadata_offset: i64::MAX, want_shut_down: false };
        let unfenced = self.controller.heartbeat(0, heartbeat);
        self.apply(unfenced).unwrap();
    }

    pub(crate) fn replica(&self, tp: TopicPartition) -> Arc<Replica> {
        self.parts.api.replicas.get(tp).unwrap()
    }

    /// The broker epoch of a broker.
    pub(crate) fn epoch_of(&self, broker: NodeId) -> i64 {
        self.controller.image().broker(broker).unwrap().broker_epoch
    }
}

fn open(config: Config) -> (Broker, Arc<Store>) {
    let listeners = OpenListeners { broker: vec![], controller: vec![], inter_broker: "PLAINTEXT".into() };
    let store = Arc::new(Store::open(&config).unwrap());
    let runtime = Runtime::new(config, Arc::new(TraceSink::off()), Clock::start());
    (Broker::open(runtime, &store, &listeners).unwrap(), store)
}

/// A record batch with one record.
pub(crate) fn records(value: &str) -> Bytes {
    batch::build(&[(None, Some(Bytes::from(value.to_owned())), 1_000)], -1, -1, -1)
}

/// Like [`records`], validated for appending.
pub(crate) fn one_batch(value: &str) -> Batch {
    let bytes = records(value);
    Batch { header: batch::validate(&bytes).unwrap(), bytes }
}
