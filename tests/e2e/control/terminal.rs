//! What follows the ready line on a terminal, and only there.

use std::process::Command;

use serde_json::Value;

use crate::support::BELLWETHER;

/// Runs a broker until it is ready. Each of its two outputs is a "terminal" or a "pipe". Returns what each received.
fn outputs(stdout: &str, stderr: &str, flags: &[&str]) -> [String; 2] {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/e2e/control/terminal.py");
    let mut command = Command::new("python3");
    command.args([script, stdout, stderr, BELLWETHER, "broker", "--listen", "127.0.0.1:0", "--until-stdin-closes"]);
    let output = command.args(flags).env_remove("RUST_LOG").output().unwrap();
    let json: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    let [stdout, stderr] = [0, 1].map(|at| json[at].as_str().unwrap().replace("\r\n", "\n"));
    let without_note = stderr.split_inclusive('\n').filter(|line| !line.starts_with("note: this build is unoptimised"));
    [stdout, without_note.collect()]
}

/// The value of a field of the ready line, which must be the only line.
fn field<'a>(stdout: &'a str, name: &str) -> &'a str {
    assert!(stdout.starts_with("ready bootstrap=") && stdout.lines().count() == 1, "{stdout}");
    stdout.split_whitespace().find_map(|word| word.strip_prefix(name)).unwrap()
}

#[test]
fn a_terminal_gets_the_address_of_the_page_and_a_command_that_parses() {
    let [stdout, stderr] = outputs("terminal", "terminal", &["--control", "0"]);
    let control = field(&stdout, "control=");
    assert_eq!(stderr, format!("Page: http://{control}/\nTry:  bellwether fault state --control {control}\n"));
    let arguments = stderr.split_once("bellwether ").unwrap().1.split_whitespace();
    assert!(Command::new(BELLWETHER).args(arguments).arg("--help").output().unwrap().status.success());
}

#[test]
fn without_a_control_address_a_terminal_gets_a_command_for_a_client() {
    let [stdout, stderr] = outputs("terminal", "terminal", &[]);
    let command = format!("Try:  kafka-topics.sh --bootstrap-server {} --list\n", field(&stdout, "bootstrap="));
    assert!(stderr.starts_with(&command) && !stderr.contains("http"), "{stderr}");
}

#[test]
fn nothing_follows_the_ready_line_if_an_output_is_a_pipe() {
    for (out, err) in [("pipe", "pipe"), ("pipe", "terminal"), ("terminal", "pipe")] {
        let [stdout, stderr] = outputs(out, err, &["--control", "0"]);
        assert!(field(&stdout, "control=").starts_with("127.0.0.1:"));
        assert_eq!(stderr, "", "{out} {err}");
    }
}
