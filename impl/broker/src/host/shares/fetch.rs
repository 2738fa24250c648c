//! A share fetch: reads the logs of its session's partitions, locks records for its member, and waits if there are
//! none.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::ConsumerFetch;
use bellwether_core::share::{Acquired, FetchLimit, LogBatch, LogRead, ShareEffect};
use bellwether_sync::Notifier;
use bellwether_trace::TopicPartition;
use bellwether_wire::{AbortedTransaction, BatchHeader, ResponseError};
use bytes::Bytes;
use parking_lot::Mutex;

use super::queue::State;
use super::{Queue, Shares};
use crate::replica::{Replica, Shared};

/// How often one attempt reads a partition in which it finds only aborted or deleted records. The limit matters because
/// the attempt holds the group's lock.
const READS: usize = 16;

/// What a member asks for.
#[derive(Clone, Copy)]
pub(crate) struct Wanted {
    pub(crate) limit: FetchLimit,
    pub(crate) min_bytes: usize,
    pub(crate) max_bytes: usize,
}

/// What a fetch gets from one partition.
#[derive(Default)]
pub(crate) struct Taken {
    pub(crate) acquired: Vec<Acquired>,
    /// The batches that have these records.
    pub(crate) records: Vec<Bytes>,
}

/// The handle through which a share group's steps wake a waiting fetch.
pub(super) struct Waiter {
    notifier: Arc<Notifier>,
    /// The fetch's partitions, each with the error from loading its state, if any.
    partitions: Mutex<BTreeMap<TopicPartition, Option<ResponseError>>>,
}

impl Waiter {
    pub(super) fn wake(&self, tp: TopicPartition, error: Option<ResponseError>) {
        if let Some(failure) = self.partitions.lock().get_mut(&tp) {
            // Java's consumer throws an exception for this error, so the fetch tries again instead.
            *failure = error.filter(|error| *error != ResponseError::CoordinatorNotAvailable).or(*failure);
            self.notifier.notify();
        }
    }
}

/// A fetch. It stops waiting when it is dropped.
pub(crate) struct ShareFetch {
    shares: Arc<Shares>,
    queue: Arc<Queue>,
    member: String,
    /// The partitions that the fetch may read, in the order in which it tries them.
    partitions: Vec<TopicPartition>,
    waiter: Option<Arc<Waiter>>,
    /// The replicas with which the fetch's notifier is registered.
    watched: BTreeMap<TopicPartition, Arc<Replica>>,
    /// The results so far. Partitions with neither records nor an error are left out.
    found: BTreeMap<TopicPartition, Result<Taken, ResponseError>>,
    /// The partitions that the member may not read, that do not exist, or whose state cannot be loaded.
    refused: BTreeMap<TopicPartition, ResponseError>,
}

impl ShareFetch {
    /// Updates the partitions of the member's session. `refusal` returns the error for a partition that the member may
    /// not read.
    pub(crate) fn new(
        shares: &Arc<Shares>,
        (queue, member): (Arc<Queue>, &str),
        (added, forgotten): (&[TopicPartition], &[TopicPartition]),
        mut refusal: impl FnMut(TopicPartition) -> Option<ResponseError>,
    ) -> ShareFetch {
        let mut partitions = queue.state.lock().leader.follow(member, added, forgotten);
        let mut refused = BTreeMap::new();
        partitions.retain(|tp| refusal(*tp).map(|error| refused.insert(*tp, error)).is_none());
        let (shares, member, (waiter, watched, found)) = (shares.clone(), member.to_owned(), Default::default());
        ShareFetch { shares, queue, member, partitions, waiter, watched, found, refused }
    }

    /// The number of partitions that the fetch may read.
    pub(crate) fn partitions(&self) -> usize {
        self.partitions.len()
    }

    /// The notifier to wait on. From now on, each attempt registers it, so that it fires when another attempt may
    /// succeed.
    pub(crate) fn notifier(&mut self) -> Arc<Notifier> {
        let waiter = self.waiter.get_or_insert_with(|| {
            let mut partitions = BTreeMap::new();
            partitions.extend(self.partitions.iter().map(|tp| (*tp, None)));
            let waiter = Arc::new(Waiter { notifier: Arc::new(Notifier::new()), partitions: Mutex::new(partitions) });
            self.queue.state.lock().fetching.push(waiter.clone());
            waiter
        });
        waiter.notifier.clone()
    }

    /// Tries each partition once. Returns whether there is something to return to the member.
    pub(crate) fn attempt(&mut self, mut wanted: Wanted) -> bool {
        let (shares, queue) = (self.shares.clone(), self.queue.clone());
        shares.step(&queue, |state, fx| {
            let mut ready = Vec::new();
            for nth in 0..self.partitions.len() {
                let Some(&tp) = self.partitions.get(nth) else { break };
                match self.prepare(state, tp, fx) {
                    Ok(place) => ready.extend(place.map(|place| (tp, place))),
                    Err(error) => drop(self.found.insert(tp, Err(error))),
                }
            }
            if wanted.min_bytes > 1 && self.found.is_empty() && !self.has_enough(state, &ready, wanted) {
                return;
            }
            let mut is_first = true;
            for (tp, (replica, fetch)) in ready {
                if wanted.limit.records <= 0 {
                    break;
                }
                match self.take(state, (&replica, fetch), wanted, is_first, fx) {
                    Ok(taken) if taken.acquired.is_empty() => {}
                    Ok(taken) => {
                        wanted.limit.records -=
                            taken.acquired.iter().map(|a| a.offsets.end - a.offsets.start).sum::<i64>();
                        wanted.max_bytes = wanted.max_bytes.saturating_sub(taken.records.iter().map(Bytes::len).sum());
                        is_first = false;
                        self.found.insert(tp, Ok(taken));
                    }
                    Err(error) => drop(self.found.insert(tp, Err(error))),
                }
            }
        });
        !self.found.is_empty()
    }

    /// The partitions that the response lists, in ascending order. `None` if the session has ended meanwhile.
    pub(crate) fn finish(mut self) -> Option<BTreeMap<TopicPartition, Result<Taken, ResponseError>>> {
        let mut found = std::mem::take(&mut self.found);
        found.extend(self.refused.iter().map(|(tp, error)| (*tp, Err(*error))));
        let leader = &mut self.queue.state.lock().leader;
        for tp in self.partitions.iter().filter(|tp| !self.refused.contains_key(tp)).chain(self.refused.keys()) {
            if leader.lists(&self.member, *tp, found.get(tp).is_some_and(Result::is_err)) {
                found.entry(*tp).or_insert_with(|| Ok(Taken::default()));
            }
        }
        leader.has_session(&self.member).then_some(found)
    }

    /// Where to read a partition, if it can be read now.
    fn prepare(
        &mut self,
        state: &mut State,
        tp: TopicPartition,
        fx: &mut Vec<ShareEffect>,
    ) -> Result<Option<(Arc<Replica>, ConsumerFetch)>, ResponseError> {
        let (replica, leader_epoch) = self.shares.lead(state, tp, fx)?;
        if let Some(waiter) = &self.waiter {
            if let Some(error) = waiter.partitions.lock().get(&tp).copied().flatten() {
                // As in Kafka, only a change of leader ends the wait. After any other error, the member would only
                // retry at once.
                self.refused.insert(tp, error);
                return if error == ResponseError::NotLeaderOrFollower { Err(error) } else { Ok(None) };
            }
            replica.watch(leader_epoch, Some(&waiter.notifier)).ok_or(ResponseError::NotLeaderOrFollower)?;
            self.watched.insert(tp, replica.clone());
        }
        let fetch = |offset| ConsumerFetch { leader_epoch, offset, last_fetched_epoch: -1, any_replica: false };
        Ok(state.leader.prepare(&self.member, tp, fx)?.map(|offset| (replica, fetch(offset))))
    }

    /// Whether the partitions have `min_bytes` available, counted from the offsets at which they would be read.
    fn has_enough(
        &self,
        state: &State,
        ready: &[(TopicPartition, (Arc<Replica>, ConsumerFetch))],
        wanted: Wanted,
    ) -> bool {
        let Some(waiter) = &self.waiter else { return false };
        let available = ready.iter().map(|(_, (replica, fetch))| {
            let committed = state.settings.machine.read_committed.then(|| replica.look());
            let bytes =
                replica.consumable(fetch, committed.as_ref(), Some(wanted.max_bytes), false, true, &waiter.notifier);
            bytes.unwrap_or(wanted.min_bytes)
        });
        available.sum::<usize>() >= wanted.min_bytes
    }

    fn take(
        &self,
        state: &mut State,
        (replica, mut fetch): (&Arc<Replica>, ConsumerFetch),
        wanted: Wanted,
        is_first: bool,
        fx: &mut Vec<ShareEffect>,
    ) -> Result<Taken, ResponseError> {
        let (tp, leader, read_committed) = (replica.tp, &mut state.leader, state.settings.machine.read_committed);
        for _ in 0..READS {
            let (until, limit) = leader.plan(tp, fetch.offset, wanted.limit);
            match replica.consume_until(&fetch, read_committed, until, (wanted.max_bytes, is_first))? {
                Shared::Deleted(log_start) => leader.skip(tp, log_start, fx),
                Shared::Batches(batches, aborted, stable) => {
                    let read = LogRead { from: fetch.offset, batches: &outline(&batches, aborted), stable };
                    let acquired = leader.acquire(self.shares.now(), &self.member, tp, &read, limit, fx)?;
                    if !acquired.is_empty() {
                        return Ok(Taken { records: records_of(batches, &acquired), acquired });
                    }
                }
            }
            match leader.prepare(&self.member, tp, fx)? {
                Some(next) if next != fetch.offset => fetch.offset = next,
                _ => return Ok(Taken::default()),
            }
        }
        fx.push(ShareEffect::Wake { tp, error: None });
        Ok(Taken::default())
    }
}

impl Drop for ShareFetch {
    fn drop(&mut self) {
        if let Some(waiter) = &self.waiter {
            self.queue.state.lock().fetching.retain(|other| !Arc::ptr_eq(other, waiter));
            self.watched.values().for_each(|replica| replica.forget_consumer(&waiter.notifier));
        }
    }
}

/// The offsets of the batches, and which of them are aborted. A producer's marker ends its aborted transaction.
fn outline(batches: &[(BatchHeader, Vec<Bytes>)], mut later: Vec<AbortedTransaction>) -> Vec<LogBatch> {
    later.sort_unstable_by_key(|transaction| -transaction.first_offset);
    let mut aborting = BTreeSet::new();
    let outline = batches.iter().map(|(header, _)| {
        while let Some(begun) = later.pop_if(|transaction| transaction.first_offset < header.next_offset()) {
            aborting.insert(begun.producer_id);
        }
        if header.is_control() {
            aborting.remove(&header.producer_id);
        }
        let aborted = header.is_transactional() && aborting.contains(&header.producer_id);
        LogBatch { offsets: header.base_offset..header.next_offset(), aborted }
    });
    outline.collect()
}

/// The bytes of the batches that span the acquired records, from the first such record to the last.
fn records_of(batches: Vec<(BatchHeader, Vec<Bytes>)>, acquired: &[Acquired]) -> Vec<Bytes> {
    let Some((first, last)) = acquired.first().zip(acquired.last()) else { return Vec::new() };
    let is_wanted =
        |header: &BatchHeader| first.offsets.start < header.next_offset() && header.base_offset < last.offsets.end;
    batches.into_iter().filter(|(header, _)| is_wanted(header)).flat_map(|(_, pieces)| pieces).collect()
}
