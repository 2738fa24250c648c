//! Writes a path as a trace. A step of the model includes a request and its response, so it has several events. Each
//! event reports a difference between the model's states.

use bellwether_model::quorum::state::{Body, Message};
use bellwether_model::quorum::{Action, Bound, State};
use bellwether_model::set::Set;
use bellwether_trace::{
    Event, Line, QuorumAppend, QuorumEpoch, QuorumFetch, QuorumFetched, QuorumLearn, QuorumPrefix, QuorumRole as Role,
    QuorumStart, QuorumVote, QuorumVoters, QuorumWin,
};

use super::names::{Names, election, id, replica};
use super::step::DetailedStep;
use crate::scenarios::quorum::registration;
use crate::scenarios::record;

/// The trace of a path.
pub(super) fn lines(bound: Bound, steps: impl Iterator<Item = DetailedStep>) -> Vec<Line> {
    let mut writer = Writer { names: Names(bound), lines: Vec::new() };
    writer.names.nodes().for_each(|node| writer.start(&State::default(), node));
    steps.for_each(|step| writer.step(&step));
    writer.lines
}

struct Writer {
    names: Names,
    lines: Vec<Line>,
}

impl Writer {
    fn emit(&mut self, node: u8, event: Event) {
        record(&mut self.lines, id(node), event);
    }

    fn step(&mut self, step: &DetailedStep) {
        let DetailedStep { before, handled, after, .. } = step;
        if let Some(request) = step.received() {
            self.receive(step, request);
            if let Some(node) = step.standing_observer() {
                self.emit(node, Event::QuorumProspect(QuorumEpoch { epoch: request.epoch }));
            }
            if step.restarted().is_none() {
                self.store(before, handled, request.to);
                self.commit(before, handled, request.to);
            }
        }
        if let Some(response) = step.delivered_response() {
            self.handle_response(handled, after, response);
        }
        self.act(step);
        if let Some(node) = step.restarted() {
            self.start(after, node);
        }
        for node in self.names.nodes().filter(|node| step.restarted() != Some(*node)) {
            self.flush(handled, after, node);
            self.commit(handled, after, node);
        }
        if let Action::Snapshot { node, offset } = step.action {
            let log = self.names.prefix(&after.node(node).log, offset);
            self.emit(node, Event::QuorumSnapshot(QuorumPrefix { log }));
        }
    }

    /// The events of a step that needs no message.
    fn act(&mut self, DetailedStep { action, before, after, .. }: &DetailedStep) {
        let names = self.names;
        let epoch = |state: &State, node| QuorumEpoch { epoch: state.node(node).standing.epoch };
        match *action {
            Action::Prospect { node } => {
                self.emit(node, Event::QuorumProspect(epoch(before, node)));
                self.win(before, after, node, Set::only(node));
            }
            Action::GiveUp { node } => self.emit(node, Event::QuorumGiveUp(epoch(after, node))),
            Action::Resign { node } => self.emit(node, Event::QuorumResign(epoch(after, node))),
            Action::Retire { node } => {
                self.emit(node, Event::QuorumRetire(epoch(after, node)));
                self.store(before, after, node);
            }
            Action::Activate { node } => {
                let log = names.prefix(&before.node(node).log, before.node(node).high_watermark);
                self.emit(node, Event::QuorumActivate(QuorumPrefix { log }));
            }
            Action::Decide { node } => {
                let log = names.end(after.node(node).log.log_end());
                self.emit(node, registration(log.offset - 1));
                self.emit(node, Event::QuorumAppend(QuorumAppend { log, voters: None }));
            }
            Action::Change { node, .. } => {
                let log = &after.node(node).log;
                let voters = Some(names.keys(after, names.voters(log)));
                self.emit(node, Event::QuorumAppend(QuorumAppend { log: names.end(log.log_end()), voters }));
            }
            _ => {}
        }
    }

    fn start(&mut self, state: &State, node: u8) {
        let (names, me) = (self.names, state.node(node));
        let later = me.log.changes().filter(|(end, _)| *end > me.snapshot);
        let mut changes: Vec<_> = later
            .map(|(end, voters)| QuorumVoters { end: names.offset(end), voters: names.keys(state, voters) })
            .collect();
        changes.reverse();
        let start = QuorumStart {
            replica: replica(state, node),
            election: election(state, node),
            role: me.standing.role,
            log: names.end(me.log.log_end()),
            high_watermark: names.offset(me.high_watermark),
            voters: names.keys(state, names.voters(&me.log.prefix(me.snapshot))),
            changes,
        };
        self.emit(node, Event::Start { logs: vec![], clean: false });
        self.emit(node, Event::QuorumStart(start));
    }

    fn receive(&mut self, DetailedStep { before, handled, response, .. }: &DetailedStep, request: &Message) {
        let Message { body, from, to, epoch, .. } = *request;
        let (old, new) = (before.node(to), handled.node(to));
        let (sender, log) = (replica(before, from), self.names.end(request.end));
        self.learn(before, handled, to);
        // A late request has no response, so only its effect shows whether it was granted.
        let is_granted = match response {
            Some(response) => matches!(response.body, Body::PreVoted | Body::Voted | Body::Records),
            None if body == Body::Vote => new.standing.voted == Some(from) && new.standing != old.standing,
            None => body == Body::Fetch && new != old,
        };
        if is_granted && body == Body::Fetch {
            self.emit(to, Event::QuorumFetch(QuorumFetch { replica: sender, epoch, log }));
        } else if is_granted {
            let (voter, pre_vote) = (self.names.voter(before, to, request.new_disk), body == Body::PreVote);
            self.emit(to, Event::QuorumVote(QuorumVote { candidate: sender, voter, epoch, log, pre_vote }));
        }
    }

    fn handle_response(&mut self, before: &State, after: &State, response: &Message) {
        let (node, old, new) = (response.to, before.node(response.to), after.node(response.to));
        if matches!(new.standing.role, Role::Candidate | Role::Leader) {
            return self.win(before, after, node, old.votes.with(response.from));
        }
        self.learn(before, after, node);
        self.store(before, after, node);
        if (new.log, new.high_watermark, new.snapshot) != (old.log, old.high_watermark, old.snapshot) {
            let (log, high_watermark) = (self.names.end(new.log.log_end()), self.names.offset(new.high_watermark));
            let event = match response.body {
                Body::Diverging => Event::QuorumTruncate,
                Body::Snapshot => Event::QuorumInstall,
                _ => Event::QuorumCopy,
            };
            self.emit(node, event(QuorumFetched { epoch: response.epoch, log, high_watermark }));
        }
    }

    /// Emits the election rounds that a node wins with these votes. The only voter wins the pre-vote and the vote at
    /// once.
    fn win(&mut self, before: &State, after: &State, node: u8, mut votes: Set) {
        let (old, new) = (before.node(node), after.node(node));
        let (epoch, voters) = (new.standing.epoch, self.names.voters(&old.log).nodes);
        let win = |votes: Set| QuorumWin { epoch, votes: votes.both(voters).iter().map(id).collect() };
        if epoch > old.standing.epoch {
            self.emit(node, Event::QuorumStand(win(votes)));
            votes = Set::only(node);
        }
        let leads = new.is(Role::Leader) && !old.is(Role::Leader);
        if leads {
            self.emit(node, Event::QuorumLead(win(votes)));
        }
        self.store(before, after, node);
        if leads {
            self.emit(node, Event::QuorumAppend(QuorumAppend { log: self.names.end(new.log.log_end()), voters: None }));
        }
    }

    fn learn(&mut self, before: &State, after: &State, node: u8) {
        let (old, new) = (election(before, node), election(after, node));
        if (old.epoch, old.leader) != (new.epoch, new.leader) {
            self.emit(node, Event::QuorumLearn(QuorumLearn { epoch: new.epoch, leader: new.leader }));
        }
    }

    fn store(&mut self, before: &State, after: &State, node: u8) {
        if election(before, node) != election(after, node) {
            self.emit(node, Event::QuorumStore(election(after, node)));
        }
    }

    fn flush(&mut self, before: &State, after: &State, node: u8) {
        let (old, new) = (before.node(node), after.node(node));
        // An installed snapshot is on disk from the start.
        let is_installed = new.snapshot != old.snapshot && new.log != old.log;
        if new.flushed > old.flushed && !is_installed {
            self.emit(node, Event::QuorumFlush(QuorumPrefix { log: self.names.prefix(&new.log, new.flushed) }));
        }
    }

    fn commit(&mut self, before: &State, after: &State, node: u8) {
        let new = after.node(node);
        if new.is(Role::Leader) && new.high_watermark > before.node(node).high_watermark {
            self.emit(node, Event::QuorumCommit(QuorumPrefix { log: self.names.prefix(&new.log, new.high_watermark) }));
        }
    }
}
