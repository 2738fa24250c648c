//! Kafka's protocols as Stateright models, and an engine that explores them exhaustively.

pub mod bound;
pub mod check;
pub mod engine;
pub mod groups;
pub mod guarantees;
mod half;
pub mod quorum;
pub mod replication;
pub mod rules;
pub mod set;
pub mod transactions;
