//! Encodes and decodes whole records. The fields of each type are in `records`, which is generated from Kafka's
//! definitions.

use bytes::Bytes;

use super::reader::Reader;
use super::writer::Writer;
use super::{GroupRecord, GroupRecordError, Result, records};

/// The only version of an OffsetCommitValue that has an expiry time.
const OFFSET_COMMIT_EXPIRES: i16 = 1;
/// Kafka 4.1 reads version 4 of a GroupMetadataValue, but still writes this one.
const GROUP_METADATA: i16 = 3;

impl GroupRecord {
    /// Encodes the record's key and value for the log, or fails with [`GroupRecordError::TooLong`]. For
    /// [`GroupRecord::Other`] there is no value.
    pub fn encode(&self) -> Result<(Bytes, Option<Bytes>)> {
        self.encode_in(match self {
            GroupRecord::OffsetCommit { value: Some(v), .. } if v.expire_timestamp >= 0 => OFFSET_COMMIT_EXPIRES,
            // Only the newest version has tagged fields.
            GroupRecord::GroupMetadata { value: Some(v), .. } if v.latest_generation.is_some() => i16::MAX,
            GroupRecord::GroupMetadata { .. } => GROUP_METADATA,
            _ => i16::MAX,
        })
    }

    /// Encodes the value in this version, but at most in the newest version that exists.
    pub(super) fn encode_in(&self, version: i16) -> Result<(Bytes, Option<Bytes>)> {
        let (mut key, mut value) = (Writer::new(0), Writer::new(version));
        records::write(self, &mut key, &mut value);
        let key = key.done()?;
        let value = value.done()?;
        // A value has at least a version.
        Ok((key, Some(value).filter(|value| !value.is_empty())))
    }

    /// Decodes a record from the log.
    pub fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<GroupRecord> {
        let mut key = Reader::new(key);
        let kind = key.i16()?;
        let mut value = value.map(Reader::versioned).transpose()?;
        // Type 0 is the older form of type 1, with the same fields.
        let known = if kind == 0 { 1 } else { kind };
        let Some((newest, flexible)) = records::versions(known) else { return Ok(GroupRecord::Other(kind)) };
        if let Some(value) = &mut value {
            if !(0..=newest).contains(&value.version) {
                return Err(GroupRecordError::Version(kind, value.version));
            }
            value.flexible = value.version >= flexible;
        }
        records::read(known, &mut key, value.as_mut())
    }
}
