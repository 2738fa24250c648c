//! Runs the binary under test: to its end, or as a broker. Whatever goes wrong panics.
#![allow(dead_code, reason = "not every test program needs all of it")]

use std::ffi::OsStr;
use std::io::Write as _;
use std::process::{Command, Output};
use std::time::Duration;

use bellwether_workload::launcher::Process;

/// The binary under test.
pub const BELLWETHER: &str = env!("CARGO_BIN_EXE_bellwether");
/// How long a process may take to start or to exit on a busy machine.
pub const PROCESS_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs the binary with these arguments until it exits.
pub fn bellwether(args: impl IntoIterator<Item: AsRef<OsStr>>) -> Output {
    Command::new(BELLWETHER).args(args).output().expect("the binary runs")
}

/// Runs any command, which must succeed.
#[track_caller]
pub fn run(command: &mut Command) {
    let output = command.output().unwrap_or_else(|e| panic!("{command:?}: {e}"));
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
}

/// Says what a test leaves out on this machine, and why. `cargo test` would hide `eprintln!` in a test that passes.
pub fn skipped(what: &str, why: &str) {
    writeln!(std::io::stderr(), "SKIPPED: {what}, because {why}").expect("standard error is open");
}

/// Starts a command, and does not wait for it.
#[track_caller]
pub fn spawn(command: &mut Command) -> Process {
    Process::spawn(command).unwrap_or_else(|e| panic!("{command:?}: {e}"))
}

/// Waits for the ready line, which must be the first line and name the brokers.
#[track_caller]
pub fn ready(mut process: Process) -> Process {
    process.wait_ready(PROCESS_TIMEOUT).expect("no ready line");
    assert!(process.stdout().len() == 1 && !process.bootstrap().is_empty(), "{:?}", process.stdout());
    process
}

/// Starts a command that becomes a broker, and waits until it is ready.
#[track_caller]
pub fn launch(command: &mut Command) -> Process {
    ready(spawn(command))
}

/// Starts `bellwether broker` with these arguments, and waits until it is ready.
#[track_caller]
pub fn launch_broker(args: &[&str]) -> Process {
    launch(Command::new(BELLWETHER).arg("broker").args(args))
}

/// Sends SIGTERM. The process must exit successfully within five seconds. Returns its standard error.
#[track_caller]
pub fn stop(mut process: Process) -> String {
    let status = process.stop(Duration::from_secs(5)).expect("the broker stops after SIGTERM");
    assert!(status.success(), "{status}");
    process.stderr()
}
