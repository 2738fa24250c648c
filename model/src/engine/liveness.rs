//! Liveness: once faults stop, every weakly fair execution recovers and stays recovered.
//!
//! A model groups the steps that must happen into *tasks*, such as "broker 1 applies metadata". An execution is *weakly
//! fair* if no task stays enabled forever without being taken. In a finite graph, a fair execution can fail in two ways:
//! it stops in a state in which no task is enabled, or it loops. `cycles.rs` finds the loops.
//!
//! This search keeps every reachable state whole, together with its steps. It uses neither symmetry nor a reduction.
//! Symmetry renames nodes along a path, so one node's steps could pass for another's. A reduction leaves out orders of
//! steps, and a livelock may need exactly such an order.

use std::collections::HashMap;
use std::rc::Rc;
use std::time::Instant;

use super::cycles::{Edge, NOWHERE, StepGraph, TIMER, Task};
use super::{Explore, Options, Progress};

/// What fairness says about a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Fairness {
    /// The step belongs to a task.
    Fair(Task),
    /// The step may happen at any time, or never. This includes the faults that have a budget: they stop by themselves.
    Optional,
    /// The step is assumed to happen only finitely often, so it is never part of a loop.
    Fault,
}

impl Fairness {
    /// A step of the task with this kind of action and these participants, if it `is_due`. Otherwise an optional step.
    pub(crate) fn of(kind: usize, [first, second]: [u8; 2], is_due: bool) -> Fairness {
        if is_due { Fairness::Fair([kind as u8, first, second]) } else { Fairness::Optional }
    }

    /// A node's timer, which expires only when no other kind of task is enabled.
    pub(crate) fn timer(kind: usize, node: u8) -> Fairness {
        Fairness::Fair([TIMER, kind as u8, node])
    }
}

/// What the search needs from a model.
pub(crate) trait Live: Explore<Action: Copy> {
    /// Classifies an action from [`Live::steps`]. A fault must not be fair, or recovery could rely on it.
    fn fairness(&self, state: &Self::State, action: &Self::Action) -> Fairness;

    /// The actions to try, with timers last. No budget may limit the fair ones.
    fn steps(&self, state: &Self::State, out: &mut Vec<Self::Action>) {
        self.actions(state, out);
    }

    /// What must become true, and stay true.
    fn has_recovered(&self, state: &Self::State) -> bool {
        self.settled(state)
    }

    /// The next step of one fair schedule towards [`Live::has_recovered`]. A model overrides this if its `heal` takes
    /// steps that fairness does not require.
    fn fair_step(&self, state: &Self::State) -> Option<Self::Action> {
        self.heal(state)
    }

    /// Whether the state can be packed, and no size limit blocks its steps. If not, its future is unknown.
    fn has_room(&self, state: &Self::State) -> bool {
        self.within_boundary(state)
    }
}

/// Gets a step's fairness, its packed result unless that has no room, and a function that describes the step.
type Visitor<'a> = &'a mut dyn FnMut(Fairness, Option<&[u8]>, &dyn Fn() -> String);

/// A model in terms of packed states, so that the search is compiled once for all models.
pub(crate) trait PackedModel {
    fn initial(&self, visit: &mut dyn FnMut(&[u8]));

    /// Visits the steps from a state, and returns whether the state has recovered.
    fn expand(&self, state: &[u8], visit: Visitor<'_>) -> bool;
}

impl<M: Live> PackedModel for M {
    fn initial(&self, visit: &mut dyn FnMut(&[u8])) {
        for state in self.init_states() {
            let mut bytes = Vec::new();
            self.pack(&state, &mut bytes);
            visit(&bytes);
        }
    }

    fn expand(&self, packed: &[u8], visit: Visitor<'_>) -> bool {
        let (state, mut next) = (self.unpack(packed), self.unpack(packed));
        let (mut actions, mut bytes) = (Vec::with_capacity(32), Vec::with_capacity(256));
        self.steps(&state, &mut actions);
        for action in actions {
            if !self.step_into(&state, action, &mut next) {
                continue;
            }
            let fairness = self.fairness(&state, &action);
            // The bound may exclude a fault, but no other step.
            if fairness != Fairness::Fault || self.within_boundary(&next) {
                bytes.clear();
                self.pack(&next, &mut bytes);
                visit(fairness, self.has_room(&next).then_some(&bytes), &|| self.describe(&state, &action, &next));
            }
        }
        self.has_recovered(&state)
    }
}

/// A fair execution that does not recover.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
pub struct Lasso {
    /// A shortest path to the state in which the loop begins. That state has not recovered.
    pub path: Vec<String>,
    /// The steps that repeat forever. Empty if the state is stuck.
    #[serde(rename = "loop")]
    pub cycle: Vec<String>,
}

/// The number of states that a search has found, and its counterexample if there is one. An error names the limit that
/// left the result unknown.
pub(crate) type Searched = (u64, Result<Option<Lasso>, &'static str>);

/// Number of states to expand between two checks of the limits.
const BATCH: usize = 256;
/// An estimate of the bytes that all tables need for a state, apart from its packed form and its edges.
const OVERHEAD: usize = 128;

/// Searches breadth first, on one thread. Of the options, it uses only the limits on memory and time.
pub(crate) fn search(model: &dyn PackedModel, options: &Options, progress: Option<Progress<'_>>) -> Searched {
    let (start, mut search) = (Instant::now(), Search::default());
    model.initial(&mut |state| _ = search.number(state, None));
    let (mut depth, mut level) = (0, 0..search.nodes.len());
    let result = loop {
        let node = search.graph.len();
        if node == level.end {
            (depth, level) = (depth + 1, node..search.nodes.len());
        }
        let mut cut = None;
        if node % BATCH == 0 {
            progress.inspect(|progress| progress(depth, search.nodes.len() as u64, level.len() as u64));
            let is_full = search.bytes as u64 > options.max_memory || search.nodes.len() > i32::MAX as usize;
            cut = is_full.then_some("memory").or((start.elapsed() >= options.max_time).then_some("time"));
        }
        let is_done = level.is_empty();
        // A loop among the expanded states is real, whatever the others do. Looking each time that their number has
        // doubled finds it early, at twice the cost of looking once.
        if (is_done || cut.is_some() || node.is_power_of_two())
            && let Some((first, cycle)) = search.graph.fair_cycle()
        {
            break Ok(Some(search.lasso(model, first, &cycle)));
        } else if is_done {
            break if search.overflowed { Err("epochs") } else { Ok(None) };
        } else if let Some(limit) = cut {
            break Err(limit);
        }
        search.expand(model, node as u32);
    };
    (search.nodes.len() as u64, result)
}

#[derive(Default)]
struct Search {
    /// Each packed state with its parent.
    nodes: Vec<(Rc<[u8]>, Option<u32>)>,
    numbers: HashMap<Rc<[u8]>, u32, foldhash::fast::FixedState>,
    graph: StepGraph,
    bytes: usize,
    /// Whether a step has led to a state without room.
    overflowed: bool,
}

impl Search {
    fn number(&mut self, state: &[u8], parent: Option<u32>) -> u32 {
        self.numbers.get(state).copied().unwrap_or_else(|| {
            let (state, number) = (Rc::<[u8]>::from(state), self.nodes.len() as u32);
            self.bytes += state.len() + OVERHEAD;
            self.numbers.insert(state.clone(), number);
            self.nodes.push((state, parent));
            number
        })
    }

    fn expand(&mut self, model: &dyn PackedModel, node: u32) {
        let (state, mut edges) = (self.nodes[node as usize].0.clone(), Vec::with_capacity(16));
        let has_recovered = model.expand(&state, &mut |fairness, next, _| {
            let waits = matches!(fairness, Fairness::Fair([TIMER, ..])) && edges.iter().any(Edge::is_urgent);
            self.overflowed |= next.is_none() && !waits;
            let to = next.filter(|_| !waits).map_or(NOWHERE, |next| self.number(next, Some(node)));
            match fairness {
                // As in TLA+, a step that changes nothing does not count.
                _ if to == node => {}
                Fairness::Fair(task) => edges.push(Edge { to, task: Some(task) }),
                Fairness::Optional => edges.push(Edge { to, task: None }),
                Fairness::Fault => {}
            }
        });
        // The search for cycles may copy the edges.
        self.bytes += 2 * size_of_val(&edges[..]);
        self.graph.push(has_recovered, &edges);
    }

    fn lasso(&self, model: &dyn PackedModel, first: u32, cycle: &[Edge]) -> Lasso {
        let describe = |from: u32, to: u32, wanted: Option<Fairness>| {
            let mut words = None;
            model.expand(&self.nodes[from as usize].0, &mut |fairness, next, describe| {
                if next == Some(&self.nodes[to as usize].0) && wanted.is_none_or(|wanted| wanted == fairness) {
                    words.get_or_insert_with(describe);
                }
            });
            words.expect("the model is deterministic")
        };
        let back = Vec::from_iter(std::iter::successors(Some(first), |node| self.nodes[*node as usize].1));
        let sources = std::iter::once(first).chain(cycle.iter().map(|edge| edge.to));
        let step = |(from, edge): (u32, &Edge)| {
            describe(from, edge.to, Some(edge.task.map_or(Fairness::Optional, Fairness::Fair)))
        };
        Lasso {
            path: back.windows(2).rev().map(|pair| describe(pair[1], pair[0], None)).collect(),
            cycle: sources.zip(cycle).map(step).collect(),
        }
    }
}

#[cfg(test)]
mod tests;
