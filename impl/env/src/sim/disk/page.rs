//! One page of a file in memory. Getting fresh memory from the system is the largest cost of a write.

use std::ops::{Deref, Range};

use bytes::Bytes;
use memmap2::MmapMut;

/// How many bytes of a mapped page are populated at once. That costs less than a page fault for every 4 KiB.
pub(super) const STEP: usize = 256 << 10;

#[derive(Debug)]
pub(super) enum Page {
    Allocated(Vec<u8>),
    Mapped {
        map: MmapMut,
        len: usize,
        /// How many bytes are populated. The rest of the mapping is only address space.
        provided: usize,
    },
    /// A full page that readers may hold. A change goes to a copy, so they keep what they have read.
    Shared(Bytes),
}

impl Page {
    /// An empty page for up to `size` bytes, which must be a multiple of [`STEP`].
    pub(super) fn mapped(size: usize) -> Page {
        MmapMut::map_anon(size).map_or(Page::Allocated(Vec::new()), |map| Page::Mapped { map, len: 0, provided: 0 })
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        match self {
            Page::Allocated(all) => {
                all.reserve_exact((all.len() + bytes.len()).next_power_of_two() - all.len());
                all.extend_from_slice(bytes);
            }
            Page::Mapped { map, len, provided } => {
                let end = *len + bytes.len();
                if end > *provided {
                    let before = std::mem::replace(provided, end.next_multiple_of(STEP));
                    provide(map, before, *provided - before);
                }
                map[*len..end].copy_from_slice(bytes);
                *len = end;
            }
            Page::Shared(all) => *self = Page::Allocated([all, bytes].concat()),
        }
    }

    pub(super) fn truncate(&mut self, to: usize) {
        match self {
            Page::Allocated(all) => all.truncate(to),
            Page::Mapped { len, .. } => *len = to,
            Page::Shared(all) if to == all.len() => {}
            Page::Shared(all) => *self = Page::Allocated(all[..to].to_vec()),
        }
    }

    pub(super) fn overwrite(&mut self, part: Range<usize>, bytes: &[u8]) {
        match self {
            Page::Allocated(all) => all[part].copy_from_slice(bytes),
            Page::Mapped { map, .. } => map[part].copy_from_slice(bytes),
            Page::Shared(all) => {
                *self = Page::Allocated(all.to_vec());
                self.overwrite(part, bytes);
            }
        }
    }

    /// A part of a full page, without a copy.
    pub(super) fn share(&mut self, part: Range<usize>) -> Bytes {
        let all = match std::mem::replace(self, Page::Allocated(Vec::new())) {
            Page::Allocated(all) => Bytes::from(all),
            Page::Mapped { map, .. } => Bytes::from_owner(map),
            Page::Shared(all) => all,
        };
        let shared = all.slice(part);
        *self = Page::Shared(all);
        shared
    }

    /// The memory that it takes.
    pub(super) fn capacity(&self) -> usize {
        match self {
            Page::Allocated(all) => all.capacity(),
            Page::Mapped { provided, .. } => *provided,
            Page::Shared(all) => all.len(),
        }
    }
}

/// Populates a part of the mapping. If the system cannot do that, the write causes page faults instead.
#[cfg_attr(not(target_os = "linux"), expect(unused_variables))]
fn provide(map: &MmapMut, from: usize, len: usize) {
    #[cfg(target_os = "linux")]
    let _ = map.advise_range(memmap2::Advice::PopulateWrite, from, len);
}

impl Deref for Page {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match self {
            Page::Allocated(all) => all,
            Page::Mapped { map, len, .. } => &map[..*len],
            Page::Shared(all) => all,
        }
    }
}
