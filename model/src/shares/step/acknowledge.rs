//! The ways in which a lock ends: an acknowledgement, the end of the share session, or its timer.

use super::{Config, leader};
use crate::set::Set;
use crate::shares::action::Acknowledgement;
use crate::shares::guards;
use crate::shares::state::{Entry, FollowUp, Member, Pending, Role, Stage, State, Write};

pub(super) fn acknowledge(
    state: &mut State,
    member: u8,
    offset: u8,
    kind: Acknowledgement,
    config: &Config,
) -> Option<()> {
    let Member { session, given, released } = *state.member(member);
    let id = session.filter(|_| given.contains(offset) && !state.waits(member))?;
    match kind {
        Acknowledgement::Accept => {}
        Acknowledgement::Release => state.used.releases += 1,
        Acknowledgement::Reject => state.used.rejects += 1,
        Acknowledgement::Renew => state.used.renews += 1,
    }
    // Only a renewal that succeeds leaves the record with the member.
    state.member_mut(member).given = given.without(offset);
    let broker = *state.broker(id);
    let is_final = matches!(kind, Acknowledgement::Accept | Acknowledgement::Reject);
    let confirms = if is_final { Set::only(offset) } else { Set::default() };
    let awaited = Write { awaited: true, member, confirms, ..Write::default() };

    if broker.role != Role::Loaded {
        return Some(());
    }
    if offset < broker.start {
        if is_final && guards::stores_passed(config.rules) {
            return leader::send(state, id, Set::default(), Write { sequel: FollowUp::Complete, ..awaited }, config);
        }
        leader::note_confirmed(state, broker.resets, confirms);
        return Some(());
    }
    let (Entry { stage, count }, locks) = (broker.record(offset).entry, broker.locks[usize::from(member)]);
    if stage != Stage::Acquired || guards::acknowledge(config.rules, locks.contains(offset)).is_err() {
        return Some(());
    }
    let stage = match kind {
        Acknowledgement::Accept => Stage::Acknowledged,
        Acknowledgement::Reject => Stage::Archived,
        Acknowledgement::Release => guards::released(config.rules, count, config.bound.limit),
        Acknowledgement::Renew => {
            state.member_mut(member).given = given;
            leader::cancel_timer(state.broker_mut(id), offset, config);
            return Some(());
        }
    };
    if kind == Acknowledgement::Release && config.bound.late_releases {
        state.member_mut(member).released = released.with(offset);
    }
    state.broker_mut(id).locks[usize::from(member)] = locks.without(offset);
    begin_change(state, id, offset, Entry { stage, count });
    let waits = guards::responds_after_write(config.rules);
    if !waits {
        leader::note_confirmed(state, broker.resets, confirms);
    }
    leader::send(state, id, Set::only(offset), Write { sequel: FollowUp::Complete, awaited: waits, ..awaited }, config)
}

/// Changes a record's state, and marks the change as pending so that a failed write can undo it.
fn begin_change(state: &mut State, broker: u8, offset: u8, entry: Entry) {
    let record = state.broker_mut(broker).record_mut(offset);
    (record.entry, record.pending) = (entry, Pending::Timed);
}

/// A late copy of a release arrives. Its session epoch is already used, so the leader rejects it. Without
/// share.session-epoch, the leader releases the record. If the member has acquired the record again in the meantime, it
/// keeps its new lock, because the release was meant for the earlier delivery.
pub(super) fn release_again(state: &mut State, member: u8, offset: u8, config: &Config) -> Option<()> {
    let Member { session, released, .. } = *state.member(member);
    let id = session.filter(|_| released.contains(offset))?;
    state.member_mut(member).released = released.without(offset);
    let broker = state.broker(id);
    if guards::session(config.rules, false).is_err() || broker.holder(offset) != Some(member) {
        return Some(());
    }
    let count = broker.record(offset).entry.count;
    begin_change(state, id, offset, Entry { stage: guards::released(config.rules, count, config.bound.limit), count });
    leader::send(state, id, Set::only(offset), Write { sequel: FollowUp::Complete, member, ..Write::default() }, config)
}

pub(super) fn close(state: &mut State, member: u8, config: &Config) -> Option<()> {
    let id = state.member(member).session?;
    // Closing a session with a broker that no longer leads is part of recovery, so it does not count against the bound.
    state.used.closes += u8::from(state.broker(id).role != Role::Follower);
    *state.member_mut(member) = Member::default();
    state.writes.iter_mut().filter(|write| write.member == member).for_each(|write| write.awaited = false);

    let locks = std::mem::take(&mut state.broker_mut(id).locks[usize::from(member)]);
    if locks.is_empty() {
        return Some(());
    }
    for offset in locks.iter() {
        let broker = state.broker(id);
        let mut entry = guards::closed(config.rules, broker.record(offset).entry.count, config.bound.limit);
        if offset < broker.start {
            entry.stage = Stage::Archived;
        }
        begin_change(state, id, offset, entry);
    }
    leader::send(state, id, locks, Write { sequel: FollowUp::Complete, member, ..Write::default() }, config)
}

pub(super) fn expire(state: &mut State, id: u8, offset: u8, config: &Config) -> Option<()> {
    state.used.expiries += u8::from(!state.is_abandoned(id, offset));
    let broker = state.broker_mut(id);
    match broker.holder(offset) {
        Some(member) => {
            let locks = &mut broker.locks[usize::from(member)];
            *locks = locks.without(offset);
            time_out(state, id, offset, config)
        }
        None => {
            let pending = &mut broker.record_mut(offset).pending;
            (*pending == Pending::Timed).then(|| *pending = Pending::Expired)
        }
    }
}

/// A cancelled timer runs. With the rule it does nothing. A mutant frees the record while its holder keeps the lock,
/// which has not expired.
pub(super) fn misfire(state: &mut State, id: u8, offset: u8, config: &Config) -> Option<()> {
    let broker = state.broker_mut(id);
    broker.cancelled.contains(offset).then(|| broker.cancelled = broker.cancelled.without(offset))?;
    match guards::timer(config.rules, true) {
        Ok(()) => time_out(state, id, offset, config),
        Err(_) => Some(()),
    }
}

/// A timer frees its record at once. The leader also sends a write, but nothing waits for that write, and its failure
/// undoes nothing.
fn time_out(state: &mut State, id: u8, offset: u8, config: &Config) -> Option<()> {
    let broker = state.broker_mut(id);
    let is_deleted = offset < broker.start;
    let entry = &mut broker.record_mut(offset).entry;
    if entry.stage != Stage::Acquired {
        return Some(());
    }
    entry.stage =
        if is_deleted { Stage::Archived } else { guards::released(config.rules, entry.count, config.bound.limit) };
    if entry.stage == Stage::Archived {
        leader::note_finished(state, id, offset);
    } else {
        broker.overlooked = Set::default();
    }
    leader::send(state, id, Set::only(offset), Write { sequel: FollowUp::Advance, ..Write::default() }, config)
}
