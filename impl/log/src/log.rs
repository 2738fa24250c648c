//! The log of one partition: whole batches in offset order, in memory or in files.

mod invariants;

use std::cell::Cell;
use std::collections::BTreeSet;
use std::path::Path;

use bellwether_env::spare;
use bellwether_state::{AbortedTransaction, ProducerStates, SegmentInfo};
use bellwether_wire::batch::{self, HEADER_LEN, MAGIC, emptied};
use bellwether_wire::{Batch, BatchError, BatchHeader};

use bytes::Bytes;

use crate::aborted::Search;
use crate::compact::{Cleaned, Compaction, CompactionRun, Leftovers, Output};
use crate::error::LogError;
use crate::files::Files;
use crate::flush::FlushJob;
use crate::index::TimeEntry;
use crate::memory::Memory;
use crate::recovery::{self, Checkpoints, Recovery};

/// Storage settings of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogConfig {
    /// Maximum size of a segment in bytes (`segment.bytes`). An empty segment takes a batch of any size.
    pub segment_bytes: u64,
    /// Maximum time in ms between the largest timestamp of a segment's first batch and that of any later batch
    /// (`segment.ms`).
    pub segment_ms: i64,
    /// Two batches with an index entry are more than this many bytes apart (`index.interval.bytes`).
    pub index_interval_bytes: u64,
}

impl Default for LogConfig {
    /// Kafka's defaults: 1 GiB, one week, 4 KiB.
    fn default() -> Self {
        LogConfig { segment_bytes: 1 << 30, segment_ms: 7 * 24 * 3_600_000, index_interval_bytes: 4096 }
    }
}

/// Limits that hold for every segment, whatever the settings.
const HARD_LIMITS: LogConfig = LogConfig { segment_bytes: u64::MAX, segment_ms: i64::MAX, index_interval_bytes: 0 };

/// What is known about a segment without reading it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Extent {
    pub base_offset: i64,
    pub size: u64,
    /// The largest timestamp, and the last offset of the first batch that has it.
    pub max: TimeEntry,
    /// The largest timestamp of the first batch, known for the active segment.
    pub first_timestamp: Option<i64>,
}

impl Extent {
    pub fn empty(base_offset: i64) -> Self {
        let max = TimeEntry { timestamp: -1, offset: base_offset };
        Extent { base_offset, size: 0, max, first_timestamp: None }
    }

    /// Whether this batch needs a new segment (`LogSegment.shouldRoll`). Relative offsets and positions have 31 bits.
    fn is_full(&self, batch: &BatchHeader, config: &LogConfig) -> bool {
        let size = self.size + batch.size() as u64;
        self.size > 0
            && (size > config.segment_bytes.min(i32::MAX as u64)
                || batch.last_offset() - self.base_offset > i64::from(i32::MAX)
                || self.is_too_old(batch.max_timestamp, config))
    }

    /// Whether `segment.ms` has passed between the segment's first batch and this time.
    fn is_too_old(&self, now: i64, config: &LogConfig) -> bool {
        self.first_timestamp.is_some_and(|first| first >= 0 && now.saturating_sub(first) > config.segment_ms)
    }
}

/// How much a read may return.
#[derive(Clone, Copy)]
pub(crate) struct Limit<'a> {
    pub max_bytes: usize,
    /// Return the first batch even if it is larger.
    pub at_least_one: bool,
    /// Cut off the last batch to return exactly `max_bytes`, but stop at the end of the segment.
    pub exact: bool,
    /// Selects the empty batches to hide. The read ends before such a batch.
    pub is_hidden: &'a dyn Fn(&BatchHeader) -> bool,
}

impl Limit<'_> {
    pub fn hides(&self, header: &BatchHeader) -> bool {
        header.size() == HEADER_LEN && (self.is_hidden)(header)
    }
}

/// The result of a read: whole batches. [`Log::read_bytes`] may add the beginning of another one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Slice {
    /// The bytes, in pieces to send one after another. A batch may span pieces.
    pub bytes: Vec<Bytes>,
    /// The total number of bytes.
    pub len: usize,
    /// The offset after the last whole batch, or where the read began if there is none.
    pub end: i64,
}

/// The result of a lookup by timestamp.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimestampOffset {
    /// The offset of the record.
    pub offset: i64,
    /// Its timestamp in ms.
    pub timestamp: i64,
    /// The leader epoch of its batch.
    pub leader_epoch: i32,
}

/// The log of one partition. An append writes the offset and epoch into a batch's first 16 bytes and leaves the rest
/// alone. The log knows nothing about replication or the clock.
#[derive(Debug)]
pub struct Log {
    config: LogConfig,
    start: i64,
    end: i64,
    /// The number of truncations. The result of a cleaner run that started before the latest truncation is discarded.
    generation: u64,
    /// The base offset of an active segment that the next append must roll: see [`Log::pass_time`].
    overdue: Option<i64>,
    /// Deleted files that are still on disk.
    leftovers: Leftovers,
    storage: Storage,
}

#[derive(Debug)]
enum Storage {
    Memory(Memory),
    Files(Files),
}

impl Log {
    /// An empty in-memory log that begins at offset 0.
    pub fn memory(config: LogConfig) -> Self {
        let storage = Storage::Memory(Memory::new(0));
        Log { config, start: 0, end: 0, generation: 0, overdue: None, leftovers: Leftovers::default(), storage }
    }

    /// Opens or creates the log in a directory without any checkpoints; see [`Self::open_at`].
    pub fn open(dir: &Path, config: LogConfig) -> Result<(Self, Recovery), LogError> {
        Self::open_at(dir, config, Checkpoints::default())
    }

    /// Opens or creates the log in a directory. Without a clean-shutdown marker, every segment that reaches above the
    /// recovery point is read in full and its indexes are rebuilt; the log ends before the first batch with bad bytes
    /// or offsets. For the other segments the indexes are trusted.
    pub fn open_at(dir: &Path, config: LogConfig, checkpoints: Checkpoints) -> Result<(Self, Recovery), LogError> {
        let recovery::Opened { files, start, end, recovery } = recovery::open(dir, &config, checkpoints)?;
        let (storage, leftovers) = (Storage::Files(files), Leftovers::default());
        Ok((Log { config, start, end, generation: 0, overdue: None, leftovers, storage }, recovery))
    }

    /// Changes the settings. Existing segments stay as they are.
    pub fn set_config(&mut self, config: LogConfig) {
        self.config = config;
    }

    /// The settings.
    pub fn config(&self) -> LogConfig {
        self.config
    }

    /// The first offset.
    pub fn start_offset(&self) -> i64 {
        self.start
    }

    /// The offset after the last record, where the next batch goes.
    pub fn end_offset(&self) -> i64 {
        self.end
    }

    /// Everything below this offset is known to be on disk. For an in-memory log, its end.
    pub fn recovery_point(&self) -> i64 {
        match &self.storage {
            Storage::Memory(_) => self.end,
            Storage::Files(files) => files.recovery_point(),
        }
    }

    /// The total size of all batches in bytes.
    pub fn size(&self) -> u64 {
        self.segments().iter().map(|s| s.size).sum()
    }

    /// The segments, oldest first; the last one is active.
    pub fn segments(&self) -> Vec<SegmentInfo> {
        let mut end_offset = self.end;
        let mut info = |extent: Extent| {
            let next = std::mem::replace(&mut end_offset, extent.base_offset);
            SegmentInfo {
                base_offset: extent.base_offset,
                end_offset: next,
                size: extent.size,
                max_timestamp: extent.max.timestamp,
            }
        };
        let mut segments: Vec<_> = match &self.storage {
            Storage::Memory(memory) => memory.extents().rev().map(&mut info).collect(),
            Storage::Files(files) => files.extents().rev().map(&mut info).collect(),
        };
        segments.reverse();
        segments
    }

    fn active(&self) -> Option<Extent> {
        match &self.storage {
            Storage::Memory(memory) => memory.extents().next_back(),
            Storage::Files(files) => files.extents().next_back(),
        }
    }

    /// Appends a batch at `base_offset`, which is the log's end or above it: a follower's log has the gaps that
    /// compaction left in its leader's. The bytes are trusted; call [`batch::validate`] or [`batch::check`] first.
    pub fn append(&mut self, batch: &Batch, base_offset: i64, leader_epoch: i32) -> Result<(), LogError> {
        let expected = self.end;
        if base_offset < expected {
            return Err(LogError::Order { expected, found: base_offset });
        }
        if batch.bytes.len() != batch.header.size() || batch.bytes.len() < HEADER_LEN {
            return Err(LogError::Corrupt { offset: base_offset, why: BatchError::Length });
        }
        let header = BatchHeader { base_offset, leader_epoch, ..batch.header };
        let is_overdue = |active: &Extent| active.size > 0 && self.overdue == Some(active.base_offset);
        if self.active().is_some_and(|active| active.is_full(&header, &self.config) || is_overdue(&active)) {
            // While file descriptors are scarce, keep using this segment as long as its indexes can address it.
            let can_grow = self.active().is_some_and(|active| !active.is_full(&header, &HARD_LIMITS));
            let is_short = || matches!(self.storage, Storage::Files(_)) && spare::check_room().is_err();
            if !(can_grow && is_short()) {
                match self.roll_at(base_offset) {
                    Err(e) if e.is_out_of_descriptors() && can_grow => {}
                    rolled => rolled?,
                }
            }
        } else if self
            .active()
            .is_some_and(|a| a.size == 0 && header.last_offset() - a.base_offset > i64::from(i32::MAX))
        {
            // Rename the empty segment instead of rolling: recovery would take an empty segment in the middle for lost
            // data.
            self.rename_at(base_offset)?;
        }
        let stamp = batch::stamp(&batch.header, base_offset, leader_epoch);
        match &mut self.storage {
            Storage::Memory(memory) => memory.push(&stamp, batch, &header),
            Storage::Files(files) => files.push(&stamp, batch, &header, &self.config)?,
        }
        self.end = header.next_offset();
        Ok(())
    }

    /// Preallocates disk space for about this many more bytes, so that this log can still be written when the disk is
    /// full. Does nothing if the file system does not support that or has no space.
    pub fn reserve(&mut self, bytes: u64) {
        if let Storage::Files(files) = &mut self.storage {
            files.reserve(bytes);
        }
    }

    /// Makes the next append roll the active segment, if a batch with the timestamp `now` would do so. This is for a
    /// test's jump in time, which the timestamps of later batches do not show.
    pub fn pass_time(&mut self, now: i64) {
        let overdue = self.active().filter(|active| active.is_too_old(now, &self.config));
        self.overdue = overdue.map(|active| active.base_offset);
    }

    /// Starts a new segment at the end, unless the last one is empty.
    pub fn roll(&mut self) -> Result<(), LogError> {
        if self.active().is_some_and(|active| active.size > 0) { self.roll_at(self.end) } else { Ok(()) }
    }

    fn roll_at(&mut self, base_offset: i64) -> Result<(), LogError> {
        match &mut self.storage {
            Storage::Memory(memory) => memory.roll(base_offset),
            Storage::Files(files) => files.roll(base_offset)?,
        }
        Ok(())
    }

    /// Moves the last segment, which is empty, to this base offset.
    fn rename_at(&mut self, base_offset: i64) -> Result<(), LogError> {
        match &mut self.storage {
            Storage::Memory(memory) => memory.rename(base_offset),
            Storage::Files(files) => files.rename(base_offset)?,
        }
        Ok(())
    }

    /// Truncates the log to end at `to` or below: a batch that holds `to` is removed whole, since batches are never
    /// re-encoded. Returns the new end. An error midway leaves a readable log that is longer than requested, and that
    /// must be reopened for writing.
    pub fn truncate(&mut self, to: i64) -> Result<i64, LogError> {
        if to >= self.end {
            return Ok(self.end);
        }
        self.generation += 1;
        match &mut self.storage {
            Storage::Memory(memory) => self.end = memory.truncate(to).unwrap_or(self.start),
            Storage::Files(files) => {
                let cut = files.truncate(to);
                // Even after a partial truncation, the files say where the log ends.
                let before = std::mem::replace(&mut self.end, files.end()?);
                let done = cut.and_then(|_| files.load_producers(self.end));
                if done.is_err() && self.end != before {
                    // The producer state still belongs to the longer log, so a marker would get a wrong index entry.
                    // Refuse further writes.
                    files.fail();
                }
                done?;
            }
        }
        if self.end < self.start {
            // The batch that held the start offset is gone, and the log is empty.
            self.reset(self.start)?;
        }
        Ok(self.end)
    }

    /// Extends the log to `to` with empty batches. This is needed after a truncation into a gap left by compaction:
    /// otherwise a replica that has copied every batch would never reach `to`.
    pub fn extend_to(&mut self, to: i64, leader_epoch: i32) -> Result<(), LogError> {
        while self.end < to {
            let base_offset = self.end;
            let last_offset_delta = i32::try_from(to - 1 - base_offset).unwrap_or(i32::MAX);
            let nobody =
                BatchHeader { producer_id: -1, producer_epoch: -1, base_sequence: -1, ..BatchHeader::default() };
            let header =
                BatchHeader { base_offset, leader_epoch, last_offset_delta, magic: MAGIC, max_timestamp: -1, ..nobody };
            let empty = emptied(&header).map_err(|why| LogError::Corrupt { offset: base_offset, why })?;
            self.append(&empty, base_offset, leader_epoch)?;
        }
        Ok(())
    }

    /// Deletes everything and restarts the log at `offset`, as a follower does when its log ends below its leader's
    /// start. An error midway leaves a shorter, possibly empty log with its old start.
    pub fn reset(&mut self, offset: i64) -> Result<(), LogError> {
        self.generation += 1;
        match &mut self.storage {
            Storage::Memory(memory) => *memory = Memory::new(offset),
            Storage::Files(files) => {
                let cut = files.truncate(i64::MIN);
                self.end = files.end()?.max(self.start);
                cut?;
                files.restart_at(offset)?;
            }
        }
        (self.start, self.end) = (offset, offset);
        Ok(())
    }

    /// Moves the start forward to `to`, but not past the end, and deletes the segments below it except the active one;
    /// [`Self::take_leftovers`] returns their files. Returns whether the start moved.
    pub fn advance_start(&mut self, to: i64) -> Result<bool, LogError> {
        let to = to.min(self.end);
        if to <= self.start {
            return Ok(false);
        }
        self.start = to;
        match &mut self.storage {
            Storage::Memory(memory) => memory.advance_start(to),
            Storage::Files(files) => files.advance_start(to, &mut self.leftovers)?,
        }
        Ok(true)
    }

    /// Reads whole batches, starting with the one that holds `from`, or the next one. Returns only batches that end at
    /// or below `below` and fit into `max_bytes` together. With `at_least_one` the first is returned even if it is
    /// larger (KIP-74).
    pub fn read(&self, from: i64, below: i64, max_bytes: usize, at_least_one: bool) -> Result<Slice, LogError> {
        self.read_as(from, below, Limit { max_bytes, at_least_one, exact: false, is_hidden: &|_| false })
    }

    /// Reads for consumers as Kafka does: `max_bytes` is exact, so the last batch may be cut off, but never the first.
    /// The next segment is left to the next read (`LogSegment.read`).
    pub fn read_bytes(&self, from: i64, below: i64, max_bytes: usize, at_least_one: bool) -> Result<Slice, LogError> {
        self.read_as(from, below, Limit { max_bytes, at_least_one, exact: true, is_hidden: &|_| false })
    }

    /// Like [`Self::read_bytes`], without the empty batches that `is_hidden` selects. The read skips them at its start,
    /// and ends before a later one. If only hidden batches remain below `below`, it returns the last of them, so that
    /// the reader's position advances.
    pub fn read_visible(
        &self,
        from: i64,
        below: i64,
        max_bytes: usize,
        at_least_one: bool,
        is_hidden: impl Fn(&BatchHeader) -> bool,
    ) -> Result<Slice, LogError> {
        let met_hidden = Cell::new(false);
        let is_hidden = &|header: &BatchHeader| is_hidden(header).then(|| met_hidden.set(true)).is_some();
        let limit = Limit { max_bytes, at_least_one, exact: true, is_hidden };
        let slice = self.read_as(from, below, limit)?;
        if slice.len > 0 || !met_hidden.get() {
            return Ok(slice);
        }
        let mut start = from;
        for header in self.headers(from) {
            let header = header?;
            if header.next_offset() > below {
                break;
            }
            start = header.base_offset.max(from);
            if !limit.hides(&header) {
                let found = self.read_as(start, below, limit)?;
                return Ok(if found.len > 0 { found } else { slice });
            }
        }
        let last = self.read_bytes(start, below, max_bytes, at_least_one)?;
        Ok(if last.len > 0 { last } else { slice })
    }

    /// Like [`Self::read_bytes`], but the slice holds only the first bytes, and the rest is a region of the file.
    /// Returns `None` unless that pays off: the read is large, comes from a real file, and has large batches and no
    /// empty ones.
    pub fn read_lazily(&self, from: i64, below: i64, max_bytes: usize) -> Option<(Slice, bellwether_env::fs::Region)> {
        match &self.storage {
            Storage::Files(files) if (self.start..self.end).contains(&from) => {
                files.read_lazily(from, below, max_bytes)
            }
            _ => None,
        }
    }

    fn read_as(&self, from: i64, below: i64, limit: Limit<'_>) -> Result<Slice, LogError> {
        let (start, end) = (self.start, self.end);
        if from < start || from > end {
            return Err(LogError::OutOfRange { from, start, end });
        }
        if from == end {
            return Ok(Slice { end, ..Slice::default() });
        }
        let (bytes, len, end) = match &self.storage {
            Storage::Memory(memory) => memory.read(from, below, limit),
            Storage::Files(files) => files.read(from, below, limit)?,
        };
        Ok(Slice { bytes, len, end })
    }

    /// Whether `to` is in a later segment than `from`.
    pub fn is_segment_between(&self, from: i64, to: i64) -> bool {
        match &self.storage {
            Storage::Memory(memory) => memory.segment_of(from) < memory.segment_of(to),
            Storage::Files(files) => files.segment_of(from) < files.segment_of(to),
        }
    }

    /// The number of bytes from the batch that holds `from`, or the next one, to the one that holds `below`. Does not
    /// read the batches.
    pub fn bytes_between(&self, from: i64, below: i64) -> Result<u64, LogError> {
        match &self.storage {
            Storage::Memory(memory) => Ok(memory.bytes_between(from, below)),
            Storage::Files(files) => files.bytes_between(from, below),
        }
    }

    /// The batch headers, starting with the batch that holds `from`.
    pub fn headers(&self, from: i64) -> impl Iterator<Item = Result<BatchHeader, LogError>> + '_ {
        let (memory, files) = match &self.storage {
            Storage::Memory(memory) => (Some(memory), None),
            Storage::Files(files) => (None, Some(files)),
        };
        let corrupt = move |why| LogError::Corrupt { offset: from, why };
        let memory = memory.into_iter().flat_map(move |m| m.headers(from)).map(move |h| h.map_err(corrupt));
        memory.chain(files.into_iter().flat_map(move |f| f.headers(from)))
    }

    /// The first record whose timestamp is `timestamp` or later. Compressed batches are decompressed to find it. If a
    /// batch expands beyond [`bellwether_wire::compression::MAX_DECOMPRESSED`], the result is its first offset, so no
    /// record is skipped.
    pub fn offset_for_timestamp(&self, timestamp: i64) -> Result<Option<TimestampOffset>, LogError> {
        let from = match &self.storage {
            Storage::Memory(memory) => memory.offset_before(timestamp),
            Storage::Files(files) => files.offset_before(timestamp)?,
        };
        let Some(from) = from else { return Ok(None) };
        for header in self.headers(from.max(self.start)) {
            let header = header?;
            if header.max_timestamp >= timestamp
                && let Some(found) = self.find_record(&header, timestamp)?
            {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// The first record with the largest timestamp (ListOffsets -3, KIP-734).
    pub fn max_timestamp(&self) -> Result<Option<TimestampOffset>, LogError> {
        let segments = self.segments();
        let max = segments.iter().map(|s| s.max_timestamp).max().filter(|t| *t >= 0);
        let found = max.map_or(Ok(None), |max| self.offset_for_timestamp(max))?;
        if found.is_some() || segments.first().is_none_or(|first| first.base_offset >= self.start) {
            return Ok(found);
        }
        // The segments' maximum belongs to a record below the log start, perhaps in the batch that holds the log start.
        let mut latest: Option<TimestampOffset> = None;
        for header in self.headers(self.start) {
            let header = header?;
            if header.max_timestamp <= latest.map_or(-1, |l| l.timestamp) {
                continue;
            }
            let found = self.find_in_batch(&header, batch::latest_from)?;
            latest = found.filter(|f| f.timestamp > latest.map_or(-1, |l| l.timestamp)).or(latest);
        }
        Ok(latest)
    }

    fn find_record(&self, header: &BatchHeader, timestamp: i64) -> Result<Option<TimestampOffset>, LogError> {
        self.find_in_batch(header, |batch, from| batch::first_at_or_after(batch, timestamp, from))
    }

    /// Looks for a record in a batch, from the log start on. `look` returns (offset, timestamp). Records that a
    /// producer has compressed may be unreadable. The result is then the batch's first offset with its largest
    /// timestamp.
    fn find_in_batch(
        &self,
        header: &BatchHeader,
        look: impl FnOnce(&Batch, i64) -> Result<Option<(i64, i64)>, BatchError>,
    ) -> Result<Option<TimestampOffset>, LogError> {
        let at = |offset, timestamp| TimestampOffset { offset, timestamp, leader_epoch: header.leader_epoch };
        let from = header.base_offset.max(self.start);
        let bytes = self.read(from, header.next_offset(), 0, true)?.bytes.concat().into();
        match look(&Batch { header: *header, bytes }, from) {
            Ok(found) => Ok(found.map(|(offset, timestamp)| at(offset, timestamp))),
            Err(_) if header.compression() != 0 => Ok(Some(at(from, header.max_timestamp))),
            Err(why) => Err(LogError::Corrupt { offset: header.base_offset, why }),
        }
    }

    /// The aborted transactions that began below `below` and ended at `from` or above, in the order of their markers
    /// (`LocalLog.collectAbortedTransactions`). Reads no batches, and only the index entries that can overlap the
    /// range.
    pub fn aborted(&self, from: i64, below: i64) -> Result<Vec<AbortedTransaction>, LogError> {
        let mut search = Search { from, below, found: Vec::new() };
        match &self.storage {
            Storage::Memory(memory) => memory.find_aborted(&mut search),
            Storage::Files(files) => files.find_aborted(&mut search)?,
        }
        Ok(search.found)
    }

    /// The state of the producers at the end of the log, with their open transactions.
    pub fn producers(&mut self) -> Result<ProducerStates, LogError> {
        Ok(match &mut self.storage {
            Storage::Memory(memory) => memory.producers(),
            Storage::Files(files) => files.producers().clone(),
        })
    }

    /// Forgets producers whose last batch is older than `before` (ms), as [`ProducerStates::expire`] does, so that
    /// later snapshots do not have them.
    pub fn expire_producers(&mut self, before: i64) {
        match &mut self.storage {
            Storage::Memory(memory) => memory.expire_producers(before),
            Storage::Files(files) => drop(files.producers().expire(before)),
        }
    }

    /// Prepares a cleaner run over the segments that end at or below `below`. `from` is the first offset that was never
    /// cleaned. The run stops before the first open transaction in `producers`. Returns `None` if there is nothing to
    /// clean.
    pub fn cleaning(
        &self,
        from: i64,
        below: i64,
        how: Compaction,
        producers: &ProducerStates,
    ) -> Option<CompactionRun> {
        let below = producers.first_open_offset().map_or(below, |open| open.min(below));
        let (sources, dir) = match &self.storage {
            Storage::Memory(memory) => (memory.sources(below), None),
            Storage::Files(files) => (files.sources(below), Some(files.dir().to_owned())),
        };
        let end = sources.last().filter(|last| last.next > from)?.next;
        let run = CompactionRun::new(sources, from, how, self.config, dir, producers, self.generation);
        Some(run.with_aborted(self.aborted(i64::MIN, end)))
    }

    /// Replaces the original segments with their cleaned segment, which has the same offsets but fewer records. The
    /// caller removes the old files when convenient. Returns `None` and changes nothing if the log was truncated in the
    /// meantime, or some of the segments were deleted. After an error the log must be reopened, which loses nothing.
    pub fn swap(&mut self, cleaned: Cleaned) -> Result<Option<Leftovers>, LogError> {
        if cleaned.generation != self.generation {
            return Ok(None);
        }
        match (&mut self.storage, &cleaned.output) {
            (Storage::Files(files), Output::Files) => files.swap(&cleaned),
            (Storage::Memory(memory), Output::Memory(batches)) => {
                Ok(memory.swap(&cleaned, batches).then(Leftovers::default))
            }
            _ => Ok(None),
        }
    }

    /// Whether the segments that this run has yet to clean are unchanged. If not, a failure to read them is expected.
    pub fn has(&self, cleaning: &CompactionRun) -> bool {
        let there: BTreeSet<_> = self.segments().iter().map(|s| (s.base_offset, s.size)).collect();
        cleaning.generation() == self.generation && cleaning.left().all(|segment| there.contains(&segment))
    }

    /// For each inactive segment, starting with the one that holds `from`: the largest timestamp of its first batch in
    /// ms, -1 if there is none.
    pub fn first_timestamps(&self, from: i64) -> Result<Vec<i64>, LogError> {
        match &self.storage {
            Storage::Memory(memory) => Ok(memory.first_timestamps(from)),
            Storage::Files(files) => files.first_timestamps(from),
        }
    }

    /// Writes the epoch checkpoint. Does nothing in memory.
    pub fn set_epochs(&mut self, entries: &[(i32, i64)]) -> Result<(), LogError> {
        match &mut self.storage {
            Storage::Memory(_) => Ok(()),
            Storage::Files(files) => files.write_epochs(entries, self.start),
        }
    }

    /// Flushes everything to disk. Does nothing in memory.
    pub fn flush(&mut self) -> Result<(), LogError> {
        match &mut self.storage {
            Storage::Memory(_) => Ok(()),
            Storage::Files(files) => files.flush(self.end),
        }
    }

    /// Whether there are inactive segments that may not be on disk.
    pub fn has_unflushed_segments(&self) -> bool {
        match &self.storage {
            Storage::Memory(_) => false,
            Storage::Files(files) => files.has_unflushed_segments(),
        }
    }

    /// A job that flushes the whole log (`all`) or its inactive segments. [`FlushJob::run`] does not need the log;
    /// report to the log with [`Self::flushed`] afterwards. `None` if there is nothing to flush.
    pub fn flush_job(&self, all: bool) -> Option<FlushJob> {
        match &self.storage {
            Storage::Memory(_) => None,
            Storage::Files(files) => files.flush_job(all.then_some(self.end)),
        }
    }

    /// A job that flushes all batches, but no indexes. That is enough for a log without checkpoints, because it is read
    /// in full when it is opened. `None` if the batches are on disk.
    pub fn sync_job(&self) -> Option<FlushJob> {
        match &self.storage {
            Storage::Memory(_) => None,
            Storage::Files(files) => files.sync_job(self.end),
        }
    }

    /// Records that a [`FlushJob`] of this log has run.
    pub fn flushed(&mut self, job: &FlushJob) {
        if let Storage::Files(files) = &mut self.storage {
            files.flushed(job);
        }
    }

    /// Flushes the log, and writes the clean-shutdown marker, so that the next start needs no scan. Dropping a log
    /// writes no marker.
    pub fn close(self) -> Result<(), LogError> {
        match self.storage {
            Storage::Memory(_) => Ok(()),
            Storage::Files(files) => files.close(self.end),
        }
    }

    /// Deletes the log and its directory. The directory is atomically renamed to start with
    /// [`DELETED`](crate::DELETED), so a crash leaves either the whole log or none. [`Self::take_leftovers`] returns
    /// the directory for removal.
    pub fn delete(&mut self) -> Result<(), LogError> {
        if let Storage::Files(files) = &mut self.storage {
            self.leftovers = files.delete()?;
        }
        let leftovers = self.take_leftovers();
        *self = Log { generation: self.generation + 1, leftovers, ..Log::memory(self.config) };
        Ok(())
    }

    /// Returns the deleted files that are still on disk. The caller removes them when convenient.
    pub fn take_leftovers(&mut self) -> Leftovers {
        std::mem::take(&mut self.leftovers)
    }
}

#[cfg(test)]
mod tests;
