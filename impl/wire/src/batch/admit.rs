//! Checks a producer's batch before the leader appends it, like Kafka's `LogValidator`, and copies it only if something
//! must change.
//!
//! Every record is checked, because the header is only the sender's claim, but no record is copied or kept. All records
//! are in memory at once only if the topic requires another codec.

mod rebuild;

use std::borrow::Cow;

use bytes::{Bytes, BytesMut};

use super::scan::RecordScanner;
use super::{Batch, BatchError, BatchHeader, CRC_START, HEADER_LEN, KNOWN, LOG_APPEND_TIME};
use crate::ResponseError;
use crate::compression::{Codec, Levels, MAX_DECOMPRESSED, decompress, has_linked_blocks};

/// A record without a timestamp (`RecordBatch.NO_TIMESTAMP`).
const NO_TIMESTAMP: i64 = -1;

/// A topic's requirements for the batches of producers, from its configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Admission {
    /// max.message.bytes: the maximum size of a batch in bytes.
    pub max_bytes: usize,
    /// max.decompressed.message.bytes: the maximum size of a record in a compressed batch.
    pub max_record_bytes: usize,
    /// message.timestamp.type is LogAppendTime: records get the time of the append.
    pub append_time: bool,
    /// message.timestamp.before.max.ms: how much older than now a record may be.
    pub before_max_ms: i64,
    /// message.timestamp.after.max.ms: how far in the future it may be.
    pub after_max_ms: i64,
    /// cleanup.policy has `compact`: every record needs a key.
    pub compacted: bool,
    /// compression.type: `None` to keep the producer's codec.
    pub codec: Option<Codec>,
    /// The levels of the codecs.
    pub levels: Levels,
    /// Maximum size in bytes of the uncompressed records, when a batch is decompressed or recompressed. This is no
    /// topic setting: it limits how long the caller has to wait. Larger batches fail with MESSAGE_TOO_LARGE.
    pub max_plain: usize,
}

impl Default for Admission {
    /// Kafka's defaults.
    fn default() -> Self {
        Admission {
            max_bytes: 1_048_588,
            max_record_bytes: 2_147_483_639,
            append_time: false,
            before_max_ms: i64::MAX,
            after_max_ms: 3_600_000,
            compacted: false,
            codec: None,
            levels: Levels::default(),
            max_plain: MAX_DECOMPRESSED,
        }
    }
}

/// Why a batch is not appended.
#[derive(Clone, PartialEq, Debug)]
pub struct NotAdmitted {
    /// Kafka's error code.
    pub error: ResponseError,
    /// An error message for the whole batch.
    pub message: String,
    /// The invalid records, by their index in the batch (KIP-467).
    pub records: Vec<(i32, String)>,
}

fn refuse<T>(error: ResponseError, message: impl Into<String>) -> Result<T, NotAdmitted> {
    Err(NotAdmitted { error, message: message.into(), records: Vec::new() })
}

impl From<BatchError> for NotAdmitted {
    fn from(why: BatchError) -> NotAdmitted {
        NotAdmitted { error: error_of(why), message: why.to_string(), records: Vec::new() }
    }
}

/// Kafka's error code for an invalid batch.
fn error_of(why: BatchError) -> ResponseError {
    match why {
        BatchError::Crc | BatchError::Length => ResponseError::CorruptMessage,
        BatchError::Expands => ResponseError::MessageTooLarge,
        BatchError::Truncated | BatchError::Magic(_) | BatchError::Count | BatchError::Field | BatchError::Record => {
            ResponseError::InvalidRecord
        }
        // Kafka has no code for a stream that it cannot decompress.
        BatchError::Compressed(_) | BatchError::Codec(_) => ResponseError::UnknownServerError,
    }
}

/// The only batch of a partition in a produce request, as it was sent, if its header is valid: no larger than
/// `max_bytes`, with a matching CRC and as many records as offsets. A slice of `records`, no copy.
///
/// Errors: those of [`only`](super::only); INVALID_RECORD for a control batch, a base offset other than 0, and
/// impossible numbers; MESSAGE_TOO_LARGE; CORRUPT_MESSAGE; UNKNOWN_SERVER_ERROR for an unknown codec.
pub fn sent(records: Option<Bytes>, max_bytes: usize) -> Result<Batch, NotAdmitted> {
    let bytes = match super::only(records, i16::MAX) {
        Ok(bytes) => bytes,
        Err(error) => return refuse(error, "the partition does not have exactly one record batch of format v2"),
    };
    if bytes.first_chunk() != Some(&0i64.to_be_bytes()) {
        return refuse(ResponseError::InvalidRecord, "the base offset of a producer's batch must be 0");
    }
    // Check the size first, to avoid computing the CRC of a batch that is too large.
    check_size(bytes.len(), max_bytes)?;
    let header = super::fields(bytes.first_chunk().ok_or(BatchError::Length)?);
    if bytes.get(CRC_START..).is_none_or(|covered| super::crc(covered) != header.crc) {
        return Err(BatchError::Crc.into());
    }
    if Codec::of(header.compression()).is_none() {
        return Err(BatchError::Codec(header.compression()).into());
    }
    super::count(&header)?;
    if header.is_control() {
        return refuse(ResponseError::InvalidRecord, "clients may not write control records");
    }
    Ok(Batch { header, bytes })
}

fn check_size(size: usize, max_bytes: usize) -> Result<(), NotAdmitted> {
    if size > max_bytes {
        return refuse(
            ResponseError::MessageTooLarge,
            format!("the batch has {size} bytes, but at most {max_bytes} are allowed"),
        );
    }
    Ok(())
}

/// The batch as the topic requires it, at the time `now` (ms since 1970): the same bytes if nothing has to change,
/// otherwise with another header and a new CRC, or recompressed.
///
/// Errors: INVALID_RECORD for records that are malformed, or without a key on a compacted topic; INVALID_TIMESTAMP;
/// MESSAGE_TOO_LARGE if it is larger than max.message.bytes, perhaps only after recompression; UNKNOWN_SERVER_ERROR
/// where Kafka fails, such as for records that cannot be decompressed.
pub fn admit(batch: Batch, topic: &Admission, now: i64) -> Result<Batch, NotAdmitted> {
    check_size(batch.header.size(), topic.max_bytes)?;
    let header = &batch.header;
    let id = header.compression();
    let Some(source) = Codec::of(id) else { return Err(BatchError::Codec(id).into()) };
    let target = topic.codec.unwrap_or(source);
    let payload = batch.bytes.get(HEADER_LEN..).ok_or(BatchError::Length)?;
    if source == Codec::Lz4 && has_linked_blocks(payload) {
        // Kafka's Java clients cannot read linked blocks (KIP-57).
        return refuse(ResponseError::UnknownServerError, "LZ4 frames with linked blocks are not supported");
    }
    if target == source {
        let walked = walk(header, RecordScanner::of(id, payload, topic.max_plain)?, topic, now)?;
        if source != Codec::None && !walked.is_numbered {
            // Kafka tries to rebuild such a batch and fails, because it has skipped the keys and values.
            return refuse(ResponseError::UnknownServerError, "the offsets in a compressed batch must be 0, 1, 2, …");
        }
        return Ok(stamped(batch, topic, now, walked.latest));
    }
    let plain = match source {
        Codec::None if payload.len() > topic.max_plain => return Err(BatchError::Expands.into()),
        Codec::None => Cow::Borrowed(payload),
        _ => Cow::Owned(decompress(id, payload, topic.max_plain)?),
    };
    let latest = walk(header, RecordScanner::Plain(&plain), topic, now)?.latest;
    let rebuilt = rebuild::recompress(&retimed(header, topic, now, latest), header, &plain, target, topic.levels)?;
    check_size(rebuilt.bytes.len(), topic.max_bytes)?;
    Ok(rebuilt)
}

/// Whether a timestamp is further from `now` than the topic allows. Kafka lets the difference overflow, and so does
/// this check: a topic that allows any time also accepts the most extreme timestamps.
fn is_out_of_range(topic: &Admission, timestamp: i64, now: i64) -> bool {
    let age = now.wrapping_sub(timestamp);
    age > topic.before_max_ms || age.wrapping_neg() > topic.after_max_ms
}

/// How many invalid records are listed for a rejected batch: a response must not be many times as large as the request.
const MAX_LISTED_RECORDS: usize = 100;

/// The result of scanning the records of a batch.
struct Walked {
    /// The largest timestamp.
    latest: i64,
    /// The offsets in the batch are 0, 1, 2, …
    is_numbered: bool,
}

/// Checks each record.
fn walk(
    header: &BatchHeader,
    mut records: RecordScanner<'_>,
    topic: &Admission,
    now: i64,
) -> Result<Walked, NotAdmitted> {
    let mut walked = Walked { latest: NO_TIMESTAMP, is_numbered: true };
    let mut blamed: Vec<(i32, String)> = Vec::new();
    let mut refused = 0;
    let mut reject = |index: i32, why: &dyn Fn() -> String| {
        refused += 1;
        if blamed.len() < MAX_LISTED_RECORDS {
            blamed.push((index, why()));
        }
    };
    let mut error = ResponseError::InvalidRecord;
    let max_size = if header.compression() == Codec::None.id() { usize::MAX } else { topic.max_record_bytes };
    for index in 0..header.record_count {
        let record = records.next()?;
        if record.size > max_size {
            let why = format!("a record has more than the {max_size} bytes of max.decompressed.message.bytes");
            return refuse(ResponseError::InvalidRecord, why);
        }
        walked.is_numbered &= record.offset_delta == index;
        let timestamp = header.timestamp_of(record.timestamp_delta);
        walked.latest = walked.latest.max(timestamp);
        if topic.compacted && !record.has_key {
            reject(index, &|| "records of a compacted topic need a key".to_owned());
        } else if !topic.append_time && timestamp != NO_TIMESTAMP {
            if is_out_of_range(topic, timestamp, now) {
                error = ResponseError::InvalidTimestamp;
                let (from, to) = (now.saturating_sub(topic.before_max_ms), now.saturating_add(topic.after_max_ms));
                reject(index, &|| format!("timestamp {timestamp} is not within [{from}, {to}]"));
            }
        } else if header.is_log_append_time() {
            error = ResponseError::InvalidTimestamp;
            reject(index, &|| "only a broker may set the timestamp type LogAppendTime".to_owned());
        }
    }
    if !records.is_over()? {
        return Err(BatchError::Record.into());
    }
    if refused == 0 {
        return Ok(walked);
    }
    let what = if error == ResponseError::InvalidTimestamp { "timestamp" } else { "form" };
    let message = format!("{refused} records of the batch are rejected because of their {what}");
    Err(NotAdmitted { error, message, records: blamed })
}

/// The batch with the topic's timestamp type and the right largest timestamp. If it already has both, the bytes stay
/// the same.
fn stamped(batch: Batch, topic: &Admission, now: i64, latest: i64) -> Batch {
    let fresh = retimed(&batch.header, topic, now, latest);
    let is_same = fresh.is_log_append_time() == batch.header.is_log_append_time();
    if is_same && fresh.max_timestamp == batch.header.max_timestamp {
        return batch;
    }
    let mut bytes = BytesMut::from(&batch.bytes[..]);
    write(fresh, &mut bytes)
}

/// The header with the topic's timestamp type. Undefined attributes are cleared.
fn retimed(header: &BatchHeader, topic: &Admission, now: i64, latest: i64) -> BatchHeader {
    let known = header.attributes & KNOWN;
    let (attributes, max_timestamp) =
        if topic.append_time { (known | LOG_APPEND_TIME, now) } else { (known & !LOG_APPEND_TIME, latest) };
    BatchHeader { attributes, max_timestamp, ..*header }
}

/// Writes the header fields that may have changed, and the CRC.
#[allow(clippy::indexing_slicing, reason = "every batch has a whole header")]
fn write(mut header: BatchHeader, bytes: &mut BytesMut) -> Batch {
    bytes[21..23].copy_from_slice(&header.attributes.to_be_bytes());
    bytes[35..43].copy_from_slice(&header.max_timestamp.to_be_bytes());
    header.crc = super::crc(&bytes[CRC_START..]);
    bytes[17..21].copy_from_slice(&header.crc.to_be_bytes());
    Batch { header, bytes: std::mem::take(bytes).freeze() }
}

#[cfg(test)]
mod tests;
