//! Generates the simulation of each workload. It adds transactional clients, a share group or a controller quorum to
//! [`Simulation::basic`], with faults for each.

mod queue;

use bellwether_client::TransactionProtocol;
use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;
use bellwether_workload::load::{Command, ProcessorPlan, TransactionLoad, TransactionalPlan};

use crate::cluster::CLIENTS;
use crate::generate::{USUAL_MS, any};
use crate::isolation::with_isolations;
use crate::quorum::generate::with_quorum;
use crate::restarts;
use crate::simulation::{Fault, KIP_890, ScheduledFault, Simulation, Size};

/// About one in this many simulations with the full load has transactions. The choice is random, so that every shard
/// has some.
const TRANSACTIONS_EVERY: u64 = 3;
/// The number of voters is drawn from this list.
const VOTERS: [usize; 8] = [1, 1, 3, 3, 3, 3, 3, 5];
/// The longest time between two faults that are aimed at the quorum.
const QUORUM_FAULTS_MS: u64 = 5_000;
/// The topic whose leaders coordinate transactions.
pub(crate) const STATE: &str = "__transaction_state";
/// The topic whose leaders coordinate groups.
pub(crate) const OFFSETS: &str = "__consumer_offsets";

impl Simulation {
    /// The default simulation of a seed. With the full load, about one in three has transactions.
    pub fn of(seed: u64, size: Size) -> Simulation {
        let simulation = whole_simulation(seed, size);
        let chosen = Rng::new(seed).below(TRANSACTIONS_EVERY) == 0;
        let simulation = if size.full && chosen { with_transactions(simulation, 200) } else { simulation };
        let mut simulation = with_quorum(simulation, &VOTERS, QUORUM_FAULTS_MS);
        if size.full {
            simulation = with_isolations(simulation, if chosen { &[STATE, OFFSETS] } else { &[OFFSETS] });
        }
        simulation.until(size.lasts_ms)
    }

    /// The faults of a seed, with busy transactional clients and no other clients.
    pub fn of_transactions(seed: u64, lasts_ms: u64) -> Simulation {
        let simulation = only_faults(whole_simulation(seed, Size { lasts_ms, full: true }));
        let simulation = with_quorum(with_transactions(simulation, 40), &VOTERS, QUORUM_FAULTS_MS);
        with_isolations(simulation, &[STATE, OFFSETS]).until(lasts_ms)
    }

    /// The faults of a seed, with one controller and only the clients of a share group.
    pub fn of_shares(seed: u64, lasts_ms: u64) -> Simulation {
        let simulation = whole_simulation(seed, Size { lasts_ms, full: true });
        let first = simulation.parts().len();
        with_isolations(queue::with_queue(only_faults(simulation), first), &[queue::STATE, OFFSETS]).until(lasts_ms)
    }

    /// The light load, with three or five voters and many more faults for them.
    pub fn of_quorum(seed: u64, lasts_ms: u64) -> Simulation {
        with_quorum(whole_simulation(seed, Size { lasts_ms, full: false }), &[3, 3, 5], 1_200).until(lasts_ms)
    }

    /// Few clients and one controller, while brokers are killed again and again.
    pub fn of_restarts(seed: u64, lasts_ms: u64) -> Simulation {
        restarts::simulation(seed, lasts_ms.max(USUAL_MS)).until(lasts_ms)
    }
}

/// A simulation of at least the default duration. A shorter one is cut from it, so that its parts keep their numbers.
fn whole_simulation(seed: u64, size: Size) -> Simulation {
    Simulation::basic(seed, Size { lasts_ms: size.lasts_ms.max(USUAL_MS), ..size })
}

fn only_faults(mut simulation: Simulation) -> Simulation {
    simulation.clients.clear();
    simulation.faults.retain(|(_, fault)| !matches!(fault.what, Fault::Command(_)));
    simulation
}

/// Adds transactional clients and their faults. These have their own random numbers, so the other parts do not change.
fn with_transactions(mut simulation: Simulation, every_ms: u64) -> Simulation {
    let mut rng = Rng::new(simulation.seed ^ 0x890);
    let whole = Simulation::basic(simulation.seed, Size { lasts_ms: simulation.lasts_ms, full: true });
    let first = whole.parts().len();
    let transaction_version = any(&[0, 1, 2, 2, 2, 2, 2, 2], KIP_890, &mut rng);
    let clients = clients(transaction_version, every_ms, &mut rng);
    let after = first + clients.len();
    let hosts: Vec<NodeId> = (first..after).map(|n| CLIENTS + n as NodeId).collect();
    let added = (after..).zip(match rng.below(3) {
        0 => late_markers(whole.lasts_ms, &mut rng),
        _ => faults(whole.lasts_ms, &hosts, &[STATE, STATE, OFFSETS, TransactionLoad::OUTPUT], &mut rng),
    });
    simulation.faults.extend(added);
    simulation.faults.sort_by_key(|(_, fault)| fault.at_ms);
    Simulation { transactional: (first..).zip(clients).collect(), transaction_version, ..simulation }
}

fn clients(transaction_version: i16, every_ms: u64, rng: &mut Rng) -> Vec<TransactionalPlan> {
    let older = TransactionProtocol::Older;
    let newest = if transaction_version == KIP_890 { TransactionProtocol::Kip890 } else { older };
    // Kafka guarantees exactly-once processing to the first processor in every simulation, and to the second if it
    // restarts for each transaction.
    let processors = [("billing", newest, newest == older), ("shipping", older, rng.below(2) == 0)];
    let processors = processors.map(|(id, protocol, restarts)| {
        let timeout_ms = any(&[300, 600, 1_500], 600, rng);
        TransactionalPlan::Processor(ProcessorPlan {
            restarts,
            timeout_ms,
            ..ProcessorPlan::new(id, protocol, every_ms)
        })
    });
    let readers = [(0, None), (1, Some("rack-3".to_owned()))];
    processors
        .into_iter()
        .chain(readers.map(|(partition, rack)| TransactionalPlan::Reader { partition, rack }))
        .collect()
}

/// Generates faults that pause `clients`, delay their requests, and move the leaders of `topics`. Each topic must have
/// two partitions.
fn faults(lasts_ms: u64, clients: &[NodeId], topics: &[&str], rng: &mut Rng) -> Vec<ScheduledFault> {
    let mut schedule = Vec::new();
    let mut at_ms = rng.below(1_000);
    while at_ms < lasts_ms {
        let (client, broker) = (any(clients, CLIENTS, rng), 1 + rng.below(3) as NodeId);
        let lasts_ms = 20 + rng.below(1_500);
        match rng.below(5) {
            0 => schedule.push(ScheduledFault { at_ms, what: Fault::Pause { node: client, lasts_ms } }),
            // The client gives up its request and sends another, which arrives first.
            1 => {
                let what = Fault::SlowLink { from: client, to: broker, extra_ms: 1_000 + lasts_ms, lasts_ms: 100 };
                schedule.push(ScheduledFault { at_ms, what });
            }
            _ => {
                let topic = any(topics, STATE, rng);
                let partition = rng.below(TransactionLoad::PARTITIONS as u64) as i32;
                schedule.extend(move_to(at_ms, topic, partition, &brokers_from(broker)));
            }
        }
        at_ms += 100 + rng.below(1_500);
    }
    schedule
}

/// Repeatedly delays a transaction coordinator's markers and responses while the next coordinator takes over.
///
/// Replicas are placed so that the slow link carries no replication of these topics. Otherwise the next transaction
/// would wait for that link too, and could not overtake the markers.
fn late_markers(lasts_ms: u64, rng: &mut Rng) -> Vec<ScheduledFault> {
    let [coordinator, leader, spare] = brokers_from(1 + rng.below(3) as NodeId);
    let move_all = |at_ms, topic, replicas: [NodeId; 2]| {
        (0..TransactionLoad::PARTITIONS).flat_map(move |partition| move_to(at_ms, topic, partition, &replicas))
    };
    let mut schedule: Vec<ScheduledFault> =
        [OFFSETS, TransactionLoad::OUTPUT].into_iter().flat_map(|topic| move_all(0, topic, [leader, spare])).collect();
    let mut at_ms = 0;
    while at_ms < lasts_ms {
        schedule.extend(move_all(at_ms, STATE, [coordinator, spare]));
        at_ms += 200 + rng.below(200);
        let extra_ms = 100 + rng.below(300);
        schedule.push(ScheduledFault {
            at_ms,
            what: Fault::SlowLink { from: coordinator, to: leader, extra_ms, lasts_ms: 70 },
        });
        schedule.extend(move_all(at_ms, STATE, [spare, coordinator]));
        at_ms += extra_ms;
    }
    schedule
}

/// All brokers, starting with this one.
pub(crate) fn brokers_from(first: NodeId) -> [NodeId; 3] {
    [first, first % 3 + 1, (first + 1) % 3 + 1]
}

/// Reassigns a partition, and elects the first of its new replicas.
fn move_to(at_ms: u64, topic: &str, partition: i32, replicas: &[NodeId]) -> [ScheduledFault; 2] {
    let reassign = Command::Reassign { topic: topic.to_owned(), partition, replicas: Some(replicas.to_vec()) };
    let elect = Command::Elect { topic: topic.to_owned(), partition, unclean: false };
    [
        ScheduledFault { at_ms, what: Fault::Command(reassign) },
        ScheduledFault { at_ms: at_ms + 50, what: Fault::Command(elect) },
    ]
}
