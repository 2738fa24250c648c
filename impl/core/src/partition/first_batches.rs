//! The producers that will send their first batch to a partition again, because it was refused.
//!
//! A partition lets an unknown producer begin at any sequence number. If it takes the second batch while the first waits
//! for its retry, the retry is out of order, and the first batch is lost (KAFKA-15591). But a producer also begins above
//! 0 for good reasons: its earlier batches were too large, or were deleted with their log. The batch itself does not show
//! the difference, but its connection does: a batch can overtake only one that has just failed on the same connection.
//!
//! So each connection has a [`RefusedFirstBatches`]. It expects a retry after an error that all producers retry, and stops
//! expecting it when one of these happens:
//!
//! - The retry arrives, or the first batch gets an error that makes its producer give up.
//! - More batches have followed than a producer can have in flight.
//! - The connection has had no refusal for some seconds, so the producer has retried elsewhere.
//! - A topic is deleted. The retry may have gone to another leader of the old topic, and a new topic of the same name
//!   would wait for it in vain.
//!
//! deviation[broker.first-sequence]

use std::collections::BTreeMap;

use bellwether_wire::{BatchHeader, ResponseError};

use super::Permit;
use crate::Millis;

/// An idempotent producer has at most five batches in flight, so at most this many can follow the first.
const MOST_FOLLOWERS: u8 = 4;
/// A batch that arrives this long after the last refusal was not in flight behind the refused one.
const IN_FLIGHT_FOR_MS: Millis = 5_000;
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

impl<'a> BatchSender<'a> {
    /// A sender that has no first batch to retry.
    pub fn with_permit(permit: Option<&'a Permit>) -> Self {
        BatchSender { permit, retries_first_batch: false }
    }
}

/// The first batches that were refused on one connection. A `key` stands for a partition, a producer id and an epoch.
#[derive(Debug, Default)]
pub struct RefusedFirstBatches {
    /// By key: how many later batches may still be in flight.
    followers: BTreeMap<u64, u8>,
    /// When any batch was last refused.
    last_refusal: Millis,
}

impl RefusedFirstBatches {
    /// Whether no producer is expected to retry. [`RefusedFirstBatches::arrived`] then has nothing to do.
    pub fn is_empty(&self) -> bool {
        self.followers.is_empty()
    }

    /// Notes that a batch has got this error.
    pub fn refused(&mut self, now: Millis, key: u64, batch: &BatchHeader, error: ResponseError) {
        self.last_refusal = now;
        if !is_first_batch(batch) {
            return;
        }
        if !is_retried(error) {
            self.followers.remove(&key);
        } else if self.followers.len() < MOST_REFUSED {
            self.followers.insert(key, MOST_FOLLOWERS);
        }
    }

    /// Notes that a batch has arrived. Returns whether its producer will send its first batch again. `last_deletion` is
    /// when the broker last learned that a topic was deleted.
    pub fn arrived(&mut self, now: Millis, last_deletion: Option<Millis>, key: u64, batch: &BatchHeader) -> bool {
        let is_too_late = now.saturating_sub(self.last_refusal) > IN_FLIGHT_FOR_MS;
        if is_too_late || last_deletion > Some(self.last_refusal) {
            self.followers.clear();
        }
        let Some(followers) = self.followers.remove(&key) else { return false };
        if is_first_batch(batch) {
            return false;
        }
        if followers > 1 {
            self.followers.insert(key, followers - 1);
        }
        true
    }
}

/// Whether a batch is the first that an idempotent producer sends to its partition in its epoch.
pub fn is_first_batch(batch: &BatchHeader) -> bool {
    batch.is_idempotent() && batch.base_sequence == 0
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
    const NOW: Millis = 10_000;

    fn batch(base_sequence: i32) -> BatchHeader {
        BatchHeader { producer_id: 4000, producer_epoch: 0, base_sequence, ..BatchHeader::default() }
    }

    fn after_first_batch_got(error: ResponseError) -> RefusedFirstBatches {
        let mut connection = RefusedFirstBatches::default();
        connection.refused(NOW, KEY, &batch(0), error);
        connection
    }

    #[test]
    fn later_batches_wait_until_the_first_has_come_again() {
        let mut connection = after_first_batch_got(ResponseError::NotEnoughReplicas);
        assert!(!connection.arrived(NOW, None, KEY + 1, &batch(1)), "another partition or producer");
        assert_eq!(
            [1, 0, 1].map(|sequence| connection.arrived(NOW, None, KEY, &batch(sequence))),
            [true, false, false]
        );
    }

    #[test]
    fn nobody_waits_for_a_batch_that_its_producer_gives_up() {
        assert!(!after_first_batch_got(ResponseError::MessageTooLarge).arrived(NOW, None, KEY, &batch(1)));
    }

    #[test]
    fn only_the_batches_that_can_be_in_flight_wait() {
        let mut connection = after_first_batch_got(ResponseError::NotLeaderOrFollower);
        let waits = [1, 2, 3, 4, 5].map(|sequence| connection.arrived(NOW, None, KEY, &batch(sequence)));
        assert_eq!(waits, [true, true, true, true, false]);
    }

    #[test]
    fn nobody_waits_longer_than_a_batch_can_be_in_flight() {
        let waits_at = |now| after_first_batch_got(ResponseError::NotEnoughReplicas).arrived(now, None, KEY, &batch(1));
        assert!(waits_at(NOW + 5_000));
        assert!(!waits_at(NOW + 5_001));
    }

    #[test]
    fn nobody_waits_after_a_topic_was_deleted() {
        let waits_after_deletion_at =
            |at| after_first_batch_got(ResponseError::UnknownTopicId).arrived(NOW + 10, Some(at), KEY, &batch(1));
        assert!(waits_after_deletion_at(NOW - 1));
        assert!(!waits_after_deletion_at(NOW + 1));
    }
}
