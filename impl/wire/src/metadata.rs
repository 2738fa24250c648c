//! The records of `__cluster_metadata` and its snapshots, in Kafka's schemas
//! (`metadata/src/main/resources/common/metadata`).
//!
//! A record has no key. Its value begins with three varints: the version of this framing, the record's type, and the
//! version of that type (`MetadataRecordSerde`).

mod records;

use bytes::Bytes;

use crate::coordinator::{GroupRecordError, Reader, Writer};

pub use records::*;

const FRAME_VERSION: u32 = 1;

/// Why a metadata record cannot be read or written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum KafkaRecordError {
    /// Truncated, or with a length that does not match the bytes.
    #[error("the record is malformed: {0}")]
    Malformed(&'static str),
    /// A string is too long for a record.
    #[error("a string of {0} bytes does not fit into a record")]
    TooLong(usize),
    /// A type and version that [`KafkaRecord`] does not have.
    #[error("records of type {0} in version {1} are not supported")]
    Unsupported(i16, i16),
}

impl From<GroupRecordError> for KafkaRecordError {
    fn from(error: GroupRecordError) -> KafkaRecordError {
        match error {
            GroupRecordError::Malformed(what) => KafkaRecordError::Malformed(what),
            GroupRecordError::TooLong(size) => KafkaRecordError::TooLong(size),
            GroupRecordError::Version(kind, version) => KafkaRecordError::Unsupported(kind, version),
        }
    }
}

impl KafkaRecord {
    /// The record's value, in its newest version. Fails only with [`KafkaRecordError::TooLong`].
    pub fn encode(&self) -> Result<Bytes, KafkaRecordError> {
        let mut w = Writer::flexible();
        self.write(&mut w);
        Ok(w.done()?)
    }

    /// Decodes a record's value. Unknown tagged fields are skipped.
    pub fn decode(value: &Bytes) -> Result<KafkaRecord, KafkaRecordError> {
        let mut r = Reader::new(value);
        if r.u32()? != FRAME_VERSION as usize {
            return Err(KafkaRecordError::Malformed("an unknown frame version"));
        }
        let (Ok(kind), Ok(version)) = (i16::try_from(r.u32()?), i16::try_from(r.u32()?)) else {
            return Err(KafkaRecordError::Malformed("its type or version"));
        };
        (r.version, r.flexible) = (version, true);
        let record = KafkaRecord::read(kind, &mut r)?.ok_or(KafkaRecordError::Unsupported(kind, version))?;
        if r.is_done() { Ok(record) } else { Err(KafkaRecordError::Malformed("bytes after its end")) }
    }
}

/// Writes what comes before a record's fields.
fn begin(w: &mut Writer, kind: u32, version: u32) -> &mut Writer {
    for number in [FRAME_VERSION, kind, version] {
        w.u32(number);
    }
    w
}
