//! Evaluates the invariants of groups on a step that the model's guards have allowed.
//!
//! The invariants assume clients that commit only what they read, and leaders that give each partition to one member.
//! A real application may do otherwise. That is no fault of the coordinator, so it violates nothing here.

use bellwether_trace::{ErrorCode, Event, GroupHeartbeat, Invariant, OffsetCommit, Status, TopicPartition};

use super::state::Group;

/// An invariant that is false, and why.
pub(crate) type Violation = (Invariant, String);

/// The invariants that are false after this event. `group` is the event's group before it.
pub(super) fn violated(group: Option<&Group>, event: &Event) -> Vec<Violation> {
    match (event, group) {
        (Event::GroupHeartbeat(e), _) => heartbeat(group.filter(|g| g.consumer).unwrap_or(&Group::default()), e),
        (Event::OffsetCommit(e), Some(group)) => commit(group, e),
        (Event::TxnOffsetCommit(e), Some(group)) => commit(group, &e.commit),
        _ => Vec::new(),
    }
}

fn heartbeat(group: &Group, e: &GroupHeartbeat) -> Vec<Violation> {
    let Some(after) = &e.state else { return Vec::new() };
    let (member, epoch) = (&e.member, after.epoch);
    // A static member that joins takes over the partitions of the bearer of its instance id.
    let bearer = group.bearer(member, e.instance.as_deref()).unwrap_or(member);
    let (target_epoch, target) = match &e.target {
        Some(new) => {
            (e.group_epoch.unwrap_or(group.epoch), new.iter().find(|t| t.member == *member).map(|t| &t.partitions))
        }
        None => (group.target_epoch, group.target.get(bearer)),
    };
    let mut found = Vec::new();
    let rival = |p: &TopicPartition| Some((*p, group.owners.get(p).filter(|owner| *owner != bearer)?));
    if let Some((p, owner)) = after.assigned.iter().chain(&after.revoking).find_map(rival) {
        found.push((Invariant::AssignedOnce, format!("{member} gets {p}, which {owner} has")));
    }
    if let Some(p) = after.assigned.iter().chain(target.into_iter().flatten()).find(|p| group.is_unsubscribed(p)) {
        found.push((Invariant::AssignedSubscribed, format!("{member} is assigned {p}, but does not subscribe to it")));
    }
    let has_target = after.assigned.iter().eq(target.into_iter().flatten()) && after.revoking.is_empty();
    if after.status == Status::Stable && epoch == target_epoch && !has_target {
        found.push((Invariant::StableGroupValid, format!("{member} is stable without its target assignment")));
    }
    if epoch > target_epoch {
        found
            .push((Invariant::EpochCommitted, format!("{member} is ahead of the target assignment of {target_epoch}")));
    }
    if e.epoch > 0 && epoch < e.epoch {
        found.push((Invariant::MemberEpochForward, format!("{member} goes back from epoch {} to {epoch}", e.epoch)));
    }
    found
}

fn commit(group: &Group, e: &OffsetCommit) -> Vec<Violation> {
    // A commit without an epoch comes from an operator, or from a consumer that assigns partitions itself.
    if e.error != ErrorCode::None || e.epoch < 0 {
        return Vec::new();
    }
    let sender = group.members.get(&e.member);
    let current = sender.filter(|m| e.epoch == if group.consumer { m.state.epoch } else { group.epoch });
    // With its current epoch, a member is itself to blame for a partition that it never had in that epoch.
    let is_stolen =
        |p: &TopicPartition| !sender.is_some_and(|m| m.has(p)) && current.is_none_or(|m| m.lost_in_epoch.contains(p));
    let mut found = Vec::new();
    for o in e.offsets.iter().filter(|o| is_stolen(&o.partition)) {
        let (member, p) = (&e.member, o.partition);
        found
            .push((Invariant::OffsetsByOwner, format!("{member} commits {p} with epoch {}, and has lost it", e.epoch)));
        if let Some(before) = group.offsets.get(&p).filter(|before| o.offset < before.offset && before.by != *member) {
            let why = format!("{p} goes back from {}, but {member} does not own it", before.offset);
            found.push((Invariant::OffsetsForward, why));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use bellwether_trace::{GroupMember, TopicId};

    use super::*;

    /// No single rule of a coordinator stands behind these two, so no mutant's trace violates them.
    #[test]
    fn a_member_must_have_its_target_when_it_is_stable_and_must_not_be_ahead_of_it() {
        let p = TopicPartition { topic: TopicId(1), partition: 0 };
        let target = [("a".to_owned(), vec![p])].into();
        let group = Group { consumer: true, epoch: 2, target_epoch: 2, target, ..Group::default() };
        let after = |epoch, assigned| {
            let line = r#"{"n":1,"s":0,"l":1,"e":"group-heartbeat","tp":"AAAAAAAAAAAAAAAAAAAACQ:0","group":"g","member":"a","epoch":1}"#;
            let Event::GroupHeartbeat(e) = bellwether_trace::parse_line(line).unwrap().event else { unreachable!() };
            let state = Some(GroupMember { epoch, assigned, ..GroupMember::default() });
            Vec::from_iter(
                heartbeat(&group, &GroupHeartbeat { state, ..e }).into_iter().map(|(invariant, _)| invariant),
            )
        };
        assert_eq!(after(2, vec![p]), []);
        assert_eq!(after(2, vec![]), [Invariant::StableGroupValid]);
        assert_eq!(after(3, vec![p]), [Invariant::EpochCommitted]);
    }
}
