//! Scans records one by one, compressed or not, without keeping any. So a decompression bomb costs time, but not
//! memory.

use super::BatchError;
use super::records::RecordView;
use crate::compression::{Codec, Decompressor};
use crate::varint::{take_i32, take_i64};

/// What a broker must know about a record to admit it or to find it.
pub(super) struct RecordSummary {
    /// The length that the record states for itself.
    pub size: usize,
    pub timestamp_delta: i64,
    pub offset_delta: i32,
    pub has_key: bool,
}

/// The records of a batch, from the first on.
pub(super) enum RecordScanner<'a> {
    Plain(&'a [u8]),
    Packed(Decompressor<'a>),
}

impl<'a> RecordScanner<'a> {
    /// Reads a payload in this codec, up to `limit` uncompressed bytes.
    pub fn of(codec: u8, payload: &'a [u8], limit: usize) -> Result<RecordScanner<'a>, BatchError> {
        Ok(match Codec::of(codec).ok_or(BatchError::Codec(codec))? {
            Codec::None => RecordScanner::Plain(payload),
            codec => RecordScanner::Packed(Decompressor::new(codec, payload, limit)?),
        })
    }

    /// The next record: an error if there is none, or if it is malformed.
    #[inline(always)]
    pub fn next(&mut self) -> Result<RecordSummary, BatchError> {
        match self {
            RecordScanner::Plain(rest) => {
                let from = *rest;
                let taken = RecordView::take(rest).ok_or_else(|| malformed(from))?;
                let RecordView { size, timestamp_delta, offset_delta, key, .. } = taken;
                Ok(RecordSummary { size, timestamp_delta, offset_delta, has_key: key.is_some() })
            }
            RecordScanner::Packed(unpacked) => summarize(unpacked),
        }
    }

    /// Whether nothing is left.
    pub fn is_over(&mut self) -> Result<bool, BatchError> {
        match self {
            RecordScanner::Plain(rest) => Ok(rest.is_empty()),
            RecordScanner::Packed(unpacked) => Ok(unpacked.piece()?.is_empty()),
        }
    }
}

/// The error for uncompressed records whose first record is malformed. If its length has more than five bytes, Kafka
/// fails as it does for an unreadable codec.
fn malformed(records: &[u8]) -> BatchError {
    match records.first_chunk::<5>() {
        Some(length) if length.iter().all(|byte| *byte >= 0x80) => BatchError::Codec(Codec::None.id()),
        _ => BatchError::Record,
    }
}

/// Skips a whole record, part by part. Does not compare its length with the parts: neither does Kafka when it admits a
/// compressed batch (`DefaultRecord.readPartiallyFrom`).
fn summarize(from: &mut Decompressor<'_>) -> Result<RecordSummary, BatchError> {
    let size = usize::try_from(number(from, take_i32)?).map_err(|_| BatchError::Record)?;
    skip(from, 1)?;
    let timestamp_delta = number(from, take_i64)?;
    let offset_delta = number(from, take_i32)?;
    let has_key = skip_bytes(from)?;
    skip_bytes(from)?;
    let headers = number(from, take_i32)?;
    if headers < 0 {
        return Err(BatchError::Record);
    }
    for _ in 0..headers {
        if !skip_bytes(from)? {
            return Err(BatchError::Record);
        }
        skip_bytes(from)?;
    }
    Ok(RecordSummary { size, timestamp_delta, offset_delta, has_key })
}

fn number<T>(from: &mut Decompressor<'_>, take: fn(&mut &[u8]) -> Option<T>) -> Result<T, BatchError> {
    let piece = from.piece()?;
    let mut rest = piece;
    if let Some(found) = take(&mut rest) {
        let size = piece.len() - rest.len();
        from.pass(size);
        return Ok(found);
    }
    // The varint continues in the next piece, or is malformed.
    let mut bytes = Vec::with_capacity(10);
    while bytes.last().is_none_or(|byte| *byte >= 0x80) && bytes.len() < 10 {
        bytes.push(*from.piece()?.first().ok_or(BatchError::Record)?);
        from.pass(1);
    }
    take(&mut &bytes[..]).ok_or(BatchError::Record)
}

/// Skips bytes with a length prefix. Returns false if they are null. Any negative length means null.
fn skip_bytes(from: &mut Decompressor<'_>) -> Result<bool, BatchError> {
    match usize::try_from(number(from, take_i32)?) {
        Ok(size) => skip(from, size).map(|()| true),
        Err(_) => Ok(false),
    }
}

fn skip(from: &mut Decompressor<'_>, mut size: usize) -> Result<(), BatchError> {
    while size > 0 {
        let passed = from.piece()?.len().min(size);
        if passed == 0 {
            return Err(BatchError::Record);
        }
        from.pass(passed);
        size -= passed;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compression::{Levels, compress};
    use crate::varint::put_i64;
    use proptest::prelude::*;

    /// A record of these parts. A header without a name makes it malformed.
    fn record() -> impl Strategy<Value = Vec<u8>> {
        let bytes = || prop::option::of(prop::collection::vec(any::<u8>(), 0..40));
        let name = prop::option::weighted(0.98, prop::collection::vec(any::<u8>(), 0..40));
        let headers = prop::collection::vec((name, bytes()), 0..3);
        (any::<(i64, i32)>(), bytes(), bytes(), headers).prop_map(|((timestamp, offset), key, value, headers)| {
            let mut body = vec![0];
            let put = |body: &mut Vec<u8>, bytes: Option<Vec<u8>>| {
                put_i64(body, bytes.as_ref().map_or(-1, |b| b.len() as i64));
                body.extend(bytes.unwrap_or_default());
            };
            put_i64(&mut body, timestamp);
            put_i64(&mut body, offset.into());
            put(&mut body, key);
            put(&mut body, value);
            put_i64(&mut body, headers.len() as i64);
            for (name, value) in headers {
                put(&mut body, name);
                put(&mut body, value);
            }
            let mut out = Vec::new();
            put_i64(&mut out, body.len() as i64);
            out.extend(body);
            out
        })
    }

    /// The fields of the records, up to the first error.
    fn seen(mut scanner: RecordScanner<'_>, count: usize) -> (Vec<(i64, i32, bool)>, bool) {
        let next = |_| scanner.next().ok().map(|g| (g.timestamp_delta, g.offset_delta, g.has_key));
        let seen: Vec<_> = (0..count).map_while(next).collect();
        (seen, scanner.is_over().unwrap_or(false))
    }

    proptest! {
        /// Pieces may end anywhere: snappy and LZ4 have blocks, gzip and zstd pieces of 16 KiB.
        #[test]
        fn compressed_records_are_read_alike(records in prop::collection::vec(record(), 1..600), codec in 1usize..5) {
            let plain = records.concat();
            let codec = Codec::ALL[codec];
            let packed = compress(codec, Levels::default(), &plain).unwrap();
            let expected = seen(RecordScanner::Plain(&plain), records.len());
            let found = seen(RecordScanner::of(codec.id(), &packed, plain.len()).unwrap(), records.len());
            prop_assert_eq!(&found.0, &expected.0);
            // After an error, the positions differ.
            prop_assert!(found.0.len() < records.len() || found.1 == expected.1);
        }
    }
}
