//! Tests of the liveness search, with a livelock that is planted in the model of transactions.

use stateright::Model;

use super::*;
use crate::engine::explore;
use crate::transactions::scopes::BASE;
use crate::transactions::{Action, Bound, State, Transactions};

/// A coordinator that starts its markers all over whenever it answers InitProducerId with CONCURRENT_TRANSACTIONS.
struct Planted {
    model: Transactions,
    /// Whether such a request counts as a fault.
    retries_stop: bool,
    last_epoch: u8,
}

fn planted() -> Planted {
    Planted { model: Transactions::new(Bound { inputs: 1, crashes: 1, ..BASE }), retries_stop: false, last_epoch: 14 }
}

fn is_retry(state: &State, action: &Action) -> bool {
    matches!(action, Action::Init { .. }) && state.txn.phase.is_prepared()
}

impl Model for Planted {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        self.model.init_states()
    }
    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.model.actions(state, out);
    }
    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let restarted = is_retry(state, &action).then_some(State { unmarked: state.txn.partitions, ..*state });
        restarted.or_else(|| self.model.next_state(state, action))
    }
}

impl Explore for Planted {
    fn action_names(&self) -> &'static [&'static str] {
        self.model.action_names()
    }
    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }
    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        self.model.pack(state, out);
    }
    fn unpack(&self, bytes: &[u8]) -> State {
        self.model.unpack(bytes)
    }
    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        self.model.pack(state, out);
    }
    fn settled(&self, state: &State) -> bool {
        self.model.settled(state)
    }
    fn heal(&self, state: &State) -> Option<Action> {
        self.model.heal(state)
    }
    fn describe(&self, _: &State, action: &Action, _: &State) -> String {
        self.model.format_action(action)
    }
}

impl Live for Planted {
    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        if self.retries_stop && is_retry(state, action) { Fairness::Fault } else { self.model.fairness(state, action) }
    }
    fn has_room(&self, state: &State) -> bool {
        state.txn.epoch <= self.last_epoch
    }
}

fn result(model: &dyn PackedModel) -> Result<Option<Lasso>, &'static str> {
    search(model, &Options::default(), None).1
}

#[test]
fn a_planted_livelock_is_found_although_the_model_converges() {
    let outcome = explore(&planted(), &Options { convergence: true, threads: 1, ..Options::default() }, None);
    assert!(outcome.complete() && outcome.unhealed.is_none() && outcome.deadlock.is_none());
    let lasso = result(&planted()).unwrap().unwrap();
    assert_eq!(lasso.path.join(" "), "start init begin produce crash timeout marker start");
    assert_eq!(lasso.cycle, ["init", "marker"]);
    assert_eq!(result(&planted().model), Ok(None));
}

#[test]
fn a_loop_that_needs_a_fault_is_no_counterexample() {
    assert_eq!(result(&Planted { retries_stop: true, ..planted() }), Ok(None));
}

#[test]
fn running_out_of_epochs_is_unknown_unless_there_is_a_counterexample() {
    assert_eq!(result(&Planted { last_epoch: 1, ..planted() }), Err("epochs"));
    assert_eq!(result(&Planted { last_epoch: 2, ..planted() }), result(&planted()));
}
