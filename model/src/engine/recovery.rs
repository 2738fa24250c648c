//! The convergence check: follows a state's recovery until it reaches a state that is settled, or already known to
//! recover.

use std::collections::HashSet;

use super::Explore;
use super::graph::Graph;
use super::visited::{AT_ONCE, Offer, Visited};

/// How many consecutive recovery steps may leave a reduction's fingerprint unchanged before that counts as a loop. A
/// reduction ignores some fields, so it does not see every step's progress.
const UNSEEN_STEPS: u32 = 32;

/// Follows the recovery of the states of one job.
///
/// Symmetric states have the same fingerprint but may recover differently. So a job does not use the results of jobs
/// that run at the same time, which would make its result depend on their timing.
pub(super) struct Recovery<'a, M: Explore> {
    graph: &'a Graph<'a, M>,
    known: &'a Visited,
    /// The nodes whose first recovery step has been taken, each with the fingerprint after that step. The fingerprints
    /// are looked up together, to overlap cache misses.
    begun: Vec<(u32, u64)>,
    /// One scratch state, followed by the current state of each entry in `begun`.
    states: &'a mut [M::State],
    path: Vec<u64>,
    recovered: HashSet<u64, foldhash::fast::FixedState>,
    failed: Option<u32>,
    bytes: Vec<u8>,
}

impl<'a, M: Explore> Recovery<'a, M> {
    /// The length that `states` must have.
    pub(super) const STATES: usize = 1 + AT_ONCE;

    pub(super) fn new(graph: &'a Graph<'a, M>, known: &'a Visited, states: &'a mut [M::State]) -> Self {
        let (begun, path, recovered, failed, bytes) = Default::default();
        Recovery { graph, known, begun, states, path, recovered, failed, bytes }
    }

    pub(super) fn begin(&mut self, node: u32, state: &M::State, fingerprint: u64) {
        let model = self.graph.model;
        let is_deferred = self.graph.defers_recovery && model.is_on_its_way(state);
        if is_deferred || self.failed.is_some() || self.is_known(fingerprint) || model.settled(state) {
            return;
        }
        match step(self.graph, state, &mut self.states[1 + self.begun.len()], &mut self.bytes) {
            Some(next) => {
                self.known.announce(next);
                self.begun.push((node, next));
            }
            None => self.failed = self.follow_all().or(Some(node)),
        }
        if self.begun.len() == AT_ONCE {
            self.failed = self.follow_all();
        }
    }

    /// Returns the first node that does not recover, and the fingerprints of the states that were shown to recover.
    pub(super) fn finish(mut self) -> (Option<u32>, Offer) {
        (self.failed.or(self.follow_all()), self.known.offer(&Vec::from_iter(self.recovered)))
    }

    fn is_known(&self, fingerprint: u64) -> bool {
        self.known.contains(fingerprint) || self.recovered.contains(&fingerprint)
    }

    /// Follows all recoveries in `begun`. Returns the first node that does not recover.
    fn follow_all(&mut self) -> Option<u32> {
        let failed = (0..self.begun.len()).find(|nth| !self.follow(*nth)).map(|nth| self.begun[nth].0);
        self.begun.clear();
        failed
    }

    /// Follows one recovery. Returns false if it gets stuck or loops before it reaches a settled state.
    fn follow(&mut self, nth: usize) -> bool {
        let (mut current, mut places, mut unseen) = (self.begun[nth].1, [1 + nth, 0], 0);
        self.path.clear();
        while !self.is_known(current) {
            if self.path.contains(&current) && !(1..UNSEEN_STEPS).contains(&unseen) {
                return false;
            }
            self.path.push(current);
            let [now, next] = self.states.get_disjoint_mut(places).expect("two different places");
            if self.graph.model.settled(now) {
                break;
            }
            let Some(next) = step(self.graph, now, next, &mut self.bytes) else { return false };
            unseen = if next == current && self.graph.reduction.is_some() { unseen + 1 } else { 0 };
            current = next;
            places.reverse();
        }
        self.recovered.extend(&self.path);
        true
    }
}

/// Takes the next step of recovery, if there is one, and returns the fingerprint after it.
fn step<M: Explore>(graph: &Graph<'_, M>, state: &M::State, next: &mut M::State, bytes: &mut Vec<u8>) -> Option<u64> {
    graph.step_into(state, graph.model.heal(state)?, next, &mut []).then(|| graph.fingerprint(next, bytes))
}
