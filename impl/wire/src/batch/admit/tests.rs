//! Tests which batches are admitted unchanged, rewritten, or rejected.

use super::*;
use crate::batch::{build, first_at_or_after, records, validate};
use crate::compression::compress;

const NOW: i64 = 1_000_000_000;

fn text(s: &'static str) -> Option<Bytes> {
    Some(Bytes::from_static(s.as_bytes()))
}

fn plain(timestamps: &[i64]) -> Batch {
    let list: Vec<_> = timestamps.iter().map(|t| (text("k"), text("a value, a value, a value"), *t)).collect();
    let bytes = build(&list, 7, 1, 5);
    Batch { header: validate(&bytes).expect("valid"), bytes }
}

/// The same batch under another codec, as a producer would send it.
fn packed(codec: Codec, timestamps: &[i64]) -> Batch {
    let keep = Admission { codec: Some(codec), after_max_ms: i64::MAX, ..Admission::default() };
    admit(plain(timestamps), &keep, NOW).expect("compresses")
}

fn content(batch: &Batch) -> Vec<(i64, i64, Option<Bytes>)> {
    let keep = Admission { codec: Some(Codec::None), after_max_ms: i64::MAX, ..Admission::default() };
    let opened = admit(batch.clone(), &keep, NOW).expect("opens");
    records(&opened).expect("records").into_iter().map(|r| (r.offset, r.timestamp, r.value)).collect()
}

fn error(result: Result<Batch, NotAdmitted>) -> (ResponseError, Vec<i32>) {
    let refused = result.expect_err("refused");
    (refused.error, refused.records.iter().map(|r| r.0).collect())
}

/// Changes some bytes, and fixes the CRC.
fn forged(batch: &Batch, at: usize, with: &[u8]) -> Bytes {
    let mut bytes = batch.bytes.to_vec();
    bytes[at..at + with.len()].copy_from_slice(with);
    let crc = crc32c::crc32c(&bytes[CRC_START..]);
    bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    bytes.into()
}

#[test]
fn an_ordinary_batch_is_admitted_without_a_copy() {
    for batch in [plain(&[NOW, NOW + 5, NOW - 7]), packed(Codec::Lz4, &[NOW])] {
        let admitted = admit(batch.clone(), &Admission::default(), NOW).expect("admitted");
        assert_eq!(admitted.bytes.as_ptr(), batch.bytes.as_ptr());
        assert_eq!(admitted, batch);
    }
}

#[test]
fn append_time_is_written_to_the_header_and_the_crc_matches() {
    for batch in [plain(&[5, 9]), packed(Codec::Zstd, &[5, 9])] {
        let topic = Admission { append_time: true, before_max_ms: 1, ..Admission::default() };
        let admitted = admit(batch.clone(), &topic, NOW).expect("no timestamp is wrong");
        assert_eq!(validate(&admitted.bytes), Ok(admitted.header));
        assert!(admitted.header.is_log_append_time());
        assert_eq!((admitted.header.max_timestamp, admitted.header.base_timestamp), (NOW, 5));
        assert_eq!(admitted.bytes[HEADER_LEN..], batch.bytes[HEADER_LEN..]);
        assert_eq!(first_at_or_after(&admitted, NOW, 0), Ok(Some((0, NOW))));
        assert_eq!(first_at_or_after(&admitted, NOW, 1), Ok(Some((1, NOW))));
        assert_eq!(first_at_or_after(&admitted, NOW + 1, 0), Ok(None));
        // A producer may not set the append time itself.
        assert_eq!(error(admit(admitted, &topic, NOW)).0, ResponseError::InvalidTimestamp);
    }
}

#[test]
fn the_largest_timestamp_of_a_header_is_corrected() {
    let lied = forged(&plain(&[NOW, NOW + 5]), 35, &1i64.to_be_bytes());
    let header = validate(&lied).expect("valid");
    let admitted = admit(Batch { header, bytes: lied }, &Admission::default(), NOW).expect("admitted");
    assert_eq!(admitted, plain(&[NOW, NOW + 5]));
}

#[test]
fn the_header_of_a_compressed_batch_is_not_trusted() {
    let admitted = |bytes: Bytes| {
        let header = validate(&bytes).expect("the header is fine");
        admit(Batch { header, bytes }, &Admission::default(), NOW)
    };
    for codec in &Codec::ALL[1..] {
        let batch = packed(*codec, &[NOW, NOW + 5, NOW + 1]);
        let counted = |batch: &Batch, n: i32| {
            let bytes = forged(batch, 23, &(n - 1).to_be_bytes());
            forged(&Batch { header: batch.header, bytes }, 57, &n.to_be_bytes())
        };
        for wrong in [1, 2, 4, i32::MAX] {
            assert_eq!(error(admitted(counted(&batch, wrong))).0, ResponseError::InvalidRecord, "{codec:?} {wrong}");
        }
        // Only a header, which claims to have two billion records.
        let header = BatchHeader { record_count: i32::MAX, last_offset_delta: i32::MAX - 1, ..batch.header };
        let empty = crate::batch::assemble(header, &[]).expect("a batch");
        assert_eq!(empty.bytes.len(), HEADER_LEN);
        // Only zstd accepts an empty stream.
        let expected = match codec {
            Codec::Zstd => ResponseError::InvalidRecord,
            _ => ResponseError::UnknownServerError,
        };
        assert_eq!(error(admitted(empty.bytes)).0, expected, "{codec:?}");
        for lie in [-1, 0, NOW - 1, NOW + 3_000_000] {
            let lied = forged(&batch, 35, &lie.to_be_bytes());
            assert_eq!(admitted(lied), Ok(batch.clone()), "{codec:?} {lie}");
        }
    }
}

#[test]
fn max_plain_limits_decompressed_and_recompressed_records() {
    let topic = Admission { max_plain: 10_000, ..Admission::default() };
    for codec in &Codec::ALL[1..] {
        assert!(admit(packed(*codec, &[NOW; 100]), &topic, NOW).is_ok());
        assert_eq!(error(admit(packed(*codec, &[NOW; 1000]), &topic, NOW)).0, ResponseError::MessageTooLarge);
        let anew = Admission { codec: Some(*codec), ..topic };
        assert_eq!(error(admit(plain(&[NOW; 1000]), &anew, NOW)).0, ResponseError::MessageTooLarge);
    }
    assert!(admit(plain(&[NOW; 1000]), &topic, NOW).is_ok());
}

#[test]
fn timestamps_out_of_range_are_refused_record_by_record() {
    let topic = Admission { before_max_ms: 100, after_max_ms: 50, ..Admission::default() };
    let times = [NOW - 100, NOW - 101, NOW + 50, NOW + 51, -1];
    let expected = (ResponseError::InvalidTimestamp, vec![1, 3]);
    assert_eq!(error(admit(plain(&times), &topic, NOW)), expected);
    assert_eq!(error(admit(packed(Codec::Gzip, &times), &topic, NOW)), expected);
    assert!(admit(plain(&[NOW - 100, NOW + 50, -1]), &topic, NOW).is_ok());
    let future = Admission { after_max_ms: 50, ..Admission::default() };
    assert_eq!(error(admit(packed(Codec::Lz4, &[NOW, NOW + 51]), &future, NOW)).0, ResponseError::InvalidTimestamp);
    assert!(admit(packed(Codec::Lz4, &[0, NOW + 50]), &future, NOW).is_ok());
}

#[test]
fn a_compacted_topic_requires_keys() {
    let topic = Admission { compacted: true, ..Admission::default() };
    let bytes = build(&[(text("k"), None, NOW), (None, text("v"), NOW)], -1, -1, -1);
    let batch = Batch { header: validate(&bytes).expect("valid"), bytes };
    let keyless = (ResponseError::InvalidRecord, vec![1]);
    assert_eq!(error(admit(batch.clone(), &topic, NOW)), keyless);
    let squeezed = admit(batch, &Admission { codec: Some(Codec::Snappy), ..Admission::default() }, NOW).expect("ok");
    assert_eq!(error(admit(squeezed, &topic, NOW)), keyless);
    assert!(admit(plain(&[NOW]), &topic, NOW).is_ok());
}

#[test]
fn batches_can_be_recompressed_from_any_codec_to_any_other() {
    let times = [NOW - 3, NOW + 9, NOW];
    for from in Codec::ALL {
        let sent = packed(from, &times);
        assert_eq!(sent.header.compression(), from.id());
        for to in Codec::ALL {
            let topic = Admission { codec: Some(to), ..Admission::default() };
            let stored = admit(sent.clone(), &topic, NOW).expect("admitted");
            assert_eq!(validate(&stored.bytes), Ok(stored.header));
            assert_eq!(stored.header.compression(), to.id());
            assert_eq!(from == to, stored.bytes.as_ptr() == sent.bytes.as_ptr(), "{from:?} {to:?}");
            assert_eq!(content(&stored), content(&sent));
            let keeps = |h: &BatchHeader| (h.producer_id, h.producer_epoch, h.base_sequence, h.record_count);
            assert_eq!(keeps(&stored.header), (7, 1, 5, 3));
            assert_eq!(stored.header.max_timestamp, NOW + 9);
            assert_eq!(first_at_or_after(&stored, NOW + 1, 0), Ok(Some((1, NOW + 9))));
            assert_eq!(first_at_or_after(&stored, NOW - 3, 2), Ok(Some((2, NOW))));
        }
    }
}

#[test]
fn a_batch_that_is_too_large_is_rejected_even_after_decompression() {
    let batch = packed(Codec::Zstd, &[NOW; 400]);
    let max_bytes = batch.bytes.len();
    let topic = Admission { max_bytes, ..Admission::default() };
    assert!(admit(batch.clone(), &topic, NOW).is_ok());
    let open = Admission { codec: Some(Codec::None), ..topic };
    assert_eq!(error(admit(batch.clone(), &open, NOW)).0, ResponseError::MessageTooLarge);
    let less = Admission { max_bytes: max_bytes - 1, ..topic };
    assert_eq!(error(admit(batch, &less, NOW)).0, ResponseError::MessageTooLarge);
}

fn admitted(bytes: Bytes, topic: &Admission) -> Result<Batch, NotAdmitted> {
    admit(Batch { header: validate(&bytes).expect("the header is fine"), bytes }, topic, NOW)
}

#[test]
fn malformed_records_are_refused() {
    let batch = plain(&[NOW, NOW]);
    let cases = [
        (forged(&batch, HEADER_LEN, &[2]), ResponseError::InvalidRecord, "a length that cuts the record"),
        (forged(&batch, HEADER_LEN, &[0xff; 5]), ResponseError::UnknownServerError, "a length that does not end"),
        (forged(&batch, 22, &[6]), ResponseError::UnknownServerError, "a codec that does not exist"),
    ];
    for (bytes, expected, why) in cases {
        assert_eq!(error(admitted(bytes, &Admission::default())).0, expected, "{why}");
    }
}

/// The first record claims to be the second. Its offset comes after its length, attributes and timestamp.
#[test]
fn unusual_offsets_are_kept_rejected_or_corrected() {
    let odd = forged(&plain(&[NOW, NOW]), HEADER_LEN + 3, &[2]);
    let kept = admitted(odd.clone(), &Admission::default()).expect("plain records are not renumbered");
    assert_eq!(kept.bytes, odd);

    let rebuilt = admitted(odd, &Admission { codec: Some(Codec::Lz4), ..Admission::default() }).expect("admitted");
    assert_eq!(content(&rebuilt).iter().map(|record| record.0).collect::<Vec<_>>(), [0, 1]);

    let payload = compress(Codec::Gzip, Levels::default(), &kept.bytes[HEADER_LEN..]).expect("compresses");
    let header = BatchHeader { attributes: Codec::Gzip.id().into(), ..kept.header };
    let packed = crate::batch::assemble(header, &payload).expect("a batch");
    assert_eq!(error(admit(packed, &Admission::default(), NOW)).0, ResponseError::UnknownServerError);
}

#[test]
fn batches_that_kafka_cannot_rewrite_are_not_recompressed() {
    let anew = Admission { codec: Some(Codec::Zstd), ..Admission::default() };
    let no_epoch = forged(&plain(&[NOW]), 51, &(-1i16).to_be_bytes());
    for bytes in [no_epoch, plain(&[-5]).bytes] {
        assert!(admitted(bytes.clone(), &Admission::default()).is_ok());
        assert_eq!(error(admitted(bytes, &anew)).0, ResponseError::UnknownServerError);
    }
}

#[test]
fn a_partition_has_one_batch_that_begins_at_zero() {
    let one = plain(&[NOW]).bytes;
    let reason = |bytes: Option<Bytes>, max: usize| sent(bytes, max).map_err(|e| e.error);
    assert_eq!(reason(Some(one.clone()), one.len()).map(|b| b.bytes), Ok(one.clone()));
    assert_eq!(reason(None, 1000), Err(ResponseError::InvalidRecord));
    assert_eq!(reason(Some([&one[..], &one].concat().into()), 1000), Err(ResponseError::InvalidRecord));
    assert_eq!(reason(Some(one.clone()), one.len() - 1), Err(ResponseError::MessageTooLarge));
    assert_eq!(reason(Some(one.slice(..one.len() - 1)), 1000), Err(ResponseError::InvalidRecord));
    let mut damaged = one.to_vec();
    damaged[70] ^= 1;
    assert_eq!(reason(Some(damaged.into()), 1000), Err(ResponseError::CorruptMessage));
    let mut elsewhere = one.to_vec();
    elsewhere[7] = 1;
    assert_eq!(reason(Some(elsewhere.into()), 1000), Err(ResponseError::InvalidRecord));
    let mut old = one.to_vec();
    old[16] = 1;
    assert_eq!(reason(Some(old.into()), 1000), Err(ResponseError::InvalidRecord));
    let control = forged(&plain(&[NOW]), 22, &[0x20]);
    assert_eq!(reason(Some(control), 1000), Err(ResponseError::InvalidRecord));
    assert_eq!(reason(Some(build(&[], -1, -1, -1)), 1000), Err(ResponseError::InvalidRecord));
}

#[test]
fn a_rejection_lists_a_limited_number_of_records() {
    let topic = Admission { before_max_ms: 10, after_max_ms: 10, ..Admission::default() };
    let refused = error(admit(plain(&[0; 500]), &topic, NOW));
    assert_eq!((refused.0, refused.1.len()), (ResponseError::InvalidTimestamp, MAX_LISTED_RECORDS));
}

#[test]
fn a_recompressed_batch_stays_in_its_transaction() {
    let recompressed = |producer_id| {
        let bytes = crate::batch::build_transactional(&[(None, None, 0)], producer_id, 3, 5);
        let topic = Admission { codec: Some(Codec::Gzip), ..Admission::default() };
        let header = admit(sent(Some(bytes), usize::MAX).unwrap(), &topic, 0).map_err(|why| why.error)?.header;
        Ok((header.compression(), header.is_transactional(), header.producer_id, header.producer_epoch))
    };
    assert_eq!(recompressed(7), Ok((1, true, 7, 3)));
    assert_eq!(recompressed(-1), Err(ResponseError::UnknownServerError));
}
