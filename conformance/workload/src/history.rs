//! Checks what clients saw, without looking into the cluster: lost, duplicated, reordered, reused and vanished records.
//!
//! A [`History`] records every record sent, how each send ended, what consumers read, and finally the whole log.
//! [`History::check`] compares them. It knows neither the broker nor the model. It checks the guarantees that clients
//! can observe, which traces do not contain.
//!
//! A [`History`] covers one topic. A [`ClusterHistory`] covers all topics, including deleted ones, and all groups.
//! Transactions have their own history, which ends in a [`TransactionJudgement`].

mod anomaly;
mod cluster;
mod groups;
mod queue;
#[cfg(test)]
mod tests;
mod transactions;

use std::collections::BTreeMap;

use bellwether_env::random::HashMap;
use bytes::Bytes;

pub use anomaly::Anomaly;
pub use cluster::{ClusterHistory, ClusterJudgement, Log, ReaderIndex};
pub use groups::{CommitIndex, CommitOutcome, GroupAnomaly, GroupHistory, GroupJudgement, Moment, TopicPartition};
pub use queue::{QueueCounts, QueueJudgement};
pub(crate) use queue::{QueueHistory, Tick};
pub(crate) use transactions::{Entry, TransactionHistory, TransactionIndex};
pub use transactions::{TransactionAnomaly, TransactionAnomalyKind, TransactionCounts, TransactionJudgement};

/// The guarantees of a producer's configuration; see the guarantee table (KIP-98, ProducerConfig `acks`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Guarantee {
    /// Acknowledged records are at their offsets: acks=all, min.insync.replicas ≥ 2, clean election.
    pub durable: bool,
    /// No record is in the log twice: idempotence.
    pub no_duplicates: bool,
    /// Acknowledged records are in the log in the order in which they were sent: idempotence, or one request in flight.
    pub in_order: bool,
}

impl Guarantee {
    /// acks=all with idempotence.
    pub const IDEMPOTENT: Guarantee = Guarantee { durable: true, no_duplicates: true, in_order: true };
    /// acks=all without idempotence, several requests in flight.
    pub const AT_LEAST_ONCE: Guarantee = Guarantee { durable: true, no_duplicates: false, in_order: false };
    /// acks=1 or 0: acknowledged records may be lost when a leader dies.
    pub const NONE: Guarantee = Guarantee { durable: false, no_duplicates: false, in_order: false };
}

/// Identifies a producer in this history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ProducerIndex(usize);

impl std::fmt::Display for ProducerIndex {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "p{}", self.0)
    }
}

/// Identifies a record that was sent.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SentIndex(usize);

/// The outcome of a send.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SendOutcome {
    /// Acknowledged, with the offset if the broker returned one (not with acks=0).
    Acknowledged(Option<i64>),
    /// An error or no response: the record may or may not be in the log.
    Unknown,
}

struct Sent {
    producer: ProducerIndex,
    partition: i32,
    value: Bytes,
    outcome: SendOutcome,
}

/// The result of [`History::check`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Judgement {
    /// Acknowledged records of durable producers.
    pub acknowledged: u64,
    /// How many of them are in the log at their acknowledged offsets.
    pub found: u64,
    /// Records of durable producers with unknown outcomes.
    pub unknown: u64,
    /// Acknowledged records deleted by an operator; not included in the other counts.
    pub deleted: u64,
    /// Acknowledged records of producers that are not durable.
    pub acknowledged_weakly: u64,
    /// How many of the records in `acknowledged_weakly` are in the log.
    pub found_weakly: u64,
    /// Records read by consumers while the cluster was running.
    pub read: u64,
    /// Records in the log at the end.
    pub log: u64,
    /// Everything that clients must never see.
    pub anomalies: Vec<Anomaly>,
}

/// Everything that clients saw in one topic.
#[derive(Default)]
pub struct History {
    producers: Vec<Guarantee>,
    sent: Vec<Sent>,
    by_value: HashMap<Bytes, usize>,
    /// (partition, offset) → the first record read there.
    seen: BTreeMap<(i32, i64), Bytes>,
    /// (reader, partition) → the next expected offset.
    positions: BTreeMap<(u32, i32), i64>,
    /// By partition, the offset below which records may have been deleted.
    deleted: BTreeMap<i32, i64>,
    may_lose: bool,
    reads: u64,
    log: BTreeMap<(i32, i64), Bytes>,
    anomalies: Vec<Anomaly>,
}

/// The value was sent before: a history can only track records with unique values.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("a record with this value was sent before: a history needs unique values")]
pub struct NotUnique;

impl History {
    /// Adds a producer, with the guarantees of its configuration.
    pub fn producer(&mut self, guarantee: Guarantee) -> ProducerIndex {
        self.producers.push(guarantee);
        ProducerIndex(self.producers.len() - 1)
    }

    /// Adds a record that is about to be sent. For each producer and partition, call this in sending order.
    pub fn sent(&mut self, producer: ProducerIndex, partition: i32, value: Bytes) -> Result<SentIndex, NotUnique> {
        let index = self.sent.len();
        if self.by_value.contains_key(&value) {
            return Err(NotUnique);
        }
        self.by_value.insert(value.clone(), index);
        self.sent.push(Sent { producer, partition, value, outcome: SendOutcome::Unknown });
        Ok(SentIndex(index))
    }

    /// Sets the outcome of a send. Without this call it is [`SendOutcome::Unknown`].
    pub fn settled(&mut self, sent: SentIndex, outcome: SendOutcome) {
        if let Some(record) = self.sent.get_mut(sent.0) {
            record.outcome = outcome;
        }
    }

    /// Number of records acknowledged so far.
    pub fn acknowledged(&self) -> u64 {
        self.sent.iter().filter(|sent| matches!(sent.outcome, SendOutcome::Acknowledged(_))).count() as u64
    }

    /// `reader` starts reading a partition at an offset.
    pub fn reader_at(&mut self, reader: u32, partition: i32, offset: i64) {
        self.positions.insert((reader, partition), offset);
    }

    /// The next offset expected by a reader.
    pub fn position(&self, reader: u32, partition: i32) -> Option<i64> {
        self.positions.get(&(reader, partition)).copied()
    }

    /// An operator is about to delete the records of a partition below an offset.
    pub fn deletes(&mut self, partition: i32, below: i64) {
        let deleted = self.deleted.entry(partition).or_default();
        *deleted = below.max(*deleted);
    }

    /// Allows the topic to lose records, because unclean elections or a single in-sync replica are allowed. Only
    /// invented records and forbidden duplicates are still anomalies.
    pub fn may_lose(&mut self) {
        self.may_lose = true;
    }

    /// `reader` was told that its position is not in the log, and continues at another one. It may skip only deleted
    /// records.
    pub fn reader_moves(&mut self, reader: u32, partition: i32, offset: i64) {
        let expected = self.position(reader, partition).unwrap_or(offset).max(self.deleted_below(partition));
        if offset > expected {
            self.anomalies.push(Anomaly::Skipped { partition, expected, found: offset });
        }
        self.reader_at(reader, partition, offset);
    }

    fn deleted_below(&self, partition: i32) -> i64 {
        self.deleted.get(&partition).copied().unwrap_or_default()
    }

    /// `reader` reads a record while the cluster is running. Call this in reading order.
    pub fn read(&mut self, reader: u32, partition: i32, offset: i64, value: Bytes) {
        self.reads += 1;
        self.step(reader, partition, offset);
        let first = self.seen.entry((partition, offset)).or_insert_with(|| value.clone());
        if *first != value {
            let first = name(first);
            self.anomalies.push(Anomaly::OffsetReused { partition, offset, first, later: name(&value) });
        }
    }

    /// Adds a record of the final log, read back after all writes have ended. Call this in reading order.
    pub fn found(&mut self, partition: i32, offset: i64, value: Bytes) {
        const LAST_READER: u32 = u32::MAX;
        self.step(LAST_READER, partition, offset);
        self.log.insert((partition, offset), value);
    }

    /// Advances a reader's position, and reports a skipped offset. Without compaction and transactions, offsets have no
    /// gaps (KIP-98 leaves gaps only for markers).
    fn step(&mut self, reader: u32, partition: i32, offset: i64) {
        if let Some(expected) = self.positions.insert((reader, partition), offset + 1)
            && expected != offset
        {
            self.anomalies.push(Anomaly::Skipped { partition, expected, found: offset });
        }
    }

    /// Checks only the reads, without the log: different values at one offset, and skipped offsets.
    pub fn check_reads_only(&self) -> Judgement {
        let anomalies = self.anomalies.iter().filter(|anomaly| self.counts(anomaly)).cloned().collect();
        Judgement { anomalies, read: self.reads, ..Judgement::default() }
    }

    fn counts(&self, anomaly: &Anomaly) -> bool {
        !self.may_lose || matches!(anomaly, Anomaly::Invented { .. } | Anomaly::Duplicated { .. })
    }

    /// Compares the records sent, the records read, and the log, which must have been added completely.
    pub fn check(&self) -> Judgement {
        let mut judgement = Judgement { log: self.log.len() as u64, ..self.check_reads_only() };
        let places = self.places(&mut judgement.anomalies);
        for (index, sent) in self.sent.iter().enumerate() {
            self.check_sent(sent, places.get(&index).map_or(&[][..], Vec::as_slice), &mut judgement);
        }
        self.check_reads(&mut judgement.anomalies);
        self.check_order(&places, &mut judgement.anomalies);
        judgement.anomalies.retain(|anomaly| self.counts(anomaly));
        judgement
    }

    /// The offsets of each record in the log. Records that nobody sent there are anomalies.
    fn places(&self, anomalies: &mut Vec<Anomaly>) -> HashMap<usize, Vec<i64>> {
        let mut places: HashMap<usize, Vec<i64>> = HashMap::default();
        for ((partition, offset), value) in &self.log {
            match self.by_value.get(value).filter(|index| self.sent[**index].partition == *partition) {
                Some(index) => places.entry(*index).or_default().push(*offset),
                None => {
                    anomalies.push(Anomaly::Invented { partition: *partition, offset: *offset, value: name(value) });
                }
            }
        }
        places
    }

    fn check_sent(&self, sent: &Sent, found: &[i64], judgement: &mut Judgement) {
        let guarantee = self.producers[sent.producer.0];
        let partition = sent.partition;
        if guarantee.no_duplicates && found.len() > 1 {
            let offsets = found.to_vec();
            judgement.anomalies.push(Anomaly::Duplicated { partition, offsets, value: name(&sent.value) });
        }
        let SendOutcome::Acknowledged(offset) = sent.outcome else {
            judgement.unknown += u64::from(guarantee.durable);
            return;
        };
        let deleted = self.deleted_below(partition);
        // The acknowledged offset is not always known.
        if found.is_empty() && offset.map_or(deleted > 0, |offset| offset < deleted) {
            judgement.deleted += 1;
            return;
        }
        if !guarantee.durable {
            judgement.acknowledged_weakly += 1;
            judgement.found_weakly += u64::from(!found.is_empty());
            return;
        }
        judgement.acknowledged += 1;
        match offset {
            _ if found.is_empty() => {
                judgement.anomalies.push(Anomaly::Lost { partition, offset, value: name(&sent.value) });
            }
            Some(acknowledged) if !found.contains(&acknowledged) => judgement.anomalies.push(Anomaly::Misplaced {
                partition,
                acknowledged,
                found: found.to_vec(),
                value: name(&sent.value),
            }),
            _ => judgement.found += 1,
        }
    }

    /// Records that a consumer read must not change (invariant replication.consistent-read).
    fn check_reads(&self, anomalies: &mut Vec<Anomaly>) {
        for ((partition, offset), value) in &self.seen {
            let (partition, offset) = (*partition, *offset);
            match self.log.get(&(partition, offset)) {
                None if offset < self.deleted_below(partition) => {}
                None => anomalies.push(Anomaly::Vanished { partition, offset, value: name(value) }),
                Some(now) if now != value => {
                    let (first, later) = (name(value), name(now));
                    anomalies.push(Anomaly::OffsetReused { partition, offset, first, later });
                }
                Some(_) => {}
            }
        }
    }

    /// Checks the order of each producer's acknowledged records, by comparing neighbours. Records whose send failed are
    /// skipped, because they may be appended late.
    fn check_order(&self, places: &HashMap<usize, Vec<i64>>, anomalies: &mut Vec<Anomaly>) {
        let mut last: BTreeMap<(usize, i32), (usize, i64)> = BTreeMap::new();
        for (index, sent) in self.sent.iter().enumerate() {
            let in_order = self.producers[sent.producer.0].in_order;
            let acknowledged = matches!(sent.outcome, SendOutcome::Acknowledged(_));
            let Some(offset) = places.get(&index).and_then(|at| at.first()).filter(|_| in_order && acknowledged) else {
                continue;
            };
            if let Some((before, at)) = last.insert((sent.producer.0, sent.partition), (index, *offset))
                && at > *offset
            {
                anomalies.push(Anomaly::Reordered {
                    partition: sent.partition,
                    earlier: (name(&self.sent[before].value), at),
                    later: (name(&sent.value), *offset),
                });
            }
        }
    }
}

/// The readable start of a value, for reports.
pub(crate) fn name(value: &Bytes) -> String {
    let text: String = String::from_utf8_lossy(&value[..value.len().min(40)]).trim_end_matches(['.', ' ']).into();
    format!("'{}'", text.escape_debug())
}
