//! Disk faults: operations fail, the disk fills up, or it is slow.

use std::cell::Cell;
use std::io;
use std::path::Path;
use std::time::Duration;

use tokio::time::Instant;

use crate::sim::{HostId, World};
use crate::system::Errno;

thread_local! {
    /// While blocking work runs as if on its own thread: the disk delay that it has accrued.
    static ACCRUED_DELAY: Cell<Option<Duration>> = const { Cell::new(None) };
}

#[derive(Default, Debug)]
pub(super) struct Faults {
    failing: Vec<Failing>,
    /// How long each write and each sync takes, and until when.
    slow: Option<(Duration, Until)>,
}

/// Operations that fail.
#[derive(Debug)]
struct Failing {
    /// Their paths contain this text.
    paths: String,
    /// How many more operations succeed first.
    after: u64,
    /// How many operations are still to fail.
    count: u64,
    until: Until,
}

/// When a fault ends. Without a time it does not end by itself.
#[derive(Clone, Copy, Debug)]
struct Until(Option<Instant>);

impl Until {
    fn after(lasts: Duration) -> Until {
        Until(Instant::now().checked_add(lasts))
    }

    fn is_over(self) -> bool {
        self.0.is_some_and(|until| until <= Instant::now())
    }
}

impl Faults {
    /// Applies the injected failures to an operation on this path.
    pub(super) fn meet(&mut self, path: &Path) -> io::Result<()> {
        if self.failing.is_empty() {
            return Ok(());
        }
        self.failing.retain(|failing| failing.count > 0 && !failing.until.is_over());
        let path = path.to_string_lossy();
        for failing in self.failing.iter_mut().filter(|failing| path.contains(&failing.paths)) {
            if failing.after == 0 {
                failing.count -= 1;
                return Err(Errno::IO.into());
            }
            failing.after -= 1;
        }
        Ok(())
    }

    /// Delays a write or a sync if the disk is slow.
    pub(super) fn delay(&mut self) {
        self.slow = self.slow.filter(|(_, until)| !until.is_over());
        let Some((takes, _)) = self.slow else { return };
        match ACCRUED_DELAY.get() {
            Some(owed) => ACCRUED_DELAY.set(Some(owed + takes)),
            None => drop(World::with(|world| world.busy(takes))),
        }
    }
}

/// Runs blocking work that has its own thread, so that a slow disk holds up nothing else. Returns how long the disk
/// takes.
pub(crate) fn without_delay<T>(work: impl FnOnce() -> T) -> (T, Duration) {
    struct Restore(Option<Duration>);
    impl Drop for Restore {
        fn drop(&mut self) {
            ACCRUED_DELAY.set(self.0);
        }
    }
    let _restore = Restore(ACCRUED_DELAY.replace(Some(Duration::ZERO)));
    let done = work();
    (done, ACCRUED_DELAY.get().unwrap_or_default())
}

/// Disks.
impl World {
    /// All operations of a host on paths that contain this text fail with EIO for this long, or until
    /// [`World::heal_disk`] if the time is [`Duration::MAX`]. Every path contains the empty text.
    pub fn fail_disk(&self, host: HostId, paths: &str, lasts: Duration) {
        self.fail(host, Failing { paths: paths.to_owned(), after: 0, count: u64::MAX, until: Until::after(lasts) });
    }

    /// The next `count` operations of a host on paths that contain this text fail with EIO.
    pub fn fail_next(&self, host: HostId, paths: &str, count: u64) {
        self.fail(host, Failing { paths: paths.to_owned(), after: 0, count, until: Until(None) });
    }

    /// Lets this many more disk operations of a host succeed. All later ones fail with EIO, until [`World::heal_disk`].
    /// Killing the process or cutting the power afterwards simulates a crash between two of its disk operations.
    pub fn fail_after(&self, host: HostId, operations: u64) {
        let (paths, count, until) = (String::new(), u64::MAX, Until(None));
        self.fail(host, Failing { paths, after: operations, count, until });
    }

    fn fail(&self, host: HostId, failing: Failing) {
        self.disk(host).0.lock().faults.failing.push(failing);
    }

    /// Leaves only this many free bytes on a host's disk, plus the space of files that are removed later. After that,
    /// writes fail with ENOSPC. The write that fills the disk is partial.
    pub fn fill_disk(&self, host: HostId, left: u64) {
        self.disk(host).0.lock().left = Some(left);
    }

    /// Makes room on the disk again.
    pub fn free_disk(&self, host: HostId) {
        self.disk(host).0.lock().left = None;
    }

    /// Makes each write and each sync of a host take this long, for a while. The delay blocks the whole process, except
    /// within [`spawn_blocking`](crate::task::spawn_blocking), where it blocks only the waiting task.
    pub fn slow_disk(&self, host: HostId, each: Duration, lasts: Duration) {
        self.disk(host).0.lock().faults.slow = Some((each, Until::after(lasts)));
    }

    /// Ends failures and delays. A full disk stays full.
    pub fn heal_disk(&self, host: HostId) {
        self.disk(host).0.lock().faults = Faults::default();
    }
}
