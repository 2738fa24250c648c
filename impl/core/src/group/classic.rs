//! A group of the classic protocol: its members, and the requests that wait (`ClassicGroup`, `ClassicGroupMember`).
//!
//! The coordinator does not assign partitions here. It gathers the members, picks one as the **leader**, and passes
//! that member's assignment on to the others. Each such rebalance starts a new **generation**.
//!
//! # States
//!
//! ```text
//!            a member joins                      all have joined, or time is up
//! Empty ─────────────────────▶ PreparingRebalance ────────────────────────────▶ CompletingRebalance
//!   ▲                             │   ▲    ▲                                       │         │
//!   └───── no member is left ─────┘   │    └───────── the members change ──────────┘         │ the assignment
//!                                     │                                                      ▼ is committed
//!                                     └────── the members change, or the leader joins ──── Stable
//! ```
//!
//! # The normal path
//!
//! 1. A client sends JoinGroup, and the group starts to rebalance (`join.rs`). The other members learn that from
//!    REBALANCE_IN_PROGRESS in a heartbeat response, and join again.
//! 2. The coordinator holds all JoinGroup requests until every member has sent one. Then it starts the next generation,
//!    stores its number, and responds (`generation.rs`). The leader's response lists the members and their subscriptions.
//! 3. Each member sends SyncGroup, and the leader's request has the assignment (`sync.rs`). The coordinator writes the
//!    group to its log.
//! 4. Once that record is committed, the group is stable, and each member gets its part of the assignment.
//!
//! Only stable and empty groups are written. A failover during a rebalance therefore goes back to the last stored
//! generation, and the members join again.
//!
//! A **static** member has a group.instance.id (KIP-345). If its process restarts while the group is stable, it gets a
//! new member id and its old assignment, usually without a rebalance.
//!
//! # What can go wrong
//!
//! - **A member misses a rebalance.** Its requests name an old generation, and are refused (`group.new-generation`,
//!   `group.heartbeat-generation`, `group.sync-generation`, `offsets.commit-generation`).
//! - **A member never joins again.** It is removed after the rebalance timeout, unless it is static
//!   (`group.join-drops-absent`).
//! - **The members change while the assignment is being replicated.** That assignment is discarded
//!   (`group.stable-same-generation`). A static member that returns with a new id in that time is such a change
//!   (`group.static-join-rebalances`).
//! - **The leader sends a second assignment while the first is being replicated.** The members would get the first, and
//!   the next coordinator would load the second. So the second is ignored (`group.one-assignment`).
//! - **A request or a member is from a generation that a failover has lost.** No later generation has that number, so
//!   the checks above refuse it (`group.store-generation`).
//! - **A new coordinator finds an assignment that is not committed.** It sends that assignment to no member before the
//!   commit (`group.sync-committed`).
//! - **A member's topics or owned partitions change.** The group rebalances (`group.changed-join`), also if the member is
//!   static and has restarted (`group.changed-return`). A member that has missed a generation must first give up
//!   its partitions (`group.missed-generation`).
//! - **Two processes have the same instance id.** The later one replaces the earlier one, which is fenced
//!   (`member.instance-fenced`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{ClassicMemberValue, GroupMetadataValue, GroupRecord, Subscription};
use bellwether_wire::messages::join_group_response::JoinGroupResponseMember;
use bellwether_wire::messages::{JoinGroupResponse, SyncGroupResponse};
use bellwether_wire::{ResponseError, StrBytes};
use bytes::Bytes;

use super::messages::{GroupEffect, GroupResponse};
use super::millis;
use crate::{Millis, Rules, Token};

/// The protocol type of consumers.
pub(super) const CONSUMER: &str = "consumer";

/// The state of a group. There is no state Dead: a deleted group is not in the map.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ClassicState {
    Empty,
    /// Waits for members to join.
    PreparingRebalance,
    /// All have joined; waits for the leader's assignment.
    CompletingRebalance,
    Stable,
}

impl ClassicState {
    pub(super) fn name(self) -> &'static str {
        match self {
            ClassicState::Empty => "Empty",
            ClassicState::PreparingRebalance => "PreparingRebalance",
            ClassicState::CompletingRebalance => "CompletingRebalance",
            ClassicState::Stable => "Stable",
        }
    }
}

/// A request that waits for its response, with its version.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Waiter {
    pub(super) token: Token,
    pub(super) version: i16,
}

impl Waiter {
    pub(super) fn joined(&self, response: JoinGroupResponse, fx: &mut Vec<GroupEffect>) {
        fx.push(GroupEffect::Reply { token: self.token, response: GroupResponse::Join(response) });
    }

    pub(super) fn not_joined(&self, member: &str, error: ResponseError, fx: &mut Vec<GroupEffect>) {
        self.joined(not_joined(member, error), fx);
    }

    pub(super) fn synced(&self, response: SyncGroupResponse, fx: &mut Vec<GroupEffect>) {
        fx.push(GroupEffect::Reply { token: self.token, response: GroupResponse::Sync(response) });
    }

    pub(super) fn not_synced(&self, error: ResponseError, fx: &mut Vec<GroupEffect>) {
        self.synced(SyncGroupResponse::default().with_error_code(error.code()), fx);
    }
}

/// The response to a failed JoinGroup.
pub(super) fn not_joined(member: &str, error: ResponseError) -> JoinGroupResponse {
    let mut response = JoinGroupResponse::default();
    response.error_code = error.code();
    response.member_id = StrBytes::from(member.to_string());
    response.generation_id = -1;
    response.protocol_name = None;
    response
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ClassicMember {
    pub(super) id: String,
    pub(super) instance: Option<String>,
    pub(super) client_id: String,
    pub(super) client_host: String,
    pub(super) rebalance_timeout: i32,
    pub(super) session_timeout: i32,
    /// Protocol names and the member's metadata for them, the preferred one first.
    pub(super) protocols: Vec<(String, Bytes)>,
    pub(super) assignment: Bytes,
    pub(super) joining: Option<Waiter>,
    pub(super) syncing: Option<Waiter>,
    /// It has not been in any generation yet.
    pub(super) is_new: bool,
}

impl ClassicMember {
    pub(super) fn metadata(&self, protocol: &str) -> Bytes {
        self.protocols.iter().find(|(name, _)| name == protocol).map(|(_, m)| m.clone()).unwrap_or_default()
    }

    pub(super) fn supports(&self, protocol: &str) -> bool {
        self.protocols.iter().any(|(name, _)| name == protocol)
    }

    /// Whether the member's session cannot expire, because it waits for a JoinGroup or SyncGroup response. That does
    /// not apply to a new member, whose client may have gone for good.
    pub(super) fn is_waiting(&self) -> bool {
        !self.is_new && (self.joining.is_some() || self.syncing.is_some())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ClassicGroup {
    pub(super) state: ClassicState,
    pub(super) previous: ClassicState,
    /// The time of the last state change, in ms since 1970.
    pub(super) since: Option<i64>,
    pub(super) protocol_type: Option<String>,
    pub(super) protocol: Option<String>,
    pub(super) generation: i32,
    /// A later generation that an earlier coordinator has begun. The next generation skips its number.
    pub(super) lost_generation: Option<i32>,
    /// The group's last record in the log.
    pub(super) stored: Option<Box<GroupMetadataValue>>,
    pub(super) leader: Option<String>,
    pub(super) members: BTreeMap<String, ClassicMember>,
    /// Member ids by group.instance.id.
    pub(super) static_members: BTreeMap<String, String>,
    /// Ids given to new members that have not joined with them yet.
    pub(super) pending_join: BTreeSet<String>,
    /// Members of this generation that have not sent SyncGroup yet.
    pub(super) pending_sync: BTreeSet<String>,
    /// The end of the log when the leader's assignment for this generation was sent to it. Unlike the generation, it
    /// distinguishes the group from a deleted one of the same name.
    pub(super) assigned_at: Option<i64>,
    /// The generation is the epoch of a former consumer group, which its members need not have reached.
    pub(super) is_downgraded: bool,
    /// A member has joined during the initial delay.
    pub(super) new_member_added: bool,
    /// The members' subscribed topics, if they are consumers with valid consumer metadata.
    pub(super) subscribed: Option<BTreeSet<String>>,
}

impl ClassicGroup {
    pub(super) fn new(wall: i64) -> ClassicGroup {
        ClassicGroup {
            state: ClassicState::Empty,
            previous: ClassicState::Empty,
            since: Some(wall),
            protocol_type: None,
            protocol: None,
            generation: 0,
            lost_generation: None,
            stored: None,
            leader: None,
            members: BTreeMap::new(),
            static_members: BTreeMap::new(),
            pending_join: BTreeSet::new(),
            pending_sync: BTreeSet::new(),
            assigned_at: None,
            is_downgraded: false,
            new_member_added: false,
            subscribed: None,
        }
    }

    /// The group in a record: Empty or Stable, since no other state is written.
    pub(super) fn from_record(value: GroupMetadataValue) -> ClassicGroup {
        let state = if value.members.is_empty() { ClassicState::Empty } else { ClassicState::Stable };
        let mut group = ClassicGroup {
            state,
            previous: state,
            stored: Some(Box::new(value.clone())),
            lost_generation: value.latest_generation,
            since: Some(value.current_state_timestamp).filter(|since| *since >= 0),
            protocol_type: Some(value.protocol_type).filter(|t| !t.is_empty()),
            protocol: value.protocol,
            generation: value.generation,
            is_downgraded: value.current_state_timestamp < 0,
            leader: value.leader,
            ..ClassicGroup::new(0)
        };
        let protocol = group.protocol.clone().unwrap_or_default();
        for m in value.members {
            let rebalance_timeout = if m.rebalance_timeout < 0 { m.session_timeout } else { m.rebalance_timeout };
            if let Some(instance) = &m.group_instance_id {
                group.static_members.insert(instance.clone(), m.member_id.clone());
            }
            let member = ClassicMember {
                id: m.member_id.clone(),
                instance: m.group_instance_id,
                client_id: m.client_id,
                client_host: m.client_host,
                rebalance_timeout,
                session_timeout: m.session_timeout,
                protocols: vec![(protocol.clone(), m.subscription)],
                assignment: m.assignment,
                joining: None,
                syncing: None,
                is_new: false,
            };
            group.members.insert(m.member_id, member);
        }
        group.subscribed = group.subscribed_topics();
        group
    }

    /// The record of the group with these assignments.
    pub(super) fn record(&self, id: &str, assignment: impl Fn(&ClassicMember) -> Bytes) -> GroupRecord {
        let protocol = self.protocol.as_deref().unwrap_or("");
        let member = |m: &ClassicMember| ClassicMemberValue {
            member_id: m.id.clone(),
            group_instance_id: m.instance.clone(),
            client_id: m.client_id.clone(),
            client_host: m.client_host.clone(),
            rebalance_timeout: m.rebalance_timeout,
            session_timeout: m.session_timeout,
            subscription: m.metadata(protocol),
            assignment: assignment(m),
        };
        let value = GroupMetadataValue {
            protocol_type: self.protocol_type.clone().unwrap_or_default(),
            generation: self.generation,
            protocol: self.protocol.clone(),
            leader: self.leader.clone(),
            current_state_timestamp: self.since.unwrap_or(-1),
            members: self.members.values().map(member).collect(),
            latest_generation: self.lost_generation,
        };
        GroupRecord::GroupMetadata { group: id.to_string(), value: Some(value) }
    }

    pub(super) fn turn(&mut self, state: ClassicState, wall: i64) {
        (self.previous, self.state, self.since) = (self.state, state, Some(wall));
    }

    pub(super) fn can_rebalance(&self) -> bool {
        self.state != ClassicState::PreparingRebalance
    }

    pub(super) fn is_leader(&self, member: &str) -> bool {
        self.leader.as_deref() == Some(member)
    }

    /// Whether the group waits for an assignment from this member.
    pub(super) fn awaits_assignment(&self, member: &str, rules: Rules) -> bool {
        self.state == ClassicState::CompletingRebalance
            && self.is_leader(member)
            && rules.holds(Rule::GroupOneAssignment, self.assigned_at.is_none())
    }

    /// The longest rebalance timeout of any member.
    pub(super) fn rebalance_timeout(&self) -> Millis {
        self.members.values().map(|m| millis(m.rebalance_timeout)).max().unwrap_or(0)
    }

    pub(super) fn all_joined(&self) -> bool {
        self.pending_join.is_empty() && self.members.values().all(|m| m.joining.is_some())
    }

    pub(super) fn joining(&self) -> usize {
        self.members.values().filter(|m| m.joining.is_some()).count()
    }

    /// Whether a member with these protocols has one in common with all the others.
    pub(super) fn accepts<'a>(&self, protocol_type: &str, mut protocols: impl Iterator<Item = &'a str>) -> bool {
        if self.state == ClassicState::Empty {
            return !protocol_type.is_empty() && protocols.next().is_some();
        }
        self.protocol_type.as_deref() == Some(protocol_type)
            && protocols.any(|name| self.members.values().all(|m| m.supports(name)))
    }

    pub(super) fn add(&mut self, member: ClassicMember, protocol_type: &str) {
        if self.members.is_empty() {
            self.protocol_type = Some(protocol_type.to_string());
        }
        if let Some(instance) = &member.instance {
            self.static_members.insert(instance.clone(), member.id.clone());
        }
        self.leader.get_or_insert_with(|| member.id.clone());
        self.pending_join.remove(&member.id);
        self.members.insert(member.id.clone(), member);
    }

    pub(super) fn remove(&mut self, id: &str) -> Option<ClassicMember> {
        self.pending_join.remove(id);
        self.pending_sync.remove(id);
        let member = self.members.remove(id)?;
        if let Some(instance) = &member.instance
            && self.static_members.get(instance).map(String::as_str) == Some(id)
        {
            self.static_members.remove(instance);
        }
        if self.is_leader(id) {
            self.leader = self.members.keys().next().cloned();
        }
        Some(member)
    }

    /// FENCED_INSTANCE_ID if the instance has a different member id, UNKNOWN_MEMBER_ID if there is no such member
    /// (KIP-345).
    pub(super) fn check_member(&self, id: &str, instance: Option<&str>, rules: Rules) -> Result<(), ResponseError> {
        if let Some(instance) = instance {
            match self.static_members.get(instance) {
                None => return Err(ResponseError::UnknownMemberId),
                Some(owner) if owner == id => {}
                Some(_) if rules.on(Rule::MemberInstanceFenced) => return Err(ResponseError::FencedInstanceId),
                // In the mutant, the fenced member is mistaken for its successor.
                Some(_) => return Ok(()),
            }
        }
        match self.members.contains_key(id) {
            true => Ok(()),
            false => Err(ResponseError::UnknownMemberId),
        }
    }

    /// Keeps the leader if it has joined. Otherwise a member that has joined becomes the leader. False if no member has
    /// joined.
    pub(super) fn elect_joined_leader(&mut self) -> bool {
        let Some(leader) = &self.leader else { return false };
        if self.members.get(leader).is_some_and(|m| m.joining.is_some()) {
            return true;
        }
        let joined = self.members.values().find(|m| m.joining.is_some()).map(|m| m.id.clone());
        match joined {
            Some(id) => {
                self.leader = Some(id);
                true
            }
            None => false,
        }
    }

    /// Selects the protocol that most members prefer among those that all support; ties go to the first by name.
    pub(super) fn select_protocol(&self) -> Option<String> {
        let mut votes: BTreeMap<&str, usize> = BTreeMap::new();
        for member in self.members.values() {
            let common = |name: &&str| self.members.values().all(|m| m.supports(name));
            let vote = member.protocols.iter().map(|(name, _)| name.as_str()).find(common)?;
            *votes.entry(vote).or_default() += 1;
        }
        let most = *votes.values().max()?;
        votes.into_iter().find(|(_, count)| *count == most).map(|(name, _)| name.to_string())
    }

    pub(super) fn next_generation(&mut self, wall: i64, rules: Rules) {
        let latest = self.lost_generation.take().unwrap_or(self.generation);
        self.generation =
            if rules.on(Rule::GroupNewGeneration) { latest.wrapping_add(1).max(0) } else { latest.max(1) };
        self.protocol = self.select_protocol();
        self.subscribed = self.subscribed_topics();
        let state = if self.members.is_empty() { ClassicState::Empty } else { ClassicState::CompletingRebalance };
        self.turn(state, wall);
        self.pending_sync.clear();
        self.assigned_at = None;
        self.is_downgraded = false;
    }

    /// The response to a member that has joined; `with_members` adds the member list for the leader.
    pub(super) fn joined(&self, id: &str, with_members: bool) -> JoinGroupResponse {
        let mut response = JoinGroupResponse::default();
        response.member_id = StrBytes::from(id.to_string());
        response.generation_id = self.generation;
        response.protocol_name = self.protocol.clone().map(StrBytes::from);
        response.protocol_type = self.protocol_type.clone().map(StrBytes::from);
        response.leader = StrBytes::from(self.leader.clone().unwrap_or_default());
        if with_members {
            let protocol = self.protocol.as_deref().unwrap_or("");
            let member = |m: &ClassicMember| {
                let mut member = JoinGroupResponseMember::default();
                member.member_id = StrBytes::from(m.id.clone());
                member.group_instance_id = m.instance.clone().map(StrBytes::from);
                member.metadata = m.metadata(protocol);
                member
            };
            response.members = self.members.values().map(member).collect();
        }
        response
    }

    pub(super) fn assigned(&self, member: &ClassicMember) -> SyncGroupResponse {
        let mut response = SyncGroupResponse::default();
        response.protocol_name = self.protocol.clone().map(StrBytes::from);
        response.protocol_type = self.protocol_type.clone().map(StrBytes::from);
        response.assignment = member.assignment.clone();
        response
    }

    /// Responds to all waiting requests with this error.
    pub(super) fn refuse_all(&mut self, error: ResponseError, fx: &mut Vec<GroupEffect>) {
        for member in self.members.values_mut() {
            if let Some(waiter) = member.joining.take() {
                waiter.not_joined(&member.id, error, fx);
            }
            if let Some(waiter) = member.syncing.take() {
                waiter.not_synced(error, fx);
            }
        }
    }

    /// The topics that the members of a consumer group subscribe to, from their metadata. None if the group has another
    /// protocol type, or a member's metadata is invalid.
    pub(super) fn subscribed_topics(&self) -> Option<BTreeSet<String>> {
        if self.protocol_type.as_deref() != Some(CONSUMER) {
            return None;
        }
        if self.members.is_empty() {
            return Some(BTreeSet::new());
        }
        let protocol = self.protocol.as_deref()?;
        let mut topics = BTreeSet::new();
        for member in self.members.values() {
            topics.append(&mut Subscription::topics(&member.metadata(protocol)).ok()?);
        }
        Some(topics)
    }

    pub(super) fn is_subscribed(&self, topic: &str) -> bool {
        match &self.subscribed {
            Some(topics) => topics.contains(topic),
            None => self.protocol_type.as_deref() == Some(CONSUMER),
        }
    }
}
