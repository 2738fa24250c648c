//! A log segment (`LogSegment.java`): `<20 digits>.log` with the batches in the order of their arrival (Kafka's
//! `FileRecords`), and its indexes.

use std::io::{self, IoSlice, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bellwether_env::fs::{self, File, OpenOptions};
use bellwether_state::AbortedTransaction;
use bellwether_wire::BatchHeader;
use bellwether_wire::batch::HEADER_LEN;
use bytes::Bytes;

use crate::aborted;
use crate::index::{Index, OffsetEntry, TimeEntry, time_of};
use crate::walk::{self, Walk};

/// The file's extension.
pub(crate) const SUFFIX: &str = "log";

/// A segment, open for reading and appending.
#[derive(Debug)]
pub(crate) struct Segment {
    pub base_offset: i64,
    /// Bytes of whole batches in the file.
    pub size: u64,
    /// The largest timestamp, -1 if there is none, and the last offset of the first batch that has it.
    pub max: TimeEntry,
    /// The largest timestamp of the first batch, once known. The time since then decides when the segment is rolled.
    pub first_timestamp: Option<i64>,
    /// Something may not be on disk yet.
    pub dirty: bool,
    /// Disk space is preallocated up to here.
    reserved: u64,
    pub path: PathBuf,
    file: Arc<File>,
    offsets: Index<OffsetEntry>,
    times: Index<TimeEntry>,
    /// Created with the first aborted transaction.
    pub aborted: Option<Index<AbortedTransaction>>,
    #[cfg(test)]
    pub faults: Faults,
}

/// Faults that a test injects.
#[cfg(test)]
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Faults {
    /// Only this many more bytes can be written.
    pub room: Option<usize>,
    /// The file cannot be truncated.
    pub no_cut: bool,
}

impl Segment {
    /// A new, empty segment.
    pub fn create(dir: &Path, base_offset: i64) -> io::Result<Self> {
        let (offsets, times) = (Index::create(dir, base_offset)?, Index::create(dir, base_offset)?);
        Self::with(dir, base_offset, offsets, times)
    }

    /// Opens the segment with these indexes. `size` is the file's length until recovery corrects it.
    pub fn with(
        dir: &Path,
        base_offset: i64,
        offsets: Index<OffsetEntry>,
        times: Index<TimeEntry>,
    ) -> io::Result<Self> {
        let path = path(dir, base_offset);
        let file = OpenOptions::new().read(true).append(true).create(true).open(&path)?;
        Self::at(path, base_offset, file, offsets, times)
    }

    fn at(
        path: PathBuf,
        base_offset: i64,
        file: File,
        offsets: Index<OffsetEntry>,
        times: Index<TimeEntry>,
    ) -> io::Result<Self> {
        let size = file.metadata()?.len();
        let max = times.last().unwrap_or(TimeEntry { timestamp: -1, offset: base_offset });
        Ok(Segment {
            base_offset,
            size,
            max,
            first_timestamp: None,
            dirty: true,
            reserved: 0,
            path,
            file: Arc::new(file),
            offsets,
            times,
            aborted: None,
            #[cfg(test)]
            faults: Faults::default(),
        })
    }

    /// Opens the segment with new indexes, which replace those on disk.
    pub fn with_entries(
        dir: &Path,
        base_offset: i64,
        offsets: &[OffsetEntry],
        times: &[TimeEntry],
    ) -> io::Result<Self> {
        let (offsets, times) = (Index::replace(dir, base_offset, offsets)?, Index::replace(dir, base_offset, times)?);
        Self::with(dir, base_offset, offsets, times)
    }

    /// Opens the segment with the indexes on disk. `None` if one is missing or obviously wrong.
    pub fn trusting(dir: &Path, base_offset: i64) -> io::Result<Option<Self>> {
        let (Some(offsets), Some(times)) = (Index::open(dir, base_offset)?, Index::open(dir, base_offset)?) else {
            return Ok(None);
        };
        let aborted = Index::open(dir, base_offset)?;
        if aborted.is_none() && aborted::exists(dir, base_offset)? {
            return Ok(None);
        }
        // Only flushed segments are trusted.
        Ok(Some(Segment { dirty: false, aborted, ..Self::with(dir, base_offset, offsets, times)? }))
    }

    /// Opens a file of any name, only to read its batches.
    pub fn reading(path: &Path, base_offset: i64) -> io::Result<Self> {
        let dir = path.parent().unwrap_or(Path::new(""));
        let (offsets, times) = (Index::none(dir, base_offset), Index::none(dir, base_offset));
        Self::at(path.to_owned(), base_offset, File::open(path)?, offsets, times)
    }

    /// Appends a batch, and index entries if one is due after `interval` bytes. `header` has the offset and epoch that
    /// the log assigned. An error may leave some of the bytes: the caller cuts them off with [`Self::cut`].
    pub fn append(&mut self, stamp: &[u8], rest: &[u8], header: &BatchHeader, interval: u64) -> io::Result<()> {
        let position = self.size;
        self.dirty = true;
        self.write(stamp, rest)?;
        self.first_timestamp.get_or_insert(header.max_timestamp);
        self.max = self.max.or_later(header);
        if is_due(self.offsets.last(), position, interval) {
            let entry = OffsetEntry { offset: header.last_offset(), position: position as u32 };
            match self.offsets.append(entry).and_then(|()| self.note_time()) {
                // A full disk is no error here: the batch was written, perhaps into preallocated space, and a sparse
                // index may lack entries.
                Err(e) if e.kind() == io::ErrorKind::StorageFull => {}
                noted => noted?,
            }
        }
        Ok(())
    }

    /// Lists the transaction whose marker was just appended.
    pub fn note_aborted(&mut self, dir: &Path, entry: AbortedTransaction) -> io::Result<()> {
        match &mut self.aborted {
            Some(index) => index.append(entry),
            None => self.aborted.insert(Index::create(dir, self.base_offset)?).append(entry),
        }
    }

    /// Whether the last aborted transaction is plausible in a segment that ends at `end`.
    pub fn aborted_fits(&self, end: i64) -> bool {
        let last = self.aborted.as_ref().and_then(Index::last);
        last.is_none_or(|last| last.first_offset < last.last_offset && last.last_offset < end)
    }

    fn note_time(&mut self) -> io::Result<()> {
        if self.max.timestamp > self.times.last().map_or(-1, |e| e.timestamp) {
            self.times.append(self.max)?;
        }
        Ok(())
    }

    /// Ends appends. The largest timestamp goes into the index, because retention needs it after a restart.
    pub fn finish(&mut self) -> io::Result<()> {
        self.dirty = true;
        self.note_time()?;
        self.aborted.iter_mut().try_for_each(Index::finish)?;
        self.offsets.finish()?;
        self.times.finish()
    }

    /// The first batch that ends above `offset`, and its position. `None` if there is none, an error if the bytes are
    /// not a batch.
    pub fn find(&self, offset: i64) -> io::Result<Option<(u64, BatchHeader)>> {
        let mut walk = self.walk_from(offset)?;
        while let Some(batch) = walk.next(false)? {
            let (position, header) = batch.map_err(io::Error::other)?;
            if header.next_offset() > offset {
                return Ok(Some((position, header)));
            }
        }
        Ok(None)
    }

    /// A scanner that begins at or before the batch that holds `offset`.
    pub fn walk_from(&self, offset: i64) -> io::Result<Walk<'_>> {
        let below = self.offsets.last_where(|e| e.offset < offset)?;
        Ok(Walk::new(self, below.map_or(0, |e| u64::from(e.position)), walk::HEADERS))
    }

    /// The offset after the last batch, or the base offset if there is none. An error if the segment does not end with
    /// a whole batch, or the last index entry points to the wrong batch.
    pub fn end(&self) -> io::Result<i64> {
        self.tail().map(|(end, _)| end)
    }

    /// [`Self::end`], and the largest timestamp from the last entry of the offset index on.
    pub fn tail(&self) -> io::Result<(i64, i64)> {
        let last = self.offsets.last();
        let mut walk = Walk::new(self, last.map_or(0, |e| u64::from(e.position)), walk::HEADERS);
        let mut end = self.base_offset;
        let (mut first, mut latest) = (true, -1);
        while let Some(batch) = walk.next(false)? {
            let (_, header) = batch.map_err(io::Error::other)?;
            if first && last.is_some_and(|e| e.offset != header.last_offset()) {
                return Err(io::Error::other("the index points to the wrong batch"));
            }
            (end, first, latest) = (header.next_offset(), false, latest.max(time_of(&header)));
        }
        if first && last.is_some() {
            return Err(io::Error::other("the index points past the end of the log"));
        }
        Ok((end, latest))
    }

    /// The position of the batch that holds `offset`, or of the next one; the end of the segment if there is none.
    pub fn position_of(&self, offset: i64) -> io::Result<u64> {
        Ok(self.find(offset)?.map_or(self.size, |(position, _)| position))
    }

    /// Whether the batch at `position` ends at or below `below`. False if there is none.
    pub fn ends_by(&self, position: u64, below: i64) -> io::Result<bool> {
        let next = Walk::new(self, position, HEADER_LEN).next(false)?;
        Ok(matches!(next, Some(Ok((_, header))) if header.next_offset() <= below))
    }

    /// An offset in a batch that begins at `position` or a little before.
    pub fn offset_before_position(&self, position: u64) -> io::Result<i64> {
        let entry = self.offsets.last_where(|e| u64::from(e.position) <= position)?;
        Ok(entry.map_or(self.base_offset, |e| e.offset))
    }

    /// An offset of this segment below which every batch is earlier than `timestamp`.
    pub fn offset_before(&self, timestamp: i64) -> io::Result<i64> {
        // All batches up to and including the entry's batch have earlier timestamps.
        let below = self.times.last_where(|e| e.timestamp < timestamp)?;
        Ok(below.map_or(self.base_offset, |e| e.offset.saturating_add(1)))
    }

    /// Keeps only what is below `offset`, whose batch begins at `position`.
    pub fn truncate(&mut self, offset: i64, position: u64) -> io::Result<()> {
        self.dirty = true;
        // Truncate the sparse indexes before the batches, and the transaction index after them. A crash in between is
        // then safe: a sparse index may lack entries, but the transaction index never may.
        self.offsets.truncate(offset)?;
        self.times.truncate(offset)?;
        self.cut(position)?;
        self.aborted.iter_mut().try_for_each(|index| index.truncate(offset))?;
        self.max = self.times.last().unwrap_or(TimeEntry { timestamp: -1, offset: self.base_offset });
        let mut max = self.max;
        let mut walk = self.walk_from(max.offset)?;
        while let Some(batch) = walk.next(false)? {
            let (_, header) = batch.map_err(io::Error::other)?;
            max = max.or_later(&header);
        }
        self.max = max;
        if position == 0 {
            self.first_timestamp = None;
        }
        Ok(())
    }

    /// Prepares the active segment for appends, by loading the timestamp of its first batch.
    pub fn activate(&mut self) -> io::Result<()> {
        if self.first_timestamp.is_none()
            && let Some(Ok((_, header))) = Walk::new(self, 0, walk::HEADERS).next(false)?
        {
            self.first_timestamp = Some(header.max_timestamp);
        }
        Ok(())
    }

    /// Appends the two parts of a batch, with one system call if it writes everything.
    fn write(&mut self, stamp: &[u8], rest: &[u8]) -> io::Result<()> {
        let mut slices = [IoSlice::new(stamp), IoSlice::new(rest)];
        let mut slices = &mut slices[..];
        while !slices.is_empty() {
            match self.write_some(slices) {
                Ok(0) => return Err(io::ErrorKind::WriteZero.into()),
                Ok(n) => IoSlice::advance_slices(&mut slices, n),
                Err(e) if e.kind() == io::ErrorKind::Interrupted => {}
                Err(e) => return Err(e),
            }
        }
        self.size += (stamp.len() + rest.len()) as u64;
        Ok(())
    }

    fn write_some(&mut self, slices: &[IoSlice<'_>]) -> io::Result<usize> {
        #[cfg(test)]
        if let Some(room) = self.faults.room {
            let bytes: Vec<u8> = slices.iter().flat_map(|s| s.iter().copied()).take(room).collect();
            self.faults.room = Some(room - bytes.len());
            return if bytes.is_empty() { Err(io::ErrorKind::StorageFull.into()) } else { (&*self.file).write(&bytes) };
        }
        (&*self.file).write_vectored(slices)
    }

    /// Keeps disk space preallocated for at least half this many more bytes, if the file system supports that and has
    /// space.
    pub fn reserve(&mut self, bytes: u64) {
        if self.reserved < self.size + bytes / 2 && self.file.reserve(self.size, bytes).is_ok() {
            self.reserved = self.size + bytes;
        }
    }

    /// Truncates the file to `size` bytes.
    pub fn cut(&mut self, size: u64) -> io::Result<()> {
        #[cfg(test)]
        if self.faults.no_cut {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        self.file.set_len(size)?;
        (self.size, self.reserved) = (size, 0);
        Ok(())
    }

    /// Reads exactly `len` bytes from `position` on.
    pub fn read(&self, position: u64, len: usize) -> io::Result<Vec<Bytes>> {
        self.file.read_pieces(len, position)
    }

    /// Reads what there is from `position` on, up to the length of `out`.
    pub fn read_some(&self, position: u64, out: &mut [u8]) -> io::Result<usize> {
        loop {
            match self.file.read_at(out, position) {
                Err(e) if e.kind() == io::ErrorKind::Interrupted => {}
                other => return other,
            }
        }
    }

    /// Flushes everything to disk.
    pub fn flush(&mut self) -> io::Result<()> {
        self.file.sync_data()?;
        self.offsets.flush()?;
        self.times.flush()?;
        self.aborted.iter_mut().try_for_each(Index::flush)?;
        self.dirty = false;
        Ok(())
    }

    /// The file with the batches, for a flush that does not hold up the log.
    pub fn file(&self) -> Arc<File> {
        self.file.clone()
    }

    /// The paths of all files, for a flush that does not hold up the log.
    pub fn paths(&self) -> impl Iterator<Item = PathBuf> {
        let always = [&self.path, self.offsets.path(), self.times.path()];
        always.into_iter().chain(self.aborted.as_ref().map(Index::path)).map(Path::to_owned)
    }

    /// Renames the files, which are empty, to another base offset.
    pub fn rename(&mut self, dir: &Path, base_offset: i64) -> io::Result<()> {
        let path = path(dir, base_offset);
        self.aborted.iter_mut().try_for_each(|index| index.rename(dir, base_offset))?;
        self.offsets.rename(dir, base_offset)?;
        self.times.rename(dir, base_offset)?;
        fs::rename(&self.path, &path)?;
        self.path = path;
        self.max.offset = base_offset;
        self.base_offset = base_offset;
        Ok(())
    }

    /// Deletes the files. The `.log` file goes first, which is safe because the next start removes indexes without one.
    pub fn delete(&self) -> io::Result<()> {
        fs::remove_file(&self.path)?;
        self.aborted.iter().try_for_each(Index::delete)?;
        self.offsets.delete()?;
        self.times.delete()
    }
}

/// Whether a batch at `position` gets an index entry: it is more than `interval` bytes after the last batch that has
/// one (Kafka's `index.interval.bytes`).
pub(crate) fn is_due(last: Option<OffsetEntry>, position: u64, interval: u64) -> bool {
    position - last.map_or(0, |e| u64::from(e.position)).min(position) > interval
}

fn path(dir: &Path, base_offset: i64) -> PathBuf {
    dir.join(format!("{base_offset:020}.{SUFFIX}"))
}
