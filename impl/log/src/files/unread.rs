//! Prepares a large read for `sendfile`: reads only the batch headers, and leaves the rest in the file.

use bellwether_env::fs::Region;
use bellwether_wire::batch::{HEADER_LEN, parse_header};
use bytes::Bytes;

use super::Files;
use crate::log::Slice;

/// The minimum size of a read for `sendfile`. Smaller reads are cheaper to copy.
const LEAST: u64 = 64 << 10;
/// Reading a header costs as much as copying this many bytes.
const HEADER_COST: u64 = 4 << 10;

impl Files {
    /// See [`crate::Log::read_lazily`]. Returns `None` for anything unusual, including errors, so that an ordinary read
    /// handles it.
    pub fn read_lazily(&self, from: i64, below: i64, max_bytes: usize) -> Option<(Slice, Region)> {
        let segment = self.segments.get(self.segment_of(from).checked_sub(1)?)?;
        let file = Some(segment.file()).filter(|file| Region::is_possible(file) && segment.size >= LEAST)?;
        let (start, _) = segment.find(from).ok()??;
        let limit =
            Some(segment.size.min(start.saturating_add(max_bytes as u64))).filter(|limit| limit - start >= LEAST)?;
        let (mut at, mut end, mut cost, mut first) = (start, None, 0, None);
        while at < limit {
            let mut bytes = [0; HEADER_LEN];
            file.read_exact_at(&mut bytes, at).ok()?;
            let header = parse_header(&bytes).ok()?;
            let after = at + header.size() as u64;
            cost += HEADER_COST;
            // Some empty batches must be hidden from consumers, which only an ordinary read can do.
            if header.size() == HEADER_LEN || after > segment.size || cost > at - start + LEAST {
                return None;
            }
            if header.next_offset() > below {
                break;
            }
            first.get_or_insert(bytes);
            end = if after <= limit { Some(header.next_offset()) } else { end };
            at = after.min(limit);
        }
        let slice = Slice { bytes: vec![Bytes::copy_from_slice(&first?)], len: (at - start) as usize, end: end? };
        (at - start >= LEAST).then(|| (slice, Region::new(file, start + HEADER_LEN as u64..at)))
    }
}
