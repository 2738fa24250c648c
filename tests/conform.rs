//! `bellwether conform`: a seed always gives the same files, and reports describe the run.

mod support;

use std::path::Path;
use std::process::Output;

use crate::support::bellwether;

fn conform(arguments: &[&str]) -> Output {
    bellwether(["conform"].iter().chain(arguments))
}

#[test]
fn a_seed_always_gives_the_same_trace_and_the_oracle_accepts_it() {
    let dir = tempfile::tempdir().unwrap();
    let run = |name: &str| {
        let out = dir.path().join(name);
        let output = conform(&["--level", "sim", "--seeds", "1", "--seed", "7", "--out", out.to_str().unwrap()]);
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
        let files: Vec<_> = std::fs::read_dir(&out).unwrap().map(|file| file.unwrap().file_name()).collect();
        assert_eq!(files, ["seed-7.ndjson"]);
        std::fs::read(out.join("seed-7.ndjson")).unwrap()
    };
    let first = run("a");
    assert_eq!(first, run("b"));
    let kept: &Path = &dir.path().join("a/seed-7.ndjson");
    let judged = bellwether([Path::new("validate"), kept]);
    assert!(judged.status.success(), "{}", String::from_utf8_lossy(&judged.stdout));
}

#[test]
fn a_shard_runs_its_part_of_the_seeds() {
    let output = conform(&["--seeds", "3", "--shard", "2/3", "--lasts", "300", "--light", "--format", "json"]);
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&report["runs"], &report["ok"], &report["level"]), (&1.into(), &true.into(), &"sim".into()));
    assert!(report["simulated_seconds"].as_f64().unwrap() > 0.3 && report["events"].as_u64().unwrap() > 10);
}

#[test]
fn the_report_counts_transactions() {
    let output = conform(&["--transactions", "--seed", "3", "--lasts", "2000", "--format", "json"]);
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let counted = ["committed", "aborted"].map(|name| report["transactions"][name].as_u64() > Some(0));
    assert!(output.status.success() && counted == [true; 2], "{report:#}");
}

#[test]
fn usage_errors_exit_with_2() {
    for wrong in [&["--shard", "3/2"][..], &["--seeds", "0"], &["--level", "moon"], &["--mutant", "no.such-rule"]] {
        assert_eq!(conform(wrong).status.code(), Some(2), "{wrong:?}");
    }
}

#[test]
#[cfg(feature = "mutants")]
fn the_day_that_detects_a_mutant_is_kept() {
    let (dir, rule) = (tempfile::tempdir().unwrap(), "acks.all-high-watermark");
    assert!(conform(&["--mutant", rule, "--light", "--out", dir.path().to_str().unwrap()]).status.success());
    let judged = bellwether([Path::new("validate"), &dir.path().join(format!("{rule}.ndjson"))]);
    assert_eq!(judged.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&judged.stdout).contains(rule));
}
