//! What is true of a group between any two steps of its coordinator.

use std::collections::BTreeSet;

use super::Group;
use super::classic::{ClassicGroup, ClassicState};
use super::consumer::ConsumerGroup;
use crate::invariants::{CHECKED, first_broken};

impl Group {
    pub(super) fn broken_invariant(&self) -> Option<&'static str> {
        match self {
            Group::Classic(group) => of_classic(group),
            Group::Consumer(group) => of_consumer(group),
        }
    }
}

fn of_classic(group: &ClassicGroup) -> Option<&'static str> {
    let has_instance = |(instance, id): (&String, &String)| {
        group.members.get(id).is_some_and(|member| member.instance.as_ref() == Some(instance))
    };
    let has_leader = group.leader.as_ref().is_some_and(|leader| group.members.contains_key(leader));
    first_broken([
        (group.state != ClassicState::Empty || group.members.is_empty(), "an empty group has no members"),
        (
            group.state != ClassicState::Stable || has_leader && group.protocol.is_some(),
            "a stable group has a leader and a protocol",
        ),
        (group.static_members.iter().take(CHECKED).all(has_instance), "an instance id belongs to a member that has it"),
    ])
}

fn of_consumer(group: &ConsumerGroup) -> Option<&'static str> {
    let members = || group.members.values().take(CHECKED);
    let topics = members().flat_map(|member| member.assigned.iter().chain(&member.pending_revocation));
    let mut partitions =
        topics.flat_map(|(topic, partitions)| partitions.iter().take(CHECKED).map(move |partition| (topic, partition)));
    let mut owned = BTreeSet::new();
    first_broken([
        (group.assignment_epoch <= group.epoch, "no target assignment is ahead of its group"),
        (members().all(|member| member.epoch <= group.assignment_epoch), "no member is ahead of the target assignment"),
        (partitions.all(|partition| owned.insert(partition)), "a partition has one owner"),
    ])
}
