//! The folder `__cluster_metadata-0`: the log, the latest snapshot and the election state. Without a data directory,
//! the log is in memory, and only the state machine has the snapshot and the election state.

use std::fmt::Display;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use bellwether_core::Snapshot;
use bellwether_env::fs::{self, File};
use bellwether_env::task;
use bellwether_log::{FlushJob, Leftovers, Log, LogError};
use bellwether_trace::{Election, LogEnd};
use bellwether_wire::Batch;
use bytes::Bytes;

use super::{READ, state_file};
use crate::replica::replace;

/// Disk space reserved for the metadata log: when logs have filled the disk, leaders can still change, and topics can
/// be deleted.
const RESERVE: u64 = 1 << 20;

pub(super) struct Folder {
    pub(super) dir: Option<PathBuf>,
    pub(super) log: Log,
    /// Whether the last write failed.
    failing: bool,
}

/// The file of a snapshot, under Kafka's name.
pub(super) fn snapshot_path(dir: &Path, LogEnd { epoch, offset }: LogEnd) -> PathBuf {
    dir.join(format!("{offset:020}-{epoch:010}.checkpoint"))
}

/// The ends of the snapshots in a folder. Deletes unfinished ones.
pub(super) fn snapshots(dir: &Path) -> io::Result<Vec<LogEnd>> {
    let end_of = |name: &str| {
        let (offset, epoch) = name.strip_suffix(".checkpoint")?.split_once('-')?;
        Some(LogEnd { epoch: epoch.parse().ok()?, offset: offset.parse().ok()? })
    };
    let mut ends = Vec::new();
    for entry in fs::read_dir(dir)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        ends.extend(end_of(&name));
        if name.strip_suffix(".tmp").and_then(end_of).is_some() {
            fs::remove_file(dir.join(name))?;
        }
    }
    Ok(ends)
}

/// Writes a snapshot durably, and deletes the earlier ones.
pub(super) fn write_snapshot(dir: Option<&Path>, snapshot: &Snapshot) -> io::Result<()> {
    let Some(dir) = dir else { return Ok(()) };
    let mut earlier = snapshots(dir)?.into_iter().filter(|end| end.offset < snapshot.end.offset);
    replace(&snapshot_path(dir, snapshot.end), &snapshot.bytes)?;
    File::open(dir)?.sync_all()?;
    earlier.try_for_each(|end| fs::remove_file(snapshot_path(dir, end)))
}

impl Folder {
    pub(super) fn new(dir: Option<PathBuf>, log: Log) -> Folder {
        Folder { dir, log, failing: false }
    }

    /// Appends batches until the disk refuses one. Returns whether all were appended.
    pub(super) fn append(&mut self, batches: &[Batch]) -> bool {
        let appended = batches.iter().try_for_each(|b| self.log.append(b, b.header.base_offset, b.header.leader_epoch));
        self.log.reserve(RESERVE);
        self.report(appended)
    }

    /// Writes the election state. Returns whether it is on disk.
    pub(super) fn store(&mut self, election: Election) -> bool {
        let stored = self.blocking(|folder| folder.dir.as_ref().map_or(Ok(()), |dir| state_file::write(dir, election)));
        self.report(stored)
    }

    /// Reads whole batches from the start of a range.
    pub(super) fn read(&self, range: Range<i64>) -> Result<Bytes, LogError> {
        Ok(self.log.read(range.start, range.end, READ, true)?.bytes.concat().into())
    }

    pub(super) fn truncate(&mut self, offset: i64) -> Result<(), String> {
        match self.blocking(|folder| folder.log.truncate(offset)).map_err(|error| error.to_string())? {
            end if end == offset => Ok(()),
            _ => Err(format!("the leader's log differs at offset {offset}, in the middle of a batch")),
        }
    }

    /// Replaces everything with a snapshot.
    pub(super) fn install(&mut self, snapshot: &Snapshot) -> Result<(), String> {
        self.blocking(|folder| {
            write_snapshot(folder.dir.as_deref(), snapshot).map_err(|error| error.to_string())?;
            folder.log.reset(snapshot.end.offset).and_then(|()| folder.log.flush()).map_err(|error| error.to_string())
        })
    }

    /// Starts a new segment before a snapshot. Returns the job that flushes the earlier segments. The job must run
    /// before the snapshot is written, because recovery trusts the indexes of those segments once the snapshot exists.
    pub(super) fn roll(&mut self) -> Result<Option<FlushJob>, LogError> {
        self.log.roll()?;
        self.log.reserve(RESERVE);
        Ok(self.log.flush_job(false))
    }

    /// Deletes segments below an offset while the log has more than `bytes`, or while their records are all older than
    /// `oldest`.
    pub(super) fn retain(&mut self, below: i64, bytes: u64, oldest: i64) -> Result<Leftovers, LogError> {
        for segment in self.log.segments() {
            if segment.end_offset > below || self.log.size() <= bytes && segment.max_timestamp >= oldest {
                break;
            }
            self.log.advance_start(segment.end_offset)?;
        }
        Ok(self.log.take_leftovers())
    }

    /// Lets other tasks go on while this one waits for the disk.
    fn blocking<T>(&mut self, work: impl FnOnce(&mut Folder) -> T) -> T {
        if self.dir.is_some() { task::block_in_place(|| work(self)) } else { work(self) }
    }

    /// Logs the first of a series of failed writes, and the success that ends the series. Returns whether this write
    /// succeeded.
    fn report(&mut self, outcome: Result<(), impl Display>) -> bool {
        match (std::mem::replace(&mut self.failing, outcome.is_err()), &outcome) {
            (false, Err(error)) => {
                tracing::error!(%error, "cannot write the metadata log, rejecting all changes until it works");
            }
            (true, Ok(())) => tracing::info!("the metadata log can be written again"),
            _ => {}
        }
        outcome.is_ok()
    }
}
