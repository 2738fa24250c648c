//! The report of `check` as JSON.

use bellwether_model::assumptions;
use bellwether_model::check::{Examination, PropertyResult};
use serde_json::{Value, json};

use crate::not_covered;
use crate::summary::{example_in, explored_models};

/// `fields` is an object with further fields.
pub(super) fn report(found: &Examination, summary: &str, fields: Value) -> String {
    let mut report = json!(found);
    report["summary"] = json!(summary);
    report["not_covered"] = json!(not_covered::of(found));
    for model in explored_models(found) {
        report["assumptions"][model] = json!(Vec::from_iter(assumptions::of(model)));
    }
    for (name, value) in fields.as_object().into_iter().flatten() {
        report[name] = value.clone();
    }
    // `holds` covers only the states in which the settings guarantee an invariant.
    for (nth, search) in found.report.models.iter().enumerate() {
        let properties = search.properties.iter().enumerate();
        for (place, property) in properties.filter(|(_, property)| property.result == PropertyResult::Holds) {
            let is_guaranteed = example_in(found, search, Some(property.id), false).is_none();
            report["models"][nth]["properties"][place]["guaranteed"] = json!(is_guaranteed);
        }
    }
    format!("{report}\n")
}
