//! Generates the quorum of a simulation from its seed.

use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;

use super::{Quorum, QuorumFault, Step};
use crate::cluster::{BROKERS, CONTROLLER};
use crate::generate::any;
use crate::simulation::{Fault, ScheduledFault, Simulation};

/// The events after which a crash is most likely to do harm.
const CRITICAL: [&str; 7] =
    ["quorum-vote", "quorum-stand", "quorum-lead", "quorum-append", "quorum-copy", "quorum-truncate", "quorum-install"];

/// Adds a quorum to a simulation: its size is drawn from `voters`, and it gets a fault about every `every_ms` or sooner.
/// The quorum has its own random numbers, so the simulation's other parts and their numbers do not change.
pub(crate) fn with_quorum(mut simulation: Simulation, voters: &[usize], every_ms: u64) -> Simulation {
    let mut rng = Rng::new(simulation.seed ^ 0x595);
    let controllers = controllers(&simulation, any(voters, 3, &mut rng), &mut rng);
    let snapshot_bytes = any(&[None, Some(300), Some(2_000)], None, &mut rng);
    let mut generator = Generator { rng, controllers, faults: Vec::new(), steps: Vec::new() };
    if generator.controllers.len() > 1 {
        generator.fill(simulation.lasts_ms, every_ms);
    }
    let Generator { controllers, faults, mut steps, .. } = generator;
    steps.sort_by_key(|fault| fault.at_ms);
    let first = simulation.parts().into_iter().max().map_or(0, |last| last + 1);
    simulation.quorum = Quorum { controllers, snapshot_bytes, faults: (first + faults.len()..).zip(steps).collect() };
    simulation.faults.extend((first..).zip(faults));
    simulation.faults.sort_by_key(|(_, fault)| fault.at_ms);
    simulation
}

/// Chooses the nodes that are controllers. Faults may take down any controller, but in a simulation with power cuts
/// they may take down only one broker. So only that broker can also be a controller.
fn controllers(simulation: &Simulation, voters: usize, rng: &mut Rng) -> Vec<NodeId> {
    let faults = || simulation.faults.iter().map(|(_, fault)| &fault.what);
    let combined = if rng.below(3) == 0 {
        Vec::new()
    } else if faults().any(|what| matches!(what, Fault::PowerCut { .. } | Fault::LostDisk { .. })) {
        faults().filter_map(Fault::takes_down).filter(|node| *node <= BROKERS).take(1).collect()
    } else {
        (1..=BROKERS).collect()
    };
    combined.into_iter().chain(CONTROLLER + 1..).take(voters).collect()
}

struct Generator {
    rng: Rng,
    controllers: Vec<NodeId>,
    faults: Vec<ScheduledFault>,
    steps: Vec<QuorumFault>,
}

impl Generator {
    fn fill(&mut self, lasts_ms: u64, every_ms: u64) {
        let kind = self.rng.below(6);
        let changes_voters = kind < 2;
        if changes_voters {
            self.step(0, 500, Step::Upgrade);
        }
        // At most one disk is replaced, and then no voter is removed: a quorum that loses the disks of half its voters
        // is stuck for ever.
        if let Some(node) = self.separate().pop().filter(|_| kind == 2) {
            let back_ms = 1 + self.rng.below(500);
            self.step(0, lasts_ms / 2, Step::ReplaceDisk { node, back_ms });
        }
        let mut at_ms = self.rng.below(every_ms / 2);
        while at_ms < lasts_ms {
            self.fault(at_ms);
            if self.rng.below(2) == 0 {
                self.step(at_ms.saturating_sub(20), 100, Step::CreateTopic);
            }
            for _ in 0..if changes_voters { self.rng.below(3) } else { 0 } {
                let (node, back_ms) = (self.target(), self.rng.below(1_500));
                let within_ms = any(&[30, 1_000], 30, &mut self.rng);
                self.step(at_ms.saturating_sub(20), within_ms, Step::RemoveVoter { node, back_ms });
            }
            at_ms += 100 + self.rng.below(every_ms);
        }
    }

    fn fault(&mut self, at_ms: u64) {
        let (node, other) = (self.target(), any(&self.controllers, CONTROLLER, &mut self.rng));
        // Mostly longer than the fetch timeout, so that an election follows.
        let lasts_ms = 300 + self.rng.below(1_200);
        let back_ms = any(&[1, 20, lasts_ms], 1, &mut self.rng);
        let faults = match self.rng.below(11) {
            0 => vec![Fault::Kill { node, back_ms }],
            1 => vec![Fault::Pause { node, lasts_ms }],
            2 => vec![Fault::ShutDown { node, back_ms }],
            3 => vec![Fault::SlowLink { from: other, to: node, extra_ms: self.rng.below(600), lasts_ms }],
            4 => vec![Fault::SlowDisk { node, each_ms: 1 + self.rng.below(40), lasts_ms }],
            5 => vec![Fault::FullDisk { node, left: self.rng.below(300), lasts_ms }],
            6 => vec![Fault::BrokenDisk { node, lasts_ms }],
            7 => self.separate().into_iter().map(|node| Fault::PowerCut { node, back_ms }).collect(),
            kind => {
                self.step(at_ms, 1, Step::Isolate { node, sends: kind == 8, receives: kind == 9, lasts_ms });
                Vec::new()
            }
        };
        self.faults.extend(faults.into_iter().map(|what| ScheduledFault { at_ms, what }));
        if self.rng.below(3) == 0 {
            let event = any(&CRITICAL, CRITICAL[0], &mut self.rng);
            self.step(at_ms, 1, Step::CrashAfter { event, back_ms });
        }
    }

    /// Schedules a step at a random time between `from_ms` and `from_ms + within_ms`.
    fn step(&mut self, from_ms: u64, within_ms: u64, step: Step) {
        self.steps.push(QuorumFault { at_ms: from_ms + self.rng.below(within_ms), step });
    }

    /// The target of a fault: the active controller, or a random controller.
    fn target(&mut self) -> NodeId {
        if self.rng.below(2) == 0 { CONTROLLER } else { any(&self.controllers, CONTROLLER, &mut self.rng) }
    }

    /// The controllers that are not brokers.
    fn separate(&self) -> Vec<NodeId> {
        self.controllers.iter().copied().filter(|node| *node > BROKERS).collect()
    }
}
