//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::model::is_abandoned;
use super::scopes::{BASE, deposed};
use super::state::Stage;
use super::{Action, Bound, State, Transactions};
use crate::engine::Explore;
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str = "every transaction is complete, and every input is processed";

pub(crate) const ASSUMES: &[&str] = &[
    "the coordinator writes each marker, completes its transaction, and aborts one whose producer is gone",
    "the records that a new coordinator has loaded are committed",
    "a producer starts if none runs, each producer takes its next step, and late messages arrive",
    "before KIP-890, or with two offset commits in a transaction, an input may stay unprocessed after a late message",
];

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { overlaps: 1, crashes: 1, aborts: 1, ..BASE },
    Bound { overlaps: 1, timeouts: 1, failovers: 1, ..BASE },
    Bound { late: 1, aborts: 1, timeouts: 1, ..BASE },
    Bound { late: 1, overlaps: 1, ..BASE },
    Bound { aborts: 1, expiries: 1, reads: true, ..BASE },
    Bound { older: true, overlaps: 1, crashes: 1, timeouts: 1, failovers: 1, ..BASE },
    Bound { older: true, late: 1, aborts: 1, ..BASE },
    Bound { bumps: 1, max_epoch: 2, timeouts: 1, failovers: 1, ..BASE },
    Bound { bumps: 1, max_epoch: 2, late: 1, ..BASE },
    Bound { bumps: 1, max_epoch: 2, older: true, overlaps: 1, ..BASE },
    deposed(Bound { failovers: 2, ..BASE }),
];

impl Live for Transactions {
    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        let (participants, is_due) = match *action {
            Action::Replicate | Action::Complete | Action::Read => ([0, 0], true),
            Action::Timeout => ([0, 0], is_abandoned(state)),
            Action::Marker { partition } => ([partition, 0], true),
            Action::Arrive { nth } => ([nth, 0], true),
            Action::Start { producer } => ([producer, 0], state.running() == 0),
            Action::Init { producer } | Action::Begin { producer } => ([producer, 0], true),
            Action::Add { producer, partition } | Action::Produce { producer, partition } => {
                ([producer, partition], true)
            }
            Action::End { producer, commit } => {
                ([producer, 0], commit || state.producers[usize::from(producer)].stage == Stage::Aborting)
            }
            _ => return Fairness::Optional,
        };
        Fairness::of(action.kind(), participants, is_due)
    }

    /// A consumer may go on fetching forever.
    fn has_recovered(&self, state: &State) -> bool {
        self.settled(&State { reader: Default::default(), ..*state })
    }
}
