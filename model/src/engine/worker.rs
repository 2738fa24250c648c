//! The work of one thread: it computes the successors of its states, evaluates the properties in them, and checks that
//! its states recover.

use std::ops::Range;

use stateright::{Expectation, Property};

use super::graph::Graph;
use super::nodes::{Block, ROOT};
use super::recovery::Recovery;
use super::tables::{Expanded, Tables};
use super::visited::AT_ONCE;
use super::{Explore, Options};

/// Number of recent fingerprints that a worker remembers. Most repeated states come from neighbouring parents.
const RECENT: usize = 1 << 14;

/// A step whose result has yet to be looked up.
#[derive(Clone, Copy)]
struct Reached {
    fingerprint: u64,
    spent: u64,
    parent: u32,
    action: u16,
}

pub(super) struct Worker<'a, M: Explore> {
    model: &'a M,
    graph: &'a Graph<'a, M>,
    options: &'a Options,
    tables: &'a Tables,
    /// The properties that nothing has violated or witnessed yet, each with its index.
    open: Vec<(usize, &'a Property<M>)>,
    recent: Vec<u64>,
    reached: Vec<Reached>,
    /// The successor for each step in `reached`. Further entries are scratch states that will be reused.
    states: Vec<M::State>,
    /// Scratch states for the convergence check.
    spare: Vec<M::State>,
    bytes: Vec<u8>,
    out: Expanded,
}

impl<'a, M: Explore> Worker<'a, M> {
    pub(super) fn new(
        graph: &'a Graph<'a, M>,
        options: &'a Options,
        properties: &'a [Property<M>],
        tables: &'a Tables,
    ) -> Self {
        let is_open = |(nth, property): &(usize, &Property<M>)| {
            property.expectation != Expectation::Eventually && tables.is_open(*nth)
        };
        let (open, recent) = (properties.iter().enumerate().filter(is_open).collect(), vec![0; RECENT]);
        let (reached, states, spare, bytes, out) = Default::default();
        Worker { model: graph.model, graph, options, tables, open, recent, reached, states, spare, bytes, out }
    }

    /// The initial states.
    pub(super) fn start(mut self) -> Expanded {
        for (nth, state) in self.model.init_states().into_iter().enumerate() {
            if self.model.within_boundary(&state) {
                self.states.insert(self.reached.len(), state);
                self.reach(ROOT, nth);
            }
        }
        self.out.healed = self.tables.healed.offer(&[]);
        self.finish()
    }

    /// The successors of these nodes. Successors that this worker has already returned for earlier nodes may be left
    /// out.
    pub(super) fn expand(&mut self, nodes: Range<u32>) -> Expanded {
        let (model, packed) = (self.model, self.tables.nodes.states(nodes.clone()));
        self.out.actions = vec![0; model.action_names().len()];
        self.out.candidates = Block::with_capacity(2 * packed.len(), packed[0].1.len());
        self.states.resize_with(AT_ONCE, || model.unpack(packed[0].1));
        let mut spare = std::mem::take(&mut self.spare);
        spare.resize_with(Recovery::<M>::STATES, || model.unpack(packed[0].1));
        let mut recovery = Recovery::new(self.graph, &self.tables.healed, &mut spare);
        let mut ahead = packed.iter().skip(2).map(|(fingerprint, _)| *fingerprint);
        let mut actions = Vec::new();
        for (node, &(fingerprint, bytes)) in nodes.zip(&packed) {
            let state = model.unpack(bytes);
            if self.options.convergence {
                ahead.next().into_iter().for_each(|later| self.tables.healed.announce(later));
                // Recovery needs no budget.
                recovery.begin(node, &state, fingerprint ^ self.graph.spent(&state));
            }
            let before = self.out.generated;
            self.graph.actions(&state, &mut actions);
            for (nth, action) in actions.drain(..).enumerate() {
                let (kind, next) = (model.action_kind(&action), &mut self.states[self.reached.len()]);
                if model.stutters(&action) {
                    self.out.actions[kind] += 1;
                    self.out.generated += 1;
                } else if self.graph.step_into(&state, action, next, &mut self.out.actions)
                    && model.within_boundary(next)
                {
                    self.out.actions[kind] += 1;
                    self.reach(node, nth);
                }
            }
            if self.out.generated == before && self.out.deadlock.is_none() && !model.settled(&state) {
                self.out.deadlock = Some(node);
            }
        }
        (self.out.unhealed, self.out.healed) = recovery.finish();
        self.spare = spare;
        self.finish()
    }

    /// Queues a lookup for the successor that was just written to `states[reached.len()]`.
    fn reach(&mut self, parent: u32, action: usize) {
        self.out.generated += 1;
        let state = &self.states[self.reached.len()];
        let spent = self.graph.spent(state);
        let fingerprint = (self.graph.fingerprint(state, &mut self.bytes) ^ spent).max(1);
        self.tables.visited.announce(fingerprint);
        self.reached.push(Reached { fingerprint, spent, parent, action: action as u16 });
        if self.reached.len() == AT_ONCE {
            self.look_up();
        }
    }

    /// Looks up the queued successors. For each one that has not been visited, evaluates the properties and packs the
    /// state.
    fn look_up(&mut self) {
        let (visited, Expanded { candidates, found, .. }) = (&self.tables.visited, &mut self.out);
        // Skip the fingerprints that were seen recently. The filter is written without a branch, because a branch would
        // often be mispredicted.
        let (mut places, mut count) = ([0; AT_ONCE], 0);
        for (place, &Reached { fingerprint, .. }) in self.reached.iter().enumerate() {
            let recent = std::mem::replace(&mut self.recent[fingerprint as usize % RECENT], fingerprint);
            places[count] = place;
            count += usize::from(recent != fingerprint);
        }
        for &place in &places[..count] {
            let (Reached { fingerprint, spent, parent, action }, state) = (self.reached[place], &self.states[place]);
            if visited.contains_apart_from(fingerprint, spent) {
                continue;
            }
            for (nth, property) in &self.open {
                if (property.condition)(self.model, state) != (property.expectation == Expectation::Always) {
                    found.push((*nth, candidates.ends.len()));
                }
            }
            self.model.pack(state, &mut candidates.bytes);
            candidates.ends.push(candidates.bytes.len() as u32);
            candidates.fingerprints.push(fingerprint);
            candidates.parents.push(parent);
            candidates.actions.push(action);
        }
        self.reached.clear();
    }

    fn finish(&mut self) -> Expanded {
        self.look_up();
        self.out.offer = self.tables.visited.offer(&self.out.candidates.fingerprints);
        std::mem::take(&mut self.out)
    }
}
