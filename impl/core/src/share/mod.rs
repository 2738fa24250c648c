//! Share groups (KIP-932): the two machines that track the delivery of each record.
//!
//! A share group reads a topic as a queue: several members take records from the same partition, and acknowledge each
//! one. A [`ShareLeader`] runs on each broker that leads such partitions. It locks records for the members of one
//! group, and reports their acknowledgements to the [`ShareCoordinator`], whose log keeps them for the next leader:
//!
//! ```text
//! member ── fetch, acknowledge ──▶ ShareLeader ── read, write ──▶ ShareCoordinator ──▶ __share_group_state
//! ```
//!
//! Calls to the coordinator can be late, fail, or arrive twice and in any order. `leader.rs` and `coordinator.rs` each
//! open with an overview of how they cope, and `specs/shares.md` has all the rules. Membership and the assignment of
//! partitions belong to the group coordinator (`group/share.rs`).
//!
//! | file | holds |
//! |---|---|
//! | `leader.rs`, `sessions.rs` | one group on one broker, and its members' share sessions |
//! | `load.rs`, `partition.rs` | how a leader loads a partition's state, and how the start offset moves |
//! | `fetch.rs`, `batching.rs` | which records a fetch acquires, and how many at once |
//! | `acknowledge.rs` | acknowledgements, releases and expired locks |
//! | `dead_letters.rs` | what waits until a dead letter is written |
//! | `records.rs`, `spans.rs` | the states and locks of records, stored as ranges |
//! | `coordinator.rs`, `stored.rs` | the share coordinator, and how it merges writes |
//! | `messages.rs` | the inputs and effects of both machines |

mod acknowledge;
mod batching;
mod coordinator;
mod dead_letters;
mod fetch;
mod leader;
mod load;
mod messages;
mod partition;
mod records;
mod sessions;
mod spans;
mod stored;
#[cfg(test)]
mod tests;

pub use bellwether_trace::{Acknowledgement, RecordState, StateRange};
pub use coordinator::{ShareCoordinator, ShareCoordinatorConfig};
pub use leader::ShareLeader;
pub use messages::{
    Acquired, CallId, DeadRecords, FetchLimit, LogBatch, LogRead, ShareEffect, ShareRequest, ShareResponse,
    ShareSettings, ShareState, ShareWrite,
};
pub use partition::SharePartition;
pub use records::{LockId, Record};
pub use stored::{batch_of, range_of};
