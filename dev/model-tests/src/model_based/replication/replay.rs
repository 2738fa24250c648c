//! Replays the trace of a path in the core's state machines.
//!
//! A [`DrivenCluster`] is a cluster of `bellwether-core` state machines without a shell. For each line of a trace, the
//! matching method is called with the pending message, and the emitted event must equal that line. A trace of the full
//! model must be followed to the end. A trace of the model without a rule must be rejected, unless that rule is also
//! disabled in the machines.

use std::collections::BTreeMap;

use bellwether_core::{
    AcceptedIsr, Action, AlterPartition, BatchSender, ConfigChange, ConsumerFetch, Controller, ControllerConfig,
    CreateTopic, Cut, Effects, Heartbeat, IncomingFetch, LeaderResponse, Lifecycle, LifecycleInput, OutgoingFetch,
    Partition, PartitionDelta, Recovered, Registration, ReplicaFetchResult, Rules, Shell, Token, TopicDefaults,
    clean_stop_proof, proof_at_start,
};
use bellwether_log::{EpochCache, ProducerStates};
use bellwether_trace::{
    EpochStart, ErrorCode, Event, FetchRequest, FetchResult, Line, NodeId, ProducerBatch, RecoveredLog, TopicPartition,
};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use bellwether_oracle::{assignments, records};

/// The model's producer never gives up a batch, and its leader knows that. deviation[model.first-batch-returns]
const RETRIES: BatchSender<'static> = BatchSender { permit: None, retries_first_batch: true };

/// Time advances by this much per step, so that every session timeout and every limit on replica lag has always passed.
const STEP_MS: u64 = 1_000_000;

/// The line at which a trace could not be followed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refused {
    /// The index of the line.
    pub at: usize,
    /// The name of its event.
    pub event: &'static str,
    /// What the state machine did instead.
    pub why: String,
}

/// Replays a trace of one partition in state machines with these rules. Returns the number of lines, or the first line
/// that the machines do not follow.
pub fn replay_trace(lines: &[Line], rules: Rules) -> Result<usize, Refused> {
    let elr = lines.iter().any(|line| matches!(line.event, Event::Create { elr: true, .. }));
    let mut cluster = DrivenCluster::new(rules, elr);
    for (at, line) in lines.iter().enumerate() {
        let refused = |why| Refused { at, event: line.event.name(), why };
        let event = cluster.pull(line.n, &line.event).map_err(refused)?;
        if as_shown(&event, &line.event) != as_shown(&line.event, &line.event) {
            return Err(refused(format!("it emits {event:?}")));
        }
    }
    Ok(lines.len())
}

/// Normalises an event: the model does not know the order of assignments, and some trace events omit them.
fn as_shown(event: &Event, line: &Event) -> Event {
    let mut event = event.clone();
    for (state, shown) in assignments(&mut event).into_iter().zip(assignments(&mut line.clone())) {
        state.replicas.sort_unstable();
        if shown.replicas.is_empty() {
            state.replicas.clear();
        }
    }
    if let Event::Reassign { target: Some(target), .. } = &mut event {
        target.sort_unstable();
    }
    event
}

/// A cluster of core state machines with one partition.
#[derive(Debug)]
pub struct DrivenCluster {
    rules: Rules,
    elr: bool,
    now: u64,
    tokens: u64,
    tp: Option<TopicPartition>,
    topic: String,
    controller: Option<(NodeId, Controller)>,
    /// The partition's state in the metadata log after each batch.
    deltas: Vec<PartitionDelta>,
    brokers: BTreeMap<NodeId, Broker>,
    /// Fetch requests and responses in flight, each with its follower; the newest last.
    flights: Vec<(NodeId, OutgoingFetch, Flight)>,
}

#[derive(Debug)]
struct Broker {
    lifecycle: Lifecycle,
    /// The broker epoch before the restart, if the stop was clean; otherwise -1.
    previous_epoch: i64,
    /// The last broker epoch before the restart, for late heartbeats; -1 if there is none.
    former_epoch: i64,
    partition: Option<Partition>,
    /// The log: the headers of its batches, as stored.
    log: Vec<BatchHeader>,
    /// Pending produce requests, with the end offsets of their batches.
    waiting: Vec<(Token, i64)>,
    /// The broker's AlterPartition request, and the controller's response once it is decided. The request survives a
    /// restart, but the response does not.
    alter: Option<(AlterPartition, Option<Result<AcceptedIsr, ErrorCode>>)>,
}

#[derive(Debug)]
enum Flight {
    Requested,
    Parked(IncomingFetch),
    Responded { error: i16, diverging: Option<(i32, i64)>, high_watermark: i64, batches: Vec<BatchHeader> },
}

/// The event of a step, or why the state machine has emitted none.
type StepResult = Result<Event, String>;

impl DrivenCluster {
    /// A cluster with these rules, with or without eligible leader replicas. Nodes are added as they start.
    pub fn new(rules: Rules, elr: bool) -> DrivenCluster {
        DrivenCluster {
            rules,
            elr,
            now: 0,
            tokens: 0,
            tp: None,
            topic: String::new(),
            controller: None,
            deltas: Vec::new(),
            brokers: BTreeMap::new(),
            flights: Vec::new(),
        }
    }

    /// Performs the step described by an event, and returns the event that the machine emits, or the reason for none.
    pub fn pull(&mut self, node: NodeId, event: &Event) -> StepResult {
        self.now += STEP_MS;
        match event {
            Event::Start { logs, clean } => self.start(node, logs.first(), *clean),
            Event::End { events } => Ok(Event::End { events: *events }),
            Event::Create { .. }
            | Event::Register { .. }
            | Event::Fence { .. }
            | Event::Unregister { .. }
            | Event::Unfence { .. }
            | Event::ShutDown { .. }
            | Event::Reassign { .. }
            | Event::Configure { .. }
            | Event::Elect { .. }
            | Event::AlterPartition { .. } => self.decide(node, event),
            Event::Fetch { leader, .. } => self.fetch(node, *leader),
            Event::Receive { follower, leader_epoch, fetch_offset, last_fetched_epoch, .. } => {
                let (leader_epoch, fetch_offset, last_fetched_epoch) =
                    (*leader_epoch, *fetch_offset, *last_fetched_epoch);
                self.receive(*follower, node, FetchRequest { leader_epoch, fetch_offset, last_fetched_epoch })
            }
            Event::Respond { follower, fetch_offset, end, .. } => self.respond(*follower, node, *fetch_offset, *end),
            Event::Fetched { leader, request, .. } => self.fetched(node, *leader, *request),
            _ => self.step_replica(node, event),
        }
    }

    fn start(&mut self, node: NodeId, recovered: Option<&RecoveredLog>, clean: bool) -> StepResult {
        let lifecycle = Lifecycle::new(self.rules, 1000);
        let before = self.brokers.remove(&node);
        let proof =
            |b: &Broker| clean_stop_proof(self.rules, b.lifecycle.broker_epoch().unwrap_or(-1), b.previous_epoch);
        let marker = before.as_ref().filter(|_| clean).map(proof);
        let end_at_stop = before.as_ref().and_then(|b| b.log.last()).map_or(0, BatchHeader::next_offset);
        let has_all_logs = recovered.map_or(0, |log| log.log_end) == end_at_stop;
        let previous_epoch = proof_at_start(self.rules, marker, has_all_logs).unwrap_or(-1);
        let former = before.as_ref().map(|b| b.lifecycle.broker_epoch().unwrap_or(b.former_epoch));
        let mut broker = Broker {
            lifecycle,
            previous_epoch,
            former_epoch: former.unwrap_or(-1),
            partition: None,
            log: Vec::new(),
            waiting: Vec::new(),
            alter: None,
        };
        let mut logs = Vec::new();
        if let Some((before, recovered)) = before.zip(recovered) {
            let epochs = before.partition.as_ref().map(|p| p.epochs().clone()).unwrap_or_default();
            broker.log = before.log;
            broker.log.retain(|batch| batch.next_offset() <= recovered.log_end);
            broker.alter = before.alter.filter(|(_, decided)| decided.is_none());
            let log_end = broker.log.last().map_or(0, BatchHeader::next_offset);
            let partition = self.recover(node, &broker.log, epochs, recovered.high_watermark);
            let partition = partition.ok_or("the partition is recovered before it is created")?;
            let epochs =
                partition.epochs().entries().iter().map(|(epoch, start)| EpochStart { epoch: *epoch, start: *start });
            let (tp, high_watermark, epochs) = (partition.tp(), partition.high_watermark(), epochs.collect());
            logs.push(RecoveredLog { tp, log_start: 0, log_end, high_watermark, epochs });
            broker.partition = Some(partition);
        }
        self.brokers.insert(node, broker);
        // Requests from the node may still arrive; fetches parked on it and responses to it are lost.
        self.flights.retain(|(follower, out, flight)| match flight {
            Flight::Requested => true,
            Flight::Parked(_) => *follower != node && out.leader != node,
            Flight::Responded { .. } => *follower != node,
        });
        Ok(Event::Start { logs, clean: previous_epoch >= 0 })
    }

    fn recover(
        &self,
        node: NodeId,
        log: &[BatchHeader],
        mut epochs: EpochCache,
        high_watermark: i64,
    ) -> Option<Partition> {
        let log_end = log.last().map_or(0, BatchHeader::next_offset);
        epochs.truncate_end(log_end);
        let producers = ProducerStates::rebuild(log.iter().copied());
        let recovered = Recovered { log_start: 0, log_end, high_watermark, epochs, producers };
        Some(Partition::new(self.tp?, node, recovered, self.rules))
    }

    fn decide(&mut self, node: NodeId, event: &Event) -> StepResult {
        let (now, tp, rules) = (self.now, self.tp, self.rules);
        let defaults = TopicDefaults { elr: self.elr, ..TopicDefaults::default() };
        let config = ControllerConfig {
            session_timeout_ms: STEP_MS / 2,
            defaults,
            rebalance_ms: None,
            ..ControllerConfig::default()
        };
        let (_, controller) = self.controller.get_or_insert_with(|| (node, Controller::new(node, rules, config)));
        let broker_of = |brokers: &BTreeMap<NodeId, Broker>, id: &NodeId| -> Result<Option<i64>, String> {
            let broker = brokers.get(id).ok_or("no such broker")?;
            Ok(broker.partition.as_ref().map(|p| p.applied().unwrap_or(-1)))
        };
        let events = match event {
            Event::Create { tp, topic, min_isr, unclean, state, .. } => {
                self.tp = Some(*tp);
                self.topic.clone_from(topic);
                let configs = configured(*min_isr, *unclean);
                let topic = CreateTopic {
                    name: topic.clone(),
                    id: tp.topic,
                    num_partitions: -1,
                    replication_factor: -1,
                    assignments: vec![(tp.partition, state.replicas.clone())],
                    configs: configs.into_iter().map(|(k, v)| (k, Some(v))).collect(),
                };
                controller.create_topics(vec![topic], false).events
            }
            Event::Register { broker, changes, .. } => {
                controller.prefer(changes.first().and_then(|c| c.state.leader));
                self.tokens += 1;
                let previous_broker_epoch = self.brokers.get(broker).map_or(-1, |b| b.previous_epoch);
                let registration = Registration {
                    cluster: String::new(),
                    broker: *broker,
                    incarnation: self.tokens.into(),
                    listeners: Default::default(),
                    rack: None,
                    previous_broker_epoch,
                };
                let decision = controller.register(now, registration);
                let broker_epoch = decision.reply.map_err(|e| format!("{e:?}"))?;
                let registered = self.brokers.get_mut(broker).ok_or("no such broker")?;
                registered.lifecycle.step(now, LifecycleInput::Registered { broker_epoch });
                decision.events
            }
            Event::Fence { broker, changes, .. } => {
                controller.prefer(changes.first().and_then(|c| c.state.leader));
                controller.fence(*broker).events
            }
            Event::Unregister { broker, .. } => {
                let decisions = controller.unregister(*broker).map_err(|error| format!("{error:?}"))?;
                decisions.into_iter().flat_map(|decision| decision.events).collect()
            }
            Event::Unfence { broker, .. } => {
                let broker_epoch = controller.image().broker(*broker).map_or(-1, |b| b.broker_epoch);
                // A broker need not have applied the metadata of a partition without a replica on it.
                let assigned = tp.and_then(|tp| controller.image().partition(tp));
                let assigned = assigned.is_some_and(|state| state.replicas.contains(broker));
                let applied = broker_of(&self.brokers, broker)?.filter(|_| assigned);
                let metadata_offset = applied.unwrap_or(controller.image().offset());
                let beat = Heartbeat { broker: *broker, broker_epoch, metadata_offset, want_shut_down: false };
                // A broker that has not caught up would not ask to be unfenced: this is a late heartbeat from before
                // its restart.
                let former =
                    self.brokers.get(broker).map(|b| b.former_epoch).filter(|_| metadata_offset < broker_epoch);
                let late = former.filter(|epoch| *epoch >= 0);
                let beat = late.map_or(beat, |epoch| Heartbeat { broker_epoch: epoch, metadata_offset: epoch, ..beat });
                controller.heartbeat(now, beat).events
            }
            Event::ShutDown { broker, changes, .. } => {
                controller.prefer(changes.first().and_then(|c| c.state.leader));
                let broker_epoch = controller.image().broker(*broker).map_or(-1, |b| b.broker_epoch);
                let beat = Heartbeat { broker: *broker, broker_epoch, metadata_offset: -1, want_shut_down: true };
                controller.heartbeat(now, beat).events
            }
            Event::Reassign { target, change, .. } => {
                controller.prefer(change.state.leader);
                controller.reassign(change.tp, target.clone(), true).events
            }
            Event::Configure { min_isr, unclean, .. } => {
                let set = |(name, value)| (name, ConfigChange::Set(value));
                let changes = configured(*min_isr, *unclean).map(set);
                controller.alter_configs(&self.topic, &changes, false).events
            }
            Event::Elect { unclean, change, .. } => {
                let leader = change.state.leader.ok_or("the event has no leader to elect")?;
                controller.elect(tp.ok_or("no partition")?, leader, *unclean).events
            }
            Event::AlterPartition { broker, completed, .. } => {
                controller.prefer(completed.as_ref().and_then(|state| state.leader));
                let sender = self.brokers.get_mut(broker).ok_or("no such broker")?;
                let (request, answer) = sender
                    .alter
                    .as_mut()
                    .filter(|(_, decided)| decided.is_none())
                    .ok_or("no AlterPartition request is pending")?;
                let decision = controller.alter_partition(request.clone());
                let own = sender.lifecycle.broker_epoch() == Some(request.broker_epoch);
                *answer = Some(decision.reply);
                if !own {
                    sender.alter = None;
                }
                decision.events
            }
            _ => Vec::new(),
        };
        let delta = self.tp.and_then(|tp| controller.image().delta(tp));
        self.deltas.extend(delta);
        if let Event::Create { state, .. } = event {
            state.replicas.iter().for_each(|node| self.assign(*node));
        }
        only(events)
    }

    /// Gives the broker an empty replica, unless it has one.
    fn assign(&mut self, node: NodeId) {
        let partition = self.recover(node, &[], EpochCache::default(), 0);
        if let Some(broker) = self.brokers.get_mut(&node).filter(|b| b.partition.is_none()) {
            broker.partition = partition;
        }
    }

    fn step_replica(&mut self, node: NodeId, event: &Event) -> StepResult {
        let now = self.now;
        self.tokens += 1;
        let token = self.tokens;
        let delta = match event {
            Event::Apply { metadata_offset, .. } => {
                let at = self.deltas.partition_point(|d| d.metadata_offset <= *metadata_offset);
                at.checked_sub(1).and_then(|at| self.deltas.get(at)).cloned()
            }
            _ => None,
        };
        if delta.as_ref().is_some_and(|d| d.state.replicas.contains(&node)) {
            self.assign(node);
        }
        let broker = self.brokers.get_mut(&node).ok_or("no such broker")?;
        let partition = broker.partition.as_mut().ok_or("the broker has no replica")?;
        let mut fx = Effects::default();
        let mut input = None;
        let refused = |e: ResponseError| format!("{e:?}");
        match event {
            Event::Apply { .. } => {
                let delta = delta.ok_or("the metadata log does not have the partition yet")?;
                broker.lifecycle.step(now, LifecycleInput::MetadataOffset(delta.metadata_offset));
                if !broker.lifecycle.serving() {
                    return Err("the broker is not serving yet".into());
                }
                if !partition.apply(now, &delta, &mut fx) {
                    return Err("the replica has already applied it".into());
                }
            }
            Event::Produce { base_offset, log_end, acks, producer, .. } => {
                let batch = batch(producer.as_ref(), log_end - base_offset);
                let produced = partition.produce(now, token, *acks, &batch, RETRIES, &mut fx);
                input = Some(batch);
                let produced = produced.map_err(refused)?;
                if produced.waiting {
                    broker.waiting.push((token, produced.end));
                }
            }
            Event::Reject { .. } => {
                if partition.produce(now, token, -1, &batch(None, 1), BatchSender::default(), &mut fx).is_ok() {
                    return Err("the produce is accepted".into());
                }
            }
            Event::Duplicate { end, producer, .. } => {
                let batch = batch(Some(producer), records(producer));
                input = Some(batch);
                partition.produce(now, token, -1, &batch, BatchSender::default(), &mut fx).map_err(refused)?;
                broker.waiting.push((token, *end));
            }
            Event::OutOfOrder { producer, .. } => {
                let batch = batch(Some(producer), records(producer));
                if partition.produce(now, token, 1, &batch, RETRIES, &mut fx).is_ok() {
                    return Err("the batch is accepted".into());
                }
            }
            Event::Ack { end, error: ErrorCode::RequestTimedOut, .. } => {
                let (token, _) = broker
                    .waiting
                    .iter()
                    .find(|(_, e)| e == end)
                    .ok_or("no produce request is waiting for this offset")?;
                partition.expire(*token, &mut fx);
            }
            Event::Ack { .. } => {
                partition.ack(&mut fx);
            }
            Event::HighWatermark { .. } => {
                partition.advance_high_watermark(&mut fx);
            }
            Event::LogStart { log_start, .. } => {
                if !partition.advance_log_start(*log_start, &mut fx) {
                    return Err("the log start does not move".into());
                }
            }
            Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, end, .. } => {
                let (leader_epoch, offset, last_fetched_epoch) = (*leader_epoch, *fetch_offset, *last_fetched_epoch);
                let fetch = ConsumerFetch { leader_epoch, offset, last_fetched_epoch, any_replica: true };
                partition.read(&fetch, *end, &mut fx).map_err(refused)?;
            }
            Event::ProposeIsr { isr, .. } => {
                let isr = isr.iter().map(|m| m.broker).collect();
                partition.propose_isr(now, isr, &mut fx).map_err(|e| format!("{e:?}"))?;
            }
            Event::LearnIsr { .. } => {
                let (_, answer) = broker.alter.take().ok_or("no AlterPartition request is pending")?;
                partition.learn_isr(now, answer.ok_or("the request is not decided yet")?, &mut fx);
            }
            _ => return Err("not a replica event".into()),
        }
        broker.carry_out(node, fx, input.as_slice())
    }

    fn fetch(&mut self, follower: NodeId, leader: NodeId) -> StepResult {
        let broker = self.brokers.get_mut(&follower).ok_or("no such broker")?;
        let broker_epoch = broker.lifecycle.broker_epoch().unwrap_or(-1);
        let partition = broker.partition.as_mut().ok_or("the broker has no replica")?;
        let mut fx = Effects::default();
        let out = partition.fetch(broker_epoch, &mut fx).ok_or("the replica follows no leader")?;
        let event = broker.carry_out(follower, fx, &[])?;
        if out.leader != leader {
            return Err(format!("it fetches from {}", out.leader));
        }
        self.flights.push((follower, out, Flight::Requested));
        Ok(event)
    }

    /// The newest matching fetch from a follower to a leader.
    fn flight(
        &mut self,
        follower: NodeId,
        leader: NodeId,
        is: impl Fn(&OutgoingFetch, &Flight) -> bool,
    ) -> Option<usize> {
        self.flights.iter().rposition(|(f, out, flight)| (*f, out.leader) == (follower, leader) && is(out, flight))
    }

    fn receive(&mut self, follower: NodeId, leader: NodeId, request: FetchRequest) -> StepResult {
        self.tokens += 1;
        let sent = |out: &OutgoingFetch, flight: &Flight| matches!(flight, Flight::Requested) && asked(out) == request;
        let at = self.flight(follower, leader, sent).ok_or("no such fetch is in flight")?;
        let (_, out, flight) = &mut self.flights[at];
        let fetch = IncomingFetch {
            token: self.tokens,
            follower,
            leader_epoch: out.leader_epoch,
            fetch_offset: out.fetch_offset,
            last_fetched_epoch: out.last_fetched_epoch,
            broker_epoch: out.broker_epoch,
            log_start: out.log_start,
        };
        let broker = self.brokers.get_mut(&leader).ok_or("no such broker")?;
        let partition = broker.partition.as_mut().ok_or("the broker has no replica")?;
        let mut fx = Effects::default();
        let responded = |error, diverging| Flight::Responded { error, diverging, high_watermark: -1, batches: vec![] };
        *flight = match partition.receive(self.now, &fetch, &mut fx) {
            FetchResult::Ok => Flight::Parked(fetch),
            FetchResult::Error(error) => responded(error.code(), None),
            FetchResult::Diverging { epoch, end } => responded(0, Some((epoch, end))),
        };
        broker.carry_out(leader, fx, &[])
    }

    fn respond(&mut self, follower: NodeId, leader: NodeId, from: i64, end: i64) -> StepResult {
        let parked =
            |out: &OutgoingFetch, flight: &Flight| matches!(flight, Flight::Parked(_)) && out.fetch_offset == from;
        let at = self.flight(follower, leader, parked).ok_or("no such fetch is parked")?;
        let (_, _, flight) = &mut self.flights[at];
        let Flight::Parked(fetch) = flight else { return Err("no fetch is parked".into()) };
        let fetch = *fetch;
        let broker = self.brokers.get_mut(&leader).ok_or("no such broker")?;
        let partition = broker.partition.as_mut().ok_or("the broker has no replica")?;
        let mut fx = Effects::default();
        *flight = match partition.respond(&fetch, end, &mut fx) {
            ReplicaFetchResult::Records { high_watermark } => {
                let sent = |b: &&BatchHeader| b.base_offset >= fetch.fetch_offset && b.next_offset() <= end;
                let batches = broker.log.iter().filter(sent).copied().collect();
                Flight::Responded { error: 0, diverging: None, high_watermark, batches }
            }
            ReplicaFetchResult::Error(error) => {
                Flight::Responded { error: error.code(), diverging: None, high_watermark: -1, batches: vec![] }
            }
            ReplicaFetchResult::Superseded => return Err("the fetch was superseded".into()),
        };
        broker.carry_out(leader, fx, &[])
    }

    /// A follower handles a response. If the event does not name its `request`, any response matches.
    fn fetched(&mut self, follower: NodeId, leader: NodeId, request: Option<FetchRequest>) -> StepResult {
        let responded = |out: &OutgoingFetch, flight: &Flight| {
            matches!(flight, Flight::Responded { .. }) && request.is_none_or(|request| asked(out) == request)
        };
        let at = self.flight(follower, leader, responded).ok_or("no such response is in flight")?;
        let (_, out, flight) = self.flights.remove(at);
        let Flight::Responded { error, diverging, high_watermark, batches } = flight else {
            return Err("no response is in flight".into());
        };
        let broker = self.brokers.get_mut(&follower).ok_or("no such broker")?;
        let partition = broker.partition.as_mut().ok_or("the broker has no replica")?;
        let mut fx = Effects::default();
        let answer = LeaderResponse { error, diverging, high_watermark, log_start: 0, batches: &batches };
        partition.fetched(&out, leader, &answer, &mut fx);
        broker.carry_out(follower, fx, &batches)
    }
}

impl Broker {
    /// Carries out the effects of a step, and returns its event.
    fn carry_out(&mut self, node: NodeId, mut fx: Effects, input: &[BatchHeader]) -> StepResult {
        let mut step = Step { broker: self, node, input, events: Vec::new() };
        fx.carry_out(&mut step)?;
        let events = step.events;
        if self.partition.as_ref().is_some_and(Partition::is_removed) {
            self.partition = None;
        }
        only(events)
    }
}

/// A broker at one step of its partition's state machine.
struct Step<'a> {
    broker: &'a mut Broker,
    node: NodeId,
    input: &'a [BatchHeader],
    events: Vec<Event>,
}

impl Shell for Step<'_> {
    type Error = String;

    fn cut(&mut self, cut: Cut) -> Result<(), String> {
        let Broker { log, partition, .. } = &mut *self.broker;
        match cut {
            Cut::Truncate { to } => {
                log.retain(|batch| batch.next_offset() <= to);
                if let Some(partition) = partition {
                    partition.rebuild_producers(log.iter().copied());
                }
            }
            Cut::Delete => log.clear(),
            // Behaviours of the model never delete records, so no log is reset.
            Cut::Reset { .. } => return Err("the log is reset".into()),
        }
        Ok(())
    }

    fn record(&mut self, events: impl Iterator<Item = Event>) {
        self.events.extend(events);
    }

    fn act(&mut self, action: Action) -> Result<(), String> {
        let broker = &mut *self.broker;
        match action {
            Action::Append { index, base_offset, leader_epoch } => {
                let batch = self.input.get(index).ok_or("an append without its batch")?;
                broker.log.push(BatchHeader { base_offset, leader_epoch, ..*batch });
            }
            Action::SendAlterPartition { tp, leader_epoch, partition_epoch, isr } => {
                let (node, broker_epoch) = (self.node, broker.lifecycle.broker_epoch().unwrap_or(-1));
                let request = AlterPartition { broker: node, broker_epoch, tp, leader_epoch, partition_epoch, isr };
                broker.alter = Some((request, None));
            }
            Action::Produced { token, .. } => broker.waiting.retain(|(t, _)| *t != token),
            // The replay has no timers, files or waiting consumers, so it ignores these actions.
            Action::AdvanceStart { .. }
            | Action::WriteEpochs
            | Action::LogGrew
            | Action::HighWatermarkMoved
            | Action::LowWatermarkMoved
            | Action::Follow { .. } => {}
        }
        Ok(())
    }
}

/// The two configurations covered by the model.
fn configured(min_isr: i32, unclean: bool) -> [(String, String); 2] {
    [
        ("min.insync.replicas".to_owned(), min_isr.to_string()),
        ("unclean.leader.election.enable".to_owned(), unclean.to_string()),
    ]
}

/// Each step of the model must emit exactly one event.
fn only(events: Vec<Event>) -> StepResult {
    match <[Event; 1]>::try_from(events) {
        Ok([event]) => Ok(event),
        Err(events) if events.is_empty() => Err("nothing happens".into()),
        Err(events) => Err(format!("{} events at once", events.len())),
    }
}

fn asked(out: &OutgoingFetch) -> FetchRequest {
    let OutgoingFetch { leader_epoch, fetch_offset, last_fetched_epoch, .. } = *out;
    FetchRequest { leader_epoch, fetch_offset, last_fetched_epoch }
}

/// A batch from this producer, or from one that is not idempotent.
fn batch(producer: Option<&ProducerBatch>, records: i64) -> BatchHeader {
    let records = i32::try_from(records).unwrap_or(1).max(1);
    BatchHeader {
        base_offset: 0,
        batch_length: 49,
        leader_epoch: -1,
        magic: 2,
        crc: 0,
        attributes: 0,
        last_offset_delta: records - 1,
        base_timestamp: 0,
        max_timestamp: 0,
        producer_id: producer.map_or(-1, |p| p.id),
        producer_epoch: producer.map_or(-1, |p| p.epoch),
        base_sequence: producer.map_or(-1, |p| p.base_sequence),
        record_count: records,
    }
}
