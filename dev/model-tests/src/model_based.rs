//! Model-based tests: a path of a model is checked against the oracle and against the core.
//!
//! For each protocol, a random walk of the model gives a path, and the path is used twice:
//!
//! 1. It is written as a trace, which the oracle must accept. A rejection means that the oracle is too strict.
//! 2. It is replayed in the core's state machines, which must take the same steps. A [`Mismatch`] means that the core
//!    and the model differ.
//!
//! Paths of a mutant, which is a model without one rule, test the other direction. Such a path ends with a step that
//! the rule forbids. The core must refuse that step, unless the core lacks the rule too.
//!
//! The core cannot make every choice that a model allows; for example, it has only one assignor. A *replayable* path
//! avoids the other choices.
//!
//! Each protocol has a module with the same files: `choices` selects the steps, `trace` writes the events, and `replay`
//! runs the core. Each has a type `Path` that implements [`ModelPath`]. Four of these are a [`walker::Path`]. The
//! path of replication is a type of its own, because it runs one copy of the model for each partition.
//! [`exactly_once`] joins groups and transactions, and reuses their modules.

pub mod exactly_once;
pub mod groups;
pub mod quorum;
pub mod replication;
pub mod shares;
pub mod transactions;
pub mod walker;

use bellwether_core::Rules;

/// What the tests do with a path of any model.
pub trait ModelPath {
    /// The path as a trace file.
    fn trace(&self) -> Vec<u8>;

    /// Replays a replayable path in a core with these rules. Fails at the first step in which the core differs from the
    /// model.
    fn replay(&self, rules: Rules) -> Result<(), Mismatch>;

    /// Describes the steps that lead to the step with this index, or to the end of a shorter path.
    fn describe(&self, last: usize) -> String;
}

/// A step in which the core differs from the model.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mismatch {
    /// The index of the step.
    pub step: usize,
    /// What the model and the core did.
    pub difference: String,
}

/// The result of a comparison between the model and the core. The error describes the difference.
type Compared<T = ()> = Result<T, String>;

/// Fails if the core has another value than the model.
fn same<T: PartialEq + std::fmt::Debug>(what: &str, core: T, model: T) -> Compared {
    if core == model { Ok(()) } else { Err(format!("{what}: the core has {core:?}, the model {model:?}")) }
}
