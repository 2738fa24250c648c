//! Tests of what the reports of `check` cannot show: packing and symmetry lose no information, and all bounds fit the
//! packed state.

use proptest::prelude::*;
use stateright::{Expectation, Model as _};

use super::Compaction;
use super::bounds::Bound;
use super::scopes::{BASE, bounds};
use crate::bound::Scope;
use crate::engine::{Explore as _, Options, explore};

/// Far too large to explore.
const ROUGH: Bound = Bound {
    spares: 1,
    keys: 2,
    values: 2,
    tombstones: 2,
    commits: 1,
    aborts: 1,
    shrinks: 2,
    elections: 4,
    crashes: 2,
    lossy: 2,
    wipes: 2,
    reassigns: 3,
    unaware: true,
    interrupts: 2,
    deletions: 1,
    ..BASE
};

#[test]
fn all_bounds_fit_and_others_are_refused() {
    assert!(bounds(Scope::Deep).into_iter().chain([ROUGH]).all(|bound| bound.check().is_ok()));
    for (wrong, why) in [
        (Bound { spares: 2, ..BASE }, "brokers: 1 to 3"),
        (Bound { brokers: 0, ..BASE }, "brokers: 1 to 3"),
        (Bound { keys: 3, ..BASE }, "keys: 1 to 2"),
        (Bound { commits: 4, ..BASE }, "values, tombstones, commits and aborts: 1 to 8"),
        (Bound { values: 0, ..BASE }, "values, tombstones, commits and aborts: 1 to 8"),
    ] {
        assert!(wrong.check().is_err_and(|error| error.starts_with(why)), "{why}");
    }
}

#[test]
fn symmetry_changes_no_result() {
    let model = Compaction::new(Bound { tombstones: 1, spares: 1, reassigns: 2, elections: 1, ..BASE });
    let run = |symmetry| explore(&model, &Options { symmetry, convergence: true, ..Options::default() }, None);
    let (with, without) = (run(true), run(false));
    for outcome in [&with, &without] {
        assert!(outcome.complete() && outcome.unhealed.is_none() && outcome.deadlock.is_none());
    }
    for (a, b) in with.discoveries.iter().zip(&without.discoveries) {
        assert_eq!(a.as_ref().map(|trail| trail.depth), b.as_ref().map(|trail| trail.depth));
    }
    // Three brokers have six orders.
    assert!(with.distinct < without.distinct && without.distinct <= 6 * with.distinct);
}

proptest! {
    #[test]
    fn long_walks_with_every_fault_keep_the_invariants_and_survive_packing(
        choices in prop::collection::vec(any::<usize>(), 1..120),
    ) {
        let model = Compaction::new(ROUGH);
        let (mut state, properties) = (model.init_states()[0], model.properties());
        for choice in choices {
            let possible = model.next_states(&state);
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
