//! Choosing checks, and expecting failures of single steps.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_wire::{RequestKind, ResponseKind};
use serde_json::json;

use crate::proxy::{self, Proxied};
use crate::support::{PROCESS_TIMEOUT, launch_broker};
use crate::{check, conform, judged, names};

const SCRIPT: &str = "responses.list-offsets";

/// A broker that is off by one in the lookup of time 1005. Once the flag is set, also in that of time 1006.
fn off_by_one() -> (Proxied, Arc<AtomicBool>) {
    let has_regressed = Arc::new(AtomicBool::new(false));
    let flag = has_regressed.clone();
    let proxied = proxy::start(move |request, forward| {
        let time = match &request {
            RequestKind::ListOffsets(lookup) => lookup.topics[0].partitions[0].timestamp,
            _ => 0,
        };
        let mut response = forward(request)?;
        if let ResponseKind::ListOffsets(found) = &mut response
            && (time == 1005 || time == 1006 && flag.load(Ordering::Relaxed))
        {
            found.topics[0].partitions[0].offset += 1;
        }
        Some(response)
    });
    (proxied, has_regressed)
}

#[test]
fn the_written_file_expects_a_step_and_hides_no_later_difference() {
    let ((proxied, has_regressed), dir) = (off_by_one(), tempfile::tempdir().unwrap());
    let file = dir.path().join("known.txt");
    let with = |flag| ["--bootstrap", &proxied.address, "--only", SCRIPT, flag, file.to_str().unwrap()];
    std::fs::write(&file, "# Ours").unwrap();

    judged(1, &with("--write-expected-failures"));
    let written = std::fs::read_to_string(&file).unwrap();
    let line = "responses.list-offsets \"The time of a record in the middle of a batch\" ListOffsets 1-";
    assert!(written.starts_with(&format!("# Ours\n{line}")), "{written}");
    assert!(written.ends_with("  # ListOffsets: offset is 2, not 1\n") && written.lines().count() == 2, "{written}");
    let report = judged(0, &with("--expected-failures"));
    assert_eq!((&check(&report, SCRIPT)["expected"], &report["now_passing"]), (&json!(true), &json!([])));

    has_regressed.store(true, Ordering::Relaxed);
    let report = judged(1, &with("--expected-failures"));
    let examples = check(&report, SCRIPT)["examples"].as_array().unwrap();
    assert!(
        examples.len() == 1 && examples[0]["what"].as_str().unwrap().starts_with("'Between two batches'"),
        "{report:#}"
    );
}

#[test]
fn a_line_for_one_version_expects_no_other_and_a_line_that_passes_is_named() {
    let ((proxied, _), dir) = (off_by_one(), tempfile::tempdir().unwrap());
    let file = dir.path().join("known.txt");
    std::fs::write(&file, "responses ListOffsets 1\nresponses.list-offsets \"The last time\"\n").unwrap();
    let report =
        judged(1, &["--bootstrap", &proxied.address, "--only", SCRIPT, "--expected-failures", file.to_str().unwrap()]);
    assert!(check(&report, SCRIPT)["why"].as_str().unwrap().contains("(ListOffsets 2)"), "{report:#}");
    assert_eq!(report["now_passing"], json!(["answers.list-offsets \"The last time\""]));
}

#[test]
fn a_check_that_is_expected_to_fail_may_time_out() {
    let proxied = proxy::start(|request, forward| {
        if matches!(request, RequestKind::JoinGroup(_)) {
            std::thread::sleep(10 * PROCESS_TIMEOUT);
        }
        // Without the cluster's settings, a join that hangs may only be slow.
        if matches!(request, RequestKind::DescribeConfigs(_)) {
            return Some(ResponseKind::DescribeConfigs(Default::default()));
        }
        forward(request)
    });
    let (dir, slow) = (tempfile::tempdir().unwrap(), "guarantees.groups.classic");
    let file = dir.path().join("known.txt");
    let with = |flag| ["--bootstrap", &proxied.address, "--timeout", "3", "--only", slow, flag, file.to_str().unwrap()];
    judged(3, &with("--write-expected-failures"));
    assert_eq!(check(&judged(0, &with("--expected-failures")), slow)["result"], "not-run");
}

#[test]
fn skip_leaves_checks_out_of_the_run() {
    let broker = launch_broker(&["--listen", "127.0.0.1:0"]);
    let selection = ["--only", "guarantees.lookups", "--skip", "guarantees.lookups.time"];
    let report = judged(0, &[&["--bootstrap", broker.bootstrap()], &selection[..]].concat());
    assert_eq!(
        names(&report, "passed"),
        ["cluster.brokers", "cluster.topics", "guarantees.lookups.ends", "cluster.cleanup"]
    );
    assert_eq!(report["checks"].as_array().unwrap().len(), 4);
}

#[test]
fn list_needs_no_cluster_and_follows_the_selection() {
    let listed = |arguments: &[&str]| {
        let text = String::from_utf8(conform(&[&["--list"], arguments].concat()).stdout).unwrap();
        Vec::from_iter(text.lines().filter_map(|line| Some(line.split_whitespace().next()?.to_owned())))
    };
    assert!(listed(&[]).contains(&SCRIPT.to_owned()));
    assert_eq!(
        listed(&["--only", "guarantees.lookups", "--skip", "guarantees.lookups.time"]),
        ["guarantees.lookups.ends"]
    );
    assert_eq!(
        listed(&["--level", "sim", "--skip", "responses,focused"]),
        ["guarantees", "timed", "differential", "simulations"]
    );
}

#[test]
fn a_skip_that_names_nothing_or_everything_is_refused() {
    for (skip, why) in [
        ("respones", "did you mean responses?"),
        ("cluster.cleanup", "the checks under cluster always run"),
        ("responses,guarantees,security,histories", "leaves nothing to check"),
    ] {
        let output = conform(&["--list", "--skip", skip]);
        assert!(output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains(why), "{output:?}");
    }
}
