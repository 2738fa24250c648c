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

use bellwether_core::{
    GroupConfig, GroupCoordinator, GroupEffect, GroupResponse, HostEffect, Machine, Markers, Millis, Permit, Rules,
    StepContext, Topics, TransactionConfig, TransactionCoordinator, TxnEffect, TxnReply, TxnResponse,
};
use bellwether_trace::{Event, Line, Rule, TxnAdd, TxnEnd, TxnInit, TxnOutcome, TxnState};
use bellwether_wire::{ResponseError, Uuid};

use super::TopicTable;
pub(crate) use clients::caller;
pub(crate) use epochs::skip_to_epoch;
pub use epochs::{epoch_exhaustion, every_epoch, near_last_epoch};
pub use lifecycle::{lifecycle, older_successor, random_steps};
use logs::{Batch, Logs, Topic};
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
    transactions: TransactionCoordinator,
    /// The previous transaction coordinator, if it still runs.
    deposed: Option<TransactionCoordinator>,
    groups: GroupCoordinator,
    rules: Rules,
    pub(crate) now: Millis,
    /// Gives the cluster a transaction.version before KIP-890.
    pub(crate) older_cluster: bool,
    /// Stops the follower of this topic from fetching, so that nothing more is committed.
    pub(crate) held: Option<Topic>,
    /// Makes the transaction coordinator's appends fail.
    refuses: bool,
    /// The transactional id that clients use, and whether they speak the protocol before KIP-890.
    id: &'static str,
    older: bool,
    /// The number of requests to the transaction coordinator, and its reply to the last one.
    token: u64,
    reply: Option<TxnResponse>,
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

/// Runs a step of a coordinator at this time, and returns its effects.
fn effects<R>(now: Millis, step: impl FnOnce(&StepContext<'_>, &mut Vec<HostEffect<R>>)) -> Vec<HostEffect<R>> {
    let mut topics = TopicTable([(Topic::Data.name().topic, (Uuid::from_u128(Topic::Data.tp().topic.0), 1))].into());
    topics.0.extend((1..).zip(INPUTS).map(|(id, name)| (name.into(), (Uuid::from_u128(id), 1))));
    let mut fx = Vec::new();
    step(&StepContext { now, wall: BEGINNING + now as i64, topics: &topics }, &mut fx);
    fx
}

/// The same topics in a cluster with transaction.version 1.
struct BeforeKip890<'a>(&'a dyn Topics);

impl Topics for BeforeKip890<'_> {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.0.topic(name)
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.0.name(id)
    }

    fn names(&self) -> Vec<String> {
        self.0.names()
    }

    fn offset(&self) -> i64 {
        self.0.offset()
    }

    fn transaction_version(&self) -> i16 {
        1
    }
}

/// Lets a coordinator read its log.
fn load<M: Machine>(machine: &mut M, logs: &Logs, topic: Topic, now: Millis) -> Vec<HostEffect<M::Response>> {
    for Batch { header, records, marker } in logs.batches(topic) {
        if let Some(marker) = marker {
            machine.replay_marker(header.producer_id, marker.commit);
        }
        for (key, value) in records {
            let replayed = match header.is_transactional() {
                true => machine.replay_in_transaction(header.producer_id, key, value.as_ref()),
                false => machine.replay(key, value.as_ref()),
            };
            replayed.expect("a record of ours");
        }
    }
    let leader = logs.leader(topic);
    effects(now, |at, fx| machine.loaded(at, leader.log_end(), leader.high_watermark(), fx))
}

/// The states of transactional ids that an event shows.
#[doc(hidden)]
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
            transactions: transaction_coordinator(rules, 0),
            deposed: None,
            groups: group_coordinator(rules, 0),
            rules,
            now: 0,
            older_cluster: false,
            held: None,
            refuses: false,
            id: "a",
            older: false,
            token: 0,
            reply: None,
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
                self.coordinate(|c, _, fx| std::mem::replace(c, transaction_coordinator(rules, epoch)).resign(fx));
                self.outbox.clear();
            }
            Topic::Offsets => {
                let old = std::mem::replace(&mut self.groups, group_coordinator(rules, epoch));
                self.store_offsets(None, effects(self.now, |_, fx| old.resign(fx)));
            }
            Topic::Data => {}
        }
        self.logs.elect(topic);
    }

    pub(crate) fn load(&mut self, topic: Topic) {
        match topic {
            Topic::State => {
                let fx = load(&mut self.transactions, &self.logs, topic, self.now);
                self.store_states(fx);
            }
            Topic::Offsets => {
                let fx = load(&mut self.groups, &self.logs, topic, self.now);
                self.store_offsets(None, fx);
            }
            Topic::Data => {}
        }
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
        if self.held == Some(topic) {
            return;
        }
        let committed = self.logs.replicate(topic);
        match topic {
            Topic::State => self.coordinate(|c, at, fx| c.high_watermark(at, committed, fx)),
            Topic::Offsets => {
                let fx = effects(self.now, |at, fx| self.groups.high_watermark(at, committed, fx));
                self.store_offsets(None, fx);
            }
            Topic::Data => {}
        }
    }

    /// Runs a step of the transaction coordinator.
    fn coordinate(&mut self, step: impl FnOnce(&mut TransactionCoordinator, &StepContext<'_>, &mut Vec<TxnEffect>)) {
        let fx = effects(self.now, |at, fx| match self.older_cluster {
            true => step(&mut self.transactions, &StepContext { topics: &BeforeKip890(at.topics), ..*at }, fx),
            false => step(&mut self.transactions, at, fx),
        });
        self.store_states(fx);
    }

    /// Carries out the effects of the transaction coordinator.
    fn store_states(&mut self, fx: Vec<TxnEffect>) {
        for effect in fx {
            match effect {
                HostEffect::Trace(event) => self.logs.record(Topic::State, event),
                HostEffect::Reply { response: Ok(TxnReply::Markers(markers)), .. } => self.outbox.extend(markers),
                HostEffect::Reply { token, response } if token == self.token => self.reply = Some(response),
                HostEffect::Reply { .. } => {}
                HostEffect::Append { records } => {
                    let end = match self.refuses {
                        true => Err(ResponseError::MessageTooLarge),
                        false => self.logs.append(Topic::State, Batch::new(self.wall(), None, records), None),
                    };
                    self.coordinate(|c, at, fx| c.appended(at, end, fx));
                    self.replicate(Topic::State);
                }
            }
        }
    }

    /// Runs a step of the group coordinator, for which no time passes. Returns the response, if it comes at once.
    pub(crate) fn step_groups(
        &mut self,
        permit: Option<Permit>,
        step: impl FnOnce(&mut GroupCoordinator, &StepContext<'_>, &mut Vec<GroupEffect>),
    ) -> Option<GroupResponse> {
        let fx = effects(0, |at, fx| step(&mut self.groups, at, fx));
        let response = fx.iter().find_map(|effect| match effect {
            HostEffect::Reply { response, .. } => Some(response.clone()),
            _ => None,
        });
        self.store_offsets(permit, fx);
        response
    }

    /// Carries out the effects of the group coordinator. With a permit, its records belong to a transaction.
    /// Returns the outcome of its append, if it makes one.
    fn store_offsets<R>(
        &mut self,
        permit: Option<Permit>,
        fx: Vec<HostEffect<R>>,
    ) -> Option<Result<i64, ResponseError>> {
        let mut appended = None;
        for effect in fx {
            match effect {
                HostEffect::Trace(event) => self.logs.record(Topic::Offsets, event),
                HostEffect::Reply { .. } => {}
                HostEffect::Append { records } => {
                    let batch = Batch::new(self.wall(), permit.map(|permit| permit.producer()), records);
                    let end = self.logs.append(Topic::Offsets, batch, permit);
                    let fx = effects(self.now, |at, fx| self.groups.appended(at, end, fx));
                    self.store_offsets(None, fx);
                    self.replicate(Topic::Offsets);
                    appended = Some(end);
                }
            }
        }
        appended
    }

    /// Advances the clock, and fires the transaction coordinator's timers.
    pub(crate) fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        while let Some(due) = self.transactions.next_timer().filter(|due| *due <= until) {
            self.now = self.now.max(due);
            self.coordinate(|c, at, fx| c.tick(at, fx));
        }
        self.now = until;
    }
}
