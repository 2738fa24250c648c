//! Hashes a state so that the numbering of its nodes makes no difference, without trying every numbering.
//!
//! Each node gets a *label*: a hash of the node's own fields. Wherever the state names a node, the hash uses the label
//! instead of the node's number. If all labels differ, two states get the same hash exactly if one is a renumbering of
//! the other, except for hash collisions. [`Labels::least`] deals with nodes whose labels are equal.

use crate::set::Set;

/// The maximum number of nodes.
pub(crate) const MOST: usize = 5;

/// A running hash of some fields of a state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Label(pub(crate) u64);

impl Label {
    pub(crate) const EMPTY: Label = Label(0x243f_6a88_85a3_08d3);

    /// Mixes two more words into the hash, with the folded multiplication of wyhash and foldhash.
    #[inline(always)]
    #[must_use]
    pub(crate) fn with(self, first: u64, second: u64) -> Label {
        let fold = |a: u64, b: u64| {
            let product = u128::from(a) * u128::from(b);
            product as u64 ^ (product >> 64) as u64
        };
        // Two rounds are needed: with only one, a small change of one word could cancel a change of the next word.
        Label(fold(fold(self.0 ^ first, second ^ 0x9e37_79b9_7f4a_7c15), 0xbf58_476d_1ce4_e5b9))
    }
}

/// Combines labels so that their order makes no difference.
#[inline(always)]
pub(crate) fn sum(labels: impl Iterator<Item = Label>) -> u64 {
    labels.fold(0, |sum, label| sum.wrapping_add(label.0))
}

/// Packs up to eight numbers into a word, one byte each.
#[inline(always)]
pub(crate) fn word<const N: usize>(numbers: [u32; N]) -> u64 {
    numbers.iter().fold(0, |all, number| all << 8 | u64::from(*number))
}

/// Packs up to eight flags into a number.
#[inline(always)]
pub(crate) fn flags<const N: usize>(flags: [bool; N]) -> u32 {
    flags.iter().fold(0, |all, flag| all << 1 | u32::from(*flag))
}

/// For each node from 0 on, a word that says which of these sets contain the node.
#[inline(always)]
pub(crate) fn memberships<const N: usize>(sets: [Set; N]) -> impl Iterator<Item = u64> {
    let all = word(sets.map(|set| set.0.into()));
    (0..MOST).map(move |node| all >> node & 0x0101_0101_0101_0101)
}

/// The labels of all nodes.
#[derive(Clone, Copy)]
pub(crate) struct Labels {
    all: [Label; MOST],
    count: usize,
}

impl Labels {
    pub(crate) fn new(count: usize) -> Labels {
        Labels { all: [Label::EMPTY; MOST], count }
    }

    pub(crate) fn all(&self) -> &[Label] {
        &self.all[..self.count]
    }

    pub(crate) fn all_mut(&mut self) -> &mut [Label] {
        &mut self.all[..self.count]
    }

    /// The label of a node. A number that is too large to be a node, such as a marker for "none", is its own label.
    #[inline(always)]
    pub(crate) fn of(&self, node: u8) -> u64 {
        self.all.get(usize::from(node)).map_or(node.into(), |label| label.0)
    }

    #[inline(always)]
    pub(crate) fn of_set(&self, set: Set) -> u64 {
        sum((0..MOST).map(|node| Label(self.all[node].0 & u64::from(set.0 >> node & 1).wrapping_neg())))
    }

    /// Breaks the ties between equal labels in every possible way, and returns the smallest `hash`. The result does not
    /// depend on the numbering of the nodes.
    pub(crate) fn least(&self, hash: &impl Fn(&Labels) -> u64) -> u64 {
        let all = self.all();
        let shared =
            (1..all.len()).filter(|nth| all[..*nth].iter().any(|other| *other == all[*nth])).map(|nth| all[nth]).min();
        let Some(shared) = shared else { return hash(self) };
        let equal = || (0..all.len()).filter(|nth| all[*nth] == shared);
        let chosen = |nth: usize| {
            let mut labels = *self;
            labels.all[nth] = shared.with(equal().count() as u64, 0);
            labels.least(hash)
        };
        equal().map(chosen).min().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// OEIS A000273 counts the directed graphs on unlabelled nodes.
    #[test]
    fn nodes_that_look_alike_are_told_apart_by_their_links() {
        let hash = |links: u16| {
            let targets = |from: u8| Set((links >> (4 * from)) as u8 & 15).without(from);
            Labels::new(4)
                .least(&|labels| sum((0..4).map(|from| Label(labels.of(from)).with(0, labels.of_set(targets(from))))))
        };
        let without_loops = (0..=u16::MAX).filter(|links| links & 0x8421 == 0);
        assert_eq!(without_loops.map(hash).collect::<BTreeSet<_>>().len(), 218);
    }
}
