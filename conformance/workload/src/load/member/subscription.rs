//! Chooses when a member changes its topics, and to which.

use std::collections::BTreeSet;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::time::{self, Instant};

/// The subscription of a member. It begins and ends with only the topic that the member reads.
pub(super) struct Subscription {
    own: String,
    /// The second topic, if this member changes its topics.
    other: Option<String>,
    current: BTreeSet<String>,
    changes_at: Instant,
    rng: Rng,
}

impl Subscription {
    /// Given another topic, every second member changes its topics.
    pub(super) fn new(own: String, other: Option<String>, mut rng: Rng) -> Subscription {
        let other = other.filter(|_| rng.below(2) == 0);
        Subscription { current: [own.clone()].into(), own, other, changes_at: next_change(&mut rng), rng }
    }

    /// The new topics, if a change is due.
    pub(super) fn change(&mut self) -> Option<BTreeSet<String>> {
        let other = self.other.as_ref().filter(|_| self.changes_at <= time::now())?.clone();
        self.changes_at = next_change(&mut self.rng);
        let topics = match self.rng.below(4) {
            0 => [other].into(),
            1 => [self.own.clone()].into(),
            _ => [self.own.clone(), other].into(),
        };
        self.replace(topics)
    }

    /// The first subscription, unless the member already has it.
    pub(super) fn restore(&mut self) -> Option<BTreeSet<String>> {
        self.replace([self.own.clone()].into())
    }

    fn replace(&mut self, topics: BTreeSet<String>) -> Option<BTreeSet<String>> {
        let before = std::mem::replace(&mut self.current, topics);
        (before != self.current).then(|| self.current.clone())
    }
}

fn next_change(rng: &mut Rng) -> Instant {
    time::now() + Duration::from_millis(rng.below(4_000))
}
