//! Members of consumer groups that no longer exist, because a reset or a restart in memory has removed them.
//!
//! Such a member is told to join again. Until it has, Java's consumer commits without an epoch, like a consumer that
//! belongs to no group. Its offsets are those of the earlier cluster, so the group would skip records of the new one.
//!
//! deviation[broker.members-of-a-lost-group]

use std::collections::VecDeque;

use crate::Millis;

/// The number of members that a coordinator remembers.
const MOST: usize = 1_000;

/// The members that have been told to join again, oldest first.
#[derive(Debug, Default)]
pub(super) struct Orphans(VecDeque<Orphan>);

#[derive(Debug)]
struct Orphan {
    group: String,
    member: String,
    /// By this time the member has joined again, or has given up its subscription.
    until: Millis,
}

impl Orphans {
    pub(super) fn add(&mut self, group: &str, member: &str, until: Millis) {
        if self.0.len() == MOST {
            self.0.pop_front();
        }
        self.0.push_back(Orphan { group: group.to_owned(), member: member.to_owned(), until });
    }

    pub(super) fn contains(&self, group: &str, member: &str, now: Millis) -> bool {
        !member.is_empty()
            && self.0.iter().any(|orphan| orphan.member == member && orphan.group == group && now < orphan.until)
    }
}
