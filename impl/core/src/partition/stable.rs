//! The last stable offset, and what consumers with `read_committed` see (KIP-98).

use bellwether_state::AbortedTransaction;
use bellwether_trace::{AbortedTxn, Event, Rule, TxnRead};
use bellwether_wire::ResponseError;
use bellwether_wire::batch::BatchHeader;

use super::{ConsumerFetch, Partition};
use crate::Effects;

/// A transaction whose marker is in the log, but may not be committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct UnreplicatedTxn {
    first_offset: i64,
    pub marker_offset: i64,
}

/// The state of the log when a fetch with `read_committed` arrived. The fetch may then wait, and its response must not
/// depend on these values. Only the mutants without `txn.read-one-bound` and `txn.read-aborted-list` use them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReadCommitted {
    found_open: bool,
    log_end: i64,
}

impl Partition {
    /// The last stable offset: every transaction with records below it has a committed marker. It lies between the log
    /// start and the high watermark.
    pub fn last_stable_offset(&self) -> i64 {
        // A transaction stays unstable until its marker is committed, because a new leader might not have the marker.
        let unreplicated = self.unreplicated.iter().rev().take_while(|txn| txn.marker_offset >= self.high_watermark);
        let unstable = unreplicated.map(|txn| txn.first_offset).chain(self.producers.first_open_offset());
        unstable.map(|first| first.max(self.log_start)).fold(self.high_watermark, i64::min)
    }

    /// Where a producer's open transaction begins.
    pub(super) fn open_since(&self, producer_id: i64) -> Option<i64> {
        self.producers.first_open_offset()?;
        self.producers.producer(producer_id).map(|known| known.txn_first_offset).filter(|first| *first >= 0)
    }

    /// Updates the producers' state with an appended batch. `batch` has its offset in the log.
    pub(super) fn note_batch(&mut self, batch: &BatchHeader) {
        if batch.is_control()
            && let Some(first_offset) = self.open_since(batch.producer_id)
        {
            let committed = self.unreplicated.partition_point(|txn| txn.marker_offset < self.high_watermark);
            self.unreplicated.drain(..committed);
            self.unreplicated.push_back(UnreplicatedTxn { first_offset, marker_offset: batch.base_offset });
        }
        self.producers.append(batch);
    }

    /// Notes the state of the log when a fetch with `read_committed` arrives.
    pub fn look(&self) -> ReadCommitted {
        ReadCommitted { found_open: self.last_stable_offset() < self.high_watermark, log_end: self.log_end }
    }

    /// The end of what a consumer with `read_committed` may see.
    pub fn stable_bound(&self, look: &ReadCommitted) -> i64 {
        let bounded = self.rules.on(Rule::TxnReadStable) && (look.found_open || self.rules.on(Rule::TxnReadOneBound));
        if bounded { self.last_stable_offset() } else { self.read_bound() }
    }

    /// [`Partition::read`] up to [`Partition::stable_bound`]: events `read` and `txn-read`. `aborted` are the aborted
    /// transactions that the log has for these records; a `compacted` log may lack those that have no records left.
    /// Returns the list for the consumer.
    pub fn read_committed(
        &mut self,
        fetch: &ConsumerFetch,
        look: &ReadCommitted,
        end: i64,
        aborted: &[AbortedTransaction],
        compacted: bool,
        fx: &mut Effects,
    ) -> Result<Vec<AbortedTxn>, ResponseError> {
        if end > self.stable_bound(look) {
            return Err(ResponseError::OffsetOutOfRange);
        }
        self.read(fetch, end, fx)?;
        let listed =
            aborted.iter().filter(|txn| self.rules.on(Rule::TxnReadAbortedList) || txn.last_offset < look.log_end);
        let aborted: Vec<_> =
            listed.map(|txn| AbortedTxn { producer: txn.producer_id, first_offset: txn.first_offset }).collect();
        fx.trace(Event::TxnRead(TxnRead {
            tp: self.tp,
            last_stable: self.last_stable_offset(),
            aborted: aborted.clone(),
            compacted,
        }));
        Ok(aborted)
    }

    /// Says that the request behind the last read has asked for `read_committed`: event `txn-isolation`. The host takes
    /// this from the request, so that a trace shows a fetch that was served with the wrong isolation level.
    pub fn report_isolation(&self, fx: &mut Effects) {
        fx.trace(Event::TxnIsolation { tp: self.tp });
    }
}
