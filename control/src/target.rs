//! The cluster behind a control address: nodes in this process, or any Kafka behind the proxy.

use std::ops::RangeInclusive;
use std::pin::Pin;
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind};

use crate::error::Error;

/// The result of an operation on a [`Target`].
pub type Pending<'a, T> = Pin<Box<dyn Future<Output = Result<T, Error>> + Send + 'a>>;

/// A cluster that faults apply to. A method returns [`Error::Refused`] if the cluster cannot do what it asks.
pub trait Target: Send + Sync + 'static {
    /// The nodes that faults apply to, sorted by id, including those that are down.
    fn nodes(&self) -> Vec<NodeView>;

    /// The brokers of the whole cluster, sorted by id, including those that are down or in other processes.
    fn brokers(&self) -> Vec<NodeView> {
        self.nodes()
    }

    /// `Some` if this process is one node of a cluster whose other nodes start on their own.
    fn processes(&self) -> Option<Processes> {
        None
    }

    /// Whether all nodes of the cluster run in this process.
    fn is_whole(&self) -> bool {
        false
    }

    /// Sends a request to a broker, in the highest of these versions that it supports. Request faults and cuts from
    /// clients do not apply. The caller limits the time.
    fn ask(&self, node: NodeId, versions: RangeInclusive<i16>, request: RequestKind) -> Pending<'_, ResponseKind>;

    /// Applies a fault. It is in effect when this returns.
    fn apply(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()>;

    /// Ends a fault, if it is in effect. After a stop or a kill this starts the node, without waiting until it is ready.
    fn heal(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()>;

    /// Moves the clocks of retention, groups and transactions ahead.
    fn jump(&self, by: Duration) -> Pending<'_, ()>;

    /// Ends all node faults. Nodes in this process are also emptied, and are ready when this returns.
    fn reset(&self) -> Pending<'_, ()>;

    /// The topics that a reset leaves alone. `None` if it leaves all, as in a cluster that is not ours.
    fn kept_topics(&self) -> Option<Vec<String>> {
        None
    }
}

/// What the configuration of one node says about the rest of its cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Processes {
    /// The number of brokers that its replication factors count on.
    pub brokers: usize,
    /// It is a broker and the only voter, so it needs no other node.
    pub may_be_alone: bool,
}

/// A broker.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
pub struct NodeView {
    /// Its node.id.
    pub id: NodeId,
    /// Where clients connect to it.
    pub address: String,
    /// Its broker.rack, if it is a node of this process and has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rack: Option<String>,
    /// Whether it runs.
    pub state: NodeState,
}

/// Whether a node runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum NodeState {
    /// It runs, but does not serve clients yet.
    Starting,
    /// It serves clients.
    Running,
    /// Its connections stay open, but it does nothing.
    Paused,
    /// It was stopped or killed.
    Down,
}

/// What can happen to a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeFault {
    /// A controlled shutdown.
    Stop,
    /// SIGKILL.
    Kill,
    /// A kill that also loses what was not flushed.
    PowerCut,
    /// A kill that also loses the logs of all partitions.
    LostDisk,
    /// SIGSTOP.
    Pause,
    /// Nothing from this party reaches the node.
    CutFrom(Party),
    /// Nothing from the node reaches this party.
    CutTo(Party),
    /// Writes fail for lack of space.
    DiskFull,
    /// Each write and each flush takes this long.
    DiskSlow(Duration),
}

/// The other end of a node's connections.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Party {
    /// All clients.
    Clients,
    /// Another node.
    Node(NodeId),
}
