//! Symmetry: the partitions are interchangeable, and so are the members of a KIP-848 group.

use super::action::Config;
use super::pack::{pack, pack_copy};
use super::state::{Group, MEMBERS, MemberId, PARTITIONS, ReplyKind, RequestKind, Set, State};
use crate::nibbles;

/// Writes bytes that do not depend on the numbering of the partitions or, with KIP-848, of the members.
///
/// Classic members are not renumbered, because the model elects the group leader by number, where Kafka takes the first
/// member in a hash map. To save time, only the numberings with the smallest [`signatures`] are packed and compared.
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
        nibbles::keep_least(out, start, middle);
        chosen &= chosen - 1;
    }
}

/// The size of a signature. The signatures of all members must fit into one word.
const SIGNATURE_BITS: u8 = 21;

/// A cheap summary of a member that does not depend on its number. Returns two versions: with the partitions as they
/// are, and with the partitions swapped.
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

/// Renumbers the members, and perhaps swaps the partitions, in `s`. On entry `s` is a copy of `state`. Fields that are
/// not packed may be left out.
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
        g.replaced = g.replaced.iter().map(|m| members[usize::from(m)]).collect();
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
        // In JoinGroup responses and SyncGroup requests, the set has members instead of partitions. Members of the
        // classic protocol are not renumbered.
        if c.reply.said != ReplyKind::Joined {
            set(&mut c.reply.set);
        }
        if c.late.kind != RequestKind::Sync {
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
