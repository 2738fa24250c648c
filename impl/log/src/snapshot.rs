//! Producer state snapshots: `<20 digits>.snapshot`, in Kafka's format (`ProducerStateManager.java`,
//! `ProducerSnapshot.json`). The digits are the offset up to which the snapshot has the state.

use std::io::{self, Write};
use std::ops::RangeBounds;
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File};
use bellwether_env::spare::with_spare_fd;

use crate::listing::Listing;
use bellwether_state::{ProducerStates, SnapshotEntry};

/// The file's extension.
const SUFFIX: &str = "snapshot";
/// The only version.
const VERSION: i16 = 1;
/// The CRC covers what comes after the version and the CRC itself.
const CRC_END: usize = 6;
/// Size of a producer's entry in bytes.
const ENTRY: usize = 46;

/// A snapshot has only each producer's last batch, but deduplication needs the last five. The other four are looked up
/// in this many bytes of the log before the snapshot, which is enough for five requests in flight of 1 MiB each
/// (KAFKA-5494).
pub(crate) const WINDOW_BYTES: u64 = 5 << 20;

pub(crate) fn path(dir: &Path, offset: i64) -> PathBuf {
    dir.join(format!("{offset:020}.{SUFFIX}"))
}

/// Writes the snapshot for `offset`. If a crash leaves it incomplete, [`newest`] deletes it.
pub(crate) fn write(dir: &Path, offset: i64, states: &ProducerStates, sync: bool) -> io::Result<()> {
    let bytes = encode(states);
    with_spare_fd(|| {
        let mut file = File::create(path(dir, offset))?;
        file.write_all(&bytes)?;
        if sync { file.sync_all() } else { Ok(()) }
    })
}

/// The newest intact snapshot within these offsets, and its offset. Damaged ones that are newer are deleted.
pub(crate) fn newest(dir: &Path, within: impl RangeBounds<i64>) -> io::Result<Option<(ProducerStates, i64)>> {
    for offset in Listing::of(dir)?.offsets(SUFFIX).into_iter().rev().filter(|offset| within.contains(offset)) {
        let path = path(dir, offset);
        if let Some(states) = decode(&with_spare_fd(|| fs::read(&path))?) {
            return Ok(Some((states, offset)));
        }
        fs::remove_file(path)?;
    }
    Ok(None)
}

/// Deletes the snapshots of these offsets.
pub(crate) fn delete_where(dir: &Path, gone: impl Fn(i64) -> bool) -> io::Result<()> {
    for offset in Listing::of(dir)?.offsets(SUFFIX).into_iter().filter(|o| gone(*o)) {
        fs::remove_file(path(dir, offset))?;
    }
    Ok(())
}

/// Deletes snapshots that are about to contradict the log. The deletion is flushed, so a power failure does not bring
/// them back.
pub(crate) fn invalidate(dir: &Path, within: impl RangeBounds<i64>) -> io::Result<()> {
    let mut offsets = Listing::of(dir)?.offsets(SUFFIX);
    offsets.retain(|offset| within.contains(offset));
    offsets.iter().try_for_each(|offset| fs::remove_file(path(dir, *offset)))?;
    if offsets.is_empty() { Ok(()) } else { with_spare_fd(|| File::open(dir)?.sync_all()) }
}

/// Deletes snapshots without a segment, except the last one, which a clean shutdown left (`removeStraySnapshots`).
pub(crate) fn delete_strays(dir: &Path, bases: &[i64]) -> io::Result<()> {
    let mut older = Listing::of(dir)?.offsets(SUFFIX);
    older.pop();
    older.retain(|offset| bases.binary_search(offset).is_err());
    older.into_iter().try_for_each(|offset| fs::remove_file(path(dir, offset)))
}

fn encode(states: &ProducerStates) -> Vec<u8> {
    let mut out = Vec::with_capacity(CRC_END + 4 + states.len() * ENTRY);
    out.extend_from_slice(&VERSION.to_be_bytes());
    out.extend_from_slice(&[0; 4]);
    out.extend_from_slice(&(states.len() as i32).to_be_bytes());
    for p in states.snapshot() {
        out.extend_from_slice(&p.producer_id.to_be_bytes());
        out.extend_from_slice(&p.epoch.to_be_bytes());
        out.extend_from_slice(&p.last_sequence.to_be_bytes());
        out.extend_from_slice(&p.last_offset.to_be_bytes());
        out.extend_from_slice(&p.offset_delta.to_be_bytes());
        out.extend_from_slice(&p.timestamp.to_be_bytes());
        out.extend_from_slice(&p.coordinator_epoch.to_be_bytes());
        out.extend_from_slice(&p.txn_first_offset.to_be_bytes());
    }
    let crc = crc32c::crc32c(out.get(CRC_END..).unwrap_or_default());
    if let Some(place) = out.get_mut(2..CRC_END) {
        place.copy_from_slice(&crc.to_be_bytes());
    }
    out
}

fn decode(bytes: &[u8]) -> Option<ProducerStates> {
    let (version, rest) = bytes.split_first_chunk::<2>()?;
    let (crc, body) = rest.split_first_chunk::<4>()?;
    if i16::from_be_bytes(*version) != VERSION || u32::from_be_bytes(*crc) != crc32c::crc32c(body) {
        return None;
    }
    let (count, entries) = body.split_first_chunk::<4>()?;
    let entries = entries.chunks_exact(ENTRY);
    if usize::try_from(i32::from_be_bytes(*count)).ok()? != entries.len() || !entries.remainder().is_empty() {
        return None;
    }
    entries.map(entry).collect()
}

fn entry(mut bytes: &[u8]) -> Option<SnapshotEntry> {
    fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
        let (field, rest) = bytes.split_first_chunk::<N>()?;
        *bytes = rest;
        Some(*field)
    }
    Some(SnapshotEntry {
        producer_id: i64::from_be_bytes(take(&mut bytes)?),
        epoch: i16::from_be_bytes(take(&mut bytes)?),
        last_sequence: i32::from_be_bytes(take(&mut bytes)?),
        last_offset: i64::from_be_bytes(take(&mut bytes)?),
        offset_delta: i32::from_be_bytes(take(&mut bytes)?),
        timestamp: i64::from_be_bytes(take(&mut bytes)?),
        coordinator_epoch: i32::from_be_bytes(take(&mut bytes)?),
        txn_first_offset: i64::from_be_bytes(take(&mut bytes)?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use bellwether_wire::BatchHeader;

    fn states(batches: i32) -> ProducerStates {
        ProducerStates::rebuild((0..batches).map(|i| BatchHeader {
            producer_id: 7,
            producer_epoch: 2,
            base_sequence: i * 3,
            last_offset_delta: 2,
            record_count: 3,
            base_offset: i64::from(i) * 3,
            max_timestamp: 900,
            ..Default::default()
        }))
    }

    #[test]
    fn snapshots_have_kafkas_format() {
        let bytes = encode(&states(2));
        let body: [&[u8]; 9] = [
            &[0, 0, 0, 1],
            &[0, 0, 0, 0, 0, 0, 0, 7],
            &[0, 2],
            &[0, 0, 0, 5],
            &[0, 0, 0, 0, 0, 0, 0, 5],
            &[0, 0, 0, 2],
            &[0, 0, 0, 0, 0, 0, 3, 0x84],
            &[0xff; 4],
            &[0xff; 8],
        ];
        let body = body.concat();
        assert_eq!(bytes, [&[0, 1][..], &crc32c::crc32c(&body).to_be_bytes(), &body].concat());
        // Only the last batch is in it.
        assert_eq!(decode(&bytes).map(|s| s.snapshot().collect::<Vec<_>>()), Some(states(2).snapshot().collect()));
    }

    #[test]
    fn damaged_snapshots_are_deleted_and_an_older_one_is_used() {
        let dir = tempfile::tempdir().expect("a folder");
        write(dir.path(), 3, &states(1), false).expect("written");
        for bad in [vec![], vec![0, 1, 0, 0], encode(&states(2))[..20].to_vec(), {
            let mut flipped = encode(&states(2));
            flipped[12] ^= 1;
            flipped
        }] {
            fs::write(path(dir.path(), 6), bad).expect("written");
            let (found, offset) = newest(dir.path(), ..).expect("read").expect("one");
            assert_eq!((found.len(), offset), (1, 3));
            assert!(!fs::exists(path(dir.path(), 6)).expect("known"));
        }
    }

    #[test]
    fn stray_snapshots_are_deleted_except_the_last() {
        let dir = tempfile::tempdir().expect("a folder");
        for offset in [2, 5, 8, 9] {
            write(dir.path(), offset, &ProducerStates::default(), false).expect("written");
        }
        delete_strays(dir.path(), &[0, 5]).expect("deleted");
        assert_eq!(Listing::of(dir.path()).expect("a list").offsets(SUFFIX), [5, 9]);
    }
}
