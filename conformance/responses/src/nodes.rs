//! Starts clusters to query: Apache Kafka, or a program with our command line. Each node is a process with the same
//! configuration file format.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_kafka::Kafka;
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

use crate::ask;
use crate::normal::Kept;
use crate::value::Value;

/// JVM flags for a process that answers a few hundred requests and exits.
const JVM: &[&str] = &["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
/// How long a node may take to start or stop.
const PATIENCE: Duration = Duration::from_secs(60);

/// The software that a cluster runs.
#[derive(Clone, Debug)]
pub enum System {
    /// Apache Kafka.
    Kafka(Kafka),
    /// A program, run as `PROGRAM broker --config FILE`.
    Program(PathBuf),
}

/// The nodes of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shape {
    /// Node 1 is both broker and controller.
    One,
    /// Nodes 1, 2 and 3 are brokers; node 100 is the controller.
    Three,
}

impl Shape {
    /// The shape for a script, according to its directory.
    pub fn of(script: &str) -> Option<Shape> {
        match script.split('/').next()? {
            "one" => Some(Shape::One),
            "three" => Some(Shape::Three),
            _ => None,
        }
    }

    /// All nodes, the controller first.
    pub(crate) fn nodes(self) -> &'static [i32] {
        if self == Shape::One { &[1] } else { &[100, 1, 2, 3] }
    }

    pub(crate) fn brokers(self) -> &'static [i32] {
        if self == Shape::One { &[1] } else { &[1, 2, 3] }
    }
}

/// Configuration of every node, besides ids and addresses. Nothing expires or is written while no requests arrive.
const COMMON: &str = "\
group.consumer.assignment.interval.ms=0
group.initial.rebalance.delay.ms=0
group.min.session.timeout.ms=100
log.retention.ms=-1
metadata.max.idle.interval.ms=0
offsets.topic.num.partitions=3
";
const ONE: &str = "offsets.topic.replication.factor=1\n";
const THREE: &str = "\
broker.heartbeat.interval.ms=100
broker.session.timeout.ms=1500
leader.imbalance.check.interval.seconds=300
offsets.topic.replication.factor=3
replica.lag.time.max.ms=2000
replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
";

/// In a script, the number of a single node's listener SECOND. It is open if the script's properties give it a protocol.
pub(crate) const SECOND: i32 = 0;

/// A node's configuration file, given its own address, that of the controller, and that of [`SECOND`].
pub(crate) fn configuration(
    shape: Shape,
    node: i32,
    (own, controller, second): (&str, &str, &str),
    logs: &str,
    more: &str,
) -> String {
    let second = if more.contains("SECOND:") { format!(",SECOND://{second}") } else { String::new() };
    let (roles, listeners) = match (shape, node) {
        (Shape::One, _) => ("broker,controller", format!("PLAINTEXT://{own},CONTROLLER://{controller}{second}")),
        (_, 100) => ("controller", format!("CONTROLLER://{controller}")),
        _ => ("broker", format!("PLAINTEXT://{own}")),
    };
    let special = if shape == Shape::One { ONE.to_owned() } else { format!("{THREE}broker.rack=r{node}\n") };
    format!(
        "node.id={node}\nprocess.roles={roles}\ncontroller.quorum.voters={}@{controller}\nlisteners={listeners}\n\
         controller.listener.names=CONTROLLER\nlog.dirs={logs}\n{COMMON}{special}{more}",
        shape.nodes()[0]
    )
}

/// The configuration file of a controller without brokers. See [`Cluster::start_controller`] for `more`.
pub(crate) fn controller_configuration((own, silent): (u16, u16), logs: &str, more: &str) -> String {
    let text = format!(
        "node.id=1\nprocess.roles=controller\ncontroller.quorum.voters=1@127.0.0.1:$own\n\
         listeners=CONTROLLER://127.0.0.1:$own\ncontroller.listener.names=CONTROLLER\nlog.dirs={logs}\n{COMMON}{more}"
    );
    text.replace("$own", &own.to_string()).replace("$silent", &silent.to_string())
}

/// The values that the script for such a controller has from its start.
pub(crate) fn kept_ports((own, silent): (u16, u16)) -> Kept {
    [("own", own), ("silent", silent)]
        .map(|(name, port)| (name.into(), ("port".into(), Value::Int(port.into()))))
        .into()
}

/// Whether the node at an address answers.
pub(crate) fn answers(address: &str) -> bool {
    ask(address, "ApiVersions", 3, &crate::software()).is_ok()
}

/// Whether the broker at an address lists all of these.
pub(crate) fn knows_all(address: &str, brokers: &[i32]) -> bool {
    let metadata = ask(address, "Metadata", 12, &Value::Map(vec![("topics".into(), Value::List(Vec::new()))]));
    metadata
        .is_ok_and(|metadata| brokers.iter().all(|broker| metadata.at(&format!("brokers.nodeId={broker}")).is_some()))
}

/// A running cluster. Dropping it kills its processes.
#[derive(Debug)]
pub struct Cluster {
    system: System,
    shape: Shape,
    /// Before the folder and the ports, so that it is dropped first.
    processes: BTreeMap<i32, Process>,
    folder: TempDir,
    ports: BTreeMap<i32, u16>,
    _reserved: Ports,
    paused: BTreeSet<i32>,
    /// Only for a controller without brokers: the address of the controllers that a script plays. Nothing answers there.
    silent: Option<TcpListener>,
}

impl Cluster {
    /// Starts a cluster, and returns when each broker knows all others.
    pub fn start(system: &System, shape: Shape) -> anyhow::Result<Cluster> {
        Cluster::start_with(system, shape, "")
    }

    /// Like [`Cluster::start`], with more lines at the end of each node's configuration file.
    pub(crate) fn start_with(system: &System, shape: Shape, properties: &str) -> anyhow::Result<Cluster> {
        let nodes = shape.nodes();
        let reserved = Ports::reserve(2 * nodes.len() + 1)?;
        let ports: Vec<u16> = reserved.numbers().collect();
        let controller = format!("127.0.0.1:{}", ports[0]);
        let mut cluster = Cluster {
            system: system.clone(),
            shape,
            folder: tempfile::tempdir()?,
            ports: nodes.iter().copied().chain([SECOND]).zip(ports[nodes.len()..].iter().copied()).collect(),
            _reserved: reserved,
            processes: BTreeMap::new(),
            paused: BTreeSet::new(),
            silent: None,
        };
        let mut formats = Vec::new();
        for node in nodes {
            let (own, logs) = (cluster.address(*node), cluster.folder.path().join(format!("logs-{node}")));
            let text = configuration(
                shape,
                *node,
                (&own, &controller, &cluster.address(SECOND)),
                &logs.display().to_string(),
                properties,
            );
            fs::write(cluster.properties(*node), text)?;
            if let System::Kafka(kafka) = system {
                formats.push(kafka.format(JVM, &cluster.properties(*node))?);
            }
        }
        for mut format in formats {
            ensure!(format.wait()?.success(), "Kafka's storage tool failed");
        }
        for node in nodes {
            cluster.spawn(*node)?;
        }
        cluster.settle(shape.brokers())?;
        Ok(cluster)
    }

    /// Starts node 1 as a controller without brokers. It is the only voter, unless `properties` say otherwise; in them,
    /// `$own` is its port and `$silent` that of the other controllers.
    pub(crate) fn start_controller(system: &System, properties: &str) -> anyhow::Result<Cluster> {
        let (silent, folder) = (TcpListener::bind(("127.0.0.1", 0))?, tempfile::tempdir()?);
        let reserved = Ports::reserve(1)?;
        let own = reserved.numbers().start;
        let logs = folder.path().join("logs-1").display().to_string();
        let text = controller_configuration((own, silent.local_addr()?.port()), &logs, properties);
        let mut cluster = Cluster {
            system: system.clone(),
            shape: Shape::One,
            folder,
            ports: BTreeMap::from([(1, own)]),
            _reserved: reserved,
            processes: BTreeMap::new(),
            paused: BTreeSet::new(),
            silent: Some(silent),
        };
        fs::write(cluster.properties(1), text)?;
        if let System::Kafka(kafka) = system {
            ensure!(kafka.format(JVM, &cluster.properties(1))?.wait()?.success(), "Kafka's storage tool failed");
        }
        cluster.act("start", 1)?;
        Ok(cluster)
    }

    /// The values that a script has from its start: for a controller without brokers, the ports `$own` and `$silent`.
    pub(crate) fn given(&self) -> anyhow::Result<Kept> {
        let Some(silent) = &self.silent else { return Ok(Kept::new()) };
        Ok(kept_ports((self.ports[&1], silent.local_addr()?.port())))
    }

    fn properties(&self, node: i32) -> PathBuf {
        self.folder.path().join(format!("server-{node}.properties"))
    }

    /// `host:port` of a broker.
    pub fn address(&self, node: i32) -> String {
        format!("127.0.0.1:{}", self.ports.get(&node).copied().unwrap_or_default())
    }

    /// Brokers that are running and not paused.
    pub fn running(&self) -> Vec<i32> {
        let answers = |node: &i32| self.shape.brokers().contains(node) && !self.paused.contains(node);
        self.processes.keys().copied().filter(answers).collect()
    }

    /// How long a broker may still be processing metadata that it already reports. Ours finishes processing first.
    pub fn pause_after_changes(&self) -> Duration {
        Duration::from_millis(if matches!(self.system, System::Kafka(_)) { 30 } else { 0 })
    }

    fn spawn(&mut self, node: i32) -> anyhow::Result<()> {
        let properties = self.properties(node);
        let mut command = match &self.system {
            System::Kafka(kafka) => kafka.node(JVM, &properties),
            System::Program(program) => {
                let mut command = Command::new(program);
                command.arg("broker").arg("--config").arg(&properties);
                command
            }
        };
        let process = Process::spawn(command.stdin(Stdio::null())).with_context(|| format!("{command:?}"))?;
        self.processes.insert(node, process);
        Ok(())
    }

    /// Waits until each of these brokers knows all of them. A controller without brokers only has to answer.
    fn settle(&mut self, brokers: &[i32]) -> anyhow::Result<()> {
        let deadline = Instant::now() + PATIENCE;
        for node in brokers {
            while !self.knows(*node, brokers) {
                let process = self.process(*node)?;
                if let Some(status) = process.exited() {
                    bail!("node {node} exited: {status}\n{}", process.tail());
                }
                ensure!(Instant::now() < deadline, "node {node} did not become ready\n{}", process.tail());
                std::thread::sleep(Duration::from_millis(10));
            }
        }
        Ok(())
    }

    fn knows(&self, node: i32, brokers: &[i32]) -> bool {
        if self.silent.is_some() {
            return answers(&self.address(node));
        }
        knows_all(&self.address(node), brokers)
    }

    /// Performs a script's action on a node, and returns when it is complete.
    pub fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        if what == "start" {
            self.spawn(node)?;
            let running = self.running();
            return self.settle(&running);
        }
        let process = self.process(node)?;
        match what {
            "stop" => drop(process.stop(PATIENCE).with_context(|| format!("node {node} did not stop"))?),
            "kill" => process.kill(),
            "pause" => process.pause()?,
            _ => process.resume()?,
        }
        if what == "pause" {
            self.paused.insert(node);
        } else {
            self.paused.remove(&node);
        }
        if ["stop", "kill"].contains(&what) {
            self.processes.remove(&node);
        }
        Ok(())
    }

    fn process(&mut self, node: i32) -> anyhow::Result<&mut Process> {
        self.processes.get_mut(&node).with_context(|| format!("node {node} is not running"))
    }
}
