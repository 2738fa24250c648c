//! The bounds of `standard` and `deep` that are too large for a full search.
//!
//! `check` adds them to those of each model's `scopes.rs` if it can use the reduction. The survey and the ties of the
//! proofs do without them.

use crate::bound::Scope;
use crate::checked::Checked;
use crate::keys;

/// A model, and the keys that differ from its default bound.
const STANDARD: &[(&str, &str)] = &[
    ("groups", "partitions=3 joins=3 leaves=1 expiries=1 late=1"),
    ("groups", "partitions=4 joins=5 leaves=3 failovers=1 lost=1"),
    ("groups", "members=3 partitions=3 joins=3 failovers=1"),
    ("groups", "members=4 joins=4 crashes=1"),
    ("groups", "partitions=1 records=3 expiries=1 late=1"),
    ("groups", "partitions=3 records=1 late=1"),
    ("groups", "consumer=false members=4 partitions=3 joins=4 timeouts=1"),
    ("transactions", "late=2 overlaps=1 crashes=1 aborts=1 timeouts=1 failovers=1"),
    ("transactions", "inputs=3 late=1 overlaps=2 crashes=1 aborts=2 failovers=2"),
    ("transactions", "late=1 overlaps=1 aborts=1 timeouts=1 failovers=1 bumps=1"),
    ("transactions", "older late=2 overlaps=1 aborts=1"),
    ("quorum", "elections=3 records=1 crashes=1"),
    ("quorum", "pre-vote=false elections=4 records=2"),
    ("quorum", "pre-vote=false elections=3 records=1 late=1"),
    ("quorum", "pre-vote=false voters=5 records=1"),
    ("shares", "elections=1 expiries=1 failures=1 late=1 releases=1"),
    ("shares", "records=3 elections=1 failures=1"),
    ("shares", "records=4 batch=2 elections=1 late=1"),
];

const DEEP: &[(&str, &str)] = &[
    ("groups", "members=4 partitions=3 joins=4"),
    ("groups", "members=3 joins=3 expiries=1 lost=1"),
    ("groups", "members=3 joins=3 expiries=1 late=1"),
    ("groups", "partitions=3 joins=3 leaves=1 crashes=1 expiries=1 failovers=1 lost=1 late=1"),
    ("groups", "consumer=false partitions=1 records=4 expiries=1 failovers=1 late=1"),
    ("transactions", "inputs=3 late=2 overlaps=2 aborts=2 failovers=1"),
    ("transactions", "late=2 overlaps=1 aborts=1 timeouts=1 failovers=1 bumps=1"),
    ("transactions", "late=1 overlaps=1 aborts=1 timeouts=1 expiries=1 reads"),
    ("transactions", "older inputs=3 late=1 overlaps=1 crashes=1 aborts=1 timeouts=1 failovers=1"),
    ("quorum", "pre-vote=false voters=4 changes=2 records=1"),
    ("quorum", "pre-vote=false voters=5 records=1 elections=3"),
    ("quorum", "pre-vote=false voters=5 records=1 crashes=1"),
    ("shares", "records=3 elections=1 expiries=1 failures=1"),
    ("shares", "elections=2 expiries=1 failures=1 late=1"),
];

pub(super) fn bounds<M: Checked>(scope: Scope) -> Result<Vec<M::Bound>, String> {
    let lists: &[_] = match scope {
        Scope::Quick => &[],
        Scope::Standard => &[STANDARD],
        Scope::Deep => &[STANDARD, DEEP],
    };
    let mut all = Vec::new();
    for (_, bound) in lists.concat().into_iter().filter(|(model, _)| *model == M::NAME) {
        all.extend(M::custom(&keys::translated(&keys::pairs(bound)?)?)?);
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::MODELS;
    use crate::checked::for_model;
    use crate::kafka::Protocol;
    use crate::rules::Rules;

    #[test]
    fn each_bound_fits_and_has_a_reduction() {
        fn count<M: Checked>() -> usize {
            let all = bounds::<M>(Scope::Deep).unwrap();
            all.into_iter().filter(|bound| M::with(*bound, Rules::ALL).reduction().is_some()).count()
        }
        let reduced: usize = MODELS.iter().map(|model| for_model!(*model, Protocol::Design, count())).sum();
        assert_eq!(reduced, STANDARD.len() + DEEP.len());
    }
}
