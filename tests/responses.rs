//! Our broker's responses match those recorded from Apache Kafka in every step, or the difference is declared.

mod support;

use std::path::Path;

use bellwether_recorder::{check, scripts, summary};
use bellwether_wire::{INTERNAL, SUPPORTED};

use crate::support::BELLWETHER;

/// The most deviations that may be declared. They must remain exceptions.
const DEVIATIONS: usize = 20;

#[test]
#[ignore = "slow: plays every recorded script"]
fn every_response_matches_apache_kafka_or_is_declared_and_the_readme_has_the_figure() {
    let scripts = scripts(&[]).unwrap();
    let comparison = check(Path::new(BELLWETHER), &scripts);
    assert!(comparison.wrong.is_empty(), "{}", comparison.wrong.join("\n\n"));
    let (summary, readme) = (summary(&comparison, &scripts).unwrap(), include_str!("../README.md"));
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words(readme).contains(&summary), "README.md should say: {summary}");
}

#[test]
fn every_api_is_recorded_without_rights_and_with_the_least() {
    let scripts = scripts(&[]).unwrap();
    let has = |name: &str, api: &str| {
        // A token's rights depend on its owner, so `secured_tokens` covers both cases: no rights, and the least rights.
        let chosen =
            scripts.iter().filter(|script| [name, "secured_tokens"].iter().any(|end| script.name.ends_with(end)));
        chosen.flat_map(|script| script.asks()).any(|ask| ask.api == api && ask.connection != "main")
    };
    for api in SUPPORTED.iter().chain(INTERNAL).map(|range| format!("{:?}", range.key)) {
        let needs_none = ["ApiVersions", "GetTelemetrySubscriptions", "PushTelemetry"].contains(&api.as_str());
        assert!(has("secured_no_rights", &api) && (needs_none || has("secured_least_rights", &api)), "{api}");
    }
}

#[test]
fn declared_deviations_are_few_and_explained() {
    let scripts = scripts(&[]).unwrap();
    let mut ids: Vec<_> =
        scripts.iter().flat_map(|script| script.asks()).filter_map(|ask| ask.deviation.as_deref()).collect();
    ids.sort_unstable();
    ids.dedup();
    let pages = concat!(include_str!("../specs/deviations.md"), include_str!("../impl/deviations.md"));
    for id in &ids {
        assert!(pages.contains(&format!("### deviation[{id}]\n")), "no page of deviations explains {id}");
    }
    assert!(ids.len() <= DEVIATIONS, "{ids:?}");
}
