//! The model of compaction: the invariants hold, every mutant is caught, and Kafka's model breaks what the finding says.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::check::{Mutants, PropertyResult, Request, planned, run};
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::pairs;
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Kind};

use crate::quick_check;
use crate::recorded::assert_as_recorded;

fn within(bound: &str) -> Request {
    Request { bound: pairs(bound).unwrap(), ..quick_check("compaction", Mutants::None) }
}

#[test]
fn the_quick_scope_holds_takes_every_action_and_witnesses_every_property() {
    let report = run(&quick_check("compaction", Mutants::None), None).unwrap();
    assert!(report.ok);
    let mut taken: BTreeMap<&str, u64> = BTreeMap::new();
    for (name, count) in report.models.iter().flat_map(|explored| &explored.actions) {
        *taken.entry(name).or_default() += count;
    }
    assert!(taken.values().all(|count| *count > 0), "{taken:?}");
    for invariant in Invariant::ALL.iter().filter(|invariant| invariant.model() == "compaction") {
        let expected =
            if invariant.kind() == Kind::Sometimes { PropertyResult::Witnessed } else { PropertyResult::Holds };
        let mut results = report.models.iter().flat_map(|explored| &explored.properties);
        assert!(results.any(|found| found.id == invariant.id() && found.result == expected), "{invariant}");
    }
}

#[test]
fn every_mutant_breaks_the_expected_invariant() {
    let report = run(&quick_check("compaction", Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/compaction_mutants.json"), all);
    for mutant in all {
        let (expected, broken) = (planned(mutant.rule.parse().unwrap()).unwrap().expected, mutant.caught_by);
        assert_eq!(expected, ExpectedResult::Caught(broken.map(|id| id.parse().unwrap())), "{}", mutant.rule);
    }
}

/// The commands of the finding, each of which names the invariant that it breaks.
#[test]
fn kafkas_model_has_all_four_forms_and_bellwethers_protocol_has_none() {
    let page = include_str!("../../../specs/findings/compaction.md");
    let commands =
        page.lines().filter_map(|line| line.strip_prefix("$ bellwether check compaction --as kafka-4.4 --breaks "));
    let mut forms = BTreeSet::new();
    for (id, bound) in commands.map(|rest| rest.split_once(" --bound ").unwrap()) {
        assert!(run(&within(bound), None).unwrap().ok, "{bound}");
        let kafka =
            run(&Request { protocol: Protocol::Kafka44, breaks: id.parse().ok(), ..within(bound) }, None).unwrap();
        assert!(kafka.counterexamples.iter().any(|found| found.guaranteed && found.invariant == Some(id)), "{bound}");
        forms.insert(id);
    }
    assert_eq!(forms.len(), 4);
}
