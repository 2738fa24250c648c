//! `bellwether guarantees` and `lint` from outside. This file has explorations that are cut short, and the page options.
//!
//! A separate step of the gate checks that the page is up to date, because that needs an optimised build.

mod baseline;
mod examples;
mod lint;
mod own;
#[path = "../support/mod.rs"]
mod support;

use std::process::Output;

use serde_json::Value;

use crate::support::bellwether;

fn guarantees(args: &[&str]) -> Output {
    bellwether(["guarantees"].iter().chain(args))
}

#[test]
fn a_table_cut_short_exits_with_3_and_is_not_written() {
    let dir = tempfile::tempdir().unwrap();
    let page = dir.path().join("page.md");
    let out = guarantees(&["--format", "json", "--max-seconds", "0", "--write", page.to_str().unwrap()]);
    let table: Value = serde_json::from_slice(&out.stdout).unwrap();
    assert_eq!((out.status.code(), &table["command"], &table["ok"]), (Some(3), &"guarantees".into(), &false.into()));
    assert!(!page.exists() && !out.stderr.is_empty());
    let rows = table["rows"].as_array().unwrap();
    assert_eq!(rows.len(), 96);
    for row in rows {
        let null = |key: &str| row[key].is_null();
        assert!(null("duplicate") && null("reorder") && null("lose") && null("reread") && null("witness"), "{row}");
        assert!(row["complete"] == false && row["distinct"].is_u64(), "{row}");
    }
    let idempotent = rows.iter().filter(|r| r["config"]["idempotence"] == true);
    assert!(idempotent.clone().all(|r| r["config"]["acks"] == "all") && idempotent.count() == 24);
    let last = rows.iter().find(|r| r["config"]["acks"] == "all" && r["config"]["election"] == "clean-elr").unwrap();
    assert_eq!((&last["config"]["min_insync_replicas"], &last["config"]["lossy_crashes"]), (&1.into(), &0.into()));
    assert!(rows.iter().all(|row| row["config"]["crashes_with_data_loss"] == row["config"]["lossy_crashes"]));
}

#[test]
fn a_missing_page_is_a_usage_error_before_anything_is_explored() {
    let out = guarantees(&["--check", "no/such/page.md"]);
    assert_eq!((out.status.code(), out.stdout.len()), (Some(2), 0));
    assert!(String::from_utf8_lossy(&out.stderr).contains("no/such/page.md"));
    assert_eq!(guarantees(&["--check", "a", "--write", "b"]).status.code(), Some(2));
}

#[test]
fn rows_about_transactions_that_are_cut_short_never_say_never() {
    let out = guarantees(&["transactions", "--format", "json", "--max-seconds", "0"]);
    let table: Value = serde_json::from_slice(&out.stdout).unwrap();
    assert_eq!((out.status.code(), &table["ok"]), (Some(3), &false.into()));
    let rows = table["transactions"].as_array().unwrap();
    assert_eq!((rows.len(), table["rows"].as_array().unwrap().len()), (96, 0));
    let first = serde_json::json!({
        "transaction_version": 2, "commit": "in-transaction", "isolation": "read_committed", "fault": "failover"
    });
    assert_eq!(rows[0]["config"], first);
    assert!(rows.iter().all(|row| ["lost", "duplicated", "torn"].iter().all(|key| row.get(key) == Some(&Value::Null))));

    let text = String::from_utf8(guarantees(&["transactions", "--max-seconds", "0"]).stdout).unwrap();
    let (answers, on_kafka) = text.split_once("For coordinator failovers").unwrap();
    assert!(answers.contains("lost?, duplicated?, torn?") && !answers.contains("never"), "{text}");
    assert!(on_kafka.contains("deposed-coordinator.md"), "{text}");
    assert!(text.starts_with("INCOMPLETE: "), "{text}");
}
