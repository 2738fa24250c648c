//! The steps of a scenario. A step that a node cannot take does nothing, so that a scenario also runs without its rule.

use bellwether_core::{Quorum, QuorumReply};
use bellwether_trace::{NodeId, QuorumRole};

use super::{Call, Controllers, FETCH_TIMEOUT};

impl Controllers {
    /// Forms a quorum in which node 1 is the active controller, and all nodes have its first batch.
    pub(super) fn form(&mut self, count: NodeId, dynamic: bool) {
        self.boot(count, dynamic);
        let others: Vec<NodeId> = (2..=count).collect();
        self.elect(1, &others);
        self.replicate(1, &others);
    }

    /// Waits for a node's next request to another one. Its other requests are lost.
    pub(super) fn ask(&mut self, from: NodeId, to: NodeId) -> Option<Call> {
        (0..FETCH_TIMEOUT / 20).find_map(|_| {
            self.now += 20;
            let mut calls = self.calls(from);
            let wanted = calls.iter().position(|call| call.to() == to).map(|at| calls.remove(at));
            calls.iter().for_each(|call| self.deliver(call));
            wanted
        })
    }

    /// A request is handled, and its response is held back.
    pub(super) fn hold(&mut self, from: NodeId, to: NodeId) -> Option<Call> {
        self.ask(from, to).map(|call| self.handle(call))
    }

    pub(super) fn release(&mut self, held: Option<Call>) {
        held.iter().for_each(|call| self.deliver(call));
    }

    /// A request and its response arrive.
    pub(super) fn exchange(&mut self, from: NodeId, to: NodeId) {
        let held = self.hold(from, to);
        self.release(held);
    }

    /// A request arrives, and its sender gets this response instead of the real one.
    pub(super) fn forge(&mut self, from: NodeId, to: NodeId, answer: QuorumReply) {
        let mut held = self.hold(from, to);
        if let Some(response) = held.as_mut().and_then(|call| call.response.as_mut()) {
            response.answer = Ok(answer);
        }
        self.release(held);
    }

    /// A node's role times out.
    pub(super) fn time_out(&mut self, id: NodeId) {
        self.now += 2 * FETCH_TIMEOUT;
        self.step(id, Quorum::tick);
    }

    fn is(&self, id: NodeId, role: QuorumRole) -> bool {
        self.machine(id).is_some_and(|machine| machine.role() == role)
    }

    /// A node begins a new round of pre-votes.
    pub(super) fn prospect(&mut self, id: NodeId) {
        if self.is(id, QuorumRole::Prospective) || self.is(id, QuorumRole::Leader) {
            self.time_out(id);
        }
        self.time_out(id);
    }

    /// A node asks for the pre-votes of these voters, which have lost their leader too.
    pub(super) fn stand(&mut self, id: NodeId, voters: &[NodeId]) {
        self.prospect(id);
        for &voter in voters {
            if self.is(voter, QuorumRole::Follower) {
                self.time_out(voter);
            }
        }
        self.canvass(id, QuorumRole::Prospective, voters);
    }

    /// A node wins an election with these voters, and announces that to them.
    pub(super) fn elect(&mut self, id: NodeId, voters: &[NodeId]) {
        self.stand(id, voters);
        self.canvass(id, QuorumRole::Candidate, voters);
        self.canvass(id, QuorumRole::Leader, voters);
    }

    /// A node sends its request to one voter after the other, for as long as the node has this role.
    fn canvass(&mut self, id: NodeId, role: QuorumRole, voters: &[NodeId]) {
        for &voter in voters {
            if self.is(id, role) {
                self.exchange(id, voter);
            }
        }
    }

    /// These followers fetch until they have all records that the leader will give them.
    pub(super) fn replicate(&mut self, leader: NodeId, followers: &[NodeId]) {
        for _ in 0..8 {
            followers.iter().for_each(|follower| self.exchange(*follower, leader));
        }
    }
}
