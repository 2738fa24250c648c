//! The model of transactions: the invariants hold, possible events are witnessed, and every mutant is caught or
//! explained.

use std::collections::{BTreeMap, HashSet};

use bellwether_model::bound::Scope;
use bellwether_model::check::{Mutants, PropertyResult, planned, run};
use bellwether_model::engine::{Asked, Explore, Options, Unjudged, explore};
use bellwether_model::kafka::Protocol;
use bellwether_model::rules::ExpectedResult;
use bellwether_model::transactions::mutants::mutant;
use bellwether_model::transactions::properties::holds;
use bellwether_model::transactions::scopes::{BASE, bounds, deposed};
use bellwether_model::transactions::{Action, Bound, State, Transactions};
use bellwether_trace::{Invariant, Kind, Rule};
use proptest::prelude::*;
use stateright::{Checker, Model};

use crate::quick_check;
use crate::recorded::assert_as_recorded;

#[test]
fn the_quick_scope_holds_and_witnesses_every_property() {
    let report = run(&quick_check("transactions", Mutants::None), None).unwrap();
    let mut seen: BTreeMap<&str, u64> = BTreeMap::new();
    let mut witnessed = HashSet::new();
    for m in &report.models {
        assert!(m.complete && m.deadlock.is_none(), "{:?} {:?}", m.bound, m.deadlock);
        for p in &m.properties {
            match p.kind {
                "sometimes" => {
                    assert_eq!(p.result, PropertyResult::Witnessed, "{} in {:?}", p.id, m.bound);
                    witnessed.insert(p.id);
                }
                _ => assert_eq!(p.result, PropertyResult::Holds, "{} in {:?}: {:#?}", p.id, m.bound, p.steps),
            }
        }
        m.actions.iter().for_each(|(name, n)| *seen.entry(name).or_default() += n);
    }
    assert!(report.ok);
    for name in Action::NAMES {
        assert!(seen.get(name).is_some_and(|n| *n > 0), "no {name} in the whole scope");
    }
    for invariant in Invariant::ALL.iter().filter(|i| i.model() == "transactions" && i.kind() == Kind::Sometimes) {
        assert!(witnessed.contains(invariant.id()), "no bound of the scope is about {invariant}");
    }
}

#[test]
fn every_mutant_breaks_the_expected_invariant_or_is_explained() {
    let report = run(&quick_check("transactions", Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/transactions_mutants.json"), all);
    assert_eq!(all.len(), Rule::ALL.iter().filter(|r| r.model() == "transactions").count());
    for m in all {
        let expected = planned(m.rule.parse().unwrap()).unwrap().expected;
        match expected {
            ExpectedResult::Caught(wanted) => assert_eq!(m.caught_by, wanted.map(Invariant::id), "{}", m.rule),
            ExpectedResult::Explained(_) => assert!(m.caught_by.is_none() && m.explained.is_some(), "{}", m.rule),
        }
    }
    assert!(report.ok);
    assert!(all.iter().filter(|m| m.caught_by.is_some()).count() >= 25);
}

#[test]
fn the_full_protocol_holds_in_the_bound_of_every_mutant() {
    let all: HashSet<Bound> = Rule::ALL.iter().filter_map(|r| Some(mutant(*r)?.bound)).collect();
    assert!(all.len() > 8);
    for bound in all {
        let out = explore(&Transactions::new(bound), &Options { convergence: true, ..Options::default() }, None);
        let kinds = bound.properties();
        let broken = kinds.iter().zip(&out.discoveries).find(|(i, t)| i.kind() == Kind::Always && t.is_some());
        assert!(out.complete() && broken.is_none() && out.unhealed.is_none(), "{bound:?} {broken:?}");
    }
}

/// Before KIP-890, a late message can end or join the next transaction (KAFKA-17754).
#[test]
fn a_late_message_tears_transactions_only_before_kip_890() {
    let torn = |older, invariant| {
        let bound = Bound { older, late: 1, aborts: 1, ..BASE };
        let at = bound.properties().iter().position(|i| *i == invariant).unwrap();
        explore(&Transactions::new(bound), &Options::default(), None).discoveries[at].is_some()
    };
    assert!(torn(true, Invariant::TxnLateTears));
    assert!(!torn(false, Invariant::TxnAllOrNothing));
}

/// Whether a search finds a state in which the invariant is guaranteed, and false.
fn violates(model: &Transactions, invariant: Invariant) -> bool {
    let at = model.bound.properties().iter().position(|i| *i == invariant).unwrap();
    explore(model, &Options { stop_at: 1 << at, ..Options::default() }, None).discoveries[at].is_some()
}

#[test]
fn kafka_commits_part_of_a_transaction_after_two_failovers_but_not_after_one() {
    let kafka = |bound: Bound| {
        let mut model = Transactions::new(bound);
        model.config.rules = Protocol::Kafka44.rules();
        model
    };
    assert!(violates(&kafka(Bound { failovers: 2, ..BASE }), Invariant::TxnAllOrNothing));
    assert!(!violates(&kafka(deposed(Bound { failovers: 1, ..BASE })), Invariant::TxnAllOrNothing));
}

#[test]
fn a_deposed_coordinator_that_responds_fences_a_current_producer() {
    let bound = Bound { bumps: 1, ..deposed(Bound { failovers: 1, ..BASE }) };
    let model = Transactions::mutant(bound, Rule::TxnReplyCurrent);
    assert!(violates(&model, Invariant::TxnNoFalseFencing));
    assert!(!violates(&model, Invariant::TxnEpochForward), "restarts must not use up the epochs");
}

/// The states of a model, found without packing them.
fn reachable_up_to_epoch(model: &Transactions, epoch: u8) -> HashSet<State> {
    let (mut seen, mut next) = (HashSet::new(), model.init_states());
    while let Some(state) = next.pop() {
        next.extend(
            model.next_states(&state).into_iter().filter(|state| state.txn.epoch <= epoch && seen.insert(*state)),
        );
    }
    seen
}

#[test]
fn packing_keeps_uncommitted_records_and_the_memory_of_a_deposed_coordinator() {
    let bound = Bound { bumps: 1, offset_commits: 1, ..deposed(Bound { inputs: 1, failovers: 1, ..BASE }) };
    let model = Transactions::mutant(bound, Rule::TxnReplyCurrent);
    let states = reachable_up_to_epoch(&model, 4);
    assert!(states.iter().any(|state| state.deposed.0.is_some()) && states.iter().any(State::is_loading));
    for state in states {
        let mut bytes = Vec::new();
        model.pack(&state, &mut bytes);
        assert_eq!(model.unpack(&bytes), state);
    }
}

#[test]
fn a_completion_that_returns_makes_a_marker_late_which_tears_transactions_only_before_kip_890() {
    let tears = |older| {
        let model = Transactions::new(deposed(Bound { older, inputs: 1, failovers: 3, aborts: 1, ..BASE }));
        let mut torn = reachable_up_to_epoch(&model, if older { 1 } else { 3 });
        torn.retain(|state| !holds(Invariant::TxnAllOrNothing, state, &model.config));
        assert!(torn.iter().all(|state| state.has_late_marker));
        !torn.is_empty()
    };
    assert!(tears(true));
    assert!(!tears(false));
}

#[test]
fn with_kip_890_a_late_offset_commit_repeats_an_output_only_if_its_transaction_has_two() {
    let repeats = |offset_commits| {
        let bound = Bound { offset_commits, inputs: 1, late: 1, crashes: 1, ..BASE };
        let model = Transactions::new(bound);
        reachable_up_to_epoch(&model, 14).iter().any(|state| !holds(Invariant::TxnExactlyOnce, state, &model.config))
    };
    assert!(repeats(2));
    assert!(!repeats(1));
}

#[test]
fn the_number_of_states_is_the_same_as_in_stateright() {
    for bound in [
        Bound { overlaps: 1, timeouts: 1, ..BASE },
        Bound { late: 1, aborts: 1, ..BASE },
        Bound { older: true, crashes: 1, late: 1, ..BASE },
    ] {
        let model = Transactions::new(bound);
        let ours = explore(&model, &Options { symmetry: false, ..Options::default() }, None);
        let bfs = Asked { model, question: Unjudged }.checker().spawn_bfs().join();
        assert!(ours.distinct > 500, "{bound:?}");
        assert_eq!(ours.distinct, bfs.unique_state_count() as u64, "{bound:?}");
        assert_eq!(ours.depth as usize + 1, bfs.max_depth(), "{bound:?}");
    }
}

#[test]
fn all_bounds_of_scopes_and_walks_fit() {
    for scope in [Scope::Quick, Scope::Standard, Scope::Deep] {
        for bound in bounds(scope) {
            assert_eq!(bound.check(), Ok(()), "{bound:?}");
        }
    }
    assert_eq!(rough(true, false).check(), Ok(()));
    assert_eq!(rough(false, true).check(), Ok(()));
}

/// A bound with all faults, or with those that fit beside bumps and epochs that run out.
fn rough(older: bool, runs_out: bool) -> Bound {
    let all = Bound {
        older,
        inputs: 3,
        overlaps: 1,
        crashes: 1,
        aborts: 1,
        timeouts: 1,
        failovers: 2,
        late: 1,
        expiries: 2,
        reads: true,
        ..BASE
    };
    match runs_out {
        true => Bound { bumps: 1, max_epoch: 2, inputs: 2, crashes: 0, timeouts: 0, ..all },
        false => all,
    }
}

fn walk(model: &Transactions, choices: &[u16], mut visit: impl FnMut(&State)) {
    let mut state = model.init_states().remove(0);
    for choice in choices {
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        let possible: Vec<State> = actions.into_iter().filter_map(|a| model.next_state(&state, a)).collect();
        let Some(next) = possible.get(usize::from(*choice) % possible.len().max(1)) else { return };
        state = *next;
        visit(&state);
    }
}

proptest! {
    #[test]
    fn packed_states_round_trip(choices in prop::collection::vec(any::<u16>(), 1..120), older: bool, runs_out: bool) {
        let model = Transactions::new(rough(older, runs_out));
        walk(&model, &choices, |state| {
            let mut bytes = Vec::new();
            model.pack(state, &mut bytes);
            assert_eq!(&model.unpack(&bytes), state);
        });
    }

    #[test]
    fn invariants_hold_on_long_walks_with_every_fault(choices in prop::collection::vec(any::<u16>(), 1..200), older: bool, runs_out: bool) {
        let model = Transactions::new(rough(older, runs_out));
        let properties = model.properties();
        walk(&model, &choices, |state| {
            for p in properties.iter().filter(|p| p.expectation == stateright::Expectation::Always) {
                assert!((p.condition)(&model, state), "{} in {state:?}", p.name);
            }
        });
    }
}
