//! Every model recovers under weak fairness, but not without a rule that recovery needs.

use bellwether_model::check::liveness::{Search, liveness};
use bellwether_model::check::{MODELS, Mutants, PropertyResult, Request, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Kind, Rule};

use crate::quick_check;

/// The bounds of these mutants have up to millions of states.
const SLOW: [Rule; 3] = [Rule::QuorumResignWithoutMajority, Rule::QuorumObserverTimesOut, Rule::QuorumObserverStands];

fn searches(request: &Request) -> Vec<Search> {
    liveness(request, false, None).unwrap().remove(0).searches
}

fn assert_recovers_only_with(rule: Rule) {
    let mutant = searches(&quick_check(rule.model(), Mutants::One(rule))).remove(0);
    assert!(mutant.counterexample.is_some() && mutant.expected == Some(mutant.result), "{mutant:#?}");
    let bound = mutant.bound.iter().map(|(key, value)| ((*key).to_owned(), value.to_string())).collect();
    let whole = searches(&Request { bound, ..quick_check(rule.model(), Mutants::None) }).remove(0);
    assert_eq!(whole.result, PropertyResult::Holds, "{whole:#?}");
}

#[test]
fn every_model_recovers_in_its_own_bounds() {
    for search in MODELS.iter().flat_map(|model| searches(&quick_check(model, Mutants::None))) {
        assert_eq!(search.result, PropertyResult::Holds, "{search:#?}");
    }
}

#[test]
fn each_rule_that_only_recovery_needs_has_a_mutant_that_loops_or_is_stuck() {
    let plans = Rule::ALL.iter().filter(|rule| !SLOW.contains(rule)).filter_map(|rule| planned(*rule));
    let plans = Vec::from_iter(plans.filter(
        |plan| matches!(plan.expected, ExpectedResult::Caught(Some(broken)) if broken.kind() == Kind::Convergence),
    ));
    assert!(MODELS.iter().all(|model| plans.iter().any(|plan| plan.model == *model)));
    plans.iter().for_each(|plan| assert_recovers_only_with(plan.rule));
}

mod deep {
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn four_controllers_recover_only_with_all_rules() {
        super::SLOW.into_iter().for_each(super::assert_recovers_only_with);
    }
}
