//! The step function: whether an action is possible, and its effect. The rules are in [`super::guards`], and the
//! budgets in [`super::model`].

mod acknowledge;
mod coordinator;
mod failover;
mod fetch;
mod leader;

use super::action::Action;
use super::bounds::Bound;
use super::state::{FollowUp, Pending, Progress, Record, Stage, State, Transaction, Write};
use crate::rules::Rules;

/// Parameters of the steps.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub bound: Bound,
    pub rules: Rules,
}

impl Config {
    /// The offset of the one transactional record, if its transaction is in the `wanted` state.
    fn transaction(&self, state: &State, wanted: Transaction) -> Option<u8> {
        (state.log.transaction == wanted).then_some((self.bound.records as u8 - 1) / 2)
    }
}

/// Takes a step. None if the action is impossible or changes nothing.
pub fn step(state: &State, action: Action, config: &Config) -> Option<State> {
    let mut next = *state;
    step_into(state, action, config, &mut next).then_some(next)
}

/// Like [`step`], but overwrites `next`.
pub(super) fn step_into(state: &State, action: Action, config: &Config, next: &mut State) -> bool {
    *next = *state;
    apply(next, action, config).map(|()| tidy(next)).is_some() && next != state
}

fn apply(state: &mut State, action: Action, config: &Config) -> Option<()> {
    match action {
        // The share coordinator responds only once its log is committed, including what it has loaded.
        Action::Load { .. } | Action::Store { .. } | Action::Reset { .. } | Action::InitializeAgain
            if !state.coordinator.is_committed() =>
        {
            return None;
        }
        Action::Produce => state.log.end = (state.log.end + config.bound.batch as u8).min(config.bound.records as u8),
        Action::EndTransaction { commit } => {
            config.transaction(state, Transaction::Open).filter(|offset| *offset < state.log.end)?;
            state.log.transaction = if commit { Transaction::Committed } else { Transaction::Aborted };
        }
        Action::Delete { below } => {
            (state.log.start < below && below <= state.log.end).then_some(())?;
            state.log.start = below;
            state.used.deletions += 1;
        }
        Action::Open { member, broker } => leader::open(state, member, broker, config)?,
        Action::Fetch { member, until } => fetch::fetch(state, member, until, config)?,
        Action::Acknowledge { member, offset, kind } => acknowledge::acknowledge(state, member, offset, kind, config)?,
        Action::ReleaseAgain { member, offset } => acknowledge::release_again(state, member, offset, config)?,
        Action::Close { member } => acknowledge::close(state, member, config)?,
        Action::Load { broker } => leader::load(state, broker, config)?,
        Action::Unload { broker } => leader::unload(state, broker)?,
        Action::Skip { broker } => fetch::skip(state, broker, config)?,
        Action::Expire { broker, offset } => acknowledge::expire(state, broker, offset, config)?,
        Action::Misfire { broker, offset } => acknowledge::misfire(state, broker, offset, config)?,
        Action::Elect => leader::elect(state)?,
        Action::Resign { broker } => leader::resign(state, broker)?,
        Action::Store { nth } => coordinator::store(state, nth, config)?,
        Action::Answer { nth } => leader::handle_response(state, nth, false, config)?,
        Action::Fail { nth } => leader::handle_response(state, nth, true, config)?,
        Action::Repeat { nth } => leader::repeat(state, nth, config)?,
        Action::Reset { to } => coordinator::reset(state, to, config)?,
        Action::InitializeAgain => coordinator::initialize_again(state, config),
        Action::InitializeAdded => coordinator::initialize_added(state, config)?,
        Action::Append { nth } => failover::append(state, nth, config)?,
        Action::AppendRead { broker } => failover::append_read(state, broker, config)?,
        Action::Commit => failover::commit(state)?,
        Action::FailOver { keep } => failover::fail_over(state, keep)?,
        Action::LoadFromDeposed { broker } => leader::load_from_deposed(state, broker, config)?,
    }
    Some(())
}

/// Brings equivalent states into one form: forgets what no later step reads, and sorts the writes.
pub(super) fn tidy(state: &mut State) {
    for broker in &mut state.brokers {
        for record in &mut broker.records[..usize::from(broker.start)] {
            if record.entry.stage != Stage::Acquired && record.pending == Pending::No {
                *record = Record::default();
            }
        }
    }
    for write in state.writes.iter_mut().filter(|write| write.progress != Progress::Free && !write.awaited) {
        write.confirms = Default::default();
        if write.sequel != FollowUp::Complete {
            write.member = 0;
        }
        if write.sequel == FollowUp::Nothing && write.progress != Progress::Sent {
            *write = Write::default();
        }
    }
    let used = state.writes.iter().rposition(|write| write.progress != Progress::Free).map_or(0, |last| last + 1);
    state.writes[..used].sort_unstable_by(|a, b| b.cmp(a));
}
