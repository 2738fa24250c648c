//! State shared by the broker's threads. Each type is small, holds its lock for a few instructions, and `loom` tests
//! all its interleavings. The types need no particular runtime, and leave timeouts to the caller.
//!
//! - [`Notifier`] wakes one task, and [`Notifiers`] wakes all tasks that wait for the same thing.
//! - [`Parked`] is a request that waits to be released, and [`Slots`] collects the outcomes of a request's parts.
//! - [`Budget`] limits the bytes that all tasks hold together, each as a [`Charge`].
//! - [`Lamport`] is the clock that orders trace events across processes.
//!
//! `cargo xtask ci loom` runs the tests in [`tests`](../tests) twice: with the code as it is, and with the feature
//! `seeded`, which puts one bug into each type (mostly a lost wake-up). Then every test must fail.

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
mod slots;

pub use budget::{Budget, Charge};
pub use clock::Lamport;
pub use notifier::{Notified, Notifier, Notifiers};
pub use parked::{Parked, Released};
pub use slots::Slots;
