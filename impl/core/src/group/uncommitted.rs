//! The offsets and members as they were at the high watermark, so that OffsetFetch need not wait for records above it.

use std::borrow::Cow;
use std::collections::VecDeque;

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{GroupRecord, OffsetValue};

use super::GroupCoordinator;
use super::consumer::ConsumerMember;
use super::offsets::Offsets;

/// The previous values of the offsets and members that records above the high watermark have changed.
#[derive(Default, Debug)]
pub(super) struct Uncommitted {
    /// The end of the log when the coordinator loaded it. The values that earlier records have replaced are unknown.
    pub(super) since: i64,
    /// The replaced offsets, in the order of the log.
    replaced: VecDeque<Replaced>,
    /// The replaced members, in the order of the log.
    members: VecDeque<ReplacedMember>,
}

#[derive(Debug)]
struct ReplacedMember {
    /// The end offset of the append that changed the member.
    end: i64,
    group: String,
    id: String,
    /// The member before that append. `None` if it had not joined.
    member: Option<ConsumerMember>,
}

#[derive(Debug)]
struct Replaced {
    /// The end offset of the append that replaced the value.
    end: i64,
    group: String,
    topic: String,
    partition: i32,
    value: Option<OffsetValue>,
}

impl Uncommitted {
    /// Whether every previous value that is kept here was replaced by a record above the offset `committed`.
    pub(super) fn keeps_invariant(&self, committed: i64) -> bool {
        let ends = [self.replaced.front().map(|first| first.end), self.members.front().map(|first| first.end)];
        ends.into_iter().flatten().all(|end| end > committed)
    }

    /// Everything below `high_watermark` is committed.
    pub(super) fn commit(&mut self, high_watermark: i64) {
        let committed = self.replaced.partition_point(|replaced| replaced.end <= high_watermark);
        self.replaced.drain(..committed);
        let committed = self.members.partition_point(|replaced| replaced.end <= high_watermark);
        self.members.drain(..committed);
    }
}

impl GroupCoordinator {
    /// If this newly appended record changes the epoch of a consumer group's member, remembers the member as it was
    /// before.
    pub(super) fn remember_member(&mut self, record: &GroupRecord) {
        if let GroupRecord::CurrentAssignment { group, member: id, .. } = record
            && !self.commits.is_committed()
            && let Some(known) = self.consumer(group)
        {
            let (end, member) = (self.commits.end(), known.member(id).cloned());
            self.uncommitted.members.push_back(ReplacedMember { end, group: group.clone(), id: id.clone(), member });
        }
    }

    /// A member of a consumer group at the high watermark.
    pub(super) fn committed_member(&self, group: &str, id: &str) -> Option<&ConsumerMember> {
        match self.uncommitted.members.iter().find(|replaced| replaced.group == group && replaced.id == id) {
            Some(replaced) => replaced.member.as_ref(),
            None => self.consumer(group)?.member(id),
        }
    }

    /// Stores or removes an offset for the record at the end of the log, and remembers the previous value until that
    /// record is committed.
    pub(super) fn set_offset(&mut self, group: String, topic: String, partition: i32, value: Option<OffsetValue>) {
        if self.loaded && !self.commits.is_committed() {
            let (end, value) = (self.commits.end(), self.offsets.get(&group, &topic, partition).cloned());
            let (group, topic) = (group.clone(), topic.clone());
            self.uncommitted.replaced.push_back(Replaced { end, group, topic, partition, value });
        }
        self.offsets.set(group, topic, partition, value);
    }

    /// Returns the offsets of this group as of the high watermark, and that position in the log. The result may include
    /// other groups' offsets. `None` until every record that this coordinator has loaded is committed, because a new
    /// leader's high watermark may be below acknowledged commits.
    pub(super) fn committed_offsets(&self, group: &str) -> Option<(Cow<'_, Offsets>, i64)> {
        let end = self.commits.committed_end();
        if end < self.uncommitted.since || !self.rules.on(Rule::OffsetsFetchCommitted) {
            return None;
        }
        // The uncommitted changes are undone on a copy, the latest first.
        let mut replaced = self.uncommitted.replaced.iter().rev().filter(|r| r.group == group).peekable();
        if replaced.peek().is_none() {
            return Some((Cow::Borrowed(&self.offsets), end));
        }
        let mut offsets = self.offsets.only(group);
        replaced.for_each(|r| offsets.set(r.group.clone(), r.topic.clone(), r.partition, r.value.clone()));
        Some((Cow::Owned(offsets), end))
    }
}
