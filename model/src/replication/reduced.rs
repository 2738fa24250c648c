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
//! Kafka's model has the same reduction. Its leader may keep offsets for a later epoch ([`offsets`]), drop a proposal
//! ([`live_epochs::may_drop_proposal`]) and handle a fetch in two steps ([`kafka`]). Where one of these can happen, the
//! search forgets less and takes fewer steps at once.
//!
//! Because of the additions, the engine replays every path in the model before it reports the path.
//!
//! The argument is not a formal proof. It holds only for the bounds and the rules that [`Replication::meets_premises`]
//! accepts, and all other bounds and mutants are explored in full. `specs/decisions/0015-reduction.md` has the whole
//! argument, and `tests/models/reduction.rs` compares the reduced searches with the full one.
//!
//! After changing a step of the model, check this argument again. A new property may read only what [`identity`] keeps.

mod eager;
mod identity;
mod kafka;
mod live_epochs;
mod offsets;

use bellwether_trace::{ErrorCode, Rule};
use stateright::Model;

use self::live_epochs::LiveEpochs;
use super::disk_faults::down;
use super::{Action, BrokerId, BrokerSet, Log, LogLoss, Noted, Packed, Replication, normal, step};
use crate::engine::{Pace, Reduction};
use crate::kafka::Protocol;
use crate::rules::Rules;

/// The rules that the reduction relies on. A mutant without one of them is explored in full.
const PREMISES: [Rule; 14] = [
    // A leader epoch belongs to one incarnation of one broker, and only its followers talk to it.
    Rule::ElectionNewEpoch,
    Rule::RegistrationCatchUp,
    Rule::FetchLeaderEpoch,
    Rule::FetchResponseEpoch,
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
    // A leader records an offset only from a valid fetch, and only the incarnation that sent the fetch can join the ISR
    // with it.
    Rule::FetchDivergingNoUpdate,
    Rule::IsrExpandBrokerEpoch,
];

/// The rules that Kafka lacks and that the reduction has to make up for. It is compared with the full search only where
/// both are on, and in Kafka's model. So a mutant of Bellwether's protocol without one of them is explored in full.
const LACKING_IN_KAFKA: [Rule; 2] = [Rule::LeaderForgetsFollowers, Rule::IsrKeepsProposal];

/// Whether no rule of the protocol is missing, or one missing rule is the only change. Tests compare the reduction with
/// the full search for single missing rules, in Kafka's protocol and in ours, but not together with another change.
fn is_compared(rules: Rules) -> bool {
    let protocol = if rules.has_kafka_steps() { Protocol::Kafka44 } else { Protocol::Design };
    let all = protocol.rules();
    let missing = Rule::ALL.iter().find(|rule| all.holds(**rule) && !rules.holds(**rule));
    missing.is_none_or(|rule| rules == all.without(*rule))
}

impl Replication {
    /// Whether Bellwether's protocol, or this mutant of it, is explored with the reduction.
    pub(super) fn is_reducible(&self) -> bool {
        self.meets_premises() && LACKING_IN_KAFKA.iter().all(|rule| self.config.rules.holds(*rule))
    }

    /// Whether the reduction is sound in this bound: the replicas are fixed, a follower has only one fetch in flight
    /// and serves no consumers, a request arrives at most once, and all [`PREMISES`] are on.
    fn meets_premises(&self) -> bool {
        let bound = &self.bound;
        let plain = bound.reassigns + bound.spares + bound.stale + bound.orphans + bound.copies == 0;
        let quiet_followers = bound.flights == 1 && !bound.follower_reads && !bound.late_reads;
        let rules = self.config.rules;
        plain && quiet_followers && is_compared(rules) && PREMISES.iter().all(|rule| rules.holds(*rule))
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
    ///
    /// If leaders keep their offsets, a proposal also names no broker epochs for the present members of the ISR. A kept
    /// offset may be from a member's earlier incarnation, for which the controller would reject the proposal. A leader
    /// that had not received that fetch, or had stepped down in between, would name no broker epoch either.
    fn advance(&self, state: &mut Packed, action: &Action) -> bool {
        if let Action::Ack { broker, end, error: ErrorCode::NotEnoughReplicasAfterAppend } = *action
            && self.config.noted != Noted::Nothing
            && end > state.acked_all.end()
        {
            state.acked_all = state.brokers[usize::from(broker)].log.slice(0, end);
        }
        let is_possible = step::advance(state, action, &self.config).is_ok();
        if let Action::ProposeIsr { broker, .. } = *action
            && is_possible
            && !self.config.rules.holds(Rule::LeaderForgetsFollowers)
        {
            let b = &mut state.brokers[usize::from(broker)];
            if let Some(alter) = &mut b.alter {
                b.isr.without(broker).iter().for_each(|m| alter.incarnations[usize::from(m)] = 0);
            }
        }
        is_possible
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
        let must_run = match action {
            Action::Register { broker, .. }
            | Action::Crash { broker, .. }
            | Action::Stop { broker, .. }
            | Action::LoseLog { broker, cause: LogLoss::FailedDirectory } => BrokerSet::only(broker),
            Action::CutPower { rack, .. } => rack,
            _ => BrokerSet::default(),
        };
        for broker in must_run.iter() {
            if !state.brokers[usize::from(broker)].alive {
                self.take_added(state, Action::Restart { broker }, taken);
            }
        }
        if !self.advance(state, &action) {
            return false;
        }
        taken(action, state, false);
        if pace == Pace::Leaps {
            self.take_eager_steps(state, taken);
        }
        true
    }

    fn take_eager_steps(&self, state: &mut Packed, taken: &mut impl FnMut(Action, &Packed, bool)) {
        eager::take_all(self, state, &mut |state, action| self.take_added(state, action, taken));
    }

    fn take_added(&self, state: &mut Packed, action: Action, taken: &mut impl FnMut(Action, &Packed, bool)) {
        assert!(self.advance(state, &action), "{action:?} is possible");
        taken(action, state, true);
    }

    /// Lists the actions that the model does not have in this state.
    fn add_choices(&self, pace: Pace, state: &Packed, out: &mut Vec<Action>) {
        if pace == Pace::Leaps {
            self.outages(state, |rack| !rack.both(down(state)).is_empty(), out);
        }
        for (broker, b) in state.ids().zip(&state.brokers) {
            if !b.alive && pace == Pace::Leaps {
                self.registrations(state, broker, out);
                self.crashes(state, broker, out);
                out.extend(
                    (state.used.stops < self.config.budget.stops)
                        .then_some(Action::Stop { broker, high_watermark: b.high_watermark }),
                );
                if state.used.failed_dirs < self.config.budget.failed_dirs {
                    out.push(Action::LoseLog { broker, cause: LogLoss::FailedDirectory });
                }
            } else if b.log.end() > b.high_watermark + 1 && state.leads(broker) {
                // The reduction delivers fetches early and leaves out ISR proposals. In the full model, the high
                // watermark could have stopped at any of these lower offsets, so each of them is offered as a step too.
                let lower = b.high_watermark + 1..step::high_watermark_limit(state, broker, &self.config);
                out.extend(
                    lower.filter(|to| state.ends_batch(&b.log, *to)).map(|to| Action::HighWatermark { broker, to }),
                );
            }
        }
    }
}

/// Counts the additional steps of a move by kind, unless `taken` is empty.
fn count_in(taken: &mut [u64]) -> impl FnMut(Action, &Packed, bool) {
    |action, _, is_added| {
        if let Some(count) = taken.get_mut(action.kind()).filter(|_| is_added) {
            *count += 1;
        }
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
        self.add_choices(pace, state, out);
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
        if !self.make_move(pace, next, action, &mut count_in(taken)) {
            return false;
        }
        normal::normalise(next, &self.config);
        true
    }

    fn identify(&self, state: &Packed, out: &mut Vec<u8>) {
        identity::write(state, None, &self.config, out);
    }
}
