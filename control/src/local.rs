//! The nodes in this process as a [`Target`].

mod delete;
mod remote;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bellwether_broker::{
    Config, ControlError, ControlledCluster, ControlledNode, HostPort, NodeStatus, Observer, Tap, TraceSink,
};
use bellwether_env::hosted::End;
use bellwether_env::sim::HostId;
use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind, Uuid, api};
use tokio::sync::Mutex;
use tokio::time::timeout;

use crate::error::Error;
use crate::requests::Requests;
use crate::target::{NodeFault, NodeState, NodeView, Party, Pending, Processes, Target};
use remote::RemoteBrokers;

/// The limit for all jumps between two resets: a hundred years.
const FURTHEST: Duration = Duration::from_secs(100 * 366 * 86_400);
/// The limit for a jump or a reset.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Settings that imply a cluster's size: the largest value given is taken as the number of brokers.
const REPLICATION: [&str; 4] = [
    "default.replication.factor",
    "min.insync.replicas",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
];

/// Takes the trace events of the nodes.
pub trait TraceRecorder: Send + Sync {
    /// The sink for a node that is starting. If the node ran before, it must have recorded its last event.
    fn sink(&self, node: NodeId) -> Arc<TraceSink>;

    /// Starts a new run, for an empty cluster. Earlier sinks have no effect from here on.
    fn reset(&self);
}

/// Nodes in this process that fail on request.
pub struct Local {
    cluster: ControlledCluster,
    remote: Arc<RemoteBrokers>,
    processes: Option<Processes>,
    recorder: Arc<dyn TraceRecorder>,
    /// Held while a fault begins or ends.
    changing: Mutex<()>,
    /// The topics that no reset deletes, by id.
    kept: OnceLock<BTreeMap<Uuid, String>>,
}

struct Observers(Arc<dyn TraceRecorder>, Arc<Requests>);

impl Observer for Observers {
    fn sink(&self, node: NodeId) -> Arc<TraceSink> {
        self.0.sink(node)
    }

    fn tap(&self, node: NodeId) -> Arc<dyn Tap> {
        self.1.tap(node)
    }
}

impl From<ControlError> for Error {
    fn from(error: ControlError) -> Error {
        Error::Refused(error.to_string())
    }
}

impl Local {
    /// Starts this many nodes, or with `None` the one node that `config` describes.
    pub async fn start(
        nodes: Option<usize>,
        config: &Config,
        recorder: Arc<dyn TraceRecorder>,
        requests: Arc<Requests>,
    ) -> Result<Arc<Local>, ControlError> {
        let cluster = ControlledCluster::start(nodes, config, Arc::new(Observers(recorder.clone(), requests))).await?;
        let given = REPLICATION.iter().filter_map(|name| config.given.get(name)?.parse().ok());
        let processes = Processes { brokers: given.max().unwrap_or(1), may_be_alone: cluster.is_whole() };
        let processes = nodes.is_none().then_some(processes);
        let remote = RemoteBrokers::new(cluster.client_security());
        Ok(Arc::new(Local { cluster, remote, processes, recorder, changing: Mutex::default(), kept: OnceLock::new() }))
    }

    /// Waits until all nodes serve clients.
    pub async fn ready(&self) -> Result<(), ControlError> {
        self.cluster.ready().await
    }

    /// The advertised addresses of a listener for clients.
    pub fn addresses_of(&self, listener: &str) -> Vec<HostPort> {
        self.cluster.nodes().iter().filter_map(|node| node.address_of(listener)).collect()
    }

    /// Shuts down the running nodes cleanly.
    pub async fn shutdown(&self) {
        let _changing = self.changing.lock().await;
        self.lift_faults();
        self.cluster.shutdown().await;
    }

    fn node(&self, id: NodeId) -> Result<&ControlledNode, Error> {
        let found = self.cluster.nodes().iter().find(|node| node.id() == id);
        found.map(Arc::as_ref).ok_or_else(|| match self.remote.upstream(id) {
            Some(_) => Error::elsewhere(id),
            None => Error::NotFound(format!("this process has no node {id}")),
        })
    }

    fn set_cut(&self, from: Party, to: Party, is_cut: bool) -> Result<(), Error> {
        if is_cut && !self.is_whole() {
            return Err(Error::Refused("a cut needs all nodes in one process: start the broker with --nodes".into()));
        }
        let end = |party| match party {
            Party::Clients => Ok(End::Outside),
            Party::Node(id) if !is_cut => Ok(End::Host(HostId(id.unsigned_abs()))),
            Party::Node(id) => self.node(id).map(|_| End::Host(HostId(id.unsigned_abs()))),
        };
        self.cluster.hosts().set_cut(end(from)?, end(to)?, is_cut);
        Ok(())
    }

    /// Ends cuts, pauses and disk faults. Returns the nodes that have lost a write to a full disk.
    fn lift_faults(&self) -> Vec<&Arc<ControlledNode>> {
        self.cluster.hosts().end_cuts();
        for node in self.cluster.nodes() {
            node.host().disk().set_delay(Duration::ZERO);
            node.resume();
        }
        self.cluster.nodes().iter().filter(|node| node.host().disk().free()).collect()
    }
}

impl Target for Local {
    fn nodes(&self) -> Vec<NodeView> {
        self.cluster.nodes().iter().map(|node| view(node)).collect()
    }

    fn brokers(&self) -> Vec<NodeView> {
        self.remote.refresh(&self.cluster);
        let mut brokers = self.remote.views();
        // With `--nodes`, all brokers are in this process. A fenced remote broker is then a stale registration, for
        // example from an earlier run with more nodes.
        brokers.retain(|broker| self.processes.is_some() || broker.state == NodeState::Running);
        brokers.extend(self.cluster.nodes().iter().filter(|node| node.is_broker()).map(|node| view(node)));
        brokers.sort_by_key(|broker| broker.id);
        brokers
    }

    fn processes(&self) -> Option<Processes> {
        self.processes
    }

    /// A node that is down has no metadata, so this also checks the last known list of remote brokers.
    fn is_whole(&self) -> bool {
        self.cluster.is_whole() && self.remote.is_empty()
    }

    fn ask(&self, node: NodeId, versions: RangeInclusive<i16>, request: RequestKind) -> Pending<'_, ResponseKind> {
        Box::pin(async move {
            if let Some(other) = self.remote.upstream(node) {
                return other.ask(versions, &request).await;
            }
            let key = request.api_key();
            let highest = api::versions(key).map(|served| served.max.min(*versions.end()));
            let version = highest.filter(|version| versions.contains(version) && api::served(key, *version));
            let version = version.ok_or_else(|| Error::Refused(format!("node {node} does not support {key:?}")))?;
            match self.node(node)?.ask(version, request).await {
                Ok(response) => response.ok_or_else(|| format!("node {node} did not respond to {key:?}")),
                Err(error) => Err(error.to_string()),
            }
            .map_err(Error::Unavailable)
        })
    }

    fn apply(&self, id: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            let (_changing, node) = (self.changing.lock().await, self.node(id)?);
            // Remember the remote brokers now, because the fault may take down the node that knows them.
            self.remote.refresh(&self.cluster);
            let disk = node.host().disk();
            match fault {
                NodeFault::Stop => node.stop().await,
                NodeFault::Kill => node.kill().await,
                NodeFault::PowerCut => {
                    node.kill().await;
                    disk.lose_unflushed().map_err(ControlError::from)?;
                }
                NodeFault::LostDisk => {
                    node.kill().await;
                    node.lose_disk().await?;
                }
                NodeFault::Pause => node.pause()?,
                NodeFault::CutFrom(party) => self.set_cut(party, Party::Node(id), true)?,
                NodeFault::CutTo(party) => self.set_cut(Party::Node(id), party, true)?,
                NodeFault::DiskFull => disk.fill(),
                NodeFault::DiskSlow(delay) => disk.set_delay(delay),
            }
            Ok(())
        })
    }

    fn heal(&self, id: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            let (_changing, node) = (self.changing.lock().await, self.node(id)?);
            match fault {
                NodeFault::Stop | NodeFault::Kill | NodeFault::PowerCut | NodeFault::LostDisk => node.start().await?,
                NodeFault::Pause => node.resume(),
                NodeFault::CutFrom(party) => self.set_cut(party, Party::Node(id), false)?,
                NodeFault::CutTo(party) => self.set_cut(Party::Node(id), party, false)?,
                // As in Kafka, a log that has failed stays offline until its broker is restarted.
                NodeFault::DiskFull => {
                    let status = node.status();
                    if node.host().disk().free() && status != NodeStatus::Down {
                        node.stop().await;
                        node.start().await?;
                        if status == NodeStatus::Paused {
                            node.pause()?;
                        }
                    }
                }
                NodeFault::DiskSlow(_) => node.host().disk().set_delay(Duration::ZERO),
            }
            Ok(())
        })
    }

    fn jump(&self, by: Duration) -> Pending<'_, ()> {
        Box::pin(async move {
            let _changing = self.changing.lock().await;
            if self.cluster.hosts().skipped().saturating_add(by) > FURTHEST {
                return Err(Error::Refused("all jumps together must not exceed 100 years".into()));
            }
            let late = |_| Error::TimedOut("the clocks have jumped, but the logs are still being cleaned".into());
            timeout(TIMEOUT, self.cluster.jump(by)).await.map_err(late)
        })
    }

    fn reset(&self) -> Pending<'_, ()> {
        Box::pin(async move {
            let _changing = self.changing.lock().await;
            let late = |_| Error::TimedOut("the cluster is not ready after its reset".into());
            if self.is_whole() && self.cluster.nodes().iter().all(|node| node.host().disk().is_in_memory()) {
                self.cluster.kill().await;
                self.lift_faults();
                self.recorder.reset();
                self.cluster.start_anew().await?;
                return Ok(timeout(TIMEOUT, self.ready()).await.map_err(late)??);
            }
            for node in self.lift_faults() {
                node.stop().await;
            }
            for node in self.cluster.nodes() {
                node.start().await?;
            }
            timeout(TIMEOUT, self.ready()).await.map_err(late)??;
            self.delete_topics().await
        })
    }

    fn kept_topics(&self) -> Option<Vec<String>> {
        let mut names: Vec<_> = self.kept.get().into_iter().flat_map(BTreeMap::values).cloned().collect();
        names.sort();
        Some(names)
    }
}

fn view(node: &ControlledNode) -> NodeView {
    let state = match node.status() {
        NodeStatus::Starting => NodeState::Starting,
        NodeStatus::Running => NodeState::Running,
        NodeStatus::Paused => NodeState::Paused,
        NodeStatus::Down => NodeState::Down,
    };
    NodeView { id: node.id(), address: node.address(), rack: node.rack(), state }
}
