//! The inputs and outputs of a partition.

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_trace::{ErrorCode, NodeId};
use bellwether_wire::batch::BatchHeader;

use crate::Token;

/// A replica's log as recovery found it.
#[derive(Clone, Debug)]
pub struct Recovered {
    /// The offset of the first record.
    pub log_start: i64,
    /// The offset after the last record.
    pub log_end: i64,
    /// From the checkpoint; [`super::Partition::new`] clamps it to the log.
    pub high_watermark: i64,
    /// The leader epochs in the log.
    pub epochs: EpochCache,
    /// The last batches of idempotent producers.
    pub producers: ProducerStates,
}

/// An accepted produce request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Produced {
    /// The offset of the first record; for a duplicate, that of the original.
    pub base_offset: i64,
    /// The offset after the last record of the batch.
    pub end: i64,
    /// The log already has the batch: nothing is appended.
    pub duplicate: bool,
    /// The batch's largest timestamp, as stored in the log.
    pub timestamp: i64,
    /// The response comes as [`crate::Effect::Produced`], possibly among this step's effects.
    pub waiting: bool,
}

/// A follower's fetch, as its leader receives it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IncomingFetch {
    /// The shell's id for the request; it distinguishes two requests with equal fields.
    pub token: Token,
    /// The sender.
    pub follower: NodeId,
    /// The follower's leader epoch.
    pub leader_epoch: i32,
    /// Its log end offset.
    pub fetch_offset: i64,
    /// The latest epoch of its log, -1 if there is none.
    pub last_fetched_epoch: i32,
    /// The follower's broker epoch.
    pub broker_epoch: i64,
    /// The start of its log.
    pub log_start: i64,
}

/// How a valid fetch of a follower ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplicaFetchResult {
    /// The records that were read, and the high watermark.
    Records {
        /// The leader's high watermark.
        high_watermark: i64,
    },
    /// An error: the leadership that the fetch was sent to is over.
    Error(ErrorCode),
    /// No response is sent: a later fetch from this follower has arrived, or this fetch has had its response, or the
    /// requested records are not in the log.
    Superseded,
}

/// A fetch that a follower sends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OutgoingFetch {
    /// The receiver.
    pub leader: NodeId,
    /// The follower's leader epoch.
    pub leader_epoch: i32,
    /// Its log end offset.
    pub fetch_offset: i64,
    /// The latest epoch of its log, -1 if there is none.
    pub last_fetched_epoch: i32,
    /// The follower's broker epoch.
    pub broker_epoch: i64,
    /// The start of its log.
    pub log_start: i64,
}

/// A leader's response.
#[derive(Clone, Copy, Debug)]
pub struct LeaderResponse<'a> {
    /// Kafka's error code, 0 for none.
    pub error: i16,
    /// If the logs diverge: the leader's epoch and its end offset.
    pub diverging: Option<(i32, i64)>,
    /// The leader's high watermark.
    pub high_watermark: i64,
    /// The start of the leader's log, -1 if not given.
    pub log_start: i64,
    /// The headers of the received batches, in order.
    pub batches: &'a [BatchHeader],
}
