//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two processes join with KIP-848 and share one input, without faults.
pub const BASE: Bound = Bound { joins: 2, ..NOTHING };

/// The same with the classic protocol.
pub const CLASSIC: Bound = Bound { consumer: false, ..BASE };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        Bound { expiries: 1, ..BASE },
        Bound { crashes: 1, txn_failovers: 1, ..BASE },
        Bound { txn_late: 1, txn_timeouts: 1, ..BASE },
        Bound { late: 1, lost: 1, ..CLASSIC },
        Bound { timeouts: 1, failovers: 1, ..CLASSIC },
        Bound { leaves: 1, aborts: 1, older: true, ..CLASSIC },
        Bound { members: 1, joins: 1, records: 2, bumps: 1, txn_late: 1, ..BASE },
        Bound { cooperative: true, expiries: 1, ..CLASSIC },
        // A process aborts and rewinds, while the group's coordinator is deposed and its last write may be lost.
        Bound {
            members: 1,
            joins: 1,
            records: 2,
            aborts: 1,
            failovers: 1,
            deposed: 1,
            loads_uncommitted: true,
            ..BASE
        },
    ];
    let standard = [
        // A member keeps one partition, and gives up the other.
        Bound { partitions: 2, txn_late: 1, ..BASE },
        Bound { late: 1, lost: 1, ..BASE },
        Bound { records: 2, expiries: 1, txn_late: 1, ..BASE },
        Bound { records: 2, expiries: 1, txn_timeouts: 1, older: true, ..CLASSIC },
        Bound { instances: 2, joins: 3, leaves: 2, txn_late: 1, ..BASE },
        // In Apache Kafka, two members own the partition after this late SyncGroup.
        Bound { late: 1, failovers: 1, uncommitted: 2, ..CLASSIC },
        Bound { failovers: 2, uncommitted: 2, loads_uncommitted: true, ..BASE },
        Bound { failovers: 1, deposed: 1, ..CLASSIC },
        Bound { bumps: 1, txn_timeouts: 1, expiries: 1, ..BASE },
        Bound { bumps: 1, txn_timeouts: 1, older: true, ..CLASSIC },
        Bound { cooperative: true, partitions: 2, ..CLASSIC },
    ];
    let deep = [
        Bound { partitions: 2, expiries: 1, ..BASE },
        Bound { members: 3, joins: 3, crashes: 1, ..BASE },
        Bound { instances: 2, expiries: 1, failovers: 2, ..CLASSIC },
        Bound { failovers: 1, deposed: 2, loads_uncommitted: true, ..BASE },
        Bound { failovers: 1, txn_failovers: 1, txn_late: 1, loads_uncommitted: true, ..BASE },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
