//! What is true of a log in memory: its summaries fit its batches.

use bellwether_state::ProducerStates;

use super::{Memory, OVERHEAD};
use crate::log::Extent;

/// A log with more batches is checked only in part, so that a step takes no longer when it has many.
const BATCHES: usize = 200;

impl Memory {
    pub fn broken_invariant(&self, end: i64, producers: Option<&ProducerStates>) -> Option<&'static str> {
        let is_short = self.entries.len() <= BATCHES;
        let begins = self.extents().next().map_or(end, |first| first.base_offset);
        let ends = self.segments.iter().skip(1).map(|(first, _)| *first).chain([self.entries.len()]);
        let sums_up = |((first, extent), after): (&(usize, Extent), usize)| {
            let Some(entries) = self.entries.get(*first..after) else { return false };
            let mut sum = Extent::empty(extent.base_offset);
            entries.iter().for_each(|entry| sum.note(entry));
            (sum.size, sum.max) == (extent.size, extent.max)
                && entries.first().is_none_or(|entry| entry.next_offset > extent.base_offset)
        };
        let bytes = || self.entries.iter().map(|entry| u64::from(entry.size) + OVERHEAD).sum::<u64>();
        let mut listed = self.aborted.first().into_iter().chain(self.aborted.last());
        let invariants = [
            (self.entries.len() == self.pieces.len(), "each batch in memory has an entry"),
            (self.entries.last().is_none_or(|last| last.next_offset == end), "a log ends with its last batch"),
            (self.segments.first().is_some_and(|(first, _)| *first == 0), "each batch is in a segment"),
            (!is_short || self.segments.iter().zip(ends).all(sums_up), "a segment sums up its batches"),
            (!is_short || self.held.bytes() == bytes(), "a log counts the memory that it holds"),
            (
                listed.all(|aborted| (begins..end).contains(&aborted.last_offset)),
                "an aborted transaction has its marker",
            ),
            (
                producers.is_none_or(|known| known.first_open_offset() == self.transactions.first_open_offset()),
                "a replica and its log know the same open transactions",
            ),
        ];
        invariants.into_iter().find(|(holds, _)| !holds).map(|(_, sentence)| sentence)
    }
}
