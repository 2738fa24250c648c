//! Validates a run while it is in progress, without keeping its events.
//!
//! A controller's decision counts only if it is committed, and that is unknown until it is committed or overwritten. So
//! the oracle holds back all events from the oldest open decision on. An interim result comes from a copy of the oracle
//! that treats the open decisions as lost.

use std::collections::{BTreeSet, VecDeque};
use std::path::PathBuf;

use bellwether_trace::{Line, LogEnd, TopicPartition};

use super::lost::DecisionTracker;
use super::usage::{PartitionUsage, Usage};
use super::{Oracle, RejectedAt, Unchecked};

/// An oracle for the events of a cluster that started empty, in an order in which causes precede their effects.
#[derive(Debug, Default)]
pub struct LiveOracle {
    tracker: DecisionTracker,
    /// The events from the oldest open decision on.
    held: VecDeque<Line>,
    judged: Judged,
}

/// The result for a run so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Interim {
    /// The first event that the model does not explain.
    pub rejected_at: Option<RejectedAt>,
    /// How each partition was used, up to that event. A deleted partition appears only if it had lost records.
    pub partitions: Vec<PartitionUsage>,
    /// The checks that the oracle had to skip.
    pub unchecked: BTreeSet<Unchecked>,
}

#[derive(Clone, Debug, Default)]
struct Judged {
    events: usize,
    oracle: Oracle,
    usage: Usage,
    rejected_at: Option<RejectedAt>,
}

impl LiveOracle {
    /// Takes the next event. Events after a rejection are ignored.
    pub fn push(&mut self, line: Line) {
        if self.judged.rejected_at.is_some() {
            return;
        }
        self.tracker.follow(self.judged.oracle.rules, self.judged.events + self.held.len(), &line);
        self.held.push_back(line);
        while !self.tracker.is_open(self.judged.events)
            && let Some(line) = self.held.pop_front()
        {
            self.judged.step(&line, &self.tracker);
        }
    }

    /// The number of events that wait for the outcome of a decision.
    pub fn held(&self) -> usize {
        self.held.len()
    }

    /// Validates the run as if it ended here. `unwritten` lists where a leader's disk refused a batch, which events do
    /// not show. Such records were never acknowledged, so they do not count as lost.
    pub fn interim(&self, unwritten: &[(TopicPartition, LogEnd)]) -> Interim {
        if self.held.is_empty() {
            return self.judged.interim(unwritten);
        }
        let mut judged = self.judged.clone();
        self.held.iter().for_each(|line| judged.step(line, &self.tracker));
        judged.interim(unwritten)
    }
}

impl Judged {
    fn step(&mut self, line: &Line, tracker: &DecisionTracker) {
        let lost = tracker.uncommitted.contains(&self.events);
        self.events += 1;
        if self.rejected_at.is_some() {
            return;
        }
        if !lost {
            self.usage.prepare(&self.oracle, line);
        }
        match self.oracle.step_unless_lost(0, line, lost) {
            Ok(()) if lost => {}
            Ok(()) => self.usage.follow(&self.oracle, line),
            Err(rejection) => self.rejected_at = Some(self.oracle.report(PathBuf::new(), 1, 0, line, rejection)),
        }
    }

    fn interim(&self, unwritten: &[(TopicPartition, LogEnd)]) -> Interim {
        Interim {
            rejected_at: self.rejected_at.clone(),
            partitions: self.usage.partitions(&self.oracle, unwritten),
            unchecked: self.oracle.coverage.unchecked.clone(),
        }
    }
}
