//! Packs states into bytes.

use super::action::Config;
use super::state::{
    Batch, Client, Committed, DeposedGroup, DeposedOffsets, Group, Member, Phase, Reply, ReplyKind, Request,
    RequestKind, Stage, State, Status,
};
use crate::nibbles::{self, Visit, code};

/// An upper limit on the numbers in one state.
const NUMBERS: usize = 576;

#[inline(always)]
fn member(v: &mut impl Visit, m: &mut Member, consumer: bool) {
    v.flag(&mut m.present);
    if !m.present {
        return;
    }
    v.set(&mut m.assigned);
    if consumer {
        v.number(&mut m.epoch);
        v.number(&mut m.previous);
        v.set(&mut m.revoking);
        let mut both = (m.status as u8) << 1 | u8::from(m.away);
        v.number(&mut both);
        (m.status, m.away) = (Status::from_code(both >> 1), both & 1 != 0);
    } else {
        let mut both = u8::from(m.joined) << 1 | u8::from(m.synced);
        v.number(&mut both);
        (m.joined, m.synced) = (both & 2 != 0, both & 1 != 0);
    }
}

#[inline(always)]
fn group(v: &mut impl Visit, g: &mut Group, config: &Config) {
    v.number(&mut g.epoch);
    for m in &mut g.members[..config.members as usize] {
        member(v, m, config.consumer);
        if config.consumer && config.records > 0 && m.present {
            m.since[..config.partitions as usize].iter_mut().for_each(|epoch| v.number(epoch));
        }
    }
    if config.consumer {
        v.number(&mut g.target_epoch);
        g.target[..config.partitions as usize].iter_mut().for_each(|to| v.number(to));
        g.partition_epoch[..config.partitions as usize].iter_mut().for_each(|e| v.number(e));
        if config.instances > 0 {
            v.set(&mut g.replaced);
        }
    } else {
        code!(v, g.phase, Phase);
        v.flag(&mut g.initial);
        v.number(&mut g.leader);
        v.number(&mut g.skipped);
    }
    if config.records > 0 {
        for Committed { offset, by, epoch } in &mut g.offsets[..config.partitions as usize] {
            v.number(offset);
            v.number(by);
            v.number(epoch);
        }
    }
}

#[inline(always)]
fn client(v: &mut impl Visit, c: &mut Client, config: &Config) {
    code!(v, c.stage, Stage);
    code!(v, c.late.kind, RequestKind);
    if c.late.kind != RequestKind::Nothing {
        let Request { epoch, set, offset, .. } = &mut c.late;
        v.number(epoch);
        // The mark of a heartbeat without a report needs more than four bits.
        byte(v, &mut set.0);
        v.number(offset);
    }
    if matches!(c.stage, Stage::Out | Stage::Gone) {
        return;
    }
    v.number(&mut c.epoch);
    v.set(&mut c.owned);
    v.set(if config.consumer { &mut c.given } else { &mut c.list });
    code!(v, c.reply.said, ReplyKind);
    if c.reply.said != ReplyKind::Nothing {
        let Reply { said: _, wait, epoch, set } = &mut c.reply;
        v.number(wait);
        v.number(epoch);
        v.set(set);
    }
    if config.records > 0 {
        v.set(&mut c.resumed);
        v.set(&mut c.cleared);
        c.positions[..config.partitions as usize].iter_mut().for_each(|p| v.number(p));
    }
}

#[inline(always)]
fn visit(v: &mut impl Visit, s: &mut State, config: &Config) {
    v.flag(&mut s.loaded);
    v.number(&mut s.appended);
    group(v, &mut s.committed, config);
    for Batch { group: g, assigns, returns, loaded } in &mut s.pending[..usize::from(s.appended)] {
        group(v, g, config);
        v.number(returns);
        v.flag(loaded);
        v.flag(assigns);
    }
    if !config.consumer {
        group(v, &mut s.group, config);
    }
    for c in &mut s.clients[..config.members as usize] {
        client(v, c, config);
    }
    if config.records > 0 {
        s.acked[..config.partitions as usize].iter_mut().for_each(|n| v.number(n));
        s.processed[..config.partitions as usize].iter_mut().for_each(|set| v.set(set));
        v.flag(&mut s.twice);
    }
    let mut flags = u8::from(s.went_back) << 2 | u8::from(s.stolen) << 1 | u8::from(s.regressed);
    v.number(&mut flags);
    (s.went_back, s.stolen, s.regressed) = (flags & 4 != 0, flags & 2 != 0, flags & 1 != 0);
    let u = &mut s.used;
    for n in [
        &mut u.joins,
        &mut u.leaves,
        &mut u.crashes,
        &mut u.expiries,
        &mut u.timeouts,
        &mut u.failovers,
        &mut u.lost,
        &mut u.late,
        &mut u.retention,
    ] {
        v.number(n);
    }
    v.flag(&mut s.has_subscriptions);
    if s.has_subscriptions {
        subscriptions(v, s, config);
    }
    let mut has_more = s.deposed_steps > 0 || s.deposed_offsets.0.is_some() || s.loads_uncommitted || s.stale_read;
    v.flag(&mut has_more);
    if has_more {
        deposed(v, s, config);
    }
}

/// The fields that only `deposed`, `loads-uncommitted` and mutants use.
fn deposed(v: &mut impl Visit, s: &mut State, config: &Config) {
    v.flag(&mut s.loads_uncommitted);
    v.flag(&mut s.stale_read);
    v.number(&mut s.deposed_steps);
    v.number(&mut s.used.deposed);
    if let Some(DeposedGroup { group: g, is_blocked, renamed }) = optional(v, &mut s.deposed.0) {
        group(v, g, config);
        subscriptions_of(v, g);
        v.flag(is_blocked);
        v.set(renamed);
    }
    if let Some(DeposedOffsets { offsets, epochs, unstable }) = optional(v, &mut s.deposed_offsets.0) {
        offsets.iter_mut().chain(epochs).for_each(|n| v.number(n));
        v.set(unstable);
    }
}

/// Visits whether there is a value, and returns the value.
#[inline(always)]
pub(crate) fn optional<'a, T: Default>(v: &mut impl Visit, value: &'a mut Option<T>) -> Option<&'a mut T> {
    let mut is_some = value.is_some();
    v.flag(&mut is_some);
    is_some.then(|| value.get_or_insert_default())
}

/// The fields that only `cooperative` and `subscriptions` use.
#[inline(always)]
fn subscriptions(v: &mut impl Visit, s: &mut State, config: &Config) {
    v.flag(&mut s.cooperative);
    v.number(&mut s.used.subscriptions);
    let pending = s.pending[..usize::from(s.appended)].iter_mut().map(|batch| &mut batch.group);
    for g in pending.chain([&mut s.committed]).chain((!config.consumer).then_some(&mut s.group)) {
        subscriptions_of(v, g);
    }
    for c in &mut s.clients[..config.members as usize] {
        v.flag(&mut c.resubscribes);
        [&mut c.unsubscribed, &mut c.revoking, &mut c.late.unsubscribed].into_iter().for_each(|set| v.set(set));
        if c.late.kind == RequestKind::Sync {
            c.late.target.iter_mut().for_each(|owners| byte(v, owners));
        }
    }
}

#[inline(always)]
fn subscriptions_of(v: &mut impl Visit, g: &mut Group) {
    for m in g.members.iter_mut().filter(|m| m.present) {
        [&mut m.unsubscribed, &mut m.claimed, &mut m.revoking].into_iter().for_each(|set| v.set(set));
    }
}

#[inline(always)]
fn byte(v: &mut impl Visit, byte: &mut u8) {
    let mut halves = [*byte >> 4, *byte & 15];
    halves.iter_mut().for_each(|half| v.number(half));
    *byte = halves[0] << 4 | halves[1];
}

/// Packs a state.
pub fn pack(state: &State, config: &Config, out: &mut Vec<u8>) {
    nibbles::write::<NUMBERS>(out, |write| visit(write, &mut { *state }, config));
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8], config: &Config) -> State {
    nibbles::read::<NUMBERS, _>(bytes, |read, state: &mut State| {
        visit(read, state, config);
        if config.consumer {
            // With KIP-848, the coordinator's memory equals the state according to the log.
            state.group = *state.last();
        }
    })
}
