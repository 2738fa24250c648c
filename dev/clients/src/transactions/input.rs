//! Writes the input of processors and share groups at a steady rate, for as long as the run lasts.

use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::bail;
use bellwether_client::{Client, ClientError, Producer, ProducerConfig};
use tokio::task::JoinHandle;

use super::{INPUT, WAIT_TIMEOUT};
use crate::PARTITIONS;

/// Number of inputs that each partition gets at a time.
const BATCH: i64 = 3;
const PAUSE: Duration = Duration::from_millis(100);

/// The input at this position. It has a word that no other input has, and a word that many inputs of all partitions
/// share.
pub(crate) fn line(partition: i32, offset: i64) -> String {
    format!("input-{partition}-{offset} word-{}", offset % 17)
}

/// The task that writes the input. It ends when dropped.
pub(crate) struct Input {
    shared: Arc<Shared>,
    task: JoinHandle<()>,
}

#[derive(Default)]
struct Shared {
    end: AtomicI64,
    stop: AtomicBool,
    error: OnceLock<ClientError>,
}

impl Drop for Input {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Input {
    pub(crate) fn start(client: &Client) -> Input {
        let config = ProducerConfig { delivery_timeout: WAIT_TIMEOUT, ..ProducerConfig::idempotent() };
        let producer = Producer::new(&client.sibling(), config);
        let shared = Arc::new(Shared::default());
        let state = shared.clone();
        let task = tokio::spawn(async move {
            if let Err(error) = write(producer, &state).await {
                state.error.get_or_init(|| error);
            }
        });
        Input { shared, task }
    }

    /// The number of inputs sent to each partition so far.
    pub(crate) fn end(&self) -> i64 {
        self.shared.end.load(Ordering::Relaxed)
    }

    /// Fails if an input could not be written.
    pub(crate) fn check(&self) -> anyhow::Result<()> {
        match self.shared.error.get() {
            Some(error) => bail!("cannot write the input: {error}"),
            None => Ok(()),
        }
    }

    /// Stops writing, and returns the number of inputs in each partition.
    pub(crate) async fn stop(mut self) -> anyhow::Result<i64> {
        self.shared.stop.store(true, Ordering::Relaxed);
        (&mut self.task).await?;
        self.check()?;
        Ok(self.end())
    }
}

async fn write(mut producer: Producer, shared: &Shared) -> Result<(), ClientError> {
    while !shared.stop.load(Ordering::Relaxed) {
        let first = shared.end.fetch_add(BATCH, Ordering::Relaxed);
        let mut deliveries = Vec::new();
        for partition in 0..PARTITIONS {
            let values = (first..first + BATCH).map(|offset| line(partition, offset).into()).collect();
            deliveries.push(producer.send(INPUT, partition, values).await);
        }
        for delivery in deliveries {
            delivery.outcome().await?;
        }
        tokio::time::sleep(PAUSE).await;
    }
    Ok(())
}
