//! Compares the mutants' results with the recorded runs.

use bellwether_model::check::MutantReport;
use serde_json::{Value, json};

/// Fails if these results differ from the recorded run in `model/runs`.
pub fn assert_as_recorded(run: &str, mutants: &[MutantReport]) {
    let run: Value = serde_json::from_str(run).unwrap();
    let recorded = run["mutants"].as_array().unwrap();
    assert_eq!(recorded.len(), mutants.len(), "model/runs/mutants.py records the run again");
    for (was, is) in recorded.iter().zip(mutants) {
        let now = json!([is.rule, is.caught_by, is.depth, is.distinct]);
        let then = json!([was["rule"], was["caught_by"], was["depth"], was["distinct"]]);
        assert_eq!(then, now, "model/runs/mutants.py records the run again");
    }
}
