//! What is true of a replica between any two steps.

use super::{IncomingFetch, Partition};
use crate::invariants::{CHECKED, first_broken};

impl Partition {
    /// An invariant that does not hold, if there is one.
    pub fn broken_invariant(&self) -> Option<&'static str> {
        let Partition { log_start, high_watermark, log_end, .. } = *self;
        let (epochs, leading) = (self.epochs.entries(), self.leading.as_ref());
        let followers = self.replicas.iter().filter(|id| **id != self.node);
        let is_only =
            |one: &IncomingFetch| self.parked.iter().filter(|other| other.follower == one.follower).count() == 1;
        first_broken([
            (0 <= log_start && log_start <= high_watermark, "the log starts at or below the high watermark"),
            (high_watermark <= log_end, "the high watermark is within the log"),
            (
                epochs.iter().rev().take(4).is_sorted_by(|later, earlier| later.0 > earlier.0 && later.1 > earlier.1),
                "leader epochs and their starts rise",
            ),
            (epochs.last().is_none_or(|(_, start)| *start <= log_end), "no leader epoch starts beyond the log"),
            (
                self.producers.first_open_offset().is_none_or(|first| first < log_end),
                "an open transaction has a record",
            ),
            (epochs.first().is_none_or(|(_, start)| *start >= log_start), "no leader epoch starts before the log"),
            (leading.is_none() || self.epochs.latest() == Some(self.leader_epoch), "a leader's epoch has begun"),
            (
                self.unreplicated.back().is_none_or(|last| last.marker_offset < log_end),
                "a transaction ends within the log",
            ),
            (self.leader != Some(self.node) || leading.is_some(), "a replica that is elected leads"),
            (leading.is_some() || self.pending.is_none(), "only a leader proposes an ISR"),
            (leading.is_some() || self.guards.is_empty(), "only a leader verifies transactions"),
            (self.parked.iter().all(is_only), "a follower has one fetch"),
            (
                self.waiting.front().is_none_or(|first| first.end > high_watermark),
                "no producer waits for committed records",
            ),
            (self.waiting.iter().take(CHECKED).is_sorted_by_key(|waiting| waiting.end), "producers wait in order"),
            (self.isr.is_sorted_by(|one, next| one < next), "the ISR is ascending"),
            (leading.is_none() || self.leader == Some(self.node), "only the leader has a leader's state"),
            (leading.is_none_or(|leading| leading.epoch_start <= log_end), "a leader's log does not shrink"),
            (leading.is_none_or(|leading| leading.remotes.len() == followers.count()), "a leader tracks each follower"),
            (leading.is_some() || self.waiting.is_empty(), "only a leader has producers that wait"),
            (
                self.waiting.back().is_none_or(|last| last.end <= log_end),
                "a producer waits only for records in the log",
            ),
        ])
    }
}

#[cfg(test)]
mod tests {
    use bellwether_trace::TopicPartition;

    use super::*;
    use crate::{Recovered, Rules};

    #[test]
    fn a_high_watermark_beyond_the_log_is_reported() {
        let (epochs, producers) = Default::default();
        let empty = Recovered { log_start: 0, log_end: 0, high_watermark: 0, epochs, producers };
        let mut partition = Partition::new(TopicPartition::METADATA, 1, empty, Rules::all());
        assert_eq!(partition.broken_invariant(), None);
        partition.high_watermark = 1;
        assert_eq!(partition.broken_invariant(), Some("the high watermark is within the log"));
    }
}
