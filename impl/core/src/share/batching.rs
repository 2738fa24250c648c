//! How many records one fetch acquires, and how they are split into ranges in the response.
//!
//! A *delivery batch* is a range of records that were first delivered together (Kafka's `InFlightBatch`). It is
//! delivered again as a whole, until it nears the delivery limit. Then it comes in smaller parts, and at last record by
//! record, so that one bad record does not get its neighbours archived too (KAFKA-17541).

use super::{Acquired, FetchLimit, LogBatch, RecordState, SharePartition, ShareSettings, StateRange};

impl SharePartition {
    /// For a fetch that begins at `from`, returns the offset up to which to read the log, and the limit for acquiring
    /// records.
    pub(super) fn plan(&self, settings: &ShareSettings, from: i64, limit: FetchLimit) -> (i64, FetchLimit) {
        let exactly = |records| FetchLimit { records, exact: true, ..limit };
        let (mut count, mut until) = (0, from);
        for (run, record) in self.records.within(from..self.end).filter(|(_, record)| self.is_free(record)) {
            for (offsets, batch) in self.delivery_batches.with_gaps(run) {
                let (size, wanted) = (offsets.end - offsets.start, limit.records - count);
                let whole = batch.map_or(size, |(first, end)| end - first);
                if let Some(most) = part(settings, record.deliveries, whole) {
                    let most = size.min(if limit.exact { most.min(wanted) } else { most });
                    return if count > 0 { (until, exactly(count)) } else { (offsets.start + most, exactly(most)) };
                }
                if size >= wanted {
                    return match batch {
                        Some(_) if !limit.exact => (offsets.end, exactly(count + size)),
                        _ => (offsets.start + wanted, limit),
                    };
                }
                (count, until) = (count + size, offsets.end);
            }
        }
        let room = settings.window - (self.end - self.start);
        (self.end.saturating_add((limit.records - count).min(room).max(0)), limit)
    }

    /// Splits the records that a member has acquired into the ranges for its response. Records that are delivered for
    /// the first time become delivery batches.
    pub(super) fn report(&mut self, changes: &[StateRange], batches: &[LogBatch], limit: FetchLimit) -> Vec<Acquired> {
        let mut reported = Vec::new();
        let mut bases = batches.iter().map(|batch| batch.offsets.start).filter(|_| !limit.exact).peekable();
        for change in changes.iter().filter(|change| change.state == RecordState::Acquired) {
            for (mut rest, batch) in self.delivery_batches.with_gaps(change.offsets.clone()) {
                while !rest.is_empty() {
                    let mut offsets = rest.clone();
                    if batch.is_none() {
                        let least = rest.start.saturating_add(limit.range.max(1)).min(rest.end);
                        while bases.next_if(|base| *base < least).is_some() {}
                        offsets.end = bases.peek().map_or(rest.end, |base| rest.end.min(*base));
                        self.delivery_batches.set(offsets.clone(), (offsets.start, offsets.end));
                    }
                    rest.start = offsets.end;
                    reported.push(Acquired { offsets, deliveries: change.deliveries });
                }
            }
        }
        reported
    }
}

/// How many records of a delivery batch of this size are delivered together, if fewer than all.
fn part(settings: &ShareSettings, deliveries: i16, size: i64) -> Option<i64> {
    let threshold = ((settings.delivery_limit + 1) / 2).max(2);
    let halvings = u32::try_from(deliveries - threshold).ok()? + 1;
    let is_last = deliveries >= settings.delivery_limit - 1;
    Some(if is_last { 1 } else { size.checked_shr(halvings).unwrap_or(0).max(1) })
}
