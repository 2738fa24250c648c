//! Cooperative rebalancing and changes of subscription in the model of groups.

use std::collections::{BTreeSet, HashMap, HashSet};

use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::groups::scopes::{BASE, cooperative};
use bellwether_model::groups::{Bound, Groups, State, mutants};
use bellwether_trace::{Invariant, Kind, Rule};
use stateright::Model;

fn violated(model: &Groups) -> Vec<Invariant> {
    let out = explore(model, &Options { convergence: true, reduction: true, ..Options::default() }, None);
    let found = model.bound.properties().into_iter().zip(&out.discoveries);
    let wrong = found.filter(|(i, path)| (i.kind() == Kind::Always) == path.is_some()).map(|(i, _)| i);
    wrong.chain((out.unhealed.is_some() || !out.complete()).then_some(Invariant::GroupsConvergence)).collect()
}

#[test]
fn the_full_protocol_holds_in_the_bounds_of_the_mutants() {
    let mut bounds: HashSet<Bound> = Rule::ALL.iter().filter_map(|rule| Some(mutants::mutant(*rule)?.bound)).collect();
    bounds.retain(|bound| bound.cooperative || bound.subscriptions > 0);
    assert!(bounds.len() > 5);
    bounds.into_iter().for_each(|bound| assert_eq!(violated(&Groups::new(bound)), [], "{bound:?}"));
}

#[test]
fn a_restart_between_two_cooperative_rebalances_needs_a_rebalance() {
    let mut model = Groups::new(cooperative(Bound { members: 3, instances: 2, joins: 3, ..BASE }));
    assert_eq!(violated(&model), []);
    model.config.rules = model.config.rules.without(Rule::GroupChangedReturn);
    assert!(violated(&model).contains(&Invariant::StableGroupValid));
}

#[test]
#[ignore = "slow: explores two models without the reduction"]
fn a_generation_of_a_deposed_coordinator_leaves_a_partition_unread() {
    let mut model = Groups::new(cooperative(Bound { failovers: 1, deposed: 2, ..BASE }));
    assert_eq!(violated(&model), []);
    model.config.rules = model.config.rules.without(Rule::GroupStoreGeneration);
    assert_eq!(violated(&model), [Invariant::StableGroupValid, Invariant::GroupsConvergence]);
}

/// Visits every state, without symmetry.
#[test]
fn packing_loses_nothing_and_symmetric_states_have_symmetric_successors() {
    let alone = Bound { members: 1, joins: 1, late: 1, ..BASE };
    for bound in [
        cooperative(Bound { late: 1, ..BASE }),
        Bound { subscriptions: 1, ..cooperative(BASE) },
        Bound { subscriptions: 2, ..cooperative(Bound { failovers: 1, ..alone }) },
        Bound { subscriptions: 1, ..BASE },
        Bound { subscriptions: 2, partitions: 3, ..alone },
        cooperative(Bound { failovers: 1, deposed: 2, subscriptions: 2, late: 0, ..alone }),
        Bound { loads_uncommitted: true, failovers: 1, deposed: 1, ..BASE },
    ] {
        let model = Groups::new(bound);
        let hash = |state: &State| {
            let mut bytes = Vec::new();
            model.symmetric(state, &mut bytes);
            bytes
        };
        let (mut open, mut seen, mut futures) = (model.init_states(), HashSet::new(), HashMap::new());
        while let Some(state) = open.pop() {
            let mut bytes = Vec::new();
            model.pack(&state, &mut bytes);
            assert_eq!(model.unpack(&bytes), state);
            if seen.insert(bytes) {
                let next = model.next_states(&state);
                let future = BTreeSet::from_iter(next.iter().map(hash));
                assert_eq!(futures.entry(hash(&state)).or_insert_with(|| future.clone()), &future, "{state:?}");
                open.extend(next);
            }
        }
        assert!(futures.len() * 3 < seen.len() * 2, "{bound:?}");
    }
}

#[test]
fn keys_that_cannot_apply_are_rejected() {
    let with_kip_848 = Bound { cooperative: true, ..BASE };
    for wrong in [with_kip_848, Bound { subscriptions: 1, partitions: 1, ..BASE }, Bound { subscriptions: 13, ..BASE }]
    {
        assert!(wrong.check().is_err(), "{wrong:?}");
    }
}
