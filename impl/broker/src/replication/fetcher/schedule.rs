//! Decides which of a fetcher's partitions go into its next request. A partition whose fetch is parked at the leader
//! costs no work.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::time::Instant;
use bellwether_trace::TopicPartition;

/// Initial backoff after a failed fetch. Doubles up to replica.fetch.backoff.ms.
pub(super) const FIRST_BACKOFF: Duration = Duration::from_millis(5);

/// How a partition's fetch has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Outcome {
    Records,
    /// Without records, perhaps because the response was full.
    Empty,
    Failed,
    /// The fetch was not sent, because of the follower's throttle.
    Throttled,
}

/// The partitions that a fetcher follows, each with its replica `R`.
pub(super) struct Schedule<R> {
    partitions: BTreeMap<TopicPartition, Entry<R>>,
    /// The partitions without a fetch in flight, ordered by their state.
    queue: BTreeSet<(State, TopicPartition)>,
    /// Partitions removed since the last request.
    removed: BTreeSet<TopicPartition>,
    /// Numbers the partitions in the order in which they became due.
    turn: u64,
    longest_backoff: Duration,
}

struct Entry<R> {
    replica: R,
    state: State,
    /// The delay after the next failure.
    backoff: Duration,
}

/// Ordered like the partitions in a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum State {
    /// Partitions that just got records come last, so that full responses starve no partition
    /// (replica.fetch.response.max.bytes).
    Due {
        served: bool,
        turn: u64,
    },
    NotBefore(Instant),
    Sent,
}

impl<R: Clone> Schedule<R> {
    pub(super) fn new(longest_backoff: Duration) -> Schedule<R> {
        let (partitions, queue, removed) = Default::default();
        Schedule { partitions, queue, removed, turn: 0, longest_backoff }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.partitions.is_empty()
    }

    /// Adds a partition that is not in the schedule. It is due at once.
    pub(super) fn insert(&mut self, tp: TopicPartition, replica: R) {
        let state = self.due(false);
        self.partitions.insert(tp, Entry { replica, state, backoff: FIRST_BACKOFF });
        self.queue.insert((state, tp));
    }

    pub(super) fn remove(&mut self, tp: TopicPartition) {
        if let Some(entry) = self.partitions.remove(&tp) {
            self.queue.remove(&(entry.state, tp));
            if entry.state == State::Sent {
                self.removed.insert(tp);
            }
        }
    }

    /// Makes the partitions that were sent due again, for a new session.
    pub(super) fn restart(&mut self) {
        let state = self.due(false);
        for (tp, entry) in self.partitions.iter_mut().filter(|(_, entry)| entry.state == State::Sent) {
            entry.state = state;
            self.queue.insert((state, *tp));
        }
    }

    /// Returns the replicas for the next request, and marks them as sent. Also returns the partitions that were removed
    /// after being sent.
    pub(super) fn take_due(&mut self, now: Instant) -> (Vec<R>, BTreeSet<TopicPartition>) {
        let mut due = Vec::new();
        while self.queue.first().is_some_and(|(state, _)| *state <= State::NotBefore(now))
            && let Some(entry) = self.queue.pop_first().and_then(|(_, tp)| self.partitions.get_mut(&tp))
        {
            entry.state = State::Sent;
            due.push(entry.replica.clone());
        }
        (due, std::mem::take(&mut self.removed))
    }

    /// When the next backoff ends, unless a partition is due already.
    pub(super) fn next_due(&self) -> Option<Instant> {
        match self.queue.first()? {
            (State::NotBefore(at), _) => Some(*at),
            _ => None,
        }
    }

    /// Schedules a partition's next fetch. Does nothing if the partition was removed, or inserted again, since it was
    /// sent.
    pub(super) fn finish(&mut self, now: Instant, tp: TopicPartition, outcome: Outcome) {
        let due = self.due(outcome == Outcome::Records);
        let Some(entry) = self.partitions.get_mut(&tp).filter(|entry| entry.state == State::Sent) else { return };
        (entry.state, entry.backoff) = match outcome {
            Outcome::Records | Outcome::Empty => (due, FIRST_BACKOFF),
            Outcome::Failed => (State::NotBefore(now + entry.backoff), (entry.backoff * 2).min(self.longest_backoff)),
            Outcome::Throttled => (State::NotBefore(now + self.longest_backoff), entry.backoff),
        };
        self.queue.insert((entry.state, tp));
    }

    /// An invariant that does not hold, if there is one. It is checked only while there are few partitions.
    pub(super) fn broken_invariant(&self) -> Option<&'static str> {
        let unsent = || self.partitions.iter().filter(|(_, entry)| entry.state != State::Sent);
        let is_queued = || unsent().map(|(tp, entry)| (entry.state, *tp)).collect::<BTreeSet<_>>() == self.queue;
        (self.partitions.len() <= 16 && !is_queued())
            .then_some("a fetcher queues exactly the partitions that it has not sent")
    }

    fn due(&mut self, served: bool) -> State {
        self.turn += 1;
        State::Due { served, turn: self.turn }
    }
}

#[cfg(test)]
mod tests {
    use bellwether_env::time;
    use bellwether_trace::TopicId;

    use super::*;

    const LONGEST: Duration = Duration::from_millis(30);

    fn tp(partition: i32) -> TopicPartition {
        TopicPartition { topic: TopicId(1), partition }
    }

    /// A schedule whose partitions 0, 1 and 2 were sent.
    fn sent(now: Instant) -> Schedule<i32> {
        let mut schedule = Schedule::new(LONGEST);
        (0..3).for_each(|partition| schedule.insert(tp(partition), partition));
        assert_eq!(schedule.take_due(now).0, [0, 1, 2]);
        schedule
    }

    #[test]
    fn only_answered_partitions_are_sent_again_and_served_ones_last() {
        let now = time::now();
        let mut schedule = sent(now);
        assert!(schedule.take_due(now).0.is_empty());
        schedule.finish(now, tp(0), Outcome::Records);
        schedule.finish(now, tp(2), Outcome::Empty);
        assert_eq!(schedule.take_due(now).0, [2, 0]);
        schedule.restart();
        assert_eq!(schedule.take_due(now).0, [0, 1, 2]);
    }

    #[test]
    fn only_failed_partitions_back_off() {
        let mut now = time::now();
        let mut schedule = sent(now);
        for (outcome, wait) in [
            (Outcome::Failed, 5),
            (Outcome::Failed, 10),
            (Outcome::Failed, 20),
            (Outcome::Failed, 30),
            (Outcome::Empty, 0),
            (Outcome::Failed, 5),
            (Outcome::Throttled, 30),
        ] {
            schedule.finish(now, tp(0), outcome);
            if wait > 0 {
                assert_eq!(schedule.next_due(), Some(now + Duration::from_millis(wait)));
                schedule.finish(now, tp(1), Outcome::Records);
                assert_eq!(schedule.take_due(now).0, [1]);
            }
            now += Duration::from_millis(wait);
            assert_eq!(schedule.take_due(now).0, [0]);
        }
    }

    #[test]
    fn a_late_response_does_not_delay_a_partition_that_was_followed_again() {
        let now = time::now();
        let mut schedule = sent(now);
        schedule.remove(tp(0));
        schedule.remove(tp(1));
        schedule.insert(tp(0), 10);
        (0..2).for_each(|partition| schedule.finish(now, tp(partition), Outcome::Failed));
        assert_eq!(schedule.take_due(now), (vec![10], [tp(0), tp(1)].into()));
        assert_eq!(schedule.next_due(), None);
    }
}
