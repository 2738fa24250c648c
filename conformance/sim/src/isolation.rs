//! Brokers that are cut off from other nodes while clients still reach them.
//!
//! Such a broker is replaced as a leader and as a coordinator without learning of it, and goes on responding. Other
//! faults seldom have that effect: a killed or paused broker is silent, and most single links can be cut without an
//! election.

use std::fmt;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_trace::{Event, NodeId};
use bellwether_workload::load::{Command, TransactionLoad};

use crate::cluster::{BROKERS, Cluster, host};
use crate::generate::any;
use crate::simulation::{Fault, Simulation};
use crate::workloads::STATE;

/// The shortest isolation. It lets the controller fence the broker, and clients time out and work with its successor.
const SHORTEST_MS: u64 = 1_500;
/// After these events, a coordinator is in the middle of a transaction.
const OPENS_TRANSACTION: &[&str] = &["txn-add", "txn-stored"];

/// A fault that cuts off a broker from other nodes in both directions, but not from clients.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Isolation {
    pub(crate) at_ms: u64,
    lasts_ms: u64,
    target: Target,
    from: Peers,
    /// The fault waits for these events of the target's partition, in this order.
    after: &'static [&'static str],
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Target {
    Broker(NodeId),
    /// The broker that leads this partition when the fault begins.
    Leader(&'static str, i32),
    /// The next coordinator that verifies a partition, and so has a producer at work.
    Verifier,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Peers {
    Nodes,
    Controllers,
}

/// Adds isolations to half of all simulations, mostly of the leaders of `topics`. The others keep their throughput,
/// which races need. Isolations have their own random numbers and the last part numbers, so no other number changes.
pub(crate) fn with_isolations(mut simulation: Simulation, topics: &[&'static str]) -> Simulation {
    let mut rng = Rng::new(simulation.seed ^ 0x489);
    if rng.below(2) == 0 {
        return simulation;
    }
    let first = simulation.parts().into_iter().max().map_or(0, |last| last + 1);
    // The successor needs both remaining brokers to commit anything. Beside other faults, it seldom has them.
    if rng.below(2) == 0 {
        let is_harmless = |command: &Command| !matches!(command, Command::Reassign { .. });
        simulation.faults.retain(|(_, fault)| matches!(&fault.what, Fault::Command(command) if is_harmless(command)));
        simulation.quorum.faults.clear();
    }
    let mut at_ms = 100 + rng.below(1_000);
    while at_ms + SHORTEST_MS < simulation.lasts_ms {
        let target = match rng.below(6) {
            0 => Target::Broker(1 + rng.below(BROKERS as u64) as NodeId),
            _ => Target::Leader(any(topics, STATE, &mut rng), rng.below(TransactionLoad::PARTITIONS as u64) as i32),
        };
        let waits = matches!(target, Target::Leader(STATE, _)) && rng.below(4) > 0;
        let (target, after) = if waits { (Target::Verifier, OPENS_TRANSACTION) } else { (target, &[][..]) };
        let from = if rng.below(4) == 0 { Peers::Controllers } else { Peers::Nodes };
        let lasts_ms = SHORTEST_MS + rng.below(2_000);
        let number = first + simulation.isolations.len();
        simulation.isolations.push((number, Isolation { at_ms, lasts_ms, target, from, after }));
        at_ms += lasts_ms + 500 + rng.below(1_500);
    }
    simulation
}

impl Isolation {
    /// Notes the events of the trace from index `seen` on. Returns whether all awaited events have occurred.
    pub(crate) fn is_due(&mut self, cluster: &Cluster, seen: usize) -> bool {
        let tp = match self.target {
            Target::Broker(_) => return true,
            Target::Leader(topic, partition) => cluster.trace.partition(topic, partition),
            Target::Verifier => {
                for line in &cluster.trace.lines()[seen..] {
                    if let Event::TxnVerify(verify) = &line.event {
                        self.target = Target::Leader(STATE, verify.tp.partition);
                    }
                }
                return false;
            }
        };
        for line in cluster.trace.lines()[seen..].iter().filter(|line| line.event.partition() == tp) {
            self.after = self.after.strip_prefix(&[line.event.name()]).unwrap_or(self.after);
        }
        self.after.is_empty()
    }

    /// Cuts the links, for at most `limit`. Does nothing if no broker fits the target.
    pub(crate) fn begin(&self, cluster: &mut Cluster, limit: Duration) {
        let node = match self.target {
            Target::Broker(node) => Some(node),
            Target::Leader(topic, partition) => cluster.trace.leader(topic, partition),
            Target::Verifier => None,
        };
        let Some(node) = node else { return };
        let lasts = Duration::from_millis(self.lasts_ms).min(limit);
        let what = || format!("is cut off from {}", self.from);
        cluster.count_fault("isolated brokers", node, lasts.as_millis() as u64, what);
        let is_peer = |other: &NodeId| self.from == Peers::Nodes || cluster.controllers().contains(other);
        for other in cluster.nodes().filter(|other| *other != node).filter(is_peer) {
            cluster.world.cut(host(node), host(other), lasts);
            cluster.world.cut(host(other), host(node), lasts);
        }
    }
}

impl fmt::Display for Peers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Peers::Nodes => "all other nodes",
            Peers::Controllers => "the controllers",
        })
    }
}

impl fmt::Display for Isolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let target = match self.target {
            Target::Broker(node) => format!("node {node}"),
            Target::Leader(topic, partition) => format!("the leader of {topic}-{partition}"),
            Target::Verifier => "a transaction coordinator".to_owned(),
        };
        write!(f, "{:>6} ms  {target} is cut off from {} for {} ms", self.at_ms, self.from, self.lasts_ms)?;
        if self.after.is_empty() { Ok(()) } else { write!(f, ", after its next `{}`", self.after.join("` and `")) }
    }
}
