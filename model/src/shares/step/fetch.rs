//! A leader hands out records.

use super::{Config, leader};
use crate::set::Set;
use crate::shares::guards;
use crate::shares::state::{Broker, Entry, Role, Stage, State, Transaction};

/// Where the next fetch begins: at the first record that can be acquired again, or else at the first new one.
fn next_offset(broker: &Broker, config: &Config) -> u8 {
    let is_free = |offset: &u8| {
        let record = broker.record(*offset);
        guards::acquire(config.rules, record.entry.stage, record.pending) && !broker.overlooked.contains(*offset)
    };
    (broker.start..broker.end).find(is_free).unwrap_or(broker.end)
}

fn has_room(broker: &Broker, redelivers: bool, config: &Config) -> bool {
    guards::extend(config.rules, u32::from(broker.end - broker.start), config.bound.window, redelivers)
}

/// A member fetches, and the leader reads its log up to `until`. The leader acquires the records that are Available or
/// new, and archives aborted ones. Acquisitions are not written to the share coordinator.
pub(super) fn fetch(state: &mut State, member: u8, until: u8, config: &Config) -> Option<()> {
    let id = state.member(member).session.filter(|id| state.broker(*id).role == Role::Loaded)?;
    let before = *state.broker(id);
    let from = next_offset(&before, config);
    if state.waits(member) || from < state.log.start {
        return None;
    }
    let redelivers = from < before.end;
    if !redelivers && !guards::returns_to_released(config.rules) {
        let is_released = |offset: &u8| before.record(*offset).entry.stage == Stage::Available;
        state.broker_mut(id).overlooked = (before.start..before.end).filter(is_released).collect();
    }
    let readable = guards::readable(config.rules, state.log.end, config.transaction(state, Transaction::Open));
    let (until, batch) = (until.min(readable), config.bound.batch as u8);
    if until <= from || !redelivers && !has_room(&before, false, config) {
        return Some(());
    }

    let (mut archived, mut after_gap) = (false, false);
    // The log is read in whole batches, so the read may begin below `from`.
    for offset in guards::first_of_batch(config.rules, from - from % batch, before.start)..until {
        let (record, begins_batch) = (*before.record(offset), offset % batch == 0);
        after_gap &= !begins_batch;
        if offset >= before.end {
            // The window is checked once for each batch, so a fetch may exceed it to finish a batch.
            if (begins_batch || offset == before.end) && !has_room(state.broker(id), redelivers, config) {
                break;
            }
            state.broker_mut(id).end = offset + 1;
        } else if offset >= before.start && !guards::acquire(config.rules, record.entry.stage, record.pending) {
            if after_gap && !guards::clips_gap(config.rules) {
                deliver(state, id, member, offset, config);
            }
            continue;
        } else {
            // A known record that was never delivered is part of a gap in the loaded state.
            after_gap |= record.entry.count == 0;
        }
        if guards::archives(config.rules, config.transaction(state, Transaction::Aborted) == Some(offset)) {
            state.broker_mut(id).record_mut(offset).entry = Entry { stage: Stage::Archived, count: 1 };
            leader::note_finished(state, id, offset);
            archived = true;
        } else {
            let record = state.broker_mut(id).record_mut(offset);
            record.entry = Entry { stage: Stage::Acquired, count: record.entry.count + 1 };
            record.delivered += 1;
            deliver(state, id, member, offset, config);
        }
    }
    if archived && guards::advances_unwritten(config.rules) {
        leader::advance(state, id, Set::default(), config);
    }
    Some(())
}

/// Locks a record for a member, and gives it to the member.
fn deliver(state: &mut State, broker: u8, member: u8, offset: u8, config: &Config) {
    let locks = &mut state.broker_mut(broker).locks[usize::from(member)];
    *locks = locks.with(offset);
    state.member_mut(member).given = state.member(member).given.with(offset);

    let is_current = broker == state.leader();
    let dirty = [Transaction::Open, Transaction::Aborted].map(|status| config.transaction(state, status));
    let history = &mut state.history;
    history.dirty |= dirty.contains(&Some(offset));
    if history.confirmed.contains(offset) {
        history.repeated |= is_current;
        history.repeated_by_former |= !is_current;
    }
    if state.used.resets == 0 {
        history.owed = history.owed.min(offset);
    }
}

/// A leader learns of a deletion only when a fetch fails with OFFSET_OUT_OF_RANGE. Locked records keep their locks.
pub(super) fn skip(state: &mut State, id: u8, config: &Config) -> Option<()> {
    let (broker, log_start) = (state.broker(id), state.log.start);
    let from = next_offset(broker, config);
    let fetches = broker.role == Role::Loaded && (from < broker.end || has_room(broker, false, config));
    (fetches && state.serves(id) && from < log_start).then_some(())?;

    let broker = state.broker_mut(id);
    broker.start = guards::after_deletion(config.rules, broker.start, log_start);
    broker.end = broker.end.max(broker.start);
    if guards::advances_unwritten(config.rules) {
        leader::advance(state, id, Set::default(), config);
    }
    Some(())
}
