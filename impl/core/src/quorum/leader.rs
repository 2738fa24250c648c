//! A leader: appends, serves fetches, and commits what a majority has.

use std::ops::Range;

use bellwether_trace::{Event, LogEnd, QuorumAppend, QuorumFetch, QuorumPrefix, QuorumRole, ReplicaKey, Rule};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::{self, Batch, Control};
use bytes::Bytes;

use super::{Effects, LogFetch, Quorum, QuorumEffect, QuorumReply, QuorumResponse, SnapshotFetch, Voters};
use crate::Millis;

/// Observers that are silent for this long are forgotten (`LeaderState.OBSERVER_SESSION_TIMEOUT_MS`).
const OBSERVER_SESSION: Millis = 300_000;
/// A leader tracks at most this many observers. It still serves the fetches of the others.
const MAX_OBSERVERS: usize = 1_000;

/// What a leader knows of another controller.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The controller.
    pub replica: ReplicaKey,
    /// How much of the leader's log it has, -1 if unknown.
    pub log_end: i64,
    /// When it last fetched.
    pub last_fetch: Millis,
    /// When it last had the whole log.
    pub last_caught_up: Option<Millis>,
    /// The end of the leader's log when this controller last fetched.
    end_then: i64,
}

impl Quorum {
    /// Activates the controller, if this node leads and the host has replayed its whole log up to `replayed`. Returns
    /// the epoch in which the controller may make decisions.
    pub fn activate(&mut self, replayed: i64, fx: &mut Effects) -> Option<i32> {
        // A new leader's high watermark may lag. It knows that all earlier records in its log are committed only once
        // it has committed a record of its own epoch.
        let is_complete = self.has_committed() && replayed == self.log.end().offset;
        let epoch = self.leading().filter(|_| self.rules.holds(Rule::QuorumActiveAfterReplay, is_complete))?;
        fx.push(QuorumEffect::Trace(Event::QuorumActivate(QuorumPrefix { log: self.log.prefix(replayed) })));
        Some(epoch)
    }

    /// Appends a batch of the controller that is active in `epoch`. Returns the offset after it, or NOT_CONTROLLER.
    pub fn append(&mut self, epoch: i32, batch: Batch, fx: &mut Effects) -> Result<i64, ResponseError> {
        if self.leading() != Some(epoch) {
            return Err(ResponseError::NotController);
        }
        self.write(batch, None, fx);
        Ok(self.log.end().offset)
    }

    /// Receives a fetch. Its response may wait for [`Quorum::has_news`], and comes from [`Quorum::respond_to_fetch`].
    pub fn receive_fetch(&mut self, now: Millis, fetch: &LogFetch, fx: &mut Effects) {
        let (Ok(mismatch), LogFetch { replica, epoch, log, .. }) = (self.compare(fetch), *fetch) else { return };
        let end = self.log.flushed;
        let accepted = QuorumEffect::Trace(Event::QuorumFetch(QuorumFetch { replica, epoch, log }));
        let Some(known) = self.track(now, replica) else {
            // The leader does not track this sender. It still serves the fetch, so the trace needs the event if the
            // sender is a controller.
            return fx.extend((mismatch.is_none() && !fetch.is_brokers()).then_some(accepted));
        };
        let previous = std::mem::replace(&mut known.last_fetch, now);
        // The sender is alive, but its offset does not refer to this log, so the fetch shows no progress.
        if mismatch.is_some() {
            return;
        }
        // Under steady load a follower never reaches the current end. If it has reached the end as of its previous
        // fetch, it was caught up at that time.
        if log.offset >= end {
            known.last_caught_up = Some(now);
        } else if log.offset >= known.end_then {
            known.last_caught_up = Some(previous);
        }
        known.end_then = end;
        // A late copy of an earlier fetch does not lower the log end that the leader has recorded.
        if log.offset > known.log_end {
            known.log_end = log.offset;
            fx.push(accepted);
            self.commit(now, fx);
        }
    }

    /// Whether a fetch should get its response now. A broker's first fetch also waits for an election to end.
    pub fn has_news(&self, fetch: &LogFetch) -> bool {
        match self.compare(fetch) {
            Ok(None) => !self.readable(fetch).is_empty() || self.committed() > fetch.high_watermark,
            Err(ResponseError::NotLeaderOrFollower) if fetch.is_brokers() => {
                self.election.leader.is_some() || fetch.high_watermark >= 0
            }
            _ => true,
        }
    }

    /// The response to a fetch. `read` returns whole batches from the start of a range.
    pub fn respond_to_fetch(
        &self,
        fetch: &LogFetch,
        read: impl FnOnce(Range<i64>) -> Result<Bytes, ResponseError>,
    ) -> QuorumResponse {
        let records = || {
            let range = self.readable(fetch);
            let records = if range.is_empty() { Bytes::new() } else { read(range)? };
            Ok(QuorumReply::Records { records, high_watermark: self.committed() })
        };
        self.response(self.compare(fetch).and_then(|mismatch| mismatch.map_or_else(records, Ok)))
    }

    /// FetchSnapshot. Only the latest snapshot is served: SNAPSHOT_NOT_FOUND makes the sender start again.
    pub fn fetch_snapshot(&mut self, now: Millis, fetch: &SnapshotFetch) -> QuorumResponse {
        let chunk = self.check_leader(fetch.epoch).and_then(|()| {
            let snapshot = self.log.snapshot().filter(|snapshot| snapshot.end == fetch.snapshot);
            let bytes = &snapshot.ok_or(ResponseError::SnapshotNotFound)?.bytes;
            let from = usize::try_from(fetch.position).ok().filter(|from| *from < bytes.len());
            let from = from.ok_or(ResponseError::PositionOutOfRange)?;
            let to = bytes.len().min(from + usize::try_from(fetch.max_bytes).unwrap_or(0));
            Ok(QuorumReply::Chunk { size: bytes.len() as i64, bytes: bytes.slice(from..to) })
        });
        if chunk.is_ok()
            && let Some(known) = self.track(now, fetch.replica)
        {
            known.last_fetch = now;
        }
        self.response(chunk)
    }

    /// Checks that this node leads in the epoch of a request.
    pub fn check_leader(&self, epoch: i32) -> Result<(), ResponseError> {
        let Quorum { rules, election, role, .. } = self;
        if !rules.holds(Rule::QuorumFetchEpoch, epoch == election.epoch) {
            let is_old = epoch < election.epoch;
            return Err(if is_old { ResponseError::FencedLeaderEpoch } else { ResponseError::UnknownLeaderEpoch });
        }
        let was_elected = election.leader == Some(self.config.me.id);
        let leads = was_elected && rules.holds(Rule::QuorumLeaderAnswers, *role == QuorumRole::Leader);
        if leads { Ok(()) } else { Err(ResponseError::NotLeaderOrFollower) }
    }

    /// The high watermark that a leader announces: -1 until it has committed a record of its epoch.
    pub fn committed(&self) -> i64 {
        if self.has_committed() { self.high_watermark } else { -1 }
    }

    /// Whether the records that this node appended in `epoch` are committed up to an offset. `None` means not yet, and
    /// this node still leads. `Some(false)` means that it does not lead that epoch any more and knows of no commit,
    /// although a later leader may still commit the records.
    pub fn outcome(&self, epoch: i32, offset: i64) -> Option<bool> {
        // After a change of leader, other records may be committed at that offset. The epoch tells them apart.
        let is_there = offset >= self.log.start && self.log.prefix(offset).epoch == epoch;
        let is_committed = offset <= self.high_watermark && (is_there || self.election.epoch == epoch);
        (is_committed || self.leading() != Some(epoch)).then_some(is_committed)
    }

    /// What this leader knows of a voter.
    pub fn progress_of(&self, voter: ReplicaKey) -> Option<&Progress> {
        self.round.replicas.get(&voter.id).filter(|known| self.matches(voter, known.replica))
    }

    /// The controllers that fetch from this leader, but do not vote.
    pub fn observers(&self, now: Millis) -> impl Iterator<Item = &Progress> {
        let observes =
            move |known: &&Progress| !self.is_voter(known.replica) && now < known.last_fetch + OBSERVER_SESSION;
        self.round.replicas.values().filter(observes)
    }

    /// Checks a fetch, and compares the sender's log with this one. `None` if the sender's log is a prefix of the
    /// leader's. Otherwise returns the reply that tells the sender to truncate, or to fetch the snapshot.
    fn compare(&self, fetch: &LogFetch) -> Result<Option<QuorumReply>, ResponseError> {
        let LogEnd { epoch, offset } = fetch.log;
        let current = if fetch.is_brokers() && fetch.epoch == -1 { self.election.epoch } else { fetch.epoch };
        if offset < 0 || epoch < 0 && offset > 0 || epoch > current {
            return Err(ResponseError::InvalidRequest);
        }
        self.check_leader(current)?;
        // If the logs diverge below the leader's log start, the sender needs records that only the snapshot has.
        let start = self.log.prefix(self.log.start);
        let reaches_start = epoch >= start.epoch && offset > start.offset || fetch.log == start;
        Ok(match self.log.end_of(epoch).filter(|_| offset > 0 && reaches_start) {
            None => self.log.snapshot().map(|snapshot| QuorumReply::Snapshot(snapshot.end)),
            Some(end) if self.rules.holds(Rule::QuorumDivergence, end.epoch == epoch && offset <= end.offset) => None,
            Some(end) => Some(QuorumReply::Diverging(end)),
        })
    }

    /// The offsets that a fetch may read. A broker cannot truncate its image, so it gets only committed records.
    fn readable(&self, fetch: &LogFetch) -> Range<i64> {
        fetch.log.offset..if fetch.is_brokers() { self.committed() } else { self.own_end() }
    }

    /// The offset up to which the leader sends its records, and counts its own copy towards a commit.
    fn own_end(&self) -> i64 {
        if self.rules.on(Rule::QuorumFlushBeforeSend) { self.log.flushed } else { self.log.end().offset }
    }

    /// The leader's entry for a controller that fetches, created if necessary. `None` for a broker, and if there are
    /// too many observers. There is one entry per node id: a replica with a new directory id replaces the entry, unless
    /// the old replica is a voter and still fetches.
    fn track(&mut self, now: Millis, replica: ReplicaKey) -> Option<&mut Progress> {
        if replica.directory == 0 || replica.id < 0 || replica.id == self.config.me.id {
            return None;
        }
        let (voters, replicas) = (self.log.voters(), &mut self.round.replicas);
        if replicas.get(&replica.id).is_none_or(|known| known.replica != replica) {
            replicas.retain(|id, known| voters.key(*id).is_some() || now < known.last_fetch + OBSERVER_SESSION);
            let votes = |known: &&Progress| voters.key(replica.id) == Some(known.replica);
            let in_use =
                replicas.get(&replica.id).filter(votes).is_some_and(|p| now < p.last_fetch + self.config.fetch_timeout);
            if in_use || replicas.len() >= MAX_OBSERVERS && voters.key(replica.id).is_none() {
                return None;
            }
            let new = Progress { replica, log_end: -1, last_fetch: now, last_caught_up: None, end_then: i64::MAX };
            replicas.insert(replica.id, new);
        }
        replicas.get_mut(&replica.id)
    }

    /// Whether this leader has committed a record of its own epoch.
    pub(super) fn has_committed(&self) -> bool {
        self.high_watermark > self.round.start
    }

    /// Raises a leader's high watermark. It resigns once its own removal from the voters is committed.
    pub(super) fn commit(&mut self, now: Millis, fx: &mut Effects) {
        if self.role != QuorumRole::Leader {
            return;
        }
        let is_voter = self.is_voter(self.config.me);
        // A leader that has removed itself does not count: the remaining voters elect the next leader without it.
        let own = self.rules.holds(Rule::QuorumCountVotersOnly, is_voter).then(|| self.own_end());
        let ends = self.other_voters().filter_map(|voter| self.progress_of(voter)).map(|known| known.log_end);
        let needed = if self.rules.on(Rule::QuorumMajorityCommits) { self.log.voters().majority() } else { 1 };
        let Some(reached) = reached_by(needed, ends.chain(own)) else { return };
        let log = self.log.prefix(reached);
        // A record of an earlier epoch is not safe even on a majority, because a candidate with a later last epoch
        // would still win the votes of that majority (KAFKA-12619).
        let past_start = self.rules.holds(Rule::QuorumOwnEpochFirst, log.offset > self.round.start);
        if log.offset > self.high_watermark && log.offset >= self.round.start && past_start {
            self.high_watermark = log.offset;
            fx.push(QuorumEffect::Trace(Event::QuorumCommit(QuorumPrefix { log })));
            if !is_voter && self.voters_are_committed() {
                self.resign(now, fx);
            }
        }
    }

    /// When a leader resigns unless more voters fetch: after one and a half fetch timeouts, as in Kafka.
    pub(super) fn majority_lasts_until(&self) -> Millis {
        if !self.rules.on(Rule::QuorumResignWithoutMajority) {
            return Millis::MAX;
        }
        // A voter that has not fetched yet counts as having fetched when this leadership began.
        let heard = self.other_voters().map(|voter| self.progress_of(voter).map_or(self.round.since, |p| p.last_fetch));
        let own = self.is_voter(self.config.me).then_some(Millis::MAX);
        let last = reached_by(self.log.voters().majority(), heard.chain(own)).unwrap_or(self.round.since);
        last.saturating_add(self.config.fetch_timeout * 3 / 2)
    }

    /// Appends the first batch of an epoch. A cluster's first leader adds the voters that it was formatted with.
    pub(super) fn open_epoch(&mut self, now: Millis, fx: &mut Effects) {
        let voters = self.log.voters();
        let (ids, granting): (Vec<_>, _) = (voters.keys().map(|voter| voter.id).collect(), self.granting());
        let first = Control::LeaderChange { leader: self.config.me.id, voters: &ids, granting: &granting };
        let formatted = (voters.is_dynamic() && self.log.end().offset == 0).then(|| voters.clone());
        self.write_control(now, Some(first), formatted, fx);
    }

    pub(super) fn write_control(
        &mut self,
        now: Millis,
        first: Option<Control<'_>>,
        voters: Option<Voters>,
        fx: &mut Effects,
    ) {
        let records = voters.as_ref().map(Voters::records);
        let is_upgrade = voters.is_some() && (first.is_some() || !self.log.voters().is_dynamic());
        let controls = [first, is_upgrade.then_some(Control::KRaftVersion(1)), records.as_deref().map(Control::Voters)];
        let controls: Vec<_> = controls.into_iter().flatten().collect();
        match batch::build_control(&controls, self.config.started.saturating_add_unsigned(now)) {
            Ok(batch) => self.write(batch, voters, fx),
            Err(_) => self.resign(now, fx),
        }
    }

    fn write(&mut self, mut batch: Batch, voters: Option<Voters>, fx: &mut Effects) {
        (batch.header.base_offset, batch.header.leader_epoch) = (self.log.end().offset, self.election.epoch);
        let log = LogEnd { epoch: self.election.epoch, offset: batch.header.next_offset() };
        let event = QuorumAppend { log, voters: voters.as_ref().map(|voters| voters.keys().collect()) };
        self.log.extend(log, voters);
        fx.extend([QuorumEffect::Trace(Event::QuorumAppend(event)), QuorumEffect::Append(vec![batch])]);
    }
}

/// The largest value that at least `count` of the `values` have reached.
fn reached_by<T: Ord>(count: usize, values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<_> = values.collect();
    values.sort_unstable();
    values.into_iter().nth_back(count - 1)
}
