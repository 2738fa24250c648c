//! `bellwether conform`, at each of its levels.

mod anomalies;
mod cluster;
mod expected;
mod late_brokers;

mod outside;
mod proxy;
mod report;
mod scripts;
mod signals;
mod simulations;
#[path = "../support/mod.rs"]
mod support;

use std::process::Output;

use serde_json::Value;

fn conform(arguments: &[&str]) -> Output {
    support::bellwether(["conform"].iter().chain(arguments))
}

#[track_caller]
fn json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

/// Runs the suite on a real cluster, and returns its report. It must exit with this code.
#[track_caller]
fn judged(code: i32, arguments: &[&str]) -> Value {
    let output = conform(&[arguments, &["--format", "json"]].concat());
    let report = json(&output);
    let others: Vec<&Value> =
        report["checks"].as_array().unwrap().iter().filter(|check| check["result"] != "passed").collect();
    assert_eq!(
        (output.status.code(), report["ok"] == true),
        (Some(code), code == 0),
        "{:#}",
        Value::from_iter(others.into_iter().cloned())
    );
    report
}

/// The names of the checks with this result.
fn names<'a>(report: &'a Value, result: &str) -> Vec<&'a str> {
    let checks = report["checks"].as_array().unwrap().iter().filter(|check| check["result"] == result);
    checks.map(|check| check["name"].as_str().unwrap()).collect()
}

fn check<'a>(report: &'a Value, name: &str) -> &'a Value {
    report["checks"].as_array().unwrap().iter().find(|check| check["name"] == name).unwrap()
}
