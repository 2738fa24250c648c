//! Exhaustive breadth-first exploration of any `stateright::Model`, deterministic and with shortest paths.
//!
//! Stateright's own breadth-first search ignores symmetry, is not level-synchronous with several threads (so its
//! counterexamples are neither shortest nor reproducible), and looks complete when it was cut short. This engine
//! expands each level in parallel and numbers the new states in a fixed order, so the result does not depend on the
//! number of threads. States are identified by 64-bit fingerprints; paths are stored as parent and action index.

mod asked;
mod graph;
mod nodes;
mod parallel;
mod recovery;
mod reduction;
mod search;
mod tables;
mod trail;
mod visited;
mod worker;

use std::time::Duration;

use stateright::Model;

pub use asked::{Ask, Asked, Unjudged};
#[doc(hidden)]
pub use reduction::{Pace, Reduction};
pub use search::explore;

/// Builds an array with the conditions of all invariants in registry order: `condition::<0>`, `condition::<1>`, and so
/// on. The array has the length of the registry, so a missing one is a compile error.
macro_rules! conditions {
    ($condition:ident $(<$model:ty>)?) => {
        crate::engine::conditions!($condition $(<$model>)?: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50 51 52 53 54 55 56 57 58 59 60 61 62 63 64 65 66 67 68 69 70 71 72 73 74 75 76 77 78 79 80 81 82 83 84 85 86 87)
    };
    ($condition:ident: $($n:literal)*) => {
        [$($condition::<$n>),*]
    };
    ($condition:ident<$model:ty>: $($n:literal)*) => {
        [$($condition::<$model, $n>),*]
    };
}
pub(crate) use conditions;

/// Builds an array of 64 conditions of a model, the most that a search can have. Each calls `judge(model, state, nth)`.
#[doc(hidden)]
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

    /// Like [`Model::next_state`], but reuses the memory of `next`. If it returns false, `next` means nothing.
    #[doc(hidden)]
    fn step_into(&self, state: &Self::State, action: Self::Action, next: &mut Self::State) -> bool {
        self.next_state(state, action).map(|after| *next = after).is_some()
    }

    /// Whether an action is always possible, and leads to the same state.
    #[doc(hidden)]
    fn stutters(&self, _action: &Self::Action) -> bool {
        false
    }

    /// A smaller search that stands for the full one, if the model has one in this bound.
    #[doc(hidden)]
    fn reduction(&self) -> Option<&dyn Reduction<Self::State, Self::Action>> {
        None
    }

    /// Serialises a state, for storage in the frontier.
    fn pack(&self, state: &Self::State, out: &mut Vec<u8>);

    /// Deserialises a state.
    fn unpack(&self, bytes: &[u8]) -> Self::State;

    /// Writes a canonical form that exactly the symmetric variants of a state share, or a hash of it.
    fn symmetric(&self, state: &Self::State, out: &mut Vec<u8>);

    /// Whether no work remains in this state. If no step is possible either, it is an end rather than a deadlock.
    fn settled(&self, state: &Self::State) -> bool;

    /// The next recovery step once faults have stopped, from a fixed and fair schedule. None if there is none.
    fn heal(&self, state: &Self::State) -> Option<Self::Action>;

    /// Whether that step is sure to be one of the state's actions, of a kind that cannot go on forever. A complete search
    /// then need not follow it, because it judges the state where such steps end.
    #[doc(hidden)]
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
    /// Leave out the states that others stand for, if the model knows how and `symmetry` is set. This is sound for the
    /// model's own properties and those of [`crate::guarantees`], not for any question. Paths are then found by a second
    /// search, to which the limits apply anew.
    #[doc(hidden)]
    pub reduction: bool,
    /// Check that every state recovers until it is settled.
    pub convergence: bool,
    /// Stop when there are more states than this.
    pub max_states: u64,
    /// Stop when the engine's tables exceed this many bytes.
    pub max_memory: u64,
    /// Stop after this time.
    pub max_time: Duration,
    /// Stop after the level in which one of these properties (bits, in the model's order) is discovered or, if
    /// [`Options::convergence`] is set, a state that does not recover. 0 for never.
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
    /// The steps, for programs: the index of each among the possible actions, starting from the first initial state.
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
    /// None if every state was seen.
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

    /// The probability that two states had the same fingerprint, so that one was skipped.
    pub fn collision_probability(&self) -> f64 {
        let n = self.distinct as f64;
        (n * (n - 1.0) / 2.0 / 2f64.powi(64)).min(1.0)
    }
}

/// Called regularly with the depth, the number of states so far, and the number in the frontier.
pub type Progress<'a> = &'a (dyn Fn(u32, u64, u64) + Sync);
