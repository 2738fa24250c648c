//! A map from offsets to values that stores each run of equal values once.
//!
//! Members acquire and acknowledge whole batches, so the cost of a step depends on its ranges, not on its records.

use std::collections::BTreeMap;
use std::ops::Range;

/// Every offset that a log can have.
pub(super) const ALL: Range<i64> = 0..i64::MAX;

/// No two runs overlap, none is empty, and runs that touch have different values.
#[derive(Clone, Debug)]
pub(super) struct Spans<T> {
    /// The end and the value of each run, by its first offset.
    runs: BTreeMap<i64, (i64, T)>,
}

impl<T> Default for Spans<T> {
    fn default() -> Self {
        Spans { runs: BTreeMap::new() }
    }
}

impl<T: Copy + PartialEq> Spans<T> {
    /// The runs in a range, cut to it, in ascending order.
    pub(super) fn within(&self, Range { start, end }: Range<i64>) -> impl Iterator<Item = (Range<i64>, T)> {
        let first = self.runs.range(..=start).next_back().map_or(start, |(first, _)| *first);
        let runs = self.runs.range(first..).take_while(move |(first, _)| **first < end);
        runs.map(move |(first, (after, value))| (start.max(*first)..end.min(*after), *value))
            .filter(|(offsets, _)| !offsets.is_empty())
    }

    /// Like [`Spans::within`], but also returns the gaps, with `None` as their value.
    pub(super) fn with_gaps(&self, range: Range<i64>) -> Vec<(Range<i64>, Option<T>)> {
        let (mut pieces, mut next) = (Vec::new(), range.start);
        for (offsets, value) in self.within(range.clone()) {
            pieces.extend((next < offsets.start).then_some((next..offsets.start, None)));
            next = offsets.end;
            pieces.push((offsets, Some(value)));
        }
        pieces.extend((next < range.end).then_some((next..range.end, None)));
        pieces
    }

    pub(super) fn set(&mut self, range: Range<i64>, value: T) {
        if range.is_empty() {
            return;
        }
        self.remove(range.clone());
        let Range { mut start, mut end } = range;
        if let Some((first, _)) = self.runs.range(..start).next_back().filter(|(_, run)| **run == (start, value)) {
            start = *first;
        }
        if let Some((after, _)) = self.runs.get(&end).copied().filter(|(_, next)| *next == value) {
            self.runs.remove(&end);
            end = after;
        }
        self.runs.insert(start, (end, value));
    }

    pub(super) fn remove(&mut self, range: Range<i64>) {
        if range.is_empty() {
            return;
        }
        self.split(range.start);
        self.split(range.end);
        while let Some(first) = self.runs.range(range.clone()).next().map(|(first, _)| *first) {
            self.runs.remove(&first);
        }
    }

    /// Makes sure that no run crosses this offset.
    fn split(&mut self, at: i64) {
        if let Some((_, (end, value))) = self.runs.range_mut(..at).next_back().filter(|(_, (end, _))| *end > at) {
            let rest = (std::mem::replace(end, at), *value);
            self.runs.insert(at, rest);
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const SIZE: i64 = 24;

    proptest! {
        #[test]
        fn spans_agree_with_an_array_and_keep_runs_whole(
            changes in prop::collection::vec((0..=SIZE, 0..=SIZE, prop::option::of(0..3_u8)), 0..30),
            (from, to) in (0..=SIZE, 0..=SIZE),
        ) {
            let (mut spans, mut array) = (Spans::default(), [None; SIZE as usize]);
            for (start, end, value) in changes {
                match value {
                    Some(value) => spans.set(start..end, value),
                    None => spans.remove(start..end),
                }
                (start..end).for_each(|offset| array[offset as usize] = value);
            }
            let pieces = spans.with_gaps(from..to);
            let flat: Vec<_> = pieces.iter().flat_map(|(run, value)| run.clone().map(|at| (at, *value))).collect();
            prop_assert_eq!(flat, (from..to).map(|at| (at, array[at as usize])).collect::<Vec<_>>());
            prop_assert!(pieces.windows(2).all(|pair| pair[0].1 != pair[1].1), "{pieces:?}");
        }
    }
}
