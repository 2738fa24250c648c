//! Runs the controllers by their own timers, on a network that delays, loses and repeats messages at random.

use bellwether_core::{Millis, Quorum};
use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;

use super::{Call, Controllers, FETCH_TIMEOUT, Fault, NODES};

/// The step of the clock.
const TICK: Millis = 20;
/// How long a quorum may take to converge.
const CONVERGENCE_TIMEOUT: Millis = 40 * FETCH_TIMEOUT;
/// The ticks of each period of faults.
const FAULT_TICKS: usize = 400;

/// The messages in flight, each with the time of its next stage.
struct Network {
    rng: Rng,
    /// The percentage of messages that are lost, and of those that arrive again much later.
    faults: usize,
    in_flight: Vec<(Millis, Stage, Call)>,
}

#[derive(Clone, Copy)]
enum Stage {
    Request,
    /// A copy of a request, whose response nobody waits for.
    Repeat,
    /// The response, or the sender's timeout.
    Outcome,
}

/// Puts five controllers through three periods of random faults. Returns whether they converge after each.
pub fn random_faults(c: &mut Controllers, seed: u64) -> bool {
    let mut network = Network::new(seed);
    let voters = network.any_node();
    c.boot(voters, network.happens(70));
    NODES.into_iter().filter(|id| *id > voters).for_each(|id| c.start_empty(id));
    (0..3).all(|_| {
        // A quorum survives the loss of a disk only if the others remain a majority.
        let can_spare = c
            .machine(1)
            .map(Quorum::log)
            .is_some_and(|log| log.end().offset > 0 && log.voters().is_dynamic() && log.voters().keys().count() >= 3);
        let wipes = can_spare && network.happens(50);
        if wipes {
            let id = network.any_node();
            c.node(id).joins = true;
            c.start_empty(id);
        }
        network.faults = network.rng.index(15);
        for _ in 0..FAULT_TICKS {
            network.inject_fault(c, !wipes);
            network.tick(c);
        }
        network.heal(c);
        network.converges(c)
    })
}

impl Controllers {
    /// Runs without further faults. Returns whether a controller commits a new decision, and all nodes that it can
    /// reach learn of the commit.
    pub fn converges(&mut self) -> bool {
        Network::new(0).converges(self)
    }

    /// Whether an active controller's whole log is committed on the nodes that it can reach, and no voter's disk is lost.
    fn is_settled(&self, leader: NodeId) -> bool {
        let Some(log) = self.machine(leader).map(Quorum::log) else { return false };
        let has_all = |m: &Quorum| m.log().end() == log.end() && m.high_watermark() == log.end().offset;
        self.nodes[&leader].active.is_some()
            && self.nodes.keys().all(|id| self.cuts.contains(&(leader, *id)) || self.machine(*id).is_some_and(has_all))
            && log.voters().keys().all(|voter| voter.directory == 0 || voter == self.key(voter.id))
    }
}

impl Network {
    fn new(seed: u64) -> Network {
        Network { rng: Rng::new(seed), faults: 0, in_flight: Vec::new() }
    }

    fn happens(&mut self, percent: usize) -> bool {
        self.rng.index(100) < percent
    }

    fn any_node(&mut self) -> NodeId {
        NODES[self.rng.index(NODES.len())]
    }

    fn delay(&mut self, most: Millis) -> Millis {
        self.rng.next() % most
    }

    fn tick(&mut self, c: &mut Controllers) {
        c.now += TICK;
        for id in NODES {
            if c.machine(id).and_then(Quorum::next_timer).is_some_and(|due| due <= c.now) {
                c.step(id, Quorum::tick);
                c.calls(id).into_iter().for_each(|call| self.send(c, Stage::Request, call));
            }
        }
        let (due, later) = std::mem::take(&mut self.in_flight).into_iter().partition(|(at, ..)| *at <= c.now);
        self.in_flight = later;
        for (_, stage, call) in due {
            match stage {
                Stage::Request => {
                    if self.happens(self.faults) {
                        let at = c.now + self.delay(4 * FETCH_TIMEOUT);
                        self.in_flight.push((at, Stage::Repeat, call.clone()));
                    }
                    let answered = c.handle(call);
                    self.send(c, Stage::Outcome, answered);
                }
                Stage::Repeat => drop(c.handle(call)),
                Stage::Outcome => c.deliver(&call),
            }
        }
    }

    fn send(&mut self, c: &Controllers, stage: Stage, call: Call) {
        let way = if matches!(stage, Stage::Outcome) { (call.to(), call.from) } else { (call.from, call.to()) };
        let message = if c.cuts.contains(&way) || self.happens(self.faults) {
            (c.now + FETCH_TIMEOUT / 4, Stage::Outcome, Call { response: None, ..call })
        } else {
            let most = if self.happens(self.faults) { 3 * FETCH_TIMEOUT } else { 2 * TICK };
            (c.now + self.delay(most), stage, call)
        };
        self.in_flight.push(message);
    }

    /// Injects a fault into a random node, gives the node some work, or does nothing.
    fn inject_fault(&mut self, c: &mut Controllers, may_remove: bool) {
        let (id, other) = (self.any_node(), self.any_node());
        match self.rng.index(100) {
            0..30 if c.machine(id).is_none() => c.start(id),
            0..30 => c.decide(id),
            30..55 => c.flush(id),
            55..60 => c.snapshot(id),
            60..72 => c.add(id, other),
            72..80 if may_remove => c.remove(id, other),
            80 => c.make_dynamic(id),
            81..84 => c.node(id).lazy = self.happens(30),
            84 | 85 => {
                c.node(id).machine = None;
                c.node(id).disk.lose_power(self.rng.index(4) as i64);
            }
            86 => c.node(id).fault = Some(Fault::Refuses),
            87 => c.node(id).fault = Some(Fault::KilledBefore),
            88 => c.node(id).fault = Some(Fault::KilledAfter),
            89 => c.cuts.extend(NODES.map(|to| (id, to))),
            90 | 91 => c.cuts.extend([(id, other)]),
            92 | 93 => c.cuts.clear(),
            _ => {}
        }
    }

    fn heal(&mut self, c: &mut Controllers) {
        self.faults = 0;
        c.cuts.clear();
        for id in NODES {
            (c.node(id).lazy, c.node(id).fault) = (false, None);
            if c.machine(id).is_some() { c.flush(id) } else { c.start(id) }
        }
    }

    fn converges(&mut self, c: &mut Controllers) -> bool {
        // The epoch in which the new decision was made.
        let mut decided = None;
        for _ in 0..CONVERGENCE_TIMEOUT / TICK {
            self.tick(c);
            let Some(leader) = NODES.into_iter().find(|id| c.is_settled(*id)) else { continue };
            if decided == c.node(leader).active {
                return true;
            }
            decided = c.node(leader).active;
            c.decide(leader);
        }
        false
    }
}
