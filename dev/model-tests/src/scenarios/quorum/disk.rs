//! A controller's directory, in memory.

use std::ops::Range;

use bellwether_core::{QuorumLog, Snapshot, Voters};
use bellwether_trace::{Election, LogEnd};
use bellwether_wire::batch::{self, Batch, SnapshotFile};
use bytes::Bytes;

/// A response has at most this many batches, so that followers stop in the middle of a log.
pub(super) const BATCHES_PER_FETCH: usize = 3;

#[derive(Default)]
pub(crate) struct Disk {
    pub directory: u128,
    /// The formatted or configured voters.
    pub voters: Voters,
    pub election: Election,
    pub snapshot: Option<Snapshot>,
    /// The log after the snapshot.
    pub batches: Vec<Batch>,
    pub flushed: i64,
}

impl Disk {
    pub fn end(&self) -> i64 {
        let start = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.end.offset);
        self.batches.last().map_or(start, |batch| batch.header.next_offset())
    }

    /// The end of the batch that ends exactly at this offset. `None` if the log after the snapshot has no such batch.
    pub fn batch_end(&self, offset: i64) -> Option<LogEnd> {
        let batch = self.batches.iter().find(|batch| batch.header.next_offset() == offset)?;
        Some(LogEnd { epoch: batch.header.leader_epoch, offset })
    }

    pub fn read(&self, range: Range<i64>, batches: usize) -> Bytes {
        let mut out = Vec::new();
        let wanted = self.batches.iter().filter(|batch| range.contains(&batch.header.base_offset));
        for Batch { header, bytes } in wanted.take(batches) {
            let stamp = batch::stamp(header, header.base_offset, header.leader_epoch);
            out.extend(stamp.iter().chain(&bytes[stamp.len()..]));
        }
        out.into()
    }

    /// Flushes the log, and returns its end.
    pub fn flush(&mut self) -> i64 {
        self.flushed = self.end();
        self.flushed
    }

    pub fn truncate(&mut self, offset: i64) {
        self.batches.retain(|batch| batch.header.next_offset() <= offset);
        self.flushed = self.flushed.min(offset);
    }

    /// Simulates a power failure, which at most `kept` of the unflushed records survive.
    pub fn lose_power(&mut self, kept: i64) {
        self.truncate(self.flushed + kept);
    }

    /// Replaces the start of the log with its snapshot.
    pub fn compact(&mut self, snapshot: Snapshot) {
        self.batches.retain(|batch| batch.header.base_offset >= snapshot.end.offset);
        self.snapshot = Some(snapshot);
    }

    /// Replaces the whole log with a snapshot.
    pub fn install(&mut self, snapshot: Snapshot) {
        (self.batches, self.snapshot) = (Vec::new(), Some(snapshot));
        self.flush();
    }

    pub fn recover(&mut self) -> QuorumLog {
        self.flush();
        let mut log = match self.snapshot.clone() {
            Some(snapshot) => QuorumLog::after(snapshot, &self.voters).expect("a snapshot of ours"),
            None => QuorumLog::new(self.voters.clone()),
        };
        self.batches.iter().for_each(|batch| log.push(batch).expect("a log without gaps"));
        log
    }
}

/// A snapshot that holds only the voters.
pub(crate) fn snapshot(end: LogEnd, voters: &Voters) -> Snapshot {
    let file = SnapshotFile { voters: voters.is_dynamic().then(|| voters.records()), values: Vec::new() };
    Snapshot { end, bytes: file.encode(end.epoch, 0).expect("a small snapshot") }
}

/// The batch of a decision.
pub(crate) fn records(count: usize) -> Batch {
    let bytes = batch::build(&vec![(None, None, 0); count], -1, -1, -1);
    Batch { header: batch::validate(&bytes).expect("a batch of ours"), bytes }
}
