//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two KIP-848 clients join, without faults.
pub const BASE: Bound = Bound { joins: 2, ..NOTHING };

/// Two clients with the classic protocol. A generation needs a batch of its own, so only with room for two can it begin
/// while an assignment is being replicated.
const CLASSIC: Bound = Bound { consumer: false, uncommitted: 2, ..BASE };

/// The same, with clients that keep their partitions during a rebalance.
const COOPERATIVE: Bound = cooperative(CLASSIC);

/// This bound, with cooperative clients of the classic protocol.
pub const fn cooperative(bound: Bound) -> Bound {
    Bound { consumer: false, cooperative: true, ..bound }
}

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    use Scope::{Deep, Quick, Standard};
    scope.select(&[
        // KIP-848: members join, leave, stop and time out; responses are lost, requests arrive late.
        (Quick, Bound { joins: 3, leaves: 1, crashes: 1, ..BASE }),
        (Quick, Bound { expiries: 1, lost: 1, uncommitted: 2, ..BASE }),
        (Quick, Bound { expiries: 1, late: 1, ..BASE }),
        (Quick, Bound { failovers: 1, expiries: 1, uncommitted: 2, ..BASE }),
        // Static members.
        (Quick, Bound { instances: 2, joins: 3, leaves: 1, expiries: 1, late: 1, ..BASE }),
        // Three members, so that one has no partition.
        (Quick, Bound { members: 3, joins: 3, ..BASE }),
        // Records that are processed and then committed, and vice versa.
        (Quick, Bound { records: 1, expiries: 1, failovers: 1, ..BASE }),
        (Quick, Bound { partitions: 1, records: 1, crashes: 1, late: 1, retention: 1, ..BASE }),
        (Quick, Bound { partitions: 1, records: 2, commit_first: true, crashes: 1, failovers: 1, ..BASE }),
        // The classic protocol.
        (Quick, Bound { expiries: 1, timeouts: 1, lost: 1, ..CLASSIC }),
        (Quick, Bound { joins: 3, leaves: 1, late: 1, ..CLASSIC }),
        (Quick, Bound { expiries: 1, failovers: 1, ..CLASSIC }),
        (Quick, Bound { instances: 2, joins: 3, timeouts: 1, failovers: 1, ..CLASSIC }),
        (Quick, Bound { records: 1, crashes: 1, timeouts: 1, ..CLASSIC }),
        (Quick, Bound { partitions: 1, records: 2, commit_first: true, crashes: 1, expiries: 1, late: 1, ..CLASSIC }),
        // A late SyncGroup: beside the leader's next one, and from a generation that a failover has lost.
        (Quick, Bound { records: 1, late: 1, failovers: 1, ..CLASSIC }),
        (Quick, Bound { joins: 3, leaves: 1, late: 1, failovers: 1, ..CLASSIC }),
        // The owner moves its offset back and forth in two uncommitted batches, while another client fetches it.
        (Quick, Bound { instances: 2, partitions: 1, records: 2, late: 1, ..CLASSIC }),
        // Two clients take turns as one static member, and a commit is late.
        (Standard, Bound { instances: 2, partitions: 1, records: 2, joins: 3, leaves: 2, late: 1, ..BASE }),
        // A second revocation begins as the first ends, and a commit is late.
        (Standard, Bound { records: 1, joins: 3, leaves: 1, late: 1, ..BASE }),
        (Standard, Bound { joins: 3, leaves: 1, expiries: 1, late: 1, lost: 1, ..BASE }),
        (Standard, Bound { joins: 3, leaves: 1, crashes: 1, expiries: 1, failovers: 1, lost: 1, ..BASE }),
        (Standard, Bound { expiries: 2, failovers: 2, uncommitted: 2, ..BASE }),
        (Standard, Bound { expiries: 1, late: 2, ..BASE }),
        (Standard, Bound { members: 3, joins: 3, crashes: 1, failovers: 1, ..BASE }),
        // KIP-848 with two members and two topics, and each fault once.
        (Deep, Bound { joins: 3, leaves: 1, crashes: 1, expiries: 1, failovers: 1, lost: 1, late: 1, ..BASE }),
        // A static member of a classic group is replaced and returns, beside a dynamic one, and a commit is late.
        (
            Deep,
            Bound { members: 3, instances: 2, partitions: 1, records: 1, joins: 3, expiries: 1, late: 1, ..CLASSIC },
        ),
        // More partitions, and more members.
        (Standard, Bound { partitions: 3, joins: 3, leaves: 1, ..BASE }),
        (Deep, Bound { members: 4, joins: 4, ..BASE }),
        // Cooperative clients, and changes of subscription.
        (Quick, Bound { records: 1, expiries: 1, ..COOPERATIVE }),
        (Quick, Bound { late: 1, failovers: 1, ..COOPERATIVE }),
        (Quick, Bound { members: 3, instances: 2, timeouts: 1, ..COOPERATIVE }),
        (Quick, Bound { subscriptions: 1, ..COOPERATIVE }),
        (Quick, Bound { subscriptions: 1, instances: 2, ..CLASSIC }),
        (Quick, Bound { subscriptions: 1, late: 1, ..BASE }),
        // A static member restarts in the middle of a handover.
        (Standard, Bound { members: 3, instances: 2, joins: 3, ..COOPERATIVE }),
        (Standard, Bound { subscriptions: 1, late: 1, failovers: 1, ..COOPERATIVE }),
        (Standard, Bound { subscriptions: 1, members: 3, instances: 2, timeouts: 1, failovers: 1, ..COOPERATIVE }),
        (Standard, Bound { subscriptions: 2, lost: 1, failovers: 1, ..BASE }),
        (Deep, Bound { late: 2, failovers: 2, ..COOPERATIVE }),
        (Deep, Bound { subscriptions: 1, records: 1, late: 1, ..COOPERATIVE }),
        (Deep, Bound { subscriptions: 1, records: 1, late: 1, ..BASE }),
        // A deposed coordinator, and a second failover that loses what the first has kept.
        (Quick, Bound { failovers: 1, deposed: 2, ..BASE }),
        (Quick, Bound { failovers: 1, deposed: 1, ..CLASSIC }),
        (Quick, Bound { failovers: 2, loads_uncommitted: true, ..BASE }),
        // Both coordinators begin a generation of the same number.
        (Standard, Bound { failovers: 1, deposed: 2, uncommitted: 1, ..COOPERATIVE }),
        (Standard, Bound { failovers: 1, deposed: 1, partitions: 1, records: 1, commit_first: true, ..BASE }),
        (Standard, Bound { failovers: 2, loads_uncommitted: true, partitions: 1, records: 1, uncommitted: 2, ..BASE }),
        (Deep, Bound { failovers: 1, deposed: 2, lost: 1, late: 1, ..BASE }),
        (Deep, Bound { failovers: 1, deposed: 2, instances: 2, partitions: 1, records: 1, ..CLASSIC }),
    ])
}
