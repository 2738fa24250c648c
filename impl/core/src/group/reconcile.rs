//! Moves members towards their target assignments: they first give up partitions, and get only free ones
//! (`CurrentAssignmentBuilder`).

use std::collections::BTreeMap;

use bellwether_trace::{Rule, TopicId};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::Assignment;

use super::consumer::{ConsumerGroup, ConsumerMember, MemberState};
use crate::Rules;

/// The member's next step towards `target`, which belongs to `target_epoch`. `owned` lists the partitions that the
/// member reports, if it does. FENCED_MEMBER_EPOCH if it must rejoin.
pub(super) fn reconcile(
    group: &ConsumerGroup,
    member: &ConsumerMember,
    target_epoch: i32,
    target: &Assignment,
    owned: Option<&Assignment>,
    rules: Rules,
) -> Result<ConsumerMember, ResponseError> {
    let next = || next_assignment(group, member, target_epoch, target, owned, rules);
    let reads_on = |of: &Assignment| rules.on(Rule::AssignmentRevokeFirst) && owns_any(owned, of);
    Ok(match member.state {
        MemberState::Stable if member.epoch == target_epoch => member.clone(),
        MemberState::Stable => next(),
        // The member has not yet confirmed that it gave up those partitions, so it may still read them.
        MemberState::UnrevokedPartitions if reads_on(&member.pending_revocation) => member.clone(),
        MemberState::UnrevokedPartitions | MemberState::UnreleasedPartitions => next(),
        MemberState::Unknown => match owned {
            Some(owned) if owned.is_empty() => next(),
            _ => return Err(ResponseError::FencedMemberEpoch),
        },
    })
}

/// Extends a revocation in progress to the partitions outside `topics`, the member's new subscription (ascending).
pub(super) fn revoke_unsubscribed(member: &mut ConsumerMember, topics: &[TopicId], rules: Rules) {
    if member.state != MemberState::UnrevokedPartitions || !rules.on(Rule::AssignmentRevokeUnsubscribed) {
        return;
    }
    member.assigned.retain(|topic, partitions| {
        let stays = topics.binary_search(&TopicId(topic.as_u128())).is_ok();
        if !stays {
            member.pending_revocation.entry(*topic).or_default().append(partitions);
            member.previous_epoch = member.epoch;
        }
        stays
    });
}

/// Whether the member reports any partition of `of`. A heartbeat without a list of partitions proves nothing, so the
/// member is assumed to have them.
fn owns_any(owned: Option<&Assignment>, of: &Assignment) -> bool {
    let Some(owned) = owned else { return true };
    owned.iter().any(|(topic, partitions)| of.get(topic).is_some_and(|p| !p.is_disjoint(partitions)))
}

fn next_assignment(
    group: &ConsumerGroup,
    member: &ConsumerMember,
    target_epoch: i32,
    target: &Assignment,
    owned: Option<&Assignment>,
    rules: Rules,
) -> ConsumerMember {
    // The member's partitions are split into those that stay, and those that it must give up.
    let mut assigned: Assignment = BTreeMap::new();
    let mut to_revoke: Assignment = BTreeMap::new();
    for (topic, partitions) in &member.assigned {
        for partition in partitions {
            let stays = target.get(topic).is_some_and(|p| p.contains(partition));
            let place = if stays { &mut assigned } else { &mut to_revoke };
            place.entry(*topic).or_default().insert(*partition);
        }
    }
    // Of the rest of its target, the member may take only what no other member holds.
    let mut unreleased = false;
    let mut fresh: Assignment = BTreeMap::new();
    for (topic, partitions) in target {
        for partition in partitions {
            if assigned.get(topic).is_some_and(|p| p.contains(partition)) {
                continue;
            }
            // A partition that the member itself was to give up, and gets back, need not be released first
            // (KAFKA-19449).
            let gives_up = member.pending_revocation.get(topic).is_some_and(|p| p.contains(partition));
            let free = gives_up || !group.is_owned(topic, *partition);
            match rules.holds(Rule::AssignmentReleaseFirst, free) {
                false => unreleased = true,
                true => {
                    fresh.entry(*topic).or_default().insert(*partition);
                }
            }
        }
    }
    let mut next = ConsumerMember { previous_epoch: member.epoch, ..member.clone() };
    if !to_revoke.is_empty() && rules.on(Rule::AssignmentRevokeFirst) && owns_any(owned, &to_revoke) {
        next.state = MemberState::UnrevokedPartitions;
        // Revocation comes first, and the member keeps its epoch until then. So a partition changes hands only with a
        // change of epoch, which fences the former owner's late commits.
        next.epoch = if rules.on(Rule::AssignmentOldEpoch) { member.epoch } else { target_epoch };
        // For the same reason, its epoch ends here if an earlier revocation does. Each of the two revocations has its
        // own target, so the member stays behind the newer one.
        let has_revoked = !member.pending_revocation.is_empty() && member.epoch > 0;
        if has_revoked && next.epoch < target_epoch && rules.on(Rule::AssignmentNextEpoch) {
            next.epoch += 1;
        }
        (next.assigned, next.pending_revocation) = (assigned, to_revoke);
        return next;
    }
    for (topic, mut partitions) in fresh {
        assigned.entry(topic).or_default().append(&mut partitions);
    }
    next.state = if unreleased { MemberState::UnreleasedPartitions } else { MemberState::Stable };
    next.epoch = target_epoch;
    (next.assigned, next.pending_revocation) = (assigned, BTreeMap::new());
    next
}
