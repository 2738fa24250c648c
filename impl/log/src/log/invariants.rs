//! What is true of a log between any two operations. The shell asserts it in tests and in simulation.

use bellwether_state::ProducerStates;

use super::{Extent, Log, Storage};

/// Only this many producers are compared, so that a step takes no longer when a log has many.
const PRODUCERS: usize = 16;

impl Log {
    /// A violated invariant, if there is one. Only the newest segments are checked. `producers` is the replica's own
    /// producer state.
    pub fn broken_invariant(&self, producers: Option<&ProducerStates>) -> Option<&'static str> {
        let (newest, own, stored): (Vec<Extent>, _, _) = match &self.storage {
            Storage::Memory(memory) => {
                (memory.extents().rev().take(4).collect(), None, memory.broken_invariant(self.end, producers))
            }
            Storage::Files(files) => {
                (files.extents().rev().take(4).collect(), Some(&files.producers), files.broken_invariant())
            }
        };
        let agree = |(own, known): (&ProducerStates, &ProducerStates)| {
            own.len() == known.len() && (own.len() > PRODUCERS || own == known)
        };
        let invariants = [
            (0 <= self.start && self.start <= self.end, "a log starts at or before its end"),
            (self.recovery_point() <= self.end, "no more is flushed than was written"),
            (newest.first().is_none_or(|active| active.base_offset <= self.end), "no segment begins beyond the log"),
            (newest.is_sorted_by(|later, earlier| later.base_offset > earlier.base_offset), "segments are in order"),
            (newest.iter().skip(1).all(|segment| segment.size > 0), "only the active segment may be empty"),
            (
                newest.first().is_none_or(|active| active.first_timestamp.is_some() == (active.size > 0)),
                "the age of the active segment is known",
            ),
            (
                newest.first().is_none_or(|active| (active.base_offset..=self.end).contains(&active.max.offset)),
                "the latest time belongs to a record of the log",
            ),
            (own.zip(producers).is_none_or(agree), "a replica and its log know the same producers"),
        ];
        invariants.into_iter().find(|(holds, _)| !holds).map(|(_, sentence)| sentence).or(stored)
    }
}
