//! The tests of the models and their engine. They are one program, so that the generic search is compiled once.

mod engine;
mod groups;
mod guarantees;
mod kafka;
mod quorum;
mod recorded;
mod replication;
mod shares;
mod transactions;
