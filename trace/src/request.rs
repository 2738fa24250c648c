//! The parts of events that describe requests: producer batches, fetches, and their results.

use serde::{Deserialize, Serialize};

use crate::ErrorCode;

/// Identifies a batch of an idempotent producer (KIP-98).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ProducerBatch {
    /// The producer's id.
    pub id: i64,
    /// The producer's epoch.
    pub epoch: i16,
    /// The sequence number of the first record.
    pub base_sequence: i32,
    /// The sequence number of the last record. Numbers wrap to 0 after `i32::MAX`.
    pub last_sequence: i32,
}

/// The fields of a follower's fetch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct FetchRequest {
    /// The follower's leader epoch at that time.
    pub leader_epoch: i32,
    /// Its log end offset at that time.
    pub fetch_offset: i64,
    /// The latest epoch in its epoch cache at that time, or -1 if it was empty.
    pub last_fetched_epoch: i32,
}

/// The result of a leader's validation of a follower's fetch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum FetchResult {
    /// Valid. The leader now knows that the follower's log ends at the fetch offset.
    Ok,
    /// The logs diverge. `epoch` is the largest epoch in the leader's log that is not above the follower's last one,
    /// and `end` is its end offset.
    Diverging {
        /// The leader's epoch.
        epoch: i32,
        /// Its end offset.
        end: i64,
    },
    /// Rejected.
    Error(ErrorCode),
}

/// What a follower did with a response.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum FetchEffect {
    /// Appended the records, if any.
    Appended,
    /// Truncated the log at the point of divergence.
    Truncated,
    /// Reset the log to the leader's log start, which is above the end of this log.
    BegunAnew,
    /// Dropped the response, because it is an error or responds to an outdated request.
    Ignored,
}
