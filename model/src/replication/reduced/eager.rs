//! The steps that are taken at once. After each of them, everything can still happen that could happen before it, and no
//! property that was false is true.

use bellwether_trace::{ErrorCode, FetchAnswer, Rule};

use super::outlook::{Outlook, ahead};
use crate::replication::{Action, AlterStatus, BrokerId, Log, Packed, Phase, Replication, step};

/// Calls `take` with each such step. The order is such that none makes an earlier one possible.
pub(super) fn take_all(model: &Replication, state: &mut Packed, take: &mut impl FnMut(&mut Packed, Action)) {
    let outlook = Outlook::of(state);
    let mut try_to = |state: &mut Packed, action: Option<Action>| action.map(|action| take(state, action)).is_some();
    for broker in state.ids() {
        if state.leads(broker) {
            try_to(state, learn(state, broker));
            while try_to(state, tell_client(model, state, broker)) {}
        }
    }
    for broker in state.ids() {
        drop_useless_fetch(state, outlook, broker);
        if try_to(state, follow(state, outlook, broker)) {
            drop_useless_fetch(state, outlook, broker);
        }
        while try_to(state, fetch(state, outlook, broker).or_else(|| receive(model, state, broker))) {
            drop_useless_fetch(state, outlook, broker);
        }
    }
}

/// A leader learns what has become of a new member. It has counted that member already, so it is only freer.
fn learn(state: &Packed, broker: BrokerId) -> Option<Action> {
    let b = &state.brokers[usize::from(broker)];
    let alter = b.alter.as_ref()?;
    (alter.status != AlterStatus::Sent && alter.isr.includes(b.isr)).then_some(Action::LearnIsr { broker })
}

/// A leader answers a producer or a consumer. Only properties read what clients were told, and the more that is, the
/// stricter they are. But a state remembers one history, so this log must hold every record: then there is no other.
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
fn follow(state: &Packed, outlook: Outlook, broker: BrokerId) -> Option<Action> {
    let b = &state.brokers[usize::from(broker)];
    if !b.alive || b.applied == Some(state.metadata.last_index()) {
        return None;
    }
    let mut own = ahead(state, broker).peekable();
    let epoch = own.peek()?.1.leader_epoch;
    let is_answered = b.fetches.iter().any(|flight| matches!(flight.phase, Phase::Answered(_)));
    let until = if is_answered { epoch } else { outlook.next_live(epoch) };
    let (index, _) = own.take_while(|(_, entry)| entry.leader_epoch <= until && entry.leader != Some(broker)).last()?;
    (b.applied < Some(index)).then_some(Action::Apply { broker, index })
}

fn drop_useless_fetch(state: &mut Packed, outlook: Outlook, follower: BrokerId) {
    if outlook.useful_fetch(state, follower).is_none() {
        state.brokers[usize::from(follower)].fetches.clear();
    }
}

/// A follower without a fetch sends one. It would send the same later, and the request need never arrive.
fn fetch(state: &Packed, outlook: Outlook, follower: BrokerId) -> Option<Action> {
    if !state.brokers[usize::from(follower)].fetches.is_empty() {
        return None;
    }
    let view = state.view(follower).filter(|view| outlook.is_live(view.leader_epoch))?;
    view.leader.filter(|leader| *leader != follower).map(|leader| Action::Fetch { follower, leader })
}

/// A leader receives a fetch, unless it would forget a higher offset. Its verdict stays the same for the whole epoch.
fn receive(model: &Replication, state: &Packed, follower: BrokerId) -> Option<Action> {
    let f = &state.brokers[usize::from(follower)];
    let flight = f.fetches.first().filter(|flight| matches!(flight.phase, Phase::Requested))?;
    let (leader, l) = (flight.leader, &state.brokers[usize::from(flight.leader)]);
    let loses_nothing = match step::fetch_verdict(state, follower, leader, 0, &model.config)? {
        (FetchAnswer::Ok, _) => l.remote[usize::from(follower)].is_none_or(|known| {
            known.end <= flight.fetch_offset
                || known.incarnation < flight.incarnation && !l.maximal_isr().contains(follower)
        }),
        (FetchAnswer::Diverging { .. }, _) => true,
        // The follower would send any other refused fetch again.
        (FetchAnswer::Error(_), _) => {
            flight.incarnation < state.view(leader)?.incarnations[usize::from(follower)]
                && model.config.rules.holds(Rule::FetchBrokerEpoch)
        }
    };
    loses_nothing.then_some(Action::Receive { follower, leader, nth: 0 })
}
