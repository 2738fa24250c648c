//! The clients of a share group, and the faults that are aimed at them.

use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;
use bellwether_workload::load::{QueueLoad, QueuePlan};

use super::{OFFSETS, faults};
use crate::cluster::CLIENTS;
use crate::generate::any;
use crate::simulation::Simulation;

/// The topic whose leaders store the state of share groups.
pub(super) const STATE: &str = "__share_group_state";

/// Adds a share group to a simulation without clients. Its parts are numbered from `first`.
pub(super) fn with_queue(mut simulation: Simulation, first: usize) -> Simulation {
    let mut rng = Rng::new(simulation.seed ^ 0x932);
    let mut clients: Vec<QueuePlan> = (1..=3)
        .map(|number| {
            let max_records = any(&[1, 3, 10, 500, 500], 500, &mut rng);
            QueuePlan::Member { number, max_records, strict: max_records > 1 && rng.below(2) == 0 }
        })
        .collect();
    let hosts: Vec<NodeId> = (first..first + clients.len()).map(|n| CLIENTS + n as NodeId).collect();
    clients.push(QueuePlan::Writer { every_ms: any(&[40, 100, 400], 100, &mut rng) });
    let optional = [(2, QueuePlan::Transactions { every_ms: 150 }), (3, QueuePlan::Deleter), (3, QueuePlan::Resetter)];
    clients.extend(optional.into_iter().filter(|(one_in, _)| rng.below(*one_in) == 0).map(|(_, plan)| plan));
    let topics = [STATE, STATE, OFFSETS, QueueLoad::TOPIC, QueueLoad::TOPIC];
    simulation.faults.extend((first + clients.len()..).zip(faults(simulation.lasts_ms, &hosts, &topics, &mut rng)));
    simulation.faults.sort_by_key(|(_, fault)| fault.at_ms);
    Simulation { queue: (first..).zip(clients).collect(), ..simulation }
}
