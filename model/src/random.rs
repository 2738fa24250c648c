//! Random numbers that are the same on every machine.

use crate::label::Label;

pub(crate) struct Random(Label);

impl Random {
    /// The numbers of a seed for one model.
    pub(crate) fn new(seed: u64, model: &str) -> Random {
        Random(model.bytes().fold(Label::EMPTY.with(seed, 0), |label, byte| label.with(byte.into(), 0)))
    }

    /// The `nth` of many independent sequences.
    pub(crate) fn split(&self, nth: u64) -> Random {
        Random(self.0.with(nth, 1))
    }

    pub(crate) fn next(&mut self) -> u64 {
        self.0.0 = self.0.0.wrapping_add(1);
        Label::EMPTY.with(self.0.0, 0).0
    }

    pub(crate) fn below(&mut self, end: usize) -> usize {
        (self.next() % end as u64) as usize
    }

    /// True once in `times`, on average.
    pub(crate) fn once_in(&mut self, times: usize) -> bool {
        self.below(times) == 0
    }

    pub(crate) fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    /// Up to `count` of the items, in a random order.
    pub(crate) fn some_of<T>(&mut self, mut all: Vec<T>, count: usize) -> Vec<T> {
        (0..count.min(all.len())).map(|_| all.swap_remove(self.below(all.len()))).collect()
    }
}
