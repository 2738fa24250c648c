//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use bellwether_trace::{Invariant, QuorumRole as Role};
use stateright::Model;

use super::action::{Action, Call, Delivery};
use super::bounds::Bound;
use super::log::RECORDS;
use super::model::Quorum;
use super::properties::is_guaranteed;
use super::recovery::timeout;
use super::scopes::{BASE, DIRECT};
use super::state::{LAST_EPOCH, LATE, State};
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str =
    "there is one active controller, and the nodes that reach it have committed its whole log";

pub(crate) const ASSUMES: &[&str] = &[
    "a majority of the voters can talk to each other; stopped nodes stay down, and cut links stay cut",
    "once faults stop, elections use pre-votes even with pre-vote=false: otherwise a voter that cannot hear the leader \
     could depose it forever (KIP-996)",
    "each node sends its requests, except perhaps EndQuorumEpoch, and its timer expires; a new leader becomes active",
    "elections could tie forever, so in the end timers expire one at a time, and only when no message has an effect",
    "in the end a node gives up a round of pre-votes only if a fetch would then have an effect",
];

const ONE: Bound = Bound { elections: 1, ..BASE };

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { records: 1, ..BASE },
    Bound { records: 1, crashes: 1, snapshots: 1, ..ONE },
    Bound { resigns: 1, lost: 1, ..DIRECT },
    Bound { late: 1, ..ONE },
    Bound { cuts: 2, ..ONE },
    Bound { stops: 1, ..BASE },
    Bound { wipe: true, ..DIRECT },
    Bound { voters: 1, observers: 1, changes: 2, crashes: 1, ..BASE },
    Bound { changes: 1, stops: 1, ..ONE },
];

impl Live for Quorum {
    /// Until [`Action::Calm`], timers expire at any moment, and the bound limits the elections. After it, the nodes hold
    /// as many elections as they need. Stops and cuts can still happen then, within their budgets.
    fn steps(&self, state: &State, out: &mut Vec<Action>) {
        self.actions(state, out);
        if !state.calm {
            return out.push(Action::Calm);
        } else if !is_guaranteed(Invariant::QuorumConvergence, state, self) {
            return;
        }
        out.extend((0..LATE as u8).map(|nth| Action::Arrive { nth }));
        let running = || self.nodes().filter(|node| !state.node(*node).stopped);
        for from in running() {
            out.extend(state.node(from).is(Role::Leader).then_some(Action::Activate { node: from }));
            for to in self.nodes().filter(|to| state.reaches(from, *to)) {
                let delivery = if state.reaches(to, from) { Delivery::Answered } else { Delivery::Unanswered };
                out.extend(self.request(state, Call { from, to, delivery }));
            }
        }
        out.extend(running().filter_map(|node| timeout(state, self, node)));
    }

    fn fairness(&self, state: &State, action: &Action) -> Fairness {
        let (participants, is_due) = match *action {
            Action::Calm => ([0, 0], true),
            _ if !state.calm => return Fairness::Fault,
            Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. } => {
                ([call.from, call.to], !state.node(call.from).is(Role::Resigned))
            }
            Action::Arrive { nth } => ([nth, 0], true),
            Action::Activate { node } => ([node, 0], true),
            Action::Prospect { node } | Action::GiveUp { node } | Action::Resign { node } | Action::Retire { node } => {
                return Fairness::timer(action.kind(), node);
            }
            _ => return Fairness::Optional,
        };
        Fairness::of(action.kind(), participants, is_due)
    }

    /// The step function refuses an election that does not fit, which would look like a stuck state.
    fn has_room(&self, state: &State) -> bool {
        state.nodes.iter().all(|node| node.standing.epoch < LAST_EPOCH && node.log.len() < RECORDS)
    }
}
