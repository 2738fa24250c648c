//! Tests of recovery without dead brokers, with two mutants that recover as long as every broker restarts.

use bellwether_trace::Rule;
use stateright::Model;

use crate::engine::liveness::{Fairness, Lasso, Live, search};
use crate::engine::paths::{Failure, Role, Simulated, Start, Walker};
use crate::engine::{Explore, Options, explore};
use crate::random::Random;
use crate::replication::scopes::WITHOUT_ELR;
use crate::replication::{Action, Bound, Packed, Replication};

/// What a controller fails to do when it fences a broker.
#[derive(Clone, Copy, PartialEq)]
enum Mistake {
    NeverElects,
    NeverShrinksTheIsr,
}

struct Planted {
    model: Replication,
    mistake: Option<Mistake>,
}

fn planted(mistake: Option<Mistake>) -> Planted {
    Planted { model: Replication::new(Bound { crashes: 1, reads: false, ..WITHOUT_ELR }), mistake }
}

impl Model for Planted {
    type State = Packed;
    type Action = Action;

    fn init_states(&self) -> Vec<Packed> {
        self.model.init_states()
    }
    fn actions(&self, state: &Packed, out: &mut Vec<Action>) {
        self.model.actions(state, out);
    }
    fn next_state(&self, state: &Packed, action: Action) -> Option<Packed> {
        if let Action::Fence { broker, .. } = action {
            let is_leader = state.controller().leader == Some(broker);
            if self.mistake == Some(if is_leader { Mistake::NeverElects } else { Mistake::NeverShrinksTheIsr }) {
                let only_fences = Replication::mutant(self.model.bound, Rule::FencingLeavesIsr);
                return only_fences.next_state(state, Action::Fence { broker, leader: None });
            }
        }
        self.model.next_state(state, action)
    }
}

impl Explore for Planted {
    fn action_names(&self) -> &'static [&'static str] {
        self.model.action_names()
    }
    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }
    fn pack(&self, state: &Packed, out: &mut Vec<u8>) {
        self.model.pack(state, out);
    }
    fn unpack(&self, bytes: &[u8]) -> Packed {
        self.model.unpack(bytes)
    }
    fn symmetric(&self, state: &Packed, out: &mut Vec<u8>) {
        self.model.symmetric(state, out);
    }
    fn settled(&self, state: &Packed) -> bool {
        self.model.settled(state)
    }
    fn heal(&self, state: &Packed) -> Option<Action> {
        self.model.heal(state)
    }
    fn describe(&self, before: &Packed, action: &Action, after: &Packed) -> String {
        self.model.describe(before, action, after)
    }
}

impl Live for Planted {
    fn fairness(&self, state: &Packed, action: &Action) -> Fairness {
        self.model.fairness(state, action)
    }
    fn has_recovered(&self, state: &Packed) -> bool {
        self.model.has_recovered(state)
    }
    fn fair_step(&self, state: &Packed) -> Option<Action> {
        self.model.fair_step(state)
    }
}

impl Simulated for Planted {
    fn role(&self, state: &Packed, action: &Action) -> Role {
        self.model.role(state, action)
    }
}

fn failed_recovery(model: &Planted) -> Option<Lasso> {
    search(model, &Options::default(), None).1.unwrap()
}

fn fails_on_a_random_path(model: &Planted) -> bool {
    let (mut walker, random) = (Walker::new(model, &|failure| failure == Failure::Recovery), Random::new(0, ""));
    (0..200).any(|nth| !walker.walk(&Start::after(model, &[]), random.split(nth), &mut |_| {}).is_empty())
}

fn recovers_if_every_broker_restarts(model: &Planted) -> bool {
    let outcome = explore(model, &Options { convergence: true, threads: 1, ..Options::default() }, None);
    outcome.complete() && outcome.unhealed.is_none()
}

#[test]
fn three_brokers_go_on_without_any_one_of_them() {
    let model = planted(None);
    assert_eq!(failed_recovery(&model), None);
    assert!(!fails_on_a_random_path(&model));
}

#[test]
fn a_controller_that_never_elects_is_found_with_a_dead_leader() {
    let mutant = planted(Some(Mistake::NeverElects));
    assert!(recovers_if_every_broker_restarts(&mutant));
    let lasso = failed_recovery(&mutant).unwrap();
    assert!(lasso.path[0].starts_with("broker 0: stops") && lasso.cycle.is_empty(), "{lasso:#?}");
    assert!(fails_on_a_random_path(&mutant));
}

#[test]
fn a_controller_that_never_shrinks_the_isr_is_found_with_a_dead_follower() {
    let mutant = planted(Some(Mistake::NeverShrinksTheIsr));
    assert!(recovers_if_every_broker_restarts(&mutant));
    let lasso = failed_recovery(&mutant).unwrap();
    assert!(lasso.path[0].starts_with("broker 1: stops") && lasso.cycle.is_empty(), "{lasso:#?}");
    assert!(fails_on_a_random_path(&mutant));
}

fn after(model: &Replication, actions: &[Action]) -> Packed {
    let start = model.init_states().remove(0);
    actions.iter().fold(start, |state, action| model.next_state(&state, *action).unwrap())
}

const CRASH_OF_THE_LEADER: Action = Action::Crash { broker: 0, keep: 0, high_watermark: 0 };

#[test]
fn a_broker_must_restart_if_min_insync_replicas_needs_it() {
    let is_dispensable = |min_isr| {
        let model = Replication::new(Bound { min_isr, crashes: 1, ..WITHOUT_ELR });
        model.does_without_dead_brokers(&after(&model, &[CRASH_OF_THE_LEADER]))
    };
    assert!(is_dispensable(2));
    assert!(!is_dispensable(3));
}

#[test]
fn the_last_member_of_the_isr_must_restart_unless_elections_may_be_unclean() {
    let is_dispensable = |unclean| {
        let model = Replication::new(Bound { brokers: 2, min_isr: 1, unclean, fences: 1, crashes: 1, ..WITHOUT_ELR });
        let follower_leaves = Action::Fence { broker: 1, leader: None };
        model.does_without_dead_brokers(&after(&model, &[follower_leaves, CRASH_OF_THE_LEADER]))
    };
    assert!(is_dispensable(true));
    assert!(!is_dispensable(false));
}

#[test]
fn an_unclean_election_of_the_only_new_replica_leaves_its_reassignment_open() {
    let model = Replication::new(Bound {
        brokers: 1,
        spares: 1,
        min_isr: 1,
        unclean: true,
        crashes: 1,
        reassigns: 1,
        ..WITHOUT_ELR
    });
    let to_the_spare = Action::Reassign { target: Some([1].into_iter().collect()), leader: None };
    let mut state = after(&model, &[CRASH_OF_THE_LEADER, to_the_spare]);
    while let Some(action) = model.fair_step(&state).filter(|_| !model.has_recovered(&state)) {
        state = model.next_state(&state, action).unwrap();
    }
    assert!(model.has_recovered(&state));
    assert!(state.controller().leader == Some(1) && state.controller().is_reassigning());
}
