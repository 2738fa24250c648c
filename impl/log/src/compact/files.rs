//! Replaces segment files with those of a cleaned segment, so that a crash at any point is safe.
//!
//! 1. The new segment is written beside the old ones, with `.cleaned` at the end of its file names, and flushed. A
//!    start ignores these files, so a crash up to here leaves the old segments.
//! 2. Its log file is renamed to `.log.swap`. This rename is the commit point: after a crash from here on, the next
//!    start completes the replacement ([`finish`]).
//! 3. The old files are renamed to `.deleted`, and the new files get their final names.
//!
//! This follows Kafka's `LocalLog.replaceSegments` and `LogLoader`. Kafka renames the indexes together with the log
//! file, while here a start that finds the replacement incomplete rebuilds them.

use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File};
use bellwether_env::spare::with_spare_fd;
use bellwether_state::AbortedTransaction;
use bellwether_wire::BatchHeader;

use crate::aborted;
use crate::error::LogError;
use crate::fault;
use crate::index::{Entries, IndexEntry, OffsetEntry, TimeEntry};
use crate::listing::Listing;
use crate::segment::{self, Segment};
use crate::snapshot;
use crate::walk::{self, Walk};

/// Suffix of the files of a segment that is being cleaned. The run's number comes before it, so that the cleaner of a
/// deleted log does not collide with the cleaner of a new log of the same name.
const CLEANED: &str = "cleaned";
const SWAP: &str = "swap";
const DELETED: &str = "deleted";

fn name(dir: &Path, base: i64, suffix: &str, state: &str) -> PathBuf {
    let dot = if state.is_empty() { "" } else { "." };
    dir.join(format!("{base:020}.{suffix}{dot}{state}"))
}

fn cleaned(dir: &Path, base: i64, suffix: &str, run: u64) -> PathBuf {
    name(dir, base, suffix, &format!("{run}.{CLEANED}"))
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    fault::point()?;
    fs::rename(from, to)
}

/// Removes a file, if it exists.
fn remove(path: &Path) -> io::Result<()> {
    fault::point()?;
    match fs::remove_file(path) {
        Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
        _ => Ok(()),
    }
}

fn sync(dir: &Path) -> io::Result<()> {
    fault::point()?;
    with_spare_fd(|| File::open(dir)?.sync_all())
}

/// A segment that is being written.
#[derive(Debug)]
pub(crate) struct Writer {
    dir: PathBuf,
    base: i64,
    run: u64,
    out: BufWriter<File>,
    pub size: u64,
    entries: Entries,
}

impl Writer {
    /// `run` is a number that no other cleaner run in this process has.
    pub fn create(dir: &Path, base: i64, run: u64, interval: u64) -> io::Result<Self> {
        fault::point()?;
        let out = BufWriter::new(File::create(cleaned(dir, base, segment::SUFFIX, run))?);
        Ok(Writer { dir: dir.to_owned(), base, run, out, size: 0, entries: Entries::new(base, interval) })
    }

    pub fn push(&mut self, bytes: &[u8], header: &BatchHeader) -> io::Result<()> {
        self.out.write_all(bytes)?;
        self.entries.note(self.size, header);
        self.size += bytes.len() as u64;
        Ok(())
    }

    pub fn failed(&self, error: io::Error) -> LogError {
        LogError::io(&cleaned(&self.dir, self.base, segment::SUFFIX, self.run))(error)
    }

    /// Flushes the segment, its indexes and its directory entries to disk.
    pub fn finish(mut self, aborted: &[AbortedTransaction]) -> io::Result<()> {
        fault::point()?;
        self.out.flush()?;
        self.out.get_ref().sync_all()?;
        self.entries.finish();
        let path = |suffix| cleaned(&self.dir, self.base, suffix, self.run);
        write_index(&path(OffsetEntry::SUFFIX), self.base, &self.entries.offsets)?;
        write_index(&path(TimeEntry::SUFFIX), self.base, &self.entries.times)?;
        if !aborted.is_empty() {
            write_index(&path(AbortedTransaction::SUFFIX), self.base, aborted)?;
        }
        sync(&self.dir)
    }
}

fn write_index<E: IndexEntry>(path: &Path, base: i64, entries: &[E]) -> io::Result<()> {
    fault::point()?;
    let mut file = File::create(path)?;
    file.write_all(&crate::index::encode(base, entries))?;
    file.sync_all()
}

/// Removes the files of a new segment that is not needed.
pub(crate) fn discard(dir: &Path, base: i64, run: u64) {
    for suffix in [segment::SUFFIX, OffsetEntry::SUFFIX, TimeEntry::SUFFIX, AbortedTransaction::SUFFIX] {
        // Files that cannot be removed are ignored, and the next start removes them.
        let _ = remove(&cleaned(dir, base, suffix, run));
    }
}

/// Replaces the segments that begin at `bases` with the cleaned segment, which begins at the first of them. After an
/// error, only reopening the log can tell which files are valid.
pub(crate) fn swap(dir: &Path, bases: &[i64], run: u64, removes_markers: bool) -> io::Result<(Segment, Leftovers)> {
    let Some(&base) = bases.first() else { return Err(io::ErrorKind::InvalidInput.into()) };
    if removes_markers {
        // Delete earlier snapshots first. If a transaction is open in such a snapshot and its marker is removed, a log
        // that loads the snapshot would never end the transaction.
        snapshot::invalidate(dir, ..=base)?;
    }
    let swap = name(dir, base, segment::SUFFIX, SWAP);
    rename(&cleaned(dir, base, segment::SUFFIX, run), &swap)?;
    sync(dir)?;
    let mut leftovers = Leftovers::default();
    for old in bases {
        mark_deleted(dir, *old, &mut leftovers)?;
        if *old != base {
            remove(&snapshot::path(dir, *old))?;
        }
    }
    for suffix in [OffsetEntry::SUFFIX, TimeEntry::SUFFIX] {
        rename(&cleaned(dir, base, suffix, run), &name(dir, base, suffix, ""))?;
    }
    let aborted = cleaned(dir, base, AbortedTransaction::SUFFIX, run);
    if fs::exists(&aborted)? {
        rename(&aborted, &name(dir, base, AbortedTransaction::SUFFIX, ""))?;
        // Flush the transaction index's new name before the log file's. A start would not notice that this index is
        // missing.
        sync(dir)?;
    }
    rename(&swap, &name(dir, base, segment::SUFFIX, ""))?;
    sync(dir)?;
    let segment = Segment::trusting(dir, base)?.ok_or_else(|| io::Error::other("the new index is invalid"))?;
    Ok((segment, leftovers))
}

/// Deleted files and directories that are still on disk.
#[derive(Debug, Default)]
#[must_use = "the files are still on disk"]
pub struct Leftovers(pub(crate) Vec<PathBuf>);

impl Leftovers {
    /// Removes the files, which may block on the disk. The next start removes any that cannot be removed now.
    pub fn remove(self) {
        for path in self.0 {
            let _ = if fs::is_dir(&path) { fs::remove_dir_all(&path) } else { remove(&path) };
        }
    }

    /// Whether there is nothing to remove.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Renames a segment's files to `.deleted`. The `.log` file goes first, which is safe because a start ignores indexes
/// without one.
pub(crate) fn mark_deleted(dir: &Path, base: i64, leftovers: &mut Leftovers) -> io::Result<()> {
    let aborted = aborted::exists(dir, base)?.then_some(AbortedTransaction::SUFFIX);
    for suffix in [segment::SUFFIX, OffsetEntry::SUFFIX, TimeEntry::SUFFIX].into_iter().chain(aborted) {
        let gone = name(dir, base, suffix, DELETED);
        rename(&name(dir, base, suffix, ""), &gone)?;
        leftovers.0.push(gone);
    }
    Ok(())
}

/// Completes a replacement that a crash interrupted. May be repeated. Returns the segments and indexes that remain.
pub(crate) fn finish(dir: &Path) -> io::Result<Listing> {
    let listing = Listing::of(dir)?;
    for name in listing.names() {
        let numbered = name.get(..20).is_some_and(|digits| digits.bytes().all(|b| b.is_ascii_digit()));
        if numbered && (name.ends_with(".cleaned") || name.ends_with(".deleted")) {
            remove(&dir.join(name))?;
        }
    }
    let swaps = listing.offsets(&format!("{}.{SWAP}", segment::SUFFIX));
    if swaps.is_empty() {
        return Ok(listing);
    }
    for base in &swaps {
        let swap = name(dir, *base, segment::SUFFIX, SWAP);
        let end = end_of(&swap, *base)?;
        // The swap file replaces the segments between its first offset and its last.
        for old in Listing::of(dir)?.offsets(segment::SUFFIX).into_iter().filter(|old| (base + 1..end).contains(old)) {
            for suffix in [segment::SUFFIX, OffsetEntry::SUFFIX, TimeEntry::SUFFIX] {
                remove(&name(dir, old, suffix, ""))?;
            }
            remove(&snapshot::path(dir, old))?;
        }
        // With these two indexes missing, recovery rebuilds all indexes of the segment.
        for suffix in [OffsetEntry::SUFFIX, TimeEntry::SUFFIX] {
            remove(&name(dir, *base, suffix, ""))?;
        }
        rename(&swap, &name(dir, *base, segment::SUFFIX, ""))?;
    }
    sync(dir)?;
    Listing::of(dir)
}

/// Where the good batches of a file end.
fn end_of(path: &Path, base: i64) -> io::Result<i64> {
    let segment = Segment::reading(path, base)?;
    let mut walk = Walk::new(&segment, 0, walk::BYTES);
    let mut end = base;
    while let Some(Ok((_, header))) = walk.next(true)? {
        end = header.next_offset();
    }
    Ok(end)
}
