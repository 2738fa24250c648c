//! Drives the core's group coordinators by hand, with two brokers and one partition of the offsets topic, and records
//! the trace.
//!
//! Replication is minimal but traced as usual: appends, a follower that fetches twice, leader changes. The oracle
//! decides whether the trace is valid.

pub mod quorum;
pub(crate) mod replicas;
pub mod scenes;
pub mod shares;
pub mod transactions;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, Millis, Moment, Rules, Token,
    Topics,
};
use bellwether_trace::{Event, FORMAT, Header, Line, NodeId, TopicId, TopicPartition, write_header, write_line};
use bellwether_wire::coordinator::GroupRecord;
use bellwether_wire::{ResponseError, Uuid};
use bytes::Bytes;

use replicas::Replicas;

/// The partition of the offsets topic.
pub const OFFSETS: TopicPartition = TopicPartition { topic: TopicId(9), partition: 0 };

/// Topics by name, with their ids and partition counts.
#[derive(Clone, Debug, Default)]
pub struct Catalogue(pub BTreeMap<String, (Uuid, i32)>);

impl Topics for Catalogue {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.0.get(name).copied()
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.0.iter().find(|(_, (i, _))| *i == id).map(|(name, _)| name.clone())
    }

    fn names(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn offset(&self) -> i64 {
        self.0.len() as i64
    }
}

type Record = (Bytes, Option<Bytes>);

/// Two brokers, with the group coordinator on the leader.
pub struct World {
    /// The trace so far.
    pub lines: Vec<Line>,
    /// The topics that groups subscribe to.
    pub topics: Catalogue,
    /// The monotonic clock in ms.
    pub now: Millis,
    /// Stops the follower from fetching, so that nothing more is committed.
    pub held: bool,
    /// Makes all appends fail.
    pub refuses: bool,
    /// The group that clients use.
    pub group: String,
    config: Arc<GroupConfig>,
    rules: Rules,
    coordinator: GroupCoordinator,
    replicas: Replicas<Record>,
    answers: BTreeMap<Token, GroupResponse>,
    token: Token,
}

/// The controller's node id.
const CONTROLLER: NodeId = 100;
/// The epochs of the two brokers: the offsets of their registrations.
const BROKER_EPOCHS: [i64; 2] = [0, 2];

pub(crate) fn record(lines: &mut Vec<Line>, n: NodeId, event: Event) {
    let s = lines.len() as u64;
    lines.push(Line { n, s, l: 1_000 + s, event });
}

/// A trace in which two brokers start and are unfenced, and the last offset of its metadata log.
fn two_brokers() -> (Vec<Line>, i64) {
    let mut lines = Vec::new();
    for node in [1, 2, CONTROLLER] {
        record(&mut lines, node, Event::Start { logs: vec![], clean: false });
    }
    for (broker, at) in (1..).zip(BROKER_EPOCHS) {
        let register = Event::Register { broker, broker_epoch: at, clean: false, metadata_offset: at, changes: vec![] };
        record(&mut lines, CONTROLLER, register);
        record(&mut lines, CONTROLLER, Event::Unfence { broker, metadata_offset: at + 1, changes: vec![] });
    }
    (lines, BROKER_EPOCHS[1] + 1)
}

pub(crate) fn file(mut lines: Vec<Line>, run: &str, rules_off: Vec<bellwether_trace::Rule>) -> Vec<u8> {
    let nodes: Vec<NodeId> = lines.iter().map(|line| line.n).collect::<BTreeSet<_>>().into_iter().collect();
    let events = lines.len() as u64;
    record(&mut lines, nodes.last().copied().unwrap_or(CONTROLLER), Event::End { events });
    let mut out = Vec::new();
    write_header(&mut out, &Header { format: FORMAT, run: run.into(), nodes, rules_off });
    for line in &lines {
        write_line(&mut out, line.n, line.s, line.l, &line.event);
    }
    out
}

impl World {
    /// Two brokers; the first one leads and has loaded its empty partition.
    pub fn new(config: GroupConfig, rules: Rules) -> World {
        let config = Arc::new(config);
        let topics = [("t", 1, 4), ("u", 2, 2)].map(|(name, id, n)| (name.to_owned(), (Uuid::from_u128(id), n)));
        let (replicas, lines) = Replicas::new(2);
        let mut world = World {
            lines,
            topics: Catalogue(BTreeMap::from(topics)),
            now: 1_000,
            held: false,
            refuses: false,
            group: "g".into(),
            coordinator: GroupCoordinator::new(config.clone(), rules, OFFSETS, 0),
            config,
            rules,
            replicas,
            answers: BTreeMap::new(),
            token: 0,
        };
        world.load();
        world
    }

    /// The coordinator loads its log.
    fn load(&mut self) {
        for (key, value) in self.replicas.records() {
            self.coordinator.load(GroupRecord::decode(key, value.as_ref()).expect("a record of ours"));
        }
        let (end, high_watermark) = (self.replicas.end(), self.replicas.high_watermark());
        self.step(|c, at, fx| c.loaded(at, end, high_watermark, fx));
    }

    /// Moves leadership to the other broker, with its copy of the log. `meanwhile` runs before the new coordinator has
    /// loaded it.
    pub fn fail_over(&mut self, meanwhile: impl FnOnce(&mut World)) {
        self.elect(meanwhile);
        self.replicate();
    }

    /// [`World::fail_over`] up to the load: the new leader has committed nothing yet.
    fn elect(&mut self, meanwhile: impl FnOnce(&mut World)) {
        let next = GroupCoordinator::new(self.config.clone(), self.rules, OFFSETS, self.replicas.leader_epoch() + 1);
        let old = std::mem::replace(&mut self.coordinator, next);
        let mut fx = Vec::new();
        old.resign(&mut fx);
        self.carry_out(fx);
        self.replicas.elect(&mut self.lines);
        meanwhile(self);
        self.load();
    }

    /// The follower fetches until everything is committed.
    pub fn replicate(&mut self) {
        // Three rounds: truncate diverging records, copy missing ones, then let the leader see the follower's new
        // position.
        for _ in 0..3 {
            self.fetch(true);
        }
        let high_watermark = self.replicas.high_watermark();
        self.step(|c, at, fx| c.high_watermark(at, high_watermark, fx));
    }

    /// The follower fetches once. With `commits`, the leader raises its high watermark before it answers.
    pub fn fetch(&mut self, commits: bool) {
        let (follower, end) = (self.replicas.successor(), self.replicas.end());
        self.replicas.fetch(&mut self.lines, follower, end, commits);
    }

    fn step(&mut self, step: impl FnOnce(&mut GroupCoordinator, &Moment<'_>, &mut Vec<GroupEffect>)) {
        let mut fx = Vec::new();
        let topics = self.topics.clone();
        let at = Moment { now: self.now, wall: 1_000_000 + self.now as i64, topics: &topics };
        step(&mut self.coordinator, &at, &mut fx);
        self.carry_out(fx);
    }

    fn carry_out(&mut self, fx: Vec<GroupEffect>) {
        for effect in fx {
            match effect {
                GroupEffect::Trace(event) => self.replicas.trace(&mut self.lines, event),
                GroupEffect::Reply { token, response } => {
                    self.answers.insert(token, response);
                }
                GroupEffect::Append { .. } if self.refuses => {
                    self.step(|c, at, fx| c.appended(at, Err(ResponseError::MessageTooLarge), fx));
                }
                GroupEffect::Append { records } => {
                    let log_end = self.replicas.append(&mut self.lines, records);
                    self.step(|c, at, fx| c.appended(at, Ok(log_end), fx));
                    if !self.held {
                        self.replicate();
                    }
                }
            }
        }
    }

    /// Sends a request to the coordinator, in a version that supports member epochs.
    pub fn ask(&mut self, version: i16, request: GroupRequest) -> Option<GroupResponse> {
        let (token, caller) = self.next_caller(version);
        self.step(|c, at, fx| c.request(at, token, &caller, request, fx));
        self.answers.get(&token).cloned()
    }

    fn next_caller(&mut self, version: i16) -> (Token, Caller) {
        self.token += 1;
        let fresh = Uuid::from_u128(u128::from(self.token));
        (self.token, Caller { client_id: "client".into(), client_host: "/127.0.0.1".into(), version, fresh })
    }

    /// Advances the clock, and fires all timers that are due.
    pub fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        while let Some(due) = self.coordinator.next_timer().filter(|due| *due <= until) {
            self.now = self.now.max(due);
            self.step(|c, at, fx| c.tick(at, fx));
        }
        self.now = until;
    }

    /// The trace as a single file.
    pub fn file(self, run: &str, rules_off: Vec<bellwether_trace::Rule>) -> Vec<u8> {
        file(self.lines, run, rules_off)
    }
}
