//! What is true of a replica's state machine, its log and its waiting requests between any two steps.

use bellwether_wire::Batch;

use super::Inner;

impl Inner {
    /// An invariant that does not hold after a step with these batches, if there is one.
    pub(super) fn broken_invariant(&self, input: &[Batch]) -> Option<&'static str> {
        let Inner { partition, log, .. } = self;
        // A follower learns the coordinator epoch of a marker only after the step.
        let copies_marker = !partition.is_leader() && input.iter().any(|batch| batch.header.is_control());
        let invariants = [
            (
                (partition.log_start(), partition.log_end()) == (log.start_offset(), log.end_offset()),
                "a replica and its log start and end at the same offsets",
            ),
            (self.waiting.len() <= partition.waiting(), "each producer that waits will get a response"),
            (
                self.claim.as_ref().is_none_or(|claim| claim.keeps_invariant(partition, log)),
                "a leader claims its log's memory",
            ),
            (self.ticking || !partition.needs_tick(), "a leader with a follower that is behind gets the next tick"),
        ];
        let own = invariants.into_iter().find(|(holds, _)| !holds).map(|(_, sentence)| sentence);
        let producers = (!copies_marker).then(|| partition.producers());
        partition.broken_invariant().or(log.broken_invariant(producers)).or(own)
    }
}
