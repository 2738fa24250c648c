//! Converts a coordinator's state to trace events.

use bellwether_trace::{
    ErrorCode, Event, GroupAssignment, GroupHeartbeat, GroupLoad, GroupMember, GroupOffset, GroupOwners, LoadedGroup,
    LoadedMember, Status, Target, TopicId, TopicPartition,
};
use bellwether_wire::coordinator::{Assignment, ConsumerAssignment};
use bellwether_wire::{ResponseError, Uuid};
use bytes::Bytes;

use super::classic::{CONSUMER, ClassicGroup, ClassicMember};
use super::consumer::{ConsumerMember, MemberState};
use super::messages::{GroupEffect, StepContext};
use super::migrate::by_id;
use super::{Group, GroupCoordinator};

pub(super) fn topic_partition(topic: Uuid, partition: i32) -> TopicPartition {
    TopicPartition { topic: TopicId(topic.as_u128()), partition }
}

/// The partitions of an assignment, ascending.
pub(super) fn partitions(assignment: &Assignment) -> Vec<TopicPartition> {
    let of = |(topic, partitions): (&Uuid, &std::collections::BTreeSet<i32>)| {
        let topic = *topic;
        partitions.iter().map(move |p| topic_partition(topic, *p)).collect::<Vec<_>>()
    };
    assignment.iter().flat_map(of).collect()
}

/// The errors that appear in traces because they are part of the group protocol. Invalid requests have no event.
pub(super) fn refusal(error: ResponseError) -> Option<ErrorCode> {
    Some(match error {
        ResponseError::IllegalGeneration => ErrorCode::IllegalGeneration,
        ResponseError::UnknownMemberId => ErrorCode::UnknownMemberId,
        ResponseError::RebalanceInProgress => ErrorCode::RebalanceInProgress,
        ResponseError::FencedInstanceId => ErrorCode::FencedInstanceId,
        ResponseError::FencedMemberEpoch => ErrorCode::FencedMemberEpoch,
        ResponseError::UnreleasedInstanceId => ErrorCode::UnreleasedInstanceId,
        ResponseError::StaleMemberEpoch => ErrorCode::StaleMemberEpoch,
        _ => return None,
    })
}

impl ConsumerMember {
    pub(super) fn traced(&self) -> GroupMember {
        GroupMember {
            epoch: self.epoch,
            previous: self.previous_epoch,
            status: match self.state {
                MemberState::Stable | MemberState::Unknown => Status::Stable,
                MemberState::UnrevokedPartitions => Status::Unrevoked,
                MemberState::UnreleasedPartitions => Status::Unreleased,
            },
            assigned: partitions(&self.assigned),
            revoking: partitions(&self.pending_revocation),
            classic: self.about.classic.is_some(),
        }
    }
}

impl ClassicGroup {
    /// Decodes an assignment for this generation, given in the order of the member ids. None unless the members are
    /// consumers, and all shares can be decoded.
    pub(super) fn traced_assignment<'a>(
        &self,
        at: &StepContext<'_>,
        id: &str,
        shares: impl Iterator<Item = (&'a String, &'a Bytes)>,
    ) -> Option<GroupAssignment> {
        if self.protocol_type.as_deref() != Some(CONSUMER) {
            return None;
        }
        let mut members = Vec::new();
        for (member, share) in shares {
            let decoded = ConsumerAssignment::decode(share).ok()?;
            let mut partitions = partitions(&by_id(at, &decoded.partitions));
            partitions.retain(|p| p.partition >= 0);
            if !partitions.is_empty() {
                members.push(Target { member: member.clone(), partitions });
            }
        }
        Some(GroupAssignment { group: id.to_owned(), generation: self.generation, members })
    }
}

impl GroupCoordinator {
    pub(super) fn trace(&self, event: Event, fx: &mut Vec<GroupEffect>) {
        fx.push(GroupEffect::Trace(event));
    }

    /// The event of a heartbeat before it has any consequences.
    pub(super) fn heartbeat_event(&self, id: &str, member: &str, instance: Option<&str>, epoch: i32) -> GroupHeartbeat {
        GroupHeartbeat {
            tp: self.tp,
            group: id.to_string(),
            member: member.to_string(),
            instance: instance.map(str::to_string),
            epoch,
            owned: None,
            error: ErrorCode::None,
            unsubscribed: false,
            about: false,
            group_epoch: None,
            target: None,
            state: None,
        }
    }

    /// The event that follows [`GroupCoordinator::load_event`], with the assignments of the classic groups.
    pub(super) fn owners_event(&self, at: &StepContext<'_>) -> Event {
        let assignments = self.groups.iter().filter_map(|(id, group)| match group {
            Group::Classic(group) => {
                group.traced_assignment(at, id, group.members.values().map(|m| (&m.id, &m.assignment)))
            }
            Group::Consumer(_) => None,
        });
        Event::GroupOwners(GroupOwners {
            tp: self.tp,
            assignments: assignments.filter(|a| !a.members.is_empty()).collect(),
        })
    }

    /// The event of a coordinator that has read its log, with its whole state.
    pub(super) fn load_event(&self) -> Event {
        let groups = self.groups.iter().map(|(id, group)| {
            let (consumer, epoch, members) = match group {
                Group::Classic(group) => {
                    let member = |m: &ClassicMember| LoadedMember {
                        member: m.id.clone(),
                        instance: m.instance.clone(),
                        state: None,
                    };
                    (false, group.generation, group.members.values().map(member).collect())
                }
                Group::Consumer(group) => {
                    let member = |m: &ConsumerMember| LoadedMember {
                        member: m.id.clone(),
                        instance: m.about.instance_id.clone(),
                        state: Some(m.traced()),
                    };
                    (true, group.epoch, group.members.values().map(|m| member(m)).collect())
                }
            };
            let offset = |(_, partition, value): (&str, i32, &bellwether_wire::coordinator::OffsetValue)| GroupOffset {
                partition: topic_partition(value.topic_id, partition),
                offset: value.offset,
            };
            let mut offsets: Vec<GroupOffset> = self.offsets.of(id).map(offset).collect();
            offsets.sort_unstable();
            LoadedGroup { group: id.clone(), consumer, epoch, members, offsets }
        });
        Event::GroupLoad(GroupLoad {
            tp: self.tp,
            leader_epoch: self.leader_epoch,
            log_end: self.commits.end(),
            groups: groups.collect(),
        })
    }
}
