//! Everything a node needs from its environment: time, randomness, tasks, sockets, files and memory.
//!
//! All of these are real, unless the thread runs in a [`sim::World`]. Then the clock, the network and the disks are
//! simulated, and the same seed gives the same run. The choice is made at run time, so the installed binary does both
//! with the same code. In between are [`hosted`] processes, which real clients can use and which fail on request.
//!
//! **Architecture Invariant:** no other crate of the broker reads a clock, opens a socket or a file, starts a task or a
//! thread, or draws a random number. Their `clippy.toml` files enforce this.

pub mod fs;
pub mod hosted;
pub mod memory;
pub mod net;
#[doc(hidden)]
pub mod process;
pub mod random;
mod released;
pub mod sim;
pub mod spare;
pub mod task;
pub mod time;

#[doc(hidden)]
pub use released::chance;
