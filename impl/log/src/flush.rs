//! Flushes a log to disk while the log stays in use.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use bellwether_env::fs::File;
use bellwether_env::spare::with_spare_fd;

use crate::error::LogError;

/// Files to flush to disk, without access to the log ([`crate::Log::flush_job`], [`crate::Log::sync_job`]).
#[derive(Debug)]
pub struct FlushJob {
    /// Open files.
    pub(crate) files: Vec<(Arc<File>, PathBuf)>,
    pub(crate) paths: Vec<PathBuf>,
    /// The number of files created or deleted in the directory so far. If some of those changes were not on disk, the
    /// last path is the directory.
    pub(crate) dir_changes: u64,
    pub(crate) to: i64,
    /// Afterwards, everything before the segment that begins here is on disk, indexes included.
    pub(crate) whole_below: i64,
    pub(crate) cuts: u64,
}

impl FlushJob {
    /// Flushes the files. A missing file was deleted in the meantime and needs no flush.
    pub fn run(&self) -> Result<(), LogError> {
        for (file, path) in &self.files {
            file.sync_data().map_err(LogError::io(path))?;
        }
        for path in &self.paths {
            match with_spare_fd(|| File::open(path)?.sync_all()) {
                Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(LogError::io(path)(e)),
                _ => {}
            }
        }
        Ok(())
    }
}
