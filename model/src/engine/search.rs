//! The main loop. Level by level, it expands a batch of states and then inserts their new successors. Both phases use
//! all threads.

use std::ops::Range;
use std::time::Instant;

use super::graph::Graph;
use super::nodes::ROOT;
use super::tables::{Expanded, Tables};
use super::trail::Ends;
use super::worker::Worker;
use super::{Cut, Explore, Level, Options, Outcome, Progress, reduction, trail};

/// Number of states that a thread expands at a time.
const JOB: u32 = 256;

/// Number of states to expand before their successors are inserted and the limits are checked. It grows with the
/// search, so that many threads have enough to do.
fn batch_size(states: u32) -> u32 {
    (states / 256).clamp(64 * JOB, 4096 * JOB)
}

fn split(nodes: Range<u32>, size: u32) -> impl Iterator<Item = Range<u32>> {
    nodes.clone().step_by(size as usize).map(move |start| start..nodes.end.min(start.saturating_add(size)))
}

/// Explores a model until all states are known, or a limit is reached.
// Without inlining, other crates call this crate's optimised copy for each model instead of compiling their own.
#[inline(never)]
pub fn explore<M>(model: &M, options: &Options, progress: Option<Progress<'_>>) -> Outcome
where
    M: Explore + Sync,
{
    let start = Instant::now();
    let outcome = reduction::explore(model, options, progress).unwrap_or_else(|options| {
        let mut graph =
            Graph { model, reduction: None, symmetry: options.symmetry, defers_recovery: options.stop_at == 0 };
        let (mut outcome, mut ends) = run(&graph, &options, None, progress);
        // The search skipped the recovery of some states. Run it again without skipping, to get the shortest path.
        if ends.unhealed.is_some() && std::mem::take(&mut graph.defers_recovery) {
            (outcome, ends) = run(&graph, &options, None, progress);
        }
        let replay = |path| trail::replay(model, path).expect("the model is deterministic");
        Outcome {
            discoveries: ends.found.iter().map(|path| Some(replay(path.as_ref()?).0)).collect(),
            deadlock: ends.deadlock.as_ref().map(|path| replay(path).0),
            unhealed: ends.unhealed.as_ref().map(|path| trail::with_recovery(&graph, replay(path))),
            ..outcome
        }
    });
    Outcome { elapsed: start.elapsed(), ..outcome }
}

/// Runs one search. Returns its statistics and, separately, the paths that it found, which are not described yet. With
/// `wanted`, the search evaluates only those properties, and stops when it has a path for each.
#[inline(never)]
pub(super) fn run<M: Explore + Sync>(
    graph: &Graph<'_, M>,
    options: &Options,
    wanted: Option<u64>,
    progress: Option<Progress<'_>>,
) -> (Outcome, Ends) {
    let (start, model) = (Instant::now(), graph.model);
    let properties = model.properties();
    assert!(properties.len() <= 64, "properties are stored as bits of a word");
    let mut tables = Tables::new(properties.len(), wanted, options.threads);
    let initial = Worker::new(graph, options, &properties, &tables).start();
    let mut outcome = Outcome {
        cut: None,
        distinct: 0,
        generated: initial.generated,
        depth: 0,
        levels: Vec::new(),
        elapsed: start.elapsed(),
        peak_bytes: 0,
        actions: vec![0; model.action_names().len()],
        discoveries: vec![None; properties.len()],
        deadlock: None,
        unhealed: None,
    };
    tables.add(vec![initial]);
    let expand = |tables: &Tables, batch| {
        let worker = || Worker::new(graph, options, &properties, tables);
        tables.threads.map(options.threads, split(batch, JOB).collect(), worker, Worker::expand)
    };
    outcome.cut = search(&mut tables, &expand, options, progress, start, &mut outcome);

    outcome.generated += outcome.levels.iter().map(|level| level.generated).sum::<u64>();
    outcome.distinct = tables.nodes.len().into();
    let path = |node: &Option<u32>| node.map(|node| tables.nodes.path(node));
    let found = tables.found.iter().map(path).collect();
    (outcome, Ends { found, deadlock: path(&tables.deadlock), unhealed: path(&tables.unhealed) })
}

/// Expands all nodes. Returns the reason if the search stopped early.
fn search(
    tables: &mut Tables,
    expand: &dyn Fn(&Tables, Range<u32>) -> Vec<Expanded>,
    options: &Options,
    progress: Option<Progress<'_>>,
    start: Instant,
    outcome: &mut Outcome,
) -> Option<Cut> {
    let mut frontier = 0..tables.nodes.len();
    while !frontier.is_empty() {
        outcome.levels.push(Level { states: frontier.len() as u64, generated: 0 });
        for batch in split(frontier.clone(), batch_size(frontier.end)) {
            let results = expand(tables, batch.clone());
            for result in &results {
                outcome.levels[outcome.depth as usize].generated += result.generated;
                outcome.actions.iter_mut().zip(&result.actions).for_each(|(sum, n)| *sum += n);
            }
            tables.add(results);
            outcome.peak_bytes = outcome.peak_bytes.max(tables.bytes());
            tables.nodes.expanded_until(batch.end);
            let states = u64::from(tables.nodes.len());
            if let Some(progress) = progress {
                progress(outcome.depth, states, frontier.len() as u64);
            }
            if tables.has_all_wanted() {
                return Some(Cut::Found);
            } else if states > options.max_states.min(u64::from(ROOT - 1)) {
                return Some(Cut::States);
            } else if outcome.peak_bytes > options.max_memory {
                return Some(Cut::Memory);
            } else if start.elapsed() > options.max_time {
                return Some(Cut::Time);
            }
        }
        frontier = frontier.end..tables.nodes.len();
        outcome.depth += u32::from(!frontier.is_empty());
        if !frontier.is_empty() && tables.has_found(options.stop_at) {
            return Some(Cut::Found);
        }
    }
    None
}
