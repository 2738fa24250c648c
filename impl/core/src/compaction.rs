//! Which part of a log the cleaner may compact, and how urgent that is: a pure function, called by the shell
//! (LogCleanerManager.cleanableOffsets, grabFilthiestCompactedLog).

use bellwether_state::SegmentInfo;

/// A topic's compaction settings.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct CompactionPolicy {
    /// cleanup.policy has `compact`.
    pub compact: bool,
    /// min.compaction.lag.ms: records younger than this are not compacted (KIP-58).
    pub min_lag_ms: i64,
    /// max.compaction.lag.ms: a record older than this makes its log due for compaction (KIP-354).
    pub max_lag_ms: i64,
    /// min.cleanable.dirty.ratio: the part of the log that must be dirty.
    pub min_dirty_ratio: f64,
    /// delete.retention.ms: how long a tombstone stays after its first compaction (KIP-534).
    pub delete_retention_ms: i64,
}

/// The part of a log to compact.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Dirty {
    /// Everything below it is already compacted.
    pub from: i64,
    /// The end of the compactable part, which is the end of a segment.
    pub below: i64,
    /// The dirty fraction of the compactable bytes, from 0 to 1. The log with the largest is compacted first.
    pub ratio: f64,
}

impl CompactionPolicy {
    /// The part of a log to compact at `now` (ms since 1970). The log has these segments, starts at `log_start`, and
    /// was compacted up to `cleaned`, if ever. The part consists of whole segments below `stable` (the high watermark),
    /// never the active one. `None` if too little is dirty. `first_timestamps` takes an offset, and returns one
    /// timestamp for each inactive segment from there on: the largest in the segment's first batch.
    pub fn dirty<E>(
        &self,
        segments: &[SegmentInfo],
        log_start: i64,
        cleaned: Option<i64>,
        stable: i64,
        now: i64,
        first_timestamps: impl FnOnce(i64) -> Result<Vec<i64>, E>,
    ) -> Result<Option<Dirty>, E> {
        let Some((active, grown)) = segments.split_last().filter(|_| self.compact) else { return Ok(None) };
        // A checkpoint outside the log is ignored: the log was truncated or has lost its end.
        let from = cleaned.filter(|c| (log_start..=active.end_offset).contains(c)).unwrap_or(log_start);
        let young = |s: &SegmentInfo| self.min_lag_ms > 0 && s.max_timestamp > now.saturating_sub(self.min_lag_ms);
        let may = |s: &&SegmentInfo| s.end_offset <= stable && (s.end_offset <= from || !young(s));
        let cleanable: Vec<_> = grown.iter().take_while(may).collect();
        let bytes = |dirty: bool| {
            let some = cleanable.iter().filter(|s| (s.end_offset > from) == dirty);
            some.map(|s| s.size).sum::<u64>()
        };
        let (clean, dirty) = (bytes(false), bytes(true));
        let Some(below) = cleanable.last().map(|s| s.end_offset).filter(|_| dirty > 0) else { return Ok(None) };
        let ratio = dirty as f64 / (clean + dirty) as f64;
        let enough = ratio > self.min_dirty_ratio
            || (self.max_lag_ms < i64::MAX && {
                let due = now.saturating_sub(self.max_lag_ms);
                first_timestamps(from)?.into_iter().any(|first| first > 0 && first < due)
            });
        Ok(enough.then_some(Dirty { from, below, ratio }))
    }

    /// The part of a log to compact again although it is clean, because tombstones or markers in it may be removed by
    /// now. It ends with the last whole segment below `cleaned` and `stable`, and its ratio is 0.
    pub fn again(&self, segments: &[SegmentInfo], cleaned: i64, stable: i64) -> Option<Dirty> {
        let (_, grown) = segments.split_last().filter(|_| self.compact)?;
        let below = grown.iter().map(|s| s.end_offset).take_while(|end| *end <= cleaned.min(stable)).last()?;
        Some(Dirty { from: below - 1, below, ratio: 0.0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const POLICY: CompactionPolicy = CompactionPolicy {
        compact: true,
        min_lag_ms: 0,
        max_lag_ms: i64::MAX,
        min_dirty_ratio: 0.5,
        delete_retention_ms: 0,
    };

    /// Segments of ten records and a hundred bytes each, with these largest timestamps.
    fn log(times: &[i64]) -> Vec<SegmentInfo> {
        let row = |(i, t): (usize, &i64)| {
            let base_offset = i as i64 * 10;
            SegmentInfo { base_offset, end_offset: base_offset + 10, size: 100, max_timestamp: *t }
        };
        times.iter().enumerate().map(row).collect()
    }

    fn ask(
        policy: CompactionPolicy,
        start: i64,
        cleaned: Option<i64>,
        stable: i64,
        now: i64,
    ) -> Option<(i64, i64, f64)> {
        let firsts = |from: i64| Ok::<_, ()>(vec![from, from + 10]);
        let dirty = policy.dirty(&log(&[100, 200, 300, 400, 500]), start, cleaned, stable, now, firsts);
        dirty.expect("read").map(|d| (d.from, d.below, d.ratio))
    }

    #[test]
    fn the_active_segment_and_uncommitted_records_are_not_compacted() {
        assert_eq!(ask(POLICY, 0, None, 50, 0), Some((0, 40, 1.0)));
        assert_eq!(ask(POLICY, 0, None, 39, 0), Some((0, 30, 1.0)), "whole segments only");
        assert_eq!(ask(POLICY, 0, None, 9, 0), None);
        assert_eq!(ask(CompactionPolicy { compact: false, ..POLICY }, 0, None, 50, 0), None);
        assert_eq!(POLICY.dirty(&log(&[1]), 0, None, 10, 0, |_| Ok::<_, ()>(Vec::new())), Ok(None));
        assert_eq!(POLICY.dirty(&[], 0, None, 10, 0, |_| Ok::<_, ()>(Vec::new())), Ok(None));
    }

    #[test]
    fn a_log_is_compacted_when_enough_of_it_is_dirty() {
        assert_eq!(ask(POLICY, 0, Some(20), 50, 0), None, "the ratio must be above one half");
        assert_eq!(ask(POLICY, 0, Some(10), 50, 0), Some((10, 40, 0.75)));
        assert_eq!(ask(POLICY, 0, Some(19), 50, 0), Some((19, 40, 0.75)), "the last run ended within a segment");
        let always = CompactionPolicy { min_dirty_ratio: 0.0, ..POLICY };
        assert_eq!(ask(always, 0, Some(30), 50, 0), Some((30, 40, 0.25)));
        assert_eq!(ask(always, 0, Some(40), 50, 0), None);
    }

    #[test]
    fn only_clean_and_stable_segments_are_compacted_again() {
        let again = |cleaned, stable| POLICY.again(&log(&[1, 2, 3]), cleaned, stable).map(|dirty| dirty.below);
        assert_eq!([again(30, 30), again(19, 30), again(20, 19), again(9, 30)], [Some(20), Some(10), Some(10), None]);
    }

    #[test]
    fn a_checkpoint_outside_the_log_is_ignored() {
        assert_eq!(ask(POLICY, 15, Some(5), 50, 0), Some((15, 40, 0.75)));
        assert_eq!(ask(POLICY, 0, Some(51), 50, 0), Some((0, 40, 1.0)));
    }

    #[test]
    fn young_records_are_not_compacted() {
        let policy = CompactionPolicy { min_lag_ms: 1000, ..POLICY };
        assert_eq!(ask(policy, 0, None, 50, 1199), Some((0, 10, 1.0)));
        assert_eq!(ask(policy, 0, None, 50, 1200), Some((0, 20, 1.0)));
        assert_eq!(ask(policy, 0, None, 50, 1099), None);
        assert_eq!(ask(policy, 0, Some(20), 50, 0), None, "compacted segments are clean whatever their age");
    }

    #[test]
    fn records_past_the_maximum_lag_make_a_log_due() {
        let policy = CompactionPolicy { max_lag_ms: 1000, min_dirty_ratio: 1.0, ..POLICY };
        assert_eq!(ask(policy, 0, Some(20), 50, 1020), None);
        assert_eq!(ask(policy, 0, Some(20), 50, 1021), Some((20, 40, 0.5)));
        let failed = policy.dirty(&log(&[1, 2]), 0, None, 20, 0, |_| Err("the disk"));
        assert_eq!(failed, Err("the disk"));
    }
}
