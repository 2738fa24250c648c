//! Operations on a replica's log for its topic's configuration and for administrators: settings, retention,
//! DeleteRecords, descriptions.

use std::sync::Arc;

use bellwether_core::Expired;
use bellwether_log::{ActiveProducer, Log, LogError, SegmentInfo};
use bellwether_sync::Notifier;
use bellwether_wire::ResponseError;

use super::outbox::Maintenance;
use super::{Inner, Offline, Replica, TopicSettings, random};
use crate::clock::clients_ms;

impl Replica {
    /// Applies the topic's configuration.
    pub(crate) fn set_topic(&self, settings: &Arc<TopicSettings>) {
        if Arc::ptr_eq(&self.settings.lock(), settings) {
            return;
        }
        *self.settings.lock() = settings.clone();
        let inner = &mut *self.lock();
        (inner.flush, inner.retention, inner.compaction) = (settings.flush, settings.retention, settings.compaction);
        settings.flush.announce(&self.outbox);
        inner.throttled = settings.throttled(self.tp.partition);
        inner.log.set_config(settings.log_of(random()));
    }

    /// The topic's effective settings.
    pub(crate) fn settings(&self) -> Arc<TopicSettings> {
        self.settings.lock().clone()
    }

    /// Forgets producers that have been idle since `before` (ms since 1970).
    pub(crate) fn expire_producers(self: &Arc<Self>, before: i64) {
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return;
        }
        inner.partition.expire_producers(before, &mut inner.fx);
        inner.log.expire_producers(before);
        let _ = self.carry_out(inner, &[]);
    }

    /// Deletes segments that exceed the retention time at `now` (ms since 1970) or the retention size.
    pub(crate) fn clean(self: &Arc<Self>, now: i64, compacted: bool) {
        if self.lock_to_look().compaction.compact != compacted {
            return;
        }
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return;
        }
        let segments = inner.dated_segments();
        let expired = inner.retention.expired(&segments, inner.partition.high_watermark(), now);
        let Some(Expired { log_start, roll }) = expired else { return };
        if roll && let Err(error) = inner.log.roll() {
            tracing::error!(tp = %self.tp, %error, "cannot roll the active segment, so nothing is deleted");
            return;
        }
        inner.partition.advance_log_start(log_start, &mut inner.fx);
        let _ = self.carry_out(inner, &[]);
    }

    /// Moves the start of the log forward. A log in memory may roll first, so that deleted records do not stay until
    /// the active segment is full.
    pub(super) fn advance_start(&self, log: &mut Log, to: i64) -> Result<bool, LogError> {
        if self.settings().memory.is_some_and(|limit| limit.ends_segment(&self.claims, log, to))
            && let Err(error) = log.roll()
        {
            tracing::warn!(tp = %self.tp, %error, "cannot roll the active segment, so deleted records stay in memory");
        }
        log.advance_start(to)
    }

    /// DeleteRecords: returns the offset that the low watermark must reach before the response.
    pub(crate) fn delete_records(self: &Arc<Self>, offset: i64) -> Result<i64, ResponseError> {
        let inner = &mut *self.lock();
        if let Some(error) = inner.closed {
            return Err(error);
        }
        let wanted = inner.partition.delete_records(offset, inner.retention.delete, &mut inner.fx);
        self.carry_out(inner, &[]).map_err(|Offline| ResponseError::KafkaStorageError)?;
        if wanted.is_ok() {
            self.outbox.maintenance(Maintenance::Checkpoint);
        }
        wanted
    }

    /// The low watermark. If it is below `wanted`, registers the notifier.
    pub(crate) fn low_watermark(&self, wanted: i64, notifier: &Arc<Notifier>) -> Result<i64, ResponseError> {
        let inner = &mut *self.lock();
        if let Some(error) = inner.closed {
            return Err(error);
        }
        let low = inner.partition.low_watermark()?;
        if low < wanted {
            inner.deletions.add(notifier);
        }
        Ok(low)
    }

    pub(crate) fn forget_deletion(&self, notifier: &Arc<Notifier>) {
        self.lock().deletions.remove(notifier);
    }

    /// Size of the log in bytes, and how far it lags behind the high watermark (DescribeLogDirs).
    pub(crate) fn size_and_lag(&self) -> (u64, i64) {
        let inner = self.lock();
        (inner.log.size(), (inner.partition.high_watermark() - inner.partition.log_end()).max(0))
    }

    /// The active producers of this partition.
    pub(crate) fn producers(&self) -> Result<Vec<ActiveProducer>, ResponseError> {
        let inner = self.lock();
        inner.closed.map_or_else(|| Ok(inner.partition.producers().active().collect()), Err)
    }
}

impl Inner {
    /// The segments. Those at the end that have no timestamps get the time at which a check first saw all their records.
    /// deviation[broker.records-without-time]
    fn dated_segments(&mut self) -> Vec<SegmentInfo> {
        let (mut segments, seen) = (self.log.segments(), std::mem::take(&mut self.undated));
        for segment in segments.iter_mut().rev().take_while(|segment| segment.max_timestamp < 0) {
            segment.max_timestamp = seen.get(&segment.end_offset).copied().unwrap_or_else(clients_ms);
            self.undated.extend((segment.size > 0).then_some((segment.end_offset, segment.max_timestamp)));
        }
        segments
    }
}
