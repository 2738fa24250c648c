//! The coordinator of the classic protocol: JoinGroup, SyncGroup, generations. (GroupMetadataManager, ClassicGroup.)

use bellwether_trace::ErrorCode;

use super::{append, everybody, holder, holder_of, rejoin, send_reply, wait};
use crate::groups::action::{Config, Target, owners};
use crate::groups::guards::{self, Holder, Return};
use crate::groups::state::{Client, Group, Member, MemberId, Phase, ReplyKind, Request, Set, Stage, State};

/// The group as stored in the log: without pending joins, with or without an assignment.
fn stored(state: &State) -> Group {
    let mut group = state.group;
    for m in &mut group.members {
        *m = Member { joined: false, synced: false, ..*m };
    }
    group.phase = if group.present().is_empty() { Phase::Empty } else { Phase::Stable };
    group.initial = false;
    group
}

fn all_joined(group: &Group) -> bool {
    group.members.iter().all(|m| m.joined || !m.present)
}

/// A client sends JoinGroup.
pub(super) fn join(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let i = usize::from(member);
    let client = state.client(member);
    if client.stage != Stage::Joining || client.reply.said != ReplyKind::Nothing || state.group.members[i].joined {
        return None;
    }
    let known = state.group.members[i];
    if !client.owned.is_empty() {
        let owns_more = !known.claimed.includes(client.owned);
        if !known.present {
            // The client is refused under its old member id, and joins without one at once.
            rejoin::refused(state, member, ErrorCode::UnknownMemberId, config);
        } else if let Err(error) =
            guards::check_join_claims(config.rules, state.group.round(), client.epoch.into(), owns_more)
        {
            rejoin::refused(state, member, error, config);
            return Some(());
        }
    }
    state.clients[i].resubscribes = false;
    let Client { unsubscribed, owned: claimed, .. } = state.clients[i];
    let joined = Member { present: true, joined: true, unsubscribed, claimed, ..known };
    if !known.present {
        // The client gets a new member id, so the coordinator would reject any delayed request with the old id.
        state.clients[i].late = Request::default();
        if let Some(deposed) = &mut state.deposed.0 {
            deposed.renamed = deposed.renamed.with(member);
        }
        if let Some(old) = holder(&state.group, member, config) {
            return replace(state, old, member, joined, config);
        }
        state.group.members[i] = joined;
        if state.group.leader == 0 {
            state.group.leader = member + 1;
        }
        return rebalance(state, config);
    }
    let rebalances = match state.group.phase {
        Phase::Empty => return None,
        Phase::Preparing => true,
        Phase::Stable if state.group.leader == member + 1 => true,
        _ => guards::join_rebalances(config.rules, (unsubscribed, claimed) != (known.unsubscribed, known.claimed)),
    };
    if rebalances {
        state.group.members[i] = joined;
        return rebalance(state, config);
    }
    // Nothing has changed for this member, which only missed the response.
    respond_to_join(state, member, config);
    Some(())
}

fn respond_to_join(state: &mut State, member: MemberId, config: &Config) {
    let group = &state.group;
    let leads = group.leader == member + 1 && group.phase == Phase::Completing;
    let list = if leads { group.present() } else { Set::default() };
    let wait = if joins_wait(group, config) { wait(state, config) } else { 0 };
    send_reply(state, member, ReplyKind::Joined, state.group.epoch, list, wait);
}

/// Whether a JoinGroup response waits until the log is committed. A generation's number is committed before its
/// assignment, so only a group that awaits its assignment can have an uncommitted number.
pub(super) fn joins_wait(group: &Group, config: &Config) -> bool {
    group.phase == Phase::Completing && stores_generations(config)
}

fn stores_generations(config: &Config) -> bool {
    guards::may_tell_generation(config.rules, false).is_err()
}

/// Responds to a member's JoinGroup, if one is waiting.
pub(super) fn end_join(state: &mut State, member: MemberId, config: &Config) {
    if std::mem::take(&mut state.group.members[usize::from(member)].joined) {
        respond_to_join(state, member, config);
    }
}

/// A client with a new member id replaces a static member.
fn replace(state: &mut State, old: MemberId, new: MemberId, joined: Member, config: &Config) -> Option<()> {
    let before = std::mem::take(&mut state.group.members[usize::from(old)]);
    if before.joined || before.synced {
        send_reply(state, old, ReplyKind::Fenced, 0, Set::default(), 0);
    }
    if state.group.leader == old + 1 {
        state.group.leader = new + 1;
    }
    // The new member counts as joined until it gets its response. That includes a rebalance that begins while its id is
    // being stored.
    state.group.members[usize::from(new)] = Member { assigned: before.assigned, ..joined };
    if guards::return_rebalances(config.rules, before.unsubscribed != joined.unsubscribed, !before.revoking.is_empty())
    {
        return rebalance(state, config);
    }
    match guards::static_return(config.rules, state.group.phase) {
        Return::Stored => {
            let group = stored(state);
            append(state, group, false, config)?;
            match wait(state, config) {
                0 => end_join(state, new, config),
                batches => state.pending[usize::from(batches) - 1].returns = new + 1,
            }
        }
        Return::Answered => end_join(state, new, config),
        Return::Rebalances => rebalance(state, config)?,
    }
    Some(())
}

/// Begins a rebalance, or completes it if all members have joined.
fn rebalance(state: &mut State, config: &Config) -> Option<()> {
    if state.group.phase == Phase::Preparing {
        let done = !state.group.initial && all_joined(&state.group);
        return if done { complete(state, config) } else { Some(()) };
    }
    if state.group.phase == Phase::Completing {
        for m in everybody() {
            let known = &mut state.group.members[usize::from(m)];
            (known.assigned, known.revoking) = Default::default();
            if std::mem::take(&mut known.synced) {
                send_reply(state, m, ReplyKind::Rejoin, 0, Set::default(), 0);
            }
        }
    }
    state.group.initial = state.group.phase == Phase::Empty;
    state.group.phase = Phase::Preparing;
    if state.group.initial || !all_joined(&state.group) {
        return Some(());
    }
    complete(state, config)
}

/// The rebalance timeout, or the end of the initial rebalance delay.
pub(super) fn rebalance_timeout(state: &mut State, config: &Config) -> Option<()> {
    if state.group.phase != Phase::Preparing {
        return None;
    }
    if !state.group.initial {
        state.used.timeouts += 1;
    }
    // If nobody has joined, the timer is only restarted.
    let absent = |m: MemberId| state.group.member(m).present && !state.group.member(m).joined;
    let stays = |m: MemberId| guards::stays(config.rules, false, config.is_static(m));
    let joined = state.group.members.iter().any(|m| m.joined);
    if !joined && everybody().any(|m| absent(m) && stays(m)) {
        return None;
    }
    complete(state, config)
}

/// Completes a rebalance with the members that have joined.
fn complete(state: &mut State, config: &Config) -> Option<()> {
    for m in everybody() {
        let known = state.group.member(m);
        if known.present && !guards::stays(config.rules, known.joined, config.is_static(m)) {
            remove(state, m);
        }
    }
    let leads = |m: MemberId| state.group.leader == m + 1;
    let joined = |m: &MemberId| state.group.member(*m).joined;
    if !everybody().any(|m| leads(m) && joined(&m)) {
        state.group.leader = everybody().find(joined).map_or(state.group.leader, |m| m + 1);
    }
    let latest = state.group.epoch + std::mem::take(&mut state.group.skipped);
    state.group.epoch = guards::next_generation(config.rules, latest.into()) as u8;
    state.group.initial = false;
    if state.group.present().is_empty() {
        state.group.phase = Phase::Empty;
        let group = stored(state);
        return append(state, group, false, config);
    }
    state.group.phase = Phase::Completing;
    if stores_generations(config) {
        // Only the number is stored. The next coordinator still goes back to the last generation with an assignment.
        let last = *state.last();
        append(state, Group { skipped: state.group.epoch.saturating_sub(last.epoch), ..last }, false, config)?;
    }
    everybody().for_each(|m| end_join(state, m, config));
    Some(())
}

/// Accepts or rejects a SyncGroup. Returns whether it contains the assignment that the group is waiting for. If not, it
/// counts as a follower's.
pub(super) fn check_sync(state: &State, member: MemberId, generation: u8, config: &Config) -> Result<bool, ErrorCode> {
    let group = &state.group;
    guards::check_sync(config.rules, group.round(), holder_of(group, member, config), generation.into())?;
    let leads = group.leader == member + 1 && group.phase == Phase::Completing;
    let has_one = state.pending.iter().any(|batch| batch.assigns && batch.group.epoch == group.epoch);
    Ok(leads && guards::may_store_assignment(config.rules, has_one).is_ok())
}

/// Handles a SyncGroup. None if that is not possible yet.
pub(super) fn sync(
    state: &mut State,
    member: MemberId,
    generation: u8,
    list: Set,
    target: Option<Target>,
    config: &Config,
) -> Option<Result<(), ErrorCode>> {
    let i = usize::from(member);
    let checked = check_sync(state, member, generation, config);
    if (checked == Ok(true)) != target.is_some() {
        return None;
    }
    if let Err(error) = checked {
        return Some(Err(error));
    }
    // Only the mutant without member.instance-fenced lets a replaced member get this far. There is no assignment for
    // its id.
    if holder_of(&state.group, member, config) != Holder::Sender {
        return Some(Err(ErrorCode::UnknownMemberId));
    }
    if state.group.phase == Phase::Stable {
        let (assigned, epoch) = (state.group.members[i].assigned, state.group.epoch);
        // After a failover, the assignment itself may be in an uncommitted batch.
        let loaded = state.pending.iter().filter(|batch| batch.loaded).count();
        let at_once = guards::may_hand_out(config.rules, loaded as i64, 0).is_ok();
        let wait = if at_once { 0 } else { wait(state, config) };
        send_reply(state, member, ReplyKind::Synced, epoch, assigned, wait);
    } else {
        state.group.members[i].synced = true;
    }
    if let Some(target) = target.map(owners) {
        let mut group = stored(state);
        for m in everybody() {
            let of_m = |p: &u8| target[usize::from(*p)] == m + 1 && list.contains(m);
            let assigned = (0..config.partitions as u8).filter(of_m).fold(Set::default(), Set::with);
            let known = &mut group.members[usize::from(m)];
            known.assigned = if known.present { assigned } else { Set::default() };
            known.revoking = known.claimed.minus(assigned);
        }
        // The members get their assignments only when this batch is committed, so that a failover cannot take them
        // back.
        append(state, group, true, config)?;
        if wait(state, config) == 0 {
            stabilise(state, &group, config);
        }
    }
    Some(Ok(()))
}

/// The leader's assignment is committed.
pub(super) fn stabilise(state: &mut State, committed: &Group, config: &Config) {
    if guards::may_stabilise(config.rules, state.group.round(), committed.epoch.into()).is_err() {
        return;
    }
    for m in everybody() {
        let known = &mut state.group.members[usize::from(m)];
        known.assigned = if known.present { committed.member(m).assigned } else { Set::default() };
        let assigned = known.assigned;
        known.revoking = known.claimed.minus(assigned);
        if std::mem::take(&mut known.synced) {
            send_reply(state, m, ReplyKind::Synced, state.group.epoch, assigned, 0);
        }
    }
    state.group.phase = Phase::Stable;
}

/// A client sends a heartbeat. The response only matters if the client must rejoin.
pub(super) fn heartbeat(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let client = state.client(member);
    if !matches!(client.stage, Stage::In | Stage::Syncing) || client.reply.said != ReplyKind::Nothing {
        return None;
    }
    let holder = holder_of(&state.group, member, config);
    let error = guards::check_heartbeat(config.rules, state.group.round(), holder, client.epoch.into()).err()?;
    // A member that has missed a rebalance has lost its partitions, and need not finish any work.
    let current = error == ErrorCode::RebalanceInProgress && holder == Holder::Sender;
    if current {
        rejoin::revoke(state, member, config)?;
    }
    state.clients[usize::from(member)].list = Set::default();
    rejoin::refused(state, member, error, config);
    Some(())
}

/// Removes a member from the group.
pub(super) fn remove(state: &mut State, member: MemberId) {
    state.group.members[usize::from(member)] = Member::default();
    if state.group.leader == member + 1 {
        state.group.leader = everybody().find(|m| state.group.member(*m).present).map_or(0, |m| m + 1);
    }
}

/// Continues after a member was removed. Either the other members must rejoin, or the rebalance was waiting only for
/// the removed member and can complete. An expired session also cuts the initial rebalance delay short.
pub(super) fn after_removal(state: &mut State, expired: bool, config: &Config) -> Option<()> {
    if expired && state.group.phase == Phase::Preparing && all_joined(&state.group) {
        return complete(state, config);
    }
    rebalance(state, config)
}
