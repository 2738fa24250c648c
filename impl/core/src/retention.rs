//! Which of a log's oldest segments retention deletes: a pure function, called by the shell
//! (UnifiedLog.deleteOldSegments).

use bellwether_state::SegmentInfo;

/// A topic's retention settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retention {
    /// cleanup.policy has `delete`. Without it only segments below the log start are deleted, once DeleteRecords or
    /// the leader has moved it.
    pub delete: bool,
    /// retention.ms: the maximum age of records; negative for no limit.
    pub ms: i64,
    /// retention.bytes: the maximum size of a log; negative for no limit.
    pub bytes: i64,
}

/// The outcome of a retention check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Expired {
    /// The new log start.
    pub log_start: i64,
    /// The active segment is deleted too, so a new one is needed first (UnifiedLog.deleteSegments).
    pub roll: bool,
}

impl Retention {
    /// Selects whole segments from the front: first those in excess of the size limit, then those whose records are all
    /// too old at `now` (ms since 1970), up to the high watermark. None if there is nothing to delete. A segment
    /// without timestamps, which compaction may leave, is deleted with the next one that is too old.
    pub fn expired(&self, segments: &[SegmentInfo], high_watermark: i64, now: i64) -> Option<Expired> {
        if !self.delete {
            return None;
        }
        let committed = |s: &SegmentInfo| s.end_offset <= high_watermark;
        let size: u64 = segments.iter().map(|s| s.size).sum();
        let limit = u64::try_from(self.bytes).unwrap_or(u64::MAX);
        let mut excess = size.saturating_sub(limit);
        let mut gone = 0_usize;
        // Compaction may leave segments without records. Such a segment is deleted only together with a later segment
        // that has records, so an empty active segment always stays.
        let full = || (1..).zip(segments).filter(|(_, segment)| segment.size > 0);
        for (count, segment) in full() {
            if !committed(segment) || size < limit || segment.size > excess {
                break;
            }
            excess -= segment.size;
            gone = count;
        }
        let old = |s: &SegmentInfo| self.ms >= 0 && now.saturating_sub(s.max_timestamp) > self.ms;
        let rest = full().filter(|(count, segment)| *count > gone && segment.max_timestamp >= 0);
        gone = rest.take_while(|(_, s)| committed(s) && old(s)).last().map_or(gone, |(count, _)| count);
        let last = gone.checked_sub(1).and_then(|last| segments.get(last))?;
        Some(Expired { log_start: last.end_offset, roll: gone == segments.len() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEEP: Retention = Retention { delete: true, ms: -1, bytes: -1 };

    /// Segments of ten records and a hundred bytes each, with these largest timestamps.
    fn log(times: &[i64]) -> Vec<SegmentInfo> {
        let row = |(i, t): (usize, &i64)| {
            let base_offset = i as i64 * 10;
            SegmentInfo { base_offset, end_offset: base_offset + 10, size: 100, max_timestamp: *t }
        };
        times.iter().enumerate().map(row).collect()
    }

    fn start(retention: Retention, times: &[i64], high_watermark: i64, now: i64) -> Option<(i64, bool)> {
        retention.expired(&log(times), high_watermark, now).map(|e| (e.log_start, e.roll))
    }

    #[test]
    fn segments_are_deleted_when_all_their_records_are_too_old() {
        let r = Retention { ms: 100, ..KEEP };
        assert_eq!(start(r, &[0, 50, 60], 30, 100), None, "exactly at the limit");
        assert_eq!(start(r, &[0, 50, 60], 30, 101), Some((10, false)));
        assert_eq!(start(r, &[0, 50, 60], 30, 155), Some((20, false)));
        assert_eq!(start(r, &[50, 0, 60], 30, 101), None, "only from the front");
        assert_eq!(start(r, &[0, 0, 0], 30, 101), Some((30, true)), "the active one as well");
        assert_eq!(start(r, &[-1, 0, -1], 30, i64::MAX), Some((20, false)));
        assert_eq!(start(KEEP, &[0, 0], 20, i64::MAX), None);
    }

    #[test]
    fn nothing_above_the_high_watermark_is_deleted() {
        let r = Retention { ms: 0, bytes: 0, ..KEEP };
        assert_eq!(start(r, &[0, 0, 0], 29, 500), Some((20, false)));
        assert_eq!(start(r, &[0, 0, 0], 9, 500), None);
    }

    #[test]
    fn size_retention_never_goes_below_the_limit() {
        let r = |bytes| Retention { bytes, ..KEEP };
        assert_eq!(start(r(300), &[0, 0, 0], 30, 0), None);
        assert_eq!(start(r(201), &[0, 0, 0], 30, 0), None, "the log must not shrink below the limit");
        assert_eq!(start(r(200), &[0, 0, 0], 30, 0), Some((10, false)));
        assert_eq!(start(r(0), &[0, 0, 0], 30, 0), Some((30, true)));
    }

    #[test]
    fn both_limits_apply_only_with_the_delete_policy() {
        let r = Retention { ms: 100, bytes: 300, ..KEEP };
        assert_eq!(start(r, &[900, 0, 0, 900], 40, 950), Some((30, false)), "one for its size, two for their age");
        assert_eq!(start(Retention { delete: false, ..r }, &[0, 0, 0, 0], 40, 950), None);
    }

    #[test]
    fn segments_emptied_by_compaction_are_deleted_with_the_next() {
        let mut segments = log(&[-1, 0, 900]);
        segments[0].size = 0;
        for retention in [Retention { ms: 100, ..KEEP }, Retention { bytes: 100, ..KEEP }] {
            assert_eq!(retention.expired(&segments, 30, 950), Some(Expired { log_start: 20, roll: false }));
            assert_eq!(retention.expired(&segments, 10, 950), None);
        }
    }

    #[test]
    fn an_empty_active_segment_is_kept() {
        let mut segments = log(&[0, -1]);
        segments[1] = SegmentInfo { base_offset: 10, end_offset: 10, size: 0, max_timestamp: -1 };
        let r = Retention { ms: 0, bytes: 0, ..KEEP };
        assert_eq!(r.expired(&segments, 10, 500), Some(Expired { log_start: 10, roll: false }));
        assert_eq!(r.expired(&segments[1..], 10, 500), None);
    }
}
