//! One test for each group anomaly.

use std::collections::BTreeMap;

use crate::history::*;

fn place() -> TopicPartition {
    TopicPartition { topic: "t".into(), partition: 0 }
}

fn kinds(group: &GroupHistory) -> Vec<&'static str> {
    group.check(&BTreeMap::new()).anomalies.iter().map(GroupAnomaly::kind).collect()
}

const NONE: [&str; 0] = [];

/// A commit that ends before anything else begins.
fn commit(group: &mut GroupHistory, (member, epoch): (&str, i32), offset: i64, outcome: CommitOutcome) {
    let index = group.commits(member, epoch, place(), offset);
    group.committed(index, outcome);
}

const BY_1: CommitOutcome = CommitOutcome::Acknowledged(1);
const BY_2: CommitOutcome = CommitOutcome::Acknowledged(2);

/// Fetches the committed offset, with an immediate response.
fn told(group: &mut GroupHistory, by: Option<i32>, offset: Option<i64>) {
    let asked = group.asks();
    group.told(asked, by, place(), offset);
}

#[test]
fn a_fetch_returns_the_last_commit_before_it() {
    let mut group = GroupHistory::default();
    told(&mut group, None, None);
    commit(&mut group, ("a", 1), 5, BY_1);
    told(&mut group, None, Some(5));
    commit(&mut group, ("a", 1), 3, BY_1);
    told(&mut group, Some(1), Some(3));
    assert_eq!(kinds(&group), NONE);
    for wrong in [None, Some(5), Some(7)] {
        let mut group = GroupHistory::default();
        commit(&mut group, ("a", 1), 5, BY_1);
        commit(&mut group, ("a", 1), 3, BY_1);
        told(&mut group, Some(1), wrong);
        assert_eq!(kinds(&group), ["wrong-offset"], "{wrong:?}");
    }
}

#[test]
fn a_concurrent_or_unknown_commit_may_or_may_not_be_visible() {
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 5, BY_1);
    commit(&mut group, ("a", 1), 6, CommitOutcome::Unknown);
    let under_way = group.commits("a", 1, place(), 7);
    for seen in [5, 6, 7, 5] {
        told(&mut group, Some(1), Some(seen));
    }
    assert_eq!(kinds(&group), NONE);
    group.committed(under_way, BY_1);
    // A commit with an unknown outcome may still take effect, but replaced ones are gone.
    told(&mut group, Some(1), Some(6));
    assert_eq!(kinds(&group), NONE);
    told(&mut group, Some(1), Some(5));
    assert_eq!(kinds(&group), ["wrong-offset"]);
}

#[test]
fn a_rejected_commit_must_never_be_visible() {
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 5, BY_1);
    commit(&mut group, ("a", 1), 6, CommitOutcome::Refused);
    told(&mut group, Some(1), Some(5));
    assert_eq!(kinds(&group), NONE);
    told(&mut group, Some(1), Some(6));
    assert_eq!(kinds(&group), ["wrong-offset"]);
}

#[test]
fn a_deposed_coordinator_must_not_return_an_offset_that_its_successor_has_replaced() {
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 5, BY_1);
    commit(&mut group, ("a", 1), 6, BY_2);
    told(&mut group, Some(1), Some(5));
    assert_eq!(kinds(&group), ["wrong-offset"]);
}

#[test]
fn offsets_of_a_deleted_topic_may_disappear_at_any_time() {
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 5, BY_1);
    group.forgets("another");
    told(&mut group, None, None);
    assert_eq!(kinds(&group), ["wrong-offset"]);
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 5, BY_1);
    group.forgets("t");
    for offset in [Some(5), None] {
        told(&mut group, None, offset);
    }
    assert_eq!(kinds(&group), NONE);
}

#[test]
fn every_record_below_a_committed_offset_must_have_been_delivered() {
    let mut group = GroupHistory::default();
    let due = BTreeMap::from([(place(), vec![0, 1, 2])]);
    group.delivered(&place(), 0);
    commit(&mut group, ("a", 1), 1, BY_1);
    // Records above the committed offset will be read later.
    commit(&mut group, ("a", 1), 2, CommitOutcome::Unknown);
    assert_eq!(group.check(&due).anomalies, []);
    commit(&mut group, ("a", 1), 3, BY_1);
    let missed = GroupAnomaly::Undelivered { place: place(), offset: 1, committed: 3 };
    assert_eq!(group.check(&due).anomalies, [missed]);
    group.delivered(&place(), 1);
    group.delivered(&place(), 2);
    assert_eq!(group.check(&due).anomalies, []);
    assert_eq!(group.check(&due).delivered, 3);
}

#[test]
fn a_partition_has_one_owner_per_generation() {
    let mut group = GroupHistory::default();
    commit(&mut group, ("a", 1), 1, BY_1);
    commit(&mut group, ("b", 1), 2, CommitOutcome::Refused);
    commit(&mut group, ("b", 2), 2, BY_1);
    assert_eq!(kinds(&group), NONE);
    commit(&mut group, ("a", 2), 3, BY_1);
    assert_eq!(kinds(&group), ["shared"]);
    group.begins_anew();
    assert_eq!(kinds(&group), NONE);
}

#[test]
fn a_member_must_not_commit_for_a_partition_reassigned_to_another() {
    let mut group = GroupHistory::default();
    group.assigned("a", 1, [place()]);
    let under_way = group.commits("a", 1, place(), 1);
    // A member may learn of an earlier assignment late.
    group.assigned("c", 0, [place()]);
    group.assigned("b", 2, [place()]);
    group.committed(under_way, BY_1);
    commit(&mut group, ("a", 1), 2, CommitOutcome::Refused);
    assert_eq!(kinds(&group), NONE);
    commit(&mut group, ("a", 1), 2, BY_1);
    assert_eq!(kinds(&group), ["taken-away"]);
    let judgement = group.check(&BTreeMap::new());
    assert_eq!((judgement.assignments, judgement.commits, judgement.refused), (3, 2, 1));
}
