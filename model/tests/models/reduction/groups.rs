//! The reduced search of groups, compared with the full one.

use bellwether_model::bound::{Scope, line};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::groups::properties::holds;
use bellwether_model::groups::scopes::{BASE, bounds, cooperative};
use bellwether_model::groups::state::{Committed, Group, Member};
use bellwether_model::groups::step::accepts;
use bellwether_model::groups::{Bound, Groups, Request, Set, State};
use bellwether_model::rules::Rules;
use bellwether_trace::{Invariant, Rule};
use stateright::Model;

use super::compare::*;

impl Compared for Groups {
    /// A hash of the clients, the members and the offsets, without epochs; and a bit for each property and harm.
    type Fact = (Vec<u8>, u64);

    fn facts(&self) -> impl Fn(&State) -> Vec<Self::Fact> {
        let properties = self.properties();
        move |state| {
            let group = Group {
                phase: state.group.phase,
                members: state.group.members.map(|member| Member { epoch: 0, previous: 0, since: [0; _], ..member }),
                offsets: state.group.offsets.map(|Committed { offset, .. }| Committed { offset, by: 0, epoch: 0 }),
                ..Group::default()
            };
            let State { mut clients, acked, processed, appended, has_subscriptions, .. } = *state;
            for (member, client) in self.config.ids().zip(&mut clients) {
                let may_commit = !client.owned.is_empty() && accepts(&state.group, member, client.epoch, &self.config);
                (client.epoch, client.reply.epoch, client.list, client.late) =
                    (may_commit.into(), 0, Set(0), Request::default());
            }
            let mut hash = Vec::new();
            let seen = State {
                committed: group,
                clients,
                acked,
                processed,
                appended,
                has_subscriptions,
                ..Default::default()
            };
            self.symmetric(&seen, &mut hash);
            // A late request or a loading coordinator only postpones the end of a rebalance, so that is a fact by itself.
            let others = properties.iter().filter(|p| p.name != Invariant::RebalanceEnds.id());
            let harms = [Invariant::ProcessedTwice, Invariant::RecordSkipped].map(|i| holds(i, state, &self.config));
            let results = others.map(|p| (p.condition)(self, state)).chain(harms);
            let settled = self.settled(state).then(|| (hash.clone(), u64::MAX));
            [(hash, results.fold(0, |all, result| all << 1 | u64::from(result)))].into_iter().chain(settled).collect()
        }
    }

    fn name(&self) -> String {
        line(&self.bound.values())
    }
}

fn drawn(seed: u64) -> Option<Groups> {
    let [partitions, records] = [1 + seed / 2 % 2, seed / 4 % 3].map(|count| count as u32);
    let mut bound = Bound { consumer: seed.is_multiple_of(2), partitions, records, ..BASE };
    // A bound with a deposed coordinator is explored in full.
    draw(seed, &Vec::from_iter(bound.values().into_keys().filter(|key| *key != "deposed")), |key, value| {
        bound.set(key, value)
    });
    bound.cooperative &= !bound.consumer;
    bound.subscriptions *= u32::from(bound.partitions > 1);
    bound.check().ok().map(|()| Groups::new(bound))
}

#[test]
fn nothing_is_lost_in_the_smallest_bounds() {
    assert!(compare_up_to(10_000, bounds(Scope::Quick).into_iter().map(Groups::new)) >= 9);
}

#[test]
fn nothing_is_lost_in_drawn_bounds() {
    assert!(compare_up_to(4_000, (0..50).filter_map(drawn)) >= 5);
}

#[test]
fn many_faults_need_few_states() {
    let model = Groups::new(Bound { joins: 3, leaves: 1, crashes: 1, expiries: 1, failovers: 1, lost: 1, ..BASE });
    let options = Options { reduction: true, convergence: true, ..Options::default() };
    let [one, three] = [1, 3].map(|threads| explore(&model, &Options { threads, ..options }, None).distinct);
    assert!(one == three && one < 30_000, "{one}, {three}");
}

#[test]
fn mutants_are_explored_in_full() {
    let mut model = Groups::new(BASE);
    for rule in Rule::ALL {
        model.config.rules = Rules::ALL.without(*rule);
        assert!(model.reduction().is_none(), "{rule}");
    }
}

#[test]
#[should_panic(expected = " has two futures ")]
fn forgetting_the_previous_epoch_is_caught() {
    let model = &Groups::new(Bound { lost: 2, ..BASE });
    let forget = |state: &mut State| state.committed.members.iter_mut().for_each(|member| member.previous = 0);
    assert_identity_decides_the_future(model, &Unsound { model, leap: |_, _| {}, forget });
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds() {
        assert!(compare_up_to(200_000, bounds(Scope::Standard).into_iter().map(Groups::new)) >= 20);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_with_cooperative_clients_or_changing_subscriptions() {
        let absent = Bound { members: 3, instances: 2, partitions: 1, timeouts: 1, failovers: 1, ..BASE };
        for bound in [
            cooperative(Bound { late: 1, failovers: 1, ..BASE }),
            cooperative(absent),
            cooperative(Bound { partitions: 1, records: 2, late: 1, ..BASE }),
            Bound { subscriptions: 1, consumer: false, late: 1, failovers: 1, ..BASE },
            Bound { subscriptions: 1, late: 1, ..BASE },
            Bound { subscriptions: 1, instances: 2, leaves: 1, late: 1, ..BASE },
            Bound { subscriptions: 2, members: 1, joins: 1, records: 1, late: 1, ..BASE },
        ] {
            compare(&Groups::new(bound));
        }
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn a_path_that_ends_while_the_coordinator_loads_is_no_longer_than_in_the_model() {
        let commits_first = Bound { partitions: 1, records: 2, commit_first: true, orderly: true, ..BASE };
        compare(&Groups::new(Bound { crashes: 3, failovers: 1, ..commits_first }));
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_drawn_bounds() {
        compare_sample(40, 60_000, fresh_seeds().filter_map(drawn));
    }
}
