//! The records of `__share_group_state`: Kafka's `ShareSnapshot` and `ShareUpdate`.

use bytes::Bytes;
use uuid::Uuid;

use super::reader::Reader;
use super::writer::Writer;
use super::{GroupRecordError, Result};

const SNAPSHOT: i16 = 0;
const UPDATE: i16 = 1;
/// The only version of both values. It has tagged fields.
const VERSION: i16 = 0;
/// The tag of `DeliveryCompleteCount` (KIP-1226).
const FINISHED_TAG: u32 = 0;

/// A partition as one share group reads it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct ShareKey {
    /// The group's id.
    pub group: String,
    /// The topic's id.
    pub topic: Uuid,
    /// The partition's index.
    pub partition: i32,
}

/// One record of a share coordinator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ShareRecord {
    /// Type 0: the whole state. `None` is a tombstone.
    Snapshot(ShareKey, Option<ShareSnapshot>),
    /// Type 1: a change to the last snapshot.
    Update(ShareKey, ShareUpdate),
    /// Another type, by its number: skipped.
    Other(i16),
}

/// `ShareUpdateValue`. A snapshot has these fields too.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareUpdate {
    /// The number of the snapshot.
    pub snapshot_epoch: i32,
    /// The highest leader epoch that has read the state.
    pub leader_epoch: i32,
    /// The start offset, or -1 if none has been chosen.
    pub start: i64,
    /// The number of finished records from the start offset on, or -1 if unknown.
    pub finished: i32,
    /// The states of records.
    pub batches: Vec<StateBatch>,
}

/// `ShareSnapshotValue`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareSnapshot {
    /// The state epoch, which only a snapshot can change.
    pub state_epoch: i32,
    /// When the state last changed, in ms since 1970.
    pub created_ms: i64,
    /// When the snapshot was written, in ms since 1970.
    pub written_ms: i64,
    /// The other fields.
    pub content: ShareUpdate,
}

/// Consecutive offsets with the same state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StateBatch {
    /// The first offset.
    pub first: i64,
    /// The last offset, which is included.
    pub last: i64,
    /// The state, by its number in Kafka's `RecordState`.
    pub state: i8,
    /// The delivery count.
    pub deliveries: i16,
}

impl ShareRecord {
    /// Encodes the record's key and value for the log.
    pub fn encode(&self) -> Result<(Bytes, Option<Bytes>)> {
        let (kind, key, value) = match self {
            ShareRecord::Snapshot(key, value) => (SNAPSHOT, Some(key), value.as_ref().map(ShareSnapshot::encode)),
            ShareRecord::Update(key, value) => (UPDATE, Some(key), Some(value.encode())),
            ShareRecord::Other(kind) => (*kind, None, None),
        };
        let mut w = Writer::new(0);
        w.i16(kind);
        if let Some(key) = key {
            w.str(&key.group);
            w.uuid(key.topic);
            w.i32(key.partition);
        }
        Ok((w.done()?, value.transpose()?))
    }

    /// Decodes a record from the log.
    pub fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<ShareRecord> {
        let mut r = Reader::new(key);
        let kind = r.i16()?;
        if kind != SNAPSHOT && kind != UPDATE {
            return Ok(ShareRecord::Other(kind));
        }
        let key = ShareKey { group: r.str()?, topic: r.uuid()?, partition: r.i32()? };
        match value.map(Reader::versioned).transpose()? {
            None if kind == SNAPSHOT => Ok(ShareRecord::Snapshot(key, None)),
            None => Err(GroupRecordError::Malformed("an update without a value")),
            Some(r) if r.version != VERSION => Err(GroupRecordError::Version(kind, r.version)),
            Some(mut r) => {
                r.flexible = true;
                Ok(match kind {
                    SNAPSHOT => ShareRecord::Snapshot(key, Some(ShareSnapshot::decode(&mut r)?)),
                    _ => ShareRecord::Update(key, ShareUpdate::decode(&mut r)?),
                })
            }
        }
    }
}

impl ShareSnapshot {
    fn encode(&self) -> Result<Bytes> {
        let mut w = Writer::new(VERSION);
        w.begin(VERSION, VERSION);
        w.i32(self.content.snapshot_epoch);
        w.i32(self.state_epoch);
        w.i32(self.content.leader_epoch);
        w.i64(self.content.start);
        w.i64(self.created_ms);
        w.i64(self.written_ms);
        self.content.write_end(w)
    }

    fn decode(r: &mut Reader<'_>) -> Result<ShareSnapshot> {
        let (snapshot_epoch, state_epoch, leader_epoch, start) = (r.i32()?, r.i32()?, r.i32()?, r.i64()?);
        let (created_ms, written_ms) = (r.i64()?, r.i64()?);
        let (batches, finished) = read_end(r)?;
        let content = ShareUpdate { snapshot_epoch, leader_epoch, start, finished, batches };
        Ok(ShareSnapshot { state_epoch, created_ms, written_ms, content })
    }
}

impl ShareUpdate {
    fn encode(&self) -> Result<Bytes> {
        let mut w = Writer::new(VERSION);
        w.begin(VERSION, VERSION);
        w.i32(self.snapshot_epoch);
        w.i32(self.leader_epoch);
        w.i64(self.start);
        self.write_end(w)
    }

    fn decode(r: &mut Reader<'_>) -> Result<ShareUpdate> {
        let (snapshot_epoch, leader_epoch, start) = (r.i32()?, r.i32()?, r.i64()?);
        let (batches, finished) = read_end(r)?;
        Ok(ShareUpdate { snapshot_epoch, leader_epoch, start, finished, batches })
    }

    /// Both values end with the batches and the tagged count.
    fn write_end(&self, mut w: Writer) -> Result<Bytes> {
        w.array(&self.batches, |batch, w| {
            w.i64(batch.first);
            w.i64(batch.last);
            w.i8(batch.state);
            w.i16(batch.deliveries);
            w.end();
        });
        w.end_with(&[(FINISHED_TAG, self.finished != -1, &|w| w.i32(self.finished))]);
        w.done()
    }
}

fn read_end(r: &mut Reader<'_>) -> Result<(Vec<StateBatch>, i32)> {
    let batches = r.array(|r| {
        let batch = StateBatch { first: r.i64()?, last: r.i64()?, state: r.i8()?, deliveries: r.i16()? };
        r.end().map(|()| batch)
    })?;
    Ok((batches, r.tagged(FINISHED_TAG as usize, Reader::i32)?.unwrap_or(-1)))
}

#[cfg(test)]
mod tests {
    use super::super::tests::golden;
    use super::*;

    fn key() -> ShareKey {
        ShareKey { group: "g".into(), topic: Uuid::from_u128(0x0102_0304_0506_0708_090a_0b0c_0d0e_0f10), partition: 3 }
    }

    fn update(finished: i32) -> ShareUpdate {
        let batches = vec![StateBatch { first: 41, last: 46, state: 2, deliveries: 5 }];
        ShareUpdate { snapshot_epoch: 1, leader_epoch: 4, start: 40, finished, batches }
    }

    fn snapshot(finished: i32) -> Option<ShareSnapshot> {
        Some(ShareSnapshot { state_epoch: 2, created_ms: 1000, written_ms: 2000, content: update(finished) })
    }

    #[test]
    fn records_match_kafkas_byte_for_byte() {
        for (name, record) in [
            ("share_snapshot", ShareRecord::Snapshot(key(), snapshot(-1))),
            ("share_snapshot_counted", ShareRecord::Snapshot(key(), snapshot(6))),
            ("share_update", ShareRecord::Update(key(), update(-1))),
            ("share_update_counted", ShareRecord::Update(key(), update(6))),
        ] {
            let (key, value) = golden(name);
            assert_eq!(record.encode(), Ok((key.clone(), Some(value.clone()))), "{name}");
            assert_eq!(ShareRecord::decode(&key, Some(&value)), Ok(record), "{name}");
            for length in 0..value.len() {
                assert!(ShareRecord::decode(&key, Some(&value.slice(..length))).is_err(), "{name} {length}");
            }
            for length in 0..key.len() {
                assert!(ShareRecord::decode(&key.slice(..length), Some(&value)).is_err(), "{name} {length}");
            }
        }
    }

    #[test]
    fn tombstones_and_unknown_types_have_no_value() {
        for record in [ShareRecord::Snapshot(key(), None), ShareRecord::Other(9)] {
            let (key, value) = record.encode().unwrap();
            assert_eq!((ShareRecord::decode(&key, None), value), (Ok(record), None));
        }
    }

    #[test]
    fn an_update_needs_a_value_of_a_known_version() {
        let (key, _) = golden("share_update");
        assert!(matches!(ShareRecord::decode(&key, None), Err(GroupRecordError::Malformed(_))));
        assert_eq!(ShareRecord::decode(&key, Some(&vec![0, 1].into())), Err(GroupRecordError::Version(UPDATE, 1)));
    }
}
