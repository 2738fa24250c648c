//! The replicated logs of a scenario: the core's partitions on two brokers, with their batches in memory.

use std::sync::Arc;

use bellwether_core::driver::{KeyValue, LogEntry, TestLog};
use bellwether_core::{
    BatchSender, BrokerStatus, Effect, Effects, IncomingFetch, LeaderResponse, OutgoingFetch, Partition,
    PartitionDelta, Permit, Recovered, Rules, TransactionMarker,
};
use bellwether_log::{AbortedTransaction, ProducerStates};
use bellwether_trace::{
    Change, Event, FetchResult, Line, NodeId, PartitionState, Producer, TopicId, TopicPartition, TxnPartition,
};
use bellwether_wire::{BatchHeader, ResponseError};

use crate::scenarios::{BROKER_EPOCHS, CONTROLLER, record, two_brokers};

/// Attributes of a batch.
const TRANSACTIONAL: i16 = 0x10;
const CONTROL: i16 = 0x20;

/// The topics, each with one partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Topic {
    State,
    Offsets,
    Data,
}

impl Topic {
    pub const ALL: [Topic; 3] = [Topic::State, Topic::Offsets, Topic::Data];

    pub fn tp(self) -> TopicPartition {
        TopicPartition { topic: TopicId(8 + self as u128), partition: 0 }
    }

    pub fn name(self) -> TxnPartition {
        TxnPartition { topic: ["__transaction_state", "__consumer_offsets", "t"][self as usize].into(), partition: 0 }
    }
}

/// A batch. Only the batches of coordinators need their records.
#[derive(Clone)]
pub(crate) struct Batch {
    pub header: BatchHeader,
    pub records: Vec<KeyValue>,
    pub marker: Option<TransactionMarker>,
}

impl Batch {
    /// A batch of at least one record, in the transaction of `producer` if there is one.
    pub fn new(wall: i64, producer: Option<Producer>, records: Vec<KeyValue>) -> Batch {
        let record_count = records.len().max(1) as i32;
        let header = BatchHeader {
            attributes: if producer.is_some() { TRANSACTIONAL } else { 0 },
            producer_id: producer.map_or(-1, |producer| producer.id),
            producer_epoch: producer.map_or(-1, |producer| producer.epoch),
            max_timestamp: wall,
            last_offset_delta: record_count - 1,
            record_count,
            ..BatchHeader::default()
        };
        Batch { header, records, marker: None }
    }

    pub fn marker(wall: i64, marker: TransactionMarker) -> Batch {
        let mut batch = Batch { marker: Some(marker), ..Batch::new(wall, Some(marker.producer), Vec::new()) };
        batch.header.attributes |= CONTROL;
        batch
    }

    /// What a coordinator reads of this batch.
    pub fn entries(&self) -> impl Iterator<Item = LogEntry<'_>> {
        let producer = self.header.is_transactional().then_some(self.header.producer_id);
        let marker = self.marker.map(|marker| LogEntry::Marker { producer: marker.producer.id, commit: marker.commit });
        let records = self.records.iter();
        records.map(move |(key, value)| LogEntry::Record { producer, key, value: value.as_ref() }).chain(marker)
    }
}

struct Replica {
    node: NodeId,
    partition: Partition,
    log: Vec<Batch>,
}

struct Pair {
    leader: Replica,
    follower: Replica,
    /// The follower's fetch that waits at the leader.
    parked: Option<(OutgoingFetch, IncomingFetch)>,
}

/// The partitions of all topics, and the trace.
pub(crate) struct Logs {
    pub lines: Vec<Line>,
    pairs: [Pair; 3],
    metadata_offset: i64,
}

/// One topic's partition as its coordinator uses it.
pub(crate) struct CoordinatorLog<'a> {
    pub logs: &'a mut Logs,
    pub topic: Topic,
    /// The timestamp of new batches.
    pub wall: i64,
    /// The follower does not fetch.
    pub held: bool,
    /// Appends fail.
    pub refuses: bool,
    /// With a permit, the next batch belongs to a transaction.
    pub permit: Option<Permit>,
}

impl TestLog for CoordinatorLog<'_> {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        if self.refuses {
            return Err(ResponseError::MessageTooLarge);
        }
        let permit = self.permit.take();
        let batch = Batch::new(self.wall, permit.map(|permit| permit.producer()), records);
        self.logs.append(self.topic, batch, permit)
    }

    fn replicate(&mut self) -> Option<i64> {
        (!self.held).then(|| self.logs.replicate(self.topic))
    }

    fn trace(&mut self, event: Event) {
        self.logs.record(self.topic, event);
    }
}

impl Replica {
    /// Runs a step whose appends take their batches from `input`.
    fn step<T>(
        &mut self,
        lines: &mut Vec<Line>,
        input: &[Batch],
        step: impl FnOnce(&mut Partition, &mut Effects) -> T,
    ) -> T {
        let mut fx = Effects::default();
        let result = step(&mut self.partition, &mut fx);
        for effect in fx.drain() {
            match effect {
                Effect::Trace(event) => record(lines, self.node, event),
                Effect::Append { index, base_offset, leader_epoch } => {
                    let header = BatchHeader { base_offset, leader_epoch, ..input[index].header };
                    self.log.push(Batch { header, ..input[index].clone() });
                    self.note_coordinators(self.log.len() - 1);
                }
                Effect::Truncate { to } => {
                    self.log.retain(|batch| batch.header.base_offset < to);
                    self.partition.rebuild_producers(self.log.iter().map(|batch| batch.header));
                    self.note_coordinators(0);
                }
                _ => {}
            }
        }
        result
    }

    fn note_coordinators(&mut self, from: usize) {
        for marker in self.log[from..].iter().filter_map(|batch| batch.marker) {
            self.partition.note_coordinator(marker.producer.id, marker.coordinator_epoch);
        }
    }
}

impl Pair {
    fn empty_response(&self) -> LeaderResponse<'static> {
        let (high_watermark, log_start) = (self.leader.partition.high_watermark(), self.leader.partition.log_start());
        LeaderResponse { error: 0, diverging: None, high_watermark, log_start, batches: &[] }
    }

    /// The leader responds to the waiting fetch, if there is one.
    fn respond(&mut self, lines: &mut Vec<Line>) {
        let answer = self.empty_response();
        let Pair { leader, follower, parked } = self;
        if let Some((sent, received)) = parked.take() {
            leader.step(lines, &[], |p, fx| p.respond(&received, p.log_end(), fx));
            let missing =
                &leader.log[leader.log.partition_point(|batch| batch.header.base_offset < sent.fetch_offset)..];
            let batches = &missing.iter().map(|batch| batch.header).collect::<Vec<_>>();
            follower.step(lines, missing, |p, fx| {
                p.on_fetched(&sent, sent.leader, &LeaderResponse { batches, ..answer }, fx)
            });
        }
    }

    /// The follower gets the response to its waiting fetch, and sends the next.
    fn fetch(&mut self, lines: &mut Vec<Line>) {
        self.respond(lines);
        let answer = self.empty_response();
        let Pair { leader, follower, parked } = self;
        let broker_epoch = BROKER_EPOCHS[follower.node as usize - 1];
        let sent = follower.step(lines, &[], |p, fx| p.fetch(broker_epoch, fx)).expect("the follower has a leader");
        let OutgoingFetch { leader_epoch, fetch_offset, last_fetched_epoch, log_start, .. } = sent;
        let received = IncomingFetch {
            token: 0,
            follower: follower.node,
            leader_epoch,
            fetch_offset,
            last_fetched_epoch,
            broker_epoch,
            log_start,
        };
        match leader.step(lines, &[], |p, fx| p.on_replica_fetch(0, &received, fx)) {
            FetchResult::Diverging { epoch, end } => {
                let answer = LeaderResponse { diverging: Some((epoch, end)), ..answer };
                follower.step(lines, &[], |p, fx| p.on_fetched(&sent, sent.leader, &answer, fx));
            }
            FetchResult::Ok => *parked = Some((sent, received)),
            FetchResult::Error(error) => panic!("the fetch is refused with {error:?}"),
        }
    }
}

impl Logs {
    /// Empty logs, led by the first broker.
    pub fn new(rules: Rules) -> Logs {
        let pairs = Topic::ALL.map(|topic| {
            let [leader, follower] = [1, 2].map(|node| {
                let (epochs, producers) = Default::default();
                let empty = Recovered { log_start: 0, log_end: 0, high_watermark: 0, epochs, producers };
                Replica { node, partition: Partition::new(topic.tp(), node, empty, rules), log: Vec::new() }
            });
            Pair { leader, follower, parked: None }
        });
        let (lines, metadata_offset) = two_brokers();
        let mut logs = Logs { lines, pairs, metadata_offset };
        for topic in Topic::ALL {
            let (tp, name) = (topic.tp(), topic.name().topic);
            logs.metadata_offset += 1;
            logs.decide(topic, |metadata_offset, state| Event::Create {
                tp,
                topic: name,
                min_isr: 1,
                unclean: false,
                elr: false,
                metadata_offset,
                state,
            });
        }
        logs
    }

    /// Makes the follower the leader.
    pub fn elect(&mut self, topic: Topic) {
        let Pair { leader, follower, parked } = &mut self.pairs[topic as usize];
        std::mem::swap(leader, follower);
        *parked = None;
        let change = |state| Change { tp: topic.tp(), state };
        self.decide(topic, |metadata_offset, state| Event::Elect {
            unclean: false,
            metadata_offset,
            change: change(state),
        });
    }

    /// The controller begins the next leader epoch, and both brokers learn of it.
    fn decide(&mut self, topic: Topic, event: impl FnOnce(i64, PartitionState) -> Event) {
        let Pair { leader, follower, .. } = &mut self.pairs[topic as usize];
        let leader_epoch = leader.partition.leader_epoch() + 1;
        let state = PartitionState {
            leader: Some(leader.node),
            leader_epoch,
            partition_epoch: leader_epoch,
            isr: vec![1, 2],
            replicas: vec![1, 2],
            ..PartitionState::default()
        };
        self.metadata_offset += 1;
        record(&mut self.lines, CONTROLLER, event(self.metadata_offset, state.clone()));
        let brokers =
            BROKER_EPOCHS.map(|broker_epoch| BrokerStatus { broker_epoch, fenced: false, shutting_down: false });
        let brokers = Arc::new((1..).zip(brokers).collect());
        let delta = PartitionDelta { metadata_offset: self.metadata_offset, state, min_isr: 1, brokers };
        for replica in [leader, follower] {
            replica.step(&mut self.lines, &[], |p, fx| p.on_metadata(0, &delta, fx));
        }
    }

    pub fn leader(&self, topic: Topic) -> &Partition {
        &self.pairs[topic as usize].leader.partition
    }

    /// The leader's log.
    pub fn batches(&self, topic: Topic) -> &[Batch] {
        &self.pairs[topic as usize].leader.log
    }

    /// The records of the last batch, on both brokers.
    pub fn last_records(&mut self, topic: Topic) -> impl Iterator<Item = &mut KeyValue> {
        let Pair { leader, follower, .. } = &mut self.pairs[topic as usize];
        [leader, follower].into_iter().filter_map(|replica| replica.log.last_mut()).flat_map(|batch| &mut batch.records)
    }

    /// Records an event on the leader's node.
    pub fn record(&mut self, topic: Topic, event: Event) {
        record(&mut self.lines, self.pairs[topic as usize].leader.node, event);
    }

    pub fn record_on_follower(&mut self, topic: Topic, event: Event) {
        record(&mut self.lines, self.pairs[topic as usize].follower.node, event);
    }

    /// Runs a step of the leader that appends nothing.
    pub fn step<T>(&mut self, topic: Topic, step: impl FnOnce(&mut Partition, &mut Effects) -> T) -> T {
        self.pairs[topic as usize].leader.step(&mut self.lines, &[], step)
    }

    /// Offers a batch to the leader. Returns the offset after it.
    pub fn append(&mut self, topic: Topic, batch: Batch, permit: Option<Permit>) -> Result<i64, ResponseError> {
        let (header, marker) = (batch.header, batch.marker);
        let produced = self.pairs[topic as usize].leader.step(&mut self.lines, &[batch], |p, fx| match marker {
            Some(marker) => p.on_marker(0, 0, &marker, &header, fx),
            None => p.on_produce(0, 0, 1, &header, BatchSender::with_permit(permit.as_ref()), fx),
        });
        Ok(produced?.end)
    }

    /// The follower fetches until it has the leader's log. Returns the high watermark.
    pub fn replicate(&mut self, topic: Topic) -> i64 {
        let pair = &mut self.pairs[topic as usize];
        while pair.parked.is_none_or(|(sent, _)| sent.fetch_offset < pair.leader.partition.log_end()) {
            pair.fetch(&mut self.lines);
        }
        pair.leader.partition.high_watermark()
    }

    /// The follower gets the leader's records. It does not fetch again, so they are not committed.
    pub fn copy(&mut self, topic: Topic) {
        let pair = &mut self.pairs[topic as usize];
        while pair.parked.is_none() {
            pair.fetch(&mut self.lines);
        }
        pair.respond(&mut self.lines);
    }

    /// The aborted transactions in the leader's log that overlap these offsets.
    pub fn aborted(&self, topic: Topic, from: i64, below: i64) -> Vec<AbortedTransaction> {
        let (mut producers, mut aborted) = (ProducerStates::default(), Vec::new());
        for Batch { header, marker, .. } in self.batches(topic) {
            aborted.extend(marker.filter(|marker| !marker.commit).and_then(|_| producers.aborted_by(header)));
            producers.append(header);
        }
        aborted.retain(|txn| txn.last_offset >= from && txn.first_offset < below);
        aborted
    }
}
