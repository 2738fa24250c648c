//! Checks that a produce request has one batch for each partition, before any partition is involved.
//!
//! Kafka parses the batches of a request lazily, so some errors affect one partition and others fail the whole request.
//! This module reproduces which are which.

use bytes::Bytes;

use super::{COMPRESSION_MASK, LOG_OVERHEAD, MAGIC, TRANSACTIONAL};
use crate::ResponseError;
use crate::compression::Codec;

/// The smallest value of the length field in any format: that of an empty v0 message
/// (`LegacyRecord.RECORD_OVERHEAD_V0`).
const SMALLEST: i32 = 14;
/// The first Produce version that supports zstd (KIP-110).
const ZSTD_SINCE: i16 = 7;

/// The front of a batch of any format.
struct Front {
    size: usize,
    magic: i8,
    attributes: i16,
}

impl Front {
    fn codec(&self) -> Option<Codec> {
        Codec::of((self.attributes & COMPRESSION_MASK) as u8)
    }
}

/// The batch at the front of `data`; `None` if it is incomplete. Errors: CORRUPT_MESSAGE for a length or a magic that
/// no format has.
fn front(data: &[u8]) -> Result<Option<Front>, ResponseError> {
    let Some((head, rest)) = data.split_first_chunk::<LOG_OVERHEAD>() else { return Ok(None) };
    let [.., a, b, c, d] = *head;
    let length = i32::from_be_bytes([a, b, c, d]);
    if length < SMALLEST {
        return Err(ResponseError::CorruptMessage);
    }
    // Leader epoch and magic; CRC and attributes in v2.
    let Some(magic) = rest.get(4).map(|magic| *magic as i8) else { return Ok(None) };
    if !(0..=MAGIC).contains(&magic) {
        return Err(ResponseError::CorruptMessage);
    }
    // If this 32-bit sum overflows, Kafka fails too.
    let size = length.checked_add(LOG_OVERHEAD as i32).ok_or(ResponseError::UnknownServerError)? as usize;
    if data.len() < size {
        return Ok(None);
    }
    let attributes = match rest.get(9..11) {
        Some(&[a, b]) if magic == MAGIC => i16::from_be_bytes([a, b]),
        _ => 0,
    };
    Ok(Some(Front { size, magic, attributes }))
}

/// Looks for errors that fail a whole produce request without a transactional id. `records` has those of all its
/// partitions.
///
/// Errors: CORRUPT_MESSAGE for a batch with an impossible length or magic, TRANSACTIONAL_ID_AUTHORIZATION_FAILED for
/// one that belongs to a transaction, UNKNOWN_SERVER_ERROR for an unknown codec before Produce 7.
pub fn check_request<'a>(version: i16, records: impl Iterator<Item = &'a Bytes>) -> Result<(), ResponseError> {
    check_batches(version, false, records)
}

/// Like [`check_request`], for a request with a transactional id: its batches may belong to a transaction.
pub fn check_transactional_request<'a>(
    version: i16,
    records: impl Iterator<Item = &'a Bytes>,
) -> Result<(), ResponseError> {
    check_batches(version, true, records)
}

fn check_batches<'a>(
    version: i16,
    has_transactional_id: bool,
    records: impl Iterator<Item = &'a Bytes>,
) -> Result<(), ResponseError> {
    let (mut transactional, mut unknown_codec) = (false, false);
    for batch in records {
        let front = match front(batch) {
            // Kafka's first pass stops at a transactional batch. A corrupt one after it only fails its own partition.
            Err(ResponseError::CorruptMessage) if transactional => None,
            front => front?,
        };
        if let Some(front) = front {
            transactional |= front.attributes & TRANSACTIONAL != 0;
            if transactional && !has_transactional_id {
                return Err(ResponseError::TransactionalIdAuthorizationFailed);
            }
            unknown_codec |= version < ZSTD_SINCE && front.codec().is_none();
        }
    }
    if unknown_codec { Err(ResponseError::UnknownServerError) } else { Ok(()) }
}

/// The only batch that a produce request has for a partition, as required by Kafka's `ProduceRequest.validateRecords`.
/// An incomplete batch after it is left out. A slice of `records`, no copy; the contents of the batch are not checked.
///
/// Errors: INVALID_RECORD for no whole batch, more than one, or an old format; CORRUPT_MESSAGE if it is followed by
/// something that is not a batch; UNSUPPORTED_COMPRESSION_TYPE for zstd before Produce 7.
pub fn only(records: Option<Bytes>, version: i16) -> Result<Bytes, ResponseError> {
    let mut records = records.unwrap_or_default();
    let first = front(&records)?.filter(|first| first.magic == MAGIC).ok_or(ResponseError::InvalidRecord)?;
    if version < ZSTD_SINCE && first.codec() == Some(Codec::Zstd) {
        return Err(ResponseError::UnsupportedCompressionType);
    }
    if front(records.get(first.size..).unwrap_or_default())?.is_some() {
        return Err(ResponseError::InvalidRecord);
    }
    records.truncate(first.size);
    Ok(records)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::batch::build;

    fn good() -> Bytes {
        build(&[(None, Some(Bytes::from_static(b"a")), 1000)], -1, -1, -1)
    }

    fn with(at: usize, bytes: &[u8]) -> Bytes {
        let mut batch = good().to_vec();
        batch[at..at + bytes.len()].copy_from_slice(bytes);
        batch.into()
    }

    fn followed_by(bytes: &[u8]) -> Bytes {
        [&good()[..], bytes].concat().into()
    }

    #[test]
    fn a_partition_has_one_whole_batch_of_v2() {
        let good = good();
        assert_eq!(only(Some(good.clone()), 9), Ok(good.clone()));
        let refused = [None, Some(good.slice(..good.len() - 1)), Some(with(16, &[1])), Some(followed_by(&good))];
        for records in refused {
            assert_eq!(only(records.clone(), 9), Err(ResponseError::InvalidRecord), "{records:?}");
        }
    }

    #[test]
    fn an_incomplete_second_batch_is_ignored_and_an_invalid_one_is_not() {
        let good = good();
        for piece in [&[0][..], &[0; 11], &good[..16], &good[..good.len() - 1]] {
            assert_eq!(only(Some(followed_by(piece)), 9), Ok(good.clone()), "{piece:?}");
        }
        assert_eq!(only(Some(followed_by(&[0; 12])), 9), Err(ResponseError::CorruptMessage));
    }

    #[test]
    fn zstd_requires_version_7() {
        let zstd = with(22, &[4]);
        assert_eq!(only(Some(zstd.clone()), 6), Err(ResponseError::UnsupportedCompressionType));
        assert_eq!(only(Some(zstd.clone()), 7), Ok(zstd));
    }

    #[test]
    fn a_corrupt_batch_fails_the_request_only_before_the_first_transactional_one() {
        let (transactional, corrupt) = (with(22, &[0x10]), with(16, &[3]));
        assert_eq!(check_transactional_request(9, [&transactional, &corrupt].into_iter()), Ok(()));
        let refused = check_transactional_request(9, [&corrupt, &transactional].into_iter());
        assert_eq!(refused, Err(ResponseError::CorruptMessage));
    }

    #[test]
    fn one_batch_can_fail_a_whole_request() {
        let check = |version, other: Bytes| check_request(version, [good(), other].iter());
        assert_eq!(check(9, good()), Ok(()));
        assert_eq!(check(9, with(16, &[3])), Err(ResponseError::CorruptMessage));
        assert_eq!(check(9, with(8, &[0, 0, 0, 13])), Err(ResponseError::CorruptMessage));
        assert_eq!(check(9, with(22, &[0x10])), Err(ResponseError::TransactionalIdAuthorizationFailed));
        assert_eq!(check(9, with(8, &[0x7f, 0xff, 0xff, 0xff])), Err(ResponseError::UnknownServerError));
        assert_eq!(
            (check(6, with(22, &[5])), check(7, with(22, &[5]))),
            (Err(ResponseError::UnknownServerError), Ok(()))
        );
    }
}
