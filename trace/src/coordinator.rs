//! The events that group and transaction coordinators have in common.

use serde::{Deserialize, Serialize};

use crate::TopicPartition;

/// A response from a coordinator's memory. It is sent only if the coordinator turns out not to be deposed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct HeldResponse {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// Distinguishes the response from the others that this coordinator holds.
    pub response: u64,
}
