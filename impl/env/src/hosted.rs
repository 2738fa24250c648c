//! Hosts within this program, for nodes that real clients use and into which tests inject faults.
//!
//! A [`Process`] on a [`Host`] has its own threads, so it can be paused or killed as a whole. Its clock and sockets are
//! real, and its disk is real or in memory. On those threads, the crate's other modules apply the host's faults.

mod disk;
mod network;
mod process;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

pub use disk::Disk;
pub(crate) use disk::Watched;
pub use network::End;
pub(crate) use network::{Direction, Link, port_for};
use network::{Network, Ports};
pub use process::Process;
pub(crate) use process::{ProcessState, with_process};

use crate::sim::HostId;

/// Hosts that share a network and a wall clock.
#[derive(Default, Debug)]
pub struct Hosts {
    network: Network,
    skipped_ms: AtomicU64,
    count: AtomicU64,
    /// Whether any of them has had a process.
    has_run: AtomicBool,
}

/// A machine. Its disk and its ports outlive its processes.
#[derive(Debug)]
pub struct Host {
    hosts: Arc<Hosts>,
    id: HostId,
    disk: Disk,
    ports: Ports,
}

impl Hosts {
    /// Adds a host.
    pub fn add(self: &Arc<Self>, id: HostId, disk: Disk) -> Arc<Host> {
        self.count.fetch_add(1, Ordering::Relaxed);
        Arc::new(Host { hosts: self.clone(), id, disk, ports: Ports::default() })
    }

    /// Moves the wall clock ahead. Timers are not affected: see [`crate::time::skipped`].
    pub fn skip(&self, ms: u64) {
        self.skipped_ms.fetch_add(ms, Ordering::AcqRel);
    }

    /// How far the wall clock is ahead.
    pub fn skipped(&self) -> Duration {
        Duration::from_millis(self.skipped_ms.load(Ordering::Acquire))
    }

    /// Sets the wall clock back to the real time. No process may be running.
    pub fn reset_clock(&self) {
        self.skipped_ms.store(0, Ordering::Release);
    }
}

impl Host {
    /// Its disk.
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The hosts that it belongs to.
    pub fn hosts(&self) -> &Hosts {
        &self.hosts
    }
}
