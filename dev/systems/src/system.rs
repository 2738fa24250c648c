//! The systems of the table, and how each is installed and started.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use bellwether_kafka::{Kafka, Software};
use bellwether_model_tests::venv;
use bellwether_workload::launcher::Process;

use crate::nodes::Nodes;

pub struct System {
    /// Its name on the command line.
    pub name: &'static str,
    /// Its name in the table.
    pub title: &'static str,
    kind: Kind,
    /// The checks that the system is known to fail. Any other failure is a new finding, or a bug in the suite. `None`
    /// if the system may fail any check.
    pub known_failures: Option<&'static [&'static str]>,
    /// Further checks that it fails in some runs, because of a known race.
    pub known_races: &'static [&'static str],
}

enum Kind {
    Kafka(&'static str),
    Ours,
    Kfake,
    Mock,
}

pub const SYSTEMS: &[System] = &[
    System {
        known_failures: Some(&["guarantees.transactions.late-end"]),
        // A refused copy of a TxnOffsetCommit can erase the offsets of a transaction that is being committed.
        known_races: &[
            "histories.calm.transactions",
            "histories.requests.transactions",
            "histories.nodes.transactions",
        ],
        ..System::new("kafka-3.9.1", "Apache Kafka 3.9.1", Kind::Kafka("3.9.1"))
    },
    System::new("kafka-4.1.2", "Apache Kafka 4.1.2", Kind::Kafka("4.1.2")),
    System::new("kafka-4.4.0", "Apache Kafka 4.4.0", Kind::Kafka("4.4.0")),
    System::new("bellwether", "Bellwether", Kind::Ours),
    System { known_failures: None, ..System::new("kfake", "kfake 2026-09-18", Kind::Kfake) },
    System { known_failures: None, ..System::new("mock", "librdkafka's mock 2.16.2", Kind::Mock) },
];

/// A running system. Dropping it kills it.
pub enum Running {
    /// A process for each node.
    Nodes(Nodes),
    /// All nodes in one process, so the suite cannot kill or pause a node.
    Single(Process),
}

impl System {
    /// A system that must pass every check.
    const fn new(name: &'static str, title: &'static str, kind: Kind) -> System {
        System { name, title, kind, known_failures: Some(&[]), known_races: &[] }
    }

    /// Starts the system. First downloads and builds what is missing, below `target`.
    pub fn start(&self, ours: &Path, target: &Path, nodes: i32) -> anyhow::Result<Running> {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut command = match self.kind {
            Kind::Kafka(version) => {
                return Nodes::start(&Software::Kafka(Kafka::get(version, &target.join("kafka"))?), nodes)
                    .map(Running::Nodes);
            }
            Kind::Ours => return Nodes::start(&Software::Program(ours.to_owned()), nodes).map(Running::Nodes),
            Kind::Kfake => {
                let program = target.join("systems").join("kfake");
                let built =
                    Command::new("go").args(["build", "-o"]).arg(&program).current_dir(folder.join("kfake")).status();
                ensure!(built.context("go")?.success(), "kfake does not build");
                Command::new(program)
            }
            Kind::Mock => {
                let mut python =
                    Command::new(venv::python(&target.join("systems").join("venv"), &folder.join("requirements.txt"))?);
                python.arg(folder.join("mock.py"));
                python
            }
        };
        let mut process = Process::spawn(command.stdin(Stdio::null()))?;
        process.wait_ready(Duration::from_secs(60)).with_context(|| process.tail())?;
        Ok(Running::Single(process))
    }
}

impl Running {
    pub fn bootstrap(&self) -> Vec<String> {
        match self {
            Running::Nodes(nodes) => nodes.bootstrap.clone(),
            Running::Single(process) => process.addresses(),
        }
    }

    /// The options that let the suite kill and pause its nodes.
    pub fn commands(&self) -> Vec<String> {
        match self {
            Running::Nodes(nodes) => nodes.commands(),
            Running::Single(_) => Vec::new(),
        }
    }
}
