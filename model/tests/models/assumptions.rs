//! Every deviation of the models is a rule, a key or a printed assumption.

use std::collections::BTreeSet;

use bellwether_model::check::MODELS;
use bellwether_model::{assumptions, replication, transactions};
use bellwether_trace::Rule;

/// The deviations that `--mutant` removes.
const RULES: &[(&str, Rule)] = &[
    ("model.leader-forgets-followers", Rule::LeaderForgetsFollowers),
    ("model.refused-epoch", Rule::AlterPartitionRefusedEpoch),
    ("model.keeps-proposal", Rule::IsrKeepsProposal),
    ("model.config-is-an-epoch", Rule::ConfigNewPartitionEpoch),
    ("model.consumer-compares-epochs", Rule::ConsumerCommonEpoch),
];

/// The deviations that `--bound` removes.
const KEYS: &[(&str, &str)] = &[
    ("model.fetch-has-broker-epoch", "early-starts"),
    ("model.apply-is-one-step", "late-configs"),
    ("model.one-flight", "stale"),
    ("model.txn-late-offsets", "offset-commits"),
];

#[test]
fn every_deviation_is_a_rule_a_key_or_an_assumption() {
    let page = include_str!("../../deviations.md");
    let mut deviations: BTreeSet<_> =
        page.lines().filter_map(|line| line.strip_prefix("### deviation[")?.strip_suffix(']')).collect();
    for (id, rule) in RULES {
        assert!(deviations.remove(id), "{id} has no section");
        assert!(replication::mutants::mutant(*rule).is_some(), "{id} has no mutant");
    }
    let mut keys = replication::scopes::BASE.values();
    keys.extend(transactions::scopes::BASE.values());
    for (id, key) in KEYS {
        assert!(deviations.remove(id), "{id} has no section");
        assert!(keys.contains_key(key), "{id} has no key");
    }
    let assumed: BTreeSet<_> = MODELS.iter().flat_map(|model| assumptions::of(model)).map(|one| one.id).collect();
    let unmatched = Vec::from_iter(deviations.symmetric_difference(&assumed));
    assert!(unmatched.is_empty(), "in only one of deviations.md and assumptions.rs: {unmatched:?}");
}

#[test]
fn exactly_once_assumes_what_its_group_does() {
    let is_inherited = |one| assumptions::of("exactly-once").any(|other| other == one);
    assert!(assumptions::of("groups").all(is_inherited));
    assert!(!assumptions::of("quorum").all(is_inherited));
}
