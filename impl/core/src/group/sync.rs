//! SyncGroup and Heartbeat of the classic protocol (GroupMetadataManager.classicGroupSync, classicGroupHeartbeat).

use std::collections::BTreeMap;

use bellwether_trace::{ErrorCode, Event, GroupAssign, GroupStable, GroupSync, Rule};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::{HeartbeatRequest, HeartbeatResponse, SyncGroupRequest};
use bytes::Bytes;

use super::classic::{ClassicGroup, ClassicState, Waiter};
use super::messages::{Caller, GroupEffect, GroupRequest, GroupResponse, StepContext};
use super::timers::{Timer, TimerDetail};
use super::trace::refusal;
use super::{Continuation, Group, GroupCoordinator, millis};
use crate::Token;
use crate::host::coordinator_error;

/// The first version in which clients must name the protocol (KIP-559).
const NAMES_ITS_PROTOCOL: i16 = 5;

impl GroupCoordinator {
    pub(super) fn sync(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        request: SyncGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let waiter = Waiter { token, version: caller.version };
        let id = request.group_id.to_string();
        let member_id = request.member_id.to_string();
        if self.consumer(&id).is_some() {
            let synced = check_request(caller, &request).and_then(|()| self.sync_consumer_group(at, &request));
            let outcome = synced.map(|response| (Vec::new(), response));
            return self.reply(at, token, outcome.map_err(|error| GroupRequest::Sync(request).refuse(error)), fx);
        }
        let checked = self.check_sync(caller, &request);
        let assigns = self.classic(&id).is_some_and(|group| group.awaits_assignment(&member_id, self.rules));
        // A SyncGroup gets a trace event if it has the leader's assignment, names a wrong generation, or is refused
        // with an error that the model covers.
        let shows = |group: &ClassicGroup| match checked {
            Ok(()) => assigns || group.generation != request.generation_id,
            Err(error) => refusal(error).is_some(),
        };
        if self.classic(&id).is_some_and(shows) {
            let event = GroupSync {
                tp: self.tp,
                group: id.clone(),
                member: member_id.clone(),
                instance: request.group_instance_id.as_ref().map(|i| i.to_string()),
                generation: request.generation_id,
                error: checked.err().and_then(refusal).unwrap_or(ErrorCode::None),
            };
            self.trace(Event::GroupSync(event), fx);
        }
        if let Err(error) = checked {
            return waiter.not_synced(error, fx);
        }
        let Some(Group::Classic(group)) = self.groups.get_mut(&id) else { return };
        group.pending_sync.remove(&member_id);
        if group.pending_sync.is_empty() {
            self.timers.cancel(&Timer::Sync { group: id.clone() });
        }
        let Some(member) = group.members.get_mut(&member_id) else {
            return waiter.not_synced(ResponseError::UnknownMemberId, fx);
        };
        if group.state == ClassicState::Stable {
            let response = group.members.get(&member_id).map(|m| group.assigned(m)).unwrap_or_default();
            // A stable group's assignment is committed, unless it comes from the loaded log: the next coordinator may
            // lack that record, and could reuse the same generation for another assignment.
            let Some(end) = self.commits.uncommitted_load() else { return waiter.synced(response, fx) };
            let assignment = GroupStable { tp: self.tp, group: id, generation: group.generation, end };
            let then = Continuation::Loaded { token, response: GroupResponse::Sync(response), assignment };
            return self.write(at, Vec::new(), false, then, fx);
        }
        // Every member waits here until the leader's assignment is committed.
        if let Some(older) = member.syncing.replace(waiter) {
            older.not_synced(ResponseError::RebalanceInProgress, fx);
        }
        if !assigns {
            return;
        }
        let start = *group.assigned_at.get_or_insert(self.commits.end());
        let mut assignment: BTreeMap<String, Bytes> = BTreeMap::new();
        for given in request.assignments {
            assignment.insert(given.member_id.to_string(), given.assignment);
        }
        let record = group.record(&id, |m| assignment.get(&m.id).cloned().unwrap_or_default());
        if let Some(traced) = group.traced_assignment(at, &id, assignment.iter()) {
            fx.push(GroupEffect::Trace(Event::GroupAssign(GroupAssign { tp: self.tp, assignment: traced })));
        }
        let then = Continuation::Sync { group: id, generation: group.generation, start, assignment };
        self.write(at, vec![record], false, then, fx);
    }

    fn check_sync(&self, caller: &Caller, request: &SyncGroupRequest) -> Result<(), ResponseError> {
        check_request(caller, request)?;
        let group = self.classic(&request.group_id).ok_or(ResponseError::UnknownMemberId)?;
        group.check_member(&request.member_id, request.group_instance_id.as_deref(), self.rules)?;
        if !self.rules.holds(Rule::GroupSyncGeneration, request.generation_id == group.generation) {
            return Err(ResponseError::IllegalGeneration);
        }
        let differs = |sent: Option<&str>, is: Option<&str>| sent.is_some() && is.is_some() && sent != is;
        if differs(request.protocol_type.as_deref(), group.protocol_type.as_deref())
            || differs(request.protocol_name.as_deref(), group.protocol.as_deref())
        {
            return Err(ResponseError::InconsistentGroupProtocol);
        }
        match group.state {
            ClassicState::Empty => Err(ResponseError::UnknownMemberId),
            ClassicState::PreparingRebalance => Err(ResponseError::RebalanceInProgress),
            ClassicState::CompletingRebalance | ClassicState::Stable => Ok(()),
        }
    }

    /// Applies a committed assignment, if the group still waits for it in that generation.
    pub(super) fn synced(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        (generation, start): (i32, i64),
        assignment: BTreeMap<String, Bytes>,
        end: i64,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        // Another rebalance may have begun while the record was being replicated. The assignment is then for other
        // members.
        let awaited = group.state == ClassicState::CompletingRebalance && group.assigned_at == Some(start);
        if !self.rules.holds(Rule::GroupStableSameGeneration, awaited) {
            return;
        }
        let event = GroupStable { tp: self.tp, group: id.to_string(), generation, end };
        fx.push(GroupEffect::Trace(Event::GroupStable(event)));
        for member in group.members.values_mut() {
            member.assignment = assignment.get(&member.id).cloned().unwrap_or_default();
        }
        group.turn(ClassicState::Stable, at.wall);
        let ids: Vec<String> = group.members.keys().cloned().collect();
        for member_id in ids {
            let Some(member) = group.members.get_mut(&member_id) else { continue };
            let Some(waiter) = member.syncing.take() else { continue };
            let timeout = millis(member.session_timeout);
            let response = group.members.get(&member_id).map(|m| group.assigned(m)).unwrap_or_default();
            waiter.synced(response, fx);
            self.timers.set(Timer::session(id, &member_id), at.now + timeout);
        }
    }

    pub(super) fn not_synced(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        start: i64,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(group) = self.classic(id) else { return };
        if group.state != ClassicState::CompletingRebalance || group.assigned_at != Some(start) {
            return;
        }
        self.refuse_syncs(at, id, coordinator_error(error), fx);
        self.rebalance_or_complete(at, id, fx);
    }

    /// The assignment of this generation has failed: responds to the members that wait for it with the error. The
    /// members' previous assignments are kept, because cooperative consumers (KIP-429) still read those partitions, and
    /// an upgrade to a consumer group needs to know who reads what.
    pub(super) fn refuse_syncs(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        for member in group.members.values_mut() {
            if let Some(waiter) = member.syncing.take() {
                waiter.not_synced(error, fx);
                self.timers.set(Timer::session(id, &member.id), at.now + millis(member.session_timeout));
            }
        }
    }

    /// Drops members that have joined but not asked for their assignment (GroupMetadataManager.expirePendingSync).
    pub(super) fn sync_time_is_over(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        generation: TimerDetail,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let rebalances = matches!(group.state, ClassicState::CompletingRebalance | ClassicState::Stable);
        if generation != TimerDetail::from(group.generation) || !rebalances || group.pending_sync.is_empty() {
            return;
        }
        for member_id in std::mem::take(&mut group.pending_sync) {
            self.drop_member(id, &member_id, fx);
        }
        self.prepare_rebalance(at, id, fx);
    }

    pub(super) fn heartbeat(
        &mut self,
        at: &StepContext<'_>,
        request: &HeartbeatRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> GroupResponse {
        let respond = |error: Option<ResponseError>| {
            GroupResponse::Heartbeat(HeartbeatResponse::default().with_error_code(error.map_or(0, |e| e.code())))
        };
        if self.consumer(&request.group_id).is_some() {
            return respond(self.heartbeat_in_consumer_group(at, request).err());
        }
        let error = self.check_heartbeat(request).err();
        // A valid heartbeat in the current generation needs no trace event, because it adds nothing to the group's
        // other events.
        let tells = |group: &ClassicGroup| match error {
            None | Some(ResponseError::RebalanceInProgress) => group.generation != request.generation_id,
            Some(error) => refusal(error).is_some(),
        };
        if self.classic(&request.group_id).is_some_and(tells) {
            let (member, instance) = (request.member_id.as_str(), request.group_instance_id.as_deref());
            let mut event = self.heartbeat_event(&request.group_id, member, instance, request.generation_id);
            event.error = error.and_then(refusal).unwrap_or(ErrorCode::None);
            self.trace(Event::GroupHeartbeat(event), fx);
        }
        let lives = matches!(error, None | Some(ResponseError::RebalanceInProgress));
        if lives && let Some(member) = self.classic(&request.group_id).and_then(|g| g.members.get(&*request.member_id))
        {
            let session = Timer::session(&request.group_id, &member.id);
            let until = at.now + millis(member.session_timeout);
            self.timers.set(session, until);
        }
        respond(error)
    }

    fn check_heartbeat(&self, request: &HeartbeatRequest) -> Result<(), ResponseError> {
        if request.group_id.is_empty() {
            return Err(ResponseError::InvalidGroupId);
        }
        let group: &ClassicGroup = self.classic(&request.group_id).ok_or(ResponseError::UnknownMemberId)?;
        group.check_member(&request.member_id, request.group_instance_id.as_deref(), self.rules)?;
        if !self.rules.holds(Rule::GroupHeartbeatGeneration, request.generation_id == group.generation) {
            return Err(ResponseError::IllegalGeneration);
        }
        match group.state {
            ClassicState::Empty => Err(ResponseError::UnknownMemberId),
            ClassicState::PreparingRebalance => Err(ResponseError::RebalanceInProgress),
            // While the group completes a rebalance, the member has already joined and only waits for its assignment.
            ClassicState::CompletingRebalance | ClassicState::Stable => Ok(()),
        }
    }
}

/// The checks of a SyncGroup that do not depend on the group.
fn check_request(caller: &Caller, request: &SyncGroupRequest) -> Result<(), ResponseError> {
    let unnamed = request.protocol_type.is_none() || request.protocol_name.is_none();
    if caller.version >= NAMES_ITS_PROTOCOL && unnamed {
        return Err(ResponseError::InconsistentGroupProtocol);
    }
    match request.group_id.is_empty() {
        true => Err(ResponseError::InvalidGroupId),
        false => Ok(()),
    }
}
