//! Three brokers of Apache Kafka, each a process with the agent.

use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_client::{Client, ClientConfig};
use bellwether_kafka::{Kafka, Launcher, Software};
use bellwether_trace::NodeId;
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

use crate::network::{Listener, Network};

pub const BROKERS: [NodeId; 3] = [1, 2, 3];
/// How long anything may take that is bound to happen. JVMs start slowly on a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(240);

const OWN_CONTROLLER: NodeId = 9;
/// Several JVMs must start and work on two cores.
const JVM: [&str; 3] = ["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
/// Failures are noticed within seconds, and nothing but the run itself moves a leader.
pub const SETTINGS: &str = "\
controller.listener.names=CONTROLLER
listener.security.protocol.map=CLIENTS:PLAINTEXT,REPLICAS:PLAINTEXT,CONTROLLER:PLAINTEXT
broker.session.timeout.ms=4000
broker.heartbeat.interval.ms=400
initial.broker.registration.timeout.ms=240000
auto.leader.rebalance.enable=false
replica.fetch.backoff.ms=200
replica.high.watermark.checkpoint.interval.ms=1000
replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
log.cleaner.dedupe.buffer.size=2000000
log.index.size.max.bytes=100000
num.network.threads=1
";

/// What all runs share.
pub struct Setup {
    pub kafka: Kafka,
    pub agent: PathBuf,
    /// Has a folder for the traces of each run.
    pub out: PathBuf,
}

impl Setup {
    /// An empty folder for traces.
    pub fn new_folder(&self, name: &str) -> anyhow::Result<PathBuf> {
        let folder = self.out.join(name);
        if folder.exists() {
            fs::remove_dir_all(&folder).with_context(|| folder.display().to_string())?;
        }
        fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
        Ok(folder)
    }

    /// The JVM's flag for an agent that writes to this folder. More options may follow.
    pub fn agent_flag(&self, folder: &Path) -> String {
        format!("-javaagent:{}=dir={}", self.agent.display(), folder.display())
    }
}

/// How one cluster differs from the others.
#[derive(Default)]
pub struct Plan<'a> {
    /// The run's id, and the name of its folder. None for a cluster without the agent.
    pub run: Option<&'a str>,
    /// Whether the controller is a fourth process. Otherwise each broker is a controller too.
    pub has_own_controller: bool,
    /// More lines for `server.properties`.
    pub settings: &'a str,
    /// The agent's changes to Kafka.
    pub changes: &'a [&'a str],
}

/// Dropping it kills the nodes, and deletes their data but not their traces.
pub struct Cluster {
    pub nodes: Launcher,
    pub network: Network,
    pub client: Client,
    /// The folder of the traces.
    pub traces: PathBuf,
    /// The clients' address of each of [`BROKERS`].
    bootstrap: Vec<String>,
    _data: TempDir,
    _ports: Ports,
}

impl Cluster {
    /// Returns when every broker lists all three.
    pub async fn start(setup: &Setup, plan: Plan<'_>) -> anyhow::Result<Cluster> {
        let (data, ports, mut network) = (tempfile::tempdir()?, Ports::reserve(3 * BROKERS.len())?, Network::default());
        let mut free = ports.numbers().map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let mut address = || free.next().context("too few ports");
        let controllers: &[NodeId] = if plan.has_own_controller { &[OWN_CONTROLLER] } else { &BROKERS };
        let all: Vec<NodeId> = plan.has_own_controller.then_some(OWN_CONTROLLER).into_iter().chain(BROKERS).collect();

        let software = Software::Kafka(setup.kafka.clone());
        let formatter = Launcher::new(&software, &JVM, data.path());
        let (mut files, mut voters, mut bootstrap) = (Vec::new(), Vec::new(), Vec::new());
        for &node in &all {
            let mut text = format!("node.id={node}\nlog.dirs={}\n", formatter.log_dir(node).display());
            let (mut roles, mut listeners, mut advertised) = (Vec::new(), Vec::new(), Vec::new());
            if BROKERS.contains(&node) {
                let (clients, replicas) = (address()?, address()?);
                let relay = network.relay(Listener::Broker(node), replicas).await?;
                text += &format!("inter.broker.listener.name=REPLICAS\nbroker.rack={}\n", rack(node));
                roles.push("broker");
                listeners.push(format!("CLIENTS://{clients},REPLICAS://{replicas}"));
                advertised.push(format!("CLIENTS://{clients},REPLICAS://{relay}"));
                bootstrap.push(clients.to_string());
            }
            if controllers.contains(&node) {
                let own = address()?;
                let relay = network.relay(Listener::Controller, own).await?;
                roles.push("controller");
                listeners.push(format!("CONTROLLER://{own}"));
                advertised.push(format!("CONTROLLER://{relay}"));
                voters.push(format!("{node}@{relay}"));
            }
            let [roles, listeners, advertised] = [roles.join(","), listeners.join(","), advertised.join(",")];
            text += &format!("process.roles={roles}\nlisteners={listeners}\nadvertised.listeners={advertised}\n");
            files.push((node, text));
        }
        let shared = format!("controller.quorum.voters={}\n{SETTINGS}{}", voters.join(","), plan.settings);
        formatter.configure(files.into_iter().map(|(node, text)| (node, text + &shared)))?;

        let (mut flags, mut traces) = (JVM.map(String::from).to_vec(), PathBuf::new());
        if let Some(run) = plan.run {
            traces = setup.new_folder(run)?;
            let changes: String = plan.changes.iter().map(|change| format!(",change={change}")).collect();
            flags.push(format!("{},run={run}{changes}", setup.agent_flag(&traces)));
        }
        let config =
            ClientConfig { retry_timeout: TIMEOUT, backoff: Duration::from_millis(100), ..ClientConfig::default() };
        let (nodes, client) =
            (Launcher::new(&software, &flags, data.path()), Client::unconnected(bootstrap.clone(), config));
        let mut cluster = Cluster { nodes, network, client, traces, bootstrap, _data: data, _ports: ports };
        all.iter().try_for_each(|node| cluster.nodes.start(*node))?;
        let deadline = Instant::now() + TIMEOUT;
        // The others list a broker before it listens.
        for node in BROKERS {
            while !cluster.responds(node).await {
                ensure!(Instant::now() < deadline, "broker {node} did not start");
                cluster.while_alive(tokio::time::sleep(Duration::from_millis(100))).await?;
            }
        }
        cluster.client.clone().connected().await?.wait_until_all_list(BROKERS.len()).await?;
        Ok(cluster)
    }

    /// Waits for `work`, unless a node exits first.
    pub async fn while_alive<T>(&mut self, work: impl Future<Output = T>) -> anyhow::Result<T> {
        let mut work = std::pin::pin!(work);
        loop {
            for node in self.nodes.started().collect::<Vec<_>>() {
                let process = self.nodes.process(node)?;
                if let Some(status) = process.exited() {
                    bail!("node {node} exited: {status}\n{}", process.tail());
                }
            }
            if let Ok(result) = tokio::time::timeout(Duration::from_millis(200), &mut work).await {
                return Ok(result);
            }
        }
    }

    /// Whether a broker responds. Kafka does so only once it has been unfenced.
    pub async fn responds(&self, node: NodeId) -> bool {
        let Some((_, address)) = BROKERS.iter().zip(&self.bootstrap).find(|(broker, _)| **broker == node) else {
            return false;
        };
        let client = self.client.sibling();
        matches!(tokio::time::timeout(Duration::from_millis(200), client.versions_at(address)).await, Ok(Ok(_)))
    }

    /// Waits until every replica of a topic is in sync.
    pub async fn in_sync(&mut self, topic: &str) -> anyhow::Result<()> {
        let client = self.client.clone();
        let seen = client.wait_for_topic(topic, TIMEOUT, |topic| {
            topic.partitions.values().all(|each| each.leader.is_some() && each.isr.len() == each.replicas.len())
        });
        self.while_alive(seen).await?.with_context(|| format!("the replicas of {topic} did not get in sync"))?;
        Ok(())
    }

    /// Cuts bytes off the first segment of a topic's first partition, as a power loss does. The broker must be down.
    pub fn cut_log(&self, node: NodeId, topic: &str, bytes: u64) -> anyhow::Result<()> {
        let segment = self.nodes.log_dir(node).join(format!("{topic}-0/{:020}.log", 0));
        if segment.exists() {
            let file = fs::OpenOptions::new().write(true).open(segment)?;
            file.set_len(file.metadata()?.len().saturating_sub(bytes))?;
        }
        Ok(())
    }

    /// Makes the agents end their traces and their processes. Returns the folder of the traces.
    pub fn end(mut self) -> anyhow::Result<PathBuf> {
        fs::write(self.traces.join("end"), "")?;
        for node in self.nodes.started().collect::<Vec<_>>() {
            self.nodes.process(node)?.wait(TIMEOUT).with_context(|| format!("node {node} did not end"))?;
        }
        Ok(self.traces)
    }
}

pub fn rack(node: NodeId) -> String {
    format!("rack-{node}")
}
