//! The report of `check` as JSON.

use std::collections::BTreeMap;

use bellwether_model::assumptions::{self, Assumption};
use bellwether_model::check::Report;
use bellwether_model::check::simulate::Simulation;
use bellwether_model::check::survey::Survey;
use bellwether_model::counterexample::ReducedSearch;
use serde::Serialize;
use serde_json::json;

use super::not_covered::{self, NotCovered};
use super::summary::explored_models;

/// How the models were explored. In JSON, this is one field, which is named after the variant.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Method<'a> {
    /// Searches by the engine with this name.
    Engine(&'static str),
    Survey(&'a Survey),
    Simulation(&'a Simulation),
}

#[derive(Serialize)]
struct Json<'a> {
    #[serde(flatten)]
    report: &'a Report,
    summary: &'a str,
    #[serde(flatten)]
    method: Method<'a>,
    reduced: &'a [ReducedSearch<'a>],
    not_covered: Vec<&'static NotCovered>,
    /// By model.
    assumptions: BTreeMap<&'static str, Vec<&'static Assumption>>,
}

pub(super) fn report(report: &Report, summary: &str, method: Method<'_>, reduced: &[ReducedSearch<'_>]) -> String {
    let assumptions = explored_models(report).map(|model| (model, assumptions::of(model).collect())).collect();
    let all = Json { report, summary, method, reduced, not_covered: not_covered::of(report), assumptions };
    // `json!` sorts the fields by name.
    format!("{}\n", json!(all))
}
