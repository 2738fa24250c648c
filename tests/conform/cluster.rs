//! `conform --level cluster`: our processes under the suite's load, with their traces.

use crate::{check, judged, names};

#[test]
#[ignore = "slow: runs the suite on a real cluster"]
fn nodes_are_killed_stopped_and_paused_and_their_traces_are_accepted() {
    let report = judged(0, &["--level", "cluster", "--only", "histories.nodes", "--seconds", "1"]);
    assert_eq!(names(&report, "passed").len(), 9, "{report:#}");
    assert_eq!(report["histories"][0]["faults"], serde_json::json!({"kills": 1, "clean stops": 1, "pauses": 1}));
    assert!(check(&report, "cluster.traces")["why"].as_str().unwrap().ends_with("events of 8 processes accepted"));
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: runs the suite on a real cluster"]
    #[cfg(any(debug_assertions, feature = "mutants"))]
    fn a_mutant_is_rejected_and_its_files_are_kept() {
        let (dir, rule) = (tempfile::tempdir().unwrap(), "acks.all-high-watermark");
        let out = dir.path().to_str().unwrap();
        let report = judged(
            1,
            &[
                "--level",
                "cluster",
                "--only",
                "histories.calm.records",
                "--seconds",
                "1",
                "--mutant",
                rule,
                "--out",
                out,
            ],
        );
        assert!(
            check(&report, "cluster.traces")["why"].as_str().unwrap().contains(rule) && report["kept"] == out,
            "{report:#}"
        );
    }

    #[test]
    #[ignore = "slow: runs the suite on a real cluster"]
    fn an_upgrade_replaces_each_process_by_this_program() {
        let dir = tempfile::tempdir().unwrap();
        let (old, starts) = (dir.path().join("old"), dir.path().join("starts"));
        let script =
            format!("#!/bin/sh\necho >> '{}'\nexec '{}' \"$@\"\n", starts.display(), crate::support::BELLWETHER);
        // Another process writes the script. If this process had it open for writing, running it could fail with ETXTBSY.
        crate::support::run(
            std::process::Command::new("sh")
                .args(["-c", r#"printf %s "$1" > "$0" && chmod 755 "$0""#])
                .arg(&old)
                .arg(script),
        );
        let report = judged(
            0,
            &[
                "--level",
                "cluster",
                "--only",
                "histories.upgrade",
                "--seconds",
                "2",
                "--upgrade-from",
                old.to_str().unwrap(),
            ],
        );
        assert_eq!(
            (std::fs::read(starts).unwrap().len(), &report["histories"][0]["faults"]["upgraded nodes"]),
            (6, &6.into())
        );
        assert!(check(&report, "cluster.traces")["why"].as_str().unwrap().ends_with("events of 12 processes accepted"));
    }
}
