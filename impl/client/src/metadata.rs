//! A client's metadata of a cluster.

use std::collections::BTreeMap;

use bellwether_trace::{IntoMap as _, NodeId};
use bellwether_wire::messages::MetadataResponse;
use bellwether_wire::messages::metadata_response::{MetadataResponseBroker, MetadataResponseTopic};
use bellwether_wire::{ResponseError, Uuid};

/// Brokers and topics, merged from the latest Metadata responses.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Metadata {
    /// `host:port` of every live broker.
    pub brokers: BTreeMap<NodeId, String>,
    /// The rack of each live broker that has one.
    pub racks: BTreeMap<NodeId, String>,
    /// The controller, or the broker reported in its place.
    pub controller: Option<NodeId>,
    /// The requested topics.
    pub topics: BTreeMap<String, Topic>,
}

/// A topic.
#[derive(Clone, PartialEq, Debug)]
pub struct Topic {
    /// The topic id; all zeros if the cluster does not report it.
    pub id: Uuid,
    /// Partitions by index.
    pub partitions: BTreeMap<i32, Partition>,
}

/// A partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Partition {
    /// None if the partition is offline.
    pub leader: Option<NodeId>,
    /// -1 if the cluster does not report it.
    pub leader_epoch: i32,
    /// The assigned replicas.
    pub replicas: Vec<NodeId>,
    /// The in-sync replicas.
    pub isr: Vec<NodeId>,
}

impl Metadata {
    /// The address of a partition's leader, and its epoch.
    pub fn leader(&self, topic: &str, partition: i32) -> Option<(&str, i32)> {
        let partition = self.topics.get(topic)?.partitions.get(&partition)?;
        Some((self.brokers.get(&partition.leader?)?, partition.leader_epoch))
    }

    /// Returns this metadata updated with a response.
    pub(super) fn updated(&self, response: MetadataResponse) -> Metadata {
        let brokers: BTreeMap<_, _> =
            response.brokers.iter().map(|broker| (broker.node_id.0, address(&broker.host, broker.port))).into_map();
        let rack = |broker: &MetadataResponseBroker| Some((broker.node_id.0, broker.rack.as_ref()?.to_string()));
        let racks = response.brokers.iter().filter_map(rack).into_map();
        let mut topics = self.topics.clone();
        for topic in response.topics {
            let Some(name) = topic.name.as_ref().map(|name| name.to_string()) else { continue };
            match ResponseError::try_from_code(topic.error_code) {
                Some(ResponseError::UnknownTopicOrPartition) => {
                    topics.remove(&name);
                }
                Some(_) => {}
                None => {
                    let known = topics.get(&name).filter(|known| known.id == topic.topic_id);
                    let topic = updated_topic(known, topic);
                    topics.insert(name, topic);
                }
            }
        }
        let controller = Some(response.controller_id.0).filter(|id| *id >= 0);
        // A broker that has just started may not know of any brokers yet.
        let brokers = if brokers.is_empty() { self.brokers.clone() } else { brokers };
        Metadata { brokers, racks, controller, topics }
    }
}

/// `host:port`, with brackets around an IPv6 address.
pub(super) fn address(host: &str, port: i32) -> String {
    if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

/// The later of two leader epochs wins, since brokers learn of changes at different times (as in Kafka's client,
/// KAFKA-7738).
fn updated_topic(known: Option<&Topic>, topic: MetadataResponseTopic) -> Topic {
    let mut partitions = BTreeMap::new();
    for partition in topic.partitions {
        let index = partition.partition_index;
        let ids = |nodes: &[bellwether_wire::messages::BrokerId]| nodes.iter().map(|id| id.0).collect();
        let told = Partition {
            leader: Some(partition.leader_id.0).filter(|id| *id >= 0),
            leader_epoch: partition.leader_epoch,
            replicas: ids(&partition.replica_nodes),
            isr: ids(&partition.isr_nodes),
        };
        let later = known.and_then(|known| known.partitions.get(&index)).filter(|k| k.leader_epoch > told.leader_epoch);
        partitions.insert(index, later.cloned().unwrap_or(told));
    }
    Topic { id: topic.topic_id, partitions }
}
