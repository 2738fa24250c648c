//! Tests reads, markers and open transactions, by giving other endings to traces of the corpus.

use bellwether_oracle::reader::runs_of;

use super::*;

/// The partition that the transaction writes to.
pub(super) const OUTPUT: TopicPartition = TopicPartition { topic: TopicId(10), partition: 0 };
const STATE: TopicPartition = TopicPartition { topic: TopicId(8), partition: 0 };

fn bad_trace(id: &str) -> Vec<Line> {
    let (_, text) = crate::bad::corpus().into_iter().find(|(name, _)| name == id).unwrap();
    runs_of(&[(id.into(), text)]).remove(0).unwrap().files.remove(0).lines
}

fn first(lines: &[Line], name: &str) -> usize {
    lines.iter().position(|line| line.event.name() == name).unwrap()
}

/// A transaction with one record is aborted, and then read. Returns the events before the first of this name.
pub(super) fn abort_until(name: &str) -> Vec<Line> {
    let lines = bad_trace("txn.read-aborted-list");
    lines[..first(&lines, name)].to_vec()
}

fn read(end: i64) -> Value {
    json!({"e": "read", "tp": OUTPUT, "end": end, "high_watermark": end})
}

fn isolation() -> Value {
    json!({"e": "txn-isolation", "tp": OUTPUT})
}

fn lists_nothing(last_stable: i64) -> Value {
    json!({"e": "txn-read", "tp": OUTPUT, "last_stable": last_stable, "compacted": true})
}

fn forced_commit() -> Value {
    json!({
        "e": "txn-marker", "tp": OUTPUT, "producer": {"id": 1, "epoch": 0}, "coordinator_epoch": 0, "commit": true,
        "forced": true, "outcome": {"appends": {"epoch": 0, "timestamp": 0}},
    })
}

#[test]
fn a_fetch_with_read_committed_must_stop_at_an_open_transaction() {
    let lines = abort_until("txn-end");
    assert_eq!(verdict_after(&lines, [read(1)]), "accepted");
    assert_eq!(verdict_after(&lines, [read(1), isolation()]), "txn.read-one-bound");
    assert_eq!(verdict_after(&lines, [read(1), lists_nothing(1)]), "txn.read-one-bound");
}

#[test]
fn a_fetch_with_read_committed_must_list_an_aborted_transaction() {
    let lines = abort_until("read");
    let lists =
        json!({"e": "txn-read", "tp": OUTPUT, "last_stable": 2, "aborted": [{"producer": 1, "first_offset": 0}]});
    assert_eq!(verdict_after(&lines, [read(2), lists, isolation()]), "accepted");
    assert_eq!(verdict_after(&lines, [read(2), isolation()]), "txn.read-aborted-list");
}

#[test]
fn only_a_cleaner_of_the_same_log_excuses_an_unlisted_transaction() {
    let cleaned_by = |node| {
        let mut lines = abort_until("read");
        let run = json!({
            "e": "clean", "tp": OUTPUT, "below": 1, "tombstones": 0, "aborts": 0, "commits": 0, "first_commits": false,
        });
        add(&mut lines, node, [run]);
        verdict_after(&lines, [read(2), lists_nothing(2), isolation()])
    };
    assert_eq!(cleaned_by(1), "not checked: aborted transactions that a fetch does not list");
    assert_eq!(cleaned_by(2), "txn.read-aborted-list");
}

#[test]
fn only_an_earlier_release_may_have_cleaned_without_events() {
    let mut lines = abort_until("read");
    add(&mut lines, 1, [read(2), lists_nothing(2)]);
    assert_eq!(verdict(&lines), "txn.read-aborted-list");

    let in_format_1 = crate::scenarios::judged_in_format_1(&lines);
    assert_eq!(in_format_1.rejected_at, None);
    let unchecked = Vec::from_iter(in_format_1.coverage.unchecked.iter().map(|unchecked| unchecked.what));
    assert_eq!(unchecked, ["aborted transactions that a fetch does not list"]);
}

#[test]
fn a_forced_marker_must_not_commit_an_aborted_transaction() {
    assert_eq!(verdict_after(&abort_until("txn-marker"), [forced_commit()]), "txn.all-or-nothing");
}

#[test]
fn a_commit_that_is_forced_before_the_decision_is_rejected_at_the_abort() {
    let mut lines = abort_until("txn-marker");
    let end = first(&lines, "txn-end");
    let abort = lines.split_off(end);
    add(&mut lines, 1, [forced_commit()]);
    assert_eq!(verdict(&lines), "not checked: whether a transaction is atomic");
    assert_eq!(verdict(&[lines, abort].concat()), "txn.all-or-nothing");
}

/// The trace of KAFKA-14884 with its verification held, split at the transaction's completion and without its record.
fn with_held_verification() -> (Vec<Line>, Vec<Line>) {
    let mut lines = bad_trace("txn.verify-guard");
    lines.truncate(first(&lines, "txn-append"));
    let at = first(&lines, "txn-verify");
    let held = event(json!({"e": "coordinator-hold", "tp": STATE, "response": 7}));
    lines.insert(at, Line { event: held, ..lines[at].clone() });
    let (before, completion) = lines.split_at(first(&lines, "txn-complete"));
    (before.to_vec(), completion.to_vec())
}

fn verified() -> Value {
    json!({"e": "coordinator-release", "tp": STATE, "response": 7})
}

fn opens(guard: u64) -> Value {
    json!({"e": "txn-append", "tp": OUTPUT, "producer": {"id": 1, "epoch": 0}, "guard": guard})
}

#[test]
fn a_held_verification_counts_only_from_its_release() {
    let (lines, _) = with_held_verification();
    let lines = &lines[..first(&lines, "txn-end")];
    assert_eq!(verdict_after(lines, [verified(), opens(1)]), "accepted");
    assert_eq!(verdict_after(lines, [opens(1)]), "txn.open-is-known");
}

/// The leader mistakes the response to its first verification for that to its second, which no guard can see.
#[test]
fn a_transaction_must_not_be_open_once_its_coordinator_has_ended_it() {
    let (mut lines, completion) = with_held_verification();
    let asks = json!({"e": "txn-ask", "tp": OUTPUT, "producer": {"id": 1, "epoch": 0}, "guard": 2, "older": true});
    add(&mut lines, 1, [asks, verified()]);
    assert_eq!(verdict_after(&[&lines[..], &completion].concat(), [opens(2)]), "txn.open-is-known");
    let append = json!({
        "e": "produce", "tp": OUTPUT, "leader_epoch": 0, "base_offset": 1, "log_end": 2, "acks": -1,
        "producer": {"id": 1, "epoch": 0, "base_sequence": 0, "last_sequence": 0},
    });
    add(&mut lines, 1, [opens(2), append]);
    assert_eq!(verdict(&lines), "accepted");
    assert_eq!(verdict(&[lines, completion].concat()), "txn.open-is-known");
}
