//! Log compaction: keeps only the last record of each key, and leaves everything else in place (Kafka's `Cleaner`).
//!
//! A [`CompactionRun`] reads whole inactive segments without access to the log. First it looks up the last offset of
//! each key in the part that was never cleaned. Then it filters the records, one group of segments after another. Each
//! group becomes one [`Cleaned`] segment, which replaces it in [`crate::Log::swap`].
//!
//! A batch that loses records keeps its offsets, and its producer and sequence numbers. A batch that loses all of them
//! is removed, except for these, which stay without records: the last batch of a producer, so that its sequence numbers
//! are known after a restart; the last batch of the run, so that its end is known; and, unlike in Kafka, the first
//! batch of a leader epoch, so that every replica that copies the log still knows exactly where epochs begin and where
//! logs diverge. A group that loses all its batches becomes one with the next, because an empty segment counts as
//! damaged.
//!
//! Aborted records are removed, and supersede nothing. A marker stays as long as any batch of its transaction does, and
//! then expires like a tombstone. An expired tombstone or marker is removed only within the run's [`Removal`].

mod files;
mod map;
mod source;
mod transactions;

pub use files::Leftovers;
pub(crate) use files::{finish, mark_deleted, swap};
pub(crate) use source::{Content, Source};

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use bellwether_env::random;
use bellwether_wire::batch::{Filtered, Keyed, Opened, emptied};
use bellwether_wire::{Batch, BatchError, BatchHeader, batch};
use bytes::Bytes;

use crate::error::LogError;
use crate::log::LogConfig;
use bellwether_state::{AbortedTransaction, ProducerStates, Removal, SnapshotEntry};
use files::Writer;
use map::KeyMap;
use source::Found;
use transactions::{Role, Transactions};

/// Settings of a cleaner run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Compaction {
    /// The current time in ms since 1970.
    pub now: i64,
    /// How long a tombstone stays after the cleaner first sees it (`delete.retention.ms`).
    pub delete_retention_ms: i64,
    /// The memory limit for the keys of a run, in bytes (`log.cleaner.dedupe.buffer.size`).
    pub key_bytes: u64,
}

/// Why a cleaner run stopped. The log is intact.
#[derive(Debug, thiserror::Error)]
pub enum CleanError {
    /// The caller stopped the run.
    #[error("the cleaning was stopped")]
    Stopped,
    /// A segment could not be read, or a new one could not be written.
    #[error(transparent)]
    Log(#[from] LogError),
    /// A single batch has more keys than fit into the cleaner's memory.
    #[error("the batch at offset {0} has more keys than fit into the cleaner's memory")]
    TooManyKeys(i64),
    /// The cleaned records would need a larger segment than is allowed.
    #[error("the cleaned segment at offset {0} is too large")]
    TooLarge(i64),
}

/// Called with the number of bytes read. Returning false stops the cleaner run.
pub type Step<'a> = &'a mut dyn FnMut(u64) -> bool;

/// A run of the cleaner over the segments of a log.
pub struct CompactionRun {
    sources: Vec<Source>,
    /// Everything below was cleaned by an earlier run.
    from: i64,
    how: Compaction,
    removal: Removal,
    /// For each kind, the first expired record that `removal` has kept. Not a `Cell`, because a run is `Sync`.
    withheld: Mutex<Removal>,
    config: LogConfig,
    /// The log's directory; `None` in memory.
    dir: Option<PathBuf>,
    /// The number of this run, unique in this process.
    run: u64,
    /// The last batch and the epoch of each producer.
    producers: BTreeMap<i64, SnapshotEntry>,
    transactions: Transactions,
    /// The error from reading the aborted transactions, if any. The run fails with it.
    failure: Option<LogError>,
    generation: u64,
    keys: KeyMap,
    groups: VecDeque<Range<usize>>,
    /// Index of the current group's first segment in `sources`.
    at: usize,
    /// The epoch of the last batch read.
    epoch: Option<i32>,
}

/// A cleaned group of segments: one new segment. Dropping it leaves the log unchanged.
#[derive(Debug)]
pub struct Cleaned {
    /// Base offsets and sizes of the old segments.
    pub(crate) replaces: Vec<(i64, u64)>,
    pub(crate) generation: u64,
    pub(crate) output: Output,
    /// The transaction index of the new segment.
    pub(crate) aborted: Vec<AbortedTransaction>,
    pub(crate) removes_markers: bool,
    dir: Option<PathBuf>,
    pub(crate) run: u64,
}

#[derive(Debug)]
pub(crate) enum Output {
    Files,
    Memory(Vec<([Bytes; 2], BatchHeader)>),
}

impl Drop for Cleaned {
    fn drop(&mut self) {
        if let (Some(dir), Some((base, _))) = (&self.dir, self.replaces.first()) {
            files::discard(dir, *base, self.run);
        }
    }
}

/// What becomes of a batch.
enum Disposition {
    Stays,
    Becomes(Batch),
    Goes,
}

enum Sink {
    Files(Writer),
    Memory(Vec<([Bytes; 2], BatchHeader)>),
}

impl CompactionRun {
    pub(crate) fn new(
        sources: Vec<Source>,
        from: i64,
        how: Compaction,
        config: LogConfig,
        dir: Option<PathBuf>,
        producers: &ProducerStates,
        generation: u64,
    ) -> Self {
        CompactionRun {
            sources,
            from,
            how,
            removal: Removal::UNLIMITED,
            withheld: Mutex::new(Removal::UNLIMITED),
            config,
            dir,
            run: random::uuid().as_u128() as u64,
            producers: producers.snapshot().map(|p| (p.producer_id, p)).collect(),
            transactions: Transactions::default(),
            failure: None,
            generation,
            keys: KeyMap::new(how.key_bytes, from.saturating_sub(1)),
            groups: VecDeque::new(),
            at: 0,
            epoch: None,
        }
    }

    /// Adds the aborted transactions that overlap the run's segments.
    pub(crate) fn with_aborted(self, aborted: Result<Vec<AbortedTransaction>, LogError>) -> Self {
        match aborted {
            Ok(aborted) => CompactionRun { transactions: Transactions::new(aborted), ..self },
            Err(error) => CompactionRun { failure: Some(error), sources: Vec::new(), ..self },
        }
    }

    /// Limits which expired tombstones and markers the run removes. By default it removes all.
    pub fn limit(&mut self, removal: Removal) {
        self.removal = removal;
    }

    /// The offset of the first expired record of each kind that the run has kept because of its limit. Another run
    /// removes more if its limits [exceed](Removal::exceeds) these.
    pub fn withheld(&self) -> Removal {
        *self.withheld.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the keys of the part that was never cleaned, until the memory for keys is full.
    pub fn read_keys(&mut self, step: Step<'_>) -> Result<(), CleanError> {
        self.failure.take().map_or(Ok(()), Err)?;
        let keys = &mut self.keys;
        'all: for source in self.sources.iter().filter(|s| s.next > self.from) {
            for found in source.batches()? {
                let (batch, _) = found?;
                if !step(batch.bytes.len() as u64) {
                    return Err(CleanError::Stopped);
                }
                let header = &batch.header;
                if header.last_offset() < self.from {
                    continue;
                }
                let opened =
                    if header.is_control() || self.transactions.is_aborted(header) { None } else { open(&batch) };
                for record in opened.iter().flat_map(Opened::records).filter(|r| r.offset >= self.from) {
                    if record.key.is_some_and(|key| !keys.put(key, record.offset)) {
                        if keys.latest < self.from {
                            return Err(CleanError::TooManyKeys(header.base_offset));
                        }
                        break 'all;
                    }
                }
                keys.latest = header.last_offset();
            }
            keys.latest = source.next - 1;
        }
        self.groups = self.grouped();
        Ok(())
    }

    /// The offset up to which the log is clean once all groups are cleaned.
    pub fn end(&self) -> i64 {
        self.keys.latest + 1
    }

    /// Base offsets and sizes of the segments that are still to be cleaned.
    pub(crate) fn left(&self) -> impl Iterator<Item = (i64, u64)> {
        self.sources.iter().skip(self.at).map(|s| (s.base, s.size))
    }

    pub(crate) fn generation(&self) -> u64 {
        self.generation
    }

    /// Groups neighbouring segments that fit into one together (`Cleaner.groupSegmentsBySize`).
    fn grouped(&self) -> VecDeque<Range<usize>> {
        let most = self.config.segment_bytes.min(i32::MAX as u64);
        let mut groups: VecDeque<Range<usize>> = VecDeque::new();
        let (mut size, mut base) = (0u64, 0);
        for (i, source) in self.sources.iter().enumerate().filter(|(_, s)| s.base <= self.keys.latest) {
            let fits = size.saturating_add(source.size) <= most && source.next - 1 - base <= i64::from(i32::MAX);
            match groups.back_mut().filter(|_| fits) {
                Some(group) => group.end = i + 1,
                None => {
                    groups.push_back(i..i + 1);
                    (size, base) = (0, source.base);
                }
            }
            size = size.saturating_add(source.size);
        }
        groups
    }

    /// Cleans the next group that needs it. `None` if there are no more.
    pub fn next(&mut self, step: Step<'_>) -> Result<Option<Cleaned>, CleanError> {
        while let Some(group) = self.groups.pop_front() {
            self.at = group.start;
            // An error ends the run. If the run continued, it could remove a later marker although the failed group
            // still has batches of that marker's transaction.
            if let Some(cleaned) = self.clean(group, step).inspect_err(|_| self.groups.clear())? {
                return Ok(Some(cleaned));
            }
        }
        Ok(None)
    }

    fn clean(&mut self, mut group: Range<usize>, step: Step<'_>) -> Result<Option<Cleaned>, CleanError> {
        let Some(base) = self.sources.get(group.start).map(|s| s.base) else { return Ok(None) };
        let mut cleaned = Cleaned {
            replaces: Vec::new(),
            generation: self.generation,
            output: Output::Files,
            aborted: Vec::new(),
            removes_markers: false,
            dir: self.dir.clone(),
            run: self.run,
        };
        let mut sink = match &self.dir {
            None => Sink::Memory(Vec::new()),
            Some(dir) => {
                let writer = Writer::create(dir, base, self.run, self.config.index_interval_bytes);
                Sink::Files(writer.map_err(LogError::io(dir))?)
            }
        };
        let (mut changed, mut is_empty, mut epoch) = (false, true, self.epoch);
        while let Some(source) = group.next().and_then(|index| self.sources.get(index)) {
            cleaned.replaces.push((source.base, source.size));
            let following = self.groups.front().and_then(|next| self.sources.get(next.end - 1));
            let can_join = following.is_some_and(|last| last.next - 1 - base <= i64::from(i32::MAX));
            let mut batches = source.batches()?.peekable();
            while let Some((batch, place)) = batches.next().transpose()? {
                if !step(batch.bytes.len() as u64) {
                    return Err(CleanError::Stopped);
                }
                let header = &batch.header;
                let begins_epoch = epoch.replace(header.leader_epoch) != Some(header.leader_epoch);
                let ends_group = group.is_empty() && batches.peek().is_none();
                let needed = begins_epoch
                    || self.is_last_of_producer(header)
                    || (ends_group && (following.is_none() || (is_empty && !can_join)));
                let role = self.transactions.observe(&batch);
                if let Role::Control(aborted) = role {
                    cleaned.aborted.extend(aborted);
                }
                let disposition = self.disposition(&batch, role, needed)?;
                cleaned.removes_markers |= header.is_control() && matches!(disposition, Disposition::Goes);
                changed |= !matches!(disposition, Disposition::Stays);
                is_empty &= matches!(disposition, Disposition::Goes);
                match disposition {
                    Disposition::Stays => sink.put((batch, place), base)?,
                    Disposition::Becomes(fresh) => sink.put((fresh, None), base)?,
                    Disposition::Goes => {}
                }
            }
            if group.is_empty() && is_empty && can_join {
                group = self.groups.pop_front().unwrap_or_default();
            }
        }
        self.epoch = epoch;
        if is_empty || !(changed || cleaned.replaces.len() > 1) {
            return Ok(None);
        }
        match sink {
            Sink::Memory(batches) => cleaned.output = Output::Memory(batches),
            Sink::Files(writer) => writer.finish(&cleaned.aborted).map_err(|e| failed(&self.dir, e))?,
        }
        Ok(Some(cleaned))
    }

    /// Whether a batch has its producer's last sequence number. If the producer has written no data in its current
    /// epoch, a marker with that epoch counts instead.
    fn is_last_of_producer(&self, header: &BatchHeader) -> bool {
        self.producers.get(&header.producer_id).is_some_and(|producer| match producer.last_offset {
            ..0 => header.is_control() && header.producer_epoch == producer.epoch,
            last => header.last_offset() == last,
        })
    }

    /// Decides what happens to a batch. With `needed`, the batch stays even if it loses all its records.
    fn disposition(&self, batch: &Batch, role: Role, needed: bool) -> Result<Disposition, CleanError> {
        let header = &batch.header;
        // The key map covers whole batches. A batch beyond it stays as it is.
        if header.base_offset > self.keys.latest {
            return Ok(Disposition::Stays);
        }
        let expired = header.delete_horizon().is_some_and(|horizon| horizon <= self.how.now);
        let horizon = self.how.now.saturating_add(self.how.delete_retention_ms);
        let corrupt = |why| LogError::Corrupt { offset: header.base_offset, why };
        let is_live = |record: &Keyed<'_>| {
            record.key.is_some_and(|key| !self.keys.supersedes(key, record.offset))
                && !(record.is_tombstone && expired && self.may_remove(record.offset, |of| &mut of.tombstones))
        };
        let filtered = match role {
            Role::Control(_) => None,
            Role::Aborted => Some(Ok(Filtered::Nothing)),
            // A marker's key is only its type, so a record with the same key bytes must not supersede it (KAFKA-14055).
            Role::SpentMarker { first } => {
                let is_empty = header.record_count == 0;
                let goes = (expired || is_empty && !needed) && self.may_remove_marker(batch, first);
                open(batch).filter(|_| goes || !is_empty).map(|opened| opened.filter(|_| !goes, horizon))
            }
            Role::Visible => open(batch).map(|opened| opened.filter(is_live, horizon)),
        };
        Ok(match filtered.unwrap_or(Ok(Filtered::Whole)).map_err(corrupt)? {
            Filtered::Whole => Disposition::Stays,
            Filtered::Rewritten(fresh) => Disposition::Becomes(fresh),
            Filtered::Nothing if !needed => Disposition::Goes,
            Filtered::Nothing if header.record_count == 0 => Disposition::Stays,
            Filtered::Nothing => Disposition::Becomes(emptied(header).map_err(corrupt)?),
        })
    }

    /// Whether the run's limits let it remove an expired marker. `first` says that it is its producer's first in the log.
    fn may_remove_marker(&self, marker: &Batch, first: bool) -> bool {
        let offset = marker.header.base_offset;
        match batch::marker(marker) {
            Some(known) if !known.commit => self.may_remove(offset, |of| &mut of.aborts),
            _ => (self.removal.first_commits || !first) && self.may_remove(offset, |of| &mut of.commits),
        }
    }

    /// Whether an expired record is below the limit for its kind. If not, it is noted as withheld.
    fn may_remove(&self, offset: i64, kind: fn(&mut Removal) -> &mut i64) -> bool {
        let mut limits = self.removal;
        let is_below = offset < *kind(&mut limits);
        if !is_below {
            let withheld = &mut *self.withheld.lock().unwrap_or_else(PoisonError::into_inner);
            *kind(withheld) = offset.min(*kind(withheld));
        }
        is_below
    }
}

/// A batch's records. `None` if they cannot be read or their offsets do not rise: producers may send such batches, and
/// they are left alone.
fn open(batch: &Batch) -> Option<Opened<'_>> {
    Opened::of(batch).ok()
}

fn failed(dir: &Option<PathBuf>, error: io::Error) -> LogError {
    LogError::io(dir.as_deref().unwrap_or(std::path::Path::new("")))(error)
}

impl Sink {
    /// Adds a batch to the new segment, whose base offset is `base`. A batch from a log in memory comes with its
    /// pieces.
    fn put(&mut self, (batch, place): Found, base: i64) -> Result<(), CleanError> {
        match self {
            Sink::Files(writer) => {
                if writer.size > i32::MAX as u64 - (batch.bytes.len() as u64).min(i32::MAX as u64) {
                    return Err(CleanError::TooLarge(base));
                }
                let pushed = writer.push(&batch.bytes, &batch.header);
                pushed.map_err(|e| writer.failed(e))?;
            }
            Sink::Memory(batches) => {
                const STAMP: usize = 16;
                let Batch { header, bytes } = batch;
                if bytes.len() < STAMP {
                    return Err(LogError::Corrupt { offset: header.base_offset, why: BatchError::Truncated }.into());
                }
                let pieces = place.unwrap_or_else(|| [bytes.slice(..STAMP), bytes.slice(STAMP..)]);
                batches.push((pieces, header));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
