//! Proofs by induction that Bellwether's protocols are safe for any number of nodes, records and faults.
//!
//! A file in `specs/` describes a protocol in first-order logic, and states its inductive invariant. That one text is
//! used in two ways:
//!
//! - [`prove`] asks an SMT solver whether each action preserves each invariant. No bound is involved.
//! - [`check_ties`] evaluates the text on the states of the model, and shows that the model takes only steps that the
//!   specification allows. This is checked within the model's bounds.
//!
//! `model/proof/README.md` explains the theorems and the language. This crate serves `bellwether prove`, and its Rust interface
//! is not stable.
//!
//! | file | holds |
//! |---|---|
//! | `parse.rs`, `spec.rs` | reads a specification; the result |
//! | `smt.rs`, `solver.rs`, `proof.rs` | the obligations; Z3 and cvc5; the result for each theorem |
//! | `counterexample.rs` | a small counterexample to induction, in words |
//! | `forbidden.rs` | the histories for which a theorem must be false |
//! | `mutation.rs` | the specifications with one guard or update removed, or with one condition replaced |
//! | `structure.rs`, `evaluate.rs` | a finite state; formulas and actions in it |
//! | `tie.rs` | the search that compares a model with a specification |
//! | `replication.rs`, `groups.rs`, `quorum.rs`, `transactions.rs` | for each model, the map of its states and the explanation of its steps |
//! | `idempotence.rs` | the same for the idempotent producers in the model of replication |
//! | `theorems.rs` | the list of specifications, and what they prove |
#![allow(missing_docs, reason = "the interface is internal")]

mod counterexample;
mod evaluate;
mod forbidden;
mod groups;
mod idempotence;
mod mutation;
mod parallel;
mod parse;
mod proof;
mod quorum;
mod replication;
mod smt;
mod solver;
mod spec;
mod structure;
#[cfg(test)]
mod tests;
mod theorems;
mod tie;
mod transactions;

pub use counterexample::Counterexample;
pub use mutation::{Mutation, MutationResult, mutations};
pub use proof::{Proof, Proved, obligations, prove};
pub use solver::{Solver, SolverName};
pub use theorems::{Models, Selection, Theorem, check_ties, theorems};
pub use tie::{Failure, Outcome};
