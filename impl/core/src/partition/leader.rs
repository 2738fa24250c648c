//! A leader's data path: produce, acks, the high watermark.

use bellwether_state::{ProducerCheck, ProducerError};
use bellwether_trace::{ErrorCode, Event, NodeId, ProducerBatch, Rule};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use super::role::Remote;
use super::{BatchSender, Partition, Produced};
use crate::{Effect, Effects, Millis, Token};

/// A produce request with acks=all that waits for the high watermark.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    /// The offset after its last record.
    pub end: i64,
    /// The base offset for the response.
    pub base_offset: i64,
    /// The waiting request.
    pub token: Token,
}

impl Partition {
    /// Handles a producer's batch: event `produce`, `reject`, `out-of-order` or `duplicate` (the last only with
    /// acks=all, since other duplicates wait for nothing). With acks=-1 the token waits until [`Partition::ack`],
    /// [`Partition::expire`] or a change of leader responds to it.
    ///
    /// Errors, in Kafka's order (ReplicaManager.appendRecords, Partition.appendRecordsToLeader, UnifiedLog.append):
    /// INVALID_REQUIRED_ACKS; NOT_LEADER_OR_FOLLOWER; NOT_ENOUGH_REPLICAS with acks=-1 and fewer in-sync replicas than
    /// min.insync.replicas; INVALID_RECORD for control batches; INVALID_TXN_STATE for transactional ones without a
    /// permit; INVALID_PRODUCER_EPOCH and OUT_OF_ORDER_SEQUENCE_NUMBER (KIP-98); INVALID_TXN_STATE if the producer has
    /// an open transaction here.
    ///
    /// A batch of a transaction needs the permit from [`Partition::ask`], and has the event `txn-append` before the
    /// `produce`. It gets INVALID_TXN_STATE if the transaction has ended since, and NOT_LEADER_OR_FOLLOWER if the leader
    /// epoch has changed.
    pub fn produce(
        &mut self,
        now: Millis,
        token: Token,
        acks: i16,
        batch: &BatchHeader,
        sender: BatchSender<'_>,
        fx: &mut Effects,
    ) -> Result<Produced, ResponseError> {
        let permit = sender.permit;
        // A new leader epoch drops all verifications. This error makes the producer retry, and the retry is verified
        // again.
        if permit.is_some_and(|permit| permit.leader_epoch != self.leader_epoch) {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        let end = self.check_append(now, acks, batch, fx)?;
        if batch.is_control() {
            return Err(ResponseError::InvalidRecord);
        }
        // Duplicates are recognised before the transaction is checked: a retry needs no permit, because it appends
        // nothing.
        let sequenced = batch.is_idempotent() && permit.is_none_or(|permit| permit.sequenced);
        let check = if sequenced { self.producers.check(batch) } else { ProducerCheck::Append };
        if let ProducerCheck::Duplicate { base_offset, timestamp, end, newest } = check {
            if !newest && !self.rules.on(Rule::IdempotenceLastFive) {
                return Err(self.out_of_order(batch, fx));
            }
            if self.rules.on(Rule::IdempotenceWindow) {
                let produced = Produced { base_offset, end, duplicate: true, timestamp, waiting: false };
                return Ok(self.duplicate(token, acks, batch, produced, fx));
            }
        }
        let transactional = batch.is_transactional() && batch.is_idempotent();
        let joins = transactional.then(|| self.check_permit(batch, permit)).transpose()?;
        match check {
            ProducerCheck::Error(ProducerError::InvalidProducerEpoch)
                if !transactional || self.rules.on(Rule::TxnRecordEpoch) =>
            {
                return Err(ResponseError::InvalidProducerEpoch);
            }
            ProducerCheck::Error(ProducerError::OutOfOrderSequence) if self.rules.on(Rule::IdempotenceSequence) => {
                return Err(self.out_of_order(batch, fx));
            }
            ProducerCheck::Append if sequenced => self.check_first_sequence(batch, sender, fx)?,
            _ => {}
        }
        if sequenced && self.guards.is_overtaking(batch) {
            return Err(ResponseError::OutOfOrderSequenceNumber);
        }
        match joins {
            Some(event) => self.join_transaction(event, fx),
            // A producer with an open transaction here cannot write outside it.
            None if self.open_since(batch.producer_id).is_some() => return Err(ResponseError::InvalidTxnState),
            None => {}
        }
        Ok(self.append(token, acks, batch, end, sequenced.then(|| named(batch)), fx))
    }

    /// Keeps a batch from overtaking its producer's first one, which could never be appended after it (KAFKA-15591).
    fn check_first_sequence(
        &self,
        batch: &BatchHeader,
        sender: BatchSender<'_>,
        fx: &mut Effects,
    ) -> Result<(), ResponseError> {
        if self.log_end > 0 || batch.base_sequence == 0 {
            return Ok(());
        }
        if !self.rules.holds(Rule::IdempotenceFirstSequence, !sender.retries_first_batch) {
            return Err(self.out_of_order(batch, fx));
        }
        // The earlier batches are gone for good, and the producer would take a refusal as fatal.
        if !sender.retries_first_batch {
            fx.trace(Event::ForgetProducers { tp: self.tp, producers: vec![batch.producer_id] });
        }
        Ok(())
    }

    /// The checks that apply to every append, of records or of a marker. Returns the offset after the batch.
    pub(super) fn check_append(
        &mut self,
        now: Millis,
        acks: i16,
        batch: &BatchHeader,
        fx: &mut Effects,
    ) -> Result<i64, ResponseError> {
        if !(-1..=1).contains(&acks) {
            return Err(ResponseError::InvalidRequiredAcks);
        }
        if self.applied.is_none() || !self.rules.holds(Rule::ProduceLeader, self.leading.is_some()) {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        self.touch(now);
        if !self.has_enough_replicas(acks) {
            fx.trace(Event::Reject { tp: self.tp, isr_size: i32::try_from(self.isr.len()).unwrap_or(i32::MAX) });
            return Err(ResponseError::NotEnoughReplicas);
        }
        end_of(batch, self.log_end).ok_or(ResponseError::InvalidRecord)
    }

    /// Appends a batch that has passed all checks: event `produce`.
    pub(super) fn append(
        &mut self,
        token: Token,
        acks: i16,
        batch: &BatchHeader,
        end: i64,
        producer: Option<ProducerBatch>,
        fx: &mut Effects,
    ) -> Produced {
        let (base_offset, leader_epoch) = (self.log_end, self.leader_epoch);
        self.note_batch(&BatchHeader { base_offset, leader_epoch, ..*batch });
        self.log_end = end;
        fx.trace(Event::Produce { tp: self.tp, leader_epoch, base_offset, log_end: end, acks, producer });
        fx.push(Effect::Append { index: 0, base_offset, leader_epoch });
        // A leader's epoch is in the cache already. Only the mutant without `produce.leader`, in which followers
        // append, adds one here.
        if self.epochs.assign(leader_epoch, base_offset) {
            fx.push(Effect::WriteEpochs);
        }
        fx.push(Effect::LogGrew);
        let waiting = acks == -1 && self.leading.is_some();
        if waiting {
            self.waiting.push_back(Waiting { end, base_offset, token });
        }
        Produced { base_offset, end, duplicate: false, timestamp: batch.max_timestamp, waiting }
    }

    /// Whether enough replicas are in sync to accept a batch with these acks.
    pub fn has_enough_replicas(&self, acks: i16) -> bool {
        acks != -1 || self.rules.holds(Rule::AckMinIsr, self.isr.len() >= self.effective_min_isr())
    }

    /// The acks with which the coordinator of groups or of share state appends. As in Kafka, it also appends while too
    /// few replicas are in sync (`CoordinatorPartitionWriter`). Its response waits for the high watermark in any case,
    /// so the write then times out, and takes effect when the replicas are back.
    pub(crate) fn acks_of_coordinator(&self) -> i16 {
        if self.has_enough_replicas(-1) { -1 } else { 0 }
    }

    fn out_of_order(&self, batch: &BatchHeader, fx: &mut Effects) -> ResponseError {
        fx.trace(Event::OutOfOrder { tp: self.tp, producer: named(batch) });
        ResponseError::OutOfOrderSequenceNumber
    }

    /// Handles the retry of a batch that is in the log. With acks=all it waits for the same high watermark as the
    /// original, which may not be committed yet.
    fn duplicate(
        &mut self,
        token: Token,
        acks: i16,
        batch: &BatchHeader,
        original: Produced,
        fx: &mut Effects,
    ) -> Produced {
        let Produced { base_offset, end, .. } = original;
        let waiting = acks == -1 && self.leading.is_some();
        if waiting {
            fx.trace(Event::Duplicate { tp: self.tp, end, producer: named(batch) });
            // The queue stays sorted by offset, so that `ack` needs to look only at its front.
            let place = self.waiting.partition_point(|w| w.end <= end);
            self.waiting.insert(place, Waiting { end, base_offset, token });
        }
        Produced { waiting, ..original }
    }

    /// Responds to one waiting produce request that the high watermark has passed: event `ack`. False if there is none.
    ///
    /// NOT_ENOUGH_REPLICAS_AFTER_APPEND if the ISR, including pending members, has become too small
    /// (Partition.checkEnoughReplicasReachOffset).
    pub fn ack(&mut self, fx: &mut Effects) -> bool {
        if self.leading.is_none() {
            return false;
        }
        let Some(first) = self.waiting.front().copied() else { return false };
        if !self.rules.holds(Rule::AckHighWatermark, self.high_watermark >= first.end) {
            return false;
        }
        self.waiting.pop_front();
        let (error, result) = if self.maximal_isr_size() >= self.effective_min_isr() {
            (ErrorCode::None, Ok(first.base_offset))
        } else {
            (ErrorCode::NotEnoughReplicasAfterAppend, Err(ResponseError::NotEnoughReplicasAfterAppend))
        };
        fx.trace(Event::Ack { tp: self.tp, end: first.end, error });
        fx.push(Effect::Produced { token: first.token, result });
        true
    }

    /// Responds to a produce request that has waited too long with REQUEST_TIMED_OUT: event `ack`. Its records stay,
    /// and may be committed later. False if no such request waits here.
    pub fn expire(&mut self, token: Token, fx: &mut Effects) -> bool {
        let Some(place) = self.waiting.iter().position(|w| w.token == token) else { return false };
        let Some(waiting) = self.waiting.remove(place) else { return false };
        fx.trace(Event::Ack { tp: self.tp, end: waiting.end, error: ErrorCode::RequestTimedOut });
        fx.push(Effect::Produced { token, result: Err(ResponseError::RequestTimedOut) });
        true
    }

    /// Raises the high watermark as far as the replicas' logs allow: event `high-watermark`. False if it does not move.
    ///
    /// All members of the maximal ISR count, and a member that has not fetched in this leader epoch blocks it. It does
    /// not move while the committed ISR is smaller than min.insync.replicas (KIP-966, KAFKA-15583).
    pub fn advance_high_watermark(&mut self, fx: &mut Effects) -> bool {
        let Some(to) = self.replicated_to() else { return false };
        if to <= self.high_watermark {
            return false;
        }
        self.high_watermark = to;
        fx.trace(Event::HighWatermark { tp: self.tp, high_watermark: to });
        fx.push(Effect::HighWatermarkMoved);
        true
    }

    /// The lowest log end among the replicas that the high watermark waits for. `None` if the high watermark must not
    /// move.
    fn replicated_to(&self) -> Option<i64> {
        let leading = self.leading.as_ref()?;
        // Nothing is committed while the ISR is below min.insync.replicas. The controller relies on that when it keeps
        // the replicas that leave such an ISR as eligible leaders (KIP-966).
        if !self.rules.holds(Rule::HighWatermarkMinIsr, self.isr.len() >= self.effective_min_isr()) {
            return None;
        }
        let mut to = self.log_end;
        if !self.rules.on(Rule::HighWatermarkReplicated) {
            return Some(to);
        }
        // KIP-497: until the outcome of a proposal is known, either ISR may be the committed one.
        let pending = self.pending.as_deref().unwrap_or_default();
        let committed = match self.pending {
            Some(_) if !self.rules.on(Rule::HighWatermarkMaximalIsr) => &[],
            _ => self.isr.as_slice(),
        };
        for id in committed.iter().chain(pending).copied().filter(|id| *id != self.node) {
            to = to.min(leading.remote(id)?.log_end?);
        }
        for remote in &leading.remotes {
            if self.holds_back(remote, leading.now) {
                to = to.min(remote.log_end.unwrap_or(to));
            }
        }
        Some(to)
    }

    /// Whether the high watermark waits for a follower that is about to join the ISR (Kafka's
    /// `shouldWaitForReplicaToJoinIsr`). A follower must reach the high watermark to join. Under steady load it never
    /// would, if the leader committed without it.
    fn holds_back(&self, remote: &Remote, now: Millis) -> bool {
        self.replica_lag.is_some_and(|lag| remote.is_caught_up(now, self.log_end, lag)) && self.is_eligible(remote)
    }

    /// Whether this leader may serve a client with this leader epoch (-1: unknown). For ListOffsets and
    /// OffsetForLeaderEpoch.
    pub fn check_client(&self, current_leader_epoch: i32) -> Result<(), ResponseError> {
        self.check_epoch(current_leader_epoch)?;
        if self.leading.is_none() { Err(ResponseError::NotLeaderOrFollower) } else { Ok(()) }
    }

    /// Compares the client's leader epoch with that of this replica, leader or not. KIP-320: an older one is fenced, a
    /// newer one means that this broker lags behind.
    pub fn check_epoch(&self, current_leader_epoch: i32) -> Result<(), ResponseError> {
        if self.applied.is_none() {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        if current_leader_epoch >= 0 && current_leader_epoch < self.leader_epoch {
            return Err(ResponseError::FencedLeaderEpoch);
        }
        if current_leader_epoch > self.leader_epoch {
            return Err(ResponseError::UnknownLeaderEpoch);
        }
        Ok(())
    }

    /// The response to ListOffsets(latest): OFFSET_NOT_AVAILABLE while a new leader's high watermark is below the start
    /// of its epoch, since clients could otherwise see it go back (KIP-207).
    pub fn latest_offset(&self) -> Result<i64, ResponseError> {
        match &self.leading {
            None => Err(ResponseError::NotLeaderOrFollower),
            Some(leading) if self.high_watermark < leading.epoch_start => Err(ResponseError::OffsetNotAvailable),
            Some(_) => Ok(self.high_watermark),
        }
    }

    /// Whether ListOffsets may return the record that it found by timestamp; `None` means that it found none.
    /// OFFSET_NOT_AVAILABLE instead of false while [`Partition::latest_offset`] is not available: the record may be
    /// committed without this leader knowing it yet (`ReplicaManager.fetchOffset`).
    pub fn is_visible(&self, found: Option<i64>) -> Result<bool, ResponseError> {
        let committed = self.is_leader() && found.is_some_and(|offset| offset < self.high_watermark);
        if committed { Ok(true) } else { self.latest_offset().map(|_| false) }
    }

    fn maximal_isr_size(&self) -> usize {
        let joining = |id: &&NodeId| !self.isr.contains(id);
        self.isr.len() + self.pending.as_deref().unwrap_or_default().iter().filter(joining).count()
    }
}

/// An idempotent producer's batch, as traces name it.
fn named(batch: &BatchHeader) -> ProducerBatch {
    let BatchHeader { producer_id, producer_epoch, base_sequence, .. } = *batch;
    ProducerBatch { id: producer_id, epoch: producer_epoch, base_sequence, last_sequence: batch.last_sequence() }
}

/// The end offset of a batch that starts at `base`; none if its header is invalid or the offset overflows.
pub(super) fn end_of(batch: &BatchHeader, base: i64) -> Option<i64> {
    if batch.last_offset_delta < 0 {
        return None;
    }
    base.checked_add(i64::from(batch.last_offset_delta) + 1)
}
