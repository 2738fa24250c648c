//! The controller: registrations, sessions, elections, ISR changes, topics. Its only durable state is the metadata log.
//!
//! The controller decides which brokers are alive, and for each partition which replica leads and which are in sync. It
//! sends no commands to brokers. It writes each decision to the metadata log, and every broker replays that log at its
//! own pace. So each request may be based on old metadata, and the controller detects that with three epochs:
//!
//! | epoch | changes with | fences |
//! |---|---|---|
//! | broker epoch | each registration, whose offset it is | requests from an earlier process of the broker |
//! | leader epoch | each change of leader, and the removal of a replica | a deposed leader |
//! | partition epoch | each change of leader, ISR, ELR or set of replicas | a proposal that is based on an older ISR |
//!
//! The partition epoch also rises when min.insync.replicas changes, and when a proposal has an ineligible member.
//!
//! # The states of a broker
//!
//! | state | how the broker gets there | may lead or join an ISR |
//! |---|---|---|
//! | fenced | it registers, its session times out, or it may stop | no |
//! | active | a heartbeat shows that it has replayed its own registration | yes |
//! | in controlled shutdown | it wants to stop while it leads a partition (KIP-841) | no, but it still follows |
//!
//! # The normal path
//!
//! 1. A broker starts and registers ([`Controller::register`]). It sends heartbeats, and is unfenced once it has caught
//!    up with the metadata ([`Controller::heartbeat`]).
//! 2. A new topic's replicas are spread over racks and brokers. The first active replica of each partition leads
//!    ([`Controller::create_topics`]).
//! 3. A leader asks to remove a slow follower from the ISR, or to add one that has caught up. The controller accepts
//!    only if the request is based on the current state ([`Controller::alter_partition`]).
//! 4. A broker falls silent, and its session times out. One batch of records fences it, removes it from the ISRs, and
//!    elects new leaders for its partitions ([`Controller::fence`]).
//! 5. The broker registers again and catches up, and its leaders add it back to the ISRs. With
//!    auto.leader.rebalance.enable, it later gets its leaderships back ([`Controller::tick`]).
//!
//! # Who is elected
//!
//! Partitions commit nothing while their ISR is below min.insync.replicas. A replica that leaves the ISR in that time
//! therefore still has every committed record, and is kept as an **eligible leader replica** (ELR, KIP-966). An
//! election takes an active replica from the first of these groups that has one, in the order of the assignment:
//!
//! 1. the ISR (`election.in-sync`);
//! 2. the ELR, if the ISR is empty (`election.elr-when-isr-empty`);
//! 3. the last known leader, if both are empty (`election.last-known-leader`). Its crash may have lost committed
//!    records, but no other replica is a better choice;
//! 4. any replica, if unclean elections are allowed. This can lose committed records.
//!
//! In a cluster without ELRs, the last member of an ISR stays in it even when it is fenced, and the partition waits for
//! it.
//!
//! # What can go wrong
//!
//! `specs/election.md`, `specs/reassignment.md` and `specs/replication.md` have all the rules, each with the failure
//! that it prevents.
//!
//! - **A broker restarts within its session.** It was never fenced, but it may have lost unflushed records. A
//!   registration therefore removes it from the ISRs (`registration.leaves-isr`), and from the ELRs too unless it
//!   proves a clean shutdown (`registration.clean-proof`, `elr.unclean-leaves`).
//! - **Two brokers believe that they lead.** They are in different leader epochs (`election.new-epoch`), and only the
//!   current leader may change the ISR (`alter-partition.leader-epoch`).
//! - **An ISR proposal arrives late.** It is a compare-and-set on the partition epoch
//!   (`alter-partition.partition-epoch`). Its members must not have been fenced or restarted meanwhile
//!   (`alter-partition.unfenced`, `alter-partition.broker-epoch`).
//! - **A proposal arrives twice.** If the first copy is refused because of a member, the leader stops counting that
//!   member, so the second copy must not succeed (`alter-partition.refused-epoch`).
//! - **The ELR keeps a replica that has fallen behind.** The ELR is emptied as soon as the ISR is large enough to
//!   commit (`elr.below-min-isr`). Leader and controller must agree on that size (`config.new-partition-epoch`).
//! - **A reassignment removes the only complete copies.** Old replicas go only when the new ones are in the ISR, and
//!   if the replication factor falls, all that stay (`reassignment.in-sync`).
//! - **The controller itself is deposed.** Its records are then never committed, and a reply waits for that commit.
//!
//! # What the host does
//!
//! Each method makes a decision, and returns it as a [`Decision`]. The records of a decision are one atomic batch of
//! the metadata log, and are already applied to the controller's own [`MetadataImage`] when the method returns.
//! [`ControllerMachine`] has the host append them, undoes them if the append fails, and releases the reply once they
//! are committed. Which controller is active is decided by the [`Quorum`](crate::Quorum).
//!
//! Only sessions and reports of failed logs are kept outside the log. A controller that becomes active gives every
//! unfenced broker a new session, and a broker repeats its report whenever it is elected for a failed log.
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `machine.rs`, `bootstrap.rs` | the controller on its log, and the first batch of a new cluster |
//! | `brokers.rs`, `unregister.rs` | registration, heartbeats, fencing and controlled shutdown |
//! | `change.rs` | a partition's next state: its ELR and its epochs |
//! | `election.rs`, `offline.rs` | leader elections, also after a broker has lost one log |
//! | `alter_partition.rs`, `reassign.rs` | ISR changes and reassignments |
//! | `create.rs`, `topics.rs`, `place.rs` | new and deleted topics, new partitions, and replica placement |
//! | `alter_configs.rs`, `configs.rs`, `features.rs` | configurations and feature levels |
//! | `access.rs`, `scram.rs` | ACLs, delegation tokens and SCRAM credentials |
//! | `fetch.rs` | metadata fetches, for programs that host a single controller |

mod access;
mod alter_configs;
mod alter_partition;
mod bootstrap;
mod brokers;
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

use bellwether_trace::{Event, NodeId, TopicId, TopicPartition};
use bellwether_wire::ResponseError;

use crate::image::split;
use crate::{MetadataImage, MetadataRecord, Millis, ReplayError, Rules, TopicDefaults};

use brokers::Session;

pub use access::TokenChange;
pub use alter_configs::{ConfigChange, ConfigTable, NoConfigs, changed_configs};
pub use alter_partition::AlterPartition;
pub use bootstrap::check_bootstrap;
pub use brokers::{Heartbeat, HeartbeatReply, Registration};
pub use configs::{TOPIC_CONFIGS, TopicConfig};
pub use create::{CreateTopic, CreatedTopic, TopicError, check_name as check_topic_name};
pub use election::ElectionType;
pub use features::{FeatureUpdate, UpgradeType};
pub use fetch::{CONTROLLER_EPOCH, MetadataFetch, MetadataFetchResult, MetadataLog};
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
    /// Whether the file system ignores case, so that the logs of `orders` and `Orders` would share their folders.
    pub files_ignore_case: bool,
    /// The first producer id of a new cluster.
    pub first_producer_id: i64,
    /// The leader epoch in which the partitions of these topics begin. All others begin in epoch 0.
    pub first_leader_epochs: BTreeMap<TopicId, i32>,
}

impl Default for ControllerConfig {
    fn default() -> Self {
        ControllerConfig {
            session_timeout_ms: 9000,
            defaults: TopicDefaults::default(),
            num_partitions: 1,
            replication_factor: 1,
            rebalance_ms: Some(300_000),
            files_ignore_case: false,
            first_producer_id: 0,
            first_leader_epochs: BTreeMap::new(),
        }
    }
}

/// A decision of the controller.
#[derive(Clone, PartialEq, Debug)]
#[must_use = "the records must be appended to the metadata log"]
pub struct Decision<R> {
    /// The offset of the first record: the end of the metadata log.
    pub first_offset: i64,
    /// The records, one atomic batch.
    pub records: Vec<MetadataRecord>,
    /// One event for each action of the model.
    pub events: Vec<Event>,
    /// The reply to the request, to be sent once the records are committed.
    pub reply: R,
}

/// A block of producer ids that a broker hands out to its clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerIdBlock {
    /// The first id.
    pub first: i64,
    /// The number of ids.
    pub len: i32,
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
    /// Whether the controller's log is replicated by a quorum, in Kafka's schemas. Otherwise it is a log of JSON
    /// records.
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

    /// Declares that the broker with this node's id runs in the same process. That broker's previous process has
    /// therefore ended, so the broker may register before its old session times out.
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
    /// assignment, as Kafka does. The model allows any eligible candidate, so model-based tests use this method to
    /// choose the same leader as the model.
    pub fn prefer(&mut self, leader: Option<NodeId>) {
        self.preference = leader;
    }

    /// Bootstraps a new cluster: gives it this id, permanently. Does nothing if the cluster has an id.
    pub fn found(&mut self, id: String) -> Decision<()> {
        match self.image.cluster_id() {
            "" => self.commit(vec![MetadataRecord::Cluster { id }], |_| (Vec::new(), ())),
            _ => self.reply(()),
        }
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
            // The previous controller may have died after it enabled unclean elections for a topic, but before it ran
            // those elections.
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
            // The first tick looks for elections that the previous controller has left undone.
            return Some(0);
        }
        let unfenced = self.image.brokers().iter().filter(|(_, b)| !b.fenced);
        let last_heard = unfenced.map(|(id, _)| self.sessions.get(id).map_or(0, |s| s.heard));
        let session =
            last_heard.min().map(|last| last.saturating_add(self.config.session_timeout_ms).saturating_add(1));
        let balance = self.config.rebalance_ms.zip(self.balanced).map(|(every, last)| last.saturating_add(every));
        session.into_iter().chain(balance).min()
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
        // The end of the block is in the log before the broker gets it, so no later controller hands out these ids
        // again.
        let first = match self.image.next_producer_id() {
            0 => self.config.first_producer_id,
            next => next,
        };
        let Some(next) = first.checked_add(i64::from(PRODUCER_ID_BLOCK)) else {
            return self.reply(Err(ResponseError::UnknownServerError));
        };
        let block = ProducerIdBlock { first, len: PRODUCER_ID_BLOCK };
        self.commit(vec![MetadataRecord::ProducerIds { next }], |_| (Vec::new(), Ok(block)))
    }

    /// A reply without records.
    fn reply<R>(&self, reply: R) -> Decision<R> {
        Decision { first_offset: self.image.offset() + 1, records: Vec::new(), events: Vec::new(), reply }
    }

    /// A reply without records that would do harm if it came from outdated metadata. In a quorum, the decision is
    /// written as a NoOpRecord. A deposed controller cannot commit that record, and so never sends the reply.
    fn confirmed_reply<R>(&mut self, reply: R) -> Decision<R> {
        let decision = self.reply(reply);
        if self.in_quorum {
            self.image.skip_to(decision.first_offset + 1);
        }
        decision
    }

    /// Splits a record with several configurations if the log has Kafka's schemas, where each configuration is a
    /// separate record.
    fn one_per_offset(&self, record: MetadataRecord) -> Vec<MetadataRecord> {
        if self.in_quorum { split(record) } else { vec![record] }
    }

    /// Makes a decision with these records, and applies them to the controller's image. `finish` receives the offset of
    /// the last record, and returns the events and the reply.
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
