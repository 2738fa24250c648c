//! A log in Kafka's file format: a list of segments, of which the last one is active.

mod pieces;
mod producers;
mod unread;

pub(crate) use producers::producers_after;

use std::io;
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File};
use bellwether_env::random;
use bellwether_env::spare::{self, with_spare_fd};
use bellwether_wire::batch::marker;
use bellwether_wire::{Batch, BatchHeader};
use bytes::Bytes;

use self::pieces::Pieces;
use crate::aborted::{self, Search};
use crate::checkpoint::{self, CleanMarker};
use crate::compact::{self, Cleaned, Content, Leftovers, Source};
use crate::error::LogError;
use crate::flush::FlushJob;
use crate::index::time_of;
use crate::log::{Extent, Limit, LogConfig};
use crate::segment::Segment;
use crate::snapshot;
use bellwether_state::ProducerStates;

/// Prefix of the directory names of deleted logs. The next start must remove those that a crash left behind.
pub const DELETED: &str = ".deleted-";

/// The storage of a log in files.
#[derive(Debug)]
pub(crate) struct Files {
    dir: PathBuf,
    /// The segments, oldest first. There is always at least one.
    segments: Vec<Segment>,
    /// The producer state at the end of the log. The core has its own copy, but that runs ahead of the log within a
    /// step, and a snapshot must match the log at its offset.
    pub producers: ProducerStates,
    /// Everything below this offset is on disk.
    recovery_point: i64,
    /// `dir_changes` counts the files created or deleted so far. `dir_synced` is that count at the last flush of the
    /// directory.
    dir_changes: u64,
    dir_synced: u64,
    /// The epoch checkpoint was written since the last flush.
    epochs_dirty: bool,
    /// Epochs and the log start, for a checkpoint that must be written before the log end moves.
    deferred_epochs: Option<(Vec<(i32, i64)>, i64)>,
    /// The number of truncations. A flush job that started before the latest truncation says nothing about the current
    /// contents.
    cuts: u64,
    /// A write could not be undone.
    failed: bool,
}

impl Files {
    pub fn new(dir: &Path, segments: Vec<Segment>, recovery_point: i64) -> Self {
        spare::keep();
        Files {
            dir: dir.to_owned(),
            segments,
            producers: ProducerStates::default(),
            recovery_point,
            dir_changes: 1,
            dir_synced: 0,
            epochs_dirty: true,
            deferred_epochs: None,
            cuts: 0,
            failed: false,
        }
    }

    pub fn start_offset(&self) -> i64 {
        self.segments.first().map_or(0, |s| s.base_offset)
    }

    pub fn recovery_point(&self) -> i64 {
        self.recovery_point
    }

    pub fn producers(&mut self) -> &mut ProducerStates {
        &mut self.producers
    }

    /// The segments, oldest first.
    pub fn extents(&self) -> impl DoubleEndedIterator<Item = Extent> + '_ {
        self.segments.iter().map(|s| Extent {
            base_offset: s.base_offset,
            size: s.size,
            max: s.max,
            first_timestamp: s.first_timestamp,
        })
    }

    /// Appends a batch to the last segment. `header` has the offset and epoch that the log assigned.
    pub fn push(
        &mut self,
        stamp: &[u8; 16],
        batch: &Batch,
        header: &BatchHeader,
        config: &LogConfig,
    ) -> Result<(), LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        self.write_deferred_epochs()?;
        let rest = batch.bytes.get(stamp.len()..).unwrap_or_default();
        let Some(last) = self.segments.last_mut() else { return Err(LogError::Failed) };
        let position = last.size;
        let marker = marker(batch);
        let mut written = last.append(stamp, rest, header, config.index_interval_bytes);
        if let Some(entry) = aborted::entry_for(&self.producers, header, marker) {
            self.dir_changes += u64::from(last.aborted.is_none());
            // If the index entry cannot be written, the marker is cut off again and the transaction stays open
            // (KAFKA-7866).
            written = written.and_then(|()| last.note_aborted(&self.dir, entry));
        }
        if let Err(source) = written {
            if last.truncate(header.base_offset, position).is_err() {
                self.failed = true;
                return Err(LogError::Failed);
            }
            return Err(LogError::Io { path: last.path.clone(), source });
        }
        aborted::apply(&mut self.producers, header, marker);
        Ok(())
    }

    pub fn reserve(&mut self, bytes: u64) {
        if let Some(last) = self.segments.last_mut() {
            last.reserve(bytes);
        }
    }

    /// Starts a segment at the end of the log, and writes a producer snapshot for that offset.
    pub fn roll(&mut self, base_offset: i64) -> Result<(), LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        self.write_deferred_epochs()?;
        if let Some(last) = self.segments.last_mut() {
            last.finish().map_err(LogError::io(&last.path))?;
            // The next start trusts a segment that ends at the recovery point. Since its flush, recovery may have
            // rebuilt its indexes, or a failed append may have left bytes that a power failure could bring back.
            if base_offset <= self.recovery_point {
                last.flush().map_err(LogError::io(&last.path))?;
            }
        }
        let snapshot = snapshot::write(&self.dir, base_offset, &self.producers, false);
        snapshot.map_err(LogError::io(&snapshot::path(&self.dir, base_offset)))?;
        let segment = Segment::create(&self.dir, base_offset).map_err(LogError::io(&self.dir))?;
        self.segments.push(segment);
        self.dir_changes += 1;
        Ok(())
    }

    /// Keeps the batches that end at `to` or below, and returns where the last one ends. An error midway leaves a log
    /// that is longer than requested and ends where [`Self::end`] says.
    pub fn truncate(&mut self, to: i64) -> Result<i64, LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        self.write_deferred_epochs()?;
        self.cuts += 1;
        let changes = self.dir_changes;
        // Delete from the last segment backwards, so that a crash in between leaves a longer log, never a hole.
        while let [_, .., last] = &self.segments[..]
            && (last.base_offset >= to || self.begins_above(last, to)?)
        {
            last.delete().map_err(LogError::io(&last.path))?;
            self.segments.pop();
            self.dir_changes += 1;
        }
        // The truncation flushes the last segment. Flush the earlier ones first, or a power failure could leave a hole
        // before it.
        for (segment, next) in self.segments.iter().zip(self.segments.iter().skip(1)) {
            if next.base_offset > self.recovery_point {
                segment.file().sync_data().map_err(LogError::io(&segment.path))?;
            }
        }
        // Flush the deletions before the cut. If a later segment came back after a power failure, the next start would
        // trust this segment's indexes.
        if changes != self.dir_changes {
            self.sync_dir().map_err(LogError::io(&self.dir))?;
        }
        if let Some(last) = self.segments.last_mut() {
            let path = last.path.clone();
            if let Some((position, header)) = last.find(to).map_err(LogError::io(&path))? {
                last.truncate(header.base_offset, position).map_err(LogError::io(&path))?;
                // Truncated batches must not come back after a power failure, because other replicas may rely on the
                // new end.
                last.file().sync_data().map_err(LogError::io(&path))?;
            }
            last.activate().map_err(LogError::io(&path))?;
        }
        let end = self.end()?;
        self.recovery_point = self.recovery_point.min(end);
        Ok(end)
    }

    /// Whether all batches in this segment end above `to`.
    fn begins_above(&self, segment: &Segment, to: i64) -> Result<bool, LogError> {
        let first = segment.find(segment.base_offset).map_err(LogError::io(&segment.path))?;
        Ok(first.is_none_or(|(_, header)| header.next_offset() > to))
    }

    /// Where the last batch ends, according to the files.
    pub fn end(&self) -> Result<i64, LogError> {
        self.segments.last().map_or(Ok(0), |s| s.end().map_err(LogError::io(&s.path)))
    }

    /// Refuses all further writes.
    pub fn fail(&mut self) {
        self.failed = true;
    }

    pub fn find_aborted(&self, search: &mut Search) -> Result<(), LogError> {
        let segments = self.segments.iter().skip(self.segment_of(search.from).saturating_sub(1));
        for index in segments.filter_map(|segment| segment.aborted.as_ref()) {
            let scanned = index.scan(search.from, |aborted| search.visit(aborted));
            if scanned.map_err(|e| LogError::io(index.path())(e))?.is_break() {
                break;
            }
        }
        Ok(())
    }

    /// Drops the segments that end at `to` or below, except the last one, and the snapshots that only those segments
    /// needed. The segments' files are only renamed.
    pub fn advance_start(&mut self, to: i64, leftovers: &mut Leftovers) -> Result<(), LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        let gone = self.segments.iter().skip(1).take_while(|next| next.base_offset <= to).count();
        self.save_open_transactions(gone)?;
        // Delete the oldest segment first, so that a crash in between leaves a log that begins earlier, never a hole.
        for _ in 0..gone {
            let Some(first) = self.segments.first() else { break };
            compact::mark_deleted(&self.dir, first.base_offset, leftovers).map_err(LogError::io(&first.path))?;
            self.segments.remove(0);
            self.dir_changes += 1;
        }
        let base = self.start_offset();
        snapshot::delete_where(&self.dir, |offset| offset < base).map_err(LogError::io(&self.dir))
    }

    /// Renames the only segment, which is empty, to another base offset, and clears the producer state.
    pub fn restart_at(&mut self, offset: i64) -> Result<(), LogError> {
        self.write_deferred_epochs()?;
        snapshot::invalidate(&self.dir, ..).map_err(LogError::io(&self.dir))?;
        self.producers = ProducerStates::default();
        let [only] = &mut self.segments[..] else { return Ok(()) };
        only.rename(&self.dir, offset).map_err(LogError::io(&self.dir))?;
        self.dir_changes += 1;
        self.recovery_point = offset;
        Ok(())
    }

    /// Renames the last segment, which is empty, to another base offset.
    pub fn rename(&mut self, offset: i64) -> Result<(), LogError> {
        self.write_deferred_epochs()?;
        if let Some(last) = self.segments.last_mut() {
            last.rename(&self.dir, offset).map_err(LogError::io(&self.dir))?;
            self.dir_changes += 1;
        }
        Ok(())
    }

    /// Reads batches, starting with the one that holds `from`. Returns their bytes, the number of bytes, and the offset
    /// after the last whole batch.
    pub fn read(&self, from: i64, below: i64, limit: Limit<'_>) -> Result<(Vec<Bytes>, usize, i64), LogError> {
        let (mut pieces, mut len, mut end) = (Vec::new(), 0, from);
        let first = self.segments.partition_point(|s| s.base_offset <= from).saturating_sub(1);
        for segment in self.segments.iter().skip(first) {
            let io = || LogError::io(&segment.path);
            let Some((position, header)) = segment.find(end).map_err(io())? else { continue };
            if header.next_offset() > below || limit.hides(&header) {
                break;
            }
            let left = segment.size - position;
            let mut room = limit.max_bytes.saturating_sub(len);
            if limit.at_least_one && len == 0 {
                room = room.max(header.size());
            }
            if header.size() > room {
                break;
            }
            let wanted = usize::try_from(left).unwrap_or(usize::MAX).min(room);
            let mut bytes = Pieces(segment.read(position, wanted).map_err(io())?);
            let whole;
            (whole, end) = bytes.whole_batches(below, limit)?;
            // Any bytes after the whole batches are the beginning of a batch that does not fit or lies above the bound.
            if !limit.exact || whole == bytes.len() || !segment.ends_by(position + whole as u64, below).map_err(io())? {
                bytes.truncate(whole);
            }
            len += bytes.len();
            // A few bytes must not keep a large buffer alive.
            if wanted > 2 * bytes.len() {
                bytes.shrink_to_fit();
            }
            pieces.extend(bytes.0);
            if limit.exact || (whole as u64) < left {
                break;
            }
        }
        Ok((pieces, len, end))
    }

    /// The one-based number of the segment that holds this offset.
    pub fn segment_of(&self, offset: i64) -> usize {
        self.segments.partition_point(|segment| segment.base_offset <= offset)
    }

    pub fn bytes_between(&self, from: i64, below: i64) -> Result<u64, LogError> {
        let first = self.segments.partition_point(|s| s.base_offset <= from).saturating_sub(1);
        let mut bytes = 0;
        let mut segments = self.segments.iter().skip(first).peekable();
        while let Some(segment) = segments.next().filter(|s| s.base_offset < below) {
            let position = |offset| segment.position_of(offset).map_err(LogError::io(&segment.path));
            let until = match segments.peek() {
                Some(next) if next.base_offset <= below => segment.size,
                _ => position(below)?,
            };
            bytes += until.saturating_sub(if segment.base_offset < from { position(from)? } else { 0 });
        }
        Ok(bytes)
    }

    /// The batch headers, starting with the batch that holds `from`.
    pub fn headers(&self, from: i64) -> impl Iterator<Item = Result<BatchHeader, LogError>> + '_ {
        let first = self.segments.partition_point(|s| s.base_offset <= from).saturating_sub(1);
        self.segments.iter().skip(first).flat_map(move |segment| {
            let failed = |e| LogError::io(&segment.path)(e);
            let (mut walk, mut error) = match segment.walk_from(from.max(segment.base_offset)) {
                Ok(walk) => (Some(walk), None),
                Err(e) => (None, Some(failed(e))),
            };
            std::iter::from_fn(move || {
                if let Some(error) = error.take() {
                    return Some(Err(error));
                }
                loop {
                    match walk.as_mut()?.next(false) {
                        Ok(Some(Ok((_, header)))) if header.next_offset() <= from => {}
                        Ok(Some(Ok((_, header)))) => return Some(Ok(header)),
                        Ok(None) => return None,
                        Ok(Some(Err(bad))) => {
                            walk = None;
                            return Some(Err(failed(io::Error::other(bad))));
                        }
                        Err(e) => {
                            walk = None;
                            return Some(Err(failed(e)));
                        }
                    }
                }
            })
        })
    }

    /// An offset below which every batch is earlier than `timestamp`.
    pub fn offset_before(&self, timestamp: i64) -> Result<Option<i64>, LogError> {
        let Some(segment) = self.segments.iter().find(|s| s.max.timestamp >= timestamp) else { return Ok(None) };
        segment.offset_before(timestamp).map(Some).map_err(LogError::io(&segment.path))
    }

    /// The segments at the front that end at `below` or before it, as input for the cleaner. Never the active one.
    pub fn sources(&self, below: i64) -> Vec<Source> {
        let pairs = self.segments.iter().zip(self.segments.iter().skip(1));
        let source = |(segment, next): (&Segment, &Segment)| Source {
            base: segment.base_offset,
            next: next.base_offset,
            size: segment.size,
            content: Content::File(segment.path.clone()),
        };
        pairs.map(source).take_while(|source| source.next <= below).collect()
    }

    /// Replaces the original segments with their cleaned segment. Returns `None` if the originals are gone. After an
    /// error, the log refuses all writes.
    pub fn swap(&mut self, cleaned: &Cleaned) -> Result<Option<Leftovers>, LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        let replaces = &cleaned.replaces;
        let looks = |s: &Segment| (s.base_offset, s.size);
        let first = self.segments.iter().position(|s| Some(looks(s)) == replaces.first().copied());
        let range = first.map_or(0..0, |first| first..first + replaces.len());
        let there = self.segments.get(range.clone()).unwrap_or_default();
        if range.is_empty() || range.end >= self.segments.len() || !there.iter().map(looks).eq(replaces.iter().copied())
        {
            return Ok(None);
        }
        // Flush the epoch checkpoint first: after the swap, the batches may not show where the oldest epoch begins.
        if self.epochs_dirty {
            checkpoint::sync_epochs(&self.dir).map_err(LogError::io(&self.dir.join(checkpoint::EPOCHS)))?;
        }
        let bases: Vec<_> = replaces.iter().map(|(base, _)| *base).collect();
        match compact::swap(&self.dir, &bases, cleaned.run, cleaned.removes_markers) {
            Ok((segment, leftovers)) => {
                self.segments.splice(range, [segment]);
                Ok(Some(leftovers))
            }
            Err(error) => {
                self.failed = true;
                Err(LogError::io(&self.dir)(error))
            }
        }
    }

    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// The largest timestamp of each segment's first batch, starting with the segment that holds `from`, without the
    /// active one.
    pub fn first_timestamps(&self, from: i64) -> Result<Vec<i64>, LogError> {
        let grown = self.segments.len().saturating_sub(1);
        let first = |segment: &Segment| {
            let found = segment.find(segment.base_offset).map_err(LogError::io(&segment.path))?;
            Ok(found.map_or(-1, |(_, header)| time_of(&header)))
        };
        let begin = self.segments.partition_point(|s| s.base_offset <= from).saturating_sub(1);
        self.segments.iter().take(grown).skip(begin).map(first).collect()
    }

    /// Writes the epoch checkpoint. `start` is the log start offset.
    pub fn write_epochs(&mut self, entries: &[(i32, i64)], start: i64) -> Result<(), LogError> {
        self.epochs_dirty = true;
        // If compaction has left a gap at the start, the gap's epoch cannot be recovered from the batches, so the
        // checkpoint must be durable.
        let flushes = start > 0 && self.begins_in_gap(start)?;
        let written = checkpoint::write_epochs(&self.dir, entries, flushes);
        written.map_err(LogError::io(&self.dir.join(checkpoint::EPOCHS)))?;
        self.deferred_epochs = None;
        Ok(())
    }

    /// Puts off a write of the checkpoint until the log end moves. Until then, each start drops an epoch that begins at
    /// the log end. The write is usually saved, because a new leader epoch rewrites the file first.
    pub fn defer_epochs(&mut self, entries: &[(i32, i64)], start: i64) {
        self.deferred_epochs = Some((entries.to_vec(), start));
    }

    fn write_deferred_epochs(&mut self) -> Result<(), LogError> {
        self.deferred_epochs.clone().map_or(Ok(()), |(entries, start)| self.write_epochs(&entries, start))
    }

    fn begins_in_gap(&self, start: i64) -> Result<bool, LogError> {
        Ok(self.headers(start).next().transpose()?.is_some_and(|first| first.base_offset > start))
    }

    /// Flushes everything up to `end`, the end of the log.
    pub fn flush(&mut self, end: i64) -> Result<(), LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        if self.epochs_dirty {
            checkpoint::sync_epochs(&self.dir).map_err(LogError::io(&self.dir.join(checkpoint::EPOCHS)))?;
        }
        for segment in self.segments.iter_mut().filter(|s| s.dirty) {
            segment.flush().map_err(LogError::io(&segment.path))?;
        }
        if self.dir_changes > self.dir_synced {
            self.sync_dir().map_err(LogError::io(&self.dir))?;
        }
        (self.dir_synced, self.epochs_dirty) = (self.dir_changes, false);
        self.recovery_point = end;
        Ok(())
    }

    pub fn has_unflushed_segments(&self) -> bool {
        self.segments.last().is_some_and(|active| active.base_offset > self.recovery_point)
    }

    /// The work of [`Self::flush`] as a job. It covers the inactive segments, or with `end` the whole log. `None` if
    /// there is nothing to do.
    pub fn flush_job(&self, end: Option<i64>) -> Option<FlushJob> {
        // A deleted log has no segments.
        let last = self.segments.len().checked_sub(1)?;
        let active = self.segments.last()?.base_offset;
        let to = end.unwrap_or(active);
        let dirty = self.segments.iter().enumerate().filter(|(i, s)| s.dirty && (end.is_some() || *i < last));
        let paths: Vec<_> = dirty.flat_map(|(_, s)| s.paths()).collect();
        let epochs = self.epochs_dirty.then(|| self.dir.join(checkpoint::EPOCHS));
        let paths = paths.into_iter().chain(epochs).chain(self.changed_dir()).collect();
        let (dir_changes, cuts) = (self.dir_changes, self.cuts);
        let job = FlushJob { files: Vec::new(), paths, dir_changes, to, whole_below: active, cuts };
        (to > self.recovery_point && !self.failed).then_some(job)
    }

    /// A job that flushes only the batches, up to `end`, the end of the log. `None` if they are on disk.
    pub fn sync_job(&self, end: i64) -> Option<FlushJob> {
        let nexts = self.segments.iter().skip(1).map(|s| s.base_offset).chain([i64::MAX]);
        let files = self.segments.iter().zip(nexts).filter(|(_, next)| *next > self.recovery_point);
        let job = FlushJob {
            files: files.map(|(s, _)| (s.file(), s.path.clone())).collect(),
            paths: self.changed_dir().into_iter().collect(),
            dir_changes: self.dir_changes,
            to: end,
            whole_below: i64::MIN,
            cuts: self.cuts,
        };
        (end > self.recovery_point).then_some(job)
    }

    pub fn broken_invariant(&self) -> Option<&'static str> {
        (self.dir_synced > self.dir_changes).then_some("no change of a folder counts as flushed before it is made")
    }

    fn changed_dir(&self) -> Option<PathBuf> {
        (self.dir_changes > self.dir_synced).then(|| self.dir.clone())
    }

    /// Records that a job has run.
    pub fn flushed(&mut self, job: &FlushJob) {
        self.dir_synced = self.dir_synced.max(job.dir_changes);
        if job.cuts != self.cuts {
            return;
        }
        self.recovery_point = self.recovery_point.max(job.to);
        // The segment that was active when the job began stays dirty: it may have grown since, and may even have been
        // rolled.
        self.segments.iter_mut().filter(|s| s.base_offset < job.whole_below).for_each(|s| s.dirty = false);
    }

    fn sync_dir(&self) -> io::Result<()> {
        with_spare_fd(|| File::open(&self.dir)?.sync_all())
    }

    /// Flushes, and writes a producer snapshot and the clean-shutdown marker.
    pub fn close(mut self, end: i64) -> Result<(), LogError> {
        if self.failed {
            return Err(LogError::Failed);
        }
        if let Some(last) = self.segments.last_mut() {
            last.finish().map_err(LogError::io(&last.path))?;
        }
        // A log without new writes still has its last snapshot, and need not wait for the disk.
        let snapshot = snapshot::path(&self.dir, end);
        if !fs::exists(&snapshot).map_err(LogError::io(&snapshot))? {
            snapshot::write(&self.dir, end, &self.producers, true).map_err(LogError::io(&snapshot))?;
            self.dir_changes += 1;
        }
        self.flush(end)?;
        let bytes = self.segments.iter().map(|s| s.size).sum();
        let marker = CleanMarker { segments: self.segments.len() as u64, bytes, end_offset: end };
        checkpoint::write_clean(&self.dir, marker).map_err(LogError::io(&self.dir.join(checkpoint::CLEAN)))
    }

    /// Renames the directory for deletion. Nothing can be written afterwards, and a power failure does not bring it
    /// back.
    pub fn delete(&mut self) -> Result<Leftovers, LogError> {
        self.failed = true;
        let leftovers = delete_folder(&self.dir)?;
        if let Some(parent) = self.dir.parent() {
            with_spare_fd(|| File::open(parent)?.sync_all()).map_err(LogError::io(parent))?;
        }
        self.segments.clear();
        Ok(leftovers)
    }

    #[cfg(test)]
    pub fn set_faults(&mut self, faults: crate::segment::Faults) {
        if let Some(last) = self.segments.last_mut() {
            last.faults = faults;
        }
    }
}

/// Renames a log's directory for deletion, whatever is in it. The name is free immediately, and the caller removes the
/// files when convenient.
pub fn delete_folder(dir: &Path) -> Result<Leftovers, LogError> {
    let aside = dir.with_file_name(format!("{DELETED}{:x}", random::uuid().as_u128() as u64));
    fs::rename(dir, &aside).map_err(LogError::io(dir))?;
    Ok(Leftovers(vec![aside]))
}
