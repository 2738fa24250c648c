//! What a run of `check` explores, and with which limits.

use std::time::Duration;

use bellwether_trace::{Invariant, Rule};

use super::Changes;
use crate::bound::Scope;
use crate::kafka::Protocol;
use crate::keys::{self, Pairs};
use crate::rules::Rules;

/// A request to check models.
#[derive(Clone, Debug)]
pub struct Request {
    /// The models; all if empty.
    pub models: Vec<String>,
    /// The protocol whose models are explored.
    pub protocol: Protocol,
    /// The rules that are added to the protocol, or removed from it.
    pub changes: Changes,
    /// The scope, unless a custom bound is given.
    pub scope: Scope,
    /// The keys and values of a custom bound. All other keys keep their values from the model's `BASE`.
    pub bound: Pairs,
    /// The full protocol, or mutants.
    pub mutants: Mutants,
    /// Search for this invariant, and continue past the violations of others.
    pub breaks: Option<Invariant>,
    /// Also search for what the settings allow, such as the loss of a record that was acknowledged with acks=1.
    pub finds_harms: bool,
    /// What searches the bounds. A survey, a simulation and the check of liveness always use our engine.
    pub engine: Engine,
    /// Number of threads.
    pub threads: usize,
    /// Stop an exploration when its tables exceed this many bytes.
    pub max_memory: u64,
    /// Stop an exploration after this time.
    pub max_time: Duration,
    /// Treat symmetric states as one.
    pub symmetry: bool,
}

/// Which rules to disable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mutants {
    /// None: the full protocol.
    None,
    /// A single rule.
    One(Rule),
    /// Each rule in turn.
    All,
}

/// What searches the bounds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Engine {
    /// Ours.
    Own {
        /// See [`Options::reduction`](crate::engine::Options::reduction).
        reduction: bool,
    },
    /// Stateright's breadth-first checker.
    Stateright {
        /// It gives up on a bound with more states than this.
        max_states: u64,
    },
}

/// All models of Bellwether's protocol in the quick scope, on all processors and without limits.
impl Default for Request {
    fn default() -> Self {
        Request {
            models: Vec::new(),
            protocol: Protocol::Design,
            changes: Changes::default(),
            scope: Scope::Quick,
            bound: Vec::new(),
            mutants: Mutants::None,
            breaks: None,
            finds_harms: true,
            engine: Engine::Own { reduction: true },
            threads: std::thread::available_parallelism().map_or(1, usize::from),
            max_memory: u64::MAX,
            max_time: Duration::MAX,
            symmetry: true,
        }
    }
}

impl Request {
    /// The rules of the protocol, with the request's changes.
    pub fn rules(&self) -> Rules {
        self.changes.applied_to(self.protocol)
    }

    /// Whether a search uses the reduction, if its model has one.
    pub fn uses_reduction(&self) -> bool {
        self.engine == Engine::Own { reduction: true } && self.symmetry
    }

    /// The same request with the models' own keys in place of Kafka's settings.
    pub(super) fn translated(&self) -> Result<Request, String> {
        Ok(Request { bound: keys::translated(&self.bound)?, ..self.clone() })
    }
}

impl Engine {
    pub(super) fn checks_convergence(self) -> bool {
        matches!(self, Engine::Own { .. })
    }
}
