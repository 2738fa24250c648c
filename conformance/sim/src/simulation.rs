//! A simulation as data: its clients and its faults. The seed determines all of them. Each client and each fault is a
//! numbered *part*, so that parts can be left out.

use std::fmt;

use bellwether_trace::NodeId;
use bellwether_workload::load::{ClientPlan, Command, QueuePlan, TransactionalPlan};

use crate::cluster::{CLIENTS, CONTROLLER};
use crate::isolation::Isolation;
use crate::quorum::Quorum;

/// The `transaction.version` of a new cluster.
pub(crate) const KIP_890: i16 = 2;

/// The duration and the load of a simulation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// Duration of the load and the faults, in simulated ms.
    pub lasts_ms: u64,
    /// Clients of all kinds, several topics and an operator; otherwise one producer with 20 records per second and one
    /// reader.
    pub full: bool,
}

/// The plan of one simulation: its controllers, its clients, and the faults that are injected while they work.
#[derive(Clone, PartialEq, Debug)]
pub struct Simulation {
    /// The seed of all random choices.
    pub seed: u64,
    /// The duration, in ms.
    pub lasts_ms: u64,
    /// The producers, readers and group members, each with a number for keeping or omitting it.
    pub clients: Vec<(usize, ClientPlan)>,
    /// The transactional clients.
    pub transactional: Vec<(usize, TransactionalPlan)>,
    /// The clients of a share group.
    pub queue: Vec<(usize, QueuePlan)>,
    /// Faults and commands, in time order.
    pub faults: Vec<(usize, ScheduledFault)>,
    /// The faults that cut off a broker from other nodes, numbered after all other parts.
    pub isolations: Vec<(usize, Isolation)>,
    /// The controllers, and the faults that only they have.
    pub quorum: Quorum,
    /// The cluster's `transaction.version`.
    pub transaction_version: i16,
    /// Whether the result has [`Activity::operations`](crate::Activity::operations). Recording them does not change the
    /// run.
    pub records_operations: bool,
}

/// A fault or command at a certain time.
#[derive(Clone, PartialEq, Debug)]
pub struct ScheduledFault {
    /// The time, in ms after the start of the load.
    pub at_ms: u64,
    /// The fault or command.
    pub what: Fault,
}

/// A fault, or an operator's command. Node 100 stands for the controller that is active when the fault begins.
#[derive(Clone, PartialEq, Debug)]
pub enum Fault {
    /// A process is killed and started again.
    Kill {
        /// The node.
        node: NodeId,
        /// Time until it restarts, in ms.
        back_ms: u64,
    },
    /// A machine loses its power, and all unflushed data.
    PowerCut {
        /// The node.
        node: NodeId,
        /// Time until it restarts, in ms.
        back_ms: u64,
    },
    /// A broker is killed, and returns without the logs of its partitions.
    LostDisk {
        /// The broker.
        node: NodeId,
        /// Time until it restarts, in ms.
        back_ms: u64,
    },
    /// A controlled shutdown.
    ShutDown {
        /// The node.
        node: NodeId,
        /// Time until it restarts, in ms after the shutdown.
        back_ms: u64,
    },
    /// A process is paused.
    Pause {
        /// The node.
        node: NodeId,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// A link is cut in one direction.
    Cut {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// A link is slow in one direction.
    SlowLink {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The extra latency, in ms.
        extra_ms: u64,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// All connections between two nodes are reset.
    Reset {
        /// One node.
        one: NodeId,
        /// The other node.
        other: NodeId,
    },
    /// The wall clock jumps.
    Clock {
        /// The node.
        node: NodeId,
        /// The new offset from the correct time, in ms.
        off_by_ms: i64,
    },
    /// Each write and each sync is slow.
    SlowDisk {
        /// The node.
        node: NodeId,
        /// The time that each one takes, in ms.
        each_ms: u64,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// A disk fills up. At the end space is freed, and the process restarted.
    FullDisk {
        /// The node.
        node: NodeId,
        /// Free bytes left.
        left: u64,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// All disk operations of a process fail. At the end the disk is repaired, and the process restarted.
    BrokenDisk {
        /// The node.
        node: NodeId,
        /// The duration, in ms.
        lasts_ms: u64,
    },
    /// An operator's command.
    Command(Command),
}

impl Fault {
    /// The node whose process this fault ends.
    pub(crate) fn takes_down(&self) -> Option<NodeId> {
        match self {
            Fault::Kill { node, .. }
            | Fault::PowerCut { node, .. }
            | Fault::LostDisk { node, .. }
            | Fault::ShutDown { node, .. }
            | Fault::FullDisk { node, .. }
            | Fault::BrokenDisk { node, .. } => Some(*node),
            _ => None,
        }
    }

    /// The name under which reports count this fault, the node that it applies to, and its duration in ms. None for a
    /// command.
    pub(crate) fn summary(&self) -> Option<(&'static str, NodeId, u64)> {
        Some(match *self {
            Fault::Kill { node, back_ms } => ("kills", node, back_ms),
            Fault::PowerCut { node, back_ms } => ("power cuts", node, back_ms),
            Fault::LostDisk { node, back_ms } => ("lost disks", node, back_ms),
            Fault::ShutDown { node, back_ms } => ("clean stops", node, back_ms),
            Fault::Pause { node, lasts_ms } => ("pauses", node, lasts_ms),
            Fault::Cut { from, lasts_ms, .. } => ("cut links", from, lasts_ms),
            Fault::SlowLink { from, lasts_ms, .. } => ("slow links", from, lasts_ms),
            Fault::Reset { one, .. } => ("reset connections", one, 0),
            Fault::Clock { node, .. } => ("clock jumps", node, 0),
            Fault::SlowDisk { node, lasts_ms, .. } => ("slow disks", node, lasts_ms),
            Fault::FullDisk { node, lasts_ms, .. } => ("full disks", node, lasts_ms),
            Fault::BrokenDisk { node, lasts_ms } => ("broken disks", node, lasts_ms),
            Fault::Command(_) => return None,
        })
    }

    /// The nodes that this fault names.
    pub(crate) fn nodes_mut(&mut self) -> Vec<&mut NodeId> {
        match self {
            Fault::Kill { node, .. }
            | Fault::PowerCut { node, .. }
            | Fault::LostDisk { node, .. }
            | Fault::ShutDown { node, .. }
            | Fault::Pause { node, .. }
            | Fault::Clock { node, .. }
            | Fault::SlowDisk { node, .. }
            | Fault::FullDisk { node, .. }
            | Fault::BrokenDisk { node, .. } => vec![node],
            Fault::Cut { from, to, .. } | Fault::SlowLink { from, to, .. } => vec![from, to],
            Fault::Reset { one, other } => vec![one, other],
            Fault::Command(_) => Vec::new(),
        }
    }
}

/// What reports call the target of a fault.
pub(crate) fn name(node: &NodeId) -> String {
    match *node {
        CONTROLLER => "the active controller".to_owned(),
        node if node >= CLIENTS => format!("client {}", node - CLIENTS),
        node => format!("node {node}"),
    }
}

impl fmt::Display for ScheduledFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>6} ms  {}", self.at_ms, self.what)
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::Kill { node, back_ms } => write!(f, "{} is killed, and restarts after {back_ms} ms", name(node)),
            Fault::PowerCut { node, back_ms } => {
                write!(f, "{} loses power and unflushed data, and restarts after {back_ms} ms", name(node))
            }
            Fault::LostDisk { node, back_ms } => {
                write!(f, "{} loses the logs of its partitions, and restarts after {back_ms} ms", name(node))
            }
            Fault::ShutDown { node, back_ms } => {
                write!(f, "{} is shut down, and restarts {back_ms} ms later", name(node))
            }
            Fault::Pause { node, lasts_ms } => write!(f, "{} is paused for {lasts_ms} ms", name(node)),
            Fault::Cut { from, to, lasts_ms } => {
                write!(f, "the link from {} to {} is cut for {lasts_ms} ms", name(from), name(to))
            }
            Fault::SlowLink { from, to, extra_ms, lasts_ms } => {
                write!(
                    f,
                    "the link from {} to {} has {extra_ms} ms more latency for {lasts_ms} ms",
                    name(from),
                    name(to)
                )
            }
            Fault::Reset { one, other } => write!(f, "connections between {} and {} are reset", name(one), name(other)),
            Fault::Clock { node, off_by_ms } => write!(f, "the clock of {} is off by {off_by_ms} ms", name(node)),
            Fault::SlowDisk { node, each_ms, lasts_ms } => {
                write!(f, "each write of {} takes {each_ms} ms for {lasts_ms} ms", name(node))
            }
            Fault::FullDisk { node, left, lasts_ms } => {
                write!(f, "the disk of {} has {left} bytes left, and is freed after {lasts_ms} ms", name(node))
            }
            Fault::BrokenDisk { node, lasts_ms } => write!(f, "the disk of {} fails for {lasts_ms} ms", name(node)),
            Fault::Command(command) => write!(f, "an operator: {command:?}"),
        }
    }
}

impl Simulation {
    /// A simulation with one controller. The clients are numbered first, and then the faults in time order.
    pub(crate) fn new(
        seed: u64,
        lasts_ms: u64,
        clients: Vec<ClientPlan>,
        mut faults: Vec<ScheduledFault>,
    ) -> Simulation {
        faults.sort_by_key(|fault| fault.at_ms);
        Simulation {
            seed,
            lasts_ms,
            faults: (clients.len()..).zip(faults).collect(),
            clients: clients.into_iter().enumerate().collect(),
            transactional: Vec::new(),
            queue: Vec::new(),
            isolations: Vec::new(),
            quorum: Quorum::default(),
            transaction_version: KIP_890,
            records_operations: false,
        }
    }

    /// The numbers of all parts: clients, faults and commands.
    pub fn parts(&self) -> Vec<usize> {
        numbers(&self.clients)
            .chain(numbers(&self.faults))
            .chain(numbers(&self.transactional))
            .chain(numbers(&self.quorum.faults))
            .chain(numbers(&self.queue))
            .chain(numbers(&self.isolations))
            .collect()
    }

    /// The numbers of the clients of all kinds.
    pub fn client_parts(&self) -> Vec<usize> {
        numbers(&self.clients).chain(numbers(&self.transactional)).chain(numbers(&self.queue)).collect()
    }

    /// The numbers of all faults and commands, in time order.
    pub fn fault_parts(&self) -> Vec<usize> {
        let mut all = Vec::from_iter(self.faults.iter().map(|(n, fault)| (fault.at_ms, *n)));
        all.extend(self.quorum.faults.iter().map(|(n, fault)| (fault.at_ms, *n)));
        all.extend(self.isolations.iter().map(|(n, isolation)| (isolation.at_ms, *n)));
        all.sort_unstable();
        all.into_iter().map(|(_, n)| n).collect()
    }

    /// The same simulation with only these parts.
    pub fn only(&self, parts: &[usize]) -> Simulation {
        let mut rest = self.clone();
        rest.clients.retain(|(n, _)| parts.contains(n));
        rest.transactional.retain(|(n, _)| parts.contains(n));
        rest.queue.retain(|(n, _)| parts.contains(n));
        rest.faults.retain(|(n, _)| parts.contains(n));
        rest.isolations.retain(|(n, _)| parts.contains(n));
        rest.quorum.faults.retain(|(n, _)| parts.contains(n));
        rest
    }

    /// The first `lasts_ms` of this simulation.
    pub(crate) fn until(mut self, lasts_ms: u64) -> Simulation {
        self.lasts_ms = lasts_ms;
        self.faults.retain(|(_, fault)| fault.at_ms < lasts_ms);
        self.quorum.faults.retain(|(_, fault)| fault.at_ms < lasts_ms);
        self.isolations.retain(|(_, isolation)| isolation.at_ms < lasts_ms);
        self
    }
}

fn numbers<T>(parts: &[(usize, T)]) -> impl Iterator<Item = usize> {
    parts.iter().map(|(number, _)| *number)
}
