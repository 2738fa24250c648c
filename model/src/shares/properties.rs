//! The registry's invariants, as predicates over a state.

use bellwether_trace::Invariant;

use super::bounds::Bound;
use super::state::{Broker, Progress, RECORDS, Role, Stage, State};
use crate::set::Set;

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
#[inline(always)]
pub fn holds(invariant: Invariant, state: &State, bound: &Bound) -> bool {
    let (history, brokers) = (&state.history, &state.brokers);
    match invariant {
        Invariant::ShareOneHolder => brokers.iter().all(|broker| broker.locks[0].both(broker.locks[1]).is_empty()),
        Invariant::ShareConfirmedFinal => !history.repeated,
        Invariant::ShareNothingSkipped => skipped(state).is_empty(),
        Invariant::ShareStartForward => !history.regressed,
        Invariant::ShareLockHasTimer => brokers.iter().all(has_timers),
        Invariant::ShareWithinLimits => brokers.iter().all(|broker| is_within_limits(broker, bound)),
        Invariant::ShareNoDirtyRead => !history.dirty,
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::ShareConvergence => true,
        Invariant::ShareAllConfirmed => history.confirmed == Set::all(bound.records as usize),
        Invariant::ShareLimitReached => {
            let is_spent = |offset| state.stored.entries[usize::from(offset)].stage == Stage::Archived;
            state.used.rejects == 0 && (state.log.start..RECORDS as u8).any(is_spent)
        }
        Invariant::ShareFormerLeaderRepeats => history.repeated_by_former,
        // Other models' invariants count as true. An invariant of this model that lacks a predicate is always false, so
        // the omission is noticed.
        _ => invariant.model() != super::NAME,
    }
}

/// The offsets that the group still has to finish.
pub fn unfinished(state: &State) -> Set {
    let owed: Set = (state.history.owed.max(state.log.start)..state.log.end).collect();
    owed.minus(state.history.finished)
}

/// The unfinished offsets that will not be delivered any more: they are below the start offset, or stored as final. The
/// current leader's own start offset counts too, while the leader serves a member.
pub fn skipped(state: &State) -> Set {
    let leader = state.broker(state.leader());
    let served = (leader.role == Role::Loaded && state.serves(state.leader())).then_some(leader.start);
    let start = state.stored.start.max(served).unwrap_or(0);
    let is_behind = |offset: &u8| *offset < start || state.stored.entries[usize::from(*offset)].stage.is_final();
    unfinished(state).iter().filter(is_behind).collect()
}

fn has_timers(broker: &Broker) -> bool {
    (0..RECORDS as u8)
        .all(|offset| broker.record(offset).entry.stage != Stage::Acquired || broker.holder(offset).is_some())
}

fn is_within_limits(broker: &Broker, bound: &Bound) -> bool {
    broker.records.iter().all(|record| u32::from(record.delivered) <= bound.limit)
        && u32::from(broker.end - broker.start) < bound.window + bound.batch
}

/// Whether every record is produced and finished, and no write is in flight.
pub fn settled(state: &State, bound: &Bound) -> bool {
    u32::from(state.log.end) == bound.records
        && unfinished(state).is_empty()
        && state.writes[0].progress == Progress::Free
}
