//! The program `bellwether-check` from outside. `tests/check.rs` in the workspace's root tests what it shares with
//! `bellwether check`.

use std::process::{Command, Output};

fn check(arguments: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_bellwether-check")).args(arguments.split_whitespace()).output().unwrap()
}

#[test]
fn a_loss_on_kafka_is_printed_and_exits_with_1() {
    let output = check("--as kafka-4.4 --breaks acks.all-is-durable");
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(1), "{printed}");
    let conclusion = "Broker 1 leads, and lacks record 0, which was acknowledged with acks=all.";
    assert!(printed.contains(conclusion), "{printed}");
}

#[test]
fn an_unknown_model_is_wrong_usage() {
    let output = check("nonsense");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).starts_with("error: "), "{output:?}");
}
