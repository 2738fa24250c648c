//! Committed offsets: who may commit, where a new owner starts, and which records are processed.
//! (OffsetMetadataManager.)

use bellwether_trace::ErrorCode;

use super::{append, holder_of, wait};
use crate::groups::action::Config;
use crate::groups::guards;
use crate::groups::state::{Committed, Group, MemberId, PARTITIONS, Reply, ReplyKind, Set, Stage, State};

/// Whether an OffsetCommit from a member is accepted, whatever its partition.
pub fn accepts(group: &Group, member: MemberId, epoch: u8, config: &Config) -> bool {
    check_commit(group, member, epoch, config).is_ok()
}

/// Accepts or rejects a member's OffsetCommit for this partition.
pub(crate) fn check_offset(
    group: &Group,
    member: MemberId,
    epoch: u8,
    partition: u8,
    config: &Config,
) -> Result<(), ErrorCode> {
    let known = group.member(member);
    if config.consumer && guards::may_commit_late(known.progress().epoch, known.since(partition), epoch.into()) {
        return Ok(());
    }
    check_commit(group, member, epoch, config)
}

fn check_commit(group: &Group, member: MemberId, epoch: u8, config: &Config) -> Result<(), ErrorCode> {
    if config.consumer {
        let known = group.member(member);
        return guards::check_consumer_commit(
            config.rules,
            known.present.then(|| known.progress().epoch),
            epoch.into(),
        );
    }
    guards::check_classic_commit(config.rules, group.round(), Some((holder_of(group, member, config), epoch.into())))
}

/// Writes an accepted offset.
pub(super) fn write(
    state: &mut State,
    member: MemberId,
    epoch: u8,
    partition: u8,
    offset: u8,
    config: &Config,
) -> Option<()> {
    let i = usize::from(partition);
    let before = state.group.offsets[i];
    let after = Committed { offset, by: member + 1, epoch };
    let known = *state.group.member(member);
    if after.offset < before.offset {
        let has_had = |since| config.consumer && since <= i32::from(before.epoch.min(epoch));
        // A cooperative member keeps its position from one generation to the next.
        if after.by == before.by
            && (epoch == before.epoch || state.cooperative || known.since(partition).is_some_and(has_had))
        {
            // The owner moves its own offset back, which offsets.forward allows.
            state.acked[i] = state.acked[i].min(offset);
        } else {
            state.went_back = true;
        }
    }
    state.stolen |= !known.holds().contains(partition);
    state.group.offsets[i] = after;
    store_offsets(state, config)
}

/// Appends a batch with the offsets in the coordinator's memory. None if the log has no room.
pub(crate) fn store_offsets(state: &mut State, config: &Config) -> Option<()> {
    let mut group = if config.consumer { state.group } else { *state.last() };
    group.offsets = state.group.offsets;
    append(state, group, false, config)
}

/// Marks an offset as acknowledged once the response to its commit is sent. If the partition's owner has committed a
/// lower offset in the meantime, only that lower offset counts.
pub(super) fn acknowledge(state: &mut State, member: MemberId) {
    let reply = state.client(member).reply;
    if let (ReplyKind::Committed, 0, Some(p)) = (reply.said, reply.wait, reply.set.iter().next()) {
        let i = usize::from(p);
        state.acked[i] = state.acked[i].max(reply.epoch.min(state.group.offsets[i].offset));
    }
}

/// A client commits.
pub(super) fn commit(state: &mut State, member: MemberId, partition: u8, config: &Config) -> Option<()> {
    let client = state.client(member);
    let position = client.positions[usize::from(partition)];
    let able =
        client.stage == Stage::In && client.resumed.contains(partition) && client.reply.said == ReplyKind::Nothing;
    // An offset is not committed twice, whether the client commits first or not.
    let due = if config.commit_first {
        u32::from(position) < config.records && !client.cleared.contains(partition)
    } else {
        position > 0 && state.group.offsets[usize::from(partition)].offset != position
    };
    // A refused commit changes nothing: the client learns from its next heartbeat that it was removed.
    if !able || !due || check_offset(&state.group, member, client.epoch, partition, config).is_err() {
        return None;
    }
    let offset = position + u8::from(config.commit_first);
    write(state, member, client.epoch, partition, offset, config)?;
    let wait = wait(state, config);
    state.clients[usize::from(member)].reply =
        Reply { said: ReplyKind::Committed, wait, epoch: offset, set: Set::only(partition) };
    acknowledge(state, member);
    Some(())
}

fn shows_newest(state: &State, config: &Config) -> bool {
    guards::may_show_offsets(config.rules, state.appended.into(), 0).is_ok()
}

/// The version of the group that OffsetFetch reads.
pub(super) fn fetched_version<'a>(state: &'a State, config: &Config) -> &'a Group {
    if shows_newest(state, config) { &state.group } else { &state.committed }
}

/// A client fetches the committed offset.
pub(super) fn resume(state: &mut State, member: MemberId, partition: u8, config: &Config) -> Option<()> {
    let client = state.client(member);
    let source = fetched_version(state, config);
    let known = source.member(member);
    let refused = config.consumer && !(known.present && known.epoch == client.epoch && !known.away);
    if refused {
        return None;
    }
    let i = usize::from(partition);
    let offset = source.offsets[i].offset;
    // The returned offset must stay durable, unless a later batch has already moved it back. That may be any of the
    // uncommitted batches, even if the last one moves the offset forward again.
    let later = if shows_newest(state, config) { &[] } else { &state.pending[..usize::from(state.appended)] };
    let stays = later.iter().fold(offset, |least, batch| least.min(batch.group.offsets[i].offset));
    state.acked[i] = state.acked[i].max(stays);
    resume_at(state, member, partition, offset)
}

/// OffsetFetch returns this offset. None if the client has no reason to ask.
pub(super) fn resume_at(state: &mut State, member: MemberId, partition: u8, offset: u8) -> Option<()> {
    let i = usize::from(partition);
    let client = &mut state.clients[usize::from(member)];
    if client.stage != Stage::In || !client.owned.contains(partition) || client.resumed.contains(partition) {
        return None;
    }
    // Once offsets.forward is violated, a lower offset may be the newer one.
    state.stale_read |= offset < state.acked[i] && !state.went_back;
    client.resumed = client.resumed.with(partition);
    client.positions[i] = offset;
    Some(())
}

/// A client processes a record.
pub(super) fn process(state: &mut State, member: MemberId, partition: u8, config: &Config) -> Option<()> {
    let client = &mut state.clients[usize::from(member)];
    let i = usize::from(partition);
    let able = client.resumed.contains(partition);
    let due = u32::from(client.positions[i]) < config.records;
    if !able || !due || config.commit_first && !client.cleared.contains(partition) {
        return None;
    }
    client.cleared = client.cleared.without(partition);
    let record = client.positions[i];
    client.positions[i] += 1;
    state.twice |= state.processed[i].contains(record);
    state.processed[i] = state.processed[i].with(record);
    Some(())
}

/// Removes expired offsets, which only happens in groups without members.
pub(super) fn retain(state: &mut State, config: &Config) -> Option<()> {
    let members = state.group.present().len() as usize;
    if guards::may_expire(config.rules, members, true).is_err() || state.group.offsets.iter().all(|o| o.offset == 0) {
        return None;
    }
    if members == 0 {
        state.acked = [0; PARTITIONS];
    }
    state.group.offsets = [Committed::default(); PARTITIONS];
    state.used.retention += 1;
    store_offsets(state, config)
}
