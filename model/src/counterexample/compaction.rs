//! The nodes of a compacted partition: the producer, and the brokers with their logs.

use bellwether_trace::Invariant;

use super::{Fact, Node, Show};
use crate::compaction::describe::record;
use crate::compaction::properties::{aborted_but_read, committed_but_dropped, hanging, lost, resurrected};
use crate::compaction::state::{State, Used};
use crate::compaction::{Action, Compaction};
use crate::rules::Rules;

impl Show for Compaction {
    fn nodes(&self, state: &State) -> Vec<Node> {
        let mut nodes = vec![Node::new("producer", [("committed below", Fact::number(state.committed))])];
        for (id, replica) in state.replicas.iter().enumerate().take(self.brokers()) {
            let facts = [
                ("is", Fact::name(replica.role)),
                ("log", Fact::Texts(replica.records.iter().map(|offset| record(state, offset)).collect())),
                ("log start", Fact::number(replica.start)),
                ("log end", Fact::number(replica.end)),
                ("cleaned below", Fact::number(replica.cleaned)),
            ];
            nodes.push(Node::new(format!("broker {id}"), facts));
        }
        nodes
    }

    fn rules(&self) -> Rules {
        self.config.rules
    }

    fn with_rules(&self, rules: Rules) -> Self {
        let mut model = self.clone();
        model.config.rules = rules;
        model
    }

    fn is_fault(&self, before: &State, _: &Action, after: &State) -> bool {
        let faults = |state: &State| Used { values: 0, tombstones: 0, commits: 0, aborts: 0, ..state.used };
        faults(before) != faults(after)
    }

    fn wrong(&self, invariant: Invariant, state: &State) -> Option<String> {
        let (verb, offset, although) = match invariant {
            Invariant::CompactionStaysDeleted => ("ends up with", resurrected(state)?, "the key was deleted"),
            Invariant::CompactionStaysAborted => ("gets", aborted_but_read(state)?, "its transaction was aborted"),
            Invariant::CompactionStaysCommitted => {
                ("is told to drop", committed_but_dropped(state)?, "its transaction was committed")
            }
            Invariant::CompactionNoHanging => ("cannot get past", hanging(state)?, "its transaction has ended"),
            Invariant::CompactionKeepsLatest => ("misses", lost(state)?, "no committed record has replaced it"),
            _ => return None,
        };
        Some(format!("A consumer with read_committed {verb} {}, although {although}.", record(state, offset)))
    }
}
