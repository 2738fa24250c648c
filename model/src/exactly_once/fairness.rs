//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::scopes::{BASE, CLASSIC};
use super::state::{Call, Stage, State};
use super::{Action, Bound, ExactlyOnce};
use crate::engine::liveness::{Fairness, Live};
use crate::groups;

pub(crate) const GOAL: &str = "no transaction is open, and every input is processed unless the group is empty";

pub(crate) const ASSUMES: &[&str] = &[
    "the group's coordinator and the consumers do what the model of groups assumes",
    "the transaction coordinator writes each marker, and aborts a transaction whose process is gone",
    "each process fetches its offsets, processes its inputs and ends its transaction, and late requests arrive",
    "a process whose offsets are refused does not try again forever without a heartbeat",
    "where exactly once is not guaranteed, an input counts as processed once its owner has read it",
];

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { expiries: 1, ..BASE },
    Bound { crashes: 1, txn_failovers: 1, ..BASE },
    Bound { txn_late: 1, txn_timeouts: 1, ..BASE },
    Bound { timeouts: 1, failovers: 1, ..CLASSIC },
    Bound { leaves: 1, aborts: 1, older: true, ..CLASSIC },
    Bound { members: 1, joins: 1, bumps: 1, txn_late: 1, txn_timeouts: 1, ..BASE },
    Bound { cooperative: true, expiries: 1, ..CLASSIC },
    Bound { failovers: 1, loads_uncommitted: true, ..BASE },
];

/// Added to the kind of an action, so that its task differs from the tasks of the model of groups.
const FIRST_KIND: usize = 64;

impl Live for ExactlyOnce {
    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        let (participants, is_due) = match *action {
            Action::Transform { member, .. } if self.is_zombie(state, member) => return Fairness::Fault,
            Action::Transform { member, partition } | Action::Group(groups::Action::Resume { member, partition }) => {
                ([member, partition], true)
            }
            Action::Group(action) => return self.groups.fairness(&state.group, &action),
            Action::Send { member, call: Call::Bump } => ([member, 0], state.process(member).stage == Stage::Bumping),
            Action::Send { member, call } => ([member, 0], call != Call::Abort || state.must_abort(member)),
            Action::Arrive { member } | Action::Init { member } => ([member, 0], true),
            Action::Marker { member, log } => ([member, log], true),
            Action::Timeout { member } => ([member, 0], state.is_abandoned(member)),
            Action::Delay { .. } | Action::Failover => return Fairness::Optional,
        };
        Fairness::of(FIRST_KIND + action.kind(), participants, is_due)
    }
}
