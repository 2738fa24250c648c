//! What the quorum knows of the metadata log without reading it: epochs, voters and the latest snapshot.

use bellwether_trace::{LogEnd, QuorumVoters};
use bellwether_wire::batch::{self, Batch, SnapshotFile};
use bytes::Bytes;

use super::Voters;

/// A snapshot: the state of the metadata log up to some point.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snapshot {
    /// The end of the log that the snapshot replaces.
    pub end: LogEnd,
    /// The bytes of its file.
    pub bytes: Bytes,
}

/// A summary of a node's metadata log.
#[derive(Clone, Debug)]
pub struct QuorumLog {
    /// Records below this offset are only in the snapshot.
    pub(super) start: i64,
    /// The end of each epoch, ascending. The first entry may be that of the snapshot with which the log began.
    ends: Vec<LogEnd>,
    pub(super) flushed: i64,
    pub(super) snapshot: Option<Snapshot>,
    /// The voters before the first change.
    first_voters: Voters,
    /// Each later set of voters, with the end offset of the batch that lists it.
    changes: Vec<(i64, Voters)>,
}

impl QuorumLog {
    /// An empty log, with the voters that the node was formatted or configured with.
    pub fn new(voters: Voters) -> QuorumLog {
        let ends = vec![LogEnd::default()];
        QuorumLog { start: 0, ends, flushed: 0, snapshot: None, first_voters: voters, changes: Vec::new() }
    }

    /// A log that is only a snapshot. The configured voters apply if the snapshot has none.
    pub fn after(snapshot: Snapshot, configured: &Voters) -> Result<QuorumLog, String> {
        let voters = SnapshotFile::decode(&snapshot.bytes)?.voters.map_or_else(|| configured.clone(), Voters::from);
        let (start, ends) = (snapshot.end.offset, vec![snapshot.end]);
        Ok(QuorumLog { start, ends, flushed: start, snapshot: Some(snapshot), ..QuorumLog::new(voters) })
    }

    /// Adds the next batch. After an error the log is unchanged.
    pub fn push(&mut self, batch: &Batch) -> Result<(), String> {
        let (last, header) = (self.end(), &batch.header);
        let end = LogEnd { epoch: header.leader_epoch, offset: header.next_offset() };
        if header.base_offset != last.offset || end.epoch < last.epoch || end.offset <= last.offset {
            let (base, LogEnd { epoch, offset }) = (header.base_offset, last);
            return Err(format!("offset {base} of epoch {} cannot follow end {offset} of epoch {epoch}", end.epoch));
        }
        self.extend(end, batch::voters(batch)?.map(Voters::from));
        Ok(())
    }

    /// The end of the log.
    pub fn end(&self) -> LogEnd {
        self.ends.last().copied().unwrap_or_default()
    }

    /// The offset below which the log is on disk.
    pub fn flushed(&self) -> i64 {
        self.flushed
    }

    /// The latest snapshot.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// The latest voters, whether or not they are committed.
    pub fn voters(&self) -> &Voters {
        self.voters_at(i64::MAX)
    }

    /// The voters according to the records below an offset.
    pub fn voters_at(&self, offset: i64) -> &Voters {
        self.changes.iter().rfind(|(end, _)| *end <= offset).map_or(&self.first_voters, |(_, voters)| voters)
    }

    /// The end of the batch that names the latest voters, 0 if there is none.
    pub(super) fn last_change(&self) -> i64 {
        self.changes.last().map_or(0, |(end, _)| *end)
    }

    /// The batches beyond an offset that name the voters.
    pub(super) fn changes_after(&self, offset: i64) -> Vec<QuorumVoters> {
        let later = self.changes.iter().filter(|(end, _)| *end > offset);
        later.map(|(end, voters)| QuorumVoters { end: *end, voters: voters.keys().collect() }).collect()
    }

    /// Where the log would end if it were cut at this offset.
    pub(super) fn prefix(&self, offset: i64) -> LogEnd {
        let epoch = self.ends.get(self.ends.partition_point(|end| end.offset < offset));
        epoch.map_or(self.end(), |end| LogEnd { epoch: end.epoch, offset })
    }

    /// The end of the largest epoch in this log that is at most `epoch`. `None` if only the snapshot has such an epoch.
    pub(super) fn end_of(&self, epoch: i32) -> Option<LogEnd> {
        self.ends.iter().rfind(|end| end.epoch <= epoch).copied()
    }

    /// Whether the latest epochs and changes of the voters rise, and lie within the log.
    pub(super) fn keeps_invariant(&self) -> bool {
        let (ends, changes) = (self.ends.iter().rev().take(4), self.changes.iter().rev().take(4));
        ends.is_sorted_by(|later, earlier| later.epoch > earlier.epoch && later.offset > earlier.offset)
            && changes.is_sorted_by(|later, earlier| later.0 > earlier.0)
            && self.last_change() <= self.end().offset
    }

    pub(super) fn extend(&mut self, end: LogEnd, voters: Option<Voters>) {
        self.ends.pop_if(|last| last.epoch == end.epoch);
        self.ends.push(end);
        self.changes.extend(voters.map(|voters| (end.offset, voters)));
    }

    pub(super) fn truncate(&mut self, offset: i64) {
        let end = self.prefix(offset);
        self.ends.retain(|earlier| earlier.epoch < end.epoch);
        self.ends.push(end);
        // A set of voters applies as soon as it is in the log, so a truncation brings the previous set back.
        self.changes.retain(|(at, _)| *at <= offset);
        self.flushed = self.flushed.min(offset);
    }
}
