//! A broker's view of the cluster: registers with the active controller, follows the metadata log, and requests
//! changes.

mod advertised;
mod apply;
mod brokers;
mod controller_link;
mod description;
mod follow;
mod forward;
mod initial_topics;
mod leaders;
mod ports;
mod probes;
mod producer_ids;
mod refusals;
mod registration;
mod security;
pub(crate) mod tokens;
mod topics;
mod versions;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{MetadataImage, ResourceKind, SessionTopic};
use bellwether_env::{task, time};
use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::messages::TopicName;
use bellwether_wire::{ResponseError, Uuid};
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use crate::access::Access;
use crate::replica::{Replica, Replicas, Store};
use crate::runtime::Runtime;

pub(crate) use advertised::{advertised, live_endpoint};
pub(crate) use brokers::BrokerLinks;
pub(crate) use controller_link::ControllerLink;
pub(crate) use description::{CLUSTER_OPERATIONS, EndpointType, cluster_description};
use follow::Followed;
pub(crate) use forward::for_controller;
pub(crate) use initial_topics::{CREATE_TOPICS, TOPIC_SEPARATOR};
pub(crate) use leaders::Leaders;
pub(crate) use ports::wait_until_accepting;
pub(crate) use probes::LOG_END_TAG;
use probes::ProbeLinks;
use producer_ids::ProducerIds;
pub(crate) use refusals::not_controller;
pub(crate) use registration::{Registration, Signals};
pub(crate) use security::{changes_security, is_forwarded};
pub(crate) use versions::{api_versions_response, misrouted};

/// The id of the directory for lost logs (DirectoryId.LOST).
pub(crate) const LOST_DIRECTORY: u128 = 1;
/// The longest that a response is delayed for the controller's decision to reach this broker's image.
const KNOWN_WITHIN: Duration = Duration::from_millis(1000);

pub(crate) struct Metadata {
    pub(crate) runtime: Arc<Runtime>,
    pub(crate) replicas: Arc<Replicas>,
    /// Records which cluster the data directory belongs to.
    store: Arc<Store>,
    pub(crate) controller: ControllerLink,
    pub(crate) registration: Registration,
    pub(crate) image: RwLock<MetadataImage>,
    /// Offset up to which the partitions have applied the image.
    pub(crate) image_offset: watch::Sender<i64>,
    /// How much of the metadata log the image has at least.
    pub(crate) followed: watch::Sender<Followed>,
    /// When this broker last learned that a topic was deleted.
    pub(crate) last_deletion: Mutex<Option<time::Instant>>,
    /// The topics that this broker is creating by itself. A client's request does not create them again.
    pub(crate) creating: Mutex<BTreeSet<TopicName>>,
    probes: ProbeLinks,
    producer_ids: ProducerIds,
}

impl Metadata {
    pub(crate) fn new(
        replicas: Arc<Replicas>,
        store: Arc<Store>,
        controller: ControllerLink,
        registration: Registration,
    ) -> Arc<Metadata> {
        let runtime = replicas.runtime.clone();
        Arc::new(Metadata {
            image: RwLock::new(MetadataImage::new(runtime.config.topic_defaults())),
            image_offset: watch::Sender::new(-1),
            followed: watch::Sender::default(),
            last_deletion: Mutex::default(),
            creating: Mutex::default(),
            probes: ProbeLinks::default(),
            producer_ids: ProducerIds::default(),
            runtime,
            replicas,
            store,
            controller,
            registration,
        })
    }

    /// Registers with the controller, and follows the metadata log.
    pub(crate) fn run(self: &Arc<Self>, signals: Signals) {
        self.runtime.spawn(registration::run(self.clone(), signals));
        self.runtime.spawn(follow::follow_metadata(self.clone()));
        self.runtime.spawn(create_missing(self.clone()));
    }

    pub(crate) fn topic_id(&self, name: &str) -> Option<TopicId> {
        self.image.read().topic_named(name).map(|t| t.id)
    }

    /// The replica of a partition that a client names. NOT_LEADER_OR_FOLLOWER if it is on other brokers,
    /// UNKNOWN_TOPIC_OR_PARTITION if the partition does not exist.
    pub(crate) fn replica_by_name(&self, topic: &str, partition: i32) -> Result<Arc<Replica>, ResponseError> {
        let tp = {
            let image = self.image.read();
            let topic = image.topic_named(topic).ok_or(ResponseError::UnknownTopicOrPartition)?;
            if !topic.partitions.contains_key(&partition) {
                return Err(ResponseError::UnknownTopicOrPartition);
            }
            TopicPartition { topic: topic.id, partition }
        };
        self.replicas.get(tp).ok_or(ResponseError::NotLeaderOrFollower)
    }

    /// Like [`Metadata::replica_by_name`], but by id: UNKNOWN_TOPIC_ID if the topic does not exist.
    pub(crate) fn replica_by_id(&self, tp: TopicPartition) -> Result<Arc<Replica>, ResponseError> {
        if let Some(replica) = self.replicas.get(tp) {
            return Ok(replica);
        }
        let image = self.image.read();
        let topic = image.topic(tp.topic).ok_or(ResponseError::UnknownTopicId)?;
        let known = topic.partitions.contains_key(&tp.partition);
        Err(if known { ResponseError::NotLeaderOrFollower } else { ResponseError::UnknownTopicOrPartition })
    }

    /// The replica of a partition that a request identifies by topic id or name.
    pub(crate) fn replica_of(
        &self,
        by_id: bool,
        name: &str,
        id: Uuid,
        partition: i32,
    ) -> Result<Arc<Replica>, ResponseError> {
        match by_id {
            true => self.replica_by_id(TopicPartition { topic: TopicId(id.as_u128()), partition }),
            false => self.replica_by_name(name, partition),
        }
    }

    /// The error for a request that may not use the topic with this id. A topic that is not in the image counts as
    /// unknown, even if its replicas are still on this broker.
    pub(crate) fn denial_by_id(&self, access: &Access, id: TopicId) -> Option<ResponseError> {
        match self.image.read().topic(id) {
            Some(topic) if access.permits(ResourceKind::Topic, &topic.name) => None,
            Some(_) => Some(ResponseError::TopicAuthorizationFailed),
            None => Some(ResponseError::UnknownTopicId),
        }
    }

    /// The replica of a partition in a fetch request.
    pub(crate) fn fetched_replica(&self, topic: &SessionTopic, partition: i32) -> Result<Arc<Replica>, ResponseError> {
        match topic {
            SessionTopic::Id(id) => self.replica_by_id(TopicPartition { topic: TopicId(*id), partition }),
            SessionTopic::Name(name) => self.replica_by_name(name, partition),
        }
    }

    /// Waits until the image satisfies `so`, and the partitions here have applied it.
    pub(crate) async fn until(&self, so: impl Fn(&MetadataImage) -> bool) {
        let known = |applied: &i64| {
            let image = self.image.read();
            image.offset() <= *applied && so(&image)
        };
        // Cannot fail: the sender lives as long as `self`.
        let _ = self.image_offset.subscribe().wait_for(known).await;
    }

    /// Like [`Metadata::until`], with a timeout.
    async fn known(&self, so: impl Fn(&MetadataImage) -> bool) {
        let _ = time::timeout(KNOWN_WITHIN, self.until(so)).await;
    }
}

/// Retries the creation of replicas that failed when the metadata assigned them.
async fn create_missing(metadata: Arc<Metadata>) {
    let mut interval = time::interval(Duration::from_millis((metadata.runtime.config.replica_lag_ms / 2).max(1)));
    interval.set_missed_tick_behavior(time::MissedTickBehavior::Delay);
    loop {
        interval.tick().await;
        let missing = metadata.replicas.missing();
        if !missing.is_empty() && metadata.registration.is_serving() {
            task::block_in_place(|| metadata.replicas.apply(&metadata.image, Some(&missing)));
        }
    }
}
