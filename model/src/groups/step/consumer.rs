//! The coordinator of KIP-848: epochs, the target assignment, and each member's progress towards it.
//! (GroupMetadataManager, CurrentAssignmentBuilder, ConsumerGroup.)

use bellwether_trace::{ErrorCode, Rule};

use super::holder;
use crate::groups::action::{Config, Target, owners};
use crate::groups::guards::{self, Admission, Heartbeat, Holder};
use crate::groups::state::{Group, Member, MemberId, PARTITIONS, Request, Set};

/// Marks a heartbeat that does not report its partitions. No real report has this value.
pub(super) const UNREPORTED: Set = Set(u8::MAX);

/// The partitions that a heartbeat reports, if it does.
pub fn reported(owned: Set) -> Option<Set> {
    (owned != UNREPORTED).then_some(owned)
}

/// Validates a heartbeat. Returns the group, which the sender has joined if necessary, and the member that the
/// heartbeat applies to.
pub fn admit(
    group: &Group,
    member: MemberId,
    Request { epoch, set: owned, unsubscribed, .. }: Request,
    config: &Config,
) -> Result<(Group, MemberId), ErrorCode> {
    let holder = holder(group, member, config);
    let known = holder.unwrap_or(member);
    let heartbeat =
        Heartbeat { epoch: epoch.into(), owned: reported(owned), is_static: config.is_static(member), classic: false };
    let admission =
        guards::admit(config.rules, &heartbeat, Holder::of(holder, member), &group.member(known).progress())?;
    let (before, mut group) = (group, *group);
    match admission {
        Admission::New => {
            group.members[usize::from(member)] = Member { present: true, unsubscribed, ..Member::default() };
            change(&mut group, config);
        }
        Admission::Replaces => take_place(&mut group, known, member, config),
        Admission::Known => {}
    }
    let who = if admission == Admission::Known { known } else { member };
    if std::mem::replace(&mut group.members[usize::from(who)].unsubscribed, unsubscribed) != unsubscribed {
        // Even without the rule, the coordinator notices that the group reads other topics.
        let has_other_topics = group.subscribed(config.partitions) != before.subscribed(config.partitions);
        if group.epoch == before.epoch && (has_other_topics || guards::may_subscribe(config.rules, false).is_err()) {
            change(&mut group, config);
        }
    }
    Ok((group, who))
}

/// Whether the assignor is called.
pub(super) fn needs_target(group: &Group) -> bool {
    guards::needs_target(group.epoch.into(), group.target_epoch.into())
}

/// Handles a heartbeat. None if the step needs an assignor's choice and has none, or has a choice that it does not
/// need.
pub fn heartbeat(
    group: &Group,
    member: MemberId,
    sent: Request,
    target: Option<Target>,
    config: &Config,
) -> Option<Result<(Group, MemberId), ErrorCode>> {
    let (mut group, who) = match admit(group, member, sent, config) {
        Ok(admitted) => admitted,
        Err(refusal) => return target.is_none().then_some(Err(refusal)),
    };
    if needs_target(&group) != target.is_some() {
        return None;
    }
    if let Some(target) = target {
        (group.target, group.target_epoch) = (owners(target), group.epoch);
    }
    advance(&mut group, who, sent.set, config);
    Some(Ok((group, who)))
}

/// The members or their subscriptions have changed, so a new target assignment is needed.
fn change(group: &mut Group, config: &Config) {
    group.epoch = guards::next_group_epoch(config.rules, group.epoch.into()) as u8;
    group.replaced = Set::default();
}

/// Removes a member.
pub fn remove(group: &mut Group, member: MemberId, config: &Config) {
    if config.holds(Rule::MemberRemovedFrees) {
        free(group, group.member(member).holds());
    }
    group.members[usize::from(member)] = Member::default();
    for to in group.target.iter_mut().filter(|to| **to == member + 1) {
        *to = 0;
    }
    change(group, config);
}

/// A static member leaves temporarily.
pub fn leave_for_now(group: &mut Group, member: MemberId) {
    let known = *group.member(member);
    let after = Member { since: [0; PARTITIONS], ..known.with(guards::go_away(known.progress())) };
    free(group, known.holds().minus(after.holds()));
    group.members[usize::from(member)] = after;
}

/// A client replaces a static member.
fn take_place(group: &mut Group, old: MemberId, new: MemberId, config: &Config) {
    let before = std::mem::take(&mut group.members[usize::from(old)]);
    free(group, before.holds());
    for to in group.target.iter_mut().filter(|to| **to == old + 1) {
        *to = new + 1;
    }
    update(group, new, before.with(guards::take_place(before.progress())), config);
    if guards::return_needs_epoch(config.rules, group.replaced.contains(new)) {
        change(group, config);
    } else if config.holds(Rule::MemberStaticReturn) {
        group.replaced = group.replaced.with(old).without(new);
    }
}

fn free(group: &mut Group, partitions: Set) {
    for p in partitions.iter() {
        group.partition_epoch[usize::from(p)] = 0;
    }
}

fn occupy(group: &mut Group, partitions: Set, epoch: u8) {
    for p in partitions.iter() {
        group.partition_epoch[usize::from(p)] = epoch + 1;
    }
}

/// Replaces a member's state, and updates the epochs of its partitions.
fn update(group: &mut Group, member: MemberId, mut after: Member, config: &Config) {
    let before = *group.member(member);
    after.since = [0; PARTITIONS];
    // Only commits depend on the assignment epochs, so bounds without records leave them at 0.
    for p in after.holds().iter().filter(|_| config.records > 0) {
        let is_given_back = before.revoking.both(after.assigned).contains(p);
        let inherited = guards::inherited_since(config.rules, after.epoch.into());
        let since = before.since(p).map(|since| if before.epoch == 0 { inherited } else { since });
        after.since[usize::from(p)] = guards::assignment_epoch(since, is_given_back, after.epoch.into()) as u8;
    }
    group.members[usize::from(member)] = after;
    if config.holds(Rule::AssignmentPartitionEpoch) {
        free(group, before.holds());
        occupy(group, after.holds(), after.epoch);
    } else {
        // This is KAFKA-16147. The two sets are updated one after the other. A partition that moves from `revoking`
        // back to `assigned` is freed last, so it looks free although the member has it.
        free(group, before.assigned);
        occupy(group, after.assigned, after.epoch);
        free(group, before.revoking);
        occupy(group, after.revoking, after.epoch);
    }
}

/// Moves a member as close to its target assignment as possible.
fn advance(group: &mut Group, who: MemberId, owned: Set, config: &Config) {
    let known = *group.member(who);
    let target = (group.target_epoch.into(), &group.target_of(who));
    let held = |wanted: &Set| wanted.iter().filter(|p| group.partition_epoch[usize::from(*p)] != 0).collect();
    let (progress, unsubscribed) = (known.progress(), known.assigned.both(known.unsubscribed));
    let after = guards::advance(config.rules, &progress, reported(owned).as_ref(), target, held);
    if let Some(after) = after.or_else(|| guards::revoke_unsubscribed(config.rules, &progress, &unsubscribed)) {
        update(group, who, known.with(after), config);
    }
}
