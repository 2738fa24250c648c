//! Takes the steps of a history, and shows each of Kafka's decisions to the judges.

use std::collections::BTreeMap;

use bellwether_core::{MetadataImage, TopicDefaults};
use bellwether_trace::{Event, NodeId, TopicId, TopicPartition};
use bellwether_wire::ResponseError;
use serde_json::{from_value, json};

use super::causes::Causes;
use super::differences::{Takeover, differences, settings, statuses};
use super::events::{events, is_reassigning};
use super::histories::come_back;
use super::kafka::{Decided, MIN_ISR, Proposal, Reply, Request, UNCLEAN, replayed};
use super::ours;
use super::replicas::Replicas;
use super::steps::{BROKERS, Step};
use crate::jvm::Jvm;
use crate::outcome::{Judge, Outcome};

const CONTROLLER: NodeId = 100;

/// A broker's process.
#[derive(Clone, Copy, Default)]
struct Process {
    incarnation: u16,
    /// The broker epoch in its proof of a clean shutdown.
    previous_epoch: Option<i64>,
    epoch: Option<i64>,
    applied: Option<i64>,
    is_stopping: bool,
}

pub struct Cluster<'a> {
    jvm: &'a mut Jvm,
    outcome: &'a mut Outcome,
    replicas: Replicas,
    processes: BTreeMap<NodeId, Process>,
    /// What the brokers have sent. Any of it can arrive again.
    heartbeats: BTreeMap<NodeId, Vec<Request>>,
    proposals: BTreeMap<TopicPartition, Vec<Proposal>>,
    /// Kafka's committed records, as our broker replays them.
    image: MetadataImage,
    snapshot_end: i64,
    controller_epoch: i32,
    takeover: Takeover,
    /// The metadata offset in each broker's last heartbeat to the active controller.
    reported: BTreeMap<NodeId, i64>,
    fails_write: bool,
    has_thrown: bool,
    causes: Causes,
}

/// Kafka reserves the lowest ids.
fn topic_id(nth: usize) -> TopicId {
    TopicId(1000 + nth as u128)
}

impl Cluster<'_> {
    pub fn run(jvm: &mut Jvm, steps: &[Step], outcome: &mut Outcome) -> anyhow::Result<()> {
        let elr = !steps.contains(&Step::WithoutElr);
        let first = Request::Format { elr }.send(jvm, false)?;
        anyhow::ensure!(first.failures.is_empty(), "the controller does not start: {:?}", first.failures);
        let mut cluster = Cluster {
            jvm,
            outcome,
            replicas: Replicas::new(),
            processes: BROKERS.map(|broker| (broker, Process::default())).into(),
            heartbeats: BTreeMap::new(),
            proposals: BTreeMap::new(),
            image: replayed(&MetadataImage::new(TopicDefaults { elr, ..TopicDefaults::default() }), &first.records)?,
            snapshot_end: 0,
            controller_epoch: 0,
            takeover: Takeover::default(),
            reported: BTreeMap::new(),
            fails_write: false,
            has_thrown: false,
            causes: Causes::default(),
        };
        cluster.activate()?;
        for broker in BROKERS {
            cluster.take(&Step::Restart { broker, clean: false, lost: 0 })?;
            come_back(broker).iter().try_for_each(|step| cluster.take(step))?;
        }
        for (done, step) in steps.iter().enumerate() {
            if cluster.has_ended() {
                cluster.outcome.count("steps skipped after a rejection or an exception", steps.len() - done);
                break;
            }
            cluster.take(step)?;
        }
        [Step::FailOver, Step::Snapshot, Step::FailOver].iter().try_for_each(|step| cluster.take(step))?;
        let Cluster { outcome, replicas, causes, .. } = cluster;
        outcome.validate_naming(replicas.lines, |judge, at| causes.name(judge, at));
        Ok(())
    }

    fn has_ended(&self) -> bool {
        self.replicas.rejected || self.has_thrown
    }

    fn take(&mut self, step: &Step) -> anyhow::Result<()> {
        let request = match *step {
            Step::Restart { broker, .. }
            | Step::Register { broker, .. }
            | Step::Apply { broker }
            | Step::Heartbeat { broker }
            | Step::ShutDown { broker }
            | Step::LateHeartbeat { broker, .. }
            | Step::Expire { broker, .. } => self.take_as_broker(broker, step)?,
            Step::Reassign { partition, .. }
            | Step::Elect { partition, .. }
            | Step::Prefer { partition, .. }
            | Step::Produce { partition }
            | Step::Fetch { partition, .. }
            | Step::Commit { partition }
            | Step::Propose { partition, .. }
            | Step::Deliver { partition, .. }
            | Step::Learn { partition } => self.take_in_partition(partition, step)?,
            Step::Create { ref replicas, min_isr } => Some(Request::Create {
                topic: topic_id(self.image.topics().count()),
                replicas: replicas.clone(),
                configs: Vec::from_iter(min_isr.map(|value| (MIN_ISR.to_owned(), Some(value.to_string())))),
            }),
            Step::MinIsr { topic, value } => self.configure(topic, MIN_ISR, value.map(|value| value.to_string())),
            Step::Unclean { topic, value } => self.configure(Some(topic), UNCLEAN, Some(value.to_string())),
            Step::Balance => Some(Request::Balance),
            Step::ElectUnclean => Some(Request::ElectUnclean),
            Step::Snapshot => return self.snapshot(),
            Step::FailOver => return self.fail_over(),
            Step::FailWrite => {
                self.fails_write = true;
                None
            }
            Step::WithoutElr => None,
        };
        request.map_or(Ok(()), |request| self.decide(&request).map(drop))
    }

    fn configure(&self, topic: Option<u8>, key: &'static str, value: Option<String>) -> Option<Request> {
        let topic = topic.map(|nth| topic_id(nth.into()));
        topic.is_none_or(|id| self.image.topic(id).is_some()).then_some(Request::Configure { topic, key, value })
    }

    /// Returns the request with which the step ends, if it has one.
    fn take_as_broker(&mut self, broker: NodeId, step: &Step) -> anyhow::Result<Option<Request>> {
        let Some(process) = self.processes.get_mut(&broker) else { return Ok(None) };
        let partitions: Vec<_> = self.image.partitions().map(|(tp, _)| tp).collect();
        let sent = self.heartbeats.entry(broker).or_default();
        match (step, process.epoch) {
            (&Step::Restart { clean, lost, .. }, epoch) => {
                let (incarnation, previous_epoch) = (process.incarnation + 1, epoch.filter(|_| clean));
                *process = Process { incarnation, previous_epoch, ..Process::default() };
                self.replicas.restart(&partitions, broker, previous_epoch.is_some(), lost);
            }
            (&Step::Register { answered, .. }, None) => {
                let (incarnation, previous_epoch) = (process.incarnation, process.previous_epoch.unwrap_or(-1));
                if let [0, _, epoch] = self.decide(&Request::Register { broker, incarnation, previous_epoch })?[..] {
                    self.processes.entry(broker).or_default().epoch = answered.then_some(epoch);
                }
            }
            (Step::Apply { .. }, Some(_)) => {
                process.applied = Some(self.image.offset());
                partitions.into_iter().for_each(|tp| _ = self.replicas.apply(tp, broker));
            }
            (Step::Heartbeat { .. } | Step::ShutDown { .. }, Some(broker_epoch)) => {
                process.is_stopping |= matches!(step, Step::ShutDown { .. });
                let (metadata_offset, want_shut_down) = (process.applied.unwrap_or(-1), process.is_stopping);
                let want_fence = process.applied.is_none();
                sent.push(Request::Heartbeat { broker, broker_epoch, metadata_offset, want_fence, want_shut_down });
                return Ok(sent.last().cloned());
            }
            (&Step::LateHeartbeat { age, .. }, _) => return Ok(sent.iter().nth_back(age).cloned()),
            (&Step::Expire { noticed, .. }, _) => {
                self.send(&Request::Silence { broker })?;
                return Ok(noticed.then_some(Request::Fence));
            }
            _ => {}
        }
        Ok(None)
    }

    /// Returns the request with which the step ends, if it has one.
    fn take_in_partition(&mut self, nth: usize, step: &Step) -> anyhow::Result<Option<Request>> {
        let Some((tp, state)) = self.image.partitions().nth(nth) else { return Ok(None) };
        let (replicas, sent) = (&mut self.replicas, self.proposals.entry(tp).or_default());
        match *step {
            Step::Reassign { ref target, same_factor, .. } => {
                return Ok(Some(Request::Reassign { tp, target: target.clone(), same_factor }));
            }
            Step::Elect { unclean, .. } => return Ok(Some(Request::Elect { tp, unclean })),
            Step::Prefer { broker, .. } if state.leader != Some(broker) && !is_reassigning(state) => {
                let mut target = state.replicas.clone();
                target.sort_by_key(|replica| *replica != broker);
                self.decide(&Request::Reassign { tp, target: Some(target), same_factor: true })?;
                return Ok(Some(Request::Elect { tp, unclean: false }));
            }
            Step::Produce { .. } => _ = BROKERS.map(|node| replicas.produce(tp, node)),
            Step::Fetch { broker, .. } => replicas.fetch(tp, broker)?,
            Step::Commit { .. } => _ = BROKERS.map(|node| replicas.commit(tp, node)),
            Step::Propose { broker, add, .. } => {
                sent.extend(BROKERS.into_iter().filter_map(|node| replicas.propose(tp, node, broker, add)));
            }
            Step::Deliver { age, .. } => return Ok(sent.iter().nth_back(age).cloned().map(Request::AlterPartition)),
            Step::Learn { .. } => _ = BROKERS.map(|node| replicas.learn(tp, node)),
            _ => {}
        }
        Ok(None)
    }

    /// `None` once Kafka has thrown an exception.
    fn send(&mut self, request: &Request) -> anyhow::Result<Option<Reply>> {
        if self.has_thrown {
            return Ok(None);
        }
        let reply = request.send(self.jvm, self.fails_write)?;
        self.has_thrown = reply.response.is_empty();
        let judge = if matches!(request, Request::FailOver | Request::Snapshot) { Judge::Load } else { Judge::Thrown };
        for (what, detail) in &reply.failures {
            self.outcome.fail(judge, what, || detail.clone());
        }
        Ok((!self.has_thrown).then_some(reply))
    }

    /// Returns the response, which is empty if nobody gets one.
    fn decide(&mut self, request: &Request) -> anyhow::Result<Vec<i64>> {
        let reply = if self.has_ended() { None } else { self.send(request)? };
        let Some(Reply { response, records, .. }) = reply else { return Ok(Vec::new()) };
        if self.fails_write && !records.is_empty() {
            self.fails_write = false;
            self.outcome.count("failed writes", 1);
            return self.activate().map(|()| Vec::new());
        }
        let (before, after) = (self.image.clone(), replayed(&self.image, &records)?);
        let kafka = Decided { request, response: &response, before: &before, after: &after };
        self.causes.look_at(&kafka, &self.replicas);
        self.compare(&kafka)?;
        events(&kafka, &records)?.into_iter().for_each(|event| self.replicas.emit(CONTROLLER, event));
        if let (&Request::Heartbeat { broker, metadata_offset, .. }, 0) = (request, response[0]) {
            // Kafka forgets the offset in a heartbeat that changes the broker's state, so ours does not get it either.
            self.reported.insert(broker, if records.is_empty() { metadata_offset } else { -1 });
        }
        self.image = after;
        Ok(response)
    }

    fn compare(&mut self, kafka: &Decided) -> anyhow::Result<()> {
        if kafka.response == [i64::from(ResponseError::DuplicateBrokerRegistration.code())] {
            self.outcome.count("duplicate registrations not compared", 1);
            return Ok(());
        }
        self.outcome.count("decisions compared", 1);
        let (response, after) = ours::decide(kafka, &self.reported, self.outcome)?;
        for found in differences(kafka, &Decided { response: &response, after: &after, ..*kafka }, self.takeover) {
            self.outcome.fail(Judge::Differs, &found.kind, || found.detail);
            self.causes.note(found.tp, found.kind);
        }
        Ok(())
    }

    fn activate(&mut self) -> anyhow::Result<()> {
        self.takeover.log_end = self.image.offset() + 1;
        let committed = json!({"epoch": self.controller_epoch, "offset": self.takeover.log_end});
        self.controller_epoch += 1;
        let activate = from_value(json!({"epoch": self.controller_epoch, "committed": committed}))?;
        self.replicas.emit(CONTROLLER, Event::Activate(activate));
        self.reported.clear();
        Ok(())
    }

    fn fail_over(&mut self) -> anyhow::Result<()> {
        if self.send(&Request::FailOver)?.is_some() {
            self.outcome.count(if self.snapshot_end > 0 { "loads of a snapshot" } else { "loads of a whole log" }, 1);
        }
        self.takeover.snapshot_end = self.snapshot_end;
        self.activate()
    }

    /// The events rest on our replay of Kafka's records, so Kafka's own snapshot must confirm that replay.
    fn snapshot(&mut self) -> anyhow::Result<()> {
        let Some(Reply { records, .. }) = self.send(&Request::Snapshot)? else { return Ok(()) };
        let (image, defaults) = (&self.image, TopicDefaults { elr: self.image.elr(), ..TopicDefaults::default() });
        self.snapshot_end = image.offset() + 1;
        let loaded = MetadataImage::restore(defaults, self.snapshot_end, &records);
        let agrees = |loaded: &MetadataImage| {
            loaded.partitions().eq(image.partitions())
                && statuses(loaded) == statuses(image)
                && settings(loaded).eq(settings(image))
        };
        if !loaded.as_ref().is_ok_and(agrees) {
            self.outcome.fail(Judge::OurLoad, "Kafka's snapshot", || format!("log: {image:?}; snapshot: {loaded:?}"));
        }
        ours::check_snapshot(image, defaults, self.outcome);
        Ok(())
    }
}
