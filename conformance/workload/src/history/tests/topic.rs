//! One test for each topic anomaly.

use crate::history::*;

/// Three records of one producer, sent in order and acknowledged at 0, 1 and 2. Each test passes a log with its own
/// defect.
fn history(guarantee: Guarantee, log: &[(i64, &'static str)]) -> History {
    let mut history = History::default();
    let producer = history.producer(guarantee);
    for (offset, value) in [(0, "a"), (1, "b"), (2, "c")] {
        let sent = history.sent(producer, 0, Bytes::from_static(value.as_bytes())).unwrap();
        history.settled(sent, SendOutcome::Acknowledged(Some(offset)));
    }
    for (offset, value) in log {
        history.found(0, *offset, Bytes::from_static(value.as_bytes()));
    }
    history
}

fn kinds(history: &History) -> Vec<&'static str> {
    history.check().anomalies.iter().map(Anomaly::kind).collect()
}

const GOOD: &[(i64, &str)] = &[(0, "a"), (1, "b"), (2, "c")];

#[test]
fn a_log_that_matches_the_acknowledgements_has_no_anomalies() {
    let mut history = history(Guarantee::IDEMPOTENT, GOOD);
    for (offset, value) in [(0, "a"), (1, "b")] {
        history.read(0, 0, offset, Bytes::from_static(value.as_bytes()));
    }
    let expected = Judgement { acknowledged: 3, found: 3, read: 2, log: 3, ..Judgement::default() };
    assert_eq!(history.check(), expected);
}

#[test]
fn a_missing_acknowledged_record_is_lost() {
    let lost = history(Guarantee::IDEMPOTENT, &GOOD[..2]);
    assert_eq!(kinds(&lost), ["lost"]);
    let judgement = lost.check();
    assert_eq!((judgement.acknowledged, judgement.found), (3, 2));
    assert_eq!(judgement.anomalies[0].to_string(), "lost: 'c', acknowledged at 0@2, is not in the log");
}

#[test]
fn records_acknowledged_with_acks_1_may_be_lost() {
    let weak = history(Guarantee::NONE, &GOOD[..1]);
    let judgement = weak.check();
    assert_eq!(judgement.anomalies, []);
    assert_eq!((judgement.acknowledged_weakly, judgement.found_weakly, judgement.acknowledged), (3, 1, 0));
}

#[test]
fn a_record_at_an_offset_other_than_acknowledged_is_misplaced() {
    // A record with an unknown outcome took offset 1, and b came after c.
    let mut moved = history(Guarantee::AT_LEAST_ONCE, &[(0, "a"), (1, "x"), (2, "c"), (3, "b")]);
    let producer = ProducerIndex(0);
    moved.sent(producer, 0, Bytes::from_static(b"x")).unwrap();
    assert_eq!(kinds(&moved), ["misplaced"]);
}

#[test]
fn a_duplicate_is_an_anomaly_only_with_idempotence() {
    let log = [(0, "a"), (1, "b"), (2, "c"), (3, "b")];
    assert_eq!(kinds(&history(Guarantee::IDEMPOTENT, &log)), ["duplicated"]);
    assert_eq!(kinds(&history(Guarantee::AT_LEAST_ONCE, &log)), Vec::<&str>::new());
}

#[test]
fn a_record_that_overtakes_another_is_reordered() {
    let mut history = History::default();
    let producer = history.producer(Guarantee::IDEMPOTENT);
    for (value, offset) in [("a", 1), ("b", 0)] {
        let sent = history.sent(producer, 0, Bytes::from_static(value.as_bytes())).unwrap();
        history.settled(sent, SendOutcome::Acknowledged(Some(offset)));
        // Other partitions do not matter.
        let _ = history.sent(producer, 1, Bytes::from(format!("{value}1"))).unwrap();
    }
    history.found(0, 0, Bytes::from_static(b"b"));
    history.found(0, 1, Bytes::from_static(b"a"));
    assert_eq!(kinds(&history), ["reordered"]);
    // A record that was never acknowledged may be appended late.
    history.settled(SentIndex(0), SendOutcome::Unknown);
    assert_eq!(kinds(&history), Vec::<&str>::new());
}

#[test]
fn a_different_record_at_an_offset_read_before_means_the_offset_was_reused() {
    let mut history = history(Guarantee::NONE, GOOD);
    history.read(0, 0, 1, Bytes::from_static(b"c"));
    assert_eq!(kinds(&history), ["offset-reused"]);
}

#[test]
fn different_reads_of_one_offset_are_reported_without_the_log() {
    let mut history = history(Guarantee::NONE, GOOD);
    history.read(0, 0, 1, Bytes::from_static(b"b"));
    history.read(1, 0, 1, Bytes::from_static(b"c"));
    assert_eq!(kinds(&history), ["offset-reused"]);
    assert_eq!(history.check_reads_only().anomalies, history.check().anomalies);
}

#[test]
fn a_record_that_was_read_but_is_not_in_the_log_has_vanished() {
    let mut history = history(Guarantee::NONE, &GOOD[..2]);
    history.read(0, 0, 2, Bytes::from_static(b"c"));
    assert_eq!(kinds(&history), ["vanished"]);
}

#[test]
fn a_consumer_that_skips_or_repeats_an_offset_is_reported() {
    let mut skips = history(Guarantee::NONE, GOOD);
    skips.reader_at(0, 0, 0);
    skips.read(0, 0, 1, Bytes::from_static(b"b"));
    assert_eq!(kinds(&skips), ["skipped"]);
    skips.read(0, 0, 1, Bytes::from_static(b"b"));
    assert_eq!(kinds(&skips), ["skipped", "skipped"]);
    assert_eq!(kinds(&history(Guarantee::NONE, &[(0, "a"), (2, "c")])), ["skipped"]);
}

#[test]
fn a_record_never_sent_to_the_partition_is_invented() {
    let mut history = history(Guarantee::IDEMPOTENT, GOOD);
    history.found(0, 3, Bytes::from_static(b"nobody"));
    history.found(1, 0, Bytes::from_static(b"a"));
    assert_eq!(kinds(&history), ["invented", "invented"]);
}

#[test]
fn records_deleted_by_an_operator_are_not_lost() {
    let mut history = history(Guarantee::IDEMPOTENT, &GOOD[2..]);
    history.read(0, 0, 0, Bytes::from_static(b"a"));
    assert_eq!(kinds(&history), ["lost", "lost", "vanished"]);
    history.deletes(0, 1);
    assert_eq!(kinds(&history), ["lost"]);
    history.deletes(0, 2);
    history.deletes(0, 0);
    let judgement = history.check();
    assert_eq!((judgement.anomalies, judgement.acknowledged, judgement.found, judgement.deleted), (vec![], 1, 1, 2));
}

#[test]
fn a_reader_may_skip_only_deleted_records() {
    let mut history = history(Guarantee::IDEMPOTENT, GOOD);
    history.reader_at(0, 0, 0);
    history.deletes(0, 1);
    history.reader_moves(0, 0, 1);
    assert_eq!(kinds(&history), Vec::<&str>::new());
    history.reader_moves(0, 0, 2);
    assert_eq!(kinds(&history), ["skipped"]);
    // Reading records again is allowed.
    history.reader_moves(0, 0, 0);
    assert_eq!(kinds(&history), ["skipped"]);
}

#[test]
fn a_topic_that_may_lose_records_is_checked_only_for_invented_and_duplicated_ones() {
    let mut history = history(Guarantee::IDEMPOTENT, &[(0, "a"), (1, "a"), (2, "nobody"), (5, "c")]);
    history.read(0, 0, 1, Bytes::from_static(b"b"));
    history.read(1, 0, 1, Bytes::from_static(b"c"));
    assert!(kinds(&history).len() > 4, "{:?}", history.check());
    history.may_lose();
    assert_eq!(kinds(&history), ["invented", "duplicated"]);
    assert_eq!(history.check_reads_only().anomalies, []);
}

#[test]
fn values_must_be_unique() {
    let mut history = history(Guarantee::NONE, GOOD);
    assert_eq!(history.sent(ProducerIndex(0), 1, Bytes::from_static(b"a")), Err(NotUnique));
}
