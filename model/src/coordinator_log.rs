//! The replicated log on which a coordinator lives, for the models of groups, transactions, exactly once and share
//! groups.
//!
//! A coordinator is the leader of a partition. These models assume of that partition only what [`crate::replication`]
//! shows for clean elections without a loss of the last replica:
//!
//! - **Committed batches survive a failover** (`replication.leader-completeness`).
//! - **Of the others, any prefix may survive** (`replication.log-matching`). The successor loads them like committed
//!   ones, although the next failover can still lose them. `Uncommitted` holds these batches.
//! - **A deposed coordinator does not know of its successor**, and goes on responding from memory ([`Deposed`]). It can
//!   commit nothing that it appends from then on, because its successor is one of the replicas that it must wait for
//!   (`replication.quorum-superset`). For the same reason, it cannot confirm that it still leads ([`may_respond`]).
//!
//! Until a successor has committed a batch of its own, a further election can bring back a batch that it lacks. A model
//! that leaves this out says so among its assumptions.

use std::ops::RangeInclusive;

use bellwether_trace::Rule;

use crate::rules::{GuardResult, Rules, require};

/// The batches that are appended but not committed, oldest first. It borrows them from a model's state, where unused
/// places have the default value.
pub(crate) struct Uncommitted<'a, B> {
    batches: &'a mut [B],
    len: &'a mut u8,
}

impl<'a, B: Copy + Default> Uncommitted<'a, B> {
    pub(crate) fn new(batches: &'a mut [B], len: &'a mut u8) -> Self {
        Uncommitted { batches, len }
    }

    /// Appends a batch. None if the state has no room for it, so that the step must wait for a commit.
    pub(crate) fn append(self, batch: B) -> Option<()> {
        *self.batches.get_mut(usize::from(*self.len))? = batch;
        *self.len += 1;
        Some(())
    }

    /// Commits the oldest batch, and returns it.
    pub(crate) fn commit(self) -> Option<B> {
        *self.len = self.len.checked_sub(1)?;
        let oldest = std::mem::take(&mut self.batches[0]);
        self.batches.rotate_left(1);
        Some(oldest)
    }

    /// Elects a successor that has the first `keep` batches. Returns those, which stay uncommitted.
    pub(crate) fn fail_over(self, keep: u8) -> Option<&'a mut [B]> {
        survivors(*self.len).contains(&keep).then(|| {
            *self.len = keep;
            let (kept, lost) = self.batches.split_at_mut(usize::from(keep));
            lost.fill(B::default());
            kept
        })
    }
}

/// How many of the uncommitted batches a successor may have.
pub(crate) fn survivors(uncommitted: u8) -> RangeInclusive<u8> {
    0..=uncommitted
}

/// The memory of a coordinator that has a successor and still runs, if there is one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Deposed<M>(pub Option<M>);

impl<M> Deposed<M> {
    /// The memory, for a response that `rule` requires to be confirmed. None if that response is never sent.
    pub(crate) fn responds_without(&self, rules: Rules, rule: Rule) -> Option<&M> {
        self.0.as_ref().filter(|_| may_respond(rules, rule, true).is_ok())
    }
}

/// Whether a response from memory may be sent, if `rule` requires its coordinator to confirm that it still leads.
/// `had_successor` is whether a later coordinator had begun to serve when the response was decided.
pub fn may_respond(rules: Rules, rule: Rule, had_successor: bool) -> GuardResult {
    require(rules, rule, !had_successor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_failover_can_lose_what_the_first_has_kept() {
        let (mut batches, mut len) = ([0u8; 3], 0);
        let appended = [1, 2, 3, 4].map(|batch| Uncommitted::new(&mut batches, &mut len).append(batch).is_some());
        assert_eq!(appended, [true, true, true, false]);
        assert_eq!(Uncommitted::new(&mut batches, &mut len).fail_over(2).unwrap(), [1, 2]);
        assert_eq!(Uncommitted::new(&mut batches, &mut len).commit(), Some(1));
        assert_eq!(Uncommitted::new(&mut batches, &mut len).fail_over(2), None);
        Uncommitted::new(&mut batches, &mut len).fail_over(0);
        assert_eq!(Uncommitted::new(&mut batches, &mut len).commit(), None);
        assert_eq!(batches, [0; 3]);
    }
}
