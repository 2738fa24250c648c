//! Files, with the API of `std::fs`: on the real disk, or on the simulated disk of the current process's host.
//!
//! In addition to `std::fs` there are [`File::reserve`], [`volume`], and [`is_dir`] in place of the method of `Path`.

mod region;

use std::ffi::OsString;
use std::io::{self, IoSlice, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::SystemTime;

pub use std::fs::TryLockError;

use bytes::Bytes;
pub use region::Region;

use crate::hosted::{Watched, with_process};
use crate::sim;
use crate::spare::opening;
use crate::system::{self, FileExt as _};

/// An open file or directory.
#[derive(Debug)]
pub struct File(Handle, Option<Box<Watched>>, Resizes);

/// Counts the calls of [`File::set_len`].
type Resizes = AtomicU32;

#[derive(Debug)]
enum Handle {
    Real(system::File),
    // Boxed, to keep a real file small.
    Sim(Box<sim::Opened>),
}

/// How to open a file.
#[derive(Clone, Debug, Default)]
pub struct OpenOptions {
    pub(crate) read: bool,
    pub(crate) write: bool,
    pub(crate) append: bool,
    pub(crate) truncate: bool,
    pub(crate) create: bool,
    pub(crate) create_new: bool,
}

impl OpenOptions {
    /// Options that allow nothing yet.
    pub fn new() -> OpenOptions {
        OpenOptions::default()
    }

    /// Allows reading.
    pub fn read(&mut self, on: bool) -> &mut OpenOptions {
        self.read = on;
        self
    }

    /// Allows writing.
    pub fn write(&mut self, on: bool) -> &mut OpenOptions {
        self.write = on;
        self
    }

    /// Makes each write go to the end of the file, wherever that is by then.
    pub fn append(&mut self, on: bool) -> &mut OpenOptions {
        self.append = on;
        self
    }

    /// Empties the file.
    pub fn truncate(&mut self, on: bool) -> &mut OpenOptions {
        self.truncate = on;
        self
    }

    /// Creates the file if it does not exist.
    pub fn create(&mut self, on: bool) -> &mut OpenOptions {
        self.create = on;
        self
    }

    /// Creates the file, and fails if it exists.
    pub fn create_new(&mut self, on: bool) -> &mut OpenOptions {
        self.create_new = on;
        self
    }

    /// Opens a file with these options.
    pub fn open(&self, path: impl AsRef<Path>) -> io::Result<File> {
        let mut file = self.open_on(sim::disk(), path.as_ref())?;
        file.1 = Watched::new(&file, path.as_ref(), self)?;
        Ok(file)
    }

    pub(crate) fn open_on(&self, disk: Option<sim::Mounted>, path: &Path) -> io::Result<File> {
        match disk {
            Some(disk) => {
                self.check()?;
                disk.open(path, self).map(|opened| File(Handle::Sim(Box::new(opened)), None, Resizes::new(0)))
            }
            None => opening(|| system::open(path, self)).map(|file| File(Handle::Real(file), None, Resizes::new(0))),
        }
    }

    pub(crate) fn for_std(&self) -> std::fs::OpenOptions {
        let mut options = std::fs::OpenOptions::new();
        options.read(self.read).write(self.write).append(self.append);
        options.truncate(self.truncate).create(self.create).create_new(self.create_new);
        options
    }

    pub(crate) fn changes(&self) -> bool {
        self.write || self.append
    }

    /// Rejects the combinations of options that `std` rejects.
    pub(crate) fn check(&self) -> io::Result<()> {
        let makes = self.truncate || self.create || self.create_new;
        let is_wrong = match (self.write, self.append) {
            (_, true) => self.truncate && !self.create_new,
            (true, false) => false,
            (false, false) => makes || !self.read,
        };
        if is_wrong { Err(io::ErrorKind::InvalidInput.into()) } else { Ok(()) }
    }
}

impl File {
    /// Opens a file or a directory for reading.
    pub fn open(path: impl AsRef<Path>) -> io::Result<File> {
        OpenOptions::new().read(true).open(path)
    }

    /// Opens a file for writing, and creates or empties it first.
    pub fn create(path: impl AsRef<Path>) -> io::Result<File> {
        OpenOptions::new().write(true).create(true).truncate(true).open(path)
    }

    /// Reads from a position on, as much as one system call returns.
    pub fn read_at(&self, out: &mut [u8], from: u64) -> io::Result<usize> {
        match &self.0 {
            Handle::Real(file) => file.read_at(out, from),
            Handle::Sim(file) => file.read_at(out, from),
        }
    }

    /// Fills `out` from a position on.
    pub fn read_exact_at(&self, out: &mut [u8], from: u64) -> io::Result<()> {
        match &self.0 {
            Handle::Real(file) => file.read_exact_at(out, from),
            Handle::Sim(file) => match file.read_at(out, from)? {
                read if read < out.len() => Err(io::ErrorKind::UnexpectedEof.into()),
                _ => Ok(()),
            },
        }
    }

    /// Reads exactly this many bytes from a position on. A file in memory shares most of them instead of copying them.
    pub fn read_pieces(&self, len: usize, from: u64) -> io::Result<Vec<Bytes>> {
        match &self.0 {
            _ if len == 0 => Ok(Vec::new()),
            Handle::Real(file) => {
                // The memory need not be cleared first.
                let mut bytes = Vec::with_capacity(len);
                system::read_into_spare(file, &mut bytes, from)?;
                let read = bytes.len().min(len);
                bytes.resize(len, 0);
                self.read_exact_at(&mut bytes[read..], from + read as u64)?;
                Ok(vec![bytes.into()])
            }
            Handle::Sim(file) => {
                let pieces = file.share(len, from)?;
                let is_complete = pieces.iter().map(Bytes::len).sum::<usize>() == len;
                if is_complete { Ok(pieces) } else { Err(io::ErrorKind::UnexpectedEof.into()) }
            }
        }
    }

    /// Writes at a position, as much as one system call accepts.
    pub fn write_at(&self, from: &[u8], at: u64) -> io::Result<usize> {
        self.before_write()?;
        match &self.0 {
            Handle::Real(file) => file.write_at(from, at),
            Handle::Sim(file) => file.write_at(from, at),
        }
    }

    /// Writes the whole buffer at a position.
    pub fn write_all_at(&self, mut from: &[u8], mut at: u64) -> io::Result<()> {
        self.before_write()?;
        match &self.0 {
            Handle::Real(file) => file.write_all_at(from, at),
            Handle::Sim(file) => {
                while !from.is_empty() {
                    let written = file.write_at(from, at)?;
                    (from, at) = (from.get(written..).unwrap_or_default(), at + written as u64);
                }
                Ok(())
            }
        }
    }

    /// Flushes the file to disk.
    pub fn sync_all(&self) -> io::Result<()> {
        self.sync(system::File::sync_all)
    }

    /// Flushes its data to disk, and only the metadata that is needed to read it.
    pub fn sync_data(&self) -> io::Result<()> {
        self.sync(system::File::sync_data)
    }

    fn sync(&self, real: fn(&system::File) -> io::Result<()>) -> io::Result<()> {
        let sync = || match &self.0 {
            Handle::Real(file) => real(file),
            Handle::Sim(file) => file.sync(),
        };
        match &self.1 {
            Some(watched) => watched.flush(self.metadata()?.len(), sync),
            None => sync(),
        }
    }

    fn before_write(&self) -> io::Result<()> {
        self.1.as_deref().map_or(Ok(()), Watched::before_write)
    }

    /// Truncates the file, or extends it with zeros.
    pub fn set_len(&self, len: u64) -> io::Result<()> {
        self.2.fetch_add(1, Ordering::SeqCst);
        self.1.iter().for_each(|watched| watched.resized(len));
        match &self.0 {
            Handle::Real(file) => file.set_len(len),
            Handle::Sim(file) => file.set_len(len),
        }
    }

    /// Reserves disk space for `len` bytes from a position on. The length of the file does not change.
    pub fn reserve(&self, from: u64, len: u64) -> io::Result<()> {
        self.1.iter().for_each(|watched| watched.reserved());
        match &self.0 {
            #[cfg(target_os = "linux")]
            Handle::Real(file) => Ok(rustix::fs::fallocate(file, rustix::fs::FallocateFlags::KEEP_SIZE, from, len)?),
            #[cfg(not(target_os = "linux"))]
            Handle::Real(_) => Err(io::ErrorKind::Unsupported.into()),
            Handle::Sim(file) => file.reserve(from, len),
        }
    }

    /// Locks the file until this handle is dropped or the process ends. If the file is open for writing, the lock also
    /// excludes that of Java's `FileChannel.tryLock`, for as long as this process closes no other handle of the file.
    pub fn try_lock(&self) -> Result<(), TryLockError> {
        match &self.0 {
            Handle::Real(file) => system::try_lock(file),
            Handle::Sim(file) => match file.try_lock() {
                Ok(true) => Ok(()),
                Ok(false) => Err(TryLockError::WouldBlock),
                Err(error) => Err(TryLockError::Error(error)),
            },
        }
    }

    /// Its metadata.
    pub fn metadata(&self) -> io::Result<Metadata> {
        match &self.0 {
            Handle::Real(file) => file.metadata().and_then(Metadata::real),
            Handle::Sim(file) => file.metadata(),
        }
    }
}

impl Read for &File {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        match &self.0 {
            Handle::Real(file) => (&mut &*file).read(out),
            Handle::Sim(file) => file.read(out),
        }
    }
}

impl Write for &File {
    fn write(&mut self, from: &[u8]) -> io::Result<usize> {
        self.before_write()?;
        match &self.0 {
            Handle::Real(file) => (&mut &*file).write(from),
            Handle::Sim(file) => file.write(&[IoSlice::new(from)]),
        }
    }

    fn write_vectored(&mut self, from: &[IoSlice<'_>]) -> io::Result<usize> {
        self.before_write()?;
        match &self.0 {
            Handle::Real(file) => (&mut &*file).write_vectored(from),
            Handle::Sim(file) => file.write(from),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for &File {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        match &self.0 {
            Handle::Real(file) => (&mut &*file).seek(to),
            Handle::Sim(file) => file.seek(to),
        }
    }
}

impl Read for File {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        (&*self).read(out)
    }
}

impl Write for File {
    fn write(&mut self, from: &[u8]) -> io::Result<usize> {
        (&*self).write(from)
    }

    fn write_vectored(&mut self, from: &[IoSlice<'_>]) -> io::Result<usize> {
        (&*self).write_vectored(from)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for File {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        (&*self).seek(to)
    }
}

/// The metadata of a file or a directory.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Metadata {
    pub(crate) len: u64,
    pub(crate) is_dir: bool,
    pub(crate) is_file: bool,
    pub(crate) modified: SystemTime,
}

impl Metadata {
    fn real(metadata: std::fs::Metadata) -> io::Result<Metadata> {
        let (is_dir, is_file, modified) = (metadata.is_dir(), metadata.is_file(), metadata.modified()?);
        Ok(Metadata { len: metadata.len(), is_dir, is_file, modified })
    }

    /// Its length in bytes.
    #[expect(clippy::len_without_is_empty, reason = "as in std")]
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Whether it is a directory.
    pub fn is_dir(&self) -> bool {
        self.is_dir
    }

    /// Whether it is a file.
    pub fn is_file(&self) -> bool {
        self.is_file
    }

    /// When it was last written to.
    pub fn modified(&self) -> io::Result<SystemTime> {
        Ok(self.modified)
    }
}

/// The entries of a directory, one after another.
#[derive(Debug)]
pub struct ReadDir(Entries);

#[derive(Debug)]
enum Entries {
    // Boxed, because it is large on Windows.
    Real(Box<std::fs::ReadDir>),
    Sim(PathBuf, std::vec::IntoIter<OsString>),
}

/// An entry of a directory.
#[derive(Debug)]
pub struct DirEntry(Entry);

#[derive(Debug)]
enum Entry {
    // Boxed, because it takes a kilobyte on macOS.
    Real(Box<std::fs::DirEntry>),
    Sim(PathBuf, OsString),
}

impl Iterator for ReadDir {
    type Item = io::Result<DirEntry>;

    fn next(&mut self) -> Option<Self::Item> {
        match &mut self.0 {
            Entries::Real(entries) => {
                entries.next().map(|entry| entry.map(|entry| DirEntry(Entry::Real(Box::new(entry)))))
            }
            Entries::Sim(folder, names) => names.next().map(|name| Ok(DirEntry(Entry::Sim(folder.clone(), name)))),
        }
    }
}

impl DirEntry {
    /// Its name in the directory.
    pub fn file_name(&self) -> OsString {
        match &self.0 {
            Entry::Real(entry) => entry.file_name(),
            Entry::Sim(_, name) => name.clone(),
        }
    }

    /// Its full path.
    pub fn path(&self) -> PathBuf {
        match &self.0 {
            Entry::Real(entry) => entry.path(),
            Entry::Sim(folder, name) => folder.join(name),
        }
    }

    /// Its metadata.
    pub fn metadata(&self) -> io::Result<Metadata> {
        match &self.0 {
            Entry::Real(entry) => entry.metadata().and_then(Metadata::real),
            Entry::Sim(..) => metadata(self.path()),
        }
    }
}

/// Reads a whole file.
pub fn read(path: impl AsRef<Path>) -> io::Result<Vec<u8>> {
    let Some(disk) = sim::disk() else { return opening(|| std::fs::read(path)) };
    let file = disk.open(path.as_ref(), OpenOptions::new().read(true))?;
    let mut bytes = vec![0; usize::try_from(file.metadata()?.len()).unwrap_or_default()];
    let read = file.read_at(&mut bytes, 0)?;
    bytes.truncate(read);
    Ok(bytes)
}

/// Reads up to `limit` bytes of a file that configures a node. The file is read from the real disk even if the node's
/// disk is in memory, and injected faults do not apply to it.
pub fn read_configuration(path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    if sim::World::is_here() {
        return read(path);
    }
    if !std::fs::metadata(path)?.is_file() {
        return Err(io::Error::other("it is not a file"));
    }
    let mut bytes = Vec::new();
    Read::read_to_end(&mut Read::take(opening(|| std::fs::File::open(path))?, limit), &mut bytes)?;
    Ok(bytes)
}

/// Reads a whole text file.
pub fn read_to_string(path: impl AsRef<Path>) -> io::Result<String> {
    if sim::disk().is_some() {
        return String::from_utf8(read(path)?).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error));
    }
    opening(|| std::fs::read_to_string(path))
}

/// Writes a file, replacing its old content.
pub fn write(path: impl AsRef<Path>, content: impl AsRef<[u8]>) -> io::Result<()> {
    File::create(path)?.write_all(content.as_ref())
}

/// Creates a directory.
pub fn create_dir(path: impl AsRef<Path>) -> io::Result<()> {
    match sim::disk() {
        Some(disk) => disk.create_dir(path.as_ref()),
        None => std::fs::create_dir(path),
    }
}

/// Creates a directory and its parents, unless they exist.
pub fn create_dir_all(path: impl AsRef<Path>) -> io::Result<()> {
    let Some(disk) = sim::disk() else { return std::fs::create_dir_all(path) };
    let path = path.as_ref();
    let make = || match disk.create_dir(path) {
        Err(_) if is_dir(path) => Ok(()),
        made => made,
    };
    match (make(), path.parent()) {
        (Err(error), Some(above)) if error.kind() == io::ErrorKind::NotFound => {
            create_dir_all(above)?;
            make()
        }
        (made, _) => made,
    }
}

/// Renames a file or a directory. If the new name exists, it is replaced atomically. On Windows, the entries of a
/// directory with open files move one by one, in the order of their names.
pub fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    match sim::disk() {
        Some(disk) => disk.rename(from.as_ref(), to.as_ref()),
        None => system::rename(from.as_ref(), to.as_ref()),
    }
    .inspect(|()| moved(from.as_ref(), Some(to.as_ref())))
}

/// Removes a file.
pub fn remove_file(path: impl AsRef<Path>) -> io::Result<()> {
    match sim::disk() {
        Some(disk) => disk.remove_file(path.as_ref()),
        None => std::fs::remove_file(&path),
    }
    .inspect(|()| moved(path.as_ref(), None))
}

/// Removes a directory and everything in it.
pub fn remove_dir_all(path: impl AsRef<Path>) -> io::Result<()> {
    match sim::disk() {
        Some(disk) => disk.remove_dir_all(path.as_ref()),
        None => opening(|| std::fs::remove_dir_all(&path)),
    }
    .inspect(|()| moved(path.as_ref(), None))
}

fn moved(from: &Path, to: Option<&Path>) {
    with_process(|process| process.host.disk().moved(from, to));
}

/// The entries of a directory. In a simulation they are sorted by name.
pub fn read_dir(path: impl AsRef<Path>) -> io::Result<ReadDir> {
    Ok(ReadDir(match sim::disk() {
        Some(disk) => Entries::Sim(path.as_ref().to_owned(), disk.read_dir(path.as_ref())?.into_iter()),
        None => Entries::Real(Box::new(opening(|| std::fs::read_dir(path))?)),
    }))
}

/// The metadata of a file or a directory.
pub fn metadata(path: impl AsRef<Path>) -> io::Result<Metadata> {
    match sim::disk() {
        Some(disk) => disk.metadata(path.as_ref()),
        None => std::fs::metadata(path).and_then(Metadata::real),
    }
}

/// Whether a path exists. An error if that cannot be determined.
pub fn exists(path: impl AsRef<Path>) -> io::Result<bool> {
    match metadata(path) {
        Ok(_) => Ok(true),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(false),
        Err(error) => Err(error),
    }
}

/// Whether a path is a directory.
pub fn is_dir(path: impl AsRef<Path>) -> bool {
    metadata(path).is_ok_and(|metadata| metadata.is_dir())
}

/// The size of a file system in bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Volume {
    /// Its total size.
    pub total: u64,
    /// How much of it this process may still use.
    pub available: u64,
}

/// The file system that a path is on.
pub fn volume(path: impl AsRef<Path>) -> io::Result<Volume> {
    match sim::disk() {
        Some(disk) => disk.volume(path.as_ref()),
        None => system::volume(path.as_ref()),
    }
}
