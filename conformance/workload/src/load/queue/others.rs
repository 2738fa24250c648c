//! The other clients of a share group's load: writers, and an operator. Their errors are not findings.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bellwether_client::{Acks, Client, ClientError, LATEST, TransactionProtocol, TransactionalProducer};
use bellwether_env::sim::Rng;
use bellwether_env::time;
use bellwether_wire::batch;
use bytes::Bytes;

use super::{GROUP, LOCK, PARTITIONS, QueuePlan, Shared, TOPIC};
use crate::journal::{Kind, Operation};

pub(super) async fn run(client: Client, shared: Arc<Shared>, plan: QueuePlan, mut rng: Rng) -> Vec<String> {
    let client = client.with_retry_timeout(LOCK);
    let mut producer = None;
    for round in 0.. {
        let every_ms = match plan {
            QueuePlan::Writer { every_ms } | QueuePlan::Transactions { every_ms } => every_ms,
            _ => 2_000,
        };
        time::sleep(Duration::from_millis(rng.below(2 * every_ms + 1))).await;
        if shared.is_draining() {
            break;
        }
        let partition = rng.below(PARTITIONS as u64) as i32;
        match plan {
            QueuePlan::Writer { .. } => {
                // Two batches of 70 records together exceed the share partition's limit of in-flight records.
                let count = if rng.below(12) == 0 { 70 } else { 1 + rng.below(5) };
                let values = (0..count).map(|nth| format!("w{round}.{nth}").into()).collect();
                write(&client, &shared, "writer", partition, values).await;
            }
            QueuePlan::Transactions { .. } => {
                producer = transaction(&client, producer, (round, partition), &mut rng).await.ok();
            }
            _ => {
                let Ok(end) = client.list_offset(TOPIC, partition, LATEST).await else { continue };
                let offset = (end - rng.below(30) as i64).max(0);
                operate(&client, &shared, plan == QueuePlan::Resetter, (partition, offset)).await;
            }
        }
    }
    Vec::new()
}

/// Tries once to write a batch.
pub(super) async fn write(client: &Client, shared: &Shared, name: &str, partition: i32, values: Vec<Bytes>) {
    let entry = shared.journal.begin(|| Operation::new(name, Kind::Send).on(TOPIC, partition).of(&values));
    let now = i64::try_from(time::wall().as_millis()).unwrap_or(i64::MAX);
    let records: Vec<_> = values.into_iter().map(|value| (None, Some(value), now)).collect();
    let written = client.produce_batch(TOPIC, partition, Acks::All, batch::build(&records, -1, -1, -1)).await;
    entry.end_at(&written, written.as_ref().ok().copied().flatten());
    if written.is_err() {
        let _ = client.refresh(&[TOPIC]).await;
    }
}

/// Runs one transaction, with a new producer if there is none. Returns the producer if it can go on.
async fn transaction(
    client: &Client,
    producer: Option<TransactionalProducer>,
    (round, partition): (u64, i32),
    rng: &mut Rng,
) -> Result<TransactionalProducer, ClientError> {
    let is_new = producer.is_none();
    let new = || TransactionalProducer::new(client, "queue-writer", TransactionProtocol::Kip890, LOCK);
    let mut producer = producer.unwrap_or_else(new);
    if is_new {
        producer.init().await?;
    }
    for nth in 0..=rng.below(3) {
        producer.write(TOPIC, partition, format!("t{round}.{nth}").into()).await?;
        time::sleep(Duration::from_millis(rng.below(60))).await;
    }
    producer.end(rng.below(3) > 0).await?;
    Ok(producer)
}

/// Moves the group's start offset to `offset` if `resets`, and otherwise the log start offset.
async fn operate(client: &Client, shared: &Shared, resets: bool, (partition, offset): (i32, i64)) {
    let what = if resets { "resets the start offset" } else { "deletes records" };
    let operation = || Operation::new("operator", Kind::Other).on(TOPIC, partition).at(offset).with(what);
    if !resets {
        shared.history().deletes((partition, offset));
        let entry = shared.journal.begin(operation);
        return entry.end(&client.delete_records(TOPIC, partition, offset).await);
    }
    shared.history().reset = true;
    shared.pausing.store(true, Ordering::Relaxed);
    for _ in 0..8 {
        let entry = shared.journal.begin(operation);
        if entry.ended(client.reset_share(GROUP, TOPIC, partition, offset).await).is_ok() {
            break;
        }
        time::sleep(LOCK / 8).await;
    }
    shared.pausing.store(false, Ordering::Relaxed);
}
