//! What follows from a member's report in a consumer group: a new group epoch, a new target assignment, and the
//! member's next step towards its target.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_trace::{Event, GroupHeartbeat, GroupSubscribe, Rule, Subscribed, Target};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{Assignment, GroupRecord, MemberMetadataValue};

use super::{HeartbeatError, refuse};
use crate::group::assignor::{Partitions, Subscriber, assign, by_topic, partitions_of};
use crate::group::consumer::{ConsumerGroup, ConsumerMember, MemberState, OUTDATED};
use crate::group::messages::{GroupConfig, GroupEffect, StepContext};
use crate::group::patterns::resolve_patterns;
use crate::group::reconcile::{reconcile, revoke_unsubscribed};
use crate::group::subscription::topic_ids;
use crate::group::timers::Timer;
use crate::group::trace::topic_partition;
use crate::group::{GroupCoordinator, millis};

/// The most ids of replaced members that are remembered for a group. A new epoch makes them unnecessary.
const MOST_REPLACED: usize = 10_000;

/// What a member reports about itself, in a heartbeat or a JoinGroup.
pub(in crate::group) struct MemberReport {
    /// A working copy of the group. Its changes become records, and the group changes when they are loaded.
    pub(in crate::group) group: ConsumerGroup,
    /// The member before this request.
    pub(in crate::group) before: ConsumerMember,
    /// Its metadata according to this request.
    pub(in crate::group) about: MemberMetadataValue,
    /// The partitions that it reports to own, if any.
    pub(in crate::group) owned: Option<Assignment>,
    /// Records to write, so far.
    pub(in crate::group) records: Vec<GroupRecord>,
    pub(in crate::group) event: GroupHeartbeat,
}

/// What a report has changed in the group's members and patterns.
struct Changes {
    is_new_member: bool,
    has_new_subscription: bool,
    /// The members now prefer a different assignor.
    has_new_assignor: bool,
    /// Records about patterns are written.
    stores_patterns: bool,
    /// A new pattern changes the group's topics, but only from the next heartbeat on.
    has_deferred_pattern: bool,
    /// The event for a known member whose topics have changed.
    resubscription: Option<GroupSubscribe>,
}

impl GroupCoordinator {
    /// Handles a member's report. Returns the records of the changes, and the member's new state. The other members
    /// move towards their targets in their own heartbeats.
    pub(in crate::group) fn advance(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        mut report: MemberReport,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<(Vec<GroupRecord>, ConsumerMember), HeartbeatError> {
        let member = ConsumerMember { about: report.about.clone(), ..report.before.clone() };
        let changes = self.update_member(at, id, &member, &mut report)?;
        self.update_group_epoch(at, id, &changes, &mut report);
        let target = match report.group.epoch > report.group.assignment_epoch {
            true => self.update_targets(at, id, &mut report),
            false => report.group.target.get(&member.id).cloned().unwrap_or_default(),
        };
        let mut next = self.towards_target(&member, &target, &report)?;

        let MemberReport { mut records, mut event, .. } = report;
        if let Some(mut resubscription) = changes.resubscription {
            if next == member {
                revoke_unsubscribed(&mut next, &resubscription.after.topics, self.rules);
            }
            resubscription.rebalances = event.group_epoch.is_some();
            self.trace(Event::GroupSubscribe(resubscription), fx);
        }
        let has_moved = next != member;
        let is_step = has_moved || event.target.is_some() || event.group_epoch.is_some();
        event.about = !is_step && !records.is_empty();
        if is_step || event.about || (event.epoch, &event.member) != (next.epoch, &next.id) {
            event.state = Some(next.traced());
            self.trace(Event::GroupHeartbeat(event), fx);
        }
        if has_moved {
            records.push(next.current(id));
        }
        self.set_member_timers(at, id, &next, has_moved);
        Ok((records, next))
    }

    /// Brings the member's metadata and the group's patterns up to date.
    fn update_member(
        &self,
        at: &StepContext<'_>,
        id: &str,
        member: &ConsumerMember,
        MemberReport { group, before, records, event, .. }: &mut MemberReport,
    ) -> Result<Changes, HeartbeatError> {
        let is_new_member = !group.members.contains_key(&member.id);
        if is_new_member || member.about != before.about {
            records.push(member.metadata(id));
        }
        let (pattern, old_pattern) = (&member.about.subscribed_topic_regex, &before.about.subscribed_topic_regex);
        let new_pattern = pattern.as_deref().filter(|_| pattern != old_pattern);
        let unresolved = new_pattern.filter(|new| !group.patterns.contains_key(*new));
        let has_new_subscription = member.about.subscribed_topic_names != before.about.subscribed_topic_names
            || (pattern != old_pattern && unresolved.is_none());
        event.unsubscribed = is_new_member && !has_new_subscription;
        let subscribed = |group: &ConsumerGroup, of: &ConsumerMember| Subscribed {
            topics: topic_ids(at, &group.topics_of(of).cloned().collect()),
            owned: Vec::new(),
        };
        let old_topics =
            (has_new_subscription && !is_new_member && unresolved.is_none()).then(|| subscribed(group, before));

        let offered = self.config.assignors();
        let has_new_preference = member.about.server_assignor != before.about.server_assignor;
        let old_assignor = has_new_preference.then(|| group.assignor(&offered).to_owned());
        group.members.insert(member.id.clone(), Arc::new(member.clone()));

        let written = records.len();
        resolve_patterns(at, id, group, new_pattern, self.checked.get(id).copied(), records)
            .or_else(|why| refuse(ResponseError::InvalidRegularExpression, why))?;
        // Kafka resolves a pattern that is new to the group only after it has responded. To match that, this response
        // ignores the pattern's topics, and a member that changes its pattern keeps its partitions until its next
        // heartbeat.
        let deferred = unresolved.and_then(|pattern| group.patterns.remove(pattern));
        Ok(Changes {
            is_new_member,
            has_new_subscription,
            has_new_assignor: old_assignor.is_some_and(|old| old != group.assignor(&offered)),
            stores_patterns: records.len() > written,
            has_deferred_pattern: deferred.is_some_and(|(topics, ..)| !topics.is_empty() || old_pattern.is_some()),
            resubscription: old_topics
                .and_then(|old| GroupSubscribe::of(self.tp, id, &member.id, old, subscribed(group, member))),
        })
    }

    /// Starts a new group epoch if the subscriptions, their topics or the assignor have changed.
    fn update_group_epoch(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        changes: &Changes,
        MemberReport { group, before, records, event, .. }: &mut MemberReport,
    ) {
        let subscription_counts = changes.has_new_subscription
            && match changes.is_new_member {
                true => self.rules.on(Rule::MemberNewGroupEpoch),
                false => self.rules.on(Rule::MemberSubscriptionEpoch),
            };
        let hash = if changes.has_deferred_pattern { OUTDATED } else { group.hash_of_topics(at.topics) };
        let has_new_topics =
            group.metadata_hash == OUTDATED || (!changes.has_deferred_pattern && hash != group.metadata_hash);
        let reassigns = subscription_counts || has_new_topics || changes.has_new_assignor;
        let replaces_static = !changes.is_new_member && before.epoch == 0;
        let starts_epoch =
            group.epoch == 0 || reassigns || (replaces_static && self.return_needs_epoch(id, &before.id));
        if starts_epoch {
            group.epoch += if group.epoch == 0 && reassigns && self.config.consumer_counts_creation { 2 } else { 1 };
            event.group_epoch = Some(group.epoch);
        } else if !changes.stores_patterns {
            // Later heartbeats may skip these checks until the metadata changes. That is safe only if nothing is
            // written: an append can fail, and the change must then be detected again.
            self.checked.insert(id.to_string(), at.topics.offset());
        }
        if starts_epoch || changes.has_deferred_pattern {
            group.metadata_hash = hash;
            let value = Some((group.epoch, hash));
            records.push(GroupRecord::ConsumerGroupMetadata { group: id.to_string(), value });
        }
    }

    /// Whether a new group epoch must begin as this client takes the place of a static member. If it was itself
    /// replaced in this epoch, its late commits could overwrite those of its successor. deviation[broker.group-owners]
    fn return_needs_epoch(&self, id: &str, member_id: &str) -> bool {
        let Some(replaced) = self.replaced.get(id) else { return false };
        replaced.len() >= MOST_REPLACED || !self.rules.holds(Rule::MemberStaticReturn, !replaced.contains(member_id))
    }

    /// Writes the target assignment of a new group epoch for all members. Returns the target of the reporting member.
    /// The working copy keeps its old targets, because changing them would copy them all.
    fn update_targets(
        &self,
        at: &StepContext<'_>,
        id: &str,
        MemberReport { group, before, records, event, .. }: &mut MemberReport,
    ) -> Assignment {
        let (mut own, mut given) = (Assignment::new(), Vec::new());
        for (member, old, target) in targets(group, at, &self.config) {
            if !old.is_some_and(|old| partitions_of(old).eq(target.iter().copied())) {
                let value = Some(by_topic(&target));
                records.push(GroupRecord::TargetAssignment { group: id.to_string(), member: member.clone(), value });
            }
            if *member == before.id {
                own = by_topic(&target);
            }
            if !target.is_empty() {
                let partitions = target.into_iter().map(|(topic, index)| topic_partition(topic, index)).collect();
                given.push(Target { member: member.clone(), partitions });
            }
        }
        event.target = Some(given);
        group.assignment_epoch = group.epoch;
        records.push(GroupRecord::TargetAssignmentEpoch { group: id.to_string(), value: Some(group.epoch) });
        own
    }

    /// The member after it has moved towards its target as far as it can.
    fn towards_target(
        &self,
        member: &ConsumerMember,
        target: &Assignment,
        MemberReport { group, owned, .. }: &MemberReport,
    ) -> Result<ConsumerMember, HeartbeatError> {
        if member.is_reconciled_to(group.assignment_epoch) {
            return Ok(member.clone());
        }
        reconcile(group, member, group.assignment_epoch, target, owned.as_ref(), self.rules).or_else(|error| {
            refuse(error, "The member is in an unknown state, it must give up its partitions and rejoin.")
        })
    }

    fn set_member_timers(&mut self, at: &StepContext<'_>, id: &str, member: &ConsumerMember, has_moved: bool) {
        let rebalance_deadline = at.now + millis(member.about.rebalance_timeout_ms);
        if has_moved && member.state == MemberState::UnrevokedPartitions {
            self.timers.set_for(Timer::rebalance(id, &member.id), rebalance_deadline, member.epoch);
        }
        self.timers.set(Timer::session(id, &member.id), at.now + self.session_timeout(at, id, member));
        let turn = Timer::turn(id, &member.id);
        match member.about.classic {
            // A classic member has sent JoinGroup, and must send SyncGroup in time to get its assignment.
            Some(_) => self.timers.set(turn, rebalance_deadline),
            None => self.timers.cancel(&turn),
        }
    }
}

/// Each member's id, its current target if it has one, and its target at the group's epoch.
fn targets<'a>(
    group: &'a ConsumerGroup,
    at: &StepContext<'_>,
    config: &GroupConfig,
) -> impl Iterator<Item = (&'a String, Option<&'a Assignment>, Partitions)> + use<'a> {
    // Most members have the same subscription, so each subscription is looked up once.
    let subscription = |member: &'a ConsumerMember| {
        (&member.about.subscribed_topic_names, member.about.subscribed_topic_regex.as_deref())
    };
    let (mut topic_ids, mut counts) = (BTreeMap::new(), BTreeMap::new());
    for member in group.members.values() {
        topic_ids.entry(subscription(member)).or_insert_with(|| {
            let known = Vec::from_iter(group.topics_of(member).filter_map(|name| at.topics.topic(name)));
            counts.extend(known.iter().copied());
            BTreeSet::from_iter(known.into_iter().map(|(id, _)| id))
        });
    }
    let current = Vec::from_iter(group.members.keys().map(|id| group.target.get(id)));
    let (no_topics, no_target) = (BTreeSet::new(), Assignment::new());
    let subscribers = group.members.values().zip(&current).map(|(member, current)| Subscriber {
        instance: member.about.instance_id.as_deref(),
        topics: topic_ids.get(&subscription(member)).unwrap_or(&no_topics),
        before: current.unwrap_or(&no_target),
    });
    let targets = assign(group.assignor(&config.assignors()), &Vec::from_iter(subscribers), &counts);
    group.members.keys().zip(current).zip(targets).map(|((id, current), target)| (id, current, target))
}
