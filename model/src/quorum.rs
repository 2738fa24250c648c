//! The controller quorum: elections, replication of the metadata log, snapshots and changes of voters.

pub mod guards;
pub mod standing;
