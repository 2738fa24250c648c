//! The assignments that an assignor may choose, if the members differ in their topics or own partitions.

use bellwether_trace::Rule;

use super::targets;
use crate::groups::action::{Config, Target, owners, with_owner};
use crate::groups::state::{Group, MemberId, Set};

/// The assignments for these members. A cooperative leader moves as few partitions as the balance allows, or rebalances
/// would never end. It gives those that move to nobody.
pub(super) fn assignments(group: &Group, members: Set, config: &Config) -> Vec<Target> {
    if group.members.iter().all(|m| m.unsubscribed.union(m.claimed).is_empty()) {
        return targets(members, config);
    }
    let mut all = balanced(group, members, config);
    let moves = |target: &Target| pairs(*target).filter(|(p, to)| is_anothers(group, *p, *to)).count();
    let fewest = all.iter().map(moves).min();
    all.retain(|target| Some(moves(target)) == fewest);
    if config.holds(Rule::AssignmentWithholdOwned) {
        for target in &mut all {
            let free = pairs(*target).filter(|(p, to)| !is_anothers(group, *p, *to));
            *target = free.fold(Target::default(), |target, (p, to)| with_owner(target, p.into(), to));
        }
    }
    all.sort_unstable();
    all.dedup();
    all
}

/// The assignments in which no partition could go to a subscriber that has two fewer than its owner.
fn balanced(group: &Group, members: Set, config: &Config) -> Vec<Target> {
    let readers = |p: u8| members.iter().filter(move |m| !group.member(*m).unsubscribed.contains(p));
    let mut all = vec![Target::default()];
    for p in (0..config.partitions as u8).filter(|p| readers(*p).next().is_some()) {
        all = all.iter().flat_map(|target| readers(p).map(|m| with_owner(*target, p.into(), m))).collect();
    }
    all.retain(|target| {
        let count = |member| pairs(*target).filter(|(_, to)| *to == member).count();
        pairs(*target).all(|(p, to)| readers(p).all(|other| count(to) <= count(other) + 1))
    });
    all
}

/// Each assigned partition with its owner.
fn pairs(target: Target) -> impl Iterator<Item = (u8, MemberId)> {
    (0..).zip(owners(target)).filter_map(|(p, to)| Some((p, to.checked_sub(1)?)))
}

fn is_anothers(group: &Group, partition: u8, member: MemberId) -> bool {
    group.present().without(member).iter().any(|other| group.member(other).claimed.contains(partition))
}
