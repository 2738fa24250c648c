//! What a cleaner run knows about transactions (Kafka's `CleanedTransactionMetadata`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_state::AbortedTransaction;
use bellwether_wire::{Batch, BatchHeader, batch};

/// The role of a batch in its transaction.
#[derive(Clone, Copy, Debug)]
pub(super) enum Role {
    /// Its records are committed, or belong to no transaction.
    Visible,
    /// Its records are aborted.
    Aborted,
    /// A control batch that must stay, with its index entry if it aborts a transaction.
    Control(Option<AbortedTransaction>),
    /// A marker whose transaction has no batch left in the log, and whether it is its producer's first marker there.
    SpentMarker { first: bool },
}

/// The transactions in the segments of a run. All of them are decided.
#[derive(Default)]
pub(super) struct Transactions {
    /// By producer id and the offset of the marker.
    aborted: BTreeMap<(i64, i64), AbortedTransaction>,
    /// The producers with a transactional batch since their last marker. Batches that this run removes count too,
    /// because the cleaned segment may never replace the old one.
    pub awaiting_marker: BTreeSet<i64>,
    /// The producers with a marker so far.
    marked: BTreeSet<i64>,
}

impl Transactions {
    pub fn new(aborted: Vec<AbortedTransaction>) -> Self {
        let aborted = aborted.into_iter().map(|a| ((a.producer_id, a.last_offset), a)).collect();
        Transactions { aborted, ..Transactions::default() }
    }

    /// Whether a batch belongs to an aborted transaction.
    pub fn is_aborted(&self, header: &BatchHeader) -> bool {
        let later = (header.producer_id, header.base_offset)..=(header.producer_id, i64::MAX);
        header.is_transactional()
            && self.aborted.range(later).next().is_some_and(|(_, a)| a.first_offset <= header.base_offset)
    }

    /// Classifies the next batch. It must be called for every batch from the start of the log, in order, across all
    /// groups of segments (KAFKA-8351) and to the end of the last group (KAFKA-13727).
    pub fn observe(&mut self, batch: &Batch) -> Role {
        let header = &batch.header;
        if !header.is_control() {
            if header.is_transactional() {
                self.awaiting_marker.insert(header.producer_id);
            }
            return if self.is_aborted(header) { Role::Aborted } else { Role::Visible };
        }
        let is_marker = header.record_count == 0 || batch::marker(batch).is_some();
        let first = is_marker && self.marked.insert(header.producer_id);
        if is_marker && !self.awaiting_marker.remove(&header.producer_id) {
            return Role::SpentMarker { first };
        }
        Role::Control(self.aborted.get(&(header.producer_id, header.last_offset())).copied())
    }
}
