//! Requests that `verify` sends beside its load, each with the response that it expects.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bellwether_env::time;
use bellwether_wire::{ResponseError, batch};
use bytes::Bytes;

use super::{MIN_ISR, Plan, TOPIC, first_partition};
use crate::history::{Guarantee, ProducerIndex, SentIndex};
use crate::load::{SharedHistory, lock};
use bellwether_client::{Acks, Client, ClientError, Producer, ProducerConfig};

/// Extra requests besides the load, to check how the cluster handles them. Their records may be lost.
pub(super) struct Probes {
    history: SharedHistory,
    producer: ProducerIndex,
    number: AtomicU64,
    value_bytes: usize,
    timeout: Duration,
}

impl Probes {
    pub(super) fn new(plan: &Plan, history: &SharedHistory) -> Probes {
        let producer = lock(history).producer(Guarantee::NONE);
        Probes {
            history: history.clone(),
            producer,
            number: AtomicU64::new(0),
            value_bytes: plan.value_bytes,
            timeout: plan.timeout,
        }
    }

    /// Adds records to the history before they are sent.
    fn announce(&self, values: &[Bytes]) -> Vec<SentIndex> {
        let mut history = lock(&self.history);
        // A batch that is sent again is already in the history.
        let sent = values.iter().map(|value| history.sent(self.producer, &first_partition(), value.clone()));
        sent.filter_map(Result::ok).collect()
    }

    /// Makes the leader of partition 0 acknowledge records with acks=1 while no follower fetches.
    pub(super) async fn write_unreplicated(&self, client: &Client) {
        let config =
            ProducerConfig { delivery_timeout: Duration::from_millis(200), ..ProducerConfig::plain(Acks::One) };
        let mut producer = Producer::new(client, config);
        for _ in 0..5 {
            let n = self.number.fetch_add(1, Ordering::Relaxed);
            let values = vec![padded(format!("stranded-{n:06}"), self.value_bytes)];
            let sent = self.announce(&values);
            let outcome = producer.send(TOPIC, 0, values).await.outcome().await;
            // If a write fails, the leader merely has fewer records to lose.
            let Ok(delivered) = outcome else { return };
            lock(&self.history).acknowledged(&sent, delivered.topic_id, delivered.base_offset);
        }
    }

    /// Writes once with acks=all to partition 0, whose leader is alone: it must reject the batch before appending it.
    pub(super) async fn check_acks_all_rejected(&self, client: &Client) -> Result<(), String> {
        let config = ProducerConfig { delivery_timeout: Duration::ZERO, ..ProducerConfig::plain(Acks::All) };
        let mut producer = Producer::new(&client.sibling(), config);
        let n = self.number.fetch_add(1, Ordering::Relaxed);
        let values = vec![padded(format!("knock-{n:06}"), self.value_bytes)];
        self.announce(&values);
        let delivery = producer.send(TOPIC, 0, values).await;
        match time::timeout(self.timeout, delivery.outcome()).await {
            Ok(Ok(_)) => Err(format!("acks=all was acknowledged by one replica, with min.insync.replicas={MIN_ISR}")),
            Ok(Err(error)) if error.broker_error() == Some(ResponseError::NotEnoughReplicas) => Ok(()),
            Ok(Err(error)) => {
                Err(format!("acks=all at a leader alone in the ISR: {error} instead of NOT_ENOUGH_REPLICAS"))
            }
            Err(_) => Err("acks=all was neither rejected nor acknowledged by a leader alone in the ISR".into()),
        }
    }

    /// Checks sequence numbers (KIP-98): a resent batch is recognised as a duplicate, and a gap is rejected.
    pub(super) async fn sequences(&self, client: &Client) -> Result<(), String> {
        let failed = |what: &str, e: ClientError| format!("{what}: {e}");
        let client = client.sibling();
        let (id, epoch) = client.init_producer_id().await.map_err(|e| failed("no producer id", e))?;
        let send = async |sequence: i32| {
            let value = padded(format!("probe-{id}-{sequence}"), self.value_bytes);
            // The second send repeats a record that is already in the history.
            self.announce(std::slice::from_ref(&value));
            let batch = batch::build(&[(None, Some(value), -1)], id, epoch, sequence);
            client.produce_batch(TOPIC, 0, Acks::All, batch).await
        };
        let first = send(0).await.map_err(|e| failed("a producer's first batch", e))?;
        let again = send(0).await.map_err(|e| failed("a producer's first batch, sent again", e))?;
        if first.is_none() || first != again {
            return Err(format!("a batch that was sent twice was acknowledged at {first:?} and at {again:?}"));
        }
        match send(2).await {
            Err(e) if e.broker_error() == Some(ResponseError::OutOfOrderSequenceNumber) => Ok(()),
            Err(e) => Err(failed("a batch after a sequence gap, expected OUT_OF_ORDER_SEQUENCE_NUMBER", e)),
            Ok(offset) => Err(format!("a batch after a sequence gap was accepted at {offset:?}")),
        }
    }

    /// Only the leader accepts records: each follower of partition 0 rejects them, even with acks=1.
    pub(super) async fn followers(&self, client: &Client) -> Result<(), String> {
        let client = client.sibling();
        let look = async || {
            let metadata = client.refresh(&[TOPIC]).await.map_err(|e| format!("no broker responds: {e}"))?;
            let partition = metadata.topics.get(TOPIC).and_then(|topic| topic.partitions.get(&0)).cloned();
            partition.ok_or_else(|| "partition 0 is not in the metadata".to_owned())
        };
        let before = look().await?;
        for follower in before.replicas.iter().copied().filter(|node| Some(*node) != before.leader) {
            let value = padded(format!("probe-follower-{follower}"), self.value_bytes);
            self.announce(std::slice::from_ref(&value));
            let batch = batch::build(&[(None, Some(value), -1)], batch::NO_PRODUCER_ID, -1, -1);
            match client.produce_batch_at(follower, TOPIC, 0, Acks::One, batch).await {
                Err(e) if e.broker_error() == Some(ResponseError::NotLeaderOrFollower) => {}
                // The follower may just have become the leader.
                _ if look().await?.leader_epoch != before.leader_epoch => return Ok(()),
                Ok(offset) => return Err(format!("node {follower}, a follower, accepted a record at {offset:?}")),
                Err(e) => {
                    return Err(format!("node {follower}, a follower, rejected a record with another error: {e}"));
                }
            }
        }
        Ok(())
    }
}

fn padded(name: String, bytes: usize) -> Bytes {
    Bytes::from(format!("{name:.<bytes$}"))
}
