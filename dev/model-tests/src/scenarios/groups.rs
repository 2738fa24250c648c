//! Scenarios of consumer groups, on the core's group coordinators: two brokers, and one partition of the offsets topic.

pub(crate) mod clients;
mod deposed;
mod lifecycle;
mod rules;
mod subscriptions;

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::driver::{Driver, KeyValue, Steps, TestLog};
use bellwether_core::{Caller, GroupConfig, GroupCoordinator, GroupRequest, GroupResponse, Millis, Rules, StepContext};
use bellwether_trace::{Event, Line, Rule};
use bellwether_wire::{ResponseError, Uuid};

use super::replicas::Replicas;
use super::{OFFSETS, TopicTable, trace_file};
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
    driver: Driver<GroupCoordinator>,
    replicas: Replicas<KeyValue>,
}

/// The partition as its coordinator uses it.
pub(super) struct Log<'a> {
    replicas: &'a mut Replicas<KeyValue>,
    lines: &'a mut Vec<Line>,
    held: bool,
    refuses: bool,
}

impl TestLog for Log<'_> {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        if self.refuses { Err(ResponseError::MessageTooLarge) } else { Ok(self.replicas.append(self.lines, records)) }
    }

    fn replicate(&mut self) -> Option<i64> {
        (!self.held).then(|| self.replicas.catch_up(self.lines))
    }

    fn trace(&mut self, event: Event) {
        self.replicas.trace(self.lines, event);
    }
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
            driver: Driver::new(GroupCoordinator::new(config.clone(), rules, OFFSETS, 0)),
            config,
            rules,
            replicas,
        };
        cluster.load();
        cluster
    }

    pub(super) fn coordinator(&mut self) -> Steps<'_, GroupCoordinator, Log<'_>> {
        let at = StepContext { now: self.now, wall: 1_000_000 + self.now as i64, topics: &self.topics };
        let log = Log { replicas: &mut self.replicas, lines: &mut self.lines, held: self.held, refuses: self.refuses };
        self.driver.on(log, at)
    }

    /// The coordinator loads its log.
    fn load(&mut self) {
        let records = Vec::from_iter(self.replicas.records().cloned());
        let (end, high_watermark) = (self.replicas.end(), self.replicas.high_watermark());
        self.coordinator().load(&records, end, high_watermark).expect("a coordinator reads its own records");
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
        self.coordinator().resign(next);
        self.replicas.elect(&mut self.lines);
        meanwhile(self);
        self.load();
    }

    /// The follower fetches until everything is committed.
    pub fn replicate(&mut self) {
        let high_watermark = self.replicas.catch_up(&mut self.lines);
        self.coordinator().commit(high_watermark);
    }

    /// The follower fetches once. With `commits`, the leader raises its high watermark before it responds.
    pub fn fetch(&mut self, commits: bool) {
        let (follower, end) = (self.replicas.successor(), self.replicas.end());
        self.replicas.fetch(&mut self.lines, follower, end, commits);
    }

    /// Sends a request to the coordinator, in a version that supports member epochs.
    pub fn ask(&mut self, version: i16, request: GroupRequest) -> Option<GroupResponse> {
        let caller = self.next_caller(version);
        let is_join = matches!(request, GroupRequest::Join(_));
        let token = self.coordinator().request(&caller, request);
        // A new group's first generation begins in a step of its own.
        if is_join {
            self.pass(0);
        }
        self.driver.response(token).cloned()
    }

    /// The sender of the next request.
    pub(super) fn next_caller(&self, version: i16) -> Caller {
        let fresh = Uuid::from_u128(u128::from(self.driver.last_token() + 1));
        Caller { client_id: "client".into(), client_host: "/127.0.0.1".into(), version, fresh }
    }

    /// Advances the clock, and fires all timers that are due.
    pub fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        self.coordinator().run_timers(until);
        self.now = until;
    }

    /// The trace as a single file.
    pub fn file(self, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
        trace_file(self.lines, run, rules_off)
    }
}
