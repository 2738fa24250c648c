//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: two members and two records, without faults.
pub const BASE: Bound = Bound { members: 2, records: 2, ..NOTHING };

/// One member.
const ALONE: Bound = Bound { members: 1, ..BASE };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // Everything that members do, with late timers and requests.
        Bound { releases: 1, rejects: 1, expiries: 1, closes: 1, ..BASE },
        Bound { records: 1, limit: 3, renews: 1, releases: 1, late_timers: true, late_releases: true, ..BASE },
        // Writes that fail or come twice, and leaders that change.
        Bound { releases: 1, failures: 1, late: 1, ..BASE },
        Bound { batch: 2, elections: 1, late: 1, ..BASE },
        Bound { records: 1, expiries: 2, failures: 1, elections: 1, ..ALONE },
        Bound { records: 1, limit: 3, expiries: 1, closes: 2, reloads: 2, ..ALONE },
        // The start offset is chosen by a leader, reset by an administrator, or overtaken by the log start offset.
        Bound { latest: true, elections: 1, closes: 1, reloads: 1, ..ALONE },
        Bound { latest: true, added: true, elections: 1, ..ALONE },
        Bound { closes: 2, resets: 1, late_initialize: true, ..ALONE },
        Bound { window: 1, deletions: 1, expiries: 1, failures: 1, ..ALONE },
        // read_committed.
        Bound { records: 3, window: 2, transactional: true, closes: 1, failures: 1, ..ALONE },
        // The share coordinator fails over.
        Bound { records: 1, closes: 1, reloads: 1, elections: 1, failures: 1, failovers: 1, ..ALONE },
    ];
    let standard = [
        Bound { releases: 1, expiries: 1, failures: 1, late: 1, ..BASE },
        Bound { releases: 1, elections: 1, failures: 1, ..BASE },
        Bound { batch: 2, deletions: 1, closes: 1, expiries: 1, failures: 1, ..BASE },
        Bound { closes: 2, resets: 1, elections: 1, late: 1, ..ALONE },
        Bound { latest: true, elections: 2, failures: 1, ..BASE },
        Bound { elections: 1, failovers: 2, ..BASE },
        Bound { closes: 1, reloads: 1, resets: 1, failures: 1, failovers: 1, ..ALONE },
    ];
    let deep = [
        Bound { elections: 1, expiries: 1, failures: 1, late: 1, ..BASE },
        Bound { closes: 2, resets: 1, elections: 1, ..BASE },
        Bound { records: 3, batch: 2, window: 2, releases: 1, elections: 1, failures: 1, ..BASE },
        Bound { releases: 1, elections: 1, failures: 1, failovers: 2, ..BASE },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
