//! The step function: whether an action is possible, and its effect. The coordinator's decisions are in
//! [`super::guards`].

mod classic;
mod client;
mod consumer;
mod offsets;
mod request;

use bellwether_trace::Rule;

use super::action::{Action, Call, Config, Target};
use super::guards::{self, Holder};
use super::state::{Batch, Group, MEMBERS, MemberId, PARTITIONS, ReplyKind, Request, RequestKind, Set, Stage, State};

pub use client::is_zombie;
pub use offsets::accepts;
#[doc(hidden)]
pub use {consumer::reported, request::request};

/// Takes a step. None if the action is impossible or changes nothing.
pub fn step(state: &State, action: &Action, config: &Config) -> Option<State> {
    let mut next = *state;
    step_into(state, action, config, &mut next).then_some(next)
}

/// Like [`step`], but overwrites `next`.
pub(super) fn step_into(state: &State, action: &Action, config: &Config, next: &mut State) -> bool {
    *next = *state;
    apply(next, action, config).is_some() && (next.clients != state.clients || next != state)
}

fn apply(state: &mut State, action: &Action, config: &Config) -> Option<()> {
    let handled = !matches!(
        action,
        Action::Enter { .. }
            | Action::Receive { .. }
            | Action::Reconcile { .. }
            | Action::Crash { .. }
            | Action::Process { .. }
            | Action::Delay { .. }
            | Action::Lose { .. }
            | Action::Replicate
            | Action::Failover { .. }
            | Action::Load
    );
    if handled && guards::may_serve(config.rules, state.loaded).is_err() {
        return None;
    }
    match *action {
        Action::Enter { member } => client::enter(state, member),
        Action::Join { member } => classic::join(state, member, config),
        Action::CompleteJoin => classic::rebalance_timeout(state, config),
        Action::Sync { member, target } => client::sync(state, member, target, config),
        Action::Heartbeat { member, target } if config.consumer => client::heartbeat(state, member, target, config),
        Action::Heartbeat { member, .. } => classic::heartbeat(state, member, config),
        Action::Receive { member } => client::receive(state, member, config),
        Action::Reconcile { member } => client::reconcile(state, member, config),
        Action::Leave { member } => client::leave(state, member, config),
        Action::Crash { member } => client::crash(state, member),
        Action::Expire { member } => expire(state, member, config),
        Action::Resume { member, partition } => offsets::resume(state, member, partition, config),
        Action::Process { member, partition } => offsets::process(state, member, partition, config),
        Action::Commit { member, partition } => offsets::commit(state, member, partition, config),
        Action::Delay { member, call } => client::delay(state, member, call, config),
        Action::Arrive { member, target } => arrive(state, member, target, config),
        Action::Lose { member } => client::lose(state, member),
        Action::Replicate => replicate(state, config),
        Action::Failover { keep } => fail_over(state, keep, config),
        Action::Load => {
            state.loaded = true;
            Some(())
        }
        Action::Retain => offsets::retain(state, config),
    }
}

impl Config {
    fn holds(&self, rule: Rule) -> bool {
        self.rules.holds(rule)
    }

    /// Whether a member has the shared instance id.
    pub fn is_static(&self, member: MemberId) -> bool {
        u32::from(member) < self.instances
    }

    /// The ids of all clients.
    pub fn ids(&self) -> impl Iterator<Item = MemberId> + use<> {
        0..self.members as MemberId
    }
}

/// The member that has a client's id: its instance id if the client is static, and otherwise its member id. None if the
/// group has no such member.
pub fn holder(group: &Group, member: MemberId, config: &Config) -> Option<MemberId> {
    let present = |m: &MemberId| group.member(*m).present;
    if config.is_static(member) {
        (0..config.instances as MemberId).find(present)
    } else {
        Some(member).filter(present)
    }
}

/// Whether the sender of a request is the [`holder`] of its id.
fn holder_of(group: &Group, sender: MemberId, config: &Config) -> Holder {
    Holder::of(holder(group, sender, config), sender)
}

/// Appends a batch to the coordinator's log. None if the bound allows no further uncommitted batch, so that the request
/// has to wait.
fn append(state: &mut State, group: Group, assigns: bool, config: &Config) -> Option<()> {
    if u32::from(state.appended) >= config.uncommitted {
        return None;
    }
    state.pending[usize::from(state.appended)] = Batch { group, assigns, ..Batch::default() };
    state.appended += 1;
    Some(())
}

/// Number of uncommitted batches that a response sent now must wait for.
fn wait(state: &State, config: &Config) -> u8 {
    if guards::may_reply(config.rules, state.appended.into(), 0).is_ok() { 0 } else { state.appended }
}

/// The high watermark passes the oldest batch.
fn replicate(state: &mut State, config: &Config) -> Option<()> {
    if state.appended == 0 || !state.loaded {
        return None;
    }
    let batch = state.pending[0];
    state.committed = batch.group;
    state.pending = [state.pending[1], Batch::default()];
    state.appended -= 1;
    for member in everybody() {
        let reply = &mut state.clients[usize::from(member)].reply;
        if reply.wait > 0 {
            reply.wait -= 1;
            offsets::acknowledge(state, member);
        }
    }
    // Without the rule, the assignment was already sent when it was appended.
    if batch.assigns && guards::may_reply(config.rules, 1, 0).is_err() {
        classic::stabilise(state, &batch.group, config);
    }
    if let Some(member) = batch.returns.checked_sub(1) {
        classic::end_join(state, member);
    }
    Some(())
}

/// Another broker becomes leader of the offsets partition. Its log has all committed batches, and the first `keep`
/// uncommitted ones.
///
/// A second failover may still lose the uncommitted batches. With KIP-848, every response waits until the whole log is
/// committed, so no client can see those batches while they can still be lost. The model therefore counts them as
/// committed at once, which saves states.
fn fail_over(state: &mut State, keep: u8, config: &Config) -> Option<()> {
    if !state.loaded || keep > state.appended {
        return None;
    }
    let kept =
        std::mem::take(&mut state.pending).map(|batch| Batch { group: batch.group, loaded: true, ..Batch::default() });
    let kept = &kept[..usize::from(keep)];
    // Only the mutant without coordinator.load-first serves requests without loading. It starts with an empty group.
    let loads = guards::may_serve(config.rules, false).is_err();
    state.appended = 0;
    if config.consumer {
        state.committed = kept.last().map_or(state.committed, |batch| batch.group);
    } else if loads {
        state.pending[..kept.len()].copy_from_slice(kept);
        state.appended = keep;
    }
    // The responses that were waiting for a commit are lost with the old coordinator.
    for client in state.clients.iter_mut().filter(|c| c.reply.wait > 0) {
        client.reply = super::Reply::default();
    }
    state.loaded = false;
    if !loads {
        state.loaded = true;
        state.committed = Group::default();
    }
    state.group = *state.last();
    state.used.failovers += 1;
    Some(())
}

/// Whether a member's session expires without a fault: its client sends nothing, or only heartbeats that the
/// coordinator rejects.
pub fn is_silent(state: &State, member: MemberId, config: &Config) -> bool {
    let client = state.client(member);
    let away = matches!(client.stage, Stage::Gone | Stage::Out);
    let refused = || {
        let sent = client::next_request(state, member, Call::Heartbeat, config);
        sent.is_some_and(|l| consumer::admit(&state.group, member, l.epoch, l.set, config).is_err())
    };
    away || config.consumer && refused()
}

fn expire(state: &mut State, member: MemberId, config: &Config) -> Option<()> {
    let known = *state.group.member(member);
    // A session does not expire while the member's JoinGroup or SyncGroup is waiting for a response.
    if !known.present || known.joined || known.synced {
        return None;
    }
    if !is_silent(state, member, config) {
        state.used.expiries += 1;
    }
    if config.consumer {
        consumer::remove(&mut state.group, member, config);
        let group = state.group;
        append(state, group, false, config)
    } else {
        classic::remove(state, member);
        classic::after_removal(state, true, config)
    }
}

fn arrive(state: &mut State, member: MemberId, target: Option<Target>, config: &Config) -> Option<()> {
    let request = std::mem::take(&mut state.clients[usize::from(member)].late);
    match request.kind {
        RequestKind::Nothing => None,
        RequestKind::Heartbeat => {
            let handled = consumer::heartbeat(&state.group, member, request.epoch, request.set, target, config)?;
            if let Ok((group, _)) = handled
                && group != state.group
            {
                state.group = group;
                append(state, group, false, config)?;
            }
            Some(())
        }
        RequestKind::Sync => {
            let waited = state.group.member(member).synced;
            let heard = state.client(member).reply;
            _ = classic::sync(state, member, request.epoch, request.set, target, config)?;
            // The response is dropped, because the client no longer waits for this request.
            state.group.members[usize::from(member)].synced = waited;
            state.clients[usize::from(member)].reply = heard;
            Some(())
        }
        RequestKind::Commit => {
            let partition = request.set.iter().next()?;
            if offsets::check_offset(&state.group, member, request.epoch, partition, config).is_ok() {
                offsets::write(state, member, request.epoch, partition, request.offset, config)?;
            }
            Some(())
        }
    }
}

/// All ways to assign the partitions to these members so that their counts differ by at most one.
pub fn targets(members: Set, config: &Config) -> Vec<Target> {
    let ids: Vec<MemberId> = members.iter().collect();
    let mut all: Vec<Target> = vec![[0; PARTITIONS]];
    if ids.is_empty() {
        return all;
    }
    for p in 0..config.partitions as usize {
        let with = |t: &Target| {
            let t = *t;
            ids.iter().map(move |m| {
                let mut t = t;
                t[p] = m + 1;
                t
            })
        };
        all = all.iter().flat_map(with).collect();
    }
    let fair = |t: &Target| {
        let count = |m: &MemberId| t.iter().filter(|to| **to == m + 1).count();
        let counts = ids.iter().map(count);
        counts.clone().max().unwrap_or(0) - counts.min().unwrap_or(0) <= 1
    };
    all.retain(fair);
    all
}

/// The assignments that an assignor may choose in this action; empty if it is not called.
pub fn choices(state: &State, action: &Action, config: &Config) -> Vec<Target> {
    let (member, request) = match *action {
        Action::Heartbeat { member, .. } if config.consumer => {
            (member, client::next_request(state, member, Call::Heartbeat, config))
        }
        Action::Sync { member, .. } => (member, client::next_request(state, member, Call::Sync, config)),
        Action::Arrive { member, .. } => (member, Some(state.client(member).late)),
        _ => return Vec::new(),
    };
    match request {
        Some(Request { kind: RequestKind::Heartbeat, epoch, set, .. }) => {
            match consumer::admit(&state.group, member, epoch, set, config) {
                Ok((group, _)) if consumer::needs_target(&group) => targets(group.present(), config),
                _ => Vec::new(),
            }
        }
        Some(Request { kind: RequestKind::Sync, epoch, set, .. })
            if classic::check_sync(state, member, epoch, set, config) == Ok(true) =>
        {
            targets(set, config)
        }
        _ => Vec::new(),
    }
}

/// Sends a response, if the client is still waiting for one.
fn send_reply(state: &mut State, member: MemberId, said: ReplyKind, epoch: u8, set: Set, wait: u8) {
    let client = &mut state.clients[usize::from(member)];
    if matches!(client.stage, Stage::Joining | Stage::Syncing) {
        client.reply = super::Reply { said, wait, epoch, set };
    }
}

/// All member ids, including those without a client.
fn everybody() -> impl Iterator<Item = MemberId> {
    0..MEMBERS as MemberId
}
