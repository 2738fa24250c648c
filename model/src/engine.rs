//! The model checker: an exhaustive breadth-first search that is deterministic and finds shortest paths.
//!
//! [`explore`] takes any model that implements Stateright's [`Model`] and this module's [`Explore`]. It does not use
//! Stateright's own breadth-first search, for three reasons. That search ignores symmetry. With several threads it does
//! not finish one level before the next, so its counterexamples are neither shortest nor reproducible. And it looks
//! complete when it was cut short.
//!
//! # The search
//!
//! Level *n* has the states that are *n* steps from an initial state. The engine works through a level in batches, each
//! in two phases:
//!
//! 1. All threads unpack states, take every possible action, and evaluate the properties in each successor that has not
//!    been visited. The tables are read-only in this phase.
//! 2. All threads insert the successors into the visited set. The new states are numbered in the order in which a
//!    single thread would have found them.
//!
//! So the counts and the paths do not depend on the number of threads. A state is kept in packed form only until it is
//! expanded. After that the engine keeps its fingerprint, its parent's number and the index of the action that led to
//! it. To show a path, it replays those actions in the model.
//!
//! A search that reaches a limit in [`Options`] says so in [`Outcome::cut`]. Its counterexamples are real, but it
//! proves nothing about the properties for which it found none.
//!
//! # States are stored as fingerprints
//!
//! The visited set does not hold states. It holds a **64-bit hash** of each state, the *fingerprint*. If two different
//! states have the same fingerprint, the engine takes the second for visited. It then neither checks nor expands that
//! state, and may also miss the states behind it. **A collision can therefore hide a violation**, and the search would
//! still report that it is complete. A collision cannot produce a false counterexample to an invariant, because the
//! invariant is evaluated in a real state, at the end of a real path.
//!
//! With *n* states and a hash that behaves like a random function, the probability of any collision is about *n*² /
//! 2⁶⁵. That is 3 in 100 million for a million states, and 3 in 10,000 for 100 million states.
//! [`Outcome::collision_probability`] computes this estimate. The seed of the hash is fixed, so repeating a search
//! repeats its collisions.
//!
//! The estimate counts only the final hash. With symmetry, the models of replication, groups and the quorum first
//! reduce a state to a 64-bit hash of their own, and a reduction may hash parts of a state too. These hashes can also
//! collide. The reductions of groups and transactions ignore one bit of a fingerprint for each join or fault on the
//! state's path, and each such bit doubles the state's chance of a collision. The report of `check` allows for that.
//!
//! # Fewer states
//!
//! - **Symmetry.** States that differ only in the numbering of interchangeable nodes count as one. The fingerprint is
//!   then computed from [`Explore::symmetric`].
//! - **Reduction.** With symmetry, a model may also offer a smaller graph that leaves out orders of steps that cannot
//!   matter. Replication, groups, transactions, the quorum and share groups have one.
//!   `engine/reduction.rs` explains how the engine uses it.
//!
//! # Convergence and deadlocks
//!
//! With [`Options::convergence`], the engine checks that the system can recover from every state. It stops all faults,
//! and follows [`Explore::heal`] until [`Explore::settled`] is true. If recovery gets stuck or loops, that is a
//! counterexample. Only one fair schedule is followed, so this shows that recovery is possible. The states that are
//! known to recover are kept as fingerprints too. A separate search, in `engine/liveness.rs`, checks every fair schedule.
//!
//! A state that is not settled and has no possible step is reported as a deadlock.
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `search.rs` | the main loop and its limits |
//! | `worker.rs`, `recovery.rs` | phase 1 on one thread, and the convergence check |
//! | `tables.rs` | phase 2, and all that the search has found |
//! | `visited.rs`, `nodes.rs` | the set of fingerprints; the packed states and their parents |
//! | `graph.rs`, `reduction.rs` | fingerprints and steps, of the model or of its reduction; the two reduced searches |
//! | `liveness.rs`, `cycles.rs` | the search for fair executions that never recover |
//! | `paths.rs`, `stateright.rs` | instead of this search: random paths, and Stateright's own checker |
//! | `trail.rs` | replays a path, and describes its steps |
//! | `asked.rs` | a model with other properties than its own |
//! | `parallel.rs` | the thread pool |

mod asked;
mod cycles;
mod graph;
pub(crate) mod liveness;
mod nodes;
mod parallel;
pub(crate) mod paths;
mod recovery;
mod reduction;
mod search;
mod stateright;
mod tables;
mod trail;
mod visited;
mod worker;

use std::time::Duration;

use ::stateright::Model;

pub(crate) use self::stateright::explore_with_stateright;
pub use asked::{Ask, Asked, Unjudged};
pub(crate) use parallel::MOST_THREADS;
pub use reduction::{Pace, Reduction};
pub use search::explore;

/// Builds an array with the conditions of all invariants in registry order: `condition::<0>`, `condition::<1>`, and so
/// on. The array has the length of the registry, so a missing one is a compile error.
macro_rules! conditions {
    ($condition:ident $(<$model:ty>)?) => {
        crate::engine::conditions!($condition $(<$model>)?: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50 51 52 53 54 55 56 57 58 59 60 61 62 63 64 65 66 67 68 69 70 71 72 73 74 75 76 77 78 79 80 81 82 83 84 85 86 87 88 89 90 91 92 93 94 95 96 97 98 99 100 101 102 103)
    };
    ($condition:ident: $($n:literal)*) => {
        [$($condition::<$n>),*]
    };
    ($condition:ident<$model:ty>: $($n:literal)*) => {
        [$($condition::<$model, $n>),*]
    };
}
pub(crate) use conditions;

/// Builds an array of 64 conditions, the most that a search can have. Condition `nth` calls `judge(model, state, nth)`.
#[macro_export]
macro_rules! numbered_conditions {
    ($model:ty, $judge:expr) => {
        $crate::numbered_conditions!($model, $judge; 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50 51 52 53 54 55 56 57 58 59 60 61 62 63)
    };
    ($model:ty, $judge:expr; $($n:literal)*) => {{
        let conditions: [fn(&$model, &<$model as ::stateright::Model>::State) -> bool; 64] =
            [$(|model, state| $judge(model, state, $n)),*];
        conditions
    }};
}

/// What the engine needs from a model, in addition to Stateright's trait.
pub trait Explore: Model {
    /// The names of all kinds of actions.
    fn action_names(&self) -> &'static [&'static str];

    /// The index of an action's kind in [`Explore::action_names`].
    fn action_kind(&self, action: &Self::Action) -> usize;

    /// Like [`Model::next_state`], but reuses the memory of `next`. If the action is impossible, this returns false and
    /// the content of `next` is unspecified.
    fn step_into(&self, state: &Self::State, action: Self::Action, next: &mut Self::State) -> bool {
        self.next_state(state, action).map(|after| *next = after).is_some()
    }

    /// Whether an action is always possible, and leads to the same state.
    fn stutters(&self, _action: &Self::Action) -> bool {
        false
    }

    /// A smaller search that can replace the full one, if the model has such a search for this bound.
    fn reduction(&self) -> Option<&dyn Reduction<Self::State, Self::Action>> {
        None
    }

    /// Serialises a state, for storage in the frontier.
    fn pack(&self, state: &Self::State, out: &mut Vec<u8>);

    /// Deserialises a state.
    fn unpack(&self, bytes: &[u8]) -> Self::State;

    /// Writes a canonical form of the state, or a hash of that form. Two states must have the same form exactly if they
    /// are symmetric, for example because they differ only in the numbering of brokers.
    fn symmetric(&self, state: &Self::State, out: &mut Vec<u8>);

    /// Whether the system has recovered and no work remains. A settled state without a possible step is not a deadlock.
    fn settled(&self, state: &Self::State) -> bool;

    /// The next step of recovery once faults have stopped, from a fixed and fair schedule. None if no such step is
    /// possible.
    fn heal(&self, state: &Self::State) -> Option<Self::Action>;

    /// Whether the next step of recovery is certain to be one of the state's own actions, and of a kind that cannot
    /// repeat forever. A complete search can then skip the recovery of this state: it also visits the state where such
    /// steps end, and follows the recovery from there.
    fn is_on_its_way(&self, _state: &Self::State) -> bool {
        false
    }

    /// Describes one step of a path.
    fn describe(&self, before: &Self::State, action: &Self::Action, after: &Self::State) -> String;
}

/// Options of an exploration.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// Number of threads that expand states.
    pub threads: usize,
    /// Treat symmetric states as one.
    pub symmetry: bool,
    /// Use the model's [`Reduction`], if the model has one and `symmetry` is set. This is sound for the model's own
    /// properties and for those of [`crate::guarantees`], but not for arbitrary properties. A second search then finds
    /// the paths, and the limits apply to each search separately.
    pub reduction: bool,
    /// Check that every state recovers until it is settled.
    pub convergence: bool,
    /// Stop when there are more states than this.
    pub max_states: u64,
    /// Replaces `max_states` in the searches that confirm what a reduced search has found. They have more states, and
    /// with the same limit they could stop before they reach it.
    pub max_states_to_confirm: Option<u64>,
    /// Stop when the engine's tables exceed this many bytes.
    pub max_memory: u64,
    /// Stop after this time.
    pub max_time: Duration,
    /// A set of properties, with one bit for each in the model's order. The search stops after the level in which one
    /// of them is violated or witnessed. If any bit and [`Options::convergence`] are set, it also stops at a state that
    /// does not recover. With 0 it never stops for these reasons.
    pub stop_at: u64,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            threads: std::thread::available_parallelism().map_or(1, usize::from),
            symmetry: true,
            reduction: false,
            convergence: false,
            max_states: u64::from(u32::MAX - 1),
            max_states_to_confirm: None,
            max_memory: u64::MAX,
            max_time: Duration::MAX,
            stop_at: 0,
        }
    }
}

/// Why an exploration ended before every state was seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cut {
    /// [`Options::max_states`].
    States,
    /// [`Options::max_memory`].
    Memory,
    /// [`Options::max_time`].
    Time,
    /// [`Options::stop_at`], or a state that does not recover if convergence is checked.
    Found,
}

/// A shortest path to a state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trail {
    /// Number of steps.
    pub depth: u32,
    /// The steps, described for readers.
    pub steps: Vec<String>,
    /// The steps, for programs: the index of each step in the list from [`Model::actions`], starting in the first
    /// initial state.
    pub choices: Vec<usize>,
}

/// Statistics of one level.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Level {
    /// States first seen at this depth.
    pub states: u64,
    /// Steps from these states.
    pub generated: u64,
}

/// The result of an exploration.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Why the exploration ended early. None if every state was seen.
    pub cut: Option<Cut>,
    /// Number of distinct states.
    pub distinct: u64,
    /// Number of steps taken, plus the initial states.
    pub generated: u64,
    /// The largest depth of any state.
    pub depth: u32,
    /// Statistics by depth.
    pub levels: Vec<Level>,
    /// Wall-clock time.
    pub elapsed: Duration,
    /// The maximum size of the engine's tables.
    pub peak_bytes: u64,
    /// How often each kind of action was taken.
    pub actions: Vec<u64>,
    /// For each property, in the model's order: a path that violates it (always) or witnesses it (sometimes).
    pub discoveries: Vec<Option<Trail>>,
    /// A path to a state that does not recover, followed by recovery steps until they repeat or end.
    pub unhealed: Option<Trail>,
    /// A path to a state in which no step is possible although work remains.
    pub deadlock: Option<Trail>,
}

impl Outcome {
    /// Whether every state in the bound was seen.
    pub fn complete(&self) -> bool {
        self.cut.is_none()
    }

    /// An estimate of the probability that two states had the same 64-bit fingerprint, so that one of them was skipped.
    /// [The overview](self#states-are-stored-as-fingerprints) explains the consequences.
    pub fn collision_probability(&self) -> f64 {
        let n = self.distinct as f64;
        (n * (n - 1.0) / 2.0 / 2f64.powi(64)).min(1.0)
    }
}

/// Called regularly with the depth, the number of states so far, and the number in the frontier.
pub type Progress<'a> = &'a (dyn Fn(u32, u64, u64) + Sync);
