//! Follows the assignments of classic groups: what a coordinator stores and hands out, and what the next one finds.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, GroupAssignment, GroupOwners, Invariant, Target, TopicId, TopicPartition};

use super::super::partition::Reason;
use super::check::{ascending, check_shares, need};
use super::invariants::Violation;
use super::state::{Group, Groups};

/// By group, the assignment that its members were last sent, until the group moves on.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct HandedOut(BTreeMap<String, GroupAssignment>);

impl HandedOut {
    /// Takes note of a step. `groups` is the coordinator's memory after it.
    pub(super) fn follow(&mut self, event: &Event, groups: &Groups) {
        match event {
            Event::GroupStable(e) => {
                // A response that has waited for the loaded log may be for a generation that has ended since.
                let Some(group) = groups.get(&e.group).filter(|g| !g.consumer && g.epoch == e.generation) else {
                    return;
                };
                self.0.insert(
                    e.group.clone(),
                    GroupAssignment { group: e.group.clone(), generation: e.generation, members: group.assignment() },
                );
            }
            Event::GroupGeneration(_) | Event::GroupUpgrade(_) | Event::GroupDelete(_) => {
                event.group().map(|name| self.0.remove(name));
            }
            _ => {}
        }
    }

    /// Compares the groups of a new coordinator with what their members were sent in the same generation, and notes the
    /// partitions that members have lost without knowing.
    pub(super) fn compare(&self, groups: &mut Groups) -> Vec<Violation> {
        let mut found = Vec::new();
        for GroupAssignment { group: name, generation, members, .. } in self.0.values() {
            let Some(group) = groups.get_mut(name).filter(|g| !g.consumer && g.epoch == *generation) else { continue };
            for Target { member, partitions } in members {
                let Some(known) = group.members.get_mut(member) else { continue };
                let lost: BTreeSet<TopicPartition> = partitions.iter().copied().filter(|p| !known.has(p)).collect();
                known.lost_in_epoch.clone_from(&lost);
                let owner = |p: &TopicPartition| Some((*p, group.members.iter().find(|(_, m)| m.has(p))?.0));
                found.extend(lost.iter().find_map(owner).map(|(p, owner)| {
                    let why =
                        format!("{member} was sent {p} in generation {generation} of {name}, and {owner} gets it");
                    (Invariant::OneOwner, why)
                }));
            }
        }
        found
    }
}

/// Checks that an assignment is one for the group's generation and members. It may give a partition to several members:
/// the leader chooses it, and the coordinator only passes it on.
pub(super) fn check_assignment(
    group: Option<&Group>,
    assignment: &GroupAssignment,
    may_have_strangers: bool,
) -> Result<(), Reason> {
    let group = group.filter(|g| !g.consumer).ok_or_else(|| Reason::new("no classic group has this name"))?;
    need(assignment.generation == group.epoch, || format!("the generation is {}", group.epoch))?;
    check_shares(&assignment.members, |member| may_have_strangers || group.members.contains_key(member))
}

/// Checks that a new coordinator has the assignments that are in its log.
pub(super) fn check_loaded(groups: &Groups, adopted: &BTreeSet<String>, e: &GroupOwners) -> Result<(), Reason> {
    let names: Vec<&String> = e.assignments.iter().map(|assignment| &assignment.group).collect();
    need(ascending(&names), || "groups must be sorted and unique".into())?;
    for loaded in e.assignments.iter().filter(|loaded| !adopted.contains(&loaded.group)) {
        let group = groups.get(&loaded.group);
        check_assignment(group, loaded, false)?;
        group.map_or(Ok(()), |group| check_decoded(&loaded.group, group, &loaded.members))?;
    }
    Ok(())
}

/// Checks that a coordinator has decoded the assignment that the group has.
///
/// An assignment names topics, and the coordinator may know other ids for those names than when the assignment was
/// stored, or none yet. So only the topics that both have are compared.
pub(super) fn check_decoded(name: &str, group: &Group, decoded: &[Target]) -> Result<(), Reason> {
    let stored = group.assignment();
    let common = &topics(&stored) & &topics(decoded);
    need(pairs(&stored, &common).eq(pairs(decoded, &common)), || {
        format!("the assignment of {name} in the log is {stored:?}")
    })
}

fn topics(assignment: &[Target]) -> BTreeSet<TopicId> {
    assignment.iter().flat_map(|share| &share.partitions).map(|p| p.topic).collect()
}

/// Each member with each of its partitions of these topics.
fn pairs<'a>(
    assignment: &'a [Target],
    topics: &'a BTreeSet<TopicId>,
) -> impl Iterator<Item = (&'a String, &'a TopicPartition)> {
    let all = assignment.iter().flat_map(|share| share.partitions.iter().map(|p| (&share.member, p)));
    all.filter(|(_, p)| p.partition >= 0 && topics.contains(&p.topic))
}
