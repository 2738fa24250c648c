//! The steps of a group coordinator that concern a share group: who is a member, when it may be reset, and where an
//! added partition starts.

use std::collections::BTreeSet;

use bellwether_model::rules::Rules;
use bellwether_model::shares::guards;
use bellwether_trace::{ShareGroup, ShareGroupChange};

use super::{Reason, guard, need};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Group {
    epoch: i64,
    members: BTreeSet<String>,
}

/// The group after the step, or `None` if the step deletes it.
pub(super) fn next(rules: Rules, before: Option<&Group>, e: &ShareGroup) -> Result<Option<Group>, Reason> {
    let mut group = before.cloned().unwrap_or(Group { epoch: 1, members: BTreeSet::new() });
    let epoch = i64::from(e.epoch);
    match &e.change {
        // A heartbeat of an existing member may or may not start a new group epoch.
        ShareGroupChange::Member(member) => {
            group.epoch += i64::from(group.members.insert(member.clone()) || epoch > group.epoch);
        }
        ShareGroupChange::Leave(member) => {
            need(group.members.remove(member), "the group has no such member")?;
            group.epoch += 1;
        }
        ShareGroupChange::Reset => {
            guard(guards::reset(rules, !group.members.is_empty()), "the group has members")?;
            group.epoch = before.map_or(group.epoch, |before| guards::epoch_after_reset(rules, before.epoch));
        }
        ShareGroupChange::Settled => need(before.is_some(), "there is no such group")?,
        ShareGroupChange::Delete => need(before.is_some() && group.members.is_empty(), "there is no such empty group")?,
    }
    need(epoch == group.epoch, &format!("the group epoch must be {}", group.epoch))?;
    Ok((e.change != ShareGroupChange::Delete).then_some(group))
}

/// Checks the start offsets of a topic's partitions. `initialized` lists the partitions that the group already reads.
pub(super) fn initialize(rules: Rules, initialized: &[i32], starts: &[(i32, i64)]) -> Result<(), Reason> {
    let (read, due) = (BTreeSet::from_iter(initialized), guards::added_start(rules).map_or(-1, i64::from));
    let mut added = starts.iter().filter(|(partition, _)| !read.is_empty() && !read.contains(partition));
    need(added.all(|(_, start)| *start == due), "an added partition starts at offset 0")
}
