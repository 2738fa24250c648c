//! How much memory this process may use, and how much of it logs hold.
//!
//! There is one count for the whole process, because all of its nodes share its memory. A simulation has a count of its
//! own and no capacity, so that its runs depend neither on the machine nor on each other.

mod cgroup;

use std::any::Any;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use crate::hosted::with_process;
use crate::sim::World;
use crate::spare::with_spare_fd;
use crate::system;

/// How long a measurement of the address space is used. It takes longer than appending a small batch.
const MEASURE_EVERY: Duration = Duration::from_millis(1);

static HELD: AtomicU64 = AtomicU64::new(0);

/// The memory limits of this process in bytes, each if the system has such a limit and reports it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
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
    let look = || Capacity {
        resident: system::memory::of_machine().into_iter().chain(cgroup::limit(&read)).min(),
        address_space: system::address_space_limit(),
    };
    (!World::is_here()).then(|| *CAPACITY.get_or_init(look))
}

/// How many more bytes this process can map before it reaches [`Capacity::address_space`]. `None` without such a limit,
/// and on systems that do not report what a process has mapped.
pub fn free_address_space() -> Option<u64> {
    static LAST: Mutex<Option<(Instant, Option<u64>)>> = Mutex::new(None);
    capacity()?.address_space?;
    let mut last = LAST.lock();
    last.take_if(|(measured, _)| measured.elapsed() >= MEASURE_EVERY);
    last.get_or_insert_with(|| (Instant::now(), system::memory::free_address_space())).1
}

/// The resident memory of this process in bytes.
pub fn resident() -> Option<u64> {
    system::memory::resident()
}

/// Whether this thread's files are on a [disk in memory](crate::hosted::Disk::in_memory).
pub fn holds_files() -> bool {
    with_process(|process| process.host.disk().is_in_memory()).unwrap_or(false)
}

/// The bytes that all logs and disks in this process's memory hold.
pub fn held() -> u64 {
    World::with(|world| world.held.load(Ordering::Relaxed)).unwrap_or_else(|| HELD.load(Ordering::Relaxed))
}

/// The values that [`shared`] returns, at most one of each type.
#[derive(Default, Debug)]
pub(crate) struct Shared(Mutex<Vec<Arc<dyn Any + Send + Sync>>>);

impl Shared {
    fn get<T: Any + Default + Send + Sync>(&self) -> Arc<T> {
        let mut values = self.0.lock();
        values.iter().find_map(|value| value.clone().downcast().ok()).unwrap_or_else(|| {
            let value = Arc::<T>::default();
            values.push(value.clone());
            value
        })
    }
}

/// The value of this type that all nodes of this process share, or all nodes of this simulation.
pub fn shared<T: Any + Default + Send + Sync>() -> Arc<T> {
    static SHARED: Shared = Shared(Mutex::new(Vec::new()));
    World::with(|world| world.shared.get()).unwrap_or_else(|| SHARED.get())
}

/// A number of bytes that count towards [`held`] until this value is dropped.
#[derive(Debug)]
pub struct Held {
    bytes: u64,
    count: Count,
}

#[derive(Debug)]
enum Count {
    Process,
    Simulation(Arc<AtomicU64>),
    None,
}

impl Default for Held {
    fn default() -> Held {
        Held { bytes: 0, count: World::with(|world| Count::Simulation(world.held.clone())).unwrap_or(Count::Process) }
    }
}

impl Held {
    /// A counter for the bytes of a disk in memory. A simulated disk stands for a real one, so its bytes do not count.
    pub(crate) fn of_disk() -> Held {
        Held { bytes: 0, count: if World::is_here() { Count::None } else { Count::Process } }
    }

    /// The bytes that it counts.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Counts this many more bytes.
    pub fn add(&mut self, bytes: u64) {
        self.set(self.bytes + bytes);
    }

    /// Counts this many bytes instead.
    pub fn set(&mut self, bytes: u64) {
        let count = match &self.count {
            Count::Process => Some(&HELD),
            Count::Simulation(count) => Some(&**count),
            Count::None => None,
        };
        if let Some(count) = count.filter(|_| bytes != self.bytes) {
            // Atomic addition wraps around, so this also subtracts.
            count.fetch_add(bytes.wrapping_sub(self.bytes), Ordering::Relaxed);
        }
        self.bytes = bytes;
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        self.set(0);
    }
}
