//! Compacts a replica's log.
//!
//! Only choosing the segments and swapping in the result take the replica's lock. Reading and writing without it is
//! safe because the segments are inactive, and the log discards the result if they were truncated or deleted in the
//! meantime.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use bellwether_core::Dirty;
use bellwether_log::{CleanError, Compaction, CompactionRun, LogError, Removal};
use bellwether_wire::BatchHeader;

use super::outbox::{Maintenance, Outgoing};
use super::{Inner, Replica};
use crate::clock::clients_ms;
use crate::warnings;

/// Parameters of one cleaner pass.
pub(super) struct CompactionPass<'a> {
    /// ms since 1970.
    pub(super) now: i64,
    /// Maximum memory for keys, in bytes.
    pub(super) key_bytes: u64,
    /// Called with the number of bytes read. Returns false to stop the pass.
    pub(super) pace: &'a mut dyn FnMut(u64) -> bool,
}

impl Replica {
    /// Makes the records that the log has now older by `jumped_ms`, the sum of a test's jumps in time.
    pub(super) fn age(&self, jumped_ms: i64) {
        let inner = &mut *self.lock_to_look();
        inner.aged = (inner.partition.log_end(), jumped_ms);
        inner.log.pass_time(clients_ms().saturating_add(jumped_ms));
    }

    /// The dirty ratio, if the log is due for cleaning and is not being cleaned.
    pub(super) fn dirtiness(self: &Arc<Self>) -> Option<f64> {
        if self.cleaning.load(Ordering::Acquire) {
            return None;
        }
        let inner = &mut *self.lock_to_look();
        self.dirty(inner).map(|dirty| dirty.ratio)
    }

    fn dirty(self: &Arc<Self>, inner: &mut Inner) -> Option<Dirty> {
        if inner.closed.is_some() || inner.uncleanable || !inner.compaction.compact {
            return None;
        }
        // Clean only stable and flushed records. Otherwise an abort or a power failure could take away a record after
        // it has superseded an older one.
        let stable = inner.partition.cleanable().min(inner.log.recovery_point());
        let (start, cleaned) = (inner.partition.log_start(), inner.partition.cleaned());
        let mut segments = inner.log.segments();
        // A jump in time moves no client's clock, so it makes only the records from before the jump older.
        let (aged_below, age) = inner.aged;
        for segment in segments.iter_mut().filter(|s| s.end_offset <= aged_below && s.max_timestamp > age) {
            segment.max_timestamp -= age;
        }
        let firsts = |from| {
            let bases = segments.iter().filter(|s| s.end_offset > from).map(|s| s.base_offset);
            let aged = |(first, base): (i64, i64)| if base < aged_below && first > age { first - age } else { first };
            inner.log.first_timestamps(from).map(|firsts| firsts.into_iter().zip(bases).map(aged).collect())
        };
        match inner.compaction.dirty(&segments, start, cleaned, stable, clients_ms(), firsts) {
            // Kafka would have removed these records in the last run, so they do not wait for more dirty ones.
            Ok(None) if inner.partition.removal().exceeds(&inner.withheld) => {
                inner.compaction.again(&segments, cleaned?, stable)
            }
            Ok(dirty) => dirty,
            Err(error) => {
                let _ = self.read_failed(inner, &error);
                None
            }
        }
    }

    /// Cleans the log. Blocks while it reads the whole log twice, but leaves the log usable. Returns false if the log
    /// does not need cleaning.
    pub(super) fn compact(self: &Arc<Self>, run: CompactionPass<'_>) -> bool {
        if self.cleaning.swap(true, Ordering::AcqRel) {
            // Another thread is cleaning this log. Return true, so that the caller looks for another log.
            return true;
        }
        let begun = self.begin(&run);
        let some = begun.is_some();
        if let Some((mut cleaning, cuts)) = begun {
            let swept = self.sweep(&mut cleaning, cuts, run).inspect_err(|error| self.not_cleaned(&cleaning, error));
            self.end(swept.is_ok().then_some(&cleaning), cuts);
        }
        self.cleaning.store(false, Ordering::Release);
        some
    }

    fn begin(self: &Arc<Self>, run: &CompactionPass<'_>) -> Option<(CompactionRun, u64)> {
        let inner = &mut *self.lock();
        let Dirty { from, below, .. } = self.dirty(inner)?;
        let delete_retention_ms = inner.compaction.delete_retention_ms;
        let how = Compaction { now: run.now, delete_retention_ms, key_bytes: run.key_bytes };
        let mut cleaning = inner.log.cleaning(from, below, how, inner.partition.producers())?;
        cleaning.limit(inner.partition.begin_cleaning(below, &mut inner.fx));
        let _ = self.carry_out(inner, &[]);
        Some((cleaning, self.cuts.load(Ordering::Acquire)))
    }

    fn sweep(
        self: &Arc<Self>,
        cleaning: &mut CompactionRun,
        cuts: u64,
        run: CompactionPass<'_>,
    ) -> Result<(), CleanError> {
        let uncut = || self.cuts.load(Ordering::Acquire) == cuts;
        let mut step = |bytes| (run.pace)(bytes) && uncut();
        cleaning.read_keys(&mut step)?;
        while let Some(cleaned) = cleaning.next(&mut step)? {
            if !step(0) {
                return Err(CleanError::Stopped);
            }
            let swapped = {
                let inner = &mut *self.lock();
                if inner.closed.is_some() {
                    return Err(CleanError::Stopped);
                }
                let swapped = inner.log.swap(cleaned);
                if let Some(claim) = &mut inner.claim {
                    claim.recount(&inner.log);
                }
                match swapped {
                    Ok(swapped) => swapped,
                    Err(error) => {
                        tracing::error!(tp = %self.tp, %error, "a cleaned segment has no place, the partition goes offline");
                        self.go_offline(inner);
                        return Err(CleanError::Stopped);
                    }
                }
            };
            swapped.ok_or(CleanError::Stopped)?.remove();
        }
        Ok(())
    }

    /// Ends a run, which is `None` if it stopped halfway, and tells the other replicas how far it got.
    fn end(self: &Arc<Self>, cleaning: Option<&CompactionRun>, cuts: u64) {
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return;
        }
        let cleaning = cleaning.filter(|_| self.cuts.load(Ordering::Acquire) == cuts);
        let reported = inner.partition.clean_report();
        inner.partition.end_cleaning(cleaning.map(CompactionRun::end), &mut inner.fx);
        let _ = self.carry_out(inner, &[]);
        let Some(cleaning) = cleaning else { return };
        inner.withheld = cleaning.withheld();
        self.warn_of_absent_replica(inner);
        self.outbox.maintenance(Maintenance::Checkpoint);
        tracing::debug!(tp = %self.tp, end = cleaning.end(), bytes = inner.log.size(), "the log was cleaned");
        match inner.partition.leader() {
            _ if inner.partition.is_leader() => inner.followers.flag(),
            // The fetch that waits at the leader has the old report, and may wait until the next write.
            leader @ Some(_) if inner.partition.clean_report() != reported => {
                self.outbox.replication(Outgoing::Follow(self.clone(), leader));
            }
            _ => {}
        }
    }

    /// Healthy replicas also withhold tombstones, but only until the others have cleaned their logs too.
    fn warn_of_absent_replica(&self, inner: &Inner) {
        let partition = &inner.partition;
        if partition.is_leader()
            && Removal::UNLIMITED.exceeds(&inner.withheld)
            && let Some(absent) = partition.replicas().iter().find(|node| !partition.isr().contains(node))
        {
            let what =
                format_args!("{} keeps expired tombstones or markers until broker {absent} is back", self.name());
            warnings::deviation("broker.tombstones-wait", what);
        }
    }

    fn not_cleaned(self: &Arc<Self>, cleaning: &CompactionRun, error: &CleanError) {
        let inner = &mut *self.lock();
        // A read error is expected if the files were deleted or truncated during the run.
        let there = inner.closed.is_none() && inner.log.has(cleaning);
        match error {
            _ if !there => {}
            CleanError::Stopped => {}
            // Retried later, when file descriptors are available.
            CleanError::Log(error) if error.is_out_of_descriptors() => {
                tracing::warn!(tp = %self.tp, %error, "cannot clean the log for lack of resources, will retry")
            }
            CleanError::Log(LogError::Io { .. } | LogError::Failed) => {
                tracing::error!(tp = %self.tp, %error, "the log cannot be cleaned, the partition goes offline");
                self.go_offline(inner);
            }
            // Like Kafka's uncleanable partitions: the partition stays online.
            _ => {
                tracing::error!(tp = %self.tp, %error, "the log cannot be cleaned, no retry before the next start");
                inner.uncleanable = true;
            }
        }
    }

    /// Called when the log is truncated or closed: interrupts a cleaning in progress.
    pub(super) fn cut(&self) {
        self.cuts.fetch_add(1, Ordering::AcqRel);
    }
}

impl Inner {
    /// Whether Kafka's cleaner would also keep this empty batch: it is the last batch of its producer or of the latest
    /// cleaner run. Other empty batches are hidden from consumers, because some consumers cannot get past them.
    pub(super) fn kafka_keeps(&self, header: &BatchHeader) -> bool {
        let producer = self.partition.producers().producer(header.producer_id);
        let is_last_of_producer = producer.is_some_and(|producer| {
            let last_sequence = if header.is_control() { -1 } else { header.last_sequence() };
            (producer.epoch, producer.last_sequence) == (header.producer_epoch, last_sequence)
        });
        is_last_of_producer || self.partition.cleaned() == Some(header.next_offset())
    }
}
