//! The messages to and from Kafka's coordinator. `Broker.java` has the other side.

use std::fmt;

use anyhow::{Context as _, bail};
use bellwether_core::{MarkerSource, TransactionMarker};
use bellwether_trace::{Producer, TxnError, TxnPartition, TxnPhase, TxnState};
use bellwether_wire::coordinator::{TransactionRecord, TransactionValue};
use bellwether_wire::{ResponseError, batch};
use bytes::{Buf as _, BufMut as _, Bytes};

use super::{IDS, Run, TIMEOUT_MS, TOPICS, partition_name};
use crate::fields;
use crate::outcome::Judge;

pub const NO_PRODUCER: Producer = Producer { id: -1, epoch: -1 };

/// A request to the coordinator.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    /// An index into [`IDS`].
    pub id: usize,
    pub producer: Producer,
    /// It has a version from before KIP-890.
    pub older: bool,
    pub api: Api,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Api {
    Init,
    Add(usize),
    Verify(usize),
    End { commit: bool },
}

impl Api {
    pub fn name(self) -> &'static str {
        match self {
            Api::Init => "InitProducerId",
            Api::Add(_) => "AddPartitionsToTxn",
            Api::Verify(_) => "a verification",
            Api::End { .. } => "EndTxn",
        }
    }
}

/// The producer is [`NO_PRODUCER`] in a response that has none.
pub type Response = Result<Producer, ResponseError>;

#[derive(Clone, Copy)]
pub enum Input<'a> {
    Version(i16),
    Elect(i32),
    Resign(i32),
    /// The oldest load that is scheduled reads these records, at these offsets.
    Load {
        end: i64,
        records: &'a [(usize, Record)],
    },
    Timers,
    /// The result of the oldest write that waits.
    Written(Option<ResponseError>),
    /// The response to a request with markers. Without any, the connection was lost.
    Marked(i32, &'a [(Marker, Option<ResponseError>)]),
    Request(u64, Request),
}

/// A record of `__transaction_state`.
#[derive(Clone, Debug)]
pub struct Record {
    pub id: usize,
    pub key: Bytes,
    pub value: Option<Bytes>,
    pub txn: Option<Txn>,
}

/// A transactional id, in a record or in memory.
#[derive(Clone)]
pub struct Txn {
    pub state: TxnState,
    pub previous_id: i64,
    pub last_epoch: i16,
    pub timeout_ms: i32,
    pub started_ms: i64,
    pub updated_ms: i64,
    pub client_version: i16,
    /// A change waits for its record, or for markers.
    pub pending: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct Marker {
    /// The number of its WriteTxnMarkers.
    pub request: i32,
    pub partition: usize,
    pub content: TransactionMarker,
}

/// What Kafka has done in a step, and its state afterwards.
#[derive(Default)]
pub struct Output {
    /// The coordinator epoch of `cache`, or -1.
    pub epoch: i32,
    pub cache: [Option<Txn>; IDS.len()],
    pub response: Option<(u64, Response)>,
    /// The batch that the log has refused, and those that it has taken afterwards.
    pub refused: Vec<Record>,
    pub batches: Vec<Vec<Record>>,
    pub markers: Vec<Marker>,
}

/// Which coordinator takes a step.
#[derive(Clone, Copy)]
pub enum Broker {
    Serving { unused_id: i64, refuses_write: bool },
    Spare,
}

impl Broker {
    pub fn call(self, run: &mut Run, input: Input) -> anyhow::Result<Output> {
        let (broker, unused_id, refuses_write) = match self {
            Broker::Serving { unused_id, refuses_write } => (b'C', unused_id, refuses_write),
            Broker::Spare => (b'S', 0, false),
        };
        let mut message = [&[broker][..], &unused_id.to_be_bytes(), &[refuses_write.into()]].concat();
        input.encode(&mut message);
        let mut reply = run.call(&message)?;
        if let Some((kind, detail)) = fields::text(&mut reply)?.split_once('\n') {
            run.has_thrown = true;
            run.outcome.fail(Judge::Thrown, kind, || detail.into());
        }
        Output::decode(&mut reply)
    }
}

impl Input<'_> {
    fn encode(self, message: &mut Vec<u8>) {
        let mut begin = |step: u8, number: &[u8]| message.extend([step].iter().chain(number));
        let code = |error: Option<ResponseError>| error.map_or(0, |error| error.code());
        match self {
            Input::Version(version) => begin(b'V', &version.to_be_bytes()),
            Input::Elect(epoch) => begin(b'E', &epoch.to_be_bytes()),
            Input::Resign(epoch) => begin(b'R', &epoch.to_be_bytes()),
            Input::Timers => begin(b'T', &[]),
            Input::Written(error) => begin(b'W', &code(error).to_be_bytes()),
            Input::Load { end, records } => {
                begin(b'L', &end.to_be_bytes());
                for (offset, Record { key, value, .. }) in records {
                    let batch = batch::build(&[(Some(key.clone()), value.clone(), 0)], -1, -1, -1);
                    fields::put(message, [&(*offset as i64).to_be_bytes(), &batch[8..]].concat());
                }
            }
            Input::Marked(request, results) => {
                begin(b'M', &request.to_be_bytes());
                for (marker, error) in results {
                    message.put_i64(marker.content.producer.id);
                    message.put_i16(code(*error));
                }
            }
            Input::Request(token, Request { id, producer, older, api }) => {
                begin(b'Q', &token.to_be_bytes());
                let (api, argument) = match api {
                    Api::Init => (b'I', TIMEOUT_MS),
                    Api::Add(partition) => (b'A', partition as i32),
                    Api::Verify(partition) => (b'V', partition as i32),
                    Api::End { commit } => (b'E', commit.into()),
                };
                message.put_u8(id as u8);
                message.put_i64(producer.id);
                message.put_i16(producer.epoch);
                message.extend([older.into(), api]);
                message.put_i32(argument);
            }
        }
    }
}

impl Output {
    fn decode(reply: &mut Bytes) -> anyhow::Result<Output> {
        let mut output = Output { epoch: reply.try_get_i32()?, ..Output::default() };
        for txn in &mut output.cache {
            *txn = flag(reply)?.then(|| Txn::in_memory(reply)).transpose()?;
        }
        while reply.has_remaining() {
            match reply.get_u8() {
                b'R' => output.response = Some((reply.try_get_u64()?, result(reply)?.and(Ok(producer(reply)?)))),
                b'F' => output.refused = records(reply)?,
                b'W' => output.batches.push(records(reply)?),
                b'M' => output.markers.push(output.marker(reply)?),
                other => bail!("the driver has sent the output {other}"),
            }
        }
        Ok(output)
    }

    fn marker(&self, reply: &mut Bytes) -> anyhow::Result<Marker> {
        let (request, partition, producer) = (reply.try_get_i32()?, reply.try_get_u8()?.into(), producer(reply)?);
        let (coordinator_epoch, commit) = (reply.try_get_i32()?, flag(reply)?);
        let raised = match reply.try_get_i16()? {
            // Before KIP-1228, only the coordinator's state says which protocol a marker belongs to.
            -1 => self.cache.iter().flatten().any(|txn| txn.state.producer == producer && txn.client_version >= 2),
            version => version >= 2,
        };
        let source = if raised { MarkerSource::Coordinator } else { MarkerSource::OlderProtocol };
        Ok(Marker { request, partition, content: TransactionMarker { producer, coordinator_epoch, commit, source } })
    }
}

impl Record {
    pub fn decode(key: Bytes, value: Option<Bytes>) -> anyhow::Result<Record> {
        let TransactionRecord::State { id, value: decoded } = TransactionRecord::decode(&key, value.as_ref())? else {
            bail!("a coordinator has written a record of an unknown type")
        };
        let id = IDS.iter().position(|known| *known == id).context("a record has an unknown transactional id")?;
        Ok(Record { id, key, value, txn: decoded.map(Txn::in_record).transpose()? })
    }

    /// Rewrites the producer epoch, which follows the version and the producer id.
    pub fn set_epoch(&mut self, epoch: i16) {
        self.value = self.value.take().map(|value| [&value[..10], &epoch.to_be_bytes(), &value[12..]].concat().into());
    }
}

impl Txn {
    pub fn is_prepared(&self) -> bool {
        matches!(self.state.phase, TxnPhase::PrepareCommit | TxnPhase::PrepareAbort)
    }

    /// Whether an EndTxn has the epoch of a retry with KIP-890, although the last decision was made without KIP-890.
    pub fn is_false_retry(&self, request: Request) -> bool {
        let before = Producer { epoch: self.state.producer.epoch - 1, ..self.state.producer };
        let is_end = matches!(request.api, Api::End { .. });
        is_end && !request.older && self.client_version < 2 && request.producer == before
    }

    /// The fields that differ, by Kafka's names.
    pub fn differences(&self, other: &Txn) -> impl Iterator<Item = &'static str> + use<> {
        let fields = [
            ("state", self.state.phase == other.state.phase),
            ("producerId", self.state.producer.id == other.state.producer.id),
            ("producerEpoch", self.state.producer.epoch == other.state.producer.epoch),
            ("topicPartitions", self.state.partitions == other.state.partitions),
            ("nextProducerId", self.state.next_id == other.state.next_id),
            ("prevProducerId", self.previous_id == other.previous_id),
            ("lastProducerEpoch", self.last_epoch == other.last_epoch),
            ("txnTimeoutMs", self.timeout_ms == other.timeout_ms),
            ("txnStartTimestamp", self.started_ms == other.started_ms),
            ("txnLastUpdateTimestamp", self.updated_ms == other.updated_ms),
            ("clientTransactionVersion", self.client_version == other.client_version),
            ("pendingState", self.pending == other.pending),
        ];
        fields.into_iter().filter(|(_, same)| !same).map(|(name, _)| name)
    }

    fn in_memory(reply: &mut Bytes) -> anyhow::Result<Txn> {
        let (producer, status, set) = (producer(reply)?, reply.try_get_i8()?, reply.try_get_u8()?);
        let partitions = (0..TOPICS.len()).filter(|partition| set & (1 << partition) != 0).map(partition_name);
        let previous_id = reply.try_get_i64()?;
        let state = state(producer, status, partitions.collect(), reply.try_get_i64()?)?;
        let last_epoch = reply.try_get_i16()?;
        Ok(Txn {
            state: TxnState { previous_epoch: (last_epoch >= 0).then_some(last_epoch), ..state },
            previous_id: replaced(previous_id, producer),
            last_epoch,
            timeout_ms: reply.try_get_i32()?,
            started_ms: reply.try_get_i64()?,
            updated_ms: reply.try_get_i64()?,
            client_version: reply.try_get_i16()?,
            pending: flag(reply)?,
        })
    }

    fn in_record(value: TransactionValue) -> anyhow::Result<Txn> {
        let TransactionValue { timeout_ms, started_ms, updated_ms, client_version, .. } = value;
        let producer = Producer { id: value.producer_id, epoch: value.producer_epoch };
        let partitions = value.partitions.iter().flatten().flat_map(|topic| {
            topic.partitions.iter().map(|partition| TxnPartition { topic: topic.topic.clone(), partition: *partition })
        });
        let state = state(producer, value.status, partitions.collect(), value.next_producer_id)?;
        let (previous_id, last_epoch) = (replaced(value.previous_producer_id, producer), -1);
        Ok(Txn { state, previous_id, last_epoch, timeout_ms, started_ms, updated_ms, client_version, pending: false })
    }
}

impl fmt::Debug for Txn {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let TxnState { producer: Producer { id, epoch }, phase, partitions, next_id, .. } = &self.state;
        let Txn { previous_id, last_epoch, started_ms, updated_ms, client_version, .. } = self;
        let topics: Vec<_> = partitions.iter().map(|partition| &partition.topic).collect();
        write!(f, "{phase:?} {topics:?} of {id} (previous {previous_id}, next {}) ", next_id.unwrap_or(-1))?;
        write!(f, "in epoch {epoch} (last {last_epoch}), version {client_version}, times {started_ms}..{updated_ms}")
    }
}

/// Kafka sets the previous producer id at every change, also to the current one.
fn replaced(previous_id: i64, current: Producer) -> i64 {
    if previous_id == current.id { -1 } else { previous_id }
}

fn state(producer: Producer, status: i8, partitions: Vec<TxnPartition>, next_id: i64) -> anyhow::Result<TxnState> {
    use TxnPhase::*;
    let phases = [Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort];
    let phase = *phases.get(status as usize).with_context(|| format!("a transaction has the state {status}"))?;
    let mut state = TxnState { producer, phase, partitions, ..TxnState::default() };
    state.partitions.sort();
    state.next_id = (next_id >= 0).then_some(next_id);
    Ok(state)
}

/// A batch, and the previous epoch that Kafka will have in memory once it is committed.
fn records(reply: &mut Bytes) -> anyhow::Result<Vec<Record>> {
    let bytes = fields::bytes(reply)?;
    let records = batch::records(&batch::Batch { header: batch::validate(&bytes)?, bytes })?;
    let records = records.into_iter().map(|record| Record::decode(record.key.unwrap_or_default(), record.value));
    let (mut records, last_epoch) = (records.collect::<anyhow::Result<Vec<_>>>()?, reply.try_get_i16()?);
    for txn in records.iter_mut().flat_map(|record| &mut record.txn) {
        txn.state.previous_epoch = (last_epoch >= 0).then_some(last_epoch);
    }
    Ok(records)
}

fn producer(reply: &mut Bytes) -> anyhow::Result<Producer> {
    Ok(Producer { id: reply.try_get_i64()?, epoch: reply.try_get_i16()? })
}

pub fn flag(reply: &mut Bytes) -> anyhow::Result<bool> {
    Ok(reply.try_get_u8()? != 0)
}

/// Reads an error code.
pub fn result(reply: &mut Bytes) -> anyhow::Result<Result<(), ResponseError>> {
    Ok(ResponseError::try_from_code(reply.try_get_i16()?).map_or(Ok(()), Err))
}

/// Whether a client sends the same request again after this error.
pub fn is_retriable(error: ResponseError) -> bool {
    use ResponseError::*;
    matches!(error, ConcurrentTransactions | NotCoordinator | CoordinatorLoadInProgress | CoordinatorNotAvailable)
}

/// An error as a trace has it.
pub fn refusal(error: ResponseError) -> Option<TxnError> {
    match error {
        ResponseError::InvalidProducerIdMapping => Some(TxnError::InvalidProducerIdMapping),
        ResponseError::ProducerFenced => Some(TxnError::ProducerFenced),
        ResponseError::InvalidProducerEpoch => Some(TxnError::InvalidProducerEpoch),
        ResponseError::InvalidTxnState => Some(TxnError::InvalidTxnState),
        ResponseError::TransactionCoordinatorFenced => Some(TxnError::TransactionCoordinatorFenced),
        _ => None,
    }
}
