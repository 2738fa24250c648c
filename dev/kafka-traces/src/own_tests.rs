//! Runs Apache Kafka's own tests of replication on its own servers, with the agent. Each test's cluster is one run.

use std::fs::File;
use std::process::Command;

use anyhow::Context as _;
use bellwether_model::kafka::Protocol;

use crate::cluster::Setup;
use crate::traces;

/// The published classes that start a cluster to test replication, elections or reassignments. `ReplicationQuotasTest`
/// is left out: it registers brokers that do not run, so they have no trace.
const CLASSES: [&str; 10] = [
    "org.apache.kafka.server.ReplicaFetchTest",
    "org.apache.kafka.server.UncleanLeaderElectionTest",
    "org.apache.kafka.server.EligibleLeaderReplicasIntegrationTest",
    "org.apache.kafka.tools.LeaderElectionCommandTest",
    "org.apache.kafka.tools.reassign.ReassignPartitionsCommandTest",
    "kafka.server.epoch.LeaderEpochIntegrationTest",
    "kafka.server.OffsetsForLeaderEpochRequestTest",
    "kafka.server.LogRecoveryTest",
    "kafka.server.DeleteRecordsRequestTest",
    "kafka.api.TransactionsBounceTest",
];

/// Runs the classes whose names contain one of `names`, or all. Returns whether every test passes, and the model of Kafka
/// allows every step.
pub fn run(setup: &Setup, class_path: &str, names: &[String]) -> anyhow::Result<bool> {
    let is_chosen = |class: &&str| names.is_empty() || names.iter().any(|name| class.contains(name));
    let classes: Vec<&str> = CLASSES.into_iter().filter(is_chosen).collect();
    anyhow::ensure!(!classes.is_empty(), "no class matches; there are {}", CLASSES.join(", "));
    let mut as_expected = true;
    for class in classes {
        let name = class.rsplit('.').next().unwrap_or(class);
        let folder = setup.new_folder(name)?;
        let mut java = Command::new("java");
        java.args(["-XX:TieredStopAtLevel=1", "-cp", class_path, "bellwether.kafkatests.Traced"]);
        java.arg(setup.agent_flag(&folder)).arg(class).stderr(File::create(folder.join("output.txt"))?);
        let output = java.output().context("java")?;
        let runs = traces::validate_all(&folder, Protocol::Kafka44.rules())?;
        let accepted = runs.iter().filter(|run| run.accepted);
        let (count, events) = (accepted.clone().count(), accepted.map(|run| run.events()).sum::<u64>());
        let tests = String::from_utf8_lossy(&output.stdout);
        println!("{name}: {}; {count} of {} runs with {events} events accepted", tests.trim(), runs.len());
        if !output.status.success() {
            println!("  FAILED ({}): see {}", output.status, folder.join("output.txt").display());
        }
        for run in runs.iter().filter(|run| !run.accepted || !run.violations.is_empty()) {
            println!("  {}", traces::describe(run));
        }
        as_expected &= output.status.success() && count == runs.len();
    }
    Ok(as_expected)
}
