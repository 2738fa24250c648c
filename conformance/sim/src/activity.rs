//! What happened in a simulation besides its trace. Reports use it for their summary and their timeline.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::{Event, Line};
use bellwether_workload::history::{QueueCounts, TransactionCounts};
use bellwether_workload::journal::{Kind, Operation};

/// The faults and operations of a simulation.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    /// How much the transactional clients did.
    pub transactions: TransactionCounts,
    /// How much the members of the share group did.
    pub queue: QueueCounts,
    /// How often each fault was injected. A fault that is aimed at a node that is down does not count.
    pub faults: BTreeMap<&'static str, u64>,
    /// The operations of clients, the faults and the leader changes. Empty without
    /// [`Simulation::records_operations`](crate::Simulation::records_operations).
    pub operations: Vec<Operation>,
}

/// The changes of leaders in a trace, including those of the active controller.
pub(crate) fn leaders(lines: &[Line]) -> Vec<Operation> {
    let (mut names, mut known, mut operations) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    for line in lines {
        let mut note = |topic: &str, partition, leader: Option<i32>| {
            if known.insert((topic.to_owned(), partition), leader) != Some(leader) {
                let node = leader.map_or("no node".to_owned(), |node| format!("node {node}"));
                let mut operation = Operation::new(&node, Kind::Leader).on(topic, partition);
                operation.began = Duration::from_micros(line.l.saturating_sub(lines[0].l));
                operation.ended = Some(operation.began);
                operations.push(operation);
            }
        };
        match &line.event {
            Event::QuorumLead(_) => note("__cluster_metadata", 0, Some(line.n)),
            Event::Create { tp, topic, .. } => drop(names.insert(tp.topic, topic)),
            // Metadata is committed by the time a broker applies it, so this leader is final.
            Event::Apply { tp, state, .. } if state.leader.is_none_or(|leader| leader == line.n) => {
                if let Some(topic) = names.get(&tp.topic) {
                    note(topic, tp.partition, state.leader);
                }
            }
            _ => {}
        }
    }
    operations
}
