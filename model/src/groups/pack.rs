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
        if config.consumer && config.records > 0 && m.present {
            m.since.iter_mut().for_each(|epoch| v.number(epoch));
        }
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
    if !config.consumer {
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
    pack_copy(&mut { *state }, config, out);
}

/// Packs a state, and leaves it unchanged.
#[inline(never)]
fn pack_copy(state: &mut State, config: &Config, out: &mut Vec<u8>) {
    half::write::<NUMBERS>(out, |write| visit(write, state, config));
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8], config: &Config) -> State {
    half::read::<NUMBERS, _>(bytes, |read, state: &mut State| {
        visit(read, state, config);
        if config.consumer {
            // With KIP-848, the coordinator's memory equals the state according to the log.
            state.group = *state.last();
        }
    })
}

/// Writes the same bytes for a state under any renumbering of its partitions and, with KIP-848, of its
/// members. (Classic members are not renumbered: the model elects the leader by number, where Kafka takes the first one
/// in a hash map.) Only the numberings with the least signatures are packed.
pub fn symmetric(state: &State, config: &Config, out: &mut Vec<u8>) {
    let (can_swap, numberings) = (config.partitions >= 2, numberings(config));
    if !can_swap && numberings.len() == 1 {
        return pack(state, config, out);
    }
    let signatures = [0, 1, 2].map(|member| signatures(state, member, config));
    let (mut least, mut chosen) = (u64::MAX, 0u16);
    for (nth, members) in numberings.iter().enumerate() {
        for swap in [0, 1].into_iter().filter(|swap| *swap == 0 || can_swap) {
            let key = (0..MEMBERS).map(|old| signatures[old][swap] << (SIGNATURE_BITS * members[old])).sum();
            chosen = if key < least { 0 } else { chosen } | u16::from(key <= least) << (2 * nth + swap);
            least = least.min(key);
        }
    }
    let start = out.len();
    while chosen != 0 {
        let (nth, middle, mut copy) = (chosen.trailing_zeros() as usize, out.len(), *state);
        if nth > 0 {
            renumber(&mut copy, state, numberings[nth / 2], nth % 2 == 1, config);
        }
        pack_copy(&mut copy, config, out);
        half::keep_least(out, start, middle);
        chosen &= chosen - 1;
    }
}

/// The signatures of all members fit into a word.
const SIGNATURE_BITS: u8 = 21;

/// Some of what is packed about a member, apart from its number: as it is, and with the partitions swapped.
#[inline(always)]
fn signatures(state: &State, member: MemberId, config: &Config) -> [u64; 2] {
    let (client, known) = (state.client(member), state.committed.member(member));
    let only_if = |condition: bool, fact: u8| u64::from(fact) * u64::from(condition);
    let wants = client.stage.wants();
    let both = (client.stage as u64) << 17
        | only_if(wants, client.epoch.min(15)) << 13
        | only_if(wants, client.reply.said as u8) << 10
        | u64::from(known.present) << 7;
    [false, true].map(|swap| {
        both | only_if(wants, swapped(client.owned, swap).0) << 8
            | only_if(known.present, swapped(known.assigned, swap).0) << 4
            | only_if(config.records > 0, state.processed[usize::from(swap)].0.min(15))
    })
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

/// Renumbers what is packed of `s`, which is a copy of `state`.
fn renumber(s: &mut State, state: &State, members: Numbering, swap: bool, config: &Config) {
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
            if swap {
                known.since.reverse();
            }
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
    if !config.consumer {
        group(&mut s.group);
    }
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
}
const _: () = assert!(PARTITIONS == 2, "partitions are renumbered by a swap");
