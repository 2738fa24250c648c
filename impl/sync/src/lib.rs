//! State shared by the broker's threads. Each part is small, holds locks for a few instructions, and `loom` tests all
//! its interleavings.
//!
//! `cargo xtask ci loom` runs the tests in [`tests`](../tests) twice: with the code as it is, and with the feature
//! `seeded`, which puts one bug into each part (mostly a lost wake-up). Then every test must fail.

// Input from a socket or a file must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod budget;
mod clock;
mod notifier;
mod parked;
mod primitives;
mod released;
mod slots;

pub use budget::{Budget, Charge};
pub use clock::Lamport;
pub use notifier::{Notified, Notifier, Notifiers};
pub use parked::{Parked, Released};
#[doc(hidden)]
pub use released::*;
pub use slots::Slots;
