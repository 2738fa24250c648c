//! A producer for one topic, like Kafka's: it chooses partitions, collects records into batches, and writes the
//! partitions independently of each other. A [`Producer`] for each partition does the writing.
//!
//! Batches move only while its owner awaits [`TopicProducer::next_failures`], whose future may be dropped at any point.

mod delivery;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_wire::batch::{HEADER_LEN, Record};
use bellwether_wire::compression::Codec;
use futures_util::StreamExt as _;
use futures_util::future::LocalBoxFuture;
use futures_util::stream::FuturesUnordered;

use crate::retries::goes_on;
use crate::{Client, ClientError, Metadata, Producer, ProducerConfig, Topic, Warn, murmur2};
use delivery::Shared;

/// What a record needs besides its key, value and headers, at most (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const RECORD_OVERHEAD: usize = 21;

/// The settings of a [`TopicProducer`].
pub struct TopicProducerConfig {
    /// The acks, idempotence and timeouts. `in_flight` counts the requests to one broker.
    pub producer: ProducerConfig,
    /// `retries`. Only a request that was sent counts.
    pub retries: u32,
    /// `compression.type`.
    pub codec: Codec,
    /// `partitioner.class`.
    pub partitioner: Partitioner,
    /// `batch.size`.
    pub batch_size: usize,
    /// `max.request.size`.
    pub max_request_size: usize,
    /// `buffer.memory`.
    pub buffer_memory: usize,
    /// `max.block.ms`: how long a record waits for the topic's metadata.
    pub max_block: Duration,
    /// `metadata.max.age.ms`.
    pub max_age: Duration,
    /// Gets its warnings.
    pub warn: Warn,
}

/// How a record gets its partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Partitioner {
    /// By the hash of its key, and like `Sticky` if it has none.
    ByKey,
    /// A batch's worth of records goes to one random partition (KIP-794).
    Sticky,
    /// The partitions take turns.
    RoundRobin,
}

/// Why records may not have been written.
#[derive(Debug)]
pub enum SendError {
    /// A request has failed. If the broker has explained that, this has its message.
    Client(ClientError, Option<String>),
    /// The topic was not in the metadata within `max.block.ms`.
    NoMetadata,
    /// The record needs this many bytes, which is more than the largest request.
    TooLarge(usize),
    /// The delivery timeout of a batch for this partition has passed.
    Expired(i32),
}

/// Records that may not have been written.
#[derive(Debug)]
pub struct Unsent {
    /// The records, in order.
    pub records: Vec<Record>,
    /// The reason.
    pub error: SendError,
}

/// Records that will be sent together.
struct OpenBatch {
    records: Vec<Record>,
    /// Its size when encoded, at most.
    size: usize,
    deadline: Instant,
}

impl OpenBatch {
    /// The memory that it takes, roughly.
    fn memory(&self) -> usize {
        self.size + self.records.len() * size_of::<Record>()
    }
}

/// The batches of a partition, which are written one at a time.
struct Queue {
    waiting: VecDeque<OpenBatch>,
    /// None while it writes a batch.
    producer: Option<Producer>,
}

/// A batch that was written or given up.
struct Finished {
    partition: i32,
    producer: Producer,
    memory: usize,
    failures: Vec<Unsent>,
}

/// A producer for one topic.
pub struct TopicProducer {
    shared: Rc<Shared>,
    queues: BTreeMap<i32, Queue>,
    /// The partitions that have batches, and are not writing one.
    ready: Vec<i32>,
    deliveries: FuturesUnordered<LocalBoxFuture<'static, Finished>>,
    /// The memory of all batches.
    memory: usize,
    /// The partitions that have a leader, or all if none has, and the metadata that says so.
    available: (Vec<i32>, Arc<Metadata>),
    /// The partition for records without a key, and how many more bytes go there.
    sticky: (i32, usize),
    /// The number of records that were partitioned round-robin.
    turns: usize,
}

impl TopicProducer {
    /// A producer that has sent no request yet.
    pub fn new(client: &Client, topic: &str, config: TopicProducerConfig) -> TopicProducer {
        TopicProducer {
            shared: Rc::new(Shared::new(client, topic, config)),
            queues: BTreeMap::new(),
            ready: Vec::new(),
            deliveries: FuturesUnordered::new(),
            memory: 0,
            available: Default::default(),
            sticky: (0, 0),
            turns: 0,
        }
    }

    /// Its settings.
    pub fn config(&self) -> &TopicProducerConfig {
        &self.shared.config
    }

    /// Whether every record was written or given up.
    pub fn is_idle(&self) -> bool {
        self.memory == 0
    }

    /// Whether the buffer has room for more records.
    pub fn has_room(&self) -> bool {
        self.is_idle() || self.memory < self.shared.config.buffer_memory
    }

    /// Adds a record to a batch, once the topic's partitions are known. Its offset is ignored.
    pub async fn add(&mut self, record: Record) -> Result<(), Unsent> {
        let (shared, size) = (self.shared.clone(), record.body_size());
        let (config, alone) = (&shared.config, HEADER_LEN + RECORD_OVERHEAD + size);
        let partition = match self.choose_partition(&record).await {
            Ok(_) if alone > config.max_request_size => Err(SendError::TooLarge(alone)),
            chosen => chosen,
        };
        let partition = match partition {
            Ok(partition) => partition,
            Err(error) => return Err(Unsent { records: vec![record], error }),
        };
        let new_queue = || Queue { waiting: VecDeque::new(), producer: Some(shared.new_producer()) };
        let queue = self.queues.entry(partition).or_insert_with(new_queue);
        if queue.waiting.is_empty() && queue.producer.is_some() {
            self.ready.push(partition);
        }
        let limit = config.batch_size.min(config.max_request_size);
        let needed = RECORD_OVERHEAD + size;
        self.memory += needed + size_of::<Record>();
        match queue.waiting.back_mut().filter(|batch| batch.size + needed <= limit) {
            Some(batch) => {
                batch.size += needed;
                batch.records.push(record);
            }
            None => {
                let deadline = time::now() + config.producer.delivery_timeout;
                queue.waiting.push_back(OpenBatch { records: vec![record], size: alone, deadline });
                self.memory += HEADER_LEN;
            }
        }
        Ok(())
    }

    /// Writes batches until one is finished, and returns those of its records that may not have been written.
    pub async fn next_failures(&mut self) -> Vec<Unsent> {
        for partition in std::mem::take(&mut self.ready) {
            self.start_batch(partition);
        }
        let Some(Finished { partition, producer, memory, failures }) = self.deliveries.next().await else {
            return Vec::new();
        };
        self.memory -= memory;
        if let Some(queue) = self.queues.get_mut(&partition) {
            queue.producer = Some(producer);
            self.ready.extend((!queue.waiting.is_empty()).then_some(partition));
        }
        failures
    }

    fn start_batch(&mut self, partition: i32) {
        let Some(queue) = self.queues.get_mut(&partition) else { return };
        let Some((batch, mut producer)) = queue.waiting.pop_front().zip(queue.producer.take()) else { return };
        let (shared, memory) = (self.shared.clone(), batch.memory());
        self.deliveries.push(Box::pin(async move {
            let failures = shared.deliver(&mut producer, partition, batch.records, batch.deadline).await;
            Finished { partition, producer, memory, failures }
        }));
    }

    async fn choose_partition(&mut self, record: &Record) -> Result<i32, SendError> {
        let shared = self.shared.clone();
        let wait = async {
            loop {
                let metadata = shared.client.metadata();
                if let Some(topic) = metadata.topics.get(&shared.topic).filter(|topic| !topic.partitions.is_empty()) {
                    if !Arc::ptr_eq(&self.available.1, &metadata) {
                        self.available = (available(topic), metadata.clone());
                    }
                    return Ok(self.partition(topic, record));
                }
                match shared.refresh().await {
                    Err(error) if goes_on(&error) => shared.client.back_off(&error, shared.config.warn).await,
                    outcome => outcome.map_err(|error| SendError::Client(error, None))?,
                }
            }
        };
        time::timeout(shared.config.max_block, wait).await.unwrap_or(Err(SendError::NoMetadata))
    }

    fn partition(&mut self, topic: &Topic, record: &Record) -> i32 {
        let available = |nth: usize| self.available.0[nth % self.available.0.len()];
        match (self.shared.config.partitioner, &record.key) {
            (Partitioner::ByKey, Some(key)) => (murmur2(key) & i32::MAX) % topic.partitions.len() as i32,
            (Partitioner::RoundRobin, _) => {
                self.turns += 1;
                available(self.turns - 1)
            }
            _ => {
                if self.sticky.1 == 0 || !topic.partitions.contains_key(&self.sticky.0) {
                    let random = bellwether_env::random::uuid().as_fields().0 as usize;
                    self.sticky = (available(random), self.shared.config.batch_size);
                }
                self.sticky.1 = self.sticky.1.saturating_sub(record.body_size());
                self.sticky.0
            }
        }
    }
}

fn available(topic: &Topic) -> Vec<i32> {
    let has_leader = topic.partitions.values().any(|partition| partition.leader.is_some());
    let usable = topic.partitions.iter().filter(|(_, partition)| partition.leader.is_some() || !has_leader);
    usable.map(|(index, _)| *index).collect()
}
