//! ConsumerGroupHeartbeat, the only request that members need in KIP-848: for joining, staying and leaving
//! (GroupMetadataManager.consumerGroupHeartbeat).

mod advance;

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_trace::{Event, GroupRemove, Rule};
use bellwether_wire::coordinator::{Assignment, GroupRecord, MemberMetadataValue};
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions as Owned;
use bellwether_wire::messages::consumer_group_heartbeat_response::{Assignment as Assigned, TopicPartitions};
use bellwether_wire::messages::{ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse};
use bellwether_wire::{ResponseError, StrBytes};

pub(super) use self::advance::MemberReport;
use super::consumer::{ConsumerGroup, ConsumerMember, LEFT, LEFT_STATIC, MemberState, is_subset, member_tombstones};
use super::messages::{Caller, GroupConfig, GroupEffect, GroupResponse, StepContext};
use super::timers::{Timer, TimerDetail};
use super::trace::{partitions as traced, refusal};
use super::{Continuation, Group, GroupCoordinator, TRY_AGAIN};
use crate::Rules;

/// The first version in which members choose their own id (KIP-1082).
const MEMBER_MAKES_ITS_ID: i16 = 1;

/// Why a heartbeat is refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct HeartbeatError(pub(super) ResponseError, pub(super) String);

impl HeartbeatError {
    pub(super) fn response(self) -> GroupResponse {
        let mut response = ConsumerGroupHeartbeatResponse::default();
        response.error_code = self.0.code();
        response.error_message = Some(StrBytes::from(self.1));
        GroupResponse::ConsumerHeartbeat(response)
    }
}

fn refuse<T>(error: ResponseError, why: impl Into<String>) -> Result<T, HeartbeatError> {
    Err(HeartbeatError(error, why.into()))
}

/// The records that a request writes, and its response.
pub(super) type Written = (Vec<GroupRecord>, GroupResponse);

impl GroupCoordinator {
    pub(super) fn consumer_heartbeat(
        &mut self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &ConsumerGroupHeartbeatRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<Written, HeartbeatError> {
        check_request(caller, request)?;
        check_assignor(request, &self.config)?;
        match request.member_epoch {
            LEFT | LEFT_STATIC => self.consumer_leave(at, request, fx),
            _ => self.consumer_join_or_stay(at, caller, request, fx),
        }
    }

    fn consumer_join_or_stay(
        &mut self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &ConsumerGroupHeartbeatRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<Written, HeartbeatError> {
        if let Some(response) = self.unchanged_heartbeat(at, caller, request) {
            return Ok((Vec::new(), response));
        }
        let id = request.group_id.to_string();
        let joins = request.member_epoch == 0;
        if !joins && self.is_without_group(&id) {
            // deviation[broker.members-of-a-lost-group]
            self.orphans.add(&id, &request.member_id, at.now + self.config.session_timeout_ms(at, &id));
            return refuse(ResponseError::UnknownMemberId, format!("There is no consumer group {id}: join it again."));
        }
        let mut records = Vec::new();
        let (mut group, is_upgrade) = self.working_copy(at, &id, joins, &mut records)?;
        let upgraded = is_upgrade.then(|| group.clone());
        let mut member_id = request.member_id.to_string();
        if !group.has_room(self.config.consumer_max_size, &member_id, request.instance_id.as_deref()) {
            return refuse(ResponseError::GroupMaxSizeReached, "The consumer group is full.");
        }
        if member_id.is_empty() {
            member_id = caller.fresh.to_string();
        }
        let owned = request.topic_partitions.as_ref().map(|owned| assignment_of(owned));
        let mut event = self.heartbeat_event(&id, &member_id, request.instance_id.as_deref(), request.member_epoch);
        event.owned = owned.as_ref().map(traced);
        let found = match group.member(&member_id) {
            // A known member joins again with epoch 0. It has given up its partitions, after an error or a lost
            // response.
            Some(member) if joins && request.instance_id.is_none() && self.config.consumer_allows_rejoin => {
                Ok(member.clone())
            }
            _ => find_member(&mut group, &id, &member_id, request, owned.as_ref(), self.rules, &mut records),
        };
        let before = found.inspect_err(|refused| {
            if let Some(error) = refusal(refused.0).filter(|_| upgraded.is_none()) {
                event.error = error;
                fx.push(GroupEffect::Trace(Event::GroupHeartbeat(event.clone())));
            }
        })?;
        let had = before.assigned.clone();
        let about = about(&before.about, caller, request);
        // An upgrade counts only if the heartbeat succeeds, but its event must come before the heartbeat's.
        let place = fx.len();
        let (records, member) =
            self.advance(at, &id, MemberReport { group, before, about, owned, records, event }, fx)?;
        if let Some(group) = upgraded {
            fx.insert(place, GroupEffect::Trace(self.upgrade_event(&id, &group)));
            self.upgrades(at, &id, &group, fx);
        }
        // The assignment is left out unless it has changed, or the member may not know it. After an error, a client
        // sends a request with all fields, and gets the assignment again.
        let tells = joins || is_full(request) || member.assigned != had;
        Ok((records, self.heartbeat_response(at, &id, &member, tells)))
    }

    /// The copy of the group on which a heartbeat works, and whether it is an upgraded classic group. A joining member
    /// replaces an empty classic group, and upgrades one that has members.
    fn working_copy(
        &self,
        at: &StepContext<'_>,
        id: &str,
        joins: bool,
        records: &mut Vec<GroupRecord>,
    ) -> Result<(ConsumerGroup, bool), HeartbeatError> {
        match self.groups.get(id) {
            Some(Group::Consumer(group)) => Ok((group.clone(), false)),
            None if joins && !self.is_share_group(id) => Ok((ConsumerGroup::default(), false)),
            Some(before @ Group::Classic(classic)) if joins => {
                let tombstones = before.tombstones_if_empty(id);
                if !tombstones.is_empty() {
                    records.extend(tombstones);
                    return Ok((ConsumerGroup::default(), false));
                }
                let group = self.upgraded(at, id, classic)?;
                records.push(GroupRecord::GroupMetadata { group: id.to_owned(), value: None });
                records.extend(group.records(id));
                Ok((group, true))
            }
            _ => refuse(ResponseError::GroupIdNotFound, format!("There is no consumer group {id}.")),
        }
    }

    /// Whether the name belongs to no group, or only to an empty classic one, as a commit creates it.
    pub(super) fn is_without_group(&self, id: &str) -> bool {
        match self.groups.get(id) {
            Some(group) => matches!(group, Group::Classic(classic) if classic.members.is_empty()),
            None => !self.is_share_group(id),
        }
    }

    /// The response to a heartbeat that repeats the last one, while the group is stable and no topic has changed since
    /// the last check: nearly every heartbeat is like that.
    fn unchanged_heartbeat(
        &mut self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &ConsumerGroupHeartbeatRequest,
    ) -> Option<GroupResponse> {
        let id = request.group_id.as_str();
        if self.checked.get(id) != Some(&at.topics.offset()) {
            return None;
        }
        let group = self.consumer(id)?;
        let member = group.member(request.member_id.as_str())?;
        let is_at_rest = group.due_epoch() == group.assignment_epoch
            && member.is_reconciled_to(group.assignment_epoch)
            && request.member_epoch == member.epoch
            && about(&member.about, caller, request) == member.about;
        if !is_at_rest {
            return None;
        }
        let response = self.heartbeat_response(at, id, member, is_full(request));
        let session = Timer::session(id, &member.id);
        self.timers.set(session, at.now + self.session_timeout(at, id, member));
        Some(response)
    }

    fn heartbeat_response(
        &self,
        at: &StepContext<'_>,
        group: &str,
        member: &ConsumerMember,
        tells: bool,
    ) -> GroupResponse {
        let mut response = ConsumerGroupHeartbeatResponse::default();
        response.member_id = Some(StrBytes::from(member.id.clone()));
        response.member_epoch = member.epoch;
        response.heartbeat_interval_ms = self.config.heartbeat_interval_ms(at, group);
        response.assignment = tells.then(|| assigned(&member.assigned));
        GroupResponse::ConsumerHeartbeat(response)
    }

    fn consumer_leave(
        &mut self,
        at: &StepContext<'_>,
        request: &ConsumerGroupHeartbeatRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<Written, HeartbeatError> {
        let id = request.group_id.as_str();
        let instance = request.instance_id.as_deref();
        let Some(group) = self.consumer(id) else {
            return refuse(ResponseError::GroupIdNotFound, format!("There is no consumer group {id}."));
        };
        let found = match (instance, request.member_id.is_empty()) {
            // `find` would accept an empty member id for any instance. Here the request must name the member that has
            // the instance id.
            (Some(_), true) => Err(ResponseError::FencedInstanceId),
            _ => group.find(&request.member_id, instance),
        };
        let member_id = match found {
            Ok(found) => found.to_string(),
            Err(error) => return refuse(error, format!("{} is not a member of the group.", &*request.member_id)),
        };
        let mut response = ConsumerGroupHeartbeatResponse::default();
        response.member_id = Some(StrBytes::from(member_id.clone()));
        response.member_epoch = request.member_epoch;
        let records = match (request.member_epoch, group.member(&member_id)) {
            // A static member that leaves temporarily keeps its partitions until its session ends.
            (LEFT_STATIC, Some(member)) => {
                let mut left = ConsumerMember { epoch: LEFT_STATIC, ..member.clone() };
                left.pending_revocation.clear();
                let mut event = self.heartbeat_event(id, &member_id, instance, LEFT_STATIC);
                // A repeated leave is written again.
                (event.about, event.state) = (left == *member, Some(left.traced()));
                self.trace(Event::GroupHeartbeat(event), fx);
                vec![left.current(id)]
            }
            _ => {
                let id = id.to_string();
                self.fence_consumer_members(at, &id, &[member_id], fx)
            }
        };
        Ok((records, GroupResponse::ConsumerHeartbeat(response)))
    }

    /// The records that remove members from a consumer group, or convert it to a classic one if they were the last of
    /// their protocol. The members' timers keep running, in case the records cannot be appended.
    pub(super) fn fence_consumer_members(
        &self,
        at: &StepContext<'_>,
        id: &str,
        members: &[String],
        fx: &mut Vec<GroupEffect>,
    ) -> Vec<GroupRecord> {
        let Some(Group::Consumer(group)) = self.groups.get(id) else { return Vec::new() };
        let mut rest = group.clone();
        let mut records = Vec::new();
        let mut gone: Vec<String> = Vec::new();
        for member in members.iter().filter(|m| group.members.contains_key(*m)) {
            rest.members.remove(member);
            gone.push(member.clone());
            records.extend(member_tombstones(id, member));
        }
        if records.is_empty() {
            return records;
        }
        if self.would_downgrade(group, &rest) {
            return self.downgraded(at, id, group, &rest, fx);
        }
        for regex in group.patterns.keys() {
            let used = |m: &Arc<ConsumerMember>| m.about.subscribed_topic_regex.as_deref() == Some(regex);
            if !rest.members.values().any(used) {
                rest.patterns.remove(regex);
                let gone = GroupRecord::RegularExpression { group: id.to_string(), regex: regex.clone(), value: None };
                records.push(gone);
            }
        }
        // The next heartbeat of any member finds the new epoch, and computes a target with the freed partitions.
        let epoch = group.epoch + i32::from(self.rules.on(Rule::MemberNewGroupEpoch));
        self.removed(id, &gone, Some(epoch).filter(|epoch| *epoch != group.epoch), fx);
        let value = Some((epoch, rest.hash_of_topics(at.topics)));
        records.push(GroupRecord::ConsumerGroupMetadata { group: id.to_string(), value });
        records
    }

    pub(super) fn removed(&self, id: &str, members: &[String], group_epoch: Option<i32>, fx: &mut Vec<GroupEffect>) {
        let (group, members) = (id.to_string(), members.to_vec());
        self.trace(Event::GroupRemove(GroupRemove { tp: self.tp, group, members, group_epoch }), fx);
    }

    /// Removes a member that has not given up its partitions within its rebalance timeout. `epoch` is the member epoch
    /// for which the timer was set. The member may be at a lower one, if the append of that epoch failed.
    pub(super) fn on_rebalance_timeout(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        member_id: &str,
        epoch: TimerDetail,
        fx: &mut Vec<GroupEffect>,
    ) {
        let member = self.consumer(id).and_then(|g| g.member(member_id));
        let is_late = |m: &ConsumerMember| {
            m.state == MemberState::UnrevokedPartitions && (0..=epoch).contains(&TimerDetail::from(m.epoch))
        };
        if member.is_some_and(is_late) {
            self.timers.set_for(Timer::rebalance(id, member_id), at.now + TRY_AGAIN, epoch);
            let records = self.fence_consumer_members(at, id, &[member_id.to_string()], fx);
            self.write(at, records, true, Continuation::Nothing, fx);
        }
    }
}

/// Whether the request has all fields. The response then includes the full assignment.
fn is_full(request: &ConsumerGroupHeartbeatRequest) -> bool {
    request.rebalance_timeout_ms != -1
        && (request.subscribed_topic_names.is_some() || request.subscribed_topic_regex.is_some())
        && request.topic_partitions.is_some()
}

/// The checks that do not depend on the group (GroupCoordinatorService.throwIfConsumerGroupHeartbeatRequestIsInvalid).
fn check_request(caller: &Caller, request: &ConsumerGroupHeartbeatRequest) -> Result<(), HeartbeatError> {
    let invalid = |why: &str| refuse(ResponseError::InvalidRequest, why);
    let epoch = request.member_epoch;
    if request.member_id.trim().is_empty() && (caller.version >= MEMBER_MAKES_ITS_ID || epoch > 0 || epoch == LEFT) {
        return invalid("MemberId can't be empty.");
    }
    let empty = |value: &Option<StrBytes>| value.as_ref().is_some_and(|v| v.trim().is_empty());
    if request.group_id.trim().is_empty() {
        return invalid("GroupId can't be empty.");
    }
    if empty(&request.instance_id) {
        return invalid("InstanceId can't be empty.");
    }
    if empty(&request.rack_id) {
        return invalid("RackId can't be empty.");
    }
    match epoch {
        0 if request.rebalance_timeout_ms == -1 => {
            return invalid("RebalanceTimeoutMs must be provided in first request.");
        }
        0 if request.topic_partitions.as_ref().is_none_or(|owned| !owned.is_empty()) => {
            return invalid("TopicPartitions must be empty when (re-)joining.");
        }
        0 if request.subscribed_topic_names.is_none() && request.subscribed_topic_regex.is_none() => {
            return invalid("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.");
        }
        LEFT_STATIC if request.instance_id.is_none() => return invalid("InstanceId can't be null."),
        ..LEFT_STATIC => return invalid("MemberEpoch is invalid."),
        _ => {}
    }
    Ok(())
}

fn check_assignor(request: &ConsumerGroupHeartbeatRequest, config: &GroupConfig) -> Result<(), HeartbeatError> {
    match &request.server_assignor {
        Some(name) if !config.assignors().contains(&name.as_str()) => refuse(
            ResponseError::UnsupportedAssignor,
            format!("ServerAssignor {} is not supported, but {}.", &**name, config.assignors().join(", ")),
        ),
        _ => Ok(()),
    }
}

/// The member that sent the request, or a new one if it joins. A static member that returns under another id takes over
/// its previous state.
fn find_member(
    group: &mut ConsumerGroup,
    id: &str,
    member_id: &str,
    request: &ConsumerGroupHeartbeatRequest,
    owned: Option<&Assignment>,
    rules: Rules,
    records: &mut Vec<GroupRecord>,
) -> Result<ConsumerMember, HeartbeatError> {
    let joins = request.member_epoch == 0;
    let Some(instance) = request.instance_id.as_deref() else {
        return match group.member(member_id) {
            Some(member) => {
                check_epoch(member, request.member_epoch, owned, rules)?;
                Ok(member.clone())
            }
            None if joins => Ok(ConsumerMember::new(member_id)),
            None => refuse(ResponseError::UnknownMemberId, format!("{member_id} is not a member of the group.")),
        };
    };
    match group.static_member(instance).cloned() {
        None if joins => Ok(ConsumerMember::new(member_id)),
        None => refuse(ResponseError::UnknownMemberId, format!("Instance id {instance} is unknown.")),
        Some(member) if joins => {
            // Static members of the classic protocol do not announce a temporary leave.
            let released = member.epoch == LEFT_STATIC || member.about.classic.is_some();
            if !rules.holds(Rule::MemberInstanceUnreleased, released) {
                return refuse(
                    ResponseError::UnreleasedInstanceId,
                    format!("Instance id {instance} is in use by member {}.", member.id),
                );
            }
            Ok(replace_static(group, id, &member, member_id, records))
        }
        Some(member) if !rules.holds(Rule::MemberInstanceFenced, member.id == member_id) => refuse(
            ResponseError::FencedInstanceId,
            format!("Static member {member_id} was fenced by member {}.", member.id),
        ),
        Some(member) => {
            check_epoch(&member, request.member_epoch, owned, rules)?;
            Ok(member)
        }
    }
}

/// Gives a static member a new member id; it keeps all of its state.
pub(super) fn replace_static(
    group: &mut ConsumerGroup,
    id: &str,
    old: &ConsumerMember,
    new_id: &str,
    records: &mut Vec<GroupRecord>,
) -> ConsumerMember {
    let target = Arc::make_mut(&mut group.target).remove(&old.id).unwrap_or_default();
    group.members.remove(&old.id);
    let back = ConsumerMember { id: new_id.to_string(), epoch: 0, previous_epoch: 0, ..old.clone() };
    records.extend(member_tombstones(id, &old.id));
    records.push(back.metadata(id));
    let value = Some(target.clone());
    records.push(GroupRecord::TargetAssignment { group: id.to_string(), member: back.id.clone(), value });
    records.push(back.current(id));
    Arc::make_mut(&mut group.target).insert(back.id.clone(), target);
    group.members.insert(back.id.clone(), Arc::new(back.clone()));
    back
}

/// The member's metadata after this request; omitted fields keep their values.
fn about(
    before: &MemberMetadataValue,
    caller: &Caller,
    request: &ConsumerGroupHeartbeatRequest,
) -> MemberMetadataValue {
    let text = |new: &Option<StrBytes>, old: &Option<String>| match new {
        Some(new) => Some(new.to_string()),
        None => old.clone(),
    };
    let topics = request.subscribed_topic_names.as_ref().map(|names| {
        let names: BTreeSet<String> = names.iter().map(|name| name.to_string()).collect();
        names.into_iter().collect()
    });
    MemberMetadataValue {
        instance_id: text(&request.instance_id, &before.instance_id),
        rack_id: text(&request.rack_id, &before.rack_id),
        client_id: caller.client_id.clone(),
        client_host: caller.client_host.clone(),
        subscribed_topic_names: topics.unwrap_or_else(|| before.subscribed_topic_names.clone()),
        // An empty pattern removes the old one.
        subscribed_topic_regex: text(&request.subscribed_topic_regex, &before.subscribed_topic_regex)
            .filter(|pattern| !pattern.is_empty()),
        rebalance_timeout_ms: match request.rebalance_timeout_ms {
            -1 => before.rebalance_timeout_ms,
            timeout => timeout,
        },
        server_assignor: text(&request.server_assignor, &before.server_assignor),
        classic: None,
    }
}

/// Checks the epoch that a heartbeat names. A member that has missed a response names its previous epoch. That epoch is
/// accepted if the member owns no partition that was taken from it.
fn check_epoch(
    member: &ConsumerMember,
    received: i32,
    owned: Option<&Assignment>,
    rules: Rules,
) -> Result<(), HeartbeatError> {
    let has_no_more = || owned.is_some_and(|owned| is_subset(owned, &member.held()));
    let response_was_lost =
        || received == member.previous_epoch && rules.holds(Rule::MemberPreviousOwned, has_no_more());
    let knows = received == member.epoch || (received < member.epoch && response_was_lost());
    if rules.holds(Rule::MemberEpoch, knows) {
        return Ok(());
    }
    refuse(
        ResponseError::FencedMemberEpoch,
        format!(
            "The member has epoch {received}, the coordinator knows {}: it must give up its partitions and rejoin.",
            member.epoch
        ),
    )
}

fn assignment_of(owned: &[Owned]) -> Assignment {
    let mut assignment = Assignment::new();
    for topic in owned.iter().filter(|t| !t.partitions.is_empty()) {
        assignment.entry(topic.topic_id).or_default().extend(topic.partitions.iter().copied());
    }
    assignment
}

fn assigned(assignment: &Assignment) -> Assigned {
    let mut response = Assigned::default();
    for (topic, partitions) in assignment {
        let mut row = TopicPartitions::default();
        (row.topic_id, row.partitions) = (*topic, partitions.iter().copied().collect());
        response.topic_partitions.push(row);
    }
    response
}
