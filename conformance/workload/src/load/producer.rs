//! A producer: writes to the partitions of a topic in turn, and records acknowledgements in the history.

use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::task::JoinSet;
use bellwether_env::time;
use bytes::Bytes;

use super::{Context, Stage, lock};
use crate::history::{Guarantee, ProducerIndex, TopicPartition};
use crate::journal::Kind;
use bellwether_client::{Acks, ClientError, Producer, ProducerConfig, ResponseError};

/// An idempotent producer sends one in this many batches twice, as if the response had been lost.
const REPEAT_EVERY: u32 = 10;

pub(super) struct Writer {
    context: Context,
    topic: String,
    index: ProducerIndex,
    /// Its settings, for the journal.
    settings: &'static str,
    producer: Producer,
    batch: u64,
    every_ms: u64,
    rng: Rng,
    sends: JoinSet<Result<(), ClientError>>,
    number: u64,
}

impl Writer {
    pub(super) fn new(
        context: &Context,
        topic: String,
        (acks, idempotent): (i16, bool),
        (batch, every_ms): (usize, u64),
        rng: Rng,
    ) -> Writer {
        let acks = match acks {
            0 => Acks::Zero,
            1 => Acks::One,
            _ => Acks::All,
        };
        let idempotent = idempotent && acks == Acks::All;
        let (guarantee, config) = match acks {
            Acks::All if idempotent => (Guarantee::IDEMPOTENT, ProducerConfig::idempotent()),
            Acks::All => (Guarantee::AT_LEAST_ONCE, ProducerConfig::plain(acks)),
            _ => (Guarantee::NONE, ProducerConfig::plain(acks)),
        };
        let settings = match acks {
            Acks::All if idempotent => "acks=all, idempotent",
            Acks::All => "acks=all",
            Acks::One => "acks=1",
            Acks::Zero => "acks=0",
        };
        let timeouts = context.client.config();
        let config = ProducerConfig {
            request_timeout: timeouts.request_timeout,
            delivery_timeout: timeouts.retry_timeout,
            retry_backoff: timeouts.backoff,
            repeat_every: if idempotent { REPEAT_EVERY } else { 0 },
            ..config
        };
        Writer {
            context: context.clone(),
            topic,
            index: lock(&context.history).producer(guarantee),
            settings,
            producer: Producer::new(&context.client.sibling(), config),
            batch: batch.max(1) as u64,
            every_ms,
            rng,
            sends: JoinSet::new(),
            number: 0,
        }
    }

    pub(super) async fn run(mut self) -> Vec<String> {
        let mut findings = Vec::new();
        let mut partitions = 0;
        while !self.context.is(Stage::Draining) {
            if partitions == 0 {
                let topic = self.context.topic(&self.topic).await;
                partitions = topic.ok().flatten().map_or(0, |(_, partitions)| partitions);
            }
            for partition in 0..partitions {
                self.send(partition).await;
            }
            while let Some(ended) = self.sends.try_join_next() {
                match ended {
                    Ok(Err(twice @ ClientError::Twice { .. })) => findings.push(twice.to_string()),
                    // The topic may have been recreated with a different number of partitions.
                    Ok(Err(_)) => partitions = 0,
                    _ => {}
                }
            }
            let pause = self.every_ms / 2 + self.rng.below(self.every_ms + 1);
            let mut context = self.context.clone();
            // Stop waiting when the load ends.
            let _ = time::timeout(Duration::from_millis(pause.max(1)), context.reaches(Stage::Draining)).await;
        }
        findings.extend(self.write_once_more().await);
        findings
    }

    /// The cluster is healthy again, so every partition must accept a batch.
    async fn write_once_more(&mut self) -> Vec<String> {
        let earlier = std::mem::take(&mut self.sends).join_all().await;
        let twice = earlier.into_iter().filter_map(Result::err).filter(|e| matches!(e, ClientError::Twice { .. }));
        let mut findings: Vec<String> = twice.map(|error| error.to_string()).collect();
        let partitions = match self.context.topic(&self.topic).await {
            Ok(topic) => topic.map_or(0, |(_, partitions)| partitions),
            Err(error) => return vec![format!("no broker responds: {error}")],
        };
        for partition in 0..partitions {
            let last = loop {
                self.send(partition).await;
                let last = std::mem::take(&mut self.sends).join_all().await.pop();
                match &last {
                    // The producer has just learned that the topic was recreated.
                    Some(Err(ClientError::Replaced(_))) => {}
                    // The producer has just learned that its earlier batches are lost, and continues with a new
                    // producer id.
                    Some(Err(ClientError::Broker { error: ResponseError::OutOfOrderSequenceNumber, .. }))
                        if lock(&self.context.history).is_at_risk(&self.topic) => {}
                    _ => break last,
                }
            };
            if let Some(Err(error)) = last {
                findings.push(format!("{}-{partition}: the last batch is not acknowledged: {error}", self.topic));
            }
        }
        findings
    }

    /// Sends a batch, as soon as the partition's queue has room.
    async fn send(&mut self, partition: i32) {
        let place = TopicPartition { topic: self.topic.clone(), partition };
        let (values, sent) = {
            let mut history = lock(&self.context.history);
            let count = 1 + self.rng.below(self.batch);
            let value = |number: u64| {
                let name = format!("{}-{partition}-{number:06}", self.index);
                Bytes::from(format!("{name:.<width$}", width = self.context.config.value_bytes))
            };
            let values: Vec<Bytes> = (self.number..self.number + count).map(value).collect();
            self.number += count;
            // Values are unique, so the history accepts all of them.
            let sent: Vec<_> = values.iter().filter_map(|v| history.sent(self.index, &place, v.clone()).ok()).collect();
            (values, sent)
        };
        let operation = || self.context.operation(Kind::Send, &self.topic, partition).of(&values).with(self.settings);
        let entry = self.context.config.journal.begin(operation);
        let delivery = self.producer.send(&self.topic, partition, values).await;
        let history = self.context.history.clone();
        self.sends.spawn(async move {
            let outcome = delivery.outcome().await;
            entry.end_at(&outcome, outcome.as_ref().ok().and_then(|delivered| delivered.base_offset));
            let delivered = outcome?;
            lock(&history).acknowledged(&sent, delivered.topic_id, delivered.base_offset);
            Ok(())
        });
    }
}
