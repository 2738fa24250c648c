//! Tests that the oracle goes on after a coordinator's only replica has lost a committed record.

use super::*;

/// An event, or a change, with the partition's state in this leader epoch.
fn with_state(mut fields: Value, leader: Option<NodeId>, epoch: i32) -> Value {
    let state = json!({
        "tp": OFFSETS, "leader": leader, "leader_epoch": epoch, "isr": [1], "partition_epoch": epoch, "replicas": [1],
    });
    fields.as_object_mut().unwrap().extend(state.as_object().unwrap().clone());
    fields
}

fn leads(epoch: i32, metadata_offset: i64, end: i64) -> Value {
    let apply = json!({"e": "apply", "metadata_offset": metadata_offset, "log_end": end, "high_watermark": end});
    with_state(apply, Some(1), epoch)
}

pub(super) fn created(topic: &str) -> Vec<Line> {
    let mut lines = Vec::new();
    let create = json!({"e": "create", "topic": topic, "min_isr": 1, "unclean": false, "metadata_offset": 3});
    add(
        &mut lines,
        1,
        [
            json!({"e": "start", "logs": []}),
            json!({"e": "register", "broker": 1, "broker_epoch": 0, "metadata_offset": 0, "changes": []}),
            json!({"e": "unfence", "broker": 1, "metadata_offset": 1, "changes": []}),
            with_state(create, Some(1), 0),
            leads(0, 3, 0),
        ],
    );
    lines
}

pub(super) fn store(lines: &mut Vec<Line>, step: Value, leader_epoch: i32, end: i64) {
    let append =
        json!({"e": "produce", "leader_epoch": leader_epoch, "base_offset": end - 1, "log_end": end, "acks": 1});
    add(lines, 1, [step, append, json!({"e": "high-watermark", "high_watermark": end})]);
}

/// The node comes back with only its first record, and leads in epoch 2.
pub(super) fn cut_power(lines: &mut Vec<Line>) {
    let log = json!({"tp": OFFSETS, "log_end": 1, "high_watermark": 1, "epochs": [{"epoch": 0, "start": 0}]});
    add(
        lines,
        1,
        [
            json!({"e": "start", "logs": [log]}),
            json!({"e": "fence", "broker": 1, "metadata_offset": 5, "changes": [with_state(json!({}), None, 1)]}),
            json!({"e": "register", "broker": 1, "broker_epoch": 6, "metadata_offset": 6, "changes": []}),
            with_state(leads(1, 6, 1), None, 1),
            json!({"e": "unfence", "broker": 1, "metadata_offset": 8, "changes": [with_state(json!({}), Some(1), 2)]}),
            leads(2, 8, 1),
        ],
    );
}

pub(super) fn clean() -> Value {
    json!({"e": "clean", "below": 2, "tombstones": 0, "aborts": 0, "commits": 0, "first_commits": false})
}

fn with_offsets_4_and_8() -> Vec<Line> {
    let mut lines = created("__consumer_offsets");
    add(&mut lines, 1, load(0, 0, None));
    store(&mut lines, commit(4), 0, 1);
    store(&mut lines, commit(8), 0, 2);
    lines
}

fn with_epochs_0_and_1() -> Vec<Line> {
    let mut lines = created("__transaction_state");
    add(&mut lines, 1, [load_state(0, 0, None)]);
    for (epoch, end) in [(0, 1), (1, 2)] {
        store(&mut lines, init(epoch), 0, end);
        add(&mut lines, 1, [stored()]);
    }
    lines
}

#[test]
fn groups_are_judged_by_the_records_that_survive() {
    let mut lines = with_offsets_4_and_8();
    cut_power(&mut lines);
    assert_eq!(verdict_after(&lines, load(2, 1, Some(8))), "offsets.durable");
    add(&mut lines, 1, load(2, 1, Some(4)));
    store(&mut lines, commit(5), 2, 2);
    assert_eq!(verdict_after(&lines, [fetch(5, 2)]), "accepted");
    assert_eq!(verdict_after(&lines, [fetch(999, 2)]), "offsets.durable");
}

#[test]
fn after_compaction_and_a_loss_offsets_are_judged_from_the_load_on() {
    let mut lines = with_offsets_4_and_8();
    add(&mut lines, 1, [clean()]);
    cut_power(&mut lines);
    add(&mut lines, 1, load(2, 1, None));
    store(&mut lines, commit(5), 2, 2);
    assert_eq!(verdict_after(&lines, [fetch(5, 2)]), "not checked: the members and loaded offsets of some groups");
    assert_eq!(verdict_after(&lines, [fetch(999, 2)]), "offsets.durable");
}

#[test]
fn deleted_records_excuse_only_the_next_coordinator() {
    let mut lines = with_offsets_4_and_8();
    add(&mut lines, 1, [json!({"e": "log-start", "log_start": 2})]);
    assert_eq!(verdict_after(&lines, [fetch(8, 2)]), "accepted");
    assert_eq!(verdict_after(&lines, [fetch(-1, 2)]), "offsets.durable");
    add(&mut lines, 1, [json!({"e": "group-unload"})]);
    assert_eq!(verdict_after(&lines, load(0, 2, None)), "not checked: the members and loaded offsets of some groups");
}

#[test]
fn transactions_are_judged_by_the_records_that_survive() {
    let mut lines = with_epochs_0_and_1();
    cut_power(&mut lines);
    assert_eq!(verdict_after(&lines, [load_state(2, 1, Some(idle(0))), init(1)]), "accepted");
    assert_eq!(verdict_after(&lines, [load_state(2, 1, None)]), "txn.load-first");
}

#[test]
fn after_compaction_and_a_loss_a_transactional_id_may_be_missing() {
    let mut lines = with_epochs_0_and_1();
    add(&mut lines, 1, [clean()]);
    cut_power(&mut lines);
    let found = verdict_after(&lines, [load_state(2, 1, None)]);
    assert_eq!(found, "not checked: the loaded state of some transactional ids");
}
