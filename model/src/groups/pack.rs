//! Packs states into bytes. Also finds the smallest byte string among all symmetric variants of a state.

use super::action::Config;
use super::state::{
    Batch, Client, Committed, Group, Late, Letter, MEMBERS, Member, MemberId, PARTITIONS, Phase, Reply, Said, Set,
    Stage, State, Status,
};
use crate::half::{Read, Visit, Write, code};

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
    let mut copy = *state;
    let mut write = Write::new(out);
    visit(&mut write, &mut copy, config);
    write.end();
}

/// Unpacks a state.
pub fn unpack(bytes: &[u8], config: &Config) -> State {
    let mut state = State::default();
    visit(&mut Read::new(bytes), &mut state, config);
    state
}

/// Writes the smallest byte string of a state under any renumbering of its partitions and, with KIP-848, of its
/// members. (Classic members are not renumbered: the model elects the leader by number, where Kafka takes the first one
/// in a hash map.)
pub fn symmetric(state: &State, config: &Config, out: &mut Vec<u8>) {
    let start = out.len();
    pack(state, config, out);
    let mut other = Vec::with_capacity(out.len() - start);
    for members in numberings(config).iter().copied() {
        for swap in [false, true] {
            if swap && config.partitions < 2 || !swap && members == IDENTITY {
                continue;
            }
            other.clear();
            pack(&renumber(state, members, swap), config, &mut other);
            if other[..] < out[start..] {
                out.truncate(start);
                out.extend_from_slice(&other);
            }
        }
    }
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
    let set = |set: &mut Set| {
        if swap {
            *set = Set(set.0 & 4 | (set.0 & 1) << 1 | set.0 >> 1 & 1);
        }
    };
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
    s.pending.iter_mut().for_each(|b| group(&mut b.group));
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
