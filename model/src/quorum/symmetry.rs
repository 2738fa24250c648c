//! Symmetry: the first voters are interchangeable, and so are the observers.

use super::log::{Entry, Log};
use super::model::Quorum;
use super::pack::pack;
use super::state::{NODES, State};
use crate::half::keep_least;
use crate::set::Set;

/// The new number of each node.
type Names = [u8; NODES];

/// Writes the least packed form among the numberings that sort the nodes by [`signature`].
pub(super) fn canonical(state: &State, model: &Quorum, out: &mut Vec<u8>) {
    let (count, start) = (model.nodes().len(), out.len());
    let mut signatures = [0; NODES];
    model.nodes().for_each(|node| signatures[usize::from(node)] = signature(state, model, node));
    numberings(&signatures[..count], Set::all(count), std::array::from_fn(|n| n as u8), &mut |names| {
        let middle = out.len();
        let mut renamed = *state;
        if !names.is_sorted() {
            rename(state, names, count, &mut renamed);
        }
        pack(&mut renamed, count, out);
        keep_least(out, start, middle);
    });
}

/// Facts about a node that do not depend on the numbering. Voters sort before observers.
fn signature(state: &State, model: &Quorum, me: u8) -> u64 {
    let node = state.node(me);
    let facts = [
        u8::from(u32::from(me) >= model.bound.voters),
        node.standing.role as u8,
        node.epoch(),
        node.standing.voted.map_or(0, |candidate| 1 + u8::from(candidate == me)),
        node.log.end,
        node.flushed,
        node.high_watermark,
        node.fetched.into(),
        node.votes.len() as u8,
        node.cut.len() as u8,
        node.standing.leader.is_some().into(),
        node.snapshot,
    ];
    facts.into_iter().fold(0, |all, fact| all << 4 | u64::from(fact))
}

/// Visits each way to give the remaining numbers to the nodes that are `left`, in the order of their signatures.
fn numberings(signatures: &[u64], left: Set, mut names: Names, visit: &mut impl FnMut(Names)) {
    let Some(least) = left.iter().map(|node| signatures[usize::from(node)]).min() else { return visit(names) };
    for node in left.iter().filter(|node| signatures[usize::from(*node)] == least) {
        names[usize::from(node)] = signatures.len() as u8 - left.len() as u8;
        numberings(signatures, left.without(node), names, visit);
    }
}

/// Renumbers the nodes in `next`, a copy of the state.
fn rename(state: &State, names: Names, count: usize, next: &mut State) {
    let name = |node: u8| names.get(usize::from(node)).copied().unwrap_or(node);
    let set = |nodes: &mut Set| *nodes = nodes.both(Set::all(NODES)).iter().map(name).collect();
    let log = |log: &mut Log| {
        for record in &mut log.records[..usize::from(log.end)] {
            if let Entry::Voters(voters) = &mut record.entry {
                set(&mut voters.nodes);
            }
        }
    };
    for (old, to) in state.nodes[..count].iter().zip(names) {
        let node = next.node_mut(to);
        *node = *old;
        node.standing.leader = old.standing.leader.map(name);
        node.standing.voted = old.standing.voted.map(name);
        node.ballot = old.ballot.map(|(epoch, candidate)| (epoch, name(candidate)));
        names.into_iter().zip(old.matched).for_each(|(replica, offset)| node.matched[usize::from(replica)] = offset);
        set(&mut node.votes);
        set(&mut node.cut);
        log(&mut node.log);
    }
    for message in next.late.iter_mut().flatten() {
        (message.from, message.to, message.leader) = (name(message.from), name(message.to), message.leader.map(name));
        log(&mut message.log);
    }
    log(&mut next.history.committed);
    set(&mut next.history.committed_by.nodes);
}
