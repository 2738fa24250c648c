//! Online migration between protocols (KIP-848, `convertToConsumerGroup`, `convertToClassicGroup`): a classic group
//! with members is upgraded when the first member of the newer protocol joins, and downgraded when the last one leaves.

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_trace::{Event, GroupGeneration, GroupUpgrade, IntoMap as _, LoadedMember, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{
    Assignment, ClassicMemberMetadata, ConsumerAssignment, GroupRecord, MemberMetadataValue, Partitions, Subscription,
};
use bytes::Bytes;

use super::classic::{CONSUMER, ClassicGroup, ClassicMember, ClassicState};
use super::consumer::{ConsumerGroup, ConsumerMember, member_tombstones};
use super::heartbeat::HeartbeatError;
use super::messages::{GroupEffect, StepContext};
use super::subscription::topic_ids;
use super::timers::Timer;
use super::{Group, GroupCoordinator, millis};

/// Partitions by topic id, without deleted topics.
pub(super) fn by_id(at: &StepContext<'_>, partitions: &Partitions) -> Assignment {
    let known = partitions.iter().filter_map(|(name, of)| Some((at.topics.topic(name)?.0, of.clone())));
    known.filter(|(_, of)| !of.is_empty()).into_map()
}

/// Encodes an assignment for the classic protocol: by topic name, in the version of the member's `metadata`.
pub(super) fn encode_assignment(at: &StepContext<'_>, assignment: &Assignment, metadata: &Bytes) -> Bytes {
    let known = assignment.iter().filter_map(|(topic, of)| Some((at.topics.name(*topic)?, of.clone())));
    let assignment = ConsumerAssignment { partitions: known.into_map(), user_data: Bytes::new() };
    assignment.encode(metadata).unwrap_or_default()
}

impl ConsumerGroup {
    /// Converts a classic group. Its generation becomes the epoch of all members, and each keeps the leader's last
    /// assignment. Members waiting for a rebalance must join again. The error says why the group cannot be converted.
    pub(super) fn of_classic(at: &StepContext<'_>, classic: &ClassicGroup) -> Result<ConsumerGroup, &'static str> {
        let protocol = classic.select_protocol().ok_or("its members have no protocol in common")?;
        let epoch = classic.generation;
        let mut group = ConsumerGroup { epoch, assignment_epoch: epoch, ..ConsumerGroup::default() };
        let mut given = BTreeSet::new();
        for (id, member) in &classic.members {
            let malformed = "its embedded consumer protocol is malformed";
            let assigned = ConsumerAssignment::decode(&member.assignment).map_err(|_| malformed)?;
            if !assigned.user_data.is_empty() {
                return Err("a custom assignor is in use, whose data would be lost");
            }
            let assigned = by_id(at, &assigned.partitions);
            if !assigned.iter().flat_map(|(topic, of)| of.iter().map(|p| (*topic, *p))).all(|p| given.insert(p)) {
                return Err("a custom assignor is in use, which gives a partition to several members");
            }
            let subscription = Subscription::decode(&member.metadata(&protocol)).map_err(|_| malformed)?;
            let about = MemberMetadataValue {
                instance_id: member.instance.clone(),
                rack_id: subscription.rack,
                client_id: member.client_id.clone(),
                client_host: member.client_host.clone(),
                subscribed_topic_names: subscription.topics.into_iter().collect(),
                subscribed_topic_regex: None,
                rebalance_timeout_ms: member.rebalance_timeout,
                server_assignor: None,
                classic: Some(ClassicMemberMetadata {
                    session_timeout_ms: member.session_timeout,
                    protocols: member.protocols.clone(),
                }),
            };
            Arc::make_mut(&mut group.target).insert(id.clone(), assigned.clone());
            let member = ConsumerMember { about, epoch, previous_epoch: epoch, assigned, ..ConsumerMember::new(id) };
            group.members.insert(id.clone(), Arc::new(member));
        }
        group.metadata_hash = group.hash_of_topics(at.topics);
        Ok(group)
    }

    /// The records that create this group.
    pub(super) fn records(&self, id: &str) -> Vec<GroupRecord> {
        let group = || id.to_string();
        let mut records: Vec<GroupRecord> = self.members.values().map(|m| m.metadata(id)).collect();
        let value = Some((self.epoch, self.metadata_hash));
        records.push(GroupRecord::ConsumerGroupMetadata { group: group(), value });
        let target = |(member, target): (&String, &Assignment)| GroupRecord::TargetAssignment {
            group: group(),
            member: member.clone(),
            value: Some(target.clone()),
        };
        records.extend(self.target.iter().map(target));
        records.push(GroupRecord::TargetAssignmentEpoch { group: group(), value: Some(self.assignment_epoch) });
        records.extend(self.members.values().map(|m| m.current(id)));
        records
    }

    pub(super) fn is_classic(&self) -> bool {
        !self.members.is_empty() && self.members.values().all(|m| m.about.classic.is_some())
    }
}

impl ClassicGroup {
    /// Converts a consumer group whose members are all classic. The result must rebalance, because a member has left
    /// and no leader watches for new topics yet. Until then each member keeps its partitions, including those that it
    /// should give up. (Kafka stores the members' target assignments instead, although other members may still be
    /// reading those partitions.)
    pub(super) fn of_consumer(at: &StepContext<'_>, consumer: &ConsumerGroup) -> ClassicGroup {
        let mut group = ClassicGroup {
            state: ClassicState::Stable,
            previous: ClassicState::Stable,
            // A coordinator that loads the group in this state starts the rebalance.
            since: None,
            generation: consumer.epoch,
            is_downgraded: true,
            ..ClassicGroup::new(at.wall)
        };
        for (id, member) in &consumer.members {
            let classic = member.about.classic.clone().unwrap_or_default();
            let metadata = classic.protocols.first().map(|(_, metadata)| metadata.clone()).unwrap_or_default();
            let member = ClassicMember {
                id: id.clone(),
                instance: member.about.instance_id.clone(),
                client_id: member.about.client_id.clone(),
                client_host: member.about.client_host.clone(),
                rebalance_timeout: member.about.rebalance_timeout_ms,
                session_timeout: classic.session_timeout_ms,
                protocols: classic.protocols,
                assignment: encode_assignment(at, &member.held(), &metadata),
                joining: None,
                syncing: None,
                is_new: false,
            };
            group.add(member, CONSUMER);
        }
        group.protocol = group.select_protocol();
        group.subscribed = group.subscribed_topics();
        group
    }

    /// This generation for the trace.
    pub(super) fn traced(&self, at: &StepContext<'_>, tp: TopicPartition, id: &str) -> GroupGeneration {
        let topics = self.subscribed.as_ref().map(|names| topic_ids(at, names)).unwrap_or_default();
        let members = self.members.keys().cloned().collect();
        GroupGeneration { tp, group: id.to_string(), generation: self.generation, members, topics }
    }
}

impl GroupCoordinator {
    /// Converts a classic group with members to a consumer group, or says why that is impossible
    /// (`validateOnlineUpgrade`).
    pub(super) fn upgraded(
        &self,
        at: &StepContext<'_>,
        id: &str,
        classic: &ClassicGroup,
    ) -> Result<ConsumerGroup, HeartbeatError> {
        let upgraded = if !self.config.consumer_migration_policy.upgrades() {
            Err("online upgrade is disabled")
        } else if classic.protocol_type.as_deref() != Some(CONSUMER) {
            Err("it does not use the embedded consumer protocol")
        } else if classic.members.len() > self.config.consumer_max_size {
            Err("it has more members than a consumer group may have")
        } else {
            ConsumerGroup::of_classic(at, classic)
        };
        let refusal = |why| format!("Classic group {id} cannot be upgraded: {why}.");
        upgraded.map_err(|why| HeartbeatError(ResponseError::GroupIdNotFound, refusal(why)))
    }

    /// Prepares the members of a classic group for its upgrade, which takes effect once this step's records are in the
    /// log. Members that wait for the next generation or assignment must join again.
    pub(super) fn upgrades(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        group: &ConsumerGroup,
        fx: &mut Vec<GroupEffect>,
    ) {
        if let Some(Group::Classic(classic)) = self.groups.get_mut(id) {
            classic.refuse_all(ResponseError::RebalanceInProgress, fx);
        }
        for member in group.members.values() {
            self.timers.set(Timer::session(id, &member.id), at.now + self.session_timeout(at, id, member));
        }
    }

    pub(super) fn upgrade_event(&self, id: &str, group: &ConsumerGroup) -> Event {
        let member = |m: &ConsumerMember| LoadedMember {
            member: m.id.clone(),
            instance: m.about.instance_id.clone(),
            state: Some(m.traced()),
        };
        let members = group.members.values().map(|m| member(m)).collect();
        Event::GroupUpgrade(GroupUpgrade { tp: self.tp, group: id.to_string(), epoch: group.epoch, members })
    }

    /// Whether a consumer group should become a classic one when only the members of `rest` remain
    /// (`validateOnlineDowngradeWithFencedMembers`).
    pub(super) fn would_downgrade(&self, group: &ConsumerGroup, rest: &ConsumerGroup) -> bool {
        let turns = rest.is_classic() && !group.is_classic();
        turns && self.config.consumer_migration_policy.downgrades() && rest.members.len() <= self.config.max_size
    }

    /// The records that convert the consumer group `group` to a classic group with the members of `rest`.
    pub(super) fn downgraded(
        &self,
        at: &StepContext<'_>,
        id: &str,
        group: &ConsumerGroup,
        rest: &ConsumerGroup,
        fx: &mut Vec<GroupEffect>,
    ) -> Vec<GroupRecord> {
        let classic = ClassicGroup::of_consumer(at, rest);
        self.trace(Event::GroupDowngrade(classic.traced(at, self.tp, id)), fx);
        let mut records: Vec<GroupRecord> = group.members.keys().flat_map(|m| member_tombstones(id, m)).collect();
        records.extend(group.tombstones(id));
        records.push(classic.record(id, |m| m.assignment.clone()));
        records
    }

    /// If this record downgrades a consumer group, the resulting classic group. It is built from the consumer group's
    /// members, because the record has only one protocol of each member.
    pub(super) fn turned_classic(&self, at: &StepContext<'_>, record: &GroupRecord) -> Option<(String, ClassicGroup)> {
        let GroupRecord::GroupMetadata { group: id, value: Some(value) } = record else { return None };
        let mut rest = self.consumer(id)?.clone();
        let stay: BTreeSet<&str> = value.members.iter().map(|m| m.member_id.as_str()).collect();
        rest.members.retain(|member, _| stay.contains(member.as_str()));
        Some((id.clone(), ClassicGroup::of_consumer(at, &rest)))
    }

    /// Completes a downgrade whose record is in the log, and starts the rebalance.
    pub(super) fn finish_downgrade(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        group: ClassicGroup,
        fx: &mut Vec<GroupEffect>,
    ) {
        for member in group.members.values() {
            self.timers.set(Timer::session(id, &member.id), at.now + millis(member.session_timeout));
        }
        self.groups.insert(id.to_string(), Group::Classic(group));
        self.prepare_rebalance(at, id, fx);
    }
}
