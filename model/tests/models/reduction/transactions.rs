//! The reduced search of transactions, compared with the full one.

use bellwether_model::bound::{Scope, line};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::rules::Rules;
use bellwether_model::transactions::properties::holds;
use bellwether_model::transactions::scopes::{BASE, bounds, deposed};
use bellwether_model::transactions::state::{Attempt, Phase, RecordStatus, Set, Stage};
use bellwether_model::transactions::{Bound, State, Transactions};
use bellwether_trace::Rule;
use stateright::Model;

use super::compare::*;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Fact {
    /// The phase, the partitions, and those without a marker.
    coordinator: (Phase, Set, Set),
    /// For each: its stage, its position, how many epochs it is behind (up to 2), and its transaction.
    producers: [(Stage, u8, u8, Option<Attempt>); 2],
    open: Vec<Attempt>,
    committed: (u8, [u8; 3]),
    /// A bit for each property, with and without its exceptions.
    results: u64,
}

impl Compared for Transactions {
    type Fact = Fact;

    fn facts(&self) -> impl Fn(&State) -> Vec<Fact> {
        let (properties, invariants) = (self.properties(), self.bound.properties());
        move |state| {
            let mut producers = state.producers.map(|p| {
                let behind = if p.epoch == 0 { 2 } else { state.txn.epoch.saturating_sub(p.epoch).min(2) };
                (p.stage, p.position, behind, p.is_busy().then_some(state.attempts[usize::from(p.attempt)]))
            });
            let mut open =
                Vec::from_iter(state.attempts.into_iter().filter(|a| a.records.contains(&RecordStatus::Open)));
            producers.sort();
            open.sort();
            let results = properties.iter().map(|p| (p.condition)(self, state));
            let results = results.chain(invariants.iter().map(|i| holds(*i, state, &self.config)));
            let results = results.fold(0, |all, result| all << 1 | u64::from(result));
            let coordinator = (state.txn.phase, state.txn.partitions, state.unmarked);
            vec![Fact { coordinator, producers, open, committed: (state.offset, state.outputs), results }]
        }
    }

    fn name(&self) -> String {
        line(&self.bound.values())
    }
}

fn drawn(seed: u64) -> Option<Transactions> {
    let mut bound = Bound { inputs: 1 + (seed % 2) as u32, ..BASE };
    draw(seed, &Vec::from_iter(bound.values().into_keys()), |key, value| bound.set(key, value));
    bound.max_epoch = [0, 2, 0, 3][(seed / 2 % 4) as usize];
    bound.check().ok().map(|()| Transactions::new(bound))
}

#[test]
fn nothing_is_lost_in_the_smallest_bounds() {
    assert!(compare_up_to(15_000, bounds(Scope::Quick).into_iter().map(Transactions::new)) >= 7);
}

#[test]
fn nothing_is_lost_in_drawn_bounds() {
    assert!(compare_up_to(5_000, (0..40).filter_map(drawn)) >= 5);
}

#[test]
fn nothing_is_lost_with_deposed_coordinators_or_copies_of_offset_commits() {
    let one = Bound { inputs: 1, ..BASE };
    let bounds = [
        deposed(Bound { failovers: 2, aborts: 1, older: true, ..one }),
        deposed(Bound { failovers: 1, late: 1, ..one }),
        Bound { bumps: 1, ..deposed(Bound { failovers: 2, ..one }) },
        Bound { offset_commits: 2, late: 1, crashes: 1, ..one },
    ];
    assert_eq!(compare_up_to(15_000, bounds.into_iter().map(Transactions::new)), 4);
}

#[test]
fn many_faults_need_few_states() {
    let model = Transactions::new(Bound { overlaps: 2, crashes: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE });
    let outcome = explore(&model, &Options { reduction: true, convergence: true, ..Options::default() }, None);
    assert!(outcome.distinct < 10_000, "{}", outcome.distinct);
}

#[test]
fn mutants_are_explored_in_full() {
    let mut model = Transactions::new(BASE);
    for rule in Rule::ALL {
        model.config.rules = Rules::ALL.without(*rule);
        assert!(model.reduction().is_none(), "{rule}");
    }
}

#[test]
#[should_panic(expected = " loses ")]
fn dropping_every_late_message_is_caught() {
    let model = &Transactions::new(Bound { late: 1, ..BASE });
    let leap = |_: &Transactions, state: &mut State| state.late = Default::default();
    assert_reaches_everything(model, &Unsound { model, leap, forget: |_| {} });
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds() {
        assert!(compare_up_to(400_000, bounds(Scope::Standard).into_iter().map(Transactions::new)) >= 14);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_drawn_bounds() {
        compare_sample(40, 60_000, fresh_seeds().filter_map(drawn));
    }
}
