//! The broker processes of a schedule. Our broker and Apache Kafka get the same files and the same signals.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use bellwether_kafka::{CLUSTER, Launcher, Software};
use bellwether_trace::NodeId;
use bellwether_workload::ports::Ports;

use super::MESSAGE_MAX_BYTES;
use super::admin::until;
use super::schedule::{Cluster, End, Schedule, Step};
use super::state::PARTITIONS;
use super::timeouts::{BROKER_SESSION, OPERATION, session};

const JVM: &[&str] = &["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];

/// Dropping this kills the brokers.
pub(super) struct Brokers {
    launcher: Launcher,
    addresses: Vec<String>,
    dir: PathBuf,
    /// More arguments for our broker.
    arguments: Vec<String>,
    /// Our program and its control address, if the schedule has a reset and runs on our broker.
    control: Option<(PathBuf, String)>,
    /// The number of processes started so far.
    starts: usize,
    /// The trace of each process that can be checked.
    traces: Vec<PathBuf>,
    _ports: Ports,
}

impl Brokers {
    /// Configures the nodes, and starts none.
    pub(super) fn new(
        schedule: &Schedule,
        software: &Software,
        arguments: &[String],
        dir: &Path,
    ) -> anyhow::Result<Self> {
        let nodes = schedule.cluster.nodes() as u16;
        let ports = Ports::reserve(2 * usize::from(nodes) + 1)?;
        let mut launcher = Launcher::new(software, JVM, dir);
        launcher.in_memory = schedule.cluster == Cluster::OneNodeInMemory;
        let addresses =
            launcher.configure_combined(nodes, ports.numbers().start, |address| settings(schedule, address))?;
        let mut arguments = arguments.to_vec();
        let mut control = None;
        if let Software::Program(program) = software
            && schedule.steps.contains(&Step::Reset)
        {
            let address = format!("127.0.0.1:{}", ports.numbers().end - 1);
            arguments.push(format!("--control={address}"));
            control = Some((program.clone(), address));
        }
        let dir = dir.to_owned();
        Ok(Brokers { launcher, addresses, dir, arguments, control, starts: 0, traces: Vec::new(), _ports: ports })
    }

    pub(super) fn addresses(&self) -> &[String] {
        &self.addresses
    }

    /// The address of each broker that runs.
    pub(super) fn running(&self) -> BTreeMap<NodeId, String> {
        self.launcher.started().map(|node| (node, self.addresses[node as usize - 1].clone())).collect()
    }

    /// Starts a node, and does not wait for it.
    pub(super) fn start(&mut self, node: NodeId) -> anyhow::Result<()> {
        self.starts += 1;
        let trace = self.dir.join(format!("node-{node}.{}.ndjson", self.starts));
        // For the oracle, a cluster that has lost all its data is a new one.
        let run = if self.launcher.in_memory { self.starts } else { 0 };
        let tracing = ["--trace".into(), trace.display().to_string(), "-c".into(), format!("bellwether.run.id={run}")];
        self.launcher.arguments = [&tracing[..], &self.arguments].concat();
        self.traces.push(trace);
        self.launcher.start(node)
    }

    /// Ends a node, and waits for its exit.
    pub(super) async fn end(&mut self, node: NodeId, end: End) -> anyhow::Result<()> {
        self.check_alive()?;
        if end == End::Stop {
            self.launcher.process(node)?.terminate()?;
            self.wait_for_exit(node).await?;
        } else if self.launcher.in_memory {
            // The oracle takes a trace for truncated if it has no end, and no later process continues it.
            self.traces.pop();
        }
        self.save_log(node)?;
        self.launcher.kill(node)
    }

    /// Empties a single node in memory.
    pub(super) async fn reset(&mut self) -> anyhow::Result<()> {
        let Some((program, address)) = &self.control else {
            self.end(1, End::Kill).await?;
            return self.start(1);
        };
        let output = Command::new(program).args(["fault", "reset", "--control", address]).output()?;
        ensure!(output.status.success(), "the reset failed: {}", String::from_utf8_lossy(&output.stderr));
        Ok(())
    }

    async fn wait_for_exit(&mut self, node: NodeId) -> anyhow::Result<()> {
        let process = self.launcher.process(node)?;
        until(OPERATION, async || Ok(process.exited()))
            .await
            .with_context(|| format!("broker {node} does not stop"))?;
        Ok(())
    }

    /// Fails if a node has exited by itself.
    pub(super) fn check_alive(&mut self) -> anyhow::Result<()> {
        for node in self.running().into_keys() {
            let process = self.launcher.process(node)?;
            if let Some(status) = process.exited() {
                bail!("broker {node} exited with {status}:\n{}", process.tail());
            }
        }
        Ok(())
    }

    /// Stops our broker's nodes, which ends their traces, and returns the traces.
    pub(super) async fn finish_traces(&mut self) -> anyhow::Result<&[PathBuf]> {
        let nodes = self.running();
        ensure!(nodes.len() == self.addresses.len(), "a broker is down, so the traces have no end");
        for node in nodes.keys() {
            self.launcher.process(*node)?.terminate()?;
        }
        for node in nodes.keys() {
            self.wait_for_exit(*node).await?;
        }
        Ok(&self.traces)
    }

    fn save_log(&mut self, node: NodeId) -> anyhow::Result<()> {
        let log = self.dir.join(format!("node-{node}.log"));
        let earlier = fs::read_to_string(&log).unwrap_or_default();
        Ok(fs::write(log, earlier + &self.launcher.process(node)?.stderr())?)
    }
}

impl Drop for Brokers {
    fn drop(&mut self) {
        for node in self.running().into_keys() {
            // The logs only help to debug a run, and its result does not depend on them.
            let _ = self.save_log(node);
        }
    }
}

fn settings(schedule: &Schedule, address: &str) -> String {
    let nodes = schedule.cluster.nodes();
    let ms = |time: Duration| time.as_millis();
    let (session, broker_session) = (ms(session(schedule.members)), ms(BROKER_SESSION));
    // With several nodes the schedule places the replicas, so that both brokers run the same steps.
    let auto_create = nodes == 1;
    format!(
        "advertised.listeners=PLAINTEXT://{address}\n\
         bellwether.cluster.id={CLUSTER}\n\
         auto.create.topics.enable={auto_create}\n\
         auto.leader.rebalance.enable=false\n\
         num.partitions={PARTITIONS}\n\
         message.max.bytes={MESSAGE_MAX_BYTES}\n\
         offsets.topic.num.partitions=1\n\
         offsets.topic.replication.factor={nodes}\n\
         transaction.state.log.num.partitions=1\n\
         transaction.state.log.replication.factor={nodes}\n\
         transaction.state.log.min.isr={}\n\
         broker.session.timeout.ms={broker_session}\n\
         broker.heartbeat.interval.ms=500\n\
         group.initial.rebalance.delay.ms=0\n\
         group.consumer.session.timeout.ms={session}\n\
         group.consumer.min.session.timeout.ms={session}\n\
         group.consumer.heartbeat.interval.ms=500\n\
         group.consumer.min.heartbeat.interval.ms=500\n",
        nodes.min(2),
    )
}
