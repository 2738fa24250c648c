//! The TLA+ specification mentions every rule and key.

use std::fs;

use crate::files::root;

/// Runs `compare.py --names`, which fails if the TLA+ specification lacks a rule or a key of the bound. It needs no
/// TLC, so the gate can run it.
fn compare_names(model: &str, script: &str) -> std::process::Output {
    std::process::Command::new("python3")
        .args([script, "--names", "--model", model, "--engine", env!("CARGO_BIN_EXE_bellwether")])
        .current_dir(root())
        .output()
        .expect("python3 starts")
}

#[test]
fn the_tla_specification_mentions_every_rule_and_bound() {
    let out = compare_names("replication", "specs/tla/compare.py");
    assert!(out.status.success(), "{}", String::from_utf8_lossy(&out.stderr));
}

#[test]
fn rules_and_bounds_missing_from_the_tla_specification_are_reported() {
    let (dir, folder) = (tempfile::tempdir().unwrap(), root().join("specs/tla"));
    // The script looks for its files in its own folder.
    for entry in fs::read_dir(&folder).unwrap().map(Result::unwrap) {
        fs::copy(entry.path(), dir.path().join(entry.file_name())).unwrap();
    }
    let script = dir.path().join("compare.py");
    let text = fs::read_to_string(&script).unwrap();
    for name in ["shutdown.leaves-isr", "spares"] {
        let line = format!("        \"{name}\":");
        let shorter: String =
            text.lines().filter(|l| !l.trim_start().starts_with(line.trim())).map(|l| format!("{l}\n")).collect();
        assert_ne!(shorter.lines().count(), text.lines().count(), "{name} is not a line of its own");
        fs::write(&script, shorter).unwrap();
        let out = compare_names("replication", script.to_str().unwrap());
        let stderr = String::from_utf8_lossy(&out.stderr).into_owned();
        assert!(out.status.code() == Some(2) && stderr.contains(name), "{stderr}");
    }
}
