//! The steps that the reduced search takes at once, without exploring the orders in which they come later.
//!
//! Each of them is safe to take early for two reasons. Whatever could happen before the step can still happen after it.
//! And the step cannot hide a violation, because it never makes a false invariant true.

use bellwether_trace::{ErrorCode, FetchResult, Rule};

use super::live_epochs::{LiveEpochs, ahead, may_drop_proposal};
use super::offsets::Offsets;
use crate::replication::{Action, AlterStatus, BrokerId, Log, Packed, Phase, Replication, step};

/// Calls `take` with each eager step. One pass is enough, because no step enables a step that comes earlier in this
/// order.
pub(super) fn take_all(model: &Replication, state: &mut Packed, take: &mut impl FnMut(&mut Packed, Action)) {
    let live = LiveEpochs::of(state);
    let mut try_to = |state: &mut Packed, action: Option<Action>| action.map(|action| take(state, action)).is_some();
    for broker in state.ids() {
        if state.leads(broker) {
            try_to(state, learn(model, state, broker));
            while try_to(state, tell_client(model, state, broker)) {}
        }
    }
    for broker in state.ids() {
        drop_useless_fetch(state, live, broker);
        if try_to(state, follow(state, live, broker)) {
            drop_useless_fetch(state, live, broker);
        }
        while try_to(state, fetch(state, live, broker).or_else(|| receive(model, state, broker))) {
            drop_useless_fetch(state, live, broker);
        }
    }
}

/// A leader receives the response to an ISR expansion. The leader already counts the new member in its maximal ISR, so
/// the response can only give it more choices. That is not so if the leader may still drop the proposal, and stop
/// counting the member.
fn learn(model: &Replication, state: &Packed, broker: BrokerId) -> Option<Action> {
    let b = &state.brokers[usize::from(broker)];
    let alter = b.alter.as_ref()?;
    let is_decided_expansion = alter.status != AlterStatus::Sent && alter.isr.includes(b.isr);
    (is_decided_expansion && !may_drop_proposal(state, broker, model.config.rules))
        .then_some(Action::LearnIsr { broker })
}

/// A leader responds to a producer or a consumer. Only the invariants read which records were acknowledged or consumed,
/// and each further record makes the invariants stricter. But a state remembers only one sequence of such records. So
/// this step is eager only if the leader's log has every record of the bound, which rules out a different sequence.
fn tell_client(model: &Replication, state: &Packed, broker: BrokerId) -> Option<Action> {
    let (b, bound) = (&state.brokers[usize::from(broker)], &model.bound);
    if b.log.end() < bound.records || bound.resends > 0 {
        return None;
    }
    if let Some(&end) = b.waiting.first().filter(|end| **end <= b.high_watermark) {
        let enough = b.maximal_isr().len() >= step::min_isr(state, broker);
        let error = if enough { ErrorCode::None } else { ErrorCode::NotEnoughReplicasAfterAppend };
        return Some(Action::Ack { broker, end, error });
    }
    let is_unread = bound.reads && state.consumer.is_none() && b.high_watermark > state.seen.end();
    is_unread.then_some(Action::Read { broker, end: b.high_watermark })
}

/// A follower applies as much metadata as it can without leaving a live epoch, dropping a response, or becoming leader.
fn follow(state: &Packed, live: LiveEpochs, broker: BrokerId) -> Option<Action> {
    let b = &state.brokers[usize::from(broker)];
    if !b.alive || b.applied == Some(state.metadata.last_index()) {
        return None;
    }
    let mut own = ahead(state, broker).peekable();
    let epoch = own.peek()?.1.leader_epoch;
    let has_response = b.fetches.iter().any(|flight| matches!(flight.phase, Phase::Answered(_)));
    let until = if has_response { epoch } else { live.next_live(epoch) };
    let (index, _) = own.take_while(|(_, entry)| entry.leader_epoch <= until && entry.leader != Some(broker)).last()?;
    (b.applied < Some(index)).then_some(Action::Apply { broker, index })
}

fn drop_useless_fetch(state: &mut Packed, live: LiveEpochs, follower: BrokerId) {
    if live.useful_fetch(state, follower).is_none() {
        state.brokers[usize::from(follower)].fetches.clear();
    }
}

/// A follower without a fetch in flight sends one. It would send the same request later, and the request need never
/// arrive.
fn fetch(state: &Packed, live: LiveEpochs, follower: BrokerId) -> Option<Action> {
    if !state.brokers[usize::from(follower)].fetches.is_empty() {
        return None;
    }
    let view = state.view(follower).filter(|view| live.is_live(view.leader_epoch))?;
    view.leader.filter(|leader| *leader != follower).map(|leader| Action::Fetch { follower, leader })
}

/// A leader receives a fetch, unless that would overwrite a higher offset of the follower. The leader would decide the
/// same at any later time in this epoch.
fn receive(model: &Replication, state: &Packed, follower: BrokerId) -> Option<Action> {
    let f = &state.brokers[usize::from(follower)];
    let flight = f.fetches.first().filter(|flight| matches!(flight.phase, Phase::Requested))?;
    let (leader, l) = (flight.leader, &state.brokers[usize::from(flight.leader)]);
    let rules = model.config.rules;
    let loses_nothing = match step::fetch_verdict(state, follower, leader, 0, &model.config)? {
        // An offset that the leader keeps may count in a later epoch, even if it is from an earlier incarnation.
        (FetchResult::Ok, _) if !rules.holds(Rule::LeaderForgetsFollowers) => {
            Offsets::of(state, leader, &model.config).useful_end(follower) <= flight.fetch_offset
        }
        (FetchResult::Ok, _) => l.remote[usize::from(follower)].is_none_or(|known| {
            known.end <= flight.fetch_offset
                || known.incarnation < flight.incarnation && !l.maximal_isr().contains(follower)
        }),
        (FetchResult::Diverging { .. }, _) => true,
        // Only the rejection of an old incarnation's fetch is final. After any other error the follower would send the
        // same fetch again. In Kafka no rejection is final: the leader accepts that fetch once the follower is fenced.
        (FetchResult::Error(_), _) => {
            flight.incarnation < state.view(leader)?.incarnations[usize::from(follower)]
                && rules.holds(Rule::FetchBrokerEpoch)
                && !rules.has_kafka_steps()
        }
    };
    loses_nothing.then_some(Action::Receive { follower, leader, nth: 0 })
}
