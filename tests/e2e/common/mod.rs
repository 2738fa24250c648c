//! Shared parts of the end-to-end tests: a Python environment, Kafka's dump tool, a client's history.

mod dump;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use bellwether_model_tests::venv;
use bellwether_workload::history::{Guarantee, History, Judgement, SendOutcome, SentIndex};
use bellwether_workload::launcher::Process;
use serde_json::Value;

use crate::support::{BELLWETHER, spawn};

pub use dump::Dump;

/// Number of records written by a run: BELLWETHER_RECORDS, or 5,000.
pub fn records() -> usize {
    std::env::var("BELLWETHER_RECORDS").map_or(5_000, |n| n.parse().expect("BELLWETHER_RECORDS is not a number"))
}

/// A Python with confluent-kafka, in the version given in tests/clients/requirements.txt.
pub fn python() -> PathBuf {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().expect("the target directory");
    let requirements = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clients/requirements.txt");
    venv::python(&target.join("venv"), &requirements).unwrap_or_else(|e| panic!("{e}"))
}

/// A running Python client.
pub struct Client {
    process: Process,
    output: Vec<Value>,
    records: usize,
    partitions: usize,
    idempotent: bool,
}

impl Client {
    /// Starts writing `records` records of 1 KiB to 6 partitions, spread over `seconds`.
    pub fn start(bootstrap: &str, records: usize, idempotent: bool, seconds: u32) -> Client {
        let partitions = 6;
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clients/write_and_read.py");
        let mut command = Command::new(python());
        command
            .arg(script)
            .args(["--bootstrap", bootstrap, "--topic", "e2e", "--records", &records.to_string()])
            .args(["--partitions", &partitions.to_string(), "--seconds", &seconds.to_string()])
            .args(["--idempotence", if idempotent { "on" } else { "off" }]);
        Client { process: spawn(command.stdin(Stdio::piped())), output: Vec::new(), records, partitions, idempotent }
    }

    /// Waits until the client prints this.
    pub fn wait_for(&mut self, word: &str) {
        loop {
            let line = self.process.next_line(Duration::from_secs(180));
            let line = line.unwrap_or_else(|e| panic!("the client never printed '{word}': {e}"));
            let message: Value = serde_json::from_str(line).unwrap_or_else(|e| panic!("'{line}': {e}"));
            let found = message[0] == word;
            self.output.push(message);
            if found {
                return;
            }
        }
    }

    /// Lets the client read its records back, and waits until it exits. Returns the result of checking its history, and
    /// the number of failed records.
    pub fn finish(mut self) -> (Judgement, u64) {
        self.process.close_stdin();
        self.wait_for("done");
        let promise = if self.idempotent { Guarantee::IDEMPOTENT } else { Guarantee::AT_LEAST_ONCE };
        let mut history = History::default();
        let producer = history.producer(promise);
        let value = |number: u64| number.to_string().into();
        let sent: Vec<SentIndex> = (0..self.records as u64)
            .map(|n| history.sent(producer, (n as usize % self.partitions) as i32, value(n)).unwrap())
            .collect();
        let mut failed = 0;
        for message in &self.output {
            let at = |i: usize| message[i].as_i64().unwrap();
            match message[0].as_str() {
                Some("acknowledged") => {
                    assert_eq!(at(1) as usize % self.partitions, at(2) as usize, "{message}");
                    history.settled(sent[at(1) as usize], SendOutcome::Acknowledged(Some(at(3))));
                }
                Some("failed") => failed += 1,
                Some("read") => {
                    let found = message[3].as_u64().map_or_else(|| "none of ours".into(), value);
                    history.found(at(1) as i32, at(2), found);
                }
                Some("versions" | "half" | "done") => {}
                _ => panic!("unexpected output of the client: {message}"),
            }
        }
        (history.check(), failed)
    }
}

/// Asserts that `bellwether validate` accepts these traces. Returns the number of events checked.
pub fn assert_valid(traces: &[PathBuf]) -> u64 {
    let output = Command::new(BELLWETHER).arg("validate").args(traces).args(["--format", "json"]).output().unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    let json: Value = serde_json::from_str(&text).unwrap_or_else(|e| panic!("{e}: {output:?}"));
    // The faults of a test may cause a check to be skipped.
    let is_complete = json["unchecked"].as_array().unwrap().is_empty();
    assert_eq!(output.status.code(), Some(if is_complete { 0 } else { 3 }), "validate: {text}");
    assert_eq!(json["ok"], is_complete);
    json["traces"].as_array().unwrap().iter().map(|trace| trace["events"].as_u64().unwrap()).sum()
}
