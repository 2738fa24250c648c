//! The model of the controller quorum: the invariants hold, possible events are witnessed, and every mutant is caught
//! or explained.

use std::collections::HashSet;

use bellwether_model::bound::Scope;
use bellwether_model::check::{Mutants, PropertyResult, run};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::quorum::mutants::mutant;
use bellwether_model::quorum::properties::{holds, is_guaranteed};
use bellwether_model::quorum::scopes::{BASE, DIRECT, bounds};
use bellwether_model::quorum::{Action, Bound, Call, Delivery, NAME, Quorum, State};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Kind, Rule};
use proptest::prelude::*;
use stateright::{Expectation, Model};

use crate::quick_check;
use crate::recorded::assert_as_recorded;

/// A bound with all faults except the permanent ones. It is far too large to explore completely.
const ROUGH: Bound = Bound {
    observers: 2,
    elections: 4,
    records: 1,
    changes: 3,
    snapshots: 3,
    resigns: 1,
    crashes: 3,
    wipe: true,
    lost: 3,
    late: 2,
    ..BASE
};

fn successors(model: &Quorum, state: &State) -> Vec<(Action, State)> {
    model.next_steps(state).into_iter().filter(|(_, next)| model.within_boundary(next)).collect()
}

fn recovery(model: &Quorum, state: State) -> impl Iterator<Item = State> {
    std::iter::successors(Some(state), |state| model.next_state(state, model.heal(state)?)).take(500)
}

fn assert_recovers_only_with(rule: Rule, model: &Quorum, state: State) {
    let recovers = |model| recovery(model, state).any(|state| holds(Invariant::QuorumConvergence, &state, model));
    let mutant = Quorum::mutant(model.bound, rule);
    assert!(is_guaranteed(Invariant::QuorumConvergence, &state, model));
    assert_eq!((recovers(model), recovers(&mutant)), (true, false));
}

fn call(from: u8, to: u8) -> Call {
    Call { from, to, delivery: Delivery::Answered }
}

fn fetch(from: u8, to: u8, withheld: u8) -> Action {
    Action::Fetch { call: call(from, to), withheld }
}

#[test]
fn the_quick_scope_holds_takes_every_action_and_witnesses_every_property() {
    let report = run(&quick_check(NAME, Mutants::None), None).unwrap();
    let properties = || report.models.iter().flat_map(|m| &m.properties);
    for p in properties() {
        assert!(matches!(p.result, PropertyResult::Holds | PropertyResult::Witnessed), "{p:#?}");
    }
    assert!(report.ok);
    for name in Action::NAMES {
        assert!(report.models.iter().any(|m| m.actions[name] > 0), "no {name} in the whole scope");
    }
    for invariant in Invariant::ALL.iter().filter(|i| i.model() == NAME) {
        assert!(properties().any(|p| p.id == invariant.id()), "no bound of the scope is about {invariant}");
    }
}

#[test]
fn every_mutant_breaks_the_expected_invariant_or_is_explained() {
    let report = run(&quick_check(NAME, Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/quorum_mutants.json"), all);
    assert_eq!(all.len(), Rule::ALL.iter().filter(|r| r.model() == NAME).count());
    for m in all {
        match mutant(m.rule.parse().unwrap()).unwrap().expected {
            ExpectedResult::Caught(wanted) => assert_eq!(m.caught_by, wanted.map(Invariant::id), "{}", m.rule),
            ExpectedResult::Explained(_) => assert!(m.caught_by.is_none() && m.explained.is_some(), "{}", m.rule),
        }
    }
    assert!(report.ok);
}

#[test]
fn the_full_protocol_holds_in_every_mutants_bound_that_no_scope_has() {
    let all: HashSet<Bound> = Rule::ALL.iter().filter_map(|r| Some(mutant(*r)?.bound)).collect();
    for bound in all.into_iter().filter(|bound| !bounds(Scope::Deep).contains(bound)) {
        let out = explore(&Quorum::new(bound), &Options { convergence: true, ..Options::default() }, None);
        let kinds = bound.properties();
        let broken = kinds.iter().zip(&out.discoveries).find(|(i, t)| i.kind() == Kind::Always && t.is_some());
        assert!(out.complete() && broken.is_none() && out.unhealed.is_none(), "{bound:?} {broken:?}");
    }
}

#[test]
fn five_voters_lose_a_committed_record_if_a_fetch_of_another_epoch_counts() {
    let elect =
        |node| [Action::Prospect { node }, Action::Vote { call: call(node, 2) }, Action::Vote { call: call(node, 3) }];
    let announce = |from, to| Action::Announce { call: call(from, to) };
    let steps = [
        &elect(0)[..],
        &[announce(0, 1), fetch(1, 0, 0), fetch(1, 0, 0), announce(0, 4)],
        &elect(4),
        &[announce(4, 1)],
        &elect(1),
        &[fetch(2, 1, 1), announce(1, 4)],
        &elect(4),
    ];
    let bound = Bound { voters: 5, elections: 4, ..DIRECT };
    let (whole, mutant) = (Quorum::new(bound), Quorum::mutant(bound, Rule::QuorumFetchEpoch));
    let before = steps.concat().into_iter().fold(State::default(), |state, a| whole.next_state(&state, a).unwrap());
    assert!(holds(Invariant::QuorumLeaderCompleteness, &before, &whole));
    assert_eq!(whole.next_state(&before, fetch(2, 0, 0)), None);
    let after = mutant.next_state(&before, fetch(2, 0, 0)).unwrap();
    assert!(!holds(Invariant::QuorumLeaderCompleteness, &after, &mutant));
}

#[test]
fn after_an_interrupted_addition_the_observer_with_the_latest_log_stands() {
    let model = Quorum::new(Bound { observers: 1, changes: 1, stops: 1, ..DIRECT });
    let elect = |node| [Action::Prospect { node }, Action::Vote { call: call(node, node + 1) }];
    let steps = [
        &elect(0)[..],
        &[fetch(1, 0, 0), fetch(1, 0, 0), Action::Change { node: 0, voter: 3 }],
        &elect(1),
        &[fetch(3, 1, 0), fetch(3, 1, 0)],
    ];
    let before = steps.concat().into_iter().fold(State::default(), |state, a| model.next_state(&state, a).unwrap());
    let stopped = model.next_state(&before, Action::Stop { node: 1 }).unwrap();
    assert_recovers_only_with(Rule::QuorumObserverStands, &model, stopped);
}

#[test]
fn an_observer_that_follows_a_stopped_leader_grants_the_pre_vote_that_an_election_needs() {
    let model = Quorum::new(Bound { observers: 1, changes: 1, stops: 1, ..BASE });
    let take = |state, action| model.next_state(&state, action).unwrap_or_else(|| panic!("{action:?}"));
    let catch_up = |state, node| {
        std::iter::successors(Some(state), |state| model.next_state(state, fetch(node, 0, 0))).last().unwrap()
    };
    let vote = Action::Vote { call: call(0, 1) };
    let elected = [Action::Prospect { node: 0 }, vote, vote].into_iter().fold(State::default(), take);
    let adding = take([1, 3].into_iter().fold(elected, catch_up), Action::Change { node: 0, voter: 3 });
    let stopped = take(catch_up(adding, 1), Action::Stop { node: 0 });
    assert_recovers_only_with(Rule::QuorumObserverTimesOut, &model, stopped);
}

#[test]
fn packing_loses_no_state_and_symmetry_loses_no_class() {
    let one = Bound { elections: 1, ..DIRECT };
    for bound in
        [BASE, Bound { late: 1, ..one }, Bound { wipe: true, changes: 1, ..one }, Bound { cuts: 1, stops: 1, ..one }]
    {
        let model = Quorum::new(bound);
        let (mut states, mut classes, mut open) = (HashSet::new(), HashSet::new(), model.init_states());
        while let Some(state) = open.pop() {
            if states.insert(state) {
                let mut class = Vec::new();
                model.symmetric(&state, &mut class);
                classes.insert(class);
                open.extend(successors(&model, &state).into_iter().map(|(_, next)| next));
            }
        }
        let count = |symmetry| explore(&model, &Options { symmetry, ..Options::default() }, None).distinct as usize;
        assert_eq!((count(false), count(true)), (states.len(), classes.len()), "{bound:?}");
        // Three voters can be numbered in six ways, and for most states all six numberings give different states.
        assert!((5 * classes.len()..=6 * classes.len()).contains(&states.len()), "{bound:?}");
    }
}

#[test]
fn the_bounds_in_use_fit_and_larger_ones_are_rejected() {
    let mutants = Rule::ALL.iter().filter_map(|r| Some(mutant(*r)?.bound));
    for bound in mutants.chain(bounds(Scope::Deep)).chain([ROUGH]) {
        assert_eq!(bound.check(), Ok(()), "{bound:?}");
    }
    for (key, value) in [
        ("voters", "0"),
        ("voters", "4"),
        ("elections", "5"),
        ("records", "2"),
        ("late", "3"),
        ("lost", "16"),
        ("static", "true"),
    ] {
        let mut bound = ROUGH;
        bound.set(key, value).unwrap();
        assert!(bound.check().is_err_and(|error| error.contains(key)), "{key}={value}");
    }
}

proptest! {
    #[test]
    fn long_walks_with_every_fault_keep_the_invariants_and_recover(
        choices in prop::collection::vec((any::<u16>(), prop::bool::weighted(0.1)), 1..150),
        voters in 1..=3u32,
        pre_vote: bool,
    ) {
        let model = Quorum::new(Bound { voters, pre_vote, ..ROUGH });
        let (properties, mut state) = (model.properties(), State::default());
        for (choice, fault) in choices {
            // Allow a fault only if `fault` is set. Otherwise the budgets would be used up before the first commit.
            let mut possible = successors(&model, &state);
            possible.retain(|(action, next)| match action {
                Action::Decide { .. } | Action::Change { .. } => true,
                Action::Wipe { .. } => fault,
                _ => fault || next.used == state.used || state.used.elections == 0 && next.used.elections == 1,
            });
            state = possible[usize::from(choice) % possible.len()].1;
            for p in properties.iter().filter(|p| p.expectation == Expectation::Always) {
                assert!((p.condition)(&model, &state), "{} in {state:?}", p.name);
            }
            let mut bytes = Vec::new();
            model.pack(&state, &mut bytes);
            assert_eq!(model.unpack(&bytes), state);
        }
        assert!(recovery(&model, state).any(|state| model.settled(&state)), "{state:?}");
    }
}
