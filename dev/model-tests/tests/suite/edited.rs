//! Tests what the oracle makes of traces that are written or edited by hand, where no mutant of the core gives them.

mod losses;
mod responses;
mod shares;
mod transactions;

use bellwether_model_tests::scenarios::{OFFSETS, record};
use bellwether_oracle::Oracle;
use bellwether_trace::{Event, Line, NodeId, TopicId, TopicPartition};
use serde_json::{Value, json};

/// The partition that the group reads.
const INPUT: TopicPartition = TopicPartition { topic: TopicId(20), partition: 0 };

/// "accepted", what was not checked, or the id of the rejection, or else its reason.
fn verdict(lines: &[Line]) -> String {
    let mut oracle = Oracle::default();
    for line in lines {
        if let Err(rejection) = oracle.step(0, line) {
            println!("{line:?}: {}", rejection.why);
            return rejection.id.map_or(rejection.why, String::from);
        }
    }
    let skipped = Vec::from_iter(oracle.coverage().unchecked.iter().map(|unchecked| unchecked.what));
    if skipped.is_empty() { "accepted".into() } else { format!("not checked: {}", skipped.join("; ")) }
}

/// An event as a trace has it. Unless it names a partition, it is about the coordinator's.
fn event(mut fields: Value) -> Event {
    fields.as_object_mut().unwrap().entry("tp").or_insert(json!(OFFSETS));
    serde_json::from_value(fields).unwrap()
}

fn add(lines: &mut Vec<Line>, node: NodeId, events: impl IntoIterator<Item = Value>) {
    events.into_iter().for_each(|fields| record(lines, node, event(fields)));
}

/// The verdict after these further events of node 1.
fn verdict_after(lines: &[Line], events: impl IntoIterator<Item = Value>) -> String {
    let mut lines = lines.to_vec();
    add(&mut lines, 1, events);
    verdict(&lines)
}

fn offsets(offset: i64) -> Value {
    json!([{"partition": INPUT, "offset": offset}])
}

fn commit(offset: i64) -> Value {
    json!({"e": "offset-commit", "group": "g", "epoch": -1, "offsets": offsets(offset)})
}

fn fetch(offset: i64, end: i64) -> Value {
    json!({"e": "offset-fetch", "group": "g", "end": end, "offsets": offsets(offset)})
}

/// A group coordinator loads a log in which it finds this offset, or no group.
fn load(leader_epoch: i32, log_end: i64, offset: Option<i64>) -> [Value; 2] {
    let groups = Vec::from_iter(offset.map(|offset| json!({"group": "g", "epoch": 0, "offsets": offsets(offset)})));
    let loaded = json!({"e": "group-load", "leader_epoch": leader_epoch, "log_end": log_end, "groups": groups});
    [loaded, json!({"e": "group-owners"})]
}

fn hold() -> Value {
    json!({"e": "coordinator-hold", "response": 7})
}

fn release() -> Value {
    json!({"e": "coordinator-release", "response": 7})
}

/// The state of a transactional id without a transaction.
fn idle(epoch: i16) -> Value {
    json!({"producer": {"id": 1, "epoch": epoch}, "phase": "empty"})
}

fn init(epoch: i16) -> Value {
    json!({"e": "txn-init", "id": "a", "outcome": {"stores": idle(epoch)}})
}

fn stored() -> Value {
    json!({"e": "txn-stored", "id": "a"})
}

/// A transaction coordinator loads a log in which it finds this state, or no transactional id.
fn load_state(leader_epoch: i32, log_end: i64, state: Option<Value>) -> Value {
    let transactions = Vec::from_iter(state.map(|state| json!({"id": "a", "state": state})));
    json!({"e": "txn-load", "leader_epoch": leader_epoch, "log_end": log_end, "transactions": transactions})
}
