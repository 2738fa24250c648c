//! The reduced search of replication. `specs/decisions/0015-reduction.md` has the argument as a whole.
//!
//! This file leaves out the steps that lead to nothing new. [`eager`] takes those that lose nothing by coming first, and
//! [`identity`] forgets what no later step reads.

mod eager;
mod identity;
mod outlook;

use bellwether_trace::{ErrorCode, Rule};
use stateright::Model;

use self::outlook::Outlook;
use super::{Action, BrokerId, Log, Noted, Packed, Replication, normal, step};
use crate::engine::{Pace, Reduction};

/// The rules on which the argument rests.
const PREMISES: [Rule; 15] = [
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
    // An outdated proposal is refused, and until then it only holds its leader back.
    Rule::AlterPartitionEpoch,
    Rule::AlterPartitionLeaderEpoch,
    Rule::AlterPartitionBrokerEpoch,
    Rule::RegistrationLeavesIsr,
    Rule::HighWatermarkMaximalIsr,
    // What a leader notes of a follower is true of one incarnation, and lets only that one join.
    Rule::FetchDivergingNoUpdate,
    Rule::IsrExpandBrokerEpoch,
];

impl Replication {
    /// Whether the argument holds: the replicas are fixed, a follower has one fetch, and a request arrives at most once.
    pub(super) fn is_reducible(&self) -> bool {
        let bound = &self.bound;
        let plain = bound.reassigns + bound.spares + bound.stale + bound.orphans + bound.copies == 0;
        let quiet_followers = bound.flights == 1 && !bound.follower_reads && !bound.late_reads;
        plain && quiet_followers && PREMISES.iter().all(|rule| self.config.rules.holds(*rule))
    }

    fn is_needless(&self, state: &Packed, outlook: Outlook, action: &Action) -> bool {
        match *action {
            Action::Apply { broker, index } => !outlook.is_news(state, broker, index, self.config.rules),
            Action::Fetch { follower, .. } => {
                state.view(follower).is_none_or(|view| !outlook.is_live(view.leader_epoch))
            }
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

    /// Like [`step::advance`]. A proposal that was left out could have turned an error into an acknowledgement, so
    /// each answer counts as one.
    fn advance(&self, state: &mut Packed, action: &Action) -> bool {
        if let Action::Ack { broker, end, error: ErrorCode::NotEnoughReplicasAfterAppend } = *action
            && self.config.noted != Noted::Nothing
            && end > state.acked_all.end()
        {
            state.acked_all = state.brokers[usize::from(broker)].log.slice(0, end);
        }
        step::advance(state, action, &self.config).is_ok()
    }
}

impl Reduction<Packed, Action> for Replication {
    fn choices(&self, pace: Pace, state: &Packed, out: &mut Vec<Action>) {
        self.actions(state, out);
        if pace == Pace::Leaps {
            // A broker restarts only to take its next step. While it is down, it can be fenced for free.
            let outlook = Outlook::of(state);
            out.retain(|action| !matches!(action, Action::Restart { .. }) && !self.is_needless(state, outlook, action));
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
                // A leader that had heard less, or proposed more, would have stopped at one of these.
                let lower = b.high_watermark + 1..step::high_watermark_limit(state, broker, &self.config);
                out.extend(
                    lower.filter(|to| state.ends_batch(&b.log, *to)).map(|to| Action::HighWatermark { broker, to }),
                );
            }
        }
        if out.is_empty() {
            // Only a state without any step is a deadlock.
            self.actions(state, out);
        }
    }

    fn move_into(&self, pace: Pace, state: &Packed, action: Action, next: &mut Packed, taken: &mut [u64]) -> bool {
        if pace == Pace::Steps && self.is_needless(state, Outlook::of(state), &action) {
            return false;
        }
        next.copy_from(state);
        let mut take = |state: &mut Packed, action: Action| {
            assert!(self.advance(state, &action), "{action:?} is possible");
            if let Some(count) = taken.get_mut(action.kind()) {
                *count += 1;
            }
        };
        if let Action::Register { broker, .. } | Action::Crash { broker, .. } | Action::Stop { broker, .. } = action
            && !state.brokers[usize::from(broker)].alive
        {
            take(next, Action::Restart { broker });
        }
        if !self.advance(next, &action) {
            return false;
        }
        if pace == Pace::Leaps {
            eager::take_all(self, next, &mut take);
        }
        normal::normalise(next, &self.config);
        true
    }

    fn identify(&self, state: &Packed, out: &mut Vec<u8>) {
        identity::write(state, self.config.rules, out);
    }
}
