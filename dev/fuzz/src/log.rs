//! Opens a directory with arbitrary files as a log.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use bellwether_log::{Log, LogConfig};
use bellwether_wire::batch::{self, Marker};
use bytes::Bytes;
use tempfile::TempDir;

/// The files that the input may create.
const FILES: [&str; 16] = [
    "00000000000000000000.log",
    "00000000000000000003.log",
    "00000000000000000100.log",
    "00000000000000000000.index",
    "00000000000000000003.index",
    "00000000000000000100.index",
    "00000000000000000000.timeindex",
    "00000000000000000003.timeindex",
    "00000000000000000003.snapshot",
    "00000000000000000100.snapshot",
    "00000000000000000000.snapshot",
    "leader-epoch-checkpoint",
    ".clean-shutdown",
    "00000000000000000000.log.deleted",
    "partition.metadata",
    "00000000000000000000.txnindex",
];

/// One directory for all runs, in memory if the system supports that.
static PLACE: LazyLock<TempDir> = LazyLock::new(|| {
    let memory = Path::new("/dev/shm");
    let made = if memory.is_dir() { TempDir::new_in(memory) } else { TempDir::new() };
    made.expect("a temporary folder")
});

/// Opening must not panic, whatever is in the directory. If the log opens, everything that it claims to have can be
/// read, it reopens with the same contents, and it can be written to.
pub fn log(data: &[u8]) {
    let dir = PLACE.path().join("log");
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir(&dir).expect("a folder");
    write_files(&dir, data);
    let Ok((log, recovery)) = Log::open(&dir, LogConfig::default()) else { return };
    let found = content(&log, recovery.clean);
    let (start, end) = (log.start_offset(), log.end_offset());
    assert!(0 <= start && start <= end);
    drop(log);
    let (mut log, second) = Log::open(&dir, LogConfig::default()).expect("it opens again");
    let found_again = content(&log, false);
    // As in Kafka, no CRC is checked after a clean shutdown. Only the second start may then find a damaged batch.
    if !(recovery.clean && second.reason.is_some()) {
        assert_eq!((log.start_offset(), log.end_offset()), (start, end), "the offsets are the same again");
    }
    assert!(recovery.clean || found_again == found, "it has the same bytes again");
    let end = log.end_offset();
    let bytes = batch::build(&[(None, Some(Bytes::from_static(b"v")), 5)], -1, -1, -1);
    let one = batch::split(&bytes, true).expect("a batch").remove(0);
    if log.append(&one, end, i32::MAX).is_ok() {
        log.close().expect("it can be closed");
        let (mut log, recovery) = Log::open(&dir, LogConfig::default()).expect("it opens after a clean shutdown");
        assert!(recovery.clean && log.end_offset() == end + 1);
        abort_transaction(&mut log);
    }
}

/// A transaction that is aborted now must be listed, whatever the index held before.
fn abort_transaction(log: &mut Log) {
    let data = batch::build_transactional(&[(None, None, 5)], 7, 0, 0);
    let marker = batch::build_marker(7, 0, Marker { commit: false, coordinator_epoch: 0 }, 5);
    for bytes in [data, marker] {
        let one = batch::split(&bytes, true).expect("a batch").remove(0);
        log.append(&one, log.end_offset(), i32::MAX).expect("it can be written to");
    }
    let last = log.end_offset() - 1;
    let listed = log.aborted(last, i64::MAX).expect("the index can be read");
    assert!(listed.iter().map(|aborted| (aborted.producer_id, aborted.last_offset)).eq([(7, last)]));
}

/// Splits the data into files: a byte for the name (and whether batches are repaired), two for the size.
fn write_files(dir: &Path, mut data: &[u8]) {
    while let Some(([name, high, low], rest)) = data.split_first_chunk() {
        let size = usize::from(u16::from_be_bytes([*high, *low])).min(rest.len());
        let (content, rest) = rest.split_at(size);
        data = rest;
        let file = FILES[usize::from(name & 15)];
        let mut content = content.to_vec();
        if name & 16 != 0 && file.ends_with(".log") {
            super::repair(&mut content);
        }
        fs::write(dir.join(file), content).expect("a file");
    }
}

/// Reads everything that the log claims to have, in steps.
fn content(log: &Log, clean: bool) -> Vec<u8> {
    let mut all = Vec::new();
    let (mut at, end) = (log.start_offset(), log.end_offset());
    while at < end {
        let slice = match log.read(at, end, 4096, true) {
            Ok(slice) => slice,
            // A clean-shutdown marker is trusted, and may be wrong about bytes that were not checked.
            Err(_) if clean => return all,
            Err(error) => panic!("{at} of {end}: {error}"),
        };
        assert!(slice.end > at, "nothing at {at} of {end}");
        at = slice.end;
        slice.bytes.iter().for_each(|piece| all.extend_from_slice(piece));
    }
    if !clean {
        let bytes = Bytes::from(all.clone());
        let batches = batch::split_fetched(&bytes).expect("every batch is whole and has its CRC");
        assert_eq!(batches.iter().map(|b| b.bytes.len()).sum::<usize>(), all.len());
        for aborted in log.aborted(log.start_offset(), end).expect("the index can be read") {
            let last = batches.iter().find(|b| b.header.last_offset() == aborted.last_offset);
            assert!(last.and_then(batch::marker).is_some_and(|marker| !marker.commit), "{aborted:?} has no marker");
        }
    }
    let _ = log.headers(log.start_offset()).count();
    let _ = (log.offset_for_timestamp(0), log.max_timestamp(), log.aborted(end / 2, end));
    all
}
