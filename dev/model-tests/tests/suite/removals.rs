//! Tests the event `discard-log`: when a broker may delete a log that it has kept through its removal.

use std::path::PathBuf;

use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Rules, judge};
use serde_json::{Value, json};

const TP: &str = "AAAAAAAAAAAAAAAAAAAABw:0";

/// The steps of the bad trace of `compaction.discard-old-log`, in three parts. In the first, broker 2 copies two records.
/// The second removes it and adds it again. The third is the `apply` in which it keeps them.
fn parts() -> (Vec<Value>, Vec<Value>, Value) {
    let text = include_str!("../../../../conformance/traces/bad/compaction.discard-old-log.ndjson");
    let mut copies: Vec<Value> = text.lines().skip(1).map(|line| serde_json::from_str(line).unwrap()).collect();
    let rest = copies.split_off(copies.len() - 4);
    (copies, rest[..2].to_vec(), rest[2].clone())
}

/// Why the oracle rejects these steps, if it does.
fn rejection(parts: &[&[Value]]) -> Option<String> {
    let mut steps = parts.concat();
    steps.push(json!({"n": 1, "e": "end", "events": steps.len()}));
    let mut text = json!({"format": 2, "run": "r", "nodes": [1, 2, 100]}).to_string() + "\n";
    for (at, mut step) in steps.into_iter().enumerate() {
        (step["s"], step["l"]) = (at.into(), (at + 1).into());
        text += &format!("{step}\n");
    }
    judge(&runs_of(&[(PathBuf::from("r"), text.into_bytes())])[0], Rules::ALL).rejected_at.map(|rejected| rejected.why)
}

fn discard() -> Value {
    json!({"n": 2, "e": "discard-log", "tp": TP})
}

fn restart() -> Value {
    let log = json!({"tp": TP, "log_end": 2, "high_watermark": 2, "epochs": [{"epoch": 0, "start": 0}]});
    json!({"n": 2, "e": "start", "logs": [log]})
}

#[test]
fn a_running_broker_discards_its_log_only_after_a_removal() {
    let (copies, reassigns, keeps) = parts();
    let mut is_empty = keeps.clone();
    (is_empty["log_end"], is_empty["high_watermark"]) = (0.into(), 0.into());
    assert_eq!(rejection(&[&copies, &reassigns, &[discard(), is_empty]]), None);
    assert!(
        rejection(&[&copies, &reassigns, &[discard(), keeps]]).is_some_and(|why| why.contains("in the model it is 0"))
    );
    assert!(rejection(&[&copies, &[discard()]]).is_some_and(|why| why.contains("was not removed")));
}

#[test]
fn a_restarted_broker_discards_its_log_only_outside_the_isr() {
    let (copies, reassigns, _) = parts();
    assert_eq!(rejection(&[&copies, &reassigns, &[restart(), discard()]]), None);
    assert!(rejection(&[&copies, &[restart(), discard()]]).is_some_and(|why| why.contains("its log is needed")));
}

#[test]
fn a_broker_that_cannot_delete_its_old_log_is_unfenced_without_having_applied_anything() {
    let (copies, reassigns, _) = parts();
    let register =
        json!({"n": 100, "e": "register", "broker": 2, "broker_epoch": 8, "metadata_offset": 8, "changes": []});
    let unfence = json!({"n": 100, "e": "unfence", "broker": 2, "metadata_offset": 9, "changes": []});
    assert_eq!(rejection(&[&copies, &reassigns, &[restart(), register, unfence]]), None);
}

#[test]
fn a_broker_may_keep_its_log_if_the_trace_shows_no_cleaner() {
    let (mut copies, reassigns, keeps) = parts();
    copies.retain(|step| !step["e"].as_str().unwrap().starts_with("clean"));
    assert_eq!(rejection(&[&copies, &reassigns, &[keeps]]), None);
}
