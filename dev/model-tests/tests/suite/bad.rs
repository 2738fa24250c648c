//! Tests the corpus of bad traces. Each comes from a broker without one rule, and must be rejected for the id in its
//! name.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_model::check::{Planned, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Oracle, Rules, UNDETECTABLE, judge, undetectable};
use bellwether_trace::{Line, Rule};

pub fn corpus() -> Vec<(String, Vec<u8>)> {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/traces/bad");
    let mut paths: Vec<PathBuf> = fs::read_dir(dir).unwrap().map(|e| e.unwrap().path()).collect();
    paths.sort();
    let id = |p: &PathBuf| p.file_name().unwrap().to_string_lossy().trim_end_matches(".ndjson").to_string();
    paths.iter().map(|p| (id(p), fs::read(p).unwrap())).collect()
}

#[test]
fn each_bad_trace_is_rejected_for_the_id_in_its_name() {
    for (id, text) in corpus() {
        let verdict = judge(&runs_of(&[(PathBuf::from(&id), text)])[0], Rules::ALL);
        let rejected = verdict.rejected_at.unwrap_or_else(|| panic!("{id} is accepted"));
        println!("{id}: line {} of {}, {}: {}", rejected.line, verdict.files[0].1 + 1, rejected.event, rejected.why);
        assert_eq!(rejected.id.as_deref(), Some(id.as_str()), "line {}: {}", rejected.line, rejected.why);
        assert!(!rejected.last_state.is_empty() && !rejected.exchange.is_empty());
    }
}

#[test]
fn every_rule_with_a_caught_mutant_has_a_bad_trace_or_is_listed_as_untold() {
    let have: BTreeSet<String> = corpus().into_iter().map(|(id, _)| id).collect();
    for (rule, why) in UNDETECTABLE {
        assert!(!why.is_empty() && !have.contains(rule.id()), "{rule}: a bad trace exists");
        assert!(planned(*rule).is_some_and(|m| caught(&m)), "{rule}: no trace is expected for it");
    }
    for rule in Rule::ALL.iter().filter(|rule| is_traced(**rule)) {
        if planned(*rule).is_some_and(|m| caught(&m)) && undetectable(*rule).is_none() {
            assert!(have.contains(rule.id()), "no bad trace for {rule}");
        }
    }
}

/// Whether traces cover the rule.
pub fn is_traced(rule: Rule) -> bool {
    matches!(rule.judge(), bellwether_trace::Judge::Model | bellwether_trace::Judge::ModelAlone)
}

fn caught(mutant: &Planned) -> bool {
    matches!(mutant.expected, ExpectedResult::Caught(_))
}

/// Replaces every number in an event by extreme ones, one at a time.
pub fn with_extremes(value: &serde_json::Value, out: &mut Vec<serde_json::Value>) {
    use serde_json::{Value, json};
    match value {
        Value::Number(_) => {
            out.extend([
                json!(i64::MAX),
                json!(i64::MIN),
                json!(u32::MAX),
                json!(i32::MAX),
                json!(i32::MIN),
                json!(-1),
            ]);
        }
        Value::Array(items) => {
            for (i, item) in items.iter().enumerate() {
                let mut changed = Vec::new();
                with_extremes(item, &mut changed);
                out.extend(changed.into_iter().map(|new| {
                    let mut items = items.clone();
                    items[i] = new;
                    Value::Array(items)
                }));
            }
        }
        Value::Object(fields) => {
            for (key, field) in fields {
                let mut changed = Vec::new();
                with_extremes(field, &mut changed);
                out.extend(changed.into_iter().map(|new| {
                    let mut fields = fields.clone();
                    fields.insert(key.clone(), new);
                    Value::Object(fields)
                }));
            }
        }
        _ => {}
    }
}

/// Removes the fields set by clients, which may be any number or missing.
fn without_clients(mut line: serde_json::Value) -> serde_json::Value {
    if let Some(fields) = line.as_object_mut() {
        fields.remove("producer");
        if fields.get("e").is_some_and(|e| e == "read") {
            fields.remove("leader_epoch");
            fields.remove("last_fetched_epoch");
        }
        if fields.get("e").is_some_and(|e| e == "group-subscribe") {
            fields.remove("generation");
        }
    }
    line
}

#[test]
#[ignore = "slow: validates each trace many times"]
fn extreme_numbers_are_rejected_without_a_panic() {
    reject_extremes(59);
}

mod deep {
    #[test]
    #[ignore = "slow: validates each trace many times"]
    fn more_extreme_numbers_are_rejected_without_a_panic() {
        super::reject_extremes(5);
    }
}

/// Tries every `nth` extreme number in the bad traces.
fn reject_extremes(nth: usize) {
    let mut judged = 0;
    // These traces repeat each other's events, and the next tests cover those events.
    let is_covered = |id: &str| ["txn.", "quorum.", "share."].iter().any(|start| id.starts_with(start));
    for (id, text) in corpus().into_iter().filter(|(id, _)| !is_covered(id)) {
        let lines: Vec<&str> = std::str::from_utf8(&text).unwrap().lines().collect();
        // A run that is accepted so far, followed by a line with an extreme number.
        for (at, line) in lines.iter().enumerate().skip(1) {
            let mut changed = Vec::new();
            let line = serde_json::from_str(line).unwrap();
            with_extremes(&line, &mut changed);
            let known = without_clients(line);
            for value in changed.into_iter().skip(at % nth).step_by(nth) {
                let new = value.to_string();
                let mut all = lines.clone();
                all[at] = &new;
                let text = format!("{}\n", all.join("\n")).into_bytes();
                let accepted = judge(&runs_of(&[(PathBuf::from(&id), text)])[0], Rules::ALL).accepted;
                assert!(!accepted || without_clients(value.clone()) == known, "{id}: {new}");
                judged += 1;
            }
        }
    }
    println!("{judged} judged");
}

#[test]
fn extreme_numbers_in_transactions_cause_no_panic() {
    judge_with_extremes("transactions", "txn-");
}

#[test]
fn extreme_numbers_in_the_quorum_cause_no_panic() {
    judge_with_extremes("quorum", "quorum-");
}

#[test]
fn extreme_numbers_in_share_groups_cause_no_panic() {
    ["shares", "share-group"].into_iter().for_each(|trace| judge_with_extremes(trace, "share-"));
}

/// Puts extreme numbers into the events of a good trace whose names have this prefix.
fn judge_with_extremes(trace: &str, prefix: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../conformance/traces/good/{trace}.ndjson"));
    let run = runs_of(&[(path.clone(), fs::read(path).unwrap())]).remove(0).unwrap();
    let (lines, mut oracle, mut rejected) = (&run.files[0].lines, Oracle::default(), 0);
    for (at, line) in lines.iter().enumerate() {
        let mut changed = Vec::new();
        if line.event.name().starts_with(prefix) {
            with_extremes(&serde_json::to_value(&line.event).unwrap(), &mut changed);
        }
        for event in changed.into_iter().filter_map(|value| serde_json::from_value(value).ok()) {
            let (mut oracle, extreme) = (oracle.clone(), Line { event, ..line.clone() });
            let mut rest = [&extreme].into_iter().chain(&lines[at + 1..]).take(40);
            rejected += usize::from(rest.any(|line| oracle.step(0, line).is_err()));
        }
        oracle.step(0, line).unwrap();
    }
    assert!(rejected > 0);
}
