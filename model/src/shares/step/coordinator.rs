//! The share coordinator: it stores what leaders write, and what an administrator resets.

use super::Config;
use crate::shares::guards;
use crate::shares::state::{Entry, History, Progress, Stage, State, Stored};

/// ReadShareGroupState. None if it is refused.
pub(super) fn read(state: &mut State, leader_epoch: u8, config: &Config) -> Option<Stored> {
    let stored = &mut state.stored;
    (!stored.is_missing).then_some(())?;
    guards::leader_epoch(config.rules, stored.leader_epoch, leader_epoch).ok()?;
    stored.leader_epoch = guards::epoch_after_read(config.rules, stored.leader_epoch, leader_epoch);
    Some(*stored)
}

/// WriteShareGroupState.
pub(super) fn store(state: &mut State, nth: u8, config: &Config) -> Option<()> {
    let State { writes, stored, history, used, .. } = state;
    let (write, rules) = (&mut writes[usize::from(nth)], config.rules);
    (write.progress == Progress::Sent).then_some(())?;
    let verdict = guards::leader_epoch(rules, stored.leader_epoch, write.leader_epoch).and(guards::state_epoch(
        rules,
        stored.state_epoch,
        write.state_epoch,
    ));
    if verdict.is_err() {
        write.progress = Progress::Fenced;
        return Some(());
    }
    write.progress = Progress::Stored;

    let start = guards::stored_start(rules, stored.start, write.start);
    history.regressed |= stored.start.replace(start) > Some(start);
    for ((offset, entry), sent) in (0..).zip(&mut stored.entries).zip(write.entries) {
        if offset < start {
            *entry = Entry::default();
        } else if sent.stage != Stage::Unknown {
            *entry = guards::merged(rules, *entry, sent);
        }
        if sent.stage.is_final() && write.resets == used.resets {
            history.finished = history.finished.with(offset);
        }
    }
    Some(())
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
