//! A segment's offset index and time index, in Kafka's format (`OffsetIndex.java`, `TimeIndex.java`).
//!
//! Both are sparse. Kafka's tools can read them, and so do we: lookups search the file, so that indexes take no memory
//! however long the log is. The file is opened when it is needed and closed with the segment.

use std::io;
use std::marker::PhantomData;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File, OpenOptions};
use bellwether_env::spare::{is_exhausted, with_spare_fd};
use bellwether_wire::BatchHeader;

use crate::segment::is_due;

/// Number of entries that a scan reads at a time.
const SCAN_ENTRIES: usize = 128;

/// A batch's timestamp for the time index. A batch without records has none, whatever its header says.
pub(crate) fn time_of(header: &BatchHeader) -> i64 {
    if header.record_count == 0 { -1 } else { header.max_timestamp }
}

impl TimeEntry {
    /// This entry, or an entry for the next batch if that has a later timestamp.
    pub fn or_later(self, header: &BatchHeader) -> Self {
        let timestamp = time_of(header);
        if timestamp > self.timestamp { TimeEntry { timestamp, offset: header.last_offset() } } else { self }
    }
}

/// An entry of an index file. Entries are big-endian, and may store offsets relative to the segment's base offset.
pub(crate) trait IndexEntry: Copy {
    /// The file's extension.
    const SUFFIX: &'static str;
    /// Size of an entry in bytes.
    const SIZE: usize;
    /// Room for an entry.
    const ZEROS: Self::Encoded;
    /// An array of [`Self::SIZE`] bytes.
    type Encoded: AsRef<[u8]> + AsMut<[u8]> + IntoIterator<Item = u8>;

    /// The offset that the entry refers to.
    fn offset(&self) -> i64;
    fn encode(&self, base: i64) -> Self::Encoded;
    fn decode(bytes: Self::Encoded, base: i64) -> Self;
}

/// The last offset of a batch, and the batch's position in the segment's file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct OffsetEntry {
    pub offset: i64,
    pub position: u32,
}

/// The batch with this last offset has this timestamp, and no earlier batch has a later one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TimeEntry {
    pub timestamp: i64,
    pub offset: i64,
}

impl IndexEntry for OffsetEntry {
    const SUFFIX: &'static str = "index";
    const SIZE: usize = 8;
    const ZEROS: [u8; 8] = [0; 8];
    type Encoded = [u8; 8];

    fn offset(&self) -> i64 {
        self.offset
    }

    fn encode(&self, base: i64) -> [u8; 8] {
        let mut out = [0; 8];
        out[..4].copy_from_slice(&((self.offset - base) as i32).to_be_bytes());
        out[4..8].copy_from_slice(&self.position.to_be_bytes());
        out
    }

    fn decode(b: [u8; 8], base: i64) -> Self {
        let relative = i32::from_be_bytes([b[0], b[1], b[2], b[3]]);
        OffsetEntry {
            offset: base.saturating_add(i64::from(relative)),
            position: u32::from_be_bytes([b[4], b[5], b[6], b[7]]),
        }
    }
}

impl IndexEntry for TimeEntry {
    const SUFFIX: &'static str = "timeindex";
    const SIZE: usize = 12;
    const ZEROS: [u8; 12] = [0; 12];
    type Encoded = [u8; 12];

    fn offset(&self) -> i64 {
        self.offset
    }

    fn encode(&self, base: i64) -> [u8; 12] {
        let mut out = [0; 12];
        out[..8].copy_from_slice(&self.timestamp.to_be_bytes());
        out[8..].copy_from_slice(&((self.offset - base) as i32).to_be_bytes());
        out
    }

    fn decode(b: [u8; 12], base: i64) -> Self {
        let relative = i32::from_be_bytes([b[8], b[9], b[10], b[11]]);
        TimeEntry {
            timestamp: i64::from_be_bytes([b[0], b[1], b[2], b[3], b[4], b[5], b[6], b[7]]),
            offset: base.saturating_add(i64::from(relative)),
        }
    }
}

/// Encodes a whole index.
pub(crate) fn encode<E: IndexEntry>(base: i64, entries: &[E]) -> Vec<u8> {
    entries.iter().flat_map(|e| e.encode(base)).collect()
}

/// The entries of a segment's two indexes, collected batch by batch.
#[derive(Debug)]
pub(crate) struct Entries {
    interval: u64,
    pub offsets: Vec<OffsetEntry>,
    pub times: Vec<TimeEntry>,
    /// The largest timestamp so far.
    pub max: TimeEntry,
}

impl Entries {
    pub fn new(base: i64, interval: u64) -> Self {
        let max = TimeEntry { timestamp: -1, offset: base };
        Entries { interval, offsets: Vec::new(), times: Vec::new(), max }
    }

    /// Adds the next batch, which begins at this position.
    pub fn note(&mut self, position: u64, header: &BatchHeader) {
        self.max = self.max.or_later(header);
        if is_due(self.offsets.last().copied(), position, self.interval) {
            self.offsets.push(OffsetEntry { offset: header.last_offset(), position: position as u32 });
            self.finish();
        }
    }

    /// At the end of a segment: adds an entry for the largest timestamp even if none is due.
    pub fn finish(&mut self) {
        if self.max.timestamp > self.times.last().map_or(-1, |e| e.timestamp) {
            self.times.push(self.max);
        }
    }
}

/// The file of one index.
#[derive(Debug)]
pub(crate) struct Index<E> {
    base: i64,
    path: PathBuf,
    /// Open while its segment is active, from the first entry on: most segments of a small topic never have one.
    file: Option<File>,
    entries: usize,
    last: Option<E>,
    /// Something may not be on disk yet.
    dirty: bool,
    kind: PhantomData<E>,
}

impl<E: IndexEntry> Index<E> {
    /// An empty index. Does not touch any file.
    pub fn none(dir: &Path, base: i64) -> Self {
        let path = dir.join(format!("{base:020}.{}", E::SUFFIX));
        Index { base, path, file: None, entries: 0, last: None, dirty: true, kind: PhantomData }
    }

    /// Creates an empty index, and replaces any existing one.
    pub fn create(dir: &Path, base: i64) -> io::Result<Self> {
        let index = Self::none(dir, base);
        with_spare_fd(|| File::create(&index.path).map(|_| ()))?;
        Ok(index)
    }

    /// Writes an index with these entries. The file replaces an existing one atomically.
    pub fn replace(dir: &Path, base: i64, entries: &[E]) -> io::Result<Self> {
        Self::replace_with(dir, base, entries, |_| Ok(()))
    }

    /// Like [`Self::replace`], but a power failure leaves either the old file or the whole new one.
    pub fn replace_flushed(dir: &Path, base: i64, entries: &[E]) -> io::Result<Self> {
        Self::replace_with(dir, base, entries, |fresh| File::open(fresh)?.sync_all())
    }

    fn replace_with(dir: &Path, base: i64, entries: &[E], written: fn(&Path) -> io::Result<()>) -> io::Result<Self> {
        let mut index = Self::none(dir, base);
        let bytes = encode(base, entries);
        let fresh = index.path.with_extension(format!("{}.tmp", E::SUFFIX));
        fs::write(&fresh, bytes)?;
        written(&fresh)?;
        fs::rename(&fresh, &index.path)?;
        (index.entries, index.last) = (entries.len(), entries.last().copied());
        Ok(index)
    }

    /// Opens the index on disk. `None` if there is none or it is invalid: its length is not a multiple of the entry
    /// size, or its offsets do not rise from the base offset (the checks of Kafka's `sanityCheck`, and one for the
    /// trailing zeros that a machine crash leaves).
    pub fn open(dir: &Path, base: i64) -> io::Result<Option<Self>> {
        let mut index = Self::none(dir, base);
        let length = match fs::metadata(&index.path) {
            Ok(metadata) => metadata.len(),
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(e) => return Err(e),
        };
        if length % E::SIZE as u64 != 0 {
            return Ok(None);
        }
        index.entries = (length / E::SIZE as u64) as usize;
        if let Some(last) = index.entries.checked_sub(1) {
            let (first, last) = index.look(|file| Ok((index.entry(file, 0)?, index.entry(file, last)?)))?;
            if first.offset() < base || last.offset() < first.offset() || (index.entries > 1 && last.offset() == base) {
                return Ok(None);
            }
            index.last = Some(last);
        }
        Ok(Some(index))
    }

    pub fn last(&self) -> Option<E> {
        self.last
    }

    pub fn append(&mut self, entry: E) -> io::Result<()> {
        self.dirty = true;
        let at = (self.entries * E::SIZE) as u64;
        let bytes = entry.encode(self.base);
        let write = |file: &File| file.write_all_at(bytes.as_ref(), at);
        let open = || OpenOptions::new().read(true).write(true).open(&self.path);
        if self.file.is_none() {
            match open() {
                Err(e) if !is_exhausted(&e) => return Err(e),
                // If no descriptor is free, the file is opened for each write instead.
                opened => self.file = opened.ok(),
            }
        }
        match &self.file {
            Some(file) => write(file)?,
            None => with_spare_fd(|| write(&open()?))?,
        }
        self.entries += 1;
        self.last = Some(entry);
        Ok(())
    }

    /// Runs `look` on the index file. If the file is closed, opens it once for the whole call.
    fn look<T>(&self, look: impl Fn(&File) -> io::Result<T>) -> io::Result<T> {
        match &self.file {
            Some(file) => look(file),
            None => with_spare_fd(|| look(&File::open(&self.path)?)),
        }
    }

    /// Reads entry `n`, which must exist.
    fn entry(&self, file: &File, n: usize) -> io::Result<E> {
        let mut bytes = E::ZEROS;
        file.read_exact_at(bytes.as_mut(), (n * E::SIZE) as u64)?;
        Ok(E::decode(bytes, self.base))
    }

    /// The last entry for which `before` holds. It must hold for a prefix of the entries.
    pub fn last_where(&self, before: impl Fn(&E) -> bool) -> io::Result<Option<E>> {
        match self.last {
            None => return Ok(None),
            // Most reads are at the end of the log. They need no file access.
            Some(last) if before(&last) => return Ok(Some(last)),
            Some(_) => {}
        }
        Ok(self.count_where(before)?.1)
    }

    /// The number of entries at the front for which `before` holds, and the last of them.
    fn count_where(&self, before: impl Fn(&E) -> bool) -> io::Result<(usize, Option<E>)> {
        self.look(|file| {
            let (mut low, mut high, mut last) = (0, self.entries, None);
            while low < high {
                let middle = low + (high - low) / 2;
                let entry = self.entry(file, middle)?;
                if before(&entry) { (low, last) = (middle + 1, Some(entry)) } else { high = middle }
            }
            Ok((low, last))
        })
    }

    /// Visits the entries at `offset` and above, in order, until `visit` breaks.
    pub fn scan(&self, offset: i64, mut visit: impl FnMut(E) -> ControlFlow<()>) -> io::Result<ControlFlow<()>> {
        if self.last.is_none_or(|last| last.offset() < offset) {
            return Ok(ControlFlow::Continue(()));
        }
        let first = if offset <= self.base { 0 } else { self.count_where(|e| e.offset() < offset)?.0 };
        for from in (first..self.entries).step_by(SCAN_ENTRIES) {
            let chunk = self.look(|file| {
                let mut chunk = vec![0; SCAN_ENTRIES.min(self.entries - from) * E::SIZE];
                file.read_exact_at(&mut chunk, (from * E::SIZE) as u64).map(|()| chunk)
            })?;
            for encoded in chunk.chunks_exact(E::SIZE) {
                let mut bytes = E::ZEROS;
                bytes.as_mut().copy_from_slice(encoded);
                if visit(E::decode(bytes, self.base)).is_break() {
                    return Ok(ControlFlow::Break(()));
                }
            }
        }
        Ok(ControlFlow::Continue(()))
    }

    /// Removes the entries at `offset` and above.
    pub fn truncate(&mut self, offset: i64) -> io::Result<()> {
        if self.last.is_none_or(|last| last.offset() < offset) {
            return Ok(());
        }
        self.dirty = true;
        let (kept, last) = self.count_where(|e| e.offset() < offset)?;
        with_spare_fd(|| OpenOptions::new().write(true).open(&self.path)?.set_len((kept * E::SIZE) as u64))?;
        (self.entries, self.last) = (kept, last);
        Ok(())
    }

    /// Ends appends: cuts off what a failed append may have left, and closes the file.
    pub fn finish(&mut self) -> io::Result<()> {
        match self.file.take() {
            Some(file) => file.set_len((self.entries * E::SIZE) as u64),
            None => Ok(()),
        }
    }

    /// Flushes the index to disk.
    pub fn flush(&mut self) -> io::Result<()> {
        if std::mem::take(&mut self.dirty) {
            match &self.file {
                Some(file) => file.sync_data()?,
                None => with_spare_fd(|| File::open(&self.path)?.sync_data())?,
            }
        }
        Ok(())
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Renames the file, which is empty, to another base offset.
    pub fn rename(&mut self, dir: &Path, base: i64) -> io::Result<()> {
        let mut fresh = Self::none(dir, base);
        fs::rename(&self.path, &fresh.path)?;
        std::mem::swap(self, &mut fresh);
        Ok(())
    }

    pub fn delete(&self) -> io::Result<()> {
        match fs::remove_file(&self.path) {
            Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dir() -> tempfile::TempDir {
        tempfile::tempdir().expect("a folder")
    }

    #[test]
    fn entries_have_kafkas_format() {
        let dir = dir();
        let mut offsets = Index::create(dir.path(), 100).expect("made");
        offsets.append(OffsetEntry { offset: 102, position: 4100 }).expect("appended");
        let mut times = Index::create(dir.path(), 100).expect("made");
        times.append(TimeEntry { timestamp: 0x0102, offset: 107 }).expect("appended");
        let read = |suffix: &str| fs::read(dir.path().join(format!("00000000000000000100.{suffix}"))).expect("read");
        assert_eq!(read("index"), [0, 0, 0, 2, 0, 0, 0x10, 4]);
        assert_eq!(read("timeindex"), [0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 7]);
    }

    #[test]
    fn lookups_and_truncation_match_a_list() {
        let dir = dir();
        let mut index = Index::create(dir.path(), 10).expect("made");
        for i in 1..8 {
            index.append(OffsetEntry { offset: 10 + i * 3, position: i as u32 * 5000 }).expect("appended");
        }
        let before = |index: &Index<OffsetEntry>, offset| {
            index.last_where(|e| e.offset < offset).expect("read").map(|e| e.offset)
        };
        for offset in 10..40 {
            let expected = (1..8).map(|i| 10 + i * 3).filter(|o| *o < offset).max();
            assert_eq!(before(&index, offset), expected, "{offset}");
        }
        index.truncate(19).expect("cut");
        assert_eq!(index.last().map(|e| e.offset), Some(16));
        index.append(OffsetEntry { offset: 20, position: 1 }).expect("appended");
        index.finish().expect("closed");
        let again = Index::<OffsetEntry>::open(dir.path(), 10).expect("read").expect("sane");
        assert_eq!((again.last(), before(&again, 20)), (index.last(), Some(16)));
    }

    #[test]
    fn invalid_indexes_are_rejected() {
        let dir = dir();
        let path = dir.path().join("00000000000000000010.index");
        let open = || Index::<OffsetEntry>::open(dir.path(), 10).expect("read").is_some();
        assert!(!open(), "there is no file");
        for (bytes, sane) in [
            (&[][..], true),
            (&[0; 7], false),
            (&[0, 0, 0, 1, 0, 0, 0, 9], true),
            (&[0xff, 0xff, 0xff, 0xff, 0, 0, 0, 9], false),
            (&[0, 0, 0, 1, 0, 0, 0, 9, 0, 0, 0, 0, 0, 0, 0, 0], false),
        ] {
            fs::write(&path, bytes).expect("written");
            assert_eq!(open(), sane, "{bytes:?}");
        }
    }
}
