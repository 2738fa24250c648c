//! Scenarios of consumer groups, on the core's group coordinators: two brokers, and one partition of the offsets topic.

pub(crate) mod clients;
mod deposed;
mod lifecycle;
mod rules;
mod subscriptions;

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, Millis, Rules, StepContext, Token,
};
use bellwether_trace::{Line, Rule};
use bellwether_wire::coordinator::GroupRecord;
use bellwether_wire::{ResponseError, Uuid};

use super::replicas::Replicas;
use super::{OFFSETS, Record, TopicTable, trace_file};
pub use lifecycle::{edge_cases, lifecycle};
pub use rules::{SCENARIOS, Scenario, config};
pub use subscriptions::restart_while_revoking;

/// Two brokers, with the group coordinator on the leader.
pub struct GroupCluster {
    /// The trace so far.
    pub lines: Vec<Line>,
    /// The topics that groups subscribe to.
    pub topics: TopicTable,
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
    responses: BTreeMap<Token, GroupResponse>,
    token: Token,
}

impl GroupCluster {
    /// Two brokers; the first one leads and has loaded its empty partition.
    pub fn new(config: GroupConfig, rules: Rules) -> GroupCluster {
        let config = Arc::new(config);
        let topics = [("t", 1, 4), ("u", 2, 2)].map(|(name, id, n)| (name.to_owned(), (Uuid::from_u128(id), n)));
        let (replicas, lines) = Replicas::new(2);
        let mut cluster = GroupCluster {
            lines,
            topics: TopicTable(BTreeMap::from(topics)),
            now: 1_000,
            held: false,
            refuses: false,
            group: "g".into(),
            coordinator: GroupCoordinator::new(config.clone(), rules, OFFSETS, 0),
            config,
            rules,
            replicas,
            responses: BTreeMap::new(),
            token: 0,
        };
        cluster.load();
        cluster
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
    pub fn fail_over(&mut self, meanwhile: impl FnOnce(&mut GroupCluster)) {
        self.elect(meanwhile);
        self.replicate();
    }

    /// [`GroupCluster::fail_over`] up to the load: the new leader has committed nothing yet.
    fn elect(&mut self, meanwhile: impl FnOnce(&mut GroupCluster)) {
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

    /// The follower fetches once. With `commits`, the leader raises its high watermark before it responds.
    pub fn fetch(&mut self, commits: bool) {
        let (follower, end) = (self.replicas.successor(), self.replicas.end());
        self.replicas.fetch(&mut self.lines, follower, end, commits);
    }

    pub(super) fn step(&mut self, step: impl FnOnce(&mut GroupCoordinator, &StepContext<'_>, &mut Vec<GroupEffect>)) {
        let mut fx = Vec::new();
        let topics = self.topics.clone();
        let at = StepContext { now: self.now, wall: 1_000_000 + self.now as i64, topics: &topics };
        step(&mut self.coordinator, &at, &mut fx);
        self.carry_out(fx);
    }

    fn carry_out(&mut self, fx: Vec<GroupEffect>) {
        for effect in fx {
            match effect {
                GroupEffect::Trace(event) => self.replicas.trace(&mut self.lines, event),
                GroupEffect::Reply { token, response } => {
                    self.responses.insert(token, response);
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
        self.responses.get(&token).cloned()
    }

    pub(super) fn next_caller(&mut self, version: i16) -> (Token, Caller) {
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
    pub fn file(self, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
        trace_file(self.lines, run, rules_off)
    }
}
