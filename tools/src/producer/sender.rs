//! Puts records into partitions and batches as Kafka's producer does, and writes one batch at a time.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::murmur2;
use bellwether_wire::ResponseError;
use bellwether_wire::batch::{self, HEADER_LEN, LOG_OVERHEAD};
use bellwether_wire::compression::{Codec, Levels, compress};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{InitProducerIdRequest, ProduceRequest};
use bellwether_wire::varint::put_i64;
use bytes::Bytes;
use tokio::time::{Instant, timeout};

use super::reader::Record;
use crate::admin::{Admin, Call as _, Partition, To, Topic, metadata_of, topic_name};
use crate::failure::{CONFIG, Exception, KAFKA, Outcome, check, throw};
use crate::properties::Properties;

/// What a record needs besides its key, value and headers, at most (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const RECORD_OVERHEAD: usize = 21;
const NO_PRODUCER: (i64, i16) = (-1, -1);
/// The errors of a broker that has lost track of the producer. Kafka's producer then starts its sequence numbers anew.
const FORGOTTEN: [ResponseError; 2] = [ResponseError::OutOfOrderSequenceNumber, ResponseError::UnknownProducerId];

pub struct Sender {
    admin: Admin,
    pub topic: String,
    acks: i16,
    retries: i32,
    codec: Codec,
    batch_size: usize,
    max_request_size: usize,
    max_block: Duration,
    delivery_timeout: Duration,
    max_age: Duration,
    ignores_keys: bool,
    is_idempotent: bool,
    /// The producer's id and epoch, and the next sequence number of each partition.
    producer: (i64, i16),
    sequences: BTreeMap<i32, i32>,
    /// The topic's partitions, and when they must be asked for again.
    partitions: Vec<Partition>,
    expires: Instant,
    /// Until when a quota holds the producer back. The broker reads no request before then (KIP-219).
    throttled: Instant,
    /// The partition for records without a key, and how many more bytes go there (KIP-794).
    sticky: (i32, usize),
}

impl Sender {
    pub async fn new(servers: &str, topic: &str, properties: &Properties) -> Outcome<Sender> {
        properties.refuse(&["interceptor.classes", "partitioner.class", "transactional.id"])?;
        let acks = [-1, -1, 0, 1][properties.choice("acks", "-1", &["all", "-1", "0", "1"])?];
        let codec =
            Codec::ALL[properties.choice("compression.type", "none", &["none", "gzip", "snappy", "lz4", "zstd"])?];
        let (retries, wants_idempotence) =
            (properties.number("retries", 0)?, properties.flag("enable.idempotence", true)?);
        if wants_idempotence && properties.get("enable.idempotence").is_some() {
            if retries == 0 {
                return throw(CONFIG, "Must set retries to non-zero when using the idempotent producer.");
            } else if acks != -1 {
                let why = "Must set acks to all in order to use the idempotent producer. Otherwise we cannot \
                    guarantee idempotence.";
                return throw(CONFIG, why);
            }
        }
        Ok(Sender {
            topic: topic.to_owned(),
            acks,
            retries,
            codec,
            batch_size: properties.number("batch.size", 0)? as usize,
            max_request_size: properties.number("max.request.size", 1 << 20)? as usize,
            max_block: properties.duration("max.block.ms", 0)?,
            delivery_timeout: properties.duration("delivery.timeout.ms", 120_000)?,
            max_age: properties.duration("metadata.max.age.ms", 0)?,
            ignores_keys: properties.flag("partitioner.ignore.keys", false)?,
            is_idempotent: wants_idempotence && retries > 0 && acks == -1,
            producer: NO_PRODUCER,
            sequences: BTreeMap::new(),
            partitions: Vec::new(),
            expires: Instant::now(),
            throttled: Instant::now(),
            sticky: (0, 0),
            admin: Admin::new(servers, properties, ("console-producer", "Failed to construct kafka producer")).await?,
        })
    }

    /// Writes records, and reports each one that may not have been written.
    pub async fn send(&mut self, records: Vec<Record>, failed: &mut impl FnMut(&Record, &Exception)) {
        let mut batches = BTreeMap::<i32, Vec<(usize, Vec<Record>)>>::new();
        for record in records {
            let size = body(&record).len();
            let partition = match self.admit(size).await {
                Ok(()) => self.partition(&record, size),
                Err(error) => {
                    failed(&record, &error);
                    continue;
                }
            };
            let batches = batches.entry(partition).or_default();
            match batches
                .last_mut()
                .filter(|(filled, _)| filled + size + RECORD_OVERHEAD <= self.batch_size.min(self.max_request_size))
            {
                Some((filled, batch)) => {
                    *filled += size + RECORD_OVERHEAD;
                    batch.push(record);
                }
                None => batches.push((HEADER_LEN + size + RECORD_OVERHEAD, vec![record])),
            }
        }
        for (partition, batches) in &batches {
            let mut rest = Vec::from_iter(batches.iter().rev().map(|(_, batch)| batch.as_slice()));
            while let Some(batch) = rest.pop() {
                match self.deliver(*partition, batch).await {
                    Ok(()) => {}
                    Err(error) if error.is(ResponseError::MessageTooLarge) && batch.len() > 1 => {
                        let (first, second) = batch.split_at(batch.len() / 2);
                        rest.extend([second, first]);
                    }
                    Err(error) => {
                        // The broker may or may not have the batch, so only a new id has known sequence numbers.
                        self.producer = NO_PRODUCER;
                        batch.iter().for_each(|record| failed(record, &error));
                    }
                }
            }
        }
    }

    /// Waits until the topic's partitions are known, and checks a record's size.
    async fn admit(&mut self, size: usize) -> Result<(), Exception> {
        if self.partitions.is_empty() {
            let limit = self.max_block;
            let late = format!("Topic {} not present in metadata after {} ms.", self.topic, limit.as_millis());
            let wait = async {
                loop {
                    match self.refresh().await {
                        Err(error) if error.is_retriable() => self.admin.back_off(&error).await,
                        outcome => return outcome,
                    }
                }
            };
            timeout(limit, wait).await.unwrap_or_else(|_| Err(Exception::new("TimeoutException", late)))?;
        }
        match (HEADER_LEN + RECORD_OVERHEAD + size, self.max_request_size) {
            (size, limit) if size > limit => Err(Exception::of(ResponseError::MessageTooLarge).saying(format!(
                "The message is {size} bytes when serialized which is larger than {limit}, which is the value of the \
                 max.request.size configuration."
            ))),
            _ => Ok(()),
        }
    }

    /// Asks for the partitions if they are stale. This creates the topic, if the broker does that.
    async fn refresh(&mut self) -> Result<(), Exception> {
        if Instant::now() < self.expires {
            return Ok(());
        }
        let response =
            self.admin.once(To::Any, metadata_of([&self.topic]).with_allow_auto_topic_creation(true)).await?;
        let topic = Topic::all_in(&response).pop().filter(|topic| topic.error.is_err() || !topic.partitions.is_empty());
        let topic = topic.ok_or_else(|| Exception::of(ResponseError::UnknownTopicOrPartition))?;
        topic.check()?;
        (self.partitions, self.expires) = (topic.partitions, Instant::now() + self.max_age);
        Ok(())
    }

    fn partition(&mut self, record: &Record, size: usize) -> i32 {
        if let Some(key) = record.key.as_ref().filter(|_| !self.ignores_keys) {
            return (murmur2(key) & i32::MAX) % self.partitions.len() as i32;
        }
        if self.sticky.1 == 0 {
            let mut choices = Vec::from_iter(self.partitions.iter().filter(|partition| partition.leader.is_some()));
            if choices.is_empty() {
                choices.extend(&self.partitions);
            }
            let random = bellwether_env::random::uuid().as_fields().0 as usize;
            self.sticky = (choices[random % choices.len()].index, self.batch_size);
        }
        self.sticky.1 = self.sticky.1.saturating_sub(size);
        self.sticky.0
    }

    /// Writes a batch, with retries. As in Kafka, only a request that was sent counts as an attempt.
    async fn deliver(&mut self, partition: i32, records: &[Record]) -> Result<(), Exception> {
        let (limit, mut attempts) = (self.delivery_timeout, 0);
        let late = format!(
            "Expiring {} record(s) for {}-{partition}:{} ms has passed since batch creation",
            records.len(),
            self.topic,
            limit.as_millis()
        );
        let deliver = async {
            loop {
                match self.attempt(partition, records, &mut attempts).await {
                    Err(error) if FORGOTTEN.iter().any(|it| error.is(*it)) && attempts <= self.retries => {
                        self.producer = NO_PRODUCER;
                        self.admin.back_off(&error).await;
                    }
                    Err(error) if error.is_retriable() && attempts <= self.retries => {
                        self.expires = Instant::now();
                        self.admin.back_off(&error).await;
                        // Few retries must span the election of a leader, as they do with Kafka's backoff.
                        tokio::time::sleep(self.admin.client.config().backoff * (1 << (attempts.clamp(1, 4) - 1)))
                            .await;
                    }
                    outcome => return outcome,
                }
            }
        };
        timeout(limit, deliver).await.unwrap_or_else(|_| Err(Exception::new("TimeoutException", late)))
    }

    async fn attempt(&mut self, partition: i32, records: &[Record], attempts: &mut i32) -> Result<(), Exception> {
        if Instant::now() < self.throttled {
            tokio::time::sleep_until(self.throttled).await;
        }
        self.refresh().await?;
        if self.is_idempotent && self.producer == NO_PRODUCER {
            let request =
                InitProducerIdRequest::default().with_transactional_id(None).with_transaction_timeout_ms(i32::MAX);
            let response = self.admin.once(To::Any, request).await?;
            check(response.error_code, &None)?;
            (self.producer, self.sequences) = ((response.producer_id.0, response.producer_epoch), BTreeMap::new());
        }
        let leader = self.partitions.iter().find(|it| it.index == partition).and_then(|it| it.leader.as_ref());
        let leader = leader.ok_or_else(|| Exception::of(ResponseError::LeaderNotAvailable))?.address();
        let sequence = if self.is_idempotent { self.sequences.get(&partition).copied().unwrap_or(0) } else { -1 };
        let batch = encode(records, self.producer, sequence, self.codec)?;
        let data = PartitionProduceData::default().with_index(partition).with_records(Some(batch));
        let data = TopicProduceData::default().with_name(topic_name(&self.topic)).with_partition_data(vec![data]);
        let request =
            ProduceRequest::default().with_transactional_id(None).with_acks(self.acks).with_topic_data(vec![data]);
        let (request, client) = (request.with_timeout_ms(self.admin.timeout_ms()), &self.admin.client);
        client.versions_at(&leader).await?;
        *attempts += 1;
        if self.acks == 0 {
            client.send_in(&leader, ProduceRequest::VERSIONS, request.into()).await?;
            // The response to a later request shows that the batch has left this process, which may end now.
            return metadata_of([""; 0]).send(client, &leader, Duration::ZERO).await.map(drop).or(Ok(()));
        }
        let response = request.send(client, &leader, Duration::ZERO).await?;
        self.throttled = Instant::now() + Duration::from_millis(response.throttle_time_ms.max(0) as u64);
        let result = response.responses.iter().flat_map(|topic| &topic.partition_responses).next();
        let result = result.ok_or_else(|| Exception::of(ResponseError::UnknownServerError))?;
        let message = result.record_errors.first().map_or(&result.error_message, |it| &it.batch_index_error_message);
        match check(result.error_code, message) {
            Err(error) if error.is(ResponseError::TopicAuthorizationFailed) => {
                return Err(error.saying(format!("Not authorized to access topics: [{}]", self.topic)));
            }
            Err(error) if !error.is(ResponseError::DuplicateSequenceNumber) => return Err(error),
            _ => self.sequences.insert(partition, sequence.wrapping_add(records.len() as i32) & i32::MAX),
        };
        Ok(())
    }
}

/// A record's key, value and headers, as a batch has them.
fn body(record: &Record) -> Vec<u8> {
    fn put(out: &mut Vec<u8>, bytes: Option<&[u8]>) {
        put_i64(out, bytes.map_or(-1, |bytes| bytes.len() as i64));
        out.extend(bytes.unwrap_or_default());
    }
    let mut out = Vec::new();
    put(&mut out, record.key.as_deref());
    put(&mut out, record.value.as_deref());
    put_i64(&mut out, record.headers.len() as i64);
    for (key, value) in &record.headers {
        put(&mut out, Some(key.as_bytes()));
        put(&mut out, value.as_deref());
    }
    out
}

/// Builds a batch. `batch::build` has neither compression nor null headers, so only its header is used.
fn encode(records: &[Record], (id, epoch): (i64, i16), sequence: i32, codec: Codec) -> Result<Bytes, Exception> {
    let mut plain = Vec::new();
    for (delta, record) in (0..).zip(records) {
        let mut bytes = vec![0];
        put_i64(&mut bytes, record.timestamp - records[0].timestamp);
        put_i64(&mut bytes, delta);
        bytes.extend(body(record));
        put_i64(&mut plain, bytes.len() as i64);
        plain.extend(bytes);
    }
    let empty = Vec::from_iter(records.iter().map(|record| (None, None, record.timestamp)));
    let mut out = batch::build(&empty, id, epoch, sequence)[..HEADER_LEN].to_vec();
    out.extend(compress(codec, Levels::default(), &plain).map_err(|error| Exception::new(KAFKA, error.to_string()))?);
    // The length, the attributes, and the checksum of everything from the attributes on.
    let length = (out.len() - LOG_OVERHEAD) as i32;
    out[8..12].copy_from_slice(&length.to_be_bytes());
    out[22] = codec.id();
    let crc = crc_fast::crc32_iscsi(&out[21..]);
    out[17..21].copy_from_slice(&crc.to_be_bytes());
    Ok(out.into())
}
