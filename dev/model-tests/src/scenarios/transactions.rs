//! Scenarios of transactions, on the core's partitions, transaction coordinator and group coordinator.
//!
//! A scenario plays the clients and the network: it decides when a leader's verification gets its response, and when a
//! marker arrives.

mod clients;
mod deposed;
mod epochs;
mod lifecycle;
pub(crate) mod logs;
mod rules;

use std::sync::Arc;

use bellwether_core::driver::{Driver, Steps};
use bellwether_core::{
    GroupConfig, GroupCoordinator, GroupEffect, GroupResponse, Markers, Millis, Permit, Rules, StepContext, Token,
    Topics, TransactionConfig, TransactionCoordinator,
};
use bellwether_trace::{Event, Line, Rule, TxnAdd, TxnEnd, TxnInit, TxnOutcome, TxnState};
use bellwether_wire::Uuid;

use super::TopicTable;
pub(crate) use clients::caller;
pub(crate) use epochs::skip_to_epoch;
pub use epochs::{epoch_exhaustion, every_epoch, near_last_epoch};
pub use lifecycle::{lifecycle, older_successor, random_steps};
use logs::{Batch, CoordinatorLog, Logs, Topic};
pub use rules::{SCENARIOS, Scenario};

/// The wall clock when a scenario begins, in ms since 1970.
pub(crate) const BEGINNING: i64 = 1_000_000;
/// The timeout of transactions, and how long an unused transactional id is kept.
pub(crate) const TIMEOUT: Millis = 20_000;
const EXPIRATION: Millis = 100_000;
/// The group whose offsets transactions commit.
pub(crate) const GROUP: &str = "g";
/// The topics that members of that group read in model-based tests. They have no logs, and their ids count from 1.
pub(crate) const INPUTS: [&str; 2] = ["t0", "t1"];

/// Two brokers with one partition each of `__transaction_state`, `__consumer_offsets` and a topic `t`.
pub struct Cluster {
    pub(crate) logs: Logs,
    transactions: Driver<TransactionCoordinator>,
    /// The previous transaction coordinator, if it still runs.
    deposed: Option<Driver<TransactionCoordinator>>,
    groups: Driver<GroupCoordinator>,
    rules: Rules,
    pub(crate) now: Millis,
    pub(crate) metadata: Metadata,
    /// Stops the follower of this topic from fetching, so that nothing more is committed.
    pub(crate) held: Option<Topic>,
    /// Makes the transaction coordinator's appends fail.
    refuses: bool,
    /// The transactional id that clients use, and whether they speak the protocol before KIP-890.
    id: &'static str,
    older: bool,
    /// Markers that the coordinator has handed over.
    outbox: Vec<Markers>,
}

fn transaction_coordinator(rules: Rules, leader_epoch: i32) -> TransactionCoordinator {
    let mut config = TransactionConfig::default();
    (config.id_expiration_ms, config.expiration_check_ms) = (EXPIRATION as i64, EXPIRATION);
    TransactionCoordinator::new(config, rules, Topic::State.tp(), leader_epoch)
}

fn group_coordinator(rules: Rules, leader_epoch: i32) -> GroupCoordinator {
    GroupCoordinator::new(Arc::new(GroupConfig::default()), rules, Topic::Offsets.tp(), leader_epoch)
}

/// What the coordinators know of the cluster.
pub(crate) struct Metadata {
    topics: TopicTable,
    /// Gives the cluster a transaction.version before KIP-890.
    pub(crate) older: bool,
}

impl Metadata {
    fn new() -> Metadata {
        let mut topics =
            TopicTable([(Topic::Data.name().topic, (Uuid::from_u128(Topic::Data.tp().topic.0), 1))].into());
        topics.0.extend((1..).zip(INPUTS).map(|(id, name)| (name.into(), (Uuid::from_u128(id), 1))));
        Metadata { topics, older: false }
    }

    fn at(&self, now: Millis) -> StepContext<'_> {
        StepContext { now, wall: BEGINNING + now as i64, topics: self }
    }
}

impl Topics for Metadata {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.topics.topic(name)
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.topics.name(id)
    }

    fn names(&self) -> Vec<String> {
        self.topics.names()
    }

    fn offset(&self) -> i64 {
        self.topics.offset()
    }

    fn transaction_version(&self) -> i16 {
        if self.older { 1 } else { 2 }
    }
}

/// The states of transactional ids that an event shows.
pub fn states_in(event: &mut Event) -> Vec<&mut TxnState> {
    match event {
        Event::TxnInit(TxnInit { outcome: TxnOutcome::Stores(state), .. })
        | Event::TxnAdd(TxnAdd { outcome: TxnOutcome::Stores(state), .. })
        | Event::TxnEnd(TxnEnd { outcome: TxnOutcome::Stores(state), .. }) => vec![state],
        Event::TxnTimeout(e) | Event::TxnComplete(e) => vec![&mut e.state],
        Event::TxnLoad(e) => e.transactions.iter_mut().map(|txn| &mut txn.state).collect(),
        _ => Vec::new(),
    }
}

impl Cluster {
    /// Runs a scenario on brokers with these rules.
    pub fn after(rules: Rules, scenario: impl FnOnce(&mut Cluster)) -> Cluster {
        let mut cluster = Cluster {
            logs: Logs::new(rules),
            transactions: Driver::new(transaction_coordinator(rules, 0)),
            deposed: None,
            groups: Driver::new(group_coordinator(rules, 0)),
            rules,
            now: 0,
            metadata: Metadata::new(),
            held: None,
            refuses: false,
            id: "a",
            older: false,
            outbox: Vec::new(),
        };
        cluster.load(Topic::State);
        cluster.load(Topic::Offsets);
        scenario(&mut cluster);
        cluster
    }

    /// The trace.
    pub fn lines(&self) -> &[Line] {
        &self.logs.lines
    }

    /// The trace as a single file.
    pub fn file(self, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
        super::trace_file(self.logs.lines, run, rules_off)
    }

    fn wall(&self) -> i64 {
        BEGINNING + self.now as i64
    }

    /// Moves leadership to the other broker, whose coordinator has yet to load its log.
    pub(crate) fn elect(&mut self, topic: Topic) {
        let (rules, epoch) = (self.rules, self.logs.leader(topic).leader_epoch() + 1);
        match topic {
            Topic::State => {
                self.stop_deposed();
                self.transaction_coordinator().resign(transaction_coordinator(rules, epoch));
                self.transactions.take_responses();
                self.outbox.clear();
            }
            Topic::Offsets => self.group_coordinator(self.now, None).resign(group_coordinator(rules, epoch)),
            Topic::Data => {}
        }
        self.logs.elect(topic);
    }

    /// Lets the topic's coordinator read its log.
    pub(crate) fn load(&mut self, topic: Topic) {
        let batches = self.logs.batches(topic).to_vec();
        let entries = batches.iter().flat_map(Batch::entries);
        let (end, high_watermark) = (self.logs.leader(topic).log_end(), self.logs.leader(topic).high_watermark());
        let loaded = match topic {
            Topic::State => self.transaction_coordinator().load(entries, end, high_watermark),
            Topic::Offsets => self.group_coordinator(self.now, None).load(entries, end, high_watermark),
            Topic::Data => Ok(()),
        };
        loaded.expect("a coordinator reads its own records");
    }

    /// Moves leadership to the other broker. Records that it has not fetched are lost.
    fn fail_over(&mut self, topic: Topic) {
        self.elect(topic);
        self.load(topic);
        self.release();
        self.replicate(topic);
    }

    /// Lets the follower that is held fetch again.
    fn release(&mut self) {
        if let Some(topic) = self.held.take() {
            self.replicate(topic);
        }
    }

    /// The follower fetches until everything is committed, unless it is held.
    pub(crate) fn replicate(&mut self, topic: Topic) {
        match topic {
            Topic::State => self.transaction_coordinator().replicate(),
            Topic::Offsets => self.group_coordinator(self.now, None).replicate(),
            Topic::Data if self.held == Some(topic) => {}
            Topic::Data => _ = self.logs.replicate(topic),
        }
    }

    fn transaction_coordinator(&mut self) -> Steps<'_, TransactionCoordinator, CoordinatorLog<'_>> {
        let (topic, wall, refuses) = (Topic::State, self.wall(), self.refuses);
        let held = self.held == Some(topic);
        let log = CoordinatorLog { logs: &mut self.logs, topic, wall, held, refuses, permit: None };
        self.transactions.on(log, self.metadata.at(self.now))
    }

    /// With a permit, the group coordinator's next records belong to a transaction.
    fn group_coordinator(
        &mut self,
        now: Millis,
        permit: Option<Permit>,
    ) -> Steps<'_, GroupCoordinator, CoordinatorLog<'_>> {
        let (topic, wall) = (Topic::Offsets, self.wall());
        let held = self.held == Some(topic);
        let log = CoordinatorLog { logs: &mut self.logs, topic, wall, held, refuses: false, permit };
        self.groups.on(log, self.metadata.at(now))
    }

    /// Runs a step of the group coordinator, for which no time passes. If the step is a request, returns the response
    /// that comes at once.
    pub(crate) fn step_groups(
        &mut self,
        permit: Option<Permit>,
        handle: impl FnOnce(&mut GroupCoordinator, &StepContext<'_>, Token, &mut Vec<GroupEffect>),
    ) -> Option<GroupResponse> {
        let (token, ()) = self.group_coordinator(0, permit).request_with(handle);
        self.groups.response(token).cloned()
    }

    /// Advances the clock, and fires the transaction coordinator's timers.
    pub(crate) fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        self.transaction_coordinator().run_timers(until);
        self.now = until;
    }
}
