//! Gzip (RFC 1952), read like Java's `GZIPInputStream`: several members in a row are one stream, and trailing data that
//! is not a member is ignored.

use std::io::{self, Write};

use flate2::{Crc, Decompress, FlushDecompress, Status};

use super::BatchError;
use super::unpacked::PIECE;

const BAD: BatchError = BatchError::Codec(1);
/// CRC and size, after each member.
const TRAILER: usize = 8;
/// Data of this length or less cannot be another member.
const NO_MEMBER: usize = 18;

const HEADER_CRC: u8 = 2;
const EXTRA: u8 = 4;
const NAME: u8 = 8;
const COMMENT: u8 = 16;

/// The members of a stream.
pub(super) struct Members<'a> {
    rest: &'a [u8],
    inflate: Decompress,
    crc: Crc,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    InMember,
    BeforeTrailer,
    Over,
}

impl<'a> Members<'a> {
    pub(super) fn of(data: &'a [u8]) -> Result<Members<'a>, BatchError> {
        let rest = behind_header(data).ok_or(BAD)?;
        Ok(Members { rest, inflate: Decompress::new(false), crc: Crc::new(), state: State::InMember })
    }

    /// Appends some bytes to `out`, which may grow to `limit`. False at the end of the last member.
    pub(super) fn next(&mut self, limit: usize, out: &mut Vec<u8>) -> Result<bool, BatchError> {
        while self.state != State::Over {
            if self.state == State::BeforeTrailer {
                // Check the trailer in a later call than the last bytes, so that an error in those bytes is reported
                // first.
                self.end_member()?;
                continue;
            }
            let from = out.len();
            let room = limit.saturating_sub(from).saturating_add(1).min(PIECE);
            out.resize(from + room, 0);
            let (read, written) = (self.inflate.total_in(), self.inflate.total_out());
            let place = out.get_mut(from..).unwrap_or_default();
            let status = self.inflate.decompress(self.rest, place, FlushDecompress::None).map_err(|_| BAD)?;
            let (read, written) = (self.inflate.total_in() - read, self.inflate.total_out() - written);
            out.truncate(from + written as usize);
            if out.len() > limit {
                return Err(BatchError::Expands);
            }
            self.crc.update(out.get(from..).unwrap_or_default());
            self.rest = self.rest.get(read as usize..).unwrap_or_default();
            if status == Status::StreamEnd {
                self.state = State::BeforeTrailer;
            } else if read == 0 && written == 0 {
                // The stream ends early.
                return Err(BAD);
            }
            if written > 0 {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Checks the trailer, and begins the next member if there is one.
    fn end_member(&mut self) -> Result<(), BatchError> {
        let (trailer, rest) = self.rest.split_first_chunk::<TRAILER>().ok_or(BAD)?;
        let sum = u64::from_le_bytes(*trailer);
        if sum as u32 != self.crc.sum() || (sum >> 32) as u32 != self.inflate.total_out() as u32 {
            return Err(BAD);
        }
        match behind_header(rest).filter(|_| rest.len() > NO_MEMBER) {
            Some(rest) => {
                (self.rest, self.state) = (rest, State::InMember);
                self.inflate.reset(false);
                self.crc.reset();
            }
            None => self.state = State::Over,
        }
        Ok(())
    }
}

/// What follows the header of a member; `None` if `data` does not begin with one.
fn behind_header(data: &[u8]) -> Option<&[u8]> {
    let (&[0x1f, 0x8b, 8, flags, ..], mut rest) = data.split_first_chunk::<10>()? else { return None };
    if flags & EXTRA != 0 {
        let (size, after) = rest.split_first_chunk()?;
        rest = after.get(usize::from(u16::from_le_bytes(*size))..)?;
    }
    for text in [NAME, COMMENT] {
        if flags & text != 0 {
            rest = rest.get(rest.iter().position(|byte| *byte == 0)? + 1..)?;
        }
    }
    if flags & HEADER_CRC != 0 {
        let mut crc = Crc::new();
        crc.update(data.get(..data.len() - rest.len())?);
        let (sum, after) = rest.split_first_chunk()?;
        if u16::from_le_bytes(*sum) != crc.sum() as u16 {
            return None;
        }
        rest = after;
    }
    Some(rest)
}

/// Compresses `data` as one member.
pub(super) fn compress(level: i32, data: &[u8]) -> io::Result<Vec<u8>> {
    let level = u32::try_from(level).map_or_else(|_| flate2::Compression::default(), flate2::Compression::new);
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), level);
    encoder.write_all(data)?;
    encoder.finish()
}

#[cfg(test)]
mod tests {
    use super::super::decompress;
    use super::*;

    const DATA: &[u8] = b"so much of the same, so much of the same, so much of the same";

    #[test]
    fn consecutive_members_are_read_and_trailing_data_is_ignored() {
        let one = compress(-1, DATA).expect("compresses");
        let twice = [&one[..], &one].concat();
        assert_eq!(decompress(1, &twice, 1000).map(|d| d.len()), Ok(2 * DATA.len()));
        for tail in [&b"\0"[..], b"garbage", &[0xff; 40], &one[..18]] {
            assert_eq!(decompress(1, &[&one[..], tail].concat(), 1000).as_deref(), Ok(DATA), "{tail:?}");
        }
        assert_eq!(decompress(1, &twice[..one.len() + 20], 1000), Err(BAD), "a truncated member");
    }

    #[test]
    fn optional_header_fields_are_skipped() {
        let plain = compress(-1, DATA).expect("compresses");
        let with = |flags: u8, more: &[u8]| {
            let head = [&plain[..3], &[flags], &plain[4..10], more].concat();
            let mut crc = Crc::new();
            crc.update(&head);
            let sum = if flags & HEADER_CRC != 0 { (crc.sum() as u16).to_le_bytes().to_vec() } else { vec![] };
            [&head[..], &sum, &plain[10..]].concat()
        };
        let all = with(NAME | COMMENT | EXTRA | HEADER_CRC, b"\x02\0abname\0comment\0");
        assert_eq!(decompress(1, &all, 1000).as_deref(), Ok(DATA));
        assert_eq!(decompress(1, &with(0x80, b""), 1000).as_deref(), Ok(DATA), "an undefined flag");
        let mut wrong = with(HEADER_CRC, b"");
        wrong[10] ^= 1;
        assert_eq!(decompress(1, &wrong, 1000), Err(BAD));
        assert_eq!(decompress(1, &with(NAME, b"endless"), 1000), Err(BAD));
    }

    #[test]
    fn the_trailer_must_match() {
        let one = compress(-1, DATA).expect("compresses");
        for back in 1..=TRAILER {
            let mut wrong = one.clone();
            let at = wrong.len() - back;
            wrong[at] ^= 1;
            assert_eq!(decompress(1, &wrong, 1000), Err(BAD), "{back}");
        }
    }
}
