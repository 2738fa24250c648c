//! The bytes of a file, and which of them a power cut may lose.

use std::collections::BTreeMap;
use std::io::IoSlice;
use std::ops::Range;
use std::time::Duration;

use bytes::Bytes;

use super::Lock;
use super::journal::{self, Journal, Reached};
use super::pages::Pages;
use crate::sim::Rng;

/// The disk writes a block atomically: after a power cut it is old or new, never a mix.
const BLOCK: usize = 512;

/// A file's bytes. The state of the last sync is kept only as the old versions of overwritten blocks, so appending
/// costs nothing extra.
#[derive(Default, Debug)]
pub(super) struct Content {
    bytes: Pages,
    /// Disk space is reserved up to here, which may be beyond the end of the file.
    reserved: u64,
    pub(super) modified: Duration,
    pub(super) lock: Lock,
    /// The file is on disk up to here, except for what was overwritten since.
    synced: usize,
    /// The old versions of the blocks in that part that were overwritten, by block number.
    old: BTreeMap<usize, Box<[u8]>>,
    /// Writes since the last sync, oldest first.
    unsynced: Vec<Span>,
}

/// Writes to a file between two changes in the journal.
#[derive(Clone, Debug)]
struct Span {
    /// The numbers of the first and the last write, among all operations on the disk.
    first: u64,
    last: u64,
    /// The length of the file before these writes.
    from: usize,
}

/// What a truncation removed from a file, and the state that it changed.
#[derive(Debug)]
pub(super) struct Cut {
    at: usize,
    bytes: Vec<Vec<u8>>,
    synced: usize,
    old: BTreeMap<usize, Box<[u8]>>,
    unsynced: Vec<Span>,
}

impl Content {
    /// An empty file.
    pub(super) fn new() -> Content {
        Content { modified: crate::time::wall(), ..Content::default() }
    }

    pub(super) fn len(&self) -> usize {
        self.bytes.len()
    }

    /// The disk space that it takes, in bytes.
    pub(super) fn room(&self) -> u64 {
        self.reserved.max(self.bytes.len() as u64)
    }

    pub(super) fn read(&self, at: u64, out: &mut [u8]) -> usize {
        usize::try_from(at).map_or(0, |at| self.bytes.read(at, out))
    }

    /// Up to `len` bytes from `at` on, in pieces that later writes do not change.
    pub(super) fn share(&mut self, at: u64, len: usize) -> Vec<Bytes> {
        self.bytes.share(usize::try_from(at).unwrap_or(usize::MAX), len)
    }

    /// Writes the first `most` bytes of these slices. A gap between the end of the file and `at` is filled with zeros.
    pub(super) fn write(&mut self, at: usize, slices: &[IoSlice<'_>], most: usize) {
        self.keep(at..at + most);
        if at > self.bytes.len() {
            self.bytes.resize(at);
        }
        let (mut at, mut left) = (at, most);
        for slice in slices {
            let slice = slice.get(..left.min(slice.len())).unwrap_or_default();
            let over = self.bytes.overwrite(at, slice);
            self.bytes.append(slice.split_at(over).1);
            (at, left) = (at + slice.len(), left - slice.len());
        }
    }

    /// Truncates the file, or extends it with zeros. Returns what is needed to undo a truncation.
    pub(super) fn set_len(&mut self, len: usize) -> Option<Cut> {
        if len <= self.bytes.len() {
            self.reserved = 0;
        }
        let synced = self.synced;
        self.synced = synced.min(len);
        let cut = (len < self.bytes.len()).then(|| Cut {
            at: len,
            bytes: self.bytes.split_off(len),
            synced,
            old: self.old.split_off(&len.div_ceil(BLOCK)),
            unsynced: self.unsynced.clone(),
        });
        self.unsynced.retain(|span| span.from < len);
        self.bytes.resize(len);
        cut
    }

    /// Undoes a truncation.
    pub(super) fn undo(&mut self, cut: Cut) {
        self.bytes.resize(cut.at.min(self.bytes.len()));
        cut.bytes.iter().for_each(|piece| self.bytes.append(piece));
        (self.synced, self.unsynced) = (cut.synced, cut.unsynced);
        self.old.extend(cut.old);
    }

    /// Reserves disk space up to here.
    pub(super) fn reserve(&mut self, to: u64) {
        self.reserved = self.reserved.max(to);
    }

    /// Saves the synced blocks in this range, which is about to change.
    fn keep(&mut self, range: Range<usize>) {
        let end = range.end.min(self.synced);
        if range.start >= end {
            return;
        }
        for block in range.start / BLOCK..end.div_ceil(BLOCK) {
            let (bytes, synced) = (&self.bytes, self.synced);
            self.old.entry(block).or_insert_with(|| {
                let start = block * BLOCK;
                let mut old = vec![0; BLOCK.min(synced - start)];
                bytes.read(start, &mut old);
                old.into()
            });
        }
    }

    /// Marks everything as on disk.
    pub(super) fn sync(&mut self) {
        self.old.clear();
        self.unsynced.clear();
        self.synced = self.bytes.len();
    }

    /// Records that the operation with this number is about to change the file.
    pub(super) fn touch(&mut self, operation: u64, journal: &Journal) {
        self.modified = crate::time::wall();
        match self.unsynced.last_mut() {
            Some(span) if span.last > journal.last => span.last = operation,
            _ => {
                if self.unsynced.len() == 2 * journal::MOST {
                    self.unsynced.retain(|span| span.last > journal.saved);
                }
                self.unsynced.push(Span { first: operation, last: operation, from: self.bytes.len() });
            }
        }
    }

    /// The number of the last operation that a sync would save.
    pub(super) fn last_change(&self) -> u64 {
        self.unsynced.last().map_or(0, |span| span.last)
    }

    /// Applies a power cut, by the rules in [`super`].
    pub(super) fn lose_power(&mut self, rng: &mut Rng, reached: Reached) {
        let missing = self.unsynced.iter().position(|span| span.last > reached.data);
        if let Some(missing) = missing
            && let Some(span) = self.unsynced.get(missing)
        {
            let from = span.from;
            let to = self.unsynced.get(missing + 1).map_or(self.bytes.len(), |next| next.from);
            // The span was being written when the power failed.
            let begun = span.first <= reached.journal.min(reached.data + 1);
            let kept = if begun { rng.part(to - from) } else { 0 };
            self.bytes.resize((from + kept).min(self.bytes.len()));
            if rng.below(2) == 0 {
                self.lose_blocks(from, rng);
            }
            let nothing = missing == 0 && !begun;
            self.restore(|| nothing || rng.below(2) == 0);
        }
        self.reserved = 0;
        self.sync();
    }

    /// Restores some of the blocks that were overwritten.
    fn restore(&mut self, mut is_old: impl FnMut() -> bool) {
        for (block, old) in std::mem::take(&mut self.old) {
            let start = block * BLOCK;
            let end = self.synced.min(start + old.len());
            if is_old()
                && (start..=self.bytes.len()).contains(&end)
                && let Some(old) = old.get(..end - start)
            {
                self.bytes.overwrite(start, old);
            }
        }
    }

    /// Zeroes random blocks from `from` on: the file's new length reached the disk, but these blocks did not.
    fn lose_blocks(&mut self, from: usize, rng: &mut Rng) {
        let mut at = from;
        while at < self.bytes.len() {
            let end = ((at / BLOCK + 1) * BLOCK).min(self.bytes.len());
            if rng.below(2) == 0 {
                self.bytes.overwrite(at, &[0; BLOCK][..end - at]);
            }
            at = end;
        }
    }
}
