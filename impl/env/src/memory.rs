//! How much memory this process may use, and how much of it logs hold.
//!
//! There is one count for the whole process, because all of its nodes share its memory. A simulation counts nothing and
//! has no limits, so that its runs depend neither on the machine nor on each other.

mod cgroup;

use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};

use rustix::process::{Resource, getrlimit};

use crate::hosted::with_life;
use crate::sim::World;
use crate::spare::with_spare_fd;

static HELD: AtomicU64 = AtomicU64::new(0);

/// The limits of this process in bytes, where the system has one and tells it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Capacity {
    /// The machine's memory or the limit of the cgroup, whichever is less.
    pub resident: Option<u64>,
    /// `RLIMIT_AS` or `RLIMIT_DATA`, whichever is less. These also count memory that is only reserved.
    pub address_space: Option<u64>,
}

/// The limits of this process at the first call. `None` in a simulation.
pub fn capacity() -> Option<Capacity> {
    static CAPACITY: OnceLock<Capacity> = OnceLock::new();
    let read = |path: &std::path::Path| with_spare_fd(|| std::fs::read_to_string(path)).ok();
    let look = || {
        let machine = read("/proc/meminfo".as_ref()).and_then(|text| total_memory(&text));
        Capacity {
            resident: machine.into_iter().chain(cgroup::limit(&read)).min(),
            address_space: [Resource::As, Resource::Data].into_iter().filter_map(|r| getrlimit(r).current).min(),
        }
    };
    (!World::is_here()).then(|| *CAPACITY.get_or_init(look))
}

fn total_memory(meminfo: &str) -> Option<u64> {
    let line = meminfo.lines().find_map(|line| line.strip_prefix("MemTotal:"))?;
    line.trim().strip_suffix(" kB")?.parse::<u64>().ok()?.checked_mul(1024)
}

/// Whether this thread's files are on a [disk in memory](crate::hosted::Disk::in_memory).
pub fn holds_files() -> bool {
    with_life(|life| life.host.disk().is_in_memory()).unwrap_or(false)
}

/// The bytes that all logs and disks in this process's memory hold.
pub fn held() -> u64 {
    HELD.load(Ordering::Relaxed)
}

/// Bytes that count towards [`held`], until this is dropped.
#[derive(Debug)]
pub struct Held {
    bytes: u64,
    is_counted: bool,
}

impl Default for Held {
    fn default() -> Held {
        Held { bytes: 0, is_counted: !World::is_here() }
    }
}

impl Held {
    /// Counts this many more bytes.
    pub fn add(&mut self, bytes: u64) {
        self.set(self.bytes + bytes);
    }

    /// Counts this many bytes instead.
    pub fn set(&mut self, bytes: u64) {
        if self.is_counted && bytes != self.bytes {
            // Atomic addition wraps around, so this also subtracts.
            HELD.fetch_add(bytes.wrapping_sub(self.bytes), Ordering::Relaxed);
        }
        self.bytes = bytes;
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        self.set(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_memory_of_the_machine_is_read_in_bytes() {
        assert_eq!(total_memory("MemTotal:        2048 kB\nMemFree:   1 kB\n"), Some(2 << 20));
        assert_eq!(total_memory("MemFree:   1 kB\n"), None);
    }
}
