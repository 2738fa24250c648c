//! The replicas of a partition that transactions may write to. Joins the events that belong to one step.

use std::collections::BTreeMap;

use bellwether_model::replication::guards::may_produce;
use bellwether_model::rules::Rules;
use bellwether_model::transactions::guards;
use bellwether_trace::{Event, Invariant, MarkerOutcome, NodeId, Producer, ProducerBatch, TxnPartition, TxnRead};

use super::super::format_1::Format1;
use super::super::groups::OFFSETS_TOPIC;
use super::super::ledger::{Content, Entry, Position, View};
use super::super::partition::{PartitionOracle, Reason};
use super::super::unchecked::{CLEANED_ABORTS, Skipped};
use super::leader::{Asked, Verifications, check_epoch};
use super::reads::Read;
use super::{Checked, guard, invariant, need};

const UNFINISHED: &str = "the previous event of this replica announces another one";
const NO_READ: &str = "the previous event of this replica is not a `read`";

/// What the replicas of a partition have in memory, besides what follows from their logs.
#[derive(Clone, Debug)]
pub(super) struct Replicas {
    pub name: TxnPartition,
    /// The verifications of each leader, with its leader epoch.
    verifications: BTreeMap<NodeId, (u32, Verifications)>,
    announced: BTreeMap<NodeId, Announced>,
    /// The replicas whose last event is a `read`.
    reads: BTreeMap<NodeId, Read>,
    /// The replicas whose last event is a `txn-read`, each with the result if every cleaner's runs are traced.
    isolated: BTreeMap<NodeId, Checked>,
    /// The highest high watermark of each leader epoch since the first transaction.
    committed: BTreeMap<i64, i64>,
    /// A replica has said that the log is compacted.
    compacted: bool,
}

/// Equality ignores `reads` until a transaction has written to the partition. Until then, the order of a read and other
/// events makes no difference.
impl PartialEq for Replicas {
    fn eq(&self, other: &Self) -> bool {
        (&self.name, &self.verifications, &self.announced, &self.committed, self.compacted)
            == (&other.name, &other.verifications, &other.announced, &other.committed, other.compacted)
            && (self.committed.is_empty() || self.reads == other.reads)
    }
}

/// Some steps have two events. This holds the content of the first event until the second one arrives.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Announced {
    Batch(Entry),
    Forget { since: i64 },
}

impl Replicas {
    pub(super) fn new(name: TxnPartition) -> Replicas {
        let (verifications, announced, reads, isolated, committed) = Default::default();
        Replicas { name, verifications, announced, reads, isolated, committed, compacted: false }
    }

    /// A coordinator says that this partition is in the producer's transaction.
    pub(super) fn agree(&mut self, asked: Asked, producer: Producer) {
        self.verifications.values_mut().for_each(|(_, verifications)| verifications.agree(asked, producer));
    }

    /// Whether a leader waits for a coordinator to add this partition to the producer's transaction.
    pub(super) fn is_adding(&self, producer: Producer) -> bool {
        self.verifications.values().any(|(_, verifications)| verifications.is_adding(producer))
    }

    /// Whether a batch is committed, or was committed before the replicas lost it.
    pub(super) fn has_committed(&self, partition: &PartitionOracle, batch: Position) -> bool {
        self.committed.get(&batch.leader_epoch.into()).is_some_and(|end| *end >= batch.end)
            || partition.state.brokers.iter().any(|b| i64::from(b.high_watermark) >= batch.end && batch.is_in(&b.log))
    }

    /// Checks a replica's event of transactions.
    pub(super) fn step(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        event: &Event,
        format_1: Format1,
        skipped: &mut Skipped,
    ) -> Checked {
        let here =
            partition.names.replica(node).ok_or_else(|| Reason::new("the node has no replica of the partition"))?;
        need(!self.announced.contains_key(&node), UNFINISHED)?;
        let (rules, view, read) = (partition.config.rules, partition.ledger.view(here), self.reads.remove(&node));
        let isolated = self.isolated.remove(&node);
        let next = match event {
            Event::TxnRead(e) => {
                let read = read.ok_or_else(|| Reason::new(NO_READ))?;
                return self.check_read(partition, node, read, e, format_1, skipped);
            }
            Event::TxnIsolation { .. } => {
                let ignored = || read.map_or_else(|| Reason::new(NO_READ), |read| read.ignores_isolation(partition));
                return isolated.ok_or_else(ignored)?;
            }
            Event::TxnAsk(e) => return self.leader(partition, node)?.ask(rules, view, e),
            Event::TxnAppend(e) => {
                self.leader(partition, node)?.append(rules, view, e)?;
                Announced::Batch(Entry { producer: e.producer, content: Content::Transactional })
            }
            Event::TxnMarker(e) => {
                let written = partition.batches.last(here, e.producer.id).map(|batch| batch.epoch);
                self.leader(partition, node)?.mark(rules, view, written, e)?;
                let MarkerOutcome::Appends { timestamp, .. } = e.outcome else { return Ok(()) };
                let content = Content::Marker { commit: e.commit, coordinator_epoch: e.coordinator_epoch, timestamp };
                Announced::Batch(Entry { producer: e.producer, content })
            }
            Event::TxnForget(e) => Announced::Forget { since: e.since },
            _ => return Err(Reason::new("it is not a step of a replica")),
        };
        self.announced.insert(node, next);
        Ok(())
    }

    fn check_read(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        read: Read,
        e: &TxnRead,
        format_1: Format1,
        skipped: &mut Skipped,
    ) -> Checked {
        self.compacted |= e.compacted;
        let mut traced = Read { cleaned: 0, ..read }.check(partition, e);
        if traced.is_err() {
            traced = read.check(partition, e);
            // The cleaners of earlier releases have no events. A `txn-isolation` shows that this is a later one.
            let may_be_untraced = format_1.in_run && self.compacted && read.cleaned == 0;
            if !may_be_untraced || (Read { cleaned: i64::MAX, ..read }).check(partition, e).is_err() {
                traced.clone()?;
            }
            skipped.insert(CLEANED_ABORTS);
        }
        self.isolated.insert(node, traced);
        Ok(())
    }

    fn leader(&mut self, partition: &PartitionOracle, node: NodeId) -> Result<&mut Verifications, Reason> {
        let epoch = partition.leads_in(node);
        guard(may_produce(partition.config.rules, epoch.is_some()), "the broker does not consider itself the leader")?;
        let epoch = epoch.unwrap_or_default();
        let known = self.verifications.entry(node).or_default();
        if known.0 != epoch {
            *known = (epoch, Verifications::default());
        }
        Ok(&mut known.1)
    }

    /// Handles an event of a replica that the oracle of replication has accepted. Returns what it appends for a
    /// transactional producer.
    pub(super) fn replicated(
        &mut self,
        partition: &mut PartitionOracle,
        node: NodeId,
        event: &Event,
    ) -> Result<Option<(Position, Entry)>, Reason> {
        let Some(here) = partition.names.replica(node) else { return Ok(None) };
        let (view, log_start) = (partition.ledger.view(here), partition.starts.of(here).into());
        let rules = partition.config.rules;
        self.reads.remove(&node);
        self.isolated.remove(&node);
        let mut appended = None;
        match (self.announced.remove(&node), event) {
            (_, Event::Start { .. }) => _ = self.verifications.remove(&node),
            (announced, &Event::Produce { leader_epoch, base_offset, log_end, producer, .. }) => {
                if let Some(entry) = self.entry(rules, view, announced, producer, log_end - base_offset)? {
                    let position = Position { end: log_end, leader_epoch };
                    partition.ledger.insert(position, base_offset, entry);
                    self.committed.entry(leader_epoch.into()).or_default();
                    appended = Some((position, entry));
                }
            }
            (None, Event::ForgetProducers { producers, .. }) => check_forgotten(rules, view, producers, None)?,
            (Some(Announced::Forget { since }), Event::ForgetProducers { producers, .. }) => {
                check_forgotten(rules, view, producers, Some(since))?;
            }
            (Some(_), _) => return Err(Reason::new(UNFINISHED)),
            (None, &Event::Read { fetch_offset: from, end, high_watermark, .. }) => {
                let (leads, cleaned) = (partition.state.leads(here), partition.gaps.cleaned(node));
                self.reads.insert(node, Read { replica: here, from, end, high_watermark, log_start, cleaned, leads });
            }
            (None, Event::HighWatermark { high_watermark, .. }) if !partition.ledger.is_empty() => {
                self.committed.extend(partition.leads_in(node).map(|epoch| (epoch.into(), *high_watermark)));
            }
            (None, _) => {}
        }
        partition.ledger.follow(&partition.state, here, log_start, event);
        Ok(appended)
    }

    /// Checks a `produce` against the event before it.
    fn entry(
        &self,
        rules: Rules,
        view: &View,
        announced: Option<Announced>,
        batch: Option<ProducerBatch>,
        records: i64,
    ) -> Result<Option<Entry>, Reason> {
        let named = batch.map(|batch| Producer { id: batch.id, epoch: batch.epoch });
        match announced {
            Some(Announced::Batch(entry)) => {
                let fits = match entry.content {
                    Content::Marker { .. } => named.is_none() && records == 1,
                    _ => named == (self.name.topic != OFFSETS_TOPIC).then_some(entry.producer),
                };
                need(fits, "this is not the batch that the leader has accepted").map(|()| Some(entry))
            }
            Some(Announced::Forget { .. }) => Err(Reason::new(UNFINISHED)),
            None => {
                let Some(producer) = named.filter(|named| view.at_most(named.id).is_some()) else { return Ok(None) };
                check_epoch(rules, view, producer)?;
                let open = view.at_least(producer.id).is_some_and(|history| history.open.is_some());
                need(!open, "the producer has an open transaction, to which this batch does not belong")?;
                Ok(Some(Entry { producer, content: Content::Plain }))
            }
        }
    }
}

/// Checks that a replica may forget these producers. `since` is from the `txn-forget`, if there is one.
fn check_forgotten(rules: Rules, view: &View, producers: &[i64], since: Option<i64>) -> Checked {
    for history in producers.iter().filter_map(|id| view.at_least(*id)) {
        invariant(Invariant::TxnOpenIsKnown, history.open.is_none(), "a producer has an open transaction")?;
        if let (_, Content::Marker { timestamp, coordinator_epoch, .. }) = history.last {
            // An administrator's marker may have no coordinator epoch. The producer's state does not record such a
            // marker, so the marker does not delay the expiry.
            let since = since.or((coordinator_epoch < 0).then_some(timestamp));
            guard(guards::may_forget(rules, timestamp, since), "the last marker of a producer is too recent")?;
        }
    }
    Ok(())
}
