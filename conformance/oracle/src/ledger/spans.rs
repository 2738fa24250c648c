//! The ended transactions of a log, searchable by the offsets that they cover.

/// A transaction's records in one log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span {
    pub producer: i64,
    /// The offsets at which its first and its last batch begin.
    pub first: i64,
    pub last: i64,
}

impl Span {
    /// The earliest offset at which the transaction certainly has a batch, if everything below `start` is deleted.
    pub fn remains_at(&self, start: i64) -> Option<i64> {
        [self.first, self.last].into_iter().find(|offset| *offset >= start)
    }
}

/// Transactions in the order of their markers. This is a Fenwick tree of first offsets, so that one long transaction
/// does not make every search visit all those that ended while it was open.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Spans(Vec<Ended>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Ended {
    span: Span,
    marker: i64,
    /// The lowest first offset in the block that ends with this entry.
    lowest: i64,
}

impl Spans {
    pub fn push(&mut self, span: Span, marker: i64) {
        let n = self.0.len() + 1;
        let lowest = (0..n.trailing_zeros()).map(|k| self.0[n - (1 << k) - 1].lowest).fold(span.first, i64::min);
        self.0.push(Ended { span, marker, lowest });
    }

    /// Removes the transactions whose marker is at or above this offset.
    pub fn truncate(&mut self, end: i64) {
        self.0.truncate(self.0.partition_point(|ended| ended.marker < end));
    }

    /// The transactions that begin below `below` and whose marker is not below `from`, each with the marker's offset.
    pub fn overlapping(&self, from: i64, below: i64) -> Vec<(Span, i64)> {
        let (mut found, mut n) = (Vec::new(), self.0.len());
        while let Some(ended) = self.0[..n].last().filter(|ended| ended.marker >= from) {
            found.extend((ended.span.first < below).then_some((ended.span, ended.marker)));
            n = if ended.lowest < below { n - 1 } else { n & (n - 1) };
        }
        found.reverse();
        found
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_search_finds_what_a_scan_does(
            lengths in prop::collection::vec(1..40i64, 0..70), end in 0..80i64, from in 0..70i64, below in 0..70i64,
        ) {
            let span = |(at, length)| (Span { producer: 0, first: at - length, last: at - 1 }, at);
            let mut all: Vec<_> = (0i64..).zip(lengths).map(span).collect();
            let mut spans = Spans::default();
            all.iter().for_each(|(span, marker)| spans.push(*span, *marker));
            spans.truncate(end);
            all.retain(|(span, marker)| span.first < below && (from..end).contains(marker));
            prop_assert_eq!(spans.overlapping(from, below), all);
        }
    }
}
