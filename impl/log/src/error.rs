//! Errors of the log, split by what the caller does next.

use std::io;
use std::path::{Path, PathBuf};

use bellwether_wire::BatchError;

/// A failed log operation. After any error except [`LogError::Failed`] the log is as it was before.
#[derive(Debug, thiserror::Error)]
pub enum LogError {
    /// The disk failed.
    #[error("{path}: {source}", path = path.display())]
    Io {
        /// The file or directory.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// A write failed and could not be undone, so the file holds bytes that the log does not know about. All later
    /// appends and truncations are refused; reopening the log recovers it.
    #[error("the log is closed for writing after a failure that could not be undone")]
    Failed,
    /// The offset is not in the log.
    #[error("offset {from} is outside the log, {start} to {end}")]
    OutOfRange {
        /// The requested offset.
        from: i64,
        /// The first offset of the log.
        start: i64,
        /// The offset after the last record.
        end: i64,
    },
    /// The append was below the end of the log.
    #[error("a batch at offset {found} cannot follow offset {expected}")]
    Order {
        /// The end of the log.
        expected: i64,
        /// The base offset of the batch.
        found: i64,
    },
    /// The bytes in the log are not the batch that was written there.
    #[error("the batch at offset {offset}: {why}")]
    Corrupt {
        /// Its base offset.
        offset: i64,
        /// What is wrong.
        why: BatchError,
    },
}

impl LogError {
    /// Whether the process or the system has run out of file descriptors. That is not a disk failure, and a retry may
    /// work.
    pub fn is_out_of_descriptors(&self) -> bool {
        matches!(self, LogError::Io { source, .. } if bellwether_env::spare::is_exhausted(source))
    }

    /// Whether the disk works, but a segment contains corrupt bytes.
    pub fn is_damage(&self) -> bool {
        match self {
            LogError::Io { source, .. } => {
                source.get_ref().is_some_and(|why| why.is::<TailError>() || why.is::<BatchError>())
            }
            other => matches!(other, LogError::Corrupt { .. }),
        }
    }

    pub(crate) fn io(path: &Path) -> impl FnOnce(io::Error) -> LogError {
        let path = path.to_owned();
        move |source| LogError::Io { path, source }
    }
}

/// Why recovery cut the tail of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum TailError {
    /// The bytes are not a whole, undamaged batch.
    #[error("{0}")]
    Batch(#[from] BatchError),
    /// The offset of a batch is below the end of the previous one.
    #[error("a batch at offset {found} after the end {expected}")]
    Order {
        /// The end of the previous batch.
        expected: i64,
        /// The base offset in the header.
        found: i64,
    },
}
