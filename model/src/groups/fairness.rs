//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::scopes::{BASE, cooperative};
use super::state::State;
use super::step::is_silent;
use super::{Action, Bound, Groups};
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str = "the rebalance has ended, and each partition has an owner unless the group is empty";

pub(crate) const ASSUMES: &[&str] = &[
    "the coordinator loads, commits its log, ends the first rebalance's delay, and removes each silent member",
    "each client sends heartbeats, joins, syncs, and revokes and takes the partitions that it is told to",
    "responses and late requests arrive, and an orderly client finishes its work",
    "a client of a deposed coordinator finds the successor",
    "a client that gets FENCED_INSTANCE_ID stops for good",
    "a cooperative leader moves as few partitions as it can, and only the topics of some member need owners",
];

const CLASSIC: Bound = Bound { consumer: false, ..BASE };

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { joins: 3, leaves: 1, crashes: 1, ..BASE },
    Bound { expiries: 1, lost: 1, failovers: 1, uncommitted: 2, ..BASE },
    Bound { expiries: 1, late: 1, ..BASE },
    Bound { instances: 2, joins: 3, leaves: 1, expiries: 1, late: 1, ..BASE },
    Bound { members: 3, joins: 3, ..BASE },
    Bound { records: 1, orderly: true, crashes: 1, ..BASE },
    Bound { expiries: 1, timeouts: 1, lost: 1, ..CLASSIC },
    Bound { joins: 3, leaves: 1, late: 1, failovers: 1, ..CLASSIC },
    Bound { members: 3, instances: 2, timeouts: 1, failovers: 1, ..CLASSIC },
    Bound { records: 1, crashes: 1, timeouts: 1, ..CLASSIC },
    cooperative(Bound { expiries: 1, lost: 1, ..BASE }),
    cooperative(Bound { late: 1, failovers: 1, ..BASE }),
    Bound { subscriptions: 1, ..cooperative(Bound { failovers: 1, ..BASE }) },
    Bound { subscriptions: 1, lost: 1, ..BASE },
    Bound { failovers: 1, deposed: 1, ..BASE },
];

impl Live for Groups {
    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        let (participants, is_due) = match *action {
            Action::Load | Action::Replicate => ([0, 0], true),
            Action::CompleteJoin => ([0, 0], state.group.initial),
            Action::Expire { member } => ([member, 0], is_silent(state, member, &self.config)),
            Action::Heartbeat { member, .. }
            | Action::Join { member }
            | Action::Sync { member, .. }
            | Action::Receive { member }
            | Action::Reconcile { member }
            | Action::Arrive { member, .. } => ([member, 0], true),
            Action::Process { member, partition } | Action::Commit { member, partition } => {
                ([member, partition], self.config.orderly)
            }
            _ => return Fairness::Optional,
        };
        Fairness::of(action.kind(), participants, is_due)
    }
}
