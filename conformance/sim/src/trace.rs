//! The trace of a running day. Faults read it to find their targets, without sending anything to the cluster.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bellwether_broker::TraceSink;
use bellwether_trace::{Event, Line, NodeId, ReplicaKey};

/// All nodes write to one trace. There is only one thread, so the events are in the order in which they happened.
pub(crate) struct Trace {
    pub(crate) sink: Arc<TraceSink>,
    lines: Mutex<Vec<Line>>,
}

impl Trace {
    pub(crate) fn new() -> Trace {
        Trace { sink: Arc::new(TraceSink::memory()), lines: Mutex::default() }
    }

    /// All events so far.
    pub(crate) fn lines(&self) -> MutexGuard<'_, Vec<Line>> {
        let mut lines = self.lines.lock().unwrap_or_else(PoisonError::into_inner);
        lines.append(&mut self.sink.take());
        lines
    }

    /// A controller with the directory of its latest start.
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
