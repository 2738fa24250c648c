//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two inputs, without faults.
pub const BASE: Bound = Bound { inputs: 2, ..NOTHING };

/// The protocol before KIP-890.
const OLDER: Bound = Bound { older: true, ..BASE };

/// Producers bump their epoch once, and a producer id runs out of epochs.
const BUMPS: Bound = Bound { bumps: 1, max_epoch: 2, ..BASE };

/// The same bound with the key `deposed` for all its failovers.
pub const fn deposed(bound: Bound) -> Bound {
    Bound { deposed: bound.failovers, ..bound }
}

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    use Scope::{Deep, Quick, Standard};
    scope.select(&[
        // Processes start twice, stop, abort and take too long; the coordinator moves.
        (Quick, Bound { overlaps: 1, crashes: 1, aborts: 1, ..BASE }),
        (Quick, Bound { overlaps: 1, timeouts: 1, failovers: 1, ..BASE }),
        // Late messages.
        (Quick, Bound { late: 1, aborts: 1, timeouts: 1, ..BASE }),
        (Quick, Bound { late: 1, overlaps: 1, ..BASE }),
        (Quick, Bound { late: 2, aborts: 1, ..BASE }),
        // A consumer, and partitions that forget the producer.
        (Quick, Bound { aborts: 1, expiries: 1, reads: true, ..BASE }),
        // The protocol before KIP-890.
        (Quick, Bound { overlaps: 1, crashes: 1, timeouts: 1, failovers: 1, ..OLDER }),
        (Quick, Bound { late: 1, aborts: 1, ..OLDER }),
        (Standard, Bound { late: 2, aborts: 1, failovers: 1, ..BASE }),
        (Standard, Bound { late: 1, aborts: 1, timeouts: 1, expiries: 1, reads: true, ..BASE }),
        (Standard, Bound { inputs: 3, late: 1, overlaps: 1, aborts: 1, ..BASE }),
        (Standard, Bound { inputs: 3, overlaps: 2, crashes: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE }),
        (Standard, Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, ..OLDER }),
        (Deep, Bound { late: 2, overlaps: 1, aborts: 1, ..BASE }),
        (Deep, Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, timeouts: 1, failovers: 1, ..BASE }),
        (Deep, Bound { late: 1, overlaps: 1, crashes: 1, aborts: 1, timeouts: 1, ..OLDER }),
        // Bumps and new producer ids, deposed coordinators, and copies of offset commits.
        (Quick, Bound { overlaps: 1, timeouts: 1, ..BUMPS }),
        (Quick, Bound { late: 1, failovers: 1, ..BUMPS }),
        (Quick, Bound { older: true, aborts: 1, timeouts: 1, ..BUMPS }),
        (Quick, Bound { bumps: 1, overlaps: 1, ..BASE }),
        (Quick, deposed(Bound { failovers: 2, timeouts: 1, ..BASE })),
        (Quick, deposed(Bound { failovers: 1, aborts: 1, ..OLDER })),
        (Quick, Bound { offset_commits: 1, late: 1, crashes: 1, ..BASE }),
        (Standard, Bound { late: 1, aborts: 1, timeouts: 1, failovers: 1, ..BUMPS }),
        (Standard, Bound { bumps: 2, max_epoch: 3, overlaps: 1, timeouts: 1, ..BASE }),
        (Standard, Bound { bumps: 2, max_epoch: 2, late: 1, failovers: 1, ..OLDER }),
        (Standard, deposed(Bound { failovers: 2, overlaps: 1, aborts: 1, timeouts: 1, ..BASE })),
        (Standard, deposed(Bound { bumps: 1, inputs: 1, failovers: 2, overlaps: 1, aborts: 1, ..BASE })),
        (Standard, deposed(Bound { failovers: 2, late: 1, aborts: 1, ..OLDER })),
        (Standard, deposed(Bound { failovers: 2, timeouts: 1, ..BUMPS })),
        (Standard, Bound { offset_commits: 1, late: 2, crashes: 1, aborts: 1, ..BASE }),
        (Standard, Bound { offset_commits: 2, late: 1, crashes: 1, ..BASE }),
        (Deep, Bound { late: 1, overlaps: 1, aborts: 1, failovers: 1, ..BUMPS }),
        (Deep, Bound { older: true, late: 1, overlaps: 1, ..BUMPS }),
        (Deep, deposed(Bound { failovers: 2, late: 1, overlaps: 1, aborts: 1, ..BASE })),
        (Deep, deposed(Bound { failovers: 3, aborts: 1, timeouts: 1, ..OLDER })),
    ])
}
