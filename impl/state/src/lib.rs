//! What is known of a partition's log without reading it: where each leader epoch begins, what each idempotent producer
//! has written, which transactions are open or aborted, and how large its segments are.
//!
//! These are plain values without IO. The log recovers them, and the state machines of the core base their decisions on
//! them.

// Input from a socket or a file must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod aborted;
mod epoch;
mod producer;
mod removal;
mod segment;

pub use aborted::AbortedTransaction;
pub use epoch::EpochCache;
pub use producer::{ActiveProducer, ProducerCheck, ProducerError, ProducerStates, SnapshotEntry, WINDOW};
pub use removal::Removal;
pub use segment::SegmentInfo;
