//! Reads the output of transactions: with `read_committed` during the load, and completely at its end.

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::time;
use bellwether_trace::IntoMap as _;
use bellwether_wire::batch;

use super::Shared;
use crate::history::Entry;
use crate::journal::{Kind, Operation};
use crate::load::is_expected_under_faults;
use bellwether_client::{Client, ClientError, Consumer, LATEST, ResponseError};

/// Long enough for a transaction to begin and end while a fetch waits.
const FETCH_WAIT: Duration = Duration::from_millis(300);
/// After one in this many fetches a reader goes back, often into the middle of a transaction.
const REWIND_EVERY: u64 = 10;
/// A reader goes back at most this many offsets. Otherwise the history of a long run would grow quadratically.
const FARTHEST_REWIND: i64 = 1_000;

/// Reads a partition until the load stops.
pub(super) async fn run(
    client: Client,
    shared: Arc<Shared>,
    partition: i32,
    rack: String,
    mut rng: Rng,
) -> Vec<String> {
    let client = client.with_retry_timeout(Duration::ZERO);
    let (output, name) = (&shared.output, format!("txn reader {partition}"));
    let at = |position| Consumer::new(&client, output, partition, position, FETCH_WAIT).in_rack(&rack).read_committed();
    let mut consumer = at(0);
    while !shared.is_stopping() {
        match poll(&mut consumer, &shared, partition, Operation::new(&name, Kind::Poll)).await {
            Ok(()) if rng.below(REWIND_EVERY) == 0 => {
                let earliest = consumer.position().saturating_sub(FARTHEST_REWIND).max(0);
                consumer = at(earliest + rng.below(consumer.position().abs_diff(earliest)) as i64);
            }
            Ok(()) => {}
            // A leader that has been replaced may lack records that a follower has served.
            Err(error) if error.broker_error() == Some(ResponseError::OffsetOutOfRange) => consumer = at(0),
            Err(error) if is_expected_under_faults(&error) => time::sleep(FETCH_WAIT / 3).await,
            Err(error) => return vec![format!("a reader of {output}-{partition} cannot continue: {error}")],
        }
    }
    Vec::new()
}

/// Fetches once, and records the result in the history and, as `operation`, in the journal.
pub(super) async fn poll(
    consumer: &mut Consumer,
    shared: &Shared,
    partition: i32,
    operation: Operation,
) -> Result<(), ClientError> {
    let from = consumer.position();
    let records = consumer.poll().await?.records;
    if consumer.position() > from {
        let operation = operation.on(&shared.output, partition).with("read_committed");
        shared.config.journal.note(|| operation.got(from..consumer.position(), &records));
    }
    let records = records.into_iter().map(|r| (r.offset, r.value.unwrap_or_default()));
    shared.history().read(partition, from..consumer.position(), records.into_map());
    Ok(())
}

/// Adds a partition to the history twice: as a consumer with `read_committed` gets it, and with all records and markers.
pub(super) async fn read_back(client: &Client, shared: &Shared, partition: i32) -> Result<(), ClientError> {
    let (begun, after) = (time::now(), client.config().retry_timeout);
    let is_below = |consumer: &Consumer, end| match consumer.position() {
        position if position < end && begun.elapsed() > after => {
            Err(ClientError::Timeout { what: format!("records of partition {partition} from {position} on"), after })
        }
        position => Ok(position < end),
    };
    let (output, read_back) = (&shared.output, || Operation::new("checker", Kind::ReadBack));
    let from_start = || Consumer::new(client, output, partition, 0, FETCH_WAIT);

    let (mut consumer, stable) = (from_start().read_committed(), client.last_stable_offset(output, partition).await?);
    while is_below(&consumer, stable)? {
        poll(&mut consumer, shared, partition, read_back()).await?;
    }

    let (mut consumer, end) = (from_start(), client.list_offset(output, partition, LATEST).await?);
    let mut entries = Vec::new();
    while is_below(&consumer, end)? {
        for batch in consumer.poll().await?.batches {
            let marker = batch::marker(&batch).map(|marker| Entry::Marker { commits: marker.commit });
            for record in batch::records(&batch)? {
                let entry = marker.clone().unwrap_or(Entry::Record(record.value.unwrap_or_default()));
                entries.push((record.offset, batch.header.producer_id, entry));
            }
        }
    }
    shared.history().found(partition, entries);
    Ok(())
}
