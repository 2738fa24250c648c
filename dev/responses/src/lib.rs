//! Plays the scripts of `conformance/responses` to clusters of processes, and writes the files of that folder.
//!
//! [`play_fresh`] starts a cluster of Apache Kafka or of our broker for a script, [`write()`] and [`store`] record the
//! responses, and [`check`] compares the responses of our broker with the recorded ones. `cargo xtask responses` runs
//! this crate's program. The `bellwether` binary does not link the crate.

mod cluster;
mod schemas;
mod suite;
mod write;

pub use cluster::Cluster;
pub use schemas::generate_schemas;
pub use suite::{check, folder, play, play_fresh, recording, scripts, store, summary};
pub use write::write;
