//! Tests that the core's machines of share groups follow the paths of the model, and only those.

use std::collections::BTreeSet;

use bellwether_core::Rules;
use bellwether_model::shares::Action;
use bellwether_model::shares::mutants::mutant;
use bellwether_model_tests::coordinate::shares::SCENES;
use bellwether_model_tests::paths::shares::{Mismatch, Path, any_bound, forbidden, replay};
use bellwether_trace::Rule;

use crate::transactions::rejected;

fn assert_none(faults: Vec<String>) {
    assert!(faults.is_empty(), "{} faults, among them:\n{}", faults.len(), faults[..faults.len().min(5)].join("\n\n"));
}

#[test]
fn random_paths_are_replayed_their_traces_are_accepted_and_together_they_take_every_action() {
    let (mut actions, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in 0..1_000 {
        assert_eq!(any_bound(seed).check(), Ok(()));
        let path = Path::random(any_bound(seed), seed);
        match replay(&path, Rules::all()) {
            Ok(lines) => faults.extend(rejected(&lines).map(|why| format!("seed {seed}: the oracle says {why}"))),
            Err(Mismatch { nth, why, .. }) => {
                faults.push(format!("seed {seed}: {why}\nafter {:?}", &path.actions()[..=nth]))
            }
        }
        actions.extend(path.actions().iter().map(|action| Action::NAMES[action.kind()]));
    }
    assert_none(faults);
    assert_eq!(actions, BTreeSet::from(Action::NAMES));
}

/// For each rule of the core, the paths up to a step that it forbids.
fn forbidden_paths() -> impl Iterator<Item = (Rule, impl Iterator<Item = Path>)> {
    // The replay plays the part of the group coordinator, whose rules have scenes.
    let rules = Rule::ALL.iter().filter(|rule| SCENES.iter().all(|(own, _)| own != *rule));
    rules.filter_map(|rule| mutant(*rule)).map(|mutant| (mutant.rule, forbidden(mutant.bound, mutant.rule)))
}

#[test]
fn a_step_that_a_rule_forbids_is_refused_by_the_core() {
    let mut faults = Vec::new();
    for (rule, paths) in forbidden_paths() {
        let paths: Vec<_> = paths.take(3).collect();
        assert!(!paths.is_empty(), "{rule} forbids nothing");
        for path in paths {
            let refused = replay(&path, Rules::all()).err().map(|mismatch| (mismatch.nth, mismatch.why));
            if refused.as_ref().map(|(nth, _)| *nth) != Some(path.moves.len() - 1) {
                faults.push(format!("{rule}: the core has {refused:?} in {:?}", path.actions()));
            }
        }
    }
    assert_none(faults);
}

#[cfg(feature = "mutants")]
#[test]
fn a_core_without_the_rule_takes_such_a_step() {
    let mut faults = Vec::new();
    for (rule, mut paths) in forbidden_paths() {
        let path = paths.next().unwrap();
        if let Err(Mismatch { nth, why, .. }) = replay(&path, Rules::without(rule)) {
            faults.push(format!("{rule}: move {nth}: {why} in {:?}", path.actions()));
        }
    }
    assert_none(faults);
}
