//! Transaction markers: the control batches that end a transaction in a partition (`EndTransactionMarker.java`).

use bytes::Bytes;

use super::records::{build_with, records};
use super::{Batch, CONTROL, TRANSACTIONAL};

/// The version that begins a marker's key and its value. Later versions only add fields.
const VERSION: [u8; 2] = 0i16.to_be_bytes();
/// The types of control records that are markers.
const ABORT: i16 = 0;
const COMMIT: i16 = 1;

/// How a transaction ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Marker {
    /// Whether it was committed rather than aborted.
    pub commit: bool,
    /// The epoch of the coordinator that sent the marker.
    pub coordinator_epoch: i32,
}

/// Builds the control batch of a marker, with base offset 0 and leader epoch -1. `timestamp` is in ms.
pub fn build_marker(producer_id: i64, producer_epoch: i16, marker: Marker, timestamp: i64) -> Bytes {
    let versioned = |field: &[u8]| Some(Bytes::from([&VERSION, field].concat()));
    let kind = if marker.commit { COMMIT } else { ABORT };
    let record = (versioned(&kind.to_be_bytes()), versioned(&marker.coordinator_epoch.to_be_bytes()), timestamp);
    build_with(TRANSACTIONAL | CONTROL, &[record], producer_id, producer_epoch, -1)
}

/// The marker in a batch. `None` for any other batch, and if compaction has removed the marker's record.
#[inline]
pub fn marker(batch: &Batch) -> Option<Marker> {
    if !batch.header.is_control() {
        return None;
    }
    let record = records(batch).ok()?.into_iter().next()?;
    let commit = match i16::from_be_bytes(first_field(&record.key?)?) {
        ABORT => false,
        COMMIT => true,
        _ => return None,
    };
    Some(Marker { commit, coordinator_epoch: i32::from_be_bytes(first_field(&record.value?)?) })
}

/// The field after the version, which must not be negative.
fn first_field<const N: usize>(bytes: &[u8]) -> Option<[u8; N]> {
    let (version, rest) = bytes.split_first_chunk()?;
    rest.first_chunk().copied().filter(|_| i16::from_be_bytes(*version) >= 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::batch::{emptied, validate};

    fn batch(bytes: Bytes) -> Batch {
        Batch { header: validate(&bytes).unwrap(), bytes }
    }

    /// The expected bytes are from `MemoryRecords.withEndTransactionMarker` of Kafka 4.1.2.
    #[test]
    fn markers_match_kafkas_byte_for_byte() {
        for (commit, crc, kind) in [(false, "201533cc", "0000"), (true, "d42be584", "0001")] {
            let kafka = format!(
                "000000000000000000000042ffffffff02{crc}00300000000000000000000003e800000000000003e8\
                 00000000000000070003ffffffff0000000120000000080000{kind}0c00000000000500"
            );
            let sent = Marker { commit, coordinator_epoch: 5 };
            let ours = batch(build_marker(7, 3, sent, 1000));
            assert_eq!(ours.bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>(), kafka);
            assert_eq!(marker(&ours), Some(sent));
            assert_eq!(marker(&emptied(&ours.header).unwrap()), None);
        }
    }

    #[test]
    fn only_a_control_record_of_the_right_type_is_a_marker() {
        let read = |attributes, key: &'static [u8], value: &'static [u8]| {
            marker(&batch(build_with(attributes, &[(Some(key.into()), Some(value.into()), 0)], 7, 3, 0)))
        };
        let later_version = read(CONTROL, &[0, 1, 0, 1, 9], &[0, 1, 0, 0, 0, 5, 9]);
        assert_eq!(later_version, Some(Marker { commit: true, coordinator_epoch: 5 }));
        assert_eq!(read(TRANSACTIONAL, &[0; 4], &[0; 6]), None);
        assert_eq!(read(CONTROL, &[0, 0, 0, 2], &[0; 6]), None);
        assert_eq!(read(CONTROL, &[0xff, 0, 0, 0], &[0; 6]), None);
        assert_eq!(read(CONTROL, &[0; 4], &[0; 5]), None);
    }
}
