//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, Extended, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two KIP-848 clients join, without faults.
pub const BASE: Bound = Bound { joins: 2, ..NOTHING };

/// Two clients with the classic protocol. A generation needs a batch of its own, so only with room for two can it begin
/// while an assignment is being replicated.
const CLASSIC: Bound = Bound { consumer: false, uncommitted: 2, ..BASE };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // KIP-848: members join, leave, stop and time out; responses are lost, requests arrive late.
        Bound { joins: 3, leaves: 1, crashes: 1, ..BASE },
        Bound { expiries: 1, lost: 1, uncommitted: 2, ..BASE },
        Bound { expiries: 1, late: 1, ..BASE },
        Bound { failovers: 1, expiries: 1, uncommitted: 2, ..BASE },
        // Static members.
        Bound { instances: 2, joins: 3, leaves: 1, expiries: 1, late: 1, ..BASE },
        // Three members, so that one has no partition.
        Bound { members: 3, joins: 3, ..BASE },
        // Records that are processed and then committed, and vice versa.
        Bound { records: 1, expiries: 1, failovers: 1, ..BASE },
        Bound { partitions: 1, records: 1, crashes: 1, late: 1, retention: 1, ..BASE },
        Bound { partitions: 1, records: 2, commit_first: true, crashes: 1, failovers: 1, ..BASE },
        // The classic protocol.
        Bound { expiries: 1, timeouts: 1, lost: 1, ..CLASSIC },
        Bound { joins: 3, leaves: 1, late: 1, ..CLASSIC },
        Bound { expiries: 1, failovers: 1, ..CLASSIC },
        Bound { instances: 2, joins: 3, timeouts: 1, failovers: 1, ..CLASSIC },
        Bound { records: 1, crashes: 1, timeouts: 1, ..CLASSIC },
        Bound { partitions: 1, records: 2, commit_first: true, crashes: 1, expiries: 1, late: 1, ..CLASSIC },
        // A late SyncGroup: beside the leader's next one, and from a generation that a failover has lost.
        Bound { records: 1, late: 1, failovers: 1, ..CLASSIC },
        Bound { joins: 3, leaves: 1, late: 1, failovers: 1, ..CLASSIC },
        // The owner moves its offset back and forth in two uncommitted batches, while another client fetches it.
        Bound { instances: 2, partitions: 1, records: 2, late: 1, ..CLASSIC },
    ];
    let standard = [
        // Two clients take turns as one static member, and a commit is late.
        Bound { instances: 2, partitions: 1, records: 2, joins: 3, leaves: 2, late: 1, ..BASE },
        // A second revocation begins as the first ends, and a commit is late.
        Bound { records: 1, joins: 3, leaves: 1, late: 1, ..BASE },
        Bound { joins: 3, leaves: 1, expiries: 1, late: 1, lost: 1, ..BASE },
        Bound { joins: 3, leaves: 1, crashes: 1, expiries: 1, failovers: 1, lost: 1, ..BASE },
        Bound { expiries: 2, failovers: 2, uncommitted: 2, ..BASE },
        Bound { expiries: 1, late: 2, ..BASE },
        Bound { members: 3, joins: 3, crashes: 1, failovers: 1, ..BASE },
    ];
    let deep = [
        // KIP-848 with two members and two topics, and each fault once.
        Bound { joins: 3, leaves: 1, crashes: 1, expiries: 1, failovers: 1, lost: 1, late: 1, ..BASE },
        // A static member of a classic group is replaced and returns, beside a dynamic one, and a commit is late.
        Bound { members: 3, instances: 2, partitions: 1, records: 1, joins: 3, expiries: 1, late: 1, ..CLASSIC },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}

/// The bounds that `check` explores: [`bounds`], and those that need an extended bound or the reduction.
#[doc(hidden)]
pub fn extended(scope: Scope) -> Vec<Extended> {
    bounds(scope)
        .into_iter()
        .chain(larger(scope))
        .map(Bound::extended)
        .chain(with_subscriptions(scope))
        .chain(with_deposed(scope))
        .collect()
}

fn larger(scope: Scope) -> Vec<Bound> {
    let standard = [Bound { partitions: 3, joins: 3, leaves: 1, ..BASE }];
    let deep = [Bound { members: 4, joins: 4, ..BASE }];
    match scope {
        Scope::Quick => Vec::new(),
        Scope::Standard => standard.to_vec(),
        Scope::Deep => [&standard[..], &deep].concat(),
    }
}

/// This bound, with cooperative clients of the classic protocol.
#[doc(hidden)]
pub const fn cooperative(bound: Bound) -> Extended {
    Extended { cooperative: true, ..Bound { consumer: false, ..bound }.extended() }
}

/// This bound, with changes of subscription.
#[doc(hidden)]
pub const fn resubscribing(subscriptions: u32, bound: Bound) -> Extended {
    Extended { subscriptions, ..bound.extended() }
}

fn with_subscriptions(scope: Scope) -> Vec<Extended> {
    let cooperative = |bound| cooperative(Bound { uncommitted: CLASSIC.uncommitted, ..bound });
    let both = |bound| Extended { subscriptions: 1, ..cooperative(bound) };
    let quick = [
        cooperative(Bound { records: 1, expiries: 1, ..BASE }),
        cooperative(Bound { late: 1, failovers: 1, ..BASE }),
        cooperative(Bound { members: 3, instances: 2, timeouts: 1, ..BASE }),
        both(BASE),
        resubscribing(1, Bound { instances: 2, ..CLASSIC }),
        resubscribing(1, Bound { late: 1, ..BASE }),
    ];
    let standard = [
        // A static member restarts in the middle of a handover.
        cooperative(Bound { members: 3, instances: 2, joins: 3, ..BASE }),
        both(Bound { late: 1, failovers: 1, ..BASE }),
        both(Bound { members: 3, instances: 2, timeouts: 1, failovers: 1, ..BASE }),
        resubscribing(2, Bound { lost: 1, failovers: 1, ..BASE }),
    ];
    let deep = [
        cooperative(Bound { late: 2, failovers: 2, ..BASE }),
        both(Bound { records: 1, late: 1, ..BASE }),
        resubscribing(1, Bound { records: 1, late: 1, ..BASE }),
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}

/// This bound, with at least one failover and this many steps of a deposed coordinator.
#[doc(hidden)]
pub const fn deposing(deposed: u32, bound: Extended) -> Extended {
    let failovers = if bound.base.failovers == 0 { 1 } else { bound.base.failovers };
    Extended { deposed, base: Bound { failovers, ..bound.base }, ..bound }
}

fn with_deposed(scope: Scope) -> Vec<Extended> {
    let loading = |bound| Extended { loads_uncommitted: true, ..Bound { failovers: 2, ..bound }.extended() };
    let quick = [deposing(2, BASE.extended()), deposing(1, CLASSIC.extended()), loading(BASE)];
    let standard = [
        // Both coordinators begin a generation of the same number.
        deposing(2, cooperative(BASE)),
        deposing(1, Bound { partitions: 1, records: 1, commit_first: true, ..BASE }.extended()),
        loading(Bound { partitions: 1, records: 1, uncommitted: 2, ..BASE }),
    ];
    let deep = [
        deposing(2, Bound { lost: 1, late: 1, ..BASE }.extended()),
        deposing(2, Bound { instances: 2, partitions: 1, records: 1, ..CLASSIC }.extended()),
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
