//! Serves a replica's log to consumers, and lets their fetches wait.

use std::sync::Arc;

use bellwether_core::{ConsumerFetch, ConsumerFetchResult, ReadCommitted};
use bellwether_env::fs::Region;
use bellwether_sync::Notifier;
use bellwether_trace::NodeId;
use bellwether_wire::{AbortedTransaction, BatchHeader, FetchPartition, ResponseError, batch};
use bytes::Bytes;

use super::{Inner, Replica};

/// One partition's part of the response to a consumer.
pub(crate) struct Consumed {
    pub(crate) error: Option<ResponseError>,
    /// Where the log diverges from what the consumer has read.
    pub(crate) diverging: Option<(i32, i64)>,
    pub(crate) bounds: Bounds,
    pub(crate) aborted: Vec<AbortedTransaction>,
    pub(crate) records: Vec<Bytes>,
    /// Further records, which are still in their file.
    pub(crate) region: Option<Region>,
    pub(crate) bytes: usize,
}

/// What a share fetch has found.
pub(crate) enum Shared {
    /// The fetch offset is below the log start offset, which is the value here.
    Deleted(i64),
    /// Whole batches in their pieces, the aborted transactions among them, and the offset below which the group may
    /// read.
    Batches(Vec<(BatchHeader, Vec<Bytes>)>, Vec<AbortedTransaction>, i64),
}

/// The offsets of a log that a fetch response reports.
#[derive(Clone, Copy)]
pub(crate) struct Bounds {
    pub(super) log_start: i64,
    pub(super) last_stable: i64,
    pub(super) high_watermark: i64,
}

impl Bounds {
    const UNKNOWN: Bounds = Bounds { log_start: -1, last_stable: -1, high_watermark: -1 };

    pub(crate) fn report(self, place: &mut FetchPartition) {
        place.log_start_offset = self.log_start;
        place.last_stable_offset = self.last_stable;
        place.high_watermark = self.high_watermark;
    }
}

impl Replica {
    /// The number of bytes available to a consumer. `None` means to respond immediately, because of an error, a
    /// position above the high watermark or in an older segment, or a negative limit. Otherwise registers the notifier.
    ///
    /// The result is at most `max`, as in Kafka (`DelayedFetch.tryComplete`), unless the first batch is to be sent
    /// `whole`. Without `measure`, any available data counts as 1.
    pub(crate) fn consumable(
        &self,
        fetch: &ConsumerFetch,
        committed: Option<&ReadCommitted>,
        max: Option<usize>,
        whole: bool,
        measure: bool,
        notifier: &Arc<Notifier>,
    ) -> Option<usize> {
        let inner = &mut *self.lock();
        let offset = fetch.offset;
        let bound = inner.read_bound(committed);
        if inner.serves_later(fetch) {
            inner.consumers.add(notifier);
            return Some(0);
        }
        if offset > inner.partition.read_bound() || inner.check_consumer(fetch) != Ok(ConsumerFetchResult::Records) {
            return None;
        }
        inner.consumers.add(notifier);
        if offset >= bound {
            return Some(0);
        }
        let max = max.filter(|_| !inner.log.is_segment_between(offset, bound))?;
        if !measure {
            return Some(1);
        }
        match inner.log.bytes_between(offset, bound).ok()? as usize {
            bytes if bytes > max && whole => inner.log.read_bytes(offset, bound, max, true).ok().map(|slice| slice.len),
            bytes => Some(bytes.min(max)),
        }
    }

    /// Reads for a consumer, below the high watermark or the last stable offset, and up to the exact number of bytes
    /// requested. `max` is `None` for a negative limit, and then nothing is read.
    pub(crate) fn consume(
        self: &Arc<Self>,
        fetch: &ConsumerFetch,
        committed: Option<&ReadCommitted>,
        read_committed: bool,
        max: Option<usize>,
        at_least_one: bool,
        takes_region: bool,
    ) -> Consumed {
        let inner = &mut *self.lock();
        let offset = fetch.offset;
        let mut consumed = Consumed {
            error: None,
            diverging: None,
            bounds: inner.bounds(),
            aborted: Vec::new(),
            records: Vec::new(),
            region: None,
            bytes: 0,
        };
        let bound = inner.read_bound(committed);
        let response = match inner.check_consumer(fetch) {
            Err(_) if inner.serves_later(fetch) => Ok(None),
            Ok(ConsumerFetchResult::Records) if offset < bound => {
                max.map(Some).ok_or(ResponseError::UnknownServerError)
            }
            Ok(ConsumerFetchResult::Records) => Ok(None),
            Ok(ConsumerFetchResult::Diverging { epoch, end }) => {
                consumed.diverging = Some((epoch, end));
                Ok(None)
            }
            Err(error) => Err(error),
        };
        match response {
            Err(error) => {
                consumed.error = Some(error);
                consumed.bounds = Bounds::UNKNOWN;
            }
            Ok(None) => {}
            Ok(Some(max)) => {
                let (begun, region) = takes_region.then(|| inner.log.read_lazily(offset, bound, max)).flatten().unzip();
                let whole =
                    || inner.log.read_visible(offset, bound, max, at_least_one, |empty| !inner.kafka_keeps(empty));
                let slice = begun.map_or_else(whole, Ok).map_err(|error| self.read_failed(inner, &error));
                match slice
                    .and_then(|slice| Ok((self.serve(inner, fetch, committed, read_committed, slice.end)?, slice)))
                {
                    Ok((aborted, slice)) => {
                        consumed.region = region;
                        (consumed.records, consumed.bytes, consumed.aborted) = (slice.bytes, slice.len, aborted)
                    }
                    Err(error) => consumed.error = Some(error),
                }
            }
        }
        consumed
    }

    /// Reads the records below `until` for a share group. The last batch is whole, so it may extend past `until`.
    pub(crate) fn consume_until(
        self: &Arc<Self>,
        fetch: &ConsumerFetch,
        read_committed: bool,
        until: i64,
        (max, at_least_one): (usize, bool),
    ) -> Result<Shared, ResponseError> {
        let inner = &mut *self.lock();
        inner.check_leader(fetch.leader_epoch)?;
        let committed = read_committed.then(|| inner.partition.look());
        let (log_start, bound) = (inner.partition.log_start(), inner.read_bound(committed.as_ref()));
        if fetch.offset < log_start {
            return Ok(Shared::Deleted(log_start));
        }
        if fetch.offset >= bound.min(until) {
            return Ok(Shared::Batches(Vec::new(), Vec::new(), bound));
        }
        let last = if until < bound { inner.log.headers(until - 1).next().transpose() } else { Ok(None) };
        let slice = last
            .map(|last| last.map_or(bound, |last| last.next_offset().min(bound)))
            .and_then(|below| {
                // Limit the bytes first: a read from files fetches as many bytes as it may, and only then checks their
                // offsets.
                let wanted = usize::try_from(inner.log.bytes_between(fetch.offset, below)?).unwrap_or(max);
                inner.log.read_bytes(fetch.offset, below, max.min(wanted), at_least_one)
            })
            .map_err(|error| self.read_failed(inner, &error))?;
        let aborted = self.serve(inner, fetch, committed.as_ref(), read_committed, slice.end)?;
        Ok(Shared::Batches(batch::in_pieces(slice.bytes), aborted, bound))
    }

    /// The step that gives a consumer the records up to `end`. Returns the aborted transactions among them.
    fn serve(
        self: &Arc<Self>,
        inner: &mut Inner,
        fetch: &ConsumerFetch,
        committed: Option<&ReadCommitted>,
        read_committed: bool,
        end: i64,
    ) -> Result<Vec<AbortedTransaction>, ResponseError> {
        let served = match committed {
            _ if end <= fetch.offset => Ok(Vec::new()),
            Some(look) => {
                let aborted = inner.log.aborted(fetch.offset, end).map_err(|error| self.read_failed(inner, &error))?;
                let compacted = inner.compaction.compact || inner.partition.cleaned().is_some();
                inner.partition.read_committed(fetch, look, end, &aborted, compacted, &mut inner.fx)
            }
            None => inner.partition.read(fetch, end, &mut inner.fx).map(|_| Vec::new()),
        };
        if read_committed && served.is_ok() && end > fetch.offset {
            inner.partition.report_isolation(&mut inner.fx);
        }
        let _ = self.carry_out(inner, &[]);
        Ok(served?
            .iter()
            .map(|txn| AbortedTransaction { producer_id: txn.producer, first_offset: txn.first_offset })
            .collect())
    }

    /// Notes the state of the log when a fetch with `read_committed` arrives.
    pub(crate) fn look(&self) -> ReadCommitted {
        self.lock().partition.look()
    }

    pub(crate) fn forget_consumer(&self, notifier: &Arc<Notifier>) {
        self.lock().consumers.remove(notifier);
    }

    /// The follower in the consumer's rack that it should read from, given the brokers in that rack. The follower
    /// itself checks whether the logs match.
    pub(crate) fn preferred_read_replica(&self, fetch: &ConsumerFetch, in_rack: &[NodeId]) -> Option<NodeId> {
        if in_rack.is_empty() {
            return None;
        }
        let inner = self.lock();
        if inner.closed.is_some() || inner.partition.check_epoch(fetch.leader_epoch).is_err() {
            return None;
        }
        inner.partition.preferred_read_replica(fetch.offset, in_rack)
    }

    pub(crate) fn bounds(&self) -> Bounds {
        self.lock().bounds()
    }
}

impl Inner {
    pub(super) fn bounds(&self) -> Bounds {
        let partition = &self.partition;
        Bounds {
            log_start: partition.log_start(),
            last_stable: partition.last_stable_offset(),
            high_watermark: partition.high_watermark(),
        }
    }

    /// The end of what a consumer may see.
    fn read_bound(&self, committed: Option<&ReadCommitted>) -> i64 {
        committed.map_or_else(|| self.partition.read_bound(), |look| self.partition.stable_bound(look))
    }

    fn serves_later(&self, fetch: &ConsumerFetch) -> bool {
        self.closed.is_none() && self.partition.serves_later(fetch)
    }

    fn check_consumer(&self, fetch: &ConsumerFetch) -> Result<ConsumerFetchResult, ResponseError> {
        if let Some(error) = self.closed {
            return Err(error);
        }
        self.partition.check_consumer(fetch)
    }
}
