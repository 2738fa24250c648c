//! The timers of a coordinator.

use std::collections::{BTreeMap, BTreeSet};

use crate::Millis;

/// The purpose of a timer. Each timer exists once; setting it again moves it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[allow(missing_docs, reason = "the fields are the ids of the group and of the member")]
pub enum Timer {
    /// A classic group continues with the members that have joined.
    Join { group: String },
    /// Members of a classic group that have not asked for their assignment are dropped.
    Sync { group: String },
    /// A member has been silent for too long.
    Session { group: String, member: String },
    /// A member of a consumer group has not given up its partitions.
    Rebalance { group: String, member: String },
    /// A classic member of a consumer group has not sent a JoinGroup or SyncGroup that is due.
    Turn { group: String, member: String },
    /// Time to look for offsets that are past their retention.
    Expiration,
}

impl Timer {
    pub(super) fn session(group: &str, member: &str) -> Timer {
        Timer::Session { group: group.to_string(), member: member.to_string() }
    }

    pub(super) fn rebalance(group: &str, member: &str) -> Timer {
        Timer::Rebalance { group: group.to_string(), member: member.to_string() }
    }

    pub(super) fn turn(group: &str, member: &str) -> Timer {
        Timer::Turn { group: group.to_string(), member: member.to_string() }
    }
}

/// A timer's context: a generation, an epoch, or the rest of the initial delay.
pub(super) type TimerDetail = i64;

#[derive(Clone, Default, Debug)]
pub(super) struct Timers {
    set: BTreeMap<Timer, (Millis, TimerDetail)>,
    order: BTreeSet<(Millis, Timer)>,
}

impl Timers {
    pub(super) fn set(&mut self, timer: Timer, when: Millis) {
        self.set_for(timer, when, -1);
    }

    pub(super) fn set_for(&mut self, timer: Timer, when: Millis, detail: impl Into<TimerDetail>) {
        if let Some((before, _)) = self.set.insert(timer.clone(), (when, detail.into())) {
            self.order.remove(&(before, timer.clone()));
        }
        self.order.insert((when, timer));
    }

    pub(super) fn set_if_absent(&mut self, timer: Timer, when: Millis) {
        if !self.set.contains_key(&timer) {
            self.set(timer, when);
        }
    }

    /// Moves a timer before all others, if it is set.
    pub(super) fn make_due(&mut self, timer: Timer) {
        if let Some((_, detail)) = self.set.get(&timer) {
            self.set_for(timer, 0, *detail);
        }
    }

    pub(super) fn cancel(&mut self, timer: &Timer) {
        if let Some((when, _)) = self.set.remove(timer) {
            self.order.remove(&(when, timer.clone()));
        }
    }

    pub(super) fn has(&self, timer: &Timer) -> bool {
        self.set.contains_key(timer)
    }

    pub(super) fn keeps_invariant(&self) -> bool {
        self.set.len() == self.order.len()
    }

    pub(super) fn next(&self) -> Option<Millis> {
        self.order.first().map(|(when, _)| *when)
    }

    /// Takes the first timer that is due.
    pub(super) fn due(&mut self, now: Millis) -> Option<(Timer, TimerDetail)> {
        if self.next()? > now {
            return None;
        }
        let (_, timer) = self.order.pop_first()?;
        let (_, detail) = self.set.remove(&timer)?;
        Some((timer, detail))
    }
}
