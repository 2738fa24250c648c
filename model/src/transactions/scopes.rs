//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, Extended, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two inputs, without faults.
pub const BASE: Bound = Bound { inputs: 2, ..NOTHING };

/// The protocol before KIP-890.
const OLDER: Bound = Bound { older: true, ..BASE };

/// The same bound with the key `deposed` for all its failovers.
#[doc(hidden)]
pub const fn deposed(bound: Bound) -> Extended {
    Extended { deposed: bound.failovers, ..bound.extended() }
}

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // Processes start twice, stop, abort and take too long; the coordinator moves.
        Bound { overlaps: 1, crashes: 1, aborts: 1, ..BASE },
        Bound { overlaps: 1, timeouts: 1, failovers: 1, ..BASE },
        // Late messages.
        Bound { late: 1, aborts: 1, timeouts: 1, ..BASE },
        Bound { late: 1, overlaps: 1, ..BASE },
        Bound { late: 2, aborts: 1, ..BASE },
        // A consumer, and partitions that forget the producer.
        Bound { aborts: 1, expiries: 1, reads: true, ..BASE },
        // The protocol before KIP-890.
        Bound { overlaps: 1, crashes: 1, timeouts: 1, failovers: 1, ..OLDER },
        Bound { late: 1, aborts: 1, ..OLDER },
    ];
    let standard = [
        Bound { late: 2, aborts: 1, failovers: 1, ..BASE },
        Bound { late: 1, aborts: 1, timeouts: 1, expiries: 1, reads: true, ..BASE },
        Bound { inputs: 3, late: 1, overlaps: 1, aborts: 1, ..BASE },
        Bound { inputs: 3, overlaps: 2, crashes: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE },
        Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, ..OLDER },
    ];
    let deep = [
        Bound { late: 2, overlaps: 1, aborts: 1, ..BASE },
        Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE },
        Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, timeouts: 1, ..OLDER },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}

/// The bounds that `check` explores: [`bounds`], and those that need the keys of an extended bound.
#[doc(hidden)]
pub fn extended(scope: Scope) -> Vec<Extended> {
    let quick = [
        Extended { bumps: 1, max_epoch: 2, ..Bound { overlaps: 1, timeouts: 1, ..BASE }.extended() },
        Extended { bumps: 1, max_epoch: 2, ..Bound { late: 1, failovers: 1, ..BASE }.extended() },
        Extended { bumps: 1, max_epoch: 2, ..Bound { aborts: 1, timeouts: 1, ..OLDER }.extended() },
        Extended { bumps: 1, ..Bound { overlaps: 1, ..BASE }.extended() },
        deposed(Bound { failovers: 2, timeouts: 1, ..BASE }),
        deposed(Bound { failovers: 1, aborts: 1, ..OLDER }),
        Extended { offset_commits: 1, ..Bound { late: 1, crashes: 1, ..BASE }.extended() },
    ];
    let standard = [
        Extended {
            bumps: 1,
            max_epoch: 2,
            ..Bound { late: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE }.extended()
        },
        Extended { bumps: 2, max_epoch: 3, ..Bound { overlaps: 1, timeouts: 1, ..BASE }.extended() },
        Extended { bumps: 2, max_epoch: 2, ..Bound { late: 1, failovers: 1, ..OLDER }.extended() },
        deposed(Bound { failovers: 2, overlaps: 1, aborts: 1, timeouts: 1, ..BASE }),
        Extended { bumps: 1, ..deposed(Bound { inputs: 1, failovers: 2, overlaps: 1, aborts: 1, ..BASE }) },
        deposed(Bound { failovers: 2, late: 1, aborts: 1, ..OLDER }),
        Extended { bumps: 1, max_epoch: 2, ..deposed(Bound { failovers: 2, timeouts: 1, ..BASE }) },
        Extended { offset_commits: 1, ..Bound { late: 2, crashes: 1, aborts: 1, ..BASE }.extended() },
        Extended { offset_commits: 2, ..Bound { late: 1, crashes: 1, ..BASE }.extended() },
    ];
    let deep = [
        Extended {
            bumps: 1,
            max_epoch: 2,
            ..Bound { late: 1, overlaps: 1, aborts: 1, failovers: 1, ..BASE }.extended()
        },
        Extended { bumps: 1, max_epoch: 2, ..Bound { late: 1, overlaps: 1, ..OLDER }.extended() },
        deposed(Bound { failovers: 2, late: 1, overlaps: 1, aborts: 1, ..BASE }),
        deposed(Bound { failovers: 3, aborts: 1, timeouts: 1, ..OLDER }),
    ];
    let more = match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    };
    bounds(scope).into_iter().map(Bound::extended).chain(more).collect()
}
