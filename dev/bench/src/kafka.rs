//! Apache Kafka, with the JVM flags of its own scripts and a process for each node.

use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use bellwether_kafka::{Kafka, Launcher, Software};

use crate::system::{Places, in_sync};

/// The version that is measured.
pub(crate) const VERSION: &str = "4.4.0";

/// The flags of kafka-run-class.sh and kafka-server-start.sh, without logging and JMX. Kafka then logs nothing.
const JVM: &[&str] = &[
    "-Xmx1G",
    "-Xms1G",
    "-server",
    "-XX:+UseG1GC",
    "-XX:MaxGCPauseMillis=20",
    "-XX:InitiatingHeapOccupancyPercent=35",
    "-XX:+ExplicitGCInvokesConcurrent",
    "-XX:MaxInlineLevel=15",
    "-Djava.awt.headless=true",
];

/// Gets the jars; the first call downloads them.
pub(crate) fn get(places: &Places) -> anyhow::Result<Kafka> {
    Kafka::get(VERSION, &places.kafka)
}

/// Writes each node's configuration and formats its directory. The brokers listen on the ports from `ports` on, and the
/// controllers on the ports after those.
pub(crate) fn format(kafka: &Kafka, data: &Path, nodes: usize, ports: u16, settings: &[String]) -> anyhow::Result<()> {
    let settings = format!(
        "min.insync.replicas={}\ndefault.replication.factor={nodes}\noffsets.topic.replication.factor={nodes}\n\
         log.segment.delete.delay.ms=1000\n{}\n",
        in_sync(nodes),
        settings.join("\n"),
    );
    launcher(kafka, data).configure_combined(nodes as u16, ports, |_| settings.clone())?;
    Ok(())
}

/// The command of each node. The benchmark starts the processes itself, to measure their time and memory.
pub(crate) fn commands(kafka: &Kafka, data: &Path, nodes: usize) -> Vec<Command> {
    let launcher = launcher(kafka, data);
    let command = |node| {
        let mut command = launcher.command(node);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        command
    };
    (1..=nodes as i32).map(command).collect()
}

fn launcher(kafka: &Kafka, data: &Path) -> Launcher {
    Launcher::new(&Software::Kafka(kafka.clone()), JVM, data)
}

/// Runs a command to its end, and fails unless it succeeds.
pub(crate) fn run(command: &mut Command) -> anyhow::Result<()> {
    let status = command.status().with_context(|| format!("{command:?}"))?;
    ensure!(status.success(), "{command:?}: {status}");
    Ok(())
}
