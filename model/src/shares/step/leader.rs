//! The life cycle of a leader: it is elected, loads the group's state, writes its changes, and moves its start offset.

use super::{Config, coordinator, failover};
use crate::set::Set;
use crate::shares::guards;
use crate::shares::state::{Broker, Entry, FollowUp, Memory, Pending, Progress, Record, Role, Stage, State, Write};

pub(super) fn elect(state: &mut State) -> Option<()> {
    state.used.elections += 1;
    let (id, epoch) = (state.leader(), state.used.elections);
    (state.broker(id).role == Role::Follower).then(|| *state.broker_mut(id) = Broker::unloaded(epoch))
}

pub(super) fn resign(state: &mut State, id: u8) -> Option<()> {
    (id != state.leader()).then_some(())?;
    drop_state(state, id);
    *state.broker_mut(id) = Broker::default();
    Some(())
}

pub(super) fn open(state: &mut State, member: u8, id: u8, config: &Config) -> Option<()> {
    let broker = state.broker(id);
    (state.member(member).session.is_none() && broker.role != Role::Follower).then_some(())?;
    if broker.role == Role::Loaded && guards::reloads(config.rules, broker.state_epoch, state.stored.state_epoch) {
        drop_state(state, id);
    }
    state.member_mut(member).session = Some(id);
    Some(())
}

/// A leader reads the stored state. This is one step, because a late response would look the same as a leader that does
/// nothing for a while.
pub(super) fn load(state: &mut State, id: u8, config: &Config) -> Option<()> {
    let Broker { role, leader_epoch, .. } = *state.broker(id);
    (role == Role::Unloaded && state.serves(id)).then_some(())?;
    let stored = coordinator::read(state, leader_epoch, config)?;
    if guards::stores_first_start(config.rules) {
        state.stored.start.get_or_insert(state.log.end);
    }
    begin_serving(state, id, Memory { stored, resets: state.used.resets }, config);
    Some(())
}

/// A leader reads the state from a share coordinator that has a successor.
pub(super) fn load_from_deposed(state: &mut State, id: u8, config: &Config) -> Option<()> {
    let Broker { role, leader_epoch, .. } = *state.broker(id);
    (role == Role::Unloaded && state.serves(id)).then_some(())?;
    let memory = failover::read(state, leader_epoch, config)?;
    begin_serving(state, id, memory, config);
    Some(())
}

fn begin_serving(state: &mut State, id: u8, Memory { stored, resets }: Memory, config: &Config) {
    let start = stored.start.unwrap_or(state.log.end);
    let known = stored.entries.iter().rposition(|entry| entry.stage != Stage::Unknown);
    let end = known.map_or(start, |last| last as u8 + 1);
    let (leader_epoch, state_epoch) = (state.broker(id).leader_epoch, stored.state_epoch);
    let mut broker = Broker { role: Role::Loaded, leader_epoch, state_epoch, resets, start, end, ..Broker::default() };
    for offset in start..end {
        let entry = match stored.entries[usize::from(offset)] {
            Entry { stage: Stage::Unknown, count } => Entry { stage: guards::gap(config.rules), count },
            entry => entry,
        };
        *broker.record_mut(offset) = Record { entry, pending: Pending::No, delivered: entry.count };
    }
    *state.broker_mut(id) = broker;
    advance(state, id, Set::default(), config);
}

pub(super) fn unload(state: &mut State, id: u8) -> Option<()> {
    (state.broker(id).role == Role::Loaded && !state.serves(id)).then_some(())?;
    state.used.reloads += 1;
    drop_state(state, id);
    Some(())
}

/// A leader drops its state. Its writes stay in flight, and a member that waits for one of them still gets the
/// response.
fn drop_state(state: &mut State, id: u8) {
    *state.broker_mut(id) = Broker::unloaded(state.broker(id).leader_epoch);
    state.writes.iter_mut().filter(|write| write.broker() == id).for_each(|write| write.sequel = FollowUp::Nothing);
}

/// Sends a write of these offsets. None if the bound has no room for it.
pub(super) fn send(state: &mut State, id: u8, offsets: Set, write: Write, config: &Config) -> Option<()> {
    let Broker { leader_epoch, state_epoch, resets, start, records, .. } = *state.broker(id);
    let entry = |nth: usize| if offsets.contains(nth as u8) { records[nth].entry } else { Entry::default() };
    let entries = std::array::from_fn(entry);
    *free_place(state, config)? =
        Write { progress: Progress::Sent, leader_epoch, state_epoch, resets, start, entries, ..write };
    Some(())
}

fn free_place<'a>(state: &'a mut State, config: &Config) -> Option<&'a mut Write> {
    state.writes[..config.bound.writes as usize].iter_mut().find(|place| place.progress == Progress::Free)
}

pub(super) fn repeat(state: &mut State, nth: u8, config: &Config) -> Option<()> {
    let write = state.writes[usize::from(nth)];
    (write.progress == Progress::Sent).then_some(())?;
    *free_place(state, config)? = Write { sequel: FollowUp::Nothing, awaited: false, ..write };
    state.used.late += 1;
    Some(())
}

/// A leader receives the share coordinator's response to a write or, if the write `fails`, an error.
pub(super) fn handle_response(state: &mut State, nth: u8, fails: bool, config: &Config) -> Option<()> {
    let write = std::mem::take(&mut state.writes[usize::from(nth)]);
    (write.progress != Progress::Free && (fails || write.progress != Progress::Sent)).then_some(())?;
    state.used.failures += u8::from(fails);
    let (id, is_stored) = (write.broker(), !fails && write.progress == Progress::Stored);
    if is_stored {
        note_confirmed(state, write.resets, write.confirms);
    }
    match write.sequel {
        FollowUp::Nothing => {}
        FollowUp::Advance => advance(state, id, write.offsets(), config),
        FollowUp::Complete if !fails && !is_stored => drop_state(state, id),
        FollowUp::Complete if is_stored || !guards::undoes(config.rules) => commit(state, &write, config),
        FollowUp::Complete => undo(state, &write, config),
    }
    Some(())
}

fn commit(state: &mut State, write: &Write, config: &Config) {
    let broker = state.broker_mut(write.broker());
    for offset in write.offsets().iter() {
        if std::mem::take(&mut broker.record_mut(offset).pending) == Pending::Timed {
            cancel_timer(broker, offset, config);
        }
    }
    advance(state, write.broker(), write.offsets(), config);
}

fn undo(state: &mut State, write: &Write, config: &Config) {
    let id = write.broker();
    for offset in write.offsets().iter() {
        let broker = state.broker_mut(id);
        let record = broker.record_mut(offset);
        let expired = std::mem::take(&mut record.pending) == Pending::Expired;
        record.entry.stage = guards::undone(config.rules, record.entry.count, config.bound.limit, expired);
        if record.entry.stage == Stage::Archived {
            note_finished(state, id, offset);
        } else if !expired {
            let locks = &mut broker.locks[usize::from(write.member)];
            *locks = locks.with(offset);
        }
    }
    if guards::advances_unwritten(config.rules) {
        advance(state, id, Set::default(), config);
    }
}

pub(super) fn cancel_timer(broker: &mut Broker, offset: u8, config: &Config) {
    if config.bound.late_timers {
        broker.cancelled = broker.cancelled.with(offset);
    }
}

/// Moves the start offset past the finished records. `changed` has the offsets whose state has just changed.
pub(super) fn advance(state: &mut State, id: u8, changed: Set, config: &Config) {
    let broker = state.broker_mut(id);
    let from = guards::advance_from(config.rules, broker.start, changed.iter().next().unwrap_or(broker.start));
    let stays = |offset: &u8| {
        let record = broker.record(*offset);
        !guards::passes(config.rules, record.entry.stage, record.pending)
    };
    let start = (from..broker.end).find(stays).unwrap_or(broker.end);
    if start > from {
        let before = std::mem::replace(&mut broker.start, start);
        state.history.regressed |= start < before;
    }
}

/// Notes in the invariants' history that a leader has archived a record without an acknowledgement. A leader whose
/// state predates the last reset does not count.
pub(super) fn note_finished(state: &mut State, id: u8, offset: u8) {
    if state.broker(id).resets == state.used.resets {
        state.history.finished = state.history.finished.with(offset);
    }
}

/// Notes in the invariants' history that these offsets were confirmed to a member. `resets` is the number of resets
/// before the leader loaded its state: a confirmation from before the last reset does not count.
pub(super) fn note_confirmed(state: &mut State, resets: u8, offsets: Set) {
    if resets == state.used.resets {
        state.history.confirmed = state.history.confirmed.union(offsets);
    }
}
