//! The limit on records in memory. Only producers are refused. Followers, coordinators and the controller can always
//! write, so that replication, commits and deletions continue.
//!
//! Followers copy a record after it was admitted, perhaps much later. So a leader claims memory for all replicas of its
//! partition, and the limit applies both to these claims and to what the logs really hold.
//!
//! Under a limit on the address space, an allocation that fails ends the process. Code, threads and topics take their
//! share of that limit too, so producers are also refused when little of it is left, whatever has used it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bellwether_core::{Partition, Retention};
use bellwether_env::memory::{self, Capacity};
use bellwether_env::time;
use bellwether_log::{Log, ProducerCheck};
use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::batch::NotAdmitted;
use bellwether_wire::{Batch, ResponseError};
use parking_lot::Mutex;
use tokio::sync::mpsc;

use super::{Replica, plain};
use crate::config::Config;

const CONFIG: &str = "bellwether.memory.max.bytes";
/// The default limit if the system does not report how much memory it has.
const FALLBACK: u64 = 4 << 30;
/// A segment of this size is worth freeing even if there is plenty of room.
const LARGE_SEGMENT: u64 = 1 << 20;
/// A growing claim is published in steps of this size, because all nodes share the lock.
const STEP: u64 = 64 << 10;

/// An eighth of the address space stays free for requests, responses and the cleaner, and at least this many bytes.
const LEAST_FREE: u64 = 32 << 20;
/// Each node may also start another thread, with a stack of 2 MiB and a large page of the allocator.
const FREE_PER_NODE: u64 = 6 << 20;

/// How long a producer waits for a node to free memory. A paused node never does.
const FREE_WITHIN: Duration = Duration::from_secs(5);
/// How often a waiting producer checks whether the other nodes have freed enough.
const RECHECK: Duration = Duration::from_millis(10);

/// The claims of all nodes in one process or simulation.
#[derive(Default)]
pub(super) struct Claims {
    /// Each partition's claim, with the node that made it. A partition has only one claim, so it is not counted twice
    /// while a deposed leader still believes that it leads.
    by_partition: Mutex<BTreeMap<TopicPartition, (NodeId, u64)>>,
    sum: AtomicU64,
    /// The bytes in use when the warning that the limit is reached was logged, or 0 if a new warning is due.
    warned_at: AtomicU64,
    /// Where to ask each node to free memory.
    nodes: Mutex<Vec<mpsc::UnboundedSender<Freed>>>,
}

/// A request to free memory. A node drops it when it has done what it can.
pub(super) type Freed = mpsc::Sender<()>;

/// How many bytes the logs in this process's memory may take.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct MemoryLimit(u64);

impl Claims {
    /// Adds a node that frees memory on request.
    pub(super) fn requests(&self) -> mpsc::UnboundedReceiver<Freed> {
        let (node, requests) = mpsc::unbounded_channel();
        let nodes = &mut *self.nodes.lock();
        nodes.retain(|node| !node.is_closed());
        nodes.push(node);
        requests
    }

    fn used(&self) -> u64 {
        memory::held().max(self.sum.load(Ordering::Relaxed))
    }

    /// Whether too little address space is left, once the followers have copied what was admitted.
    fn lack_address_space(&self) -> bool {
        let Some((limit, free)) = address_space().zip(memory::free_address_space()) else { return false };
        // A growing file maps up to twice its length.
        let for_followers = 2 * self.sum.load(Ordering::Relaxed).saturating_sub(memory::held());
        let nodes = self.nodes.lock().iter().filter(|node| !node.is_closed()).count() as u64;
        free.saturating_sub(for_followers) < (limit / 8).max(LEAST_FREE) + nodes * FREE_PER_NODE
    }
}

fn address_space() -> Option<u64> {
    memory::capacity()?.address_space
}

impl MemoryLimit {
    /// `None` if this node's logs are on a real disk, or in a simulation that sets no limit.
    pub(super) fn of(config: &Config) -> Option<MemoryLimit> {
        if config.log_dir.is_some() && !memory::holds_files() {
            return None;
        }
        config.text(CONFIG).parse().ok().map(MemoryLimit).or_else(|| memory::capacity().map(MemoryLimit::within))
    }

    /// The default limit. It leaves room for requests, responses and the cleaner. Records can take twice their size
    /// in address space.
    fn within(capacity: Capacity) -> MemoryLimit {
        let resident = capacity.resident.map_or(FALLBACK, |bytes| bytes / 2);
        MemoryLimit(capacity.address_space.map_or(resident, |bytes| resident.min(bytes / 4)))
    }

    /// The largest segment. Retention and compaction free only whole, inactive segments, and the cleaner copies one.
    pub(super) fn segment_bytes(self, retention: Retention) -> u64 {
        let retained = u64::try_from(retention.bytes).ok().filter(|_| retention.delete).unwrap_or(u64::MAX);
        // The copy must fit into the address space that stays free, even if the user has raised the limit.
        let fitting = address_space().map_or(u64::MAX, |bytes| bytes / 32);
        (self.0 / 8).min(retained).min(fitting).max(LARGE_SEGMENT)
    }

    /// Whether to end the active segment before the log start moves to `start`, so that deleted records can be freed.
    pub(super) fn ends_segment(self, claims: &Claims, log: &Log, start: i64) -> bool {
        // Do not go by the memory in use alone: for a partition's last replica it is low, because the other replicas
        // have just freed their copies.
        let is_worth_it =
            |size| size >= LARGE_SEGMENT.min(self.0 / 64) || claims.used() >= self.0 / 2 || claims.lack_address_space();
        log.segments().last().is_some_and(|active| active.base_offset < start && is_worth_it(active.size))
    }

    fn is_reached(self, claims: &Claims) -> bool {
        let used = claims.used();
        // Warn again only after usage has halved, so that memory that hovers at the limit does not flood the log.
        if used < claims.warned_at.load(Ordering::Relaxed) / 2 {
            claims.warned_at.store(0, Ordering::Relaxed);
        }
        used >= self.0 || claims.lack_address_space()
    }
}

impl Replica {
    /// Whether producers are refused at the moment.
    pub(crate) fn is_memory_full(&self, limit: Option<MemoryLimit>) -> bool {
        limit.is_some_and(|limit| limit.is_reached(&self.claims))
    }

    /// Makes all nodes apply retention and compact their logs now. Unlike Kafka with its disk, they cannot wait for the
    /// next periodic check.
    pub(crate) async fn free_memory(&self, limit: Option<MemoryLimit>) {
        let (freed, mut all_done) = mpsc::channel(1);
        self.claims.nodes.lock().retain(|node| node.send(freed.clone()).is_ok());
        drop(freed);
        let deadline = time::now() + FREE_WITHIN;
        while self.is_memory_full(limit) && time::now() < deadline {
            if time::timeout(RECHECK, all_done.recv()).await.is_ok() {
                return;
            }
        }
    }

    /// Refuses a producer's batch while the limit is reached. Clients retry KAFKA_STORAGE_ERROR until their delivery
    /// timeout, but report POLICY_VIOLATION immediately.
    pub(crate) fn check_memory(&self, limit: Option<MemoryLimit>, batch: Batch) -> Result<Batch, NotAdmitted> {
        let Some(MemoryLimit(bytes)) = limit.filter(|limit| limit.is_reached(&self.claims)) else { return Ok(batch) };
        // Do not refuse the retry of a batch that is already in the log: the producer would think that it failed.
        if matches!(self.lock().partition.producers().check(&batch.header), ProducerCheck::Duplicate { .. }) {
            return Ok(batch);
        }
        let (limit, setting) = match address_space().filter(|_| self.claims.lack_address_space()) {
            Some(bytes) => (format!("the end of its address space of {bytes} bytes"), "`ulimit -v` or `ulimit -d`"),
            None => (format!("its limit of {bytes} bytes"), CONFIG),
        };
        let message = format!(
            "the broker keeps records in memory, and has reached {limit}: delete topics or records, raise {setting}, \
             or use a data directory (--data-dir)"
        );
        let used = self.claims.used().max(1);
        if self.claims.warned_at.compare_exchange(0, used, Ordering::Relaxed, Ordering::Relaxed).is_ok() {
            tracing::warn!("producers get POLICY_VIOLATION: {message}");
        }
        Err(NotAdmitted { message, ..plain(ResponseError::PolicyViolation) })
    }
}

/// The memory that a replica claims for its partition while it leads.
pub(super) struct Claim {
    claims: Arc<Claims>,
    tp: TopicPartition,
    node: NodeId,
    /// The number of replicas if this replica leads, or else 0.
    copies: u64,
    /// The log's offsets and its size in bytes, as last seen.
    start: i64,
    end: i64,
    size: u64,
    published: u64,
}

impl Claim {
    pub(super) fn new(tp: TopicPartition, node: NodeId) -> Claim {
        Claim { claims: memory::shared(), tp, node, copies: 0, start: 0, end: 0, size: 0, published: 0 }
    }

    /// Updates the claim after a step of the partition. `input` has the step's batches.
    pub(super) fn follow(&mut self, partition: &Partition, log: &Log, input: &[Batch]) {
        let copies = if partition.is_leader() { partition.replicas().len() as u64 } else { 0 };
        if copies != self.copies || log.start_offset() != self.start || log.end_offset() < self.end {
            self.copies = copies;
            self.recount(log);
        } else if log.end_offset() > self.end {
            self.end = log.end_offset();
            self.size += input.iter().map(|batch| batch.bytes.len() as u64).sum::<u64>();
            if self.size * copies >= self.published + STEP {
                self.publish(self.size * copies);
            }
        }
    }

    /// Whether the claim has followed all changes of this replica.
    pub(super) fn keeps_invariant(&self, partition: &Partition, log: &Log) -> bool {
        let bytes = if partition.is_leader() { log.size() * partition.replicas().len() as u64 } else { 0 };
        (self.start, self.end) == (log.start_offset(), log.end_offset())
            && (self.published..self.published + STEP).contains(&bytes)
    }

    /// Measures the log again, after any change other than an append.
    pub(super) fn recount(&mut self, log: &Log) {
        (self.start, self.end, self.size) = (log.start_offset(), log.end_offset(), log.size());
        self.publish(self.size * self.copies);
    }

    fn publish(&mut self, bytes: u64) {
        if std::mem::replace(&mut self.published, bytes) == bytes {
            return;
        }
        let claims = &mut *self.claims.by_partition.lock();
        let before = match claims.get(&self.tp) {
            _ if bytes > 0 => claims.insert(self.tp, (self.node, bytes)),
            Some((node, _)) if *node == self.node => claims.remove(&self.tp),
            _ => None,
        };
        // Atomic addition wraps around, so this also subtracts.
        self.claims.sum.fetch_add(bytes.wrapping_sub(before.map_or(0, |(_, bytes)| bytes)), Ordering::Relaxed);
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        self.publish(0);
    }
}

#[cfg(test)]
mod tests {
    use bellwether_trace::TopicId;

    use super::*;

    #[test]
    fn the_default_is_half_of_the_memory_or_a_quarter_of_the_address_space() {
        let within = |resident, address_space| MemoryLimit::within(Capacity { resident, address_space }).0;
        assert_eq!(
            [within(Some(800), None), within(Some(800), Some(400)), within(Some(80), Some(400))],
            [400, 100, 40]
        );
        assert_eq!([within(None, None), within(None, Some(400))], [FALLBACK, 100]);
    }

    #[test]
    fn logs_on_a_real_disk_have_no_limit() {
        let mut config = Config::default();
        config.set(CONFIG, "7").unwrap();
        assert_eq!(MemoryLimit::of(&config), Some(MemoryLimit(7)));
        assert_eq!(MemoryLimit::of(&Config { log_dir: Some("data".into()), ..config }), None);
    }

    #[test]
    fn two_leaders_of_a_partition_have_one_claim() {
        let tp = TopicPartition { topic: TopicId(u128::MAX - 7), partition: 0 };
        let claimed = || memory::shared::<Claims>().by_partition.lock().get(&tp).copied();
        let [mut old, mut new] = [1, 2].map(|node| Claim::new(tp, node));
        old.publish(300);
        new.publish(330);
        drop(old);
        assert_eq!(claimed(), Some((2, 330)));
        drop(new);
        assert_eq!(claimed(), None);
    }
}
