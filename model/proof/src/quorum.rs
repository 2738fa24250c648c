//! Ties the model of the controller quorum to `specs/quorum.spec`.
//!
//! Nodes, epochs and offsets keep the model's numbers. Records are numbered in the order in which leaders append them.
//! The theorem leaves out changes of voters and lost disks, and so does the tie.

mod explain;

use bellwether_model::bound::line;
use bellwether_model::engine::Explore as _;
use bellwether_model::quorum::log::{Log, Record};
use bellwether_model::quorum::state::{Body, Message, Node};
use bellwether_model::quorum::{self, Action, Bound, Quorum, mutants, scopes};
use bellwether_trace::{LogEnd, QuorumRole as Role};
use stateright::Model as _;

use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, Check, Step, Tie, names};

names!(Names {
    sorts: Node, Record, Epoch, Offset;
    symbols: majority, epoch, offset, current, voted, candidate, granted, leads, has, flushed, high_watermark,
        snapshot_end, matched, vote_request, vote, fetch, records, diverging, snapshot;
    actions: learn_epoch, step_down, stand, request_vote, grant_pre_vote, grant_vote, count_vote, lead, append,
        record_offset, forget_offset, send_records, send_diverging, send_snapshot, commit, send_fetch, receive_records,
        truncate, install_snapshot, flush, take_snapshot, crash;
});

/// The number of the specification's record `origin`.
const ORIGIN: Value = 0;

/// One tie for each bound. A scope's bounds are used without the faults that the tie leaves out.
pub(crate) fn ties(spec: &Spec, models: Models) -> Ties {
    let names = Names::of(spec)?;
    let of_mutant = |rule| Some(mutants::mutant(rule)?.bound).filter(|bound| *bound == covered(*bound));
    let (all, rules) = models.bounds(scopes::bounds, of_mutant);
    let mut bounds = Vec::new();
    for bound in all.into_iter().map(covered) {
        if !bounds.contains(&bound) {
            bounds.push(bound);
        }
    }
    let tie = |bound| Box::new(QuorumTie { model: Quorum { bound, rules }, names }) as Box<dyn Check>;
    Ok(bounds.into_iter().map(tie).collect())
}

/// A bound without changes of voters and lost disks. It has no stops or cuts either: they only prevent steps, and the
/// model clears its history when they occur.
fn covered(bound: Bound) -> Bound {
    Bound { changes: 0, wipe: false, static_voters: false, stops: 0, cuts: 0, ..bound }
}

struct QuorumTie {
    model: Quorum,
    names: Names,
}

#[derive(Clone)]
struct State {
    model: quorum::State,
    numbers: Numbers,
}

/// The records that have been appended so far, each with its offset counted from 1. Record `n` is at index `n - 1`.
#[derive(Clone, Default)]
struct Numbers(Vec<(u8, Record)>);

impl Numbers {
    /// Numbers the records of a log that have no number yet.
    fn add(&mut self, log: &Log) {
        for placed in (1..).zip(log.iter().copied()) {
            if !self.0.contains(&placed) {
                self.0.push(placed);
            }
        }
    }

    fn find(&self, is_it: impl Fn(&(u8, Record)) -> bool) -> Value {
        self.0.iter().position(is_it).map_or(ORIGIN, |index| index as Value + 1)
    }

    /// The record at an offset of a log, or the origin for offset 0.
    fn at(&self, log: &Log, offset: u8) -> Value {
        let record = usize::from(offset).checked_sub(1).and_then(|index| log.get(index));
        self.find(|(at, other)| *at == offset && Some(other) == record)
    }

    fn last(&self, log: &Log) -> Value {
        self.at(log, log.len() as u8)
    }

    /// The record that a message names by its epoch and offset.
    fn named(&self, end: LogEnd) -> Value {
        self.find(|(offset, record)| (i32::from(record.epoch), i64::from(*offset)) == (end.epoch, end.offset))
    }

    /// The set of a log's records after an offset.
    fn after(&self, log: &Log, offset: i64) -> Value {
        (offset as u8 + 1..=log.len() as u8).fold(0, |set, offset| set | 1 << self.at(log, offset))
    }
}

impl Tie for QuorumTie {
    type State = State;
    type Action = Action;

    fn bound(&self) -> String {
        line(&self.model.bound.values())
    }

    fn capacity(&self, sort: &str) -> usize {
        let bound = &self.model.bound;
        // A leader that resigns or crashes retires to another epoch. In a mutant, it may append a record instead.
        let ends = bound.resigns + bound.crashes;
        match sort {
            "Node" => self.model.nodes().len(),
            "Epoch" => (1 + bound.elections + ends) as usize,
            _ => (1 + bound.elections + bound.records + bound.crashes) as usize,
        }
    }

    fn start(&self, _: &mut Calls) -> State {
        State { model: quorum::State::default(), numbers: Numbers::default() }
    }

    fn steps(&self, state: &State, out: &mut Vec<Step<Self>>) {
        let mut actions = Vec::new();
        self.model.actions(&state.model, &mut actions);
        for action in actions.into_iter().filter(|action| !self.model.stutters(action)) {
            let after = self.model.next_state(&state.model, action);
            if let Some(model) = after.filter(|after| self.model.within_boundary(after)) {
                let mut numbers = state.numbers.clone();
                self.model.nodes().for_each(|node| numbers.add(&model.node(node).log));
                out.push(Step::new(action, State { model, numbers }));
            }
        }
    }

    fn explain(&self, before: &State, action: Action, after: &State, calls: &mut Calls) -> bool {
        explain::step(self, &before.model, action, after, calls)
    }

    fn map(&self, State { model: state, numbers }: &State, out: &mut Structure) {
        let (names, nodes) = (&self.names, self.model.nodes());
        let epochs = nodes.clone().map(|node| state.node(node).epoch());
        out.resize(names.Node, nodes.len());
        out.resize(names.Record, 1 + numbers.0.len());
        out.resize(names.Epoch, 1 + usize::from(epochs.max().unwrap_or(0)));
        out.resize(names.Offset, 1 + usize::from(numbers.0.iter().map(|(offset, _)| *offset).max().unwrap_or(0)));
        let voters = self.model.bound.voters;
        for set in 0..(1 as Value) << nodes.len() {
            out.set(names.majority, &[set], 2 * (set % (1 << voters)).count_ones() > voters);
        }
        for (number, (offset, record)) in (1..).zip(&numbers.0) {
            out.set(names.epoch, &[number], record.epoch);
            out.set(names.offset, &[number], *offset);
        }
        nodes.for_each(|node| self.map_node(node.into(), state.node(node), numbers, out));
        for message in state.late.iter().flatten() {
            self.map_message(message, state.node(message.to), numbers, out);
        }
    }

    /// The specification treats all nodes alike, and all records. So symmetric states of the model count as one, and so
    /// do states that number their records differently.
    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        self.model.symmetric(&state.model, out);
    }

    fn describe(&self, before: &State, action: Action, after: &State) -> String {
        self.model.describe(&before.model, &action, &after.model)
    }
}

impl QuorumTie {
    fn map_node(&self, me: Value, node: &Node, numbers: &Numbers, out: &mut Structure) {
        let names = &self.names;
        out.set(names.current, &[me], node.epoch());
        out.set(names.candidate, &[me], node.is(Role::Candidate));
        out.set(names.leads, &[me], node.is(Role::Leader));
        out.set(names.flushed, &[me], node.flushed);
        out.set(names.high_watermark, &[me], node.high_watermark);
        out.set(names.snapshot_end, &[me], node.snapshot);
        for other in self.model.nodes() {
            let pair = [me, other.into()];
            out.set(names.voted, &pair, node.standing.voted == Some(other));
            // A prospective node keeps its pre-votes in the same field.
            out.set(names.granted, &pair, node.is(Role::Candidate) && node.votes.contains(other));
            out.set(names.matched, &pair, node.matched[usize::from(other)]);
        }
        (1..=node.log.len() as u8).for_each(|offset| out.set(names.has, &[me, numbers.at(&node.log, offset)], true));
    }

    fn map_message(&self, message: &Message, receiver: &Node, numbers: &Numbers, out: &mut Structure) {
        let (names, from, to, epoch) = (&self.names, message.from.into(), message.to.into(), message.epoch as Value);
        let end = numbers.named(message.end);
        // Only a response with records repeats what its fetch named. For the other two, that is the receiver's last
        // record: the log cannot change while the receiver stays in the epoch and waits for the response.
        let fetched = numbers.last(&receiver.log);
        match message.body {
            Body::Vote => out.send(names.vote_request, &[from, epoch, end]),
            Body::Voted | Body::PreVoted => {
                out.send(names.vote, &[from, to, epoch, (message.body == Body::PreVoted).into()]);
            }
            Body::Fetch => out.send(names.fetch, &[from, epoch, end]),
            Body::Records => {
                let records = numbers.after(&message.log, message.end.offset);
                out.send(names.records, &[to, epoch, end, records, message.high_watermark.into()]);
            }
            Body::Diverging | Body::Snapshot if message.epoch < receiver.standing.epoch => {}
            Body::Diverging => out.send(names.diverging, &[to, epoch, fetched, end]),
            Body::Snapshot => out.send(names.snapshot, &[to, epoch, fetched, numbers.after(&message.log, 0)]),
            // These carry only epochs and leaders, which a node of the specification may learn at any time.
            Body::PreVote | Body::Announce | Body::Plain => {}
        }
    }
}
