//! The controller: registrations, sessions, elections, ISR changes, topics. Its only durable state is the metadata log.
//!
//! Each method makes one decision and returns a [`Decision`]. Its records are one atomic batch of the metadata log,
//! already applied to the controller's own image when the method returns. [`ControllerMachine`] has them appended, and
//! sends the reply once they are committed.
//!
//! Only sessions and reports of failed logs are kept outside the log. A controller that becomes active gives every
//! unfenced broker a new session, and a broker repeats its report whenever it is elected for a failed log.

mod access;
mod alter_configs;
mod alter_partition;
mod bootstrap;
mod change;
mod configs;
mod create;
mod election;
mod features;
mod fetch;
mod machine;
mod offline;
mod place;
mod reassign;
mod scram;
mod topics;
mod unregister;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, NodeId, Rule, TopicPartition};
use bellwether_wire::ResponseError;

use crate::image::split;
use crate::{Endpoints, MetadataImage, MetadataRecord, Millis, ReplayError, Rules, TopicDefaults};

use election::Departure;

pub use access::TokenChange;
pub use alter_configs::{ConfigChange, ConfigTable, NoConfigs, changed_configs};
pub use alter_partition::AlterPartition;
pub use bootstrap::check_bootstrap;
pub use configs::{TOPIC_CONFIGS, TopicConfig};
pub use create::{CreateTopic, CreatedTopic, TopicError, check_name as check_topic_name};
pub use election::ElectionType;
pub use features::{FeatureUpdate, UpgradeType};
pub use fetch::{CONTROLLER_EPOCH, MetadataAnswer, MetadataFetch, MetadataLog};
pub use machine::{ControllerMachine, ControllerRequest, Decisions};
pub use scram::{SCRAM_MECHANISMS, ScramChange};

/// The number of producer ids in a block (`ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE`).
pub const PRODUCER_ID_BLOCK: i32 = 1000;

/// The controller's configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControllerConfig {
    /// broker.session.timeout.ms: a broker that is silent for longer is fenced.
    pub session_timeout_ms: u64,
    /// min.insync.replicas and unclean.leader.election.enable of topics that do not set them.
    pub defaults: TopicDefaults,
    /// num.partitions.
    pub num_partitions: i32,
    /// default.replication.factor.
    pub replication_factor: i16,
    /// leader.imbalance.check.interval.seconds, in milliseconds: how often leadership returns to preferred leaders.
    /// None without auto.leader.rebalance.enable.
    pub rebalance_ms: Option<u64>,
}

impl Default for ControllerConfig {
    fn default() -> Self {
        ControllerConfig {
            session_timeout_ms: 9000,
            defaults: TopicDefaults::default(),
            num_partitions: 1,
            replication_factor: 1,
            rebalance_ms: Some(300_000),
        }
    }
}

/// A decision of the controller.
#[derive(Clone, PartialEq, Debug)]
#[must_use = "the records belong into the metadata log"]
pub struct Decision<R> {
    /// The offset of the first record: the end of the metadata log.
    pub first_offset: i64,
    /// The records, one atomic batch.
    pub records: Vec<MetadataRecord>,
    /// One event for each action of the model.
    pub events: Vec<Event>,
    /// The reply to the request, to be sent once the records are in the log.
    pub reply: R,
}

/// A BrokerRegistration request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Registration {
    /// The broker's cluster id, empty if it has not joined a cluster yet.
    pub cluster: String,
    /// The broker.
    pub broker: NodeId,
    /// The random id of its process.
    pub incarnation: u128,
    /// The addresses of its listeners.
    pub listeners: Endpoints,
    /// Its rack, if it has one.
    pub rack: Option<String>,
    /// The broker epoch in its clean shutdown marker, -1 without one (KIP-966).
    pub previous_broker_epoch: i64,
}

/// A BrokerHeartbeat request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Heartbeat {
    /// The broker.
    pub broker: NodeId,
    /// Its broker epoch.
    pub broker_epoch: i64,
    /// The offset up to which it has applied the metadata log, -1 for none.
    pub metadata_offset: i64,
    /// It wants to stop: its leaderships move, it is fenced, and then it may stop.
    pub want_shut_down: bool,
}

/// The answer to a heartbeat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HeartbeatReply {
    /// Whether it has applied its own registration.
    pub is_caught_up: bool,
    /// Whether it is fenced.
    pub is_fenced: bool,
    /// Whether it may stop.
    pub should_shut_down: bool,
}

/// A block of producer ids that a broker hands out to its clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerIdBlock {
    /// The first id.
    pub first: i64,
    /// The number of ids.
    pub len: i32,
}

/// What the controller knows of a live broker beyond the log.
#[derive(Clone, Copy, Debug)]
struct Session {
    /// The time of its last request.
    heard: Millis,
    /// The metadata offset that it last reported.
    metadata_offset: i64,
}

/// The controller.
#[derive(Clone, Debug)]
pub struct Controller {
    node: NodeId,
    rules: Rules,
    config: ControllerConfig,
    image: MetadataImage,
    sessions: BTreeMap<NodeId, Session>,
    preference: Option<NodeId>,
    /// The time of the last check for preferred leaders.
    balanced: Option<Millis>,
    /// The partitions whose logs each broker has reported as failed, under this broker epoch.
    failed: BTreeMap<NodeId, (i64, BTreeSet<TopicPartition>)>,
    /// Whether its log is a quorum's, in Kafka's schemas. Otherwise it is a log of JSON records.
    in_quorum: bool,
    /// See [`Controller::share_process_with_broker`].
    own_broker: Option<NodeId>,
}

impl Controller {
    /// A controller over an empty metadata log.
    pub fn new(node: NodeId, rules: Rules, config: ControllerConfig) -> Controller {
        let image = MetadataImage::new(config.defaults);
        let (sessions, failed) = (BTreeMap::new(), BTreeMap::new());
        Controller {
            node,
            rules,
            config,
            image,
            sessions,
            preference: None,
            balanced: None,
            failed,
            in_quorum: false,
            own_broker: None,
        }
    }

    /// Declares that the broker with this node's id runs in the same process. Its previous process has therefore ended,
    /// and it may register before that one's session times out.
    pub fn share_process_with_broker(&mut self) {
        self.own_broker = Some(self.node);
    }

    /// Applies an existing record of the log at startup.
    pub fn replay(&mut self, offset: i64, record: &MetadataRecord) -> Result<(), ReplayError> {
        self.image.apply(offset, record).map(|_| ())
    }

    /// Returns to the state of the metadata log after decisions could not be written. The controller is then as after a
    /// start, except that it keeps the sessions of unfenced brokers.
    pub fn go_back_to(&mut self, image: MetadataImage) {
        self.image = image;
        // A registration that was not written must not block the next one.
        let image = &self.image;
        self.sessions.retain(|broker, _| image.unfenced(*broker));
        // Elections that follow from written decisions may be missing: the next tick looks for them.
        self.balanced = None;
    }

    /// The controller's node id.
    pub fn node(&self) -> NodeId {
        self.node
    }

    /// The state according to the metadata log.
    pub fn image(&self) -> &MetadataImage {
        &self.image
    }

    /// Sets the candidate that elections choose if it is eligible. Otherwise they choose the first in the order of the
    /// assignment, as Kafka does. The model leaves this choice open; code that drives the controller along a path of
    /// the model makes it here.
    pub fn prefer(&mut self, leader: Option<NodeId>) {
        self.preference = leader;
    }

    /// Gives this id permanently to a cluster that has none.
    pub fn found(&mut self, id: String) -> Decision<()> {
        match self.image.cluster_id() {
            "" => self.commit(vec![MetadataRecord::Cluster { id }], |_| (Vec::new(), ())),
            _ => self.reply(()),
        }
    }

    /// BrokerRegistration: returns the broker epoch. INCONSISTENT_CLUSTER_ID for a broker of another cluster. A
    /// repeated request from the same process gets the same answer. Another process with the id of a broker whose
    /// session is alive gets DUPLICATE_BROKER_REGISTRATION, until that session times out (ClusterControlManager.java).
    ///
    /// A broker that names its last known broker epoch has stopped cleanly: it leaves the ISRs as if it were fenced.
    /// Any other may have lost records, and leaves the ELRs as well.
    pub fn register(&mut self, now: Millis, request: Registration) -> Decision<Result<i64, ResponseError>> {
        let Registration { cluster, broker, incarnation, listeners, rack, previous_broker_epoch } = request;
        if !cluster.is_empty() && cluster != self.image.cluster_id() {
            return self.reply(Err(ResponseError::InconsistentClusterId));
        }
        if broker < 0 {
            return self.reply(Err(ResponseError::InvalidRequest));
        }
        if let Some(known) = self.image.broker(broker) {
            if known.incarnation == incarnation {
                let epoch = known.broker_epoch;
                self.touch(now, broker, -1);
                return self.reply(Ok(epoch));
            }
            if self.own_broker != Some(broker) && self.session_lives(now, broker) {
                return self.reply(Err(ResponseError::DuplicateBrokerRegistration));
            }
        }
        let known = self.image.last_epoch(broker);
        // A broker that was never registered has not stopped at all.
        let proven = self.rules.holds(Rule::RegistrationCleanProof, known == Some(previous_broker_epoch));
        let clean = proven && known.is_some();
        let departure = if clean { Departure::Whole } else { Departure::Unclean };
        let leaves_isr = self.rules.on(Rule::RegistrationLeavesIsr);
        let (mut records, changes) = self.removal(broker, departure, leaves_isr);
        // The registration comes last: its offset is the broker epoch, so a broker that has applied it has the whole
        // step.
        records.push(MetadataRecord::RegisterBroker { broker, incarnation, listeners, rack });
        self.sessions.insert(broker, Session { heard: now, metadata_offset: -1 });
        self.commit(records, |offset| {
            let event = Event::Register { broker, broker_epoch: offset, clean, metadata_offset: offset, changes };
            (vec![event], Ok(offset))
        })
    }

    /// BrokerHeartbeat: keeps the session alive. Unfences the broker once it has applied its own registration, and
    /// elects it for partitions that wait for it. STALE_BROKER_EPOCH unless the sender is the registered incarnation;
    /// BROKER_ID_NOT_REGISTERED for an unregistered broker, which then does not register again by itself.
    ///
    /// A broker that wants to stop and leads nothing is fenced and may stop. Otherwise it first enters controlled
    /// shutdown: it leads nothing from then on, and may stop when every active broker has applied that
    /// (`BrokerHeartbeatManager.calculateNextBrokerState`).
    pub fn heartbeat(&mut self, now: Millis, heartbeat: Heartbeat) -> Decision<Result<HeartbeatReply, ResponseError>> {
        let Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down } = heartbeat;
        let registered = self.image.broker(broker);
        let current = registered.is_some_and(|b| b.broker_epoch == broker_epoch);
        let current = self.rules.holds(Rule::HeartbeatBrokerEpoch, current);
        let Some(known) = registered.filter(|_| current) else {
            if self.image.broker(broker).is_none() && self.image.last_epoch(broker).is_some() {
                return self.reply(Err(ResponseError::BrokerIdNotRegistered));
            }
            // The broker stops serving on this answer.
            return self.confirmed_reply(Err(ResponseError::StaleBrokerEpoch));
        };
        let (fenced, shutting_down) = (known.fenced, known.shutting_down);
        let is_caught_up = metadata_offset >= broker_epoch;
        let reply = |is_fenced, should_shut_down| Ok(HeartbeatReply { is_caught_up, is_fenced, should_shut_down });
        if fenced {
            if want_shut_down {
                self.sessions.remove(&broker);
                return self.reply(reply(true, true));
            }
            self.touch(now, broker, metadata_offset);
            // A broker in controlled shutdown returns only with a new registration.
            if !is_caught_up || shutting_down.is_some() {
                return self.reply(reply(true, false));
            }
            let (partitions, changes) = self.arrival(broker);
            let mut records = vec![MetadataRecord::UnfenceBroker { broker }];
            records.extend(partitions);
            return self.commit(records, |metadata_offset| {
                (vec![Event::Unfence { broker, metadata_offset, changes }], reply(false, false))
            });
        }
        self.touch(now, broker, metadata_offset);
        let leads = || self.image.partitions().any(|(_, state)| state.leader == Some(broker));
        match shutting_down {
            None if !want_shut_down => self.reply(reply(false, false)),
            None if leads() => self.begin_shutdown(broker).map_reply(|()| reply(false, false)),
            Some(offset) if leads() || !self.all_active_have(offset) => self.reply(reply(false, false)),
            _ => self.fence(broker).map_reply(|()| reply(true, true)),
        }
    }

    /// Puts a broker into controlled shutdown (KIP-841). As if it were fenced, it leaves every ISR (without eligible
    /// leader replicas, only those with more than one member) and leads nothing, but it still follows.
    fn begin_shutdown(&mut self, broker: NodeId) -> Decision<()> {
        let leaves = self.rules.on(Rule::ShutdownLeavesIsr);
        let (mut records, changes) =
            if leaves { self.removal(broker, Departure::Whole, true) } else { Default::default() };
        // Last, so that a broker that has applied it has the whole step.
        records.push(MetadataRecord::ControlledShutdown { broker });
        self.commit(records, |metadata_offset| (vec![Event::ShutDown { broker, metadata_offset, changes }], ()))
    }

    /// Whether all active brokers have reported that they applied the metadata log up to this offset.
    fn all_active_have(&self, offset: i64) -> bool {
        let mut active = self.image.brokers().iter().filter(|(_, b)| b.active());
        active.all(|(id, _)| self.sessions.get(id).is_some_and(|s| s.metadata_offset >= offset))
    }

    /// Timed work: fences brokers whose session has ended, and periodically restores preferred leaders; one decision
    /// each.
    pub fn tick(&mut self, now: Millis) -> Vec<Decision<()>> {
        let unfenced: Vec<_> = self.image.brokers().iter().filter(|(_, b)| !b.fenced).map(|(id, _)| *id).collect();
        let mut decisions = Vec::new();
        for broker in unfenced {
            if !self.session_lives(now, broker) {
                decisions.push(self.fence(broker));
            }
        }
        if self.balanced.is_none() {
            // A controller that died between a topic's configuration change and the resulting elections left them to
            // the next one.
            decisions.extend(self.elect_orphans());
        }
        let last = *self.balanced.get_or_insert(now);
        if self.config.rebalance_ms.is_some_and(|every| now.saturating_sub(last) >= every) {
            self.balanced = Some(now);
            decisions.extend(self.elect_preferred());
        }
        decisions
    }

    /// The earliest time at which [`Controller::tick`] has work to do.
    pub fn next_tick(&self) -> Option<Millis> {
        if self.balanced.is_none() {
            // Elections may be missing.
            return Some(0);
        }
        let unfenced = self.image.brokers().iter().filter(|(_, b)| !b.fenced);
        let last_heard = unfenced.map(|(id, _)| self.sessions.get(id).map_or(0, |s| s.heard));
        let session =
            last_heard.min().map(|last| last.saturating_add(self.config.session_timeout_ms).saturating_add(1));
        let balance = self.config.rebalance_ms.zip(self.balanced).map(|(every, last)| last.saturating_add(every));
        session.into_iter().chain(balance).min()
    }

    /// Fences a broker: it leaves every ISR (without eligible leader replicas, only those with more than one member)
    /// and leads nothing. Does nothing if it is already fenced.
    pub fn fence(&mut self, broker: NodeId) -> Decision<()> {
        self.sessions.remove(&broker);
        if !self.image.unfenced(broker) {
            return self.reply(());
        }
        let leaves = self.rules.on(Rule::FencingLeavesIsr);
        let (mut records, changes) =
            if leaves { self.removal(broker, Departure::Whole, true) } else { Default::default() };
        records.push(MetadataRecord::FenceBroker { broker });
        self.commit(records, |metadata_offset| (vec![Event::Fence { broker, metadata_offset, changes }], ()))
    }

    /// AllocateProducerIds: the next block. STALE_BROKER_EPOCH unless the sender is the registered incarnation.
    pub fn allocate_producer_ids(
        &mut self,
        broker: NodeId,
        broker_epoch: i64,
    ) -> Decision<Result<ProducerIdBlock, ResponseError>> {
        if self.image.broker(broker).is_none_or(|b| b.broker_epoch != broker_epoch) {
            return self.reply(Err(ResponseError::StaleBrokerEpoch));
        }
        let first = self.image.next_producer_id();
        let Some(next) = first.checked_add(i64::from(PRODUCER_ID_BLOCK)) else {
            return self.reply(Err(ResponseError::UnknownServerError));
        };
        let block = ProducerIdBlock { first, len: PRODUCER_ID_BLOCK };
        self.commit(vec![MetadataRecord::ProducerIds { next }], |_| (Vec::new(), Ok(block)))
    }

    /// An unfenced broker that has been silent since this controller started gets a full session timeout from now.
    fn session_lives(&mut self, now: Millis, broker: NodeId) -> bool {
        let unfenced = self.image.unfenced(broker);
        let timeout = self.config.session_timeout_ms;
        let session = if unfenced {
            Some(*self.sessions.entry(broker).or_insert(Session { heard: now, metadata_offset: -1 }))
        } else {
            self.sessions.get(&broker).copied()
        };
        session.is_some_and(|s| now.saturating_sub(s.heard) <= timeout)
    }

    /// Records a sign of life.
    fn touch(&mut self, now: Millis, broker: NodeId, metadata_offset: i64) {
        let session = self.sessions.entry(broker).or_insert(Session { heard: now, metadata_offset });
        *session = Session { heard: now, metadata_offset: session.metadata_offset.max(metadata_offset) };
    }

    /// A reply without records.
    fn reply<R>(&self, reply: R) -> Decision<R> {
        Decision { first_offset: self.image.offset() + 1, records: Vec::new(), events: Vec::new(), reply }
    }

    /// A reply without records that would do harm if it came from outdated metadata. In a quorum it takes one offset,
    /// for a NoOpRecord: a deposed controller cannot commit that, and so never sends the reply.
    fn confirmed_reply<R>(&mut self, reply: R) -> Decision<R> {
        let decision = self.reply(reply);
        if self.in_quorum {
            self.image.skip_to(decision.first_offset + 1);
        }
        decision
    }

    /// A record with any number of configurations, as records that take one offset each in this controller's log.
    fn one_per_offset(&self, record: MetadataRecord) -> Vec<MetadataRecord> {
        if self.in_quorum { split(record) } else { vec![record] }
    }

    /// Appends a batch to the log. `finish` receives the offset of its last record.
    #[allow(clippy::panic, reason = "a controller that cannot trust its own image must not go on")]
    fn commit<R>(&mut self, records: Vec<MetadataRecord>, finish: impl FnOnce(i64) -> (Vec<Event>, R)) -> Decision<R> {
        let first_offset = self.image.offset() + 1;
        if let Err(error) = self.image.apply_batch(first_offset, &records) {
            // Not reachable from outside: the records were made from this image.
            panic!("the controller made a record that its own image refuses: {error}");
        }
        let (events, reply) = finish(self.image.offset());
        Decision { first_offset, records, events, reply }
    }
}

impl<R> Decision<R> {
    /// The same decision with another reply.
    pub fn map_reply<S>(self, f: impl FnOnce(R) -> S) -> Decision<S> {
        let Decision { first_offset, records, events, reply } = self;
        Decision { first_offset, records, events, reply: f(reply) }
    }
}

#[cfg(test)]
mod tests;
