//! The producers that will send their first batch to a partition again, because it was refused.
//!
//! A partition lets an unknown producer begin at any sequence number. If it takes the second batch while the first waits
//! for its retry, the retry is out of order, and the first batch is lost (KAFKA-15591). But a producer also begins above
//! 0 for good reasons: its earlier batches were too large, or were deleted with their log. The batch itself does not show
//! the difference, but its connection does: a batch can overtake only one that has just failed on the same connection.
//!
//! deviation[broker.first-sequence]

use std::collections::BTreeMap;

use bellwether_wire::{BatchHeader, ResponseError};

use super::Permit;

/// An idempotent producer has at most five batches in flight, so at most this many can follow the first.
const MOST_FOLLOWERS: u8 = 4;
/// The number of refused batches that one connection remembers.
const MOST_REFUSED: usize = 1_000;

/// What the broker knows about the sender of a batch, apart from the batch.
#[derive(Clone, Copy, Debug, Default)]
pub struct BatchSender<'a> {
    /// Its permit, if the batch belongs to a transaction.
    pub permit: Option<&'a Permit>,
    /// Whether it will send its first batch to this partition again.
    pub retries_first_batch: bool,
}

/// The first batches that were refused on one connection. A `key` stands for a partition, a producer id and an epoch.
#[derive(Debug, Default)]
pub struct RefusedFirstBatches {
    /// By key: how many later batches may still be in flight.
    followers: BTreeMap<u64, u8>,
}

impl RefusedFirstBatches {
    /// Whether no producer is expected to retry.
    pub fn is_empty(&self) -> bool {
        self.followers.is_empty()
    }

    /// Notes that a batch has got this error.
    pub fn refused(&mut self, key: u64, batch: &BatchHeader, error: ResponseError) {
        if !batch.is_idempotent() || batch.base_sequence != 0 {
            return;
        }
        if is_retried(error) && self.followers.len() < MOST_REFUSED {
            self.followers.insert(key, MOST_FOLLOWERS);
        } else if !is_retried(error) {
            self.followers.remove(&key);
        }
    }

    /// Notes that a batch has arrived. Returns whether its producer will send its first batch again.
    pub fn arrived(&mut self, key: u64, batch: &BatchHeader) -> bool {
        let Some(left) = self.followers.remove(&key).filter(|_| batch.base_sequence != 0) else { return false };
        if left > 1 {
            self.followers.insert(key, left - 1);
        }
        true
    }
}

/// Whether all idempotent producers send a batch again after this error. Some give up on the others.
fn is_retried(error: ResponseError) -> bool {
    matches!(
        error,
        ResponseError::UnknownTopicOrPartition
            | ResponseError::UnknownTopicId
            | ResponseError::NotLeaderOrFollower
            | ResponseError::NotEnoughReplicas
            | ResponseError::NotEnoughReplicasAfterAppend
            | ResponseError::RequestTimedOut
            | ResponseError::KafkaStorageError
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: u64 = 7;

    fn batch(base_sequence: i32) -> BatchHeader {
        BatchHeader { producer_id: 4000, producer_epoch: 0, base_sequence, ..BatchHeader::default() }
    }

    fn after_first_batch_got(error: ResponseError) -> RefusedFirstBatches {
        let mut connection = RefusedFirstBatches::default();
        connection.refused(KEY, &batch(0), error);
        connection
    }

    #[test]
    fn later_batches_wait_until_the_first_has_come_again() {
        let mut connection = after_first_batch_got(ResponseError::NotEnoughReplicas);
        assert!(!connection.arrived(KEY + 1, &batch(1)), "another partition or producer");
        assert_eq!([1, 0, 1].map(|sequence| connection.arrived(KEY, &batch(sequence))), [true, false, false]);
    }

    #[test]
    fn nobody_waits_for_a_batch_that_its_producer_gives_up() {
        assert!(!after_first_batch_got(ResponseError::MessageTooLarge).arrived(KEY, &batch(1)));
    }

    #[test]
    fn only_the_batches_that_can_be_in_flight_wait() {
        let mut connection = after_first_batch_got(ResponseError::NotLeaderOrFollower);
        let waits = [1, 2, 3, 4, 5].map(|sequence| connection.arrived(KEY, &batch(sequence)));
        assert_eq!(waits, [true, true, true, true, false]);
    }
}
