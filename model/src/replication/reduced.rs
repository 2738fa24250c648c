//! The reduction of the replication model: a much smaller graph of states that can do everything the model can.
//!
//! Most states of the model differ only in how far each broker lags behind the metadata log, or in how far a fetch has
//! come. Few of these differences can ever matter. The key idea is the *live* leader epoch: one whose leader acts in
//! it, or may still come to do so ([`live_epochs`]). Nobody serves a fetch in any other epoch. The reduction changes
//! the search in four ways:
//!
//! - **It leaves out steps** that lead to nothing new, such as a fetch in an epoch that is over, or an ISR proposal
//!   that is certain to be rejected. See [`Replication::is_needless`].
//! - **It takes some steps at once**, if taking them early loses no behaviour. For example, a follower without a fetch
//!   in flight sends one. See [`eager`].
//! - **It forgets** what no later step reads, such as the absolute values of epochs. See [`identity`].
//! - **It adds** two behaviours that make up for the missing steps: the high watermark may rise only a part of the way,
//!   and NOT_ENOUGH_REPLICAS_AFTER_APPEND counts as an acknowledgement.
//!
//! Because of the additions, the engine replays every path in the model before it reports the path.
//!
//! The argument is not a formal proof. It holds only for the bounds and the rules that [`Replication::is_reducible`]
//! accepts, and all other bounds and mutants are explored in full. `specs/decisions/0015-reduction.md` has the whole
//! argument, and `tests/models/reduction.rs` compares the reduced searches with the full one.
//!
//! After changing a step of the model, check this argument again. A new property may read only what [`identity`] keeps.

mod eager;
mod identity;
mod live_epochs;

use bellwether_trace::{ErrorCode, Rule};
use stateright::Model;

use self::live_epochs::LiveEpochs;
use super::{Action, BrokerId, Log, Noted, Packed, Replication, normal, step};
use crate::engine::{Pace, Reduction};

/// The rules that the reduction relies on. A mutant without one of them is explored in full.
const PREMISES: [Rule; 16] = [
    // A leader epoch belongs to one incarnation of one broker, and only its followers talk to it.
    Rule::ElectionNewEpoch,
    Rule::RegistrationCatchUp,
    Rule::FetchLeaderEpoch,
    Rule::FetchResponseEpoch,
    Rule::LeaderForgetsFollowers,
    // Only a response changes a follower's log.
    Rule::ProduceLeader,
    Rule::TruncateByEpoch,
    Rule::TruncateSameLeader,
    // An outdated ISR proposal is rejected. Until then its only effect is to hold the leader's high watermark back.
    Rule::AlterPartitionEpoch,
    Rule::AlterPartitionLeaderEpoch,
    Rule::AlterPartitionBrokerEpoch,
    Rule::RegistrationLeavesIsr,
    Rule::HighWatermarkMaximalIsr,
    Rule::IsrKeepsProposal,
    // The offset that a leader records for a follower is correct for one incarnation of the follower, and only that
    // incarnation can join the ISR with it.
    Rule::FetchDivergingNoUpdate,
    Rule::IsrExpandBrokerEpoch,
];

impl Replication {
    /// Whether the reduction is sound in this bound: the replicas are fixed, a follower has only one fetch in flight
    /// and serves no consumers, a request arrives at most once, and all [`PREMISES`] are on.
    pub(super) fn is_reducible(&self) -> bool {
        let bound = &self.bound;
        let plain = bound.reassigns + bound.spares + bound.stale + bound.orphans + bound.copies == 0;
        let quiet_followers = bound.flights == 1 && !bound.follower_reads && !bound.late_reads;
        plain && quiet_followers && PREMISES.iter().all(|rule| self.config.rules.holds(*rule))
    }

    /// Whether an action leads to nothing that the search does not also reach without it. These are: applying metadata
    /// that gives the broker no new choices, fetching in an epoch that is over, a fetch in another epoch than the
    /// receiver's, and an ISR proposal that the controller is certain to reject.
    fn is_needless(&self, state: &Packed, live: LiveEpochs, action: &Action) -> bool {
        match *action {
            Action::Apply { broker, index } => !live.is_news(state, broker, index, self.config.rules),
            Action::Fetch { follower, .. } => state.view(follower).is_none_or(|view| !live.is_live(view.leader_epoch)),
            Action::Receive { follower, leader, .. } => {
                let asked = state.brokers[usize::from(follower)].fetch_to(leader).map(|flight| flight.leader_epoch);
                state.view(leader).map(|view| view.leader_epoch) != asked
            }
            Action::ProposeIsr { broker, isr } => {
                let (b, now) = (&state.brokers[usize::from(broker)], state.controller());
                let is_gone = |m: BrokerId| {
                    b.remote[usize::from(m)].is_some_and(|r| r.incarnation != now.incarnations[usize::from(m)])
                };
                b.partition_epoch < now.partition_epoch || isr.minus(b.isr).iter().any(is_gone)
            }
            _ => false,
        }
    }

    /// Like [`step::advance`], but NOT_ENOUGH_REPLICAS_AFTER_APPEND counts as an acknowledgement. An ISR proposal that
    /// the reduction left out could have enlarged the maximal ISR, and so turned the error into a success.
    fn advance(&self, state: &mut Packed, action: &Action) -> bool {
        if let Action::Ack { broker, end, error: ErrorCode::NotEnoughReplicasAfterAppend } = *action
            && self.config.noted != Noted::Nothing
            && end > state.acked_all.end()
        {
            state.acked_all = state.brokers[usize::from(broker)].log.slice(0, end);
        }
        step::advance(state, action, &self.config).is_ok()
    }

    /// Takes an action with the steps that belong to the same move. `taken` is called after each step, and is told
    /// whether that step is one of the additional ones.
    pub(super) fn make_move(
        &self,
        pace: Pace,
        state: &mut Packed,
        action: Action,
        taken: &mut impl FnMut(Action, &Packed, bool),
    ) -> bool {
        let mut take = |state: &mut Packed, action: Action, is_added: bool| {
            let is_possible = self.advance(state, &action);
            assert!(is_possible || !is_added, "{action:?} is possible");
            if is_possible {
                taken(action, state, is_added);
            }
            is_possible
        };
        if let Action::Register { broker, .. } | Action::Crash { broker, .. } | Action::Stop { broker, .. } = action
            && !state.brokers[usize::from(broker)].alive
        {
            take(state, Action::Restart { broker }, true);
        }
        let is_possible = take(state, action, false);
        if is_possible && pace == Pace::Leaps {
            eager::take_all(self, state, &mut |state, action| _ = take(state, action, true));
        }
        is_possible
    }
}

impl Reduction<Packed, Action> for Replication {
    fn choices(&self, pace: Pace, state: &Packed, out: &mut Vec<Action>) {
        self.actions(state, out);
        if pace == Pace::Leaps {
            // A restart is not a move of its own: it happens together with the broker's next step. Staying down loses
            // no behaviour, and fencing a broker that is down does not count against the bound.
            let live = LiveEpochs::of(state);
            out.retain(|action| !matches!(action, Action::Restart { .. }) && !self.is_needless(state, live, action));
        }
        for (broker, b) in state.ids().zip(&state.brokers) {
            if !b.alive && pace == Pace::Leaps {
                self.registrations(state, broker, out);
                self.crashes(state, broker, out);
                out.extend(
                    (state.used.stops < self.config.budget.stops)
                        .then_some(Action::Stop { broker, high_watermark: b.high_watermark }),
                );
            } else if b.log.end() > b.high_watermark + 1 && state.leads(broker) {
                // The reduction delivers fetches early and leaves out ISR proposals. In the full model, the high
                // watermark could have stopped at any of these lower offsets, so each of them is offered as a step too.
                let lower = b.high_watermark + 1..step::high_watermark_limit(state, broker, &self.config);
                out.extend(
                    lower.filter(|to| state.ends_batch(&b.log, *to)).map(|to| Action::HighWatermark { broker, to }),
                );
            }
        }
        if out.is_empty() {
            // The reduction must not create a deadlock, so fall back to the model's own actions.
            self.actions(state, out);
        }
    }

    fn move_into(&self, pace: Pace, state: &Packed, action: Action, next: &mut Packed, taken: &mut [u64]) -> bool {
        if pace == Pace::Steps && self.is_needless(state, LiveEpochs::of(state), &action) {
            return false;
        }
        next.copy_from(state);
        let mut count = |action: Action, _: &Packed, is_added: bool| {
            if let Some(count) = taken.get_mut(action.kind()).filter(|_| is_added) {
                *count += 1;
            }
        };
        if !self.make_move(pace, next, action, &mut count) {
            return false;
        }
        normal::normalise(next, &self.config);
        true
    }

    fn identify(&self, state: &Packed, out: &mut Vec<u8>) {
        identity::write(state, self.config.rules, out);
    }
}
