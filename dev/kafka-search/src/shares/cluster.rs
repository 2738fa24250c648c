//! Runs a history: plays the members, the controller, and the network between leaders and the share coordinator.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use bellwether_core::share::{CallId, FetchLimit, ShareRequest, ShareResponse, ShareWrite};
use bellwether_model_tests::scenarios::record;
use bellwether_trace::{Acknowledgement, NodeId, RecordState, StateRange};
use bellwether_wire::ResponseError;

use super::causes::{self, Cause};
use super::events::{Observed, Tracer};
use super::guarantees::Guarantees;
use super::kafka::{Input, Kafka, Loaded};
use super::our_leader::OurLeader;
use super::steps::{Neighbour, Settings, Step};
use super::store::Store;
use super::topic::{Kind, Topic};
use super::{BROKERS, MEMBERS};
use crate::jvm::Jvm;
use crate::outcome::{Judge, Outcome};

/// What a leader's persister reports when it gives up.
const LOST: ShareResponse = Err(ResponseError::CoordinatorNotAvailable);
/// Recovery ends after this many fetches in a row that change nothing.
const IDLE_FETCHES: usize = 2;

pub fn run(jvm: &mut Jvm, steps: &[Step], outcome: &mut Outcome) -> Result<()> {
    let settings = if let [Step::Configure(settings), ..] = steps { *settings } else { Settings::DEFAULT };
    let mut cluster = Cluster {
        kafka: Kafka { jvm, outcome, now: 0 },
        settings,
        topic: Topic::default(),
        store: Store::new(settings.updates_per_snapshot.into()),
        brokers: [Broker { epoch: Some(1), ..Broker::default() }, Broker::default()],
        leader: 0,
        members: Default::default(),
        requests: Vec::new(),
        responses: Vec::new(),
        initialize: ShareRequest::Initialize { state_epoch: 0, start: None },
        guarantees: Guarantees::default(),
        causes: BTreeMap::new(),
        has_lost_state: false,
    };
    cluster.kafka.begin(settings)?;
    cluster.store.ask(&mut cluster.kafka, 0, &cluster.initialize, false)??;
    cluster.take_all(steps)?;
    if cluster.has_lost_state {
        cluster.kafka.outcome.count("histories that end at a wrong load", 1);
    } else {
        cluster.recover()?;
        cluster.take_all(&[Step::FailOver { unpruned: u8::MAX }, Step::Prune, Step::FailOver { unpruned: 0 }])?;
    }
    let (last_line, unjudged) = (cluster.store.lines.len() + 1, Cell::new(0));
    cluster.kafka.outcome.validate_naming(cluster.store.lines, |judge, at| {
        let Judge::Rejected = judge else { return None };
        unjudged.set(last_line.saturating_sub(at.line as usize));
        cluster.causes.get(&at.line).map(|cause| causes::rejection(at, *cause))
    });
    cluster.kafka.outcome.count("trace events not judged after a rejection", unjudged.get());
    Ok(())
}

#[derive(Default)]
struct Broker {
    /// The epoch in which it believes that it leads.
    epoch: Option<i32>,
    loaded: Option<Loaded>,
    cause: Option<Cause>,
    tracer: Tracer,
    ours: OurLeader,
}

#[derive(Default)]
struct Member {
    /// The broker of its share session.
    broker: Option<usize>,
    epoch: i32,
    /// The records that it has not acknowledged. It does not know when their locks expire.
    given: BTreeSet<i64>,
    last_acknowledgement: Option<Input>,
    /// The time of the acknowledgement whose response it waits for. It sends one request at a time.
    waits_since: Option<u64>,
}

/// The broker and the call that wait for a response.
type Caller = Option<(usize, CallId)>;

struct Cluster<'a> {
    kafka: Kafka<'a>,
    settings: Settings,
    topic: Topic,
    store: Store,
    brokers: [Broker; BROKERS],
    leader: usize,
    members: [Member; MEMBERS],
    requests: Vec<(Caller, ShareRequest)>,
    responses: Vec<(Caller, ShareResponse)>,
    initialize: ShareRequest,
    guarantees: Guarantees,
    /// By line of the trace file.
    causes: BTreeMap<u64, Cause>,
    /// A coordinator has loaded a wrong state, so the other judges would only report what follows from that.
    has_lost_state: bool,
}

fn remove<T>(queue: &mut Vec<T>, nth: u8) -> Option<T> {
    queue.len().checked_sub(1).map(|newest| queue.remove(newest.min(nth.into())))
}

impl Cluster<'_> {
    fn take_all(&mut self, steps: &[Step]) -> Result<()> {
        steps.iter().try_for_each(|step| if self.has_lost_state { Ok(()) } else { self.take(step) })
    }

    fn take(&mut self, step: &Step) -> Result<()> {
        let former = 1 - self.leader;
        match *step {
            Step::Configure(_) => {}
            Step::Produce { records, transactional } => {
                let is_open = transactional && self.settings.read_committed;
                self.topic.append(records, if is_open { Kind::Open } else { Kind::Plain });
            }
            Step::EndTransaction { commit } => self.topic.end_transaction(commit),
            Step::Delete { below } => self.topic.start = self.topic.start.max(self.topic.stable().min(below.into())),
            Step::Open { member, broker } => self.open(member % MEMBERS, broker % BROKERS)?,
            Step::Fetch { member, records, exact, batches } => {
                let (member, records) = (member % MEMBERS, records.max(1).into());
                self.open(member, self.leader)?;
                if let Some((broker, epoch)) = self.next_request(member) {
                    let limit = FetchLimit { records, exact, range: records };
                    self.send(broker, Input::Fetch { member, epoch, limit, batches })?;
                }
            }
            Step::Acknowledge { member, from, ref kinds } => self.acknowledge(member % MEMBERS, from.into(), kinds)?,
            Step::AcknowledgeAgain { member } => {
                let member = &self.members[member % MEMBERS];
                if let Some((broker, copy)) = member.broker.zip(member.last_acknowledgement.clone()) {
                    self.send(broker, copy)?;
                }
            }
            Step::Close { member } => self.close(member % MEMBERS)?,
            Step::Disconnect { member } => {
                let member = member % MEMBERS;
                self.members[member] = Member::default();
                (0..BROKERS).try_for_each(|broker| self.send(broker, Input::Close { member, disconnects: true }))?;
            }
            Step::Expire { broker, offset, cancelled } => {
                self.send(broker % BROKERS, Input::Expire { offset, cancelled })?
            }
            Step::Elect => {
                self.take(&Step::Resign)?;
                self.brokers[former].epoch = self.brokers[self.leader].epoch.map(|epoch| epoch + 1);
                self.leader = former;
            }
            Step::Resign => {
                if self.brokers[former].epoch.take().is_some() {
                    self.send(former, Input::Resign)?;
                }
            }
            Step::Store { nth, refused } => {
                if let Some((caller, request)) = remove(&mut self.requests, nth) {
                    self.responses.push((caller, self.store.ask(&mut self.kafka, 0, &request, refused)?));
                }
            }
            Step::Lose { nth } => {
                if let Some((Some((broker, call)), _)) = remove(&mut self.requests, nth) {
                    self.send(broker, Input::Respond { call, response: LOST })?;
                }
            }
            Step::Repeat { nth } => {
                let copy = remove(&mut self.requests.clone(), nth);
                self.requests.extend(copy.map(|(_, request)| (None, request)));
            }
            Step::Answer { nth, lost } => {
                if let Some((Some((broker, call)), response)) = remove(&mut self.responses, nth) {
                    self.store.commit();
                    self.send(broker, Input::Respond { call, response: if lost { LOST } else { response } })?;
                }
            }
            Step::Settle => {
                (0..self.requests.len()).try_for_each(|_| self.take(&Step::Store { nth: 0, refused: false }))?;
                (0..self.responses.len()).try_for_each(|_| self.take(&Step::Answer { nth: 0, lost: false }))?;
            }
            Step::Reset { .. } if self.members.iter().any(|member| member.broker.is_some()) => {}
            Step::Reset { to } => {
                let (state_epoch, start) = (self.kafka.now as i32, self.topic.end().min(to.into()));
                self.initialize = ShareRequest::Initialize { state_epoch, start: Some(start) };
                self.guarantees.starts_at(state_epoch, start);
                drop(self.store.ask(&mut self.kafka, 0, &self.initialize, false)?);
            }
            Step::InitializeAgain => {
                self.guarantees.initialized_again = self.kafka.now;
                drop(self.store.ask(&mut self.kafka, 0, &self.initialize, false)?);
            }
            Step::Neighbour(step) => {
                let request = self.neighbours_request(step);
                drop(self.store.ask(&mut self.kafka, 1, &request, false)?);
            }
            Step::Snapshot => drop(self.kafka.coordinator("snapshot", &[])?),
            Step::Prune => self.store.prune(&mut self.kafka)?,
            Step::FailOver { unpruned } => self.has_lost_state = !self.store.fail_over(&mut self.kafka, unpruned)?,
        }
        Ok(())
    }

    fn neighbours_request(&self, step: Neighbour) -> ShareRequest {
        match step {
            Neighbour::Initialize => ShareRequest::Initialize { state_epoch: self.kafka.now as i32, start: Some(0) },
            Neighbour::Accept(offset) => {
                let (start, state_epoch) = (offset.into(), self.store.states[1].as_ref().map_or(0, |s| s.state_epoch));
                let ranges =
                    vec![StateRange { offsets: start..start + 1, state: RecordState::Acknowledged, deliveries: 1 }];
                ShareRequest::Write(ShareWrite { leader_epoch: 0, state_epoch, start, finished: 1, ranges })
            }
            Neighbour::Delete => ShareRequest::Delete,
        }
    }

    fn open(&mut self, member: usize, broker: usize) -> Result<()> {
        if self.members[member].broker.is_some() || self.brokers[broker].epoch.is_none() {
            return Ok(());
        }
        self.members[member].broker = Some(broker);
        self.send(broker, Input::Open { member })
    }

    fn close(&mut self, member: usize) -> Result<()> {
        let broker = std::mem::take(&mut self.members[member]).broker;
        broker.map_or(Ok(()), |broker| self.send(broker, Input::Close { member, disconnects: false }))
    }

    /// The broker and the session epoch of a member's next request, if it may send one.
    fn next_request(&mut self, member: usize) -> Option<(usize, i32)> {
        let member = &mut self.members[member];
        let broker = member.broker.filter(|_| member.waits_since.is_none())?;
        member.epoch += 1;
        Some((broker, member.epoch))
    }

    fn acknowledge(&mut self, member: usize, from: i64, kinds: &[Acknowledgement]) -> Result<()> {
        let given = &self.members[member].given;
        let offsets = given.range(if given.last() < Some(&from) { 0.. } else { from.. });
        let kind_at = |at, kind| if self.topic.is_visible(at) { kind } else { Acknowledgement::Gap };
        let records = Vec::from_iter(offsets.zip(kinds).map(|(&at, &kind)| (at..at + 1, kind_at(at, kind))));
        if records.is_empty() {
            return Ok(());
        }
        let Some((broker, epoch)) = self.next_request(member) else { return Ok(()) };
        let sender = &mut self.members[member];
        for (offsets, _) in records.iter().filter(|(_, kind)| *kind != Acknowledgement::Renew) {
            sender.given.remove(&offsets.start);
        }
        let input = Input::Acknowledge { member, epoch, records };
        (sender.last_acknowledgement, sender.waits_since) = (Some(input.clone()), Some(self.kafka.now + 1));
        self.send(broker, input)
    }

    /// Gives a leader an input, and shows the judges what it does.
    fn send(&mut self, id: usize, input: Input) -> Result<()> {
        let (broker, topic, settings) = (&mut self.brokers[id], &self.topic, self.settings);
        let reply = self.kafka.leader(id, broker.epoch, topic, &input)?;
        let (now, before) = (self.kafka.now, broker.loaded.as_ref());
        broker.cause = Cause::of(broker.cause, before, &reply, topic);
        let step = Observed { now, input: &input, before, reply: &reply, topic, settings, cause: broker.cause };
        for event in broker.tracer.events(&step) {
            record(&mut self.store.lines, id as NodeId + 1, event);
            self.causes.extend(step.cause.map(|cause| (self.store.lines.len() as u64 + 1, cause)));
        }
        broker.ours.follow(&step, self.kafka.outcome);
        self.guarantees.observe(&step, id == self.leader, self.kafka.outcome);
        if let Some((sent, error)) = reply.acknowledged.or(reply.error.map(|error| (now, Some(error))))
            && let Some(member) = self.members.iter_mut().find(|member| member.waits_since == Some(sent))
        {
            member.waits_since = None;
            if error.is_none() {
                self.guarantees.confirm(sent, now);
            }
        }
        broker.loaded = reply.loaded;
        self.requests.extend(reply.call.map(|(call, request)| (Some((id, call)), request)));
        match input {
            Input::Fetch { member, .. } if reply.error == Some(ResponseError::NotLeaderOrFollower) => {
                self.close(member)?
            }
            Input::Fetch { member, .. } => {
                self.members[member].given.extend(reply.acquired.into_iter().flat_map(|range| range.offsets))
            }
            _ => {}
        }
        Ok(())
    }

    /// Faults stop, one more record is produced, and one member accepts all that it gets.
    fn recover(&mut self) -> Result<()> {
        let fetch = Step::Fetch { member: 0, records: u8::MAX, exact: false, batches: u8::MAX };
        let accept = Step::Acknowledge { member: 0, from: 0, kinds: vec![Acknowledgement::Accept; u8::MAX.into()] };
        self.take_all(&[Step::Resign, Step::Settle, Step::EndTransaction { commit: true }])?;
        (0..MEMBERS).try_for_each(|member| self.close(member))?;
        self.take_all(&[
            Step::Settle,
            fetch.clone(),
            Step::Settle,
            Step::Produce { records: 1, transactional: false },
        ])?;
        let (round, mut idle) = ([fetch, accept, Step::Settle], 0);
        // The limit ends the recovery of a leader that keeps busy without progress.
        for _ in 0..100 + 4 * self.topic.end() {
            let before = self.brokers[self.leader].loaded.clone();
            self.take_all(&round)?;
            let Some(loaded) = &self.brokers[self.leader].loaded else { continue };
            idle = if before.as_ref() == Some(loaded) { idle + 1 } else { 0 };
            if let Some((&offset, _)) = loaded.records.iter().find(|(_, record)| record.lock != 0) {
                self.send(self.leader, Input::Expire { offset: offset as u8, cancelled: false })?;
            } else if idle >= IDLE_FETCHES || loaded.start == self.topic.end() {
                break;
            }
        }
        let Broker { loaded, cause, .. } = &self.brokers[self.leader];
        self.guarantees.recovered(loaded.as_ref(), *cause, &self.topic, self.settings, self.kafka.outcome);
        Ok(())
    }
}
