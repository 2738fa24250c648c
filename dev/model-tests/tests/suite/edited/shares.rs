//! Tests share groups: deposed coordinators, isolation levels, and losses of the stored state.

use bellwether_model_tests::scenarios::replicas::Replicas;

use super::losses::{clean, created, cut_power, store};
use super::transactions::{OUTPUT, abort_until};
use super::*;

const STATE_TOPIC: &str = "__share_group_state";
const UNKNOWN: &str = "not checked: the stored state of some share groups";

fn coordinate() -> Value {
    json!({"e": "share-coordinate"})
}

/// The state in this state epoch, once a leader has read it. Each reset starts one offset later.
fn state(state_epoch: i64) -> Value {
    json!({"leader_epoch": 0, "state_epoch": state_epoch, "start": state_epoch})
}

fn request(request: Value, after: Value) -> Value {
    json!({"e": "share-store", "group": "g", "of": OUTPUT, "request": request, "state": after})
}

fn reset(state_epoch: i64) -> Value {
    request(json!({"initialize": {"state_epoch": state_epoch, "start": state_epoch}}), state(state_epoch))
}

fn initialize() -> Value {
    let mut first = reset(0);
    first["state"]["leader_epoch"] = json!(-1);
    first
}

fn read(state_epoch: i64) -> Value {
    request(json!({"read": {"leader_epoch": 0}}), state(state_epoch))
}

fn leader_loads(state_epoch: i64) -> Value {
    json!({"e": "share-load", "tp": OUTPUT, "group": "g", "state": state(state_epoch)})
}

fn unload() -> Value {
    json!({"e": "share-unload", "tp": OUTPUT, "group": "g"})
}

fn open() -> Value {
    json!({"e": "share-open", "group": "g", "member": "m"})
}

fn configure(level: &str) -> Value {
    json!({"e": "share-configure", "group": "g", "read_committed": level == "read_committed"})
}

/// A fetch acquires offset 0, and names this last stable offset.
fn deliver(stable: Option<i64>) -> Value {
    json!({
        "e": "share-step", "tp": OUTPUT, "group": "g", "limit": 5, "start": 0,
        "step": {"fetch": {"member": "m", "lock": 0, "last_batch": 0, "window": 9, "stable": stable}},
        "changes": [{"offsets": {"start": 0, "end": 1}, "state": "acquired", "deliveries": 1}],
    })
}

/// Node 1 has loaded the state from its own coordinator. Then node 2 has taken over, and committed this request.
fn deposed_before(successors_request: Value) -> Vec<Line> {
    let commit = |log: &mut Replicas<()>, lines: &mut Vec<Line>, request| {
        log.trace(lines, event(request));
        let end = log.append(lines, vec![()]);
        log.commit(lines, end);
    };
    let (mut log, mut lines) = Replicas::of_topic(STATE_TOPIC, 2);
    add(&mut lines, 1, [coordinate()]);
    commit(&mut log, &mut lines, initialize());
    commit(&mut log, &mut lines, read(0));
    add(&mut lines, 1, [leader_loads(0)]);
    log.elect(&mut lines);
    add(&mut lines, 2, [coordinate()]);
    commit(&mut log, &mut lines, successors_request);
    lines
}

#[test]
fn a_leader_must_not_load_an_outdated_state() {
    let lines = deposed_before(reset(1));
    assert_eq!(verdict_after(&lines, [unload(), read(0)]), "accepted");
    assert_eq!(verdict_after(&lines, [unload(), read(0), leader_loads(0)]), "share.read-current");
    assert_eq!(verdict_after(&lines, [unload(), leader_loads(0)]), "no read for this load has found this state");
}

#[test]
fn a_leader_must_not_keep_its_state_because_of_an_outdated_read() {
    let lines = deposed_before(reset(1));
    assert_eq!(verdict_after(&lines, [open(), read(0), deliver(None)]), "share.read-current");
}

#[test]
fn a_deposed_coordinator_may_happen_to_be_right() {
    let lines = deposed_before(read(0));
    assert_eq!(verdict_after(&lines, [unload(), read(0), leader_loads(0)]), "accepted");
}

/// Adds a share group to a trace of transactions, in place of the group coordinator.
fn with_share_group(mut lines: Vec<Line>) -> Vec<Line> {
    lines.retain(|line| !line.event.name().starts_with("group-"));
    for line in &mut lines {
        if let Event::Create { tp: OFFSETS, topic, .. } = &mut line.event {
            *topic = STATE_TOPIC.into();
        }
    }
    let append = json!({"e": "produce", "leader_epoch": 0, "base_offset": 0, "log_end": 1, "acks": 1});
    add(&mut lines, 1, [coordinate(), initialize(), append, open(), read(0), leader_loads(0)]);
    lines
}

#[test]
fn a_group_with_read_committed_gets_no_record_of_an_open_transaction() {
    let lines = with_share_group(abort_until("txn-end"));
    assert_eq!(verdict_after(&lines, [configure("read_uncommitted"), deliver(None)]), "accepted");
    assert_eq!(verdict_after(&lines, [configure("read_committed"), deliver(None)]), "share.read-stable");
    assert_eq!(verdict_after(&lines, [deliver(Some(1))]), "share.read-stable");
}

#[test]
fn a_group_with_read_committed_gets_no_aborted_record() {
    let lines = with_share_group(abort_until("read"));
    assert_eq!(verdict_after(&lines, [configure("read_uncommitted"), deliver(None)]), "accepted");
    assert_eq!(verdict_after(&lines, [configure("read_committed"), deliver(None)]), "share.archives-aborted");
}

/// The coordinator's only replica has an initialisation, a read, and this many resets.
fn with_resets(count: i64) -> Vec<Line> {
    let mut lines = created(STATE_TOPIC);
    add(&mut lines, 1, [coordinate()]);
    let requests = [initialize(), read(0)].into_iter().chain((1..=count).map(reset));
    requests.zip(1..).for_each(|(request, end)| store(&mut lines, request, 0, end));
    lines
}

#[test]
fn states_are_judged_by_the_records_that_survive() {
    let mut lines = with_resets(1);
    cut_power(&mut lines);
    add(&mut lines, 1, [coordinate(), open()]);
    assert!(verdict_after(&lines, [read(1)]).starts_with("the model stores"));
    store(&mut lines, read(0), 2, 2);
    assert_eq!(verdict_after(&lines, [leader_loads(1)]), "no read for this load has found this state");
    assert_eq!(verdict_after(&lines, [leader_loads(0)]), "accepted");
    let skipped = "not checked: whether a share group gets confirmed records again";
    assert_eq!(verdict_after(&lines, [leader_loads(0), deliver(None)]), skipped);
}

#[test]
fn a_long_log_is_judged_unless_it_loses_more_than_the_oracle_keeps() {
    let mut lines = with_resets(1_030);
    assert_eq!(verdict_after(&lines, [coordinate(), read(1_030)]), "accepted");
    cut_power(&mut lines);
    assert_eq!(verdict_after(&lines, [coordinate(), read(0)]), UNKNOWN);
}

#[test]
fn a_loss_after_pruning_or_compaction_is_reported() {
    for removal in [json!({"e": "share-prune", "below": 1}), clean()] {
        let mut lines = with_resets(1);
        add(&mut lines, 1, [removal]);
        cut_power(&mut lines);
        assert_eq!(verdict_after(&lines, [coordinate(), initialize()]), UNKNOWN);
    }
}

#[test]
fn deleted_states_excuse_only_the_next_coordinator() {
    let mut lines = with_resets(1);
    add(&mut lines, 1, [json!({"e": "log-start", "log_start": 3})]);
    assert!(verdict_after(&lines, [read(0)]).starts_with("the model stores"));
    assert_eq!(verdict_after(&lines, [coordinate(), initialize()]), UNKNOWN);
}

#[test]
fn members_that_cannot_be_judged_are_reported() {
    let joins = json!({"e": "share-group", "group": "g", "change": {"member": "m"}, "epoch": 2});
    let mut lines = created("__consumer_offsets");
    add(&mut lines, 1, load(0, 0, None));
    store(&mut lines, joins.clone(), 0, 1);
    add(&mut lines, 1, [json!({"e": "log-start", "log_start": 1}), json!({"e": "group-unload"})]);
    add(&mut lines, 1, load(0, 1, None));
    assert_eq!(verdict_after(&lines, [joins]), "not checked: the members and resets of some share groups");
}
