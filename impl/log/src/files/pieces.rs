//! What a read from a segment returns: bytes in pieces, which may end in the middle of a batch or of its header.

use std::borrow::Cow;

use bellwether_wire::BatchError;
use bellwether_wire::batch::{HEADER_LEN, parse_header};
use bytes::Bytes;

use crate::error::LogError;
use crate::log::Limit;

pub(super) struct Pieces(pub(super) Vec<Bytes>);

impl Pieces {
    pub(super) fn len(&self) -> usize {
        self.0.iter().map(Bytes::len).sum()
    }

    pub(super) fn truncate(&mut self, len: usize) {
        let mut left = len;
        self.0.retain_mut(|piece| {
            piece.truncate(left);
            left -= piece.len();
            !piece.is_empty()
        });
    }

    /// Frees what [`Pieces::truncate`] has cut off the last piece, unless a file in memory holds those bytes anyway.
    pub(super) fn shrink_to_fit(&mut self) {
        if let Some(last) = self.0.pop_if(|last| last.is_unique()) {
            self.0.push(Vec::from(last).into_boxed_slice().into());
        }
    }

    /// Returns the length of the whole batches at the front that end at or below `below`, and the end offset of the
    /// last such batch. Truncates the bytes at the first hidden batch.
    pub(super) fn whole_batches(&mut self, below: i64, limit: Limit<'_>) -> Result<(usize, i64), LogError> {
        let (mut at, mut end, len) = (0, None, self.len());
        while let Some(parsed) = self.header_at(at).map(|bytes| parse_header(&bytes)) {
            let header = match parsed {
                Ok(header) => header,
                // Return the good batches; the next read starts with the bad one.
                Err(_) if at > 0 => break,
                Err(why) => return Err(LogError::Corrupt { offset: -1, why }),
            };
            if limit.hides(&header) {
                self.truncate(at);
                break;
            }
            if header.size() > len - at || header.next_offset() > below {
                break;
            }
            at += header.size();
            end = Some(header.next_offset());
        }
        end.map(|end| (at, end)).ok_or(LogError::Corrupt { offset: -1, why: BatchError::Truncated })
    }

    /// The bytes of a batch header at this position, if all are there. They are copied only if they span pieces.
    fn header_at(&self, mut position: usize) -> Option<Cow<'_, [u8]>> {
        let mut pieces = self.0.iter();
        let rest = loop {
            let piece = pieces.next()?;
            match piece.get(position..) {
                Some(rest) => break rest,
                None => position -= piece.len(),
            }
        };
        if let Some(header) = rest.get(..HEADER_LEN) {
            return Some(header.into());
        }
        let joined = Vec::from_iter(rest.iter().chain(pieces.flatten()).copied().take(HEADER_LEN));
        (joined.len() == HEADER_LEN).then(|| joined.into())
    }
}

#[cfg(test)]
mod tests {
    use bellwether_wire::batch;

    use super::*;

    fn first_ten_bytes(read: Bytes) -> Bytes {
        let mut pieces = Pieces(vec![read]);
        pieces.truncate(10);
        pieces.shrink_to_fit();
        pieces.0.remove(0)
    }

    #[test]
    fn a_few_bytes_do_not_keep_the_buffer_of_a_read() {
        let kept = first_ten_bytes(Bytes::from(vec![7; 1_000]));
        assert_eq!(Vec::from(kept).capacity(), 10);
    }

    #[test]
    fn a_few_bytes_of_a_shared_page_are_not_copied() {
        let page = Bytes::from(vec![7; 1_000]);
        assert_eq!(first_ten_bytes(page.clone()).as_ptr(), page.as_ptr());
    }

    const NO_LIMIT: Limit<'_> = Limit { max_bytes: usize::MAX, at_least_one: true, exact: true, is_hidden: &|_| false };

    /// A batch of two records.
    fn batch_at(base_offset: i64) -> Vec<u8> {
        let (no_epoch, no_sequence) = (-1, -1);
        let records = [(None, Some("a".into()), 0), (None, None, 0)];
        let built = batch::build(&records, batch::NO_PRODUCER_ID, no_epoch, no_sequence);
        [&base_offset.to_be_bytes()[..], &built[8..]].concat()
    }

    /// The offsets 4 to 9.
    fn three_batches() -> Vec<u8> {
        [batch_at(4), batch_at(6), batch_at(8)].concat()
    }

    /// The bytes in pieces of each possible size.
    fn in_all_sizes(bytes: &[u8]) -> impl Iterator<Item = (usize, Pieces)> {
        (1..=bytes.len()).map(|size| (size, Pieces(bytes.chunks(size).map(Bytes::copy_from_slice).collect())))
    }

    #[test]
    fn batches_are_found_wherever_the_pieces_end() {
        let all = three_batches();
        for (size, mut pieces) in in_all_sizes(&all) {
            assert_eq!(pieces.whole_batches(10, NO_LIMIT).unwrap(), (all.len(), 10), "pieces of {size}");
        }
    }

    #[test]
    fn a_batch_that_reaches_beyond_the_last_offset_is_left_out() {
        let two_batches = 2 * batch_at(4).len();
        for (size, mut pieces) in in_all_sizes(&three_batches()) {
            assert_eq!(pieces.whole_batches(9, NO_LIMIT).unwrap(), (two_batches, 8), "pieces of {size}");
        }
    }

    #[test]
    fn a_batch_that_has_lost_its_last_byte_is_left_out() {
        let all = three_batches();
        let two_batches = 2 * batch_at(4).len();
        for (size, mut pieces) in in_all_sizes(&all) {
            pieces.truncate(all.len() - 1);
            assert_eq!(pieces.0.concat(), all[..all.len() - 1]);
            assert_eq!(pieces.whole_batches(10, NO_LIMIT).unwrap(), (two_batches, 8), "pieces of {size}");
        }
    }
}
