//! The tables of a search, which do not depend on the model's types, and how the workers' results are merged into them.

use super::nodes::{Block, Nodes, ROOT};
use super::parallel::Threads;
use super::visited::{Offer, Visited};

/// The minimum number of results for each inserting thread. Waking a thread for fewer results is not worth it.
const RESULTS_PER_THREAD: usize = 4;

/// A worker's result for some consecutive nodes.
#[derive(Default)]
pub(super) struct Expanded {
    /// The successors that were not in the visited set when the worker looked. Another worker may have found the same
    /// states.
    pub(super) candidates: Block,
    /// The fingerprints of the candidates.
    pub(super) offer: Offer,
    /// Pairs of a property and a candidate that violates or witnesses it, in the order of the candidates.
    pub(super) found: Vec<(usize, usize)>,
    pub(super) generated: u64,
    /// How often each kind of action was taken.
    pub(super) actions: Vec<u64>,
    pub(super) deadlock: Option<u32>,
    pub(super) healed: Offer,
    pub(super) unhealed: Option<u32>,
}

pub(super) struct Tables {
    pub(super) nodes: Nodes,
    pub(super) visited: Visited,
    /// States that are known to recover.
    pub(super) healed: Visited,
    /// For each property, the first node that violates or witnesses it.
    pub(super) found: Vec<Option<u32>>,
    pub(super) deadlock: Option<u32>,
    pub(super) unhealed: Option<u32>,
    /// The properties to evaluate, as bits. None for all.
    wanted: Option<u64>,
    pub(super) threads: Threads,
}

impl Tables {
    pub(super) fn new(properties: usize, wanted: Option<u64>, threads: usize) -> Tables {
        let (visited, healed, found) = (Visited::new(threads), Visited::new(threads), vec![None; properties]);
        let threads = Threads::new(threads);
        Tables { nodes: Nodes::default(), visited, healed, found, deadlock: None, unhealed: None, wanted, threads }
    }

    /// Adds a node for each candidate that is new, in the order of the results.
    pub(super) fn add(&mut self, results: Vec<Expanded>) {
        let most = results.len() / RESULTS_PER_THREAD;
        let (seen, healed): (Vec<_>, Vec<_>) = results.iter().map(|result| (&result.offer, &result.healed)).unzip();
        let lanes = self.visited.lanes(&seen).chain(self.healed.lanes(&healed));
        self.threads.map(most, lanes.collect(), || (), |(), lane| lane.insert());
        self.deadlock = self.deadlock.or(results.iter().find_map(|result| result.deadlock));
        self.unhealed = self.unhealed.or(results.iter().find_map(|result| result.unhealed));
        let keep_new = |(): &mut (), result: Expanded| {
            let places = result.offer.new_places();
            let moved = |(property, place)| Some((property, places.binary_search(&place).ok()? as u32));
            (result.candidates.select(&places), result.found.into_iter().filter_map(moved).collect::<Vec<_>>())
        };
        for (block, found) in self.threads.map(most, results, || (), keep_new) {
            for (property, nth) in found {
                let node = self.nodes.len().checked_add(nth).filter(|node| *node != ROOT);
                self.found[property] = self.found[property].or(node);
            }
            self.nodes.push(block);
        }
    }

    /// The size of the tables. It does not depend on the number of threads, so a limit on memory always stops a search
    /// at the same point.
    pub(super) fn bytes(&self) -> u64 {
        self.visited.bytes() + self.healed.bytes() + self.nodes.bytes()
    }

    /// Whether the search still looks for a counterexample or a witness of a property.
    pub(super) fn is_open(&self, property: usize) -> bool {
        self.found[property].is_none() && self.wanted.is_none_or(|wanted| wanted >> property & 1 == 1)
    }

    pub(super) fn has_all_wanted(&self) -> bool {
        self.wanted.is_some() && !(0..self.found.len()).any(|property| self.is_open(property))
    }

    /// Whether one of the `wanted` properties was violated or witnessed. Unless `wanted` is 0, a state that does not
    /// recover counts too.
    pub(super) fn has_found(&self, wanted: u64) -> bool {
        let found = self.found.iter().enumerate().any(|(i, node)| wanted & 1 << i != 0 && node.is_some());
        found || wanted != 0 && self.unhealed.is_some()
    }
}
