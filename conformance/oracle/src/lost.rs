//! Finds controller decisions that never took effect. A controller announces a decision only once it is committed, so
//! no broker can know of an uncommitted one, and the partitions' oracles skip it. If a broker does act on such a
//! decision, the model rejects the broker's events.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::rules::Rules;
use bellwether_trace::{Event, Line, LogEnd, NodeId, TopicPartition};

use super::quorum::{self, Quorum};
use crate::reader::RunEvents;

/// The positions in the run of the decisions that never took effect.
pub(super) fn decisions(run: &dyn RunEvents, rules: Rules) -> BTreeSet<usize> {
    &unflushed(run) | &uncommitted(run, rules)
}

/// The decisions whose batch is not committed by the end of the run, or by the quorum's first invalid step.
fn uncommitted(run: &dyn RunEvents, rules: Rules) -> BTreeSet<usize> {
    let mut tracker = DecisionTracker::default();
    run.outline().for_each(|(nth, line)| tracker.follow(rules, nth, line));
    tracker.uncommitted
}

/// Tracks which of a quorum's decisions are committed so far. A decision is identified by its position in the run.
#[derive(Debug, Default)]
pub(super) struct DecisionTracker {
    quorum: Quorum,
    /// Whether the quorum has taken an invalid step.
    broken: bool,
    /// For each leader: the epoch of its last batch, and the decisions that it has made since.
    waiting: BTreeMap<NodeId, (i32, Vec<usize>)>,
    /// The decisions of the batches that may still be committed, by the end of the batch.
    batches: BTreeMap<LogEnd, Vec<usize>>,
    pub uncommitted: BTreeSet<usize>,
}

impl DecisionTracker {
    /// Takes the event at this position.
    pub fn follow(&mut self, rules: Rules, nth: usize, &Line { n: node, ref event, .. }: &Line) {
        let DecisionTracker { quorum, broken, waiting, batches, uncommitted } = self;
        *broken = *broken
            || if quorum::handles(event) {
                quorum.step(rules, node, event).is_err()
            } else {
                quorum.observe(rules, node, event).is_err()
            };
        match event {
            _ if *broken => {}
            Event::QuorumLead(_) => drop(waiting.remove(&node)),
            Event::QuorumAppend(batch) => {
                let (_, decisions) = waiting.insert(node, (batch.log.epoch, Vec::new())).unwrap_or_default();
                // This replaces a refused batch with the same end.
                batches.insert(batch.log, decisions);
            }
            // A batch that ends at or before this commit, but is not in the committed log, can never be committed.
            Event::QuorumCommit(_) => {
                let last = quorum.last_commit();
                waiting.retain(|_, (epoch, _)| *epoch >= last.epoch);
                while let Some(batch) = batches.first_entry().filter(|batch| *batch.key() <= last) {
                    let (end, decisions) = batch.remove_entry();
                    for decision in decisions.iter().filter(|_| quorum.is_committed(end)) {
                        uncommitted.remove(decision);
                    }
                }
            }
            _ if last_record(event).is_some() && quorum.committed().is_some() => {
                waiting.entry(node).or_default().1.extend(quorum.is_active(node).then_some(nth));
                uncommitted.insert(nth);
            }
            _ => {}
        }
    }

    /// Whether the event at this position is a decision that may still be committed.
    pub fn is_open(&self, nth: usize) -> bool {
        let mut open = self.waiting.values().map(|(_, decisions)| decisions).chain(self.batches.values());
        !self.broken && self.uncommitted.contains(&nth) && open.any(|decisions| decisions.binary_search(&nth).is_ok())
    }
}

/// The decisions that a fixed controller lost in a power failure: those beyond the log end found at recovery.
fn unflushed(run: &dyn RunEvents) -> BTreeSet<usize> {
    let mut lost = BTreeSet::new();
    // By controller: the positions of its decisions, with the last metadata offset written by each.
    let mut decided: BTreeMap<NodeId, Vec<(usize, Option<i64>)>> = BTreeMap::new();
    for (nth, line) in run.outline() {
        if let Some(last) = last_record(&line.event) {
            decided.entry(line.n).or_default().push((nth, last));
        }
        let found = match &line.event {
            Event::Start { logs, .. } => {
                logs.iter().find(|log| log.tp == TopicPartition::METADATA).map(|log| log.log_end)
            }
            // An upgrade turns the recovered log into a snapshot.
            Event::QuorumStart(start) => Some(start.log.offset),
            Event::QuorumLead(_) => break,
            _ => None,
        };
        if let (Some(end), Some(decided)) = (found, decided.get_mut(&line.n)) {
            // A decision that wrote no record may depend on earlier decisions, and is announced only after their
            // records are flushed. If an earlier decision is lost, this one is lost too.
            let first = decided.iter().position(|(_, last)| last.is_some_and(|last| last >= end));
            lost.extend(decided.drain(first.unwrap_or(decided.len())..).map(|(nth, _)| nth));
        }
    }
    lost
}

/// The offset of the last record written by a controller's decision, `Some(None)` if it wrote none. None for other
/// events.
pub(super) fn last_record(event: &Event) -> Option<Option<i64>> {
    match event {
        Event::Create { metadata_offset, .. }
        | Event::Register { metadata_offset, .. }
        | Event::Fence { metadata_offset, .. }
        | Event::Unregister { metadata_offset, .. }
        | Event::Unfence { metadata_offset, .. }
        | Event::ShutDown { metadata_offset, .. }
        | Event::Elect { metadata_offset, .. }
        | Event::Reassign { metadata_offset, .. }
        | Event::Configure { metadata_offset, .. }
        | Event::SwitchElr { metadata_offset, .. }
        | Event::DeleteTopic { metadata_offset, .. } => Some(Some(*metadata_offset)),
        Event::BumpEpoch(bump) => Some(Some(bump.metadata_offset)),
        Event::AlterPartition { metadata_offset, .. } => Some(*metadata_offset),
        _ => None,
    }
}
