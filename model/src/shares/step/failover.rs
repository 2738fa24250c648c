//! The share coordinator's log: appends that are not committed yet, failovers, and what a deposed coordinator says.
//!
//! Every response waits until the coordinator's log is committed, so the steps in [`super::coordinator`] append and
//! commit at once. The appends here get no response. Their sender tries again, or gives up.

use bellwether_trace::Rule;

use super::{Config, coordinator};
use crate::coordinator_log::Deposed;
use crate::shares::guards;
use crate::shares::state::{Batch, Memory, Progress, Role, State, Stored};

/// The share coordinator appends a write, which stays in flight.
pub(super) fn append(state: &mut State, nth: u8, config: &Config) -> Option<()> {
    let write = Some(&state.writes[usize::from(nth)]).filter(|write| write.progress == Progress::Sent)?;
    let batch = coordinator::batch_for(state, write, config)?;
    append_change(state, batch)
}

/// The share coordinator appends the epoch of a leader that reads the state.
pub(super) fn append_read(state: &mut State, id: u8, config: &Config) -> Option<()> {
    (state.broker(id).role == Role::Unloaded && state.serves(id)).then_some(())?;
    let stored = coordinator::after_read(state.appended(), state.broker(id).leader_epoch, config)?;
    append_change(state, Batch { stored, ..Batch::default() })
}

/// Leaves out a batch that changes nothing, because it makes no difference whether that survives.
fn append_change(state: &mut State, batch: Batch) -> Option<()> {
    (batch.stored != state.appended()).then_some(())?;
    state.coordinator.log().append(batch)
}

pub(super) fn commit(state: &mut State) -> Option<()> {
    let batch = state.coordinator.log().commit()?;
    coordinator::commit(state, batch);
    Some(())
}

pub(super) fn fail_over(state: &mut State, keep: u8) -> Option<()> {
    let has_leader_epoch = state.coordinator.was_read || state.stored.leader_epoch > 0;
    // Otherwise every read would wait for a commit, so the deposed coordinator can be forgotten.
    let responds = state.coordinator.is_committed() && has_leader_epoch;
    state.coordinator.deposed = Deposed(responds.then_some(Memory { stored: state.stored, resets: state.used.resets }));
    state.coordinator.log().fail_over(keep)?;
    state.used.failovers += 1;
    Some(())
}

/// ReadShareGroupState at the deposed coordinator. None if loading needs a record, which it cannot commit.
pub(super) fn read(state: &State, leader_epoch: u8, config: &Config) -> Option<Memory> {
    let memory = *state.coordinator.deposed.responds_without(config.rules, Rule::ShareReadCurrent)?;
    let Stored { leader_epoch: known_epoch, start, .. } = memory.stored;
    let stores_start = start.is_none() && guards::stores_first_start(config.rules);
    (!guards::read_appends(config.rules, leader_epoch != known_epoch) && !stores_start).then_some(memory)
}
