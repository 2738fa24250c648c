//! `conform --level sim`: a seed always gives the same files, and reports describe the run.

use std::path::Path;

use bellwether_sim::conform::Part;

use crate::conform;
use crate::support::bellwether;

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
fn parts_are_selected_by_their_names_or_their_ids() {
    // The shard has no seed, so nothing runs under these names.
    let none =
        conform(&["--only", "promises,timed,differential,focused,simulations", "--seeds", "1", "--shard", "2/2"]);
    let first =
        "INCOMPLETE, so nothing is claimed: this shard has none of the seeds of guarantees, timed, differential";
    assert!(none.status.code() == Some(3) && none.stdout.starts_with(first.as_bytes()), "{none:?}");
    assert_eq!(Part::named("answers"), Some(Part::Responses));

    let report = crate::json(&conform(&["--only", "differential", "--seed", "4", "--format", "json"]));
    let check = crate::check(&report, "differential, seed 4");
    assert_eq!((&check["id"], &check["result"]), (&"differential, seed 4".into(), &"passed".into()));
    assert_eq!(check["again"], "bellwether conform --only differential --seed 4");
}

#[test]
fn usage_errors_exit_with_2() {
    for wrong in [
        &["--shard", "3/2"][..],
        &["--seeds", "0"],
        &["--level", "moon"],
        &["--mutant", "no.such-rule"],
        &["--only", "3"],
        &["--seed", "1", "--only", "histories"],
        &["--seconds", "3"],
        &["--kill-cmd", "true", "--start-cmd", "true"],
        &["--level", "cluster", "--seeds", "3"],
        &["--level", "cluster", "--only", "everything"],
        &["--html", "no/such/folder/page.html"],
    ] {
        assert_eq!(conform(wrong).status.code(), Some(2), "{wrong:?}");
    }
}

#[test]
#[cfg(any(debug_assertions, feature = "mutants"))]
fn the_simulation_that_detects_a_mutant_is_kept() {
    let (dir, rule) = (tempfile::tempdir().unwrap(), "acks.all-high-watermark");
    assert!(conform(&["--mutant", rule, "--light", "--out", dir.path().to_str().unwrap()]).status.success());
    let judged = bellwether([Path::new("validate"), &dir.path().join(format!("{rule}.ndjson"))]);
    assert_eq!(judged.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&judged.stdout).contains(rule));
}

#[test]
fn a_passing_run_names_its_faults_in_each_report() {
    let dir = tempfile::tempdir().unwrap();
    let [xml, page] = ["report.xml", "report.html"].map(|name| dir.path().join(name).to_str().unwrap().to_owned());
    let output = conform(&["--restarts", "--seeds", "2", "--lasts", "2000", "--junit", &xml, "--html", &page]);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success() && text.lines().any(|line| line.starts_with("  faults: ") && line.contains("kills (")),
        "{text}"
    );
    assert!(text.starts_with("No failure in 2 simulations ("), "{text}");
    assert!(std::fs::read_to_string(xml).unwrap().contains(r#"tests="2""#));
    let page = std::fs::read_to_string(page).unwrap();
    assert!(["fault", "leader", "operations"].iter().all(|class| page.contains(&format!("class=\"{class}\""))));
}

#[test]
#[cfg(any(debug_assertions, feature = "mutants"))]
fn a_failed_simulation_shrinks_to_a_few_faults_and_its_command_repeats_it() {
    let report =
        |arguments: &[&str]| crate::json(&conform(&[arguments, &["--format", "json"]].concat()))["mutants"][0].clone();
    let caught = report(&["--mutant", "fetch.leader-epoch", "--light"]);
    assert!(caught["smallest"]["faults"].as_u64().is_some_and(|faults| faults <= 5), "{caught:#}");
    let again: Vec<&str> = caught["smallest"]["again"].as_str().unwrap().split(' ').skip(2).collect();
    assert!(again.contains(&"--only"), "{again:?}");
    assert_eq!(report(&again)["runs"], 1);
}

#[cfg(debug_assertions)]
#[test]
fn an_unoptimised_build_runs_a_fifth_of_the_seeds_and_says_so() {
    let output = conform(&["--skip", "responses,timed,differential,focused,simulations"]);
    let plan = String::from_utf8(output.stderr).unwrap();
    assert!(plan.contains("in 1 run: guarantees. This build is unoptimised, so it runs only a fifth"), "{plan}");

    let plan = String::from_utf8(conform(&["--only", "guarantees"]).stderr).unwrap();
    assert_eq!(plan, "Checking simulated clusters in 2 runs: guarantees.\n");
}
