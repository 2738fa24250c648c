//! `bellwether check` from outside: its JSON, its exit codes and its text output.

mod support;

use std::process::Output;

use serde_json::Value;

use crate::support::bellwether;

fn check(args: &[&str]) -> Output {
    bellwether(["check"].iter().chain(args))
}

fn json(args: &[&str]) -> (Value, Option<i32>) {
    let out = check(&[args, &["--format", "json"]].concat());
    (serde_json::from_slice(&out.stdout).unwrap(), out.status.code())
}

#[test]
fn a_complete_exploration_exits_with_0_and_reports_all_figures() {
    let (report, code) = json(&["replication", "--bound", "elections=1", "records=1"]);
    assert_eq!((code, &report["command"], &report["ok"]), (Some(0), &"check".into(), &true.into()));
    let model = &report["models"][0];
    for key in ["distinct", "generated", "depth", "peak_bytes"] {
        assert!(model[key].as_u64().is_some_and(|n| n > 0), "{key}: {model}");
    }
    assert!(model["seconds"].is_f64() && model["collision_probability"].is_f64() && model["complete"] == true);
    assert_eq!((&model["bound"]["elections"], &model["bound"]["reads"]), (&1.into(), &true.into()));
    assert!(model["actions"]["elect"].as_u64().is_some_and(|n| n > 0));
    let property = |id: &str| model["properties"].as_array().unwrap().iter().find(|p| p["id"] == id).unwrap().clone();
    assert_eq!(property("replication.strong-isr")["result"], "holds");
    assert_eq!(property("replication.convergence")["kind"], "convergence");
    let witness = property("replication.truncation-happens");
    assert_eq!(witness["steps"].as_array().unwrap().len() as u64, witness["depth"].as_u64().unwrap());
}

#[test]
fn a_mutant_is_reported_with_the_invariant_it_breaks() {
    let (report, code) = json(&["--mutant", "truncate.by-epoch"]);
    let mutant = &report["models"][0]["mutants"][0];
    assert_eq!(code, Some(0));
    assert_eq!((&mutant["rule"], &mutant["explained"]), (&"truncate.by-epoch".into(), &Value::Null));
    assert_eq!(mutant["caught_by"], "replication.strong-isr");
    let text = String::from_utf8(check(&["--mutant", "truncate.by-epoch"]).stdout).unwrap();
    assert!(text.contains("broker 0: high watermark 0 → 1") && text.contains("1 caught"), "{text}");
}

#[test]
fn an_exploration_cut_short_exits_with_3_and_claims_that_nothing_holds() {
    let (report, code) = json(&["--bound", "elections=1", "shrinks=1", "--max-memory", "1M"]);
    assert_eq!((code, &report["ok"], &report["models"][0]["complete"]), (Some(3), &false.into(), &false.into()));
    assert!(!report.to_string().contains("\"holds\""));
}

#[test]
fn usage_errors_exit_with_2() {
    for args in [&["raft"][..], &["--bound", "nonsense=1"], &["--bound", "records"], &["--mutant", "no.rule"]] {
        assert_eq!(check(args).status.code(), Some(2), "{args:?}");
    }
}

#[test]
fn the_steps_of_the_findings_and_the_tour_are_those_that_their_commands_print() {
    for page in [
        include_str!("../specs/reassignment.md"),
        include_str!("../specs/findings/request-twice.md"),
        include_str!("../docs/checking.md"),
    ] {
        let block = |start| page.split_once(start).and_then(|(_, rest)| rest.split_once("```")).unwrap().0;
        let command = block("```console\n$ bellwether check");
        let args: Vec<&str> = command.split_whitespace().filter(|word| *word != "\\").collect();
        let printed = String::from_utf8(check(&args).stdout).unwrap();
        let steps = |text: &str| -> Vec<String> {
            let is_step = |line: &&str| line.split_once(". ").is_some_and(|(number, _)| number.parse::<u8>().is_ok());
            text.lines().map(str::trim).filter(is_step).map(str::to_owned).collect()
        };
        let shown = steps(block("```text\n"));
        assert!(!shown.is_empty());
        assert_eq!(shown, steps(&printed), "{command}");
    }
}
