//! Which step a random path takes next.
//!
//! A uniform choice spends the faults in the first few steps, before anything has happened that they could harm. It
//! also delivers every message soon, while most violations need one message or node to lag far behind the others.
//!
//! So each action draws a delay, and the shortest delay wins. Each path has its own scale for the delays of faults and
//! for each kind of action, as in swarm testing (Groce et al., 2012). Some steps of some nodes, and some whole nodes,
//! *stall* for a while: they run only when almost nothing else can.

use super::Role;
use crate::label::Label;
use crate::random::Random;

/// How many times longer a stalled step waits than the fastest ones.
const STALLED: u64 = 2_048;

pub(super) struct Schedule {
    random: Random,
    /// Decides what holds for the whole path.
    path: Label,
    /// Decides the delays of the current step.
    step: Label,
    taken: u64,
    length: u64,
    /// How many times longer a fault waits than another step.
    fault_scale: u64,
    /// Of 256 kinds of steps of a node, how many stall at a time.
    stalled_steps: u64,
    /// Of 256 nodes, how many stall at a time.
    stalled_nodes: u64,
    /// A stall lasts for 2 to this power steps.
    stall_bits: u64,
}

impl Schedule {
    pub(super) fn new(mut random: Random) -> Schedule {
        let longest = random.one_of(&[32, 64, 128, 256, 256]);
        Schedule {
            path: Label(random.next()),
            step: Label::EMPTY,
            taken: 0,
            length: longest - random.next() % (longest / 2),
            fault_scale: random.one_of(&[8, 32, 128]),
            stalled_steps: random.one_of(&[0, 16, 32, 64]),
            stalled_nodes: random.one_of(&[0, 0, 16, 32]),
            stall_bits: random.one_of(&[3, 4, 5, 6]),
            random,
        }
    }

    /// Moves on to the next step. False at the end of the path.
    pub(super) fn advance(&mut self) -> bool {
        self.taken += 1;
        self.step = Label(self.random.next());
        self.taken <= self.length
    }

    /// The delay of the `nth` action of a state. Actions of the same kind and role share one delay, so that a step with
    /// many variants is not taken more often for that reason. The lowest byte chooses among the variants.
    pub(super) fn delay(&self, kind: usize, role: Role, nth: usize) -> u64 {
        let (kind, node) = (1 + 2 * kind as u64 + u64::from(role.is_fault), u64::from(role.node));
        // Throughout a path, each kind is 1, 2 or 4 times as slow as its scale.
        let doublings = self.path.with(kind, u64::MAX).0 % 3;
        let scale = if role.is_fault {
            self.fault_scale << doublings
        } else if self.stalls(kind, node, self.stalled_steps) || self.stalls(0, node, self.stalled_nodes) {
            STALLED
        } else {
            1 << doublings
        };
        let draw = self.step.with(kind, node);
        (scale * (draw.0 >> 40)) << 8 | draw.with(nth as u64, 0).0 & 0xff
    }

    /// Whether a kind of step of a node stalls now. Kind 0 stands for all its steps. Each stall begins at its own time.
    fn stalls(&self, kind: u64, node: u64, of_256: u64) -> bool {
        let own = self.path.with(kind, node);
        let period = (self.taken + (own.0 & 0xffff)) >> self.stall_bits;
        own.with(period, 0).0 & 0xff < of_256
    }
}
