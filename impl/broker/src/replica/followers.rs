//! A replica as a leader: serves its log to followers, and parks their fetches.
//!
//! A fetch may stay parked across many requests of its follower's fetch session. The replica tells the session when
//! something changes, so idle partitions cost no work.

use std::sync::Arc;

use bellwether_core::{CleanBound, CleanReport, IncomingFetch, Millis, Partition, ReplicaFetchResult};
use bellwether_sync::Notifier;
use bellwether_trace::{ErrorCode, FetchResult, NodeId, TopicPartition};
use bellwether_wire::ResponseError;
use bytes::Bytes;
use parking_lot::Mutex;

use super::reading::Bounds;
use super::{Inner, Offline, Replica, Throttle};

/// A follower's fetch of one partition.
#[derive(Clone, Copy)]
pub(crate) struct FollowerFetch {
    pub(crate) fetch: IncomingFetch,
    /// The high watermark that the follower knows.
    pub(crate) high_watermark: i64,
    /// How far it has cleaned its log, if the topic is compacted.
    pub(crate) report: Option<CleanReport>,
    pub(crate) max_bytes: usize,
}

/// The response to a follower's fetch of one partition.
pub(crate) struct Responded {
    pub(crate) records: Vec<Bytes>,
    /// The size of the records.
    pub(crate) bytes: usize,
    pub(crate) bounds: Bounds,
    pub(crate) cleaning: Option<CleanBound>,
}

/// When a parked fetch needs its response.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Due {
    /// Not until the partition changes.
    NotYet,
    /// With the session's next response. Sending a response for this change alone would double the round trips of a
    /// write.
    NextResponse,
    Now,
}

/// The result of processing a follower's fetch.
pub(crate) struct Received {
    pub(crate) result: FetchResult,
    /// Start of this log, for a follower that asks for an offset below it.
    pub(crate) log_start: i64,
    pub(crate) due: Due,
}

/// The part of a follower's fetch session through which its partitions report changes.
#[derive(Default)]
pub(crate) struct Watch {
    /// Notified when a fetch may have become due.
    pub(crate) notifier: Notifier,
    changed: Mutex<Vec<TopicPartition>>,
    /// When the session's last request was received, and until when it may wait.
    last_request: Mutex<(Millis, Millis)>,
}

impl Watch {
    pub(crate) fn requested_at(&self, now: Millis, max_wait: Millis) {
        *self.last_request.lock() = (now, now.saturating_add(max_wait));
    }

    /// The partitions that have changed since their fetch was received or reviewed.
    pub(crate) fn take_changed(&self) -> Vec<TopicPartition> {
        std::mem::take(&mut self.changed.lock())
    }
}

/// The fetches that wait at a replica, one for each follower.
pub(super) struct WaitingFetches {
    tp: TopicPartition,
    fetches: Vec<WaitingFetch>,
}

struct WaitingFetch {
    fetch: IncomingFetch,
    watch: Arc<Watch>,
    /// The session has been told of a change, and has not reviewed the fetch yet.
    flagged: bool,
    /// The log still ends at the fetch offset.
    at_end: bool,
}

impl WaitingFetch {
    fn flag(&mut self, tp: TopicPartition) {
        if !std::mem::replace(&mut self.flagged, true) {
            self.watch.changed.lock().push(tp);
        }
    }

    /// Counts the follower as caught up while its session's last request waits.
    fn credit(&self, partition: &mut Partition) {
        if self.at_end {
            let (heard, deadline) = *self.watch.last_request.lock();
            partition.waited(&self.fetch, heard, deadline);
        }
    }
}

impl WaitingFetches {
    pub(super) fn new(tp: TopicPartition) -> WaitingFetches {
        WaitingFetches { tp, fetches: Vec::new() }
    }

    /// Makes the sessions review their fetches before their next response.
    pub(super) fn flag(&mut self) {
        self.fetches.iter_mut().for_each(|waiting| waiting.flag(self.tp));
    }

    /// Wakes the sessions to review their fetches now.
    pub(super) fn notify(&mut self, partition: &mut Partition) {
        for waiting in &mut self.fetches {
            waiting.credit(partition);
            waiting.at_end &= partition.log_end() == waiting.fetch.fetch_offset;
            waiting.flag(self.tp);
            waiting.watch.notifier.notify();
        }
    }

    fn remove(&mut self, partition: &mut Partition, which: impl Fn(&IncomingFetch) -> bool) -> Option<WaitingFetch> {
        let waiting = self.fetches.swap_remove(self.fetches.iter().position(|waiting| which(&waiting.fetch))?);
        waiting.credit(partition);
        Some(waiting)
    }
}

impl Replica {
    /// Processes a follower's fetch. Fails if the partition is offline. A valid fetch is parked until it gets its
    /// response or is forgotten, and `watch` learns of changes in the meantime.
    pub(crate) fn receive(
        self: &Arc<Self>,
        now: Millis,
        asked: &FollowerFetch,
        throttle: &Throttle,
        watch: &Arc<Watch>,
    ) -> Result<Received, ResponseError> {
        let (inner, fetch) = (&mut *self.lock(), asked.fetch);
        if let Some(error) = inner.closed {
            return Err(error);
        }
        if let Some(mut superseded) = inner.followers.remove(&mut inner.partition, |f| f.follower == fetch.follower) {
            superseded.flag(self.tp);
            superseded.watch.notifier.notify();
        }
        let result = inner.partition.on_replica_fetch(now, &fetch, &mut inner.fx);
        if result == FetchResult::Ok {
            let bound = |partition: &Partition| partition.clean_bound().map(|told| told.bound);
            let (before, cleaned) = (bound(&inner.partition), asked.report.map_or(0, |report| report.cleaned));
            inner.partition.on_clean_report(fetch.follower, cleaned, &mut inner.fx);
            if bound(&inner.partition) != before {
                inner.followers.flag();
            }
        }
        self.carry_out(inner, &[]).map_err(|Offline| ResponseError::KafkaStorageError)?;
        let mut due = Due::Now;
        if result == FetchResult::Ok {
            let at_end = inner.partition.log_end() == fetch.fetch_offset;
            inner.followers.fetches.push(WaitingFetch { fetch, watch: watch.clone(), flagged: false, at_end });
            due = inner.due(now, asked, throttle);
        }
        Ok(Received { result, log_start: inner.partition.log_start(), due })
    }

    /// Checks whether a parked fetch has become due after a change.
    pub(crate) fn review(&self, now: Millis, asked: &FollowerFetch, throttle: &Throttle) -> Due {
        let inner = &mut *self.lock();
        if let Some(waiting) = inner.followers.fetches.iter_mut().find(|waiting| waiting.fetch == asked.fetch) {
            waiting.flagged = false;
        }
        inner.due(now, asked, throttle)
    }

    /// Drops a parked fetch without a response.
    pub(crate) fn forget_follower(&self, fetch: &IncomingFetch) {
        let inner = &mut *self.lock();
        inner.followers.remove(&mut inner.partition, |f| f == fetch);
    }

    /// Responds to a parked fetch. `Err(None)` means that there is nothing to send, because a newer fetch has arrived or
    /// the partition is offline.
    pub(crate) fn respond(
        self: &Arc<Self>,
        now: Millis,
        fetch: &IncomingFetch,
        throttle: &Throttle,
        max: usize,
        at_least_one: bool,
    ) -> Result<Responded, Option<ErrorCode>> {
        let inner = &mut *self.lock();
        inner.followers.remove(&mut inner.partition, |f| f == fetch);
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
            ReplicaFetchResult::Records { high_watermark } => {
                let bounds = Bounds { high_watermark, ..inner.bounds() };
                Ok(Responded { records, bytes, bounds, cleaning: inner.partition.clean_bound() })
            }
            ReplicaFetchResult::Error(error) => Err(Some(error)),
            ReplicaFetchResult::Superseded => Err(None),
        }
    }
}

impl Inner {
    fn due(&self, now: Millis, asked: &FollowerFetch, throttle: &Throttle) -> Due {
        let (partition, fetch) = (&self.partition, &asked.fetch);
        let grown = partition.log_end() > fetch.fetch_offset;
        let over = self.closed.is_some() || partition.is_over(fetch);
        let lacks_bound =
            asked.report.zip(partition.clean_bound()).is_some_and(|(known, told)| known.bound < told.bound);
        if over || partition.log_start() > fetch.log_start || grown && !self.holds_back(now, fetch.follower, throttle) {
            Due::Now
        } else if grown || lacks_bound || partition.has_update_for(fetch, asked.high_watermark) {
            // Nothing signals the end of a throttle, so the follower must fetch again.
            Due::NextResponse
        } else {
            Due::NotYet
        }
    }

    /// Whether the throttle withholds records from this follower (`ReplicaManager.shouldLeaderThrottle`).
    fn holds_back(&self, now: Millis, follower: NodeId, throttle: &Throttle) -> bool {
        self.throttled.as_leader && !self.partition.isr().contains(&follower) && throttle.is_exceeded(now)
    }
}
