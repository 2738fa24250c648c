//! Searches all records of a topic, for the page.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::{Duration, Instant};

use bellwether_registry::{Decoder, Registry};
use bellwether_wire::batch::{HEADER_LEN, decompressed};

use super::records::{BUDGET, Stored, field, record};
use super::{Admin, RecordView};
use crate::error::Error;

/// A search ends after this time, well before the page stops waiting for it.
pub(crate) const SEARCH_TIME: Duration = Duration::from_secs(15);
/// The most matches that are kept.
const KEPT: usize = 1000;

type Filter = Box<dyn Fn(&RecordView) -> bool + Send>;

/// What a search has covered.
#[derive(Default)]
pub(crate) struct Coverage {
    pub searched: u64,
    pub matched: u64,
    /// The number of partitions that were not read to their end.
    pub unfinished: usize,
    pub is_out_of_time: bool,
}

struct Search {
    filter: Filter,
    decoder: Decoder,
    deadline: Instant,
    keeps_oldest: bool,
    /// By time, offset and partition.
    matches: BTreeMap<(i64, i64, i32), RecordView>,
    coverage: Coverage,
}

impl Admin {
    /// The newest records that pass the filter, or the oldest from an offset on. The filter sees whole keys and values.
    pub(crate) async fn search(
        &self,
        topic: &str,
        from: Option<i64>,
        registry: &Registry,
        filter: Filter,
    ) -> Result<(Vec<RecordView>, Coverage), Error> {
        let (partitions, decoder) = (self.measured(topic).await?, registry.decoder().await);
        let (deadline, (matches, coverage)) = (Instant::now() + SEARCH_TIME, Default::default());
        let mut search = Search { filter, decoder, deadline, keeps_oldest: from.is_some(), matches, coverage };
        for partition in &partitions {
            let Ok(log) = self.log(topic, partition) else {
                search.coverage.unfinished += 1;
                continue;
            };
            let mut left = log.offsets.start.max(from.unwrap_or(0))..log.offsets.end;
            while !left.is_empty()
                && search.has_time()
                && let Ok(batches) = log.stored(left.start).await
            {
                let next = batches.last().map_or(left.end, |last| last.batch.header.next_offset());
                let (index, offsets) = (partition.partition, left.clone());
                let read = tokio::task::spawn_blocking(move || {
                    (batches.into_iter().all(|batch| search.read(index, batch, &offsets).is_some()), search)
                });
                let is_read;
                (is_read, search) =
                    read.await.map_err(|error| Error::Unavailable(format!("the search failed: {error}")))?;
                if !is_read {
                    break;
                }
                left.start = next;
            }
            search.coverage.unfinished += usize::from(!left.is_empty());
        }
        Ok((search.matches.into_values().collect(), search.coverage))
    }
}

impl Search {
    fn has_time(&mut self) -> bool {
        self.coverage.is_out_of_time = Instant::now() > self.deadline;
        !self.coverage.is_out_of_time
    }

    /// `None` if the batch is malformed or too large, or if the time is up.
    fn read(&mut self, partition: i32, stored: Stored, offsets: &Range<i64>) -> Option<()> {
        let stored = Stored { batch: decompressed(stored.batch, BUDGET).ok()?, ..stored };
        let mut rest = stored.batch.bytes.get(HEADER_LEN..)?;
        for _ in 0..stored.batch.header.record_count {
            let body = field(&mut rest)?.filter(|_| self.has_time())?;
            let view = |is_whole| record(partition, &stored, body, Some(&self.decoder), is_whole);
            let whole = view(true)?;
            if whole.marker.is_some() || !offsets.contains(&whole.offset) {
                continue;
            }
            self.coverage.searched += 1;
            if (self.filter)(&whole) {
                self.coverage.matched += 1;
                self.matches.insert((whole.timestamp, whole.offset, partition), view(false)?);
            }
            if self.matches.len() > KEPT {
                drop(if self.keeps_oldest { self.matches.pop_last() } else { self.matches.pop_first() });
            }
        }
        Some(())
    }
}
