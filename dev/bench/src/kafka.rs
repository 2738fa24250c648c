//! Apache Kafka, with the JVM flags of its own scripts and a process for each node.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use bellwether_kafka::Kafka;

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

/// Writes each node's configuration and formats its directory. Node i listens on `ports + i`. The controllers' ports
/// follow those of all nodes.
pub(crate) fn format(kafka: &Kafka, data: &Path, nodes: usize, ports: u16, settings: &[String]) -> anyhow::Result<()> {
    fs::create_dir_all(data)?;
    let port = |i: usize| ports + i as u16;
    let voters: Vec<_> = (0..nodes).map(|i| format!("{}@127.0.0.1:{}", i + 1, port(nodes + i))).collect();
    let mut formats = Vec::new();
    for i in 0..nodes {
        let properties = format!(
            "process.roles=broker,controller\nnode.id={}\ncontroller.quorum.voters={}\n\
             listeners=PLAINTEXT://127.0.0.1:{},CONTROLLER://127.0.0.1:{}\n\
             controller.listener.names=CONTROLLER\nlog.dirs={}\nmin.insync.replicas={}\n\
             default.replication.factor={nodes}\noffsets.topic.replication.factor={nodes}\n\
             log.segment.delete.delay.ms=1000\n{}\n",
            i + 1,
            voters.join(","),
            port(i),
            port(nodes + i),
            data.join(format!("logs-{}", i + 1)).display(),
            in_sync(nodes),
            settings.join("\n"),
        );
        let file = properties_of(data, i);
        fs::write(&file, properties)?;
        formats.push(kafka.format(JVM, &file)?);
    }
    for mut format in formats {
        ensure!(format.wait()?.success(), "StorageTool failed in {}", data.display());
    }
    Ok(())
}

/// The command of each node.
pub(crate) fn commands(kafka: &Kafka, data: &Path, nodes: usize) -> Vec<Command> {
    let node = |i| {
        let mut command = kafka.node(JVM, &properties_of(data, i));
        command.stdout(Stdio::null()).stderr(Stdio::null());
        command
    };
    (0..nodes).map(node).collect()
}

fn properties_of(data: &Path, node: usize) -> PathBuf {
    data.join(format!("server-{}.properties", node + 1))
}

/// Runs a command and waits until it succeeds.
pub(crate) fn run(command: &mut Command) -> anyhow::Result<()> {
    let status = command.status().with_context(|| format!("{command:?}"))?;
    ensure!(status.success(), "{command:?}: {status}");
    Ok(())
}
