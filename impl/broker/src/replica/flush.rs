//! Flushes and closes a replica's log, and supplies its checkpoints.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use bellwether_core::Millis;
use bellwether_log::{Log, LogConfig};
use bellwether_wire::ResponseError;

use super::outbox::{Maintenance, Outbox};
use super::store::Checkpoint;
use super::{Inner, Replica};

/// When to flush a log, besides at the end of each segment. After `messages` records (flush.messages) the log is
/// flushed before any response is sent. After `ms` (flush.ms) it is flushed in the background.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Flush {
    pub(crate) messages: u64,
    pub(crate) ms: Millis,
}

impl Flush {
    /// Tells the background task to check for due flushes from now on, unless flush.ms has its default, which means
    /// never.
    pub(super) fn announce(self, outbox: &Outbox) {
        if self.ms < i64::MAX.unsigned_abs() {
            outbox.flushes_by_time.store(true, Ordering::Relaxed);
        }
    }
}

impl Replica {
    /// Whether flush.ms has passed since the last flush.
    pub(crate) fn flush_is_due(&self, now: Millis) -> bool {
        let inner = &mut *self.lock_to_look();
        if inner.unflushed == 0 {
            inner.flushed_at = now;
        }
        let due = inner.closed.is_none() && !inner.flushing && now.saturating_sub(inner.flushed_at) >= inner.flush.ms;
        if due {
            (inner.flushing, inner.flushed_at) = (true, now);
        }
        due
    }

    /// Flushes the inactive segments, or the whole log. Blocks the caller, but releases the replica's lock while it
    /// waits for the disk. That is safe because the log ignores the result if it was truncated in the meantime.
    pub(crate) fn flush(self: &Arc<Self>, all: bool) {
        let job = {
            let inner = &mut *self.lock();
            if all {
                inner.unflushed = 0;
            }
            inner.log.flush_job(all)
        };
        let outcome = job.as_ref().map_or(Ok(()), |job| job.run());
        let inner = &mut *self.lock();
        inner.flushing = false;
        match (outcome, job) {
            (Ok(()), Some(job)) => {
                inner.log.flushed(&job);
                // More segments may have rolled in the meantime. Do not wait for the next append to flush them.
                if inner.closed.is_none() && inner.log.has_unflushed_segments() {
                    inner.flushing = true;
                    self.outbox.maintenance(Maintenance::Flush(self.clone()));
                }
            }
            (Ok(()), None) => {}
            (Err(_), _) if inner.closed.is_some() => {}
            // The next flush covers these records too.
            (Err(error), _) if error.is_out_of_descriptors() => inner.unflushed = inner.unflushed.max(1),
            (Err(error), _) => {
                tracing::error!(tp = %self.tp, %error, "the log cannot be flushed, the partition goes offline");
                self.go_offline(inner);
            }
        }
    }

    /// Flushes the log and marks it clean, for a clean stop. Nothing is served afterwards. Returns whether all of it is
    /// on disk.
    pub(crate) fn close(&self) -> bool {
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return false;
        }
        inner.closed = Some(ResponseError::KafkaStorageError);
        self.cut();
        let end = inner.log.end_offset();
        let (recovery_point, log_start) = inner.log_bounds();
        let log = std::mem::replace(&mut inner.log, Log::memory(LogConfig::default()));
        let closed = log.close();
        inner.at_close = Some((if closed.is_ok() { end } else { recovery_point }, log_start));
        if let Err(error) = &closed {
            tracing::error!(tp = %self.tp, %error, "the log cannot be closed");
        }
        closed.is_ok()
    }

    /// The log's entry in the checkpoints.
    pub(crate) fn checkpoint(&self) -> Checkpoint<'_> {
        let inner = self.lock_to_look();
        let (recovery_point, log_start) = inner.at_close.unwrap_or_else(|| inner.log_bounds());
        Checkpoint {
            topic: &self.topic,
            partition: self.tp.partition,
            high_watermark: inner.partition.high_watermark(),
            recovery_point,
            log_start,
            cleaned: inner.partition.cleaned(),
        }
    }
}

impl Inner {
    /// The log's recovery point, and its start offset if that is not the start of the first segment.
    fn log_bounds(&self) -> (i64, Option<i64>) {
        let start = self.log.start_offset();
        let first = self.log.segments().first().map_or(start, |s| s.base_offset);
        (self.log.recovery_point(), (start > first).then_some(start))
    }
}
