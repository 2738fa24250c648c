//! Share groups (KIP-932): the two machines that decide what becomes of each record.
//!
//! A [`ShareLeader`] runs where partitions are led. It locks records for the members of one group, and reports their
//! acknowledgements to the [`ShareCoordinator`], whose log keeps them for the next leader:
//!
//! ```text
//! member ── fetch, acknowledge ──▶ ShareLeader ── read, write ──▶ ShareCoordinator ──▶ __share_group_state
//! ```
//!
//! Calls to the coordinator can be late, fail, or arrive twice and in any order. `specs/shares.md` has the rules that
//! make this safe. Who is a member, and which partitions it reads, is the group coordinator's concern.

mod acknowledge;
mod batching;
mod coordinator;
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
    Acquired, CallId, FetchLimit, LogBatch, LogRead, ShareEffect, ShareRequest, ShareResponse, ShareSettings,
    ShareState, ShareWrite,
};
pub use partition::SharePartition;
pub use records::{LockId, Record};
pub use stored::{batch_of, range_of};
