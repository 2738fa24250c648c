//! A partition that transactions write to. Kafka's log decides, its steps become events, and our core must agree.

use std::fmt::Debug;

use bellwether_core::{
    BatchSender, Effects, MarkerSource, Partition, PartitionDelta, Permit, Recovered, Rules, TransactionMarker,
    Verification,
};
use bellwether_model_tests::scenarios::record;
use bellwether_trace::{
    Event, MarkerOutcome, NodeId, PartitionState, Producer, ProducerBatch, TopicId, TopicPartition, TxnAppend, TxnAsk,
    TxnForget, TxnMarker,
};
use bellwether_wire::{ResponseError, batch};
use bytes::{Buf as _, BufMut as _};

use super::client::Produce;
use super::kafka::{Request, flag, refusal, result};
use super::{Run, TOPICS};
use crate::fields;
use crate::outcome::Judge;

const NODE: NodeId = 1;
const CONTROLLER: NodeId = 100;

/// Kafka's response, unless the search itself has failed.
type Responded<T> = anyhow::Result<Result<T, ResponseError>>;

pub struct Leader {
    index: u8,
    tp: TopicPartition,
    end: i64,
    /// The number of records that `read_committed` cannot read.
    pub unstable: i64,
    /// None after the first difference.
    ours: Option<Partition>,
}

/// What lets a batch be appended.
#[derive(Clone, Copy)]
pub struct Guard {
    /// 0 if the coordinator need not be asked.
    pub number: u64,
    ours: Option<Permit>,
}

struct Appended {
    duplicate: bool,
    was_open: bool,
    /// The producer's epoch afterwards.
    epoch: i16,
}

impl Leader {
    pub fn new(run: &mut Run, index: usize, metadata_offset: i64) -> Leader {
        let (tp, topic) = (TopicPartition { topic: TopicId(20 + index as u128), partition: 0 }, TOPICS[index].into());
        let state =
            || PartitionState { leader: Some(NODE), isr: vec![NODE], replicas: vec![NODE], ..Default::default() };
        let (min_isr, log_end, high_watermark) = (1, 0, 0);
        let create = Event::Create { tp, topic, min_isr, unclean: false, elr: false, metadata_offset, state: state() };
        record(&mut run.lines, CONTROLLER, create);
        record(&mut run.lines, NODE, Event::Apply { tp, metadata_offset, state: state(), log_end, high_watermark });
        let (epochs, producers, brokers) = Default::default();
        let empty = Recovered { log_start: 0, log_end, high_watermark, epochs, producers };
        let mut ours = Partition::new(tp, NODE, empty, Rules::all());
        let delta = PartitionDelta { metadata_offset, state: state(), min_isr: 1, brokers };
        ours.on_metadata(0, &delta, &mut Effects::default());
        Leader { index: index as u8, tp, end: 0, unstable: 0, ours: Some(ours) }
    }

    /// The first half of a Produce.
    pub fn ask(&mut self, run: &mut Run, batch: Produce) -> Responded<Guard> {
        let Request { producer, older, .. } = batch.verification;
        let mut message = vec![b'V', self.index];
        message.put_i64(producer.id);
        message.put_i32(batch.sequence);
        message.put_i16(producer.epoch);
        message.put_u8((!older).into());
        let mut reply = run.call(&message)?;
        let number = match result(&mut reply)? {
            Ok(()) => Ok(reply.try_get_u64()?),
            Err(error) => Err(error),
        };
        if let Ok(guard @ 1..) = number {
            record(&mut run.lines, NODE, Event::TxnAsk(TxnAsk { tp: self.tp, producer, guard, older }));
        }
        let (now, how, mut ours) = (run.now, if older { Verification::Confirm } else { Verification::Add }, None);
        self.compare(run, "whether a record is verified", number.map(|number| number > 0), |partition, fx| {
            Ok(ours.insert(partition.ask(now, producer, Some(batch.sequence), how, fx)?).needs_verification())
        });
        Ok(number.map(|number| Guard { number, ours }))
    }

    /// The second half. Returns whether the batch is new.
    pub fn produce(&mut self, run: &mut Run, batch: Produce, guard: Guard) -> Responded<bool> {
        let (producer @ Producer { id, epoch }, sequence) = (batch.verification.producer, batch.sequence);
        let bytes = batch::build_transactional(&[(None, None, run.now)], id, epoch, sequence);
        let appended = self.append(run, producer, guard.number, -1, &bytes)?;
        if let Ok(Appended { duplicate: false, was_open, .. }) = appended {
            let guard = (!was_open && guard.number > 0).then_some(guard.number);
            let event = Event::TxnAppend(TxnAppend { tp: self.tp, producer, guard, unverified: false });
            self.trace(run, event, Some(ProducerBatch { id, epoch, base_sequence: sequence, last_sequence: sequence }));
        }
        let (is_new, header) = (appended.map(|appended| !appended.duplicate), batch::parse_header(&bytes)?);
        self.compare(run, "whether a record is appended", is_new, |partition, fx| {
            Ok(!partition.on_produce(0, 0, 1, &header, BatchSender::with_permit(guard.ours.as_ref()), fx)?.duplicate)
        });
        Ok(is_new)
    }

    pub fn mark(&mut self, run: &mut Run, marker: TransactionMarker) -> Responded<()> {
        let TransactionMarker { producer, coordinator_epoch, commit, source } = marker;
        let (tp, timestamp, raised, forced) = (self.tp, run.now, source == MarkerSource::Coordinator, false);
        let content = batch::Marker { commit, coordinator_epoch };
        let bytes = batch::build_marker(producer.id, producer.epoch, content, timestamp);
        let appended = self.append(run, producer, 0, if raised { 2 } else { 0 }, &bytes)?;
        let event =
            |outcome| Event::TxnMarker(TxnMarker { tp, producer, coordinator_epoch, commit, raised, forced, outcome });
        match appended.as_ref().map_err(|error| refusal(*error)) {
            Ok(&Appended { epoch, .. }) => self.trace(run, event(MarkerOutcome::Appends { epoch, timestamp }), None),
            Err(Some(error)) => record(&mut run.lines, NODE, event(MarkerOutcome::Refuses(error))),
            Err(None) => run.outcome.fail(Judge::Thrown, "at the append of a marker", || format!("{marker:?}")),
        }
        let (appended, header) = (appended.map(drop), batch::parse_header(&bytes)?);
        self.compare(run, "a marker", appended, |ours, fx| ours.on_marker(0, 0, &marker, &header, fx).map(drop));
        Ok(appended)
    }

    pub fn forget(&mut self, run: &mut Run) -> anyhow::Result<()> {
        let mut reply = run.call(&[b'F', self.index])?;
        let producers: Vec<i64> = std::iter::from_fn(|| reply.try_get_i64().ok()).collect();
        if !producers.is_empty() {
            record(&mut run.lines, NODE, Event::TxnForget(TxnForget { tp: self.tp, since: run.now }));
            record(&mut run.lines, NODE, Event::ForgetProducers { tp: self.tp, producers });
        }
        if let Some(ours) = &mut self.ours {
            ours.expire_producers(run.now, &mut Effects::default());
        }
        Ok(())
    }

    fn append(&mut self, run: &mut Run, by: Producer, guard: u64, version: i16, batch: &[u8]) -> Responded<Appended> {
        let mut message = vec![b'A', self.index];
        message.put_i64(by.id);
        message.put_i16(by.epoch);
        message.put_u64(guard);
        message.put_i16(version);
        fields::put(&mut message, batch);
        let reply = &mut run.call(&message)?;
        if let Err(error) = result(reply)? {
            return Ok(Err(error));
        }
        let appended = Appended { duplicate: flag(reply)?, was_open: flag(reply)?, epoch: reply.try_get_i16()? };
        self.unstable = reply.try_get_i64()?;
        Ok(Ok(appended))
    }

    /// Records an event, and the append that it announces.
    fn trace(&mut self, run: &mut Run, event: Event, producer: Option<ProducerBatch>) {
        let (tp, base_offset) = (self.tp, self.end);
        self.end += 1;
        let produce = Event::Produce { tp, leader_epoch: 0, base_offset, log_end: self.end, acks: 1, producer };
        for event in [event, produce, Event::HighWatermark { tp, high_watermark: self.end }] {
            record(&mut run.lines, NODE, event);
        }
    }

    fn compare<T: PartialEq + Debug>(
        &mut self,
        run: &mut Run,
        what: &str,
        kafka: Result<T, ResponseError>,
        step: impl FnOnce(&mut Partition, &mut Effects) -> Result<T, ResponseError>,
    ) {
        let Some(partition) = &mut self.ours else { return run.outcome.count("steps not compared", 1) };
        run.outcome.count("steps compared", 1);
        let ours = step(partition, &mut Effects::default());
        if ours != kafka {
            let detail = || format!("at offset {} of {}", self.end, TOPICS[usize::from(self.index)]);
            run.outcome.fail(Judge::Differs, format!("{what}: Kafka {kafka:?}, ours {ours:?}"), detail);
            self.ours = None;
        }
    }
}
