//! The actions of clients, and their handling of responses.

use bellwether_trace::{ErrorCode, Rule};

use super::consumer::{self, UNREPORTED};
use super::{append, classic, holder, rejoin, wait};
use crate::groups::action::{Call, Config, Target};
use crate::groups::state::{Client, MemberId, PARTITIONS, Reply, ReplyKind, Request, RequestKind, Set, Stage, State};

impl Client {
    /// Resets a client that is not a member, or no longer one, so that it reads nothing. Its delayed request may still
    /// arrive.
    pub(super) fn reset(&mut self, stage: Stage) {
        let unsubscribed = if stage.wants() { self.unsubscribed } else { Set::default() };
        *self = Client { stage, unsubscribed, late: self.late, ..Client::default() };
    }

    /// Sets the partitions that the client reads, and forgets its position in the others.
    pub(super) fn own(&mut self, owned: Set) {
        self.owned = owned;
        self.revoking = self.revoking.both(owned);
        self.resumed = self.resumed.both(owned);
        self.cleared = self.cleared.both(owned);
        for p in (0..PARTITIONS as u8).filter(|p| !owned.contains(*p)) {
            self.positions[usize::from(p)] = 0;
        }
    }
}

fn idle(client: &Client) -> bool {
    client.reply.said == ReplyKind::Nothing
}

/// Whether an orderly client must finish started work on these partitions before it revokes them.
pub(super) fn is_busy(state: &State, member: MemberId, partitions: Set, config: &Config) -> bool {
    let client = state.client(member);
    let begun = |p: u8| {
        let i = usize::from(p);
        if config.commit_first {
            client.cleared.contains(p) || client.reply.said == ReplyKind::Committed && client.reply.set.contains(p)
        } else {
            client.positions[i] > state.committed.offsets[i].offset
        }
    };
    config.orderly && partitions.both(client.resumed).iter().any(begun)
}

pub(super) fn enter(state: &mut State, member: MemberId) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    if client.stage != Stage::Out {
        return None;
    }
    client.stage = Stage::Joining;
    state.used.joins += 1;
    Some(())
}

/// The request that a client would send now.
pub(super) fn next_request(state: &State, member: MemberId, call: Call, config: &Config) -> Option<Request> {
    let client = state.client(member);
    if !idle(client) {
        return None;
    }
    let request = |kind, set, offset| Request { kind, epoch: client.epoch, set, offset, ..Request::default() };
    match (call, client.stage) {
        (Call::Heartbeat, Stage::Joining | Stage::In) => {
            // A client reports its partitions only after it has applied its last assignment. The coordinator treats a
            // partition that is missing from the report as revoked, even if the client is just about to start reading
            // it.
            let told = client.owned == client.given || !config.holds(Rule::MemberReconciledOwned);
            // A heartbeat without a subscription leaves the coordinator's as it is.
            let names_topics =
                config.holds(Rule::MemberRepeatSubscription) || client.resubscribes || client.stage == Stage::Joining;
            let unsubscribed = if names_topics { client.unsubscribed } else { state.group.member(member).unsubscribed };
            Some(Request {
                unsubscribed,
                ..request(RequestKind::Heartbeat, if told { client.owned } else { UNREPORTED }, 0)
            })
        }
        (Call::Sync, Stage::Syncing) => Some(request(RequestKind::Sync, client.list, 0)),
        (Call::Commit(p), Stage::In) if client.resumed.contains(p) => {
            Some(request(RequestKind::Commit, Set::only(p), client.positions[usize::from(p)]))
        }
        _ => None,
    }
}

/// KIP-848: sends a heartbeat, which the coordinator handles.
pub(super) fn heartbeat(state: &mut State, member: MemberId, target: Option<Target>, config: &Config) -> Option<()> {
    let sent = next_request(state, member, Call::Heartbeat, config)?;
    match consumer::heartbeat(&state.group, member, sent, target, config)? {
        Ok((group, who)) => {
            let changed = group != state.group;
            if changed {
                state.group = group;
                append(state, group, false, config)?;
            }
            let known = state.group.member(who);
            let client = state.client(member);
            // A response that changes nothing for the client is left out, which saves states.
            if !changed && (client.epoch, client.given) == (known.epoch, known.assigned) {
                return None;
            }
            let (epoch, set) = (known.epoch, known.assigned);
            let wait = wait(state, config);
            state.clients[usize::from(member)].reply = Reply { said: ReplyKind::Heartbeat, wait, epoch, set };
            state.clients[usize::from(member)].resubscribes = false;
        }
        // The client retries until the other member has left.
        Err(ErrorCode::UnreleasedInstanceId) => return None,
        Err(ErrorCode::FencedInstanceId) => state.clients[usize::from(member)].reset(Stage::Gone),
        Err(_) => state.clients[usize::from(member)].reset(Stage::Joining),
    }
    Some(())
}

/// Classic: requests the assignment.
pub(super) fn sync(state: &mut State, member: MemberId, target: Option<Target>, config: &Config) -> Option<()> {
    let sent = next_request(state, member, Call::Sync, config)?;
    if state.group.member(member).synced {
        return None;
    }
    if let Err(error) = classic::sync(state, member, sent.epoch, sent.set, target, config)? {
        rejoin::refused(state, member, error, config);
    }
    Some(())
}

pub(super) fn receive(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    if idle(client) || client.reply.wait > 0 {
        return None;
    }
    let reply = std::mem::take(&mut client.reply);
    match reply.said {
        ReplyKind::Nothing => return None,
        ReplyKind::Heartbeat => {
            state.regressed |= client.stage == Stage::In && reply.epoch < client.epoch;
            (client.stage, client.epoch, client.given) = (Stage::In, reply.epoch, reply.set);
        }
        ReplyKind::Joined if client.stage == Stage::Joining => {
            (client.stage, client.epoch, client.list) = (Stage::Syncing, reply.epoch, reply.set);
        }
        ReplyKind::Synced if client.stage == Stage::Syncing => {
            client.stage = Stage::In;
            client.list = Set::default();
            // A client ignores an assignment with a topic that it has unsubscribed from.
            if reply.set.both(client.unsubscribed).is_empty() {
                client.revoking = client.owned.minus(reply.set);
                client.own(client.owned.union(reply.set));
            }
        }
        ReplyKind::Joined | ReplyKind::Synced => {}
        ReplyKind::Committed => {
            let Some(p) = reply.set.iter().next() else { return Some(()) };
            let i = usize::from(p);
            if config.commit_first && client.owned.contains(p) && client.positions[i] + 1 == reply.epoch {
                client.cleared = client.cleared.with(p);
            }
        }
        ReplyKind::Rejoin => {
            client.list = Set::default();
            rejoin::refused(state, member, ErrorCode::RebalanceInProgress, config);
        }
        ReplyKind::Fenced => client.reset(Stage::Gone),
    }
    Some(())
}

pub(super) fn reconcile(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = state.client(member);
    if client.owned == client.given || client.stage != Stage::In {
        return None;
    }
    if is_busy(state, member, client.owned.minus(client.given), config) {
        return None;
    }
    let client = &mut state.clients[usize::from(member)];
    client.own(client.given);
    Some(())
}

/// A client that leaves revokes its partitions immediately, and does not wait for a response. A static member leaves
/// temporarily (KIP-848), or just stops (classic).
pub(super) fn leave(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    if state.client(member).stage != Stage::In || config.is_static(member) && !config.consumer {
        return None;
    }
    if is_busy(state, member, state.client(member).owned, config) {
        return None;
    }
    state.clients[usize::from(member)].reset(Stage::Out);
    state.used.leaves += 1;
    if holder(&state.group, member, config) != Some(member) {
        return Some(());
    }
    if !config.consumer {
        classic::remove(state, member);
        return classic::after_removal(state, false, config);
    }
    if config.is_static(member) {
        consumer::leave_for_now(&mut state.group, member);
    } else {
        consumer::remove(&mut state.group, member, config);
    }
    let group = state.group;
    append(state, group, false, config)
}

pub(super) fn crash(state: &mut State, member: MemberId) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    if matches!(client.stage, Stage::Out | Stage::Gone) {
        return None;
    }
    client.reset(Stage::Gone);
    state.used.crashes += 1;
    Some(())
}

pub(super) fn delay(state: &mut State, member: MemberId, call: Call, config: &Config) -> Option<()> {
    rejoin::resend(state, member, config);
    let mut sent = next_request(state, member, call, config)?;
    let client = &mut state.clients[usize::from(member)];
    let other = match call {
        Call::Heartbeat => !config.consumer,
        // Only the leader's SyncGroup has an effect.
        Call::Sync => config.consumer || client.list.is_empty(),
        Call::Commit(_) => false,
    };
    if client.late.kind != RequestKind::Nothing || other {
        return None;
    }
    if let Call::Commit(p) = call {
        let position = client.positions[usize::from(p)];
        if config.commit_first && u32::from(position) >= config.records || !config.commit_first && position == 0 {
            return None;
        }
        sent.offset = position + u8::from(config.commit_first);
    }
    client.late = sent;
    state.used.late += 1;
    Some(())
}

pub(super) fn lose(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    if idle(client) {
        return None;
    }
    client.reply = Reply::default();
    state.used.lost += 1;
    rejoin::resend(state, member, config);
    Some(())
}

/// Whether a client is a zombie: it still reads partitions, and does not know that the coordinator would reject its
/// commits.
pub fn is_zombie(state: &State, member: MemberId, config: &Config) -> bool {
    let client = state.client(member);
    let refused = !super::accepts(&state.group, member, client.epoch, config);
    client.stage == Stage::In && !client.owned.is_empty() && refused && config.holds(Rule::OffsetsCommitMember)
}
