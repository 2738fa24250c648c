//! A share group's records in the offsets topic.

use bellwether_trace::IntoMap as _;
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::{Assignment, GroupRecord, SharePartitionsValue};

use super::{ShareGroup, States};
use crate::group::{GroupCoordinator, StepContext};

impl GroupCoordinator {
    /// Applies a record of a share group. After compaction the records come in any order, so each record with a value
    /// can create the group.
    pub(in crate::group) fn load_share(&mut self, record: GroupRecord) {
        let shares = &mut self.shares;
        match record {
            GroupRecord::ShareGroupMetadata { group, value: Some(value) } => {
                let group = shares.entry(group).or_default();
                (group.epoch, group.hash) = value;
            }
            GroupRecord::ShareGroupMetadata { group, value: None } => drop(shares.remove(&group)),
            GroupRecord::ShareMember { group, member, value: Some(about) } => {
                shares.entry(group).or_default().members.entry(member).or_default().about = about;
            }
            GroupRecord::ShareAssignment { group, member, value: Some(current) } => {
                shares.entry(group).or_default().members.entry(member).or_default().current = current;
            }
            GroupRecord::ShareMember { group, member, value: None } => {
                shares.get_mut(&group).map(|group| group.members.remove(&member));
            }
            GroupRecord::ShareTargetEpoch { group, value: Some(epoch) } => {
                shares.entry(group).or_default().assignment_epoch = epoch;
            }
            GroupRecord::ShareTarget { group, member, value: Some(target) } => {
                shares.entry(group).or_default().target.insert(member, target);
            }
            GroupRecord::ShareTarget { group, member, value: None } => {
                shares.get_mut(&group).map(|group| group.target.remove(&member));
            }
            GroupRecord::SharePartitions { group, value: Some(value) } => {
                let by_id = |topics: Vec<_>| topics.into_iter().map(|(id, _, partitions)| (id, partitions)).into_map();
                shares.entry(group).or_default().states = States {
                    initializing: by_id(value.initializing_topics),
                    initialized: by_id(value.initialized_topics),
                    deleting: value.deleting_topics.into_iter().map(|(id, _)| id).collect(),
                };
            }
            // The tombstone of the member or the group follows, but the cleaner removes it if that is created again.
            GroupRecord::ShareAssignment { group, member, value: None } => {
                if let Some(member) = shares.get_mut(&group).and_then(|group| group.members.get_mut(&member)) {
                    member.current = Default::default();
                }
            }
            GroupRecord::ShareTargetEpoch { group, value: None } => {
                shares.entry(group).and_modify(|group| group.assignment_epoch = ShareGroup::default().assignment_epoch);
            }
            GroupRecord::SharePartitions { group, value: None } => {
                shares.entry(group).and_modify(|group| group.states = States::default());
            }
            _ => {}
        }
    }
}

impl ShareGroup {
    /// The record that gives the group these states. `None` if it has them already. Deleted topics are left out.
    pub(super) fn states_record(&self, at: &StepContext<'_>, id: &str, states: &States) -> Option<GroupRecord> {
        let named = |topic: &Uuid| Some((*topic, at.topics.name(*topic)?));
        let listed = |all: &Assignment| {
            all.iter()
                .filter_map(|(id, partitions)| named(id).map(|(id, name)| (id, name, partitions.clone())))
                .collect()
        };
        (*states != self.states).then(|| {
            let value = SharePartitionsValue {
                initializing_topics: listed(&states.initializing),
                initialized_topics: listed(&states.initialized),
                deleting_topics: states.deleting.iter().filter_map(named).collect(),
            };
            GroupRecord::SharePartitions { group: id.to_owned(), value: Some(value) }
        })
    }
}
