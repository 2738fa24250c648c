//! The topics of coordinators: their creation, and their replication as brokers join.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{MetadataImage, more_replicas, partition_for};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::messages::{AlterPartitionReassignmentsRequest, BrokerId, CreateTopicsRequest};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use crate::config::Config;
use crate::metadata::Metadata;
use crate::replica::{OFFSETS_TOPIC, SHARES_TOPIC, TRANSACTIONS_TOPIC};

/// Pause after a rejected request for more replicas.
const PAUSE: Duration = Duration::from_secs(1);

/// A topic in which coordinators keep their state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CoordinatorTopic {
    Offsets,
    Transactions,
    Shares,
}

impl CoordinatorTopic {
    const ALL: [CoordinatorTopic; 3] =
        [CoordinatorTopic::Offsets, CoordinatorTopic::Transactions, CoordinatorTopic::Shares];

    pub(crate) fn named(name: &str) -> Option<CoordinatorTopic> {
        Self::ALL.into_iter().find(|topic| topic.name() == name)
    }

    pub(crate) fn name(self) -> &'static str {
        self.pick([OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARES_TOPIC])
    }

    fn pick<T>(self, [offsets, transactions, shares]: [T; 3]) -> T {
        match self {
            CoordinatorTopic::Offsets => offsets,
            CoordinatorTopic::Transactions => transactions,
            CoordinatorTopic::Shares => shares,
        }
    }

    /// The partition for a group, a transactional id or a share partition, even if the topic does not exist yet.
    pub(crate) fn partition_for(self, metadata: &Metadata, key: &str) -> i32 {
        let there = metadata.image.read().topic_named(self.name()).map(|topic| topic.partitions.len() as i32);
        partition_for(key, there.unwrap_or_else(|| self.partitions(&metadata.runtime.config)))
    }

    /// The broker that coordinates a group, a transactional id or a share partition.
    pub(crate) fn leader_for(self, image: &MetadataImage, key: &str) -> Option<NodeId> {
        let partitions = &image.topic_named(self.name())?.partitions;
        partitions.get(&partition_for(key, partitions.len() as i32))?.leader
    }

    /// How many bytes a coordinator reads at a time while it loads.
    pub(super) fn load_bytes(self, config: &Config) -> usize {
        let name = self.pick([
            "offsets.load.buffer.size",
            "transaction.state.log.load.buffer.size",
            "share.coordinator.load.buffer.size",
        ]);
        usize::try_from(config.number(name)).unwrap_or(1)
    }

    fn partitions(self, config: &Config) -> i32 {
        let name = self.pick([
            "offsets.topic.num.partitions",
            "transaction.state.log.num.partitions",
            "share.coordinator.state.topic.num.partitions",
        ]);
        i32::try_from(config.number(name)).unwrap_or(1)
    }

    /// The replication factor, and whether it is set. If it is not, smaller clusters have fewer replicas.
    fn replicas(self, config: &Config) -> (usize, bool) {
        let name = self.pick([
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "share.coordinator.state.topic.replication.factor",
        ]);
        (usize::try_from(config.number(name)).unwrap_or(1), config.given.contains_key(name))
    }

    /// Kafka's configuration of the topic (`groupMetadataTopicConfigs`, `transactionTopicConfigs`,
    /// `shareGroupStateTopicConfigs`).
    fn configs(self, config: &Config) -> Vec<(&'static str, &str)> {
        match self {
            CoordinatorTopic::Offsets => vec![
                ("cleanup.policy", "compact"),
                ("compression.type", "producer"),
                ("segment.bytes", config.text("offsets.topic.segment.bytes")),
            ],
            CoordinatorTopic::Transactions => vec![
                ("cleanup.policy", "compact"),
                ("compression.type", "uncompressed"),
                ("min.insync.replicas", config.text("transaction.state.log.min.isr")),
                ("segment.bytes", config.text("transaction.state.log.segment.bytes")),
                ("unclean.leader.election.enable", "false"),
            ],
            CoordinatorTopic::Shares => vec![
                ("cleanup.policy", "delete"),
                ("compression.type", "producer"),
                ("min.insync.replicas", config.text("share.coordinator.state.topic.min.isr")),
                ("retention.ms", "-1"),
                ("segment.bytes", config.text("share.coordinator.state.topic.segment.bytes")),
            ],
        }
    }

    /// Creates the topic.
    pub(crate) async fn create(self, metadata: &Metadata) {
        let config = &metadata.runtime.config;
        let live = metadata.image.read().brokers().values().filter(|b| !b.fenced).count();
        let (wanted, given) = self.replicas(config);
        let mut topic = CreatableTopic::default();
        topic.name = StrBytes::from_static_str(self.name()).into();
        topic.num_partitions = self.partitions(config);
        topic.replication_factor = i16::try_from(if given { wanted } else { wanted.min(live).max(1) }).unwrap_or(1);
        for (name, value) in self.configs(config) {
            let mut config = CreatableTopicConfig::default();
            config.name = StrBytes::from_static_str(name);
            config.value = Some(StrBytes::from(value.to_owned()));
            topic.configs.push(config);
        }
        let mut request = CreateTopicsRequest::default();
        request.topics = vec![topic];
        request.timeout_ms = 1_000;
        for result in metadata.create_topics(&request).await.topics {
            if result.error_code != 0 && result.error_code != ResponseError::TopicAlreadyExists.code() {
                let why = result.error_message.as_ref().map_or("", |m| m.as_str());
                tracing::warn!(error = result.error_code, why, "cannot create the topic {}", self.name());
            }
        }
    }
}

/// Adds replicas to the topics as brokers join, up to the default replication factor. If the factor is configured, a
/// topic has all its replicas from the start. The leader of the first partition that lacks replicas sends the
/// reassignment for all partitions.
pub(super) async fn grow(metadata: Arc<Metadata>) {
    // Once the broker is running, the image is current, not left over from an earlier run.
    if metadata.registration.running.subscribe().wait_for(|running| *running).await.is_err() {
        return;
    }
    let mut changes = metadata.image_offset.subscribe();
    loop {
        changes.mark_unchanged();
        let refused = match CoordinatorTopic::ALL.into_iter().find_map(|of| replicas_to_add(&metadata, of)) {
            Some(request) => !added(metadata.forward(1, request.into()).await),
            None => false,
        };
        if refused {
            time::sleep(PAUSE).await;
        } else if changes.changed().await.is_err() {
            return;
        }
    }
}

/// The reassignment that this broker must request, if any.
fn replicas_to_add(metadata: &Metadata, of: CoordinatorTopic) -> Option<AlterPartitionReassignmentsRequest> {
    let (wanted, false) = of.replicas(&metadata.runtime.config) else { return None };
    let image = metadata.image.read();
    let topic = image.topic_named(of.name())?;
    let grown = more_replicas(&image, topic, wanted);
    let leader = grown.keys().find_map(|index| topic.partitions.get(index)?.leader);
    if leader != Some(metadata.runtime.node()) {
        return None;
    }
    let partition = |(index, replicas): (i32, Vec<i32>)| {
        let replicas = replicas.into_iter().map(BrokerId).collect();
        ReassignablePartition::default().with_partition_index(index).with_replicas(Some(replicas))
    };
    let mut asked = ReassignableTopic::default();
    asked.name = StrBytes::from_static_str(of.name()).into();
    asked.partitions = grown.into_iter().map(partition).collect();
    Some(AlterPartitionReassignmentsRequest::default().with_topics(vec![asked]))
}

fn added(response: Option<ResponseKind>) -> bool {
    let Some(ResponseKind::AlterPartitionReassignments(response)) = response else { return false };
    let mut partitions = response.responses.iter().flat_map(|topic| &topic.partitions);
    response.error_code == 0 && partitions.all(|partition| partition.error_code == 0)
}
