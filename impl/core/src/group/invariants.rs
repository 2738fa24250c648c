//! What is true of a coordinator and its groups between any two steps.

use std::collections::BTreeSet;

use super::classic::{ClassicGroup, ClassicMember, ClassicState};
use super::consumer::{ConsumerGroup, ConsumerMember, MemberState};
use super::timers::{Timer, Timers};
use super::{Continuation, Group, GroupCoordinator};
use crate::invariants::{CHECKED, first_broken};

pub(super) fn first(coordinator: &GroupCoordinator, unanswered: usize) -> Option<&'static str> {
    let GroupCoordinator { groups, timers, commits, .. } = coordinator;
    let of_group = |(id, group): (&String, &Group)| match group {
        Group::Classic(group) => of_classic(id, group, timers),
        Group::Consumer(group) => of_consumer(id, group, timers),
    };
    groups.iter().take(CHECKED).find_map(of_group).or(first_broken([
        (timers.keeps_invariant(), "a timer has one time"),
        (
            !coordinator.shares.keys().take(CHECKED).any(|id| groups.contains_key(id)),
            "no share group has the name of another group",
        ),
        (timers.has(&Timer::Expiration), "offsets will expire"),
        (coordinator.offsets.keeps_invariant(|id| groups.contains_key(id)), "an offset belongs to a group"),
        (coordinator.pending.keeps_invariant(), "a pending offset belongs to a transaction"),
        (
            coordinator.uncommitted.keeps_invariant(commits.committed_end()),
            "replaced values are forgotten after the commit",
        ),
        (
            waiters(coordinator).is_none_or(|waiters| waiters == unanswered),
            "each request that waits will get a response",
        ),
    ]))
}

/// The number of requests that the coordinator holds. None if it has too many groups, members or writes to count.
fn waiters(coordinator: &GroupCoordinator) -> Option<usize> {
    let of_continuation = |then: &Continuation| match then {
        Continuation::Reply(..)
        | Continuation::Stored(..)
        | Continuation::Fetched { .. }
        | Continuation::Loaded { .. } => 1,
        Continuation::Generation(generation) => generation.joins.len(),
        _ => 0,
    };
    let of_member = |member: &ClassicMember| member.joining.iter().chain(&member.syncing).count();
    let of_group = |group: &Group| match group {
        Group::Classic(group) => few(group.members.values()).map(|members| members.map(of_member).sum()),
        Group::Consumer(_) => Some(0),
    };
    let members: Option<usize> = few(coordinator.groups.values())?.map(of_group).sum();
    let writes: usize = few(coordinator.commits.waiting())?.map(of_continuation).sum();
    Some(members? + coordinator.held.waiting() + writes)
}

fn few<I: ExactSizeIterator>(all: I) -> Option<I> {
    (all.len() <= CHECKED).then_some(all)
}

fn of_classic(id: &str, group: &ClassicGroup, timers: &Timers) -> Option<&'static str> {
    let (state, members) = (group.state, || group.members.values().take(CHECKED));
    let has_instance = |(instance, id): (&String, &String)| {
        group.members.get(id).is_some_and(|member| member.instance.as_ref() == Some(instance))
    };
    let is_listed = |member: &ClassicMember| member.instance.iter().all(|own| group.static_members.contains_key(own));
    let has_leader = group.leader.as_ref().is_some_and(|leader| group.members.contains_key(leader));
    let has_session = |member: &String| timers.has(&Timer::session(id, member));
    let has_timer = match state {
        ClassicState::PreparingRebalance => timers.has(&Timer::Join { group: id.to_owned() }),
        _ => group.pending_sync.is_empty() || timers.has(&Timer::Sync { group: id.to_owned() }),
    };
    let has_generation = matches!(state, ClassicState::CompletingRebalance | ClassicState::Stable);
    let is_waiting_in_vain = |member: &ClassicMember| match state {
        ClassicState::CompletingRebalance => member.joining.is_some(),
        _ => member.syncing.is_some(),
    };
    first_broken([
        (state != ClassicState::Empty || group.members.is_empty(), "an empty group has no members"),
        (group.members.is_empty() || has_leader, "a group with members has a leader"),
        (!has_generation || has_leader && group.protocol.is_some(), "a generation has a leader and a protocol"),
        (!has_generation || members().all(|member| !member.is_new), "no member of a generation is new"),
        (has_generation || group.pending_sync.is_empty(), "only a generation has members that must sync"),
        (group.pending_sync.iter().take(CHECKED).all(|id| group.members.contains_key(id)), "only a member must sync"),
        (members().all(|member| !group.pending_join.contains(&member.id)), "no member is still pending"),
        (group.static_members.iter().take(CHECKED).all(has_instance), "an instance id belongs to a member that has it"),
        (members().all(is_listed), "a static member is known by its instance id"),
        (!members().any(is_waiting_in_vain), "a member waits only for the next phase of its group"),
        (members().all(|member| member.is_waiting() || has_session(&member.id)), "a member has a session"),
        (group.pending_join.iter().take(CHECKED).all(has_session), "an unused member id expires"),
        (has_timer, "a rebalance has a deadline"),
    ])
}

fn of_consumer(id: &str, group: &ConsumerGroup, timers: &Timers) -> Option<&'static str> {
    let members = || group.members.values().take(CHECKED);
    let topics = members().flat_map(|member| member.assigned.iter().chain(&member.pending_revocation));
    let mut partitions =
        topics.flat_map(|(topic, partitions)| partitions.iter().take(CHECKED).map(move |partition| (topic, partition)));
    let mut owned = BTreeSet::new();
    let mut revoking = members().filter(|member| member.state == MemberState::UnrevokedPartitions && member.epoch >= 0);
    let has_pattern = |member: &ConsumerMember, pattern| member.about.subscribed_topic_regex.as_ref() == Some(pattern);
    let is_used = |pattern| few(group.members.values()).is_none_or(|mut all| all.any(|m| has_pattern(m, pattern)));
    let mut patterns = members().filter_map(|member| member.about.subscribed_topic_regex.as_ref());
    first_broken([
        (group.assignment_epoch <= group.epoch, "no target assignment is ahead of its group"),
        (members().all(|member| member.epoch <= group.assignment_epoch), "no member is ahead of the target assignment"),
        (partitions.all(|partition| owned.insert(partition)), "a partition has one owner"),
        (group.target.keys().take(CHECKED).all(|id| group.members.contains_key(id)), "only a member has a target"),
        (members().all(|member| timers.has(&Timer::session(id, &member.id))), "a member has a session"),
        (revoking.all(|member| timers.has(&Timer::rebalance(id, &member.id))), "a revocation has a deadline"),
        (group.patterns.keys().take(CHECKED).all(is_used), "a member subscribes to each pattern"),
        (patterns.all(|pattern| group.patterns.contains_key(pattern)), "each pattern is resolved"),
    ])
}
