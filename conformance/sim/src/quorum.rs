//! The controllers of a simulation as data: where they run, and the faults and commands that are aimed at them.

pub(crate) mod generate;
pub(crate) mod operator;

use std::fmt;

use bellwether_trace::NodeId;

use crate::cluster::CONTROLLER;
use crate::simulation::name;

/// The controller quorum of a simulation.
#[derive(Clone, PartialEq, Debug)]
pub struct Quorum {
    /// The initial voters. A voter with the id of a broker shares that broker's process.
    pub controllers: Vec<NodeId>,
    /// If set, controllers take a snapshot after this many bytes, and keep no more of the log.
    pub snapshot_bytes: Option<u64>,
    /// The faults and commands for the quorum, in time order. Only isolations have higher numbers.
    pub faults: Vec<(usize, QuorumFault)>,
}

/// One controller in a process of its own.
impl Default for Quorum {
    fn default() -> Quorum {
        Quorum { controllers: vec![CONTROLLER], snapshot_bytes: None, faults: Vec::new() }
    }
}

/// A fault or command for the quorum, at a certain time.
#[derive(Clone, PartialEq, Debug)]
pub struct QuorumFault {
    pub(crate) at_ms: u64,
    pub(crate) step: Step,
}

/// What a [`QuorumFault`] does.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Step {
    /// The links between a node and all other controllers are cut. Nodes that are only brokers still reach it.
    Isolate { node: NodeId, sends: bool, receives: bool, lasts_ms: u64 },
    /// The next controller that records this event crashes.
    CrashAfter { event: &'static str, back_ms: u64 },
    /// A controller is killed, and returns with an empty disk.
    ReplaceDisk { node: NodeId, back_ms: u64 },
    /// An operator creates a topic. If the creation is acknowledged, the topic must exist at the end of the simulation.
    CreateTopic,
    /// An operator sets `kraft.version` to 1.
    Upgrade,
    /// An operator removes a voter, and adds it again later.
    RemoveVoter { node: NodeId, back_ms: u64 },
}

impl fmt::Display for Quorum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "controllers {:?}", self.controllers)?;
        self.snapshot_bytes.map_or(Ok(()), |bytes| write!(f, ", with a snapshot every {bytes} bytes"))
    }
}

impl fmt::Display for QuorumFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>6} ms  ", self.at_ms)?;
        match &self.step {
            Step::Isolate { node, sends, receives, lasts_ms } => {
                let how = match (sends, receives) {
                    (true, _) => "receives nothing from",
                    (_, true) => "cannot send to",
                    _ => "is cut off from",
                };
                write!(f, "{} {how} the other controllers for {lasts_ms} ms", name(node))
            }
            Step::CrashAfter { event, back_ms } => {
                write!(f, "a controller crashes after the next `{event}`, and restarts after {back_ms} ms")
            }
            Step::ReplaceDisk { node, back_ms } => {
                write!(f, "{} is killed, and restarts with an empty disk after {back_ms} ms", name(node))
            }
            Step::CreateTopic => write!(f, "an operator creates a topic"),
            Step::Upgrade => write!(f, "an operator sets kraft.version to 1"),
            Step::RemoveVoter { node, back_ms } => {
                write!(f, "an operator removes {} from the voters, and adds it after {back_ms} ms", name(node))
            }
        }
    }
}
