//! The log's state of each idempotent producer, which distinguishes a retry from a new batch (KIP-98, KAFKA-5494).
//!
//! A producer that gets no response cannot know whether its batch was appended, so it sends the batch again. An
//! idempotent producer has an id and an epoch, and numbers its records in each partition. The log remembers the epoch
//! and the last five batches of each producer, and [`ProducerStates::check`] compares a new batch with them:
//!
//! | the batch | result | rule |
//! |---|---|---|
//! | has the next sequence number, or starts a new epoch at 0 | appended | |
//! | is one of the last five | the original offset, no append | `idempotence.window` |
//! | has any other sequence number | OUT_OF_ORDER_SEQUENCE_NUMBER | `idempotence.sequence` |
//! | has an older epoch | INVALID_PRODUCER_EPOCH | `idempotence.sequence` |
//! | is from an unknown producer | appended: the log may have forgotten it | |
//!
//! The exception to the last row is a batch that overtakes the producer's first in a log that has never held a record
//! (`idempotence.first-sequence`). Five is the number of requests that a producer may have in flight
//! (`idempotence.last-five`). The state also has the first offset of each open transaction, from which the partition
//! computes its last stable offset.
//!
//! The state is a function of the log, and has to stay one. Followers build it from the batches that they copy, so that
//! a new leader recognises retries (`idempotence.follower-state`). It is rebuilt after a truncation, or else the retry
//! of a truncated batch would be acknowledged without being in any log (`idempotence.truncation`).
//!
//! This module only computes. The core's `Partition` applies the rules, and the log stores the state in snapshots,
//! which have only each producer's last batch.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_wire::BatchHeader;

use crate::AbortedTransaction;

/// Batches remembered per producer: as many as a client may have in flight (KAFKA-5494).
pub const WINDOW: usize = 5;
/// The epoch of a producer that has none.
const NO_EPOCH: i16 = -1;

/// How the log treats a producer's batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProducerCheck {
    /// The next batch of its producer, or a batch of a producer that is not idempotent.
    Append,
    /// Already in the log: nothing is appended, and the response has the original offset. `end` is the offset after the
    /// batch, for which acks=all still waits.
    Duplicate {
        /// Offset of its first record.
        base_offset: i64,
        /// Its largest timestamp, in ms.
        timestamp: i64,
        /// The offset after its last record.
        end: i64,
        /// Whether it is its producer's latest batch.
        newest: bool,
    },
    /// It must not be appended.
    Error(ProducerError),
}

/// Why a batch must not be appended.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ProducerError {
    /// INVALID_PRODUCER_EPOCH: a later instance of the producer has written here.
    #[error("the producer's epoch is older than the one in the log")]
    InvalidProducerEpoch,
    /// OUT_OF_ORDER_SEQUENCE_NUMBER: a gap, a new epoch that does not start at 0, or a duplicate older than the window.
    #[error("the sequence number is not the one expected")]
    OutOfOrderSequence,
}

/// An appended batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Appended {
    first_sequence: i32,
    last_sequence: i32,
    base_offset: i64,
    end: i64,
    timestamp: i64,
}

/// A producer as shown by DescribeProducers (KIP-664).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActiveProducer {
    /// Its id.
    pub producer_id: i64,
    /// Its epoch.
    pub epoch: i16,
    /// The sequence number of its last record in this epoch, -1 if there is none.
    pub last_sequence: i32,
    /// The largest timestamp of its last batch in ms, -1 if it has none.
    pub last_timestamp: i64,
    /// The epoch of the transaction coordinator, -1 without transactions.
    pub coordinator_epoch: i32,
    /// Where its open transaction begins, -1 if there is none.
    pub txn_first_offset: i64,
}

/// The state of one producer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct State {
    epoch: i16,
    /// The last batches of this epoch, oldest first.
    batches: VecDeque<Appended>,
    /// The largest timestamp of its last batch, in ms; -1 if it has none.
    timestamp: i64,
    /// The epoch of the transaction coordinator that sent the last marker, -1 if there was none.
    coordinator_epoch: i32,
    /// Where its open transaction begins.
    txn_first_offset: Option<i64>,
}

impl Default for State {
    fn default() -> Self {
        State { epoch: -1, batches: VecDeque::new(), timestamp: -1, coordinator_epoch: -1, txn_first_offset: None }
    }
}

impl State {
    fn describe(&self, producer_id: i64) -> ActiveProducer {
        ActiveProducer {
            producer_id,
            epoch: self.epoch,
            last_sequence: self.batches.back().map_or(-1, |a| a.last_sequence),
            last_timestamp: self.timestamp,
            coordinator_epoch: self.coordinator_epoch,
            txn_first_offset: self.txn_first_offset.unwrap_or(-1),
        }
    }
}

/// A producer's entry in a snapshot (`ProducerStateEntry.java`): only its last batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SnapshotEntry {
    /// Its id.
    pub producer_id: i64,
    /// Its epoch.
    pub epoch: i16,
    /// -1, like the offset, if the producer has written nothing in this epoch.
    pub last_sequence: i32,
    /// The offset of its last record.
    pub last_offset: i64,
    /// The distance from the first record of its last batch to the last record.
    pub offset_delta: i32,
    /// The largest timestamp of its last batch in ms, -1 if it has none.
    pub timestamp: i64,
    /// The epoch of the transaction coordinator, -1 without transactions.
    pub coordinator_epoch: i32,
    /// -1 if no transaction is open.
    pub txn_first_offset: i64,
}

/// The state of all producers of a partition. It depends on the log alone: followers and restarted brokers build it
/// with [`Self::rebuild`]. Kafka's `ProducerStateManager`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProducerStates {
    producers: BTreeMap<i64, State>,
    /// The first offset and the producer id of each open transaction.
    open: BTreeSet<(i64, i64)>,
}

impl ProducerStates {
    /// Decides what a leader does with a producer's batch. Uses only its producer fields and number of records.
    pub fn check(&self, batch: &BatchHeader) -> ProducerCheck {
        if !batch.is_idempotent() {
            return ProducerCheck::Append;
        }
        let state = self.producers.get(&batch.producer_id);
        if batch.producer_epoch < state.map_or(NO_EPOCH, |state| state.epoch) {
            return ProducerCheck::Error(ProducerError::InvalidProducerEpoch);
        }
        // The log may have forgotten this producer, so it cannot demand any particular sequence number.
        let Some(state) = state else { return ProducerCheck::Append };
        // A transaction marker has no sequence.
        if batch.is_control() {
            return ProducerCheck::Append;
        }
        if batch.producer_epoch > state.epoch {
            return if state.epoch == NO_EPOCH { ProducerCheck::Append } else { expect(batch, 0) };
        }
        let (first, last) = (batch.base_sequence, batch.last_sequence());
        // A retry has exactly the sequence numbers of the original. A batch that only overlaps one is out of order.
        if let Some(a) = state.batches.iter().find(|a| (a.first_sequence, a.last_sequence) == (first, last)) {
            let newest = state.batches.back() == Some(a);
            let Appended { base_offset, end, timestamp, .. } = *a;
            return ProducerCheck::Duplicate { base_offset, timestamp, end, newest };
        }
        match state.batches.back() {
            // Without an epoch, a producer's sequence numbers may have any order (`ProducerAppendInfo.checkSequence`).
            _ if state.epoch == NO_EPOCH => ProducerCheck::Append,
            Some(a) => expect(batch, next_sequence(a.last_sequence)),
            // A marker has raised the epoch, and the producer has written nothing in it yet. Its first batch starts at
            // 0.
            None => expect(batch, 0),
        }
    }

    /// Updates the state with an appended batch. `header` has its offset in the log.
    pub fn append(&mut self, header: &BatchHeader) {
        if !header.is_idempotent() {
            return;
        }
        let state = self.producers.entry(header.producer_id).or_default();
        if header.producer_epoch != state.epoch {
            state.epoch = header.producer_epoch;
            // Sequence numbers start again in each epoch, so the old batches could be mistaken for new ones.
            state.batches.clear();
        }
        state.timestamp = header.max_timestamp;
        if header.is_control() {
            if let Some(first) = state.txn_first_offset.take() {
                self.open.remove(&(first, header.producer_id));
            }
            return;
        }
        // A batch that the cleaner has emptied opens no transaction. Its transaction has ended, and the marker may be
        // gone from the log that this replica copies next.
        if header.is_transactional() && header.record_count != 0 && state.txn_first_offset.is_none() {
            state.txn_first_offset = Some(header.base_offset);
            self.open.insert((header.base_offset, header.producer_id));
        }
        if state.batches.len() == WINDOW {
            state.batches.pop_front();
        }
        state.batches.push_back(Appended {
            first_sequence: header.base_sequence,
            last_sequence: header.last_sequence(),
            base_offset: header.base_offset,
            end: header.next_offset(),
            timestamp: header.max_timestamp,
        });
    }

    /// All producers, by id.
    pub fn active(&self) -> impl Iterator<Item = ActiveProducer> + '_ {
        self.producers.iter().map(|(id, state)| state.describe(*id))
    }

    /// One producer, if it is remembered.
    pub fn producer(&self, id: i64) -> Option<ActiveProducer> {
        self.producers.get(&id).map(|state| state.describe(id))
    }

    /// Where the oldest open transaction begins. That may be below the start of the log.
    pub fn first_open_offset(&self) -> Option<i64> {
        self.open.first().map(|(offset, _)| *offset)
    }

    /// Records the coordinator epoch of a marker after [`Self::append`], which sees only its header.
    pub fn set_coordinator_epoch(&mut self, id: i64, epoch: i32) {
        if let Some(state) = self.producers.get_mut(&id) {
            state.coordinator_epoch = epoch;
        }
    }

    /// The transaction that an abort marker ends if it is appended next. `None` if its producer has no open one.
    pub fn aborted_by(&self, marker: &BatchHeader) -> Option<AbortedTransaction> {
        let producer_id = marker.producer_id;
        let first_offset = self.producers.get(&producer_id)?.txn_first_offset?;
        let oldest_other = self.open.iter().find(|(_, id)| *id != producer_id);
        let last_stable_offset = oldest_other.map_or(marker.next_offset(), |(offset, _)| *offset);
        Some(AbortedTransaction { producer_id, first_offset, last_offset: marker.last_offset(), last_stable_offset })
    }

    /// Rebuilds the state from all batches of a log, in order, after a restart or a truncation.
    pub fn rebuild(headers: impl IntoIterator<Item = BatchHeader>) -> Self {
        let mut states = Self::default();
        for header in headers {
            states.append(&header);
        }
        states
    }

    /// The entries of a snapshot.
    pub fn snapshot(&self) -> impl Iterator<Item = SnapshotEntry> + '_ {
        self.producers.iter().map(|(id, state)| {
            let last = state.batches.back();
            SnapshotEntry {
                producer_id: *id,
                epoch: state.epoch,
                last_sequence: last.map_or(-1, |a| a.last_sequence),
                last_offset: last.map_or(-1, |a| a.end - 1),
                offset_delta: last.map_or(0, |a| (a.end - 1 - a.base_offset) as i32),
                timestamp: state.timestamp,
                coordinator_epoch: state.coordinator_epoch,
                txn_first_offset: state.txn_first_offset.unwrap_or(-1),
            }
        })
    }

    /// Completes a state that was read from a snapshot, which has only each producer's last batch. `others` was built
    /// from the log's last batches up to the same offset, and supplies each producer's earlier batches.
    pub fn add_earlier_batches(&mut self, others: &ProducerStates) {
        for (id, state) in &mut self.producers {
            if let Some(other) = others.producers.get(id)
                && other.epoch == state.epoch
                && other.batches.back() == state.batches.back()
            {
                state.batches.clone_from(&other.batches);
            }
        }
    }

    /// Forgets producers whose last batch is older than `before` (ms), except those with an open transaction
    /// (`producer.id.expiration.ms`). Returns their ids, ascending.
    pub fn expire(&mut self, before: i64) -> Vec<i64> {
        let mut expired = Vec::new();
        self.producers.retain(|id, state| {
            let stays = state.timestamp > before || state.txn_first_offset.is_some();
            expired.extend((!stays).then_some(*id));
            stays
        });
        expired
    }

    /// Number of producers.
    pub fn len(&self) -> usize {
        self.producers.len()
    }

    /// Whether no producer is remembered.
    pub fn is_empty(&self) -> bool {
        self.producers.is_empty()
    }
}

impl FromIterator<SnapshotEntry> for ProducerStates {
    fn from_iter<T: IntoIterator<Item = SnapshotEntry>>(remembered: T) -> Self {
        let state = |r: &SnapshotEntry| {
            let last = Appended {
                // The sequence number before 0 is `i32::MAX` (`DefaultRecordBatch.decrementSequence`).
                first_sequence: ((i64::from(r.last_sequence) - i64::from(r.offset_delta)) & i64::from(i32::MAX)) as i32,
                last_sequence: r.last_sequence,
                base_offset: r.last_offset.saturating_sub(i64::from(r.offset_delta)),
                end: r.last_offset.saturating_add(1),
                timestamp: r.timestamp,
            };
            State {
                epoch: r.epoch,
                batches: Some(last).filter(|_| r.last_offset >= 0).into_iter().collect(),
                timestamp: r.timestamp,
                coordinator_epoch: r.coordinator_epoch,
                txn_first_offset: Some(r.txn_first_offset).filter(|o| *o >= 0),
            }
        };
        let producers: BTreeMap<_, _> = remembered.into_iter().map(|r| (r.producer_id, state(&r))).collect();
        let open = producers.iter().filter_map(|(id, state)| Some((state.txn_first_offset?, *id))).collect();
        ProducerStates { producers, open }
    }
}

fn expect(batch: &BatchHeader, sequence: i32) -> ProducerCheck {
    if batch.base_sequence == sequence {
        ProducerCheck::Append
    } else {
        ProducerCheck::Error(ProducerError::OutOfOrderSequence)
    }
}

/// The sequence number after `i32::MAX` is 0.
fn next_sequence(last: i32) -> i32 {
    last.checked_add(1).unwrap_or(0)
}

#[cfg(test)]
mod tests;
