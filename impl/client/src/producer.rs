//! The producer. It has one sender per partition, each with its own sequence, so that a failure affects only one
//! partition.
//!
//! A sender has up to `in_flight` requests in flight. If one fails with a retriable error, the sender waits for the
//! responses to the later ones. It then resends all failed batches one by one, in order and with the same sequences, as
//! Kafka's producer does (KIP-98). If a batch is given up, it is unknown whether its sequence reached the broker, so
//! the sender continues with a new producer id.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time::{self, Instant};
use bellwether_wire::batch::{self, Record};
use bellwether_wire::compression::Codec;
use bellwether_wire::messages::ApiKey;
use bellwether_wire::{ResponseError, ResponseKind, Uuid};
use bytes::Bytes;
use tokio::sync::{mpsc, oneshot};

use super::connection::{Connection, Reply};
use super::produce::{self, Acks, Remarks};
use super::request::metadata_of;
use super::{ANY_VERSION, Client, ClientError, Leader};

/// The timestamp of a record that gets the time of its first attempt.
const UNSTAMPED: i64 = -1;

/// The configuration of a producer.
#[derive(Clone, Debug)]
pub struct ProducerConfig {
    /// `acks`.
    pub acks: Acks,
    /// `enable.idempotence`; requires [`Acks::All`] and at most five requests in flight, as in Kafka.
    pub idempotent: bool,
    /// `max.in.flight.requests.per.connection`, but per partition; at least 1.
    pub in_flight: usize,
    /// How long a broker may take to respond; also sent in the request.
    pub request_timeout: Duration,
    /// How long a batch is retried before it is given up.
    pub delivery_timeout: Duration,
    /// Pause before batches are resent.
    pub retry_backoff: Duration,
    /// Sends every n-th batch twice in a row, as if the response had been lost; 0 for never. Both requests must get the
    /// same response, so this is for idempotent producers.
    pub repeat_every: u32,
}

impl ProducerConfig {
    /// acks=all, idempotent, five in flight: Kafka's defaults, with timeouts for tests.
    pub fn idempotent() -> ProducerConfig {
        ProducerConfig {
            acks: Acks::All,
            idempotent: true,
            in_flight: 5,
            request_timeout: Duration::from_secs(5),
            delivery_timeout: Duration::from_secs(30),
            retry_backoff: Duration::from_millis(20),
            repeat_every: 0,
        }
    }

    /// Without idempotence.
    pub fn plain(acks: Acks) -> ProducerConfig {
        ProducerConfig { acks, idempotent: false, ..ProducerConfig::idempotent() }
    }
}

/// An acknowledged batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Delivered {
    /// The offset of its first record, if the broker returned one.
    pub base_offset: Option<i64>,
    /// How many times it was sent.
    pub attempts: u32,
    /// The id of the topic that has the batch; all zeros if the cluster does not report it.
    pub topic_id: Uuid,
}

/// The pending outcome of a send.
#[derive(Debug)]
pub struct Delivery(oneshot::Receiver<Outcome>);

/// The outcome of a send, and what the last response has said besides.
type Outcome = (Result<Delivered, ClientError>, Remarks);

impl Delivery {
    /// Waits for the outcome. After an error, the records may still be in the log.
    pub async fn outcome(self) -> Result<Delivered, ClientError> {
        self.outcome_and_remarks().await.0
    }

    pub(super) async fn outcome_and_remarks(self) -> Outcome {
        let dropped = |_| (Err(ClientError::Abandoned("the producer was dropped".into())), Remarks::default());
        self.0.await.unwrap_or_else(dropped)
    }
}

/// A producer. Dropping it abandons the batches in flight.
pub struct Producer {
    client: Client,
    config: ProducerConfig,
    codec: Codec,
    retries: Option<u32>,
    creates_topics: bool,
    partitions: BTreeMap<(String, i32), SenderHandle>,
}

struct SenderHandle {
    queue: mpsc::Sender<Box<Batch>>,
    task: JoinHandle<()>,
    batches: u32,
}

impl Drop for Producer {
    fn drop(&mut self) {
        for handle in self.partitions.values() {
            handle.task.abort();
        }
    }
}

struct Batch {
    records: Vec<Record>,
    done: oneshot::Sender<Outcome>,
    remarks: Remarks,
    deadline: Instant,
    attempts: u32,
    /// The encoded batch with its sequence, set on the first attempt.
    bytes: Option<Bytes>,
    /// Whether to send it twice.
    repeat: bool,
}

impl Batch {
    fn finish(self, outcome: Result<Delivered, ClientError>) {
        // The caller may have dropped its `Delivery`.
        let _ = self.done.send((outcome, self.remarks));
    }
}

impl Producer {
    /// Creates a producer for this cluster.
    pub fn new(client: &Client, config: ProducerConfig) -> Producer {
        Producer {
            client: client.clone(),
            config,
            codec: Codec::None,
            retries: None,
            creates_topics: false,
            partitions: BTreeMap::new(),
        }
    }

    /// Makes it compress its batches, give one up after this many retries, and let the broker create a deleted topic again.
    pub(super) fn like_kafkas(mut self, codec: Codec, retries: u32) -> Producer {
        (self.codec, self.retries, self.creates_topics) = (codec, Some(retries), true);
        self
    }

    /// Sends records as one batch, after earlier ones to the same partition. Returns as soon as the partition's queue
    /// has room.
    pub async fn send(&mut self, topic: &str, partition: i32, values: Vec<Bytes>) -> Delivery {
        let record =
            |value| Record { offset: 0, timestamp: UNSTAMPED, key: None, value: Some(value), headers: Vec::new() };
        let deadline = time::now() + self.config.delivery_timeout;
        self.send_records(topic, partition, values.into_iter().map(record).collect(), deadline).await
    }

    /// Like [`Producer::send`], for whole records, which are retried until `deadline`.
    pub(super) async fn send_records(
        &mut self,
        topic: &str,
        partition: i32,
        records: Vec<Record>,
        deadline: Instant,
    ) -> Delivery {
        let (done, receiver) = oneshot::channel();
        let handle = self.partitions.entry((topic.to_owned(), partition)).or_insert_with(|| {
            let (sender, receiver) = mpsc::channel(self.config.in_flight.max(1));
            let partition_sender = PartitionSender {
                client: self.client.clone(),
                config: self.config.clone(),
                codec: self.codec,
                retries: self.retries,
                creates_topics: self.creates_topics,
                topic: topic.to_owned(),
                partition,
                topic_id: None,
                id: None,
                sequence: 0,
                known: false,
                waiting: VecDeque::new(),
                flying: VecDeque::new(),
                connection: None,
            };
            SenderHandle { queue: sender, task: partition_sender.spawn(receiver), batches: 0 }
        });
        handle.batches = handle.batches.wrapping_add(1);
        let repeat = self.config.repeat_every != 0 && handle.batches.is_multiple_of(self.config.repeat_every);
        let batch = Batch { records, done, remarks: Remarks::default(), deadline, attempts: 0, bytes: None, repeat };
        // A partition's sender only ends with its producer. If it has ended, dropping `done` reports that to the
        // receiver.
        let _ = handle.queue.send(Box::new(batch)).await;
        Delivery(receiver)
    }
}

/// A batch in flight with its pending responses: one, or two if it was sent twice.
struct Flight {
    batch: Box<Batch>,
    replies: VecDeque<Reply>,
    /// The response to the first of two requests.
    first: Option<Result<ResponseKind, ClientError>>,
}

/// A batch that was not acknowledged, and its error.
type Failed = (Box<Batch>, ClientError);

struct PartitionSender {
    client: Client,
    config: ProducerConfig,
    codec: Codec,
    /// How often a batch may be sent again. With None, only its deadline ends the retries.
    retries: Option<u32>,
    creates_topics: bool,
    topic: String,
    partition: i32,
    /// The id of the topic that batches were sent to. Batches that may be in its log are never sent to a new topic with
    /// the same name.
    topic_id: Option<Uuid>,
    /// Producer id and epoch, if idempotent and already requested.
    id: Option<(i64, i16)>,
    sequence: i32,
    /// Whether a batch with this producer id has been acknowledged.
    known: bool,
    waiting: VecDeque<Box<Batch>>,
    flying: VecDeque<Flight>,
    /// The connection used for the batches in flight.
    connection: Option<Arc<Connection>>,
}

impl PartitionSender {
    /// Not async, so that the task is compiled only in this crate.
    fn spawn(self, queue: mpsc::Receiver<Box<Batch>>) -> JoinHandle<()> {
        task::spawn(self.run(queue))
    }

    async fn run(mut self, mut queue: mpsc::Receiver<Box<Batch>>) {
        let mut open = true;
        while open || !self.waiting.is_empty() || !self.flying.is_empty() {
            if self.flying.len() < self.in_flight()
                && let Some(batch) = self.waiting.pop_front()
            {
                if let Err(failed) = self.transmit(batch).await {
                    self.recover(None, Some(failed)).await;
                }
                continue;
            }
            let room = open && self.waiting.is_empty() && self.flying.len() < self.in_flight();
            tokio::select! {
                biased;
                response = Self::first_response(&mut self.flying, self.config.request_timeout), if !self.flying.is_empty() => {
                    if let Some((batch, outcome)) = response
                        && let Err(failed) = self.settle(batch, outcome)
                    {
                        self.recover(Some(failed), None).await;
                    }
                }
                batch = queue.recv(), if room => match batch {
                    Some(batch) => self.waiting.push_back(batch),
                    None => open = false,
                },
            }
        }
    }

    /// The number of requests allowed in flight. An idempotent producer has only one in flight in two cases.
    ///
    /// The first batch of a producer id goes alone. A log with records accepts any first sequence from an unknown
    /// producer, so if the first batch were rejected, the second could be accepted in its place.
    ///
    /// A resent batch also goes alone (`RecordAccumulator.shouldStopDrainBatchesForPartition`). It may already be in
    /// the log, and the broker remembers only the producer's last five batches.
    fn in_flight(&self) -> usize {
        let again = self.flying.front().is_some_and(|flight| flight.batch.attempts > 1);
        if self.config.idempotent && (!self.known || again) { 1 } else { self.config.in_flight.max(1) }
    }

    /// Waits for the response to the oldest batch in flight. The batch stays queued until then, so that a select may
    /// drop this future.
    async fn first_response(
        flying: &mut VecDeque<Flight>,
        timeout: Duration,
    ) -> Option<(Box<Batch>, Result<ResponseKind, ClientError>)> {
        let flight = flying.front_mut()?;
        while let Some(reply) = flight.replies.front_mut() {
            let outcome = reply.within(timeout).await;
            flight.replies.pop_front();
            flight.first = Some(match flight.first.take() {
                Some(first) => Self::both(first, outcome),
                None => outcome,
            });
        }
        let flight = flying.pop_front()?;
        let none = || Err(ClientError::Incomplete("Produce".into()));
        Some((flight.batch, flight.first.unwrap_or_else(none)))
    }

    /// Combines the responses to a batch that was sent twice, preferring an error. If both succeeded, they must have
    /// the same offset.
    fn both(
        first: Result<ResponseKind, ClientError>,
        second: Result<ResponseKind, ClientError>,
    ) -> Result<ResponseKind, ClientError> {
        let code_and_offset = |response: &ResponseKind| match response {
            ResponseKind::Produce(response) => {
                let mut partitions = response.responses.iter().flat_map(|topic| &topic.partition_responses);
                partitions.next().map(|partition| (partition.error_code, partition.base_offset))
            }
            _ => None,
        };
        let (first, second) = (first?, second?);
        match (code_and_offset(&first), code_and_offset(&second)) {
            (Some((0, one)), Some((0, other))) if one != other => Err(ClientError::Twice { first: one, second: other }),
            (Some((0, _)), Some(_)) => Ok(second),
            _ => Ok(first),
        }
    }

    /// Sends a batch, assigning its sequence on the first attempt.
    async fn transmit(&mut self, mut batch: Box<Batch>) -> Result<(), Failed> {
        let Leader { connection, topic_id, .. } = match self.client.leader(&self.topic, self.partition).await {
            Ok(leader) => leader,
            Err(error) => return Err((batch, error)),
        };
        let replaced = self.topic_id.is_some_and(|known| known != topic_id);
        let moved = replaced || !self.connection.as_ref().is_some_and(|at| Arc::ptr_eq(at, &connection));
        // Batches in flight on another connection may still fail, and must not be overtaken.
        if !self.flying.is_empty() && moved {
            let why = "the leader moved while earlier batches were in flight".to_owned();
            return Err((batch, ClientError::Connection { address: connection.address().to_owned(), why }));
        }
        if replaced {
            if batch.attempts > 0 {
                return Err((batch, ClientError::Replaced(self.topic.clone())));
            }
            (self.id, self.known, batch.bytes) = (None, false, None);
        }
        self.topic_id = Some(topic_id);
        let bytes = match &batch.bytes {
            Some(bytes) => bytes.clone(),
            None => match self.encode(&mut batch.records).await {
                Ok(bytes) => batch.bytes.insert(bytes).clone(),
                Err(error) => return Err((batch, error)),
            },
        };
        let config = &self.config;
        let topic = (&*self.topic, topic_id);
        let request = produce::request(topic, self.partition, config.acks, config.request_timeout, bytes);
        self.connection = Some(connection.clone());
        batch.attempts += 1;
        let version = match connection.negotiate(ApiKey::Produce, ANY_VERSION) {
            Ok(version) => version,
            Err(error) => return Err((batch, error)),
        };
        if self.config.acks == Acks::Zero {
            return match connection.send_without_response(version, request.into()) {
                Ok(()) => {
                    let attempts = batch.attempts;
                    batch.finish(Ok(Delivered { base_offset: None, attempts, topic_id }));
                    Ok(())
                }
                Err(error) => Err((batch, error)),
            };
        }
        let mut replies = VecDeque::new();
        for _ in 0..if batch.repeat { 2 } else { 1 } {
            match connection.send(version, request.clone().into()) {
                Ok(reply) => replies.push_back(reply),
                Err(error) => return Err((batch, error)),
            }
        }
        self.flying.push_back(Flight { batch, replies, first: None });
        Ok(())
    }

    async fn encode(&mut self, records: &mut [Record]) -> Result<Bytes, ClientError> {
        let (id, epoch, sequence) = match self.id {
            _ if !self.config.idempotent => (batch::NO_PRODUCER_ID, -1, -1),
            Some((id, epoch)) => (id, epoch, self.sequence),
            None => {
                let (id, epoch) = self.client.init_producer_id().await?;
                self.id = Some((id, epoch));
                self.sequence = 0;
                (id, epoch, 0)
            }
        };
        let now = i64::try_from(time::wall().as_millis()).unwrap_or(i64::MAX);
        records.iter_mut().filter(|record| record.timestamp == UNSTAMPED).for_each(|record| record.timestamp = now);
        let bytes = batch::build_compressed(records, self.codec, (id, epoch, sequence))?;
        // Sequences wrap to 0 after i32::MAX, as in DefaultRecordBatch.incrementSequence.
        let next = (i64::from(sequence) + records.len() as i64) & i64::from(i32::MAX);
        self.sequence = i32::try_from(next).unwrap_or(0);
        Ok(bytes)
    }

    /// Reports a success to the caller of `send`. Returns the batch if it failed.
    fn settle(&mut self, mut batch: Box<Batch>, response: Result<ResponseKind, ClientError>) -> Result<(), Failed> {
        batch.remarks = response.as_ref().map(Remarks::of).unwrap_or_default();
        let outcome = response.and_then(|response| produce::outcome(response, &self.topic, self.partition));
        let base_offset = match outcome {
            Ok(base_offset) => base_offset,
            Err(error) => return Err((batch, error)),
        };
        self.known = true;
        let (topic_id, attempts) = (self.topic_id.unwrap_or_default(), batch.attempts);
        batch.finish(Ok(Delivered { base_offset, attempts, topic_id }));
        Ok(())
    }

    /// After a failure, waits for all batches in flight, then requeues the failed batches in sequence order. First
    /// comes `oldest`, whose response has arrived, then the batches that were in flight behind it, and last `newest`,
    /// which could not be sent.
    async fn recover(&mut self, oldest: Option<Failed>, newest: Option<Failed>) {
        let mut failed = Vec::from_iter(oldest);
        while let Some((batch, response)) = Self::first_response(&mut self.flying, self.config.request_timeout).await {
            failed.extend(self.settle(batch, response).err());
        }
        failed.extend(newest);
        let now = time::now();
        let mut retried = VecDeque::new();
        let mut given_up: Option<ClientError> = None;
        for (index, (batch, error)) in failed.into_iter().enumerate() {
            // A sequence gap: the preceding batch failed and is resent first.
            let gap = self.config.idempotent
                && index > 0
                && error.broker_error() == Some(ResponseError::OutOfOrderSequenceNumber);
            let may_retry = now < batch.deadline && self.retries.is_none_or(|retries| batch.attempts <= retries);
            if given_up.is_none() && (error.is_retriable() || gap) && may_retry {
                retried.push_back(batch);
                continue;
            }
            if self.config.idempotent && given_up.is_none() {
                given_up = Some(error.clone());
            }
            batch.finish(Err(error));
        }
        if let Some(error) = given_up {
            self.abandon_producer_id(&mut retried, &error);
        }
        retried.append(&mut self.waiting);
        self.waiting = retried;
        let request = metadata_of(&[&self.topic]).with_allow_auto_topic_creation(self.creates_topics);
        // An error is ignored: the next attempt shows whether the refresh helped.
        let _ = self.client.refresh_with(request).await;
        // A few retries must span the election of a leader, so their pauses grow, as with Kafka's backoff.
        let attempts = self.waiting.front().filter(|_| self.retries.is_some()).map_or(0, |batch| batch.attempts);
        time::sleep(self.config.retry_backoff * (1 << (attempts.clamp(1, 4) - 1))).await;
    }

    /// Abandons a sequence. Batches already sent with this producer id may or may not be in the log, and are given up
    /// too; unsent batches continue with a new id.
    fn abandon_producer_id(&mut self, retried: &mut VecDeque<Box<Batch>>, error: &ClientError) {
        self.id = None;
        self.known = false;
        let (sent, fresh) = retried.drain(..).chain(self.waiting.drain(..)).partition(|batch| batch.bytes.is_some());
        self.waiting = fresh;
        let sent: VecDeque<Box<Batch>> = sent;
        for batch in sent {
            batch.finish(Err(ClientError::Abandoned(error.to_string())));
        }
    }
}
