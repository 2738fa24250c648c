//! What lets clients stay open over a reset or a restart of a cluster in memory.
//!
//! franz-go never uses a topic again once its id has changed. So the first topic of each name gets an id that follows
//! from the name. librdkafka and Java ignore the leaders of such a topic if its leader epochs go back. So after a reset,
//! the epochs go on where they were. A restart forgets them, and [`LostEpochs`](bellwether_core::LostEpochs) helps out.
//!
//! deviation[broker.topics-go-on]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::MetadataImage;
use bellwether_env::random;
use bellwether_trace::{TopicId, TopicPartition};
use parking_lot::Mutex;
use sha1::{Digest as _, Sha1};

use crate::config::Config;

/// Shared by the nodes of a cluster that is all in one process, and in memory. It outlasts their restarts and resets.
pub(crate) struct Continuity {
    nodes: usize,
    topics: Mutex<Topics>,
}

#[derive(Default)]
struct Topics {
    /// The ids from names that topics have had since the last reset.
    used: BTreeSet<TopicId>,
    /// The highest leader epoch that a broker has seen since the last reset, for their partitions. Without the zeros.
    highest_epochs: BTreeMap<TopicPartition, i32>,
    /// The highest leader epoch of each topic before the last reset.
    earlier_epochs: BTreeMap<TopicId, i32>,
}

impl Continuity {
    /// For a cluster of this many nodes, or with `None` for the one node that `config` describes. `None` if the cluster
    /// has files, or needs other processes.
    pub(crate) fn of(config: &Config, nodes: Option<usize>) -> Option<Arc<Continuity>> {
        let nodes = nodes.or(config.needs_no_other_node().then_some(1)).filter(|_| is_in_memory(config))?;
        Some(Arc::new(Continuity { nodes, topics: Mutex::default() }))
    }

    /// Whether no broker of another process has joined. Such a broker may have logs from before the restart.
    pub(crate) fn is_whole(&self, image: &MetadataImage) -> bool {
        image.brokers().len() <= self.nodes
    }

    /// The id for a new topic of this name, unless it must be random. As on Kafka, a topic that is deleted and created
    /// again gets another id.
    pub(crate) fn id_for(&self, name: &str) -> Option<TopicId> {
        id_from(name).filter(|id| !self.topics.lock().used.contains(id))
    }

    /// Notes that a topic has been created.
    pub(crate) fn created(&self, name: &str, id: TopicId) {
        if id_from(name) == Some(id) {
            self.topics.lock().used.insert(id);
        }
    }

    /// Notes the leader epochs of partitions that have changed.
    pub(crate) fn note_epochs(&self, image: &MetadataImage, changed: &BTreeSet<TopicPartition>) {
        let Topics { used, highest_epochs, .. } = &mut *self.topics.lock();
        for tp in changed.iter().filter(|tp| used.contains(&tp.topic)) {
            let state = image.topic(tp.topic).and_then(|topic| topic.partitions.get(&tp.partition));
            if let Some(epoch @ 1..) = state.map(|state| state.leader_epoch) {
                let highest = highest_epochs.entry(*tp).or_default();
                *highest = epoch.max(*highest);
            }
        }
    }

    /// The highest leader epoch that a broker has seen. `None` if the topic has a random id.
    pub(crate) fn highest_epoch(&self, tp: TopicPartition) -> Option<i32> {
        let topics = self.topics.lock();
        topics.used.contains(&tp.topic).then(|| topics.highest_epochs.get(&tp).copied().unwrap_or(0))
    }

    /// The leader epochs in which topics begin again.
    pub(crate) fn first_epochs(&self) -> BTreeMap<TopicId, i32> {
        self.topics.lock().earlier_epochs.clone()
    }

    /// Prepares for a new cluster. No node may be running.
    pub(crate) fn reset(&self) {
        let Topics { used, highest_epochs, earlier_epochs } = &mut *self.topics.lock();
        used.clear();
        for (tp, epoch) in std::mem::take(highest_epochs) {
            let earlier = earlier_epochs.entry(tp.topic).or_default();
            *earlier = epoch.max(*earlier);
        }
    }
}

/// `None` for the topics of coordinators and of the Schema Registry, which sees a reset by the new id of `_schemas`.
fn id_from(name: &str) -> Option<TopicId> {
    (!name.starts_with('_')).then(|| hash(name))
}

fn hash(text: &str) -> TopicId {
    let [bytes @ .., _, _, _, _]: [u8; 20] = Sha1::digest(text).into();
    TopicId(uuid::Builder::from_sha1_bytes(bytes).into_uuid().as_u128())
}

/// The id of a whole cluster in memory, which follows from its addresses. Java's clients must find the id that they know
/// after a restart, or they bootstrap again (KIP-1242), which can end a consumer of Kafka 4.4.
///
/// `None` if no client could find the cluster again, or if other brokers could, which must not take it for the same one.
pub(crate) fn cluster_id(config: &Config) -> Option<String> {
    let has_fixed_ports = config.listeners.iter().all(|listener| listener.address.port != 0);
    let can_be_joined = !config.text("controller.listener.names").is_empty();
    let addresses: Vec<_> = config.listeners.iter().chain(&config.advertised).map(ToString::to_string).collect();
    // Like Kafka's ids, it must not start like a command line option.
    let id = hash(&addresses.join(",")).to_string().replace('-', "A");
    (is_in_memory(config) && has_fixed_ports && !can_be_joined).then_some(id)
}

fn is_in_memory(config: &Config) -> bool {
    config.log_dir.is_none() && config.metadata_dir().is_none()
}

/// The first producer id of a cluster whose metadata is in memory. A producer from before a restart or a reset keeps its
/// id, and if a new producer got the same one, the records of one would count as duplicates of the other's.
///
/// It is a multiple of 1,000 below 2^52, so that JavaScript can hold the ids as numbers.
pub(crate) fn random_first_producer_id() -> i64 {
    let bits = random::uuid().as_u128() & ((1 << 42) - 1);
    bits as i64 * 1_000
}
