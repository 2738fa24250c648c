//! Reads the topic with `read_committed`: a rate counts only if consumers get what was committed.

use std::time::Instant;

use anyhow::{Context as _, bail, ensure};
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::{ResponseKind, batch};

use super::TIMEOUT;
use crate::connection::Connection;
use crate::{frames, topic};

const READ_COMMITTED: i8 = 1;

/// Fails unless each partition has exactly this many committed records, and no others.
pub(super) fn check(bootstrap: &str, committed: &[usize]) -> anyhow::Result<()> {
    for (address, partitions) in topic::leaders(bootstrap, 1)? {
        let mut connection = Connection::open(&address)?;
        for partition in partitions {
            let expected = *committed.get(partition as usize).context("an unknown partition")?;
            let read = read(&mut connection, partition).with_context(|| format!("partition {partition}"))?;
            ensure!(read == expected, "partition {partition}: {expected} records were committed, but {read} were read");
        }
    }
    Ok(())
}

/// Counts the records of a partition. Waits for the last marker, which may be written after the commit was acknowledged.
fn read(connection: &mut Connection, partition: i32) -> anyhow::Result<usize> {
    let (mut progress, began) = (Progress::default(), Instant::now());
    loop {
        let request = frames::fetch_request(&[(partition, progress.offset)]).with_isolation_level(READ_COMMITTED);
        let ResponseKind::Fetch(response) = connection.call(frames::FETCH, request)? else {
            bail!("not a response to Fetch")
        };
        let found = response.responses.first().and_then(|topic| topic.partitions.first());
        if progress.advance(found.with_context(|| format!("fetch error {}", response.error_code))?)? {
            return Ok(progress.records);
        }
        ensure!(began.elapsed() < TIMEOUT, "read_committed does not get past offset {}", progress.offset);
    }
}

#[derive(Default)]
struct Progress {
    offset: i64,
    records: usize,
}

impl Progress {
    /// Counts the records in a response. True at the end of the log.
    fn advance(&mut self, found: &PartitionData) -> anyhow::Result<bool> {
        ensure!(found.error_code == 0, "fetch error {}", found.error_code);
        ensure!(found.aborted_transactions.as_ref().is_none_or(Vec::is_empty), "a transaction was aborted");
        let mut ends_with_marker = false;
        for batch in batch::split_fetched(&found.records.clone().unwrap_or_default())? {
            self.offset = batch.header.next_offset();
            ends_with_marker = batch.header.is_control();
            if !ends_with_marker {
                self.records += usize::try_from(batch.header.record_count)?;
            }
        }
        let at_end = self.offset >= found.high_watermark;
        ensure!(!at_end || ends_with_marker, "the log does not end with a marker");
        Ok(at_end)
    }
}

#[cfg(test)]
mod tests {
    use bellwether_wire::messages::fetch_response::AbortedTransaction;

    use super::*;

    #[test]
    fn open_aborted_and_unmarked_transactions_do_not_pass() {
        let advance = |found: PartitionData| Progress::default().advance(&found).map_err(|why| why.to_string());
        let open = PartitionData::default().with_high_watermark(1);
        assert_eq!(advance(open.clone()), Ok(false));
        let unmarked = open.with_records(Some(batch::build_transactional(&[(None, None, 0)], 7, 0, 0)));
        assert_eq!(advance(unmarked.clone()).unwrap_err(), "the log does not end with a marker");
        let aborted = unmarked.with_aborted_transactions(Some(vec![AbortedTransaction::default()]));
        assert_eq!(advance(aborted).unwrap_err(), "a transaction was aborted");
    }
}
