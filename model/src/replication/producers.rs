//! Idempotent producers (KIP-98): what they have sent, and how a leader treats an incoming batch.
//!
//! A producer sends batches in order, with a limited number in flight. It retries any batch that failed or got no
//! response, at whichever broker leads by then. So the batches that may arrive again are always the producer's last
//! ones, and the state only stores which records form a batch and which producer sent them. The model does not track
//! whether a response arrived: a batch that got its response is simply one that the producer does not retry.
//!
//! The leader's producer state is not stored either. It is computed from the log when a batch arrives.

use smallvec::SmallVec;

use super::action::{Config, Rules};
use super::guards;
use super::log::{Epoch, Log, Offset};
use super::state::{BrokerId, State};

/// Number of batches that a log remembers per producer: as many as can be in flight (KAFKA-5494).
pub const WINDOW: usize = 5;

/// The batch and the producer of each sent record, with one bit per record number. Only the exhaustive search uses
/// this, where record numbers are small.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Sent {
    /// The records that are not the last of their batch.
    pub joined: u8,
    /// Records of the second producer.
    pub second: u8,
}

/// A batch: the number of its first record, and the number of records. Batches never overlap.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Batch {
    /// The producer that sent it: 0 or 1.
    pub producer: u8,
    /// The number of its first record.
    pub first: u32,
    /// Number of records.
    pub count: u32,
}

impl Sent {
    fn has(set: u8, id: u32) -> bool {
        u32::from(set).checked_shr(id).unwrap_or(0) & 1 == 1
    }

    /// Whether a batch ends with this record.
    pub fn ends_batch(self, id: u32) -> bool {
        !Self::has(self.joined, id)
    }

    /// The producer that sent this record.
    pub fn producer(self, id: u32) -> u8 {
        Self::has(self.second, id).into()
    }

    /// The record's sequence number: how many records the same producer sent before it.
    pub fn sequence(self, id: u32) -> u32 {
        (0..id).filter(|other| self.producer(*other) == self.producer(id)).count() as u32
    }

    /// Adds a new batch. The records from number `next` up to the batch were sent by the same producer, but never
    /// appended. Each of them counts as a batch of its own.
    #[must_use]
    pub fn with(self, next: u32, batch: Batch) -> Self {
        let mut sent = self;
        for id in next..batch.first + batch.count {
            sent.second |= batch.producer << id;
            sent.joined |= u8::from(id >= batch.first && id + 1 < batch.first + batch.count) << id;
        }
        sent
    }

    /// The batches that a producer may retry, newest first: its last `limit` batches among the `next` records sent so
    /// far.
    pub fn in_flight(self, producer: u8, next: u32, limit: u32) -> SmallVec<[Batch; 2]> {
        let mut batches: SmallVec<[Batch; 2]> = SmallVec::new();
        for id in (0..next).rev().filter(|id| self.producer(*id) == producer) {
            if !self.ends_batch(id) {
                if let Some(batch) = batches.last_mut() {
                    batch.first = id;
                    batch.count += 1;
                }
                continue;
            }
            if batches.len() == limit as usize {
                break;
            }
            batches.push(Batch { producer, first: id, count: 1 });
        }
        batches
    }
}

/// How a leader treats a batch of an idempotent producer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BatchOutcome {
    /// The batch is its producer's next one, or the leader does not know the producer.
    Append,
    /// The leader already has the batch.
    Duplicate {
        /// The offset after the batch.
        end: Offset,
    },
    /// OUT_OF_ORDER_SEQUENCE_NUMBER: earlier batches are missing, or this batch is older than the ones that the leader
    /// remembers.
    OutOfOrder,
}

/// Whether a log that ends at `log_end` may take a batch with this first sequence number. A log without records has
/// forgotten no producer, so any number but 0 means that earlier batches are missing (KAFKA-15591).
pub fn may_begin(log_end: Offset, sequence: i64, rules: Rules) -> bool {
    guards::may_begin(rules, log_end, sequence).is_ok()
}

/// Decides how a leader treats a batch. Batches of producers that are not idempotent are always appended.
pub fn verdict<L: Log>(state: &State<L>, broker: BrokerId, sent: Sent, batch: Batch, config: &Config) -> BatchOutcome {
    let Some(b) = state.broker(broker).filter(|_| config.idempotent) else { return BatchOutcome::Append };
    let first = sent.sequence(batch.first);
    match recall(state, broker, sent, batch, config.rules) {
        Recalled::Batch { end, .. } => BatchOutcome::Duplicate { end },
        Recalled::Producer { last } if !guards::is_next(Some(last), first as i32) => BatchOutcome::OutOfOrder,
        _ if !may_begin(b.log.end(), first.into(), config.rules) => BatchOutcome::OutOfOrder,
        _ => BatchOutcome::Append,
    }
}

/// What a leader knows when a batch of an idempotent producer arrives.
#[derive(Clone, Copy)]
pub(super) enum Recalled {
    /// The leader remembers this very batch, with the leader epoch in which it was appended and the offset after it.
    Batch { written_in: Epoch, end: Offset },
    /// The leader knows the producer and its last sequence number, but not this batch.
    Producer { last: i32 },
    /// The leader does not know the producer.
    Nothing,
}

/// Looks a batch up in the leader's producer state, which consists of the producer's last batches in the log
/// (`ProducerStateEntry`, `ProducerAppendInfo`).
pub(super) fn recall<L: Log>(state: &State<L>, broker: BrokerId, sent: Sent, batch: Batch, rules: Rules) -> Recalled {
    let Some(b) = state.broker(broker) else { return Recalled::Nothing };
    let leader_epoch = state.view(broker).map_or(Epoch::MAX, |view| view.leader_epoch);
    let last = batch.first + batch.count - 1;
    let mut newest = None;
    let mut later = 0;
    for at in (0..b.log.end()).rev() {
        let Some(record) = b.log.record(at) else { continue };
        let known = guards::knows_batch(rules, record.epoch, leader_epoch);
        if !known || sent.producer(record.id) != batch.producer || !sent.ends_batch(record.id) {
            continue;
        }
        if record.id == last && guards::remembers_batch(rules, later) {
            return Recalled::Batch { written_in: record.epoch, end: at + 1 };
        }
        newest = newest.or(Some(record.id));
        later += 1;
    }
    // `remembered` is empty unless idempotence.truncation is off. Then the leader also finds batches that it has
    // truncated.
    let cut = (0..b.remembered.end()).find_map(|at| Some((at, b.remembered.record(at).filter(|r| r.id == last)?)));
    match (cut, newest) {
        (Some((at, record)), _) => Recalled::Batch { written_in: record.epoch, end: at + 1 },
        (None, Some(newest)) => Recalled::Producer { last: sent.sequence(newest) as i32 },
        (None, None) => Recalled::Nothing,
    }
}

/// Whether a broker's log contains a batch.
pub fn has_batch<L: Log>(state: &State<L>, broker: BrokerId, batch: Batch) -> bool {
    let log = state.broker(broker).map(|b| &b.log);
    log.is_some_and(|log| (0..log.end()).any(|at| log.record(at).is_some_and(|r| r.id == batch.first)))
}

/// Whether the log is empty, or begins with the first record that its producer sent. Otherwise the producer's earlier
/// records are lost, because their retries are out of order.
pub fn keeps_first<L: Log>(log: &L, sent: Sent) -> bool {
    log.record(0).is_none_or(|first| sent.sequence(first.id) == 0)
}

/// Whether the log contains no record twice.
pub fn no_duplicate<L: Log>(log: &L) -> bool {
    let mut seen = 0u32;
    (0..log.end()).filter_map(|at| log.record(at)).all(|r| {
        let new = seen & 1 << r.id == 0;
        seen |= 1 << r.id;
        new
    })
}

/// Whether the first copies of each producer's records are in the log in the order in which they were sent. (Further
/// copies are covered by [`no_duplicate`].)
pub fn in_order<L: Log>(log: &L, sent: Sent) -> bool {
    let mut seen = 0u32;
    (0..log.end()).filter_map(|at| log.record(at)).all(|r| {
        let later = (r.id + 1..u8::BITS).any(|id| seen & 1 << id != 0 && sent.producer(id) == sent.producer(r.id));
        let again = seen & 1 << r.id != 0;
        seen |= 1 << r.id;
        again || !later
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::replication::log::PackedLog;

    fn log(ids: &[u32]) -> PackedLog {
        let mut log = PackedLog::default();
        ids.iter().for_each(|id| log.append(0, *id, 1));
        log
    }

    fn batch(producer: u8, first: u32, count: u32) -> Batch {
        Batch { producer, first, count }
    }

    /// The first producer sent 0 and 1, 3 (never appended), and 4 and 5 in one batch; the second one sent 2.
    fn sent() -> Sent {
        let mut sent = Sent::default();
        for (next, batch) in [(0, batch(0, 0, 1)), (1, batch(0, 1, 1)), (2, batch(1, 2, 1)), (3, batch(0, 4, 2))] {
            sent = sent.with(next, batch);
        }
        sent
    }

    #[test]
    fn retries_are_the_producers_last_batches_unchanged() {
        let last = |producer, limit| sent().in_flight(producer, 6, limit).into_vec();
        assert_eq!(last(0, 1), [batch(0, 4, 2)]);
        assert_eq!(last(0, 3), [batch(0, 4, 2), batch(0, 3, 1), batch(0, 1, 1)]);
        assert_eq!(last(0, 5).len(), 4);
        assert_eq!(last(1, 5), [batch(1, 2, 1)]);
    }

    #[test]
    fn sequence_numbers_are_counted_per_producer() {
        let sequences = |ids: &[u32]| ids.iter().map(|id| sent().sequence(*id)).collect::<Vec<_>>();
        assert_eq!(sequences(&[0, 1, 3, 4, 5]), [0, 1, 2, 3, 4]);
        assert_eq!(sequences(&[2]), [0]);
        assert_eq!((0..6).filter(|id| sent().ends_batch(*id)).collect::<Vec<_>>(), [0, 1, 2, 3, 5]);
    }

    #[test]
    fn order_is_checked_on_first_copies_per_producer() {
        for (ids, ordered, once) in [
            (&[0, 1, 3][..], true, true),
            (&[0, 3], true, true),
            (&[1, 0], false, true),
            (&[0, 1, 0], true, false),
            (&[2, 0, 2, 1], true, false),
            (&[3, 2, 1], false, true),
        ] {
            assert_eq!((in_order(&log(ids), sent()), no_duplicate(&log(ids))), (ordered, once), "{ids:?}");
        }
    }

    #[test]
    fn a_leader_derives_the_producer_state_from_its_log() {
        let bound = crate::replication::Bound {
            idempotent: true,
            producers: 2,
            in_flight: 2,
            ..crate::replication::bounds::NOTHING
        };
        let judge = |ids: &[u32], b: Batch| {
            let mut state: State<PackedLog> = State::initial(1, 0, 1, false);
            state.brokers[0].log = log(ids);
            verdict(&state, 0, sent(), b, &bound.config())
        };
        assert_eq!(judge(&[], batch(0, 3, 1)), BatchOutcome::OutOfOrder);
        assert_eq!(judge(&[], batch(1, 2, 1)), BatchOutcome::Append);
        assert_eq!(judge(&[2], batch(0, 3, 1)), BatchOutcome::Append);
        assert_eq!(judge(&[0, 2], batch(0, 1, 1)), BatchOutcome::Append);
        assert_eq!(judge(&[0, 2], batch(0, 3, 1)), BatchOutcome::OutOfOrder);
        assert_eq!(judge(&[0, 2, 1], batch(0, 0, 1)), BatchOutcome::Duplicate { end: 1 });
        assert_eq!(judge(&[0, 1, 2], batch(1, 2, 1)), BatchOutcome::Duplicate { end: 3 });
        assert_eq!(judge(&[0, 1, 3, 4, 5], batch(0, 4, 2)), BatchOutcome::Duplicate { end: 5 });
        // The first of five batches is remembered, the first of six is not.
        let long = Sent::default();
        let mut state: State<PackedLog> = State::initial(1, 0, 1, false);
        for (n, remembered) in [(5, true), (6, false)] {
            state.brokers[0].log = log(&(0..n).collect::<Vec<_>>());
            let known = verdict(&state, 0, long, batch(0, 0, 1), &bound.config());
            assert_eq!(known == BatchOutcome::Duplicate { end: 1 }, remembered, "{known:?}");
            assert!(remembered || known == BatchOutcome::OutOfOrder);
        }
    }
}
