//! The control records of the metadata log, and the snapshot files that they frame (KIP-595, KIP-630, KIP-853).

use bytes::{BufMut, Bytes};

use super::records::{build_with, records};
use super::{Batch, BatchError, CONTROL, parse_header, split, stamp};
use crate::varint::{put_u32, take_u32};

/// The types in the keys of control records (`ControlRecordType`).
const LEADER_CHANGE: i16 = 2;
const SNAPSHOT_HEADER: i16 = 3;
const SNAPSHOT_FOOTER: i16 = 4;
const KRAFT_VERSION: i16 = 5;
const VOTERS: i16 = 6;
/// A snapshot's batch ends once it has this many bytes.
const SNAPSHOT_BATCH: usize = 1 << 20;

/// A voter in a VotersRecord.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VoterRecord {
    /// The node.
    pub id: i32,
    /// The id of its directory.
    pub directory: u128,
    /// The name, host and port of each listener.
    pub listeners: Vec<(String, String, u16)>,
}

/// A control record to be written.
#[derive(Clone, Copy, Debug)]
pub enum Control<'a> {
    /// The first record of an epoch.
    LeaderChange {
        /// The new leader.
        leader: i32,
        /// All voters.
        voters: &'a [i32],
        /// The voters that elected the leader.
        granting: &'a [i32],
    },
    /// The first record of a snapshot, with the timestamp of the last record that it holds.
    SnapshotHeader(i64),
    /// The last record of a snapshot.
    SnapshotFooter,
    /// The level of `kraft.version` from here on.
    KRaftVersion(i16),
    /// The voters from here on.
    Voters(&'a [VoterRecord]),
}

impl Control<'_> {
    /// The record's type and value, in version 0.
    fn encode(self) -> (i16, Bytes) {
        let mut out = vec![0, 0];
        let kind = match self {
            Control::LeaderChange { leader, voters, granting } => {
                out.put_i32(leader);
                put_structs(&mut out, voters, |out, id| out.put_i32(*id));
                put_structs(&mut out, granting, |out, id| out.put_i32(*id));
                LEADER_CHANGE
            }
            Control::SnapshotHeader(timestamp) => {
                out.put_i64(timestamp);
                SNAPSHOT_HEADER
            }
            Control::SnapshotFooter => SNAPSHOT_FOOTER,
            Control::KRaftVersion(level) => {
                out.put_i16(level);
                KRAFT_VERSION
            }
            Control::Voters(voters) => {
                put_structs(&mut out, voters, put_voter);
                VOTERS
            }
        };
        out.push(0);
        (kind, out.into())
    }
}

/// Writes a compact array of structs without tagged fields.
fn put_structs<T>(out: &mut Vec<u8>, items: &[T], put: impl Fn(&mut Vec<u8>, &T)) {
    put_u32(out, items.len() as u32 + 1);
    for item in items {
        put(out, item);
        out.push(0);
    }
}

fn put_voter(out: &mut Vec<u8>, voter: &VoterRecord) {
    out.put_i32(voter.id);
    out.put_u128(voter.directory);
    put_structs(out, &voter.listeners, |out, (name, host, port)| {
        for text in [name, host] {
            put_u32(out, text.len() as u32 + 1);
            out.put_slice(text.as_bytes());
        }
        out.put_u16(*port);
    });
    // The voter supports `kraft.version` 0 to 1.
    out.put_slice(&[0, 0, 0, 1, 0]);
}

/// Builds a control batch, with base offset 0 and leader epoch -1. `timestamp` is in ms.
pub fn build_control(controls: &[Control<'_>], timestamp: i64) -> Result<Batch, BatchError> {
    let record = |control: &Control<'_>| {
        let (kind, value) = control.encode();
        (Some(Bytes::from([[0, 0], kind.to_be_bytes()].concat())), Some(value), timestamp)
    };
    built(build_with(CONTROL, &controls.iter().map(record).collect::<Vec<_>>(), -1, -1, -1))
}

fn built(bytes: Bytes) -> Result<Batch, BatchError> {
    Ok(Batch { header: parse_header(&bytes)?, bytes })
}

/// The value of the batch's last control record of this type.
fn control_value(batch: &Batch, kind: i16) -> Result<Option<Bytes>, String> {
    if !batch.header.is_control() {
        return Ok(None);
    }
    let mut records = records(batch).map_err(|error| error.to_string())?.into_iter();
    let found = records.rfind(|r| r.key.as_ref().and_then(|key| key.get(2..4)) == Some(&kind.to_be_bytes()));
    Ok(found.map(|record| record.value.unwrap_or_default()))
}

/// The voters that a batch names, if it does.
pub fn voters(batch: &Batch) -> Result<Option<Vec<VoterRecord>>, String> {
    let Some(value) = control_value(batch, VOTERS)? else { return Ok(None) };
    let voters = value.get(2..).and_then(|mut rest| take_structs(&mut rest, take_voter)).filter(|all| !all.is_empty());
    voters.map(Some).ok_or_else(|| format!("a malformed VotersRecord at offset {}", batch.header.base_offset))
}

fn take<const N: usize>(rest: &mut &[u8]) -> Option<[u8; N]> {
    rest.split_off(..N)?.try_into().ok()
}

fn take_string(rest: &mut &[u8]) -> Option<String> {
    let len = take_u32(rest)?.checked_sub(1)? as usize;
    String::from_utf8(rest.split_off(..len)?.to_vec()).ok()
}

fn skip_tags(rest: &mut &[u8]) -> Option<()> {
    for _ in 0..take_u32(rest)? {
        let (_tag, len) = (take_u32(rest)?, take_u32(rest)?);
        rest.split_off(..len as usize)?;
    }
    Some(())
}

fn take_structs<T>(rest: &mut &[u8], take: impl Fn(&mut &[u8]) -> Option<T>) -> Option<Vec<T>> {
    (0..take_u32(rest)?.checked_sub(1)?).map(|_| take(rest).filter(|_| skip_tags(rest).is_some())).collect()
}

fn take_voter(rest: &mut &[u8]) -> Option<VoterRecord> {
    let (id, directory) = (i32::from_be_bytes(take(rest)?), u128::from_be_bytes(take(rest)?));
    let listeners =
        take_structs(rest, |rest| Some((take_string(rest)?, take_string(rest)?, u16::from_be_bytes(take(rest)?))))?;
    let _kraft_versions: [u8; 4] = take(rest)?;
    skip_tags(rest)?;
    Some(VoterRecord { id, directory, listeners })
}

/// The content of a `.checkpoint` file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SnapshotFile {
    /// The voters, unless they come from the configuration.
    pub voters: Option<Vec<VoterRecord>>,
    /// The values of the metadata records.
    pub values: Vec<Bytes>,
}

impl SnapshotFile {
    /// Encodes the file. `epoch` and `timestamp` are those of the last log record that the snapshot covers.
    pub fn encode(&self, epoch: i32, timestamp: i64) -> Result<Bytes, BatchError> {
        let mut head = vec![Control::SnapshotHeader(timestamp)];
        head.extend(self.voters.iter().flat_map(|voters| [Control::KRaftVersion(1), Control::Voters(voters)]));
        let (mut out, mut offset) = (Vec::new(), 0);
        let mut write = |Batch { header, bytes }| {
            let stamp = stamp(&header, offset, epoch);
            out.put_slice(&stamp);
            out.put(bytes.slice(stamp.len()..));
            offset += i64::from(header.record_count);
        };
        write(build_control(&head, timestamp)?);
        let (mut pending, mut size) = (Vec::new(), 0);
        for (count, value) in (1..).zip(&self.values) {
            pending.push((None, Some(value.clone()), timestamp));
            size += value.len();
            if size >= SNAPSHOT_BATCH || count == self.values.len() {
                write(built(build_with(0, &std::mem::take(&mut pending), -1, -1, -1))?);
                size = 0;
            }
        }
        write(build_control(&[Control::SnapshotFooter], timestamp)?);
        Ok(out.into())
    }

    /// Reads a file, which must be whole.
    pub fn decode(bytes: &Bytes) -> Result<SnapshotFile, String> {
        let batches = split(bytes, true).map_err(|error| error.to_string())?;
        let has = |batch: Option<&Batch>, kind| batch.is_some_and(|b| matches!(control_value(b, kind), Ok(Some(_))));
        if !has(batches.first(), SNAPSHOT_HEADER) || !has(batches.last(), SNAPSHOT_FOOTER) {
            return Err("the snapshot lacks its header or its footer".to_owned());
        }
        let mut file = SnapshotFile::default();
        for batch in &batches {
            if batch.header.is_control() {
                file.voters = voters(batch)?.or(file.voters);
            } else {
                let records = records(batch).map_err(|error| error.to_string())?;
                file.values.extend(records.into_iter().map(|record| record.value.unwrap_or_default()));
            }
        }
        Ok(file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(values: Vec<Bytes>) -> SnapshotFile {
        let voter = |id| VoterRecord { id, directory: 7 << 100, listeners: vec![("C".into(), "höst".into(), 65_000)] };
        SnapshotFile { voters: Some(vec![voter(1), voter(2)]), values }
    }

    #[test]
    fn snapshots_of_several_batches_round_trip() {
        let file = file((0..3).map(|byte| vec![byte; SNAPSHOT_BATCH / 2].into()).collect());
        let bytes = file.encode(4, 1000).unwrap();
        let batches = split(&bytes, true).unwrap();
        let places: Vec<_> = batches.iter().map(|b| (b.header.leader_epoch, b.header.base_offset)).collect();
        assert_eq!(places, [(4, 0), (4, 3), (4, 5), (4, 6)]);
        assert_eq!(SnapshotFile::decode(&bytes), Ok(file));
    }

    #[test]
    fn a_snapshot_that_is_cut_anywhere_is_refused() {
        let bytes = file(vec![Bytes::from_static(b"value")]).encode(1, 0).unwrap();
        for len in 0..bytes.len() {
            assert!(SnapshotFile::decode(&bytes.slice(..len)).is_err(), "{len}");
        }
    }

    #[test]
    fn voters_that_are_cut_or_miscounted_are_refused() {
        let (_, whole) = Control::Voters(&file(vec![]).voters.unwrap()).encode();
        let cut = (0..whole.len() - 1).map(|len| whole.slice(..len));
        for value in cut.chain([Bytes::from_static(&[0, 0, 0xff, 0xff, 0xff, 0xff, 0x0f])]) {
            let record = (Some(Bytes::from_static(&[0, 0, 0, 6])), Some(value), 0);
            assert!(voters(&built(build_with(CONTROL, &[record], -1, -1, -1)).unwrap()).is_err());
        }
    }
}
