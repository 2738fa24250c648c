//! The replicas of this broker.
//!
//! One lock guards a partition's state machine, its log and the requests that wait for it. A step of the machine and
//! its [`effects`] run under that lock, so no other thread sees a state that the log or the trace does not have yet.
//!
//! Slow work runs outside the lock: background flushes, compaction and the removal of files. Work for other layers,
//! such as a request to the controller, goes into the [`outbox`], so a replica does not call those layers while it
//! holds the lock.

mod acks;
mod cleaner;
mod compact;
mod effects;
mod flush;
mod followers;
mod following;
mod invariants;
mod logs;
mod maintenance;
mod memory;
mod outbox;
mod own;
mod reading;
mod replicas;
mod settings;
mod store;
#[cfg(test)]
mod tests;
mod throttle;
mod transactions;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bellwether_core::{
    AcceptedIsr, BatchSender, CompactionPolicy, Effects, Millis, Partition, PartitionDelta, Produced, Retention, Token,
};
use bellwether_env::{random, task};
use bellwether_log::{Log, Removal};
use bellwether_sync::Notifiers;
use bellwether_trace::{EpochStart, ErrorCode, NodeId, RecoveredLog, TopicPartition};
use bellwether_wire::{Batch, ResponseError};
use parking_lot::{Mutex, MutexGuard};

use crate::runtime::Runtime;

pub(crate) use acks::{NOWHERE, Open, Placed, ProduceCall, Refused, WaitingProduce, plain};
use effects::Offline;
use flush::Flush;
use followers::WaitingFetches;
pub(crate) use followers::{Due, FollowerFetch, Responded, Watch};
use memory::{Claim, Claims};
pub(crate) use outbox::{Inboxes, IsrRequest, Outbox, Outgoing};
pub(crate) use reading::Shared;
pub(crate) use replicas::Replicas;
pub(crate) use settings::TopicSettings;
pub use store::erase_logs;
pub(crate) use store::{
    METADATA_NAME, NODE_FOLDER, Store, check_cluster_folder, new_cluster_id, owner, replace, with_repair,
};
use throttle::Throttled;
pub(crate) use throttle::{Throttle, Throttles};

/// The topic that stores groups and offsets.
pub(crate) const OFFSETS_TOPIC: &str = "__consumer_offsets";
/// The topic that stores transactions.
pub(crate) const TRANSACTIONS_TOPIC: &str = "__transaction_state";
/// The topic of the share coordinators.
pub(crate) const SHARES_TOPIC: &str = "__share_group_state";
/// Kafka's internal topics (`Topic.INTERNAL_TOPICS`): only coordinators write to them.
pub(crate) const INTERNAL_TOPICS: [&str; 3] = [OFFSETS_TOPIC, SHARES_TOPIC, TRANSACTIONS_TOPIC];

pub(crate) struct Replica {
    pub(crate) tp: TopicPartition,
    pub(crate) topic: Arc<str>,
    runtime: Arc<Runtime>,
    outbox: Arc<Outbox>,
    claims: Arc<Claims>,
    settings: Mutex<Arc<TopicSettings>>,
    /// The log is being cleaned.
    cleaning: AtomicBool,
    /// The number of truncations and closes. A cleaner run stops when it sees this number change.
    cuts: AtomicU64,
    /// The partition epoch in which a reassignment added this replica, if this process created the log for it.
    added_in: OnceLock<i32>,
    inner: Mutex<Inner>,
}

struct Inner {
    partition: Partition,
    log: Log,
    /// The log's share of the memory limit, if the log is in memory.
    claim: Option<Claim>,
    flush: Flush,
    retention: Retention,
    compaction: CompactionPolicy,
    throttled: Throttled,
    /// As a follower, this replica has every record that its leader has reported as committed.
    caught_up: bool,
    /// The first expired tombstone and markers that the last cleaner run has kept for other replicas.
    withheld: Removal,
    /// Cleaning failed, and is not retried while this broker runs.
    uncleanable: bool,
    /// Number of records appended since the last flush, and the time of that flush.
    unflushed: u64,
    flushed_at: Millis,
    /// The replica has asked for the next tick.
    ticking: bool,
    /// The log end at a test's last jump in time, and the sum of all jumps in ms. Earlier records are that much older.
    aged: (i64, i64),
    /// By end offset: when retention first saw each of the last segments that have no timestamps.
    undated: BTreeMap<i64, i64>,
    /// A flush was requested and has not finished.
    flushing: bool,
    /// Once the replica is closed, the error for every request. Either the log has failed, and nothing is served until
    /// the next start, or the partition was deleted or has moved to other brokers.
    closed: Option<ResponseError>,
    /// The checkpointed offsets of a closed log.
    at_close: Option<(i64, Option<i64>)>,
    /// Follower fetches that wait for the log to grow.
    followers: WaitingFetches,
    /// Consumer fetches that wait for the high watermark to advance.
    consumers: Notifiers,
    /// DeleteRecords requests that wait for the low watermark to advance.
    deletions: Notifiers,
    waiting: BTreeMap<Token, (Arc<ProduceCall>, usize)>,
    fx: Effects,
}

static TOKENS: AtomicU64 = AtomicU64::new(1);

fn random() -> u128 {
    random::uuid().as_u128()
}

/// Returns a unique id for a waiting request.
pub(crate) fn token() -> Token {
    TOKENS.fetch_add(1, Ordering::Relaxed)
}

impl Replica {
    pub(crate) fn new(
        topic: Arc<str>,
        partition: Partition,
        (log, cleaned): (Log, Option<i64>),
        settings: Arc<TopicSettings>,
        runtime: Arc<Runtime>,
        outbox: Arc<Outbox>,
    ) -> Arc<Replica> {
        let mut partition = partition.with_cleaned(cleaned);
        partition.set_replica_lag(runtime.config.replica_lag_ms);
        let tp = partition.tp();
        settings.flush.announce(&outbox);
        let mut log = log;
        log.set_config(settings.log_of(random()));
        // After a crash of the process, the tail may still be only in the page cache.
        let unflushed = log.end_offset().saturating_sub(log.recovery_point()).max(0).unsigned_abs();
        let inner = Inner {
            partition,
            log,
            claim: settings.memory.map(|_| Claim::new(tp, runtime.node())),
            flush: settings.flush,
            retention: settings.retention,
            compaction: settings.compaction,
            throttled: settings.throttled(tp.partition),
            caught_up: false,
            withheld: Removal::UNLIMITED,
            uncleanable: false,
            unflushed,
            flushed_at: 0,
            ticking: false,
            aged: (0, 0),
            undated: BTreeMap::new(),
            flushing: false,
            closed: None,
            at_close: None,
            followers: WaitingFetches::new(tp),
            consumers: Notifiers::default(),
            deletions: Notifiers::default(),
            waiting: BTreeMap::new(),
            fx: Effects::default(),
        };
        let (settings, cleaning, cuts, inner) =
            (Mutex::new(settings), AtomicBool::new(false), AtomicU64::new(0), Mutex::new(inner));
        let claims = bellwether_env::memory::shared();
        Arc::new(Replica {
            tp,
            topic,
            runtime,
            outbox,
            claims,
            settings,
            cleaning,
            cuts,
            added_in: OnceLock::new(),
            inner,
        })
    }

    /// The recovered state, for the `start` event.
    pub(crate) fn recovered(&self) -> RecoveredLog {
        let inner = self.lock();
        RecoveredLog {
            tp: self.tp,
            log_start: inner.partition.log_start(),
            log_end: inner.partition.log_end(),
            high_watermark: inner.partition.high_watermark(),
            epochs: inner
                .partition
                .epochs()
                .entries()
                .iter()
                .map(|&(epoch, start)| EpochStart { epoch, start })
                .collect(),
        }
    }

    /// Applies the partition's state from the metadata log. Returns true if this broker has lost the replica: the log
    /// is deleted, and nothing is served from then on.
    #[must_use]
    pub(crate) fn apply(self: &Arc<Self>, now: Millis, delta: &PartitionDelta) -> bool {
        let inner = &mut *self.lock();
        if let Some(closed) = inner.closed {
            // The log has failed, but this broker still leads, or is in the ISR. Either the report has not arrived, or
            // there was no other broker to elect. Report it again.
            if closed == ResponseError::KafkaStorageError
                && delta.state.isr.contains(&self.runtime.node())
                && inner.at_close.is_none()
            {
                self.outbox.replication(Outgoing::Failed(self.tp));
            }
            return false;
        }
        inner.partition.on_metadata(now, delta, &mut inner.fx);
        let removed = self.carry_out_and_close_if_removed(inner);
        // A follower may have become eligible for the ISR.
        inner.followers.flag();
        removed
    }

    /// Deletes a log from before a removal that this broker has missed. Returns true if the log is deleted, and nothing
    /// is served from then on. A log that has failed stays, since it serves nothing until the next start.
    #[must_use]
    fn discard(self: &Arc<Self>) -> bool {
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return false;
        }
        inner.partition.on_missed_removal(&mut inner.fx);
        self.carry_out_and_close_if_removed(inner)
    }

    /// Carries out a step that may have removed the replica. Returns whether it has.
    fn carry_out_and_close_if_removed(self: &Arc<Self>, inner: &mut Inner) -> bool {
        let removed = self.carry_out(inner, &[]).is_ok() && inner.partition.is_removed();
        if removed {
            inner.closed = Some(ResponseError::NotLeaderOrFollower);
        }
        removed
    }

    /// Deletes the log of a deleted topic, and stops serving. Returns false if the log could not be deleted.
    pub(crate) fn delete(self: &Arc<Self>) -> bool {
        let inner = &mut *self.lock();
        inner.partition.on_deleted(&mut inner.fx);
        let done = self.carry_out(inner, &[]).is_ok();
        inner.closed = Some(ResponseError::UnknownTopicOrPartition);
        done
    }

    /// Appends a producer's batch, already validated for the topic. Returns `None` if the batch waits for replication:
    /// its outcome then goes to `slot` of `call`.
    pub(crate) fn produce(
        self: &Arc<Self>,
        now: Millis,
        acks: i16,
        batch: Batch,
        sender: BatchSender<'_>,
        call: &Arc<ProduceCall>,
        slot: usize,
    ) -> Option<Result<Placed, ResponseError>> {
        let inner = &mut *self.lock();
        if let Some(error) = inner.closed {
            return Some(Err(error));
        }
        let token = token();
        let produced = inner.partition.on_produce(now, token, acks, &batch.header, sender, &mut inner.fx);
        let log_start = inner.partition.log_start();
        let placed = |p: &Produced| {
            // Like Kafka, responds to a duplicate with its timestamp whatever the timestamp type (UnifiedLog.append).
            let stamped = p.duplicate || batch.header.is_log_append_time();
            Placed { base_offset: p.base_offset, log_start, append_time: if stamped { p.timestamp } else { -1 } }
        };
        let waiting = matches!(&produced, Ok(p) if p.waiting);
        if waiting && let Ok(produced) = &produced {
            // Register the request before carrying out the effects, which may already acknowledge it.
            call.expect(slot, Open { token, replica: self.clone(), placed: placed(produced) });
            inner.waiting.insert(token, (call.clone(), slot));
        }
        match (self.carry_out(inner, std::slice::from_ref(&batch)), produced) {
            (_, Ok(_)) if waiting => None,
            (Err(Offline), Ok(_)) => Some(Err(ResponseError::KafkaStorageError)),
            (Ok(()), Ok(produced)) => Some(Ok(placed(&produced))),
            (_, Err(error)) => Some(Err(error)),
        }
    }

    /// Whether the log has failed.
    pub(crate) fn has_failed(&self) -> bool {
        self.lock_to_look().closed == Some(ResponseError::KafkaStorageError)
    }

    /// The partition's name, as in `orders-0`.
    pub(crate) fn name(&self) -> String {
        format!("{}-{}", self.topic, self.tp.partition)
    }

    /// Times out a waiting produce request.
    pub(crate) fn expire(self: &Arc<Self>, token: Token) {
        let inner = &mut *self.lock();
        if inner.closed.is_none() {
            inner.partition.expire(token, &mut inner.fx);
            let _ = self.carry_out(inner, &[]);
        }
    }

    /// Periodic work of a leader: removes lagging replicas from the ISR.
    pub(crate) fn tick(self: &Arc<Self>, now: Millis, replica_lag: Millis) {
        let inner = &mut *self.lock();
        inner.ticking = false;
        if inner.closed.is_none() {
            inner.partition.on_tick(now, replica_lag, &mut inner.fx);
            let _ = self.carry_out(inner, &[]);
        }
    }

    /// Takes a follower whose log has failed out of the ISR, if this replica leads in this epoch.
    pub(crate) fn drop_failed_follower(self: &Arc<Self>, now: Millis, leader_epoch: i32, follower: NodeId) {
        let inner = &mut *self.lock();
        if inner.check_leader(leader_epoch).is_ok() {
            inner.partition.on_failed_follower(now, follower, &mut inner.fx);
            let _ = self.carry_out(inner, &[]);
        }
    }

    /// Handles the controller's response to a proposed ISR.
    pub(crate) fn learn_isr(self: &Arc<Self>, now: Millis, outcome: Result<AcceptedIsr, ErrorCode>) {
        let inner = &mut *self.lock();
        if inner.closed.is_none() {
            inner.partition.on_isr_response(now, outcome, &mut inner.fx);
            let _ = self.carry_out(inner, &[]);
            // With no proposal in flight, the next follower may join the ISR.
            inner.followers.flag();
        }
    }

    /// Queries the state machine and the log. With `only_leader`, fails unless this replica leads. Returns errors as
    /// clients see them.
    pub(crate) fn ask<T>(
        &self,
        leader_epoch: i32,
        only_leader: bool,
        question: impl FnOnce(&Partition, &Log) -> Result<T, ResponseError>,
    ) -> Result<T, ResponseError> {
        let inner = self.lock_to_look();
        if let Some(error) = inner.closed {
            return Err(error);
        }
        match only_leader {
            true => inner.partition.check_client(leader_epoch)?,
            false => inner.partition.check_epoch(leader_epoch)?,
        }
        question(&inner.partition, &inner.log)
    }

    /// Takes the lock in order to change the replica, and marks the checkpoints as outdated.
    fn lock(&self) -> MutexGuard<'_, Inner> {
        let inner = self.lock_to_look();
        // Read the flag before writing it, so that busy threads do not contend for its cache line.
        if !self.outbox.touched.load(Ordering::SeqCst) {
            self.outbox.touched.store(true, Ordering::SeqCst);
        }
        inner
    }

    /// Takes the lock for something that changes no checkpoint. A flush may hold the lock for long, so after 1 ms the
    /// waiting task hands its thread's other tasks to another thread.
    fn lock_to_look(&self) -> MutexGuard<'_, Inner> {
        let soon = self.inner.try_lock_for(Duration::from_millis(1));
        soon.unwrap_or_else(|| task::block_in_place(|| self.inner.lock()))
    }
}

impl Inner {
    fn check_leader(&self, leader_epoch: i32) -> Result<(), ResponseError> {
        if let Some(error) = self.closed {
            return Err(error);
        }
        self.partition.check_client(leader_epoch)
    }
}
