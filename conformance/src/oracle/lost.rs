//! Finds decisions that never took effect. A controller announces a decision only once it is committed, so nobody knows
//! of the others, and the partitions' oracles ignore them. If a node does act on one, the model cannot explain its
//! events.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, LogEnd, NodeId, TopicPartition};

use super::quorum::{self, Quorum};
use crate::reader::Run;

/// The positions of these events in the run.
pub(super) fn decisions(run: &Run) -> BTreeSet<usize> {
    &unflushed(run) | &uncommitted(run)
}

/// The decisions of a quorum whose batch is not committed by the end of the run, or by the quorum's first wrong step.
fn uncommitted(run: &Run) -> BTreeSet<usize> {
    let (mut quorum, mut lost) = (Quorum::default(), BTreeSet::new());
    // Decisions by their leader until they are appended, then by the end of their batch.
    let mut waiting: BTreeMap<NodeId, Vec<usize>> = BTreeMap::new();
    let mut batches: BTreeMap<LogEnd, Vec<usize>> = BTreeMap::new();
    for (nth, (_, line)) in run.lines().enumerate() {
        let (node, event) = (line.n, &line.event);
        let checked =
            if quorum::judges(event) { quorum.step(node, event).map(drop) } else { quorum.observe(node, event) };
        match event {
            _ if checked.is_err() => break,
            Event::QuorumLead(_) => drop(waiting.remove(&node)),
            // This replaces a refused batch with the same end.
            Event::QuorumAppend(batch) => drop(batches.insert(batch.log, waiting.remove(&node).unwrap_or_default())),
            _ if last_record(event).is_some() && quorum.committed().is_some() => {
                waiting.entry(node).or_default().extend(quorum.is_active(node).then_some(nth));
                lost.insert(nth);
            }
            _ => {}
        }
    }
    let committed = batches.into_iter().filter(|(end, _)| quorum.is_committed(*end));
    &lost - &committed.flat_map(|(_, decisions)| decisions).collect()
}

/// The decisions that a fixed controller lost in a power failure: those beyond the log end found at recovery.
fn unflushed(run: &Run) -> BTreeSet<usize> {
    let mut lost = BTreeSet::new();
    // By controller: the positions of its decisions, with the last metadata offset written by each.
    let mut decided: BTreeMap<NodeId, Vec<(usize, Option<i64>)>> = BTreeMap::new();
    for (nth, (_, line)) in run.lines().enumerate() {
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
            // A decision that wrote nothing may depend on earlier ones, and is announced only after they are flushed.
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
        | Event::Unfence { metadata_offset, .. }
        | Event::ShutDown { metadata_offset, .. }
        | Event::Elect { metadata_offset, .. }
        | Event::Reassign { metadata_offset, .. }
        | Event::Configure { metadata_offset, .. }
        | Event::DeleteTopic { metadata_offset, .. } => Some(Some(*metadata_offset)),
        Event::AlterPartition { metadata_offset, .. } => Some(*metadata_offset),
        _ => None,
    }
}
