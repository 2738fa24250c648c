//! What `conform --bootstrap` leaves behind after a signal or a failed command. The command for a node sends the signal
//! to its parent, so the signal always comes while the node has its fault.

use std::fs::{self, File};
use std::process::Command;

use bellwether_workload::launcher::Process;
use tempfile::TempDir;

use crate::outside::{connect, contents};
use crate::support::{BELLWETHER, launch_broker};

struct Run {
    broker: Process,
    dir: TempDir,
}

impl Run {
    fn new() -> Run {
        Run { broker: launch_broker(&["--listen", "127.0.0.1:0"]), dir: tempfile::tempdir().unwrap() }
    }

    /// The suite, started by `env` with this option. Its commands have the id of the broker's process in `$BROKER`.
    fn command(&self, signals: &str) -> Command {
        let mut command = Command::new("env");
        command.args([signals, BELLWETHER, "conform", "--bootstrap", self.broker.bootstrap()]);
        command.args(["--only", "histories.nodes.records", "--seconds", "1"]);
        command.env("BROKER", self.broker.id().to_string()).current_dir(&self.dir);
        command
    }

    /// Like [`Run::command`], with a command that pauses the broker and `then` runs this line.
    fn pausing(&self, signals: &str, then: &str) -> Command {
        let mut command = self.command(signals);
        command.args(["--pause-cmd", &format!("kill -s STOP $BROKER; {then}")]);
        command.args(["--resume-cmd", "kill -s CONT $BROKER && touch resumed"]);
        command
    }

    fn has(&self, file: &str) -> bool {
        self.dir.path().join(file).exists()
    }
}

#[tokio::test]
async fn each_signal_resumes_the_node_and_cleans_up_although_no_output_can_be_written() {
    let full = || File::options().write(true).open("/dev/full").unwrap();
    for signal in ["HUP", "INT", "TERM"] {
        let run = Run::new();
        // A terminal that closes can cause two signals, and so does `timeout`.
        let twice = format!("kill -s {signal} $PPID; kill -s {signal} $PPID");
        let mut command = run.pausing("--default-signal", &twice);
        let status = command.args(["--junit", "report.xml"]).stdout(full()).stderr(full()).status().unwrap();
        assert_eq!((status.code(), run.has("resumed")), (Some(3), true), "{signal}");
        assert_eq!(contents(&connect(&run.broker).await).await, [""; 0], "{signal}");
        assert!(fs::read_to_string(run.dir.path().join("report.xml")).unwrap().contains("the run was stopped"));
    }
}

#[test]
fn further_signals_end_the_program_only_when_the_node_is_back() {
    let run = Run::new();
    let again_and_again = "for i in $(seq 30); do kill -s TERM $PPID; sleep 0.1; done";
    let output = run.pausing("--default-signal", again_and_again).output().unwrap();
    assert_eq!((output.status.code(), run.has("resumed")), (Some(3), true), "{output:?}");
}

#[test]
fn an_ignored_hang_up_stays_ignored() {
    let run = Run::new();
    let output = run.pausing("--ignore-signal=HUP", "kill -s HUP $PPID").output().unwrap();
    assert_eq!((output.status.code(), run.has("resumed")), (Some(0), true), "{output:?}");
}

#[test]
fn a_node_is_resumed_after_a_command_that_has_paused_it_and_failed() {
    let run = Run::new();
    let output = run.pausing("--default-signal", "exit 7").args(["--timeout", "10"]).output().unwrap();
    assert_eq!((output.status.code(), run.has("resumed")), (Some(2), true), "{output:?}");
}

#[test]
fn after_a_failed_kill_a_node_is_started_only_if_it_is_down() {
    for (kill, is_started) in [("exit 7", false), ("kill -s KILL $BROKER; exit 7", true)] {
        let run = Run::new();
        let commands = ["--kill-cmd", kill, "--start-cmd", "touch started", "--timeout", "5"];
        let output = run.command("--default-signal").args(commands).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stderr).contains("exit status: 7"), "{output:?}");
        assert_eq!(run.has("started"), is_started, "{kill}");
    }
}
