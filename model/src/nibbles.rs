//! Packs a state into bytes, with four bits for each number. All numbers in a state are below 16.
//!
//! A model writes one function that visits every number of its state. That function serves for both packing and
//! unpacking, so the two cannot disagree.

use crate::set::Set;

/// Defines an enum whose variants have numbers.
macro_rules! enumerated {
    ($(#[$meta:meta])* $name:ident { $($(#[doc = $doc:literal])* $variant:ident,)* }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
        #[repr(u8)]
        pub enum $name { #[default] $($(#[doc = $doc])* $variant,)* }

        impl $name {
            /// The variant with this index. An invalid index gives the first one.
            pub fn from_code(code: u8) -> Self {
                $(if code == $name::$variant as u8 { return $name::$variant; })*
                Self::default()
            }
        }
    };
}
pub(crate) use enumerated;

/// Visits every number of a state in a fixed order, for writing or reading it.
pub(crate) trait Visit {
    fn number(&mut self, n: &mut u8);

    fn flag(&mut self, flag: &mut bool) {
        let mut n = u8::from(*flag);
        self.number(&mut n);
        *flag = n != 0;
    }

    fn set(&mut self, set: &mut Set) {
        self.number(&mut set.0);
    }
}

/// Visits an enum made by [`enumerated`].
macro_rules! code {
    ($visit:expr, $code:expr, $ty:ident) => {{
        let mut n = $code as u8;
        $visit.number(&mut n);
        $code = $ty::from_code(n);
    }};
}
pub(crate) use code;

/// A mask for the lower half of each byte. A packed word has eight numbers in the lower halves, and the next eight in
/// the upper halves.
const LOWER: u64 = 0x0f0f_0f0f_0f0f_0f0f;

/// A buffer with one byte for each visited number. Its capacity `N` is a multiple of 16.
pub(crate) struct Numbers<'a, const N: usize, const WRITES: bool> {
    numbers: &'a mut [u8; N],
    count: usize,
}

impl<const N: usize, const WRITES: bool> Visit for Numbers<'_, N, WRITES> {
    #[inline(always)]
    fn number(&mut self, n: &mut u8) {
        if WRITES {
            self.numbers[self.count] = *n;
        } else {
            *n = self.numbers[self.count];
        }
        self.count += 1;
    }
}

/// Appends the numbers that are visited.
#[inline(always)]
pub(crate) fn write<const N: usize>(out: &mut Vec<u8>, visit: impl FnOnce(&mut Numbers<'_, N, true>)) {
    let mut all = Numbers { numbers: &mut [0; N], count: 0 };
    visit(&mut all);
    for [lower, upper] in &all.numbers.as_chunks().0.as_chunks().0[..all.count.div_ceil(16)] {
        out.extend_from_slice(&(word(*lower) | word(*upper) << 4).to_le_bytes());
    }
}

#[inline(always)]
fn word(numbers: [u8; 8]) -> u64 {
    // Only recovery can produce a number above 15, and only if epochs grow forever. Capping the number makes such a
    // recovery repeat a state, so that the engine notices the loop.
    #[cold]
    fn capped(numbers: [u8; 8]) -> u64 {
        u64::from_le_bytes(numbers.map(|n| n.min(15)))
    }
    let word = u64::from_le_bytes(numbers);
    if word & !LOWER == 0 { word } else { capped(numbers) }
}

/// Packs up to 16 numbers into a word. Like [`write()`], it caps them.
#[inline(always)]
pub(crate) fn of<const N: usize>(numbers: [u8; N]) -> u64 {
    let mut halves = [[0; 8]; 2];
    halves.as_flattened_mut()[..N].copy_from_slice(&numbers);
    word(halves[0]) | word(halves[1]) << 4
}

/// Unpacks what [`write()`] has packed.
#[inline(always)]
pub(crate) fn read<const N: usize, S: Default>(
    bytes: &[u8],
    visit: impl FnOnce(&mut Numbers<'_, N, false>, &mut S),
) -> S {
    let (mut numbers, mut state) = ([0; N], S::default());
    for (halves, word) in numbers.as_chunks_mut().0.as_chunks_mut().0.iter_mut().zip(bytes.as_chunks().0) {
        *halves = [0, 4].map(|shift| (u64::from_le_bytes(*word) >> shift & LOWER).to_le_bytes());
    }
    visit(&mut Numbers { numbers: &mut numbers, count: 0 }, &mut state);
    state
}

/// A set of epochs, with which a reduction renumbers them and keeps their order. 0 stays 0.
#[derive(Clone, Copy, Default)]
pub(crate) struct Ranks(u64);

impl Ranks {
    #[inline(always)]
    pub(crate) fn add(&mut self, epoch: u8) {
        self.0 |= 1 << epoch.min(63);
    }

    /// An epoch that is not in the set gets the rank of the next one that is.
    #[inline(always)]
    pub(crate) fn of(self, epoch: u8) -> u8 {
        ((self.0 | 1) & ((1 << epoch.min(63)) - 1)).count_ones() as u8
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_come_back_in_order_and_none_spills_into_another() {
        let (mut numbers, mut bytes): ([u8; 21], _) = (std::array::from_fn(|n| 20 - n as u8), Vec::new());
        write::<32>(&mut bytes, |v| numbers.iter_mut().for_each(|n| v.number(n)));
        let back = read::<32, [u8; 21]>(&bytes, |v, back| back.iter_mut().for_each(|n| v.number(n)));
        assert_eq!((back, bytes.len()), (numbers.map(|n| n.min(15)), 16));
    }
}
