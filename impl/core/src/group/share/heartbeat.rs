//! ShareGroupHeartbeat: members join, get their assignments, and leave (`GroupMetadataManager.shareGroupHeartbeat`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Rule, ShareGroupChange};
use bellwether_wire::coordinator::{Assignment, GroupRecord, ShareAssignmentValue, ShareMemberValue};
use bellwether_wire::messages::share_group_heartbeat_response::{self as response, TopicPartitions};
use bellwether_wire::messages::{ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse, TopicName};
use bellwether_wire::{ResponseError, StrBytes};

use super::assignor::{Subscribed, assign};
use super::{Member, PendingOperation, ShareGroup, ShareGroupReply, ShareRefusal, Step};
use crate::group::consumer::{LEFT, hash_of};
use crate::group::{Caller, Continuation, GroupCoordinator, GroupEffect, StepContext, Timer};
use crate::host::TRY_AGAIN;
use crate::{Millis, Token};

fn refuse<T>(error: ResponseError, why: &str) -> Result<T, ShareRefusal> {
    Err((error, why.to_owned()))
}

impl GroupCoordinator {
    pub(super) fn share_heartbeat(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        request: &ShareGroupHeartbeatRequest,
    ) -> Result<Step, ShareRefusal> {
        check(request)?;
        let (id, name, new) = (request.group_id.as_str(), request.member_id.as_str(), ShareGroup::default());
        // If the group is gone, its former members are unknown, and join again. deviation[broker.members-of-a-lost-group]
        let group = if request.member_epoch == LEFT { self.share_group(id)? } else { self.share_group_or(id, &new)? };
        let known = group.members.get(name);
        if known.is_none() && request.member_epoch != LEFT && group.members.len() >= self.config.share_max_size {
            return refuse(ResponseError::GroupMaxSizeReached, "The share group is full.");
        }
        let mut heartbeat = ShareGroupHeartbeatResponse::default().with_member_id(Some(request.member_id.clone()));
        match (known.map(|member| &member.current), request.member_epoch) {
            (_, 0) => {}
            (None, _) => return refuse(ResponseError::UnknownMemberId, "The share group has no such member."),
            (Some(_), LEFT) => {
                let mut step = group.without(at, id, name);
                step.reply.heartbeat = heartbeat.with_member_epoch(LEFT);
                return Ok(step);
            }
            // The member may have missed the response with its new epoch.
            (Some(current), epoch) if [current.member_epoch, current.previous_member_epoch].contains(&epoch) => {}
            _ => return refuse(ResponseError::FencedMemberEpoch, "The member has another epoch, and must rejoin."),
        }
        let before = known.cloned().unwrap_or_default();
        let about = about(&before.about, caller, request);
        let topics = group.subscribed(at, name, Some(&about));
        let (mut records, epoch, current) = group.advance(id, (name, &before, &about), &topics);

        // Partitions without a share state need an initialisation, unless the group has a pending operation.
        let mut missing = Assignment::new();
        for (topic, ready, count, _) in topics.iter().filter(|_| !self.has_operation(at, id)) {
            let lacking = BTreeSet::from_iter((0..*count).filter(|partition| ready.binary_search(partition).is_err()));
            missing.extend((!lacking.is_empty()).then_some((*topic, lacking)));
        }
        let mut states = group.states.clone();
        states.begin(&missing);
        records.extend(group.states_record(at, id, &states));
        let all =
            missing.iter().flat_map(|(topic, partitions)| partitions.iter().map(|partition| (*topic, *partition)));
        let from_start = self.rules.on(Rule::ShareAddedFromStart);
        let added = all.filter(|(topic, partition)| from_start && group.states.is_added(topic, *partition)).collect();
        let operation =
            (!missing.is_empty()).then_some(PendingOperation { token, state_epoch: epoch, partitions: missing, added });

        let tells = request.subscribed_topic_names.is_some() || current.assigned != before.current.assigned;
        heartbeat.assignment = tells.then(|| assigned(&current.assigned));
        heartbeat.member_epoch = current.member_epoch;
        let own_interval = at.topics.group_config(id, "share.heartbeat.interval.ms");
        let shortened = self.config.share_initializing_interval_ms.filter(|_| operation.is_some());
        heartbeat.heartbeat_interval_ms = own_interval.or(shortened).unwrap_or(self.config.share_heartbeat_interval_ms);
        self.timers.set(Timer::session(id, name), at.now + self.share_session_timeout(at, id));
        let change = ShareGroupChange::Member(name.to_owned());
        Ok(Step { records, change, epoch, reply: ShareGroupReply { heartbeat, operation } })
    }

    /// The members' sessions start again at a new coordinator.
    pub(in crate::group) fn start_share_sessions(&mut self, at: &StepContext<'_>) {
        for (id, group) in &self.shares {
            let end = at.now + self.share_session_timeout(at, id);
            group.members.keys().for_each(|member| self.timers.set(Timer::session(id, member), end));
        }
    }

    /// Removes a member that has been silent. Its timer stays, in case the records cannot be appended.
    pub(in crate::group) fn share_session_is_over(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        member: &str,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(group) = self.shares.get(id).filter(|group| group.members.contains_key(member)) else { return };
        let Step { records, change, epoch, .. } = group.without(at, id, member);
        self.trace_share_group(id, change, epoch, fx);
        self.timers.set(Timer::session(id, member), at.now + TRY_AGAIN);
        self.write(at, records, true, Continuation::Nothing, fx);
    }

    fn share_session_timeout(&self, at: &StepContext<'_>, id: &str) -> Millis {
        let own = at.topics.group_config(id, "share.session.timeout.ms").and_then(|ms| Millis::try_from(ms).ok());
        own.unwrap_or(self.config.share_session_timeout_ms)
    }
}

impl ShareGroup {
    /// The existing topics that the members subscribe to. The member `name` counts with the subscription in `about`, or
    /// not at all for `None`.
    fn subscribed<'a>(
        &'a self,
        at: &StepContext<'_>,
        name: &'a str,
        about: Option<&'a ShareMemberValue>,
    ) -> Vec<Subscribed<'a>> {
        let others = self.members.iter().filter(|(other, _)| *other != name);
        let mut subscribers: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (member, about) in others.map(|(id, member)| (id.as_str(), &member.about)).chain(Some(name).zip(about)) {
            about.subscribed_topic_names.iter().for_each(|topic| subscribers.entry(topic).or_default().push(member));
        }
        let existing = subscribers.into_iter().filter_map(|(topic, mut members)| {
            let (id, count) = at.topics.topic(topic)?;
            members.sort_unstable();
            Some((id, self.states.assignable(id).collect(), count, members))
        });
        existing.collect()
    }

    /// Handles what a member reports in a heartbeat. Returns the records to write, the new group epoch, and the
    /// member's new state.
    fn advance(
        &self,
        id: &str,
        (name, before, about): (&str, &Member, &ShareMemberValue),
        topics: &[Subscribed<'_>],
    ) -> (Vec<GroupRecord>, i32, ShareAssignmentValue) {
        let (mut records, group, member) = (Vec::new(), || id.to_owned(), || name.to_owned());
        if *about != before.about {
            records.push(GroupRecord::ShareMember { group: group(), member: member(), value: Some(about.clone()) });
        }
        let (mut epoch, hash) = (self.epoch, hash(topics));
        if about.subscribed_topic_names != before.about.subscribed_topic_names || hash != self.hash {
            epoch += 1;
            records.push(GroupRecord::ShareGroupMetadata { group: group(), value: Some((epoch, hash)) });
        }
        let mut assigned = self.target.get(name).cloned().unwrap_or_default();
        if epoch > self.assignment_epoch {
            let mut targets = assign(topics);
            for to in self.members.keys().map(String::as_str).filter(|other| *other != name).chain([name]) {
                assigned = targets.remove(to).unwrap_or_default();
                if self.target.get(to) != Some(&assigned) {
                    let value = Some(assigned.clone());
                    records.push(GroupRecord::ShareTarget { group: group(), member: to.to_owned(), value });
                }
            }
            records.push(GroupRecord::ShareTargetEpoch { group: group(), value: Some(epoch) });
        }
        if before.current.member_epoch == epoch {
            return (records, epoch, before.current.clone());
        }
        let previous_member_epoch = before.current.member_epoch;
        let current = ShareAssignmentValue { member_epoch: epoch, previous_member_epoch, state: 0, assigned };
        records.push(GroupRecord::ShareAssignment { group: group(), member: member(), value: Some(current.clone()) });
        (records, epoch, current)
    }

    /// The step that removes a member.
    fn without(&self, at: &StepContext<'_>, id: &str, name: &str) -> Step {
        let (epoch, group, member) = (self.epoch + 1, || id.to_owned(), || name.to_owned());
        let hash = hash(&self.subscribed(at, name, None));
        let records = vec![
            GroupRecord::ShareAssignment { group: group(), member: member(), value: None },
            GroupRecord::ShareTarget { group: group(), member: member(), value: None },
            GroupRecord::ShareMember { group: group(), member: member(), value: None },
            GroupRecord::ShareGroupMetadata { group: group(), value: Some((epoch, hash)) },
        ];
        Step { records, change: ShareGroupChange::Leave(member()), epoch, reply: ShareGroupReply::default() }
    }
}

fn hash(topics: &[Subscribed<'_>]) -> i64 {
    hash_of(topics.iter().flat_map(|(id, ready, count, _)| [(*id, *count), (*id, ready.len() as i32)]))
}

fn check(request: &ShareGroupHeartbeatRequest) -> Result<(), ShareRefusal> {
    let why = match request.member_epoch {
        _ if request.member_id.trim().is_empty() => "The member id is empty.",
        _ if request.group_id.trim().is_empty() => "The group id is empty.",
        _ if request.rack_id.as_ref().is_some_and(|rack| rack.trim().is_empty()) => "The rack is empty.",
        0 if request.subscribed_topic_names.as_ref().is_none_or(Vec::is_empty) => "A new member must name its topics.",
        epoch if epoch < LEFT => "The member epoch is invalid.",
        _ => return Ok(()),
    };
    refuse(ResponseError::InvalidRequest, why)
}

/// What a member reports about itself. Fields that the request omits keep their values.
fn about(before: &ShareMemberValue, caller: &Caller, request: &ShareGroupHeartbeatRequest) -> ShareMemberValue {
    let sorted =
        |names: &Vec<TopicName>| Vec::from_iter(BTreeSet::from_iter(names.iter().map(|name| name.to_string())));
    ShareMemberValue {
        rack_id: request.rack_id.as_ref().map(StrBytes::to_string).or_else(|| before.rack_id.clone()),
        client_id: caller.client_id.clone(),
        client_host: caller.client_host.clone(),
        subscribed_topic_names: request
            .subscribed_topic_names
            .as_ref()
            .map_or_else(|| before.subscribed_topic_names.clone(), sorted),
    }
}

fn assigned(partitions: &Assignment) -> response::Assignment {
    let topic = |(id, partitions): (&_, &BTreeSet<i32>)| {
        TopicPartitions::default().with_topic_id(*id).with_partitions(partitions.iter().copied().collect())
    };
    response::Assignment::default().with_topic_partitions(partitions.iter().map(topic).collect())
}
