//! Kafka's protocols as Stateright models, and an engine that explores them exhaustively.

pub mod bound;
pub mod check;
mod checked;
mod choice;
pub mod engine;
#[doc(hidden)]
pub mod exchange;
pub mod groups;
pub mod guarantees;
mod half;
#[doc(hidden)]
pub mod kafka;
#[doc(hidden)]
pub mod keys;
mod label;
pub mod quorum;
pub mod replication;
pub mod rules;
pub mod set;
#[doc(hidden)]
pub mod shares;
#[doc(hidden)]
pub mod stepper;
pub mod transactions;
#[cfg(test)]
mod walks;
