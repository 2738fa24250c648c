//! The tests of the models and their engine. They are one program, so that the generic search is compiled once.

mod assumptions;
mod compaction;
mod disks;
mod engine;
mod exactly_once;
mod groups;
mod guarantees;
mod kafka;
mod library;
mod liveness;
mod quorum;
mod recorded;
mod reduction;
mod replication;
mod shares;
mod simulation;
mod subscriptions;
mod successors;
mod transactions;
mod with_stateright;

use bellwether_model::check::{Mutants, Request};

/// The seed of the slow tests that draw their bounds. `cargo xtask deep` sets a fresh one in each run.
fn seed() -> u64 {
    std::env::var("BELLWETHER_SEED").map_or(0, |seed| seed.parse().expect("BELLWETHER_SEED is a number"))
}

/// A request to check one model in the quick scope, without limits.
fn quick_check(model: &str, mutants: Mutants) -> Request {
    Request { models: vec![model.into()], mutants, threads: 2, ..Request::default() }
}
