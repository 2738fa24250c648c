//! The reduction: epochs lose their numbers, and a state is skipped if it was reached before with fewer faults.
//!
//! The search takes the model's own steps. `specs/decisions/0015-reduction.md` has the argument. It needs all rules, and
//! a change to the model must keep these facts true:
//!
//! - **Budgets** only allow steps, and recovery needs none. The exception is whether a message was late, where that
//!   ends a guarantee.
//! - **Producer epochs** that never run out are only compared, or tested for being just below the coordinator's.
//! - **The coordinator's** producer epoch never falls, and only InitProducerId has an effect with an earlier one.
//! - **A partition's** producer epoch does not fall while a message is late, and it refuses earlier ones.
//! - **The epoch of the coordinator itself** matters only to late markers, and those of a deposed coordinator.
//! - **A deposed coordinator** only sends markers, and an uncommitted record has no effect before its commit.
//! - **The two producers** are interchangeable, and so are the late messages.

use stateright::Model;

use super::action::Action;
use super::ids::{Epochs, IDS};
use super::model::Transactions;
use super::properties::{MOST_EPOCHS, may_have_wrong_offset};
use super::state::{Message, MessageKind, PARTITIONS, State, Used};
use super::step::tidy;
use crate::choice::{Spent, spent};
use crate::engine::{Explore, Pace, Reduction};
use crate::nibbles::Ranks;
use crate::rules::Rules;

impl Reduction<State, Action> for Transactions {
    fn choices(&self, _: Pace, state: &State, out: &mut Vec<Action>) {
        self.actions(state, out);
    }

    fn move_into(&self, _: Pace, state: &State, action: Action, next: &mut State, _: &mut [u64]) -> bool {
        if !self.step_into(state, action, next) {
            return false;
        }
        // A shortest path has no use for such a message, so the paths need no second search.
        while let Some(nth) = next.late.iter().position(|message| is_too_late(next, message, self.config.epochs)) {
            let Some(after) = self.next_state(next, Action::Arrive { nth: nth as u8 }) else { break };
            *next = after;
        }
        true
    }

    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        if state.txn.epoch > MOST_EPOCHS || state.logged != state.txn {
            return self.pack(state, out);
        }
        let late = u8::from(may_have_wrong_offset(state, &self.config));
        let kept = &mut State { used: Used { late, ..Used::default() }, ..*state };
        self.forget_old_epochs(state, kept);
        let has_previous = rank_epochs(kept, self.config.epochs);
        let [first, second] = kept.producers.map(|producer| (producer.epoch, producer.stage));
        if first < second {
            kept.producers.reverse();
            tidy(kept);
        }
        kept.late.sort_unstable();
        kept.logged = kept.txn;
        self.pack(kept, out);
        out.push(has_previous.into());
    }

    fn spent(&self, state: &State) -> u32 {
        self.budgets(state.used).unwrap_or_default().bits
    }

    fn most_spent(&self) -> u32 {
        self.budgets(Used::default()).unwrap_or_default().most
    }

    fn has_leaps(&self) -> bool {
        false
    }
}

impl Transactions {
    pub(super) fn is_reducible(&self) -> bool {
        self.config.rules == Rules::ALL && self.budgets(Used::default()).is_some()
    }

    fn budgets(&self, used: Used) -> Option<Spent> {
        let (Used { overlaps, crashes, aborts, timeouts, failovers, late, expiries, bumps }, bound) =
            (used, &self.bound);
        spent([
            (overlaps, bound.overlaps),
            (crashes, bound.crashes),
            (aborts, bound.aborts),
            (timeouts, bound.timeouts),
            (failovers, bound.failovers),
            (late, bound.late),
            (expiries, bound.expiries),
            (bumps, bound.bumps),
        ])
    }

    /// Keeps of a coordinator's epoch only which late markers it fences. Forgets a partition's producer epoch once it is
    /// over.
    fn forget_old_epochs(&self, state: &State, kept: &mut State) {
        let epochs = self.config.epochs;
        let fenced_by =
            |epoch| state.in_flight().filter(|l| l.kind == MessageKind::Marker && l.coordinator < epoch).count() as u8;
        kept.coordinator = fenced_by(state.coordinator);
        kept.in_flight_mut().for_each(|message| message.coordinator = fenced_by(message.coordinator));
        for partition in 0..PARTITIONS as u8 {
            for id in 0..if epochs.max == 0 { 1 } else { IDS as u8 } {
                let known = kept.known_mut(partition, id);
                known.coordinator = fenced_by(known.coordinator);
                // With `expiries`, it matters whether there is an epoch to forget.
                if self.bound.expiries == 0 && known.epoch > 0 && is_over(state, partition, known.epoch, epochs) {
                    (known.epoch, known.seen) = (0, 0);
                }
            }
        }
    }
}

/// Whether nothing more can be written to a partition in this epoch: the leader would have to ask the coordinator,
/// which would refuse.
fn is_over(state: &State, partition: u8, epoch: u8, epochs: Epochs) -> bool {
    let id = epochs.id(epoch);
    let is_open = || state.known(partition, id).epoch == epoch && state.open_ids(partition).any(|open| open == id);
    let is_agreed = |l: &Message| {
        matches!(l.kind, MessageKind::Asked | MessageKind::Marker) && (l.partition, l.epoch) == (partition, epoch)
    };
    epoch < state.txn.epoch && !is_open() && !state.in_flight().any(is_agreed)
}

/// Whether a late message will have no effect, whenever it arrives.
fn is_too_late(state: &State, &Message { kind, epoch, partition, .. }: &Message, epochs: Epochs) -> bool {
    match kind {
        MessageKind::Nothing | MessageKind::Init => false,
        MessageKind::Complete => true,
        MessageKind::Add | MessageKind::End => epoch < state.txn.epoch,
        MessageKind::Produce => is_over(state, partition, epoch, epochs),
        MessageKind::Asked | MessageKind::Marker => epoch < state.known(partition, epochs.id(epoch)).epoch,
    }
}

/// Replaces each producer epoch by its rank, unless epochs run out. Returns whether a producer has the epoch just below
/// the coordinator's, with which it can repeat an EndTxn.
fn rank_epochs(state: &mut State, epochs: Epochs) -> bool {
    if epochs.max > 0 {
        return false;
    }
    let has_previous = state.producers.iter().any(|p| p.epoch > 0 && p.epoch + 1 == state.txn.epoch);
    let mut ranks = Ranks::default();
    each_epoch(state, |epoch| ranks.add(*epoch));
    each_epoch(state, |epoch| *epoch = ranks.of(*epoch));
    state.newest = ranks.of(state.newest);
    has_previous
}

#[inline(always)]
fn each_epoch(state: &mut State, mut visit: impl FnMut(&mut u8)) {
    visit(&mut state.txn.epoch);
    visit(&mut state.txn.previous_epoch);
    state.producers.iter_mut().for_each(|producer| visit(&mut producer.epoch));
    for record in state.appended[..usize::from(state.appended_len)].iter_mut().chain(&mut state.lost) {
        visit(&mut record.epoch);
        visit(&mut record.previous_epoch);
    }
    state.in_flight_mut().for_each(|message| visit(&mut message.epoch));
    for partition in &mut state.partitions {
        visit(&mut partition.epoch);
        visit(&mut partition.seen);
    }
}
