//! One replica of one partition: its role, ISR, high watermark and pending requests.
//!
//! [`Partition`] sees offsets, epochs and batch headers, never records. Each method named after a trace event is one
//! atomic action of the `replication` model and emits that event. The `on_*` methods, which the shell calls, combine
//! several of them in Kafka's order.
//!
//! A step emits its event *before* the append or checkpoint that it describes, and *after* the truncation. A process
//! that is killed in between leaves a log shorter than its trace, as a crash that lost a suffix does, and never a
//! longer one.

mod consumer;
mod delete;
mod fetch;
mod follower;
mod invariants;
mod isr;
mod leader;
mod role;
mod stable;
mod start;
mod transactions;
mod types;

#[cfg(test)]
mod tests;

pub use consumer::{ConsumerFetch, ConsumerFetchResult};
pub use isr::IsrProposalError;
pub use stable::ReadCommitted;
pub use transactions::{Permit, Verification};
pub use types::{IncomingFetch, LeaderResponse, OutgoingFetch, Produced, Recovered, ReplicaFetchResult};

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_trace::{ErrorCode, FetchAnswer, FetchEffect, NodeId, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use crate::{AcceptedIsr, BrokerStatus, Effects, Millis, PartitionDelta, Rules, Token};
use isr::AlterInFlight;
use leader::Waiting;
use role::LeaderState;
use stable::UnreplicatedTxn;
use transactions::VerificationGuards;

/// A replica of a partition. It has no role until it receives metadata.
#[derive(Clone, Debug)]
pub struct Partition {
    tp: TopicPartition,
    node: NodeId,
    rules: Rules,

    log_start: i64,
    log_end: i64,
    high_watermark: i64,
    epochs: EpochCache,
    producers: ProducerStates,
    /// Producers with lower ids are from before a reset.
    first_producer_id: i64,
    /// The latest transactions with a marker, in the order of their markers.
    unreplicated: VecDeque<UnreplicatedTxn>,

    /// The last applied metadata offset; none after a start.
    applied: Option<i64>,
    leader: Option<NodeId>,
    leader_epoch: i32,
    /// The committed ISR and its epoch: from metadata, or earlier from an AlterPartition response.
    isr: Vec<NodeId>,
    partition_epoch: i32,
    replicas: Vec<NodeId>,
    /// The partition was reassigned away from this broker, or deleted: the log is gone.
    removed: bool,
    min_isr: i32,
    brokers: Arc<BTreeMap<NodeId, BrokerStatus>>,

    /// State that only a leader has.
    leading: Option<LeaderState>,
    /// The questions to transaction coordinators in this leader epoch.
    guards: VerificationGuards,
    /// Unanswered produce requests with acks=all, by end offset.
    waiting: VecDeque<Waiting>,
    /// The AlterPartition request in flight. It may outlive the leadership that sent it.
    alter: Option<AlterInFlight>,
    /// A proposed ISR that the controller may have accepted: it counts together with the committed one (KIP-497).
    pending: Option<Vec<NodeId>>,
    /// The newest valid fetch of each follower, until it is answered. It may outlive the leadership too.
    parked: Vec<IncomingFetch>,
    /// On a follower: it has accepted a response, with or without records, from the leader of this leader epoch.
    in_step: bool,
    /// How long a caught-up replica outside the ISR holds the high watermark back (`Partition.maybeIncrementLeaderHW`).
    /// None: not at all.
    replica_lag: Option<Millis>,
}

impl Partition {
    /// A replica as recovery found it. The high watermark is clamped to the log.
    pub fn new(tp: TopicPartition, node: NodeId, recovered: Recovered, rules: Rules) -> Partition {
        let Recovered { log_start, log_end, high_watermark, epochs, producers } = recovered;
        let log_end = log_end.max(log_start);
        Partition {
            tp,
            node,
            rules,
            log_start,
            log_end,
            high_watermark: high_watermark.clamp(log_start, log_end),
            epochs,
            producers,
            first_producer_id: 0,
            unreplicated: VecDeque::new(),
            applied: None,
            leader: None,
            leader_epoch: -1,
            isr: Vec::new(),
            partition_epoch: -1,
            replicas: Vec::new(),
            removed: false,
            min_isr: 1,
            brokers: Arc::new(BTreeMap::new()),
            leading: None,
            guards: VerificationGuards::default(),
            waiting: VecDeque::new(),
            alter: None,
            pending: None,
            parked: Vec::new(),
            in_step: false,
            replica_lag: None,
        }
    }

    /// Sets the lowest producer id that this cluster gives out. Producers with lower ids have outlived a reset, and may
    /// go on in an empty log with any sequence number.
    #[must_use]
    pub fn with_first_producer_id(self, first_producer_id: i64) -> Partition {
        Partition { first_producer_id, ..self }
    }

    /// Like [`Partition::with_first_producer_id`], for producers that have outlived an earlier topic of the same name.
    #[doc(hidden)]
    pub fn set_first_producer_id(&mut self, first_producer_id: i64) {
        self.first_producer_id = first_producer_id;
    }

    /// The partition's topic and index.
    pub fn tp(&self) -> TopicPartition {
        self.tp
    }

    /// The offset of the first record.
    pub fn log_start(&self) -> i64 {
        self.log_start
    }

    /// The offset after the last record (Kafka's LEO).
    pub fn log_end(&self) -> i64 {
        self.log_end
    }

    /// Records below it are committed. A leader's only grows; a follower's may go back.
    pub fn high_watermark(&self) -> i64 {
        self.high_watermark
    }

    /// The last applied metadata offset.
    pub fn applied(&self) -> Option<i64> {
        self.applied
    }

    /// The leader, as far as this replica knows.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// The leader's epoch, -1 before the first metadata.
    pub fn leader_epoch(&self) -> i32 {
        self.leader_epoch
    }

    /// Whether this replica leads.
    pub fn is_leader(&self) -> bool {
        self.leading.is_some()
    }

    /// The committed in-sync replicas, ascending.
    pub fn isr(&self) -> &[NodeId] {
        &self.isr
    }

    /// The epoch of the committed ISR, -1 before the first metadata.
    pub fn partition_epoch(&self) -> i32 {
        self.partition_epoch
    }

    /// The assignment.
    pub fn replicas(&self) -> &[NodeId] {
        &self.replicas
    }

    /// Whether metadata has taken the partition from this broker. The machine has then done its last step, and its log
    /// is deleted.
    pub fn is_removed(&self) -> bool {
        self.removed
    }

    /// The start offset of each leader epoch.
    pub fn epochs(&self) -> &EpochCache {
        &self.epochs
    }

    /// For OffsetForLeaderEpoch: the largest epoch that is at most `epoch`, and its end offset. None if this log does
    /// not have it.
    pub fn end_of_epoch(&self, epoch: i32) -> Option<(i32, i64)> {
        self.epochs.end_for(epoch, self.log_end)
    }

    /// The last batches of idempotent producers.
    pub fn producers(&self) -> &ProducerStates {
        &self.producers
    }

    /// The number of produce requests that wait for an answer.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Whether an AlterPartition request is in flight.
    pub fn alter_in_flight(&self) -> bool {
        self.alter.is_some()
    }

    /// Lets replicas outside the ISR that were caught up within this time hold the high watermark back, so that they
    /// can join (replica.lag.time.max.ms). [`Partition::on_tick`] sets it too.
    pub fn set_replica_lag(&mut self, lag: Millis) {
        self.replica_lag = Some(lag);
    }

    /// [`Partition::apply`] and its consequences.
    pub fn on_metadata(&mut self, now: Millis, delta: &PartitionDelta, fx: &mut Effects) -> bool {
        let applied = self.apply(now, delta, fx);
        if applied {
            self.settle(fx);
        }
        applied
    }

    /// [`Partition::produce`] and its consequences. With acks=all and no other replica to wait for, the effects already
    /// include the answer.
    pub fn on_produce(
        &mut self,
        now: Millis,
        token: Token,
        acks: i16,
        batch: &BatchHeader,
        fx: &mut Effects,
    ) -> Result<Produced, ResponseError> {
        self.on_produce_with(now, token, acks, batch, None, fx)
    }

    /// [`Partition::receive`] and the consequences of a valid fetch: the follower may join the ISR, the high watermark
    /// may move.
    pub fn on_replica_fetch(&mut self, now: Millis, fetch: &IncomingFetch, fx: &mut Effects) -> FetchAnswer {
        let response = self.receive(now, fetch, fx);
        if response == FetchAnswer::Ok {
            self.expand_with(now, fetch.follower, fx);
            self.settle(fx);
        }
        response
    }

    /// [`Partition::fetched`] and its consequences: a follower's log starts no earlier than its leader's
    /// (`ReplicaFetcherThread.processPartitionData`).
    pub fn on_fetched(
        &mut self,
        request: &OutgoingFetch,
        from: NodeId,
        response: &LeaderResponse<'_>,
        fx: &mut Effects,
    ) -> FetchEffect {
        let effect = self.fetched(request, from, response, fx);
        if effect == FetchEffect::Appended {
            self.advance_log_start(response.log_start, fx);
        }
        effect
    }

    /// [`Partition::learn_isr`] and its consequences.
    pub fn on_isr_response(&mut self, now: Millis, response: Result<AcceptedIsr, ErrorCode>, fx: &mut Effects) -> bool {
        let learned = self.learn_isr(now, response, fx);
        if learned {
            self.settle(fx);
        }
        learned
    }

    /// Called every half of replica.lag.time.max.ms, as in Kafka. Proposes to drop lagging members from the ISR, and
    /// lets the high watermark pass replicas outside it that no longer hold it back.
    pub fn on_tick(&mut self, now: Millis, replica_lag: Millis, fx: &mut Effects) {
        self.replica_lag = Some(replica_lag);
        self.touch(now);
        let lagging = self.lagging(now, replica_lag);
        if !lagging.is_empty() {
            let rest = self.isr.iter().copied().filter(|id| !lagging.contains(id)).collect();
            // Refused only while another change is in progress; the next tick tries again.
            let _ = self.propose_isr(now, rest, fx);
        }
        self.settle(fx);
    }

    /// Whether the passing of time alone can give [`Partition::on_tick`] something to do.
    pub fn needs_tick(&self) -> bool {
        self.leading.as_ref().is_some_and(|leading| {
            let behind = |id: NodeId, end| self.isr.contains(&id) && end != Some(self.log_end);
            self.high_watermark < self.log_end || leading.remotes.iter().any(|r| behind(r.id, r.log_end))
        })
    }

    /// Moves the high watermark as far as possible, and answers every produce request that waited for it.
    pub fn settle(&mut self, fx: &mut Effects) {
        self.advance_high_watermark(fx);
        while self.ack(fx) {}
    }

    /// A leader's clock is the latest time passed to any step.
    fn touch(&mut self, now: Millis) {
        if let Some(leading) = &mut self.leading {
            leading.now = leading.now.max(now);
        }
    }

    fn effective_min_isr(&self) -> usize {
        // min.insync.replicas is capped by the replication factor (Partition.effectiveMinIsr).
        usize::try_from(self.min_isr).unwrap_or(0).min(self.replicas.len())
    }
}
