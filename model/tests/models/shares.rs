//! The model of share groups: the invariants hold, every mutant is caught, and Kafka's model breaks what the findings
//! say.

use std::collections::BTreeMap;

use bellwether_model::check::{Mutants, PropertyResult, Request, planned, run};
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::keys::pairs;
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Kind};

use crate::quick_check;
use crate::recorded::assert_as_recorded;

#[test]
fn the_quick_scope_holds_takes_every_action_and_witnesses_every_property() {
    let report = run(&quick_check("shares", Mutants::None), None).unwrap();
    assert!(report.ok);
    let mut taken: BTreeMap<&str, u64> = BTreeMap::new();
    for (name, count) in report.models.iter().flat_map(|explored| &explored.actions) {
        *taken.entry(name).or_default() += count;
    }
    assert!(taken.values().all(|count| *count > 0), "{taken:?}");
    for invariant in Invariant::ALL.iter().filter(|invariant| invariant.model() == "shares") {
        let expected =
            if invariant.kind() == Kind::Sometimes { PropertyResult::Witnessed } else { PropertyResult::Holds };
        let mut results = report.models.iter().flat_map(|explored| &explored.properties);
        assert!(results.any(|found| found.id == invariant.id() && found.result == expected), "{invariant}");
    }
}

#[test]
fn every_mutant_breaks_the_expected_invariant() {
    let report = run(&quick_check("shares", Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/shares_mutants.json"), all);
    for mutant in all {
        let broken = mutant.caught_by.map(|id| id.parse().unwrap());
        assert_eq!(
            planned(mutant.rule.parse().unwrap()).unwrap().expected,
            ExpectedResult::Caught(broken),
            "{}",
            mutant.rule
        );
    }
}

/// The commands of the findings, each of which names the invariant that it breaks.
#[test]
fn kafkas_model_breaks_what_the_findings_say_and_bellwethers_protocol_does_not() {
    let page = include_str!("../../../specs/findings/share-groups.md");
    let commands =
        page.lines().filter_map(|line| line.strip_prefix("$ bellwether check shares --as kafka-4.4 --breaks "));
    let mut seen = 0;
    for (id, bound) in commands.map(|rest| rest.split_once(" --bound ").unwrap()) {
        let design = Request { bound: pairs(bound).unwrap(), ..quick_check("shares", Mutants::None) };
        assert!(run(&design, None).unwrap().ok, "{bound}");
        let kafka = run(&Request { protocol: Protocol::Kafka44, breaks: id.parse().ok(), ..design }, None).unwrap();
        assert!(kafka.counterexamples.iter().any(|found| found.guaranteed && found.invariant == Some(id)), "{bound}");
        seen += 1;
    }
    assert_eq!(seen, LACKING.iter().filter(|rule| rule.model() == "shares").count());
}
