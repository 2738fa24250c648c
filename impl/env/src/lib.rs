//! Everything a node needs from its environment: time, randomness, tasks, sockets, files and memory.
//!
//! The modules [`time`], [`random`], [`task`], [`net`] and [`fs`] mirror the parts of `std` and tokio that a node uses.
//! They work in three ways, chosen at run time, so the installed binary does all three with the same code:
//!
//! - By default they are real, and the caller provides a tokio runtime.
//! - In a [`sim::World`], the clock, the network and the disks are simulated, and the same seed gives the same run.
//! - In a [`hosted::Process`], the sockets are real, so real clients can connect, but a test can inject faults.
//!
//! The real side runs on Linux, macOS and Windows. The private module `system` holds the calls that differ.
//!
//! The crate knows nothing about Kafka. The caller decides what runs on each host, and which faults happen when.
//!
//! **Architecture Invariant:** no other crate of the broker reads a clock, opens a socket or a file, starts a task or a
//! thread, or draws a random number. Their `clippy.toml` files enforce this.
//!
//! A simulated host writes a file, waits for an hour, and loses power:
//!
//! ```
//! use std::io::Write as _;
//! use std::time::Duration;
//!
//! use bellwether_env::sim::{HostId, Latency, World};
//! use bellwether_env::{fs, time};
//!
//! let (seed, host) = (1, HostId(1));
//! World::run(seed, Latency { at_once: 1000, most_ms: 1 }, async |world| {
//!     let process = world.start(host, async {
//!         let mut file = fs::File::create("/data")?;
//!         file.write_all(b"synced")?;
//!         file.sync_all()?;
//!         file.write_all(b", and not synced")?;
//!         time::sleep(Duration::from_secs(3600)).await;
//!         std::io::Result::Ok(())
//!     });
//!     process.await.expect("the process runs").expect("the disk works");
//!     // The hour has passed only in simulated time.
//!     assert!(world.elapsed() >= Duration::from_secs(3600));
//!
//!     // The seed decides how much of the unsynced data survives.
//!     world.cut_power(host);
//!     let survived = world.inside(host, || fs::read("/data")).expect("the file exists");
//!     assert!(survived.starts_with(b"synced"));
//! });
//! ```

pub mod fs;
pub mod hosted;
pub mod memory;
pub mod net;
pub mod ports;
pub mod process;
pub mod random;
pub mod sim;
pub mod spare;
mod system;
pub mod task;
pub mod time;
