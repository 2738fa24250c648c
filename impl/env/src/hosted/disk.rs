//! A host's disk, real or in memory. It can be full or slow, and lose what was not flushed.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use super::{ProcessState, with_process};
use crate::fs::{File, OpenOptions};
use crate::sim::Mounted;
use crate::system::Errno;

/// A delayed operation checks this often whether the fault or its process has ended.
const RECHECK: Duration = Duration::from_millis(10);

/// A host's disk.
#[derive(Default, Debug)]
pub struct Disk {
    memory: Option<Mutex<Mounted>>,
    full: AtomicBool,
    /// A write has failed because the disk was full.
    has_refused: AtomicBool,
    delay_us: AtomicU64,
    /// The flushed length of each file that was opened for writing.
    flushed: Mutex<BTreeMap<OsString, Arc<AtomicU64>>>,
}

impl Disk {
    /// This machine's file system.
    pub fn real() -> Disk {
        Disk::default()
    }

    /// An empty disk in memory.
    pub fn in_memory() -> Disk {
        Disk { memory: Some(Mutex::new(Mounted::without_journal())), ..Disk::default() }
    }

    /// Whether it is in memory.
    pub fn is_in_memory(&self) -> bool {
        self.memory.is_some()
    }

    /// Empties a disk in memory. Real files are never removed.
    pub fn erase(&self) {
        if let Some(memory) = &self.memory {
            *memory.lock() = Mounted::without_journal();
            self.flushed.lock().clear();
        }
    }

    /// Makes writes fail with ENOSPC, except to files that have reserved space.
    pub fn fill(&self) {
        self.full.store(true, Ordering::Release);
    }

    /// Ends the effect of [`Disk::fill`]. Returns whether a write has failed in the meantime.
    pub fn free(&self) -> bool {
        self.full.store(false, Ordering::Release);
        self.has_refused.swap(false, Ordering::AcqRel)
    }

    /// Makes each write and each flush take this long.
    pub fn set_delay(&self, delay: Duration) {
        self.delay_us.store(u64::try_from(delay.as_micros()).unwrap_or(u64::MAX), Ordering::Release);
    }

    /// Suspends the delay of [`Disk::set_delay`] until the result is dropped.
    pub fn without_delay(&self) -> impl Send + '_ {
        struct Restore<'a>(&'a AtomicU64, u64);
        impl Drop for Restore<'_> {
            fn drop(&mut self) {
                self.0.store(self.1, Ordering::Release);
            }
        }
        Restore(&self.delay_us, self.delay_us.swap(0, Ordering::AcqRel))
    }

    /// Whether the disk's operations take less time than handing them to another thread.
    pub(crate) fn is_instant(&self) -> bool {
        self.is_in_memory() && self.delay().is_zero()
    }

    fn delay(&self) -> Duration {
        Duration::from_micros(self.delay_us.load(Ordering::Acquire))
    }

    /// Truncates each file to its length at its last flush. No process may be running.
    pub fn lose_unflushed(&self) -> io::Result<()> {
        for (path, flushed) in &*self.flushed.lock() {
            let file = match OpenOptions::new().write(true).open_on(self.mounted(), path.as_ref()) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
                opened => opened?,
            };
            let flushed = flushed.load(Ordering::Acquire);
            if file.metadata()?.len() > flushed {
                file.set_len(flushed)?;
            }
        }
        Ok(())
    }

    pub(crate) fn mounted(&self) -> Option<Mounted> {
        self.memory.as_ref().map(|memory| memory.lock().clone())
    }

    /// Records that a file or a directory was renamed or removed. The files of a renamed directory count as flushed.
    pub(crate) fn moved(&self, from: &Path, to: Option<&Path>) {
        let mut files = self.flushed.lock();
        let inside = files.range(from.join("").into_os_string()..).map(|(path, _)| path.clone());
        for path in inside.take_while(|path| Path::new(path).starts_with(from)).collect::<Vec<_>>() {
            files.remove(&path);
        }
        let flushed = files.remove(from.as_os_str());
        if let Some(to) = to {
            files.remove(to.as_os_str());
            files.extend(flushed.map(|flushed| (to.into(), flushed)));
        }
    }
}

/// Applies the disk's faults to an open file.
#[derive(Debug)]
pub(crate) struct Watched {
    process: Arc<ProcessState>,
    flushed: Arc<AtomicU64>,
    has_reserved: AtomicBool,
}

impl Watched {
    /// `None` unless this thread belongs to a host.
    pub(crate) fn new(file: &File, path: &Path, how: &OpenOptions) -> io::Result<Option<Box<Watched>>> {
        let Some(process) = with_process(Arc::clone) else { return Ok(None) };
        let mut files = process.host.disk.flushed.lock();
        let flushed = match files.get(path.as_os_str()) {
            Some(flushed) => flushed.clone(),
            None if how.changes() => {
                files.entry(path.into()).or_insert(Arc::new(file.metadata()?.len().into())).clone()
            }
            None => Arc::default(),
        };
        drop(files);
        if how.truncate {
            flushed.store(0, Ordering::Release);
        }
        Ok(Some(Box::new(Watched { process, flushed, has_reserved: AtomicBool::new(false) })))
    }

    pub(crate) fn before_write(&self) -> io::Result<()> {
        self.wait();
        let disk = &self.process.host.disk;
        if disk.full.load(Ordering::Acquire) && !self.has_reserved.load(Ordering::Relaxed) {
            disk.has_refused.store(true, Ordering::Release);
            return Err(Errno::NOSPC.into());
        }
        Ok(())
    }

    /// Runs the flush of a file that has this length.
    pub(crate) fn flush(&self, len: u64, flush: impl FnOnce() -> io::Result<()>) -> io::Result<()> {
        self.wait();
        flush()?;
        self.flushed.fetch_max(len, Ordering::AcqRel);
        Ok(())
    }

    pub(crate) fn resized(&self, len: u64) {
        self.flushed.fetch_min(len, Ordering::AcqRel);
    }

    pub(crate) fn reserved(&self) {
        self.has_reserved.store(true, Ordering::Relaxed);
    }

    fn wait(&self) {
        let disk = &self.process.host.disk;
        if disk.delay().is_zero() {
            return;
        }
        let began = Instant::now();
        self.process.block_in_place(|| {
            while let Some(left) = disk.delay().checked_sub(began.elapsed()).filter(|_| !self.process.is_killed()) {
                std::thread::sleep(left.min(RECHECK));
            }
        });
    }
}
