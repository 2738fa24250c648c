//! Paths of the models of groups, transactions and the quorum: written as traces, and replayed in the core.

pub mod groups;
pub mod quorum;
pub mod transactions;
