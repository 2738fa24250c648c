//! Tracks where the real logs of a partition may lack records that the model's logs have.

use std::collections::BTreeMap;

use bellwether_trace::{Event, FetchEffect, NodeId};

/// Upper bounds on what cleaners and deletions have removed from a partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gaps {
    /// For each replica, the offset below which its own cleaner, or that of a log it has copied, has worked.
    cleaned: BTreeMap<NodeId, i64>,
    /// The highest log start of any replica.
    deleted: i64,
}

impl Gaps {
    /// Follows an accepted event. For a follower's append, `from` is where its log ended before.
    pub(super) fn follow(&mut self, node: NodeId, event: &Event, from: i64) {
        match *event {
            Event::LogStart { log_start, .. } => self.deleted = self.deleted.max(log_start),
            // A run replaces segments before it is complete.
            Event::Clean(run) => self.raise(node, run.below),
            Event::Fetched { leader, effect: FetchEffect::Appended, log_end, .. } if from < self.cleaned(leader) => {
                self.raise(node, log_end.min(self.cleaned(leader)));
            }
            _ => {}
        }
    }

    fn raise(&mut self, node: NodeId, below: i64) {
        self.cleaned.insert(node, below.max(self.cleaned(node)));
    }

    /// The offset below which compaction may have removed records from a replica's log.
    pub(super) fn cleaned(&self, node: NodeId) -> i64 {
        self.cleaned.get(&node).copied().unwrap_or(0)
    }

    /// The offset below which a replica may lack even the last record of a key. Compaction keeps that record, unless
    /// the log `has_lost` the committed one that replaced it.
    pub(super) fn uncertain_below(&self, node: NodeId, has_lost: bool) -> i64 {
        if has_lost { self.deleted.max(self.cleaned(node)) } else { self.deleted }
    }
}
