//! The records of `__transaction_state`: Kafka's `TransactionLogKey` and `TransactionLogValue`.

use bytes::Bytes;

use super::reader::Reader;
use super::writer::Writer;
use super::{GroupRecordError, Result};

/// The only type of record.
const STATE: i16 = 0;
/// The newest version of its value, and the first with tagged fields.
const FLEXIBLE: i16 = 1;
/// The tag of our own field, which Kafka skips. deviation[broker.txn-previous-epoch]
const PREVIOUS_EPOCH: u16 = 0x5045;

/// One record of a transaction coordinator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TransactionRecord {
    /// Type 0: the state of a transactional id.
    State {
        /// The transactional id.
        id: String,
        /// `None` is a tombstone: the id has expired.
        value: Option<TransactionValue>,
    },
    /// Another type, by its number: skipped.
    Other(i16),
}

/// The state of a transactional id (`TransactionLogValue`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TransactionValue {
    /// The producer id that it uses.
    pub producer_id: i64,
    /// The producer id that it used before, or -1. Not in version 0.
    pub previous_producer_id: i64,
    /// The producer id that it gets when this transaction is complete, or -1. Not in version 0.
    pub next_producer_id: i64,
    /// The epoch of `producer_id`.
    pub producer_epoch: i16,
    /// The epoch of `next_producer_id`, or -1. Not in version 0.
    pub next_producer_epoch: i16,
    /// The epoch with which InitProducerId may be repeated, or -1. Not in version 0, nor in Kafka's records.
    pub previous_producer_epoch: i16,
    /// How long a transaction may stay open, in ms.
    pub timeout_ms: i32,
    /// The state of the transaction, by its number in Kafka's `TransactionState`.
    pub status: i8,
    /// The partitions of the transaction. Kafka writes `None` in the state Empty, and cannot load it in any other.
    pub partitions: Option<Vec<TransactionTopic>>,
    /// When the state last changed, in ms since 1970.
    pub updated_ms: i64,
    /// When the transaction began, in ms since 1970.
    pub started_ms: i64,
    /// The level of `transaction.version` that the client uses. Not in version 0.
    pub client_version: i16,
}

/// The partitions of one topic in a transaction.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TransactionTopic {
    /// The topic's name.
    pub topic: String,
    /// Its partitions.
    pub partitions: Vec<i32>,
}

impl Default for TransactionValue {
    /// The state Empty, without a previous or next producer id.
    fn default() -> Self {
        TransactionValue {
            producer_id: 0,
            previous_producer_id: -1,
            next_producer_id: -1,
            producer_epoch: 0,
            next_producer_epoch: -1,
            previous_producer_epoch: -1,
            timeout_ms: 0,
            status: 0,
            partitions: None,
            updated_ms: 0,
            started_ms: 0,
            client_version: 0,
        }
    }
}

impl TransactionRecord {
    /// Encodes the record's key and value for the log. `value_version` is 0, which leaves out the tagged fields, or 1.
    pub fn encode(&self, value_version: i16) -> Result<(Bytes, Option<Bytes>)> {
        let mut key = Writer::new(0);
        let value = match self {
            TransactionRecord::State { id, value } => {
                key.i16(STATE);
                key.str(id);
                value.as_ref().map(|value| value.encode(value_version)).transpose()?
            }
            TransactionRecord::Other(kind) => {
                key.i16(*kind);
                None
            }
        };
        Ok((key.done()?, value))
    }

    /// Decodes a record from the log.
    pub fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<Self> {
        let mut key = Reader::new(key);
        Ok(match key.i16()? {
            STATE => Self::State { id: key.str()?, value: value.map(TransactionValue::decode).transpose()? },
            kind => Self::Other(kind),
        })
    }
}

impl TransactionValue {
    fn encode(&self, version: i16) -> Result<Bytes> {
        let mut w = Writer::new(known(version)?);
        w.begin(FLEXIBLE, FLEXIBLE);
        w.i64(self.producer_id);
        w.i16(self.producer_epoch);
        w.i32(self.timeout_ms);
        w.i8(self.status);
        w.nullable_count(self.partitions.as_ref().map(Vec::len));
        for TransactionTopic { topic, partitions } in self.partitions.iter().flatten() {
            w.str(topic);
            w.count(partitions.len());
            partitions.iter().for_each(|partition| w.i32(*partition));
            w.end();
        }
        w.i64(self.updated_ms);
        w.i64(self.started_ms);
        if version == FLEXIBLE {
            w.end_with(&[
                (0, self.previous_producer_id != -1, &|w| w.i64(self.previous_producer_id)),
                (1, self.next_producer_id != -1, &|w| w.i64(self.next_producer_id)),
                (2, self.client_version != 0, &|w| w.i16(self.client_version)),
                (3, self.next_producer_epoch != -1, &|w| w.i16(self.next_producer_epoch)),
                (PREVIOUS_EPOCH.into(), self.previous_producer_epoch != -1, &|w| w.i16(self.previous_producer_epoch)),
            ]);
        }
        w.done()
    }

    fn decode(bytes: &Bytes) -> Result<Self> {
        let mut r = Reader::versioned(bytes)?;
        r.flexible = known(r.version)? == FLEXIBLE;
        Ok(TransactionValue {
            producer_id: r.i64()?,
            producer_epoch: r.i16()?,
            timeout_ms: r.i32()?,
            status: r.i8()?,
            partitions: r.nullable_array(|r| {
                let topic = TransactionTopic { topic: r.str()?, partitions: r.array(Reader::i32)? };
                r.end().map(|()| topic)
            })?,
            updated_ms: r.i64()?,
            started_ms: r.i64()?,
            // Each lookup reads past all tagged fields, so each needs its own reader.
            previous_producer_id: r.clone().tagged(0, Reader::i64)?.unwrap_or(-1),
            next_producer_id: r.clone().tagged(1, Reader::i64)?.unwrap_or(-1),
            client_version: r.clone().tagged(2, Reader::i16)?.unwrap_or(0),
            previous_producer_epoch: r.clone().tagged(PREVIOUS_EPOCH.into(), Reader::i16)?.unwrap_or(-1),
            next_producer_epoch: r.tagged(3, Reader::i16)?.unwrap_or(-1),
        })
    }
}

fn known(version: i16) -> Result<i16> {
    if (0..=FLEXIBLE).contains(&version) { Ok(version) } else { Err(GroupRecordError::Version(STATE, version)) }
}

#[cfg(test)]
mod tests {
    use super::super::tests::golden;
    use super::*;

    fn state(value: TransactionValue) -> TransactionRecord {
        TransactionRecord::State { id: "tx".into(), value: Some(value) }
    }

    fn ongoing() -> TransactionValue {
        TransactionValue {
            producer_id: 7,
            producer_epoch: 3,
            timeout_ms: 60_000,
            status: 1,
            partitions: Some(vec![TransactionTopic { topic: "t".into(), partitions: vec![0, 2] }]),
            updated_ms: 2000,
            started_ms: 1000,
            ..TransactionValue::default()
        }
    }

    fn tagged() -> TransactionValue {
        TransactionValue {
            previous_producer_id: 5,
            next_producer_id: 9,
            next_producer_epoch: 4,
            client_version: 2,
            ..ongoing()
        }
    }

    #[test]
    fn records_match_kafkas_byte_for_byte() {
        for (name, version, value) in [
            ("transaction_v0", 0, ongoing()),
            ("transaction_v1", 1, ongoing()),
            ("transaction_null_v0", 0, TransactionValue { partitions: None, ..ongoing() }),
            ("transaction_null_v1", 1, TransactionValue { partitions: None, ..ongoing() }),
            ("transaction_one_tag", 1, TransactionValue { client_version: 2, ..ongoing() }),
            ("transaction_tagged", 1, tagged()),
        ] {
            let (record, (key, value)) = (state(value), golden(name));
            assert_eq!(record.encode(version), Ok((key.clone(), Some(value.clone()))), "{name}");
            assert_eq!(TransactionRecord::decode(&key, Some(&value)), Ok(record), "{name}");
            for length in 0..value.len() {
                assert!(TransactionRecord::decode(&key, Some(&value.slice(..length))).is_err(), "{name} {length}");
            }
        }
    }

    #[test]
    fn version_0_has_no_tagged_fields_and_version_2_is_unknown() {
        assert_eq!(state(tagged()).encode(0), state(ongoing()).encode(0));
        let unknown = GroupRecordError::Version(0, 2);
        assert_eq!(state(ongoing()).encode(2), Err(unknown));
        assert_eq!(TransactionRecord::decode(&golden("transaction_v0").0, Some(&vec![0, 2].into())), Err(unknown));
    }

    #[test]
    fn tombstones_and_unknown_types_have_no_value() {
        for record in [TransactionRecord::State { id: "tx".into(), value: None }, TransactionRecord::Other(9)] {
            let (key, value) = record.encode(1).unwrap();
            assert_eq!((TransactionRecord::decode(&key, None), value), (Ok(record), None));
        }
    }
}
