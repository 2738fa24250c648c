//! The set of visited states: a hash table of 64-bit fingerprints, with open addressing.
//!
//! The table is split into shards by the fingerprint's highest bits. A *lane* is a run of shards into which only one
//! thread inserts, so no locks are needed. Each shard grows separately, so growth never needs a second copy of the
//! whole table.

use std::sync::atomic::{AtomicBool, Ordering};

use prefetch_index::prefetch_index;

use super::parallel::MOST_THREADS;

const SHARDS: usize = MOST_THREADS;
/// The minimum number of lanes. With more lanes than threads, a slow thread delays the others less.
const LEAST_LANES: usize = 8;
/// Number of lookups whose memory is prefetched before the first lookup is done. Nearly every lookup misses the
/// processor's caches.
pub(super) const AT_ONCE: usize = 16;
/// Number of fingerprints in a cache line.
const SLOTS: usize = 8;
/// At most this many low bits of a fingerprint choose its bucket. The next 32 choose neither the bucket nor the shard.
pub(super) const BUCKET_BITS: u32 = 32 - SHARDS.ilog2();

/// A set of non-zero 64-bit fingerprints.
pub(super) struct Visited {
    shards: Vec<Shard>,
    /// The base-2 logarithm of the number of shards in a lane.
    lane_bits: u32,
}

#[derive(Clone)]
struct Shard {
    /// The number of buckets is a power of two. A fingerprint whose own bucket is full goes to the next bucket.
    buckets: Vec<Bucket>,
    len: usize,
}

/// One cache line of fingerprints, filled from the front. 0 marks a free slot. A lookup compares all slots, which costs
/// less than a mispredicted branch.
#[derive(Clone, Copy, Default)]
#[repr(align(64))]
struct Bucket([u64; SLOTS]);

/// A list of fingerprints to insert, grouped by lane.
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
    /// After the insertion: the indices of the fingerprints that were new, ascending.
    pub(super) fn new_places(&self) -> Vec<usize> {
        let mut is_new = vec![false; self.lanes.iter().map(Vec::len).sum()];
        for offered in self.lanes.iter().flatten() {
            is_new[offered.place as usize] = offered.is_new.load(Ordering::Relaxed);
        }
        (0..is_new.len()).filter(|place| is_new[*place]).collect()
    }
}

/// One thread's share of an insertion: its shards, and the offers from which it takes their fingerprints.
pub(super) struct Lane<'a> {
    number: usize,
    shards: &'a mut [Shard],
    offers: &'a [&'a Offer],
}

impl Lane<'_> {
    /// Inserts the lane's fingerprints. If a fingerprint occurs several times, only its first occurrence counts as new,
    /// whatever the number of lanes.
    pub(super) fn insert(self) {
        let Lane { number, shards, offers } = self;
        let first = number * shards.len();
        let shard = |offered: &Offered| shard_of(offered.fingerprint) - first;
        let all = offers.iter().flat_map(|offer| &offer.lanes[number]);
        let mut ahead = all.clone().skip(AT_ONCE);
        for one in all {
            ahead.next().into_iter().for_each(|later| shards[shard(later)].announce(later.fingerprint));
            one.is_new.store(shards[shard(one)].insert(one.fingerprint), Ordering::Relaxed);
        }
    }
}

impl Bucket {
    #[inline(always)]
    fn contains(&self, fingerprint: u64, ignored: u64) -> bool {
        self.0.iter().fold(false, |found, slot| found | (*slot | ignored == fingerprint | ignored))
    }

    #[inline(always)]
    fn has_room(&self) -> bool {
        self.0[SLOTS - 1] == 0
    }

    #[inline(always)]
    fn push(&mut self, fingerprint: u64) {
        self.0[self.0.iter().filter(|slot| **slot != 0).count()] = fingerprint;
    }
}

impl Shard {
    #[inline(always)]
    fn announce(&self, fingerprint: u64) {
        prefetch_index(&self.buckets, fingerprint as usize & (self.buckets.len() - 1));
    }

    /// The bucket into which a fingerprint would be inserted. None if the shard already has the fingerprint.
    #[inline(always)]
    fn vacancy(&self, fingerprint: u64, ignored: u64) -> Option<usize> {
        let mask = self.buckets.len() - 1;
        let mut at = fingerprint as usize & mask;
        while !self.buckets[at].contains(fingerprint, ignored) {
            if self.buckets[at].has_room() {
                return Some(at);
            }
            at = (at + 1) & mask;
        }
        None
    }

    /// Adds a fingerprint. Returns false if it was already there.
    #[inline(always)]
    fn insert(&mut self, fingerprint: u64) -> bool {
        let Some(at) = self.vacancy(fingerprint, 0) else { return false };
        self.buckets[at].push(fingerprint);
        self.len += 1;
        // Keep shards at most two thirds full, so that few buckets overflow.
        if self.len * 3 > self.buckets.len() * SLOTS * 2 {
            self.grow();
        }
        true
    }

    #[inline(never)]
    fn grow(&mut self) {
        let larger = vec![Bucket::default(); self.buckets.len() * 2];
        for bucket in std::mem::replace(&mut self.buckets, larger) {
            for fingerprint in bucket.0.into_iter().take_while(|slot| *slot != 0) {
                if let Some(at) = self.vacancy(fingerprint, 0) {
                    self.buckets[at].push(fingerprint);
                }
            }
        }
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
        Visited { shards: vec![Shard { buckets: vec![Bucket::default(); 8], len: 0 }; SHARDS], lane_bits }
    }

    /// Prefetches the bucket that a lookup of this fingerprint will read.
    #[inline(always)]
    pub(super) fn announce(&self, fingerprint: u64) {
        self.shards[shard_of(fingerprint)].announce(fingerprint);
    }

    #[inline(always)]
    pub(super) fn contains(&self, fingerprint: u64) -> bool {
        self.contains_apart_from(fingerprint, 0)
    }

    /// Whether a fingerprint differs from this one only in the bits of `ignored`: see [`BUCKET_BITS`].
    #[inline(always)]
    pub(super) fn contains_apart_from(&self, fingerprint: u64, ignored: u64) -> bool {
        self.shards[shard_of(fingerprint)].vacancy(fingerprint, ignored).is_none()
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
        self.shards.iter().map(|s| (s.buckets.capacity() * size_of::<Bucket>()) as u64).sum()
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
