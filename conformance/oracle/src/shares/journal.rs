//! The key-value state that the coordinators of one partition store: the committed values, and each coordinator's
//! values in memory.

use std::collections::BTreeMap;

use bellwether_trace::{Event, NodeId};

use super::super::ledger::Position;
use super::super::partition::{PartitionOracle, Reason};
use super::{Checked, need};

/// A key's new value, and a note that [`Journal::replicated`] returns once the change is committed.
#[derive(Clone, PartialEq, Debug)]
struct Change<K, V, N>(K, Option<V>, N);

#[derive(Clone, PartialEq, Debug)]
struct Coordinator<K, V, N> {
    values: BTreeMap<K, V>,
    /// The change that the coordinator's next append must contain.
    due: Option<Change<K, V, N>>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Journal<K, V, N> {
    committed: BTreeMap<K, V>,
    /// The batch of the last committed change.
    last: Position,
    /// The uncommitted changes of all leaders.
    appended: Vec<(Position, Change<K, V, N>)>,
    nodes: BTreeMap<NodeId, Coordinator<K, V, N>>,
    /// The log start may advance to this offset without losing any state.
    redundant: i64,
    /// Committed records were lost or deleted, so nothing can be checked from here on.
    lost: bool,
}

impl<K, V, N> Default for Journal<K, V, N> {
    fn default() -> Self {
        let (committed, last, appended, nodes) = Default::default();
        Journal { committed, last, appended, nodes, redundant: 0, lost: false }
    }
}

fn has(partition: &PartitionOracle, node: NodeId, batch: Position) -> bool {
    partition.names.replica(node).and_then(|b| partition.state.broker(b)).is_some_and(|b| batch.is_in(&b.log))
}

impl<K: Ord + Clone, V: Clone, N> Change<K, V, N> {
    fn apply(&self, values: &mut BTreeMap<K, V>) {
        match &self.1 {
            Some(value) => values.insert(self.0.clone(), value.clone()),
            None => values.remove(&self.0),
        };
    }
}

impl<K: Ord + Clone, V: Clone, N> Journal<K, V, N> {
    pub(super) fn is_lost(&self) -> bool {
        self.lost
    }

    pub(super) fn get(&self, node: NodeId, key: &K) -> Option<&V> {
        self.nodes.get(&node)?.values.get(key)
    }

    pub(super) fn started(&mut self, node: NodeId) {
        self.nodes.remove(&node);
    }

    /// A coordinator has read its node's log.
    pub(super) fn load(&mut self, partition: &PartitionOracle, node: NodeId) {
        self.lost |= !has(partition, node, self.last);
        let mut values = self.committed.clone();
        let own = self.appended.iter().filter(|(batch, _)| has(partition, node, *batch));
        own.for_each(|(_, change)| change.apply(&mut values));
        self.nodes.insert(node, Coordinator { values, due: None });
    }

    /// Records a coordinator's change of a value. The change takes effect if the coordinator's next append succeeds.
    pub(super) fn step(
        &mut self,
        node: NodeId,
        key: K,
        note: N,
        next: impl FnOnce(Option<&V>) -> Result<Option<V>, Reason>,
    ) -> Checked {
        if self.lost {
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

    pub(super) fn may_delete(&mut self, below: i64) {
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
                    self.appended.push((Position { end, leader_epoch }, change));
                }
            }
            Event::HighWatermark { high_watermark, .. } => {
                let below = self.appended.extract_if(.., |(batch, _)| batch.end <= high_watermark);
                for (batch, change) in below.filter(|(batch, _)| has(partition, node, *batch)) {
                    change.apply(&mut self.committed);
                    self.last = batch;
                    committed.push((change.0, change.2));
                }
            }
            Event::LogStart { log_start, .. } => self.lost |= log_start > self.redundant,
            _ => {}
        }
        committed
    }
}
