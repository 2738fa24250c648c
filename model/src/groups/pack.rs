//! Packs states into bytes. Also finds the bytes that all symmetric variants of a state share.

use super::action::Config;
use super::state::{
    Batch, Client, Committed, Group, Late, Letter, MEMBERS, Member, MemberId, PARTITIONS, Phase, Reply, Said, Set,
    Stage, State, Status,
};
use crate::half::{self, Visit, code};

/// No state has more.
const NUMBERS: usize = 256;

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
    }
    if config.consumer {
        v.number(&mut g.target_epoch);
        g.target.iter_mut().for_each(|to| v.number(to));
        g.partition_epoch.iter_mut().for_each(|e| v.number(e));
    } else {
        code!(v, g.phase, Phase);
        v.flag(&mut g.initial);
        v.number(&mut g.leader);
    }
    if config.records > 0 {
        for Committed { offset, by, epoch } in &mut g.offsets {
            v.number(offset);
            v.number(by);
            v.number(epoch);
        }
    }
}

#[inline(always)]
fn client(v: &mut impl Visit, c: &mut Client, config: &Config) {
    code!(v, c.stage, Stage);
    code!(v, c.late.kind, Late);
    if c.late.kind != Late::Nothing {
        let Letter { kind: _, epoch, set, offset } = &mut c.late;
        v.number(epoch);
        v.set(set);
        v.number(offset);
    }
    if matches!(c.stage, Stage::Out | Stage::Gone) {
        return;
    }
    v.number(&mut c.epoch);
    v.set(&mut c.owned);
    v.set(if config.consumer { &mut c.given } else { &mut c.list });
    code!(v, c.reply.said, Said);
    if c.reply.said != Said::Nothing {
        let Reply { said: _, wait, epoch, set } = &mut c.reply;
        v.number(wait);
        v.number(epoch);
        v.set(set);
    }
    if config.records > 0 {
        v.set(&mut c.resumed);
        v.set(&mut c.cleared);
        c.positions.iter_mut().for_each(|p| v.number(p));
    }
}

#[inline(always)]
fn visit(v: &mut impl Visit, s: &mut State, config: &Config) {
    v.flag(&mut s.loaded);
    v.number(&mut s.appended);
    group(v, &mut s.committed, config);
    for Batch { group: g, assigns, returns, loaded } in &mut s.pending[..usize::from(s.appended)] {
        group(v, g, config);
        let mut all = *returns << 2 | u8::from(*loaded) << 1 | u8::from(*assigns);
        v.number(&mut all);
        (*returns, *loaded, *assigns) = (all >> 2, all & 2 != 0, all & 1 != 0);
    }
    if config.consumer {
        // With KIP-848, the coordinator's memory equals the state according to the log.
        s.group = *s.last();
    } else {
        group(v, &mut s.group, config);
    }
    for c in &mut s.clients[..config.members as usize] {
        client(v, c, config);
    }
    if config.records > 0 {
        s.acked.iter_mut().for_each(|n| v.number(n));
        s.processed.iter_mut().for_each(|set| v.set(set));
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
}

/// Packs a state.
pub fn pack(state: &State, config: &Config, out: &mut Vec<u8>) {
    half::write::<NUMBERS>(out, |write| visit(write, &mut { *state }, config));
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8], config: &Config) -> State {
    half::read::<NUMBERS, _>(bytes, |read, state| visit(read, state, config))
}

/// Writes the same bytes for a state under any renumbering of its partitions and, with KIP-848, of its
/// members. (Classic members are not renumbered: the model elects the leader by number, where Kafka takes the first one
/// in a hash map.) Only the numberings with the least signatures are packed.
pub fn symmetric(state: &State, config: &Config, out: &mut Vec<u8>) {
    let swaps: &[bool] = if config.partitions < 2 { &[false] } else { &[false, true] };
    let numberings = numberings(config);
    if swaps.len() * numberings.len() == 1 {
        return pack(state, config, out);
    }
    let mut keys = [[u128::MAX; 2]; 6];
    for &swap in swaps {
        let signatures = [0, 1, 2].map(|member| signature(state, member, swap, config));
        for (members, key) in numberings.iter().zip(&mut keys) {
            key[usize::from(swap)] = (0..MEMBERS).map(|old| u128::from(signatures[old]) << (32 * members[old])).sum();
        }
    }
    let keys = keys[..numberings.len()].as_flattened();
    let (start, least) = (out.len(), keys.iter().min());
    for (nth, _) in keys.iter().enumerate().filter(|(_, key)| Some(*key) == least) {
        let middle = out.len();
        match nth {
            0 => pack(state, config, out),
            _ => pack(&renumber(state, numberings[nth / 2], nth % 2 == 1), config, out),
        }
        half::keep_least(out, start, middle);
    }
}

/// Some of what is packed about a member, apart from its number.
fn signature(state: &State, member: MemberId, swap: bool, config: &Config) -> u32 {
    let (client, known) = (state.client(member), state.committed.member(member));
    let mut facts = [client.stage as u8, 0, 0, 0, 0, 0];
    if client.stage.wants() {
        facts[1..4].copy_from_slice(&[client.epoch, client.reply.said as u8, swapped(client.owned, swap).0]);
    }
    if known.present {
        facts[4] = 1 + swapped(known.assigned, swap).0;
    }
    if config.records > 0 {
        facts[5] = state.processed[usize::from(swap)].0;
    }
    facts.into_iter().fold(0, |all, fact| all << 4 | u32::from(fact.min(15)))
}

fn swapped(set: Set, swap: bool) -> Set {
    if swap { Set(set.0 & 4 | (set.0 & 1) << 1 | set.0 >> 1 & 1) } else { set }
}

/// The new number of each member.
type Numbering = [MemberId; MEMBERS];

const IDENTITY: Numbering = [0, 1, 2];

fn numberings(config: &Config) -> &'static [Numbering] {
    const TWO: &[Numbering] = &[IDENTITY, [1, 0, 2]];
    const THREE: &[Numbering] = &[IDENTITY, [1, 0, 2], [0, 2, 1], [2, 1, 0], [1, 2, 0], [2, 0, 1]];
    match (config.consumer, config.members, config.instances) {
        (true, 3, 0) => THREE,
        (true, 2.., _) => TWO,
        _ => &[IDENTITY],
    }
}

fn renumber(state: &State, members: Numbering, swap: bool) -> State {
    let mut s = *state;
    let set = |set: &mut Set| *set = swapped(*set, swap);
    let named = |n: &mut u8| {
        if *n > 0 {
            *n = members[usize::from(*n - 1)] + 1;
        }
    };
    let group = |g: &mut Group| {
        let before = g.members;
        for (m, known) in before.iter().enumerate() {
            let mut known = *known;
            set(&mut known.assigned);
            set(&mut known.revoking);
            g.members[usize::from(members[m])] = known;
        }
        g.target.iter_mut().for_each(named);
        named(&mut g.leader);
        g.offsets.iter_mut().for_each(|o| named(&mut o.by));
        if swap {
            g.target.reverse();
            g.partition_epoch.reverse();
            g.offsets.reverse();
        }
    };
    group(&mut s.group);
    group(&mut s.committed);
    s.pending[..usize::from(s.appended)].iter_mut().for_each(|b| group(&mut b.group));
    for (m, before) in state.clients.iter().enumerate() {
        let mut c = *before;
        [&mut c.owned, &mut c.given, &mut c.resumed, &mut c.cleared].into_iter().for_each(set);
        // In JoinGroup responses and SyncGroup requests the set has members, which are not renumbered with the classic
        // protocol.
        if c.reply.said != Said::Joined {
            set(&mut c.reply.set);
        }
        if c.late.kind != Late::Sync {
            set(&mut c.late.set);
        }
        if swap {
            c.positions.reverse();
        }
        s.clients[usize::from(members[m])] = c;
    }
    if swap {
        s.acked.reverse();
        s.processed.reverse();
    }
    s
}
const _: () = assert!(PARTITIONS == 2, "partitions are renumbered by a swap");
