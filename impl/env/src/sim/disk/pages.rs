//! A file's bytes in pages of one size, so that a growing file is never copied and takes little more than its length.

use std::ops::Range;

use super::page::{PAGE, Page};
use crate::memory::Held;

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

/// Splits a range of a file into page numbers and ranges within those pages.
fn parts(range: Range<usize>) -> impl Iterator<Item = (usize, Range<usize>)> {
    let Range { start, end } = range;
    let numbers = if start < end { start / PAGE..end.div_ceil(PAGE) } else { 0..0 };
    numbers.map(move |number| (number, start.saturating_sub(number * PAGE)..(end - number * PAGE).min(PAGE)))
}

impl Pages {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// Copies the bytes from `at` on, as far as there are any. Returns their number.
    pub(super) fn read(&self, at: usize, out: &mut [u8]) -> usize {
        let mut done = 0;
        for (number, part) in parts(at..at.saturating_add(out.len()).min(self.len)) {
            out[done..done + part.len()].copy_from_slice(&self.pages[number][part.clone()]);
            done += part.len();
        }
        done
    }

    /// Replaces the bytes from `at` on, as far as there are any. Returns their number.
    pub(super) fn overwrite(&mut self, at: usize, bytes: &[u8]) -> usize {
        let mut done = 0;
        for (number, part) in parts(at..(at + bytes.len()).min(self.len)) {
            self.pages[number][part.clone()].copy_from_slice(&bytes[done..done + part.len()]);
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
        self.pages.truncate(len.div_ceil(PAGE));
        let full = self.pages.len().saturating_sub(1) * PAGE;
        if let Some(last) = self.pages.last_mut() {
            last.truncate(len - full);
        }
        self.len = len;
        self.count();
    }

    /// Truncates the file, and returns what it has lost, in pieces.
    pub(super) fn split_off(&mut self, len: usize) -> Vec<Vec<u8>> {
        let mut lost: Vec<_> =
            self.pages.drain(len.div_ceil(PAGE).min(self.pages.len())..).map(|page| page.to_vec()).collect();
        if let Some(rest) = self.pages.get(len / PAGE).and_then(|page| page.get(len % PAGE..)) {
            lost.insert(0, rest.to_vec());
        }
        self.resize(len.min(self.len));
        lost
    }

    /// Makes the file longer. `fill` adds a range of the file to the end of its page.
    fn grow(&mut self, len: usize, fill: impl Fn(&mut Page, Range<usize>)) {
        for (number, part) in parts(self.len..len) {
            if number == self.pages.len() {
                self.pages.push(if number > 0 { Page::whole() } else { Page::Allocated(Vec::new()) });
            }
            fill(&mut self.pages[number], number * PAGE + part.start..number * PAGE + part.end);
        }
        self.len = len;
        self.count();
    }

    fn count(&mut self) {
        let bytes = self.pages.last().map_or(0, |last| (self.pages.len() - 1) * PAGE + last.capacity());
        self.held.set(bytes as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Chance;

    #[test]
    fn pages_behave_like_one_vector() {
        let mut chance = Chance::new(1);
        // Mostly at the edges of pages.
        let mut place = || (chance.below(5) as usize * PAGE / 2 + chance.below(3) as usize).saturating_sub(1);
        let (mut pages, mut plain) = (Pages::default(), Vec::new());
        let pattern: Vec<u8> = (0..3 * PAGE).map(|i| (i % 251) as u8).collect();
        for step in 0..500 {
            let (at, bytes) = (place(), &pattern[step..step + place()]);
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
            for from in [0, place()] {
                let mut out = vec![1; plain.len() + 1];
                let read = pages.read(from, &mut out);
                assert!(out[..read] == plain[from.min(plain.len())..], "step {step}");
            }
            assert_eq!(pages.len(), plain.len());
            assert!(pages.pages.iter().map(Page::capacity).sum::<usize>() < plain.len() + PAGE);
        }
    }
}
