//! Takes the steps of a history: plays the network, the clock and the followers, and calls the judges.

use std::collections::BTreeMap;

use bellwether_trace::{GroupOffset, TopicId, TopicPartition};
use bellwether_wire::Uuid;

use super::client::Client;
use super::compare::{self, Comparison};
use super::kafka::{Input, Kafka};
use super::log::Compacted;
use super::messages::{Body, Request, Response};
use super::ours::Ours;
use super::step::{Call, Protocol, Setting, Step};
use super::topics::{FIRST_U, T, Topics, name};
use super::tracer::Tracer;
use super::{RETENTION_CHECK_MS, loads, plain};
use crate::compaction::Compaction;
use crate::jvm::Jvm;
use crate::outcome::{Judge, Outcome};

/// What both coordinators know in a step.
#[derive(Default)]
pub struct Context {
    /// The step's number, from 1.
    pub step: usize,
    pub now: u64,
    /// Appends fail.
    pub refuses: bool,
    /// The followers do not fetch.
    pub is_held: bool,
    pub topics: Topics,
    /// All that have arrived. A request's index is its token.
    pub requests: Vec<Request>,
    /// The last of them has arrived in this step.
    pub has_sent: bool,
}

struct World<'a> {
    at: Context,
    kafka: Kafka<'a>,
    ours: Ours,
    tracer: Tracer,
    comparison: Comparison,
    outcome: &'a mut Outcome,
    clients: BTreeMap<u8, Client>,
    /// Kafka's, by token.
    responses: BTreeMap<usize, Response>,
    /// The steps at which segments end.
    segments: Vec<usize>,
    is_cooperative: bool,
    is_loaded: bool,
    loaded_at: u64,
    /// An append of the running coordinator has failed or timed out.
    has_failed: bool,
    cannot_load: bool,
    /// The coordinators have had no input since their last comparison.
    is_compared: bool,
}

pub fn run(jvm: &mut Jvm, steps: &[Step], outcome: &mut Outcome) -> anyhow::Result<()> {
    let settings =
        Vec::from_iter(steps.iter().filter_map(|step| if let Step::Set(one) = step { Some(*one) } else { None }));
    let mut protocols = steps.iter().filter_map(|step| match step {
        Step::Start(_, protocol) | Step::StartStatic(_, protocol) => Some(protocol),
        _ => None,
    });
    let is_migration = protocols.next().is_some_and(|first| protocols.any(|other| other != first));
    let mut world = World {
        at: Context { now: 1_000_000, ..Context::default() },
        kafka: Kafka::new(jvm),
        ours: Ours::new(&settings),
        tracer: Tracer::new(steps.iter().any(|step| matches!(step, Step::Failover(_) | Step::Elect(_)))),
        comparison: Comparison::default(),
        outcome,
        clients: BTreeMap::new(),
        responses: BTreeMap::new(),
        segments: Vec::new(),
        is_cooperative: settings.contains(&Setting::Cooperative),
        is_loaded: false,
        loaded_at: 0,
        has_failed: false,
        cannot_load: false,
        is_compared: false,
    };
    world.give(Input::Begin(&settings))?;
    world.set_topic(T, 1)?;
    world.set_topic(FIRST_U, 1)?;
    world.take(Step::Load)?;
    for step in steps.iter().chain(&[Step::Load, Step::Release]) {
        // No two steps have the same time, so the order of timers seldom depends on a tie.
        (world.at.step, world.at.now, world.at.has_sent) = (world.at.step + 1, world.at.now + 1, false);
        world.take(*step)?;
        if world.cannot_load {
            return Ok(());
        }
        world.settle()?;
        world.at.refuses = *step == Step::Refuse;
        // A migration goes from one deployment to the next, and each has its own processes.
        if is_migration && world.kafka.view.members.is_empty() {
            world.clients.values_mut().for_each(|client| client.restart(world.at.step));
        }
    }
    world.finish()
}

impl World<'_> {
    fn take(&mut self, step: Step) -> anyhow::Result<()> {
        let partitions = self.at.topics.partitions().filter(|p| p.topic == T).count() as i32;
        let partition = |number| TopicPartition { topic: T, partition: i32::from(number) % partitions };
        match step {
            Step::Set(_) | Step::Refuse => {}
            Step::Start(n, protocol) | Step::StartStatic(n, protocol) => {
                let mut client = Client::new(n, protocol, matches!(step, Step::StartStatic(..)), self.at.step);
                client.is_cooperative = self.is_cooperative;
                self.clients.insert(n, client);
            }
            Step::Send(n, _) | Step::SendSlowly(n, _) | Step::Delay(n, _) | Step::Subscribe(n, _) => {
                self.act(n, step)?
            }
            Step::Receive(n) | Step::Lose(n) | Step::Arrive(n) | Step::Reconcile(n) | Step::Expire(n) => {
                self.act(n, step)?
            }
            Step::CommitTransaction(n) | Step::AbortTransaction(n) => {
                if self.is_loaded && self.kafka.log.has_open_transaction(n.into()) {
                    self.give(Input::Marker { producer: n.into(), commit: step == Step::CommitTransaction(n) })?;
                }
            }
            Step::ResetOffset(n) => {
                let offset = GroupOffset { partition: partition(n), offset: self.at.step as i64 };
                self.send(Request::of_operator(Body::Commit { offset, producer: None }))?;
            }
            Step::DeleteOffset(n) => self.send(Request::of_operator(Body::DeleteOffset(partition(n))))?,
            Step::DeleteGroup => self.send(Request::of_operator(Body::DeleteGroup))?,
            Step::AddPartition => self.set_topic(T, partitions + 1)?,
            Step::ToggleTopic => match self.at.topics.id("u") {
                Some(id) => self.set_topic(id, 0)?,
                None => self.set_topic(TopicId(FIRST_U.0 + self.at.step as u128), 1)?,
            },
            Step::Wait(ms) => self.wait(self.at.now + u64::from(ms))?,
            Step::EndRebalance => self.give(Input::EndRebalance)?,
            Step::Hold | Step::Release => self.at.is_held = step == Step::Hold,
            Step::Replicate if self.is_loaded => self.give(Input::Commit(self.kafka.log.after_uncommitted(1)))?,
            Step::Failover(keep) => [Step::Elect(keep), Step::Load].into_iter().try_for_each(|step| self.take(step))?,
            Step::Elect(keep) => {
                // A request that still waits for its commit has not set its timers.
                if self.is_loaded && self.kafka.log.high_watermark == self.kafka.log.end() {
                    self.judge_loads(Vec::new())?;
                }
                let end = self.tracer.elect(&self.kafka.log, self.kafka.log.after_uncommitted(keep), self.is_loaded);
                self.give(Input::Elect(end))?;
                (self.is_loaded, self.has_failed) = (false, false);
            }
            Step::Load if !self.is_loaded => {
                (self.is_loaded, self.loaded_at) = (true, self.at.now);
                self.give(Input::Load)?;
            }
            Step::Load | Step::Replicate => {}
            Step::Roll => self.segments.push(self.at.step),
        }
        Ok(())
    }

    fn act(&mut self, number: u8, step: Step) -> anyhow::Result<()> {
        let Some(client) = self.clients.get_mut(&number) else { return Ok(()) };
        match step {
            Step::Send(_, call) | Step::SendSlowly(_, call) => {
                let Some(request) = client.request(call, &self.at.topics, self.at.step) else { return Ok(()) };
                if matches!(call, Call::Next | Call::Join) {
                    // The model has no step in which a classic member gets the response to a heartbeat.
                    let is_slow =
                        matches!(step, Step::SendSlowly(..)) && !matches!(request.body, Body::ClassicHeartbeat);
                    (client.awaited, client.is_slow) = (Some(self.at.requests.len()), is_slow);
                }
                self.send(request)?;
            }
            Step::Delay(_, call) if client.delayed.is_none() => {
                client.delayed = client.request(call, &self.at.topics, self.at.step)
            }
            Step::Arrive(_) => client.delayed.take().into_iter().try_for_each(|request| self.send(request))?,
            Step::Receive(_) => client.is_slow = false,
            Step::Lose(_) => client.awaited = None,
            Step::Reconcile(_) => client.reconcile(),
            Step::Subscribe(_, subscription) => client.subscribe(subscription),
            // A member that waits for the next generation has no running session.
            Step::Expire(_)
                if !self.kafka.view.members.get(&client.me.member).is_some_and(|member| member.is_joining) =>
            {
                let member = client.me.member.clone();
                self.give(Input::EndSession(&member))?;
            }
            _ => {}
        }
        Ok(())
    }

    fn send(&mut self, request: Request) -> anyhow::Result<()> {
        let named = match &request.body {
            Body::Commit { offset, .. } => &[offset.partition][..],
            Body::Fetch { partitions, .. } => partitions,
            _ => &[],
        };
        // The broker answers for a deleted topic, without its coordinator.
        if named.iter().any(|p| self.at.topics.id(name(p.topic)) != Some(p.topic)) {
            return Ok(());
        }
        if request.from.protocol == Protocol::Streams {
            self.comparison.end(self.outcome, "comparisons ended by a streams client");
        }
        let token = self.at.requests.len();
        self.at.requests.push(request);
        self.at.has_sent = true;
        self.comparison.open.insert(token);
        self.outcome.count("requests", 1);
        self.give(Input::Request(token))
    }

    fn set_topic(&mut self, id: TopicId, partitions: i32) -> anyhow::Result<()> {
        self.at.topics.changes += 1;
        self.at.topics.table.0.insert(name(id).into(), (Uuid::from_u128(id.0), partitions));
        self.at.topics.table.0.retain(|_, (_, partitions)| *partitions > 0);
        self.give(Input::Topic(id, partitions))
    }

    fn wait(&mut self, until: u64) -> anyhow::Result<()> {
        self.give(Input::Wait(until))?;
        while let Some(now) = self.kafka.woke.take() {
            self.at.now = now;
            self.replicate()?;
            self.give(Input::Wait(until))?;
        }
        self.at.now = until;
        Ok(())
    }

    fn give(&mut self, input: Input) -> anyhow::Result<()> {
        self.is_compared = false;
        let turns = self.kafka.give(&self.at, input)?;
        self.tracer.follow(&self.at, input, &turns, &self.kafka.log)?;
        if self.tracer.has_reused_generation {
            self.comparison.end(self.outcome, "comparisons ended by broker.lost-generation");
        }
        for turn in turns {
            self.has_failed |=
                self.at.refuses && !turn.records.is_empty() || turn.responses.iter().any(|(_, r)| r.is_retriable());
            if let Some(why) = compare::parting(&self.at, input, &turn, &self.kafka.log) {
                self.comparison.end(self.outcome, why);
            }
            let is_at_check =
                self.kafka.woke.is_some_and(|now| (now - self.loaded_at).is_multiple_of(RETENTION_CHECK_MS));
            if is_at_check && turn.before.members.len() != turn.after.members.len() {
                self.comparison.end(self.outcome, "comparisons ended by two timers with the same time");
            }
            self.comparison.causes.note(&self.at, input, &turn, &self.kafka.log);
            self.responses.extend(turn.responses);
            if let Some(thrown) = turn.thrown {
                self.cannot_load |= matches!(input, Input::Load);
                self.comparison.end(self.outcome, "comparisons ended by an exception");
                self.outcome.fail(Judge::Thrown, plain(&thrown), || format!("step {}: {thrown}", self.at.step));
            }
        }
        self.ours.give(&self.at, self.kafka.woke.map_or(input, Input::Wait))
    }

    fn replicate(&mut self) -> anyhow::Result<()> {
        while self.is_loaded
            && !self.at.is_held
            && [&self.kafka.log, &self.ours.log].iter().any(|log| log.high_watermark < log.end())
        {
            self.give(Input::Commit(usize::MAX))?;
        }
        Ok(())
    }

    /// What follows each step.
    fn settle(&mut self) -> anyhow::Result<()> {
        self.replicate()?;
        for client in self.clients.values_mut().filter(|client| !client.is_slow) {
            if let Some((token, response)) = client.awaited.and_then(|token| self.responses.get_key_value(&token)) {
                client.receive(&self.at.requests[*token], response);
            }
        }
        if self.tracer.cut.is_some() {
            self.comparison.end(self.outcome, "comparisons ended with the trace");
        }
        let is_compared = std::mem::replace(&mut self.is_compared, true) && self.comparison.open.is_empty();
        if !self.comparison.has_ended && !is_compared {
            let groups = self.is_loaded.then(|| (&*self.kafka.view, self.ours.describe(&self.at)));
            self.comparison.step(
                self.outcome,
                &self.at,
                [&self.responses, &self.ours.responses],
                groups,
                &self.tracer.lines,
            );
        }
        Ok(())
    }

    fn judge_loads(&mut self, compactions: Vec<Compacted>) -> anyhow::Result<()> {
        let (logs, earlier) = ((self.kafka.log.end(), compactions), std::mem::take(&mut self.outcome.failures));
        loads::judge(self.outcome, Judge::Load, logs, self.has_failed, |kept| self.kafka.fields(&self.at, kept))?;
        for (kind, detail) in std::mem::replace(&mut self.outcome.failures, earlier) {
            let is_about = |field: &&str| kind == Judge::Load.kind(format!("whole: {field} of the type classic"));
            let kind =
                match self.comparison.causes.of_load(&self.kafka.view, &self.kafka.log, self.ours.config.max_size) {
                    Some((fields, cause)) if fields.iter().any(is_about) => Judge::Load.kind(format!("whole: {cause}")),
                    _ => kind,
                };
            self.outcome.failures.entry(kind).or_insert(detail);
        }
        Ok(())
    }

    fn finish(mut self) -> anyhow::Result<()> {
        let mut compactions = self.kafka.log.compactions(&self.segments);
        compactions.retain(|log| matches!(log.compaction, Compaction::Before { .. } | Compaction::Expired { .. }));
        self.judge_loads(compactions)?;
        let ours = (self.ours.log.end(), self.ours.log.compactions(&self.segments));
        // Our groups exceed their limit as Kafka's do, and a load then begins a rebalance on purpose.
        let group = self.ours.describe(&self.at);
        let is_too_large = group.kind == "classic" && group.members.len() > self.ours.config.max_size;
        self.outcome.count("groups of our core above group.max.size", is_too_large.into());
        loads::judge(self.outcome, Judge::OurLoad, ours, self.ours.has_failed || is_too_large, |kept| {
            self.ours.fields(&self.at, kept)
        })?;
        self.comparison.end(self.outcome, "whole comparisons");
        self.outcome.count("requests that were not compared", self.comparison.open.len());
        self.tracer.judge(self.outcome);
        Ok(())
    }
}
