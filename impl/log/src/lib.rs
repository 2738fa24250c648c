//! A partition's log: segments, epoch cache, producer state, aborted transactions, compaction, recovery.
//!
//! [`Log`] stores whole record batches in offset order, in memory or in Kafka's file format. It knows nothing about
//! replication. What it recovers of epochs and producers are values of `bellwether-state`, which the core goes by.

// Input from a socket or a file must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod aborted;
mod checkpoint;
mod compact;
mod error;
mod fault;
mod files;
mod flush;
mod index;
mod log;
mod memory;
mod recovery;
mod segment;
mod snapshot;
mod walk;

pub use bellwether_state::{
    AbortedTransaction, ActiveProducer, EpochCache, ProducerCheck, ProducerError, ProducerStates, SegmentInfo, WINDOW,
};
pub use compact::{CleanError, Cleaned, Compaction, CompactionRun, Leftovers, Step};
pub use error::{LogError, TailError};
pub use files::{DELETED, delete_folder};
pub use flush::FlushJob;
pub use log::{Log, LogConfig, Slice, TimestampOffset};
pub use recovery::{Checkpoints, Recovery};

/// The old name of [`CompactionRun`].
#[deprecated = "use CompactionRun"]
pub type Cleaning = CompactionRun;
