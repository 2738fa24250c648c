//! JoinGroup, and the completion of classic rebalances (GroupMetadataManager.classicGroupJoin and what it calls).

use bellwether_trace::{ErrorCode, Event, GroupJoin, GroupName, Joining, Rule};
use bellwether_wire::messages::JoinGroupRequest;
use bellwether_wire::{LONGEST_STRING, ResponseError, StrBytes};
use bytes::Bytes;

use super::classic::{ClassicGroup, ClassicMember, ClassicState, Waiter, not_joined};
use super::messages::{Caller, GroupEffect, GroupResponse, StepContext};
use super::subscription::{Subscriptions, is_outdated, was_revoking};
use super::timers::{Timer, TimerDetail};
use super::{Continuation, Group, GroupCoordinator, millis};
use crate::host::coordinator_error;
use crate::{Millis, Token};

/// A member that joins for the first time is dropped if the rebalance takes longer than this (KAFKA-7610).
const NEW_MEMBER_JOIN_TIMEOUT: Millis = 5 * 60_000;

/// The minimum time for which the group keeps waiting for absent static members before it checks again, even if their
/// rebalance timeout is shorter.
const WAIT_AGAIN: Millis = 1_000;

/// A static member has returned with another member id, and the record for that is being written.
#[derive(Debug)]
pub(super) struct StaticRejoin {
    group: String,
    instance: String,
    old_id: String,
    new_id: String,
    old_leader: String,
    /// The member before its return.
    before: ClassicMember,
}

/// The first version in which a dynamic member gets its id first, and then joins with it (KIP-394).
pub(super) const KNOWS_MEMBER_IDS: i16 = 4;

pub(super) fn protocols(request: &JoinGroupRequest) -> Vec<(String, Bytes)> {
    request.protocols.iter().map(|p| (p.name.to_string(), p.metadata.clone())).collect()
}

impl GroupCoordinator {
    pub(super) fn join(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        request: &JoinGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let waiter = Waiter { token, version: caller.version };
        let id = request.group_id.to_string();
        let member_id = request.member_id.to_string();
        let refuse = |error, fx: &mut _| waiter.not_joined(&member_id, error, fx);
        if id.is_empty() {
            return refuse(ResponseError::InvalidGroupId, fx);
        }
        let session = self.config.min_session_timeout_ms..=self.config.max_session_timeout_ms;
        if !session.contains(&request.session_timeout_ms) {
            return refuse(ResponseError::InvalidSessionTimeout, fx);
        }
        if self.is_share_group(&id) {
            return refuse(ResponseError::InconsistentGroupProtocol, fx);
        }
        let mut records = Vec::new();
        let mut before = None;
        match self.groups.get(&id) {
            Some(Group::Consumer(group)) if !group.members.is_empty() => {
                let joined = self.join_consumer_group(at, caller, request, fx);
                let refused = |(error, member): (_, String)| GroupResponse::Join(not_joined(&member, error));
                return self.reply(at, token, joined.map_err(refused), fx);
            }
            Some(Group::Consumer(_)) | None if !member_id.is_empty() => {
                return refuse(ResponseError::UnknownMemberId, fx);
            }
            Some(Group::Consumer(group)) => {
                records = group.tombstones(&id);
                before = self.groups.remove(&id).map(Box::new);
                self.checked.remove(&id);
            }
            _ => {}
        }
        let is_new = !self.groups.contains_key(&id);
        let max_size = self.config.max_size;
        let group = self.groups.entry(id.clone()).or_insert_with(|| Group::Classic(ClassicGroup::new(at.wall)));
        let Group::Classic(group) = group else { return };
        if is_new {
            records.push(group.record(&id, |_| Bytes::new()));
            fx.push(GroupEffect::Trace(Event::GroupNew(GroupName { tp: self.tp, group: id.clone() })));
        }
        let names = request.protocols.iter().map(|p| p.name.as_str());
        if !may_join(group, &member_id, max_size) {
            if group.remove(&member_id).is_some() {
                self.removed(&id, std::slice::from_ref(&member_id), None, fx);
            }
            self.timers.cancel(&Timer::session(&id, &member_id));
            waiter.not_joined("", ResponseError::GroupMaxSizeReached, fx);
        } else if !group.accepts(&request.protocol_type, names) {
            refuse(ResponseError::InconsistentGroupProtocol, fx);
        } else if member_id.is_empty() {
            self.join_new(at, &id, waiter, caller, request, fx);
        } else {
            self.join_known(at, &id, waiter, caller, request, fx);
        }
        // The new group exists in memory already. If its record cannot be appended, `not_created` undoes the creation.
        if is_new {
            self.write(at, records, false, Continuation::NewGroup { group: id, joining: waiter, before }, fx);
        }
    }

    /// The record of a new group is in the log, but was not committed in time: the group stays. The client that created
    /// it must retry, unless it already has a response.
    pub(super) fn not_created_in_time(&mut self, id: &str, joining: &Waiter, fx: &mut Vec<GroupEffect>) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        if group.take_joining(joining) {
            joining.not_joined("", coordinator_error(ResponseError::RequestTimedOut), fx);
        }
    }

    /// The record of a new group is not in the log, so the group does not exist.
    pub(super) fn not_created(
        &mut self,
        id: &str,
        joining: &Waiter,
        before: Option<Box<Group>>,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        if let Some(Group::Classic(group)) = self.groups.get_mut(id) {
            let error = coordinator_error(error);
            if group.take_joining(joining) {
                joining.not_joined("", error, fx);
            }
            group.refuse_all(error, fx);
        }
        match before {
            Some(before) => self.groups.insert(id.to_string(), *before),
            None => self.groups.remove(id),
        };
    }

    fn join_new(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        waiter: Waiter,
        caller: &Caller,
        request: &JoinGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let instance = request.group_instance_id.as_ref().map(StrBytes::to_string);
        let new_id = format!("{}-{}", instance.as_deref().unwrap_or(&caller.client_id), caller.fresh);
        if new_id.len() > LONGEST_STRING {
            return waiter.not_joined("", ResponseError::InvalidRequest, fx);
        }
        match instance {
            Some(instance) => match group.static_members.get(&instance).cloned() {
                Some(old_id) => self.static_rejoin(at, id, waiter, request, &instance, &old_id, &new_id, fx),
                None => self.add_member(at, id, &new_id, waiter, caller, request, fx),
            },
            // The client first gets only its id, and joins with that (KIP-394). So a client that times out and retries
            // leaves no abandoned members behind.
            None if caller.version >= KNOWS_MEMBER_IDS => {
                group.pending_join.insert(new_id.clone());
                self.timers.set(Timer::session(id, &new_id), at.now + millis(request.session_timeout_ms));
                waiter.not_joined(&new_id, ResponseError::MemberIdRequired, fx);
            }
            None => self.add_member(at, id, &new_id, waiter, caller, request, fx),
        }
    }

    fn join_known(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        waiter: Waiter,
        caller: &Caller,
        request: &JoinGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let member_id = request.member_id.as_str();
        if group.pending_join.contains(member_id) {
            return match request.group_instance_id {
                // The id belongs to a dynamic member, but the request names an instance.
                Some(_) => waiter.not_joined(member_id, ResponseError::UnknownServerError, fx),
                None => self.add_member(at, id, member_id, waiter, caller, request, fx),
            };
        }
        if let Err(error) = group.check_member(member_id, request.group_instance_id.as_deref(), self.rules) {
            return waiter.not_joined(member_id, error, fx);
        }
        let member = group.members.get(member_id);
        let same = member.is_some_and(|m| self.rules.holds(Rule::GroupChangedJoin, m.protocols == protocols(request)));
        let is_leader = group.is_leader(member_id);
        let repeats = match group.state {
            // The member has missed the response, so it gets the same response again.
            ClassicState::CompletingRebalance => same,
            // A follower with unchanged protocols needs no rebalance. The leader joins again to request a rebalance,
            // for example because the topics have changed.
            ClassicState::Stable => same && !is_leader,
            _ => false,
        };
        let subscriptions = member.and_then(|member| Subscriptions::of(group, member, request));
        if let Some(mut change) = subscriptions.and_then(|both| both.event(at, self.tp, id, group, member_id)) {
            if is_outdated(&change, group.generation, self.rules) {
                change.error = ErrorCode::UnknownMemberId;
                let is_dynamic = member.is_some_and(|m| m.instance.is_none());
                self.trace(Event::GroupSubscribe(change), fx);
                // A dynamic member returns with a new id, so the rebalance must not wait for this one.
                if is_dynamic {
                    self.drop_member(id, member_id, fx);
                    self.rebalance_after_leave(at, id, fx);
                }
                return waiter.not_joined(member_id, ResponseError::UnknownMemberId, fx);
            }
            change.rebalances = !repeats;
            fx.push(GroupEffect::Trace(Event::GroupSubscribe(change)));
        }
        match group.state {
            _ if repeats => self.repeat_generation(at, id, member_id, waiter, fx),
            ClassicState::Empty => waiter.not_joined(member_id, ResponseError::UnknownMemberId, fx),
            _ => {
                group.update_member(member_id, request, waiter, fx);
                let instance = request.group_instance_id.as_ref().map(StrBytes::to_string);
                self.joins(id, member_id, instance, None, Joining::Waits, fx);
                self.rebalance_or_complete(at, id, fx);
            }
        }
    }

    #[allow(clippy::too_many_arguments, reason = "a request and its circumstances")]
    fn add_member(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        member_id: &str,
        waiter: Waiter,
        caller: &Caller,
        request: &JoinGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        if group.state == ClassicState::PreparingRebalance && group.previous == ClassicState::Empty {
            group.new_member_added = true;
        }
        let member = ClassicMember {
            id: member_id.to_string(),
            instance: request.group_instance_id.as_ref().map(StrBytes::to_string),
            client_id: caller.client_id.clone(),
            client_host: caller.client_host.clone(),
            rebalance_timeout: rebalance_timeout(request, caller.version),
            session_timeout: request.session_timeout_ms,
            protocols: protocols(request),
            assignment: Bytes::new(),
            joining: Some(waiter),
            syncing: None,
            is_new: true,
        };
        let instance = member.instance.clone();
        group.add(member, &request.protocol_type);
        self.joins(id, member_id, instance, None, Joining::Waits, fx);
        self.timers.set(Timer::session(id, member_id), at.now + NEW_MEMBER_JOIN_TIMEOUT);
        self.rebalance_or_complete(at, id, fx);
    }

    #[allow(clippy::too_many_arguments, reason = "a request and its circumstances")]
    fn static_rejoin(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        waiter: Waiter,
        request: &JoinGroupRequest,
        instance: &str,
        old_id: &str,
        new_id: &str,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let old_leader = group.leader.clone().unwrap_or_default();
        let Some(mut before) = group.members.get(old_id).cloned() else { return };
        group.replace_static(instance, old_id, new_id, fx);
        group.update_member(new_id, request, waiter, fx);
        self.timers.cancel(&Timer::session(id, old_id));
        self.timers.set(Timer::session(id, new_id), at.now + millis(request.session_timeout_ms));
        let subscriptions = Subscriptions::of(group, &before, request);
        let change = subscriptions.as_ref().and_then(|both| both.event(at, self.tp, id, group, new_id));
        let is_stable = group.state == ClassicState::Stable;
        let interrupts = is_stable && change.as_ref().is_some_and(|change| was_revoking(at, &before, change));
        let has_other_topics = subscriptions.is_some_and(|both| both.differ_in_topics());
        let stored = is_stable
            && group.select_protocol() == group.protocol
            && self.rules.holds(Rule::GroupChangedReturn, !has_other_topics && !interrupts);
        if let Some(mut change) = change {
            (change.interrupts, change.rebalances) = (interrupts, !stored);
            self.trace(Event::GroupSubscribe(change), fx);
        }
        let joining = if stored { Joining::Stored } else { Joining::Waits };
        self.joins(id, new_id, Some(instance.to_string()), Some(old_id), joining, fx);
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        match group.state {
            ClassicState::Stable if stored => {
                // Nothing changes for the other members, so there is no rebalance: only the new id is stored (KIP-345,
                // KIP-814).
                let record = group.record(id, |m| m.assignment.clone());
                (before.joining, before.syncing) = (None, None);
                let rejoin = StaticRejoin {
                    group: id.to_string(),
                    instance: instance.to_string(),
                    old_id: old_id.to_string(),
                    new_id: new_id.to_string(),
                    old_leader,
                    before,
                };
                self.write(at, vec![record], false, Continuation::StaticRejoin(Box::new(rejoin)), fx);
            }
            ClassicState::CompletingRebalance if !self.rules.on(Rule::GroupStaticJoinRebalances) => {
                if let Some(waiter) = group.members.get_mut(new_id).and_then(|m| m.joining.take()) {
                    self.repeat_generation(at, id, new_id, waiter, fx);
                }
            }
            // A stable group gets here if it selects a different protocol, or if its assignment no longer fits.
            // In a group that is completing a rebalance, the leader is assigning partitions to the old member id, and
            // the new id would get none (KAFKA-9801).
            ClassicState::Stable | ClassicState::CompletingRebalance => self.prepare_rebalance(at, id, fx),
            _ => self.complete_if_all_joined(at, id, fx),
        }
    }

    /// Responds to a returning static member, whose new id is committed.
    pub(super) fn static_rejoined(&mut self, at: &StepContext<'_>, rejoin: &StaticRejoin, fx: &mut Vec<GroupEffect>) {
        let Some(Group::Classic(group)) = self.groups.get_mut(&rejoin.group) else { return };
        let is_leader = group.is_leader(&rejoin.new_id);
        let Some(member) = group.members.get_mut(&rejoin.new_id) else { return };
        let Some(waiter) = member.joining.take() else { return };
        // Its session may have ended while it waited. deviation[broker.static-rejoin-session]
        let session = Timer::session(&rejoin.group, &rejoin.new_id);
        if !self.timers.has(&session) {
            self.timers.set(session, at.now + millis(member.session_timeout));
        }
        // From version 9 on the leader can be told to skip the assignment (KIP-814). Older clients get the old leader's
        // id, so that they consider themselves followers and do not assign.
        let skips = waiter.version >= 9;
        let mut response = group.joined(&rejoin.new_id, skips && is_leader);
        match skips {
            true => response.skip_assignment = is_leader,
            false => response.leader = StrBytes::from(rejoin.old_leader.clone()),
        }
        waiter.joined(response, fx);
    }

    /// Gives a returning static member its old id back, because the new one could not be stored.
    pub(super) fn static_not_rejoined(
        &mut self,
        at: &StepContext<'_>,
        rejoin: StaticRejoin,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        let StaticRejoin { group: id, instance, old_id, new_id, old_leader, before } = rejoin;
        let Some(Group::Classic(group)) = self.groups.get_mut(&id) else { return };
        let Some(waiter) = group.members.get_mut(&new_id).and_then(|m| m.joining.take()) else { return };
        group.replace_static(&instance, &new_id, &old_id, fx);
        let timeout = millis(before.session_timeout);
        group.members.insert(old_id.clone(), before);
        self.timers.cancel(&Timer::session(&id, &new_id));
        self.timers.set(Timer::session(&id, &old_id), at.now + timeout);
        let mut response = group.joined("", false);
        response.error_code = coordinator_error(error).code();
        response.leader = StrBytes::from(old_leader);
        self.joins(&id, &old_id, Some(instance), Some(&new_id), Joining::Back, fx);
        waiter.joined(response, fx);
    }

    fn joins(
        &self,
        id: &str,
        member: &str,
        instance: Option<String>,
        replaces: Option<&str>,
        joining: Joining,
        fx: &mut Vec<GroupEffect>,
    ) {
        let (group, member, replaces) = (id.to_string(), member.to_string(), replaces.map(str::to_string));
        let event = GroupJoin { tp: self.tp, group, member, instance, replaces, joining };
        self.trace(Event::GroupJoin(event), fx);
    }

    pub(super) fn rebalance_or_complete(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<GroupEffect>) {
        match self.classic(id).is_some_and(ClassicGroup::can_rebalance) {
            true => self.prepare_rebalance(at, id, fx),
            false => self.complete_if_all_joined(at, id, fx),
        }
    }

    /// Completes the join phase if every member has joined. The first rebalance of an empty group does not end early:
    /// it waits for its initial delay, so that members which start together share one generation.
    pub(super) fn complete_if_all_joined(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<GroupEffect>) {
        let complete = self.classic(id).is_some_and(|group| {
            group.state == ClassicState::PreparingRebalance
                && group.previous != ClassicState::Empty
                && group.all_joined()
        });
        if complete {
            self.complete_join(at, id, fx);
        }
    }

    /// Starts a rebalance: the group waits for its members to join again.
    pub(super) fn prepare_rebalance(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<GroupEffect>) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        if group.state == ClassicState::CompletingRebalance {
            // The assignment that these members wait for is outdated.
            self.refuse_syncs(at, id, ResponseError::RebalanceInProgress, fx);
        }
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        group.pending_sync.clear();
        self.timers.cancel(&Timer::Sync { group: id.to_string() });
        let initial = group.state == ClassicState::Empty;
        group.turn(ClassicState::PreparingRebalance, at.wall);
        fx.push(GroupEffect::Trace(Event::GroupRebalance(GroupName { tp: self.tp, group: id.to_string() })));
        let timeout = group.rebalance_timeout();
        let delay = self.config.initial_rebalance_delay_ms;
        let join = Timer::Join { group: id.to_string() };
        match initial {
            // A step appends only once, and this step may be about to append the group's first record.
            true if delay == 0 && group.stored.is_none() => self.timers.set(join, at.now),
            true if delay == 0 => self.complete_join(at, id, fx),
            true => self.timers.set_for(join, at.now + delay, timeout.saturating_sub(delay) as TimerDetail),
            false if group.all_joined() => self.complete_join(at, id, fx),
            false => self.timers.set(join, at.now + timeout),
        }
    }

    /// The time for joining is over. While an empty group fills up, each new member extends the delay, up to the
    /// rebalance timeout.
    pub(super) fn join_time_is_over(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        left: TimerDetail,
        fx: &mut Vec<GroupEffect>,
    ) {
        let delay = self.config.initial_rebalance_delay_ms;
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        // The group may have been replaced.
        if group.state != ClassicState::PreparingRebalance {
            return;
        }
        let left = Millis::try_from(left).unwrap_or(0);
        if group.previous == ClassicState::Empty && group.new_member_added && left != 0 {
            group.new_member_added = false;
            let more = delay.min(left);
            let timer = Timer::Join { group: id.to_string() };
            return self.timers.set_for(timer, at.now + more, left.saturating_sub(delay) as TimerDetail);
        }
        self.complete_join(at, id, fx);
    }

    /// Starts a generation with the members that have joined, and with the static members that may stay.
    pub(super) fn complete_join(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<GroupEffect>) {
        self.timers.cancel(&Timer::Join { group: id.to_string() });
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let rules = self.rules;
        // Static members keep their place until their session ends (KIP-345).
        let is_late =
            |m: &&ClassicMember| !rules.holds(Rule::GroupJoinDropsAbsent, m.joining.is_some() || m.instance.is_some());
        let late: Vec<String> = group.members.values().filter(is_late).map(|m| m.id.clone()).collect();
        for member in &late {
            group.remove(member);
            self.timers.cancel(&Timer::session(id, member));
        }
        if !group.elect_joined_leader() && !group.members.is_empty() {
            // Only static members that have not joined are left: keep waiting.
            let again = at.now + group.rebalance_timeout().max(WAIT_AGAIN);
            self.timers.set(Timer::Join { group: id.to_string() }, again);
            if !late.is_empty() {
                // These removals are normally implied by the event of the new generation. No generation starts here, so
                // they need their own event.
                self.removed(id, &late, None, fx);
            }
            return;
        }
        group.new_member_added = false;
        group.next_generation(at.wall, self.rules);
        fx.push(GroupEffect::Trace(Event::GroupGeneration(group.traced(at, self.tp, id))));
        // An empty generation has no SyncGroup that would store it.
        if group.state == ClassicState::Empty {
            let record = group.record(id, |_| Bytes::new());
            return self.write(at, vec![record], false, Continuation::Nothing, fx);
        }
        self.store_generation(at, id, fx);
    }

    pub(super) fn classic_session_is_over(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        member_id: &str,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        if group.pending_join.remove(member_id) {
            if group.state == ClassicState::PreparingRebalance && group.all_joined() {
                self.complete_join(at, id, fx);
            }
            return;
        }
        if group.members.get(member_id).is_none_or(ClassicMember::is_waiting) {
            return;
        }
        self.drop_member(id, member_id, fx);
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        match group.state {
            ClassicState::Stable | ClassicState::CompletingRebalance => self.rebalance_or_complete(at, id, fx),
            ClassicState::PreparingRebalance if group.all_joined() => self.complete_join(at, id, fx),
            _ => {}
        }
    }

    /// Removes a member, and refuses its waiting requests.
    pub(super) fn drop_member(&mut self, id: &str, member_id: &str, fx: &mut Vec<GroupEffect>) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        self.timers.cancel(&Timer::session(id, member_id));
        let Some(member) = group.remove(member_id) else { return };
        self.removed(id, &[member_id.to_string()], None, fx);
        if let Some(waiter) = member.joining {
            waiter.not_joined("", ResponseError::UnknownMemberId, fx);
        }
        if let Some(waiter) = member.syncing {
            waiter.not_synced(ResponseError::UnknownMemberId, fx);
        }
    }
}

/// Whether the group has room for the member. A known member keeps its place (group.max.size, KIP-389).
fn may_join(group: &ClassicGroup, member_id: &str, max_size: usize) -> bool {
    let known = group.members.get(member_id);
    match group.state {
        ClassicState::Empty => true,
        ClassicState::PreparingRebalance => known.is_some_and(|m| m.joining.is_some()) || group.joining() < max_size,
        _ => known.is_some() || group.members.len() < max_size,
    }
}

/// Version 0 has no rebalance timeout, and uses the session timeout.
pub(super) fn rebalance_timeout(request: &JoinGroupRequest, version: i16) -> i32 {
    if version == 0 { request.session_timeout_ms } else { request.rebalance_timeout_ms }
}

impl ClassicGroup {
    /// Updates the member from its request; an older request that still waits is refused.
    fn update_member(&mut self, id: &str, request: &JoinGroupRequest, waiter: Waiter, fx: &mut Vec<GroupEffect>) {
        let Some(member) = self.members.get_mut(id) else { return };
        member.protocols = protocols(request);
        member.rebalance_timeout = rebalance_timeout(request, waiter.version);
        member.session_timeout = request.session_timeout_ms;
        if let Some(older) = member.joining.replace(waiter) {
            older.not_joined(id, ResponseError::RebalanceInProgress, fx);
        }
    }

    /// Removes this JoinGroup request from the member that waits with it. Returns whether the request was still
    /// waiting.
    fn take_joining(&mut self, waiter: &Waiter) -> bool {
        let mut members = self.members.values_mut();
        members.find_map(|m| m.joining.take_if(|joining| joining == waiter)).is_some()
    }

    /// Gives the static member a new member id; requests that wait under the old one are fenced.
    fn replace_static(&mut self, instance: &str, old_id: &str, new_id: &str, fx: &mut Vec<GroupEffect>) {
        let Some(mut member) = self.members.remove(old_id) else { return };
        if let Some(waiter) = member.joining.take() {
            waiter.not_joined(old_id, ResponseError::FencedInstanceId, fx);
        }
        if let Some(waiter) = member.syncing.take() {
            waiter.not_synced(ResponseError::FencedInstanceId, fx);
        }
        self.pending_sync.remove(old_id);
        member.id = new_id.to_string();
        self.members.insert(new_id.to_string(), member);
        if self.is_leader(old_id) {
            self.leader = Some(new_id.to_string());
        }
        self.static_members.insert(instance.to_string(), new_id.to_string());
    }
}
