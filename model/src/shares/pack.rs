//! Packs states into bytes.

use super::state::{
    Batch, Broker, Coordinator, Entry, FollowUp, History, Log, Member, Memory, Pending, Progress, Record, Role, Stage,
    State, Stored, Transaction, Used, Write,
};
use crate::nibbles::{self, Visit, code};

/// An upper limit on the numbers in one state.
const NUMBERS: usize = 208;

#[inline(always)]
fn optional(v: &mut impl Visit, value: &mut Option<u8>) {
    let mut n = value.map_or(0, |n| n + 1);
    v.number(&mut n);
    *value = n.checked_sub(1);
}

#[inline(always)]
fn entry(v: &mut impl Visit, entry: &mut Entry) {
    code!(v, entry.stage, Stage);
    if entry.stage != Stage::Unknown {
        v.number(&mut entry.count);
    }
}

#[inline(always)]
fn broker(v: &mut impl Visit, broker: &mut Broker) {
    let Broker { role, leader_epoch, state_epoch, resets, start, end, records, locks, cancelled, overlooked } = broker;
    code!(v, *role, Role);
    v.number(leader_epoch);
    if *role != Role::Loaded {
        return;
    }
    for n in [state_epoch, resets, start, end] {
        v.number(n);
    }
    for Record { entry: known, pending, delivered } in records {
        entry(v, known);
        if known.stage != Stage::Unknown {
            code!(v, *pending, Pending);
            v.number(delivered);
        }
    }
    locks.iter_mut().chain([cancelled, overlooked]).for_each(|set| v.set(set));
}

#[inline(always)]
fn write(v: &mut impl Visit, write: &mut Write) {
    let Write { progress, leader_epoch, state_epoch, resets, start, entries, sequel, awaited, member, confirms } =
        write;
    code!(v, *progress, Progress);
    if *progress == Progress::Free {
        return;
    }
    for n in [leader_epoch, state_epoch, resets, start, member] {
        v.number(n);
    }
    entries.iter_mut().for_each(|sent| entry(v, sent));
    code!(v, *sequel, FollowUp);
    v.flag(awaited);
    v.set(confirms);
}

#[inline(always)]
fn stored(v: &mut impl Visit, stored: &mut Stored) {
    let Stored { is_missing, leader_epoch, state_epoch, start, entries } = stored;
    v.flag(is_missing);
    v.number(leader_epoch);
    v.number(state_epoch);
    optional(v, start);
    entries.iter_mut().for_each(|each| entry(v, each));
}

#[inline(always)]
fn coordinator(v: &mut impl Visit, coordinator: &mut Coordinator) {
    let Coordinator { batches, uncommitted, deposed, was_read } = coordinator;
    v.number(uncommitted);
    for Batch { stored: after, finished } in &mut batches[..usize::from(*uncommitted)] {
        stored(v, after);
        v.set(finished);
    }
    v.flag(was_read);
    let mut has_deposed = deposed.0.is_some();
    v.flag(&mut has_deposed);
    if has_deposed {
        let Memory { stored: known, resets } = deposed.0.get_or_insert_default();
        stored(v, known);
        v.number(resets);
    }
}

#[inline(always)]
fn visit(v: &mut impl Visit, state: &mut State) {
    let State { log, members, brokers, writes, stored: committed, history, used, coordinator: share_coordinator } =
        state;
    let Log { start, end, transaction } = log;
    v.number(start);
    v.number(end);
    code!(v, *transaction, Transaction);
    for Member { session, given, released } in members {
        optional(v, session);
        v.set(given);
        v.set(released);
    }
    brokers.iter_mut().for_each(|each| broker(v, each));
    writes.iter_mut().for_each(|each| write(v, each));
    stored(v, committed);
    coordinator(v, share_coordinator);

    let History { owed, finished, confirmed, repeated, repeated_by_former, regressed, dirty } = history;
    v.number(owed);
    v.set(finished);
    v.set(confirmed);
    let Used {
        releases,
        rejects,
        renews,
        expiries,
        closes,
        elections,
        reloads,
        failures,
        late,
        resets,
        deletions,
        initialized_again,
        failovers,
    } = used;
    for flag in [repeated, repeated_by_former, regressed, dirty, initialized_again] {
        v.flag(flag);
    }
    for n in
        [releases, rejects, renews, expiries, closes, elections, reloads, failures, late, resets, deletions, failovers]
    {
        v.number(n);
    }
}

/// Packs a state.
pub fn pack(state: &State, out: &mut Vec<u8>) {
    nibbles::write::<NUMBERS>(out, |write| visit(write, &mut { *state }));
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8]) -> State {
    nibbles::read::<NUMBERS, _>(bytes, |read, state| visit(read, state))
}
