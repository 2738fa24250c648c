//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::Shares;
use super::action::{Acknowledgement, Action};
use super::bounds::Bound;
use super::scopes::BASE;
use super::state::{Role, State};
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str = "every record that the group owes is acknowledged or archived";

pub(crate) const ASSUMES: &[&str] = &[
    "each member opens a session, fetches, accepts each record that it has, and leaves a broker that has resigned",
    "a former leader resigns; each leader loads its state, skips deleted records and expires abandoned locks",
    "records are produced, transactions end, an added partition is initialised, and writes are stored and answered",
];

const ALONE: Bound = Bound { members: 1, ..BASE };

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { releases: 1, rejects: 1, expiries: 1, closes: 1, ..BASE },
    Bound { records: 1, limit: 3, renews: 1, releases: 1, late_timers: true, late_releases: true, ..BASE },
    Bound { releases: 1, failures: 1, late: 1, ..BASE },
    Bound { batch: 2, elections: 1, ..BASE },
    Bound { latest: true, added: true, elections: 1, closes: 1, reloads: 1, ..ALONE },
    Bound { closes: 2, resets: 1, late_initialize: true, ..ALONE },
    Bound { window: 1, deletions: 1, expiries: 1, failures: 1, ..ALONE },
    Bound { records: 3, window: 2, transactional: true, closes: 1, failures: 1, ..ALONE },
    Bound { records: 1, elections: 1, failures: 1, failovers: 2, ..ALONE },
];

impl Live for Shares {
    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        let has_resigned = |broker| state.broker(broker).role == Role::Follower;
        let (participants, is_due) = match *action {
            Action::Produce | Action::EndTransaction { .. } | Action::InitializeAdded | Action::Commit => {
                ([0, 0], true)
            }
            Action::Store { nth } | Action::Answer { nth } => ([nth, 0], true),
            Action::Resign { broker } | Action::Load { broker } | Action::Skip { broker } => ([broker, 0], true),
            Action::Expire { broker, offset } => ([broker, offset], state.is_abandoned(broker, offset)),
            Action::Open { member, .. } | Action::Fetch { member, .. } => ([member, 0], true),
            Action::Acknowledge { member, offset, kind } => ([member, offset], kind == Acknowledgement::Accept),
            Action::Close { member } => ([member, 0], state.member(member).session.is_some_and(has_resigned)),
            _ => return Fairness::Optional,
        };
        Fairness::of(action.kind(), participants, is_due)
    }
}
