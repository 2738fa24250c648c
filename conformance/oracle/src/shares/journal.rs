//! The key-value state that the coordinators of one partition store: the committed values, and each coordinator's
//! values in memory.
//!
//! The journal keeps the latest changes one by one. So it knows what a coordinator loads even from a log that has lost
//! committed records, unless the loss reaches further back, or earlier records were deleted.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::replication::Log as _;
use bellwether_trace::{Event, NodeId};

use super::super::ledger::Position;
use super::super::partition::{PartitionOracle, Reason};
use super::{Checked, need};

/// How many committed changes are kept one by one. Each has a copy of its whole value.
const RECENT: usize = 1_024;

/// A key's new value, and a note that [`Journal::replicated`] returns once the change is committed.
#[derive(Clone, PartialEq, Debug)]
struct Change<K, V, N>(K, Option<V>, N);

#[derive(Clone, PartialEq, Debug)]
struct Coordinator<K, V, N> {
    /// The leader epoch of the last batch that it has loaded or appended.
    last_epoch: i32,
    values: BTreeMap<K, V>,
    /// The change that the coordinator's next append must contain.
    due: Option<Change<K, V, N>>,
}

#[derive(Clone, Debug)]
pub(super) struct Journal<K, V, N> {
    /// The last committed value of each key, with the leader epoch of its batch.
    committed: BTreeMap<K, (i32, Option<V>)>,
    history: History<K, V>,
    /// The uncommitted changes of all leaders.
    appended: Vec<(Position, Change<K, V, N>)>,
    nodes: BTreeMap<NodeId, Coordinator<K, V, N>>,
    /// The log start may advance to this offset without losing any state.
    redundant: i64,
    /// A log has deleted records that were not redundant.
    is_cut: bool,
    /// The keys with a committed change that a later coordinator has lacked.
    lost: BTreeSet<K>,
    /// The trace does not show what a coordinator has loaded, so nothing can be checked from there on.
    is_unknown: bool,
}

/// The committed changes of all leaders.
#[derive(Clone, Debug)]
struct History<K, V> {
    /// The values before `recent`, in a log that has the batch `needed` and none of `excluded`.
    base: BTreeMap<K, V>,
    needed: Position,
    excluded: Vec<Position>,
    recent: VecDeque<(Position, Change<K, V, ()>)>,
}

impl<K, V, N> Default for Journal<K, V, N> {
    fn default() -> Self {
        let (base, needed, excluded, recent) = Default::default();
        let history = History { base, needed, excluded, recent };
        let (committed, appended, nodes, lost) = Default::default();
        Journal { committed, history, appended, nodes, redundant: 0, is_cut: false, lost, is_unknown: false }
    }
}

/// Equality ignores the history behind the committed values, which matters only after a loss.
impl<K: PartialEq, V: PartialEq, N: PartialEq> PartialEq for Journal<K, V, N> {
    fn eq(&self, other: &Self) -> bool {
        (&self.committed, &self.appended, &self.nodes, &self.lost)
            == (&other.committed, &other.appended, &other.nodes, &other.lost)
            && (self.redundant, self.is_cut, self.is_unknown) == (other.redundant, other.is_cut, other.is_unknown)
    }
}

fn has(partition: &PartitionOracle, node: NodeId, batch: Position) -> bool {
    partition.log_of(node).is_some_and(|log| batch.is_in(log))
}

/// The node's leader epoch, or -1 if it knows that it does not lead.
fn epoch_of(partition: &PartitionOracle, node: NodeId) -> i32 {
    partition.leads_in(node).and_then(|epoch| epoch.try_into().ok()).unwrap_or(-1)
}

fn last_committed(partition: &PartitionOracle, node: NodeId) -> Option<Position> {
    let replica = partition.state.broker(partition.names.replica(node)?)?;
    let record = replica.log.record(replica.high_watermark.checked_sub(1)?)?;
    Some(Position { end: replica.high_watermark.into(), leader_epoch: record.epoch.try_into().ok()? })
}

impl<K: Ord + Clone, V: Clone> History<K, V> {
    /// Adds a change. `in_log` says which batches the leader has that commits it.
    fn push(&mut self, batch: Position, change: Change<K, V, ()>, in_log: impl Fn(Position) -> bool) {
        self.recent.push_back((batch, change));
        for (oldest, change) in self.recent.drain(..self.recent.len().saturating_sub(RECENT)) {
            if in_log(oldest) && in_log(self.needed) {
                change.apply(&mut self.base);
                self.needed = self.needed.max(oldest);
            } else {
                self.excluded.push(oldest);
            }
        }
    }

    /// The committed values in a log, if the history shows them.
    fn values(&self, in_log: impl Fn(Position) -> bool) -> Option<BTreeMap<K, V>> {
        (in_log(self.needed) && !self.excluded.iter().any(|batch| in_log(*batch))).then_some(())?;
        let mut values = self.base.clone();
        self.recent.iter().filter(|(batch, _)| in_log(*batch)).for_each(|(_, change)| change.apply(&mut values));
        Some(values)
    }
}

impl<K: Ord + Clone, V: Clone, N> Change<K, V, N> {
    fn apply(&self, values: &mut BTreeMap<K, V>) {
        match &self.1 {
            Some(value) => values.insert(self.0.clone(), value.clone()),
            None => values.remove(&self.0),
        };
    }
}

impl<K: Ord + Clone, V: Clone + PartialEq, N> Journal<K, V, N> {
    pub(super) fn is_unknown(&self) -> bool {
        self.is_unknown
    }

    pub(super) fn has_lost(&self, key: &K) -> bool {
        self.lost.contains(key)
    }

    /// Whether a successor of this coordinator has committed another value than this one has in memory.
    pub(super) fn is_outdated(&self, node: NodeId, key: &K) -> bool {
        let Some(coordinator) = self.nodes.get(&node) else { return false };
        let Some((leader_epoch, committed)) = self.committed.get(key) else { return false };
        let is_from_successor = *leader_epoch > coordinator.last_epoch;
        is_from_successor && committed.as_ref() != coordinator.values.get(key)
    }

    pub(super) fn get(&self, node: NodeId, key: &K) -> Option<&V> {
        self.nodes.get(&node)?.values.get(key)
    }

    pub(super) fn started(&mut self, node: NodeId) {
        self.nodes.remove(&node);
    }

    /// A coordinator has read its node's log.
    pub(super) fn load(&mut self, partition: &PartitionOracle, node: NodeId) {
        let in_log = |batch| has(partition, node, batch);
        let leader_epoch = epoch_of(partition, node);
        // It is no loss if a deposed coordinator lacks what its successors have committed.
        let lost =
            self.history.recent.iter().filter(|(batch, _)| batch.leader_epoch <= leader_epoch && !in_log(*batch));
        self.lost.extend(lost.map(|(_, change)| change.0.clone()));
        // Compaction may have removed the value that a lost record had replaced.
        let has_gaps = self.is_cut || !self.lost.is_empty() && partition.gaps.cleaned(node) > 0;
        let Some(mut values) = self.history.values(in_log).filter(|_| !has_gaps) else {
            self.is_unknown = true;
            return;
        };
        self.appended.iter().filter(|(batch, _)| in_log(*batch)).for_each(|(_, change)| change.apply(&mut values));
        let last_epoch = partition.log_of(node).map_or(0, |log| Position::last_of(log).leader_epoch);
        self.nodes.insert(node, Coordinator { last_epoch, values, due: None });
    }

    /// Records a coordinator's change of a value. The change takes effect if the coordinator's next append succeeds.
    pub(super) fn step(
        &mut self,
        node: NodeId,
        key: K,
        note: N,
        next: impl FnOnce(Option<&V>) -> Result<Option<V>, Reason>,
    ) -> Checked {
        if self.is_unknown {
            return Ok(());
        }
        let coordinator =
            self.nodes.get_mut(&node).ok_or_else(|| Reason::new("no coordinator has loaded this partition here"))?;
        need(coordinator.due.is_none(), "the change of the previous step is not in the log yet")?;
        let value = next(coordinator.values.get(&key))?;
        coordinator.due = Some(Change(key, value, note));
        Ok(())
    }

    /// A coordinator's append has failed, so its pending change is dropped.
    pub(super) fn refused(&mut self, node: NodeId) {
        self.nodes.entry(node).and_modify(|coordinator| coordinator.due = None);
    }

    /// A coordinator has committed snapshots that replace the records below an offset.
    pub(super) fn may_delete(&mut self, partition: &PartitionOracle, node: NodeId, below: i64) {
        self.history.needed = self.history.needed.max(last_committed(partition, node).unwrap_or_default());
        self.redundant = self.redundant.max(below);
    }

    /// Handles the partition's own events. Returns the keys and notes of the changes that the event commits.
    pub(super) fn replicated(&mut self, partition: &PartitionOracle, node: NodeId, event: &Event) -> Vec<(K, N)> {
        let mut committed = Vec::new();
        match *event {
            Event::Produce { log_end: end, leader_epoch, .. } => {
                if let Some(coordinator) = self.nodes.get_mut(&node)
                    && let Some(change) = coordinator.due.take()
                {
                    change.apply(&mut coordinator.values);
                    coordinator.last_epoch = leader_epoch;
                    self.appended.push((Position { end, leader_epoch }, change));
                }
            }
            Event::HighWatermark { high_watermark, .. } => {
                let in_log = |batch| has(partition, node, batch);
                let leader_epoch = epoch_of(partition, node);
                let below = self.appended.extract_if(.., |(batch, _)| batch.end <= high_watermark && in_log(*batch));
                for (batch, Change(key, value, note)) in below {
                    // After an unclean election, a deposed leader can commit what its successor lacks.
                    let mut successors = self.nodes.keys().filter(|other| epoch_of(partition, **other) > leader_epoch);
                    if successors.any(|successor| !has(partition, *successor, batch)) {
                        self.lost.insert(key.clone());
                    }
                    self.committed.insert(key.clone(), (batch.leader_epoch, value.clone()));
                    self.history.push(batch, Change(key.clone(), value, ()), in_log);
                    committed.push((key, note));
                }
            }
            Event::LogStart { log_start, .. } => self.is_cut |= log_start > self.redundant,
            _ => {}
        }
        committed
    }
}
