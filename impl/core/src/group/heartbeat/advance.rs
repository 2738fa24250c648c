//! What follows from a member's report in a consumer group: a new group epoch, a new target assignment, and the
//! member's next step towards its target.

use std::collections::BTreeMap;

use bellwether_trace::{Event, GroupHeartbeat, GroupSubscribe, Rule, Subscribed, Target};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{Assignment, GroupRecord, MemberMetadataValue};

use super::{HeartbeatError, refuse};
use crate::group::assignor::{Subscriber, assign};
use crate::group::consumer::{ConsumerGroup, ConsumerMember, MemberState, OUTDATED};
use crate::group::messages::{GroupConfig, GroupEffect, StepContext};
use crate::group::patterns::resolve_patterns;
use crate::group::reconcile::{reconcile, revoke_unsubscribed};
use crate::group::subscription::topic_ids;
use crate::group::timers::Timer;
use crate::group::trace::partitions as traced;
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
        if report.group.epoch > report.group.assignment_epoch {
            self.update_targets(at, id, &mut report);
        }
        let mut next = self.towards_target(&member, &report)?;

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
            topics: topic_ids(at, &group.topics_of(of)),
            owned: Vec::new(),
        };
        let old_topics =
            (has_new_subscription && !is_new_member && unresolved.is_none()).then(|| subscribed(group, before));

        let offered = self.config.assignors();
        let has_new_preference = member.about.server_assignor != before.about.server_assignor;
        let old_assignor = has_new_preference.then(|| group.assignor(&offered).to_owned());
        group.members.insert(member.id.clone(), member.clone());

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

    /// Gives a new group epoch its target assignment for all members.
    fn update_targets(
        &self,
        at: &StepContext<'_>,
        id: &str,
        MemberReport { group, records, event, .. }: &mut MemberReport,
    ) {
        let targets = targets(group, at, &self.config);
        let given = targets.iter().filter(|(_, target)| !target.is_empty());
        let given = given.map(|(to, target)| Target { member: to.clone(), partitions: traced(target) });
        event.target = Some(given.collect());
        for (to, target) in targets {
            if group.target.get(&to) != Some(&target) {
                let value = Some(target.clone());
                records.push(GroupRecord::TargetAssignment { group: id.to_string(), member: to.clone(), value });
                group.target.insert(to, target);
            }
        }
        group.assignment_epoch = group.epoch;
        records.push(GroupRecord::TargetAssignmentEpoch { group: id.to_string(), value: Some(group.epoch) });
    }

    /// The member after it has moved towards its target as far as it can.
    fn towards_target(
        &self,
        member: &ConsumerMember,
        MemberReport { group, owned, .. }: &MemberReport,
    ) -> Result<ConsumerMember, HeartbeatError> {
        if member.is_reconciled_to(group.assignment_epoch) {
            return Ok(member.clone());
        }
        let none = Assignment::new();
        let target = group.target.get(&member.id).unwrap_or(&none);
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

/// All members' targets at the group's epoch.
fn targets(group: &ConsumerGroup, at: &StepContext<'_>, config: &GroupConfig) -> BTreeMap<String, Assignment> {
    let mut partitions = BTreeMap::new();
    let subscriber = |member: &ConsumerMember| {
        let known: Vec<_> = group.topics_of(member).iter().filter_map(|name| at.topics.topic(name)).collect();
        partitions.extend(known.iter().copied());
        Subscriber {
            id: member.id.clone(),
            instance: member.about.instance_id.clone(),
            topics: known.into_iter().map(|(id, _)| id).collect(),
            before: group.target.get(&member.id).cloned().unwrap_or_default(),
        }
    };
    let members: Vec<Subscriber> = group.members.values().map(subscriber).collect();
    assign(group.assignor(&config.assignors()), &members, &partitions)
}
