//! Tests paths of the model of groups: the oracle accepts them as traces, and the core's coordinator follows them.

use std::collections::BTreeSet;

use bellwether_model::groups::mutants::extended;
use bellwether_model::groups::scopes::{BASE, resubscribing};
use bellwether_model::groups::{Action, Bound, SmallGroups};
use bellwether_model::rules::Rules as ModelRules;
use bellwether_model_tests::model_based::groups::ExtendedPath;
use bellwether_model_tests::model_based::groups::choices::{bound, forbidden, random, unrestricted};
use bellwether_trace::Rule;

use super::{accepted, accepted_and_replayed, check_each};

/// Asserts that each kind of action changes the state in one of these paths.
fn assert_every_action(paths: &[ExtendedPath]) {
    let steps = paths.iter().flat_map(|path| &path.steps).filter(|step| step.before != step.after);
    let taken = BTreeSet::from_iter(steps.map(|step| Action::ALL_NAMES[step.action.kind()]));
    assert_eq!(taken, BTreeSet::from(Action::ALL_NAMES));
}

#[test]
#[ignore = "slow: replays 1,000 paths"]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    assert_every_action(&check_each(0..1_000, |seed| {
        let path = random(SmallGroups::new(bound(seed)), seed);
        accepted_and_replayed(&path).map(|_| path)
    }));
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted() {
    assert_every_action(&check_each(1_000..1_300, |seed| {
        let path = unrestricted(SmallGroups::new(bound(seed)), seed);
        accepted(&path, ModelRules::ALL).map(|_| path)
    }));
}

/// Random paths rarely reach this situation.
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
    let model = SmallGroups::new(Bound { consumer: false, records: 1, failovers: 1, ..BASE });
    assert_eq!(accepted(&ExtendedPath::of(model, actions).unwrap(), ModelRules::ALL).err(), None);
}

/// Random paths rarely reach these steps.
#[test]
fn the_core_removes_the_members_that_may_be_in_a_lost_generation() {
    let alone = Bound { consumer: false, members: 1, joins: 1, late: 1, failovers: 1, ..BASE };
    for (rule, bound) in [
        // The assignment lacks a topic or has one too many.
        (Rule::GroupSyncFits, resubscribing(3, alone)),
        (Rule::GroupFailoverDropsAbsent, extended(Rule::GroupFailoverDropsAbsent).unwrap().bound),
    ] {
        for without in super::first(40, forbidden(bound, rule)).unwrap() {
            let actions = without.steps.iter().filter(|step| step.before != step.after).map(|step| step.action);
            let path = ExtendedPath::of(SmallGroups::new(bound), actions).unwrap();
            assert_eq!(accepted_and_replayed(&path).err(), None, "{bound:?}");
        }
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn only_the_core_without_a_rule_follows_a_path_that_breaks_it() {
    let rules =
        Rule::ALL.iter().filter(|rule| rule.model() == "groups" && bellwether_oracle::undetectable(**rule).is_none());
    // Only scenarios break these two. The model's clients send no commit while a rebalance completes. And of
    // two partitions, the core's assignor never takes both from a member, so there is no second revocation.
    let only_in_scenarios = [Rule::OffsetsCommitCompleting, Rule::AssignmentNextEpoch];
    check_each(rules.copied().filter(|rule| !only_in_scenarios.contains(rule)), |rule| {
        let bound = extended(rule).ok_or("the rule has no mutant")?.bound;
        for path in super::first(4, forbidden(bound, rule))? {
            super::refused_at_last_step(&path)?;
            super::replayed(&path, bellwether_core::Rules::without(rule))?;
            accepted(&path, ModelRules::ALL.without(rule))?;
        }
        Ok(())
    });
}
