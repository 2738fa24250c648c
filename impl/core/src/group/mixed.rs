//! Members of the classic protocol in a consumer group (KIP-848, `classicGroupJoinToConsumerGroup` and similar). They
//! see each member epoch as a generation. The coordinator assigns the partitions, and there is no leader.

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{ClassicMemberMetadata, MemberMetadataValue, Subscription};
use bellwether_wire::messages::{
    HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, SyncGroupRequest, SyncGroupResponse,
};
use bellwether_wire::{ResponseError, StrBytes};
use bytes::Bytes;

use super::classic::{CONSUMER, not_joined};
use super::consumer::{ConsumerGroup, ConsumerMember, MemberState};
use super::heartbeat::{MemberReport, Written, replace_static};
use super::join::{KNOWS_MEMBER_IDS, protocols, rebalance_timeout};
use super::messages::{Caller, GroupEffect, GroupResponse, MigrationPolicy, StepContext};
use super::migrate::{by_id, encode_assignment};
use super::timers::Timer;
use super::trace::partitions as traced;
use super::{GroupCoordinator, millis};
use crate::{Millis, Rules};

/// Why a JoinGroup is refused, and the member id for the response.
pub(super) type NotJoined = (ResponseError, String);

impl GroupCoordinator {
    /// JoinGroup works like a heartbeat. The member's subscription lists the partitions that it owns.
    pub(super) fn join_consumer_group(
        &mut self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &JoinGroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<Written, NotJoined> {
        let id = request.group_id.as_str();
        let Some(before) = self.consumer(id) else { return Err((ResponseError::UnknownMemberId, String::new())) };
        let mut group = before.clone();
        let comes = request.member_id.is_empty();
        let member_id = if comes { caller.fresh.to_string() } else { request.member_id.to_string() };
        let refuse = |error| Err((error, String::new()));
        if self.config.consumer_migration_policy == MigrationPolicy::Disabled {
            return refuse(ResponseError::InconsistentGroupProtocol);
        }
        if !group.has_room(self.config.consumer_max_size, &member_id, request.group_instance_id.as_deref()) {
            return refuse(ResponseError::GroupMaxSizeReached);
        }
        let protocols = protocols(request);
        let accepted = protocols.first().filter(|_| group.accepts(&request.protocol_type, &protocols));
        let Some((_, metadata)) = accepted else { return refuse(ResponseError::InconsistentGroupProtocol) };
        let instance = request.group_instance_id.as_deref();
        if comes && instance.is_none() && caller.version >= KNOWS_MEMBER_IDS {
            return Err((ResponseError::MemberIdRequired, member_id));
        }
        let mut records = Vec::new();
        let known = match instance {
            None => group.member(&member_id).cloned(),
            Some(instance) => group.static_member(instance).cloned(),
        };
        let member = match known {
            Some(old) if instance.is_some() && comes => {
                let mut rest = group.clone();
                rest.members.remove(&old.id);
                // The last member of the newer protocol is replaced, so its successor must join the resulting classic
                // group.
                if self.would_downgrade(&group, &rest) {
                    let records = self.fence_consumer_members(at, id, &[old.id], fx);
                    return Ok((records, GroupResponse::Join(not_joined("", ResponseError::RebalanceInProgress))));
                }
                replace_static(&mut group, id, &old, &member_id, &mut records)
            }
            Some(member) if !self.rules.holds(Rule::MemberInstanceFenced, member.id == member_id) => {
                return refuse(ResponseError::FencedInstanceId);
            }
            Some(member) => member,
            None if instance.is_some() && !comes => return refuse(ResponseError::UnknownMemberId),
            None => ConsumerMember::new(&member_id),
        };
        let Ok(subscription) = Subscription::decode(metadata) else {
            return refuse(ResponseError::InconsistentGroupProtocol);
        };
        let about = MemberMetadataValue {
            instance_id: instance.map(str::to_string),
            rack_id: subscription.rack.or_else(|| member.about.rack_id.clone()),
            client_id: caller.client_id.clone(),
            client_host: caller.client_host.clone(),
            subscribed_topic_names: subscription.topics.into_iter().collect(),
            subscribed_topic_regex: None,
            rebalance_timeout_ms: rebalance_timeout(request, caller.version),
            server_assignor: member.about.server_assignor.clone(),
            classic: Some(ClassicMemberMetadata { session_timeout_ms: request.session_timeout_ms, protocols }),
        };
        let owned = by_id(at, &subscription.owned);
        let mut event = self.heartbeat_event(id, &member.id, instance, member.epoch);
        event.owned = Some(traced(&owned));
        let report = MemberReport { group, before: member, about, owned: Some(owned), records, event };
        let advanced = self.advance(at, id, report, fx);
        let (records, member) = advanced.map_err(|refusal| (refusal.0, String::new()))?;
        let mut response = JoinGroupResponse::default();
        response.member_id = StrBytes::from(member.id.clone());
        response.generation_id = member.epoch;
        response.protocol_type = Some(StrBytes::from_static_str(CONSUMER));
        response.protocol_name = member.classic_protocol().map(|name| StrBytes::from(name.to_string()));
        Ok((records, GroupResponse::Join(response)))
    }

    /// SyncGroup: returns the member's assignment.
    pub(super) fn sync_consumer_group(
        &mut self,
        at: &StepContext<'_>,
        request: &SyncGroupRequest,
    ) -> Result<GroupResponse, ResponseError> {
        let id = request.group_id.as_str();
        let group = self.consumer(id).ok_or(ResponseError::UnknownMemberId)?;
        let member = group.classic_member(&request.member_id, request.group_instance_id.as_deref(), self.rules)?;
        if !self.rules.holds(Rule::GroupSyncGeneration, request.generation_id == member.epoch) {
            return Err(ResponseError::IllegalGeneration);
        }
        let differs = |sent: &Option<StrBytes>, is: Option<&str>| sent.as_ref().is_some_and(|sent| is != Some(sent));
        if differs(&request.protocol_type, Some(CONSUMER)) || differs(&request.protocol_name, member.classic_protocol())
        {
            return Err(ResponseError::InconsistentGroupProtocol);
        }
        let turn = Timer::turn(id, &member.id);
        // A member behind the group epoch must join again. The exception is a member that has partitions to give up: it
        // stays in its old epoch, and this response tells it which.
        if group.epoch > member.epoch && member.state != MemberState::UnrevokedPartitions {
            let until = at.now + millis(member.about.rebalance_timeout_ms);
            self.timers.set_if_absent(turn, until);
            return Err(ResponseError::RebalanceInProgress);
        }
        let (session, until) = (Timer::session(id, &member.id), at.now + self.session_timeout(at, id, member));
        let mut response = SyncGroupResponse::default();
        (response.protocol_type, response.protocol_name) =
            (request.protocol_type.clone(), request.protocol_name.clone());
        let classic = member.about.classic.as_ref().and_then(|c| c.protocols.first());
        response.assignment =
            classic.map(|(_, metadata)| encode_assignment(at, &member.assigned, metadata)).unwrap_or_default();
        self.timers.cancel(&turn);
        self.timers.set(session, until);
        Ok(GroupResponse::Sync(response))
    }

    /// Heartbeat: REBALANCE_IN_PROGRESS if the member can make progress by joining again.
    pub(super) fn heartbeat_in_consumer_group(
        &mut self,
        at: &StepContext<'_>,
        request: &HeartbeatRequest,
    ) -> Result<(), ResponseError> {
        let id = request.group_id.as_str();
        let group = self.consumer(id).ok_or(ResponseError::UnknownMemberId)?;
        let member = group.classic_member(&request.member_id, request.group_instance_id.as_deref(), self.rules)?;
        if !self.rules.holds(Rule::GroupHeartbeatGeneration, request.generation_id == member.epoch) {
            return Err(ResponseError::IllegalGeneration);
        }
        let joins_again = group.epoch > member.epoch
            || match member.state {
                MemberState::UnrevokedPartitions => true,
                MemberState::UnreleasedPartitions => !group.waits_for_others(member),
                MemberState::Stable | MemberState::Unknown => false,
            };
        let (session, until) = (Timer::session(id, &member.id), at.now + self.session_timeout(at, id, member));
        let (turn, in_time) = (Timer::turn(id, &member.id), at.now + millis(member.about.rebalance_timeout_ms));
        self.timers.set(session, until);
        match joins_again {
            true => {
                self.timers.set_if_absent(turn, in_time);
                Err(ResponseError::RebalanceInProgress)
            }
            false => Ok(()),
        }
    }

    /// How long a member may be silent: classic members set their own timeout.
    pub(super) fn session_timeout(&self, at: &StepContext<'_>, group: &str, member: &ConsumerMember) -> Millis {
        match &member.about.classic {
            Some(classic) => millis(classic.session_timeout_ms),
            None => self.config.session_timeout_ms(at, group),
        }
    }
}

impl ConsumerMember {
    /// The protocol reported to a classic member as selected, from those that it supports.
    fn classic_protocol(&self) -> Option<&str> {
        let classic = self.about.classic.as_ref()?;
        classic.protocols.first().map(|(name, _)| name.as_str())
    }
}

impl ConsumerGroup {
    /// Whether a member with these protocols has one in common with all classic members.
    fn accepts(&self, protocol_type: &str, protocols: &[(String, Bytes)]) -> bool {
        let classic: Vec<_> = self.members.values().filter_map(|m| m.about.classic.as_ref()).collect();
        protocol_type == CONSUMER
            && protocols.iter().any(|(name, _)| classic.iter().all(|c| c.protocols.iter().any(|(n, _)| n == name)))
    }

    /// Finds a member of the classic protocol. UNKNOWN_MEMBER_ID if there is none, or if it uses the newer protocol.
    /// FENCED_INSTANCE_ID if its instance id has passed to another member.
    fn classic_member(&self, id: &str, instance: Option<&str>, rules: Rules) -> Result<&ConsumerMember, ResponseError> {
        let member = match instance {
            None => self.member(id),
            Some(instance) => self.static_member(instance),
        };
        let member = member.ok_or(ResponseError::UnknownMemberId)?;
        if !rules.holds(Rule::MemberInstanceFenced, member.id == id) {
            return Err(ResponseError::FencedInstanceId);
        }
        member.about.classic.as_ref().map(|_| member).ok_or(ResponseError::UnknownMemberId)
    }

    /// Whether another member still has a partition of this member's target.
    fn waits_for_others(&self, member: &ConsumerMember) -> bool {
        let has = |topic, p| member.assigned.get(topic).is_some_and(|of| of.contains(p));
        let mut target = self.target.get(&member.id).into_iter().flatten();
        target.any(|(topic, of)| of.iter().any(|p| !has(topic, p) && self.is_owned(topic, *p)))
    }
}
