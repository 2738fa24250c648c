//! The aborted transactions of a segment: `<20 digits>.txnindex`, in Kafka's format (`TransactionIndex.java`).
//!
//! A transaction is listed in the segment that has its marker. Unlike the other indexes, this one must be complete: a
//! missing entry turns aborted records into committed ones.

use std::io;
use std::ops::ControlFlow;
use std::path::Path;

use bellwether_env::fs::{self, File};
use bellwether_state::{AbortedTransaction, ProducerStates};
use bellwether_wire::BatchHeader;
use bellwether_wire::batch::Marker;

use crate::index::{Index, IndexEntry};

/// An entry begins with its version, which is 0.
const VERSION_SIZE: usize = 2;

/// A search for the aborted transactions that overlap a range of offsets.
pub(crate) struct Search {
    pub from: i64,
    pub below: i64,
    pub found: Vec<AbortedTransaction>,
}

impl Search {
    /// Visits the next transaction that ends at `from` or above. Breaks if no later transaction can overlap the range.
    pub fn visit(&mut self, aborted: AbortedTransaction) -> ControlFlow<()> {
        if aborted.first_offset < self.below {
            self.found.push(aborted);
        }
        if aborted.last_stable_offset >= self.below { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }
}

/// Whether a batch can begin or end a transaction.
pub(crate) fn affects_transactions(header: &BatchHeader) -> bool {
    header.is_transactional() || header.is_control()
}

/// The index entry for a batch, if it aborts a transaction. `producers` is the state before the batch.
pub(crate) fn entry_for(
    producers: &ProducerStates,
    header: &BatchHeader,
    marker: Option<Marker>,
) -> Option<AbortedTransaction> {
    marker.filter(|marker| !marker.commit).and_then(|_| producers.aborted_by(header))
}

/// Updates the producer state with a batch, which may be a marker.
pub(crate) fn apply(producers: &mut ProducerStates, header: &BatchHeader, marker: Option<Marker>) {
    producers.append(header);
    if let Some(marker) = marker {
        producers.set_coordinator_epoch(header.producer_id, marker.coordinator_epoch);
    }
}

/// Whether a segment has a transaction index file. Only a segment with an aborted transaction needs one.
pub(crate) fn exists(dir: &Path, base: i64) -> io::Result<bool> {
    fs::exists(Index::<AbortedTransaction>::none(dir, base).path())
}

/// Replaces a segment's index on disk, and flushes it.
pub(crate) fn rebuild(
    dir: &Path,
    base: i64,
    entries: &[AbortedTransaction],
) -> io::Result<Option<Index<AbortedTransaction>>> {
    if entries.is_empty() && !exists(dir, base)? {
        return Ok(None);
    }
    let index = Index::replace_flushed(dir, base, entries)?;
    File::open(dir)?.sync_all()?;
    Ok(Some(index))
}

/// Unlike in the other indexes, offsets are absolute, because a transaction may have begun in any earlier segment.
impl IndexEntry for AbortedTransaction {
    const SUFFIX: &'static str = "txnindex";
    const SIZE: usize = 34;
    const ZEROS: [u8; 34] = [0; 34];
    type Encoded = [u8; 34];

    fn offset(&self) -> i64 {
        self.last_offset
    }

    fn encode(&self, _base: i64) -> [u8; 34] {
        let fields = [self.producer_id, self.first_offset, self.last_offset, self.last_stable_offset];
        let mut out = Self::ZEROS;
        out[VERSION_SIZE..].copy_from_slice(fields.map(i64::to_be_bytes).as_flattened());
        out
    }

    fn decode(bytes: [u8; 34], _base: i64) -> Self {
        let mut fields = [[0; 8]; 4];
        fields.as_flattened_mut().copy_from_slice(&bytes[VERSION_SIZE..]);
        let [producer_id, first_offset, last_offset, last_stable_offset] = fields.map(i64::from_be_bytes);
        AbortedTransaction { producer_id, first_offset, last_offset, last_stable_offset }
    }
}
