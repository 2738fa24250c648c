//! One page of a file in memory. Getting fresh memory from the system is the largest cost of a write.

use std::ops::{Deref, DerefMut};

use memmap2::{MmapMut, MmapOptions};

/// A power of two, which allocators do not round up.
pub(super) const PAGE: usize = 256 << 10;

#[derive(Debug)]
pub(super) enum Page {
    Allocated(Vec<u8>),
    /// With the length that is used.
    Mapped(MmapMut, usize),
}

impl Page {
    /// One that is likely to be filled. The system provides all of it at once, which costs less than a fault for every 4 KiB.
    pub(super) fn whole() -> Page {
        MmapOptions::new()
            .len(PAGE)
            .populate()
            .map_anon()
            .map_or(Page::Allocated(Vec::new()), |map| Page::Mapped(map, 0))
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        match self {
            Page::Allocated(all) => {
                all.reserve_exact((all.len() + bytes.len()).next_power_of_two() - all.len());
                all.extend_from_slice(bytes);
            }
            Page::Mapped(map, len) => {
                map[*len..][..bytes.len()].copy_from_slice(bytes);
                *len += bytes.len();
            }
        }
    }

    pub(super) fn truncate(&mut self, to: usize) {
        match self {
            Page::Allocated(all) => all.truncate(to),
            Page::Mapped(_, len) => *len = to,
        }
    }

    pub(super) fn capacity(&self) -> usize {
        if let Page::Allocated(all) = self { all.capacity() } else { PAGE }
    }
}

impl Deref for Page {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match self {
            Page::Allocated(all) => all,
            Page::Mapped(map, len) => &map[..*len],
        }
    }
}

impl DerefMut for Page {
    fn deref_mut(&mut self) -> &mut [u8] {
        match self {
            Page::Allocated(all) => all,
            Page::Mapped(map, len) => &mut map[..*len],
        }
    }
}
