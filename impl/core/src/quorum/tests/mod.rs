//! Tests of the quorum, with simulated disks and a network that delivers only the requests that a test names.
//!
//! Nodes 1, 2 and 3 are the voters and node 4 is an observer, unless a test says otherwise. No timeout fires unless a
//! test lets it.

mod elections;
mod replication;
mod voters;

use bellwether_trace::{LogEnd, QuorumVote};
use bellwether_wire::batch;
use bytes::Bytes;

use super::*;
use crate::tests::guards;
use QuorumRole::*;
use ResponseError::*;

const OBSERVER: NodeId = 4;

/// The interval at which a test polls a node for the requests that it wants to send.
const PAUSE: Millis = 100;

const EMPTY: LogEnd = LogEnd { epoch: 0, offset: 0 };

type Reply = Result<QuorumReply, ResponseError>;

fn key(id: NodeId) -> ReplicaKey {
    ReplicaKey { id, directory: 100 + id as u128 }
}

/// A node's port is its id.
fn endpoints(id: NodeId) -> Endpoints {
    [("CONTROLLER".to_owned(), Endpoint::new("node".into(), id as u16))].into()
}

/// A request for a vote, from a candidate whose log ends at `log`.
fn vote(candidate: NodeId, voter: NodeId, epoch: i32, log: LogEnd) -> QuorumVote {
    QuorumVote { candidate: key(candidate), voter: key(voter), epoch, log, pre_vote: false }
}

fn fetch(id: NodeId, epoch: i32, log: LogEnd) -> QuorumRequest {
    QuorumRequest::Fetch(LogFetch { replica: key(id), epoch, log, high_watermark: -1 })
}

/// A node's files.
#[derive(Default)]
struct Disk {
    election: Election,
    batches: Vec<Batch>,
    /// Appended records are not flushed, so a restart loses them.
    is_stalled: bool,
}

impl Disk {
    fn read(&self, offsets: std::ops::Range<i64>) -> Bytes {
        let wanted = self.batches.iter().filter(|batch| offsets.contains(&batch.header.base_offset));
        wanted.flat_map(|batch| batch.bytes.clone()).collect()
    }

    fn carry_out(&mut self, fx: &mut Effects) {
        for effect in fx.drain(..) {
            match effect {
                QuorumEffect::Trace(_) => {}
                QuorumEffect::Append(batches) => self.batches.extend(batches.into_iter().map(stamped)),
                QuorumEffect::Truncate(to) => self.batches.retain(|batch| batch.header.base_offset < to),
                QuorumEffect::Install(_) => self.batches.clear(),
            }
        }
    }
}

/// The batch with the offset and the epoch of its header in its bytes.
fn stamped(Batch { header, bytes }: Batch) -> Batch {
    let stamp = batch::stamp(&header, header.base_offset, header.leader_epoch);
    Batch { header, bytes: [&stamp[..], &bytes[stamp.len()..]].concat().into() }
}

struct World {
    rules: Rules,
    now: Millis,
    /// The voters that the nodes were formatted with.
    voters: Voters,
    nodes: BTreeMap<NodeId, Quorum>,
    disks: BTreeMap<NodeId, Disk>,
}

impl World {
    /// These voters and the observer have just started, with empty disks.
    fn started(rules: Rules, voters: &[NodeId]) -> World {
        let formatted = voters.iter().map(|id| (key(*id), endpoints(*id))).collect();
        let mut w = World { rules, now: 0, voters: formatted, nodes: BTreeMap::new(), disks: BTreeMap::new() };
        voters.iter().chain(&[OBSERVER]).for_each(|id| w.restart(*id));
        w
    }

    /// Three voters that are unattached in epoch 0.
    fn new(rules: Rules) -> World {
        let mut w = World::started(rules, &[1, 2, 3]);
        // The first voter asks for pre-votes when it starts. Here it gives up.
        w.time_out(1);
        w
    }

    /// This node leads in epoch 1. All three voters have its whole log, and know that it is committed.
    fn led_by(rules: Rules, leader: NodeId) -> World {
        let followers: Vec<_> = (1..=3).filter(|id| *id != leader).collect();
        let mut w = World::new(rules);
        w.elect(leader, followers[0]);
        followers.iter().for_each(|id| w.catch_up(*id, leader));
        w
    }

    /// Starts a node from its disk, without the records that it has not flushed.
    fn restart(&mut self, id: NodeId) {
        let flushed = self.nodes.get(&id).map_or(0, |node| node.log().flushed());
        let disk = self.disks.entry(id).or_default();
        disk.batches.retain(|batch| batch.header.base_offset < flushed);
        let mut log = QuorumLog::new(self.voters.clone());
        disk.batches.iter().for_each(|batch| log.push(batch).unwrap());
        let config = QuorumConfig::new(key(id), endpoints(id));
        self.nodes.insert(id, Quorum::start(self.now, config, self.rules, disk.election, log, &mut Vec::new()));
        self.step(id, |_, _, _| ());
    }

    /// Runs a step as a host does: carries out its effects, stores the election state, and flushes the log.
    fn step<T>(&mut self, id: NodeId, step: impl FnOnce(&mut Quorum, Millis, &mut Effects) -> T) -> T {
        let (node, disk, mut fx) = (self.nodes.get_mut(&id).unwrap(), self.disks.get_mut(&id).unwrap(), Vec::new());
        let result = step(node, self.now, &mut fx);
        if let Some(election) = node.unstored() {
            disk.election = election;
            node.stored(self.now, &mut fx);
        }
        if !disk.is_stalled {
            node.flushed(self.now, node.log().end().offset, &mut fx);
        }
        disk.carry_out(&mut fx);
        if self.rules == Rules::all() {
            assert_eq!(node.broken_invariant(), None);
        }
        result
    }

    /// The next request of one node to another, if there is one within 3 seconds. Its other requests are lost.
    fn next_call(&mut self, from: NodeId, to: NodeId) -> Option<QuorumCall> {
        (0..30).find_map(|_| {
            self.now += PAUSE;
            let mut calls = self.step(from, |node, now, _| node.calls(now));
            let wanted = calls.iter().position(|call| NodeId::from(call.to.port) == to).map(|at| calls.remove(at));
            calls.iter().for_each(|lost| self.step(from, |node, now, fx| node.on_response(now, lost, None, fx)));
            wanted
        })
    }

    fn handle(&mut self, id: NodeId, request: &QuorumRequest) -> QuorumResponse {
        match request {
            QuorumRequest::Vote(vote) => self.step(id, |node, now, fx| node.vote(now, vote, fx)),
            QuorumRequest::Begin(of, voter) => self.step(id, |node, now, fx| node.begin_epoch(now, of, *voter, fx)),
            QuorumRequest::End(of, next) => self.step(id, |node, now, fx| node.end_epoch(now, of, next, fx)),
            QuorumRequest::FetchSnapshot(fetch) => self.step(id, |node, now, _| node.fetch_snapshot(now, fetch)),
            QuorumRequest::Fetch(fetch) => {
                self.step(id, |node, now, fx| node.receive_fetch(now, fetch, fx));
                self.nodes[&id].respond_to_fetch(fetch, |offsets| Ok(self.disks[&id].read(offsets)))
            }
            QuorumRequest::Change(..) => panic!("no node of these tests asks for a change of the voters"),
        }
    }

    /// Sends a request and has it handled. The response is still on its way.
    fn send(&mut self, from: NodeId, to: NodeId) -> (QuorumCall, QuorumResponse) {
        let call = self.next_call(from, to).unwrap_or_else(|| panic!("node {from} has no request for node {to}"));
        let response = self.handle(to, &call.request);
        (call, response)
    }

    fn deliver(&mut self, id: NodeId, (call, response): &(QuorumCall, QuorumResponse)) {
        self.step(id, |node, now, fx| node.on_response(now, call, Some(response), fx));
    }

    /// One request and its response. Returns the response.
    fn exchange(&mut self, from: NodeId, to: NodeId) -> QuorumResponse {
        let sent = self.send(from, to);
        self.deliver(from, &sent);
        sent.1
    }

    fn ask_vote(&mut self, request: QuorumVote) -> Reply {
        self.handle(request.voter.id, &QuorumRequest::Vote(request)).answer
    }

    /// Advances the clock to a node's deadline, and runs the timeout of that node only.
    fn time_out(&mut self, id: NodeId) {
        self.now = self.now.max(self.nodes[&id].deadline());
        self.step(id, Quorum::tick);
    }

    /// `candidate` times out, and wins with the pre-vote and the vote of `voter`.
    fn elect(&mut self, candidate: NodeId, voter: NodeId) {
        // A follower grants no pre-vote before its own timeout.
        if self.role(voter) == Follower {
            self.time_out(voter);
        }
        self.time_out(candidate);
        while self.role(candidate) != Leader {
            assert_eq!(self.exchange(candidate, voter).answer, Ok(QuorumReply::Vote(true)));
        }
    }

    /// A node learns of the leader, fetches the leader's log, and learns the high watermark.
    fn catch_up(&mut self, id: NodeId, leader: NodeId) {
        if id != OBSERVER && self.nodes[&id].election().leader != Some(leader) {
            self.exchange(leader, id);
        }
        for _ in 0..3 {
            self.exchange(id, leader);
        }
    }

    /// The leader appends one record. Returns the new end of its log.
    fn append(&mut self, leader: NodeId) -> i64 {
        let bytes = batch::build(&[(None, Some(Bytes::from_static(b"record")), 0)], -1, -1, -1);
        let batch = batch::split(&bytes, true).unwrap().remove(0);
        self.step(leader, |node, _, fx| node.append(node.election().epoch, batch, fx)).unwrap()
    }

    fn stall_disk(&mut self, id: NodeId) {
        self.disks.get_mut(&id).unwrap().is_stalled = true;
    }

    fn role(&self, id: NodeId) -> QuorumRole {
        self.nodes[&id].role()
    }

    fn role_and_epoch(&self, id: NodeId) -> (QuorumRole, i32) {
        (self.role(id), self.nodes[&id].election().epoch)
    }

    fn end(&self, id: NodeId) -> LogEnd {
        self.nodes[&id].log().end()
    }

    /// The number of records in a node's log that it does not know to be committed.
    fn uncommitted(&self, id: NodeId) -> i64 {
        self.end(id).offset - self.nodes[&id].high_watermark()
    }
}
