//! A simulated cluster: brokers and controllers, each node a process on its own host.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort, Listener, Node, Rules, StartError, Voter, erase_logs};
use bellwether_env::sim::{HostId, World};
use bellwether_env::task::JoinHandle;
use bellwether_env::{fs, time};
use bellwether_trace::NodeId;
use bellwether_workload::cluster::ClusterError;
use bellwether_workload::journal::{Journal, Kind, Operation};
use bellwether_workload::load::TransactionLoad;
use bellwether_workload::processes::Processes;
use tokio::sync::oneshot;

use crate::budget::Budget;
use crate::expect::Failure;
use crate::inspect::Disk;
use crate::quorum::Quorum;
use crate::simulation::name;
use crate::trace::{Trace, last_leader};

/// Number of brokers. Their ids start at 1.
pub(crate) const BROKERS: NodeId = 3;
/// As the target of a fault, this id means the active controller. Dedicated controllers have ids from here on.
pub(crate) const CONTROLLER: NodeId = 100;
/// Each client has its own host. Host numbers start here, in the order of the clients' plans.
pub(crate) const CLIENTS: NodeId = 1_000;
const PORT: u16 = 9092;
const CONTROLLER_PORT: u16 = 9093;
/// Brokers with SASL mechanisms among their settings also listen here.
pub(crate) const SASL_PORT: u16 = 9094;
/// How long a controlled shutdown may take.
const STOPS_WITHIN: Duration = Duration::from_secs(30);

/// With these settings, idle followers fetch less often than with the test timeouts, and silent group members time out
/// before the simulation ends.
const CONFIG: [(&str, &str); 3] = [
    ("replica.fetch.wait.max.ms", "300"),
    ("group.consumer.session.timeout.ms", "1000"),
    ("group.consumer.heartbeat.interval.ms", "200"),
];

/// The settings that limit the metadata log. If they are small, a controller that falls behind must fetch a snapshot.
const SNAPSHOT_LIMITS: [&str; 2] = ["metadata.log.max.record.bytes.between.snapshots", "metadata.max.retention.bytes"];

/// Settings shared by all nodes.
#[derive(Clone, Debug)]
pub(crate) struct ClusterConfig {
    pub(crate) quorum: Quorum,
    pub(crate) rules: Rules,
    /// Settings that replace the usual ones.
    pub(crate) settings: Vec<(&'static str, &'static str)>,
    /// Whether the brokers keep their records in memory.
    pub(crate) in_memory: bool,
    /// Whether the cluster has a journal of operations and faults.
    pub(crate) keeps_journal: bool,
    pub(crate) budget: Budget,
}

impl ClusterConfig {
    pub(crate) fn new(quorum: Quorum, rules: Rules) -> ClusterConfig {
        ClusterConfig {
            quorum,
            rules,
            settings: Vec::new(),
            in_memory: false,
            keeps_journal: false,
            budget: Budget::USUAL,
        }
    }

    /// All nodes, the brokers first.
    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        (1..=BROKERS).chain(self.quorum.controllers.iter().copied().filter(|node| *node > BROKERS)).collect()
    }
}

/// A simulated cluster, operated from outside.
pub(crate) struct Cluster {
    pub(crate) world: Arc<World>,
    setup: ClusterConfig,
    pub(crate) trace: Arc<Trace>,
    pub(crate) journal: Journal,
    /// How often each fault was injected.
    pub(crate) faults: BTreeMap<&'static str, u64>,
    /// The nodes whose disk was replaced.
    new_disks: BTreeSet<NodeId>,
    running: BTreeMap<NodeId, Running>,
}

struct Running {
    /// None after the node was told to stop.
    stop: Option<oneshot::Sender<()>>,
    /// Whether its disk is broken or full. The node then gets no further faults until it is restarted.
    has_failed_disk: bool,
    ended: JoinHandle<Result<(), StartError>>,
}

pub(crate) fn host(node: NodeId) -> HostId {
    HostId(node.unsigned_abs())
}

pub(crate) fn controller_address(node: NodeId) -> HostPort {
    HostPort { host: host(node).name(), port: CONTROLLER_PORT }
}

impl Cluster {
    pub(crate) fn new(world: Arc<World>, setup: ClusterConfig, trace: Arc<Trace>) -> Cluster {
        let (journal, faults) = Default::default();
        Cluster { world, setup, trace, journal, faults, new_disks: BTreeSet::new(), running: BTreeMap::new() }
    }

    /// Counts a fault that is injected into a node now, and notes it in the journal.
    pub(crate) fn count_fault(
        &mut self,
        counted: &'static str,
        node: NodeId,
        lasts_ms: u64,
        what: impl FnOnce() -> String,
    ) {
        *self.faults.entry(counted).or_default() += 1;
        let operation = || Operation::new(&name(&node), Kind::Fault).with(&what());
        self.journal.note_lasting(Duration::from_millis(lasts_ms), operation);
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.setup.nodes().into_iter()
    }

    pub(crate) fn controllers(&self) -> &[NodeId] {
        &self.setup.quorum.controllers
    }

    /// The real target of a fault: [`CONTROLLER`] becomes the controller that is active now.
    pub(crate) fn resolve(&self, node: NodeId) -> NodeId {
        if node == CONTROLLER { last_leader(&self.trace.lines()).unwrap_or(node) } else { node }
    }

    pub(crate) fn bootstrap(&self) -> Vec<String> {
        (1..=BROKERS).map(|node| format!("{}:{PORT}", host(node).name())).collect()
    }

    /// A node's data directory.
    pub(crate) fn disk(&self, node: NodeId) -> Disk<'_> {
        let dir = Path::new(if self.new_disks.contains(&node) { "/new" } else { "/data" });
        Disk { world: &self.world, host: host(node), dir }
    }

    fn config(&self, id: NodeId) -> Config {
        let (broker, address) = (id <= BROKERS, HostPort { host: host(id).name(), port: PORT });
        let mut config = Config {
            node_id: id,
            broker,
            controller: self.controllers().contains(&id),
            listeners: if broker { vec![Listener::plaintext(address)] } else { Vec::new() },
            voters: self.controllers().iter().map(|&id| Voter { id, address: controller_address(id) }).collect(),
            rack: Some(format!("rack-{id}")),
            rack_aware_reads: true,
            min_isr: 2,
            log_dir: (!self.setup.in_memory || !broker).then(|| self.disk(id).dir.into()),
            rules: self.setup.rules,
            ..Config::default()
        };
        if broker && self.setup.settings.iter().any(|(name, _)| *name == "sasl.enabled.mechanisms") {
            let address = HostPort { host: host(id).name(), port: SASL_PORT };
            config.listeners.push(Listener { name: "SASL_PLAINTEXT".into(), address });
        }
        config.test_timeouts();
        let bytes = self.setup.quorum.snapshot_bytes.map(|bytes| bytes.to_string());
        let limits = bytes.iter().flat_map(|bytes| SNAPSHOT_LIMITS.map(|name| (name, bytes.as_str())));
        for (name, value) in
            CONFIG.iter().chain(TransactionLoad::BROKER_CONFIG).chain(&self.setup.settings).copied().chain(limits)
        {
            if let Err(error) = config.set(name, value) {
                panic!("{name}={value}: {error}");
            }
        }
        config
    }

    /// Starts all nodes that are not running.
    pub(crate) fn start_all(&mut self) {
        for node in self.nodes().filter(|node| !self.runs(*node)).collect::<Vec<_>>() {
            self.start(node);
        }
    }

    pub(crate) fn runs(&self, node: NodeId) -> bool {
        self.world.runs(host(node))
    }

    /// Whether the node is running, not paused, and not about to stop.
    pub(crate) fn serves(&self, node: NodeId) -> bool {
        if node >= CLIENTS {
            return self.runs(node) && !self.world.is_paused(host(node));
        }
        let stays = self.running.get(&node).is_some_and(|running| running.stop.is_some() && !running.has_failed_disk);
        self.runs(node) && stays && !self.world.is_paused(host(node))
    }

    /// Excludes a process from further faults until it is restarted.
    pub(crate) fn mark_disk_failed(&mut self, node: NodeId) {
        if let Some(running) = self.running.get_mut(&node) {
            running.has_failed_disk = true;
        }
    }

    pub(crate) fn kill(&mut self, node: NodeId) {
        self.world.kill(host(node));
        self.running.remove(&node);
    }

    pub(crate) fn cut_power(&mut self, node: NodeId) {
        self.world.cut_power(host(node));
        self.running.remove(&node);
    }

    /// Kills a broker, and deletes the logs of its partitions.
    pub(crate) fn lose_disk(&mut self, node: NodeId) {
        self.kill(node);
        let disk = self.disk(node);
        // A broker that has not created its directory yet has nothing to lose.
        let erase = || if fs::is_dir(disk.dir) { erase_logs(disk.dir) } else { Ok(()) };
        if let Err(error) = self.world.inside(disk.host, erase) {
            panic!("the logs of node {node} cannot be deleted: {error}");
        }
    }

    /// Changes a setting for each node that starts from now on.
    pub(crate) fn set(&mut self, name: &'static str, value: &'static str) {
        self.setup.settings.push((name, value));
    }

    /// Gives a node an empty data directory at its next start.
    pub(crate) fn replace_disk(&mut self, node: NodeId) {
        self.new_disks.insert(node);
    }

    pub(crate) fn start(&mut self, node: NodeId) {
        let (config, sink) = (self.config(node), self.trace.sink.clone());
        let (stop, stopped) = oneshot::channel();
        let ended = self.world.start(host(node), async move {
            let node = Node::start(config, sink).await?;
            // If the sender was dropped, nobody can stop this node any more.
            if stopped.await.is_ok() {
                node.shutdown().await;
            }
            Ok(())
        });
        self.running.insert(node, Running { stop: Some(stop), has_failed_disk: false, ended });
    }

    /// Starts a controlled shutdown.
    pub(crate) fn stop(&mut self, node: NodeId) {
        if let Some(stop) = self.running.get_mut(&node).and_then(|running| running.stop.take()) {
            let _ = stop.send(());
        }
    }

    /// The result for a node that was told to stop; None while it is still running.
    pub(crate) fn stopped(&mut self, node: NodeId) -> Option<Result<(), String>> {
        if !self.running.get(&node)?.ended.is_finished() {
            return None;
        }
        let ended = self.running.remove(&node)?.ended.now();
        // The process ends with its main task.
        self.world.kill(host(node));
        Some(match ended {
            Some(Ok(Err(error))) => Err(format!("node {node} did not start: {error}")),
            // The node has stopped cleanly, or was killed in the meantime.
            _ => Ok(()),
        })
    }

    pub(crate) async fn shut_down(&mut self, node: NodeId) -> Result<(), String> {
        self.stop(node);
        let begun = time::now();
        while self.running.contains_key(&node) {
            match self.stopped(node) {
                Some(ended) => return ended,
                None if begun.elapsed() > STOPS_WITHIN => {
                    return Err(format!("node {node} did not stop within {} s", STOPS_WITHIN.as_secs()));
                }
                None => time::sleep(Duration::from_millis(5)).await,
            }
        }
        Ok(())
    }

    /// Stops all nodes, the brokers first, inspects their disks, and ends the trace.
    pub(crate) async fn shut_down_all(&mut self) -> Vec<String> {
        let mut wrong = Vec::new();
        for node in self.nodes().collect::<Vec<_>>() {
            let (has_files, stopped) =
                (node <= BROKERS && !self.setup.in_memory && self.serves(node), self.shut_down(node).await);
            let inspect = || self.disk(node).inspect_stopped().map_err(|Failure(why)| why);
            wrong.extend(stopped.and_then(|()| if has_files { inspect() } else { Ok(()) }).err());
        }
        self.trace.sink.end(self.nodes().last().unwrap_or(BROKERS));
        wrong
    }
}

/// The interface shared with clusters of real processes.
impl Processes for Cluster {
    fn bootstrap(&self) -> Vec<String> {
        self.bootstrap()
    }

    fn kill(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.check(node, self.runs(node))?;
        self.kill(node);
        Ok(())
    }

    fn pause(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.check(node, self.serves(node))?;
        self.world.pause(host(node));
        Ok(())
    }

    fn resume(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.check(node, self.world.is_paused(host(node)))?;
        self.world.resume(host(node));
        Ok(())
    }

    async fn restart(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.check(node, self.nodes().any(|known| known == node) && !self.runs(node))?;
        self.start(node);
        Ok(())
    }

    fn down(&self) -> Vec<NodeId> {
        self.nodes().filter(|node| !self.runs(*node)).collect()
    }

    fn check_alive(&mut self) -> Result<(), ClusterError> {
        let ended = self.running.iter().find(|(_, running)| running.stop.is_some() && running.ended.is_finished());
        let Some(node) = ended.map(|(node, _)| *node) else { return Ok(()) };
        let why = self.stopped(node).and_then(Result::err).unwrap_or_else(|| "it exited unexpectedly".to_owned());
        Err(ClusterError::NotReady { node, why, log: String::new() })
    }

    async fn stop(&mut self) -> Result<(), ClusterError> {
        match self.shut_down_all().await.into_iter().next() {
            Some(why) => Err(ClusterError::NotStopped { node: CONTROLLER, why, log: String::new() }),
            None => Ok(()),
        }
    }
}

impl Cluster {
    fn check(&self, node: NodeId, can: bool) -> Result<(), ClusterError> {
        if can { Ok(()) } else { Err(ClusterError::NoSuchNode(node)) }
    }
}
