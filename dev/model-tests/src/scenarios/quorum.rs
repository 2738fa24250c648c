//! Scenarios of the controller quorum, on the core's state machines with disks in memory.
//!
//! This file carries out the machines' effects. A scripted scenario delivers each message and fires each timeout by
//! hand (`steps`). [`random_faults`] leaves both to a clock and a random network.

pub(crate) mod disk;
mod invariants;
mod lifecycle;
mod random;
mod rules;
mod steps;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::{
    Endpoint, Endpoints, Millis, Quorum, QuorumCall, QuorumConfig, QuorumEffect, QuorumReply, QuorumRequest,
    QuorumResponse, Rules, VoterChange, Voters,
};
use bellwether_trace::{Event, Line, NodeId, ReplicaKey, Rule};

use super::record;
use disk::Disk;
pub use invariants::INVARIANT_SCENARIOS;
pub use lifecycle::{existing_directories, lifecycle, lost_decisions, upgrade};
pub use random::random_faults;
pub use rules::{LIVENESS_SCENARIOS, SCENARIOS, Scenario};

/// The nodes at which a controller searches for a leader.
const NODES: [NodeId; 5] = [1, 2, 3, 4, 5];
pub(crate) const FETCH_TIMEOUT: Millis = 500;

/// Up to five controllers.
#[derive(Default)]
pub struct Controllers {
    rules: Rules,
    pub(crate) now: Millis,
    nodes: BTreeMap<NodeId, Node>,
    /// The number of directories so far.
    directories: u128,
    /// Pairs of nodes between which the network is cut, from the first to the second. A scenario can still deliver
    /// messages by hand.
    cuts: BTreeSet<(NodeId, NodeId)>,
    lines: Vec<Line>,
}

#[derive(Default)]
pub(crate) struct Node {
    pub disk: Disk,
    /// None while the node is down.
    pub machine: Option<Quorum>,
    /// How often the node has started. A response reaches only the process that sent the request.
    starts: u64,
    /// The epoch in which the node's controller was activated.
    active: Option<i32>,
    /// Whether the node asks to become a voter.
    joins: bool,
    /// Whether the node flushes only when the scenario says so.
    pub lazy: bool,
    pub fault: Option<Fault>,
}

/// A fault that is injected at a node's next write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The disk refuses an append.
    Refuses,
    KilledBefore,
    KilledAfter,
}

/// A request, and its response once there is one.
#[derive(Clone)]
pub(crate) struct Call {
    from: NodeId,
    starts: u64,
    pub call: QuorumCall,
    pub response: Option<QuorumResponse>,
}

impl Call {
    pub fn to(&self) -> NodeId {
        self.call.to.port.into()
    }
}

pub(crate) fn endpoint(id: NodeId) -> Endpoint {
    Endpoint::new("controller".into(), id as u16)
}

pub(crate) fn endpoints(id: NodeId) -> Endpoints {
    [("CONTROLLER".into(), endpoint(id))].into()
}

impl Controllers {
    /// Runs a scenario on controllers with these rules.
    pub fn after(rules: Rules, scenario: impl FnOnce(&mut Controllers)) -> Controllers {
        let mut controllers = Controllers { rules, ..Controllers::default() };
        scenario(&mut controllers);
        controllers
    }

    /// The trace.
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// The trace as a single file.
    pub fn file(self, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
        super::trace_file(self.lines, run, rules_off)
    }

    pub(crate) fn node(&mut self, id: NodeId) -> &mut Node {
        self.nodes.entry(id).or_default()
    }

    pub(crate) fn machine(&self, id: NodeId) -> Option<&Quorum> {
        self.nodes.get(&id)?.machine.as_ref()
    }

    fn key(&self, id: NodeId) -> ReplicaKey {
        ReplicaKey { id, directory: self.nodes[&id].disk.directory }
    }

    /// Gives a node an empty disk.
    fn wipe(&mut self, id: NodeId) {
        self.directories += 1;
        self.node(id).disk = Disk { directory: self.directories, ..Disk::default() };
    }

    /// Starts the first nodes as the voters of a new quorum.
    fn boot(&mut self, count: NodeId, dynamic: bool) {
        (1..=count).for_each(|id| self.wipe(id));
        let key = |id| if dynamic { self.key(id) } else { ReplicaKey { id, directory: 0 } };
        let voters: Voters = (1..=count).map(|id| (key(id), endpoints(id))).collect();
        for id in 1..=count {
            self.node(id).disk.voters = voters.clone();
            self.start(id);
        }
    }

    /// Starts a node with an empty disk that names no voters.
    fn start_empty(&mut self, id: NodeId) {
        self.wipe(id);
        self.start(id);
    }

    /// Starts a node, after killing it if it runs.
    pub(crate) fn start(&mut self, id: NodeId) {
        record(&mut self.lines, id, Event::Start { logs: vec![], clean: false });
        let mut config = QuorumConfig::new(self.key(id), endpoints(id));
        config.bootstrap = NODES.into_iter().filter(|other| *other != id).map(endpoint).collect();
        (config.fetch_timeout, config.election_timeout, config.election_backoff) = (FETCH_TIMEOUT, 200, 200);
        config.seed = self.lines.len() as u64;
        let (now, rules, mut fx) = (self.now, self.rules, Vec::new());
        let node = self.node(id);
        config.joins = node.joins;
        if !node.disk.voters.is_dynamic() {
            config.configured = node.disk.voters.clone();
        }
        node.machine = Some(Quorum::start(now, config, rules, node.disk.election, node.disk.recover(), &mut fx));
        (node.starts, node.active) = (node.starts + 1, None);
        self.step(id, |_, _, effects| *effects = fx);
    }

    /// Runs a step of a node and carries out its effects. None if the node is down before or afterwards.
    pub(crate) fn step<T>(
        &mut self,
        id: NodeId,
        step: impl FnOnce(&mut Quorum, Millis, &mut Vec<QuorumEffect>) -> T,
    ) -> Option<T> {
        let (node, now, mut fx) = (self.nodes.get_mut(&id)?, self.now, Vec::new());
        let mut machine = node.machine.take()?;
        let result = step(&mut machine, now, &mut fx);
        while !fx.is_empty() {
            for effect in std::mem::take(&mut fx) {
                match effect {
                    QuorumEffect::Trace(event) => record(&mut self.lines, id, event),
                    QuorumEffect::Append(_) if node.fault == Some(Fault::Refuses) => {
                        node.fault = None;
                        machine.refused(now, node.disk.end(), &mut fx);
                    }
                    QuorumEffect::Append(batches) => node.write(|disk| disk.batches.extend(batches))?,
                    QuorumEffect::Truncate(offset) => node.write(|disk| disk.truncate(offset))?,
                    QuorumEffect::Install(snapshot) => node.write(|disk| disk.install(snapshot))?,
                }
            }
            if let Some(election) = machine.unstored() {
                node.write(|disk| disk.election = election)?;
                machine.stored(now, &mut fx);
            } else if !node.lazy && node.disk.flushed < node.disk.end() {
                machine.flushed(now, node.disk.flush(), &mut fx);
            } else if node.active != machine.leading() {
                node.active = machine.activate(machine.replayable(), &mut fx);
            }
        }
        node.machine = Some(machine);
        Some(result)
    }

    /// The requests that a node sends now.
    pub(crate) fn calls(&mut self, from: NodeId) -> Vec<Call> {
        let calls = self.step(from, |machine, now, _| machine.calls(now)).unwrap_or_default();
        calls.into_iter().map(|call| Call { from, starts: self.nodes[&from].starts, call, response: None }).collect()
    }

    /// A request arrives, and gets its response.
    pub(crate) fn handle(&mut self, call: Call) -> Call {
        let handled = self.step(call.to(), |machine, now, fx| match &call.call.request {
            QuorumRequest::Vote(vote) => Some(machine.vote(now, vote, fx)),
            QuorumRequest::Begin(of, voter) => Some(machine.begin_epoch(now, of, *voter, fx)),
            QuorumRequest::End(of, successors) => Some(machine.end_epoch(now, of, successors, fx)),
            QuorumRequest::FetchSnapshot(fetch) => Some(machine.fetch_snapshot(now, fetch)),
            QuorumRequest::Change(change, _) => {
                let answer = machine.change_voters(now, change, fx).map_err(|(error, _)| error);
                Some(QuorumResponse { known: machine.known(), answer: answer.map(|()| QuorumReply::Done) })
            }
            QuorumRequest::Fetch(fetch) => {
                machine.receive_fetch(now, fetch, fx);
                None
            }
        });
        let response =
            match (&call.call.request, self.machine(call.to())) {
                (QuorumRequest::Fetch(fetch), Some(machine)) => Some(machine.respond_to_fetch(fetch, |range| {
                    Ok(self.nodes[&call.to()].disk.read(range, disk::BATCHES_PER_FETCH))
                })),
                _ => handled.flatten(),
            };
        Call { response, ..call }
    }

    /// The sender gets the response, or stops waiting if there is none.
    pub(crate) fn deliver(&mut self, call: &Call) {
        if self.node(call.from).starts == call.starts {
            self.step(call.from, |machine, now, fx| machine.on_response(now, &call.call, call.response.as_ref(), fx));
        }
    }

    fn flush(&mut self, id: NodeId) {
        let end = self.node(id).disk.flush();
        self.step(id, |machine, now, fx| machine.flushed(now, end, fx));
    }

    /// An active controller makes a decision: it registers broker 1 once more. That is valid whichever earlier
    /// decisions were lost.
    fn decide(&mut self, id: NodeId) {
        let Some(epoch) = self.node(id).active else { return };
        self.step(id, |machine, _, fx| {
            fx.push(QuorumEffect::Trace(registration(machine.log().end().offset + 1)));
            machine.append(epoch, disk::records(2), fx)
        });
    }

    /// Asks a node to add a voter. It may refuse.
    fn add(&mut self, leader: NodeId, id: NodeId) {
        let change = VoterChange::Add(self.key(id), endpoints(id));
        self.step(leader, |machine, now, fx| machine.change_voters(now, &change, fx));
    }

    /// Asks a node to remove a voter. It may refuse.
    fn remove(&mut self, leader: NodeId, id: NodeId) {
        let change = VoterChange::Remove(self.key(id));
        self.step(leader, |machine, now, fx| machine.change_voters(now, &change, fx));
    }

    fn make_dynamic(&mut self, leader: NodeId) {
        self.step(leader, |machine, now, fx| machine.make_dynamic(now, false, fx));
    }

    /// Takes a snapshot of all records that a node may replay, and deletes those records from its log.
    fn snapshot(&mut self, id: NodeId) {
        let Some(machine) = self.machine(id) else { return };
        let Some(end) = self.nodes[&id].disk.batch_end(machine.replayable()) else { return };
        let snapshot = disk::snapshot(end, machine.log().voters_at(end.offset));
        if self.step(id, |machine, _, fx| machine.snapshot_taken(snapshot.clone(), fx)) == Some(true) {
            self.node(id).write(|disk| disk.compact(snapshot));
            self.step(id, |machine, _, _| machine.deleted_below(end.offset));
        }
    }
}

impl Node {
    /// Changes the disk. None if the node is killed.
    fn write(&mut self, write: impl FnOnce(&mut Disk)) -> Option<()> {
        let kill = self.fault.take_if(|fault| *fault != Fault::Refuses);
        if kill != Some(Fault::KilledBefore) {
            write(&mut self.disk);
        }
        if kill.is_some() {
            self.machine = None;
        }
        kill.is_none().then_some(())
    }
}

pub(crate) fn registration(offset: i64) -> Event {
    Event::Register { broker: 1, broker_epoch: offset, clean: false, metadata_offset: offset, changes: vec![] }
}
