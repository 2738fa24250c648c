//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two replicas get one value, without faults.
pub const BASE: Bound = Bound { brokers: 2, ..NOTHING };

/// A follower is away, and another replica is elected.
const AWAY: Bound = Bound { shrinks: 1, elections: 1, ..BASE };
/// One of three replicas starts again with an empty disk, and the leader changes while it catches up.
const REBUILT: Bound = Bound { brokers: 3, wipes: 1, elections: 2, ..BASE };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        Bound { tombstones: 1, crashes: 1, lossy: 1, interrupts: 1, ..AWAY },
        Bound { values: 0, commits: 1, aborts: 1, ..AWAY },
        Bound { commits: 1, deletions: 1, ..AWAY },
        Bound { tombstones: 1, ..REBUILT },
        Bound { tombstones: 1, spares: 1, reassigns: 2, elections: 1, ..BASE },
    ];
    let standard = [
        Bound { keys: 2, commits: 1, aborts: 1, ..AWAY },
        Bound { commits: 1, deletions: 1, ..REBUILT },
        Bound { tombstones: 1, commits: 1, crashes: 1, lossy: 1, interrupts: 1, ..AWAY },
        Bound { tombstones: 1, reassigns: 2, unaware: true, ..AWAY },
    ];
    let deep = [
        Bound { values: 2, commits: 1, shrinks: 1, elections: 3, ..REBUILT },
        Bound { commits: 1, crashes: 1, lossy: 1, interrupts: 1, ..REBUILT },
        Bound { commits: 1, spares: 1, reassigns: 3, deletions: 1, elections: 2, ..BASE },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
