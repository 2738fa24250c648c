//! Tests of the removal bound: who waits for whom, and what a restart, an election or a reassignment changes.

use bellwether_state::Removal;

use super::*;
use crate::{CleanBound, CleanReport};

/// Broker 1 has restarted with ten committed records, and leads in epoch 1.
fn restarted_leader(rules: Rules, cleaned: Option<i64>) -> Partition {
    let mut p = Partition::new(TP, 1, recovered(10, 10, &[(0, 0)]), rules).with_cleaned(cleaned);
    assert!(p.on_metadata(0, &metadata(100, 1, 1, &[1, 2], 0), &mut Effects::default()));
    p
}

fn clean(p: &mut Partition, below: i64) {
    p.begin_cleaning(below, &mut Effects::default());
    p.end_cleaning(Some(below), &mut Effects::default());
}

fn reports(p: &mut Partition, second: i64, third: i64) {
    p.on_clean_report(2, second, &mut Effects::default());
    p.on_clean_report(3, third, &mut Effects::default());
}

fn limits(p: &Partition) -> [i64; 3] {
    let Removal { tombstones, aborts, commits, .. } = p.removal();
    [tombstones, aborts, commits]
}

#[test]
fn the_bound_waits_for_a_replica_outside_the_isr_and_commits_wait_for_the_reach() {
    let mut p = restarted_leader(Rules::all(), Some(10));
    reports(&mut p, 10, 0);
    assert_eq!(limits(&p), [0, 0, 0]);
    reports(&mut p, 10, 6);
    assert_eq!(limits(&p), [6, 6, 0], "records up to offset 10 have replaced others here");
    reports(&mut p, 10, 10);
    assert_eq!(limits(&p), [10, 10, 10]);
    assert!(p.on_metadata(0, &metadata(101, 1, 2, &[1, 2], 1), &mut Effects::default()));
    assert_eq!(limits(&p), [0, 0, 0], "a new epoch needs new reports");
}

#[test]
fn a_replica_that_has_lost_its_log_takes_its_report_back() {
    let mut p = restarted_leader(Rules::all(), None);
    reports(&mut p, 10, 10);
    reports(&mut p, 10, 0);
    clean(&mut p, 10);
    assert_eq!(limits(&p), [0, 0, 0]);
}

#[test]
fn the_only_replica_waits_for_nobody() {
    let mut p = restarted_leader(Rules::all(), Some(4));
    assert!(p.advance_log_start(2, &mut Effects::default()));
    assert_eq!(p.removal(), Removal::default());
    let mut alone = metadata(101, 1, 2, &[1], 1);
    alone.state.replicas = vec![1];
    assert!(p.on_metadata(0, &alone, &mut Effects::default()));
    assert_eq!(p.removal(), Removal { tombstones: 4, aborts: 4, commits: 4, first_commits: true });
}

#[test]
fn a_follower_reports_only_a_run_that_passes_what_it_may_have_missed() {
    let (mut p, fx) = (follower(Rules::all(), 10, 10).with_cleaned(Some(4)), &mut Effects::default());
    clean(&mut p, 6);
    assert_eq!(p.clean_report(), CleanReport { cleaned: 0, bound: -1 }, "it has not heard from the leader");
    p.on_clean_bound(10, 3, Some(CleanBound { bound: 2, committed: 8 }), fx);
    assert_eq!(p.clean_report(), CleanReport { cleaned: 0, bound: 2 });
    clean(&mut p, 8);
    p.on_clean_bound(10, 10, Some(CleanBound { bound: 8, committed: 10 }), fx);
    assert_eq!((p.clean_report().cleaned, limits(&p)), (8, [8, 8, 8]), "a follower in sync misses nothing");
    p.begin_cleaning(10, fx);
    p.end_cleaning(None, fx);
    assert_eq!(limits(&p), [8, 8, 0], "a run that stops halfway may have removed records too");
}

#[test]
fn a_checkpoint_beyond_the_log_is_not_reported_once_the_log_has_grown() {
    let p = restarted_leader(Rules::all(), Some(11));
    assert_eq!((p.cleaned(), p.clean_report().cleaned), (Some(0), 0));
}

#[test]
fn the_cleaner_stays_below_the_high_watermark() {
    assert_eq!(follower(Rules::all(), 10, 6).cleanable(), 6);
}
