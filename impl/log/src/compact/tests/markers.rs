//! Single cases of markers, the transaction index and open transactions that random histories do not pin down.

use bellwether_env::sim::{HostId, Latency, World};
use bellwether_wire::batch::Marker;

use super::reader::History;
use super::reader::Written::{self, Data, End, Plain};
use super::*;

pub(super) const ABORT: Marker = Marker { commit: false, coordinator_epoch: 4 };
pub(super) const COMMIT: Marker = Marker { commit: true, ..ABORT };
const INDEX: &str = "00000000000000000000.txnindex";

/// Writes these segments to an empty log, and starts another one.
pub(super) fn write(log: &mut Log, segments: &[&[Written]]) -> History {
    let mut history = History::default();
    for segment in segments {
        segment.iter().for_each(|written| history.append(log, *written).expect("appends"));
        log.roll().expect("rolls");
    }
    history
}

/// The first and last offset of each aborted transaction.
fn aborted(log: &Log) -> Vec<(i64, i64)> {
    log.aborted(0, i64::MAX).expect("reads").iter().map(|a| (a.first_offset, a.last_offset)).collect()
}

/// The offset and the number of records of each batch.
pub(super) fn batches(log: &Log) -> Vec<(i64, i32)> {
    content(log).iter().map(|(header, _)| (header.base_offset, header.record_count)).collect()
}

fn first_open(log: &mut Log) -> Option<i64> {
    log.producers().expect("known").first_open_offset()
}

pub(super) fn in_memory_and_files(test: impl Fn(Log)) {
    test(Log::memory(SMALL));
    let dir = TempDir::new().expect("a folder");
    test(reopen(dir.path(), 0).0);
}

#[test]
fn a_marker_expires_after_its_data_and_the_last_one_keeps_its_epoch() {
    in_memory_and_files(|mut log| {
        log.set_config(LogConfig::default());
        write(&mut log, &[&[Plain(7), Data(2, 7), End(2, ABORT), Data(2, 8), End(2, COMMIT), Plain(8)]]);
        for (now, listed) in [(0, vec![(1, 2)]), (5000, vec![]), (5000 + RETENTION - 1, vec![])] {
            clean(&mut log, 0, i64::MAX, at(now)).expect("cleans");
            assert_eq!((batches(&log), aborted(&log)), (vec![(0, 1), (2, 1), (4, 1), (5, 1)], listed), "at {now}");
        }
        clean(&mut log, 0, i64::MAX, at(5000 + RETENTION)).expect("cleans");
        assert_eq!(batches(&log), [(0, 1), (4, 0), (5, 1)]);
        assert_eq!(log.producers().expect("known").producer(2).map(|p| p.epoch), Some(2));
    });
}

#[test]
fn the_emptied_last_batch_of_a_producer_keeps_its_marker() {
    let mut log = Log::memory(SMALL);
    write(&mut log, &[&[Plain(7), Data(1, 7), End(1, ABORT), Plain(8)]]);
    for run in 0..4 {
        clean(&mut log, 0, i64::MAX, at(run * RETENTION)).expect("cleans");
        assert_eq!((batches(&log), aborted(&log)), (vec![(0, 1), (1, 0), (2, 1), (3, 1)], vec![(1, 2)]));
    }
}

#[test]
fn a_truncation_does_not_reopen_a_transaction_whose_marker_has_expired() {
    in_memory_and_files(|mut log| {
        write(&mut log, &[&[Data(2, 7)], &[Plain(7), End(2, ABORT), Plain(8), End(2, ABORT)]]);
        log.advance_start(1).expect("advances");
        for now in [0, RETENTION] {
            clean(&mut log, 0, i64::MAX, at(now)).expect("cleans");
        }
        log.truncate(4).expect("cuts");
        assert_eq!((batches(&log), first_open(&mut log)), (vec![(1, 1), (3, 1)], None));
    });
}

#[test]
fn an_open_transaction_outlives_its_records_but_not_a_reset() {
    in_memory_and_files(|mut log| {
        let mut history = write(&mut log, &[&[Plain(7), Data(1, 7)], &[Plain(7), End(1, COMMIT)]]);
        log.advance_start(2).expect("advances");
        history.0.truncate(log.truncate(3).expect("cuts") as usize);
        assert_eq!(first_open(&mut log), Some(1));
        for written in [End(1, ABORT), Data(1, 7)] {
            history.append(&mut log, written).expect("appends");
        }
        assert_eq!(aborted(&log), [(1, 3)]);
        log.reset(0).expect("resets");
        assert_eq!((aborted(&log), first_open(&mut log)), (vec![], None));
        write(&mut log, &[&[Data(1, 7), End(1, ABORT)]]);
        assert_eq!(aborted(&log), [(0, 1)]);
    });
}

#[test]
fn retention_repairs_the_snapshot_that_an_open_transaction_needs() {
    let dir = TempDir::new().expect("a folder");
    let (mut log, _) = reopen(dir.path(), 0);
    write(&mut log, &[&[Data(1, 7)]]);
    fs::write(crate::snapshot::path(dir.path(), 1), []).expect("writes");
    log.advance_start(1).expect("advances");
    drop(log);
    assert_eq!(first_open(&mut reopen(dir.path(), 0).0), Some(0));
}

#[test]
fn a_damaged_index_is_rebuilt_and_goes_with_its_segment() {
    let dir = TempDir::new().expect("a folder");
    let (dir, path) = (dir.path(), dir.path().join(INDEX));
    let indexes = || names(dir).into_iter().filter(|name| name.contains("txnindex")).collect::<Vec<_>>();
    write(&mut reopen(dir, 0).0, &[&[Data(7, 0), Data(9, 0), End(7, ABORT)], &[End(9, COMMIT), End(7, ABORT)]]);
    let entry = |fields: [i64; 4]| [&[0, 0], fields.map(i64::to_be_bytes).as_flattened()].concat();
    let good = entry([7, 0, 2, 1]);
    assert_eq!((indexes(), fs::read(&path).expect("reads")), (vec![INDEX.to_owned()], good.clone()));
    for damaged in [good[..20].to_vec(), vec![0; 34], [good.clone(), entry([9, 1, 3, 4])].concat()] {
        for recovery_point in [0, 5] {
            fs::write(&path, &damaged).expect("writes");
            assert_eq!(aborted(&reopen(dir, recovery_point).0), [(0, 2)]);
            assert_eq!(fs::read(&path).expect("reads"), good);
        }
    }
    fs::rename(&path, dir.join("00000000000000000099.txnindex")).expect("renames");
    let (mut log, _) = reopen(dir, 0);
    assert_eq!(aborted(&log), [(0, 2)]);
    log.advance_start(3).expect("advances");
    log.take_leftovers().remove();
    assert!(indexes().is_empty());
}

#[test]
fn a_lookup_reads_only_the_indexes_that_it_needs() {
    let dir = TempDir::new().expect("a folder");
    let (mut log, _) = Log::open(dir.path(), LogConfig::default()).expect("opens");
    let one = [Data(1, 0), End(1, ABORT)];
    let history = write(&mut log, &[&one, &one.repeat(300), &one]);
    for name in [INDEX, "00000000000000000602.txnindex"] {
        fs::remove_file(dir.path().join(name)).expect("removes");
    }
    assert_eq!(log.aborted(10, 602).expect("reads"), history.transactions().1[5..301]);
    assert!(log.aborted(10, 603).is_err());
    assert!(clean(&mut log, 0, i64::MAX, at(0)).is_err(), "the cleaner must not take aborted records for committed");
}

/// KAFKA-7866.
#[test]
fn a_transaction_stays_open_if_its_index_entry_cannot_be_written() {
    const HOST: HostId = HostId(1);
    World::run(0, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
        let disks = world.clone();
        let life = async move {
            let (mut log, mut history) = (reopen(Path::new("/data/t-0"), 0).0, History::default());
            // First the file cannot be created, then it cannot be written.
            for first in [0, 2] {
                history.append(&mut log, Data(1, 0)).expect("appends");
                disks.fail_next(HOST, "txnindex", 1);
                history.append(&mut log, End(1, ABORT)).expect_err("the index fails");
                history.0.pop();
                assert_eq!((log.end_offset(), first_open(&mut log)), (first + 1, Some(first)));
                history.append(&mut log, End(1, ABORT)).expect("appends");
            }
            assert_eq!((batches(&log).len(), aborted(&log)), (4, vec![(0, 1), (2, 3)]));
        };
        world.start(HOST, life).await.expect("no panic");
    });
}
