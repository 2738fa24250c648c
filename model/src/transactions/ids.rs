//! How a state numbers producer ids and their epochs.
//!
//! An "epoch" in a state stands for a producer id together with an epoch. It counts the epochs of all ids from 1, so a
//! later producer always has a higher number. With `max-epoch=2`, the numbers 1 to 3 are the epochs 0 to 2 of the first
//! id, and 4 is the epoch 0 of the second.

use bellwether_trace::Producer;

use super::action::Config;
use super::epochs::{Coordinator, Entry};
use super::state::{Partition, RecordStatus, Set, State, Txn};

/// The number of producer ids whose epochs fit into a packed state.
pub const IDS: usize = 5;

/// Whether epochs are bumped, and where they run out.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Epochs {
    /// The largest epoch of a producer id; 0 if epochs never run out.
    pub max: u8,
    /// Whether producers may bump their epoch.
    pub bumps: bool,
}

impl Epochs {
    /// Whether epochs are bumped or run out. If not, the fields for bumps and further producer ids keep their defaults.
    pub fn bump_or_run_out(self) -> bool {
        self != Epochs::default()
    }

    /// The producer id of a number, counted from 0.
    pub fn id(self, number: u8) -> u8 {
        if self.max == 0 { 0 } else { number.saturating_sub(1) / (self.max + 1) }
    }

    /// The producer id and the epoch that a number stands for.
    pub fn producer(self, number: u8) -> Producer {
        let id = self.id(number);
        Producer { id: id.into(), epoch: i16::from(number - id * (self.max + 1)) - 1 }
    }

    /// The inverse of [`Epochs::producer`].
    pub fn number(self, producer: Producer) -> u8 {
        (producer.id * i64::from(self.max + 1) + i64::from(producer.epoch) + 1) as u8
    }

    /// A transaction as the guards see it.
    pub fn entry(self, txn: Txn) -> Entry {
        let producer = self.producer(txn.epoch);
        Entry {
            phase: txn.phase,
            producer,
            next_id: txn.has_next_id.then_some(producer.id + 1),
            previous_id: txn.has_previous_id.then_some(producer.id - 1),
            previous_epoch: txn.previous_epoch.checked_sub(1).map(i16::from),
        }
    }

    pub(super) fn txn(self, entry: Entry, partitions: Set) -> Txn {
        Txn {
            phase: entry.phase,
            epoch: self.number(entry.producer),
            partitions,
            has_next_id: entry.next_id.is_some(),
            has_previous_id: entry.previous_id.is_some(),
            // Only a bump reads it.
            previous_epoch: entry.previous_epoch.filter(|_| self.bumps).map_or(0, |epoch| (epoch + 1) as u8),
        }
    }

    /// A number in words.
    pub(crate) fn name(self, number: u8) -> String {
        match self.producer(number) {
            Producer { id, epoch } if self.max > 0 && number > 0 => format!("epoch {epoch} of producer id {id}"),
            _ => format!("epoch {number}"),
        }
    }
}

impl State {
    /// The coordinator, as its guards see it.
    pub fn guards(&self, config: &Config) -> Coordinator {
        let entry = config.epochs.entry(self.txn);
        let max_epoch = if config.epochs.max == 0 { i16::MAX } else { config.epochs.max.into() };
        Coordinator { entry, rules: config.rules, older: config.older, max_epoch, unused_id: entry.producer.id + 1 }
    }

    /// What a partition knows about a producer id. An id that does not fit has broken txn.epoch-forward already.
    pub fn known(&self, partition: u8, id: u8) -> Partition {
        match usize::from(id).min(IDS - 1) {
            0 => self.partitions[usize::from(partition)],
            id => self.later_ids[id - 1][usize::from(partition)],
        }
    }

    pub(super) fn known_mut(&mut self, partition: u8, id: u8) -> &mut Partition {
        match usize::from(id).min(IDS - 1) {
            0 => &mut self.partitions[usize::from(partition)],
            id => &mut self.later_ids[id - 1][usize::from(partition)],
        }
    }

    /// The highest epoch that a partition has for any producer id; 0 for none.
    pub(crate) fn latest_epoch(&self, partition: u8) -> u8 {
        (0..IDS as u8).map(|id| self.known(partition, id).epoch).fold(0, u8::max)
    }

    /// The producer ids that have an open transaction in a partition.
    pub(super) fn open_ids(&self, partition: u8) -> impl Iterator<Item = u8> {
        self.attempts.iter().filter(move |a| a.records[usize::from(partition)] == RecordStatus::Open).map(|a| a.id)
    }
}
