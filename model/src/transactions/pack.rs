//! Packs states into bytes.

use super::action::Config;
use super::state::{
    Attempt, Guard, Message, MessageKind, Partition, Phase, Producer, RecordStatus, ReportedOutcome, Stage, State, Txn,
    Used,
};
use crate::nibbles::{self, Visit, code};

/// An upper limit on the numbers in one state.
const NUMBERS: usize = 144;

#[inline(always)]
fn txn(v: &mut impl Visit, t: &mut Txn) {
    code!(v, t.phase, Phase);
    v.number(&mut t.epoch);
    v.set(&mut t.partitions);
}

#[inline(always)]
fn producer(v: &mut impl Visit, p: &mut Producer) {
    code!(v, p.stage, Stage);
    if matches!(p.stage, Stage::Out | Stage::Starting) {
        return;
    }
    let Producer { stage: _, epoch, fresh, position, attempt, added, displaced: _, aborted: _ } = p;
    v.number(epoch);
    let mut both = *position << 2 | u8::from(*fresh);
    v.number(&mut both);
    (*position, *fresh) = (both >> 2, both & 1 != 0);
    let mut both = added.0 << 2 | *attempt;
    v.number(&mut both);
    (added.0, *attempt) = (both >> 2, both & 3);
}

#[inline(always)]
fn partition(v: &mut impl Visit, Partition { epoch, coordinator, seen }: &mut Partition) {
    v.number(epoch);
    v.number(coordinator);
    v.number(seen);
}

#[inline(always)]
fn attempt(v: &mut impl Visit, a: &mut Attempt) {
    let mut both = a.input << 1 | u8::from(a.used);
    v.number(&mut both);
    (a.input, a.used) = (both >> 1, both & 1 != 0);
    if !a.used {
        return;
    }
    let mut records = (a.records[0] as u8) << 2 | a.records[1] as u8;
    v.number(&mut records);
    a.records = [RecordStatus::from_code(records >> 2), RecordStatus::from_code(records & 3)];
    let mut both = a.acked.0 << 2 | a.told as u8;
    v.number(&mut both);
    (a.acked.0, a.told) = (both >> 2, ReportedOutcome::from_code(both & 3));
}

#[inline(always)]
fn message(v: &mut impl Visit, l: &mut Message) {
    code!(v, l.kind, MessageKind);
    if l.kind == MessageKind::Nothing {
        return;
    }
    let Message { kind: _, epoch, partition, attempt, commit, coordinator, guard } = l;
    v.number(epoch);
    let mut both = *attempt << 2 | *partition << 1 | u8::from(*commit);
    v.number(&mut both);
    (*attempt, *partition, *commit) = (both >> 2, both >> 1 & 1, both & 1 != 0);
    v.number(coordinator);
    code!(v, *guard, Guard);
}

#[inline(always)]
pub(super) fn visit(v: &mut impl Visit, s: &mut State, config: &Config) {
    txn(v, &mut s.txn);
    let mut same = s.logged == s.txn;
    let mut is_rare = s.appended_len > 0
        || s.lost.is_some()
        || s.deposed.0.is_some()
        || s.has_late_marker
        || config.offset_commits > 0;
    two_flags(v, &mut is_rare, &mut same);
    if same {
        s.logged = s.txn;
    } else {
        txn(v, &mut s.logged);
    }
    v.set(&mut s.unmarked);
    v.number(&mut s.coordinator);
    s.producers.iter_mut().for_each(|p| producer(v, p));
    s.partitions.iter_mut().for_each(|p| partition(v, p));
    s.attempts.iter_mut().for_each(|a| attempt(v, a));
    s.late.iter_mut().for_each(|l| message(v, l));
    let mut both = u8::from(s.reader.waits) << 1 | u8::from(s.reader.open);
    v.number(&mut both);
    (s.reader.waits, s.reader.open) = (both & 2 != 0, both & 1 != 0);
    v.set(&mut s.reader.aborted);
    v.number(&mut s.offset);
    s.outputs.iter_mut().for_each(|n| v.number(n));
    v.number(&mut s.newest);
    let mut flags = u8::from(s.zombie) << 2 | u8::from(s.dirty) << 1 | u8::from(s.regressed);
    v.number(&mut flags);
    (s.zombie, s.dirty, s.regressed) = (flags & 4 != 0, flags & 2 != 0, flags & 1 != 0);
    let Used { overlaps, crashes, aborts, timeouts, failovers, late, expiries, bumps: _ } = &mut s.used;
    for n in [overlaps, crashes, aborts, timeouts, failovers, late, expiries] {
        v.number(n);
    }
    if config.epochs.bump_or_run_out() {
        bumps_and_ids(v, s, config);
    }
    if is_rare {
        rare(v, s);
    }
}

#[inline(always)]
fn two_flags(v: &mut impl Visit, first: &mut bool, second: &mut bool) {
    let mut both = u8::from(*first) << 1 | u8::from(*second);
    v.number(&mut both);
    (*first, *second) = (both & 2 != 0, both & 1 != 0);
}

/// The fields that only the keys `bumps` and `max-epoch` bring into use.
#[inline(always)]
fn bumps_and_ids(v: &mut impl Visit, s: &mut State, config: &Config) {
    v.flag(&mut s.falsely_fenced);
    v.number(&mut s.used.bumps);
    for txn in [&mut s.txn, &mut s.logged] {
        two_flags(v, &mut txn.has_next_id, &mut txn.has_previous_id);
        v.number(&mut txn.previous_epoch);
    }
    for producer in &mut s.producers {
        v.number(&mut producer.epoch);
        two_flags(v, &mut producer.displaced, &mut producer.aborted);
    }
    if config.epochs.max > 0 {
        s.attempts.iter_mut().for_each(|attempt| v.number(&mut attempt.id));
        s.later_ids.as_flattened_mut().iter_mut().for_each(|p| partition(v, p));
    }
}

/// The fields that only the keys `deposed` and `offset-commits`, or the lack of txn.load-committed, bring into use.
fn rare(v: &mut impl Visit, s: &mut State) {
    v.number(&mut s.pending_offset);
    v.flag(&mut s.has_late_marker);
    v.number(&mut s.appended_len);
    s.appended[..usize::from(s.appended_len)].iter_mut().for_each(|t| record(v, t));
    optional(v, &mut s.lost, record);
    optional(v, &mut s.deposed.0, |v, memory| {
        optional(v, &mut memory.txn, record);
        memory.markers.iter_mut().for_each(|marker| message(v, marker));
    });
}

fn record(v: &mut impl Visit, t: &mut Txn) {
    txn(v, t);
    two_flags(v, &mut t.has_next_id, &mut t.has_previous_id);
    v.number(&mut t.previous_epoch);
}

fn optional<V: Visit, T: Default>(v: &mut V, value: &mut Option<T>, visit: impl FnOnce(&mut V, &mut T)) {
    let mut is_some = value.is_some();
    v.flag(&mut is_some);
    if is_some {
        visit(v, value.get_or_insert_default());
    }
}

/// Packs a state.
pub fn pack(state: &State, config: &Config, out: &mut Vec<u8>) {
    nibbles::write::<NUMBERS>(out, |write| visit(write, &mut { *state }, config));
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8], config: &Config) -> State {
    nibbles::read::<NUMBERS, _>(bytes, |read, state| visit(read, state, config))
}
