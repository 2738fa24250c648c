//! The oracle for one partition: a state of the replication model that follows the events.
//!
//! There is a single state, never a set of states, because every choice that the model leaves open is a field of the
//! event. A trace can have more messages in flight than the model. The oracle keeps those outside the state: fetches
//! that a follower has abandoned ([`PartitionOracle::abandoned`]), and AlterPartition requests that a leader has
//! forgotten ([`PartitionOracle::forgotten_alters`]).

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::replication::{
    Action, Alter, BrokerId, Config, EpochRuns, FetchResponse, Flight, Log, Offset, Phase, Refusal, Rules, State,
    guards, switch_elr, violations,
};
use bellwether_trace::{Event, FetchEffect, NodeId, Rule, TopicPartition};

use super::batches::Batches;
use super::clients;
use super::compared::as_compared;
use super::events::{action_of, difference, event_of, request_now, request_of};
use super::explain::{self, Shown};
use super::gaps::Gaps;
use super::kafka::KafkaPartition;
use super::late::is_answered;
use super::ledger::Ledger;
use super::names::{Names, Nodes};
use super::projection::project;
use super::snapshot::StateSnapshot;
use super::starts::LogStarts;

/// Number of events shown with a rejection.
const RECENT: usize = 10;
/// The same for Apache Kafka, which has more events for each fetch.
const RECENT_OF_KAFKA: usize = 40;

/// Why an event is not a step of the model.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Reason {
    /// The broken rule or invariant, if known.
    pub id: Option<&'static str>,
    /// The reason.
    pub why: String,
}

impl Reason {
    pub(super) fn new(why: impl Into<String>) -> Self {
        Reason { id: None, why: why.into() }
    }

    pub(super) fn named(id: &'static str, why: impl Into<String>) -> Self {
        Reason { id: Some(id), why: why.into() }
    }

    /// A guard of the model has reported that this rule is violated.
    pub(super) fn breaks(rule: Rule, why: impl Into<String>) -> Self {
        Reason::named(rule.id(), why)
    }
}

/// A partition's state according to the events.
#[derive(Clone, Debug)]
pub struct PartitionOracle {
    pub(super) tp: TopicPartition,
    pub(super) names: Names,
    pub(super) config: Config,
    /// Whether the cluster has eligible leader replicas. After a switch, `config` may follow later.
    cluster_elr: bool,
    pub(super) state: State<EpochRuns>,
    /// Fetches that their followers (the first field) have abandoned. A leader may still receive them or respond to
    /// them, and the response may arrive late.
    pub(super) abandoned: Vec<(BrokerId, Flight<EpochRuns>)>,
    /// AlterPartition requests that their senders (the first field) have forgotten. The controller may still decide
    /// them, even more than once. An entry that is already decided is an earlier response to the request that the
    /// sender still waits for.
    pub(super) forgotten_alters: Vec<(BrokerId, Alter)>,
    /// Fetches (follower, leader) that may have reached the leader before it knew of the partition. The leader rejects
    /// such a fetch without an event.
    unaware: BTreeSet<(BrokerId, BrokerId)>,
    /// The highest high watermark of each replica since its start; its checkpoint cannot be higher.
    highest: Vec<Offset>,
    /// The metadata offset applied by each replica since its start, or -1 for none.
    pub(super) applied: Vec<i64>,
    /// The incarnation of each broker when it got its slot, or when it last started without a log. That incarnation may
    /// catch up with its registration before it learns that it is a replica, and may never learn it.
    pub(super) joined: Vec<u16>,
    /// The brokers that still have a log from before their removal, each with the index of the entry that removed it.
    pub(super) removed_at: BTreeMap<BrokerId, u32>,
    /// The brokers that are no replicas, or have not been in the ISR since a reassignment added them.
    pub(super) outsiders: BTreeSet<BrokerId>,
    /// Batch boundaries and producers.
    pub(super) batches: Batches,
    /// Transactions and their markers.
    pub(super) ledger: Ledger,
    /// The log starts, which the model does not know.
    pub(super) starts: LogStarts,
    pub(super) gaps: Gaps,
    pub(super) kafka: KafkaPartition,
    pub(super) recent: VecDeque<Shown>,
}

/// The parts to restore if a step fails.
pub(super) struct Known {
    state: StateSnapshot,
    abandoned: Vec<(BrokerId, Flight<EpochRuns>)>,
    forgotten_alters: Vec<(BrokerId, Alter)>,
    unaware: BTreeSet<(BrokerId, BrokerId)>,
    highest: Vec<Offset>,
    applied: Vec<i64>,
    joined: Vec<u16>,
    starts: LogStarts,
    replicas: Vec<NodeId>,
}

/// Equality means that two oracles accept the same future events; their recent events are ignored.
impl PartialEq for PartitionOracle {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
            && self.abandoned == other.abandoned
            && self.forgotten_alters == other.forgotten_alters
            && self.unaware == other.unaware
            && self.highest == other.highest
            && self.applied == other.applied
            && self.joined == other.joined
            && self.removed_at == other.removed_at
            && self.outsiders == other.outsiders
            && self.batches == other.batches
            && self.ledger == other.ledger
            && self.starts == other.starts
            && self.kafka == other.kafka
            && self.names == other.names
            && self.config == other.config
            && self.cluster_elr == other.cluster_elr
    }
}

impl PartitionOracle {
    /// Creates the oracle from a `create` event.
    pub(super) fn created(nodes: &Nodes, event: &Event, rules: Rules) -> Result<Self, Reason> {
        let Event::Create { tp, min_isr, unclean, elr, state, .. } = event else {
            return Err(Reason::new("the partition was never created"));
        };
        let min_isr = u32::try_from(*min_isr).ok().filter(|n| *n >= 1);
        let min_isr = min_isr.ok_or(Reason::new("min.insync.replicas must be at least 1"))?;
        let (names, entry, starts) = nodes.create(state, min_isr, *unclean).map_err(Reason::new)?;
        let mut state = State::created(entry, &starts);
        for (b, node) in state.brokers.iter_mut().zip(&names.replicas) {
            b.beats_on = nodes.beats_on(*node);
        }
        Ok(PartitionOracle {
            tp: *tp,
            names,
            config: Config { rules, ..Config::oracle().with_elr(*elr) },
            cluster_elr: *elr,
            state,
            abandoned: Vec::new(),
            forgotten_alters: Vec::new(),
            unaware: BTreeSet::new(),
            highest: vec![0; starts.len()],
            applied: vec![-1; starts.len()],
            joined: starts.iter().map(|s| s.incarnation).collect(),
            removed_at: BTreeMap::new(),
            outsiders: BTreeSet::new(),
            batches: Batches::new(starts.len()),
            ledger: Ledger::default(),
            starts: LogStarts::new(starts.len()),
            gaps: Gaps::default(),
            kafka: KafkaPartition::default(),
            recent: VecDeque::new(),
        })
    }

    /// Checks one event. If the model cannot explain it, returns the reason and leaves the state unchanged.
    pub(super) fn step(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<(), Reason> {
        let local = &*project(event, self.tp);
        let before = self.known();
        let client_check = self.check_clients(node, local);
        let mut result = self.take(nodes, node, local);
        // A violation of one of the model's rules takes precedence.
        if result.as_ref().err().is_none_or(|why| why.id.is_none()) {
            result = client_check.and(result);
        }
        if result.is_err() {
            self.restore(before);
            return result;
        }
        let rules = self.config.rules;
        self.state.trim(if nodes.are_kafka { guards::with_early_metadata(rules) } else { rules });
        self.switch_elr(self.cluster_elr);
        for (highest, b) in self.highest.iter_mut().zip(&self.state.brokers) {
            *highest = b.high_watermark.max(*highest);
        }
        self.starts.settle(&self.state);
        self.note_removals();
        let here = self.names.replica(node);
        if let (Event::Start { logs, .. }, Some(joined)) =
            (local, here.and_then(|b| self.joined.get_mut(usize::from(b))))
            && logs.is_empty()
        {
            // The broker has no log, and may be unable to create one.
            *joined = nodes.incarnation(node);
        }
        match here {
            Some(here) => self.batches.follow(&self.state, here, local),
            None => self.batches.settle(&self.state),
        }
        Ok(())
    }

    /// Switches eligible leader replicas on or off for the cluster.
    pub(super) fn switch_elr(&mut self, elr: bool) {
        self.cluster_elr = elr;
        switch_elr(&mut self.state, &mut self.config, elr);
    }

    /// Checks what an event says about clients, which the model does not include.
    fn check_clients(&self, node: NodeId, event: &Event) -> Result<(), Reason> {
        let Some(here) = self.names.replica(node) else { return Ok(()) };
        clients::check(
            event,
            here,
            &self.state,
            &self.batches,
            self.ledger.view(here),
            self.starts.of(here),
            self.config.rules,
        )
    }

    /// Takes a step of the model, or a step that the oracle handles outside the model.
    pub(super) fn take(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<(), Reason> {
        let take = |oracle: &mut Self| {
            oracle.outside_model(nodes, node, event).unwrap_or_else(|| oracle.follow(nodes, node, event))
        };
        let may_complete = matches!(event, Event::Reassign { .. } | Event::AlterPartition { .. });
        let may_be_earlier_release = nodes.format_1.in_file && !nodes.are_kafka;
        if !may_be_earlier_release || !may_complete || !self.state.controller().is_reassigning() {
            return take(self);
        }
        // The releases up to 7521fc7 complete a reassignment later.
        let (before, rules) = (self.known(), self.config.rules);
        take(self).or_else(|why| {
            self.restore(before);
            self.config.rules = rules.with_earlier_reassignments();
            let earlier = take(self);
            self.config.rules = rules;
            earlier.map_err(|_| why)
        })
    }

    pub(super) fn known(&self) -> Known {
        Known {
            state: StateSnapshot::of(&self.state),
            abandoned: self.abandoned.clone(),
            forgotten_alters: self.forgotten_alters.clone(),
            unaware: self.unaware.clone(),
            highest: self.highest.clone(),
            applied: self.applied.clone(),
            joined: self.joined.clone(),
            starts: self.starts.clone(),
            replicas: self.names.replicas.clone(),
        }
    }

    pub(super) fn restore(&mut self, before: Known) {
        let Known { state, abandoned, forgotten_alters, unaware, highest, applied, joined, starts, replicas } = before;
        // Forget the metadata entries that the failed step wrote.
        self.names.offsets.truncate(state.metadata.last_index() as usize + 1);
        self.names.replicas = replicas;
        self.state.copy_from(&state);
        (self.abandoned, self.forgotten_alters, self.unaware) = (abandoned, forgotten_alters, unaware);
        (self.highest, self.applied, self.joined, self.starts) = (highest, applied, joined, starts);
    }

    /// Gives slots in the model's state to brokers that have none in this partition.
    fn assign_places(&mut self, nodes: &Nodes, target: &[NodeId]) -> Result<(), Reason> {
        for place in nodes.assign(&mut self.names, &mut self.state, target).map_err(Reason::new)? {
            let (at, n) = (usize::from(place), self.state.brokers.len());
            self.highest.resize(n, 0);
            self.applied.resize(n, -1);
            self.joined.resize(n, 0);
            (self.highest[at], self.applied[at]) = (0, -1);
            self.joined[at] = self.state.brokers[at].incarnation;
            self.state.brokers[at].beats_on = nodes.beats_on(self.names.node(place));
            self.starts.assign(place);
            self.kafka.assign(place);
            // Drop messages to and from the slot's previous broker.
            self.abandoned.retain(|(f, o)| *f != place && o.leader != place);
            self.forgotten_alters.retain(|(b, _)| *b != place);
            self.unaware.retain(|(f, l)| *f != place && *l != place);
        }
        Ok(())
    }

    /// Keeps an event for the report of a later rejection.
    pub(super) fn remember(&mut self, nodes: &Nodes, shown: Shown) {
        // Kafka's idle followers repeat the same events twice a second, which would leave no room for others.
        let is_repeated = |earlier: &Shown| earlier.node == shown.node && earlier.event == shown.event;
        if nodes.are_kafka && self.recent.iter().rev().take(RECENT).any(is_repeated) {
            return;
        }
        if self.recent.len() == if nodes.are_kafka { RECENT_OF_KAFKA } else { RECENT } {
            self.recent.pop_front();
        }
        self.recent.push_back(shown);
    }

    /// Takes a step of the model, and checks that it matches the event.
    pub(super) fn follow(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<(), Reason> {
        let shown = self.steps(nodes, node, event)?.ok_or_else(|| Reason::new("the model has no such event here"))?;
        if shown != *event
            && let Some(difference) = difference(&shown, &as_compared(&self.names, &shown, event))
        {
            return Err(Reason::new(difference));
        }
        if self.config.rules != Rules::ALL {
            // With a rule disabled, invariants are expected to break.
            return Ok(());
        }
        match violations(&self.state, &self.config).first() {
            None => Ok(()),
            Some(i) => Err(Reason { id: Some(i.id()), why: format!("it breaks an invariant: {}", i.statement()) }),
        }
    }

    /// Takes the steps that an event stands for, and returns the event of the last one.
    fn steps(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<Option<Event>, Reason> {
        if let Event::Reassign { target: Some(target), .. } = event {
            self.assign_places(nodes, target)?;
        }
        let actions = action_of(&self.names, &self.state, node, event).map_err(Reason::new)?;
        let mut shown = None;
        for action in &actions {
            if let (Event::Start { logs, .. }, Action::Crash { broker, keep, .. }) = (event, action)
                && self.starts.came_back(&mut self.state, *broker, logs.first())
                && let Some(highest) = self.highest.get_mut(usize::from(*broker))
            {
                *highest = *keep;
            }
            let before = StateSnapshot::of(&self.state);
            self.advance(action)?;
            if let (Event::Start { logs, .. }, Action::Restart { broker }) = (event, action) {
                self.starts.recovered(&mut self.state, *broker, logs.first()).map_err(Reason::new)?;
            }
            if let Action::Fetched { follower, .. } = action {
                self.starts.fetched(&mut self.state, *follower);
            }
            // The event has the metadata offset of the entry written by the controller.
            if self.state.metadata.last_index() > before.metadata.last_index() {
                self.names.offsets.push(nodes.metadata_end());
            }
            shown = event_of(self.tp, &self.names, nodes, &self.config, &before, action, &self.state);
            self.starts.show(&mut shown, action);
        }
        Ok(shown)
    }

    pub(super) fn advance(&mut self, action: &Action) -> Result<(), Reason> {
        let refused = |Refusal { rule, why }| Reason { id: rule.map(Rule::id), why: why.into() };
        self.check_batches(action)?;
        // The broker that this step takes down, and the high watermark that it recovers.
        let stopping = match *action {
            Action::Crash { broker, high_watermark, .. } | Action::Stop { broker, high_watermark } => {
                Some((broker, high_watermark))
            }
            Action::LoseLog { broker, .. } => Some((broker, 0)),
            _ => None,
        };
        let requests = match (*action, stopping) {
            (_, Some((broker, high_watermark))) => {
                // If a crash cuts a log back to an offset at which it was reset, the broker may recover that offset as
                // its high watermark.
                let resets = matches!(*action, Action::Crash { keep, .. } if keep == high_watermark)
                    && self.starts.was_reset_at(high_watermark);
                if self.highest.get(usize::from(broker)).is_some_and(|h| high_watermark > *h) && !resets {
                    return Err(Reason::new("the recovered high watermark is one that this replica never had"));
                }
                // A leader may respond to a parked fetch long after its follower has restarted.
                let fetches = self.state.broker(broker).map(|b| b.fetches.clone()).unwrap_or_default();
                for flight in fetches.into_iter().filter(|f| f.phase == Phase::Received) {
                    self.keep_abandoned(broker, flight);
                }
                self.requests_to(broker)
            }
            (Action::Fetch { follower, leader }, _) => {
                self.give_up(follower, leader);
                Vec::new()
            }
            _ => Vec::new(),
        };
        // The broker whose AlterPartition request may be forgotten by this step.
        let asker = match *action {
            Action::Apply { broker, .. }
            | Action::Crash { broker, .. }
            | Action::Stop { broker, .. }
            | Action::LoseLog { broker, .. }
            | Action::ProposeIsr { broker, .. }
            | Action::LearnIsr { broker }
            | Action::AlterPartition { broker, .. } => Some(broker),
            _ => None,
        };
        let alter = asker.and_then(|b| self.state.broker(b)?.alter);
        let remote = match *action {
            Action::Receive { follower, leader, .. } => {
                self.state.broker(leader).and_then(|b| b.remote.get(usize::from(follower)).copied())
            }
            _ => None,
        };
        let unaware = stopping.map(|(broker, _)| broker).filter(|broker| self.is_unaware(*broker));
        self.advance_as_configured(action).map_err(refused)?;
        if let Some(b) = unaware.and_then(|b| self.state.brokers.get_mut(usize::from(b))) {
            b.beats_on = true;
        }
        if let Action::Receive { follower, leader, nth } = *action {
            self.starts.received(&mut self.state, follower, leader, nth, remote.flatten());
        }
        if let Action::Respond { follower, leader, nth, .. } = *action {
            self.starts.responded(&self.state, follower, leader, nth);
        }
        if let Some((broker, alter)) = asker.zip(alter) {
            self.keep_request(broker, alter);
        }
        match *action {
            Action::Crash { broker, .. } | Action::Stop { broker, .. } | Action::LoseLog { broker, .. } => {
                if let (Some(highest), Some(b)) =
                    (self.highest.get_mut(usize::from(broker)), self.state.brokers.get(usize::from(broker)))
                {
                    *highest = b.high_watermark;
                }
                if let Some(applied) = self.applied.get_mut(usize::from(broker)) {
                    *applied = -1;
                }
                self.abandoned.retain(|(f, o)| o.leader != broker && (*f != broker || !is_answered(o)));
                // A request sent to a broker before its restart may arrive before the broker knows of the partition.
                for (follower, flight) in requests {
                    self.unaware.insert((follower, broker));
                    self.put_back(follower, flight);
                }
                self.unaware.retain(|(follower, _)| *follower != broker);
            }
            Action::Fetch { follower, leader } if self.state.view(leader).is_none() => {
                self.unaware.insert((follower, leader));
            }
            Action::Fetch { follower, leader } => {
                self.unaware.remove(&(follower, leader));
            }
            // The newest fetch of a follower supersedes its older ones.
            Action::Receive { follower, leader, .. } => {
                self.unaware.remove(&(follower, leader));
                self.abandoned.retain(|(f, o)| *f != follower || o.leader != leader || o.phase != Phase::Received);
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks that offsets are batch boundaries: the model counts records, but brokers handle batches.
    fn check_batches(&self, action: &Action) -> Result<(), Reason> {
        let (broker, offset) = match *action {
            Action::Crash { broker, keep, .. } => (broker, keep),
            Action::Duplicate { broker, end, .. } | Action::Read { broker, end } => (broker, end),
            Action::HighWatermark { broker, to } => (broker, to),
            Action::Respond { follower, leader, nth, end } => {
                // A response without records ends at the fetch offset, even if a former leader has other batches there by now.
                let flight = self.state.broker(follower).and_then(|b| b.flight(leader, nth));
                if flight.is_some_and(|flight| flight.fetch_offset == end) {
                    return Ok(());
                }
                (leader, end)
            }
            _ => return Ok(()),
        };
        let whole = self.starts.is_one(offset)
            || self.state.broker(broker).is_none_or(|b| offset > b.log.end() || self.batches.end_at(&b.log, offset));
        if whole { Ok(()) } else { Err(Reason::new(format!("no batch ends at {offset}"))) }
    }

    /// Handles events that need more than an action of the model; None for ordinary events. If the event is rejected,
    /// [`Self::step`] restores the state.
    fn outside_model(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Option<Result<(), Reason>> {
        if nodes.are_kafka
            && let Some(result) = self.kafka_step(nodes, node, event)
        {
            return Some(result);
        }
        // The controller need not be a replica.
        self.learn_registration(nodes, node, event);
        if let Event::Unfence { broker, .. } = *event {
            let b = self.names.replica(broker)?;
            return self.unfence_unaware(nodes, node, b, event);
        }
        if let Event::AlterPartition { broker, metadata_offset, .. } = *event {
            let broker = self.names.replica(broker)?;
            // Some brokers write no record when they reject an ISR. The oracle accepts that, and checks only the
            // consequences.
            self.config.refused_epochs = metadata_offset.is_some();
            let result =
                self.decide_again(nodes, node, broker, event).unwrap_or_else(|| self.follow(nodes, node, event));
            self.config.refused_epochs = false;
            return Some(result);
        }
        if let Event::Register { broker, clean, .. } = *event {
            let b = self.names.replica(broker)?;
            return self.register(nodes, node, b, clean, event);
        }
        let here = self.names.replica(node)?;
        match *event {
            Event::Start { .. } => {
                let b = self.state.brokers.get_mut(usize::from(here))?;
                b.incarnation = nodes.incarnation(node).saturating_sub(1);
                None
            }
            Event::Apply { metadata_offset, .. } => self.apply(nodes, node, here, metadata_offset, event),
            Event::Receive { follower, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch, .. } => {
                let (asks, follower) = (follower, self.names.replica(follower)?);
                let matches_event = |f: &Flight<EpochRuns>| {
                    f.leader == here
                        && f.phase == Phase::Requested
                        && i64::from(f.leader_epoch) == i64::from(leader_epoch)
                        && i64::from(f.fetch_offset) == fetch_offset
                        && f.last_fetched_epoch.map_or(-1, i64::from) == i64::from(last_fetched_epoch)
                        && nodes.broker_epoch(asks, f.incarnation) == broker_epoch
                };
                self.abandoned_step(nodes, node, event, follower, here, matches_event)
            }
            Event::Respond { follower, fetch_offset, .. } => {
                let follower = self.names.replica(follower)?;
                let matches_event = |f: &Flight<EpochRuns>| {
                    f.leader == here && f.phase == Phase::Received && i64::from(f.fetch_offset) == fetch_offset
                };
                self.abandoned_step(nodes, node, event, follower, here, matches_event)
            }
            Event::OutOfOrder { .. } if self.state.leads(here) => Some(Ok(())),
            Event::OutOfOrder { .. } => Some(Err(Reason::new("the broker does not consider itself the leader"))),
            Event::ForgetProducers { .. } => Some(Ok(())),
            Event::DiscardLog(_) => Some(self.discard_log(here)),
            Event::LearnIsr { error, .. } => {
                self.hear(here, error);
                None
            }
            Event::LogStart { log_start, .. } => {
                Some(self.starts.advanced(&mut self.state, &self.config, here, log_start))
            }
            Event::Fetched {
                leader, request: None, effect: FetchEffect::BegunAnew, log_end, high_watermark, ..
            } => {
                let leader = self.names.replica(leader)?;
                Some(self.starts.reset(&mut self.state, &self.config, here, leader, log_end, high_watermark))
            }
            Event::Fetched { leader, request, effect, log_end, high_watermark, .. } => {
                let leader = self.names.replica(leader)?;
                let request = request.or_else(|| request_now(&self.state, here))?;
                let b = self.state.broker(here)?;
                let incarnation = b.incarnation;
                let is_its_response = |f: &Flight<EpochRuns>| {
                    f.leader == leader && is_answered(f) && f.incarnation == incarnation && request_of(f) == request
                };
                let same = (i64::from(b.log.end()), i64::from(b.high_watermark)) == (log_end, high_watermark);
                let unheard = b.fetch_to(leader).filter(|f| !is_answered(f) && request_of(f) == request);
                // The leader did not know of the partition yet, and rejected the fetch without an event.
                if effect == FetchEffect::Ignored
                    && same
                    && self.unaware.contains(&(here, leader))
                    && !self.abandoned.iter().any(|(f, flight)| *f == here && is_its_response(flight))
                    && let Some(flight) = unheard.cloned()
                {
                    self.unaware.remove(&(here, leader));
                    // If the follower has abandoned an identical earlier fetch, the rejection belongs to that fetch.
                    if !self.abandoned.contains(&(here, flight.clone())) {
                        self.state.brokers.get_mut(usize::from(here))?.fetches.retain(|f| f.leader != leader);
                        self.keep_abandoned(here, flight);
                    }
                    return Some(Ok(()));
                }
                self.abandoned_step(nodes, node, event, here, leader, is_its_response)
            }
            _ => None,
        }
    }

    /// The rule that an event violates: the model accepts the event once that rule is switched off.
    pub(super) fn broken_rule(&self, nodes: &Nodes, node: NodeId, event: &Event) -> Option<&'static str> {
        let local = project(event, self.tp);
        let explains = |rule: &&Rule| self.explained_without(**rule, nodes, node, &local);
        Rule::ALL.iter().find(explains).map(|rule| rule.id())
    }

    /// Whether the event is a step of the model of replication.
    pub(super) fn explains(&self, nodes: &Nodes, node: NodeId, event: &Event) -> bool {
        self.clone().take(nodes, node, &project(event, self.tp)).is_ok()
    }

    fn explained_without(&self, rule: Rule, nodes: &Nodes, node: NodeId, event: &Event) -> bool {
        let mut other = self.clone();
        other.config.rules = other.config.rules.without(rule);
        other.take(nodes, node, event).is_ok()
    }

    /// A copy without the numbers that the model gives to records, which depend on the order of appends. By log
    /// matching, epoch and offset also identify a record.
    pub(super) fn renumbered(&self) -> Self {
        let log = |log: &EpochRuns| {
            let mut out = EpochRuns::default();
            for at in 0..log.end() {
                let epoch = log.record(at).map_or(0, |r| r.epoch);
                out.append(epoch, (epoch << 20).wrapping_add(at), 1);
            }
            out.with_epochs(log.epochs())
        };
        let mut other = self.clone();
        // `unaware` only affects how a fetch may have been rejected.
        other.unaware.clear();
        let ghosts = [&mut other.state.seen, &mut other.state.acked_all, &mut other.state.acked_one];
        ghosts.into_iter().chain(other.starts.logs()).for_each(|known| *known = log(known));
        let flights = other.abandoned.iter_mut().map(|(_, flight)| flight);
        let mut flights: Vec<&mut Flight<EpochRuns>> = flights.collect();
        for b in &mut other.state.brokers {
            b.log = log(&b.log);
            flights.extend(b.fetches.iter_mut());
        }
        for flight in flights {
            if let Phase::Answered(FetchResponse::Records { records, .. }) = &mut flight.phase {
                *records = log(records);
            }
        }
        // Two identical fetches cannot be told apart by age, and an error response changes nothing.
        for (follower, b) in (0..).zip(&mut other.state.brokers) {
            other.abandoned.extend(b.fetches.drain(..).map(|flight| (follower, flight)));
        }
        other.abandoned.retain(|(_, flight)| !matches!(flight.phase, Phase::Answered(FetchResponse::Error(_))));
        other.abandoned.sort_by_key(|kept| format!("{kept:?}"));
        other
    }

    /// The leader epoch of a node that considers itself the leader.
    pub(super) fn leads_in(&self, node: NodeId) -> Option<u32> {
        let leader = self.names.replica(node).filter(|b| self.state.leads(*b))?;
        Some(self.state.view(leader)?.leader_epoch)
    }

    /// The log of a node's replica.
    pub(super) fn log_of(&self, node: NodeId) -> Option<&EpochRuns> {
        Some(&self.state.broker(self.names.replica(node)?)?.log)
    }

    pub(super) fn had_unclean_election(&self) -> bool {
        self.state.used.unclean > 0
    }

    /// The state as text.
    pub(super) fn describe(&self) -> String {
        explain::state(&self.names, &self.state)
    }

    /// The events that the model allows on a node, starting with those of the same kind.
    pub(super) fn nearest(&self, nodes: &Nodes, node: NodeId, event: &Event) -> Vec<String> {
        explain::nearest(self, nodes, node, event)
    }

    /// The model's state, for tests and reports.
    pub fn state(&self) -> &State<EpochRuns> {
        &self.state
    }

    /// What [`event_of`] needs to describe a further step from that state.
    pub fn names_and_config(&self) -> (&Names, &Config) {
        (&self.names, &self.config)
    }
}
