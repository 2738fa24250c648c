//! Packs states into bytes: the group as its own model packs it, then the rest, and last the length of the rest.

use super::state::{Call, PendingOffsets, Stage, State, Used, Write};
use super::{Bound, ExactlyOnce};
use crate::engine::Explore as _;
use crate::groups::pack::optional;
use crate::nibbles::{self, Visit, code};
use crate::transactions::Phase;

/// An upper limit on the numbers in one state, without its group.
const NUMBERS: usize = 148;

#[inline(always)]
fn numbers(v: &mut impl Visit, all: &mut [u8]) {
    all.iter_mut().for_each(|n| v.number(n));
}

#[inline(always)]
fn pending_offsets(v: &mut impl Visit, all: &mut PendingOffsets) {
    for entry in all.as_flattened_mut() {
        if let Some(pending) = optional(v, entry) {
            v.number(&mut pending.member);
            v.number(&mut pending.offset);
        }
    }
}

fn visit(v: &mut impl Visit, state: &mut State, bound: &Bound) {
    for (process, txn) in state.processes.iter_mut().zip(&mut state.txns).take(bound.members as usize) {
        code!(v, process.stage, Stage);
        v.number(&mut process.age);
        numbers(v, &mut process.offsets);
        if let Some(late) = optional(v, &mut process.late) {
            code!(v, late.call, Call);
            v.number(&mut late.age);
            v.number(&mut late.generation);
            numbers(v, &mut late.offsets);
        }
        code!(v, txn.phase, Phase);
        [&mut txn.logs, &mut txn.unmarked, &mut txn.open].into_iter().for_each(|set| v.set(set));
        numbers(v, &mut txn.ages);
        v.flag(&mut txn.accepts_previous);
        numbers(v, txn.outputs.as_flattened_mut());
    }
    pending_offsets(v, &mut state.pending);
    for write in state.writes.iter_mut().filter(|_| bound.loads_uncommitted) {
        if let Some(Write { member, is_marker, is_awaited, pending, was_open, age }) = optional(v, write) {
            [member, age].into_iter().for_each(|n| v.number(n));
            [is_marker, is_awaited, was_open].into_iter().for_each(|flag| v.flag(flag));
            pending_offsets(v, pending);
        }
    }
    numbers(v, state.outputs.as_flattened_mut());
    let Used { aborts, bumps, timeouts, failovers, late } = &mut state.used;
    [aborts, bumps, timeouts, failovers, late].into_iter().for_each(|n| v.number(n));
}

pub(super) fn pack(state: &State, model: &ExactlyOnce, out: &mut Vec<u8>) {
    model.groups.pack(&state.group, out);
    let start = out.len();
    nibbles::write::<NUMBERS>(out, |write| visit(write, &mut { *state }, &model.bound));
    out.push((out.len() - start) as u8);
}

pub(super) fn unpack(bytes: &[u8], model: &ExactlyOnce) -> State {
    let end = bytes.len() - 1;
    let (group, rest) = bytes[..end].split_at(end - usize::from(bytes[end]));
    let state = nibbles::read::<NUMBERS, _>(rest, |read, state| visit(read, state, &model.bound));
    State { group: model.groups.unpack(group), ..state }
}
