//! The oracle for transactions, which spans partitions.
//!
//! It keeps the state of any number of ids, producers and partitions, and calls the model's [`guards`] for each step.
//! The steps of a coordinator are in [`steps`], those of a partition in [`leader`], and those of a consumer in
//! [`reads`]. This module connects them: a transaction's first record needs a coordinator's confirmation, a marker
//! needs a committed decision, and a completion needs committed markers. The logs that [`PartitionOracle`] tracks
//! determine what is stored and committed. [`endings`] compares how a transaction ends on both sides.

mod coordinators;
mod decisions;
mod endings;
mod leader;
mod reads;
mod replicas;
mod steps;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::rules::Rules;
use bellwether_model::transactions::guards::{self, GuardResult};
use bellwether_model::transactions::guards::{may_respond_to_leader, may_respond_to_producer};
use bellwether_trace::{
    Event, Invariant, Line, NodeId, Producer, TopicId, TopicPartition, TxnOutcome, TxnPartition, TxnState,
};

use super::format_1::Format1;
use super::ledger::Entry;
use super::partition::{PartitionOracle, Reason};
use super::responses::is_from_memory;
use super::unchecked::{DELETED_COORDINATORS, RECREATED_TOPIC, Skipped};
use coordinators::{Coordinators, stored_by};
use decisions::Decisions;
use leader::Asked;
use replicas::Replicas;

/// The topic that stores the states of transactional ids.
pub(super) const STATE_TOPIC: &str = "__transaction_state";

type Checked = Result<(), Reason>;
type Partitions = BTreeMap<TopicPartition, PartitionOracle>;

/// The transactions of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Transactions {
    replicas: BTreeMap<TopicPartition, Replicas>,
    coordinators: BTreeMap<TopicPartition, Coordinators>,
    decisions: Decisions,
    /// The id of each topic name: coordinators know only names.
    topics: BTreeMap<String, TopicId>,
    /// The names of deleted topics. A coordinator may treat such a topic as missing even after it was created again.
    deleted: BTreeSet<String>,
    /// The transactional id that each producer id was given to, with its coordinator's partition.
    owners: BTreeMap<i64, (String, TopicPartition)>,
    /// The producer ids that have opened a transaction without a verification.
    unverified: BTreeSet<i64>,
    /// The producer ids whose undecided transaction an administrator has committed in some partition.
    forced_commits: BTreeSet<i64>,
}

/// Whether this oracle checks the event. Transactional offset commits belong to the oracle for groups.
pub(super) fn handles(event: &Event) -> bool {
    is_of_replica(event) || is_of_coordinator(event)
}

pub(super) fn is_of_coordinator(event: &Event) -> bool {
    transactional_id(event).is_some()
        || matches!(event, Event::TxnLoad(_) | Event::TxnUnload { .. } | Event::TxnRefused { .. })
}

fn is_of_replica(event: &Event) -> bool {
    matches!(
        event,
        Event::TxnAsk(_)
            | Event::TxnAppend(_)
            | Event::TxnMarker(_)
            | Event::TxnForget(_)
            | Event::TxnRead(_)
            | Event::TxnIsolation { .. }
    )
}

/// The transactional id of a coordinator's event.
fn transactional_id(event: &Event) -> Option<&str> {
    match event {
        Event::TxnInit(e) => Some(&e.id),
        Event::TxnAdd(e) => Some(&e.id),
        Event::TxnVerify(e) => Some(&e.id),
        Event::TxnEnd(e) => Some(&e.id),
        Event::TxnTimeout(e) | Event::TxnComplete(e) => Some(&e.id),
        Event::TxnExpire(e) | Event::TxnStored(e) => Some(&e.id),
        _ => None,
    }
}

/// The producer that an event names.
fn producer_of(event: &Event) -> Option<Producer> {
    match event {
        Event::TxnInit(e) => e.producer,
        Event::TxnEnd(e) => Some(e.producer),
        Event::TxnAsk(e) => Some(e.producer),
        Event::TxnAppend(e) => Some(e.producer),
        Event::TxnMarker(e) => Some(e.producer),
        _ => None,
    }
}

fn need(condition: bool, why: &str) -> Checked {
    if condition { Ok(()) } else { Err(Reason::new(why)) }
}

/// Turns the result of one of the model's guards into a rejection.
fn guard(verdict: GuardResult, why: impl Into<String>) -> Checked {
    verdict.map_err(|rule| Reason::named(rule.id(), why))
}

fn invariant(invariant: Invariant, holds: bool, why: &str) -> Checked {
    if holds { Ok(()) } else { Err(Reason::named(invariant.id(), why)) }
}

impl Transactions {
    pub(super) fn create(&mut self, tp: TopicPartition, topic: &str) {
        self.topics.insert(topic.to_owned(), tp.topic);
        self.replicas.insert(tp, Replicas::new(TxnPartition { topic: topic.to_owned(), partition: tp.partition }));
        if topic == STATE_TOPIC {
            self.coordinators.insert(tp, Coordinators::default());
        }
    }

    pub(super) fn delete(&mut self, topic: TopicId) {
        self.deleted.extend(self.topics.iter().filter(|(_, id)| **id == topic).map(|(name, _)| name.clone()));
        self.topics.retain(|_, id| *id != topic);
        self.replicas.retain(|tp, _| tp.topic != topic);
        self.coordinators.retain(|tp, _| tp.topic != topic);
    }

    /// Handles an event that a partition's oracle has accepted. Returns what it appends for a transactional producer.
    pub(super) fn replicated(
        &mut self,
        partition: &mut PartitionOracle,
        node: NodeId,
        event: &Event,
    ) -> Result<Option<Entry>, Reason> {
        // The controller may share its node with a replica.
        let of_replica = match event {
            Event::Start { .. } => true,
            Event::Elect { .. } | Event::Reassign { .. } | Event::AlterPartition { .. } => false,
            _ => event.partition().is_some(),
        };
        let Some(replicas) = self.replicas.get_mut(&partition.tp).filter(|_| of_replica) else { return Ok(None) };
        if let Some(coordinators) = self.coordinators.get_mut(&partition.tp) {
            coordinators.replicated(partition, node, event)?;
        }
        let Some((position, entry)) = replicas.replicated(partition, node, event)? else { return Ok(None) };
        self.decisions.note(&replicas.name, position, entry);
        Ok(Some(entry))
    }

    /// Checks an event that this oracle [`handles`].
    pub(super) fn step(
        &mut self,
        partitions: &Partitions,
        tp: TopicPartition,
        line: &Line,
        format_1: Format1,
        skipped: &mut Skipped,
    ) -> Checked {
        let (node, event) = (line.n, &line.event);
        let (Some(partition), Some(replicas)) = (partitions.get(&tp), self.replicas.get_mut(&tp)) else {
            return Err(Reason::new("the partition was never created"));
        };
        if !is_of_replica(event) {
            return self.coordinate(partitions, partition, node, event, format_1, skipped);
        }
        // The coordinators of a deleted topic go on for a while, and their events are ignored.
        let unseen = self.deleted.contains(STATE_TOPIC);
        if unseen && matches!(event, Event::TxnMarker(_) | Event::TxnAppend(_)) {
            skipped.insert(DELETED_COORDINATORS);
        }
        match event {
            Event::TxnMarker(e) if !e.forced && !unseen => {
                self.decisions.check(partition.config.rules, &replicas.name, e)?
            }
            Event::TxnAppend(e) if unseen => {
                [Asked::Verify, Asked::Add].into_iter().for_each(|asked| replicas.agree(asked, e.producer))
            }
            _ => {}
        }
        replicas.step(partition, node, event, format_1, skipped)?;
        match event {
            Event::TxnAppend(e) => self.check_opened(partitions, partition, node, e, skipped),
            Event::TxnMarker(e) if e.forced => self.check_forced(partition, node, e, skipped),
            _ => Ok(()),
        }
    }

    pub(super) fn is_state_partition(&self, tp: TopicPartition) -> bool {
        self.coordinators.contains_key(&tp)
    }

    /// Why the response of an accepted step must not be sent, if a later coordinator would respond otherwise.
    pub(super) fn outdated(&self, rules: Rules, tp: TopicPartition, line: &Line, format_1: Format1) -> Option<Reason> {
        let (node, event) = (line.n, &line.event);
        let coordinators = self.coordinators.get(&tp).filter(|_| is_from_memory(event))?;
        let had_successor = coordinators.has_successor(node);
        let to_leader = may_respond_to_leader(rules, had_successor).err();
        let to_producer = may_respond_to_producer(rules, had_successor).err();
        let rule = match event {
            Event::TxnVerify(_) => to_leader?,
            // The event does not say who has asked, so both rules must forbid the response.
            Event::TxnAdd(e) => {
                let (to_leader, to_producer) = to_leader.zip(to_producer)?;
                if self.replicas.values().any(|of| of.is_adding(e.producer)) { to_leader } else { to_producer }
            }
            _ => to_producer?,
        };
        let id = transactional_id(event)?;
        coordinators.contradicts(rules, node, event, self.has_own_id(event), format_1).then(|| {
            let current = coordinators.current(id).map_or("nothing".into(), steps::describe);
            Reason::breaks(rule, format!("the response is outdated: for {id}, a later coordinator has {current}"))
        })
    }

    /// A coordinator sends a response from memory.
    pub(super) fn told(&mut self, response: &Event) {
        match response {
            Event::TxnVerify(e) => self.agree(Asked::Verify, e.producer, &e.partitions),
            Event::TxnAdd(e) if e.outcome == TxnOutcome::Repeats => self.agree(Asked::Add, e.producer, &e.partitions),
            _ => {}
        }
    }

    /// Whether the producer id in a request has belonged to the request's transactional id.
    fn has_own_id(&self, event: &Event) -> bool {
        let owner = producer_of(event).and_then(|producer| self.owners.get(&producer.id));
        owner.is_some_and(|(id, _)| Some(id.as_str()) == transactional_id(event))
    }

    fn coordinate(
        &mut self,
        partitions: &Partitions,
        log: &PartitionOracle,
        node: NodeId,
        event: &Event,
        format_1: Format1,
        skipped: &mut Skipped,
    ) -> Checked {
        let id = transactional_id(event).unwrap_or_default();
        let own_id = self.has_own_id(event);
        let coordinators = self.coordinators.get_mut(&log.tp);
        let coordinators = coordinators.ok_or_else(|| Reason::new(format!("{STATE_TOPIC} has no such partition")))?;
        let stored = coordinators.step(log, node, event, own_id, format_1, skipped)?;
        let is_deposed = coordinators.has_successor(node);
        match (event, stored.as_ref().and_then(stored_by)) {
            _ if is_deposed => {}
            (Event::TxnLoad(e), _) => e.transactions.iter().try_for_each(|txn| self.check_decided(&txn.state))?,
            (_, Some(state)) => self.check_decided(state)?,
            _ => {}
        }
        if let Some(state) = stored_by(event) {
            let producer = state.next_id.unwrap_or(state.producer.id);
            let (owner, _) = self.owners.entry(producer).or_insert_with(|| (id.to_owned(), log.tp));
            need(owner == id, "another transactional id has this producer id")?;
        }
        let current = self.coordinators.get(&log.tp).and_then(|coordinators| coordinators.state(node, id));
        match (event, &stored, current) {
            (Event::TxnLoad(e), ..) => {
                e.transactions.iter().for_each(|txn| self.decisions.send(e.leader_epoch, &txn.state, None));
            }
            (Event::TxnComplete(_), _, Some((epoch, state))) => {
                self.check_marked(log.config.rules, partitions, epoch, state, skipped)?;
                if !is_deposed {
                    self.check_closed(partitions, epoch, state, skipped)?;
                }
            }
            (_, Some(Event::TxnAdd(e)), _) => self.agree(Asked::Add, e.producer, &e.partitions),
            (_, Some(Event::TxnEnd(e)), Some((epoch, state))) => self.decisions.send(epoch, state, Some(e.older)),
            (_, Some(_), Some((epoch, state))) => self.decisions.send(epoch, state, None),
            _ => {}
        }
        Ok(())
    }

    fn find(&self, name: &TxnPartition) -> Option<TopicPartition> {
        Some(TopicPartition { topic: *self.topics.get(&name.topic)?, partition: name.partition })
    }

    /// A coordinator confirms that these partitions are in the producer's transaction.
    fn agree(&mut self, asked: Asked, producer: Producer, partitions: &[TxnPartition]) {
        for name in partitions {
            if let Some(replicas) = self.find(name).and_then(|tp| self.replicas.get_mut(&tp)) {
                replicas.agree(asked, producer);
            }
        }
    }

    /// Checks that each partition of a decided transaction has committed its marker, or does not exist.
    fn check_marked(
        &self,
        rules: Rules,
        partitions: &Partitions,
        coordinator_epoch: i32,
        state: &TxnState,
        skipped: &mut Skipped,
    ) -> Checked {
        let lacks_marker = |name: &&TxnPartition| {
            let found = self.find(name).and_then(|tp| self.replicas.get(&tp).zip(partitions.get(&tp)));
            let markers = self.decisions.markers(coordinator_epoch, state, name);
            found.is_some_and(|(replicas, partition)| !markers.iter().any(|at| replicas.has_committed(partition, *at)))
        };
        let (excused, unmarked): (Vec<_>, Vec<_>) =
            state.partitions.iter().filter(lacks_marker).partition(|name| self.deleted.contains(&name.topic));
        skipped.extend(excused.first().map(|_| RECREATED_TOPIC));
        let why =
            unmarked.first().map(|name| format!("{}-{} has not committed its marker", name.topic, name.partition));
        guard(guards::is_marked(rules, unmarked.len()), why.unwrap_or_default())
    }

    /// The event's transactional id or producer as text, as its node knows it.
    pub(super) fn describe(&self, partition: &PartitionOracle, node: NodeId, event: &Event) -> Option<String> {
        if let Some(id) = transactional_id(event) {
            let (_, state) = self.coordinators.get(&partition.tp)?.state(node, id)?;
            return Some(format!("transactional id {id}: {}\n", steps::describe(state)));
        }
        let id = producer_of(event)?.id;
        let history = partition.ledger.view(partition.names.replica(node)?).at_most(id)?;
        let open = history.open.map(|span| format!(", open since offset {}", span.first)).unwrap_or_default();
        let marker = history.marker.map(|(at, epoch)| format!(", last marker at {at} from coordinator epoch {epoch}"));
        Some(format!("producer {id}: epoch {}{open}{}\n", history.epoch, marker.unwrap_or_default()))
    }
}
