//! The trace of a running simulation. Faults read it to find their targets, without sending anything to the cluster.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bellwether_broker::TraceSink;
use bellwether_trace::{Event, Line, NodeId, ReplicaKey, TopicPartition};

use crate::budget::Budget;

/// The initial capacity of a trace. Most simulations have fewer events, so their trace is never reallocated.
const USUAL_EVENTS: usize = 1 << 15;

/// All nodes write to one trace. There is only one thread, so the events are in the order in which they happened.
pub(crate) struct Trace {
    pub(crate) sink: Arc<TraceSink>,
    lines: Arc<Mutex<Vec<Line>>>,
}

impl Trace {
    /// The trace panics once, in the step that exceeds the budget, and drops all later events.
    pub(crate) fn new(budget: Budget) -> Trace {
        let lines = Arc::new(Mutex::new(Vec::with_capacity(USUAL_EVENTS)));
        let all = lines.clone();
        let sink = TraceSink::forward(move |step| {
            let mut lines = all.lock().unwrap_or_else(PoisonError::into_inner);
            let is_within = |lines: &[Line]| lines.len() as u64 <= budget.events;
            if is_within(&lines) {
                lines.extend(step);
                assert!(is_within(&lines), "over budget: the trace has more than {} events", budget.events);
            }
        });
        Trace { sink: Arc::new(sink), lines }
    }

    /// All events so far. No node may run while the guard is held.
    pub(crate) fn lines(&self) -> MutexGuard<'_, Vec<Line>> {
        self.lines.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A partition of the first topic that had this name.
    pub(crate) fn partition(&self, name: &str, partition: i32) -> Option<TopicPartition> {
        self.lines().iter().find_map(|line| match &line.event {
            Event::Create { tp, topic, .. } if topic == name && tp.partition == partition => Some(*tp),
            _ => None,
        })
    }

    /// A partition's leader in the latest epoch that any broker knows.
    pub(crate) fn leader(&self, topic: &str, partition: i32) -> Option<NodeId> {
        let wanted = self.partition(topic, partition)?;
        let lines = self.lines();
        let states = lines.iter().filter_map(|line| match &line.event {
            Event::Apply { tp, state, .. } if *tp == wanted => Some(state),
            _ => None,
        });
        states.max_by_key(|state| state.leader_epoch)?.leader
    }

    /// A controller's id, with the directory id that it had at its latest start.
    pub(crate) fn replica(&self, id: NodeId) -> ReplicaKey {
        let started = self.lines().iter().rev().find_map(|line| match &line.event {
            Event::QuorumStart(start) if line.n == id => Some(start.replica),
            _ => None,
        });
        started.unwrap_or(ReplicaKey { id, directory: 0 })
    }
}

/// The winner of the last election among these events.
pub(crate) fn last_leader(lines: &[Line]) -> Option<NodeId> {
    lines.iter().rev().find(|line| matches!(line.event, Event::QuorumLead(_))).map(|line| line.n)
}
