//! The consumers that have asked to join each group, and the partitions that they got.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_wire::coordinator::{ConsumerAssignment, Subscription};
use bellwether_wire::tree::Struct;
use bellwether_wire::{ApiKey, ResponseError, Uuid};

use super::{Activity, entry};
use crate::summary::{ConnectionState, RequestSummary};

/// The most members that are kept of a group. The oldest make room.
const MAX_MEMBERS: usize = 256;

#[derive(Clone, Default)]
pub(crate) struct Group {
    /// By client id, when it last looked for the coordinator.
    pub searches: BTreeMap<String, u64>,
    /// When a request last went to the coordinator, or 0.
    pub contacted_ms: u64,
    /// When a client that is no member last asked for its offsets or its description, or 0.
    pub inspected_ms: u64,
    /// When an offset was last committed, or 0.
    pub committed_ms: u64,
    /// Oldest first.
    pub members: Vec<Member>,
}

/// A consumer in a group. It stays the same if it joins again under another member id.
#[derive(Clone, Default)]
pub(crate) struct Member {
    pub id: String,
    pub client: String,
    /// Its latest connection to the coordinator.
    pub connection: ConnectionState,
    /// When it first asked to join. 0 if that was before the last reset.
    pub joined_ms: u64,
    /// When it last asked to join.
    pub rejoined_ms: u64,
    pub last_ms: u64,
    /// When it last got an assignment, even an empty one. Otherwise 0.
    pub assigned_ms: u64,
    /// When it last committed offsets, or 0.
    pub committed_ms: u64,
    /// Whether it has left, has been told that it is not a member, or was refused when it last asked to join.
    pub is_out: bool,
    /// When it last left because it had not polled within max.poll.interval.ms, or 0.
    pub poll_timeout_ms: u64,
    /// Whether its assignments cannot be followed, as for a member of a share group or a worker of Kafka Connect.
    pub is_special: bool,
    pub subscription: BTreeSet<String>,
    /// All partitions that it has been assigned at some time, each with the time until which it had it.
    pub partitions: BTreeMap<(String, i32), u64>,
}

impl Group {
    fn member(&mut self, summary: &RequestSummary) -> Option<&mut Member> {
        let by_id = self.members.iter().rposition(|member| summary.members.contains(&member.id));
        let is_same = |member: &Member| {
            member.client == summary.client
                && (member.connection == summary.connection_state
                    || (member.is_out && (member.joined_ms == 0 || member.assigned_ms == 0)))
        };
        let at = by_id.or_else(|| self.members.iter().rposition(is_same))?;
        self.members.get_mut(at)
    }
}

fn is_from_member(api: ApiKey) -> bool {
    use ApiKey::{ConsumerGroupHeartbeat, Heartbeat, JoinGroup, LeaveGroup, ShareGroupHeartbeat, SyncGroup};
    matches!(api, JoinGroup | SyncGroup | Heartbeat | LeaveGroup | ConsumerGroupHeartbeat | ShareGroupHeartbeat)
}

impl Activity {
    pub(super) fn begin_in_group(&mut self, summary: &RequestSummary, request: &Struct, now: u64) {
        let Some(id) = &summary.group else { return };
        let group = entry(&mut self.groups, id.clone(), &mut self.entries);
        if summary.api == ApiKey::FindCoordinator {
            *entry(&mut group.searches, summary.client.clone(), &mut self.entries) = now;
            return;
        }
        group.contacted_ms = now;
        if !is_from_member(summary.api) && (summary.api != ApiKey::OffsetCommit || summary.members.is_empty()) {
            let inspects = [ApiKey::OffsetFetch, ApiKey::DescribeGroups, ApiKey::ConsumerGroupDescribe];
            if inspects.contains(&summary.api) && group.member(summary).is_none() {
                group.inspected_ms = now;
            }
            return;
        }
        if group.member(summary).is_none() && !summary.leaves {
            if group.members.len() == MAX_MEMBERS {
                group.members.remove(0);
            }
            // A member id that we have not seen handed out is from before the reset.
            let is_old = self.follows_reset
                && !summary.members.is_empty()
                && (!summary.joins || summary.api == ApiKey::JoinGroup);
            let (client, connection) = (summary.client.clone(), summary.connection_state.clone());
            group.members.push(Member {
                client,
                connection,
                joined_ms: if is_old { 0 } else { now },
                ..Member::default()
            });
            self.entries += 1;
        }
        let Some(member) = group.member(summary) else { return };
        (member.connection, member.last_ms) = (summary.connection_state.clone(), now);
        member.id = summary.members.first().unwrap_or(&member.id).clone();
        // A member of KIP-848 may name its topics only after it has joined, and need not ask for their metadata.
        if summary.api == ApiKey::ConsumerGroupHeartbeat {
            for name in summary.topics.iter().filter(|name| member.subscription.insert((*name).clone())) {
                entry(&mut self.topics, name.clone(), &mut self.entries).subscribed_ms = now;
            }
        }
        if summary.joins {
            (member.rejoined_ms, member.is_out) = (now, false);
            member.is_special = summary.api == ApiKey::ShareGroupHeartbeat
                || request.text("protocol_type").is_some_and(|kind| kind != "consumer");
            let metadata =
                request.structs("protocols").next().map(|protocol| protocol.bytes("metadata").concat().into());
            let subscribed = metadata.and_then(|metadata| Subscription::topics(&metadata).ok());
            member.subscription = subscribed.unwrap_or_else(|| summary.topics.iter().cloned().collect());
            self.entries += member.subscription.len();
        } else if summary.leaves {
            member.is_out = true;
            // Java's consumer gives its reason (KIP-800).
            if request.structs("members").any(|own| own.text("reason").is_some_and(|why| why.contains("poll timeout")))
            {
                member.poll_timeout_ms = now;
            }
        }
    }

    pub(super) fn responded_in_group(
        &mut self,
        summary: &RequestSummary,
        response: &Struct,
        topic_name: &dyn Fn(Uuid) -> Option<String>,
        now: u64,
    ) {
        let Some(group) = summary.group.as_ref().and_then(|id| self.groups.get_mut(id)) else { return };
        let commits = matches!(summary.api, ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit) && summary.took_effect;
        if commits {
            group.committed_ms = now;
        }
        let Some(member) = group.member(summary) else { return };
        if commits {
            member.committed_ms = now;
        }
        if !is_from_member(summary.api) {
            return;
        }
        member.id = response.text("member_id").filter(|id| !id.is_empty()).unwrap_or(&member.id).to_owned();
        let errors = summary.reported_errors.as_deref().unwrap_or_default();
        member.is_out |= errors.contains(&ResponseError::UnknownMemberId.code());
        // After a refusal, as while the coordinator loads, a client may start over on another connection.
        member.is_out |= summary.joins && errors.iter().any(|code| *code != ResponseError::MemberIdRequired.code());
        // The assignment can come before any response has named the topic's id.
        let only_topic = member.subscription.first().filter(|_| member.subscription.len() == 1).cloned();
        let topic_name = |id| topic_name(id).or(only_topic.clone());
        let Some(assigned) = assignment(summary.api, response, &topic_name).filter(|_| errors.is_empty()) else {
            return;
        };
        let known = member.partitions.len();
        member.assigned_ms = now;
        member.partitions.values_mut().for_each(|until_ms| *until_ms = now.min(*until_ms));
        for (topic, index) in assigned {
            member.is_special |= topic.is_none();
            member.partitions.extend(topic.map(|topic| ((topic, index), u64::MAX)));
        }
        self.entries += member.partitions.len() - known;
    }
}

/// The partitions in a response, if it carries an assignment. A topic is `None` if its id is unknown.
fn assignment(
    api: ApiKey,
    response: &Struct,
    topic_name: &dyn Fn(Uuid) -> Option<String>,
) -> Option<Vec<(Option<String>, i32)>> {
    if api == ApiKey::SyncGroup {
        let topics = ConsumerAssignment::decode(&response.bytes("assignment").concat().into()).ok()?.partitions;
        return Some(
            topics.iter().flat_map(|(topic, all)| all.iter().map(|index| (Some(topic.clone()), *index))).collect(),
        );
    }
    let partitions = |topic: &Struct| {
        let name = topic.id("topic_id").and_then(topic_name);
        Vec::from_iter(topic.ints("partitions").map(|index| (name.clone(), index as i32)))
    };
    Some(response.child("assignment")?.structs("topic_partitions").flat_map(partitions).collect())
}
