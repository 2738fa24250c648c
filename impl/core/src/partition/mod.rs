//! One replica of one partition: its role, ISR, high watermark and pending requests.
//!
//! A partition is a log with a copy on each of several brokers. The **leader** takes records from producers, and the
//! **followers** copy them by fetching. The replicas elect nobody: the controller chooses the leader, numbers each
//! leadership with a **leader epoch**, and keeps the set of **in-sync replicas** (ISR). A record is **committed** once
//! every member of the ISR has it, and the **high watermark** is the end of the committed records. The aim of the
//! protocol is that every member of the ISR has every committed record, so that the controller may elect any of them.
//!
//! # States
//!
//! Metadata from the controller decides the role ([`Partition::apply`]).
//!
//! | state | how the replica gets there | what it does |
//! |---|---|---|
//! | no metadata | the broker has started | refuses all requests with NOT_LEADER_OR_FOLLOWER |
//! | follower | metadata names another leader, or none | fetches from the leader, if there is one |
//! | follower, in step | it has accepted records or an empty response in this epoch | also serves consumers (KIP-392) |
//! | leader | metadata names this broker | appends, moves the high watermark, proposes ISR changes |
//! | removed | the partition is reassigned or deleted | nothing: its log is deleted |
//!
//! # The normal path
//!
//! 1. A producer sends a batch. The leader checks its sequence numbers, gives it offsets and the leader epoch, and
//!    appends it ([`Partition::produce`]). With acks=all, the request waits.
//! 2. A follower fetches from the end of its own log ([`Partition::fetch`]). The leader checks the fetch
//!    ([`Partition::receive`]) and sends the batch ([`Partition::respond`]), and the follower appends it
//!    ([`Partition::fetched`]).
//! 3. The follower's next fetch has a higher offset. That offset is its only acknowledgement: it says that the follower
//!    has everything below.
//! 4. When all members of the ISR have fetched past the batch, the leader raises the high watermark
//!    ([`Partition::advance_high_watermark`]) and responds to the producer ([`Partition::ack`]). Consumers may then
//!    read the batch ([`Partition::read`]). Followers learn the high watermark from their fetch responses, so theirs
//!    lags.
//!
//! A follower that has not caught up for replica.lag.time.max.ms would block all commits, so the leader asks the
//! controller to remove it from the ISR ([`Partition::propose_isr`]). The leader asks to add it again once it has
//! caught up.
//!
//! # What can go wrong
//!
//! `specs/replication.md`, `specs/acks.md` and `specs/transactions.md` have all the rules, each with the failure that
//! it prevents.
//!
//! - **A deposed leader does not know it.** It still accepts records. But its followers turn to the new leader, and the
//!   controller refuses to shrink its ISR, so its high watermark stops. Fetches and their responses count only within
//!   one leader epoch (`fetch.leader-epoch`, `fetch.response-epoch`, `fetch.records-epoch`).
//! - **Logs diverge after an election.** A follower may have uncommitted records that the new leader lacks. Each fetch
//!   names the last epoch in the follower's log, and the leader replies with the point of divergence
//!   (`truncate.by-epoch`, `truncate.common-epoch`, `truncate.same-leader`). Truncating to the high watermark instead
//!   would lose committed records, because a follower's high watermark lags (KIP-101).
//! - **The leader overestimates a follower.** A fetch offset proves nothing if the follower's log diverges
//!   (`fetch.diverging-no-update`), if the follower has crashed since (`fetch.broker-epoch`), or if the fetch is from
//!   an earlier leader epoch (`leader.forgets-followers`).
//! - **A response arrives late.** The follower's log may have changed since the request. The follower drops the
//!   response unless it would send the same request again (`fetch.response-offset`, `fetch.response-last-epoch`).
//! - **Leader and controller disagree about the ISR.** While a proposal is in flight, the controller may elect from the
//!   old ISR or from the new one. So the leader waits for the members of both (`high-watermark.maximal-isr`).
//! - **A replica joins the ISR too early.** It must have every committed record. A new leader's high watermark may lag,
//!   so the replica must also reach the start of the leader's epoch (`isr.expand-high-watermark`,
//!   `isr.expand-epoch-start`).
//! - **The ISR shrinks too far.** Below min.insync.replicas the leader refuses acks=all (`acks.min-isr`) and commits
//!   nothing (`high-watermark.min-isr`).
//! - **A producer retries.** The leader recognises the last five batches of each idempotent producer, and refuses gaps
//!   (`idempotence.window`, `idempotence.sequence`). See [`ProducerStates`].
//! - **A transactional record arrives after its marker.** It would open a transaction that nobody ends. So the leader
//!   verifies the transaction with its coordinator before the first record (`txn.verify-first`, `txn.verify-guard`).
//!   Consumers with `read_committed` stop at the first open transaction (`txn.read-stable`).
//!
//! # What the shell does
//!
//! [`Partition`] sees offsets, epochs and batch headers, never records. The shell owns the log, reads and writes the
//! bytes, sends the requests, and times out those that wait.
//!
//! Each method that is named after a trace event is one atomic action of the `replication` model, and emits that event.
//! The `on_*` methods combine several actions in Kafka's order. For example, [`Partition::on_replica_fetch`] receives a
//! fetch, proposes an ISR, raises the high watermark and responds to producers.
//!
//! A step emits its event *before* the append or checkpoint that it describes, and *after* the truncation. A process
//! that is killed in between leaves a log shorter than its trace, as a crash that loses a suffix does, and never a
//! longer one.
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `role.rs` | metadata, changes of role, and what a leader knows of its followers |
//! | `leader.rs` | produce requests, acknowledgements and the high watermark |
//! | `fetch.rs`, `follower.rs` | the leader's and the follower's side of a fetch |
//! | `isr.rs` | ISR proposals, the controller's responses, and which replicas it could elect |
//! | `consumer.rs`, `stable.rs` | consumers' fetches, and the last stable offset |
//! | `transactions.rs` | verification of transactions, and markers |
//! | `cleaning.rs` | how far the log cleaner may go, and which tombstones and markers it may remove |
//! | `start.rs`, `delete.rs` | the log start offset, and the deletion of the topic |
//! | `types.rs`, `invariants.rs` | inputs and outputs, and what holds between steps |

mod cleaning;
mod consumer;
mod delete;
mod fetch;
mod first_batches;
mod follower;
mod invariants;
mod isr;
mod leader;
mod lost_epochs;
mod role;
mod stable;
mod start;
mod transactions;
mod types;

#[cfg(test)]
mod tests;

pub use cleaning::{CleanBound, CleanReport};
pub use consumer::{ConsumerFetch, ConsumerFetchResult};
pub use first_batches::{BatchSender, RefusedFirstBatches, is_first_batch};
pub use isr::IsrProposalError;
pub use lost_epochs::LostEpochs;
pub use stable::ReadCommitted;
pub use transactions::{Permit, Verification};
pub use types::{IncomingFetch, LeaderResponse, OutgoingFetch, Produced, Recovered, ReplicaFetchResult};

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_trace::{ErrorCode, FetchEffect, FetchResult, NodeId, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use crate::{AcceptedIsr, BrokerStatus, Effects, Millis, PartitionDelta, Rules, Token};
use cleaning::Cleaning;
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
    /// The transactions whose marker may not be committed yet, in the order of their markers.
    unreplicated: VecDeque<UnreplicatedTxn>,
    cleaning: Cleaning,

    /// The last applied metadata offset; none after a start.
    applied: Option<i64>,
    /// The partition epoch in that metadata. A leader may know a later one.
    applied_epoch: i32,
    /// For a leader: the first of the consecutive leader epochs in which it has led.
    leads_since: i32,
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
    /// The open verifications of transactions in this leader epoch.
    guards: VerificationGuards,
    /// The produce requests with acks=all that wait for their response, by end offset.
    waiting: VecDeque<Waiting>,
    /// The AlterPartition request in flight. It may outlive the leadership that sent it.
    alter: Option<AlterInFlight>,
    /// A proposed ISR that the controller may have accepted: it counts together with the committed one (KIP-497).
    pending: Option<Vec<NodeId>>,
    /// The newest valid fetch of each follower, until it gets its response. Like `alter`, it may outlive the
    /// leadership.
    parked: Vec<IncomingFetch>,
    /// Whether this follower has accepted a response, with or without records, from the leader of the current epoch.
    /// Its log is then known to be a prefix of the leader's.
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
            unreplicated: VecDeque::new(),
            cleaning: Cleaning::default(),
            applied: None,
            applied_epoch: -1,
            leads_since: -1,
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

    /// Records below this offset are committed. A leader's high watermark only rises; a follower's may go back.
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

    /// The number of produce requests that wait for a response.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Whether an AlterPartition request is in flight.
    pub fn alter_in_flight(&self) -> bool {
        self.alter.is_some()
    }

    /// Sets replica.lag.time.max.ms. The high watermark waits for a replica outside the ISR that was caught up within
    /// this time, so that the replica can join. [`Partition::on_tick`] sets the value too.
    pub fn set_replica_lag(&mut self, lag: Millis) {
        self.replica_lag = Some(lag);
    }

    /// [`Partition::apply`], followed by [`Partition::settle`]: a new ISR may let the high watermark move, and a
    /// new assignment the removal bound.
    pub fn on_metadata(&mut self, now: Millis, delta: &PartitionDelta, fx: &mut Effects) -> bool {
        let applied = self.apply(now, delta, fx);
        if applied {
            self.settle(fx);
            self.settle_cleaning(fx);
        }
        applied
    }

    /// [`Partition::produce`], followed by [`Partition::settle`]. With acks=all and no other replica to wait for, the
    /// effects already include the response.
    pub fn on_produce(
        &mut self,
        now: Millis,
        token: Token,
        acks: i16,
        batch: &BatchHeader,
        sender: BatchSender<'_>,
        fx: &mut Effects,
    ) -> Result<Produced, ResponseError> {
        let produced = self.produce(now, token, acks, batch, sender, fx)?;
        self.settle(fx);
        Ok(produced)
    }

    /// [`Partition::receive`] and the consequences of a valid fetch: the follower may join the ISR, the high watermark
    /// may move.
    pub fn on_replica_fetch(&mut self, now: Millis, fetch: &IncomingFetch, fx: &mut Effects) -> FetchResult {
        let response = self.receive(now, fetch, fx);
        if response == FetchResult::Ok {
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

    /// [`Partition::learn_isr`], followed by [`Partition::settle`]: a smaller ISR may let the high watermark move.
    pub fn on_isr_response(&mut self, now: Millis, response: Result<AcceptedIsr, ErrorCode>, fx: &mut Effects) -> bool {
        let learned = self.learn_isr(now, response, fx);
        if learned {
            self.settle(fx);
        }
        learned
    }

    /// Called every half of replica.lag.time.max.ms, as in Kafka. Proposes to drop lagging members from the ISR, and
    /// stops holding the high watermark back for lagging replicas outside the ISR.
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

    /// Proposes to remove a follower from the ISR without waiting until it lags, because its log has failed.
    pub fn on_failed_follower(&mut self, now: Millis, follower: NodeId, fx: &mut Effects) {
        let Some(remote) = self.leading.as_mut().and_then(|leading| leading.remote_mut(follower)) else { return };
        // Otherwise the high watermark would wait for it even outside the ISR.
        (remote.caught_up, remote.last_fetch) = (None, None);
        self.parked.retain(|fetch| fetch.follower != follower);
        let rest = self.isr.iter().copied().filter(|id| *id != follower).collect();
        // The follower repeats its report for as long as it is in the ISR.
        let _ = self.propose_isr(now, rest, fx);
    }

    /// Whether the passing of time alone can give [`Partition::on_tick`] something to do.
    pub fn needs_tick(&self) -> bool {
        self.leading.as_ref().is_some_and(|leading| {
            let behind = |id: NodeId, end| self.isr.contains(&id) && end != Some(self.log_end);
            self.high_watermark < self.log_end || leading.remotes.iter().any(|r| behind(r.id, r.log_end))
        })
    }

    /// Moves the high watermark as far as possible, and responds to every produce request that waited for it.
    pub fn settle(&mut self, fx: &mut Effects) {
        self.advance_high_watermark(fx);
        while self.ack(fx) {}
    }

    /// Advances a leader's clock, which is the latest time passed to any step.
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
