//! Applies records to the state, both when a new coordinator loads its log and after the coordinator has appended them.

use std::sync::Arc;

use bellwether_wire::coordinator::GroupRecord;

use super::classic::ClassicGroup;
use super::consumer::{ConsumerGroup, ConsumerMember, LEFT};
use super::{Group, GroupCoordinator};

impl GroupCoordinator {
    /// Applies a record. The last one in the log for each key counts.
    pub fn load(&mut self, record: GroupRecord) {
        match record {
            GroupRecord::OffsetCommit { group, topic, partition, value: Some(value) } => {
                self.ensure_group(&group, value.commit_timestamp);
                self.pending.supersede(&group, &topic, partition);
                self.set_offset(group, topic, partition, Some(value));
            }
            GroupRecord::OffsetCommit { group, topic, partition, value: None } => {
                self.pending.remove(&group, &topic, partition);
                self.set_offset(group, topic, partition, None);
            }
            GroupRecord::GroupMetadata { group, value: Some(value) } => {
                self.groups.insert(group, Group::Classic(ClassicGroup::from_record(value)));
            }
            GroupRecord::GroupMetadata { group, value: None } => {
                if self.classic(&group).is_some() {
                    self.groups.remove(&group);
                }
            }
            GroupRecord::ConsumerGroupMetadata { group, value: Some((epoch, hash)) } => {
                if self.consumer(&group).is_none_or(|group| group.epoch != epoch) {
                    self.replaced.remove(&group);
                }
                self.change(&group, |group| (group.epoch, group.metadata_hash) = (epoch, hash));
            }
            GroupRecord::ConsumerGroupMetadata { group, value: None } => {
                self.checked.remove(&group);
                self.replaced.remove(&group);
                if self.consumer(&group).is_some() {
                    self.groups.remove(&group);
                }
            }
            GroupRecord::MemberMetadata { group, member, value: Some(about) } => {
                self.replaced.get_mut(&group).map(|ids| ids.remove(&member));
                self.change_member(&group, member, |member| member.about = about);
            }
            GroupRecord::MemberMetadata { group, member, value: None } => {
                if let Some(Group::Consumer(known)) = self.groups.get_mut(&group) {
                    known.members.remove(&member);
                    self.replaced.entry(group).or_default().insert(member);
                }
            }
            GroupRecord::TargetAssignmentEpoch { group, value: Some(epoch) } => {
                self.change(&group, |group| group.assignment_epoch = epoch);
            }
            GroupRecord::TargetAssignmentEpoch { group, value: None } => {
                if let Some(Group::Consumer(group)) = self.groups.get_mut(&group) {
                    group.assignment_epoch = -1;
                }
            }
            GroupRecord::TargetAssignment { group, member, value: Some(assignment) } => {
                self.change(&group, |group| {
                    Arc::make_mut(&mut group.target).insert(member, assignment);
                });
            }
            GroupRecord::TargetAssignment { group, member, value: None } => {
                if let Some(Group::Consumer(group)) = self.groups.get_mut(&group) {
                    Arc::make_mut(&mut group.target).remove(&member);
                }
            }
            GroupRecord::CurrentAssignment { group, member, value: Some(value) } => {
                let rules = self.rules;
                self.change_member(&group, member, |member| member.set_current(value, rules));
            }
            GroupRecord::CurrentAssignment { group, member, value: None } => {
                if let Some(Group::Consumer(group)) = self.groups.get_mut(&group)
                    && let Some(member) = group.members.get_mut(&member).map(Arc::make_mut)
                {
                    (member.epoch, member.previous_epoch) = (LEFT, LEFT);
                    member.assigned.clear();
                    member.pending_revocation.clear();
                }
            }
            GroupRecord::RegularExpression { group, regex, value: Some(value) } => {
                self.change(&group, |group| {
                    group.patterns.insert(regex, value);
                });
            }
            GroupRecord::RegularExpression { group, regex, value: None } => {
                if let Some(Group::Consumer(group)) = self.groups.get_mut(&group) {
                    group.patterns.remove(&regex);
                }
            }
            GroupRecord::Other(_) => {}
            record => self.load_share(record),
        }
    }

    /// Creates a group that consists only of its offsets, unless the group exists.
    pub(super) fn ensure_group(&mut self, id: &str, wall: i64) {
        self.groups.entry(id.to_owned()).or_insert_with(|| Group::Classic(ClassicGroup::new(wall)));
    }

    /// Changes the consumer group of this name. It replaces a classic group, whose tombstone may have been compacted
    /// away.
    fn change(&mut self, id: &str, change: impl FnOnce(&mut ConsumerGroup)) {
        let place = self.groups.entry(id.to_string());
        match place.or_insert_with(|| Group::Consumer(ConsumerGroup::default())) {
            Group::Consumer(group) => change(group),
            classic => {
                let mut group = ConsumerGroup::default();
                change(&mut group);
                *classic = Group::Consumer(group);
            }
        }
    }

    fn change_member(&mut self, id: &str, member: String, change: impl FnOnce(&mut ConsumerMember)) {
        self.change(id, |group| {
            let known = group.members.entry(member.clone()).or_insert_with(|| Arc::new(ConsumerMember::new(&member)));
            change(Arc::make_mut(known));
        });
    }
}
