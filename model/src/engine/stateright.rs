//! Searches a model with Stateright's own breadth-first checker, as a second opinion on our engine.
//!
//! That checker calls only the methods of Stateright's `Model`, and hashes whole states. So its verdicts rest neither on
//! packed states, nor on symmetry, nor on a reduction. It checks neither convergence nor deadlocks.

use std::collections::BTreeSet;
use std::hash::Hash;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use stateright::{Checker, Expectation, HasDiscoveries, Model, Path, Property};

use super::{Ask, Asked, Cut, Explore, MOST_THREADS, Options, Outcome, Progress, Trail};
use crate::counterexample::enabled;

/// How often the limits are checked.
const POLL: Duration = Duration::from_millis(2);
const STOPPED: &str = "the search was stopped";

/// The name under which Stateright knows the property with this index. It keeps one discovery for each name, and an
/// invariant has the same name as the property that finds where it is not guaranteed.
fn name_of(nth: usize) -> &'static str {
    static NUMBERS: LazyLock<Vec<String>> = LazyLock::new(|| (0..u64::BITS).map(|nth| nth.to_string()).collect());
    &NUMBERS[nth]
}

/// A model's properties, and one more that becomes true to stop the search. Stateright's own limits do not say whether
/// they were reached.
struct Stoppable<M: Model> {
    own: Vec<Property<M>>,
    is_stopped: AtomicBool,
}

fn own<M: Model>(asked: &Asked<M, Stoppable<M>>, state: &M::State, nth: usize) -> bool {
    (asked.question.own[nth].condition)(&asked.model, state)
}

impl<M: Model> Ask<M> for Stoppable<M> {
    fn properties(&self) -> Vec<Property<Asked<M, Self>>> {
        let conditions = crate::numbered_conditions!(Asked<M, Self>, own);
        let own = self.own.iter().enumerate().map(|(nth, own)| Property {
            expectation: own.expectation.clone(),
            name: name_of(nth),
            condition: conditions[nth],
        });
        let stop = |asked: &Asked<M, Self>, _: &M::State| asked.question.is_stopped.load(Ordering::Relaxed);
        own.chain([Property::sometimes(STOPPED, stop)]).collect()
    }
}

/// Like [`explore`](super::explore). Of the options, it uses `threads`, `max_states`, `max_time` and `stop_at`. The
/// outcome has no statistics of levels, actions or memory.
pub(crate) fn explore_with_stateright<M>(model: M, options: &Options, progress: Option<Progress<'_>>) -> Outcome
where
    M: Explore<State: Hash + Clone + PartialEq + Send + Sync, Action: Clone + PartialEq> + Send + Sync + 'static,
{
    let start = Instant::now();
    let properties = model.properties();
    let stopping = (0..properties.len()).filter(|nth| options.stop_at & 1 << nth != 0);
    let stopping = BTreeSet::from_iter(stopping.map(name_of));
    let question = Stoppable { own: model.properties(), is_stopped: AtomicBool::new(false) };
    let mut checker = Asked { model, question }
        .checker()
        .threads(options.threads.min(MOST_THREADS))
        .finish_when(HasDiscoveries::AnyOf(stopping.iter().copied().chain([STOPPED]).collect()))
        .spawn_bfs();
    let limit = supervise(&mut checker, options, start, progress);

    let mut paths = checker.discoveries();
    let cut = if stopping.iter().any(|name| paths.contains_key(name)) {
        Some(Cut::Found)
    } else if paths.contains_key(STOPPED) {
        limit
    } else {
        // The search may have seen its last state before it noticed a limit.
        None
    };
    let mut discoveries = Vec::new();
    for (nth, property) in properties.iter().enumerate() {
        discoveries.push(paths.remove(name_of(nth)).map(|path| trail(&checker.model().model, property, path)));
    }
    Outcome {
        cut,
        distinct: checker.unique_state_count() as u64,
        generated: checker.state_count() as u64,
        // Stateright counts the states of a path, and we count its steps.
        depth: checker.max_depth().saturating_sub(1) as u32,
        levels: Vec::new(),
        elapsed: start.elapsed(),
        peak_bytes: 0,
        actions: Vec::new(),
        discoveries,
        unhealed: None,
        deadlock: None,
    }
}

/// Waits for the checker's threads, and tells them to stop at the first limit that they reach. Returns that limit.
fn supervise<M: Model>(
    checker: &mut impl Checker<Asked<M, Stoppable<M>>>,
    options: &Options,
    start: Instant,
    progress: Option<Progress<'_>>,
) -> Option<Cut> {
    let threads = checker.handles();
    let mut limit = None;
    while !threads.iter().all(JoinHandle::is_finished) {
        std::thread::sleep(POLL);
        let states = checker.unique_state_count() as u64;
        if let Some(progress) = progress {
            progress(checker.max_depth() as u32, states, 0);
        }
        if limit.is_none() {
            limit = reached_limit(options, states, start.elapsed());
            checker.model().question.is_stopped.store(limit.is_some(), Ordering::Relaxed);
        }
    }
    for thread in threads {
        thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
    }
    limit
}

fn reached_limit(options: &Options, states: u64, elapsed: Duration) -> Option<Cut> {
    if states > options.max_states {
        Some(Cut::States)
    } else if elapsed > options.max_time {
        Some(Cut::Time)
    } else {
        None
    }
}

/// The steps up to the first state of the path that violates or witnesses the property. Stateright reports the last
/// such state that it has visited.
fn trail<M>(model: &M, property: &Property<M>, path: Path<M::State, M::Action>) -> Trail
where
    M: Explore<Action: PartialEq>,
{
    let is_found = |state| (property.condition)(model, state) != (property.expectation == Expectation::Always);
    let path = path.into_vec();
    let mut steps = Vec::new();
    let mut choices = Vec::new();
    for ((before, action), (after, _)) in path.iter().zip(&path[1..]) {
        if is_found(before) {
            break;
        }
        let action = action.as_ref().expect("only the last state has no action");
        steps.push(model.describe(before, action, after));
        choices.extend(enabled(model, before).iter().position(|listed| listed == action));
    }
    Trail { depth: steps.len() as u32, steps, choices }
}
