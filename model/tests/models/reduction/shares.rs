//! The reduced search of share groups, compared with the full one.

use bellwether_model::bound::{Scope, line};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::rules::Rules;
use bellwether_model::shares::scopes::{BASE, bounds};
use bellwether_model::shares::state::{Broker, Log, Role, State, Stored};
use bellwether_model::shares::{Action, Bound, Shares};
use bellwether_trace::Rule;
use stateright::Model;

use super::compare::*;

/// The current leader, whether it serves a member, the stored state, and the log.
type Situation = (Broker, bool, Stored, Log);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Fact {
    Reached(Situation),
    Confirmed(Situation, u8),
    Unfinished(Situation, u8),
    /// The reduction keeps a former leader's states, but not their combinations with its successor's.
    Former(Broker, Log),
    Property(&'static str, bool),
}

impl Compared for Shares {
    type Fact = Fact;

    fn facts(&self) -> impl Fn(&State) -> Vec<Fact> {
        let properties = self.properties();
        move |state| {
            let [leader, former] = [0, 1].map(|other| {
                let mut broker = *state.broker(state.leader() ^ other);
                broker.locks.sort();
                broker
            });
            let (now, history) = ((leader, state.serves(state.leader()), state.stored, state.log), state.history);
            let unfinished = (history.owed..state.log.end).filter(|offset| !history.finished.contains(*offset));
            let mut facts = vec![Fact::Reached(now)];
            facts.extend(history.confirmed.iter().map(|offset| Fact::Confirmed(now, offset)));
            facts.extend(unfinished.map(|offset| Fact::Unfinished(now, offset)));
            facts.extend((former.role == Role::Loaded).then_some(Fact::Former(former, state.log)));
            facts.extend(properties.iter().map(|p| Fact::Property(p.name, (p.condition)(self, state))));
            // `check` reports this in more bounds than have it as a property.
            facts.push(Fact::Property("repeated by a former leader", history.repeated_by_former));
            facts
        }
    }

    fn name(&self) -> String {
        line(&self.config.bound.values())
    }
}

fn drawn(seed: u64) -> Option<Shares> {
    let [members, records] = [seed, seed / 2].map(|bits| 1 + (bits % 2) as u32);
    let mut bound = Bound { members, records, elections: 1, ..BASE };
    draw(seed, Bound::KEYS, |key, value| bound.set(key, value));
    bound.check().ok().map(|()| Shares::new(bound))
}

#[test]
fn nothing_is_lost_in_the_smallest_bounds() {
    let own = [Bound { latest: true, elections: 1, ..BASE }, Bound { records: 1, elections: 2, expiries: 1, ..BASE }];
    assert!(compare_up_to(20_000, bounds(Scope::Quick).into_iter().chain(own).map(Shares::new)) >= 8);
}

#[test]
fn nothing_is_lost_in_drawn_bounds() {
    assert!(compare_up_to(5_000, (0..40).filter_map(drawn)) >= 5);
}

#[test]
fn an_election_and_a_failed_write_need_few_states() {
    let model = Shares::new(Bound { releases: 1, elections: 1, failures: 1, ..BASE });
    let outcome = explore(&model, &Options { reduction: true, convergence: true, ..Options::default() }, None);
    assert!(outcome.distinct < 12_000);
}

#[test]
fn mutants_are_explored_in_full() {
    let mut model = Shares::new(Bound { elections: 1, ..BASE });
    for rule in Rule::ALL {
        model.config.rules = Rules::ALL.without(*rule);
        assert!(model.reduction().is_none(), "{rule}");
    }
}

#[test]
#[should_panic(expected = " loses ")]
fn resigning_before_the_leader_is_fenced_is_caught() {
    let model = &Shares::new(Bound { elections: 1, ..BASE });
    let leap = |model: &Shares, state: &mut State| {
        *state = model.next_state(state, Action::Resign { broker: 0 }).unwrap_or(*state);
    };
    assert_reaches_everything(model, &Unsound { model, leap, forget: |_| {} });
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds() {
        assert!(compare_up_to(300_000, bounds(Scope::Standard).into_iter().map(Shares::new)) >= 9);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_drawn_bounds() {
        compare_sample(40, 60_000, fresh_seeds().filter_map(drawn));
    }
}
