//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: three voters and two elections, without faults.
pub const BASE: Bound = Bound { pre_vote: true, ..DIRECT };

/// The same without pre-votes, on which safety does not depend.
pub const DIRECT: Bound = Bound { fetches: true, elections: 2, ..NOTHING };

/// Five voters that only hold elections.
const FIVE: Bound = Bound { voters: 5, fetches: false, ..DIRECT };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // Decisions, crashes and snapshots.
        Bound { records: 1, crashes: 1, ..BASE },
        Bound { elections: 3, records: 1, ..DIRECT },
        Bound { records: 1, snapshots: 1, ..DIRECT },
        // The network.
        Bound { resigns: 1, lost: 1, ..BASE },
        Bound { late: 1, ..DIRECT },
        Bound { late: 1, fetches: false, ..BASE },
        Bound { cuts: 2, ..BASE },
        // Voters come, go and lose their disks.
        Bound { voters: 1, observers: 1, changes: 2, crashes: 1, ..BASE },
        Bound { changes: 2, ..DIRECT },
        Bound { wipe: true, ..BASE },
        Bound { wipe: true, static_voters: true, ..DIRECT },
        Bound { elections: 3, stops: 2, ..FIVE },
    ];
    let standard = [
        Bound { records: 2, crashes: 1, lost: 1, ..BASE },
        Bound { elections: 4, records: 1, ..DIRECT },
        Bound { records: 1, snapshots: 1, crashes: 1, ..BASE },
        Bound { records: 1, late: 1, ..BASE },
        Bound { snapshots: 1, late: 1, lost: 1, ..DIRECT },
        Bound { cuts: 4, crashes: 1, ..BASE },
        Bound { voters: 4, elections: 1, cuts: 3, ..BASE },
        Bound { voters: 2, observers: 1, records: 1, changes: 1, crashes: 1, ..BASE },
        Bound { observers: 1, changes: 1, stops: 1, ..DIRECT },
        Bound { voters: 2, observers: 1, changes: 2, stops: 1, ..BASE },
        Bound { voters: 4, changes: 2, ..DIRECT },
        Bound { wipe: true, changes: 2, ..DIRECT },
        Bound { pre_vote: true, stops: 2, ..FIVE },
        Bound { elections: 3, crashes: 1, lost: 1, ..FIVE },
    ];
    let deep = [
        Bound { elections: 3, records: 1, crashes: 1, lost: 1, ..DIRECT },
        Bound { records: 1, crashes: 3, ..BASE },
        Bound { records: 1, late: 1, crashes: 1, ..DIRECT },
        Bound { late: 2, ..DIRECT },
        Bound { voters: 1, observers: 2, changes: 3, snapshots: 1, ..BASE },
        // Without quorum.change-after-own-epoch, this bound shows the flaw in Raft's single-server membership changes.
        Bound { voters: 4, elections: 3, changes: 2, ..DIRECT },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
