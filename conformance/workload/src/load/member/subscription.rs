//! Chooses when a member changes its topics, and to which.

use std::collections::BTreeSet;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::time::{self, Instant};

/// The subscription of a member. The first change comes before it joins, so that a static member may return with other
/// topics.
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
        Subscription { current: [own.clone()].into(), own, other, changes_at: time::now(), rng }
    }

    /// The new topics, if a change is due.
    pub(super) fn change(&mut self) -> Option<BTreeSet<String>> {
        let other = self.other.as_ref().filter(|_| self.changes_at <= time::now())?.clone();
        self.changes_at = time::now() + Duration::from_millis(self.rng.below(5_000));
        let topics = match self.rng.below(4) {
            0 => [other].into(),
            1 => [self.own.clone()].into(),
            _ => [self.own.clone(), other].into(),
        };
        self.replace(topics)
    }

    /// Only the topic that the member reads, unless that is its subscription already.
    pub(super) fn restore(&mut self) -> Option<BTreeSet<String>> {
        self.replace([self.own.clone()].into())
    }

    fn replace(&mut self, topics: BTreeSet<String>) -> Option<BTreeSet<String>> {
        let before = std::mem::replace(&mut self.current, topics);
        (before != self.current).then(|| self.current.clone())
    }
}
