//! LZ4 frames, read like Kafka's `Lz4BlockInputStream`: it checks the header and the blocks, but neither the size nor
//! the checksum of the whole content.
//!
//! Kafka cannot read linked blocks, which refer to the blocks before them, so a leader rejects them
//! ([`has_linked_blocks`]). They can still be read here, since old logs may have some.

use std::io::{self, Write};

use lz4_flex::block::{decompress_into, decompress_into_with_dict};
use lz4_flex::frame::{BlockMode, BlockSize, FrameEncoder, FrameInfo};
use twox_hash::XxHash32;

use super::BatchError;

const BAD: BatchError = BatchError::Codec(3);
const MAGIC: [u8; 4] = 0x184D_2204u32.to_le_bytes();

// Flags of a frame. Reserved bits are 0.
const VERSION: u8 = 0xC0;
const VERSION_1: u8 = 0x40;
const INDEPENDENT: u8 = 0x20;
const BLOCK_CHECKSUM: u8 = 0x10;
const CONTENT_SIZE: u8 = 0x08;
const CONTENT_CHECKSUM: u8 = 0x04;
const RESERVED: u8 = 0x03;

/// Flag in the size of a block: it is not compressed.
const STORED: u32 = 1 << 31;
/// How far back linked blocks refer.
const WINDOW: usize = 64 << 10;

/// Whether a frame has linked blocks, according to its header.
pub(crate) fn has_linked_blocks(data: &[u8]) -> bool {
    data.starts_with(&MAGIC) && data.get(4).is_some_and(|flags| flags & INDEPENDENT == 0)
}

/// The blocks of a frame. Data after the frame is ignored.
pub(super) struct Frame<'a> {
    rest: &'a [u8],
    flags: u8,
    /// Maximum uncompressed size of a block.
    block: usize,
    /// The last uncompressed bytes, if blocks are linked.
    window: Vec<u8>,
    over: bool,
}

impl<'a> Frame<'a> {
    pub(super) fn of(data: &'a [u8]) -> Result<Frame<'a>, BatchError> {
        let described = data.strip_prefix(&MAGIC).ok_or(BAD)?;
        let (&[flags, size], mut rest) = described.split_first_chunk().ok_or(BAD)?;
        if flags & (VERSION | RESERVED) != VERSION_1 || !matches!(size, 0x40 | 0x50 | 0x60 | 0x70) {
            return Err(BAD);
        }
        if flags & CONTENT_SIZE != 0 {
            rest = rest.get(8..).ok_or(BAD)?;
        }
        let (sum, blocks) = rest.split_first().ok_or(BAD)?;
        let described = described.get(..described.len() - rest.len()).ok_or(BAD)?;
        if *sum != (XxHash32::oneshot(0, described) >> 8) as u8 {
            return Err(BAD);
        }
        let block = 1 << (2 * (size >> 4) + 8);
        Ok(Frame { rest: blocks, flags, block, window: Vec::new(), over: false })
    }

    /// Appends the next block to `out`, which may grow to `limit` bytes. False after the last one.
    pub(super) fn next(&mut self, limit: usize, out: &mut Vec<u8>) -> Result<bool, BatchError> {
        if self.over {
            return Ok(false);
        }
        let (size, rest) = self.rest.split_first_chunk().ok_or(BAD)?;
        let size = u32::from_le_bytes(*size);
        let (stored, size) = (size & STORED != 0, (size & !STORED) as usize);
        if size == 0 {
            self.over = true;
            let sum = if self.flags & CONTENT_CHECKSUM != 0 { 4 } else { 0 };
            return if rest.len() < sum { Err(BAD) } else { Ok(false) };
        }
        let (data, mut rest) = rest.split_at_checked(size).filter(|_| size <= self.block).ok_or(BAD)?;
        let from = out.len();
        let left = limit.saturating_sub(from);
        if stored {
            out.extend_from_slice(data.get(..size.min(left.saturating_add(1))).unwrap_or_default());
        } else {
            // One compressed byte stands for at most 255 uncompressed bytes.
            let most = self.block.min(size.saturating_mul(255));
            let room = most.min(left.saturating_add(1));
            out.resize(from + room, 0);
            let place = out.get_mut(from..).unwrap_or_default();
            let written = match self.flags & INDEPENDENT {
                0 => decompress_into_with_dict(data, place, &self.window),
                _ => decompress_into(data, place),
            };
            // If `limit` has reduced the room for this block, report a failure as exceeding the limit.
            let why = if room < most { BatchError::Expands } else { BAD };
            out.truncate(from + written.map_err(|_| why)?);
        }
        if self.flags & BLOCK_CHECKSUM != 0 {
            let (sum, after) = rest.split_first_chunk().ok_or(BAD)?;
            if u32::from_le_bytes(*sum) != XxHash32::oneshot(0, data) {
                return Err(BAD);
            }
            rest = after;
        }
        if out.len() > limit {
            return Err(BatchError::Expands);
        }
        self.rest = rest;
        let plain = out.get(from..).unwrap_or_default();
        if self.flags & INDEPENDENT == 0 {
            self.window.extend_from_slice(plain);
            self.window.drain(..self.window.len().saturating_sub(WINDOW));
        }
        // Kafka treats a block without any bytes as the end.
        self.over = plain.is_empty();
        Ok(!self.over)
    }
}

/// A frame of independent blocks of 64 KiB, as Kafka writes them.
pub(super) fn compress(data: &[u8]) -> io::Result<Vec<u8>> {
    let info = FrameInfo::new().block_size(BlockSize::Max64KB).block_mode(BlockMode::Independent);
    let mut encoder = FrameEncoder::with_frame_info(info, Vec::new());
    encoder.write_all(data)?;
    encoder.finish().map_err(io::Error::other)
}
