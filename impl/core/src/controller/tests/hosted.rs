//! A host for the controller of a quorum, with a broker's image that replays every batch.

use bellwether_wire::metadata::KafkaRecord;
use bellwether_wire::{Batch, batch};
use bytes::Bytes;

use super::*;
use crate::{HostEffect, Machine, StepContext};

pub(super) struct Hosted {
    pub now: Millis,
    pub machine: ControllerMachine<()>,
    pub replayed: MetadataImage,
    /// What the last step wrote.
    pub records: Vec<KafkaRecord>,
    pub events: Vec<Event>,
    /// Whether appends succeed.
    pub has_room: bool,
}

type Effects = Vec<HostEffect<Option<()>>>;

pub(super) fn batch_at(offset: i64, values: &[Bytes]) -> Batch {
    let records: Vec<_> = values.iter().map(|value| (None, Some(value.clone()), 0)).collect();
    let mut batch = batch::split(&batch::build(&records, -1, -1, -1), true).unwrap().remove(0);
    batch.header.base_offset = offset;
    batch
}

pub(super) fn empty() -> MetadataImage {
    MetadataImage::new(TopicDefaults::default())
}

pub(super) fn restored(image: &MetadataImage) -> MetadataImage {
    MetadataImage::restore(TopicDefaults::default(), image.offset() + 1, &image.snapshot()).unwrap()
}

impl Hosted {
    /// A controller that becomes active with this image.
    pub fn start(now: Millis, image: MetadataImage, bootstrap: Vec<Bytes>) -> Hosted {
        Hosted::on_disk(true, now, image, bootstrap)
    }

    pub fn on_disk(has_room: bool, now: Millis, image: MetadataImage, bootstrap: Vec<Bytes>) -> Hosted {
        let (controller, end) = (Controller::new(0, Rules::all(), ControllerConfig::default()), image.offset() + 1);
        let machine = ControllerMachine::in_quorum(controller, image.clone(), format!("founded at {now}"), bootstrap);
        let mut hosted = Hosted { now, machine, replayed: image, records: vec![], events: vec![], has_room };
        hosted.step(|machine, at, fx| machine.loaded(at, end, end, fx));
        hosted
    }

    /// Three unfenced brokers, and a topic with one partition on them.
    pub fn with_topic() -> Hosted {
        let mut hosted = Hosted::start(0, empty(), Vec::new());
        for broker in 1..=3 {
            hosted.decide(move |c, now| c.register(now, registration(broker, 1)));
            hosted.heartbeat(broker, false);
        }
        hosted.create(TOPIC, "orders".into());
        hosted
    }

    /// Advances the clock, and runs every timer that is due on the way.
    pub fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        while let Some(due) = self.machine.next_timer().filter(|due| *due <= until) {
            self.now = self.now.max(due);
            self.step(Machine::tick);
        }
        self.now = until;
    }

    /// Another controller takes over, from a snapshot.
    pub fn fail_over(&mut self) {
        *self = Hosted::start(self.now, restored(&self.replayed), Vec::new());
    }

    /// Returns whether the request got its response without a commit.
    pub fn decide<R>(&mut self, decide: impl Fn(&mut Controller, Millis) -> Decision<R> + Send + 'static) -> bool {
        self.ask(Box::new(move |decisions| drop(decisions.decide(&decide))))
    }

    pub fn ask(&mut self, request: ControllerRequest<()>) -> bool {
        self.step(|machine, at, fx| machine.request(at, 1, &(), request, fx))
    }

    pub fn heartbeat(&mut self, broker: NodeId, want_shut_down: bool) -> bool {
        let (broker_epoch, metadata_offset) = (self.epoch(broker), self.replayed.offset());
        self.decide(move |c, now| c.heartbeat(now, Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down }))
    }

    pub fn create(&mut self, id: TopicId, name: String) -> bool {
        let configs = ["min.insync.replicas", "retention.ms"].map(|name| (name.into(), Some("2".into()))).to_vec();
        let wanted = CreateTopic { id, configs, assignments: vec![(0, vec![1, 2, 3])], ..topic(&name) };
        self.decide(move |c, _| c.create_topics(vec![wanted.clone()], false))
    }

    pub fn epoch(&self, broker: NodeId) -> i64 {
        self.replayed.last_epoch(broker).unwrap_or(-1)
    }

    /// The leader's request for this ISR.
    pub fn proposal(&self, isr: &[NodeId]) -> AlterPartition {
        let PartitionState { leader, leader_epoch, partition_epoch, .. } = *self.replayed.partition(TP).unwrap();
        let (broker, isr) = (leader.unwrap_or(1), isr.iter().map(|&broker| IsrMember { broker, broker_epoch: -1 }));
        AlterPartition {
            broker,
            broker_epoch: self.epoch(broker),
            tp: TP,
            leader_epoch,
            partition_epoch,
            isr: isr.collect(),
        }
    }

    /// Runs a step, then commits what it appended. Returns whether it replied before that.
    pub fn step(&mut self, step: impl FnOnce(&mut ControllerMachine<()>, &StepContext<'_>, &mut Effects)) -> bool {
        let (at, mut fx) = (StepContext { now: self.now, wall: 0, topics: &empty() }, Vec::new());
        let (mut replied, mut events) = (false, Vec::new());
        (self.records, self.events) = (Vec::new(), Vec::new());
        step(&mut self.machine, &at, &mut fx);
        while !fx.is_empty() {
            match fx.remove(0) {
                HostEffect::Trace(event) => events.push(event),
                HostEffect::Reply { .. } => replied = true,
                HostEffect::Append { records } => {
                    let values: Vec<_> = records.into_iter().filter_map(|(_, value)| value).collect();
                    let events = std::mem::take(&mut events);
                    let end = self.has_room.then(|| self.append(&values, events));
                    self.machine.appended(&at, end.ok_or(ResponseError::NotController), &mut fx);
                }
            }
        }
        assert_eq!(events, [], "a batch follows every event");
        assert_eq!(&self.replayed, self.machine.image());
        self.machine.high_watermark(&at, self.replayed.offset() + 1, &mut fx);
        replied
    }

    fn append(&mut self, values: &[Bytes], events: Vec<Event>) -> i64 {
        let touched = self.replayed.replay(&batch_at(self.replayed.offset() + 1, values)).unwrap();
        let told = events.last().and_then(|event| serde_json::to_value(event).unwrap()["metadata_offset"].as_i64());
        assert!(told.is_none_or(|told| told == self.replayed.offset()), "{events:?} at {}", self.replayed.offset());
        for delta in touched.partitions.iter().filter_map(|tp| self.replayed.delta(*tp)) {
            assert_eq!(Some(delta.metadata_offset), told, "partitions get the offset of the event: {events:?}");
        }
        self.records.extend(values.iter().map(|value| KafkaRecord::decode(value).unwrap()));
        self.events.extend(events);
        self.replayed.offset() + 1
    }
}
