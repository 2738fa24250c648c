//! The model of groups with transactions: its invariants, its mutants, the application's mistakes, and Kafka's model.

use std::collections::BTreeSet;

use bellwether_model::check::{Mutants, PropertyResult, Report, Request, planned, run};
use bellwether_model::engine::{Options, explore};
use bellwether_model::exactly_once::scopes::{BASE, CLASSIC};
use bellwether_model::exactly_once::{Action, Bound, ExactlyOnce, NAME};
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::pairs;
use bellwether_model::rules::{ExpectedResult, Rules};
use bellwether_trace::{Invariant, Rule};
use stateright::{Checker as _, Model as _};

use crate::quick_check;
use crate::recorded::assert_as_recorded;

const PAGE: &str = include_str!("../../../specs/exactly-once.md");

fn within(bound: &str, protocol: Protocol) -> Result<Report, String> {
    let request = Request { bound: pairs(bound).unwrap(), ..quick_check(NAME, Mutants::None) };
    let breaks = (protocol == Protocol::Kafka44).then_some(Invariant::EosOneOutput);
    run(&Request { protocol, breaks, ..request }, None)
}

#[test]
fn the_quick_scope_holds_takes_every_action_and_witnesses_every_property() {
    let report = run(&quick_check(NAME, Mutants::None), None).unwrap();
    assert!(report.ok);
    let taken = report.models.iter().flat_map(|explored| &explored.actions).filter(|(_, count)| **count > 0);
    assert_eq!(BTreeSet::from_iter(taken.map(|(name, _)| name)), BTreeSet::from_iter(Action::NAMES));
    for invariant in Invariant::ALL.iter().filter(|invariant| invariant.model() == NAME) {
        let mut results = report.models.iter().flat_map(|explored| &explored.properties);
        assert!(results.any(|found| found.id == invariant.id() && found.result != PropertyResult::Unknown));
    }
}

#[test]
fn every_mutant_breaks_the_expected_invariant() {
    let report = run(&quick_check(NAME, Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/exactly-once_mutants.json"), all);
    for mutant in all {
        let (expected, broken) = (planned(mutant.rule.parse().unwrap()).unwrap().expected, mutant.caught_by);
        assert_eq!(expected, ExpectedResult::Caught(broken.map(|id| id.parse().unwrap())), "{}", mutant.rule);
    }
}

/// Stateright keeps whole states, so this also shows that packing loses nothing.
#[test]
fn stateright_counts_the_same_states() {
    let alone = Bound { members: 1, joins: 1, partitions: 2, txn_late: 1, txn_timeouts: 1, txn_failovers: 1, ..BASE };
    let failing = Bound {
        partitions: 1,
        txn_late: 0,
        failovers: 1,
        uncommitted: 2,
        deposed: 1,
        loads_uncommitted: true,
        ..alone
    };
    for bound in [BASE, Bound { no_stable: true, ..CLASSIC }, alone, failing] {
        let ours = within(&bellwether_model::bound::line(&bound.values()), Protocol::Design).unwrap();
        let theirs = ExactlyOnce::new(bound).checker().spawn_bfs().join();
        assert_eq!(ours.models[0].distinct, Some(theirs.unique_state_count() as u64), "{bound:?}");
    }
}

#[test]
fn the_guarantee_rests_on_the_rules_of_groups_and_of_transactions() {
    for (rule, bound) in
        [(Rule::AssignmentReleaseFirst, BASE), (Rule::TxnTimeoutEpoch, Bound { txn_timeouts: 1, older: true, ..BASE })]
    {
        let mut model = ExactlyOnce::new(bound);
        model.groups.config.rules = Rules::ALL.without(rule);
        model.checker().spawn_bfs().join().assert_any_discovery(Invariant::EosOneOutput.id());
    }
}

/// Each row of the page's table has a bound whose first key is the mistake, and says what follows.
#[test]
fn each_mistake_does_harm_and_is_not_blamed_on_the_broker() {
    let rows = Vec::from_iter(PAGE.lines().filter_map(|line| line.split_once("| `--bound ")?.1.split_once("` | ")));
    assert_eq!(rows.len(), 6);
    for (bound, result) in rows {
        let found = within(bound, Protocol::Design).unwrap();
        let [harm] = &found.counterexamples[..] else { panic!("{bound}: {:?}", found.counterexamples) };
        assert!(found.ok && !harm.guaranteed, "{bound}");
        assert!(harm.wrong.contains(result.split(':').next().unwrap()), "{bound}: {}", harm.wrong);
        let repaired = within(bound.split_once(' ').unwrap().1, Protocol::Design).unwrap();
        assert!(repaired.ok && repaired.counterexamples.is_empty(), "{bound}");
    }
}

#[test]
fn kafkas_model_repeats_an_output_after_an_abort_and_a_stale_read() {
    let command = "$ bellwether check exactly-once --as kafka-4.4 --breaks eos.one-output --bound ";
    let bound = PAGE.lines().find_map(|line| line.strip_prefix(command)).unwrap();
    let found = within(bound, Protocol::Kafka44).unwrap().counterexamples.remove(0);
    assert!(found.guaranteed && found.invariant == Some(Invariant::EosOneOutput.id()), "{}", found.wrong);
    let blamed = found.marks.iter().find(|mark| mark.rule == Some(Rule::OffsetsFetchCurrent)).unwrap();
    assert_eq!(found.steps[blamed.step - 1].text, "client 0 → old coordinator: OffsetFetch of p0: 0");
}

/// Whether the model with these rules violates `eos.one-output`, which is its first property.
fn breaks_exactly_once(bound: Bound, rules: Rules) -> bool {
    let mut model = ExactlyOnce::new(bound);
    model.groups.config.rules = rules;
    explore(&model, &Options { stop_at: 1, ..Options::default() }, None).discoveries[0].is_some()
}

#[test]
fn kafkas_model_repeats_an_output_after_a_second_assignment() {
    let bound = Bound { late: 1, failovers: 1, uncommitted: 2, ..CLASSIC };
    assert!(breaks_exactly_once(bound, Protocol::Kafka44.rules().with(Rule::OffsetsFetchCurrent)));
}

#[test]
fn offsets_that_are_acknowledged_and_then_lost_repeat_an_output() {
    let early = Rules::ALL.without(Rule::CoordinatorReplyCommitted);
    let bound = Bound { members: 1, joins: 1, records: 2, aborts: 1, failovers: 1, ..BASE };
    assert!(!breaks_exactly_once(bound, early));
    assert!(breaks_exactly_once(Bound { loads_uncommitted: true, ..bound }, early));
}

#[test]
fn bounds_that_do_not_fit_are_refused() {
    for bound in ["records=0", "records=3", "members=4", "partitions=3", "txn-late=16", "expiries=7"] {
        let key = bound.split('=').next().unwrap();
        assert!(within(bound, Protocol::Design).is_err_and(|why| why.contains(key)), "{bound}");
    }
}
