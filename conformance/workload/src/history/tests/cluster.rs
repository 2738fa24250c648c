//! Deleted and recreated topics, and groups that read them.

use bellwether_wire::Uuid;
use bytes::Bytes;

use crate::history::*;

const FIRST: Uuid = Uuid::from_u128(1);
const SECOND: Uuid = Uuid::from_u128(2);

fn log(topic_id: Uuid) -> Log {
    Log::new("t", topic_id, 0)
}

/// Records a, b and c, acknowledged at offsets 0, 1 and 2 by the topic with this id.
fn history(topic_id: Uuid) -> ClusterHistory {
    let mut history = ClusterHistory::default();
    let producer = history.producer(Guarantee::IDEMPOTENT);
    for (offset, value) in ["a", "b", "c"].into_iter().enumerate() {
        let sent = history.sent(producer, &log(topic_id).place, value.into()).unwrap();
        history.acknowledged(&[sent], topic_id, Some(offset as i64));
    }
    history
}

fn records(values: &[&'static str]) -> Vec<(i64, Bytes)> {
    values.iter().enumerate().map(|(offset, value)| (offset as i64, Bytes::from_static(value.as_bytes()))).collect()
}

const NONE: [&str; 0] = [];

#[test]
fn a_lost_record_is_reported_with_its_topic() {
    let mut history = history(FIRST);
    history.found(log(FIRST), records(&["a", "b"]));
    assert_eq!(history.check().anomalies(), ["t: lost: 'c', acknowledged at 0@2, is not in the log"]);
    history.may_lose("t");
    assert_eq!(history.check().anomalies(), NONE);
}

#[test]
fn records_of_a_deleted_topic_are_not_lost_in_its_successor() {
    let mut history = history(FIRST);
    let old = history.reader(log(FIRST), None, 0);
    history.read(old, 0, "a".into());
    let producer = history.producer(Guarantee::IDEMPOTENT);
    let sent = history.sent(producer, &log(SECOND).place, "d".into()).unwrap();
    history.acknowledged(&[sent], SECOND, Some(0));
    history.found(log(SECOND), records(&["d"]));
    let judgement = history.check();
    assert_eq!(judgement.anomalies(), NONE);
    assert_eq!((judgement.of_topics().found, judgement.of_topics().read), (1, 1));
    // A record of the deleted topic does not belong in the new one.
    history.found(log(SECOND), records(&["d", "a"]));
    assert_eq!(history.check().anomalies(), ["t: invented: 'a' at 0@1 was never sent"]);
}

#[test]
fn readers_of_a_deleted_topic_must_still_agree() {
    let mut history = history(FIRST);
    for value in ["a", "b"] {
        let reader = history.reader(log(FIRST), None, 0);
        history.read(reader, 0, value.into());
    }
    assert_eq!(history.check().anomalies(), ["t: offset reused: 0@0 held 'a' and holds 'b'"]);
}

#[test]
fn a_group_that_commits_past_an_undelivered_record_is_reported_unless_the_record_was_deleted() {
    let run = |prepare: fn(&mut ClusterHistory)| {
        let mut history = history(FIRST);
        history.found(log(FIRST), records(&["a", "b", "c"]));
        history.group("g").assigned("m", 1, [log(FIRST).place]);
        prepare(&mut history);
        let reader = history.reader(log(FIRST), Some("g"), 1);
        history.read(reader, 1, "b".into());
        let commit = history.group("g").commits("m", 1, log(FIRST).place, 2);
        history.group("g").committed(commit, CommitOutcome::Acknowledged(1));
        history.check().anomalies()
    };
    assert_eq!(run(|_| {}), ["g: undelivered: t-0@0, below the committed offset 2"]);
    assert_eq!(run(|history| history.deletes_records(&log(FIRST).place, 1)), NONE);
    assert_eq!(run(|history| history.deletes_topic("t")), NONE);
    assert_eq!(run(|history| history.may_lose("t")), NONE);
    assert_eq!(run(|history| history.may_lose("__consumer_offsets")), NONE);
}

#[test]
fn sending_a_value_twice_is_an_error() {
    let mut history = history(FIRST);
    assert_eq!(history.sent(ProducerIndex(0), &log(FIRST).place, "a".into()), Err(NotUnique));
}
