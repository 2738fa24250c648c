//! Scans a segment's file batch by batch.

use std::io;

use bellwether_wire::batch::{HEADER_LEN, Marker, marker, parse_header};
use bellwether_wire::{Batch, BatchError, BatchHeader};
use bytes::Bytes;

use crate::error::TailError;
use crate::segment::Segment;

/// Where the bytes that the CRC covers begin in a batch.
const CRC_START: usize = 21;
/// Size of reads from disk when every byte is checked.
pub(crate) const BYTES: usize = 256 * 1024;
/// Size of reads when only headers are needed.
pub(crate) const HEADERS: usize = 4 * 1024;

/// Scans a segment's file through a buffer. However long a batch claims to be, only one chunk is in memory.
pub(crate) struct Walk<'a> {
    segment: &'a Segment,
    /// The position of the next batch.
    pub at: u64,
    /// The next batch's offset must not be below this.
    pub expected: i64,
    chunk: Vec<u8>,
    chunk_at: u64,
    chunk_size: usize,
}

impl<'a> Walk<'a> {
    /// Begins with the batch at position `at`, and reads `chunk_size` bytes at a time.
    pub fn new(segment: &'a Segment, at: u64, chunk_size: usize) -> Self {
        Walk { segment, at, expected: segment.base_offset, chunk: Vec::new(), chunk_at: 0, chunk_size }
    }

    /// The next batch's position and header; `None` at the end of the segment. A bad batch leaves `at` where it is.
    pub fn next(&mut self, crc: bool) -> io::Result<Option<Result<(u64, BatchHeader), TailError>>> {
        if self.at >= self.segment.size {
            return Ok(None);
        }
        let left = self.segment.size - self.at;
        let header = match self.bytes(self.at, HEADER_LEN)? {
            None => return Ok(Some(Err(BatchError::Truncated.into()))),
            Some(head) => match parse_header(head) {
                Err(e) => return Ok(Some(Err(e.into()))),
                Ok(header) => header,
            },
        };
        if header.base_offset < self.expected {
            let (expected, found) = (self.expected, header.base_offset);
            return Ok(Some(Err(TailError::Order { expected, found })));
        }
        if header.size() as u64 > left {
            return Ok(Some(Err(BatchError::Truncated.into())));
        }
        if crc && self.crc(self.at + CRC_START as u64, header.size() - CRC_START)? != Some(header.crc) {
            return Ok(Some(Err(BatchError::Crc.into())));
        }
        let position = self.at;
        self.expected = header.next_offset();
        self.at += header.size() as u64;
        Ok(Some(Ok((position, header))))
    }

    /// The marker in the batch at this position, if it has one. A marker is far smaller than a chunk.
    pub fn marker(&mut self, position: u64, header: &BatchHeader) -> io::Result<Option<Marker>> {
        if !header.is_control() {
            return Ok(None);
        }
        let bytes = self.bytes(position, header.size())?.map(Bytes::copy_from_slice);
        Ok(bytes.and_then(|bytes| marker(&Batch { header: *header, bytes })))
    }

    /// `size` bytes at `from` (at most a chunk), `None` if the file ends before.
    fn bytes(&mut self, from: u64, size: usize) -> io::Result<Option<&[u8]>> {
        let inside = from >= self.chunk_at && from + size as u64 <= self.chunk_at + self.chunk.len() as u64;
        if !inside {
            self.load(from)?;
        }
        let skip = (from - self.chunk_at) as usize;
        Ok(self.chunk.get(skip..skip + size))
    }

    fn load(&mut self, from: u64) -> io::Result<()> {
        self.chunk.resize(self.chunk_size.min(self.segment.size.saturating_sub(from) as usize), 0);
        let mut filled = 0;
        while let Some(room) = self.chunk.get_mut(filled..).filter(|r| !r.is_empty()) {
            match self.segment.read_some(from + filled as u64, room)? {
                0 => break,
                n => filled += n,
            }
        }
        self.chunk.truncate(filled);
        self.chunk_at = from;
        Ok(())
    }

    /// The CRC-32C of `size` bytes at `from`, `None` if the file ends before.
    fn crc(&mut self, mut from: u64, mut size: usize) -> io::Result<Option<u32>> {
        let mut crc = 0;
        while size > 0 {
            let buffered = (self.chunk_at + self.chunk.len() as u64).saturating_sub(from) as usize;
            let part = size.min(if buffered > 0 { buffered } else { self.chunk_size });
            let Some(bytes) = self.bytes(from, part)? else { return Ok(None) };
            crc = crc32c::crc32c_append(crc, bytes);
            from += part as u64;
            size -= part;
        }
        Ok(Some(crc))
    }
}
