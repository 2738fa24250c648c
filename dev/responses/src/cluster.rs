//! A cluster of processes to play a script to: Apache Kafka, or our broker.

use std::collections::{BTreeMap, BTreeSet};
use std::net::TcpListener;
use std::time::{Duration, Instant};

use bellwether_kafka::{Launcher, Software};
use bellwether_responses::Topology;
use bellwether_responses::cluster::{
    Kept, SECOND, TestCluster, configuration, controller_configuration, kept_ports, knows_all, responds,
};
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

/// JVM flags for a process that handles a few hundred requests and exits.
const JVM: &[&str] = &["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];

/// How long a node may take to start or stop.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A running cluster. Dropping it kills its processes.
#[derive(Debug)]
pub struct Cluster {
    is_kafka: bool,
    topology: Topology,
    /// Declared before the folder and the ports, so that the processes are killed first.
    launcher: Launcher,
    _folder: TempDir,
    ports: BTreeMap<i32, u16>,
    _reserved: Ports,
    paused: BTreeSet<i32>,
    /// Only for a controller without brokers: the advertised listener of the other controllers, which a script
    /// impersonates. Nothing responds there.
    silent: Option<TcpListener>,
}

impl Cluster {
    /// Starts a cluster, and returns when each broker knows all others.
    /// `properties` are more lines for the end of each node's configuration file.
    pub(crate) fn start(software: &Software, topology: Topology, properties: &str) -> anyhow::Result<Cluster> {
        let nodes = topology.nodes();
        let (mut cluster, controller) = Cluster::new(software, topology)?;
        let (controller, second) = (format!("127.0.0.1:{controller}"), cluster.address(SECOND));
        cluster.launcher.configure(nodes.iter().map(|&node| {
            let logs = cluster.launcher.log_dir(node).display().to_string();
            (node, configuration(topology, node, (&cluster.address(node), &controller, &second), &logs, properties))
        }))?;
        for node in nodes {
            cluster.launcher.start(*node)?;
        }
        cluster.wait_until_ready()?;
        Ok(cluster)
    }

    /// Starts node 1 as a controller without brokers. [`controller_configuration`] explains the properties.
    pub(crate) fn start_controller(software: &Software, properties: &str) -> anyhow::Result<Cluster> {
        let (mut cluster, _) = Cluster::new(software, Topology::One)?;
        let silent = TcpListener::bind(("127.0.0.1", 0))?;
        let ports = (cluster.ports[&1], silent.local_addr()?.port());
        let logs = cluster.launcher.log_dir(1).display().to_string();
        cluster.launcher.configure([(1, controller_configuration(ports, &logs, properties))])?;
        cluster.silent = Some(silent);
        cluster.act("start", 1)?;
        Ok(cluster)
    }

    /// A cluster without configuration files or processes, and a port for its controller's listener.
    fn new(software: &Software, topology: Topology) -> anyhow::Result<(Cluster, u16)> {
        let (reserved, folder) = (Ports::reserve(topology.nodes().len() + 2)?, tempfile::tempdir()?);
        let controller = reserved.numbers().start;
        let cluster = Cluster {
            is_kafka: matches!(software, Software::Kafka(_)),
            topology,
            launcher: Launcher::new(software, JVM, folder.path()),
            _folder: folder,
            ports: topology.nodes().iter().copied().chain([SECOND]).zip(reserved.numbers().skip(1)).collect(),
            _reserved: reserved,
            paused: BTreeSet::new(),
            silent: None,
        };
        Ok((cluster, controller))
    }

    /// `host:port` of a broker.
    pub fn address(&self, node: i32) -> String {
        format!("127.0.0.1:{}", self.ports.get(&node).copied().unwrap_or_default())
    }

    /// The brokers that are running and not paused.
    pub fn running(&self) -> Vec<i32> {
        let responds = |node: &i32| self.topology.brokers().contains(node) && !self.paused.contains(node);
        self.launcher.started().filter(responds).collect()
    }

    /// How long a broker may still be processing metadata that it already reports. Ours finishes processing first.
    pub fn pause_after_changes(&self) -> Duration {
        Duration::from_millis(if self.is_kafka { 30 } else { 0 })
    }

    /// Performs a script's action on a node, such as `kill`, and returns when the action is complete.
    pub fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        match what {
            "start" => return self.launcher.start(node).and_then(|()| self.wait_until_ready()),
            "stop" => self.launcher.stop(node, TIMEOUT)?,
            "kill" => self.launcher.kill(node)?,
            "pause" => self.launcher.process(node)?.pause()?,
            _ => self.launcher.process(node)?.resume()?,
        }
        if what == "pause" {
            self.paused.insert(node);
        } else {
            self.paused.remove(&node);
        }
        Ok(())
    }

    /// Waits until each running broker knows all others. A controller without brokers only has to respond.
    fn wait_until_ready(&mut self) -> anyhow::Result<()> {
        let (brokers, deadline) = (self.running(), Instant::now() + TIMEOUT);
        for &node in &brokers {
            let address = self.address(node);
            let is_ready = || if self.silent.is_some() { responds(&address) } else { knows_all(&address, &brokers) };
            self.launcher.wait_until(node, deadline, is_ready)?;
        }
        Ok(())
    }
}

impl TestCluster for Cluster {
    fn initial_values(&self) -> anyhow::Result<Kept> {
        let Some(silent) = &self.silent else { return Ok(Kept::new()) };
        Ok(kept_ports((self.ports[&1], silent.local_addr()?.port())))
    }

    fn address(&self, node: i32) -> String {
        self.address(node)
    }

    fn running(&self) -> Vec<i32> {
        self.running()
    }

    fn pause_after_changes(&self) -> Duration {
        self.pause_after_changes()
    }

    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        self.act(what, node)
    }
}
