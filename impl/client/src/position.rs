//! A consumer's position in a partition, and how the response to a fetch moves it.

use bellwether_wire::BatchError;
use bellwether_wire::batch::{self, Batch, Record};
use bellwether_wire::compression::MAX_DECOMPRESSED;
use bellwether_wire::messages::fetch_response::PartitionData;

use crate::Aborted;

/// Where a consumer reads next, which is also what it commits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Position {
    /// The next offset to read.
    pub offset: i64,
    /// The leader epoch of the record before it, or -1.
    pub epoch: i32,
}

/// A record, with what its batch says about it.
#[derive(Debug)]
pub struct Consumed {
    /// The record.
    pub record: Record,
    /// Whether the broker has set its timestamp.
    pub has_append_time: bool,
    /// The leader epoch in which it was written.
    pub leader_epoch: i32,
}

impl Position {
    /// An offset without an epoch.
    pub fn at(offset: i64) -> Position {
        Position { offset, epoch: -1 }
    }

    /// Goes back to the point of divergence, if the leader says that its log differs from what was read. Returns
    /// whether it says so.
    pub(super) fn rewind(&mut self, data: &PartitionData) -> bool {
        let divergence = &data.diverging_epoch;
        let has_diverged = divergence.epoch >= 0 && divergence.end_offset >= 0;
        if has_diverged {
            *self = Position::at(self.offset.min(divergence.end_offset));
        }
        has_diverged
    }

    /// Decodes the records from here on, and moves past them and past any markers and aborted records. The first batch
    /// arrives whole, so it may begin earlier.
    pub(super) fn read(&mut self, batches: &[Batch], mut aborted: Aborted) -> Result<Vec<Consumed>, BatchError> {
        let mut consumed = Vec::new();
        for batch in batches {
            let (has_append_time, leader_epoch) = (batch.header.is_log_append_time(), batch.header.leader_epoch);
            if !aborted.contains(batch) && !batch.header.is_control() {
                let records = batch::records(&batch::decompressed(batch.clone(), MAX_DECOMPRESSED)?)?;
                let new = records.into_iter().filter(|record| record.offset >= self.offset);
                consumed.extend(new.map(|record| Consumed { record, has_append_time, leader_epoch }));
            }
            if batch.header.next_offset() > self.offset {
                *self = Position { offset: batch.header.next_offset(), epoch: leader_epoch };
            }
        }
        Ok(consumed)
    }
}
