//! The records in a batch: written for our own clients, the metadata log and tests, and read where their contents
//! matter.

use std::borrow::Cow;

use bytes::Bytes;

use super::scan::RecordScanner;
use super::{Batch, BatchError, HEADER_LEN, LOG_OVERHEAD, MAGIC, TRANSACTIONAL};
use crate::compression::{Codec, Levels, MAX_DECOMPRESSED, compress, decompress};
use crate::varint::{put_i64, take_i32, take_i64};

/// One record of a batch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// Its offset in the log, from the batch's base offset.
    pub offset: i64,
    /// In ms: the producer's, or the time of the append if the batch says so.
    pub timestamp: i64,
    /// The key, if there is one.
    pub key: Option<Bytes>,
    /// The value, null for a tombstone.
    pub value: Option<Bytes>,
    /// Headers in order. A name may occur more than once (KIP-82).
    pub headers: Vec<(Bytes, Option<Bytes>)>,
}

impl Record {
    /// The bytes that its key, value and headers take in a batch, with their lengths.
    pub fn body_size(&self) -> usize {
        // A length is a zigzag varint, and -1 for null takes one byte like 0.
        let varint = |number: usize| ((2 * number) | 1).ilog2() as usize / 7 + 1;
        let field = |length: usize| varint(length) + length;
        let headers: usize = self.headers.iter().map(|(name, value)| field(name.len()) + field(length(value))).sum();
        field(length(&self.key)) + field(length(&self.value)) + varint(self.headers.len()) + headers
    }
}

/// Builds an uncompressed batch of (key, value, timestamp in ms), with base offset 0 and leader epoch -1 as a producer
/// sends it. `producer_id` -1 (with epoch -1 and sequence -1) for a producer that is not idempotent.
pub fn build(
    records: &[(Option<Bytes>, Option<Bytes>, i64)],
    producer_id: i64,
    producer_epoch: i16,
    base_sequence: i32,
) -> Bytes {
    build_with(0, records, producer_id, producer_epoch, base_sequence)
}

/// Like [`build`], for a batch that belongs to a transaction.
pub fn build_transactional(
    records: &[(Option<Bytes>, Option<Bytes>, i64)],
    producer_id: i64,
    producer_epoch: i16,
    base_sequence: i32,
) -> Bytes {
    build_with(TRANSACTIONAL, records, producer_id, producer_epoch, base_sequence)
}

/// Like [`build`] without a producer, with these headers for each record.
pub fn build_with_headers(records: &[(Option<Bytes>, Option<Bytes>, i64)], headers: &[Vec<(&str, String)>]) -> Bytes {
    assemble(0, records, headers, (-1, -1, -1))
}

pub(super) fn build_with(
    attributes: i16,
    records: &[(Option<Bytes>, Option<Bytes>, i64)],
    producer_id: i64,
    producer_epoch: i16,
    base_sequence: i32,
) -> Bytes {
    assemble(attributes, records, &[], (producer_id, producer_epoch, base_sequence))
}

/// Like [`build`], for records with any headers, and with compression. Their offsets are ignored.
pub fn build_compressed(records: &[Record], codec: Codec, producer: (i64, i16, i32)) -> Result<Bytes, BatchError> {
    encode(0, records, codec, producer)
}

/// An uncompressed batch of other records, with the same producer and in the same transaction.
pub(crate) fn build_like(Batch { header, .. }: &Batch, records: &[Record]) -> Result<Batch, BatchError> {
    let producer = (header.producer_id, header.producer_epoch, header.base_sequence);
    let bytes = encode(header.attributes & TRANSACTIONAL, records, Codec::None, producer)?;
    Ok(Batch { header: super::parse_header(&bytes)?, bytes })
}

fn encode(flags: i16, records: &[Record], codec: Codec, producer: (i64, i16, i32)) -> Result<Bytes, BatchError> {
    let attributes = flags | i16::from(codec.id());
    let size = records.iter().map(|record| 32 + length(&record.key) + length(&record.value)).sum();
    let mut builder = Builder::new(attributes, records.iter().map(|record| record.timestamp), size, producer);
    for Record { key, value, timestamp, headers, .. } in records {
        builder.add(key, value, *timestamp, headers.iter().map(|(name, value)| (&name[..], value.as_deref())));
    }
    if codec != Codec::None {
        let plain = builder.out.split_off(HEADER_LEN);
        builder.out.extend(compress(codec, Levels::default(), &plain)?);
    }
    Ok(builder.finish())
}

fn assemble(
    attributes: i16,
    records: &[(Option<Bytes>, Option<Bytes>, i64)],
    headers: &[Vec<(&str, String)>],
    producer: (i64, i16, i32),
) -> Bytes {
    let size = records.iter().map(|(key, value, _)| 32 + length(key) + length(value)).sum();
    let mut builder = Builder::new(attributes, records.iter().map(|record| record.2), size, producer);
    for (nth, (key, value, timestamp)) in records.iter().enumerate() {
        let headers = headers.get(nth).map_or(&[][..], Vec::as_slice);
        builder.add(
            key,
            value,
            *timestamp,
            headers.iter().map(|(name, value)| (name.as_bytes(), Some(value.as_bytes()))),
        );
    }
    builder.finish()
}

/// A batch whose header is written, apart from its length and its checksum.
struct Builder {
    out: Vec<u8>,
    base_timestamp: i64,
    added: i64,
    /// A buffer for one record, whose length comes before it.
    record: Vec<u8>,
}

impl Builder {
    /// Begins a batch for records with these timestamps, and about `size` bytes.
    fn new(
        attributes: i16,
        timestamps: impl ExactSizeIterator<Item = i64> + Clone,
        size: usize,
        (producer_id, producer_epoch, base_sequence): (i64, i16, i32),
    ) -> Builder {
        let (count, base_timestamp) = (timestamps.len() as i32, timestamps.clone().next().unwrap_or(-1));
        let mut out = Vec::with_capacity(HEADER_LEN + size);
        out.extend_from_slice(&[0; 12]);
        out.extend_from_slice(&(-1i32).to_be_bytes());
        out.push(MAGIC as u8);
        out.extend_from_slice(&[0; 4]);
        out.extend_from_slice(&attributes.to_be_bytes());
        out.extend_from_slice(&(count - 1).to_be_bytes());
        out.extend_from_slice(&base_timestamp.to_be_bytes());
        out.extend_from_slice(&timestamps.max().unwrap_or(-1).to_be_bytes());
        out.extend_from_slice(&producer_id.to_be_bytes());
        out.extend_from_slice(&producer_epoch.to_be_bytes());
        out.extend_from_slice(&base_sequence.to_be_bytes());
        out.extend_from_slice(&count.to_be_bytes());
        Builder { out, base_timestamp, added: 0, record: Vec::new() }
    }

    fn add<'a>(
        &mut self,
        key: &Option<Bytes>,
        value: &Option<Bytes>,
        timestamp: i64,
        headers: impl ExactSizeIterator<Item = (&'a [u8], Option<&'a [u8]>)>,
    ) {
        let record = &mut self.record;
        record.clear();
        record.push(0);
        put_i64(record, timestamp.wrapping_sub(self.base_timestamp));
        put_i64(record, self.added);
        put_bytes(record, key.as_deref());
        put_bytes(record, value.as_deref());
        put_i64(record, headers.len() as i64);
        for (name, value) in headers {
            put_bytes(record, Some(name));
            put_bytes(record, value);
        }
        put_i64(&mut self.out, record.len() as i64);
        self.out.extend_from_slice(record);
        self.added += 1;
    }

    #[allow(clippy::indexing_slicing, reason = "`new` has written the header")]
    fn finish(self) -> Bytes {
        let mut out = self.out;
        let length = (out.len() - LOG_OVERHEAD) as i32;
        out[8..12].copy_from_slice(&length.to_be_bytes());
        let crc = super::crc(&out[super::CRC_START..]);
        out[17..21].copy_from_slice(&crc.to_be_bytes());
        out.into()
    }
}

fn length(bytes: &Option<Bytes>) -> usize {
    bytes.as_ref().map_or(0, Bytes::len)
}

fn put_bytes(out: &mut Vec<u8>, bytes: Option<&[u8]>) {
    match bytes {
        None => put_i64(out, -1),
        Some(b) => {
            put_i64(out, b.len() as i64);
            out.extend_from_slice(b);
        }
    }
}

/// A batch in the form that [`records`] reads, with at most `limit` bytes of decompressed records. Its length and its
/// checksum are not updated.
pub fn decompressed(Batch { mut header, mut bytes }: Batch, limit: usize) -> Result<Batch, BatchError> {
    let codec = header.compression();
    if codec != 0 && header.record_count > 0 {
        let (start, packed) = bytes.split_at_checked(HEADER_LEN).ok_or(BatchError::Truncated)?;
        bytes = [start, &decompress(codec, packed, limit)?].concat().into();
    }
    header.attributes &= !i16::from(codec);
    Ok(Batch { header, bytes })
}

/// The records of an uncompressed batch, with keys and values as slices of it. Memory is bounded by the batch's size: a
/// record takes at least 7 bytes, and the number in the header is not trusted before they have been read.
pub fn records(batch: &Batch) -> Result<Vec<Record>, BatchError> {
    let header = &batch.header;
    if header.compression() != 0 {
        return Err(BatchError::Compressed(header.compression()));
    }
    let mut rest = batch.bytes.get(HEADER_LEN..).ok_or(BatchError::Truncated)?;
    let mut out = Vec::new();
    for _ in 0..header.record_count {
        let size = take_i32(&mut rest).ok_or(BatchError::Record)?;
        let mut body = take(&mut rest, size)?;
        let _attributes = take(&mut body, 1)?;
        let timestamp_delta = take_i64(&mut body).ok_or(BatchError::Record)?;
        let offset_delta = take_i32(&mut body).ok_or(BatchError::Record)?;
        if !(0..=header.last_offset_delta).contains(&offset_delta) {
            return Err(BatchError::Record);
        }
        let key = nullable(batch, &mut body)?;
        let value = nullable(batch, &mut body)?;
        let headers = record_headers(batch, &mut body)?;
        if !body.is_empty() {
            return Err(BatchError::Record);
        }
        let timestamp = header.timestamp_of(timestamp_delta);
        let offset = header.base_offset.saturating_add(i64::from(offset_delta));
        out.push(Record { offset, timestamp, key, value, headers });
    }
    if rest.is_empty() { Ok(out) } else { Err(BatchError::Record) }
}

fn record_headers(batch: &Batch, body: &mut &[u8]) -> Result<Vec<(Bytes, Option<Bytes>)>, BatchError> {
    let count = take_i32(body).ok_or(BatchError::Record)?;
    if count < 0 {
        return Err(BatchError::Record);
    }
    let mut headers = Vec::new();
    for _ in 0..count {
        let name = nullable(batch, body)?.ok_or(BatchError::Record)?;
        headers.push((name, nullable(batch, body)?));
    }
    Ok(headers)
}

fn take<'a>(input: &mut &'a [u8], size: i32) -> Result<&'a [u8], BatchError> {
    let size = usize::try_from(size).map_err(|_| BatchError::Record)?;
    let (head, rest) = input.split_at_checked(size).ok_or(BatchError::Record)?;
    *input = rest;
    Ok(head)
}

fn nullable(batch: &Batch, body: &mut &[u8]) -> Result<Option<Bytes>, BatchError> {
    match take_i32(body).ok_or(BatchError::Record)? {
        ..0 => Ok(None),
        size => Ok(Some(batch.bytes.slice_ref(take(body, size)?))),
    }
}

/// The first record at offset `from` or above whose timestamp is `timestamp` or later, as (offset, timestamp); `None`
/// if there is none. Compressed records are decompressed, up to [`MAX_DECOMPRESSED`] bytes. In a batch with append
/// time, every record has that time.
pub fn first_at_or_after(batch: &Batch, timestamp: i64, from: i64) -> Result<Option<(i64, i64)>, BatchError> {
    let mut first = None;
    each_from(batch, from, |offset, found| {
        first = (found >= timestamp).then_some((offset, found));
        first.is_none()
    })?;
    Ok(first)
}

/// Like [`first_at_or_after`], but returns the first record with the largest timestamp at offset `from` or above.
pub fn latest_from(batch: &Batch, from: i64) -> Result<Option<(i64, i64)>, BatchError> {
    let mut latest: Option<(i64, i64)> = None;
    each_from(batch, from, |offset, found| {
        if latest.is_none_or(|(_, latest)| found > latest) {
            latest = Some((offset, found));
        }
        true
    })?;
    Ok(latest)
}

/// Calls `look` with the offset and timestamp of each record at `from` or above, until it returns false.
fn each_from(batch: &Batch, from: i64, mut look: impl FnMut(i64, i64) -> bool) -> Result<(), BatchError> {
    let header = &batch.header;
    let whole = i64::from(header.record_count) == i64::from(header.last_offset_delta) + 1;
    if header.is_log_append_time() && whole {
        if header.next_offset() > from {
            look(header.base_offset.max(from), header.max_timestamp);
        }
        return Ok(());
    }
    let payload = batch.bytes.get(HEADER_LEN..).ok_or(BatchError::Truncated)?;
    let mut records = RecordScanner::of(header.compression(), payload, MAX_DECOMPRESSED)?;
    for _ in 0..header.record_count {
        let record = records.next()?;
        let found = header.timestamp_of(record.timestamp_delta);
        let offset = header.base_offset.saturating_add(i64::from(record.offset_delta));
        if offset >= from && !look(offset, found) {
            break;
        }
    }
    Ok(())
}

/// The uncompressed records of a batch, up to [`MAX_DECOMPRESSED`] bytes. A batch without records has no bytes for
/// them, whatever its codec.
pub(super) fn plain(batch: &Batch) -> Result<Cow<'_, [u8]>, BatchError> {
    let payload = batch.bytes.get(HEADER_LEN..).ok_or(BatchError::Truncated)?;
    Ok(match batch.header.compression() {
        0 => Cow::Borrowed(payload),
        _ if batch.header.record_count == 0 => Cow::Borrowed(&[]),
        codec => Cow::Owned(decompress(codec, payload, MAX_DECOMPRESSED)?),
    })
}

/// The parts of a record that can be read without a copy.
pub(super) struct RecordView<'a> {
    pub size: usize,
    pub timestamp_delta: i64,
    pub offset_delta: i32,
    pub key: Option<&'a [u8]>,
    pub has_value: bool,
    pub attributes: u8,
    /// Everything from the key on.
    pub tail: &'a [u8],
}

impl<'a> RecordView<'a> {
    /// Writes the record with another timestamp and offset, through a reusable buffer.
    pub fn write(
        &self,
        out: &mut Vec<u8>,
        buffer: &mut Vec<u8>,
        attributes: u8,
        timestamp_delta: i64,
        offset_delta: i32,
    ) {
        buffer.clear();
        buffer.push(attributes);
        put_i64(buffer, timestamp_delta);
        put_i64(buffer, i64::from(offset_delta));
        buffer.extend_from_slice(self.tail);
        put_i64(out, buffer.len() as i64);
        out.extend_from_slice(buffer);
    }

    /// Takes a whole record off the front, and checks all of its parts. `None` if it is malformed.
    #[inline(always)]
    pub fn take(rest: &mut &'a [u8]) -> Option<RecordView<'a>> {
        let size = usize::try_from(take_i32(rest)?).ok()?;
        let (body, after) = rest.split_at_checked(size)?;
        *rest = after;
        let (attributes, mut body) = body.split_first()?;
        let timestamp_delta = take_i64(&mut body)?;
        let offset_delta = take_i32(&mut body)?;
        let tail = body;
        let key = skip(&mut body)?;
        let has_value = skip(&mut body)?.is_some();
        let headers = take_i32(&mut body)?;
        if headers < 0 {
            return None;
        }
        for _ in 0..headers {
            skip(&mut body)??;
            skip(&mut body)?;
        }
        let attributes = *attributes;
        body.is_empty().then_some(RecordView { size, timestamp_delta, offset_delta, key, has_value, attributes, tail })
    }
}

/// Skips nullable bytes. Any negative length means null.
#[inline(always)]
fn skip<'a>(body: &mut &'a [u8]) -> Option<Option<&'a [u8]>> {
    let Ok(size) = usize::try_from(take_i32(body)?) else { return Some(None) };
    let (bytes, rest) = body.split_at_checked(size)?;
    *body = rest;
    Some(Some(bytes))
}
