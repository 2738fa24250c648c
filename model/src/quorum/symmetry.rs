//! Symmetry: the first voters are interchangeable, and so are the observers. The patterns have no `..`, so that a new
//! field cannot be forgotten.

use super::log::Log;
use super::model::Quorum;
use super::state::{History, Message, NODES, Node, State, Used};
use crate::label::{Label, Labels, flags, sum, word};

/// Stands for no node.
const NOBODY: u8 = u8::MAX;

/// A hash of a state. States that differ only in the numbering of their nodes have the same hash.
pub(super) fn hash(state: &State, model: &Quorum) -> u64 {
    let State { nodes, late, history, used, calm } = state;
    let History { committed, committed_in: [first @ .., a, b, c, d], committed_by, led, writer, incidents } = history;
    let Used { elections, records, changes, snapshots, resigns, crashes, lost, late: delayed } = *used;
    let budgets = u64::from_le_bytes([elections, records, changes, snapshots, resigns, crashes, lost, delayed]);
    let rest = u64::from_le_bytes([*a, *b, *c, *d, *writer, incidents.0, committed_by.new_disk.into(), (*calm).into()]);
    let whole = outline(committed).with(budgets, rest).with(u64::from_le_bytes(*first), (*led).into());

    let mut labels = Labels::new(model.nodes().len());
    for (me, (label, node)) in (0..).zip(labels.all_mut().iter_mut().zip(nodes)) {
        *label = own(node, me, [u32::from(me) < model.bound.voters, committed_by.nodes.contains(me)]);
    }
    labels.least(&|labels| {
        let voters = |label, log| if model.bound.changes > 0 { with_voters(label, log, labels) } else { label };
        let linked =
            sum(labels.all().iter().zip(nodes).map(|(own, node)| voters(with_links(*own, node, labels), &node.log)));
        let mut label = voters(whole, committed).with(0, linked);
        for (slot, message) in (0..).zip(late) {
            if let Some(message) = message {
                label = voters(with_message(label.with(slot, 0), message, labels), &message.log);
            }
        }
        label.0
    })
}

/// A hash of the node's fields that name no other node.
#[inline(always)]
fn own(node: &Node, me: u8, [is_first_voter, has_committed]: [bool; 2]) -> Label {
    let Node {
        standing,
        log,
        flushed,
        high_watermark,
        snapshot,
        fetched,
        replayed,
        new_disk,
        stopped,
        ballot,
        votes: _,
        matched: _,
        cut: _,
    } = node;
    let numbers = [
        standing.role as u8,
        node.epoch(),
        *flushed,
        *high_watermark,
        *snapshot,
        replayed.unwrap_or(u8::MAX),
        ballot.map_or(0, |(epoch, _)| epoch),
        0,
    ];
    let flags = flags([
        is_first_voter,
        has_committed,
        *fetched,
        *new_disk,
        *stopped,
        standing.leader.is_some(),
        standing.voted.is_some(),
        standing.voted == Some(me),
    ]);
    outline(log).with(u64::from_le_bytes(numbers), flags.into())
}

/// Adds the fields that name other nodes to a node's own label.
#[inline(always)]
fn with_links(own: Label, node: &Node, labels: &Labels) -> Label {
    let named = |node: Option<u8>| labels.of(node.unwrap_or(NOBODY));
    let mut label =
        own.with(0, named(node.standing.leader)).with(named(node.standing.voted), named(node.ballot.unzip().1));
    if !node.votes.union(node.cut).is_empty() {
        label = label.with(labels.of_set(node.votes), labels.of_set(node.cut));
    }
    if node.matched != [0; NODES] {
        label = label
            .with(0, sum(labels.all().iter().zip(node.matched).map(|(label, offset)| label.with(offset.into(), 0))));
    }
    label
}

fn with_message(label: Label, message: &Message, labels: &Labels) -> Label {
    let Message { body, from, to, epoch, leader, end, new_disk, log, high_watermark } = *message;
    let numbers =
        word([body as u32, epoch as u32, end.epoch as u32, end.offset as u32, new_disk.into(), high_watermark.into()]);
    label.with(0, log.outline).with(labels.of(from), labels.of(to)).with(numbers, labels.of(leader.unwrap_or(NOBODY)))
}

#[inline(always)]
fn outline(log: &Log) -> Label {
    Label(Label::EMPTY.0 ^ log.outline)
}

fn with_voters(label: Label, log: &Log, labels: &Labels) -> Label {
    log.changes().fold(label, |label, (_, voters)| label.with(voters.new_disk.into(), labels.of_set(voters.nodes)))
}
