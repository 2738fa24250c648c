//! Tests paths of the model of groups: the oracle accepts them as traces, and the core's coordinator follows them.

use std::collections::BTreeSet;

use bellwether_core::Rules;
use bellwether_model::groups::scopes::BASE;
use bellwether_model::groups::{Action, Bound};
use bellwether_model::rules::Rules as ModelRules;
use bellwether_model_tests::paths::groups::{Path, bound};
use bellwether_oracle::judge_with;
use bellwether_oracle::reader::runs_of;

const LENGTH: usize = 90;

/// Why the oracle with these rules rejects a path, if it does.
fn rejection(path: &Path, rules: ModelRules) -> Option<String> {
    let rejected = judge_with(&runs_of(&[("path".into(), path.trace("path"))])[0], rules).rejected_at?;
    Some(format!("{}: {:?} {}\n{}", rejected.shown, rejected.id, rejected.why, rejected.last_state))
}

fn mismatch(path: &Path, rules: Rules) -> Option<String> {
    path.replay(rules).err().map(|mismatch| format!("step {}: {}", mismatch.step, mismatch.difference))
}

/// Checks the paths of these seeds, and that together they take every action. Shows the first few that fail.
fn check_paths(seeds: std::ops::Range<u64>, drivable: bool) {
    let (mut taken, mut failed) = (BTreeSet::new(), Vec::new());
    for seed in seeds {
        let path = Path::random(seed, bound(seed), LENGTH, drivable);
        taken.extend(path.actions().map(|action| Action::NAMES[action.kind()]));
        let wrong = rejection(&path, ModelRules::ALL).or_else(|| mismatch(drivable.then_some(&path)?, Rules::all()));
        failed.extend(wrong.map(|why| (format!("seed {seed}: {why}"), path)));
    }
    let shown: Vec<&str> = failed.iter().take(8).map(|(why, _)| why.as_str()).collect();
    let first = failed.first().map(|(_, path)| path.describe()).unwrap_or_default();
    assert!(failed.is_empty(), "{} paths fail; the first is in {first}\n{}", failed.len(), shown.join("\n\n"));
    assert_eq!(taken, BTreeSet::from(Action::NAMES));
}

#[test]
fn a_thousand_paths_are_accepted_as_traces_and_replayed_in_the_core() {
    check_paths(0..1_000, true);
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted_as_traces() {
    check_paths(1_000..1_300, false);
}

/// Random paths rarely get here.
#[test]
fn a_new_coordinator_may_show_committed_offsets_before_all_of_its_log_is_committed() {
    let (member, partition) = (0, 0);
    let actions = [
        Action::Enter { member },
        Action::Join { member },
        Action::CompleteJoin,
        Action::Receive { member },
        Action::Sync { member, target: Some([1, 1]) },
        Action::Replicate,
        Action::Receive { member },
        Action::Resume { member, partition },
        Action::Process { member, partition },
        Action::Commit { member, partition },
        Action::Failover { keep: 1 },
        Action::Load,
        Action::Resume { member, partition: 1 },
    ];
    let path = Path::of(Bound { consumer: false, records: 1, failovers: 1, ..BASE }, &actions).unwrap();
    assert_eq!(rejection(&path, ModelRules::ALL), None);
}

#[cfg(feature = "mutants")]
#[test]
fn only_the_core_without_a_rule_follows_a_path_that_breaks_it() {
    use bellwether_trace::Rule;

    let rules = Rule::ALL.iter().filter(|rule| rule.model() == "groups" && bellwether_oracle::untold(**rule).is_none());
    let mut wrong = Vec::new();
    // The model's clients have nothing to commit while a rebalance completes, so only a scene breaks that rule.
    for rule in rules.copied().filter(|rule| *rule != Rule::OffsetsCommitCompleting) {
        let paths = Path::against(rule, 4);
        assert!(!paths.is_empty(), "no path breaks {rule}");
        for path in paths {
            let refused = path.replay(Rules::all()).err().map(|mismatch| mismatch.step);
            let why = (refused != Some(path.last_step()))
                .then(|| format!("the core with all rules differs at step {refused:?}"))
                .or_else(|| mismatch(&path, Rules::without(rule)))
                .or_else(|| rejection(&path, ModelRules::ALL.without(rule)));
            wrong.extend(why.map(|why| format!("{rule}: {why}\n{}", path.describe())));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
