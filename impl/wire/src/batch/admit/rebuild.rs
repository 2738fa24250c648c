//! Recompresses a batch with another codec than its producer's. Kafka rewrites all of its records
//! (`LogValidator.buildRecordsAndAssignOffsets`). For an ordinary client that changes nothing, so only unusual records
//! are rewritten here.

use std::borrow::Cow;

use super::{NO_TIMESTAMP, NotAdmitted, refuse};
use crate::ResponseError;
use crate::batch::records::RecordView;
use crate::batch::{Batch, BatchError, BatchHeader, COMPRESSION_MASK, DELETE_HORIZON, NO_PRODUCER_ID, assemble};
use crate::compression::{Codec, Levels, compress};

/// The batch with the header `fresh`, compressed with `codec`. `sent` is the header that the producer sent, and `plain`
/// the uncompressed records.
///
/// Errors: UNKNOWN_SERVER_ERROR for batches that Kafka stores unchanged but cannot rebuild: those from a producer
/// without an epoch, from a transaction without a producer, or with timestamps before 1970.
pub(super) fn recompress(
    fresh: &BatchHeader,
    sent: &BatchHeader,
    plain: &[u8],
    codec: Codec,
    levels: Levels,
) -> Result<Batch, NotAdmitted> {
    let failed = |why| refuse(ResponseError::UnknownServerError, why);
    if sent.producer_id != NO_PRODUCER_ID && (sent.producer_epoch == -1 || sent.base_sequence < 0) {
        return failed("a batch of a producer without an epoch cannot be recompressed");
    }
    if sent.producer_id == NO_PRODUCER_ID && sent.is_transactional() {
        return failed("a transactional batch without a producer id cannot be recompressed");
    }
    let mut first = None;
    let mut as_written = true;
    for (index, record) in views(sent, plain) {
        let record = record?;
        let timestamp = sent.timestamp_of(record.timestamp_delta);
        if timestamp < NO_TIMESTAMP {
            return failed("a batch with a timestamp before 1970 cannot be recompressed");
        }
        let delta = timestamp.wrapping_sub(*first.get_or_insert(timestamp));
        as_written &= (record.attributes, record.offset_delta, record.timestamp_delta) == (0, index, delta);
    }
    let base_timestamp = first.unwrap_or(NO_TIMESTAMP);
    let payload = if as_written { Cow::Borrowed(plain) } else { Cow::Owned(written(sent, plain, base_timestamp)?) };
    let packed = compress(codec, levels, &payload)?;
    let attributes = fresh.attributes & !COMPRESSION_MASK & !DELETE_HORIZON | i16::from(codec.id());
    Ok(assemble(BatchHeader { attributes, base_timestamp, ..*fresh }, &packed)?)
}

/// The records of `plain`, with their index in the batch.
fn views<'a>(
    header: &BatchHeader,
    mut plain: &'a [u8],
) -> impl Iterator<Item = (i32, Result<RecordView<'a>, BatchError>)> + use<'a> {
    (0..header.record_count).map(move |index| (index, RecordView::take(&mut plain).ok_or(BatchError::Record)))
}

/// Rewrites the records with their index as offset, without attributes, and with timestamps relative to
/// `base_timestamp`.
fn written(header: &BatchHeader, plain: &[u8], base_timestamp: i64) -> Result<Vec<u8>, BatchError> {
    let (mut out, mut buffer) = (Vec::with_capacity(plain.len()), Vec::new());
    for (index, record) in views(header, plain) {
        let record = record?;
        let delta = header.timestamp_of(record.timestamp_delta).wrapping_sub(base_timestamp);
        record.write(&mut out, &mut buffer, 0, delta, index);
    }
    Ok(out)
}
