//! Finds the fetched batches that a consumer with `read_committed` skips.

use std::collections::BTreeSet;

use bellwether_wire::messages::fetch_response::AbortedTransaction;
use bellwether_wire::{Batch, batch};

/// The aborted transactions of one Fetch response. As in Kafka's consumer, nothing carries over to the next response,
/// and the last stable offset is left to the broker.
pub struct Aborted {
    /// The first offset and producer id of each aborted transaction that has not begun yet.
    ahead: BTreeSet<(i64, i64)>,
    /// The producer ids of the aborted transactions that have begun and not ended.
    open: BTreeSet<i64>,
}

impl Aborted {
    /// Takes the list of a Fetch response.
    pub fn new(listed: &[AbortedTransaction]) -> Aborted {
        let ahead = listed.iter().map(|aborted| (aborted.first_offset, aborted.producer_id.0)).collect();
        Aborted { ahead, open: BTreeSet::new() }
    }

    /// Whether a batch belongs to an aborted transaction. Call this for each batch of the response, in order.
    pub fn contains(&mut self, batch: &Batch) -> bool {
        let header = &batch.header;
        while self.ahead.first().is_some_and(|(first, _)| *first <= header.last_offset()) {
            self.open.extend(self.ahead.pop_first().map(|(_, producer)| producer));
        }
        if batch::marker(batch).is_some_and(|marker| !marker.commit) {
            self.open.remove(&header.producer_id);
        }
        header.is_transactional() && self.open.contains(&header.producer_id)
    }
}
