//! Clients that change their subscription, and what classic clients give up when they join again.
//! (ConsumerCoordinator.)

use bellwether_trace::{ErrorCode, Rule};

use super::client::is_busy;
use crate::groups::action::Config;
use crate::groups::state::{MemberId, Set, Stage, State};

pub(super) fn subscribe(state: &mut State, member: MemberId, unsubscribed: Set, config: &Config) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    if !client.stage.wants() || client.unsubscribed == unsubscribed {
        return None;
    }
    client.unsubscribed = unsubscribed;
    client.resubscribes = !config.consumer || !config.holds(Rule::MemberRepeatSubscription);
    state.used.subscriptions += 1;
    Some(())
}

/// KIP-848: after a failed request, even a client without member.repeat-subscription sends its subscription again.
pub(super) fn resend(state: &mut State, member: MemberId, config: &Config) {
    if state.has_subscriptions && config.consumer && !config.holds(Rule::MemberRepeatSubscription) {
        let client = &mut state.clients[usize::from(member)];
        client.resubscribes = client.stage.wants();
    }
}

/// A classic client acts on a new subscription, or on an assignment that takes partitions away.
pub(super) fn reconcile(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = *state.client(member);
    if client.stage != Stage::In || !client.resubscribes && client.revoking.is_empty() {
        return None;
    }
    revoke(state, member, config)?;
    if client.resubscribes || config.holds(Rule::MemberRejoinRevoked) {
        state.clients[usize::from(member)].stage = Stage::Joining;
    }
    Some(())
}

/// A classic client gives up what it must before a rebalance. None if it has to finish some work first.
pub(super) fn revoke(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = *state.client(member);
    // A client that is still in its last rebalance keeps what it has.
    if client.stage != Stage::In {
        return Some(());
    }
    let revoked = if state.cooperative { client.revoking.union(client.unsubscribed) } else { client.owned };
    (!is_busy(state, member, revoked, config))
        .then(|| state.clients[usize::from(member)].own(client.owned.minus(revoked)))
}

/// A classic client gets an error.
pub(super) fn refused(state: &mut State, member: MemberId, error: ErrorCode, config: &Config) {
    let client = &mut state.clients[usize::from(member)];
    client.stage = Stage::Joining;
    match error {
        ErrorCode::FencedInstanceId => client.reset(Stage::Gone),
        ErrorCode::RebalanceInProgress if state.cooperative => {}
        _ if state.cooperative && !config.holds(Rule::MemberLostPartitions) => {}
        ErrorCode::UnknownMemberId => client.reset(Stage::Joining),
        _ => client.own(Set::default()),
    }
}
