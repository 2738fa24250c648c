//! A partition's log: segments, epoch cache, producer state, aborted transactions, compaction, recovery.
//!
//! The log stores whole record batches in offset order, in memory or in Kafka's file format. It has no lock, no clock
//! and no background task, and knows nothing about replication. The caller assigns offsets and leader epochs, validates
//! batches, and decides when to flush, compact and delete.
//!
//! - [`Log`] appends, reads and truncates. A read returns a [`Slice`].
//! - [`Log::open`] recovers a directory after a crash, and reports in a [`Recovery`] what it has found and cut off.
//! - [`FlushJob`] and [`CompactionRun`] do slow work without access to the log, so the caller need not hold its lock.
//!   When their result is handed back, the log checks that it was not truncated in the meantime.
//! - [`EpochCache`] and [`ProducerStates`] come from `bellwether-state`, and the core uses the same types.
//!
//! ```
//! use bellwether_log::{Log, LogConfig};
//! use bellwether_wire::batch;
//!
//! let bytes = batch::build(&[(None, Some("a".into()), 1_000), (None, Some("b".into()), 1_000)], -1, -1, -1);
//! let two_records = batch::split(&bytes, true)?.remove(0);
//!
//! let dir = tempfile::tempdir()?;
//! let (mut log, _) = Log::open(dir.path(), LogConfig::default())?;
//! let leader_epoch = 0;
//! log.append(&two_records, log.end_offset(), leader_epoch)?;
//! log.close()?;
//!
//! let (log, recovery) = Log::open(dir.path(), LogConfig::default())?;
//! assert!(recovery.clean);
//! let slice = log.read(0, log.end_offset(), 1 << 20, true)?;
//! assert_eq!((slice.end, slice.len), (2, bytes.len()));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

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
mod listing;
mod log;
mod memory;
mod recovery;
mod segment;
mod snapshot;
mod walk;

pub use bellwether_state::{
    AbortedTransaction, ActiveProducer, EpochCache, ProducerCheck, ProducerError, ProducerStates, Removal, SegmentInfo,
    WINDOW,
};
pub use compact::{CleanError, Cleaned, Compaction, CompactionRun, Leftovers, Step};
pub use error::{LogError, TailError};
pub use files::{DELETED, delete_folder};
pub use flush::FlushJob;
pub use log::{Log, LogConfig, Slice, TimestampOffset};
pub use recovery::{Checkpoints, Recovery};
