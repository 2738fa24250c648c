//! Zstd, read like zstd-jni's `ZstdInputStreamNoFinalizer`: several frames in a row are one stream.

use zstd::stream::raw::{Decoder, Operation as _};

use super::BatchError;
use super::unpacked::PIECE;

const BAD: BatchError = BatchError::Codec(4);

/// The frames of a stream.
pub(super) struct Frames<'a> {
    rest: &'a [u8],
    decoder: Decoder<'static>,
    /// Whether a frame has been completed. If so, an incomplete frame after it is ignored.
    complete: bool,
}

impl<'a> Frames<'a> {
    pub(super) fn of(data: &'a [u8]) -> Result<Frames<'a>, BatchError> {
        Ok(Frames { rest: data, decoder: Decoder::new().map_err(|_| BAD)?, complete: data.is_empty() })
    }

    /// Appends some bytes to `out`, which may grow to `limit`. False at the end of the last frame.
    pub(super) fn next(&mut self, limit: usize, out: &mut Vec<u8>) -> Result<bool, BatchError> {
        loop {
            let from = out.len();
            let room = limit.saturating_sub(from).saturating_add(1).min(PIECE);
            out.resize(from + room, 0);
            let place = out.get_mut(from..).unwrap_or_default();
            let done = self.decoder.run_on_buffers(self.rest, place).map_err(|_| BAD)?;
            out.truncate(from + done.bytes_written);
            if out.len() > limit {
                return Err(BatchError::Expands);
            }
            self.rest = self.rest.get(done.bytes_read..).unwrap_or_default();
            if done.bytes_read == 0 && done.bytes_written == 0 {
                return if self.complete { Ok(false) } else { Err(BAD) };
            }
            self.complete |= done.remaining == 0;
            if done.bytes_written > 0 {
                return Ok(true);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::decompress;
    use super::*;

    #[test]
    fn consecutive_frames_are_read_and_the_first_must_be_complete() {
        let data = b"so much of the same, so much of the same, so much of the same".repeat(1000);
        let one = ::zstd::stream::encode_all(&data[..], 3).expect("compresses");
        let twice = [&one[..], &one].concat();
        assert_eq!(decompress(4, &twice, 1 << 20).map(|d| d.len()), Ok(2 * data.len()));
        assert_eq!(decompress(4, &twice[..one.len() + 9], 1 << 20).as_ref(), Ok(&data));
        assert_eq!(decompress(4, &one[..one.len() - 1], 1 << 20), Err(BAD));
        assert_eq!(decompress(4, &[&one[..], b"garbage"].concat(), 1 << 20), Err(BAD));
        assert_eq!(decompress(4, b"", 10), Ok(vec![]));
    }
}
