//! The steps of a history of the controller.

use bellwether_trace::NodeId;
use serde::{Deserialize, Serialize};

/// They are all unfenced when a history begins.
pub const BROKERS: [NodeId; 4] = [1, 2, 3, 4];

/// Topics are numbered from 0 in the order of their creation. So are partitions, across all topics.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Step {
    /// The cluster has no eligible leader replicas, throughout the history.
    WithoutElr,

    /// Creates a topic, with the replicas of each partition. The cluster's min.insync.replicas begins as 2.
    Create { replicas: Vec<Vec<NodeId>>, min_isr: Option<u8> },
    /// Sets or removes min.insync.replicas, of a topic or else of the cluster.
    MinIsr { topic: Option<u8>, value: Option<u8> },
    /// Sets unclean.leader.election.enable.
    Unclean { topic: u8, value: bool },
    /// Without a target, cancels the reassignment. `same_factor` forbids another replication factor.
    Reassign { partition: usize, target: Option<Vec<NodeId>>, same_factor: bool },
    /// An ElectLeaders request.
    Elect { partition: usize, unclean: bool },
    /// Makes a follower the first replica, and asks for a preferred election.
    Prefer { partition: usize, broker: NodeId },

    /// A new process replaces the broker's. A crash loses the last `lost` records of each log.
    Restart { broker: NodeId, clean: bool, lost: u32 },
    /// A process without a broker epoch registers. Unless it is `answered`, the response is lost.
    Register { broker: NodeId, answered: bool },
    /// The broker applies the metadata log to its end.
    Apply { broker: NodeId },
    /// The broker sends a heartbeat.
    Heartbeat { broker: NodeId },
    /// The same, but the broker asks to shut down from here on.
    ShutDown { broker: NodeId },
    /// A heartbeat arrives that `age` later ones have overtaken. It has the fields of one that was sent at that time.
    LateHeartbeat { broker: NodeId, age: usize },
    /// The broker's session times out. Unless it is `noticed`, the controller's timer has not run yet.
    Expire { broker: NodeId, noticed: bool },

    /// Each broker that takes itself for the leader appends a record with acks=all.
    Produce { partition: usize },
    /// A follower fetches once, and processes the response.
    Fetch { partition: usize, broker: NodeId },
    /// Each leader raises its high watermark, and acknowledges what it can.
    Commit { partition: usize },
    /// Each leader sends an AlterPartition request, to add this follower to the ISR or to drop it.
    Propose { partition: usize, broker: NodeId, add: bool },
    /// The controller gets a copy of an AlterPartition request. With `age` 0, it is the partition's latest.
    Deliver { partition: usize, age: usize },
    /// Each leader gets the response to its request.
    Learn { partition: usize },

    /// The controller's timer for preferred elections.
    Balance,
    /// Its timer for unclean elections.
    ElectUnclean,
    /// Its next write is never committed: it resigns, undoes the write, and is elected again.
    FailWrite,
    /// A snapshot replaces the metadata log so far.
    Snapshot,
    /// Another controller loads the last snapshot and the log, and takes over.
    FailOver,
}
