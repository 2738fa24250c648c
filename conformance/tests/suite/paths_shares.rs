//! Tests that the core's machines of share groups follow the paths of the model, and only those.

use std::collections::BTreeSet;

use bellwether_core::Rules;
use bellwether_model::shares::mutants::mutant;
use bellwether_model::shares::{Action, Bound};
use bellwether_scenes::paths::shares::{Path, forbidden, replay};
use bellwether_trace::Rule;

/// The group coordinator checks these, and the replay plays its part.
const OF_THE_GROUP_COORDINATOR: [Rule; 2] = [Rule::ShareResetEmpty, Rule::ShareResetNewEpoch];

/// Every fault at once, which no search could explore, with settings that vary by seed.
fn bound(seed: u64) -> Bound {
    let choice = |step: u64, choices: u64| (seed / step % choices) as u32;
    let transactional = choice(1, 5) == 0;
    Bound {
        members: 1 + u32::from(choice(1, 7) > 1),
        records: 4,
        batch: if transactional { 1 } else { 1 + choice(1, 3) },
        limit: 2 + choice(3, 3),
        window: 1 + choice(9, 4),
        writes: 4,
        latest: choice(36, 3) == 0,
        transactional,
        releases: 6,
        rejects: 1,
        renews: 2,
        expiries: 5,
        closes: 4,
        elections: choice(1, 4),
        reloads: 2,
        failures: 4,
        late: 2,
        resets: 2,
        deletions: choice(4, 2),
        late_timers: true,
        late_releases: true,
        late_initialize: true,
    }
}

fn assert_none(faults: Vec<String>) {
    assert!(faults.is_empty(), "{} faults, among them:\n{}", faults.len(), faults[..faults.len().min(5)].join("\n\n"));
}

#[test]
fn random_paths_are_replayed_and_together_take_every_action() {
    let (mut actions, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in 0..1_000 {
        assert_eq!(bound(seed).check(), Ok(()));
        let path = Path::random(bound(seed), seed);
        if let Err(mismatch) = replay(&path, Rules::all()) {
            faults.push(format!("seed {seed}: {}\nafter {:?}", mismatch.why, &path.actions()[..=mismatch.nth]));
        }
        actions.extend(path.actions().iter().map(|action| Action::NAMES[action.kind()]));
    }
    assert_none(faults);
    assert_eq!(actions, BTreeSet::from(Action::NAMES));
}

/// For each rule of the core, the paths up to a step that it forbids.
fn forbidden_paths() -> impl Iterator<Item = (Rule, impl Iterator<Item = Path>)> {
    let rules = Rule::ALL.iter().filter(|rule| !OF_THE_GROUP_COORDINATOR.contains(rule));
    rules.filter_map(|rule| mutant(*rule)).map(|mutant| (mutant.rule, forbidden(mutant.bound, mutant.rule)))
}

#[test]
fn a_step_that_a_rule_forbids_is_refused_by_the_core() {
    let mut faults = Vec::new();
    for (rule, paths) in forbidden_paths() {
        let paths: Vec<_> = paths.take(3).collect();
        assert!(!paths.is_empty(), "{rule} forbids nothing");
        for path in paths {
            let refused = replay(&path, Rules::all()).err();
            if refused.as_ref().map(|mismatch| mismatch.nth) != Some(path.moves.len() - 1) {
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
        if let Err(mismatch) = replay(&path, Rules::without(rule)) {
            faults.push(format!("{rule}: {mismatch:?} in {:?}", path.actions()));
        }
    }
    assert_none(faults);
}
