//! The program `bellwether-check` from outside. `tests/check.rs` in the workspace's root tests what it shares with
//! `bellwether check`.

use std::process::{Command, Output};

fn check(arguments: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_bellwether-check")).args(arguments.split_whitespace()).output().unwrap()
}

#[test]
fn the_command_of_the_readme_prints_its_counterexample() {
    let block = |start| include_str!("../../../README.md").split_once(start).unwrap().1.split_once("```").unwrap().0;
    let output = check(&block("$ cargo run --bin bellwether-check --").replace('\\', ""));
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(1), "{printed}");
    let conclusion = block("```text\n").lines().next().unwrap();
    assert!(printed.contains(conclusion), "{printed}");
}

#[test]
fn an_unknown_model_is_wrong_usage() {
    let output = check("nonsense");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).starts_with("error: "), "{output:?}");
}
