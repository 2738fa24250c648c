//! Batches without records: which ones the cleaner keeps, and how a read leaves them out.

use super::markers::{batches, in_memory_and_files};
use super::*;

/// No two segments fit into one group.
const TINY: LogConfig = LogConfig { segment_bytes: 1, ..SMALL };

/// Appends a batch with one record.
fn append(log: &mut Log, key: u8, offset: i64, epoch: i32) {
    log.append(&keyed(&[(key, false)], Codec::None, None, 5), offset, epoch).expect("appends");
}

fn bases(log: &Log) -> Vec<i64> {
    log.segments().iter().map(|segment| segment.base_offset).collect()
}

#[test]
fn segments_that_lose_all_their_records_leave_no_batch() {
    in_memory_and_files(|mut log| {
        log.set_config(TINY);
        for (offset, key) in (0..).zip([1, 2, 2, 2, 2, 3, 4]) {
            append(&mut log, key, offset, 0);
        }
        clean(&mut log, 0, i64::MAX, at(0)).expect("cleans");
        assert_eq!((batches(&log), bases(&log)), (vec![(0, 1), (4, 1), (5, 1), (6, 1)], vec![0, 1, 5, 6]));
    });
}

#[test]
fn the_start_of_an_epoch_and_the_end_of_a_run_stay() {
    in_memory_and_files(|mut log| {
        log.set_config(TINY);
        for (offset, epoch) in (0..).zip([0, 0, 1, 1]) {
            append(&mut log, 1, offset, epoch);
        }
        log.append(&keyed(&[(1, true)], Codec::None, None, 5), 4, 1).expect("appends");
        append(&mut log, 2, 5, 1);
        for now in [0, RETENTION] {
            clean(&mut log, 0, i64::MAX, at(now)).expect("cleans");
        }
        assert_eq!(batches(&log), [(0, 0), (2, 0), (4, 0), (5, 1)]);
        log.roll().expect("rolls");
        clean(&mut log, 0, i64::MAX, at(RETENTION)).expect("cleans");
        assert_eq!(batches(&log), [(0, 0), (2, 0), (5, 1)]);
    });
}

#[test]
fn a_segment_stays_if_the_next_is_too_far_away_for_its_index() {
    in_memory_and_files(|mut log| {
        const FAR: i64 = 1 << 32;
        log.set_config(TINY);
        for (key, offset) in [(1, 0), (2, 1), (2, FAR), (3, FAR + 1)] {
            append(&mut log, key, offset, 0);
        }
        clean(&mut log, 0, i64::MAX, at(0)).expect("cleans");
        assert_eq!(batches(&log), [(0, 1), (1, 0), (FAR, 1), (FAR + 1, 1)]);
    });
}

/// Earlier releases left an empty batch at the end of each cleaned segment.
#[test]
fn a_read_leaves_out_hidden_batches_unless_nothing_else_follows() {
    in_memory_and_files(|mut log| {
        log.set_config(LogConfig::default());
        // Each letter is a batch, with a record or empty.
        for segment in ["e", "e", "eRReeRe", "eeR", "ee"] {
            log.roll().expect("rolls");
            for letter in segment.chars() {
                let offset = log.end_offset();
                match letter {
                    'R' => append(&mut log, 0, offset, 0),
                    _ => log.extend_to(offset + 1, 0).expect("appends"),
                }
            }
        }
        let read = |from, below, max_bytes, at_least_one| {
            let slice = log.read_visible(from, below, max_bytes, at_least_one, |h| h.base_offset != 10).expect("reads");
            let found = batch::split_fetched(&slice.bytes.concat().into()).expect("batches");
            assert_eq!(slice.len, found.iter().map(|batch| batch.bytes.len()).sum::<usize>());
            (found.iter().map(|batch| batch.header.base_offset).collect::<Vec<_>>(), slice.end)
        };
        assert_eq!(read(0, 14, 1000, false), (vec![3, 4], 5));
        assert_eq!(read(0, 14, 0, true), (vec![3], 4));
        assert_eq!(read(0, 14, 65, false), (vec![], 0));
        assert_eq!(read(5, 14, 1000, false), (vec![7], 8));
        assert_eq!(read(8, 14, 1000, false), (vec![10, 11], 12));
        assert_eq!(read(12, 14, 1000, false), (vec![13], 14));
        assert_eq!(read(0, 3, 1000, false), (vec![2], 3));
        log.roll().expect("rolls");
        clean(&mut log, 0, i64::MAX, at(0)).expect("cleans");
        assert_eq!(batches(&log), [(0, 0), (11, 1), (13, 0)], "the next cleaning removes them");
    });
}
