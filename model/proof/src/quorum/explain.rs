//! Splits a step of the quorum's model into actions of the specification.
//!
//! A step may send a request, handle it, and receive the response. At its end, nodes flush and leaders commit. Nothing
//! here is trusted: the search checks each action's guards, and compares the result with the model's state.

use bellwether_model::quorum::state::{Body, Message, Node};
use bellwether_model::quorum::{self, Action, Call, Delivery, Quorum, guards};
use bellwether_trace::{LogEnd, QuorumRole as Role};

use super::{Names, Numbers, QuorumTie, State};
use crate::structure::Value;
use crate::tie::Calls;

/// Names the actions of a step. False if the theorem leaves the step out.
pub(super) fn step(tie: &QuorumTie, before: &quorum::State, action: Action, after: &State, calls: &mut Calls) -> bool {
    let (model, names, numbers, after) = (&tie.model, &tie.names, &after.numbers, &after.model);
    let mut step = Explanation { model, names, numbers, before, after, calls, accepted: None, finished: None };
    match action {
        Action::Prospect { node } | Action::GiveUp { node } | Action::Resign { node } | Action::Retire { node } => {
            step.change_role(node, None);
        }
        Action::Vote { call } => step.vote(call),
        Action::Announce { call } => [call.to, call.from].into_iter().for_each(|node| step.change_role(node, None)),
        Action::Fetch { call, withheld } => step.fetch(call, withheld),
        Action::Arrive { nth } => before.late[usize::from(nth)].iter().for_each(|message| step.arrive(message)),
        Action::Decide { node } => step.append(node),
        Action::Snapshot { node, offset } => {
            step.call(names.take_snapshot, &[node.into(), numbers.at(&after.node(node).log, offset)]);
        }
        Action::Crash { node, .. } => step.crash(node),
        Action::Flush { .. } | Action::Activate { .. } | Action::Wait => {}
        // Changes of voters, lost disks, and the start of recovery.
        _ => return false,
    }
    model.nodes().for_each(|node| step.finish(node));
    true
}

struct Explanation<'a> {
    model: &'a Quorum,
    names: &'a Names,
    numbers: &'a Numbers,
    before: &'a quorum::State,
    after: &'a quorum::State,
    calls: &'a mut Calls,
    /// The leader, the follower and the offset of a fetch that the leader has recorded in this step.
    accepted: Option<(u8, u8, u8)>,
    /// A leader whose commit is already explained, because its response has the new high watermark.
    finished: Option<u8>,
}

impl<'a> Explanation<'a> {
    fn call(&mut self, action: usize, arguments: &[Value]) {
        self.calls.push(action, arguments);
    }

    /// A node before and after the step.
    fn node(&self, node: u8) -> (&'a Node, &'a Node) {
        (self.before.node(node), self.after.node(node))
    }

    /// The set of the nodes that pass a test.
    fn nodes(&self, test: impl Fn(u8) -> bool) -> Value {
        self.model.nodes().filter(|node| test(*node)).fold(0, |set, node| set | 1 << node)
    }

    /// The response to a request. The model shows it only when it is late, so this takes the step with a late response.
    fn response(&self, call: Call, action: impl Fn(Call) -> Action) -> Option<Message> {
        let state = quorum::State { late: Default::default(), ..*self.before };
        quorum::step(&state, &action(Call { delivery: Delivery::LateAnswer, ..call }), self.model)?.late[0]
    }

    fn arrive(&mut self, message: &Message) {
        match message.body {
            Body::Fetch => self.record_offset(message.to, message.from, message.epoch, message.end),
            Body::Vote => {
                self.change_role(message.to, None);
                if self.after.node(message.to).standing.voted != self.before.node(message.to).standing.voted
                    || self.after.node(message.to).epoch() != self.before.node(message.to).epoch()
                {
                    self.grant_vote(message.to, message.from, message.end);
                }
            }
            _ => self.receive(message),
        }
    }

    /// A node receives a response, or a request that only tells it an epoch.
    fn receive(&mut self, message: &Message) {
        self.change_role(message.to, Some(message));
        if message.body.is_fetched() {
            self.follow(message);
        }
    }

    /// Explains a node's new epoch and role, and the vote that it has counted if `received` is one.
    fn change_role(&mut self, node: u8, received: Option<&Message>) {
        let ((before, after), names, me) = (self.node(node), self.names, node.into());
        let is_active = |node: &Node| node.is(Role::Candidate) || node.is(Role::Leader);
        let is_new_epoch = after.epoch() != before.epoch();
        let has_won = after.is(Role::Leader) && (is_new_epoch || !before.is(Role::Leader));
        let mut votes = self.nodes(|voter| voter == node || !is_new_epoch && before.votes.contains(voter));
        if is_new_epoch {
            self.call(if is_active(after) { names.stand } else { names.learn_epoch }, &[me, after.epoch().into()]);
        } else if is_active(before) && !is_active(after) {
            self.call(names.step_down, &[me]);
        } else if let Some(vote) = received.filter(|_| before.is(Role::Candidate) && after.votes != before.votes) {
            let is_pre_vote = vote.body == Body::PreVoted;
            self.call(names.count_vote, &[me, vote.from.into(), vote.epoch as Value, is_pre_vote.into()]);
            votes |= 1 << vote.from;
        }
        if has_won {
            self.call(names.lead, &[me, votes]);
            self.append(node);
        }
    }

    fn vote(&mut self, call: Call) {
        let (Call { from, to, delivery }, sender) = (call, self.before.node(call.from));
        if sender.is(Role::Candidate) {
            self.call(self.names.request_vote, &[from.into(), self.numbers.last(&sender.log)]);
        }
        if delivery == Delivery::Interrupted {
            return self.crash(to);
        }
        let Some(response) = self.response(call, |call| Action::Vote { call }) else { return };
        if delivery != Delivery::LateRequest {
            self.change_role(to, None);
            match response.body {
                Body::Voted => self.grant_vote(to, from, sender.log.log_end()),
                Body::PreVoted => self.call(self.names.grant_pre_vote, &[to.into(), from.into()]),
                _ => {}
            }
        }
        if delivery == Delivery::Answered {
            self.receive(&response);
        }
    }

    fn grant_vote(&mut self, voter: u8, candidate: u8, end: LogEnd) {
        let (node, numbers) = (self.after.node(voter), self.numbers);
        if node.standing.voted == Some(candidate) {
            let arguments = [voter.into(), candidate.into(), numbers.named(end), numbers.last(&node.log), true.into()];
            self.call(self.names.grant_vote, &arguments);
        }
    }

    fn append(&mut self, leader: u8) {
        self.call(self.names.append, &[leader.into(), self.numbers.last(&self.after.node(leader).log)]);
    }

    fn fetch(&mut self, call: Call, withheld: u8) {
        let (Call { from, to, delivery }, names, numbers) = (call, self.names, self.numbers);
        let (follower, leader) = (self.before.node(from), self.before.node(to));
        let (epoch, end) = (follower.standing.epoch, follower.log.log_end());
        self.call(names.send_fetch, &[from.into(), numbers.named(end)]);
        let response = self.response(call, |call| Action::Fetch { call, withheld });
        let Some(response) = response.filter(|_| delivery != Delivery::LateRequest) else { return };
        self.record_offset(to, from, epoch, end);
        self.finish(to);
        self.finished = Some(to);
        let [l, f, e, r, epoch_end] = self.fetch_arguments(to, from, epoch, end);
        match response.body {
            Body::Records => {
                let (up_to, records) = (response.log.len() as Value, numbers.after(&response.log, end.offset));
                self.call(names.send_records, &[l, f, e, r, epoch_end, up_to, records]);
            }
            Body::Diverging => self.call(names.send_diverging, &[l, f, e, r, epoch_end]),
            Body::Snapshot => {
                let (last, records) = (numbers.at(&leader.log, leader.snapshot), numbers.after(&response.log, 0));
                self.call(names.send_snapshot, &[l, f, e, r, last, records]);
            }
            _ => {}
        }
        if delivery == Delivery::Answered {
            self.receive(&response);
        }
    }

    /// The first arguments of the actions that handle a fetch.
    fn fetch_arguments(&self, leader: u8, follower: u8, epoch: i32, end: LogEnd) -> [Value; 5] {
        let epoch_end = self.before.node(leader).log.epoch_end(end.epoch);
        [leader.into(), follower.into(), epoch as Value, self.numbers.named(end), self.numbers.named(epoch_end)]
    }

    /// A leader has recorded the offset of a fetch if its offsets or its high watermark have changed.
    fn record_offset(&mut self, leader: u8, follower: u8, epoch: i32, end: LogEnd) {
        let (before, after) = self.node(leader);
        if (before.matched, before.high_watermark) != (after.matched, after.high_watermark) {
            self.call(self.names.record_offset, &self.fetch_arguments(leader, follower, epoch, end));
            self.accepted = Some((leader, follower, end.offset as u8));
        }
    }

    /// A follower has acted on a response if its log, its high watermark or its snapshot has changed.
    fn follow(&mut self, response: &Message) {
        let ((before, after), names, numbers) = (self.node(response.to), self.names, self.numbers);
        if (before.log, before.high_watermark, before.snapshot) == (after.log, after.high_watermark, after.snapshot) {
            return;
        }
        let (f, e, r) = (response.to.into(), response.epoch as Value, numbers.last(&before.log));
        match response.body {
            Body::Records => {
                let (records, leaders) = (numbers.after(&response.log, response.end.offset), response.high_watermark);
                let covered = numbers.at(&after.log, leaders.min(after.log.len() as u8));
                self.call(names.receive_records, &[f, e, r, records, leaders.into(), covered]);
            }
            Body::Diverging => {
                let own = before.log.epoch_end(response.end.epoch);
                let offset = guards::truncation(response.end, own) as Value;
                self.call(names.truncate, &[f, e, r, numbers.named(response.end), numbers.named(own), offset]);
            }
            _ => {
                let (records, last) = (numbers.after(&response.log, 0), numbers.last(&response.log));
                self.call(names.install_snapshot, &[f, e, r, records, last]);
            }
        }
    }

    fn crash(&mut self, node: u8) {
        self.call(self.names.crash, &[node.into(), self.numbers.last(&self.after.node(node).log)]);
    }

    /// The end of a step: the node flushes and, if it leads, commits and forgets the offsets that no longer matter.
    fn finish(&mut self, node: u8) {
        let ((before, after), names, me) = (self.node(node), self.names, node.into());
        if self.finished == Some(node) {
            return;
        }
        if after.flushed != before.flushed && usize::from(after.flushed) == after.log.len() {
            self.call(names.flush, &[me, self.numbers.last(&after.log)]);
        }
        if !after.is(Role::Leader) {
            return;
        }
        let mut matched = before.matched;
        if let Some((_, follower, offset)) = self.accepted.filter(|(leader, ..)| *leader == node) {
            matched[usize::from(follower)] = offset;
        }
        if after.high_watermark > before.high_watermark {
            let counted = self.nodes(|other| other == node || matched[usize::from(other)] >= after.high_watermark);
            self.call(names.commit, &[me, self.numbers.at(&after.log, after.high_watermark), counted]);
        }
        for follower in self.model.nodes().filter(|n| matched[usize::from(*n)] != after.matched[usize::from(*n)]) {
            self.call(names.forget_offset, &[me, follower.into()]);
        }
    }
}
