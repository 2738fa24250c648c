//! The way of one batch: it waits for a leader, for its turn at that broker and for a quota, and is then written.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::Record;
use tokio::sync::{Mutex, Semaphore};

use super::{SendError, TopicProducerConfig, Unsent};
use crate::admin::outcome;
use crate::retries::goes_on;
use crate::{Acks, Client, ClientError, Producer, request};

/// The errors of a broker that has lost track of the producer. Kafka's producer then starts its sequence numbers anew.
const FORGOTTEN: [ResponseError; 2] = [ResponseError::OutOfOrderSequenceNumber, ResponseError::UnknownProducerId];

/// What the batches of all partitions share.
pub(super) struct Shared {
    pub(super) client: Client,
    pub(super) topic: String,
    pub(super) config: TopicProducerConfig,
    /// When the metadata was last asked for.
    refreshed: Cell<Instant>,
    /// Held by the batch that asks for the metadata, so that the others wait for its answer.
    refreshing: Mutex<()>,
    /// The free places for requests, by the broker's address. A broker handles a connection's requests one by one, so
    /// many more of them would time out.
    places: RefCell<BTreeMap<String, Rc<Semaphore>>>,
    /// Until when a quota holds the producer back. The broker reads no request before then (KIP-219).
    throttled: Cell<Instant>,
}

impl Shared {
    pub(super) fn new(client: &Client, topic: &str, config: TopicProducerConfig) -> Shared {
        Shared {
            client: client.clone(),
            topic: topic.to_owned(),
            config,
            refreshed: Cell::new(time::now()),
            refreshing: Mutex::new(()),
            places: RefCell::default(),
            throttled: Cell::new(time::now()),
        }
    }

    pub(super) fn new_producer(&self) -> Producer {
        Producer::new(&self.client, self.config.producer.clone()).like_kafkas(self.config.codec, self.config.retries)
    }

    /// Asks for the topic's partitions. This creates the topic, if the broker does that.
    pub(super) async fn refresh(&self) -> Result<(), ClientError> {
        let request = request::metadata_of(&[&self.topic]).with_allow_auto_topic_creation(true);
        let response = self.client.describe(request).await;
        self.refreshed.set(time::now());
        let topic = response?.topics.pop().filter(|topic| topic.error_code != 0 || !topic.partitions.is_empty());
        outcome("Metadata", Some(topic.map_or(ResponseError::UnknownTopicOrPartition.code(), |it| it.error_code)))
    }

    /// Writes a batch, in halves if the broker finds it too large. Returns what may not have been written.
    pub(super) async fn deliver(
        &self,
        producer: &mut Producer,
        partition: i32,
        records: Vec<Record>,
        deadline: Instant,
    ) -> Vec<Unsent> {
        let (mut rest, mut failures, mut restarts) = (vec![records], Vec::new(), 0);
        while let Some(mut records) = rest.pop() {
            let Err(error) = self.write(producer, partition, &records, deadline).await else { continue };
            let code = if let SendError::Client(error, _) = &error { error.broker_error() } else { None };
            // If the topic was created again, the batch goes to the new one, as with Kafka's producer.
            let starts_anew = code.is_some_and(|code| FORGOTTEN.contains(&code))
                || matches!(error, SendError::Client(ClientError::Replaced(_), _));
            if code == Some(ResponseError::MessageTooLarge) && records.len() > 1 {
                rest.extend([records.split_off(records.len() / 2), records]);
            } else if starts_anew && restarts < self.config.retries {
                // The producer has a new id after each batch that it has given up.
                restarts += 1;
                rest.push(records);
            } else {
                failures.push(Unsent { records, error });
            }
        }
        failures
    }

    async fn write(
        &self,
        producer: &mut Producer,
        partition: i32,
        records: &[Record],
        deadline: Instant,
    ) -> Result<(), SendError> {
        let expired = |_| SendError::Expired(partition);
        let leader = time::timeout_at(deadline, self.leader(partition)).await.map_err(expired)?;
        let leader = leader.map_err(|error| SendError::Client(error, None))?;
        let free = || Rc::new(Semaphore::new(self.config.producer.in_flight.max(1)));
        let places = self.places.borrow_mut().entry(leader.clone()).or_insert_with(free).clone();
        let _place = time::timeout_at(deadline, places.acquire()).await.map_err(expired)?;
        if time::now() < self.throttled.get() {
            time::timeout_at(deadline, time::sleep_until(self.throttled.get())).await.map_err(expired)?;
        }
        let delivery = producer.send_records(&self.topic, partition, records.to_vec(), deadline).await;
        let (outcome, remarks) = delivery.outcome_and_remarks().await;
        self.throttled.set(self.throttled.get().max(time::now() + remarks.throttle));
        match outcome {
            Err(error) if error.is_retriable() && time::now() >= deadline => return Err(SendError::Expired(partition)),
            Err(error) => return Err(SendError::Client(error, remarks.message)),
            Ok(_) => {}
        }
        if self.config.producer.acks == Acks::Zero {
            // The response to a later request shows that the batch has left this process, which may end now.
            let _ = self.client.send(&leader, request::metadata_of(&[]), Duration::ZERO).await;
        }
        Ok(())
    }

    /// Waits until the partition has a leader, and returns its address.
    async fn leader(&self, partition: i32) -> Result<String, ClientError> {
        let known = || self.client.metadata().leader(&self.topic, partition).map(|(address, _)| address.to_owned());
        if let Some(leader) = known() {
            if self.refreshed.get().elapsed() > self.config.max_age
                && let Ok(_refreshing) = self.refreshing.try_lock()
            {
                // If this fails, the old metadata may still be right.
                let _ = self.refresh().await;
            }
            return Ok(leader);
        }
        loop {
            let last = self.refreshed.get();
            let _refreshing = self.refreshing.lock().await;
            if self.refreshed.get() == last {
                time::sleep_until(last + self.client.config().backoff).await;
                match self.refresh().await {
                    Err(error) if goes_on(&error) => self.client.back_off(&error, self.config.warn).await,
                    outcome => outcome?,
                }
            }
            if let Some(leader) = known() {
                return Ok(leader);
            }
        }
    }
}
