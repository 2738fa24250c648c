//! Paths of the models of groups, transactions and the quorum: written as traces, and replayed in the core. Those of
//! share groups are only replayed.

pub mod groups;
pub mod quorum;
pub mod shares;
pub mod transactions;
