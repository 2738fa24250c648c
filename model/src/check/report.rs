//! The report of `check`: the result for each bound, property and mutant.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Changes, Request};
use crate::bound::Value;
use crate::counterexample::Counterexample;
use crate::kafka::Protocol;

/// The report. Its JSON form is the command's contract.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// `check`.
    pub command: &'static str,
    /// Whether all invariants hold, all witnesses are found, all mutants are caught or explained, and nothing was cut
    /// short.
    pub ok: bool,
    /// The protocol that was explored.
    #[serde(rename = "as")]
    pub protocol: Protocol,
    /// The rules that were added to it, or removed from it.
    #[serde(flatten)]
    pub changes: Changes,
    /// One report per bound.
    pub models: Vec<ModelReport>,
    /// A shortest path to each violation, and to each loss or duplicate that a bound's configuration allows.
    pub counterexamples: Vec<Counterexample>,
    /// For each model, the kinds of faults that none of its explored bounds allows.
    pub unexplored: BTreeMap<&'static str, Vec<&'static str>>,
}

/// The report on one bound of the full protocol, or on all tested mutants of one model. For mutants, the statistics are
/// in [`MutantReport`].
#[derive(Clone, Debug, Default, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract; `engine::Outcome` explains them")]
pub struct ModelReport {
    pub model: &'static str,
    pub bound: BTreeMap<&'static str, Value>,
    pub complete: bool,
    /// The limit that stopped the exploration: `states`, `memory`, `time`.
    pub cut: Option<&'static str>,
    pub distinct: Option<u64>,
    pub generated: Option<u64>,
    pub depth: Option<u32>,
    pub seconds: f64,
    pub peak_bytes: Option<u64>,
    pub symmetry: bool,
    pub collision_probability: Option<f64>,
    pub actions: BTreeMap<&'static str, u64>,
    pub levels: Vec<LevelReport>,
    pub properties: Vec<PropertyReport>,
    /// Steps to a state in which no step is possible although work remains.
    pub deadlock: Option<Vec<String>>,
    pub mutants: Vec<MutantReport>,
}

/// Statistics of one level of the search.
#[derive(Clone, Copy, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct LevelReport {
    pub states: u64,
    pub generated: u64,
}

/// The result for a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PropertyResult {
    /// True in every state of the bound.
    Holds,
    /// False in some state: there is a counterexample.
    Violated,
    /// Reached in some state.
    Witnessed,
    /// Undecided: the exploration was cut short, or the situation does not occur in this bound.
    Unknown,
}

/// A property and its result.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct PropertyReport {
    pub id: &'static str,
    pub kind: &'static str,
    pub result: PropertyResult,
    /// For an invariant that holds: whether the settings guarantee it in every state. If they do not, "holds" covers
    /// only the states in which they do. None without [`Request::finds_harms`](super::Request::finds_harms).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guaranteed: Option<bool>,
    /// The length of the counterexample or witness; otherwise the depth of the search.
    pub depth: u32,
    pub steps: Option<Vec<String>>,
}

/// A mutant and its result.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct MutantReport {
    pub rule: &'static str,
    pub bound: BTreeMap<&'static str, Value>,
    pub caught_by: Option<&'static str>,
    pub explained: Option<String>,
    /// The length of the counterexample; otherwise the depth of the search.
    pub depth: u32,
    pub seconds: f64,
    pub distinct: u64,
    /// Whether every state of the bound was explored, or the mutant was caught.
    pub complete: bool,
    pub steps: Option<Vec<String>>,
}

impl Report {
    /// A report on no search.
    pub fn new(protocol: Protocol) -> Report {
        Report {
            command: "check",
            ok: true,
            protocol,
            changes: Changes::default(),
            models: Vec::new(),
            counterexamples: Vec::new(),
            unexplored: BTreeMap::new(),
        }
    }

    /// A report on a request, before its searches.
    pub(super) fn of(request: &Request) -> Report {
        Report { changes: request.changes.clone(), ..Report::new(request.protocol) }
    }

    /// Whether something is broken, rather than undecided.
    pub fn violated(&self) -> bool {
        let broken = |m: &ModelReport| {
            m.deadlock.is_some()
                || m.properties.iter().any(|p| p.result == PropertyResult::Violated)
                || m.mutants.iter().any(|m| m.complete && m.caught_by.is_none() && m.explained.is_none())
        };
        self.models.iter().any(broken)
    }

    /// Whether all explorations are complete.
    pub fn complete(&self) -> bool {
        self.models.iter().all(|m| m.complete && m.mutants.iter().all(|m| m.complete))
    }
}
