//! Records how partitions are configured and written to, and counts the acknowledged records that they have lost.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bellwether_model::replication::{Epoch, EpochRuns, Log, Offset, is_guaranteed};
use bellwether_trace::{ErrorCode, Event, IntoMap as _, Invariant, Line, LogEnd, TopicPartition};

use super::{Oracle, PartitionOracle};

const ALL: i16 = -1;

/// The facts that determine a partition's guarantees, and the records that it has lost.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionUsage {
    /// The topic's name.
    pub topic: String,
    /// The partition's number.
    pub partition: i32,
    /// The number of replicas.
    pub replicas: u32,
    /// The lowest min.insync.replicas that was in effect.
    pub min_isr: u32,
    /// Whether the partition has always had eligible leader replicas.
    pub elr: bool,
    /// Whether unclean.leader.election.enable was ever true.
    pub unclean_allowed: bool,
    /// Whether the partition has had an unclean election.
    pub unclean_elected: bool,
    /// Whether the model still guarantees [`Invariant::AckedAllIsDurable`] after the faults so far.
    pub durable: bool,
    /// The values of acks that producers used.
    pub acks: BTreeSet<i16>,
    /// Whether a producer that may retry wrote without idempotence.
    pub without_idempotence: bool,
    /// By acks, the number of acknowledged records that the leader lacks. Without a leader, those that all replicas
    /// lack. With acks=0, a record counts as acknowledged once it is appended.
    pub lost: BTreeMap<i16, u64>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Usage {
    existing: BTreeMap<TopicPartition, Written>,
    /// The partitions of deleted topics that had lost records before the deletion.
    deleted: Vec<(TopicPartition, Losses)>,
}

/// A partition's usage, and the runs of acknowledged records that it lacks. Each run has its acks and leader epoch.
#[derive(Clone, Debug)]
struct Losses {
    usage: PartitionUsage,
    missing: Vec<(i16, Epoch, Range<Offset>)>,
}

#[derive(Clone, Debug, Default)]
struct Written {
    usage: PartitionUsage,
    /// Whether the next batch is a transaction's marker.
    marker: bool,
    /// The first offsets of the batches with acks=all that are not acknowledged, by epoch and end.
    waiting: BTreeMap<(Epoch, Offset), Offset>,
    /// Runs of acknowledged records, each with its acks and epoch.
    acknowledged: Vec<(i16, Epoch, Range<Offset>)>,
}

impl Usage {
    /// Sees an event before the oracle does, because the oracle forgets a deleted topic.
    pub fn prepare(&mut self, oracle: &Oracle, line: &Line) {
        let Event::DeleteTopic { topic, .. } = line.event else { return };
        let [first, last] = [0, i32::MAX].map(|partition| TopicPartition { topic, partition });
        let partitions: Vec<_> = self.existing.range(first..=last).map(|(tp, _)| *tp).collect();
        for tp in partitions {
            let losses = self.existing.remove(&tp).and_then(|written| Some(written.losses(oracle.partition(tp)?)));
            self.deleted.extend(losses.filter(|losses| !losses.missing.is_empty()).map(|losses| (tp, losses)));
        }
    }

    /// Takes an event that the oracle has just accepted.
    pub fn follow(&mut self, oracle: &Oracle, line: &Line) {
        match &line.event {
            Event::Create { tp, topic, unclean, elr, .. } => {
                let usage = &mut self.existing.entry(*tp).or_default().usage;
                (usage.topic, usage.partition) = (topic.clone(), tp.partition);
                (usage.unclean_allowed, usage.elr) = (*unclean, *elr);
            }
            Event::Configure { topic, unclean: true, .. } => {
                let partitions = self.existing.iter_mut().filter(|(tp, _)| tp.topic == *topic);
                partitions.for_each(|(_, written)| written.usage.unclean_allowed = true);
            }
            Event::SwitchElr { .. } => self.existing.values_mut().for_each(|written| written.usage.elr = false),
            event => {
                if let Some(tp) = event.partition()
                    && let (Some(written), Some(partition)) = (self.existing.get_mut(&tp), oracle.partition(tp))
                {
                    written.follow(partition, line);
                }
            }
        }
    }

    /// All partitions, and the deleted ones that have lost records, by topic and number.
    pub fn partitions(&self, oracle: &Oracle, unwritten: &[(TopicPartition, LogEnd)]) -> Vec<PartitionUsage> {
        let existing =
            self.existing.iter().filter_map(|(tp, written)| Some((tp, written.losses(oracle.partition(*tp)?))));
        let deleted = self.deleted.iter().map(|(tp, losses)| losses.counted(*tp, unwritten));
        let mut all: Vec<_> = existing.map(|(tp, losses)| losses.counted(*tp, unwritten)).collect();
        all.extend(deleted.filter(|usage| !usage.lost.is_empty()));
        all.sort_by(|a, b| (&a.topic, a.partition).cmp(&(&b.topic, b.partition)));
        all
    }
}

impl Written {
    fn follow(&mut self, partition: &PartitionOracle, line: &Line) {
        let marker = std::mem::replace(&mut self.marker, matches!(line.event, Event::TxnMarker(_)));
        match line.event {
            Event::Produce { producer: None, acks: ALL, .. } if marker => {}
            Event::Produce { leader_epoch, base_offset, log_end, acks, producer, .. } => {
                self.usage.acks.insert(acks);
                self.usage.without_idempotence |= acks != 0 && producer.is_none();
                let (epoch, base, end) = (leader_epoch as Epoch, base_offset as Offset, log_end as Offset);
                if acks == ALL {
                    self.waiting.insert((epoch, end), base);
                } else {
                    self.acknowledge(acks, epoch, base..end);
                }
            }
            // A later leader may acknowledge the batch, when its producer retries.
            Event::Ack { end, error: ErrorCode::None, .. } => {
                let end = end as Offset;
                let leader = partition.names.replica(line.n).and_then(|b| partition.state.broker(b));
                if let Some(last) = leader.and_then(|leader| leader.log.record(end.checked_sub(1)?))
                    && let Some(base) = self.waiting.remove(&(last.epoch, end))
                {
                    self.acknowledge(ALL, last.epoch, base..end);
                }
            }
            _ => {}
        }
    }

    fn acknowledge(&mut self, acks: i16, epoch: Epoch, offsets: Range<Offset>) {
        match self.acknowledged.last_mut() {
            Some((a, e, run)) if (*a, *e, run.end) == (acks, epoch, offsets.start) => run.end = offsets.end,
            _ => self.acknowledged.push((acks, epoch, offsets)),
        }
    }

    fn losses(&self, partition: &PartitionOracle) -> Losses {
        let PartitionOracle { state, config, .. } = partition;
        let leader = state.current_leader();
        let holders: Vec<_> =
            state.ids().filter(|b| leader.is_none_or(|l| l == *b)).filter_map(|b| state.broker(b)).collect();
        let lacking = |(acks, epoch, run): &(i16, Epoch, Range<Offset>)| {
            let count = holders.iter().map(|b| missing(&b.log, *epoch, run)).min().filter(|count| *count > 0)?;
            Some((*acks, *epoch, run.end - count..run.end))
        };
        let usage = PartitionUsage {
            replicas: state.controller().replicas.len(),
            min_isr: state.used.min_isr,
            unclean_elected: state.used.unclean > 0,
            durable: is_guaranteed(Invariant::AckedAllIsDurable, state, config),
            ..self.usage.clone()
        };
        Losses { usage, missing: self.acknowledged.iter().filter_map(lacking).collect() }
    }
}

impl Losses {
    /// Counts the missing records, except those that a leader's disk refused.
    fn counted(&self, tp: TopicPartition, unwritten: &[(TopicPartition, LogEnd)]) -> PartitionUsage {
        let refused = unwritten.iter().filter(|(other, _)| *other == tp);
        let refused: BTreeMap<_, _> = refused.map(|(_, from)| (from.epoch as Epoch, from.offset as Offset)).into_map();
        let mut lost = BTreeMap::new();
        for (acks, epoch, run) in &self.missing {
            let end = refused.get(epoch).map_or(run.end, |from| run.end.min(*from));
            if end > run.start {
                *lost.entry(*acks).or_default() += u64::from(end - run.start);
            }
        }
        PartitionUsage { lost, ..self.usage.clone() }
    }
}

/// The number of records in `run` that a log lacks. By log matching, the log has a prefix of the run, so a binary
/// search finds its end.
fn missing(log: &EpochRuns, epoch: Epoch, run: &Range<Offset>) -> Offset {
    let Range { mut start, mut end } = *run;
    while start < end {
        let middle = start.midpoint(end);
        if log.record(middle).is_some_and(|record| record.epoch == epoch) {
            start = middle + 1;
        } else {
            end = middle;
        }
    }
    run.end - start
}
