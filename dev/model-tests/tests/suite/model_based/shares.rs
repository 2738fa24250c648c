//! Tests that the core's machines of share groups follow the paths of the model, and only those.

use std::collections::BTreeSet;

use bellwether_model::shares::mutants::mutant;
use bellwether_model::shares::scopes::BASE;
use bellwether_model::shares::state::Stage;
use bellwether_model::shares::{Acknowledgement, Action, Bound, Shares};
use bellwether_model_tests::model_based::shares::{Path, bound, forbidden, random};
use bellwether_model_tests::scenarios::shares::SCENARIOS;
use bellwether_trace::Rule;

use super::{accepted_and_replayed, check_each, first, refused_at_last_step};

#[test]
#[ignore = "slow: replays 1,000 paths"]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    let mut actions = BTreeSet::new();
    check_each(0..1_000, |seed| {
        let bound = Bound { failovers: if seed % 11 < 4 { 3 } else { 0 }, ..bound(seed) };
        assert_eq!(bound.check(), Ok(()));
        let path = random(Shares::new(bound), seed);
        actions.extend(path.actions().map(|action| Action::NAMES[action.kind()]));
        accepted_and_replayed(&path)
    });
    assert_eq!(actions, BTreeSet::from(Action::NAMES));
}

#[test]
fn a_second_failover_loses_an_accept_that_the_first_has_kept() {
    let actions = [
        Action::Open { member: 0, broker: 0 },
        Action::Load { broker: 0 },
        Action::Fetch { member: 0, until: 1 },
        Action::Acknowledge { member: 0, offset: 0, kind: Acknowledgement::Accept },
        Action::Append { nth: 0 },
        Action::FailOver { keep: 1 },
        Action::FailOver { keep: 0 },
    ];
    let path = Path::of(Shares::new(Bound { failovers: 2, ..BASE }), actions).unwrap();
    let last = path.steps.last().unwrap();
    assert_eq!(last.before.appended().entries[0].stage, Stage::Acknowledged);
    assert_eq!(last.after.appended().entries[0].stage, Stage::Unknown);
    accepted_and_replayed(&path).unwrap();
}

/// The rules of the state machines that replay paths. The replay stands in for the group coordinator, whose rules have
/// scenarios instead.
fn rules() -> impl Iterator<Item = Rule> {
    Rule::ALL.iter().copied().filter(|rule| mutant(*rule).is_some() && SCENARIOS.iter().all(|(own, _)| own != rule))
}

/// The paths up to a step that a rule forbids.
fn forbidden_by(rule: Rule) -> impl Iterator<Item = Path> {
    forbidden(mutant(rule).unwrap().bound, rule)
}

#[test]
fn a_step_that_a_rule_forbids_is_refused_by_the_core() {
    check_each(rules(), |rule| first(3, forbidden_by(rule))?.iter().try_for_each(refused_at_last_step));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_core_without_the_rule_takes_such_a_step() {
    check_each(rules(), |rule| {
        super::replayed(&first(1, forbidden_by(rule))?[0], bellwether_core::Rules::without(rule))
    });
}
