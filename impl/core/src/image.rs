//! The metadata image: the state of the metadata log at one offset. A pure function of the log.
//!
//! The image holds the cluster's brokers, topics, partitions, configurations, feature levels, ACLs and credentials. The
//! active controller decides from its image, and each broker builds its own by replaying the committed log. So all
//! nodes go through the same states, each at its own pace.
//!
//! The image makes no decisions. [`MetadataImage::replay`] applies a whole batch, because one batch is one decision,
//! and no partition may see half of it. The result says what the batch has affected ([`MetadataChanges`]), and the
//! shell passes each affected partition its new metadata ([`MetadataImage::delta`]). A partition never reads the image
//! itself.
//!
//! A node that is too far behind gets a snapshot instead of records ([`MetadataImage::restore`]), and finds what is
//! affected by comparing the two images ([`MetadataImage::changes_since`]). A record that cannot follow the earlier
//! ones is a [`ReplayError`], and the node stops rather than act on a wrong image.
//!
//! | file in `image/` | holds |
//! |---|---|
//! | `apply.rs` | how each [`MetadataRecord`](crate::MetadataRecord) changes the image |
//! | `encode.rs`, `replay.rs` | the translation of those records to and from Kafka's schemas |
//! | `snapshot.rs` | the records that rebuild an image |

mod apply;
mod encode;
mod replay;
mod snapshot;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use bellwether_trace::{NodeId, PartitionState, TopicId, TopicPartition};

use crate::{Acls, BrokerStatus, ConfigResource, DelegationToken, Endpoint, Endpoints, PartitionDelta, ScramKeys};

pub(crate) use encode::{no_op, split};
pub(crate) use replay::setting;

/// Defaults for topics without their own values: the broker's `min.insync.replicas` and
/// `unclean.leader.election.enable`, and whether partitions have eligible leader replicas.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TopicDefaults {
    /// min.insync.replicas.
    pub min_isr: i32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
    /// `eligible.leader.replicas.version` 1, for all topics (KIP-966): the default of new clusters since Kafka 4.1.
    pub elr: bool,
}

impl Default for TopicDefaults {
    fn default() -> Self {
        TopicDefaults { min_isr: 1, unclean: false, elr: true }
    }
}

impl TopicDefaults {
    /// These defaults with the cluster-wide configurations applied (KIP-226).
    pub(crate) fn with_cluster_configs(self, brokers: &BTreeMap<String, String>) -> TopicDefaults {
        let all = Topic { name: String::new(), id: TopicId(0), configs: brokers.clone(), partitions: BTreeMap::new() };
        TopicDefaults { min_isr: all.min_isr(&self), unclean: all.unclean(&self), elr: self.elr }
    }
}

/// A broker in the metadata log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Broker {
    /// The offset of its registration.
    pub broker_epoch: i64,
    /// The random id of its process.
    pub incarnation: u128,
    /// The addresses of its listeners.
    pub listeners: Endpoints,
    /// Its rack, if it has one.
    pub rack: Option<String>,
    /// A fenced broker leads nothing and is in no ISR. Without eligible leader replicas, it stays in any ISR whose only
    /// member it is.
    pub fenced: bool,
    /// The offset at which the broker entered controlled shutdown (KIP-841): it leads nothing and is in no ISR, but
    /// still follows. Ends with the next registration.
    pub shutting_down: Option<i64>,
}

impl Broker {
    /// Neither fenced nor in controlled shutdown: it may lead, and join an ISR (`ClusterControlManager.isActive`).
    pub fn active(&self) -> bool {
        !self.fenced && self.shutting_down.is_none()
    }

    /// A broker that has just registered.
    fn registered(broker_epoch: i64, incarnation: u128, listeners: &Endpoints, rack: &Option<String>) -> Broker {
        let (listeners, rack) = (listeners.clone(), rack.clone());
        Broker { broker_epoch, incarnation, listeners, rack, fenced: true, shutting_down: None }
    }
}

/// A topic.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Topic {
    /// Its name.
    pub name: String,
    /// Its id.
    pub id: TopicId,
    /// The configurations that were set, under Kafka's names.
    pub configs: BTreeMap<String, String>,
    /// Its partitions by index.
    pub partitions: BTreeMap<i32, PartitionState>,
}

impl Topic {
    /// min.insync.replicas of this topic.
    pub fn min_isr(&self, defaults: &TopicDefaults) -> i32 {
        self.configs.get("min.insync.replicas").and_then(|v| v.trim().parse().ok()).unwrap_or(defaults.min_isr)
    }

    /// unclean.leader.election.enable of this topic.
    pub fn unclean(&self, defaults: &TopicDefaults) -> bool {
        match self.configs.get("unclean.leader.election.enable") {
            Some(value) => value.trim().eq_ignore_ascii_case("true"),
            None => defaults.unclean,
        }
    }
}

/// The topic's name in metrics, if another name could collide with it there.
fn metric_name(name: &str) -> Option<String> {
    name.contains(['.', '_']).then(|| name.replace('.', "_"))
}

/// The name in lower case, if that is another name.
fn lower_name(name: &str) -> Option<String> {
    name.contains(|c: char| c.is_ascii_uppercase()).then(|| name.to_ascii_lowercase())
}

/// Topic names by a form that several of them may share.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct NamesByForm(BTreeMap<String, BTreeSet<String>>);

impl NamesByForm {
    fn insert(&mut self, form: Option<String>, name: &str) {
        if let Some(form) = form {
            self.0.entry(form).or_default().insert(name.to_owned());
        }
    }

    fn remove(&mut self, form: Option<String>, name: &str) {
        if let Some(form) = form
            && let Some(names) = self.0.get_mut(&form)
        {
            names.remove(name);
            if names.is_empty() {
                self.0.remove(&form);
            }
        }
    }

    fn first(&self, form: &str) -> Option<&str> {
        self.0.get(form)?.first().map(String::as_str)
    }
}

/// Whether only the order of the replicas has changed.
pub(crate) fn only_reordered(state: &PartitionState, before: &PartitionState) -> bool {
    let same = PartitionState { replicas: before.replicas.clone(), ..state.clone() } == *before;
    let sorted = |replicas: &[NodeId]| replicas.iter().copied().collect::<BTreeSet<_>>();
    same && state.replicas != before.replicas && sorted(&state.replicas) == sorted(&before.replicas)
}

/// What a batch of records affects.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct MetadataChanges {
    /// The partitions that changed, and those with a replica on a broker that changed.
    pub partitions: BTreeSet<TopicPartition>,
    /// The brokers that changed.
    pub brokers: BTreeSet<NodeId>,
    /// The topics whose configuration changed, whether or not that affects their partitions.
    pub topics: BTreeSet<TopicId>,
    /// The other resources whose configuration changed.
    pub resources: BTreeSet<ConfigResource>,
}

/// A record that cannot follow the previous ones: no controller can have written this log. A node that finds one stops.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReplayError {
    /// An offset that is not above the last one.
    Offset {
        /// The image's offset.
        at: i64,
        /// The record's offset.
        got: i64,
    },
    /// A record about a broker that was never registered.
    UnknownBroker(NodeId),
    /// A record about a topic that was never created.
    UnknownTopic(TopicId),
    /// A second topic of the same name, or with the same id.
    DuplicateTopic(String),
}

impl fmt::Display for ReplayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReplayError::Offset { at, got } => write!(f, "metadata offset {got} after {at}"),
            ReplayError::UnknownBroker(broker) => {
                write!(f, "a metadata record about broker {broker}, never registered")
            }
            ReplayError::UnknownTopic(id) => write!(f, "a metadata record about topic {id}, never created"),
            ReplayError::DuplicateTopic(name) => write!(f, "a second topic '{name}', or one with the same id"),
        }
    }
}

impl std::error::Error for ReplayError {}

/// The state of the metadata log at [`MetadataImage::offset`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MetadataImage {
    /// The defaults with which the node was started.
    startup_defaults: TopicDefaults,
    /// The current defaults, which cluster-wide configurations may override.
    defaults: TopicDefaults,
    /// Whether UpdateFeatures has switched ELRs on or off. That sets `elr` in both defaults, and overrides the node's
    /// configuration.
    is_elr_switched: bool,
    offset: i64,
    /// The last offset that may affect a partition.
    last_partition_offset: i64,
    cluster_id: String,
    brokers: BTreeMap<NodeId, Broker>,
    /// The last broker epochs of unregistered brokers.
    unregistered: BTreeMap<NodeId, i64>,
    statuses: Arc<BTreeMap<NodeId, BrokerStatus>>,
    topics: BTreeMap<TopicId, Topic>,
    names: BTreeMap<String, TopicId>,
    /// The names that contain '.' or '_', by their form in metrics.
    metric_names: NamesByForm,
    /// The names that contain capitals, by their form in lower case.
    lower_names: NamesByForm,
    /// Deleted topics, whose remaining data a broker may delete. A topic's absence here proves nothing.
    deleted: BTreeSet<TopicId>,
    /// The replicas that a reassignment has added and that have not been in the ISR since, each with the partition epoch
    /// that added it. A partition's `adding` does not tell: the next reassignment replaces it.
    added: BTreeMap<(TopicPartition, NodeId), i32>,
    /// The configurations of everything but topics, under Kafka's names.
    configs: BTreeMap<ConfigResource, BTreeMap<String, String>>,
    /// The levels of features that differ from those of a new cluster.
    features: BTreeMap<String, i16>,
    kraft_version: i16,
    next_producer_id: i64,
    /// Shared with the requests that are being authorised.
    acls: Arc<Acls>,
    /// By user and mechanism. Credentials that an earlier release has stored have no keys.
    scram_keys: BTreeMap<(String, String), ScramKeys>,
    tokens: BTreeMap<String, DelegationToken>,
}

impl MetadataImage {
    /// The image of an empty log.
    pub fn new(defaults: TopicDefaults) -> MetadataImage {
        MetadataImage {
            startup_defaults: defaults,
            defaults,
            is_elr_switched: false,
            offset: -1,
            last_partition_offset: -1,
            cluster_id: String::new(),
            brokers: BTreeMap::new(),
            unregistered: BTreeMap::new(),
            statuses: Arc::default(),
            topics: BTreeMap::new(),
            names: BTreeMap::new(),
            metric_names: NamesByForm::default(),
            lower_names: NamesByForm::default(),
            deleted: BTreeSet::new(),
            added: BTreeMap::new(),
            configs: BTreeMap::new(),
            features: BTreeMap::new(),
            kraft_version: 0,
            next_producer_id: 0,
            acls: Arc::default(),
            scram_keys: BTreeMap::new(),
            tokens: BTreeMap::new(),
        }
    }

    /// The offset of the last applied record, -1 if there was none.
    pub fn offset(&self) -> i64 {
        self.offset
    }

    /// The cluster's id, empty if it has none yet.
    pub fn cluster_id(&self) -> &str {
        &self.cluster_id
    }

    /// The registered brokers.
    pub fn brokers(&self) -> &BTreeMap<NodeId, Broker> {
        &self.brokers
    }

    /// A registered broker.
    pub fn broker(&self, id: NodeId) -> Option<&Broker> {
        self.brokers.get(&id)
    }

    /// The epoch of a broker's last registration, even if it has been unregistered since.
    pub fn last_epoch(&self, id: NodeId) -> Option<i64> {
        self.brokers.get(&id).map(|b| b.broker_epoch).or_else(|| self.unregistered.get(&id).copied())
    }

    /// The address of an unfenced broker for clients of this listener. Brokers need not have the same listeners.
    pub fn endpoint(&self, id: NodeId, listener: &str) -> Option<&Endpoint> {
        self.brokers.get(&id).filter(|b| !b.fenced)?.listeners.get(listener)
    }

    /// Whether the broker is registered and unfenced.
    pub fn unfenced(&self, id: NodeId) -> bool {
        self.brokers.get(&id).is_some_and(|b| !b.fenced)
    }

    /// Whether the broker is registered, unfenced and not in controlled shutdown.
    pub fn active(&self, id: NodeId) -> bool {
        self.brokers.get(&id).is_some_and(Broker::active)
    }

    /// The brokers' statuses, as partitions need them.
    pub fn statuses(&self) -> Arc<BTreeMap<NodeId, BrokerStatus>> {
        Arc::clone(&self.statuses)
    }

    /// The unfenced brokers in a rack; none for an empty rack name.
    pub fn unfenced_in_rack(&self, rack: &str) -> Vec<NodeId> {
        let there = |b: &Broker| !b.fenced && !rack.is_empty() && b.rack.as_deref() == Some(rack);
        self.brokers.iter().filter(|(_, b)| there(b)).map(|(id, _)| *id).collect()
    }

    /// The topics, by id.
    pub fn topics(&self) -> impl Iterator<Item = &Topic> {
        self.topics.values()
    }

    /// The topics, by name.
    pub fn topics_by_name(&self) -> impl Iterator<Item = &Topic> {
        self.names.values().filter_map(|id| self.topics.get(id))
    }

    /// A topic by its id.
    pub fn topic(&self, id: TopicId) -> Option<&Topic> {
        self.topics.get(&id)
    }

    /// A topic by its name.
    pub fn topic_named(&self, name: &str) -> Option<&Topic> {
        self.names.get(name).and_then(|id| self.topics.get(id))
    }

    /// The name of a topic that collides with this one in metrics, where '.' becomes '_': "a.b" and "a_b"
    /// (`Topic.hasCollision`).
    pub fn collision(&self, name: &str) -> Option<&str> {
        self.metric_names.first(&metric_name(name)?)
    }

    /// The name of a topic that is this one apart from the case of its letters.
    pub(crate) fn name_in_any_case(&self, name: &str) -> Option<&str> {
        let lower = name.to_ascii_lowercase();
        self.names.get_key_value(&lower).map(|(name, _)| name.as_str()).or_else(|| self.lower_names.first(&lower))
    }

    /// Whether a topic with this id was deleted.
    pub fn is_deleted(&self, id: TopicId) -> bool {
        self.deleted.contains(&id)
    }

    /// A partition.
    pub fn partition(&self, tp: TopicPartition) -> Option<&PartitionState> {
        self.topics.get(&tp.topic)?.partitions.get(&tp.partition)
    }

    /// All partitions.
    pub fn partitions(&self) -> impl Iterator<Item = (TopicPartition, &PartitionState)> {
        self.topics.values().flat_map(|topic| {
            topic.partitions.iter().map(|(i, p)| (TopicPartition { topic: topic.id, partition: *i }, p))
        })
    }

    /// The partitions with a replica on `node`.
    pub fn partitions_of(&self, node: NodeId) -> impl Iterator<Item = TopicPartition> {
        self.partitions().filter(move |(_, p)| p.replicas.contains(&node)).map(|(tp, _)| tp)
    }

    /// The partition epoch in which `node` became a replica of `tp`, if a reassignment has added it and it has not been
    /// in the ISR since. Any log that the node has from before that epoch is outdated.
    pub fn added_in(&self, tp: TopicPartition, node: NodeId) -> Option<i32> {
        self.added.get(&(tp, node)).copied()
    }

    /// min.insync.replicas of a topic.
    pub fn min_isr(&self, topic: TopicId) -> i32 {
        self.topics.get(&topic).map_or(self.defaults.min_isr, |t| t.min_isr(&self.defaults))
    }

    /// unclean.leader.election.enable of a topic.
    pub fn unclean(&self, topic: TopicId) -> bool {
        self.topics.get(&topic).map_or(self.defaults.unclean, |t| t.unclean(&self.defaults))
    }

    /// Whether partitions have eligible leader replicas.
    pub fn elr(&self) -> bool {
        self.defaults.elr
    }

    /// Whether a partition in this state has eligible leader replicas. After ELRs are switched on or off, a partition
    /// keeps the previous behaviour until it has a leader and an empty ELR, so that it loses no candidate for leader.
    pub(crate) fn has_elr(&self, state: &PartitionState) -> bool {
        if !self.is_elr_switched {
            return self.elr();
        }
        // The state shows which behaviour applies. The ISR becomes empty only with ELRs, and a leaderless partition has
        // a non-empty ISR only without ELRs.
        !state.elr.is_empty() || state.isr.is_empty() || state.leader.is_some() && self.elr()
    }

    /// The topic defaults with which this node was started.
    pub(crate) fn startup_defaults(&self) -> TopicDefaults {
        self.startup_defaults
    }

    /// The current topic defaults.
    pub fn defaults(&self) -> &TopicDefaults {
        &self.defaults
    }

    /// The configurations of a resource other than a topic, under Kafka's names.
    pub fn configs(&self, of: &ConfigResource) -> Option<&BTreeMap<String, String>> {
        self.configs.get(of)
    }

    /// The configurations of all resources except topics.
    pub fn all_configs(&self) -> &BTreeMap<ConfigResource, BTreeMap<String, String>> {
        &self.configs
    }

    /// The ACLs.
    pub fn acls(&self) -> &Arc<Acls> {
        &self.acls
    }

    /// The keys of a user's SCRAM credential.
    pub fn scram_keys(&self, user: &str, mechanism: &str) -> Option<&ScramKeys> {
        self.scram_keys.get(&(user.to_owned(), mechanism.to_owned()))
    }

    /// The delegation tokens, by id.
    pub fn tokens(&self) -> &BTreeMap<String, DelegationToken> {
        &self.tokens
    }

    /// The levels of features that differ from those of a new cluster.
    pub(crate) fn feature_levels(&self) -> &BTreeMap<String, i16> {
        &self.features
    }

    pub(crate) fn kraft_version(&self) -> i16 {
        self.kraft_version
    }

    /// Sets the level of `kraft.version`, which the quorum's control records hold.
    pub fn set_kraft_version(&mut self, level: i16) {
        self.kraft_version = level;
    }

    /// The first producer id that has not been handed out.
    pub fn next_producer_id(&self) -> i64 {
        self.next_producer_id
    }

    /// The metadata for a replica of `tp` as of this image. None if there is no such partition. Its offset is that of
    /// the last record that may affect a partition: a later block of producer ids, for example, does not count.
    pub fn delta(&self, tp: TopicPartition) -> Option<PartitionDelta> {
        Some(PartitionDelta {
            metadata_offset: self.last_partition_offset,
            state: self.partition(tp)?.clone(),
            min_isr: self.min_isr(tp.topic),
            brokers: self.statuses(),
        })
    }
}

/// Applies configuration changes; null unsets a value.
pub(crate) fn set_configs(set: &mut BTreeMap<String, String>, changes: &BTreeMap<String, Option<String>>) {
    for (name, value) in changes {
        match value {
            Some(value) => set.insert(name.clone(), value.clone()),
            None => set.remove(name),
        };
    }
}

#[cfg(test)]
mod tests;
