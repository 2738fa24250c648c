//! Files and limits on Windows, with the behaviour of POSIX where the broker relies on it.
//!
//! | POSIX | Windows | here |
//! |---|---|---|
//! | a read or write at a position leaves the file's position | it moves it | [`File`] has its own position |
//! | a file that is open for appending can be truncated | it cannot | it is opened for writing |
//! | a file that is open for reading can be flushed | it cannot | it is opened again, for writing |
//! | a directory can be flushed | no documented call does that | nothing happens, as in Kafka's `Utils.flushDir` |
//! | a directory with open files can be renamed | it cannot | its entries move one by one |

use std::io::{self, Read, Seek, SeekFrom, Write};
use std::os::windows::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::Path;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use crate::fs::{OpenOptions, TryLockError, Volume};

pub(crate) const NULL_DEVICE: &str = "NUL";
pub(crate) const SHARES_BOUND_PORTS: bool = false;

pub(crate) fn set_reuse_port<S>(_socket: S, _reuse: bool) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}
/// Here the option would let a socket take a port on which another one listens.
pub(crate) const NEEDS_REUSEADDR: bool = false;

/// Without `FILE_FLAG_BACKUP_SEMANTICS`, a directory cannot be opened.
const BACKUP_SEMANTICS: u32 = 0x0200_0000;
/// The position that `WriteFile` takes for the end of the file.
const END_OF_FILE: u64 = u64::MAX;
const ERROR_ACCESS_DENIED: i32 = 5;
const ERROR_SHARING_VIOLATION: i32 = 32;
const WSAEMFILE: i32 = 10_024;
/// How long a rename waits for another program, such as a virus scanner, to close the file.
const RENAME_TIMEOUT: Duration = Duration::from_secs(2);

/// The Win32 codes that stand for the errors of POSIX, so that they have the same [`io::ErrorKind`].
pub(crate) struct Errno(i32);

impl Errno {
    pub(crate) const BADF: Errno = Errno(6);
    pub(crate) const BUSY: Errno = Errno(170);
    pub(crate) const EXIST: Errno = Errno(183);
    pub(crate) const FBIG: Errno = Errno(223);
    pub(crate) const INVAL: Errno = Errno(87);
    pub(crate) const IO: Errno = Errno(1117);
    pub(crate) const ISDIR: Errno = Errno(336);
    pub(crate) const MFILE: Errno = Errno(4);
    pub(crate) const NAMETOOLONG: Errno = Errno(206);
    pub(crate) const NOENT: Errno = Errno(2);
    pub(crate) const NOSPC: Errno = Errno(112);
    pub(crate) const NOTDIR: Errno = Errno(267);
    pub(crate) const NOTEMPTY: Errno = Errno(145);
}

impl From<Errno> for io::Error {
    fn from(Errno(code): Errno) -> io::Error {
        io::Error::from_raw_os_error(code)
    }
}

/// An open file or directory, with the methods of [`std::fs::File`].
#[derive(Debug)]
pub(crate) struct File {
    file: std::fs::File,
    position: Mutex<u64>,
    access: Access,
}

#[derive(Debug)]
enum Access {
    Read(Box<Path>),
    Write,
    Append,
}

pub(crate) fn open(path: &Path, how: &OpenOptions) -> io::Result<File> {
    how.check()?;
    let mut options = how.for_std();
    let access = match (how.append, how.write) {
        (true, _) => Access::Append,
        (false, true) => Access::Write,
        (false, false) => Access::Read(path.into()),
    };
    match access {
        Access::Read(_) => options.custom_flags(BACKUP_SEMANTICS),
        Access::Write | Access::Append => options.append(false).write(true),
    };
    Ok(File { file: options.open(path)?, position: Mutex::new(0), access })
}

impl File {
    pub(crate) fn sync_all(&self) -> io::Result<()> {
        match &self.access {
            Access::Read(_) if self.metadata()?.is_dir() => Ok(()),
            Access::Read(path) => std::fs::File::options().write(true).open(path)?.sync_all(),
            Access::Write | Access::Append => self.file.sync_all(),
        }
    }

    pub(crate) fn sync_data(&self) -> io::Result<()> {
        self.sync_all()
    }

    pub(crate) fn set_len(&self, len: u64) -> io::Result<()> {
        self.file.set_len(len)
    }

    pub(crate) fn metadata(&self) -> io::Result<std::fs::Metadata> {
        self.file.metadata()
    }
}

/// Windows has one kind of lock, which Java takes too.
pub(crate) fn try_lock(file: &File) -> Result<(), TryLockError> {
    file.file.try_lock()
}

/// As `std::os::unix::fs::FileExt`.
pub(crate) trait FileExt {
    fn read_at(&self, out: &mut [u8], from: u64) -> io::Result<usize>;

    fn write_at(&self, from: &[u8], at: u64) -> io::Result<usize>;

    fn read_exact_at(&self, mut out: &mut [u8], mut from: u64) -> io::Result<()> {
        while !out.is_empty() {
            match self.read_at(out, from)? {
                0 => return Err(io::ErrorKind::UnexpectedEof.into()),
                read => (out, from) = (&mut out[read..], from + read as u64),
            }
        }
        Ok(())
    }

    fn write_all_at(&self, mut from: &[u8], mut at: u64) -> io::Result<()> {
        while !from.is_empty() {
            match self.write_at(from, at)? {
                0 => return Err(io::ErrorKind::WriteZero.into()),
                written => (from, at) = (&from[written..], at + written as u64),
            }
        }
        Ok(())
    }
}

impl FileExt for File {
    fn read_at(&self, out: &mut [u8], from: u64) -> io::Result<usize> {
        self.file.seek_read(out, from)
    }

    fn write_at(&self, from: &[u8], at: u64) -> io::Result<usize> {
        self.file.seek_write(from, if matches!(self.access, Access::Append) { END_OF_FILE } else { at })
    }
}

impl Read for &File {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let position = &mut *self.position.lock();
        self.read_at(out, *position).inspect(|read| *position += *read as u64)
    }
}

impl Write for &File {
    fn write(&mut self, from: &[u8]) -> io::Result<usize> {
        let position = &mut *self.position.lock();
        let written = self.write_at(from, *position)?;
        *position = match self.access {
            Access::Append => (&self.file).seek(SeekFrom::End(0))?,
            _ => *position + written as u64,
        };
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for &File {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = &mut *self.position.lock();
        let target = match to {
            SeekFrom::Start(at) => Some(at),
            SeekFrom::Current(by) => position.checked_add_signed(by),
            SeekFrom::End(by) => self.metadata()?.len().checked_add_signed(by),
        };
        *position = target.ok_or(Errno::INVAL)?;
        Ok(*position)
    }
}

pub(crate) fn read_into_spare(file: &File, bytes: &mut Vec<u8>, from: u64) -> io::Result<()> {
    let start = bytes.len();
    bytes.resize(bytes.capacity(), 0);
    let read = file.read_at(&mut bytes[start..], from)?;
    bytes.truncate(start + read);
    Ok(())
}

pub(crate) fn rename(from: &Path, to: &Path) -> io::Result<()> {
    let deadline = Instant::now() + RENAME_TIMEOUT;
    loop {
        match std::fs::rename(from, to) {
            Err(error) if matches!(error.raw_os_error(), Some(ERROR_ACCESS_DENIED | ERROR_SHARING_VIOLATION)) => {
                if from.is_dir() && !to.exists() {
                    return move_entries(from, to);
                }
                if to.is_dir() || Instant::now() >= deadline {
                    return Err(error);
                }
                std::thread::sleep(Duration::from_millis(10));
            }
            done => return done,
        }
    }
}

/// Renames a directory that has open files. This is not atomic. The entries move in the order of their names, so a
/// crash leaves a log without its oldest segments, as retention does.
fn move_entries(from: &Path, to: &Path) -> io::Result<()> {
    let names = std::fs::read_dir(from)?.map(|entry| entry.map(|entry| entry.file_name()));
    let mut names = names.collect::<io::Result<Vec<_>>>()?;
    names.sort();
    std::fs::create_dir(to)?;
    names.iter().try_for_each(|name| rename(&from.join(name), &to.join(name)))?;
    std::fs::remove_dir(from)
}

pub(crate) fn volume(path: &Path) -> io::Result<Volume> {
    let volume = fs4::statvfs(path)?;
    Ok(Volume { total: volume.total_space(), available: volume.available_space() })
}

pub(crate) fn is_out_of_descriptors(error: &io::Error) -> bool {
    error.raw_os_error().is_some_and(|code| [Errno::MFILE.0, WSAEMFILE].contains(&code))
}

pub(crate) fn descriptor_number(_: &std::fs::File) -> Option<u64> {
    None
}

pub(crate) fn descriptor_limit() -> Option<u64> {
    None
}

pub(crate) fn raise_descriptor_limit() -> io::Result<()> {
    Ok(())
}

pub(crate) fn address_space_limit() -> Option<u64> {
    None
}

pub(crate) fn user_id() -> Option<u32> {
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_appended_to_truncated_read_and_flushed_as_in_posix() {
        let root = tempfile::tempdir().unwrap();
        let path = root.path().join("file");
        let file = open(&path, OpenOptions::new().read(true).append(true).create(true)).unwrap();
        (&file).write_all(b"one two").unwrap();
        file.set_len(4).unwrap();
        (&file).rewind().unwrap();
        (&file).write_all(b"three").unwrap();

        let (reader, mut word) = (open(&path, OpenOptions::new().read(true)).unwrap(), [0; 5]);
        reader.read_exact_at(&mut word, 4).unwrap();
        assert_eq!((&word, io::read_to_string(&reader).unwrap().as_str()), (b"three", "one three"));
        reader.sync_all().unwrap();
        open(root.path(), OpenOptions::new().read(true)).unwrap().sync_all().unwrap();
    }

    #[test]
    fn a_directory_moves_with_its_open_files() {
        let root = tempfile::tempdir().unwrap();
        let [from, to] = ["from", "to"].map(|name| root.path().join(name));
        std::fs::create_dir_all(from.join("inner")).unwrap();
        let file = open(&from.join("inner/file"), OpenOptions::new().append(true).create(true)).unwrap();
        move_entries(&from, &to).unwrap();
        (&file).write_all(b"moved").unwrap();
        assert_eq!((from.exists(), std::fs::read(to.join("inner/file")).unwrap()), (false, b"moved".to_vec()));
    }

    #[test]
    fn a_rename_waits_for_another_program_to_close_the_file() {
        let root = tempfile::tempdir().unwrap();
        let [from, to] = ["from", "to"].map(|name| root.path().join(name));
        let scanner = std::fs::File::options().write(true).create_new(true).share_mode(0).open(&from).unwrap();
        assert!(std::fs::rename(&from, &to).is_err());
        std::thread::spawn(move || (std::thread::sleep(Duration::from_millis(20)), drop(scanner)));
        rename(&from, &to).unwrap();
    }
}
