//! A file's bytes in pages, so that a growing file is never copied and takes little more than its length.

use std::ops::Range;

use bytes::Bytes;

use super::page::{Page, STEP};
use crate::memory::Held;

/// Each page is as large as all earlier pages together, up to this size. Mapping a page waits for every other thread
/// that is allocating memory, so it should be rare.
const LARGEST: usize = 16 * STEP;
/// Number of the smaller pages.
const SMALLER: usize = 1 + (LARGEST / STEP).ilog2() as usize;

/// Every page but the last is full. The first one grows by doubling, because most files are tiny.
#[derive(Debug)]
pub(super) struct Pages {
    pages: Vec<Page>,
    len: usize,
    held: Held,
}

impl Default for Pages {
    fn default() -> Pages {
        Pages { pages: Vec::new(), len: 0, held: Held::of_disk() }
    }
}

/// Where a page begins in its file.
fn start_of(number: usize) -> usize {
    match number {
        0 => 0,
        1..SMALLER => STEP << (number - 1),
        _ => (number + 1 - SMALLER) * LARGEST,
    }
}

fn size_of(number: usize) -> usize {
    start_of(number + 1) - start_of(number)
}

/// The number of the page with this byte of a file.
fn page_of(at: usize) -> usize {
    match at {
        0..STEP => 0,
        STEP..LARGEST => 1 + (at / STEP).ilog2() as usize,
        _ => at / LARGEST + SMALLER - 1,
    }
}

/// Splits a range of a file into page numbers and ranges within those pages.
fn parts(range: Range<usize>) -> impl Iterator<Item = (usize, Range<usize>)> {
    let Range { start, end } = range;
    let numbers = if start < end { page_of(start)..page_of(end - 1) + 1 } else { 0..0 };
    numbers.map(move |number| {
        let from = start_of(number);
        (number, start.saturating_sub(from)..(end - from).min(size_of(number)))
    })
}

impl Pages {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// Copies the bytes from `at` on, as far as there are any. Returns their number.
    pub(super) fn read(&self, at: usize, out: &mut [u8]) -> usize {
        self.slices(at, out.len()).fold(0, |done, slice| {
            out[done..done + slice.len()].copy_from_slice(slice);
            done + slice.len()
        })
    }

    /// Up to `len` bytes from `at` on.
    pub(super) fn slices(&self, at: usize, len: usize) -> impl Iterator<Item = &[u8]> {
        parts(at..at.saturating_add(len).min(self.len)).map(|(number, part)| &self.pages[number][part])
    }

    /// Like [`Pages::slices`], for a reader that keeps the bytes. Only those of a page that still grows are copied.
    pub(super) fn share(&mut self, at: usize, len: usize) -> Vec<Bytes> {
        let piece = |(number, part): (usize, Range<usize>)| match &mut self.pages[number] {
            page if page.len() == size_of(number) => page.share(part),
            page => Bytes::copy_from_slice(&page[part]),
        };
        parts(at..at.saturating_add(len).min(self.len)).map(piece).collect()
    }

    /// Replaces the bytes from `at` on, as far as there are any. Returns their number.
    pub(super) fn overwrite(&mut self, at: usize, bytes: &[u8]) -> usize {
        let mut done = 0;
        for (number, part) in parts(at..(at + bytes.len()).min(self.len)) {
            self.pages[number].overwrite(part.clone(), &bytes[done..done + part.len()]);
            done += part.len();
        }
        done
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        let start = self.len;
        self.grow(start + bytes.len(), |page, part| page.append(&bytes[part.start - start..part.end - start]));
    }

    /// Truncates the file, or extends it with zeros.
    pub(super) fn resize(&mut self, len: usize) {
        if len >= self.len {
            return self.grow(len, |page, part| page.append(&vec![0; part.len()]));
        }
        self.pages.truncate(len.checked_sub(1).map_or(0, |last| page_of(last) + 1));
        let full = start_of(self.pages.len().saturating_sub(1));
        if let Some(last) = self.pages.last_mut() {
            last.truncate(len - full);
        }
        self.len = len;
        self.count();
    }

    /// Truncates the file, and returns the removed bytes in pieces.
    pub(super) fn split_off(&mut self, len: usize) -> Vec<Vec<u8>> {
        let lost = self.slices(len, usize::MAX).map(<[u8]>::to_vec).collect();
        self.resize(len.min(self.len));
        lost
    }

    /// Makes the file longer. `fill` adds a range of the file to the end of its page.
    fn grow(&mut self, len: usize, fill: impl Fn(&mut Page, Range<usize>)) {
        for (number, part) in parts(self.len..len) {
            if number == self.pages.len() {
                self.pages.push(if number > 0 { Page::mapped(size_of(number)) } else { Page::Allocated(Vec::new()) });
            }
            fill(&mut self.pages[number], start_of(number) + part.start..start_of(number) + part.end);
        }
        self.len = len;
        self.count();
    }

    fn count(&mut self) {
        let bytes = self.pages.last().map_or(0, |last| start_of(self.pages.len() - 1) + last.capacity());
        self.held.set(bytes as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Rng;

    #[test]
    fn pages_behave_like_one_vector() {
        let mut rng = Rng::new(1);
        // Mostly at the edges of pages.
        let mut place = || (rng.below(5) as usize * STEP / 2 + rng.below(3) as usize).saturating_sub(1);
        let (mut pages, mut plain) = (Pages::default(), Vec::new());
        let pattern: Vec<u8> = (0..3 * STEP).map(|i| (i % 251) as u8).collect();
        for step in 0..500 {
            let (at, bytes) = (place(), &pattern[step..step + place()]);
            let (shared, before) = (pages.share(step, usize::MAX), plain[step.min(plain.len())..].to_vec());
            let inside = at.min(plain.len())..(at + bytes.len()).min(plain.len());
            match step % 5 {
                0 | 3 => {
                    pages.append(bytes);
                    plain.extend_from_slice(bytes);
                }
                1 => {
                    assert_eq!(pages.overwrite(at, bytes), inside.len());
                    plain[inside.clone()].copy_from_slice(&bytes[..inside.len()]);
                }
                2 => assert!(pages.split_off(at).concat() == plain.split_off(inside.start), "step {step}"),
                _ => {
                    pages.resize(at);
                    plain.resize(at, 0);
                }
            }
            assert!(shared.concat() == before, "step {step} has changed what a reader holds");
            for from in [0, place()] {
                let mut out = vec![1; plain.len() + 1];
                let read = pages.read(from, &mut out);
                assert!(out[..read] == plain[from.min(plain.len())..], "step {step}");
            }
            assert_eq!(pages.len(), plain.len());
            assert_eq!(pages.pages.iter().map(Page::capacity).sum::<usize>() as u64, pages.held.bytes());
        }
    }

    #[test]
    fn readers_of_a_full_page_get_the_same_memory() {
        let mut pages = Pages::default();
        pages.append(&vec![7; 2 * STEP + 1]);
        let (first, second) = (pages.share(0, usize::MAX), pages.share(0, usize::MAX));
        let is_shared = Vec::from_iter(first.iter().zip(&second).map(|(a, b)| a.as_ptr() == b.as_ptr()));
        assert_eq!(is_shared, [true, true, false]);
    }

    #[test]
    fn a_growing_file_takes_little_more_memory_than_its_length_and_at_most_twice_the_address_space() {
        let (mut pages, piece) = (Pages::default(), Vec::from_iter((0..100_000).map(|i| (i % 251) as u8)));
        while pages.len() < 3 * LARGEST {
            pages.append(&piece);
            assert!((pages.len()..pages.len() + STEP).contains(&(pages.held.bytes() as usize)));
            assert!(start_of(pages.pages.len()) <= STEP.max(2 * pages.len()));
        }
        assert!(Vec::from_iter(pages.slices(0, usize::MAX)).concat() == piece.repeat(pages.len() / piece.len()));
        assert_eq!(pages.pages.len(), SMALLER + 3);
    }
}
