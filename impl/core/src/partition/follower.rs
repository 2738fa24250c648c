//! A follower's side of replication: its fetches, and how it handles the responses.

use bellwether_state::ProducerStates;
use bellwether_trace::{ErrorCode, Event, FetchEffect, FetchRequest, NodeId, Rule, TxnForget};

use bellwether_wire::batch::BatchHeader;

use super::leader::end_of;
use super::{LeaderResponse, OutgoingFetch, Partition};
use crate::{Effect, Effects};

impl Partition {
    /// The next fetch: event `fetch`. None if this replica has no leader to follow. The shell limits fetches in flight
    /// to one per leader.
    pub fn fetch(&mut self, broker_epoch: i64, fx: &mut Effects) -> Option<OutgoingFetch> {
        let leader = self.leader.filter(|leader| *leader != self.node)?;
        let out = OutgoingFetch {
            leader,
            leader_epoch: self.leader_epoch,
            fetch_offset: self.log_end,
            last_fetched_epoch: self.compared_epoch(),
            broker_epoch,
            log_start: self.log_start,
        };
        fx.trace(Event::Fetch {
            tp: self.tp,
            leader,
            leader_epoch: out.leader_epoch,
            fetch_offset: out.fetch_offset,
            last_fetched_epoch: out.last_fetched_epoch,
            broker_epoch,
        });
        Some(out)
    }

    /// The high watermark that a fetch reports (KIP-1166): -1 until this leader epoch's leader has sent one.
    pub fn known_high_watermark(&self) -> i64 {
        if self.in_step { self.high_watermark } else { -1 }
    }

    /// Handles the response to `request`: event `fetched`. Its batch `i` is appended by an [`Effect::Append`] of index
    /// `i`. After an [`Effect::Truncate`] the shell calls [`Partition::restore_producers`].
    ///
    /// OFFSET_OUT_OF_RANGE with a log start above the end of this log empties this log and restarts it there
    /// (`AbstractFetcherThread.fetchOffsetAndTruncate`). The same happens if the leader's log starts where this one
    /// ends, and this log may hold records that the leader never had.
    ///
    /// The follower ignores other errors, and responses to a request with another leader, leader epoch, offset
    /// (KAFKA-18991) or last epoch. It also ignores a response whose offsets do not rise, or that has a batch with an
    /// epoch above the request's (KAFKA-18723).
    pub fn fetched(
        &mut self,
        request: &OutgoingFetch,
        from: NodeId,
        response: &LeaderResponse<'_>,
        fx: &mut Effects,
    ) -> FetchEffect {
        let asked = FetchRequest {
            leader_epoch: request.leader_epoch,
            fetch_offset: request.fetch_offset,
            last_fetched_epoch: request.last_fetched_epoch,
        };
        let now = FetchRequest {
            leader_epoch: self.leader_epoch,
            fetch_offset: self.log_end,
            last_fetched_epoch: self.epochs.latest().unwrap_or(-1),
        };
        let mut epochs_changed = false;
        let mut appended = false;
        let mut shown = false;
        let (mut base, mut before_start) = (self.log_end, None);
        // This is 0, except in the mutant without `fetch.response-offset`.
        let shift = self.log_end.saturating_sub(request.fetch_offset);
        let effect = if !self.expects(request, from) {
            FetchEffect::Ignored
        } else if response.error == ErrorCode::OffsetOutOfRange.code() && response.log_start > self.log_end {
            epochs_changed = self.reset_log(response.log_start, fx);
            // Consumer fetches that wait below the new log start must be woken.
            shown = true;
            FetchEffect::BegunAnew
        } else if response.error != 0 {
            FetchEffect::Ignored
        } else if let Some((epoch, end)) = response.diverging {
            // One truncation may not be enough. The next fetch names the new last epoch, and the leader compares again.
            epochs_changed = self.truncate(self.point_of_divergence(epoch, end), fx);
            FetchEffect::Truncated
        } else if self.is_unverifiable(response) {
            epochs_changed = self.reset_log(response.log_start, fx);
            shown = true;
            FetchEffect::BegunAnew
        } else if let Some(end) = self.fits(request, response) {
            appended = !response.batches.is_empty();
            // Records were deleted up to the middle of a batch, which is sent whole
            // (Partition.appendRecordsToFollowerOrFutureReplica).
            if let Some(first) = response.batches.first().filter(|_| self.is_empty())
                && first.base_offset < request.fetch_offset
            {
                base = first.base_offset.saturating_add(shift);
                before_start = Some(self.log_start);
            }
            for batch in response.batches {
                let at = batch.base_offset.saturating_add(shift);
                epochs_changed |= self.epochs.assign(batch.leader_epoch, at.max(self.log_start));
                self.note_batch(&BatchHeader { base_offset: at, ..*batch });
            }
            self.log_end = end;
            // As in Kafka, the follower adopts the leader's high watermark even if that is lower than its own, which a
            // new leader's may be (UnifiedLog.updateHighWatermark).
            let before = std::mem::replace(
                &mut self.high_watermark,
                response.high_watermark.clamp(self.log_start, self.log_end),
            );
            // Consumers may wait here for the high watermark, or for this follower to accept its first response in this
            // leader epoch.
            shown = self.high_watermark > before || !self.in_step;
            self.in_step = true;
            FetchEffect::Appended
        } else {
            FetchEffect::Ignored
        };
        fx.trace(Event::Fetched {
            tp: self.tp,
            leader: from,
            request: Some(asked).filter(|asked| *asked != now),
            effect,
            log_end: self.log_end,
            high_watermark: self.high_watermark,
        });
        if appended {
            if before_start.is_some() {
                fx.push(Effect::Reset { to: base });
            }
            for (index, batch) in response.batches.iter().enumerate() {
                let base_offset = batch.base_offset.saturating_add(shift);
                fx.push(Effect::Append { index, base_offset, leader_epoch: batch.leader_epoch });
            }
            if let Some(to) = before_start {
                fx.push(Effect::AdvanceStart { to });
            }
        }
        if epochs_changed {
            fx.push(Effect::WriteEpochs);
        }
        if shown {
            fx.push(Effect::HighWatermarkMoved);
        }
        effect
    }

    fn is_empty(&self) -> bool {
        self.log_start == self.log_end
    }

    /// Whether the leader has deleted every offset that this log has, so that the two logs cannot be compared. The
    /// leader's first batch may even overlap this log. Kafka gives up on such a partition
    /// (`UnexpectedAppendOffsetException`).
    fn is_unverifiable(&self, response: &LeaderResponse<'_>) -> bool {
        let deleted = response.log_start == self.log_end && response.high_watermark >= response.log_start;
        let overlaps = response.batches.first().is_some_and(|batch| batch.base_offset < self.log_end);
        let uncommitted = self.high_watermark < self.log_end;
        deleted && !self.in_step && !self.is_empty() && (uncommitted || overlaps)
    }

    /// Empties the log, and restarts it at the offset `at`. Returns whether the epoch cache changed.
    fn reset_log(&mut self, at: i64, fx: &mut Effects) -> bool {
        fx.push(Effect::Reset { to: at });
        (self.log_start, self.log_end, self.high_watermark) = (at, at, at);
        self.producers = ProducerStates::default();
        self.unreplicated.clear();
        let changed = !self.epochs.entries().is_empty();
        self.epochs.clear();
        changed
    }

    /// After a truncation: rebuilds the producers' state from the remaining batches.
    pub fn rebuild_producers(&mut self, headers: impl Iterator<Item = BatchHeader>) {
        self.restore_producers(ProducerStates::rebuild(headers));
    }

    /// After a truncation: adopts the producers' state that the log has rebuilt. That may also cover batches which
    /// retention has deleted.
    pub fn restore_producers(&mut self, states: ProducerStates) {
        if self.rules.on(Rule::IdempotenceTruncation) {
            self.producers = states;
        }
    }

    /// Forgets producers that have written nothing since `before` (ms since 1970; producer.id.expiration.ms ago): event
    /// `forget-producers`, after `txn-forget` if any had a marker. Their next batch may begin with any sequence number,
    /// and is not a duplicate.
    pub fn expire_producers(&mut self, before: i64, fx: &mut Effects) {
        self.guards.expire(before);
        let marked = |states: &ProducerStates| states.active().filter(|known| known.coordinator_epoch >= 0).count();
        let marked_before = marked(&self.producers);
        let producers = self.producers.expire(before);
        if marked(&self.producers) < marked_before {
            fx.trace(Event::TxnForget(TxnForget { tp: self.tp, since: before }));
        }
        if !producers.is_empty() {
            fx.trace(Event::ForgetProducers { tp: self.tp, producers });
        }
    }

    /// The last epoch of this log, which a fetch names so that the leader can compare the logs. -1 for no comparison.
    fn compared_epoch(&self) -> i32 {
        let due = self.rules.on(Rule::TruncateSameLeader) || !self.in_step;
        self.epochs.latest().filter(|_| due).unwrap_or(-1)
    }

    /// Whether `request` is the one that this follower would send now. The response to any other request was meant for
    /// another log or another leader.
    fn expects(&self, request: &OutgoingFetch, from: NodeId) -> bool {
        let same_epoch = self.leader == Some(from) && self.leader_epoch == request.leader_epoch;
        self.applied.is_some()
            && self.leading.is_none()
            && self.rules.holds(Rule::FetchResponseEpoch, same_epoch)
            && self.rules.holds(Rule::FetchResponseOffset, self.log_end == request.fetch_offset)
            && self.rules.holds(Rule::FetchResponseLastEpoch, self.compared_epoch() == request.last_fetched_epoch)
    }

    /// The offset to truncate to, given the leader's epoch and its end (KIP-279;
    /// AbstractFetcherThread.getOffsetTruncationState).
    fn point_of_divergence(&self, epoch: i32, end: i64) -> i64 {
        if !self.rules.on(Rule::TruncateCommonEpoch) {
            return end.min(self.log_end);
        }
        match self.end_of_epoch(epoch) {
            None => end.min(self.log_end),
            // This log lacks the leader's epoch. Everything after its own previous epoch is from an epoch that the
            // leader does not have.
            Some((own, own_end)) if own != epoch => own_end.min(self.log_end),
            Some((_, own_end)) => own_end.min(end).min(self.log_end),
        }
    }

    /// The log end after appending these batches; none if they do not fit the request. There may be gaps between them
    /// and before the first, where the leader's log was compacted.
    fn fits(&self, request: &OutgoingFetch, response: &LeaderResponse<'_>) -> Option<i64> {
        let mut theirs = request.fetch_offset;
        for batch in response.batches {
            // A leader that has lost its leadership may send records of the next leader's epoch.
            let epoch_known = self.rules.holds(Rule::FetchRecordsEpoch, batch.leader_epoch <= request.leader_epoch);
            let end = end_of(batch, batch.base_offset)?;
            // An empty log accepts a first batch that begins below the log start. Only its records from the log start
            // on count.
            let first = self.is_empty() && theirs == request.fetch_offset && self.log_end == theirs;
            let follows = batch.base_offset >= theirs || (first && batch.base_offset >= 0 && end > theirs);
            if !follows || !epoch_known || batch.leader_epoch < 0 {
                return None;
            }
            theirs = end;
        }
        theirs.checked_add(self.log_end.checked_sub(request.fetch_offset)?)
    }
}
