//! Tests of what the reports of `check` cannot show: packing and symmetry lose no information, and all bounds fit the
//! packed state.

use proptest::prelude::*;
use stateright::{Expectation, Model as _};

use super::Shares;
use super::bounds::Bound;
use super::mutants::mutant;
use super::scopes::{BASE, bounds};
use crate::bound::Scope;
use crate::counterexample::enabled;
use crate::engine::{Explore as _, Options, explore};

/// Far too large to explore.
const ROUGH: Bound = Bound {
    records: 4,
    limit: 3,
    window: 3,
    writes: 4,
    releases: 3,
    rejects: 1,
    renews: 1,
    expiries: 3,
    closes: 4,
    elections: 3,
    reloads: 2,
    failures: 3,
    late: 2,
    resets: 2,
    deletions: 1,
    late_timers: true,
    late_releases: true,
    late_initialize: true,
    failovers: 3,
    ..BASE
};

#[test]
fn all_bounds_fit_and_others_are_refused() {
    assert!(bounds(Scope::Deep).into_iter().chain([ROUGH]).all(|bound| bound.check().is_ok()));
    for (wrong, why) in [
        (Bound { members: 3, ..BASE }, "members: 1 to 2"),
        (Bound { batch: 0, ..BASE }, "batch: 1 to 4"),
        (Bound { elections: 15, ..BASE }, "elections: at most 14"),
        (Bound { transactional: true, batch: 2, ..BASE }, "transactional needs batch=1"),
    ] {
        assert!(wrong.check().is_err_and(|error| error.starts_with(why)), "{why}");
    }
}

#[test]
fn the_full_protocol_holds_in_the_bound_of_every_mutant_with_and_without_symmetry() {
    for bound in bellwether_trace::Rule::ALL.iter().filter_map(|rule| Some(mutant(*rule)?.bound)) {
        let model = Shares::new(bound);
        let run = |symmetry| explore(&model, &Options { symmetry, convergence: true, ..Options::default() }, None);
        let (with, without) = (run(true), run(false));
        for outcome in [&with, &without] {
            assert!(outcome.complete() && outcome.unhealed.is_none() && outcome.deadlock.is_none(), "{bound:?}");
        }
        for (property, (a, b)) in model.properties().iter().zip(with.discoveries.iter().zip(&without.discoveries)) {
            assert_eq!(a.as_ref().map(|trail| trail.depth), b.as_ref().map(|trail| trail.depth), "{bound:?}");
            assert_eq!(a.is_none(), property.expectation == Expectation::Always, "{} in {bound:?}", property.name);
        }
        // Symmetry merges at most two states into one.
        assert_eq!(with.distinct < without.distinct, bound.members == 2, "{bound:?}");
        assert!(without.distinct <= 2 * with.distinct, "{bound:?}");
    }
}

proptest! {
    #[test]
    fn long_walks_with_every_fault_keep_the_invariants_and_survive_packing(
        choices in prop::collection::vec(any::<usize>(), 1..120),
        latest: bool,
        batch in 1..=3u32,
    ) {
        let model = Shares::new(Bound { latest, batch, transactional: batch == 1, ..ROUGH });
        let (mut state, properties) = (model.init_states()[0], model.properties());
        for choice in choices {
            let possible: Vec<_> = enabled(&model, &state).into_iter().filter_map(|a| model.next_state(&state, a)).collect();
            let Some(next) = possible.get(choice % possible.len().max(1)) else { break };
            state = *next;
            let mut bytes = Vec::new();
            model.pack(&state, &mut bytes);
            prop_assert_eq!(model.unpack(&bytes), state);
            for property in properties.iter().filter(|property| property.expectation == Expectation::Always) {
                prop_assert!((property.condition)(&model, &state), "{} in {:?}", property.name, state);
            }
        }
    }
}
