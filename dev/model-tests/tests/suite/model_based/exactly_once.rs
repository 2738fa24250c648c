//! Tests paths of the model of groups with transactions: the core follows them, and the oracle accepts its traces.

use std::collections::BTreeSet;

use bellwether_model::exactly_once::Action;
use bellwether_model_tests::model_based::exactly_once::random;
use bellwether_oracle::OF_EXACTLY_ONCE;

use super::{accepted_and_replayed, check_each, total};

fn replay_paths(count: u64) {
    let mut taken = BTreeSet::new();
    let mut interrupted = BTreeSet::new();
    let seen = total(&check_each(0..count, |seed| {
        let path = random(seed);
        taken.extend(path.actions().map(|action| action.kind()));
        for step in path.steps.iter().filter(|step| step.before.group.loaded && !step.after.group.loaded) {
            interrupted.extend(step.before.writes[0].map(|write| (write.is_marker, step.after.writes[0].is_some())));
        }
        accepted_and_replayed(&path)
    }));
    assert_eq!(taken.len(), Action::NAMES.len());
    assert_eq!(interrupted.len(), 4, "failovers lose and keep both offsets and markers: {interrupted:?}");
    for outcome in OF_EXACTLY_ONCE.iter().chain(&["txn-offset-commit refused", "txn-load resumes", "group-load found"])
    {
        assert!(seen.outcomes.contains_key(outcome), "{outcome}");
    }
}

#[test]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    replay_paths(400);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn only_the_core_without_a_rule_follows_a_path_that_breaks_it() {
    use bellwether_core::Rules;
    use bellwether_model::exactly_once::Bound;
    use bellwether_model::exactly_once::mutants::mutant;
    use bellwether_model_tests::model_based::ModelPath as _;
    use bellwether_model_tests::model_based::exactly_once::{bad_trace, forbidden};
    use bellwether_oracle::{Rules as ModelRules, judge, reader::runs_of};

    for mutant in bellwether_trace::Rule::ALL.iter().filter_map(|rule| mutant(*rule)) {
        for consumer in [true, false] {
            let (rule, without) = (mutant.rule, Rules::without(mutant.rule));
            let path = forbidden(Bound { consumer, ..mutant.bound }, rule).next().unwrap();
            assert!(path.replay(Rules::all()).is_err(), "{rule}");
            assert_eq!(super::replayed(&path, without), Ok(()));
            let verdict = judge(&runs_of(&[("path".into(), bad_trace(&path, without, rule))])[0], ModelRules::ALL);
            assert_eq!(verdict.rejected_at.and_then(|at| at.id).as_deref(), Some(rule.id()));
        }
    }
}

mod deep {
    #[test]
    #[ignore = "slow: replays many paths"]
    fn more_random_paths_are_accepted_and_replayed() {
        super::replay_paths(2_000);
    }
}
