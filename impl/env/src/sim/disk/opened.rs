//! An open file or directory.

use std::io::{self, IoSlice, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use parking_lot::{Mutex, MutexGuard};

use super::content::Content;
use super::folder::Node;
use super::{Lock, Mounted, State, metadata};
use crate::fs::{Metadata, OpenOptions};
use crate::system::Errno;

/// A file or a directory that a process has open.
#[derive(Debug)]
pub(crate) struct Opened {
    mounted: Mounted,
    /// Its path when it was opened.
    path: PathBuf,
    node: Node,
    reads: bool,
    writes: bool,
    appends: bool,
    position: Mutex<u64>,
    /// A token that is alive as long as this handle holds the file's lock.
    lock: OnceLock<Arc<()>>,
}

impl Opened {
    pub(super) fn new(mounted: Mounted, path: &Path, node: Node, how: &OpenOptions) -> Opened {
        let (reads, writes, appends) = (how.read, how.changes(), how.append);
        let (position, lock) = (Mutex::new(0), OnceLock::new());
        Opened { mounted, path: path.to_owned(), node, reads, writes, appends, position, lock }
    }

    fn begin(&self) -> io::Result<MutexGuard<'_, State>> {
        self.mounted.begin(&self.path)
    }

    fn content(&self) -> io::Result<MutexGuard<'_, Content>> {
        match &self.node {
            Node::File(file) => Ok(file.lock()),
            Node::Folder(_) => Err(Errno::ISDIR.into()),
        }
    }

    pub(crate) fn read_at(&self, out: &mut [u8], at: u64) -> io::Result<usize> {
        self.reading(|content| content.read(at, out))
    }

    /// Up to `len` bytes, mostly without a copy.
    pub(crate) fn share(&self, len: usize, at: u64) -> io::Result<Vec<Bytes>> {
        self.reading(|content| content.share(at, len))
    }

    fn reading<T>(&self, read: impl FnOnce(&mut Content) -> T) -> io::Result<T> {
        if !self.reads {
            return Err(Errno::BADF.into());
        }
        let _state = self.begin()?;
        Ok(read(&mut *self.content()?))
    }

    pub(crate) fn read(&self, out: &mut [u8]) -> io::Result<usize> {
        let mut position = self.position.lock();
        let read = self.read_at(out, *position)?;
        *position += read as u64;
        Ok(read)
    }

    /// Writes as much as there is room for. Returns the position after the write, and the number of bytes written. A
    /// file that is opened for appending is always written at its end, as on Linux.
    fn put(&self, slices: &[IoSlice<'_>], at: u64) -> io::Result<(u64, usize)> {
        if !self.writes {
            return Err(Errno::BADF.into());
        }
        let mut state = self.begin()?;
        let mut content = self.content()?;
        let at = if self.appends { content.len() as u64 } else { at };
        let wanted: usize = slices.iter().map(|slice| slice.len()).sum();
        if wanted == 0 {
            return Ok((at, 0));
        }
        let room = content.room();
        let free = state.left.map_or(u64::MAX, |left| (room + left).saturating_sub(at));
        let written = wanted.min(usize::try_from(free).unwrap_or(usize::MAX));
        if written == 0 {
            return Err(Errno::NOSPC.into());
        }
        state.journal.write(&mut content);
        content.write(usize::try_from(at).map_err(|_| Errno::FBIG)?, slices, written);
        state.left = state.left.map(|left| left - (content.room() - room));
        state.faults.delay();
        Ok((at + written as u64, written))
    }

    pub(crate) fn write_at(&self, from: &[u8], at: u64) -> io::Result<usize> {
        self.put(&[IoSlice::new(from)], at).map(|(_, written)| written)
    }

    pub(crate) fn write(&self, slices: &[IoSlice<'_>]) -> io::Result<usize> {
        let mut position = self.position.lock();
        let (end, written) = self.put(slices, *position)?;
        *position = end;
        Ok(written)
    }

    pub(crate) fn seek(&self, to: SeekFrom) -> io::Result<u64> {
        let mut position = self.position.lock();
        let place = match to {
            SeekFrom::Start(at) => Some(at),
            SeekFrom::Current(by) => position.checked_add_signed(by),
            SeekFrom::End(by) => metadata(&self.node).len().checked_add_signed(by),
        };
        *position = place.filter(|at| i64::try_from(*at).is_ok()).ok_or(Errno::INVAL)?;
        Ok(*position)
    }

    pub(crate) fn sync(&self) -> io::Result<()> {
        let mut state = self.begin()?;
        state.journal.sync(&self.node);
        state.faults.delay();
        Ok(())
    }

    pub(crate) fn set_len(&self, len: u64) -> io::Result<()> {
        if !self.writes {
            return Err(Errno::INVAL.into());
        }
        let mut state = self.begin()?;
        let Node::File(file) = &self.node else { return Err(Errno::INVAL.into()) };
        state.set_len(file, usize::try_from(len).map_err(|_| Errno::FBIG)?);
        Ok(())
    }

    pub(crate) fn reserve(&self, from: u64, len: u64) -> io::Result<()> {
        if !self.writes {
            return Err(Errno::BADF.into());
        }
        if len == 0 {
            return Err(Errno::INVAL.into());
        }
        let mut state = self.begin()?;
        let mut content = self.content()?;
        let more = (from + len).saturating_sub(content.room());
        state.left = match state.left {
            Some(left) => Some(left.checked_sub(more).ok_or(Errno::NOSPC)?),
            None => None,
        };
        content.reserve(from + len);
        Ok(())
    }

    /// Locks the file, or returns false if it is locked already.
    pub(crate) fn try_lock(&self) -> io::Result<bool> {
        let state = self.begin()?;
        match &self.node {
            Node::File(file) => Ok(self.take(&mut file.lock().lock, state.ended)),
            Node::Folder(folder) => Ok(self.take(&mut folder.lock().lock, state.ended)),
        }
    }

    fn take(&self, lock: &mut Lock, ended: u32) -> bool {
        let (holder, incarnation) = lock;
        let is_held = holder.strong_count() > 0 && (*incarnation == 0 || *incarnation > ended);
        let mine = self.lock.get_or_init(Arc::default);
        let is_free = !is_held || std::ptr::eq(holder.as_ptr(), Arc::as_ptr(mine));
        if is_free {
            *lock = (Arc::downgrade(mine), self.mounted.incarnation);
        }
        is_free
    }

    pub(crate) fn metadata(&self) -> io::Result<Metadata> {
        let _state = self.begin()?;
        Ok(metadata(&self.node))
    }
}
