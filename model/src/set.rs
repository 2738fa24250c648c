//! Sets of small numbers.

use std::fmt;

/// A set of small numbers, such as brokers, members, partitions or records, with one bit for each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Set(pub u8);

impl Set {
    /// The numbers from 0 to `n` - 1.
    pub fn all(n: usize) -> Self {
        Set(((1u16 << n) - 1) as u8)
    }

    /// The set with only `n`.
    pub fn only(n: u8) -> Self {
        Set(1 << n)
    }

    /// Whether the set contains `n`.
    pub fn contains(self, n: u8) -> bool {
        self.0 & (1 << n) != 0
    }

    /// The set with `n`.
    #[must_use]
    pub fn with(self, n: u8) -> Self {
        Set(self.0 | 1 << n)
    }

    /// The set without `n`.
    #[must_use]
    pub fn without(self, n: u8) -> Self {
        Set(self.0 & !(1 << n))
    }

    /// The union.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Set(self.0 | other.0)
    }

    /// The intersection.
    #[must_use]
    pub fn both(self, other: Self) -> Self {
        Set(self.0 & other.0)
    }

    /// The difference.
    #[must_use]
    pub fn minus(self, other: Self) -> Self {
        Set(self.0 & !other.0)
    }

    /// Number of elements.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether the set contains all elements of `other`.
    pub fn includes(self, other: Self) -> bool {
        other.minus(self).is_empty()
    }

    /// The elements, ascending.
    pub fn iter(self) -> impl Iterator<Item = u8> + use<> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let least = (left != 0).then(|| left.trailing_zeros() as u8);
            left &= left.wrapping_sub(1);
            least
        })
    }
}

impl FromIterator<u8> for Set {
    fn from_iter<I: IntoIterator<Item = u8>>(all: I) -> Self {
        all.into_iter().fold(Set::default(), Set::with)
    }
}

impl fmt::Display for Set {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let members: Vec<String> = self.iter().map(|n| n.to_string()).collect();
        write!(f, "{{{}}}", members.join(", "))
    }
}

impl fmt::Debug for Set {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
