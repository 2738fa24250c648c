//! A deposed coordinator: it takes the steps of any coordinator on its own memory, but commits nothing.
//!
//! Any request may go to it, even from a client that has talked to its successor: a broker that is cut off still names
//! itself in response to FindCoordinator.

use bellwether_trace::Rule;

use super::{apply, classic, client, fail_over, offsets};
use crate::coordinator_log::{Deposed, may_respond};
use crate::groups::action::{Config, DeposedStep};
use crate::groups::state::{
    Batch, Client, Committed, DeposedGroup, DeposedOffsets, Group, MemberId, PARTITIONS, ReplyKind, Set, State,
};

fn has_steps_left(state: &State) -> bool {
    state.used.deposed < state.deposed_steps
}

fn returns_offsets(config: &Config) -> bool {
    config.records > 0 && may_respond(config.rules, Rule::OffsetsFetchCurrent, true).is_ok()
}

/// Whether a deposed coordinator could take a step. If not, it is like one that has stopped.
pub(crate) fn deposed_can_act(state: &State, config: &Config) -> bool {
    has_steps_left(state) || returns_offsets(config)
}

/// KIP-848 and a new generation wait for the whole log, but a classic assignment only for the batches that were loaded.
fn is_blocked(state: &State, config: &Config) -> bool {
    let awaits_whole_log = config.consumer || classic::joins_wait(&state.group, config);
    if awaits_whole_log { state.appended > 0 } else { state.pending[0].loaded }
}

fn memory_of(state: &State, renamed: Set, config: &Config) -> DeposedGroup {
    let group = Group { offsets: [Committed::default(); PARTITIONS], ..state.group };
    DeposedGroup { group, is_blocked: is_blocked(state, config), renamed }
}

/// Elects a successor, and keeps the parts of the old coordinator's memory that a later step can read.
pub(super) fn depose(state: &mut State, keep: u8, config: &Config) -> Option<()> {
    state.deposed = Deposed(has_steps_left(state).then(|| memory_of(state, Set::default(), config)));
    let source = offsets::fetched_version(state, config);
    state.deposed_offsets = Deposed(returns_offsets(config).then(|| DeposedOffsets {
        offsets: source.offsets.map(|committed| committed.offset),
        epochs: source.members.map(|member| if member.away { 0 } else { member.epoch }),
        unstable: Set::default(),
    }));
    fail_over(state, keep, config)
}

/// A client fetches an offset from the deposed coordinator.
pub(super) fn resume(state: &mut State, member: MemberId, partition: u8, config: &Config) -> Option<()> {
    let memory = *state.deposed_offsets.responds_without(config.rules, Rule::OffsetsFetchCurrent)?;
    let is_refused = config.consumer && memory.epochs[usize::from(member)] != state.client(member).epoch;
    if is_refused || memory.unstable.contains(partition) {
        return None;
    }
    offsets::resume_at(state, member, partition, memory.offsets[usize::from(partition)])
}

/// The states before and after a step, as the deposed coordinator sees them. None if the step is impossible.
pub fn deposed_view(state: &State, step: DeposedStep, config: &Config) -> Option<[State; 2]> {
    let DeposedGroup { group, is_blocked, .. } = state.deposed.0?;
    // One batch stands for all that it cannot commit, which leaves room for another.
    let pending = [Batch { group, loaded: is_blocked, ..Batch::default() }, Batch::default()];
    let before = State { loaded: true, group, pending, appended: is_blocked.into(), ..*state };
    let mut after = before;
    apply(&mut after, &step.action(), &Config { uncommitted: 2, ..*config })?;
    for (client, old) in after.clients.iter_mut().zip(&before.clients) {
        // This is for a SyncGroup from before the failover, which its client has given up on.
        if client.reply.said == ReplyKind::Rejoin {
            client.reply = old.reply;
        }
    }
    Some([before, after])
}

/// Whether a client can send this request to the deposed coordinator.
fn can_send(state: &State, memory: &DeposedGroup, step: DeposedStep) -> bool {
    let Some(member) = step.sender() else { return true };
    let waits_for_successor = state.group.member(member).joined || state.group.member(member).synced;
    // A new member could get no assignment here, and the successor would not know its id.
    let has_old_id =
        memory.group.member(member).present && !memory.renamed.contains(member) && state.client(member).epoch > 0;
    !waits_for_successor && (has_old_id || matches!(step, DeposedStep::Heartbeat(_)))
}

/// Whether a step has sent a client a response that matters to it.
fn is_told(before: &Client, after: &Client) -> bool {
    after.reply.wait == 0 && *before != Client { resubscribes: before.resubscribes, ..*after }
}

/// The deposed coordinator handles a request or a timeout. Only the sender gets a response. A client that was waiting
/// for one has given up, and gets the same response if it asks again.
pub(super) fn handle(state: &mut State, step: DeposedStep, config: &Config) -> Option<()> {
    let memory = state.deposed.0.filter(|memory| can_send(state, memory, step))?;
    let [_, after] = deposed_view(state, step, config)?;
    state.used.deposed += 1;
    if let Some(member) = step.sender().filter(|member| is_told(state.client(*member), after.client(*member))) {
        state.clients[usize::from(member)] = *after.client(member);
        // A slow response is like a later request, because the memory does not depend on the successor.
        _ = client::receive(state, member, config);
    } else if !has_steps_left(state) || matches!(step, DeposedStep::Heartbeat(_) | DeposedStep::Sync(_)) {
        // No client would notice the step, except by a refusal that an expiry can cause too.
        return None;
    }
    state.deposed = Deposed(has_steps_left(state).then(|| memory_of(&after, memory.renamed, config)));
    Some(())
}
