//! Opening a log: finding the batches in its files, and cutting off what a crash left half-written.

use std::path::Path;

use bellwether_env::fs;
use bellwether_wire::BatchError;

use crate::aborted;
use crate::checkpoint;
use crate::compact;
use crate::error::{LogError, TailError};
use crate::files::{Files, producers_after};
use crate::index::{Entries, Index, IndexEntry, OffsetEntry, TimeEntry};
use crate::listing::Listing;
use crate::log::LogConfig;
use crate::segment::{self, Segment};
use crate::snapshot;
use crate::walk::{self, Walk};
use bellwether_state::{AbortedTransaction, EpochCache, ProducerStates};

/// What the checkpoints of the data directory say about a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Checkpoints {
    /// Everything below is on disk (`recovery-point-offset-checkpoint`). After an unclean shutdown, only segments that
    /// reach above it are read in full.
    pub recovery_point: i64,
    /// The log begins here or above (`log-start-offset-checkpoint`).
    pub log_start: i64,
}

/// What opening a log found.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Recovery {
    /// Whether the log was closed and has not changed since. If not, everything above the recovery point was read in
    /// full.
    pub clean: bool,
    /// How many segments were read in full, with their CRCs checked and their indexes rebuilt.
    pub scanned: usize,
    /// Bytes that were cut off or deleted after the last good batch.
    pub truncated_bytes: u64,
    /// What was wrong with the first batch that was cut off.
    pub reason: Option<TailError>,
    /// The epoch cache. It comes from the checkpoint, or from the batches if they contradict the checkpoint. The
    /// epochs of a gap at the log start may come from the checkpoint even then. As in Kafka's `LogLoader`, entries that
    /// start at or above the log end are dropped, so an epoch that wrote nothing does not survive a restart.
    pub epochs: Vec<(i32, i64)>,
    /// The state of the idempotent producers.
    pub producers: ProducerStates,
}

/// An opened log.
pub(crate) struct Opened {
    pub files: Files,
    pub start: i64,
    pub end: i64,
    pub recovery: Recovery,
}

/// The segments up to the first damaged one.
#[derive(Default)]
struct Scan {
    segments: Vec<Segment>,
    /// Where the last batch ends.
    end: Option<i64>,
    scanned: usize,
    /// Why the last segment ends before the end of its file, if it does.
    reason: Option<TailError>,
    /// The checkpoint need not have the epochs of the records below this offset.
    log_start: i64,
    /// A batch's epoch differs from the checkpoint.
    epochs_differ: bool,
    /// The open transactions at the scan's position. They are loaded at the first batch that needs them.
    transactions: Option<ProducerStates>,
}

/// Opens the segments in a directory. If there are none, creates the directory and an empty segment.
pub(crate) fn open(dir: &Path, config: &LogConfig, checkpoints: Checkpoints) -> Result<Opened, LogError> {
    let io = || LogError::io(dir);
    fs::create_dir_all(dir).map_err(io())?;
    let listing = compact::finish(dir).map_err(io())?;
    let marker = checkpoint::take_clean(dir).map_err(io())?;
    let bases = listing.offsets(segment::SUFFIX);
    delete_orphans(dir, &listing, &bases).map_err(io())?;
    let checkpointed = EpochCache::from_entries(checkpoint::read_epochs(dir).map_err(io())?);
    let trusted_below = if marker.is_some() { i64::MAX } else { checkpoints.recovery_point };
    let mut scan = read(dir, &bases, config, &checkpointed, checkpoints.log_start, trusted_below)?;
    let mut clean = false;
    if let Some(marker) = marker {
        clean = scan.reason.is_none() && scan.looks() == marker;
        if !clean {
            // The files have changed since the clean shutdown, so scan everything.
            scan = read(dir, &bases, config, &checkpointed, checkpoints.log_start, i64::MIN)?;
        }
    }
    let truncated_bytes = cut_tail(dir, &bases, &mut scan)?;
    if scan.segments.len() < bases.len() {
        // The deleted segments were never opened with their transaction indexes.
        let listing = Listing::of(dir).map_err(io())?;
        delete_orphans(dir, &listing, bases.get(..scan.segments.len()).unwrap_or_default()).map_err(io())?;
    }
    let end = scan.end.unwrap_or(checkpoints.log_start);
    if scan.segments.is_empty() {
        scan.segments.push(Segment::create(dir, checkpoints.log_start).map_err(io())?);
    }
    if let Some(last) = scan.segments.last_mut() {
        last.activate().map_err(LogError::io(&last.path))?;
    }
    let recovery_point = if clean { end } else { checkpoints.recovery_point.min(end) };
    // The next start trusts the segments below the recovery point, so indexes that were rebuilt there must be on disk.
    let trusted = bases.iter().skip(1).take_while(|next| **next <= recovery_point).count();
    for segment in scan.segments.iter_mut().take(trusted).filter(|segment| segment.dirty) {
        segment.flush().map_err(LogError::io(&segment.path))?;
    }
    let mut files = Files::new(dir, std::mem::take(&mut scan.segments), recovery_point);
    let start = files.start_offset().max(checkpoints.log_start);
    if end < start {
        // The records at the log start are gone: restart the log there (`deleteSegmentsIfLogStartGreaterThanLogEnd`).
        files.truncate(i64::MIN)?;
        files.restart_at(start)?;
    }
    let end = end.max(start);
    snapshot::delete_strays(dir, &bases).map_err(io())?;
    files.load_producers(end)?;
    let before = checkpointed.entries().to_vec();
    let epochs = epochs(&files, &scan, checkpointed, start, end)?;
    match before.strip_prefix(epochs.as_slice()) {
        Some([]) => {}
        // The checkpoint has only one epoch too many, which wrote nothing.
        Some([(_, epoch_start)]) if *epoch_start == end => files.defer_epochs(&epochs, start),
        // The next start may read fewer batches, and would then trust the wrong checkpoint.
        _ => files.write_epochs(&epochs, start)?,
    }
    let producers = files.producers().clone();
    let recovery = Recovery { clean, scanned: scan.scanned, truncated_bytes, reason: scan.reason, epochs, producers };
    Ok(Opened { files, start, end, recovery })
}

impl Scan {
    /// The clean-shutdown marker that fits this log.
    fn looks(&self) -> checkpoint::CleanMarker {
        let base = self.segments.first().map_or(0, |s| s.base_offset);
        checkpoint::CleanMarker {
            segments: self.segments.len() as u64,
            bytes: self.segments.iter().map(|s| s.size).sum(),
            end_offset: self.end.unwrap_or(base),
        }
    }
}

/// Opens the segments up to the first bad batch, and ends the last segment's `size` before that batch. A segment that
/// ends at or below `trusted_below` keeps its indexes if they exist and match it. All other segments are read in full.
fn read(
    dir: &Path,
    bases: &[i64],
    config: &LogConfig,
    checkpointed: &EpochCache,
    log_start: i64,
    trusted_below: i64,
) -> Result<Scan, LogError> {
    let mut scan = Scan { log_start, ..Scan::default() };
    for (i, base) in bases.iter().enumerate() {
        let next = bases.get(i + 1).copied();
        // The active segment ends where the log does.
        let trusted = trusted_below == i64::MAX || next.is_some_and(|next| next <= trusted_below);
        // A segment that begins below the end of the previous segment is damaged, like a batch that does so.
        let expected = scan.end.unwrap_or(*base);
        if *base < expected {
            scan.reason = Some(TailError::Order { expected, found: *base });
            break;
        }
        let known = if trusted { Segment::trusting(dir, *base).map_err(LogError::io(dir))? } else { None };
        // Scan the whole segment if its end cannot be found. Also scan it if its time index lacks the last entry, or
        // still has the entry of a truncated batch. That can happen if the recovery point reached the segment's end
        // before the segment was rolled.
        let known = known.and_then(|segment| {
            let (end, latest) = segment.tail().ok()?;
            let is_inside = segment.max.timestamp < 0 || segment.max.offset < end;
            (is_inside && latest <= segment.max.timestamp).then_some((segment, end))
        });
        let (segment, end) = match known.filter(|(segment, end)| segment.aborted_fits(*end)) {
            Some(known) => {
                scan.transactions = None;
                known
            }
            None => scan.full(dir, *base, config, checkpointed)?,
        };
        // Only the last segment can be empty: nothing is appended after an empty one, and a cleaned one has at least
        // one batch. So this segment's contents were lost, and continuing after it would leave a hole.
        let lost = segment.size == 0 && next.is_some();
        if segment.size > 0 || scan.end.is_none() {
            scan.end = Some(end);
        }
        scan.segments.push(segment);
        scan.reason = scan.reason.or(lost.then_some(BatchError::Truncated.into()));
        if scan.reason.is_some() {
            break;
        }
    }
    Ok(scan)
}

impl Scan {
    /// Reads every byte of a segment and rebuilds its indexes (`LogSegment.recover`). Returns the segment and its end
    /// offset.
    fn full(
        &mut self,
        dir: &Path,
        base: i64,
        config: &LogConfig,
        checkpointed: &EpochCache,
    ) -> Result<(Segment, i64), LogError> {
        let io = || LogError::io(dir);
        self.scanned += 1;
        let mut segment = Segment::with(dir, base, Index::none(dir, base), Index::none(dir, base)).map_err(io())?;
        let mut aborted = Vec::new();
        let mut entries = Entries::new(base, config.index_interval_bytes);
        let mut walk = Walk::new(&segment, 0, walk::BYTES);
        let mut end = base;
        while let Some(batch) = walk.next(true).map_err(LogError::io(&segment.path))? {
            let (position, header) = match batch {
                Ok(batch) => batch,
                Err(reason) => {
                    self.reason = Some(reason);
                    break;
                }
            };
            if header.last_offset() - base > i64::from(i32::MAX) || position > u64::from(u32::MAX >> 1) {
                self.reason = Some(BatchError::Field.into());
                walk.at = position;
                break;
            }
            end = walk.expected;
            let has_epoch = header.leader_epoch >= 0 && header.last_offset() >= self.log_start;
            self.epochs_differ |=
                has_epoch && checkpointed.epoch_at(header.base_offset.max(self.log_start)) != Some(header.leader_epoch);
            entries.note(position, &header);
            if aborted::affects_transactions(&header) {
                let producers = match &mut self.transactions {
                    Some(producers) => producers,
                    None => self.transactions.insert(producers_after(dir, &self.segments, base)?),
                };
                let marker = walk.marker(position, &header).map_err(|e| LogError::io(&segment.path)(e))?;
                aborted.extend(aborted::entry_for(producers, &header, marker));
                aborted::apply(producers, &header, marker);
            }
        }
        entries.finish();
        let size = walk.at;
        // Write the transaction index first: once the other indexes exist, the next start may trust the segment.
        let aborted = aborted::rebuild(dir, base, &aborted).map_err(io())?;
        segment = Segment::with_entries(dir, base, &entries.offsets, &entries.times).map_err(io())?;
        (segment.size, segment.max, segment.aborted) = (size, entries.max, aborted);
        Ok((segment, end))
    }
}

/// Deletes indexes without a segment, and temporary index files.
fn delete_orphans(dir: &Path, listing: &Listing, bases: &[i64]) -> std::io::Result<()> {
    for suffix in [OffsetEntry::SUFFIX, TimeEntry::SUFFIX, AbortedTransaction::SUFFIX] {
        for base in listing.offsets(suffix).into_iter().filter(|base| bases.binary_search(base).is_err()) {
            fs::remove_file(dir.join(format!("{base:020}.{suffix}")))?;
        }
        for base in listing.offsets(&format!("{suffix}.tmp")) {
            fs::remove_file(dir.join(format!("{base:020}.{suffix}.tmp")))?;
        }
    }
    Ok(())
}

/// Truncates the last segment after its last good batch and deletes later ones, as Kafka does. Returns the number of
/// bytes removed.
fn cut_tail(dir: &Path, bases: &[i64], scan: &mut Scan) -> Result<u64, LogError> {
    let mut bytes = 0;
    // Delete from the last segment backwards, so that a crash in between leaves a shorter tail, never a hole.
    for base in bases.iter().skip(scan.segments.len()).rev() {
        let later = Segment::with_entries(dir, *base, &[], &[]).map_err(LogError::io(dir))?;
        bytes += later.size;
        later.delete().map_err(LogError::io(&later.path))?;
    }
    if let Some(last) = scan.segments.last_mut() {
        let length = fs::metadata(&last.path).map_err(LogError::io(&last.path))?.len();
        if length > last.size {
            bytes += length - last.size;
            let path = last.path.clone();
            last.cut(last.size).and_then(|()| last.file().sync_data()).map_err(LogError::io(&path))?;
        }
    }
    // Delete an empty last segment, because its file name would claim that the log ends at its base offset.
    if let [_, .., last] = &scan.segments[..]
        && last.size == 0
    {
        last.delete().map_err(LogError::io(&last.path))?;
        scan.segments.pop();
    }
    Ok(bytes)
}

/// The epoch cache: the checkpoint, unless a batch that was read contradicts it.
fn epochs(
    files: &Files,
    scan: &Scan,
    checkpointed: EpochCache,
    start: i64,
    end: i64,
) -> Result<Vec<(i32, i64)>, LogError> {
    let mut cache = checkpointed;
    cache.truncate_end(end);
    if scan.epochs_differ
        || last_epoch(files, end)?.is_some_and(|epoch| cache.latest() != Some(epoch))
        || lacks_first_batch(files, &cache, start)
    {
        // If the checkpoint is wrong in one place, trust none of it. But only the checkpoint knows the epochs of a gap
        // at the start, so those stay if it is right about the first batch.
        match files.headers(files.start_offset()).next().transpose()? {
            Some(first)
                if first.base_offset > start && cache.epoch_at(first.base_offset) == Some(first.leader_epoch) =>
            {
                cache.truncate_end(first.base_offset + 1);
            }
            _ => cache.clear(),
        }
        // A batch below the start may be all that compaction has left of the oldest epoch.
        for header in files.headers(files.start_offset()) {
            let header = header?;
            // Compaction keeps the first batch of each epoch, but retention may since have deleted the first batch of
            // the oldest epoch. Starting that epoch too early is safe, because a follower then only fetches more
            // records again. Starting it too late could make a follower keep diverging records.
            let begins =
                if cache.latest().is_none() && start > 0 { start.min(header.base_offset) } else { header.base_offset };
            cache.assign(header.leader_epoch, begins);
        }
    }
    cache.truncate_start(start);
    Ok(cache.entries().to_vec())
}

/// Whether the epochs begin after the log's first batch. They do if a crash has undone a deletion that they already
/// reflect.
fn lacks_first_batch(files: &Files, epochs: &EpochCache, start: i64) -> bool {
    // Damage below the recovery point fails the reads of that batch, but does not keep the log from opening.
    let first = files.headers(start).next().and_then(Result::ok).filter(|header| header.leader_epoch >= 0);
    first.is_some_and(|header| epochs.epoch_at(header.base_offset.max(start)).is_none())
}

/// The epoch of the last batch, if it has one.
fn last_epoch(files: &Files, end: i64) -> Result<Option<i32>, LogError> {
    let last = files.headers(end.saturating_sub(1)).last().transpose()?;
    Ok(last.map(|header| header.leader_epoch).filter(|epoch| *epoch >= 0))
}
