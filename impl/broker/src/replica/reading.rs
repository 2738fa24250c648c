//! Serves a replica's log to consumers and followers, and lets their fetches wait.

use std::sync::Arc;

use bellwether_core::{ConsumerAnswer, ConsumerFetch, FetchIn, Millis, ReadCommitted, Responded};
use bellwether_sync::Bell;
use bellwether_trace::{ErrorCode, FetchAnswer, NodeId};
use bellwether_wire::{AbortedTransaction, FetchPartition, ResponseError};
use bytes::Bytes;

use super::{CONSUMER, Inner, Offline, Replica, Throttle};

/// One partition's part of the response to a consumer.
pub(crate) struct Consumed {
    pub(crate) error: Option<ResponseError>,
    /// Where the log diverges from what the consumer has read.
    pub(crate) diverging: Option<(i32, i64)>,
    pub(crate) bounds: Bounds,
    pub(crate) aborted: Vec<AbortedTransaction>,
    pub(crate) records: Vec<Bytes>,
    pub(crate) bytes: usize,
}

/// The offsets of a log that a fetch response reports.
#[derive(Clone, Copy)]
pub(crate) struct Bounds {
    log_start: i64,
    last_stable: i64,
    high_watermark: i64,
}

impl Bounds {
    const UNKNOWN: Bounds = Bounds { log_start: -1, last_stable: -1, high_watermark: -1 };

    pub(crate) fn report(self, place: &mut FetchPartition) {
        place.log_start_offset = self.log_start;
        place.last_stable_offset = self.last_stable;
        place.high_watermark = self.high_watermark;
    }
}

/// The result of processing a follower's fetch.
pub(crate) struct Received {
    pub(crate) answer: FetchAnswer,
    /// Start of this log, for a follower that asks for an offset below it.
    pub(crate) log_start: i64,
    /// The response is due immediately.
    pub(crate) ready: bool,
}

impl Replica {
    /// Number of bytes available to a consumer. `None`: answer immediately, because of an error, a position above the
    /// high watermark or in an older segment, or a negative limit. Otherwise registers the bell. The result is at most
    /// `max`, as in Kafka (`DelayedFetch.tryComplete`), unless the first batch is to be sent `whole`. Without
    /// `measure`, available data counts as 1.
    pub(crate) fn consumable(
        &self,
        fetch: &ConsumerFetch,
        committed: Option<&ReadCommitted>,
        max: Option<usize>,
        whole: bool,
        measure: bool,
        bell: &Arc<Bell>,
    ) -> Option<usize> {
        let inner = &mut *self.lock();
        let offset = fetch.offset;
        let bound = inner.read_bound(committed);
        if offset > inner.partition.read_bound() || inner.check_consumer(fetch) != Ok(ConsumerAnswer::Records) {
            return None;
        }
        inner.consumers.add(CONSUMER, bell);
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
        max: Option<usize>,
        at_least_one: bool,
    ) -> Consumed {
        let inner = &mut *self.lock();
        let offset = fetch.offset;
        let mut consumed = Consumed {
            error: None,
            diverging: None,
            bounds: inner.bounds(),
            aborted: Vec::new(),
            records: Vec::new(),
            bytes: 0,
        };
        let bound = inner.read_bound(committed);
        let answer = match inner.check_consumer(fetch) {
            Ok(ConsumerAnswer::Records) if offset < bound => max.map(Some).ok_or(ResponseError::UnknownServerError),
            Ok(ConsumerAnswer::Records) => Ok(None),
            Ok(ConsumerAnswer::Diverging { epoch, end }) => {
                consumed.diverging = Some((epoch, end));
                Ok(None)
            }
            Err(error) => Err(error),
        };
        match answer {
            Err(error) => {
                consumed.error = Some(error);
                consumed.bounds = Bounds::UNKNOWN;
            }
            Ok(None) => {}
            Ok(Some(max)) => {
                let slice = inner
                    .log
                    .read_bytes(offset, bound, max, at_least_one)
                    .map_err(|error| self.read_failed(inner, &error));
                match slice.and_then(|slice| Ok((self.serve(inner, fetch, committed, slice.end)?, slice))) {
                    Ok((aborted, slice)) => {
                        (consumed.records, consumed.bytes, consumed.aborted) = (slice.bytes, slice.len, aborted)
                    }
                    Err(error) => consumed.error = Some(error),
                }
            }
        }
        consumed
    }

    /// The step that gives a consumer the records up to `end`. Returns the aborted transactions among them.
    fn serve(
        self: &Arc<Self>,
        inner: &mut Inner,
        fetch: &ConsumerFetch,
        committed: Option<&ReadCommitted>,
        end: i64,
    ) -> Result<Vec<AbortedTransaction>, ResponseError> {
        let served = match committed {
            _ if end <= fetch.offset => Ok(Vec::new()),
            Some(look) => {
                let aborted = inner.log.aborted(fetch.offset, end).map_err(|error| self.read_failed(inner, &error))?;
                let compacted = inner.compaction.compact || inner.cleaned.is_some();
                inner.partition.read_committed(fetch, look, end, &aborted, compacted, &mut inner.fx)
            }
            None => inner.partition.read(fetch, end, &mut inner.fx).map(|_| Vec::new()),
        };
        let _ = self.carry_out(inner, &[]);
        Ok(served?
            .iter()
            .map(|txn| AbortedTransaction { producer_id: txn.producer, first_offset: txn.first_offset })
            .collect())
    }

    /// A fetch with `read_committed` arrives.
    pub(crate) fn look(&self) -> ReadCommitted {
        self.lock().partition.look()
    }

    pub(crate) fn forget_consumer(&self, bell: &Arc<Bell>) {
        self.lock().consumers.remove(bell);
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

    /// Processes a follower's fetch. `Err`: the partition is offline. If there is nothing to send, registers the bell.
    pub(crate) fn receive(
        self: &Arc<Self>,
        now: Millis,
        fetch: &FetchIn,
        throttle: &Throttle,
        bell: &Arc<Bell>,
    ) -> Result<Received, ResponseError> {
        let inner = &mut *self.lock();
        if let Some(error) = inner.closed {
            return Err(error);
        }
        let answer = inner.partition.on_replica_fetch(now, fetch, &mut inner.fx);
        // Releases this follower's earlier fetch, which is superseded.
        inner.followers.ring_for(fetch.follower);
        let ready = !matches!(answer, FetchAnswer::Ok) || inner.has_news_for(now, fetch, throttle);
        if !ready {
            inner.followers.add(fetch.follower, bell);
        }
        self.carry_out(inner, &[]).map_err(|Offline| ResponseError::KafkaStorageError)?;
        Ok(Received { answer, log_start: inner.partition.log_start(), ready })
    }

    /// Whether there is still no reason to answer this fetch. If so, registers the bell again.
    pub(crate) fn still_waits(&self, now: Millis, fetch: &FetchIn, throttle: &Throttle, bell: &Arc<Bell>) -> bool {
        let inner = &mut *self.lock();
        let waits =
            inner.closed.is_none() && !inner.partition.is_over(fetch) && !inner.has_news_for(now, fetch, throttle);
        if waits {
            inner.followers.add(fetch.follower, bell);
        }
        waits
    }

    /// Answers a processed follower fetch: records, their size, and the bounds of the log. `Err(None)`: a
    /// newer fetch has arrived, so this response will be ignored.
    pub(crate) fn respond(
        self: &Arc<Self>,
        now: Millis,
        fetch: &FetchIn,
        throttle: &Throttle,
        max: usize,
        at_least_one: bool,
    ) -> Result<(Vec<Bytes>, usize, Bounds), Option<ErrorCode>> {
        let inner = &mut *self.lock();
        let (mut end, mut records, mut bytes) = (fetch.fetch_offset, Vec::new(), 0);
        if inner.closed.is_some() {
            return Err(None);
        }
        let log_end = inner.partition.log_end();
        if log_end > end && !inner.holds_back(now, fetch.follower, throttle) {
            match inner.log.read(end, log_end, max, at_least_one) {
                Ok(slice) => (end, records, bytes) = (slice.end, slice.bytes, slice.len),
                // The next fetch reports that the partition is offline.
                Err(error) => {
                    self.read_failed(inner, &error);
                    return Err(None);
                }
            }
        }
        if inner.throttled.as_leader {
            throttle.record(now, bytes);
        }
        let outcome = inner.partition.respond(fetch, end, &mut inner.fx);
        let _ = self.carry_out(inner, &[]);
        match outcome {
            Responded::Records { high_watermark } => Ok((records, bytes, Bounds { high_watermark, ..inner.bounds() })),
            Responded::Error(error) => Err(Some(error)),
            Responded::Superseded => Err(None),
        }
    }

    /// Whether the throttle pauses fetching by this replica (`AbstractFetcherThread.shouldFollowerThrottle`).
    pub(crate) fn must_pause(&self, now: Millis, throttle: &Throttle) -> bool {
        let inner = self.lock();
        inner.throttled.as_follower && !inner.caught_up && throttle.is_exceeded(now)
    }

    /// Whether the throttle counts the bytes that this replica fetches from its leader.
    pub(crate) fn is_throttled_follower(&self) -> bool {
        self.lock().throttled.as_follower
    }

    pub(crate) fn forget_follower(&self, bell: &Arc<Bell>) {
        self.lock().followers.remove(bell);
    }
}

impl Inner {
    fn bounds(&self) -> Bounds {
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

    /// Whether this follower lacks records, or has records that were deleted.
    fn has_news_for(&self, now: Millis, fetch: &FetchIn, throttle: &Throttle) -> bool {
        let grown = self.partition.log_end() > fetch.fetch_offset;
        (grown && !self.holds_back(now, fetch.follower, throttle)) || self.partition.log_start() > fetch.log_start
    }

    /// Whether the throttle withholds records from this follower (`ReplicaManager.shouldLeaderThrottle`).
    fn holds_back(&self, now: Millis, follower: NodeId, throttle: &Throttle) -> bool {
        self.throttled.as_leader && !self.partition.isr().contains(&follower) && throttle.is_exceeded(now)
    }

    fn check_consumer(&self, fetch: &ConsumerFetch) -> Result<ConsumerAnswer, ResponseError> {
        if let Some(error) = self.closed {
            return Err(error);
        }
        self.partition.check_consumer(fetch)
    }
}
