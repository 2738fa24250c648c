//! The reduced search of the quorum, compared with the full one.

use bellwether_model::bound::{Scope, line};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::quorum::properties::holds;
use bellwether_model::quorum::scopes::{BASE, DIRECT, bounds};
use bellwether_model::quorum::state::{Node, Used};
use bellwether_model::quorum::{Bound, NAME, Quorum, State};
use bellwether_trace::{Invariant, Kind, Rule};

use super::compare::*;

impl Compared for Quorum {
    /// The nodes with the epochs of their records, the number of committed records, the budgets, and the properties.
    type Fact = (Vec<([u8; 4], Vec<u8>)>, usize, Used, Vec<bool>);

    fn facts(&self) -> impl Fn(&State) -> Vec<Self::Fact> {
        let is_own = |i: &&Invariant| i.model() == NAME && i.kind() != Kind::Convergence;
        let properties: Vec<_> = Invariant::ALL.iter().filter(is_own).collect();
        move |state| {
            let summary = |node: &Node| {
                let numbers = [node.standing.role as u8, node.epoch(), node.flushed, node.snapshot];
                (numbers, node.log.iter().map(|record| record.epoch).collect())
            };
            let mut nodes: Vec<_> = self.nodes().map(|node| summary(state.node(node))).collect();
            nodes.sort();
            // During recovery there is no history for the properties to read.
            let results = properties.iter().map(|i| state.calm || holds(**i, state, self)).collect();
            vec![(nodes, state.history.committed.len(), state.used, results)]
        }
    }

    fn name(&self) -> String {
        line(&self.bound.values())
    }
}

fn drawn(seed: u64) -> Option<Quorum> {
    let mut bound = Bound { voters: 2 + (seed % 2) as u32, ..DIRECT };
    draw(seed, Bound::KEYS, |key, value| bound.set(key, value));
    bound.check().ok().map(|()| Quorum::new(bound))
}

#[test]
fn nothing_is_lost_in_the_smallest_bounds() {
    assert!(compare_up_to(22_000, bounds(Scope::Quick).into_iter().map(Quorum::new)) >= 9);
}

#[test]
fn nothing_is_lost_in_drawn_bounds() {
    assert!(compare_up_to(5_000, (0..40).filter_map(drawn)) >= 5);
}

#[test]
fn a_late_message_needs_few_states() {
    let options = Options { reduction: true, convergence: true, max_states: 4_000, ..Options::default() };
    assert!(explore(&Quorum::new(Bound { late: 1, ..DIRECT }), &options, None).complete());
}

#[test]
fn mutants_are_explored_in_full() {
    assert!(Rule::ALL.iter().all(|rule| Quorum::mutant(BASE, *rule).reduction().is_none()));
}

#[test]
#[should_panic(expected = "has two futures")]
fn forgetting_that_a_removal_is_committed_is_caught() {
    let model = &Quorum::new(Bound { changes: 1, ..DIRECT });
    let forget = |state: &mut State| {
        let followers = state.nodes.iter_mut().filter(|node| node.is(bellwether_trace::QuorumRole::Follower));
        followers.for_each(|node| node.high_watermark = 0);
    };
    assert_identity_decides_the_future(model, &Unsound { model, leap: |_, _| {}, forget });
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds() {
        assert!(compare_up_to(400_000, bounds(Scope::Standard).into_iter().map(Quorum::new)) >= 20);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_drawn_bounds() {
        compare_sample(40, 60_000, fresh_seeds().filter_map(drawn));
    }

    /// A high watermark reaches a removed voter through a later leader, or in a late response.
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn merged_states_have_one_future_in_larger_bounds() {
        let larger = [
            Bound { elections: 3, changes: 2, ..DIRECT },
            Bound { changes: 1, late: 1, ..DIRECT },
            Bound { late: 2, ..DIRECT },
        ];
        larger.map(Quorum::new).iter().for_each(assert_merged_states_have_one_future);
    }
}
