//! Packs states into bytes.

use bellwether_trace::QuorumRole as Role;

use super::log::{Entry, Log, Voters};
use super::state::{Body, History, Message, Node, State, Used};
use crate::nibbles::{self, Visit, code};

/// An upper limit on the numbers in one state.
const NUMBERS: usize = 640;

/// The roles, indexed by their discriminants.
const ROLES: [Role; 6] =
    [Role::Unattached, Role::Prospective, Role::Candidate, Role::Leader, Role::Follower, Role::Resigned];

#[inline(always)]
fn byte(v: &mut impl Visit, n: &mut u8) {
    let (mut high, mut low) = (*n >> 4, *n & 15);
    v.number(&mut high);
    v.number(&mut low);
    *n = high << 4 | low;
}

/// Visits a number that is not stored as a `u8`, and returns it.
#[inline(always)]
fn value(v: &mut impl Visit, mut n: u8) -> u8 {
    v.number(&mut n);
    n
}

#[inline(always)]
fn optional(v: &mut impl Visit, n: &mut Option<u8>) {
    *n = value(v, n.map_or(0, |n| n + 1)).checked_sub(1);
}

#[inline(always)]
fn voters(v: &mut impl Visit, Voters { nodes, new_disk }: &mut Voters) {
    byte(v, &mut nodes.0);
    v.flag(new_disk);
}

#[inline(always)]
fn log(v: &mut impl Visit, Log { records, end, outline: _ }: &mut Log) {
    v.number(end);
    for record in &mut records[..usize::from(*end)] {
        v.number(&mut record.epoch);
        let (kind, mut named) = match record.entry {
            Entry::Start => (0, Voters::default()),
            Entry::Decision => (1, Voters::default()),
            Entry::Voters(named) => (2, named),
        };
        record.entry = match value(v, kind) {
            0 => Entry::Start,
            1 => Entry::Decision,
            _ => {
                voters(v, &mut named);
                Entry::Voters(named)
            }
        };
    }
}

#[inline(always)]
fn node(v: &mut impl Visit, node: &mut Node, calm: bool) {
    let Node {
        standing,
        log: records,
        flushed,
        high_watermark,
        snapshot,
        fetched,
        votes,
        matched,
        replayed,
        new_disk,
        stopped,
        cut,
        ballot,
    } = node;
    standing.role = ROLES[usize::from(value(v, standing.role as u8))];
    standing.epoch = value(v, standing.epoch as u8).into();
    optional(v, &mut standing.leader);
    optional(v, &mut standing.voted);
    log(v, records);
    [flushed, high_watermark, snapshot].into_iter().for_each(|n| v.number(n));
    v.flag(new_disk);
    match standing.role {
        Role::Follower => v.flag(fetched),
        Role::Prospective | Role::Candidate => byte(v, &mut votes.0),
        Role::Leader => {
            matched.iter_mut().for_each(|n| v.number(n));
            optional(v, replayed);
        }
        Role::Unattached | Role::Resigned => {}
    }
    if calm {
        v.flag(stopped);
        byte(v, &mut cut.0);
    } else {
        let (epoch, mut candidate) = ballot.unzip();
        optional(v, &mut candidate);
        *ballot = candidate.map(|candidate| (value(v, epoch.unwrap_or(0)), candidate));
    }
}

#[inline(always)]
fn message(v: &mut impl Visit, message: &mut Message) {
    let Message { body, from, to, epoch, leader, end, new_disk, log: records, high_watermark } = message;
    code!(v, *body, Body);
    [from, to, high_watermark].into_iter().for_each(|n| v.number(n));
    *epoch = value(v, *epoch as u8).into();
    optional(v, leader);
    end.epoch = value(v, end.epoch as u8).into();
    end.offset = value(v, end.offset as u8).into();
    v.flag(new_disk);
    log(v, records);
}

#[inline(always)]
fn visit(v: &mut impl Visit, State { nodes, late, history, used, calm }: &mut State, count: usize) {
    v.flag(calm);
    nodes[..count].iter_mut().for_each(|n| node(v, n, *calm));
    for slot in late {
        if value(v, slot.is_some().into()) != 0 {
            message(v, slot.get_or_insert_default());
        }
    }
    if *calm {
        return;
    }
    let History { committed, committed_in, committed_by, led, writer, incidents } = history;
    log(v, committed);
    committed_in[..committed.len()].iter_mut().for_each(|n| v.number(n));
    voters(v, committed_by);
    let mut halves = led.to_le_bytes();
    halves.iter_mut().chain([&mut incidents.0]).for_each(|n| byte(v, n));
    *led = u16::from_le_bytes(halves);
    let Used { elections, records, changes, snapshots, resigns, crashes, lost, late } = used;
    [writer, elections, records, changes, snapshots, resigns, crashes, lost, late]
        .into_iter()
        .for_each(|n| v.number(n));
}

/// Packs a state with this number of nodes. The visitor needs a mutable reference, but changes nothing.
pub(super) fn pack(state: &mut State, nodes: usize, out: &mut Vec<u8>) {
    nibbles::write::<NUMBERS>(out, |write| visit(write, state, nodes));
}

/// Unpacks a state with this number of nodes.
pub(super) fn unpack(bytes: &[u8], nodes: usize) -> State {
    nibbles::read::<NUMBERS, _>(bytes, |read, state: &mut State| {
        visit(read, state, nodes);
        state.nodes[..nodes].iter_mut().for_each(|node| node.log.update_outline());
        state.late.iter_mut().flatten().for_each(|message| message.log.update_outline());
        state.history.committed.update_outline();
    })
}
