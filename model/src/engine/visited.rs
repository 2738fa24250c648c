//! A set of fingerprints with open addressing. It has shards, so that threads can insert without locks, and only a
//! small part grows at a time.

use std::hint::black_box;
use std::sync::atomic::{AtomicBool, Ordering};

use super::parallel::MOST_THREADS;

const SHARDS: usize = MOST_THREADS;
/// With more lanes than threads, a slow thread holds up the others less.
const LEAST_LANES: usize = 8;
/// Number of slots that the processor is asked to load at once. Nearly each lookup misses its caches.
pub(super) const AT_ONCE: usize = 16;

/// A set of non-zero 64-bit fingerprints.
pub(super) struct Visited {
    shards: Vec<Shard>,
    /// Number of consecutive shards into which one thread inserts, as a power of two.
    lane_bits: u32,
}

#[derive(Clone)]
struct Shard {
    slots: Vec<u64>,
    len: usize,
}

/// A list of fingerprints that is ready to be inserted.
#[derive(Default)]
pub(super) struct Offer {
    lanes: Vec<Vec<Offered>>,
}

struct Offered {
    fingerprint: u64,
    place: u32,
    is_new: AtomicBool,
}

impl Offer {
    /// After the insertion: the places of the fingerprints that were new, ascending.
    pub(super) fn new_places(&self) -> Vec<usize> {
        let mut is_new = vec![false; self.lanes.iter().map(Vec::len).sum()];
        for offered in self.lanes.iter().flatten() {
            is_new[offered.place as usize] = offered.is_new.load(Ordering::Relaxed);
        }
        (0..is_new.len()).filter(|place| is_new[*place]).collect()
    }
}

/// Some consecutive shards, and what is to be inserted.
pub(super) struct Lane<'a> {
    number: usize,
    shards: &'a mut [Shard],
    offers: &'a [&'a Offer],
}

impl Lane<'_> {
    /// Inserts the lane's fingerprints. Of equal ones only the first is new, whatever the number of lanes.
    pub(super) fn insert(self) {
        let Lane { number, shards, offers } = self;
        let first = number * shards.len();
        let shard = |offered: &Offered| shard_of(offered.fingerprint) - first;
        for some in offers.iter().flat_map(|offer| offer.lanes[number].chunks(4 * AT_ONCE)) {
            black_box(some.iter().fold(0, |all, one| all ^ shards[shard(one)].first(one.fingerprint)));
            for one in some {
                one.is_new.store(shards[shard(one)].insert(one.fingerprint), Ordering::Relaxed);
            }
        }
    }
}

impl Shard {
    /// The content of the first slot that a lookup reads.
    #[inline]
    fn first(&self, fingerprint: u64) -> u64 {
        self.slots[fingerprint as usize & (self.slots.len() - 1)]
    }

    /// The slot of a fingerprint, or the one where it would be inserted.
    #[inline]
    fn place(slots: &[u64], fingerprint: u64) -> usize {
        let mask = slots.len() - 1;
        let mut at = fingerprint as usize & mask;
        while slots[at] != 0 && slots[at] != fingerprint {
            at = (at + 1) & mask;
        }
        at
    }

    /// Adds a fingerprint. Returns false if it was already there.
    fn insert(&mut self, fingerprint: u64) -> bool {
        let at = Shard::place(&self.slots, fingerprint);
        if self.slots[at] == fingerprint {
            return false;
        }
        self.slots[at] = fingerprint;
        self.len += 1;
        // Keep shards at most two thirds full, so that probing stays short.
        if self.len * 3 > self.slots.len() * 2 {
            self.grow();
        }
        true
    }

    fn grow(&mut self) {
        let mut slots = vec![0; self.slots.len() * 2];
        for f in self.slots.iter().copied().filter(|f| *f != 0) {
            let at = Self::place(&slots, f);
            slots[at] = f;
        }
        self.slots = slots;
    }
}

#[inline]
fn shard_of(fingerprint: u64) -> usize {
    (fingerprint >> (64 - SHARDS.ilog2())) as usize
}

impl Visited {
    /// An empty set, for up to this many threads.
    pub(super) fn new(threads: usize) -> Self {
        let lane_bits = (SHARDS / threads.clamp(LEAST_LANES, SHARDS)).ilog2();
        Visited { shards: vec![Shard { slots: vec![0; 64], len: 0 }; SHARDS], lane_bits }
    }

    /// Loads the slots of these fingerprints side by side, so that their lookups need not wait one after another.
    pub(super) fn preload(&self, fingerprints: impl Iterator<Item = u64>) {
        black_box(fingerprints.fold(0, |all, f| all ^ self.shards[shard_of(f)].first(f)));
    }

    #[inline]
    pub(super) fn contains(&self, fingerprint: u64) -> bool {
        let slots = &self.shards[shard_of(fingerprint)].slots;
        slots[Shard::place(slots, fingerprint)] == fingerprint
    }

    /// Sorts fingerprints by the thread that will insert them.
    pub(super) fn offer(&self, fingerprints: &[u64]) -> Offer {
        let count = SHARDS >> self.lane_bits;
        let mut lanes: Vec<_> = (0..count).map(|_| Vec::with_capacity(fingerprints.len() / count * 5 / 4)).collect();
        for (place, &fingerprint) in (0..).zip(fingerprints) {
            lanes[shard_of(fingerprint) >> self.lane_bits].push(Offered { fingerprint, place, is_new: false.into() });
        }
        Offer { lanes }
    }

    /// Divides the insertion of these offers into parts that can run side by side.
    pub(super) fn lanes<'a>(&'a mut self, offers: &'a [&'a Offer]) -> impl Iterator<Item = Lane<'a>> {
        self.shards.chunks_mut(1 << self.lane_bits).enumerate().map(|(number, shards)| Lane { number, shards, offers })
    }

    pub(super) fn bytes(&self) -> u64 {
        self.shards.iter().map(|s| s.slots.capacity() as u64 * 8).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_of_equal_fingerprints_is_new_and_all_stay_in_the_set() {
        let nth = |i: u64| (i + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        for threads in [1, 2, 3, 64, 1000] {
            let mut set = Visited::new(threads);
            let first = set.offer(&(0..30_000).chain(0..10).map(nth).collect::<Vec<_>>());
            let second = set.offer(&(20_000..50_000).map(nth).collect::<Vec<_>>());
            set.lanes(&[&first, &second]).for_each(Lane::insert);
            assert!(first.new_places().into_iter().eq(0..30_000));
            assert!(second.new_places().into_iter().eq(10_000..30_000));
            assert!((0..60_000).all(|i| set.contains(nth(i)) == (i < 50_000)));
        }
    }
}
