//! A follower: fetches its leader's log, cuts off what diverges, and installs snapshots.

use bellwether_trace::{Event, LogEnd, QuorumFetched, QuorumRole, ReplicaKey, Rule};
use bellwether_wire::batch;
use bytes::Bytes;

use super::{
    Channel, Effects, LogFetch, Quorum, QuorumCall, QuorumEffect, QuorumLog, QuorumReply, QuorumRequest,
    QuorumResponse, Snapshot, SnapshotFetch,
};
use crate::Millis;

/// The size of the parts in which a snapshot is fetched.
const CHUNK: i32 = 1 << 20;

/// A snapshot that is being fetched.
#[derive(Clone, Debug)]
pub struct SnapshotDownload {
    end: LogEnd,
    bytes: Vec<u8>,
}

impl SnapshotDownload {
    /// Begins to fetch the snapshot with this end.
    pub fn new(end: LogEnd) -> SnapshotDownload {
        SnapshotDownload { end, bytes: Vec::new() }
    }

    /// The request for the next part.
    pub fn request(&self, replica: ReplicaKey, epoch: i32) -> QuorumRequest {
        let (snapshot, position) = (self.end, self.bytes.len() as i64);
        QuorumRequest::FetchSnapshot(SnapshotFetch { replica, epoch, snapshot, position, max_bytes: CHUNK })
    }

    /// Adds the next part of a snapshot of `size` bytes. Returns the snapshot after the last one.
    pub fn add(&mut self, size: i64, part: &[u8]) -> Option<Snapshot> {
        self.bytes.extend_from_slice(part);
        let is_last = part.is_empty() || self.bytes.len() as i64 >= size;
        is_last.then(|| Snapshot { end: self.end, bytes: std::mem::take(&mut self.bytes).into() })
    }
}

impl Quorum {
    /// Whether this node has flushed its log, as it must before a fetch: the leader counts the fetch offset towards a
    /// commit. Observers flush too, because the leader counts a new voter before that node has fetched the record that
    /// adds it (KAFKA-17332).
    pub(super) fn may_fetch(&self) -> bool {
        let is_flushed = self.log.flushed >= self.log.end().offset;
        match self.is_voter(self.config.me) {
            true => self.rules.holds(Rule::QuorumFlushBeforeFetch, is_flushed),
            false => self.rules.holds(Rule::QuorumObserverFlushes, is_flushed),
        }
    }

    pub(super) fn next_fetch(&self) -> QuorumRequest {
        let (replica, epoch, high_watermark) = (self.config.me, self.election.epoch, self.high_watermark);
        match &self.round.download {
            Some(download) => download.request(replica, epoch),
            None => QuorumRequest::Fetch(LogFetch { replica, epoch, log: self.log.end(), high_watermark }),
        }
    }

    /// Handles the response to a Fetch or a FetchSnapshot.
    pub(super) fn fetched(&mut self, now: Millis, call: &QuorumCall, response: &QuorumResponse, fx: &mut Effects) {
        self.learn(now, &response.known, fx);
        let epoch = response.known.epoch;
        // A response is valid only for the log, or the part of the snapshot, that its request described.
        let fits = match &call.request {
            QuorumRequest::Fetch(fetch) => fetch.log == self.log.end() && self.round.download.is_none(),
            request => *request == self.next_fetch(),
        };
        let is_current = self.rules.holds(Rule::QuorumResponseEpoch, epoch == self.election.epoch);
        // A node that has only just learned of its leader must store its election state first, and then fetches again.
        if self.role != QuorumRole::Follower || !fits || !is_current || self.unstored().is_some() {
            return;
        }
        self.round.caught_up = false;
        let download = self.round.download.take();
        let accepted = match (&response.answer, download) {
            (Ok(QuorumReply::Records { records, high_watermark }), _) => self.copy(epoch, records, *high_watermark, fx),
            (Ok(QuorumReply::Diverging(end)), _) => self.truncate(epoch, *end, fx),
            (Ok(QuorumReply::Snapshot(end)), _) if end.offset >= self.high_watermark && end.epoch <= epoch => {
                self.round.download = Some(SnapshotDownload::new(*end));
                true
            }
            (Ok(QuorumReply::Chunk { size, bytes }), Some(mut download)) => match download.add(*size, bytes) {
                Some(snapshot) => self.install(epoch, snapshot, fx),
                None => {
                    self.round.download = Some(download);
                    true
                }
            },
            _ => false,
        };
        // Only a usable response to a request of this round shows that the leader is alive.
        if accepted && call.round == self.round.number {
            (self.round.heard, self.round.searching) = (true, false);
            self.round.deadline = now + self.fetch_timeout();
            self.round.busy.remove(&Channel::Fetch);
        }
    }

    /// Appends fetched records, and adopts the leader's high watermark. Returns whether all batches were valid.
    fn copy(&mut self, epoch: i32, records: &Bytes, committed: i64, fx: &mut Effects) -> bool {
        let Ok(batches) = batch::split_fetched(records) else { return false };
        let (sent, before) = (batches.len(), self.log.end().offset);
        let valid = batches.into_iter().take_while(|b| b.header.leader_epoch <= epoch && self.log.push(b).is_ok());
        let batches: Vec<_> = valid.collect();
        // The high watermark does not cover the new records yet, because the disk may refuse them.
        let high_watermark = self.high_watermark.max(committed.min(before));
        if !batches.is_empty() || high_watermark > self.high_watermark {
            self.high_watermark = high_watermark;
            fx.push(QuorumEffect::Trace(Event::QuorumCopy(self.fetched_event(epoch))));
        }
        self.round.caught_up = committed == before;
        // Once this node has seen itself among the committed voters, it never asks to join again. Otherwise it would
        // undo its own removal.
        self.config.joins &= !(self.round.caught_up && self.is_among(self.log.voters_at(before), self.config.me));
        let is_whole = batches.len() == sent;
        fx.extend((!batches.is_empty()).then_some(QuorumEffect::Append(batches)));
        is_whole
    }

    /// Truncates the log to the end of the epoch that the leader names. That epoch may end at different offsets in the
    /// two logs, and the lower offset is used. Returns whether anything was removed.
    fn truncate(&mut self, epoch: i32, leaders: LogEnd, fx: &mut Effects) -> bool {
        let Some(own) = self.log.end_of(leaders.epoch) else { return false };
        // If this log lacks that epoch, it is cut at the end of the epoch before. The next fetch compares the logs
        // again.
        let to = if own.epoch == leaders.epoch { own.offset.min(leaders.offset) } else { own.offset };
        // Only a leader that has lost committed records asks for a truncation below the high watermark. This node may
        // have the last copy of those records (KAFKA-12460).
        let keeps_committed = self.rules.holds(Rule::QuorumKeepCommitted, to >= self.high_watermark);
        if !keeps_committed || to >= self.log.end().offset {
            return false;
        }
        self.log.truncate(to);
        self.high_watermark = self.high_watermark.min(to);
        fx.extend([QuorumEffect::Trace(Event::QuorumTruncate(self.fetched_event(epoch))), QuorumEffect::Truncate(to)]);
        true
    }

    fn install(&mut self, epoch: i32, snapshot: Snapshot, fx: &mut Effects) -> bool {
        let Ok(log) = QuorumLog::after(snapshot.clone(), &self.config.configured) else { return false };
        (self.log, self.high_watermark) = (log, snapshot.end.offset);
        fx.push(QuorumEffect::Trace(Event::QuorumInstall(self.fetched_event(epoch))));
        fx.push(QuorumEffect::Install(snapshot));
        true
    }

    fn fetched_event(&self, epoch: i32) -> QuorumFetched {
        QuorumFetched { epoch, log: self.log.end(), high_watermark: self.high_watermark }
    }
}
