//! `cargo xtask kafka-traces`: runs Apache Kafka with the agent of `conformance/agent`, and validates its traces.
//!
//! | module | holds |
//! |---|---|
//! | [`cluster`], [`network`] | Kafka's nodes, and the links between them |
//! | [`traces`] | reads a run's traces, while it goes on and afterwards |
//! | [`faults`] | runs with load and random faults |
//! | [`script`] | one partition whose steps a program chooses, for [`findings`] and [`mistakes`] |
//! | [`own_tests`] | Apache Kafka's own tests |
//! | [`overhead`] | how much the agent slows Kafka down |

mod cluster;
mod faults;
mod findings;
mod mistakes;
mod network;
mod overhead;
mod own_tests;
mod script;
mod traces;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use bellwether_kafka::{Kafka, build_agent};
use clap::Parser;

use crate::cluster::Setup;
use crate::findings::Finding;

/// The version that the agent knows.
const VERSION: &str = "4.4.0";

/// Run Apache Kafka with our Java agent, and validate its traces against the model. Needs a JDK and Maven.
///
/// Exit codes: 0 the results are as expected; 1 they are not; 2 a run could not be completed.
#[derive(Parser)]
#[command(name = "cargo xtask kafka-traces", max_term_width = 120)]
struct Args {
    #[command(subcommand)]
    task: Task,
    /// The directory for the traces. Each run replaces its own folder there
    #[arg(long, global = true, value_name = "DIR", default_value = "target/kafka-traces")]
    out: PathBuf,
    /// Use this jar of the agent instead of building one
    #[arg(long, global = true, value_name = "FILE")]
    agent: Option<PathBuf>,
}

#[derive(clap::Subcommand)]
enum Task {
    /// Run three nodes under load, through kills, pauses, cuts, elections and reassignments. The model of Kafka must
    /// allow every step
    Faults {
        /// The number of runs
        #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
        runs: u32,
        /// The seed of the first run. It chooses the faults; the timing differs each time
        #[arg(long, default_value_t = 1)]
        seed: u32,
    },
    /// Make a cluster lose an acknowledged record, as a page in specs/findings/ describes
    Finding {
        /// The findings; by default all
        #[arg(value_enum)]
        names: Vec<Finding>,
        /// Put the finding's repair into Kafka. No record may be lost then
        #[arg(long)]
        repaired: bool,
    },
    /// Put one mistake after the other into Kafka. Each trace must be rejected under the mistake's rule
    Mistakes,
    /// Run Apache Kafka's own tests of replication. They must pass, and the model of Kafka must allow every step. Needs
    /// unshare and iproute2
    Tests {
        /// Run only the classes whose names contain one of these
        names: Vec<String>,
        /// The class path of the tests and their harness, which `cargo xtask` supplies
        #[arg(long, hide = true)]
        class_path: String,
    },
    /// Measure the same load on Kafka with and without the agent
    Overhead,
}

fn main() -> ExitCode {
    match run(Args::parse()) {
        Ok(as_expected) => ExitCode::from(u8::from(!as_expected)),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(args: Args) -> anyhow::Result<bool> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let agent = args.agent.map_or_else(|| build_agent(&root), Ok)?;
    let setup = Setup { kafka: Kafka::get(VERSION, &root.join("target/kafka"))?, agent, out: args.out };
    tokio::runtime::Runtime::new()?.block_on(async {
        match args.task {
            Task::Faults { runs, seed } => {
                faults::run(&setup, u64::from(seed)..u64::from(seed) + u64::from(runs)).await
            }
            Task::Finding { names, repaired } => findings::run(&setup, &names, repaired).await,
            Task::Mistakes => mistakes::run(&setup).await,
            Task::Tests { names, class_path } => own_tests::run(&setup, &class_path, &names),
            Task::Overhead => overhead::run(&setup).await,
        }
    })
}

#[cfg(test)]
mod tests {
    mod deep {
        use std::fs;
        use std::path::Path;
        use std::process::Command;

        #[test]
        #[ignore = "needs a JDK and Maven"]
        fn the_agent_refuses_a_version_that_it_does_not_know() {
            let agent = crate::build_agent(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")).unwrap();
            let kafka = tempfile::tempdir().unwrap();
            fs::create_dir(kafka.path().join("kafka")).unwrap();
            fs::write(kafka.path().join("kafka/kafka-version.properties"), "version=4.4.1\n").unwrap();
            let mut java = Command::new("java");
            java.arg(format!("-javaagent:{}=dir={}", agent.display(), kafka.path().join("traces").display()));
            let output = java.arg("-cp").arg(kafka.path()).arg("kafka.Kafka").output().unwrap();
            let reason = String::from_utf8_lossy(&output.stderr);
            assert!(reason.contains("this is Apache Kafka 4.4.1, and the agent knows only 4.4.0"), "{reason}");
            assert_eq!(output.status.code(), Some(2));
        }
    }
}
