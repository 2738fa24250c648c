//! The share coordinator: it stores what leaders write, and what an administrator resets.

use super::Config;
use crate::set::Set;
use crate::shares::guards;
use crate::shares::state::{Batch, Entry, History, Progress, Stage, State, Stored, Write};

/// ReadShareGroupState. None if it is refused.
pub(super) fn read(state: &mut State, leader_epoch: u8, config: &Config) -> Option<Stored> {
    state.stored = after_read(state.stored, leader_epoch, config)?;
    state.coordinator.was_read = config.bound.failovers > 0;
    Some(state.stored)
}

/// The stored state after a read. None if the read is refused.
pub(super) fn after_read(stored: Stored, leader_epoch: u8, config: &Config) -> Option<Stored> {
    (!stored.is_missing).then_some(())?;
    guards::leader_epoch(config.rules, stored.leader_epoch, leader_epoch).ok()?;
    Some(Stored { leader_epoch: guards::epoch_after_read(config.rules, stored.leader_epoch, leader_epoch), ..stored })
}

/// WriteShareGroupState.
pub(super) fn store(state: &mut State, nth: u8, config: &Config) -> Option<()> {
    let write = Some(&state.writes[usize::from(nth)]).filter(|write| write.progress == Progress::Sent)?;
    state.writes[usize::from(nth)].progress = match batch_for(state, write, config) {
        Some(batch) => {
            commit(state, batch);
            Progress::Stored
        }
        None => Progress::Fenced,
    };
    Some(())
}

/// What the coordinator appends for a write. None if the write is fenced.
pub(super) fn batch_for(state: &State, write: &Write, config: &Config) -> Option<Batch> {
    let (mut stored, rules) = (state.appended(), config.rules);
    guards::leader_epoch(rules, stored.leader_epoch, write.leader_epoch).ok()?;
    guards::state_epoch(rules, stored.state_epoch, write.state_epoch).ok()?;

    let start = guards::stored_start(rules, stored.start, write.start);
    stored.start = Some(start);
    let mut finished = Set::default();
    for ((offset, entry), sent) in (0..).zip(&mut stored.entries).zip(write.entries) {
        if offset < start {
            *entry = Entry::default();
        } else if sent.stage != Stage::Unknown {
            *entry = guards::merged(rules, *entry, sent);
        }
        if sent.stage.is_final() && write.resets == state.used.resets {
            finished = finished.with(offset);
        }
    }
    Some(Batch { stored, finished })
}

pub(super) fn commit(state: &mut State, batch: Batch) {
    state.history.regressed |= batch.stored.start < state.stored.start;
    state.history.finished = state.history.finished.union(batch.finished);
    state.stored = batch.stored;
}

/// AlterShareGroupOffsets at the group coordinator, together with the InitializeShareGroupState that it causes. No
/// leader is told.
pub(super) fn reset(state: &mut State, to: u8, config: &Config) -> Option<()> {
    (to <= state.log.end).then_some(())?;
    guards::reset(config.rules, state.members.iter().any(|member| member.session.is_some())).ok()?;
    let state_epoch = guards::epoch_after_reset(config.rules, state.stored.state_epoch);
    state.stored =
        Stored { is_missing: false, state_epoch, start: Some(to), entries: Default::default(), ..state.stored };
    state.history = History { owed: to, finished: Default::default(), confirmed: Default::default(), ..state.history };
    state.used.resets += 1;
    Some(())
}

/// The first InitializeShareGroupState for a partition that was added to the topic. Records may have come before it.
pub(super) fn initialize_added(state: &mut State, config: &Config) -> Option<()> {
    std::mem::take(&mut state.stored.is_missing).then(|| state.stored.start = guards::added_start(config.rules))
}

/// A late copy of the last InitializeShareGroupState arrives. Only without share.initialize-once does it replace the
/// stored state.
pub(super) fn initialize_again(state: &mut State, config: &Config) {
    state.used.initialized_again = true;
    if guards::initialize(config.rules, false).is_ok() {
        let start = (state.used.resets > 0 || !config.bound.latest || config.bound.added).then_some(state.history.owed);
        state.history.regressed |= start.is_some() && start < state.stored.start;
        state.stored = Stored { start, entries: Default::default(), ..state.stored };
    }
}
