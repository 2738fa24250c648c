//! The limits of a run: which expired tombstones and markers it keeps, and what it says about them.

use bellwether_state::Removal;

use super::markers::{ABORT, COMMIT, batches, in_memory_and_files, write};
use super::reader::Written::{Data, End, Plain};
use super::*;

const NONE: i64 = i64::MAX;

/// Cleans the whole log, and returns the first tombstone, ABORT and COMMIT that the limits have kept.
fn clean_within(log: &mut Log, now: i64, removal: Removal) -> [i64; 3] {
    let producers = log.producers().expect("known");
    let mut cleaning = log.cleaning(0, i64::MAX, at(now), &producers).expect("something to clean");
    cleaning.limit(removal);
    cleaning.read_keys(&mut |_| true).expect("reads");
    while let Some(cleaned) = cleaning.next(&mut |_| true).expect("cleans") {
        log.swap(cleaned).expect("swaps").expect("the log has not changed").remove();
    }
    let Removal { tombstones, aborts, commits, .. } = cleaning.withheld();
    [tombstones, aborts, commits]
}

fn offsets(log: &Log) -> Vec<i64> {
    batches(log).into_iter().filter(|(_, records)| *records > 0).map(|(offset, _)| offset).collect()
}

#[test]
fn an_expired_tombstone_stays_at_or_after_its_limit() {
    in_memory_and_files(|mut log| {
        let mut reference = Reference::default();
        for keys in [[(1, false)], [(1, true)], [(2, true)], [(3, false)]] {
            reference.append(&mut log, &keyed(&keys, Codec::None, None, 1), &keys, 0, 0);
        }
        log.roll().expect("rolls");
        assert_eq!(clean_within(&mut log, 0, Removal::default()), [NONE; 3], "nothing has expired");
        for (tombstones, withheld, left) in [(1, 1, &[1, 2, 3][..]), (2, 2, &[2, 3]), (3, NONE, &[3])] {
            assert_eq!(clean_within(&mut log, RETENTION, Removal { tombstones, ..Removal::UNLIMITED })[0], withheld);
            assert_eq!(offsets(&log), left);
        }
    });
}

#[test]
fn each_kind_of_marker_has_its_own_limit() {
    in_memory_and_files(|mut log| {
        let transactions = [COMMIT, ABORT, COMMIT, COMMIT].map(|marker| [Data(1, 7), End(1, marker)]).concat();
        write(&mut log, &[&[Plain(8)], &transactions, &[Plain(9)]]);
        // The first run removes the records, and the second gives their markers a delete horizon.
        for now in [0, 0] {
            assert_eq!(clean_within(&mut log, now, Removal::default()), [NONE; 3]);
        }
        for (aborts, commits, first_commits, withheld, left) in [
            (4, 2, true, [NONE, 4, 2], &[0, 2, 4, 6, 7, 8, 9][..]),
            (5, 2, true, [NONE, NONE, 2], &[0, 2, 6, 7, 8, 9]),
            (5, 9, false, [NONE; 3], &[0, 2, 7, 8, 9]),
            (5, 9, true, [NONE; 3], &[0, 7, 8, 9]),
        ] {
            let removal = Removal { tombstones: 0, aborts, commits, first_commits };
            assert_eq!((clean_within(&mut log, RETENTION, removal), &offsets(&log)[..]), (withheld, left));
        }
    });
}
