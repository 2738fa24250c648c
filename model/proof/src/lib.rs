//! Proofs.

#![allow(missing_docs)]

pub mod counterexample;
pub mod evaluate;
mod groups;
pub mod parse;
mod replication;
mod quorum;
pub mod smt;
pub mod solver;
pub mod spec;
pub mod structure;
pub mod theorems;
pub mod tie;
