//! The reduction: a fenced leader resigns at once, and a write that can change nothing is handled at once.
//!
//! Most states combine what a former leader does with what its successor does. Once the successor has loaded the stored
//! state, the former leader cannot affect it. `specs/decisions/0015-reduction.md` has the argument.

use stateright::Model;

use super::action::Action;
use super::model::Shares;
use super::state::{FollowUp, MEMBERS, Progress, Role, State, Write};
use crate::choice::left;
use crate::engine::{Explore, Pace, Reduction};
use crate::rules::Rules;

impl Reduction<State, Action> for Shares {
    fn choices(&self, _: Pace, state: &State, out: &mut Vec<Action>) {
        self.actions(state, out);
    }

    fn move_into(&self, pace: Pace, state: &State, action: Action, next: &mut State, taken: &mut [u64]) -> bool {
        let is_possible = self.step_into(state, action, next);
        if is_possible && pace == Pace::Leaps {
            // No step reads this flag, and the search has seen it in `state`.
            next.history.repeated_by_former &= !state.history.repeated_by_former;
            // With all rules, a deposed coordinator never responds.
            next.coordinator.deposed.0 = None;
            while let Some(action) = self.urgent(next) {
                let Some(after) = self.next_state(next, action) else { break };
                // The second search decides whether the leader could really have repeated a record.
                let may_repeat = matches!(action, Action::Resign { broker } if self.may_deliver(next, broker));
                *next = after;
                next.history.repeated_by_former |= may_repeat;
                taken.get_mut(action.kind()).into_iter().for_each(|count| *count += 1);
            }
        }
        is_possible
    }

    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        self.symmetric(state, out);
    }
}

impl Shares {
    /// The argument needs all rules. Without one of these faults, there is too little to gain for a second search.
    pub(super) fn is_reducible(&self) -> bool {
        let bound = &self.config.bound;
        self.config.rules == Rules::ALL && bound.elections + bound.late + bound.resets + bound.failovers > 0
    }

    /// The next step that is taken at once.
    fn urgent(&self, state: &State) -> Option<Action> {
        // The argument also needs a share coordinator that commits each append at once.
        if left(state.used.failovers, self.config.bound.failovers) || !state.coordinator.is_committed() {
            return None;
        }
        let of_write = |(nth, write)| self.urgent_for_write(state, nth, write);
        (0..).zip(&state.writes).find_map(of_write).or_else(|| self.urgent_for_former_leader(state))
    }

    fn urgent_for_write(&self, state: &State, nth: u8, write: &Write) -> Option<Action> {
        let (stored, store) = (&state.stored, Action::Store { nth });
        match write.progress {
            Progress::Free => None,
            Progress::Sent if write.leader_epoch < stored.leader_epoch => Some(store),
            Progress::Sent if write.state_epoch < stored.state_epoch => Some(store),
            _ if write.sequel != FollowUp::Nothing => None,
            Progress::Sent if write.awaited => None,
            // The stored state only grows within a state epoch, so a write that adds nothing to it never will.
            Progress::Sent => {
                let after = self.next_state(state, store)?;
                (after.stored == *stored && after.history == state.history).then_some(store)
            }
            Progress::Stored | Progress::Fenced => Some(Action::Answer { nth }),
        }
    }

    fn urgent_for_former_leader(&self, state: &State) -> Option<Action> {
        // If the broker led again, its members could acknowledge what it had given them while it was fenced.
        if left(state.used.elections, self.config.bound.elections) {
            return None;
        }
        let broker = state.leader() ^ 1;
        let former = state.broker(broker);
        if former.role == Role::Follower {
            let leaves = |member: &u8| state.member(*member).session == Some(broker) && !state.waits(*member);
            return (0..MEMBERS as u8).find(leaves).map(|member| Action::Close { member });
        }
        // With `latest`, even a fenced leader's delivery can add to the records that the group must process.
        let may_owe_more = former.role == Role::Loaded && state.used.resets == 0 && former.start < state.history.owed;
        (former.leader_epoch < state.stored.leader_epoch && !may_owe_more).then_some(Action::Resign { broker })
    }

    /// Whether a fenced leader has its state, and has a member or can get one.
    fn may_deliver(&self, state: &State, broker: u8) -> bool {
        let bound = &self.config.bound;
        let is_free = |member| state.member(member).session.is_none_or(|session| session == broker);
        state.broker(broker).role == Role::Loaded
            && (left(state.used.closes, bound.closes) || (0..bound.members as u8).any(is_free))
    }
}
